// Generated from schemas/group/ConsumerGroupMemberMetadataKey.json. Do not edit.

/**
 * The ConsumerGroupMemberMetadataKey message, versions 0.
 *
 * The key of a ConsumerGroupMemberMetadataValue in `__consumer_offsets`, which holds the
 * subscription and settings of one member of a consumer group (KIP-848). A tombstone with this
 * key removes the member from the group.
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
 * Decodes a ConsumerGroupMemberMetadataKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeConsumerGroupMemberMetadataKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerGroupMemberMetadataKey {
  return runDecode(
    "ConsumerGroupMemberMetadataKey",
    0,
    0,
    readConsumerGroupMemberMetadataKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ConsumerGroupMemberMetadataKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeConsumerGroupMemberMetadataKey(
  message: ConsumerGroupMemberMetadataKeyInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerGroupMemberMetadataKey",
    0,
    0,
    writeConsumerGroupMemberMetadataKey,
    message,
    version,
  );
}

/** The codec of ConsumerGroupMemberMetadataKey, for registries and tracing. */
export const ConsumerGroupMemberMetadataKeyCodec: MessageCodec<
  ConsumerGroupMemberMetadataKey,
  ConsumerGroupMemberMetadataKeyInit
> = {
  name: "ConsumerGroupMemberMetadataKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 5,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeConsumerGroupMemberMetadataKey,
  encode: encodeConsumerGroupMemberMetadataKey,
};

/**
 * The key of a ConsumerGroupMemberMetadataValue in `__consumer_offsets`, which holds the
 * subscription and settings of one member of a consumer group (KIP-848). A tombstone with this
 * key removes the member from the group.
 *
 * The key of a coordinator record of type 5. Versions: 0. Flexible versions: none.
 */
export interface ConsumerGroupMemberMetadataKey {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   *
   * @generated from ConsumerGroupMemberMetadataKey.json GroupId
   */
  groupId: string;
  /**
   * Identifies the member within the group. The consumer generates it (KIP-1082), or the
   * coordinator does for older clients and classic members.
   *
   * Type string, versions 0.
   *
   * @generated from ConsumerGroupMemberMetadataKey.json MemberId
   */
  memberId: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a ConsumerGroupMemberMetadataValue in `__consumer_offsets`, which holds the
 * subscription and settings of one member of a consumer group (KIP-848). A tombstone with this
 * key removes the member from the group.
 *
 * The input for encoding ConsumerGroupMemberMetadataKey. Omitted fields get their default value.
 */
export interface ConsumerGroupMemberMetadataKeyInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   * See {@linkcode ConsumerGroupMemberMetadataKey.groupId}.
   */
  groupId: string;
  /**
   * Identifies the member within the group. The consumer generates it (KIP-1082), or the
   * coordinator does for older clients and classic members.
   *
   * Type string, versions 0.
   * See {@linkcode ConsumerGroupMemberMetadataKey.memberId}.
   */
  memberId: string;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readConsumerGroupMemberMetadataKey(r: Reader): ConsumerGroupMemberMetadataKey {
  const m: ConsumerGroupMemberMetadataKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
    memberId: readString(r, "memberId", CLASSIC),
  };
  return m;
}

function writeConsumerGroupMemberMetadataKey(
  w: Writer,
  m: ConsumerGroupMemberMetadataKeyInit,
): void {
  const { groupId, memberId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  writeString(w, "memberId", memberId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes ConsumerGroupMemberMetadataKey for `formatJson` and `parseJson`. */
export const consumerGroupMemberMetadataKeyShape: Shape<ConsumerGroupMemberMetadataKey> = {
  name: "ConsumerGroupMemberMetadataKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
    { name: "memberId", type: "string", versions: [0, 0] },
  ],
};
