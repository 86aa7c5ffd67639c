import type { Batch } from "../../protocol/records/batch.ts";
import type { Wait } from "../context/status.ts";
import type { AcquiredBatch } from "./partition.ts";

/** Four times the Java producer's `batch.size`, so that its batches do not count as large. */
const LARGE_BATCH_BYTES = 64 << 10;
/**
 * In how many parts a large batch is requested. A broker sends all of it for each part, so more parts
 * would use up a quota or a link. With fewer, fewer members could share a batch of slow jobs.
 */
const LARGE_BATCH_PARTS = 4;
/**
 * How fast responses of small batches grow again after a quota has emptied one. If they returned to
 * their old size at once, the quota would empty the same records again, until Kafka drops them.
 */
const RECOVERY_FACTOR = 1.25;

/** What a broker's last response means for the next request. */
export interface Outlook {
  /** Whether it had records, and whether the broker seems to have more. */
  readonly supply: "none" | "some" | "backlog";
  /** How many records make another download of its large batches worthwhile, or 0. */
  readonly worthwhileCount: number;
  /**
   * The limit that a quota calls for. With 1, a broker sends one batch. Any higher limit it fills with
   * the start of the next, which would make a large batch exceed the quota each time.
   */
  readonly maxBytes: number;
  /** Is set if a quota has emptied it. Nothing is fetched before `untilMs`. */
  readonly pause?: Wait & { readonly untilMs: number };
}

export const FIRST_OUTLOOK: Outlook = { supply: "backlog", worthwhileCount: 0, maxBytes: Infinity };

export function isLargeBatch({ bytes }: Batch): boolean {
  return bytes.length > LARGE_BATCH_BYTES;
}

/** Returns the outlook after a response that has acquired `count` out of `maxRecords` offsets. */
export function updateOutlook(
  { maxBytes }: Outlook,
  maxRecords: number,
  count: number,
  acquired: readonly AcquiredBatch[],
): Outlook {
  if (count === 0) return { supply: "none", worthwhileCount: 0, maxBytes };
  const batches = acquired.map(({ batch }) => batch);
  const large = batches.filter(isLargeBatch);
  if (large.length > 0) {
    const length = large.reduce((max, batch) => Math.max(max, batch.count ?? 1), 0);
    return { supply: "backlog", worthwhileCount: Math.ceil(length / LARGE_BATCH_PARTS), maxBytes };
  }
  const size = batches.reduce((sum, { bytes }) => sum + bytes.length, 0);
  return {
    supply: count < maxRecords ? "some" : "backlog",
    worthwhileCount: 0,
    maxBytes: Math.ceil(RECOVERY_FACTOR * Math.max(maxBytes, size)),
  };
}
