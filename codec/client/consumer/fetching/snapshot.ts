import type { Lookup } from "../partition.ts";
import type { FetchingPartition } from "../partition_access.ts";

/**
 * The state of a partition when a request was sent. The response is ignored if the partition has a
 * new leader by then, or a new `lookup` or `buffer`, as after a seek.
 */
export interface Snapshot {
  readonly partition: FetchingPartition;
  readonly lookup: Lookup | undefined;
  readonly buffer: FetchingPartition["buffer"];
  readonly leaderEpoch: number;
}

export function takeSnapshot(partition: FetchingPartition): Snapshot {
  const { lookup, buffer, replicas: { leaderEpoch } } = partition;
  return { partition, lookup, buffer, leaderEpoch };
}

/** Returns whether the response to a request that was sent at this `Snapshot` still applies. */
export function isUnchangedSince(
  partition: FetchingPartition,
  { lookup, buffer, leaderEpoch }: Snapshot,
): boolean {
  return lookup === partition.lookup && buffer === partition.buffer &&
    leaderEpoch === partition.replicas.leaderEpoch;
}
