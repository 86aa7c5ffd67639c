import { DecodeError, type DecodeErrorDetails } from "../wire/errors.ts";

const MAX_DEPTH = 64;
const QUOTE = 34;
const BACKSLASH = 92;

/** The type of the next JSON value, or a description of what is there instead. */
export type TokenType =
  | "object"
  | "array"
  | "string"
  | "number"
  | "boolean"
  | "null"
  | InvalidToken;

type InvalidToken = "end of text" | "control character" | "punctuation" | "another character";

/**
 * A strict, single-pass JSON (RFC 8259) reader. Unlike `JSON.parse`, it returns numbers as text and
 * reports the position of errors.
 *
 * Call a `read` method only after `peek` has returned the matching type.
 */
export class JsonReader {
  /** The index of the next character. After `peek`, it is the start of the next token. */
  position = 0;
  /** The path to the current value, which the caller maintains for error messages. */
  readonly path: (string | number)[] = [];
  readonly #name: string;
  readonly #text: string;
  #depth = 0;

  /** Creates a reader for the JSON of the message `name`. */
  constructor(name: string, text: string) {
    this.#name = name;
    this.#text = text;
  }

  /** Skips white space and returns the type of the next token without consuming it. */
  peek(): TokenType {
    this.#skipWhiteSpace();
    return classifyToken(this.#text, this.position);
  }

  /** Reads an object. `member` receives each key with its position, and must read the value. */
  readObject(member: (key: string, position: number) => void): void {
    this.#enter();
    if (!this.#acceptToken("}")) {
      do {
        if (this.peek() !== "string") throw this.unexpected("key");
        const { position } = this;
        const key = this.readString();
        this.#expectToken(":");
        member(key, position);
      } while (this.#hasNextItem("}"));
    }
    this.#depth--;
  }

  /** Reads an array. `element` is called for each element and must read it. */
  readArray(element: (index: number) => void): void {
    this.#enter();
    if (!this.#acceptToken("]")) {
      let i = 0;
      do element(i++); while (this.#hasNextItem("]"));
    }
    this.#depth--;
  }

  /** Reads a string. */
  readString(): string {
    const text = this.#text;
    const start = this.position;
    let escaped = false;
    let i = start + 1;
    for (let c; (c = text.charCodeAt(i)) !== QUOTE;) {
      if (!(c >= 32)) throw this.mismatch(i, "end of string", classifyToken(text, i));
      i = c === BACKSLASH ? this.#findEscapeEnd(i + 1) : i + 1;
      escaped ||= c === BACKSLASH;
    }
    this.position = i + 1;
    // The literal is valid at this point, and `JSON.parse` is the fastest way to unescape it.
    return escaped ? JSON.parse(text.slice(start, i + 1)) : text.slice(start + 1, i);
  }

  /** Reads a number and returns its text. */
  readNumber(): string {
    const start = this.position;
    this.#accept("-");
    if (!this.#accept("0")) this.#expectDigits();
    if (this.#accept(".")) this.#expectDigits();
    if (this.#accept("e") || this.#accept("E")) {
      if (!this.#accept("+")) this.#accept("-");
      this.#expectDigits();
    }
    return this.#text.slice(start, this.position);
  }

  /** Reads `true` or `false`. */
  readBoolean(): boolean {
    const value = this.#text[this.position] === "t";
    this.#expectWord(value ? "true" : "false");
    return value;
  }

  /** Reads `null`. */
  readNull(): null {
    this.#expectWord("null");
    return null;
  }

  /** Skips any value, checking only its syntax. */
  skipValue(): void {
    switch (this.peek()) {
      case "object":
        return this.readObject(() => this.skipValue());
      case "array":
        return this.readArray(() => this.skipValue());
      case "string":
        this.readString();
        return;
      case "number":
        this.readNumber();
        return;
      case "boolean":
        this.readBoolean();
        return;
      case "null":
        this.readNull();
        return;
      default:
        throw this.unexpected("value");
    }
  }

  /** Throws unless only white space remains. */
  expectEnd(): void {
    if (this.peek() !== "end of text") throw this.unexpected("end of text");
  }

  /** Creates the error for the token at the current position. */
  unexpected(expected: string): DecodeError {
    return this.mismatch(this.position, expected, classifyToken(this.#text, this.position));
  }

  /** Creates an "expected …, found …" error at `offset`. */
  mismatch(offset: number, expected: string, found: string): DecodeError {
    return this.error(offset, { expected, found });
  }

  /** Creates an error at `offset` for the current field. The reason defaults to "invalid-json". */
  error(offset: number, details: Partial<DecodeErrorDetails>): DecodeError {
    return new DecodeError({
      reason: "invalid-json",
      subject: this.#name,
      path: [...this.path],
      offset,
      unit: "character",
      ...details,
    });
  }

  #skipWhiteSpace(): void {
    const text = this.#text;
    let i = this.position;
    for (let c; (c = text.charCodeAt(i)) === 32 || c === 10 || c === 13 || c === 9;) i++;
    this.position = i;
  }

  #enter(): void {
    if (++this.#depth > MAX_DEPTH) {
      const problem = `the JSON is nested more than ${MAX_DEPTH} levels deep`;
      throw this.error(this.position, { reason: "limit", problem });
    }
    this.position++;
  }

  #acceptToken(bracket: string): boolean {
    this.#skipWhiteSpace();
    return this.#accept(bracket);
  }

  #hasNextItem(bracket: string): boolean {
    if (this.#acceptToken(bracket)) return false;
    if (this.#accept(",")) return true;
    throw this.unexpected(`"," or "${bracket}"`);
  }

  #expectToken(mark: string): void {
    if (!this.#acceptToken(mark)) throw this.unexpected(`"${mark}"`);
  }

  #accept(c: string): boolean {
    if (this.#text[this.position] !== c) return false;
    this.position++;
    return true;
  }

  #expectWord(word: string): void {
    if (!this.#text.startsWith(word, this.position)) {
      throw this.mismatch(this.position, word, "another word");
    }
    this.position += word.length;
  }

  #expectDigits(): void {
    if (!isDigit(this.#text[this.position])) throw this.unexpected("digit");
    while (isDigit(this.#text[this.position])) this.position++;
  }

  /** Returns the index after the escape sequence whose letter is at `i`. */
  #findEscapeEnd(i: number): number {
    const letter = this.#text.charAt(i);
    if (letter !== "" && '"\\/bfnrt'.includes(letter)) return i + 1;
    if (letter !== "u") throw this.mismatch(i, "escape", classifyToken(this.#text, i));
    for (let k = i + 1; k < i + 5; k++) {
      if (!/^[0-9A-Fa-f]$/.test(this.#text.charAt(k))) {
        throw this.mismatch(k, "hexadecimal digit", classifyToken(this.#text, k));
      }
    }
    return i + 5;
  }
}

function isDigit(c: string | undefined): boolean {
  return c !== undefined && c >= "0" && c <= "9";
}

function classifyToken(text: string, i: number): TokenType {
  const c = text[i];
  switch (c) {
    case undefined:
      return "end of text";
    case "{":
      return "object";
    case "[":
      return "array";
    case '"':
      return "string";
    case "t":
    case "f":
      return "boolean";
    case "n":
      return "null";
    case "}":
    case "]":
    case ",":
    case ":":
      return "punctuation";
  }
  if (c === "-" || isDigit(c)) return "number";
  return c < " " ? "control character" : "another character";
}
