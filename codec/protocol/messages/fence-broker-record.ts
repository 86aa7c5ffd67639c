// Generated from schemas/metadata/FenceBrokerRecord.json. Do not edit.

/**
 * The FenceBrokerRecord message, versions 0.
 *
 * A record in the KRaft metadata log that takes a broker out of service, for example because its
 * heartbeats stopped (KIP-631). Only early metadata versions use it. Current controllers write a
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
 * Decodes a FenceBrokerRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeFenceBrokerRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): FenceBrokerRecord {
  return runDecode("FenceBrokerRecord", 0, 0, readFenceBrokerRecord, body, version, options);
}

/**
 * Encodes a FenceBrokerRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeFenceBrokerRecord(message: FenceBrokerRecordInit, version: number): Bytes {
  return runEncode("FenceBrokerRecord", 0, 0, writeFenceBrokerRecord, message, version);
}

/** The codec of FenceBrokerRecord, for registries and tracing. */
export const FenceBrokerRecordCodec: MessageCodec<FenceBrokerRecord, FenceBrokerRecordInit> = {
  name: "FenceBrokerRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 7,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeFenceBrokerRecord,
  encode: encodeFenceBrokerRecord,
};

/**
 * A record in the KRaft metadata log that takes a broker out of service, for example because its
 * heartbeats stopped (KIP-631). Only early metadata versions use it. Current controllers write a
 * BrokerRegistrationChangeRecord instead.
 *
 * A metadata record of type 7. Versions: 0. Flexible versions: 0+.
 */
export interface FenceBrokerRecord {
  /**
   * The node ID of the broker, which stays registered but cannot lead partitions until it is
   * unfenced.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from FenceBrokerRecord.json Id
   */
  id: number;
  /**
   * The epoch of the registration that this record applies to. It must match the broker's current
   * RegisterBrokerRecord.
   *
   * Type int64, versions 0+.
   *
   * @generated from FenceBrokerRecord.json Epoch
   */
  epoch: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that takes a broker out of service, for example because its
 * heartbeats stopped (KIP-631). Only early metadata versions use it. Current controllers write a
 * BrokerRegistrationChangeRecord instead.
 *
 * The input for encoding FenceBrokerRecord. Omitted fields get their default value.
 */
export interface FenceBrokerRecordInit {
  /**
   * The node ID of the broker, which stays registered but cannot lead partitions until it is
   * unfenced.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode FenceBrokerRecord.id}.
   */
  id: number;
  /**
   * The epoch of the registration that this record applies to. It must match the broker's current
   * RegisterBrokerRecord.
   *
   * Type int64, versions 0+.
   * See {@linkcode FenceBrokerRecord.epoch}.
   */
  epoch: bigint;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readFenceBrokerRecord(r: Reader): FenceBrokerRecord {
  const m: FenceBrokerRecord = {
    id: readInt32(r, "id"),
    epoch: readInt64(r, "epoch"),
  };
  readTags(r, m);
  return m;
}

function writeFenceBrokerRecord(w: Writer, m: FenceBrokerRecordInit): void {
  const { id, epoch, unknownTaggedFields } = m;
  let p = w.reserve(12);
  p = putInt32(w, p, "id", id);
  putInt64(w, p, "epoch", epoch);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes FenceBrokerRecord for `formatJson` and `parseJson`. */
export const fenceBrokerRecordShape: Shape<FenceBrokerRecord> = {
  name: "FenceBrokerRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "id", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    { name: "epoch", type: "int64", versions: [0, 32767] },
  ],
};
