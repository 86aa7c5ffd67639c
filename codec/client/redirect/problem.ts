import type { OptionIssue } from "../../protocol/options/options_error.ts";
import { quote } from "../../protocol/wire/escape.ts";
import { maskAddress } from "../machine/address.ts";

/**
 * Quotes text from a rule for an error message. Credentials are left out, in case someone has
 * pasted a URL that contains them.
 */
export function quotePart(text: string): string {
  // `maskAddress` is not enough, so also hide everything after "://". Suppose that someone pastes
  // "sasl://user:pass;word@host". The rules are split at the ";", and "sasl://user:pass" has no "@"
  // by which `maskAddress` could recognise the credentials.
  return quote(maskAddress(text).replace(/:\/\/.+/s, "://…"));
}

/**
 * An invalid rule or decision. It never reaches the application: the parser converts it to an
 * `OptionIssue`, and a connection converts it to a `REDIRECT_INVALID` failure.
 */
export class RedirectProblem extends Error {
  readonly code: string;
  /** The position of the problem within the selector, target or rule being parsed, from 0. */
  readonly offset: number;

  constructor(code: string, message: string, offset = 0) {
    super(message);
    this.code = code;
    this.offset = offset;
  }
}

/**
 * Identifies the place in a rule that an issue is about: a selector by its key, a target by its
 * index, `"tls"`, or `"rule"` for the whole rule.
 */
export type RulePart = string | number;

/** Collects the errors and warnings of one rule, and adds the rule's index and the column. */
export class RuleIssues {
  readonly ruleIndex: number;
  readonly #issues: OptionIssue[] = [];
  /** The column at which each selector, target or `tls=` starts, counted from 1. */
  readonly #columns = new Map<RulePart, number>();

  constructor(ruleIndex: number) {
    this.ruleIndex = ruleIndex;
  }

  get hasErrors(): boolean {
    return this.#issues.some(({ level }) => level === "error");
  }

  setColumn(part: RulePart, column: number): void {
    this.#columns.set(part, column);
  }

  error(part: RulePart, code: string, message: string, offset = 0): void {
    this.#add("error", part, code, message, offset);
  }

  warn(part: RulePart, code: string, message: string): void {
    this.#add("warning", part, code, message, 0);
  }

  /**
   * Returns the result of `parse`. If that throws a `RedirectProblem`, records it as an error and
   * returns `undefined`.
   */
  capture<T>(part: RulePart, parse: () => T): T | undefined {
    try {
      return parse();
    } catch (error) {
      if (!(error instanceof RedirectProblem)) throw error;
      this.error(part, error.code, error.message, error.offset);
      return undefined;
    }
  }

  /** Returns the issues, ordered by column. */
  toArray(): OptionIssue[] {
    return this.#issues.toSorted((a, b) => (a.column ?? 0) - (b.column ?? 0));
  }

  #add(
    level: OptionIssue["level"],
    part: RulePart,
    code: string,
    message: string,
    offset: number,
  ): void {
    const issue = createIssue(level, this.ruleIndex, code, message);
    const column = this.#columns.get(part);
    this.#issues.push(column === undefined ? issue : { ...issue, column: column + offset });
  }
}

export function createIssue(
  level: OptionIssue["level"],
  rule: number,
  code: string,
  message: string,
): OptionIssue {
  return { level, code, setting: "broker.redirector", rule, message };
}
