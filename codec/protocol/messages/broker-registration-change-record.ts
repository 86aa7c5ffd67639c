// Generated from schemas/metadata/BrokerRegistrationChangeRecord.json. Do not edit.

/**
 * The BrokerRegistrationChangeRecord message, versions 0-3.
 *
 * A record in the KRaft metadata log that changes part of a broker's registration and keeps its
 * epoch. The active controller writes it when the broker is fenced or unfenced, begins a
 * controlled shutdown, or reports failed or cordoned log directories.
 *
 * @module
 */
import {
  type AnyStruct,
  type Bytes,
  checkSpelling,
  COMPACT,
  type DecodeOptions,
  EMPTY,
  endTag,
  type InvalidText,
  isEmptyList,
  type MessageCodec,
  putInt32,
  putInt64,
  readCount,
  type Reader,
  readInt32,
  readInt64,
  readInt8,
  readList,
  readNullableCount,
  readTags,
  readUuid,
  requireDefault,
  runDecode,
  runEncode,
  type Shape,
  startTag,
  type TaggedField,
  writeCount,
  writeInt8,
  writeList,
  writeNullableCount,
  type Writer,
  writeTagCount,
  writeTagsBefore,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a BrokerRegistrationChangeRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeBrokerRegistrationChangeRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): BrokerRegistrationChangeRecord {
  return runDecode(
    "BrokerRegistrationChangeRecord",
    0,
    3,
    readBrokerRegistrationChangeRecord,
    body,
    version,
    options,
  );
}

/**
 * Encodes a BrokerRegistrationChangeRecord into a new array.
 *
 * @param version The message version, from 0 to 3.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeBrokerRegistrationChangeRecord(
  message: BrokerRegistrationChangeRecordInit,
  version: number,
): Bytes {
  return runEncode(
    "BrokerRegistrationChangeRecord",
    0,
    3,
    writeBrokerRegistrationChangeRecord,
    message,
    version,
  );
}

/** The codec of BrokerRegistrationChangeRecord, for registries and tracing. */
export const BrokerRegistrationChangeRecordCodec: MessageCodec<
  BrokerRegistrationChangeRecord,
  BrokerRegistrationChangeRecordInit
> = {
  name: "BrokerRegistrationChangeRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 17,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 0,
  decode: decodeBrokerRegistrationChangeRecord,
  encode: encodeBrokerRegistrationChangeRecord,
};

/**
 * A record in the KRaft metadata log that changes part of a broker's registration and keeps its
 * epoch. The active controller writes it when the broker is fenced or unfenced, begins a
 * controlled shutdown, or reports failed or cordoned log directories.
 *
 * A metadata record of type 17. Versions: 0-3. Flexible versions: 0+.
 */
export interface BrokerRegistrationChangeRecord {
  /**
   * The node ID of the broker whose registration changes. The broker must already be registered.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from BrokerRegistrationChangeRecord.json BrokerId
   */
  brokerId: number;
  /**
   * The epoch of the registration that this record applies to. It must match the broker's current
   * RegisterBrokerRecord.
   *
   * Type int64, versions 0+.
   *
   * @generated from BrokerRegistrationChangeRecord.json BrokerEpoch
   */
  brokerEpoch: bigint;
  /**
   * 1 fences the broker, -1 unfences it, and 0 leaves it as it is. A fenced broker cannot lead
   * partitions or join an ISR.
   *
   * Type int8, versions 0+, tag 0 in 0+.
   *
   * @generated from BrokerRegistrationChangeRecord.json Fenced
   */
  fenced: number;
  /**
   * 1 marks the broker as shutting down, so that it cannot be elected or join an ISR (KIP-841), and
   * 0 changes nothing. Only a new registration clears the mark.
   *
   * Type int8, versions 1+, tag 1 in 1+.
   *
   * @generated from BrokerRegistrationChangeRecord.json InControlledShutdown
   */
  inControlledShutdown: number;
  /**
   * The IDs of the broker's log directories that are still online, which replace the previous list
   * (KIP-858). An empty list changes nothing.
   *
   * Type []uuid, versions 2+, tag 2 in 2+.
   *
   * @generated from BrokerRegistrationChangeRecord.json LogDirs
   */
  logDirs: readonly string[];
  /**
   * The IDs of all the broker's log directories that accept no new replicas (KIP-1066). Null
   * changes nothing, and an empty list uncordons them all.
   *
   * Type []uuid, versions 3+, nullable in 3+, tag 3 in 3+, default null.
   *
   * @generated from BrokerRegistrationChangeRecord.json CordonedLogDirs
   */
  cordonedLogDirs: readonly string[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that changes part of a broker's registration and keeps its
 * epoch. The active controller writes it when the broker is fenced or unfenced, begins a
 * controlled shutdown, or reports failed or cordoned log directories.
 *
 * The input for encoding BrokerRegistrationChangeRecord. Omitted fields get their default value.
 */
export interface BrokerRegistrationChangeRecordInit {
  /**
   * The node ID of the broker whose registration changes. The broker must already be registered.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode BrokerRegistrationChangeRecord.brokerId}.
   */
  brokerId: number;
  /**
   * The epoch of the registration that this record applies to. It must match the broker's current
   * RegisterBrokerRecord.
   *
   * Type int64, versions 0+.
   * See {@linkcode BrokerRegistrationChangeRecord.brokerEpoch}.
   */
  brokerEpoch: bigint;
  /**
   * 1 fences the broker, -1 unfences it, and 0 leaves it as it is. A fenced broker cannot lead
   * partitions or join an ISR.
   *
   * Type int8, versions 0+, tag 0 in 0+.
   * See {@linkcode BrokerRegistrationChangeRecord.fenced}.
   */
  fenced?: number | undefined;
  /**
   * 1 marks the broker as shutting down, so that it cannot be elected or join an ISR (KIP-841), and
   * 0 changes nothing. Only a new registration clears the mark.
   *
   * Type int8, versions 1+, tag 1 in 1+.
   * See {@linkcode BrokerRegistrationChangeRecord.inControlledShutdown}.
   */
  inControlledShutdown?: number | undefined;
  /**
   * The IDs of the broker's log directories that are still online, which replace the previous list
   * (KIP-858). An empty list changes nothing.
   *
   * Type []uuid, versions 2+, tag 2 in 2+.
   * See {@linkcode BrokerRegistrationChangeRecord.logDirs}.
   */
  logDirs?: readonly string[] | undefined;
  /**
   * The IDs of all the broker's log directories that accept no new replicas (KIP-1066). Null
   * changes nothing, and an empty list uncordons them all.
   *
   * Type []uuid, versions 3+, nullable in 3+, tag 3 in 3+, default null.
   * See {@linkcode BrokerRegistrationChangeRecord.cordonedLogDirs}.
   */
  cordonedLogDirs?: readonly string[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readBrokerRegistrationChangeRecordTag(
  r: Reader,
  m: BrokerRegistrationChangeRecord,
  tag: number,
  version: number,
): boolean {
  switch (tag) {
    case 0:
      m.fenced = readInt8(r, "fenced");
      return true;
    case 1:
      if (version <= 0) return false;
      m.inControlledShutdown = readInt8(r, "inControlledShutdown");
      return true;
    case 2:
      if (version <= 1) return false;
      m.logDirs = readList(r, readCount(r, "logDirs", COMPACT, 16), readUuid);
      return true;
    case 3:
      if (version <= 2) return false;
      m.cordonedLogDirs = readList(
        r,
        readNullableCount(r, "cordonedLogDirs", COMPACT, 16),
        readUuid,
      );
      return true;
  }
  return false;
}

function readBrokerRegistrationChangeRecord(
  r: Reader,
  version: number,
): BrokerRegistrationChangeRecord {
  const m: BrokerRegistrationChangeRecord = {
    brokerId: readInt32(r, "brokerId"),
    brokerEpoch: readInt64(r, "brokerEpoch"),
    fenced: 0,
    inControlledShutdown: 0,
    logDirs: EMPTY,
    cordonedLogDirs: null,
  };
  readTags(r, m, readBrokerRegistrationChangeRecordTag, version);
  return m;
}

function writeBrokerRegistrationChangeRecord(
  w: Writer,
  m: BrokerRegistrationChangeRecordInit,
  version: number,
): void {
  const {
    brokerId,
    brokerEpoch,
    fenced = 0,
    inControlledShutdown = 0,
    logDirs = EMPTY,
    cordonedLogDirs = null,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.Fenced !== undefined) checkSpelling(w, m, "fenced");
  if (raw.InControlledShutdown !== undefined || raw.in_controlled_shutdown !== undefined) {
    checkSpelling(w, m, "inControlledShutdown");
  }
  if (raw.LogDirs !== undefined || raw.log_dirs !== undefined) checkSpelling(w, m, "logDirs");
  if (raw.CordonedLogDirs !== undefined || raw.cordoned_log_dirs !== undefined) {
    checkSpelling(w, m, "cordonedLogDirs");
  }
  let p = w.reserve(12);
  p = putInt32(w, p, "brokerId", brokerId);
  putInt64(w, p, "brokerEpoch", brokerEpoch);
  if (version <= 0) requireDefault(w, "inControlledShutdown", inControlledShutdown === 0, "1+");
  if (version <= 1) requireDefault(w, "logDirs", isEmptyList(logDirs), "2+");
  if (version <= 2) requireDefault(w, "cordonedLogDirs", cordonedLogDirs === null, "3+");
  const hasFenced = fenced !== 0;
  const hasInControlledShutdown = version >= 1 && inControlledShutdown !== 0;
  const hasLogDirs = version >= 2 && !isEmptyList(logDirs);
  const hasCordonedLogDirs = version >= 3 && cordonedLogDirs !== null;
  let unknown = writeTagCount(
    w,
    unknownTaggedFields,
    (hasFenced ? 1 : 0) +
      (hasInControlledShutdown ? 1 : 0) +
      (hasLogDirs ? 1 : 0) +
      (hasCordonedLogDirs ? 1 : 0),
  );
  unknown = writeTagsBefore(w, unknown, 0);
  if (hasFenced) {
    const p = startTag(w, 0);
    writeInt8(w, "fenced", fenced);
    endTag(w, p);
  }
  if (version >= 1) unknown = writeTagsBefore(w, unknown, 1);
  if (hasInControlledShutdown) {
    const p = startTag(w, 1);
    writeInt8(w, "inControlledShutdown", inControlledShutdown);
    endTag(w, p);
  }
  if (version >= 2) unknown = writeTagsBefore(w, unknown, 2);
  if (hasLogDirs) {
    const p = startTag(w, 2);
    writeList(w, logDirs, writeCount(w, "logDirs", logDirs, COMPACT), writeUuid);
    endTag(w, p);
  }
  if (version >= 3) unknown = writeTagsBefore(w, unknown, 3);
  if (hasCordonedLogDirs) {
    const p = startTag(w, 3);
    writeList(
      w,
      cordonedLogDirs,
      writeNullableCount(w, "cordonedLogDirs", cordonedLogDirs, COMPACT),
      writeUuid,
    );
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

/** Describes BrokerRegistrationChangeRecord for `formatJson` and `parseJson`. */
export const brokerRegistrationChangeRecordShape: Shape<BrokerRegistrationChangeRecord> = {
  name: "BrokerRegistrationChangeRecord",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    { name: "brokerId", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    { name: "brokerEpoch", type: "int64", versions: [0, 32767] },
    { name: "fenced", type: "int8", versions: [0, 32767], tagged: [0, 32767] },
    { name: "inControlledShutdown", type: "int8", versions: [1, 32767], tagged: [1, 32767] },
    { name: "logDirs", type: "uuid", array: true, versions: [2, 32767], tagged: [2, 32767] },
    {
      name: "cordonedLogDirs",
      type: "uuid",
      array: true,
      versions: [3, 32767],
      nullable: [3, 32767],
      tagged: [3, 32767],
      default: null,
    },
  ],
};
