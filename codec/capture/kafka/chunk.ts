// The unit in which stream data arrives, and a compact representation for runs of tiny chunks.

import { concatBytes } from "../../protocol/records/concat_bytes.ts";
import type { CaptureTime } from "../packet.ts";

/** Consecutive bytes of a stream, or a hole: a run of bytes that were not captured. */
export interface Chunk {
  /** Absent for a hole. */
  readonly bytes?: Uint8Array;
  readonly length: number;
  readonly t?: CaptureTime;
  readonly packet?: number;
  /** For a decrypted TLS record that spans packets, all of them. */
  readonly packets?: readonly number[];
  readonly fileOffset?: number;
  readonly retransmitted?: boolean;
  /** Present only for a hole. */
  readonly cause?: HoleCause;
  /** The hole stands for TLS records, whose plaintext is shorter by an unknown amount. */
  readonly isEstimate?: boolean;
}

/** Why bytes of a stream are missing. */
type HoleCause = "lost-segment" | "snaplen" | "discarded" | "encrypted" | "stream-end";

/** Returns a chunk without its first `count` bytes. */
export function skipBytes(chunk: Chunk, count: number): Chunk {
  const { bytes, fileOffset } = chunk;
  return {
    ...chunk,
    length: chunk.length - count,
    ...(bytes && { bytes: bytes.subarray(count) }),
    ...(fileOffset !== undefined && { fileOffset: fileOffset + count }),
  };
}

/** The approximate memory that a chunk object uses in addition to its data, in bytes. */
export const CHUNK_OVERHEAD = 512;
/** The memory overhead in bytes of a chunk that is stored in a {@linkcode ChunkRun}. */
export const MERGED_CHUNK_OVERHEAD = 40;

/**
 * Consecutive small chunks, merged into three typed arrays. Without this, a peer that sends one
 * byte per segment would make the decoder use 500 times the size of the stream.
 */
export class ChunkRun {
  readonly bytes: Uint8Array;
  readonly length: number;
  readonly count: number;
  /** A run never contains a hole. */
  readonly cause: undefined = undefined;
  /** For each chunk, `length << 1 | retransmitted`. */
  readonly #lengths: Uint16Array;
  /** For each chunk: packet number, file offset, seconds and nanoseconds. NaN means absent. */
  readonly #origins: Float64Array;

  constructor(chunks: readonly Chunk[]) {
    this.bytes = concatBytes(chunks.map(({ bytes }) => bytes!));
    this.length = this.bytes.length;
    this.count = chunks.length;
    this.#lengths = Uint16Array.from(
      chunks,
      ({ length, retransmitted }) => length << 1 | (retransmitted ? 1 : 0),
    );
    this.#origins = Float64Array.from(chunks.flatMap(
      ({ packet = NaN, fileOffset = NaN, t }) => [
        packet,
        fileOffset,
        t?.seconds ?? NaN,
        t?.nanoseconds ?? NaN,
      ],
    ));
  }

  /** Yields the original chunks that overlap the range `[from, to)`, each with its start offset. */
  *overlapping(from: number, to: number): Generator<readonly [start: number, chunk: Chunk]> {
    for (let i = 0, start = 0; start < to; i++) {
      const end = start + (this.#lengths[i]! >> 1);
      if (end > from) {
        const [packet, fileOffset, seconds, nanoseconds] = this.#origins.subarray(4 * i, 4 * i + 4);
        yield [start, {
          bytes: this.bytes.subarray(start, end),
          length: end - start,
          ...(!Number.isNaN(seconds) && { t: { seconds: seconds!, nanoseconds: nanoseconds! } }),
          ...(!Number.isNaN(packet) && { packet: packet! }),
          ...(!Number.isNaN(fileOffset) && { fileOffset: fileOffset! }),
          ...((this.#lengths[i]! & 1) === 1 && { retransmitted: true }),
        }];
      }
      start = end;
    }
  }
}
