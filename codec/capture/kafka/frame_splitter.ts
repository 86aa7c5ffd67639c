// Splits one direction of a connection into frames. Unlike `FrameReader`, it tolerates missing and
// corrupt data: it reports a gap and searches for the next frame.

import type { GapEvent } from "../event.ts";
import type { CaptureTime } from "../packet.ts";
import type { BufferBudget, Buffering } from "./buffer_budget.ts";
import { ByteQueue, type StreamSlice } from "./byte_queue.ts";
import { type Chunk, skipBytes } from "./chunk.ts";
import { SIZE_BYTES } from "./header.ts";
import { type FrameMatcher, FrameScanner, LOOKAHEAD_BYTES, type RegionStart } from "./resync.ts";

/** Bytes that belong to no frame. */
interface Gap extends Pick<GapEvent, "cause" | "resyncedAfter"> {
  readonly kind: "gap";
  readonly slice: StreamSlice;
}

/** A frame, which may contain holes, or a gap. */
export type StreamPart = { readonly kind: "frame"; readonly slice: StreamSlice } | Gap;

interface SplitterOptions {
  readonly matcher: FrameMatcher;
  readonly budget: BufferBudget;
  /** The number of bytes to buffer while searching for a frame, before discarding them. */
  readonly maxSearchBytes: number;
  /** Where the input starts, if its first byte may be in the middle of a frame. */
  readonly midstream: RegionStart | undefined;
  /** The stream offset of the first byte that will be pushed. */
  readonly startOffset: number;
  /** Receives each frame and gap, with the sequence number of the input that completed it. */
  readonly onPart: (part: StreamPart, seq: number) => void;
}

export class FrameSplitter implements Buffering {
  readonly #options: SplitterOptions;
  readonly #queue = new ByteQueue();
  /** Present while the position of the next frame is unknown. */
  #search: Search | undefined;
  /** The bytes of an evicted frame that have yet to arrive. */
  #bytesToSkip = 0;
  #evictedFrames = 0;
  #discardedBytes = 0;

  constructor(options: SplitterOptions) {
    this.#options = options;
    this.#queue.position = options.startOffset;
    if (options.midstream) this.#startSearch("capture-start");
  }

  /** The number of incomplete frames that were abandoned to stay within the budget. */
  get evictedFrames(): number {
    return this.#evictedFrames;
  }

  /** The captured bytes of those frames that arrived afterwards. */
  get discardedBytes(): number {
    return this.#discardedBytes;
  }

  /** The bytes so far of an incomplete frame, or 0. After a gap, only its header shows a real one. */
  get unfinishedBytes(): number {
    const isFrame = !this.#search &&
      this.#options.matcher.match(this.#queue.peek(LOOKAHEAD_BYTES)) === "certain";
    return isFrame ? this.#queue.length : 0;
  }

  /** Adds the next chunk, and emits the frames and gaps that it completes. */
  push(chunk: Chunk, seq: number): void {
    const { budget } = this.#options;
    const { bytes } = chunk;
    if (bytes) budget.beginInput(bytes);
    if (chunk.isEstimate) {
      // Without the exact length of the hole, the end of the current frame is unknown.
      this.#bytesToSkip = 0;
      if (!this.#search) this.#startSearch(toGapCause(chunk.cause));
    }
    const skipped = Math.min(this.#bytesToSkip, chunk.length);
    this.#bytesToSkip -= skipped;
    if (bytes) this.#discardedBytes += skipped;
    if (skipped < chunk.length) {
      const rest = skipped === 0 ? chunk : skipBytes(chunk, skipped);
      this.#queue.push(rest);
      this.#search?.add(rest);
    }
    this.#recordUsage(this.#emitParts(false, seq));
    if (bytes && this.#queue.length > 0) budget.attach(this, bytes);
  }

  /** Repeats a search, if there is one, because the other direction may have confirmed a frame. */
  searchAgain(seq: number): void {
    if (this.#search) this.#recordUsage(this.#emitParts(false, seq));
  }

  /** Ends the stream. The remaining bytes become a gap. */
  end(seq: number): void {
    this.#recordUsage(this.#emitParts(true, seq));
  }

  detach(): void {
    this.#queue.detach();
  }

  /** Emits the incomplete frame as truncated or, during a search, drops the bytes scanned so far. */
  evict(t: CaptureTime | undefined, seq: number): void {
    let part: StreamPart | undefined;
    if (this.#search) part = this.#continueSearch(this.#search, false, true);
    else {
      this.#bytesToSkip = SIZE_BYTES + this.#queue.peekInt32()! - this.#queue.length;
      this.#queue.push({ length: this.#bytesToSkip, cause: "discarded", t });
      part = this.#nextPart(false);
    }
    if (part) this.#options.onPart(part, seq);
    if (part?.kind === "frame") this.#evictedFrames++;
    this.#emitParts(false, seq);
    this.#recordUsage(true);
  }

  /** Emits every complete part, and returns whether there was one. */
  #emitParts(atEnd: boolean, seq: number): boolean {
    let emitted = false;
    for (let part; (part = this.#nextPart(atEnd)) !== undefined; emitted = true) {
      this.#options.onPart(part, seq);
    }
    return emitted;
  }

  #recordUsage(madeProgress: boolean): void {
    const queue = this.#queue;
    // An incomplete size prefix cannot be evicted, so it is not counted.
    const bytes = queue.length < SIZE_BYTES ? 0 : queue.captured;
    const overhead = queue.overhead + (this.#search?.memory ?? 0);
    this.#options.budget.record(this, { bytes, overhead }, madeProgress);
  }

  #nextPart(atEnd: boolean): StreamPart | undefined {
    const queue = this.#queue;
    const { matcher, maxSearchBytes } = this.#options;
    if (queue.length === 0 && !(atEnd && this.#search?.dropped)) return undefined;
    if (this.#search) {
      return this.#continueSearch(this.#search, atEnd, queue.length > maxSearchBytes);
    }
    const size = queue.peekInt32();
    const hasLostSync = size === undefined
      ? queue.holeCause !== undefined
      : size < 0 || size > matcher.maxFrameBytes;
    if (hasLostSync) {
      this.#startSearch(size === undefined ? toGapCause(queue.holeCause) : "bad-length");
      return this.#nextPart(atEnd);
    }
    if (size !== undefined && queue.length >= SIZE_BYTES + size) {
      const slice = queue.take(SIZE_BYTES + size);
      // A capture often starts with a response to an earlier request. Only its size speaks for it,
      // so the position of the next frame needs evidence too.
      const isFirst = this.#options.midstream === "capture" &&
        slice.start === this.#options.startOffset;
      if (isFirst && matcher.match(slice.bytes) === "possible") this.#startSearch("capture-start");
      return { kind: "frame", slice };
    }
    if (!atEnd) return undefined;
    const slice = queue.take(queue.length);
    return { kind: "gap", slice, cause: "stream-end", resyncedAfter: null };
  }

  #startSearch(cause: Gap["cause"]): void {
    const { matcher, midstream } = this.#options;
    const start = cause === "capture-start" ? midstream! : "gap";
    this.#search = new Search(matcher, cause, start, this.#queue);
  }

  #continueSearch(search: Search, atEnd: boolean, isOverLimit: boolean): StreamPart | undefined {
    const queue = this.#queue;
    const start = search.findFrame(atEnd, isOverLimit);
    if (start === undefined && !atEnd) {
      if (isOverLimit) search.drop(queue);
      return undefined;
    }
    this.#search = undefined;
    if (start === queue.position && !search.dropped) return this.#nextPart(atEnd);
    const length = start === undefined ? queue.length : start - queue.position;
    const slice = search.prependDropped(queue.take(length));
    const resyncedAfter = start === undefined ? null : start - search.regionStart;
    // If none of the bytes were captured, the capture did not start in the middle of them.
    const cause = slice.missing === slice.length && search.cause === "capture-start"
      ? toGapCause(slice.holeCause)
      : search.cause;
    return { kind: "gap", slice, cause, resyncedAfter };
  }
}

function toGapCause(holeCause: Chunk["cause"] = "lost-segment"): Gap["cause"] {
  return holeCause === "discarded" ? "lost-segment" : holeCause;
}

/** A search for the next frame. It scans one region without holes at a time. */
class Search {
  readonly cause: Gap["cause"];
  /** The stream offset of the region that is being scanned. */
  regionStart = 0;
  /** The part of the gap that was discarded to save memory. */
  dropped: Pick<StreamSlice, "start" | "length" | "missing" | "t"> | undefined;
  readonly #matcher: FrameMatcher;
  /** What precedes the next region. */
  #start: RegionStart;
  #scanner: FrameScanner | undefined;
  /** The stream offset of a frame that reaches into a hole. */
  #truncated: number | undefined;
  /** The stream offset after the last chunk that was added. */
  #end: number;

  constructor(matcher: FrameMatcher, cause: Gap["cause"], start: RegionStart, queue: ByteQueue) {
    this.#matcher = matcher;
    this.cause = cause;
    this.#start = start;
    this.#end = queue.position;
    for (const chunk of queue.chunks) this.add(chunk);
  }

  /** The bytes used by the scanner, which keeps its own copy of the region. */
  get memory(): number {
    return this.#scanner?.memory ?? 0;
  }

  add({ bytes, length, cutBytes, isEstimate }: Chunk): void {
    if (bytes) {
      if (!this.#scanner) this.regionStart = this.#end;
      (this.#scanner ??= new FrameScanner(this.#matcher, this.#start)).add(bytes, cutBytes);
    } else {
      if (!isEstimate) this.#truncated = this.findFrame(false, true);
      this.#scanner = undefined;
    }
    this.#start = "gap";
    this.#end += length;
  }

  /** Returns the stream offset of the next frame, if it is known. */
  findFrame(atEnd: boolean, acceptIncomplete: boolean): number | undefined {
    const offset = this.#scanner?.findConfirmed(atEnd) ??
      (acceptIncomplete ? this.#scanner?.findIncomplete() : undefined);
    return offset === undefined ? this.#truncated : this.regionStart + offset;
  }

  /** Discards the queued bytes, and remembers only their size and time. */
  drop(queue: ByteQueue): void {
    const { start, length, missing, t } = this.prependDropped(queue.take(queue.length));
    this.dropped = { start, length, missing, t };
    this.#scanner = undefined;
  }

  /** Extends `slice` backwards over the bytes that were dropped before it. */
  prependDropped(slice: StreamSlice): StreamSlice {
    const { dropped } = this;
    if (!dropped) return slice;
    return {
      ...slice,
      t: slice.t ?? dropped.t,
      start: dropped.start,
      length: dropped.length + slice.length,
      missing: dropped.missing + slice.missing,
      packets: [],
      file: [],
    };
  }
}
