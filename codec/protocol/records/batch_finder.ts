// Finds the next batch after a corrupt region of a log.

import { toDataView } from "../wire/bytes.ts";
import type { Batch } from "./batch.ts";
import {
  ATTRIBUTES_OFFSET,
  LAST_OFFSET_DELTA_OFFSET,
  LENGTH_OFFSET,
  RECORDS_COUNT_OFFSET,
} from "./header_offsets.ts";
import {
  computeChecksum,
  LOG_OVERHEAD,
  MAGIC_OFFSET,
  MIN_LENGTHS,
  readChecksum,
} from "./layout.ts";

const MAX_WASTED_BYTES = 2 ** 28;
const MAX_OFFSET_JUMP = 2n ** 32n;

/**
 * Searches for batches, first by a plausible header and then by the checksum.
 *
 * Hostile input can have a plausible header at every byte, which would make the search quadratic.
 * The finder therefore counts the bytes covered by failed checksums and stops after 256 MiB.
 */
export class BatchFinder {
  readonly #maxBytes: number;
  #wastedBytes = 0;
  /** The lowest offset that the next batch can have. */
  #minOffset = 0n;
  /** The lowest magic that the next batch can have. Logs do not return to an older format. */
  #minMagic: number | undefined;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  /** Whether the search budget is used up. */
  get isExhausted(): boolean {
    return this.#wastedBytes > MAX_WASTED_BYTES;
  }

  /** Takes the magic of the first header, even a corrupt one, as the format of the log. */
  observeMagic(magic: number): void {
    if (magic in MIN_LENGTHS) this.#minMagic ??= magic;
  }

  /** Calls `read`, and charges `size` to the budget unless it returns a valid batch. */
  charge(size: number, read: () => Batch): Batch {
    this.#wastedBytes += size;
    const batch = read();
    if (batch.crcValid) this.#wastedBytes -= size;
    return batch;
  }

  /** Records that the reader has moved past `batch`. */
  accept({ bytes, crcValid, lastOffset, magic }: Batch): void {
    if (!crcValid) {
      this.#wastedBytes -= bytes.length; // These bytes will not be searched again.
      return;
    }
    this.#minMagic = magic;
    // The checksum does not cover the offset, so a large jump is not trusted.
    const next = lastOffset + 1n;
    if (next > this.#minOffset && next - this.#minOffset < MAX_OFFSET_JUMP) this.#minOffset = next;
  }

  /** Returns whether a batch header could start at `at`. This runs for every byte. */
  isPlausible(view: DataView, at: number): boolean {
    const left = view.byteLength - at;
    if (left < LOG_OVERHEAD + MIN_LENGTHS[0]!) return false;
    const magic = view.getInt8(at + MAGIC_OFFSET);
    const min = MIN_LENGTHS[magic];
    if (min === undefined || magic < (this.#minMagic ?? 2) || left < LOG_OVERHEAD + min) {
      return false;
    }
    const length = view.getInt32(at + LENGTH_OFFSET);
    if (length < min || length + LOG_OVERHEAD > this.#maxBytes) return false;
    if (view.getBigInt64(at) < this.#minOffset) return false;
    return magic === 2 ? isPlausibleV2(view, at) : view.getUint8(at + 17) < 16;
  }

  /** Verifies the checksum of the batch at `at`, whose header must be plausible. */
  hasValidChecksum(bytes: Uint8Array, at = 0): boolean {
    const size = LOG_OVERHEAD + toDataView(bytes).getInt32(at + LENGTH_OFFSET);
    const batch = bytes.subarray(at, at + size);
    const isValid = computeChecksum(batch) === readChecksum(toDataView(batch));
    if (!isValid) this.#wastedBytes += size;
    return isValid;
  }

  /** Returns the position of the first plausible header from `at` to `end`, or `end`. */
  findHeader(bytes: Uint8Array, at: number, end: number): number {
    const view = toDataView(bytes);
    const hasLegacy = (this.#minMagic ?? 2) < 2;
    while (at < end && !this.isPlausible(view, at)) {
      if (hasLegacy) at++;
      else at = bytes.indexOf(2, at + 1 + MAGIC_OFFSET) - MAGIC_OFFSET; // Much faster than a loop.
      if (at < 0) return end;
    }
    return Math.min(at, end);
  }

  /** Returns the position of the first complete batch with a valid checksum, or -1. */
  findBatch(bytes: Uint8Array, from: number): number {
    const end = bytes.length;
    for (let at = from; at < end && !this.isExhausted; at++) {
      at = this.findHeader(bytes, at, end);
      if (at === end) break;
      const size = LOG_OVERHEAD + toDataView(bytes).getInt32(at + LENGTH_OFFSET);
      if (size <= bytes.length - at && this.hasValidChecksum(bytes, at)) return at;
    }
    return -1;
  }
}

/** Returns whether the attributes and the record count of a header with magic 2 are possible. */
export function isPlausibleV2(view: DataView, at: number): boolean {
  const lastOffsetDelta = view.getInt32(at + LAST_OFFSET_DELTA_OFFSET);
  const count = view.getInt32(at + RECORDS_COUNT_OFFSET);
  return view.getUint16(at + ATTRIBUTES_OFFSET) < 128 && lastOffsetDelta >= 0 && count >= 0 &&
    count - 1 <= lastOffsetDelta;
}
