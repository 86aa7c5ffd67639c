// Generated from schemas/clients/InitProducerId{Request,Response}.json. Do not edit.

/**
 * The InitProducerId API (key 22), versions 0-6.
 *
 * A producer sends this to obtain the ID and epoch for its batches (KIP-98). An idempotent
 * producer sends it to any broker. A transactional producer sends it to its transaction
 * coordinator, which fences earlier instances and aborts their open transaction. From version 3,
 * a running producer can also use it to increase its epoch after an error (KIP-360).
 *
 * @module
 */
import {
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  MINUS_ONE,
  putInt16,
  putInt32,
  putInt64,
  readBool,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readNullableString,
  readTags,
  requireDefault,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type TaggedField,
  writeBool,
  writeInt16,
  writeInt32,
  writeInt64,
  writeNullableString,
  type Writer,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an InitProducerIdRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 6.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeInitProducerIdRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): InitProducerIdRequest {
  return runDecode(
    "InitProducerIdRequest",
    0,
    6,
    readInitProducerIdRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an InitProducerIdRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 6.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeInitProducerIdRequest(
  message: InitProducerIdRequestInit,
  version: number,
): Bytes {
  return runEncode("InitProducerIdRequest", 0, 6, writeInitProducerIdRequest, message, version);
}

/** The codec of InitProducerIdRequest, for registries and tracing. */
export const InitProducerIdRequestCodec: MessageCodec<
  InitProducerIdRequest,
  InitProducerIdRequestInit
> = {
  name: "InitProducerIdRequest",
  type: "request",
  module: "clients",
  apiKey: 22,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 2,
  decode: decodeInitProducerIdRequest,
  encode: encodeInitProducerIdRequest,
};

/**
 * A producer sends this to obtain the ID and epoch for its batches (KIP-98). An idempotent
 * producer sends it to any broker. A transactional producer sends it to its transaction
 * coordinator, which fences earlier instances and aborts their open transaction. From version 3,
 * a running producer can also use it to increase its epoch after an error (KIP-360).
 *
 * A request with API key 22. Versions: 0-6. Flexible versions: 2+.
 */
export interface InitProducerIdRequest {
  /**
   * The producer's `transactional.id` config, or null for a producer that is only idempotent, which
   * always receives a new ID. An empty string fails with INVALID_REQUEST (42).
   *
   * Type string, versions 0+, nullable in 0+, entity type transactionalId.
   *
   * @generated from InitProducerIdRequest.json TransactionalId
   */
  transactionalId: string | null;
  /**
   * How long a transaction may stay open before the coordinator aborts it, in milliseconds. More
   * than `transaction.max.timeout.ms` fails with INVALID_TRANSACTION_TIMEOUT (50). It is ignored
   * without a transactional ID.
   *
   * Type int32, versions 0+.
   *
   * @generated from InitProducerIdRequest.json TransactionTimeoutMs
   */
  transactionTimeoutMs: number;
  /**
   * -1 when the producer starts, or its current ID when it requests a new epoch to recover from an
   * error (KIP-360).
   *
   * Type int64, versions 3+, default -1, entity type producerId.
   *
   * @generated from InitProducerIdRequest.json ProducerId
   */
  producerId: bigint;
  /**
   * The producer's current epoch, which must be -1 exactly if `producerId` is. The coordinator
   * rejects an instance that has been replaced with PRODUCER_FENCED (90), or INVALID_PRODUCER_EPOCH
   * (47) before version 4.
   *
   * Type int16, versions 3+, default -1.
   *
   * @generated from InitProducerIdRequest.json ProducerEpoch
   */
  producerEpoch: number;
  /**
   * True if an external coordinator decides the outcome of transactions by two-phase commit, so
   * that they do not time out (KIP-939). It requires the broker's
   * `transaction.two.phase.commit.enable` and TWO_PHASE_COMMIT permission.
   *
   * Type bool, versions 6+, default false.
   *
   * @generated from InitProducerIdRequest.json Enable2Pc
   */
  enable2Pc: boolean;
  /**
   * True to keep the previous instance's open transaction instead of aborting it, so that a
   * two-phase commit can be completed (KIP-939). Brokers up to Kafka 4.4 reject it with
   * UNSUPPORTED_VERSION (35).
   *
   * Type bool, versions 6+, default false.
   *
   * @generated from InitProducerIdRequest.json KeepPreparedTxn
   */
  keepPreparedTxn: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A producer sends this to obtain the ID and epoch for its batches (KIP-98). An idempotent
 * producer sends it to any broker. A transactional producer sends it to its transaction
 * coordinator, which fences earlier instances and aborts their open transaction. From version 3,
 * a running producer can also use it to increase its epoch after an error (KIP-360).
 *
 * The input for encoding InitProducerIdRequest. Omitted fields get their default value.
 */
export interface InitProducerIdRequestInit {
  /**
   * The producer's `transactional.id` config, or null for a producer that is only idempotent, which
   * always receives a new ID. An empty string fails with INVALID_REQUEST (42).
   *
   * Type string, versions 0+, nullable in 0+, entity type transactionalId.
   * See {@linkcode InitProducerIdRequest.transactionalId}. Default: null.
   */
  transactionalId?: string | null | undefined;
  /**
   * How long a transaction may stay open before the coordinator aborts it, in milliseconds. More
   * than `transaction.max.timeout.ms` fails with INVALID_TRANSACTION_TIMEOUT (50). It is ignored
   * without a transactional ID.
   *
   * Type int32, versions 0+.
   * See {@linkcode InitProducerIdRequest.transactionTimeoutMs}. Default: 60000.
   */
  transactionTimeoutMs?: number | undefined;
  /**
   * -1 when the producer starts, or its current ID when it requests a new epoch to recover from an
   * error (KIP-360).
   *
   * Type int64, versions 3+, default -1, entity type producerId.
   * See {@linkcode InitProducerIdRequest.producerId}.
   */
  producerId?: bigint | undefined;
  /**
   * The producer's current epoch, which must be -1 exactly if `producerId` is. The coordinator
   * rejects an instance that has been replaced with PRODUCER_FENCED (90), or INVALID_PRODUCER_EPOCH
   * (47) before version 4.
   *
   * Type int16, versions 3+, default -1.
   * See {@linkcode InitProducerIdRequest.producerEpoch}.
   */
  producerEpoch?: number | undefined;
  /**
   * True if an external coordinator decides the outcome of transactions by two-phase commit, so
   * that they do not time out (KIP-939). It requires the broker's
   * `transaction.two.phase.commit.enable` and TWO_PHASE_COMMIT permission.
   *
   * Type bool, versions 6+, default false.
   * See {@linkcode InitProducerIdRequest.enable2Pc}.
   */
  enable2Pc?: boolean | undefined;
  /**
   * True to keep the previous instance's open transaction instead of aborting it, so that a
   * two-phase commit can be completed (KIP-939). Brokers up to Kafka 4.4 reject it with
   * UNSUPPORTED_VERSION (35).
   *
   * Type bool, versions 6+, default false.
   * See {@linkcode InitProducerIdRequest.keepPreparedTxn}.
   */
  keepPreparedTxn?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readInitProducerIdRequest(r: Reader, version: number): InitProducerIdRequest {
  const flexible = version >= 2;
  const m: InitProducerIdRequest = {
    transactionalId: readNullableString(r, "transactionalId", flexible),
    transactionTimeoutMs: readInt32(r, "transactionTimeoutMs"),
    producerId: version >= 3 ? readInt64(r, "producerId") : MINUS_ONE,
    producerEpoch: version >= 3 ? readInt16(r, "producerEpoch") : -1,
    enable2Pc: version >= 6 ? readBool(r, "enable2Pc") : false,
    keepPreparedTxn: version >= 6 ? readBool(r, "keepPreparedTxn") : false,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeInitProducerIdRequest(
  w: Writer,
  m: InitProducerIdRequestInit,
  version: number,
): void {
  const flexible = version >= 2;
  const {
    transactionalId = null,
    transactionTimeoutMs = 60000,
    producerId = MINUS_ONE,
    producerEpoch = -1,
    enable2Pc = false,
    keepPreparedTxn = false,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.TransactionalId !== undefined || raw.transactional_id !== undefined) {
    checkSpelling(w, m, "transactionalId");
  }
  if (raw.TransactionTimeoutMs !== undefined || raw.transaction_timeout_ms !== undefined) {
    checkSpelling(w, m, "transactionTimeoutMs");
  }
  if (raw.ProducerId !== undefined || raw.producer_id !== undefined) {
    checkSpelling(w, m, "producerId");
  }
  if (raw.ProducerEpoch !== undefined || raw.producer_epoch !== undefined) {
    checkSpelling(w, m, "producerEpoch");
  }
  if (raw.Enable2Pc !== undefined || raw.enable2_pc !== undefined) checkSpelling(w, m, "enable2Pc");
  if (raw.KeepPreparedTxn !== undefined || raw.keep_prepared_txn !== undefined) {
    checkSpelling(w, m, "keepPreparedTxn");
  }
  writeNullableString(w, "transactionalId", transactionalId, flexible);
  writeInt32(w, "transactionTimeoutMs", transactionTimeoutMs);
  if (version >= 3) writeInt64(w, "producerId", producerId);
  else requireDefault(w, "producerId", producerId === MINUS_ONE, "3+");
  if (version >= 3) writeInt16(w, "producerEpoch", producerEpoch);
  else requireDefault(w, "producerEpoch", producerEpoch === -1, "3+");
  if (version >= 6) writeBool(w, "enable2Pc", enable2Pc);
  else requireDefault(w, "enable2Pc", enable2Pc === false, "6+");
  if (version >= 6) writeBool(w, "keepPreparedTxn", keepPreparedTxn);
  else requireDefault(w, "keepPreparedTxn", keepPreparedTxn === false, "6+");
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes an InitProducerIdResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 6.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeInitProducerIdResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): InitProducerIdResponse {
  return runDecode(
    "InitProducerIdResponse",
    0,
    6,
    readInitProducerIdResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an InitProducerIdResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 6.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeInitProducerIdResponse(
  message: InitProducerIdResponseInit,
  version: number,
): Bytes {
  return runEncode("InitProducerIdResponse", 0, 6, writeInitProducerIdResponse, message, version);
}

/** The codec of InitProducerIdResponse, for registries and tracing. */
export const InitProducerIdResponseCodec: MessageCodec<
  InitProducerIdResponse,
  InitProducerIdResponseInit
> = {
  name: "InitProducerIdResponse",
  type: "response",
  module: "clients",
  apiKey: 22,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 2,
  decode: decodeInitProducerIdResponse,
  encode: encodeInitProducerIdResponse,
};

/**
 * Returns the producer ID and epoch, with which sequence numbers start at 0 in every partition.
 * The client retries after COORDINATOR_LOAD_IN_PROGRESS (14), and after CONCURRENT_TRANSACTIONS
 * (51) while an earlier transaction is being completed. PRODUCER_FENCED (90) is fatal.
 *
 * A response with API key 22. Versions: 0-6. Flexible versions: 2+.
 */
export interface InitProducerIdResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+, ignorable.
   *
   * @generated from InitProducerIdResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 on success. Errors include COORDINATOR_LOAD_IN_PROGRESS (14), NOT_COORDINATOR (16),
   * INVALID_TRANSACTION_TIMEOUT (50), CONCURRENT_TRANSACTIONS (51),
   * TRANSACTIONAL_ID_AUTHORIZATION_FAILED (53) and PRODUCER_FENCED (90).
   *
   * Type int16, versions 0+.
   *
   * @generated from InitProducerIdResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * The ID to write in every record batch, or -1 if there is an error. A transactional ID keeps the
   * same producer ID until its epoch is exhausted or it expires.
   *
   * Type int64, versions 0+, default -1, entity type producerId.
   *
   * @generated from InitProducerIdResponse.json ProducerId
   */
  producerId: bigint;
  /**
   * The epoch to write in every record batch. It is 0 for a new producer ID, and increases each
   * time a transactional ID is initialized, which fences earlier instances.
   *
   * Type int16, versions 0+.
   *
   * @generated from InitProducerIdResponse.json ProducerEpoch
   */
  producerEpoch: number;
  /**
   * The producer ID of the open transaction that `keepPreparedTxn` preserved, or -1 if there is
   * none (KIP-939). Brokers up to Kafka 4.4 always return -1.
   *
   * Type int64, versions 6+, default -1, entity type producerId.
   *
   * @generated from InitProducerIdResponse.json OngoingTxnProducerId
   */
  ongoingTxnProducerId: bigint;
  /**
   * The epoch of the open transaction that `keepPreparedTxn` preserved, or -1 if there is none.
   * Together with `ongoingTxnProducerId`, it identifies that transaction (KIP-939).
   *
   * Type int16, versions 6+, default -1.
   *
   * @generated from InitProducerIdResponse.json OngoingTxnProducerEpoch
   */
  ongoingTxnProducerEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the producer ID and epoch, with which sequence numbers start at 0 in every partition.
 * The client retries after COORDINATOR_LOAD_IN_PROGRESS (14), and after CONCURRENT_TRANSACTIONS
 * (51) while an earlier transaction is being completed. PRODUCER_FENCED (90) is fatal.
 *
 * The input for encoding InitProducerIdResponse. Omitted fields get their default value.
 */
export interface InitProducerIdResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+, ignorable.
   * See {@linkcode InitProducerIdResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 on success. Errors include COORDINATOR_LOAD_IN_PROGRESS (14), NOT_COORDINATOR (16),
   * INVALID_TRANSACTION_TIMEOUT (50), CONCURRENT_TRANSACTIONS (51),
   * TRANSACTIONAL_ID_AUTHORIZATION_FAILED (53) and PRODUCER_FENCED (90).
   *
   * Type int16, versions 0+.
   * See {@linkcode InitProducerIdResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The ID to write in every record batch, or -1 if there is an error. A transactional ID keeps the
   * same producer ID until its epoch is exhausted or it expires.
   *
   * Type int64, versions 0+, default -1, entity type producerId.
   * See {@linkcode InitProducerIdResponse.producerId}.
   */
  producerId?: bigint | undefined;
  /**
   * The epoch to write in every record batch. It is 0 for a new producer ID, and increases each
   * time a transactional ID is initialized, which fences earlier instances.
   *
   * Type int16, versions 0+.
   * See {@linkcode InitProducerIdResponse.producerEpoch}.
   */
  producerEpoch: number;
  /**
   * The producer ID of the open transaction that `keepPreparedTxn` preserved, or -1 if there is
   * none (KIP-939). Brokers up to Kafka 4.4 always return -1.
   *
   * Type int64, versions 6+, default -1, entity type producerId.
   * See {@linkcode InitProducerIdResponse.ongoingTxnProducerId}.
   */
  ongoingTxnProducerId?: bigint | undefined;
  /**
   * The epoch of the open transaction that `keepPreparedTxn` preserved, or -1 if there is none.
   * Together with `ongoingTxnProducerId`, it identifies that transaction (KIP-939).
   *
   * Type int16, versions 6+, default -1.
   * See {@linkcode InitProducerIdResponse.ongoingTxnProducerEpoch}.
   */
  ongoingTxnProducerEpoch?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readInitProducerIdResponse(r: Reader, version: number): InitProducerIdResponse {
  const flexible = version >= 2;
  const m: InitProducerIdResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    producerId: readInt64(r, "producerId"),
    producerEpoch: readInt16(r, "producerEpoch"),
    ongoingTxnProducerId: version >= 6 ? readInt64(r, "ongoingTxnProducerId") : MINUS_ONE,
    ongoingTxnProducerEpoch: version >= 6 ? readInt16(r, "ongoingTxnProducerEpoch") : -1,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeInitProducerIdResponse(
  w: Writer,
  m: InitProducerIdResponseInit,
  version: number,
): void {
  const flexible = version >= 2;
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    producerId = MINUS_ONE,
    producerEpoch,
    ongoingTxnProducerId = MINUS_ONE,
    ongoingTxnProducerEpoch = -1,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ProducerId !== undefined || raw.producer_id !== undefined) {
    checkSpelling(w, m, "producerId");
  }
  if (raw.OngoingTxnProducerId !== undefined || raw.ongoing_txn_producer_id !== undefined) {
    checkSpelling(w, m, "ongoingTxnProducerId");
  }
  if (raw.OngoingTxnProducerEpoch !== undefined || raw.ongoing_txn_producer_epoch !== undefined) {
    checkSpelling(w, m, "ongoingTxnProducerEpoch");
  }
  let p = w.reserve(16);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  p = putInt16(w, p, "errorCode", errorCode);
  p = putInt64(w, p, "producerId", producerId);
  putInt16(w, p, "producerEpoch", producerEpoch);
  if (version >= 6) writeInt64(w, "ongoingTxnProducerId", ongoingTxnProducerId);
  else requireDefault(w, "ongoingTxnProducerId", ongoingTxnProducerId === MINUS_ONE, "6+");
  if (version >= 6) writeInt16(w, "ongoingTxnProducerEpoch", ongoingTxnProducerEpoch);
  else requireDefault(w, "ongoingTxnProducerEpoch", ongoingTxnProducerEpoch === -1, "6+");
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The InitProducerId API for clients: encodes requests and decodes responses.
 *
 * A producer sends this to obtain the ID and epoch for its batches (KIP-98). An idempotent
 * producer sends it to any broker. A transactional producer sends it to its transaction
 * coordinator, which fences earlier instances and aborts their open transaction. From version 3,
 * a running producer can also use it to increase its epoch after an error (KIP-360).
 *
 * Returns the producer ID and epoch, with which sequence numbers start at 0 in every partition.
 * The client retries after COORDINATOR_LOAD_IN_PROGRESS (14), and after CONCURRENT_TRANSACTIONS
 * (51) while an earlier transaction is being completed. PRODUCER_FENCED (90) is fatal.
 *
 * See {@linkcode InitProducerIdRequest} and {@linkcode InitProducerIdResponse} for the fields.
 */
export const InitProducerId: Api<InitProducerIdRequestInit, InitProducerIdResponse> = {
  name: "InitProducerId",
  key: 22,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 2,
  unstableFrom: 6,
  throttlesFrom: 1,
  requestFields: {
    transactionalId: true,
    transactionTimeoutMs: true,
    producerId: true,
    producerEpoch: true,
    enable2Pc: true,
    keepPreparedTxn: true,
  },
  encodeRequest: encodeInitProducerIdRequest,
  decodeResponse: decodeInitProducerIdResponse,
  requestWriter: [encodeInitProducerIdRequest, 0, 6, writeInitProducerIdRequest],
  responseReader: [decodeInitProducerIdResponse, 0, 6, readInitProducerIdResponse],
};

/** The InitProducerId API for servers: decodes requests and encodes responses. */
export const InitProducerIdServer: ServerApi<InitProducerIdRequest, InitProducerIdResponseInit> = {
  name: "InitProducerId",
  key: 22,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 2,
  decodeRequest: decodeInitProducerIdRequest,
  encodeResponse: encodeInitProducerIdResponse,
  responseWriter: [encodeInitProducerIdResponse, 0, 6, writeInitProducerIdResponse],
  requestReader: [decodeInitProducerIdRequest, 0, 6, readInitProducerIdRequest],
};

/** Describes InitProducerIdRequest for `formatJson` and `parseJson`. */
export const initProducerIdRequestShape: Shape<InitProducerIdRequest> = {
  name: "InitProducerIdRequest",
  minVersion: 0,
  maxVersion: 6,
  fields: [
    {
      name: "transactionalId",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      entityType: "transactionalId",
    },
    { name: "transactionTimeoutMs", type: "int32", versions: [0, 32767] },
    {
      name: "producerId",
      type: "int64",
      versions: [3, 32767],
      default: -1n,
      entityType: "producerId",
    },
    { name: "producerEpoch", type: "int16", versions: [3, 32767], default: -1 },
    { name: "enable2Pc", type: "bool", versions: [6, 32767] },
    { name: "keepPreparedTxn", type: "bool", versions: [6, 32767] },
  ],
};

/** Describes InitProducerIdResponse for `formatJson` and `parseJson`. */
export const initProducerIdResponseShape: Shape<InitProducerIdResponse> = {
  name: "InitProducerIdResponse",
  minVersion: 0,
  maxVersion: 6,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767], ignorable: true },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "producerId",
      type: "int64",
      versions: [0, 32767],
      default: -1n,
      entityType: "producerId",
    },
    { name: "producerEpoch", type: "int16", versions: [0, 32767] },
    {
      name: "ongoingTxnProducerId",
      type: "int64",
      versions: [6, 32767],
      default: -1n,
      entityType: "producerId",
    },
    { name: "ongoingTxnProducerEpoch", type: "int16", versions: [6, 32767], default: -1 },
  ],
};
