// Compares every recording with what Kafka's own classes decoded from it.

import { describe, expect, it } from "vitest";
import { type CaptureSummary, Summary } from "kafka-wire/analysis";
import {
  type CaptureEvent,
  decodeCapture,
  type MessageEvent,
  type TcpConnectionEvent,
  type UndecodableEvent,
} from "kafka-wire/capture";
import type { RecordBatch } from "../../codec/capture/event.ts";
import { formatJson } from "kafka-wire/json";
import { findShape, registry } from "kafka-wire/messages";
import { decompressors } from "../protocol/records/decompressors.ts";
import { sum } from "../support/lists.ts";
import {
  type ExpectedBatch,
  type ExpectedFrame,
  type FrameEvent,
  isFrame,
  parseLossless,
  readCounts,
  readExpectedFrames,
  recordingBytes,
  recordings,
  toKafkaJson,
} from "./recordings.ts";

for (const name of recordings) {
  describe(`decodeCapture on the recording ${name}`, () => {
    const reading = once(() => decodeRecording(name));
    it("finds and decodes the same frames as Kafka", async () => {
      const { events } = await reading();
      const expected = await readExpectedFrames(name);
      const frames = new Map(events.filter(isFrame).map((event) => [locateEvent(event), event]));
      const missing = expected.filter((line) => !frames.has(locateLine(line)));
      expect(missing.map(locateLine)).toEqual([]);
      expect(frames.size).toBe(expected.length);
      for (const line of expected) expectSame(frames.get(locateLine(line))!, line);
    });
    it("accounts for every packet and every captured byte", async () => {
      const { events, summary } = await reading();
      const { packets, directions } = await readCounts(name);
      const notKafka = new Set(events.filter(isNotKafka).map(({ connection }) => connection));
      const kafka = directions.filter(({ stream }) => !notKafka.has(stream));
      expect(summary.packets).toBe(packets);
      expect(sum(events.map(countBytes))).toBe(sum(kafka.map(({ bytes }) => bytes)));
    });
  });
}

const options = { redact: false, decompressors };

interface DecodedRecording {
  readonly events: readonly CaptureEvent[];
  readonly summary: CaptureSummary;
}

async function decodeRecording(name: string): Promise<DecodedRecording> {
  const events: CaptureEvent[] = [];
  const reading = decodeCapture(new Blob([await recordingBytes(name)]), registry, options);
  const summary = new Summary(reading);
  for await (const event of reading) events.push(event);
  return { events, summary: summary.read() };
}

function once<T>(create: () => Promise<T>): () => Promise<T> {
  let result: Promise<T> | undefined;
  return () => result ??= create();
}

/** The recordings have no key logs, so their TLS connections stay encrypted. */
function isNotKafka(event: CaptureEvent): event is TcpConnectionEvent {
  return event.kind === "connection" && ["not-kafka", "tls"].includes(event.state);
}

function locateEvent({ connection, direction, range }: FrameEvent): string {
  return `${connection} ${direction} ${range.stream}`;
}

function locateLine({ stream, direction, offset }: ExpectedFrame): string {
  return `${stream} ${direction} ${offset}`;
}

function countBytes(event: CaptureEvent): number {
  if (event.kind === "gap" || event.kind !== "batch" && event.kind !== "record" && isFrame(event)) {
    return event.range.length - event.range.missing;
  }
  return event.kind === "warning" && "bytes" in event && event.code === "folded" ? event.bytes! : 0;
}

function expectSame(event: FrameEvent, line: ExpectedFrame): void {
  expectEqual(event.range.length, line.size + 4, line);
  expectEqual(event.packets.at(-1), line.packet, line);
  if (line.sasl !== undefined) return expectToken(event, line);
  if (line.orphan) return expectOrphan(event, line);
  if (line.error !== undefined) return expectError(event, line);
  expectMessage(event, line);
}

function expectToken(event: FrameEvent, line: ExpectedFrame): void {
  expectEqual(event.kind, "sasl", line);
  if (event.kind !== "sasl") return;
  expect([event.mechanism, event.bytes.length]).toEqual([line.sasl, line.tokenBytes]);
}

function expectOrphan(event: FrameEvent, line: ExpectedFrame): void {
  const { header, flags } = event as MessageEvent | UndecodableEvent;
  expectEqual(header.correlationId, line.correlationId, line);
  if (event.kind === "message") expect(flags).toContain("inferred");
  else expectEqual((event as UndecodableEvent).reason, "orphan", line);
}

function expectError(event: FrameEvent, line: ExpectedFrame): void {
  const { kind, reason, header } = event as UndecodableEvent;
  expect([kind, reason], locateLine(line)).toEqual(["undecodable", expectedReason(line)]);
  if (line.apiKey === undefined) return;
  expectEqual(header.apiKey, line.apiKey, line);
  expectEqual(header.apiVersion, line.apiVersion, line);
  expectEqual(header.correlationId, line.correlationId, line);
}

/** A test program sent unknown API keys, version 99, truncated bodies and truncated headers. */
function expectedReason({ apiKey, apiVersion }: ExpectedFrame): UndecodableEvent["reason"] {
  if (apiKey === undefined) return "short-header";
  if (apiKey === 193 || apiKey === -1) return "unknown-api";
  return apiVersion === 99 ? "unsupported-version" : "malformed";
}

function expectMessage(event: FrameEvent, line: ExpectedFrame): void {
  expectEqual(event.kind, "message", line);
  const message = event as MessageEvent;
  const { header, version, requestedVersion } = message;
  expectEqual(message.apiKey, line.apiKey, line);
  // Kafka turns a null client ID into "".
  expectEqual(header.clientId ?? "", line.clientId ?? "", line);
  expectEqual(header.correlationId, line.correlationId, line);
  expectEqual(version, line.decodedAs ?? line.apiVersion, line);
  expectEqual(requestedVersion, line.decodedAs === undefined ? undefined : line.apiVersion, line);
  expectEqual(toKafkaJson(message), line.json, line);
  if (line.decodedAs === undefined) expectEqual(message.trailingBytes, line.left, line);
  expectRecords(message, line);
}

/** There are about 100,000 comparisons, so the slow `expect` is called only if a fast check fails. */
function expectEqual(actual: unknown, expected: unknown, line: ExpectedFrame): void {
  if (actual === expected) return;
  if (typeof actual === "object" && JSON.stringify(actual) === JSON.stringify(expected)) return;
  expect(actual, locateLine(line)).toEqual(expected);
}

function expectRecords({ records = [] }: MessageEvent, line: ExpectedFrame): void {
  for (const expected of line.records ?? []) {
    const set = records.find(({ topic, topicId, partition }) =>
      (topic ?? topicId) === expected.topic && partition === expected.partition
    );
    expectEqual(set?.batches.length, expected.batches.length, line);
    for (const [i, batch] of expected.batches.entries()) expectBatch(set!.batches[i]!, batch);
  }
}

function expectBatch(batch: RecordBatch, expected: ExpectedBatch): void {
  expect(toExpectedBatch(batch)).toEqual({ ...expected, records: undefined });
  for (const [i, record] of (expected.records ?? []).entries()) {
    expect(toExpectedRecord(batch.records![i]!, Object.keys(record))).toEqual(record);
  }
}

function toExpectedRecord(record: CapturedRecord, names: readonly string[]) {
  const fields: Record<string, unknown> = {
    offset: Number(record.offset),
    timestamp: Number(record.time),
    keySize: record.key?.length ?? -1,
    valueSize: record.value?.length ?? -1,
    headers: record.headers.length,
    key: decodeText(record.key),
    value: decodeText(record.value),
    control: record.control?.name,
    ...toExpectedMetadata(record),
  };
  return Object.fromEntries(names.map((name) => [name, fields[name]]));
}

type CapturedRecord = NonNullable<RecordBatch["records"]>[number];

function decodeText(bytes: CapturedRecord["key"]): unknown {
  return bytes === null ? null : new TextDecoder().decode(bytes as Uint8Array);
}

function toExpectedMetadata({ metadata }: CapturedRecord) {
  if (!metadata || !("data" in metadata)) return {};
  const { name, version, data } = metadata;
  const json = parseLossless(formatJson(findShape(name)!, data, version));
  return { type: name.replace(/(?<=[a-z])(?=[A-Z])/g, "_").toUpperCase(), version, data: json };
}

function toExpectedBatch(batch: RecordBatch) {
  return {
    baseOffset: Number(batch.baseOffset),
    lastOffset: Number(batch.lastOffset),
    count: batch.count ?? 1,
    magic: batch.magic,
    compression: batch.codec,
    timestampType: { create: "CreateTime", logAppend: "LogAppendTime", none: "NoTimestampType" }[
      batch.timestampType
    ],
    maxTimestamp: Number(batch.maxTimestamp),
    leaderEpoch: batch.partitionLeaderEpoch,
    producerId: Number(batch.producerId),
    producerEpoch: batch.producerEpoch,
    baseSequence: batch.baseSequence,
    transactional: batch.isTransactional,
    control: batch.isControl,
    valid: batch.crcValid,
    records: undefined,
  };
}
