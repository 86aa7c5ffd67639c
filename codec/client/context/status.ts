import type { Route } from "../cluster/inputs.ts";
import type { ClientError } from "../errors/client_error.ts";

/** The result of `status()` of a producer or a consumer. */
export interface ClientStatus {
  /**
   * - `"running"`: the client is working, or has nothing to do.
   * - `"joining"`: a consumer is joining its group, or is in a rebalance.
   * - `"stalled"`: some of the client's work has made no progress for about ten seconds. The client
   *   keeps trying. A consumer is also stalled after its loop has failed, until the application
   *   starts another loop.
   * - `"closed"`: the client is closing, is closed or has failed.
   */
  readonly state: "running" | "joining" | "stalled" | "closed";
  /** Why the client is stalled, or the `ClientError` with which it has failed. */
  readonly error?: ClientError;
  /**
   * The age of the oldest record that the client is working on, in milliseconds, or 0 if there is
   * none. For a producer, it is the time since the oldest unacknowledged record was passed to it.
   * For a consumer, it is the time since it delivered the oldest record that is still in progress.
   * A rebalance listener that has not returned counts as such a record.
   */
  readonly oldestRecordAgeMs: number;
}

/** Describes something that a client needs a broker for, so that a stall can name it. */
export interface BrokerTask {
  /** What the work does, as a phrase that can follow "Cannot", such as "get a producer ID". */
  readonly action: string;
  /** Where the work's requests go. */
  readonly route: Route;
}

/** How long some work has been waiting, and why. */
export interface Wait {
  /** When the work began to wait, or last made progress. */
  readonly sinceMs: number;
  /**
   * Why the last attempt has failed. If the reason is `THROTTLED`, the stall error names the quota
   * as the cause, and not the broker.
   */
  readonly error?: ClientError | undefined;
}
