// Generated from schemas/clients/ControlledShutdown{Request,Response}.json. Do not edit.

/**
 * The ControlledShutdown API (key 7), versions 0-3.
 *
 * In a ZooKeeper cluster, a broker sends this to the controller before it stops, if
 * `controlled.shutdown.enable` is set. The controller moves leadership to other in-sync replicas
 * and removes the broker from ISRs. Kafka 4 removed it; KRaft brokers set `wantShutDown` in
 * BrokerHeartbeat instead.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  MINUS_ONE,
  readCount,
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
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt16,
  writeInt32,
  writeInt64,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a ControlledShutdownRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeControlledShutdownRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ControlledShutdownRequest {
  return runDecode(
    "ControlledShutdownRequest",
    0,
    3,
    readControlledShutdownRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ControlledShutdownRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 3.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeControlledShutdownRequest(
  message: ControlledShutdownRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "ControlledShutdownRequest",
    0,
    3,
    writeControlledShutdownRequest,
    message,
    version,
  );
}

/** The codec of ControlledShutdownRequest, for registries and tracing. */
export const ControlledShutdownRequestCodec: MessageCodec<
  ControlledShutdownRequest,
  ControlledShutdownRequestInit
> = {
  name: "ControlledShutdownRequest",
  type: "request",
  module: "clients",
  apiKey: 7,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 3,
  decode: decodeControlledShutdownRequest,
  encode: encodeControlledShutdownRequest,
};

/**
 * In a ZooKeeper cluster, a broker sends this to the controller before it stops, if
 * `controlled.shutdown.enable` is set. The controller moves leadership to other in-sync replicas
 * and removes the broker from ISRs. Kafka 4 removed it; KRaft brokers set `wantShutDown` in
 * BrokerHeartbeat instead.
 *
 * A request with API key 7. Versions: 0-3. Flexible versions: 3+.
 */
export interface ControlledShutdownRequest {
  /**
   * The `broker.id` of the broker that is shutting down. The controller rejects a broker that it
   * does not consider alive.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from ControlledShutdownRequest.json BrokerId
   */
  brokerId: number;
  /**
   * The epoch of the sender's current registration in ZooKeeper, or -1 to skip the check. An older
   * epoch fails with STALE_BROKER_EPOCH (77), as specified in KIP-380.
   *
   * Type int64, versions 2+, default -1, ignorable.
   *
   * @generated from ControlledShutdownRequest.json BrokerEpoch
   */
  brokerEpoch: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * In a ZooKeeper cluster, a broker sends this to the controller before it stops, if
 * `controlled.shutdown.enable` is set. The controller moves leadership to other in-sync replicas
 * and removes the broker from ISRs. Kafka 4 removed it; KRaft brokers set `wantShutDown` in
 * BrokerHeartbeat instead.
 *
 * The input for encoding ControlledShutdownRequest. Omitted fields get their default value.
 */
export interface ControlledShutdownRequestInit {
  /**
   * The `broker.id` of the broker that is shutting down. The controller rejects a broker that it
   * does not consider alive.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode ControlledShutdownRequest.brokerId}.
   */
  brokerId: number;
  /**
   * The epoch of the sender's current registration in ZooKeeper, or -1 to skip the check. An older
   * epoch fails with STALE_BROKER_EPOCH (77), as specified in KIP-380.
   *
   * Type int64, versions 2+, default -1, ignorable.
   * See {@linkcode ControlledShutdownRequest.brokerEpoch}.
   */
  brokerEpoch?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readControlledShutdownRequest(r: Reader, version: number): ControlledShutdownRequest {
  const flexible = version >= 3;
  const m: ControlledShutdownRequest = {
    brokerId: readInt32(r, "brokerId"),
    brokerEpoch: version >= 2 ? readInt64(r, "brokerEpoch") : MINUS_ONE,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeControlledShutdownRequest(
  w: Writer,
  m: ControlledShutdownRequestInit,
  version: number,
): void {
  const flexible = version >= 3;
  const { brokerId, brokerEpoch = MINUS_ONE, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.BrokerEpoch !== undefined || raw.broker_epoch !== undefined) {
    checkSpelling(w, m, "brokerEpoch");
  }
  writeInt32(w, "brokerId", brokerId);
  if (version >= 2) writeInt64(w, "brokerEpoch", brokerEpoch);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a ControlledShutdownResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeControlledShutdownResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ControlledShutdownResponse {
  return runDecode(
    "ControlledShutdownResponse",
    0,
    3,
    readControlledShutdownResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ControlledShutdownResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 3.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeControlledShutdownResponse(
  message: ControlledShutdownResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "ControlledShutdownResponse",
    0,
    3,
    writeControlledShutdownResponse,
    message,
    version,
  );
}

/** The codec of ControlledShutdownResponse, for registries and tracing. */
export const ControlledShutdownResponseCodec: MessageCodec<
  ControlledShutdownResponse,
  ControlledShutdownResponseInit
> = {
  name: "ControlledShutdownResponse",
  type: "response",
  module: "clients",
  apiKey: 7,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 3,
  decode: decodeControlledShutdownResponse,
  encode: encodeControlledShutdownResponse,
};

/** A struct in ControlledShutdownResponse, versions 0-3. */
export interface ControlledShutdownResponseRemainingPartition {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from ControlledShutdownResponse.json RemainingPartition.TopicName
   */
  topicName: string;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from ControlledShutdownResponse.json RemainingPartition.PartitionIndex
   */
  partitionIndex: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ControlledShutdownResponseRemainingPartition. Omitted fields get their default value.
 */
export interface ControlledShutdownResponseRemainingPartitionInit {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode ControlledShutdownResponseRemainingPartition.topicName}.
   */
  topicName: string;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode ControlledShutdownResponseRemainingPartition.partitionIndex}.
   */
  partitionIndex: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the partitions whose leadership could not be moved. If any remain or there is an error,
 * the broker retries up to `controlled.shutdown.max.retries` times and then shuts down anyway.
 *
 * A response with API key 7. Versions: 0-3. Flexible versions: 3+.
 */
export interface ControlledShutdownResponse {
  /**
   * 0 if the request was processed, even if partitions remain. Errors include
   * STALE_CONTROLLER_EPOCH (11) if the receiver is no longer the controller, and STALE_BROKER_EPOCH
   * (77).
   *
   * Type int16, versions 0+.
   *
   * @generated from ControlledShutdownResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * The replicated partitions that the broker still leads, usually because no other replica is in
   * sync. Empty means that it can shut down.
   *
   * Type []RemainingPartition, versions 0+.
   *
   * @generated from ControlledShutdownResponse.json RemainingPartitions
   */
  remainingPartitions: readonly ControlledShutdownResponseRemainingPartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the partitions whose leadership could not be moved. If any remain or there is an error,
 * the broker retries up to `controlled.shutdown.max.retries` times and then shuts down anyway.
 *
 * The input for encoding ControlledShutdownResponse. Omitted fields get their default value.
 */
export interface ControlledShutdownResponseInit {
  /**
   * 0 if the request was processed, even if partitions remain. Errors include
   * STALE_CONTROLLER_EPOCH (11) if the receiver is no longer the controller, and STALE_BROKER_EPOCH
   * (77).
   *
   * Type int16, versions 0+.
   * See {@linkcode ControlledShutdownResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The replicated partitions that the broker still leads, usually because no other replica is in
   * sync. Empty means that it can shut down.
   *
   * Type []RemainingPartition, versions 0+.
   * See {@linkcode ControlledShutdownResponse.remainingPartitions}.
   */
  remainingPartitions: readonly ControlledShutdownResponseRemainingPartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readControlledShutdownResponseRemainingPartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly ControlledShutdownResponseRemainingPartition[] {
  const flexible = version >= 3;
  const list = allocateList<ControlledShutdownResponseRemainingPartition>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ControlledShutdownResponseRemainingPartition = {
      topicName: readString(r, "topicName", flexible, decodeCachedText),
      partitionIndex: readInt32(r, "partitionIndex"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readControlledShutdownResponse(r: Reader, version: number): ControlledShutdownResponse {
  const flexible = version >= 3;
  const m: ControlledShutdownResponse = {
    errorCode: readInt16(r, "errorCode"),
    remainingPartitions: readControlledShutdownResponseRemainingPartitionList(
      r,
      readCount(r, "remainingPartitions", flexible, 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeControlledShutdownResponseRemainingPartitionList(
  w: Writer,
  list: readonly ControlledShutdownResponseRemainingPartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 3;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, partitionIndex, unknownTaggedFields } = m;
    writeString(w, "topicName", topicName, flexible);
    writeInt32(w, "partitionIndex", partitionIndex);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeControlledShutdownResponse(
  w: Writer,
  m: ControlledShutdownResponseInit,
  version: number,
): void {
  const flexible = version >= 3;
  const { errorCode = 0, remainingPartitions, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  writeInt16(w, "errorCode", errorCode);
  writeControlledShutdownResponseRemainingPartitionList(
    w,
    remainingPartitions,
    writeCount(w, "remainingPartitions", remainingPartitions, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The ControlledShutdown API for clients: encodes requests and decodes responses.
 *
 * In a ZooKeeper cluster, a broker sends this to the controller before it stops, if
 * `controlled.shutdown.enable` is set. The controller moves leadership to other in-sync replicas
 * and removes the broker from ISRs. Kafka 4 removed it; KRaft brokers set `wantShutDown` in
 * BrokerHeartbeat instead.
 *
 * Returns the partitions whose leadership could not be moved. If any remain or there is an error,
 * the broker retries up to `controlled.shutdown.max.retries` times and then shuts down anyway.
 *
 * See {@linkcode ControlledShutdownRequest} and {@linkcode ControlledShutdownResponse} for the fields.
 */
export const ControlledShutdown: Api<ControlledShutdownRequestInit, ControlledShutdownResponse> = {
  name: "ControlledShutdown",
  key: 7,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 3,
  requestFields: {
    brokerId: true,
    brokerEpoch: true,
  },
  encodeRequest: encodeControlledShutdownRequest,
  decodeResponse: decodeControlledShutdownResponse,
  requestWriter: [encodeControlledShutdownRequest, 0, 3, writeControlledShutdownRequest],
  responseReader: [decodeControlledShutdownResponse, 0, 3, readControlledShutdownResponse],
};

/** The ControlledShutdown API for servers: decodes requests and encodes responses. */
export const ControlledShutdownServer: ServerApi<
  ControlledShutdownRequest,
  ControlledShutdownResponseInit
> = {
  name: "ControlledShutdown",
  key: 7,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 3,
  decodeRequest: decodeControlledShutdownRequest,
  encodeResponse: encodeControlledShutdownResponse,
  responseWriter: [encodeControlledShutdownResponse, 0, 3, writeControlledShutdownResponse],
  requestReader: [decodeControlledShutdownRequest, 0, 3, readControlledShutdownRequest],
};

/** Describes ControlledShutdownRequest for `formatJson` and `parseJson`. */
export const controlledShutdownRequestShape: Shape<ControlledShutdownRequest> = {
  name: "ControlledShutdownRequest",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    {
      name: "brokerId",
      type: "int32",
      versions: [0, 32767],
      entityType: "brokerId",
      required: true,
    },
    { name: "brokerEpoch", type: "int64", versions: [2, 32767], default: -1n, ignorable: true },
  ],
};

const controlledShutdownResponseRemainingPartitionShape: StructShape = {
  fields: [
    { name: "topicName", type: "string", versions: [0, 32767], entityType: "topicName" },
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
  ],
};

/** Describes ControlledShutdownResponse for `formatJson` and `parseJson`. */
export const controlledShutdownResponseShape: Shape<ControlledShutdownResponse> = {
  name: "ControlledShutdownResponse",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "remainingPartitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: controlledShutdownResponseRemainingPartitionShape,
    },
  ],
};
