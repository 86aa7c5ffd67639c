import { expect } from "vitest";
import { IsolationLevel, OffsetSpec } from "../../../codec/protocol/enums.ts";
import { AddOffsetsToTxn } from "../../../codec/protocol/messages/add-offsets-to-txn.ts";
import { AddPartitionsToTxn } from "../../../codec/protocol/messages/add-partitions-to-txn.ts";
import { EndTxn } from "../../../codec/protocol/messages/end-txn.ts";
import { Fetch } from "../../../codec/protocol/messages/fetch.ts";
import { InitProducerId } from "../../../codec/protocol/messages/init-producer-id.ts";
import { OffsetDelete } from "../../../codec/protocol/messages/offset-delete.ts";
import { OffsetFetch } from "../../../codec/protocol/messages/offset-fetch.ts";
import { Produce } from "../../../codec/protocol/messages/produce.ts";
import { TxnOffsetCommit } from "../../../codec/protocol/messages/txn-offset-commit.ts";
import { ClassicGroup } from "./helpers/classic_group.ts";
import { Producer } from "./helpers/producer.ts";
import { listVersions, type Scenarios } from "./side.ts";
import { createBatch, FIRST_TIMESTAMP, Topic } from "./helpers/topic.ts";

const READ_COMMITTED = { isolationLevel: IsolationLevel.READ_COMMITTED };
const NEW_PRODUCER = { producerId: -1n, producerEpoch: -1 };

/** Returns the scenarios that apply to both transaction protocols (KIP-890). */
function createScenarios(protocol: 1 | 2): Scenarios {
  /** Protocol 2 bumps the epoch after every transaction, which resets the sequence numbers. */
  const nextSequence = (sent: number) => protocol === 1 ? sent : 0;
  return {
    async [`commits and aborts with transaction version ${protocol}`](side) {
      const topic = await Topic.create(side, 2);
      const producer = await Producer.start(side, topic, protocol);
      await producer.send(0);
      await producer.send(0, 1);
      await topic.produce(createBatch());
      await topic.fetch();
      await topic.fetch(READ_COMMITTED);
      await topic.fetch({ ...READ_COMMITTED, fetchOffset: 1n });
      for (const timestamp of [OffsetSpec.LATEST, OffsetSpec.MAX_TIMESTAMP, FIRST_TIMESTAMP]) {
        await topic.listOffset(timestamp, READ_COMMITTED);
      }
      await producer.end("commit");
      await producer.send(nextSequence(1));
      await producer.end("abort");

      const { responses } = await topic.fetch(READ_COMMITTED);
      expect(responses[0]!.partitions).toMatchObject([
        { lastStableOffset: 5n, abortedTransactions: [{ firstOffset: 3n }] },
      ]);
      await topic.fetch({ ...READ_COMMITTED, partition: 1 });
      await topic.listOffset(OffsetSpec.LATEST, READ_COMMITTED);
      for (const version of listVersions(Fetch)) await topic.fetch(READ_COMMITTED, version);
    },

    async [`lists interleaved aborted transactions with transaction version ${protocol}`](side) {
      const topic = await Topic.create(side);
      const first = await Producer.start(side, topic, protocol, "first");
      const second = await Producer.start(side, topic, protocol, "second");
      await first.send(0);
      await second.send(0);
      await first.send(1);
      await second.end("abort");
      await topic.fetch(READ_COMMITTED);
      await second.send(nextSequence(1));
      await first.end("abort");
      await topic.fetch(READ_COMMITTED);
      await second.end("commit");
      for (let fetchOffset = 0n; fetchOffset <= 7n; fetchOffset++) {
        await topic.fetch({ ...READ_COMMITTED, fetchOffset });
      }
      await first.send(nextSequence(2));
      await topic.produce(createBatch());
      await topic.deleteRecords(8n);
      await topic.fetch({ ...READ_COMMITTED, fetchOffset: 8n });
      await first.end("abort");
      await topic.fetch({ ...READ_COMMITTED, fetchOffset: 8n });
    },

    async [`fences a producer with transaction version ${protocol}`](side) {
      const topic = await Topic.create(side, 2);
      const zombie = await Producer.start(side, topic, protocol);
      await zombie.send(0);
      const successor = await Producer.start(side, topic, protocol);
      await side.fails("INVALID_PRODUCER_EPOCH", zombie.produce(1));
      await side.fails("INVALID_PRODUCER_EPOCH", zombie.produce(0, 1));
      await side.fails("INVALID_PRODUCER_EPOCH", zombie.commitOffset(1n));
      await side.fails("PRODUCER_FENCED", zombie.addPartitions());
      await side.fails("PRODUCER_FENCED", zombie.addOffsets());
      await side.fails("PRODUCER_FENCED", zombie.end("commit"));
      await side.fails("PRODUCER_FENCED", zombie.end("abort"));
      await side.fails("PRODUCER_FENCED", zombie.init());
      await successor.send(0);
      await successor.end("commit");
      // Even a fenced producer's InitProducerId aborts the transaction in progress.
      await successor.send(nextSequence(1));
      await side.fails("PRODUCER_FENCED", zombie.init());
      await successor.waitForMarkers();
      await topic.fetch(READ_COMMITTED);
    },

    async [`checks sequences in a transaction with transaction version ${protocol}`](side) {
      const topic = await Topic.create(side, 2);
      const producer = await Producer.start(side, topic, protocol);
      await producer.send(0);
      await producer.produce(0);
      await side.fails("OUT_OF_ORDER_SEQUENCE_NUMBER", producer.produce(2));
      const outside = createBatch(1, { ...producer.id, baseSequence: 1 });
      await side.fails("INVALID_TXN_STATE", topic.produce(outside));
      if (protocol === 1) await producer.send(5, 1);
      else await side.fails("OUT_OF_ORDER_SEQUENCE_NUMBER", producer.produce(5, 1));
      const late = producer.copy();
      await producer.end("commit");
      const error = protocol === 1 ? "TRANSACTION_ABORTABLE" : "INVALID_PRODUCER_EPOCH";
      await side.fails(error, late.produce(1));
      if (protocol === 1) await producer.addPartitions();
      await side.fails("OUT_OF_ORDER_SEQUENCE_NUMBER", producer.produce(7));
      await topic.fetch();
      await topic.fetch({ partition: 1 });
    },

    async [`handles a repeated EndTxn with transaction version ${protocol}`](side) {
      const topic = await Topic.create(side);
      const producer = await Producer.start(side, topic, protocol);
      await side.fails("INVALID_TXN_STATE", producer.end("commit"));
      await side.fails(protocol === 1 ? "INVALID_TXN_STATE" : [], producer.end("abort"));
      let sent = 0;
      for (const [outcome, opposite] of [["commit", "abort"], ["abort", "commit"]] as const) {
        await producer.send(nextSequence(sent++));
        const before = producer.copy();
        await producer.end(outcome);
        await before.copy().end(outcome);
        await side.fails("INVALID_TXN_STATE", before.end(opposite));
      }
      await side.fails("INVALID_TXN_STATE", producer.end("commit"));
      await producer.end("abort");
      await topic.fetch(READ_COMMITTED);
    },

    async [`recovers by bumping the epoch with transaction version ${protocol}`](side) {
      const topic = await Topic.create(side);
      const producer = await Producer.start(side, topic, protocol);
      const first = producer.copy();
      await producer.init();
      await first.copy().init(); // A retry gets the same epoch (KIP-360).
      await producer.init();
      await side.fails("PRODUCER_FENCED", first.init());
      await producer.send(0);
      await producer.end("abort");
      await producer.init();
      await producer.send(0);
      await producer.init();
      await topic.fetch(READ_COMMITTED);
    },

    async [`aborts after the timeout with transaction version ${protocol}`](side) {
      const topic = await Topic.create(side);
      const producer = new Producer(side, topic, protocol, side.name("txn"));
      await producer.init(5, 1);
      await producer.addPartitions();
      await topic.fetch({ maxWaitMs: 60_000 }); // The marker ends the wait.
      await producer.waitForMarkers();
      await side.fails("INVALID_PRODUCER_EPOCH", producer.produce(0));
      await side.fails("PRODUCER_FENCED", producer.addPartitions());
      const isV1 = protocol === 1;
      await side.fails(
        isV1 ? "PRODUCER_FENCED" : "INVALID_TXN_STATE",
        producer.copy().end("commit"),
      );
      await side.fails(isV1 ? "PRODUCER_FENCED" : [], producer.copy().end("abort"));
      await producer.init();
    },

    async [`commits offsets with transaction version ${protocol}`](side) {
      const topic = await Topic.create(side, 2);
      const producer = await Producer.start(side, topic, protocol);
      for (const [offset, outcome] of [[1n, "commit"], [2n, "abort"]] as const) {
        if (protocol === 1) await producer.addOffsets();
        await producer.commitOffset(offset);
        await topic.fetchOffsets();
        await side.fails("UNSTABLE_OFFSET_COMMIT", topic.fetchOffsets({ requireStable: true }));
        await side.fails("UNSTABLE_OFFSET_COMMIT", topic.fetchOffsets({ requireStable: true }, 7));
        await producer.end(outcome);
        const { groups } = await topic.fetchOffsets({ requireStable: true });
        expect(groups[0]!.topics[0]!.partitions[0]!.committedOffset).toBe(1n);
      }
      // The offset that was written last wins, not the one that was committed last.
      if (protocol === 1) await producer.addOffsets();
      await producer.commitOffset(3n);
      await topic.commitOffset(4n);
      await producer.end("commit");
      await topic.fetchOffsets();
    },
  };
}

export const transactionScenarios: Scenarios = {
  ...createScenarios(1),
  ...createScenarios(2),

  async "initializes producers in every version"(side) {
    const topic = Topic.unknown(side);
    const producer = new Producer(side, topic, 1, side.name("txn"));
    for (const version of listVersions(InitProducerId)) {
      await side.call(InitProducerId, { transactionalId: null }, version);
      await producer.copy().init(version);
    }
    await side.fails("INVALID_TRANSACTION_TIMEOUT", producer.init(5, 0));
    await side.fails("INVALID_TRANSACTION_TIMEOUT", producer.init(5, 900_001));
    await side.fails("INVALID_REQUEST", new Producer(side, topic, 1, "").init());
    await side.fails("INVALID_REQUEST", producer.copy({ producerEpoch: 0 }).init());
    await producer.init();
    await side.fails("INVALID_PRODUCER_EPOCH", producer.copy({ producerEpoch: 0 }).init(3));
    await side.fails("PRODUCER_FENCED", producer.copy({ producerEpoch: 99 }).init(4));
    await side.fails("PRODUCER_FENCED", producer.copy({ producerId: 1n << 40n }).init());
    await side.call(InitProducerId, { transactionalId: null, ...producer.id }, 5);
    await side.call(InitProducerId, {
      transactionalId: side.name("other"),
      transactionTimeoutMs: 1000,
      ...producer.id,
    }, 5);
  },

  async "rejects other epochs in every state of a transaction"(side) {
    const topic = await Topic.create(side);
    const producer = await Producer.start(side, topic, 2);
    await producer.init();
    await producer.init();
    async function sendWithOtherEpochs() {
      for (const distance of [-2, 1]) {
        const other = producer.copy({ producerEpoch: producer.id.producerEpoch + distance });
        await side.fails("PRODUCER_FENCED", other.addPartitions());
        await side.fails("INVALID_PRODUCER_EPOCH", other.produce(0));
        for (const version of [4, 5]) {
          await side.fails("PRODUCER_FENCED", other.end("abort", version));
        }
      }
    }
    await sendWithOtherEpochs();
    await producer.send(0);
    await sendWithOtherEpochs();
    const previous = producer.copy();
    await producer.end("commit");
    await sendWithOtherEpochs();
    await side.fails("PRODUCER_FENCED", previous.end("commit", 4));
    await previous.copy().init();
    await producer.send(0);
    await side.fails("PRODUCER_FENCED", previous.end("commit"));
    await producer.end("abort");
    await producer.copy(NEW_PRODUCER).init();
    await side.fails("PRODUCER_FENCED", producer.end("abort"));
    await topic.fetch(READ_COMMITTED);
  },

  async "ends a transaction whose topic or offsets were deleted"(side) {
    const topic = await Topic.create(side);
    const producer = await Producer.start(side, topic, 2);
    await producer.commitOffset(1n);
    await side.call(OffsetFetch, {
      groups: [{ groupId: side.name("group"), topics: null }],
      requireStable: true,
    });
    await side.call(OffsetDelete, {
      groupId: side.name("group"),
      topics: [{ name: topic.name, partitions: [{ partitionIndex: 0 }] }],
    });
    await topic.fetchOffsets({ requireStable: true });
    await producer.end("commit");
    await topic.fetchOffsets();
    await producer.send(0);
    await topic.delete();
    await producer.end("commit");
  },

  async "runs a transaction in every version"(side) {
    const topic = await Topic.create(side, 2);
    const producer = await Producer.start(side, topic, 1);
    for (const version of listVersions(EndTxn)) {
      await producer.addPartitions([0, 1], Math.min(version, 3));
      await producer.addOffsets(Math.min(version, AddOffsetsToTxn.maxVersion));
      await producer.commitOffset(BigInt(version), {}, version);
      await producer.produce(version, 0, version + 7);
      await producer.end("commit", version);
      await topic.fetchOffsets();
    }
    await topic.fetch(READ_COMMITTED);
    await topic.fetch({ ...READ_COMMITTED, partition: 1 });
  },

  async "reports a fenced producer in every version"(side) {
    const topic = await Topic.create(side);
    const zombie = await Producer.start(side, topic, 1);
    await zombie.copy(NEW_PRODUCER).init();
    for (const version of [0, 1, 2, 3]) {
      const error = version < 2 ? "INVALID_PRODUCER_EPOCH" : "PRODUCER_FENCED";
      await side.fails(error, zombie.addPartitions([0], version));
      await side.fails(error, zombie.addOffsets(version));
      await side.fails(error, zombie.end("commit", version));
    }
    for (const version of listVersions(TxnOffsetCommit)) {
      await side.fails("INVALID_PRODUCER_EPOCH", zombie.commitOffset(1n, {}, version));
    }
    for (const version of listVersions(Produce)) {
      await side.fails("INVALID_PRODUCER_EPOCH", zombie.produce(0, 0, version));
    }
  },

  async "rejects unknown transactional IDs and producer IDs"(side) {
    const topic = await Topic.create(side);
    const known = await Producer.start(side, topic, 1);
    const unknown = new Producer(side, topic, 1, side.name("unknown"));
    const empty = new Producer(side, topic, 1, "");
    unknown.id = empty.id = known.id;
    const error = "INVALID_PRODUCER_ID_MAPPING";
    for (const producer of [unknown, known.copy({ producerId: 1n << 40n })]) {
      await side.fails(error, producer.addPartitions());
      await side.fails(error, producer.addOffsets());
      for (const version of [4, 5]) await side.fails(error, producer.end("abort", version));
      for (const version of [11, 12]) await side.fails(error, producer.produce(0, 0, version));
      for (const version of [4, 5]) await side.fails(error, producer.commitOffset(1n, {}, version));
    }
    await side.fails("INVALID_REQUEST", empty.addPartitions());
    await side.fails("INVALID_REQUEST", empty.addOffsets());
    await side.fails("INVALID_REQUEST", empty.end("abort"));
    const batch = createBatch(1, { ...known.id, baseSequence: 0, isTransactional: true });
    await side.fails("TRANSACTIONAL_ID_AUTHORIZATION_FAILED", topic.produce(batch));
  },

  async "rejects writes that were not added to the transaction"(side) {
    const topic = await Topic.create(side, 2);
    const producer = await Producer.start(side, topic, 1);
    await side.fails(
      ["OPERATION_NOT_ATTEMPTED", "UNKNOWN_TOPIC_OR_PARTITION"],
      producer.addPartitions([0, 9]),
    );
    await side.fails("INVALID_TXN_STATE", producer.produce(0, 0, 10));
    await side.fails("TRANSACTION_ABORTABLE", producer.produce(0, 0, 11));
    await producer.addPartitions([1]);
    await side.fails("TRANSACTION_ABORTABLE", producer.produce(0, 0, 11));
    await side.fails("INVALID_TXN_STATE", producer.commitOffset(1n, {}, 3));
    await side.fails("TRANSACTION_ABORTABLE", producer.commitOffset(1n, {}, 4));

    // Brokers use the later versions to verify or add partitions for their clients.
    const { transactionalId, id } = producer;
    const add = (partitions: number[], verifyOnly: boolean, version: number) => {
      const topics = [{ name: topic.name, partitions }];
      const transactions = [{ transactionalId, ...id, verifyOnly, topics }];
      return side.call(AddPartitionsToTxn, { transactions }, version);
    };
    await side.fails("TRANSACTION_ABORTABLE", add([0, 1], true, 4));
    await side.fails("TRANSACTION_ABORTABLE", add([0, 1], true, 5));
    await add([0], false, 4);
    await add([0, 1], true, 5);
  },

  async "validates the group member of a transactional offset commit"(side) {
    const topic = await Topic.create(side);
    const producer = await Producer.start(side, topic, 2);
    const commit = (memberId: string, generationIdOrMemberEpoch: number, version: number) =>
      producer.commitOffset(1n, { memberId, generationIdOrMemberEpoch }, version);
    await side.fails("ILLEGAL_GENERATION", commit("unknown", 1, 5));
    await side.fails("GROUP_ID_NOT_FOUND", commit("unknown", 1, 6));
    const group = new ClassicGroup(side, topic);
    const { memberId } = await group.join({ groupInstanceId: "instance" });
    await commit(memberId, 1, 6);
    await group.sync(memberId, 1);
    for (const version of [5, 6]) {
      await commit(memberId, 1, version);
      await commit("", -1, version);
      await side.fails("ILLEGAL_GENERATION", commit(memberId, 2, version));
      await side.fails("UNKNOWN_MEMBER_ID", commit("unknown", 1, version));
    }
    const impostor = { memberId: "old", groupInstanceId: "instance", generationIdOrMemberEpoch: 1 };
    await side.fails("FENCED_INSTANCE_ID", producer.commitOffset(1n, impostor));
    const topics = Topic.unknown(side).toOffsets(1n);
    await side.fails("UNKNOWN_TOPIC_OR_PARTITION", producer.commitOffset(1n, { topics }, 5));
    await side.fails("UNKNOWN_TOPIC_ID", producer.commitOffset(1n, { topics }, 6));
    const large = { topics: topic.toOffsets(1n, 0, "x".repeat(4097)) };
    await side.fails("OFFSET_METADATA_TOO_LARGE", producer.commitOffset(1n, large));
  },
};
