// Generated from schemas/clients/UpdateRaftVoter{Request,Response}.json. Do not edit.

/**
 * The UpdateRaftVoter API (key 82), versions 0.
 *
 * @module
 */
import {
  allocateList,
  type Api,
  type Bytes,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  endTag,
  hasNoTags,
  type InvalidText,
  isStruct,
  type Key,
  type MessageCodec,
  putInt16,
  putInt32,
  putUuid,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readNullableString,
  readString,
  readTags,
  readUint16,
  readUuid,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  startTag,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32,
  writeNullableString,
  type Writer,
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeUint16,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an UpdateRaftVoterRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeUpdateRaftVoterRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): UpdateRaftVoterRequest {
  return runDecode(
    "UpdateRaftVoterRequest",
    0,
    0,
    readUpdateRaftVoterRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an UpdateRaftVoterRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeUpdateRaftVoterRequest(
  message: UpdateRaftVoterRequestInit,
  version: number,
): Bytes {
  return runEncode("UpdateRaftVoterRequest", 0, 0, writeUpdateRaftVoterRequest, message, version);
}

/** The codec of UpdateRaftVoterRequest, for registries, `encodeInto` and tracing. */
export const UpdateRaftVoterRequestCodec: MessageCodec<
  UpdateRaftVoterRequest,
  UpdateRaftVoterRequestInit
> = {
  name: "UpdateRaftVoterRequest",
  type: "request",
  module: "clients",
  apiKey: 82,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeUpdateRaftVoterRequest,
  encode: encodeUpdateRaftVoterRequest,
  write: writeUpdateRaftVoterRequest,
};

/** A struct in UpdateRaftVoterRequest, versions 0. */
export interface UpdateRaftVoterRequestListener {
  /**
   * Type string, versions 0+.
   *
   * @generated from UpdateRaftVoterRequest.json Listener.Name
   */
  name: string;
  /**
   * Type string, versions 0+.
   *
   * @generated from UpdateRaftVoterRequest.json Listener.Host
   */
  host: string;
  /**
   * Type uint16, versions 0+.
   *
   * @generated from UpdateRaftVoterRequest.json Listener.Port
   */
  port: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding UpdateRaftVoterRequestListener. Omitted fields get their default value.
 */
export interface UpdateRaftVoterRequestListenerInit {
  /** See {@linkcode UpdateRaftVoterRequestListener.name}. */
  name: string;
  /** See {@linkcode UpdateRaftVoterRequestListener.host}. */
  host: string;
  /** See {@linkcode UpdateRaftVoterRequestListener.port}. */
  port: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in UpdateRaftVoterRequest, versions 0. */
export interface UpdateRaftVoterRequestKRaftVersionFeature {
  /**
   * Type int16, versions 0+.
   *
   * @generated from UpdateRaftVoterRequest.json KRaftVersionFeature.MinSupportedVersion
   */
  minSupportedVersion: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from UpdateRaftVoterRequest.json KRaftVersionFeature.MaxSupportedVersion
   */
  maxSupportedVersion: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding UpdateRaftVoterRequestKRaftVersionFeature. Omitted fields get their default value.
 */
export interface UpdateRaftVoterRequestKRaftVersionFeatureInit {
  /** See {@linkcode UpdateRaftVoterRequestKRaftVersionFeature.minSupportedVersion}. */
  minSupportedVersion: number;
  /** See {@linkcode UpdateRaftVoterRequestKRaftVersionFeature.maxSupportedVersion}. */
  maxSupportedVersion: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A request with API key 82. Versions: 0. Flexible versions: 0+. */
export interface UpdateRaftVoterRequest {
  /**
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from UpdateRaftVoterRequest.json ClusterId
   */
  clusterId: string | null;
  /**
   * Type int32, versions 0+.
   *
   * @generated from UpdateRaftVoterRequest.json CurrentLeaderEpoch
   */
  currentLeaderEpoch: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from UpdateRaftVoterRequest.json VoterId
   */
  voterId: number;
  /**
   * Type uuid, versions 0+.
   *
   * @generated from UpdateRaftVoterRequest.json VoterDirectoryId
   */
  voterDirectoryId: string;
  /**
   * Type []Listener, versions 0+.
   *
   * @generated from UpdateRaftVoterRequest.json Listeners
   */
  listeners: readonly UpdateRaftVoterRequestListener[];
  /**
   * Type KRaftVersionFeature, versions 0+.
   *
   * @generated from UpdateRaftVoterRequest.json KRaftVersionFeature
   */
  kRaftVersionFeature: UpdateRaftVoterRequestKRaftVersionFeature;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/** The input for encoding UpdateRaftVoterRequest. Omitted fields get their default value. */
export interface UpdateRaftVoterRequestInit {
  /** See {@linkcode UpdateRaftVoterRequest.clusterId}. */
  clusterId: string | null;
  /** See {@linkcode UpdateRaftVoterRequest.currentLeaderEpoch}. */
  currentLeaderEpoch: number;
  /** See {@linkcode UpdateRaftVoterRequest.voterId}. */
  voterId: number;
  /** See {@linkcode UpdateRaftVoterRequest.voterDirectoryId}. */
  voterDirectoryId: string;
  /** See {@linkcode UpdateRaftVoterRequest.listeners}. */
  listeners: readonly UpdateRaftVoterRequestListenerInit[];
  /** See {@linkcode UpdateRaftVoterRequest.kRaftVersionFeature}. */
  kRaftVersionFeature: UpdateRaftVoterRequestKRaftVersionFeatureInit;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readUpdateRaftVoterRequestListenerList(
  r: Reader,
  n: number,
): readonly UpdateRaftVoterRequestListener[] {
  const list = allocateList<UpdateRaftVoterRequestListener>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: UpdateRaftVoterRequestListener = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      host: readString(r, "host", COMPACT, decodeCachedText),
      port: readUint16(r, "port"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readUpdateRaftVoterRequestKRaftVersionFeature(
  r: Reader,
  key: Key,
): UpdateRaftVoterRequestKRaftVersionFeature {
  r.down(key);
  const m: UpdateRaftVoterRequestKRaftVersionFeature = {
    minSupportedVersion: readInt16(r, "minSupportedVersion"),
    maxSupportedVersion: readInt16(r, "maxSupportedVersion"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readUpdateRaftVoterRequest(r: Reader): UpdateRaftVoterRequest {
  const m: UpdateRaftVoterRequest = {
    clusterId: readNullableString(r, "clusterId", COMPACT, decodeCachedText),
    currentLeaderEpoch: readInt32(r, "currentLeaderEpoch"),
    voterId: readInt32(r, "voterId"),
    voterDirectoryId: readUuid(r, "voterDirectoryId"),
    listeners: readUpdateRaftVoterRequestListenerList(r, readCount(r, "listeners", COMPACT, 5)),
    kRaftVersionFeature: readUpdateRaftVoterRequestKRaftVersionFeature(r, "kRaftVersionFeature"),
  };
  readTags(r, m);
  return m;
}

function writeUpdateRaftVoterRequestListenerList(
  w: Writer,
  list: readonly UpdateRaftVoterRequestListenerInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, host, port, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeString(w, "host", host, COMPACT);
    writeUint16(w, "port", port);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeUpdateRaftVoterRequestKRaftVersionFeature(
  w: Writer,
  key: Key,
  m: UpdateRaftVoterRequestKRaftVersionFeatureInit,
): void {
  w.enterStruct(key, m);
  const { minSupportedVersion, maxSupportedVersion, unknownTaggedFields } = m;
  const atMinSupportedVersion = w.reserve(4);
  putInt16(w, atMinSupportedVersion, "minSupportedVersion", minSupportedVersion);
  putInt16(w, atMinSupportedVersion + 2, "maxSupportedVersion", maxSupportedVersion);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeUpdateRaftVoterRequest(w: Writer, m: UpdateRaftVoterRequestInit): void {
  const {
    clusterId,
    currentLeaderEpoch,
    voterId,
    voterDirectoryId,
    listeners,
    kRaftVersionFeature,
    unknownTaggedFields,
  } = m;
  writeNullableString(w, "clusterId", clusterId, COMPACT);
  const atCurrentLeaderEpoch = w.reserve(24);
  putInt32(w, atCurrentLeaderEpoch, "currentLeaderEpoch", currentLeaderEpoch);
  putInt32(w, atCurrentLeaderEpoch + 4, "voterId", voterId);
  putUuid(w, atCurrentLeaderEpoch + 8, "voterDirectoryId", voterDirectoryId);
  writeUpdateRaftVoterRequestListenerList(
    w,
    listeners,
    writeCount(w, "listeners", listeners, COMPACT),
  );
  writeUpdateRaftVoterRequestKRaftVersionFeature(w, "kRaftVersionFeature", kRaftVersionFeature);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes an UpdateRaftVoterResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeUpdateRaftVoterResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): UpdateRaftVoterResponse {
  return runDecode(
    "UpdateRaftVoterResponse",
    0,
    0,
    readUpdateRaftVoterResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an UpdateRaftVoterResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeUpdateRaftVoterResponse(
  message: UpdateRaftVoterResponseInit,
  version: number,
): Bytes {
  return runEncode("UpdateRaftVoterResponse", 0, 0, writeUpdateRaftVoterResponse, message, version);
}

/** The codec of UpdateRaftVoterResponse, for registries, `encodeInto` and tracing. */
export const UpdateRaftVoterResponseCodec: MessageCodec<
  UpdateRaftVoterResponse,
  UpdateRaftVoterResponseInit
> = {
  name: "UpdateRaftVoterResponse",
  type: "response",
  module: "clients",
  apiKey: 82,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeUpdateRaftVoterResponse,
  encode: encodeUpdateRaftVoterResponse,
  write: writeUpdateRaftVoterResponse,
};

/** A struct in UpdateRaftVoterResponse, versions 0. */
export interface UpdateRaftVoterResponseCurrentLeader {
  /**
   * Type int32, versions 0+, default -1, entity type brokerId.
   *
   * @generated from UpdateRaftVoterResponse.json CurrentLeader.LeaderId
   */
  leaderId: number;
  /**
   * Type int32, versions 0+, default -1.
   *
   * @generated from UpdateRaftVoterResponse.json CurrentLeader.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * Type string, versions 0+.
   *
   * @generated from UpdateRaftVoterResponse.json CurrentLeader.Host
   */
  host: string;
  /**
   * Type int32, versions 0+.
   *
   * @generated from UpdateRaftVoterResponse.json CurrentLeader.Port
   */
  port: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding UpdateRaftVoterResponseCurrentLeader. Omitted fields get their default value.
 */
export interface UpdateRaftVoterResponseCurrentLeaderInit {
  /** See {@linkcode UpdateRaftVoterResponseCurrentLeader.leaderId}. */
  leaderId?: number | undefined;
  /** See {@linkcode UpdateRaftVoterResponseCurrentLeader.leaderEpoch}. */
  leaderEpoch?: number | undefined;
  /** See {@linkcode UpdateRaftVoterResponseCurrentLeader.host}. */
  host: string;
  /** See {@linkcode UpdateRaftVoterResponseCurrentLeader.port}. */
  port: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A response with API key 82. Versions: 0. Flexible versions: 0+. */
export interface UpdateRaftVoterResponse {
  /**
   * Type int32, versions 0+.
   *
   * @generated from UpdateRaftVoterResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from UpdateRaftVoterResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Type CurrentLeader, versions 0+, tag 0 in 0+.
   *
   * @generated from UpdateRaftVoterResponse.json CurrentLeader
   */
  currentLeader: UpdateRaftVoterResponseCurrentLeader;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/** The input for encoding UpdateRaftVoterResponse. Omitted fields get their default value. */
export interface UpdateRaftVoterResponseInit {
  /** See {@linkcode UpdateRaftVoterResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode UpdateRaftVoterResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode UpdateRaftVoterResponse.currentLeader}. */
  currentLeader?: UpdateRaftVoterResponseCurrentLeaderInit | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readUpdateRaftVoterResponseCurrentLeader(
  r: Reader,
  key: Key,
): UpdateRaftVoterResponseCurrentLeader {
  r.down(key);
  const m: UpdateRaftVoterResponseCurrentLeader = {
    leaderId: readInt32(r, "leaderId"),
    leaderEpoch: readInt32(r, "leaderEpoch"),
    host: readString(r, "host", COMPACT, decodeCachedText),
    port: readInt32(r, "port"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readUpdateRaftVoterResponseTag(
  r: Reader,
  m: UpdateRaftVoterResponse,
  tag: number,
): boolean {
  switch (tag) {
    case 0:
      m.currentLeader = readUpdateRaftVoterResponseCurrentLeader(r, "currentLeader");
      return true;
  }
  return false;
}

function readUpdateRaftVoterResponse(r: Reader): UpdateRaftVoterResponse {
  const m: UpdateRaftVoterResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    currentLeader: newUpdateRaftVoterResponseCurrentLeader(),
  };
  readTags(r, m, readUpdateRaftVoterResponseTag);
  return m;
}

function isDefaultUpdateRaftVoterResponseCurrentLeader(
  m: UpdateRaftVoterResponseCurrentLeaderInit | null,
): boolean {
  if (!isStruct(m)) return false;
  const { leaderId = -1, leaderEpoch = -1, host, port, unknownTaggedFields } = m;
  return leaderId === -1 &&
    leaderEpoch === -1 &&
    host === "" &&
    port === 0 &&
    hasNoTags(unknownTaggedFields);
}

function writeUpdateRaftVoterResponseCurrentLeader(
  w: Writer,
  key: Key,
  m: UpdateRaftVoterResponseCurrentLeaderInit,
): void {
  w.enterStruct(key, m);
  const { leaderId = -1, leaderEpoch = -1, host, port, unknownTaggedFields } = m;
  const atLeaderId = w.reserve(8);
  putInt32(w, atLeaderId, "leaderId", leaderId);
  putInt32(w, atLeaderId + 4, "leaderEpoch", leaderEpoch);
  writeString(w, "host", host, COMPACT);
  writeInt32(w, "port", port);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeUpdateRaftVoterResponse(w: Writer, m: UpdateRaftVoterResponseInit): void {
  const {
    throttleTimeMs,
    errorCode,
    currentLeader = newUpdateRaftVoterResponseCurrentLeader(),
    unknownTaggedFields,
  } = m;
  const atThrottleTimeMs = w.reserve(6);
  putInt32(w, atThrottleTimeMs, "throttleTimeMs", throttleTimeMs);
  putInt16(w, atThrottleTimeMs + 4, "errorCode", errorCode);
  const hasCurrentLeader = !isDefaultUpdateRaftVoterResponseCurrentLeader(currentLeader);
  let unknown = writeTagCount(w, unknownTaggedFields, hasCurrentLeader ? 1 : 0);
  unknown = writeTagsBefore(w, unknown, 0);
  if (hasCurrentLeader) {
    const p = startTag(w, 0);
    writeUpdateRaftVoterResponseCurrentLeader(w, "currentLeader", currentLeader);
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

function newUpdateRaftVoterResponseCurrentLeader(): UpdateRaftVoterResponseCurrentLeader {
  return {
    leaderId: -1,
    leaderEpoch: -1,
    host: "",
    port: 0,
  };
}

/** The UpdateRaftVoter API for clients: encodes requests and decodes responses. */
export const UpdateRaftVoter: Api<UpdateRaftVoterRequestInit, UpdateRaftVoterResponse> = {
  name: "UpdateRaftVoter",
  key: 82,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  encodeRequest: encodeUpdateRaftVoterRequest,
  decodeResponse: decodeUpdateRaftVoterResponse,
};

/** The UpdateRaftVoter API for servers: decodes requests and encodes responses. */
export const UpdateRaftVoterServer: ServerApi<
  UpdateRaftVoterRequest,
  UpdateRaftVoterResponseInit
> = {
  name: "UpdateRaftVoter",
  key: 82,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeUpdateRaftVoterRequest,
  encodeResponse: encodeUpdateRaftVoterResponse,
};

const updateRaftVoterRequestListenerShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], required: true },
    { name: "host", type: "string", versions: [0, 32767], required: true },
    { name: "port", type: "uint16", versions: [0, 32767], required: true },
  ],
};

const updateRaftVoterRequestKRaftVersionFeatureShape: StructShape = {
  fields: [
    { name: "minSupportedVersion", type: "int16", versions: [0, 32767], required: true },
    { name: "maxSupportedVersion", type: "int16", versions: [0, 32767], required: true },
  ],
};

/** Describes UpdateRaftVoterRequest for `formatJson` and `parseJson`. */
export const updateRaftVoterRequestShape: Shape = {
  name: "UpdateRaftVoterRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "clusterId",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      required: true,
    },
    { name: "currentLeaderEpoch", type: "int32", versions: [0, 32767], required: true },
    { name: "voterId", type: "int32", versions: [0, 32767], required: true },
    { name: "voterDirectoryId", type: "uuid", versions: [0, 32767], required: true },
    {
      name: "listeners",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: updateRaftVoterRequestListenerShape,
      required: true,
    },
    {
      name: "kRaftVersionFeature",
      type: "struct",
      versions: [0, 32767],
      struct: updateRaftVoterRequestKRaftVersionFeatureShape,
      required: true,
    },
  ],
};

const updateRaftVoterResponseCurrentLeaderShape: StructShape = {
  fields: [
    { name: "leaderId", type: "int32", versions: [0, 32767], default: -1 },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767], default: -1 },
    { name: "host", type: "string", versions: [0, 32767] },
    { name: "port", type: "int32", versions: [0, 32767] },
  ],
};

/** Describes UpdateRaftVoterResponse for `formatJson` and `parseJson`. */
export const updateRaftVoterResponseShape: Shape = {
  name: "UpdateRaftVoterResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "currentLeader",
      type: "struct",
      versions: [0, 32767],
      tagged: [0, 32767],
      struct: updateRaftVoterResponseCurrentLeaderShape,
    },
  ],
};
