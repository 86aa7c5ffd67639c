// Generated from schemas/clients/DescribeUserScramCredentials{Request,Response}.json. Do not edit.

/**
 * The DescribeUserScramCredentials API (key 50), versions 0.
 *
 * Lists the SCRAM mechanisms for which users have credentials (KIP-554). An admin client sends it
 * to any broker, and needs the `DESCRIBE` permission on the cluster. Salts and keys are never
 * returned.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  COMPACT,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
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
 * Decodes a DescribeUserScramCredentialsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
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
 * Encodes a DescribeUserScramCredentialsRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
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

/** The codec of DescribeUserScramCredentialsRequest, for registries and tracing. */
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
};

/** A struct in DescribeUserScramCredentialsRequest, versions 0. */
export interface DescribeUserScramCredentialsRequestUserName {
  /**
   * The SCRAM user name, without a `User:` prefix. A name that is listed twice fails with
   * DUPLICATE_RESOURCE (92).
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeUserScramCredentialsRequest.json UserName.Name
   */
  name: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeUserScramCredentialsRequestUserName. Omitted fields get their default value.
 */
export interface DescribeUserScramCredentialsRequestUserNameInit {
  /**
   * The SCRAM user name, without a `User:` prefix. A name that is listed twice fails with
   * DUPLICATE_RESOURCE (92).
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeUserScramCredentialsRequestUserName.name}.
   */
  name: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Lists the SCRAM mechanisms for which users have credentials (KIP-554). An admin client sends it
 * to any broker, and needs the `DESCRIBE` permission on the cluster. Salts and keys are never
 * returned.
 *
 * A request with API key 50. Versions: 0. Flexible versions: 0+.
 */
export interface DescribeUserScramCredentialsRequest {
  /**
   * The users to look up. Null or an empty list selects all users that have a SCRAM credential.
   *
   * Type []UserName, versions 0+, nullable in 0+.
   *
   * @generated from DescribeUserScramCredentialsRequest.json Users
   */
  users: readonly DescribeUserScramCredentialsRequestUserName[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Lists the SCRAM mechanisms for which users have credentials (KIP-554). An admin client sends it
 * to any broker, and needs the `DESCRIBE` permission on the cluster. Salts and keys are never
 * returned.
 *
 * The input for encoding DescribeUserScramCredentialsRequest. Omitted fields get their default value.
 */
export interface DescribeUserScramCredentialsRequestInit {
  /**
   * The users to look up. Null or an empty list selects all users that have a SCRAM credential.
   *
   * Type []UserName, versions 0+, nullable in 0+.
   * See {@linkcode DescribeUserScramCredentialsRequest.users}. Default: null.
   */
  users?: readonly DescribeUserScramCredentialsRequestUserNameInit[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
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
    users: readDescribeUserScramCredentialsRequestUserNameList(
      r,
      readNullableCount(r, "users", COMPACT, 2),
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
    w.enterElement(i, m);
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
  const { users = null, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.Users !== undefined) checkSpelling(w, m, "users");
  writeDescribeUserScramCredentialsRequestUserNameList(
    w,
    users,
    writeNullableCount(w, "users", users, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a DescribeUserScramCredentialsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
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
 * Encodes a DescribeUserScramCredentialsResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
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

/** The codec of DescribeUserScramCredentialsResponse, for registries and tracing. */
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
};

/** A struct in DescribeUserScramCredentialsResponse, versions 0. */
export interface DescribeUserScramCredentialsResponseCredentialInfo {
  /**
   * The mechanism that the credential is for: 1 for SCRAM-SHA-256 or 2 for SCRAM-SHA-512.
   *
   * Type int8, versions 0+.
   *
   * @generated from DescribeUserScramCredentialsResponse.json CredentialInfo.Mechanism
   */
  mechanism: number;
  /**
   * The number of PBKDF2 rounds with which the password was salted, which a client must repeat to
   * authenticate.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeUserScramCredentialsResponse.json CredentialInfo.Iterations
   */
  iterations: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeUserScramCredentialsResponseCredentialInfo. Omitted fields get their default value.
 */
export interface DescribeUserScramCredentialsResponseCredentialInfoInit {
  /**
   * The mechanism that the credential is for: 1 for SCRAM-SHA-256 or 2 for SCRAM-SHA-512.
   *
   * Type int8, versions 0+.
   * See {@linkcode DescribeUserScramCredentialsResponseCredentialInfo.mechanism}.
   */
  mechanism: number;
  /**
   * The number of PBKDF2 rounds with which the password was salted, which a client must repeat to
   * authenticate.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeUserScramCredentialsResponseCredentialInfo.iterations}.
   */
  iterations: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeUserScramCredentialsResponse, versions 0. */
export interface DescribeUserScramCredentialsResponseResult {
  /**
   * The SCRAM user name that this result is for, without a `User:` prefix.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeUserScramCredentialsResponse.json DescribeUserScramCredentialsResult.User
   */
  user: string;
  /**
   * 0 if the user was found. It is RESOURCE_NOT_FOUND (91) if the user has no credential, and
   * DUPLICATE_RESOURCE (92) if the request named the user twice.
   *
   * Type int16, versions 0+.
   *
   * @generated from DescribeUserScramCredentialsResponse.json DescribeUserScramCredentialsResult.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from DescribeUserScramCredentialsResponse.json DescribeUserScramCredentialsResult.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * One entry for each mechanism with which the user can authenticate. It is empty on an error.
   *
   * Type []CredentialInfo, versions 0+.
   *
   * @generated from DescribeUserScramCredentialsResponse.json DescribeUserScramCredentialsResult.CredentialInfos
   */
  credentialInfos: readonly DescribeUserScramCredentialsResponseCredentialInfo[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeUserScramCredentialsResponseResult. Omitted fields get their default value.
 */
export interface DescribeUserScramCredentialsResponseResultInit {
  /**
   * The SCRAM user name that this result is for, without a `User:` prefix.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeUserScramCredentialsResponseResult.user}.
   */
  user: string;
  /**
   * 0 if the user was found. It is RESOURCE_NOT_FOUND (91) if the user has no credential, and
   * DUPLICATE_RESOURCE (92) if the request named the user twice.
   *
   * Type int16, versions 0+.
   * See {@linkcode DescribeUserScramCredentialsResponseResult.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode DescribeUserScramCredentialsResponseResult.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * One entry for each mechanism with which the user can authenticate. It is empty on an error.
   *
   * Type []CredentialInfo, versions 0+.
   * See {@linkcode DescribeUserScramCredentialsResponseResult.credentialInfos}.
   */
  credentialInfos: readonly DescribeUserScramCredentialsResponseCredentialInfoInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the mechanisms and iteration counts of each user's credentials. A requested user that
 * has none is reported with RESOURCE_NOT_FOUND (91), which does not affect the other users.
 *
 * A response with API key 50. Versions: 0. Flexible versions: 0+.
 */
export interface DescribeUserScramCredentialsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeUserScramCredentialsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * An error for the whole request, such as CLUSTER_AUTHORIZATION_FAILED (31). If it is 0,
   * individual users can still have failed.
   *
   * Type int16, versions 0+.
   *
   * @generated from DescribeUserScramCredentialsResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from DescribeUserScramCredentialsResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * One entry for each distinct requested user, or for every user with a credential if none was
   * named, in no particular order.
   *
   * Type []DescribeUserScramCredentialsResult, versions 0+.
   *
   * @generated from DescribeUserScramCredentialsResponse.json Results
   */
  results: readonly DescribeUserScramCredentialsResponseResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the mechanisms and iteration counts of each user's credentials. A requested user that
 * has none is reported with RESOURCE_NOT_FOUND (91), which does not affect the other users.
 *
 * The input for encoding DescribeUserScramCredentialsResponse. Omitted fields get their default value.
 */
export interface DescribeUserScramCredentialsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeUserScramCredentialsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * An error for the whole request, such as CLUSTER_AUTHORIZATION_FAILED (31). If it is 0,
   * individual users can still have failed.
   *
   * Type int16, versions 0+.
   * See {@linkcode DescribeUserScramCredentialsResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode DescribeUserScramCredentialsResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * One entry for each distinct requested user, or for every user with a credential if none was
   * named, in no particular order.
   *
   * Type []DescribeUserScramCredentialsResult, versions 0+.
   * See {@linkcode DescribeUserScramCredentialsResponse.results}.
   */
  results: readonly DescribeUserScramCredentialsResponseResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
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
    w.enterElement(i, m);
    const { mechanism, iterations, unknownTaggedFields } = m;
    let p = w.reserve(5);
    p = putInt8(w, p, "mechanism", mechanism);
    putInt32(w, p, "iterations", iterations);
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
    w.enterElement(i, m);
    const { user, errorCode = 0, errorMessage = "", credentialInfos, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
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
  const { throttleTimeMs = 0, errorCode = 0, errorMessage = "", results, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
    checkSpelling(w, m, "errorMessage");
  }
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, COMPACT);
  writeDescribeUserScramCredentialsResponseResultList(
    w,
    results,
    writeCount(w, "results", results, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The DescribeUserScramCredentials API for clients: encodes requests and decodes responses.
 *
 * Lists the SCRAM mechanisms for which users have credentials (KIP-554). An admin client sends it
 * to any broker, and needs the `DESCRIBE` permission on the cluster. Salts and keys are never
 * returned.
 *
 * Returns the mechanisms and iteration counts of each user's credentials. A requested user that
 * has none is reported with RESOURCE_NOT_FOUND (91), which does not affect the other users.
 *
 * See {@linkcode DescribeUserScramCredentialsRequest} and {@linkcode DescribeUserScramCredentialsResponse} for the fields.
 */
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
  requestFields: {
    users: [{
      name: true,
    }],
  },
  encodeRequest: encodeDescribeUserScramCredentialsRequest,
  decodeResponse: decodeDescribeUserScramCredentialsResponse,
  requestWriter: [
    encodeDescribeUserScramCredentialsRequest,
    0,
    0,
    writeDescribeUserScramCredentialsRequest,
  ],
  responseReader: [
    decodeDescribeUserScramCredentialsResponse,
    0,
    0,
    readDescribeUserScramCredentialsResponse,
  ],
};

/**
 * The DescribeUserScramCredentials API for servers: decodes requests and encodes responses.
 */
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
  responseWriter: [
    encodeDescribeUserScramCredentialsResponse,
    0,
    0,
    writeDescribeUserScramCredentialsResponse,
  ],
  requestReader: [
    decodeDescribeUserScramCredentialsRequest,
    0,
    0,
    readDescribeUserScramCredentialsRequest,
  ],
};

const describeUserScramCredentialsRequestUserNameShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], required: true },
  ],
};

/** Describes DescribeUserScramCredentialsRequest for `formatJson` and `parseJson`. */
export const describeUserScramCredentialsRequestShape: Shape<
  DescribeUserScramCredentialsRequest
> = {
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

/** Describes DescribeUserScramCredentialsResponse for `formatJson` and `parseJson`. */
export const describeUserScramCredentialsResponseShape: Shape<
  DescribeUserScramCredentialsResponse
> = {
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
