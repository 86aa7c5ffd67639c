// Generated from schemas/group/ConsumerGroupMetadataKey.json. Do not edit.

/**
 * The ConsumerGroupMetadataKey message, versions 0.
 *
 * The key of a ConsumerGroupMetadataValue in `__consumer_offsets`, which holds a consumer group's
 * epoch (KIP-848). A tombstone with this key deletes the group.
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
 * Decodes a ConsumerGroupMetadataKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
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
 * Encodes a ConsumerGroupMetadataKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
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

/** The codec of ConsumerGroupMetadataKey, for registries and tracing. */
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
};

/**
 * The key of a ConsumerGroupMetadataValue in `__consumer_offsets`, which holds a consumer group's
 * epoch (KIP-848). A tombstone with this key deletes the group.
 *
 * The key of a coordinator record of type 3. Versions: 0. Flexible versions: none.
 */
export interface ConsumerGroupMetadataKey {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   *
   * @generated from ConsumerGroupMetadataKey.json GroupId
   */
  groupId: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a ConsumerGroupMetadataValue in `__consumer_offsets`, which holds a consumer group's
 * epoch (KIP-848). A tombstone with this key deletes the group.
 *
 * The input for encoding ConsumerGroupMetadataKey. Omitted fields get their default value.
 */
export interface ConsumerGroupMetadataKeyInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   * See {@linkcode ConsumerGroupMetadataKey.groupId}.
   */
  groupId: string;
  /** Must be empty, because no version supports tagged fields. */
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

/** Describes ConsumerGroupMetadataKey for `formatJson` and `parseJson`. */
export const consumerGroupMetadataKeyShape: Shape<ConsumerGroupMetadataKey> = {
  name: "ConsumerGroupMetadataKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
  ],
};
