import { describe, expect } from "vitest";
import { ErrorCode } from "kafka-wire";
import { MetadataServer } from "kafka-wire/messages/metadata";
import { ONE_BROKER, ONE_PARTITION, P0, type Reader, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { EAGER, MANUAL, replaceTopic } from "../fixtures.ts";

describe("a topic that is deleted and created again", () => {
  scenario("does not get the offset of a paused partition from a commit by name", async (t) => {
    t.append(5);
    const reader = await t.start(EAGER);
    await t.untilEqual(() => t.committed(), 5);
    reader.consumer.pause();
    await t.sleep(2_000);
    replaceTopic(t, 8);
    await reader.consumer.close();
    const next = await t.start(EAGER);
    await t.sleep(1_000);
    expect(next.offsets()).toEqual(range(0, 8));
  }, { ...ONE_PARTITION, versions: { OffsetCommit: { min: 0, max: 9 } } });

  scenario("does not get the offset of a paused partition from a transaction", async (t) => {
    t.append(5);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const consumer = await t.connectConsumer(MANUAL);
    const { value: batch } = await consumer.batches()[Symbol.asyncIterator]().next();
    consumer.pause();
    await t.sleep(2_000);
    replaceTopic(t, 8);
    await expect(producer.transaction(() => {}, { input: batch }))
      .rejects.toThrow(/no longer owns/);
    expect(t.committed()).toBeUndefined();
  }, { ...ONE_PARTITION, versions: { TxnOffsetCommit: { min: 0, max: 5 } } });

  scenario("is ruled out by one Metadata request for all inputs of a transaction", async (t) => {
    t.append(2);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const reader = await t.connect(MANUAL);
    const batches = reader.consumer.batches({ maxRecords: 1 })[Symbol.asyncIterator]();
    const input = [...(await batches.next()).value, ...(await batches.next()).value];
    reader.consumer.pause();
    await t.sleep(2_000);
    const count = reader.requests("Metadata").length;
    await producer.transaction(() => {}, { input });
    expect([reader.requests("Metadata").length - count, t.committed()]).toEqual([1, 2]);
  }, ONE_PARTITION);

  scenario("aborts the signal of the old records only, so that no handler seeks", async (t) => {
    t.append(3);
    const reader: Reader = await t.start(EAGER, async (record) => {
      if (reader.records.length !== 3) return;
      replaceTopic(t, 5);
      await t.sleep(3_000);
      if (!record.signal.aborted) reader.consumer.seek(P0, record.offset);
    });
    await t.sleep(5_000);
    expect(reader.offsets()).toEqual([...range(0, 3), ...range(0, 5)]);
    expect(reader.records.filter(({ signal }) => signal.aborted)).toHaveLength(3);
  }, ONE_PARTITION);

  scenario("is not read again by a member with stale metadata", async (t) => {
    const options = { ...EAGER, autoCommitIntervalMs: 50 };
    const [first, second] = [await t.start(options), await t.start(options)];
    await t.sleep(5_000);
    const [owner, idle] = first.owned.length > 0 ? [first, second] : [second, first];
    replaceTopic(t, 5);
    await t.untilEqual(() => owner.records.length, 5);
    // Its first commit is due before it has noticed the new topic.
    idle.network.held.add("Metadata");
    await owner.consumer.close();
    await t.until(() => idle.owned.length > 0);
    await t.sleep(100);
    idle.network.release();
    await t.sleep(5_000);
    expect([idle.owned, idle.offsets()]).toEqual([[0], []]);
  }, ONE_PARTITION);

  scenario("does not get the offset of a commit that has waited for its coordinator", async (t) => {
    const nodeId = t.cluster.findLeader("orders", 0) % 3 + 1;
    t.cluster.setCoordinator("g", nodeId);
    t.append(5);
    const reader = await t.start({ ...EAGER, enableAutoCommit: false });
    await t.untilEqual(() => reader.records.length, 5);
    t.cluster.broker(nodeId).disconnect();
    await t.sleep(10);
    reader.network.listener(`broker-${nodeId}:9092`).latencyMs = 1_000;
    t.clock.schedule(200, () => replaceTopic(t, 8));
    await expect(reader.consumer.commit(reader.records[4]!)).rejects.toThrow(/no longer owns/);
    expect(t.committed()).toBeUndefined();
  }, ONE_PARTITION);

  scenario("does not get the offset of a paused partition that has no coordinator", async (t) => {
    t.append(5);
    const reader = await t.start(MANUAL);
    await t.untilEqual(() => reader.records.length, 5);
    reader.consumer.pause();
    const repair = t.fail("FindCoordinator", "COORDINATOR_NOT_AVAILABLE", { times: Infinity });
    t.moveCoordinator();
    await t.sleep(5_000);
    replaceTopic(t, 8);
    t.sleep(2_000).then(repair);
    await expect(reader.consumer.commit(reader.records[4]!)).rejects.toThrow(/no longer owns/);
    expect(t.committed()).toBeUndefined();
  }, { ...ONE_PARTITION, versions: { OffsetCommit: { min: 0, max: 9 } } });

  scenario("does not get an offset if the coordinator reports no topic ID", async (t) => {
    t.append(5);
    const reader = await t.start(MANUAL);
    await t.untilEqual(() => reader.records.length, 5);
    reader.consumer.pause();
    await t.sleep(2_000);
    replaceTopic(t, 8);
    let count = 0;
    t.on(MetadataServer, (request, next) => {
      const response = next(request)!;
      const topics = response.topics!.map(({ topicId: _, ...topic }) => topic);
      return count++ === 0 ? { ...response, topics } : response;
    });
    await expect(reader.consumer.commit(reader.records[4]!)).rejects.toThrow(/no longer owns/);
    expect(t.committed()).toBeUndefined();
  }, { ...ONE_PARTITION, versions: { OffsetCommit: { min: 0, max: 9 } } });

  const delays = {
    "the brokers are distant": { latencyMs: 300, fetchMaxWaitMs: 500 },
    "a refresh waits behind a long poll": { latencyMs: 1, fetchMaxWaitMs: 5_000 },
  };
  for (const [name, { latencyMs, fetchMaxWaitMs }] of Object.entries(delays)) {
    scenario(`does not get the offset of a paused partition while ${name}`, async (t) => {
      t.link = { latencyMs };
      t.append(5);
      const reader = await t.start({ ...MANUAL, topics: ["orders", "quiet"], fetchMaxWaitMs });
      await t.untilEqual(() => reader.records.length, 5);
      reader.consumer.pause([P0]);
      await t.sleep(12_000);
      replaceTopic(t, 8);
      await expect(reader.consumer.commit(reader.records[4]!)).rejects.toThrow(/no longer owns/);
      expect(t.committed()).toBeUndefined();
    }, {
      ...ONE_BROKER,
      topics: [{ name: "orders" }, { name: "quiet" }],
      versions: { OffsetCommit: { min: 0, max: 9 } },
    });
  }

  const names = ["invoices", "orders", "refunds"];
  for (const replaced of names) {
    scenario(`does not get its old offset in a commit of three topics: ${replaced}`, async (t) => {
      for (const topic of names) t.append(5, 0, { topic });
      const reader = await t.start({ ...MANUAL, topics: names });
      await t.untilEqual(() => reader.records.length, 15);
      reader.consumer.pause();
      await t.sleep(5_000);
      t.cluster.deleteTopic(replaced);
      t.cluster.createTopic({ name: replaced });
      t.append(8, 0, { topic: replaced });
      await reader.consumer.commit().catch(() => {});
      expect(names.map((topic) => t.committed(0, topic)))
        .toEqual(names.map((topic) => topic === replaced ? undefined : 5));
    }, {
      topics: names.map((name) => ({ name })),
      versions: { OffsetCommit: { min: 0, max: 9 } },
    });
  }

  scenario("does not get its old offset just after another topic has been confirmed", async (t) => {
    for (const topic of names) t.append(1, 0, { topic });
    const { consumer, records } = await t.start({ ...MANUAL, topics: names });
    await t.untilEqual(() => records.length, 3);
    const commit = (name: string) => consumer.commit(records.find(({ topic }) => topic === name)!);
    consumer.pause();
    await t.sleep(5_000);
    replaceTopic(t, 8);
    await commit("refunds");
    await expect(commit("orders")).rejects.toThrow(/no longer owns/);
    expect(t.committed()).toBeUndefined();
  }, {
    topics: names.map((name) => ({ name })),
    versions: { OffsetCommit: { min: 0, max: 9 } },
  });

  scenario("does not get the offset of a record in progress, without topic IDs", async (t) => {
    t.append(5);
    const reader = await t.connect({ ...EAGER, enableAutoCommit: false });
    const reading = reader.read(async (record) => {
      if (record.offset < 4n) return;
      replaceTopic(t, 2);
      await t.sleep(5_000);
      await reader.consumer.commit(record);
    });
    await expect(reading).rejects.toThrow(/moved back/);
    expect(t.committed()).toBeUndefined();
  }, {
    ...ONE_PARTITION,
    versions: {
      Metadata: { min: 0, max: 9 },
      Fetch: { min: 4, max: 12 },
      OffsetCommit: { min: 0, max: 8 },
      OffsetFetch: { min: 0, max: 7 },
    },
  });

  scenario("does not get the offset of an old record while its start is looked up", async (t) => {
    t.append(3);
    const { consumer, records } = await t.start(MANUAL);
    await t.untilEqual(() => records.length, 3);
    t.fail("ListOffsets", ErrorCode.OFFSET_NOT_AVAILABLE, { times: Infinity });
    replaceTopic(t, 5);
    await t.untilEqual(() => consumer.assignment()[0]!.position, undefined);
    await expect(consumer.commit(records[1])).rejects.toThrow(/no longer owns/);
    expect(t.committed()).toBeUndefined();
  }, ONE_PARTITION);

  scenario('does not get the old position from an automatic commit with "none"', async (t) => {
    t.append(3);
    t.setCommitted(1);
    const reader = await t.connect({ ...EAGER, autoOffsetReset: "none" });
    const reading = reader.read(({ offset }) => offset === 2n && replaceTopic(t, 5));
    await expect(reading).rejects.toThrow(/created again/);
    await t.sleep(6_000);
    expect(t.committed()).toBeUndefined();
  }, ONE_PARTITION);

  for (const state of ["has been fetched", "has not been fetched", "was sought in"]) {
    scenario(`starts at its beginning, uncommitted, if the old one ${state}`, async (t) => {
      t.append(3);
      t.setCommitted(3);
      const reader = await t.start({ ...MANUAL, autoOffsetReset: "latest", metadataMaxAgeMs: 500 });
      if (state !== "has been fetched") reader.consumer.pause();
      await t.sleep(1_000);
      if (state === "was sought in") reader.consumer.seek(P0, 2n);
      replaceTopic(t, 5);
      await t.sleep(2_000);
      reader.consumer.resume();
      await t.sleep(1_000);
      expect([reader.offsets(), reader.consumer.assignment()[0]!.committed])
        .toEqual([range(0, 5), undefined]);
    }, ONE_PARTITION);
  }

  scenario("does not start at the offset from an earlier OffsetFetch", async (t) => {
    t.append(3);
    t.setCommitted(3);
    const reader = await t.start({ ...EAGER, metadataMaxAgeMs: 500 });
    reader.network.held.add("OffsetFetch");
    await t.until(() => reader.requests("OffsetFetch").length > 0, 1_000);
    replaceTopic(t, 5);
    await t.sleep(1_500);
    reader.network.release();
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual(range(0, 5));
  }, ONE_PARTITION);

  scenario("is not held up by an old retry, even if it starts at a higher offset", async (t) => {
    t.append(1);
    const reader = await t.start({ ...EAGER, metadataMaxAgeMs: 1_000 }, (record) => {
      if (record.offset === 0n) reader.consumer.retry(record, { delayMs: 1e6 });
    });
    await t.untilEqual(() => reader.records.length, 1);
    replaceTopic(t, 5);
    t.log().deleteBefore(3n);
    await t.untilEqual(() => t.committed(), 5);
    expect(reader.offsets()).toEqual([0, 3, 4]);
  }, ONE_PARTITION);
});

describe("a topic that is deleted", () => {
  scenario("does not make close() reject for records that cannot be committed", async (t) => {
    t.append(5);
    const options = { ...EAGER, autoCommitIntervalMs: 60_000, heartbeatIntervalMs: 20_000 };
    const reader = await t.start(options, ({ offset }) => offset === 4n && t.sleep(3_000));
    await t.untilEqual(() => reader.records.length, 5, 1_000);
    t.cluster.deleteTopic("orders");
    await expect(reader.consumer.close()).resolves.toBeUndefined();
  }, ONE_PARTITION);

  scenario("does not stop a reader that has fetched all it needs", async (t) => {
    t.append(5);
    const reader = await t.connect({
      partitions: [P0],
      until: "end",
      defaultApiTimeoutMs: 5_000,
      metadataMaxAgeMs: 1_000,
    });
    await reader.read(({ offset }) => {
      if (offset === 0n) t.cluster.deleteTopic("orders");
      return t.sleep(5_000);
    });
    expect(reader.offsets()).toEqual(range(0, 5));
  }, ONE_PARTITION);
});
