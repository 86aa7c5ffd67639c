// Generated from schemas/group/ShareGroupMemberMetadataValue.json. Do not edit.

/**
 * ShareGroupMemberMetadataValue (coordinator-value, key 10), versions 0.
 *
 * @module
 */
import {
  type Bytes,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  readCount,
  type Reader,
  readList,
  readNullableString,
  readString,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  writeCount,
  writeList,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes the body of a ShareGroupMemberMetadataValue.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the version, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeShareGroupMemberMetadataValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareGroupMemberMetadataValue {
  return runDecode(
    "ShareGroupMemberMetadataValue",
    0,
    0,
    readShareGroupMemberMetadataValue,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a ShareGroupMemberMetadataValue into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeShareGroupMemberMetadataValue(
  message: ShareGroupMemberMetadataValueInit,
  version: number,
): Bytes {
  return runEncode(
    "ShareGroupMemberMetadataValue",
    0,
    0,
    writeShareGroupMemberMetadataValue,
    message,
    version,
  );
}

/** Both directions of ShareGroupMemberMetadataValue, for registries. */
export const ShareGroupMemberMetadataValueCodec: MessageCodec<
  ShareGroupMemberMetadataValue,
  ShareGroupMemberMetadataValueInit
> = {
  name: "ShareGroupMemberMetadataValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 10,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeShareGroupMemberMetadataValue,
  encode: encodeShareGroupMemberMetadataValue,
  write: writeShareGroupMemberMetadataValue,
};

/**
 * ShareGroupMemberMetadataValue: the value of a coordinator's record, key 10, versions 0, flexible versions 0+.
 */
export interface ShareGroupMemberMetadataValue {
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from ShareGroupMemberMetadataValue.json RackId
   */
  rackId: string | null;
  /**
   * string, versions 0+.
   *
   * @generated from ShareGroupMemberMetadataValue.json ClientId
   */
  clientId: string;
  /**
   * string, versions 0+.
   *
   * @generated from ShareGroupMemberMetadataValue.json ClientHost
   */
  clientHost: string;
  /**
   * []string, versions 0+.
   *
   * @generated from ShareGroupMemberMetadataValue.json SubscribedTopicNames
   */
  subscribedTopicNames: readonly string[];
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
 * What encoders take for ShareGroupMemberMetadataValue; fields with a default may be left out.
 */
export interface ShareGroupMemberMetadataValueInit {
  /** See {@linkcode ShareGroupMemberMetadataValue.rackId}. */
  rackId: string | null;
  /** See {@linkcode ShareGroupMemberMetadataValue.clientId}. */
  clientId: string;
  /** See {@linkcode ShareGroupMemberMetadataValue.clientHost}. */
  clientHost: string;
  /** See {@linkcode ShareGroupMemberMetadataValue.subscribedTopicNames}. */
  subscribedTopicNames: readonly string[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readShareGroupMemberMetadataValue(r: Reader): ShareGroupMemberMetadataValue {
  const m: ShareGroupMemberMetadataValue = {
    rackId: readNullableString(r, "rackId", COMPACT, decodeCachedText),
    clientId: readString(r, "clientId", COMPACT),
    clientHost: readString(r, "clientHost", COMPACT, decodeCachedText),
    subscribedTopicNames: readList(
      r,
      readCount(r, "subscribedTopicNames", COMPACT, 1),
      (r, i) => readString(r, i, COMPACT, decodeCachedText),
    ),
  };
  readTags(r, m);
  return m;
}

function writeShareGroupMemberMetadataValue(w: Writer, m: ShareGroupMemberMetadataValueInit): void {
  const { rackId, clientId, clientHost, subscribedTopicNames, unknownTaggedFields } = m;
  writeNullableString(w, "rackId", rackId, COMPACT);
  writeString(w, "clientId", clientId, COMPACT);
  writeString(w, "clientHost", clientHost, COMPACT);
  writeList(
    w,
    subscribedTopicNames,
    writeCount(w, "subscribedTopicNames", subscribedTopicNames, COMPACT),
    (w, i, x) => writeString(w, i, x, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/** The shape of ShareGroupMemberMetadataValue. */
export const shareGroupMemberMetadataValueShape: Shape = {
  name: "ShareGroupMemberMetadataValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "rackId", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "clientId", type: "string", versions: [0, 32767] },
    { name: "clientHost", type: "string", versions: [0, 32767] },
    { name: "subscribedTopicNames", type: "string", array: true, versions: [0, 32767] },
  ],
};
