// Generated from schemas/group/ConsumerGroupCurrentMemberAssignmentKey.json. Do not edit.

/**
 * The ConsumerGroupCurrentMemberAssignmentKey message, versions 0.
 *
 * The key of a ConsumerGroupCurrentMemberAssignmentValue in `__consumer_offsets`, which holds the
 * epoch and current partitions of one member of a consumer group (KIP-848). A tombstone with this
 * key is written when the member is removed.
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
 * Decodes a ConsumerGroupCurrentMemberAssignmentKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeConsumerGroupCurrentMemberAssignmentKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerGroupCurrentMemberAssignmentKey {
  return runDecode(
    "ConsumerGroupCurrentMemberAssignmentKey",
    0,
    0,
    readConsumerGroupCurrentMemberAssignmentKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ConsumerGroupCurrentMemberAssignmentKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeConsumerGroupCurrentMemberAssignmentKey(
  message: ConsumerGroupCurrentMemberAssignmentKeyInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerGroupCurrentMemberAssignmentKey",
    0,
    0,
    writeConsumerGroupCurrentMemberAssignmentKey,
    message,
    version,
  );
}

/** The codec of ConsumerGroupCurrentMemberAssignmentKey, for registries and tracing. */
export const ConsumerGroupCurrentMemberAssignmentKeyCodec: MessageCodec<
  ConsumerGroupCurrentMemberAssignmentKey,
  ConsumerGroupCurrentMemberAssignmentKeyInit
> = {
  name: "ConsumerGroupCurrentMemberAssignmentKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 8,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeConsumerGroupCurrentMemberAssignmentKey,
  encode: encodeConsumerGroupCurrentMemberAssignmentKey,
};

/**
 * The key of a ConsumerGroupCurrentMemberAssignmentValue in `__consumer_offsets`, which holds the
 * epoch and current partitions of one member of a consumer group (KIP-848). A tombstone with this
 * key is written when the member is removed.
 *
 * The key of a coordinator record of type 8. Versions: 0. Flexible versions: none.
 */
export interface ConsumerGroupCurrentMemberAssignmentKey {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   *
   * @generated from ConsumerGroupCurrentMemberAssignmentKey.json GroupId
   */
  groupId: string;
  /**
   * Identifies the member within the group. The consumer generates it (KIP-1082), or the
   * coordinator does for older clients and classic members.
   *
   * Type string, versions 0.
   *
   * @generated from ConsumerGroupCurrentMemberAssignmentKey.json MemberId
   */
  memberId: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a ConsumerGroupCurrentMemberAssignmentValue in `__consumer_offsets`, which holds the
 * epoch and current partitions of one member of a consumer group (KIP-848). A tombstone with this
 * key is written when the member is removed.
 *
 * The input for encoding ConsumerGroupCurrentMemberAssignmentKey. Omitted fields get their default value.
 */
export interface ConsumerGroupCurrentMemberAssignmentKeyInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   * See {@linkcode ConsumerGroupCurrentMemberAssignmentKey.groupId}.
   */
  groupId: string;
  /**
   * Identifies the member within the group. The consumer generates it (KIP-1082), or the
   * coordinator does for older clients and classic members.
   *
   * Type string, versions 0.
   * See {@linkcode ConsumerGroupCurrentMemberAssignmentKey.memberId}.
   */
  memberId: string;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readConsumerGroupCurrentMemberAssignmentKey(
  r: Reader,
): ConsumerGroupCurrentMemberAssignmentKey {
  const m: ConsumerGroupCurrentMemberAssignmentKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
    memberId: readString(r, "memberId", CLASSIC),
  };
  return m;
}

function writeConsumerGroupCurrentMemberAssignmentKey(
  w: Writer,
  m: ConsumerGroupCurrentMemberAssignmentKeyInit,
): void {
  const { groupId, memberId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  writeString(w, "memberId", memberId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes ConsumerGroupCurrentMemberAssignmentKey for `formatJson` and `parseJson`. */
export const consumerGroupCurrentMemberAssignmentKeyShape: Shape<
  ConsumerGroupCurrentMemberAssignmentKey
> = {
  name: "ConsumerGroupCurrentMemberAssignmentKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
    { name: "memberId", type: "string", versions: [0, 0] },
  ],
};
