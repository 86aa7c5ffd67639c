// Generated from schemas/clients/AddRaftVoter{Request,Response}.json. Do not edit.

/**
 * AddRaftVoter (API, key 80), versions 0-1.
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
  putInt16,
  putInt32,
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
  requireDefault,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeBool,
  writeCount,
  writeNullableString,
  type Writer,
  writeString,
  writeUint16,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes the body of an AddRaftVoter request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 1.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 1.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeAddRaftVoterRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AddRaftVoterRequest {
  return runDecode("AddRaftVoterRequest", 0, 1, readAddRaftVoterRequest, body, version, options);
}

/**
 * Encodes the body of an AddRaftVoter request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 1.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeAddRaftVoterRequest(
  message: AddRaftVoterRequestInit,
  version: number,
): Bytes {
  return runEncode("AddRaftVoterRequest", 0, 1, writeAddRaftVoterRequest, message, version);
}

/** Both directions of AddRaftVoterRequest, for registries. */
export const AddRaftVoterRequestCodec: MessageCodec<
  AddRaftVoterRequest,
  AddRaftVoterRequestInit
> = {
  name: "AddRaftVoterRequest",
  type: "request",
  module: "clients",
  apiKey: 80,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeAddRaftVoterRequest,
  encode: encodeAddRaftVoterRequest,
  write: writeAddRaftVoterRequest,
};

/** Part of AddRaftVoterRequest, versions 0-1. */
export interface AddRaftVoterRequestListener {
  /**
   * string, versions 0+.
   *
   * @generated from AddRaftVoterRequest.json Listener.Name
   */
  name: string;
  /**
   * string, versions 0+.
   *
   * @generated from AddRaftVoterRequest.json Listener.Host
   */
  host: string;
  /**
   * uint16, versions 0+.
   *
   * @generated from AddRaftVoterRequest.json Listener.Port
   */
  port: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for AddRaftVoterRequestListener; fields with a default may be left out.
 */
export interface AddRaftVoterRequestListenerInit {
  /** See {@linkcode AddRaftVoterRequestListener.name}. */
  name: string;
  /** See {@linkcode AddRaftVoterRequestListener.host}. */
  host: string;
  /** See {@linkcode AddRaftVoterRequestListener.port}. */
  port: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** AddRaftVoterRequest: a request, key 80, versions 0-1, flexible versions 0+. */
export interface AddRaftVoterRequest {
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from AddRaftVoterRequest.json ClusterId
   */
  clusterId: string | null;
  /**
   * int32, versions 0+.
   *
   * @generated from AddRaftVoterRequest.json TimeoutMs
   */
  timeoutMs: number;
  /**
   * int32, versions 0+.
   *
   * @generated from AddRaftVoterRequest.json VoterId
   */
  voterId: number;
  /**
   * uuid, versions 0+.
   *
   * @generated from AddRaftVoterRequest.json VoterDirectoryId
   */
  voterDirectoryId: string;
  /**
   * []Listener, versions 0+.
   *
   * @generated from AddRaftVoterRequest.json Listeners
   */
  listeners: readonly AddRaftVoterRequestListener[];
  /**
   * bool, versions 1+, default true.
   *
   * @generated from AddRaftVoterRequest.json AckWhenCommitted
   */
  ackWhenCommitted: boolean;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for AddRaftVoterRequest; fields with a default may be left out. */
export interface AddRaftVoterRequestInit {
  /** See {@linkcode AddRaftVoterRequest.clusterId}. */
  clusterId: string | null;
  /** See {@linkcode AddRaftVoterRequest.timeoutMs}. */
  timeoutMs: number;
  /** See {@linkcode AddRaftVoterRequest.voterId}. */
  voterId: number;
  /** See {@linkcode AddRaftVoterRequest.voterDirectoryId}. */
  voterDirectoryId: string;
  /** See {@linkcode AddRaftVoterRequest.listeners}. */
  listeners: readonly AddRaftVoterRequestListenerInit[];
  /** See {@linkcode AddRaftVoterRequest.ackWhenCommitted}. */
  ackWhenCommitted?: boolean | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAddRaftVoterRequestListenerList(
  r: Reader,
  n: number,
): readonly AddRaftVoterRequestListener[] {
  const list = allocateList<AddRaftVoterRequestListener>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AddRaftVoterRequestListener = {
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

function readAddRaftVoterRequest(r: Reader, version: number): AddRaftVoterRequest {
  const m: AddRaftVoterRequest = {
    clusterId: readNullableString(r, "clusterId", COMPACT, decodeCachedText),
    timeoutMs: readInt32(r, "timeoutMs"),
    voterId: readInt32(r, "voterId"),
    voterDirectoryId: readUuid(r, "voterDirectoryId"),
    listeners: readAddRaftVoterRequestListenerList(r, readCount(r, "listeners", COMPACT, 5)),
    ackWhenCommitted: version >= 1 ? readBool(r, "ackWhenCommitted") : true,
  };
  readTags(r, m);
  return m;
}

function writeAddRaftVoterRequestListenerList(
  w: Writer,
  list: readonly AddRaftVoterRequestListenerInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { name, host, port, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeString(w, "host", host, COMPACT);
    writeUint16(w, "port", port);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAddRaftVoterRequest(w: Writer, m: AddRaftVoterRequestInit, version: number): void {
  const {
    clusterId,
    timeoutMs,
    voterId,
    voterDirectoryId,
    listeners,
    ackWhenCommitted = true,
    unknownTaggedFields,
  } = m;
  writeNullableString(w, "clusterId", clusterId, COMPACT);
  const atTimeoutMs = w.reserve(24);
  putInt32(w, atTimeoutMs, "timeoutMs", timeoutMs);
  putInt32(w, atTimeoutMs + 4, "voterId", voterId);
  putUuid(w, atTimeoutMs + 8, "voterDirectoryId", voterDirectoryId);
  writeAddRaftVoterRequestListenerList(
    w,
    listeners,
    writeCount(w, "listeners", listeners, COMPACT),
  );
  if (version >= 1) writeBool(w, "ackWhenCommitted", ackWhenCommitted);
  else requireDefault(w, "ackWhenCommitted", ackWhenCommitted === true, "1+");
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes the body of an AddRaftVoter response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 1.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 1.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeAddRaftVoterResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AddRaftVoterResponse {
  return runDecode("AddRaftVoterResponse", 0, 1, readAddRaftVoterResponse, body, version, options);
}

/**
 * Encodes the body of an AddRaftVoter response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 1.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeAddRaftVoterResponse(
  message: AddRaftVoterResponseInit,
  version: number,
): Bytes {
  return runEncode("AddRaftVoterResponse", 0, 1, writeAddRaftVoterResponse, message, version);
}

/** Both directions of AddRaftVoterResponse, for registries. */
export const AddRaftVoterResponseCodec: MessageCodec<
  AddRaftVoterResponse,
  AddRaftVoterResponseInit
> = {
  name: "AddRaftVoterResponse",
  type: "response",
  module: "clients",
  apiKey: 80,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeAddRaftVoterResponse,
  encode: encodeAddRaftVoterResponse,
  write: writeAddRaftVoterResponse,
};

/** AddRaftVoterResponse: a response, key 80, versions 0-1, flexible versions 0+. */
export interface AddRaftVoterResponse {
  /**
   * int32, versions 0+.
   *
   * @generated from AddRaftVoterResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * int16, versions 0+.
   *
   * @generated from AddRaftVoterResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * string, versions 0+, nullable 0+, ignorable.
   *
   * @generated from AddRaftVoterResponse.json ErrorMessage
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

/** What encoders take for AddRaftVoterResponse; fields with a default may be left out. */
export interface AddRaftVoterResponseInit {
  /** See {@linkcode AddRaftVoterResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode AddRaftVoterResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode AddRaftVoterResponse.errorMessage}. */
  errorMessage: string | null;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAddRaftVoterResponse(r: Reader): AddRaftVoterResponse {
  const m: AddRaftVoterResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
  };
  readTags(r, m);
  return m;
}

function writeAddRaftVoterResponse(w: Writer, m: AddRaftVoterResponseInit): void {
  const { throttleTimeMs, errorCode, errorMessage, unknownTaggedFields } = m;
  const atThrottleTimeMs = w.reserve(6);
  putInt32(w, atThrottleTimeMs, "throttleTimeMs", throttleTimeMs);
  putInt16(w, atThrottleTimeMs + 4, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, COMPACT);
  writeUnknownTags(w, unknownTaggedFields);
}

/** The client's half of AddRaftVoter. */
export const AddRaftVoter: Api<AddRaftVoterRequestInit, AddRaftVoterResponse> = {
  name: "AddRaftVoter",
  key: 80,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  throttlesFrom: 0,
  encodeRequest: encodeAddRaftVoterRequest,
  decodeResponse: decodeAddRaftVoterResponse,
};

/** The broker's half of AddRaftVoter. */
export const AddRaftVoterServer: ServerApi<AddRaftVoterRequest, AddRaftVoterResponseInit> = {
  name: "AddRaftVoter",
  key: 80,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decodeRequest: decodeAddRaftVoterRequest,
  encodeResponse: encodeAddRaftVoterResponse,
};

const addRaftVoterRequestListenerShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "host", type: "string", versions: [0, 32767] },
    { name: "port", type: "uint16", versions: [0, 32767] },
  ],
};

/** The shape of AddRaftVoterRequest. */
export const addRaftVoterRequestShape: Shape = {
  name: "AddRaftVoterRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "clusterId", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "timeoutMs", type: "int32", versions: [0, 32767] },
    { name: "voterId", type: "int32", versions: [0, 32767] },
    { name: "voterDirectoryId", type: "uuid", versions: [0, 32767] },
    {
      name: "listeners",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: addRaftVoterRequestListenerShape,
    },
    { name: "ackWhenCommitted", type: "bool", versions: [1, 32767], default: true },
  ],
};

/** The shape of AddRaftVoterResponse. */
export const addRaftVoterResponseShape: Shape = {
  name: "AddRaftVoterResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      ignorable: true,
    },
  ],
};
