// Reads the different kinds of byte sources as one sequence of chunks.

import { describeKind, isBytes } from "../wire/mod.ts";
import { concatBytes } from "./concat_bytes.ts";

/**
 * The input of a log or capture: bytes, a `Blob` or `File`, a web stream, or a Node.js stream.
 *
 * Each chunk is copied when it is read, so a generator may reuse its buffer. A stream that queues
 * chunks, as web and Node.js streams do by default, needs a new buffer for each. A `Uint8Array` is
 * not copied, so do not modify it while you use the results.
 *
 * If reading stops early, a stream is cancelled. A web stream is unlocked in either case.
 */
export type ByteSource =
  | Uint8Array
  | Blob
  | ReadableStream<Uint8Array>
  | AsyncIterable<Uint8Array>;

const BLOB_CHUNK_SIZE = 1_048_576;

/** A sliding window over a source. It buffers the requested bytes and at most one more chunk. */
export class ByteWindow {
  /** The position of the window in the source. */
  offset: number = 0;
  readonly #chunks: AsyncIterator<Uint8Array>;
  #bytes: Uint8Array = new Uint8Array(0);

  constructor(source: ByteSource) {
    this.#chunks = readChunks(source)[Symbol.asyncIterator]();
  }

  /** The buffered bytes. The memory is never reused, so views of it stay valid. */
  get bytes(): Uint8Array {
    return this.#bytes;
  }

  /** Buffers at least `n` bytes. Returns `false` if the source ends first. */
  async fill(n: number): Promise<boolean> {
    if (this.#bytes.length >= n) return true;
    const parts = this.#bytes.length > 0 ? [this.#bytes] : [];
    let size = this.#bytes.length;
    while (size < n) {
      const { done, value } = await this.#chunks.next();
      if (done) break;
      if (value.length > 0) parts.push(value);
      size += value.length;
    }
    this.#bytes = concatBytes(parts);
    return size >= n;
  }

  /** Discards the first `n` buffered bytes. */
  consume(n: number): void {
    this.offset += n;
    this.#bytes = this.#bytes.subarray(n);
  }

  /** Releases the source. */
  async close(): Promise<void> {
    await this.#chunks.return?.();
  }
}

/**
 * Returns the chunks of a source. Ending the iteration early cancels the source.
 *
 * @throws {TypeError} If `source` is not a {@linkcode ByteSource} or, during iteration, if a chunk
 *   is not a `Uint8Array`.
 */
export function readChunks(source: ByteSource): AsyncIterable<Uint8Array> {
  if (isBytes(source)) return yieldOnce(source);
  if (source instanceof Blob) return readBlob(source);
  if (isStream(source)) return validateChunks(readStream(source));
  if (typeof source?.[Symbol.asyncIterator] === "function") return validateChunks(source);
  throw sourceError("a Uint8Array, a Blob, a ReadableStream or an async iterable", source);
}

function isStream(value: unknown): value is ReadableStream {
  return typeof Object(value).getReader === "function";
}

async function* yieldOnce(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield await bytes;
}

async function* readBlob(blob: Blob): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < blob.size; at += BLOB_CHUNK_SIZE) {
    yield new Uint8Array(await blob.slice(at, at + BLOB_CHUNK_SIZE).arrayBuffer());
  }
}

type Result = IteratorResult<Uint8Array, undefined>;

const DONE: Result = { done: true, value: undefined };

/** Wraps the caller's iterable to validate and copy each chunk, and to release it on an early exit. */
function validateChunks(
  source: AsyncIterable<Uint8Array> & { destroy?(): void },
): AsyncIterable<Uint8Array> {
  return {
    [Symbol.asyncIterator]() {
      const chunks = source[Symbol.asyncIterator]();
      let hasEnded = false;
      const end = async (): Promise<Result> => {
        if (hasEnded) return DONE;
        hasEnded = true;
        // Ending the iterator of a Node.js stream has no effect before the first read.
        if (typeof source.destroy === "function") source.destroy();
        await chunks.return?.();
        return DONE;
      };
      const next = async (): Promise<Result> => {
        const { done, value } = await chunks.next();
        if (done) return DONE;
        // Results are views of the chunks, and outlive the source's next read.
        if (isBytes(value)) return { done: false, value: new Uint8Array(value) };
        end().catch(() => {}); // The TypeError is more useful than a cleanup failure.
        throw sourceError("Uint8Array chunks", value);
      };
      return { next, return: end };
    },
  };
}

/**
 * Uses a reader because not every runtime can iterate a stream, and because ending a stream's own
 * iterator waits for the pending chunk.
 */
function readStream(stream: ReadableStream<Uint8Array>): AsyncIterable<Uint8Array> {
  return {
    [Symbol.asyncIterator]() {
      const reader = stream.getReader();
      let isLocked = true;
      const unlock = () => {
        isLocked = false;
        reader.releaseLock();
      };
      const next = async (): Promise<Result> => {
        if (!isLocked) return DONE;
        let result = DONE;
        try {
          result = await reader.read() as Result;
          return result;
        } finally {
          if (result.done) unlock();
        }
      };
      const end = async (): Promise<Result> => {
        if (!isLocked) return DONE;
        const cancelled = reader.cancel();
        unlock();
        await cancelled;
        return DONE;
      };
      return { next, return: end };
    },
  };
}

function sourceError(expected: string, found: unknown): TypeError {
  return new TypeError(
    `Cannot read the source: expected ${expected}, found ${describeKind(found)}`,
  );
}
