// Parses hex dumps with offsets, as written by xxd, hexdump, od, Wireshark, debuggers and loggers.

import type { Side } from "../packet.ts";
import { ASCII_DIFFERS, type DumpLine, OFFSET_PREFIX, readDumpLine, toAscii } from "./dump_line.ts";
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

/** A horizontal line of a table. */
const BORDER = /^[\s|]*[-+=]{8}[-+=|\s]*$/;
/** Column numbers, as in "00 01 02 … 07". They could be bytes, so `UNDER_RULER` must follow. */
const RULER = /\b(?<!\s[\da-f]{2} )0?0(?:[\s|+]+0?[1-6]){6}[\s|+]+0?7\b/i;
const UNDER_RULER = /^[\s|]*(?:[\da-fx]{4}|0+(?::| {2}))/i;
/** The `x` command of gdb and lldb prints an address, perhaps a symbol, and values. */
const DEBUGGER_ROW = /^0x0*([\da-f]{4,12})(?: <.*>)?:(?=\t| +0x)(.*)/;
/** What a logger puts before a row, such as "12:00:01 DEBUG " before "00000010: 6b 61". */
const LOG_PREFIX =
  /^(?![\da-f\s]*$).*?\s(?=(?:0000[\da-f]{4}:?|0[\da-f]{3,7} \|) +[\da-f]{2}(?!\S))/i;
const FIRST_ROW = /^[\s|]*0{4,20}[\s:|]/;
/** Limits the expansion of `*` lines, the only way that a short text can describe many bytes. */
const MAX_REPEATED_BYTES = 16_777_216;

/** Parses a text that consists of one or more dumps. Each becomes a chunk. */
export function readDump(lines: readonly Line[]): ParsedText {
  // Without an offset of four digits or a ruler, there is no need to examine every line.
  if (!lines.some(({ text }) => /[\da-f]{4}/i.test(text) || RULER.test(text))) {
    throw new FormatMismatch("expected a hex dump", 1);
  }
  const notes = new Notes();
  const body: Line[] = [];
  const headings: string[] = [];
  let hasRuler = false;
  const content = lines.filter((line) => !BORDER.test(line.text) && !skipCommentLine(line, notes))
    .map((line) => ({ number: line.number, text: removeDecoration(line, notes) }));
  for (const [i, { text, number }] of content.entries()) {
    const next = content[i + 1]?.text ?? "";
    if (RULER.test(text) && !OFFSET_PREFIX.test(text) && UNDER_RULER.test(next)) {
      notes.add("skipped the numbers of the columns", number);
      hasRuler = true;
      continue;
    }
    // Words are skipped only before the offset 0, where they cannot be a damaged row of this dump.
    while (FIRST_ROW.test(text) && isHeading(body.at(-1))) headings.push(body.pop()!.text);
    body.push({ number, text });
  }
  const chunks = readDumpLines(body, { hasRuler }, notes);
  const length = chunks.at(-1)!.bytes.length;
  return {
    format: "a hex dump",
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
  return text.replace(LOG_PREFIX, blank);
}

/**
 * Parses lines that all belong to a dump, and checks that their offsets are consecutive.
 *
 * @param layout `hasSides` if indented lines are the other direction, with offsets of their own, and
 * `hasRuler` if the columns were numbered, which only a dump does.
 * @throws {FormatMismatch} The mismatch is definite if the lines before it can only be a dump.
 */
export function readDumpLines(
  lines: readonly Line[],
  { hasSides = false, hasRuler = false }: { hasSides?: boolean; hasRuler?: boolean },
  notes: Notes,
): TextChunk[] {
  const isDump = (rows: readonly DumpLine[]) => hasRuler || isClearlyDump(rows, hasSides);
  const list = new ByteList();
  const rows: DumpLine[] = [];
  try {
    let followsStar = false;
    for (const line of lines) {
      const isStar = line.text.trim() === "*";
      if (isStar) notes.add('expanded "*" to copies of the previous line', line.number);
      else rows.push(readDumpLine(line, { previous: rows.at(-1), followsStar }, list, notes));
      followsStar = isStar;
    }
    if (followsStar) throw new FormatMismatch('expected a line after "*"', lines.at(-1)!.number);
  } catch (error) {
    if (error instanceof FormatMismatch) error.isDefinite ||= isDump(rows);
    throw error;
  }
  checkAsciiColumn(rows, list.bytes, notes);

  const [steps, alternative] = followOffsets(rows, hasSides);
  const unexpected = rows[steps.length];
  if (unexpected) {
    const isDefinite = isUniformTable(rows) || isDump(rows.slice(0, steps.length));
    const problem = "the offset does not continue from the previous line of the hex dump";
    throw new FormatMismatch(problem, unexpected.number, 1, isDefinite);
  }
  if (list.length === 0 || !isDump(rows)) {
    throw new FormatMismatch("expected a hex dump", rows[0]?.number ?? 1);
  }
  const unclear = steps.findIndex(({ repeated }, i) => repeated !== alternative?.[i]?.repeated);
  if (alternative?.length === steps.length && unclear >= 0) {
    const note = 'if the offsets are decimal, "*" was expanded to a wrong length. Dump without "*"';
    notes.add(note, rows[unclear]!.number);
  }
  return assembleChunks(rows, steps, list.bytes);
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
  let prefixes = rows[0]?.hasColon ? ["0x", ""] : ["0x"];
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
  return steps.some(({ isStart }) => !isStart) || rows.some((row) => row.isUnmistakable);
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
  for (const [i, { start, count, groupSize, ascii, matchesAscii, number }] of rows.entries()) {
    if (matchesAscii || count === 0 || !ascii && !rows[i - 1]?.ascii) continue;
    firstDifference ??= number;
    if (groupSize < 2 || count % groupSize !== 0) continue;
    const bytes = all.subarray(start, start + count);
    if (ascii.length === count / 4 && bytes.every((pair) => (pair & 0xee) === 0)) {
      throw reject("binary digits. Run xxd without -b");
    }
    const swapped = bytes.map((_, i) => bytes[i + groupSize - 1 - 2 * (i % groupSize)]!);
    if (Array.from(swapped, (byte) => toAscii(byte)).join("") === ascii) {
      throw reject("little-endian words. Run xxd without -e");
    }
  }
  if (firstDifference) notes.add(ASCII_DIFFERS, firstDifference);
  // A column of dots fits either byte order, and xxd -e writes groups of four.
  if (rows[0]?.groupSize === 4) notes.add("read each group as big-endian", rows[0].number);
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
