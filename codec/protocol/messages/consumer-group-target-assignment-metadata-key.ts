// Generated from schemas/group/ConsumerGroupTargetAssignmentMetadataKey.json. Do not edit.

/**
 * ConsumerGroupTargetAssignmentMetadataKey (coordinator-key, key 6), versions 0.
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
 * Decodes the body of a ConsumerGroupTargetAssignmentMetadataKey.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the record type, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeConsumerGroupTargetAssignmentMetadataKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerGroupTargetAssignmentMetadataKey {
  return runDecode(
    "ConsumerGroupTargetAssignmentMetadataKey",
    0,
    0,
    readConsumerGroupTargetAssignmentMetadataKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a ConsumerGroupTargetAssignmentMetadataKey into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeConsumerGroupTargetAssignmentMetadataKey(
  message: ConsumerGroupTargetAssignmentMetadataKeyInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerGroupTargetAssignmentMetadataKey",
    0,
    0,
    writeConsumerGroupTargetAssignmentMetadataKey,
    message,
    version,
  );
}

/** Both directions of ConsumerGroupTargetAssignmentMetadataKey, for registries. */
export const ConsumerGroupTargetAssignmentMetadataKeyCodec: MessageCodec<
  ConsumerGroupTargetAssignmentMetadataKey,
  ConsumerGroupTargetAssignmentMetadataKeyInit
> = {
  name: "ConsumerGroupTargetAssignmentMetadataKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 6,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeConsumerGroupTargetAssignmentMetadataKey,
  encode: encodeConsumerGroupTargetAssignmentMetadataKey,
  write: writeConsumerGroupTargetAssignmentMetadataKey,
};

/**
 * ConsumerGroupTargetAssignmentMetadataKey: the key of a coordinator's record, key 6, versions 0, no flexible version.
 */
export interface ConsumerGroupTargetAssignmentMetadataKey {
  /**
   * string, versions 0.
   *
   * @generated from ConsumerGroupTargetAssignmentMetadataKey.json GroupId
   */
  groupId: string;
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/**
 * What encoders take for ConsumerGroupTargetAssignmentMetadataKey; fields with a default may be left out.
 */
export interface ConsumerGroupTargetAssignmentMetadataKeyInit {
  /** See {@linkcode ConsumerGroupTargetAssignmentMetadataKey.groupId}. */
  groupId: string;
  /** No version has tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readConsumerGroupTargetAssignmentMetadataKey(
  r: Reader,
): ConsumerGroupTargetAssignmentMetadataKey {
  const m: ConsumerGroupTargetAssignmentMetadataKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
  };
  return m;
}

function writeConsumerGroupTargetAssignmentMetadataKey(
  w: Writer,
  m: ConsumerGroupTargetAssignmentMetadataKeyInit,
): void {
  const { groupId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** The shape of ConsumerGroupTargetAssignmentMetadataKey. */
export const consumerGroupTargetAssignmentMetadataKeyShape: Shape = {
  name: "ConsumerGroupTargetAssignmentMetadataKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
  ],
};
