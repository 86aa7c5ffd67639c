// Flattens spans and messages so that tests can compare them.

import type { Span } from "../../../codec/protocol/inspect/mod.ts";
import { formatPath, type Path } from "../../../codec/protocol/wire/mod.ts";
import { toHex } from "../../support/hex.ts";

/** Returns the non-empty spans that have no children. */
export function getLeaves(spans: readonly Span[]): Span[] {
  const parents = new Set(spans.map(({ parent }) => parent));
  return spans.filter(({ start, end }, i) => start < end && !parents.has(i));
}

/** Formats a span on one line. */
export function formatSpan({ start, end, part, role, path, type, value, parent }: Span): string {
  const location = `${start}-${end} in ${parent} ${part} ${formatPath(path)}`;
  return `${location}: ${type} ${role}${value === undefined ? "" : ` = ${formatValue(value)}`}`;
}

/** Describes a nesting or ordering error in the spans, or returns "". */
export function findTreeProblem(spans: readonly Span[]): string {
  for (const [i, { start, end, parent }] of spans.entries()) {
    const around = spans[parent];
    if (i > 0 !== (around !== undefined) || parent >= i) return `span ${i} is in ${parent}`;
    if (start > end || around && (start < around.start || end > around.end)) {
      return `span ${i} from ${start} to ${end} is not within ${parent}`;
    }
    if (i > 0 && start < spans[i - 1]!.start) {
      return `span ${i} starts before the one in front of it`;
    }
  }
  return "";
}

/**
 * Returns "" if the leaves cover `from` to `to` exactly once and in order, or describes the error.
 */
export function findCoverageProblem(spans: readonly Span[], from: number, to: number): string {
  let at = from;
  for (const { start, end } of getLeaves(spans)) {
    if (start !== at) return `a leaf starts at ${start}, not at ${at}`;
    at = end;
  }
  return at === to ? "" : `the leaves end at ${at}, not at ${to}`;
}

/** Maps the path of each primitive value in a message to its text. */
export function flattenValues(message: unknown): Map<string, string> {
  const values = new Map<string, string>();
  collect(message, [], values);
  return values;
}

function collect(value: unknown, path: Path, values: Map<string, string>): void {
  if (Array.isArray(value)) value.forEach((element, i) => collect(element, [...path, i], values));
  else if (typeof value !== "object" || value === null || value instanceof Uint8Array) {
    values.set(formatPath(path), formatValue(value));
  } else for (const [key, inner] of Object.entries(value)) collect(inner, [...path, key], values);
}

/** Formats a value so that different values produce different text. */
export function formatValue(value: unknown): string {
  if (value instanceof Uint8Array) return `bytes ${toHex(value)}`;
  if (typeof value === "bigint") return `${value}n`;
  return Object.is(value, -0)
    ? "-0"
    : typeof value === "string"
    ? JSON.stringify(value)
    : `${value}`;
}

/** Returns the value at a path. */
export function getValueAt(message: unknown, path: Path): unknown {
  return path.reduce((value, key) => (value as Record<string | number, unknown>)[key], message);
}
