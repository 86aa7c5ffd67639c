import { ClientError } from "../client_error.ts";
import type { Endpoint } from "../redirect/mod.ts";

export type ErrorDetails = ConstructorParameters<typeof ClientError>[1];

/** Returns the error of a failed operation, such as `connect` or `call Metadata`. */
export function createError(what: string, details: ErrorDetails, why: string): ClientError {
  const { reason, phase, sent } = details;
  const where = phase ? ` in ${phase}` : "";
  const certainty = sent === "maybe" ? ", perhaps sent" : ", not sent";
  const message = `Cannot ${what}: ${reason}${where}${what.startsWith("call") ? certainty : ""}`;
  return new ClientError(`${message}: ${why}`, details);
}

/** Formats both addresses, as far as they are known. */
export function placeOf({ advertised, dialled }: ErrorDetails): string {
  const from = `advertised ${textOf(advertised!)}`;
  const differs = dialled && textOf(dialled) !== textOf(advertised!);
  return differs ? `${from}, dialled ${textOf(dialled)}` : from;
}

function textOf({ host, port }: Endpoint): string {
  return `${host}:${port}`;
}
