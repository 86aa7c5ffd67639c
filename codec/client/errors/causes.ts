// Creates a `ClientError` from its cause: a failed connection or call, an exception, or the
// `ClientError` of one step in a larger action.
//
// These types carry a failure until then:
//
//   Failure        why a `Connection` must end
//   FailureDetail  the same with the addresses, from `AddressSelector`; part of `disconnected`
//   LoggedFailure  a node's last `disconnected`, in `FailureLog`
//   Cause          why a call fails or waits, from `Cluster`; becomes `callFailed` or `ErrorFields`
//   ErrorFields    the properties of the `ClientError`
//
// The internal types call their text `problem`, and hold a `FailureDetail` in `connectionFailure`.
// The public ones differ: the text of a `FailureDetail` is its `message`, and `detail` is the text
// of `callFailed`, but the `FailureDetail` of `disconnected`.

import { DecodeError, EncodeError } from "../../protocol/wire/mod.ts";
import type { Cause } from "../cluster/effects.ts";
import { findAdvice, findErrorAdvice } from "./advice.ts";
import { ClientError, type ErrorDetails } from "./client_error.ts";

/** The fields of a `ClientError`, before it is known which action has failed. */
export type ErrorFields = ErrorDetails & Pick<ClientError, "problem">;

/** Returns the error for an action, such as `call Metadata`, with the advice for its failure. */
export function createFailureError(action: string, fields: ErrorFields): ClientError {
  const advice = fields.advice ?? findAdvice({ ...fields, action });
  return new ClientError(fields.problem, { ...fields, action, advice });
}

/**
 * Converts what a call has thrown to a `ClientError`, and rethrows an unexpected exception. It is
 * meant for requests that the library builds itself. Those are valid, so an `EncodeError` can only
 * mean that the broker is too old for them.
 */
export function toClientError(error: unknown): ClientError {
  if (error instanceof ClientError) return error;
  if (error instanceof EncodeError) {
    return new ClientError(error.message, { reason: "UNSUPPORTED_VERSION", cause: error });
  }
  if (!(error instanceof DecodeError)) throw error;
  return new ClientError(error.message, { reason: "PROTOCOL_ERROR", sent: "maybe", cause: error });
}

/**
 * Returns the error for an action that has failed because one of its steps has failed. For example,
 * if the step `find its coordinator` fails during the action `describe group "g"`, the result
 * reads: Cannot describe group "g": cannot find its coordinator: …
 *
 * The new error copies the properties of the step's error, and `details` overrides them. It does
 * not copy `outcome`, which describes only the step.
 */
export function addContext(
  action: string,
  error: ClientError,
  details?: Partial<ErrorDetails>,
): ClientError {
  // An error from `throwOnError` has an error code but no advice, so look that up here.
  const advice = error.advice ?? findErrorAdvice(error.errorCode);
  const inherited = { ...error, cause: error.cause, outcome: undefined, advice };
  return new ClientError(describeCause(error), { ...inherited, action, ...details });
}

/** Returns an error as a clause, for use in the `problem` of another error. */
export function describeCause({ action, problem }: ClientError): string {
  return action ? `cannot ${action}: ${problem}` : problem;
}

/** Converts a cause that the `Cluster` machine has found to the fields of an error. */
export function toErrorFields(cause: Cause): Omit<ErrorFields, "reason"> {
  const { problem, lastFailure, errorCode, advice, blamesRequest, connectionFailure: failure } =
    cause;
  const nodeId = cause.nodeId! >= 0 ? cause.nodeId : undefined;
  const { code = cause.code, tlsProblem, advertised, dialled, isRedirected } = failure ?? {};
  const details = { code, phase: cause.phase, tlsProblem, advertised, dialled, isRedirected };
  const fields = { problem, lastFailure, errorCode, nodeId, advice, blamesRequest, ...details };
  return failure?.cause === undefined ? fields : { ...fields, cause: failure.cause };
}

/**
 * Converts the error of an attempt to a cause for `explainWait`. The timeout of a call is no cause,
 * unless it has an error code: it has only described the connections as they were at that time.
 */
export function toCause(error: ClientError): Cause | undefined {
  const { reason, route, problem, lastFailure, errorCode, advice, blamesRequest } = error;
  if (reason === "CALL_TIMEOUT" && route && errorCode === undefined) return undefined;
  const code = reason === "THROTTLED" ? reason : undefined;
  const connectionFailure = lastFailure && error;
  return { problem, lastFailure, errorCode, advice, blamesRequest, code, connectionFailure };
}
