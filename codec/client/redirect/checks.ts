// Finds mistakes in rules whose selectors and targets are each valid on their own.

import type { OptionIssue } from "../../protocol/options/options_error.ts";
import { MAX_CANDIDATES } from "./candidates.ts";
import { parseHost, splitHostPort } from "./host.ts";
import { createIssue, quotePart } from "./problem.ts";
import type { CompiledRule } from "./rule.ts";
import { isAdvertisedHost, type TargetTemplate } from "./target.ts";

/** Records errors and warnings in the `issues` of each rule. */
export function checkRules(rules: readonly CompiledRule[]): void {
  for (const rule of rules) {
    checkNodeIdPlaceholder(rule);
    checkAddressStage(rule);
    checkCandidates(rule);
    checkSharedTarget(rule);
    checkTlsIdentity(rule);
  }
  // Look for unreachable rules only among the valid ones. An invalid selector is left out of its
  // rule, which would then seem to match more connections than its author intended.
  const valid = rules.filter(({ issues }) => !issues.hasErrors);
  valid.forEach((rule, index) => checkReachable(rule, valid.slice(0, index)));
}

function checkNodeIdPlaceholder({ source: { match }, targets, issues }: CompiledRule): void {
  const canMatchBootstrap = match.node === undefined &&
    (match.purpose === undefined || match.purpose === "bootstrap");
  if (!canMatchBootstrap) return;
  const message = "the rule can match bootstrap servers, which have no {nodeId}; " +
    "select brokers with purpose:broker or a node selector";
  for (const { text, index } of targets) {
    const offset = text.indexOf("{nodeId}");
    if (offset >= 0) issues.error(index, "FIELD_NEEDS_NODE", message, offset);
  }
}

function checkAddressStage({ source, hostKinds, targets, issues }: CompiledRule): void {
  if (source.match.stage !== "address") return;
  if (hostKinds.includes("name")) {
    const message = "a stage:address rule cannot match a host name; " +
      "select an IP address or a CIDR block";
    issues.error("stage", "ADDRESS_STAGE_NAME", message);
  }
  for (const { text, index, host, isIpAddress } of targets) {
    if (host === "" || isIpAddress) continue;
    const message =
      `a stage:address rule runs after DNS and cannot redirect to ${quotePart(text)}; ` +
      "use an IP address, or only a port";
    issues.error(index, "ADDRESS_STAGE_TARGET", message);
  }
}

function checkCandidates({ targets, issues }: CompiledRule): void {
  const firstExcess = targets[MAX_CANDIDATES];
  if (firstExcess) {
    const message = `the rule has ${targets.length} candidates; use at most ${MAX_CANDIDATES}`;
    issues.error(firstExcess.index, "TOO_MANY_CANDIDATES", message);
  }
  const seen = new Set<string>();
  for (const { text, index } of targets) {
    if (seen.has(text.toLowerCase())) {
      const message = `the candidate ${quotePart(text)} is listed twice; remove one of them`;
      issues.warn(index, "DUPLICATE_CANDIDATE", message);
    }
    seen.add(text.toLowerCase());
  }
}

/**
 * Warns if a rule sends all brokers to one target. Several brokers can share one address only
 * behind a proxy that routes by SNI.
 */
function checkSharedTarget({ source: { match }, targets, issues }: CompiledRule): void {
  const isForOneBroker = match.host !== undefined || match.exact !== undefined ||
    /^\d+$/.test(match.node ?? "");
  const [first] = targets;
  if (!first || isForOneBroker || match.purpose === "bootstrap") return;
  if (targets.some(variesByBroker)) return;
  const message = `every broker that matches is redirected to ${quotePart(first.text)}; ` +
    "unless that is a proxy that routes by SNI, put {nodeId}, {label} or {port} in the target";
  issues.warn(first.index, "COLLAPSE", message);
}

function variesByBroker({ host, port = "" }: TargetTemplate): boolean {
  return host === "" || /\{(?:nodeId|host|label|port)\}/.test(host + port);
}

function checkTlsIdentity({ source, hostKinds, targets, issues }: CompiledRule): void {
  const { match, tls = "original" } = source;
  if (match.stage === "address" || tls !== "original") return;
  const matchesIpAddresses = hostKinds.some((kind) => kind !== "name");
  if (!matchesIpAddresses || targets.every(isAdvertisedHost)) return;
  const message =
    "TLS would verify the advertised IP address, which certificates rarely contain; " +
    "if you use TLS, add tls=target or tls=<name in the certificate>";
  issues.warn(0, "IDENTITY_MISMATCH", message);
}

function checkReachable(rule: CompiledRule, earlierRules: readonly CompiledRule[]): void {
  const covering = earlierRules.filter((earlier) => covers(earlier, rule));
  const conflicting = covering.find((earlier) => conflictsWith(earlier, rule));
  if (conflicting) {
    const message = `rule ${conflicting.issues.ruleIndex} has a different target ` +
      "for the same host and port; remove one of the two rules";
    rule.issues.error("rule", "DUPLICATE_EXACT", message);
  } else if (covering[0]) {
    const message = `the rule never applies, because rule ${covering[0].issues.ruleIndex} ` +
      "matches the same connections first; move it up or remove it";
    rule.issues.warn("rule", "SHADOWED", message);
  }
}

/** Returns whether `general` matches every connection that `specific` matches. */
function covers(general: CompiledRule, specific: CompiledRule): boolean {
  return general.selectors.every(({ matches }) =>
    specific.selectors.some(({ samples }) => samples.every(matches))
  );
}

/**
 * Returns whether two rules match exactly the same `host:port`, but have different targets. The
 * caller has checked that `earlier` matches everything that `later` does.
 */
function conflictsWith(earlier: CompiledRule, later: CompiledRule): boolean {
  const formatOutcome = ({ source: { to, tls } }: CompiledRule) => JSON.stringify([to, tls]);
  return later.source.match.exact !== undefined && covers(later, earlier) &&
    formatOutcome(earlier) !== formatOutcome(later);
}

/** Implements `RedirectRules.checkTransport`. */
export function checkTransport(
  rules: readonly CompiledRule[],
  transport: { readonly tls: boolean; readonly tlsNames: boolean },
): readonly OptionIssue[] {
  const issues: OptionIssue[] = [];
  for (const [index, rule] of rules.entries()) {
    if (!transport.tls && rule.source.tls !== undefined) {
      const message = "tls has no effect, because the security protocol does not use TLS; " +
        "remove it, or use SSL or SASL_SSL";
      issues.push(createIssue("warning", index, "IDENTITY_MISMATCH", message));
    } else if (transport.tls && !transport.tlsNames && needsSeparateTlsName(rule)) {
      const message = "this transport can verify only the host that it connects to; " +
        "add tls=target to the rule";
      issues.push(createIssue("error", index, "TLS_NAMES_UNSUPPORTED", message));
    }
  }
  return issues;
}

/**
 * Returns whether the rule may need TLS to use a name, for SNI or for verifying the certificate,
 * other than the host that the client connects to. Some transports cannot do that.
 */
function needsSeparateTlsName({ source: { match, tls }, targets }: CompiledRule): boolean {
  if (tls === "target" || match.stage === "address") return false;
  // The advertised host is known in advance only if the rule selects a single host.
  const advertised = match.exact === undefined ? match.host : splitHostPort(match.exact)[0];
  const { serverName, verifyName } = typeof tls === "object" ? tls : {};
  return targets.some((target) =>
    [serverName, verifyName].some((name) => {
      if (!isAdvertisedHost(target)) return !isSameValidHost(name ?? advertised, target.host);
      return name !== undefined && !isSameValidHost(name, advertised);
    })
  );
}

/**
 * Returns whether two hosts are certainly the same. It returns `false` if either is missing or
 * contains a placeholder.
 */
function isSameValidHost(first = "", second = ""): boolean {
  const [a, b] = [parseHost(first), parseHost(second)];
  return typeof a !== "string" && typeof b !== "string" && a.canonical === b.canonical;
}
