// Formats requests and responses.

import type { MessageEvent, UndecodableEvent } from "../../capture/event.ts";
import { formatNumber } from "../../capture/format.ts";
import { findErrorCode } from "../../protocol/catalog/error_codes.ts";
import { formatPath } from "../../protocol/wire/mod.ts";
import type { KnownConnection } from "../connection_table.ts";
import { countErrorCodes, type FrameEvent } from "../event_fields.ts";
import { dumpBytes, ROW_BYTES } from "./bytes.ts";
import { formatDecodeFailure } from "./decode_failure.ts";
import { buildFieldTree } from "./field_tree.ts";
import { DETAIL_INDENT, fitOnLine, layOutFields, type TextSettings } from "./layout.ts";
import { formatIssues, formatRecordSet } from "./records.ts";
import { formatCount, formatString } from "./strings.ts";

/** API names are 4 to 37 characters long, so the name and the correlation ID share one column. */
const API_COLUMN_WIDTH = 28;
const MAX_ERROR_CODES = 3;
const MAX_DUMPED_BYTES = 4 * ROW_BYTES;

/** Returns the line of a frame, which starts with `prefix`, followed by its details. */
export function formatFrame(
  prefix: string,
  event: FrameEvent,
  connection: KnownConnection,
  settings: TextSettings,
): string[] {
  const { width, details, findShape } = settings;
  const heading = [`${prefix} ${formatColumns(event)}`, ...listNotes(event)].join("  ");

  if (event.kind === "undecodable") {
    const { failedAt, rawBytes } = event;
    if (details !== "none" && failedAt) {
      return [heading, ...formatDecodeFailure(event, failedAt, connection, width)];
    }
    if (details !== "all" || !rawBytes) return [heading];
    const dump = dumpBytes(rawBytes.subarray(0, MAX_DUMPED_BYTES));
    const omitted = rawBytes.length - MAX_DUMPED_BYTES;
    if (omitted > 0) dump.push(`… ${formatCount(omitted, "more byte")}`);
    return [heading, ...dump.map((line) => DETAIL_INDENT + line)];
  }

  const { message, apiName, direction, version, topicNames, records = [] } = event;
  const suffix = direction === "request" ? "Request" : "Response";
  const shape = apiName === undefined ? undefined : findShape(apiName + suffix);
  const fields = message ? buildFieldTree(message, { shape, version, topicNames }) : [];
  const issues = details === "none" ? [] : formatIssues(event.issues, DETAIL_INDENT);
  if (details !== "all") return [fitOnLine(`${heading}  `, fields, width).trimEnd(), ...issues];
  return [
    heading.trimEnd(),
    ...layOutFields(fields, DETAIL_INDENT, width),
    ...records.flatMap((recordSet) => formatRecordSet(recordSet, settings)),
    ...issues,
  ];
}

/** Returns the API and version, correlation ID, size, and the client ID or latency. */
function formatColumns(event: FrameEvent): string {
  const { header, range, direction, latencyMs, requestedVersion } = event;
  const apiKey = event.apiKey ?? header.apiKey;
  const requested = requestedVersion === undefined ? "" : ` (requested v${requestedVersion})`;
  const api = apiKey === undefined
    ? "unknown API"
    : `${event.apiName ?? `API ${apiKey}`} v${event.version ?? header.apiVersion}${requested}`;
  const correlationId = header.correlationId === undefined ? "" : `#${header.correlationId}`;
  const size = `${formatNumber(range.length)} B`;

  let clientOrLatency = "";
  if (direction === "request" && header.clientId !== undefined) {
    clientOrLatency = header.clientId === null
      ? "no client ID"
      : `client ${formatString(header.clientId)}`;
  } else if (direction === "response" && latencyMs !== undefined) {
    const [whole, fraction] = latencyMs.toFixed(3).split(".");
    clientOrLatency = `${formatNumber(Number(whole))}.${fraction} ms`;
  }
  return `${api} ${correlationId.padStart(API_COLUMN_WIDTH - 1 - api.length)} ` +
    `${size.padStart(9)}  ${clientOrLatency.padEnd(10)}`;
}

/** Returns the remarks that follow the columns: flags, problems, record counts and error codes. */
function listNotes(event: FrameEvent): string[] {
  const { flags, enclosedBy, range, header } = event;
  return [
    enclosedBy === undefined ? "" : `forwarded in event ${enclosedBy}`,
    flags.length === 0 ? "" : `[${flags.join(", ")}]`,
    range.missing > 0 ? `${formatCount(range.missing, "byte")} missing` : "",
    "guessed" in header && header.guessed ? "header version guessed" : "",
    ...(event.kind === "message" ? listMessageNotes(event) : [`✗ ${describeReason(event)}`]),
    formatErrorCodes(event),
  ].filter((note) => note !== "");
}

function listMessageNotes({ trailingBytes, issues, records }: MessageEvent): string[] {
  const notes: string[] = [];
  if (trailingBytes) notes.push(`${formatCount(trailingBytes, "byte")} after the last field`);
  if (issues.length > 0) notes.push(`! ${formatCount(issues.length, "issue")}`);
  if (records) {
    const batches = records.flatMap((recordSet) => recordSet.batches);
    const total = batches.reduce(
      (sum, batch) => sum + (batch.records?.length ?? batch.count ?? 0),
      0,
    );
    const counts = `${formatCount(total, "record")} in ${
      formatCount(batches.length, "batch", "es")
    }`;
    notes.push(batches.length === 0 ? "no records" : counts);
  }
  return notes;
}

/** Returns why a frame could not be decoded. */
export function describeReason(
  { reason, version, apiKey, failedAt }: Pick<
    UndecodableEvent,
    "reason" | "version" | "apiKey" | "failedAt"
  >,
): string {
  switch (reason) {
    case "unsupported-version":
      return `unsupported version ${version}`;
    case "unknown-api":
      return `unknown API key ${apiKey}`;
    case "malformed":
      return failedAt ? `malformed at ${formatPath(failedAt.path) || "the end"}` : "malformed";
    case "orphan":
      return "orphan response: the request was not captured";
    case "short-header":
      return "incomplete header";
    case "invalid-header":
      return "not a request header";
    case "snaplen":
      return "truncated by the snap length";
    case "lost-segment":
      return "a TCP segment is missing from the capture";
    case "discarded":
      return "discarded to save memory (limits.totalPendingBytes)";
  }
}

/** Returns the most frequent error codes, such as `UNKNOWN_TOPIC_OR_PARTITION ×2`. */
function formatErrorCodes(event: FrameEvent): string {
  const counts = [...countErrorCodes(event) ?? []].sort(([, a], [, b]) => b - a);
  const shown = counts.slice(0, MAX_ERROR_CODES).map(([code, count]) =>
    formatErrorCode(code) + (count === 1 ? "" : ` ×${formatNumber(count)}`)
  );
  return shown.join(", ") + (counts.length > MAX_ERROR_CODES ? " …" : "");
}

/** Returns Kafka's name for an error code, or `error 999` for an unknown one. */
export function formatErrorCode(code: number): string {
  return findErrorCode(code)?.name ?? `error ${code}`;
}
