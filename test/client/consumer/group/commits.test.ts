import { describe, expect } from "vitest";
import { type ConsumerOptions, ErrorCode } from "kafka-wire";
import { MetadataServer } from "kafka-wire/messages/metadata";
import { OffsetCommitServer } from "kafka-wire/messages/offset-commit";
import {
  type Deployment,
  P0,
  P1,
  type Reader,
  scenario,
  TWO_TOPICS,
} from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { EAGER, MANUAL } from "../fixtures.ts";

const { COORDINATOR_LOAD_IN_PROGRESS, TOPIC_AUTHORIZATION_FAILED } = ErrorCode;

/** Returns a member that has finished ten records of partition 0, and then paused. */
async function readTen(t: Deployment, options?: Partial<ConsumerOptions>): Promise<Reader> {
  t.append(10);
  const reader = await t.start({ ...MANUAL, ...options });
  await t.untilEqual(() => reader.records.length, 10, 1_000);
  reader.consumer.pause();
  return reader;
}

function failPartition(t: Deployment, api: string, errorCode: number, times = Infinity) {
  return t.cluster.injectFault({ kind: "error", api, errorCode, times, ...P1 });
}

describe("commits that share a request", () => {
  for (const order of [[2, 6], [6, 2]]) {
    scenario(`store the highest offset of the records ${order}`, async (t) => {
      const { consumer, records } = await readTen(t);
      await Promise.all(order.map((i) => consumer.commit(records[i])));
      expect(t.committed()).toBe(7);
    });
  }

  scenario("keep the partitions of two topics apart", async (t) => {
    t.append(3);
    t.append(5, 0, { topic: "refunds" });
    const { consumer, records } = await t.start({ ...MANUAL, topics: ["orders", "refunds"] });
    await t.untilEqual(() => records.length, 8);
    await consumer.commit();
    expect([t.committed(), t.committed(0, "refunds")]).toEqual([3, 5]);
  }, { topics: [{ name: "orders" }, { name: "refunds" }] });

  scenario("do not include one that was made while the request was in flight", async (t) => {
    const reader = await readTen(t);
    reader.network.held.add("OffsetCommit");
    const first = reader.consumer.commit(reader.records[2]);
    await t.sleep(100);
    const second = reader.consumer.commit(reader.records[6]);
    await t.sleep(100);
    expect(t.committed()).toBe(3);
    reader.network.release();
    await Promise.all([first, second]);
    expect(t.committed()).toBe(7);
  });

  scenario("all fail at once if the group has rejected the member", async (t) => {
    const { consumer, records } = await readTen(t, { retryBackoffMs: 1_000 });
    t.fail("OffsetCommit", COORDINATOR_LOAD_IN_PROGRESS, { times: 3 });
    t.fail("OffsetCommit", ErrorCode.ILLEGAL_GENERATION);
    const first = consumer.commit(records[2]).catch((error) => error);
    await t.sleep(2_000);
    const second = consumer.commit(records[6]).catch((error) => error);
    const error = { errorCode: ErrorCode.ILLEGAL_GENERATION };
    expect([await first, await second]).toMatchObject([error, error]);
  });

  scenario("store the offset of the later commit(), if more has finished", async (t) => {
    t.append(2);
    const { consumer, records } = await t.start({ ...MANUAL, acknowledgementMode: "explicit" });
    await t.untilEqual(() => records.length, 2);
    await Promise.all(records.map((record) => {
      consumer.acknowledge(record);
      return consumer.commit();
    }));
    expect(t.committed()).toBe(2);
  });
});

describe("a commit after a seek", () => {
  scenario("can move the group's offset back", async (t) => {
    const { consumer, records } = await readTen(t);
    await consumer.commit();
    consumer.seek(P0, 0n);
    await consumer.commit();
    expect(t.committed()).toBe(0);
    consumer.resume();
    await t.untilEqual(() => records.length, 20);
    await consumer.commit(records[10]);
    expect(t.committed()).toBe(1);
  });

  scenario("is not dropped because an earlier one was in flight during the seek", async (t) => {
    const reader = await readTen(t);
    reader.network.held.add("OffsetCommit");
    const first = reader.consumer.commit();
    await t.untilEqual(() => t.committed(), 10, 1_000);
    reader.consumer.seek(P0, 2n);
    reader.network.release();
    await first;
    await reader.consumer.commit();
    expect(t.committed()).toBe(2);
  });

  scenario("accepts only the records before the earliest of its positions", async (t) => {
    const { consumer, records } = await readTen(t);
    for (const offset of [8n, 4n, 9n]) consumer.seek(P0, offset);
    const error = { reason: "STALE_RECORD", ...P0, offset: 4n };
    await expect(consumer.commit(records[4])).rejects.toMatchObject(error);
    await consumer.commit(records[3]);
    expect([t.committed(), consumer.assignment()[0]!.position]).toEqual([4, 9n]);
  });

  for (const position of ["start", "end", new Date(0)] as const) {
    scenario(`to ${JSON.stringify(position)} accepts no earlier record`, async (t) => {
      const { consumer, records } = await readTen(t);
      consumer.seek(P0, position);
      await expect(consumer.commit(records[0])).rejects.toMatchObject({ reason: "STALE_RECORD" });
      expect(t.committed()).toBeUndefined();
    });
  }
});

describe("a commit that is being retried", () => {
  scenario("does not store the offset from before a seek back", async (t) => {
    const { consumer, records } = await readTen(t);
    t.fail("OffsetCommit", COORDINATOR_LOAD_IN_PROGRESS);
    const commits = Promise.allSettled([consumer.commit(), consumer.commit(records[6])]);
    await t.sleep(50);
    consumer.seek(P0, 2n);
    expect(await commits).toMatchObject([{ status: "fulfilled" }, { status: "rejected" }]);
    expect(t.committed()).toBeUndefined();
  });

  scenario("does not undo the commit of a transaction", async (t) => {
    t.append(4);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const consumer = await t.connectConsumer({ ...MANUAL, retryBackoffMs: 1_000 });
    for await (const [first, ...input] of consumer.batches()) {
      t.fail("OffsetCommit", COORDINATOR_LOAD_IN_PROGRESS);
      const commits = [consumer.commit(), consumer.commit(first)];
      await producer.transaction(() => {}, { input });
      await Promise.all(commits);
      break;
    }
    expect(t.committed()).toBe(4);
  });

  for (const isStored of [true, false]) {
    const outcome = isStored ? "resolves if the group has" : "rejects unless the group has";
    scenario(`when its partitions are lost ${outcome} the offsets`, async (t) => {
      t.setCommitted(0, 1);
      const { consumer, records } = await readTen(t, { heartbeatIntervalMs: 500 });
      await consumer.commit(records[isStored ? 9 : 8]);
      t.sleep(3_000).then(
        t.fail("OffsetCommit", COORDINATOR_LOAD_IN_PROGRESS, { times: Infinity }),
      );
      t.fail("Heartbeat", ErrorCode.UNKNOWN_MEMBER_ID);
      const reason = await consumer.commit().catch(({ reason }) => reason);
      expect([reason, t.committed()]).toEqual(isStored ? [undefined, 10] : ["NOT_ASSIGNED", 9]);
    });
  }

  scenario("rejects when the consumer closes, as do those that wait behind it", async (t) => {
    const reader = await readTen(t);
    const { consumer, records } = reader;
    reader.network.held.add("OffsetCommit");
    const first = consumer.commit(records[2]).catch((error) => error);
    await t.sleep(100);
    const second = consumer.commit(records[6]).catch((error) => error);
    await consumer.close({ timeoutMs: 500 });
    expect([await first, await second]).toMatchObject(Array(2).fill({ name: "ClientError" }));
  });

  scenario("rejects at defaultApiTimeoutMs, with the broker's error", async (t) => {
    const { consumer } = await readTen(t, { defaultApiTimeoutMs: 5_000 });
    t.fail("OffsetCommit", COORDINATOR_LOAD_IN_PROGRESS, { times: Infinity });
    const error = { errorCode: COORDINATOR_LOAD_IN_PROGRESS };
    const elapsedMs = await t.measure(expect(consumer.commit()).rejects.toMatchObject(error));
    expect(elapsedMs).toBeGreaterThan(3_500);
    expect(elapsedMs).toBeLessThanOrEqual(5_000);
  });

  scenario("resolves only when each of its partitions is stored", async (t) => {
    t.append(3, 1);
    const { consumer, records } = await t.start(MANUAL);
    await t.untilEqual(() => records.length, 3);
    failPartition(t, "OffsetCommit", ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, 2);
    await consumer.commit();
    expect([t.committed(0), t.committed(1)]).toEqual([0, 3]);
  });
});

describe("the commit of a record", () => {
  scenario("stores the leader epoch of that record, not of the next", async (t) => {
    for (const _ of range(0, 3)) t.append(2), t.moveLeader();
    const { consumer, records } = await t.start(MANUAL);
    await t.untilEqual(() => records.length, 6);
    const epochs = [];
    for (const record of records) {
      await consumer.commit(record);
      epochs.push(t.cluster.offsets.get("g", "orders", 0)!.leaderEpoch);
    }
    expect(epochs).toEqual([0, 0, 1, 1, 2, 2]);
  });

  scenario("does not go behind the offset at which the member has started", async (t) => {
    t.setCommitted(0);
    const { consumer, records } = await readTen(t);
    await consumer.commit(records[5]);
    await consumer.commit(records[4]);
    expect(t.committed()).toBe(6);
    await consumer.commit(records[6]);
    expect(t.committed()).toBe(7);
  });

  scenario("rejects after a rebalance, even if the partition has returned", async (t) => {
    const reader = await readTen(t, { heartbeatIntervalMs: 500 });
    t.fail("Heartbeat", ErrorCode.REBALANCE_IN_PROGRESS);
    await t.untilEqual(() => reader.events("assigned").length, 2);
    await expect(reader.consumer.commit(reader.records[5])).rejects.toThrow(/no longer owns/);
    expect([t.committed(), reader.consumer.assignment()[0]!.position]).toEqual([undefined, 0n]);
  });

  scenario("rejects in another consumer of that partition", async (t) => {
    const { records } = await readTen(t);
    const other = await t.connect({ ...MANUAL, groupId: "other" });
    await t.untilEqual(() => other.owned.length, 2);
    await expect(other.consumer.commit(records[5])).rejects.toThrow(/no longer owns/);
  });

  scenario("that a loop has put back continues after it", async (t) => {
    t.append(5);
    const reader = await t.connect(MANUAL);
    let batch;
    for await (batch of reader.consumer.batches()) break;
    await t.sleep(100);
    await reader.consumer.commit(batch![2]);
    reader.read();
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual([3, 4]);
  });

  scenario("does not finish the rest of its batch, or undo a later finish", async (t) => {
    t.append(6);
    const reader = await t.connect(EAGER);
    for await (const batch of reader.consumer.batches({ maxRecords: 3 })) {
      if (reader.records.push(...batch) === 3) continue;
      await reader.consumer.commit(reader.records[3]);
      await reader.consumer.commit(reader.records[0]);
      break;
    }
    reader.read();
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual([...range(0, 6), 4, 5]);
  });

  scenario("rejects promptly if its topic has been deleted", async (t) => {
    const { consumer, records } = await readTen(t, { heartbeatIntervalMs: 20_000 });
    t.cluster.deleteTopic("orders");
    const committing = expect(consumer.commit(records[5])).rejects.toMatchObject(P0);
    expect(await t.measure(committing)).toBeLessThan(5_000);
  });

  scenario("needs no metadata while its partition is being fetched", async (t) => {
    const reader = await readTen(t);
    reader.consumer.resume();
    await t.sleep(3_000);
    const { length } = reader.requests("Metadata");
    await reader.consumer.commit(reader.records[5]);
    expect(reader.requests("Metadata")).toHaveLength(length);
  });

  scenario("of a paused partition waits for metadata once, and not for long", async (t) => {
    const reader = await readTen(t);
    const commit = (i: number) => t.measure(reader.consumer.commit(reader.records[i]));
    await t.sleep(3_000);
    t.edit(MetadataServer, { brokers: [], topics: [] });
    expect(await commit(1)).toBeLessThan(2_000);
    expect(await commit(2)).toBeLessThan(20);
    expect(t.committed()).toBe(3);
  });
});

describe("automatic commits", () => {
  scenario("happen once in each interval", async (t) => {
    const reader = await t.start({ ...EAGER, autoCommitIntervalMs: 1_000 });
    await t.sleep(900);
    expect(reader.requests("OffsetCommit")).toEqual([]);
    await t.sleep(4_600);
    expect(reader.requests("OffsetCommit")).toHaveLength(5);
  });

  scenario("with an interval of 0 let time pass while there is nothing to commit", async (t) => {
    await t.start({ ...EAGER, autoCommitIntervalMs: 0, onPartitionsAssigned: () => t.sleep(50) });
    await t.untilEqual(() => t.committed(), 0, 200);
  });

  scenario("are repeated after a late request has moved the group's offset back", async (t) => {
    t.append(2);
    await t.start(EAGER);
    await t.sleep(6_000);
    t.setCommitted(1);
    await t.untilEqual(() => t.committed(), 2, 6_000);
  });

  scenario("leave out a partition until onPartitionsAssigned has returned", async (t) => {
    t.append(5);
    const reader = await t.start({
      ...EAGER,
      autoCommitIntervalMs: 500,
      autoOffsetReset: "latest",
      onPartitionsAssigned: () => t.sleep(2_000),
    });
    await t.sleep(1_900);
    expect(reader.requests("OffsetCommit")).toEqual([]);
    await t.untilEqual(() => t.committed(), 5, 1_000);
  });

  scenario('with "latest" store the first position once, and then keep the interval', async (t) => {
    t.append(5);
    const reader = await t.start({ ...EAGER, autoOffsetReset: "latest" });
    await t.untilEqual(() => t.committed(), 5, 1_000);
    await t.sleep(3_000);
    expect(reader.requests("OffsetCommit").length).toBeLessThanOrEqual(2);
  });

  scenario("stop the consumer if the group is denied", async (t) => {
    const errorCode = ErrorCode.GROUP_AUTHORIZATION_FAILED;
    t.fail("OffsetCommit", errorCode, { times: Infinity });
    const reader = await t.connect({ ...EAGER, autoCommitIntervalMs: 500 });
    await expect(reader.read()).rejects.toMatchObject({ errorCode });
    await expect(reader.consumer.commit()).rejects.toMatchObject({ reason: "CLOSED" });
  });

  scenario("do not make a loop throw for another error", async (t) => {
    t.fail("OffsetCommit", ErrorCode.INVALID_COMMIT_OFFSET_SIZE);
    const reader = await t.start({ ...EAGER, autoCommitIntervalMs: 500 });
    await t.untilEqual(() => reader.events("commitFailed").length, 1);
    t.append(1);
    await t.untilEqual(() => reader.records.length, 1);
  });

  scenario("do not make a later loop throw for a denial that has ended", async (t) => {
    failPartition(t, "OffsetCommit", TOPIC_AUTHORIZATION_FAILED, 1);
    const reader = await t.connect({ ...EAGER, autoCommitIntervalMs: 1_000 });
    await t.untilEqual(() => t.committed(1), 0, 3_000);
    t.append(1, 1);
    reader.read();
    await t.untilEqual(() => reader.records.length, 1, 1_000);
  });

  scenario("are not reported as failed when the consumer closes", async (t) => {
    const reader = await t.start({ ...EAGER, autoCommitIntervalMs: 500 });
    await t.sleep(2_000);
    await reader.consumer.close();
    expect(reader.events("commitFailed")).toEqual([]);
  });
});

describe("the committed offsets of a group", () => {
  scenario("are each used for their own topic and partition", async (t) => {
    for (const partition of [0, 1]) t.append(4, partition);
    t.append(4, 0, { topic: "refunds" });
    t.setCommitted(1, 0);
    t.setCommitted(3, 1);
    const reader = await t.start({ ...EAGER, topics: ["orders", "refunds"] });
    await t.sleep(1_000);
    expect([reader.offsets(0), reader.offsets(1), reader.offsets(0, "refunds")])
      .toEqual([[1, 2, 3], [3], [0, 1, 2, 3]]);
  }, TWO_TOPICS);

  for (const autoOffsetReset of ["latest", "none"] as const) {
    scenario(`include offset 0 with "${autoOffsetReset}"`, async (t) => {
      t.append(2);
      for (const partition of [0, 1]) t.setCommitted(0, partition);
      const reader = await t.start({ ...EAGER, autoOffsetReset });
      await t.untilEqual(() => reader.records.length, 2, 1_000);
    });
  }

  for (const max of [7, 9]) {
    scenario(`are awaited while a transaction has some, in OffsetFetch v${max}`, async (t) => {
      t.append(4);
      t.setCommitted(1);
      t.cluster.offsets.commit("g", { ...P0, offset: 3n, leaderEpoch: -1, metadata: "" }, 7n);
      t.append(1, 1);
      const reader = await t.start(EAGER);
      await t.sleep(3_000);
      expect([reader.offsets(0), reader.offsets(1)]).toEqual([[], [0]]);
      expect(reader.requests("OffsetFetch").length).toBeLessThan(10);
      t.cluster.offsets.endTransaction(7n, true);
      await t.sleep(2_000);
      expect(reader.offsets()).toEqual([3]);
    }, { versions: { OffsetFetch: { min: 1, max } } });
  }

  scenario("that are denied for one partition make a loop throw only for that one", async (t) => {
    t.append(1);
    failPartition(t, "OffsetFetch", TOPIC_AUTHORIZATION_FAILED);
    const reader = await t.connect(EAGER);
    const error = { ...P1, errorCode: TOPIC_AUTHORIZATION_FAILED };
    await expect(reader.read()).rejects.toMatchObject(error);
    reader.consumer.pause(P1);
    reader.read();
    await t.sleep(3_000);
    expect([reader.offsets(), reader.requests("OffsetFetch").length]).toEqual([[0], 2]);
  });
});

describe("a commit that the broker rejects for good", () => {
  scenario("does not fail the commit of another partition that is retried", async (t) => {
    t.append(1, 0);
    t.append(1, 1);
    const { consumer, records } = await t.start(MANUAL);
    await t.untilEqual(() => records.length, 2);
    const [first, second] = [...records].sort((a, b) => a.partition - b.partition);
    let count = 0;
    t.on(OffsetCommitServer, (request, next) => {
      const response = next(request)!;
      const codes = [COORDINATOR_LOAD_IN_PROGRESS, TOPIC_AUTHORIZATION_FAILED];
      for (const it of count++ === 0 ? response.topics![0]!.partitions! : []) {
        Object.assign(it, { errorCode: codes[it.partitionIndex!] });
      }
      return response;
    });
    expect(await Promise.allSettled([consumer.commit(first), consumer.commit(second)]))
      .toMatchObject([{ status: "fulfilled" }, { status: "rejected" }]);
  });
});

describe("commit() with a topic that has just been deleted", () => {
  scenario("commits the other topics", async (t) => {
    t.append(1);
    t.append(1, 0, { topic: "refunds" });
    const reader = await t.start({ ...MANUAL, topics: [/^(orders|refunds)$/] });
    await t.untilEqual(() => reader.records.length, 2);
    t.cluster.deleteTopic("refunds");
    expect(await t.measure(reader.consumer.commit())).toBeLessThan(5_000);
    expect(t.committed()).toBe(1);
  }, TWO_TOPICS);
});
