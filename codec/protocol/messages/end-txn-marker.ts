// Generated from schemas/clients/EndTxnMarker.json. Do not edit.

/**
 * The EndTxnMarker message, versions 0.
 *
 * The value of the control record that commits or aborts a transaction in one partition, where it
 * follows an int16 version (KIP-98). The partition's leader appends it on WriteTxnMarkers. The
 * record's key holds the outcome, and its batch the producer ID and epoch.
 *
 * @module
 */
import {
  type Bytes,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  type Reader,
  readInt32,
  requireNoTags,
  runDecode,
  runEncode,
  type Shape,
  writeInt32,
  type Writer,
} from "../wire/mod.ts";

/**
 * Decodes an EndTxnMarker.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The message, without any version prefix.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeEndTxnMarker(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): EndTxnMarker {
  return runDecode("EndTxnMarker", 0, 0, readEndTxnMarker, body, version, options);
}

/**
 * Encodes an EndTxnMarker into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The message, without any version prefix.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeEndTxnMarker(message: EndTxnMarkerInit, version: number): Bytes {
  return runEncode("EndTxnMarker", 0, 0, writeEndTxnMarker, message, version);
}

/** The codec of EndTxnMarker, for registries and tracing. */
export const EndTxnMarkerCodec: MessageCodec<EndTxnMarker, EndTxnMarkerInit> = {
  name: "EndTxnMarker",
  type: "data",
  module: "clients",
  apiKey: null,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeEndTxnMarker,
  encode: encodeEndTxnMarker,
};

/**
 * The value of the control record that commits or aborts a transaction in one partition, where it
 * follows an int16 version (KIP-98). The partition's leader appends it on WriteTxnMarkers. The
 * record's key holds the outcome, and its batch the producer ID and epoch.
 *
 * A message without an API key. Versions: 0. Flexible versions: none.
 */
export interface EndTxnMarker {
  /**
   * The leader epoch of the coordinator's `__transaction_state` partition. The leader rejects a
   * marker with TRANSACTION_COORDINATOR_FENCED (52) if it has seen a higher epoch for this
   * producer.
   *
   * Type int32, versions 0+.
   *
   * @generated from EndTxnMarker.json CoordinatorEpoch
   */
  coordinatorEpoch: number;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The value of the control record that commits or aborts a transaction in one partition, where it
 * follows an int16 version (KIP-98). The partition's leader appends it on WriteTxnMarkers. The
 * record's key holds the outcome, and its batch the producer ID and epoch.
 *
 * The input for encoding EndTxnMarker. Omitted fields get their default value.
 */
export interface EndTxnMarkerInit {
  /**
   * The leader epoch of the coordinator's `__transaction_state` partition. The leader rejects a
   * marker with TRANSACTION_COORDINATOR_FENCED (52) if it has seen a higher epoch for this
   * producer.
   *
   * Type int32, versions 0+.
   * See {@linkcode EndTxnMarker.coordinatorEpoch}.
   */
  coordinatorEpoch: number;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readEndTxnMarker(r: Reader): EndTxnMarker {
  const m: EndTxnMarker = {
    coordinatorEpoch: readInt32(r, "coordinatorEpoch"),
  };
  return m;
}

function writeEndTxnMarker(w: Writer, m: EndTxnMarkerInit): void {
  const { coordinatorEpoch, unknownTaggedFields } = m;
  writeInt32(w, "coordinatorEpoch", coordinatorEpoch);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes EndTxnMarker for `formatJson` and `parseJson`. */
export const endTxnMarkerShape: Shape<EndTxnMarker> = {
  name: "EndTxnMarker",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "coordinatorEpoch", type: "int32", versions: [0, 32767] },
  ],
};
