// Generated from schemas/group/ConsumerGroupRegularExpressionValue.json. Do not edit.

/**
 * The ConsumerGroupRegularExpressionValue message, versions 0.
 *
 * The topics that match one subscribed pattern of a consumer group (KIP-848). The group
 * coordinator resolves patterns in the background and writes the result to `__consumer_offsets`.
 * A tombstone means that no member uses the pattern any longer.
 *
 * @module
 */
import {
  type Bytes,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putInt64,
  readCount,
  type Reader,
  readInt64,
  readList,
  readString,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  writeCount,
  writeList,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a ConsumerGroupRegularExpressionValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeConsumerGroupRegularExpressionValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerGroupRegularExpressionValue {
  return runDecode(
    "ConsumerGroupRegularExpressionValue",
    0,
    0,
    readConsumerGroupRegularExpressionValue,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ConsumerGroupRegularExpressionValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeConsumerGroupRegularExpressionValue(
  message: ConsumerGroupRegularExpressionValueInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerGroupRegularExpressionValue",
    0,
    0,
    writeConsumerGroupRegularExpressionValue,
    message,
    version,
  );
}

/** The codec of ConsumerGroupRegularExpressionValue, for registries and tracing. */
export const ConsumerGroupRegularExpressionValueCodec: MessageCodec<
  ConsumerGroupRegularExpressionValue,
  ConsumerGroupRegularExpressionValueInit
> = {
  name: "ConsumerGroupRegularExpressionValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 16,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeConsumerGroupRegularExpressionValue,
  encode: encodeConsumerGroupRegularExpressionValue,
};

/**
 * The topics that match one subscribed pattern of a consumer group (KIP-848). The group
 * coordinator resolves patterns in the background and writes the result to `__consumer_offsets`.
 * A tombstone means that no member uses the pattern any longer.
 *
 * The value of a coordinator record of type 16. Versions: 0. Flexible versions: 0+.
 */
export interface ConsumerGroupRegularExpressionValue {
  /**
   * The names of the matching topics, sorted, without those that the member that triggered the
   * match may not describe. They count as subscribed for every member that uses the pattern.
   *
   * Type []string, versions 0+.
   *
   * @generated from ConsumerGroupRegularExpressionValue.json Topics
   */
  topics: readonly string[];
  /**
   * The offset of the cluster metadata against which the pattern was matched. The coordinator
   * matches it again if topics were created after this offset.
   *
   * Type int64, versions 0+.
   *
   * @generated from ConsumerGroupRegularExpressionValue.json Version
   */
  version: bigint;
  /**
   * When the pattern was matched, in milliseconds since the Unix epoch. The coordinator uses it to
   * decide when the next refresh is due.
   *
   * Type int64, versions 0+.
   *
   * @generated from ConsumerGroupRegularExpressionValue.json Timestamp
   */
  timestamp: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The topics that match one subscribed pattern of a consumer group (KIP-848). The group
 * coordinator resolves patterns in the background and writes the result to `__consumer_offsets`.
 * A tombstone means that no member uses the pattern any longer.
 *
 * The input for encoding ConsumerGroupRegularExpressionValue. Omitted fields get their default value.
 */
export interface ConsumerGroupRegularExpressionValueInit {
  /**
   * The names of the matching topics, sorted, without those that the member that triggered the
   * match may not describe. They count as subscribed for every member that uses the pattern.
   *
   * Type []string, versions 0+.
   * See {@linkcode ConsumerGroupRegularExpressionValue.topics}.
   */
  topics: readonly string[];
  /**
   * The offset of the cluster metadata against which the pattern was matched. The coordinator
   * matches it again if topics were created after this offset.
   *
   * Type int64, versions 0+.
   * See {@linkcode ConsumerGroupRegularExpressionValue.version}.
   */
  version: bigint;
  /**
   * When the pattern was matched, in milliseconds since the Unix epoch. The coordinator uses it to
   * decide when the next refresh is due.
   *
   * Type int64, versions 0+.
   * See {@linkcode ConsumerGroupRegularExpressionValue.timestamp}.
   */
  timestamp: bigint;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readConsumerGroupRegularExpressionValue(r: Reader): ConsumerGroupRegularExpressionValue {
  const m: ConsumerGroupRegularExpressionValue = {
    topics: readList(
      r,
      readCount(r, "topics", COMPACT, 1),
      (r, i) => readString(r, i, COMPACT, decodeCachedText),
    ),
    version: readInt64(r, "version"),
    timestamp: readInt64(r, "timestamp"),
  };
  readTags(r, m);
  return m;
}

function writeConsumerGroupRegularExpressionValue(
  w: Writer,
  m: ConsumerGroupRegularExpressionValueInit,
): void {
  const { topics, version: version_, timestamp, unknownTaggedFields } = m;
  writeList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
    (w, i, x) => writeString(w, i, x, COMPACT),
  );
  let p = w.reserve(16);
  p = putInt64(w, p, "version", version_);
  putInt64(w, p, "timestamp", timestamp);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes ConsumerGroupRegularExpressionValue for `formatJson` and `parseJson`. */
export const consumerGroupRegularExpressionValueShape: Shape<
  ConsumerGroupRegularExpressionValue
> = {
  name: "ConsumerGroupRegularExpressionValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "topics", type: "string", array: true, versions: [0, 32767] },
    { name: "version", type: "int64", versions: [0, 32767] },
    { name: "timestamp", type: "int64", versions: [0, 32767] },
  ],
};
