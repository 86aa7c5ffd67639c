import type { Path } from "../wire/errors.ts";
import type { Span } from "./span.ts";

/**
 * Returns the innermost span that contains a byte, or `undefined` if the byte was not decoded.
 *
 * @param spans The spans of a trace.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { findSpanAt, traceMessage } from "kafka-wire/inspect";
 * import { MetadataRequestCodec } from "kafka-wire/messages/metadata";
 *
 * const { spans } = traceMessage(MetadataRequestCodec, Uint8Array.of(0, 0, 0, 1, 0, 1, 97), 1);
 * assert.equal(findSpanAt(spans, 5)?.role, "length");
 * assert.deepEqual(findSpanAt(spans, 6)?.path, ["topics", 0, "name"]);
 * ```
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
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { findFieldSpans, traceMessage } from "kafka-wire/inspect";
 * import { MetadataRequestCodec } from "kafka-wire/messages/metadata";
 *
 * const body = Uint8Array.of(0, 0, 0, 2, 0, 1, 97, 0, 1, 98);
 * const { spans } = traceMessage(MetadataRequestCodec, body, 1);
 * assert.deepEqual(findFieldSpans(spans, ["topics", "name"]).map(({ start }) => start), [6, 9]);
 * ```
 */
export function findFieldSpans(spans: readonly Span[], path: readonly string[]): Span[] {
  return spans.filter((span, i) => {
    const isValue = span.role === "data" || span.role === "field" && spans[i + 1]?.parent !== i;
    return isValue && span.part === "body" && startsWithFields(span.path, path);
  });
}

function startsWithFields(path: Path, fields: readonly string[]): boolean {
  let matched = 0;
  for (const key of path) {
    if (matched === fields.length) break;
    if (typeof key === "string" && key !== fields[matched++]) return false;
  }
  return matched === fields.length;
}
