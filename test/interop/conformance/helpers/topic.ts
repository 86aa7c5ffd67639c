import { expect } from "vitest";
import { OffsetSpec } from "../../../../codec/protocol/enums.ts";
import { CreateTopics } from "../../../../codec/protocol/messages/create-topics.ts";
import {
  DeleteRecords,
  type DeleteRecordsResponse,
} from "../../../../codec/protocol/messages/delete-records.ts";
import { DeleteTopics } from "../../../../codec/protocol/messages/delete-topics.ts";
import {
  Fetch,
  type FetchRequestInit,
  type FetchResponse,
} from "../../../../codec/protocol/messages/fetch.ts";
import {
  ListOffsets,
  type ListOffsetsResponse,
} from "../../../../codec/protocol/messages/list-offsets.ts";
import {
  OffsetCommit,
  type OffsetCommitRequestInit,
  type OffsetCommitResponse,
} from "../../../../codec/protocol/messages/offset-commit.ts";
import {
  OffsetFetch,
  type OffsetFetchResponse,
} from "../../../../codec/protocol/messages/offset-fetch.ts";
import {
  Produce,
  type ProduceRequestInit,
  type ProduceResponse,
} from "../../../../codec/protocol/messages/produce.ts";
import { type BatchInit, encodePlainBatch } from "../../../../codec/protocol/records/mod.ts";
import { ZERO_UUID } from "../../../../codec/protocol/wire/mod.ts";
import { eventually } from "../../../support/eventually.ts";
import { findErrors, type Side } from "../side.ts";

export const FIRST_TIMESTAMP = 1_700_000_000_000n;

type FetchOptions =
  & Partial<FetchRequestInit>
  & Partial<FetchRequestInit["topics"][number]["partitions"][number]>;

/** Returns a batch whose records are 10 ms apart. */
export function createBatch(count = 1, header: Partial<BatchInit> = {}): Uint8Array {
  const records = Array.from({ length: count }, (_, i) => ({
    timestamp: FIRST_TIMESTAMP + BigInt(10 * i),
    value: Uint8Array.of(i),
  }));
  return encodePlainBatch({ records, ...header });
}

/** Sends requests about one topic. They use partition 0 unless another is specified. */
export class Topic {
  readonly name: string;
  readonly topicId: string;
  readonly #side: Side;

  /** Creates a topic and waits until the broker serves it. */
  static async create(
    side: Side,
    numPartitions = 1,
    suffix = "topic",
    extraConfigs: Readonly<Record<string, string>> = {},
  ): Promise<Topic> {
    const name = side.name(suffix);
    // The records have old timestamps. Kafka must not delete them, or start a new segment for a
    // transaction marker, because a fetch stops at the end of a segment.
    const configs = Object.entries({
      "retention.ms": "-1",
      "segment.ms": `${Number.MAX_SAFE_INTEGER}`,
      ...extraConfigs,
    }).map(([name, value]) => ({ name, value }));
    const topics = [{ name, numPartitions, replicationFactor: 1, assignments: [], configs }];
    const response = await side.call(CreateTopics, { topics });
    const topic = new Topic(side, name, response.topics[0]!.topicId);
    await topic.waitForPartitions(numPartitions);
    return topic;
  }

  /** Returns a topic that does not exist. */
  static unknown(side: Side): Topic {
    return new Topic(side, side.name("unknown"), "AAAAAAAAAAAAAAAAAAAAMQ");
  }

  constructor(side: Side, name: string, topicId: string) {
    this.#side = side;
    this.name = name;
    this.topicId = topicId;
  }

  /** Waits until the broker leads `count` partitions, or has deleted the topic if that is 0. */
  waitForPartitions(count: number): Promise<void> {
    const { name } = this;
    const partitions = Array.from({ length: count || 1 }, (_, partitionIndex) => ({
      partitionIndex,
      timestamp: OffsetSpec.LATEST,
    }));
    const request = { replicaId: -1, topics: [{ name, partitions }] };
    return eventually(async () => {
      const errors = findErrors(await this.#side.probe(ListOffsets, request));
      expect(errors).toEqual(count > 0 ? [] : ["UNKNOWN_TOPIC_OR_PARTITION"]);
    });
  }

  produce(
    records: Uint8Array | null,
    { index = 0, ...fields }: Partial<ProduceRequestInit> & { index?: number } = {},
    version?: number,
  ): Promise<ProduceResponse> {
    const { name, topicId } = this;
    const topicData = [{ name, topicId, partitionData: [{ index, records }] }];
    return this.#side.call(Produce, { acks: -1, timeoutMs: 30_000, topicData, ...fields }, version);
  }

  fetch(options: FetchOptions = {}, version?: number): Promise<FetchResponse> {
    const { partition = 0, fetchOffset = 0n, partitionMaxBytes = 100_000, ...rest } = options;
    const { currentLeaderEpoch, lastFetchedEpoch, ...fields } = rest;
    const partitions = [{
      partition,
      fetchOffset,
      partitionMaxBytes,
      currentLeaderEpoch,
      lastFetchedEpoch,
    }];
    const topics = [{ topic: this.name, topicId: this.topicId, partitions }];
    return this.#side.call(Fetch, { maxWaitMs: 0, minBytes: 1, topics, ...fields }, version);
  }

  listOffset(
    timestamp: bigint,
    { partitionIndex = 0, currentLeaderEpoch = -1, isolationLevel = 0, replicaId = -1 } = {},
    version?: number,
  ): Promise<ListOffsetsResponse> {
    const partitions = [{ partitionIndex, currentLeaderEpoch, timestamp }];
    const topics = [{ name: this.name, partitions }];
    const request = { replicaId, isolationLevel, topics, timeoutMs: 30_000 };
    return this.#side.call(ListOffsets, request, version);
  }

  deleteRecords(offset: bigint, version?: number): Promise<DeleteRecordsResponse> {
    const topics = [{ name: this.name, partitions: [{ partitionIndex: 0, offset }] }];
    return this.#side.call(DeleteRecords, { topics, timeoutMs: 30_000 }, version);
  }

  /** Returns the `topics` of an OffsetCommit or TxnOffsetCommit request. */
  toOffsets(
    committedOffset: bigint,
    partitionIndex = 0,
    committedMetadata: string | null = "note",
  ): OffsetCommitRequestInit["topics"] {
    const offset = { partitionIndex, committedOffset, committedLeaderEpoch: 0, committedMetadata };
    return [{ name: this.name, topicId: this.topicId, partitions: [offset] }];
  }

  /** Commits an offset for the scenario's group. */
  commitOffset(
    offset: bigint,
    fields: Partial<OffsetCommitRequestInit> = {},
    version?: number,
  ): Promise<OffsetCommitResponse> {
    const request = { groupId: this.#side.name("group"), topics: this.toOffsets(offset) };
    return this.#side.call(OffsetCommit, { memberId: "", ...request, ...fields }, version);
  }

  /** Fetches the offsets of the scenario's group for partitions 0 and 1. */
  fetchOffsets(
    { requireStable = false, ...member }: {
      requireStable?: boolean;
      memberId?: string;
      memberEpoch?: number;
    } = {},
    version = OffsetFetch.maxVersion,
  ): Promise<OffsetFetchResponse> {
    const topics = [{ name: this.name, topicId: this.topicId, partitionIndexes: [0, 1] }];
    const group = { groupId: this.#side.name("group"), topics, ...member };
    const request = version < 8 ? group : { groups: [group] };
    return this.#side.call(OffsetFetch, { ...request, requireStable }, version);
  }

  async delete(): Promise<void> {
    const topics = [{ name: this.name, topicId: ZERO_UUID }];
    await this.#side.call(DeleteTopics, { topics, timeoutMs: 30_000 });
    await this.waitForPartitions(0);
  }
}
