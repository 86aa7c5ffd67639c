// Offsets that an application stores with their leader epoch and topic ID.

import { describe, expect } from "vitest";
import type { Consumer, ConsumerOptions, ConsumerRecord, LogPosition } from "kafka-wire";
import { MetadataServer } from "kafka-wire/messages/metadata";
import { type Deployment, ONE_PARTITION, P0, P1, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { hang } from "../../../support/promises.ts";
import { EAGER, MANUAL, replaceTopic } from "../fixtures.ts";

function test(name: string, body: (t: Deployment) => Promise<void>): void {
  scenario(name, body, ONE_PARTITION);
}

const getTopicId = (t: Deployment) => t.cluster.topic("orders")!.topicId;
const getCommit = (t: Deployment) => t.cluster.offsets.get("g", "orders", 0);
const after = ({ offset, leaderEpoch, topicId }: ConsumerRecord): LogPosition => (
  { offset: offset + 1n, leaderEpoch, topicId }
);

/** Appends five records, and returns the position that a reader stores after them. */
async function readFive(t: Deployment): Promise<LogPosition> {
  t.append(5);
  const reader = await t.connect({ until: "end" });
  await reader.read();
  return after(reader.records[4]!);
}

/** Replaces the records from offset 2 on with `count` others. */
function truncate(t: Deployment, count: number): void {
  t.cluster.truncate("orders", 0, 2n);
  t.append(count);
}

/** Starts a member that has a paused partition, and so does not notice a new topic. */
async function startPaused(t: Deployment, options: Partial<ConsumerOptions> = {}) {
  const reader = await t.start({ ...MANUAL, ...options });
  reader.consumer.pause();
  await t.sleep(4_000);
  return reader;
}

describe("a record", () => {
  test("has the epoch of its batch, and keeps the ID of the topic that had it", async (t) => {
    t.append(1);
    t.moveLeader();
    t.append(1);
    const [oldId, { records }] = [getTopicId(t), await t.start()];
    await t.untilEqual(() => records.length, 2);
    replaceTopic(t, 1);
    await t.untilEqual(() => records.length, 3);
    expect(records.map((it) => [it.leaderEpoch, it.topicId]))
      .toEqual([[0, oldId], [1, oldId], [0, getTopicId(t)]]);
  });

  test("keeps them in a spread copy and in a structured clone", async (t) => {
    t.moveLeader();
    t.append(1);
    const { records } = await t.start();
    await t.untilEqual(() => records.length, 1);
    const position = { offset: 1n, leaderEpoch: 1, topicId: getTopicId(t) };
    expect([{ ...records[0]! }, structuredClone(records[0]!)].map(after))
      .toEqual([position, position]);
  });

  test("has them again after a retry, and in a share group", async (t) => {
    t.moveLeader();
    t.append(1);
    const reader = await t.connect();
    reader.read((it) => it.deliveryCount === 1 && reader.consumer.retry(it));
    await t.untilEqual(() => reader.records.length, 2);
    const { records } = reader;
    const worker = await t.connectShareConsumer();
    await worker.forEach((it) => void (records.push(it), worker.close()));
    const position = { offset: 1n, leaderEpoch: 1, topicId: getTopicId(t) };
    expect(records.map(after)).toEqual([position, position, position]);
  });

  test("has the epoch of its batch, although the metadata has no epochs", async (t) => {
    t.moveLeader();
    t.append(1);
    const { records } = await t.start({ maxApiVersions: { Metadata: 6 } });
    await t.untilEqual(() => records[0]?.leaderEpoch, 1);
  });

  test("has no topic ID from an old broker, which ignores that of a position", async (t) => {
    const stored = await readFive(t);
    t.append(1);
    const partitions = [{ ...P0, from: stored }];
    const { records } = await t.start({ partitions, maxApiVersions: { Metadata: 9 } });
    await t.untilEqual(() => records.length, 1);
    expect(records[0]).toMatchObject({ offset: 5n, topicId: undefined });
  });
});

const STARTS = {
  seek: (position: LogPosition) => ({
    ...EAGER,
    onPartitionsAssigned: (_: unknown, consumer: Consumer) => consumer.seek(P0, position),
  }),
  from: (from: LogPosition) => ({ partitions: [{ ...P0, from }] }),
};

for (const [name, startAt] of Object.entries(STARTS)) {
  describe(`a stored position in ${name}`, () => {
    test("continues after a change of leader", async (t) => {
      const stored = await readFive(t);
      t.moveLeader();
      t.append(2);
      const reader = await t.start(startAt(stored));
      await t.sleep(8_000);
      expect([reader.offsets(), reader.events("truncated")]).toEqual([[5, 6], []]);
    });

    for (const count of [1, 5]) {
      test(`goes back after a truncation and ${count} new records`, async (t) => {
        const stored = await readFive(t);
        truncate(t, count);
        const reader = await t.start(startAt(stored));
        await t.sleep(8_000);
        expect(reader.offsets()).toEqual(range(2, 2 + count));
        expect(reader.events("truncated")).toMatchObject([{ from: 5n, to: 2n }]);
      });
    }

    for (const count of [2, 7]) {
      test(`starts again in a new topic with ${count} records, even with latest`, async (t) => {
        const stored = await readFive(t);
        replaceTopic(t, count);
        const reader = await t.start({ ...startAt(stored), autoOffsetReset: "latest" });
        await t.sleep(8_000);
        expect(reader.offsets()).toEqual(range(count));
        expect(reader.events("offsetReset")).toMatchObject([
          { from: 5n, to: 0n, message: expect.stringContaining("was created again") },
        ]);
      });
    }

    for (const change of [truncate, replaceTopic]) {
      test(`fails with autoOffsetReset none after ${change.name}`, async (t) => {
        const stored = await readFive(t);
        change(t, 7);
        const reader = await t.connect({ ...startAt(stored), autoOffsetReset: "none" });
        await expect(reader.read()).rejects.toMatchObject({ reason: "NO_OFFSET", offset: 5n });
        expect(reader.records).toEqual([]);
      });
    }
  });
}

describe("a stored position", () => {
  for (const count of [0, 1, 3, 5]) {
    test(`reads up to the end of a log that has ${count} records after its truncation`, async (t) => {
      const stored = await readFive(t);
      expect(await t.readAll(STARTS.from(stored))).toEqual([]);
      truncate(t, count);
      expect(await t.readAll(STARTS.from(stored))).toEqual(range(2, 2 + count));
      await expect(t.readAll({ ...STARTS.from(stored), autoOffsetReset: "none" }))
        .rejects.toMatchObject({ reason: "NO_OFFSET" });
      replaceTopic(t, count);
      expect(await t.readAll(STARTS.from(stored))).toEqual(range(count));
    });
  }

  test("is checked by its own epoch, although the consumer has read that offset", async (t) => {
    const stored = await readFive(t);
    truncate(t, 5);
    const reader = await t.start();
    await t.untilEqual(() => reader.records.length, 7);
    reader.consumer.seek(P0, stored);
    await t.sleep(2_000);
    expect(reader.offsets().slice(7)).toEqual(range(2, 7));
  });

  for (const autoOffsetReset of ["earliest", "none"] as const) {
    test(`is believed over old metadata, with ${autoOffsetReset}`, async (t) => {
      t.setCommitted(0);
      const reader = await startPaused(t, { autoOffsetReset });
      replaceTopic(t, 7);
      reader.consumer.seek(P0, { offset: 5n, leaderEpoch: 0, topicId: getTopicId(t) });
      reader.consumer.resume();
      await t.sleep(3_000);
      expect([reader.offsets(), reader.events("offsetReset")]).toEqual([[5, 6], []]);
    });
  }

  test("is believed if the first refresh is out of date too", async (t) => {
    const reader = await startPaused(t);
    const oldId = getTopicId(t);
    replaceTopic(t, 7);
    let staleCount = 1;
    t.on(MetadataServer, (request, next) => {
      const response = next(request)!;
      if (staleCount-- <= 0) return response;
      return { ...response, topics: response.topics!.map((it) => ({ ...it, topicId: oldId })) };
    });
    reader.consumer.seek(P0, { offset: 5n, topicId: getTopicId(t) });
    reader.consumer.resume();
    await t.sleep(3_000);
    expect(reader.offsets()).toEqual([5, 6]);
  });

  test("is copied by seek, and gives the records the ID of its topic", async (t) => {
    const reader = await startPaused(t);
    replaceTopic(t, 6);
    const topicId = getTopicId(t);
    const position = { offset: 5n, leaderEpoch: 0, topicId };
    reader.consumer.seek(P0, position);
    position.offset = 0n;
    reader.consumer.resume();
    await t.sleep(3_000);
    expect(reader.records).toMatchObject([{ offset: 5n, topicId }]);
  });

  test("goes back after a truncation, although the metadata was old", async (t) => {
    const reader = await startPaused(t);
    replaceTopic(t, 5);
    truncate(t, 5);
    reader.consumer.seek(P0, { offset: 5n, leaderEpoch: 0, topicId: getTopicId(t) });
    reader.consumer.resume();
    await t.sleep(3_000);
    expect(reader.offsets()).toEqual(range(2, 7));
  });

  test("of a new topic is forgotten after a later seek", async (t) => {
    const reader = await startPaused(t);
    replaceTopic(t, 7);
    reader.consumer.seek(P0, { offset: 5n, topicId: getTopicId(t) });
    reader.consumer.seek(P0, "start");
    reader.consumer.resume();
    await t.sleep(3_000);
    expect(reader.offsets()).toEqual(range(7));
  });

  test("is not used again when the topic is created once more", async (t) => {
    const stored = await readFive(t);
    replaceTopic(t, 1);
    const reader = await t.start(STARTS.from(stored));
    await t.untilEqual(() => reader.records.length, 1);
    replaceTopic(t, 7);
    await t.sleep(8_000);
    expect(reader.offsets()).toEqual([0, ...range(7)]);
  });

  test("of another topic is never committed, and a later seek replaces it", async (t) => {
    const stored = await readFive(t);
    replaceTopic(t, 7);
    const { consumer } = await startPaused(t);
    consumer.seek(P0, stored);
    await consumer.commit();
    expect(t.committed()).not.toBe(5);
    consumer.seek(P0, stored);
    consumer.seek(P0, 6n);
    await t.sleep(1_000);
    expect(consumer.assignment()).toMatchObject([{ position: 6n }]);
  });

  test("of another topic fails every loop of a standby with none, until it seeks", async (t) => {
    const stored = await readFive(t);
    replaceTopic(t, 7);
    t.setCommitted(3);
    const reader = await t.connect({ groupId: "g", partitions: [P0], autoOffsetReset: "none" });
    reader.consumer.seek(P0, stored);
    for (const _ of range(2)) {
      await t.sleep(3_000);
      await expect(reader.read()).rejects.toMatchObject({ reason: "NO_OFFSET", offset: 5n });
    }
    reader.consumer.seek(P0, 6n);
    reader.read();
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual([6]);
  });

  for (const enableAutoCommit of [false, true]) {
    test(`of an earlier topic is stored as the start by ${enableAutoCommit ? "close" : "commit"}`, async (t) => {
      const stored = await readFive(t);
      replaceTopic(t, 8);
      t.setCommitted(8);
      const consumer = await t.connectConsumer({
        groupId: "g",
        partitions: [P0],
        enableAutoCommit,
      });
      consumer.seek(P0, stored);
      await (enableAutoCommit ? consumer.close() : consumer.commit());
      expect(t.committed()).toBe(0);
    });
  }

  test("names the field that is wrong", async (t) => {
    const { consumer } = await startPaused(t);
    const wrong = {
      offset: { offset: "5" },
      leaderEpoch: { offset: 5n, leaderEpoch: null },
      topicId: { offset: 5n, topicId: "f81d4fae-7dec-11d0-a765-00a0c91e6bf6" },
      epoch: { offset: 5n, epoch: 1 },
    };
    for (const [field, position] of Object.entries(wrong)) {
      expect(() => consumer.seek(P0, position as never)).toThrow(`position.${field}`);
      await expect(consumer.commitOffsets([{ ...P0, ...position } as never])).rejects.toThrow(
        field,
      );
      await expect(t.connect(STARTS.from(position as never))).rejects.toThrow(`from.${field}`);
    }
  });
});

scenario("assignment gives each position with the epoch before it", async (t) => {
  t.append(2);
  t.moveLeader();
  t.append(2);
  const topicId = getTopicId(t);
  const { consumer, read } = await t.connect(EAGER);
  read(({ offset }) => offset === 1n && hang());
  await t.sleep(4_000);
  const list = () => consumer.assignment().map(({ logPosition }) => logPosition);
  expect(list()[0]).toEqual({ offset: 2n, leaderEpoch: 0, topicId });
  consumer.seek(P0, 4n);
  consumer.seek(P1, "end");
  expect(list()).toEqual([{ offset: 4n, leaderEpoch: -1, topicId }, undefined]);
});

describe("commitOffsets", () => {
  test("stores the epoch that the consumer has read, so the next owner goes back", async (t) => {
    t.append(5);
    const first = await t.start(MANUAL);
    await t.untilEqual(() => first.records.length, 5);
    await first.consumer.commitOffsets([{ ...P0, offset: 6n }]);
    expect(getCommit(t)).toMatchObject({ leaderEpoch: -1 });
    await first.consumer.commitOffsets([{ ...P0, offset: 5n }]);
    await first.consumer.close();
    truncate(t, 5);
    const next = await t.start(MANUAL);
    await t.sleep(8_000);
    expect(next.offsets()).toEqual(range(2, 7));
  });

  test("still knows the epochs that it has read after a seek back", async (t) => {
    t.append(5);
    const { consumer, records } = await t.start(MANUAL);
    await t.untilEqual(() => records.length, 5);
    consumer.pause();
    consumer.seek(P0, after(records[1]!));
    await consumer.commitOffsets([{ ...P0, offset: 5n }]);
    expect(getCommit(t)).toMatchObject({ offset: 5n, leaderEpoch: 0 });
  });

  test("finishes its check of the topic ID before close", async (t) => {
    const { consumer } = await startPaused(t);
    replaceTopic(t, 7);
    t.cluster.injectFault({ kind: "slow", api: "Metadata", delayMs: 1_000 });
    const offsets = [{ ...P0, offset: 3n, topicId: getTopicId(t) }];
    await Promise.all([consumer.commitOffsets(offsets), consumer.close()]);
    expect(t.committed()).toBe(3);
  });

  test("rejects an offset of the old topic, although the metadata still has that", async (t) => {
    const stored = await readFive(t);
    const { consumer } = await startPaused(t);
    replaceTopic(t, 7);
    await expect(consumer.commitOffsets([{ ...P0, ...stored }]))
      .rejects.toMatchObject({ reason: "STALE_RECORD" });
  });

  test("prefers the epoch that it is given", async (t) => {
    const stored = await readFive(t);
    truncate(t, 5);
    const { consumer, records } = await t.start(MANUAL);
    await t.untilEqual(() => records.length, 7);
    await consumer.commitOffsets([{ ...P0, ...stored }]);
    expect(getCommit(t)).toMatchObject({ offset: 5n, leaderEpoch: 0 });
  });

  test("rejects an offset of another topic, but only after a refresh", async (t) => {
    const stored = await readFive(t);
    const { consumer } = await startPaused(t);
    replaceTopic(t, 7);
    await consumer.commitOffsets([{ ...P0, offset: 3n, topicId: getTopicId(t) }]);
    await expect(consumer.commitOffsets([{ ...P0, ...stored }]))
      .rejects.toMatchObject({ reason: "STALE_RECORD", ...P0, offset: 5n });
    expect(t.committed()).toBe(3);
  });
});
