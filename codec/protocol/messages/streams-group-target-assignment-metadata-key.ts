// Generated from schemas/group/StreamsGroupTargetAssignmentMetadataKey.json. Do not edit.

/**
 * StreamsGroupTargetAssignmentMetadataKey (coordinator-key, key 20), versions 0.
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
 * Decodes the body of a StreamsGroupTargetAssignmentMetadataKey.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the record type, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a StreamsGroupTargetAssignmentMetadataKey into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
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

/** Both directions of StreamsGroupTargetAssignmentMetadataKey, for registries. */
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
  write: writeStreamsGroupTargetAssignmentMetadataKey,
};

/**
 * StreamsGroupTargetAssignmentMetadataKey: the key of a coordinator's record, key 20, versions 0, no flexible version.
 */
export interface StreamsGroupTargetAssignmentMetadataKey {
  /**
   * string, versions 0.
   *
   * @generated from StreamsGroupTargetAssignmentMetadataKey.json GroupId
   */
  groupId: string;
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/**
 * What encoders take for StreamsGroupTargetAssignmentMetadataKey; fields with a default may be left out.
 */
export interface StreamsGroupTargetAssignmentMetadataKeyInit {
  /** See {@linkcode StreamsGroupTargetAssignmentMetadataKey.groupId}. */
  groupId: string;
  /** No version has tagged fields. */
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

/** The shape of StreamsGroupTargetAssignmentMetadataKey. */
export const streamsGroupTargetAssignmentMetadataKeyShape: Shape = {
  name: "StreamsGroupTargetAssignmentMetadataKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
  ],
};
