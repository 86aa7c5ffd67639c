// Validates and encodes the argument of `send`. This runs for every record, so it does not use the
// option validator. Errors name types and never values, which may be sensitive.

import type { SerializedRecord } from "../../protocol/records/batch_builder.ts";
import { EMPTY, isBytes } from "../../protocol/wire/mod.ts";
import { ClientError } from "../client_error.ts";
import { aTopicName } from "../cluster/validate_input.ts";
import type { ProducerRecord, RecordMetadata } from "./types.ts";

/** A record between `send` and its batch. */
export interface OutgoingRecord extends SerializedRecord {
  readonly topic: string;
  readonly partition: number | undefined;
}

/** The promise that `send` has returned for a record. */
export interface Receipt {
  /** Counts the calls of `send`. */
  readonly id: number;
  /** When the record fails, on the client's clock. */
  readonly deadlineMs: number;
  readonly timestamp: number;
  resolve(metadata: RecordMetadata): void;
  reject(error: unknown): void;
}

const FIELDS: readonly string[] = ["topic", "key", "value", "headers", "partition", "timestamp"];
/** The longest name that Kafka accepts. */
const MAX_TOPIC_LENGTH = 249;

const encoder = /* @__PURE__ */ new TextEncoder();

/** @throws {ClientError} With the reason `INVALID_RECORD`. */
export function serializeRecord(record: ProducerRecord): OutgoingRecord {
  const { topic, key = null, value, headers, partition, timestamp = Date.now() } = Object(record);
  if (!aTopicName.test(topic) || topic.length > MAX_TOPIC_LENGTH) {
    const message =
      "Cannot send a record: it must be an object whose topic is the name of a topic.";
    throw new ClientError(message, { reason: "INVALID_RECORD" });
  }
  for (const name in record) {
    if (FIELDS.includes(name)) continue;
    const problem = `${JSON.stringify(name.slice(0, 99))} is not one of ${FIELDS.join(", ")}`;
    const advice = name === "messages" ? ". Call send() once for each record" : "";
    throw createRecordError(record, problem + advice);
  }
  if (partition !== undefined && !(Number.isInteger(partition) && partition >= 0)) {
    throw createRecordError({ topic }, "partition must be a non-negative integer");
  }
  const time = typeof timestamp === "bigint" ? Number(timestamp) : timestamp;
  if (!Number.isSafeInteger(time) || time < -1) {
    throw createRecordError(record, "timestamp must be an integer in epoch milliseconds");
  }
  return {
    topic,
    partition,
    timestamp: time,
    // These come first, because their getters could transfer bytes that have been validated.
    headers: headers === undefined ? EMPTY : serializeHeaders(record, headers),
    key: toBytes(record, "key", key),
    value: toBytes(record, "value", value),
  };
}

/** Returns a record that shares no memory with the caller's. */
export function copyRecord(record: OutgoingRecord): OutgoingRecord {
  // The `slice` of a Node.js Buffer does not copy.
  const copy = (bytes: Uint8Array | null) => bytes && new Uint8Array(bytes);
  const headers = record.headers.map(({ key, value }) => ({ key, value: copy(value) }));
  return { ...record, key: copy(record.key), value: copy(record.value), headers };
}

export function describeDestination(
  { topic, partition }: Pick<ProducerRecord, "topic" | "partition">,
): string {
  return `topic ${JSON.stringify(topic)}${
    partition === undefined ? "" : `, partition ${partition}`
  }`;
}

/** Returns the error for a record that was not sent. */
export function createRecordError(
  destination: Pick<ProducerRecord, "topic" | "partition">,
  problem: string,
  reason: ClientError["reason"] = "INVALID_RECORD",
  cause?: unknown,
): ClientError {
  const { topic, partition } = destination;
  const message = `Cannot send to ${describeDestination(destination)}: ${problem}.`;
  return new ClientError(message, { reason, topic, partition, cause });
}

function serializeHeaders(record: ProducerRecord, headers: unknown): SerializedRecord["headers"] {
  // A Map or a Headers object has no entries as properties, so its headers would be dropped.
  const isObject = typeof headers === "object" && headers && !(Symbol.iterator in headers);
  if (!isObject && !Array.isArray(headers)) {
    throw createRecordError(
      record,
      "headers must be a plain object, or an array of { key, value }",
    );
  }
  const entries = Array.isArray(headers)
    ? Array.from(headers, (header) => [header?.key, header?.value])
    : Object.entries(headers);
  return entries.map(([key, value]) => {
    if (typeof key !== "string") throw createRecordError(record, "a header's key must be a string");
    return { key: encoder.encode(key), value: toBytes(record, "value", value, key) };
  });
}

function toBytes(
  record: ProducerRecord,
  field: "key" | "value",
  data: unknown,
  headerKey?: string,
): Uint8Array | null {
  if (typeof data === "string") return encoder.encode(data);
  if (data === null || isBytes(data)) return data;
  const isHeader = headerKey !== undefined;
  const name = isHeader ? `header ${JSON.stringify(headerKey.slice(0, 99))}` : field;
  let problem = `${name} must be a string, a Uint8Array or null, but its type is ${typeof data}`;
  if (isHeader && Array.isArray(data)) {
    problem += ". For several values, repeat its key in an array of { key, value }";
  } else if (typeof data === "object") {
    problem += ". Serialize it, for example with JSON.stringify()";
  }
  throw createRecordError(record, problem);
}
