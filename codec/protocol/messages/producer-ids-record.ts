// Generated from schemas/metadata/ProducerIdsRecord.json. Do not edit.

/**
 * The ProducerIdsRecord message, versions 0.
 *
 * A record in the KRaft metadata log that reserves a block of 1,000 producer IDs for a broker
 * (KIP-730). The active controller writes it for AllocateProducerIds, so that no ID is assigned
 * twice, even after a failover.
 *
 * @module
 */
import {
  type AnyStruct,
  type Bytes,
  checkSpelling,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  MINUS_ONE,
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
 * Decodes a ProducerIdsRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeProducerIdsRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ProducerIdsRecord {
  return runDecode("ProducerIdsRecord", 0, 0, readProducerIdsRecord, body, version, options);
}

/**
 * Encodes a ProducerIdsRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeProducerIdsRecord(message: ProducerIdsRecordInit, version: number): Bytes {
  return runEncode("ProducerIdsRecord", 0, 0, writeProducerIdsRecord, message, version);
}

/** The codec of ProducerIdsRecord, for registries and tracing. */
export const ProducerIdsRecordCodec: MessageCodec<ProducerIdsRecord, ProducerIdsRecordInit> = {
  name: "ProducerIdsRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 15,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeProducerIdsRecord,
  encode: encodeProducerIdsRecord,
};

/**
 * A record in the KRaft metadata log that reserves a block of 1,000 producer IDs for a broker
 * (KIP-730). The active controller writes it for AllocateProducerIds, so that no ID is assigned
 * twice, even after a failover.
 *
 * A metadata record of type 15. Versions: 0. Flexible versions: 0+.
 */
export interface ProducerIdsRecord {
  /**
   * The node ID of the broker that received the block. It is -1 in a snapshot.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from ProducerIdsRecord.json BrokerId
   */
  brokerId: number;
  /**
   * The epoch of that broker's registration when it requested the block. It is -1 in a snapshot.
   *
   * Type int64, versions 0+, default -1.
   *
   * @generated from ProducerIdsRecord.json BrokerEpoch
   */
  brokerEpoch: bigint;
  /**
   * The first ID after the reserved block, where the next block will start. It must increase with
   * each record.
   *
   * Type int64, versions 0+.
   *
   * @generated from ProducerIdsRecord.json NextProducerId
   */
  nextProducerId: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that reserves a block of 1,000 producer IDs for a broker
 * (KIP-730). The active controller writes it for AllocateProducerIds, so that no ID is assigned
 * twice, even after a failover.
 *
 * The input for encoding ProducerIdsRecord. Omitted fields get their default value.
 */
export interface ProducerIdsRecordInit {
  /**
   * The node ID of the broker that received the block. It is -1 in a snapshot.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode ProducerIdsRecord.brokerId}.
   */
  brokerId: number;
  /**
   * The epoch of that broker's registration when it requested the block. It is -1 in a snapshot.
   *
   * Type int64, versions 0+, default -1.
   * See {@linkcode ProducerIdsRecord.brokerEpoch}.
   */
  brokerEpoch?: bigint | undefined;
  /**
   * The first ID after the reserved block, where the next block will start. It must increase with
   * each record.
   *
   * Type int64, versions 0+.
   * See {@linkcode ProducerIdsRecord.nextProducerId}.
   */
  nextProducerId: bigint;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readProducerIdsRecord(r: Reader): ProducerIdsRecord {
  const m: ProducerIdsRecord = {
    brokerId: readInt32(r, "brokerId"),
    brokerEpoch: readInt64(r, "brokerEpoch"),
    nextProducerId: readInt64(r, "nextProducerId"),
  };
  readTags(r, m);
  return m;
}

function writeProducerIdsRecord(w: Writer, m: ProducerIdsRecordInit): void {
  const { brokerId, brokerEpoch = MINUS_ONE, nextProducerId, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.BrokerEpoch !== undefined || raw.broker_epoch !== undefined) {
    checkSpelling(w, m, "brokerEpoch");
  }
  let p = w.reserve(20);
  p = putInt32(w, p, "brokerId", brokerId);
  p = putInt64(w, p, "brokerEpoch", brokerEpoch);
  putInt64(w, p, "nextProducerId", nextProducerId);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes ProducerIdsRecord for `formatJson` and `parseJson`. */
export const producerIdsRecordShape: Shape<ProducerIdsRecord> = {
  name: "ProducerIdsRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "brokerId", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    { name: "brokerEpoch", type: "int64", versions: [0, 32767], default: -1n },
    { name: "nextProducerId", type: "int64", versions: [0, 32767] },
  ],
};
