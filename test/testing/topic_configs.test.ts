import { describe, expect, it } from "vitest";
import { DeleteRecords, DeleteTopics, ErrorCode, Fetch, Produce } from "kafka-wire/messages";
import {
  type BatchInit,
  encodeBatch,
  encodePlainBatch,
  readBatches,
  type RecordInit,
} from "kafka-wire/records";
import { FakeCluster, type FakeClusterOptions, type FakeConfigs } from "kafka-wire/testing";
import { utf8 } from "../support/bytes.ts";
import { call } from "./requests.ts";

const { NONE } = ErrorCode;
const HOUR_MS = 3_600_000;
const CODECS = ["none", "gzip", "snappy", "lz4"] as const;
const COMPACT = { "cleanup.policy": "compact" };

/** Creates the topic `t`, whose partition has the replicas 1 and 2. */
function createCluster(configs: FakeConfigs = {}, options: FakeClusterOptions = {}) {
  const brokers = [{ rack: "a" }, { rack: "b" }, { rack: "c" }];
  const topics = [{ name: "t", assignments: [[1, 2]], configs }];
  return new FakeCluster({ brokers, topics, ...options });
}

const getLog = (cluster: FakeCluster) => cluster.topic("t")!.partitions[0]!.log;

function encode(records: readonly Partial<RecordInit>[], header: Partial<BatchInit> = {}) {
  const timestamp = BigInt(Date.now());
  return encodeBatch({ records: records.map((it) => ({ timestamp, ...it })), ...header });
}

function produceAll(cluster: FakeCluster, batches: readonly Uint8Array[], acks = -1) {
  const topicData = [{
    name: "t",
    partitionData: batches.map((records) => ({ index: 0, records })),
  }];
  const { responses } = call(cluster.broker(1), Produce, { acks, timeoutMs: 1, topicData }, 12);
  return responses[0]!.partitionResponses;
}

const produce = (cluster: FakeCluster, batch: Uint8Array, acks?: number) =>
  produceAll(cluster, [batch], acks)[0]!;

function fetch(cluster: FakeCluster, nodeId: number, { version = 12, rackId = "" } = {}) {
  const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 10_000 }];
  const request = { maxWaitMs: 0, minBytes: 1, topics: [{ topic: "t", partitions }], rackId };
  const found = call(cluster.broker(nodeId), Fetch, request, version).responses[0]!.partitions[0]!;
  return { ...found, batches: [...readBatches(found.records)].length };
}

/** Returns the records as `offset:key=value`. */
async function read(cluster: FakeCluster): Promise<string> {
  const records = await cluster.readRecords("t");
  return records.map(({ offset, key, value }) => `${offset}:${key}=${value}`).join(" ");
}

describe("Produce on a fake broker", () => {
  for (const codec of CODECS) {
    it(`validates the keys and timestamps of records with compression ${codec}`, async () => {
      const cluster = createCluster(COMPACT);
      const key = utf8("a");
      const future = { key, timestamp: BigInt(Date.now() + 2 * HOUR_MS) };
      expect(produce(cluster, await encode([{ key }, {}], { codec })))
        .toMatchObject({ errorCode: ErrorCode.INVALID_RECORD, recordErrors: [{ batchIndex: 1 }] });
      expect(produce(cluster, await encode([future], { codec, maxTimestamp: 1n })).errorCode)
        .toBe(ErrorCode.INVALID_TIMESTAMP);
      expect(produce(cluster, await encode([{ key }], { codec })).baseOffset).toBe(0n);
    });
    it(`ignores an append time that a producer has set, with compression ${codec}`, async () => {
      const cluster = createCluster();
      const header = { codec, timestampType: "logAppend", maxTimestamp: 5_000n } as const;
      produce(cluster, await encode([{ timestamp: 1n }], header));
      expect([...readBatches(getLog(cluster).read(0n))])
        .toMatchObject([{ timestampType: "create", maxTimestamp: 5_000n }]);
      expect(await cluster.readRecords("t")).toMatchObject([{ raw: { timestamp: 1n } }]);
    });
    it(`converts batches to compression ${codec} and to log append time`, async () => {
      const cluster = createCluster({
        "compression.type": codec === "none" ? "uncompressed" : codec,
        "message.timestamp.type": "LogAppendTime",
      });
      const batch = await encode([{ timestamp: 1n, value: utf8("x") }], { codec: "lz4" });
      const startMs = Date.now();
      const { logAppendTimeMs } = produce(cluster, batch);
      expect(Number(logAppendTimeMs)).toBeGreaterThanOrEqual(startMs);
      expect([...readBatches(getLog(cluster).read(0n))]).toMatchObject([{ codec }]);
      expect(await cluster.readRecords("t"))
        .toMatchObject([{ value: "x", raw: { timestamp: logAppendTimeMs } }]);
    });
  }
  it("rejects acks=all and hides new records below min.insync.replicas", async () => {
    const cluster = createCluster({ "min.insync.replicas": "3" });
    const batch = await encode([{}]);
    expect(produce(cluster, batch).errorCode).toBe(NONE);
    cluster.stop(2);
    expect(produce(cluster, batch).errorCode).toBe(ErrorCode.NOT_ENOUGH_REPLICAS);
    expect(produce(cluster, batch, 1).errorCode).toBe(NONE);
    expect(fetch(cluster, 1)).toMatchObject({ highWatermark: 1n, batches: 1 });
    cluster.start(2);
    expect(fetch(cluster, 1)).toMatchObject({ highWatermark: 2n, batches: 2 });
  });
  it("limits how much one request decompresses", async () => {
    const cluster = createCluster();
    const compress = (size: number) => encode([{ value: new Uint8Array(size) }], { codec: "lz4" });
    expect(produce(cluster, await compress(33 << 20)).errorCode).toBe(ErrorCode.MESSAGE_TOO_LARGE);
    const responses = produceAll(cluster, Array(3).fill(await compress(17 << 20)));
    expect(responses.map(({ errorCode }) => errorCode))
      .toEqual([NONE, NONE, ErrorCode.REQUEST_TIMED_OUT]);
  });
  it("fails at maxLogBytes, unless retention frees memory", async () => {
    const cluster = createCluster({}, { maxLogBytes: 10_000 });
    const batch = await encode([{ value: new Uint8Array(6000) }]);
    expect([1, 2, 3].map(() => produce(cluster, batch).errorCode))
      .toEqual([NONE, NONE, ErrorCode.POLICY_VIOLATION]);
    expect(getLog(cluster).startOffset).toBe(0n);
    cluster.configs.set(2, "t", { "retention.bytes": "1" });
    expect(produce(cluster, batch)).toMatchObject({ baseOffset: 2n, logStartOffset: 1n });
  });
});

describe("Fetch on a fake broker", () => {
  it("is served by a follower from version 11", () => {
    const cluster = createCluster();
    cluster.appendRecords("t", ["a"]);
    expect(fetch(cluster, 2, { version: 11 })).toMatchObject({ errorCode: NONE, batches: 1 });
    for (const { errorCode } of [fetch(cluster, 2, { version: 10 }), fetch(cluster, 3)]) {
      expect(errorCode).toBe(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }
  });
  it("is redirected to a follower in the consumer's rack", () => {
    const selector = "org.apache.kafka.common.replica.RackAwareReplicaSelector";
    const cluster = createCluster({}, { defaultConfigs: { "replica.selector.class": selector } });
    cluster.appendRecords("t", ["a"]);
    const rows = [[1, "a"], [1, "b"], [1, "c"], [2, "a"]] as const;
    expect(
      rows.map(([nodeId, rackId]) => fetch(cluster, nodeId, { rackId }))
        .map(({ preferredReadReplica, batches }) => [preferredReadReplica, batches]),
    ).toEqual([[-1, 1], [2, 0], [-1, 1], [-1, 1]]);
  });
});

describe("A fake topic", () => {
  it("cannot be deleted if delete.topic.enable is false", () => {
    const cluster = createCluster({}, { defaultConfigs: { "delete.topic.enable": "false" } });
    const remove = (version: number) =>
      call(cluster.broker(1), DeleteTopics, { topicNames: ["t"], timeoutMs: 1 }, version);
    expect([2, 3].map((version) => remove(version).responses[0]!.errorCode))
      .toEqual([ErrorCode.INVALID_REQUEST, ErrorCode.TOPIC_DELETION_DISABLED]);
  });
  it("rejects DeleteRecords and records without a key if it is compacted", () => {
    const cluster = createCluster(COMPACT);
    const topics = [{ name: "t", partitions: [{ partitionIndex: 0, offset: 0n }] }];
    expect(call(cluster.broker(1), DeleteRecords, { topics, timeoutMs: 1 }).topics[0]!.partitions)
      .toMatchObject([{ errorCode: ErrorCode.POLICY_VIOLATION }]);
    expect(() => cluster.appendRecords("t", ["a"])).toThrow("without key");
  });
  it("elects a replica outside the ISR only with unclean.leader.election.enable", () => {
    const leaders = ["false", "true"].map((value) => {
      const cluster = createCluster({ "unclean.leader.election.enable": value });
      cluster.stop(2);
      cluster.stop(1);
      cluster.start(2);
      return cluster.findLeader("t", 0);
    });
    expect(leaders).toEqual([-1, 2]);
  });
  it("loses the records that an unclean leader has not copied", async () => {
    const cluster = createCluster({ "unclean.leader.election.enable": "true" });
    cluster.appendRecords("t", ["a"]);
    cluster.stop(2);
    cluster.appendRecords("t", ["lost"]);
    cluster.stop(1);
    cluster.start(2);
    cluster.appendRecords("t", ["also lost"]);
    expect(await read(cluster)).toBe("0:null=a 1:null=also lost");
    cluster.stop(2);
    cluster.start(1);
    expect(await read(cluster)).toBe("0:null=a");
  });
  it("elects a replica whose departure took the ISR below min.insync.replicas", () => {
    const cluster = createCluster({ "min.insync.replicas": "2" });
    const partition = cluster.topic("t")!.partitions[0]!;
    cluster.stop(2);
    cluster.appendRecords("t", ["lost"]);
    cluster.stop(1);
    expect(partition).toMatchObject({ leaderId: -1, eligibleLeaderReplicas: [1, 2] });
    cluster.start(2);
    expect(partition).toMatchObject({ leaderId: 2, eligibleLeaderReplicas: [1] });
    cluster.start(1);
    expect(partition).toMatchObject({ isr: [2, 1], eligibleLeaderReplicas: [] });
    expect(partition.log.endOffset).toBe(0n);
  });
  it("keeps a transaction marker that an eligible leader has not copied", () => {
    const cluster = createCluster({ "min.insync.replicas": "2" });
    const abort = { timestamp: 1n, key: new Uint8Array(4), value: new Uint8Array(6) };
    const producer = { isTransactional: true, producerId: 1n, producerEpoch: 0 };
    cluster.stop(2);
    getLog(cluster).append(encodePlainBatch({ ...producer, isControl: true, records: [abort] }));
    cluster.stop(1);
    cluster.start(2);
    expect([cluster.findLeader("t", 0), getLog(cluster).endOffset]).toEqual([2, 1n]);
  });
});

describe("FakeCluster.compact()", () => {
  const pair = (key: string, value: string) => ({ key: utf8(key), value: utf8(value) });
  for (const codec of CODECS) {
    it(`keeps the last record of each key with compression ${codec}`, async () => {
      const cluster = createCluster(COMPACT);
      produce(cluster, await encode([pair("a", "1")], { codec }));
      produce(cluster, await encode([pair("a", "2"), pair("b", "3"), pair("c", "4")], { codec }));
      produce(cluster, await encode([pair("c", "5"), pair("a", "6")], { codec }));
      cluster.compact("t");
      expect(await read(cluster)).toBe("2:b=3 4:c=5 5:a=6");
      expect([...readBatches(getLog(cluster).read(0n))]).toMatchObject([{ codec }, { codec }]);
    });
  }
  it("removes a tombstone delete.retention.ms after its first compaction", async () => {
    const cluster = createCluster({ ...COMPACT, "delete.retention.ms": "100" });
    cluster.appendRecords("t", [{ key: "a", value: "1" }, { key: "a", timestamp: 7 }]);
    for (const nowMs of [1000, 1099]) cluster.compact("t", nowMs);
    expect(await cluster.readRecords("t")).toMatchObject([{ value: null, raw: { timestamp: 7n } }]);
    cluster.compact("t", 1100);
    expect([...readBatches(getLog(cluster).read(0n))]).toMatchObject([{
      count: 0,
      lastOffset: 1n,
    }]);
  });
  it("leaves records that are younger than min.compaction.lag.ms", async () => {
    const cluster = createCluster({ ...COMPACT, "min.compaction.lag.ms": "15" });
    for (const timestamp of [0, 10, 20]) {
      cluster.appendRecords("t", [{ key: "a", value: "x", timestamp }]);
    }
    cluster.compact("t", 30);
    expect(await read(cluster)).toBe("1:a=x 2:a=x");
  });
  it("lets no aborted or open transaction replace a record", async () => {
    const cluster = createCluster(COMPACT);
    const log = getLog(cluster);
    const producer = { isTransactional: true, producerId: 1n, producerEpoch: 0 };
    const abort = { timestamp: 1n, key: new Uint8Array(4), value: new Uint8Array(6) };
    log.append(await encode([pair("a", "1")]));
    log.append(await encode([pair("a", "2")], { ...producer, baseSequence: 0 }));
    log.append(encodePlainBatch({ ...producer, isControl: true, records: [abort] }));
    log.append(await encode([pair("a", "3")], { ...producer, baseSequence: 1 }));
    cluster.compact("t");
    expect(await read(cluster)).toBe("0:a=1");
    expect([...readBatches(log.read(0n))].map(({ baseOffset }) => baseOffset)).toEqual([
      0n,
      2n,
      3n,
    ]);
  });
  it("rejects a topic that Kafka would not compact", () => {
    expect(() => createCluster().compact("t")).toThrow("does not include compact");
  });
});

describe("FakeCluster.applyRetention()", () => {
  it("deletes the oldest batches that have expired", () => {
    const cluster = createCluster({ "retention.ms": "100" });
    for (const timestamp of [0, 50, 0]) cluster.appendRecords("t", [{ timestamp }]);
    const starts = [100, 101, 151].map((nowMs) => {
      cluster.applyRetention("t", nowMs);
      return getLog(cluster).startOffset;
    });
    expect(starts).toEqual([0n, 1n, 3n]);
  });
  it("rejects a topic that is only compacted", () => {
    expect(() => createCluster(COMPACT).applyRetention("t")).toThrow("does not include delete");
  });
});
