import { formatCount, formatNumber } from "../../capture/format.ts";
import type { CaptureTime } from "../../capture/packet.ts";
import { elapsedMs } from "../../capture/time.ts";
import { formatErrorCode } from "../../protocol/format_error_code.ts";
import type { RecordCount } from "../event_fields.ts";
import { describeGroupHistory } from "../groups/format_groups.ts";
import {
  escapeControls,
  formatOmitted,
  formatRange,
  formatRecordCount,
  formatString,
  formatThreeDigits,
} from "../text/strings.ts";
import { formatTable } from "../text/table.ts";
import { formatSkipped } from "./skipped.ts";
import type {
  ApiSummary,
  CaptureSummary,
  ClientApiUsage,
  ClientSummary,
  RecordTraffic,
  TrafficSummary,
} from "./types.ts";

const MAX_CLIENTS = 50;
const MAX_BROKERS = 50;
const MAX_TOPICS = 20;
const MAX_PARTITIONS_PER_TOPIC = 12;
const MAX_LAGS = 20;
const MAX_GROUPS = 10;
const MAX_ENTRIES_PER_GROUP = 30;
const MAX_MEMBERS_PER_GENERATION = 8;
const MAX_ERROR_CODES = 4;
const PERCENTILES = ["p50", "p95", "p99", "max"] as const;
const LATENCY_HEADINGS = ["p50 ms", "p95 ms", "p99 ms", "max ms"];
const TRAFFIC_HEADINGS = ["requests", "request bytes", "response bytes", ...LATENCY_HEADINGS];

/**
 * Returns the lines of the report that `kafka-wire decode --summary` prints. Empty sections are
 * omitted, and long lists are shortened.
 */
export function formatSummary(summary: CaptureSummary): string[] {
  const sections = [
    formatTotals(summary),
    formatApis(summary),
    formatBrokers(summary),
    formatClientTraffic(summary),
    formatTopics(summary),
    formatLags(summary),
    ...formatGroups(summary),
    formatGaps(summary),
    formatWarnings(summary),
    summary.cut
      ? ["This summary is incomplete: some entries were omitted to limit memory use."]
      : [],
  ];
  return sections.filter((lines) => lines.length > 0).flatMap((lines) => ["", ...lines]).slice(1);
}

/** Returns the first lines of the report: packets, duration, connections, frames and records. */
function formatTotals(summary: CaptureSummary): string[] {
  const { packets, bytes, start, end, lostPackets, connections, apis, otherFrames, batches } =
    summary;
  const sum = (field: "requests" | "responses" | "undecodable") =>
    apis.reduce((total, api) => total + api[field], 0);
  const lines: string[][] = [[
    ...packets > 0 ? [formatCount(packets, "packet"), formatCount(bytes, "byte")] : [],
    ...start && end
      ? [`${formatMilliseconds(elapsedMs(start, end))} from ${formatDate(start)}`]
      : [],
  ]];
  if (lostPackets > 0) {
    lines.push([`${formatCount(lostPackets, "packet")} dropped by the capture tool`]);
  }
  lines.push(...formatSkipped(summary).map((line) => [line]));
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
  if (summary.filter !== undefined) {
    const filter = escapeControls(summary.filter);
    const isEmpty = apis.length + otherFrames + batches + summary.brokers.length === 0;
    lines.push([isEmpty ? `Nothing matches ${filter}` : `Counting only what matches ${filter}`]);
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
  const { records, hasUncountedRecords } = summary;
  if (batches > 0) {
    lines.push([
      formatCount(batches, "record batch", "es"),
      formatRecordCount({ records, ...(hasUncountedRecords && { isLowerBound: true }) }),
    ]);
  }
  if (summary.corruptBatches > 0) {
    const count = formatCount(summary.corruptBatches, "corrupt record batch", "es");
    lines.push([`${count} (see the filter "malformed")`]);
  }
  return lines.filter((parts) => parts.length > 0).map((parts) => parts.join(", "));
}

function formatApis({ apis }: CaptureSummary): string[] {
  if (apis.length === 0) return [];
  const rows = apis.map((api) => [
    `${api.apiName ?? "unknown API"} (${api.apiKey})`,
    `${api.version}`,
    formatNumber(api.requests),
    formatNumber(api.responses),
    ...formatLatencies(api),
    listApiNotes(api).join("; "),
  ]);
  const headings = ["API", "version", "requests", "responses", ...LATENCY_HEADINGS, "notes"];
  return formatTable(rows, "lrrrrrrrl", headings);
}

function formatLatencies({ latencyMs }: TrafficSummary): string[] {
  return PERCENTILES.map((name) => latencyMs ? formatThreeDigits(latencyMs[name]) : "");
}

function listApiNotes(api: ApiSummary): string[] {
  return [
    ...api.removed ? ["removed in Kafka 4"] : [],
    ...ifNonZero(api.unanswered, "unanswered"),
    ...ifNonZero(api.undecodable, "undecodable"),
    ...listTrafficNotes(api),
  ];
}

function listTrafficNotes({ throttledMs, errors }: TrafficSummary): string[] {
  const throttled = throttledMs > 0 ? [`throttled for ${formatMilliseconds(throttledMs)}`] : [];
  return [...throttled, ...listErrors(errors)];
}

function listErrors(errors: TrafficSummary["errors"]): string[] {
  const omitted = errors.length - MAX_ERROR_CODES;
  return [
    ...errors.slice(0, MAX_ERROR_CODES)
      .map(({ code, count }) => `${formatNumber(count)} × ${formatErrorCode(code)}`),
    ...omitted > 0 ? [formatCount(omitted, "more error code")] : [],
  ];
}

/** Returns the cells under {@linkcode TRAFFIC_HEADINGS}. */
function formatTraffic(traffic: TrafficSummary): string[] {
  const { requests, requestBytes, responseBytes } = traffic;
  return [
    ...[requests, requestBytes, responseBytes].map(formatNumber),
    ...formatLatencies(traffic),
  ];
}

function formatBrokers({ brokers }: CaptureSummary): string[] {
  if (brokers.length === 0) return [];
  const rows = brokers.slice(0, MAX_BROKERS).map((broker) => [
    broker.address,
    `${broker.nodeId ?? ""}`,
    ...formatTraffic(broker),
    [
      ...broker.failedConnections > 0
        ? [formatCount(broker.failedConnections, "failed connection")]
        : [],
      ...listTrafficNotes(broker),
    ].join("; "),
  ]);
  return [
    ...formatTable(rows, "lrrrrrrrrl", ["Broker", "ID", ...TRAFFIC_HEADINGS, "notes"]),
    ...formatOmitted(brokers.length - MAX_BROKERS, "broker", " with fewer requests"),
  ];
}

function formatClientTraffic({ clients, otherClients }: CaptureSummary): string[] {
  const shown = [...clients.slice(0, MAX_CLIENTS), ...otherClients ? [otherClients] : []];
  if (shown.length === 0) return [];
  const rows = shown.map((client) => [
    formatClientName(client),
    ...formatTraffic(client),
    listTrafficNotes(client).join("; "),
  ]);
  const hasLatencies = shown.some(({ latencyMs }) => latencyMs !== undefined);
  return [
    ...formatTable(rows, "lrrrrrrrl", ["Client ID", ...TRAFFIC_HEADINGS, "notes"]),
    ...formatOmitted(clients.length - MAX_CLIENTS, "client", " with fewer requests"),
    ...hasLatencies ? ["Broker and client latencies leave out long polls, such as Fetch."] : [],
  ];
}

function formatTopics({ topics }: CaptureSummary): string[] {
  if (topics.length === 0) return [];
  const formatRow = (name: string, { produced, failed, fetched, errors }: RecordTraffic) => [
    name,
    ...[produced, fetched].flatMap((
      volume,
    ) => [formatRecordColumn(volume), formatNumber(volume.bytes)]),
    [...listErrors(errors), ...failed ? [`${formatRecordCount(failed)} in failed attempts`] : []]
      .join("; "),
  ];
  const countBytes = ({ produced, fetched }: RecordTraffic) => produced.bytes + fetched.bytes;
  const rows = topics.slice(0, MAX_TOPICS).flatMap((topic) => {
    const busiest = [...topic.partitions]
      .sort((a, b) => b.errors.length - a.errors.length || countBytes(b) - countBytes(a))
      .slice(0, MAX_PARTITIONS_PER_TOPIC).sort((a, b) => a.partition - b.partition);
    return [
      formatRow(formatString(topic.topic), topic),
      ...busiest.map((partition) => formatRow(`  partition ${partition.partition}`, partition)),
      ...formatOmitted(topic.partitions.length - busiest.length, "partition")
        .map((line) => [`  ${line}`, "", "", "", "", ""]),
    ];
  });
  const headings = ["Topic", "records produced", "bytes", "records fetched", "bytes", "errors"];
  return [
    ...formatTable(rows, "lrrrrl", headings),
    ...formatOmitted(topics.length - MAX_TOPICS, "topic", " with fewer bytes"),
  ];
}

/** Returns a number of records for a table: `3`, `at least 3` or `unknown`. */
function formatRecordColumn({ records, isLowerBound }: RecordCount): string {
  if (!isLowerBound) return formatNumber(records);
  return records === 0 ? "unknown" : `at least ${formatNumber(records)}`;
}

function formatLags({ lags }: CaptureSummary): string[] {
  if (lags.length === 0) return [];
  const rows = lags.slice(0, MAX_LAGS).map((entry) => {
    const { group, clientId, topic, partition, lastStableOffset, endOffset } = entry;
    return [
      group === undefined ? `client ${formatString(clientId!)}` : `group ${formatString(group)}`,
      `${formatString(topic)}-${partition}`,
      ...[entry.position, entry.committed, endOffset, entry.lag]
        .map((offset) => offset === undefined ? "" : formatNumber(offset)),
      lastStableOffset === undefined ? "" : `open transaction at ${formatNumber(lastStableOffset)}`,
    ];
  });
  const headings = ["Consumer", "partition", "position", "committed", "end", "lag", "notes"];
  return [
    ...formatTable(rows, "llrrrrl", headings),
    ...formatOmitted(lags.length - MAX_LAGS, "partition", " with less lag"),
  ];
}

/** Returns one section for each group, starting with the group that changed most often. */
function formatGroups({ groups, start }: CaptureSummary): string[][] {
  const shown = groups.toSorted((a, b) => b.changes.length - a.changes.length).slice(
    0,
    MAX_GROUPS,
  );
  const sections = shown.map((group) => {
    const entries = describeGroupHistory(group);
    const rows = entries.slice(-MAX_ENTRIES_PER_GROUP).flatMap(({ event, time, text, members }) => {
      const seconds = start && time ? `${(elapsedMs(start, time) / 1000).toFixed(3)} s` : "";
      const details = [
        ...formatTable(members.slice(0, MAX_MEMBERS_PER_GENERATION), "ll"),
        ...formatOmitted(members.length - MAX_MEMBERS_PER_GENERATION, "member"),
      ];
      return [[`  #${event}`, seconds, text], ...details.map((line) => ["", "", `  ${line}`])];
    });
    const omitted = entries.length - MAX_ENTRIES_PER_GROUP;
    return [
      `Group ${formatString(group.groupId)} (${group.type})`,
      ...omitted > 0 ? [`  … ${formatCount(omitted, "earlier change")}`] : [],
      ...formatTable(rows, "lrl"),
    ];
  });
  return [...sections, formatOmitted(groups.length - MAX_GROUPS, "group", " with fewer changes")];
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
  return offered.map(([min, max]) => formatRange(min, max)).join(" or ");
}

function formatGaps({ gaps: { count, bytes, missing } }: CaptureSummary): string[] {
  if (count === 0) return [];
  const notCaptured = missing > 0 ? ` (${formatNumber(missing)} not captured)` : "";
  return [`${formatCount(count, "gap")}, ${formatCount(bytes, "byte")} in total${notCaptured}`];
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

/**
 * Returns `0.250 ms` or `12.5 s`. From one minute on, it returns two units, such as `2 h 5 min`.
 */
function formatMilliseconds(ms: number): string {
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
