// Generated from schemas/clients/DescribeTransactions{Request,Response}.json. Do not edit.

/**
 * The DescribeTransactions API (key 65), versions 0.
 *
 * Reads the state of the current or latest transaction of transactional IDs (KIP-664). An admin
 * client sends it to their transaction coordinator, and needs the `DESCRIBE` permission on each
 * ID.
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
  type InvalidText,
  type MessageCodec,
  putInt16,
  putInt32,
  putInt64,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readInt64,
  readList,
  readString,
  readTags,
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
  writeList,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a DescribeTransactionsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeTransactionsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeTransactionsRequest {
  return runDecode(
    "DescribeTransactionsRequest",
    0,
    0,
    readDescribeTransactionsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeTransactionsRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeTransactionsRequest(
  message: DescribeTransactionsRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "DescribeTransactionsRequest",
    0,
    0,
    writeDescribeTransactionsRequest,
    message,
    version,
  );
}

/** The codec of DescribeTransactionsRequest, for registries and tracing. */
export const DescribeTransactionsRequestCodec: MessageCodec<
  DescribeTransactionsRequest,
  DescribeTransactionsRequestInit
> = {
  name: "DescribeTransactionsRequest",
  type: "request",
  module: "clients",
  apiKey: 65,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeDescribeTransactionsRequest,
  encode: encodeDescribeTransactionsRequest,
};

/**
 * Reads the state of the current or latest transaction of transactional IDs (KIP-664). An admin
 * client sends it to their transaction coordinator, and needs the `DESCRIBE` permission on each
 * ID.
 *
 * A request with API key 65. Versions: 0. Flexible versions: 0+.
 */
export interface DescribeTransactionsRequest {
  /**
   * The `transactional.id` configs of the producers to look up. Any that has a different
   * coordinator fails with NOT_COORDINATOR (16).
   *
   * Type []string, versions 0+, entity type transactionalId.
   *
   * @generated from DescribeTransactionsRequest.json TransactionalIds
   */
  transactionalIds: readonly string[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reads the state of the current or latest transaction of transactional IDs (KIP-664). An admin
 * client sends it to their transaction coordinator, and needs the `DESCRIBE` permission on each
 * ID.
 *
 * The input for encoding DescribeTransactionsRequest. Omitted fields get their default value.
 */
export interface DescribeTransactionsRequestInit {
  /**
   * The `transactional.id` configs of the producers to look up. Any that has a different
   * coordinator fails with NOT_COORDINATOR (16).
   *
   * Type []string, versions 0+, entity type transactionalId.
   * See {@linkcode DescribeTransactionsRequest.transactionalIds}.
   */
  transactionalIds: readonly string[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeTransactionsRequest(r: Reader): DescribeTransactionsRequest {
  const m: DescribeTransactionsRequest = {
    transactionalIds: readList(
      r,
      readCount(r, "transactionalIds", COMPACT, 1),
      (r, i) => readString(r, i, COMPACT),
    ),
  };
  readTags(r, m);
  return m;
}

function writeDescribeTransactionsRequest(w: Writer, m: DescribeTransactionsRequestInit): void {
  const { transactionalIds, unknownTaggedFields } = m;
  writeList(
    w,
    transactionalIds,
    writeCount(w, "transactionalIds", transactionalIds, COMPACT),
    (w, i, x) => writeString(w, i, x, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a DescribeTransactionsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeTransactionsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeTransactionsResponse {
  return runDecode(
    "DescribeTransactionsResponse",
    0,
    0,
    readDescribeTransactionsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeTransactionsResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeTransactionsResponse(
  message: DescribeTransactionsResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "DescribeTransactionsResponse",
    0,
    0,
    writeDescribeTransactionsResponse,
    message,
    version,
  );
}

/** The codec of DescribeTransactionsResponse, for registries and tracing. */
export const DescribeTransactionsResponseCodec: MessageCodec<
  DescribeTransactionsResponse,
  DescribeTransactionsResponseInit
> = {
  name: "DescribeTransactionsResponse",
  type: "response",
  module: "clients",
  apiKey: 65,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeDescribeTransactionsResponse,
  encode: encodeDescribeTransactionsResponse,
};

/** A struct in DescribeTransactionsResponse, versions 0. */
export interface DescribeTransactionsResponseTopicData {
  /**
   * The name of a topic in the transaction. It is `__consumer_offsets` for offsets that the
   * transaction commits.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from DescribeTransactionsResponse.json TopicData.Topic
   */
  topic: string;
  /**
   * The numbers of the partitions that were added to the transaction. While it is being committed
   * or aborted, only those that still need a marker remain.
   *
   * Type []int32, versions 0+.
   *
   * @generated from DescribeTransactionsResponse.json TopicData.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeTransactionsResponseTopicData. Omitted fields get their default value.
 */
export interface DescribeTransactionsResponseTopicDataInit {
  /**
   * The name of a topic in the transaction. It is `__consumer_offsets` for offsets that the
   * transaction commits.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode DescribeTransactionsResponseTopicData.topic}.
   */
  topic: string;
  /**
   * The numbers of the partitions that were added to the transaction. While it is being committed
   * or aborted, only those that still need a marker remain.
   *
   * Type []int32, versions 0+.
   * See {@linkcode DescribeTransactionsResponseTopicData.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeTransactionsResponse, versions 0. */
export interface DescribeTransactionsResponseTransactionState {
  /**
   * 0 on success. Errors include TRANSACTIONAL_ID_NOT_FOUND (105) if the ID is unknown or has
   * expired, TRANSACTIONAL_ID_AUTHORIZATION_FAILED (53) and NOT_COORDINATOR (16).
   *
   * Type int16, versions 0+.
   *
   * @generated from DescribeTransactionsResponse.json TransactionState.ErrorCode
   */
  errorCode: number;
  /**
   * The producer's `transactional.id` config, which identifies it across restarts and determines
   * its transaction coordinator.
   *
   * Type string, versions 0+, entity type transactionalId.
   *
   * @generated from DescribeTransactionsResponse.json TransactionState.TransactionalId
   */
  transactionalId: string;
  /**
   * The stage of the latest transaction: `Empty`, `Ongoing`, `PrepareCommit`, `PrepareAbort`,
   * `CompleteCommit`, `CompleteAbort` or `PrepareEpochFence`. It is an empty string on an error.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeTransactionsResponse.json TransactionState.TransactionState
   */
  transactionState: string;
  /**
   * How long a transaction may stay open before the coordinator aborts it, in milliseconds. It
   * comes from the producer's `transaction.timeout.ms` config.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeTransactionsResponse.json TransactionState.TransactionTimeoutMs
   */
  transactionTimeoutMs: number;
  /**
   * When the current or latest transaction added its first partition, in milliseconds since the
   * Unix epoch. It is -1 if none has started since the producer was initialized.
   *
   * Type int64, versions 0+.
   *
   * @generated from DescribeTransactionsResponse.json TransactionState.TransactionStartTimeMs
   */
  transactionStartTimeMs: bigint;
  /**
   * The number that InitProducerId assigned to the producer. Partitions track sequence numbers and
   * open transactions by it.
   *
   * Type int64, versions 0+, entity type producerId.
   *
   * @generated from DescribeTransactionsResponse.json TransactionState.ProducerId
   */
  producerId: bigint;
  /**
   * The current epoch, which fences earlier instances of the producer. It increases on
   * InitProducerId, on a timeout and, with `transaction.version` 2, after every transaction.
   *
   * Type int16, versions 0+.
   *
   * @generated from DescribeTransactionsResponse.json TransactionState.ProducerEpoch
   */
  producerEpoch: number;
  /**
   * The partitions that belong to the open transaction, grouped by topic. Topics that the client
   * may not describe are left out, and the list is empty once the transaction is complete.
   *
   * Type []TopicData, versions 0+.
   *
   * @generated from DescribeTransactionsResponse.json TransactionState.Topics
   */
  topics: readonly DescribeTransactionsResponseTopicData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeTransactionsResponseTransactionState. Omitted fields get their default value.
 */
export interface DescribeTransactionsResponseTransactionStateInit {
  /**
   * 0 on success. Errors include TRANSACTIONAL_ID_NOT_FOUND (105) if the ID is unknown or has
   * expired, TRANSACTIONAL_ID_AUTHORIZATION_FAILED (53) and NOT_COORDINATOR (16).
   *
   * Type int16, versions 0+.
   * See {@linkcode DescribeTransactionsResponseTransactionState.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The producer's `transactional.id` config, which identifies it across restarts and determines
   * its transaction coordinator.
   *
   * Type string, versions 0+, entity type transactionalId.
   * See {@linkcode DescribeTransactionsResponseTransactionState.transactionalId}.
   */
  transactionalId: string;
  /**
   * The stage of the latest transaction: `Empty`, `Ongoing`, `PrepareCommit`, `PrepareAbort`,
   * `CompleteCommit`, `CompleteAbort` or `PrepareEpochFence`. It is an empty string on an error.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeTransactionsResponseTransactionState.transactionState}.
   */
  transactionState: string;
  /**
   * How long a transaction may stay open before the coordinator aborts it, in milliseconds. It
   * comes from the producer's `transaction.timeout.ms` config.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeTransactionsResponseTransactionState.transactionTimeoutMs}.
   */
  transactionTimeoutMs: number;
  /**
   * When the current or latest transaction added its first partition, in milliseconds since the
   * Unix epoch. It is -1 if none has started since the producer was initialized.
   *
   * Type int64, versions 0+.
   * See {@linkcode DescribeTransactionsResponseTransactionState.transactionStartTimeMs}.
   */
  transactionStartTimeMs: bigint;
  /**
   * The number that InitProducerId assigned to the producer. Partitions track sequence numbers and
   * open transactions by it.
   *
   * Type int64, versions 0+, entity type producerId.
   * See {@linkcode DescribeTransactionsResponseTransactionState.producerId}.
   */
  producerId: bigint;
  /**
   * The current epoch, which fences earlier instances of the producer. It increases on
   * InitProducerId, on a timeout and, with `transaction.version` 2, after every transaction.
   *
   * Type int16, versions 0+.
   * See {@linkcode DescribeTransactionsResponseTransactionState.producerEpoch}.
   */
  producerEpoch: number;
  /**
   * The partitions that belong to the open transaction, grouped by topic. Topics that the client
   * may not describe are left out, and the list is empty once the transaction is complete.
   *
   * Type []TopicData, versions 0+.
   * See {@linkcode DescribeTransactionsResponseTransactionState.topics}.
   */
  topics: readonly DescribeTransactionsResponseTopicDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the coordinator's state for each transactional ID. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), find the coordinator again and retry. After
 * COORDINATOR_LOAD_IN_PROGRESS (14), wait and retry.
 *
 * A response with API key 65. Versions: 0. Flexible versions: 0+.
 */
export interface DescribeTransactionsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeTransactionsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One entry for each requested transactional ID, in the order of the request, including those
   * that failed.
   *
   * Type []TransactionState, versions 0+.
   *
   * @generated from DescribeTransactionsResponse.json TransactionStates
   */
  transactionStates: readonly DescribeTransactionsResponseTransactionState[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the coordinator's state for each transactional ID. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), find the coordinator again and retry. After
 * COORDINATOR_LOAD_IN_PROGRESS (14), wait and retry.
 *
 * The input for encoding DescribeTransactionsResponse. Omitted fields get their default value.
 */
export interface DescribeTransactionsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeTransactionsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One entry for each requested transactional ID, in the order of the request, including those
   * that failed.
   *
   * Type []TransactionState, versions 0+.
   * See {@linkcode DescribeTransactionsResponse.transactionStates}.
   */
  transactionStates: readonly DescribeTransactionsResponseTransactionStateInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeTransactionsResponseTopicDataList(
  r: Reader,
  n: number,
): readonly DescribeTransactionsResponseTopicData[] {
  const list = allocateList<DescribeTransactionsResponseTopicData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeTransactionsResponseTopicData = {
      topic: readString(r, "topic", COMPACT, decodeCachedText),
      partitions: readInt32s(r, "partitions", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeTransactionsResponseTransactionStateList(
  r: Reader,
  n: number,
): readonly DescribeTransactionsResponseTransactionState[] {
  const list = allocateList<DescribeTransactionsResponseTransactionState>(r, n, 96);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeTransactionsResponseTransactionState = {
      errorCode: readInt16(r, "errorCode"),
      transactionalId: readString(r, "transactionalId", COMPACT),
      transactionState: readString(r, "transactionState", COMPACT, decodeCachedText),
      transactionTimeoutMs: readInt32(r, "transactionTimeoutMs"),
      transactionStartTimeMs: readInt64(r, "transactionStartTimeMs"),
      producerId: readInt64(r, "producerId"),
      producerEpoch: readInt16(r, "producerEpoch"),
      topics: readDescribeTransactionsResponseTopicDataList(r, readCount(r, "topics", COMPACT, 3)),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeTransactionsResponse(r: Reader): DescribeTransactionsResponse {
  const m: DescribeTransactionsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    transactionStates: readDescribeTransactionsResponseTransactionStateList(
      r,
      readCount(r, "transactionStates", COMPACT, 28),
    ),
  };
  readTags(r, m);
  return m;
}

function writeDescribeTransactionsResponseTopicDataList(
  w: Writer,
  list: readonly DescribeTransactionsResponseTopicDataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topic, partitions, unknownTaggedFields } = m;
    writeString(w, "topic", topic, COMPACT);
    writeInt32s(w, "partitions", partitions, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeTransactionsResponseTransactionStateList(
  w: Writer,
  list: readonly DescribeTransactionsResponseTransactionStateInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      errorCode = 0,
      transactionalId,
      transactionState,
      transactionTimeoutMs,
      transactionStartTimeMs,
      producerId,
      producerEpoch,
      topics,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    writeInt16(w, "errorCode", errorCode);
    writeString(w, "transactionalId", transactionalId, COMPACT);
    writeString(w, "transactionState", transactionState, COMPACT);
    let p = w.reserve(22);
    p = putInt32(w, p, "transactionTimeoutMs", transactionTimeoutMs);
    p = putInt64(w, p, "transactionStartTimeMs", transactionStartTimeMs);
    p = putInt64(w, p, "producerId", producerId);
    putInt16(w, p, "producerEpoch", producerEpoch);
    writeDescribeTransactionsResponseTopicDataList(
      w,
      topics,
      writeCount(w, "topics", topics, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeTransactionsResponse(w: Writer, m: DescribeTransactionsResponseInit): void {
  const { throttleTimeMs = 0, transactionStates, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeDescribeTransactionsResponseTransactionStateList(
    w,
    transactionStates,
    writeCount(w, "transactionStates", transactionStates, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The DescribeTransactions API for clients: encodes requests and decodes responses.
 *
 * Reads the state of the current or latest transaction of transactional IDs (KIP-664). An admin
 * client sends it to their transaction coordinator, and needs the `DESCRIBE` permission on each
 * ID.
 *
 * Returns the coordinator's state for each transactional ID. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), find the coordinator again and retry. After
 * COORDINATOR_LOAD_IN_PROGRESS (14), wait and retry.
 *
 * See {@linkcode DescribeTransactionsRequest} and {@linkcode DescribeTransactionsResponse} for the fields.
 */
export const DescribeTransactions: Api<
  DescribeTransactionsRequestInit,
  DescribeTransactionsResponse
> = {
  name: "DescribeTransactions",
  key: 65,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    transactionalIds: true,
  },
  encodeRequest: encodeDescribeTransactionsRequest,
  decodeResponse: decodeDescribeTransactionsResponse,
  requestWriter: [encodeDescribeTransactionsRequest, 0, 0, writeDescribeTransactionsRequest],
  responseReader: [decodeDescribeTransactionsResponse, 0, 0, readDescribeTransactionsResponse],
};

/** The DescribeTransactions API for servers: decodes requests and encodes responses. */
export const DescribeTransactionsServer: ServerApi<
  DescribeTransactionsRequest,
  DescribeTransactionsResponseInit
> = {
  name: "DescribeTransactions",
  key: 65,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeDescribeTransactionsRequest,
  encodeResponse: encodeDescribeTransactionsResponse,
  responseWriter: [encodeDescribeTransactionsResponse, 0, 0, writeDescribeTransactionsResponse],
  requestReader: [decodeDescribeTransactionsRequest, 0, 0, readDescribeTransactionsRequest],
};

/** Describes DescribeTransactionsRequest for `formatJson` and `parseJson`. */
export const describeTransactionsRequestShape: Shape<DescribeTransactionsRequest> = {
  name: "DescribeTransactionsRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "transactionalIds",
      type: "string",
      array: true,
      versions: [0, 32767],
      entityType: "transactionalId",
      required: true,
    },
  ],
};

const describeTransactionsResponseTopicDataShape: StructShape = {
  fields: [
    { name: "topic", type: "string", versions: [0, 32767], entityType: "topicName" },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767] },
  ],
};

const describeTransactionsResponseTransactionStateShape: StructShape = {
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "transactionalId",
      type: "string",
      versions: [0, 32767],
      entityType: "transactionalId",
    },
    { name: "transactionState", type: "string", versions: [0, 32767] },
    { name: "transactionTimeoutMs", type: "int32", versions: [0, 32767] },
    { name: "transactionStartTimeMs", type: "int64", versions: [0, 32767] },
    { name: "producerId", type: "int64", versions: [0, 32767], entityType: "producerId" },
    { name: "producerEpoch", type: "int16", versions: [0, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeTransactionsResponseTopicDataShape,
    },
  ],
};

/** Describes DescribeTransactionsResponse for `formatJson` and `parseJson`. */
export const describeTransactionsResponseShape: Shape<DescribeTransactionsResponse> = {
  name: "DescribeTransactionsResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "transactionStates",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeTransactionsResponseTransactionStateShape,
    },
  ],
};
