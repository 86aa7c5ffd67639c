import { formatNumber } from "../../capture/format.ts";
import type { CaptureTime } from "../../capture/packet.ts";
import { elapsedMs } from "../../capture/time.ts";
import { formatErrorCode } from "../text/frames.ts";
import { escapeControls, formatCount, formatFirst, formatString } from "../text/strings.ts";
import { formatTable } from "../text/table.ts";
import type { ApiSummary, CaptureSummary, ClientApiUsage, ClientSummary } from "./types.ts";

const MAX_CLIENTS = 50;
const MAX_ERROR_CODES = 4;
const MAX_VERSIONS = 8;
const MAX_APIS_PER_CLIENT = 8;

/**
 * Returns the lines of the report that `kafka-wire decode --summary` prints. Empty sections are
 * omitted, and long lists are shortened.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { formatSummary, Summary } from "kafka-wire/analysis";
 *
 * const summary = new Summary();
 * summary.add({ kind: "warning", id: 1, code: "capture-truncated", text: "", count: 1 });
 * assert.deepEqual(formatSummary(summary.read()), ["Warnings", "  1  capture-truncated"]);
 * ```
 */
export function formatSummary(summary: CaptureSummary): string[] {
  const sections = [
    formatTotals(summary),
    formatApis(summary),
    formatClients(summary),
    summary.clients.slice(0, MAX_CLIENTS).flatMap(formatVersionProblems),
    formatUnanswered(summary),
    formatGaps(summary),
    formatWarnings(summary),
    summary.cut
      ? ["This summary is incomplete: some entries were omitted to limit memory use."]
      : [],
  ];
  return sections.filter((lines) => lines.length > 0).flatMap((lines) => ["", ...lines]).slice(1);
}

/** Returns the first lines of the report: packets, duration, connections, frames and records. */
export function formatTotals(summary: CaptureSummary): string[] {
  const { packets, bytes, from, to, lostPackets, connections, apis, otherFrames, batches } =
    summary;
  const sum = (field: "requests" | "responses" | "undecodable") =>
    apis.reduce((total, api) => total + api[field], 0);
  const lines: string[][] = [[
    ...packets > 0 ? [formatCount(packets, "packet"), formatCount(bytes, "byte")] : [],
    ...from && to ? [`${formatDuration(elapsedMs(from, to))} from ${formatDate(from)}`] : [],
  ]];
  if (lostPackets > 0) {
    lines.push([`${formatCount(lostPackets, "packet")} dropped by the capture tool`]);
  }
  for (const { linkType, packets } of summary.skippedLinkTypes) {
    lines.push([`${formatCount(packets, "packet")} skipped: unsupported link type ${linkType}`]);
  }
  if (connections.total > 0) {
    lines.push([
      `${formatCount(connections.total, "connection")}: ${formatNumber(connections.kafka)} Kafka`,
      ...ifNonZero(connections.refused, "refused"),
      ...ifNonZero(connections.unanswered, "unanswered"),
      ...connections.notKafka.flatMap(({ protocol, connections }) =>
        ifNonZero(connections, protocol)
      ),
    ]);
  }
  if (apis.length > 0 || otherFrames > 0) {
    lines.push([
      formatCount(sum("requests"), "request"),
      formatCount(sum("responses"), "response"),
      ...ifNonZero(summary.unanswered.requests, "unanswered"),
      ...ifNonZero(sum("undecodable"), "undecodable"),
      ...ifNonZero(otherFrames, "unidentified"),
    ]);
  }
  if (batches > 0) {
    lines.push([
      formatCount(batches, "record batch", "es"),
      formatCount(summary.records, "record"),
    ]);
  }
  return lines.filter((parts) => parts.length > 0).map((parts) => parts.join(", "));
}

function formatApis({ apis }: CaptureSummary): string[] {
  if (apis.length === 0) return [];
  const percentiles = ["p50", "p95", "p99", "max"] as const;
  const rows = apis.map((api) => [
    `${api.apiName ?? "unknown API"} (${api.apiKey})`,
    `${api.version}`,
    formatNumber(api.requests),
    formatNumber(api.responses),
    ...percentiles.map((name) => api.latencyMs ? formatThreeDigits(api.latencyMs[name]) : ""),
    listApiNotes(api).join("; "),
  ]);
  const latencyHeadings = percentiles.map((name) => `${name} ms`);
  const headings = ["API", "version", "requests", "responses", ...latencyHeadings, "notes"];
  return formatTable(rows, "lrrrrrrrl", headings);
}

function listApiNotes(
  { unanswered, undecodable, throttledMs, errors, removed }: ApiSummary,
): string[] {
  return [
    ...removed ? ["removed in Kafka 4"] : [],
    ...ifNonZero(unanswered, "unanswered"),
    ...ifNonZero(undecodable, "undecodable"),
    ...throttledMs > 0 ? [`throttled for ${formatDuration(throttledMs)}`] : [],
    ...errors.slice(0, MAX_ERROR_CODES)
      .map(({ code, count }) => `${formatNumber(count)} × ${formatErrorCode(code)}`),
    ...errors.length > MAX_ERROR_CODES
      ? [formatCount(errors.length - MAX_ERROR_CODES, "more error code")]
      : [],
  ];
}

function formatClients({ clients, otherClients }: CaptureSummary): string[] {
  const shown = [...clients.slice(0, MAX_CLIENTS), ...otherClients ? [otherClients] : []];
  if (shown.length === 0) return [];
  const rows = shown.map((client) => [
    formatClientName(client),
    formatNumber(client.requests),
    formatFirst(client.addresses, 2),
    formatFirst(client.software.map(formatSoftware), 2),
    formatFirst(
      client.apis.map((api) => formatApiVersions(api, api.versions)),
      MAX_APIS_PER_CLIENT,
    ),
  ]);
  const omitted = clients.length - MAX_CLIENTS;
  return [
    ...formatTable(rows, "lrlll", ["Client ID", "requests", "addresses", "software", "APIs"]),
    ...omitted > 0 ? [`… ${formatCount(omitted, "more client")} with fewer requests`] : [],
  ];
}

/** Returns a client's ID, or a label for a null ID and for the combined entry of other clients. */
export function formatClientName(client: Partial<ClientSummary>): string {
  if (client.clientId === undefined) return "(other clients)";
  return client.clientId === null ? "(null)" : formatString(client.clientId);
}

/** Returns a client's software name and version, such as `librdkafka 2.0.2`. */
export function formatSoftware({ name, version }: ClientSummary["software"][number]): string {
  return `${formatString(name)} ${formatString(version)}`;
}

/** Returns the version ranges that a client's brokers support, such as `0-9 or 0-12`. */
export function formatBrokerRanges({ offered }: ClientApiUsage): string {
  return offered.map(([min, max]) => min === max ? `${min}` : `${min}-${max}`).join(" or ");
}

function formatVersionProblems(client: ClientSummary): string[] {
  const subject = `Client ${formatClientName(client)} uses`;
  const removed = client.apis.filter((api) => api.removed.length > 0)
    .map((api) => formatApiVersions(api, api.removed));
  const unsupported = client.apis.filter((api) => api.outside.length > 0).map((api) => {
    const ranges = formatBrokerRanges(api);
    const support = ranges === "" ? "does not support that API" : `supports ${ranges}`;
    return `${subject} ${formatApiVersions(api, api.outside)}, but the broker ${support}`;
  });
  if (removed.length === 0) return unsupported;
  return [`${subject} versions removed in Kafka 4: ${removed.join(", ")}`, ...unsupported];
}

/** Returns an API with some of its versions, such as `Produce v2/3`. */
function formatApiVersions(
  { apiKey, apiName }: ClientApiUsage,
  versions: readonly number[],
): string {
  const shown = versions.slice(0, MAX_VERSIONS).join("/");
  return `${apiName ?? `API ${apiKey}`} v${shown}${versions.length > MAX_VERSIONS ? "/…" : ""}`;
}

function formatUnanswered({ unanswered: { longest } }: CaptureSummary): string[] {
  if (longest.length === 0) return [];
  const rows = longest.map((request) => [
    request.apiName ?? `API ${request.apiKey}`,
    `${request.version}`,
    `${request.correlationId ?? ""}`,
    request.clientId === undefined ? "" : formatClientName(request),
    `${request.connection}`,
    request.waitedMs === undefined ? "" : formatDuration(request.waitedMs),
    escapeControls(request.ended ?? ""),
  ]);
  const headings = ["version", "correlation ID", "client ID", "connection", "waited", "ended by"];
  return formatTable(rows, "lrrlrrl", ["Unanswered", ...headings]);
}

function formatGaps({ gaps: { count, bytes, missing, longest } }: CaptureSummary): string[] {
  if (count === 0) return [];
  const notCaptured = missing > 0 ? ` (${formatNumber(missing)} not captured)` : "";
  const rows = longest.map(({ bytes, cause, direction, connection }) => [
    `  ${formatNumber(bytes)} B`,
    `${direction}s`,
    `connection ${connection}`,
    cause,
  ]);
  const heading = `${formatCount(count, "gap")}, ${
    formatCount(bytes, "byte")
  } in total${notCaptured}`;
  return [heading, ...formatTable(rows, "rlll")];
}

function formatWarnings({ warnings }: CaptureSummary): string[] {
  const rows = warnings.map((
    { code, count },
  ) => [`  ${formatNumber(count)}`, escapeControls(code)]);
  return rows.length === 0 ? [] : ["Warnings", ...formatTable(rows, "rl")];
}

function ifNonZero(count: number, label: string): string[] {
  return count > 0 ? [`${formatNumber(count)} ${label}`] : [];
}

function formatThreeDigits(value: number): string {
  if (value >= 100) return formatNumber(Math.round(value));
  return value.toFixed(value >= 10 ? 1 : value >= 1 ? 2 : 3);
}

/**
 * Returns `0.250 ms` or `12.5 s`. From one minute on, it returns two units, such as `2 h 5 min`.
 */
function formatDuration(ms: number): string {
  if (ms < 1000) return `${ms === 0 ? 0 : formatThreeDigits(ms)} ms`;
  if (ms < 60_000) return `${formatThreeDigits(ms / 1000)} s`;
  const seconds = Math.floor(ms / 1000);
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  if (hours === 0) return `${minutes} min ${seconds % 60} s`;
  if (hours < 24) return `${hours} h ${minutes % 60} min`;
  return `${formatNumber(Math.floor(hours / 24))} d ${hours % 24} h`;
}

function formatDate({ seconds }: CaptureTime): string {
  const date = new Date(seconds * 1000);
  if (Number.isNaN(date.getTime())) return `Unix time ${seconds}`;
  return date.toISOString().replace("T", " ").replace(".000Z", " UTC");
}
