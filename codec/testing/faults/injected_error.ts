// Builds the response for an `error` fault. Each API reports errors at its own level: for the whole
// request, or for each group, topic or partition in it. To get that structure without applying the
// request, its handler runs against an empty cluster, and the error codes are then replaced.
// A handler must therefore leave out an `errorCode` that the response's version does not have.
//
// If the fault is for one part of the request, the handler runs against a view of the cluster that
// lacks only that part, and only its error codes are replaced.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { ClusterState } from "../metadata/cluster_state.ts";
import type { FakeTopic } from "../metadata/topic.ts";
import { enterScope, type FaultTarget, isInScope } from "./fault_target.ts";

type PartialError = FaultTarget & { readonly errorCode: number };

/** The names of the error code field. AddPartitionsToTxn has its own. */
const ERROR_CODE_FIELDS = ["errorCode", "partitionErrorCode"];
/** The errors that OffsetFetch reports for a partition. It reports the others for the group. */
const OFFSET_FETCH_PARTITION_ERRORS: readonly number[] = [
  ErrorCode.TOPIC_AUTHORIZATION_FAILED,
  ErrorCode.UNKNOWN_TOPIC_ID,
  ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
  ErrorCode.UNSTABLE_OFFSET_COMMIT,
];
/** The errors that Fetch reports for the whole request. It reports the others for each partition. */
const FETCH_SESSION_ERRORS: readonly number[] = [
  ErrorCode.FETCH_SESSION_ID_NOT_FOUND,
  ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR,
  ErrorCode.INVALID_FETCH_SESSION_EPOCH,
];
/** The values that the other fields of a result have when it has an error code. */
const EMPTY_RESULTS = Object.entries({
  partitions: [],
  leaderId: -1,
  baseOffset: -1n,
  records: new Uint8Array(0),
  acquiredRecords: [],
  producerId: -1n,
  producerEpoch: -1,
  committedOffset: -1n,
  committedLeaderEpoch: -1,
  metadata: "",
});

/**
 * Returns a response that rejects a request with `errorCode`, and leaves the cluster unchanged.
 *
 * @param handle Runs the handler for a request against a cluster.
 */
export function createErrorResponse<R extends { apiName: string; body: unknown }, T>(
  request: R,
  cluster: ClusterState,
  errorCode: number,
  handle: (request: R, cluster: ClusterState) => T,
): T {
  if (request.apiName === "Metadata") {
    // The response lists the brokers even if its topics have errors.
    const body = { ...request.body as object, allowAutoTopicCreation: false };
    return replaceErrorCodes(handle({ ...request, body }, cluster), errorCode);
  }
  if (request.apiName === "Fetch" && FETCH_SESSION_ERRORS.includes(errorCode)) {
    return { errorCode, responses: [] } as T;
  }
  if (request.apiName === "ShareFetch" || request.apiName === "ShareAcknowledge") {
    return { throttleTimeMs: 0, errorCode, responses: [], nodeEndpoints: [] } as T;
  }
  if (request.apiName === "DescribeTopicPartitions") {
    // Use the real cluster. In an empty one, a request for all topics has no error code to replace.
    return replaceErrorCodes(handle(request, cluster), errorCode);
  }
  if (isOffsetFetchPartitionError(request.apiName, errorCode)) {
    return replaceErrorCodes(handle(request, cluster), errorCode, "partitionIndex");
  }
  return replaceErrorCodes(handle(request, new ClusterState(cluster)), errorCode);
}

/** Returns whether a fault is for one topic or group of a request that can have several. */
export function isPartialError({ topic, groupId }: FaultTarget, body: unknown): boolean {
  return topic !== undefined || groupId !== undefined && groupId !== Object(body).groupId;
}

/** Returns a view of a cluster without the target's partitions, or else without its coordinator. */
export function hideTarget(
  cluster: ClusterState,
  apiName: string,
  fault: PartialError,
): ClusterState {
  // These responses list only the partitions that exist, and their requests change nothing.
  if (apiName === "Metadata" || isOffsetFetchPartitionError(apiName, fault.errorCode)) {
    return cluster;
  }
  const hide = (topic: FakeTopic | undefined) => {
    if (!topic || topic.name !== fault.topic) return topic;
    const { partition } = fault;
    const partitions = partition === undefined ? [] : [...topic.partitions];
    if (partition !== undefined) delete partitions[partition];
    return { ...topic, partitions };
  };
  const view: Partial<ClusterState> = fault.topic === undefined
    ? {
      findCoordinator: (key, type) =>
        key === fault.groupId ? undefined : cluster.findCoordinator(key, type),
    }
    : {
      topic: (name) => hide(cluster.topic(name)),
      topicById: (topicId) => hide(cluster.topicById(topicId)),
    };
  return new Proxy(cluster, {
    get(_, name) {
      const value = Reflect.get(Object.hasOwn(view, name) ? view : cluster, name);
      return typeof value === "function" ? value.bind(cluster) : value;
    },
  });
}

/** Returns a copy of a response with the fault's error code for its target. */
export function addPartialError<T>(
  response: T,
  cluster: ClusterState,
  apiName: string,
  fault: PartialError,
): T {
  const { errorCode } = fault;
  const sibling = isOffsetFetchPartitionError(apiName, errorCode) ? "partitionIndex" : undefined;
  const visit = (item: unknown, outer: FaultTarget): unknown => {
    if (typeof item !== "object" || item === null) return item;
    const scope = enterScope(outer, item, cluster);
    const hasErrorCode = ERROR_CODE_FIELDS.some((name) => name in item);
    if (hasErrorCode && isInScope(fault, scope)) return replaceErrorCodes(item, errorCode, sibling);
    const replace = (it: unknown) => Array.isArray(it) ? it.map((i) => visit(i, scope)) : it;
    return Object.fromEntries(Object.entries(item).map(([name, it]) => [name, replace(it)]));
  };
  // The response to a request for one group does not repeat its ID.
  return visit(response, { groupId: fault.groupId! }) as T;
}

function isOffsetFetchPartitionError(apiName: string, errorCode: number): boolean {
  return apiName === "OffsetFetch" && OFFSET_FETCH_PARTITION_ERRORS.includes(errorCode);
}

/**
 * Returns a copy of a response in which the outermost error codes are `errorCode`.
 *
 * @param sibling Skips the error codes that are not next to this field.
 */
function replaceErrorCodes<T>(value: T, errorCode: number, sibling?: string): T {
  const replace = (item: unknown) => replaceErrorCodes(item, errorCode, sibling);
  if (Array.isArray(value)) return value.map(replace) as T;
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return value;
  const field = ERROR_CODE_FIELDS.find((name) => name in value);
  if (field === undefined || sibling !== undefined && !(sibling in value)) {
    return Object.fromEntries(Object.entries(value).map(([k, v]) => [k, replace(v)])) as T;
  }
  const hasMessage = "errorMessage" in value && typeof value.errorMessage === "string";
  return {
    ...value,
    ...Object.fromEntries(EMPTY_RESULTS.filter(([name]) => name in value)),
    [field]: errorCode,
    ...hasMessage && { errorMessage: "Injected fault." },
  };
}
