// Generated from schemas/clients/ControllerRegistration{Request,Response}.json. Do not edit.

/**
 * ControllerRegistration (API, key 70), versions 0.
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
  readNullableString,
  readString,
  readTags,
  readUint16,
  readUuid,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes the body of a ControllerRegistration request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeControllerRegistrationRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ControllerRegistrationRequest {
  return runDecode(
    "ControllerRegistrationRequest",
    0,
    0,
    readControllerRegistrationRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a ControllerRegistration request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeControllerRegistrationRequest(
  message: ControllerRegistrationRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "ControllerRegistrationRequest",
    0,
    0,
    writeControllerRegistrationRequest,
    message,
    version,
  );
}

/** Both directions of ControllerRegistrationRequest, for registries. */
export const ControllerRegistrationRequestCodec: MessageCodec<
  ControllerRegistrationRequest,
  ControllerRegistrationRequestInit
> = {
  name: "ControllerRegistrationRequest",
  type: "request",
  module: "clients",
  apiKey: 70,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeControllerRegistrationRequest,
  encode: encodeControllerRegistrationRequest,
  write: writeControllerRegistrationRequest,
};

/** Part of ControllerRegistrationRequest, versions 0. */
export interface ControllerRegistrationRequestListener {
  /**
   * string, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json Listener.Name
   */
  name: string;
  /**
   * string, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json Listener.Host
   */
  host: string;
  /**
   * uint16, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json Listener.Port
   */
  port: number;
  /**
   * int16, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json Listener.SecurityProtocol
   */
  securityProtocol: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ControllerRegistrationRequestListener; fields with a default may be left out.
 */
export interface ControllerRegistrationRequestListenerInit {
  /** See {@linkcode ControllerRegistrationRequestListener.name}. */
  name: string;
  /** See {@linkcode ControllerRegistrationRequestListener.host}. */
  host: string;
  /** See {@linkcode ControllerRegistrationRequestListener.port}. */
  port: number;
  /** See {@linkcode ControllerRegistrationRequestListener.securityProtocol}. */
  securityProtocol: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ControllerRegistrationRequest, versions 0. */
export interface ControllerRegistrationRequestFeature {
  /**
   * string, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json Feature.Name
   */
  name: string;
  /**
   * int16, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json Feature.MinSupportedVersion
   */
  minSupportedVersion: number;
  /**
   * int16, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json Feature.MaxSupportedVersion
   */
  maxSupportedVersion: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ControllerRegistrationRequestFeature; fields with a default may be left out.
 */
export interface ControllerRegistrationRequestFeatureInit {
  /** See {@linkcode ControllerRegistrationRequestFeature.name}. */
  name: string;
  /** See {@linkcode ControllerRegistrationRequestFeature.minSupportedVersion}. */
  minSupportedVersion: number;
  /** See {@linkcode ControllerRegistrationRequestFeature.maxSupportedVersion}. */
  maxSupportedVersion: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** ControllerRegistrationRequest: a request, key 70, versions 0, flexible versions 0+. */
export interface ControllerRegistrationRequest {
  /**
   * int32, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json ControllerId
   */
  controllerId: number;
  /**
   * uuid, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json IncarnationId
   */
  incarnationId: string;
  /**
   * bool, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json ZkMigrationReady
   */
  zkMigrationReady: boolean;
  /**
   * []Listener, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json Listeners
   */
  listeners: readonly ControllerRegistrationRequestListener[];
  /**
   * []Feature, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json Features
   */
  features: readonly ControllerRegistrationRequestFeature[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/**
 * What encoders take for ControllerRegistrationRequest; fields with a default may be left out.
 */
export interface ControllerRegistrationRequestInit {
  /** See {@linkcode ControllerRegistrationRequest.controllerId}. */
  controllerId: number;
  /** See {@linkcode ControllerRegistrationRequest.incarnationId}. */
  incarnationId: string;
  /** See {@linkcode ControllerRegistrationRequest.zkMigrationReady}. */
  zkMigrationReady: boolean;
  /** See {@linkcode ControllerRegistrationRequest.listeners}. */
  listeners: readonly ControllerRegistrationRequestListenerInit[];
  /** See {@linkcode ControllerRegistrationRequest.features}. */
  features: readonly ControllerRegistrationRequestFeatureInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readControllerRegistrationRequestListenerList(
  r: Reader,
  n: number,
): readonly ControllerRegistrationRequestListener[] {
  const list = allocateList<ControllerRegistrationRequestListener>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ControllerRegistrationRequestListener = {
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

function readControllerRegistrationRequestFeatureList(
  r: Reader,
  n: number,
): readonly ControllerRegistrationRequestFeature[] {
  const list = allocateList<ControllerRegistrationRequestFeature>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ControllerRegistrationRequestFeature = {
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

function readControllerRegistrationRequest(r: Reader): ControllerRegistrationRequest {
  const m: ControllerRegistrationRequest = {
    controllerId: readInt32(r, "controllerId"),
    incarnationId: readUuid(r, "incarnationId"),
    zkMigrationReady: readBool(r, "zkMigrationReady"),
    listeners: readControllerRegistrationRequestListenerList(
      r,
      readCount(r, "listeners", COMPACT, 7),
    ),
    features: readControllerRegistrationRequestFeatureList(r, readCount(r, "features", COMPACT, 6)),
  };
  readTags(r, m);
  return m;
}

function writeControllerRegistrationRequestListenerList(
  w: Writer,
  list: readonly ControllerRegistrationRequestListenerInit[] | null,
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

function writeControllerRegistrationRequestFeatureList(
  w: Writer,
  list: readonly ControllerRegistrationRequestFeatureInit[] | null,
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

function writeControllerRegistrationRequest(w: Writer, m: ControllerRegistrationRequestInit): void {
  const {
    controllerId,
    incarnationId,
    zkMigrationReady,
    listeners,
    features,
    unknownTaggedFields,
  } = m;
  const atControllerId = w.reserve(21);
  putInt32(w, atControllerId, "controllerId", controllerId);
  putUuid(w, atControllerId + 4, "incarnationId", incarnationId);
  putBool(w, atControllerId + 20, "zkMigrationReady", zkMigrationReady);
  writeControllerRegistrationRequestListenerList(
    w,
    listeners,
    writeCount(w, "listeners", listeners, COMPACT),
  );
  writeControllerRegistrationRequestFeatureList(
    w,
    features,
    writeCount(w, "features", features, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes the body of a ControllerRegistration response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeControllerRegistrationResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ControllerRegistrationResponse {
  return runDecode(
    "ControllerRegistrationResponse",
    0,
    0,
    readControllerRegistrationResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a ControllerRegistration response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeControllerRegistrationResponse(
  message: ControllerRegistrationResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "ControllerRegistrationResponse",
    0,
    0,
    writeControllerRegistrationResponse,
    message,
    version,
  );
}

/** Both directions of ControllerRegistrationResponse, for registries. */
export const ControllerRegistrationResponseCodec: MessageCodec<
  ControllerRegistrationResponse,
  ControllerRegistrationResponseInit
> = {
  name: "ControllerRegistrationResponse",
  type: "response",
  module: "clients",
  apiKey: 70,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeControllerRegistrationResponse,
  encode: encodeControllerRegistrationResponse,
  write: writeControllerRegistrationResponse,
};

/** ControllerRegistrationResponse: a response, key 70, versions 0, flexible versions 0+. */
export interface ControllerRegistrationResponse {
  /**
   * int32, versions 0+.
   *
   * @generated from ControllerRegistrationResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * int16, versions 0+.
   *
   * @generated from ControllerRegistrationResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from ControllerRegistrationResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/**
 * What encoders take for ControllerRegistrationResponse; fields with a default may be left out.
 */
export interface ControllerRegistrationResponseInit {
  /** See {@linkcode ControllerRegistrationResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode ControllerRegistrationResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode ControllerRegistrationResponse.errorMessage}. */
  errorMessage: string | null;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readControllerRegistrationResponse(r: Reader): ControllerRegistrationResponse {
  const m: ControllerRegistrationResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
  };
  readTags(r, m);
  return m;
}

function writeControllerRegistrationResponse(
  w: Writer,
  m: ControllerRegistrationResponseInit,
): void {
  const { throttleTimeMs, errorCode, errorMessage, unknownTaggedFields } = m;
  const atThrottleTimeMs = w.reserve(6);
  putInt32(w, atThrottleTimeMs, "throttleTimeMs", throttleTimeMs);
  putInt16(w, atThrottleTimeMs + 4, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, COMPACT);
  writeUnknownTags(w, unknownTaggedFields);
}

/** The client's half of ControllerRegistration. */
export const ControllerRegistration: Api<
  ControllerRegistrationRequestInit,
  ControllerRegistrationResponse
> = {
  name: "ControllerRegistration",
  key: 70,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  encodeRequest: encodeControllerRegistrationRequest,
  decodeResponse: decodeControllerRegistrationResponse,
};

/** The broker's half of ControllerRegistration. */
export const ControllerRegistrationServer: ServerApi<
  ControllerRegistrationRequest,
  ControllerRegistrationResponseInit
> = {
  name: "ControllerRegistration",
  key: 70,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeControllerRegistrationRequest,
  encodeResponse: encodeControllerRegistrationResponse,
};

const controllerRegistrationRequestListenerShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "host", type: "string", versions: [0, 32767] },
    { name: "port", type: "uint16", versions: [0, 32767] },
    { name: "securityProtocol", type: "int16", versions: [0, 32767] },
  ],
};

const controllerRegistrationRequestFeatureShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "minSupportedVersion", type: "int16", versions: [0, 32767] },
    { name: "maxSupportedVersion", type: "int16", versions: [0, 32767] },
  ],
};

/** The shape of ControllerRegistrationRequest. */
export const controllerRegistrationRequestShape: Shape = {
  name: "ControllerRegistrationRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "controllerId", type: "int32", versions: [0, 32767] },
    { name: "incarnationId", type: "uuid", versions: [0, 32767] },
    { name: "zkMigrationReady", type: "bool", versions: [0, 32767] },
    {
      name: "listeners",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: controllerRegistrationRequestListenerShape,
    },
    {
      name: "features",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: controllerRegistrationRequestFeatureShape,
    },
  ],
};

/** The shape of ControllerRegistrationResponse. */
export const controllerRegistrationResponseShape: Shape = {
  name: "ControllerRegistrationResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
  ],
};
