// Preserves a record of `sendAll` for `SendAllError.failures`, although its source may reuse the
// object and its buffers for the next record.
//
// Nearly all records succeed, so a key or a value is not copied in advance. The producer's buffer
// has those bytes anyway, and they are taken from there if the record fails.

import { isBytes } from "../../protocol/wire/mod.ts";
import { FIELDS, type KeyAndValue } from "./record.ts";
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
    // Spreading leaves out the getters of a class.
    if (record.constructor !== Object) {
      for (const name of FIELDS) if (name in record) snapshot[name] = Reflect.get(record, name);
    }
    if (snapshot["headers"]) snapshot["headers"] = copyHeaders(snapshot["headers"]);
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
    if (ArrayBuffer.isView(record[name])) record[name] = copyData((readSent?.() ?? record)[name]);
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
  return isBytes(data) ? new Uint8Array(data) : data;
}
