// Generated from schemas/metadata/RegisterControllerRecord.json. Do not edit.

/**
 * RegisterControllerRecord (metadata, key 27), versions 0.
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
 * Decodes the body of a RegisterControllerRecord.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after frame version, api key and version.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a RegisterControllerRecord into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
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

/** Both directions of RegisterControllerRecord, for registries. */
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
  write: writeRegisterControllerRecord,
};

/** Part of RegisterControllerRecord, versions 0. */
export interface RegisterControllerRecordControllerEndpoint {
  /**
   * string, versions 0+.
   *
   * @generated from RegisterControllerRecord.json ControllerEndpoint.Name
   */
  name: string;
  /**
   * string, versions 0+.
   *
   * @generated from RegisterControllerRecord.json ControllerEndpoint.Host
   */
  host: string;
  /**
   * uint16, versions 0+.
   *
   * @generated from RegisterControllerRecord.json ControllerEndpoint.Port
   */
  port: number;
  /**
   * int16, versions 0+.
   *
   * @generated from RegisterControllerRecord.json ControllerEndpoint.SecurityProtocol
   */
  securityProtocol: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for RegisterControllerRecordControllerEndpoint; fields with a default may be left out.
 */
export interface RegisterControllerRecordControllerEndpointInit {
  /** See {@linkcode RegisterControllerRecordControllerEndpoint.name}. */
  name: string;
  /** See {@linkcode RegisterControllerRecordControllerEndpoint.host}. */
  host: string;
  /** See {@linkcode RegisterControllerRecordControllerEndpoint.port}. */
  port: number;
  /** See {@linkcode RegisterControllerRecordControllerEndpoint.securityProtocol}. */
  securityProtocol: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of RegisterControllerRecord, versions 0. */
export interface RegisterControllerRecordControllerFeature {
  /**
   * string, versions 0+.
   *
   * @generated from RegisterControllerRecord.json ControllerFeature.Name
   */
  name: string;
  /**
   * int16, versions 0+.
   *
   * @generated from RegisterControllerRecord.json ControllerFeature.MinSupportedVersion
   */
  minSupportedVersion: number;
  /**
   * int16, versions 0+.
   *
   * @generated from RegisterControllerRecord.json ControllerFeature.MaxSupportedVersion
   */
  maxSupportedVersion: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for RegisterControllerRecordControllerFeature; fields with a default may be left out.
 */
export interface RegisterControllerRecordControllerFeatureInit {
  /** See {@linkcode RegisterControllerRecordControllerFeature.name}. */
  name: string;
  /** See {@linkcode RegisterControllerRecordControllerFeature.minSupportedVersion}. */
  minSupportedVersion: number;
  /** See {@linkcode RegisterControllerRecordControllerFeature.maxSupportedVersion}. */
  maxSupportedVersion: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** RegisterControllerRecord: a record, key 27, versions 0, flexible versions 0+. */
export interface RegisterControllerRecord {
  /**
   * int32, versions 0+.
   *
   * @generated from RegisterControllerRecord.json ControllerId
   */
  controllerId: number;
  /**
   * uuid, versions 0+.
   *
   * @generated from RegisterControllerRecord.json IncarnationId
   */
  incarnationId: string;
  /**
   * bool, versions 0+.
   *
   * @generated from RegisterControllerRecord.json ZkMigrationReady
   */
  zkMigrationReady: boolean;
  /**
   * []ControllerEndpoint, versions 0+.
   *
   * @generated from RegisterControllerRecord.json EndPoints
   */
  endPoints: readonly RegisterControllerRecordControllerEndpoint[];
  /**
   * []ControllerFeature, versions 0+.
   *
   * @generated from RegisterControllerRecord.json Features
   */
  features: readonly RegisterControllerRecordControllerFeature[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for RegisterControllerRecord; fields with a default may be left out. */
export interface RegisterControllerRecordInit {
  /** See {@linkcode RegisterControllerRecord.controllerId}. */
  controllerId: number;
  /** See {@linkcode RegisterControllerRecord.incarnationId}. */
  incarnationId: string;
  /** See {@linkcode RegisterControllerRecord.zkMigrationReady}. */
  zkMigrationReady: boolean;
  /** See {@linkcode RegisterControllerRecord.endPoints}. */
  endPoints: readonly RegisterControllerRecordControllerEndpointInit[];
  /** See {@linkcode RegisterControllerRecord.features}. */
  features: readonly RegisterControllerRecordControllerFeatureInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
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
    w.intoElement(i, m);
    const { name, host, port, securityProtocol, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeString(w, "host", host, COMPACT);
    const atPort = w.reserve(4);
    putUint16(w, atPort, "port", port);
    putInt16(w, atPort + 2, "securityProtocol", securityProtocol);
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
    w.intoElement(i, m);
    const { name, minSupportedVersion, maxSupportedVersion, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    const atMinSupportedVersion = w.reserve(4);
    putInt16(w, atMinSupportedVersion, "minSupportedVersion", minSupportedVersion);
    putInt16(w, atMinSupportedVersion + 2, "maxSupportedVersion", maxSupportedVersion);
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
  const atControllerId = w.reserve(21);
  putInt32(w, atControllerId, "controllerId", controllerId);
  putUuid(w, atControllerId + 4, "incarnationId", incarnationId);
  putBool(w, atControllerId + 20, "zkMigrationReady", zkMigrationReady);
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

/** The shape of RegisterControllerRecord. */
export const registerControllerRecordShape: Shape = {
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
