// Formats values for the event list and the field tree.

import { getErrorFamily } from "../../../analysis/error_impact.ts";
import { findErrors, type FrameEvent, isErrorCodeField } from "../../../analysis/event_fields.ts";
import { formatHexPairs, toAscii } from "../../../analysis/text/bytes.ts";
import { escapeControls } from "../../../analysis/text/strings.ts";
import type { LogRecordEvent } from "../../../capture/event.ts";
import { formatCount } from "../../../capture/format.ts";
import { findErrorCode } from "../../../protocol/catalog/error_codes.ts";
import { findApi } from "../../../protocol/frame/headers.ts";
import type { ResponseError } from "../../../protocol/response/find_errors.ts";
import { DecodeError, type Path } from "../../../protocol/wire/errors.ts";
import type { Severity } from "../protocol.ts";

/** The result of `buildFieldDocs`. The build substitutes it for this name. */
declare const FIELD_DOCS: Readonly<Record<string, string>>;

const PREVIEW_BYTES = 16;

/** Returns Kafka's name for an API key. */
export function findApiName(apiKey: number): string | undefined {
  return findApi(apiKey)?.name;
}

/** Returns the versions, tag and description of a field, or `""` if the schema lacks it. */
export function findFieldDoc(messageName: string | undefined, path: Path): string {
  return path.length === 0 ? "" : FIELD_DOCS[`${messageName}.${formatFieldNames(path)}`] ?? "";
}

/** Returns a path without its array indexes, such as `brokers.port`. */
export function formatFieldNames(path: Path): string {
  return path.filter((step) => typeof step === "string").join(".");
}

/** Returns the type of a metadata, control or coordinator record. Other records have none. */
export function getRecordTypeName(
  { metadata, control, coordinator }: Pick<LogRecordEvent, "metadata" | "control" | "coordinator">,
): string | undefined {
  if (metadata) return "name" in metadata ? metadata.name : `record type ${metadata.type}`;
  return control?.name ?? coordinator?.name;
}

/** Formats a number, boolean or null. An error code is followed by its name. */
export function formatScalar(fieldName: string, value: unknown): string {
  if (typeof value !== "number" || !isErrorCodeField(fieldName)) return `${value}`;
  return `${value} ${findErrorCode(value)?.name ?? "(unknown error code)"}`;
}

/** Returns the length and the first bytes in hex, and also as text if they are printable. */
export function previewBytes(bytes: Uint8Array): string {
  if (bytes.length === 0) return "0 bytes";
  const shown = bytes.subarray(0, PREVIEW_BYTES);
  const hex = formatHexPairs(shown).join(" ") + (bytes.length > shown.length ? " …" : "");
  const isPrintable = shown.every((byte) => byte >= 32 && byte < 127);
  const text = isPrintable ? ` ${JSON.stringify(toAscii(shown))}` : "";
  return `${formatCount(bytes.length, "byte")}: ${hex}${text}`;
}

/** Returns a string in the syntax of filters, with invisible characters escaped. */
export function quoteFilterValue(text: string): string {
  return `"${escapeControls(text.replace(/["\\]/g, "\\$&"))}"`;
}

/** Returns how to highlight an error code. */
export function getErrorSeverity(code: number): Severity {
  if (code === 0) return "normal";
  const { impact } = getErrorFamily(code);
  return impact === "fatal" ? "error" : impact === "routine" ? impact : "retriable";
}

/** Returns the first of the most severe errors in a response. */
export function findWorstError(event: FrameEvent): ResponseError | undefined {
  const errors = event.direction === "response" ? findErrors(event) : [];
  const find = (severity: Severity) =>
    errors.find(({ code }) => getErrorSeverity(code) === severity);
  return find("error") ?? find("retriable") ?? errors[0];
}

/** Returns the message to show for an error. */
export function describeError(error: unknown): string {
  if (!(error instanceof Error)) return `${error}`;
  // The browser's own messages for these two do not suggest a cause.
  if (error.name === "NotReadableError" || error.name === "NotFoundError") {
    return "Cannot read the file. Check that it is not a folder, that you have permission to " +
      "read it, and that it has not been moved or changed.";
  }
  // No particular byte is at fault if the format is unknown. A text's problem has its line.
  const isUnknown = error instanceof DecodeError && error.reason === "unknown-format";
  return isUnknown && error.problem || error.message;
}
