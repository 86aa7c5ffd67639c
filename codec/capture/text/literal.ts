// Finds the bytes in what a program printed, in source code, or in a line of a log.
//
// Languages differ in what they put around the bytes, but hardly in the bytes themselves. So this
// reader knows no language. It looks for a list of numbers in brackets or a string of bytes, reads
// that strictly, and skips the rest with a note. Without either, every line must consist of numbers,
// perhaps after a label.

import { pushNumbers } from "./numbers.ts";
import {
  blank,
  ByteList,
  checkDeclaredLength,
  EXPECTED_ALL_BYTES,
  isCommentLine,
  JoinedLines,
  type Line,
  Notes,
  type ParsedText,
  skipCommentLine,
  type Span,
  WORD,
} from "./parser.ts";
import { BYTE_ESCAPE, CHARACTER, pushString } from "./strings.ts";
import { scanSyntax } from "./syntax.ts";

/** The contents of a list, or of one or more strings that are concatenated. */
interface Literal extends Span {
  readonly kind: "list" | "binary" | "hex" | "escapes";
  readonly parts: readonly Span[];
}

/** How programs abbreviate their output. "sending..." is prose, and `[...]byte` is a type of Go. */
const ELISION = /(?<![g-z.])(?:\.{3}(?!\]\w)|…)|<repeats /i;
/** Hexadecimal and then a word with four or more dots, as in "00 00 00 02 73 68 ....sh". */
const ASCII_COLUMN = /\b[\da-f]{2,4}[ \t]+(?:[|;] )?\S*\.{4}/i;
const UNKNOWN_DUMP = "the dots look like the ASCII column of a hex dump, whose rows must start " +
  "with an offset of four or more digits. Paste only such rows, or only the hexadecimal";

/** Parses a list of numbers, a string with escapes, or plain numbers, with other text around them. */
export function readLiteral(lines: readonly Line[]): ParsedText {
  const notes = new Notes();
  // Source code can start like a prompt, so some line must remain.
  const content = lines.every(isCommentLine)
    ? lines
    : lines.filter((line) => !skipCommentLine(line, notes));
  const source = new JoinedLines(content, notes);
  const { text, strings } = scanSyntax(source);
  const byteStrings = findByteStrings(text, strings);
  // In a string of bytes, dots and brackets are data.
  const outside = blankSpans(text, byteStrings);
  if (ELISION.test(outside)) {
    const problem = ASCII_COLUMN.test(outside) ? UNKNOWN_DUMP : EXPECTED_ALL_BYTES;
    throw source.mismatch(problem, outside.search(ELISION));
  }
  const literals = byteStrings.concat(findList(source, outside) ?? [])
    .sort((a, b) => a.start - b.start);

  const list = new ByteList();
  let format = "a string with escapes";
  let context: string;
  if (literals.length === 0) {
    const labels = findLabels(text);
    for (const { start } of labels) source.note("skipped the text before the bytes", start);
    context = labels.map(({ start, end }) => text.slice(start, end)).join("\n");
    format = pushNumbers(list, source, { text: removeQuotes(blankSpans(text, labels)), start: 0 });
  } else {
    context = blankSpans(text, literals);
    checkContext(source, context, literals);
  }
  for (const { kind, parts } of literals) {
    for (const { start, end } of parts) {
      if (kind === "escapes") pushString(list, source, start, end);
      else format = pushNumbers(list, source, { text: text.slice(start, end), start, kind });
    }
  }
  return {
    format,
    chunks: [{ side: 0, bytes: list.bytes }],
    notes: [...notes.toArray(), ...checkDeclaredLength(context, list.length)],
  };
}

/** What stands between the contents of two concatenated strings, such as `" + "` or `' b'`. */
const CONCATENATION = /^["'`]?[\s+\\]*[bB]?["'`]?$/;
/** At least four bytes in hexadecimal. A shorter string could be a word or a number. */
const HEX_STRING = /^(?=(?:[\s:]?[\da-f]{2}){4})[\s\da-f:]*$/i;

/** Joins concatenated strings, and returns those that have escapes or consist of hexadecimal. */
function findByteStrings(text: string, strings: readonly Span[]): Literal[] {
  const groups: Span[][] = [];
  for (const [i, string] of strings.entries()) {
    const continues = i > 0 && CONCATENATION.test(text.slice(strings[i - 1]!.end, string.start));
    if (continues) groups.at(-1)!.push(string);
    else groups.push([string]);
  }
  return groups.flatMap((parts): Literal[] => {
    const contents = parts.map(({ start, end }) => text.slice(start, end)).join("");
    const literal = { start: parts[0]!.start, end: parts.at(-1)!.end, parts };
    if (BYTE_ESCAPE.test(contents)) return [{ ...literal, kind: "escapes" }];
    return HEX_STRING.test(contents) ? [{ ...literal, kind: "hex" }] : [];
  });
}

const VALUE = `(?:-?(?:0x)?[\\da-f]+|${CHARACTER.source})`;
// Other brackets contain numbers too, as in a log's `replicas=[1, 2, 3]`. So a list must have a
// fourth value, or else be the last thing in the text.
const LONG_LIST = `(?:${VALUE}[\\s,]+){3}[\\w'-]`;
const SHORT_LIST = `(?:${VALUE}[\\s,]+){1,2}${VALUE}[\\s,]*[\\]})>][\\])>;\\s]*$`;
/** A binary of Erlang or Elixir counts even if it is short, or has segments that are not bytes. */
const BINARY_START = /(?<!\w)<<(?=\d+(?:>>|:)| ?\w+ ::|\s*[\w#:"/-]+,\s*\d)/.source;
/** Node prints hexadecimal after `<Buffer` or `<`. */
const LIST_START = new RegExp(
  `${BINARY_START}|(?:[[{(]|(?<!<)<(?:Buffer)?)(?=\\s*(?:${LONG_LIST}|${SHORT_LIST}))`,
  "gi",
);
/**
 * A closing bracket, but not the `>` that quotes a line. Characters are matched too, so that `']'`
 * does not end a list.
 */
const LIST_END = new RegExp(`${CHARACTER.source}|(?<bracket>(?!(?<=\\n)> )[\\]})>])`, "g");

const EXPECTED_ONE_LITERAL = "there is more than one sequence of bytes. Decode one at a time";

/** Returns the list of bytes in a text, if there is one. */
function findList(source: JoinedLines, text: string): Literal | undefined {
  const [first, second] = text.matchAll(LIST_START);
  if (!first) return undefined;
  if (second) throw source.mismatch(EXPECTED_ONE_LITERAL, second.index);
  const start = first.index + first[0].length;
  for (const { index, groups } of text.slice(start).matchAll(LIST_END)) {
    if (!groups!["bracket"]) continue;
    const contents = { start, end: start + index };
    if (first[0] === "<<") return { ...contents, kind: "binary", parts: [contents] };
    return { ...contents, kind: first[0].startsWith("<") ? "hex" : "list", parts: [contents] };
  }
  throw source.mismatch("the list does not end", first.index);
}

/** What must not be skipped, because it shows that the literal is not all of the bytes. */
const SIGNS_OF_MORE_BYTES: readonly (readonly [sign: RegExp, problem: string])[] = [
  // An operator, as in `b"\x00\x04" + topic`, `b"\x00"*8` or PHP's `"\x00" . $topic`.
  [
    / (?:[+*.]|<>)\s|["'\])][+*]|\.repeat\(/,
    "some bytes are computed here. Print the result instead",
  ],
  // Bytes that are all printable, so they have no escapes: `b"shop"`, or a buffer in strace.
  [/(?:\bb|iov_base=|\(\d+, )["'][^\s"']/, EXPECTED_ONE_LITERAL],
  // Printable bytes next to a binary, as in Erlang's `[<<0,4>>,<<"shop">>]`.
  [/>>[\s,[\]]+(?:<<)?"\w|\w"(?:>>)?[\s,[\]]+<<\s/, EXPECTED_ONE_LITERAL],
  // Hexadecimal that is no ID: eight pairs, a size prefix with more digits, or more than a UUID.
  [/(?:\b[\da-f]{2}[ :]){8}|\b0000[\da-f]{12}|[\da-f]{33}/i, EXPECTED_ONE_LITERAL],
];

/** Checks that skipping the text around the literals loses no bytes, and adds notes about it. */
function checkContext(source: JoinedLines, context: string, literals: readonly Literal[]): void {
  for (const [sign, problem] of SIGNS_OF_MORE_BYTES) {
    if (sign.test(context)) throw source.mismatch(problem, context.search(sign));
  }
  const second = literals[1];
  if (second) {
    // strace prints a string for each write. Other literals may be the numbers and IDs of a log.
    if (literals.some(({ kind }) => kind !== "escapes")) {
      throw source.mismatch(EXPECTED_ONE_LITERAL, second.start);
    }
    source.note("joined several strings, although they are not concatenated", second.start);
  }
  const gdbString = context.search(/^\$\d+ = "/m);
  if (gdbString >= 0) source.note("gdb omits an array's last byte if it is 0. Use p/x", gdbString);
  // Punctuation, and a single letter such as the prefix `b`, need no note.
  for (const { index } of context.matchAll(/(?:\d|\w\w).*/g)) {
    source.note("skipped the text around the bytes", index);
  }
}

/** What may precede plain numbers on their line. The first pattern that matches is used. */
const LABELS: readonly RegExp[] = [
  // Up to the last ": " or "= ", unless a small number follows, as in "code: 35" or "size: 12 00 …".
  /^.*(?<!len|length|size|count)(?:(?::| =)(?=\s*$)|[:=](?=\s.{8}))/i,
  // Up to a last word of 16 or more digits, which must follow ":", "=" or a word that is no number.
  /^.*(?:[:=]|[g-z=:]\w{0,20}\W?\s)(?=[\da-f]{16,}\s*$)/i,
];
/** A time of day, which would otherwise be read as three bytes. */
const TIME = /^\s*\d\d:\d\d:\d\d(?:\.\d+)?\s(?=\w+(?:\s|$))/;
/** A line that starts with bytes has no label, which would hide them. */
const STARTS_WITH_BYTES = /^\s*(?:0x)?(?:[\da-f]{2}|[\da-f]{4}|[\da-f]{8})\s/i;

/** Returns the labels and the prefixes of log lines in a text that has no literal. */
function findLabels(text: string): Span[] {
  const labels: Span[] = [];
  for (const { 0: line, index } of text.matchAll(/.+/g)) {
    const mayHaveLabel = WORD.test(line) && !STARTS_WITH_BYTES.test(line);
    const pattern = mayHaveLabel && LABELS.find((label) => label.test(line)) || TIME;
    const label = pattern.exec(line)?.[0];
    if (label) labels.push({ start: index, end: index + label.length });
  }
  return labels;
}

/** Replaces spans, which must be in order, with spaces. */
function blankSpans(text: string, spans: readonly Span[]): string {
  let result = "";
  for (const { start, end } of spans) {
    result += text.slice(result.length, start) + " ".repeat(end - start);
  }
  return result + text.slice(result.length);
}

/** Blanks a pair of quotes around the whole text, which may be typographic or span lines. */
function removeQuotes(text: string): string {
  const quoted = /^(\s*b?["'`‘’“”„])([^]*)["'`‘’“”][;,]?$/i.exec(text.trimEnd());
  return quoted ? blank(quoted[1]!) + quoted[2] : text;
}
