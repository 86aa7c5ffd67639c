// Generated from schemas/clients/RemoveRaftVoter{Request,Response}.json. Do not edit.

/**
 * The RemoveRaftVoter API (key 81), versions 0.
 *
 * An admin client sends this to remove a controller from the voters of the KRaft quorum
 * (KIP-853). The quorum leader handles it, and a broker forwards it there. A leader that removes
 * itself resigns once the change is committed. It requires `ALTER` on the cluster, and
 * `kraft.version` 1 or later.
 *
 * @module
 */
import {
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
  type Reader,
  readInt16,
  readInt32,
  readNullableString,
  readTags,
  readUuid,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type TaggedField,
  writeNullableString,
  type Writer,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a RemoveRaftVoterRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeRemoveRaftVoterRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): RemoveRaftVoterRequest {
  return runDecode(
    "RemoveRaftVoterRequest",
    0,
    0,
    readRemoveRaftVoterRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a RemoveRaftVoterRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeRemoveRaftVoterRequest(
  message: RemoveRaftVoterRequestInit,
  version: number,
): Bytes {
  return runEncode("RemoveRaftVoterRequest", 0, 0, writeRemoveRaftVoterRequest, message, version);
}

/** The codec of RemoveRaftVoterRequest, for registries and tracing. */
export const RemoveRaftVoterRequestCodec: MessageCodec<
  RemoveRaftVoterRequest,
  RemoveRaftVoterRequestInit
> = {
  name: "RemoveRaftVoterRequest",
  type: "request",
  module: "clients",
  apiKey: 81,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeRemoveRaftVoterRequest,
  encode: encodeRemoveRaftVoterRequest,
};

/**
 * An admin client sends this to remove a controller from the voters of the KRaft quorum
 * (KIP-853). The quorum leader handles it, and a broker forwards it there. A leader that removes
 * itself resigns once the change is committed. It requires `ALTER` on the cluster, and
 * `kraft.version` 1 or later.
 *
 * A request with API key 81. Versions: 0. Flexible versions: 0+.
 */
export interface RemoveRaftVoterRequest {
  /**
   * Guards against reaching the wrong cluster: a different ID fails with INCONSISTENT_CLUSTER_ID
   * (104). Null skips the check.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from RemoveRaftVoterRequest.json ClusterId
   */
  clusterId: string | null;
  /**
   * The `node.id` config of the controller to remove. The only remaining voter cannot be removed.
   *
   * Type int32, versions 0+.
   *
   * @generated from RemoveRaftVoterRequest.json VoterId
   */
  voterId: number;
  /**
   * The directory ID with which the voter is recorded, as DescribeQuorum returns it. If it does not
   * match, the request fails with VOTER_NOT_FOUND (127).
   *
   * Type uuid, versions 0+.
   *
   * @generated from RemoveRaftVoterRequest.json VoterDirectoryId
   */
  voterDirectoryId: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * An admin client sends this to remove a controller from the voters of the KRaft quorum
 * (KIP-853). The quorum leader handles it, and a broker forwards it there. A leader that removes
 * itself resigns once the change is committed. It requires `ALTER` on the cluster, and
 * `kraft.version` 1 or later.
 *
 * The input for encoding RemoveRaftVoterRequest. Omitted fields get their default value.
 */
export interface RemoveRaftVoterRequestInit {
  /**
   * Guards against reaching the wrong cluster: a different ID fails with INCONSISTENT_CLUSTER_ID
   * (104). Null skips the check.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode RemoveRaftVoterRequest.clusterId}.
   */
  clusterId: string | null;
  /**
   * The `node.id` config of the controller to remove. The only remaining voter cannot be removed.
   *
   * Type int32, versions 0+.
   * See {@linkcode RemoveRaftVoterRequest.voterId}.
   */
  voterId: number;
  /**
   * The directory ID with which the voter is recorded, as DescribeQuorum returns it. If it does not
   * match, the request fails with VOTER_NOT_FOUND (127).
   *
   * Type uuid, versions 0+.
   * See {@linkcode RemoveRaftVoterRequest.voterDirectoryId}.
   */
  voterDirectoryId: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readRemoveRaftVoterRequest(r: Reader): RemoveRaftVoterRequest {
  const m: RemoveRaftVoterRequest = {
    clusterId: readNullableString(r, "clusterId", COMPACT, decodeCachedText),
    voterId: readInt32(r, "voterId"),
    voterDirectoryId: readUuid(r, "voterDirectoryId"),
  };
  readTags(r, m);
  return m;
}

function writeRemoveRaftVoterRequest(w: Writer, m: RemoveRaftVoterRequestInit): void {
  const { clusterId, voterId, voterDirectoryId, unknownTaggedFields } = m;
  writeNullableString(w, "clusterId", clusterId, COMPACT);
  let p = w.reserve(20);
  p = putInt32(w, p, "voterId", voterId);
  putUuid(w, p, "voterDirectoryId", voterDirectoryId);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a RemoveRaftVoterResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeRemoveRaftVoterResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): RemoveRaftVoterResponse {
  return runDecode(
    "RemoveRaftVoterResponse",
    0,
    0,
    readRemoveRaftVoterResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a RemoveRaftVoterResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeRemoveRaftVoterResponse(
  message: RemoveRaftVoterResponseInit,
  version: number,
): Bytes {
  return runEncode("RemoveRaftVoterResponse", 0, 0, writeRemoveRaftVoterResponse, message, version);
}

/** The codec of RemoveRaftVoterResponse, for registries and tracing. */
export const RemoveRaftVoterResponseCodec: MessageCodec<
  RemoveRaftVoterResponse,
  RemoveRaftVoterResponseInit
> = {
  name: "RemoveRaftVoterResponse",
  type: "response",
  module: "clients",
  apiKey: 81,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeRemoveRaftVoterResponse,
  encode: encodeRemoveRaftVoterResponse,
};

/**
 * Reports whether the voter set without the controller was committed. After
 * NOT_LEADER_OR_FOLLOWER (6), retry with the current leader. REQUEST_TIMED_OUT (7) can also mean
 * that another voter change is in progress.
 *
 * A response with API key 81. Versions: 0. Flexible versions: 0+.
 */
export interface RemoveRaftVoterResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from RemoveRaftVoterResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 if the voter was removed. Errors include NOT_LEADER_OR_FOLLOWER (6), REQUEST_TIMED_OUT (7),
   * VOTER_NOT_FOUND (127), and UNSUPPORTED_VERSION (35) if the quorum is static (`kraft.version`
   * 0).
   *
   * Type int16, versions 0+.
   *
   * @generated from RemoveRaftVoterResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, ignorable.
   *
   * @generated from RemoveRaftVoterResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reports whether the voter set without the controller was committed. After
 * NOT_LEADER_OR_FOLLOWER (6), retry with the current leader. REQUEST_TIMED_OUT (7) can also mean
 * that another voter change is in progress.
 *
 * The input for encoding RemoveRaftVoterResponse. Omitted fields get their default value.
 */
export interface RemoveRaftVoterResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode RemoveRaftVoterResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 if the voter was removed. Errors include NOT_LEADER_OR_FOLLOWER (6), REQUEST_TIMED_OUT (7),
   * VOTER_NOT_FOUND (127), and UNSUPPORTED_VERSION (35) if the quorum is static (`kraft.version`
   * 0).
   *
   * Type int16, versions 0+.
   * See {@linkcode RemoveRaftVoterResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, ignorable.
   * See {@linkcode RemoveRaftVoterResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readRemoveRaftVoterResponse(r: Reader): RemoveRaftVoterResponse {
  const m: RemoveRaftVoterResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
  };
  readTags(r, m);
  return m;
}

function writeRemoveRaftVoterResponse(w: Writer, m: RemoveRaftVoterResponseInit): void {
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
 * The RemoveRaftVoter API for clients: encodes requests and decodes responses.
 *
 * An admin client sends this to remove a controller from the voters of the KRaft quorum
 * (KIP-853). The quorum leader handles it, and a broker forwards it there. A leader that removes
 * itself resigns once the change is committed. It requires `ALTER` on the cluster, and
 * `kraft.version` 1 or later.
 *
 * Reports whether the voter set without the controller was committed. After
 * NOT_LEADER_OR_FOLLOWER (6), retry with the current leader. REQUEST_TIMED_OUT (7) can also mean
 * that another voter change is in progress.
 *
 * See {@linkcode RemoveRaftVoterRequest} and {@linkcode RemoveRaftVoterResponse} for the fields.
 */
export const RemoveRaftVoter: Api<RemoveRaftVoterRequestInit, RemoveRaftVoterResponse> = {
  name: "RemoveRaftVoter",
  key: 81,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    clusterId: true,
    voterId: true,
    voterDirectoryId: true,
  },
  encodeRequest: encodeRemoveRaftVoterRequest,
  decodeResponse: decodeRemoveRaftVoterResponse,
  requestWriter: [encodeRemoveRaftVoterRequest, 0, 0, writeRemoveRaftVoterRequest],
  responseReader: [decodeRemoveRaftVoterResponse, 0, 0, readRemoveRaftVoterResponse],
};

/** The RemoveRaftVoter API for servers: decodes requests and encodes responses. */
export const RemoveRaftVoterServer: ServerApi<
  RemoveRaftVoterRequest,
  RemoveRaftVoterResponseInit
> = {
  name: "RemoveRaftVoter",
  key: 81,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeRemoveRaftVoterRequest,
  encodeResponse: encodeRemoveRaftVoterResponse,
  responseWriter: [encodeRemoveRaftVoterResponse, 0, 0, writeRemoveRaftVoterResponse],
  requestReader: [decodeRemoveRaftVoterRequest, 0, 0, readRemoveRaftVoterRequest],
};

/** Describes RemoveRaftVoterRequest for `formatJson` and `parseJson`. */
export const removeRaftVoterRequestShape: Shape<RemoveRaftVoterRequest> = {
  name: "RemoveRaftVoterRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "clusterId",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      required: true,
    },
    { name: "voterId", type: "int32", versions: [0, 32767], required: true },
    { name: "voterDirectoryId", type: "uuid", versions: [0, 32767], required: true },
  ],
};

/** Describes RemoveRaftVoterResponse for `formatJson` and `parseJson`. */
export const removeRaftVoterResponseShape: Shape<RemoveRaftVoterResponse> = {
  name: "RemoveRaftVoterResponse",
  minVersion: 0,
  maxVersion: 0,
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
