// Sizes the next ShareFetch request to a broker, based on that broker's previous response.
//
// A broker locks only as many records as we request, but it always sends whole record batches. A
// consumer that took 10 records at a time from a batch of 1,000 would download that batch 100
// times. So after a response with a large batch, the next request is for at least a quarter as many
// records as that batch had.

import type { Batch } from "../../protocol/records/batch.ts";
import type { Wait } from "../context/status.ts";
import type { AcquiredBatch } from "./partition.ts";

/**
 * A record batch above this size counts as large. It is four times the default `batch.size` of
 * Java's producer, so that the batches of that producer count as small.
 */
const LARGE_BATCH_BYTES = 64 << 10;
/**
 * How many fetches it should take to acquire all records of a large batch. Each of them downloads
 * the whole batch, so a higher number would waste bandwidth and exceed quotas. With a lower number,
 * fewer members could share a batch of slow jobs.
 */
const FETCHES_PER_LARGE_BATCH = 4;
/**
 * If a response would exceed a quota, the broker leaves out the records, but still counts a
 * delivery attempt for each. We then request one batch at a time, and let `maxBytes` grow by this
 * factor with each response that has only small batches. If `maxBytes` returned to its old value at
 * once, the same records would be left out again and again, until Kafka drops them.
 */
const RECOVERY_FACTOR = 1.25;

/** What a session has learned from its broker's last ShareFetch response, for its next request. */
export interface FetchPlan {
  /**
   * How many records the broker seems to have for us:
   * - `"none"`: the last response had no records, or the session has failed.
   * - `"some"`: it had fewer records than we requested, so the broker has probably run out.
   * - `"backlog"`: it had all the records that we requested, or a large batch, so there are
   *   probably more.
   */
  readonly supply: "none" | "some" | "backlog";
  /**
   * The fewest records to request. If the last response had large batches, this is a quarter of the
   * records in the longest of them. Otherwise it is 0.
   */
  readonly minRecords: number;
  /**
   * The most bytes to request. There is no limit until a quota empties a response. The limit then
   * drops to 1, for which a broker sends a single batch. It stays there while the batches are
   * large, because a broker fills any higher limit with the beginning of the next batch. Those
   * useless bytes count towards the quota, and could make every response exceed it.
   */
  readonly maxBytes: number;
  /** Set if a quota has emptied the last response. The session fetches nothing before `untilMs`. */
  readonly pause?: Wait & { readonly untilMs: number };
}

export const INITIAL_PLAN: FetchPlan = { supply: "backlog", minRecords: 0, maxBytes: Infinity };

export function isLargeBatch({ bytes }: Batch): boolean {
  return bytes.length > LARGE_BATCH_BYTES;
}

/**
 * Returns the plan for the next request, given the previous plan and the response to it.
 *
 * @param maxRecords How many records were requested.
 * @param count How many offsets the response has acquired.
 * @param acquired The batches that contain those offsets.
 */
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
