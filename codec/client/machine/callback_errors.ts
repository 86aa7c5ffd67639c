// The rule for what a dialer, a redirector, `sasl.token` or a SASL mechanism throws. Those handle
// credentials, so their errors can have a token in the message, or a whole HTTP request in a
// property. We show only a code or a name, and keep the error where loggers do not print it.

import { getMessage } from "./failure.ts";

/** Matches an error's code or name. Some of OpenSSL's codes contain `SSL/TLS`. */
const IDENTIFIER = /^[A-Za-z][\w/]{0,79}$/;

/** Returns the error's code if that is an identifier, or else its name. It never throws. */
export function identifyError(error: unknown): string {
  try {
    const { code, name } = Object(error);
    return [code, name].find((it) => typeof it === "string" && IDENTIFIER.test(it)) ?? "UNKNOWN";
  } catch {
    return "UNKNOWN";
  }
}

/** The class is in a higher layer, so it is recognised by its fields. A getter may throw. */
export function isClientError(error: unknown): boolean {
  const { name, problem, sent } = Object(error);
  return name === "ClientError" && typeof problem === "string" &&
    (sent === "no" || sent === "maybe");
}

/** Returns a clause about the error. Only a `ClientError` is quoted, as it is meant to be logged. */
export function describeCallbackError(error: unknown): string {
  try {
    const { action, problem } = Object(error);
    if (isClientError(error)) return action ? getMessage(error) : problem;
  } catch {
    // A getter has thrown.
  }
  return `${identifyError(error)} (its message may contain a secret, so see cause.original)`;
}

/** Returns a `cause` that has only the error's stack frames, and the error in the getter `original`. */
export function concealError(original: unknown): Error {
  const cause = new Error("The error may contain a secret, so it is in the property `original`.");
  try {
    const { message, stack } = Object(original);
    if (message === cause.message) return original as Error;
    // A message can have lines that look like frames, such as the output of a child process.
    const lines: string[] = stack.match(/\n +at .*:\d+:\d+\)?$/gm) ?? [];
    const frames = lines.filter((line) => !String(message).includes(line));
    cause.stack = `${cause}${frames.join("")}`;
  } catch {
    cause.stack = `${cause}`;
  }
  return Object.defineProperty(cause, "original", { get: () => original });
}
