// Generated from schemas/group/StreamsGroupMetadataKey.json. Do not edit.

/**
 * The StreamsGroupMetadataKey message, versions 0.
 *
 * The key of a StreamsGroupMetadataValue in `__consumer_offsets`, which holds a streams group's
 * epoch and the inputs of its assignment (KIP-1071). A tombstone with this key deletes the group.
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
 * Decodes a StreamsGroupMetadataKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeStreamsGroupMetadataKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): StreamsGroupMetadataKey {
  return runDecode(
    "StreamsGroupMetadataKey",
    0,
    0,
    readStreamsGroupMetadataKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes a StreamsGroupMetadataKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeStreamsGroupMetadataKey(
  message: StreamsGroupMetadataKeyInit,
  version: number,
): Bytes {
  return runEncode("StreamsGroupMetadataKey", 0, 0, writeStreamsGroupMetadataKey, message, version);
}

/** The codec of StreamsGroupMetadataKey, for registries and tracing. */
export const StreamsGroupMetadataKeyCodec: MessageCodec<
  StreamsGroupMetadataKey,
  StreamsGroupMetadataKeyInit
> = {
  name: "StreamsGroupMetadataKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 17,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeStreamsGroupMetadataKey,
  encode: encodeStreamsGroupMetadataKey,
};

/**
 * The key of a StreamsGroupMetadataValue in `__consumer_offsets`, which holds a streams group's
 * epoch and the inputs of its assignment (KIP-1071). A tombstone with this key deletes the group.
 *
 * The key of a coordinator record of type 17. Versions: 0. Flexible versions: none.
 */
export interface StreamsGroupMetadataKey {
  /**
   * The name of the streams group, which is the `application.id` config of the Kafka Streams
   * application.
   *
   * Type string, versions 0.
   *
   * @generated from StreamsGroupMetadataKey.json GroupId
   */
  groupId: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a StreamsGroupMetadataValue in `__consumer_offsets`, which holds a streams group's
 * epoch and the inputs of its assignment (KIP-1071). A tombstone with this key deletes the group.
 *
 * The input for encoding StreamsGroupMetadataKey. Omitted fields get their default value.
 */
export interface StreamsGroupMetadataKeyInit {
  /**
   * The name of the streams group, which is the `application.id` config of the Kafka Streams
   * application.
   *
   * Type string, versions 0.
   * See {@linkcode StreamsGroupMetadataKey.groupId}.
   */
  groupId: string;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readStreamsGroupMetadataKey(r: Reader): StreamsGroupMetadataKey {
  const m: StreamsGroupMetadataKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
  };
  return m;
}

function writeStreamsGroupMetadataKey(w: Writer, m: StreamsGroupMetadataKeyInit): void {
  const { groupId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes StreamsGroupMetadataKey for `formatJson` and `parseJson`. */
export const streamsGroupMetadataKeyShape: Shape<StreamsGroupMetadataKey> = {
  name: "StreamsGroupMetadataKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
  ],
};
