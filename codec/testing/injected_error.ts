// Builds the response for an `error` fault. Each API reports errors at its own level: for the whole
// request, or for each group, topic or partition in it. To get that structure without applying the
// request, its handler runs against an empty cluster, and the error codes are then replaced.
// A handler must therefore leave out an `errorCode` that the response's version does not have.

import { type ClusterState, StaticClusterState } from "./cluster_state.ts";

/** AddPartitionsToTxn has its own name for the field. */
const ERROR_CODE_FIELDS = ["errorCode", "partitionErrorCode"];

/** Returns the cluster that the handler of a rejected request sees. */
export function selectClusterForError(apiName: string, cluster: ClusterState): ClusterState {
  // A Metadata response lists the brokers even if its topics have errors.
  return apiName === "Metadata" ? cluster : new StaticClusterState(cluster.clusterId);
}

/** Returns a copy of a response in which the outermost error codes are `errorCode`. */
export function replaceErrorCodes<T>(value: T, errorCode: number): T {
  if (Array.isArray(value)) return value.map((item) => replaceErrorCodes(item, errorCode)) as T;
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return value;
  const field = ERROR_CODE_FIELDS.find((name) => name in value);
  if (field === undefined) {
    const entries = Object.entries(value);
    return Object.fromEntries(entries.map(([k, v]) => [k, replaceErrorCodes(v, errorCode)])) as T;
  }
  const hasMessage = "errorMessage" in value && typeof value.errorMessage === "string";
  return { ...value, [field]: errorCode, ...hasMessage && { errorMessage: "Injected fault." } };
}
