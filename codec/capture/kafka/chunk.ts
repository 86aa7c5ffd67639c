// The unit in which stream data arrives.

import type { CaptureTime } from "../packet.ts";

/** Consecutive bytes of a stream, or a hole: a run of bytes that were not captured. */
export interface Chunk {
  /** Absent for a hole. */
  readonly bytes?: Uint8Array | undefined;
  readonly length: number;
  readonly t?: CaptureTime | undefined;
  readonly packet?: number | undefined;
  /** Replaces `packet` for a decrypted TLS record, which may span packets. */
  readonly packets?: readonly number[];
  readonly fileOffset?: number | undefined;
  readonly retransmitted?: boolean | undefined;
  /** The length of the hole that follows in the same segment, because of the snap length. */
  readonly cutBytes?: number | undefined;
  /** The sender may have received data that the capture has not shown yet. */
  readonly isAhead?: boolean | undefined;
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
    bytes: bytes?.subarray(count),
    fileOffset: fileOffset === undefined ? undefined : fileOffset + count,
  };
}

/** The approximate memory that a chunk object uses in addition to its data, in bytes. */
export const CHUNK_OVERHEAD = 512;
