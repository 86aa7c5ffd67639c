// Reads the per-partition results of responses such as Produce, Fetch and ListOffsets.

import { ZERO_UUID } from "../../protocol/wire/mod.ts";

/** What a response says about one partition. */
export interface PartitionResult {
  readonly topic: string;
  /** The ID in the response, or else that in the request. It is zero if neither has one. */
  readonly topicId: string;
  readonly partition: number;
  readonly errorCode: number;
  /** The leader that the broker knows of (KIP-951). Both are -1 if it names none. */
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

/** Returns the elements of the first of these fields that is an array. APIs differ in the names. */
// deno-lint-ignore no-explicit-any
export function listStructs(parent: unknown, ...fields: readonly string[]): any[] {
  const list = fields.map((field) => Object(parent)[field]).find(Array.isArray);
  return list?.map(Object) ?? [];
}
