// Generated from schemas/clients/UpdateRaftVoter{Request,Response}.json. Do not edit.

/**
 * The UpdateRaftVoter API (key 82), versions 0.
 *
 * A voter of the KRaft quorum sends this to the quorum leader to report its current endpoints and
 * the `kraft.version` levels that it supports (KIP-853). This keeps the voter set accurate after
 * a controller is reconfigured or upgraded. It requires `CLUSTER_ACTION` on the cluster.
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
  findMisspelling,
  hasNoTags,
  type InvalidText,
  isStruct,
  type Key,
  type MessageCodec,
  putInt16,
  putInt32,
  putUuid,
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
  startTag,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32,
  writeNullableString,
  type Writer,
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeUint16,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an UpdateRaftVoterRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeUpdateRaftVoterRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): UpdateRaftVoterRequest {
  return runDecode(
    "UpdateRaftVoterRequest",
    0,
    0,
    readUpdateRaftVoterRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an UpdateRaftVoterRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeUpdateRaftVoterRequest(
  message: UpdateRaftVoterRequestInit,
  version: number,
): Bytes {
  return runEncode("UpdateRaftVoterRequest", 0, 0, writeUpdateRaftVoterRequest, message, version);
}

/** The codec of UpdateRaftVoterRequest, for registries and tracing. */
export const UpdateRaftVoterRequestCodec: MessageCodec<
  UpdateRaftVoterRequest,
  UpdateRaftVoterRequestInit
> = {
  name: "UpdateRaftVoterRequest",
  type: "request",
  module: "clients",
  apiKey: 82,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeUpdateRaftVoterRequest,
  encode: encodeUpdateRaftVoterRequest,
};

/** A struct in UpdateRaftVoterRequest, versions 0. */
export interface UpdateRaftVoterRequestListener {
  /**
   * The name of the listener in `controller.listener.names`, such as `CONTROLLER`.
   *
   * Type string, versions 0+.
   *
   * @generated from UpdateRaftVoterRequest.json Listener.Name
   */
  name: string;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 0+.
   *
   * @generated from UpdateRaftVoterRequest.json Listener.Host
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type uint16, versions 0+.
   *
   * @generated from UpdateRaftVoterRequest.json Listener.Port
   */
  port: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding UpdateRaftVoterRequestListener. Omitted fields get their default value.
 */
export interface UpdateRaftVoterRequestListenerInit {
  /**
   * The name of the listener in `controller.listener.names`, such as `CONTROLLER`.
   *
   * Type string, versions 0+.
   * See {@linkcode UpdateRaftVoterRequestListener.name}.
   */
  name: string;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 0+.
   * See {@linkcode UpdateRaftVoterRequestListener.host}.
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type uint16, versions 0+.
   * See {@linkcode UpdateRaftVoterRequestListener.port}.
   */
  port: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in UpdateRaftVoterRequest, versions 0. */
export interface UpdateRaftVoterRequestKRaftVersionFeature {
  /**
   * The lowest `kraft.version` with which the voter can run, inclusive. Level 0 is the static
   * quorum.
   *
   * Type int16, versions 0+.
   *
   * @generated from UpdateRaftVoterRequest.json KRaftVersionFeature.MinSupportedVersion
   */
  minSupportedVersion: number;
  /**
   * The highest `kraft.version` with which the voter can run, inclusive. Level 1 adds dynamic
   * changes of the voter set.
   *
   * Type int16, versions 0+.
   *
   * @generated from UpdateRaftVoterRequest.json KRaftVersionFeature.MaxSupportedVersion
   */
  maxSupportedVersion: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding UpdateRaftVoterRequestKRaftVersionFeature. Omitted fields get their default value.
 */
export interface UpdateRaftVoterRequestKRaftVersionFeatureInit {
  /**
   * The lowest `kraft.version` with which the voter can run, inclusive. Level 0 is the static
   * quorum.
   *
   * Type int16, versions 0+.
   * See {@linkcode UpdateRaftVoterRequestKRaftVersionFeature.minSupportedVersion}.
   */
  minSupportedVersion: number;
  /**
   * The highest `kraft.version` with which the voter can run, inclusive. Level 1 adds dynamic
   * changes of the voter set.
   *
   * Type int16, versions 0+.
   * See {@linkcode UpdateRaftVoterRequestKRaftVersionFeature.maxSupportedVersion}.
   */
  maxSupportedVersion: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A voter of the KRaft quorum sends this to the quorum leader to report its current endpoints and
 * the `kraft.version` levels that it supports (KIP-853). This keeps the voter set accurate after
 * a controller is reconfigured or upgraded. It requires `CLUSTER_ACTION` on the cluster.
 *
 * A request with API key 82. Versions: 0. Flexible versions: 0+.
 */
export interface UpdateRaftVoterRequest {
  /**
   * Guards against reaching the wrong cluster: a different ID fails with INCONSISTENT_CLUSTER_ID
   * (104). Null skips the check.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from UpdateRaftVoterRequest.json ClusterId
   */
  clusterId: string | null;
  /**
   * The quorum epoch that the voter knows. An older epoch than the receiver's fails with
   * FENCED_LEADER_EPOCH (74), and a newer one with UNKNOWN_LEADER_EPOCH (75).
   *
   * Type int32, versions 0+.
   *
   * @generated from UpdateRaftVoterRequest.json CurrentLeaderEpoch
   */
  currentLeaderEpoch: number;
  /**
   * The `node.id` config of the sender. If it is not a voter, the request fails with
   * VOTER_NOT_FOUND (127).
   *
   * Type int32, versions 0+.
   *
   * @generated from UpdateRaftVoterRequest.json VoterId
   */
  voterId: number;
  /**
   * The `directory.id` of the sender's metadata log directory. From `kraft.version` 1, it must
   * match the one in the voter set.
   *
   * Type uuid, versions 0+.
   *
   * @generated from UpdateRaftVoterRequest.json VoterDirectoryId
   */
  voterDirectoryId: string;
  /**
   * All endpoints of the voter, which replace the recorded ones. They must include the listener
   * that is first in the leader's `controller.listener.names`.
   *
   * Type []Listener, versions 0+.
   *
   * @generated from UpdateRaftVoterRequest.json Listeners
   */
  listeners: readonly UpdateRaftVoterRequestListener[];
  /**
   * The range of `kraft.version` levels that the voter's software supports. If it excludes the
   * quorum's current level, the request fails with INVALID_REQUEST (42).
   *
   * Type KRaftVersionFeature, versions 0+.
   *
   * @generated from UpdateRaftVoterRequest.json KRaftVersionFeature
   */
  kRaftVersionFeature: UpdateRaftVoterRequestKRaftVersionFeature;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A voter of the KRaft quorum sends this to the quorum leader to report its current endpoints and
 * the `kraft.version` levels that it supports (KIP-853). This keeps the voter set accurate after
 * a controller is reconfigured or upgraded. It requires `CLUSTER_ACTION` on the cluster.
 *
 * The input for encoding UpdateRaftVoterRequest. Omitted fields get their default value.
 */
export interface UpdateRaftVoterRequestInit {
  /**
   * Guards against reaching the wrong cluster: a different ID fails with INCONSISTENT_CLUSTER_ID
   * (104). Null skips the check.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode UpdateRaftVoterRequest.clusterId}.
   */
  clusterId: string | null;
  /**
   * The quorum epoch that the voter knows. An older epoch than the receiver's fails with
   * FENCED_LEADER_EPOCH (74), and a newer one with UNKNOWN_LEADER_EPOCH (75).
   *
   * Type int32, versions 0+.
   * See {@linkcode UpdateRaftVoterRequest.currentLeaderEpoch}.
   */
  currentLeaderEpoch: number;
  /**
   * The `node.id` config of the sender. If it is not a voter, the request fails with
   * VOTER_NOT_FOUND (127).
   *
   * Type int32, versions 0+.
   * See {@linkcode UpdateRaftVoterRequest.voterId}.
   */
  voterId: number;
  /**
   * The `directory.id` of the sender's metadata log directory. From `kraft.version` 1, it must
   * match the one in the voter set.
   *
   * Type uuid, versions 0+.
   * See {@linkcode UpdateRaftVoterRequest.voterDirectoryId}.
   */
  voterDirectoryId: string;
  /**
   * All endpoints of the voter, which replace the recorded ones. They must include the listener
   * that is first in the leader's `controller.listener.names`.
   *
   * Type []Listener, versions 0+.
   * See {@linkcode UpdateRaftVoterRequest.listeners}.
   */
  listeners: readonly UpdateRaftVoterRequestListenerInit[];
  /**
   * The range of `kraft.version` levels that the voter's software supports. If it excludes the
   * quorum's current level, the request fails with INVALID_REQUEST (42).
   *
   * Type KRaftVersionFeature, versions 0+.
   * See {@linkcode UpdateRaftVoterRequest.kRaftVersionFeature}.
   */
  kRaftVersionFeature: UpdateRaftVoterRequestKRaftVersionFeatureInit;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readUpdateRaftVoterRequestListenerList(
  r: Reader,
  n: number,
): readonly UpdateRaftVoterRequestListener[] {
  const list = allocateList<UpdateRaftVoterRequestListener>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: UpdateRaftVoterRequestListener = {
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

function readUpdateRaftVoterRequestKRaftVersionFeature(
  r: Reader,
  key: Key,
): UpdateRaftVoterRequestKRaftVersionFeature {
  r.down(key);
  const m: UpdateRaftVoterRequestKRaftVersionFeature = {
    minSupportedVersion: readInt16(r, "minSupportedVersion"),
    maxSupportedVersion: readInt16(r, "maxSupportedVersion"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readUpdateRaftVoterRequest(r: Reader): UpdateRaftVoterRequest {
  const m: UpdateRaftVoterRequest = {
    clusterId: readNullableString(r, "clusterId", COMPACT, decodeCachedText),
    currentLeaderEpoch: readInt32(r, "currentLeaderEpoch"),
    voterId: readInt32(r, "voterId"),
    voterDirectoryId: readUuid(r, "voterDirectoryId"),
    listeners: readUpdateRaftVoterRequestListenerList(r, readCount(r, "listeners", COMPACT, 5)),
    kRaftVersionFeature: readUpdateRaftVoterRequestKRaftVersionFeature(r, "kRaftVersionFeature"),
  };
  readTags(r, m);
  return m;
}

function writeUpdateRaftVoterRequestListenerList(
  w: Writer,
  list: readonly UpdateRaftVoterRequestListenerInit[] | null,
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

function writeUpdateRaftVoterRequestKRaftVersionFeature(
  w: Writer,
  key: Key,
  m: UpdateRaftVoterRequestKRaftVersionFeatureInit,
): void {
  w.enterStruct(key, m);
  const { minSupportedVersion, maxSupportedVersion, unknownTaggedFields } = m;
  let p = w.reserve(4);
  p = putInt16(w, p, "minSupportedVersion", minSupportedVersion);
  putInt16(w, p, "maxSupportedVersion", maxSupportedVersion);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeUpdateRaftVoterRequest(w: Writer, m: UpdateRaftVoterRequestInit): void {
  const {
    clusterId,
    currentLeaderEpoch,
    voterId,
    voterDirectoryId,
    listeners,
    kRaftVersionFeature,
    unknownTaggedFields,
  } = m;
  writeNullableString(w, "clusterId", clusterId, COMPACT);
  let p = w.reserve(24);
  p = putInt32(w, p, "currentLeaderEpoch", currentLeaderEpoch);
  p = putInt32(w, p, "voterId", voterId);
  putUuid(w, p, "voterDirectoryId", voterDirectoryId);
  writeUpdateRaftVoterRequestListenerList(
    w,
    listeners,
    writeCount(w, "listeners", listeners, COMPACT),
  );
  writeUpdateRaftVoterRequestKRaftVersionFeature(w, "kRaftVersionFeature", kRaftVersionFeature);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes an UpdateRaftVoterResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeUpdateRaftVoterResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): UpdateRaftVoterResponse {
  return runDecode(
    "UpdateRaftVoterResponse",
    0,
    0,
    readUpdateRaftVoterResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an UpdateRaftVoterResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeUpdateRaftVoterResponse(
  message: UpdateRaftVoterResponseInit,
  version: number,
): Bytes {
  return runEncode("UpdateRaftVoterResponse", 0, 0, writeUpdateRaftVoterResponse, message, version);
}

/** The codec of UpdateRaftVoterResponse, for registries and tracing. */
export const UpdateRaftVoterResponseCodec: MessageCodec<
  UpdateRaftVoterResponse,
  UpdateRaftVoterResponseInit
> = {
  name: "UpdateRaftVoterResponse",
  type: "response",
  module: "clients",
  apiKey: 82,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeUpdateRaftVoterResponse,
  encode: encodeUpdateRaftVoterResponse,
};

/** A struct in UpdateRaftVoterResponse, versions 0. */
export interface UpdateRaftVoterResponseCurrentLeader {
  /**
   * The node ID of the quorum leader, or -1 if the responding node knows of none, as during an
   * election.
   *
   * Type int32, versions 0+, default -1, entity type brokerId.
   *
   * @generated from UpdateRaftVoterResponse.json CurrentLeader.LeaderId
   */
  leaderId: number;
  /**
   * The quorum epoch of the responding node. A voter that has a lower epoch moves to this one.
   *
   * Type int32, versions 0+, default -1.
   *
   * @generated from UpdateRaftVoterResponse.json CurrentLeader.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * The leader's host name or IP address for the listener that received the request. It is empty if
   * it is not known.
   *
   * Type string, versions 0+.
   *
   * @generated from UpdateRaftVoterResponse.json CurrentLeader.Host
   */
  host: string;
  /**
   * The leader's TCP port for that listener. It is meaningful only if `host` is not empty.
   *
   * Type int32, versions 0+.
   *
   * @generated from UpdateRaftVoterResponse.json CurrentLeader.Port
   */
  port: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding UpdateRaftVoterResponseCurrentLeader. Omitted fields get their default value.
 */
export interface UpdateRaftVoterResponseCurrentLeaderInit {
  /**
   * The node ID of the quorum leader, or -1 if the responding node knows of none, as during an
   * election.
   *
   * Type int32, versions 0+, default -1, entity type brokerId.
   * See {@linkcode UpdateRaftVoterResponseCurrentLeader.leaderId}.
   */
  leaderId?: number | undefined;
  /**
   * The quorum epoch of the responding node. A voter that has a lower epoch moves to this one.
   *
   * Type int32, versions 0+, default -1.
   * See {@linkcode UpdateRaftVoterResponseCurrentLeader.leaderEpoch}.
   */
  leaderEpoch?: number | undefined;
  /**
   * The leader's host name or IP address for the listener that received the request. It is empty if
   * it is not known.
   *
   * Type string, versions 0+.
   * See {@linkcode UpdateRaftVoterResponseCurrentLeader.host}.
   */
  host: string;
  /**
   * The leader's TCP port for that listener. It is meaningful only if `host` is not empty.
   *
   * Type int32, versions 0+.
   * See {@linkcode UpdateRaftVoterResponseCurrentLeader.port}.
   */
  port: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Reports whether the leader accepted the voter's details, and which node is the leader. After
 * NOT_LEADER_OR_FOLLOWER (6) or FENCED_LEADER_EPOCH (74), the voter switches to `currentLeader`
 * and tries again.
 *
 * A response with API key 82. Versions: 0. Flexible versions: 0+.
 */
export interface UpdateRaftVoterResponse {
  /**
   * A delay imposed by a quota, in milliseconds. Kafka does not throttle this API, so it is 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from UpdateRaftVoterResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 if the update was accepted. Errors include NOT_LEADER_OR_FOLLOWER (6), FENCED_LEADER_EPOCH
   * (74), VOTER_NOT_FOUND (127), and REQUEST_TIMED_OUT (7) while another voter change is in
   * progress.
   *
   * Type int16, versions 0+.
   *
   * @generated from UpdateRaftVoterResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * The quorum leader as the responding node knows it, so that a voter that reached the wrong node
   * can find the right one.
   *
   * Type CurrentLeader, versions 0+, tag 0 in 0+.
   *
   * @generated from UpdateRaftVoterResponse.json CurrentLeader
   */
  currentLeader: UpdateRaftVoterResponseCurrentLeader;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reports whether the leader accepted the voter's details, and which node is the leader. After
 * NOT_LEADER_OR_FOLLOWER (6) or FENCED_LEADER_EPOCH (74), the voter switches to `currentLeader`
 * and tries again.
 *
 * The input for encoding UpdateRaftVoterResponse. Omitted fields get their default value.
 */
export interface UpdateRaftVoterResponseInit {
  /**
   * A delay imposed by a quota, in milliseconds. Kafka does not throttle this API, so it is 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode UpdateRaftVoterResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 if the update was accepted. Errors include NOT_LEADER_OR_FOLLOWER (6), FENCED_LEADER_EPOCH
   * (74), VOTER_NOT_FOUND (127), and REQUEST_TIMED_OUT (7) while another voter change is in
   * progress.
   *
   * Type int16, versions 0+.
   * See {@linkcode UpdateRaftVoterResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The quorum leader as the responding node knows it, so that a voter that reached the wrong node
   * can find the right one.
   *
   * Type CurrentLeader, versions 0+, tag 0 in 0+.
   * See {@linkcode UpdateRaftVoterResponse.currentLeader}.
   */
  currentLeader?: UpdateRaftVoterResponseCurrentLeaderInit | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readUpdateRaftVoterResponseCurrentLeader(
  r: Reader,
  key: Key,
): UpdateRaftVoterResponseCurrentLeader {
  r.down(key);
  const m: UpdateRaftVoterResponseCurrentLeader = {
    leaderId: readInt32(r, "leaderId"),
    leaderEpoch: readInt32(r, "leaderEpoch"),
    host: readString(r, "host", COMPACT, decodeCachedText),
    port: readInt32(r, "port"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readUpdateRaftVoterResponseTag(
  r: Reader,
  m: UpdateRaftVoterResponse,
  tag: number,
): boolean {
  switch (tag) {
    case 0:
      m.currentLeader = readUpdateRaftVoterResponseCurrentLeader(r, "currentLeader");
      return true;
  }
  return false;
}

function readUpdateRaftVoterResponse(r: Reader): UpdateRaftVoterResponse {
  const m: UpdateRaftVoterResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    currentLeader: { leaderId: -1, leaderEpoch: -1, host: "", port: 0 },
  };
  readTags(r, m, readUpdateRaftVoterResponseTag);
  return m;
}

function isDefaultUpdateRaftVoterResponseCurrentLeader(
  m: UpdateRaftVoterResponseCurrentLeaderInit | null,
): boolean {
  if (!isStruct(m)) return false;
  const { leaderId = -1, leaderEpoch = -1, host, port, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.LeaderId !== undefined || raw.leader_id !== undefined) {
    if (findMisspelling(m, "leaderId")) return false;
  }
  if (raw.LeaderEpoch !== undefined || raw.leader_epoch !== undefined) {
    if (findMisspelling(m, "leaderEpoch")) return false;
  }
  return leaderId === -1 &&
    leaderEpoch === -1 &&
    host === "" &&
    port === 0 &&
    hasNoTags(unknownTaggedFields);
}

function writeUpdateRaftVoterResponseCurrentLeader(
  w: Writer,
  key: Key,
  m: UpdateRaftVoterResponseCurrentLeaderInit,
): void {
  w.enterStruct(key, m);
  const { leaderId = -1, leaderEpoch = -1, host, port, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.LeaderId !== undefined || raw.leader_id !== undefined) checkSpelling(w, m, "leaderId");
  if (raw.LeaderEpoch !== undefined || raw.leader_epoch !== undefined) {
    checkSpelling(w, m, "leaderEpoch");
  }
  let p = w.reserve(8);
  p = putInt32(w, p, "leaderId", leaderId);
  putInt32(w, p, "leaderEpoch", leaderEpoch);
  writeString(w, "host", host, COMPACT);
  writeInt32(w, "port", port);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeUpdateRaftVoterResponse(w: Writer, m: UpdateRaftVoterResponseInit): void {
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    currentLeader = newUpdateRaftVoterResponseCurrentLeader(),
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.CurrentLeader !== undefined || raw.current_leader !== undefined) {
    checkSpelling(w, m, "currentLeader");
  }
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
  const hasCurrentLeader = !isDefaultUpdateRaftVoterResponseCurrentLeader(currentLeader);
  let unknown = writeTagCount(w, unknownTaggedFields, hasCurrentLeader ? 1 : 0);
  unknown = writeTagsBefore(w, unknown, 0);
  if (hasCurrentLeader) {
    const p = startTag(w, 0);
    writeUpdateRaftVoterResponseCurrentLeader(w, "currentLeader", currentLeader);
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

function newUpdateRaftVoterResponseCurrentLeader(): UpdateRaftVoterResponseCurrentLeader {
  return {
    leaderId: -1,
    leaderEpoch: -1,
    host: "",
    port: 0,
  };
}

/**
 * The UpdateRaftVoter API for clients: encodes requests and decodes responses.
 *
 * A voter of the KRaft quorum sends this to the quorum leader to report its current endpoints and
 * the `kraft.version` levels that it supports (KIP-853). This keeps the voter set accurate after
 * a controller is reconfigured or upgraded. It requires `CLUSTER_ACTION` on the cluster.
 *
 * Reports whether the leader accepted the voter's details, and which node is the leader. After
 * NOT_LEADER_OR_FOLLOWER (6) or FENCED_LEADER_EPOCH (74), the voter switches to `currentLeader`
 * and tries again.
 *
 * See {@linkcode UpdateRaftVoterRequest} and {@linkcode UpdateRaftVoterResponse} for the fields.
 */
export const UpdateRaftVoter: Api<UpdateRaftVoterRequestInit, UpdateRaftVoterResponse> = {
  name: "UpdateRaftVoter",
  key: 82,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    clusterId: true,
    currentLeaderEpoch: true,
    voterId: true,
    voterDirectoryId: true,
    listeners: [{
      name: true,
      host: true,
      port: true,
    }],
    kRaftVersionFeature: {
      minSupportedVersion: true,
      maxSupportedVersion: true,
    },
  },
  encodeRequest: encodeUpdateRaftVoterRequest,
  decodeResponse: decodeUpdateRaftVoterResponse,
  requestWriter: [encodeUpdateRaftVoterRequest, 0, 0, writeUpdateRaftVoterRequest],
  responseReader: [decodeUpdateRaftVoterResponse, 0, 0, readUpdateRaftVoterResponse],
};

/** The UpdateRaftVoter API for servers: decodes requests and encodes responses. */
export const UpdateRaftVoterServer: ServerApi<
  UpdateRaftVoterRequest,
  UpdateRaftVoterResponseInit
> = {
  name: "UpdateRaftVoter",
  key: 82,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeUpdateRaftVoterRequest,
  encodeResponse: encodeUpdateRaftVoterResponse,
  responseWriter: [encodeUpdateRaftVoterResponse, 0, 0, writeUpdateRaftVoterResponse],
  requestReader: [decodeUpdateRaftVoterRequest, 0, 0, readUpdateRaftVoterRequest],
};

const updateRaftVoterRequestListenerShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], required: true },
    { name: "host", type: "string", versions: [0, 32767], required: true },
    { name: "port", type: "uint16", versions: [0, 32767], required: true },
  ],
};

const updateRaftVoterRequestKRaftVersionFeatureShape: StructShape = {
  fields: [
    { name: "minSupportedVersion", type: "int16", versions: [0, 32767], required: true },
    { name: "maxSupportedVersion", type: "int16", versions: [0, 32767], required: true },
  ],
};

/** Describes UpdateRaftVoterRequest for `formatJson` and `parseJson`. */
export const updateRaftVoterRequestShape: Shape<UpdateRaftVoterRequest> = {
  name: "UpdateRaftVoterRequest",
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
    { name: "currentLeaderEpoch", type: "int32", versions: [0, 32767], required: true },
    { name: "voterId", type: "int32", versions: [0, 32767], required: true },
    { name: "voterDirectoryId", type: "uuid", versions: [0, 32767], required: true },
    {
      name: "listeners",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: updateRaftVoterRequestListenerShape,
      required: true,
    },
    {
      name: "kRaftVersionFeature",
      type: "struct",
      versions: [0, 32767],
      struct: updateRaftVoterRequestKRaftVersionFeatureShape,
      required: true,
    },
  ],
};

const updateRaftVoterResponseCurrentLeaderShape: StructShape = {
  fields: [
    { name: "leaderId", type: "int32", versions: [0, 32767], default: -1, entityType: "brokerId" },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767], default: -1 },
    { name: "host", type: "string", versions: [0, 32767] },
    { name: "port", type: "int32", versions: [0, 32767] },
  ],
};

/** Describes UpdateRaftVoterResponse for `formatJson` and `parseJson`. */
export const updateRaftVoterResponseShape: Shape<UpdateRaftVoterResponse> = {
  name: "UpdateRaftVoterResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "currentLeader",
      type: "struct",
      versions: [0, 32767],
      tagged: [0, 32767],
      struct: updateRaftVoterResponseCurrentLeaderShape,
    },
  ],
};
