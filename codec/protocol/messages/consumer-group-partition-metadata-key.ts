// Generated from schemas/group/ConsumerGroupPartitionMetadataKey.json. Do not edit.

/**
 * The ConsumerGroupPartitionMetadataKey message, versions 0.
 *
 * The key of a ConsumerGroupPartitionMetadataValue in `__consumer_offsets`, which holds the topic
 * metadata that a consumer group's assignment is based on, as written before Kafka 4.1 (KIP-848).
 * A tombstone with this key removes that metadata.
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
 * Decodes a ConsumerGroupPartitionMetadataKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeConsumerGroupPartitionMetadataKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerGroupPartitionMetadataKey {
  return runDecode(
    "ConsumerGroupPartitionMetadataKey",
    0,
    0,
    readConsumerGroupPartitionMetadataKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ConsumerGroupPartitionMetadataKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeConsumerGroupPartitionMetadataKey(
  message: ConsumerGroupPartitionMetadataKeyInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerGroupPartitionMetadataKey",
    0,
    0,
    writeConsumerGroupPartitionMetadataKey,
    message,
    version,
  );
}

/** The codec of ConsumerGroupPartitionMetadataKey, for registries and tracing. */
export const ConsumerGroupPartitionMetadataKeyCodec: MessageCodec<
  ConsumerGroupPartitionMetadataKey,
  ConsumerGroupPartitionMetadataKeyInit
> = {
  name: "ConsumerGroupPartitionMetadataKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 4,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeConsumerGroupPartitionMetadataKey,
  encode: encodeConsumerGroupPartitionMetadataKey,
};

/**
 * The key of a ConsumerGroupPartitionMetadataValue in `__consumer_offsets`, which holds the topic
 * metadata that a consumer group's assignment is based on, as written before Kafka 4.1 (KIP-848).
 * A tombstone with this key removes that metadata.
 *
 * The key of a coordinator record of type 4. Versions: 0. Flexible versions: none.
 */
export interface ConsumerGroupPartitionMetadataKey {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   *
   * @generated from ConsumerGroupPartitionMetadataKey.json GroupId
   */
  groupId: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a ConsumerGroupPartitionMetadataValue in `__consumer_offsets`, which holds the topic
 * metadata that a consumer group's assignment is based on, as written before Kafka 4.1 (KIP-848).
 * A tombstone with this key removes that metadata.
 *
 * The input for encoding ConsumerGroupPartitionMetadataKey. Omitted fields get their default value.
 */
export interface ConsumerGroupPartitionMetadataKeyInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   * See {@linkcode ConsumerGroupPartitionMetadataKey.groupId}.
   */
  groupId: string;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readConsumerGroupPartitionMetadataKey(r: Reader): ConsumerGroupPartitionMetadataKey {
  const m: ConsumerGroupPartitionMetadataKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
  };
  return m;
}

function writeConsumerGroupPartitionMetadataKey(
  w: Writer,
  m: ConsumerGroupPartitionMetadataKeyInit,
): void {
  const { groupId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes ConsumerGroupPartitionMetadataKey for `formatJson` and `parseJson`. */
export const consumerGroupPartitionMetadataKeyShape: Shape<ConsumerGroupPartitionMetadataKey> = {
  name: "ConsumerGroupPartitionMetadataKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
  ],
};
