// Generated from schemas/clients/DescribeDelegationToken{Request,Response}.json. Do not edit.

/**
 * The DescribeDelegationToken API (key 41), versions 0-3.
 *
 * @module
 */
import {
  allocateList,
  type Api,
  type Bytes,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  orNull,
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

/** The codec of DescribeDelegationTokenRequest, for registries, `encodeInto` and tracing. */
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
  write: writeDescribeDelegationTokenRequest,
};

/** A struct in DescribeDelegationTokenRequest, versions 0-3. */
export interface DescribeDelegationTokenRequestOwner {
  /**
   * Type string, versions 0+.
   *
   * @generated from DescribeDelegationTokenRequest.json DescribeDelegationTokenOwner.PrincipalType
   */
  principalType: string;
  /**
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
  /** See {@linkcode DescribeDelegationTokenRequestOwner.principalType}. */
  principalType: string;
  /** See {@linkcode DescribeDelegationTokenRequestOwner.principalName}. */
  principalName: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A request with API key 41. Versions: 0-3. Flexible versions: 2+. */
export interface DescribeDelegationTokenRequest {
  /**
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
 * The input for encoding DescribeDelegationTokenRequest. Omitted fields get their default value.
 */
export interface DescribeDelegationTokenRequestInit {
  /** See {@linkcode DescribeDelegationTokenRequest.owners}. Default: null. */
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
    owners: orNull(
      readNullableCount(r, "owners", flexible, version >= 2 ? 3 : 4),
      (n) => readDescribeDelegationTokenRequestOwnerList(r, n, version),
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

/** The codec of DescribeDelegationTokenResponse, for registries, `encodeInto` and tracing. */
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
  write: writeDescribeDelegationTokenResponse,
};

/** A struct in DescribeDelegationTokenResponse, versions 0-3. */
export interface DescribeDelegationTokenResponseDescribedDelegationTokenRenewer {
  /**
   * Type string, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationTokenRenewer.PrincipalType
   */
  principalType: string;
  /**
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
   * See {@linkcode DescribeDelegationTokenResponseDescribedDelegationTokenRenewer.principalType}.
   */
  principalType: string;
  /**
   * See {@linkcode DescribeDelegationTokenResponseDescribedDelegationTokenRenewer.principalName}.
   */
  principalName: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeDelegationTokenResponse, versions 0-3. */
export interface DescribeDelegationTokenResponseDescribedDelegationToken {
  /**
   * Type string, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationToken.PrincipalType
   */
  principalType: string;
  /**
   * Type string, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationToken.PrincipalName
   */
  principalName: string;
  /**
   * Type string, versions 3+.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationToken.TokenRequesterPrincipalType
   */
  tokenRequesterPrincipalType: string;
  /**
   * Type string, versions 3+.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationToken.TokenRequesterPrincipalName
   */
  tokenRequesterPrincipalName: string;
  /**
   * Type int64, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationToken.IssueTimestamp
   */
  issueTimestamp: bigint;
  /**
   * Type int64, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationToken.ExpiryTimestamp
   */
  expiryTimestamp: bigint;
  /**
   * Type int64, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationToken.MaxTimestamp
   */
  maxTimestamp: bigint;
  /**
   * Type string, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationToken.TokenId
   */
  tokenId: string;
  /**
   * Type bytes, versions 0+, secret.
   *
   * @generated from DescribeDelegationTokenResponse.json DescribedDelegationToken.Hmac
   */
  hmac: Uint8Array;
  /**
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
  /** See {@linkcode DescribeDelegationTokenResponseDescribedDelegationToken.principalType}. */
  principalType: string;
  /** See {@linkcode DescribeDelegationTokenResponseDescribedDelegationToken.principalName}. */
  principalName: string;
  /**
   * See {@linkcode DescribeDelegationTokenResponseDescribedDelegationToken.tokenRequesterPrincipalType}.
   */
  tokenRequesterPrincipalType?: string | undefined;
  /**
   * See {@linkcode DescribeDelegationTokenResponseDescribedDelegationToken.tokenRequesterPrincipalName}.
   */
  tokenRequesterPrincipalName?: string | undefined;
  /** See {@linkcode DescribeDelegationTokenResponseDescribedDelegationToken.issueTimestamp}. */
  issueTimestamp: bigint;
  /**
   * See {@linkcode DescribeDelegationTokenResponseDescribedDelegationToken.expiryTimestamp}.
   */
  expiryTimestamp: bigint;
  /** See {@linkcode DescribeDelegationTokenResponseDescribedDelegationToken.maxTimestamp}. */
  maxTimestamp: bigint;
  /** See {@linkcode DescribeDelegationTokenResponseDescribedDelegationToken.tokenId}. */
  tokenId: string;
  /** See {@linkcode DescribeDelegationTokenResponseDescribedDelegationToken.hmac}. */
  hmac: Uint8Array;
  /** See {@linkcode DescribeDelegationTokenResponseDescribedDelegationToken.renewers}. */
  renewers: readonly DescribeDelegationTokenResponseDescribedDelegationTokenRenewerInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A response with API key 41. Versions: 0-3. Flexible versions: 2+. */
export interface DescribeDelegationTokenResponse {
  /**
   * Type int16, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Type []DescribedDelegationToken, versions 0+.
   *
   * @generated from DescribeDelegationTokenResponse.json Tokens
   */
  tokens: readonly DescribeDelegationTokenResponseDescribedDelegationToken[];
  /**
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
 * The input for encoding DescribeDelegationTokenResponse. Omitted fields get their default value.
 */
export interface DescribeDelegationTokenResponseInit {
  /** See {@linkcode DescribeDelegationTokenResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode DescribeDelegationTokenResponse.tokens}. */
  tokens: readonly DescribeDelegationTokenResponseDescribedDelegationTokenInit[];
  /** See {@linkcode DescribeDelegationTokenResponse.throttleTimeMs}. */
  throttleTimeMs: number;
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
    const atIssueTimestamp = w.reserve(24);
    putInt64(w, atIssueTimestamp, "issueTimestamp", issueTimestamp);
    putInt64(w, atIssueTimestamp + 8, "expiryTimestamp", expiryTimestamp);
    putInt64(w, atIssueTimestamp + 16, "maxTimestamp", maxTimestamp);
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
  const { errorCode, tokens, throttleTimeMs, unknownTaggedFields } = m;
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

/** The DescribeDelegationToken API for clients: encodes requests and decodes responses. */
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
  encodeRequest: encodeDescribeDelegationTokenRequest,
  decodeResponse: decodeDescribeDelegationTokenResponse,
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
};

const describeDelegationTokenRequestOwnerShape: StructShape = {
  fields: [
    { name: "principalType", type: "string", versions: [0, 32767], required: true },
    { name: "principalName", type: "string", versions: [0, 32767], required: true },
  ],
};

/** Describes DescribeDelegationTokenRequest for `formatJson` and `parseJson`. */
export const describeDelegationTokenRequestShape: Shape = {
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
export const describeDelegationTokenResponseShape: Shape = {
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
