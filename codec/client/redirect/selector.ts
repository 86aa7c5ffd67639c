// Compiles selectors, the conditions on the left of a rule's "=>".

import { PURPOSES, type RedirectRule } from "./decision.ts";
import { compileGlob } from "./glob.ts";
import { type Host, parsePort, requireHost, splitHostPort } from "./host.ts";
import { quotePart, RedirectProblem, type RuleIssues } from "./problem.ts";

type NodeRange = readonly [first: number, last: number];

/**
 * What a selector is tested against. Usually this describes a connection attempt. In the search for
 * unreachable rules, it is one of the `samples` of another selector, and has only the fields that
 * the other selector tests.
 */
export interface Subject {
  /**
   * The host, or `null` if it is invalid. An invalid host matches every host selector, and
   * `evaluateRules` then fails the attempt. Otherwise an odd spelling such as `010.0.0.1` could
   * slip past a `reject` rule.
   */
  readonly host?: Pick<Host, "kind" | "canonical" | "bits"> | null;
  readonly port?: number | undefined;
  /** A range of node IDs. For a connection attempt, both ends are the ID of its node. */
  readonly nodes?: NodeRange | undefined;
  readonly rack?: string | null;
  readonly pod?: string | null;
  readonly purpose?: string;
  readonly stage?: string;
}

export interface Selector {
  readonly matches: (subject: Subject) => boolean;
  /**
   * Examples that stand for everything that this selector matches: if another selector matches all
   * of them, it matches whatever this selector does. `checkRules` uses them to find a rule that an
   * earlier rule makes unreachable. For example, the samples of `node:1,4-6` are the ranges 1-1 and
   * 4-6.
   */
  readonly samples: readonly Subject[];
}

export type SelectorKey = keyof RedirectRule["match"];

const STAGES = ["name", "address"];
const MATCH_ALL: Selector = { matches: () => true, samples: [{}] };
/** The most labels that a DNS name can have, which is when each has one character. */
const MAX_LABELS = 127;
/** The number of bits that precede an IPv4 address when it is mapped into IPv6. */
const IPV4_MAPPED_BITS = 96;

/** Compiles one property of a rule's `match`. Throws a `RedirectProblem` if it is invalid. */
export function compileSelector(key: SelectorKey, value: string, issues: RuleIssues): Selector {
  switch (key) {
    case "all":
      return MATCH_ALL;
    case "exact": {
      const [host, port = ""] = splitHostPort(value);
      return selectHost(host, parsePort(port, host.length + 1));
    }
    case "host":
      return selectHost(value);
    case "suffix":
      return selectSuffix(value);
    case "glob":
      return selectGlob(value);
    case "cidr":
      return selectCidr(value, issues);
    case "node":
      return selectNodes(value);
    case "rack":
    case "pod":
      return selectValue(key, value);
    case "purpose":
      return selectValue(key, value, PURPOSES);
    case "stage":
      return selectValue(key, value, STAGES);
  }
}

function selectHost(text: string, port?: number): Selector {
  const host = requireHost(text);
  return createHostSelector(
    ({ canonical }, actualPort) =>
      canonical === host.canonical && (port === undefined || port === actualPort),
    [{ host, port }],
  );
}

function selectSuffix(text: string): Selector {
  const suffix = `.${requireHost(text.replace(/^\./, "")).canonical}`;
  return createHostSelector(
    ({ canonical }) => canonical.endsWith(suffix),
    createGlobSamples(`**${suffix}`),
  );
}

function selectGlob(text: string): Selector {
  // Validate the pattern as a host, with a character in place of each "*". A glob matches only
  // names, so a pattern that is meant for IP addresses must be rejected. To detect one, fill in "0"
  // if the pattern has digits: "10.0.*.*" then becomes the address 10.0.0.0.
  const filledIn = text.replaceAll("*", /\d/.test(text) ? "0" : "x");
  if (requireHost(filledIn, text).kind !== "name") {
    const advice = "use a CIDR block such as 10.0.0.0/16";
    throw new RedirectProblem(
      "BAD_HOST",
      `${quotePart(text)} cannot match IP addresses; ${advice}`,
    );
  }
  if (/[^.]\*\*|\*\*[^.]|[^\w*.-]/.test(text)) {
    const advice = 'use only ASCII labels, and "**" only as a whole label';
    throw new RedirectProblem("BAD_HOST", `${quotePart(text)} is not a valid pattern; ${advice}`);
  }
  const glob = text.toLowerCase().replace(/\.$/, "");
  const matchesGlob = compileGlob(glob);
  return createHostSelector(
    ({ kind, canonical }) => kind === "name" && matchesGlob(canonical),
    createGlobSamples(glob),
  );
}

/**
 * Returns the `samples` of a glob: its shortest and its longest form. For `**.svc`, they are
 * `*.svc` and `*.*.….*.svc`.
 *
 * The samples keep each `*` as a literal character, which stands for any text. Another glob can
 * match that character only with a wildcard, and so would match any text in its place.
 */
function createGlobSamples(glob: string): readonly Subject[] {
  return [1, MAX_LABELS].map((labelCount) => {
    const canonical = glob.replaceAll("**", new Array(labelCount).fill("*").join("."));
    return { host: { kind: "name", canonical, bits: "" } };
  });
}

function selectCidr(text: string, issues: RuleIssues): Selector {
  const invalid = () =>
    new RedirectProblem(
      "BAD_CIDR",
      `${quotePart(text)} is not a valid CIDR block; write it like 10.0.0.0/8 or fd00::/8`,
    );
  const [, address, length] = /^(.*)\/(\d+)$/.exec(text) ?? [];
  if (address === undefined) throw invalid();
  const { kind, bits } = requireHost(address);
  const prefixLength = Number(length) + (address.includes(":") ? 0 : IPV4_MAPPED_BITS);
  const minLength = kind === "ipv4" ? IPV4_MAPPED_BITS : 0;
  if (kind === "name" || prefixLength < minLength || prefixLength > bits.length) throw invalid();
  if (bits.includes("1", prefixLength)) {
    const message = `${quotePart(text)} has bits set after the prefix, which are ignored; ` +
      "check the address and the prefix length";
    issues.warn("cidr", "CIDR_HOST_BITS", message);
  }
  const prefix = bits.slice(0, prefixLength);
  return createHostSelector(
    (host) => host.kind === kind && host.bits.startsWith(prefix),
    [{ host: { kind, canonical: "", bits: prefix } }],
  );
}

function createHostSelector(
  matchesHost: (host: NonNullable<Subject["host"]>, port: number | undefined) => boolean,
  samples: readonly Subject[],
): Selector {
  return {
    matches: ({ host, port }) => host === null || (host !== undefined && matchesHost(host, port)),
    samples,
  };
}

function selectNodes(text: string): Selector {
  const ranges = text.split(",").map((range): NodeRange => {
    const [, first, last = first] = /^\s*(\d+)\s*(?:-\s*(\d+)\s*)?$/.exec(range) ?? [];
    if (first === undefined || Number(first) > Number(last)) {
      const message = `${quotePart(text)} is not a valid list of node IDs; write it like 1,4-6`;
      throw new RedirectProblem("BAD_RANGE", message);
    }
    return [Number(first), Number(last)];
  });
  return {
    matches: ({ nodes }) =>
      nodes !== undefined && ranges.some(([first, last]) => first <= nodes[0] && nodes[1] <= last),
    samples: ranges.map((nodes) => ({ nodes })),
  };
}

function selectValue(
  key: "rack" | "pod" | "purpose" | "stage",
  value: string,
  allowed?: readonly string[],
): Selector {
  if (allowed && !allowed.includes(value)) {
    const message = `${quotePart(value)} is not a ${key}; use one of ${allowed.join(", ")}`;
    throw new RedirectProblem("RULE_SYNTAX", message);
  }
  if (value === "") {
    throw new RedirectProblem("RULE_SYNTAX", `the ${key} is empty; specify the name of a ${key}`);
  }
  return { matches: (subject) => subject[key] === value, samples: [{ [key]: value }] };
}
