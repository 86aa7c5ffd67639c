// Turns each kind of cause into a `ClientError`.

import { DecodeError, EncodeError } from "../../protocol/wire/mod.ts";
import { ClientError } from "./client_error.ts";
import { formatErrorCode } from "../cluster/error_codes.ts";
import { ERROR_ADVICE } from "./advice.ts";
import { formatExplanation } from "./response_errors.ts";

export type ErrorDetails = Partial<ConstructorParameters<typeof ClientError>[1]>;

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
