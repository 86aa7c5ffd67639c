// Generated from schemas/group/ConsumerGroupTargetAssignmentMemberKey.json. Do not edit.

/**
 * The ConsumerGroupTargetAssignmentMemberKey message, versions 0.
 *
 * The key of a ConsumerGroupTargetAssignmentMemberValue in `__consumer_offsets`, which holds the
 * partitions that the assignor chose for one member of a consumer group (KIP-848). A tombstone
 * with this key removes the member's target assignment.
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
 * Decodes a ConsumerGroupTargetAssignmentMemberKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeConsumerGroupTargetAssignmentMemberKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerGroupTargetAssignmentMemberKey {
  return runDecode(
    "ConsumerGroupTargetAssignmentMemberKey",
    0,
    0,
    readConsumerGroupTargetAssignmentMemberKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ConsumerGroupTargetAssignmentMemberKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeConsumerGroupTargetAssignmentMemberKey(
  message: ConsumerGroupTargetAssignmentMemberKeyInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerGroupTargetAssignmentMemberKey",
    0,
    0,
    writeConsumerGroupTargetAssignmentMemberKey,
    message,
    version,
  );
}

/** The codec of ConsumerGroupTargetAssignmentMemberKey, for registries and tracing. */
export const ConsumerGroupTargetAssignmentMemberKeyCodec: MessageCodec<
  ConsumerGroupTargetAssignmentMemberKey,
  ConsumerGroupTargetAssignmentMemberKeyInit
> = {
  name: "ConsumerGroupTargetAssignmentMemberKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 7,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeConsumerGroupTargetAssignmentMemberKey,
  encode: encodeConsumerGroupTargetAssignmentMemberKey,
};

/**
 * The key of a ConsumerGroupTargetAssignmentMemberValue in `__consumer_offsets`, which holds the
 * partitions that the assignor chose for one member of a consumer group (KIP-848). A tombstone
 * with this key removes the member's target assignment.
 *
 * The key of a coordinator record of type 7. Versions: 0. Flexible versions: none.
 */
export interface ConsumerGroupTargetAssignmentMemberKey {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   *
   * @generated from ConsumerGroupTargetAssignmentMemberKey.json GroupId
   */
  groupId: string;
  /**
   * Identifies the member within the group. The consumer generates it (KIP-1082), or the
   * coordinator does for older clients and classic members.
   *
   * Type string, versions 0.
   *
   * @generated from ConsumerGroupTargetAssignmentMemberKey.json MemberId
   */
  memberId: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a ConsumerGroupTargetAssignmentMemberValue in `__consumer_offsets`, which holds the
 * partitions that the assignor chose for one member of a consumer group (KIP-848). A tombstone
 * with this key removes the member's target assignment.
 *
 * The input for encoding ConsumerGroupTargetAssignmentMemberKey. Omitted fields get their default value.
 */
export interface ConsumerGroupTargetAssignmentMemberKeyInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   * See {@linkcode ConsumerGroupTargetAssignmentMemberKey.groupId}.
   */
  groupId: string;
  /**
   * Identifies the member within the group. The consumer generates it (KIP-1082), or the
   * coordinator does for older clients and classic members.
   *
   * Type string, versions 0.
   * See {@linkcode ConsumerGroupTargetAssignmentMemberKey.memberId}.
   */
  memberId: string;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readConsumerGroupTargetAssignmentMemberKey(
  r: Reader,
): ConsumerGroupTargetAssignmentMemberKey {
  const m: ConsumerGroupTargetAssignmentMemberKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
    memberId: readString(r, "memberId", CLASSIC),
  };
  return m;
}

function writeConsumerGroupTargetAssignmentMemberKey(
  w: Writer,
  m: ConsumerGroupTargetAssignmentMemberKeyInit,
): void {
  const { groupId, memberId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  writeString(w, "memberId", memberId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes ConsumerGroupTargetAssignmentMemberKey for `formatJson` and `parseJson`. */
export const consumerGroupTargetAssignmentMemberKeyShape: Shape<
  ConsumerGroupTargetAssignmentMemberKey
> = {
  name: "ConsumerGroupTargetAssignmentMemberKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
    { name: "memberId", type: "string", versions: [0, 0] },
  ],
};
