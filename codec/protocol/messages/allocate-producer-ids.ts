// Generated from schemas/clients/AllocateProducerIds{Request,Response}.json. Do not edit.

/**
 * The AllocateProducerIds API (key 67), versions 0.
 *
 * Reserves a block of producer IDs, which a broker then assigns in its InitProducerId responses
 * (KIP-730). A broker sends it to the active controller when it first needs an ID, and again
 * shortly before its block runs out.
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
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type TaggedField,
  type Writer,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an AllocateProducerIdsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAllocateProducerIdsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AllocateProducerIdsRequest {
  return runDecode(
    "AllocateProducerIdsRequest",
    0,
    0,
    readAllocateProducerIdsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AllocateProducerIdsRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAllocateProducerIdsRequest(
  message: AllocateProducerIdsRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "AllocateProducerIdsRequest",
    0,
    0,
    writeAllocateProducerIdsRequest,
    message,
    version,
  );
}

/** The codec of AllocateProducerIdsRequest, for registries and tracing. */
export const AllocateProducerIdsRequestCodec: MessageCodec<
  AllocateProducerIdsRequest,
  AllocateProducerIdsRequestInit
> = {
  name: "AllocateProducerIdsRequest",
  type: "request",
  module: "clients",
  apiKey: 67,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeAllocateProducerIdsRequest,
  encode: encodeAllocateProducerIdsRequest,
};

/**
 * Reserves a block of producer IDs, which a broker then assigns in its InitProducerId responses
 * (KIP-730). A broker sends it to the active controller when it first needs an ID, and again
 * shortly before its block runs out.
 *
 * A request with API key 67. Versions: 0. Flexible versions: 0+.
 */
export interface AllocateProducerIdsRequest {
  /**
   * The node ID of the broker that will own the block. The controller records it in the metadata
   * log with the allocation.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from AllocateProducerIdsRequest.json BrokerId
   */
  brokerId: number;
  /**
   * The epoch that the sender received when it registered. If it is not that of the current
   * registration, the request fails with STALE_BROKER_EPOCH (77).
   *
   * Type int64, versions 0+, default -1.
   *
   * @generated from AllocateProducerIdsRequest.json BrokerEpoch
   */
  brokerEpoch: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reserves a block of producer IDs, which a broker then assigns in its InitProducerId responses
 * (KIP-730). A broker sends it to the active controller when it first needs an ID, and again
 * shortly before its block runs out.
 *
 * The input for encoding AllocateProducerIdsRequest. Omitted fields get their default value.
 */
export interface AllocateProducerIdsRequestInit {
  /**
   * The node ID of the broker that will own the block. The controller records it in the metadata
   * log with the allocation.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode AllocateProducerIdsRequest.brokerId}.
   */
  brokerId: number;
  /**
   * The epoch that the sender received when it registered. If it is not that of the current
   * registration, the request fails with STALE_BROKER_EPOCH (77).
   *
   * Type int64, versions 0+, default -1.
   * See {@linkcode AllocateProducerIdsRequest.brokerEpoch}.
   */
  brokerEpoch?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAllocateProducerIdsRequest(r: Reader): AllocateProducerIdsRequest {
  const m: AllocateProducerIdsRequest = {
    brokerId: readInt32(r, "brokerId"),
    brokerEpoch: readInt64(r, "brokerEpoch"),
  };
  readTags(r, m);
  return m;
}

function writeAllocateProducerIdsRequest(w: Writer, m: AllocateProducerIdsRequestInit): void {
  const { brokerId, brokerEpoch = MINUS_ONE, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.BrokerEpoch !== undefined || raw.broker_epoch !== undefined) {
    checkSpelling(w, m, "brokerEpoch");
  }
  let p = w.reserve(12);
  p = putInt32(w, p, "brokerId", brokerId);
  putInt64(w, p, "brokerEpoch", brokerEpoch);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes an AllocateProducerIdsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAllocateProducerIdsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AllocateProducerIdsResponse {
  return runDecode(
    "AllocateProducerIdsResponse",
    0,
    0,
    readAllocateProducerIdsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AllocateProducerIdsResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAllocateProducerIdsResponse(
  message: AllocateProducerIdsResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "AllocateProducerIdsResponse",
    0,
    0,
    writeAllocateProducerIdsResponse,
    message,
    version,
  );
}

/** The codec of AllocateProducerIdsResponse, for registries and tracing. */
export const AllocateProducerIdsResponseCodec: MessageCodec<
  AllocateProducerIdsResponse,
  AllocateProducerIdsResponseInit
> = {
  name: "AllocateProducerIdsResponse",
  type: "response",
  module: "clients",
  apiKey: 67,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeAllocateProducerIdsResponse,
  encode: encodeAllocateProducerIdsResponse,
};

/**
 * Returns a range of producer IDs that no other broker receives. After an error, the broker
 * retries, and if it has no IDs left meanwhile, InitProducerId fails with
 * COORDINATOR_LOAD_IN_PROGRESS (14).
 *
 * A response with API key 67. Versions: 0. Flexible versions: 0+.
 */
export interface AllocateProducerIdsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from AllocateProducerIdsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 if a block was reserved. Errors include STALE_BROKER_EPOCH (77), NOT_CONTROLLER (41) and
   * CLUSTER_AUTHORIZATION_FAILED (31).
   *
   * Type int16, versions 0+.
   *
   * @generated from AllocateProducerIdsResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * The lowest ID of the block. The broker may assign the IDs from here up to, but not including,
   * this value plus `producerIdLen`.
   *
   * Type int64, versions 0+, entity type producerId.
   *
   * @generated from AllocateProducerIdsResponse.json ProducerIdStart
   */
  producerIdStart: bigint;
  /**
   * How many consecutive IDs the block contains, which is 1000 in Kafka. IDs that are unused when
   * the broker stops are never assigned.
   *
   * Type int32, versions 0+.
   *
   * @generated from AllocateProducerIdsResponse.json ProducerIdLen
   */
  producerIdLen: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns a range of producer IDs that no other broker receives. After an error, the broker
 * retries, and if it has no IDs left meanwhile, InitProducerId fails with
 * COORDINATOR_LOAD_IN_PROGRESS (14).
 *
 * The input for encoding AllocateProducerIdsResponse. Omitted fields get their default value.
 */
export interface AllocateProducerIdsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode AllocateProducerIdsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 if a block was reserved. Errors include STALE_BROKER_EPOCH (77), NOT_CONTROLLER (41) and
   * CLUSTER_AUTHORIZATION_FAILED (31).
   *
   * Type int16, versions 0+.
   * See {@linkcode AllocateProducerIdsResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The lowest ID of the block. The broker may assign the IDs from here up to, but not including,
   * this value plus `producerIdLen`.
   *
   * Type int64, versions 0+, entity type producerId.
   * See {@linkcode AllocateProducerIdsResponse.producerIdStart}.
   */
  producerIdStart: bigint;
  /**
   * How many consecutive IDs the block contains, which is 1000 in Kafka. IDs that are unused when
   * the broker stops are never assigned.
   *
   * Type int32, versions 0+.
   * See {@linkcode AllocateProducerIdsResponse.producerIdLen}.
   */
  producerIdLen: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAllocateProducerIdsResponse(r: Reader): AllocateProducerIdsResponse {
  const m: AllocateProducerIdsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    producerIdStart: readInt64(r, "producerIdStart"),
    producerIdLen: readInt32(r, "producerIdLen"),
  };
  readTags(r, m);
  return m;
}

function writeAllocateProducerIdsResponse(w: Writer, m: AllocateProducerIdsResponseInit): void {
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    producerIdStart,
    producerIdLen,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  let p = w.reserve(18);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  p = putInt16(w, p, "errorCode", errorCode);
  p = putInt64(w, p, "producerIdStart", producerIdStart);
  putInt32(w, p, "producerIdLen", producerIdLen);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The AllocateProducerIds API for clients: encodes requests and decodes responses.
 *
 * Reserves a block of producer IDs, which a broker then assigns in its InitProducerId responses
 * (KIP-730). A broker sends it to the active controller when it first needs an ID, and again
 * shortly before its block runs out.
 *
 * Returns a range of producer IDs that no other broker receives. After an error, the broker
 * retries, and if it has no IDs left meanwhile, InitProducerId fails with
 * COORDINATOR_LOAD_IN_PROGRESS (14).
 *
 * See {@linkcode AllocateProducerIdsRequest} and {@linkcode AllocateProducerIdsResponse} for the fields.
 */
export const AllocateProducerIds: Api<
  AllocateProducerIdsRequestInit,
  AllocateProducerIdsResponse
> = {
  name: "AllocateProducerIds",
  key: 67,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    brokerId: true,
    brokerEpoch: true,
  },
  encodeRequest: encodeAllocateProducerIdsRequest,
  decodeResponse: decodeAllocateProducerIdsResponse,
  requestWriter: [encodeAllocateProducerIdsRequest, 0, 0, writeAllocateProducerIdsRequest],
  responseReader: [decodeAllocateProducerIdsResponse, 0, 0, readAllocateProducerIdsResponse],
};

/** The AllocateProducerIds API for servers: decodes requests and encodes responses. */
export const AllocateProducerIdsServer: ServerApi<
  AllocateProducerIdsRequest,
  AllocateProducerIdsResponseInit
> = {
  name: "AllocateProducerIds",
  key: 67,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeAllocateProducerIdsRequest,
  encodeResponse: encodeAllocateProducerIdsResponse,
  responseWriter: [encodeAllocateProducerIdsResponse, 0, 0, writeAllocateProducerIdsResponse],
  requestReader: [decodeAllocateProducerIdsRequest, 0, 0, readAllocateProducerIdsRequest],
};

/** Describes AllocateProducerIdsRequest for `formatJson` and `parseJson`. */
export const allocateProducerIdsRequestShape: Shape<AllocateProducerIdsRequest> = {
  name: "AllocateProducerIdsRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "brokerId",
      type: "int32",
      versions: [0, 32767],
      entityType: "brokerId",
      required: true,
    },
    { name: "brokerEpoch", type: "int64", versions: [0, 32767], default: -1n },
  ],
};

/** Describes AllocateProducerIdsResponse for `formatJson` and `parseJson`. */
export const allocateProducerIdsResponseShape: Shape<AllocateProducerIdsResponse> = {
  name: "AllocateProducerIdsResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "producerIdStart", type: "int64", versions: [0, 32767], entityType: "producerId" },
    { name: "producerIdLen", type: "int32", versions: [0, 32767] },
  ],
};
