// The errors, with Kafka's messages, that several handlers return.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { truncate } from "../groups/group.ts";
import type { ApiError } from "../metadata/cluster_state.ts";

const MAX_TOPIC_NAME_LENGTH = 249;

/** The number of partitions that one request can add or reassign. */
export const MAX_PARTITIONS_PER_REQUEST = 10_000;
export const TOO_MANY_PARTITIONS: ApiError = {
  errorCode: ErrorCode.POLICY_VIOLATION,
  errorMessage: "Excessively large number of partitions per request.",
};

export const INVALID_REQUEST_ERROR: ApiError = {
  errorCode: ErrorCode.INVALID_REQUEST,
  errorMessage:
    "This most likely occurs because of a request being malformed by the client library or the " +
    "message was sent to an incompatible broker. See the broker logs for more details.",
};

export const SUCCESS: ApiError = { errorCode: ErrorCode.NONE, errorMessage: null };

export const UNKNOWN_PARTITION_ERROR: ApiError = {
  errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
  errorMessage: "This server does not host this topic-partition.",
};

/** Returns an error whose message fits in a response, even if it quotes the request. */
export function createError(errorCode: number, message: string | null = null): ApiError {
  return { errorCode, errorMessage: message && truncate(message) };
}

export function invalidRequest(message: string): ApiError {
  return createError(ErrorCode.INVALID_REQUEST, message);
}

export function invalidConfig(message: string): ApiError {
  return createError(ErrorCode.INVALID_CONFIG, message);
}

/** Returns the error for a name that no topic can have. */
export function validateTopicName(name: string): ApiError | undefined {
  const fail = (problem: string) =>
    createError(ErrorCode.INVALID_TOPIC_EXCEPTION, `Topic name is invalid: ${problem}`);
  if (name === "") return fail("the empty string is not allowed");
  if (name === "." || name === "..") return fail(`'${name}' is not allowed`);
  if (name.length > MAX_TOPIC_NAME_LENGTH) {
    return fail(
      `the length of '${name}' is longer than the max allowed length ${MAX_TOPIC_NAME_LENGTH}`,
    );
  }
  if (/^[\w.-]+$/.test(name)) return undefined;
  return fail(
    `'${name}' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'`,
  );
}
