// Generated from schemas/clients/ListTransactions{Request,Response}.json. Do not edit.

/**
 * The ListTransactions API (key 66), versions 0-2.
 *
 * Lists the transactional IDs that one broker coordinates, with their states (KIP-664). An admin
 * client sends it to every broker and merges the results. An ID is returned only if it passes all
 * filters and the client has the `DESCRIBE` permission on it.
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
  type MessageCodec,
  MINUS_ONE,
  putInt16,
  putInt32,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readList,
  readNullableString,
  readString,
  readTags,
  requireDefault,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt64,
  writeList,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a ListTransactionsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeListTransactionsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ListTransactionsRequest {
  return runDecode(
    "ListTransactionsRequest",
    0,
    2,
    readListTransactionsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ListTransactionsRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 2.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeListTransactionsRequest(
  message: ListTransactionsRequestInit,
  version: number,
): Bytes {
  return runEncode("ListTransactionsRequest", 0, 2, writeListTransactionsRequest, message, version);
}

/** The codec of ListTransactionsRequest, for registries and tracing. */
export const ListTransactionsRequestCodec: MessageCodec<
  ListTransactionsRequest,
  ListTransactionsRequestInit
> = {
  name: "ListTransactionsRequest",
  type: "request",
  module: "clients",
  apiKey: 66,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decode: decodeListTransactionsRequest,
  encode: encodeListTransactionsRequest,
};

/**
 * Lists the transactional IDs that one broker coordinates, with their states (KIP-664). An admin
 * client sends it to every broker and merges the results. An ID is returned only if it passes all
 * filters and the client has the `DESCRIBE` permission on it.
 *
 * A request with API key 66. Versions: 0-2. Flexible versions: 0+.
 */
export interface ListTransactionsRequest {
  /**
   * The states to include, or an empty list for all. The names are case-sensitive: `Empty`,
   * `Ongoing`, `PrepareCommit`, `PrepareAbort`, `CompleteCommit`, `CompleteAbort` or
   * `PrepareEpochFence`.
   *
   * Type []string, versions 0+.
   *
   * @generated from ListTransactionsRequest.json StateFilters
   */
  stateFilters: readonly string[];
  /**
   * Includes only transactional IDs whose current producer ID is in this list. An empty list
   * disables the filter.
   *
   * Type []int64, versions 0+, entity type producerId.
   *
   * @generated from ListTransactionsRequest.json ProducerIdFilters
   */
  producerIdFilters: readonly bigint[];
  /**
   * Includes only transactions that started more than this many milliseconds ago, or -1 for all
   * (KIP-994). Finished transactions and IDs that have started none pass too, so combine it with
   * `stateFilters` to find open ones.
   *
   * Type int64, versions 1+, default -1.
   *
   * @generated from ListTransactionsRequest.json DurationFilter
   */
  durationFilter: bigint;
  /**
   * A regular expression in RE2/J syntax that the whole transactional ID must match, or null or
   * empty for all (KIP-1152). An invalid one fails with INVALID_REGULAR_EXPRESSION (128).
   *
   * Type string, versions 2+, nullable in 2+, default null.
   *
   * @generated from ListTransactionsRequest.json TransactionalIdPattern
   */
  transactionalIdPattern: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Lists the transactional IDs that one broker coordinates, with their states (KIP-664). An admin
 * client sends it to every broker and merges the results. An ID is returned only if it passes all
 * filters and the client has the `DESCRIBE` permission on it.
 *
 * The input for encoding ListTransactionsRequest. Omitted fields get their default value.
 */
export interface ListTransactionsRequestInit {
  /**
   * The states to include, or an empty list for all. The names are case-sensitive: `Empty`,
   * `Ongoing`, `PrepareCommit`, `PrepareAbort`, `CompleteCommit`, `CompleteAbort` or
   * `PrepareEpochFence`.
   *
   * Type []string, versions 0+.
   * See {@linkcode ListTransactionsRequest.stateFilters}. Default: empty.
   */
  stateFilters?: readonly string[] | undefined;
  /**
   * Includes only transactional IDs whose current producer ID is in this list. An empty list
   * disables the filter.
   *
   * Type []int64, versions 0+, entity type producerId.
   * See {@linkcode ListTransactionsRequest.producerIdFilters}. Default: empty.
   */
  producerIdFilters?: readonly bigint[] | undefined;
  /**
   * Includes only transactions that started more than this many milliseconds ago, or -1 for all
   * (KIP-994). Finished transactions and IDs that have started none pass too, so combine it with
   * `stateFilters` to find open ones.
   *
   * Type int64, versions 1+, default -1.
   * See {@linkcode ListTransactionsRequest.durationFilter}.
   */
  durationFilter?: bigint | undefined;
  /**
   * A regular expression in RE2/J syntax that the whole transactional ID must match, or null or
   * empty for all (KIP-1152). An invalid one fails with INVALID_REGULAR_EXPRESSION (128).
   *
   * Type string, versions 2+, nullable in 2+, default null.
   * See {@linkcode ListTransactionsRequest.transactionalIdPattern}.
   */
  transactionalIdPattern?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readListTransactionsRequest(r: Reader, version: number): ListTransactionsRequest {
  const m: ListTransactionsRequest = {
    stateFilters: readList(
      r,
      readCount(r, "stateFilters", COMPACT, 1),
      (r, i) => readString(r, i, COMPACT),
    ),
    producerIdFilters: readList(r, readCount(r, "producerIdFilters", COMPACT, 8), readInt64),
    durationFilter: version >= 1 ? readInt64(r, "durationFilter") : MINUS_ONE,
    transactionalIdPattern: version >= 2 ? readNullableString(r, "transactionalIdPattern", COMPACT)
      : null,
  };
  readTags(r, m);
  return m;
}

function writeListTransactionsRequest(
  w: Writer,
  m: ListTransactionsRequestInit,
  version: number,
): void {
  const {
    stateFilters = EMPTY,
    producerIdFilters = EMPTY,
    durationFilter = MINUS_ONE,
    transactionalIdPattern = null,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.StateFilters !== undefined || raw.state_filters !== undefined) {
    checkSpelling(w, m, "stateFilters");
  }
  if (raw.ProducerIdFilters !== undefined || raw.producer_id_filters !== undefined) {
    checkSpelling(w, m, "producerIdFilters");
  }
  if (raw.DurationFilter !== undefined || raw.duration_filter !== undefined) {
    checkSpelling(w, m, "durationFilter");
  }
  if (raw.TransactionalIdPattern !== undefined || raw.transactional_id_pattern !== undefined) {
    checkSpelling(w, m, "transactionalIdPattern");
  }
  writeList(
    w,
    stateFilters,
    writeCount(w, "stateFilters", stateFilters, COMPACT),
    (w, i, x) => writeString(w, i, x, COMPACT),
  );
  writeList(
    w,
    producerIdFilters,
    writeCount(w, "producerIdFilters", producerIdFilters, COMPACT),
    writeInt64,
  );
  if (version >= 1) writeInt64(w, "durationFilter", durationFilter);
  else requireDefault(w, "durationFilter", durationFilter === MINUS_ONE, "1+");
  if (version >= 2) {
    writeNullableString(w, "transactionalIdPattern", transactionalIdPattern, COMPACT);
  }
  else requireDefault(w, "transactionalIdPattern", transactionalIdPattern === null, "2+");
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a ListTransactionsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeListTransactionsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ListTransactionsResponse {
  return runDecode(
    "ListTransactionsResponse",
    0,
    2,
    readListTransactionsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ListTransactionsResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 2.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeListTransactionsResponse(
  message: ListTransactionsResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "ListTransactionsResponse",
    0,
    2,
    writeListTransactionsResponse,
    message,
    version,
  );
}

/** The codec of ListTransactionsResponse, for registries and tracing. */
export const ListTransactionsResponseCodec: MessageCodec<
  ListTransactionsResponse,
  ListTransactionsResponseInit
> = {
  name: "ListTransactionsResponse",
  type: "response",
  module: "clients",
  apiKey: 66,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decode: decodeListTransactionsResponse,
  encode: encodeListTransactionsResponse,
};

/** A struct in ListTransactionsResponse, versions 0-2. */
export interface ListTransactionsResponseTransactionState {
  /**
   * The producer's `transactional.id` config, which identifies it across restarts and determines
   * its transaction coordinator.
   *
   * Type string, versions 0+, entity type transactionalId.
   *
   * @generated from ListTransactionsResponse.json TransactionState.TransactionalId
   */
  transactionalId: string;
  /**
   * The number that InitProducerId assigned to the producer. Partitions track sequence numbers and
   * open transactions by it.
   *
   * Type int64, versions 0+, entity type producerId.
   *
   * @generated from ListTransactionsResponse.json TransactionState.ProducerId
   */
  producerId: bigint;
  /**
   * The stage of the latest transaction: `Empty`, `Ongoing`, `PrepareCommit`, `PrepareAbort`,
   * `CompleteCommit`, `CompleteAbort` or `PrepareEpochFence`.
   *
   * Type string, versions 0+.
   *
   * @generated from ListTransactionsResponse.json TransactionState.TransactionState
   */
  transactionState: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ListTransactionsResponseTransactionState. Omitted fields get their default value.
 */
export interface ListTransactionsResponseTransactionStateInit {
  /**
   * The producer's `transactional.id` config, which identifies it across restarts and determines
   * its transaction coordinator.
   *
   * Type string, versions 0+, entity type transactionalId.
   * See {@linkcode ListTransactionsResponseTransactionState.transactionalId}.
   */
  transactionalId: string;
  /**
   * The number that InitProducerId assigned to the producer. Partitions track sequence numbers and
   * open transactions by it.
   *
   * Type int64, versions 0+, entity type producerId.
   * See {@linkcode ListTransactionsResponseTransactionState.producerId}.
   */
  producerId: bigint;
  /**
   * The stage of the latest transaction: `Empty`, `Ongoing`, `PrepareCommit`, `PrepareAbort`,
   * `CompleteCommit`, `CompleteAbort` or `PrepareEpochFence`.
   *
   * Type string, versions 0+.
   * See {@linkcode ListTransactionsResponseTransactionState.transactionState}.
   */
  transactionState: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the matching transactional IDs of one coordinator. After COORDINATOR_LOAD_IN_PROGRESS
 * (14), wait and retry with the same broker.
 *
 * A response with API key 66. Versions: 0-2. Flexible versions: 0+.
 */
export interface ListTransactionsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from ListTransactionsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 on success. Errors include COORDINATOR_LOAD_IN_PROGRESS (14) while the broker loads any
   * partition of `__transaction_state`, COORDINATOR_NOT_AVAILABLE (15) and
   * INVALID_REGULAR_EXPRESSION (128).
   *
   * Type int16, versions 0+.
   *
   * @generated from ListTransactionsResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * The entries of `stateFilters` that this broker does not recognize. They match nothing and do
   * not cause an error.
   *
   * Type []string, versions 0+.
   *
   * @generated from ListTransactionsResponse.json UnknownStateFilters
   */
  unknownStateFilters: readonly string[];
  /**
   * One entry for each matching transactional ID, including those without an open transaction, in
   * no particular order. IDs that the client may not describe are left out.
   *
   * Type []TransactionState, versions 0+.
   *
   * @generated from ListTransactionsResponse.json TransactionStates
   */
  transactionStates: readonly ListTransactionsResponseTransactionState[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the matching transactional IDs of one coordinator. After COORDINATOR_LOAD_IN_PROGRESS
 * (14), wait and retry with the same broker.
 *
 * The input for encoding ListTransactionsResponse. Omitted fields get their default value.
 */
export interface ListTransactionsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode ListTransactionsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 on success. Errors include COORDINATOR_LOAD_IN_PROGRESS (14) while the broker loads any
   * partition of `__transaction_state`, COORDINATOR_NOT_AVAILABLE (15) and
   * INVALID_REGULAR_EXPRESSION (128).
   *
   * Type int16, versions 0+.
   * See {@linkcode ListTransactionsResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The entries of `stateFilters` that this broker does not recognize. They match nothing and do
   * not cause an error.
   *
   * Type []string, versions 0+.
   * See {@linkcode ListTransactionsResponse.unknownStateFilters}.
   */
  unknownStateFilters: readonly string[];
  /**
   * One entry for each matching transactional ID, including those without an open transaction, in
   * no particular order. IDs that the client may not describe are left out.
   *
   * Type []TransactionState, versions 0+.
   * See {@linkcode ListTransactionsResponse.transactionStates}.
   */
  transactionStates: readonly ListTransactionsResponseTransactionStateInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readListTransactionsResponseTransactionStateList(
  r: Reader,
  n: number,
): readonly ListTransactionsResponseTransactionState[] {
  const list = allocateList<ListTransactionsResponseTransactionState>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ListTransactionsResponseTransactionState = {
      transactionalId: readString(r, "transactionalId", COMPACT),
      producerId: readInt64(r, "producerId"),
      transactionState: readString(r, "transactionState", COMPACT, decodeCachedText),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readListTransactionsResponse(r: Reader): ListTransactionsResponse {
  const m: ListTransactionsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    unknownStateFilters: readList(
      r,
      readCount(r, "unknownStateFilters", COMPACT, 1),
      (r, i) => readString(r, i, COMPACT),
    ),
    transactionStates: readListTransactionsResponseTransactionStateList(
      r,
      readCount(r, "transactionStates", COMPACT, 11),
    ),
  };
  readTags(r, m);
  return m;
}

function writeListTransactionsResponseTransactionStateList(
  w: Writer,
  list: readonly ListTransactionsResponseTransactionStateInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { transactionalId, producerId, transactionState, unknownTaggedFields } = m;
    writeString(w, "transactionalId", transactionalId, COMPACT);
    writeInt64(w, "producerId", producerId);
    writeString(w, "transactionState", transactionState, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeListTransactionsResponse(w: Writer, m: ListTransactionsResponseInit): void {
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    unknownStateFilters,
    transactionStates,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
  writeList(
    w,
    unknownStateFilters,
    writeCount(w, "unknownStateFilters", unknownStateFilters, COMPACT),
    (w, i, x) => writeString(w, i, x, COMPACT),
  );
  writeListTransactionsResponseTransactionStateList(
    w,
    transactionStates,
    writeCount(w, "transactionStates", transactionStates, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The ListTransactions API for clients: encodes requests and decodes responses.
 *
 * Lists the transactional IDs that one broker coordinates, with their states (KIP-664). An admin
 * client sends it to every broker and merges the results. An ID is returned only if it passes all
 * filters and the client has the `DESCRIBE` permission on it.
 *
 * Returns the matching transactional IDs of one coordinator. After COORDINATOR_LOAD_IN_PROGRESS
 * (14), wait and retry with the same broker.
 *
 * See {@linkcode ListTransactionsRequest} and {@linkcode ListTransactionsResponse} for the fields.
 */
export const ListTransactions: Api<ListTransactionsRequestInit, ListTransactionsResponse> = {
  name: "ListTransactions",
  key: 66,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    stateFilters: true,
    producerIdFilters: true,
    durationFilter: true,
    transactionalIdPattern: true,
  },
  encodeRequest: encodeListTransactionsRequest,
  decodeResponse: decodeListTransactionsResponse,
  requestWriter: [encodeListTransactionsRequest, 0, 2, writeListTransactionsRequest],
  responseReader: [decodeListTransactionsResponse, 0, 2, readListTransactionsResponse],
};

/** The ListTransactions API for servers: decodes requests and encodes responses. */
export const ListTransactionsServer: ServerApi<
  ListTransactionsRequest,
  ListTransactionsResponseInit
> = {
  name: "ListTransactions",
  key: 66,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decodeRequest: decodeListTransactionsRequest,
  encodeResponse: encodeListTransactionsResponse,
  responseWriter: [encodeListTransactionsResponse, 0, 2, writeListTransactionsResponse],
  requestReader: [decodeListTransactionsRequest, 0, 2, readListTransactionsRequest],
};

/** Describes ListTransactionsRequest for `formatJson` and `parseJson`. */
export const listTransactionsRequestShape: Shape<ListTransactionsRequest> = {
  name: "ListTransactionsRequest",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "stateFilters", type: "string", array: true, versions: [0, 32767] },
    {
      name: "producerIdFilters",
      type: "int64",
      array: true,
      versions: [0, 32767],
      entityType: "producerId",
    },
    { name: "durationFilter", type: "int64", versions: [1, 32767], default: -1n },
    {
      name: "transactionalIdPattern",
      type: "string",
      versions: [2, 32767],
      nullable: [2, 32767],
      default: null,
    },
  ],
};

const listTransactionsResponseTransactionStateShape: StructShape = {
  fields: [
    {
      name: "transactionalId",
      type: "string",
      versions: [0, 32767],
      entityType: "transactionalId",
    },
    { name: "producerId", type: "int64", versions: [0, 32767], entityType: "producerId" },
    { name: "transactionState", type: "string", versions: [0, 32767] },
  ],
};

/** Describes ListTransactionsResponse for `formatJson` and `parseJson`. */
export const listTransactionsResponseShape: Shape<ListTransactionsResponse> = {
  name: "ListTransactionsResponse",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "unknownStateFilters", type: "string", array: true, versions: [0, 32767] },
    {
      name: "transactionStates",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: listTransactionsResponseTransactionStateShape,
    },
  ],
};
