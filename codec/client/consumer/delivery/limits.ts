// The errors for a partition that delivers nothing more because it has reached a limit of the
// `MemoryBudget`. That happens behind a record that keeps failing, or is never acknowledged.

import { describePartition } from "../../cluster/partitions.ts";
import { ClientError } from "../../errors/client_error.ts";
import type { Assignment } from "../assignment.ts";
import type { ReadonlyPartition } from "../partition_access.ts";

/**
 * If a limit keeps a partition from delivering its next record, returns a phrase that names the
 * limit, for an error message.
 */
export function describeLimit(partition: ReadonlyPartition): string | undefined {
  const { unfinished: { limit }, buffer, memory: { budget } } = partition;
  if (!limit || !buffer || buffer.isEmpty && !partition.isBehind) return undefined;
  return limit === "records"
    ? `its limit of ${budget.maxRecordsAhead} records from the oldest unfinished one on`
    : `the limit of ${budget.sharedUnfinishedBytes} bytes for unfinished records`;
}

/**
 * Returns a `STALLED` error if a partition has reached a limit because of a record that has been
 * failing since `cutoffAtMs` or earlier.
 */
export function findRetryStall(
  assignment: Assignment<ReadonlyPartition>,
  cutoffAtMs: number,
): ClientError | undefined {
  const stopped = [...assignment].filter((it) => describeStop(it) && !assignment.isPaused(it));
  for (const partition of stopped) {
    const offset = partition.unfinished.findRetried(cutoffAtMs);
    const isCause = offset !== undefined && offset === partition.unfinished.oldestOffset;
    if (isCause) return createStall(partition, partition, offset);
  }
  // The limit in bytes is shared, so the record that uses up the memory can be in another partition
  // than the one that has stopped.
  const starved = stopped.find(({ unfinished }) => unfinished.limit === "bytes");
  for (const partition of starved ? assignment : []) {
    const offset = partition.unfinished.findRetried(cutoffAtMs);
    if (offset !== undefined) return createStall(starved!, partition, offset);
  }
  return undefined;
}

/**
 * Like `describeLimit`, but also covers a partition whose records must be processed in order, and
 * so all wait behind a record that is being retried. They stay in the buffer, where the limits for
 * unfinished records do not apply. Such a partition counts as stopped once the waiting records
 * exceed `maxRecordsAhead`, or the log has more records than have been fetched.
 */
function describeStop(partition: ReadonlyPartition): string | undefined {
  const { unfinished, buffer, memory: { budget: { maxRecordsAhead } } } = partition;
  if (unfinished.limit || !unfinished.isBlocked || !buffer) return describeLimit(partition);
  const count = buffer.fetchOffset - partition.finishedOffset!;
  if (count > maxRecordsAhead) return `a backlog of more than ${maxRecordsAhead} records`;
  return partition.isBehind ? "the limit of its buffer" : undefined;
}

function createStall(stopped: ReadonlyPartition, owner: ReadonlyPartition, offset: bigint) {
  const { topic, partition, key } = owner;
  const problem = `it has reached ${describeStop(stopped)}, and offset ${offset} of ${key} is ` +
    "being retried";
  const action = `continue ${describePartition(stopped)}`;
  const advice = "Fix what makes that record fail, or move it to a dead letter topic.";
  return new ClientError(problem, { reason: "STALLED", action, advice, topic, partition, offset });
}
