import { describe, expect, it } from "vitest";
import { type CaptureSummary, Summary } from "kafka-wire/analysis";
import { formatSummary } from "../../codec/analysis/summary/format_summary.ts";

const empty = new Summary().read();
const api: CaptureSummary["apis"][number] = {
  apiKey: 3,
  apiName: "Metadata",
  version: 12,
  requests: 1_000,
  responses: 998,
  requestBytes: 41_000,
  responseBytes: 340_000,
  undecodable: 0,
  unanswered: 2,
  errors: [{ code: 5, count: 200 }, { code: 12_345, count: 1 }],
  latencyMs: { count: 998, p50: 0.1234, p95: 1.239, p99: 12.39, max: 501.4 },
  throttledMs: 4_000,
  removed: false,
};
const traffic = { responses: 0, requestBytes: 0, responseBytes: 0, errors: [], throttledMs: 0 };
const format = (change: Partial<CaptureSummary>) => formatSummary({ ...empty, ...change });

describe("formatSummary", () => {
  it("returns no lines for an empty summary", () => {
    expect(formatSummary(empty)).toEqual([]);
  });
  it("starts with the totals for packets, connections, frames and records", () => {
    const head = format({
      packets: 41,
      bytes: 8_676,
      lostPackets: 2,
      skippedLinkTypes: [{ linkType: 105, packets: 3_412 }],
      start: { seconds: 1_700_000_000, nanoseconds: 500_000_000 },
      end: { seconds: 1_700_000_013, nanoseconds: 0 },
      connections: {
        total: 8,
        kafka: 6,
        refused: 0,
        unanswered: 0,
        notKafka: [{ protocol: "tls", connections: 2 }],
      },
      otherFrames: 3,
      batches: 1,
      records: 2,
    });
    expect(head).toEqual([
      "41 packets, 8,676 bytes, 12.5 s from 2023-11-14 22:13:20 UTC",
      "2 packets dropped by the capture tool",
      "3,412 packets skipped: unsupported link type 105",
      "8 connections: 6 Kafka, 2 tls",
      "0 requests, 0 responses, 3 unidentified",
      "1 record batch, 2 records",
    ]);
  });
  it("prints an aligned row for each API and version", () => {
    const { latencyMs: _, ...noLatency } = api;
    const removedApi = { ...noLatency, apiKey: 0, apiName: "Produce", version: 2, removed: true };
    const unansweredApi = {
      ...removedApi,
      requests: 1,
      responses: 0,
      errors: [],
      throttledMs: 0,
      undecodable: 1,
    };
    expect(format({ apis: [unansweredApi, api], unanswered: { requests: 4 } }))
      .toEqual([
        "1,001 requests, 998 responses, 4 unanswered, 1 undecodable",
        "",
        "API           version  requests  responses  p50 ms  p95 ms  p99 ms  max ms  notes",
        "Produce (0)         2         1          0                                  removed in Kafka 4; " +
        "2 unanswered; 1 undecodable",
        "Metadata (3)       12     1,000        998   0.123    1.24    12.4     501  2 unanswered; " +
        "throttled for 4.00 s; 200 × LEADER_NOT_AVAILABLE; 1 × error code 12345",
      ]);
  });
  it("omits empty columns and labels unknown APIs", () => {
    const { latencyMs: _, apiName: _name, ...noLatency } = api;
    const plain = { ...noLatency, unanswered: 0, errors: [], throttledMs: 0 };
    expect(format({ apis: [plain] }).slice(2)).toEqual([
      "API              version  requests  responses",
      "unknown API (3)       12     1,000        998",
    ]);
  });
  it("lists clients, with their IDs escaped", () => {
    const client = { ...traffic, addresses: [], software: [], apis: [] };
    const clients = [
      { ...client, clientId: null, requests: 1_000 },
      { ...client, clientId: "a\u202eb", requests: 1 },
    ];
    const { clientId: _, ...others } = clients[1]!;
    expect(format({ clients, otherClients: others })).toEqual([
      "Client ID        requests  request bytes  response bytes",
      "(null)              1,000              0               0",
      '"a\\u202eb"              1              0               0',
      "(other clients)         1              0               0",
    ]);
  });
  it("shortens long lists of errors", () => {
    const errors = [1, 2, 3, 5, 6, 7].map((code) => ({ code, count: 1 }));
    const { latencyMs: _, ...noLatency } = api;
    expect(format({ apis: [{ ...noLatency, unanswered: 0, throttledMs: 0, errors }] })[3]).toBe(
      "Metadata (3)       12     1,000        998  1 × OFFSET_OUT_OF_RANGE; 1 × CORRUPT_MESSAGE; " +
        "1 × UNKNOWN_TOPIC_OR_PARTITION; 1 × LEADER_NOT_AVAILABLE; 2 more error codes",
    );
  });
  it("lists only the 50 busiest clients", () => {
    const client = {
      ...traffic,
      clientId: "a",
      requests: 1,
      addresses: [],
      software: [],
      apis: [],
    };
    const text = format({ clients: Array.from({ length: 52 }, () => client) });
    expect([text.length, text.at(-1)]).toEqual([52, "… 2 more clients with fewer requests"]);
  });
  it("formats durations from milliseconds to days", () => {
    const waits = [0, 0.25, 999, 59_900, 60_000, 3_599_999, 7_500_000, 21_288_064_000];
    const start = { seconds: 0, nanoseconds: 0 };
    const durations = waits.map((ms) => {
      const end = { seconds: Math.floor(ms / 1_000), nanoseconds: ms % 1_000 * 1e6 };
      return format({ start, end })[0]!.split(" from ")[0];
    });
    expect(durations).toEqual([
      "0 ms",
      "0.250 ms",
      "999 ms",
      "59.9 s",
      "1 min 0 s",
      "59 min 59 s",
      "2 h 5 min",
      "246 d 9 h",
    ]);
  });
  it("lists gaps and warnings, and notes an incomplete summary", () => {
    const warnings = [
      { code: "capture-truncated", count: 1 },
      { code: "b\u001b[2J", count: 1_000 },
    ];
    expect(
      format({ gaps: { count: 2, bytes: 1_460, missing: 1_448 }, warnings, cut: true }),
    ).toEqual([
      "2 gaps, 1,460 bytes in total (1,448 not captured)",
      "",
      "Warnings",
      "      1  capture-truncated",
      "  1,000  b\\u001b[2J",
      "",
      "This summary is incomplete: some entries were omitted to limit memory use.",
    ]);
  });
});
