// Finds the next frame after a hole, after an invalid size, or in a capture that starts mid-frame.

import { readInt32 } from "../bytes.ts";
import { SIZE_BYTES } from "./header.ts";

/** How well some bytes match the start of a frame. */
export type Match =
  /** The bytes match the connection's state, such as a correlation ID that is in flight. */
  | "certain"
  /** The bytes are a valid request header, but there is no known client ID to compare with. */
  | "likely"
  /** The bytes could be the start of a frame. */
  | "possible"
  /** More bytes are needed. */
  | "incomplete"
  | "no";

/** Recognises the frames of one direction of a connection. */
export interface FrameMatcher {
  readonly maxFrameBytes: number;
  /**
   * Returns how well `bytes` match the start of a frame, including its size prefix. `previous` is
   * the frame that would precede them.
   */
  match(bytes: Uint8Array, previous?: Uint8Array): Match;
}

const MAX_CANDIDATES = 64;
const MIN_FRAME_SIZE = 4;
/** Enough for a request header with a client ID of 255 bytes. */
export const LOOKAHEAD_BYTES = 270;
/** The approximate memory of a number in a `Set`. */
const SET_ENTRY_BYTES = 32;

/**
 * Scans a region without holes for its first frame, as the segments arrive. A candidate is
 * confirmed if it ends where a segment ends, or if another frame follows it. Peers usually write
 * whole frames, so candidates at the start of a segment are tried first and need less evidence.
 */
export class FrameScanner {
  readonly #matcher: FrameMatcher;
  #bytes: Uint8Array = new Uint8Array(512);
  #length = 0;
  #scannedUpTo = 0;
  /** The offsets of the candidates at the start of a segment. */
  readonly #aligned: number[] = [];
  /** The offsets of the candidates within a segment. */
  readonly #unaligned: number[] = [];
  readonly #segmentEnds = new Set<number>();

  constructor(matcher: FrameMatcher) {
    this.#matcher = matcher;
  }

  /** The approximate memory in use, in bytes. */
  get memory(): number {
    return this.#length + SET_ENTRY_BYTES * this.#segmentEnds.size;
  }

  /** Appends a segment. */
  add(segment: Uint8Array): void {
    if (this.#aligned.length >= MAX_CANDIDATES) {
      // Every search checks all open candidates, so drop the oldest one that is not certain.
      this.#aligned.splice(Math.max(0, this.#aligned.findIndex((at) => !this.#isCertain(at))), 1);
    }
    this.#aligned.push(this.#length);
    const length = this.#length + segment.length;
    if (length > this.#bytes.length) {
      const grown = new Uint8Array(Math.max(length, 2 * this.#bytes.length));
      grown.set(this.#bytes.subarray(0, this.#length));
      this.#bytes = grown;
    }
    this.#bytes.set(segment, this.#length);
    this.#length = length;
    this.#segmentEnds.add(length);
  }

  /** Returns the offset of the first confirmed frame, if there is one yet. */
  findConfirmed(atEnd: boolean): number | undefined {
    let found = this.#confirm(this.#aligned, atEnd);
    if (found === undefined) {
      this.#collectUnaligned(atEnd);
      found = this.#confirm(this.#unaligned, atEnd);
    }
    if (found === undefined) return undefined;
    // The match may be payload of an earlier frame that is certain but not yet complete.
    return this.#aligned.some((at) => at < found && this.#isCertain(at)) ? undefined : found;
  }

  /** Returns the offset of a frame whose header is certain, even though the frame is incomplete. */
  findIncomplete(): number | undefined {
    return [...this.#aligned, ...this.#unaligned].find((at) => this.#isCertain(at));
  }

  /** Returns the first confirmed candidate, and removes the rejected candidates before it. */
  #confirm(candidates: number[], atEnd: boolean): number | undefined {
    const isAligned = candidates === this.#aligned;
    let kept = 0;
    for (let i = 0; i < candidates.length; i++) {
      const at = candidates[i]!;
      const isFrame = this.#isFrame(at, isAligned || at === 0);
      if (isFrame) {
        candidates.splice(kept, i - kept);
        return at;
      }
      if (isFrame === undefined && !atEnd) candidates[kept++] = at;
    }
    candidates.length = kept;
    return undefined;
  }

  #collectUnaligned(atEnd: boolean): void {
    const end = atEnd ? this.#length : this.#length - LOOKAHEAD_BYTES;
    for (; this.#scannedUpTo < end; this.#scannedUpTo++) {
      const at = this.#scannedUpTo;
      const size = readInt32(this.#bytes, at);
      // This cheap test rejects nearly every offset.
      if (size < MIN_FRAME_SIZE || size > this.#matcher.maxFrameBytes) continue;
      if (this.#unaligned.length >= MAX_CANDIDATES) this.#unaligned.shift();
      if (this.#matcher.match(this.#peek(at)) === "no" || this.#segmentEnds.has(at)) continue;
      this.#unaligned.push(at);
    }
  }

  /** Returns whether a frame starts at an offset, or `undefined` if more bytes are needed. */
  #isFrame(at: number, isAligned: boolean): boolean | undefined {
    const match = this.#matcher.match(this.#peek(at));
    if (match === "incomplete") return undefined;
    if (match === "no" || match === "possible" && !isAligned) return false;
    const end = at + SIZE_BYTES + readInt32(this.#bytes, at);
    if (end > this.#length) return undefined;
    const isTrusted = isAligned || match === "certain";
    if (isTrusted && this.#segmentEnds.has(end)) return true;
    const next = this.#matcher.match(this.#peek(end), this.#peek(at));
    if (next === "incomplete") return undefined;
    return isTrusted ? next !== "no" : next === "certain";
  }

  #isCertain(at: number): boolean {
    return this.#matcher.match(this.#peek(at)) === "certain";
  }

  #peek(at: number): Uint8Array {
    return this.#bytes.subarray(at, Math.min(at + LOOKAHEAD_BYTES, this.#length));
  }
}
