// Formats a whole record key, value or header value for the record viewer.

import { type Payload, recognizePayload } from "../../../analysis/payload.ts";
import { dumpBytes, toHexPairs } from "../../../analysis/text/bytes.ts";
import { escapeControls } from "../../../analysis/text/strings.ts";
import { formatCount } from "../../../capture/format.ts";

/** The limit on the text that is shown. Browsers take seconds to lay out a longer one. */
const MAX_SHOWN_LENGTH = 2_000_000;
const MAX_DUMPED_BYTES = 256 * 1_024;
/** Without a limit, the indentation of nested arrays would grow quadratically. */
const MAX_INDENT_LEVELS = 20;
const FORMAT_NAMES = { json: "JSON", text: "text", bytes: "binary" } as const;
/** Matches a string, an empty object or array, a punctuation mark, or whitespace. */
const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g;

/** A payload as the record viewer shows it. */
interface PayloadView {
  /** The format and size, such as `JSON, schema ID 7, 120 bytes`. */
  readonly description: string;
  /** The escaped text, or a hex dump. */
  readonly shown: string;
  readonly isHexDump: boolean;
  readonly isTruncated: boolean;
  /** Returns the whole text without escapes, or all bytes as hex digits. */
  readonly getClipboardText: () => string;
}

/** Formats a payload as JSON, text or a hex dump. A hex dump includes the schema ID. */
export function createPayloadView(
  bytes: Uint8Array,
  indentsJson: boolean,
  isInternal: boolean = false,
): PayloadView {
  // Kafka's own records start with a version, which can look like a schema ID.
  const { format, text, schemaId }: Payload = isInternal
    ? { format: "bytes", bytes }
    : recognizePayload(bytes);
  const description = [
    bytes.length > 0 && FORMAT_NAMES[format],
    schemaId !== undefined && `schema ID ${schemaId}`,
    formatCount(bytes.length, "byte"),
  ].filter(Boolean).join(", ");
  if (text === undefined) {
    return {
      description,
      shown: dumpBytes(bytes.subarray(0, MAX_DUMPED_BYTES)).join("\n"),
      isHexDump: true,
      isTruncated: bytes.length > MAX_DUMPED_BYTES,
      getClipboardText: () => toHexPairs(bytes).join(""),
    };
  }
  const whole = format === "json" && indentsJson ? indentJson(text) : text;
  return {
    description,
    shown: whole.slice(0, MAX_SHOWN_LENGTH).replace(/[^\t\n\r]+/g, escapeControls),
    isHexDump: false,
    isTruncated: whole.length > MAX_SHOWN_LENGTH,
    getClipboardText: () => whole,
  };
}

/**
 * Indents valid JSON by changing only its whitespace. Parsing it would round large integers, drop
 * duplicate keys and reorder numeric ones.
 */
function indentJson(json: string): string {
  let depth = 0;
  const breakLine = () => `\n${"  ".repeat(Math.min(depth, MAX_INDENT_LEVELS))}`;
  return json.replace(JSON_TOKEN, (token) => {
    switch (token) {
      case "{":
      case "[":
        depth++;
        return token + breakLine();
      case "}":
      case "]":
        depth--;
        return breakLine() + token;
      case ",":
        return token + breakLine();
      case ":":
        return ": ";
      default:
        return token.startsWith('"') ? token : token.replace(/\s+/, "");
    }
  });
}
