import { quote } from "../../codec/protocol/wire/escape.ts";
import { SchemaError } from "./errors.ts";

/**
 * Parses JSON with comments, the format of Kafka's schemas, and records the line of each value.
 *
 * The last of several equal keys wins. Members are stored in a `Map`, so `__proto__` is not
 * special.
 *
 * @param file The path of the file, for error messages.
 * @throws {SchemaError} If `text` is not exactly one JSON object.
 */
export function parseJson(file: string, text: string): JsonObject {
  return new Scanner(file, text).readDocument();
}

/** A JSON value with the line on which it starts. */
export type JsonValue = JsonObject | JsonArray | JsonScalar;

/** An object, with its members in source order. */
export interface JsonObject {
  readonly kind: "object";
  readonly line: number;
  readonly members: ReadonlyMap<string, JsonMember>;
}

/** An object member. `line` is the line of its key. */
export interface JsonMember {
  readonly line: number;
  readonly value: JsonValue;
}

/** An array. */
export interface JsonArray {
  readonly kind: "array";
  readonly line: number;
  readonly items: readonly JsonValue[];
}

/** A scalar. Numbers keep their source text, so that a default such as `1.0` is not altered. */
export interface JsonScalar {
  readonly kind: "string" | "number" | "boolean" | "null";
  readonly line: number;
  readonly text: string;
}

/** Real schemas nest about ten levels deep. The limit prevents a stack overflow. */
const MAX_DEPTH = 100;

const LITERAL = /(true|false)|(null)|(-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?)/y;

class Scanner {
  readonly #file: string;
  readonly #text: string;
  #offset = 0;
  #line = 1;

  constructor(file: string, text: string) {
    this.#file = file;
    this.#text = text;
  }

  readDocument(): JsonObject {
    this.#skipWhiteSpace();
    if (this.#char() !== "{") throw this.#mismatch("an object");
    const object = this.#readObject(1);
    this.#skipWhiteSpace();
    if (this.#char() !== "") throw this.#mismatch("end of file");
    return object;
  }

  #readValue(depth: number): JsonValue {
    if (depth > MAX_DEPTH) throw this.#error(`it is nested more than ${MAX_DEPTH} levels deep`);
    this.#skipWhiteSpace();
    switch (this.#char()) {
      case "{":
        return this.#readObject(depth);
      case "[":
        return this.#readArray(depth);
      case '"':
        return { kind: "string", line: this.#line, text: this.#readString() };
      default:
        return this.#readLiteral();
    }
  }

  #readObject(depth: number): JsonObject {
    const line = this.#line;
    const members = new Map<string, JsonMember>();
    this.#readItems("}", () => {
      const keyLine = this.#line;
      const key = this.#readString();
      this.#expect(":");
      members.set(key, { line: keyLine, value: this.#readValue(depth + 1) });
    });
    return { kind: "object", line, members };
  }

  #readArray(depth: number): JsonArray {
    const line = this.#line;
    const items: JsonValue[] = [];
    this.#readItems("]", () => void items.push(this.#readValue(depth + 1)));
    return { kind: "array", line, items };
  }

  /** Reads a comma-separated list in brackets. `item` is called at the start of each item. */
  #readItems(close: string, item: () => void): void {
    this.#offset++;
    this.#skipWhiteSpace();
    if (this.#char() === close) return void this.#offset++;
    do {
      this.#skipWhiteSpace();
      item();
      this.#skipWhiteSpace();
    } while (this.#accept(","));
    this.#expect(close, `"," or "${close}"`);
  }

  #readString(): string {
    const start = this.#offset;
    if (this.#char() !== '"') throw this.#mismatch("a string in double quotes");
    this.#offset = this.#endOfString();
    const token = this.#text.slice(start, this.#offset);
    try {
      return JSON.parse(token);
    } catch {
      throw this.#mismatch("a string with valid escapes", quote(token.slice(1, -1)));
    }
  }

  #endOfString(): number {
    for (let i = this.#offset + 1; i < this.#text.length; i++) {
      const char = this.#text[i]!;
      if (char === '"') return i + 1;
      if (char < " ") break;
      if (char === "\\") i++;
    }
    throw this.#mismatch("a closing quote", "end of line");
  }

  #readLiteral(): JsonScalar {
    LITERAL.lastIndex = this.#offset;
    const [text, boolean, isNull] = LITERAL.exec(this.#text) ?? [];
    if (text === undefined) throw this.#mismatch("a value");
    this.#offset += text.length;
    return { kind: boolean ? "boolean" : isNull ? "null" : "number", line: this.#line, text };
  }

  #expect(char: string, expected: string = `"${char}"`): void {
    this.#skipWhiteSpace();
    if (!this.#accept(char)) throw this.#mismatch(expected);
  }

  #accept(char: string): boolean {
    if (this.#char() !== char) return false;
    this.#offset++;
    return true;
  }

  #skipWhiteSpace(): void {
    for (;;) {
      if (this.#text.startsWith("//", this.#offset)) this.#skipTo(this.#endOfLine());
      else if (this.#text.startsWith("/*", this.#offset)) this.#skipTo(this.#endOfComment());
      else if (/^[ \t\r\n]$/.test(this.#char())) this.#skipTo(this.#offset + 1);
      else return;
    }
  }

  #skipTo(offset: number): void {
    for (; this.#offset < offset; this.#offset++) if (this.#endsLine()) this.#line++;
  }

  /** Counts CR, LF and CRLF as one line break each. */
  #endsLine(): boolean {
    const char = this.#char();
    return char === "\n" || (char === "\r" && this.#text[this.#offset + 1] !== "\n");
  }

  #endOfLine(): number {
    const length = this.#text.slice(this.#offset).search(/[\r\n]/);
    return length < 0 ? this.#text.length : this.#offset + length;
  }

  #endOfComment(): number {
    const end = this.#text.indexOf("*/", this.#offset + 2);
    if (end < 0) throw this.#mismatch('"*/"', "end of file");
    return end + 2;
  }

  #char(): string {
    return this.#text.charAt(this.#offset);
  }

  #mismatch(expected: string, found?: string): SchemaError {
    const [char] = this.#text.slice(this.#offset, this.#offset + 2); // A whole code point.
    found ??= char === undefined ? "end of file" : quote(char);
    return this.#error(`expected ${expected}, found ${found}`);
  }

  #error(problem: string): SchemaError {
    return new SchemaError({ file: this.#file, line: this.#line }, "JSON", problem);
  }
}
