// Buffers one direction of a connection, and remembers which packet each byte came from.

import { concatBytes } from "../../protocol/records/concat_bytes.ts";
import { detachBytes, getInt32 } from "../bytes.ts";
import type { ByteRange } from "../event.ts";
import type { CaptureTime } from "../packet.ts";
import { type Chunk, CHUNK_OVERHEAD, skipBytes } from "./chunk.ts";

/** A range of the stream that has been removed from the queue. */
export interface StreamSlice {
  /** The offset in the stream. */
  readonly start: number;
  /** The length in the stream, including holes. */
  readonly length: number;
  /** The bytes up to the first hole. */
  readonly bytes: Uint8Array;
  /** The total length of the holes. */
  readonly missing: number;
  /** The cause of the first hole. */
  readonly holeCause?: Chunk["cause"];
  /** The times of the first chunk and of the last. */
  readonly startedAt?: CaptureTime | undefined;
  readonly t?: CaptureTime | undefined;
  readonly packets: readonly number[];
  readonly file: ByteRange["file"];
  readonly retransmitted: boolean;
}

/** A first-in, first-out queue of chunks and holes. */
export class ByteQueue {
  /** The stream offset of the first queued byte. */
  position: number = 0;
  /** The number of queued bytes, including holes. */
  length: number = 0;
  readonly #chunks: Chunk[] = [];
  /** The index of the first chunk that has not been taken. */
  #head = 0;
  /** Chunks before this index do not keep a much larger buffer alive. */
  #detachedUpTo = 0;
  #holeBytes = 0;

  push(chunk: Chunk): void {
    if (chunk.length === 0) return;
    this.#chunks.push(chunk);
    this.length += chunk.length;
    if (chunk.bytes === undefined) this.#holeBytes += chunk.length;
  }

  /** The number of queued bytes, excluding holes. */
  get captured(): number {
    return this.length - this.#holeBytes;
  }

  /** The approximate memory that the queue uses in addition to its data, in bytes. */
  get overhead(): number {
    return CHUNK_OVERHEAD * (this.#chunks.length - this.#head);
  }

  /** The queued chunks and holes. */
  get chunks(): readonly Chunk[] {
    return this.#chunks.slice(this.#head);
  }

  /** The cause of the first hole in the queue, if there is one. */
  get holeCause(): Chunk["cause"] {
    return this.#holeBytes === 0 ? undefined : this.chunks.find(({ cause }) => cause)?.cause;
  }

  /** Copies chunks that are views of much larger buffers, so that those can be garbage collected. */
  detach(): void {
    for (let i = Math.max(this.#detachedUpTo, this.#head); i < this.#chunks.length; i++) {
      const chunk = this.#chunks[i]!;
      if (chunk.bytes) this.#chunks[i] = { ...chunk, bytes: detachBytes(chunk.bytes) };
    }
    this.#detachedUpTo = this.#chunks.length;
  }

  /** Returns the next `count` bytes without removing them, or fewer if a hole or the end is nearer. */
  peek(count: number): Uint8Array {
    const first = this.#chunks[this.#head]?.bytes;
    if (first && first.length >= count) return first.subarray(0, count);
    const parts: Uint8Array[] = [];
    for (let i = this.#head, size = 0; size < count; i++) {
      const part = this.#chunks[i]?.bytes?.subarray(0, count - size);
      if (part === undefined) break;
      parts.push(part);
      size += part.length;
    }
    return concatBytes(parts);
  }

  /** Returns the next four bytes as an int32, unless a hole or the end is nearer. */
  peekInt32(): number | undefined {
    // This runs for every packet, so it avoids the view that `peek` allocates.
    const first = this.#chunks[this.#head]?.bytes;
    const bytes = first && first.length >= 4 ? first : this.peek(4);
    return bytes.length < 4 ? undefined : getInt32(bytes, 0);
  }

  /** Removes and returns the next `length` bytes, which must not exceed the queue's length. */
  take(length: number): StreamSlice {
    const builder = new SliceBuilder();
    for (let remaining = length; remaining > 0;) {
      const chunk = this.#chunks[this.#head]!;
      const count = Math.min(remaining, chunk.length);
      builder.add(chunk, count);
      if (count < chunk.length) this.#chunks[this.#head] = skipBytes(chunk, count);
      else this.#head++;
      remaining -= count;
    }
    const slice = builder.build(this.position, length);
    this.position += length;
    this.length -= length;
    this.#holeBytes -= slice.missing;
    // Removing the taken chunks in batches keeps the cost per chunk constant.
    if (this.length === 0 || this.#head > 1_024 && 2 * this.#head > this.#chunks.length) {
      this.#chunks.splice(0, this.#head);
      this.#detachedUpTo = Math.max(0, this.#detachedUpTo - this.#head);
      this.#head = 0;
    }
    return slice;
  }
}

/** Assembles a slice from parts of several chunks. */
class SliceBuilder {
  readonly #parts: Uint8Array[] = [];
  readonly #packets: number[] = [];
  readonly #file: [offset: number, length: number][] = [];
  #missing = 0;
  #holeCause: Chunk["cause"];
  #startedAt: CaptureTime | undefined;
  #t: CaptureTime | undefined;
  #retransmitted = false;

  /** Adds the first `count` bytes of a chunk. */
  add(chunk: Chunk, count: number): void {
    const { bytes, t, packet, fileOffset, retransmitted } = chunk;
    const part = bytes && count < bytes.length ? bytes.subarray(0, count) : bytes;
    if (part && this.#missing === 0) this.#parts.push(part);
    this.#startedAt ??= t;
    if (t) this.#t = t;
    if (bytes === undefined) {
      this.#missing += count;
      this.#holeCause ??= chunk.cause;
      return;
    }
    if (chunk.packets) chunk.packets.forEach((each) => this.#addPacket(each));
    else if (packet !== undefined) this.#addPacket(packet);
    if (retransmitted) this.#retransmitted = true;
    if (fileOffset === undefined) return;
    const last = this.#file.at(-1);
    if (last && last[0] + last[1] === fileOffset) last[1] += count;
    else this.#file.push([fileOffset, count]);
  }

  #addPacket(packet: number): void {
    if (this.#packets.at(-1) !== packet) this.#packets.push(packet);
  }

  build(start: number, length: number): StreamSlice {
    return {
      start,
      length,
      bytes: concatBytes(this.#parts),
      missing: this.#missing,
      holeCause: this.#holeCause,
      startedAt: this.#startedAt,
      t: this.#t,
      // Most frames have one packet, and calling sort() is slow even then.
      packets: this.#packets.length > 1 ? this.#packets.sort((a, b) => a - b) : this.#packets,
      file: this.#file,
      retransmitted: this.#retransmitted,
    };
  }
}
