// Generated from schemas/clients/AddOffsetsToTxn{Request,Response}.json. Do not edit.

/**
 * The AddOffsetsToTxn API (key 25), versions 0-4.
 *
 * A transactional producer sends this to its transaction coordinator before TxnOffsetCommit, to
 * add the group's partition of `__consumer_offsets` to the transaction (KIP-98). It carries no
 * offsets itself. With `transaction.version` 2, producers skip it, because TxnOffsetCommit adds
 * the partition (KIP-890).
 *
 * @module
 */
import {
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putInt16,
  putInt32,
  putInt64,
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
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an AddOffsetsToTxnRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 4.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAddOffsetsToTxnRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AddOffsetsToTxnRequest {
  return runDecode(
    "AddOffsetsToTxnRequest",
    0,
    4,
    readAddOffsetsToTxnRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AddOffsetsToTxnRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 4.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAddOffsetsToTxnRequest(
  message: AddOffsetsToTxnRequestInit,
  version: number,
): Bytes {
  return runEncode("AddOffsetsToTxnRequest", 0, 4, writeAddOffsetsToTxnRequest, message, version);
}

/** The codec of AddOffsetsToTxnRequest, for registries and tracing. */
export const AddOffsetsToTxnRequestCodec: MessageCodec<
  AddOffsetsToTxnRequest,
  AddOffsetsToTxnRequestInit
> = {
  name: "AddOffsetsToTxnRequest",
  type: "request",
  module: "clients",
  apiKey: 25,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 3,
  decode: decodeAddOffsetsToTxnRequest,
  encode: encodeAddOffsetsToTxnRequest,
};

/**
 * A transactional producer sends this to its transaction coordinator before TxnOffsetCommit, to
 * add the group's partition of `__consumer_offsets` to the transaction (KIP-98). It carries no
 * offsets itself. With `transaction.version` 2, producers skip it, because TxnOffsetCommit adds
 * the partition (KIP-890).
 *
 * A request with API key 25. Versions: 0-4. Flexible versions: 3+.
 */
export interface AddOffsetsToTxnRequest {
  /**
   * The producer's `transactional.id` config, which identifies it across restarts and determines
   * its transaction coordinator.
   *
   * Type string, versions 0+, entity type transactionalId.
   *
   * @generated from AddOffsetsToTxnRequest.json TransactionalId
   */
  transactionalId: string;
  /**
   * The number that InitProducerId assigned to the producer. Partitions track sequence numbers and
   * open transactions by it.
   *
   * Type int64, versions 0+, entity type producerId.
   *
   * @generated from AddOffsetsToTxnRequest.json ProducerId
   */
  producerId: bigint;
  /**
   * Increases when the producer ID is initialized again, so that brokers can reject requests from
   * an earlier instance.
   *
   * Type int16, versions 0+.
   *
   * @generated from AddOffsetsToTxnRequest.json ProducerEpoch
   */
  producerEpoch: number;
  /**
   * The consumer group whose offsets the transaction will commit, which determines the partition of
   * `__consumer_offsets` to add. It requires READ permission.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from AddOffsetsToTxnRequest.json GroupId
   */
  groupId: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A transactional producer sends this to its transaction coordinator before TxnOffsetCommit, to
 * add the group's partition of `__consumer_offsets` to the transaction (KIP-98). It carries no
 * offsets itself. With `transaction.version` 2, producers skip it, because TxnOffsetCommit adds
 * the partition (KIP-890).
 *
 * The input for encoding AddOffsetsToTxnRequest. Omitted fields get their default value.
 */
export interface AddOffsetsToTxnRequestInit {
  /**
   * The producer's `transactional.id` config, which identifies it across restarts and determines
   * its transaction coordinator.
   *
   * Type string, versions 0+, entity type transactionalId.
   * See {@linkcode AddOffsetsToTxnRequest.transactionalId}.
   */
  transactionalId: string;
  /**
   * The number that InitProducerId assigned to the producer. Partitions track sequence numbers and
   * open transactions by it.
   *
   * Type int64, versions 0+, entity type producerId.
   * See {@linkcode AddOffsetsToTxnRequest.producerId}.
   */
  producerId: bigint;
  /**
   * Increases when the producer ID is initialized again, so that brokers can reject requests from
   * an earlier instance.
   *
   * Type int16, versions 0+.
   * See {@linkcode AddOffsetsToTxnRequest.producerEpoch}.
   */
  producerEpoch: number;
  /**
   * The consumer group whose offsets the transaction will commit, which determines the partition of
   * `__consumer_offsets` to add. It requires READ permission.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode AddOffsetsToTxnRequest.groupId}.
   */
  groupId: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAddOffsetsToTxnRequest(r: Reader, version: number): AddOffsetsToTxnRequest {
  const flexible = version >= 3;
  const m: AddOffsetsToTxnRequest = {
    transactionalId: readString(r, "transactionalId", flexible),
    producerId: readInt64(r, "producerId"),
    producerEpoch: readInt16(r, "producerEpoch"),
    groupId: readString(r, "groupId", flexible, decodeCachedText),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeAddOffsetsToTxnRequest(
  w: Writer,
  m: AddOffsetsToTxnRequestInit,
  version: number,
): void {
  const flexible = version >= 3;
  const { transactionalId, producerId, producerEpoch, groupId, unknownTaggedFields } = m;
  writeString(w, "transactionalId", transactionalId, flexible);
  let p = w.reserve(10);
  p = putInt64(w, p, "producerId", producerId);
  putInt16(w, p, "producerEpoch", producerEpoch);
  writeString(w, "groupId", groupId, flexible);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes an AddOffsetsToTxnResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 4.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAddOffsetsToTxnResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AddOffsetsToTxnResponse {
  return runDecode(
    "AddOffsetsToTxnResponse",
    0,
    4,
    readAddOffsetsToTxnResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AddOffsetsToTxnResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 4.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAddOffsetsToTxnResponse(
  message: AddOffsetsToTxnResponseInit,
  version: number,
): Bytes {
  return runEncode("AddOffsetsToTxnResponse", 0, 4, writeAddOffsetsToTxnResponse, message, version);
}

/** The codec of AddOffsetsToTxnResponse, for registries and tracing. */
export const AddOffsetsToTxnResponseCodec: MessageCodec<
  AddOffsetsToTxnResponse,
  AddOffsetsToTxnResponseInit
> = {
  name: "AddOffsetsToTxnResponse",
  type: "response",
  module: "clients",
  apiKey: 25,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 3,
  decode: decodeAddOffsetsToTxnResponse,
  encode: encodeAddOffsetsToTxnResponse,
};

/**
 * Reports whether the producer can continue with TxnOffsetCommit. It retries after
 * CONCURRENT_TRANSACTIONS (51), and finds the coordinator again after NOT_COORDINATOR (16).
 * PRODUCER_FENCED (90) is fatal.
 *
 * A response with API key 25. Versions: 0-4. Flexible versions: 3+.
 */
export interface AddOffsetsToTxnResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from AddOffsetsToTxnResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 on success. Errors include NOT_COORDINATOR (16), GROUP_AUTHORIZATION_FAILED (30),
   * INVALID_PRODUCER_ID_MAPPING (49), CONCURRENT_TRANSACTIONS (51) and PRODUCER_FENCED (90).
   *
   * Type int16, versions 0+.
   *
   * @generated from AddOffsetsToTxnResponse.json ErrorCode
   */
  errorCode: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reports whether the producer can continue with TxnOffsetCommit. It retries after
 * CONCURRENT_TRANSACTIONS (51), and finds the coordinator again after NOT_COORDINATOR (16).
 * PRODUCER_FENCED (90) is fatal.
 *
 * The input for encoding AddOffsetsToTxnResponse. Omitted fields get their default value.
 */
export interface AddOffsetsToTxnResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode AddOffsetsToTxnResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 on success. Errors include NOT_COORDINATOR (16), GROUP_AUTHORIZATION_FAILED (30),
   * INVALID_PRODUCER_ID_MAPPING (49), CONCURRENT_TRANSACTIONS (51) and PRODUCER_FENCED (90).
   *
   * Type int16, versions 0+.
   * See {@linkcode AddOffsetsToTxnResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAddOffsetsToTxnResponse(r: Reader, version: number): AddOffsetsToTxnResponse {
  const flexible = version >= 3;
  const m: AddOffsetsToTxnResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeAddOffsetsToTxnResponse(
  w: Writer,
  m: AddOffsetsToTxnResponseInit,
  version: number,
): void {
  const flexible = version >= 3;
  const { throttleTimeMs = 0, errorCode = 0, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The AddOffsetsToTxn API for clients: encodes requests and decodes responses.
 *
 * A transactional producer sends this to its transaction coordinator before TxnOffsetCommit, to
 * add the group's partition of `__consumer_offsets` to the transaction (KIP-98). It carries no
 * offsets itself. With `transaction.version` 2, producers skip it, because TxnOffsetCommit adds
 * the partition (KIP-890).
 *
 * Reports whether the producer can continue with TxnOffsetCommit. It retries after
 * CONCURRENT_TRANSACTIONS (51), and finds the coordinator again after NOT_COORDINATOR (16).
 * PRODUCER_FENCED (90) is fatal.
 *
 * See {@linkcode AddOffsetsToTxnRequest} and {@linkcode AddOffsetsToTxnResponse} for the fields.
 */
export const AddOffsetsToTxn: Api<AddOffsetsToTxnRequestInit, AddOffsetsToTxnResponse> = {
  name: "AddOffsetsToTxn",
  key: 25,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 3,
  throttlesFrom: 1,
  requestFields: {
    transactionalId: true,
    producerId: true,
    producerEpoch: true,
    groupId: true,
  },
  encodeRequest: encodeAddOffsetsToTxnRequest,
  decodeResponse: decodeAddOffsetsToTxnResponse,
  requestWriter: [encodeAddOffsetsToTxnRequest, 0, 4, writeAddOffsetsToTxnRequest],
  responseReader: [decodeAddOffsetsToTxnResponse, 0, 4, readAddOffsetsToTxnResponse],
};

/** The AddOffsetsToTxn API for servers: decodes requests and encodes responses. */
export const AddOffsetsToTxnServer: ServerApi<
  AddOffsetsToTxnRequest,
  AddOffsetsToTxnResponseInit
> = {
  name: "AddOffsetsToTxn",
  key: 25,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 3,
  decodeRequest: decodeAddOffsetsToTxnRequest,
  encodeResponse: encodeAddOffsetsToTxnResponse,
  responseWriter: [encodeAddOffsetsToTxnResponse, 0, 4, writeAddOffsetsToTxnResponse],
  requestReader: [decodeAddOffsetsToTxnRequest, 0, 4, readAddOffsetsToTxnRequest],
};

/** Describes AddOffsetsToTxnRequest for `formatJson` and `parseJson`. */
export const addOffsetsToTxnRequestShape: Shape<AddOffsetsToTxnRequest> = {
  name: "AddOffsetsToTxnRequest",
  minVersion: 0,
  maxVersion: 4,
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
    {
      name: "groupId",
      type: "string",
      versions: [0, 32767],
      entityType: "groupId",
      required: true,
    },
  ],
};

/** Describes AddOffsetsToTxnResponse for `formatJson` and `parseJson`. */
export const addOffsetsToTxnResponseShape: Shape<AddOffsetsToTxnResponse> = {
  name: "AddOffsetsToTxnResponse",
  minVersion: 0,
  maxVersion: 4,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
  ],
};
