// Generated from schemas/group/StreamsGroupMemberMetadataKey.json. Do not edit.

/**
 * The StreamsGroupMemberMetadataKey message, versions 0.
 *
 * The key of a StreamsGroupMemberMetadataValue in `__consumer_offsets`, which holds the settings
 * of one member of a streams group (KIP-1071). A tombstone with this key removes the member from
 * the group.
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
 * Decodes a StreamsGroupMemberMetadataKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeStreamsGroupMemberMetadataKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): StreamsGroupMemberMetadataKey {
  return runDecode(
    "StreamsGroupMemberMetadataKey",
    0,
    0,
    readStreamsGroupMemberMetadataKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes a StreamsGroupMemberMetadataKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeStreamsGroupMemberMetadataKey(
  message: StreamsGroupMemberMetadataKeyInit,
  version: number,
): Bytes {
  return runEncode(
    "StreamsGroupMemberMetadataKey",
    0,
    0,
    writeStreamsGroupMemberMetadataKey,
    message,
    version,
  );
}

/** The codec of StreamsGroupMemberMetadataKey, for registries and tracing. */
export const StreamsGroupMemberMetadataKeyCodec: MessageCodec<
  StreamsGroupMemberMetadataKey,
  StreamsGroupMemberMetadataKeyInit
> = {
  name: "StreamsGroupMemberMetadataKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 19,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeStreamsGroupMemberMetadataKey,
  encode: encodeStreamsGroupMemberMetadataKey,
};

/**
 * The key of a StreamsGroupMemberMetadataValue in `__consumer_offsets`, which holds the settings
 * of one member of a streams group (KIP-1071). A tombstone with this key removes the member from
 * the group.
 *
 * The key of a coordinator record of type 19. Versions: 0. Flexible versions: none.
 */
export interface StreamsGroupMemberMetadataKey {
  /**
   * The name of the streams group, which is the `application.id` config of the Kafka Streams
   * application.
   *
   * Type string, versions 0.
   *
   * @generated from StreamsGroupMemberMetadataKey.json GroupId
   */
  groupId: string;
  /**
   * Identifies the member, which is one stream thread, within the group. The client generates it.
   *
   * Type string, versions 0.
   *
   * @generated from StreamsGroupMemberMetadataKey.json MemberId
   */
  memberId: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a StreamsGroupMemberMetadataValue in `__consumer_offsets`, which holds the settings
 * of one member of a streams group (KIP-1071). A tombstone with this key removes the member from
 * the group.
 *
 * The input for encoding StreamsGroupMemberMetadataKey. Omitted fields get their default value.
 */
export interface StreamsGroupMemberMetadataKeyInit {
  /**
   * The name of the streams group, which is the `application.id` config of the Kafka Streams
   * application.
   *
   * Type string, versions 0.
   * See {@linkcode StreamsGroupMemberMetadataKey.groupId}.
   */
  groupId: string;
  /**
   * Identifies the member, which is one stream thread, within the group. The client generates it.
   *
   * Type string, versions 0.
   * See {@linkcode StreamsGroupMemberMetadataKey.memberId}.
   */
  memberId: string;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readStreamsGroupMemberMetadataKey(r: Reader): StreamsGroupMemberMetadataKey {
  const m: StreamsGroupMemberMetadataKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
    memberId: readString(r, "memberId", CLASSIC),
  };
  return m;
}

function writeStreamsGroupMemberMetadataKey(w: Writer, m: StreamsGroupMemberMetadataKeyInit): void {
  const { groupId, memberId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  writeString(w, "memberId", memberId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes StreamsGroupMemberMetadataKey for `formatJson` and `parseJson`. */
export const streamsGroupMemberMetadataKeyShape: Shape<StreamsGroupMemberMetadataKey> = {
  name: "StreamsGroupMemberMetadataKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
    { name: "memberId", type: "string", versions: [0, 0] },
  ],
};
