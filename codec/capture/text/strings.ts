// Converts the contents of string literals to bytes.

import { type ByteList, hexDigitAt, type JoinedLines } from "./parser.ts";

/**
 * An escape that gives a number, after an even number of other backslashes. It tells a string of
 * bytes from the strings of a log line.
 */
export const BYTE_ESCAPE: RegExp = /(?<!\\)(?:\\\\)*\\(?:x[\da-f]{2}|[0-7]|u00)/i;

/** A character literal, such as `'a'`, `'\x00'` or Rust's `b'a'`. */
export const CHARACTER: RegExp = /b?'(?:[^'\\]|\\.\w{0,3})'/;

/** The escapes of C, and `\e` of Ruby and Perl. */
const LETTER_ESCAPES: Readonly<Record<string, number>> = {
  a: 7,
  b: 8,
  t: 9,
  n: 10,
  v: 11,
  f: 12,
  r: 13,
  e: 27,
};

/** One escape, or the text up to the next one. */
const PART = new RegExp(
  [
    /\\x(?<hex>[\da-fA-F]{2})/,
    /\\(?<octal>[0-3][0-7]{2}|[0-7]{1,2}(?![0-7]))/,
    /\\(?<unicode>u[\da-fA-F]{4}|U000[\da-fA-F]{5})/,
    /\\\n\s*/, // The string continues on the next line.
    /\\(?<escaped>.?)/,
    /(?<plain>[^\\]+)/,
  ].map(({ source }) => source).join("|"),
  "g",
);

const encoder = new TextEncoder();

/**
 * Appends the bytes of a string literal.
 *
 * @param start The index in `source` of the first character after the opening quote.
 */
export function pushString(list: ByteList, source: JoinedLines, start: number, end: number): void {
  const body = source.text.slice(start, end);
  const hasPrefix = source.text[start - 2] === "b";
  // Rust has no octal escapes, so its "\01" is two bytes. It also writes a lone "\0", and no "\1".
  const mayBeRust = hasPrefix && !/(?<!\\)\\[1-7]/.test(body);
  const isRust = mayBeRust && /\\0(?![0-7])/.test(body);
  // Lua's escapes are decimal, so they end at 255.
  const mayBeLua = !hasPrefix && !/(?<!\\)\\(?:2[6-7]\d|3\d\d|x)/.test(body);
  const notes = new Set<string>();
  if (body.includes("...")) notes.add('read "..." as three dots, but it may stand for more bytes');
  const pushText = (text: string, index: number) => {
    if (text.includes("\ufffd")) {
      throw source.mismatch("a byte was lost when it was printed as text", index);
    }
    const bytes = encoder.encode(text);
    if (bytes.length > text.length) notes.add("read the characters outside ASCII as UTF-8");
    for (const byte of bytes) list.push(byte);
  };

  // `matchAll` would copy the expression for each string, which takes longer than reading it.
  PART.lastIndex = 0;
  for (let match; (match = PART.exec(body));) {
    const { 0: part, index, groups } = match;
    const { hex, octal, unicode, escaped, plain } = groups!;
    const at = start + index;
    if (hex) {
      list.push(parseInt(hex, 16));
      const mayContinue = hex[0] === "0" && hexDigitAt(body, index + part.length) >= 0;
      if (mayContinue && !hasPrefix) {
        notes.add("read two digits after \\x, where C would read more");
      }
    } else if (octal) {
      if (mayBeRust && octal !== "0") {
        notes.add(`read the digits after \\0 as ${isRust ? "text, as Rust does" : "octal"}`);
      }
      if (mayBeLua && parseInt(body.slice(index + 1, index + 4)) > 7) {
        notes.add("read the escapes as octal, but Lua's would be decimal");
      }
      if (isRust) pushText(`\0${octal.slice(1)}`, at);
      else list.push(parseInt(octal, 8));
    } else if (unicode) pushText(String.fromCodePoint(parseInt(unicode.slice(1), 16)), at);
    else if (plain) pushText(plain, at);
    else if (escaped !== undefined) {
      if (escaped in LETTER_ESCAPES) list.push(LETTER_ESCAPES[escaped]!);
      else if (/\W/.test(escaped)) pushText(escaped, at);
      else throw source.mismatch("unknown escape", at);
    }
  }
  for (const note of notes) source.note(note, start);
}
