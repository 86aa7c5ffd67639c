// Restores the records of `SendAllError.failures`, whose objects and buffers the source may have
// reused since.
//
// Nearly all records succeed, so none is copied in advance. The producer's buffer has the contents
// anyway. It lacks only the form in which they were given, which most records of a source share.

import { isBytes } from "../../protocol/wire/mod.ts";
import { RecordBytes } from "../context/record_data.ts";
import type { ProducerRecord, RecordData } from "./types.ts";

export const RECORD_FIELDS = [
  "topic",
  "key",
  "value",
  "headers",
  "partition",
  "timestamp",
] as const;

/** The prototype of the bytes in a field, or `null` if it has no bytes. */
type Kind = object | null;

/** Which fields a record has, and of which types. */
export interface RecordForm {
  readonly flags: number;
  readonly key: Kind;
  readonly value: Kind;
  readonly headerValues: readonly Kind[];
}

const HAS_KEY = 1;
const HAS_PARTITION = 2;
const NUMBER_TIMESTAMP = 4;
const BIGINT_TIMESTAMP = 8;
const HEADER_LIST = 16;
const HEADER_OBJECT = 32;

/** A record as a batch has it. */
export interface SentRecord {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly timestamp: bigint;
  readonly headers: readonly { readonly key: string; readonly value: Uint8Array | null }[];
}

type Properties = { [name: string]: unknown };

/** Returns the `flags` of a form. */
export function getFlags(
  key: unknown,
  partition: unknown,
  time: unknown,
  headers: unknown,
): number {
  return (key === undefined ? 0 : HAS_KEY) | (partition === undefined ? 0 : HAS_PARTITION) |
    (time === undefined ? 0 : typeof time === "number" ? NUMBER_TIMESTAMP : BIGINT_TIMESTAMP) |
    (headers === undefined ? 0 : Array.isArray(headers) ? HEADER_LIST : HEADER_OBJECT);
}

type Headers = readonly { readonly value: unknown }[];

export function createForm(
  flags: number,
  key: unknown,
  value: unknown,
  headers: Headers,
): RecordForm {
  const headerValues = headers.map((header) => getKind(header.value));
  return { flags, key: getKind(key), value: getKind(value), headerValues };
}

/** Returns whether `createForm` would return an equal form. */
export function fitsForm(
  form: RecordForm,
  flags: number,
  key: unknown,
  value: unknown,
  headers: Headers,
): boolean {
  if (headers.length !== form.headerValues.length) return false;
  for (let i = 0; i < headers.length; i++) {
    if (getKind(headers[i]!.value) !== form.headerValues[i]) return false;
  }
  return flags === form.flags && getKind(key) === form.key && getKind(value) === form.value;
}

function getKind(data: unknown): Kind {
  return typeof data === "object" && data !== null ? Object.getPrototypeOf(data) : null;
}

/** Returns a record from the producer's buffer in its original form, and with bytes of its own. */
export function restoreRecord(
  { topic, partition }: Pick<ProducerRecord, "topic" | "partition">,
  sent: SentRecord,
  form: RecordForm,
): ProducerRecord {
  const record: Properties = { topic, value: restoreData(sent.value, form.value) };
  if (form.flags & HAS_KEY) record["key"] = restoreData(sent.key, form.key);
  if (form.flags & HAS_PARTITION) record["partition"] = partition;
  if (form.flags & NUMBER_TIMESTAMP) record["timestamp"] = Number(sent.timestamp);
  if (form.flags & BIGINT_TIMESTAMP) record["timestamp"] = sent.timestamp;
  const headers = sent.headers
    .map(({ key, value }, i) => ({ key, value: restoreData(value, form.headerValues[i]!) }));
  if (form.flags & HEADER_LIST) record["headers"] = headers;
  if (form.flags & HEADER_OBJECT) {
    record["headers"] = Object.fromEntries(headers.map(({ key, value }) => [key, value]));
  }
  return record as unknown as ProducerRecord;
}

function restoreData(bytes: Uint8Array | null, kind: Kind): RecordData {
  if (bytes === null) return null;
  if (kind === null) return RecordBytes.prototype.toString.call(bytes);
  // Keep the class, so that the `toString` of a Buffer still returns text.
  return Object.setPrototypeOf(new Uint8Array(bytes), kind);
}

/**
 * Copies a record that has not been validated. The copy of an invalid record is invalid too. What is
 * no object, or cannot be read, is returned as it is.
 */
export function copyInput(record: ProducerRecord): ProducerRecord {
  if (typeof record !== "object" || record === null) return record;
  try {
    const copy: Properties = {};
    // `send` also reads the fields that `for…in` does not list, such as the getters of a class.
    const names = new Set<string>(RECORD_FIELDS);
    for (const name in record) names.add(name);
    for (const name of names) {
      const field = Reflect.get(record, name);
      if (field === undefined && RECORD_FIELDS.some((it) => it === name)) continue;
      copy[name] = name === "headers" && field ? copyHeaders(field) : copyData(field);
    }
    return copy as unknown as ProducerRecord;
  } catch {
    return record; // A getter has thrown. `RecordSerializer` reports that.
  }
}

function copyHeaders(headers: object): object {
  if (Array.isArray(headers)) {
    const copyHeader = ({ key, value }: Properties) => ({ key, value: copyData(value) });
    return headers.map((header) => "value" in Object(header) ? copyHeader(header) : header);
  }
  if (typeof headers !== "object" || Symbol.iterator in headers) return headers;
  const copy: Properties = { ...headers };
  for (const key in copy) copy[key] = copyData(copy[key]);
  return copy;
}

function copyData(data: unknown): unknown {
  // The `slice` of a Node.js Buffer does not copy.
  return isBytes(data) ? Uint8Array.prototype.slice.call(data) : data;
}
