// Validates a parsed rule and compiles it for evaluation.

import { describeValue } from "../../protocol/options/validate.ts";
import type { RedirectRule } from "./decision.ts";
import { type Host, parseHost } from "./host.ts";
import { quotePart, RedirectProblem, type RuleIssues } from "./problem.ts";
import { compileSelector, type Selector, type SelectorKey } from "./selector.ts";
import { compileTarget, type TargetTemplate } from "./target.ts";

export interface CompiledRule {
  readonly source: RedirectRule;
  readonly issues: RuleIssues;
  /** The selectors, all of which must match. A rule without `stage:` gets `stage:name`. */
  readonly selectors: readonly Selector[];
  /** The kinds of host that the selectors match. Empty if the rule does not select by host. */
  readonly hostKinds: readonly Host["kind"][];
  /**
   * The addresses to redirect to, in the order in which they are tried. Empty for `keep` and
   * `reject`.
   */
  readonly targets: readonly TargetTemplate[];
  /** The message of a `reject` rule, which may be empty. */
  readonly rejectMessage: string | undefined;
}

/**
 * Compiles a rule. An invalid selector or target is recorded in `issues` and left out, so that the
 * rest of the rule is still checked.
 */
export function compileRule(source: RedirectRule, issues: RuleIssues): CompiledRule {
  // Put the `stage:` selector last. Testing stops at the first selector that does not match, and
  // that is rarely the stage, which is the same for most rules.
  const { stage = "name", ...conditions } = source.match;
  const selectors = Object.entries({ ...conditions, stage })
    .map(([key, value]) =>
      issues.capture(key, () => compileSelector(key as SelectorKey, String(value), issues))
    )
    .filter((selector) => selector !== undefined);
  const hostKinds = selectors
    .flatMap(({ samples }) => samples)
    .flatMap(({ host }) => host ? [host.kind] : []);

  const { to, tls } = source;
  const rejectMessage = typeof to === "object" && "reject" in to ? to.reject : undefined;
  const hasTargets = to !== "keep" && rejectMessage === undefined;
  const targets = (hasTargets ? [to].flat() as string[] : [])
    .map((text, index) => issues.capture(index, () => compileTarget(text, index)))
    .filter((target) => target !== undefined);

  if (tls !== undefined && hasTargets && stage !== "address") {
    if (typeof tls === "object") issues.capture("tls", () => validateTlsName(tls.verifyName!));
  } else if (tls !== undefined) {
    const message = "tls has no effect in a keep, reject or stage:address rule; remove it";
    issues.error("tls", "RULE_SYNTAX", message);
  }
  return { source, issues, selectors, hostKinds, targets, rejectMessage };
}

function validateTlsName(name: string): void {
  const advice = 'use "original", "target" or the host name in the certificate';
  if (typeof parseHost(name) === "string") {
    throw new RedirectProblem(
      "BAD_TLS_NAME",
      `${describeValue(name)} is not a valid TLS name; ${advice}`,
    );
  }
  if (/^(?:off|false|none|no)$/i.test(name)) {
    const message = `a rule cannot turn off TLS verification with ${quotePart(name)}; ${advice}`;
    throw new RedirectProblem("BAD_TLS_NAME", message);
  }
}
