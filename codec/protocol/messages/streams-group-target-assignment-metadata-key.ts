// Generated from schemas/group/StreamsGroupTargetAssignmentMetadataKey.json. Do not edit.

/**
 * The StreamsGroupTargetAssignmentMetadataKey message, versions 0.
 *
 * The key of a StreamsGroupTargetAssignmentMetadataValue in `__consumer_offsets`, which holds the
 * epoch of a streams group's target assignment (KIP-1071). A tombstone with this key is written
 * when the group is deleted.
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
 * Decodes a StreamsGroupTargetAssignmentMetadataKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeStreamsGroupTargetAssignmentMetadataKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): StreamsGroupTargetAssignmentMetadataKey {
  return runDecode(
    "StreamsGroupTargetAssignmentMetadataKey",
    0,
    0,
    readStreamsGroupTargetAssignmentMetadataKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes a StreamsGroupTargetAssignmentMetadataKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeStreamsGroupTargetAssignmentMetadataKey(
  message: StreamsGroupTargetAssignmentMetadataKeyInit,
  version: number,
): Bytes {
  return runEncode(
    "StreamsGroupTargetAssignmentMetadataKey",
    0,
    0,
    writeStreamsGroupTargetAssignmentMetadataKey,
    message,
    version,
  );
}

/** The codec of StreamsGroupTargetAssignmentMetadataKey, for registries and tracing. */
export const StreamsGroupTargetAssignmentMetadataKeyCodec: MessageCodec<
  StreamsGroupTargetAssignmentMetadataKey,
  StreamsGroupTargetAssignmentMetadataKeyInit
> = {
  name: "StreamsGroupTargetAssignmentMetadataKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 20,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeStreamsGroupTargetAssignmentMetadataKey,
  encode: encodeStreamsGroupTargetAssignmentMetadataKey,
};

/**
 * The key of a StreamsGroupTargetAssignmentMetadataValue in `__consumer_offsets`, which holds the
 * epoch of a streams group's target assignment (KIP-1071). A tombstone with this key is written
 * when the group is deleted.
 *
 * The key of a coordinator record of type 20. Versions: 0. Flexible versions: none.
 */
export interface StreamsGroupTargetAssignmentMetadataKey {
  /**
   * The name of the streams group, which is the `application.id` config of the Kafka Streams
   * application.
   *
   * Type string, versions 0.
   *
   * @generated from StreamsGroupTargetAssignmentMetadataKey.json GroupId
   */
  groupId: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a StreamsGroupTargetAssignmentMetadataValue in `__consumer_offsets`, which holds the
 * epoch of a streams group's target assignment (KIP-1071). A tombstone with this key is written
 * when the group is deleted.
 *
 * The input for encoding StreamsGroupTargetAssignmentMetadataKey. Omitted fields get their default value.
 */
export interface StreamsGroupTargetAssignmentMetadataKeyInit {
  /**
   * The name of the streams group, which is the `application.id` config of the Kafka Streams
   * application.
   *
   * Type string, versions 0.
   * See {@linkcode StreamsGroupTargetAssignmentMetadataKey.groupId}.
   */
  groupId: string;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readStreamsGroupTargetAssignmentMetadataKey(
  r: Reader,
): StreamsGroupTargetAssignmentMetadataKey {
  const m: StreamsGroupTargetAssignmentMetadataKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
  };
  return m;
}

function writeStreamsGroupTargetAssignmentMetadataKey(
  w: Writer,
  m: StreamsGroupTargetAssignmentMetadataKeyInit,
): void {
  const { groupId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes StreamsGroupTargetAssignmentMetadataKey for `formatJson` and `parseJson`. */
export const streamsGroupTargetAssignmentMetadataKeyShape: Shape<
  StreamsGroupTargetAssignmentMetadataKey
> = {
  name: "StreamsGroupTargetAssignmentMetadataKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
  ],
};
