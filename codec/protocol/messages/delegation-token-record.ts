// Generated from schemas/metadata/DelegationTokenRecord.json. Do not edit.

/**
 * DelegationTokenRecord (metadata, key 10), versions 0.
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
 * Decodes the body of a DelegationTokenRecord.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after frame version, api key and version.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a DelegationTokenRecord into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeDelegationTokenRecord(
  message: DelegationTokenRecordInit,
  version: number,
): Bytes {
  return runEncode("DelegationTokenRecord", 0, 0, writeDelegationTokenRecord, message, version);
}

/** Both directions of DelegationTokenRecord, for registries. */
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
  write: writeDelegationTokenRecord,
};

/** DelegationTokenRecord: a record, key 10, versions 0, flexible versions 0+. */
export interface DelegationTokenRecord {
  /**
   * string, versions 0+.
   *
   * @generated from DelegationTokenRecord.json Owner
   */
  owner: string;
  /**
   * string, versions 0+.
   *
   * @generated from DelegationTokenRecord.json Requester
   */
  requester: string;
  /**
   * []string, versions 0+.
   *
   * @generated from DelegationTokenRecord.json Renewers
   */
  renewers: readonly string[];
  /**
   * int64, versions 0+.
   *
   * @generated from DelegationTokenRecord.json IssueTimestamp
   */
  issueTimestamp: bigint;
  /**
   * int64, versions 0+.
   *
   * @generated from DelegationTokenRecord.json MaxTimestamp
   */
  maxTimestamp: bigint;
  /**
   * int64, versions 0+.
   *
   * @generated from DelegationTokenRecord.json ExpirationTimestamp
   */
  expirationTimestamp: bigint;
  /**
   * string, versions 0+.
   *
   * @generated from DelegationTokenRecord.json TokenId
   */
  tokenId: string;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for DelegationTokenRecord; fields with a default may be left out. */
export interface DelegationTokenRecordInit {
  /** See {@linkcode DelegationTokenRecord.owner}. */
  owner: string;
  /** See {@linkcode DelegationTokenRecord.requester}. */
  requester: string;
  /** See {@linkcode DelegationTokenRecord.renewers}. */
  renewers: readonly string[];
  /** See {@linkcode DelegationTokenRecord.issueTimestamp}. */
  issueTimestamp: bigint;
  /** See {@linkcode DelegationTokenRecord.maxTimestamp}. */
  maxTimestamp: bigint;
  /** See {@linkcode DelegationTokenRecord.expirationTimestamp}. */
  expirationTimestamp: bigint;
  /** See {@linkcode DelegationTokenRecord.tokenId}. */
  tokenId: string;
  /** Further tagged fields, in any order; none of them known to the version. */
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
  const atIssueTimestamp = w.reserve(24);
  putInt64(w, atIssueTimestamp, "issueTimestamp", issueTimestamp);
  putInt64(w, atIssueTimestamp + 8, "maxTimestamp", maxTimestamp);
  putInt64(w, atIssueTimestamp + 16, "expirationTimestamp", expirationTimestamp);
  writeString(w, "tokenId", tokenId, COMPACT);
  writeUnknownTags(w, unknownTaggedFields);
}

/** The shape of DelegationTokenRecord. */
export const delegationTokenRecordShape: Shape = {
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
