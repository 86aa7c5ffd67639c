// Converts a sequence of decimal or hexadecimal numbers to bytes.

import { type ByteList, EXPECTED_HEX_PAIRS, type JoinedLines, skipHexDigits } from "./parser.ts";
import { CHARACTER, pushString } from "./strings.ts";

const CHARACTERS = new RegExp(CHARACTER.source, "g");
/** A character or a number. Two commas in a row match too, so that the missing number is reported. */
const ITEM = new RegExp(`(${CHARACTER.source})|[^\\s,]+|,(?=\\s*,)`, "g");
/** As in `00:0e` and `00-0E`. A longer group before a colon is probably an offset. */
const BYTE_SEPARATOR = /(?<=\b[\da-f]{2})[:-](?=[\da-f]{2}\b|\s|$)/gi;
/** A leading zero is allowed only up to 7, where it makes no difference that C reads it as octal. */
const DECIMAL = /^(?:-?[1-9]\d{0,2}|0{0,2}[0-7])$/;
/** C and Java print a negative byte as a whole integer, unless it is masked with 0xff. */
const SIGN_EXTENDED = /^f{6}[89a-f][\da-f]$/i;

/**
 * Appends the numbers in `text`, which starts at `start` in `source`, and returns the name of their
 * format.
 *
 * @param kind What surrounds the numbers: the brackets of a `"list"`, whose numbers are usually
 * decimal, those of Erlang's `"binary"`, quotes or brackets that imply `"hex"`, or nothing.
 */
export function pushNumbers(
  list: ByteList,
  source: JoinedLines,
  { text, start, kind }: { text: string; start: number; kind?: "list" | "binary" | "hex" },
): string {
  const spaced = kind === "list" || kind === "binary" ? text : text.replace(BYTE_SEPARATOR, " ");
  const numbers = spaced.replace(CHARACTERS, " ");
  const hasCommas = numbers.includes(",");
  const isArray = kind === "list" && hasCommas || kind === "binary";
  let base = chooseBase(numbers, kind === "list" || hasCommas);
  if (kind === "hex" || spaced !== text) base = "padded hex";
  if (kind === "binary") base = "decimal";
  // Without brackets or quotes, the text may be in another format.
  const mismatch = (problem: string, index: number) =>
    source.mismatch(problem, start + index, kind !== undefined);
  const hint = kind === "binary" ? ". Print the binary, so that each segment is a byte" : "";

  const hexGroups: string[] = [];
  let hasDecimal = false;
  let end = 0;
  for (const { 0: item, 1: character, index } of spaced.matchAll(ITEM)) {
    // A terminal may have wrapped the line in the middle of a number.
    if (isArray && end > 0 && !spaced.slice(end, index).includes(",")) {
      throw mismatch(`expected a comma${hint}`, index);
    }
    end = index + item.length;
    const digits = item.replace(/^0x/i, "");
    const hasPrefix = digits !== item;
    if (character && (kind === "list" || hasCommas)) {
      pushString(list, source, start + index + item.indexOf("'") + 1, start + end - 1);
    } else if (hasPrefix || base !== "decimal") {
      // Among padded numbers, a single digit has probably lost its neighbour.
      const pairs = digits.length === 1 && (hasPrefix || base === "hex") ? `0${digits}` : digits;
      if (!pairs || pairs.length % 2 !== 0 || skipHexDigits(pairs, 0) < pairs.length) {
        throw mismatch(EXPECTED_HEX_PAIRS, end - digits.length + skipHexDigits(digits, 0));
      }
      if (isArray && pairs.length > 2) {
        throw mismatch("expected a byte, found a wider number", index);
      }
      list.pushHex(pairs, 0, pairs.length);
      hexGroups.push(pairs);
    } else {
      const value = DECIMAL.test(item) ? Number(item) : NaN;
      if (!(value >= -128 && value <= 255)) {
        throw mismatch(`expected a byte from -128 to 255${hint}`, index);
      }
      list.push(value);
      hasDecimal = true;
    }
  }
  const doubt = describeWideGroups(hexGroups, /0x/i.test(numbers));
  if (doubt) source.note(doubt, start);
  if (!hasDecimal) return "hexadecimal";
  // Rust's `{:x?}` prints hexadecimal with neither a prefix nor leading zeros.
  if (kind === "list" && hasCommas && /\d\d/.test(text) && !/\d{3}|[^\d\s,]/.test(text)) {
    source.note("the numbers may also be hexadecimal, because none has three digits", start);
  }
  return hexGroups.length > 0 ? "decimal and hexadecimal numbers" : "decimal numbers";
}

/** Returns how to read the numbers that lack `0x`. */
function chooseBase(numbers: string, isList: boolean): "decimal" | "hex" | "padded hex" {
  // Source code mixes both bases, as in "0x10, 18".
  if (isList && /\b0x/i.test(numbers)) return "decimal";
  const hasLetter = /\b\d*[a-f][\da-f]*\b/i.test(numbers);
  const hasLeadingZero = /\b0[\da-f]/i.test(numbers);
  // Only decimal bytes have three digits or a sign, and only unpadded ones have one digit.
  const mayBePairs = !/\b(?:\d|\d{3})\b|-/.test(numbers);
  // Lists are usually decimal, so they need both signs of hexadecimal.
  const looksHex = isList ? hasLeadingZero && mayBePairs : hasLeadingZero || mayBePairs;
  if (!hasLetter && !looksHex) return "decimal";
  return hasLeadingZero ? "padded hex" : "hex";
}

/** Returns a note if the groups of more than two digits could stand for other bytes. */
function describeWideGroups(groups: readonly string[], hasPrefix: boolean): string | undefined {
  const wide = groups.filter(({ length }) => length > 2);
  if (wide.length === 0) return undefined;
  if (wide.every((group) => SIGN_EXTENDED.test(group))) {
    return "read each group such as ffffff80 as four bytes, but it may be one negative byte";
  }
  const [first = "", second = first] = groups;
  const isRound = /^0+$/.test(first) || first.endsWith("0") && wide.length === 1;
  if (isRound && first.length > second.length) {
    return "read the first group of digits as bytes, but it may be the offset of a hex dump";
  }
  // Nothing in the text would show that these are the words of a little-endian machine.
  const areWords = [4, 8, 16].some((width) => groups.every(({ length }) => length === width));
  const isDoubtful = areWords && (groups.length > 1 || hasPrefix);
  return isDoubtful ? "read each group of digits as big-endian" : undefined;
}
