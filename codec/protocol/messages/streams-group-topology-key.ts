// Generated from schemas/group/StreamsGroupTopologyKey.json. Do not edit.

/**
 * The StreamsGroupTopologyKey message, versions 0.
 *
 * The key of a StreamsGroupTopologyValue in `__consumer_offsets`, which holds the topology of a
 * streams group (KIP-1071). A tombstone with this key is written when the group is deleted.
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
 * Decodes a StreamsGroupTopologyKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeStreamsGroupTopologyKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): StreamsGroupTopologyKey {
  return runDecode(
    "StreamsGroupTopologyKey",
    0,
    0,
    readStreamsGroupTopologyKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes a StreamsGroupTopologyKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeStreamsGroupTopologyKey(
  message: StreamsGroupTopologyKeyInit,
  version: number,
): Bytes {
  return runEncode("StreamsGroupTopologyKey", 0, 0, writeStreamsGroupTopologyKey, message, version);
}

/** The codec of StreamsGroupTopologyKey, for registries and tracing. */
export const StreamsGroupTopologyKeyCodec: MessageCodec<
  StreamsGroupTopologyKey,
  StreamsGroupTopologyKeyInit
> = {
  name: "StreamsGroupTopologyKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 23,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeStreamsGroupTopologyKey,
  encode: encodeStreamsGroupTopologyKey,
};

/**
 * The key of a StreamsGroupTopologyValue in `__consumer_offsets`, which holds the topology of a
 * streams group (KIP-1071). A tombstone with this key is written when the group is deleted.
 *
 * The key of a coordinator record of type 23. Versions: 0. Flexible versions: none.
 */
export interface StreamsGroupTopologyKey {
  /**
   * The name of the streams group, which is the `application.id` config of the Kafka Streams
   * application.
   *
   * Type string, versions 0.
   *
   * @generated from StreamsGroupTopologyKey.json GroupId
   */
  groupId: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a StreamsGroupTopologyValue in `__consumer_offsets`, which holds the topology of a
 * streams group (KIP-1071). A tombstone with this key is written when the group is deleted.
 *
 * The input for encoding StreamsGroupTopologyKey. Omitted fields get their default value.
 */
export interface StreamsGroupTopologyKeyInit {
  /**
   * The name of the streams group, which is the `application.id` config of the Kafka Streams
   * application.
   *
   * Type string, versions 0.
   * See {@linkcode StreamsGroupTopologyKey.groupId}.
   */
  groupId: string;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readStreamsGroupTopologyKey(r: Reader): StreamsGroupTopologyKey {
  const m: StreamsGroupTopologyKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
  };
  return m;
}

function writeStreamsGroupTopologyKey(w: Writer, m: StreamsGroupTopologyKeyInit): void {
  const { groupId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes StreamsGroupTopologyKey for `formatJson` and `parseJson`. */
export const streamsGroupTopologyKeyShape: Shape<StreamsGroupTopologyKey> = {
  name: "StreamsGroupTopologyKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
  ],
};
