// Generated from schemas/clients/AlterUserScramCredentials{Request,Response}.json. Do not edit.

/**
 * The AlterUserScramCredentials API (key 51), versions 0.
 *
 * Creates, replaces or deletes the SCRAM credentials of users (KIP-554). An admin client sends it
 * to any broker, which forwards it to the active controller, and needs the `ALTER` permission on
 * the cluster. In KRaft, a user that appears more than once in the request, even with different
 * mechanisms, fails with DUPLICATE_RESOURCE (92).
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
  EMPTY,
  type InvalidText,
  type MessageCodec,
  putInt32,
  putInt8,
  readBytes,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt8,
  readNullableString,
  readString,
  readTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeBytes,
  writeCount,
  writeInt16,
  writeInt32,
  writeInt8,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an AlterUserScramCredentialsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAlterUserScramCredentialsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AlterUserScramCredentialsRequest {
  return runDecode(
    "AlterUserScramCredentialsRequest",
    0,
    0,
    readAlterUserScramCredentialsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AlterUserScramCredentialsRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAlterUserScramCredentialsRequest(
  message: AlterUserScramCredentialsRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "AlterUserScramCredentialsRequest",
    0,
    0,
    writeAlterUserScramCredentialsRequest,
    message,
    version,
  );
}

/** The codec of AlterUserScramCredentialsRequest, for registries and tracing. */
export const AlterUserScramCredentialsRequestCodec: MessageCodec<
  AlterUserScramCredentialsRequest,
  AlterUserScramCredentialsRequestInit
> = {
  name: "AlterUserScramCredentialsRequest",
  type: "request",
  module: "clients",
  apiKey: 51,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeAlterUserScramCredentialsRequest,
  encode: encodeAlterUserScramCredentialsRequest,
};

/** A struct in AlterUserScramCredentialsRequest, versions 0. */
export interface AlterUserScramCredentialsRequestScramCredentialDeletion {
  /**
   * The SCRAM user name, without a `User:` prefix. An empty name fails with UNACCEPTABLE_CREDENTIAL
   * (93).
   *
   * Type string, versions 0+.
   *
   * @generated from AlterUserScramCredentialsRequest.json ScramCredentialDeletion.Name
   */
  name: string;
  /**
   * Which credential to remove: 1 for SCRAM-SHA-256 or 2 for SCRAM-SHA-512. The user's credential
   * for the other mechanism is kept.
   *
   * Type int8, versions 0+.
   *
   * @generated from AlterUserScramCredentialsRequest.json ScramCredentialDeletion.Mechanism
   */
  mechanism: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterUserScramCredentialsRequestScramCredentialDeletion. Omitted fields get their default value.
 */
export interface AlterUserScramCredentialsRequestScramCredentialDeletionInit {
  /**
   * The SCRAM user name, without a `User:` prefix. An empty name fails with UNACCEPTABLE_CREDENTIAL
   * (93).
   *
   * Type string, versions 0+.
   * See {@linkcode AlterUserScramCredentialsRequestScramCredentialDeletion.name}.
   */
  name: string;
  /**
   * Which credential to remove: 1 for SCRAM-SHA-256 or 2 for SCRAM-SHA-512. The user's credential
   * for the other mechanism is kept.
   *
   * Type int8, versions 0+.
   * See {@linkcode AlterUserScramCredentialsRequestScramCredentialDeletion.mechanism}.
   */
  mechanism: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AlterUserScramCredentialsRequest, versions 0. */
export interface AlterUserScramCredentialsRequestScramCredentialUpsertion {
  /**
   * The name with which the user will authenticate, without a `User:` prefix. An empty name fails
   * with UNACCEPTABLE_CREDENTIAL (93).
   *
   * Type string, versions 0+.
   *
   * @generated from AlterUserScramCredentialsRequest.json ScramCredentialUpsertion.Name
   */
  name: string;
  /**
   * 1 for SCRAM-SHA-256 or 2 for SCRAM-SHA-512. Any other value fails with
   * UNSUPPORTED_SASL_MECHANISM (33).
   *
   * Type int8, versions 0+.
   *
   * @generated from AlterUserScramCredentialsRequest.json ScramCredentialUpsertion.Mechanism
   */
  mechanism: number;
  /**
   * The number of PBKDF2 rounds that produced `saltedPassword`. A value outside 4096 to 16384 fails
   * with UNACCEPTABLE_CREDENTIAL (93).
   *
   * Type int32, versions 0+.
   *
   * @generated from AlterUserScramCredentialsRequest.json ScramCredentialUpsertion.Iterations
   */
  iterations: number;
  /**
   * The random bytes that the client chose to compute `saltedPassword`. The broker sends them to
   * the user in each SCRAM exchange.
   *
   * Type bytes, versions 0+, secret.
   *
   * @generated from AlterUserScramCredentialsRequest.json ScramCredentialUpsertion.Salt
   */
  salt: Uint8Array;
  /**
   * The result of Hi(password, salt, iterations) in RFC 5802, which is PBKDF2 with the mechanism's
   * HMAC. The controller stores only keys derived from it. It is enough to authenticate, so send it
   * over TLS.
   *
   * Type bytes, versions 0+, secret.
   *
   * @generated from AlterUserScramCredentialsRequest.json ScramCredentialUpsertion.SaltedPassword
   */
  saltedPassword: Uint8Array;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterUserScramCredentialsRequestScramCredentialUpsertion. Omitted fields get their default value.
 */
export interface AlterUserScramCredentialsRequestScramCredentialUpsertionInit {
  /**
   * The name with which the user will authenticate, without a `User:` prefix. An empty name fails
   * with UNACCEPTABLE_CREDENTIAL (93).
   *
   * Type string, versions 0+.
   * See {@linkcode AlterUserScramCredentialsRequestScramCredentialUpsertion.name}.
   */
  name: string;
  /**
   * 1 for SCRAM-SHA-256 or 2 for SCRAM-SHA-512. Any other value fails with
   * UNSUPPORTED_SASL_MECHANISM (33).
   *
   * Type int8, versions 0+.
   * See {@linkcode AlterUserScramCredentialsRequestScramCredentialUpsertion.mechanism}.
   */
  mechanism: number;
  /**
   * The number of PBKDF2 rounds that produced `saltedPassword`. A value outside 4096 to 16384 fails
   * with UNACCEPTABLE_CREDENTIAL (93).
   *
   * Type int32, versions 0+.
   * See {@linkcode AlterUserScramCredentialsRequestScramCredentialUpsertion.iterations}.
   */
  iterations: number;
  /**
   * The random bytes that the client chose to compute `saltedPassword`. The broker sends them to
   * the user in each SCRAM exchange.
   *
   * Type bytes, versions 0+, secret.
   * See {@linkcode AlterUserScramCredentialsRequestScramCredentialUpsertion.salt}.
   */
  salt: Uint8Array;
  /**
   * The result of Hi(password, salt, iterations) in RFC 5802, which is PBKDF2 with the mechanism's
   * HMAC. The controller stores only keys derived from it. It is enough to authenticate, so send it
   * over TLS.
   *
   * Type bytes, versions 0+, secret.
   * See {@linkcode AlterUserScramCredentialsRequestScramCredentialUpsertion.saltedPassword}.
   */
  saltedPassword: Uint8Array;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Creates, replaces or deletes the SCRAM credentials of users (KIP-554). An admin client sends it
 * to any broker, which forwards it to the active controller, and needs the `ALTER` permission on
 * the cluster. In KRaft, a user that appears more than once in the request, even with different
 * mechanisms, fails with DUPLICATE_RESOURCE (92).
 *
 * A request with API key 51. Versions: 0. Flexible versions: 0+.
 */
export interface AlterUserScramCredentialsRequest {
  /**
   * The credentials to remove, each identified by user and mechanism. One that does not exist fails
   * with RESOURCE_NOT_FOUND (91).
   *
   * Type []ScramCredentialDeletion, versions 0+.
   *
   * @generated from AlterUserScramCredentialsRequest.json Deletions
   */
  deletions: readonly AlterUserScramCredentialsRequestScramCredentialDeletion[];
  /**
   * The credentials to store. Each replaces any that the user already has for the same mechanism.
   *
   * Type []ScramCredentialUpsertion, versions 0+.
   *
   * @generated from AlterUserScramCredentialsRequest.json Upsertions
   */
  upsertions: readonly AlterUserScramCredentialsRequestScramCredentialUpsertion[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Creates, replaces or deletes the SCRAM credentials of users (KIP-554). An admin client sends it
 * to any broker, which forwards it to the active controller, and needs the `ALTER` permission on
 * the cluster. In KRaft, a user that appears more than once in the request, even with different
 * mechanisms, fails with DUPLICATE_RESOURCE (92).
 *
 * The input for encoding AlterUserScramCredentialsRequest. Omitted fields get their default value.
 */
export interface AlterUserScramCredentialsRequestInit {
  /**
   * The credentials to remove, each identified by user and mechanism. One that does not exist fails
   * with RESOURCE_NOT_FOUND (91).
   *
   * Type []ScramCredentialDeletion, versions 0+.
   * See {@linkcode AlterUserScramCredentialsRequest.deletions}. Default: empty.
   */
  deletions?: readonly AlterUserScramCredentialsRequestScramCredentialDeletionInit[] | undefined;
  /**
   * The credentials to store. Each replaces any that the user already has for the same mechanism.
   *
   * Type []ScramCredentialUpsertion, versions 0+.
   * See {@linkcode AlterUserScramCredentialsRequest.upsertions}. Default: empty.
   */
  upsertions?: readonly AlterUserScramCredentialsRequestScramCredentialUpsertionInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAlterUserScramCredentialsRequestScramCredentialDeletionList(
  r: Reader,
  n: number,
): readonly AlterUserScramCredentialsRequestScramCredentialDeletion[] {
  const list = allocateList<AlterUserScramCredentialsRequestScramCredentialDeletion>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterUserScramCredentialsRequestScramCredentialDeletion = {
      name: readString(r, "name", COMPACT),
      mechanism: readInt8(r, "mechanism"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterUserScramCredentialsRequestScramCredentialUpsertionList(
  r: Reader,
  n: number,
): readonly AlterUserScramCredentialsRequestScramCredentialUpsertion[] {
  const list = allocateList<AlterUserScramCredentialsRequestScramCredentialUpsertion>(r, n, 72);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterUserScramCredentialsRequestScramCredentialUpsertion = {
      name: readString(r, "name", COMPACT),
      mechanism: readInt8(r, "mechanism"),
      iterations: readInt32(r, "iterations"),
      salt: readBytes(r, "salt", COMPACT),
      saltedPassword: readBytes(r, "saltedPassword", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterUserScramCredentialsRequest(r: Reader): AlterUserScramCredentialsRequest {
  const m: AlterUserScramCredentialsRequest = {
    deletions: readAlterUserScramCredentialsRequestScramCredentialDeletionList(
      r,
      readCount(r, "deletions", COMPACT, 3),
    ),
    upsertions: readAlterUserScramCredentialsRequestScramCredentialUpsertionList(
      r,
      readCount(r, "upsertions", COMPACT, 9),
    ),
  };
  readTags(r, m);
  return m;
}

function writeAlterUserScramCredentialsRequestScramCredentialDeletionList(
  w: Writer,
  list: readonly AlterUserScramCredentialsRequestScramCredentialDeletionInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, mechanism, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeInt8(w, "mechanism", mechanism);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterUserScramCredentialsRequestScramCredentialUpsertionList(
  w: Writer,
  list: readonly AlterUserScramCredentialsRequestScramCredentialUpsertionInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, mechanism, iterations, salt, saltedPassword, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    let p = w.reserve(5);
    p = putInt8(w, p, "mechanism", mechanism);
    putInt32(w, p, "iterations", iterations);
    writeBytes(w, "salt", salt, COMPACT);
    writeBytes(w, "saltedPassword", saltedPassword, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterUserScramCredentialsRequest(
  w: Writer,
  m: AlterUserScramCredentialsRequestInit,
): void {
  const { deletions = EMPTY, upsertions = EMPTY, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.Deletions !== undefined) checkSpelling(w, m, "deletions");
  if (raw.Upsertions !== undefined) checkSpelling(w, m, "upsertions");
  writeAlterUserScramCredentialsRequestScramCredentialDeletionList(
    w,
    deletions,
    writeCount(w, "deletions", deletions, COMPACT),
  );
  writeAlterUserScramCredentialsRequestScramCredentialUpsertionList(
    w,
    upsertions,
    writeCount(w, "upsertions", upsertions, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes an AlterUserScramCredentialsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAlterUserScramCredentialsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AlterUserScramCredentialsResponse {
  return runDecode(
    "AlterUserScramCredentialsResponse",
    0,
    0,
    readAlterUserScramCredentialsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AlterUserScramCredentialsResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAlterUserScramCredentialsResponse(
  message: AlterUserScramCredentialsResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "AlterUserScramCredentialsResponse",
    0,
    0,
    writeAlterUserScramCredentialsResponse,
    message,
    version,
  );
}

/** The codec of AlterUserScramCredentialsResponse, for registries and tracing. */
export const AlterUserScramCredentialsResponseCodec: MessageCodec<
  AlterUserScramCredentialsResponse,
  AlterUserScramCredentialsResponseInit
> = {
  name: "AlterUserScramCredentialsResponse",
  type: "response",
  module: "clients",
  apiKey: 51,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeAlterUserScramCredentialsResponse,
  encode: encodeAlterUserScramCredentialsResponse,
};

/** A struct in AlterUserScramCredentialsResponse, versions 0. */
export interface AlterUserScramCredentialsResponseResult {
  /**
   * The user name from the request, by which the client matches this result.
   *
   * Type string, versions 0+.
   *
   * @generated from AlterUserScramCredentialsResponse.json AlterUserScramCredentialsResult.User
   */
  user: string;
  /**
   * 0 on success. Errors include UNACCEPTABLE_CREDENTIAL (93), DUPLICATE_RESOURCE (92),
   * RESOURCE_NOT_FOUND (91), UNSUPPORTED_SASL_MECHANISM (33) and CLUSTER_AUTHORIZATION_FAILED (31).
   *
   * Type int16, versions 0+.
   *
   * @generated from AlterUserScramCredentialsResponse.json AlterUserScramCredentialsResult.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from AlterUserScramCredentialsResponse.json AlterUserScramCredentialsResult.ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterUserScramCredentialsResponseResult. Omitted fields get their default value.
 */
export interface AlterUserScramCredentialsResponseResultInit {
  /**
   * The user name from the request, by which the client matches this result.
   *
   * Type string, versions 0+.
   * See {@linkcode AlterUserScramCredentialsResponseResult.user}.
   */
  user: string;
  /**
   * 0 on success. Errors include UNACCEPTABLE_CREDENTIAL (93), DUPLICATE_RESOURCE (92),
   * RESOURCE_NOT_FOUND (91), UNSUPPORTED_SASL_MECHANISM (33) and CLUSTER_AUTHORIZATION_FAILED (31).
   *
   * Type int16, versions 0+.
   * See {@linkcode AlterUserScramCredentialsResponseResult.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode AlterUserScramCredentialsResponseResult.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns whether the credentials of each user were changed. Brokers apply changes
 * asynchronously, so a new password may not work at once. After NOT_CONTROLLER (41), refresh the
 * metadata and retry.
 *
 * A response with API key 51. Versions: 0. Flexible versions: 0+.
 */
export interface AlterUserScramCredentialsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from AlterUserScramCredentialsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One entry for each distinct user in `deletions` and `upsertions`, in no particular order.
   *
   * Type []AlterUserScramCredentialsResult, versions 0+.
   *
   * @generated from AlterUserScramCredentialsResponse.json Results
   */
  results: readonly AlterUserScramCredentialsResponseResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns whether the credentials of each user were changed. Brokers apply changes
 * asynchronously, so a new password may not work at once. After NOT_CONTROLLER (41), refresh the
 * metadata and retry.
 *
 * The input for encoding AlterUserScramCredentialsResponse. Omitted fields get their default value.
 */
export interface AlterUserScramCredentialsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode AlterUserScramCredentialsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One entry for each distinct user in `deletions` and `upsertions`, in no particular order.
   *
   * Type []AlterUserScramCredentialsResult, versions 0+.
   * See {@linkcode AlterUserScramCredentialsResponse.results}.
   */
  results: readonly AlterUserScramCredentialsResponseResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAlterUserScramCredentialsResponseResultList(
  r: Reader,
  n: number,
): readonly AlterUserScramCredentialsResponseResult[] {
  const list = allocateList<AlterUserScramCredentialsResponseResult>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterUserScramCredentialsResponseResult = {
      user: readString(r, "user", COMPACT),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterUserScramCredentialsResponse(r: Reader): AlterUserScramCredentialsResponse {
  const m: AlterUserScramCredentialsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    results: readAlterUserScramCredentialsResponseResultList(
      r,
      readCount(r, "results", COMPACT, 5),
    ),
  };
  readTags(r, m);
  return m;
}

function writeAlterUserScramCredentialsResponseResultList(
  w: Writer,
  list: readonly AlterUserScramCredentialsResponseResultInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { user, errorCode = 0, errorMessage = "", unknownTaggedFields } = m;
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
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterUserScramCredentialsResponse(
  w: Writer,
  m: AlterUserScramCredentialsResponseInit,
): void {
  const { throttleTimeMs = 0, results, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeAlterUserScramCredentialsResponseResultList(
    w,
    results,
    writeCount(w, "results", results, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The AlterUserScramCredentials API for clients: encodes requests and decodes responses.
 *
 * Creates, replaces or deletes the SCRAM credentials of users (KIP-554). An admin client sends it
 * to any broker, which forwards it to the active controller, and needs the `ALTER` permission on
 * the cluster. In KRaft, a user that appears more than once in the request, even with different
 * mechanisms, fails with DUPLICATE_RESOURCE (92).
 *
 * Returns whether the credentials of each user were changed. Brokers apply changes
 * asynchronously, so a new password may not work at once. After NOT_CONTROLLER (41), refresh the
 * metadata and retry.
 *
 * See {@linkcode AlterUserScramCredentialsRequest} and {@linkcode AlterUserScramCredentialsResponse} for the fields.
 */
export const AlterUserScramCredentials: Api<
  AlterUserScramCredentialsRequestInit,
  AlterUserScramCredentialsResponse
> = {
  name: "AlterUserScramCredentials",
  key: 51,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    deletions: [{
      name: true,
      mechanism: true,
    }],
    upsertions: [{
      name: true,
      mechanism: true,
      iterations: true,
      salt: true,
      saltedPassword: true,
    }],
  },
  encodeRequest: encodeAlterUserScramCredentialsRequest,
  decodeResponse: decodeAlterUserScramCredentialsResponse,
  requestWriter: [
    encodeAlterUserScramCredentialsRequest,
    0,
    0,
    writeAlterUserScramCredentialsRequest,
  ],
  responseReader: [
    decodeAlterUserScramCredentialsResponse,
    0,
    0,
    readAlterUserScramCredentialsResponse,
  ],
};

/** The AlterUserScramCredentials API for servers: decodes requests and encodes responses. */
export const AlterUserScramCredentialsServer: ServerApi<
  AlterUserScramCredentialsRequest,
  AlterUserScramCredentialsResponseInit
> = {
  name: "AlterUserScramCredentials",
  key: 51,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeAlterUserScramCredentialsRequest,
  encodeResponse: encodeAlterUserScramCredentialsResponse,
  responseWriter: [
    encodeAlterUserScramCredentialsResponse,
    0,
    0,
    writeAlterUserScramCredentialsResponse,
  ],
  requestReader: [
    decodeAlterUserScramCredentialsRequest,
    0,
    0,
    readAlterUserScramCredentialsRequest,
  ],
};

const alterUserScramCredentialsRequestScramCredentialDeletionShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], required: true },
    { name: "mechanism", type: "int8", versions: [0, 32767], required: true },
  ],
};

const alterUserScramCredentialsRequestScramCredentialUpsertionShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], required: true },
    { name: "mechanism", type: "int8", versions: [0, 32767], required: true },
    { name: "iterations", type: "int32", versions: [0, 32767], required: true },
    { name: "salt", type: "bytes", versions: [0, 32767], required: true },
    { name: "saltedPassword", type: "bytes", versions: [0, 32767], required: true },
  ],
};

/** Describes AlterUserScramCredentialsRequest for `formatJson` and `parseJson`. */
export const alterUserScramCredentialsRequestShape: Shape<AlterUserScramCredentialsRequest> = {
  name: "AlterUserScramCredentialsRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "deletions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterUserScramCredentialsRequestScramCredentialDeletionShape,
    },
    {
      name: "upsertions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterUserScramCredentialsRequestScramCredentialUpsertionShape,
    },
  ],
};

const alterUserScramCredentialsResponseResultShape: StructShape = {
  fields: [
    { name: "user", type: "string", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
  ],
};

/** Describes AlterUserScramCredentialsResponse for `formatJson` and `parseJson`. */
export const alterUserScramCredentialsResponseShape: Shape<AlterUserScramCredentialsResponse> = {
  name: "AlterUserScramCredentialsResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "results",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterUserScramCredentialsResponseResultShape,
    },
  ],
};
