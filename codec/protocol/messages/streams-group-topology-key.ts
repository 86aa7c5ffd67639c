// Generated from schemas/group/StreamsGroupTopologyKey.json. Do not edit.

/**
 * StreamsGroupTopologyKey (coordinator-key, key 23), versions 0.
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
 * Decodes the body of a StreamsGroupTopologyKey.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the record type, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a StreamsGroupTopologyKey into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeStreamsGroupTopologyKey(
  message: StreamsGroupTopologyKeyInit,
  version: number,
): Bytes {
  return runEncode("StreamsGroupTopologyKey", 0, 0, writeStreamsGroupTopologyKey, message, version);
}

/** Both directions of StreamsGroupTopologyKey, for registries. */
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
  write: writeStreamsGroupTopologyKey,
};

/**
 * StreamsGroupTopologyKey: the key of a coordinator's record, key 23, versions 0, no flexible version.
 */
export interface StreamsGroupTopologyKey {
  /**
   * string, versions 0.
   *
   * @generated from StreamsGroupTopologyKey.json GroupId
   */
  groupId: string;
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for StreamsGroupTopologyKey; fields with a default may be left out. */
export interface StreamsGroupTopologyKeyInit {
  /** See {@linkcode StreamsGroupTopologyKey.groupId}. */
  groupId: string;
  /** No version has tagged fields. */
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

/** The shape of StreamsGroupTopologyKey. */
export const streamsGroupTopologyKeyShape: Shape = {
  name: "StreamsGroupTopologyKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
  ],
};
