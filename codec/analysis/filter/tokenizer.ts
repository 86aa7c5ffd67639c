import { OptionsError } from "../../protocol/options/options_error.ts";
import { suggestNames } from "../../protocol/options/suggest.ts";
import { quote } from "../../protocol/wire/escape.ts";

/** A token of a filter expression. */
export interface Token {
  /** A `word` is any unquoted text. The last token is always `end`. */
  readonly kind: "word" | "quoted" | "operator" | "end";
  /** The text, without quotes and escapes. */
  readonly text: string;
  /** The position of the first character, counted from 1. */
  readonly column: number;
}

/** Bounds the cost of parsing and evaluating an untrusted filter. */
const MAX_FILTER_LENGTH = 4_000;
const MAX_SHOWN_LENGTH = 40;

/** Two-character operators come first, so that `<=` is not read as `<`. */
const OPERATORS = ["&&", "||", "==", "!=", "<=", ">=", "<", ">", "~", "!", "(", ")"];
const DELIMITER = /[\s&|=!<>~()"']/;
/** `\uXXXX` is how all output shows an invisible character. */
const ESCAPE = /^\\(?:([\\"'])|u([\da-fA-F]{4}))/;

/**
 * Splits a filter expression into tokens.
 *
 * @throws {OptionsError} If it is too long, or has an incomplete operator or an unclosed quote.
 */
export function tokenize(filter: string): Token[] {
  if (filter.length > MAX_FILTER_LENGTH) {
    const problem = `the filter is longer than ${MAX_FILTER_LENGTH} characters`;
    throw filterError(MAX_FILTER_LENGTH + 1, problem);
  }
  const tokens: Token[] = [];
  let position = 0;
  while (position < filter.length) {
    if (/\s/.test(filter[position]!)) {
      position++;
      continue;
    }
    const [kind, text, end] = readToken(filter, position);
    tokens.push({ kind, text, column: position + 1 });
    position = end;
  }
  return [...tokens, { kind: "end", text: "", column: filter.length + 1 }];
}

function readToken(filter: string, start: number): [Token["kind"], text: string, end: number] {
  const first = filter[start]!;
  if (first === '"' || first === "'") {
    let text = "";
    for (let i = start + 1; i < filter.length; i++) {
      if (filter[i] === first) return ["quoted", text, i + 1];
      const [escape, character, hex] = ESCAPE.exec(filter.slice(i, i + 6)) ?? [];
      text += hex ? String.fromCharCode(Number.parseInt(hex, 16)) : character ?? filter[i];
      if (escape) i += escape.length - 1;
    }
    throw filterError(filter.length + 1, `the closing ${first} is missing`);
  }
  const operator = OPERATORS.find((operator) => filter.startsWith(operator, start));
  if (operator) return ["operator", operator, start + operator.length];
  if (DELIMITER.test(first)) {
    throw filterError(start + 1, `expected "${first}${first}", found "${first}"`);
  }
  let end = start + 1;
  while (end < filter.length && !DELIMITER.test(filter[end]!)) end++;
  return ["word", filter.slice(start, end), end];
}

/** Returns a token as it appears in an error message. */
export function describeToken({ kind, text }: Token): string {
  return kind === "end" ? "the end of the filter" : quote(text, MAX_SHOWN_LENGTH);
}

/** Returns the error for a problem at `column` of a filter expression. */
export function filterError(column: number, message: string): OptionsError {
  return new OptionsError([{ level: "error", code: "SYNTAX", setting: "filter", column, message }]);
}

/** Returns the entry of `names` that matches the token, ignoring case. */
export function resolveName(token: Token, category: string, names: readonly string[]): string {
  const lowerCase = token.text.toLowerCase();
  const name = names.find((name) => name.toLowerCase() === lowerCase);
  if (name !== undefined) return name;
  const similar = suggestNames(token.text, new Set(names)).map((name) => `"${name}"`);
  const hint = similar.length > 0 ? `. Did you mean ${similar.join(" or ")}?` : "";
  throw filterError(token.column, `unknown ${category} ${describeToken(token)}${hint}`);
}

/** Returns the error for a token that the grammar does not allow. */
export function unexpected(token: Token, expected: string): OptionsError {
  return filterError(token.column, `expected ${expected}, found ${describeToken(token)}`);
}
