// Tests Produce, Fetch, ListOffsets and the partition log.

import { describe, expect, it } from "vitest";
import { Fetch, type FetchRequestInit, ListOffsets, Produce } from "kafka-wire/messages";
import { type BatchInit, encodeBatch, encodePlainBatch, readBatches } from "kafka-wire/records";
import { FakeBroker, FakeCluster } from "kafka-wire/testing";
import { PartitionLog } from "../../codec/testing/log/partition_log.ts";
import { utf8 } from "../support/bytes.ts";
import { toHex } from "../support/hex.ts";
import { encodeLegacyMessage } from "../support/legacy_message.ts";
import { range } from "../support/lists.ts";
import { Random } from "../support/random.ts";
import { splitSweep } from "../support/slow.ts";
import { call, send } from "./requests.ts";

function createBatch(values: readonly string[], overrides: Partial<BatchInit> = {}): Uint8Array {
  const records = values.map((value, i) => ({ timestamp: BigInt(1000 + i), value: utf8(value) }));
  return encodePlainBatch({ records, ...overrides });
}

function produce(
  broker: FakeBroker,
  records: Uint8Array | null,
  overrides: object = {},
  version = 12,
) {
  const topicData = [{ name: "orders", partitionData: [{ index: 0, records, ...overrides }] }];
  const { responses } = call(broker, Produce, { acks: 1, timeoutMs: 1, topicData }, version);
  return responses[0]!.partitionResponses[0]!;
}

interface PartitionRequest {
  readonly offset: bigint;
  readonly partition?: number;
  readonly partitionMaxBytes?: number;
}

function fetchRequest(
  requested: readonly PartitionRequest[],
  overrides: Partial<FetchRequestInit> = {},
): FetchRequestInit {
  const partitions = requested.map(({ offset, partition = 0, partitionMaxBytes = 1 << 20 }) => ({
    partition,
    fetchOffset: offset,
    partitionMaxBytes,
  }));
  return { maxWaitMs: 500, minBytes: 0, topics: [{ topic: "orders", partitions }], ...overrides };
}

function fetchPartitions(
  broker: FakeBroker,
  requested: readonly PartitionRequest[],
  overrides: Partial<FetchRequestInit> = {},
) {
  const { responses } = call(broker, Fetch, fetchRequest(requested, overrides), 12);
  return responses[0]!.partitions;
}

const newBroker = () => new FakeBroker({ topics: [{ name: "orders", partitions: 3 }] });

describe("FakeBroker Produce", () => {
  const MiB = 1 << 20;
  const rows: [what: string, records: Uint8Array | null, errorCode: number][] = [
    ["null records", null, 87],
    ["empty records", new Uint8Array(0), 87],
    ["two batches", Uint8Array.of(...createBatch(["a"]), ...createBatch(["b"])), 87],
    ["a truncated batch", createBatch(["a"]).slice(0, -1), 87],
    ["a batch of magic 1", encodeLegacyMessage(1, utf8("a")), 87],
    ["a batch of magic 0", encodeLegacyMessage(0, utf8("a")), 87],
    [
      "a batch with a CRC mismatch",
      createBatch(["a"]).map((byte, i) => i === 60 ? byte ^ 1 : byte),
      2,
    ],
    ["a batch larger than message.max.bytes", createBatch(["a".repeat(MiB)]), 10],
  ];
  for (const [what, records, errorCode] of rows) {
    it(`rejects ${what} with error ${errorCode}`, () => {
      const broker = newBroker();
      expect(produce(broker, records)).toMatchObject({
        errorCode,
        baseOffset: -1n,
        logStartOffset: -1n,
      });
      expect(broker.cluster.topic("orders")!.partitions[0]!.log.endOffset).toBe(0n);
    });
  }
  it("returns INVALID_REQUIRED_ACKS unless acks is -1, 0 or 1", () => {
    const topicData = [{
      name: "orders",
      partitionData: [{ index: 0, records: createBatch(["a"]) }],
    }];
    for (const acks of [-2, 2]) {
      const { responses } = call(newBroker(), Produce, { acks, timeoutMs: 1, topicData }, 12);
      expect(responses[0]!.partitionResponses[0]!.errorCode).toBe(21);
    }
  });
  it("returns UNKNOWN_TOPIC_OR_PARTITION by name and UNKNOWN_TOPIC_ID by ID", () => {
    const broker = newBroker();
    expect(produce(broker, createBatch(["a"]), { index: 3 }).errorCode).toBe(3);
    const partitionData = [{ index: 0, records: createBatch(["a"]) }];
    const codes = (topic: object, version: number) =>
      call(
        broker,
        Produce,
        { acks: 1, timeoutMs: 1, topicData: [{ ...topic, partitionData }] },
        version,
      )
        .responses[0]!.partitionResponses[0]!.errorCode;
    expect(codes({ name: "absent" }, 12)).toBe(3);
    expect(codes({ topicId: "AAAAAAAAAAAAAAAAAAAAAQ" }, 13)).toBe(100);
  });
  it("closes the connection when a request with acks=0 fails", () => {
    const broker = newBroker();
    const topicData = [{
      name: "absent",
      partitionData: [{ index: 0, records: createBatch(["a"]) }],
    }];
    expect(send(broker, Produce, { acks: 0, timeoutMs: 1, topicData }, 12))
      .toEqual([{ type: "close", afterMs: 0 }]);
    expect(broker.closeReasons).toEqual([
      "Produce with acks=0 failed with error code 3",
    ]);
  });
  it("changes only the base offset and leader epoch of a stored batch", () => {
    const broker = newBroker();
    const partition = broker.cluster.topic("orders")!.partitions[0]!;
    partition.leaderEpoch = 5;
    const batch = createBatch(["a", "b"], { partitionLeaderEpoch: 3 });
    const before = batch.slice();
    produce(broker, batch);
    produce(broker, batch);
    expect(batch).toEqual(before);
    const second = partition.log.read(2n);
    const [stored] = readBatches(second);
    expect([stored!.baseOffset, stored!.lastOffset, stored!.partitionLeaderEpoch]).toEqual([
      2n,
      3n,
      5,
    ]);
    expect(second.subarray(16)).toEqual(batch.subarray(16));
  });
  it("rejects offsets that do not count up from 0, and a producer without a sequence", () => {
    const broker = newBroker();
    for (
      const fields of [{ baseOffset: 5n }, { lastOffset: 5n }, { producerId: 1n, producerEpoch: 0 }]
    ) {
      expect(produce(broker, createBatch(["a"], fields))).toMatchObject({ errorCode: 87 });
    }
  });
});

describe("FakeBroker Fetch", () => {
  const createFilledBroker = () => {
    const broker = newBroker();
    const { partitions } = broker.cluster.topic("orders")!;
    for (const { log } of partitions) {
      for (const value of ["a", "b", "c"]) log.append(createBatch([value, value]));
    }
    return broker;
  };
  const size = createBatch(["a", "a"]).length;
  const sizes = (requested: readonly PartitionRequest[], overrides?: Partial<FetchRequestInit>) =>
    fetchPartitions(createFilledBroker(), requested, overrides).map(({ records }) =>
      records?.length
    );
  it("returns the batch that contains the offset and all later batches", () => {
    expect([0n, 1n, 2n, 5n, 6n].map((offset) => sizes([{ offset }])[0]))
      .toEqual([3 * size, 3 * size, 2 * size, size, 0]);
  });
  it("returns an empty list of aborted transactions for an unknown partition", () => {
    expect(fetchPartitions(newBroker(), [{ offset: 0n, partition: 9 }]))
      .toMatchObject([{ errorCode: 3, abortedTransactions: [] }]);
  });
  it("returns OFFSET_OUT_OF_RANGE without watermarks for an offset outside the log", () => {
    const broker = createFilledBroker();
    broker.cluster.topic("orders")!.partitions[1]!.log.deleteBefore(3n);
    const requested = [
      { offset: 7n },
      { offset: -1n },
      { offset: 2n, partition: 1 },
      { offset: 3n, partition: 1 },
    ];
    expect(
      fetchPartitions(broker, requested).map(({ errorCode, highWatermark, logStartOffset }) => [
        errorCode,
        highWatermark,
        logStartOffset,
      ]),
    ).toEqual([[1, -1n, -1n], [1, -1n, -1n], [1, -1n, -1n], [0, 6n, 3n]]);
  });
  it("truncates the last batch at partitionMaxBytes", () => {
    expect(sizes([{ offset: 0n, partitionMaxBytes: size + 10 }])).toEqual([size + 10]);
    const [partition] = fetchPartitions(createFilledBroker(), [{
      offset: 0n,
      partitionMaxBytes: size + 10,
    }]);
    const batches = readBatches(partition!.records);
    expect([[...batches].length, batches.partial]).toEqual([1, 10]);
  });
  it("returns the whole first batch regardless of the size limits", () => {
    const requested = [0, 1, 2].map((partition) => ({
      offset: 0n,
      partition,
      partitionMaxBytes: 1,
    }));
    expect(sizes(requested)).toEqual([size, 0, 0]);
    expect(sizes(requested, { maxBytes: 1 })).toEqual([size, 0, 0]);
    expect(sizes([{ offset: 6n }, ...requested.slice(1)], { maxBytes: 1 })).toEqual([0, size, 0]);
  });
  it("accepts size limits of zero or less", () => {
    for (const none of [0, -1, -2_147_483_648]) {
      expect(sizes([{ offset: 0n, partitionMaxBytes: none }])).toEqual([size]);
      expect(sizes([{ offset: 0n }, { offset: 0n, partition: 1 }], { maxBytes: none }))
        .toEqual([size, 0]);
    }
  });
  it("applies maxBytes to all partitions together", () => {
    const requested = [0, 1, 2].map((partition) => ({ offset: 0n, partition }));
    expect(sizes(requested, { maxBytes: 4 * size })).toEqual([3 * size, size, 0]);
  });
  it("waits for maxWaitMs if fewer than minBytes are available", () => {
    const getDeadline = (requested: readonly PartitionRequest[], minBytes: number) => {
      const session = createFilledBroker().accept();
      send(session, Fetch, fetchRequest(requested, { minBytes }), 12);
      return session.deadlineMs;
    };
    expect(getDeadline([{ offset: 6n }], 1)).toBe(500);
    expect(getDeadline([{ offset: 0n }], 3 * size + 1)).toBe(500);
    expect(getDeadline([{ offset: 0n }], 3 * size)).toBe(Infinity);
    expect(getDeadline([{ offset: 99n }], 1)).toBe(Infinity); // Errors are returned immediately.
  });
  it("returns FENCED_LEADER_EPOCH for an old epoch and UNKNOWN_LEADER_EPOCH for a newer one", () => {
    const broker = createFilledBroker();
    broker.cluster.topic("orders")!.partitions[0]!.leaderEpoch = 5;
    const codes = [4, 5, 6, -1].map((currentLeaderEpoch) => {
      const partitions = [{
        partition: 0,
        fetchOffset: 0n,
        partitionMaxBytes: 1,
        currentLeaderEpoch,
      }];
      const { topicId } = broker.cluster.topic("orders")!;
      const request = { maxWaitMs: 0, minBytes: 0, topics: [{ topicId, partitions }] };
      const { errorCode, currentLeader } = call(broker, Fetch, request, 16).responses[0]!
        .partitions[0]!;
      return [errorCode, currentLeader.leaderEpoch];
    });
    expect(codes).toEqual([[74, 5], [0, -1], [75, -1], [0, -1]]);
  });
});

describe("A FakeBroker that is not the partition leader", () => {
  const cluster = new FakeCluster({
    brokers: 0,
    controllers: 0,
    topics: [{ name: "orders", partitions: 2 }],
  });
  const [first] = [1, 2].map((nodeId) =>
    new FakeBroker({ cluster, nodeId, host: `b${nodeId}`, port: 9090 + nodeId, rack: `r${nodeId}` })
  ) as [FakeBroker];
  const { topicId } = cluster.topic("orders")!;
  const redirect = {
    nodeEndpoints: [{ nodeId: 2, host: "b2", port: 9092, rack: "r2" }],
    leader: { errorCode: 6, currentLeader: { leaderId: 2, leaderEpoch: 0 } },
  };
  it("rejects Produce and includes the leader and its endpoint from v10 (KIP-951)", () => {
    const topicData = (
      topic: object,
    ) => [{ ...topic, partitionData: [{ index: 1, records: createBatch(["a"]) }] }];
    const respond = (topic: object, version: number) =>
      call(first, Produce, { acks: 1, timeoutMs: 1, topicData: topicData(topic) }, version);
    for (const [topic, version] of [[{ name: "orders" }, 10], [{ topicId }, 13]] as const) {
      const { responses, nodeEndpoints } = respond(topic, version);
      expect(responses[0]!.partitionResponses[0]).toMatchObject(redirect.leader);
      expect(nodeEndpoints).toEqual(redirect.nodeEndpoints);
    }
    const old = respond({ name: "orders" }, 9);
    expect(old.responses[0]!.partitionResponses[0]!.errorCode).toBe(6);
    expect(old.nodeEndpoints).toEqual([]);
  });
  it("rejects Fetch and includes the leader and its endpoint from v16 (KIP-951)", () => {
    const partitions = [{ partition: 1, fetchOffset: 0n, partitionMaxBytes: 1 }];
    const respond = (topic: object, version: number) =>
      call(
        first,
        Fetch,
        { maxWaitMs: 0, minBytes: 1, topics: [{ ...topic, partitions }] },
        version,
      );
    const leaders = [11, 12, 15, 16].map((version) => {
      const { responses, nodeEndpoints } = respond(
        version < 13 ? { topic: "orders" } : { topicId },
        version,
      );
      const { errorCode, currentLeader } = responses[0]!.partitions[0]!;
      return [errorCode, currentLeader.leaderId, nodeEndpoints.length];
    });
    expect(leaders).toEqual([[6, -1, 0], [6, -1, 0], [6, -1, 0], [6, 2, 1]]);
    expect(respond({ topicId }, 18).nodeEndpoints).toEqual(redirect.nodeEndpoints);
  });
});

describe("FakeBroker ListOffsets", () => {
  const broker = newBroker();
  const { log } = broker.cluster.topic("orders")!.partitions[0]!;
  log.append(createBatch(["a", "b"])); // Timestamps 1000 and 1001.
  log.append(createBatch(["c", "d"])); // Timestamps 1000 and 1001.
  const late = { records: [{ timestamp: 2000n }, { timestamp: 1500n }, { timestamp: 1800n }] };
  log.append(encodePlainBatch(late));
  it("rejects a negative timestamp that the version does not define", () => {
    const findErrorCode = (timestamp: bigint, version: number) => {
      const topics = [{ name: "orders", partitions: [{ partitionIndex: 0, timestamp }] }];
      const response = call(broker, ListOffsets, { replicaId: -1, topics }, version);
      return response.topics[0]!.partitions[0]!.errorCode;
    };
    expect([findErrorCode(-3n, 6), findErrorCode(-3n, 7), findErrorCode(-99n, 11)])
      .toEqual([35, 0, 35]);
  });
  const rows: [timestamp: bigint, offset: bigint, found: bigint][] = [
    [-1n, 7n, -1n],
    [-2n, 0n, -1n],
    [-3n, 4n, 2000n],
    [-4n, 0n, -1n],
    [-5n, -1n, -1n],
    [0n, 0n, 1000n],
    [1001n, 1n, 1001n],
    [1002n, 4n, 2000n],
    [2001n, -1n, -1n],
  ];
  for (const [timestamp, offset, found] of rows) {
    it(`returns offset ${offset} for timestamp ${timestamp}`, () => {
      const partitions = [{ partitionIndex: 0, timestamp }];
      const { topics } = call(broker, ListOffsets, {
        replicaId: -1,
        topics: [{ name: "orders", partitions }],
      });
      expect(topics[0]!.partitions[0]).toMatchObject({ errorCode: 0, offset, timestamp: found });
    });
  }
  it("finds a record inside a compressed batch", async () => {
    const log = new PartitionLog();
    const records = [{ timestamp: 1n }, { timestamp: 9n }];
    log.append(await encodeBatch({ codec: "gzip", records }));
    expect(log.findByTimestamp(5n)).toEqual({ offset: 1n, timestamp: 9n });
  });
  it("finds no maximum timestamp in an empty log", () => {
    expect(new PartitionLog().findMaxTimestamp()).toEqual({ offset: -1n, timestamp: -1n });
  });
});

describe("PartitionLog", () => {
  for (const [mark, seeds] of splitSweep(range(30), 5)) {
    it(`reads the right bytes after random appends and deletions${mark}`, () => {
      for (const seed of seeds) {
        const random = new Random(seed);
        const log = new PartitionLog();
        const appended: { last: bigint; hex: string }[] = [];
        for (let i = 0; i < 40; i++) {
          const count = 1 + random.below(5);
          const first = log.append(
            createBatch(Array.from({ length: count }, () => "x".repeat(random.below(9)))),
          );
          appended.push({ last: first + BigInt(count - 1), hex: toHex(log.read(first)) });
          if (random.chance(10)) log.deleteBefore(BigInt(random.below(Number(log.endOffset) + 2)));
        }
        expect(log.endOffset).toBe(appended.at(-1)!.last + 1n);
        for (let offset = log.startOffset; offset <= log.endOffset; offset++) {
          const expected = appended.filter(({ last }) => last >= offset).map(({ hex }) => hex).join(
            "",
          );
          const maxBytes = random.below(200);
          expect(toHex(log.read(offset))).toBe(expected);
          const fits =
            (appended.find(({ last }) => last >= offset)?.hex.length ?? 0) <= 2 * maxBytes;
          expect(toHex(log.read(offset, { maxBytes })))
            .toBe(fits ? expected.slice(0, 2 * maxBytes) : "");
        }
      }
    });
  }
  it("throws from append() for an invalid batch", () => {
    expect(() => new PartitionLog().append(null)).toThrow(
      "Cannot append to the partition log: error code 87.",
    );
  });
  it("never moves the start offset backwards or past the end offset", () => {
    const log = new PartitionLog();
    log.append(createBatch(["a", "b"]));
    log.deleteBefore(100n);
    log.deleteBefore(1n);
    expect([log.startOffset, log.endOffset, log.read(2n).length]).toEqual([2n, 2n, 0]);
  });
});
