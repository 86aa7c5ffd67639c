// Follows the SQL guide with the packed CLI. The expected results come from the frames that Kafka's
// own classes decoded and from the packet headers, not from this library.

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { ApiKey, findErrorCode } from "kafka-wire/messages";
import type { ExpectedFrame } from "../capture/recordings.ts";
import { readRecording } from "../tools/cli/run_cli.ts";
import { Project, TOOLCHAINS } from "./project.ts";

const { DuckDBInstance } = createRequire(`${TOOLCHAINS}/`)("@duckdb/node-api");

const RECORDINGS = ["client-kafkajs", "client-kafka-python", "codecs", "errors", "transactions"];
const NANOSECOND_MAGIC = 0xa1b23c4d;
const PCAP_HEADER_BYTES = 24;
const PACKET_HEADER_BYTES = 16;

const guide = readFileSync("docs/guide/decode.md", "utf8");
const convertCaptures = guide.match(/^for file in .*/m)![0];
const [createView, latencyQuery, errorQuery, acksQuery] = Array.from(
  guide.matchAll(/```sql\n(.*?)```/gs),
  ([, sql]) => sql!,
);

interface Exchange {
  readonly request: ExpectedFrame;
  response?: ExpectedFrame;
  latencyMs?: number;
}

const project = await Project.create();
mkdirSync(join(project.folder, "captures"));
const exchanges: Exchange[] = [];
for (const name of RECORDINGS) {
  const capture = await readRecording(`${name}.pcap`);
  writeFileSync(join(project.folder, "captures", `${name}.pcap`), capture);
  exchanges.push(...await readExchanges(name, readPacketTimes(capture)));
}
await project.run("sh", "-c", `PATH=node_modules/.bin:$PATH; ${convertCaptures}`);

describe("The SQL guide", () => {
  it("computes the p99 latency of each client", async () => {
    const waiting: unknown[] = [ApiKey.Fetch, ApiKey.ShareFetch, ApiKey.JoinGroup];
    const latencies = new Map<unknown, number[]>();
    for (const { request: { apiKey, clientId }, latencyMs } of exchanges) {
      if (latencyMs === undefined || waiting.includes(apiKey)) continue;
      latencies.set(clientId, [...latencies.get(clientId) ?? [], latencyMs]);
    }
    // Kafka's RequestHeader turns a null client ID into an empty one.
    const rows = (await query(latencyQuery!)).map((
      [clientId, ...rest],
    ) => [clientId ?? "", ...rest]);
    expect(rows.length).toBeGreaterThan(10);
    expect(new Set(rows.map(([clientId]) => clientId))).toEqual(new Set(latencies.keys()));
    for (const [clientId, count, p99Ms] of rows) {
      const sorted = latencies.get(clientId)!.sort((a, b) => a - b);
      expect([clientId, Number(count)]).toEqual([clientId, sorted.length]);
      expect(p99Ms).toBeCloseTo(sorted[Math.ceil(0.99 * sorted.length) - 1]!, 2);
    }
  });

  it("counts the errors of each topic", async () => {
    const structs = exchanges.flatMap(({ response }) => listStructs(response?.json));
    const names = new Map(
      structs.filter(([s]) => s.name && s.topicId).map(([s]) => [s.topicId, s.name]),
    );
    const expected: Record<string, number> = {};
    for (const [struct, parent] of structs) {
      const code = struct.errorCode ?? struct.partitionErrorCode;
      const { name, topic, topicId } = struct.name || struct.topicId ? struct : parent;
      const topicName = name || topic || (names.get(topicId) ?? topicId) ||
        (struct.resourceType === 2 && struct.resourceName);
      if (!code || !topicName) continue;
      const key = `${topicName} ${findErrorCode(code)!.name}`;
      expected[key] = (expected[key] ?? 0) + 1;
    }
    const rows = await query(errorQuery!);
    expect(rows.length).toBeGreaterThan(3);
    expect(Object.fromEntries(rows.map(([topic, name, n]) => [`${topic} ${name}`, Number(n)])))
      .toEqual(expected);
  });

  it("counts the produced records by client and acks", async () => {
    const expected: Record<string, number | null> = {};
    for (const { request: { apiKey, clientId, json, records = [] } } of exchanges) {
      if (apiKey !== ApiKey.Produce) continue;
      const key = `${clientId} ${(json as Json | undefined)?.acks ?? null}`;
      const counts = records.flatMap(({ batches }) =>
        batches.map(({ count }) => Number(count ?? 0))
      );
      // The count of a request that cannot be decoded is unknown.
      expected[key] = json === undefined
        ? null
        : counts.reduce((a, b) => a + b, expected[key] ?? 0);
    }
    const rows = await query(acksQuery!);
    expect(Object.fromEntries(rows.map(([client, acks, n]) => [`${client} ${acks}`, n])))
      .toEqual(expected);
  });

  it("reads every column of the view", async () => {
    const rows = await query("SELECT * FROM frames");
    expect(rows.length).toBeGreaterThan(exchanges.length);
  });
});

/** Runs a query on the NDJSON files. DuckDB may not download extensions. */
async function query(sql: string): Promise<unknown[][]> {
  const database = await DuckDBInstance.create(":memory:", {
    autoinstall_known_extensions: "false",
  });
  const connection = await database.connect();
  try {
    await connection.run(`SET file_search_path = '${project.folder}'`);
    await connection.run(createView!);
    return (await connection.runAndReadAll(sql)).getRows();
  } finally {
    connection.closeSync();
    database.closeSync();
  }
}

/** Returns the time of each packet of a little-endian pcap file, in microseconds. */
function readPacketTimes(capture: Uint8Array): number[] {
  const view = new DataView(capture.buffer, capture.byteOffset, capture.length);
  const unitsPerMicrosecond = view.getUint32(0, true) === NANOSECOND_MAGIC ? 1_000 : 1;
  const times: number[] = [];
  for (let at = PCAP_HEADER_BYTES; at < capture.length;) {
    times.push(view.getUint32(at, true) * 1e6 + view.getUint32(at + 4, true) / unitsPerMicrosecond);
    at += PACKET_HEADER_BYTES + view.getUint32(at + 8, true);
  }
  return times;
}

async function readExchanges(name: string, packetTimes: readonly number[]): Promise<Exchange[]> {
  const lines = gunzipSync(await readRecording(`${name}.truth.ndjson.gz`)).toString().trim();
  const frames = lines.split("\n").map((line): ExpectedFrame => JSON.parse(line));
  return frames.filter(({ direction }) => direction === "request").map((request) => {
    const response = frames.find(({ direction, stream, correlationId, packet }) =>
      direction === "response" && stream === request.stream &&
      correlationId === request.correlationId && packet > request.packet
    );
    if (response === undefined) return { request };
    const micros = packetTimes[response.packet - 1]! - packetTimes[request.packet - 1]!;
    return { request, response, latencyMs: micros / 1_000 };
  });
}

/** The fields of Kafka's JSON that these tests read. */
interface Json {
  readonly acks?: number;
  readonly errorCode?: number;
  readonly partitionErrorCode?: number;
  readonly name?: string;
  readonly topic?: string;
  readonly topicId?: string;
  readonly resourceType?: number;
  readonly resourceName?: string;
}

/** Returns every struct in a message, with the struct that contains it. */
function listStructs(value: unknown, parent: Json = {}): [Json, Json][] {
  if (typeof value !== "object" || value === null) return [];
  if (Array.isArray(value)) return value.flatMap((element) => listStructs(element, parent));
  return [[value, parent], ...Object.values(value).flatMap((child) => listStructs(child, value))];
}
