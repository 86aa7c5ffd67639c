// Turns a failed connection or call, an exception or the error of a step into a `ClientError`.

import { DecodeError, EncodeError } from "../../protocol/wire/mod.ts";
import type { FailureDetail } from "../connection/effects.ts";
import type { FailureReason } from "../machine/failure.ts";
import { findAdvice, findErrorAdvice } from "./advice.ts";
import { ClientError, type ErrorDetails } from "./client_error.ts";

/** A failure that has not been attributed to an action yet. */
export type Failure = ErrorDetails & Pick<ClientError, "problem">;

/** Returns the error for an action, such as `call Metadata`, with the advice for its failure. */
export function createFailureError(action: string, failure: Failure): ClientError {
  const details = { ...failure, action };
  return new ClientError(failure.problem, { advice: findAdvice(details), ...details });
}

/** Converts what a call throws. Our requests are valid, so only an old broker makes encoding fail. */
export function toClientError(error: unknown): ClientError {
  if (error instanceof ClientError) return error;
  if (error instanceof EncodeError) {
    return new ClientError(error.message, { reason: "UNSUPPORTED_VERSION", cause: error });
  }
  if (!(error instanceof DecodeError)) throw error;
  return new ClientError(error.message, { reason: "PROTOCOL_ERROR", sent: "maybe", cause: error });
}

/**
 * Returns the error for an action that has failed because one of its steps has. It has the
 * properties of the step's error, except for its outcome and for those in `details`.
 */
export function addContext(
  action: string,
  error: ClientError,
  details?: Partial<ErrorDetails>,
): ClientError {
  const advice = error.advice ?? findErrorAdvice(error.errorCode); // `throwOnError` gives none.
  const inherited = { ...error, cause: error.cause, outcome: undefined, advice };
  return new ClientError(describeCause(error), { ...inherited, action, ...details });
}

/** Describes an error as a part of another's problem. */
export function describeCause({ action, problem }: ClientError): string {
  return action ? `cannot ${action}: ${problem}` : problem;
}

/** Returns a copy of a timeout with the connection failure that explains it, if there is one. */
export function addLastFailure(
  error: ClientError,
  failure: FailureDetail & { readonly reason: FailureReason } | undefined,
): ClientError {
  if (!failure) return error;
  const { reason: lastFailure, code, tlsProblem, message } = failure;
  const details = { ...error, cause: error.cause, lastFailure, code, tlsProblem };
  const problem = `${error.problem}. Last connection failure: ${message}`;
  return new ClientError(problem, { ...details, advice: findAdvice(details) });
}
