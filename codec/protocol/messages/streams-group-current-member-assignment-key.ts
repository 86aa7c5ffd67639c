// Generated from schemas/group/StreamsGroupCurrentMemberAssignmentKey.json. Do not edit.

/**
 * StreamsGroupCurrentMemberAssignmentKey (coordinator-key, key 22), versions 0.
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
 * Decodes the body of a StreamsGroupCurrentMemberAssignmentKey.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the record type, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeStreamsGroupCurrentMemberAssignmentKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): StreamsGroupCurrentMemberAssignmentKey {
  return runDecode(
    "StreamsGroupCurrentMemberAssignmentKey",
    0,
    0,
    readStreamsGroupCurrentMemberAssignmentKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a StreamsGroupCurrentMemberAssignmentKey into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeStreamsGroupCurrentMemberAssignmentKey(
  message: StreamsGroupCurrentMemberAssignmentKeyInit,
  version: number,
): Bytes {
  return runEncode(
    "StreamsGroupCurrentMemberAssignmentKey",
    0,
    0,
    writeStreamsGroupCurrentMemberAssignmentKey,
    message,
    version,
  );
}

/** Both directions of StreamsGroupCurrentMemberAssignmentKey, for registries. */
export const StreamsGroupCurrentMemberAssignmentKeyCodec: MessageCodec<
  StreamsGroupCurrentMemberAssignmentKey,
  StreamsGroupCurrentMemberAssignmentKeyInit
> = {
  name: "StreamsGroupCurrentMemberAssignmentKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 22,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeStreamsGroupCurrentMemberAssignmentKey,
  encode: encodeStreamsGroupCurrentMemberAssignmentKey,
  write: writeStreamsGroupCurrentMemberAssignmentKey,
};

/**
 * StreamsGroupCurrentMemberAssignmentKey: the key of a coordinator's record, key 22, versions 0, no flexible version.
 */
export interface StreamsGroupCurrentMemberAssignmentKey {
  /**
   * string, versions 0.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentKey.json GroupId
   */
  groupId: string;
  /**
   * string, versions 0.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentKey.json MemberId
   */
  memberId: string;
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/**
 * What encoders take for StreamsGroupCurrentMemberAssignmentKey; fields with a default may be left out.
 */
export interface StreamsGroupCurrentMemberAssignmentKeyInit {
  /** See {@linkcode StreamsGroupCurrentMemberAssignmentKey.groupId}. */
  groupId: string;
  /** See {@linkcode StreamsGroupCurrentMemberAssignmentKey.memberId}. */
  memberId: string;
  /** No version has tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readStreamsGroupCurrentMemberAssignmentKey(
  r: Reader,
): StreamsGroupCurrentMemberAssignmentKey {
  const m: StreamsGroupCurrentMemberAssignmentKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
    memberId: readString(r, "memberId", CLASSIC),
  };
  return m;
}

function writeStreamsGroupCurrentMemberAssignmentKey(
  w: Writer,
  m: StreamsGroupCurrentMemberAssignmentKeyInit,
): void {
  const { groupId, memberId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  writeString(w, "memberId", memberId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** The shape of StreamsGroupCurrentMemberAssignmentKey. */
export const streamsGroupCurrentMemberAssignmentKeyShape: Shape = {
  name: "StreamsGroupCurrentMemberAssignmentKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
    { name: "memberId", type: "string", versions: [0, 0] },
  ],
};
