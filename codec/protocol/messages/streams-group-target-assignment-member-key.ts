// Generated from schemas/group/StreamsGroupTargetAssignmentMemberKey.json. Do not edit.

/**
 * The StreamsGroupTargetAssignmentMemberKey message, versions 0.
 *
 * The key of a StreamsGroupTargetAssignmentMemberValue in `__consumer_offsets`, which holds the
 * tasks that the assignor chose for one member of a streams group (KIP-1071). A tombstone with
 * this key removes the member's target assignment.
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
 * Decodes a StreamsGroupTargetAssignmentMemberKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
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
 * Encodes a StreamsGroupTargetAssignmentMemberKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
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

/** The codec of StreamsGroupTargetAssignmentMemberKey, for registries and tracing. */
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
};

/**
 * The key of a StreamsGroupTargetAssignmentMemberValue in `__consumer_offsets`, which holds the
 * tasks that the assignor chose for one member of a streams group (KIP-1071). A tombstone with
 * this key removes the member's target assignment.
 *
 * The key of a coordinator record of type 21. Versions: 0. Flexible versions: none.
 */
export interface StreamsGroupTargetAssignmentMemberKey {
  /**
   * The name of the streams group, which is the `application.id` config of the Kafka Streams
   * application.
   *
   * Type string, versions 0.
   *
   * @generated from StreamsGroupTargetAssignmentMemberKey.json GroupId
   */
  groupId: string;
  /**
   * Identifies the member, which is one stream thread, within the group. The client generates it.
   *
   * Type string, versions 0.
   *
   * @generated from StreamsGroupTargetAssignmentMemberKey.json MemberId
   */
  memberId: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a StreamsGroupTargetAssignmentMemberValue in `__consumer_offsets`, which holds the
 * tasks that the assignor chose for one member of a streams group (KIP-1071). A tombstone with
 * this key removes the member's target assignment.
 *
 * The input for encoding StreamsGroupTargetAssignmentMemberKey. Omitted fields get their default value.
 */
export interface StreamsGroupTargetAssignmentMemberKeyInit {
  /**
   * The name of the streams group, which is the `application.id` config of the Kafka Streams
   * application.
   *
   * Type string, versions 0.
   * See {@linkcode StreamsGroupTargetAssignmentMemberKey.groupId}.
   */
  groupId: string;
  /**
   * Identifies the member, which is one stream thread, within the group. The client generates it.
   *
   * Type string, versions 0.
   * See {@linkcode StreamsGroupTargetAssignmentMemberKey.memberId}.
   */
  memberId: string;
  /** Must be empty, because no version supports tagged fields. */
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

/** Describes StreamsGroupTargetAssignmentMemberKey for `formatJson` and `parseJson`. */
export const streamsGroupTargetAssignmentMemberKeyShape: Shape<
  StreamsGroupTargetAssignmentMemberKey
> = {
  name: "StreamsGroupTargetAssignmentMemberKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
    { name: "memberId", type: "string", versions: [0, 0] },
  ],
};
