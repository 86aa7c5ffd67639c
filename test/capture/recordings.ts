// Loads the recordings of a real cluster, and the frames that Kafka's own classes decoded from them.

import type {
  CaptureEvent,
  MessageEvent,
  SaslEvent,
  UndecodableEvent,
} from "../../codec/capture/mod.ts";
import { findShape } from "../../codec/protocol/catalog/mod.ts";
import { formatJson } from "../../codec/protocol/json/mod.ts";

/**
 * One line of a `.truth.ndjson.gz` file. The README next to the recordings describes the fields.
 */
export interface ExpectedFrame {
  readonly stream: number;
  readonly direction: "request" | "response";
  readonly index: number;
  readonly offset: number;
  readonly packet: number;
  readonly size: number;
  readonly apiKey?: number;
  readonly apiVersion?: number;
  readonly correlationId?: number;
  readonly clientId?: string | null;
  readonly json?: unknown;
  readonly records?: readonly ExpectedRecords[];
  readonly orphan?: true;
  readonly decodedAs?: number;
  readonly sasl?: string;
  readonly tokenBytes?: number;
  readonly left?: number;
  readonly error?: string;
}

export interface ExpectedRecords {
  readonly topic: string;
  readonly partition: number;
  readonly bytes: number;
  readonly batches: readonly ExpectedBatch[];
}

/** A batch header and its first few records. */
export interface ExpectedBatch extends Readonly<Record<string, unknown>> {
  readonly records?: readonly Readonly<Record<string, unknown>>[];
}

/** A recording's entry in `counts.json.gz`. */
export interface Counts {
  readonly packets: number;
  readonly streams: number;
  readonly payloadBytes: number;
  readonly frames: number;
  readonly directions: readonly { readonly stream: number; readonly bytes: number }[];
}

export const recordings: readonly string[] = [
  "alter.pcap",
  "big-fetch.pcap",
  "broker-restart.pcap",
  "client-franz.pcap",
  "client-kafka-python-old.pcap",
  "client-kafka-python.pcap",
  "client-kafkajs.pcap",
  "client-librdkafka-old.pcapng",
  "client-librdkafka.pcap",
  "codecs.pcap",
  "console-any.pcap",
  "controlled-shutdown.pcap",
  "describe.pcap",
  "errors.pcap",
  "fenced.pcap",
  "fetch-snapshot.pcap",
  "group-classic.pcap",
  "group-consumer.pcapng",
  "midframe.pcap",
  "midstream.pcap",
  "pod-registration.pcap",
  "sasl-v0.pcap",
  "sasl.pcap",
  "share-group.pcap",
  "startup.pcap",
  "tls.pcap",
  "tools.pcap",
  "transactions.pcap",
];

// Kafka 4.4 does not have the `pod` field of KIP-1095.
const WITHOUT_POD = { pod: null };

const folder = new URL("../fixtures/captures/broker-4.4/", import.meta.url);

export async function recordingBytes(name: string): Promise<Uint8Array<ArrayBuffer>> {
  const { readFile } = await import("node:fs/promises");
  return new Uint8Array(await readFile(new URL(name, folder)));
}

export async function readExpectedFrames(name: string): Promise<ExpectedFrame[]> {
  const text = await readGzipText(name.replace(/\.pcap(ng)?$/, ".truth.ndjson.gz"));
  return text === "" ? [] : text.split("\n").map((line) => parseLossless(line) as ExpectedFrame);
}

export async function readCounts(name: string): Promise<Counts> {
  return JSON.parse(await readGzipText("counts.json.gz"))[name];
}

async function readGzipText(name: string): Promise<string> {
  const compressed = new Blob([await recordingBytes(name)]);
  const stream = compressed.stream().pipeThrough(new DecompressionStream("gzip"));
  return (await new Response(stream).text()).trimEnd();
}

/** Parses JSON, keeping integers of more than 15 digits as strings so that they are not rounded. */
export function parseLossless(json: string): unknown {
  return JSON.parse(
    json.replace(
      /"(?:[^"\\]|\\.)*"|-?\d{16,}/g,
      (token) => token.startsWith('"') ? token : `"int64 ${token}"`,
    ),
  );
}

export type FrameEvent = MessageEvent | UndecodableEvent | SaslEvent;

/** Returns whether an event is a frame on the wire, as opposed to one inside an Envelope. */
export function isFrame(event: CaptureEvent): event is FrameEvent {
  if (event.kind === "sasl") return true;
  return (event.kind === "message" || event.kind === "undecodable") &&
    event.enclosedBy === undefined;
}

// Kafka's JSON shows the size of `records` for these APIs, and "" for the others.
const APIS_WITH_RECORD_SIZES = ["Produce", "Fetch"];

/** Converts a message to the JSON that Kafka's generated converters produce. */
export function toKafkaJson({ apiName, direction, message, version }: MessageEvent): unknown {
  const shape = findShape(`${apiName}${direction === "request" ? "Request" : "Response"}`)!;
  const records = APIS_WITH_RECORD_SIZES.includes(apiName!) ? "size" : "empty";
  return parseLossless(formatJson(shape, { ...message, ...WITHOUT_POD }, version, { records }));
}
