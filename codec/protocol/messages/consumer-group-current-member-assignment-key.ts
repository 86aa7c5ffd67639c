// Generated from schemas/group/ConsumerGroupCurrentMemberAssignmentKey.json. Do not edit.

/**
 * ConsumerGroupCurrentMemberAssignmentKey (coordinator-key, key 8), versions 0.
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
 * Decodes the body of a ConsumerGroupCurrentMemberAssignmentKey.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the record type, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeConsumerGroupCurrentMemberAssignmentKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerGroupCurrentMemberAssignmentKey {
  return runDecode(
    "ConsumerGroupCurrentMemberAssignmentKey",
    0,
    0,
    readConsumerGroupCurrentMemberAssignmentKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a ConsumerGroupCurrentMemberAssignmentKey into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeConsumerGroupCurrentMemberAssignmentKey(
  message: ConsumerGroupCurrentMemberAssignmentKeyInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerGroupCurrentMemberAssignmentKey",
    0,
    0,
    writeConsumerGroupCurrentMemberAssignmentKey,
    message,
    version,
  );
}

/** Both directions of ConsumerGroupCurrentMemberAssignmentKey, for registries. */
export const ConsumerGroupCurrentMemberAssignmentKeyCodec: MessageCodec<
  ConsumerGroupCurrentMemberAssignmentKey,
  ConsumerGroupCurrentMemberAssignmentKeyInit
> = {
  name: "ConsumerGroupCurrentMemberAssignmentKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 8,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeConsumerGroupCurrentMemberAssignmentKey,
  encode: encodeConsumerGroupCurrentMemberAssignmentKey,
  write: writeConsumerGroupCurrentMemberAssignmentKey,
};

/**
 * ConsumerGroupCurrentMemberAssignmentKey: the key of a coordinator's record, key 8, versions 0, no flexible version.
 */
export interface ConsumerGroupCurrentMemberAssignmentKey {
  /**
   * string, versions 0.
   *
   * @generated from ConsumerGroupCurrentMemberAssignmentKey.json GroupId
   */
  groupId: string;
  /**
   * string, versions 0.
   *
   * @generated from ConsumerGroupCurrentMemberAssignmentKey.json MemberId
   */
  memberId: string;
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/**
 * What encoders take for ConsumerGroupCurrentMemberAssignmentKey; fields with a default may be left out.
 */
export interface ConsumerGroupCurrentMemberAssignmentKeyInit {
  /** See {@linkcode ConsumerGroupCurrentMemberAssignmentKey.groupId}. */
  groupId: string;
  /** See {@linkcode ConsumerGroupCurrentMemberAssignmentKey.memberId}. */
  memberId: string;
  /** No version has tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readConsumerGroupCurrentMemberAssignmentKey(
  r: Reader,
): ConsumerGroupCurrentMemberAssignmentKey {
  const m: ConsumerGroupCurrentMemberAssignmentKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
    memberId: readString(r, "memberId", CLASSIC),
  };
  return m;
}

function writeConsumerGroupCurrentMemberAssignmentKey(
  w: Writer,
  m: ConsumerGroupCurrentMemberAssignmentKeyInit,
): void {
  const { groupId, memberId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  writeString(w, "memberId", memberId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** The shape of ConsumerGroupCurrentMemberAssignmentKey. */
export const consumerGroupCurrentMemberAssignmentKeyShape: Shape = {
  name: "ConsumerGroupCurrentMemberAssignmentKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
    { name: "memberId", type: "string", versions: [0, 0] },
  ],
};
