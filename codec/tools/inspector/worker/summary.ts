// Formats a capture summary for the Summary tab.

import {
  formatClientName,
  formatSoftware,
  formatTotals,
} from "../../../analysis/summary/format_summary.ts";
import type { CaptureSummary, ClientApiUsage } from "../../../analysis/summary/types.ts";
import { formatErrorCode } from "../../../analysis/text/frames.ts";
import { formatNumber } from "../../../capture/format.ts";
import type { SummaryReport, TextTable } from "../protocol.ts";

/** Returns the totals and the non-empty tables of a summary. */
export function buildSummaryReport(summary: CaptureSummary): SummaryReport {
  const totals = formatTotals(summary);
  if (summary.cut) totals.push("Some entries were omitted to limit memory use.");
  return { totals, tables: buildTables(summary).filter(({ rows }) => rows.length > 0) };
}

function buildTables({ apis, clients, unanswered, gaps, warnings }: CaptureSummary): TextTable[] {
  return [
    buildTable(
      "APIs and versions",
      apis,
      (api) => `key==${api.apiKey} && version==${api.version}`,
      {
        "API": formatApiName,
        "Version": (api) => `${api.version}`,
        "Requests": (api) => formatNonZero(api.requests),
        "Responses": (api) => formatNonZero(api.responses),
        "Unanswered": (api) => formatNonZero(api.unanswered),
        "Undecodable": (api) => formatNonZero(api.undecodable),
        "Errors": (api) =>
          api.errors.map(({ code, count }) => `${formatErrorCode(code)} ×${count}`).join(", "),
        "p50 (ms)": (api) => formatMs(api.latencyMs?.p50),
        "p95 (ms)": (api) => formatMs(api.latencyMs?.p95),
        "p99 (ms)": (api) => formatMs(api.latencyMs?.p99),
        "Max (ms)": (api) => formatMs(api.latencyMs?.max),
        "Throttled (ms)": (api) => formatNonZero(Math.round(api.throttledMs)),
        "Kafka 4": (api) => api.removed ? "removed" : "",
      },
    ),
    buildTable("Clients", clients, (client) => `client==${JSON.stringify(client.clientId)}`, {
      "Client ID": formatClientName,
      "Requests": (client) => formatNonZero(client.requests),
      "Software": (client) => client.software.map(formatSoftware).join(", "),
      "Addresses": (client) => client.addresses.join(", "),
      "Versions used": (client) => formatVersionUsage(client.apis, "versions"),
      "Removed in Kafka 4": (client) => formatVersionUsage(client.apis, "removed"),
    }),
    buildTable("Requests without a response", unanswered.longest, ({ id }) => `id==${id}`, {
      "Event": (request) => `${request.id}`,
      "Connection": (request) => `${request.connection}`,
      "API": (request) => `${formatApiName(request)} v${request.version}`,
      "Correlation ID": (request) => `${request.correlationId ?? ""}`,
      "Client ID": (request) => request.clientId ?? "",
      "Waited (ms)": (request) => formatMs(request.waitedMs),
      "Ended by": (request) => request.ended ?? "",
    }),
    buildTable("Longest gaps", gaps.longest, ({ id }) => `id==${id}`, {
      "Event": (gap) => `${gap.id}`,
      "Connection": (gap) => `${gap.connection}`,
      "Direction": (gap) => gap.direction,
      "Bytes": (gap) => formatNonZero(gap.bytes),
      "Cause": (gap) => gap.cause,
    }),
    buildTable("Warnings", warnings, ({ code }) => `warning && reason==${JSON.stringify(code)}`, {
      "Warning": (warning) => warning.code,
      "Count": (warning) => formatNonZero(warning.count),
    }),
  ];
}

function buildTable<T>(
  caption: string,
  items: readonly T[],
  toFilter: (item: T) => string,
  columns: Readonly<Record<string, (item: T) => string>>,
): TextTable {
  return {
    caption,
    columns: Object.keys(columns),
    rows: items.map((item) => Object.values(columns).map((format) => format(item))),
    filters: items.map(toFilter),
  };
}

function formatApiName({ apiKey, apiName }: { apiKey: number; apiName?: string }): string {
  return apiName ?? `API ${apiKey}`;
}

/** Returns text such as `Produce v8/9, Metadata v12`. */
function formatVersionUsage(apis: readonly ClientApiUsage[], list: "versions" | "removed"): string {
  return apis.filter((api) => api[list].length > 0)
    .map((api) => `${formatApiName(api)} v${api[list].join("/")}`).join(", ");
}

function formatMs(ms: number | undefined): string {
  return ms === undefined ? "" : ms.toFixed(ms < 10 ? 3 : 1);
}

function formatNonZero(count: number): string {
  return count === 0 ? "" : formatNumber(count);
}
