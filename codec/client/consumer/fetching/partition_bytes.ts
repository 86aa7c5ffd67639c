// Whether a partition may fetch, and how much. docs/design/fetching.md has the rules as a table.

import { RESPONSE_OVERHEAD } from "./fetch_buffer.ts";

/**
 * A backlog is fetched again at the latest when this fraction of a turn is left. With 0, the last
 * records of each response would make a short batch. With a half, decoding the first
 * `maxPollRecords` would often cause the next Fetch, and a rebalance would drop twice as much.
 */
const MIN_AHEAD_PART = 1 / 4;
/** Batches vary in size, so a request leaves space for this fraction of one more. */
const BATCH_MARGIN = 1 / 10;

/** The state of one partition, as `BufferSpace` sees it. Sizes are before decompression. */
export interface Demand {
  readonly isEmpty: boolean;
  /** Whether its log has records that have not been fetched. */
  readonly isBehind: boolean;
  /** Whether a free handler could take its next record. */
  readonly isReady: boolean;
  /** Whether it is so near the end of its log that it should catch up before any backlog. */
  readonly isLive: boolean;
  /** Whether it is a backlog whose turn has come. */
  readonly isAdmitted: boolean;
  /** Whether it has been stuck at the same record for a second or more. */
  readonly isStuck: boolean;
  /** The batches in its buffer that have not been decoded. */
  readonly bufferedBytes: number;
  /** What it fetches at a time, unless its handler needs more. See `getTurnBytes`. */
  readonly turnBytes: number;
}

/** Which kinds of partition have space to fetch. `BufferSpace.allocate` has the limits. */
export interface FreeSpace {
  readonly live: boolean;
  readonly admitted: boolean;
  readonly waiting: boolean;
  readonly ahead: boolean;
  readonly stuck: boolean;
  /** How much the responses of all brokers may have together. */
  readonly responseBytes: number;
}

/**
 * Returns how many bytes a partition may fetch now, or 0.
 *
 * @param aheadBytes What `ReadAhead` has found necessary to keep the partition's handler busy.
 */
export function getPartitionBytes(demand: Demand, aheadBytes: number, free: FreeSpace): number {
  const { isEmpty, isBehind, isReady, isLive, isAdmitted, isStuck, turnBytes } = demand;
  const bytes = Math.max(turnBytes, aheadBytes);
  if (isEmpty && (!isBehind || isReady && isLive)) return free.live ? bytes : 0;
  if (isEmpty && isReady) return (isAdmitted ? free.admitted : free.waiting) ? bytes : 0;
  // A partition that has caught up stays in the fetch session while its new records wait for a
  // handler. If it left after every response, the broker could hold no long poll for it.
  const lowBytes = isBehind ? Math.max(MIN_AHEAD_PART * turnBytes, aheadBytes) : bytes;
  if (demand.bufferedBytes > lowBytes + RESPONSE_OVERHEAD) return 0;
  return (isStuck ? free.stuck : free.ahead) ? bytes : 0;
}

/**
 * Returns the size of a turn for a partition that is behind: its share of the memory, up to
 * `maxBytes`. The share is rounded up to whole batches, because a batch that the broker cuts at the
 * limit is downloaded again.
 *
 * @param batchBytes The likely size of its batches, or 0 if that is unknown.
 */
export function getTurnBytes(shareBytes: number, batchBytes: number, maxBytes: number): number {
  // A broker returns a batch above the partition's limit only at the very start of a response. If
  // several partitions have such batches, they would get too few turns that way.
  if (batchBytes > maxBytes) return Math.ceil((1 + BATCH_MARGIN) * batchBytes);
  if (batchBytes === 0) return maxBytes;
  const count = Math.ceil(shareBytes / batchBytes) + BATCH_MARGIN;
  return Math.min(Math.ceil(count * batchBytes), maxBytes);
}
