// Changes of a partition that meet a transaction, a decompression or `close` halfway.

import { describe, expect } from "vitest";
import type { ConsumerRecord } from "kafka-wire";
import { encodeBatch } from "kafka-wire/records";
import { type Deployment, ONE_PARTITION, P0, type Reader, scenario } from "../../support/kit.ts";
import { range } from "../../support/lists.ts";
import { hang } from "../../support/promises.ts";
import { slowUnless } from "../../support/slow.ts";
import { describeGroups, EAGER, LISTS, MANUAL, RARE_COMMITS } from "./fixtures.ts";

function test(name: string, body: (t: Deployment) => Promise<void>): void {
  scenario(name, body, ONE_PARTITION);
}

function transfer({ value }: ConsumerRecord): void {
  structuredClone(value, { transfer: [value!.buffer as ArrayBuffer] });
}

describe("A transaction that aborts", () => {
  test("does not skip a record that has replaced the marker after its input", async (t) => {
    const writer = await t.connectProducer({ transactionalId: "shop" });
    t.append(1);
    await writer.transaction(async (transaction) => {
      await transaction.send({ ...P0, value: "aborted" });
      await t.sleep(500);
      throw new Error("no");
    }).catch(() => {});
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const reader = await t.connect({ ...MANUAL, isolationLevel: "read_committed" });
    for await (const input of reader.consumer.batches()) {
      await producer.transaction(async () => {
        t.cluster.truncate("orders", 0, 1n);
        t.append(4);
        await t.untilEqual(() => reader.events("truncated").length, 1, 5_000);
        await t.sleep(1_000);
        throw new Error("no");
      }, { input }).catch((error) => expect(error.message).toBe("no"));
      break;
    }
    reader.read();
    await t.sleep(3_000);
    expect(reader.offsets()).toEqual(range(0, 5));
  });
});

describe("A transferred buffer", () => {
  test("skips no record while the next batch is being decompressed", async (t) => {
    const record = { timestamp: 0n, value: new Uint8Array(100) };
    const append = async (count: number) => {
      const init = { codec: "lz4", records: Array(count).fill(record) } as const;
      t.log().append(await encodeBatch(init, { compressors: { lz4: (it) => it } }));
    };
    let calls = 0;
    const lz4 = async (bytes: Uint8Array) => {
      const copy = Uint8Array.from(bytes);
      if (++calls === 3) await t.sleep(20);
      return copy;
    };
    await append(1);
    const reader = await t.connect({ ...EAGER, decompressors: { lz4 } });
    const reading = reader.read(
      async (it) => {
        if (it.offset === 0n) {
          await Promise.all([append(3), append(1)]);
          while (calls < 3) await t.sleep(1);
        } else if (it.offset === 1n) transfer(it);
      },
      2,
      "unordered",
    );
    await Promise.race([reading.catch(() => {}), t.sleep(9_000)]);
    reader.read();
    await t.untilEqual(() => t.committed(), 5);
    expect(reader.offsets()).toEqual(range(0, 5));
  });
});

describeGroups("close with a stuck handler", (group) => {
  for (const mode of ["implicit", "explicit"] as const) {
    for (const order of ["rebalance first", "close first"]) {
      for (const second of [undefined, 1_000]) {
        // Half of the cases have every pair of values.
        const isQuick = [mode === "implicit", order === "close first", second === undefined]
          .filter(Boolean).length % 2 === 1;
        scenario(
          `commits and leaves in time (${mode}, ${order}, second limit ${second})${
            slowUnless(isQuick)
          }`,
          async (t) => {
            for (const partition of [0, 1]) t.append(4, partition);
            const options = { ...group, ...LISTS, ...RARE_COMMITS, acknowledgementMode: mode };
            const reader: Reader = await t.start(
              options,
              (record) => {
                if (record.offset === 1n) return hang();
                if (mode === "explicit") reader.consumer.acknowledge(record);
              },
              10,
              "key",
            );
            await t.untilEqual(() => reader.records.length, 8);
            const starting = t.start({ ...group, ...LISTS });
            if (order === "rebalance first") await t.sleep(4_000);
            const closing = t.measure(reader.consumer.close());
            if (second) {
              await t.sleep(3_500).then(() => reader.consumer.close({ timeoutMs: second }));
            }
            expect(await closing).toBeLessThanOrEqual(second ? 4_500 : 10_000);
            const next = await starting;
            await t.until(() => t.committed(0) === 4 && t.committed(1) === 4, 15_000);
            expect([next.offsets(0), next.offsets(1)]).toEqual([[1], [1]]);
          },
        );
      }
    }
  }
});
