import { findErrorCode } from "./catalog/error_codes.ts";

/** Returns Kafka's name for an error code, or `error code 999` for an unknown one. */
export function formatErrorCode(code: number): string {
  return findErrorCode(code)?.name ?? `error code ${code}`;
}
