// What a consumer reports when a partition has stopped at a limit of its `MemoryBudget`.

import { describePartition } from "../../cluster/partitions.ts";
import { ClientError } from "../../errors/client_error.ts";
import type { Assignment } from "../assignment.ts";
import type { AssignedPartition } from "../partition.ts";

/** Returns which limit keeps a partition from delivering its next record, if any does. */
export function describeLimit(partition: AssignedPartition): string | undefined {
  const { unfinished: { limit }, buffer, memory: { budget } } = partition;
  if (!limit || !buffer || buffer.isEmpty && !partition.isBehind) return undefined;
  return limit === "records"
    ? `its limit of ${budget.maxRecordsAhead} records from the oldest unfinished one on`
    : `the limit of ${Math.floor(budget.maxUnfinishedBytes / 2)} bytes for unfinished records`;
}

/** Returns the error for a partition that has stopped behind a record retried since `overdueMs`. */
export function findRetryStall(assignment: Assignment, overdueMs: number): ClientError | undefined {
  for (const stopped of assignment) {
    const limit = describeLimit(stopped);
    if (!limit || assignment.isPaused(stopped)) continue;
    // The memory can be taken by other partitions.
    const isOwnLimit = stopped.unfinished.limit === "records";
    for (
      const { topic, partition, key, unfinished } of isOwnLimit
        ? [stopped]
        : [stopped, ...assignment]
    ) {
      const offset = unfinished.findRetried(overdueMs);
      if (offset === undefined || isOwnLimit && offset !== unfinished.oldestOffset) continue;
      const problem = `it has reached ${limit}, and offset ${offset} of ${key} keeps being retried`;
      const action = `continue ${describePartition(stopped)}`;
      const advice = "Fix what makes that record fail, or move it to a dead letter topic.";
      return new ClientError(problem, {
        reason: "STALLED",
        action,
        advice,
        topic,
        partition,
        offset,
      });
    }
    // No partition has such a record.
    if (!isOwnLimit) return undefined;
  }
  return undefined;
}
