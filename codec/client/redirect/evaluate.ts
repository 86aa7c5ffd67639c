import {
  anInteger,
  aString,
  nullable,
  oneOf,
  required,
  validateOptions,
} from "../../protocol/options/validate.ts";
import { resolveDecision, toInvalidReason } from "./candidates.ts";
import {
  type Endpoint,
  PURPOSES,
  type RedirectDecision,
  type RedirectInput,
  type RedirectResult,
  type RedirectRules,
} from "./decision.ts";
import { describeHost, type Host, parseHost, requireHost } from "./host.ts";
import type { CompiledRule } from "./rule.ts";
import type { Subject } from "./selector.ts";
import { renderTarget } from "./target.ts";

/**
 * Returns which rule matches a broker and where a client would connect, without connecting. It does
 * not apply `stage:address` rules, which need DNS.
 *
 * @param broker The advertised address, and whatever else the rules use. `purpose` defaults to
 *   `"broker"`, and the other fields to `null`. A broker from a Metadata response can be passed as
 *   is.
 * @throws {OptionsError} If `rules` or a field of `broker` is missing or invalid.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { explainRedirect, parseRedirector } from "kafka-wire";
 *
 * const rules = parseRedirector(".kafka.svc => {label}.example.com:+10000");
 * const { rule, targets } = explainRedirect(rules, { host: "kafka-2.kafka.svc", port: 9092 });
 * assert.equal(rule, 0);
 * assert.equal(targets[0]?.host, "kafka-2.example.com");
 * assert.equal(targets[0]?.port, 19092);
 * ```
 */
export function explainRedirect(
  rules: RedirectRules,
  broker:
    & Endpoint
    & {
      readonly [Name in "nodeId" | "rack" | "pod" | "clusterId" | "purpose"]?:
        | RedirectInput[Name]
        | undefined;
    },
): RedirectResult {
  // Other fields are ignored, so that a broker from a Metadata response can be passed as it is.
  const { host, port, nodeId, rack, pod, clusterId, purpose } = { ...broker };
  validateOptions(
    { rules, host, port, nodeId, rack, pod, clusterId, purpose },
    {
      rules: required({
        expected: "the result of parseRedirector()",
        test: (value) => typeof Object(value).evaluate === "function",
        secret: true,
      }),
      host: required(aString),
      port: required(anInteger(0)),
      nodeId: nullable(anInteger(-2_147_483_648)),
      rack: nullable(aString),
      pod: nullable(aString),
      clusterId: nullable(aString),
      purpose: oneOf(...PURPOSES),
    },
  );
  return rules.evaluate({
    ...describeHost(host),
    port,
    purpose: purpose ?? "broker",
    nodeId: nodeId ?? null,
    rack: rack ?? null,
    pod: pod ?? null,
    clusterId: clusterId ?? null,
    attempt: 1,
    setupFailures: 0,
    generation: 0,
  });
}

/**
 * Applies the first rule that matches. `stage` selects the rules for the advertised host (`name`),
 * or those for an IP address after DNS (`address`). Rules do not chain: the target of a rule is not
 * matched against the rules again.
 */
export function evaluateRules(
  rules: readonly CompiledRule[],
  input: RedirectInput,
  stage: "name" | "address",
): RedirectResult {
  let rule: RedirectResult["rule"] = "none";
  let decision: RedirectDecision = { type: "keep" };
  try {
    const parsed = parseHost(input.host);
    const host = typeof parsed === "string" ? null : parsed;
    const nodes = input.nodeId === null ? undefined : [input.nodeId, input.nodeId] as const;
    const subject: Subject = { ...input, stage, host, nodes };
    const match = rules.find(({ selectors }) => selectors.every(({ matches }) => matches(subject)));
    if (match) {
      // An invalid advertised host is an error only if the rule depends on it.
      if (host === null && dependsOnHost(match)) requireHost(input.host);
      rule = match.issues.ruleIndex;
      decision = decide(match, input, host);
    }
  } catch (error) {
    return createInvalidResult(rule, toInvalidReason(error));
  }
  const resolved = resolveDecision(decision, input);
  if (resolved.type === "invalid") return createInvalidResult(rule, resolved);
  return { rule, decision, targets: resolved.type === "dial" ? resolved.targets : [] };
}

function dependsOnHost({ hostKinds, targets }: CompiledRule): boolean {
  return hostKinds.length > 0 ||
    targets.some(({ text }) => /\{(?:host|label|domain)\}/.test(text));
}

function decide(rule: CompiledRule, input: RedirectInput, host: Host | null): RedirectDecision {
  const { source: { tls }, rejectMessage, issues } = rule;
  if (rejectMessage !== undefined) {
    return { type: "reject", message: rejectMessage || `rejected by rule ${issues.ruleIndex}` };
  }
  const candidates = rule.targets.map((template) => {
    const target = renderTarget(template, input, host);
    return tls === undefined ? target : { ...target, tls };
  });
  if (candidates.length === 0) return { type: "keep" };
  if (candidates.length === 1) return { type: "to", ...candidates[0] };
  return { type: "candidates", candidates };
}

/**
 * Returns an invalid result. Its decision is `reject`, so that a caller that ignores `invalid` does
 * not connect by mistake.
 */
function createInvalidResult(
  rule: RedirectResult["rule"],
  { code, detail }: NonNullable<RedirectResult["invalid"]>,
): RedirectResult {
  const decision = { type: "reject", message: detail } as const;
  return { rule, decision, targets: [], invalid: { code, detail } };
}
