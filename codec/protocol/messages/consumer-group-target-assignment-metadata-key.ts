// Generated from schemas/group/ConsumerGroupTargetAssignmentMetadataKey.json. Do not edit.

/**
 * The ConsumerGroupTargetAssignmentMetadataKey message, versions 0.
 *
 * The key of a ConsumerGroupTargetAssignmentMetadataValue in `__consumer_offsets`, which holds
 * the epoch of a consumer group's target assignment (KIP-848). A tombstone with this key is
 * written when the group is deleted.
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
 * Decodes a ConsumerGroupTargetAssignmentMetadataKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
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
 * Encodes a ConsumerGroupTargetAssignmentMetadataKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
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

/** The codec of ConsumerGroupTargetAssignmentMetadataKey, for registries and tracing. */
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
};

/**
 * The key of a ConsumerGroupTargetAssignmentMetadataValue in `__consumer_offsets`, which holds
 * the epoch of a consumer group's target assignment (KIP-848). A tombstone with this key is
 * written when the group is deleted.
 *
 * The key of a coordinator record of type 6. Versions: 0. Flexible versions: none.
 */
export interface ConsumerGroupTargetAssignmentMetadataKey {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   *
   * @generated from ConsumerGroupTargetAssignmentMetadataKey.json GroupId
   */
  groupId: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a ConsumerGroupTargetAssignmentMetadataValue in `__consumer_offsets`, which holds
 * the epoch of a consumer group's target assignment (KIP-848). A tombstone with this key is
 * written when the group is deleted.
 *
 * The input for encoding ConsumerGroupTargetAssignmentMetadataKey. Omitted fields get their default value.
 */
export interface ConsumerGroupTargetAssignmentMetadataKeyInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   * See {@linkcode ConsumerGroupTargetAssignmentMetadataKey.groupId}.
   */
  groupId: string;
  /** Must be empty, because no version supports tagged fields. */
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

/** Describes ConsumerGroupTargetAssignmentMetadataKey for `formatJson` and `parseJson`. */
export const consumerGroupTargetAssignmentMetadataKeyShape: Shape<
  ConsumerGroupTargetAssignmentMetadataKey
> = {
  name: "ConsumerGroupTargetAssignmentMetadataKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
  ],
};
