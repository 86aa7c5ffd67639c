// Generated from schemas/group/ShareGroupMetadataValue.json. Do not edit.

/**
 * The ShareGroupMetadataValue message, versions 0.
 *
 * The epoch of a share group (KIP-932). The group coordinator writes it to `__consumer_offsets`
 * whenever the group needs a new assignment. A tombstone means that the group was deleted.
 *
 * @module
 */
import {
  type Bytes,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putInt32,
  putInt64,
  type Reader,
  readInt32,
  readInt64,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  type Writer,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a ShareGroupMetadataValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareGroupMetadataValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareGroupMetadataValue {
  return runDecode(
    "ShareGroupMetadataValue",
    0,
    0,
    readShareGroupMetadataValue,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ShareGroupMetadataValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareGroupMetadataValue(
  message: ShareGroupMetadataValueInit,
  version: number,
): Bytes {
  return runEncode("ShareGroupMetadataValue", 0, 0, writeShareGroupMetadataValue, message, version);
}

/** The codec of ShareGroupMetadataValue, for registries and tracing. */
export const ShareGroupMetadataValueCodec: MessageCodec<
  ShareGroupMetadataValue,
  ShareGroupMetadataValueInit
> = {
  name: "ShareGroupMetadataValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 11,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeShareGroupMetadataValue,
  encode: encodeShareGroupMetadataValue,
};

/**
 * The epoch of a share group (KIP-932). The group coordinator writes it to `__consumer_offsets`
 * whenever the group needs a new assignment. A tombstone means that the group was deleted.
 *
 * The value of a coordinator record of type 11. Versions: 0. Flexible versions: 0+.
 */
export interface ShareGroupMetadataValue {
  /**
   * The group epoch, which increases when members join or leave, or when subscriptions or the
   * subscribed topics change. Each increase calls for a new target assignment.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareGroupMetadataValue.json Epoch
   */
  epoch: number;
  /**
   * A hash of the IDs, names, partition counts and replica racks of the subscribed topics
   * (KIP-1101). When it changes, the coordinator increases the group epoch.
   *
   * Type int64, versions 0+.
   *
   * @generated from ShareGroupMetadataValue.json MetadataHash
   */
  metadataHash: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The epoch of a share group (KIP-932). The group coordinator writes it to `__consumer_offsets`
 * whenever the group needs a new assignment. A tombstone means that the group was deleted.
 *
 * The input for encoding ShareGroupMetadataValue. Omitted fields get their default value.
 */
export interface ShareGroupMetadataValueInit {
  /**
   * The group epoch, which increases when members join or leave, or when subscriptions or the
   * subscribed topics change. Each increase calls for a new target assignment.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareGroupMetadataValue.epoch}.
   */
  epoch: number;
  /**
   * A hash of the IDs, names, partition counts and replica racks of the subscribed topics
   * (KIP-1101). When it changes, the coordinator increases the group epoch.
   *
   * Type int64, versions 0+.
   * See {@linkcode ShareGroupMetadataValue.metadataHash}.
   */
  metadataHash: bigint;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readShareGroupMetadataValue(r: Reader): ShareGroupMetadataValue {
  const m: ShareGroupMetadataValue = {
    epoch: readInt32(r, "epoch"),
    metadataHash: readInt64(r, "metadataHash"),
  };
  readTags(r, m);
  return m;
}

function writeShareGroupMetadataValue(w: Writer, m: ShareGroupMetadataValueInit): void {
  const { epoch, metadataHash, unknownTaggedFields } = m;
  let p = w.reserve(12);
  p = putInt32(w, p, "epoch", epoch);
  putInt64(w, p, "metadataHash", metadataHash);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes ShareGroupMetadataValue for `formatJson` and `parseJson`. */
export const shareGroupMetadataValueShape: Shape<ShareGroupMetadataValue> = {
  name: "ShareGroupMetadataValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "epoch", type: "int32", versions: [0, 32767] },
    { name: "metadataHash", type: "int64", versions: [0, 32767] },
  ],
};
