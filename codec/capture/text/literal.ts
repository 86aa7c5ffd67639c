// Finds the bytes in what a program printed, in source code, or in a line of a log.
//
// Languages differ in what they put around the bytes, but hardly in the bytes themselves. So this
// reader knows no language. It looks for a list of numbers in brackets or a string of bytes, reads
// that strictly, and skips the rest with a note. Without either, every line must consist of numbers,
// perhaps after a label.

import { ELISION, EXPECTED_ALL_BYTES, pushNumbers } from "./numbers.ts";
import {
  blank,
  ByteList,
  checkDeclaredLength,
  JoinedLines,
  type Line,
  Notes,
  type ParsedText,
  skipCommentLine,
  WORD,
} from "./parser.ts";
import { BYTE_ESCAPE, pushString } from "./strings.ts";

/** A part of the joined lines, without its quotes or brackets. */
interface Span {
  readonly start: number;
  readonly end: number;
}

/** A list, or one or more strings that are concatenated. */
interface Literal {
  readonly kind: "list" | "hex" | "escapes";
  readonly parts: readonly Span[];
}

// The prefix of a log line can contain "#12", a URL, ";" and "--". So the last two start a comment
// only after a number.
const COMMENT =
  /\/\*[^]*?(?:\*\/|$)|(?:#(?!\d)|(?<![:\w])\/\/|(?:;(?=.)|\s--(?!-))(?<=(?<![\w.])[\da-fA-F]{1,64},?\s{0,64}(?:;|--))).*/;
/** Casts, the suffixes of Rust and Kotlin, and the indexes that PHP and `JSON.stringify` print. */
const DECORATION =
  /\((?:byte|char|unsigned char|uint8_t)\)|(?<=[\da-fA-F])(?:_?[ui]8\b| as [ui]8\b|\.toByte\(\))|(?:\[\d+\]|\b\d+) =>|"\d+":|'(?=0x\w\w?')|(?<='0x\w\w?)'/;
/** A string ends at a quote that is not escaped, or at a line break that is not. */
const STRING = /(?<![\w\\&])[bB]?(?<quote>["'`])[^]*?(?:(?<!\\)(?:\\\\)*(?:\k<quote>|\n)|$)/;
/** Some programs escape bytes without adding quotes. */
const UNQUOTED_STRING = /(?<![^\n])\\[x0].*/;
const TOKEN = new RegExp(
  `(?<comment>${COMMENT.source})|(?<decoration>${DECORATION.source})|${STRING.source}|${UNQUOTED_STRING.source}`,
  "g",
);
/** What may stand between strings that are concatenated. */
const CONCATENATION = /^["'`]?[\s+.\\<>]*[bB]?["'`]?$/;
const HEX_STRING = /^(?=(?:[\s:]?[\da-f]{2}){4})[\s\da-f:]*$/i;

const VALUE = /(?:-?(?:0x)?[\da-f]+\b|b?'(?:[^'\\]|\\.\w{0,3})')/.source;
const NEXT_VALUE = `[\\s,]+(?:${VALUE}|"[^"\\\\\n]*")`;
/**
 * Other brackets contain numbers too, such as those of a log's prefix or of `read(3, "…", 4, 0)`. So
 * a list starts with two numbers, and has four values unless it ends the text.
 */
const LIST_START = new RegExp(
  `(?:[[{(]|<<|<(?:Buffer)?)(?=\\s*${VALUE}[\\s,]+${VALUE}` +
    `(?:(?:${NEXT_VALUE}){2}|(?:${NEXT_VALUE})?[\\]})>][\\])>;\\s]*$))`,
  "gi",
);
const LIST_END = /'(?:[^'\\]|\\.\w{0,3})'|"[^"\\\n]*"|(?<bracket>[\]})>])/g;

/** The text up to ": " or "= ", if it is followed by nothing or by more than a small number. */
const LABEL = /^.*(?<!len|length|size|count)[:=](?=\s*$|\s.{8})/i;
/** The text before a long last word of digits, unless it ends with what could be bytes too. */
const TEXT_BEFORE_DIGITS = /^.*(?:[:=]|[g-z=:]\w{0,20}\W?\s)(?=[\da-f]{16,}\s*$)/i;
/** A time of day would otherwise be read as three bytes. */
const TIME = /^\s*\d\d:\d\d:\d\d(?:\.\d+)?\s(?=\w+(?:\s|$))/;

const EXPECTED_ONE_LITERAL = "there is more than one sequence of bytes. Decode one at a time";

/** What must not be skipped, because it shows that the literal is not all of the bytes. */
const SIGNS_OF_MORE_BYTES: readonly (readonly [sign: RegExp, problem: string])[] = [
  [ELISION, EXPECTED_ALL_BYTES],
  [/ [+*]\s|["'\]][+*]|\.repeat\(/, "some bytes are computed here. Print the result instead"],
  [/(?:\b[\da-f]{2}[ :]){8}|\b0000[\da-f]{12}|[\da-f]{33}/i, EXPECTED_ONE_LITERAL],
];

/** Parses a list of numbers, a string with escapes, or plain numbers, with other text around them. */
export function readLiteral(lines: readonly Line[]): ParsedText {
  const notes = new Notes();
  const source = new JoinedLines(lines.filter((line) => !skipCommentLine(line, notes)), notes);
  const { text, strings } = removeComments(source);
  const literals = findLiterals(source, text, strings);
  const list = new ByteList();
  let format = "a string with escapes";
  let context: string;
  if (literals.length === 0) {
    const labels: string[] = [];
    const numbers = text.replace(/.+/g, (line, index) => {
      const prefix = WORD.test(line) ? LABEL.exec(line) ?? TEXT_BEFORE_DIGITS.exec(line) : null;
      const [label] = prefix ?? TIME.exec(line) ?? [];
      if (label === undefined) return line;
      labels.push(label);
      source.note("skipped the text before the bytes", index);
      return blank(label) + line.slice(label.length);
    });
    format = pushNumbers(list, source, { text: removeQuotes(numbers), start: 0 });
    context = labels.join("\n");
  } else {
    context = checkContext(source, text, literals);
    for (const { kind, parts } of literals) {
      for (const { start, end } of parts) {
        if (kind === "escapes") pushString(list, source, start, end);
        else format = pushNumbers(list, source, { text: text.slice(start, end), start, kind });
      }
    }
  }
  return {
    format,
    chunks: [{ side: 0, bytes: list.bytes }],
    notes: [...notes.toArray(), ...checkDeclaredLength(context, list.length)],
  };
}

/** Blanks comments and decorations. It finds the strings too, because they may contain either. */
function removeComments(source: JoinedLines): { text: string; strings: Span[] } {
  const strings: Span[] = [];
  const text = source.text.replace(TOKEN, (token, comment, decoration, quote, index) => {
    if (comment) source.note("skipped a comment", index);
    if (comment || decoration) return token.replace(/.+/g, blank);
    const start = index + (quote ? token.indexOf(quote) + 1 : 0);
    const end = index + token.length - (quote ? 1 : 0);
    if (!quote || end >= start && token.endsWith(quote) && !/(?<!\\)\\(?:\\\\)*.$/.test(token)) {
      strings.push({ start, end });
    } else if (BYTE_ESCAPE.test(token)) throw source.mismatch("the string does not end", index);
    return token;
  });
  return { text, strings };
}

/** Returns the lists and the strings that contain bytes, in the order of the text. */
function findLiterals(source: JoinedLines, text: string, strings: readonly Span[]): Literal[] {
  const groups: Span[][] = [];
  for (const [i, string] of strings.entries()) {
    const gap = i > 0 ? text.slice(strings[i - 1]!.end, string.start) : undefined;
    if (gap && CONCATENATION.test(gap) && !ELISION.test(gap)) groups.at(-1)!.push(string);
    else groups.push([string]);
  }
  const literals: Literal[] = [];
  for (const parts of groups) {
    const contents = parts.map(({ start, end }) => text.slice(start, end)).join("");
    if (BYTE_ESCAPE.test(contents)) literals.push({ kind: "escapes", parts });
    else if (HEX_STRING.test(contents)) literals.push({ kind: "hex", parts });
  }

  // A string of bytes can look like a list in places, and a list can contain strings.
  const outside = blankLiterals(text, literals.filter(({ parts }) => !isCharacter(text, parts)));
  const [first, second] = outside.matchAll(LIST_START);
  if (!first) return literals;
  const start = first.index + first[0].length;
  const closing = [...text.slice(start).matchAll(LIST_END)].find(({ groups }) => groups!.bracket);
  if (!closing) throw source.mismatch("the list does not end", first.index);
  const end = start + closing.index;
  if (second && second.index > end) throw source.mismatch(EXPECTED_ONE_LITERAL, second.index);
  const others = literals.filter(({ parts }) => parts[0]!.start < start || parts[0]!.start > end);
  // Node prints hexadecimal between "<" and ">", and Erlang decimal between "<<" and ">>".
  others.push({ kind: /^<(?!<)/.test(first[0]) ? "hex" : "list", parts: [{ start, end }] });
  return others.sort((a, b) => a.parts[0]!.start - b.parts[0]!.start);
}

function isCharacter(text: string, [part]: readonly Span[]): boolean {
  return text[part!.end] === "'" && /^\\.\w{0,3}$/.test(text.slice(part!.start, part!.end));
}

/** Returns the text around the literals, after checking that skipping it loses no bytes. */
function checkContext(source: JoinedLines, text: string, literals: readonly Literal[]): string {
  const context = blankLiterals(text, literals);
  for (const [sign, problem] of SIGNS_OF_MORE_BYTES) {
    if (sign.test(context)) throw source.mismatch(problem, context.search(sign));
  }
  if (literals.length > 1) {
    const second = literals[1]!.parts[0]!.start;
    // strace prints a string for each write. Other literals may be the numbers and IDs of a log.
    if (literals.some(({ kind }) => kind !== "escapes")) {
      throw source.mismatch(EXPECTED_ONE_LITERAL, second);
    }
    source.note("joined several strings, although they are not concatenated", second);
  }
  const gdbString = context.search(/^\$\d+ = "/m);
  if (gdbString >= 0) source.note("gdb omits an array's last byte if it is 0. Use p/x", gdbString);
  for (const { index } of context.matchAll(/(?:\d|\w\w).*/g)) {
    source.note("skipped the text around the bytes", index);
  }
  return context;
}

function blankLiterals(text: string, literals: readonly Literal[]): string {
  let result = "";
  for (const { parts } of literals) {
    const [start, end] = [parts[0]!.start, parts.at(-1)!.end];
    result += text.slice(result.length, start) + " ".repeat(end - start);
  }
  return result + text.slice(result.length);
}

/** Blanks a pair of quotes around the whole text, which may be typographic or span lines. */
function removeQuotes(text: string): string {
  const quoted = /^(\s*b?["'`‘’“”„])([^]*)["'`‘’“”][;,]?$/i.exec(text.trimEnd());
  return quoted ? blank(quoted[1]!) + quoted[2] : text;
}
