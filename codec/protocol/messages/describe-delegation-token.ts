// Generated from schemas/clients/DescribeDelegationToken{Request,Response}.json. Do not edit.

/**
 * The DescribeDelegationToken API (key 41), versions 0-3.
 *
 * Lists delegation tokens, including their secrets (KIP-48). An admin client sends it to any
 * broker. It sees the tokens that it owns, requested or may renew, and those for which it has the
 * `DESCRIBE` permission on the token or `DESCRIBE_TOKENS` on the owner.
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
  type InvalidText,
  type MessageCodec,
  putInt64,
  readBytes,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readNullableCount,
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
  writeNullableCount,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a DescribeDelegationTokenRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeDelegationTokenRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeDelegationTokenRequest {
  return runDecode(
    "DescribeDelegationTokenRequest",
    0,
    3,
    readDescribeDelegationTokenRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeDelegationTokenRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 3.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeDelegationTokenRequest(
  message: DescribeDelegationTokenRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "DescribeDelegationTokenRequest",
    0,
    3,
    writeDescribeDelegationTokenRequest,
    message,
    version,
  );
}

/** The codec of DescribeDelegationTokenRequest, for registries and tracing. */
export const DescribeDelegationTokenRequestCodec: MessageCodec<
  DescribeDelegationTokenRequest,
  DescribeDelegationTokenRequestInit
> = {
  name: "DescribeDelegationTokenRequest",
  type: "request",
  module: "clients",
  apiKey: 41,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decode: decodeDescribeDelegationTokenRequest,
  encode: encodeDescribeDelegationTokenRequest,
};

/** A struct in DescribeDelegationTokenRequest, versions 0-3. */
export interface DescribeDelegationTokenRequestOwner {
  /**
   * The type of the principal to match, which is normally `User`.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeDelegationTokenRequest.json DescribeDelegationTokenOwner.PrincipalType
   */
  principalType: string;
  /**
   * The exact name of the principal to match, without the `User:` prefix.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeDelegationTokenRequest.json DescribeDelegationTokenOwner.PrincipalName
   */
  principalName: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeDelegationTokenRequestOwner. Omitted fields get their default value.
 */
export interface DescribeDelegationTokenRequestOwnerInit {
  /**
   * The type of the principal to match, which is normally `User`.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeDelegationTokenRequestOwner.principalType}.
   */
  principalType: string;
  /**
   * The exact name of the principal to match, without the `User:` prefix.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeDelegationTokenRequestOwner.principalName}.
   */
  principalName: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Lists delegation tokens, including their secrets (KIP-48). An admin client sends it to any
 * broker. It sees the tokens that it owns, requested or may renew, and those for which it has the
 * `DESCRIBE` permission on the token or `DESCRIBE_TOKENS` on the owner.
 *
 * A request with API key 41. Versions: 0-3. Flexible versions: 2+.
 */
export interface DescribeDelegationTokenRequest {
  /**
   * Selects the tokens that any of these principals owns, requested or may renew. Null selects all
   * tokens that the client may see, and an empty list selects none.
   *
   * Type []DescribeDelegationTokenOwner, versions 0+, nullable in 0+.
   *
   * @generated from DescribeDelegationTokenRequest.json Owners
   */
  owners: readonly DescribeDelegationTokenRequestOwner[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Lists delegation tokens, including their secrets (KIP-48). An admin client sends it to any
 * broker. It sees the tokens that it owns, requested or may renew, and those for which it has the
 * `DESCRIBE` permission on the token or `DESCRIBE_TOKENS` on the owner.
 *
 * The input for encoding DescribeDelegationTokenRequest. Omitted fields get their default value.
 */
export interface DescribeDelegationTokenRequestInit {
  /**
   * Selects the tokens that any of these principals owns, requested or may renew. Null selects all
   * tokens that the client may see, and an empty list selects none.
   *
   * Type []DescribeDelegationTokenOwner, versions 0+, nullable in 0+.
   * See {@linkcode DescribeDelegationTokenRequest.owners}. Default: null.
   */
  owners?: readonly DescribeDelegationTokenRequestOwnerInit[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeDelegationTokenRequestOwnerList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeDelegationTokenRequestOwner[] {
  const flexible = version >= 2;
  const list = allocateList<DescribeDelegationTokenRequestOwner>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeDelegationTokenRequestOwner = {
      principalType: readString(r, "principalType", flexible, decodeCachedText),
      principalName: readString(r, "principalName", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeDelegationTokenRequest(
  r: Reader,
  version: number,
): DescribeDelegationTokenRequest {
  const flexible = version >= 2;
  const m: DescribeDelegationTokenRequest = {
    owners: readDescribeDelegationTokenRequestOwnerList(
      r,
      readNullableCount(r, "owners", flexible, version >= 2 ? 3 : 4),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDescribeDelegationTokenRequestOwnerList(
  w: Writer,
  list: readonly DescribeDelegationTokenRequestOwnerInit[] | null,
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

function writeDescribeDelegationTokenRequest(
  w: Writer,
  m: DescribeDelegationTokenRequestInit,
  version: number,
): void {
  const flexible = version >= 2;
  const { owners = null, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.Owners !== undefined) checkSpelling(w, m, "owners");
  writeDescribeDelegationTokenRequestOwnerList(
    w,
    owners,
    writeNullableCount(w, "owners", owners, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a DescribeDelegationTokenResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeDelegationTokenResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeDelegationTokenResponse {
  return runDecode(
    "DescribeDelegationTokenResponse",
    0,
    3,
    readDescribeDelegationTokenResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeDelegationTokenResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 3.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeDelegationTokenResponse(
  message: DescribeDelegationTokenResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "DescribeDelegationTokenResponse",
    0,
    3,
    writeDescribeDelegationTokenResponse,
    message,
    version,
  );
}

/** The codec of DescribeDelegationTokenResponse, for registries and tracing. */
export const DescribeDelegationTokenResponseCodec: MessageCodec<
  DescribeDelegationTokenResponse,
  DescribeDelegationTokenResponseInit
> = {
  name: "DescribeDelegationTokenResponse",
  type: "response",
  module: "clients",
  apiKey: 41,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decode: decodeDescribeDelegationTokenResponse,
  encode: encodeDescribeDelegationTokenResponse,
};

/** A struct in DescribeDelegationTokenResponse, versions 0-3. */
export interface DescribeDelegationTokenResponseDescribedDelegationTokenRenewer {
  /**
   * The type of the renewer, which is always `User` because no other type is accepted.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationTokenRenewer.PrincipalType
   */
  principalType: string;
  /**
   * The user name of the renewer, without the `User:` prefix.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationTokenRenewer.PrincipalName
   */
  principalName: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeDelegationTokenResponseDescribedDelegationTokenRenewer. Omitted fields get their default value.
 */
export interface DescribeDelegationTokenResponseDescribedDelegationTokenRenewerInit {
  /**
   * The type of the renewer, which is always `User` because no other type is accepted.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeDelegationTokenResponseDescribedDelegationTokenRenewer.principalType}.
   */
  principalType: string;
  /**
   * The user name of the renewer, without the `User:` prefix.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeDelegationTokenResponseDescribedDelegationTokenRenewer.principalName}.
   */
  principalName: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeDelegationTokenResponse, versions 0-3. */
export interface DescribeDelegationTokenResponseDescribedDelegationToken {
  /**
   * The type of the token's owner, which is normally `User`.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationToken.PrincipalType
   */
  principalType: string;
  /**
   * The name of the token's owner. A client that authenticates with the token acts as this
   * principal and is subject to its ACLs.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationToken.PrincipalName
   */
  principalName: string;
  /**
   * The type of the principal that sent the CreateDelegationToken request, which is normally
   * `User`.
   *
   * Type string, versions 3+.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationToken.TokenRequesterPrincipalType
   */
  tokenRequesterPrincipalType: string;
  /**
   * The name of the principal that sent the CreateDelegationToken request. It differs from the
   * owner if the token was created for another user (KIP-373).
   *
   * Type string, versions 3+.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationToken.TokenRequesterPrincipalName
   */
  tokenRequesterPrincipalName: string;
  /**
   * When the token was created, in milliseconds since the Unix epoch.
   *
   * Type int64, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationToken.IssueTimestamp
   */
  issueTimestamp: bigint;
  /**
   * When the token expires unless it is renewed, in milliseconds since the Unix epoch.
   * RenewDelegationToken can move it as far as `maxTimestamp`.
   *
   * Type int64, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationToken.ExpiryTimestamp
   */
  expiryTimestamp: bigint;
  /**
   * The time beyond which no renewal can extend the token, in milliseconds since the Unix epoch.
   *
   * Type int64, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationToken.MaxTimestamp
   */
  maxTimestamp: bigint;
  /**
   * The public identifier of the token. It is the SCRAM user name when a client authenticates with
   * the token.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationToken.TokenId
   */
  tokenId: string;
  /**
   * The token's secret, computed from `tokenId` and `delegation.token.secret.key`. Its Base64 form
   * is the SCRAM password, and the bytes identify the token when it is renewed or expired.
   *
   * Type bytes, versions 0+, secret.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationToken.Hmac
   */
  hmac: Uint8Array;
  /**
   * The principals that were named at creation as allowed to renew or expire the token. The owner
   * may do so without being listed.
   *
   * Type []DescribedDelegationTokenRenewer, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationToken.Renewers
   */
  renewers: readonly DescribeDelegationTokenResponseDescribedDelegationTokenRenewer[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeDelegationTokenResponseDescribedDelegationToken. Omitted fields get their default value.
 */
export interface DescribeDelegationTokenResponseDescribedDelegationTokenInit {
  /**
   * The type of the token's owner, which is normally `User`.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeDelegationTokenResponseDescribedDelegationToken.principalType}.
   */
  principalType: string;
  /**
   * The name of the token's owner. A client that authenticates with the token acts as this
   * principal and is subject to its ACLs.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeDelegationTokenResponseDescribedDelegationToken.principalName}.
   */
  principalName: string;
  /**
   * The type of the principal that sent the CreateDelegationToken request, which is normally
   * `User`.
   *
   * Type string, versions 3+.
   * See {@linkcode DescribeDelegationTokenResponseDescribedDelegationToken.tokenRequesterPrincipalType}.
   */
  tokenRequesterPrincipalType?: string | undefined;
  /**
   * The name of the principal that sent the CreateDelegationToken request. It differs from the
   * owner if the token was created for another user (KIP-373).
   *
   * Type string, versions 3+.
   * See {@linkcode DescribeDelegationTokenResponseDescribedDelegationToken.tokenRequesterPrincipalName}.
   */
  tokenRequesterPrincipalName?: string | undefined;
  /**
   * When the token was created, in milliseconds since the Unix epoch.
   *
   * Type int64, versions 0+.
   * See {@linkcode DescribeDelegationTokenResponseDescribedDelegationToken.issueTimestamp}.
   */
  issueTimestamp: bigint;
  /**
   * When the token expires unless it is renewed, in milliseconds since the Unix epoch.
   * RenewDelegationToken can move it as far as `maxTimestamp`.
   *
   * Type int64, versions 0+.
   * See {@linkcode DescribeDelegationTokenResponseDescribedDelegationToken.expiryTimestamp}.
   */
  expiryTimestamp: bigint;
  /**
   * The time beyond which no renewal can extend the token, in milliseconds since the Unix epoch.
   *
   * Type int64, versions 0+.
   * See {@linkcode DescribeDelegationTokenResponseDescribedDelegationToken.maxTimestamp}.
   */
  maxTimestamp: bigint;
  /**
   * The public identifier of the token. It is the SCRAM user name when a client authenticates with
   * the token.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeDelegationTokenResponseDescribedDelegationToken.tokenId}.
   */
  tokenId: string;
  /**
   * The token's secret, computed from `tokenId` and `delegation.token.secret.key`. Its Base64 form
   * is the SCRAM password, and the bytes identify the token when it is renewed or expired.
   *
   * Type bytes, versions 0+, secret.
   * See {@linkcode DescribeDelegationTokenResponseDescribedDelegationToken.hmac}.
   */
  hmac: Uint8Array;
  /**
   * The principals that were named at creation as allowed to renew or expire the token. The owner
   * may do so without being listed.
   *
   * Type []DescribedDelegationTokenRenewer, versions 0+.
   * See {@linkcode DescribeDelegationTokenResponseDescribedDelegationToken.renewers}.
   */
  renewers: readonly DescribeDelegationTokenResponseDescribedDelegationTokenRenewerInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the matching tokens with their secrets, so it should not be logged. Its usual errors
 * mean that tokens are disabled or that the connection may not manage them, and retrying does not
 * help.
 *
 * A response with API key 41. Versions: 0-3. Flexible versions: 2+.
 */
export interface DescribeDelegationTokenResponse {
  /**
   * 0 on success. It is DELEGATION_TOKEN_AUTH_DISABLED (61) if `delegation.token.secret.key` is not
   * set, and DELEGATION_TOKEN_REQUEST_NOT_ALLOWED (64) if the connection is anonymous or was
   * authenticated with a token.
   *
   * Type int16, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * The matching tokens, in no particular order. Those that the client may not see are left out
   * without an error.
   *
   * Type []DescribedDelegationToken, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json Tokens
   */
  tokens: readonly DescribeDelegationTokenResponseDescribedDelegationToken[];
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the matching tokens with their secrets, so it should not be logged. Its usual errors
 * mean that tokens are disabled or that the connection may not manage them, and retrying does not
 * help.
 *
 * The input for encoding DescribeDelegationTokenResponse. Omitted fields get their default value.
 */
export interface DescribeDelegationTokenResponseInit {
  /**
   * 0 on success. It is DELEGATION_TOKEN_AUTH_DISABLED (61) if `delegation.token.secret.key` is not
   * set, and DELEGATION_TOKEN_REQUEST_NOT_ALLOWED (64) if the connection is anonymous or was
   * authenticated with a token.
   *
   * Type int16, versions 0+.
   * See {@linkcode DescribeDelegationTokenResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The matching tokens, in no particular order. Those that the client may not see are left out
   * without an error.
   *
   * Type []DescribedDelegationToken, versions 0+.
   * See {@linkcode DescribeDelegationTokenResponse.tokens}.
   */
  tokens: readonly DescribeDelegationTokenResponseDescribedDelegationTokenInit[];
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeDelegationTokenResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeDelegationTokenResponseDescribedDelegationTokenRenewerList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeDelegationTokenResponseDescribedDelegationTokenRenewer[] {
  const flexible = version >= 2;
  const list = allocateList<DescribeDelegationTokenResponseDescribedDelegationTokenRenewer>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeDelegationTokenResponseDescribedDelegationTokenRenewer = {
      principalType: readString(r, "principalType", flexible, decodeCachedText),
      principalName: readString(r, "principalName", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeDelegationTokenResponseDescribedDelegationTokenList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeDelegationTokenResponseDescribedDelegationToken[] {
  const flexible = version >= 2;
  const list = allocateList<DescribeDelegationTokenResponseDescribedDelegationToken>(r, n, 112);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeDelegationTokenResponseDescribedDelegationToken = {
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
      issueTimestamp: readInt64(r, "issueTimestamp"),
      expiryTimestamp: readInt64(r, "expiryTimestamp"),
      maxTimestamp: readInt64(r, "maxTimestamp"),
      tokenId: readString(r, "tokenId", flexible),
      hmac: readBytes(r, "hmac", flexible),
      renewers: readDescribeDelegationTokenResponseDescribedDelegationTokenRenewerList(
        r,
        readCount(r, "renewers", flexible, version >= 2 ? 3 : 4),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeDelegationTokenResponse(
  r: Reader,
  version: number,
): DescribeDelegationTokenResponse {
  const flexible = version >= 2;
  const m: DescribeDelegationTokenResponse = {
    errorCode: readInt16(r, "errorCode"),
    tokens: readDescribeDelegationTokenResponseDescribedDelegationTokenList(
      r,
      readCount(r, "tokens", flexible, version >= 3 ? 32 : version >= 2 ? 30 : 38),
      version,
    ),
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDescribeDelegationTokenResponseDescribedDelegationTokenRenewerList(
  w: Writer,
  list: readonly DescribeDelegationTokenResponseDescribedDelegationTokenRenewerInit[] | null,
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

function writeDescribeDelegationTokenResponseDescribedDelegationTokenList(
  w: Writer,
  list: readonly DescribeDelegationTokenResponseDescribedDelegationTokenInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      principalType,
      principalName,
      tokenRequesterPrincipalType = "",
      tokenRequesterPrincipalName = "",
      issueTimestamp,
      expiryTimestamp,
      maxTimestamp,
      tokenId,
      hmac,
      renewers,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.TokenRequesterPrincipalType !== undefined || raw.token_requester_principal_type !== undefined) {
      checkSpelling(w, m, "tokenRequesterPrincipalType");
    }
    if (raw.TokenRequesterPrincipalName !== undefined || raw.token_requester_principal_name !== undefined) {
      checkSpelling(w, m, "tokenRequesterPrincipalName");
    }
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
    p = putInt64(w, p, "issueTimestamp", issueTimestamp);
    p = putInt64(w, p, "expiryTimestamp", expiryTimestamp);
    putInt64(w, p, "maxTimestamp", maxTimestamp);
    writeString(w, "tokenId", tokenId, flexible);
    writeBytes(w, "hmac", hmac, flexible);
    writeDescribeDelegationTokenResponseDescribedDelegationTokenRenewerList(
      w,
      renewers,
      writeCount(w, "renewers", renewers, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeDelegationTokenResponse(
  w: Writer,
  m: DescribeDelegationTokenResponseInit,
  version: number,
): void {
  const flexible = version >= 2;
  const { errorCode = 0, tokens, throttleTimeMs = 0, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  writeInt16(w, "errorCode", errorCode);
  writeDescribeDelegationTokenResponseDescribedDelegationTokenList(
    w,
    tokens,
    writeCount(w, "tokens", tokens, flexible),
    version,
  );
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The DescribeDelegationToken API for clients: encodes requests and decodes responses.
 *
 * Lists delegation tokens, including their secrets (KIP-48). An admin client sends it to any
 * broker. It sees the tokens that it owns, requested or may renew, and those for which it has the
 * `DESCRIBE` permission on the token or `DESCRIBE_TOKENS` on the owner.
 *
 * Returns the matching tokens with their secrets, so it should not be logged. Its usual errors
 * mean that tokens are disabled or that the connection may not manage them, and retrying does not
 * help.
 *
 * See {@linkcode DescribeDelegationTokenRequest} and {@linkcode DescribeDelegationTokenResponse} for the fields.
 */
export const DescribeDelegationToken: Api<
  DescribeDelegationTokenRequestInit,
  DescribeDelegationTokenResponse
> = {
  name: "DescribeDelegationToken",
  key: 41,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  throttlesFrom: 1,
  requestFields: {
    owners: [{
      principalType: true,
      principalName: true,
    }],
  },
  encodeRequest: encodeDescribeDelegationTokenRequest,
  decodeResponse: decodeDescribeDelegationTokenResponse,
  requestWriter: [encodeDescribeDelegationTokenRequest, 0, 3, writeDescribeDelegationTokenRequest],
  responseReader: [
    decodeDescribeDelegationTokenResponse,
    0,
    3,
    readDescribeDelegationTokenResponse,
  ],
};

/** The DescribeDelegationToken API for servers: decodes requests and encodes responses. */
export const DescribeDelegationTokenServer: ServerApi<
  DescribeDelegationTokenRequest,
  DescribeDelegationTokenResponseInit
> = {
  name: "DescribeDelegationToken",
  key: 41,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decodeRequest: decodeDescribeDelegationTokenRequest,
  encodeResponse: encodeDescribeDelegationTokenResponse,
  responseWriter: [
    encodeDescribeDelegationTokenResponse,
    0,
    3,
    writeDescribeDelegationTokenResponse,
  ],
  requestReader: [decodeDescribeDelegationTokenRequest, 0, 3, readDescribeDelegationTokenRequest],
};

const describeDelegationTokenRequestOwnerShape: StructShape = {
  fields: [
    { name: "principalType", type: "string", versions: [0, 32767], required: true },
    { name: "principalName", type: "string", versions: [0, 32767], required: true },
  ],
};

/** Describes DescribeDelegationTokenRequest for `formatJson` and `parseJson`. */
export const describeDelegationTokenRequestShape: Shape<DescribeDelegationTokenRequest> = {
  name: "DescribeDelegationTokenRequest",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    {
      name: "owners",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      struct: describeDelegationTokenRequestOwnerShape,
    },
  ],
};

const describeDelegationTokenResponseDescribedDelegationTokenRenewerShape: StructShape = {
  fields: [
    { name: "principalType", type: "string", versions: [0, 32767] },
    { name: "principalName", type: "string", versions: [0, 32767] },
  ],
};

const describeDelegationTokenResponseDescribedDelegationTokenShape: StructShape = {
  fields: [
    { name: "principalType", type: "string", versions: [0, 32767] },
    { name: "principalName", type: "string", versions: [0, 32767] },
    { name: "tokenRequesterPrincipalType", type: "string", versions: [3, 32767] },
    { name: "tokenRequesterPrincipalName", type: "string", versions: [3, 32767] },
    { name: "issueTimestamp", type: "int64", versions: [0, 32767] },
    { name: "expiryTimestamp", type: "int64", versions: [0, 32767] },
    { name: "maxTimestamp", type: "int64", versions: [0, 32767] },
    { name: "tokenId", type: "string", versions: [0, 32767] },
    { name: "hmac", type: "bytes", versions: [0, 32767] },
    {
      name: "renewers",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeDelegationTokenResponseDescribedDelegationTokenRenewerShape,
    },
  ],
};

/** Describes DescribeDelegationTokenResponse for `formatJson` and `parseJson`. */
export const describeDelegationTokenResponseShape: Shape<DescribeDelegationTokenResponse> = {
  name: "DescribeDelegationTokenResponse",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "tokens",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeDelegationTokenResponseDescribedDelegationTokenShape,
    },
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
  ],
};
