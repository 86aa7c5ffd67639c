// Generated from schemas/metadata/RegisterControllerRecord.json. Do not edit.

/**
 * The RegisterControllerRecord message, versions 0.
 *
 * A record in the KRaft metadata log that stores a controller's endpoints and supported features
 * (KIP-919). The active controller writes it for ControllerRegistration. It does not make the
 * controller a voter.
 *
 * @module
 */
import {
  allocateList,
  type Bytes,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putBool,
  putInt16,
  putInt32,
  putUint16,
  putUuid,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readString,
  readTags,
  readUint16,
  readUuid,
  runDecode,
  runEncode,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a RegisterControllerRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeRegisterControllerRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): RegisterControllerRecord {
  return runDecode(
    "RegisterControllerRecord",
    0,
    0,
    readRegisterControllerRecord,
    body,
    version,
    options,
  );
}

/**
 * Encodes a RegisterControllerRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeRegisterControllerRecord(
  message: RegisterControllerRecordInit,
  version: number,
): Bytes {
  return runEncode(
    "RegisterControllerRecord",
    0,
    0,
    writeRegisterControllerRecord,
    message,
    version,
  );
}

/** The codec of RegisterControllerRecord, for registries and tracing. */
export const RegisterControllerRecordCodec: MessageCodec<
  RegisterControllerRecord,
  RegisterControllerRecordInit
> = {
  name: "RegisterControllerRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 27,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeRegisterControllerRecord,
  encode: encodeRegisterControllerRecord,
};

/** A struct in RegisterControllerRecord, versions 0. */
export interface RegisterControllerRecordControllerEndpoint {
  /**
   * The listener's name in `controller.listener.names`, such as `CONTROLLER`.
   *
   * Type string, versions 0+.
   *
   * @generated from RegisterControllerRecord.json ControllerEndpoint.Name
   */
  name: string;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 0+.
   *
   * @generated from RegisterControllerRecord.json ControllerEndpoint.Host
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type uint16, versions 0+.
   *
   * @generated from RegisterControllerRecord.json ControllerEndpoint.Port
   */
  port: number;
  /**
   * How connections to this listener are secured: 0 for PLAINTEXT, 1 for SSL, 2 for SASL_PLAINTEXT
   * or 3 for SASL_SSL.
   *
   * Type int16, versions 0+.
   *
   * @generated from RegisterControllerRecord.json ControllerEndpoint.SecurityProtocol
   */
  securityProtocol: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding RegisterControllerRecordControllerEndpoint. Omitted fields get their default value.
 */
export interface RegisterControllerRecordControllerEndpointInit {
  /**
   * The listener's name in `controller.listener.names`, such as `CONTROLLER`.
   *
   * Type string, versions 0+.
   * See {@linkcode RegisterControllerRecordControllerEndpoint.name}.
   */
  name: string;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 0+.
   * See {@linkcode RegisterControllerRecordControllerEndpoint.host}.
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type uint16, versions 0+.
   * See {@linkcode RegisterControllerRecordControllerEndpoint.port}.
   */
  port: number;
  /**
   * How connections to this listener are secured: 0 for PLAINTEXT, 1 for SSL, 2 for SASL_PLAINTEXT
   * or 3 for SASL_SSL.
   *
   * Type int16, versions 0+.
   * See {@linkcode RegisterControllerRecordControllerEndpoint.securityProtocol}.
   */
  securityProtocol: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in RegisterControllerRecord, versions 0. */
export interface RegisterControllerRecordControllerFeature {
  /**
   * Identifies the feature, for example `metadata.version`.
   *
   * Type string, versions 0+.
   *
   * @generated from RegisterControllerRecord.json ControllerFeature.Name
   */
  name: string;
  /**
   * The lowest level of the feature that the controller can run. 0 means that it can also run with
   * the feature disabled.
   *
   * Type int16, versions 0+.
   *
   * @generated from RegisterControllerRecord.json ControllerFeature.MinSupportedVersion
   */
  minSupportedVersion: number;
  /**
   * The highest level of the feature that the controller can run, and so the highest to which the
   * cluster can be upgraded.
   *
   * Type int16, versions 0+.
   *
   * @generated from RegisterControllerRecord.json ControllerFeature.MaxSupportedVersion
   */
  maxSupportedVersion: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding RegisterControllerRecordControllerFeature. Omitted fields get their default value.
 */
export interface RegisterControllerRecordControllerFeatureInit {
  /**
   * Identifies the feature, for example `metadata.version`.
   *
   * Type string, versions 0+.
   * See {@linkcode RegisterControllerRecordControllerFeature.name}.
   */
  name: string;
  /**
   * The lowest level of the feature that the controller can run. 0 means that it can also run with
   * the feature disabled.
   *
   * Type int16, versions 0+.
   * See {@linkcode RegisterControllerRecordControllerFeature.minSupportedVersion}.
   */
  minSupportedVersion: number;
  /**
   * The highest level of the feature that the controller can run, and so the highest to which the
   * cluster can be upgraded.
   *
   * Type int16, versions 0+.
   * See {@linkcode RegisterControllerRecordControllerFeature.maxSupportedVersion}.
   */
  maxSupportedVersion: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A record in the KRaft metadata log that stores a controller's endpoints and supported features
 * (KIP-919). The active controller writes it for ControllerRegistration. It does not make the
 * controller a voter.
 *
 * A metadata record of type 27. Versions: 0. Flexible versions: 0+.
 */
export interface RegisterControllerRecord {
  /**
   * The controller's `node.id` config. A later record with the same ID replaces this registration.
   *
   * Type int32, versions 0+.
   *
   * @generated from RegisterControllerRecord.json ControllerId
   */
  controllerId: number;
  /**
   * A random UUID that the controller generates each time it starts. It distinguishes two processes
   * with the same node ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from RegisterControllerRecord.json IncarnationId
   */
  incarnationId: string;
  /**
   * Whether the controller is configured to migrate a cluster from ZooKeeper (KIP-866). Kafka 4
   * always writes false.
   *
   * Type bool, versions 0+.
   *
   * @generated from RegisterControllerRecord.json ZkMigrationReady
   */
  zkMigrationReady: boolean;
  /**
   * The controller's addresses, one for each controller listener. DescribeCluster returns them to
   * admin clients that use `bootstrap.controllers`.
   *
   * Type []ControllerEndpoint, versions 0+.
   *
   * @generated from RegisterControllerRecord.json EndPoints
   */
  endPoints: readonly RegisterControllerRecordControllerEndpoint[];
  /**
   * The range of levels that the controller can run for each feature. The active controller rejects
   * an update to a level outside that range.
   *
   * Type []ControllerFeature, versions 0+.
   *
   * @generated from RegisterControllerRecord.json Features
   */
  features: readonly RegisterControllerRecordControllerFeature[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that stores a controller's endpoints and supported features
 * (KIP-919). The active controller writes it for ControllerRegistration. It does not make the
 * controller a voter.
 *
 * The input for encoding RegisterControllerRecord. Omitted fields get their default value.
 */
export interface RegisterControllerRecordInit {
  /**
   * The controller's `node.id` config. A later record with the same ID replaces this registration.
   *
   * Type int32, versions 0+.
   * See {@linkcode RegisterControllerRecord.controllerId}.
   */
  controllerId: number;
  /**
   * A random UUID that the controller generates each time it starts. It distinguishes two processes
   * with the same node ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode RegisterControllerRecord.incarnationId}.
   */
  incarnationId: string;
  /**
   * Whether the controller is configured to migrate a cluster from ZooKeeper (KIP-866). Kafka 4
   * always writes false.
   *
   * Type bool, versions 0+.
   * See {@linkcode RegisterControllerRecord.zkMigrationReady}.
   */
  zkMigrationReady: boolean;
  /**
   * The controller's addresses, one for each controller listener. DescribeCluster returns them to
   * admin clients that use `bootstrap.controllers`.
   *
   * Type []ControllerEndpoint, versions 0+.
   * See {@linkcode RegisterControllerRecord.endPoints}.
   */
  endPoints: readonly RegisterControllerRecordControllerEndpointInit[];
  /**
   * The range of levels that the controller can run for each feature. The active controller rejects
   * an update to a level outside that range.
   *
   * Type []ControllerFeature, versions 0+.
   * See {@linkcode RegisterControllerRecord.features}.
   */
  features: readonly RegisterControllerRecordControllerFeatureInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readRegisterControllerRecordControllerEndpointList(
  r: Reader,
  n: number,
): readonly RegisterControllerRecordControllerEndpoint[] {
  const list = allocateList<RegisterControllerRecordControllerEndpoint>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: RegisterControllerRecordControllerEndpoint = {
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

function readRegisterControllerRecordControllerFeatureList(
  r: Reader,
  n: number,
): readonly RegisterControllerRecordControllerFeature[] {
  const list = allocateList<RegisterControllerRecordControllerFeature>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: RegisterControllerRecordControllerFeature = {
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

function readRegisterControllerRecord(r: Reader): RegisterControllerRecord {
  const m: RegisterControllerRecord = {
    controllerId: readInt32(r, "controllerId"),
    incarnationId: readUuid(r, "incarnationId"),
    zkMigrationReady: readBool(r, "zkMigrationReady"),
    endPoints: readRegisterControllerRecordControllerEndpointList(
      r,
      readCount(r, "endPoints", COMPACT, 7),
    ),
    features: readRegisterControllerRecordControllerFeatureList(
      r,
      readCount(r, "features", COMPACT, 6),
    ),
  };
  readTags(r, m);
  return m;
}

function writeRegisterControllerRecordControllerEndpointList(
  w: Writer,
  list: readonly RegisterControllerRecordControllerEndpointInit[] | null,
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

function writeRegisterControllerRecordControllerFeatureList(
  w: Writer,
  list: readonly RegisterControllerRecordControllerFeatureInit[] | null,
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

function writeRegisterControllerRecord(w: Writer, m: RegisterControllerRecordInit): void {
  const {
    controllerId,
    incarnationId,
    zkMigrationReady,
    endPoints,
    features,
    unknownTaggedFields,
  } = m;
  let p = w.reserve(21);
  p = putInt32(w, p, "controllerId", controllerId);
  p = putUuid(w, p, "incarnationId", incarnationId);
  putBool(w, p, "zkMigrationReady", zkMigrationReady);
  writeRegisterControllerRecordControllerEndpointList(
    w,
    endPoints,
    writeCount(w, "endPoints", endPoints, COMPACT),
  );
  writeRegisterControllerRecordControllerFeatureList(
    w,
    features,
    writeCount(w, "features", features, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

const registerControllerRecordControllerEndpointShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "host", type: "string", versions: [0, 32767] },
    { name: "port", type: "uint16", versions: [0, 32767] },
    { name: "securityProtocol", type: "int16", versions: [0, 32767] },
  ],
};

const registerControllerRecordControllerFeatureShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "minSupportedVersion", type: "int16", versions: [0, 32767] },
    { name: "maxSupportedVersion", type: "int16", versions: [0, 32767] },
  ],
};

/** Describes RegisterControllerRecord for `formatJson` and `parseJson`. */
export const registerControllerRecordShape: Shape<RegisterControllerRecord> = {
  name: "RegisterControllerRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "controllerId", type: "int32", versions: [0, 32767] },
    { name: "incarnationId", type: "uuid", versions: [0, 32767] },
    { name: "zkMigrationReady", type: "bool", versions: [0, 32767] },
    {
      name: "endPoints",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: registerControllerRecordControllerEndpointShape,
    },
    {
      name: "features",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: registerControllerRecordControllerFeatureShape,
    },
  ],
};
