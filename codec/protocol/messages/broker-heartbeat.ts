// Generated from schemas/clients/BrokerHeartbeat{Request,Response}.json. Do not edit.

/**
 * The BrokerHeartbeat API (key 63), versions 0-2.
 *
 * Keeps a broker's session alive, and requests that it be unfenced or shut down (KIP-631). A
 * registered broker sends it to the active controller every `broker.heartbeat.interval.ms`. The
 * controller fences a broker from which it has received none for `broker.session.timeout.ms`.
 *
 * @module
 */
import {
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  COMPACT,
  type DecodeOptions,
  EMPTY,
  endTag,
  type InvalidText,
  isEmptyList,
  type MessageCodec,
  MINUS_ONE,
  putBool,
  putInt16,
  putInt32,
  putInt64,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readList,
  readNullableCount,
  readTags,
  readUuid,
  requireDefault,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  startTag,
  type TaggedField,
  writeCount,
  writeList,
  writeNullableCount,
  type Writer,
  writeTagCount,
  writeTagsBefore,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a BrokerHeartbeatRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeBrokerHeartbeatRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): BrokerHeartbeatRequest {
  return runDecode(
    "BrokerHeartbeatRequest",
    0,
    2,
    readBrokerHeartbeatRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a BrokerHeartbeatRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 2.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeBrokerHeartbeatRequest(
  message: BrokerHeartbeatRequestInit,
  version: number,
): Bytes {
  return runEncode("BrokerHeartbeatRequest", 0, 2, writeBrokerHeartbeatRequest, message, version);
}

/** The codec of BrokerHeartbeatRequest, for registries and tracing. */
export const BrokerHeartbeatRequestCodec: MessageCodec<
  BrokerHeartbeatRequest,
  BrokerHeartbeatRequestInit
> = {
  name: "BrokerHeartbeatRequest",
  type: "request",
  module: "clients",
  apiKey: 63,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decode: decodeBrokerHeartbeatRequest,
  encode: encodeBrokerHeartbeatRequest,
};

/**
 * Keeps a broker's session alive, and requests that it be unfenced or shut down (KIP-631). A
 * registered broker sends it to the active controller every `broker.heartbeat.interval.ms`. The
 * controller fences a broker from which it has received none for `broker.session.timeout.ms`.
 *
 * A request with API key 63. Versions: 0-2. Flexible versions: 0+.
 */
export interface BrokerHeartbeatRequest {
  /**
   * The `node.id` under which the sender registered. If there is no such registration, the request
   * fails with STALE_BROKER_EPOCH (77).
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from BrokerHeartbeatRequest.json BrokerId
   */
  brokerId: number;
  /**
   * The epoch that the sender received when it registered. If it is not that of the current
   * registration, the request fails with STALE_BROKER_EPOCH (77).
   *
   * Type int64, versions 0+, default -1.
   *
   * @generated from BrokerHeartbeatRequest.json BrokerEpoch
   */
  brokerEpoch: bigint;
  /**
   * The offset of the last metadata record that the broker has applied. The controller does not
   * unfence the broker until this reaches the record of its registration.
   *
   * Type int64, versions 0+.
   *
   * @generated from BrokerHeartbeatRequest.json CurrentMetadataOffset
   */
  currentMetadataOffset: bigint;
  /**
   * Whether the broker wants to be kept out of service, as it does until it has finished starting.
   * False requests that it be unfenced.
   *
   * Type bool, versions 0+.
   *
   * @generated from BrokerHeartbeatRequest.json WantFence
   */
  wantFence: boolean;
  /**
   * Set to true to begin a controlled shutdown, in which the controller moves leaderships away. The
   * broker keeps sending it until `shouldShutDown` is true.
   *
   * Type bool, versions 0+.
   *
   * @generated from BrokerHeartbeatRequest.json WantShutDown
   */
  wantShutDown: boolean;
  /**
   * The IDs of the broker's log directories that have failed (KIP-858). The controller removes the
   * replicas in them from leadership and from the in-sync replicas.
   *
   * Type []uuid, versions 1+, tag 0 in 1+.
   *
   * @generated from BrokerHeartbeatRequest.json OfflineLogDirs
   */
  offlineLogDirs: readonly string[];
  /**
   * The IDs of all directories that `cordoned.log.dirs` closes to new replicas (KIP-1066). Null,
   * which a broker sends until it has caught up with the metadata, leaves the controller's list
   * unchanged.
   *
   * Type []uuid, versions 2+, nullable in 2+, tag 1 in 2+, default null.
   *
   * @generated from BrokerHeartbeatRequest.json CordonedLogDirs
   */
  cordonedLogDirs: readonly string[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Keeps a broker's session alive, and requests that it be unfenced or shut down (KIP-631). A
 * registered broker sends it to the active controller every `broker.heartbeat.interval.ms`. The
 * controller fences a broker from which it has received none for `broker.session.timeout.ms`.
 *
 * The input for encoding BrokerHeartbeatRequest. Omitted fields get their default value.
 */
export interface BrokerHeartbeatRequestInit {
  /**
   * The `node.id` under which the sender registered. If there is no such registration, the request
   * fails with STALE_BROKER_EPOCH (77).
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode BrokerHeartbeatRequest.brokerId}.
   */
  brokerId: number;
  /**
   * The epoch that the sender received when it registered. If it is not that of the current
   * registration, the request fails with STALE_BROKER_EPOCH (77).
   *
   * Type int64, versions 0+, default -1.
   * See {@linkcode BrokerHeartbeatRequest.brokerEpoch}.
   */
  brokerEpoch?: bigint | undefined;
  /**
   * The offset of the last metadata record that the broker has applied. The controller does not
   * unfence the broker until this reaches the record of its registration.
   *
   * Type int64, versions 0+.
   * See {@linkcode BrokerHeartbeatRequest.currentMetadataOffset}.
   */
  currentMetadataOffset: bigint;
  /**
   * Whether the broker wants to be kept out of service, as it does until it has finished starting.
   * False requests that it be unfenced.
   *
   * Type bool, versions 0+.
   * See {@linkcode BrokerHeartbeatRequest.wantFence}.
   */
  wantFence: boolean;
  /**
   * Set to true to begin a controlled shutdown, in which the controller moves leaderships away. The
   * broker keeps sending it until `shouldShutDown` is true.
   *
   * Type bool, versions 0+.
   * See {@linkcode BrokerHeartbeatRequest.wantShutDown}.
   */
  wantShutDown: boolean;
  /**
   * The IDs of the broker's log directories that have failed (KIP-858). The controller removes the
   * replicas in them from leadership and from the in-sync replicas.
   *
   * Type []uuid, versions 1+, tag 0 in 1+.
   * See {@linkcode BrokerHeartbeatRequest.offlineLogDirs}.
   */
  offlineLogDirs?: readonly string[] | undefined;
  /**
   * The IDs of all directories that `cordoned.log.dirs` closes to new replicas (KIP-1066). Null,
   * which a broker sends until it has caught up with the metadata, leaves the controller's list
   * unchanged.
   *
   * Type []uuid, versions 2+, nullable in 2+, tag 1 in 2+, default null.
   * See {@linkcode BrokerHeartbeatRequest.cordonedLogDirs}.
   */
  cordonedLogDirs?: readonly string[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readBrokerHeartbeatRequestTag(
  r: Reader,
  m: BrokerHeartbeatRequest,
  tag: number,
  version: number,
): boolean {
  switch (tag) {
    case 0:
      if (version <= 0) return false;
      m.offlineLogDirs = readList(r, readCount(r, "offlineLogDirs", COMPACT, 16), readUuid);
      return true;
    case 1:
      if (version <= 1) return false;
      m.cordonedLogDirs = readList(
        r,
        readNullableCount(r, "cordonedLogDirs", COMPACT, 16),
        readUuid,
      );
      return true;
  }
  return false;
}

function readBrokerHeartbeatRequest(r: Reader, version: number): BrokerHeartbeatRequest {
  const m: BrokerHeartbeatRequest = {
    brokerId: readInt32(r, "brokerId"),
    brokerEpoch: readInt64(r, "brokerEpoch"),
    currentMetadataOffset: readInt64(r, "currentMetadataOffset"),
    wantFence: readBool(r, "wantFence"),
    wantShutDown: readBool(r, "wantShutDown"),
    offlineLogDirs: EMPTY,
    cordonedLogDirs: null,
  };
  readTags(r, m, readBrokerHeartbeatRequestTag, version);
  return m;
}

function writeBrokerHeartbeatRequest(
  w: Writer,
  m: BrokerHeartbeatRequestInit,
  version: number,
): void {
  const {
    brokerId,
    brokerEpoch = MINUS_ONE,
    currentMetadataOffset,
    wantFence,
    wantShutDown,
    offlineLogDirs = EMPTY,
    cordonedLogDirs = null,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.BrokerEpoch !== undefined || raw.broker_epoch !== undefined) {
    checkSpelling(w, m, "brokerEpoch");
  }
  if (raw.OfflineLogDirs !== undefined || raw.offline_log_dirs !== undefined) {
    checkSpelling(w, m, "offlineLogDirs");
  }
  if (raw.CordonedLogDirs !== undefined || raw.cordoned_log_dirs !== undefined) {
    checkSpelling(w, m, "cordonedLogDirs");
  }
  let p = w.reserve(22);
  p = putInt32(w, p, "brokerId", brokerId);
  p = putInt64(w, p, "brokerEpoch", brokerEpoch);
  p = putInt64(w, p, "currentMetadataOffset", currentMetadataOffset);
  p = putBool(w, p, "wantFence", wantFence);
  putBool(w, p, "wantShutDown", wantShutDown);
  if (version <= 0) requireDefault(w, "offlineLogDirs", isEmptyList(offlineLogDirs), "1+");
  if (version <= 1) requireDefault(w, "cordonedLogDirs", cordonedLogDirs === null, "2+");
  const hasOfflineLogDirs = version >= 1 && !isEmptyList(offlineLogDirs);
  const hasCordonedLogDirs = version >= 2 && cordonedLogDirs !== null;
  let unknown = writeTagCount(
    w,
    unknownTaggedFields,
    (hasOfflineLogDirs ? 1 : 0) + (hasCordonedLogDirs ? 1 : 0),
  );
  if (version >= 1) unknown = writeTagsBefore(w, unknown, 0);
  if (hasOfflineLogDirs) {
    const p = startTag(w, 0);
    writeList(
      w,
      offlineLogDirs,
      writeCount(w, "offlineLogDirs", offlineLogDirs, COMPACT),
      writeUuid,
    );
    endTag(w, p);
  }
  if (version >= 2) unknown = writeTagsBefore(w, unknown, 1);
  if (hasCordonedLogDirs) {
    const p = startTag(w, 1);
    writeList(
      w,
      cordonedLogDirs,
      writeNullableCount(w, "cordonedLogDirs", cordonedLogDirs, COMPACT),
      writeUuid,
    );
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

/**
 * Decodes a BrokerHeartbeatResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeBrokerHeartbeatResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): BrokerHeartbeatResponse {
  return runDecode(
    "BrokerHeartbeatResponse",
    0,
    2,
    readBrokerHeartbeatResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a BrokerHeartbeatResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 2.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeBrokerHeartbeatResponse(
  message: BrokerHeartbeatResponseInit,
  version: number,
): Bytes {
  return runEncode("BrokerHeartbeatResponse", 0, 2, writeBrokerHeartbeatResponse, message, version);
}

/** The codec of BrokerHeartbeatResponse, for registries and tracing. */
export const BrokerHeartbeatResponseCodec: MessageCodec<
  BrokerHeartbeatResponse,
  BrokerHeartbeatResponseInit
> = {
  name: "BrokerHeartbeatResponse",
  type: "response",
  module: "clients",
  apiKey: 63,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decode: decodeBrokerHeartbeatResponse,
  encode: encodeBrokerHeartbeatResponse,
};

/**
 * Returns the broker's state as the controller has decided it. After NOT_CONTROLLER (41), the
 * broker finds the active controller and retries. STALE_BROKER_EPOCH (77) means that its
 * registration has been replaced or removed.
 *
 * A response with API key 63. Versions: 0-2. Flexible versions: 0+.
 */
export interface BrokerHeartbeatResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from BrokerHeartbeatResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 if the heartbeat was accepted. Errors include NOT_CONTROLLER (41), STALE_BROKER_EPOCH (77)
   * and CLUSTER_AUTHORIZATION_FAILED (31).
   *
   * Type int16, versions 0+.
   *
   * @generated from BrokerHeartbeatResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Whether `currentMetadataOffset` has reached the record of the broker's registration. A starting
   * broker waits for this before it recovers its logs.
   *
   * Type bool, versions 0+, default false.
   *
   * @generated from BrokerHeartbeatResponse.json IsCaughtUp
   */
  isCaughtUp: boolean;
  /**
   * Whether the broker is out of service. A fenced broker cannot lead partitions or join the
   * in-sync replicas, and Metadata does not list it.
   *
   * Type bool, versions 0+, default true.
   *
   * @generated from BrokerHeartbeatResponse.json IsFenced
   */
  isFenced: boolean;
  /**
   * Whether the controlled shutdown that the broker requested is complete, so that it leads no
   * partitions and can stop.
   *
   * Type bool, versions 0+.
   *
   * @generated from BrokerHeartbeatResponse.json ShouldShutDown
   */
  shouldShutDown: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the broker's state as the controller has decided it. After NOT_CONTROLLER (41), the
 * broker finds the active controller and retries. STALE_BROKER_EPOCH (77) means that its
 * registration has been replaced or removed.
 *
 * The input for encoding BrokerHeartbeatResponse. Omitted fields get their default value.
 */
export interface BrokerHeartbeatResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode BrokerHeartbeatResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 if the heartbeat was accepted. Errors include NOT_CONTROLLER (41), STALE_BROKER_EPOCH (77)
   * and CLUSTER_AUTHORIZATION_FAILED (31).
   *
   * Type int16, versions 0+.
   * See {@linkcode BrokerHeartbeatResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Whether `currentMetadataOffset` has reached the record of the broker's registration. A starting
   * broker waits for this before it recovers its logs.
   *
   * Type bool, versions 0+, default false.
   * See {@linkcode BrokerHeartbeatResponse.isCaughtUp}.
   */
  isCaughtUp?: boolean | undefined;
  /**
   * Whether the broker is out of service. A fenced broker cannot lead partitions or join the
   * in-sync replicas, and Metadata does not list it.
   *
   * Type bool, versions 0+, default true.
   * See {@linkcode BrokerHeartbeatResponse.isFenced}.
   */
  isFenced?: boolean | undefined;
  /**
   * Whether the controlled shutdown that the broker requested is complete, so that it leads no
   * partitions and can stop.
   *
   * Type bool, versions 0+.
   * See {@linkcode BrokerHeartbeatResponse.shouldShutDown}.
   */
  shouldShutDown: boolean;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readBrokerHeartbeatResponse(r: Reader): BrokerHeartbeatResponse {
  const m: BrokerHeartbeatResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    isCaughtUp: readBool(r, "isCaughtUp"),
    isFenced: readBool(r, "isFenced"),
    shouldShutDown: readBool(r, "shouldShutDown"),
  };
  readTags(r, m);
  return m;
}

function writeBrokerHeartbeatResponse(w: Writer, m: BrokerHeartbeatResponseInit): void {
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    isCaughtUp = false,
    isFenced = true,
    shouldShutDown,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.IsCaughtUp !== undefined || raw.is_caught_up !== undefined) {
    checkSpelling(w, m, "isCaughtUp");
  }
  if (raw.IsFenced !== undefined || raw.is_fenced !== undefined) checkSpelling(w, m, "isFenced");
  let p = w.reserve(9);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  p = putInt16(w, p, "errorCode", errorCode);
  p = putBool(w, p, "isCaughtUp", isCaughtUp);
  p = putBool(w, p, "isFenced", isFenced);
  putBool(w, p, "shouldShutDown", shouldShutDown);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The BrokerHeartbeat API for clients: encodes requests and decodes responses.
 *
 * Keeps a broker's session alive, and requests that it be unfenced or shut down (KIP-631). A
 * registered broker sends it to the active controller every `broker.heartbeat.interval.ms`. The
 * controller fences a broker from which it has received none for `broker.session.timeout.ms`.
 *
 * Returns the broker's state as the controller has decided it. After NOT_CONTROLLER (41), the
 * broker finds the active controller and retries. STALE_BROKER_EPOCH (77) means that its
 * registration has been replaced or removed.
 *
 * See {@linkcode BrokerHeartbeatRequest} and {@linkcode BrokerHeartbeatResponse} for the fields.
 */
export const BrokerHeartbeat: Api<BrokerHeartbeatRequestInit, BrokerHeartbeatResponse> = {
  name: "BrokerHeartbeat",
  key: 63,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    brokerId: true,
    brokerEpoch: true,
    currentMetadataOffset: true,
    wantFence: true,
    wantShutDown: true,
    offlineLogDirs: true,
    cordonedLogDirs: true,
  },
  encodeRequest: encodeBrokerHeartbeatRequest,
  decodeResponse: decodeBrokerHeartbeatResponse,
  requestWriter: [encodeBrokerHeartbeatRequest, 0, 2, writeBrokerHeartbeatRequest],
  responseReader: [decodeBrokerHeartbeatResponse, 0, 2, readBrokerHeartbeatResponse],
};

/** The BrokerHeartbeat API for servers: decodes requests and encodes responses. */
export const BrokerHeartbeatServer: ServerApi<
  BrokerHeartbeatRequest,
  BrokerHeartbeatResponseInit
> = {
  name: "BrokerHeartbeat",
  key: 63,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decodeRequest: decodeBrokerHeartbeatRequest,
  encodeResponse: encodeBrokerHeartbeatResponse,
  responseWriter: [encodeBrokerHeartbeatResponse, 0, 2, writeBrokerHeartbeatResponse],
  requestReader: [decodeBrokerHeartbeatRequest, 0, 2, readBrokerHeartbeatRequest],
};

/** Describes BrokerHeartbeatRequest for `formatJson` and `parseJson`. */
export const brokerHeartbeatRequestShape: Shape<BrokerHeartbeatRequest> = {
  name: "BrokerHeartbeatRequest",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    {
      name: "brokerId",
      type: "int32",
      versions: [0, 32767],
      entityType: "brokerId",
      required: true,
    },
    { name: "brokerEpoch", type: "int64", versions: [0, 32767], default: -1n },
    { name: "currentMetadataOffset", type: "int64", versions: [0, 32767], required: true },
    { name: "wantFence", type: "bool", versions: [0, 32767], required: true },
    { name: "wantShutDown", type: "bool", versions: [0, 32767], required: true },
    { name: "offlineLogDirs", type: "uuid", array: true, versions: [1, 32767], tagged: [1, 32767] },
    {
      name: "cordonedLogDirs",
      type: "uuid",
      array: true,
      versions: [2, 32767],
      nullable: [2, 32767],
      tagged: [2, 32767],
      default: null,
    },
  ],
};

/** Describes BrokerHeartbeatResponse for `formatJson` and `parseJson`. */
export const brokerHeartbeatResponseShape: Shape<BrokerHeartbeatResponse> = {
  name: "BrokerHeartbeatResponse",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "isCaughtUp", type: "bool", versions: [0, 32767] },
    { name: "isFenced", type: "bool", versions: [0, 32767], default: true },
    { name: "shouldShutDown", type: "bool", versions: [0, 32767] },
  ],
};
