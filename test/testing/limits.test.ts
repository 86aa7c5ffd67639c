// The limits that keep one client from blocking the fake or filling its memory.

import { describe, expect, it } from "vitest";
import {
  AddPartitionsToTxn,
  BrokerRegistration,
  DescribeGroups,
  ElectLeaders,
  EndTxn,
  ErrorCode,
  Fetch,
  InitProducerId,
  NoOpRecordCodec,
} from "kafka-wire/messages";
import { encodeMetadataRecord, encodePlainBatch } from "kafka-wire/records";
import { FakeBroker, FakeBrokerError, FakeController } from "kafka-wire/testing";
import { createUuid } from "../../codec/testing/metadata/cluster_state.ts";
import { call, send } from "./requests.ts";

function elect(broker: FakeBroker, topic: string, count: number) {
  const topicPartitions = [{ topic, partitions: Array(count).fill(0) }];
  return call(broker, ElectLeaders, { electionType: 0, topicPartitions });
}

describe("A request to a fake broker", () => {
  it("can have 50,000 array elements", () => {
    const broker = new FakeBroker();
    const describe = (count: number) =>
      call(broker, DescribeGroups, { groups: Array(count).fill("a") });
    expect(describe(50_000).groups).toHaveLength(1);
    expect(() => describe(50_001)).toThrow(FakeBrokerError);
    expect(broker.closeReasons).toEqual([
      "The DescribeGroups request is too large for the fake cluster: its arrays have more than 50000 elements.",
    ]);
  });

  it("counts the elements of short lists of partitions too", () => {
    const topicPartitions = Array(6_000).fill({ topic: "a", partitions: Array(8).fill(0) });
    expect(() => call(new FakeBroker(), ElectLeaders, { electionType: 0, topicPartitions }))
      .toThrow("more than 50000 elements");
  });

  it("can have strings of 16,000 characters", () => {
    const broker = new FakeBroker();
    expect(elect(broker, "x".repeat(16_000), 1).replicaElectionResults).toHaveLength(1);
    expect(() => elect(broker, "x".repeat(16_001), 1)).toThrow("16000 characters");
    expect(() => call(broker, DescribeGroups, { groups: ["x".repeat(16_001)] }))
      .toThrow("16000 characters");
  });

  it("cannot repeat a long name for many partitions", () => {
    expect(() => elect(new FakeBroker(), "x".repeat(8000), 1000)).toThrow("8000000 characters");
  });

  it("can quote a name that would be cut in the middle of a character", () => {
    for (const name of ["😀".repeat(600), `x${"😀".repeat(600)}`]) {
      const [result] = elect(new FakeBroker(), name, 1).replicaElectionResults;
      expect(result!.partitionResult[0]!.errorMessage).toMatch(/😀$/u);
    }
  });

  it("counts with its decoded size in the log of requests", () => {
    const broker = new FakeBroker();
    for (let i = 0; i < 5; i++) send(broker, DescribeGroups, { groups: Array(50_000).fill("") });
    expect(broker.requests).toHaveLength(2);
  });

  it("counts with its decoded size while it waits", () => {
    const session = new FakeBroker({ topics: [{ name: "a" }] }).accept();
    const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1 }];
    const topics = [
      { topic: "a", partitions },
      ...Array(10_000).fill({ topic: "", partitions: [] }),
    ];
    send(session, Fetch, { maxWaitMs: 1, minBytes: 1, topics }, 12);
    expect(session.waitingBytes).toBeGreaterThan(1_000_000);
    session.resume(1);
    expect(session.waitingBytes).toBe(0);
  });
});

describe("A fake cluster", () => {
  it("has at most 50,000 partitions without a controller too", () => {
    const { cluster } = new FakeBroker({ topics: [{ name: "a" }] });
    cluster.addPartitions({ name: "a", partitions: 1 }, false);
    const validate = (partitions: number) => cluster.validatePlacement({ name: "b", partitions });
    expect(validate(49_999)?.errorCode).toBe(ErrorCode.POLICY_VIOLATION);
    cluster.deleteTopic("a");
    expect(validate(50_000)).toBeUndefined();
  });

  it("elects at most 10,000 leaders for one request", () => {
    const broker = new FakeBroker({ topics: [{ name: "a", partitions: 10_001 }] });
    const { partitions } = broker.cluster.topic("a")!;
    const electAll = () => call(broker, ElectLeaders, { electionType: 0, topicPartitions: null });
    for (const partition of partitions) partition.leaderId = -1;
    expect([electAll().errorCode, partitions[1]!.leaderId]).toEqual([
      ErrorCode.POLICY_VIOLATION,
      -1,
    ]);
    partitions[0]!.leaderId = 1;
    expect([electAll().errorCode, partitions[1]!.leaderId]).toEqual([ErrorCode.NONE, 1]);
  });

  it("keeps only the newer part of a large metadata log", () => {
    const controller = new FakeController();
    const unknownTaggedFields = [{ tag: 9, data: new Uint8Array(100_000) }];
    const record = encodeMetadataRecord(NoOpRecordCodec, { unknownTaggedFields }, 0);
    for (let i = 0; i < 400; i++) controller.write([record]);
    expect(controller.log.sizeBytes).toBeLessThan(32 << 20);
    expect([controller.log.startOffset > 0n, controller.leaderEpoch]).toEqual([true, 1]);
  });

  it("lets clients register 100 brokers", () => {
    const controller = new FakeController();
    const request = new FakeBroker({ cluster: controller.cluster }).createRegistrationRequest();
    const register = (brokerId: number) => {
      const logDirs = [createUuid("dir", brokerId)];
      return call(controller, BrokerRegistration, { ...request, brokerId, logDirs }).errorCode;
    };
    for (let id = 0; id < 100; id++) expect(register(id)).toBe(ErrorCode.NONE);
    expect(() => register(100)).toThrow("100 brokers");
    expect(register(99)).toBe(ErrorCode.NONE);
  });

  it("forgets the producers of deleted records at the memory limit", () => {
    const { cluster } = new FakeBroker({ topics: [{ name: "a" }], maxLogBytes: 600 });
    const { log } = cluster.topic("a")!.partitions[0]!;
    for (const producerId of [0n, 1n]) {
      const records = [{ timestamp: BigInt(Date.now()) }];
      log.append(encodePlainBatch({ producerId, producerEpoch: 0, baseSequence: 0, records }));
    }
    log.deleteBefore(1n);
    expect(cluster.hasFreeSpace()).toBe(true);
    expect(log.producers.describe()).toMatchObject([{ producerId: 1n }]);
  });

  it("keeps the offsets that are committed after a topic is deleted and created again", () => {
    const { cluster } = new FakeBroker({ topics: [{ name: "a" }] });
    const committed = { topic: "a", partition: 0, offset: 1n, leaderEpoch: -1, metadata: "" };
    cluster.offsets.commit("old", committed);
    cluster.deleteTopic("a");
    cluster.createTopic({ name: "a" });
    cluster.offsets.commit("new", committed);
    expect(["old", "new"].map((id) => cluster.offsets.list(id))).toEqual([[], [committed]]);
  });
});

describe("The open transactions of a fake cluster", () => {
  /** Returns a function that commits the transaction. */
  function begin(broker: FakeBroker, transactionalId: string, partitionCount: number) {
    const { producerId, producerEpoch } = call(broker, InitProducerId, {
      transactionalId,
      transactionTimeoutMs: 1000,
    }, 4);
    call(broker, AddPartitionsToTxn, {
      v3AndBelowTransactionalId: transactionalId,
      v3AndBelowProducerId: producerId,
      v3AndBelowProducerEpoch: producerEpoch,
      v3AndBelowTopics: [{ name: "a", partitions: [...Array(partitionCount).keys()] }],
    }, 3);
    return () =>
      call(broker, EndTxn, { transactionalId, producerId, producerEpoch, committed: true }, 3);
  }

  for (const [count, partitions] of [[1000, 1], [100, 200]] as const) {
    it(`are limited to ${count} with ${partitions} partitions each`, () => {
      const broker = new FakeBroker({ topics: [{ name: "a", partitions }] });
      const [commit] = Array.from({ length: count }, (_, i) => begin(broker, `${i}`, partitions));
      expect(() => begin(broker, "more", 1)).toThrow("open transactions");
      commit!();
      expect(begin(broker, "more", partitions)().errorCode).toBe(ErrorCode.NONE);
    });
  }
});
