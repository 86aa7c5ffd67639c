import kafkajs from "kafkajs";
import { expect } from "vitest";
import { range } from "../../support/lists.ts";
import { type Comparison, isRejected } from "./comparison.ts";
import type { Side } from "./side.ts";

const compression = kafkajs.CompressionTypes.GZIP;
const NOW_MS = Date.now();

function createMessages(count: number, size: number) {
  const value = "x".repeat(size);
  return range(0, count).map((i) => (
    { key: `order-${i % 20}`, value, headers: { id: `${i}` }, timestamp: NOW_MS + i }
  ));
}

function toKafkajs(messages: ReturnType<typeof createMessages>): kafkajs.Message[] {
  return messages.map((message) => ({ ...message, timestamp: `${message.timestamp}` }));
}

/** The second is too large for the broker. */
const MIXED_SIZES = [1, 2_000_000, 1].flatMap((size) => createMessages(1, size));

/** Waits until the transactions have committed all input, and reads their output. */
async function describeCopies(side: Side) {
  await side.waitForCommitted([3, 3]);
  const copies = (await side.readLog(side.otherTopic)).map((it) => it.map(({ key }) => key));
  return { copies, repeated: await side.restart() };
}

async function writeAbortedRecord(side: Side): Promise<void> {
  await side.createTopic(1);
  const producer = await side.connectProducer({ transactionalId: side.groupId });
  const record = { topic: side.topic, value: "value" };
  const aborted = producer.transaction(async (transaction) => {
    await transaction.send(record);
    throw new Error("Out of stock");
  });
  await expect(aborted).rejects.toThrow("Out of stock");
  await producer.transaction((transaction) => transaction.send(record));
}

export const PRODUCING: Comparison[] = [
  {
    name: "400 records of 100 kB are written in order",
    covers: [
      "sendAll(messages.map((m) => ({ topic, ...m })))",
      "`firstOffset` replaces `baseOffset`",
      "`sendAll` waits for space, but `send` rejects with `QUEUE_FULL`",
      "`maxInFlightRequestsPerConnection`",
    ],
    prepare: (side) => Promise.all([side.createTopic(3), side.createTopic(1, 0, side.otherTopic)]),
    async kafkajs(side) {
      const producer = await side.connectKafkajsProducer({ maxInFlightRequests: 1 });
      const send = (messages: kafkajs.Message[], topic = side.topic) =>
        producer.send({ topic, messages, compression });
      await send(toKafkajs(createMessages(20, 1)));
      const messages = toKafkajs(createMessages(400, 100_000));
      const firstOffsets: number[] = [];
      for (const it of await send(messages)) firstOffsets[it.partition] = Number(it.baseOffset);
      const log = await side.readLog();
      return { count: log.flat().length, log, firstOffsets };
    },
    async kafkaWire(side) {
      const options = { compressionType: "gzip", maxInFlightRequestsPerConnection: 1 } as const;
      const producer = await side.connectProducer(options);
      const { topic } = side;
      await producer.sendAll(createMessages(20, 1).map((m) => ({ topic, ...m })));
      const messages = createMessages(400, 100_000);
      const { partitions } = await producer.sendAll(messages.map((m) => ({ topic, ...m })));
      const firstOffsets: number[] = [];
      for (const it of partitions) firstOffsets[it.partition] = Number(it.firstOffset);

      const sending = messages.map((m) => producer.send({ topic: side.otherTopic, ...m }));
      await expect(Promise.all(sending)).rejects.toMatchObject({ reason: "QUEUE_FULL" });
      const log = await side.readLog();
      return { count: log.flat().length, log, firstOffsets };
    },
    expected: { count: 420 },
  },
  {
    name: "a record of 2 MB that compresses well is written once maxRequestSize allows it",
    covers: ["**`maxRequestSize`, 1 MiB before compression.** Raise it if a record is larger"],
    prepare: (side) => side.createTopic(1),
    async kafkajs(side) {
      const producer = await side.connectKafkajsProducer();
      await producer.send({ topic: side.topic, messages: toKafkajs(MIXED_SIZES), compression });
      return { log: await side.readLog() };
    },
    async kafkaWire(side) {
      const records = MIXED_SIZES.map((m) => ({ topic: side.topic, ...m }));
      const limited = await side.connectProducer({ compressionType: "gzip" });
      await expect(limited.send(records[1]!)).rejects.toThrow("maxRequestSize");
      const producer = await side
        .connectProducer({ compressionType: "gzip", maxRequestSize: 4 << 20 });
      await producer.sendAll(records);
      return { log: await side.readLog() };
    },
    expected: { log: [[{ size: 1 }, { size: 2_000_000 }, { size: 1 }]] },
  },
  {
    name: "a record that is too large fails the call, which only in kafkajs writes nothing",
    covers: ["It is not atomic, even for one partition"],
    prepare: (side) => side.createTopic(1),
    async kafkajs(side) {
      const producer = await side.connectKafkajsProducer();
      const messages = toKafkajs(MIXED_SIZES);
      const hasFailed = await isRejected(() => producer.send({ topic: side.topic, messages }));
      return { hasFailed, count: (await side.readLog()).flat().length };
    },
    async kafkaWire(side) {
      const producer = await side.connectProducer();
      const records = MIXED_SIZES.map((m) => ({ topic: side.topic, ...m }));
      const hasFailed = await isRejected(() => producer.sendAll(records));
      return { hasFailed, count: (await side.readLog()).flat().length };
    },
    expected: { hasFailed: true, count: 0 },
    differences: { count: 1 },
  },
  {
    name: "transactions copy each record once, although one of them aborts",
    covers: ["The option `{ input: records }`", "which aborts if the callback throws"],
    prepare: (side) =>
      Promise.all([side.createTopic(2, 3), side.createTopic(2, 0, side.otherTopic)]),
    async kafkajs(side) {
      const producer = await side.connectKafkajsProducer(
        { transactionalId: side.groupId, idempotent: true, maxInFlightRequests: 1 },
      );
      const consumer = await side.connectKafkajsConsumer();
      let attempts = 0;
      await consumer.run({
        autoCommit: false,
        async eachBatch({ batch: { topic, partition, messages } }) {
          const transaction = await producer.transaction();
          try {
            const copies = messages.map(({ offset }) => ({ partition, key: offset, value: "" }));
            await transaction.send({ topic: side.otherTopic, messages: copies });
            const offset = `${Number(messages.at(-1)!.offset) + 1}`;
            const topics = [{ topic, partitions: [{ partition, offset }] }];
            await transaction.sendOffsets({ consumerGroupId: side.groupId, topics });
            if (attempts++ === 0) throw new Error("Out of stock");
            await transaction.commit();
          } catch (error) {
            await transaction.abort();
            throw error;
          }
        },
      });
      return await describeCopies(side);
    },
    async kafkaWire(side) {
      const producer = await side.connectProducer({ transactionalId: side.groupId });
      const consumer = await side.connectConsumer({ enableAutoCommit: false });
      let attempts = 0;
      side.start(consumer.forEachBatch(async (records) => {
        const copies = records.map(({ partition, offset }) => (
          { topic: side.otherTopic, partition, key: `${offset}`, value: "" }
        ));
        await producer.transaction(async (transaction) => {
          await transaction.sendAll(copies);
          if (attempts++ === 0) throw new Error("Out of stock");
        }, { input: records }).catch(() => consumer.retry(records, { delayMs: 0 }));
      }));
      return await describeCopies(side);
    },
    expected: { copies: [["0", "1", "2"], ["0", "1", "2"]], repeated: [[], []] },
  },
  ...[false, true].map((readUncommitted): Comparison => ({
    name: `an aborted record is ${readUncommitted ? "read on request" : "skipped by default"}`,
    covers: ["`isolationLevel`"],
    prepare: writeAbortedRecord,
    async kafkajs(side) {
      const consumer = await side.connectKafkajsConsumer({ readUncommitted });
      await consumer.run({ eachMessage: side.eachMessage });
      await side.waitForEnds([3]);
      return { delivered: side.delivered };
    },
    async kafkaWire(side) {
      const consumer = await side
        .connectConsumer(readUncommitted ? { isolationLevel: "read_uncommitted" } : {});
      side.start(consumer.forEach((record) => side.note(record)));
      await side.waitForEnds([3]);
      return { delivered: side.delivered };
    },
    expected: { delivered: [readUncommitted ? [0, 2] : [2]] },
  })),
];
