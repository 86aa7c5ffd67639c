// Generated from schemas/clients/FindCoordinator{Request,Response}.json. Do not edit.

/**
 * The FindCoordinator API (key 10), versions 0-6.
 *
 * A client sends this to any broker to find the coordinator of a group or a transactional ID;
 * brokers also use it to find share coordinators (KIP-932). The coordinator is the leader of the
 * partition of an internal topic, such as `__consumer_offsets`, that the key hashes to. From
 * version 4, one request can look up many keys (KIP-699).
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
  putInt16,
  putInt32,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt8,
  readList,
  readNullableString,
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
  writeInt8,
  writeList,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a FindCoordinatorRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 6.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeFindCoordinatorRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): FindCoordinatorRequest {
  return runDecode(
    "FindCoordinatorRequest",
    0,
    6,
    readFindCoordinatorRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a FindCoordinatorRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 6.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeFindCoordinatorRequest(
  message: FindCoordinatorRequestInit,
  version: number,
): Bytes {
  return runEncode("FindCoordinatorRequest", 0, 6, writeFindCoordinatorRequest, message, version);
}

/** The codec of FindCoordinatorRequest, for registries and tracing. */
export const FindCoordinatorRequestCodec: MessageCodec<
  FindCoordinatorRequest,
  FindCoordinatorRequestInit
> = {
  name: "FindCoordinatorRequest",
  type: "request",
  module: "clients",
  apiKey: 10,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 3,
  decode: decodeFindCoordinatorRequest,
  encode: encodeFindCoordinatorRequest,
};

/**
 * A client sends this to any broker to find the coordinator of a group or a transactional ID;
 * brokers also use it to find share coordinators (KIP-932). The coordinator is the leader of the
 * partition of an internal topic, such as `__consumer_offsets`, that the key hashes to. From
 * version 4, one request can look up many keys (KIP-699).
 *
 * A request with API key 10. Versions: 0-6. Flexible versions: 3+.
 */
export interface FindCoordinatorRequest {
  /**
   * The group ID or transactional ID to look up, according to `keyType`. From version 4,
   * `coordinatorKeys` replaces it.
   *
   * Type string, versions 0-3.
   *
   * @generated from FindCoordinatorRequest.json Key
   */
  key: string;
  /**
   * A `CoordinatorType` that applies to all keys: GROUP (0), TRANSACTION (1) or, from version 6,
   * SHARE (2). Share group members use GROUP; SHARE is for brokers that access share partition
   * state.
   *
   * Type int8, versions 1+, default 0.
   *
   * @generated from FindCoordinatorRequest.json KeyType
   */
  keyType: number;
  /**
   * The group IDs or transactional IDs to look up, which need not exist yet. For SHARE (2), each
   * key has the form `groupId:topicId:partition`.
   *
   * Type []string, versions 4+.
   *
   * @generated from FindCoordinatorRequest.json CoordinatorKeys
   */
  coordinatorKeys: readonly string[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A client sends this to any broker to find the coordinator of a group or a transactional ID;
 * brokers also use it to find share coordinators (KIP-932). The coordinator is the leader of the
 * partition of an internal topic, such as `__consumer_offsets`, that the key hashes to. From
 * version 4, one request can look up many keys (KIP-699).
 *
 * The input for encoding FindCoordinatorRequest. Omitted fields get their default value.
 */
export interface FindCoordinatorRequestInit {
  /**
   * The group ID or transactional ID to look up, according to `keyType`. From version 4,
   * `coordinatorKeys` replaces it.
   *
   * Type string, versions 0-3.
   * See {@linkcode FindCoordinatorRequest.key}.
   */
  key?: string | undefined;
  /**
   * A `CoordinatorType` that applies to all keys: GROUP (0), TRANSACTION (1) or, from version 6,
   * SHARE (2). Share group members use GROUP; SHARE is for brokers that access share partition
   * state.
   *
   * Type int8, versions 1+, default 0.
   * See {@linkcode FindCoordinatorRequest.keyType}.
   */
  keyType?: number | undefined;
  /**
   * The group IDs or transactional IDs to look up, which need not exist yet. For SHARE (2), each
   * key has the form `groupId:topicId:partition`.
   *
   * Type []string, versions 4+.
   * See {@linkcode FindCoordinatorRequest.coordinatorKeys}.
   */
  coordinatorKeys?: readonly string[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readFindCoordinatorRequest(r: Reader, version: number): FindCoordinatorRequest {
  const flexible = version >= 3;
  const m: FindCoordinatorRequest = {
    key: version >= 4 ? "" : readString(r, "key", flexible),
    keyType: version >= 1 ? readInt8(r, "keyType") : 0,
    coordinatorKeys: version >= 4 ? readList(
      r,
      readCount(r, "coordinatorKeys", flexible, 1),
      (r, i) => readString(r, i, flexible),
    )
      : EMPTY,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeFindCoordinatorRequest(
  w: Writer,
  m: FindCoordinatorRequestInit,
  version: number,
): void {
  const flexible = version >= 3;
  const { key: key_ = "", keyType = 0, coordinatorKeys = EMPTY, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.Key !== undefined) checkSpelling(w, m, "key");
  if (raw.KeyType !== undefined || raw.key_type !== undefined) checkSpelling(w, m, "keyType");
  if (raw.CoordinatorKeys !== undefined || raw.coordinator_keys !== undefined) {
    checkSpelling(w, m, "coordinatorKeys");
  }
  if (version >= 4) requireDefault(w, "key", key_ === "", "0-3");
  else writeString(w, "key", key_, flexible);
  if (version >= 1) writeInt8(w, "keyType", keyType);
  else requireDefault(w, "keyType", keyType === 0, "1+");
  if (version >= 4) {
    writeList(
      w,
      coordinatorKeys,
      writeCount(w, "coordinatorKeys", coordinatorKeys, flexible),
      (w, i, x) => writeString(w, i, x, flexible),
    );
  }
  else requireDefault(w, "coordinatorKeys", isEmptyList(coordinatorKeys), "4+");
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a FindCoordinatorResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 6.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeFindCoordinatorResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): FindCoordinatorResponse {
  return runDecode(
    "FindCoordinatorResponse",
    0,
    6,
    readFindCoordinatorResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a FindCoordinatorResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 6.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeFindCoordinatorResponse(
  message: FindCoordinatorResponseInit,
  version: number,
): Bytes {
  return runEncode("FindCoordinatorResponse", 0, 6, writeFindCoordinatorResponse, message, version);
}

/** The codec of FindCoordinatorResponse, for registries and tracing. */
export const FindCoordinatorResponseCodec: MessageCodec<
  FindCoordinatorResponse,
  FindCoordinatorResponseInit
> = {
  name: "FindCoordinatorResponse",
  type: "response",
  module: "clients",
  apiKey: 10,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 3,
  decode: decodeFindCoordinatorResponse,
  encode: encodeFindCoordinatorResponse,
};

/** A struct in FindCoordinatorResponse, versions 4-6. */
export interface FindCoordinatorResponseCoordinator {
  /**
   * The entry of `coordinatorKeys` that this result belongs to.
   *
   * Type string, versions 4+.
   *
   * @generated from FindCoordinatorResponse.json Coordinator.Key
   */
  key: string;
  /**
   * The broker to send requests for this key to, until it returns NOT_COORDINATOR (16) or becomes
   * unreachable. It is -1 if no coordinator was found.
   *
   * Type int32, versions 4+, entity type brokerId.
   *
   * @generated from FindCoordinatorResponse.json Coordinator.NodeId
   */
  nodeId: number;
  /**
   * The host name or IP address that the coordinator advertises for the listener that received the
   * request. It is empty if there is an error.
   *
   * Type string, versions 4+.
   *
   * @generated from FindCoordinatorResponse.json Coordinator.Host
   */
  host: string;
  /**
   * The TCP port that the coordinator advertises for the listener that received the request, or -1
   * if no coordinator was found.
   *
   * Type int32, versions 4+.
   *
   * @generated from FindCoordinatorResponse.json Coordinator.Port
   */
  port: number;
  /**
   * 0 if the coordinator was found. Errors include COORDINATOR_NOT_AVAILABLE (15), which is
   * retriable, GROUP_AUTHORIZATION_FAILED (30) and TRANSACTIONAL_ID_AUTHORIZATION_FAILED (53).
   *
   * Type int16, versions 4+.
   *
   * @generated from FindCoordinatorResponse.json Coordinator.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 4+, nullable in 4+, ignorable.
   *
   * @generated from FindCoordinatorResponse.json Coordinator.ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FindCoordinatorResponseCoordinator. Omitted fields get their default value.
 */
export interface FindCoordinatorResponseCoordinatorInit {
  /**
   * The entry of `coordinatorKeys` that this result belongs to.
   *
   * Type string, versions 4+.
   * See {@linkcode FindCoordinatorResponseCoordinator.key}.
   */
  key: string;
  /**
   * The broker to send requests for this key to, until it returns NOT_COORDINATOR (16) or becomes
   * unreachable. It is -1 if no coordinator was found.
   *
   * Type int32, versions 4+, entity type brokerId.
   * See {@linkcode FindCoordinatorResponseCoordinator.nodeId}.
   */
  nodeId: number;
  /**
   * The host name or IP address that the coordinator advertises for the listener that received the
   * request. It is empty if there is an error.
   *
   * Type string, versions 4+.
   * See {@linkcode FindCoordinatorResponseCoordinator.host}.
   */
  host: string;
  /**
   * The TCP port that the coordinator advertises for the listener that received the request, or -1
   * if no coordinator was found.
   *
   * Type int32, versions 4+.
   * See {@linkcode FindCoordinatorResponseCoordinator.port}.
   */
  port: number;
  /**
   * 0 if the coordinator was found. Errors include COORDINATOR_NOT_AVAILABLE (15), which is
   * retriable, GROUP_AUTHORIZATION_FAILED (30) and TRANSACTIONAL_ID_AUTHORIZATION_FAILED (53).
   *
   * Type int16, versions 4+.
   * See {@linkcode FindCoordinatorResponseCoordinator.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 4+, nullable in 4+, ignorable.
   * See {@linkcode FindCoordinatorResponseCoordinator.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the node ID and address of each coordinator. COORDINATOR_NOT_AVAILABLE (15) is normal
 * while the internal topic is being created on first use or its partition has no leader, and the
 * client retries with a backoff.
 *
 * A response with API key 10. Versions: 0-6. Flexible versions: 3+.
 */
export interface FindCoordinatorResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 1+, ignorable.
   *
   * @generated from FindCoordinatorResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 if the coordinator was found. Errors include COORDINATOR_NOT_AVAILABLE (15), which is
   * retriable, GROUP_AUTHORIZATION_FAILED (30) and TRANSACTIONAL_ID_AUTHORIZATION_FAILED (53).
   *
   * Type int16, versions 0-3.
   *
   * @generated from FindCoordinatorResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 1-3, nullable in 1-3, ignorable.
   *
   * @generated from FindCoordinatorResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The broker to send requests for this key to, until it returns NOT_COORDINATOR (16) or becomes
   * unreachable. It is -1 if no coordinator was found.
   *
   * Type int32, versions 0-3, entity type brokerId.
   *
   * @generated from FindCoordinatorResponse.json NodeId
   */
  nodeId: number;
  /**
   * The host name or IP address that the coordinator advertises for the listener that received the
   * request. It is empty if there is an error.
   *
   * Type string, versions 0-3.
   *
   * @generated from FindCoordinatorResponse.json Host
   */
  host: string;
  /**
   * The TCP port that the coordinator advertises for the listener that received the request, or -1
   * if no coordinator was found.
   *
   * Type int32, versions 0-3.
   *
   * @generated from FindCoordinatorResponse.json Port
   */
  port: number;
  /**
   * One result for each entry of `coordinatorKeys`, including those that failed. It replaces the
   * top-level fields of older versions.
   *
   * Type []Coordinator, versions 4+.
   *
   * @generated from FindCoordinatorResponse.json Coordinators
   */
  coordinators: readonly FindCoordinatorResponseCoordinator[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the node ID and address of each coordinator. COORDINATOR_NOT_AVAILABLE (15) is normal
 * while the internal topic is being created on first use or its partition has no leader, and the
 * client retries with a backoff.
 *
 * The input for encoding FindCoordinatorResponse. Omitted fields get their default value.
 */
export interface FindCoordinatorResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 1+, ignorable.
   * See {@linkcode FindCoordinatorResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 if the coordinator was found. Errors include COORDINATOR_NOT_AVAILABLE (15), which is
   * retriable, GROUP_AUTHORIZATION_FAILED (30) and TRANSACTIONAL_ID_AUTHORIZATION_FAILED (53).
   *
   * Type int16, versions 0-3.
   * See {@linkcode FindCoordinatorResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 1-3, nullable in 1-3, ignorable.
   * See {@linkcode FindCoordinatorResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The broker to send requests for this key to, until it returns NOT_COORDINATOR (16) or becomes
   * unreachable. It is -1 if no coordinator was found.
   *
   * Type int32, versions 0-3, entity type brokerId.
   * See {@linkcode FindCoordinatorResponse.nodeId}.
   */
  nodeId?: number | undefined;
  /**
   * The host name or IP address that the coordinator advertises for the listener that received the
   * request. It is empty if there is an error.
   *
   * Type string, versions 0-3.
   * See {@linkcode FindCoordinatorResponse.host}.
   */
  host?: string | undefined;
  /**
   * The TCP port that the coordinator advertises for the listener that received the request, or -1
   * if no coordinator was found.
   *
   * Type int32, versions 0-3.
   * See {@linkcode FindCoordinatorResponse.port}.
   */
  port?: number | undefined;
  /**
   * One result for each entry of `coordinatorKeys`, including those that failed. It replaces the
   * top-level fields of older versions.
   *
   * Type []Coordinator, versions 4+.
   * See {@linkcode FindCoordinatorResponse.coordinators}.
   */
  coordinators?: readonly FindCoordinatorResponseCoordinatorInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readFindCoordinatorResponseCoordinatorList(
  r: Reader,
  n: number,
): readonly FindCoordinatorResponseCoordinator[] {
  const list = allocateList<FindCoordinatorResponseCoordinator>(r, n, 80);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: FindCoordinatorResponseCoordinator = {
      key: readString(r, "key", COMPACT),
      nodeId: readInt32(r, "nodeId"),
      host: readString(r, "host", COMPACT, decodeCachedText),
      port: readInt32(r, "port"),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readFindCoordinatorResponse(r: Reader, version: number): FindCoordinatorResponse {
  const flexible = version >= 3;
  const m: FindCoordinatorResponse = {
    throttleTimeMs: version >= 1 ? readInt32(r, "throttleTimeMs") : 0,
    errorCode: version >= 4 ? 0 : readInt16(r, "errorCode"),
    errorMessage: version >= 1 && version <= 3 ? readNullableString(r, "errorMessage", flexible)
      : "",
    nodeId: version >= 4 ? 0 : readInt32(r, "nodeId"),
    host: version >= 4 ? "" : readString(r, "host", flexible, decodeCachedText),
    port: version >= 4 ? 0 : readInt32(r, "port"),
    coordinators: version >= 4 ? readFindCoordinatorResponseCoordinatorList(
      r,
      readCount(r, "coordinators", flexible, 14),
    )
      : EMPTY,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeFindCoordinatorResponseCoordinatorList(
  w: Writer,
  list: readonly FindCoordinatorResponseCoordinatorInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      key: key_,
      nodeId,
      host,
      port,
      errorCode = 0,
      errorMessage = "",
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    writeString(w, "key", key_, COMPACT);
    writeInt32(w, "nodeId", nodeId);
    writeString(w, "host", host, COMPACT);
    let p = w.reserve(6);
    p = putInt32(w, p, "port", port);
    putInt16(w, p, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeFindCoordinatorResponse(
  w: Writer,
  m: FindCoordinatorResponseInit,
  version: number,
): void {
  const flexible = version >= 3;
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    errorMessage = "",
    nodeId = 0,
    host = "",
    port = 0,
    coordinators = EMPTY,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
    checkSpelling(w, m, "errorMessage");
  }
  if (raw.NodeId !== undefined || raw.node_id !== undefined) checkSpelling(w, m, "nodeId");
  if (raw.Host !== undefined) checkSpelling(w, m, "host");
  if (raw.Port !== undefined) checkSpelling(w, m, "port");
  if (raw.Coordinators !== undefined) checkSpelling(w, m, "coordinators");
  if (version >= 1) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  if (version >= 4) requireDefault(w, "errorCode", errorCode === 0, "0-3");
  else writeInt16(w, "errorCode", errorCode);
  if (version >= 1 && version <= 3) writeNullableString(w, "errorMessage", errorMessage, flexible);
  if (version >= 4) requireDefault(w, "nodeId", nodeId === 0, "0-3");
  else writeInt32(w, "nodeId", nodeId);
  if (version >= 4) requireDefault(w, "host", host === "", "0-3");
  else writeString(w, "host", host, flexible);
  if (version >= 4) requireDefault(w, "port", port === 0, "0-3");
  else writeInt32(w, "port", port);
  if (version >= 4) {
    writeFindCoordinatorResponseCoordinatorList(
      w,
      coordinators,
      writeCount(w, "coordinators", coordinators, flexible),
    );
  }
  else requireDefault(w, "coordinators", isEmptyList(coordinators), "4+");
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The FindCoordinator API for clients: encodes requests and decodes responses.
 *
 * A client sends this to any broker to find the coordinator of a group or a transactional ID;
 * brokers also use it to find share coordinators (KIP-932). The coordinator is the leader of the
 * partition of an internal topic, such as `__consumer_offsets`, that the key hashes to. From
 * version 4, one request can look up many keys (KIP-699).
 *
 * Returns the node ID and address of each coordinator. COORDINATOR_NOT_AVAILABLE (15) is normal
 * while the internal topic is being created on first use or its partition has no leader, and the
 * client retries with a backoff.
 *
 * See {@linkcode FindCoordinatorRequest} and {@linkcode FindCoordinatorResponse} for the fields.
 */
export const FindCoordinator: Api<FindCoordinatorRequestInit, FindCoordinatorResponse> = {
  name: "FindCoordinator",
  key: 10,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 3,
  throttlesFrom: 2,
  requestFields: {
    key: true,
    keyType: true,
    coordinatorKeys: true,
  },
  encodeRequest: encodeFindCoordinatorRequest,
  decodeResponse: decodeFindCoordinatorResponse,
  requestWriter: [encodeFindCoordinatorRequest, 0, 6, writeFindCoordinatorRequest],
  responseReader: [decodeFindCoordinatorResponse, 0, 6, readFindCoordinatorResponse],
};

/** The FindCoordinator API for servers: decodes requests and encodes responses. */
export const FindCoordinatorServer: ServerApi<
  FindCoordinatorRequest,
  FindCoordinatorResponseInit
> = {
  name: "FindCoordinator",
  key: 10,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 3,
  decodeRequest: decodeFindCoordinatorRequest,
  encodeResponse: encodeFindCoordinatorResponse,
  responseWriter: [encodeFindCoordinatorResponse, 0, 6, writeFindCoordinatorResponse],
  requestReader: [decodeFindCoordinatorRequest, 0, 6, readFindCoordinatorRequest],
};

/** Describes FindCoordinatorRequest for `formatJson` and `parseJson`. */
export const findCoordinatorRequestShape: Shape<FindCoordinatorRequest> = {
  name: "FindCoordinatorRequest",
  minVersion: 0,
  maxVersion: 6,
  fields: [
    { name: "key", type: "string", versions: [0, 3] },
    { name: "keyType", type: "int8", versions: [1, 32767] },
    { name: "coordinatorKeys", type: "string", array: true, versions: [4, 32767] },
  ],
};

const findCoordinatorResponseCoordinatorShape: StructShape = {
  fields: [
    { name: "key", type: "string", versions: [4, 32767] },
    { name: "nodeId", type: "int32", versions: [4, 32767], entityType: "brokerId" },
    { name: "host", type: "string", versions: [4, 32767] },
    { name: "port", type: "int32", versions: [4, 32767] },
    { name: "errorCode", type: "int16", versions: [4, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [4, 32767],
      nullable: [4, 32767],
      ignorable: true,
    },
  ],
};

/** Describes FindCoordinatorResponse for `formatJson` and `parseJson`. */
export const findCoordinatorResponseShape: Shape<FindCoordinatorResponse> = {
  name: "FindCoordinatorResponse",
  minVersion: 0,
  maxVersion: 6,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [1, 32767], ignorable: true },
    { name: "errorCode", type: "int16", versions: [0, 3] },
    { name: "errorMessage", type: "string", versions: [1, 3], nullable: [1, 3], ignorable: true },
    { name: "nodeId", type: "int32", versions: [0, 3], entityType: "brokerId" },
    { name: "host", type: "string", versions: [0, 3] },
    { name: "port", type: "int32", versions: [0, 3] },
    {
      name: "coordinators",
      type: "struct",
      array: true,
      versions: [4, 32767],
      struct: findCoordinatorResponseCoordinatorShape,
    },
  ],
};
