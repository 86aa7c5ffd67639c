// Connects a producer or a consumer, and reports its events on standard error.

import type { ClientEvent } from "../../../client/cluster_client/events.ts";
import type { Output } from "../output.ts";
import { describeError, rethrowAsCliError } from "./errors.ts";

/** The time that a command has to finish its work after it was stopped. */
export const CLOSE_TIMEOUT_MS = 10_000;

/** Returns the client, or `undefined` if `signal` is aborted first. Later, the signal has no effect. */
export async function connectUnlessStopped<Client>(
  connect: (signal: AbortSignal) => Promise<Client>,
  signal: AbortSignal,
): Promise<Client | undefined> {
  const connecting = new AbortController();
  const abort = () => connecting.abort();
  signal.addEventListener("abort", abort);
  try {
    return await connect(connecting.signal);
  } catch (error) {
    return signal.aborted ? undefined : rethrowAsCliError(error);
  } finally {
    signal.removeEventListener("abort", abort);
  }
}

/** Returns an `onEvent` that prints the warnings, and the other events that a user should see. */
export function reportEvents(output: Output, isVerbose = false): (event: ClientEvent) => void {
  const types = ["recovered", "dynamicConfig", ...isVerbose ? ["assigned", "revoked"] : []];
  return (event) => {
    if (event.level === "debug" || event.level === "info" && !types.includes(event.type)) return;
    const message = "error" in event ? describeError(event.error) : event.message;
    const mayRepeat = event.type === "lost" || event.type === "commitFailed";
    output.printError(mayRepeat ? `${message} Records may be printed again.` : message);
  };
}
