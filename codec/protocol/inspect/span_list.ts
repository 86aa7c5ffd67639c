import type { Path } from "../wire/errors.ts";
import type { Span } from "./span.ts";

/** A span that is still being built. */
export type DraftSpan = { -readonly [K in keyof Span]: Span[K] };

/** A span and its index in the list. */
export interface SpanEntry {
  readonly span: DraftSpan;
  readonly index: number;
}

/** Collects the spans of one header or body, parents before children and in byte order. */
export class SpanList {
  /** The spans collected so far. */
  readonly spans: DraftSpan[] = [];
  /** The number of spans dropped because the list was full. */
  omitted = 0;
  readonly #part: Span["part"];
  readonly #maxSpans: number;
  readonly #onSpan: ((span: Span) => void) | undefined;
  #count = 0;

  /** Creates an empty list. With `onSpan`, it passes the spans on instead of keeping them. */
  constructor(part: Span["part"], maxSpans: number, onSpan?: (span: Span) => void) {
    this.#part = part;
    this.#maxSpans = maxSpans;
    this.#onSpan = onSpan;
  }

  /** Whether further spans are only counted. A maximum of NaN behaves like 0. */
  get isFull(): boolean {
    return !(this.spans.length < this.#maxSpans);
  }

  /** Adds a span. If it has children, the caller sets its end and its value later. */
  add(
    start: number,
    end: number,
    path: Path,
    type: Span["type"],
    role: Span["role"],
    parent: SpanEntry | undefined,
    value?: Span["value"],
  ): SpanEntry {
    const part = this.#part;
    const parentIndex = parent?.index ?? -1;
    // Adding `value` afterwards would make V8 allocate a second object to hold it.
    const span: DraftSpan = value === undefined
      ? { start, end, path, type, role, part, parent: parentIndex }
      : { start, end, path, type, role, part, parent: parentIndex, value };
    if (this.isFull) this.omitted++;
    else if (this.#onSpan) this.#onSpan(span);
    else this.spans.push(span);
    return { span, index: this.#count++ };
  }
}
