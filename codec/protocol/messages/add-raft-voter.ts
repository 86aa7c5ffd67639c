// Generated from schemas/clients/AddRaftVoter{Request,Response}.json. Do not edit.

/**
 * The AddRaftVoter API (key 80), versions 0-1.
 *
 * An admin client sends this to add a controller to the voters of the KRaft quorum (KIP-853), and
 * so does a controller that joins automatically. The quorum leader handles it, and a broker
 * forwards it there. The new controller must be running and caught up as an observer, and
 * `kraft.version` must be at least 1. It requires `ALTER` on the cluster.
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
  putInt16,
  putInt32,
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
  requireDefault,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeBool,
  writeCount,
  writeNullableString,
  type Writer,
  writeString,
  writeUint16,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an AddRaftVoterRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAddRaftVoterRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AddRaftVoterRequest {
  return runDecode("AddRaftVoterRequest", 0, 1, readAddRaftVoterRequest, body, version, options);
}

/**
 * Encodes an AddRaftVoterRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 1.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAddRaftVoterRequest(
  message: AddRaftVoterRequestInit,
  version: number,
): Bytes {
  return runEncode("AddRaftVoterRequest", 0, 1, writeAddRaftVoterRequest, message, version);
}

/** The codec of AddRaftVoterRequest, for registries and tracing. */
export const AddRaftVoterRequestCodec: MessageCodec<
  AddRaftVoterRequest,
  AddRaftVoterRequestInit
> = {
  name: "AddRaftVoterRequest",
  type: "request",
  module: "clients",
  apiKey: 80,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeAddRaftVoterRequest,
  encode: encodeAddRaftVoterRequest,
};

/** A struct in AddRaftVoterRequest, versions 0-1. */
export interface AddRaftVoterRequestListener {
  /**
   * The name of the listener in `controller.listener.names`, such as `CONTROLLER`.
   *
   * Type string, versions 0+.
   *
   * @generated from AddRaftVoterRequest.json Listener.Name
   */
  name: string;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 0+.
   *
   * @generated from AddRaftVoterRequest.json Listener.Host
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type uint16, versions 0+.
   *
   * @generated from AddRaftVoterRequest.json Listener.Port
   */
  port: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AddRaftVoterRequestListener. Omitted fields get their default value.
 */
export interface AddRaftVoterRequestListenerInit {
  /**
   * The name of the listener in `controller.listener.names`, such as `CONTROLLER`.
   *
   * Type string, versions 0+.
   * See {@linkcode AddRaftVoterRequestListener.name}.
   */
  name: string;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 0+.
   * See {@linkcode AddRaftVoterRequestListener.host}.
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type uint16, versions 0+.
   * See {@linkcode AddRaftVoterRequestListener.port}.
   */
  port: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * An admin client sends this to add a controller to the voters of the KRaft quorum (KIP-853), and
 * so does a controller that joins automatically. The quorum leader handles it, and a broker
 * forwards it there. The new controller must be running and caught up as an observer, and
 * `kraft.version` must be at least 1. It requires `ALTER` on the cluster.
 *
 * A request with API key 80. Versions: 0-1. Flexible versions: 0+.
 */
export interface AddRaftVoterRequest {
  /**
   * Guards against reaching the wrong cluster: a different ID fails with INCONSISTENT_CLUSTER_ID
   * (104). Null skips the check.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from AddRaftVoterRequest.json ClusterId
   */
  clusterId: string | null;
  /**
   * How long the sender allows for the change, in milliseconds. Kafka's quorum leader does not read
   * it, and applies its own request timeout instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from AddRaftVoterRequest.json TimeoutMs
   */
  timeoutMs: number;
  /**
   * The `node.id` config of the controller to add. If a voter already has this ID, even with
   * another directory ID, the request fails with DUPLICATE_VOTER (126).
   *
   * Type int32, versions 0+.
   *
   * @generated from AddRaftVoterRequest.json VoterId
   */
  voterId: number;
  /**
   * The `directory.id` in the `meta.properties` file of the new controller's metadata log
   * directory. The zero UUID fails with INVALID_REQUEST (42).
   *
   * Type uuid, versions 0+.
   *
   * @generated from AddRaftVoterRequest.json VoterDirectoryId
   */
  voterDirectoryId: string;
  /**
   * The endpoints at which other nodes can reach the new voter. They must include the listener that
   * is first in the leader's `controller.listener.names`, or the request fails with INVALID_REQUEST
   * (42).
   *
   * Type []Listener, versions 0+.
   *
   * @generated from AddRaftVoterRequest.json Listeners
   */
  listeners: readonly AddRaftVoterRequestListener[];
  /**
   * If true, the leader responds when the new voter set is committed. If false, it responds once
   * the change is in its own log, which a controller that joins automatically needs so that it can
   * resume fetching.
   *
   * Type bool, versions 1+, default true.
   *
   * @generated from AddRaftVoterRequest.json AckWhenCommitted
   */
  ackWhenCommitted: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * An admin client sends this to add a controller to the voters of the KRaft quorum (KIP-853), and
 * so does a controller that joins automatically. The quorum leader handles it, and a broker
 * forwards it there. The new controller must be running and caught up as an observer, and
 * `kraft.version` must be at least 1. It requires `ALTER` on the cluster.
 *
 * The input for encoding AddRaftVoterRequest. Omitted fields get their default value.
 */
export interface AddRaftVoterRequestInit {
  /**
   * Guards against reaching the wrong cluster: a different ID fails with INCONSISTENT_CLUSTER_ID
   * (104). Null skips the check.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode AddRaftVoterRequest.clusterId}.
   */
  clusterId: string | null;
  /**
   * How long the sender allows for the change, in milliseconds. Kafka's quorum leader does not read
   * it, and applies its own request timeout instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode AddRaftVoterRequest.timeoutMs}.
   */
  timeoutMs: number;
  /**
   * The `node.id` config of the controller to add. If a voter already has this ID, even with
   * another directory ID, the request fails with DUPLICATE_VOTER (126).
   *
   * Type int32, versions 0+.
   * See {@linkcode AddRaftVoterRequest.voterId}.
   */
  voterId: number;
  /**
   * The `directory.id` in the `meta.properties` file of the new controller's metadata log
   * directory. The zero UUID fails with INVALID_REQUEST (42).
   *
   * Type uuid, versions 0+.
   * See {@linkcode AddRaftVoterRequest.voterDirectoryId}.
   */
  voterDirectoryId: string;
  /**
   * The endpoints at which other nodes can reach the new voter. They must include the listener that
   * is first in the leader's `controller.listener.names`, or the request fails with INVALID_REQUEST
   * (42).
   *
   * Type []Listener, versions 0+.
   * See {@linkcode AddRaftVoterRequest.listeners}.
   */
  listeners: readonly AddRaftVoterRequestListenerInit[];
  /**
   * If true, the leader responds when the new voter set is committed. If false, it responds once
   * the change is in its own log, which a controller that joins automatically needs so that it can
   * resume fetching.
   *
   * Type bool, versions 1+, default true.
   * See {@linkcode AddRaftVoterRequest.ackWhenCommitted}.
   */
  ackWhenCommitted?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAddRaftVoterRequestListenerList(
  r: Reader,
  n: number,
): readonly AddRaftVoterRequestListener[] {
  const list = allocateList<AddRaftVoterRequestListener>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AddRaftVoterRequestListener = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      host: readString(r, "host", COMPACT, decodeCachedText),
      port: readUint16(r, "port"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAddRaftVoterRequest(r: Reader, version: number): AddRaftVoterRequest {
  const m: AddRaftVoterRequest = {
    clusterId: readNullableString(r, "clusterId", COMPACT, decodeCachedText),
    timeoutMs: readInt32(r, "timeoutMs"),
    voterId: readInt32(r, "voterId"),
    voterDirectoryId: readUuid(r, "voterDirectoryId"),
    listeners: readAddRaftVoterRequestListenerList(r, readCount(r, "listeners", COMPACT, 5)),
    ackWhenCommitted: version >= 1 ? readBool(r, "ackWhenCommitted") : true,
  };
  readTags(r, m);
  return m;
}

function writeAddRaftVoterRequestListenerList(
  w: Writer,
  list: readonly AddRaftVoterRequestListenerInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, host, port, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeString(w, "host", host, COMPACT);
    writeUint16(w, "port", port);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAddRaftVoterRequest(w: Writer, m: AddRaftVoterRequestInit, version: number): void {
  const {
    clusterId,
    timeoutMs,
    voterId,
    voterDirectoryId,
    listeners,
    ackWhenCommitted = true,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.AckWhenCommitted !== undefined || raw.ack_when_committed !== undefined) {
    checkSpelling(w, m, "ackWhenCommitted");
  }
  writeNullableString(w, "clusterId", clusterId, COMPACT);
  let p = w.reserve(24);
  p = putInt32(w, p, "timeoutMs", timeoutMs);
  p = putInt32(w, p, "voterId", voterId);
  putUuid(w, p, "voterDirectoryId", voterDirectoryId);
  writeAddRaftVoterRequestListenerList(
    w,
    listeners,
    writeCount(w, "listeners", listeners, COMPACT),
  );
  if (version >= 1) writeBool(w, "ackWhenCommitted", ackWhenCommitted);
  else requireDefault(w, "ackWhenCommitted", ackWhenCommitted === true, "1+");
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes an AddRaftVoterResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAddRaftVoterResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AddRaftVoterResponse {
  return runDecode("AddRaftVoterResponse", 0, 1, readAddRaftVoterResponse, body, version, options);
}

/**
 * Encodes an AddRaftVoterResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 1.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAddRaftVoterResponse(
  message: AddRaftVoterResponseInit,
  version: number,
): Bytes {
  return runEncode("AddRaftVoterResponse", 0, 1, writeAddRaftVoterResponse, message, version);
}

/** The codec of AddRaftVoterResponse, for registries and tracing. */
export const AddRaftVoterResponseCodec: MessageCodec<
  AddRaftVoterResponse,
  AddRaftVoterResponseInit
> = {
  name: "AddRaftVoterResponse",
  type: "response",
  module: "clients",
  apiKey: 80,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeAddRaftVoterResponse,
  encode: encodeAddRaftVoterResponse,
};

/**
 * Reports whether the controller became a voter. After NOT_LEADER_OR_FOLLOWER (6), retry with the
 * current leader. REQUEST_TIMED_OUT (7) can also mean that another voter change is in progress,
 * or that the new controller is unreachable or has not caught up.
 *
 * A response with API key 80. Versions: 0-1. Flexible versions: 0+.
 */
export interface AddRaftVoterResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from AddRaftVoterResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 if the voter was added. Errors include NOT_LEADER_OR_FOLLOWER (6), REQUEST_TIMED_OUT (7),
   * DUPLICATE_VOTER (126), and UNSUPPORTED_VERSION (35) if the quorum is static (`kraft.version`
   * 0).
   *
   * Type int16, versions 0+.
   *
   * @generated from AddRaftVoterResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, ignorable.
   *
   * @generated from AddRaftVoterResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reports whether the controller became a voter. After NOT_LEADER_OR_FOLLOWER (6), retry with the
 * current leader. REQUEST_TIMED_OUT (7) can also mean that another voter change is in progress,
 * or that the new controller is unreachable or has not caught up.
 *
 * The input for encoding AddRaftVoterResponse. Omitted fields get their default value.
 */
export interface AddRaftVoterResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode AddRaftVoterResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 if the voter was added. Errors include NOT_LEADER_OR_FOLLOWER (6), REQUEST_TIMED_OUT (7),
   * DUPLICATE_VOTER (126), and UNSUPPORTED_VERSION (35) if the quorum is static (`kraft.version`
   * 0).
   *
   * Type int16, versions 0+.
   * See {@linkcode AddRaftVoterResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, ignorable.
   * See {@linkcode AddRaftVoterResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAddRaftVoterResponse(r: Reader): AddRaftVoterResponse {
  const m: AddRaftVoterResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
  };
  readTags(r, m);
  return m;
}

function writeAddRaftVoterResponse(w: Writer, m: AddRaftVoterResponseInit): void {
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
 * The AddRaftVoter API for clients: encodes requests and decodes responses.
 *
 * An admin client sends this to add a controller to the voters of the KRaft quorum (KIP-853), and
 * so does a controller that joins automatically. The quorum leader handles it, and a broker
 * forwards it there. The new controller must be running and caught up as an observer, and
 * `kraft.version` must be at least 1. It requires `ALTER` on the cluster.
 *
 * Reports whether the controller became a voter. After NOT_LEADER_OR_FOLLOWER (6), retry with the
 * current leader. REQUEST_TIMED_OUT (7) can also mean that another voter change is in progress,
 * or that the new controller is unreachable or has not caught up.
 *
 * See {@linkcode AddRaftVoterRequest} and {@linkcode AddRaftVoterResponse} for the fields.
 */
export const AddRaftVoter: Api<AddRaftVoterRequestInit, AddRaftVoterResponse> = {
  name: "AddRaftVoter",
  key: 80,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    clusterId: true,
    timeoutMs: true,
    voterId: true,
    voterDirectoryId: true,
    listeners: [{
      name: true,
      host: true,
      port: true,
    }],
    ackWhenCommitted: true,
  },
  encodeRequest: encodeAddRaftVoterRequest,
  decodeResponse: decodeAddRaftVoterResponse,
  requestWriter: [encodeAddRaftVoterRequest, 0, 1, writeAddRaftVoterRequest],
  responseReader: [decodeAddRaftVoterResponse, 0, 1, readAddRaftVoterResponse],
};

/** The AddRaftVoter API for servers: decodes requests and encodes responses. */
export const AddRaftVoterServer: ServerApi<AddRaftVoterRequest, AddRaftVoterResponseInit> = {
  name: "AddRaftVoter",
  key: 80,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decodeRequest: decodeAddRaftVoterRequest,
  encodeResponse: encodeAddRaftVoterResponse,
  responseWriter: [encodeAddRaftVoterResponse, 0, 1, writeAddRaftVoterResponse],
  requestReader: [decodeAddRaftVoterRequest, 0, 1, readAddRaftVoterRequest],
};

const addRaftVoterRequestListenerShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], required: true },
    { name: "host", type: "string", versions: [0, 32767], required: true },
    { name: "port", type: "uint16", versions: [0, 32767], required: true },
  ],
};

/** Describes AddRaftVoterRequest for `formatJson` and `parseJson`. */
export const addRaftVoterRequestShape: Shape<AddRaftVoterRequest> = {
  name: "AddRaftVoterRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    {
      name: "clusterId",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      required: true,
    },
    { name: "timeoutMs", type: "int32", versions: [0, 32767], required: true },
    { name: "voterId", type: "int32", versions: [0, 32767], required: true },
    { name: "voterDirectoryId", type: "uuid", versions: [0, 32767], required: true },
    {
      name: "listeners",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: addRaftVoterRequestListenerShape,
      required: true,
    },
    { name: "ackWhenCommitted", type: "bool", versions: [1, 32767], default: true },
  ],
};

/** Describes AddRaftVoterResponse for `formatJson` and `parseJson`. */
export const addRaftVoterResponseShape: Shape<AddRaftVoterResponse> = {
  name: "AddRaftVoterResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      ignorable: true,
    },
  ],
};
