import type { Path } from "../wire/errors.ts";
import type { Span } from "./span.ts";

/**
 * Returns the innermost span that contains a byte, or `undefined` if the byte was not decoded.
 *
 * @param spans The spans of a trace.
 */
export function findSpanAt(spans: readonly Span[], offset: number): Span | undefined {
  // Spans are sorted by start. Find the last one that starts at or before the offset.
  let low = 0;
  let high = spans.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (spans[middle]!.start <= offset) low = middle + 1;
    else high = middle;
  }
  let span = spans[low - 1];
  while (span && !(span.start <= offset && offset < span.end)) span = spans[span.parent];
  return span;
}

/**
 * Returns the spans that hold the values of a body field, across all array elements. Use it, for
 * example, to mask a secret in a hex dump.
 *
 * Lengths and counts are excluded, and a null value has no span. For a struct or array, the result
 * covers all values in it. It may be incomplete if the trace has an error or omitted spans.
 *
 * @param path Field names from the top of the message, without array indexes.
 */
export function findFieldSpans(spans: readonly Span[], path: readonly string[]): Span[] {
  return spans.filter((span, i) => {
    const isValue = span.role === "data" || span.role === "field" && spans[i + 1]?.parent !== i;
    return isValue && span.part === "body" && startsWithFields(span.path, path);
  });
}

/** Returns whether a path starts with these field names, ignoring its array indexes. */
export function startsWithFields(path: Path, fields: readonly string[]): boolean {
  let matched = 0;
  for (const key of path) {
    if (matched === fields.length) break;
    if (typeof key === "string" && key !== fields[matched++]) return false;
  }
  return matched === fields.length;
}
