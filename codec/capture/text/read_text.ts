// Detects the format of pasted text, and extracts the bytes that it describes.

import { findEncoding } from "../../platform/files.ts";
import { DecodeError } from "../../protocol/wire/mod.ts";
import { containsSecret } from "../tls/key_log.ts";
import { readBase64 } from "./base64.ts";
import { readDump, rejectWordDump } from "./dump.ts";
import { readFollowedStream } from "./follow.ts";
import { readLiteral } from "./literal.ts";
import { readTcpdump, selectPackets } from "./packets.ts";
import { FormatMismatch, type Line, type ParsedText } from "./parser.ts";
import { BYTE_ESCAPE } from "./strings.ts";

/** The parsers, from the most specific format to the most permissive. */
const PARSERS = [
  readFollowedStream,
  readTcpdump,
  readDump,
  rejectWordDump,
  readLiteral,
  readBase64,
];

const LINE_BREAK = /\r\n?|[\n\u0085\u2028\u2029]/g;
/** The characters that editors and web pages substitute for spaces. */
const UNICODE_SPACE = /[\u00a0\u1680\u2000-\u200b\u202f\u205f\u2060\u3000\ufeff]/g;
const FILE_NAME = /^.*\.(p?cap(ng)?\d*|gz|log|checkpoint|bin|hex|txt)\s*$/i;
const EXPECTED_CONTENTS = "this looks like a path. Pass the contents of the file instead";
const NOT_BYTES = ". The text is no capture, log segment or bytes. Supported formats are hex, " +
  "base64, lists of numbers, strings with escapes, hex dumps, and tshark or tcpdump output";

/**
 * Returns the bytes in a text, using the first of these formats that matches all of it:
 *
 * 1. A followed stream from tshark or Wireshark, in "raw" or "hex" mode.
 * 2. The output of tcpdump with -x, -X, -xx or -XX.
 * 3. A dump with offsets: xxd, `hexdump -C`, `od -t x1`, Wireshark, Netty, gdb or lldb.
 * 4. A list of numbers, a string with escapes, or hexadecimal digits, with any text around them.
 * 5. Base64 or base64url, of at least 12 characters.
 *
 * Time and memory are linear in the length of the text, plus at most 16 MiB for `*` lines.
 *
 * @throws {DecodeError} If no format matches, or the text is in a known format but malformed.
 */
export function readText(text: string): ParsedText {
  // The secrets are hexadecimal, so a parser might otherwise show them as data or quote them.
  if (containsSecret(text)) {
    throw createError(
      "it is a TLS key log, not a capture. Pass it with --keylog, or as the keyLog option",
    );
  }
  const lines: Line[] = [];
  text.replace(/^\ufeff/, "").split(LINE_BREAK).forEach((original, i) => {
    // In a string of bytes, such a character is data.
    const line = BYTE_ESCAPE.test(original) ? original : original.replace(UNICODE_SPACE, " ");
    if (/\S/.test(line)) lines.push({ number: i + 1, text: line });
  });

  let hexMismatch = new FormatMismatch("the text contains no bytes", 1);
  for (const parse of PARSERS) {
    try {
      const parsed = parse(lines);
      if (!parsed.chunks.some(({ bytes }) => bytes.length > 0)) continue;
      const mayBePackets = parse !== readFollowedStream && parse !== readTcpdump;
      return mayBePackets && selectPackets(parsed, true) || parsed;
    } catch (error) {
      if (!(error instanceof FormatMismatch)) throw error;
      if (error.isDefinite) throw toDecodeError(text, error, "");
      if (parse === readLiteral) hexMismatch = error;
    }
  }
  if (FILE_NAME.test(text)) throw toDecodeError(text, new FormatMismatch(EXPECTED_CONTENTS, 1), "");
  // Plain hexadecimal is the most likely format, so its error is the most useful one.
  throw toDecodeError(text, hexMismatch, NOT_BYTES);
}

function createError(problem: string): DecodeError {
  return new DecodeError({
    reason: "unknown-format",
    subject: "text",
    path: [],
    offset: 0,
    problem,
  });
}

/** Returns the note that tells the user how a text was read. */
export function describeText({ format, notes }: ParsedText): string {
  return [`Read the text as ${format}`, ...notes].join(". ");
}

/** Returns whether a text has the bytes of one sender, and not packets or both directions. */
export function isOneDirection({ linkType, chunks }: ParsedText): boolean {
  return linkType === undefined && chunks.every(({ side }) => side === 0);
}

function toDecodeError(text: string, mismatch: FormatMismatch, hint: string): DecodeError {
  const { line, column, message } = mismatch;
  const lineBreaks = text.matchAll(LINE_BREAK);
  let lineStart = text.startsWith("\ufeff") ? 1 : 0;
  for (let i = 1; i < line; i++) {
    const { index, 0: lineBreak } = lineBreaks.next().value!;
    lineStart = index + lineBreak.length;
  }
  return new DecodeError({
    reason: "unknown-format",
    subject: "text",
    path: [],
    offset: lineStart + column - 1,
    unit: "character",
    problem: `line ${line}, column ${column}: ${message}${hint}`,
  });
}

/** Returns the text of a file. It is UTF-8, unless it starts with the byte order mark of UTF-16. */
export function decodeTextFile(bytes: Uint8Array): string {
  // Browsers cannot decode a view of a SharedArrayBuffer, so decode a copy.
  return new TextDecoder(findEncoding(bytes)).decode(new Uint8Array(bytes));
}

const SAMPLE_BYTES = 4_096;
/** A control character of ASCII that is not white space. */
const CONTROL = /[^\s!-~\x80-\uffff]/;

/** Returns whether a file starts with text. Captures, segments and frames have control characters. */
export function looksLikeText(first: Uint8Array): boolean {
  const text = decodeTextFile(first.subarray(0, SAMPLE_BYTES));
  return /[!-~]/.test(text) && !CONTROL.test(text);
}
