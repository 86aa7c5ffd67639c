import type { CaptureEvent } from "../../capture/event.ts";
import { apis } from "../../protocol/frame/mod.ts";
import { ErrorCode } from "../../protocol/catalog/constants.ts";
import type { FieldShape, StructShape } from "../../protocol/json/shape.ts";
import { isErrorCodeField } from "../event_fields.ts";
import { type Comparison, compileComparison, parseNumber } from "./comparison.ts";
import {
  type EventContext,
  type FilterField,
  filterFields,
  filterKeywords,
  hasKeyword,
  readUnixMicroseconds,
} from "./fields.ts";
import { type FieldPath, parsePath, readPath } from "./paths.ts";
import {
  describeToken,
  filterError,
  resolveName,
  type Token,
  tokenize,
  unexpected,
} from "./tokenizer.ts";

type Predicate = (event: CaptureEvent, context: EventContext) => boolean;

/** Bounds the recursion that `(` and `!` cause. */
const MAX_NESTING = 50;
const COMPARISON_OPERATORS = ["==", "!=", "<", "<=", ">", ">=", "~"];
const ORDERING_OPERATOR = /[<>]/;
const NUMERIC_TYPE = /int|float/;
/** A date and time in ISO 8601: the part up to the seconds, their fraction, and the time zone. */
const DATE_TIME = /^(\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d)?)(?:\.(\d{1,9}))?(Z|[+-]\d\d:\d\d)?$/;
/** An IPv4 or IPv6 address with an optional port. */
const ADDRESS = /^(?:[\d.]+(?::\d+)?|\[?[\da-f]*:[\da-f]*:[\da-f:.]*(?:\]:\d+)?)$/i;

/** A recursive descent parser for the grammar that `parseFilter` documents. */
export class FilterParser {
  readonly #tokens: readonly Token[];
  readonly #shapes: readonly StructShape[];
  #position = 0;

  constructor(expression: string, shapes: readonly StructShape[]) {
    this.#shapes = shapes;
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
    return (event, context) => terms.some((term) => term(event, context));
  }

  #parseAnd(depth: number): Predicate {
    const terms = [this.#parseTerm(depth)];
    while (this.#accept("&&")) terms.push(this.#parseTerm(depth));
    return (event, context) => terms.every((term) => term(event, context));
  }

  #parseTerm(depth: number): Predicate {
    if (depth === MAX_NESTING) {
      const problem = `"(" and "!" are nested more than ${MAX_NESTING} levels deep`;
      throw filterError(this.#peek().column, problem);
    }
    if (this.#accept("!")) {
      const term = this.#parseTerm(depth + 1);
      return (event, context) => !term(event, context);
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
    const path = parsePath(operand, this.#shapes);
    if (path === undefined) {
      if (!isComparison) return compileBareName(operand);
      const name = resolveName(operand, "field", filterFields.map(({ name }) => name));
      return this.#parseFieldComparison(filterFields.find((field) => field.name === name)!);
    }
    if (!isComparison) return (event) => readPath(event, path).some(isSet);
    const matches = compileComparison(this.#parsePathComparison(path));
    return (event) => matches(readPath(event, path));
  }

  /** Rejects a comparison that no field at the path could satisfy. */
  #parsePathComparison({ fields }: FieldPath): Comparison {
    const operator = this.#peek();
    const value = this.#tokens[this.#position + 1]!;
    const comparison = this.#parseComparison(false);
    if (value.kind === "word" && value.text === "null") return comparison;
    const { name } = fields[0]!;
    const types = fields.map(({ type }) => type).filter((type) => type !== "struct");
    const isNumeric = (type: FieldShape["type"]) => NUMERIC_TYPE.test(type);
    if (types.length === 0) {
      const example = `${name}.${fields[0]!.struct!.fields[0]!.name}`;
      throw filterError(
        operator.column,
        `"${name}" has fields. Compare one of them, such as ${example}`,
      );
    }
    if (ORDERING_OPERATOR.test(operator.text) && !types.some(isNumeric)) {
      throw unexpected(operator, `"==", "!=" or "~" after ${name}`);
    }
    if (operator.text === "~") return comparison;
    if (types.every((type) => type === "bool")) {
      return { ...comparison, text: resolveName(value, "boolean", ["true", "false"]) };
    }
    if (!types.every(isNumeric) || parseNumber(value.text) !== undefined) return comparison;
    if (!isErrorCodeField(name)) throw unexpected(value, "a number");
    const code = resolveName(value, "error", Object.keys(ErrorCode)) as keyof typeof ErrorCode;
    return { ...comparison, number: ErrorCode[code] };
  }

  #parseFieldComparison(field: FilterField): Predicate {
    const { name, type, values, codes, read } = field;
    const operator = this.#peek();
    const value = this.#tokens[this.#position + 1]!;
    if (type === "string" && ORDERING_OPERATOR.test(operator.text)) {
      throw unexpected(operator, `"==", "!=" or "~" after ${name}`);
    }
    if (name === "time" && parseNumber(value.text) === undefined) return this.#parseWallClock();
    let comparison = this.#parseComparison(type === "number");
    if (comparison.operator === "~") {
      const matches = compileComparison(comparison);
      const names = values ?? (codes && Object.keys(codes));
      if (names && !matches(names) && comparison.number === undefined) {
        throw filterError(value.column, `no ${name} contains ${describeToken(value)}`);
      }
      const readText = field.readNames ?? read;
      return (event, context) => matches(readText(event, context));
    }
    if (values) {
      comparison = { ...comparison, text: resolveName(value, name, values) };
    } else if (comparison.number === undefined && codes) {
      comparison = { ...comparison, number: codes[resolveName(value, name, Object.keys(codes))] };
    } else if (name === "server" && !ADDRESS.test(value.text)) {
      throw unexpected(value, "an IP address or address:port, because packets have no host names");
    }
    const matches = compileComparison(comparison, field.ignoreCase);
    return (event, context) => matches(read(event, context));
  }

  /** Parses the rest of a comparison such as `time>=2026-01-31T12:00:00Z`. */
  #parseWallClock(): Predicate {
    const operator = this.#next().text;
    const value = this.#next();
    const [, dateTime, fraction = "", zone = ""] = DATE_TIME.exec(value.text) ?? [];
    const ms = dateTime === undefined ? NaN : Date.parse(dateTime + zone);
    if (Number.isNaN(ms) || operator === "~") {
      throw unexpected(value, "seconds, or a time such as 2026-01-31T12:00:00Z");
    }
    const number = BigInt(ms) * 1_000n + BigInt(fraction.padEnd(6, "0").slice(0, 6));
    const matches = compileComparison({ operator, text: value.text, isQuoted: false, number });
    return (event) => matches(readUnixMicroseconds(event));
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
  const names = [...[filterFields, apis].flat().map(({ name }) => name), ...filterKeywords];
  const name = resolveName(token, "field, keyword or API", names);
  if (filterKeywords.includes(name)) return (event) => hasKeyword(event, name);
  const field = filterFields.find((field) => field.name === name);
  if (field === undefined) return (event) => "apiName" in event && event.apiName === name;
  const isPresent = name === "error" || name === "throttled"
    ? isSet
    : (value: unknown) => value !== null;
  return (event, context) => field.read(event, context).some(isPresent);
}

/** Returns whether a value is something other than `null`, `false`, 0 or empty. */
function isSet(value: unknown): boolean {
  return value instanceof Uint8Array ? value.length > 0 : Boolean(value);
}
