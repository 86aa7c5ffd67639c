import type { Batch } from "../../protocol/records/batch.ts";
import type { Wait } from "../context/status.ts";
import type { AcquiredBatch } from "./partition.ts";

/** Four times the Java producer's `batch.size`, so that its batches do not count as large. */
const LARGE_BATCH_BYTES = 64 << 10;
/**
 * In how many parts a large batch is requested. A broker sends all of it for each part, so more parts
 * would use up a quota or a link. With fewer, fewer members could share a batch of slow jobs.
 */
const FETCHES_PER_LARGE_BATCH = 4;
/**
 * How fast responses of small batches grow again after a quota has emptied one. If they returned to
 * their old size at once, the quota would empty the same records again, until Kafka drops them.
 */
const RECOVERY_FACTOR = 1.25;

/** What a broker's last response means for the next request. */
export interface FetchPlan {
  /** Whether it had records, and whether the broker seems to have more. */
  readonly supply: "none" | "some" | "backlog";
  /** How many records make another download of its large batches worthwhile, or 0. */
  readonly minRecords: number;
  /**
   * The limit that a quota calls for. With 1, a broker sends one batch. Any higher limit it fills with
   * the start of the next, which would make a large batch exceed the quota each time.
   */
  readonly maxBytes: number;
  /** Is set if a quota has emptied it. Nothing is fetched before `untilMs`. */
  readonly pause?: Wait & { readonly untilMs: number };
}

export const INITIAL_PLAN: FetchPlan = { supply: "backlog", minRecords: 0, maxBytes: Infinity };

export function isLargeBatch({ bytes }: Batch): boolean {
  return bytes.length > LARGE_BATCH_BYTES;
}

/** Returns the plan after a response that has acquired `count` out of `maxRecords` offsets. */
export function planNextFetch(
  { maxBytes }: FetchPlan,
  maxRecords: number,
  count: number,
  acquired: readonly AcquiredBatch[],
): FetchPlan {
  if (count === 0) return { supply: "none", minRecords: 0, maxBytes };
  const batches = acquired.map(({ batch }) => batch);
  const large = batches.filter(isLargeBatch);
  if (large.length > 0) {
    const length = large.reduce((max, batch) => Math.max(max, batch.count ?? 1), 0);
    return { supply: "backlog", minRecords: Math.ceil(length / FETCHES_PER_LARGE_BATCH), maxBytes };
  }
  const size = batches.reduce((sum, { bytes }) => sum + bytes.length, 0);
  return {
    supply: count < maxRecords ? "some" : "backlog",
    minRecords: 0,
    maxBytes: Math.ceil(RECOVERY_FACTOR * Math.max(maxBytes, size)),
  };
}
