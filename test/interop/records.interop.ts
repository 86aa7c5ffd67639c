// Tests record batches and log files against a real broker and Kafka's dump tool.

import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { connectBroker } from "../../mod.ts";
import { registry } from "../../codec/protocol/catalog/registry.ts";
import { identifyLogFile } from "../../codec/protocol/records/log_file.ts";
import {
  type BatchInit,
  encodeBatch,
  type LogRecord,
  openBatch,
  readBatches,
  readSegment,
} from "../../codec/protocol/records/mod.ts";
import { readRegistrations } from "../support/registrations.ts";
import { decompressors } from "../protocol/records/decompressors.ts";
import { toHex } from "../support/hex.ts";
import { Broker } from "./broker.ts";
import { storedZstd } from "./stored_zstd.ts";
import { findField } from "./tool_output.ts";
import { createTopic, fetchRecords, produce } from "./topics.ts";

const CODECS = ["none", "gzip", "snappy", "lz4", "zstd"] as const;
const FIRST_TIMESTAMP = 1_700_000_000_000n;
const FIRST_SEGMENT = "00000000000000000000.log";
const compressors = { zstd: storedZstd };

const broker = await Broker.start();
const address = { host: "127.0.0.1", port: broker.port };
const client = await connectBroker(address);

/** Returns 50 records of growing size, some with null keys, null values or headers. */
function createRecords(label: string): BatchInit["records"] {
  const utf8 = new TextEncoder();
  return Array.from({ length: 50 }, (_, i) => ({
    timestamp: FIRST_TIMESTAMP + BigInt(i),
    key: i % 3 === 0 ? null : utf8.encode(`key ${i % 7}`),
    value: i % 11 === 10 ? null : utf8.encode(`${label} ${i} `.repeat(1 + i * i)),
    headers: i % 5 === 0
      ? [{ key: "trace", value: Uint8Array.of(i, 0, 255) }, { key: "é", value: null }]
      : [],
  }));
}

function countFrom(first: bigint, length: number): bigint[] {
  return Array.from({ length }, (_, i) => first + BigInt(i));
}

/** Returns the parts of a record that do not depend on its position in the log. */
function getContent(record: LogRecord | BatchInit["records"][number]) {
  const { key = null, value = null, headers = [], timestamp } = record;
  return {
    key: key && toHex(key),
    value: value && toHex(value),
    timestamp,
    headers: headers.map(({ key, value }) => ({ key, value: value && toHex(value) })),
  };
}

/** Runs kafka-dump-log on a segment and returns its lines for batches and for records. */
async function dumpLog(name: string, segment: Uint8Array) {
  const file = join(broker.directory, name, FIRST_SEGMENT);
  await mkdir(join(broker.directory, name));
  await writeFile(file, segment);
  const output = await broker.tool("dump-log", "--files", file, "--print-data-log");
  const lines = output.trimEnd().split("\n");
  return {
    batchLines: lines.filter((line) => /^(baseOffset|offset): /.test(line)),
    recordLines: lines.filter((line) => line.startsWith("| ")),
  };
}

function getColumn(lines: readonly string[], field: string): (string | undefined)[] {
  return lines.map((line) => findField(line, field));
}

function readMetadataLog(): Promise<Uint8Array> {
  return readFile(join(broker.logDir, "__cluster_metadata-0", FIRST_SEGMENT));
}

describe("kafka-dump-log", () => {
  for (const codec of CODECS) {
    it(`reads magic 2 batches from encodeBatch with compression ${codec}`, async () => {
      const records = createRecords(codec);
      const second = { baseOffset: 50n, codec, partitionLeaderEpoch: 4, records };
      const segment = Buffer.concat([
        await encodeBatch({ codec, records }, { compressors }),
        await encodeBatch(second, { compressors }),
      ]);
      const { batchLines, recordLines } = await dumpLog(`v2-${codec}`, segment);
      expect(getColumn(batchLines, "isvalid")).toEqual(["true", "true"]);
      expect(getColumn(batchLines, "compresscodec")).toEqual([codec, codec]);
      expect(getColumn(batchLines, "lastOffset")).toEqual(["49", "99"]);
      expect(getColumn(recordLines, "offset")).toEqual(countFrom(0n, 100).map(String));

      const firstBatch = recordLines.slice(0, 50);
      expect(getColumn(firstBatch, "CreateTime")).toEqual(
        countFrom(FIRST_TIMESTAMP, 50).map(String),
      );
      expect(firstBatch.map((line) => / payload: (.*)$/.exec(line)?.[1] ?? null))
        .toEqual(records.map(({ value }) => value && new TextDecoder().decode(value)));
    });
  }
});

describe("a real broker", () => {
  for (const codec of CODECS) {
    it(`stores and returns batches from encodeBatch with compression ${codec}`, async () => {
      const topic = `stored-${codec}`;
      await createTopic(client, topic);
      const records = createRecords(codec);
      const bytes = await encodeBatch({ codec, records }, { compressors });
      expect(await produce(client, topic, bytes)).toBe(0n);
      expect(await produce(client, topic, bytes)).toBe(50n);

      const batches = [...readBatches(await fetchRecords(client, topic))];
      expect(batches).toMatchObject([{ codec, baseOffset: 0n }, { codec, baseOffset: 50n }]);
      for (const batch of batches) {
        const fetched = await openBatch(batch, { decompressors });
        expect(fetched.map(getContent)).toEqual(records.map(getContent));
        expect(fetched.map(({ offset }) => offset)).toEqual(countFrom(batch.baseOffset, 50));
      }
    });
  }
});

it("identifyLogFile recognises every file in a broker's log directory", async () => {
  const entries = await readdir(broker.logDir, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile()).map(({ name }) => name);
  expect(files.length).toBeGreaterThan(20);
  expect(files.filter((name) => identifyLogFile(name) === undefined)).toEqual([]);
  expect(files.map((name) => identifyLogFile(name)!.what))
    .toEqual(expect.arrayContaining(["a log segment", "an offset index", "a time index"]));
});

it("replayRegistrations finds a broker in its own metadata log", async () => {
  const brokers = await readRegistrations(await readMetadataLog());
  expect(brokers.map(({ brokerId }) => brokerId)).toEqual([1]);
  const [registration] = brokers[0]!.registrations;
  expect(registration).toMatchObject({ fenced: false, end: null });
  const endpoint = registration!.record!.endPoints.find(({ name }) => name === "PLAINTEXT");
  expect(endpoint).toMatchObject(address);
});

it("readSegment decodes every record of a broker's metadata log", async () => {
  const recordTypes = new Set<number>();
  const issues: unknown[] = [];
  for await (const event of readSegment(await readMetadataLog(), { registry })) {
    if (event.kind === "warning") continue; // The broker may be in the middle of a write.
    issues.push(...event.issues);
    if (event.kind === "record" && event.metadata) recordTypes.add(event.metadata.type);
  }
  expect(issues).toEqual([]);
  expect([...recordTypes]).toEqual(expect.arrayContaining([0, 2, 3, 12, 17, 23, 24]));
});

it("the test broker shuts down and stops listening", async () => {
  await client.close();
  await broker.stop();
  await expect(connectBroker(address)).rejects.toThrow("ECONNREFUSED");
});
