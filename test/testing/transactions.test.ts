// The expected error codes, epochs and offsets are those of a Kafka 4.4 broker.

import { describe, expect, it } from "vitest";
import { decodeResponseFrame, encodeRequestFrame } from "kafka-wire";
import {
  AddOffsetsToTxn,
  AddPartitionsToTxn,
  ApiVersions,
  DescribeProducers,
  EndTxn,
  ErrorCode,
  Fetch,
  InitProducerId,
  ListOffsets,
  Produce,
  TxnOffsetCommit,
} from "kafka-wire/messages";
import { type BatchInit, encodePlainBatch, readBatches } from "kafka-wire/records";
import { FakeBroker, FakeCluster, type FakeClusterOptions } from "kafka-wire/testing";
import { call, send } from "./requests.ts";

const {
  NONE,
  CONCURRENT_TRANSACTIONS,
  INVALID_PRODUCER_EPOCH,
  INVALID_PRODUCER_ID_MAPPING,
  INVALID_TXN_STATE,
  OUT_OF_ORDER_SEQUENCE_NUMBER,
  PRODUCER_FENCED,
  TRANSACTION_ABORTABLE,
} = ErrorCode;
const TIMEOUT_MS = 60_000;
const FETCH = {
  maxWaitMs: 0,
  minBytes: 1,
  isolationLevel: 1,
  topics: [{
    topic: "orders",
    partitions: [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 10_000 }],
  }],
};

const createBroker = () => new FakeBroker({ topics: [{ name: "orders", partitions: 2 }] });

/** Sends the requests of a transactional producer, and returns their error codes. */
class Producer {
  broker: FakeBroker;
  readonly transactionalId: string;
  id = { producerId: -1n, producerEpoch: -1 };

  constructor(broker: FakeBroker, transactionalId = "tx") {
    this.broker = broker;
    this.transactionalId = transactionalId;
    this.init();
  }

  get #fields() {
    return { transactionalId: this.transactionalId, ...this.id };
  }

  init(version = 5): number {
    const request = { ...this.#fields, transactionTimeoutMs: TIMEOUT_MS };
    const { errorCode, producerId, producerEpoch } = call(
      this.broker,
      InitProducerId,
      request,
      version,
    );
    if (errorCode === NONE) this.id = { producerId, producerEpoch };
    return errorCode;
  }

  add(partitions = [0], version = 3): number[] {
    const { resultsByTopicV3AndBelow: [topic] } = call(this.broker, AddPartitionsToTxn, {
      v3AndBelowTransactionalId: this.transactionalId,
      v3AndBelowProducerId: this.id.producerId,
      v3AndBelowProducerEpoch: this.id.producerEpoch,
      v3AndBelowTopics: [{ name: "orders", partitions }],
    }, version);
    return topic!.resultsByPartition.map(({ partitionErrorCode }) => partitionErrorCode);
  }

  produce(baseSequence: number, version = 12, fields: Partial<BatchInit> = {}): number {
    const batch = { ...this.id, baseSequence, isTransactional: true, records: [{ timestamp: 5n }] };
    const records = encodePlainBatch({ ...batch, ...fields });
    const topicData = [{ name: "orders", partitionData: [{ index: 0, records }] }];
    const request = { transactionalId: this.transactionalId, acks: -1, timeoutMs: 1, topicData };
    return call(this.broker, Produce, request, version).responses[0]!.partitionResponses[0]!
      .errorCode;
  }

  addOffsets(): number {
    return call(this.broker, AddOffsetsToTxn, { ...this.#fields, groupId: "g" }).errorCode;
  }

  commitOffset(committedOffset: bigint, version: number): number {
    const partitions = [{ partitionIndex: 0, committedOffset, committedMetadata: null }];
    const request = { ...this.#fields, groupId: "g", topics: [{ name: "orders", partitions }] };
    return call(this.broker, TxnOffsetCommit, request, version).topics[0]!.partitions[0]!.errorCode;
  }

  end(committed: boolean, version = 5): number {
    const request = { ...this.#fields, committed };
    const { errorCode, producerId, producerEpoch } = call(this.broker, EndTxn, request, version);
    if (producerId >= 0n) this.id = { producerId, producerEpoch };
    return errorCode;
  }
}

/** Returns what a consumer sees. Each batch is shown as its kind and producer epoch. */
function consume(broker: FakeBroker, isolationLevel = 1) {
  const { responses } = call(broker, Fetch, { ...FETCH, isolationLevel }, 12);
  const { records, lastStableOffset, abortedTransactions } = responses[0]!.partitions[0]!;
  const batches = [...readBatches(records)]
    .map(({ isControl, producerEpoch }) => `${isControl ? "marker" : "data"} ${producerEpoch}`);
  return { batches, lastStableOffset, abortedTransactions };
}

describe("FakeCluster.readRecords", () => {
  it("omits the records of aborted and open transactions", async () => {
    const cluster = new FakeCluster({ brokers: 1, topics: [{ name: "orders" }] });
    const producer = new Producer(cluster.broker(1));
    for (const isCommitted of [false, true]) {
      producer.produce(0);
      producer.end(isCommitted);
    }
    producer.produce(0);
    expect(await cluster.readRecords("orders")).toMatchObject([{ offset: 2n }]);
  });
});

describe("FakeBroker InitProducerId", () => {
  const request = { transactionalId: "tx", transactionTimeoutMs: 1000 };
  it("returns a new ID to each idempotent producer", () => {
    const broker = createBroker();
    const init = () => call(broker, InitProducerId, { ...request, transactionalId: null }, 5);
    expect([init(), init()]).toMatchObject([{ producerId: 0n }, { producerId: 1n }]);
  });
  it("rejects invalid IDs and timeouts", () => {
    const errorCodes = [
      { transactionalId: "" },
      { producerId: 5n },
      { transactionTimeoutMs: 0 },
      { transactionTimeoutMs: 900_001 },
    ].map((fields) => call(createBroker(), InitProducerId, { ...request, ...fields }, 5).errorCode);
    expect(errorCodes).toEqual([42, 42, 50, 50]);
  });
  it("is served only by the coordinator", () => {
    const { brokers } = new FakeCluster({ brokers: 2 });
    const errorCodes = brokers.map((broker) => call(broker, InitProducerId, request, 5).errorCode);
    expect(errorCodes.sort()).toEqual([NONE, ErrorCode.NOT_COORDINATOR]);
  });
  it("bumps the epoch only once if a recovering producer retries", () => {
    const producer = new Producer(createBroker());
    const { id } = producer;
    producer.init();
    producer.id = id;
    expect([producer.init(), producer.id.producerEpoch]).toEqual([NONE, 1]);
  });
  it("aborts the transaction of the previous producer and fences it", () => {
    const zombie = new Producer(createBroker());
    zombie.produce(0);
    const successor = new Producer(zombie.broker);
    expect([successor.id.producerId, successor.init()]).toEqual([-1n, NONE]);
    expect(successor.id).toEqual({ producerId: 0n, producerEpoch: 2 });
    expect(consume(zombie.broker).batches).toEqual(["data 0", "marker 1"]);
    expect([...zombie.add(), zombie.addOffsets(), zombie.end(true), zombie.init()])
      .toEqual(Array(4).fill(PRODUCER_FENCED));
    expect([zombie.produce(1), zombie.commitOffset(1n, 5), zombie.end(true, 1), zombie.init(3)])
      .toEqual(Array(4).fill(INVALID_PRODUCER_EPOCH));
  });
  it("assigns a new producer ID when the epoch is exhausted", () => {
    const producer = new Producer(createBroker());
    const { transactions } = producer.broker.cluster;
    const fresh = { transactionalId: "tx", producerId: -1n, producerEpoch: -1 };
    for (let i = 1; i < 32_766; i++) {
      transactions.initProducer(fresh, {
        timeoutMs: TIMEOUT_MS,
        abortIntervalMs: 1,
        expirationMs: Infinity,
        version: 2,
      });
    }
    producer.id = fresh;
    producer.init();
    expect([producer.produce(0), producer.end(true)]).toEqual([NONE, NONE]);
    expect(producer.id).toEqual({ producerId: 1n, producerEpoch: 0 });
    expect(consume(producer.broker).batches).toEqual(["data 32766", "marker 32767"]);
  });
});

describe("FakeBroker with transaction version 1", () => {
  it("accepts records and offsets only after they were added to the transaction", () => {
    const producer = new Producer(createBroker());
    expect([producer.produce(0, 11), producer.commitOffset(1n, 4)])
      .toEqual([TRANSACTION_ABORTABLE, TRANSACTION_ABORTABLE]);
    expect([producer.produce(0, 10), producer.commitOffset(1n, 3)])
      .toEqual([INVALID_TXN_STATE, INVALID_TXN_STATE]);
    expect([...producer.add(), producer.addOffsets()]).toEqual([NONE, NONE]);
    expect([producer.produce(0, 11), producer.commitOffset(1n, 4)]).toEqual([NONE, NONE]);
  });
  it("adds no partition if one of them is unknown", () => {
    const producer = new Producer(createBroker());
    expect(producer.add([0, 9]))
      .toEqual([ErrorCode.OPERATION_NOT_ATTEMPTED, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION]);
    expect(producer.end(false, 4)).toBe(INVALID_TXN_STATE);
  });
  it("keeps the epoch, and accepts a retry only with the same outcome", () => {
    const producer = new Producer(createBroker());
    producer.add();
    producer.produce(0, 11);
    expect([producer.end(false, 4), producer.end(false, 4), producer.end(true, 4)])
      .toEqual([NONE, NONE, INVALID_TXN_STATE]);
    expect([...producer.add(), producer.produce(1, 11)]).toEqual([NONE, NONE]);
    expect(consume(producer.broker, 0).batches).toEqual(["data 0", "marker 0", "data 0"]);
  });
  it("rejects the ID of another producer", () => {
    const producer = new Producer(createBroker());
    producer.id = new Producer(producer.broker, "other").id;
    expect([...producer.add(), producer.produce(0), producer.end(true)])
      .toEqual(Array(3).fill(INVALID_PRODUCER_ID_MAPPING));
  });
});

describe("FakeBroker with transaction version 2", () => {
  it("bumps the epoch after each transaction, which restarts the sequence", () => {
    const producer = new Producer(createBroker());
    expect([producer.produce(5), producer.produce(0), producer.end(true)])
      .toEqual([OUT_OF_ORDER_SEQUENCE_NUMBER, NONE, NONE]);
    expect([producer.produce(1), producer.produce(0), producer.end(true)])
      .toEqual([OUT_OF_ORDER_SEQUENCE_NUMBER, NONE, NONE]);
    expect(consume(producer.broker).batches).toEqual(["data 0", "marker 1", "data 1", "marker 2"]);
  });
  it("can abort an empty transaction but not commit one", () => {
    const producer = new Producer(createBroker());
    expect([producer.end(true), producer.end(false)]).toEqual([INVALID_TXN_STATE, NONE]);
    expect(producer.id.producerEpoch).toBe(1);
  });
  it("accepts a retry of EndTxn with the previous epoch, but no late records", () => {
    const producer = new Producer(createBroker());
    const { id } = producer;
    producer.produce(0);
    producer.end(true);
    producer.id = id;
    expect([producer.produce(1), producer.end(false), producer.end(true)])
      .toEqual([INVALID_PRODUCER_EPOCH, INVALID_TXN_STATE, NONE]);
    expect(producer.id.producerEpoch).toBe(1);
  });
  it("applies offsets only if the transaction commits", () => {
    const producer = new Producer(createBroker());
    const getOffset = () => producer.broker.cluster.offsets.get("g", "orders", 0)?.offset;
    producer.commitOffset(3n, 5);
    expect(getOffset()).toBe(undefined);
    producer.end(true);
    producer.commitOffset(4n, 5);
    producer.end(false);
    expect(getOffset()).toBe(3n);
  });
  it("rejects a batch outside the open transaction, and markers from clients", () => {
    const producer = new Producer(createBroker());
    producer.produce(0);
    expect(producer.produce(1, 12, { isTransactional: false })).toBe(INVALID_TXN_STATE);
    expect(producer.produce(1, 12, { isControl: true })).toBe(ErrorCode.INVALID_RECORD);
  });
});

describe("FakeBroker with a read_committed consumer", () => {
  it("stops at the oldest open transaction and lists the aborted ones", () => {
    const broker = createBroker();
    const [first, second] = [new Producer(broker, "a"), new Producer(broker, "b")];
    first.produce(0);
    second.produce(0);
    second.end(false);
    expect(consume(broker)).toEqual({ batches: [], lastStableOffset: 0n, abortedTransactions: [] });
    expect(consume(broker, 0).batches.length).toBe(3);
    first.end(true);
    expect(consume(broker)).toMatchObject({
      lastStableOffset: 4n,
      abortedTransactions: [{ producerId: second.id.producerId, firstOffset: 1n }],
    });
  });
  it("hides the open transaction from ListOffsets", () => {
    const producer = new Producer(createBroker());
    producer.produce(0);
    const list = (isolationLevel: number) =>
      [-1n, 5n, -3n].map((timestamp) => {
        const topics = [{ name: "orders", partitions: [{ partitionIndex: 0, timestamp }] }];
        return call(producer.broker, ListOffsets, { replicaId: -1, isolationLevel, topics })
          .topics[0]!.partitions[0]!.offset;
      });
    expect([list(0), list(1)]).toEqual([[1n, 0n, 0n], [0n, -1n, -1n]]);
  });
  it("completes a waiting Fetch when a transaction times out, and lets its producer recover", () => {
    const producer = new Producer(createBroker());
    producer.produce(0);
    const session = producer.broker.accept();
    expect(send(session, Fetch, { ...FETCH, maxWaitMs: 2 * TIMEOUT_MS }, 12)).toEqual([]);
    expect(session.deadlineMs).toBe(TIMEOUT_MS);
    expect(session.resume(TIMEOUT_MS)).toMatchObject([{ type: "send" }]);
    expect(consume(producer.broker).abortedTransactions).toMatchObject([{ firstOffset: 0n }]);
    expect([producer.produce(1), producer.end(true, 4), producer.end(true), producer.init()])
      .toEqual([INVALID_PRODUCER_EPOCH, PRODUCER_FENCED, INVALID_TXN_STATE, NONE]);
    expect(producer.id.producerEpoch).toBe(1);
  });
  it("aborts a transaction that has timed out only at the next periodic check", () => {
    const configs = { "transaction.abort.timed.out.transaction.cleanup.interval.ms": "25000" };
    const producer = new Producer(new FakeBroker({ topics: [{ name: "orders" }], configs }));
    const { transactions } = producer.broker.cluster;
    producer.produce(0);
    transactions.expire(74_999);
    expect(producer.produce(1)).toBe(NONE);
    transactions.expire(75_000);
    expect(producer.produce(2)).toBe(INVALID_PRODUCER_EPOCH);
  });
});

describe("A transaction that has ended", () => {
  it("does not time out later", () => {
    const producer = new Producer(createBroker());
    producer.produce(0);
    producer.end(true);
    producer.broker.cluster.transactions.expire(TIMEOUT_MS);
    expect(producer.produce(0)).toBe(NONE);
  });

  it("does not pass its partitions on to the next one", () => {
    const producer = new Producer(createBroker());
    producer.add([0]);
    producer.end(true, 4);
    producer.add([1]);
    expect(producer.produce(0, 11)).toBe(TRANSACTION_ABORTABLE);
  });
});

describe("A transaction while the cluster changes", () => {
  const topics = [{ name: "orders", assignments: [[1, 2]] }];

  it("survives the loss of its leader and coordinator, and stores a retried batch once", async () => {
    const cluster = new FakeCluster({ brokers: 2, topics });
    cluster.stop(2);
    const producer = new Producer(cluster.broker(1));
    expect(producer.produce(0)).toBe(NONE);
    cluster.start(2);
    cluster.stop(1);
    producer.broker = cluster.broker(2);
    expect([producer.produce(0), producer.produce(1), producer.end(true)]).toEqual([0, 0, 0]);
    expect(await cluster.readRecords("orders")).toMatchObject([{ offset: 0n }, { offset: 1n }]);
  });

  it("stays hidden if its first records are deleted before it aborts", async () => {
    const cluster = new FakeCluster({ brokers: 1, topics: [{ name: "orders" }] });
    const { log } = cluster.topic("orders")!.partitions[0]!;
    const producer = new Producer(cluster.broker(1));
    for (const sequence of [0, 1, 2]) producer.produce(sequence);
    cluster.appendRecords("orders", ["plain"]);
    log.deleteBefore(1n);
    expect(log.lastStableOffset).toBe(1n);
    producer.end(false);
    log.deleteBefore(2n);
    expect(await cluster.readRecords("orders")).toMatchObject([{ value: "plain" }]);
  });

  it("leaves no marker or offset in a topic that was deleted and created again", () => {
    const broker = createBroker();
    const producer = new Producer(broker);
    expect([producer.produce(0), producer.commitOffset(1n, 5)]).toEqual([NONE, NONE]);
    broker.cluster.deleteTopic("orders");
    broker.cluster.createTopic({ name: "orders" });
    expect(producer.end(true)).toBe(NONE);
    expect(consume(broker, 0).batches).toEqual([]);
    expect(broker.cluster.offsets.list("g")).toEqual([]);
  });
});

describe("The transaction version of a cluster", () => {
  const create = (options: FakeClusterOptions) =>
    new FakeCluster({ brokers: 1, topics: [{ name: "orders" }], ...options }).broker(1);

  it("is finalized in ApiVersions, and follows the API versions by default", () => {
    const getLevel = (options: FakeClusterOptions) =>
      call(create(options), ApiVersions, { clientSoftwareName: "a", clientSoftwareVersion: "1" })
        .finalizedFeatures.find(({ name }) => name === "transaction.version")?.maxVersionLevel;
    expect([getLevel({}), getLevel({ transactionVersion: 1 })]).toEqual([2, 1]);
    expect(getLevel({ transactionVersion: 0 })).toBeUndefined();
    expect(getLevel({ versions: { EndTxn: { max: 4 } } })).toBeUndefined();
  });

  for (const [transactionVersion, recovery] of [[1, PRODUCER_FENCED], [2, NONE]] as const) {
    it(`decides whether a producer recovers from the coordinator's abort, at ${transactionVersion}`, () => {
      const ongoing = new Producer(create({ transactionVersion }));
      ongoing.add();
      expect([ongoing.init(), ongoing.init()]).toEqual([CONCURRENT_TRANSACTIONS, recovery]);
      const expired = new Producer(create({ transactionVersion }));
      expired.add();
      expired.broker.cluster.transactions.expire(TIMEOUT_MS);
      expect(expired.init()).toBe(recovery);
    });
  }
});

describe("A transaction in a faulty cluster", () => {
  const createCluster = () => new FakeCluster({ brokers: 1, topics: [{ name: "orders" }] });

  it("is committed by requests that take effect and then fail", () => {
    const cluster = createCluster();
    const producer = new Producer(cluster.broker(1));
    const errorCode = ErrorCode.COORDINATOR_NOT_AVAILABLE;
    for (const api of ["InitProducerId", "TxnOffsetCommit", "EndTxn"]) {
      cluster.injectFault({ kind: "error", api, errorCode, applied: true });
    }
    expect([producer.init(), producer.init(), producer.id.producerEpoch]).toEqual([
      errorCode,
      NONE,
      1,
    ]);
    expect([producer.commitOffset(3n, 5), producer.end(true)]).toEqual([errorCode, errorCode]);
    expect([producer.id.producerEpoch, cluster.offsets.get("g", "orders", 0)?.offset]).toEqual([
      1,
      3n,
    ]);
    expect([producer.end(true), producer.id.producerEpoch]).toEqual([NONE, 2]);
  });

  it("is open again if its marker is truncated", () => {
    const cluster = createCluster();
    const producer = new Producer(cluster.broker(1));
    for (let i = 0; i < 2; i++) {
      producer.produce(0);
      producer.end(false);
    }
    cluster.truncate("orders", 0, 3n);
    expect(consume(producer.broker))
      .toMatchObject({ lastStableOffset: 2n, abortedTransactions: [{ firstOffset: 0n }] });
  });

  it("keeps its producer from expiring", () => {
    const cluster = createCluster();
    const producer = new Producer(cluster.broker(1));
    producer.produce(0);
    cluster.expireProducers("orders", 0);
    expect(producer.produce(1)).toBe(NONE);
  });
});

describe("The configs of a FakeBroker", () => {
  const create = (configs: Record<string, string>) =>
    new FakeBroker({ configs, topics: [{ name: "orders" }] });

  it("limit the timeout of a transaction", () => {
    expect(new Producer(create({ "transaction.max.timeout.ms": "1000" })).init()).toBe(
      ErrorCode.INVALID_TRANSACTION_TIMEOUT,
    );
  });

  it("turn off the verification of partitions", () => {
    const producer = new Producer(create({ "transaction.partition.verification.enable": "false" }));
    expect(producer.produce(0, 11)).toBe(NONE);
  });

  it("expire an idle transactional ID, but not an ongoing transaction", () => {
    const broker = create({ "transactional.id.expiration.ms": "1000" });
    const [idle, busy] = [new Producer(broker, "idle"), new Producer(broker, "busy")];
    busy.add();
    broker.cluster.transactions.expire(1000);
    expect([idle.add(), busy.add()]).toEqual([[INVALID_PRODUCER_ID_MAPPING], [NONE]]);
  });

  it("expire an idle producer", () => {
    const broker = create({ "producer.id.expiration.ms": "1000" });
    new Producer(broker).produce(0, 12, { isTransactional: false });
    const request = { topics: [{ name: "orders", partitionIndexes: [0] }] };
    const countProducers = (nowMs: number) => {
      const [action] = broker.accept().receive(
        encodeRequestFrame(DescribeProducers, { correlationId: 1 }, request, 0),
        nowMs,
      );
      const { topics } =
        decodeResponseFrame(DescribeProducers, (action as { bytes: Uint8Array }).bytes, 0).body;
      return topics[0]!.partitions[0]!.activeProducers.length;
    };
    expect([countProducers(999), countProducers(1000)]).toEqual([1, 0]);
  });
});
