import { JsonReader } from "../../codec/protocol/json/reader.ts";
import { DecodeError } from "../../codec/protocol/wire/errors.ts";
import { quote } from "../../codec/protocol/wire/escape.ts";
import { SchemaError } from "./errors.ts";

/** An unclosed string or comment matches too, because searching it again would take quadratic time. */
const STRING_OR_COMMENT = /"(?:\\.|[^"\\])*"?|\/\/[^\r\n]*|\/\*.*?(?:\*\/|$)/gs;
const LINE_END = /\r\n?|\n/g;

/**
 * Parses JSON with comments, the format of Kafka's schemas, and records the line of each value.
 *
 * Members are stored in a `Map`, so `__proto__` is not special.
 *
 * @param file The path of the file, for error messages.
 * @throws {SchemaError} If `text` is not exactly one JSON object, or an object has a key twice.
 */
export function parseJson(file: string, text: string): JsonObject {
  const reader = new JsonReader(file, text.replace(STRING_OR_COMMENT, blankComment));
  if (reader.peek() !== "object") throw toSchemaError(file, text, reader.unexpected("an object"));
  return readText(file, text, reader) as JsonObject;
}

/** Reads the only value of `text`. */
function readText(file: string, text: string, reader: JsonReader): JsonValue {
  const lineEnds = Array.from(text.matchAll(LINE_END), ({ index }) => index);
  let lastLine = 1;

  /** The offsets of successive calls must not decrease. */
  function findLine(offset: number): number {
    while (lineEnds[lastLine - 1]! < offset) lastLine++;
    return lastLine;
  }

  function readValue(): JsonValue {
    const kind = reader.peek();
    const line = findLine(reader.position);
    switch (kind) {
      case "object": {
        const members = new Map<string, JsonMember>();
        reader.readObject((key, at) => {
          // Kafka takes the last value, which would silently drop a mark such as a secret's path.
          if (members.has(key)) {
            throw reader.error(at, { problem: `the key ${quote(key)} appears twice` });
          }
          members.set(key, { line: findLine(at), value: readValue() });
        });
        return { kind, line, members };
      }
      case "array": {
        const items: JsonValue[] = [];
        reader.readArray(() => items.push(readValue()));
        return { kind, line, items };
      }
      case "string":
        return { kind, line, text: reader.readString() };
      case "number":
        return { kind, line, text: reader.readNumber() };
      case "boolean":
        return { kind, line, text: `${reader.readBoolean()}` };
      case "null":
        return { kind, line, text: `${reader.readNull()}` };
      default:
        throw reader.unexpected("value");
    }
  }

  try {
    const value = readValue();
    reader.expectEnd();
    return value;
  } catch (error) {
    throw error instanceof DecodeError ? toSchemaError(file, text, error) : error;
  }
}

/**
 * Parses one of the tables in `schemas`, which are plain JSON. It checks only the syntax, and
 * that no object has a key twice.
 *
 * @throws {SchemaError} With the file and line, which an error of `JSON.parse` would lack.
 */
export function parseTable<T>(file: string, text: string): T {
  readText(file, text, new JsonReader(file, text));
  return JSON.parse(text);
}

function toSchemaError(file: string, text: string, error: DecodeError): SchemaError {
  // The reader never quotes its input, which may be secret. A schema is not.
  const [token] = /^(?:\w+|\/\*|.)/su.exec(text.slice(error.offset)) ?? [];
  const found = token === undefined ? "end of text" : quote(token);
  const problem = error.expected ? `expected ${error.expected}, found ${found}` : error.problem;
  const line = text.slice(0, error.offset).split(LINE_END).length;
  return new SchemaError({ file, line }, "JSON", problem);
}

/** Replaces a comment with spaces, so that all offsets stay the same. An unclosed one is kept. */
function blankComment(token: string): string {
  return /^\/(?:\/|\*.*\*\/$)/s.test(token) ? " ".repeat(token.length) : token;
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
