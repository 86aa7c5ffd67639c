// Turns a redirector's decision into the addresses to connect to. Decisions may come from the
// application's own function, so nothing about their shape is assumed.

import { describeValue } from "../../protocol/options/validate.ts";
import type { Endpoint, RedirectResult, RedirectTarget } from "./decision.ts";
import { type Host, isPort, MAX_PORT, parseHost, requireHost } from "./host.ts";
import { RedirectProblem } from "./problem.ts";

/** An address to connect to, with the names that TLS uses for it. */
export type Candidate = RedirectResult["targets"][number];

type InvalidReason = NonNullable<RedirectResult["invalid"]>;

export type ResolvedDecision =
  | { readonly type: "dial"; readonly targets: readonly Candidate[] }
  | { readonly type: "reject"; readonly message: string }
  | ({ readonly type: "invalid" } & InvalidReason);

export const MAX_CANDIDATES = 16;

/**
 * Validates a `RedirectDecision` and fills in what it omits from the advertised address. `null` and
 * `undefined` mean `keep`. It never throws.
 */
export function resolveDecision(decision: unknown, advertised: Endpoint): ResolvedDecision {
  try {
    const fields = (decision ?? { type: "keep" }) as { readonly [name: string]: unknown };
    if (fields["type"] === "reject") {
      return { type: "reject", message: String(fields["message"] ?? "") };
    }
    // Unlike map(), Array.from() visits the holes of a sparse array.
    const targets = Array.from(listTargets(fields), (target) => resolveTarget(target, advertised));
    return { type: "dial", targets };
  } catch (error) {
    return { type: "invalid", ...toInvalidReason(error) };
  }
}

/**
 * Converts an error to the `invalid` field of a `RedirectResult`. The error was thrown while rules
 * were evaluated, or while the fields of a decision were read.
 */
export function toInvalidReason(error: unknown): InvalidReason {
  if (error instanceof RedirectProblem) {
    return { code: error.code === "EMPTY_HOST" ? "BAD_HOST" : error.code, detail: error.message };
  }
  const detail = "reading the decision threw an error; return a plain object";
  return { code: "BAD_DECISION", detail };
}

function listTargets(decision: { readonly [name: string]: unknown }): readonly unknown[] {
  const { type, host, candidates } = decision;
  if (type === "keep") return [{}];
  // An address without a `type` must have a `host`. Otherwise a mistake such as
  // `{ hostname, port }` would silently connect to the advertised host.
  if (type === "to" || type === undefined && typeof host === "string") return [decision];
  if (type !== "candidates") {
    const message = `the decision's type is ${describeValue(type)}; ` +
      'return { host, port }, or an object of type "keep", "to", "candidates" or "reject"';
    throw new RedirectProblem("BAD_DECISION", message);
  }
  const advice = `return an array of 1 to ${MAX_CANDIDATES}`;
  if (!Array.isArray(candidates) || candidates.length === 0) {
    throw new RedirectProblem("BAD_DECISION", `the decision has no candidates; ${advice}`);
  }
  if (candidates.length > MAX_CANDIDATES) {
    const message = `the decision has ${candidates.length} candidates; ${advice}`;
    throw new RedirectProblem("TOO_MANY", message);
  }
  return candidates;
}

function resolveTarget(value: unknown, advertised: Endpoint): Candidate {
  if (typeof value !== "object" || value === null) {
    const message = `a candidate must be an object such as { host, port }, not ${
      describeValue(value)
    }`;
    throw new RedirectProblem("BAD_DECISION", message);
  }
  const target: RedirectTarget = value;
  const host = resolveHost(target.host ?? advertised.host, advertised);
  const port = target.port ?? advertised.port;
  if (port !== advertised.port && !isPort(port)) {
    const message = `cannot redirect to port ${describeValue(port)}; ` +
      `the port must be a number from 1 to ${MAX_PORT}`;
    throw new RedirectProblem("PORT_RANGE", message);
  }
  const { serverName, verifyName } = resolveTlsNames(target.tls ?? "original", host, advertised);
  // SNI must be a host name and not an IP address (RFC 6066). The test is loose on purpose, so that
  // a malformed address such as 010.0.0.1 is not sent as SNI either.
  const isHostName = !/^[\d.]*$/.test(serverName) && !serverName.includes(":");
  return {
    host: host.dial,
    port,
    isIpAddress: host.kind !== "name",
    serverName: isHostName ? serverName : null,
    verifyName,
  };
}

function resolveTlsNames(
  tls: NonNullable<RedirectTarget["tls"]>,
  target: Pick<Host, "canonical">,
  advertised: Endpoint,
): { serverName: string; verifyName: string } {
  if (tls === "target") return { serverName: target.canonical, verifyName: target.canonical };
  if (tls !== "original" && typeof tls !== "object") {
    const message = 'tls must be "original", "target" or { serverName, verifyName }, ' +
      `not ${describeValue(tls)}`;
    throw new RedirectProblem("BAD_DECISION", message);
  }
  const names = tls === "original" ? {} : tls;
  const { serverName = advertised.host, verifyName = advertised.host } = names;
  return {
    serverName: resolveHost(serverName, advertised).canonical,
    verifyName: resolveHost(verifyName, advertised).canonical,
  };
}

/**
 * Parses a host of a decision. The advertised host is accepted even if it is invalid, because the
 * platform may still be able to resolve it.
 */
function resolveHost(text: unknown, advertised: Endpoint): Omit<Host, "bits"> {
  if (typeof text !== "string") {
    throw new RedirectProblem(
      "BAD_DECISION",
      `a host must be a string, not ${describeValue(text)}`,
    );
  }
  if (text !== advertised.host) return requireHost(text);
  const host = parseHost(text);
  if (typeof host === "string") {
    return { kind: "name", canonical: text.replace(/\.$/, ""), dial: text };
  }
  return host.kind === "name" ? { ...host, dial: text } : host;
}
