// Generated from schemas/transaction/TransactionLogValue.json. Do not edit.

/**
 * The TransactionLogValue message, versions 0-1.
 *
 * The producer ID, epoch and transaction state of one transactional ID (KIP-98). The transaction
 * coordinator writes it to `__transaction_state` on each change, so that a new coordinator can
 * finish open transactions. A tombstone means that the ID expired after
 * `transactional.id.expiration.ms` without use.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Bytes,
  checkSpelling,
  decodeCachedText,
  type DecodeOptions,
  endTag,
  type InvalidText,
  type MessageCodec,
  MINUS_ONE,
  putInt32,
  putInt64,
  putInt8,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readInt64,
  readInt8,
  readNullableCount,
  readString,
  readTags,
  requireDefault,
  requireNoTags,
  runDecode,
  runEncode,
  type Shape,
  startTag,
  type StructShape,
  type TaggedField,
  writeInt16,
  writeInt32s,
  writeInt64,
  writeNullableCount,
  type Writer,
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a TransactionLogValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeTransactionLogValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): TransactionLogValue {
  return runDecode("TransactionLogValue", 0, 1, readTransactionLogValue, body, version, options);
}

/**
 * Encodes a TransactionLogValue into a new array.
 *
 * @param version The message version, from 0 to 1.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeTransactionLogValue(
  message: TransactionLogValueInit,
  version: number,
): Bytes {
  return runEncode("TransactionLogValue", 0, 1, writeTransactionLogValue, message, version);
}

/** The codec of TransactionLogValue, for registries and tracing. */
export const TransactionLogValueCodec: MessageCodec<
  TransactionLogValue,
  TransactionLogValueInit
> = {
  name: "TransactionLogValue",
  type: "coordinator-value",
  module: "transaction",
  apiKey: 0,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  decode: decodeTransactionLogValue,
  encode: encodeTransactionLogValue,
};

/** A struct in TransactionLogValue, versions 0-1. */
export interface TransactionLogValuePartitionsSchema {
  /**
   * The name of a topic that was added to the transaction. It is `__consumer_offsets` if the
   * transaction commits a group's offsets.
   *
   * Type string, versions 0+.
   *
   * @generated from TransactionLogValue.json PartitionsSchema.Topic
   */
  topic: string;
  /**
   * The indexes of this topic's partitions that were added to the transaction, whether or not the
   * producer has written to them.
   *
   * Type []int32, versions 0+.
   *
   * @generated from TransactionLogValue.json PartitionsSchema.PartitionIds
   */
  partitionIds: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding TransactionLogValuePartitionsSchema. Omitted fields get their default value.
 */
export interface TransactionLogValuePartitionsSchemaInit {
  /**
   * The name of a topic that was added to the transaction. It is `__consumer_offsets` if the
   * transaction commits a group's offsets.
   *
   * Type string, versions 0+.
   * See {@linkcode TransactionLogValuePartitionsSchema.topic}.
   */
  topic: string;
  /**
   * The indexes of this topic's partitions that were added to the transaction, whether or not the
   * producer has written to them.
   *
   * Type []int32, versions 0+.
   * See {@linkcode TransactionLogValuePartitionsSchema.partitionIds}.
   */
  partitionIds: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * The producer ID, epoch and transaction state of one transactional ID (KIP-98). The transaction
 * coordinator writes it to `__transaction_state` on each change, so that a new coordinator can
 * finish open transactions. A tombstone means that the ID expired after
 * `transactional.id.expiration.ms` without use.
 *
 * The value of a coordinator record of type 0. Versions: 0-1. Flexible versions: 1+.
 */
export interface TransactionLogValue {
  /**
   * The producer ID that the transactional ID currently maps to. It stays the same across producer
   * restarts, until its epoch is exhausted.
   *
   * Type int64, versions 0+.
   *
   * @generated from TransactionLogValue.json ProducerId
   */
  producerId: bigint;
  /**
   * The producer ID before this change of state, or -1 if none is recorded. It differs from
   * `producerId` after an epoch overflow, and lets the coordinator recognize a retry with the old
   * ID (KIP-890).
   *
   * Type int64, versions 1+, tag 0 in 1+, default -1.
   *
   * @generated from TransactionLogValue.json PreviousProducerId
   */
  previousProducerId: bigint;
  /**
   * The producer ID that replaces `producerId` when the transaction being committed or aborted
   * completes, because the epoch is exhausted (KIP-890). It is otherwise -1.
   *
   * Type int64, versions 1+, tag 1 in 1+, default -1.
   *
   * @generated from TransactionLogValue.json NextProducerId
   */
  nextProducerId: bigint;
  /**
   * The current epoch, by which the coordinator fences earlier instances of the producer. It
   * increases on InitProducerId and on a timeout, and with transaction version 2 after every
   * transaction.
   *
   * Type int16, versions 0+.
   *
   * @generated from TransactionLogValue.json ProducerEpoch
   */
  producerEpoch: number;
  /**
   * Reserved for the epoch that goes with `nextProducerId`. Kafka 4.3 does not set it, so it is -1.
   *
   * Type int16, versions 1+, tag 3 in 1+, default -1.
   *
   * @generated from TransactionLogValue.json NextProducerEpoch
   */
  nextProducerEpoch: number;
  /**
   * How long a transaction may stay open before the coordinator aborts it, in milliseconds. It
   * comes from the producer's `transaction.timeout.ms` config.
   *
   * Type int32, versions 0+.
   *
   * @generated from TransactionLogValue.json TransactionTimeoutMs
   */
  transactionTimeoutMs: number;
  /**
   * 0 Empty, 1 Ongoing, 2 PrepareCommit, 3 PrepareAbort, 4 CompleteCommit or 5 CompleteAbort. Once
   * 2 or 3 is stored, the outcome is final. 6 Dead and 7 PrepareEpochFence are used only in memory.
   *
   * Type int8, versions 0+.
   *
   * @generated from TransactionLogValue.json TransactionStatus
   */
  transactionStatus: number;
  /**
   * The partitions in the transaction, by topic, each of which must receive a commit or abort
   * marker. It is null in the Empty state, and empty once the transaction is complete.
   *
   * Type []PartitionsSchema, versions 0+, nullable in 0+.
   *
   * @generated from TransactionLogValue.json TransactionPartitions
   */
  transactionPartitions: readonly TransactionLogValuePartitionsSchema[] | null;
  /**
   * When this state was last changed, in milliseconds since the Unix epoch.
   * `transactional.id.expiration.ms` counts from this time.
   *
   * Type int64, versions 0+.
   *
   * @generated from TransactionLogValue.json TransactionLastUpdateTimestampMs
   */
  transactionLastUpdateTimestampMs: bigint;
  /**
   * When the transaction's first partition was added, in milliseconds since the Unix epoch, or -1
   * if no transaction has started. `transactionTimeoutMs` counts from this time.
   *
   * Type int64, versions 0+.
   *
   * @generated from TransactionLogValue.json TransactionStartTimestampMs
   */
  transactionStartTimestampMs: bigint;
  /**
   * The transaction protocol that the producer used. 2 means that the epoch increases with each
   * commit or abort (KIP-890), and lower values mean that it does not.
   *
   * Type int16, versions 1+, tag 2 in 1+, default 0.
   *
   * @generated from TransactionLogValue.json ClientTransactionVersion
   */
  clientTransactionVersion: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The producer ID, epoch and transaction state of one transactional ID (KIP-98). The transaction
 * coordinator writes it to `__transaction_state` on each change, so that a new coordinator can
 * finish open transactions. A tombstone means that the ID expired after
 * `transactional.id.expiration.ms` without use.
 *
 * The input for encoding TransactionLogValue. Omitted fields get their default value.
 */
export interface TransactionLogValueInit {
  /**
   * The producer ID that the transactional ID currently maps to. It stays the same across producer
   * restarts, until its epoch is exhausted.
   *
   * Type int64, versions 0+.
   * See {@linkcode TransactionLogValue.producerId}.
   */
  producerId: bigint;
  /**
   * The producer ID before this change of state, or -1 if none is recorded. It differs from
   * `producerId` after an epoch overflow, and lets the coordinator recognize a retry with the old
   * ID (KIP-890).
   *
   * Type int64, versions 1+, tag 0 in 1+, default -1.
   * See {@linkcode TransactionLogValue.previousProducerId}.
   */
  previousProducerId?: bigint | undefined;
  /**
   * The producer ID that replaces `producerId` when the transaction being committed or aborted
   * completes, because the epoch is exhausted (KIP-890). It is otherwise -1.
   *
   * Type int64, versions 1+, tag 1 in 1+, default -1.
   * See {@linkcode TransactionLogValue.nextProducerId}.
   */
  nextProducerId?: bigint | undefined;
  /**
   * The current epoch, by which the coordinator fences earlier instances of the producer. It
   * increases on InitProducerId and on a timeout, and with transaction version 2 after every
   * transaction.
   *
   * Type int16, versions 0+.
   * See {@linkcode TransactionLogValue.producerEpoch}.
   */
  producerEpoch: number;
  /**
   * Reserved for the epoch that goes with `nextProducerId`. Kafka 4.3 does not set it, so it is -1.
   *
   * Type int16, versions 1+, tag 3 in 1+, default -1.
   * See {@linkcode TransactionLogValue.nextProducerEpoch}.
   */
  nextProducerEpoch?: number | undefined;
  /**
   * How long a transaction may stay open before the coordinator aborts it, in milliseconds. It
   * comes from the producer's `transaction.timeout.ms` config.
   *
   * Type int32, versions 0+.
   * See {@linkcode TransactionLogValue.transactionTimeoutMs}.
   */
  transactionTimeoutMs: number;
  /**
   * 0 Empty, 1 Ongoing, 2 PrepareCommit, 3 PrepareAbort, 4 CompleteCommit or 5 CompleteAbort. Once
   * 2 or 3 is stored, the outcome is final. 6 Dead and 7 PrepareEpochFence are used only in memory.
   *
   * Type int8, versions 0+.
   * See {@linkcode TransactionLogValue.transactionStatus}.
   */
  transactionStatus: number;
  /**
   * The partitions in the transaction, by topic, each of which must receive a commit or abort
   * marker. It is null in the Empty state, and empty once the transaction is complete.
   *
   * Type []PartitionsSchema, versions 0+, nullable in 0+.
   * See {@linkcode TransactionLogValue.transactionPartitions}.
   */
  transactionPartitions: readonly TransactionLogValuePartitionsSchemaInit[] | null;
  /**
   * When this state was last changed, in milliseconds since the Unix epoch.
   * `transactional.id.expiration.ms` counts from this time.
   *
   * Type int64, versions 0+.
   * See {@linkcode TransactionLogValue.transactionLastUpdateTimestampMs}.
   */
  transactionLastUpdateTimestampMs: bigint;
  /**
   * When the transaction's first partition was added, in milliseconds since the Unix epoch, or -1
   * if no transaction has started. `transactionTimeoutMs` counts from this time.
   *
   * Type int64, versions 0+.
   * See {@linkcode TransactionLogValue.transactionStartTimestampMs}.
   */
  transactionStartTimestampMs: bigint;
  /**
   * The transaction protocol that the producer used. 2 means that the epoch increases with each
   * commit or abort (KIP-890), and lower values mean that it does not.
   *
   * Type int16, versions 1+, tag 2 in 1+, default 0.
   * See {@linkcode TransactionLogValue.clientTransactionVersion}.
   */
  clientTransactionVersion?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readTransactionLogValuePartitionsSchemaList(
  r: Reader,
  n: number,
  version: number,
): readonly TransactionLogValuePartitionsSchema[] {
  const flexible = version >= 1;
  const list = allocateList<TransactionLogValuePartitionsSchema>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: TransactionLogValuePartitionsSchema = {
      topic: readString(r, "topic", flexible, decodeCachedText),
      partitionIds: readInt32s(r, "partitionIds", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readTransactionLogValueTag(r: Reader, m: TransactionLogValue, tag: number): boolean {
  switch (tag) {
    case 0:
      m.previousProducerId = readInt64(r, "previousProducerId");
      return true;
    case 1:
      m.nextProducerId = readInt64(r, "nextProducerId");
      return true;
    case 3:
      m.nextProducerEpoch = readInt16(r, "nextProducerEpoch");
      return true;
    case 2:
      m.clientTransactionVersion = readInt16(r, "clientTransactionVersion");
      return true;
  }
  return false;
}

function readTransactionLogValue(r: Reader, version: number): TransactionLogValue {
  const flexible = version >= 1;
  const m: TransactionLogValue = {
    producerId: readInt64(r, "producerId"),
    previousProducerId: MINUS_ONE,
    nextProducerId: MINUS_ONE,
    producerEpoch: readInt16(r, "producerEpoch"),
    nextProducerEpoch: -1,
    transactionTimeoutMs: readInt32(r, "transactionTimeoutMs"),
    transactionStatus: readInt8(r, "transactionStatus"),
    transactionPartitions: readTransactionLogValuePartitionsSchemaList(
      r,
      readNullableCount(r, "transactionPartitions", flexible, version >= 1 ? 3 : 6),
      version,
    ),
    transactionLastUpdateTimestampMs: readInt64(r, "transactionLastUpdateTimestampMs"),
    transactionStartTimestampMs: readInt64(r, "transactionStartTimestampMs"),
    clientTransactionVersion: 0,
  };
  if (flexible) readTags(r, m, readTransactionLogValueTag);
  return m;
}

function writeTransactionLogValuePartitionsSchemaList(
  w: Writer,
  list: readonly TransactionLogValuePartitionsSchemaInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topic, partitionIds, unknownTaggedFields } = m;
    writeString(w, "topic", topic, flexible);
    writeInt32s(w, "partitionIds", partitionIds, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeTransactionLogValue(w: Writer, m: TransactionLogValueInit, version: number): void {
  const flexible = version >= 1;
  const {
    producerId,
    previousProducerId = MINUS_ONE,
    nextProducerId = MINUS_ONE,
    producerEpoch,
    nextProducerEpoch = -1,
    transactionTimeoutMs,
    transactionStatus,
    transactionPartitions,
    transactionLastUpdateTimestampMs,
    transactionStartTimestampMs,
    clientTransactionVersion = 0,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.PreviousProducerId !== undefined || raw.previous_producer_id !== undefined) {
    checkSpelling(w, m, "previousProducerId");
  }
  if (raw.NextProducerId !== undefined || raw.next_producer_id !== undefined) {
    checkSpelling(w, m, "nextProducerId");
  }
  if (raw.NextProducerEpoch !== undefined || raw.next_producer_epoch !== undefined) {
    checkSpelling(w, m, "nextProducerEpoch");
  }
  if (raw.ClientTransactionVersion !== undefined || raw.client_transaction_version !== undefined) {
    checkSpelling(w, m, "clientTransactionVersion");
  }
  writeInt64(w, "producerId", producerId);
  if (version <= 0) requireDefault(w, "previousProducerId", previousProducerId === MINUS_ONE, "1+");
  if (version <= 0) requireDefault(w, "nextProducerId", nextProducerId === MINUS_ONE, "1+");
  writeInt16(w, "producerEpoch", producerEpoch);
  if (version <= 0) requireDefault(w, "nextProducerEpoch", nextProducerEpoch === -1, "1+");
  let p = w.reserve(5);
  p = putInt32(w, p, "transactionTimeoutMs", transactionTimeoutMs);
  putInt8(w, p, "transactionStatus", transactionStatus);
  writeTransactionLogValuePartitionsSchemaList(
    w,
    transactionPartitions,
    writeNullableCount(w, "transactionPartitions", transactionPartitions, flexible),
    version,
  );
  p = w.reserve(16);
  p = putInt64(w, p, "transactionLastUpdateTimestampMs", transactionLastUpdateTimestampMs);
  putInt64(w, p, "transactionStartTimestampMs", transactionStartTimestampMs);
  if (version <= 0) {
    requireDefault(w, "clientTransactionVersion", clientTransactionVersion === 0, "1+");
  }
  if (flexible) {
    const hasPreviousProducerId = previousProducerId !== MINUS_ONE;
    const hasNextProducerId = nextProducerId !== MINUS_ONE;
    const hasClientTransactionVersion = clientTransactionVersion !== 0;
    const hasNextProducerEpoch = nextProducerEpoch !== -1;
    let unknown = writeTagCount(
      w,
      unknownTaggedFields,
      (hasPreviousProducerId ? 1 : 0) +
        (hasNextProducerId ? 1 : 0) +
        (hasClientTransactionVersion ? 1 : 0) +
        (hasNextProducerEpoch ? 1 : 0),
    );
    unknown = writeTagsBefore(w, unknown, 0);
    if (hasPreviousProducerId) {
      const p = startTag(w, 0);
      writeInt64(w, "previousProducerId", previousProducerId);
      endTag(w, p);
    }
    unknown = writeTagsBefore(w, unknown, 1);
    if (hasNextProducerId) {
      const p = startTag(w, 1);
      writeInt64(w, "nextProducerId", nextProducerId);
      endTag(w, p);
    }
    unknown = writeTagsBefore(w, unknown, 2);
    if (hasClientTransactionVersion) {
      const p = startTag(w, 2);
      writeInt16(w, "clientTransactionVersion", clientTransactionVersion);
      endTag(w, p);
    }
    unknown = writeTagsBefore(w, unknown, 3);
    if (hasNextProducerEpoch) {
      const p = startTag(w, 3);
      writeInt16(w, "nextProducerEpoch", nextProducerEpoch);
      endTag(w, p);
    }
    writeTagsBefore(w, unknown);
  } else requireNoTags(w, unknownTaggedFields);
}

const transactionLogValuePartitionsSchemaShape: StructShape = {
  fields: [
    { name: "topic", type: "string", versions: [0, 32767] },
    { name: "partitionIds", type: "int32", array: true, versions: [0, 32767] },
  ],
};

/** Describes TransactionLogValue for `formatJson` and `parseJson`. */
export const transactionLogValueShape: Shape<TransactionLogValue> = {
  name: "TransactionLogValue",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "producerId", type: "int64", versions: [0, 32767] },
    {
      name: "previousProducerId",
      type: "int64",
      versions: [1, 32767],
      tagged: [1, 32767],
      default: -1n,
    },
    {
      name: "nextProducerId",
      type: "int64",
      versions: [1, 32767],
      tagged: [1, 32767],
      default: -1n,
    },
    { name: "producerEpoch", type: "int16", versions: [0, 32767] },
    {
      name: "nextProducerEpoch",
      type: "int16",
      versions: [1, 32767],
      tagged: [1, 32767],
      default: -1,
    },
    { name: "transactionTimeoutMs", type: "int32", versions: [0, 32767] },
    { name: "transactionStatus", type: "int8", versions: [0, 32767] },
    {
      name: "transactionPartitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      struct: transactionLogValuePartitionsSchemaShape,
    },
    { name: "transactionLastUpdateTimestampMs", type: "int64", versions: [0, 32767] },
    { name: "transactionStartTimestampMs", type: "int64", versions: [0, 32767] },
    { name: "clientTransactionVersion", type: "int16", versions: [1, 32767], tagged: [1, 32767] },
  ],
};
