import type { CaptureEvent } from "../../capture/event.ts";
import { apis } from "../../protocol/frame/mod.ts";
import type { OptionsError } from "../../protocol/options/options_error.ts";
import { suggestNames } from "../../protocol/options/suggest.ts";
import type { KnownConnection } from "../connection_table.ts";
import { type Comparison, compileComparison, parseNumber } from "./comparison.ts";
import { type FieldDefinition, FIELDS, filterKeywords, hasKeyword, readPath } from "./fields.ts";
import { describeToken, filterError, type Token, tokenize } from "./tokenizer.ts";

type Predicate = (event: CaptureEvent, connection: KnownConnection) => boolean;

/** Bounds the recursion that `(` and `!` cause. */
const MAX_NESTING = 50;
const COMPARISON_OPERATORS = ["==", "!=", "<", "<=", ">", ">=", "~"];
const ORDERING_OPERATOR = /[<>]/;

/** A recursive descent parser for the grammar that `parseFilter` documents. */
export class FilterParser {
  readonly #tokens: readonly Token[];
  #position = 0;

  constructor(expression: string) {
    this.#tokens = tokenize(expression);
  }

  /**
   * Returns the predicate for the whole expression.
   *
   * @throws {OptionsError} If the expression is invalid.
   */
  parse(): Predicate {
    if (this.#peek().kind === "end") return () => true;
    const predicate = this.#parseOr(0);
    if (this.#peek().kind !== "end") throw unexpected(this.#peek(), `"&&" or "||"`);
    return predicate;
  }

  #parseOr(depth: number): Predicate {
    const terms = [this.#parseAnd(depth)];
    while (this.#accept("||")) terms.push(this.#parseAnd(depth));
    if (terms.length === 1) return terms[0]!;
    return (event, connection) => terms.some((term) => term(event, connection));
  }

  #parseAnd(depth: number): Predicate {
    const terms = [this.#parseTerm(depth)];
    while (this.#accept("&&")) terms.push(this.#parseTerm(depth));
    if (terms.length === 1) return terms[0]!;
    return (event, connection) => terms.every((term) => term(event, connection));
  }

  #parseTerm(depth: number): Predicate {
    if (depth === MAX_NESTING) {
      const problem = `"(" and "!" are nested more than ${MAX_NESTING} levels deep`;
      throw filterError(this.#peek().column, problem);
    }
    if (this.#accept("!")) {
      const term = this.#parseTerm(depth + 1);
      return (event, connection) => !term(event, connection);
    }
    if (this.#accept("(")) {
      const group = this.#parseOr(depth + 1);
      if (!this.#accept(")")) throw unexpected(this.#peek(), `")"`);
      return group;
    }
    return this.#parseCondition();
  }

  #parseCondition(): Predicate {
    const operand = this.#next();
    if (operand.kind !== "word") throw unexpected(operand, "a field, keyword or API name");
    const { kind, text } = this.#peek();
    const isComparison = kind === "operator" && COMPARISON_OPERATORS.includes(text);
    const path = parsePath(operand);
    if (path === undefined) {
      if (!isComparison) return compileBareName(operand);
      const name = resolveName(operand, "field", FIELDS.map(({ name }) => name));
      return this.#parseFieldComparison(FIELDS.find((field) => field.name === name)!);
    }
    if (!isComparison) return (event) => readPath(event, path).some(isSet);
    const matches = compileComparison(this.#parseComparison(false));
    return (event) => matches(readPath(event, path));
  }

  #parseFieldComparison(field: FieldDefinition): Predicate {
    const { name, type, values, codes, read } = field;
    if (type === "string" && ORDERING_OPERATOR.test(this.#peek().text)) {
      throw unexpected(this.#peek(), `"==", "!=" or "~" after ${name}`);
    }
    const value = this.#tokens[this.#position + 1]!;
    let comparison = this.#parseComparison(type === "number");
    if (comparison.operator === "~") {
      const matches = compileComparison(comparison);
      const readText = field.readNames ?? read;
      return (event, connection) => matches(readText(event, connection));
    }
    if (comparison.number === undefined && values) {
      comparison = { ...comparison, text: resolveName(value, name, values) };
    } else if (comparison.number === undefined && codes) {
      comparison = { ...comparison, number: codes[resolveName(value, name, Object.keys(codes))] };
    }
    const matches = compileComparison(comparison, field.ignoreCase);
    return (event, connection) => matches(read(event, connection));
  }

  #parseComparison(isNumericField: boolean): Comparison {
    const operator = this.#next().text;
    const value = this.#next();
    if (value.kind !== "word" && value.kind !== "quoted") throw unexpected(value, "a value");
    const isQuoted = value.kind === "quoted";
    const number = isQuoted ? undefined : parseNumber(value.text);
    const needsNumber = ORDERING_OPERATOR.test(operator) || isNumericField && operator !== "~";
    if (needsNumber && number === undefined) throw unexpected(value, "a number");
    return { operator, text: value.text, isQuoted, number };
  }

  /** Consumes the next token if it is `operator`. */
  #accept(operator: string): boolean {
    const { kind, text } = this.#peek();
    if (kind !== "operator" || text !== operator) return false;
    this.#position++;
    return true;
  }

  #peek(): Token {
    return this.#tokens[this.#position]!;
  }

  #next(): Token {
    return this.#tokens[this.#position++]!;
  }
}

/**
 * Compiles a name without an operator. `connection` is both a keyword and a field; the keyword
 * wins.
 */
function compileBareName(token: Token): Predicate {
  const names = [...[FIELDS, apis].flat().map(({ name }) => name), ...filterKeywords];
  const name = resolveName(token, "field, keyword or API", names);
  if (filterKeywords.includes(name)) return (event) => hasKeyword(event, name);
  const field = FIELDS.find((field) => field.name === name);
  if (field === undefined) return (event) => "apiName" in event && event.apiName === name;
  const isPresent = name === "error" ? isSet : (value: unknown) => value !== null;
  return (event, connection) => field.read(event, connection).some(isPresent);
}

/** Returns the entry of `names` that matches the token, ignoring case. */
function resolveName(token: Token, category: string, names: readonly string[]): string {
  const lowerCase = token.text.toLowerCase();
  const name = names.find((name) => name.toLowerCase() === lowerCase);
  if (name !== undefined) return name;
  const similar = suggestNames(token.text, new Set(names)).map((name) => `"${name}"`);
  const hint = similar.length > 0 ? `. Did you mean ${similar.join(" or ")}?` : "";
  throw filterError(token.column, `unknown ${category} ${describeToken(token)}${hint}`);
}

/**
 * Parses `message.topics[0].name` into `["topics", 0, "name"]`. Returns `undefined` for other
 * words.
 */
function parsePath(token: Token): (string | number)[] | undefined {
  const [root, ...segments] = token.text.split(".");
  if (segments.length === 0 || root!.toLowerCase() !== "message") return undefined;
  return segments.flatMap((segment) => {
    const [, name, indexes = ""] = /^(\w+)((?:\[\d{1,9}\])*)$/.exec(segment) ?? [];
    if (name === undefined) throw unexpected(token, "a path such as message.topics[0].name");
    return [name, ...Array.from(indexes.matchAll(/\d+/g), ([index]) => Number(index))];
  });
}

/** Returns whether a value is something other than `null`, `false`, 0 or empty. */
function isSet(value: unknown): boolean {
  return value instanceof Uint8Array ? value.length > 0 : Boolean(value);
}

function unexpected(token: Token, expected: string): OptionsError {
  return filterError(token.column, `expected ${expected}, found ${describeToken(token)}`);
}
