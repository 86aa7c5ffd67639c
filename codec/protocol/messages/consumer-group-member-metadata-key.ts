// Generated from schemas/group/ConsumerGroupMemberMetadataKey.json. Do not edit.

/**
 * ConsumerGroupMemberMetadataKey (coordinator-key, key 5), versions 0.
 *
 * @module
 */
import {
  type Bytes,
  CLASSIC,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  type Reader,
  readString,
  requireNoTags,
  runDecode,
  runEncode,
  type Shape,
  type Writer,
  writeString,
} from "../wire/mod.ts";

/**
 * Decodes the body of a ConsumerGroupMemberMetadataKey.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the record type, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeConsumerGroupMemberMetadataKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerGroupMemberMetadataKey {
  return runDecode(
    "ConsumerGroupMemberMetadataKey",
    0,
    0,
    readConsumerGroupMemberMetadataKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a ConsumerGroupMemberMetadataKey into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeConsumerGroupMemberMetadataKey(
  message: ConsumerGroupMemberMetadataKeyInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerGroupMemberMetadataKey",
    0,
    0,
    writeConsumerGroupMemberMetadataKey,
    message,
    version,
  );
}

/** Both directions of ConsumerGroupMemberMetadataKey, for registries. */
export const ConsumerGroupMemberMetadataKeyCodec: MessageCodec<
  ConsumerGroupMemberMetadataKey,
  ConsumerGroupMemberMetadataKeyInit
> = {
  name: "ConsumerGroupMemberMetadataKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 5,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeConsumerGroupMemberMetadataKey,
  encode: encodeConsumerGroupMemberMetadataKey,
  write: writeConsumerGroupMemberMetadataKey,
};

/**
 * ConsumerGroupMemberMetadataKey: the key of a coordinator's record, key 5, versions 0, no flexible version.
 */
export interface ConsumerGroupMemberMetadataKey {
  /**
   * string, versions 0.
   *
   * @generated from ConsumerGroupMemberMetadataKey.json GroupId
   */
  groupId: string;
  /**
   * string, versions 0.
   *
   * @generated from ConsumerGroupMemberMetadataKey.json MemberId
   */
  memberId: string;
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/**
 * What encoders take for ConsumerGroupMemberMetadataKey; fields with a default may be left out.
 */
export interface ConsumerGroupMemberMetadataKeyInit {
  /** See {@linkcode ConsumerGroupMemberMetadataKey.groupId}. */
  groupId: string;
  /** See {@linkcode ConsumerGroupMemberMetadataKey.memberId}. */
  memberId: string;
  /** No version has tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readConsumerGroupMemberMetadataKey(r: Reader): ConsumerGroupMemberMetadataKey {
  const m: ConsumerGroupMemberMetadataKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
    memberId: readString(r, "memberId", CLASSIC),
  };
  return m;
}

function writeConsumerGroupMemberMetadataKey(
  w: Writer,
  m: ConsumerGroupMemberMetadataKeyInit,
): void {
  const { groupId, memberId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  writeString(w, "memberId", memberId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** The shape of ConsumerGroupMemberMetadataKey. */
export const consumerGroupMemberMetadataKeyShape: Shape = {
  name: "ConsumerGroupMemberMetadataKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
    { name: "memberId", type: "string", versions: [0, 0] },
  ],
};
