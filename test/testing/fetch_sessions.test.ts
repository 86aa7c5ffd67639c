// Tests fetch sessions (KIP-227) and followers that lag (KIP-392).

import { describe, expect, it } from "vitest";
import { decodeResponseFrame, encodeRequestFrame } from "kafka-wire";
import {
  EndTxn,
  ErrorCode,
  Fetch,
  type FetchRequestInit,
  type FetchResponse,
  InitProducerId,
  Produce,
} from "kafka-wire/messages";
import { encodePlainBatch, readBatches } from "kafka-wire/records";
import { FakeCluster, type FakeConfigs } from "kafka-wire/testing";
import { call } from "./requests.ts";

const { FETCH_SESSION_ID_NOT_FOUND: NOT_FOUND, INVALID_FETCH_SESSION_EPOCH: WRONG_EPOCH } =
  ErrorCode;
const SLOTS = "max.incremental.fetch.session.cache.slots";
const SELECTOR = "org.apache.kafka.common.replica.RackAwareReplicaSelector";
const TOPIC = { name: "t", assignments: [[1, 2], [1, 2], [1, 2]] };

function createCluster(configs: FakeConfigs = {}): FakeCluster {
  const defaultConfigs = { "replica.selector.class": SELECTOR, ...configs };
  const brokers = [{ rack: "a" }, { rack: "b" }];
  return new FakeCluster({ brokers, topics: [TOPIC], defaultConfigs });
}

/** Sends the requests of one session to broker 1, each on a new connection. */
class Reader {
  sessionId = 0;
  sessionEpoch = 0;
  nowMs = 0;
  version = 13;
  readonly #cluster: FakeCluster;

  constructor(cluster: FakeCluster) {
    this.#cluster = cluster;
  }

  /** Sends the offsets, keyed by partition. The returned function waits for the response. */
  start(offsets: Record<number, number> = {}, fields: Partial<FetchRequestInit> = {}) {
    const partitions = Object.entries(offsets).map(([index, offset]) => (
      { partition: Number(index), fetchOffset: BigInt(offset), partitionMaxBytes: 1_000 }
    ));
    const topics = [{ topic: "t", topicId: this.#cluster.topic("t")?.topicId, partitions }];
    const { sessionId, version } = this;
    const session = { sessionId, sessionEpoch: this.sessionEpoch++ };
    const request = { maxWaitMs: 0, minBytes: 1, ...session, topics, ...fields };
    const connection = this.#cluster.broker(1).accept();
    const frame = encodeRequestFrame(Fetch, { correlationId: 1 }, request, version);
    const actions = connection.receive(frame, this.nowMs);
    const finish = (): FetchResponse => {
      const [action = connection.resume(connection.deadlineMs)[0]] = actions;
      if (action?.type !== "send") throw new Error("Expected a response");
      const { body } = decodeResponseFrame(Fetch, action.bytes, version);
      this.sessionId ||= body.sessionId;
      return body;
    };
    return { isWaiting: connection.isWaiting, finish };
  }

  fetch(...args: Parameters<Reader["start"]>): FetchResponse {
    return this.start(...args).finish();
  }

  /** Returns each partition of the response as `index:batches`, or as `index!errorCode`. */
  read(...args: Parameters<Reader["start"]>): string {
    const { errorCode, responses } = this.fetch(...args);
    expect(errorCode).toBe(ErrorCode.NONE);
    return responses.flatMap(({ partitions }) => partitions).map((it) =>
      it.partitionIndex +
      (it.errorCode ? `!${it.errorCode}` : `:${[...readBatches(it.records)].length}`)
    ).join(" ");
  }
}

function open(cluster = createCluster(), offsets: Record<number, number> = { 0: 0, 1: 0, 2: 0 }) {
  const reader = new Reader(cluster);
  reader.fetch(offsets);
  const append = (partition: number) => cluster.appendRecords("t", [{ partition }]);
  return { cluster, reader, append };
}

describe("A fetch session on a fake broker", () => {
  it("reports only the partitions that have records, an error or new offsets", () => {
    const { cluster, reader, append } = open();
    expect(reader.read()).toBe("");
    append(1);
    expect([reader.read(), reader.read(), reader.read({ 1: 1 })]).toEqual(["1:1", "1:1", ""]);
    cluster.topic("t")!.partitions[1]!.log.deleteBefore(1n);
    expect([reader.read(), reader.read()]).toEqual(["1:0", ""]);
    expect([reader.read({ 0: 5 }), reader.read(), reader.read({ 0: 0 }), reader.read()])
      .toEqual(["0!1", "0!1", "0:0", ""]);
    expect(reader.read({}, { rackId: "b" })).toBe("0:0 2:0 1:0");
  });
  it("reads the partitions that have returned records last", () => {
    const { reader, append } = open();
    for (const partition of [0, 1, 2]) append(partition);
    expect([1, 2, 3, 4].map(() => reader.read({}, { maxBytes: 1 })))
      .toEqual(["0:1 1:0 2:0", "1:1", "2:1", "0:1"]);
  });
  it("waits for the partitions that a request does not list", () => {
    const { reader, append } = open();
    const { isWaiting, finish } = reader.start({}, { maxWaitMs: 500 });
    append(2);
    expect(isWaiting).toBe(true);
    expect(finish().responses).toMatchObject([{ partitions: [{ partitionIndex: 2 }] }]);
  });
  it("ends when its last partition is forgotten", () => {
    const { cluster, reader, append } = open();
    const { topicId } = cluster.topic("t")!;
    const forget = (...partitions: number[]) => ({
      forgottenTopicsData: [{ topicId, partitions }],
    });
    append(0);
    expect(reader.read({}, forget(0))).toBe("");
    expect(reader.fetch({}, forget(1, 2))).toMatchObject({ errorCode: 0, sessionId: 0 });
    expect(reader.fetch().errorCode).toBe(NOT_FOUND);
  });
  it("ends with a full request, an eviction or a restart", () => {
    const endings: ((it: ReturnType<typeof open>) => unknown)[] = [
      ({ reader }) => reader.fetch({}, { sessionEpoch: -1 }),
      ({ reader }) => reader.fetch({ 0: 0 }, { sessionEpoch: 0 }),
      ({ cluster }) => cluster.broker(1).evictFetchSessions(),
      ({ cluster }) => cluster.start(1),
    ];
    for (const end of endings) {
      const opened = open();
      end(opened);
      expect(opened.reader.fetch({}, { sessionEpoch: 1 }).errorCode).toBe(NOT_FOUND);
    }
  });
  it("rejects a repeated epoch after a lost response, and a request that another overtook", () => {
    const { cluster, reader } = open();
    cluster.injectFault({ kind: "close", api: "Fetch" });
    reader.start();
    const overtaken = reader.start({}, { maxWaitMs: 500 });
    expect(reader.read()).toBe("");
    expect(overtaken.finish().errorCode).toBe(WRONG_EPOCH);
    expect(reader.fetch({}, { sessionEpoch: 1 }).errorCode).toBe(WRONG_EPOCH);
  });
  it("cannot change from topic IDs to names", () => {
    const { reader } = open();
    reader.version = 12;
    expect(reader.fetch().errorCode).toBe(ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR);
  });
  it("reports a deleted topic, and then its successor, until the old ID is forgotten", () => {
    const { cluster, reader } = open(createCluster(), { 0: 0 });
    const forgottenTopicsData = [{ topicId: cluster.topic("t")!.topicId, partitions: [0] }];
    cluster.deleteTopic("t");
    expect(reader.read()).toBe(`0!${ErrorCode.UNKNOWN_TOPIC_OR_PARTITION}`);
    cluster.createTopic(TOPIC);
    expect(reader.read()).toBe(`0!${ErrorCode.INCONSISTENT_TOPIC_ID}`);
    expect(reader.read({ 0: 0 }, { forgottenTopicsData })).toBe("0:0");
  });
  it("survives a throttled response, which is empty, but does not start with one", () => {
    const { cluster, reader, append } = open();
    append(0);
    cluster.injectFault({ kind: "throttle", throttleTimeMs: 9, times: 2 });
    const throttled = { throttleTimeMs: 9, responses: [] };
    expect(reader.fetch()).toMatchObject({ ...throttled, sessionId: reader.sessionId });
    expect(new Reader(cluster).fetch({ 0: 0 })).toMatchObject({ ...throttled, sessionId: 0 });
    expect(reader.read()).toBe("0:1");
  });
  it("has injected errors for partitions that a request does not list", () => {
    const { cluster, reader } = open();
    const fault = { kind: "error", api: "Fetch", errorCode: 6 } as const;
    cluster.injectFault({ ...fault, topic: "t", partition: 1 });
    expect([reader.read(), reader.read(), reader.read()]).toEqual(["1!6", "1:0", ""]);
    cluster.injectFault(fault);
    expect([reader.read(), reader.read()]).toEqual(["0!6 1!6 2!6", "0:0 1:0 2:0"]);
    cluster.injectFault({ ...fault, errorCode: WRONG_EPOCH });
    expect(reader.fetch()).toMatchObject({ errorCode: WRONG_EPOCH, sessionId: 0, responses: [] });
  });
  it("gets a slot in a full cache only from an idle session, or an old and smaller one", () => {
    const { cluster, reader } = open(createCluster({ [SLOTS]: "1" }), { 0: 0 });
    const isCreated = (nowMs: number, offsets: Record<number, number>) =>
      Object.assign(new Reader(cluster), { nowMs }).fetch(offsets).sessionId !== 0;
    expect(isCreated(120_000, { 0: 0, 1: 0 })).toBe(false);
    reader.nowMs = 120_001;
    reader.fetch();
    expect([isCreated(120_001, { 0: 0 }), isCreated(120_001, { 0: 0, 1: 0 })])
      .toEqual([false, true]);
    expect(reader.fetch().errorCode).toBe(NOT_FOUND);
    expect(isCreated(240_002, { 0: 0 })).toBe(true);
  });
  it("is evicted if it grows without limit", () => {
    const { reader } = open();
    const partitions = Array.from({ length: 400 }, (_, partition) => (
      { partition, fetchOffset: 0n, partitionMaxBytes: 1 }
    ));
    const large = Object.assign(reader, { version: 12, sessionEpoch: 0, sessionId: 0 });
    const errorCodes = [..."abcd"].map((letter) =>
      large.fetch({}, { topics: [{ topic: letter.repeat(16_000), partitions }] }).errorCode
    );
    expect(errorCodes).toEqual([0, 0, 0, NOT_FOUND]);
  });
});

describe("A held follower", () => {
  function fetch(cluster: FakeCluster, nodeId: number, fetchOffset: bigint, lastFetchedEpoch = -1) {
    const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 1_000, lastFetchedEpoch }];
    const topics = [{ topic: "t", partitions }];
    const request = { maxWaitMs: 0, minBytes: 1, topics, rackId: "b" };
    const found = call(cluster.broker(nodeId), Fetch, request, 12).responses[0]!.partitions[0]!;
    return { ...found, batches: [...readBatches(found.records)].length };
  }

  /** Holds broker 2 after the first of two records. */
  function hold(options?: { inSync: boolean }) {
    const cluster = createCluster();
    cluster.appendRecords("t", ["a"]);
    const catchUp = cluster.holdFollower("t", 0, 2, options);
    cluster.appendRecords("t", ["b"]);
    return { cluster, catchUp };
  }

  it("leaves the ISR and lacks the later records until it catches up", () => {
    const { cluster, catchUp } = hold();
    expect(fetch(cluster, 2, 0n)).toMatchObject({ batches: 1, highWatermark: 1n });
    expect(fetch(cluster, 2, 2n))
      .toMatchObject({ errorCode: ErrorCode.OFFSET_OUT_OF_RANGE, highWatermark: -1n });
    expect(fetch(cluster, 1, 0n)).toMatchObject({ batches: 2, preferredReadReplica: -1 });
    catchUp();
    expect(fetch(cluster, 2, 0n)).toMatchObject({ batches: 2, highWatermark: 2n });
    expect(fetch(cluster, 1, 0n)).toMatchObject({ batches: 0, preferredReadReplica: 2 });
  });
  it("reports a diverging epoch at its own end, and does not know later epochs", () => {
    const { cluster } = hold();
    expect(fetch(cluster, 2, 2n, 0).divergingEpoch).toEqual({ epoch: 0, endOffset: 1n });
    cluster.setLeader("t", 0, 1);
    expect(fetch(cluster, 2, 2n, 1).errorCode).toBe(ErrorCode.OFFSET_OUT_OF_RANGE);
  });
  it("is still preferred while it is in sync, and returns nothing beyond its high watermark", () => {
    const { cluster } = hold({ inSync: true });
    expect(fetch(cluster, 1, 2n).preferredReadReplica).toBe(2);
    expect(fetch(cluster, 2, 2n)).toMatchObject({ errorCode: 0, batches: 0, highWatermark: 1n });
    expect(fetch(cluster, 2, 3n).errorCode).toBe(ErrorCode.OFFSET_OUT_OF_RANGE);
  });
  it("does not see a transaction end", () => {
    const cluster = createCluster();
    cluster.setCoordinator("id", 1);
    const [broker, transactionalId] = [cluster.broker(1), "id"];
    const init = { transactionalId, transactionTimeoutMs: 1_000 };
    const { producerId, producerEpoch } = call(broker, InitProducerId, init, 5);
    const producer = { producerId, producerEpoch };
    const header = { ...producer, baseSequence: 0, isTransactional: true };
    const records = encodePlainBatch({ ...header, records: [{ timestamp: 1n }] });
    const topicData = [{ name: "t", partitionData: [{ index: 0, records }] }];
    call(broker, Produce, { transactionalId, acks: -1, timeoutMs: 1, topicData }, 12);
    cluster.holdFollower("t", 0, 2);
    call(broker, EndTxn, { transactionalId, ...producer, committed: true });
    expect([1, 2].map((nodeId) => fetch(cluster, nodeId, 0n).lastStableOffset)).toEqual([2n, 0n]);
  });
  it("catches up when it restarts or becomes the leader", () => {
    const [restarted, elected] = [hold().cluster, hold({ inSync: true }).cluster];
    restarted.stop(2);
    restarted.start(2);
    elected.setLeader("t", 0, 2);
    for (const cluster of [restarted, elected]) expect(fetch(cluster, 2, 0n).batches).toBe(2);
  });
  it("does not rejoin the ISR while its broker is stopped", () => {
    const { cluster, catchUp } = hold();
    cluster.stop(2);
    catchUp();
    expect(cluster.topic("t")!.partitions[0]!.isr).toEqual([1]);
  });
  it("must be an in-sync follower", () => {
    const { cluster } = hold();
    for (const nodeId of [1, 2, 3]) {
      expect(() => cluster.holdFollower("t", 0, nodeId)).toThrow("not an in-sync follower");
    }
  });
});
