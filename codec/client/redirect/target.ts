// Compiles targets, the address templates on the right of a rule's "=>", and fills them in.

import type { RedirectInput, RedirectTarget } from "./decision.ts";
import { type Host, MAX_PORT, parsePort, requireHost, splitHostPort } from "./host.ts";
import { quotePart, RedirectProblem } from "./problem.ts";

export interface TargetTemplate {
  /** The target as it was written. */
  readonly text: string;
  /** The target's position in its rule, from 0. */
  readonly index: number;
  /** The host, which may contain placeholders. Empty to keep the advertised host. */
  readonly host: string;
  readonly isIpAddress: boolean;
  /** Digits and placeholders, or `undefined` to keep the advertised port. */
  readonly port: string | undefined;
  /** The number to add to the port. */
  readonly portOffset: number;
}

const PLACEHOLDER = /\{([^{}]*)\}/g;
const PLACEHOLDER_NAMES = ["host", "label", "domain", "port", "nodeId", "rack", "pod", "clusterId"];
/**
 * The port of a target: digits and numeric placeholders, followed by an offset. Either can be left
 * out, as in `1909{nodeId}` and `+10000`.
 */
const PORT_EXPRESSION = /^((?:\d|\{(?:port|nodeId)\})*)([+-]\d{1,5})?$/;

/** Compiles one target of a rule. Throws a `RedirectProblem` if it is invalid. */
export function compileTarget(text: string, index: number): TargetTemplate {
  if (/^(?:keep|reject)(?:\s|$)/.test(text)) {
    const message = `${quotePart(text)} is not an address; ` +
      '"keep" and "reject" must be the only target of a rule';
    throw new RedirectProblem("RULE_SYNTAX", message);
  }
  for (const { 0: placeholder, 1: name, index: offset } of text.matchAll(PLACEHOLDER)) {
    if (PLACEHOLDER_NAMES.includes(name!)) continue;
    const names = PLACEHOLDER_NAMES.map((known) => `{${known}}`).join(", ");
    const message = `${quotePart(placeholder)} is not a placeholder; use one of ${names}`;
    throw new RedirectProblem("UNKNOWN_FIELD", message, offset);
  }

  const [host, port] = splitHostPort(text);
  const isPortOnly = host === "" && port !== undefined;
  // Validate the host with a letter in place of each placeholder.
  const kind = isPortOnly ? undefined : requireHost(host.replace(PLACEHOLDER, "a"), host).kind;
  const isIpAddress = kind === "ipv4" || kind === "ipv6";
  return { text, index, host, isIpAddress, ...compilePort(port, host.length + 1) };
}

function compilePort(
  text: string | undefined,
  position: number,
): Pick<TargetTemplate, "port" | "portOffset"> {
  if (text === undefined) return { port: undefined, portOffset: 0 };
  const expression = /[{+-]/.test(text) ? PORT_EXPRESSION.exec(text) : null;
  if (!expression) return { port: String(parsePort(text, position)), portOffset: 0 };
  const [, base, offset = "0"] = expression;
  if (Number(offset) > MAX_PORT) {
    const message = `the port offset ${offset} is too large; use at most +${MAX_PORT}`;
    throw new RedirectProblem("BAD_PORT", message, position);
  }
  return { port: base || "{port}", portOffset: Number(offset) };
}

/** Returns whether a target connects to the advertised host, and at most changes the port. */
export function isAdvertisedHost({ host }: TargetTemplate): boolean {
  return host === "" || host === "{host}";
}

/**
 * Fills in the placeholders of a target. Throws a `RedirectProblem` if one of them has no value.
 *
 * @param advertised The parsed `input.host`, or `null` if that is invalid.
 */
export function renderTarget(
  { host, port, portOffset }: TargetTemplate,
  input: RedirectInput,
  advertised: Host | null,
): RedirectTarget {
  const [label, ...domain] = advertised?.kind === "name" ? advertised.canonical.split(".") : [];
  const values: { readonly [name: string]: unknown } = {
    ...input,
    host: advertised?.canonical,
    label,
    domain: domain.length > 0 ? domain.join(".") : undefined,
  };
  const fill = (template: string) =>
    template.replace(PLACEHOLDER, (placeholder, name: string) => {
      const value = values[name];
      if (value !== null && value !== undefined) return String(value);
      const message = `${placeholder} has no value for this broker; ` +
        "remove it from the target, or restrict the rule to brokers that have one";
      throw new RedirectProblem("FIELD_NULL", message);
    });

  const target: { host?: string; port?: number } = {};
  // On its own, {host} keeps the advertised spelling, including a trailing dot or an IPv6 zone.
  if (host !== "") target.host = host === "{host}" ? input.host : fill(host);
  if (port !== undefined) target.port = Number(fill(port)) + portOffset;
  return target;
}
