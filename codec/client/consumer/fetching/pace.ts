import type { LinkCapacity } from "../../context/link_capacity.ts";
import { DEFAULT_PARTITION_BYTES } from "../options.ts";

/**
 * From this measured round trip on, a broker is certainly distant. A new process can measure 15 ms
 * even on loopback, because its first Fetch runs cold code, and later ones overlap with handlers.
 */
const DISTANT_ROUND_TRIP_MS = 20;
/**
 * When a handler has waited for a distant broker's response, the next Fetch waits until a handler is
 * idle again, but for at most this fraction of the round trip. A fast handler shows in that time
 * that it needs more. Without the wait, the Fetch would be too small, and a backlog of 20 MB took
 * two more round trips. A longer wait would leave the link idle.
 */
const TRIAL_PART = 1 / 4;
/**
 * While many backlogs take small turns and the handlers are busy, a broker gets a Fetch only this
 * often. Each of 500 backlogs would otherwise get a request of its own, which took four times the
 * CPU time. A longer time would delay the new records of the broker's other partitions.
 */
const REFILL_INTERVAL_MS = 100;
/**
 * The longest poll that `fetchDurationMs` allows for. It is the default `fetchMaxWaitMs`. After a
 * poll or an outage of minutes, the consumer would otherwise keep reading minutes ahead.
 */
const MAX_POLL_MS = 500;
/** The part of a long poll that `fetchDurationMs` still allows for after each further response. */
const POLL_DECAY = 0.9;
/**
 * Responses are small if a Fetch delays the application by less than this. With 10 ms, a consumer
 * of many partitions would leave a wide link idle more often, and save little memory.
 */
const NEAR_DELAY_MS = 5;
/**
 * The decoded size of a nearby broker's response, for each whole millisecond of that delay.
 * With a third of this, the additional requests cost about 15 % more CPU time for records of 1 kB.
 * Much larger responses take so long to process that they reach the garbage collector's old
 * generation, where they pile up. For records of 100 bytes, that took 100 MB more memory.
 */
const NEAR_BYTES_PER_MS = 3 << 20;

/** Measures how long the handlers wait for one broker, and so when and how much to fetch. */
export class Pace {
  readonly #link: LinkCapacity;
  readonly #maxPartitionFetchBytes: number | undefined;
  #sentMs = -Infinity;
  #idleSinceMs: number | undefined;
  #fetchDurationMs = 0;
  /**
   * How much time an additional Fetch would cost the application, measured anew for each Fetch as the
   * time for which a handler had nothing to do. The round trip alone would not do: a new process
   * overestimates it, and a nearby broker can become slow.
   */
  #delayMs = Infinity;
  #trialEndMs = -Infinity;

  constructor(link: LinkCapacity, maxPartitionFetchBytes: number | undefined) {
    this.#link = link;
    this.#maxPartitionFetchBytes = maxPartitionFetchBytes;
  }

  /** When the last Fetch was sent. */
  get sentMs(): number {
    return this.#sentMs;
  }

  /** When a handler first had nothing to do since `sentMs`. */
  get idleSinceMs(): number | undefined {
    return this.#idleSinceMs;
  }

  /** How long a partition may have to wait for records: the last Fetch, or a recent long poll. */
  get fetchDurationMs(): number {
    return this.#fetchDurationMs;
  }

  /**
   * Returns the size of a response: enough to keep the network busy, or enough for the partitions if
   * that is more. A larger response would delay seeks and newer records, which have to wait while it
   * is in transit.
   *
   * @param expansion How many times as large the batches are likely to be once decoded.
   */
  getResponseBytes(partitionCount: number, brokerCount: number, expansion: number): number {
    let bytes = (partitionCount || 1) * (this.#maxPartitionFetchBytes ?? DEFAULT_PARTITION_BYTES);
    if (this.#maxPartitionFetchBytes === undefined && this.#delayMs < NEAR_DELAY_MS) {
      // Another request costs little time, so the partitions can take turns in small responses.
      const decodedBytes = NEAR_BYTES_PER_MS * Math.max(Math.floor(this.#delayMs), 1);
      const nearBytes = Math.floor(decodedBytes / expansion);
      bytes = Math.min(bytes, Math.max(nearBytes, DEFAULT_PARTITION_BYTES));
    }
    const link = this.#link;
    return Math.min(Math.max(bytes, link.efficientBytes), link.getMaxBytes(brokerCount));
  }

  /** Returns until when the next Fetch waits, as long as all handlers are busy. */
  getStartMs(hasSmallRefills: boolean): number {
    return Math.max(this.#trialEndMs, this.#sentMs + (hasSmallRefills ? REFILL_INTERVAL_MS : 0));
  }

  handleIdleHandler(nowMs: number): void {
    this.#idleSinceMs ??= nowMs;
  }

  handleRequest(nowMs: number, hasIdleHandler: boolean): void {
    this.#sentMs = nowMs;
    this.#idleSinceMs = hasIdleHandler ? nowMs : undefined;
  }

  /** @param waitMs How long the broker may have held the Fetch as a long poll. */
  handleResponse(nowMs: number, waitMs: number): void {
    const { roundTripMs } = this.#link;
    const durationMs = nowMs - this.#sentMs;
    const pollMs = Math.min(Math.max(durationMs, POLL_DECAY * this.#fetchDurationMs), MAX_POLL_MS);
    this.#fetchDurationMs = Math.max(durationMs - waitMs, pollMs);
    // If the handlers had work for two thirds of the duration, they are the bottleneck, and the
    // duration says little about the broker: a busy thread is late to read the response.
    const idleMs = nowMs - (this.#idleSinceMs ?? nowMs);
    const isHidden = roundTripMs < DISTANT_ROUND_TRIP_MS && idleMs < durationMs / 3;
    this.#delayMs = isHidden ? 0 : Math.max(idleMs - waitMs, roundTripMs);
  }

  /** Lets the handlers show how fast they are, if one has just waited for a distant broker. */
  startTrial(nowMs: number): void {
    const { roundTripMs } = this.#link;
    if (this.#idleSinceMs === undefined || roundTripMs < DISTANT_ROUND_TRIP_MS) return;
    this.#trialEndMs = nowMs + Math.floor(TRIAL_PART * roundTripMs);
  }
}
