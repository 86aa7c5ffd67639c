// Generated from schemas/clients/AbortedTxn.json. Do not edit.

/**
 * The AbortedTxn message, versions 0.
 *
 * An entry in a log segment's transaction index, the `.txnindex` file, which a broker appends
 * when it writes an abort marker (KIP-98). The broker uses the index to list aborted transactions
 * in Fetch responses to `read_committed` consumers.
 *
 * @module
 */
import {
  type Bytes,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putInt64,
  type Reader,
  readInt64,
  requireNoTags,
  runDecode,
  runEncode,
  type Shape,
  type Writer,
} from "../wire/mod.ts";

/**
 * Decodes an AbortedTxn.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The message, without any version prefix.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAbortedTxn(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AbortedTxn {
  return runDecode("AbortedTxn", 0, 0, readAbortedTxn, body, version, options);
}

/**
 * Encodes an AbortedTxn into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The message, without any version prefix.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAbortedTxn(message: AbortedTxnInit, version: number): Bytes {
  return runEncode("AbortedTxn", 0, 0, writeAbortedTxn, message, version);
}

/** The codec of AbortedTxn, for registries and tracing. */
export const AbortedTxnCodec: MessageCodec<AbortedTxn, AbortedTxnInit> = {
  name: "AbortedTxn",
  type: "data",
  module: "clients",
  apiKey: null,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeAbortedTxn,
  encode: encodeAbortedTxn,
};

/**
 * An entry in a log segment's transaction index, the `.txnindex` file, which a broker appends
 * when it writes an abort marker (KIP-98). The broker uses the index to list aborted transactions
 * in Fetch responses to `read_committed` consumers.
 *
 * A message without an API key. Versions: 0. Flexible versions: none.
 */
export interface AbortedTxn {
  /**
   * The producer whose transaction was aborted. A `read_committed` consumer discards its batches
   * from `firstOffset` to `lastOffset`.
   *
   * Type int64, versions 0+.
   *
   * @generated from AbortedTxn.json ProducerId
   */
  producerId: bigint;
  /**
   * The offset of the transaction's first record in this partition. It can be in an earlier segment
   * than this entry.
   *
   * Type int64, versions 0+.
   *
   * @generated from AbortedTxn.json FirstOffset
   */
  firstOffset: bigint;
  /**
   * The offset of the abort marker that ended the transaction in this partition.
   *
   * Type int64, versions 0+.
   *
   * @generated from AbortedTxn.json LastOffset
   */
  lastOffset: bigint;
  /**
   * The first offset of the oldest transaction that was still open after this abort, or
   * `lastOffset` + 1 if there was none. It lets the broker end its search of the index early.
   *
   * Type int64, versions 0+.
   *
   * @generated from AbortedTxn.json LastStableOffset
   */
  lastStableOffset: bigint;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * An entry in a log segment's transaction index, the `.txnindex` file, which a broker appends
 * when it writes an abort marker (KIP-98). The broker uses the index to list aborted transactions
 * in Fetch responses to `read_committed` consumers.
 *
 * The input for encoding AbortedTxn. Omitted fields get their default value.
 */
export interface AbortedTxnInit {
  /**
   * The producer whose transaction was aborted. A `read_committed` consumer discards its batches
   * from `firstOffset` to `lastOffset`.
   *
   * Type int64, versions 0+.
   * See {@linkcode AbortedTxn.producerId}.
   */
  producerId: bigint;
  /**
   * The offset of the transaction's first record in this partition. It can be in an earlier segment
   * than this entry.
   *
   * Type int64, versions 0+.
   * See {@linkcode AbortedTxn.firstOffset}.
   */
  firstOffset: bigint;
  /**
   * The offset of the abort marker that ended the transaction in this partition.
   *
   * Type int64, versions 0+.
   * See {@linkcode AbortedTxn.lastOffset}.
   */
  lastOffset: bigint;
  /**
   * The first offset of the oldest transaction that was still open after this abort, or
   * `lastOffset` + 1 if there was none. It lets the broker end its search of the index early.
   *
   * Type int64, versions 0+.
   * See {@linkcode AbortedTxn.lastStableOffset}.
   */
  lastStableOffset: bigint;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readAbortedTxn(r: Reader): AbortedTxn {
  const m: AbortedTxn = {
    producerId: readInt64(r, "producerId"),
    firstOffset: readInt64(r, "firstOffset"),
    lastOffset: readInt64(r, "lastOffset"),
    lastStableOffset: readInt64(r, "lastStableOffset"),
  };
  return m;
}

function writeAbortedTxn(w: Writer, m: AbortedTxnInit): void {
  const { producerId, firstOffset, lastOffset, lastStableOffset, unknownTaggedFields } = m;
  let p = w.reserve(32);
  p = putInt64(w, p, "producerId", producerId);
  p = putInt64(w, p, "firstOffset", firstOffset);
  p = putInt64(w, p, "lastOffset", lastOffset);
  putInt64(w, p, "lastStableOffset", lastStableOffset);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes AbortedTxn for `formatJson` and `parseJson`. */
export const abortedTxnShape: Shape<AbortedTxn> = {
  name: "AbortedTxn",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "producerId", type: "int64", versions: [0, 32767] },
    { name: "firstOffset", type: "int64", versions: [0, 32767] },
    { name: "lastOffset", type: "int64", versions: [0, 32767] },
    { name: "lastStableOffset", type: "int64", versions: [0, 32767] },
  ],
};
