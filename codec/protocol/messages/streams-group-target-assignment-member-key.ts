// Generated from schemas/group/StreamsGroupTargetAssignmentMemberKey.json. Do not edit.

/**
 * StreamsGroupTargetAssignmentMemberKey (coordinator-key, key 21), versions 0.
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
 * Decodes the body of a StreamsGroupTargetAssignmentMemberKey.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the record type, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeStreamsGroupTargetAssignmentMemberKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): StreamsGroupTargetAssignmentMemberKey {
  return runDecode(
    "StreamsGroupTargetAssignmentMemberKey",
    0,
    0,
    readStreamsGroupTargetAssignmentMemberKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a StreamsGroupTargetAssignmentMemberKey into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeStreamsGroupTargetAssignmentMemberKey(
  message: StreamsGroupTargetAssignmentMemberKeyInit,
  version: number,
): Bytes {
  return runEncode(
    "StreamsGroupTargetAssignmentMemberKey",
    0,
    0,
    writeStreamsGroupTargetAssignmentMemberKey,
    message,
    version,
  );
}

/** Both directions of StreamsGroupTargetAssignmentMemberKey, for registries. */
export const StreamsGroupTargetAssignmentMemberKeyCodec: MessageCodec<
  StreamsGroupTargetAssignmentMemberKey,
  StreamsGroupTargetAssignmentMemberKeyInit
> = {
  name: "StreamsGroupTargetAssignmentMemberKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 21,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeStreamsGroupTargetAssignmentMemberKey,
  encode: encodeStreamsGroupTargetAssignmentMemberKey,
  write: writeStreamsGroupTargetAssignmentMemberKey,
};

/**
 * StreamsGroupTargetAssignmentMemberKey: the key of a coordinator's record, key 21, versions 0, no flexible version.
 */
export interface StreamsGroupTargetAssignmentMemberKey {
  /**
   * string, versions 0.
   *
   * @generated from StreamsGroupTargetAssignmentMemberKey.json GroupId
   */
  groupId: string;
  /**
   * string, versions 0.
   *
   * @generated from StreamsGroupTargetAssignmentMemberKey.json MemberId
   */
  memberId: string;
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/**
 * What encoders take for StreamsGroupTargetAssignmentMemberKey; fields with a default may be left out.
 */
export interface StreamsGroupTargetAssignmentMemberKeyInit {
  /** See {@linkcode StreamsGroupTargetAssignmentMemberKey.groupId}. */
  groupId: string;
  /** See {@linkcode StreamsGroupTargetAssignmentMemberKey.memberId}. */
  memberId: string;
  /** No version has tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readStreamsGroupTargetAssignmentMemberKey(
  r: Reader,
): StreamsGroupTargetAssignmentMemberKey {
  const m: StreamsGroupTargetAssignmentMemberKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
    memberId: readString(r, "memberId", CLASSIC),
  };
  return m;
}

function writeStreamsGroupTargetAssignmentMemberKey(
  w: Writer,
  m: StreamsGroupTargetAssignmentMemberKeyInit,
): void {
  const { groupId, memberId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  writeString(w, "memberId", memberId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** The shape of StreamsGroupTargetAssignmentMemberKey. */
export const streamsGroupTargetAssignmentMemberKeyShape: Shape = {
  name: "StreamsGroupTargetAssignmentMemberKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
    { name: "memberId", type: "string", versions: [0, 0] },
  ],
};
