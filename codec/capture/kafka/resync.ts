// Finds the next frame after a hole, after an invalid size, or in a capture that starts mid-frame.
//
// Records are full of bytes that look like a header. Integers pass for a size and a correlation ID,
// and so does the start of every batch. A false frame would show record data, blame its sender, and
// swallow the real frames within its size. So a match normally needs a body that decodes, and an end
// where a segment ends or another frame starts. Whatever lacks evidence stays part of the gap.

import { getInt32 } from "../bytes.ts";
import { SIZE_BYTES } from "./header.ts";

/** How well some bytes match the header of a frame. */
export type Match =
  /** They have the connection's client ID, or the correlation ID of a request that is in flight. */
  | "certain"
  /** They are the header of a known request, but there is no client ID to compare with. */
  | "likely"
  /** They could be a header. */
  | "possible"
  /** More bytes are needed. */
  | "incomplete"
  | "no";

/** Recognises the frames of one direction of a connection. */
export interface FrameMatcher {
  readonly maxFrameBytes: number;
  /**
   * Returns how well `bytes` match the start of a frame, including its size prefix. Given the
   * `previous` frame, only a header that can follow it matches.
   */
  match(bytes: Uint8Array, previous?: Uint8Array): Match;
  /**
   * Returns whether a frame with a matching header decodes, as far as its bytes reach. It is
   * `undefined` if there is no schema to try, as for a response whose request is missing.
   */
  decodes(frame: Uint8Array): boolean | undefined;
  /**
   * Returns whether the broker has just responded to one of the Produce requests from `first` to
   * `last`. A producer that fills its link never ends a write, so nothing else may confirm them.
   */
  hasResponse?(first: Uint8Array, last: Uint8Array): boolean;
}

/**
 * What speaks for a frame at the first byte of a region. A packet capture can start anywhere, but
 * most connections are idle between frames. A pasted stream or a file is meant to start with one.
 */
export type RegionStart = "gap" | "capture" | "stream";

/** An offset at which a frame may start. */
interface Candidate {
  readonly at: number;
  readonly isAligned: boolean;
  /** The offset of the last frame that is known to follow it, or `at`. */
  last: number;
}

const MAX_CANDIDATES = 64;
const MIN_FRAME_SIZE = 4;
/** A sender cuts a long write into segments of at least this size. */
const MIN_FULL_SEGMENT_BYTES = 1_200;
/** By default, no record is larger than this (`message.max.bytes`). */
const MAX_RECORD_BYTES = 1_048_588;
/**
 * A response confirms small requests only in a run of this size. A shorter one may be the value of a
 * record. With much more, the responses would stop waiting for their requests.
 */
const MIN_LARGE_RUN_BYTES = 65_536;
/** Enough for a request header with a client ID of 255 bytes. */
export const LOOKAHEAD_BYTES = 270;
/** The approximate memory of an entry in a `Map`. */
const MAP_ENTRY_BYTES = 32;

/**
 * Scans a region without holes for its first frame, as the segments arrive. Peers usually write
 * whole frames, so candidates at the start of a segment need less evidence.
 */
export class FrameScanner {
  readonly #matcher: FrameMatcher;
  readonly #start: RegionStart;
  #bytes: Uint8Array = new Uint8Array(512);
  #length = 0;
  #scannedUpTo = 1;
  /** The candidates at the start of a segment, and those within one. */
  readonly #aligned: Candidate[] = [];
  readonly #unaligned: Candidate[] = [];
  /** For the end of each segment, whether the segment is short, so that it ends a write. */
  readonly #segmentEnds = new Map<number, boolean>();
  #lastSegmentBytes = 0;

  constructor(matcher: FrameMatcher, start: RegionStart) {
    this.#matcher = matcher;
    this.#start = start;
  }

  /** The approximate memory in use, in bytes. */
  get memory(): number {
    return this.#length + MAP_ENTRY_BYTES * this.#segmentEnds.size;
  }

  /** Appends a segment, of which the snap length has cut off `cutBytes`. */
  add(segment: Uint8Array, cutBytes = 0): void {
    if (this.#aligned.length >= MAX_CANDIDATES) {
      // Every search checks all open candidates, so drop the oldest one that is not certain.
      const index = this.#aligned.findIndex(({ at }) => !this.#isCertain(at));
      this.#aligned.splice(Math.max(0, index), 1);
    }
    this.#aligned.push({ at: this.#length, isAligned: true, last: this.#length });
    const length = this.#length + segment.length;
    if (length > this.#bytes.length) {
      const grown = new Uint8Array(Math.max(length, 2 * this.#bytes.length));
      grown.set(this.#bytes.subarray(0, this.#length));
      this.#bytes = grown;
    }
    this.#bytes.set(segment, this.#length);
    this.#length = length;
    const fullSize = Math.max(this.#lastSegmentBytes, MIN_FULL_SEGMENT_BYTES);
    this.#lastSegmentBytes = segment.length + cutBytes;
    this.#segmentEnds.set(length + cutBytes, this.#lastSegmentBytes < fullSize);
  }

  /** Returns the offset of the first confirmed frame, if there is one yet. */
  findConfirmed(atEnd: boolean): number | undefined {
    const aligned = this.#confirm(this.#aligned, atEnd);
    // A frame at the start of a segment may be part of a run that began within an earlier one.
    const unaligned = this.#confirm(this.#unaligned, atEnd) ??
      this.#scanWithinSegments(aligned, atEnd);
    const found = unaligned !== undefined && unaligned < (aligned ?? Infinity)
      ? unaligned
      : aligned;
    if (found === undefined) return undefined;
    // The match may be payload of an earlier frame that is certain but not yet complete.
    return this.#aligned.some(({ at }) => at < found && this.#isCertain(at)) ? undefined : found;
  }

  /** Returns the offset of a frame whose start is certain, although its end has not been seen. */
  findIncomplete(): number | undefined {
    return this.#aligned.find(({ at }) => this.#isCertain(at))?.at;
  }

  /** Returns the first confirmed candidate, and removes the rejected candidates before it. */
  #confirm(candidates: Candidate[], atEnd: boolean): number | undefined {
    let kept = 0;
    for (const [i, candidate] of candidates.entries()) {
      // The frames that follow an open candidate share its fate.
      if (kept > 0 && candidate.at <= candidates[kept - 1]!.last) continue;
      const isFrame = this.#isFrame(candidate);
      if (isFrame) {
        candidates.splice(kept, i - kept);
        return candidate.at;
      }
      if (isFrame === undefined && !atEnd) candidates[kept++] = candidate;
    }
    candidates.length = kept;
    return undefined;
  }

  /** Tries the new offsets before `limit`, and returns the first that is confirmed. */
  #scanWithinSegments(limit: number | undefined, atEnd: boolean): number | undefined {
    const candidates = this.#unaligned;
    const end = limit ?? (atEnd ? this.#length : this.#length - LOOKAHEAD_BYTES);
    while (this.#scannedUpTo < end) {
      const at = this.#scannedUpTo++;
      const size = getInt32(this.#bytes, at);
      // This cheap test rejects nearly every offset.
      if (size < MIN_FRAME_SIZE || size > this.#matcher.maxFrameBytes) continue;
      // A run of frames is one candidate. Its members would otherwise push its start off the list.
      if (at <= (candidates.at(-1)?.last ?? 0) || this.#segmentEnds.has(at)) continue;
      const match = this.#matcher.match(this.#peek(at));
      if (match !== "certain" && match !== "likely") continue;
      const candidate = { at, isAligned: false, last: at };
      const isFrame = this.#isFrame(candidate);
      if (isFrame === false) continue;
      if (candidates.length >= MAX_CANDIDATES) {
        candidates.splice(Math.max(0, candidates.findIndex((one) => one.last === one.at)), 1);
      }
      candidates.push(candidate);
      if (isFrame) return at;
    }
    return undefined;
  }

  /** Returns whether a candidate is a frame, or `undefined` if more bytes are needed. */
  #isFrame(candidate: Candidate): boolean | undefined {
    const { at, isAligned } = candidate;
    const match = this.#matcher.match(this.#peek(at));
    if (match === "incomplete") return undefined;
    if (match === "no") return false;
    const start = at === 0 ? this.#start : "gap";
    if (start !== "gap" && this.#isCertain(at)) return true;
    const end = this.#findEnd(at);
    const isCertain = match === "certain";
    const isWhole = isAligned
      ? this.#segmentEnds.has(end)
      : isCertain && this.#segmentEnds.get(end);
    if (start === "stream") {
      const next = isWhole || this.#matcher.match(this.#peek(end));
      return next === "incomplete" ? undefined : next !== "no";
    }
    const isDelimited = isWhole || this.#isFollowed(candidate, isCertain);
    if (!isDelimited) return isDelimited;
    // Decoding is slow, so it comes after the tests that reject nearly every candidate.
    const decodes = this.#matcher.decodes(this.#bytes.subarray(at, Math.min(end, this.#length)));
    if (decodes !== undefined) return decodes;
    // Without a schema, a size that happens to reach the end of a segment is not enough.
    return !isWhole || isCertain || start === "capture" || this.#isFollowed(candidate, false);
  }

  /**
   * Returns whether the frames after a candidate confirm it. Two certain headers are enough. Other
   * frames may be the value of a record, so they must get a response, reach the end of a write, or
   * add up to more than the largest record.
   */
  #isFollowed(candidate: Candidate, isCertain: boolean): boolean | undefined {
    while (candidate.last - candidate.at <= MAX_RECORD_BYTES) {
      const end = this.#findEnd(candidate.last);
      if (candidate.last > candidate.at && this.#segmentEnds.get(end)) return true;
      const last = this.#peek(candidate.last);
      const next = this.#matcher.match(this.#peek(end), last);
      const isLarge = this.#findEnd(candidate.at) - candidate.at > MIN_FULL_SEGMENT_BYTES ||
        candidate.last - candidate.at > MIN_LARGE_RUN_BYTES;
      if (isLarge && this.#matcher.hasResponse?.(this.#peek(candidate.at), last)) return true;
      if (next === "incomplete") return undefined;
      if (next === "no") return false;
      if (isCertain && next === "certain") return true;
      candidate.last = end;
    }
    return true;
  }

  #isCertain(at: number): boolean {
    const bytes = this.#peek(at);
    return this.#matcher.match(bytes) === "certain" && this.#matcher.decodes(bytes) !== false;
  }

  #findEnd(at: number): number {
    return at + SIZE_BYTES + getInt32(this.#bytes, at);
  }

  #peek(at: number): Uint8Array {
    return this.#bytes.subarray(at, Math.min(at + LOOKAHEAD_BYTES, this.#length));
  }
}
