import type { Route } from "../cluster/inputs.ts";
import type { ClientError } from "../errors/client_error.ts";

/** The result of `status()` of a producer or a consumer. */
export interface ClientStatus {
  /**
   * - `"running"`: it is working, or has nothing to do.
   * - `"joining"`: a consumer is joining its group, or is in a rebalance.
   * - `"stalled"`: some of its work has made no progress for about ten seconds. It keeps trying.
   *   A consumer is also stalled from when its loop fails until the next one starts.
   * - `"closed"`: it is closing, is closed or has failed.
   */
  readonly state: "running" | "joining" | "stalled" | "closed";
  /** Why the client is stalled, or the `ClientError` with which it has failed. */
  readonly error?: ClientError;
  /**
   * The milliseconds since a consumer delivered its oldest record in progress, or since a producer
   * was given its oldest unacknowledged record. It is 0 if there is no such record. A rebalance
   * listener that has not returned counts as a record in progress.
   */
  readonly oldestRecordAgeMs: number;
}

/** Work that needs a broker. */
export interface Work {
  /** What the work does, in the words of `ClientError.action`. */
  readonly action: string;
  /** Where its requests go. Node -1 is a leader that is unknown. */
  readonly route: Route;
}

/** How long some work has been waiting, and why. */
export interface Wait {
  /** Since when the work should have made progress. */
  readonly sinceMs: number;
  /** Why its last attempt has failed. With the reason `THROTTLED`, a stall blames the quota. */
  readonly error?: ClientError | undefined;
}
