// Generated from schemas/metadata/DelegationTokenRecord.json. Do not edit.

/**
 * The DelegationTokenRecord message, versions 0.
 *
 * A record in the KRaft metadata log that creates a delegation token or changes its expiry
 * (KIP-48). It does not contain the token's HMAC, which each node computes from `tokenId` and its
 * `delegation.token.secret.key` config.
 *
 * @module
 */
import {
  type Bytes,
  COMPACT,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putInt64,
  readCount,
  type Reader,
  readInt64,
  readList,
  readString,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  writeCount,
  writeList,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a DelegationTokenRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDelegationTokenRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DelegationTokenRecord {
  return runDecode(
    "DelegationTokenRecord",
    0,
    0,
    readDelegationTokenRecord,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DelegationTokenRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDelegationTokenRecord(
  message: DelegationTokenRecordInit,
  version: number,
): Bytes {
  return runEncode("DelegationTokenRecord", 0, 0, writeDelegationTokenRecord, message, version);
}

/** The codec of DelegationTokenRecord, for registries and tracing. */
export const DelegationTokenRecordCodec: MessageCodec<
  DelegationTokenRecord,
  DelegationTokenRecordInit
> = {
  name: "DelegationTokenRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 10,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeDelegationTokenRecord,
  encode: encodeDelegationTokenRecord,
};

/**
 * A record in the KRaft metadata log that creates a delegation token or changes its expiry
 * (KIP-48). It does not contain the token's HMAC, which each node computes from `tokenId` and its
 * `delegation.token.secret.key` config.
 *
 * A metadata record of type 10. Versions: 0. Flexible versions: 0+.
 */
export interface DelegationTokenRecord {
  /**
   * The principal that a client acts as when it authenticates with the token, such as `User:alice`.
   *
   * Type string, versions 0+.
   *
   * @generated from DelegationTokenRecord.json Owner
   */
  owner: string;
  /**
   * The principal that sent CreateDelegationToken. It differs from `owner` if the token was created
   * for another user (KIP-373).
   *
   * Type string, versions 0+.
   *
   * @generated from DelegationTokenRecord.json Requester
   */
  requester: string;
  /**
   * The principals, such as `User:bob`, that may renew or expire the token in addition to its
   * owner.
   *
   * Type []string, versions 0+.
   *
   * @generated from DelegationTokenRecord.json Renewers
   */
  renewers: readonly string[];
  /**
   * When the controller created the token, in milliseconds since the Unix epoch. Renewal does not
   * change it.
   *
   * Type int64, versions 0+.
   *
   * @generated from DelegationTokenRecord.json IssueTimestamp
   */
  issueTimestamp: bigint;
  /**
   * The time beyond which the token cannot be renewed, in milliseconds since the Unix epoch.
   * `delegation.token.max.lifetime.ms` limits it.
   *
   * Type int64, versions 0+.
   *
   * @generated from DelegationTokenRecord.json MaxTimestamp
   */
  maxTimestamp: bigint;
  /**
   * When the token expires unless it is renewed, in milliseconds since the Unix epoch. It is never
   * later than `maxTimestamp`.
   *
   * Type int64, versions 0+.
   *
   * @generated from DelegationTokenRecord.json ExpirationTimestamp
   */
  expirationTimestamp: bigint;
  /**
   * The token's random identifier, which a client uses as its SCRAM user name. A later record with
   * the same ID replaces this one.
   *
   * Type string, versions 0+.
   *
   * @generated from DelegationTokenRecord.json TokenId
   */
  tokenId: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that creates a delegation token or changes its expiry
 * (KIP-48). It does not contain the token's HMAC, which each node computes from `tokenId` and its
 * `delegation.token.secret.key` config.
 *
 * The input for encoding DelegationTokenRecord. Omitted fields get their default value.
 */
export interface DelegationTokenRecordInit {
  /**
   * The principal that a client acts as when it authenticates with the token, such as `User:alice`.
   *
   * Type string, versions 0+.
   * See {@linkcode DelegationTokenRecord.owner}.
   */
  owner: string;
  /**
   * The principal that sent CreateDelegationToken. It differs from `owner` if the token was created
   * for another user (KIP-373).
   *
   * Type string, versions 0+.
   * See {@linkcode DelegationTokenRecord.requester}.
   */
  requester: string;
  /**
   * The principals, such as `User:bob`, that may renew or expire the token in addition to its
   * owner.
   *
   * Type []string, versions 0+.
   * See {@linkcode DelegationTokenRecord.renewers}.
   */
  renewers: readonly string[];
  /**
   * When the controller created the token, in milliseconds since the Unix epoch. Renewal does not
   * change it.
   *
   * Type int64, versions 0+.
   * See {@linkcode DelegationTokenRecord.issueTimestamp}.
   */
  issueTimestamp: bigint;
  /**
   * The time beyond which the token cannot be renewed, in milliseconds since the Unix epoch.
   * `delegation.token.max.lifetime.ms` limits it.
   *
   * Type int64, versions 0+.
   * See {@linkcode DelegationTokenRecord.maxTimestamp}.
   */
  maxTimestamp: bigint;
  /**
   * When the token expires unless it is renewed, in milliseconds since the Unix epoch. It is never
   * later than `maxTimestamp`.
   *
   * Type int64, versions 0+.
   * See {@linkcode DelegationTokenRecord.expirationTimestamp}.
   */
  expirationTimestamp: bigint;
  /**
   * The token's random identifier, which a client uses as its SCRAM user name. A later record with
   * the same ID replaces this one.
   *
   * Type string, versions 0+.
   * See {@linkcode DelegationTokenRecord.tokenId}.
   */
  tokenId: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDelegationTokenRecord(r: Reader): DelegationTokenRecord {
  const m: DelegationTokenRecord = {
    owner: readString(r, "owner", COMPACT),
    requester: readString(r, "requester", COMPACT),
    renewers: readList(
      r,
      readCount(r, "renewers", COMPACT, 1),
      (r, i) => readString(r, i, COMPACT),
    ),
    issueTimestamp: readInt64(r, "issueTimestamp"),
    maxTimestamp: readInt64(r, "maxTimestamp"),
    expirationTimestamp: readInt64(r, "expirationTimestamp"),
    tokenId: readString(r, "tokenId", COMPACT),
  };
  readTags(r, m);
  return m;
}

function writeDelegationTokenRecord(w: Writer, m: DelegationTokenRecordInit): void {
  const {
    owner,
    requester,
    renewers,
    issueTimestamp,
    maxTimestamp,
    expirationTimestamp,
    tokenId,
    unknownTaggedFields,
  } = m;
  writeString(w, "owner", owner, COMPACT);
  writeString(w, "requester", requester, COMPACT);
  writeList(
    w,
    renewers,
    writeCount(w, "renewers", renewers, COMPACT),
    (w, i, x) => writeString(w, i, x, COMPACT),
  );
  let p = w.reserve(24);
  p = putInt64(w, p, "issueTimestamp", issueTimestamp);
  p = putInt64(w, p, "maxTimestamp", maxTimestamp);
  putInt64(w, p, "expirationTimestamp", expirationTimestamp);
  writeString(w, "tokenId", tokenId, COMPACT);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes DelegationTokenRecord for `formatJson` and `parseJson`. */
export const delegationTokenRecordShape: Shape<DelegationTokenRecord> = {
  name: "DelegationTokenRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "owner", type: "string", versions: [0, 32767] },
    { name: "requester", type: "string", versions: [0, 32767] },
    { name: "renewers", type: "string", array: true, versions: [0, 32767] },
    { name: "issueTimestamp", type: "int64", versions: [0, 32767] },
    { name: "maxTimestamp", type: "int64", versions: [0, 32767] },
    { name: "expirationTimestamp", type: "int64", versions: [0, 32767] },
    { name: "tokenId", type: "string", versions: [0, 32767] },
  ],
};
