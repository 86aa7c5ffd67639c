// Which partitions make up a loop's next batch, and when it starts
//
// The records of a batch that is still filling stay in their buffers, and the partitions are selected
// again whenever something has changed. So a seek, a pause or a lost partition has nothing to undo.
// A loop over single records requests batches of one.

import type { AssignedPartition } from "../partition.ts";
import type { MemoryBudget } from "../shared/memory_budget.ts";
import type { RecordRequest } from "../shared/record_source.ts";

type Request = Pick<RecordRequest<never, unknown>, "maxRecords" | "maxWaitMs" | "countFreeSlots">;

/**
 * Yields partitions until they have enough records, each with the number that is still missing. The
 * caller can decode more of a partition's records before it continues.
 *
 * A partition is in one batch at a time, so a batch leaves the other free handlers their share of
 * the partitions. With `maxWaitMs`, the application prefers full batches, and only backlogs are
 * shared. A retry that is due joins the batch, so that the retry does not wait for the batch to
 * fill.
 */
export function* selectPartitions(
  listReadable: () => Iterable<AssignedPartition>,
  request: Request,
): Generator<readonly [partition: AssignedPartition, missingCount: number]> {
  const freeSlots = request.countFreeSlots();
  const isShared = (it: AssignedPartition) =>
    request.maxWaitMs === 0 || it.isBehind && !it.unfinished.nextReady;
  let missingCount = request.maxRecords;
  let sharedCount = 0;
  let share: number | undefined;
  for (const partition of listReadable()) {
    if (freeSlots > 1 && isShared(partition) && ++sharedCount > 1) {
      share ??= Math.ceil([...listReadable()].filter(isShared).length / freeSlots);
      if (sharedCount > share) continue;
    }
    yield [partition, missingCount];
    missingCount -= countRecords(partition);
    if (missingCount <= 0) return;
  }
}

/**
 * Returns when a batch of these partitions starts at the latest: `maxWaitMs` after its oldest record
 * has arrived, or at once if waiting cannot help.
 *
 * @param getFreeMs Returns since when a partition has been out of its last batch, with a free handler.
 */
export function findDueMs(
  partitions: readonly AssignedPartition[],
  { maxRecords, maxWaitMs }: Request,
  budget: MemoryBudget,
  getFreeMs: (partition: AssignedPartition) => number,
): number {
  let count = 0;
  let bytes = 0;
  let arrivedMs = Infinity;
  let startableMs = Infinity;
  let hasBacklog = false;
  for (const partition of partitions) {
    const { buffer, error, unfinished, isBehind } = partition;
    // A trimmed buffer is fetched again only once it is empty.
    if (error || buffer!.error || buffer!.isTrimmed || unfinished.nextReady) return -Infinity;
    count += buffer!.decodedCount;
    bytes += buffer!.size;
    arrivedMs = Math.min(arrivedMs, buffer!.arrivedMs);
    startableMs = Math.min(startableMs, Math.max(buffer!.arrivedMs, getFreeMs(partition)));
    hasBacklog ||= isBehind;
  }
  // If paused or busy partitions have the memory, live records still arrive in the others.
  const isOutOfMemory = budget.fetchableBytes <= 0 &&
    (hasBacklog || bytes >= budget.sharedBufferBytes / 2);
  if (count >= maxRecords || isOutOfMemory) return -Infinity;
  // Little is fetched ahead of a busy loop, so the rest of a backlog needs time to arrive.
  return (hasBacklog ? startableMs : arrivedMs) + maxWaitMs;
}

/** Returns roughly how many records a partition can start without decoding. */
export function countRecords({ unfinished, buffer }: AssignedPartition): number {
  return unfinished.readyCount + (buffer?.decodedCount ?? 0);
}
