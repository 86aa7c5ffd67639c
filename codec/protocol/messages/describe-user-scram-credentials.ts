// Generated from schemas/clients/DescribeUserScramCredentials{Request,Response}.json. Do not edit.

/**
 * DescribeUserScramCredentials (API, key 50), versions 0.
 *
 * @module
 */
import {
  allocateList,
  type Api,
  type Bytes,
  COMPACT,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  orNull,
  putInt16,
  putInt32,
  putInt8,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt8,
  readNullableCount,
  readNullableString,
  readString,
  readTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt16,
  writeNullableCount,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes the body of a DescribeUserScramCredentials request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeDescribeUserScramCredentialsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeUserScramCredentialsRequest {
  return runDecode(
    "DescribeUserScramCredentialsRequest",
    0,
    0,
    readDescribeUserScramCredentialsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a DescribeUserScramCredentials request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeDescribeUserScramCredentialsRequest(
  message: DescribeUserScramCredentialsRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "DescribeUserScramCredentialsRequest",
    0,
    0,
    writeDescribeUserScramCredentialsRequest,
    message,
    version,
  );
}

/** Both directions of DescribeUserScramCredentialsRequest, for registries. */
export const DescribeUserScramCredentialsRequestCodec: MessageCodec<
  DescribeUserScramCredentialsRequest,
  DescribeUserScramCredentialsRequestInit
> = {
  name: "DescribeUserScramCredentialsRequest",
  type: "request",
  module: "clients",
  apiKey: 50,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeDescribeUserScramCredentialsRequest,
  encode: encodeDescribeUserScramCredentialsRequest,
  write: writeDescribeUserScramCredentialsRequest,
};

/** Part of DescribeUserScramCredentialsRequest, versions 0. */
export interface DescribeUserScramCredentialsRequestUserName {
  /**
   * string, versions 0+.
   *
   * @generated from DescribeUserScramCredentialsRequest.json UserName.Name
   */
  name: string;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for DescribeUserScramCredentialsRequestUserName; fields with a default may be left out.
 */
export interface DescribeUserScramCredentialsRequestUserNameInit {
  /** See {@linkcode DescribeUserScramCredentialsRequestUserName.name}. */
  name: string;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * DescribeUserScramCredentialsRequest: a request, key 50, versions 0, flexible versions 0+.
 */
export interface DescribeUserScramCredentialsRequest {
  /**
   * []UserName, versions 0+, nullable 0+.
   *
   * @generated from DescribeUserScramCredentialsRequest.json Users
   */
  users: readonly DescribeUserScramCredentialsRequestUserName[] | null;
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
 * What encoders take for DescribeUserScramCredentialsRequest; fields with a default may be left out.
 */
export interface DescribeUserScramCredentialsRequestInit {
  /** See {@linkcode DescribeUserScramCredentialsRequest.users}. */
  users: readonly DescribeUserScramCredentialsRequestUserNameInit[] | null;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeUserScramCredentialsRequestUserNameList(
  r: Reader,
  n: number,
): readonly DescribeUserScramCredentialsRequestUserName[] {
  const list = allocateList<DescribeUserScramCredentialsRequestUserName>(r, n, 40);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeUserScramCredentialsRequestUserName = {
      name: readString(r, "name", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeUserScramCredentialsRequest(r: Reader): DescribeUserScramCredentialsRequest {
  const m: DescribeUserScramCredentialsRequest = {
    users: orNull(
      readNullableCount(r, "users", COMPACT, 2),
      (n) => readDescribeUserScramCredentialsRequestUserNameList(r, n),
    ),
  };
  readTags(r, m);
  return m;
}

function writeDescribeUserScramCredentialsRequestUserNameList(
  w: Writer,
  list: readonly DescribeUserScramCredentialsRequestUserNameInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { name, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeUserScramCredentialsRequest(
  w: Writer,
  m: DescribeUserScramCredentialsRequestInit,
): void {
  const { users, unknownTaggedFields } = m;
  writeDescribeUserScramCredentialsRequestUserNameList(
    w,
    users,
    writeNullableCount(w, "users", users, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes the body of a DescribeUserScramCredentials response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeDescribeUserScramCredentialsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeUserScramCredentialsResponse {
  return runDecode(
    "DescribeUserScramCredentialsResponse",
    0,
    0,
    readDescribeUserScramCredentialsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a DescribeUserScramCredentials response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeDescribeUserScramCredentialsResponse(
  message: DescribeUserScramCredentialsResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "DescribeUserScramCredentialsResponse",
    0,
    0,
    writeDescribeUserScramCredentialsResponse,
    message,
    version,
  );
}

/** Both directions of DescribeUserScramCredentialsResponse, for registries. */
export const DescribeUserScramCredentialsResponseCodec: MessageCodec<
  DescribeUserScramCredentialsResponse,
  DescribeUserScramCredentialsResponseInit
> = {
  name: "DescribeUserScramCredentialsResponse",
  type: "response",
  module: "clients",
  apiKey: 50,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeDescribeUserScramCredentialsResponse,
  encode: encodeDescribeUserScramCredentialsResponse,
  write: writeDescribeUserScramCredentialsResponse,
};

/** Part of DescribeUserScramCredentialsResponse, versions 0. */
export interface DescribeUserScramCredentialsResponseCredentialInfo {
  /**
   * int8, versions 0+.
   *
   * @generated from DescribeUserScramCredentialsResponse.json CredentialInfo.Mechanism
   */
  mechanism: number;
  /**
   * int32, versions 0+.
   *
   * @generated from DescribeUserScramCredentialsResponse.json CredentialInfo.Iterations
   */
  iterations: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for DescribeUserScramCredentialsResponseCredentialInfo; fields with a default may be left out.
 */
export interface DescribeUserScramCredentialsResponseCredentialInfoInit {
  /** See {@linkcode DescribeUserScramCredentialsResponseCredentialInfo.mechanism}. */
  mechanism: number;
  /** See {@linkcode DescribeUserScramCredentialsResponseCredentialInfo.iterations}. */
  iterations: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of DescribeUserScramCredentialsResponse, versions 0. */
export interface DescribeUserScramCredentialsResponseResult {
  /**
   * string, versions 0+.
   *
   * @generated from DescribeUserScramCredentialsResponse.json DescribeUserScramCredentialsResult.User
   */
  user: string;
  /**
   * int16, versions 0+.
   *
   * @generated from DescribeUserScramCredentialsResponse.json DescribeUserScramCredentialsResult.ErrorCode
   */
  errorCode: number;
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from DescribeUserScramCredentialsResponse.json DescribeUserScramCredentialsResult.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * []CredentialInfo, versions 0+.
   *
   * @generated from DescribeUserScramCredentialsResponse.json DescribeUserScramCredentialsResult.CredentialInfos
   */
  credentialInfos: readonly DescribeUserScramCredentialsResponseCredentialInfo[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for DescribeUserScramCredentialsResponseResult; fields with a default may be left out.
 */
export interface DescribeUserScramCredentialsResponseResultInit {
  /** See {@linkcode DescribeUserScramCredentialsResponseResult.user}. */
  user: string;
  /** See {@linkcode DescribeUserScramCredentialsResponseResult.errorCode}. */
  errorCode: number;
  /** See {@linkcode DescribeUserScramCredentialsResponseResult.errorMessage}. */
  errorMessage: string | null;
  /** See {@linkcode DescribeUserScramCredentialsResponseResult.credentialInfos}. */
  credentialInfos: readonly DescribeUserScramCredentialsResponseCredentialInfoInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * DescribeUserScramCredentialsResponse: a response, key 50, versions 0, flexible versions 0+.
 */
export interface DescribeUserScramCredentialsResponse {
  /**
   * int32, versions 0+.
   *
   * @generated from DescribeUserScramCredentialsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * int16, versions 0+.
   *
   * @generated from DescribeUserScramCredentialsResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from DescribeUserScramCredentialsResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * []DescribeUserScramCredentialsResult, versions 0+.
   *
   * @generated from DescribeUserScramCredentialsResponse.json Results
   */
  results: readonly DescribeUserScramCredentialsResponseResult[];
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
 * What encoders take for DescribeUserScramCredentialsResponse; fields with a default may be left out.
 */
export interface DescribeUserScramCredentialsResponseInit {
  /** See {@linkcode DescribeUserScramCredentialsResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode DescribeUserScramCredentialsResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode DescribeUserScramCredentialsResponse.errorMessage}. */
  errorMessage: string | null;
  /** See {@linkcode DescribeUserScramCredentialsResponse.results}. */
  results: readonly DescribeUserScramCredentialsResponseResultInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeUserScramCredentialsResponseCredentialInfoList(
  r: Reader,
  n: number,
): readonly DescribeUserScramCredentialsResponseCredentialInfo[] {
  const list = allocateList<DescribeUserScramCredentialsResponseCredentialInfo>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeUserScramCredentialsResponseCredentialInfo = {
      mechanism: readInt8(r, "mechanism"),
      iterations: readInt32(r, "iterations"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeUserScramCredentialsResponseResultList(
  r: Reader,
  n: number,
): readonly DescribeUserScramCredentialsResponseResult[] {
  const list = allocateList<DescribeUserScramCredentialsResponseResult>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeUserScramCredentialsResponseResult = {
      user: readString(r, "user", COMPACT),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
      credentialInfos: readDescribeUserScramCredentialsResponseCredentialInfoList(
        r,
        readCount(r, "credentialInfos", COMPACT, 6),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeUserScramCredentialsResponse(r: Reader): DescribeUserScramCredentialsResponse {
  const m: DescribeUserScramCredentialsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
    results: readDescribeUserScramCredentialsResponseResultList(
      r,
      readCount(r, "results", COMPACT, 6),
    ),
  };
  readTags(r, m);
  return m;
}

function writeDescribeUserScramCredentialsResponseCredentialInfoList(
  w: Writer,
  list: readonly DescribeUserScramCredentialsResponseCredentialInfoInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { mechanism, iterations, unknownTaggedFields } = m;
    const atMechanism = w.reserve(5);
    putInt8(w, atMechanism, "mechanism", mechanism);
    putInt32(w, atMechanism + 1, "iterations", iterations);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeUserScramCredentialsResponseResultList(
  w: Writer,
  list: readonly DescribeUserScramCredentialsResponseResultInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { user, errorCode, errorMessage, credentialInfos, unknownTaggedFields } = m;
    writeString(w, "user", user, COMPACT);
    writeInt16(w, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    writeDescribeUserScramCredentialsResponseCredentialInfoList(
      w,
      credentialInfos,
      writeCount(w, "credentialInfos", credentialInfos, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeUserScramCredentialsResponse(
  w: Writer,
  m: DescribeUserScramCredentialsResponseInit,
): void {
  const { throttleTimeMs, errorCode, errorMessage, results, unknownTaggedFields } = m;
  const atThrottleTimeMs = w.reserve(6);
  putInt32(w, atThrottleTimeMs, "throttleTimeMs", throttleTimeMs);
  putInt16(w, atThrottleTimeMs + 4, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, COMPACT);
  writeDescribeUserScramCredentialsResponseResultList(
    w,
    results,
    writeCount(w, "results", results, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/** The client's half of DescribeUserScramCredentials. */
export const DescribeUserScramCredentials: Api<
  DescribeUserScramCredentialsRequestInit,
  DescribeUserScramCredentialsResponse
> = {
  name: "DescribeUserScramCredentials",
  key: 50,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  encodeRequest: encodeDescribeUserScramCredentialsRequest,
  decodeResponse: decodeDescribeUserScramCredentialsResponse,
};

/** The broker's half of DescribeUserScramCredentials. */
export const DescribeUserScramCredentialsServer: ServerApi<
  DescribeUserScramCredentialsRequest,
  DescribeUserScramCredentialsResponseInit
> = {
  name: "DescribeUserScramCredentials",
  key: 50,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeDescribeUserScramCredentialsRequest,
  encodeResponse: encodeDescribeUserScramCredentialsResponse,
};

const describeUserScramCredentialsRequestUserNameShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
  ],
};

/** The shape of DescribeUserScramCredentialsRequest. */
export const describeUserScramCredentialsRequestShape: Shape = {
  name: "DescribeUserScramCredentialsRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "users",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      struct: describeUserScramCredentialsRequestUserNameShape,
    },
  ],
};

const describeUserScramCredentialsResponseCredentialInfoShape: StructShape = {
  fields: [
    { name: "mechanism", type: "int8", versions: [0, 32767] },
    { name: "iterations", type: "int32", versions: [0, 32767] },
  ],
};

const describeUserScramCredentialsResponseResultShape: StructShape = {
  fields: [
    { name: "user", type: "string", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    {
      name: "credentialInfos",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeUserScramCredentialsResponseCredentialInfoShape,
    },
  ],
};

/** The shape of DescribeUserScramCredentialsResponse. */
export const describeUserScramCredentialsResponseShape: Shape = {
  name: "DescribeUserScramCredentialsResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    {
      name: "results",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeUserScramCredentialsResponseResultShape,
    },
  ],
};
