// Parses hex dumps with offsets, as written by xxd, hexdump, od, Wireshark, debuggers and loggers.

import type { Side } from "../packet.ts";
import { type DumpLine, OFFSET_PREFIX, readDumpLine } from "./dump_line.ts";
import {
  blank,
  ByteList,
  checkDeclaredLength,
  FormatMismatch,
  type Line,
  Notes,
  type ParsedText,
  skipCommentLine,
  type TextChunk,
  WORD,
} from "./parser.ts";

/** Netty draws a table around its dump. */
const NETTY_BORDER = /^\s*(?:\+-{8}[-+]*|\| {2}0 {2}1 {2}2 [ \da-f]*\|)\s*$/;
const NETTY_ROW = /^(\s*)\|([\da-f]{8})\|(.{48}) \|/;
/** The `x` command of gdb and lldb prints an address, perhaps a symbol, and values. */
const DEBUGGER_ROW = /^0x0*([\da-f]{4,12})(?: <.*>)?:(?=\t| +0x)(.*)/;
/** A logger's prefix, which ends before an offset and four bytes. */
const LOG_PREFIX = /^.*?\s(?=0000[\da-f]{4}[: ] (?:[\da-f]{2} ){4})/i;
const FIRST_ROW = /^\s*0{4,12}:?\s/;
/** Limits the expansion of `*` lines, the only way that a short text can describe many bytes. */
const MAX_REPEATED_BYTES = 16_777_216;

/** Parses a text that consists of one or more dumps. Each becomes a chunk. */
export function readDump(lines: readonly Line[]): ParsedText {
  // An offset has at least four digits. Without one, there is no need to examine every line.
  if (!lines.some(({ text }) => /[\da-f]{4}/i.test(text))) {
    throw new FormatMismatch("expected a hex dump", 1);
  }
  const notes = new Notes();
  const body: Line[] = [];
  const headings: string[] = [];
  for (const line of lines) {
    if (skipCommentLine(line, notes) || NETTY_BORDER.test(line.text)) continue;
    const text = removeDecoration(line, notes);
    // Words are skipped only before the offset 0, where they cannot be a damaged row of this dump.
    while (FIRST_ROW.test(text) && isHeading(body.at(-1))) headings.push(body.pop()!.text);
    body.push({ number: line.number, text });
  }
  const { rows, chunks } = readDumpLines(body, false, notes);
  const isNetty = lines.some(({ text }) => NETTY_ROW.test(text));
  const length = chunks.at(-1)!.bytes.length;
  return {
    format: isNetty ? "Netty's hex dump" : identifyTool(rows),
    chunks,
    notes: [...notes.toArray(), ...checkDeclaredLength(headings.join("\n"), length)],
  };
}

/** Returns whether a line has words and no bytes, such as "Frame (112 bytes):". */
function isHeading(line: Line | undefined): boolean {
  return line !== undefined && WORD.test(line.text) &&
    !/(?:\b[\da-f]{2,4} ){4}/i.test(line.text);
}

/** Rewrites the rows of loggers and debuggers as an offset followed by bytes. */
function removeDecoration({ text, number }: Line, notes: Notes): string {
  const [, address, values] = DEBUGGER_ROW.exec(text) ?? [];
  if (values !== undefined) {
    if (/\S/.test(values.replace(/\s0x[\da-f]{2}\b/g, ""))) {
      const problem = "expected single bytes in hexadecimal. Print them with x/Nxb";
      throw new FormatMismatch(problem, number, text.length - values.length + 1, true);
    }
    return `0x${address}: ${values.trim().split(/\s+/).join(" ").replaceAll("0x", "")}`;
  }
  if (OFFSET_PREFIX.test(text)) return text;
  if (LOG_PREFIX.test(text)) notes.add("skipped the text before the offset", number);
  return text.replace(LOG_PREFIX, blank).replace(NETTY_ROW, "$1 $2 $3  |");
}

function identifyTool(rows: readonly DumpLine[]): string {
  if (rows.some(({ offsetStyle }) => offsetStyle === "0x:")) return "a dump of memory";
  if (rows.some(({ offsetStyle }) => offsetStyle !== "")) return "xxd output";
  if (rows.some(({ delimiter }) => delimiter === "|")) return "hexdump -C output";
  const isOd = rows.some(({ delimiter, offset: { length } }) =>
    delimiter === ">" || length === 6 || length === 7
  );
  return isOd ? "od output" : "a Wireshark hex dump";
}

/**
 * Parses lines that all belong to a dump, and checks that their offsets are consecutive.
 *
 * @param hasSides Whether indented lines are the other direction, with offsets of their own.
 * @throws {FormatMismatch} The mismatch is definite if the lines before it can only be a dump.
 */
export function readDumpLines(
  lines: readonly Line[],
  hasSides: boolean,
  notes: Notes,
): { readonly rows: readonly DumpLine[]; readonly chunks: readonly TextChunk[] } {
  const list = new ByteList();
  const rows: DumpLine[] = [];
  try {
    let followsStar = false;
    for (const line of lines) {
      const isStar = line.text.trim() === "*";
      if (isStar) notes.add('expanded "*" to copies of the previous line', line.number);
      else rows.push(readDumpLine(line, followsStar, list));
      followsStar = isStar;
    }
    if (followsStar) throw new FormatMismatch('expected a line after "*"', lines.at(-1)!.number);
  } catch (error) {
    if (error instanceof FormatMismatch) error.isDefinite = isClearlyDump(rows, hasSides);
    throw error;
  }
  checkAsciiColumn(rows, list.bytes, notes);

  const [steps, alternative] = followOffsets(rows, hasSides);
  const unexpected = rows[steps.length];
  if (unexpected) {
    const isDefinite = isUniformTable(rows) || isClearlyDump(rows.slice(0, steps.length), hasSides);
    const problem = "the offset does not continue from the previous line of the hex dump";
    throw new FormatMismatch(problem, unexpected.number, 1, isDefinite);
  }
  if (list.length === 0 || !isClearlyDump(rows, hasSides)) {
    throw new FormatMismatch("expected a hex dump", rows[0]?.number ?? 1);
  }
  const unclear = steps.findIndex(({ repeated }, i) => repeated !== alternative?.[i]?.repeated);
  if (alternative?.length === steps.length && unclear >= 0) {
    const note = 'if the offsets are decimal, "*" was expanded to a wrong length. Dump without "*"';
    notes.add(note, rows[unclear]!.number);
  }
  return { rows, chunks: assembleChunks(rows, steps, list.bytes) };
}

/** How a line relates to the previous line of the same side. */
interface Step {
  readonly side: Side;
  /** The line starts a new dump. */
  readonly isStart: boolean;
  /** The number of bytes that a `*` before the line stands for. */
  readonly repeated: number;
}

/**
 * Returns, for each possible base of the offsets, one step per line up to the first unexpected offset.
 * The base that matches the most lines comes first, or the tool's default base if they are equal.
 */
function followOffsets(rows: readonly DumpLine[], hasSides: boolean): [Step[], ...Step[][]] {
  // od writes seven octal or decimal digits, and xxd -d writes decimal. Other bases are not tried,
  // because they could hide a missing line: octal 20 is 16.
  let prefixes = rows[0]?.offsetStyle === ":" ? ["0x", ""] : ["0x"];
  if (rows[0]?.offset.length === 7) prefixes = ["0o", ""];

  const readings = prefixes.map((prefix) => {
    const steps: Step[] = [];
    const previousBySide: { readonly end: number; readonly count: number }[] = [];
    for (const { offset: digits, count, isIndented, followsStar } of rows) {
      const side = hasSides && isIndented ? 1 : 0;
      const offset = Number(prefix + digits);
      const previous = previousBySide[side];
      // No tool uses "*" in a dump with two sides.
      if (Number.isNaN(offset) || hasSides && followsStar) break;
      const repeated = previous ? offset - previous.end : 0;
      const continues = previous &&
        (followsStar
          ? repeated > 0 && repeated % previous.count === 0
          : repeated === 0 && previous.count > 0);
      const starts = !followsStar && (!previous || offset === 0 && count > 0);
      if (!continues && !starts) break;
      steps.push({ side, isStart: !continues, repeated: continues ? repeated : 0 });
      previousBySide[side] = { end: offset + count, count };
    }
    return steps;
  });
  const [best = [], ...others] = readings.sort((a, b) => b.length - a.length);
  return [best, ...others];
}

/** Returns whether the lines form a valid dump that could not also be plain hexadecimal. */
function isClearlyDump(rows: readonly DumpLine[], hasSides: boolean): boolean {
  const [steps] = followOffsets(rows, hasSides);
  if (steps.length < rows.length) return false;
  return steps.some(({ isStart }) => !isStart) ||
    rows.some(({ count, offsetStyle, delimiter, spacing, offset }) =>
      count > 0 && (offsetStyle || delimiter || spacing > 1 && /^0+$/.test(offset))
    );
}

/** Returns whether there are several lines of single bytes, with equally long offsets from 0. */
function isUniformTable(rows: readonly DumpLine[]): boolean {
  const first = rows[0]?.offset ?? "";
  return rows.length > 1 && /^0{6,}$/.test(first) &&
    rows.every(({ offset, groupSize }) => offset.length === first.length && groupSize < 2);
}

/** Compares the bytes with the ASCII column, the only evidence of `xxd -e` and `xxd -b` output. */
function checkAsciiColumn(rows: readonly DumpLine[], all: Uint8Array, notes: Notes): void {
  const reject = (found: string) =>
    new FormatMismatch(`expected hexadecimal bytes, found ${found}`, rows[0]!.number, 1, true);
  let firstDifference: number | undefined;
  for (const { start, count, groupSize, ascii, number } of rows) {
    if (ascii === undefined) continue;
    const bytes = all.subarray(start, start + count);
    if (count > 0 && ascii.length === count / 4 && bytes.every((pair) => (pair & 0xee) === 0)) {
      throw reject("binary digits. Run xxd without -b");
    }
    if (ascii.length !== count || matchesAscii(bytes, ascii)) continue;
    firstDifference ??= number;
    if (groupSize < 2 || count % groupSize !== 0) continue;
    const swapped = bytes.map((_, i) => bytes[i + groupSize - 1 - 2 * (i % groupSize)]!);
    if (matchesAscii(swapped, ascii)) throw reject("little-endian words. Run xxd without -e");
  }
  if (firstDifference) notes.add("the ASCII column does not match the bytes", firstDifference);
}

/** A dot, a space or a character outside ASCII can stand for any byte. */
function matchesAscii(bytes: Uint8Array, ascii: string): boolean {
  return bytes.every((byte, i) => {
    const code = ascii.charCodeAt(i);
    return code === byte || code <= 32 || code >= 127 || ascii[i] === ".";
  });
}

/** Expands the `*` lines, and starts a new chunk at each new dump and each change of side. */
function assembleChunks(
  rows: readonly DumpLine[],
  steps: readonly Step[],
  bytes: Uint8Array,
): TextChunk[] {
  let totalRepeated = 0;
  for (const [i, { repeated }] of steps.entries()) {
    totalRepeated += repeated;
    if (totalRepeated <= MAX_REPEATED_BYTES) continue;
    const problem = 'the "*" lines stand for more than 16 MiB. Run hexdump or od with -v';
    throw new FormatMismatch(problem, rows[i]!.number, 1, true);
  }
  const output = new Uint8Array(bytes.length + totalRepeated);
  const chunks: TextChunk[] = [];
  let chunkStart = 0;
  let length = 0;
  const append = ({ start, count }: DumpLine) => {
    output.set(bytes.subarray(start, start + count), length);
    length += count;
  };
  for (const [i, { side, repeated }] of steps.entries()) {
    for (const end = length + repeated; length < end;) append(rows[i - 1]!);
    append(rows[i]!);
    const next = steps[i + 1];
    if (next && !next.isStart && next.side === side) continue;
    chunks.push({ side, bytes: output.subarray(chunkStart, length) });
    chunkStart = length;
  }
  return chunks;
}

/** The digits and size in bytes of the words that hexdump and od write, by their length in digits. */
const WORD_FORMATS: Readonly<Record<number, { readonly digits: RegExp; readonly size: number }>> = {
  3: { digits: /^[0-7]+$/, size: 1 },
  4: { digits: /^[0-9a-f]+$/i, size: 2 },
  6: { digits: /^[0-7]+$/, size: 2 },
  8: { digits: /^[0-9a-f]+$/i, size: 4 },
};
const MAX_WORD_LINE_LENGTH = 400;

/**
 * Rejects the default output of hexdump and od. It would parse as plain hexadecimal, but it shows
 * words in the byte order of the machine that wrote it.
 */
export function rejectWordDump(lines: readonly Line[]): never {
  const [[offset = "", ...words] = [], [nextOffset = "", ...nextWords] = []] = lines.slice(0, 2)
    .map(({ text }) => text.length > MAX_WORD_LINE_LENGTH ? [] : text.trim().split(/\s+/));
  const isOffset = (token: string) => /^[0-9a-f]{6,8}$/i.test(token);
  const format = WORD_FORMATS[words[0]?.length ?? 0];
  const size = words.length * (format?.size ?? 0);
  const hasWords = format !== undefined && isOffset(offset) &&
    words.every((word) => word.length === words[0]!.length && format.digits.test(word)) &&
    nextWords.every((word) => WORD_FORMATS[word.length]?.digits.test(word));
  const continues = nextOffset === "*" ||
    isOffset(nextOffset) && nextOffset.length === offset.length &&
      ["0x", "0o", ""].some((prefix) => {
        // The last word of the input may contain only one byte.
        const distance = Number(prefix + nextOffset) - Number(prefix + offset);
        return distance === size || distance === size - 1;
      });
  const problem = "the dump shows words, whose byte order depends on the machine. " +
    "Use hexdump -C, od -A x -t x1 or xxd";
  throw new FormatMismatch(problem, lines[0]?.number ?? 1, 1, hasWords && continues);
}
