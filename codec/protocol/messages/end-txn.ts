// Generated from schemas/clients/EndTxn{Request,Response}.json. Do not edit.

/**
 * The EndTxn API (key 26), versions 0-5.
 *
 * A transactional producer sends this to its transaction coordinator to commit or abort its
 * transaction (KIP-98). Before a commit, all of its writes must have been acknowledged. Version 5
 * is for `transaction.version` 2, and increases the producer epoch with every transaction
 * (KIP-890).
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
  putBool,
  putInt16,
  putInt32,
  putInt64,
  readBool,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readString,
  readTags,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type TaggedField,
  writeInt16,
  writeInt64,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an EndTxnRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 5.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeEndTxnRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): EndTxnRequest {
  return runDecode("EndTxnRequest", 0, 5, readEndTxnRequest, body, version, options);
}

/**
 * Encodes an EndTxnRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 5.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeEndTxnRequest(message: EndTxnRequestInit, version: number): Bytes {
  return runEncode("EndTxnRequest", 0, 5, writeEndTxnRequest, message, version);
}

/** The codec of EndTxnRequest, for registries and tracing. */
export const EndTxnRequestCodec: MessageCodec<EndTxnRequest, EndTxnRequestInit> = {
  name: "EndTxnRequest",
  type: "request",
  module: "clients",
  apiKey: 26,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  decode: decodeEndTxnRequest,
  encode: encodeEndTxnRequest,
};

/**
 * A transactional producer sends this to its transaction coordinator to commit or abort its
 * transaction (KIP-98). Before a commit, all of its writes must have been acknowledged. Version 5
 * is for `transaction.version` 2, and increases the producer epoch with every transaction
 * (KIP-890).
 *
 * A request with API key 26. Versions: 0-5. Flexible versions: 3+.
 */
export interface EndTxnRequest {
  /**
   * The producer's `transactional.id` config, which identifies it across restarts and determines
   * its transaction coordinator.
   *
   * Type string, versions 0+, entity type transactionalId.
   *
   * @generated from EndTxnRequest.json TransactionalId
   */
  transactionalId: string;
  /**
   * The ID from InitProducerId or, with `transaction.version` 2, from the previous EndTxn response.
   * A wrong one fails with INVALID_PRODUCER_ID_MAPPING (49).
   *
   * Type int64, versions 0+, entity type producerId.
   *
   * @generated from EndTxnRequest.json ProducerId
   */
  producerId: bigint;
  /**
   * The epoch from InitProducerId or, with `transaction.version` 2, from the previous EndTxn
   * response. The coordinator uses it to fence earlier instances of the producer.
   *
   * Type int16, versions 0+.
   *
   * @generated from EndTxnRequest.json ProducerEpoch
   */
  producerEpoch: number;
  /**
   * True to commit, which makes the records visible to READ_COMMITTED consumers and applies the
   * transaction's offsets. False aborts, so that those consumers skip the records and the offsets
   * are discarded.
   *
   * Type bool, versions 0+.
   *
   * @generated from EndTxnRequest.json Committed
   */
  committed: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A transactional producer sends this to its transaction coordinator to commit or abort its
 * transaction (KIP-98). Before a commit, all of its writes must have been acknowledged. Version 5
 * is for `transaction.version` 2, and increases the producer epoch with every transaction
 * (KIP-890).
 *
 * The input for encoding EndTxnRequest. Omitted fields get their default value.
 */
export interface EndTxnRequestInit {
  /**
   * The producer's `transactional.id` config, which identifies it across restarts and determines
   * its transaction coordinator.
   *
   * Type string, versions 0+, entity type transactionalId.
   * See {@linkcode EndTxnRequest.transactionalId}.
   */
  transactionalId: string;
  /**
   * The ID from InitProducerId or, with `transaction.version` 2, from the previous EndTxn response.
   * A wrong one fails with INVALID_PRODUCER_ID_MAPPING (49).
   *
   * Type int64, versions 0+, entity type producerId.
   * See {@linkcode EndTxnRequest.producerId}.
   */
  producerId: bigint;
  /**
   * The epoch from InitProducerId or, with `transaction.version` 2, from the previous EndTxn
   * response. The coordinator uses it to fence earlier instances of the producer.
   *
   * Type int16, versions 0+.
   * See {@linkcode EndTxnRequest.producerEpoch}.
   */
  producerEpoch: number;
  /**
   * True to commit, which makes the records visible to READ_COMMITTED consumers and applies the
   * transaction's offsets. False aborts, so that those consumers skip the records and the offsets
   * are discarded.
   *
   * Type bool, versions 0+.
   * See {@linkcode EndTxnRequest.committed}.
   */
  committed: boolean;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readEndTxnRequest(r: Reader, version: number): EndTxnRequest {
  const flexible = version >= 3;
  const m: EndTxnRequest = {
    transactionalId: readString(r, "transactionalId", flexible),
    producerId: readInt64(r, "producerId"),
    producerEpoch: readInt16(r, "producerEpoch"),
    committed: readBool(r, "committed"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeEndTxnRequest(w: Writer, m: EndTxnRequestInit, version: number): void {
  const flexible = version >= 3;
  const { transactionalId, producerId, producerEpoch, committed, unknownTaggedFields } = m;
  writeString(w, "transactionalId", transactionalId, flexible);
  let p = w.reserve(11);
  p = putInt64(w, p, "producerId", producerId);
  p = putInt16(w, p, "producerEpoch", producerEpoch);
  putBool(w, p, "committed", committed);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes an EndTxnResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 5.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeEndTxnResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): EndTxnResponse {
  return runDecode("EndTxnResponse", 0, 5, readEndTxnResponse, body, version, options);
}

/**
 * Encodes an EndTxnResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 5.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeEndTxnResponse(message: EndTxnResponseInit, version: number): Bytes {
  return runEncode("EndTxnResponse", 0, 5, writeEndTxnResponse, message, version);
}

/** The codec of EndTxnResponse, for registries and tracing. */
export const EndTxnResponseCodec: MessageCodec<EndTxnResponse, EndTxnResponseInit> = {
  name: "EndTxnResponse",
  type: "response",
  module: "clients",
  apiKey: 26,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  decode: decodeEndTxnResponse,
  encode: encodeEndTxnResponse,
};

/**
 * Confirms that the coordinator has durably stored the decision. It writes the markers
 * afterwards, so consumers may not see the records yet. The producer retries after
 * CONCURRENT_TRANSACTIONS (51) and coordinator errors, and aborts if a commit fails with
 * TRANSACTION_ABORTABLE (120). That error on an abort is fatal, as is PRODUCER_FENCED (90).
 *
 * A response with API key 26. Versions: 0-5. Flexible versions: 3+.
 */
export interface EndTxnResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from EndTxnResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 if the outcome is final. Errors include NOT_COORDINATOR (16), CONCURRENT_TRANSACTIONS (51),
   * PRODUCER_FENCED (90), and INVALID_TXN_STATE (48), for example for a commit of a transaction
   * that was aborted.
   *
   * Type int16, versions 0+.
   *
   * @generated from EndTxnResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * The ID to use for the next transaction, or -1 if there is an error. It changes only when the
   * epoch of the previous ID is exhausted (KIP-890).
   *
   * Type int64, versions 5+, default -1, ignorable, entity type producerId.
   *
   * @generated from EndTxnResponse.json ProducerId
   */
  producerId: bigint;
  /**
   * The epoch to use for the next transaction, with sequence numbers that restart at 0, or -1 if
   * there is an error. The increase fences delayed writes of the transaction that ended (KIP-890).
   *
   * Type int16, versions 5+, default -1, ignorable.
   *
   * @generated from EndTxnResponse.json ProducerEpoch
   */
  producerEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Confirms that the coordinator has durably stored the decision. It writes the markers
 * afterwards, so consumers may not see the records yet. The producer retries after
 * CONCURRENT_TRANSACTIONS (51) and coordinator errors, and aborts if a commit fails with
 * TRANSACTION_ABORTABLE (120). That error on an abort is fatal, as is PRODUCER_FENCED (90).
 *
 * The input for encoding EndTxnResponse. Omitted fields get their default value.
 */
export interface EndTxnResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode EndTxnResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 if the outcome is final. Errors include NOT_COORDINATOR (16), CONCURRENT_TRANSACTIONS (51),
   * PRODUCER_FENCED (90), and INVALID_TXN_STATE (48), for example for a commit of a transaction
   * that was aborted.
   *
   * Type int16, versions 0+.
   * See {@linkcode EndTxnResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The ID to use for the next transaction, or -1 if there is an error. It changes only when the
   * epoch of the previous ID is exhausted (KIP-890).
   *
   * Type int64, versions 5+, default -1, ignorable, entity type producerId.
   * See {@linkcode EndTxnResponse.producerId}.
   */
  producerId?: bigint | undefined;
  /**
   * The epoch to use for the next transaction, with sequence numbers that restart at 0, or -1 if
   * there is an error. The increase fences delayed writes of the transaction that ended (KIP-890).
   *
   * Type int16, versions 5+, default -1, ignorable.
   * See {@linkcode EndTxnResponse.producerEpoch}.
   */
  producerEpoch?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readEndTxnResponse(r: Reader, version: number): EndTxnResponse {
  const flexible = version >= 3;
  const m: EndTxnResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    producerId: version >= 5 ? readInt64(r, "producerId") : MINUS_ONE,
    producerEpoch: version >= 5 ? readInt16(r, "producerEpoch") : -1,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeEndTxnResponse(w: Writer, m: EndTxnResponseInit, version: number): void {
  const flexible = version >= 3;
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    producerId = MINUS_ONE,
    producerEpoch = -1,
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
  if (raw.ProducerEpoch !== undefined || raw.producer_epoch !== undefined) {
    checkSpelling(w, m, "producerEpoch");
  }
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
  if (version >= 5) writeInt64(w, "producerId", producerId);
  if (version >= 5) writeInt16(w, "producerEpoch", producerEpoch);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The EndTxn API for clients: encodes requests and decodes responses.
 *
 * A transactional producer sends this to its transaction coordinator to commit or abort its
 * transaction (KIP-98). Before a commit, all of its writes must have been acknowledged. Version 5
 * is for `transaction.version` 2, and increases the producer epoch with every transaction
 * (KIP-890).
 *
 * Confirms that the coordinator has durably stored the decision. It writes the markers
 * afterwards, so consumers may not see the records yet. The producer retries after
 * CONCURRENT_TRANSACTIONS (51) and coordinator errors, and aborts if a commit fails with
 * TRANSACTION_ABORTABLE (120). That error on an abort is fatal, as is PRODUCER_FENCED (90).
 *
 * See {@linkcode EndTxnRequest} and {@linkcode EndTxnResponse} for the fields.
 */
export const EndTxn: Api<EndTxnRequestInit, EndTxnResponse> = {
  name: "EndTxn",
  key: 26,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  throttlesFrom: 1,
  requestFields: {
    transactionalId: true,
    producerId: true,
    producerEpoch: true,
    committed: true,
  },
  encodeRequest: encodeEndTxnRequest,
  decodeResponse: decodeEndTxnResponse,
  requestWriter: [encodeEndTxnRequest, 0, 5, writeEndTxnRequest],
  responseReader: [decodeEndTxnResponse, 0, 5, readEndTxnResponse],
};

/** The EndTxn API for servers: decodes requests and encodes responses. */
export const EndTxnServer: ServerApi<EndTxnRequest, EndTxnResponseInit> = {
  name: "EndTxn",
  key: 26,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  decodeRequest: decodeEndTxnRequest,
  encodeResponse: encodeEndTxnResponse,
  responseWriter: [encodeEndTxnResponse, 0, 5, writeEndTxnResponse],
  requestReader: [decodeEndTxnRequest, 0, 5, readEndTxnRequest],
};

/** Describes EndTxnRequest for `formatJson` and `parseJson`. */
export const endTxnRequestShape: Shape<EndTxnRequest> = {
  name: "EndTxnRequest",
  minVersion: 0,
  maxVersion: 5,
  fields: [
    {
      name: "transactionalId",
      type: "string",
      versions: [0, 32767],
      entityType: "transactionalId",
      required: true,
    },
    {
      name: "producerId",
      type: "int64",
      versions: [0, 32767],
      entityType: "producerId",
      required: true,
    },
    { name: "producerEpoch", type: "int16", versions: [0, 32767], required: true },
    { name: "committed", type: "bool", versions: [0, 32767], required: true },
  ],
};

/** Describes EndTxnResponse for `formatJson` and `parseJson`. */
export const endTxnResponseShape: Shape<EndTxnResponse> = {
  name: "EndTxnResponse",
  minVersion: 0,
  maxVersion: 5,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "producerId",
      type: "int64",
      versions: [5, 32767],
      default: -1n,
      entityType: "producerId",
      ignorable: true,
    },
    { name: "producerEpoch", type: "int16", versions: [5, 32767], default: -1, ignorable: true },
  ],
};
