// The record values of the KRaft metadata log (KIP-631): a frame version, a record type, a record
// version, and the record itself.

import type { MessageTypes } from "../catalog/message_types.ts";
import {
  type Bytes,
  type DecodeOptions,
  EncodeError,
  type MessageCodec,
  type Reader,
  readUvarint,
  type Registry,
  runDecode,
  runEncode,
  type Writer,
  writeUvarint,
} from "../wire/mod.ts";
import { append } from "../wire/writer.ts";
import { decodeAfterPrefix, unknownTypeError } from "./prefixed.ts";

/** A metadata record whose body has not been decoded. */
export interface MetadataFrame {
  readonly type: number;
  readonly version: number;
  readonly body: Uint8Array;
}

/**
 * A decoded record of the KRaft metadata log. `name` is the name of its schema, such as
 * `RegisterBrokerRecord`. Test it to narrow the type of `data`, which has the record's fields.
 */
export type MetadataRecord =
  & {
    /** The record type ID, such as 0 for RegisterBrokerRecord. */
    readonly type: number;
    /** The record version. */
    readonly version: number;
  }
  & {
    [Name in keyof MessageTypes]: Name extends `${string}Record`
      ? { readonly name: Name; readonly data: MessageTypes[Name] }
      : never;
  }[keyof MessageTypes];

const SUBJECT = "MetadataRecord";
const FRAME_VERSION = 1;
const MAX_INT16 = 32_767;

/**
 * Splits a record value into type, version and body. Remote log metadata uses the same framing.
 *
 * @throws {DecodeError} If the framing is malformed.
 */
export function readMetadataFrame(value: Uint8Array): MetadataFrame {
  return runDecode(SUBJECT, 0, 0, readFrame, value, 0);
}

function readFrame(r: Reader): MetadataFrame {
  r.at("frameVersion");
  const start = r.position;
  const frameVersion = readUvarint(r);
  if (frameVersion !== FRAME_VERSION) {
    const found = `version ${frameVersion}`;
    throw r.error("unsupported-version", start, `frame version ${FRAME_VERSION}`, found);
  }
  const type = readHeaderField(r, "type");
  const version = readHeaderField(r, "version");
  const body = r.bytes.subarray(r.position);
  r.position = r.end;
  return { type, version, body };
}

function readHeaderField(r: Reader, key: string): number {
  r.at(key);
  const start = r.position;
  const n = readUvarint(r);
  if (n > MAX_INT16) throw r.error("varint-range", start, `at most ${MAX_INT16}`, "a larger value");
  return n;
}

/**
 * Decodes the value of a data record of `__cluster_metadata`.
 *
 * @throws {DecodeError} If the value is malformed, or `unsupported-version` if the registry does
 *   not have the record type or version. `offset` is relative to the value.
 */
export function decodeMetadataRecord(
  value: Uint8Array,
  registry: Registry,
  options?: DecodeOptions,
): MetadataRecord {
  const { type, version, body } = readMetadataFrame(value);
  const codec = registry.record(type);
  if (codec === undefined) throw unknownTypeError(SUBJECT, "type", 1, type);
  const data = decodeAfterPrefix(value.length - body.length, codec, body, version, options);
  return { type, version, name: codec.name, data } as MetadataRecord;
}

/**
 * Encodes a metadata record as a record value for `__cluster_metadata`.
 *
 * @throws {EncodeError} If the message is invalid for the version, or `codec` is not the codec of a
 *   metadata record.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { registry } from "kafka-wire/messages";
 * import { FeatureLevelRecordCodec } from "kafka-wire/messages/feature-level-record";
 * import { decodeMetadataRecord, encodeMetadataRecord } from "kafka-wire/records";
 *
 * const record = { name: "metadata.version", featureLevel: 33 };
 * const value = encodeMetadataRecord(FeatureLevelRecordCodec, record, 0);
 * assert.equal(decodeMetadataRecord(value, registry).name, "FeatureLevelRecord");
 * ```
 */
export function encodeMetadataRecord<T extends object>(
  codec: MessageCodec<T>,
  message: T,
  version: number,
): Bytes {
  const { type, apiKey, name } = codec;
  if (apiKey === null || type !== "metadata") {
    throw new EncodeError(SUBJECT, ["type"], "a metadata record", name);
  }
  const body = codec.encode(message, version);
  return runEncode(SUBJECT, 0, 0, writeFrame, { type: apiKey, version, body }, 0);
}

function writeFrame(w: Writer, { type, version, body }: MetadataFrame): void {
  writeUvarint(w, FRAME_VERSION);
  writeUvarint(w, type);
  writeUvarint(w, version);
  append(w, body);
}
