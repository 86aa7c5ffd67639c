// Generated from schemas/group/ConsumerGroupRegularExpressionKey.json. Do not edit.

/**
 * The ConsumerGroupRegularExpressionKey message, versions 0.
 *
 * The key of a ConsumerGroupRegularExpressionValue in `__consumer_offsets`, which holds the
 * topics that match a pattern to which members of a consumer group subscribe (KIP-848). A
 * tombstone with this key is written when no member uses the pattern any longer.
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
 * Decodes a ConsumerGroupRegularExpressionKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeConsumerGroupRegularExpressionKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerGroupRegularExpressionKey {
  return runDecode(
    "ConsumerGroupRegularExpressionKey",
    0,
    0,
    readConsumerGroupRegularExpressionKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ConsumerGroupRegularExpressionKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeConsumerGroupRegularExpressionKey(
  message: ConsumerGroupRegularExpressionKeyInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerGroupRegularExpressionKey",
    0,
    0,
    writeConsumerGroupRegularExpressionKey,
    message,
    version,
  );
}

/** The codec of ConsumerGroupRegularExpressionKey, for registries and tracing. */
export const ConsumerGroupRegularExpressionKeyCodec: MessageCodec<
  ConsumerGroupRegularExpressionKey,
  ConsumerGroupRegularExpressionKeyInit
> = {
  name: "ConsumerGroupRegularExpressionKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 16,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeConsumerGroupRegularExpressionKey,
  encode: encodeConsumerGroupRegularExpressionKey,
};

/**
 * The key of a ConsumerGroupRegularExpressionValue in `__consumer_offsets`, which holds the
 * topics that match a pattern to which members of a consumer group subscribe (KIP-848). A
 * tombstone with this key is written when no member uses the pattern any longer.
 *
 * The key of a coordinator record of type 16. Versions: 0. Flexible versions: none.
 */
export interface ConsumerGroupRegularExpressionKey {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   *
   * @generated from ConsumerGroupRegularExpressionKey.json GroupId
   */
  groupId: string;
  /**
   * The RE2/J pattern exactly as members sent it in `subscribedTopicRegex`. Members with the same
   * pattern share one record.
   *
   * Type string, versions 0.
   *
   * @generated from ConsumerGroupRegularExpressionKey.json RegularExpression
   */
  regularExpression: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a ConsumerGroupRegularExpressionValue in `__consumer_offsets`, which holds the
 * topics that match a pattern to which members of a consumer group subscribe (KIP-848). A
 * tombstone with this key is written when no member uses the pattern any longer.
 *
 * The input for encoding ConsumerGroupRegularExpressionKey. Omitted fields get their default value.
 */
export interface ConsumerGroupRegularExpressionKeyInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   * See {@linkcode ConsumerGroupRegularExpressionKey.groupId}.
   */
  groupId: string;
  /**
   * The RE2/J pattern exactly as members sent it in `subscribedTopicRegex`. Members with the same
   * pattern share one record.
   *
   * Type string, versions 0.
   * See {@linkcode ConsumerGroupRegularExpressionKey.regularExpression}.
   */
  regularExpression: string;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readConsumerGroupRegularExpressionKey(r: Reader): ConsumerGroupRegularExpressionKey {
  const m: ConsumerGroupRegularExpressionKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
    regularExpression: readString(r, "regularExpression", CLASSIC),
  };
  return m;
}

function writeConsumerGroupRegularExpressionKey(
  w: Writer,
  m: ConsumerGroupRegularExpressionKeyInit,
): void {
  const { groupId, regularExpression, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  writeString(w, "regularExpression", regularExpression, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes ConsumerGroupRegularExpressionKey for `formatJson` and `parseJson`. */
export const consumerGroupRegularExpressionKeyShape: Shape<ConsumerGroupRegularExpressionKey> = {
  name: "ConsumerGroupRegularExpressionKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
    { name: "regularExpression", type: "string", versions: [0, 0] },
  ],
};
