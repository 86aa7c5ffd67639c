// Preserves a record of `sendAll` for `SendAllError.failures`, although its source may reuse the
// object and its buffers for the next record.
//
// Nearly all records succeed, so a key or a value is not copied in advance. The producer's buffer
// has those bytes anyway, and they are taken from there if the record fails.

import { isBytes } from "../../protocol/wire/mod.ts";
import type { KeyAndValue } from "./record.ts";
import type { ProducerRecord } from "./types.ts";

type Properties = { [name: string]: unknown };

/**
 * Returns a copy of a record that shares only the bytes of its key and value. The record has not
 * been validated yet, and the copy of an invalid record is invalid too. It returns `undefined` if
 * there is nothing to copy, because `record` is no object or cannot be read.
 */
export function takeSnapshot(record: ProducerRecord): ProducerRecord | undefined {
  if (typeof record !== "object" || record === null) return undefined;
  try {
    const snapshot: Properties = { ...record };
    // Spreading leaves out what `send` would read from a prototype, a getter or a Proxy.
    // The fields are named here, because a loop over them takes four times as long.
    const { topic = record.topic, key = record.key, value = record.value } = snapshot;
    const { partition = record.partition, timestamp = record.timestamp } = snapshot;
    const { headers = record.headers } = snapshot;
    if (topic !== undefined) snapshot["topic"] = topic;
    if (key !== undefined) snapshot["key"] = key;
    if (value !== undefined) snapshot["value"] = value;
    if (partition !== undefined) snapshot["partition"] = partition;
    if (timestamp !== undefined) snapshot["timestamp"] = timestamp;
    if (headers !== undefined) snapshot["headers"] = headers && copyHeaders(headers);
    for (const name in record) if (!(name in snapshot)) snapshot[name] = Reflect.get(record, name);
    return snapshot as unknown as ProducerRecord;
  } catch {
    // A getter has thrown. `serializeRecord` reports that.
    return undefined;
  }
}

/**
 * Gives a snapshot its own bytes.
 *
 * @param readSent Returns the key and the value from the producer's buffer. It is missing if the
 *   record was rejected at once, in which case the source has had no chance to overwrite them.
 */
export function completeSnapshot(
  snapshot: ProducerRecord,
  readSent?: () => KeyAndValue,
): ProducerRecord {
  const record: Properties = { ...snapshot };
  for (const name of ["key", "value"] as const) {
    const original = record[name];
    if (!ArrayBuffer.isView(original)) continue;
    // Keep the class, so that the `toString` of a Buffer still returns text.
    record[name] = readSent
      ? Object.setPrototypeOf(new Uint8Array(readSent()[name]!), Object.getPrototypeOf(original))
      : copyData(original);
  }
  return record as unknown as ProducerRecord;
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
