// Limits the memory that incomplete frames use across all connections (`limits.totalPendingBytes`).

import type { CaptureTime } from "../packet.ts";
import { CHUNK_OVERHEAD } from "./chunk.ts";

/** The memory that one direction of a connection uses. */
interface Usage {
  /** The captured bytes that are buffered. */
  readonly bytes: number;
  /** The approximate size of the objects that describe them, in bytes. */
  readonly overhead: number;
}

/** One direction of a connection that may be waiting for the rest of a frame. */
export interface Buffering {
  /** Copies the buffered data out of any larger buffers that it refers to. */
  detach(): void;
  /** Discards buffered data. Repeated calls eventually discard all of it. */
  evict(t: CaptureTime | undefined, seq: number): void;
}

const NO_USAGE: Usage = { bytes: 0, overhead: 0 };
const MIN_OVERHEAD_LIMIT = 1_048_576;

/** Returns the overhead allowed with a limit of `maxBytes`. This bounds the cost of tiny chunks. */
function maxOverhead(maxBytes: number): number {
  return Math.max(2 * maxBytes, MIN_OVERHEAD_LIMIT);
}

/**
 * Adds up the buffered bytes and selects a stream to evict when there are too many. The largest
 * buffer is exempt, because by default a single frame may be larger than the whole budget.
 */
export class BufferBudget {
  readonly #maxBytes: number;
  /** Ordered by how long each has been waiting for its current frame, longest first. */
  readonly #streams = new Map<Buffering, Usage>();
  /** The streams that may still refer to `#currentBuffer`. */
  readonly #attached = new Set<Buffering>();
  #currentBuffer: ArrayBufferLike | undefined;
  /**
   * The stream with the largest buffer. If it is emptied, the next stream to grow takes its place.
   */
  #largest: Buffering | undefined;
  #bytes = 0;
  #overhead = 0;
  // The data of the connections whose protocol is being detected. It cannot be evicted.
  #undetectedBytes = 0;
  #undetectedChunks = 0;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  /** Records a stream's usage. A stream that made progress moves to the back of the eviction order. */
  record(stream: Buffering, usage: Usage, madeProgress: boolean): void {
    const previous = this.#getUsage(stream);
    const { bytes, overhead } = usage.bytes === 0 ? NO_USAGE : usage;
    this.#bytes += bytes - previous.bytes;
    this.#overhead += overhead - previous.overhead;
    if (madeProgress || bytes === 0) this.#streams.delete(stream);
    if (bytes === 0) return;
    this.#streams.set(stream, usage);
    if (bytes >= this.#getUsage(this.#largest).bytes) this.#largest = stream;
  }

  #getUsage(stream: Buffering | undefined): Usage {
    return (stream && this.#streams.get(stream)) ?? NO_USAGE;
  }

  /** Whether the undetected connections alone exhaust the budget, so that they must be decided. */
  get isFullOfUndetected(): boolean {
    return this.#undetectedBytes >= this.#maxBytes ||
      CHUNK_OVERHEAD * this.#undetectedChunks >= maxOverhead(this.#maxBytes);
  }

  /** Records data that a detector has buffered or, with negative numbers, released. */
  addUndetected(bytes: number, chunks: number): void {
    this.#undetectedBytes += bytes;
    this.#undetectedChunks += chunks;
  }

  /** Evicts streams until the budget is met. */
  enforce(t: CaptureTime | undefined, seq: number): void {
    for (let victim; (victim = this.#findVictim()) !== undefined;) victim.evict(t, seq);
  }

  #findVictim(): Buffering | undefined {
    if (this.#streams.size === 0) return undefined;
    const bytes = this.#bytes - this.#getUsage(this.#largest).bytes;
    const hasExcessOverhead = this.#overhead > maxOverhead(this.#maxBytes);
    if (!hasExcessOverhead && bytes + this.#undetectedBytes <= this.#maxBytes) return undefined;
    for (const stream of this.#streams.keys()) {
      if (hasExcessOverhead || stream !== this.#largest) return stream;
    }
    return undefined;
  }

  /**
   * Detaches all streams from the previous input buffer if `input` is a view of a new one. A few
   * buffered bytes would otherwise keep a whole block of the file alive.
   */
  beginInput(input: Uint8Array): void {
    if (this.#attached.size === 0 || input.buffer === this.#currentBuffer) return;
    for (const stream of this.#attached) stream.detach();
    this.#attached.clear();
  }

  /** Notes that `stream` has buffered part of `input`, the most recent input. */
  attach(stream: Buffering, input: Uint8Array): void {
    this.#attached.add(stream);
    this.#currentBuffer = input.buffer;
  }
}
