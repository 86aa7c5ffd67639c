import { expect } from "vitest";
import type { ClusterClient } from "kafka-wire";
import { OffsetCommit } from "../../../codec/protocol/messages/offset-commit.ts";
import { OffsetFetch } from "../../../codec/protocol/messages/offset-fetch.ts";
import type { Topic } from "./producer.ts";

/** Commits and fetches the offset of partition 0 for a consumer group that has no members. */
export class Group {
  readonly #client: ClusterClient;
  readonly #groupId: string;
  readonly #topic: Topic;
  readonly #options;

  constructor(client: ClusterClient, groupId: string, topic: Topic) {
    this.#client = client;
    this.#groupId = groupId;
    this.#topic = topic;
    this.#options = {
      route: { coordinator: "group", key: groupId },
      idempotent: true,
    } as const;
  }

  /** Commits each offset from `first` to `last`, in order. */
  async commit(first: bigint, last: bigint): Promise<void> {
    for (let committedOffset = first; committedOffset <= last; committedOffset++) {
      const partitions = [{ partitionIndex: 0, committedOffset, committedMetadata: "" }];
      const message = { groupId: this.#groupId, topics: [{ ...this.#topic, partitions }] };
      const { topics } = await this.#client.call(OffsetCommit, message, this.#options);
      expect(topics[0]!.partitions[0]!.errorCode).toBe(0);
    }
  }

  /** Returns the committed offset. */
  async fetchOffset(): Promise<bigint> {
    const topics = [{ ...this.#topic, partitionIndexes: [0] }];
    const message = { groups: [{ groupId: this.#groupId, topics }] };
    const { groups } = await this.#client.call(OffsetFetch, message, this.#options);
    const { errorCode, committedOffset } = groups[0]!.topics[0]!.partitions[0]!;
    expect(errorCode).toBe(0);
    return committedOffset;
  }
}
