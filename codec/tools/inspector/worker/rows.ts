// Formats the rows of the event list. It uses only the index and never reads the file.

import { isLongPoll } from "../../../analysis/event_fields.ts";
import { DAMAGE_CODES } from "../../../analysis/traffic/unread.ts";
import {
  CONNECTION_STATES,
  describeGap,
  describeWarning,
} from "../../../analysis/text/event_formatter.ts";
import { formatApi } from "../../../analysis/text/frames.ts";
import { getMicrosecondsSince } from "../../../analysis/text/time.ts";
import { MIN_UNANSWERED_SECONDS } from "../../../analysis/traffic/connections.ts";
import type { TcpConnectionEvent } from "../../../capture/event.ts";
import { formatCount, formatEndpoint, formatNumber } from "../../../capture/format.ts";
import type { EventRow, Severity } from "../protocol.ts";
import { ABSENT } from "./columns.ts";
import type { EventIndex, StoredEvent } from "./event_index.ts";
import { findApiName, getErrorSeverity, previewBytes } from "./format.ts";

/** The reasons for an undecodable frame that lie in the capture, and not in the traffic. */
const CAPTURE_REASONS = ["orphan", "snaplen", "lost-segment", "discarded"];
const NO_RESPONSE = "no response";

/** Formats a row of the index. */
export function formatRow(index: EventIndex, row: number): EventRow {
  const kind = index.columns.kind.get(row);
  const connection = index.columns.connection.get(row);
  const size = index.columns.size.get(row);
  const common: EventRow = {
    id: index.columns.id.get(row),
    kind,
    time: getListedTime(index, row)?.toFixed(kind === "batch" || kind === "record" ? 0 : 6) ?? "",
    connection: connection === ABSENT ? "" : `${connection}`,
    broker: index.getBrokerName(index.getServer(row)),
    direction: index.columns.direction.get(row),
    title: kind,
    correlationId: "",
    size: size > 0 || kind === "record" ? formatNumber(size) : "",
    client: "",
    latency: "",
    notes: "",
    severity: getSeverity(index, row),
    isNested: index.isNested(row),
  };
  if (index.isFrame(row)) return { ...common, ...describeFrame(index, row) };
  if (kind === "batch") return { ...common, ...describeBatch(index, row) };
  if (kind === "record") return { ...common, ...describeRecord(index, row) };
  return { ...common, ...describeStoredEvent(index.storedEvents.get(row)!) };
}

/** Returns the text of a row that a search looks at. It has no sizes, times or other numbers. */
export function getSearchText(index: EventIndex, row: number): string {
  const server = index.getServer(row) ?? "";
  const broker = `${index.getBrokerName(server)}\n${server}`;
  if (!index.isFrame(row)) {
    const { title, notes } = formatRow(index, row);
    return `${broker}\n${title}\n${notes}`;
  }
  return [
    broker,
    formatFrameTitle(index, row),
    index.columns.name.get(row),
    isUnanswered(index, row) ? NO_RESPONSE : "",
    index.topics.labelText(index.columns.notes.get(row)),
    ...index.columns.topics.get(row),
    ...index.getTopics(row),
  ].join("\n");
}

/** Returns whether a row is a failure that does not occur in normal operation. */
export function isError(index: EventIndex, row: number): boolean {
  const severity = getSeverity(index, row);
  return severity === "error" || severity === "retriable";
}

function getSeverity(index: EventIndex, row: number): Severity {
  const { columns } = index;
  const hasIssues = columns.hasIssues.get(row);
  if (!index.isFrame(row)) {
    const event = index.storedEvents.get(row);
    if (event?.kind === "connection") return getConnectionSeverity(event);
    // A damaged log is a failure. A damaged capture, which has times, says nothing about the traffic.
    const isDamage = event?.kind === "warning" && DAMAGE_CODES.includes(event.code);
    if (isDamage && !index.startTime) return "error";
    return hasIssues ? "error" : event && event.kind !== "sasl" ? "warning" : "normal";
  }
  const reason = columns.reason.get(row);
  if (reason && !CAPTURE_REASONS.includes(reason)) return "error";
  if (columns.isMalformed.get(row)) return "error";
  const severity = getErrorSeverity(columns.errorCode.get(row));
  const flags = columns.flags.get(row);
  // Clients negotiate versions by trying an ApiVersions request that the broker may not support.
  if (severity === "error" && flags.includes("fallback")) return "routine";
  if (severity === "error" || severity === "retriable") return severity;
  if (isAbandoned(index, row)) return "retriable";
  const isUnusual = reason || hasIssues || flags.length > 0 || columns.isThrottled.get(row);
  return isUnusual ? "warning" : severity;
}

function getConnectionSeverity({ state, closedBy, tls }: TcpConnectionEvent): Severity {
  // Some clients always close their connections with a reset.
  if (state === "reset") return closedBy === "client" ? "routine" : "retriable";
  if (state === "refused" || state === "unanswered") return "retriable";
  return state === "not-kafka" || state === "tls" && !tls?.decrypted ? "warning" : "normal";
}

function isUnanswered({ columns }: EventIndex, row: number): boolean {
  return columns.waitEndRow.get(row) !== ABSENT && columns.pairedRow.get(row) === ABSENT;
}

/**
 * Returns whether a request, other than a long poll, was in flight when its connection was closed.
 * If only the capture of the connection ends, its response may still come, unless it is overdue.
 */
function isAbandoned(index: EventIndex, row: number): boolean {
  const { waitEndRow, apiKey } = index.columns;
  if (!isUnanswered(index, row) || isLongPoll({ apiKey: apiKey.get(row) })) return false;
  const endRow = waitEndRow.get(row);
  const end = index.storedEvents.get(endRow);
  if (end?.kind !== "connection") return false;
  const waited = (getListedTime(index, endRow) ?? 0) - (getListedTime(index, row) ?? Infinity);
  return end.closedBy !== undefined || waited >= MIN_UNANSWERED_SECONDS;
}

/** Returns the API and version of a frame, such as `Metadata v12`. */
export function formatFrameTitle({ columns, readings }: EventIndex, row: number): string {
  if (readings.has(row)) return formatApi(readings.get(row)!);
  const apiKey = columns.apiKey.get(row);
  if (apiKey < 0) return "unknown API";
  const requested = columns.requestedVersion.get(row);
  const suffix = requested < 0 ? "" : ` (requested v${requested})`;
  return `${findApiName(apiKey) ?? `API ${apiKey}`} v${columns.version.get(row)}${suffix}`;
}

/** Returns the latency of a response, or `""` if it is unknown. */
export function formatLatency({ columns }: EventIndex, row: number): string {
  const latencyMs = columns.latencyMs.get(row);
  return latencyMs < 0 ? "" : `${latencyMs.toFixed(3)} ms`;
}

/** Returns the seconds since the first packet or, in a log segment, the offset. */
export function getListedTime(index: EventIndex, row: number): number | undefined {
  const kind = index.columns.kind.get(row);
  if (kind === "batch" || kind === "record") return index.columns.logOffset.get(row);
  const time = index.getTime(row);
  const { startTime } = index;
  return time && startTime && getMicrosecondsSince(startTime, time) / 1e6;
}

function describeFrame(index: EventIndex, row: number): Partial<EventRow> {
  const { columns } = index;
  return {
    title: formatFrameTitle(index, row),
    correlationId: `${columns.correlationId.get(row)}`,
    client: columns.name.get(row) ?? "",
    latency: isUnanswered(index, row) ? NO_RESPONSE : formatLatency(index, row),
    notes: index.topics.labelText(columns.notes.get(row)),
  };
}

function describeBatch({ columns }: EventIndex, row: number): Partial<EventRow> {
  const codec = columns.name.get(row);
  const hasIssues = columns.hasIssues.get(row);
  const notes = [
    formatCount(columns.recordCount.get(row), "record"),
    codec !== "none" && codec,
    hasIssues && "✗ corrupt or not decompressed",
  ];
  return {
    title: columns.isControlBatch.get(row) ? "control batch" : "batch",
    notes: notes.filter(Boolean).join("; "),
  };
}

function describeRecord({ columns }: EventIndex, row: number): Partial<EventRow> {
  const version = columns.version.get(row);
  const title = (columns.name.get(row) ?? "record") + (version < 0 ? "" : ` v${version}`);
  if (!columns.hasIssues.get(row)) return { title };
  return { title, notes: "✗ undecodable" };
}

function describeStoredEvent(event: StoredEvent): Partial<EventRow> {
  switch (event.kind) {
    case "connection": {
      const { state, detail, advice, client, server } = event;
      const endpoints = client && server && `${formatEndpoint(client)} → ${formatEndpoint(server)}`;
      return {
        title: `connection ${CONNECTION_STATES[state]}`,
        notes: [endpoints, detail, advice].filter(Boolean).join("; "),
      };
    }
    case "sasl": {
      const token = typeof event.bytes === "string" ? event.bytes : previewBytes(event.bytes);
      return {
        title: `SASL ${event.mechanism ?? "token"}`,
        notes: `token ${event.step}: ${token}`,
      };
    }
    case "gap":
      return { notes: describeGap(event) };
    case "warning":
      return { notes: describeWarning(event) };
  }
}
