// Generated from schemas/group/StreamsGroupMetadataKey.json. Do not edit.

/**
 * StreamsGroupMetadataKey (coordinator-key, key 17), versions 0.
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
 * Decodes the body of a StreamsGroupMetadataKey.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the record type, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a StreamsGroupMetadataKey into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeStreamsGroupMetadataKey(
  message: StreamsGroupMetadataKeyInit,
  version: number,
): Bytes {
  return runEncode("StreamsGroupMetadataKey", 0, 0, writeStreamsGroupMetadataKey, message, version);
}

/** Both directions of StreamsGroupMetadataKey, for registries. */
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
  write: writeStreamsGroupMetadataKey,
};

/**
 * StreamsGroupMetadataKey: the key of a coordinator's record, key 17, versions 0, no flexible version.
 */
export interface StreamsGroupMetadataKey {
  /**
   * string, versions 0.
   *
   * @generated from StreamsGroupMetadataKey.json GroupId
   */
  groupId: string;
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for StreamsGroupMetadataKey; fields with a default may be left out. */
export interface StreamsGroupMetadataKeyInit {
  /** See {@linkcode StreamsGroupMetadataKey.groupId}. */
  groupId: string;
  /** No version has tagged fields. */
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

/** The shape of StreamsGroupMetadataKey. */
export const streamsGroupMetadataKeyShape: Shape = {
  name: "StreamsGroupMetadataKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
  ],
};
