import { describe, expect, it } from "vitest";
import {
  ErrorCode,
  Fetch,
  ListOffsets,
  OffsetForLeaderEpoch,
  OffsetSpec,
  Produce,
} from "kafka-wire/messages";
import { encodePlainBatch } from "kafka-wire/records";
import { FakeCluster, type FakeClusterOptions } from "kafka-wire/testing";
import { call, send } from "./requests.ts";

const name = "orders";
const createCluster = (options: FakeClusterOptions = {}) =>
  new FakeCluster({ brokers: 2, topics: [{ name, assignments: [[1, 2]] }], ...options });
const getLeader = (cluster: FakeCluster) => cluster.broker(cluster.findLeader(name, 0));

/** Produces a batch of ten records from one idempotent producer. */
function produce(cluster: FakeCluster, baseSequence: number, version = 12) {
  const records = encodePlainBatch({
    producerId: 1n,
    producerEpoch: 0,
    baseSequence,
    records: Array(10).fill({ timestamp: BigInt(baseSequence) }),
  });
  const { topicId } = cluster.topic(name)!;
  const topicData = [{ name, topicId, partitionData: [{ index: 0, records }] }];
  return call(getLeader(cluster), Produce, { acks: -1, timeoutMs: 0, topicData }, version)
    .responses[0]!.partitionResponses[0]!;
}

function createFetch(fetchOffset: bigint, epochs: object = {}) {
  const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 1000, ...epochs }];
  return { maxWaitMs: 500, minBytes: 1, topics: [{ topic: name, partitions }] };
}

function listEpochEnds(cluster: FakeCluster, ...epochs: number[]): string[] {
  const partitions = epochs.map((leaderEpoch) => ({ partition: 0, leaderEpoch }));
  return call(getLeader(cluster), OffsetForLeaderEpoch, { topics: [{ topic: name, partitions }] })
    .topics[0]!.partitions.map(({ leaderEpoch, endOffset }) => `${leaderEpoch}@${endOffset}`);
}

for (const controllers of [0, 1]) {
  describe(`FakeCluster.truncate with ${controllers} controllers`, () => {
    /** Returns a cluster that had 30 records in epoch 0, and has kept 10. */
    function createTruncated(): FakeCluster {
      const cluster = createCluster({ controllers });
      for (const sequence of [0, 10, 20]) produce(cluster, sequence);
      expect(cluster.truncate(name, 0, 15n)).toBe(10n);
      return cluster;
    }

    it("elects another running replica, or else the same one, in a new epoch", () => {
      const cluster = createTruncated();
      expect(cluster.topic(name)!.partitions).toMatchObject([{ leaderId: 2, leaderEpoch: 1 }]);
      cluster.freeze(1);
      expect(cluster.truncate(name, 0, 99n)).toBe(10n);
      expect(cluster.topic(name)!.partitions).toMatchObject([{ leaderId: 2, leaderEpoch: 2 }]);
    });

    it("remembers only the sequence numbers of the remaining batches", () => {
      const cluster = createTruncated();
      expect([20, 0, 10].map((sequence) => produce(cluster, sequence))).toMatchObject([
        { errorCode: ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER },
        { errorCode: 0, baseOffset: 0n },
        { errorCode: 0, baseOffset: 10n },
      ]);
    });

    it("rejects a Fetch with another epoch or a lost offset", () => {
      const cluster = createTruncated();
      const fetch = (epochs: object) =>
        call(getLeader(cluster), Fetch, createFetch(30n, epochs), 12).responses[0]!.partitions[0]!;
      expect([0, 1, 2].map((currentLeaderEpoch) => fetch({ currentLeaderEpoch }).errorCode))
        .toEqual([
          ErrorCode.FENCED_LEADER_EPOCH,
          ErrorCode.OFFSET_OUT_OF_RANGE,
          ErrorCode.UNKNOWN_LEADER_EPOCH,
        ]);
      expect(fetch({ lastFetchedEpoch: 0 }))
        .toMatchObject({ errorCode: 0, divergingEpoch: { epoch: 0, endOffset: 10n } });
    });

    it("wakes a waiting Fetch", () => {
      const cluster = createTruncated();
      const session = getLeader(cluster).accept();
      let isWoken = false;
      session.drive(() => {}, () => isWoken = true);
      send(session, Fetch, createFetch(10n), 12);
      cluster.truncate(name, 0, 0n);
      expect([isWoken, session.resume(0).length]).toEqual([true, 1]);
    });

    it("reports where each epoch ends, after the log has grown and been cut again", () => {
      const cluster = createTruncated();
      for (const sequence of [10, 20, 30]) produce(cluster, sequence);
      expect(listEpochEnds(cluster, 0, 1)).toEqual(["0@10", "1@40"]);
      cluster.truncate(name, 0, 10n);
      expect(listEpochEnds(cluster, 0, 1, 2)).toEqual(["0@10", "0@10", "2@10"]);
      cluster.truncate(name, 0, 0n);
      produce(cluster, 0);
      expect(listEpochEnds(cluster, 0, 2, 3)).toEqual(["0@0", "2@0", "3@10"]);
    });

    it("lists an offset with the epoch of its record, and the latest with the current one", () => {
      const cluster = createTruncated();
      produce(cluster, 10);
      cluster.truncate(name, 0, 20n);
      const epochs = [OffsetSpec.EARLIEST, 10n, OffsetSpec.LATEST].map((timestamp) => {
        const topics = [{ name, partitions: [{ partitionIndex: 0, timestamp }] }];
        return call(getLeader(cluster), ListOffsets, { replicaId: -1, topics })
          .topics[0]!.partitions[0]!.leaderEpoch;
      });
      expect(epochs).toEqual([0, 1, 2]);
    });

    it("rejects an invalid offset or partition", () => {
      const cluster = createTruncated();
      expect(() => cluster.truncate(name, 0, 5 as never)).toThrow("a bigint");
      expect(() => cluster.truncate(name, 1, 0n)).toThrow(RangeError);
    });
  });
}

describe("FakeCluster.expireProducers", () => {
  it("makes a partition accept any sequence number, even that of a duplicate", () => {
    const cluster = createCluster();
    for (const sequence of [0, 10]) produce(cluster, sequence);
    cluster.expireProducers(name, 0);
    expect(produce(cluster, 10)).toMatchObject({ errorCode: 0, baseOffset: 20n });
  });

  it("makes a broker before Kafka 2.5 return UNKNOWN_PRODUCER_ID, except for sequence 0", () => {
    for (const [api, max] of [["Produce", 7], ["InitProducerId", 2]] as const) {
      const cluster = createCluster({ versions: { [api]: { max } } });
      produce(cluster, 0, 7);
      cluster.expireProducers(name, 0);
      expect([produce(cluster, 10, 7), produce(cluster, 0, 7)]).toMatchObject([
        { errorCode: ErrorCode.UNKNOWN_PRODUCER_ID, logStartOffset: 0n },
        { errorCode: 0 },
      ]);
    }
  });
});

describe("The size limit of a batch", () => {
  it("is the topic's max.message.bytes, or else the broker's message.max.bytes", () => {
    const create = (configs: Record<string, string>) =>
      createCluster({
        defaultConfigs: { "message.max.bytes": "100" },
        topics: [{ name, configs }],
      });
    for (const version of [12, 13]) {
      expect(produce(create({}), 0, version).errorCode).toBe(ErrorCode.MESSAGE_TOO_LARGE);
      expect(produce(create({ "max.message.bytes": "200" }), 0, version).errorCode).toBe(0);
    }
  });
});
