// Generated from schemas/group/ConsumerGroupMetadataValue.json. Do not edit.

/**
 * The ConsumerGroupMetadataValue message, versions 0.
 *
 * The epoch of a consumer group (KIP-848). The group coordinator writes it to
 * `__consumer_offsets` whenever the group needs a new assignment. A tombstone means that the
 * group was deleted or converted to a classic group.
 *
 * @module
 */
import {
  type AnyStruct,
  type Bytes,
  checkSpelling,
  type DecodeOptions,
  endTag,
  type InvalidText,
  type MessageCodec,
  type Reader,
  readInt32,
  readInt64,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  startTag,
  type TaggedField,
  writeInt32,
  writeInt64,
  type Writer,
  writeTagCount,
  writeTagsBefore,
} from "../wire/mod.ts";

/**
 * Decodes a ConsumerGroupMetadataValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeConsumerGroupMetadataValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerGroupMetadataValue {
  return runDecode(
    "ConsumerGroupMetadataValue",
    0,
    0,
    readConsumerGroupMetadataValue,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ConsumerGroupMetadataValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeConsumerGroupMetadataValue(
  message: ConsumerGroupMetadataValueInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerGroupMetadataValue",
    0,
    0,
    writeConsumerGroupMetadataValue,
    message,
    version,
  );
}

/** The codec of ConsumerGroupMetadataValue, for registries and tracing. */
export const ConsumerGroupMetadataValueCodec: MessageCodec<
  ConsumerGroupMetadataValue,
  ConsumerGroupMetadataValueInit
> = {
  name: "ConsumerGroupMetadataValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 3,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeConsumerGroupMetadataValue,
  encode: encodeConsumerGroupMetadataValue,
};

/**
 * The epoch of a consumer group (KIP-848). The group coordinator writes it to
 * `__consumer_offsets` whenever the group needs a new assignment. A tombstone means that the
 * group was deleted or converted to a classic group.
 *
 * The value of a coordinator record of type 3. Versions: 0. Flexible versions: 0+.
 */
export interface ConsumerGroupMetadataValue {
  /**
   * The group epoch, which increases when members join or leave, or when subscriptions or the
   * subscribed topics change. Each increase calls for a new target assignment.
   *
   * Type int32, versions 0+.
   *
   * @generated from ConsumerGroupMetadataValue.json Epoch
   */
  epoch: number;
  /**
   * A hash of the IDs, names, partition counts and replica racks of the subscribed topics
   * (KIP-1101). When it changes, the coordinator increases the group epoch. It is 0 in records from
   * before Kafka 4.1.
   *
   * Type int64, versions 0+, tag 0 in 0+, default 0.
   *
   * @generated from ConsumerGroupMetadataValue.json MetadataHash
   */
  metadataHash: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The epoch of a consumer group (KIP-848). The group coordinator writes it to
 * `__consumer_offsets` whenever the group needs a new assignment. A tombstone means that the
 * group was deleted or converted to a classic group.
 *
 * The input for encoding ConsumerGroupMetadataValue. Omitted fields get their default value.
 */
export interface ConsumerGroupMetadataValueInit {
  /**
   * The group epoch, which increases when members join or leave, or when subscriptions or the
   * subscribed topics change. Each increase calls for a new target assignment.
   *
   * Type int32, versions 0+.
   * See {@linkcode ConsumerGroupMetadataValue.epoch}.
   */
  epoch: number;
  /**
   * A hash of the IDs, names, partition counts and replica racks of the subscribed topics
   * (KIP-1101). When it changes, the coordinator increases the group epoch. It is 0 in records from
   * before Kafka 4.1.
   *
   * Type int64, versions 0+, tag 0 in 0+, default 0.
   * See {@linkcode ConsumerGroupMetadataValue.metadataHash}.
   */
  metadataHash?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readConsumerGroupMetadataValueTag(
  r: Reader,
  m: ConsumerGroupMetadataValue,
  tag: number,
): boolean {
  switch (tag) {
    case 0:
      m.metadataHash = readInt64(r, "metadataHash");
      return true;
  }
  return false;
}

function readConsumerGroupMetadataValue(r: Reader): ConsumerGroupMetadataValue {
  const m: ConsumerGroupMetadataValue = {
    epoch: readInt32(r, "epoch"),
    metadataHash: 0n,
  };
  readTags(r, m, readConsumerGroupMetadataValueTag);
  return m;
}

function writeConsumerGroupMetadataValue(w: Writer, m: ConsumerGroupMetadataValueInit): void {
  const { epoch, metadataHash = 0n, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.MetadataHash !== undefined || raw.metadata_hash !== undefined) {
    checkSpelling(w, m, "metadataHash");
  }
  writeInt32(w, "epoch", epoch);
  const hasMetadataHash = metadataHash !== 0n;
  let unknown = writeTagCount(w, unknownTaggedFields, hasMetadataHash ? 1 : 0);
  unknown = writeTagsBefore(w, unknown, 0);
  if (hasMetadataHash) {
    const p = startTag(w, 0);
    writeInt64(w, "metadataHash", metadataHash);
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

/** Describes ConsumerGroupMetadataValue for `formatJson` and `parseJson`. */
export const consumerGroupMetadataValueShape: Shape<ConsumerGroupMetadataValue> = {
  name: "ConsumerGroupMetadataValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "epoch", type: "int32", versions: [0, 32767] },
    { name: "metadataHash", type: "int64", versions: [0, 32767], tagged: [0, 32767] },
  ],
};
