// The types and helpers that the parsers of all text formats share.

import { formatByteCount } from "../../protocol/wire/mod.ts";
import type { Side } from "../packet.ts";

/** A line that is not blank. */
export interface Line {
  /** Starts at 1. */
  readonly number: number;
  readonly text: string;
}

/** A range of indexes in a text. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** Bytes that appear together in a text, such as one packet or one segment of a followed stream. */
export interface TextChunk {
  /** The sender, or 0 if the format has no directions. */
  readonly side: Side;
  readonly bytes: Uint8Array;
}

export interface ParsedText {
  /** The name of the format, worded to follow "Read the text as". */
  readonly format: string;
  readonly chunks: readonly TextChunk[];
  /** Remarks about what was skipped or looked wrong. They never quote the text. */
  readonly notes: readonly string[];
  /** Present if the chunks are whole packets rather than TCP payload. */
  readonly linkType?: number;
}

/** Thrown by a parser when the text does not match its format. `readText` always catches it. */
export class FormatMismatch extends Error {
  override readonly name = "FormatMismatch";
  readonly line: number;
  readonly column: number;
  /**
   * The text is clearly in this format, but is malformed. Other formats must not be tried, because
   * they could misread it, for example by taking offsets for data.
   */
  isDefinite: boolean;

  /** Lines and columns start at 1. `problem` must not quote the text, which may contain secrets. */
  constructor(problem: string, line: number, column = 1, isDefinite = false) {
    super(problem);
    this.line = line;
    this.column = column;
    this.isDefinite = isDefinite;
  }
}

export const EXPECTED_HEX_PAIRS = "expected two hexadecimal digits per byte";
export const EXPECTED_ALL_BYTES =
  "the program left out some bytes here. Print all of them, for example in hexadecimal";

/** A word of two or more letters that is not a hexadecimal number. */
export const WORD: RegExp = /(?<![\da-z])(?:[a-z]*[g-z][a-z]|[a-f]+[g-z])/i;

/** Collects remarks about lines, and merges those that repeat. */
export class Notes {
  readonly #entries = new Map<string, { first: number; last: number; count: number }>();

  add(remark: string, line: number): void {
    const { first = line, count = 0 } = this.#entries.get(remark) ?? {};
    this.#entries.set(remark, { first, last: line, count: count + 1 });
  }

  /** Returns sentences such as "Lines 3 to 17: skipped a comment (12 times)". */
  toArray(): string[] {
    return Array.from(this.#entries, ([remark, { first, last, count }]) => {
      const lines = first === last ? `Line ${first}` : `Lines ${first} to ${last}`;
      return `${lines}: ${remark}${count === 1 ? "" : ` (${count} times)`}`;
    });
  }
}

/** Lines that are searched as one string, because a literal can span several of them. */
export class JoinedLines {
  readonly text: string;
  readonly #lines: readonly Line[];
  readonly #notes: Notes;
  /** The line of the last lookup, and its start in `text`. The next lookup is usually near it. */
  #current = 0;
  #start = 0;

  constructor(lines: readonly Line[], notes: Notes) {
    this.text = lines.map(({ text }) => text).join("\n");
    this.#lines = lines;
    this.#notes = notes;
  }

  /** Adds a note about the line that contains an index of `text`. */
  note(remark: string, index: number): void {
    this.#notes.add(remark, this.#findLine(index));
  }

  /** Returns an error with the line and column of an index of `text`. */
  mismatch(problem: string, index: number, isDefinite = true): FormatMismatch {
    const line = this.#findLine(index);
    return new FormatMismatch(problem, line, index - this.#start + 1, isDefinite);
  }

  #findLine(index: number): number {
    const getLength = () => this.#lines[this.#current]!.text.length + 1;
    for (; index < this.#start; this.#start -= getLength()) this.#current--;
    for (; index >= this.#start + getLength(); this.#current++) this.#start += getLength();
    return this.#lines[this.#current]!.number;
  }
}

/** Returns as many spaces. They remove a part of a text without moving the columns after it. */
export function blank(text: string): string {
  return " ".repeat(text.length);
}

// As in "Uint8Array(48)", "[u8; 48]", "char a[48] =", "48 bytes", "len = 48" and strace's ") = 48".
const DECLARED_LENGTH =
  /(?:Array\(|8; ?|(?:len|length)(?:=|: | = )|\) = )(\d+)\b|\[(\d+)\] ?(?:[={]|byte)|\b(\d+)(?: bytes|B)\b/gi;

/** Returns a note if the text around the bytes states lengths, and none of them is `length`. */
export function checkDeclaredLength(context: string, length: number): string[] {
  const declared = Array.from(context.matchAll(DECLARED_LENGTH), ([, a, b, c]) => +(a ?? b ?? c)!);
  if (declared.length === 0 || declared.includes(length)) return [];
  return [`The text has ${formatByteCount(length)}, but states another length`];
}

// A comment marker, or a prompt such as "$", "(gdb)", "user@host:/#" or "[user@host ~]$".
const COMMENT_OR_PROMPT =
  /^\s*(?:[#%;]|\$(?!\w+ ?=)|\/\/|--|\((?:gdb|lldb)\)|(?:[^\s"'\\]{1,100}\$|[\w.-]{1,50}@\S{1,50}#|\[[^\]"'\\]{1,100}\][$#])(?: |$))/;

/** Returns whether a line looks like a comment or a shell command. */
export function isCommentLine({ text }: Line): boolean {
  return COMMENT_OR_PROMPT.test(text);
}

/** Like {@linkcode isCommentLine}, and adds a note if it does. */
export function skipCommentLine(line: Line, notes: Notes): boolean {
  const isComment = isCommentLine(line);
  if (isComment) notes.add("skipped a comment or shell command", line.number);
  return isComment;
}

/** A byte array that grows as bytes are appended. */
export class ByteList {
  #buffer: Uint8Array = new Uint8Array(16);
  #length = 0;

  get length(): number {
    return this.#length;
  }

  /** A view of the bytes appended so far. */
  get bytes(): Uint8Array {
    return this.#buffer.subarray(0, this.#length);
  }

  push(byte: number): void {
    if (this.#length === this.#buffer.length) {
      const grown = new Uint8Array(2 * this.#length);
      grown.set(this.#buffer);
      this.#buffer = grown;
    }
    this.#buffer[this.#length++] = byte;
  }

  /** Appends a range of `text`, which must consist of an even number of hexadecimal digits. */
  pushHex(text: string, start: number, end: number): void {
    for (let i = start; i < end; i += 2) {
      this.push(hexDigitAt(text, i) << 4 | hexDigitAt(text, i + 1));
    }
  }
}

/** Returns the value of the hexadecimal digit at an index, or -1 if there is none. */
export function hexDigitAt(text: string, index: number): number {
  const code = text.charCodeAt(index);
  if (code >= 0x30 && code <= 0x39) return code - 0x30;
  const lowerCase = code | 0x20;
  return lowerCase >= 0x61 && lowerCase <= 0x66 ? lowerCase - 0x61 + 10 : -1;
}

/** Returns the first index at or after `index` that is not a hexadecimal digit. */
export function skipHexDigits(text: string, index: number): number {
  while (hexDigitAt(text, index) >= 0) index++;
  return index;
}

/** Returns the first index at or after `index` that is not a space or tab. */
export function skipSpaces(text: string, index: number): number {
  while (text[index] === " " || text[index] === "\t") index++;
  return index;
}
