// Reads the error codes of any response, and decides which of them lead to a retry.

import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import { findErrorCode } from "../../protocol/catalog/error_codes.ts";
import type { Api } from "../../protocol/wire/mod.ts";
import type { RequestCall } from "./call.ts";
import type { Route } from "./inputs.ts";

/** The errors that are an `InvalidMetadataException` in the Java client. */
const INVALID_METADATA: readonly number[] = /* @__PURE__ */ (() => [
  ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
  ErrorCode.LEADER_NOT_AVAILABLE,
  ErrorCode.NOT_LEADER_OR_FOLLOWER,
  ErrorCode.REPLICA_NOT_AVAILABLE,
  ErrorCode.NETWORK_EXCEPTION,
  ErrorCode.KAFKA_STORAGE_ERROR,
  ErrorCode.LISTENER_NOT_FOUND,
  ErrorCode.FENCED_LEADER_EPOCH,
  ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE,
  ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE,
  ErrorCode.ELECTION_NOT_NEEDED,
  ErrorCode.UNKNOWN_TOPIC_ID,
  ErrorCode.INCONSISTENT_TOPIC_ID,
])();

/**
 * After this many retries, a call returns an error about a topic ID to its caller. New metadata
 * cures a stale ID, but the ID of a deleted topic stays invalid. Without a limit, such a call would
 * be retried until it timed out.
 */
const MAX_TOPIC_ID_RETRIES = 5;

/** Returns whether an error means that the client's metadata is out of date. */
export function isStaleMetadataError(code: number): boolean {
  return INVALID_METADATA.includes(code) || code === ErrorCode.NOT_CONTROLLER;
}

/**
 * Returns whether an error from Metadata or FindCoordinator is permanent, so that the calls that
 * wait for the topic or the coordinator should fail.
 */
export function isFatalLookupError(code: number): boolean {
  // Kafka does not class UNKNOWN_SERVER_ERROR and BROKER_NOT_AVAILABLE as retriable, but they can
  // be temporary. A broker returns them while it starts, or when it fails to create an internal
  // topic.
  return findErrorCode(code)?.retriable === false && code !== ErrorCode.NONE &&
    code !== ErrorCode.UNKNOWN_SERVER_ERROR && code !== ErrorCode.BROKER_NOT_AVAILABLE;
}

export function isTopicIdError(code: number | undefined): boolean {
  return code === ErrorCode.UNKNOWN_TOPIC_ID || code === ErrorCode.INCONSISTENT_TOPIC_ID;
}

/**
 * Returns how long the client must wait before its next request on this connection. It is 0 for the
 * API versions before KIP-219, in which the broker has already delayed the response.
 */
export function getThrottleMs(
  api: Pick<Api<never, unknown>, "throttlesFrom">,
  version: number,
  response: unknown,
): number {
  const { throttleTimeMs } = Object(response);
  const applies = version >= (api.throttlesFrom ?? Infinity);
  return applies && Number.isFinite(throttleTimeMs) ? throttleTimeMs : 0;
}

/**
 * Returns the distinct error codes in a response, from its top level down to its partitions.
 *
 * Unlike `findErrors`, it includes NONE, because a request must not be retried if any of it has
 * succeeded. However, NONE is ignored if there are error codes at a level below it. For example, if
 * the top-level code is NONE and every partition has failed, nothing has succeeded.
 *
 * Secondary codes such as `acknowledgeErrorCode` are left out.
 */
export function collectErrorCodes(response: unknown): number[] {
  const codes: number[] = [];
  if (typeof response === "object") addErrorCodes(response, codes);
  return codes;
}

/** Adds the error codes in `value` to `codes`. Returns whether it found any, including NONE. */
function addErrorCodes(value: object | null, codes: number[]): boolean {
  if (value === null || ArrayBuffer.isView(value)) return false;
  let hasCode = false;
  if (Array.isArray(value)) {
    // All the elements of an array have the same type, so stop at the first that is not an object.
    // That skips arrays of numbers, such as lists of replicas.
    for (let i = 0; i < value.length && typeof value[i] === "object"; i++) {
      if (addErrorCodes(value[i], codes)) hasCode = true;
    }
    return hasCode;
  }
  for (const name in value) {
    const member = (value as Record<string, unknown>)[name];
    if (typeof member === "object" && addErrorCodes(member, codes)) hasCode = true;
  }
  // Only AddPartitionsToTxn names the field `partitionErrorCode`.
  const struct = value as { readonly errorCode?: unknown; readonly partitionErrorCode?: unknown };
  const errorCode = struct.errorCode ?? struct.partitionErrorCode;
  if (typeof errorCode !== "number" || errorCode === 0 && hasCode) return hasCode;
  if (!codes.includes(errorCode)) codes.push(errorCode);
  return true;
}

/**
 * Returns whether to send the request again, instead of returning this response to the caller. That
 * requires every partition or other entry to have failed, because a retry sends the whole request,
 * and would repeat whatever has succeeded.
 */
export function isRetriableResponse(
  { command, retryCount, sentMessage }: RequestCall,
  codes: readonly number[],
  usesControllers: boolean,
): boolean {
  return codes.length > 0 && !codes.includes(ErrorCode.NONE) && codes.every((code) => {
    if (isTopicIdError(code)) {
      if (retryCount >= MAX_TOPIC_ID_RETRIES) return false;
      // The client added the topic IDs itself, from its cache. The topic may have been recreated
      // with a new ID, which a metadata refresh will find.
      if (command.type === "call" && sentMessage !== command.message) return true;
    }
    return isRoutingError(code, command.route) &&
      (command.idempotent || !mayHaveSucceeded(code, command.api.key, usesControllers));
  });
}

/**
 * Returns whether `code` means that the node lacks the role that `route` asks for, such as leader
 * or coordinator, or is not ready for that role yet.
 */
function isRoutingError(code: number, route: Route): boolean {
  if (code === ErrorCode.NOT_CONTROLLER) return true;
  if (typeof route !== "object") return false;
  if ("leader" in route) return INVALID_METADATA.includes(code);
  return "coordinator" in route &&
    (code === ErrorCode.COORDINATOR_LOAD_IN_PROGRESS ||
      code === ErrorCode.COORDINATOR_NOT_AVAILABLE || code === ErrorCode.NOT_COORDINATOR);
}

/** Returns whether the request may have taken effect despite the error. */
function mayHaveSucceeded(code: number, apiKey: number, usesControllers: boolean): boolean {
  // A leader that steps down while it waits for replication returns this error, even if the new
  // leader already has the records.
  if (code === ErrorCode.NOT_LEADER_OR_FOLLOWER) return apiKey === ApiKey.Produce;
  // Likewise, a controller that resigns returns this error for changes that may have been
  // committed.
  if (code === ErrorCode.NOT_CONTROLLER) return usesControllers;
  return code === ErrorCode.NETWORK_EXCEPTION || code === ErrorCode.KAFKA_STORAGE_ERROR;
}
