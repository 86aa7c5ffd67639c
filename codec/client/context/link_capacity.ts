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

// The limit

/**
 * How long a transfer should take at most. A seek and the records of other partitions wait for it,
 * and after 10 seconds a client counts as stalled.
 */
const MAX_TRANSFER_MS = 5_000;
/**
 * A short `requestTimeoutMs` must leave time for this many transfers. With one, requests time out,
 * because a producer exceeds the limit by up to a batch.
 */
const TRANSFERS_PER_TIMEOUT = 3;
/**
 * The lowest limit, which is the Java producer's default `batch.size`. Without it, a producer would
 * send nothing more after a timeout.
 */
const MIN_BYTES = 16_384;
/**
 * The duration of a request up to this size counts as latency. It is the lowest limit plus one small
 * batch, so that a producer at that limit measures the latency. Otherwise it would stay there, and
 * its records would expire. If large requests counted too, those on a narrow link would grow until
 * the client is stalled.
 */
const MAX_SMALL_REQUEST_BYTES = 2 * MIN_BYTES;

// The efficient size of a Fetch

/**
 * A transfer that lasts this many round trips uses more than 90 % of the link. With 3, a backlog of
 * 20 MB at 400 ms takes about twice as many requests. Without a limit, a Fetch from a near broker
 * takes seconds, and so does a seek.
 */
const EFFICIENT_ROUND_TRIPS = 12;
/**
 * About what one thread can handle. Without this limit, a consumer on loopback needed twice the
 * memory, and was no faster.
 */
const MAX_HANDLED_BYTES_PER_MS = 250_000;

// The extended timeout

/**
 * The timeout as a multiple of the longest recent request. With 1, it would not grow after a timeout,
 * and a batch that needs longer would never arrive.
 */
const TIMEOUT_GROWTH = 2;
/**
 * The longest timeout as a multiple of `requestTimeoutMs`. Without it, each request that a broker
 * leaves unanswered would double the time that it takes to notice the next.
 */
const MAX_TIMEOUT_FACTOR = 4;
/**
 * How much of the longest duration remains after each response. With 0, a small batch between two
 * large ones makes the second time out again. With 1, the timeout never returns to normal.
 */
const DURATION_DECAY = 0.9;

/** Decides how many bytes of records may be in transit between a client and one broker. */
export class LinkCapacity {
  readonly #requestTimeoutMs: number;
  readonly #initialBytes: number;
  /** The limit, or `undefined` until a measurement has replaced `#initialBytes`. */
  #maxBytes: number | undefined;
  /**
   * How long the last small request has taken, unless a later one was faster. Without that exception,
   * one slow response would allow long transfers for as long as a backlog lasts.
   */
  #latencyMs = 0;
  /** The shortest that any request has taken, which stands for the round trip. */
  #shortestMs = Infinity;
  /** The longest that a recent request has taken, without its wait for records. */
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
    const wantedMs = Math.ceil(TIMEOUT_GROWTH * this.#longestMs);
    return Math.min(Math.max(wantedMs, timeoutMs), MAX_TIMEOUT_FACTOR * timeoutMs);
  }

  /**
   * The size beyond which a single request in flight would hardly be faster, or 0 if it is unknown.
   * It can exceed `getMaxBytes`.
   */
  get efficientBytes(): number {
    if (!this.#maxBytes) return 0;
    const bytesPerRoundTrip = this.#maxBytes / this.#targetMs * this.#shortestMs;
    const handledBytes = MAX_HANDLED_BYTES_PER_MS * this.#shortestMs;
    return Math.floor(Math.min(EFFICIENT_ROUND_TRIPS * bytesPerRoundTrip, handledBytes));
  }

  /**
   * Returns the limit while the client uses this many brokers. They divide the assumed rate, or their
   * first requests together would time out on a narrow link.
   */
  getMaxBytes(brokerCount: number): number {
    return Math.max(Math.floor(this.#maxBytes ?? this.#initialBytes / brokerCount), MIN_BYTES);
  }

  /**
   * Returns how long some bytes within the limit are expected to take. Without that time, a follower
   * would count as silent while it sends a large response.
   */
  estimateMs(bytes: number, brokerCount: number): number {
    return Math.floor(this.#targetMs * bytes / this.getMaxBytes(brokerCount));
  }

  /**
   * Takes the measurement of a request that has succeeded.
   *
   * @param bytes All that was transferred while it was in flight.
   * @param waitMs How much of the duration the broker may have waited for records. That is no sign of a
   *   slow link or broker, so a long poll neither lowers the limit nor extends the timeout.
   */
  handleResponse(bytes: number, durationMs: number, waitMs: number = 0): void {
    durationMs = Math.max(durationMs, 1); // A coarse clock can show no time at all.
    const busyMs = durationMs - waitMs;
    const isSmall = bytes <= MAX_SMALL_REQUEST_BYTES && waitMs === 0;
    this.#latencyMs = isSmall ? durationMs : Math.min(this.#latencyMs, durationMs);
    this.#shortestMs = Math.min(this.#shortestMs, durationMs);
    this.#longestMs = Math.max(busyMs, this.#longestMs * DURATION_DECAY);
    const measuredBytes = bytes * this.#targetMs / durationMs;
    // Only a slow request lowers the limit, before the next one times out. A small request that was
    // fast does not show that a larger one would be slow.
    const isSlow = busyMs > this.#targetMs;
    if (isSlow || measuredBytes > (this.#maxBytes ?? this.#initialBytes)) {
      this.#maxBytes = measuredBytes;
    }
  }

  /**
   * Starts again with the lowest limit if a request has failed after a long time in flight, because
   * the next would time out too. Any other failure says nothing about the link, and starting again
   * would cost a distant client several round trips.
   */
  handleFailure({ sent }: ClientError, durationMs: number, waitMs: number = 0): void {
    const busyMs = durationMs - waitMs;
    if (sent !== "maybe" || busyMs < this.#targetMs) return;
    this.#longestMs = Math.max(busyMs, this.#longestMs);
    this.#maxBytes = 0;
  }

  /** How long the bytes in transit should take at most. */
  get #targetMs(): number {
    const remainingMs = this.#requestTimeoutMs - this.#latencyMs;
    return this.#latencyMs + Math.min(remainingMs / TRANSFERS_PER_TIMEOUT, MAX_TRANSFER_MS);
  }
}
