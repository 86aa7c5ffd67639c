// Helpers that capture what a codec throws, so that tests can assert on it.

import { DecodeError, EncodeError } from "../../mod.ts";

/** Returns the value that `run` throws. Fails if it does not throw. */
export function catchError(run: () => unknown): unknown {
  try {
    run();
  } catch (error) {
    return error;
  }
  throw new Error("Expected an error, but nothing was thrown");
}

/** Returns the `DecodeError` that `run` throws. Fails for any other outcome. */
export function catchDecodeError(run: () => unknown): DecodeError {
  const error = catchError(run);
  if (error instanceof DecodeError) return error;
  throw error;
}

/** Returns the `EncodeError` that `run` throws. Fails for any other outcome. */
export function catchEncodeError(run: () => unknown): EncodeError {
  const error = catchError(run);
  if (error instanceof EncodeError) return error;
  throw error;
}

/** Returns the message of a `DecodeError` or `EncodeError`, "no error", or "untyped: …". */
export function errorMessage(run: () => unknown): string {
  try {
    run();
  } catch (error) {
    if (error instanceof DecodeError || error instanceof EncodeError) return error.message;
    return `untyped: ${error}`;
  }
  return "no error";
}

/** Returns "<reason> at <offset>" for a `DecodeError`, "no error", or "untyped: …". */
export function errorReason(run: () => unknown): string {
  try {
    run();
  } catch (error) {
    return error instanceof DecodeError
      ? `${error.reason} at ${error.offset}`
      : `untyped: ${error}`;
  }
  return "no error";
}
