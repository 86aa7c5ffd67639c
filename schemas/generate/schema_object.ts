import { quote } from "../../codec/protocol/wire/escape.ts";
import { type Location, SchemaError } from "./errors.ts";
import type { JsonObject, JsonScalar, JsonValue } from "./json.ts";
import type { Versions } from "./spec.ts";
import { parseVersions } from "./versions.ts";

/**
 * Typed access to the keys of one JSON object in a schema, with errors that name the line.
 *
 * Like the Jackson parser in Kafka's generator, it converts between scalar types (`"tag": "0"`,
 * `"default": -1`) and treats `null` as an absent key. Getters return `null` for an absent key.
 */
export class SchemaObject {
  readonly file: string;
  readonly #kind: string;
  readonly #object: JsonObject;

  /**
   * @param kind What the object describes, such as "message" or "field".
   * @param knownKeys The allowed keys. Any other key is an error.
   */
  constructor(file: string, kind: string, value: JsonValue, knownKeys: readonly string[]) {
    this.file = file;
    this.#kind = kind;
    if (value.kind !== "object") {
      const problem = `expected an object, found ${describe(value)}`;
      throw new SchemaError({ file, line: value.line }, kind, problem);
    }
    this.#object = value;
    for (const [key, { line }] of value.members) {
      if (!knownKeys.includes(key)) throw this.#errorAt(line, `unknown key ${quote(key)}`);
    }
  }

  /** Returns a string, or the source text of a number or boolean. */
  text(key: string): string | null {
    const value = this.value(key);
    if (value === null || isScalar(value)) return value?.text ?? null;
    throw this.mismatch(key, "a string", describe(value));
  }

  /** Like `text`, but throws if the key is absent. */
  requiredText(key: string): string {
    return this.require(key, this.text(key));
  }

  /** Returns the value that a getter returned for `key`, or throws if the key is absent. */
  require<T>(key: string, value: T | null): T {
    if (value === null) throw this.error(key, `${key} is required`);
    return value;
  }

  /** Returns one of the `allowed` strings. */
  choice<T extends string>(key: string, allowed: readonly T[]): T | null {
    const value = this.value(key);
    if (value === null) return null;
    const choice = isScalar(value) ? allowed.find((text) => text === value.text) : undefined;
    if (choice !== undefined) return choice;
    throw this.mismatch(key, `one of ${allowed.join(", ")}`, describe(value));
  }

  /** Returns a list of strings, which is empty if the key is absent. */
  texts(key: string): readonly string[] {
    return (this.list(key) ?? []).map((value) => {
      if (isScalar(value)) return value.text;
      throw this.mismatch(key, "a list of strings", describe(value));
    });
  }

  /** Returns an integer from `min` to `max`. */
  integer(key: string, min: number, max: number): number | null {
    const value = this.value(key);
    if (value === null) return null;
    const number = toInteger(value);
    if (number !== null && min <= number && number <= max) return number;
    throw this.mismatch(key, `an integer from ${min} to ${max}`, describe(value));
  }

  /** Returns a boolean, which is `false` if the key is absent. Any number but 0 is `true`. */
  flag(key: string): boolean {
    const value = this.value(key);
    if (value === null) return false;
    if (value.kind === "number") return Number(value.text) !== 0;
    if (isScalar(value) && /^(true|false)$/.test(value.text)) return value.text === "true";
    throw this.mismatch(key, "true or false", describe(value));
  }

  /** Returns a version range. A blank string counts as absent. */
  versions(key: string): Versions | null {
    const text = this.text(key);
    if (text === null) return null;
    const versions = parseVersions(text);
    if (versions === "malformed") throw this.mismatch(key, "a version range", quote(text));
    return versions === "unset" ? null : versions;
  }

  /** Like `versions`, but throws if the key is absent. */
  requiredVersions(key: string): Versions {
    return this.require(key, this.versions(key));
  }

  /** Returns the elements of an array. Any other value counts as an array of one. */
  list(key: string): readonly JsonValue[] | null {
    const value = this.value(key);
    if (value === null) return null;
    return value.kind === "array" ? value.items : [value];
  }

  /** Returns the raw value. */
  value(key: string): JsonValue | null {
    const value = this.#object.members.get(key)?.value;
    return value === undefined || value.kind === "null" ? null : value;
  }

  /** Creates an error on the line of `key`. */
  error(key: string, problem: string): SchemaError {
    return this.#errorAt(this.locate(key).line, problem);
  }

  /** Creates the error for a key whose value is not what was expected. */
  mismatch(key: string, expected: string, found: string): SchemaError {
    return this.error(key, `${key} must be ${expected}, found ${found}`);
  }

  /** Returns the location of the key's value, or of the object if the key is absent. */
  locate(key: string): Location {
    const line = this.#object.members.get(key)?.value.line ?? this.#object.line;
    return { file: this.file, line };
  }

  #errorAt(line: number, problem: string): SchemaError {
    const name = this.#object.members.get("name")?.value;
    const subject = name && isScalar(name) ? `${this.#kind} ${quote(name.text)}` : this.#kind;
    return new SchemaError({ file: this.file, line }, subject, problem);
  }
}

function isScalar(value: JsonValue): value is JsonScalar {
  return value.kind === "string" || value.kind === "number" || value.kind === "boolean";
}

/** Converts a number or numeric string to an integer, or returns `null`. */
export function toInteger(value: JsonValue): number | null {
  if (value.kind !== "number" && value.kind !== "string") return null;
  return /^-?\d+$/.test(value.text) ? Number(value.text) : null;
}

/** Describes a value for an error message. */
export function describe(value: JsonValue): string {
  if (value.kind === "object" || value.kind === "array") return `an ${value.kind}`;
  return value.kind === "string" ? quote(value.text) : value.text;
}
