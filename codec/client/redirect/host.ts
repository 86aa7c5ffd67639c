// Parses hosts and ports, and normalizes hosts so that different spellings compare as equal.

import { normalizeIpv6, parseUrlHost, toIpv6Bytes } from "../../platform/hosts.ts";
import type { RedirectInput } from "./decision.ts";
import { quotePart, RedirectProblem } from "./problem.ts";

/** A valid host name or IP address. */
export interface Host {
  /** An IPv4-mapped IPv6 address, such as `::ffff:10.0.0.1`, counts as IPv4. */
  readonly kind: "name" | "ipv4" | "ipv6";
  /** The form for comparison and TLS: lower case, without brackets, zone or trailing dot. */
  readonly canonical: string;
  /** The form for DNS and sockets: ASCII, without brackets, with its zone or trailing dot. */
  readonly dial: string;
  /** An address as 128 binary digits, with IPv4 mapped into IPv6. Empty for a name. */
  readonly bits: string;
}

export type HostErrorCode = "EMPTY_HOST" | "BAD_HOST" | "BAD_IPV4";

export const MAX_PORT = 65_535;
const MAX_HOST_LENGTH = 255;
const MAX_NAME_LENGTH = 253;
/** The first 12 bytes of an IPv4-mapped IPv6 address (RFC 4291, section 2.5.5.2). */
const IPV4_MAPPED_PREFIX = [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff];
const DIGITS_AND_DOTS = /^[\d.]+$/;

/** Splits `host:port`, `[IPv6]:port` or `:port`. An IPv6 address without brackets has no port. */
export function splitHostPort(text: string): readonly [host: string, port?: string] {
  const match = /^(\[.*\]|[^:]*):([^:]*)$/.exec(text);
  return match ? [match[1]!, match[2]!] : [text];
}

export function isPort(port: number): boolean {
  return Number.isInteger(port) && port >= 1 && port <= MAX_PORT;
}

/**
 * Parses a decimal port. Throws a `RedirectProblem` with the position `offset` if it is invalid.
 */
export function parsePort(text: string, offset: number): number {
  if (/^[1-9]\d*$/.test(text) && isPort(Number(text))) return Number(text);
  const message = `${quotePart(text)} is not a valid port; use a number from 1 to ${MAX_PORT}`;
  throw new RedirectProblem("BAD_PORT", message, offset);
}

/**
 * Parses a host without a port, or returns the reason why it is invalid. An IPv6 address may have
 * brackets and a zone.
 *
 * Short and octal forms of IPv4, such as `127.1` and `010.0.0.1`, are invalid, because platforms
 * interpret them differently.
 */
export function parseHost(text: string): Host | HostErrorCode {
  if (text.length > MAX_HOST_LENGTH) return "BAD_HOST";
  const host = text.trim().replace(/^\[(.*:.*)\]$/, "$1");
  if (host === "") return "EMPTY_HOST";
  if (host.includes(":")) {
    const address = normalizeIpv6(host.replace(/%[\w.~-]+$/, ""));
    return address ? createAddress(toIpv6Bytes(address), address, host) : "BAD_HOST";
  }
  if (DIGITS_AND_DOTS.test(host)) {
    const bytes = parseIpv4(host);
    return bytes ? createAddress([...IPV4_MAPPED_PREFIX, ...bytes], host, host) : "BAD_IPV4";
  }
  return parseName(host) ?? "BAD_HOST";
}

/**
 * Like {@linkcode parseHost}, but throws a `RedirectProblem` if the host is invalid.
 *
 * @param source What the user wrote, to quote in the message. It differs from `text` if the caller
 *   has filled in the wildcards or placeholders of a pattern.
 */
export function requireHost(text: string, source: string = text): Host {
  const host = parseHost(text);
  if (typeof host !== "string") return host;
  const messages = {
    EMPTY_HOST: "the host is empty; specify a host name or an IP address",
    BAD_HOST: `${quotePart(source)} is not a valid host; use a DNS name or an IP address`,
    BAD_IPV4: `${quotePart(source)} is not a valid IPv4 address; ` +
      "use four numbers from 0 to 255 without leading zeros",
  };
  throw new RedirectProblem(host, messages[host]);
}

/** Returns the fields of a {@linkcode RedirectInput} that describe the advertised host. */
export function describeHost(
  host: string,
): Pick<RedirectInput, "host" | "hostKind" | "canonicalHost"> {
  const parsed = parseHost(host);
  return typeof parsed === "string"
    ? { host, hostKind: "name", canonicalHost: host }
    : { host, hostKind: parsed.kind, canonicalHost: parsed.canonical };
}

function parseName(text: string): Host | undefined {
  const dial = /^[ -~]*$/.test(text) ? text : toPunycode(text);
  if (dial === undefined) return undefined;
  const canonical = dial.toLowerCase().replace(/\.$/, "");
  // The last test rejects a name that has become an IPv4 address. That can happen because
  // `toPunycode` turns full-width digits into ASCII digits.
  const isValid = canonical.length <= MAX_NAME_LENGTH &&
    canonical.split(".").every((label) => /^[\w-]{1,63}$/.test(label)) &&
    !DIGITS_AND_DOTS.test(canonical);
  return isValid ? { kind: "name", canonical, dial, bits: "" } : undefined;
}

/** Converts an internationalized name to ASCII (UTS 46) with the platform's URL parser. */
function toPunycode(name: string): string | undefined {
  // Reject characters that have a meaning in a URL. The URL parser would decode "%41", or end the
  // host at "/", "?" or "#", and so accept an invalid name.
  return /[^\w.\u0080-\uffff-]/.test(name) ? undefined : parseUrlHost(name);
}

/** Returns the four bytes of an IPv4 address. */
function parseIpv4(text: string): number[] | undefined {
  const parts = text.split(".");
  const isOctet = (part: string) => /^(?:0|[1-9]\d*)$/.test(part) && Number(part) <= 255;
  return parts.length === 4 && parts.every(isOctet) ? parts.map(Number) : undefined;
}

function createAddress(bytes: readonly number[], canonical: string, dial: string): Host {
  const bits = bytes.map((byte) => byte.toString(2).padStart(8, "0")).join("");
  if (IPV4_MAPPED_PREFIX.every((byte, i) => bytes[i] === byte)) {
    return { kind: "ipv4", canonical: bytes.slice(-4).join("."), dial, bits };
  }
  return { kind: "ipv6", canonical, dial, bits };
}
