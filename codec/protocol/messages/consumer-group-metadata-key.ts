// Generated from schemas/group/ConsumerGroupMetadataKey.json. Do not edit.

/**
 * ConsumerGroupMetadataKey (coordinator-key, key 3), versions 0.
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
 * Decodes the body of a ConsumerGroupMetadataKey.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the record type, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeConsumerGroupMetadataKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerGroupMetadataKey {
  return runDecode(
    "ConsumerGroupMetadataKey",
    0,
    0,
    readConsumerGroupMetadataKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a ConsumerGroupMetadataKey into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeConsumerGroupMetadataKey(
  message: ConsumerGroupMetadataKeyInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerGroupMetadataKey",
    0,
    0,
    writeConsumerGroupMetadataKey,
    message,
    version,
  );
}

/** Both directions of ConsumerGroupMetadataKey, for registries. */
export const ConsumerGroupMetadataKeyCodec: MessageCodec<
  ConsumerGroupMetadataKey,
  ConsumerGroupMetadataKeyInit
> = {
  name: "ConsumerGroupMetadataKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 3,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeConsumerGroupMetadataKey,
  encode: encodeConsumerGroupMetadataKey,
  write: writeConsumerGroupMetadataKey,
};

/**
 * ConsumerGroupMetadataKey: the key of a coordinator's record, key 3, versions 0, no flexible version.
 */
export interface ConsumerGroupMetadataKey {
  /**
   * string, versions 0.
   *
   * @generated from ConsumerGroupMetadataKey.json GroupId
   */
  groupId: string;
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for ConsumerGroupMetadataKey; fields with a default may be left out. */
export interface ConsumerGroupMetadataKeyInit {
  /** See {@linkcode ConsumerGroupMetadataKey.groupId}. */
  groupId: string;
  /** No version has tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readConsumerGroupMetadataKey(r: Reader): ConsumerGroupMetadataKey {
  const m: ConsumerGroupMetadataKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
  };
  return m;
}

function writeConsumerGroupMetadataKey(w: Writer, m: ConsumerGroupMetadataKeyInit): void {
  const { groupId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** The shape of ConsumerGroupMetadataKey. */
export const consumerGroupMetadataKeyShape: Shape = {
  name: "ConsumerGroupMetadataKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
  ],
};
