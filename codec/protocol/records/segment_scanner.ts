// Splits a log of any size into batches and the invalid regions between them.

import { toDataView } from "../wire/bytes.ts";
import { DecodeError, formatByteCount } from "../wire/mod.ts";
import type { Batch } from "./batch.ts";
import { checksumError, headerError } from "./batch_error.ts";
import { BatchFinder } from "./batch_finder.ts";
import type { ByteWindow } from "./byte_source.ts";
import { LENGTH_OFFSET } from "./header_offsets.ts";
import { LOG_OVERHEAD, MAGIC_END, MIN_LENGTHS, V2_HEADER_SIZE } from "./layout.ts";
import { parseBatch, readBatchSize } from "./read_batches.ts";
import type { SegmentWarningEvent } from "./segment_event.ts";

/** A region of the log that is not a batch. */
export type InvalidRegion = Omit<SegmentWarningEvent, "kind" | "id" | "count">;

/** Reads a log batch by batch. The result does not depend on how the input is chunked. */
export class SegmentScanner {
  readonly #window: ByteWindow;
  readonly #maxBytes: number;
  readonly #finder: BatchFinder;

  /** Batches larger than `maxBytes` are skipped. */
  constructor(window: ByteWindow, maxBytes: number) {
    this.#window = window;
    this.#maxBytes = maxBytes;
    this.#finder = new BatchFinder(maxBytes);
  }

  /** Returns the next batch or invalid region, or `undefined` at the end of the log. */
  async next(): Promise<Batch | InvalidRegion | undefined> {
    const window = this.#window;
    await window.fill(MAGIC_END);
    if (window.bytes.length === 0) return undefined;
    try {
      const size = this.#readSize();
      if (size === 0) return await this.#readZeros();
      if (size > this.#maxBytes && size !== Infinity) return await this.#skipOversized(size);
      if (await window.fill(size)) return await this.#readBatch(size);
      return this.#readTruncated(size);
    } catch (error) {
      if (!(error instanceof DecodeError)) throw error;
      return await this.#resynchronize(error);
    }
  }

  /** Returns the size of the next batch, `Infinity` if unknown, or 0 if its length field is 0. */
  #readSize(): number {
    const { bytes, offset } = this.#window;
    const view = toDataView(bytes.subarray(0, MAGIC_END));
    if (view.byteLength === MAGIC_END) this.#finder.observeMagic(view.getInt8(MAGIC_END - 1));
    if (bytes.length >= LOG_OVERHEAD && view.getInt32(LENGTH_OFFSET) === 0) return 0;
    return readBatchSize(view, 0, offset);
  }

  /**
   * Skips a batch without holding it, so its checksum cannot be verified. Its length is corrupt if
   * the log ends inside the batch, or a valid batch starts there.
   */
  async #skipOversized(size: number): Promise<InvalidRegion> {
    const { offset } = this.#window;
    const error = this.#lengthError(
      `the batch is larger than ${this.#maxBytes} bytes (limits.batchBytes)`,
    );
    const region = await this.#resynchronize(error, offset, offset + size);
    if (region.code !== "corrupt" || region.bytes !== size) return region;
    const limit = new DecodeError({ ...region.error!, subject: "Batch", reason: "limit" });
    return { ...region, code: "too-large", error: limit };
  }

  async #readBatch(size: number): Promise<Batch | InvalidRegion> {
    const window = this.#window;
    const bytes = window.bytes.subarray(0, size);
    const options = { crc: "report" } as const;
    const batch = this.#finder.charge(size, () => parseBatch(bytes, window.offset, options));
    if (!batch.crcValid) {
      const error = checksumError(batch);
      // A valid batch inside this one means that the length field is corrupt.
      const inside = this.#finder.findBatch(bytes, 1);
      if (inside >= 0) return this.#skip(inside, error);
      if (!await this.#endsAtBoundary(size)) throw error;
    }
    window.consume(size);
    this.#finder.accept(batch);
    return batch;
  }

  /** Returns whether the next `size` bytes are followed by a batch header or the end of the log. */
  async #endsAtBoundary(size: number): Promise<boolean> {
    const window = this.#window;
    await window.fill(size + V2_HEADER_SIZE);
    if (window.bytes.length === size) return true;
    return this.#finder.isPlausible(toDataView(window.bytes), size);
  }

  /**
   * Handles a batch that extends past the end of the log: it is truncated, or its length is
   * corrupt.
   */
  #readTruncated(size: number): Batch | InvalidRegion {
    const { bytes, offset: fileOffset } = this.#window;
    const { length } = bytes;
    const inside = this.#finder.findBatch(bytes, 1);
    if (inside >= 0) {
      const problem = `the length ${size - LOG_OVERHEAD} extends past the end of the log`;
      return this.#skip(inside, this.#lengthError(problem));
    }
    this.#window.consume(length);
    if (this.#finder.isExhausted) return scanLimitRegion(fileOffset, length);
    const text = `The log ends with an incomplete batch of ${formatByteCount(length)}`;
    return { code: "partial", text, fileOffset, bytes: length };
  }

  /** Reads a run of zeros, which is preallocated space if it ends the log and corrupt otherwise. */
  async #readZeros(): Promise<Batch | InvalidRegion> {
    const window = this.#window;
    const fileOffset = window.offset;
    for (;;) {
      const { bytes } = window;
      const n = bytes.findIndex((byte) => byte !== 0);
      // Keep the last 11 zeros, which could be the offset and length of the next batch.
      const hasMore = n < 0 && await window.fill(bytes.length + 1);
      if (n < 0 && !hasMore) break;
      const zeros = (n < 0 ? bytes.length : n) - LOG_OVERHEAD + 1;
      window.consume(Math.max(0, zeros));
      if (n >= 0) {
        const problem = `expected at least ${MIN_LENGTHS[0]}, found 0`;
        const error = headerError({ offset: fileOffset }, "batchLength", problem);
        return await this.#resynchronize(error, fileOffset);
      }
    }
    window.consume(window.bytes.length);
    const bytes = window.offset - fileOffset;
    const text = `The log ends with ${formatByteCount(bytes)} of preallocated zeros`;
    return { code: "preallocated", text, fileOffset, bytes };
  }

  /** Returns an error for the length field of the batch at the start of the window. */
  #lengthError(problem: string): DecodeError {
    const { offset, bytes } = this.#window;
    const baseOffset = toDataView(bytes).getBigInt64(0);
    return headerError({ offset, baseOffset }, "batchLength", problem);
  }

  /** Skips to the next valid batch, but not past the file offset `limit`, and reports the skipped region. */
  async #resynchronize(
    error: DecodeError,
    fileOffset = this.#window.offset,
    limit = Infinity,
  ): Promise<InvalidRegion> {
    const window = this.#window;
    if (window.offset === fileOffset) window.consume(1);
    if (this.#finder.isExhausted) window.consume(await this.#drain());
    else await this.#scan(limit);
    return this.#reportSkipped(error, fileOffset);
  }

  /** Skips `n` bytes and reports them as corrupt. */
  #skip(n: number, error: DecodeError): InvalidRegion {
    const fileOffset = this.#window.offset;
    this.#window.consume(n);
    return this.#reportSkipped(error, fileOffset);
  }

  #reportSkipped(error: DecodeError, fileOffset: number): InvalidRegion {
    const bytes = this.#window.offset - fileOffset;
    if (this.#finder.isExhausted) return scanLimitRegion(fileOffset, bytes);
    const located = new DecodeError({ ...error, subject: "Batch", offset: fileOffset });
    return { code: "corrupt", text: located.message, fileOffset, bytes, error: located };
  }

  /** Advances to the next batch with a valid checksum, to `limit` or to the end of the log. */
  async #scan(limit: number): Promise<void> {
    const window = this.#window;
    for (;;) {
      const hasMore = await window.fill(V2_HEADER_SIZE);
      const { bytes } = window;
      const searchable = hasMore ? bytes.length - V2_HEADER_SIZE + 1 : bytes.length;
      const end = Math.min(searchable, limit - window.offset);
      const at = this.#finder.findHeader(bytes, 0, end);
      window.consume(at);
      if (at === bytes.length || window.offset === limit) return;
      if (at === end) continue;
      const isComplete = await window.fill(
        LOG_OVERHEAD + toDataView(bytes).getInt32(at + LENGTH_OFFSET),
      );
      if (isComplete && this.#finder.hasValidChecksum(window.bytes)) return;
      window.consume(this.#finder.isExhausted ? await this.#drain() : 1);
    }
  }

  /** Discards the rest of the source as it arrives. Returns the size of the last buffered part. */
  async #drain(): Promise<number> {
    const window = this.#window;
    while (await window.fill(window.bytes.length + 1)) window.consume(window.bytes.length - 1);
    return window.bytes.length;
  }
}

function scanLimitRegion(fileOffset: number, bytes: number): InvalidRegion {
  const text = "The search for the next valid batch reached its limit; the rest was skipped";
  return { code: "scan-limit", text, fileOffset, bytes };
}
