// Presents a sequence of chunks as one stream of bytes.

import { toDataView, toPlainBytes } from "../wire/bytes.ts";
import { checkBytes } from "../wire/writer.ts";

/** A chunk that comes after the current one. */
interface QueuedChunk {
  bytes: Uint8Array;
  /** The buffer behind `bytes`, if small chunks can still be appended to it. */
  readonly block?: Uint8Array;
  next?: QueuedChunk;
}

const EMPTY = /* @__PURE__ */ new Uint8Array(0);
// Small chunks are coalesced, because an object for each would take more memory than its bytes.
const SMALL_CHUNK_SIZE = 1_024;
const COALESCE_SIZE = 16_384;

/**
 * A byte queue. After `has(n)` returns `true`, the next `n` bytes are contiguous in `bytes`,
 * starting at `at`. They are copied only if they span chunks. It never allocates more than it has
 * received, apart from one coalescing buffer.
 */
export class ChunkQueue {
  /** The current chunk. */
  bytes: Uint8Array = EMPTY;
  /** A view of `bytes`. */
  view: DataView = new DataView(EMPTY.buffer);
  /** The read position in `bytes`. */
  at: number = 0;
  #base = 0; // The stream offset of `bytes`.
  #queuedBytes = 0; // The total size of the queued chunks.
  #first: QueuedChunk | undefined;
  #last: QueuedChunk | undefined;

  /** The number of bytes consumed so far. */
  get offset(): number {
    return this.#base + this.at;
  }

  /** The number of bytes available. */
  get length(): number {
    return this.bytes.length - this.at + this.#queuedBytes;
  }

  /**
   * Appends a chunk, which must not be modified afterwards.
   *
   * @throws {TypeError} If it is not a `Uint8Array`.
   */
  push(chunk: Uint8Array): void {
    checkBytes("read a chunk", chunk);
    if (chunk.length === 0) return;
    this.#queuedBytes += chunk.length;
    if (chunk.length < SMALL_CHUNK_SIZE && this.#first) this.#coalesce(chunk);
    else this.#append({ bytes: toPlainBytes(chunk) });
  }

  /** Returns whether `n` bytes are available and, if so, makes them contiguous. */
  has(n: number): boolean {
    return this.bytes.length - this.at >= n || this.#gather(n);
  }

  /** Consumes `n` bytes that `has` has confirmed, and returns a view that stays valid. */
  take(n: number): Uint8Array {
    const { at } = this;
    this.at = at + n;
    return this.bytes.subarray(at, at + n);
  }

  /** Skips up to `n` bytes and returns how many it skipped. */
  skip(n: number): number {
    let left = n;
    for (;;) {
      const here = Math.min(left, this.bytes.length - this.at);
      this.at += here;
      left -= here;
      if (left === 0 || !this.#advance()) return n - left;
    }
  }

  #append(queued: QueuedChunk): void {
    if (this.#last) this.#last.next = queued;
    else this.#first = queued;
    this.#last = queued;
  }

  #coalesce(chunk: Uint8Array): void {
    const last = this.#last!;
    const used = last.bytes.length;
    if (last.block && used + chunk.length <= last.block.length) {
      last.block.set(chunk, used);
      last.bytes = last.block.subarray(0, used + chunk.length);
      return;
    }
    const block = new Uint8Array(COALESCE_SIZE);
    block.set(chunk);
    this.#append({ bytes: block.subarray(0, chunk.length), block });
  }

  #gather(n: number): boolean {
    if (this.length < n) return false;
    if (this.at === this.bytes.length) this.#advance();
    if (this.bytes.length - this.at < n) this.#join(n);
    return true;
  }

  /** Copies the next `n` bytes into a new chunk. */
  #join(n: number): void {
    const joined = new Uint8Array(n);
    const { offset } = this;
    for (let filled = 0;;) {
      const part = this.bytes.subarray(this.at, this.at + n - filled);
      joined.set(part, filled);
      filled += part.length;
      this.at += part.length;
      if (filled === n) break;
      this.#advance();
    }
    this.#requeueRest();
    this.#setCurrent(joined, offset);
  }

  /** Moves the unread rest of the current chunk to the front of the queue. */
  #requeueRest(): void {
    const bytes = this.bytes.subarray(this.at);
    if (bytes.length === 0) return;
    this.#first = this.#first ? { bytes, next: this.#first } : { bytes };
    this.#last ??= this.#first;
    this.#queuedBytes += bytes.length;
  }

  /** Moves to the next chunk. Returns `false` if there are no more. */
  #advance(): boolean {
    const first = this.#first;
    if (first === undefined) return false;
    if (first.bytes.length === 0) { // Empty chunks are never queued.
      throw new TypeError("Cannot read a chunk: its buffer was detached after it was pushed");
    }
    const { offset } = this;
    this.#first = first.next;
    if (this.#first === undefined) this.#last = undefined;
    this.#queuedBytes -= first.bytes.length;
    this.#setCurrent(first.bytes, offset);
    return true;
  }

  #setCurrent(bytes: Uint8Array, base: number): void {
    this.bytes = bytes;
    this.view = toDataView(bytes);
    this.at = 0;
    this.#base = base;
  }
}
