// The leader epoch of a position: after compaction, and if the position is from another log.

import { describe, expect } from "vitest";
import type { Consumer } from "kafka-wire";
import { MetadataServer, OffsetForLeaderEpochServer } from "kafka-wire/messages";
import { catchClientError } from "../../../support/promises.ts";
import { type Deployment, P0, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { EAGER, MANUAL } from "../fixtures.ts";

const FOREIGN = { offset: 3n, leaderEpoch: 7 };
const getCommit = (t: Deployment) => t.cluster.offsets.get("g", "orders", 0);
const seekForeign = (_: unknown, consumer: Consumer) => consumer.seek(P0, FOREIGN);

const withTopicId = (t: Deployment) => ({
  ...FOREIGN,
  topicId: t.cluster.topic("orders")!.topicId,
});

function test(name: string, body: (t: Deployment) => Promise<void>): void {
  scenario(name, body, { topics: [{ name: "orders", configs: { "cleanup.policy": "compact" } }] });
}

function appendKeys(t: Deployment, keys: string): void {
  for (const key of keys) t.cluster.appendRecords("orders", [{ key, value: key }]);
}

describe("a commit after a compacted gap", () => {
  /** Leaves the offsets 0 to 2 of epoch 0, and 7 and 8 of epoch 1. A handler then fails at 7. */
  async function commitAfterGap(t: Deployment, maxPartitionFetchBytes?: number): Promise<void> {
    appendKeys(t, "abc");
    t.moveLeader();
    appendKeys(t, "kkkkkz");
    t.cluster.compact("orders");
    const reader = await t.connect({ ...EAGER, maxPartitionFetchBytes });
    await expect(reader.read(({ offset }) => expect(offset).not.toBe(7n))).rejects.toThrow();
    await reader.consumer.close();
  }

  for (const [where, bytes] of [["inside a response", undefined], ["between two", 1]] as const) {
    test(`${where} is no truncation for the next owner`, async (t) => {
      await commitAfterGap(t, bytes);
      expect(getCommit(t)).toMatchObject({ offset: 7n, leaderEpoch: 1 });
      const next = await t.start({ ...EAGER, autoOffsetReset: "none" });
      await t.untilEqual(() => `${next.offsets()}`, "7,8");
    });
  }

  test("still shows a real truncation", async (t) => {
    await commitAfterGap(t);
    t.cluster.truncate("orders", 0, 2n);
    appendKeys(t, "lmnopqrs");
    const next = await t.start(EAGER);
    await t.untilEqual(() => `${next.offsets()}`, `${range(2, 10)}`);
  });
});

describe("a position with an epoch that the leader has not reached", () => {
  for (const autoOffsetReset of ["earliest", "latest"] as const) {
    test(`stalls, commits nothing, and then reads from the start, with ${autoOffsetReset}`, async (t) => {
      appendKeys(t, "abcde");
      t.setCommitted(5);
      const reader = await t.start({
        ...EAGER,
        autoOffsetReset,
        onPartitionsAssigned: seekForeign,
      });
      await t.sleep(55_000);
      expect([reader.records, t.count("OffsetCommit")]).toEqual([[], 0]);
      expect(reader.consumer.status().error!.message).toMatch(
        /epoch 7.*only 0.*another log.*without an epoch/,
      );
      await t.untilEqual(() => `${reader.offsets()}`, `${range(5)}`);
      expect(reader.events("offsetReset")).toMatchObject([
        { from: 3n, to: 0n, message: expect.stringMatching(/never had the leader epoch 7/) },
      ]);
      await reader.consumer.close();
      expect(getCommit(t)).toMatchObject({ offset: 5n, leaderEpoch: 0 });
    });
  }

  for (const change of ["another seek", "a new leader"]) {
    test(`gets the whole wait again after ${change}`, async (t) => {
      appendKeys(t, "abcde");
      const reader = await t.start({ ...EAGER, onPartitionsAssigned: seekForeign });
      await t.sleep(40_000);
      if (change === "a new leader") t.moveLeader();
      else reader.consumer.seek(P0, { ...FOREIGN, offset: 4n });
      await t.sleep(40_000);
      expect(reader.records).toEqual([]);
      await t.untilEqual(() => `${reader.offsets()}`, `${range(5)}`, 30_000);
    });
  }

  test("is given up in time, although rebalances keep taking its partition away", async (t) => {
    appendKeys(t, "abcde");
    t.cluster.offsets.commit("g", { ...P0, ...FOREIGN, metadata: "" });
    const reader = await t.start(EAGER);
    for (const _ of range(3)) {
      await t.sleep(20_000);
      const other = await t.connectConsumer({ ...EAGER, topics: [/^none/] });
      await t.sleep(5_000);
      await other.close();
    }
    expect(reader.consumer.metrics().rebalances).toBeGreaterThan(3);
    expect(reader.offsets()).toEqual(range(5));
  });

  test("is not used if the group has committed it", async (t) => {
    appendKeys(t, "abcde");
    t.cluster.offsets.commit("g", { ...P0, ...FOREIGN, metadata: "" });
    const reader = await t.start({ ...EAGER, defaultApiTimeoutMs: 5_000 });
    await t.untilEqual(() => `${reader.offsets()}`, `${range(5)}`);
  });

  test("holds up until, although it is at the end", async (t) => {
    appendKeys(t, "abc");
    const reader = await t.connect({ partitions: [{ ...P0, from: FOREIGN }], until: "end" });
    const reading = reader.read();
    await t.sleep(15_000);
    expect(reader.consumer.status().state).toBe("stalled");
    await reading;
    expect(reader.offsets()).toEqual(range(3));
  });

  test("fails every loop with none, until the application seeks", async (t) => {
    appendKeys(t, "abcde");
    const reader = await t.connect({
      ...EAGER,
      autoOffsetReset: "none",
      onPartitionsAssigned: seekForeign,
    });
    for (const _ of range(2)) {
      expect(await catchClientError(reader.read())).toMatchObject({ reason: "NO_OFFSET" });
    }
    expect(getCommit(t)).toBeUndefined();
    reader.consumer.seek(P0, 3n);
    reader.read();
    await t.untilEqual(() => `${reader.offsets()}`, "3,4");
  });

  test("skips nothing if the leader repeats the epoch without an end", async (t) => {
    appendKeys(t, "abcde");
    const partitions = [{ errorCode: 0, partition: 0, leaderEpoch: 7, endOffset: -1n }];
    t.on(OffsetForLeaderEpochServer, () => ({ topics: [{ topic: "orders", partitions }] }));
    const reader = await t.start({ partitions: [{ ...P0, from: FOREIGN }] });
    await t.untilEqual(() => `${reader.offsets()}`, `${range(5)}`, 70_000);
  });

  scenario("is trusted if the server lacks OffsetForLeaderEpoch", async (t) => {
    t.append(5);
    const reader = await t.start({ partitions: [{ ...P0, from: FOREIGN }] });
    await t.untilEqual(() => `${reader.offsets()}`, "3,4");
  }, { versions: { OffsetForLeaderEpoch: null } });

  for (const autoOffsetReset of ["earliest", "latest", "none"] as const) {
    test(`fails every loop if it has this topic's ID, with ${autoOffsetReset}`, async (t) => {
      appendKeys(t, "abcde");
      t.setCommitted(5);
      const reader = await t.connect({ ...EAGER, autoOffsetReset, partitions: [P0] });
      reader.consumer.seek(P0, withTopicId(t));
      for (const _ of range(2)) {
        expect(await catchClientError(reader.read())).toMatchObject({
          reason: "NO_OFFSET",
          offset: 3n,
          message: expect.stringMatching(/epoch 7.*cut off.*snapshot.*without an epoch\.$/),
        });
      }
      expect([reader.records, t.committed(), t.clock.nowMs() > 60_000]).toEqual([[], 5, true]);
      reader.consumer.seek(P0, 3n);
      reader.read();
      await t.untilEqual(() => `${reader.offsets()}`, "3,4");
    });
  }

  test("starts again if neither it nor the broker has a topic ID", async (t) => {
    appendKeys(t, "abcde");
    const partitions = [{ ...P0, from: FOREIGN }];
    const options = { partitions, maxApiVersions: { Metadata: 9 }, defaultApiTimeoutMs: 5_000 };
    const reader = await t.start(options);
    await t.untilEqual(() => `${reader.offsets()}`, `${range(5)}`);
  });

  test("with this topic's ID can be used again once the leader has caught up", async (t) => {
    appendKeys(t, "abcde");
    const reader = await t.connect({ partitions: [{ ...P0, from: withTopicId(t) }] });
    await catchClientError(reader.read());
    for (const _ of range(7)) t.moveLeader();
    await t.sleep(1_000);
    reader.consumer.seek(P0, withTopicId(t));
    reader.read();
    await t.untilEqual(() => `${reader.offsets()}`, "3,4");
  });

  test("loses its epoch in a seek to its offset alone", async (t) => {
    appendKeys(t, "abcde");
    const reader = await t.start({ partitions: [{ ...P0, from: withTopicId(t) }] });
    await t.sleep(15_000);
    reader.consumer.seek(P0, 3n);
    await t.untilEqual(() => `${reader.offsets()}`, "3,4");
  });

  test("is waited for by commit, which then stores the start", async (t) => {
    appendKeys(t, "abcde");
    t.setCommitted(5);
    const consumer = await t.connectConsumer({ ...MANUAL, partitions: [P0] });
    consumer.seek(P0, FOREIGN);
    await consumer.commit();
    expect(t.committed()).toBe(0);
  });

  test("is not stored by close, which says so", async (t) => {
    appendKeys(t, "abcde");
    t.setCommitted(5);
    const consumer = await t.connectConsumer({ ...EAGER, partitions: [P0] });
    consumer.seek(P0, FOREIGN);
    expect((await catchClientError(consumer.close())).message).toMatch(/position.*epoch 7/);
    expect(t.committed()).toBe(5);
  });

  test("is kept if the leader was only lagging", async (t) => {
    t.moveLeader();
    appendKeys(t, "abcde");
    t.cluster.offsets.commit("g", { ...P0, offset: 3n, leaderEpoch: 1, metadata: "" });
    const isLagging = () => t.clock.nowMs() < 50_000;
    const partitions = [{ errorCode: 0, partition: 0, leaderEpoch: -1, endOffset: -1n }];
    t.on(
      OffsetForLeaderEpochServer,
      (request, next) =>
        isLagging() ? { topics: [{ topic: "orders", partitions }] } : next(request),
    );
    t.on(MetadataServer, (request, next) => {
      const response = structuredClone(next(request)!);
      if (isLagging()) Object.assign(response.topics![0]?.partitions[0] ?? {}, { leaderEpoch: 0 });
      return response;
    });
    const reader = await t.start(EAGER);
    await t.sleep(70_000);
    expect(reader.offsets()).toEqual([3, 4]);
  });
});

describe("a batch with an epoch that the leader has not reached", () => {
  test("gives a commit no epoch, so that the next owner continues there", async (t) => {
    appendKeys(t, "ab");
    t.moveLeader();
    appendKeys(t, "cd");
    t.on(MetadataServer, (request, next) => {
      const response = structuredClone(next(request)!);
      Object.assign(response.topics![0]?.partitions[0] ?? {}, { leaderEpoch: 0 });
      return response;
    });
    // This version of Fetch does not tell the leader which epoch we expect.
    const reader = await t.start({ ...EAGER, maxApiVersions: { Fetch: 8, ListOffsets: 3 } });
    await t.untilEqual(() => reader.records.length, 4);
    await reader.consumer.close();
    expect(getCommit(t)).toMatchObject({ offset: 4n, leaderEpoch: -1 });
  });
});
