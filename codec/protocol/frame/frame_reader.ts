import { OptionsError } from "../options/options_error.ts";
import { anInteger, invalidOption, validateOptions } from "../options/validate.ts";
import type { DecodeError } from "../wire/errors.ts";
import { formatByteCount } from "../wire/reader.ts";
import { checkBytes } from "../wire/writer.ts";
import {
  createFrameError,
  createNegativeSizeError,
  createTruncatedFrameError,
  detectOtherProtocol,
  MAX_SIZE,
  PREFIX,
  setInt32,
} from "./frame_size.ts";

/** The default of Kafka's `socket.request.max.bytes`. */
const DEFAULT_MAX_SIZE = 104_857_600;
/**
 * The buffer of an incomplete frame grows by this factor. With 2, the outgrown buffers would add up
 * to the size of the frame again, whereas with 16 they add up to a fifteenth of it. With much more,
 * a peer could reserve a lot of memory by sending a few bytes.
 */
const GROWTH = 16;
const MAX_SIZE_CHECK = /* @__PURE__ */ anInteger(0, MAX_SIZE);

/** A queued chunk. `length` is its length when pushed, which reveals a later transfer. */
interface QueuedChunk {
  readonly chunk: Uint8Array;
  readonly length: number;
  next?: QueuedChunk;
}

/**
 * Reassembles frames from the chunks of a byte stream, such as a socket.
 *
 * After each `push`, call `next` until it returns `undefined`. Then you can read into the same buffer
 * again, because each frame is copied into a buffer of its own.
 *
 * Memory use grows with the bytes received, not with the size that a prefix declares, and an invalid
 * size is rejected as soon as its four bytes arrive. After an error, the reader discards further
 * chunks and keeps throwing the same error.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { FrameReader } from "kafka-wire";
 *
 * const reader = new FrameReader({ maxSize: 1_048_576 });
 * reader.push(Uint8Array.of(0, 0, 0));
 * assert.equal(reader.next(), undefined);
 * reader.push(Uint8Array.of(1, 7));
 * assert.deepEqual(reader.next(), Uint8Array.of(0, 0, 0, 1, 7));
 * ```
 */
export class FrameReader {
  // The fields are `private` rather than `#private`, because tests clone a `Connection` together
  // with its reader.

  /**
   * A smaller size is rejected with reason `"truncated"` as soon as it has been read.
   *
   * @internal
   */
  minSize = 0;
  private limit: number = DEFAULT_MAX_SIZE;
  private pushed = 0;
  private returned = 0;
  private error: Error | undefined;
  private ended = false;

  // The current chunk and the queue of unread ones.
  private readonly empty: Uint8Array = new Uint8Array(0);
  private chunk: Uint8Array = this.empty;
  private chunkLength = 0;
  private position = 0;
  private queueHead: QueuedChunk | undefined;
  private queueTail: QueuedChunk | undefined;

  // The current frame. `frameLength` counts its bytes so far, including those of the size prefix.
  private frame: Uint8Array = this.empty;
  private frameLength = 0;
  private size = 0;

  /**
   * Creates a reader at the start of a stream.
   *
   * @throws {OptionsError} If `maxSize` is not an integer from 0 to 2³¹ − 1, or an option is
   *   unknown.
   */
  constructor(options: { readonly maxSize?: number | undefined } = {}) {
    validateOptions(options, { maxSize: MAX_SIZE_CHECK });
    if (options.maxSize !== undefined) this.maxSize = options.maxSize;
  }

  /**
   * The maximum frame size in bytes, excluding the size prefix. The default is 104,857,600, as in
   * Kafka.
   *
   * You can change it at any time, for example after authentication. The new value applies to every
   * frame whose prefix has not been read yet.
   */
  get maxSize(): number {
    return this.limit;
  }

  set maxSize(bytes: number) {
    if (!MAX_SIZE_CHECK.test(bytes)) {
      throw new OptionsError([invalidOption("maxSize", MAX_SIZE_CHECK.expected, bytes)]);
    }
    this.limit = bytes;
  }

  /** The number of bytes pushed but not yet returned in a frame. It is 0 after an error. */
  get buffered(): number {
    return this.error ? 0 : this.pushed - this.returned;
  }

  /**
   * Adds the next chunk of the stream, which may be empty.
   *
   * @throws {TypeError} If `chunk` is not a `Uint8Array` or is detached, or after `end`.
   */
  push(chunk: Uint8Array): void {
    checkBytes("read frames", chunk);
    if (this.ended) throw new TypeError("Cannot push a chunk after end()");
    if (this.error || chunk.length === 0) return;
    this.pushed += chunk.length;
    const queued: QueuedChunk = { chunk, length: chunk.length };
    if (this.queueTail) this.queueTail.next = queued;
    else this.queueHead = queued;
    this.queueTail = queued;
  }

  /**
   * Returns the next frame including its size prefix, or `undefined` if it is not complete yet.
   *
   * @throws {DecodeError} With reason `"not-kafka"` for the start of TLS, HTTP, SSH or the PROXY
   *   protocol, `"length-out-of-range"` for a negative size, `"limit"` for a size above `maxSize`,
   *   or `"truncated"` for an incomplete frame after `end`. `offset` is relative to the stream.
   * @throws {TypeError} If the buffer of a pushed chunk has been detached or shrunk.
   */
  next(): Uint8Array | undefined {
    if (this.error) throw this.error;
    do {
      const frame = this.readFromChunk();
      if (frame) {
        this.returned += frame.length;
        return frame;
      }
    } while (this.advance());
    if (this.ended && this.buffered > 0) throw this.fail(this.createTruncatedError());
    return undefined;
  }

  /**
   * Marks the end of the stream. Complete frames remain available from `next`.
   *
   * @throws {DecodeError} With reason `"truncated"` if the stream ends inside a frame. If there are
   *   unread chunks, `next` throws this error instead when it reaches that frame.
   */
  end(): void {
    this.ended = true;
    if (this.error) throw this.error;
    if (this.queueHead || this.position < this.chunkLength) return;
    if (this.buffered > 0) throw this.fail(this.createTruncatedError());
  }

  /** Consumes the current chunk until it completes a frame, which it returns, or runs out. */
  private readFromChunk(): Uint8Array | undefined {
    if (this.position === this.chunkLength) return undefined;
    if (this.chunk.length !== this.chunkLength) throw this.fail(createDetachedError());
    if (this.frameLength < PREFIX && !this.readPrefix()) return undefined;
    const missing = PREFIX + this.size - this.frameLength;
    const part = this.chunk.subarray(this.position, this.position + missing);
    this.position += part.length;
    this.append(part);
    if (part.length < missing) return undefined;
    const { frame } = this;
    this.frame = this.empty;
    this.frameLength = 0;
    setInt32(frame, 0, this.size);
    return frame;
  }

  /** Continues reading the size prefix. Returns `true` once it is complete and valid. */
  private readPrefix(): boolean {
    while (this.frameLength < PREFIX) {
      if (this.position === this.chunkLength) return false;
      this.size = this.size << 8 | this.chunk[this.position++]!;
      this.frameLength++;
    }
    const error = this.checkSize(this.size);
    if (error) throw this.fail(error);
    return true;
  }

  /** Returns the error for an invalid size prefix. */
  private checkSize(size: number): DecodeError | undefined {
    const start = this.returned;
    // Later in the stream, a size within the limit is trusted even if it resembles another protocol.
    const isSuspect = start === 0 || size > this.limit;
    const otherProtocol = isSuspect ? detectOtherProtocol(start, size) : undefined;
    if (otherProtocol) return otherProtocol;
    if (size < 0) return createNegativeSizeError(start, size);
    if (size < this.minSize) {
      const expected = `a frame of at least ${this.minSize} bytes`;
      return createFrameError("truncated", start, expected, `${size}`);
    }
    if (size <= this.limit) return undefined;
    const expected = `frame of at most ${formatByteCount(this.limit)}`;
    return createFrameError("limit", start, expected, `${size}`);
  }

  /** Releases the current chunk and moves to the next. Returns `false` if the queue is empty. */
  private advance(): boolean {
    const next = this.queueHead;
    this.chunk = next?.chunk ?? this.empty;
    this.chunkLength = next?.length ?? 0;
    this.position = 0;
    this.queueHead = next?.next;
    if (!this.queueHead) this.queueTail = undefined;
    return next !== undefined;
  }

  /** Copies a part to the end of the current frame. */
  private append(part: Uint8Array): void {
    const length = this.frameLength + part.length;
    if (length > this.frame.length) {
      // Count down from the whole frame, so that the last buffer has exactly its length.
      let capacity = PREFIX + this.size;
      while (capacity > GROWTH * length) capacity = Math.ceil(capacity / GROWTH);
      const grown = new Uint8Array(capacity);
      grown.set(this.frame);
      this.frame = grown;
    }
    this.frame.set(part, this.frameLength);
    this.frameLength = length;
  }

  /** Returns the error for a stream that ends inside a frame. */
  private createTruncatedError(): DecodeError {
    return this.frameLength < PREFIX
      ? createTruncatedFrameError(this.returned, undefined, this.frameLength)
      : createTruncatedFrameError(this.returned, this.size, this.frameLength - PREFIX);
  }

  /** Releases all buffered bytes and records the error for later calls. */
  private fail(error: Error): Error {
    this.frame = this.empty;
    this.queueHead = undefined;
    this.advance();
    this.error = error;
    return error;
  }
}

function createDetachedError(): TypeError {
  return new TypeError(
    "Cannot read frames: the buffer of a pushed chunk was detached or shrunk. Push a copy instead.",
  );
}
