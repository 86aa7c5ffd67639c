// Parses one line of a hex dump: an offset, the bytes, and optionally the same bytes as ASCII.
//
// Spaces do not always show where the bytes end, because web pages collapse them, and the ASCII
// column can look like hexadecimal. So the bytes end where the rest of the line repeats them. Only
// if there is no such place do they end at a bar or a wide gap.

import {
  type ByteList,
  EXPECTED_ALL_BYTES,
  EXPECTED_HEX_PAIRS,
  FormatMismatch,
  type Line,
  type Notes,
  skipHexDigits,
} from "./parser.ts";

export interface DumpLine {
  readonly number: number;
  readonly isIndented: boolean;
  /** The digits of the offset. Their base is determined later, from all lines. */
  readonly offset: string;
  readonly hasColon: boolean;
  /** Whether the line could not be plain hexadecimal, even if it were the only one. */
  readonly isUnmistakable: boolean;
  /** The index of the line's first byte in the list that it was appended to. */
  readonly start: number;
  /** The number of bytes. It is 0 in the last line of hexdump and od, which has only an offset. */
  readonly count: number;
  /** The number of bytes in the first group of digits. */
  readonly groupSize: number;
  /** What follows the bytes, without spaces. */
  readonly ascii: string;
  /** Whether the ASCII column shows the bytes. */
  readonly matchesAscii: boolean;
  /** Whether the line follows a `*`, which stands for repetitions of the line before it. */
  readonly followsStar: boolean;
}

export const OFFSET_PREFIX: RegExp =
  /^(\s*)(?:\| ?)?(0x)?((?:0{8})?[\da-f]{4,12})(\s*\||(?::| -)?(?!\S))(\s*)/i;
/** A gap, and the digits after it. */
const GROUP = /(^|\b[\s|-]+)([\da-f]+)(?![^\s|-])/giy;
/** The end of the line, a wide gap, or a bar that is not followed by more bytes. */
const END_OF_BYTES = /^(?:$|\s\s|\s?\|(?! ?[\da-f]{2}(?![^\s|])))/i;
const ELLIPSIS = /^\s*[\da-f]*(?:\.{3}|…)(?:\s*$| [\da-f([])/i;
export const ASCII_DIFFERS = "the ASCII column does not match the bytes";

/**
 * Parses a line, and appends its bytes to `list`.
 *
 * @throws {FormatMismatch} If it is not a line of a hex dump.
 */
export function readDumpLine(
  { text, number }: Line,
  { previous, followsStar }: { previous: DumpLine | undefined; followsStar: boolean },
  list: ByteList,
  notes: Notes,
): DumpLine {
  const match = OFFSET_PREFIX.exec(text);
  if (match === null) {
    const problem = "expected an offset followed by bytes";
    throw new FormatMismatch(ELLIPSIS.test(text) ? EXPECTED_ALL_BYTES : problem, number);
  }
  const [prefix, indent, radix, offset = "", separator, spaces = ""] = match;
  if (radix && !separator) {
    throw new FormatMismatch("expected a colon after the offset", number, prefix.length);
  }
  const hasColon = separator === ":";
  const body = text.slice(prefix.length).trimEnd();
  const [byAscii, byGap] = findEndOfBytes(body, hasColon);
  // "31 32 12" and "00 00 00 ..." end with an ASCII column, unless the line before has none.
  const isAmbiguous = byAscii !== undefined && !previous?.ascii &&
    (byAscii < byGap && byGap === body.length || /^ {1,2}\.{3}$/.test(body.slice(byAscii)));
  if (isAmbiguous) notes.add("the end of the line may be either ASCII or more bytes", number);
  const matchesAscii = byAscii !== undefined && !(isAmbiguous && previous?.count);
  const end = matchesAscii ? byAscii : byGap;
  const rest = body.slice(end);
  if (!matchesAscii && body !== "") {
    const reject = (problem: string, isDefinite = false) =>
      new FormatMismatch(problem, number, prefix.length + end + rest.search(/\S/) + 1, isDefinite);
    if (ELLIPSIS.test(rest)) throw reject(EXPECTED_ALL_BYTES);
    // Definite, because the parser of plain hexadecimal would take the dots for an ellipsis.
    if (/^\s[.…]/.test(rest)) throw reject(`${ASCII_DIFFERS}. Remove it, or copy it exactly`, true);
    if (end === 0 || !END_OF_BYTES.test(rest)) throw reject(EXPECTED_HEX_PAIRS);
  }
  const start = list.length;
  const digits = body.slice(0, end).replace(/\W/g, "");
  list.pushHex(digits, 0, digits.length);
  const ascii = rest.replace(/\s/g, "");
  const isSetOff = /^0+$/.test(offset) && (separator !== "" || spaces.length > 1);
  // Offsets end in 0. "0003 61 62 63 abc" is no row, but a string and its length.
  const isRepeated = matchesAscii && ascii !== "" && offset.endsWith("0");
  return {
    number,
    isIndented: indent !== "",
    offset,
    hasColon,
    isUnmistakable: end > 0 && (hasColon || isSetOff || isRepeated),
    start,
    count: list.length - start,
    groupSize: skipHexDigits(body, 0) / 2,
    ascii,
    matchesAscii,
    followsStar,
  };
}

/** Returns where the bytes end according to the ASCII column, and according to the gaps. */
function findEndOfBytes(body: string, hasColon: boolean): [number | undefined, number] {
  let byAscii: number | undefined;
  let byGap = 0;
  let rest = body.replace(/\s/g, "").replace(/[^ -~…]/g, ".");
  // Some tools print a dot for a space.
  let [withoutSpaces, withDots] = ["", ""];
  for (const { 0: all, 1: gap = "", 2: digits = "", index } of body.matchAll(GROUP)) {
    // Without a colon, wider groups are the words of hexdump or od.
    if (hasColon ? digits.length % 2 !== 0 : digits.length !== 2) break;
    const isBetweenBlocks = /^ {2,3}$/.test(gap) && digits.length === 2;
    if (byGap === index && (/^[\s-]?$/.test(gap) || isBetweenBlocks)) byGap += all.length;
    rest = rest.slice(all.replace(/\s/g, "").length);
    for (let i = 0; i < digits.length; i += 2) {
      const byte = parseInt(digits.slice(i, i + 2), 16);
      withoutSpaces += toAscii(byte);
      withDots += toAscii(byte, ".");
    }
    if (isColumn(rest, withoutSpaces) || isColumn(rest, withDots)) byAscii ??= index + all.length;
  }
  return [byAscii, byGap];
}

/** Returns whether `rest` is `ascii`, perhaps after a bar or between delimiters. */
function isColumn(rest: string, ascii: string): boolean {
  return rest.length <= ascii.length + 2 &&
    [ascii, `|${ascii}`, `|${ascii}|`, `>${ascii}<`].includes(rest);
}

/** Returns what an ASCII column shows for a byte, or `space` if the byte is a space. */
export function toAscii(byte: number, space = ""): string {
  if (byte === 32) return space;
  return byte > 32 && byte < 127 ? String.fromCharCode(byte) : ".";
}
