import { expect } from "vitest";
import { OffsetSpec } from "../../../codec/protocol/enums.ts";
import { DeleteRecords } from "../../../codec/protocol/messages/delete-records.ts";
import { Fetch } from "../../../codec/protocol/messages/fetch.ts";
import { InitProducerId } from "../../../codec/protocol/messages/init-producer-id.ts";
import { ListOffsets } from "../../../codec/protocol/messages/list-offsets.ts";
import { OffsetForLeaderEpoch } from "../../../codec/protocol/messages/offset-for-leader-epoch.ts";
import { Produce } from "../../../codec/protocol/messages/produce.ts";
import { encodeBatch } from "../../../codec/protocol/records/mod.ts";
import { encodeLegacyMessage } from "../../support/legacy_message.ts";
import { storedZstd } from "../stored_zstd.ts";
import { listVersions, type Scenarios } from "./side.ts";
import { createBatch, FIRST_TIMESTAMP, Topic } from "./helpers/topic.ts";

export const recordScenarios: Scenarios = {
  async "compares the last fetched epoch with the log"(side) {
    const topic = await Topic.create(side);
    await topic.produce(createBatch(2));
    for (const fetchOffset of [1n, 2n, 3n]) await topic.fetch({ fetchOffset, lastFetchedEpoch: 0 });
    await side.fails("OFFSET_OUT_OF_RANGE", topic.fetch({ fetchOffset: 1n, lastFetchedEpoch: 1 }));
  },

  async "produces and fetches in every version"(side) {
    const topic = await Topic.create(side);
    const unknown = Topic.unknown(side);
    const findError = (version: number) =>
      version < 13 ? "UNKNOWN_TOPIC_OR_PARTITION" : "UNKNOWN_TOPIC_ID";
    for (const version of listVersions(Produce)) {
      await topic.produce(createBatch(2), {}, version);
      await side.fails(findError(version), unknown.produce(createBatch(), {}, version));
      const missing = topic.produce(createBatch(), { index: 1 }, version);
      await side.fails("UNKNOWN_TOPIC_OR_PARTITION", missing);
    }
    for (const version of listVersions(Fetch)) {
      await topic.fetch({ fetchOffset: 19n }, version);
      await topic.fetch({ fetchOffset: 22n }, version);
      await side.fails("OFFSET_OUT_OF_RANGE", topic.fetch({ fetchOffset: 23n }, version));
      await side.fails("UNKNOWN_TOPIC_OR_PARTITION", topic.fetch({ partition: 1 }, version));
      await side.fails(findError(version), unknown.fetch({}, version));
    }
    await side.fails("OFFSET_OUT_OF_RANGE", topic.fetch({ fetchOffset: -1n }));
    await side.fails("UNKNOWN_LEADER_EPOCH", topic.fetch({ currentLeaderEpoch: 1 }));
    await side.fails("FETCH_SESSION_ID_NOT_FOUND", topic.fetch({ sessionId: 1, sessionEpoch: 1 }));
  },

  async "limits the size of a fetch and waits for records"(side) {
    const topic = await Topic.create(side, 2);
    for (const index of [0, 0, 1]) await topic.produce(createBatch(3), { index });
    const { length } = createBatch(3);
    const partitions = [0, 1]
      .map((partition) => ({ partition, fetchOffset: 0n, partitionMaxBytes: 10_000 }));
    const topics = [{ topic: topic.name, topicId: topic.topicId, partitions }];
    for (const maxBytes of [0, 1, length + 30, 2 * length, 2 * length + 30, 3 * length]) {
      await topic.fetch({ partitionMaxBytes: maxBytes });
      await topic.fetch({ topics, maxBytes });
    }
    const short = partitions.map((partition) => ({ ...partition, partitionMaxBytes: 1 }));
    await topic.fetch({ topics: [{ ...topics[0]!, partitions: short }] });
    await topic.fetch({ minBytes: 10_000, maxWaitMs: 20 });
    await Promise.all([
      topic.fetch({ fetchOffset: 6n, maxWaitMs: 60_000 }),
      topic.produce(createBatch()),
    ]);
  },

  async "rejects invalid batches"(side) {
    const topic = await Topic.create(side);
    const corrupt = createBatch();
    corrupt[corrupt.length - 2]! ^= 1;
    const large = [{ timestamp: FIRST_TIMESTAMP, value: new Uint8Array(1_048_588) }];
    const twoBatches = Uint8Array.of(...createBatch(), ...createBatch());
    await side.fails("CORRUPT_MESSAGE", topic.produce(corrupt));
    await side.fails("MESSAGE_TOO_LARGE", topic.produce(createBatch(1, { records: large })));
    await side.fails("INVALID_REQUIRED_ACKS", topic.produce(createBatch(), { acks: 2 }));
    for (
      const batch of [
        new Uint8Array(0),
        twoBatches,
        createBatch().subarray(0, 65),
        encodeLegacyMessage(1, Uint8Array.of(0)),
        createBatch(1, { baseOffset: 5n }),
        createBatch(1, { lastOffset: 5n }),
        createBatch(1, { isControl: true }),
        createBatch(1, { producerId: 1n << 40n, producerEpoch: 0 }),
      ]
    ) await side.fails("INVALID_RECORD", topic.produce(batch));
    await topic.fetch();
  },

  async "stores compressed batches"(side) {
    const topic = await Topic.create(side);
    const records = [{ timestamp: FIRST_TIMESTAMP, value: new Uint8Array(100) }];
    for (const codec of ["gzip", "snappy", "lz4", "zstd"] as const) {
      const batch = await encodeBatch({ codec, records }, { compressors: { zstd: storedZstd } });
      const error = codec === "zstd" ? "UNSUPPORTED_COMPRESSION_TYPE" : [];
      await side.fails(error, topic.produce(batch, {}, 6));
      await topic.produce(batch);
    }
    await topic.fetch();
  },

  async "detects duplicate and out-of-order sequences"(side) {
    const topic = await Topic.create(side, 2);
    const { producerId } = await side.call(InitProducerId, { transactionalId: null }, 5);
    const produce = (producerEpoch: number, baseSequence: number, count = 1, index = 0) =>
      topic.produce(createBatch(count, { producerId, producerEpoch, baseSequence }), { index });
    const outOfOrder = "OUT_OF_ORDER_SEQUENCE_NUMBER";
    await produce(0, 0, 2);
    const duplicate = await produce(0, 0, 2);
    expect(duplicate.responses[0]!.partitionResponses[0]!.baseOffset).toBe(0n);
    await side.fails(outOfOrder, produce(0, 0, 1));
    await side.fails(outOfOrder, produce(0, 3));
    // A broker remembers the last five batches.
    for (const sequence of [2, 3, 4, 5, 6, 2]) await produce(0, sequence);
    await side.fails(outOfOrder, produce(0, 0, 2));
    await side.fails(outOfOrder, produce(1, 7));
    await produce(1, 0);
    await side.fails("INVALID_PRODUCER_EPOCH", produce(0, 7));
    await topic.fetch();
    await topic.deleteRecords(-1n);
    await produce(1, 0);
    await side.fails(outOfOrder, produce(1, 5));

    // A producer that the partition does not know can start anywhere, and sequences wrap around.
    await produce(0, 2 ** 31 - 1, 2, 1);
    await produce(0, 1, 1, 1);
    await topic.fetch({ partition: 1 });
  },

  async "lists offsets in every version"(side) {
    const topic = await Topic.create(side);
    const timestamps = [...Object.values(OffsetSpec), FIRST_TIMESTAMP + 5n, FIRST_TIMESTAMP + 99n];
    for (const timestamp of timestamps) await topic.listOffset(timestamp);
    await topic.produce(createBatch(3));
    await topic.produce(createBatch(2));
    const firstVersions = new Map<bigint, number>([
      [OffsetSpec.MAX_TIMESTAMP, 7],
      [OffsetSpec.EARLIEST_LOCAL, 8],
      [OffsetSpec.LATEST_TIERED, 9],
      [OffsetSpec.EARLIEST_PENDING_UPLOAD, 11],
    ]);
    for (const version of listVersions(ListOffsets)) {
      for (const timestamp of timestamps) {
        const error = version < (firstVersions.get(timestamp) ?? 0) ? "UNSUPPORTED_VERSION" : [];
        await side.fails(error, topic.listOffset(timestamp, {}, version));
      }
    }
    await side.fails("UNSUPPORTED_VERSION", topic.listOffset(-99n));
    await side.fails("UNKNOWN_LEADER_EPOCH", topic.listOffset(0n, { currentLeaderEpoch: 1 }));
    await side.fails("UNKNOWN_TOPIC_OR_PARTITION", topic.listOffset(0n, { partitionIndex: 1 }));
    await side.fails("UNKNOWN_TOPIC_OR_PARTITION", Topic.unknown(side).listOffset(0n));
  },

  async "deletes records in every version"(side) {
    const topic = await Topic.create(side);
    await topic.produce(createBatch(2));
    await topic.produce(createBatch(3));
    for (const version of listVersions(DeleteRecords)) {
      const offset = BigInt(version + 1);
      await topic.deleteRecords(offset, version);
      await side.fails("OFFSET_OUT_OF_RANGE", topic.fetch({ fetchOffset: offset - 1n }));
      await topic.fetch({ fetchOffset: offset });
      await topic.listOffset(OffsetSpec.EARLIEST);
      await topic.listOffset(FIRST_TIMESTAMP);
    }
    await topic.deleteRecords(1n);
    await side.fails("OFFSET_OUT_OF_RANGE", topic.deleteRecords(6n));
    await side.fails("OFFSET_OUT_OF_RANGE", topic.deleteRecords(-2n));
    await side.fails("UNKNOWN_TOPIC_OR_PARTITION", Topic.unknown(side).deleteRecords(0n));
    await topic.deleteRecords(-1n);
    await topic.fetch({ fetchOffset: 5n });
    await topic.produce(createBatch());
  },

  async "finds the end of a leader epoch in every version"(side) {
    const topic = await Topic.create(side);
    const find = (version: number, leaderEpoch: number, fields = {}) => {
      const topics = [{
        topic: topic.name,
        partitions: [{ partition: 0, leaderEpoch, ...fields }],
      }];
      return side.call(OffsetForLeaderEpoch, { topics }, version);
    };
    for (const version of listVersions(OffsetForLeaderEpoch)) {
      for (const leaderEpoch of [-1, 0, 1]) await find(version, leaderEpoch);
      await side.fails("UNKNOWN_LEADER_EPOCH", find(version, 0, { currentLeaderEpoch: 1 }));
      await side.fails("UNKNOWN_TOPIC_OR_PARTITION", find(version, 0, { partition: 1 }));
      await topic.produce(createBatch());
    }
  },
};
