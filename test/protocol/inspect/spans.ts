// Checks of traces. Each returns a description of the first problem, or "" if there is none.

import { type Span, type Trace, traceMessage } from "../../../codec/protocol/inspect/mod.ts";
import { formatPath, type TaggedField } from "../../../codec/protocol/wire/mod.ts";
import type { MessageVersion } from "../../support/plan.ts";
import { difference, type Message } from "../../support/same.ts";
import { expectedFields, expectedNumbers, foundFields, foundNumbers } from "./expected.ts";
import {
  findCoverageProblem,
  findTreeProblem,
  flattenValues,
  formatSpan,
  formatValue,
  getLeaves,
  getValueAt,
} from "./leaves.ts";
import { catchDecodeError } from "../../support/codec_errors.ts";

type Traced = Trace<object>;

/** Checks the trace of a body that an encoder produced. */
export function findTraceProblem(messageVersion: MessageVersion, body: Uint8Array): string {
  const trace = traceMessage(messageVersion.codec, body, messageVersion.version);
  const { spans, message } = trace;
  return findValidInputProblem(messageVersion, body, trace) ||
    firstDifference(expectedFields(messageVersion, message as Message), foundFields(spans)) ||
    firstDifference(expectedNumbers(messageVersion, body), foundNumbers(spans)) ||
    findBytesProblem(spans, message!, body);
}

/** Checks the trace of arbitrary bytes. */
export function findArbitraryInputProblem(
  messageVersion: MessageVersion,
  body: Uint8Array,
): string {
  const trace = traceMessage(messageVersion.codec, body, messageVersion.version);
  return trace.error
    ? findInvalidInputProblem(messageVersion, body, trace)
    : findValidInputProblem(messageVersion, body, trace);
}

function findValidInputProblem(
  { plan, codec, version }: MessageVersion,
  body: Uint8Array,
  trace: Traced,
): string {
  const { spans, message, error, omitted } = trace;
  if (error || "partial" in trace || omitted > 0 || trace.version !== version) {
    return `is not whole: ${error}`;
  }
  const where = difference(plan, codec.decode(body, version) as Message, message as Message);
  if (where !== "") return `the message differs at ${where}`;
  return findTreeProblem(spans) || findCoverageProblem(spans, 0, body.length);
}

function findInvalidInputProblem(
  { codec, version }: MessageVersion,
  body: Uint8Array,
  trace: Traced,
): string {
  const { spans, partial, error } = trace;
  const plain = catchDecodeError(() => codec.decode(body, version));
  if (plain.message !== error?.message) return `another error: ${error}, not ${plain}`;
  if ("message" in trace || partial === undefined) return "a message, or nothing of it";
  return findTreeProblem(spans) || findCoverageProblem(spans, 0, spans[0]!.end);
}

function firstDifference(expected: readonly string[], found: readonly string[]): string {
  const i = expected.findIndex((line, i) => line !== found[i]);
  if (i < 0 && expected.length === found.length) return "";
  const at = i < 0 ? expected.length : i;
  return `expected ${expected[at]}, found ${found[at]}`;
}

/** Checks the data spans of bytes fields, whose values are not stored in the spans. */
function findBytesProblem(spans: readonly Span[], message: object, body: Uint8Array): string {
  for (const { role, type, path, start, end } of spans) {
    if (role !== "data" || !/bytes|records|unknown/.test(type)) continue;
    const value = getValueAt(message, path);
    const data = value instanceof Uint8Array ? value : (value as TaggedField).data;
    if (formatValue(data) !== formatValue(body.subarray(start, end))) {
      return `other bytes at ${formatPath(path)}`;
    }
  }
  return "";
}

/** Checks the trace of each truncation of a body, in increments of `step` bytes. */
export function findPrefixProblem(
  messageVersion: MessageVersion,
  body: Uint8Array,
  step = 1,
): string {
  const { codec, version } = messageVersion;
  const whole = traceMessage(codec, body, version);
  const leaves = getLeaves(whole.spans).map(lineWithin);
  const values = locateValues(whole, body);
  for (let length = 0; length < body.length; length += step) {
    const prefix = body.subarray(0, length);
    const trace = traceMessage(codec, prefix, version);
    const found = getLeaves(trace.spans).map(lineWithin);
    const problem = findInvalidInputProblem(messageVersion, prefix, trace) ||
      firstDifference(leaves.slice(0, found.length), found) ||
      findPartialProblem(values, trace);
    if (problem !== "") return `${length} bytes: ${problem}`;
  }
  return "";
}

/** Formats a leaf. Tags and sizes omit their path, which is unknown if their field is cut off. */
function lineWithin(span: Span): string {
  const { start, end, role, type, value } = span;
  const isTagPrefix = role === "tag" || role === "size";
  return isTagPrefix
    ? `${start}-${end} ${type} ${role} ${value}`
    : formatSpan({ ...span, parent: 0 });
}

/** A value of the message and the offset after its last byte. */
interface LocatedValue {
  readonly line: string;
  readonly end: number;
}

/** Lists all values in a body. */
function locateValues({ spans, message }: Traced, body: Uint8Array): LocatedValue[] {
  return spans.flatMap(({ role, path, type, value, end, start, parent }) => {
    const messageVersion = formatPath(path);
    if (role === "field" && value !== undefined) {
      return [{ line: `${messageVersion} ${formatValue(value)}`, end }];
    }
    if (role !== "data" || !/bytes|records|unknown/.test(type)) return [];
    const line = `${messageVersion}${type.startsWith("unknown") ? ".data" : ""} ${
      formatValue(body.subarray(start, end))
    }`;
    if (!type.startsWith("unknown")) return [{ line, end }];
    const { tag } = getValueAt(message, path) as TaggedField;
    return [{ line, end: spans[parent]!.end }, { line: `${messageVersion}.tag ${tag}`, end }];
  });
}

/** Checks that the partial message has exactly the values that were read completely. */
function findPartialProblem(values: readonly LocatedValue[], { partial, spans }: Traced): string {
  const read = spans[0]!.end;
  const expected = values.filter(({ end }) => end <= read).map(({ line }) => line);
  const found = Array.from(flattenValues(partial), ([path, value]) => `${path} ${value}`);
  return firstDifference(expected.sort(), found.sort());
}
