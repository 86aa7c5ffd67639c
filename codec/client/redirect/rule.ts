// Validates a rule in object form and compiles it for evaluation.

import { describeValue } from "../../protocol/options/validate.ts";
import type { RedirectRule } from "./decision.ts";
import { type Host, parseHost } from "./host.ts";
import { quotePart, RedirectProblem, type RuleIssues } from "./problem.ts";
import { compileSelector, type Selector } from "./selector.ts";
import { compileTarget, type TargetTemplate } from "./target.ts";

export interface CompiledRule {
  readonly source: RedirectRule;
  readonly issues: RuleIssues;
  /** All of them must match. There is always one for the stage. */
  readonly selectors: readonly Selector[];
  /** The kinds of host that the selectors match. Empty if the rule does not select by host. */
  readonly hostKinds: readonly Host["kind"][];
  /** The candidates, in order. Empty for `keep` and `reject`. */
  readonly targets: readonly TargetTemplate[];
  /** The message of a `reject` rule, which may be empty. */
  readonly rejectMessage: string | undefined;
}

/**
 * Compiles a rule. An invalid selector or target is recorded in `issues` and left out, so that the
 * rest of the rule is still checked. Throws a problem if the rule has no selectors.
 */
export function compileRule(source: RedirectRule, issues: RuleIssues): CompiledRule {
  if (!source?.match || Object.keys(source.match).length === 0) {
    const message = "the rule has no selectors; " +
      'write it like { match: { host: "b1" }, to: "localhost" }';
    throw new RedirectProblem("RULE_SYNTAX", message);
  }
  issues.capture("rule", () => rejectUnknownProperties(source, ["match", "to", "tls"]));

  // The stage comes last, because it is the selector least likely to end a comparison early.
  const { stage = "name", ...conditions } = source.match;
  const selectors = Object.entries({ ...conditions, stage })
    .map(([key, value]) => issues.capture(key, () => compileSelector(key, value, issues)))
    .filter((selector) => selector !== undefined);
  const hostKinds = selectors
    .flatMap(({ samples }) => samples)
    .flatMap(({ host }) => host ? [host.kind] : []);

  const { to, tls } = source;
  const rejectMessage = getRejectMessage(to);
  const hasTargets = to !== "keep" && rejectMessage === undefined;
  const targets = hasTargets ? compileTargets(to, issues) : [];

  if (tls !== undefined && hasTargets && stage !== "address") {
    issues.capture("tls", () => validateTls(tls));
  } else if (tls !== undefined) {
    const message = "tls has no effect in a keep, reject or stage:address rule; remove it";
    issues.error("tls", "RULE_SYNTAX", message);
  }
  return { source, issues, selectors, hostKinds, targets, rejectMessage };
}

function getRejectMessage(to: unknown): string | undefined {
  if (to === "reject") return "";
  const message = (to as { readonly reject?: unknown } | undefined)?.reject;
  return typeof message === "string" ? message : undefined;
}

function compileTargets(to: unknown, issues: RuleIssues): readonly TargetTemplate[] {
  const texts: readonly unknown[] = Array.isArray(to) ? to : [to];
  if (texts.length === 0) {
    issues.error(0, "RULE_SYNTAX", 'the list of targets is empty; add an address, or use "keep"');
  }
  return texts
    .map((text, index) => issues.capture(index, () => compileTarget(text, index)))
    .filter((target) => target !== undefined);
}

function validateTls(tls: unknown): void {
  if (tls === "original" || tls === "target") return;
  if (typeof tls !== "object" || tls === null) {
    const message = 'tls must be "original", "target" or { serverName, verifyName }, ' +
      `not ${describeValue(tls)}`;
    throw new RedirectProblem("BAD_TLS_NAME", message);
  }
  const advice = 'use "original", "target" or the host name in the certificate';
  for (const name of Object.values(tls)) {
    if (typeof name !== "string" || typeof parseHost(name) === "string") {
      const message = `${describeValue(name)} is not a valid TLS name; ${advice}`;
      throw new RedirectProblem("BAD_TLS_NAME", message);
    }
    if (/^(?:off|false|none|no)$/i.test(name)) {
      const message = `a rule cannot turn off TLS verification with ${quotePart(name)}; ${advice}`;
      throw new RedirectProblem("BAD_TLS_NAME", message);
    }
  }
  rejectUnknownProperties(tls, ["serverName", "verifyName"]);
}

/** A misspelled property would otherwise silently fall back to its default. */
function rejectUnknownProperties(object: object, known: readonly string[]): void {
  const unknown = Object.keys(object).find((name) => !known.includes(name));
  if (unknown === undefined) return;
  const message = `the property ${quotePart(unknown)} is unknown; use one of ${known.join(", ")}`;
  throw new RedirectProblem("RULE_SYNTAX", message);
}
