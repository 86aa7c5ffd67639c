import { detachBytes } from "../bytes.ts";
import type { CaptureTime } from "../packet.ts";
import { elapsedMs } from "../time.ts";
import { getSpanEnd, sliceSpan, type Span } from "./sequence.ts";

// Once the receiver has acknowledged missing data, it will not be retransmitted. It can still appear
// late in a reordered capture, so the gap is kept open for this many packets or milliseconds.
const PACKETS_AFTER_ACK = 64;
const MS_AFTER_ACK = 100;

/** A point in the life of a connection, by packet count and by time. */
export interface Moment {
  readonly packets: number;
  readonly t: CaptureTime | undefined;
}

interface Entry {
  readonly span: Span;
  readonly since: CaptureTime | undefined;
  /** When the receiver acknowledged all the data before this span. */
  acknowledged: Moment | undefined;
}

/** The out-of-order spans of a stream, sorted and without overlaps. */
export class ReorderBuffer {
  /** The buffered spans. `limits.pendingSegments` keeps the list short. */
  readonly #list: Entry[] = [];
  /** A lower bound for the arrival times of the buffered spans. */
  #since: CaptureTime | undefined;
  /** The highest position that the receiver has acknowledged. */
  #acknowledged: number;
  /** The entries before this index have their `acknowledged` set. */
  #marked = 0;
  #bytes = 0;

  constructor(acknowledged: number) {
    this.#acknowledged = acknowledged;
  }

  /** The number of buffered bytes. */
  get bytes(): number {
    return this.#bytes;
  }

  get size(): number {
    return this.#list.length;
  }

  /** The span with the lowest position. */
  get first(): Span | undefined {
    return this.#list[0]?.span;
  }

  /** The position after the last span. The buffer must not be empty. */
  get end(): number {
    return getSpanEnd(this.#list.at(-1)!.span);
  }

  /** Returns the parts of a span that are not buffered yet.  */
  findUnseenParts(span: Span): Span[] {
    const end = getSpanEnd(span);
    const gaps: [from: number, to: number][] = [];
    let at = span.position;
    for (let i = this.#indexAfter(at); i < this.#list.length; i++) {
      const buffered = this.#list[i]!.span;
      if (buffered.position >= end) break;
      if (at < buffered.position) gaps.push([at, buffered.position]);
      at = getSpanEnd(buffered);
    }
    if (at < end) gaps.push([at, end]);
    const [gap] = gaps;
    if (gap && gap[0] === span.position && gap[1] === end) return [span];
    return gaps.map(([from, to]) => sliceSpan(span, from, to, true));
  }

  /** Inserts a span that overlaps no other. */
  add(span: Span, now: Moment): void {
    const index = this.#indexAfter(span.position);
    const isAcknowledged = span.position <= this.#acknowledged;
    // A span was acknowledged no later than the span that follows it.
    const next = index < this.#marked ? this.#list[index]!.acknowledged : undefined;
    if (isAcknowledged) this.#marked = Math.max(this.#marked, index) + 1;
    if (this.size === 0) this.#since = now.t;
    const acknowledged = next ?? (isAcknowledged ? now : undefined);
    const kept = { ...span, bytes: detachBytes(span.bytes) };
    this.#list.splice(index, 0, { span: kept, since: now.t, acknowledged });
    this.#bytes += span.bytes.length;
  }

  /** Removes and returns the first span. The buffer must not be empty. */
  shift(): Span {
    const { span } = this.#list.shift()!;
    this.#bytes -= span.bytes.length;
    this.#marked = Math.max(0, this.#marked - 1);
    return span;
  }

  /** Records that the receiver has acknowledged everything before `position`. */
  acknowledge(position: number, now: Moment): void {
    if (position <= this.#acknowledged) return;
    this.#acknowledged = position;
    for (; this.#marked < this.#list.length; this.#marked++) {
      const entry = this.#list[this.#marked]!;
      if (entry.span.position > position) return;
      entry.acknowledged = now;
    }
  }

  /** Returns whether the first gap was acknowledged long enough ago to be treated as lost. */
  isAcknowledged(now: Moment): boolean {
    const then = this.#list[0]?.acknowledged;
    if (!then) return false;
    if (now.packets - then.packets >= PACKETS_AFTER_ACK) return true;
    return then.t !== undefined && now.t !== undefined && elapsedMs(then.t, now.t) >= MS_AFTER_ACK;
  }

  /** A constant-time version of `isOverdue` that can return false positives. */
  mayBeOverdue(now: CaptureTime, ms: number): boolean {
    this.#since ??= now; // Spans without a timestamp count from the first known time.
    return elapsedMs(this.#since, now) > ms;
  }

  /** Returns whether any span has been buffered for more than `ms` milliseconds. */
  isOverdue(now: CaptureTime, ms: number): boolean {
    if (!this.mayBeOverdue(now, ms)) return false;
    this.#since = this.#earliest() ?? this.#since!; // The oldest span may have been removed.
    return elapsedMs(this.#since, now) > ms;
  }

  /** Returns the index of the first span that ends after `position`. Appending is the fast case. */
  #indexAfter(position: number): number {
    let low = 0;
    let high = this.#list.length;
    if (high > low && getSpanEnd(this.#list[high - 1]!.span) <= position) return high;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (getSpanEnd(this.#list[middle]!.span) > position) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  #earliest(): CaptureTime | undefined {
    let earliest: CaptureTime | undefined;
    for (const { since } of this.#list) {
      if (since && (!earliest || elapsedMs(earliest, since) < 0)) earliest = since;
    }
    return earliest;
  }
}
