import { ClientError } from "../../codec/client/errors/client_error.ts";

/** Returns a promise that never settles. */
export function hang(): Promise<never> {
  return new Promise(() => {});
}

/** Waits for the next turn of the event loop, by which all pending promise callbacks have run. */
export function nextTurn(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, 0));
}

/** The state of a promise. */
export interface Tracked<T> {
  state: "pending" | "resolved" | "rejected";
  value?: T;
  error?: unknown;
}

/** Makes the state of a promise readable without awaiting it. */
export function track<T>(promise: Promise<T>): Tracked<T> {
  const tracked: Tracked<T> = { state: "pending" };
  promise.then(
    (value) => Object.assign(tracked, { state: "resolved", value }),
    (error) => Object.assign(tracked, { state: "rejected", error }),
  );
  return tracked;
}

/** Returns what a promise rejects with. Fails if it resolves. */
export async function catchRejection(promise: Promise<unknown>): Promise<unknown> {
  const outcome = await promise.then((value) => ({ value }), (error) => ({ error }));
  if ("error" in outcome) return outcome.error;
  throw new Error("Expected a rejection, but the promise has resolved.", { cause: outcome.value });
}

/** Returns the `ClientError` that a promise rejects with. Fails for any other outcome. */
export async function catchClientError(promise: Promise<unknown>): Promise<ClientError> {
  const error = await catchRejection(promise);
  if (error instanceof ClientError) return error;
  throw error;
}
