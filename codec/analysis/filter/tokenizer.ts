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

/** Within quotes, a backslash and the character after it belong together. */
const QUOTED = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'/s;
const OPERATOR = /&&|\|\||==|[!<>]=?|[~()]/;
const WORD = /[^\s&|=!<>~()"']+/;
/** The last alternative is a character that starts no valid token. */
const TOKEN = new RegExp(`(${QUOTED.source})|(${OPERATOR.source})|(${WORD.source})|\\S`, "gs");
/** `\uXXXX` is how all output shows an invisible character. */
const ESCAPE = /\\(?:([\\"'])|u([\da-fA-F]{4}))/g;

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
  const end: Token = { kind: "end", text: "", column: filter.length + 1 };
  const tokens = Array.from(filter.matchAll(TOKEN), (match): Token => {
    const [text, quoted, operator, word] = match;
    const column = match.index + 1;
    if (quoted) return { kind: "quoted", text: unquote(text), column };
    if (operator || word) return { kind: operator ? "operator" : "word", text, column };
    if (text === '"' || text === "'") {
      throw filterError(end.column, `the closing ${text} is missing`);
    }
    throw filterError(column, `expected "${text}${text}", found "${text}"`);
  });
  return [...tokens, end];
}

function unquote(text: string): string {
  return text.slice(1, -1).replace(
    ESCAPE,
    (_, character, hex) => character ?? String.fromCharCode(Number.parseInt(hex, 16)),
  );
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
