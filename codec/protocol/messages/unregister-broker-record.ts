// Generated from schemas/metadata/UnregisterBrokerRecord.json. Do not edit.

/**
 * The UnregisterBrokerRecord message, versions 0.
 *
 * A record in the KRaft metadata log that removes a broker's registration (KIP-631). The active
 * controller writes it for UnregisterBroker, when an operator retires the broker. A normal
 * shutdown only fences a broker.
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
 * Decodes an UnregisterBrokerRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeUnregisterBrokerRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): UnregisterBrokerRecord {
  return runDecode(
    "UnregisterBrokerRecord",
    0,
    0,
    readUnregisterBrokerRecord,
    body,
    version,
    options,
  );
}

/**
 * Encodes an UnregisterBrokerRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeUnregisterBrokerRecord(
  message: UnregisterBrokerRecordInit,
  version: number,
): Bytes {
  return runEncode("UnregisterBrokerRecord", 0, 0, writeUnregisterBrokerRecord, message, version);
}

/** The codec of UnregisterBrokerRecord, for registries and tracing. */
export const UnregisterBrokerRecordCodec: MessageCodec<
  UnregisterBrokerRecord,
  UnregisterBrokerRecordInit
> = {
  name: "UnregisterBrokerRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 1,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeUnregisterBrokerRecord,
  encode: encodeUnregisterBrokerRecord,
};

/**
 * A record in the KRaft metadata log that removes a broker's registration (KIP-631). The active
 * controller writes it for UnregisterBroker, when an operator retires the broker. A normal
 * shutdown only fences a broker.
 *
 * A metadata record of type 1. Versions: 0. Flexible versions: 0+.
 */
export interface UnregisterBrokerRecord {
  /**
   * The node ID of the broker to remove. Its replicas are not reassigned to other brokers.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from UnregisterBrokerRecord.json BrokerId
   */
  brokerId: number;
  /**
   * The epoch of the registration that this record applies to. It must match the broker's current
   * RegisterBrokerRecord.
   *
   * Type int64, versions 0+.
   *
   * @generated from UnregisterBrokerRecord.json BrokerEpoch
   */
  brokerEpoch: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that removes a broker's registration (KIP-631). The active
 * controller writes it for UnregisterBroker, when an operator retires the broker. A normal
 * shutdown only fences a broker.
 *
 * The input for encoding UnregisterBrokerRecord. Omitted fields get their default value.
 */
export interface UnregisterBrokerRecordInit {
  /**
   * The node ID of the broker to remove. Its replicas are not reassigned to other brokers.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode UnregisterBrokerRecord.brokerId}.
   */
  brokerId: number;
  /**
   * The epoch of the registration that this record applies to. It must match the broker's current
   * RegisterBrokerRecord.
   *
   * Type int64, versions 0+.
   * See {@linkcode UnregisterBrokerRecord.brokerEpoch}.
   */
  brokerEpoch: bigint;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readUnregisterBrokerRecord(r: Reader): UnregisterBrokerRecord {
  const m: UnregisterBrokerRecord = {
    brokerId: readInt32(r, "brokerId"),
    brokerEpoch: readInt64(r, "brokerEpoch"),
  };
  readTags(r, m);
  return m;
}

function writeUnregisterBrokerRecord(w: Writer, m: UnregisterBrokerRecordInit): void {
  const { brokerId, brokerEpoch, unknownTaggedFields } = m;
  let p = w.reserve(12);
  p = putInt32(w, p, "brokerId", brokerId);
  putInt64(w, p, "brokerEpoch", brokerEpoch);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes UnregisterBrokerRecord for `formatJson` and `parseJson`. */
export const unregisterBrokerRecordShape: Shape<UnregisterBrokerRecord> = {
  name: "UnregisterBrokerRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "brokerId", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    { name: "brokerEpoch", type: "int64", versions: [0, 32767] },
  ],
};
