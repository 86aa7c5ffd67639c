// Generated from schemas/metadata/UnfenceBrokerRecord.json. Do not edit.

/**
 * The UnfenceBrokerRecord message, versions 0.
 *
 * A record in the KRaft metadata log that puts a broker into service after it has caught up with
 * the log (KIP-631). Only early metadata versions use it. Current controllers write a
 * BrokerRegistrationChangeRecord instead.
 *
 * @module
 */
import {
  type Bytes,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putInt32,
  putInt64,
  type Reader,
  readInt32,
  readInt64,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  type Writer,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an UnfenceBrokerRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeUnfenceBrokerRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): UnfenceBrokerRecord {
  return runDecode("UnfenceBrokerRecord", 0, 0, readUnfenceBrokerRecord, body, version, options);
}

/**
 * Encodes an UnfenceBrokerRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeUnfenceBrokerRecord(
  message: UnfenceBrokerRecordInit,
  version: number,
): Bytes {
  return runEncode("UnfenceBrokerRecord", 0, 0, writeUnfenceBrokerRecord, message, version);
}

/** The codec of UnfenceBrokerRecord, for registries and tracing. */
export const UnfenceBrokerRecordCodec: MessageCodec<
  UnfenceBrokerRecord,
  UnfenceBrokerRecordInit
> = {
  name: "UnfenceBrokerRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 8,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeUnfenceBrokerRecord,
  encode: encodeUnfenceBrokerRecord,
};

/**
 * A record in the KRaft metadata log that puts a broker into service after it has caught up with
 * the log (KIP-631). Only early metadata versions use it. Current controllers write a
 * BrokerRegistrationChangeRecord instead.
 *
 * A metadata record of type 8. Versions: 0. Flexible versions: 0+.
 */
export interface UnfenceBrokerRecord {
  /**
   * The node ID of the broker, which can now lead partitions and appears in Metadata responses.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from UnfenceBrokerRecord.json Id
   */
  id: number;
  /**
   * The epoch of the registration that this record applies to. It must match the broker's current
   * RegisterBrokerRecord.
   *
   * Type int64, versions 0+.
   *
   * @generated from UnfenceBrokerRecord.json Epoch
   */
  epoch: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that puts a broker into service after it has caught up with
 * the log (KIP-631). Only early metadata versions use it. Current controllers write a
 * BrokerRegistrationChangeRecord instead.
 *
 * The input for encoding UnfenceBrokerRecord. Omitted fields get their default value.
 */
export interface UnfenceBrokerRecordInit {
  /**
   * The node ID of the broker, which can now lead partitions and appears in Metadata responses.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode UnfenceBrokerRecord.id}.
   */
  id: number;
  /**
   * The epoch of the registration that this record applies to. It must match the broker's current
   * RegisterBrokerRecord.
   *
   * Type int64, versions 0+.
   * See {@linkcode UnfenceBrokerRecord.epoch}.
   */
  epoch: bigint;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readUnfenceBrokerRecord(r: Reader): UnfenceBrokerRecord {
  const m: UnfenceBrokerRecord = {
    id: readInt32(r, "id"),
    epoch: readInt64(r, "epoch"),
  };
  readTags(r, m);
  return m;
}

function writeUnfenceBrokerRecord(w: Writer, m: UnfenceBrokerRecordInit): void {
  const { id, epoch, unknownTaggedFields } = m;
  let p = w.reserve(12);
  p = putInt32(w, p, "id", id);
  putInt64(w, p, "epoch", epoch);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes UnfenceBrokerRecord for `formatJson` and `parseJson`. */
export const unfenceBrokerRecordShape: Shape<UnfenceBrokerRecord> = {
  name: "UnfenceBrokerRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "id", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    { name: "epoch", type: "int64", versions: [0, 32767] },
  ],
};
