// Detects the format of pasted text, and extracts the bytes that it describes.

import { DecodeError } from "../../protocol/wire/mod.ts";
import { containsSecret } from "../tls/key_log.ts";
import { readBase64, readHex } from "./digits.ts";
import { readDump, rejectWordDump } from "./dump.ts";
import { readFollowedStream } from "./follow.ts";
import { readTcpdump, selectPackets } from "./packets.ts";
import { FormatMismatch, type Line, type ParsedText } from "./parser.ts";

/** The parsers, from the most specific format to the most permissive. */
const PARSERS = [readFollowedStream, readTcpdump, readDump, rejectWordDump, readHex, readBase64];

const LINE_BREAK = /\r\n?|[\n\u0085\u2028\u2029]/g;
/** The characters that editors and web pages substitute for spaces. */
const UNICODE_SPACE = /[\u00a0\u1680\u2000-\u200b\u202f\u205f\u2060\u3000\ufeff]/g;

/**
 * Returns the bytes in a text, using the first of these formats that matches all of it:
 *
 * 1. A followed stream from tshark or Wireshark, in "raw" or "hex" mode.
 * 2. The output of tcpdump with -x, -X, -xx or -XX.
 * 3. A dump with offsets: xxd, `hexdump -C`, `od -t x1`, `tshark -x` or Wireshark's hex dump.
 * 4. Hexadecimal digits, optionally with `0x`, separators and comments.
 * 5. Base64 or base64url, of at least 12 characters.
 *
 * Time and memory are linear in the length of the text, plus at most 16 MiB for `*` lines.
 *
 * @throws {DecodeError} If no format matches, or the text is in a known format but malformed.
 */
export function readText(text: string): ParsedText {
  // The secrets are hexadecimal, so a parser might otherwise show them as data or quote them.
  if (containsSecret(text)) {
    const problem =
      "it is a TLS key log, not a capture. Pass it with --keylog, or as the keyLog option";
    throw new DecodeError({
      reason: "unknown-format",
      subject: "text",
      path: [],
      offset: 0,
      problem,
    });
  }
  const lines: Line[] = [];
  const normalized = text.replace(/^\ufeff/, "").replace(UNICODE_SPACE, " ");
  normalized.split(LINE_BREAK).forEach((line, i) => {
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
      if (parse === readHex) hexMismatch = error;
    }
  }
  // Plain hexadecimal is the most likely format, so its error is the most useful one.
  const hint = ". Supported formats are hex, base64, hex dumps, and tshark or tcpdump output";
  throw toDecodeError(text, hexMismatch, hint);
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

const SAMPLE_BYTES = 4_096;
const FORMAT_MARKER = /\b0x[0-9a-fA-F]|^Follow: \w+,/m;
const COMMENT = /(?:#|\/\/|;|--).*$/gm;
const PUNCTUATION = /[\s,:[\]{}<>()|"'-]/g;
const QUOTES = /^[bB]?["'`]|["'`][;,]?$/g;
const MIN_HEX_DIGITS = 4;
/** Even a dump whose ASCII column is all letters consists of 69 % hexadecimal digits. */
const MIN_HEX_SHARE = 0.6;

/** Returns whether the start of a file looks like one of the formats of {@linkcode readText}. */
export function looksLikeText(first: Uint8Array): boolean {
  const sample = first.subarray(0, SAMPLE_BYTES);
  const isControl = (byte: number) => byte < 9 || byte > 13 && byte < 32 || byte === 127;
  if (sample.some(isControl)) return false;
  const text = new TextDecoder().decode(sample);
  if (FORMAT_MARKER.test(text) || containsSecret(text)) return true;

  // Comments do not count, because they may be longer than the bytes that they describe.
  const content = text.replace(COMMENT, "").replace(PUNCTUATION, "");
  const digits = content.replace(/[^0-9a-f]/gi, "").length;
  if (digits >= MIN_HEX_DIGITS && digits > MIN_HEX_SHARE * content.length && /\d/.test(content)) {
    return true;
  }
  const unquoted = text.trim().replace(QUOTES, "");
  return /^[\s\w+/=-]{12,}$/.test(unquoted) && !/\S[ \t]+\S/.test(unquoted);
}
