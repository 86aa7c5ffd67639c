// Generated from schemas/group/StreamsGroupCurrentMemberAssignmentKey.json. Do not edit.

/**
 * The StreamsGroupCurrentMemberAssignmentKey message, versions 0.
 *
 * The key of a StreamsGroupCurrentMemberAssignmentValue in `__consumer_offsets`, which holds the
 * epoch and current tasks of one member of a streams group (KIP-1071). A tombstone with this key
 * is written when the member is removed.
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
 * Decodes a StreamsGroupCurrentMemberAssignmentKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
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
 * Encodes a StreamsGroupCurrentMemberAssignmentKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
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

/** The codec of StreamsGroupCurrentMemberAssignmentKey, for registries and tracing. */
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
};

/**
 * The key of a StreamsGroupCurrentMemberAssignmentValue in `__consumer_offsets`, which holds the
 * epoch and current tasks of one member of a streams group (KIP-1071). A tombstone with this key
 * is written when the member is removed.
 *
 * The key of a coordinator record of type 22. Versions: 0. Flexible versions: none.
 */
export interface StreamsGroupCurrentMemberAssignmentKey {
  /**
   * The name of the streams group, which is the `application.id` config of the Kafka Streams
   * application.
   *
   * Type string, versions 0.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentKey.json GroupId
   */
  groupId: string;
  /**
   * Identifies the member, which is one stream thread, within the group. The client generates it.
   *
   * Type string, versions 0.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentKey.json MemberId
   */
  memberId: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a StreamsGroupCurrentMemberAssignmentValue in `__consumer_offsets`, which holds the
 * epoch and current tasks of one member of a streams group (KIP-1071). A tombstone with this key
 * is written when the member is removed.
 *
 * The input for encoding StreamsGroupCurrentMemberAssignmentKey. Omitted fields get their default value.
 */
export interface StreamsGroupCurrentMemberAssignmentKeyInit {
  /**
   * The name of the streams group, which is the `application.id` config of the Kafka Streams
   * application.
   *
   * Type string, versions 0.
   * See {@linkcode StreamsGroupCurrentMemberAssignmentKey.groupId}.
   */
  groupId: string;
  /**
   * Identifies the member, which is one stream thread, within the group. The client generates it.
   *
   * Type string, versions 0.
   * See {@linkcode StreamsGroupCurrentMemberAssignmentKey.memberId}.
   */
  memberId: string;
  /** Must be empty, because no version supports tagged fields. */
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

/** Describes StreamsGroupCurrentMemberAssignmentKey for `formatJson` and `parseJson`. */
export const streamsGroupCurrentMemberAssignmentKeyShape: Shape<
  StreamsGroupCurrentMemberAssignmentKey
> = {
  name: "StreamsGroupCurrentMemberAssignmentKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
    { name: "memberId", type: "string", versions: [0, 0] },
  ],
};
