// The two formats of `produce` and `consume`. Plain lines have a value and optionally a key. NDJSON
// has the whole record, with bytes as text if they are UTF-8, and otherwise in a `…Base64` field.

import { convertInt64 } from "../../../analysis/json_numbers.ts";
import { escapeControls } from "../../../analysis/text/strings.ts";
import type { ConsumerRecord } from "../../../client/consumer/types.ts";
import type { ProducerRecord, RecordData } from "../../../client/producer/types.ts";
import { concatBytes } from "../../../protocol/records/concat_bytes.ts";
import { formatBase64, parseBase64 } from "../../../protocol/wire/base64.ts";
import { describeUnknown } from "../arguments.ts";
import { CliError } from "../errors.ts";
import type { Line } from "../output.ts";

/** A record from standard input. The command may supply its topic. */
type InputRecord = Omit<ProducerRecord, "topic"> & { readonly topic?: string | undefined };

type JsonObject = { readonly [field: string]: unknown };

const LINE_FEED = 0x0a;
const CARRIAGE_RETURN = 0x0d;
const HEADER_FIELDS = ["key", "value", "valueBase64"];
const RECORD_FIELDS = [
  ...["topic", "partition", "offset", "timestamp", "keyBase64", "headers"],
  ...HEADER_FIELDS,
];

/** Escaping makes text up to six times as long, so a larger record is formatted in parts. */
const MAX_WHOLE_BYTES = 1 << 20;
/** Matches a part of a text. It does not split a surrogate pair. */
const TEXT_PART = /[^]{1,16384}/gu;

const strictUtf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
const lenientUtf8 = new TextDecoder("utf-8", { ignoreBOM: true });
/** Kafka's console consumer prints a missing key or value like this. */
const NULL = new TextEncoder().encode("null");

/** Returns a record's value, after its key if there is a separator. */
export function formatPlainRecord(
  { key, value }: ConsumerRecord,
  separator: Uint8Array | undefined,
  isTerminal: boolean,
): Line {
  if (!isTerminal) {
    return separator ? concatBytes([key ?? NULL, separator, value ?? NULL]) : value ?? NULL;
  }
  return formatForTerminal(key, separator, value);
}

function* formatForTerminal(
  key: Uint8Array | null,
  separator: Uint8Array | undefined,
  value: Uint8Array | null,
): Generator<string> {
  if (separator) {
    yield* escapeInParts(key);
    yield lenientUtf8.decode(separator);
  }
  yield* escapeInParts(value);
}

function* escapeInParts(bytes: Uint8Array | null): Generator<string> {
  const text = lenientUtf8.decode(bytes ?? NULL);
  for (const [part] of text.matchAll(TEXT_PART)) yield escapeControls(part);
}

/** @throws {CliError} If the line lacks the separator. */
export function parsePlainRecord(line: Uint8Array, separator: Uint8Array | undefined): InputRecord {
  if (!separator) return { value: line };
  const index = line.findIndex((_, at) => separator.every((byte, i) => line[at + i] === byte));
  if (index < 0) throw new CliError("It does not contain the --key-separator.");
  return { key: line.subarray(0, index), value: line.subarray(index + separator.length) };
}

/** Returns a record as one line of JSON. */
export function formatJsonRecord(record: ConsumerRecord): Line {
  const { topic, partition, offset, timestamp, key, value, headers } = record;
  const json = {
    topic,
    partition,
    offset: convertInt64(offset),
    timestamp,
    ...formatData("key", key),
    ...formatData("value", value),
    headers: headers.map(({ key, value }) => ({ key, ...formatData("value", value) })),
  };
  let size = (key?.length ?? 0) + (value?.length ?? 0);
  for (const header of headers) size += header.key.length + (header.value?.length ?? 0);
  return size > MAX_WHOLE_BYTES ? stringifyInParts(json) : stringify(json);
}

function stringify(json: unknown): string {
  return escapeControls(JSON.stringify(json));
}

/** Yields the same text as `stringify` returns. */
function* stringifyInParts(json: unknown): Generator<string> {
  if (typeof json === "string") {
    yield '"';
    for (const [part] of json.matchAll(TEXT_PART)) yield stringify(part).slice(1, -1);
    yield '"';
  } else if (Array.isArray(json)) {
    yield "[";
    for (const [i, element] of json.entries()) {
      if (i > 0) yield ",";
      yield* stringifyInParts(element);
    }
    yield "]";
  } else if (typeof json === "object" && json !== null) {
    yield "{";
    for (const [i, [field, value]] of Object.entries(json).entries()) {
      yield `${i > 0 ? "," : ""}"${field}":`;
      yield* stringifyInParts(value);
    }
    yield "}";
  } else yield stringify(json);
}

function formatData(field: string, bytes: Uint8Array | null): JsonObject {
  try {
    return { [field]: bytes && strictUtf8.decode(bytes) };
  } catch {
    return { [`${field}Base64`]: formatBase64(bytes!) };
  }
}

/**
 * Parses a line of {@linkcode formatJsonRecord}, or returns `undefined` for a blank one. The offset
 * is ignored, and the producer validates the partition and the timestamp.
 *
 * @throws {CliError} If the line is invalid. The message does not quote its values.
 */
export function parseJsonRecord(line: Uint8Array): InputRecord | undefined {
  let json: unknown;
  try {
    const text = strictUtf8.decode(line).trim();
    if (text === "") return undefined;
    json = JSON.parse(text);
  } catch {
    throw new CliError("It is not valid JSON in UTF-8.");
  }
  const record = toObject(json, "record", RECORD_FIELDS);
  const { topic, partition, headers = [] } = record;
  // `consume` prints -1 for a record without a timestamp, which the producer would reject.
  const timestamp = record["timestamp"] === -1 ? undefined : record["timestamp"];
  if (!Array.isArray(headers)) throw new CliError("The headers must be an array.");
  return {
    ...{ topic, partition, timestamp } as Partial<ProducerRecord>,
    key: parseData(record, "key", null),
    value: parseData(record, "value"),
    headers: headers.map((json) => {
      const header = toObject(json, "header", HEADER_FIELDS);
      return { key: header["key"] as string, value: parseData(header, "value") };
    }),
  };
}

function toObject(json: unknown, kind: string, fields: readonly string[]): JsonObject {
  if (typeof json !== "object" || json === null || Array.isArray(json)) {
    throw new CliError(`A ${kind} must be an object with a key and a value.`);
  }
  const unknown = Object.keys(json).find((field) => !fields.includes(field));
  if (unknown === undefined) return json as JsonObject;
  const advice = kind === "record" ? " To send each line as a value, omit --ndjson." : "";
  throw new CliError(describeUnknown(`${kind} field`, unknown, fields) + advice);
}

function parseData(object: JsonObject, field: string, defaultValue?: null): RecordData {
  const { [field]: text = defaultValue, [`${field}Base64`]: base64 } = object;
  if (base64 === undefined) {
    if (text === null || typeof text === "string" && !/\p{Surrogate}/u.test(text)) return text;
    throw new CliError(`The ${field} must be a well-formed string or null.`);
  }
  if (field in object) throw new CliError(`It has both ${field} and ${field}Base64.`);
  const bytes = typeof base64 === "string" && parseBase64(base64);
  if (!bytes) throw new CliError(`${field}Base64 must be padded base64.`);
  return bytes;
}

/**
 * Splits bytes into lines, which end with LF or CRLF.
 *
 * @throws {CliError} If an unfinished line grows beyond `maxBytes`.
 */
export async function* readLines(
  chunks: AsyncIterable<Uint8Array>,
  maxBytes: number,
): AsyncGenerator<Uint8Array> {
  let parts: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of chunks) {
    let start = 0;
    for (let end; (end = chunk.indexOf(LINE_FEED, start)) >= 0; start = end + 1) {
      const last = chunk.subarray(start, end);
      const line = length === 0 ? last : concatBytes([...parts, last]);
      parts = [];
      length = 0;
      yield line.at(-1) === CARRIAGE_RETURN ? line.subarray(0, -1) : line;
    }
    parts.push(chunk.subarray(start));
    length += chunk.length - start;
    if (length > maxBytes) throw new CliError("It is much longer than max.request.size.");
  }
  if (length > 0) yield concatBytes(parts);
}
