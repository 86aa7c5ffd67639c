// Builders for synthetic capture events.

import {
  type CaptureEvent,
  type CaptureOptions,
  decodeCapture,
  type GapEvent,
  type MessageEvent,
  type MessageEventBase,
  type SaslEvent,
  type TcpConnectionEvent,
  type UndecodableEvent,
} from "../../codec/capture/mod.ts";
import { registry } from "../../codec/protocol/catalog/mod.ts";
import type { MetadataRecord } from "../../codec/protocol/records/mod.ts";
import { readRepoFile } from "../support/read_file.ts";

export function timeAt(
  seconds: number,
  microseconds = 0,
): { seconds: number; nanoseconds: number } {
  return { seconds, nanoseconds: microseconds * 1_000 };
}

export function byteRange(length: number, missing = 0): MessageEvent["range"] {
  return { stream: 0, length, missing, file: [] };
}

/** Returns a Metadata v12 request from client "etl" on connection 0. */
export function request(message: object, overrides: Partial<MessageEventBase> = {}): MessageEvent {
  const { apiKey = 3, version = 12 } = overrides;
  return {
    kind: "message",
    id: 2,
    connection: 0,
    time: timeAt(1_700_000_000, 100),
    direction: "request",
    header: { apiKey, apiVersion: version, correlationId: 1, clientId: "etl", headerVersion: 2 },
    apiKey,
    apiName: "Metadata",
    version,
    range: byteRange(41),
    bodyStart: 18,
    packets: [4],
    flags: [],
    issues: [],
    message,
    ...overrides,
  } as MessageEvent;
}

/** Returns the response to `request()`, 300 µs later. */
export function response(message: object, overrides: Partial<MessageEventBase> = {}): MessageEvent {
  return request(message, {
    id: 3,
    direction: "response",
    time: timeAt(1_700_000_000, 400),
    range: byteRange(344),
    bodyStart: 9,
    packets: [5, 6],
    pairedWith: 2,
    latencyMs: 0.3,
    ...overrides,
  });
}

export function undecodable(overrides: Partial<UndecodableEvent> = {}): UndecodableEvent {
  return {
    kind: "undecodable",
    id: 5,
    connection: 0,
    time: timeAt(1_700_000_001),
    direction: "response",
    header: { apiKey: 3, apiVersion: 12, correlationId: 9, clientId: "etl", headerVersion: 1 },
    apiKey: 3,
    apiName: "Metadata",
    version: 12,
    range: byteRange(64),
    bodyStart: 9,
    packets: [9],
    latencyMs: 1.25,
    flags: [],
    reason: "malformed",
    ...overrides,
  };
}

export function connectionEvent(overrides: Partial<TcpConnectionEvent> = {}): TcpConnectionEvent {
  return {
    kind: "connection",
    id: 1,
    connection: 0,
    time: timeAt(1_700_000_000),
    state: "open",
    client: { address: "10.0.0.1", port: 40_000 },
    server: { address: "10.0.0.2", port: 9_092 },
    ...overrides,
  };
}

export function gap(overrides: Partial<GapEvent> = {}): GapEvent {
  return {
    kind: "gap",
    id: 6,
    connection: 0,
    time: timeAt(1_700_000_002),
    direction: "response",
    bytes: 1_448,
    cause: "lost-segment",
    resyncedAfter: 20,
    range: byteRange(1_448, 1_428),
    ...overrides,
  };
}

export function sasl(overrides: Partial<SaslEvent> = {}): SaslEvent {
  return {
    kind: "sasl",
    id: 7,
    connection: 0,
    time: timeAt(1_700_000_003),
    direction: "request",
    mechanism: "SCRAM-SHA-256",
    step: 1,
    bytes: "«32 bytes»",
    range: byteRange(36),
    packets: [12],
    ...overrides,
  };
}

type LogBatch = Extract<CaptureEvent, { kind: "batch" }>;
type LogRecord = Extract<CaptureEvent, { kind: "record" }>;

export function batch(overrides: Partial<LogBatch> = {}): LogBatch {
  return {
    kind: "batch",
    id: 1,
    size: 100,
    fileOffset: 0,
    crcValid: true,
    isControl: false,
    issues: [],
    magic: 2,
    baseOffset: 0n,
    lastOffset: 1n,
    partitionLeaderEpoch: 1,
    crc: 1,
    attributes: 0,
    codec: "none",
    timestampType: "create",
    isTransactional: false,
    deleteHorizonMs: null,
    baseTimestamp: 1_700_000_000_000n,
    maxTimestamp: 1_700_000_000_000n,
    producerId: -1n,
    producerEpoch: -1,
    baseSequence: -1,
    count: 2,
    ...overrides,
  };
}

export function record(overrides: Partial<LogRecord> = {}): LogRecord {
  return {
    kind: "record",
    id: 2,
    batch: 1,
    offset: 0n,
    time: 1_700_000_000_000n,
    sequence: -1,
    key: null,
    value: "«12 bytes»",
    headers: [],
    issues: [],
    ...overrides,
  };
}

export function metadataRecord(
  name: string,
  data: object,
  overrides: Partial<LogRecord> = {},
): LogRecord {
  const metadata = { type: 2, version: 0, name, data } as MetadataRecord;
  return record({ metadata, ...overrides });
}

/** Returns the events of a capture that was recorded against Kafka 4.4. */
export async function decodeRecording(
  name: string,
  options: CaptureOptions = {},
): Promise<CaptureEvent[]> {
  const bytes = await readRepoFile(`test/fixtures/captures/broker-4.4/${name}`);
  const events: CaptureEvent[] = [];
  for await (const event of decodeCapture(bytes, registry, options)) events.push(event);
  return events;
}
