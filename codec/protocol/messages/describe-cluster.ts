// Generated from schemas/clients/DescribeCluster{Request,Response}.json. Do not edit.

/**
 * The DescribeCluster API (key 60), versions 0-2.
 *
 * Reads the cluster ID and the list of brokers, without the topics that Metadata returns
 * (KIP-700). An admin client sends it to any broker or, from version 1, to a controller to list
 * the controllers (KIP-919). A broker requires no permission, but a controller requires `ALTER`
 * on the cluster.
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
  endTag,
  type InvalidText,
  type MessageCodec,
  putInt16,
  putInt32,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt8,
  readNullableString,
  readProposedString,
  readString,
  readTags,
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
  writeInt8,
  writeNullableString,
  type Writer,
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeTagsBeforeProposed,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a DescribeClusterRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeClusterRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeClusterRequest {
  return runDecode(
    "DescribeClusterRequest",
    0,
    2,
    readDescribeClusterRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeClusterRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 2.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeClusterRequest(
  message: DescribeClusterRequestInit,
  version: number,
): Bytes {
  return runEncode("DescribeClusterRequest", 0, 2, writeDescribeClusterRequest, message, version);
}

/** The codec of DescribeClusterRequest, for registries and tracing. */
export const DescribeClusterRequestCodec: MessageCodec<
  DescribeClusterRequest,
  DescribeClusterRequestInit
> = {
  name: "DescribeClusterRequest",
  type: "request",
  module: "clients",
  apiKey: 60,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decode: decodeDescribeClusterRequest,
  encode: encodeDescribeClusterRequest,
};

/**
 * Reads the cluster ID and the list of brokers, without the topics that Metadata returns
 * (KIP-700). An admin client sends it to any broker or, from version 1, to a controller to list
 * the controllers (KIP-919). A broker requires no permission, but a controller requires `ALTER`
 * on the cluster.
 *
 * A request with API key 60. Versions: 0-2. Flexible versions: 0+.
 */
export interface DescribeClusterRequest {
  /**
   * Set this to true to receive `clusterAuthorizedOperations`. Otherwise that field of the response
   * is -2147483648.
   *
   * Type bool, versions 0+.
   *
   * @generated from DescribeClusterRequest.json IncludeClusterAuthorizedOperations
   */
  includeClusterAuthorizedOperations: boolean;
  /**
   * Which nodes to list: 1 for brokers or 2 for controllers. A listener of the other kind returns
   * MISMATCHED_ENDPOINT_TYPE (114).
   *
   * Type int8, versions 1+, default 1.
   *
   * @generated from DescribeClusterRequest.json EndpointType
   */
  endpointType: number;
  /**
   * Set this to true to also list brokers that are registered but fenced, and therefore out of
   * service.
   *
   * Type bool, versions 2+.
   *
   * @generated from DescribeClusterRequest.json IncludeFencedBrokers
   */
  includeFencedBrokers: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reads the cluster ID and the list of brokers, without the topics that Metadata returns
 * (KIP-700). An admin client sends it to any broker or, from version 1, to a controller to list
 * the controllers (KIP-919). A broker requires no permission, but a controller requires `ALTER`
 * on the cluster.
 *
 * The input for encoding DescribeClusterRequest. Omitted fields get their default value.
 */
export interface DescribeClusterRequestInit {
  /**
   * Set this to true to receive `clusterAuthorizedOperations`. Otherwise that field of the response
   * is -2147483648.
   *
   * Type bool, versions 0+.
   * See {@linkcode DescribeClusterRequest.includeClusterAuthorizedOperations}. Default: false.
   */
  includeClusterAuthorizedOperations?: boolean | undefined;
  /**
   * Which nodes to list: 1 for brokers or 2 for controllers. A listener of the other kind returns
   * MISMATCHED_ENDPOINT_TYPE (114).
   *
   * Type int8, versions 1+, default 1.
   * See {@linkcode DescribeClusterRequest.endpointType}.
   */
  endpointType?: number | undefined;
  /**
   * Set this to true to also list brokers that are registered but fenced, and therefore out of
   * service.
   *
   * Type bool, versions 2+.
   * See {@linkcode DescribeClusterRequest.includeFencedBrokers}.
   */
  includeFencedBrokers?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeClusterRequest(r: Reader, version: number): DescribeClusterRequest {
  const m: DescribeClusterRequest = {
    includeClusterAuthorizedOperations: readBool(r, "includeClusterAuthorizedOperations"),
    endpointType: version >= 1 ? readInt8(r, "endpointType") : 1,
    includeFencedBrokers: version >= 2 ? readBool(r, "includeFencedBrokers") : false,
  };
  readTags(r, m);
  return m;
}

function writeDescribeClusterRequest(
  w: Writer,
  m: DescribeClusterRequestInit,
  version: number,
): void {
  const {
    includeClusterAuthorizedOperations = false,
    endpointType = 1,
    includeFencedBrokers = false,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.IncludeClusterAuthorizedOperations !== undefined || raw.include_cluster_authorized_operations !== undefined) {
    checkSpelling(w, m, "includeClusterAuthorizedOperations");
  }
  if (raw.EndpointType !== undefined || raw.endpoint_type !== undefined) {
    checkSpelling(w, m, "endpointType");
  }
  if (raw.IncludeFencedBrokers !== undefined || raw.include_fenced_brokers !== undefined) {
    checkSpelling(w, m, "includeFencedBrokers");
  }
  writeBool(w, "includeClusterAuthorizedOperations", includeClusterAuthorizedOperations);
  if (version >= 1) writeInt8(w, "endpointType", endpointType);
  else requireDefault(w, "endpointType", endpointType === 1, "1+");
  if (version >= 2) writeBool(w, "includeFencedBrokers", includeFencedBrokers);
  else requireDefault(w, "includeFencedBrokers", includeFencedBrokers === false, "2+");
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a DescribeClusterResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeClusterResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeClusterResponse {
  return runDecode(
    "DescribeClusterResponse",
    0,
    2,
    readDescribeClusterResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeClusterResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 2.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeClusterResponse(
  message: DescribeClusterResponseInit,
  version: number,
): Bytes {
  return runEncode("DescribeClusterResponse", 0, 2, writeDescribeClusterResponse, message, version);
}

/** The codec of DescribeClusterResponse, for registries and tracing. */
export const DescribeClusterResponseCodec: MessageCodec<
  DescribeClusterResponse,
  DescribeClusterResponseInit
> = {
  name: "DescribeClusterResponse",
  type: "response",
  module: "clients",
  apiKey: 60,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decode: decodeDescribeClusterResponse,
  encode: encodeDescribeClusterResponse,
};

/** A struct in DescribeClusterResponse, versions 0-2. */
export interface DescribeClusterResponseBroker {
  /**
   * The node ID of the broker, or of the controller if `endpointType` is 2.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from DescribeClusterResponse.json DescribeClusterBroker.BrokerId
   */
  brokerId: number;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeClusterResponse.json DescribeClusterBroker.Host
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeClusterResponse.json DescribeClusterBroker.Port
   */
  port: number;
  /**
   * The broker's `broker.rack` setting. It is null if that is not set, and for controllers.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from DescribeClusterResponse.json DescribeClusterBroker.Rack
   */
  rack: string | null;
  /**
   * Whether the broker is registered but out of service. Such brokers are listed only if the
   * request sets `includeFencedBrokers`.
   *
   * Type bool, versions 2+.
   *
   * @generated from DescribeClusterResponse.json DescribeClusterBroker.IsFenced
   */
  isFenced: boolean;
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
   * @generated from DescribeClusterResponse.json DescribeClusterBroker.Pod
   */
  pod: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeClusterResponseBroker. Omitted fields get their default value.
 */
export interface DescribeClusterResponseBrokerInit {
  /**
   * The node ID of the broker, or of the controller if `endpointType` is 2.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode DescribeClusterResponseBroker.brokerId}.
   */
  brokerId: number;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeClusterResponseBroker.host}.
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeClusterResponseBroker.port}.
   */
  port: number;
  /**
   * The broker's `broker.rack` setting. It is null if that is not set, and for controllers.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode DescribeClusterResponseBroker.rack}.
   */
  rack?: string | null | undefined;
  /**
   * Whether the broker is registered but out of service. Such brokers are listed only if the
   * request sets `includeFencedBrokers`.
   *
   * Type bool, versions 2+.
   * See {@linkcode DescribeClusterResponseBroker.isFenced}.
   */
  isFenced?: boolean | undefined;
  /**
   * The pod that the broker belongs to, or null if it has none. A pod is a named group of brokers,
   * such as the canaries of a rollout (KIP-1095).
   *
   * Type string, versions 0+, nullable in 0+, tag 0 in 0+, default null, ignorable.
   * See {@linkcode DescribeClusterResponseBroker.pod}.
   *
   * @experimental
   */
  pod?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the cluster ID, the nodes with their addresses, and the node to send controller
 * requests to. MISMATCHED_ENDPOINT_TYPE (114) means that the client connected to a controller
 * when it wanted brokers, or the reverse, and must use another address.
 *
 * A response with API key 60. Versions: 0-2. Flexible versions: 0+.
 */
export interface DescribeClusterResponse {
  /**
   * The delay that a quota imposes on the client, in milliseconds, or 0 for none. Kafka's Java
   * client does not wait for it in this API.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeClusterResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 on success. Errors include MISMATCHED_ENDPOINT_TYPE (114) if the listener serves the other
   * kind of node, and UNSUPPORTED_ENDPOINT_TYPE (115).
   *
   * Type int16, versions 0+.
   *
   * @generated from DescribeClusterResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * A human-readable explanation of `errorCode`, or null if there is none.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from DescribeClusterResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * Which nodes `brokers` lists: 1 for brokers or 2 for controllers. It is always 1 on an error.
   *
   * Type int8, versions 1+, default 1.
   *
   * @generated from DescribeClusterResponse.json EndpointType
   */
  endpointType: number;
  /**
   * Identifies the cluster that responded. It is empty on an error.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeClusterResponse.json ClusterId
   */
  clusterId: string;
  /**
   * The node ID of the active controller if `endpointType` is 2, and otherwise of any live broker.
   * It is -1 if no such node is known.
   *
   * Type int32, versions 0+, default -1, entity type brokerId.
   *
   * @generated from DescribeClusterResponse.json ControllerId
   */
  controllerId: number;
  /**
   * The brokers or the controllers, depending on `endpointType`, with their addresses for the
   * listener that received the request. Brokers that lack that listener are left out.
   *
   * Type []DescribeClusterBroker, versions 0+.
   *
   * @generated from DescribeClusterResponse.json Brokers
   */
  brokers: readonly DescribeClusterResponseBroker[];
  /**
   * What the client may do on the cluster, as a bit mask in which bit n is set if `AclOperation` n
   * is allowed. It is 0 without the `DESCRIBE` permission, and -2147483648 if it was not requested
   * or there is an error.
   *
   * Type int32, versions 0+, default -2147483648.
   *
   * @generated from DescribeClusterResponse.json ClusterAuthorizedOperations
   */
  clusterAuthorizedOperations: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the cluster ID, the nodes with their addresses, and the node to send controller
 * requests to. MISMATCHED_ENDPOINT_TYPE (114) means that the client connected to a controller
 * when it wanted brokers, or the reverse, and must use another address.
 *
 * The input for encoding DescribeClusterResponse. Omitted fields get their default value.
 */
export interface DescribeClusterResponseInit {
  /**
   * The delay that a quota imposes on the client, in milliseconds, or 0 for none. Kafka's Java
   * client does not wait for it in this API.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeClusterResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 on success. Errors include MISMATCHED_ENDPOINT_TYPE (114) if the listener serves the other
   * kind of node, and UNSUPPORTED_ENDPOINT_TYPE (115).
   *
   * Type int16, versions 0+.
   * See {@linkcode DescribeClusterResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * A human-readable explanation of `errorCode`, or null if there is none.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode DescribeClusterResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * Which nodes `brokers` lists: 1 for brokers or 2 for controllers. It is always 1 on an error.
   *
   * Type int8, versions 1+, default 1.
   * See {@linkcode DescribeClusterResponse.endpointType}.
   */
  endpointType?: number | undefined;
  /**
   * Identifies the cluster that responded. It is empty on an error.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeClusterResponse.clusterId}.
   */
  clusterId: string;
  /**
   * The node ID of the active controller if `endpointType` is 2, and otherwise of any live broker.
   * It is -1 if no such node is known.
   *
   * Type int32, versions 0+, default -1, entity type brokerId.
   * See {@linkcode DescribeClusterResponse.controllerId}.
   */
  controllerId?: number | undefined;
  /**
   * The brokers or the controllers, depending on `endpointType`, with their addresses for the
   * listener that received the request. Brokers that lack that listener are left out.
   *
   * Type []DescribeClusterBroker, versions 0+.
   * See {@linkcode DescribeClusterResponse.brokers}.
   */
  brokers: readonly DescribeClusterResponseBrokerInit[];
  /**
   * What the client may do on the cluster, as a bit mask in which bit n is set if `AclOperation` n
   * is allowed. It is 0 without the `DESCRIBE` permission, and -2147483648 if it was not requested
   * or there is an error.
   *
   * Type int32, versions 0+, default -2147483648.
   * See {@linkcode DescribeClusterResponse.clusterAuthorizedOperations}.
   */
  clusterAuthorizedOperations?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeClusterResponseBrokerTag(
  r: Reader,
  m: DescribeClusterResponseBroker,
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

function readDescribeClusterResponseBrokerList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeClusterResponseBroker[] {
  const list = allocateList<DescribeClusterResponseBroker>(r, n, 80);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeClusterResponseBroker = {
      brokerId: readInt32(r, "brokerId"),
      host: readString(r, "host", COMPACT, decodeCachedText),
      port: readInt32(r, "port"),
      rack: readNullableString(r, "rack", COMPACT, decodeCachedText),
      isFenced: version >= 2 ? readBool(r, "isFenced") : false,
      pod: null,
    };
    readTags(r, m, readDescribeClusterResponseBrokerTag);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeClusterResponse(r: Reader, version: number): DescribeClusterResponse {
  const m: DescribeClusterResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
    endpointType: version >= 1 ? readInt8(r, "endpointType") : 1,
    clusterId: readString(r, "clusterId", COMPACT, decodeCachedText),
    controllerId: readInt32(r, "controllerId"),
    brokers: readDescribeClusterResponseBrokerList(
      r,
      readCount(r, "brokers", COMPACT, version >= 2 ? 12 : 11),
      version,
    ),
    clusterAuthorizedOperations: readInt32(r, "clusterAuthorizedOperations"),
  };
  readTags(r, m);
  return m;
}

function writeDescribeClusterResponseBrokerList(
  w: Writer,
  list: readonly DescribeClusterResponseBrokerInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      brokerId,
      host,
      port,
      rack = null,
      isFenced = false,
      pod = null,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.Rack !== undefined) checkSpelling(w, m, "rack");
    if (raw.IsFenced !== undefined || raw.is_fenced !== undefined) checkSpelling(w, m, "isFenced");
    if (raw.Pod !== undefined) checkSpelling(w, m, "pod");
    writeInt32(w, "brokerId", brokerId);
    writeString(w, "host", host, COMPACT);
    writeInt32(w, "port", port);
    writeNullableString(w, "rack", rack, COMPACT);
    if (version >= 2) writeBool(w, "isFenced", isFenced);
    else requireDefault(w, "isFenced", isFenced === false, "2+");
    const hasPod = pod !== null;
    let unknown = writeTagCount(w, unknownTaggedFields, hasPod ? 1 : 0);
    unknown &&= writeTagsBeforeProposed(
      w,
      unknown,
      0,
      hasPod,
      readDescribeClusterResponseBrokerTag,
      version,
    );
    if (hasPod) {
      const p = startTag(w, 0);
      writeNullableString(w, "pod", pod, COMPACT);
      endTag(w, p);
    }
    writeTagsBefore(w, unknown);
    w.up();
  }
}

function writeDescribeClusterResponse(
  w: Writer,
  m: DescribeClusterResponseInit,
  version: number,
): void {
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    errorMessage = null,
    endpointType = 1,
    clusterId,
    controllerId = -1,
    brokers,
    clusterAuthorizedOperations = -2147483648,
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
  if (raw.EndpointType !== undefined || raw.endpoint_type !== undefined) {
    checkSpelling(w, m, "endpointType");
  }
  if (raw.ControllerId !== undefined || raw.controller_id !== undefined) {
    checkSpelling(w, m, "controllerId");
  }
  if (raw.ClusterAuthorizedOperations !== undefined || raw.cluster_authorized_operations !== undefined) {
    checkSpelling(w, m, "clusterAuthorizedOperations");
  }
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, COMPACT);
  if (version >= 1) writeInt8(w, "endpointType", endpointType);
  else requireDefault(w, "endpointType", endpointType === 1, "1+");
  writeString(w, "clusterId", clusterId, COMPACT);
  writeInt32(w, "controllerId", controllerId);
  writeDescribeClusterResponseBrokerList(
    w,
    brokers,
    writeCount(w, "brokers", brokers, COMPACT),
    version,
  );
  writeInt32(w, "clusterAuthorizedOperations", clusterAuthorizedOperations);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The DescribeCluster API for clients: encodes requests and decodes responses.
 *
 * Reads the cluster ID and the list of brokers, without the topics that Metadata returns
 * (KIP-700). An admin client sends it to any broker or, from version 1, to a controller to list
 * the controllers (KIP-919). A broker requires no permission, but a controller requires `ALTER`
 * on the cluster.
 *
 * Returns the cluster ID, the nodes with their addresses, and the node to send controller
 * requests to. MISMATCHED_ENDPOINT_TYPE (114) means that the client connected to a controller
 * when it wanted brokers, or the reverse, and must use another address.
 *
 * See {@linkcode DescribeClusterRequest} and {@linkcode DescribeClusterResponse} for the fields.
 */
export const DescribeCluster: Api<DescribeClusterRequestInit, DescribeClusterResponse> = {
  name: "DescribeCluster",
  key: 60,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    includeClusterAuthorizedOperations: true,
    endpointType: true,
    includeFencedBrokers: true,
  },
  encodeRequest: encodeDescribeClusterRequest,
  decodeResponse: decodeDescribeClusterResponse,
  requestWriter: [encodeDescribeClusterRequest, 0, 2, writeDescribeClusterRequest],
  responseReader: [decodeDescribeClusterResponse, 0, 2, readDescribeClusterResponse],
};

/** The DescribeCluster API for servers: decodes requests and encodes responses. */
export const DescribeClusterServer: ServerApi<
  DescribeClusterRequest,
  DescribeClusterResponseInit
> = {
  name: "DescribeCluster",
  key: 60,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decodeRequest: decodeDescribeClusterRequest,
  encodeResponse: encodeDescribeClusterResponse,
  responseWriter: [encodeDescribeClusterResponse, 0, 2, writeDescribeClusterResponse],
  requestReader: [decodeDescribeClusterRequest, 0, 2, readDescribeClusterRequest],
};

/** Describes DescribeClusterRequest for `formatJson` and `parseJson`. */
export const describeClusterRequestShape: Shape<DescribeClusterRequest> = {
  name: "DescribeClusterRequest",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "includeClusterAuthorizedOperations", type: "bool", versions: [0, 32767] },
    { name: "endpointType", type: "int8", versions: [1, 32767], default: 1 },
    { name: "includeFencedBrokers", type: "bool", versions: [2, 32767] },
  ],
};

const describeClusterResponseBrokerShape: StructShape = {
  fields: [
    { name: "brokerId", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    { name: "host", type: "string", versions: [0, 32767] },
    { name: "port", type: "int32", versions: [0, 32767] },
    { name: "rack", type: "string", versions: [0, 32767], nullable: [0, 32767], default: null },
    { name: "isFenced", type: "bool", versions: [2, 32767] },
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

/** Describes DescribeClusterResponse for `formatJson` and `parseJson`. */
export const describeClusterResponseShape: Shape<DescribeClusterResponse> = {
  name: "DescribeClusterResponse",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    { name: "endpointType", type: "int8", versions: [1, 32767], default: 1 },
    { name: "clusterId", type: "string", versions: [0, 32767] },
    {
      name: "controllerId",
      type: "int32",
      versions: [0, 32767],
      default: -1,
      entityType: "brokerId",
    },
    {
      name: "brokers",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeClusterResponseBrokerShape,
    },
    {
      name: "clusterAuthorizedOperations",
      type: "int32",
      versions: [0, 32767],
      default: -2147483648,
    },
  ],
};
