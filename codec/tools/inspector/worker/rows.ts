// Formats the rows of the event list. It uses only the index and never reads the file.

import {
  CONNECTION_STATES,
  describeGap,
  describeWarning,
} from "../../../analysis/text/event_formatter.ts";
import { formatCount } from "../../../analysis/text/strings.ts";
import { formatEndpoint, formatNumber } from "../../../capture/format.ts";
import type { EventRow } from "../protocol.ts";
import { ABSENT } from "./columns.ts";
import { type EventIndex, RowFlag, type StoredEvent } from "./event_index.ts";
import { findApiName, previewBytes } from "./format.ts";

/** Consecutive rows that are NoOp records or their batches. */
export interface NoOpRun {
  readonly firstRow: number;
  readonly lastRow: number;
  readonly recordCount: number;
}

/** Formats a row of the index. */
export function formatRow(index: EventIndex, row: number): EventRow {
  const kind = index.getKind(row);
  const connection = index.columns.connection.get(row);
  const size = index.columns.size.get(row);
  const common: EventRow = {
    id: index.columns.id.get(row),
    kind,
    time: getListedTime(index, row)?.toFixed(kind === "batch" || kind === "record" ? 0 : 6) ?? "",
    connection: connection === ABSENT ? "" : `${connection}`,
    direction: index.getDirection(row),
    title: kind,
    correlationId: "",
    size: size > 0 || kind === "record" ? formatNumber(size) : "",
    client: "",
    latency: "",
    notes: "",
    severity: "normal",
    isNested: index.isNested(row),
  };
  if (index.isFrame(row)) return { ...common, ...describeFrame(index, row) };
  if (kind === "batch") return { ...common, ...describeBatch(index, row) };
  if (kind === "record") return { ...common, ...describeRecord(index, row) };
  return { ...common, ...describeStoredEvent(index.storedEvents.get(row)!) };
}

/** Formats the single row that represents a run of NoOp records. */
export function formatCollapsedRun(index: EventIndex, run: NoOpRun): EventRow {
  const firstOffset = index.columns.logOffset.get(run.firstRow);
  const lastOffset = index.columns.logOffset.get(run.lastRow);
  return {
    ...formatRow(index, run.firstRow),
    kind: "record",
    title: formatCount(run.recordCount, "NoOp record"),
    size: "",
    notes: `offsets ${firstOffset} to ${lastOffset}; press Enter to expand`,
    isCollapsed: true,
    isNested: false,
  };
}

/** Returns the API and version of a frame, such as `Metadata v12`. */
export function formatFrameTitle({ columns }: EventIndex, row: number): string {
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
  const kind = index.getKind(row);
  if (kind === "batch" || kind === "record") return index.columns.logOffset.get(row);
  const time = index.getTime(row);
  const { startTime } = index;
  if (!time || !startTime) return undefined;
  const micros = (time.seconds - startTime.seconds) * 1e6 +
    Math.floor((time.nanoseconds - startTime.nanoseconds) / 1_000);
  return micros / 1e6;
}

function describeFrame(index: EventIndex, row: number): Partial<EventRow> {
  const { columns } = index;
  const isUnusual = columns.firstErrorCode.get(row) !== 0 ||
    index.hasFlag(row, RowFlag.HAS_ISSUES | RowFlag.THROTTLED) ||
    index.getFrameFlags(row).length > 0;
  return {
    title: formatFrameTitle(index, row),
    correlationId: `${columns.correlationId.get(row)}`,
    client: index.getName(row) ?? "",
    latency: formatLatency(index, row),
    notes: columns.notes.get(row),
    severity: index.getReason(row) ? "error" : isUnusual ? "warning" : "normal",
  };
}

function describeBatch(index: EventIndex, row: number): Partial<EventRow> {
  const codec = index.getName(row);
  const hasIssues = index.hasFlag(row, RowFlag.HAS_ISSUES);
  const notes = [
    formatCount(index.columns.recordCount.get(row), "record"),
    codec !== "none" && codec,
    hasIssues && "✗ corrupt or not decompressed",
  ];
  return {
    title: index.hasFlag(row, RowFlag.CONTROL_BATCH) ? "control batch" : "batch",
    notes: notes.filter(Boolean).join("; "),
    severity: hasIssues ? "error" : "normal",
  };
}

function describeRecord(index: EventIndex, row: number): Partial<EventRow> {
  const version = index.columns.version.get(row);
  const title = (index.getName(row) ?? "record") + (version < 0 ? "" : ` v${version}`);
  if (!index.hasFlag(row, RowFlag.HAS_ISSUES)) return { title };
  return { title, notes: "✗ undecodable", severity: "error" };
}

function describeStoredEvent(event: StoredEvent): Partial<EventRow> {
  switch (event.kind) {
    case "connection": {
      const { state, detail, advice, client, server } = event;
      const endpoints = client && server && `${formatEndpoint(client)} → ${formatEndpoint(server)}`;
      return {
        title: `connection ${CONNECTION_STATES[state]}`,
        notes: [endpoints, detail, advice].filter(Boolean).join("; "),
        severity:
          state === "open" || state === "midstream" || state === "closed" || event.tls?.decrypted
            ? "normal"
            : "warning",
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
      return { notes: describeGap(event), severity: "error" };
    case "warning":
      return { notes: describeWarning(event), severity: "warning" };
  }
}
