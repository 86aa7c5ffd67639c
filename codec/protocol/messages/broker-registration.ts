// Generated from schemas/clients/BrokerRegistration{Request,Response}.json. Do not edit.

/**
 * The BrokerRegistration API (key 62), versions 0-4.
 *
 * Registers a broker with a KRaft cluster, with its listeners, supported features and log
 * directories (KIP-631). A broker sends it to the active controller each time it starts. It
 * remains fenced until its BrokerHeartbeat requests show that it is ready and has caught up with
 * the metadata log.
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
  endTag,
  type InvalidText,
  type MessageCodec,
  MINUS_ONE,
  putInt16,
  putInt32,
  putInt64,
  putUint16,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readList,
  readNullableString,
  readProposedString,
  readString,
  readTags,
  readUint16,
  readUuid,
  requireDefault,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  startTag,
  type StructShape,
  type TaggedField,
  writeBool,
  writeCount,
  writeInt32,
  writeInt64,
  writeList,
  writeNullableString,
  type Writer,
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeTagsBeforeProposed,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a BrokerRegistrationRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 4.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeBrokerRegistrationRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): BrokerRegistrationRequest {
  return runDecode(
    "BrokerRegistrationRequest",
    0,
    4,
    readBrokerRegistrationRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a BrokerRegistrationRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 4.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeBrokerRegistrationRequest(
  message: BrokerRegistrationRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "BrokerRegistrationRequest",
    0,
    4,
    writeBrokerRegistrationRequest,
    message,
    version,
  );
}

/** The codec of BrokerRegistrationRequest, for registries and tracing. */
export const BrokerRegistrationRequestCodec: MessageCodec<
  BrokerRegistrationRequest,
  BrokerRegistrationRequestInit
> = {
  name: "BrokerRegistrationRequest",
  type: "request",
  module: "clients",
  apiKey: 62,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 0,
  decode: decodeBrokerRegistrationRequest,
  encode: encodeBrokerRegistrationRequest,
};

/** A struct in BrokerRegistrationRequest, versions 0-4. */
export interface BrokerRegistrationRequestListener {
  /**
   * The listener's name in the broker configuration. It is often the same as its security protocol,
   * such as `PLAINTEXT`.
   *
   * Type string, versions 0+.
   *
   * @generated from BrokerRegistrationRequest.json Listener.Name
   */
  name: string;
  /**
   * The host name or IP address from the broker's `advertised.listeners`, which Metadata returns to
   * clients of this listener.
   *
   * Type string, versions 0+.
   *
   * @generated from BrokerRegistrationRequest.json Listener.Host
   */
  host: string;
  /**
   * The TCP port from the broker's `advertised.listeners`, which can differ from the port that it
   * binds to.
   *
   * Type uint16, versions 0+.
   *
   * @generated from BrokerRegistrationRequest.json Listener.Port
   */
  port: number;
  /**
   * How connections to this listener are secured: 0 for PLAINTEXT, 1 for SSL, 2 for SASL_PLAINTEXT
   * or 3 for SASL_SSL.
   *
   * Type int16, versions 0+.
   *
   * @generated from BrokerRegistrationRequest.json Listener.SecurityProtocol
   */
  securityProtocol: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding BrokerRegistrationRequestListener. Omitted fields get their default value.
 */
export interface BrokerRegistrationRequestListenerInit {
  /**
   * The listener's name in the broker configuration. It is often the same as its security protocol,
   * such as `PLAINTEXT`.
   *
   * Type string, versions 0+.
   * See {@linkcode BrokerRegistrationRequestListener.name}.
   */
  name: string;
  /**
   * The host name or IP address from the broker's `advertised.listeners`, which Metadata returns to
   * clients of this listener.
   *
   * Type string, versions 0+.
   * See {@linkcode BrokerRegistrationRequestListener.host}.
   */
  host: string;
  /**
   * The TCP port from the broker's `advertised.listeners`, which can differ from the port that it
   * binds to.
   *
   * Type uint16, versions 0+.
   * See {@linkcode BrokerRegistrationRequestListener.port}.
   */
  port: number;
  /**
   * How connections to this listener are secured: 0 for PLAINTEXT, 1 for SSL, 2 for SASL_PLAINTEXT
   * or 3 for SASL_SSL.
   *
   * Type int16, versions 0+.
   * See {@linkcode BrokerRegistrationRequestListener.securityProtocol}.
   */
  securityProtocol: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in BrokerRegistrationRequest, versions 0-4. */
export interface BrokerRegistrationRequestFeature {
  /**
   * Identifies the feature, for example `metadata.version`.
   *
   * Type string, versions 0+.
   *
   * @generated from BrokerRegistrationRequest.json Feature.Name
   */
  name: string;
  /**
   * The lowest level of the feature that the broker can run. Kafka accepts 0 only from version 4 of
   * the request.
   *
   * Type int16, versions 0+.
   *
   * @generated from BrokerRegistrationRequest.json Feature.MinSupportedVersion
   */
  minSupportedVersion: number;
  /**
   * The highest level of the feature that the broker can run, inclusive. While the broker is
   * registered, UpdateFeatures cannot finalize a higher level.
   *
   * Type int16, versions 0+.
   *
   * @generated from BrokerRegistrationRequest.json Feature.MaxSupportedVersion
   */
  maxSupportedVersion: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding BrokerRegistrationRequestFeature. Omitted fields get their default value.
 */
export interface BrokerRegistrationRequestFeatureInit {
  /**
   * Identifies the feature, for example `metadata.version`.
   *
   * Type string, versions 0+.
   * See {@linkcode BrokerRegistrationRequestFeature.name}.
   */
  name: string;
  /**
   * The lowest level of the feature that the broker can run. Kafka accepts 0 only from version 4 of
   * the request.
   *
   * Type int16, versions 0+.
   * See {@linkcode BrokerRegistrationRequestFeature.minSupportedVersion}.
   */
  minSupportedVersion: number;
  /**
   * The highest level of the feature that the broker can run, inclusive. While the broker is
   * registered, UpdateFeatures cannot finalize a higher level.
   *
   * Type int16, versions 0+.
   * See {@linkcode BrokerRegistrationRequestFeature.maxSupportedVersion}.
   */
  maxSupportedVersion: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Registers a broker with a KRaft cluster, with its listeners, supported features and log
 * directories (KIP-631). A broker sends it to the active controller each time it starts. It
 * remains fenced until its BrokerHeartbeat requests show that it is ready and has caught up with
 * the metadata log.
 *
 * A request with API key 62. Versions: 0-4. Flexible versions: 0+.
 */
export interface BrokerRegistrationRequest {
  /**
   * The node ID to register under. If a live broker already uses it, the controller returns
   * DUPLICATE_BROKER_REGISTRATION (101).
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from BrokerRegistrationRequest.json BrokerId
   */
  brokerId: number;
  /**
   * The cluster that the broker wants to join. A controller of another cluster returns
   * INCONSISTENT_CLUSTER_ID (104).
   *
   * Type string, versions 0+.
   *
   * @generated from BrokerRegistrationRequest.json ClusterId
   */
  clusterId: string;
  /**
   * A random UUID that the broker generates each time it starts. It distinguishes two processes
   * with the same node ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from BrokerRegistrationRequest.json IncarnationId
   */
  incarnationId: string;
  /**
   * The addresses that the broker advertises, one for each listener.
   *
   * Type []Listener, versions 0+.
   *
   * @generated from BrokerRegistrationRequest.json Listeners
   */
  listeners: readonly BrokerRegistrationRequestListener[];
  /**
   * The range of levels that the broker can run for each feature. If a finalized level is outside
   * its range, the controller returns UNSUPPORTED_VERSION (35).
   *
   * Type []Feature, versions 0+.
   *
   * @generated from BrokerRegistrationRequest.json Features
   */
  features: readonly BrokerRegistrationRequestFeature[];
  /**
   * The broker's `broker.rack` setting, or null if it is not set.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from BrokerRegistrationRequest.json Rack
   */
  rack: string | null;
  /**
   * Whether the broker still runs in ZooKeeper mode and is registering as part of a migration to
   * KRaft. Kafka 4 rejects true with BROKER_ID_NOT_REGISTERED (102).
   *
   * Type bool, versions 1+, default false.
   *
   * @generated from BrokerRegistrationRequest.json IsMigratingZkBroker
   */
  isMigratingZkBroker: boolean;
  /**
   * The IDs of the broker's usable log directories. Kafka 4.4 rejects an empty list with
   * INVALID_REGISTRATION (119).
   *
   * Type []uuid, versions 2+, ignorable.
   *
   * @generated from BrokerRegistrationRequest.json LogDirs
   */
  logDirs: readonly string[];
  /**
   * The broker's epoch in its previous run, if that ended with a clean shutdown. It is -1 after a
   * crash and on the first start.
   *
   * Type int64, versions 3+, default -1, ignorable.
   *
   * @generated from BrokerRegistrationRequest.json PreviousBrokerEpoch
   */
  previousBrokerEpoch: bigint;
  /**
   * The pod that the broker belongs to, or null if it has none. A pod is a named group of brokers,
   * such as the canaries of a rollout (KIP-1095).
   *
   * Type string, versions 0+, nullable in 0+, tag 0 in 0+, default null, ignorable.
   *
   * Proposed in KIP-1095. No Kafka release up to 4.4.0 has this field.
   * If its tag holds a value of another type, that stays in `unknownTaggedFields`.
   *
   * @experimental
   * @generated from BrokerRegistrationRequest.json Pod
   */
  pod: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Registers a broker with a KRaft cluster, with its listeners, supported features and log
 * directories (KIP-631). A broker sends it to the active controller each time it starts. It
 * remains fenced until its BrokerHeartbeat requests show that it is ready and has caught up with
 * the metadata log.
 *
 * The input for encoding BrokerRegistrationRequest. Omitted fields get their default value.
 */
export interface BrokerRegistrationRequestInit {
  /**
   * The node ID to register under. If a live broker already uses it, the controller returns
   * DUPLICATE_BROKER_REGISTRATION (101).
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode BrokerRegistrationRequest.brokerId}.
   */
  brokerId: number;
  /**
   * The cluster that the broker wants to join. A controller of another cluster returns
   * INCONSISTENT_CLUSTER_ID (104).
   *
   * Type string, versions 0+.
   * See {@linkcode BrokerRegistrationRequest.clusterId}.
   */
  clusterId: string;
  /**
   * A random UUID that the broker generates each time it starts. It distinguishes two processes
   * with the same node ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode BrokerRegistrationRequest.incarnationId}.
   */
  incarnationId: string;
  /**
   * The addresses that the broker advertises, one for each listener.
   *
   * Type []Listener, versions 0+.
   * See {@linkcode BrokerRegistrationRequest.listeners}.
   */
  listeners: readonly BrokerRegistrationRequestListenerInit[];
  /**
   * The range of levels that the broker can run for each feature. If a finalized level is outside
   * its range, the controller returns UNSUPPORTED_VERSION (35).
   *
   * Type []Feature, versions 0+.
   * See {@linkcode BrokerRegistrationRequest.features}.
   */
  features: readonly BrokerRegistrationRequestFeatureInit[];
  /**
   * The broker's `broker.rack` setting, or null if it is not set.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode BrokerRegistrationRequest.rack}.
   */
  rack: string | null;
  /**
   * Whether the broker still runs in ZooKeeper mode and is registering as part of a migration to
   * KRaft. Kafka 4 rejects true with BROKER_ID_NOT_REGISTERED (102).
   *
   * Type bool, versions 1+, default false.
   * See {@linkcode BrokerRegistrationRequest.isMigratingZkBroker}.
   */
  isMigratingZkBroker?: boolean | undefined;
  /**
   * The IDs of the broker's usable log directories. Kafka 4.4 rejects an empty list with
   * INVALID_REGISTRATION (119).
   *
   * Type []uuid, versions 2+, ignorable.
   * See {@linkcode BrokerRegistrationRequest.logDirs}.
   */
  logDirs?: readonly string[] | undefined;
  /**
   * The broker's epoch in its previous run, if that ended with a clean shutdown. It is -1 after a
   * crash and on the first start.
   *
   * Type int64, versions 3+, default -1, ignorable.
   * See {@linkcode BrokerRegistrationRequest.previousBrokerEpoch}.
   */
  previousBrokerEpoch?: bigint | undefined;
  /**
   * The pod that the broker belongs to, or null if it has none. A pod is a named group of brokers,
   * such as the canaries of a rollout (KIP-1095).
   *
   * Type string, versions 0+, nullable in 0+, tag 0 in 0+, default null, ignorable.
   * See {@linkcode BrokerRegistrationRequest.pod}.
   *
   * @experimental
   */
  pod?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readBrokerRegistrationRequestListenerList(
  r: Reader,
  n: number,
): readonly BrokerRegistrationRequestListener[] {
  const list = allocateList<BrokerRegistrationRequestListener>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: BrokerRegistrationRequestListener = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      host: readString(r, "host", COMPACT, decodeCachedText),
      port: readUint16(r, "port"),
      securityProtocol: readInt16(r, "securityProtocol"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readBrokerRegistrationRequestFeatureList(
  r: Reader,
  n: number,
): readonly BrokerRegistrationRequestFeature[] {
  const list = allocateList<BrokerRegistrationRequestFeature>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: BrokerRegistrationRequestFeature = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      minSupportedVersion: readInt16(r, "minSupportedVersion"),
      maxSupportedVersion: readInt16(r, "maxSupportedVersion"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readBrokerRegistrationRequestTag(
  r: Reader,
  m: BrokerRegistrationRequest,
  tag: number,
  _version: number,
  size: number,
): boolean {
  switch (tag) {
    case 0: {
      const text = readProposedString(r, "pod", size, decodeCachedText);
      if (text === undefined) return false;
      m.pod = text;
      return true;
    }
  }
  return false;
}

function readBrokerRegistrationRequest(r: Reader, version: number): BrokerRegistrationRequest {
  const m: BrokerRegistrationRequest = {
    brokerId: readInt32(r, "brokerId"),
    clusterId: readString(r, "clusterId", COMPACT, decodeCachedText),
    incarnationId: readUuid(r, "incarnationId"),
    listeners: readBrokerRegistrationRequestListenerList(r, readCount(r, "listeners", COMPACT, 7)),
    features: readBrokerRegistrationRequestFeatureList(r, readCount(r, "features", COMPACT, 6)),
    rack: readNullableString(r, "rack", COMPACT, decodeCachedText),
    isMigratingZkBroker: version >= 1 ? readBool(r, "isMigratingZkBroker") : false,
    logDirs: version >= 2 ? readList(r, readCount(r, "logDirs", COMPACT, 16), readUuid) : EMPTY,
    previousBrokerEpoch: version >= 3 ? readInt64(r, "previousBrokerEpoch") : MINUS_ONE,
    pod: null,
  };
  readTags(r, m, readBrokerRegistrationRequestTag);
  return m;
}

function writeBrokerRegistrationRequestListenerList(
  w: Writer,
  list: readonly BrokerRegistrationRequestListenerInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, host, port, securityProtocol, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeString(w, "host", host, COMPACT);
    let p = w.reserve(4);
    p = putUint16(w, p, "port", port);
    putInt16(w, p, "securityProtocol", securityProtocol);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeBrokerRegistrationRequestFeatureList(
  w: Writer,
  list: readonly BrokerRegistrationRequestFeatureInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, minSupportedVersion, maxSupportedVersion, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    let p = w.reserve(4);
    p = putInt16(w, p, "minSupportedVersion", minSupportedVersion);
    putInt16(w, p, "maxSupportedVersion", maxSupportedVersion);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeBrokerRegistrationRequest(
  w: Writer,
  m: BrokerRegistrationRequestInit,
  version: number,
): void {
  const {
    brokerId,
    clusterId,
    incarnationId,
    listeners,
    features,
    rack,
    isMigratingZkBroker = false,
    logDirs = EMPTY,
    previousBrokerEpoch = MINUS_ONE,
    pod = null,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.IsMigratingZkBroker !== undefined || raw.is_migrating_zk_broker !== undefined) {
    checkSpelling(w, m, "isMigratingZkBroker");
  }
  if (raw.LogDirs !== undefined || raw.log_dirs !== undefined) checkSpelling(w, m, "logDirs");
  if (raw.PreviousBrokerEpoch !== undefined || raw.previous_broker_epoch !== undefined) {
    checkSpelling(w, m, "previousBrokerEpoch");
  }
  if (raw.Pod !== undefined) checkSpelling(w, m, "pod");
  writeInt32(w, "brokerId", brokerId);
  writeString(w, "clusterId", clusterId, COMPACT);
  writeUuid(w, "incarnationId", incarnationId);
  writeBrokerRegistrationRequestListenerList(
    w,
    listeners,
    writeCount(w, "listeners", listeners, COMPACT),
  );
  writeBrokerRegistrationRequestFeatureList(
    w,
    features,
    writeCount(w, "features", features, COMPACT),
  );
  writeNullableString(w, "rack", rack, COMPACT);
  if (version >= 1) writeBool(w, "isMigratingZkBroker", isMigratingZkBroker);
  else requireDefault(w, "isMigratingZkBroker", isMigratingZkBroker === false, "1+");
  if (version >= 2) writeList(w, logDirs, writeCount(w, "logDirs", logDirs, COMPACT), writeUuid);
  if (version >= 3) writeInt64(w, "previousBrokerEpoch", previousBrokerEpoch);
  const hasPod = pod !== null;
  let unknown = writeTagCount(w, unknownTaggedFields, hasPod ? 1 : 0);
  unknown &&= writeTagsBeforeProposed(
    w,
    unknown,
    0,
    hasPod,
    readBrokerRegistrationRequestTag,
    version,
  );
  if (hasPod) {
    const p = startTag(w, 0);
    writeNullableString(w, "pod", pod, COMPACT);
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

/**
 * Decodes a BrokerRegistrationResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 4.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeBrokerRegistrationResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): BrokerRegistrationResponse {
  return runDecode(
    "BrokerRegistrationResponse",
    0,
    4,
    readBrokerRegistrationResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a BrokerRegistrationResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 4.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeBrokerRegistrationResponse(
  message: BrokerRegistrationResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "BrokerRegistrationResponse",
    0,
    4,
    writeBrokerRegistrationResponse,
    message,
    version,
  );
}

/** The codec of BrokerRegistrationResponse, for registries and tracing. */
export const BrokerRegistrationResponseCodec: MessageCodec<
  BrokerRegistrationResponse,
  BrokerRegistrationResponseInit
> = {
  name: "BrokerRegistrationResponse",
  type: "response",
  module: "clients",
  apiKey: 62,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 0,
  decode: decodeBrokerRegistrationResponse,
  encode: encodeBrokerRegistrationResponse,
};

/**
 * Returns the broker epoch, which the broker includes in its later requests to the controller.
 * After an error, the broker retries until `initial.broker.registration.timeout.ms` has passed.
 * DUPLICATE_BROKER_REGISTRATION (101) is normal after a crash, until the previous session
 * expires.
 *
 * A response with API key 62. Versions: 0-4. Flexible versions: 0+.
 */
export interface BrokerRegistrationResponse {
  /**
   * The delay that a quota imposes, in milliseconds, or 0 for none. The broker must wait this long
   * before its next request.
   *
   * Type int32, versions 0+.
   *
   * @generated from BrokerRegistrationResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 if the broker was registered. Errors include NOT_CONTROLLER (41),
   * DUPLICATE_BROKER_REGISTRATION (101) and INCONSISTENT_CLUSTER_ID (104).
   *
   * Type int16, versions 0+.
   *
   * @generated from BrokerRegistrationResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * The epoch of the new registration, or -1 on an error. In KRaft, it is the offset of the
   * registration's record in the metadata log.
   *
   * Type int64, versions 0+, default -1.
   *
   * @generated from BrokerRegistrationResponse.json BrokerEpoch
   */
  brokerEpoch: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the broker epoch, which the broker includes in its later requests to the controller.
 * After an error, the broker retries until `initial.broker.registration.timeout.ms` has passed.
 * DUPLICATE_BROKER_REGISTRATION (101) is normal after a crash, until the previous session
 * expires.
 *
 * The input for encoding BrokerRegistrationResponse. Omitted fields get their default value.
 */
export interface BrokerRegistrationResponseInit {
  /**
   * The delay that a quota imposes, in milliseconds, or 0 for none. The broker must wait this long
   * before its next request.
   *
   * Type int32, versions 0+.
   * See {@linkcode BrokerRegistrationResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 if the broker was registered. Errors include NOT_CONTROLLER (41),
   * DUPLICATE_BROKER_REGISTRATION (101) and INCONSISTENT_CLUSTER_ID (104).
   *
   * Type int16, versions 0+.
   * See {@linkcode BrokerRegistrationResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The epoch of the new registration, or -1 on an error. In KRaft, it is the offset of the
   * registration's record in the metadata log.
   *
   * Type int64, versions 0+, default -1.
   * See {@linkcode BrokerRegistrationResponse.brokerEpoch}.
   */
  brokerEpoch?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readBrokerRegistrationResponse(r: Reader): BrokerRegistrationResponse {
  const m: BrokerRegistrationResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    brokerEpoch: readInt64(r, "brokerEpoch"),
  };
  readTags(r, m);
  return m;
}

function writeBrokerRegistrationResponse(w: Writer, m: BrokerRegistrationResponseInit): void {
  const { throttleTimeMs = 0, errorCode = 0, brokerEpoch = MINUS_ONE, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.BrokerEpoch !== undefined || raw.broker_epoch !== undefined) {
    checkSpelling(w, m, "brokerEpoch");
  }
  let p = w.reserve(14);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  p = putInt16(w, p, "errorCode", errorCode);
  putInt64(w, p, "brokerEpoch", brokerEpoch);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The BrokerRegistration API for clients: encodes requests and decodes responses.
 *
 * Registers a broker with a KRaft cluster, with its listeners, supported features and log
 * directories (KIP-631). A broker sends it to the active controller each time it starts. It
 * remains fenced until its BrokerHeartbeat requests show that it is ready and has caught up with
 * the metadata log.
 *
 * Returns the broker epoch, which the broker includes in its later requests to the controller.
 * After an error, the broker retries until `initial.broker.registration.timeout.ms` has passed.
 * DUPLICATE_BROKER_REGISTRATION (101) is normal after a crash, until the previous session
 * expires.
 *
 * See {@linkcode BrokerRegistrationRequest} and {@linkcode BrokerRegistrationResponse} for the fields.
 */
export const BrokerRegistration: Api<BrokerRegistrationRequestInit, BrokerRegistrationResponse> = {
  name: "BrokerRegistration",
  key: 62,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    brokerId: true,
    clusterId: true,
    incarnationId: true,
    listeners: [{
      name: true,
      host: true,
      port: true,
      securityProtocol: true,
    }],
    features: [{
      name: true,
      minSupportedVersion: true,
      maxSupportedVersion: true,
    }],
    rack: true,
    isMigratingZkBroker: true,
    logDirs: true,
    previousBrokerEpoch: true,
    pod: true,
  },
  encodeRequest: encodeBrokerRegistrationRequest,
  decodeResponse: decodeBrokerRegistrationResponse,
  requestWriter: [encodeBrokerRegistrationRequest, 0, 4, writeBrokerRegistrationRequest],
  responseReader: [decodeBrokerRegistrationResponse, 0, 4, readBrokerRegistrationResponse],
};

/** The BrokerRegistration API for servers: decodes requests and encodes responses. */
export const BrokerRegistrationServer: ServerApi<
  BrokerRegistrationRequest,
  BrokerRegistrationResponseInit
> = {
  name: "BrokerRegistration",
  key: 62,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 0,
  decodeRequest: decodeBrokerRegistrationRequest,
  encodeResponse: encodeBrokerRegistrationResponse,
  responseWriter: [encodeBrokerRegistrationResponse, 0, 4, writeBrokerRegistrationResponse],
  requestReader: [decodeBrokerRegistrationRequest, 0, 4, readBrokerRegistrationRequest],
};

const brokerRegistrationRequestListenerShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], required: true },
    { name: "host", type: "string", versions: [0, 32767], required: true },
    { name: "port", type: "uint16", versions: [0, 32767], required: true },
    { name: "securityProtocol", type: "int16", versions: [0, 32767], required: true },
  ],
};

const brokerRegistrationRequestFeatureShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], required: true },
    { name: "minSupportedVersion", type: "int16", versions: [0, 32767], required: true },
    { name: "maxSupportedVersion", type: "int16", versions: [0, 32767], required: true },
  ],
};

/** Describes BrokerRegistrationRequest for `formatJson` and `parseJson`. */
export const brokerRegistrationRequestShape: Shape<BrokerRegistrationRequest> = {
  name: "BrokerRegistrationRequest",
  minVersion: 0,
  maxVersion: 4,
  fields: [
    {
      name: "brokerId",
      type: "int32",
      versions: [0, 32767],
      entityType: "brokerId",
      required: true,
    },
    { name: "clusterId", type: "string", versions: [0, 32767], required: true },
    { name: "incarnationId", type: "uuid", versions: [0, 32767], required: true },
    {
      name: "listeners",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: brokerRegistrationRequestListenerShape,
      required: true,
    },
    {
      name: "features",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: brokerRegistrationRequestFeatureShape,
      required: true,
    },
    { name: "rack", type: "string", versions: [0, 32767], nullable: [0, 32767], required: true },
    { name: "isMigratingZkBroker", type: "bool", versions: [1, 32767] },
    { name: "logDirs", type: "uuid", array: true, versions: [2, 32767], ignorable: true },
    {
      name: "previousBrokerEpoch",
      type: "int64",
      versions: [3, 32767],
      default: -1n,
      ignorable: true,
    },
    {
      name: "pod",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      tagged: [0, 32767],
      default: null,
      ignorable: true,
    },
  ],
};

/** Describes BrokerRegistrationResponse for `formatJson` and `parseJson`. */
export const brokerRegistrationResponseShape: Shape<BrokerRegistrationResponse> = {
  name: "BrokerRegistrationResponse",
  minVersion: 0,
  maxVersion: 4,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "brokerEpoch", type: "int64", versions: [0, 32767], default: -1n },
  ],
};
