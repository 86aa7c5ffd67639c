// Uses the streams of a dialer, and reduces what happens to values that a test can compare.

import type { Duplex } from "kafka-wire";

export interface Failure {
  readonly code: string;
  /** Whether the dialer reported an untrusted certificate. */
  readonly untrusted: boolean;
}

/** Writes `text` as a view into a larger buffer, returns the echo and closes the connection. */
export async function roundTrip(duplex: Duplex, text: string): Promise<string> {
  const writer = duplex.writable.getWriter();
  await writer.write(new TextEncoder().encode(`<${text}>`).subarray(1, -1));
  const reader = duplex.readable.getReader();
  let echo = "";
  while (echo.length < text.length) {
    const { value, done } = await reader.read();
    if (done) break;
    echo += new TextDecoder().decode(value);
  }
  await writer.close();
  await reader.cancel();
  close(duplex);
  return echo;
}

export async function readText({ readable }: Duplex): Promise<string> {
  let text = "";
  const reader = readable.getReader();
  for (let next; !(next = await reader.read()).done;) text += new TextDecoder().decode(next.value);
  return text;
}

/** Closes a connection that may be closed already. */
export function close(duplex: Duplex): void {
  Promise.resolve().then(() => duplex.close?.()).catch(() => {});
}

export async function getFailure(promise: Promise<unknown>): Promise<Failure> {
  const error = await promise.then(() => ({ code: "NO_FAILURE" }), (error) => error);
  return { code: error.code ?? error.name, untrusted: error.reason === "TLS_IDENTITY" };
}

export const failed = (code: string): Failure => ({ code, untrusted: false });
export const untrusted = (code: string): Failure => ({ code, untrusted: true });

/** Returns the message of the error that a promise rejects with. */
export function getMessage(promise: Promise<unknown>): Promise<string> {
  return promise.then(() => "no failure", (error) => String(error?.message ?? error));
}
