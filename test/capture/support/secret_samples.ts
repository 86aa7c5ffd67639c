// Frames and logs with a known secret in each sensitive field, and every output that could leak it.

import {
  type CaptureSummary,
  EventFormatter,
  formatEventAsJson,
  Summary,
} from "../../../codec/analysis/mod.ts";
import { exportFrame } from "../../../codec/analysis/export/frame.ts";
import { formatSummary } from "../../../codec/analysis/summary/format_summary.ts";
import { formatRequestLog } from "../../../codec/analysis/request_log.ts";
import {
  type CaptureEvent,
  type CaptureOptions,
  type Direction,
  KafkaTracker,
  type MessageEvent,
  openBatches,
  type UndecodableEvent,
} from "../../../codec/capture/mod.ts";
import type { Side } from "../../../codec/capture/packet.ts";
import { findShape, registry } from "../../../codec/protocol/catalog/mod.ts";
import { ConfigRecordCodec } from "../../../codec/protocol/messages/config-record.ts";
import { UserScramCredentialRecordCodec } from "../../../codec/protocol/messages/user-scram-credential-record.ts";
import {
  encodeBatch,
  encodeMetadataRecord,
  encodePlainBatch,
  type RecordInit,
} from "../../../codec/protocol/records/mod.ts";
import type { Registry } from "../../../codec/protocol/wire/mod.ts";
import { encodeRequestFrame, encodeResponseFrame } from "../../../mod.ts";
import { leaks, SECRET } from "../../fuzz/hostile/secrets.ts";
import { concat } from "../../support/bytes.ts";
import { ascii } from "../../support/capture_writer.ts";
import { fromHex } from "../../support/hex.ts";
import { encodeLegacyMessage } from "../../support/legacy_message.ts";
import { getMessageVersion } from "../../support/plan.ts";
import { createFullMessage, createMinimalMessage } from "../../support/values.ts";
import { getClientApi, getCodec, getServerApi } from "../../support/vectors.ts";
import {
  fetchRequest,
  fetchResponse,
  framed,
  handshakeRequest,
  handshakeResponse,
  metadataRequest,
  metadataResponse,
  produceRecordsRequest,
} from "./frames.ts";

export type DirectedFrame = readonly [direction: Direction, frame: Uint8Array];

/** The frames of one connection. The last frame contains the secret. */
export interface Sample {
  readonly name: string;
  readonly frames: readonly DirectedFrame[];
}

// This list is deliberately independent of the library's table of secret fields.
const SECRET_FIELDS: readonly (readonly [message: string, ...path: string[]])[] = [
  ["SaslAuthenticateRequest", "authBytes"],
  ["SaslAuthenticateResponse", "authBytes"],
  ["AlterUserScramCredentialsRequest", "upsertions", "salt"],
  ["AlterUserScramCredentialsRequest", "upsertions", "saltedPassword"],
  ["CreateDelegationTokenResponse", "hmac"],
  ["RenewDelegationTokenRequest", "hmac"],
  ["ExpireDelegationTokenRequest", "hmac"],
  ["DescribeDelegationTokenResponse", "tokens", "hmac"],
  ["AlterConfigsRequest", "resources", "configs", "value"],
  ["IncrementalAlterConfigsRequest", "resources", "configs", "value"],
  ["DescribeConfigsResponse", "results", "configs", "value"],
  ["DescribeConfigsResponse", "results", "configs", "synonyms", "value"],
  ["CreateTopicsRequest", "topics", "configs", "value"],
  ["CreateTopicsResponse", "topics", "configs", "value"],
  ["EnvelopeRequest", "requestData"],
  ["EnvelopeResponse", "responseData"],
  ["PushTelemetryRequest", "metrics"],
  ["ProduceRequest", "topicData", "partitionData", "records"],
  ["FetchResponse", "responses", "partitions", "records"],
  ["ShareFetchResponse", "responses", "partitions", "records"],
  ["FetchSnapshotResponse", "topics", "partitions", "unalignedRecords"],
];

/** Returns a sample for each secret field in each version that has it. */
function messageSamples(secret: string): Sample[] {
  return SECRET_FIELDS.flatMap(([name, ...path]) => {
    const { minVersion, maxVersion } = getCodec(name);
    const versions = Array.from({ length: maxVersion - minVersion + 1 }, (_, i) => minVersion + i);
    return versions.flatMap((version) => {
      const message = createMessage(name, version);
      if (!setField(message, path, createSecretValue(path.at(-1)!, secret))) return [];
      return {
        name: `${name} v${version} ${path.at(-1)}`,
        frames: encodeExchange(name, version, message),
      };
    });
  });
}

type Message = Record<string, unknown>;

function createMessage(name: string, version: number): Message {
  return createFullMessage(getMessageVersion(getCodec(name), version).plan) as Message;
}

/** Sets a field in every struct on its path. Returns false if the version lacks the field. */
function setField(struct: Message, [field, ...rest]: readonly string[], value: unknown): boolean {
  if (!(field! in struct)) return false;
  if (rest.length === 0) {
    struct[field!] = value;
    return true;
  }
  return (struct[field!] as Message[]).every((inner) => setField(inner, rest, value));
}

function createSecretValue(field: string, secret: string): unknown {
  switch (field) {
    case "records":
    case "unalignedRecords":
      return encodePlainBatch({ records: [createSecretRecord(secret)] });
    case "value":
      return secret;
    case "requestData":
      return encodeRequest("AlterConfigs", 2, createSecretMessage("AlterConfigsRequest", 2, secret))
        .subarray(4);
    case "responseData":
      return encodeResponse(
        "CreateDelegationToken",
        3,
        createSecretMessage("CreateDelegationTokenResponse", 3, secret),
      ).subarray(4);
    default:
      return ascii(secret);
  }
}

function createSecretMessage(name: string, version: number, secret: string): Message {
  const message = createMessage(name, version);
  const [, ...path] = SECRET_FIELDS.find(([message]) => message === name)!;
  setField(message, path, createSecretValue(path.at(-1)!, secret));
  return message;
}

function createSecretRecord(secret: string): RecordInit {
  const bytes = ascii(secret);
  return {
    timestamp: 1n,
    key: bytes,
    value: concat(ascii("value "), bytes),
    headers: [{ key: "h", value: bytes }],
  };
}

function encodeExchange(name: string, version: number, message: Message): DirectedFrame[] {
  const api = name.replace(/Request$|Response$/, "");
  if (name.endsWith("Request")) return [["request", encodeRequest(api, version, message)]];
  const request = createMinimalMessage(
    getMessageVersion(getCodec(`${api}Request`), version).plan,
  ) as Message;
  if (api === "Envelope") {
    request["requestData"] = encodeRequest("CreateDelegationToken", 3).subarray(4);
  }
  const responseFrame = encodeResponse(api, version, message);
  return [["request", encodeRequest(api, version, request)], ["response", responseFrame]];
}

const header = { correlationId: 1, clientId: "made" };

function encodeRequest(
  api: string,
  version: number,
  message: Message = createMessage(`${api}Request`, version),
): Uint8Array {
  return encodeRequestFrame(getClientApi(api), header, message, version);
}

function encodeResponse(api: string, version: number, message: Message): Uint8Array {
  return encodeResponseFrame(getServerApi(api), header, message, version);
}

/** Returns samples with raw SASL tokens. */
function tokenSamples(secret: string): Sample[] {
  const handshake = (mechanism: string): DirectedFrame[] => [
    ["request", handshakeRequest(1, mechanism)],
    ["response", handshakeResponse(1)],
  ];
  const token = (...parts: Uint8Array[]): DirectedFrame => ["request", framed(...parts)];
  const reply = (...parts: Uint8Array[]): DirectedFrame => ["response", framed(...parts)];
  const first = token(ascii("n,,n=user,r=abcdef"));
  const bytes = ascii(secret);
  return [
    {
      name: "PLAIN after SaslHandshake v1",
      frames: [
        ["request", handshakeRequest(1, "PLAIN", 1)],
        ["response", handshakeResponse(1, 1)],
        token(ascii(`\0u\0${secret}`)),
      ],
    },
    { name: "PLAIN", frames: [...handshake("PLAIN"), token(ascii(`\0user\0${secret}`))] },
    {
      name: "SCRAM server",
      frames: [...handshake("SCRAM-SHA-256"), first, reply(ascii("r=abc,s="), bytes)],
    },
    {
      name: "SCRAM client",
      frames: [
        ...handshake("SCRAM-SHA-512"),
        first,
        reply(ascii("r=abcdefg,s=c2FsdA==,i=4096")),
        token(ascii("c=biws,r=abcdefg,p="), bytes),
      ],
    },
    {
      name: "OAUTHBEARER",
      frames: [...handshake("OAUTHBEARER"), token(ascii(`n,,\x01auth=Bearer ${secret}\x01\x01`))],
    },
    { name: "GSSAPI", frames: [...handshake("GSSAPI"), token(fromHex("6082"), bytes)] },
    { name: "GSSAPI without a handshake", frames: [token(fromHex("6082"), bytes)] },
    {
      name: "GSSAPI without a handshake, server",
      frames: [token(fromHex("608200")), reply(fromHex("6f82"), bytes)],
    },
  ];
}

/** Returns Produce requests with compressed, control and legacy batches. */
async function batchSamples(secret: string): Promise<Sample[]> {
  const records = [createSecretRecord(secret)];
  const batches = [
    ["gzip", await encodeBatch({ codec: "gzip", records })],
    ["snappy", await encodeBatch({ codec: "snappy", records })],
    ["lz4", await encodeBatch({ codec: "lz4", records })],
    ["zstd", await encodeBatch({ codec: "zstd", records }, { compressors: { zstd: (x) => x } })],
    ["control", encodePlainBatch({ isControl: true, records })],
    ["magic 1", encodeLegacyMessage(1, ascii(secret), { key: ascii(secret) })],
    ["magic 0", encodeLegacyMessage(0, ascii(secret), { key: ascii(secret) })],
  ] as const;
  return batches.map(([name, batch]) => ({
    name: `Produce, ${name}`,
    frames: [["request", produceRecordsRequest(1, name.startsWith("magic") ? 2 : 9, batch)]],
  }));
}

/** Returns Fetch responses with secrets in metadata records. */
function metadataSamples(secret: string): Sample[] {
  const topic = { topic: "__cluster_metadata" };
  return metadataLogs(secret).map(([name, batch]) => ({
    name: `Fetch, ${name}`,
    frames: [
      ["request", fetchRequest(1, 12, topic)],
      ["response", fetchResponse(1, 12, topic, batch)],
    ],
  }));
}

/** Returns valid and corrupt log segments that contain the secret. */
export function createSecretLogs(
  secret: string = SECRET,
): (readonly [name: string, log: Uint8Array])[] {
  const data = encodePlainBatch({ records: [createSecretRecord(secret)] });
  const broken = data.slice();
  broken[broken.length - 1]! ^= 1;
  return [
    ["data", data],
    ["a wrong checksum", broken],
    ["a truncated batch", concat(data, data).subarray(0, 2 * data.length - 9)],
    ["garbage between batches", concat(data, ascii(`noise ${secret}`), data)],
    ...metadataLogs(secret),
  ];
}

function metadataLogs(secret: string): (readonly [name: string, batch: Uint8Array])[] {
  const bytes = ascii(secret);
  const config = { resourceType: 4, resourceName: "1", name: "ssl.key.password", value: secret };
  const scram = {
    name: "u",
    mechanism: 1,
    salt: bytes,
    storedKey: bytes,
    serverKey: bytes,
    iterations: 9,
  };
  const configValue = encodeMetadataRecord(ConfigRecordCodec, config, 0);
  const values = [
    ["ConfigRecord", configValue],
    ["UserScramCredentialRecord", encodeMetadataRecord(UserScramCredentialRecordCodec, scram, 0)],
    ["a short ConfigRecord", configValue.subarray(0, configValue.length - 4)],
    ["a record of a future type", Uint8Array.from(configValue, (byte, i) => i === 1 ? 99 : byte)],
    ["a long ConfigRecord", concat(configValue, bytes)],
    [
      "a ConfigRecord of a future version",
      Uint8Array.from(configValue, (byte, i) => i === 2 ? 99 : byte),
    ],
  ] as const;
  return values.map(([name, value]) => [
    name,
    encodePlainBatch({ records: [{ timestamp: 1n, key: bytes, value }] }),
  ]);
}

export async function createSecretSamples(secret: string = SECRET): Promise<Sample[]> {
  const batches = await batchSamples(secret);
  return [
    ...messageSamples(secret),
    ...tokenSamples(secret),
    ...batches,
    ...metadataSamples(secret),
  ];
}

/** Keeps only the newest version of each message. */
export function selectNewestVersions(samples: readonly Sample[]): Sample[] {
  const byField = new Map(samples.map((sample) => [sample.name.replace(/ v\d+/, ""), sample]));
  return [...byField.values()];
}

export interface DecodedSample {
  readonly events: readonly CaptureEvent[];
  readonly summary: CaptureSummary;
}

export interface PushOptions extends CaptureOptions {
  readonly codecs?: Registry;
  /** Pushes to these sides instead of naming the direction, so that the client must be detected. */
  readonly sides?: readonly [client: Side, broker: Side];
  /** The number of bytes of the last frame to push. The rest becomes a hole. */
  readonly captured?: number;
}

/** Decodes the frames and opens their record batches. */
export async function decodeSample(
  frames: readonly DirectedFrame[],
  { codecs = registry, sides, captured, ...options }: PushOptions = {},
): Promise<DecodedSample> {
  const tracker = new KafkaTracker(codecs, options);
  const summary = new Summary(tracker);
  const events: CaptureEvent[] = [];
  if (sides) events.push(...tracker.openUnknown(0, undefined, ENDPOINTS));
  for (const [i, [direction, frame]] of frames.entries()) {
    const side = sides?.[direction === "request" ? 0 : 1] ?? direction;
    const kept = i === frames.length - 1 ? captured ?? frame.length : frame.length;
    events.push(...tracker.push(0, side, undefined, frame.subarray(0, kept)));
    if (kept < frame.length) {
      events.push(...tracker.hole(0, side, undefined, frame.length - kept, "snaplen"));
    }
  }
  events.push(...tracker.end());
  const opened = events.map((event) =>
    event.kind === "message" && event.records ? openBatches(event, codecs, options) : event
  );
  return { events: await Promise.all(opened), summary: summary.read() };
}

const ENDPOINTS = [
  { address: "10.0.0.1", port: 40_000 },
  { address: "10.0.0.2", port: 9092 },
] as const;

export function replaceLastFrame(
  { frames }: Sample,
  change: (frame: Uint8Array) => Uint8Array,
): DirectedFrame[] {
  const [direction, frame] = frames.at(-1)!;
  return [...frames.slice(0, -1), [direction, change(frame)]];
}

/**
 * Returns whether corrupting a byte leaves the secret identifiable. That is not so for the API key
 * and version, including those inside an Envelope, or for the `isSensitive` flag of a
 * configuration.
 */
export function canCorruptByte({ name, frames }: Sample, at: number): boolean {
  const [direction, frame] = frames.at(-1)!;
  if (direction === "request" && at >= 4 && at < 8) return false;
  if (name.startsWith("EnvelopeRequest") && at >= 20 && at < 24) return false;
  return !/^(?:DescribeConfigs|CreateTopics)Response/.test(name) || frame[at] !== 1;
}

/** Returns the events' contents together with every output format, as one string. */
export function renderAllOutputs(
  { events, summary }: DecodedSample,
): string {
  const byId = new Map(events.map((event) => [event.id, event]));
  return [
    ...collectStrings(events),
    ...events.map(formatEventAsJson),
    ...(["all", "errors"] as const).flatMap((details) => formatEvents(events, details)),
    ...events.map((event) => formatRequestLog(event, findShape, findPair(event, byId)) ?? ""),
    ...collectStrings(summary),
    ...formatSummary(summary),
    ...events.flatMap(exportRawBytes),
  ].join("\n");
}

/** A faster subset of {@linkcode renderAllOutputs}. */
export function renderMainOutputs({ events }: DecodedSample): string {
  return [
    ...collectStrings(events),
    ...events.map(formatEventAsJson),
    ...formatEvents(events, "all"),
  ].join(
    "\n",
  );
}

function formatEvents(events: readonly CaptureEvent[], details: "all" | "errors"): string[] {
  const text = new EventFormatter({ details });
  return [...events.flatMap((event) => text.format(event)), ...text.flush()];
}

type FrameEvent = MessageEvent | UndecodableEvent;

function findPair(event: CaptureEvent, byId: ReadonlyMap<number, CaptureEvent>) {
  const pairedWith = "pairedWith" in event && byId.get(event.pairedWith ?? -1);
  return pairedWith ? { pairedWith: pairedWith as FrameEvent } : {};
}

function exportRawBytes(event: CaptureEvent): string[] {
  const { rawBytes } = event as Partial<MessageEvent>;
  if (!rawBytes) return [];
  return (["hex", "c", "typescript"] as const).map((form) => exportFrame(rawBytes, form));
}

/**
 * Returns all nested keys and values as strings. Bytes appear both as characters and as numbers.
 */
function collectStrings(value: unknown): string[] {
  if (typeof value !== "object" || value === null) return [String(value)];
  if (value instanceof Uint8Array) return [String.fromCharCode(...value), value.join(" ")];
  const own = value instanceof Error ? [value.message, `${value.stack}`] : [];
  return [
    ...own,
    ...Reflect.ownKeys(value).flatMap((
      key,
    ) => [String(key), ...collectStrings(Reflect.get(value, key))]),
  ];
}

export const METADATA_EXCHANGE: readonly DirectedFrame[] = [
  ["request", metadataRequest(50)],
  ["response", metadataResponse(50)],
];

export const KEEP_RAW: PushOptions = { keepRaw: "always" };

/** Returns the names of the samples whose output contains the secret. */
export async function findLeaks(
  selected: readonly Sample[],
  read: (sample: Sample) => Promise<DecodedSample>,
  render: (reading: DecodedSample) => string = renderAllOutputs,
): Promise<string[]> {
  const names: string[] = [];
  for (const sample of selected) if (leaks(render(await read(sample)))) names.push(sample.name);
  return names;
}
