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
    : `the limit of ${budget.sharedUnfinishedBytes} bytes for unfinished records`;
}

/** Returns the error for a partition that has stopped behind a record retried since `overdueMs`. */
export function findRetryStall(assignment: Assignment, overdueMs: number): ClientError | undefined {
  const stopped = [...assignment].filter((it) => describeStop(it) && !assignment.isPaused(it));
  for (const partition of stopped) {
    const offset = partition.unfinished.findRetried(overdueMs);
    const isCause = offset !== undefined && offset === partition.unfinished.oldestOffset;
    if (isCause) return createStall(partition, partition, offset);
  }
  // Memory can be taken by any record of any partition.
  const starved = stopped.find(({ unfinished }) => unfinished.limit === "bytes");
  for (const partition of starved ? assignment : []) {
    const offset = partition.unfinished.findRetried(overdueMs);
    if (offset !== undefined) return createStall(starved!, partition, offset);
  }
  return undefined;
}

/** Like `describeLimit`, but also counts the buffer if the ordering keeps all records in it. */
function describeStop(partition: AssignedPartition): string | undefined {
  const { unfinished, buffer, memory: { budget: { maxRecordsAhead } } } = partition;
  if (unfinished.limit || !unfinished.isBlocked || !buffer) return describeLimit(partition);
  const count = buffer.fetchOffset - partition.finishedOffset!;
  if (count > maxRecordsAhead) return `a backlog of more than ${maxRecordsAhead} records`;
  return partition.isBehind ? "the limit of its buffer" : undefined;
}

function createStall(stopped: AssignedPartition, owner: AssignedPartition, offset: bigint) {
  const { topic, partition, key } = owner;
  const problem = `it has reached ${describeStop(stopped)}, and offset ${offset} of ${key} is ` +
    "being retried";
  const action = `continue ${describePartition(stopped)}`;
  const advice = "Fix what makes that record fail, or move it to a dead letter topic.";
  return new ClientError(problem, { reason: "STALLED", action, advice, topic, partition, offset });
}
