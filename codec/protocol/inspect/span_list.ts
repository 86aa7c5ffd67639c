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

  /** Creates an empty list. */
  constructor(part: Span["part"], maxSpans: number) {
    this.#part = part;
    this.#maxSpans = maxSpans;
  }

  /** Whether further spans are only counted. A maximum of NaN behaves like 0. */
  get isFull(): boolean {
    return !(this.spans.length < this.#maxSpans);
  }

  /** Adds an empty span at `start`. The caller sets its end later. */
  add(
    start: number,
    path: Path,
    type: Span["type"],
    role: Span["role"],
    parent?: SpanEntry,
  ): SpanEntry {
    const index = this.spans.length;
    const part = this.#part;
    const span = { start, end: start, path, type, role, part, parent: parent?.index ?? -1 };
    if (this.isFull) this.omitted++;
    else this.spans.push(span);
    return { span, index };
  }
}
