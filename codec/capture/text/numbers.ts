// Converts a sequence of decimal or hexadecimal numbers to bytes.

import { type ByteList, EXPECTED_HEX_PAIRS, type JoinedLines, skipHexDigits } from "./parser.ts";
import { pushString } from "./strings.ts";

/** A character or a string among numbers, as in Go's `{0, 1, 'a'}` and Erlang's `<<0, 1, "a">>`. */
const QUOTED = /b?'(?:[^'\\]|\\.\w{0,3})'|"[^"\\\n]*"/g;
/** Two commas in a row are an item too, so that the missing number is reported. */
const ITEM = new RegExp(`(${QUOTED.source})|[^\\s,]+|,(?=\\s*,)`, "g");
/** Only single bytes may be joined, because a longer group before a colon is probably an offset. */
const BYTE_SEPARATOR = /(?<=\b[\da-f]{2})[:-](?=[\da-f]{2}\b|\s|$)/gi;

/** The marks with which programs abbreviate their output. `[...]byte` is a type of Go. */
export const ELISION: RegExp = /(?<![g-z.])(?:\.{3}(?!\]\w)|…)|<repeats /i;
export const EXPECTED_ALL_BYTES = "the program left out some bytes here. Print all of them, " +
  "for example in hexadecimal";

/**
 * Appends the numbers in `text`, which starts at `start` in `source`, and returns the name of their
 * format.
 *
 * @param kind What surrounds the numbers: the brackets of a `"list"`, whose numbers are usually
 * decimal, quotes or brackets that imply `"hex"`, or nothing.
 */
export function pushNumbers(
  list: ByteList,
  source: JoinedLines,
  { text, start, kind }: { text: string; start: number; kind?: "list" | "hex" },
): string {
  const isList = kind === "list";
  const spaced = isList ? text : text.replace(BYTE_SEPARATOR, " ");
  const numbers = spaced.replace(QUOTED, " ");
  const hasCommas = numbers.includes(",");
  const isKnownHex = kind === "hex" || spaced !== text;
  const isPadded = isKnownHex || /\b0[\da-f]/i.test(numbers);
  const isHex = isKnownHex || isHexadecimal(numbers, isList || hasCommas, isPadded);
  const isArray = isList && hasCommas;
  const widths = new Set<number>();
  let hasDecimal = false;
  let count = 0;
  let previousEnd = 0;
  for (const { 0: item, 1: quoted, index } of spaced.matchAll(ITEM)) {
    const fail = (problem: string, at = 0) =>
      ELISION.test(item)
        ? source.mismatch(EXPECTED_ALL_BYTES, start + index, !!kind)
        : source.mismatch(problem, start + index + at, !!kind);
    // A terminal may have wrapped the line in the middle of a number.
    if (count++ > 0 && isArray && !spaced.slice(previousEnd, index).includes(",")) {
      throw fail("expected a comma");
    }
    previousEnd = index + item.length;
    const digits = item.replace(/^0x/i, "");
    if (quoted && (isList || hasCommas)) {
      pushString(list, source, start + index + (item[0] === "b" ? 2 : 1), start + previousEnd - 1);
    } else if (isHex || digits !== item) {
      // Where other numbers have a leading zero, a single digit has probably lost its neighbour.
      const pairs = digits.length === 1 && (digits !== item || !isPadded) ? `0${digits}` : digits;
      if (!pairs || pairs.length % 2 !== 0 || skipHexDigits(pairs, 0) < pairs.length) {
        throw fail(EXPECTED_HEX_PAIRS, skipHexDigits(item, item.length - digits.length));
      }
      if (isArray && pairs.length > 2) throw fail("expected a byte, found a wider number");
      list.pushHex(pairs, 0, pairs.length);
      widths.add(pairs.length / 2);
    } else {
      // From 8 on, a leading zero would make a number octal in some languages.
      const value = /^(?:-?[1-9]\d{0,2}|0{0,2}[0-7])$/.test(item) ? Number(item) : NaN;
      if (!(value >= -128 && value <= 255)) throw fail("expected a byte from -128 to 255");
      list.push(value);
      hasDecimal = true;
    }
  }
  // These may be the words of a little-endian machine, and nothing in the text would show it.
  const areWords = widths.size === 1 && [2, 4, 8].some((width) => widths.has(width));
  if (areWords && (count > 1 || /0x/i.test(numbers))) {
    source.note("read each group of digits as big-endian", start);
  }
  if (!hasDecimal) return "hexadecimal";
  return widths.size > 0 ? "decimal and hexadecimal numbers" : "decimal numbers";
}

/** Returns whether the numbers that lack `0x` are hexadecimal. */
function isHexadecimal(numbers: string, isList: boolean, isPadded: boolean): boolean {
  // Source code mixes both kinds, as in "0x10, 18".
  if (isList && /\b0x/i.test(numbers)) return false;
  if (/\b\d*[a-f][\da-f]*\b/i.test(numbers)) return true;
  const areAllPairs = !/\b(?:\d|\d{3})\b|-/.test(numbers);
  return isList ? isPadded && areAllPairs : isPadded || areAllPairs;
}
