// Generated from schemas/clients/CreateDelegationToken{Request,Response}.json. Do not edit.

/**
 * The CreateDelegationToken API (key 38), versions 0-3.
 *
 * Creates a delegation token, which is a temporary secret that lets other processes authenticate
 * as its owner through SCRAM (KIP-48). An admin client sends it to any broker, which forwards it
 * to the active controller. The connection must be authenticated with SASL or a TLS client
 * certificate, and not with another token.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  decodeCachedText,
  type DecodeOptions,
  EMPTY,
  type InvalidText,
  type MessageCodec,
  MINUS_ONE,
  putInt64,
  readBytes,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readNullableString,
  readString,
  readTags,
  requireDefault,
  requireNoTags,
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
  writeInt64,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a CreateDelegationTokenRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeCreateDelegationTokenRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): CreateDelegationTokenRequest {
  return runDecode(
    "CreateDelegationTokenRequest",
    0,
    3,
    readCreateDelegationTokenRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a CreateDelegationTokenRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 3.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeCreateDelegationTokenRequest(
  message: CreateDelegationTokenRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "CreateDelegationTokenRequest",
    0,
    3,
    writeCreateDelegationTokenRequest,
    message,
    version,
  );
}

/** The codec of CreateDelegationTokenRequest, for registries and tracing. */
export const CreateDelegationTokenRequestCodec: MessageCodec<
  CreateDelegationTokenRequest,
  CreateDelegationTokenRequestInit
> = {
  name: "CreateDelegationTokenRequest",
  type: "request",
  module: "clients",
  apiKey: 38,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decode: decodeCreateDelegationTokenRequest,
  encode: encodeCreateDelegationTokenRequest,
};

/** A struct in CreateDelegationTokenRequest, versions 0-3. */
export interface CreateDelegationTokenRequestCreatableRenewers {
  /**
   * Must be `User`. Any other type fails the request with INVALID_PRINCIPAL_TYPE (67).
   *
   * Type string, versions 0+.
   *
   * @generated from CreateDelegationTokenRequest.json CreatableRenewers.PrincipalType
   */
  principalType: string;
  /**
   * The user name of the renewer, without the `User:` prefix.
   *
   * Type string, versions 0+.
   *
   * @generated from CreateDelegationTokenRequest.json CreatableRenewers.PrincipalName
   */
  principalName: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding CreateDelegationTokenRequestCreatableRenewers. Omitted fields get their default value.
 */
export interface CreateDelegationTokenRequestCreatableRenewersInit {
  /**
   * Must be `User`. Any other type fails the request with INVALID_PRINCIPAL_TYPE (67).
   *
   * Type string, versions 0+.
   * See {@linkcode CreateDelegationTokenRequestCreatableRenewers.principalType}.
   */
  principalType: string;
  /**
   * The user name of the renewer, without the `User:` prefix.
   *
   * Type string, versions 0+.
   * See {@linkcode CreateDelegationTokenRequestCreatableRenewers.principalName}.
   */
  principalName: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Creates a delegation token, which is a temporary secret that lets other processes authenticate
 * as its owner through SCRAM (KIP-48). An admin client sends it to any broker, which forwards it
 * to the active controller. The connection must be authenticated with SASL or a TLS client
 * certificate, and not with another token.
 *
 * A request with API key 38. Versions: 0-3. Flexible versions: 2+.
 */
export interface CreateDelegationTokenRequest {
  /**
   * The type of the principal in `ownerPrincipalName`, normally `User`. It is ignored if that name
   * is null or empty.
   *
   * Type string, versions 3+, nullable in 3+.
   *
   * @generated from CreateDelegationTokenRequest.json OwnerPrincipalType
   */
  ownerPrincipalType: string | null;
  /**
   * The user that the token authenticates as, or null or empty for the sender. Naming another user
   * requires the `CREATE_TOKENS` permission on that user (KIP-373).
   *
   * Type string, versions 3+, nullable in 3+.
   *
   * @generated from CreateDelegationTokenRequest.json OwnerPrincipalName
   */
  ownerPrincipalName: string | null;
  /**
   * The principals that may renew or expire the token in addition to its owner. It can be empty.
   *
   * Type []CreatableRenewers, versions 0+.
   *
   * @generated from CreateDelegationTokenRequest.json Renewers
   */
  renewers: readonly CreateDelegationTokenRequestCreatableRenewers[];
  /**
   * How long the token can be kept alive by renewals, in milliseconds. It is capped at
   * `delegation.token.max.lifetime.ms`, and -1 or 0 selects that limit.
   *
   * Type int64, versions 0+.
   *
   * @generated from CreateDelegationTokenRequest.json MaxLifetimeMs
   */
  maxLifetimeMs: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Creates a delegation token, which is a temporary secret that lets other processes authenticate
 * as its owner through SCRAM (KIP-48). An admin client sends it to any broker, which forwards it
 * to the active controller. The connection must be authenticated with SASL or a TLS client
 * certificate, and not with another token.
 *
 * The input for encoding CreateDelegationTokenRequest. Omitted fields get their default value.
 */
export interface CreateDelegationTokenRequestInit {
  /**
   * The type of the principal in `ownerPrincipalName`, normally `User`. It is ignored if that name
   * is null or empty.
   *
   * Type string, versions 3+, nullable in 3+.
   * See {@linkcode CreateDelegationTokenRequest.ownerPrincipalType}.
   */
  ownerPrincipalType?: string | null | undefined;
  /**
   * The user that the token authenticates as, or null or empty for the sender. Naming another user
   * requires the `CREATE_TOKENS` permission on that user (KIP-373).
   *
   * Type string, versions 3+, nullable in 3+.
   * See {@linkcode CreateDelegationTokenRequest.ownerPrincipalName}.
   */
  ownerPrincipalName?: string | null | undefined;
  /**
   * The principals that may renew or expire the token in addition to its owner. It can be empty.
   *
   * Type []CreatableRenewers, versions 0+.
   * See {@linkcode CreateDelegationTokenRequest.renewers}. Default: empty.
   */
  renewers?: readonly CreateDelegationTokenRequestCreatableRenewersInit[] | undefined;
  /**
   * How long the token can be kept alive by renewals, in milliseconds. It is capped at
   * `delegation.token.max.lifetime.ms`, and -1 or 0 selects that limit.
   *
   * Type int64, versions 0+.
   * See {@linkcode CreateDelegationTokenRequest.maxLifetimeMs}. Default: -1.
   */
  maxLifetimeMs?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readCreateDelegationTokenRequestCreatableRenewersList(
  r: Reader,
  n: number,
  version: number,
): readonly CreateDelegationTokenRequestCreatableRenewers[] {
  const flexible = version >= 2;
  const list = allocateList<CreateDelegationTokenRequestCreatableRenewers>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: CreateDelegationTokenRequestCreatableRenewers = {
      principalType: readString(r, "principalType", flexible, decodeCachedText),
      principalName: readString(r, "principalName", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readCreateDelegationTokenRequest(
  r: Reader,
  version: number,
): CreateDelegationTokenRequest {
  const flexible = version >= 2;
  const m: CreateDelegationTokenRequest = {
    ownerPrincipalType: version >= 3 ? readNullableString(
      r,
      "ownerPrincipalType",
      flexible,
      decodeCachedText,
    )
      : "",
    ownerPrincipalName: version >= 3 ? readNullableString(r, "ownerPrincipalName", flexible) : "",
    renewers: readCreateDelegationTokenRequestCreatableRenewersList(
      r,
      readCount(r, "renewers", flexible, version >= 2 ? 3 : 4),
      version,
    ),
    maxLifetimeMs: readInt64(r, "maxLifetimeMs"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeCreateDelegationTokenRequestCreatableRenewersList(
  w: Writer,
  list: readonly CreateDelegationTokenRequestCreatableRenewersInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { principalType, principalName, unknownTaggedFields } = m;
    writeString(w, "principalType", principalType, flexible);
    writeString(w, "principalName", principalName, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeCreateDelegationTokenRequest(
  w: Writer,
  m: CreateDelegationTokenRequestInit,
  version: number,
): void {
  const flexible = version >= 2;
  const {
    ownerPrincipalType = "",
    ownerPrincipalName = "",
    renewers = EMPTY,
    maxLifetimeMs = MINUS_ONE,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.OwnerPrincipalType !== undefined || raw.owner_principal_type !== undefined) {
    checkSpelling(w, m, "ownerPrincipalType");
  }
  if (raw.OwnerPrincipalName !== undefined || raw.owner_principal_name !== undefined) {
    checkSpelling(w, m, "ownerPrincipalName");
  }
  if (raw.Renewers !== undefined) checkSpelling(w, m, "renewers");
  if (raw.MaxLifetimeMs !== undefined || raw.max_lifetime_ms !== undefined) {
    checkSpelling(w, m, "maxLifetimeMs");
  }
  if (version >= 3) writeNullableString(w, "ownerPrincipalType", ownerPrincipalType, flexible);
  else requireDefault(w, "ownerPrincipalType", ownerPrincipalType === "", "3+");
  if (version >= 3) writeNullableString(w, "ownerPrincipalName", ownerPrincipalName, flexible);
  else requireDefault(w, "ownerPrincipalName", ownerPrincipalName === "", "3+");
  writeCreateDelegationTokenRequestCreatableRenewersList(
    w,
    renewers,
    writeCount(w, "renewers", renewers, flexible),
    version,
  );
  writeInt64(w, "maxLifetimeMs", maxLifetimeMs);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a CreateDelegationTokenResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeCreateDelegationTokenResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): CreateDelegationTokenResponse {
  return runDecode(
    "CreateDelegationTokenResponse",
    0,
    3,
    readCreateDelegationTokenResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a CreateDelegationTokenResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 3.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeCreateDelegationTokenResponse(
  message: CreateDelegationTokenResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "CreateDelegationTokenResponse",
    0,
    3,
    writeCreateDelegationTokenResponse,
    message,
    version,
  );
}

/** The codec of CreateDelegationTokenResponse, for registries and tracing. */
export const CreateDelegationTokenResponseCodec: MessageCodec<
  CreateDelegationTokenResponse,
  CreateDelegationTokenResponseInit
> = {
  name: "CreateDelegationTokenResponse",
  type: "response",
  module: "clients",
  apiKey: 38,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decode: decodeCreateDelegationTokenResponse,
  encode: encodeCreateDelegationTokenResponse,
};

/**
 * Returns the new token, including its secret. DELEGATION_TOKEN_AUTH_DISABLED (61) means that the
 * cluster has no `delegation.token.secret.key`, and DELEGATION_TOKEN_REQUEST_NOT_ALLOWED (64)
 * that the connection is anonymous or was authenticated with a token.
 *
 * A response with API key 38. Versions: 0-3. Flexible versions: 2+.
 */
export interface CreateDelegationTokenResponse {
  /**
   * 0 if the token was created. Errors include DELEGATION_TOKEN_AUTH_DISABLED (61),
   * DELEGATION_TOKEN_REQUEST_NOT_ALLOWED (64), DELEGATION_TOKEN_AUTHORIZATION_FAILED (65) and
   * INVALID_PRINCIPAL_TYPE (67).
   *
   * Type int16, versions 0+.
   *
   * @generated from CreateDelegationTokenResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * The type of the token's owner, which is normally `User`.
   *
   * Type string, versions 0+.
   *
   * @generated from CreateDelegationTokenResponse.json PrincipalType
   */
  principalType: string;
  /**
   * The name of the token's owner. A client that authenticates with the token acts as this
   * principal and is subject to its ACLs.
   *
   * Type string, versions 0+.
   *
   * @generated from CreateDelegationTokenResponse.json PrincipalName
   */
  principalName: string;
  /**
   * The type of the principal that sent the CreateDelegationToken request, which is normally
   * `User`.
   *
   * Type string, versions 3+.
   *
   * @generated from CreateDelegationTokenResponse.json TokenRequesterPrincipalType
   */
  tokenRequesterPrincipalType: string;
  /**
   * The name of the principal that sent the CreateDelegationToken request. It differs from the
   * owner if the token was created for another user (KIP-373).
   *
   * Type string, versions 3+.
   *
   * @generated from CreateDelegationTokenResponse.json TokenRequesterPrincipalName
   */
  tokenRequesterPrincipalName: string;
  /**
   * When the token was created, in milliseconds since the Unix epoch.
   *
   * Type int64, versions 0+.
   *
   * @generated from CreateDelegationTokenResponse.json IssueTimestampMs
   */
  issueTimestampMs: bigint;
  /**
   * When the token expires unless it is renewed, in milliseconds since the Unix epoch.
   * RenewDelegationToken can move it as far as `maxTimestampMs`.
   *
   * Type int64, versions 0+.
   *
   * @generated from CreateDelegationTokenResponse.json ExpiryTimestampMs
   */
  expiryTimestampMs: bigint;
  /**
   * The time beyond which no renewal can extend the token, in milliseconds since the Unix epoch.
   *
   * Type int64, versions 0+.
   *
   * @generated from CreateDelegationTokenResponse.json MaxTimestampMs
   */
  maxTimestampMs: bigint;
  /**
   * The public identifier of the token. It is the SCRAM user name when a client authenticates with
   * the token.
   *
   * Type string, versions 0+.
   *
   * @generated from CreateDelegationTokenResponse.json TokenId
   */
  tokenId: string;
  /**
   * The token's secret, computed from `tokenId` and `delegation.token.secret.key`. Its Base64 form
   * is the SCRAM password, and the bytes identify the token when it is renewed or expired.
   *
   * Type bytes, versions 0+, secret.
   *
   * @generated from CreateDelegationTokenResponse.json Hmac
   */
  hmac: Uint8Array;
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from CreateDelegationTokenResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the new token, including its secret. DELEGATION_TOKEN_AUTH_DISABLED (61) means that the
 * cluster has no `delegation.token.secret.key`, and DELEGATION_TOKEN_REQUEST_NOT_ALLOWED (64)
 * that the connection is anonymous or was authenticated with a token.
 *
 * The input for encoding CreateDelegationTokenResponse. Omitted fields get their default value.
 */
export interface CreateDelegationTokenResponseInit {
  /**
   * 0 if the token was created. Errors include DELEGATION_TOKEN_AUTH_DISABLED (61),
   * DELEGATION_TOKEN_REQUEST_NOT_ALLOWED (64), DELEGATION_TOKEN_AUTHORIZATION_FAILED (65) and
   * INVALID_PRINCIPAL_TYPE (67).
   *
   * Type int16, versions 0+.
   * See {@linkcode CreateDelegationTokenResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The type of the token's owner, which is normally `User`.
   *
   * Type string, versions 0+.
   * See {@linkcode CreateDelegationTokenResponse.principalType}.
   */
  principalType: string;
  /**
   * The name of the token's owner. A client that authenticates with the token acts as this
   * principal and is subject to its ACLs.
   *
   * Type string, versions 0+.
   * See {@linkcode CreateDelegationTokenResponse.principalName}.
   */
  principalName: string;
  /**
   * The type of the principal that sent the CreateDelegationToken request, which is normally
   * `User`.
   *
   * Type string, versions 3+.
   * See {@linkcode CreateDelegationTokenResponse.tokenRequesterPrincipalType}.
   */
  tokenRequesterPrincipalType?: string | undefined;
  /**
   * The name of the principal that sent the CreateDelegationToken request. It differs from the
   * owner if the token was created for another user (KIP-373).
   *
   * Type string, versions 3+.
   * See {@linkcode CreateDelegationTokenResponse.tokenRequesterPrincipalName}.
   */
  tokenRequesterPrincipalName?: string | undefined;
  /**
   * When the token was created, in milliseconds since the Unix epoch.
   *
   * Type int64, versions 0+.
   * See {@linkcode CreateDelegationTokenResponse.issueTimestampMs}.
   */
  issueTimestampMs: bigint;
  /**
   * When the token expires unless it is renewed, in milliseconds since the Unix epoch.
   * RenewDelegationToken can move it as far as `maxTimestampMs`.
   *
   * Type int64, versions 0+.
   * See {@linkcode CreateDelegationTokenResponse.expiryTimestampMs}.
   */
  expiryTimestampMs: bigint;
  /**
   * The time beyond which no renewal can extend the token, in milliseconds since the Unix epoch.
   *
   * Type int64, versions 0+.
   * See {@linkcode CreateDelegationTokenResponse.maxTimestampMs}.
   */
  maxTimestampMs: bigint;
  /**
   * The public identifier of the token. It is the SCRAM user name when a client authenticates with
   * the token.
   *
   * Type string, versions 0+.
   * See {@linkcode CreateDelegationTokenResponse.tokenId}.
   */
  tokenId: string;
  /**
   * The token's secret, computed from `tokenId` and `delegation.token.secret.key`. Its Base64 form
   * is the SCRAM password, and the bytes identify the token when it is renewed or expired.
   *
   * Type bytes, versions 0+, secret.
   * See {@linkcode CreateDelegationTokenResponse.hmac}.
   */
  hmac: Uint8Array;
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode CreateDelegationTokenResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readCreateDelegationTokenResponse(
  r: Reader,
  version: number,
): CreateDelegationTokenResponse {
  const flexible = version >= 2;
  const m: CreateDelegationTokenResponse = {
    errorCode: readInt16(r, "errorCode"),
    principalType: readString(r, "principalType", flexible, decodeCachedText),
    principalName: readString(r, "principalName", flexible),
    tokenRequesterPrincipalType: version >= 3 ? readString(
      r,
      "tokenRequesterPrincipalType",
      flexible,
      decodeCachedText,
    )
      : "",
    tokenRequesterPrincipalName: version >= 3 ? readString(
      r,
      "tokenRequesterPrincipalName",
      flexible,
    )
      : "",
    issueTimestampMs: readInt64(r, "issueTimestampMs"),
    expiryTimestampMs: readInt64(r, "expiryTimestampMs"),
    maxTimestampMs: readInt64(r, "maxTimestampMs"),
    tokenId: readString(r, "tokenId", flexible),
    hmac: readBytes(r, "hmac", flexible),
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeCreateDelegationTokenResponse(
  w: Writer,
  m: CreateDelegationTokenResponseInit,
  version: number,
): void {
  const flexible = version >= 2;
  const {
    errorCode = 0,
    principalType,
    principalName,
    tokenRequesterPrincipalType = "",
    tokenRequesterPrincipalName = "",
    issueTimestampMs,
    expiryTimestampMs,
    maxTimestampMs,
    tokenId,
    hmac,
    throttleTimeMs = 0,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.TokenRequesterPrincipalType !== undefined || raw.token_requester_principal_type !== undefined) {
    checkSpelling(w, m, "tokenRequesterPrincipalType");
  }
  if (raw.TokenRequesterPrincipalName !== undefined || raw.token_requester_principal_name !== undefined) {
    checkSpelling(w, m, "tokenRequesterPrincipalName");
  }
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  writeInt16(w, "errorCode", errorCode);
  writeString(w, "principalType", principalType, flexible);
  writeString(w, "principalName", principalName, flexible);
  if (version >= 3) {
    writeString(w, "tokenRequesterPrincipalType", tokenRequesterPrincipalType, flexible);
  }
  else requireDefault(w, "tokenRequesterPrincipalType", tokenRequesterPrincipalType === "", "3+");
  if (version >= 3) {
    writeString(w, "tokenRequesterPrincipalName", tokenRequesterPrincipalName, flexible);
  }
  else requireDefault(w, "tokenRequesterPrincipalName", tokenRequesterPrincipalName === "", "3+");
  let p = w.reserve(24);
  p = putInt64(w, p, "issueTimestampMs", issueTimestampMs);
  p = putInt64(w, p, "expiryTimestampMs", expiryTimestampMs);
  putInt64(w, p, "maxTimestampMs", maxTimestampMs);
  writeString(w, "tokenId", tokenId, flexible);
  writeBytes(w, "hmac", hmac, flexible);
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The CreateDelegationToken API for clients: encodes requests and decodes responses.
 *
 * Creates a delegation token, which is a temporary secret that lets other processes authenticate
 * as its owner through SCRAM (KIP-48). An admin client sends it to any broker, which forwards it
 * to the active controller. The connection must be authenticated with SASL or a TLS client
 * certificate, and not with another token.
 *
 * Returns the new token, including its secret. DELEGATION_TOKEN_AUTH_DISABLED (61) means that the
 * cluster has no `delegation.token.secret.key`, and DELEGATION_TOKEN_REQUEST_NOT_ALLOWED (64)
 * that the connection is anonymous or was authenticated with a token.
 *
 * See {@linkcode CreateDelegationTokenRequest} and {@linkcode CreateDelegationTokenResponse} for the fields.
 */
export const CreateDelegationToken: Api<
  CreateDelegationTokenRequestInit,
  CreateDelegationTokenResponse
> = {
  name: "CreateDelegationToken",
  key: 38,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  throttlesFrom: 1,
  requestFields: {
    ownerPrincipalType: true,
    ownerPrincipalName: true,
    renewers: [{
      principalType: true,
      principalName: true,
    }],
    maxLifetimeMs: true,
  },
  encodeRequest: encodeCreateDelegationTokenRequest,
  decodeResponse: decodeCreateDelegationTokenResponse,
  requestWriter: [encodeCreateDelegationTokenRequest, 0, 3, writeCreateDelegationTokenRequest],
  responseReader: [decodeCreateDelegationTokenResponse, 0, 3, readCreateDelegationTokenResponse],
};

/** The CreateDelegationToken API for servers: decodes requests and encodes responses. */
export const CreateDelegationTokenServer: ServerApi<
  CreateDelegationTokenRequest,
  CreateDelegationTokenResponseInit
> = {
  name: "CreateDelegationToken",
  key: 38,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decodeRequest: decodeCreateDelegationTokenRequest,
  encodeResponse: encodeCreateDelegationTokenResponse,
  responseWriter: [encodeCreateDelegationTokenResponse, 0, 3, writeCreateDelegationTokenResponse],
  requestReader: [decodeCreateDelegationTokenRequest, 0, 3, readCreateDelegationTokenRequest],
};

const createDelegationTokenRequestCreatableRenewersShape: StructShape = {
  fields: [
    { name: "principalType", type: "string", versions: [0, 32767], required: true },
    { name: "principalName", type: "string", versions: [0, 32767], required: true },
  ],
};

/** Describes CreateDelegationTokenRequest for `formatJson` and `parseJson`. */
export const createDelegationTokenRequestShape: Shape<CreateDelegationTokenRequest> = {
  name: "CreateDelegationTokenRequest",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    { name: "ownerPrincipalType", type: "string", versions: [3, 32767], nullable: [3, 32767] },
    { name: "ownerPrincipalName", type: "string", versions: [3, 32767], nullable: [3, 32767] },
    {
      name: "renewers",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: createDelegationTokenRequestCreatableRenewersShape,
    },
    { name: "maxLifetimeMs", type: "int64", versions: [0, 32767] },
  ],
};

/** Describes CreateDelegationTokenResponse for `formatJson` and `parseJson`. */
export const createDelegationTokenResponseShape: Shape<CreateDelegationTokenResponse> = {
  name: "CreateDelegationTokenResponse",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "principalType", type: "string", versions: [0, 32767] },
    { name: "principalName", type: "string", versions: [0, 32767] },
    { name: "tokenRequesterPrincipalType", type: "string", versions: [3, 32767] },
    { name: "tokenRequesterPrincipalName", type: "string", versions: [3, 32767] },
    { name: "issueTimestampMs", type: "int64", versions: [0, 32767] },
    { name: "expiryTimestampMs", type: "int64", versions: [0, 32767] },
    { name: "maxTimestampMs", type: "int64", versions: [0, 32767] },
    { name: "tokenId", type: "string", versions: [0, 32767] },
    { name: "hmac", type: "bytes", versions: [0, 32767] },
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
  ],
};
