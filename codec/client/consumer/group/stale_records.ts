// The errors for records that can no longer be committed.

import { formatPartition } from "../../cluster/partitions.ts";
import type { PartitionOffset } from "../../context/transaction_input.ts";
import { ADVICE } from "../../errors/advice.ts";
import { ClientError } from "../../errors/client_error.ts";
import type { Assignment } from "../assignment.ts";
import type { CommittingPartition } from "../partition_access.ts";
import { FetchedRecord } from "../shared/record.ts";

/**
 * Returns the partition of a record that is about to be committed. It throws if the consumer has
 * lost the partition since the record was delivered, if a seek has invalidated the record, or if
 * the leader has rejected the partition's position.
 */
export function getOwner(
  assignment: Assignment<CommittingPartition>,
  record: FetchedRecord,
): CommittingPartition {
  const partition = assignment.find(record);
  if (!partition || partition.signal !== record.signal) {
    const problem = "this consumer no longer owns the partition";
    throw createCommitError(record, "NOT_ASSIGNED", problem, record.signal.reason);
  }
  // If the rejected position is the target of a seek, the earlier records are still in the log.
  const { isRejected, isSought } = partition.validity;
  if (isRejected && partition.buffer && !isSought) throw createRejectedError(partition);
  if (FetchedRecord.findOwner(record)) return partition;
  const problem =
    "the consumer has moved back and will deliver it again, or has sought a time or the end";
  throw createCommitError(record, "STALE_RECORD", problem);
}

export function createRejectedError({ topic, partition, key }: CommittingPartition): ClientError {
  const details = { action: `commit the position of ${key}`, topic, partition };
  const problem = "that offset is not in the log";
  return new ClientError(problem, { reason: "NO_OFFSET", advice: ADVICE.seek, ...details });
}

export function createCommitError(
  { topic, partition, offset }: Omit<PartitionOffset, "leaderEpoch">,
  reason: "NOT_ASSIGNED" | "STALE_RECORD" | "UNFINISHED_INPUT",
  problem: string,
  cause?: unknown,
): ClientError {
  const action = `commit offset ${offset} of ${formatPartition({ topic, partition })}`;
  return new ClientError(problem, { reason, action, topic, partition, offset, cause });
}
