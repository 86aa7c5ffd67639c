import type { CaptureEvent } from "../capture/event.ts";
import { formatEndpoint } from "../capture/format.ts";
import type { CaptureTime } from "../capture/packet.ts";
import { formatBase64 } from "../protocol/wire/base64.ts";
import type { CoordinatorRecord } from "../protocol/records/mod.ts";
import { isBytes } from "../protocol/wire/mod.ts";
import { ConnectionTable, type KnownConnection } from "./connection_table.ts";
import {
  countRecords,
  expandCoordinatorRecord,
  findErrors,
  findGroups,
  findTopics,
  type FrameEvent,
  getExpandedBody,
  getThrottleTimeMs,
  type Struct,
} from "./event_fields.ts";
import { recognizePayload } from "./payload.ts";
import { toAscii } from "./text/bytes.ts";
import { escapeControls } from "./text/strings.ts";

/** How many bytes of an unknown tagged field are checked for text. */
const TEXT_PREVIEW_BYTES = 256;

/**
 * A string built with `+` keeps all its parts, and takes ten times the memory of its text. `join`
 * copies them, so long arrays are joined in slices.
 */
const ELEMENTS_PER_JOIN = 64;

/** Each of the flat `errors` repeats several names, and the line must fit in a string. */
const MAX_FLAT_ERRORS = 50_000;

/** Matches printable ASCII without quotes and backslashes, which needs no escaping. */
const PLAIN_STRING = /^[ !#-[\]-~]*$/;

/**
 * Formats the events of one capture as the lines of `kafka-wire decode --ndjson`.
 *
 * A line is that of {@linkcode formatEventAsJson}. For queries, every request and response also has
 * these fields, each with one type or `null`:
 *
 * - `clientId`, and `clientAddress` and `serverAddress` as `address:port`;
 * - `topics` and `groupIds`, which a response inherits from its request if it has none;
 * - `error`, the name of the first error, and `errors`, a list of at most 50,000
 *   `{ name, message, topic, partition, groupId, resource }`;
 * - `throttleTimeMs`, `recordCount`, and the frame's `size` in bytes.
 *
 * If you skip events, still pass every `connection` event, because only those have the addresses.
 */
export class NdjsonFormatter {
  readonly #connections = new ConnectionTable();

  /** Returns an event as one line of JSON, without a trailing newline. */
  format(event: CaptureEvent): string {
    const connection = this.#connections.update(event);
    const json = formatEventAsJson(event);
    if (event.kind !== "message" && event.kind !== "undecodable") return json;
    return `${json.slice(0, -1)},${formatStruct(getFlatFields(event, connection)).slice(1)}`;
  }
}

function getFlatFields(event: FrameEvent, { client, server }: KnownConnection): object {
  const errors = findErrors(event).slice(0, MAX_FLAT_ERRORS).map((error) => {
    const { name, message, topic = null, partition = null, group = null, resource = null } = error;
    return { name, message, topic, partition, groupId: group, resource };
  });
  const recordSets = event.kind === "message" ? event.records ?? [] : [];
  return {
    clientId: event.header.clientId ?? null,
    clientAddress: client ? formatEndpoint(client) : null,
    serverAddress: server ? formatEndpoint(server) : null,
    topics: [...findTopics(event)],
    groupIds: [...findGroups(event)],
    error: errors[0]?.name ?? null,
    errors,
    throttleTimeMs: getThrottleTimeMs(event),
    recordCount: recordSets.reduce((sum, { batches }) => sum + countRecords(batches), 0),
    size: event.range.length,
  };
}

/**
 * Returns an event as one line of JSON, without a trailing newline.
 *
 * - `time` is a string of Unix seconds with nine decimals, or `null` for a record without a
 *   timestamp.
 * - An int64 is a number if it is a safe integer, and otherwise a string. `NaN` and infinities are
 *   strings.
 * - Bytes are base64. Those of the consumer protocol are followed by a `consumerSubscription` or
 *   `consumerAssignment`. A record's `key` or `value` is followed by a `decodedKey` or
 *   `decodedValue` with `{ format, text, schemaId }` if {@linkcode recognizePayload} recognises it.
 * - An unknown tagged field is `{ tag, data, text }`. `text` is present if `data` is mostly ASCII.
 * - An error is an object with its own properties and its `message`.
 * - Control characters are escaped as `\uXXXX`, so the line is safe to print to a terminal.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { formatEventAsJson } from "kafka-wire/analysis";
 *
 * const line = formatEventAsJson({ kind: "warning", id: 1, code: "a", text: "b", count: 1 });
 * assert.equal(line, '{"kind":"warning","id":1,"code":"a","text":"b","count":1}');
 * ```
 */
export function formatEventAsJson(event: CaptureEvent): string {
  if (event.kind !== "message") return formatStruct(event);
  const message = getExpandedBody(event);
  return formatStruct(message === event.message ? event : { ...event, message });
}

function formatStruct(struct: object): string {
  let json = "";
  // Events are plain objects, and `for...in` avoids allocating an array of keys for each one.
  for (const key in struct) {
    const value = (struct as Struct)[key];
    if (value === undefined) continue;
    json += `${json === "" ? "" : ","}"${key}":${formatField(key, value)}`;
    if ((key === "key" || key === "value") && isBytes(value)) {
      json += formatDecodedPayload(struct, key === "key" ? "decodedKey" : "decodedValue", value);
    }
  }
  return `{${json}}`;
}

/** Returns the field that follows the key or value of a record or header, or `""`. */
function formatDecodedPayload(record: object, name: string, bytes: Uint8Array): string {
  // Kafka's own records start with a version, which can look like a schema ID.
  if ("coordinator" in record || "control" in record || "metadata" in record) return "";
  const { format, text, schemaId } = recognizePayload(bytes);
  if (text === undefined && schemaId === undefined) return "";
  return `,"${name}":${formatStruct({ format, text, schemaId })}`;
}

function formatField(key: string, value: unknown): string {
  switch (key) {
    case "time": // No Kafka message has a field named `time`, so this is always a timestamp.
      return value === -1n ? "null" : `"${formatUnixTime(value as CaptureTime | bigint)}"`;
    case "coordinator":
      return formatValue(expandCoordinatorRecord(value as CoordinatorRecord));
    case "unknownTaggedFields":
      return formatArray(value as readonly unknown[], formatTaggedField);
    case "topicNames": {
      // DeleteTopics also has a `topicNames` array. The event's map has untrusted keys.
      if (Array.isArray(value)) return formatValue(value);
      const entries = Object.entries(value as Readonly<Record<string, string>>);
      return `{${entries.map(([id, name]) => `${quote(id)}:${quote(name)}`).join(",")}}`;
    }
    default:
      return formatValue(value);
  }
}

function formatValue(value: unknown): string {
  switch (typeof value) {
    case "string":
      return quote(value);
    case "number":
      return Number.isFinite(value) ? `${value}` : `"${value}"`;
    case "bigint":
      return isSafeInteger(value) ? `${value}` : `"${value}"`;
    case "boolean":
      return value ? "true" : "false";
  }
  if (typeof value !== "object" || value === null) return "null";
  if (Array.isArray(value)) return formatArray(value, formatValue);
  if (isBytes(value)) return `"${formatBase64(value)}"`;
  if (!(value instanceof Error)) return formatStruct(value);
  return formatStruct({ ...value, name: undefined, message: value.message });
}

function formatArray(array: readonly unknown[], format: (element: unknown) => string): string {
  if (array.length > ELEMENTS_PER_JOIN) {
    const parts: string[] = [];
    for (let i = 0; i < array.length; i += ELEMENTS_PER_JOIN) {
      parts.push(array.slice(i, i + ELEMENTS_PER_JOIN).map((item) => format(item)).join(","));
    }
    return `[${parts.join(",")}]`;
  }
  let json = "";
  for (let i = 0; i < array.length; i++) {
    json += i === 0 ? format(array[i]) : `,${format(array[i])}`;
  }
  return `[${json}]`;
}

function quote(text: string): string {
  return PLAIN_STRING.test(text) ? `"${text}"` : escapeControls(JSON.stringify(text));
}

/** Returns whether an int64 can be converted to a number without losing precision. */
export function isSafeInteger(value: bigint): boolean {
  return value >= Number.MIN_SAFE_INTEGER && value <= Number.MAX_SAFE_INTEGER;
}

/** Returns a packet time, or a record timestamp in milliseconds, as seconds with nine decimals. */
export function formatUnixTime(time: CaptureTime | bigint): string {
  if (typeof time === "object") return formatSeconds(BigInt(time.seconds), time.nanoseconds);
  const ms = (time % 1000n + 1000n) % 1000n;
  return formatSeconds((time - ms) / 1000n, Number(ms) * 1_000_000);
}

function formatSeconds(seconds: bigint, nanoseconds: number): string {
  // Before 1970, `seconds` is negative but `nanoseconds` still counts forwards.
  if (seconds < 0n && nanoseconds > 0) return `-${formatSeconds(-1n - seconds, 1e9 - nanoseconds)}`;
  return `${seconds}.${`${nanoseconds}`.padStart(9, "0")}`;
}

function formatTaggedField(field: unknown): string {
  const { data } = field as { readonly data: unknown };
  if (!isBytes(data)) return formatStruct(field as object); // The data was redacted.
  const preview = data.subarray(0, TEXT_PREVIEW_BYTES);
  const text = toAscii(preview);
  const asciiBytes = preview.filter((byte, i) => byte === text.charCodeAt(i)).length;
  const isMostlyAscii = asciiBytes * 2 > preview.length;
  return formatStruct({ ...field as object, text: isMostlyAscii ? text : undefined });
}
