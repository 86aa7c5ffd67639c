// Generated from schemas/clients/AddPartitionsToTxn{Request,Response}.json. Do not edit.

/**
 * The AddPartitionsToTxn API (key 24), versions 0-5.
 *
 * A transactional producer sends this to its transaction coordinator before its first write to a
 * partition in each transaction, so that the coordinator knows where to write markers (KIP-98).
 * Clients use versions 0 to 3. Brokers use later versions to verify partitions or, with
 * `transaction.version` 2, to add them on the producer's behalf (KIP-890).
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  EMPTY,
  type InvalidText,
  isEmptyList,
  type MessageCodec,
  putBool,
  putInt16,
  putInt32,
  putInt64,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readInt64,
  readString,
  readTags,
  requireDefault,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt16,
  writeInt32,
  writeInt32s,
  writeInt64,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an AddPartitionsToTxnRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 5.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAddPartitionsToTxnRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AddPartitionsToTxnRequest {
  return runDecode(
    "AddPartitionsToTxnRequest",
    0,
    5,
    readAddPartitionsToTxnRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AddPartitionsToTxnRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 5.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAddPartitionsToTxnRequest(
  message: AddPartitionsToTxnRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "AddPartitionsToTxnRequest",
    0,
    5,
    writeAddPartitionsToTxnRequest,
    message,
    version,
  );
}

/** The codec of AddPartitionsToTxnRequest, for registries and tracing. */
export const AddPartitionsToTxnRequestCodec: MessageCodec<
  AddPartitionsToTxnRequest,
  AddPartitionsToTxnRequestInit
> = {
  name: "AddPartitionsToTxnRequest",
  type: "request",
  module: "clients",
  apiKey: 24,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  decode: decodeAddPartitionsToTxnRequest,
  encode: encodeAddPartitionsToTxnRequest,
};

/** A struct in AddPartitionsToTxnRequest, versions 0-5. */
export interface AddPartitionsToTxnRequestTopic {
  /**
   * The topic that the transaction writes to. A client needs WRITE permission on it, and cannot add
   * internal topics.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from AddPartitionsToTxnRequest.json AddPartitionsToTxnTopic.Name
   */
  name: string;
  /**
   * The numbers of the partitions to add or verify. Adding one that is already in the transaction
   * has no effect.
   *
   * Type []int32, versions 0+.
   *
   * @generated from AddPartitionsToTxnRequest.json AddPartitionsToTxnTopic.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AddPartitionsToTxnRequestTopic. Omitted fields get their default value.
 */
export interface AddPartitionsToTxnRequestTopicInit {
  /**
   * The topic that the transaction writes to. A client needs WRITE permission on it, and cannot add
   * internal topics.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode AddPartitionsToTxnRequestTopic.name}.
   */
  name: string;
  /**
   * The numbers of the partitions to add or verify. Adding one that is already in the transaction
   * has no effect.
   *
   * Type []int32, versions 0+.
   * See {@linkcode AddPartitionsToTxnRequestTopic.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AddPartitionsToTxnRequest, versions 4-5. */
export interface AddPartitionsToTxnRequestTransaction {
  /**
   * The producer's `transactional.id` config, which identifies it across restarts and determines
   * its transaction coordinator.
   *
   * Type string, versions 4+, entity type transactionalId.
   *
   * @generated from AddPartitionsToTxnRequest.json AddPartitionsToTxnTransaction.TransactionalId
   */
  transactionalId: string;
  /**
   * The number that InitProducerId assigned to the producer. Partitions track sequence numbers and
   * open transactions by it.
   *
   * Type int64, versions 4+, entity type producerId.
   *
   * @generated from AddPartitionsToTxnRequest.json AddPartitionsToTxnTransaction.ProducerId
   */
  producerId: bigint;
  /**
   * Increases when the producer ID is initialized again, so that brokers can reject requests from
   * an earlier instance.
   *
   * Type int16, versions 4+.
   *
   * @generated from AddPartitionsToTxnRequest.json AddPartitionsToTxnTransaction.ProducerEpoch
   */
  producerEpoch: number;
  /**
   * If true, the coordinator adds nothing and only checks that the partitions are already in the
   * transaction. Leaders do this before an append to prevent hanging transactions (KIP-890).
   *
   * Type bool, versions 4+, default false.
   *
   * @generated from AddPartitionsToTxnRequest.json AddPartitionsToTxnTransaction.VerifyOnly
   */
  verifyOnly: boolean;
  /**
   * The partitions to add to this transaction or to verify, grouped by topic.
   *
   * Type []AddPartitionsToTxnTopic, versions 4+.
   *
   * @generated from AddPartitionsToTxnRequest.json AddPartitionsToTxnTransaction.Topics
   */
  topics: readonly AddPartitionsToTxnRequestTopic[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AddPartitionsToTxnRequestTransaction. Omitted fields get their default value.
 */
export interface AddPartitionsToTxnRequestTransactionInit {
  /**
   * The producer's `transactional.id` config, which identifies it across restarts and determines
   * its transaction coordinator.
   *
   * Type string, versions 4+, entity type transactionalId.
   * See {@linkcode AddPartitionsToTxnRequestTransaction.transactionalId}.
   */
  transactionalId: string;
  /**
   * The number that InitProducerId assigned to the producer. Partitions track sequence numbers and
   * open transactions by it.
   *
   * Type int64, versions 4+, entity type producerId.
   * See {@linkcode AddPartitionsToTxnRequestTransaction.producerId}.
   */
  producerId: bigint;
  /**
   * Increases when the producer ID is initialized again, so that brokers can reject requests from
   * an earlier instance.
   *
   * Type int16, versions 4+.
   * See {@linkcode AddPartitionsToTxnRequestTransaction.producerEpoch}.
   */
  producerEpoch: number;
  /**
   * If true, the coordinator adds nothing and only checks that the partitions are already in the
   * transaction. Leaders do this before an append to prevent hanging transactions (KIP-890).
   *
   * Type bool, versions 4+, default false.
   * See {@linkcode AddPartitionsToTxnRequestTransaction.verifyOnly}.
   */
  verifyOnly?: boolean | undefined;
  /**
   * The partitions to add to this transaction or to verify, grouped by topic.
   *
   * Type []AddPartitionsToTxnTopic, versions 4+.
   * See {@linkcode AddPartitionsToTxnRequestTransaction.topics}.
   */
  topics: readonly AddPartitionsToTxnRequestTopicInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A transactional producer sends this to its transaction coordinator before its first write to a
 * partition in each transaction, so that the coordinator knows where to write markers (KIP-98).
 * Clients use versions 0 to 3. Brokers use later versions to verify partitions or, with
 * `transaction.version` 2, to add them on the producer's behalf (KIP-890).
 *
 * A request with API key 24. Versions: 0-5. Flexible versions: 3+.
 */
export interface AddPartitionsToTxnRequest {
  /**
   * One entry for each transaction that a broker needs to verify or extend. This form requires
   * CLUSTER_ACTION permission; clients use the `v3AndBelow` fields.
   *
   * Type []AddPartitionsToTxnTransaction, versions 4+.
   *
   * @generated from AddPartitionsToTxnRequest.json Transactions
   */
  transactions: readonly AddPartitionsToTxnRequestTransaction[];
  /**
   * The producer's `transactional.id` config, on which it needs WRITE permission. From version 4,
   * it is in `transactions`.
   *
   * Type string, versions 0-3, entity type transactionalId.
   *
   * @generated from AddPartitionsToTxnRequest.json V3AndBelowTransactionalId
   */
  v3AndBelowTransactionalId: string;
  /**
   * The ID that InitProducerId returned. One that does not belong to the transactional ID fails
   * with INVALID_PRODUCER_ID_MAPPING (49).
   *
   * Type int64, versions 0-3, entity type producerId.
   *
   * @generated from AddPartitionsToTxnRequest.json V3AndBelowProducerId
   */
  v3AndBelowProducerId: bigint;
  /**
   * The epoch that InitProducerId returned. Any but the current one fails with PRODUCER_FENCED
   * (90), or INVALID_PRODUCER_EPOCH (47) before version 2.
   *
   * Type int16, versions 0-3.
   *
   * @generated from AddPartitionsToTxnRequest.json V3AndBelowProducerEpoch
   */
  v3AndBelowProducerEpoch: number;
  /**
   * The partitions that the producer is about to write to, grouped by topic. Adding the first
   * partition starts the transaction and its timeout.
   *
   * Type []AddPartitionsToTxnTopic, versions 0-3.
   *
   * @generated from AddPartitionsToTxnRequest.json V3AndBelowTopics
   */
  v3AndBelowTopics: readonly AddPartitionsToTxnRequestTopic[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A transactional producer sends this to its transaction coordinator before its first write to a
 * partition in each transaction, so that the coordinator knows where to write markers (KIP-98).
 * Clients use versions 0 to 3. Brokers use later versions to verify partitions or, with
 * `transaction.version` 2, to add them on the producer's behalf (KIP-890).
 *
 * The input for encoding AddPartitionsToTxnRequest. Omitted fields get their default value.
 */
export interface AddPartitionsToTxnRequestInit {
  /**
   * One entry for each transaction that a broker needs to verify or extend. This form requires
   * CLUSTER_ACTION permission; clients use the `v3AndBelow` fields.
   *
   * Type []AddPartitionsToTxnTransaction, versions 4+.
   * See {@linkcode AddPartitionsToTxnRequest.transactions}.
   */
  transactions?: readonly AddPartitionsToTxnRequestTransactionInit[] | undefined;
  /**
   * The producer's `transactional.id` config, on which it needs WRITE permission. From version 4,
   * it is in `transactions`.
   *
   * Type string, versions 0-3, entity type transactionalId.
   * See {@linkcode AddPartitionsToTxnRequest.v3AndBelowTransactionalId}.
   */
  v3AndBelowTransactionalId?: string | undefined;
  /**
   * The ID that InitProducerId returned. One that does not belong to the transactional ID fails
   * with INVALID_PRODUCER_ID_MAPPING (49).
   *
   * Type int64, versions 0-3, entity type producerId.
   * See {@linkcode AddPartitionsToTxnRequest.v3AndBelowProducerId}.
   */
  v3AndBelowProducerId?: bigint | undefined;
  /**
   * The epoch that InitProducerId returned. Any but the current one fails with PRODUCER_FENCED
   * (90), or INVALID_PRODUCER_EPOCH (47) before version 2.
   *
   * Type int16, versions 0-3.
   * See {@linkcode AddPartitionsToTxnRequest.v3AndBelowProducerEpoch}.
   */
  v3AndBelowProducerEpoch?: number | undefined;
  /**
   * The partitions that the producer is about to write to, grouped by topic. Adding the first
   * partition starts the transaction and its timeout.
   *
   * Type []AddPartitionsToTxnTopic, versions 0-3.
   * See {@linkcode AddPartitionsToTxnRequest.v3AndBelowTopics}.
   */
  v3AndBelowTopics?: readonly AddPartitionsToTxnRequestTopicInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAddPartitionsToTxnRequestTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly AddPartitionsToTxnRequestTopic[] {
  const flexible = version >= 3;
  const list = allocateList<AddPartitionsToTxnRequestTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AddPartitionsToTxnRequestTopic = {
      name: readString(r, "name", flexible, decodeCachedText),
      partitions: readInt32s(r, "partitions", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAddPartitionsToTxnRequestTransactionList(
  r: Reader,
  n: number,
  version: number,
): readonly AddPartitionsToTxnRequestTransaction[] {
  const list = allocateList<AddPartitionsToTxnRequestTransaction>(r, n, 72);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AddPartitionsToTxnRequestTransaction = {
      transactionalId: readString(r, "transactionalId", COMPACT),
      producerId: readInt64(r, "producerId"),
      producerEpoch: readInt16(r, "producerEpoch"),
      verifyOnly: readBool(r, "verifyOnly"),
      topics: readAddPartitionsToTxnRequestTopicList(
        r,
        readCount(r, "topics", COMPACT, 3),
        version,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAddPartitionsToTxnRequest(r: Reader, version: number): AddPartitionsToTxnRequest {
  const flexible = version >= 3;
  const m: AddPartitionsToTxnRequest = {
    transactions: version >= 4 ? readAddPartitionsToTxnRequestTransactionList(
      r,
      readCount(r, "transactions", flexible, 14),
      version,
    )
      : EMPTY,
    v3AndBelowTransactionalId: version >= 4 ? ""
      : readString(r, "v3AndBelowTransactionalId", flexible),
    v3AndBelowProducerId: version >= 4 ? 0n : readInt64(r, "v3AndBelowProducerId"),
    v3AndBelowProducerEpoch: version >= 4 ? 0 : readInt16(r, "v3AndBelowProducerEpoch"),
    v3AndBelowTopics: version >= 4 ? EMPTY
      : readAddPartitionsToTxnRequestTopicList(
        r,
        readCount(r, "v3AndBelowTopics", flexible, version >= 3 ? 3 : 6),
        version,
      ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeAddPartitionsToTxnRequestTopicList(
  w: Writer,
  list: readonly AddPartitionsToTxnRequestTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 3;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeInt32s(w, "partitions", partitions, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAddPartitionsToTxnRequestTransactionList(
  w: Writer,
  list: readonly AddPartitionsToTxnRequestTransactionInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      transactionalId,
      producerId,
      producerEpoch,
      verifyOnly = false,
      topics,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.VerifyOnly !== undefined || raw.verify_only !== undefined) {
      checkSpelling(w, m, "verifyOnly");
    }
    writeString(w, "transactionalId", transactionalId, COMPACT);
    let p = w.reserve(11);
    p = putInt64(w, p, "producerId", producerId);
    p = putInt16(w, p, "producerEpoch", producerEpoch);
    putBool(w, p, "verifyOnly", verifyOnly);
    writeAddPartitionsToTxnRequestTopicList(
      w,
      topics,
      writeCount(w, "topics", topics, COMPACT),
      version,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAddPartitionsToTxnRequest(
  w: Writer,
  m: AddPartitionsToTxnRequestInit,
  version: number,
): void {
  const flexible = version >= 3;
  const {
    transactions = EMPTY,
    v3AndBelowTransactionalId = "",
    v3AndBelowProducerId = 0n,
    v3AndBelowProducerEpoch = 0,
    v3AndBelowTopics = EMPTY,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.Transactions !== undefined) checkSpelling(w, m, "transactions");
  if (raw.V3AndBelowTransactionalId !== undefined || raw.v3_and_below_transactional_id !== undefined) {
    checkSpelling(w, m, "v3AndBelowTransactionalId");
  }
  if (raw.V3AndBelowProducerId !== undefined || raw.v3_and_below_producer_id !== undefined) {
    checkSpelling(w, m, "v3AndBelowProducerId");
  }
  if (raw.V3AndBelowProducerEpoch !== undefined || raw.v3_and_below_producer_epoch !== undefined) {
    checkSpelling(w, m, "v3AndBelowProducerEpoch");
  }
  if (raw.V3AndBelowTopics !== undefined || raw.v3_and_below_topics !== undefined) {
    checkSpelling(w, m, "v3AndBelowTopics");
  }
  if (version >= 4) {
    writeAddPartitionsToTxnRequestTransactionList(
      w,
      transactions,
      writeCount(w, "transactions", transactions, flexible),
      version,
    );
  }
  else requireDefault(w, "transactions", isEmptyList(transactions), "4+");
  if (version >= 4) {
    requireDefault(w, "v3AndBelowTransactionalId", v3AndBelowTransactionalId === "", "0-3");
  }
  else writeString(w, "v3AndBelowTransactionalId", v3AndBelowTransactionalId, flexible);
  if (version >= 4) requireDefault(w, "v3AndBelowProducerId", v3AndBelowProducerId === 0n, "0-3");
  else writeInt64(w, "v3AndBelowProducerId", v3AndBelowProducerId);
  if (version >= 4) {
    requireDefault(w, "v3AndBelowProducerEpoch", v3AndBelowProducerEpoch === 0, "0-3");
  }
  else writeInt16(w, "v3AndBelowProducerEpoch", v3AndBelowProducerEpoch);
  if (version >= 4) requireDefault(w, "v3AndBelowTopics", isEmptyList(v3AndBelowTopics), "0-3");
  else {
    writeAddPartitionsToTxnRequestTopicList(
      w,
      v3AndBelowTopics,
      writeCount(w, "v3AndBelowTopics", v3AndBelowTopics, flexible),
      version,
    );
  }
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes an AddPartitionsToTxnResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 5.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAddPartitionsToTxnResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AddPartitionsToTxnResponse {
  return runDecode(
    "AddPartitionsToTxnResponse",
    0,
    5,
    readAddPartitionsToTxnResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AddPartitionsToTxnResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 5.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAddPartitionsToTxnResponse(
  message: AddPartitionsToTxnResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "AddPartitionsToTxnResponse",
    0,
    5,
    writeAddPartitionsToTxnResponse,
    message,
    version,
  );
}

/** The codec of AddPartitionsToTxnResponse, for registries and tracing. */
export const AddPartitionsToTxnResponseCodec: MessageCodec<
  AddPartitionsToTxnResponse,
  AddPartitionsToTxnResponseInit
> = {
  name: "AddPartitionsToTxnResponse",
  type: "response",
  module: "clients",
  apiKey: 24,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  decode: decodeAddPartitionsToTxnResponse,
  encode: encodeAddPartitionsToTxnResponse,
};

/** A struct in AddPartitionsToTxnResponse, versions 0-5. */
export interface AddPartitionsToTxnResponsePartitionResult {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from AddPartitionsToTxnResponse.json AddPartitionsToTxnPartitionResult.PartitionIndex
   */
  partitionIndex: number;
  /**
   * 0 if it was added or verified. Errors include NOT_COORDINATOR (16), CONCURRENT_TRANSACTIONS
   * (51), PRODUCER_FENCED (90), and OPERATION_NOT_ATTEMPTED (55) if another partition was unknown
   * or not authorized.
   *
   * Type int16, versions 0+.
   *
   * @generated from AddPartitionsToTxnResponse.json AddPartitionsToTxnPartitionResult.PartitionErrorCode
   */
  partitionErrorCode: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AddPartitionsToTxnResponsePartitionResult. Omitted fields get their default value.
 */
export interface AddPartitionsToTxnResponsePartitionResultInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode AddPartitionsToTxnResponsePartitionResult.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * 0 if it was added or verified. Errors include NOT_COORDINATOR (16), CONCURRENT_TRANSACTIONS
   * (51), PRODUCER_FENCED (90), and OPERATION_NOT_ATTEMPTED (55) if another partition was unknown
   * or not authorized.
   *
   * Type int16, versions 0+.
   * See {@linkcode AddPartitionsToTxnResponsePartitionResult.partitionErrorCode}.
   */
  partitionErrorCode: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AddPartitionsToTxnResponse, versions 0-5. */
export interface AddPartitionsToTxnResponseTopicResult {
  /**
   * The topic as it was named in the request. Match results to the request by this name, and not by
   * position.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from AddPartitionsToTxnResponse.json AddPartitionsToTxnTopicResult.Name
   */
  name: string;
  /**
   * The outcome for each requested partition of this topic, including those that succeeded.
   *
   * Type []AddPartitionsToTxnPartitionResult, versions 0+.
   *
   * @generated from AddPartitionsToTxnResponse.json AddPartitionsToTxnTopicResult.ResultsByPartition
   */
  resultsByPartition: readonly AddPartitionsToTxnResponsePartitionResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AddPartitionsToTxnResponseTopicResult. Omitted fields get their default value.
 */
export interface AddPartitionsToTxnResponseTopicResultInit {
  /**
   * The topic as it was named in the request. Match results to the request by this name, and not by
   * position.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode AddPartitionsToTxnResponseTopicResult.name}.
   */
  name: string;
  /**
   * The outcome for each requested partition of this topic, including those that succeeded.
   *
   * Type []AddPartitionsToTxnPartitionResult, versions 0+.
   * See {@linkcode AddPartitionsToTxnResponseTopicResult.resultsByPartition}.
   */
  resultsByPartition: readonly AddPartitionsToTxnResponsePartitionResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AddPartitionsToTxnResponse, versions 4-5. */
export interface AddPartitionsToTxnResponseResult {
  /**
   * The producer's `transactional.id` config, which identifies it across restarts and determines
   * its transaction coordinator.
   *
   * Type string, versions 4+, entity type transactionalId.
   *
   * @generated from AddPartitionsToTxnResponse.json AddPartitionsToTxnResult.TransactionalId
   */
  transactionalId: string;
  /**
   * The outcome for the requested partitions of this transaction, grouped by topic.
   *
   * Type []AddPartitionsToTxnTopicResult, versions 4+.
   *
   * @generated from AddPartitionsToTxnResponse.json AddPartitionsToTxnResult.TopicResults
   */
  topicResults: readonly AddPartitionsToTxnResponseTopicResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AddPartitionsToTxnResponseResult. Omitted fields get their default value.
 */
export interface AddPartitionsToTxnResponseResultInit {
  /**
   * The producer's `transactional.id` config, which identifies it across restarts and determines
   * its transaction coordinator.
   *
   * Type string, versions 4+, entity type transactionalId.
   * See {@linkcode AddPartitionsToTxnResponseResult.transactionalId}.
   */
  transactionalId: string;
  /**
   * The outcome for the requested partitions of this transaction, grouped by topic.
   *
   * Type []AddPartitionsToTxnTopicResult, versions 4+.
   * See {@linkcode AddPartitionsToTxnResponseResult.topicResults}.
   */
  topicResults: readonly AddPartitionsToTxnResponseTopicResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the outcome for each partition. The partitions of a transaction are added together or
 * not at all. The producer retries after CONCURRENT_TRANSACTIONS (51), which is common while its
 * previous transaction is being completed. PRODUCER_FENCED (90) is fatal.
 *
 * A response with API key 24. Versions: 0-5. Flexible versions: 3+.
 */
export interface AddPartitionsToTxnResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from AddPartitionsToTxnResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * An error for the whole request, such as CLUSTER_AUTHORIZATION_FAILED (31), or 0. Errors for one
   * transaction are reported in each of its partitions.
   *
   * Type int16, versions 4+, ignorable.
   *
   * @generated from AddPartitionsToTxnResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * One entry for each transaction in a broker's request, in no particular order.
   *
   * Type []AddPartitionsToTxnResult, versions 4+.
   *
   * @generated from AddPartitionsToTxnResponse.json ResultsByTransaction
   */
  resultsByTransaction: readonly AddPartitionsToTxnResponseResult[];
  /**
   * The outcome for each partition in a client's request, grouped by topic. An error for the whole
   * transaction is repeated in every partition.
   *
   * Type []AddPartitionsToTxnTopicResult, versions 0-3.
   *
   * @generated from AddPartitionsToTxnResponse.json ResultsByTopicV3AndBelow
   */
  resultsByTopicV3AndBelow: readonly AddPartitionsToTxnResponseTopicResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the outcome for each partition. The partitions of a transaction are added together or
 * not at all. The producer retries after CONCURRENT_TRANSACTIONS (51), which is common while its
 * previous transaction is being completed. PRODUCER_FENCED (90) is fatal.
 *
 * The input for encoding AddPartitionsToTxnResponse. Omitted fields get their default value.
 */
export interface AddPartitionsToTxnResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode AddPartitionsToTxnResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * An error for the whole request, such as CLUSTER_AUTHORIZATION_FAILED (31), or 0. Errors for one
   * transaction are reported in each of its partitions.
   *
   * Type int16, versions 4+, ignorable.
   * See {@linkcode AddPartitionsToTxnResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * One entry for each transaction in a broker's request, in no particular order.
   *
   * Type []AddPartitionsToTxnResult, versions 4+.
   * See {@linkcode AddPartitionsToTxnResponse.resultsByTransaction}.
   */
  resultsByTransaction?: readonly AddPartitionsToTxnResponseResultInit[] | undefined;
  /**
   * The outcome for each partition in a client's request, grouped by topic. An error for the whole
   * transaction is repeated in every partition.
   *
   * Type []AddPartitionsToTxnTopicResult, versions 0-3.
   * See {@linkcode AddPartitionsToTxnResponse.resultsByTopicV3AndBelow}.
   */
  resultsByTopicV3AndBelow?: readonly AddPartitionsToTxnResponseTopicResultInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAddPartitionsToTxnResponsePartitionResultList(
  r: Reader,
  n: number,
  version: number,
): readonly AddPartitionsToTxnResponsePartitionResult[] {
  const flexible = version >= 3;
  const list = allocateList<AddPartitionsToTxnResponsePartitionResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AddPartitionsToTxnResponsePartitionResult = {
      partitionIndex: readInt32(r, "partitionIndex"),
      partitionErrorCode: readInt16(r, "partitionErrorCode"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAddPartitionsToTxnResponseTopicResultList(
  r: Reader,
  n: number,
  version: number,
): readonly AddPartitionsToTxnResponseTopicResult[] {
  const flexible = version >= 3;
  const list = allocateList<AddPartitionsToTxnResponseTopicResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AddPartitionsToTxnResponseTopicResult = {
      name: readString(r, "name", flexible, decodeCachedText),
      resultsByPartition: readAddPartitionsToTxnResponsePartitionResultList(
        r,
        readCount(r, "resultsByPartition", flexible, version >= 3 ? 7 : 6),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAddPartitionsToTxnResponseResultList(
  r: Reader,
  n: number,
  version: number,
): readonly AddPartitionsToTxnResponseResult[] {
  const list = allocateList<AddPartitionsToTxnResponseResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AddPartitionsToTxnResponseResult = {
      transactionalId: readString(r, "transactionalId", COMPACT),
      topicResults: readAddPartitionsToTxnResponseTopicResultList(
        r,
        readCount(r, "topicResults", COMPACT, 3),
        version,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAddPartitionsToTxnResponse(r: Reader, version: number): AddPartitionsToTxnResponse {
  const flexible = version >= 3;
  const m: AddPartitionsToTxnResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: version >= 4 ? readInt16(r, "errorCode") : 0,
    resultsByTransaction: version >= 4 ? readAddPartitionsToTxnResponseResultList(
      r,
      readCount(r, "resultsByTransaction", flexible, 3),
      version,
    )
      : EMPTY,
    resultsByTopicV3AndBelow: version >= 4 ? EMPTY
      : readAddPartitionsToTxnResponseTopicResultList(
        r,
        readCount(r, "resultsByTopicV3AndBelow", flexible, version >= 3 ? 3 : 6),
        version,
      ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeAddPartitionsToTxnResponsePartitionResultList(
  w: Writer,
  list: readonly AddPartitionsToTxnResponsePartitionResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 3;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partitionIndex, partitionErrorCode, unknownTaggedFields } = m;
    let p = w.reserve(6);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    putInt16(w, p, "partitionErrorCode", partitionErrorCode);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAddPartitionsToTxnResponseTopicResultList(
  w: Writer,
  list: readonly AddPartitionsToTxnResponseTopicResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 3;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, resultsByPartition, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeAddPartitionsToTxnResponsePartitionResultList(
      w,
      resultsByPartition,
      writeCount(w, "resultsByPartition", resultsByPartition, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAddPartitionsToTxnResponseResultList(
  w: Writer,
  list: readonly AddPartitionsToTxnResponseResultInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { transactionalId, topicResults, unknownTaggedFields } = m;
    writeString(w, "transactionalId", transactionalId, COMPACT);
    writeAddPartitionsToTxnResponseTopicResultList(
      w,
      topicResults,
      writeCount(w, "topicResults", topicResults, COMPACT),
      version,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAddPartitionsToTxnResponse(
  w: Writer,
  m: AddPartitionsToTxnResponseInit,
  version: number,
): void {
  const flexible = version >= 3;
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    resultsByTransaction = EMPTY,
    resultsByTopicV3AndBelow = EMPTY,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ResultsByTransaction !== undefined || raw.results_by_transaction !== undefined) {
    checkSpelling(w, m, "resultsByTransaction");
  }
  if (raw.ResultsByTopicV3AndBelow !== undefined || raw.results_by_topic_v3_and_below !== undefined) {
    checkSpelling(w, m, "resultsByTopicV3AndBelow");
  }
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  if (version >= 4) writeInt16(w, "errorCode", errorCode);
  if (version >= 4) {
    writeAddPartitionsToTxnResponseResultList(
      w,
      resultsByTransaction,
      writeCount(w, "resultsByTransaction", resultsByTransaction, flexible),
      version,
    );
  }
  else requireDefault(w, "resultsByTransaction", isEmptyList(resultsByTransaction), "4+");
  if (version >= 4) {
    requireDefault(w, "resultsByTopicV3AndBelow", isEmptyList(resultsByTopicV3AndBelow), "0-3");
  }
  else {
    writeAddPartitionsToTxnResponseTopicResultList(
      w,
      resultsByTopicV3AndBelow,
      writeCount(w, "resultsByTopicV3AndBelow", resultsByTopicV3AndBelow, flexible),
      version,
    );
  }
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The AddPartitionsToTxn API for clients: encodes requests and decodes responses.
 *
 * A transactional producer sends this to its transaction coordinator before its first write to a
 * partition in each transaction, so that the coordinator knows where to write markers (KIP-98).
 * Clients use versions 0 to 3. Brokers use later versions to verify partitions or, with
 * `transaction.version` 2, to add them on the producer's behalf (KIP-890).
 *
 * Returns the outcome for each partition. The partitions of a transaction are added together or
 * not at all. The producer retries after CONCURRENT_TRANSACTIONS (51), which is common while its
 * previous transaction is being completed. PRODUCER_FENCED (90) is fatal.
 *
 * See {@linkcode AddPartitionsToTxnRequest} and {@linkcode AddPartitionsToTxnResponse} for the fields.
 */
export const AddPartitionsToTxn: Api<AddPartitionsToTxnRequestInit, AddPartitionsToTxnResponse> = {
  name: "AddPartitionsToTxn",
  key: 24,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  throttlesFrom: 1,
  requestFields: {
    transactions: [{
      transactionalId: true,
      producerId: true,
      producerEpoch: true,
      verifyOnly: true,
      topics: [{
        name: true,
        partitions: true,
      }],
    }],
    v3AndBelowTransactionalId: true,
    v3AndBelowProducerId: true,
    v3AndBelowProducerEpoch: true,
    v3AndBelowTopics: [{
      name: true,
      partitions: true,
    }],
  },
  encodeRequest: encodeAddPartitionsToTxnRequest,
  decodeResponse: decodeAddPartitionsToTxnResponse,
  requestWriter: [encodeAddPartitionsToTxnRequest, 0, 5, writeAddPartitionsToTxnRequest],
  responseReader: [decodeAddPartitionsToTxnResponse, 0, 5, readAddPartitionsToTxnResponse],
};

/** The AddPartitionsToTxn API for servers: decodes requests and encodes responses. */
export const AddPartitionsToTxnServer: ServerApi<
  AddPartitionsToTxnRequest,
  AddPartitionsToTxnResponseInit
> = {
  name: "AddPartitionsToTxn",
  key: 24,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  decodeRequest: decodeAddPartitionsToTxnRequest,
  encodeResponse: encodeAddPartitionsToTxnResponse,
  responseWriter: [encodeAddPartitionsToTxnResponse, 0, 5, writeAddPartitionsToTxnResponse],
  requestReader: [decodeAddPartitionsToTxnRequest, 0, 5, readAddPartitionsToTxnRequest],
};

const addPartitionsToTxnRequestTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName", required: true },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767], required: true },
  ],
};

const addPartitionsToTxnRequestTransactionShape: StructShape = {
  fields: [
    {
      name: "transactionalId",
      type: "string",
      versions: [4, 32767],
      entityType: "transactionalId",
      required: true,
    },
    {
      name: "producerId",
      type: "int64",
      versions: [4, 32767],
      entityType: "producerId",
      required: true,
    },
    { name: "producerEpoch", type: "int16", versions: [4, 32767], required: true },
    { name: "verifyOnly", type: "bool", versions: [4, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [4, 32767],
      struct: addPartitionsToTxnRequestTopicShape,
      required: true,
    },
  ],
};

/** Describes AddPartitionsToTxnRequest for `formatJson` and `parseJson`. */
export const addPartitionsToTxnRequestShape: Shape<AddPartitionsToTxnRequest> = {
  name: "AddPartitionsToTxnRequest",
  minVersion: 0,
  maxVersion: 5,
  fields: [
    {
      name: "transactions",
      type: "struct",
      array: true,
      versions: [4, 32767],
      struct: addPartitionsToTxnRequestTransactionShape,
    },
    {
      name: "v3AndBelowTransactionalId",
      type: "string",
      versions: [0, 3],
      entityType: "transactionalId",
    },
    { name: "v3AndBelowProducerId", type: "int64", versions: [0, 3], entityType: "producerId" },
    { name: "v3AndBelowProducerEpoch", type: "int16", versions: [0, 3] },
    {
      name: "v3AndBelowTopics",
      type: "struct",
      array: true,
      versions: [0, 3],
      struct: addPartitionsToTxnRequestTopicShape,
    },
  ],
};

const addPartitionsToTxnResponsePartitionResultShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "partitionErrorCode", type: "int16", versions: [0, 32767] },
  ],
};

const addPartitionsToTxnResponseTopicResultShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName" },
    {
      name: "resultsByPartition",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: addPartitionsToTxnResponsePartitionResultShape,
    },
  ],
};

const addPartitionsToTxnResponseResultShape: StructShape = {
  fields: [
    {
      name: "transactionalId",
      type: "string",
      versions: [4, 32767],
      entityType: "transactionalId",
    },
    {
      name: "topicResults",
      type: "struct",
      array: true,
      versions: [4, 32767],
      struct: addPartitionsToTxnResponseTopicResultShape,
    },
  ],
};

/** Describes AddPartitionsToTxnResponse for `formatJson` and `parseJson`. */
export const addPartitionsToTxnResponseShape: Shape<AddPartitionsToTxnResponse> = {
  name: "AddPartitionsToTxnResponse",
  minVersion: 0,
  maxVersion: 5,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [4, 32767], ignorable: true },
    {
      name: "resultsByTransaction",
      type: "struct",
      array: true,
      versions: [4, 32767],
      struct: addPartitionsToTxnResponseResultShape,
    },
    {
      name: "resultsByTopicV3AndBelow",
      type: "struct",
      array: true,
      versions: [0, 3],
      struct: addPartitionsToTxnResponseTopicResultShape,
    },
  ],
};
