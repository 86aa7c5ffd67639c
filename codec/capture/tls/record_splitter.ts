// Splits one direction of a connection into TLS records.

import { ByteQueue, type StreamSlice } from "../kafka/byte_queue.ts";
import { readRecordLength, RECORD_HEADER_BYTES } from "./record.ts";

/** A record, which may contain holes, or bytes that do not start with a record header. */
export interface RecordPart {
  readonly isRecord: boolean;
  readonly slice: StreamSlice;
}

/** The number of bytes that one step of the search for a record header examines. */
const SEARCH_BYTES = 4_096;

/** A queue that finds the next record again after a header was lost. */
export class RecordSplitter extends ByteQueue {
  /** Removes and returns the next part, or returns `undefined` if it is not complete yet. */
  next(): RecordPart | undefined {
    if (this.length < RECORD_HEADER_BYTES) return undefined;
    const length = readRecordLength(this.peek(RECORD_HEADER_BYTES));
    if (length === undefined) return { isRecord: false, slice: this.take(this.#findHeader()) };
    return length <= this.length ? { isRecord: true, slice: this.take(length) } : undefined;
  }

  /**
   * Returns the number of bytes to skip before the next possible record header. Ciphertext resembles
   * a header about once in 3 MB, and such a false match causes a few more records to be skipped.
   */
  #findHeader(): number {
    if (this.holeCause) return this.chunks[0]!.length;
    const bytes = this.peek(SEARCH_BYTES);
    let at = 1;
    while (at + RECORD_HEADER_BYTES <= bytes.length && !readRecordLength(bytes, at)) at++;
    return at;
  }
}
