// Generated from schemas/metadata/ZkMigrationStateRecord.json. Do not edit.

/**
 * The ZkMigrationStateRecord message, versions 0.
 *
 * A record in the KRaft metadata log that stores how far a migration from ZooKeeper has
 * progressed (KIP-866). Kafka 4 cannot migrate and does not write it, but it can remain in the
 * log of an upgraded cluster.
 *
 * @module
 */
import {
  type Bytes,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  type Reader,
  readInt8,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  writeInt8,
  type Writer,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a ZkMigrationStateRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeZkMigrationStateRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ZkMigrationStateRecord {
  return runDecode(
    "ZkMigrationStateRecord",
    0,
    0,
    readZkMigrationStateRecord,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ZkMigrationStateRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeZkMigrationStateRecord(
  message: ZkMigrationStateRecordInit,
  version: number,
): Bytes {
  return runEncode("ZkMigrationStateRecord", 0, 0, writeZkMigrationStateRecord, message, version);
}

/** The codec of ZkMigrationStateRecord, for registries and tracing. */
export const ZkMigrationStateRecordCodec: MessageCodec<
  ZkMigrationStateRecord,
  ZkMigrationStateRecordInit
> = {
  name: "ZkMigrationStateRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 21,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeZkMigrationStateRecord,
  encode: encodeZkMigrationStateRecord,
};

/**
 * A record in the KRaft metadata log that stores how far a migration from ZooKeeper has
 * progressed (KIP-866). Kafka 4 cannot migrate and does not write it, but it can remain in the
 * log of an upgraded cluster.
 *
 * A metadata record of type 21. Versions: 0. Flexible versions: 0+.
 */
export interface ZkMigrationStateRecord {
  /**
   * 0 for a cluster that was created in KRaft mode. A migration passes through 2 (waiting for the
   * metadata to be copied), 1 (writing to both KRaft and ZooKeeper) and 3 (finished).
   *
   * Type int8, versions 0+.
   *
   * @generated from ZkMigrationStateRecord.json ZkMigrationState
   */
  zkMigrationState: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that stores how far a migration from ZooKeeper has
 * progressed (KIP-866). Kafka 4 cannot migrate and does not write it, but it can remain in the
 * log of an upgraded cluster.
 *
 * The input for encoding ZkMigrationStateRecord. Omitted fields get their default value.
 */
export interface ZkMigrationStateRecordInit {
  /**
   * 0 for a cluster that was created in KRaft mode. A migration passes through 2 (waiting for the
   * metadata to be copied), 1 (writing to both KRaft and ZooKeeper) and 3 (finished).
   *
   * Type int8, versions 0+.
   * See {@linkcode ZkMigrationStateRecord.zkMigrationState}.
   */
  zkMigrationState: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readZkMigrationStateRecord(r: Reader): ZkMigrationStateRecord {
  const m: ZkMigrationStateRecord = {
    zkMigrationState: readInt8(r, "zkMigrationState"),
  };
  readTags(r, m);
  return m;
}

function writeZkMigrationStateRecord(w: Writer, m: ZkMigrationStateRecordInit): void {
  const { zkMigrationState, unknownTaggedFields } = m;
  writeInt8(w, "zkMigrationState", zkMigrationState);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes ZkMigrationStateRecord for `formatJson` and `parseJson`. */
export const zkMigrationStateRecordShape: Shape<ZkMigrationStateRecord> = {
  name: "ZkMigrationStateRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "zkMigrationState", type: "int8", versions: [0, 32767] },
  ],
};
