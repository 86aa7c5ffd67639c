// Parses one line of a hex dump: an offset, the bytes, and optionally the same bytes as ASCII.

import {
  type ByteList,
  EXPECTED_HEX_PAIRS,
  FormatMismatch,
  type Line,
  skipHexDigits,
  skipSpaces,
} from "./parser.ts";

export interface DumpLine {
  readonly number: number;
  readonly isIndented: boolean;
  /** The digits of the offset. Their base is determined later, from all lines. */
  readonly offset: string;
  /** The punctuation of the offset: `0x:` in tcpdump, `:` in xxd, and otherwise none. */
  readonly offsetStyle: "0x:" | ":" | "";
  /** The number of spaces between the offset and the bytes. */
  readonly spacing: number;
  /** The index of the line's first byte in the list that it was appended to. */
  readonly start: number;
  /** The number of bytes. It is 0 in the last line of hexdump and od, which has only an offset. */
  readonly count: number;
  /** The number of bytes in the first group of digits. */
  readonly groupSize: number;
  /** The ASCII column, without its delimiters. */
  readonly ascii: string | undefined;
  /** The opening delimiter of the ASCII column: `|` in `hexdump -C`, and `>` in `od -t x1z`. */
  readonly delimiter: string | undefined;
  /** Whether the line follows a `*`, which stands for repetitions of the line before it. */
  readonly followsStar: boolean;
}

export const OFFSET_PREFIX: RegExp = /^([ \t]*)(0x)?([0-9a-f]{4,12})(:?)(?=[ \t]|$)/i;

/**
 * Parses a line, and appends its bytes to `list`.
 *
 * @throws {FormatMismatch} If it is not a line of a hex dump.
 */
export function readDumpLine(
  { text, number }: Line,
  followsStar: boolean,
  list: ByteList,
): DumpLine {
  const match = OFFSET_PREFIX.exec(text);
  if (match === null) throw new FormatMismatch("expected an offset followed by bytes", number);
  const [{ length: prefixLength }, indent, radix, offset, colon] = match;
  if (radix && !colon) {
    throw new FormatMismatch("expected a colon after the offset", number, prefixLength + 1);
  }
  const start = list.length;
  const bytesColumn = skipSpaces(text, prefixLength);
  let at = bytesColumn;
  let groupSize = 0;
  // One space is followed by more bytes. Two or more normally precede the ASCII column.
  for (let mustBeBytes = true; at < text.length;) {
    const end = skipHexDigits(text, at);
    const next = skipSpaces(text, end);
    const size = (end - at) / 2;
    // Only the tools that put a colon after the offset write groups of several bytes.
    const isGroup = (colon ? size > 0 && Number.isInteger(size) : size === 1) &&
      (next > end || end === text.length);
    if (!isGroup && mustBeBytes) throw new FormatMismatch(EXPECTED_HEX_PAIRS, number, at + 1);
    if (!isGroup) break;
    groupSize ||= size;
    list.pushHex(text, at, end);
    at = next;
    mustBeBytes = next - end === 1;
    const isMiddleOfLine = !colon && list.length - start === 8 && text.slice(end, next) === "  ";
    if (!mustBeBytes && !isMiddleOfLine) break;
  }
  const rest = text.slice(at).trimEnd();
  const isDelimited = rest.length > 1 && ["||", "><"].includes(rest[0]! + rest.at(-1)!);
  return {
    number,
    isIndented: indent !== "",
    offset: offset!,
    offsetStyle: radix ? "0x:" : colon ? ":" : "",
    spacing: bytesColumn - prefixLength,
    start,
    count: list.length - start,
    groupSize,
    ascii: isDelimited ? rest.slice(1, -1) : rest || undefined,
    delimiter: isDelimited ? rest[0] : undefined,
    followsStar,
  };
}
