// Parses text that contains nothing but the bytes, in hexadecimal or base64.

import { formatBase64, parseBase64 } from "../../protocol/wire/base64.ts";
import {
  ByteList,
  EXPECTED_HEX_PAIRS,
  FormatMismatch,
  hexDigitAt,
  type Line,
  Notes,
  type ParsedText,
  skipCommentLine,
  skipHexDigits,
  skipSpaces,
} from "./parser.ts";

// "//" and "--" also occur in base64, so they start a comment only after a separator.
const COMMENT_START = /[#;]|\/\*|(?:^|[\s,])(?:\/\/|--)/;

/**
 * Parses groups of hexadecimal digits, with or without `0x`, separated by white space or commas.
 * Colons and dashes may separate only single bytes, because a longer group before a colon is
 * probably the offset of a corrupt hex dump.
 */
export function readHex(lines: readonly Line[]): ParsedText {
  const notes = new Notes();
  const list = new ByteList();
  let hasPrefixed = false;
  let hasUnprefixed = false;
  let hasCommas = false;
  for (const line of removeQuotes(lines)) {
    if (skipCommentLine(line, notes)) continue;
    const commentStart = line.text.search(COMMENT_START);
    if (commentStart >= 0) notes.add("skipped a comment", line.number);
    const text = commentStart < 0 ? line.text : line.text.slice(0, commentStart);
    const mismatch = (problem: string, index: number) =>
      new FormatMismatch(problem, line.number, index + 1);

    for (let at = skipSpaces(text, 0); at < text.length;) {
      const isPrefixed = text[at] === "0" && (text[at + 1] === "x" || text[at + 1] === "X");
      const start = isPrefixed ? at + 2 : at;
      const end = skipHexDigits(text, start);
      if (isPrefixed && end - start === 1) list.push(hexDigitAt(text, start));
      else if (end > start && (end - start) % 2 === 0) list.pushHex(text, start, end);
      else throw mismatch(EXPECTED_HEX_PAIRS, end);
      hasPrefixed ||= isPrefixed;
      hasUnprefixed ||= !isPrefixed;

      at = skipSpaces(text, end);
      if (text[end] === ":" || text[end] === "-") {
        if (end - start !== 2) throw mismatch("expected a single byte before the separator", end);
        at = skipSpaces(text, end + 1);
        if (at < text.length && skipHexDigits(text, end + 1) !== end + 3) {
          throw mismatch("expected a single byte after the separator", end + 1);
        }
      } else if (text[at] === ",") {
        hasCommas = true;
        at = skipSpaces(text, at + 1);
      } else if (at === end && at < text.length) {
        throw mismatch("expected a space or a hexadecimal digit", at);
      }
    }
    // In a list such as "0x10, 18", the numbers without a prefix are probably decimal.
    if (hasPrefixed && hasUnprefixed && hasCommas) {
      throw mismatch('expected "0x" before every number or before none', 0);
    }
  }
  return {
    format: "hexadecimal",
    chunks: [{ side: 0, bytes: list.bytes }],
    notes: notes.toArray(),
  };
}

/** The shortest text that is read as base64. Anything shorter could be an ordinary word. */
const MIN_BASE64_LENGTH = 12;
/** With fewer letters from g to z than this, the text is probably hexadecimal with a typo. */
const MIN_NON_HEX_SHARE = 1 / 16;

/** Parses base64 or base64url (RFC 4648), with optional padding, in lines of equal length. */
export function readBase64(lines: readonly Line[]): ParsedText {
  const rows = removeQuotes(lines).map(({ text }) => text.trim());
  const width = rows[0]?.length ?? 0;
  const isWrapped = rows.every(({ length }, i) =>
    length === width || length < width && i === rows.length - 1
  );
  const text = rows.join("");
  const isUrlSafe = /[-_]/.test(text) && !/[+/]/.test(text);
  let standard = isUrlSafe ? text.replaceAll("-", "+").replaceAll("_", "/") : text;
  if (!text.endsWith("=")) standard = standard.padEnd(Math.ceil(text.length / 4) * 4, "=");

  const bytes = isWrapped ? parseBase64(standard) : undefined;
  const digits = text.replaceAll("=", "").length;
  const nonHexLetters = text.replace(/[^g-z]+/gi, "").length;
  const isPlausible = digits >= MIN_BASE64_LENGTH && nonHexLetters >= MIN_NON_HEX_SHARE * digits;
  // Encoding the bytes again rejects text whose unused bits are not zero.
  if (!bytes || !isPlausible || formatBase64(bytes) !== standard) {
    throw new FormatMismatch("expected base64", 1);
  }
  return { format: isUrlSafe ? "base64url" : "base64", chunks: [{ side: 0, bytes }], notes: [] };
}

const OPENING_QUOTE = /^[bB]?["'`\u2018\u2019\u201c\u201d\u201e]/;
const CLOSING_QUOTE = /["'`\u2018\u2019\u201c\u201d][;,]?$/;

/** Removes a pair of quotes around the whole text, without changing any column numbers. */
function removeQuotes(lines: readonly Line[]): readonly Line[] {
  const [first, last] = [lines[0], lines.at(-1)];
  const opening = first && OPENING_QUOTE.exec(first.text.trimStart())?.[0];
  if (!opening || !last || !CLOSING_QUOTE.test(last.text.trimEnd())) return lines;
  return lines.map((line) => {
    let { text } = line;
    if (line === last) text = text.trimEnd().replace(CLOSING_QUOTE, "");
    if (line === first) text = text.replace(opening, " ".repeat(opening.length));
    return text === line.text ? line : { ...line, text };
  }).filter(({ text }) => /\S/.test(text));
}
