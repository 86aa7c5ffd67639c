// Scenarios for the effects of topic configs on records.

import { gzipSync } from "node:zlib";
import { expect } from "vitest";
import { CoordinatorType, IsolationLevel, OffsetSpec } from "../../../codec/protocol/enums.ts";
import { CreateTopics } from "../../../codec/protocol/messages/create-topics.ts";
import { DeleteTopics } from "../../../codec/protocol/messages/delete-topics.ts";
import { DescribeTopicPartitions } from "../../../codec/protocol/messages/describe-topic-partitions.ts";
import { Fetch } from "../../../codec/protocol/messages/fetch.ts";
import { Metadata } from "../../../codec/protocol/messages/metadata.ts";
import { Produce } from "../../../codec/protocol/messages/produce.ts";
import {
  type BatchInit,
  encodeBatch,
  openBatch,
  readBatches,
} from "../../../codec/protocol/records/mod.ts";
import { ZERO_UUID } from "../../../codec/protocol/wire/mod.ts";
import { eventually } from "../../support/eventually.ts";
import { Producer } from "./helpers/producer.ts";
import { createBatch, FIRST_TIMESTAMP, Topic } from "./helpers/topic.ts";
import { listVersions, type Scenarios, type Side } from "./side.ts";

const CODECS = ["none", "gzip", "snappy", "lz4"] as const;
const KEY = Uint8Array.of(1);

function encode(codec: BatchInit["codec"] & string, ...records: object[]): Promise<Uint8Array> {
  return encodeBatch({
    codec,
    records: records.map((it) => ({ timestamp: FIRST_TIMESTAMP, ...it })),
  });
}

/** Returns the batches of partition 0. The response is not recorded, since its bytes can differ. */
async function readLog(side: Side, topic: Topic) {
  return [...readBatches((await probeFetch(side, topic)).records)];
}

async function probeFetch(side: Side, { topicId }: Topic, fetchOffset = 0n, rackId = "") {
  const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 100_000 }];
  const request = { maxWaitMs: 0, minBytes: 1, rackId, topics: [{ topicId, partitions }] };
  return (await side.probe(Fetch, request)).responses[0]!.partitions[0]!;
}

export const topicConfigScenarios: Scenarios = {
  async "requires keys in a compacted topic in every version"(side) {
    const topic = await Topic.create(side, 1, "topic", { "cleanup.policy": "compact" });
    for (const version of listVersions(Produce)) {
      if (version < 3) continue;
      await side.fails("INVALID_RECORD", topic.produce(createBatch(5), {}, version));
    }
    for (const codec of CODECS) {
      await side.fails("INVALID_RECORD", topic.produce(await encode(codec, { key: KEY }, {})));
      await topic.produce(await encode(codec, { key: KEY }));
    }
    await side.fails("POLICY_VIOLATION", topic.deleteRecords(1n));
  },

  async "compacts a topic"(side) {
    const topic = await Topic.create(side, 1, "topic", {
      "cleanup.policy": "compact",
      "min.cleanable.dirty.ratio": "0",
      "segment.ms": "1000",
    });
    const [a, b, c, d] = [1, 2, 3, 4].map((key) => ({ key: Uint8Array.of(key), value: KEY }));
    await topic.produce(await encode("none", a!));
    await topic.produce(await encode("none", a!, b!, c!, d!));
    await topic.produce(await encode("none", a!));
    await topic.produce(await encode("lz4", c!, { ...d, value: null }, c!));
    // Kafka compacts only closed segments. A later timestamp starts a new one.
    const last = { key: Uint8Array.of(5), value: KEY, timestamp: FIRST_TIMESTAMP + 2000n };
    await topic.produce(await encode("none", last));
    side.target.cleaner?.compact(topic.name);
    await eventually(async () => expect((await readLog(side, topic))[0]!.baseOffset).toBe(1n));

    for (const fetchOffset of [0n, 3n, 5n, 9n]) {
      await topic.fetch({ fetchOffset, partitionMaxBytes: 1 });
    }
    await topic.listOffset(OffsetSpec.EARLIEST);
    await topic.listOffset(FIRST_TIMESTAMP);
    const batch = (await readLog(side, topic))[2]!;
    expect(batch).toMatchObject({ baseOffset: 6n, codec: "lz4" });
    expect(batch.deleteHorizonMs).toBeGreaterThan(Date.now());
    expect(await openBatch(batch)).toMatchObject([{ offset: 7n, value: null }, { offset: 8n }]);
  },

  async "deletes the records that are beyond retention"(side) {
    const old = await encode("none", {}, {});
    const recent = await encode("none", { timestamp: BigInt(Date.now()) });
    const cases = [
      [{ "retention.ms": "3600000" }, recent, 2n],
      [{ "retention.ms": "3600000" }, old, 4n],
      [{ "retention.bytes": `${recent.length}` }, recent, 2n],
    ] as const;
    for (const [i, [configs, second, startOffset]] of cases.entries()) {
      const topic = await Topic.create(side, 1, `${i}`, { ...configs, "segment.ms": "3600000" });
      // Kafka can delete a batch before it responds, so these responses are not compared.
      for (const records of [old, second]) {
        const topicData = [{ topicId: topic.topicId, partitionData: [{ index: 0, records }] }];
        await side.probe(Produce, { acks: -1, timeoutMs: 30_000, topicData });
      }
      side.target.cleaner?.applyRetention(topic.name);
      await eventually(async () => {
        expect((await probeFetch(side, topic, startOffset)).logStartOffset).toBe(startOffset);
      });
      await side.fails("OFFSET_OUT_OF_RANGE", topic.fetch({ fetchOffset: startOffset - 1n }));
      await topic.listOffset(OffsetSpec.EARLIEST);
      await topic.listOffset(OffsetSpec.LATEST);
    }
  },

  async "limits timestamps"(side) {
    const before = `${Math.ceil((Date.now() - Number(FIRST_TIMESTAMP)) / 1e10 + 1) * 1e10}`;
    const topic = await Topic.create(side, 1, "topic", {
      "message.timestamp.before.max.ms": before,
    });
    for (const codec of CODECS) {
      for (const timestamp of [1n, 4_000_000_000_000n]) {
        await side.fails(
          "INVALID_TIMESTAMP",
          topic.produce(await encode(codec, {}, { timestamp })),
        );
      }
      await topic.produce(await encode(codec, { timestamp: -1n }, {}));
    }
    await topic.produce(createBatch(2, { maxTimestamp: 5n }));
    await topic.fetch();
  },

  async "sets the log append time"(side) {
    const topic = await Topic.create(side, 1, "topic", {
      "message.timestamp.type": "LogAppendTime",
    });
    for (const codec of CODECS) {
      await topic.produce(await encode(codec, { timestamp: 4_000_000_000_000n }));
    }
    const batches = await readLog(side, topic);
    expect(batches.map(({ timestampType }) => timestampType)).toEqual(Array(4).fill("logAppend"));
    const [record] = await openBatch(batches[1]!);
    expect(Math.abs(Number(record!.timestamp) - Date.now())).toBeLessThan(600_000);
    const stamped = createBatch(1, { timestampType: "logAppend", maxTimestamp: FIRST_TIMESTAMP });
    await side.fails("INVALID_TIMESTAMP", topic.produce(stamped));
  },

  async "recompresses batches"(side) {
    for (const codec of CODECS) {
      const configs = { "compression.type": codec === "none" ? "uncompressed" : codec };
      const topic = await Topic.create(side, 1, codec, configs);
      for (const source of CODECS) await topic.produce(await encode(source, { value: KEY }));
      const batches = await readLog(side, topic);
      expect(batches.map((batch) => batch.codec)).toEqual(Array(4).fill(codec));
      for (const batch of batches) expect(await openBatch(batch)).toMatchObject([{ value: KEY }]);
    }
  },

  async "limits the size of batches and records"(side) {
    const create = (suffix: string, configs: Record<string, string>) =>
      Topic.create(side, 1, suffix, configs);
    const value = new Uint8Array(5000);
    const small = await create("small", {
      "max.message.bytes": "1000",
      "compression.type": "uncompressed",
    });
    await side.fails("MESSAGE_TOO_LARGE", small.produce(await encode("none", { value })));
    await side.fails("MESSAGE_TOO_LARGE", small.produce(await encode("lz4", { value })));
    const huge = await encode("none", { value: new Uint8Array(2_000_000) });
    await (await create("large", { "max.message.bytes": "5000000" })).produce(huge);
    const segments = await create("segments", {
      "max.message.bytes": "5000000",
      "segment.bytes": "1048576",
    });
    await side.fails("RECORD_LIST_TOO_LARGE", segments.produce(huge));
    const capped = await create("capped", { "max.decompressed.message.bytes": "1000" });
    await side.fails("INVALID_RECORD", capped.produce(await encode("lz4", { value })));
    await capped.produce(await encode("none", { value }));
  },

  async "looks inside compressed batches"(side) {
    const topic = await Topic.create(side);
    const records = [30n, 10n, 50n, 40n].map((ms) => ({ timestamp: FIRST_TIMESTAMP + ms }));
    await topic.produce(await encode("gzip", ...records));
    await topic.listOffset(FIRST_TIMESTAMP + 35n);
    await topic.listOffset(OffsetSpec.MAX_TIMESTAMP);
    const corrupt = (compress: (bytes: Uint8Array) => Uint8Array) =>
      encodeBatch({ codec: "gzip", records }, { compressors: { gzip: compress } });
    await side.fails(
      "INVALID_RECORD",
      topic.produce(await corrupt((it) => gzipSync(it.slice(0, -3)))),
    );
    await side.fails("UNKNOWN_SERVER_ERROR", topic.produce(await corrupt((it) => it)));
  },

  async "rejects writes to an internal topic"(side) {
    const topics = [{
      name: "__consumer_offsets",
      numPartitions: 3,
      replicationFactor: 1,
      assignments: [],
      configs: [],
    }];
    await side.probe(CreateTopics, { topics });
    const topic = new Topic(side, "__consumer_offsets", "AAAAAAAAAAAAAAAAAAAAAA");
    await side.fails("INVALID_TOPIC_EXCEPTION", topic.produce(createBatch(), {}, 12));
  },
};

/** Creates a topic whose partition has the replicas 1 and 2, and returns it for each broker. */
async function createReplicated(side: Side, minIsr: number): Promise<Topic[]> {
  const name = side.name("topic");
  const configs = [
    { name: "retention.ms", value: "-1" },
    { name: "min.insync.replicas", value: `${minIsr}` },
  ];
  const assignments = [{ partitionIndex: 0, brokerIds: [1, 2] }];
  const topics = [{ name, numPartitions: -1, replicationFactor: -1, assignments, configs }];
  const { topicId } = (await side.call(CreateTopics, { topics })).topics[0]!;
  for (const nodeId of [1, 2, 3]) await waitForIsr(side.broker(nodeId), name, 2);
  const perBroker = [1, 2, 3].map((nodeId) => new Topic(side.broker(nodeId), name, topicId));
  await perBroker[0]!.waitForPartitions(1);
  return perBroker;
}

function waitForIsr(side: Side, name: string, size: number): Promise<void> {
  return eventually(async () => {
    const { topics } = await side.probe(Metadata, { topics: [{ name }] });
    expect(topics[0]!.partitions[0]?.isrNodes.length).toBe(size);
  });
}

/** For three brokers. */
export const followerScenarios: Scenarios = {
  async "serves consumers from a follower in every version"(side) {
    const [leader, follower, other] = await createReplicated(side, 3);
    await leader!.produce(createBatch(2));
    await eventually(async () => expect((await readLog(side.broker(2), follower!)).length).toBe(1));
    for (const version of listVersions(Fetch)) {
      await side.fails(version < 11 ? "NOT_LEADER_OR_FOLLOWER" : [], follower!.fetch({}, version));
      await side.fails("NOT_LEADER_OR_FOLLOWER", other!.fetch({}, version));
    }
    await side.fails("OFFSET_OUT_OF_RANGE", follower!.fetch({ fetchOffset: 3n }));
    // A follower cannot tell a consumer that is ahead of it from one whose log has diverged.
    await follower!.fetch({ fetchOffset: 3n, lastFetchedEpoch: 0 });
    const laterEpoch = follower!.fetch({ fetchOffset: 3n, lastFetchedEpoch: 1 });
    await side.fails("OFFSET_OUT_OF_RANGE", laterEpoch);
  },

  async "lists offsets for a replica and for a debugging tool"(side) {
    const [leader, follower, other] = await createReplicated(side, 2);
    await leader!.produce(createBatch(2));
    const coordinator = await side.coordinator(side.name("txn"), CoordinatorType.TRANSACTION);
    await (await Producer.start(coordinator, leader!, 2)).send(0);
    await eventually(async () => expect((await readLog(side.broker(2), follower!)).length).toBe(2));
    for (const timestamp of [OffsetSpec.LATEST, OffsetSpec.EARLIEST, FIRST_TIMESTAMP + 5n]) {
      for (const replicaId of [-2, -1, 2]) {
        const options = { replicaId, isolationLevel: IsolationLevel.READ_COMMITTED };
        await leader!.listOffset(timestamp, options);
        const error = "NOT_LEADER_OR_FOLLOWER";
        await side.fails(replicaId === -2 ? [] : error, follower!.listOffset(timestamp, options));
        await side.fails(error, other!.listOffset(timestamp, options));
      }
    }
  },

  async "lists the largest timestamp after its record was deleted"(side) {
    const topic = (await createReplicated(side, 2))[0]!;
    for (const count of [3, 1, 2]) await topic.produce(createBatch(count));
    for (const offset of [2n, 3n, 5n, 6n]) {
      await topic.deleteRecords(offset);
      await topic.listOffset(OffsetSpec.MAX_TIMESTAMP);
    }
  },

  async "redirects a consumer to the follower in its rack"(side) {
    const [leader, follower] = await createReplicated(side, 1);
    await leader!.produce(createBatch(2));
    await eventually(async () => {
      expect((await probeFetch(side, leader!, 0n, "r2")).preferredReadReplica).toBe(2);
      expect((await readLog(side.broker(2), follower!)).length).toBe(1);
    });
    for (const rackId of ["", "r1", "r2", "r3"]) {
      for (const topic of [leader!, follower!]) await topic.fetch({ rackId });
    }
    await leader!.fetch({ rackId: "r2", fetchOffset: 2n });
    await leader!.fetch({ rackId: "r2", lastFetchedEpoch: 1 });
    const { sessionId } = await leader!.fetch({ rackId: "r2", sessionEpoch: 0 });
    await leader!.fetch({ rackId: "r2", sessionId, sessionEpoch: 1, topics: [] });
    await leader!.fetch({ rackId: "r2", isolationLevel: IsolationLevel.READ_COMMITTED });
    await side.fails("OFFSET_OUT_OF_RANGE", leader!.fetch({ rackId: "r2", fetchOffset: 3n }));
  },

  async "keeps a topic if delete.topic.enable is false"(side) {
    const { name, topicId } = (await createReplicated(side, 1))[0]!;
    for (const version of listVersions(DeleteTopics)) {
      const request = version < 6
        ? { topicNames: [name, "unknown"] }
        : { topics: [{ name: null, topicId }, { name: "unknown", topicId: ZERO_UUID }] };
      await side.fails(
        version < 3 ? "INVALID_REQUEST" : "TOPIC_DELETION_DISABLED",
        side.call(DeleteTopics, { ...request, timeoutMs: 30_000 }, version),
      );
    }
  },

  async "enforces min.insync.replicas"(side) {
    const topic = (await createReplicated(side, 2))[0]!;
    await topic.produce(createBatch());
    await side.target.stop(2);
    try {
      await waitForIsr(side, topic.name, 1);
      await side.call(DescribeTopicPartitions, { topics: [{ name: topic.name }] });
      await side.fails("NOT_ENOUGH_REPLICAS", topic.produce(createBatch()));
      await topic.produce(createBatch(), { acks: 1 });
      await topic.fetch({ rackId: "r2" });
      // This offset is between the high watermark and the end of the log.
      await topic.fetch({ fetchOffset: 2n });
      await topic.listOffset(OffsetSpec.LATEST);
    } finally {
      await side.target.start(2);
    }
    await waitForIsr(side, topic.name, 2);
    await side.call(DescribeTopicPartitions, { topics: [{ name: topic.name }] });
    await eventually(async () => expect((await readLog(side, topic)).length).toBe(2));
  },
};
