// Classifies and words the errors of the producer and the consumer.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { findErrorCode } from "../../protocol/catalog/error_codes.ts";
import { DecodeError, EncodeError } from "../../protocol/wire/mod.ts";
import { ClientError, type ClientErrorReason } from "./client_error.ts";
import { formatErrorCode } from "../cluster/error_codes.ts";
import { ERROR_ADVICE } from "./advice.ts";
import type { TopicPartition } from "../cluster/partitions.ts";
import { formatExplanation } from "./response_errors.ts";

export type ErrorDetails = Partial<ConstructorParameters<typeof ClientError>[1]>;

/** The reasons of a failed call that do not rule out success later. */
const TRANSIENT_REASONS: readonly ClientErrorReason[] = [
  "CALL_TIMEOUT",
  "OUTCOME_UNKNOWN",
  "RETRIES_EXHAUSTED",
  "NODE_GONE",
  "QUEUE_FULL",
  "PROTOCOL_ERROR",
];

/** Returns whether the request that failed with `error` may succeed if it is sent again. */
export function isTransient(error: unknown): error is ClientError {
  if (!(error instanceof ClientError)) return false;
  if (error.reason !== "ERROR_RESPONSE") return TRANSIENT_REASONS.includes(error.reason);
  // Kafka does not mark the first as retriable, but a broker returns it when it is in trouble.
  return error.errorCode === ErrorCode.UNKNOWN_SERVER_ERROR ||
    findErrorCode(error.errorCode!)?.retriable === true;
}

/** Returns whether a broker has responded with one of these error codes. */
export function hasErrorCode(error: unknown, ...codes: number[]): error is ClientError {
  return error instanceof ClientError && codes.includes(error.errorCode!);
}

/** Converts what a call throws. Our requests are valid, so only an old broker makes encoding fail. */
export function toClientError(error: unknown): ClientError {
  if (error instanceof ClientError) {
    // Only the cluster client has no retries left. The producer or the consumer will try again.
    error.message = error.message.replace(" (RETRIES_EXHAUSTED)", "");
    return error;
  }
  if (error instanceof EncodeError) {
    return new ClientError(error.message, { reason: "UNSUPPORTED_VERSION", cause: error });
  }
  if (!(error instanceof DecodeError)) throw error;
  return new ClientError(error.message, { reason: "PROTOCOL_ERROR", sent: "maybe", cause: error });
}

/** Returns the error for a Kafka error code, with the broker's explanation if there is one. */
export function createResponseError(
  errorCode: number,
  explanation?: string | null,
  sent: "no" | "maybe" = "maybe",
): ClientError {
  const message = `The broker returned ${formatErrorCode(errorCode)}${
    formatExplanation(explanation)
  }.`;
  const advice = ERROR_ADVICE[errorCode];
  return new ClientError(advice ? `${message} ${advice}` : message, {
    reason: "ERROR_RESPONSE",
    sent,
    errorCode,
  });
}

/**
 * Returns a copy of `error` whose message starts by saying what failed, "Cannot `action`.", and ends
 * with `remark`. A later change of the message would be missing from the stack, which runtimes print.
 */
export function addContext(
  action: string,
  error: ClientError,
  details?: ErrorDetails,
  remark = "",
): ClientError {
  const { name: _, ...properties } = error;
  return new ClientError(`Cannot ${action}. ${error.message} ${remark}`.trimEnd(), {
    ...properties,
    cause: error.cause,
    ...details,
  });
}

/** Returns a partition as Kafka's tools print it: `orders-3`. It also serves as a map key. */
export function formatPartition({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

/** Returns `topic "orders", partition 3` for a message, or only the topic. */
export function describePartition(
  { topic, partition }: { readonly topic: string; readonly partition?: number | undefined },
): string {
  const suffix = partition === undefined ? "" : `, partition ${partition}`;
  return `topic ${JSON.stringify(topic)}${suffix}`;
}
