// Generated from schemas/clients/ControllerRegistration{Request,Response}.json. Do not edit.

/**
 * The ControllerRegistration API (key 70), versions 0.
 *
 * A KRaft controller sends this to the active controller after it starts, to record its endpoints
 * and supported features in the metadata log (KIP-919). The registrations let admin clients
 * discover the controllers, and let the active controller check that all of them support a
 * feature upgrade. It requires `CLUSTER_ACTION` on the cluster.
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
  putBool,
  putInt16,
  putInt32,
  putUint16,
  putUuid,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readNullableString,
  readString,
  readTags,
  readUint16,
  readUuid,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a ControllerRegistrationRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeControllerRegistrationRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ControllerRegistrationRequest {
  return runDecode(
    "ControllerRegistrationRequest",
    0,
    0,
    readControllerRegistrationRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ControllerRegistrationRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeControllerRegistrationRequest(
  message: ControllerRegistrationRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "ControllerRegistrationRequest",
    0,
    0,
    writeControllerRegistrationRequest,
    message,
    version,
  );
}

/** The codec of ControllerRegistrationRequest, for registries and tracing. */
export const ControllerRegistrationRequestCodec: MessageCodec<
  ControllerRegistrationRequest,
  ControllerRegistrationRequestInit
> = {
  name: "ControllerRegistrationRequest",
  type: "request",
  module: "clients",
  apiKey: 70,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeControllerRegistrationRequest,
  encode: encodeControllerRegistrationRequest,
};

/** A struct in ControllerRegistrationRequest, versions 0. */
export interface ControllerRegistrationRequestListener {
  /**
   * The name of the listener in `controller.listener.names`, such as `CONTROLLER`.
   *
   * Type string, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json Listener.Name
   */
  name: string;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json Listener.Host
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type uint16, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json Listener.Port
   */
  port: number;
  /**
   * How connections to this listener are secured: 0 for PLAINTEXT, 1 for SSL, 2 for SASL_PLAINTEXT
   * and 3 for SASL_SSL.
   *
   * Type int16, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json Listener.SecurityProtocol
   */
  securityProtocol: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ControllerRegistrationRequestListener. Omitted fields get their default value.
 */
export interface ControllerRegistrationRequestListenerInit {
  /**
   * The name of the listener in `controller.listener.names`, such as `CONTROLLER`.
   *
   * Type string, versions 0+.
   * See {@linkcode ControllerRegistrationRequestListener.name}.
   */
  name: string;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 0+.
   * See {@linkcode ControllerRegistrationRequestListener.host}.
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type uint16, versions 0+.
   * See {@linkcode ControllerRegistrationRequestListener.port}.
   */
  port: number;
  /**
   * How connections to this listener are secured: 0 for PLAINTEXT, 1 for SSL, 2 for SASL_PLAINTEXT
   * and 3 for SASL_SSL.
   *
   * Type int16, versions 0+.
   * See {@linkcode ControllerRegistrationRequestListener.securityProtocol}.
   */
  securityProtocol: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ControllerRegistrationRequest, versions 0. */
export interface ControllerRegistrationRequestFeature {
  /**
   * The feature to which the range applies, such as `metadata.version` or `kraft.version`.
   *
   * Type string, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json Feature.Name
   */
  name: string;
  /**
   * The lowest level of the feature that this controller can run, inclusive. 0 means that it can
   * also run with the feature disabled.
   *
   * Type int16, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json Feature.MinSupportedVersion
   */
  minSupportedVersion: number;
  /**
   * The highest level of the feature that this controller can run, inclusive. While the controller
   * is registered, UpdateFeatures cannot finalize a higher level.
   *
   * Type int16, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json Feature.MaxSupportedVersion
   */
  maxSupportedVersion: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ControllerRegistrationRequestFeature. Omitted fields get their default value.
 */
export interface ControllerRegistrationRequestFeatureInit {
  /**
   * The feature to which the range applies, such as `metadata.version` or `kraft.version`.
   *
   * Type string, versions 0+.
   * See {@linkcode ControllerRegistrationRequestFeature.name}.
   */
  name: string;
  /**
   * The lowest level of the feature that this controller can run, inclusive. 0 means that it can
   * also run with the feature disabled.
   *
   * Type int16, versions 0+.
   * See {@linkcode ControllerRegistrationRequestFeature.minSupportedVersion}.
   */
  minSupportedVersion: number;
  /**
   * The highest level of the feature that this controller can run, inclusive. While the controller
   * is registered, UpdateFeatures cannot finalize a higher level.
   *
   * Type int16, versions 0+.
   * See {@linkcode ControllerRegistrationRequestFeature.maxSupportedVersion}.
   */
  maxSupportedVersion: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A KRaft controller sends this to the active controller after it starts, to record its endpoints
 * and supported features in the metadata log (KIP-919). The registrations let admin clients
 * discover the controllers, and let the active controller check that all of them support a
 * feature upgrade. It requires `CLUSTER_ACTION` on the cluster.
 *
 * A request with API key 70. Versions: 0. Flexible versions: 0+.
 */
export interface ControllerRegistrationRequest {
  /**
   * The `node.id` config of the controller that registers. The request replaces any earlier
   * registration with this ID.
   *
   * Type int32, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json ControllerId
   */
  controllerId: number;
  /**
   * A random UUID that the controller generates each time it starts, by which it recognizes whether
   * the registration in the log belongs to its current run.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json IncarnationId
   */
  incarnationId: string;
  /**
   * Whether the controller is configured to migrate metadata from ZooKeeper, with
   * `zookeeper.metadata.migration.enable` (KIP-866). Kafka 4 always sends false and ignores the
   * value.
   *
   * Type bool, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json ZkMigrationReady
   */
  zkMigrationReady: boolean;
  /**
   * The endpoints at which the controller can be reached, one for each controller listener.
   * DescribeCluster returns them to clients that use `bootstrap.controllers`.
   *
   * Type []Listener, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json Listeners
   */
  listeners: readonly ControllerRegistrationRequestListener[];
  /**
   * The range of levels that the controller's software supports for each feature. The active
   * controller rejects an UpdateFeatures request for a level outside this range.
   *
   * Type []Feature, versions 0+.
   *
   * @generated from ControllerRegistrationRequest.json Features
   */
  features: readonly ControllerRegistrationRequestFeature[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A KRaft controller sends this to the active controller after it starts, to record its endpoints
 * and supported features in the metadata log (KIP-919). The registrations let admin clients
 * discover the controllers, and let the active controller check that all of them support a
 * feature upgrade. It requires `CLUSTER_ACTION` on the cluster.
 *
 * The input for encoding ControllerRegistrationRequest. Omitted fields get their default value.
 */
export interface ControllerRegistrationRequestInit {
  /**
   * The `node.id` config of the controller that registers. The request replaces any earlier
   * registration with this ID.
   *
   * Type int32, versions 0+.
   * See {@linkcode ControllerRegistrationRequest.controllerId}.
   */
  controllerId: number;
  /**
   * A random UUID that the controller generates each time it starts, by which it recognizes whether
   * the registration in the log belongs to its current run.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ControllerRegistrationRequest.incarnationId}.
   */
  incarnationId: string;
  /**
   * Whether the controller is configured to migrate metadata from ZooKeeper, with
   * `zookeeper.metadata.migration.enable` (KIP-866). Kafka 4 always sends false and ignores the
   * value.
   *
   * Type bool, versions 0+.
   * See {@linkcode ControllerRegistrationRequest.zkMigrationReady}.
   */
  zkMigrationReady: boolean;
  /**
   * The endpoints at which the controller can be reached, one for each controller listener.
   * DescribeCluster returns them to clients that use `bootstrap.controllers`.
   *
   * Type []Listener, versions 0+.
   * See {@linkcode ControllerRegistrationRequest.listeners}.
   */
  listeners: readonly ControllerRegistrationRequestListenerInit[];
  /**
   * The range of levels that the controller's software supports for each feature. The active
   * controller rejects an UpdateFeatures request for a level outside this range.
   *
   * Type []Feature, versions 0+.
   * See {@linkcode ControllerRegistrationRequest.features}.
   */
  features: readonly ControllerRegistrationRequestFeatureInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readControllerRegistrationRequestListenerList(
  r: Reader,
  n: number,
): readonly ControllerRegistrationRequestListener[] {
  const list = allocateList<ControllerRegistrationRequestListener>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ControllerRegistrationRequestListener = {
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

function readControllerRegistrationRequestFeatureList(
  r: Reader,
  n: number,
): readonly ControllerRegistrationRequestFeature[] {
  const list = allocateList<ControllerRegistrationRequestFeature>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ControllerRegistrationRequestFeature = {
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

function readControllerRegistrationRequest(r: Reader): ControllerRegistrationRequest {
  const m: ControllerRegistrationRequest = {
    controllerId: readInt32(r, "controllerId"),
    incarnationId: readUuid(r, "incarnationId"),
    zkMigrationReady: readBool(r, "zkMigrationReady"),
    listeners: readControllerRegistrationRequestListenerList(
      r,
      readCount(r, "listeners", COMPACT, 7),
    ),
    features: readControllerRegistrationRequestFeatureList(r, readCount(r, "features", COMPACT, 6)),
  };
  readTags(r, m);
  return m;
}

function writeControllerRegistrationRequestListenerList(
  w: Writer,
  list: readonly ControllerRegistrationRequestListenerInit[] | null,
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

function writeControllerRegistrationRequestFeatureList(
  w: Writer,
  list: readonly ControllerRegistrationRequestFeatureInit[] | null,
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

function writeControllerRegistrationRequest(w: Writer, m: ControllerRegistrationRequestInit): void {
  const {
    controllerId,
    incarnationId,
    zkMigrationReady,
    listeners,
    features,
    unknownTaggedFields,
  } = m;
  let p = w.reserve(21);
  p = putInt32(w, p, "controllerId", controllerId);
  p = putUuid(w, p, "incarnationId", incarnationId);
  putBool(w, p, "zkMigrationReady", zkMigrationReady);
  writeControllerRegistrationRequestListenerList(
    w,
    listeners,
    writeCount(w, "listeners", listeners, COMPACT),
  );
  writeControllerRegistrationRequestFeatureList(
    w,
    features,
    writeCount(w, "features", features, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a ControllerRegistrationResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeControllerRegistrationResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ControllerRegistrationResponse {
  return runDecode(
    "ControllerRegistrationResponse",
    0,
    0,
    readControllerRegistrationResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ControllerRegistrationResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeControllerRegistrationResponse(
  message: ControllerRegistrationResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "ControllerRegistrationResponse",
    0,
    0,
    writeControllerRegistrationResponse,
    message,
    version,
  );
}

/** The codec of ControllerRegistrationResponse, for registries and tracing. */
export const ControllerRegistrationResponseCodec: MessageCodec<
  ControllerRegistrationResponse,
  ControllerRegistrationResponseInit
> = {
  name: "ControllerRegistrationResponse",
  type: "response",
  module: "clients",
  apiKey: 70,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeControllerRegistrationResponse,
  encode: encodeControllerRegistrationResponse,
};

/**
 * Reports whether the registration was written to the metadata log. After an error, such as
 * NOT_CONTROLLER (41), the controller retries with backoff.
 *
 * A response with API key 70. Versions: 0. Flexible versions: 0+.
 */
export interface ControllerRegistrationResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from ControllerRegistrationResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 if the controller was registered. Errors include CLUSTER_AUTHORIZATION_FAILED (31),
   * NOT_CONTROLLER (41), and UNSUPPORTED_VERSION (35) if `metadata.version` is older than 3.7.
   *
   * Type int16, versions 0+.
   *
   * @generated from ControllerRegistrationResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from ControllerRegistrationResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reports whether the registration was written to the metadata log. After an error, such as
 * NOT_CONTROLLER (41), the controller retries with backoff.
 *
 * The input for encoding ControllerRegistrationResponse. Omitted fields get their default value.
 */
export interface ControllerRegistrationResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode ControllerRegistrationResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 if the controller was registered. Errors include CLUSTER_AUTHORIZATION_FAILED (31),
   * NOT_CONTROLLER (41), and UNSUPPORTED_VERSION (35) if `metadata.version` is older than 3.7.
   *
   * Type int16, versions 0+.
   * See {@linkcode ControllerRegistrationResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode ControllerRegistrationResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readControllerRegistrationResponse(r: Reader): ControllerRegistrationResponse {
  const m: ControllerRegistrationResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
  };
  readTags(r, m);
  return m;
}

function writeControllerRegistrationResponse(
  w: Writer,
  m: ControllerRegistrationResponseInit,
): void {
  const { throttleTimeMs = 0, errorCode = 0, errorMessage = "", unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
    checkSpelling(w, m, "errorMessage");
  }
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, COMPACT);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The ControllerRegistration API for clients: encodes requests and decodes responses.
 *
 * A KRaft controller sends this to the active controller after it starts, to record its endpoints
 * and supported features in the metadata log (KIP-919). The registrations let admin clients
 * discover the controllers, and let the active controller check that all of them support a
 * feature upgrade. It requires `CLUSTER_ACTION` on the cluster.
 *
 * Reports whether the registration was written to the metadata log. After an error, such as
 * NOT_CONTROLLER (41), the controller retries with backoff.
 *
 * See {@linkcode ControllerRegistrationRequest} and {@linkcode ControllerRegistrationResponse} for the fields.
 */
export const ControllerRegistration: Api<
  ControllerRegistrationRequestInit,
  ControllerRegistrationResponse
> = {
  name: "ControllerRegistration",
  key: 70,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    controllerId: true,
    incarnationId: true,
    zkMigrationReady: true,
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
  },
  encodeRequest: encodeControllerRegistrationRequest,
  decodeResponse: decodeControllerRegistrationResponse,
  requestWriter: [encodeControllerRegistrationRequest, 0, 0, writeControllerRegistrationRequest],
  responseReader: [decodeControllerRegistrationResponse, 0, 0, readControllerRegistrationResponse],
};

/** The ControllerRegistration API for servers: decodes requests and encodes responses. */
export const ControllerRegistrationServer: ServerApi<
  ControllerRegistrationRequest,
  ControllerRegistrationResponseInit
> = {
  name: "ControllerRegistration",
  key: 70,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeControllerRegistrationRequest,
  encodeResponse: encodeControllerRegistrationResponse,
  responseWriter: [encodeControllerRegistrationResponse, 0, 0, writeControllerRegistrationResponse],
  requestReader: [decodeControllerRegistrationRequest, 0, 0, readControllerRegistrationRequest],
};

const controllerRegistrationRequestListenerShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], required: true },
    { name: "host", type: "string", versions: [0, 32767], required: true },
    { name: "port", type: "uint16", versions: [0, 32767], required: true },
    { name: "securityProtocol", type: "int16", versions: [0, 32767], required: true },
  ],
};

const controllerRegistrationRequestFeatureShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], required: true },
    { name: "minSupportedVersion", type: "int16", versions: [0, 32767], required: true },
    { name: "maxSupportedVersion", type: "int16", versions: [0, 32767], required: true },
  ],
};

/** Describes ControllerRegistrationRequest for `formatJson` and `parseJson`. */
export const controllerRegistrationRequestShape: Shape<ControllerRegistrationRequest> = {
  name: "ControllerRegistrationRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "controllerId", type: "int32", versions: [0, 32767], required: true },
    { name: "incarnationId", type: "uuid", versions: [0, 32767], required: true },
    { name: "zkMigrationReady", type: "bool", versions: [0, 32767], required: true },
    {
      name: "listeners",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: controllerRegistrationRequestListenerShape,
      required: true,
    },
    {
      name: "features",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: controllerRegistrationRequestFeatureShape,
      required: true,
    },
  ],
};

/** Describes ControllerRegistrationResponse for `formatJson` and `parseJson`. */
export const controllerRegistrationResponseShape: Shape<ControllerRegistrationResponse> = {
  name: "ControllerRegistrationResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
  ],
};
