// Converts the contents of string literals to bytes.

import type { ByteList, JoinedLines } from "./parser.ts";

/** An escape that gives a number. It tells a string of bytes from the strings of a log line. */
export const BYTE_ESCAPE: RegExp = /(?<!\\)(?:\\\\)*\\(?:x[\da-f]{2}|[0-7]|u00)/i;

/** The escapes of C, `\e` of Ruby and Perl, and `\d` of Elixir. */
const LETTER_ESCAPES: Readonly<Record<string, number>> = {
  a: 7,
  b: 8,
  t: 9,
  n: 10,
  v: 11,
  f: 12,
  r: 13,
  e: 27,
  d: 127,
};

const PART =
  /\\x(?<hex>[\da-fA-F]{2})|\\(?<octal>[0-3][0-7]{2}|[0-7]{1,2}(?![0-7]))|\\(?<code>u[\da-fA-F]{4}|U000[\da-fA-F]{5})|\\\n\s*|\\(?<escaped>.?)|[^\\]+/g;

const encoder = new TextEncoder();

/**
 * Appends the bytes of a string literal.
 *
 * @param start The index in `source` of the first character after the opening quote.
 */
export function pushString(list: ByteList, source: JoinedLines, start: number, end: number): void {
  const body = source.text.slice(start, end);
  // Rust and Elixir have no octal escapes, so their "\01" is two bytes. They write "\0" and "\x01".
  const mayLackOctal = (body.includes("\\x") || source.text[start - 2] === "b") &&
    !/(?<!\\)\\[1-7]/.test(body);
  const lacksOctal = mayLackOctal && /\\0(?![0-7])/.test(body);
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

  for (const { 0: part, index, groups } of body.matchAll(PART)) {
    const { hex, octal, code, escaped } = groups!;
    if (hex) {
      list.push(parseInt(hex, 16));
      const isAmbiguous = hex[0] === "0" && /[\da-f]/i.test(body[index + part.length] ?? "");
      if (isAmbiguous && source.text[start - 2] !== "b") {
        notes.add("read two digits after \\x, where C would read more");
      }
    } else if (octal) {
      if (mayLackOctal && octal !== "0") {
        notes.add(`read the digits after \\0 as ${lacksOctal ? "text, as Rust does" : "octal"}`);
      }
      list.push(lacksOctal ? 0 : parseInt(octal, 8));
      if (lacksOctal) pushText(octal.slice(1), start + index);
    } else if (code) pushText(String.fromCodePoint(parseInt(code.slice(1), 16)), start + index);
    else if (escaped === undefined) pushText(part[0] === "\\" ? "" : part, start + index);
    else if (escaped in LETTER_ESCAPES) list.push(LETTER_ESCAPES[escaped]!);
    else if (/\W/.test(escaped)) pushText(escaped, start + index);
    else throw source.mismatch("unknown escape", start + index);
  }
  for (const note of notes) source.note(note, start);
}
