// Turns a partition's finished records into a commit: the offset, and the later records to list as
// finished. `Committer` sends it. The offsets of a transaction come from `TransactionInputs`
// instead, and those of `commitOffsets` from the application.

import type { CommittingPartition } from "../partition_access.ts";
import type { PartitionCommit } from "./commit_state.ts";
import { clipRanges } from "./finished_offsets.ts";

/**
 * Returns what to commit so that all finished records are covered. The partition must have a
 * position.
 */
export function selectFinished(partition: CommittingPartition): PartitionCommit {
  const offset = partition.finishedOffset!;
  partition.unfinished.markCommittable();
  partition.commits.raiseRequestedOffset(offset);
  return describeCommit(partition, offset);
}

/**
 * Returns what to commit for the records that the application has passed to `commit`.
 *
 * Suppose that it has called `commit` with record 5, which normally commits offset 6. If 6 is a
 * transaction marker, the commit is for 7 instead, so that no lag remains. If 6 is a record, the
 * commit stays at 6 even if that record is finished, because the application has not asked to
 * commit it.
 */
export function selectRequested(partition: CommittingPartition): PartitionCommit {
  const { commits: { requestedOffset, finishedByPreviousOwner }, unfinished, finishedOffset } =
    partition;
  if (finishedOffset !== undefined && unfinished.passedOffset < requestedOffset) {
    return describeCommit(partition, finishedOffset);
  }
  // The application has not asked to commit the records from `requestedOffset` on. So the commit
  // stops there, and its metadata does not list any of them as finished, except for those that
  // the partition's previous owner had listed already.
  const { oldestOffset = requestedOffset } = unfinished;
  const offset = requestedOffset < oldestOffset ? requestedOffset : oldestOffset;
  return {
    ...partition.describeOffset(offset),
    finished: clipRanges(finishedByPreviousOwner, offset),
  };
}

/**
 * Returns whether the partition's next owner would repeat finished records, or miss a seek, if
 * `commit` were not stored.
 */
export function needsCommit(partition: CommittingPartition, commit: PartitionCommit): boolean {
  if (partition.hasEverSought && commit.offset !== partition.commits.committed) return true;
  const { firstOffset } = partition.unfinished;
  if (firstOffset === undefined) return false;
  const hasFinished = commit.offset > firstOffset || commit.finished.length > 0;
  return hasFinished && partition.commits.compare(commit) > 0n;
}

function describeCommit(partition: CommittingPartition, finishedOffset: bigint): PartitionCommit {
  const { unfinished, commits } = partition;
  // The partition's previous owner may have finished records that this consumer has not reached
  // yet. Keep listing them in the commit's metadata, so that the next owner skips them too.
  const unread = clipRanges(
    commits.finishedByPreviousOwner,
    unfinished.endOffset ?? finishedOffset,
  );
  const finished = commits.listsFinished
    ? [...unfinished.listCommittable(unread.length > 0), ...unread]
    : [];
  return { ...partition.describeOffset(finishedOffset), finished };
}
