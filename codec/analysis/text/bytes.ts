// Formats bytes as hex, ASCII and hex dumps.

import { formatNumber } from "../../capture/format.ts";
import { isMasked } from "../../capture/kafka/redaction.ts";
import { recognizePayload } from "../payload.ts";
import { escapeControls, formatString } from "./strings.ts";
import { tryDecodeUtf8 } from "./utf8.ts";

/** The number of bytes in one row of a hex dump. */
export const ROW_BYTES = 16;

/** The width of two groups of eight hex pairs. */
const HEX_COLUMNS = 48;
const MIN_OFFSET_DIGITS = 4;
const ROWS_BEFORE_CARET = 2;
const ROWS_AFTER_CARET = 1;
const MAX_INLINE_BYTES = 24;
const MAX_PAYLOAD_LENGTH = 200;

/** Returns two hex digits for each byte. */
export function toHexPairs(bytes: Uint8Array): string[] {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0"));
}

/** Like {@linkcode toHexPairs}, but with `**` for a masked byte, which would look like data. */
export function formatHexPairs(bytes: Uint8Array): string[] {
  return toHexPairs(bytes).map((pair, i) => isMasked(bytes, i) ? "**" : pair);
}

/** Returns the bytes as ASCII, with a dot for each unprintable byte. */
export function toAscii(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte < 32 || byte > 126 ? "." : String.fromCharCode(byte))
    .join("");
}

/** Returns the first bytes in hex, followed by their text if they are mostly ASCII. */
export function formatBytes(bytes: Uint8Array): string {
  if (bytes.length === 0) return "(0 bytes)";
  const shown = bytes.subarray(0, MAX_INLINE_BYTES);
  const ascii = toAscii(shown);
  const isMostlyAscii = ascii.replaceAll(".", "").length * 2 > shown.length;
  const text = isMostlyAscii ? ` ${JSON.stringify(ascii)}` : "";
  const total = bytes.length > shown.length ? `… (${formatNumber(bytes.length)} bytes)` : "";
  return formatHexPairs(shown).join("") + text + total;
}

/** Formats the start of a record key, value or header value. A string is a redaction placeholder. */
export function formatPayload(payload: Uint8Array | string | null): string {
  if (payload === null) return "null";
  if (typeof payload === "string") return formatString(payload);
  const { format, text, schemaId, bytes } = recognizePayload(payload);
  const schema = schemaId === undefined ? "" : `(schema ${schemaId}) `;
  if (text === undefined) return schema + (bytes.length === 0 ? "" : "0x") + formatBytes(bytes);
  // Text is always quoted, so that it cannot be mistaken for JSON, bytes or null.
  const shown = text.slice(0, MAX_PAYLOAD_LENGTH);
  const start = format === "json" ? shown.replace(/[\t\n\r]\s*/g, " ") : JSON.stringify(shown);
  const rest = shown === text ? "" : `… (${formatNumber(bytes.length)} bytes)`;
  return schema + escapeControls(start) + rest;
}

/** Formats a SASL token. Those of PLAIN and OAUTHBEARER are text with control characters. */
export function formatToken(token: Uint8Array | string): string {
  if (typeof token === "string") return formatString(token);
  const text = tryDecodeUtf8(token);
  return text === undefined ? formatBytes(token) : formatString(text);
}

/** Returns a hex dump of `bytes`. */
export function dumpBytes(bytes: Uint8Array): string[] {
  const rows = Math.ceil(bytes.length / ROW_BYTES);
  return Array.from({ length: rows }, (_, row) => formatRow(bytes, row, MIN_OFFSET_DIGITS));
}

/**
 * Returns a hex dump of the rows around `offset`, with a caret under that byte. If `offset` is past
 * the end, the caret points just after the last byte.
 */
export function dumpAroundOffset(bytes: Uint8Array, offset: number): string[] {
  const position = Math.min(offset, bytes.length);
  const caretRow = Math.floor(position / ROW_BYTES);
  const digits = Math.max(MIN_OFFSET_DIGITS, (bytes.length - 1).toString(16).length);
  const column = position % ROW_BYTES;
  const hexColumn = digits + 2 + column * 3 + (column < 8 ? 0 : 1);
  const asciiColumn = digits + 2 + HEX_COLUMNS + 2 + column;
  const hexCaret = " ".repeat(hexColumn) + (position < bytes.length ? "^^" : "^");

  const lines: string[] = [];
  const firstRow = Math.max(0, caretRow - ROWS_BEFORE_CARET);
  for (let row = firstRow; row <= caretRow + ROWS_AFTER_CARET; row++) {
    if (row <= caretRow || row * ROW_BYTES < bytes.length) {
      lines.push(formatRow(bytes, row, digits));
    }
    if (row === caretRow) lines.push(`${hexCaret.padEnd(asciiColumn)}^`);
  }
  return lines;
}

function formatRow(bytes: Uint8Array, row: number, offsetDigits: number): string {
  const start = row * ROW_BYTES;
  const rowBytes = bytes.subarray(start, start + ROW_BYTES);
  const pairs = formatHexPairs(rowBytes);
  const hex = `${pairs.slice(0, 8).join(" ")}  ${pairs.slice(8).join(" ")}`;
  const offset = start.toString(16).padStart(offsetDigits, "0");
  return `${offset}  ${hex.padEnd(HEX_COLUMNS)}  ${toAscii(rowBytes)}`.trimEnd();
}
