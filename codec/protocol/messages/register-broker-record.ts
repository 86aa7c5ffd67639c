// Generated from schemas/metadata/RegisterBrokerRecord.json. Do not edit.

/**
 * The RegisterBrokerRecord message, versions 0-4.
 *
 * A record in the KRaft metadata log that adds a broker to the cluster or replaces its
 * registration (KIP-631). The active controller writes it for BrokerRegistration, which a broker
 * sends each time it starts. The registration remains after the broker stops, until an
 * UnregisterBrokerRecord removes it.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Bytes,
  checkSpelling,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  EMPTY,
  endTag,
  type InvalidText,
  isEmptyList,
  type MessageCodec,
  putInt16,
  putInt64,
  putUint16,
  putUuid,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readList,
  readNullableCount,
  readNullableString,
  readProposedString,
  readString,
  readTags,
  readUint16,
  readUuid,
  requireDefault,
  runDecode,
  runEncode,
  type Shape,
  startTag,
  type StructShape,
  type TaggedField,
  writeBool,
  writeCount,
  writeInt32,
  writeList,
  writeNullableCount,
  writeNullableString,
  type Writer,
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeTagsBeforeProposed,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a RegisterBrokerRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, from 0 to 4.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeRegisterBrokerRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): RegisterBrokerRecord {
  return runDecode("RegisterBrokerRecord", 0, 4, readRegisterBrokerRecord, body, version, options);
}

/**
 * Encodes a RegisterBrokerRecord into a new array.
 *
 * @param version The message version, from 0 to 4.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeRegisterBrokerRecord(
  message: RegisterBrokerRecordInit,
  version: number,
): Bytes {
  return runEncode("RegisterBrokerRecord", 0, 4, writeRegisterBrokerRecord, message, version);
}

/** The codec of RegisterBrokerRecord, for registries and tracing. */
export const RegisterBrokerRecordCodec: MessageCodec<
  RegisterBrokerRecord,
  RegisterBrokerRecordInit
> = {
  name: "RegisterBrokerRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 0,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 0,
  decode: decodeRegisterBrokerRecord,
  encode: encodeRegisterBrokerRecord,
};

/** A struct in RegisterBrokerRecord, versions 0-4. */
export interface RegisterBrokerRecordBrokerEndpoint {
  /**
   * The listener's name in the broker configuration. It is often the same as its security protocol,
   * such as `PLAINTEXT`.
   *
   * Type string, versions 0+.
   *
   * @generated from RegisterBrokerRecord.json BrokerEndpoint.Name
   */
  name: string;
  /**
   * The host name or IP address from the broker's `advertised.listeners`, which Metadata returns to
   * clients of this listener.
   *
   * Type string, versions 0+.
   *
   * @generated from RegisterBrokerRecord.json BrokerEndpoint.Host
   */
  host: string;
  /**
   * The TCP port from the broker's `advertised.listeners`, which can differ from the port that it
   * binds to.
   *
   * Type uint16, versions 0+.
   *
   * @generated from RegisterBrokerRecord.json BrokerEndpoint.Port
   */
  port: number;
  /**
   * How connections to this listener are secured: 0 for PLAINTEXT, 1 for SSL, 2 for SASL_PLAINTEXT
   * or 3 for SASL_SSL.
   *
   * Type int16, versions 0+.
   *
   * @generated from RegisterBrokerRecord.json BrokerEndpoint.SecurityProtocol
   */
  securityProtocol: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding RegisterBrokerRecordBrokerEndpoint. Omitted fields get their default value.
 */
export interface RegisterBrokerRecordBrokerEndpointInit {
  /**
   * The listener's name in the broker configuration. It is often the same as its security protocol,
   * such as `PLAINTEXT`.
   *
   * Type string, versions 0+.
   * See {@linkcode RegisterBrokerRecordBrokerEndpoint.name}.
   */
  name: string;
  /**
   * The host name or IP address from the broker's `advertised.listeners`, which Metadata returns to
   * clients of this listener.
   *
   * Type string, versions 0+.
   * See {@linkcode RegisterBrokerRecordBrokerEndpoint.host}.
   */
  host: string;
  /**
   * The TCP port from the broker's `advertised.listeners`, which can differ from the port that it
   * binds to.
   *
   * Type uint16, versions 0+.
   * See {@linkcode RegisterBrokerRecordBrokerEndpoint.port}.
   */
  port: number;
  /**
   * How connections to this listener are secured: 0 for PLAINTEXT, 1 for SSL, 2 for SASL_PLAINTEXT
   * or 3 for SASL_SSL.
   *
   * Type int16, versions 0+.
   * See {@linkcode RegisterBrokerRecordBrokerEndpoint.securityProtocol}.
   */
  securityProtocol: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in RegisterBrokerRecord, versions 0-4. */
export interface RegisterBrokerRecordBrokerFeature {
  /**
   * Identifies the feature, for example `metadata.version`.
   *
   * Type string, versions 0+.
   *
   * @generated from RegisterBrokerRecord.json BrokerFeature.Name
   */
  name: string;
  /**
   * The lowest level of the feature that the broker can run. 0 means that it can also run with the
   * feature disabled.
   *
   * Type int16, versions 0+.
   *
   * @generated from RegisterBrokerRecord.json BrokerFeature.MinSupportedVersion
   */
  minSupportedVersion: number;
  /**
   * The highest level of the feature that the broker can run, inclusive. The controller rejects a
   * registration whose range does not contain the cluster's finalized level.
   *
   * Type int16, versions 0+.
   *
   * @generated from RegisterBrokerRecord.json BrokerFeature.MaxSupportedVersion
   */
  maxSupportedVersion: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding RegisterBrokerRecordBrokerFeature. Omitted fields get their default value.
 */
export interface RegisterBrokerRecordBrokerFeatureInit {
  /**
   * Identifies the feature, for example `metadata.version`.
   *
   * Type string, versions 0+.
   * See {@linkcode RegisterBrokerRecordBrokerFeature.name}.
   */
  name: string;
  /**
   * The lowest level of the feature that the broker can run. 0 means that it can also run with the
   * feature disabled.
   *
   * Type int16, versions 0+.
   * See {@linkcode RegisterBrokerRecordBrokerFeature.minSupportedVersion}.
   */
  minSupportedVersion: number;
  /**
   * The highest level of the feature that the broker can run, inclusive. The controller rejects a
   * registration whose range does not contain the cluster's finalized level.
   *
   * Type int16, versions 0+.
   * See {@linkcode RegisterBrokerRecordBrokerFeature.maxSupportedVersion}.
   */
  maxSupportedVersion: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A record in the KRaft metadata log that adds a broker to the cluster or replaces its
 * registration (KIP-631). The active controller writes it for BrokerRegistration, which a broker
 * sends each time it starts. The registration remains after the broker stops, until an
 * UnregisterBrokerRecord removes it.
 *
 * A metadata record of type 0. Versions: 0-4. Flexible versions: 0+.
 */
export interface RegisterBrokerRecord {
  /**
   * The node ID of the broker. A later record with the same ID replaces this registration.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from RegisterBrokerRecord.json BrokerId
   */
  brokerId: number;
  /**
   * Whether the broker ran in ZooKeeper mode and registered as part of a migration to KRaft.
   *
   * Type bool, versions 2+, default false.
   *
   * @generated from RegisterBrokerRecord.json IsMigratingZkBroker
   */
  isMigratingZkBroker: boolean;
  /**
   * A random UUID that the broker generates each time it starts. It distinguishes two processes
   * with the same node ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from RegisterBrokerRecord.json IncarnationId
   */
  incarnationId: string;
  /**
   * Identifies this registration. It is normally the offset of this record, so it increases each
   * time the broker registers.
   *
   * Type int64, versions 0+.
   *
   * @generated from RegisterBrokerRecord.json BrokerEpoch
   */
  brokerEpoch: bigint;
  /**
   * The addresses that the broker advertises, one for each listener.
   *
   * Type []BrokerEndpoint, versions 0+.
   *
   * @generated from RegisterBrokerRecord.json EndPoints
   */
  endPoints: readonly RegisterBrokerRecordBrokerEndpoint[];
  /**
   * The range of levels that the broker can run for each feature. The controller rejects an
   * UpdateFeatures request for a level outside it, even while the broker is down.
   *
   * Type []BrokerFeature, versions 0+.
   *
   * @generated from RegisterBrokerRecord.json Features
   */
  features: readonly RegisterBrokerRecordBrokerFeature[];
  /**
   * The broker's `broker.rack` setting, or null if it is not set.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from RegisterBrokerRecord.json Rack
   */
  rack: string | null;
  /**
   * Whether the broker is out of service. A fenced broker cannot lead any partition until it is
   * unfenced.
   *
   * Type bool, versions 0+, default true.
   *
   * @generated from RegisterBrokerRecord.json Fenced
   */
  fenced: boolean;
  /**
   * Whether the broker is handing over the leadership of its partitions in order to shut down.
   *
   * Type bool, versions 1+, default false.
   *
   * @generated from RegisterBrokerRecord.json InControlledShutdown
   */
  inControlledShutdown: boolean;
  /**
   * The IDs of the broker's usable log directories. It is empty if the broker reported none.
   *
   * Type []uuid, versions 3+, tag 0 in 3+.
   *
   * @generated from RegisterBrokerRecord.json LogDirs
   */
  logDirs: readonly string[];
  /**
   * The IDs of the log directories that accept no new replicas, or null if the broker did not
   * report them.
   *
   * Type []uuid, versions 4+, nullable in 4+, tag 1 in 4+, default null.
   *
   * @generated from RegisterBrokerRecord.json CordonedLogDirs
   */
  cordonedLogDirs: readonly string[] | null;
  /**
   * The pod that the broker belongs to, or null if it has none. A pod is a named group of brokers,
   * such as the canaries of a rollout (KIP-1095).
   *
   * Type string, versions 0+, nullable in 0+, tag 2 in 0+, default null, ignorable.
   *
   * Proposed in KIP-1095. No Kafka release up to 4.4.0 has this field.
   * If its tag holds a value of another type, that stays in `unknownTaggedFields`.
   *
   * @experimental
   * @generated from RegisterBrokerRecord.json Pod
   */
  pod: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that adds a broker to the cluster or replaces its
 * registration (KIP-631). The active controller writes it for BrokerRegistration, which a broker
 * sends each time it starts. The registration remains after the broker stops, until an
 * UnregisterBrokerRecord removes it.
 *
 * The input for encoding RegisterBrokerRecord. Omitted fields get their default value.
 */
export interface RegisterBrokerRecordInit {
  /**
   * The node ID of the broker. A later record with the same ID replaces this registration.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode RegisterBrokerRecord.brokerId}.
   */
  brokerId: number;
  /**
   * Whether the broker ran in ZooKeeper mode and registered as part of a migration to KRaft.
   *
   * Type bool, versions 2+, default false.
   * See {@linkcode RegisterBrokerRecord.isMigratingZkBroker}.
   */
  isMigratingZkBroker?: boolean | undefined;
  /**
   * A random UUID that the broker generates each time it starts. It distinguishes two processes
   * with the same node ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode RegisterBrokerRecord.incarnationId}.
   */
  incarnationId: string;
  /**
   * Identifies this registration. It is normally the offset of this record, so it increases each
   * time the broker registers.
   *
   * Type int64, versions 0+.
   * See {@linkcode RegisterBrokerRecord.brokerEpoch}.
   */
  brokerEpoch: bigint;
  /**
   * The addresses that the broker advertises, one for each listener.
   *
   * Type []BrokerEndpoint, versions 0+.
   * See {@linkcode RegisterBrokerRecord.endPoints}.
   */
  endPoints: readonly RegisterBrokerRecordBrokerEndpointInit[];
  /**
   * The range of levels that the broker can run for each feature. The controller rejects an
   * UpdateFeatures request for a level outside it, even while the broker is down.
   *
   * Type []BrokerFeature, versions 0+.
   * See {@linkcode RegisterBrokerRecord.features}.
   */
  features: readonly RegisterBrokerRecordBrokerFeatureInit[];
  /**
   * The broker's `broker.rack` setting, or null if it is not set.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode RegisterBrokerRecord.rack}.
   */
  rack: string | null;
  /**
   * Whether the broker is out of service. A fenced broker cannot lead any partition until it is
   * unfenced.
   *
   * Type bool, versions 0+, default true.
   * See {@linkcode RegisterBrokerRecord.fenced}.
   */
  fenced?: boolean | undefined;
  /**
   * Whether the broker is handing over the leadership of its partitions in order to shut down.
   *
   * Type bool, versions 1+, default false.
   * See {@linkcode RegisterBrokerRecord.inControlledShutdown}.
   */
  inControlledShutdown?: boolean | undefined;
  /**
   * The IDs of the broker's usable log directories. It is empty if the broker reported none.
   *
   * Type []uuid, versions 3+, tag 0 in 3+.
   * See {@linkcode RegisterBrokerRecord.logDirs}.
   */
  logDirs?: readonly string[] | undefined;
  /**
   * The IDs of the log directories that accept no new replicas, or null if the broker did not
   * report them.
   *
   * Type []uuid, versions 4+, nullable in 4+, tag 1 in 4+, default null.
   * See {@linkcode RegisterBrokerRecord.cordonedLogDirs}.
   */
  cordonedLogDirs?: readonly string[] | null | undefined;
  /**
   * The pod that the broker belongs to, or null if it has none. A pod is a named group of brokers,
   * such as the canaries of a rollout (KIP-1095).
   *
   * Type string, versions 0+, nullable in 0+, tag 2 in 0+, default null, ignorable.
   * See {@linkcode RegisterBrokerRecord.pod}.
   *
   * @experimental
   */
  pod?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readRegisterBrokerRecordBrokerEndpointList(
  r: Reader,
  n: number,
): readonly RegisterBrokerRecordBrokerEndpoint[] {
  const list = allocateList<RegisterBrokerRecordBrokerEndpoint>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: RegisterBrokerRecordBrokerEndpoint = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      host: readString(r, "host", COMPACT, decodeCachedText),
      port: readUint16(r, "port"),
      securityProtocol: readInt16(r, "securityProtocol"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readRegisterBrokerRecordBrokerFeatureList(
  r: Reader,
  n: number,
): readonly RegisterBrokerRecordBrokerFeature[] {
  const list = allocateList<RegisterBrokerRecordBrokerFeature>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: RegisterBrokerRecordBrokerFeature = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      minSupportedVersion: readInt16(r, "minSupportedVersion"),
      maxSupportedVersion: readInt16(r, "maxSupportedVersion"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readRegisterBrokerRecordTag(
  r: Reader,
  m: RegisterBrokerRecord,
  tag: number,
  version: number,
  size: number,
): boolean {
  switch (tag) {
    case 0:
      if (version <= 2) return false;
      m.logDirs = readList(r, readCount(r, "logDirs", COMPACT, 16), readUuid);
      return true;
    case 1:
      if (version <= 3) return false;
      m.cordonedLogDirs = readList(
        r,
        readNullableCount(r, "cordonedLogDirs", COMPACT, 16),
        readUuid,
      );
      return true;
    case 2: {
      const text = readProposedString(r, "pod", size, decodeCachedText);
      if (text === undefined) return false;
      m.pod = text;
      return true;
    }
  }
  return false;
}

function readRegisterBrokerRecord(r: Reader, version: number): RegisterBrokerRecord {
  const m: RegisterBrokerRecord = {
    brokerId: readInt32(r, "brokerId"),
    isMigratingZkBroker: version >= 2 ? readBool(r, "isMigratingZkBroker") : false,
    incarnationId: readUuid(r, "incarnationId"),
    brokerEpoch: readInt64(r, "brokerEpoch"),
    endPoints: readRegisterBrokerRecordBrokerEndpointList(r, readCount(r, "endPoints", COMPACT, 7)),
    features: readRegisterBrokerRecordBrokerFeatureList(r, readCount(r, "features", COMPACT, 6)),
    rack: readNullableString(r, "rack", COMPACT, decodeCachedText),
    fenced: readBool(r, "fenced"),
    inControlledShutdown: version >= 1 ? readBool(r, "inControlledShutdown") : false,
    logDirs: EMPTY,
    cordonedLogDirs: null,
    pod: null,
  };
  readTags(r, m, readRegisterBrokerRecordTag, version);
  return m;
}

function writeRegisterBrokerRecordBrokerEndpointList(
  w: Writer,
  list: readonly RegisterBrokerRecordBrokerEndpointInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, host, port, securityProtocol, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeString(w, "host", host, COMPACT);
    let p = w.reserve(4);
    p = putUint16(w, p, "port", port);
    putInt16(w, p, "securityProtocol", securityProtocol);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeRegisterBrokerRecordBrokerFeatureList(
  w: Writer,
  list: readonly RegisterBrokerRecordBrokerFeatureInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, minSupportedVersion, maxSupportedVersion, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    let p = w.reserve(4);
    p = putInt16(w, p, "minSupportedVersion", minSupportedVersion);
    putInt16(w, p, "maxSupportedVersion", maxSupportedVersion);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeRegisterBrokerRecord(w: Writer, m: RegisterBrokerRecordInit, version: number): void {
  const {
    brokerId,
    isMigratingZkBroker = false,
    incarnationId,
    brokerEpoch,
    endPoints,
    features,
    rack,
    fenced = true,
    inControlledShutdown = false,
    logDirs = EMPTY,
    cordonedLogDirs = null,
    pod = null,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.IsMigratingZkBroker !== undefined || raw.is_migrating_zk_broker !== undefined) {
    checkSpelling(w, m, "isMigratingZkBroker");
  }
  if (raw.Fenced !== undefined) checkSpelling(w, m, "fenced");
  if (raw.InControlledShutdown !== undefined || raw.in_controlled_shutdown !== undefined) {
    checkSpelling(w, m, "inControlledShutdown");
  }
  if (raw.LogDirs !== undefined || raw.log_dirs !== undefined) checkSpelling(w, m, "logDirs");
  if (raw.CordonedLogDirs !== undefined || raw.cordoned_log_dirs !== undefined) {
    checkSpelling(w, m, "cordonedLogDirs");
  }
  if (raw.Pod !== undefined) checkSpelling(w, m, "pod");
  writeInt32(w, "brokerId", brokerId);
  if (version >= 2) writeBool(w, "isMigratingZkBroker", isMigratingZkBroker);
  else requireDefault(w, "isMigratingZkBroker", isMigratingZkBroker === false, "2+");
  let p = w.reserve(24);
  p = putUuid(w, p, "incarnationId", incarnationId);
  putInt64(w, p, "brokerEpoch", brokerEpoch);
  writeRegisterBrokerRecordBrokerEndpointList(
    w,
    endPoints,
    writeCount(w, "endPoints", endPoints, COMPACT),
  );
  writeRegisterBrokerRecordBrokerFeatureList(
    w,
    features,
    writeCount(w, "features", features, COMPACT),
  );
  writeNullableString(w, "rack", rack, COMPACT);
  writeBool(w, "fenced", fenced);
  if (version >= 1) writeBool(w, "inControlledShutdown", inControlledShutdown);
  else requireDefault(w, "inControlledShutdown", inControlledShutdown === false, "1+");
  if (version <= 2) requireDefault(w, "logDirs", isEmptyList(logDirs), "3+");
  if (version <= 3) requireDefault(w, "cordonedLogDirs", cordonedLogDirs === null, "4+");
  const hasLogDirs = version >= 3 && !isEmptyList(logDirs);
  const hasCordonedLogDirs = version >= 4 && cordonedLogDirs !== null;
  const hasPod = pod !== null;
  let unknown = writeTagCount(
    w,
    unknownTaggedFields,
    (hasLogDirs ? 1 : 0) + (hasCordonedLogDirs ? 1 : 0) + (hasPod ? 1 : 0),
  );
  if (version >= 3) unknown = writeTagsBefore(w, unknown, 0);
  if (hasLogDirs) {
    const p = startTag(w, 0);
    writeList(w, logDirs, writeCount(w, "logDirs", logDirs, COMPACT), writeUuid);
    endTag(w, p);
  }
  if (version >= 4) unknown = writeTagsBefore(w, unknown, 1);
  if (hasCordonedLogDirs) {
    const p = startTag(w, 1);
    writeList(
      w,
      cordonedLogDirs,
      writeNullableCount(w, "cordonedLogDirs", cordonedLogDirs, COMPACT),
      writeUuid,
    );
    endTag(w, p);
  }
  unknown &&= writeTagsBeforeProposed(w, unknown, 2, hasPod, readRegisterBrokerRecordTag, version);
  if (hasPod) {
    const p = startTag(w, 2);
    writeNullableString(w, "pod", pod, COMPACT);
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

const registerBrokerRecordBrokerEndpointShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "host", type: "string", versions: [0, 32767] },
    { name: "port", type: "uint16", versions: [0, 32767] },
    { name: "securityProtocol", type: "int16", versions: [0, 32767] },
  ],
};

const registerBrokerRecordBrokerFeatureShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "minSupportedVersion", type: "int16", versions: [0, 32767] },
    { name: "maxSupportedVersion", type: "int16", versions: [0, 32767] },
  ],
};

/** Describes RegisterBrokerRecord for `formatJson` and `parseJson`. */
export const registerBrokerRecordShape: Shape<RegisterBrokerRecord> = {
  name: "RegisterBrokerRecord",
  minVersion: 0,
  maxVersion: 4,
  fields: [
    { name: "brokerId", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    { name: "isMigratingZkBroker", type: "bool", versions: [2, 32767] },
    { name: "incarnationId", type: "uuid", versions: [0, 32767] },
    { name: "brokerEpoch", type: "int64", versions: [0, 32767] },
    {
      name: "endPoints",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: registerBrokerRecordBrokerEndpointShape,
    },
    {
      name: "features",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: registerBrokerRecordBrokerFeatureShape,
    },
    { name: "rack", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "fenced", type: "bool", versions: [0, 32767], default: true },
    { name: "inControlledShutdown", type: "bool", versions: [1, 32767] },
    { name: "logDirs", type: "uuid", array: true, versions: [3, 32767], tagged: [3, 32767] },
    {
      name: "cordonedLogDirs",
      type: "uuid",
      array: true,
      versions: [4, 32767],
      nullable: [4, 32767],
      tagged: [4, 32767],
      default: null,
    },
    {
      name: "pod",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      tagged: [0, 32767],
      default: null,
      ignorable: true,
    },
  ],
};
