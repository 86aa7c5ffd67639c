// TCP sequence numbers wrap at 2^32. A "position" is an unwrapped sequence number, so positions can
// be compared directly.

import type { CaptureTime, Segment } from "../packet.ts";

/** Returns `a - b` as an int32, in serial number arithmetic (RFC 1982). */
export function seqDistance(a: number, b: number): number {
  return (a - b) | 0;
}

/** Returns the position of `seq` that is closest to the position `near`. */
export function toPosition(seq: number, near: number): number {
  return near + ((seq - near) | 0);
}

// TCP header flags.

export const FIN = 1;
export const SYN = 2;
export const RST = 4;
export const ACK = 16;

/** The part of a stream that a segment covers: captured bytes, uncaptured bytes, then a FIN. */
export interface Span {
  /** The position of the first byte. */
  readonly position: number;
  readonly bytes: Uint8Array;
  /** The number of uncaptured bytes after `bytes`. */
  readonly hole: number;
  /** Whether it ends with a FIN, which consumes one sequence number. */
  readonly isFin: boolean;
  /** Whether part of its segment had been seen before. */
  readonly isRetransmitted: boolean;
  readonly t: CaptureTime | undefined;
  readonly packet: number;
  readonly fileOffset: number | undefined;
}

export function createSpan(segment: Segment, position: number, isFin: boolean): Span {
  const { payload: bytes, hole, t, packet, fileOffset } = segment;
  return { position, bytes, hole, isFin, isRetransmitted: false, t, packet, fileOffset };
}

/** Returns the position after a span. */
export function getSpanEnd({ position, bytes, hole, isFin }: Span): number {
  return position + bytes.length + hole + (isFin ? 1 : 0);
}

/** Returns the part of a span between two positions inside it. */
export function sliceSpan(span: Span, from: number, to: number, isRetransmitted: boolean): Span {
  const { position, bytes, fileOffset } = span;
  const holeAt = position + bytes.length;
  return {
    position: from,
    bytes: bytes.subarray(Math.min(from - position, bytes.length), to - position),
    hole: Math.max(0, Math.min(to, holeAt + span.hole) - Math.max(from, holeAt)),
    isFin: span.isFin && to === getSpanEnd(span),
    isRetransmitted,
    t: span.t,
    packet: span.packet,
    fileOffset: fileOffset === undefined ? undefined : fileOffset + from - position,
  };
}
