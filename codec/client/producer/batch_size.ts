// How large a partition's batches get
//
// Small batches suit their readers. A share consumer downloads a whole batch for any of its records,
// and a consumer cannot get past a batch that exceeds its quota. But a partition sends only a few
// batches in each round trip, so small ones leave the link to a distant broker idle. Without a
// `batchSize`, a batch therefore stays at 16 KiB unless the partition's backlog would then take too
// many round trips.
//
// That is known only when a batch is about to be sent. So records are appended to small batches,
// and each is then merged with the batches behind it.

import { BUFFER_SIZES } from "../../protocol/records/buffer_pool.ts";
import { MAX_IN_FLIGHT_BATCHES, type ProducerSettings } from "./options.ts";

/**
 * The Java producer's default `batch.size`. Hardly any topic rejects it as too large, so a batch
 * of this size needs no precautions. Smaller batches would need more requests, and compress worse.
 */
export const SMALL_BATCH_SIZE = 16_384;

/**
 * librdkafka's default `batch.size`. With more, a topic with Kafka's default `max.message.bytes`
 * could reject the batch. With less, one partition could not fill a distant link.
 */
const LARGE_BATCH_SIZE = 1_000_000;

/**
 * Batches grow once a backlog would take longer than this to send. With much more, a local producer
 * at full speed stays at small batches, which cost more CPU time. With much less, ordinary bursts
 * become large batches.
 */
const MAX_DRAIN_MS = 20;

/**
 * A batch is sent without others behind it if it is this many times as large as any recent one. The
 * link may have narrowed since it last carried such batches, and five of them would then time out.
 * With a factor of 1, every slightly larger batch would leave a distant link idle for a round trip.
 */
const SUDDEN_GROWTH_FACTOR = 2;

/**
 * A single record that was accepted vouches for records up to this many times its size. With 1,
 * records that keep growing by a few bytes would take a round trip each, and expire on a distant link.
 */
const ACCEPTED_RECORD_FACTOR = 1.1;

/** What the sender knows about the link to a partition's leader. */
export interface LinkEstimate {
  /** The largest batch that the link can take now, or 0 if batches must stay small. */
  readonly maxBatchSize: number;
  /** How long a recent request has taken, or `Infinity` before the first response. */
  readonly roundTripMs: number;
}

/** Decides how large one partition's batches get. All sizes are in bytes before compression. */
export class BatchSizeLimit {
  readonly #settings: ProducerSettings;
  /** How many batches the partition can send in each round trip. */
  readonly #batchesPerRoundTrip: number;
  #topicLimit = Infinity;
  #acceptedSize = SMALL_BATCH_SIZE;
  #appendSize = SMALL_BATCH_SIZE;

  constructor(settings: ProducerSettings) {
    const { enableIdempotence, maxInFlightRequestsPerConnection } = settings;
    this.#settings = settings;
    this.#batchesPerRoundTrip = enableIdempotence
      ? Math.min(MAX_IN_FLIGHT_BATCHES, maxInFlightRequestsPerConnection)
      : 1;
  }

  /** The size that the topic is expected to accept. */
  get topicLimit(): number {
    return this.#topicLimit;
  }

  /** About the largest batch that the partition has recently accepted, and at least 16 KiB. */
  get acceptedSize(): number {
    return this.#acceptedSize;
  }

  /** The size at which a batch takes no more records. */
  get forAppending(): number {
    return this.#get(this.#appendSize);
  }

  isSuddenGrowth(size: number): boolean {
    return size > SUDDEN_GROWTH_FACTOR * this.#acceptedSize;
  }

  /**
   * Returns the size up to which batches are merged.
   *
   * @param backlogSize The size of all the partition's batches, including those in flight.
   */
  getForMerging(backlogSize: number, { maxBatchSize, roundTripMs }: LinkEstimate): number {
    const neededSize = backlogSize / this.#batchesPerRoundTrip * roundTripMs / MAX_DRAIN_MS;
    // This rounds to the nearest size whose buffers are reused. Each is about four times the last.
    const roundedSize = Math.max(...BUFFER_SIZES.filter((size) => size <= 2 * neededSize));
    const size = Math.min(roundedSize, maxBatchSize, LARGE_BATCH_SIZE);
    return this.#get(Math.max(size, SMALL_BATCH_SIZE));
  }

  /**
   * Lets records be appended to batches of the size that the link has just needed, because merging
   * copies them, which costs a tenth more CPU time. A batch cannot shrink again, so on a narrow link
   * they are still appended to small ones.
   */
  handleStart(mergeSize: number, { maxBatchSize }: LinkEstimate): void {
    this.#appendSize = maxBatchSize >= LARGE_BATCH_SIZE ? mergeSize : SMALL_BATCH_SIZE;
  }

  /** Returns to small batches, because the next burst may be smaller, or find another link. */
  handleEmpty(): void {
    this.#appendSize = SMALL_BATCH_SIZE;
  }

  /** Forgets the accepted sizes after a pause, in which the link or the topic may have changed. */
  handleIdle(): void {
    this.#acceptedSize = SMALL_BATCH_SIZE;
  }

  handleAccepted(size: number, recordCount: number): void {
    const factor = recordCount === 1 ? ACCEPTED_RECORD_FACTOR : 1;
    this.#acceptedSize = Math.max(factor * size, this.#acceptedSize);
  }

  /**
   * Adjusts the limits after a rejection. Halving finds the topic's limit within a few requests. But
   * a single record shows only that less than its size fits, and it undoes the halving that it has
   * caused, or one large record would keep the partition's batches small for good.
   */
  handleTooLarge(size: number, recordCount: number): void {
    this.#topicLimit = recordCount === 1 ? size - 1 : size >> 1;
    // The topic's limit may have been lowered, so earlier batches prove nothing any more.
    this.#acceptedSize = SMALL_BATCH_SIZE;
  }

  /** Applies the limits that hold on any link. A batch has to fit into a request. */
  #get(defaultSize: number): number {
    const { batchSize = defaultSize, maxRequestSize } = this.#settings;
    return Math.min(batchSize, maxRequestSize, this.#topicLimit);
  }
}
