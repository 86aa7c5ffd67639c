import { OptionsError } from "../options/options_error.ts";
import { anInteger, invalidOption, validateOptions } from "../options/validate.ts";
import { toPlainBytes } from "../wire/bytes.ts";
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
} from "./frame_size.ts";
import { isInReadBuffer } from "./read_buffer.ts";

/** The default of Kafka's `socket.request.max.bytes`. */
const DEFAULT_MAX_SIZE = 104_857_600;
/** Shorter parts of a frame are copied, because tracking each one would cost more than the copy. */
const MIN_RETAINED_LENGTH = 4_096;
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
 * After each `push`, call `next` until it returns `undefined`. A frame that lies within one chunk is
 * a view of that chunk, and any other frame gets a new buffer. Do not modify or transfer a chunk
 * while a frame in it is incomplete or in use. If you reuse your read buffer, push a copy.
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

  // The current frame. Until `frame` is allocated, `parts` holds its bytes from earlier chunks. Small
  // parts are first collected in `block`.
  private prefixLength = 0;
  private size = 0;
  private partsLength = 0;
  private parts: Uint8Array[] = [];
  private block: Uint8Array = this.empty;
  private blockLength = 0;
  private frame: Uint8Array | undefined;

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
    const queued: QueuedChunk = { chunk: toPlainBytes(chunk), length: chunk.length };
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
    if (this.position === this.chunkLength) return undefined; // Its last frame may have been transferred.
    if (this.chunk.length !== this.chunkLength) throw this.fail(createDetachedError());
    if (this.prefixLength < PREFIX && !this.readPrefix()) return undefined;
    const from = this.position;
    const end = from + this.size - this.partsLength;
    if (end > this.chunkLength) {
      this.addPart(from === 0 ? this.chunk : this.chunk.subarray(from));
      return undefined;
    }
    this.position = end;
    this.prefixLength = 0;
    const { chunk } = this;
    if (this.partsLength > 0 || from < PREFIX) return this.finishFrame(chunk.subarray(from, end));
    const start = from - PREFIX;
    return isInReadBuffer(chunk) ? chunk.slice(start, end) : chunk.subarray(start, end);
  }

  /** Continues reading the size prefix. Returns `true` once it is complete and valid. */
  private readPrefix(): boolean {
    while (this.prefixLength < PREFIX) {
      if (this.position === this.chunkLength) return false;
      this.size = this.size << 8 | this.chunk[this.position++]!;
      this.prefixLength++;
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

  /**
   * Stores part of a frame that continues in the next chunk. It is retained without copying only if
   * it is large and fills most of its buffer, since a view keeps the whole buffer alive.
   */
  private addPart(part: Uint8Array): void {
    // The next read overwrites the read buffer, so its bytes go straight into the frame. Collecting
    // them first would copy them twice. Only a client's own sockets use that buffer, and Java's client
    // also allocates the size that a broker declares.
    if (isInReadBuffer(part)) this.frame ??= this.joinParts();
    if (this.frame) {
      this.frame.set(part, PREFIX + this.partsLength);
      this.partsLength += part.length;
    } else if (part.length >= MIN_RETAINED_LENGTH && 2 * part.length > part.buffer.byteLength) {
      this.flushBlock();
      this.parts.push(part);
      this.partsLength += part.length;
    } else this.copy(part);
  }

  /** Copies a part into the current block, and starts a new block if it is full. */
  private copy(part: Uint8Array): void {
    const free = this.block.length - this.blockLength;
    if (part.length > free) {
      this.copy(part.subarray(0, free));
      const rest = part.subarray(free);
      this.grow(rest);
      this.copy(rest);
      return;
    }
    this.block.set(part, this.blockLength);
    this.blockLength += part.length;
    this.partsLength += part.length;
  }

  /** Starts a block for `part`. It doubles the memory for this frame, up to the frame's size. */
  private grow(part: Uint8Array): void {
    this.flushBlock();
    const length = Math.max(part.length, this.partsLength);
    this.block = new Uint8Array(Math.min(length, this.size - this.partsLength));
  }

  /** Moves the filled region of the current block to the list of parts. */
  private flushBlock(): void {
    if (this.blockLength > 0) this.parts.push(this.block.subarray(0, this.blockLength));
    this.block = this.block.subarray(this.blockLength);
    this.blockLength = 0;
  }

  /** Allocates the whole frame, and moves the prefix and the parts so far into it. */
  private joinParts(): Uint8Array {
    this.flushBlock();
    const received = this.parts.reduce((sum, part) => sum + part.length, 0);
    // A detached part has length 0.
    if (received !== this.partsLength) throw this.fail(createDetachedError());
    const frame = new Uint8Array(PREFIX + this.size);
    new DataView(frame.buffer).setInt32(0, this.size);
    let position = PREFIX;
    for (const part of this.parts.splice(0)) {
      frame.set(part, position);
      position += part.length;
    }
    return frame;
  }

  /** Completes a frame that has begun in an earlier chunk. */
  private finishFrame(last: Uint8Array): Uint8Array {
    const frame = this.frame ?? this.joinParts();
    frame.set(last, PREFIX + this.partsLength);
    this.clearParts();
    return frame;
  }

  /** Releases the parts of the current frame. */
  private clearParts(): void {
    this.parts = [];
    this.block = this.empty;
    this.frame = undefined;
    this.partsLength = 0;
  }

  /** Returns the error for a stream that ends inside a frame. */
  private createTruncatedError(): DecodeError {
    return this.prefixLength < PREFIX
      ? createTruncatedFrameError(this.returned, undefined, this.prefixLength)
      : createTruncatedFrameError(this.returned, this.size, this.partsLength);
  }

  /** Releases all buffered bytes and records the error for later calls. */
  private fail(error: Error): Error {
    this.clearParts();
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
