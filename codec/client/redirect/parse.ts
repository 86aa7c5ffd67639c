import { OptionsError } from "../../protocol/options/options_error.ts";
import { describeValue } from "../../protocol/options/validate.ts";
import { checkRules, checkTransport } from "./checks.ts";
import type { RedirectRule, RedirectRules } from "./decision.ts";
import { evaluateRules } from "./evaluate.ts";
import { createIssue, RuleIssues } from "./problem.ts";
import { type CompiledRule, compileRule } from "./rule.ts";
import { parseMapEntry, parseRule, splitRules } from "./syntax.ts";

/**
 * Parses the rules of `broker.redirector`, for use as the `redirector` option.
 *
 * A rule has the form `selector & selector => target`. Rules are separated by line breaks or `;`,
 * and `#` starts a comment. The first rule that matches applies. If none matches, the client
 * connects to the advertised address.
 *
 * | Selector | Matches |
 * | --- | --- |
 * | `b1.internal:9092`, `b1.internal` | A host, on that port or on any port |
 * | `.kafka.svc` | Every name below a domain |
 * | `kafka-*.**` | A name pattern: `*` matches within a label, `**` one or more labels |
 * | `10.0.0.0/8`, `fd00::/8` | A block of IP addresses |
 * | `node:1,4-6`, `rack:r1`, `pod:canary` | Brokers by node ID, rack or pod |
 * | `purpose:bootstrap` | Bootstrap servers; also `broker`, `coordinator`, `controller` |
 * | `stage:address` | Resolved IP addresses instead of the advertised host |
 * | `*` | Everything |
 *
 * A target is `keep`, `reject "reason"`, or up to 16 addresses separated by `|`. An address is
 * `host`, `host:port` or `:port`, and a port such as `+10000` is relative to the advertised one.
 * The placeholders are `{host}`, `{label}`, `{domain}`, `{port}`, `{nodeId}`, `{rack}`, `{pod}` and
 * `{clusterId}`. For the host `b1.kafka.svc`, `{label}` is `b1` and `{domain}` is `kafka.svc`.
 *
 * TLS verifies the advertised host, unless the rule ends with `tls=target` or `tls=<name>`.
 *
 * @param value The rules as text, or a map from `host` or `host:port` to a target.
 * @throws {OptionsError} If a rule is invalid. The error's `issues` list every error and warning.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { parseRedirector } from "kafka-wire";
 *
 * const { rules, warnings } = parseRedirector(`
 *   .kafka.svc        => {label}.example.com:+10000  # the external listeners
 *   purpose:bootstrap => keep
 *   *                 => reject "not reachable from here"
 * `);
 * assert.deepEqual(rules[1], { match: { purpose: "bootstrap" }, to: "keep" });
 * assert.deepEqual(warnings, []);
 * ```
 */
export function parseRedirector(
  value: string | { readonly [from: string]: string },
): RedirectRules {
  const rules: CompiledRule[] = [];
  const issuesByRule: RuleIssues[] = [];
  const addRule = (read: (issues: RuleIssues) => RedirectRule) => {
    const issues = new RuleIssues(issuesByRule.length);
    issuesByRule.push(issues);
    const rule = issues.capture("rule", () => compileRule(read(issues), issues));
    if (rule) rules.push(rule);
  };

  if (typeof value === "string") {
    for (const text of splitRules(value)) addRule((issues) => parseRule(text, issues));
  } else if (value === null || isRuleMap(value)) {
    const entries = value instanceof Map ? value : Object.entries(value ?? {});
    for (const [from, to] of entries) addRule((issues) => parseMapEntry(from, to, issues));
  } else {
    const message = `the rules must be a string or a map, not ${describeValue(value)}`;
    throw new OptionsError([createIssue("error", 0, "RULE_SYNTAX", message)]);
  }
  checkRules(rules);

  const issues = issuesByRule.flatMap((ruleIssues) => ruleIssues.toArray());
  if (issues.some(({ level }) => level === "error")) throw new OptionsError(issues);
  return {
    rules: rules.map(({ source }) => source),
    warnings: issues,
    evaluate: (input) => evaluateRules(rules, input, "name"),
    evaluateAddress: (input, host) => evaluateRules(rules, { ...input, host }, "address"),
    checkTransport: (transport) => checkTransport(rules, transport),
  };
}

/**
 * Returns whether a value is a `Map` or a plain object. Another object, such as a `URL` or a
 * promise, usually has no properties of its own, so it would pass for a map without rules.
 */
export function isRuleMap(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  // Do not compare with `Object.prototype`, because each realm, such as a Jest test, has its own.
  const prototype = Object.getPrototypeOf(value);
  return value instanceof Map || !prototype || !Object.getPrototypeOf(prototype);
}
