import { setTimeout as sleep } from "node:timers/promises";
import type { ConsumerRecord } from "kafka-wire";
import type kafkajs from "kafkajs";
import { expect } from "vitest";
import { eventually } from "../../support/eventually.ts";
import { range } from "../../support/lists.ts";
import type { Comparison } from "./comparison.ts";
import type { Side } from "./side.ts";

/** Makes kafkajs stop at a handler's first error. */
const NO_RETRY = { retry: { retries: 0, restartOnFailure: () => Promise.resolve(false) } };
const FAILURE = "Disk full";

/** Measures how many handlers run at a time. None ends before `target` have run together. */
class Workers {
  peak = 0;
  hasSharedPartition = false;
  readonly #running: unknown[] = [];
  readonly #target: number;

  constructor(target: number) {
    this.#target = target;
  }

  async work(partition: unknown): Promise<void> {
    this.hasSharedPartition ||= this.#running.includes(partition);
    this.peak = Math.max(this.peak, this.#running.push(partition));
    await eventually(() => expect(this.peak).toBeGreaterThanOrEqual(this.#target));
    await sleep(20); // A handler too many would start now.
    this.#running.splice(this.#running.indexOf(partition), 1);
  }
}

async function describeWork(side: Side, workers: Workers, ends: number[]) {
  await side.waitForEnds(ends);
  await side.stop();
  const { peak, hasSharedPartition } = workers;
  const commits = await side.readCommits();
  return { peak, hasSharedPartition, delivered: side.delivered, commits };
}

const EIGHT_ENDS = Array(8).fill(4);

async function runFourBatches(side: Side, config?: Partial<kafkajs.ConsumerConfig>) {
  const workers = new Workers(4);
  const consumer = await side.connectKafkajsConsumer(config);
  await consumer.run({
    partitionsConsumedConcurrently: 4,
    async eachBatch({ batch: { partition, messages } }) {
      await workers.work(partition);
      for (const { offset } of messages) side.note({ partition, offset });
    },
  });
  await side.waitForCommitted(EIGHT_ENDS);
  return await describeWork(side, workers, EIGHT_ENDS);
}

async function runUntilCrash(side: Side, config: kafkajs.ConsumerRunConfig): Promise<void> {
  const consumer = await side.connectKafkajsConsumer(NO_RETRY);
  const crashed = new Promise((resolve) => consumer.on(consumer.events.CRASH, resolve));
  await consumer.run(config);
  await crashed;
}

function failAtOffset3({ offset }: { offset: string | bigint }): void {
  if (Number(offset) === 3) throw new Error(FAILURE);
}

/** Lets a batch wait until it has all five records of a partition, as kafkajs's has. */
const FIVE_RECORDS = { maxRecords: 5, maxWaitMs: 60_000 };

export const HANDLERS: Comparison[] = [
  {
    name: "records run three at a time, and those of a partition in order",
    covers: [
      "`consumer.forEach(handler)`",
      "The option `concurrency` of `forEach` and `forEachBatch`",
      "With `concurrency`, each partition stays in order",
    ],
    prepare: (side) => side.createTopic(6, 4),
    async kafkajs(side) {
      const workers = new Workers(3);
      const consumer = await side.connectKafkajsConsumer();
      await consumer.run({
        partitionsConsumedConcurrently: 3,
        eachMessage: (it) => workers.work(it.partition).then(() => side.eachMessage(it)),
      });
      return await describeWork(side, workers, Array(6).fill(4));
    },
    async kafkaWire(side) {
      const workers = new Workers(3);
      const consumer = await side.connectConsumer();
      const handle = (it: ConsumerRecord) => workers.work(it.partition).then(() => side.note(it));
      side.start(consumer.forEach(handle, { concurrency: 3 }));
      return await describeWork(side, workers, Array(6).fill(4));
    },
    expected: { peak: 3, hasSharedPartition: false, delivered: Array(6).fill(range(0, 4)) },
  },
  {
    name: "the same key in two topics runs concurrently",
    covers: ["the same key in different topics can still run at the same time"],
    prepare: (side) =>
      Promise.all([side.createTopic(1, 2), side.createTopic(1, 2, side.otherTopic)]),
    async kafkajs(side) {
      const workers = new Workers(2);
      const topics = [side.topic, side.otherTopic];
      const consumer = await side.connectKafkajsConsumer({}, [{ topics, fromBeginning: true }]);
      await consumer.run({
        partitionsConsumedConcurrently: 4,
        async eachMessage(payload) {
          await workers.work(payload.topic);
          if (payload.topic === side.topic) await side.eachMessage(payload);
        },
      });
      return await describeWork(side, workers, [2]);
    },
    async kafkaWire(side) {
      const workers = new Workers(2);
      const consumer = await side.connectConsumer({ topics: [side.topic, side.otherTopic] });
      side.start(consumer.forEach(async (record) => {
        await workers.work(record.topic);
        if (record.topic === side.topic) side.note(record);
      }, { concurrency: 4, ordering: "key" }));
      return await describeWork(side, workers, [2]);
    },
    expected: { peak: 2, hasSharedPartition: false },
  },
  {
    name: "a backlog that is grouped by partition runs four at a time, and each batch is committed",
    covers: [
      "`consumer.forEachBatch(handler)`",
      "If your code needs one partition at a time, group the records",
      "kafkajs also commits after each batch",
    ],
    prepare: (side) => side.createTopic(8).then(() => side.append(4, { value: "x".repeat(1_000) })),
    kafkajs: (side) => runFourBatches(side, { maxBytesPerPartition: 2_500 }),
    async kafkaWire(side) {
      const workers = new Workers(4);
      const consumer = await side
        .connectConsumer({ maxPartitionFetchBytes: 2_500, autoCommitIntervalMs: 600_000 });
      const store = async (_: string, partition: number, messages: ConsumerRecord[]) => {
        await workers.work(partition);
        for (const { offset } of messages) side.note({ partition, offset });
      };
      side.start(side.runExample("Process batches", { consumer, store }));
      await side.waitForCommitted(EIGHT_ENDS);
      return await describeWork(side, workers, EIGHT_ENDS);
    },
    expected: { peak: 4, hasSharedPartition: false, delivered: Array(8).fill(range(0, 4)) },
  },
  {
    name:
      "with maxWaitMs, partitions without a backlog share a batch, and so do not run concurrently",
    covers: ["fills one batch from all partitions"],
    prepare: (side) => side.createTopic(8, 4),
    kafkajs: (side) => runFourBatches(side),
    async kafkaWire(side) {
      const workers = new Workers(1);
      const consumer = await side.connectConsumer();
      side.start(consumer.forEachBatch(async (records) => {
        await workers.work(records[0]!.partition);
        for (const record of records) side.note(record);
      }, { concurrency: 4, maxRecords: 32, maxWaitMs: 60_000 }));
      return await describeWork(side, workers, EIGHT_ENDS);
    },
    expected: { peak: 4 },
    differences: { peak: 1 },
  },
  {
    name: "a handler that throws keeps the progress before its record",
    covers: ["kafkajs retries and restarts, but `forEach` rejects"],
    prepare: (side) => side.createTopic(1, 5),
    async kafkajs(side) {
      await runUntilCrash(side, {
        eachMessage: (it) => Promise.resolve(failAtOffset3(it.message)),
      });
      return { repeated: await side.restart() };
    },
    async kafkaWire(side) {
      const consumer = await side.connectConsumer();
      await expect(consumer.forEach(failAtOffset3)).rejects.toThrow(FAILURE);
      return { repeated: await side.restart() };
    },
    expected: { repeated: [[3, 4]] },
  },
  ...(["nothing", "acknowledge", "commit"] as const).map((call): Comparison => ({
    name: `a batch handler that calls ${call} and then throws keeps only what it has finished`,
    covers: [
      "only the records that it has committed or acknowledged are finished",
      '`acknowledge` each record, with `acknowledgementMode: "explicit"`',
    ],
    prepare: (side) => side.createTopic(1, 5),
    async kafkajs(side) {
      await runUntilCrash(side, {
        async eachBatch({ batch, resolveOffset, heartbeat }) {
          for (const message of batch.messages) {
            failAtOffset3(message);
            if (call !== "nothing") resolveOffset(message.offset);
            await heartbeat();
          }
        },
      });
      return { repeated: await side.restart() };
    },
    async kafkaWire(side) {
      const acknowledgementMode = call === "acknowledge" ? "explicit" : "implicit";
      const consumer = await side.connectConsumer({ acknowledgementMode });
      const running = consumer.forEachBatch(async (records) => {
        for (const record of records) {
          failAtOffset3(record);
          if (call !== "nothing") await consumer[call](record);
        }
      }, FIVE_RECORDS);
      await expect(running).rejects.toThrow(FAILURE);
      return { repeated: await side.restart() };
    },
    expected: { repeated: [range(call === "nothing" ? 0 : 3, 5)] },
  })),
  ...(["implicit", "explicit"] as const).map((acknowledgementMode): Comparison => ({
    name: `a batch handler that returns early gets the rest again, in ${acknowledgementMode} mode`,
    covers: ["Pass the remaining records to `retry` first"],
    prepare: (side) => side.createTopic(2, 5),
    async kafkajs(side) {
      const consumer = await side.connectKafkajsConsumer();
      await consumer.run({
        eachBatchAutoResolve: false,
        eachBatch({ batch: { partition, messages }, resolveOffset }) {
          for (const { offset } of messages.slice(0, 2)) {
            side.note({ partition, offset });
            resolveOffset(offset);
          }
          return Promise.resolve();
        },
      });
      await side.waitForEnds([5, 5]);
      return { delivered: side.delivered, repeated: await side.restart() };
    },
    async kafkaWire(side) {
      const consumer = await side.connectConsumer({ acknowledgementMode });
      side.start(consumer.forEachBatch((records) => {
        for (const record of records.slice(0, 2)) {
          side.note(record);
          if (acknowledgementMode === "explicit") consumer.acknowledge(record);
        }
        consumer.retry(records.slice(2), { delayMs: 0 });
      }));
      await side.waitForEnds([5, 5]);
      return { delivered: side.delivered, repeated: await side.restart() };
    },
    expected: { delivered: [range(0, 5), range(0, 5)], repeated: [[], []] },
  })),
  {
    name: "a shutdown in the middle of a batch neither repeats nor skips a record",
    covers: ["`close` and a rebalance wait for the batch", "[`close()`]"],
    prepare: (side) => side.createTopic(1, 5),
    async kafkajs(side) {
      const consumer = await side.connectKafkajsConsumer();
      await new Promise((resolve) =>
        consumer.run({
          eachBatchAutoResolve: false,
          async eachBatch({ batch: { partition, messages }, resolveOffset, isRunning }) {
            for (const { offset } of messages) {
              if (!isRunning()) break;
              if (offset === "2") resolve(consumer.disconnect());
              await sleep(10);
              side.note({ partition, offset });
              resolveOffset(offset);
            }
          },
        })
      );
      return { delivered: side.delivered, rest: await side.restart() };
    },
    async kafkaWire(side) {
      const consumer = await side.connectConsumer();
      await consumer.forEachBatch(async (records) => {
        for (const record of records) {
          if (record.offset === 2n) void consumer.close();
          await sleep(10);
          side.note(record);
        }
      }, FIVE_RECORDS);
      return { delivered: side.delivered, rest: await side.restart() };
    },
    expected: { delivered: [[0, 1, 2]], rest: [[3, 4]] },
    differences: { delivered: [range(0, 5)], rest: [[]] },
  },
  {
    name: "a rebalance in the middle of a batch repeats no record",
    covers: ["Not needed. But a record or a batch must finish within `maxPollIntervalMs`"],
    prepare: (side) => side.createTopic(1, 5),
    async kafkajs(side) {
      const consumer = await side.connectKafkajsConsumer();
      await consumer.run({
        async eachBatch({ batch: { partition, messages }, resolveOffset, heartbeat }) {
          for (const { offset } of messages) {
            if (offset === "2") await startRebalance(side);
            side.note({ partition, offset });
            resolveOffset(offset);
            await heartbeat();
          }
        },
      });
      await side.waitForEnds([6]);
      return { delivered: side.delivered };
    },
    async kafkaWire(side) {
      const consumer = await side.connectConsumer();
      side.start(consumer.forEachBatch(async (records) => {
        for (const record of records) {
          if (record.offset === 2n) await startRebalance(side);
          side.note(record);
        }
      }));
      await side.waitForEnds([6]);
      return { delivered: side.delivered };
    },
    expected: { delivered: [range(0, 6)] },
  },
  {
    name: "a batch of large records is limited by bytes in kafkajs, and by maxRecords here",
    covers: ["Up to `maxRecords` (500) of any size, so lower that for large records"],
    prepare: (side) => side.createTopic(1).then(() => side.append(30, { value: "x".repeat(1e5) })),
    async kafkajs(side) {
      const sizes: number[] = [];
      const consumer = await side.connectKafkajsConsumer();
      await consumer.run({
        eachBatch: ({ batch }) => Promise.resolve(void sizes.push(batch.messages.length)),
      });
      await side.waitForCommitted([30]);
      return { sizes };
    },
    async kafkaWire(side) {
      const sizes: number[] = [];
      const unlimited = await side.connectConsumer({
        groupId: side.otherTopic,
        acknowledgementMode: "implicit",
      });
      for await (const records of unlimited.batches({ maxRecords: 30, maxWaitMs: 60_000 })) {
        expect(records).toHaveLength(30);
        break;
      }
      const consumer = await side.connectConsumer({ acknowledgementMode: "implicit" });
      for await (const records of consumer.batches({ maxRecords: 10, maxWaitMs: 60_000 })) {
        if (sizes.push(records.length) === 3) break;
      }
      return { sizes };
    },
    expected: { sizes: [10, 10, 10] },
  },
  {
    name: "records that arrive one by one are collected in a batch",
    covers: ["`minBytes`, to get larger batches"],
    prepare: (side) => side.createTopic(1),
    async kafkajs(side) {
      const sizes: number[] = [];
      const consumer = await side
        .connectKafkajsConsumer({ minBytes: 4_900, maxWaitTimeInMs: 4_000 });
      await consumer.run({
        eachBatch: ({ batch }) => Promise.resolve(void sizes.push(batch.messages.length)),
      });
      await side.append(5, { value: "x".repeat(1_000) });
      await side.waitForCommitted([5]);
      // On a busy machine, the wait can end between two records.
      return { isCollected: sizes.length <= 2 };
    },
    async kafkaWire(side) {
      const sizes: number[] = [];
      const consumer = await side.connectConsumer({ autoCommitIntervalMs: 100 });
      side.start(consumer.forEachBatch((it) => sizes.push(it.length), { maxWaitMs: 4_000 }));
      await eventually(() => expect(consumer.assignment()[0]?.position).toBe(0n));
      await side.append(5, { value: "x".repeat(1_000) });
      await side.waitForCommitted([5]);
      return { isCollected: sizes.length <= 2 };
    },
    expected: { isCollected: true },
  },
  {
    name: "a Fetch waits for its minimum, and returns a record that exceeds its limits",
    covers: ["`maxPartitionFetchBytes`", "`fetchMaxBytes`", "`fetchMinBytes`", "`fetchMaxWaitMs`"],
    prepare: (side) => side.createTopic(1).then(() => side.append(2, { value: "x".repeat(5_000) })),
    async kafkajs(side) {
      const consumer = await side.connectKafkajsConsumer({
        maxBytes: 1_000,
        maxBytesPerPartition: 500,
      });
      await consumer.run({ eachMessage: side.eachMessage });
      await side.waitForEnds([2]);
      await side.stop();
      await side.append(1);
      const startMs = performance.now();
      const waiting = await side.connectKafkajsConsumer({ minBytes: 1e5, maxWaitTimeInMs: 1_000 });
      await waiting.run({ eachMessage: side.eachMessage });
      await side.waitForEnds([3]);
      return { delivered: side.delivered, hasWaited: performance.now() - startMs >= 1_000 };
    },
    async kafkaWire(side) {
      const consumer = await side
        .connectConsumer({ fetchMaxBytes: 1_000, maxPartitionFetchBytes: 500 });
      side.start(consumer.forEach((record) => side.note(record)));
      await side.waitForEnds([2]);
      await side.stop();
      await side.append(1);
      const startMs = performance.now();
      const waiting = await side.connectConsumer({ fetchMinBytes: 1e5, fetchMaxWaitMs: 1_000 });
      side.start(waiting.forEach((record) => side.note(record)));
      await side.waitForEnds([3]);
      return { delivered: side.delivered, hasWaited: performance.now() - startMs >= 1_000 };
    },
    expected: { delivered: [[0, 1, 2]], hasWaited: true },
  },
  {
    name: "the lag counts the batch in progress, unlike kafkajs's",
    covers: ["The records of the current batch still count as lag"],
    prepare: (side) => side.createTopic(1).then(() => side.append(3, { value: "x".repeat(1_000) })),
    async kafkajs(side) {
      const lags: number[] = [];
      const consumer = await side.connectKafkajsConsumer({ maxBytesPerPartition: 1_500 });
      await consumer.run({
        eachBatch: ({ batch }) => Promise.resolve(void lags.push(Number(batch.offsetLag()))),
      });
      await side.waitForCommitted([3]);
      return { lags };
    },
    async kafkaWire(side) {
      const lags: number[] = [];
      const consumer = await side.connectConsumer({ acknowledgementMode: "implicit" });
      for await (const _ of consumer.batches({ maxRecords: 1 })) {
        if (lags.push(Number(consumer.assignment()[0]!.lag)) === 3) break;
      }
      return { lags };
    },
    expected: { lags: [2, 1, 0] },
    differences: { lags: [3, 2, 1] },
  },
  {
    name: "a record that has failed comes again after a delay, before the later ones",
    covers: ["`consumer.retry(record, { delayMs })`, and no `throw`"],
    prepare: (side) => side.createTopic(1, 3),
    async kafkajs(side) {
      const consumer = await side.connectKafkajsConsumer();
      await consumer.run({
        async eachMessage(payload) {
          await side.eachMessage(payload);
          if (side.delivered[0]!.length !== 2) return;
          setTimeout(payload.pause(), 300);
          throw new Error("Too many requests");
        },
      });
      await side.waitForEnds([3]);
      return { delivered: side.delivered, repeated: await side.restart() };
    },
    async kafkaWire(side) {
      const consumer = await side.connectConsumer();
      side.start(consumer.forEach((record) => {
        side.note(record);
        if (side.delivered[0]!.length === 2) consumer.retry(record, { delayMs: 300 });
      }));
      await side.waitForEnds([3]);
      return { delivered: side.delivered, repeated: await side.restart() };
    },
    expected: { delivered: [[0, 1, 1, 2]], repeated: [[]] },
  },
  {
    name: "a handler pauses its partition after its record, while another continues",
    covers: [
      "It returns no function, so call `consumer.resume(record)`",
      "Each partition in `assignment()` has `isPaused`",
    ],
    prepare: (side) => side.createTopic(2, 3),
    async kafkajs(side) {
      const consumer = await side.connectKafkajsConsumer();
      let resume = () => {};
      await consumer.run({
        async eachMessage(payload) {
          await side.eachMessage(payload);
          if (payload.partition === 0 && payload.message.offset === "1") resume = payload.pause();
        },
      });
      await side.waitForEnds([2, 3]);
      await side.append(1);
      await side.waitForEnds([2, 4]);
      const paused = consumer.paused().flatMap(({ partitions }) => partitions);
      resume();
      await side.waitForEnds([4, 4]);
      return { paused, delivered: side.delivered };
    },
    async kafkaWire(side) {
      const consumer = await side.connectConsumer();
      let last: ConsumerRecord | undefined;
      side.start(consumer.forEach((record) => {
        side.note(record);
        if (record.partition === 0 && record.offset === 1n) consumer.pause(last = record);
      }));
      await side.waitForEnds([2, 3]);
      await side.append(1);
      await side.waitForEnds([2, 4]);
      const paused = consumer.assignment().filter((it) => it.isPaused).map((it) => it.partition);
      consumer.resume(last);
      await side.waitForEnds([4, 4]);
      return { paused, delivered: side.delivered };
    },
    expected: { paused: [0], delivered: [range(0, 4), range(0, 4)] },
  },
  {
    name: "a consumer continues where it has stopped, and only here stays in its group",
    covers: ["`pause()`, then `resume()`. The consumer keeps its partitions."],
    prepare: (side) => side.createTopic(2, 2),
    async kafkajs(side) {
      const consumer = await side.connectKafkajsConsumer();
      await consumer.run({ eachMessage: side.eachMessage });
      await side.waitForEnds([2, 2]);
      await consumer.stop();
      const whileStopped = await appendWhileStopped(side);
      await consumer.run({ eachMessage: side.eachMessage });
      await side.waitForEnds([4, 4]);
      return { ...whileStopped, delivered: side.delivered };
    },
    async kafkaWire(side) {
      const consumer = await side.connectConsumer();
      side.start(consumer.forEach((record) => side.note(record)));
      await side.waitForEnds([2, 2]);
      consumer.pause();
      const whileStopped = await appendWhileStopped(side);
      consumer.resume();
      await side.waitForEnds([4, 4]);
      return { ...whileStopped, delivered: side.delivered };
    },
    expected: { members: 0, countBefore: 4, delivered: [range(0, 4), range(0, 4)] },
    differences: { members: 1 },
  },
];

/**
 * Resolves when a second member waits to join, which it can do only after the caller's batch. One more
 * record is written when it has joined.
 */
async function startRebalance(side: Side): Promise<void> {
  side.start(side.join().then(() => side.append(1)));
  await eventually(async () =>
    expect((await side.admin.describeGroup(side.groupId)).members).toHaveLength(2)
  );
}

async function appendWhileStopped(side: Side) {
  await side.append(2);
  const { members } = await side.admin.describeGroup(side.groupId);
  return { members: members.length, countBefore: side.delivered.flat().length };
}
