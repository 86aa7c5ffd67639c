import { aNumber, findOptionIssues, throwOnErrors } from "../../protocol/options/validate.ts";

/**
 * The options of `close()`. If one is unknown or invalid, the client closes all the same, and
 * `close` then rejects with an `OptionsError`. So that `close` can be a listener, it ignores an
 * argument that is an event, an error or no object.
 */
export interface CloseOptions {
  /** The time limit in milliseconds. Connections that are still busy then are closed. */
  readonly timeoutMs?: number | undefined;
}

/**
 * Implements a client's `close`: calls `close` whatever the options are, with their `timeoutMs` if
 * that is valid. A wrong option is thrown afterwards, unless closing has failed.
 */
export function closeWith(
  options: CloseOptions | undefined,
  close: (timeoutMs: number | undefined) => Promise<void>,
): Promise<void> {
  const timeoutMs = aNumber(0);
  const closing = close(timeoutMs.test(options?.timeoutMs) ? options!.timeoutMs : undefined);
  // As a listener, `close` receives a signal's name, an exit code, an event or an error. Nobody would
  // catch the rejection.
  if (Object(options) !== options || options instanceof Event || options instanceof Error) {
    return closing;
  }
  const issues = findOptionIssues(options, { timeoutMs });
  return issues.length === 0 ? closing : closing.then(() => throwOnErrors(issues));
}
