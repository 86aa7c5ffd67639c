import type { Consumer } from "kafka-wire";
import { expect } from "vitest";
import { eventually } from "../../support/eventually.ts";
import { range } from "../../support/lists.ts";
import { type Comparison, isRejected } from "./comparison.ts";
import type { Side } from "./side.ts";

const NOW_MS = Date.now();
const OUTSIDE_LOG = { partition: 0, offset: "99" };

/** Waits until a consumer knows where its partitions start. */
async function waitForPositions(consumer: Consumer, count: number): Promise<void> {
  const listKnown = () => consumer.assignment().filter((it) => it.position !== undefined);
  await eventually(() => expect(listKnown()).toHaveLength(count));
}

async function describeCommits(side: Side, ends: number[]) {
  await side.waitForEnds(ends);
  await side.stop();
  const commits = await side.readCommits();
  return { commits, delivered: side.delivered, repeated: await side.restart() };
}

/** Returns the deliveries after the group has read to `ends`, rebalanced, and read one more record. */
async function readThroughRebalance(side: Side, ends: number[]) {
  await side.waitForEnds(ends);
  await side.rebalance();
  await side.waitForEnds(await side.append(1));
  return { delivered: side.delivered };
}

export const OFFSETS: Comparison[] = [
  {
    name: "commitOffsets stores any offset with its metadata, and does not move the consumer",
    covers: ["[The same call](#commit-and-seek)", "`enableAutoCommit` | The same"],
    prepare: (side) => side.createTopic(2, 5),
    async kafkajs(side) {
      const consumer = await side.connectKafkajsConsumer();
      await consumer.run({
        autoCommit: false,
        async eachMessage({ topic, partition, message }) {
          if (message.offset === "2") {
            const offset = partition === 0 ? "1" : "4";
            await consumer.commitOffsets([{ topic, partition, offset, metadata: "flushed" }]);
          }
          side.note({ partition, offset: message.offset });
        },
      });
      return await describeCommits(side, [5, 5]);
    },
    async kafkaWire(side) {
      const consumer = await side.connectConsumer({ enableAutoCommit: false });
      side.start(consumer.forEach(async (record) => {
        const { topic, partition } = record;
        if (record.offset === 2n) {
          const offset = partition === 0 ? 1n : 4n;
          await consumer.commitOffsets([{ topic, partition, offset, metadata: "flushed" }]);
        }
        side.note(record);
      }));
      return await describeCommits(side, [5, 5]);
    },
    expected: {
      commits: [1, 4].map((offset) => ({ offset, metadata: "flushed" })),
      delivered: [range(0, 5), range(0, 5)],
      repeated: [range(1, 5), [4]],
    },
  },
  {
    name: "calls that kafkajs accepts are rejected if they have not been translated",
    covers: [
      "Offsets are `bigint`s and timestamps are numbers, not strings",
      "`commitOffsets` needs `enableAutoCommit: false`. It fails if you name a partition that is not",
      "`seek` throws until its partition is assigned",
      "Pass `{ topic }`, or an array of `{ topic, partition }`",
    ],
    prepare: (side) => Promise.all([side.createTopic(1), side.createTopic(1, 0, side.otherTopic)]),
    async kafkajs(side) {
      const { topic, otherTopic } = side;
      const [own, other] = [topic, otherTopic].map((topic) => ({
        topic,
        partition: 0,
        offset: "0",
      }));
      const producer = await side.connectKafkajsProducer();
      const consumer = await side.connectKafkajsConsumer();
      await consumer.run({ eachMessage: side.eachMessage });
      const messages = [{ value: "", timestamp: `${NOW_MS}` }];
      const calls = [
        () => producer.send({ topic, messages }),
        () => consumer.commitOffsets([own!]),
        () => consumer.commitOffsets([other!]),
        () => consumer.seek(own!),
        () => consumer.seek(other!),
        () => consumer.pause([{ topic, partitions: [0] }]),
      ];
      return { accepted: (await Promise.all(calls.map(isRejected))).filter((it) => !it).length };
    },
    async kafkaWire(side) {
      const { topic, otherTopic } = side;
      const [own, other] = [topic, otherTopic].map((topic) => ({
        topic,
        partition: 0,
        offset: 0n,
      }));
      const producer = await side.connectProducer();
      const consumer = await side.connectConsumer({ enableAutoCommit: false });
      const automatic = await side.connectConsumer({ groupId: otherTopic });
      await Promise.all([waitForPositions(consumer, 1), waitForPositions(automatic, 1)]);
      await consumer.commitOffsets([own!]);
      const calls = [
        () => producer.sendAll([{ topic, value: "", timestamp: `${NOW_MS}` as never }]),
        () => consumer.commitOffsets([{ ...own!, offset: "0" as never }]),
        () => automatic.commitOffsets([own!]),
        () => consumer.commitOffsets([other!]),
        () => consumer.seek(own!, undefined as never),
        () => consumer.seek(own!, "0" as never),
        () => consumer.seek(other!, 0n),
        () => consumer.pause([{ topic, partitions: [0] } as never]),
      ];
      return { accepted: (await Promise.all(calls.map(isRejected))).filter((it) => !it).length };
    },
    expected: { accepted: 6 },
    differences: { accepted: 0 },
  },
  {
    name: "a commit of each batch covers all its partitions",
    covers: [
      "`commit(records)`, which adds 1 to the offset for you",
      "`commit(records)`, with all records that are done",
    ],
    prepare: (side) => side.createTopic(3, 4),
    async kafkajs(side) {
      const consumer = await side.connectKafkajsConsumer();
      await consumer.run({
        autoCommit: false,
        async eachBatch({ batch, resolveOffset, commitOffsetsIfNecessary, uncommittedOffsets }) {
          resolveOffset(batch.lastOffset());
          await commitOffsetsIfNecessary(uncommittedOffsets());
          for (const { offset } of batch.messages) {
            side.note({ partition: batch.partition, offset });
          }
        },
      });
      return await describeCommits(side, [4, 4, 4]);
    },
    async kafkaWire(side) {
      const consumer = await side.connectConsumer({ enableAutoCommit: false });
      side.start(consumer.forEachBatch(async (records) => {
        await consumer.commit(records);
        for (const record of records) side.note(record);
      }, { maxRecords: 12, maxWaitMs: 60_000 }));
      return await describeCommits(side, [4, 4, 4]);
    },
    expected: { commits: Array(3).fill({ offset: 4, metadata: "" }), repeated: [[], [], []] },
  },
  {
    name: "a commit of a batch's last record covers only its partition",
    covers: ["you cannot commit it by the offset of its last record"],
    prepare: (side) => side.createTopic(3, 4),
    async kafkajs(side) {
      const consumer = await side.connectKafkajsConsumer();
      await consumer.run({
        autoCommit: false,
        async eachBatch({ batch: { topic, partition, messages } }) {
          const offset = `${Number(messages.at(-1)!.offset) + 1}`;
          await consumer.commitOffsets([{ topic, partition, offset }]);
          for (const { offset } of messages) side.note({ partition, offset });
        },
      });
      await side.waitForEnds([4, 4, 4]);
      return { committed: (await side.readCommitted()).sort() };
    },
    async kafkaWire(side) {
      const consumer = await side.connectConsumer({
        enableAutoCommit: false,
        acknowledgementMode: "implicit",
      });
      for await (const records of consumer.batches({ maxRecords: 12, maxWaitMs: 60_000 })) {
        await consumer.commit(records.at(-1));
        break;
      }
      return { committed: (await side.readCommitted()).sort() };
    },
    expected: { committed: [4, 4, 4] },
    differences: { committed: [-1, -1, 4] },
  },
  {
    name: "every third record is committed",
    covers: ["Count the records, and call `commit(record)` yourself", "`autoCommitIntervalMs`"],
    prepare: (side) => side.createTopic(1, 8),
    async kafkajs(side) {
      const committed: number[] = [];
      const consumer = await side.connectKafkajsConsumer();
      await consumer.run({
        autoCommitThreshold: 3,
        autoCommitInterval: 600_000,
        eachMessage: async () => void committed.push(...await side.readCommitted()),
      });
      await side.waitForCommitted([8]);
      return { committed };
    },
    async kafkaWire(side) {
      const committed: number[] = [];
      const consumer = await side.connectConsumer({
        acknowledgementMode: "implicit",
        autoCommitIntervalMs: 600_000,
      });
      for await (const record of consumer) {
        const count = committed.push(...await side.readCommitted());
        if (count % 3 === 0) await consumer.commit(record);
        if (count === 8) break;
      }
      return { committed };
    },
    expected: { committed: [-1, -1, -1, 3, 3, 3, 6, 6] },
  },
  {
    name: "a seek at the start is not repeated after a rebalance",
    covers: ["so seek only the first time"],
    prepare: (side) => side.createTopic(2, 45),
    async kafkajs(side) {
      const consumer = await side.connectKafkajsConsumer();
      // With `await`, its first Fetch could be under way before the seek.
      const running = consumer.run({ eachMessage: side.eachMessage });
      consumer.seek({ topic: side.topic, partition: 0, offset: "42" });
      await running;
      return await readThroughRebalance(side, [45, 45]);
    },
    async kafkaWire(side) {
      const consumer = await side.runExample("Commit and seek");
      side.start(consumer!.forEach((record) => side.note(record)));
      return await readThroughRebalance(side, [45, 45]);
    },
    expected: { delivered: [range(42, 46), range(0, 46)] },
  },
  {
    name: "a seek from a handler goes back in one partition and ahead in another",
    covers: ["`seek({ topic, partition }, offset)`"],
    prepare: (side) => side.createTopic(2, 6),
    async kafkajs(side) {
      const consumer = await side.connectKafkajsConsumer();
      await consumer.run({
        async eachMessage(payload) {
          await side.eachMessage(payload);
          const { topic, partition } = payload;
          if (side.delivered[partition]!.length !== 3) return;
          consumer.seek({ topic, partition, offset: partition === 0 ? "1" : "5" });
        },
      });
      return await describeCommits(side, [6, 6]);
    },
    async kafkaWire(side) {
      const consumer = await side.connectConsumer();
      side.start(consumer.forEach((record) => {
        side.note(record);
        const { topic, partition } = record;
        if (side.delivered[partition]!.length !== 3) return;
        consumer.seek({ topic, partition }, partition === 0 ? 1n : 5n);
      }));
      return await describeCommits(side, [6, 6]);
    },
    expected: { delivered: [[0, 1, 2, 1, 2, 3, 4, 5], [0, 1, 2, 5]], repeated: [[], []] },
  },
  {
    name: "a seek from a batch handler applies after the batch",
    covers: ["A `seek` takes effect when the batch has ended"],
    prepare: (side) => side.createTopic(1, 4),
    async kafkajs(side) {
      const consumer = await side.connectKafkajsConsumer();
      await consumer.run({
        eachBatch({ batch: { topic, partition, messages }, isStale }) {
          for (const { offset } of messages) {
            if (isStale()) break;
            side.note({ partition, offset });
            if (side.delivered[0]!.length === 2) consumer.seek({ topic, partition, offset: "0" });
          }
          return Promise.resolve();
        },
      });
      return await describeCommits(side, [4]);
    },
    async kafkaWire(side) {
      const consumer = await side.connectConsumer();
      side.start(consumer.forEachBatch((records) => {
        for (const record of records) {
          side.note(record);
          if (side.delivered[0]!.length === 2) {
            consumer.seek({ topic: side.topic, partition: 0 }, 0n);
          }
        }
      }, { maxRecords: 4, maxWaitMs: 60_000 }));
      await eventually(() => expect(side.delivered[0]).toHaveLength(8));
      return await describeCommits(side, [4]);
    },
    expected: { delivered: [[0, 1, 0, 1, 2, 3]], repeated: [[]] },
    differences: { delivered: [[0, 1, 2, 3, 0, 1, 2, 3]] },
  },
  {
    name: "a seek is committed even if no record follows, but here not at once",
    covers: ["`seek` does not commit by itself: the next automatic commit stores the new position"],
    prepare: (side) => side.createTopic(1, 5),
    async kafkajs(side) {
      const { topic } = side;
      const consumer = await side.connectKafkajsConsumer();
      await consumer.run({ autoCommitInterval: 600_000, eachMessage: side.eachMessage });
      await side.waitForCommitted([5]);
      consumer.pause([{ topic }]);
      consumer.seek({ topic, partition: 0, offset: "2" });
      await side.waitForCommitted([2]);
      return { afterSeek: await side.readCommitted(), repeated: await side.restart() };
    },
    async kafkaWire(side) {
      const { topic } = side;
      const consumer = await side.connectConsumer({ autoCommitIntervalMs: 600_000 });
      side.start(consumer.forEach((record) => consumer.commit(record)));
      await side.waitForCommitted([5]);
      consumer.pause([{ topic }]);
      consumer.seek({ topic, partition: 0 }, 2n);
      return { afterSeek: await side.readCommitted(), repeated: await side.restart() };
    },
    expected: { afterSeek: [2], repeated: [[2, 3, 4]] },
    differences: { afterSeek: [5] },
  },
  {
    name: "only one of two topics is read from the beginning, and only once",
    covers: [
      "If only some of your topics have `fromBeginning: true`",
      'Write `"latest"` in place of `false`',
    ],
    prepare: (side) =>
      Promise.all([side.createTopic(1, 3), side.createTopic(1, 3, side.otherTopic)]),
    async kafkajs(side) {
      const run = async () => {
        const consumer = await side.connectKafkajsConsumer({}, [
          { topics: [side.topic], fromBeginning: true },
          { topics: [side.otherTopic] },
        ]);
        let fetches = 0;
        consumer.on(consumer.events.FETCH, () => void fetches++);
        await consumer.run({
          eachMessage: ({ topic, message: { offset } }) =>
            Promise.resolve(side.note({ partition: Number(topic === side.otherTopic), offset })),
        });
        await eventually(() => expect(fetches).toBeGreaterThan(0));
      };
      return await readBothTopics(side, run);
    },
    async kafkaWire(side) {
      const run = async () => {
        const consumer = await side.connectConsumer({
          topics: [side.topic, side.otherTopic],
          autoOffsetReset: "latest",
          onPartitionsAssigned(_, consumer) {
            for (const it of consumer.assignment()) {
              if (it.topic === side.topic && it.committed === undefined) consumer.seek(it, "start");
            }
          },
        });
        side.start(
          consumer.forEach(({ topic, offset }) =>
            side.note({ partition: Number(topic === side.otherTopic), offset })
          ),
        );
      };
      return await readBothTopics(side, run);
    },
    expected: { delivered: [range(0, 5), [3, 4]] },
  },
  {
    name: "a group continues at the offsets that kafkajs has committed",
    covers: ["the committed offsets carry over"],
    async prepare(side) {
      await side.createTopic(2, 3);
      const consumer = await side.connectKafkajsConsumer();
      await consumer.run({ eachMessage: () => Promise.resolve() });
      await side.waitForCommitted([3, 3]);
      await side.stop();
      await side.append(2);
    },
    async kafkajs(side) {
      const consumer = await side.connectKafkajsConsumer({}, [{ topics: [side.topic] }]);
      await consumer.run({ eachMessage: side.eachMessage });
      return await describeCommits(side, [5, 5]);
    },
    async kafkaWire(side) {
      const consumer = await side.runExample("Move a running group");
      side.start(consumer!.forEach((record) => side.note(record)));
      return await describeCommits(side, [5, 5]);
    },
    expected: { delivered: [[3, 4], [3, 4]] },
  },
  {
    name: "the admin client lists the ends of a log, and the offset of a time",
    covers: ['`listOffsets(topic, "start")`', "`listOffsets(topic, new Date(timestamp))`"],
    async prepare(side) {
      await side.createTopic(1);
      for (const i of range(0, 4)) await side.append(1, { timestamp: NOW_MS + 10 * i });
      const admin = await side.connectKafkajsAdmin();
      const partitions = [{ partition: 0, offset: "1" }];
      await admin.fetchTopicOffsets(side.topic); // It loads the metadata for the next call.
      await admin.deleteTopicRecords({ topic: side.topic, partitions });
    },
    async kafkajs(side) {
      const admin = await side.connectKafkajsAdmin();
      const [ends] = await admin.fetchTopicOffsets(side.topic);
      const offsets = [ends!.low, ends!.high];
      for (const timestamp of [NOW_MS + 15, NOW_MS + 100]) {
        offsets.push((await admin.fetchTopicOffsetsByTimestamp(side.topic, timestamp))[0]!.offset);
      }
      return { offsets };
    },
    async kafkaWire({ admin, topic }) {
      const positions = ["start", "end", new Date(NOW_MS + 15), new Date(NOW_MS + 100)] as const;
      const results = await Promise.all(positions.map((it) => admin.listOffsets(topic, it)));
      return { offsets: results.map(([first]) => `${first!.offset}`) };
    },
    expected: { offsets: ["1", "4", "2", "4"] },
  },
  {
    name: "the admin client sets and reads an offset for each partition",
    covers: [
      "`resetOffsets(groupId, [{ topic, partition, offset }])`",
      "`describeGroup`, which rejects",
    ],
    prepare: (side) => side.createTopic(2, 4),
    async kafkajs(side) {
      const { groupId, topic } = side;
      const admin = await side.connectKafkajsAdmin();
      const rejectsUnknownGroup = await isRejected(() => admin.fetchOffsets({ groupId }));
      const partitions = [{ partition: 0, offset: "1" }, { partition: 1, offset: "3" }];
      const [rejectsOutsideLog] = await Promise.all([
        isRejected(() =>
          admin.setOffsets({ groupId: side.otherTopic, topic, partitions: [OUTSIDE_LOG] })
        ),
        (await side.connectKafkajsAdmin()).setOffsets({ groupId, topic, partitions }),
      ]);
      const committed: string[] = [];
      const [fetched] = await admin.fetchOffsets({ groupId, topics: [topic] });
      for (const { partition, offset } of fetched!.partitions) committed[partition] = offset;
      return { rejectsUnknownGroup, rejectsOutsideLog, committed, rest: await side.restart() };
    },
    async kafkaWire(side) {
      const { admin, groupId, topic } = side;
      const rejectsUnknownGroup = await isRejected(() => admin.describeGroup(groupId));
      const rejectsOutsideLog = await isRejected(() =>
        admin.resetOffsets(groupId, [{ topic, partition: 0, offset: BigInt(OUTSIDE_LOG.offset) }])
      );
      const offsets = [1n, 3n].map((offset, partition) => ({ topic, partition, offset }));
      await admin.resetOffsets(groupId, offsets);
      const committed = (await admin.describeGroup(groupId)).offsets.map((it) => `${it.committed}`);
      return { rejectsUnknownGroup, rejectsOutsideLog, committed, rest: await side.restart() };
    },
    expected: {
      rejectsUnknownGroup: false,
      rejectsOutsideLog: false,
      committed: ["1", "3"],
      rest: [[1, 2, 3], [3]],
    },
    differences: { rejectsUnknownGroup: true, rejectsOutsideLog: true },
  },
  ...[true, false].map((earliest): Comparison => ({
    name: `the admin client resets a group to the ${earliest ? "start" : "end"}`,
    covers: ["`resetOffsets(groupId, { topic, to })`"],
    async prepare(side) {
      await side.createTopic(1, 4);
      await side.admin.resetOffsets(side.groupId, { topic: side.topic, to: 2n });
    },
    async kafkajs(side) {
      const { groupId, topic } = side;
      await (await side.connectKafkajsAdmin()).resetOffsets({ groupId, topic, earliest });
      return { committed: await side.readCommitted(), rest: await side.restart() };
    },
    async kafkaWire(side) {
      const { admin, groupId, topic } = side;
      await admin.resetOffsets(groupId, { topic, to: earliest ? "start" : "end" });
      return { committed: await side.readCommitted(), rest: await side.restart() };
    },
    // kafkajs commits a negative offset, which leaves the choice to the consumer's `fromBeginning`.
    expected: { committed: [earliest ? -2 : -1], rest: [range(0, 4)] },
    differences: earliest ? { committed: [0] } : { committed: [4], rest: [[]] },
  })),
];

/** Starts a consumer twice, and each time adds a record to both topics while it runs. */
async function readBothTopics(side: Side, run: () => Promise<void>) {
  for (const end of [4, 5]) {
    await run();
    await side.append(1);
    await side.append(1, { topic: side.otherTopic });
    await side.waitForEnds([end, end]);
    await side.stop();
  }
  return { delivered: side.delivered };
}
