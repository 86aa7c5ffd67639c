// How much the link to a broker carries
//
// A distant broker needs large requests to fill the link, and a narrow link needs small ones, or they
// outlast `requestTimeoutMs`. Each response shows a rate that the link has at least: the bytes divided
// by the time, which includes the round trip. So the limit is what that rate carries in a few seconds.
// It can grow tenfold in one round trip of 400 ms, and yet never exceeds what has been measured.
//
// A broker can also be slow whatever the size of a request. The limit then shrinks until a request is
// so small that its duration is all latency, and the few seconds count from there.

import type { ClientError } from "../errors/client_error.ts";

/**
 * How long a transfer should take at most. It is below the 10 seconds after which a client counts
 * as stalled.
 */
const MAX_TRANSFER_MS = 5_000;
/** The Java producer's default `batch.size`. */
const MIN_BYTES = 16_384;
/** A transfer that lasts this many round trips uses more than 90 % of the link. */
const EFFICIENT_ROUND_TRIPS = 12;
/** About what one thread can handle. More in each round trip would only take memory. */
const MAX_HANDLED_BYTES_PER_MS = 250_000;
const MAX_TIMEOUT_FACTOR = 4;
/**
 * How much of `#longestMs` remains after each response. A slow request counts for several later
 * ones, because large and small batches can alternate.
 */
const DURATION_DECAY = 0.9;

/** Decides how many bytes of records may be in transit between a client and one broker. */
export class LinkCapacity {
  readonly #requestTimeoutMs: number;
  readonly #initialBytes: number;
  #maxBytes: number | undefined;
  /** How long the last small request has taken, unless a later one was faster. */
  #latencyMs = 0;
  #shortestMs = Infinity;
  /** The longest that a recent request has taken. */
  #longestMs = 0;

  /** @param assumedKbps The rate of the client's own link until it is measured, in kbit/s. */
  constructor(requestTimeoutMs: number, assumedKbps: number) {
    this.#requestTimeoutMs = requestTimeoutMs;
    this.#initialBytes = assumedKbps / 8 * this.#targetMs;
  }

  /**
   * The timeout for a batch that exceeds the limit and cannot be divided. It is longer after a request
   * that took long, or each attempt would end shortly before the batch has arrived.
   */
  get extendedTimeoutMs(): number {
    const timeoutMs = this.#requestTimeoutMs;
    const wantedMs = Math.ceil(2 * this.#longestMs);
    return Math.min(Math.max(wantedMs, timeoutMs), MAX_TIMEOUT_FACTOR * timeoutMs);
  }

  /** The size beyond which a single request in flight would hardly be faster, or 0 if it is unknown. */
  get efficientBytes(): number {
    if (this.#maxBytes === undefined) return 0;
    const share = Math.min(EFFICIENT_ROUND_TRIPS * this.#shortestMs / this.#targetMs, 1);
    return Math.floor(
      Math.min(this.#maxBytes * share, this.#shortestMs * MAX_HANDLED_BYTES_PER_MS),
    );
  }

  /** Returns the limit while the client uses this many brokers. */
  getMaxBytes(brokerCount: number): number {
    return Math.max(Math.floor(this.#maxBytes ?? this.#initialBytes / brokerCount), MIN_BYTES);
  }

  /** Returns how long some bytes within the limit are expected to take. */
  estimateMs(bytes: number, brokerCount: number): number {
    return Math.floor(this.#targetMs * bytes / this.getMaxBytes(brokerCount));
  }

  /**
   * Takes the measurement of a request that has succeeded.
   *
   * @param bytes All that was transferred while it was in flight.
   * @param waitMs How much of the duration the broker may have waited for records.
   */
  handleResponse(bytes: number, durationMs: number, waitMs: number = 0): void {
    durationMs = Math.max(durationMs, 1);
    const isSmall = bytes <= 2 * MIN_BYTES && waitMs === 0;
    this.#latencyMs = isSmall ? durationMs : Math.min(this.#latencyMs, durationMs);
    this.#shortestMs = Math.min(this.#shortestMs, durationMs);
    this.#longestMs = Math.max(durationMs - waitMs, this.#longestMs * DURATION_DECAY);
    const measuredBytes = bytes * this.#targetMs / durationMs;
    // A small request that was fast does not show that a larger one would be slow.
    const isSlow = durationMs - waitMs > this.#targetMs;
    if (isSlow || measuredBytes > (this.#maxBytes ?? this.#initialBytes)) {
      this.#maxBytes = measuredBytes;
    }
  }

  /** Starts again with the smallest limit if a request has failed after a long time in flight. */
  handleFailure({ sent }: ClientError, durationMs: number, waitMs: number = 0): void {
    if (sent !== "maybe" || durationMs - waitMs < this.#targetMs) return;
    this.#longestMs = Math.max(durationMs - waitMs, this.#longestMs);
    this.#maxBytes = 0;
  }

  /** How long the bytes in transit should take at most. */
  get #targetMs(): number {
    const latencyMs = Math.min(this.#latencyMs, this.#requestTimeoutMs);
    return latencyMs + Math.min((this.#requestTimeoutMs - latencyMs) / 3, MAX_TRANSFER_MS);
  }
}
