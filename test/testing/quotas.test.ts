// The conformance suite compares throttled responses with Kafka's. These tests cover the timing.

import { describe, expect, it } from "vitest";
import { type Api, decodeResponseFrame, encodeRequestFrame, OptionsError } from "kafka-wire";
import { Fetch, Metadata, Produce } from "kafka-wire/messages";
import { FakeCluster, type FakeQuota } from "kafka-wire/testing";
import { encodePlainBatch } from "../../codec/protocol/records/mod.ts";

const SECOND = 1_000;

/** Returns a cluster in which the client ID "limited" has a quota. Each broker has a partition. */
function setUp(quota: FakeQuota) {
  const topics = [{ name: "orders", assignments: [[1], [2]] }];
  const cluster = new FakeCluster({ brokers: 2, topics });
  cluster.setQuota("limited", quota);
  const { topicId } = cluster.topic("orders")!;

  /** Sends a request on a new connection. */
  function call<Req, Res>(api: Api<Req, Res>, body: Req, nowMs: number, from: Sender = {}) {
    const { clientId = "limited", nodeId = 1 } = from;
    const session = cluster.broker(nodeId).accept();
    const [action] = session.receive(encode(api, body, clientId), nowMs);
    if (action?.type !== "send") throw new Error("Expected a response");
    return { session, ...decodeResponseFrame(api, action.bytes, api.maxVersion).body };
  }

  function produce(bytes: number, nowMs: number, from?: Sender) {
    const records = encodePlainBatch({
      records: [{ timestamp: 0n, value: new Uint8Array(bytes) }],
    });
    const topicData = [{ topicId, partitionData: [{ index: (from?.nodeId ?? 1) - 1, records }] }];
    return call(Produce, { acks: -1, timeoutMs: SECOND, topicData }, nowMs, from);
  }

  function fetch(fetchOffset: bigint, nowMs: number) {
    const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 1 << 20 }];
    const request = { maxWaitMs: 0, minBytes: 1, topics: [{ topicId, partitions }] };
    const { throttleTimeMs, responses } = call(Fetch, request, nowMs);
    return { throttleTimeMs, bytes: responses[0]?.partitions[0]?.records?.length };
  }

  return { cluster, produce, fetch };
}

interface Sender {
  readonly clientId?: string;
  readonly nodeId?: number;
}

function encode<Req>(api: Api<Req, unknown>, body: Req, clientId = "limited"): Uint8Array {
  return encodeRequestFrame(api, { correlationId: 1, clientId }, body, api.maxVersion);
}

describe("A quota of the fake", () => {
  it("writes a batch that exceeds it, and throttles until the average is back at it", async () => {
    const { cluster, produce } = setUp({ producerByteRate: 10_000 });
    expect(produce(90_000, 0).throttleTimeMs).toBe(0);
    expect(produce(60_000, 0).throttleTimeMs).toBeCloseTo(5 * SECOND, -2);
    expect(await cluster.readRecords("orders")).toHaveLength(2);
    expect(produce(1, 10 * SECOND).throttleTimeMs).toBeGreaterThan(0);
    expect(produce(90_000, 12 * SECOND).throttleTimeMs).toBe(0);
  });

  it("keeps the broker from reading the connection during the throttle time", () => {
    const { session, throttleTimeMs } = setUp({ producerByteRate: 1_000 }).produce(15_000, 0);
    expect(session.receive(encode(Metadata, { topics: [] }), SECOND)).toEqual([]);
    expect(session.deadlineMs).toBe(throttleTimeMs);
    expect(session.resume(throttleTimeMs)).toMatchObject([{ type: "send" }]);
  });

  it("applies to one client ID, on each broker separately, until it is removed", () => {
    const { cluster, produce } = setUp({ producerByteRate: 1_000 });
    expect(produce(15_000, 0).throttleTimeMs).toBeGreaterThan(0);
    expect(produce(15_000, 0, { clientId: "other" }).throttleTimeMs).toBe(0);
    expect(produce(5_000, 0, { nodeId: 2 }).throttleTimeMs).toBe(0);
    cluster.setQuota("limited", {});
    expect(produce(15_000, 0).throttleTimeMs).toBe(0);
  });

  it("empties a fetch that exceeds it, and does not count that fetch", () => {
    const { produce, fetch } = setUp({ consumerByteRate: 10_000 });
    produce(60_000, 0);
    expect(fetch(0n, 0).bytes).toBeGreaterThan(60_000);
    for (const nowMs of [5 * SECOND, 10 * SECOND]) {
      expect(fetch(0n, nowMs).bytes).toBeUndefined();
    }
    expect(fetch(0n, 11 * SECOND).bytes).toBeGreaterThan(60_000);
  });

  it("limits a fetch to ten seconds of it, which the headers then exceed at first", () => {
    const { produce, fetch } = setUp({ consumerByteRate: 10_000 });
    for (let i = 0; i < 3; i++) produce(60_000, 0);
    const { throttleTimeMs, bytes } = fetch(0n, 0);
    expect(bytes).toBeUndefined();
    expect(fetch(0n, throttleTimeMs + 1)).toEqual({ throttleTimeMs: 0, bytes: 100_000 });
  });

  it("never lets a batch pass that is larger than its window", () => {
    const { produce, fetch } = setUp({ consumerByteRate: 10_000 });
    produce(130_000, 0);
    for (let nowMs = 0; nowMs < 60 * SECOND; nowMs += 700) {
      expect(fetch(0n, nowMs).bytes).toBeUndefined();
    }
  });

  it("must have known and positive rates", () => {
    const cluster = new FakeCluster();
    expect(() => cluster.setQuota("a", { consumerByteRate: 0 })).toThrow(OptionsError);
    expect(() => cluster.setQuota("a", { byteRate: 1 } as FakeQuota)).toThrow(OptionsError);
  });
});
