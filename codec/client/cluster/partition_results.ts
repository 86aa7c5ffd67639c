// Reads the per-partition results of responses such as Produce, Fetch and ListOffsets.

import { ZERO_UUID } from "../../protocol/wire/mod.ts";

/** What a response says about one partition. */
export interface PartitionResult {
  readonly topic: string;
  /** The topic ID from the response, or else from the request. `ZERO_UUID` if neither has one. */
  readonly topicId: string;
  readonly partition: number;
  readonly errorCode: number;
  /**
   * The partition's current leader according to the broker (KIP-951). If the broker names no
   * leader, `leaderId` and `leaderEpoch` are -1.
   */
  readonly leaderId: number;
  readonly leaderEpoch: number;
}

/** Returns the partitions of a response, or an empty array if it has none. */
export function listPartitionResults(request: unknown, response: unknown): PartitionResult[] {
  const requestedIds = new Map(
    listStructs(request, "topicData", "topics").map((it) => [it.name ?? it.topic, it.topicId]),
  );
  return listStructs(response, "responses", "topics").flatMap((entry) => {
    const topic = entry.name ?? entry.topic;
    const hasId = entry.topicId && entry.topicId !== ZERO_UUID;
    const topicId = hasId ? entry.topicId : requestedIds.get(topic) ?? ZERO_UUID;
    return listStructs(entry, "partitionResponses", "partitions").map((it) => ({
      topic,
      topicId,
      partition: it.index ?? it.partitionIndex ?? it.partition,
      errorCode: it.errorCode,
      leaderId: it.currentLeader?.leaderId ?? -1,
      leaderEpoch: it.currentLeader?.leaderEpoch ?? -1,
    }));
  });
}

/**
 * Returns the array in one of `fields`, or an empty array. It tries several names because APIs name
 * the same list differently, such as `responses` in Produce and `topics` in ListOffsets.
 */
// deno-lint-ignore no-explicit-any
export function listStructs(parent: unknown, ...fields: readonly string[]): any[] {
  const list = fields.map((field) => Object(parent)[field]).find(Array.isArray);
  return list?.map(Object) ?? [];
}
