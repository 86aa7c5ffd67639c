import { describe, expect, it } from "vitest";
import { Deployment } from "../../support/kit.ts";

const COUNT = 40_000;
const LINKS = {
  "400 ms away": { latencyMs: 400, kbps: 50_000 },
  "on a link of 256 kbit/s": { latencyMs: 80, kbps: 256 },
};

function* createRecords() {
  const value = "x".repeat(1_000);
  for (let i = 0; i < COUNT; i++) yield { topic: "orders", key: `${i % 1_000}`, value };
}

for (const [name, link] of Object.entries(LINKS)) {
  describe(`A backlog of ${COUNT} records with default options, ${name}`, () => {
    for (const [acks, partitions] of [["all", 1], ["all", 6], [1, 1], [1, 6]] as const) {
      it(`is written and read with acks ${acks} and ${partitions} partitions`, () =>
        new Deployment({ topics: [{ name: "orders", partitions }] }).run(async (t) => {
          t.link = link;
          t.limitMs = 24 * 3_600_000;
          const producer = await t.connectProducer({ acks });
          let maxBufferedBytes = 0;
          if (partitions === 1) {
            for (const record of createRecords()) {
              await producer.ready();
              producer.send(record).catch(() => {});
              maxBufferedBytes = Math.max(maxBufferedBytes, producer.metrics().bufferedBytes);
            }
          } else await producer.sendAll(createRecords());
          await producer.close();
          expect(producer.metrics())
            .toMatchObject({ recordsSent: COUNT, recordErrors: 0, recordRetries: 0 });
          // The record that fills the buffer is still accepted.
          expect(maxBufferedBytes).toBeLessThan((32 << 20) + 1_500);

          const nextOffsets = Array<number>(partitions).fill(0);
          for await (const { partition, offset } of await t.connectConsumer({ until: "end" })) {
            if (Number(offset) === nextOffsets[partition]) nextOffsets[partition]++;
          }
          expect(nextOffsets.reduce((sum, count) => sum + count)).toBe(COUNT);
        }));
    }
  });
}
