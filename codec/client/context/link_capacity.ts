// How much the network link to a broker carries
//
// A distant broker needs large requests, or the link is idle for most of each round trip. A slow
// link needs small requests, or they outlast `requestTimeoutMs`. No fixed size suits both, so the
// producer's `Sender` and the consumer's `Fetcher` keep a `LinkCapacity` for each broker. It
// measures their requests, and limits the bytes that they have in transit.
//
// Each response proves a rate: the bytes divided by the duration of the request. The link is at
// least that fast, because the duration includes the round trip. The limit is what that rate
// carries in the target time, which is normally 5 seconds. If 100 kB take 400 ms, for example, the
// limit becomes 1.25 MB. So the limit can grow tenfold in one round trip, and yet never assumes a
// higher rate than has been measured.
//
// A broker can also be slow whatever the size of a request. Suppose that it takes 8 seconds for
// every request. Each response then lowers the limit, until the requests are so small that their
// whole duration counts as latency. The latency is added to the target time, which becomes 13
// seconds, and the limit grows again.

import type { ClientError } from "../errors/client_error.ts";

// Constants for the limit on the bytes in transit

/**
 * How long the bytes in transit should take at most, not counting the latency. With a longer time,
 * a seek and the records of other partitions would wait longer behind a large transfer, and after
 * 10 seconds the client would count as stalled. With a shorter time, the limit would need more
 * round trips to grow to the speed of a distant link.
 */
const MAX_TRANSFER_MS = 5_000;
/**
 * A transfer is planned to take at most a third of `requestTimeoutMs`, if that is less than
 * `MAX_TRANSFER_MS`. The margin is needed because a producer can have up to one batch more in
 * transit than planned. Without it, that extra batch makes requests on a slow link time out.
 */
const TRANSFERS_PER_TIMEOUT = 3;
/**
 * The limit never falls below this size, which is the Java producer's default `batch.size`. A
 * timeout resets the measured limit to 0, so without a minimum a producer would never send again.
 */
const MIN_BYTES = 16_384;
/**
 * A request up to this size is small: its whole duration counts as latency, and none as transfer.
 *
 * A producer that is limited to `MIN_BYTES` in flight can exceed that by one small batch, and the
 * total must still count as small. Otherwise the producer would never learn the latency of a slow
 * broker, its limit would never rise, and its records would expire. If large requests counted too,
 * the transfer time on a slow link would be taken for latency, and requests would keep growing
 * until the client is stalled.
 */
const MAX_SMALL_REQUEST_BYTES = 2 * MIN_BYTES;

// Constants for `efficientBytes`, the size of a Fetch response that keeps the link busy

/**
 * A Fetch response is large enough once its transfer lasts this many round trips. The link is idle
 * for one round trip between two responses, so it is then in use for more than 90 % of the time.
 * With 3 instead of 12, a backlog of 20 MB at a round trip of 400 ms takes about twice as many
 * requests. If responses kept growing beyond this size, a Fetch from a nearby broker would take
 * seconds, and a seek would have to wait for it.
 */
const EFFICIENT_ROUND_TRIPS = 12;
/**
 * Roughly how fast one thread can process fetched records. `efficientBytes` is at most what it can
 * process in one round trip. Without this bound, a consumer on loopback fetched larger responses,
 * needed twice the memory, and was no faster.
 */
const MAX_HANDLED_BYTES_PER_MS = 250_000;

// Constants for `extendedTimeoutMs`, the timeout of a batch that exceeds the limit

/**
 * `extendedTimeoutMs` as a multiple of the duration of the longest recent request, including one
 * that timed out. With 1, the timeout would not grow after a request has timed out, and a batch
 * that needs longer would never arrive.
 */
const TIMEOUT_GROWTH = 2;
/**
 * The upper bound of `extendedTimeoutMs`, as a multiple of `requestTimeoutMs`. Without a bound,
 * every request that a frozen broker leaves unanswered would double the timeout, and the client
 * would take ever longer to notice a failure.
 */
const MAX_TIMEOUT_FACTOR = 4;
/**
 * Each response multiplies the remembered duration of the longest request by this factor. With 0,
 * one small batch between two large batches would reset `extendedTimeoutMs`, and the second large
 * batch would time out again. With 1, the timeout would never return to normal.
 */
const DURATION_DECAY = 0.9;

/** Decides how many bytes of records may be in transit between a client and one broker. */
export class LinkCapacity {
  readonly #requestTimeoutMs: number;
  readonly #initialBytes: number;
  /** The limit, or `undefined` until a measurement has replaced `#initialBytes`. */
  #maxBytes: number | undefined;
  /**
   * The broker's latency: the duration of the last small request, or of any later request that was
   * faster. Large requests must be able to lower it, because during a backlog there are no small
   * requests. One slow response would otherwise keep `#targetMs` high, and so allow long transfers,
   * until the backlog has gone.
   */
  #latencyMs = 0;
  /** The shortest that any request has taken, which stands for the round trip. */
  #shortestMs = Infinity;
  /**
   * The duration of the longest recent request, without the time for which a Fetch may have waited
   * at the broker for new records.
   */
  #longestMs = 0;

  /** @param assumedKbps The rate of the client's own link until it is measured, in kbit/s. */
  constructor(requestTimeoutMs: number, assumedKbps: number) {
    this.#requestTimeoutMs = requestTimeoutMs;
    this.#initialBytes = assumedKbps / 8 * this.#getTargetMs();
  }

  /**
   * The timeout for a request that is larger than the limit, because it has a batch that cannot be
   * divided. It grows beyond `requestTimeoutMs` after a request has taken long. Otherwise every
   * attempt to send such a batch over a slow link would time out before the batch has arrived.
   */
  get extendedTimeoutMs(): number {
    const timeoutMs = this.#requestTimeoutMs;
    const wantedMs = Math.ceil(TIMEOUT_GROWTH * this.#longestMs);
    return Math.min(Math.max(wantedMs, timeoutMs), MAX_TIMEOUT_FACTOR * timeoutMs);
  }

  /** An upper bound of the round trip, or `Infinity` before the first response. */
  get roundTripMs(): number {
    return this.#shortestMs;
  }

  /**
   * The size of a Fetch response beyond which a consumer would hardly get faster, or 0 before the
   * link has been measured. It can exceed `getMaxBytes`, so the caller has to apply that limit too.
   */
  get efficientBytes(): number {
    if (!this.#maxBytes) return 0;
    const bytesPerRoundTrip = this.#maxBytes / this.#getTargetMs() * this.#shortestMs;
    const handledBytes = MAX_HANDLED_BYTES_PER_MS * this.#shortestMs;
    return Math.floor(Math.min(EFFICIENT_ROUND_TRIPS * bytesPerRoundTrip, handledBytes));
  }

  /**
   * Returns how many bytes may be in transit to or from this broker. Until the link has been
   * measured, the assumed rate is divided among the `brokerCount` brokers that the client uses.
   * Their first requests share the client's own link, and would otherwise time out if that is slow.
   */
  getMaxBytes(brokerCount: number): number {
    return Math.max(Math.floor(this.#maxBytes ?? this.#initialBytes / brokerCount), MIN_BYTES);
  }

  /**
   * Returns how long a transfer of `bytes` is expected to take. The consumer adds this to the time
   * within which it expects a Fetch response. Otherwise, when it fetches from a follower, it would
   * give up on a follower that is still sending a large response.
   */
  estimateMs(bytes: number, brokerCount: number): number {
    return Math.floor(this.#getTargetMs() * bytes / this.getMaxBytes(brokerCount));
  }

  /**
   * Updates the limit from a request that has succeeded.
   *
   * @param bytes The bytes that were transferred while the request was in flight. They include
   *   those of earlier requests that were still in flight when it was sent.
   * @param waitMs How long the broker may have held a Fetch while it waited for new records. That
   *   time is no sign of a slow link or broker, so it neither lowers the limit nor extends the
   *   timeout.
   */
  handleResponse(bytes: number, durationMs: number, waitMs: number = 0): void {
    durationMs = Math.max(durationMs, 1); // A coarse clock can show no time at all.
    const busyMs = durationMs - waitMs;
    const isSmall = bytes <= MAX_SMALL_REQUEST_BYTES && waitMs === 0;
    this.#latencyMs = isSmall ? durationMs : Math.min(this.#latencyMs, durationMs);
    this.#shortestMs = Math.min(this.#shortestMs, durationMs);
    this.#longestMs = Math.max(busyMs, this.#longestMs * DURATION_DECAY);
    const measuredBytes = bytes * this.#getTargetMs() / durationMs;
    // `measuredBytes` is how much could be transferred in `#targetMs` at this request's rate. Any
    // request can raise the limit to that, but only a request that took longer than `#targetMs` can
    // lower it. A small, fast request measures a low rate too, but that does not show that a larger
    // request would be slow.
    const isSlow = busyMs > this.#getTargetMs();
    if (isSlow || measuredBytes > (this.#maxBytes ?? this.#initialBytes)) {
      this.#maxBytes = measuredBytes;
    }
  }

  /**
   * Lowers the limit on the bytes in transit to `MIN_BYTES` if a request has failed after being in
   * flight for `#targetMs` or longer, because another request of that size would probably time out
   * too. Any other failure says nothing about the link, so the limit stays as it is. A distant
   * client would need several round trips to raise it again.
   */
  handleFailure({ sent }: ClientError, durationMs: number, waitMs: number = 0): void {
    const busyMs = durationMs - waitMs;
    if (sent !== "maybe" || busyMs < this.#getTargetMs()) return;
    this.#longestMs = Math.max(busyMs, this.#longestMs);
    this.#maxBytes = 0;
  }

  /** The target time: how long the bytes in transit should take at most, including the latency. */
  #getTargetMs(): number {
    const remainingMs = this.#requestTimeoutMs - this.#latencyMs;
    return this.#latencyMs + Math.min(remainingMs / TRANSFERS_PER_TIMEOUT, MAX_TRANSFER_MS);
  }
}
