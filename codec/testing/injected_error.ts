// Builds the response for an `error` fault. Each API reports errors at its own level: for the whole
// request, or for each group, topic or partition in it. To get that structure without applying the
// request, its handler runs against an empty cluster, and the error codes are then replaced.
// A handler must therefore leave out an `errorCode` that the response's version does not have.

import { ErrorCode } from "../protocol/catalog/constants.ts";
import { type ClusterState, StaticClusterState } from "./cluster_state.ts";

/** AddPartitionsToTxn has its own name for the field. */
const ERROR_CODE_FIELDS = ["errorCode", "partitionErrorCode"];
/** The errors that OffsetFetch reports for a partition. It reports the others for the group. */
const OFFSET_FETCH_PARTITION_ERRORS: readonly number[] = [
  ErrorCode.TOPIC_AUTHORIZATION_FAILED,
  ErrorCode.UNKNOWN_TOPIC_ID,
  ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
  ErrorCode.UNSTABLE_OFFSET_COMMIT,
];
/** The values that the results next to an error code have. */
const EMPTY_RESULTS = Object.entries({
  partitions: [],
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
  if (request.apiName === "OffsetFetch" && OFFSET_FETCH_PARTITION_ERRORS.includes(errorCode)) {
    return replaceErrorCodes(handle(request, cluster), errorCode, "partitionIndex");
  }
  return replaceErrorCodes(handle(request, new StaticClusterState(cluster.clusterId)), errorCode);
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
