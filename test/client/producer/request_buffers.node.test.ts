// The producer reuses the memory of large requests, which must not change any bytes.

import { Buffer } from "node:buffer";
import { expect, it } from "vitest";
import { connectProducer, type ProducerOptions } from "kafka-wire";
import { socketDialer } from "kafka-wire/client-parts";
import { startCluster } from "kafka-wire/testing";
import { eventually } from "../../support/eventually.ts";
import { range } from "../../support/lists.ts";

const VALUES = range(200).map((index) => `${index} `.padEnd(70_000 + index, `${index % 10}`));

async function expectAllWritten(options: Partial<ProducerOptions>): Promise<void> {
  await using kafka = await startCluster({ brokers: 1, topics: [{ name: "t", partitions: 1 }] });
  const { bootstrapServers } = kafka;
  await using producer = await connectProducer({ bootstrapServers, ...options });
  await producer.sendAll(VALUES.map((value) => ({ topic: "t", value })));
  await eventually(async () => expect((await kafka.readRecords("t")).length).toBe(VALUES.length));
  expect((await kafka.readRecords("t")).findIndex((it, i) => it.value !== VALUES[i])).toBe(-1);
}

for (const acks of ["all", 0] as const) {
  it(`large requests arrive whole with acks: ${acks}`, () => expectAllWritten({ acks }));
}

it("the bytes that a dialer has kept stay as they were", async () => {
  const kept: [Uint8Array, Buffer][] = [];
  await expectAllWritten({
    async dialer(target, signal) {
      const duplex = await socketDialer().open(target, signal);
      const writer = duplex.writable.getWriter();
      const write = (bytes: Uint8Array) => {
        kept.push([bytes, Buffer.from(bytes)]);
        return writer.write(bytes);
      };
      return { ...duplex, writable: new WritableStream({ write }) };
    },
  });
  expect(kept.filter(([bytes]) => bytes.length > 70_000).length).toBeGreaterThan(10);
  expect(kept.findIndex(([bytes, copy]) => !copy.equals(bytes))).toBe(-1);
});
