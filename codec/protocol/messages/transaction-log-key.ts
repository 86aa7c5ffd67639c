// Generated from schemas/transaction/TransactionLogKey.json. Do not edit.

/**
 * The TransactionLogKey message, versions 0.
 *
 * The key of a TransactionLogValue in `__transaction_state` (KIP-98). The topic is compacted, so
 * it retains the latest state of each transactional ID. A tombstone with this key means that the
 * ID expired.
 *
 * @module
 */
import {
  type Bytes,
  CLASSIC,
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
 * Decodes a TransactionLogKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeTransactionLogKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): TransactionLogKey {
  return runDecode("TransactionLogKey", 0, 0, readTransactionLogKey, body, version, options);
}

/**
 * Encodes a TransactionLogKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeTransactionLogKey(message: TransactionLogKeyInit, version: number): Bytes {
  return runEncode("TransactionLogKey", 0, 0, writeTransactionLogKey, message, version);
}

/** The codec of TransactionLogKey, for registries and tracing. */
export const TransactionLogKeyCodec: MessageCodec<TransactionLogKey, TransactionLogKeyInit> = {
  name: "TransactionLogKey",
  type: "coordinator-key",
  module: "transaction",
  apiKey: 0,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeTransactionLogKey,
  encode: encodeTransactionLogKey,
};

/**
 * The key of a TransactionLogValue in `__transaction_state` (KIP-98). The topic is compacted, so
 * it retains the latest state of each transactional ID. A tombstone with this key means that the
 * ID expired.
 *
 * The key of a coordinator record of type 0. Versions: 0. Flexible versions: none.
 */
export interface TransactionLogKey {
  /**
   * The producer's `transactional.id` config, which identifies it across restarts and determines
   * its transaction coordinator.
   *
   * Type string, versions 0.
   *
   * @generated from TransactionLogKey.json TransactionalId
   */
  transactionalId: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a TransactionLogValue in `__transaction_state` (KIP-98). The topic is compacted, so
 * it retains the latest state of each transactional ID. A tombstone with this key means that the
 * ID expired.
 *
 * The input for encoding TransactionLogKey. Omitted fields get their default value.
 */
export interface TransactionLogKeyInit {
  /**
   * The producer's `transactional.id` config, which identifies it across restarts and determines
   * its transaction coordinator.
   *
   * Type string, versions 0.
   * See {@linkcode TransactionLogKey.transactionalId}.
   */
  transactionalId: string;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readTransactionLogKey(r: Reader): TransactionLogKey {
  const m: TransactionLogKey = {
    transactionalId: readString(r, "transactionalId", CLASSIC),
  };
  return m;
}

function writeTransactionLogKey(w: Writer, m: TransactionLogKeyInit): void {
  const { transactionalId, unknownTaggedFields } = m;
  writeString(w, "transactionalId", transactionalId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes TransactionLogKey for `formatJson` and `parseJson`. */
export const transactionLogKeyShape: Shape<TransactionLogKey> = {
  name: "TransactionLogKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "transactionalId", type: "string", versions: [0, 0] },
  ],
};
