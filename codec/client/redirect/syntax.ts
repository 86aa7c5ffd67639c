// Parses the text of rules into `RedirectRule` objects, and records the column of each selector and
// target for error messages. Their values are validated later, by `compileRule`.

import { describeValue } from "../../protocol/options/validate.ts";
import type { RedirectRule } from "./decision.ts";
import { splitHostPort } from "./host.ts";
import { quotePart, RedirectProblem, type RuleIssues } from "./problem.ts";

/** Text, and the column at which it starts within its rule, counted from 1. */
interface Token {
  readonly text: string;
  readonly column: number;
}

const ARROW = "=>";
const STRING_COMMENT_OR_SEMICOLON = /"(?:\\.|[^"\\\n])*"|#.*|;/g;
const REJECTION = /^\s*reject(?:\s*"((?:\\.|[^"\\])*)")?\s*$/;
const TLS_SUFFIX = /\stls=(\S*)\s*$/;

/** Splits text into rules at line breaks and semicolons, and removes comments. */
export function splitRules(text: string): readonly string[] {
  return text
    .replace(STRING_COMMENT_OR_SEMICOLON, (token) => token.startsWith('"') ? token : "\n")
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "");
}

/**
 * Parses `selector & selector => target | target tls=name`. Throws a `RedirectProblem` if the rule
 * is malformed.
 */
export function parseRule(text: string, issues: RuleIssues): RedirectRule {
  issues.setColumn("rule", 1);
  const arrow = text.indexOf(ARROW);
  if (arrow < 0) {
    const message = `${quotePart(text)} has no "=>"; ` +
      'write a rule as "selector => target" (Java class names are not supported)';
    throw new RedirectProblem("RULE_SYNTAX", message);
  }
  const match: { [key: string]: string | true } = {};
  for (const selector of splitToken({ text: text.slice(0, arrow), column: 1 }, "&")) {
    const [key, value] = parseSelector(selector.text);
    if (key in match) {
      const message = `${quotePart(selector.text)} is the rule's second ${key} selector; ` +
        "remove it, or move it to a rule of its own";
      throw new RedirectProblem("RULE_SYNTAX", message, selector.column - 1);
    }
    // Point at the value, after a prefix such as "node:".
    issues.setColumn(key, selector.column + selector.text.length - value.length);
    match[key] = key === "all" ? true : value;
  }
  const start = arrow + ARROW.length;
  return { match, ...parseTargets({ text: text.slice(start), column: start + 1 }, issues) };
}

/**
 * Parses one entry of rules that were given as a map, such as `{ "b1:9092": "localhost:19092" }`.
 * Columns are counted as if it were written `from => to`.
 */
export function parseMapEntry(from: unknown, to: unknown, issues: RuleIssues): RedirectRule {
  if (typeof from !== "string" || typeof to !== "string") {
    const message = `the map has an entry from ${describeValue(from)} to ${describeValue(to)}; ` +
      'use strings, as in { "b1:9092": "localhost:19092" }';
    throw new RedirectProblem("RULE_SYNTAX", message);
  }
  const key = getHostSelectorKey(from);
  issues.setColumn("rule", 1);
  issues.setColumn(key, 1);
  const column = `${from} ${ARROW} `.length + 1;
  return { match: { [key]: from }, ...parseTargets({ text: to, column }, issues) };
}

function parseSelector(text: string): readonly [key: string, value: string] {
  const prefixed = /^(node|rack|pod|purpose|stage):\s*(.*)$/.exec(text);
  if (prefixed) return [prefixed[1]!, prefixed[2]!];
  if (text === "*") return ["all", text];
  if (text.includes("/")) return ["cidr", text];
  if (text.startsWith(".")) return ["suffix", text];
  if (text.includes("*")) return ["glob", text];
  return [getHostSelectorKey(text), text];
}

function getHostSelectorKey(text: string): "exact" | "host" {
  const [, port] = splitHostPort(text);
  return port === undefined ? "host" : "exact";
}

function parseTargets({ text, column }: Token, issues: RuleIssues): Omit<RedirectRule, "match"> {
  const rejection = REJECTION.exec(text);
  if (rejection) return { to: { reject: rejection[1]?.replace(/\\(.)/g, "$1") ?? "" } };

  const tlsSuffix = TLS_SUFFIX.exec(text);
  const list = tlsSuffix ? text.slice(0, tlsSuffix.index) : text.trimEnd();
  const targets = splitToken({ text: list, column }, "|");
  targets.forEach((target, index) => issues.setColumn(index, target.column));
  const to = targets.length === 1 ? targets[0]!.text : targets.map((target) => target.text);
  if (!tlsSuffix) return { to };

  issues.setColumn("tls", column + tlsSuffix.index + 1);
  const name = tlsSuffix[1]!;
  const isKeyword = name === "original" || name === "target";
  return { to, tls: isKeyword ? name : { serverName: name, verifyName: name } };
}

/** Splits a token at a separator character, and trims the parts. */
function splitToken({ text, column }: Token, separator: string): readonly Token[] {
  const tokens: Token[] = [];
  for (const part of text.split(separator)) {
    const indent = part.length - part.trimStart().length;
    tokens.push({ text: part.trim(), column: column + indent });
    column += part.length + 1;
  }
  return tokens;
}
