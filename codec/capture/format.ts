// Formats addresses, numbers and placeholders for events and warnings.

import type { TcpEndpoint } from "./packet.ts";

/** Formats an IPv4 address, given as an int32, in dotted-decimal notation. */
export function formatIPv4(address: number): string {
  return `${address >>> 24}.${address >>> 16 & 255}.${address >>> 8 & 255}.${address & 255}`;
}

/** Formats an IPv6 address, given as four int32 values, in the canonical form of RFC 5952. */
export function formatIPv6(words: Int32Array): string {
  if (words[0] === 0 && words[1] === 0 && words[2] === 0xffff) {
    return `::ffff:${formatIPv4(words[3]!)}`;
  }
  const groups = Array.from(
    { length: 8 },
    (_, i) => (words[i >> 1]! >>> (i & 1 ? 0 : 16) & 0xffff).toString(16),
  );
  // "::" replaces the first of the longest runs of two or more zero groups.
  let runStart = 0;
  let runLength = 1;
  for (let start = 0; start < groups.length; start++) {
    let end = start;
    while (groups[end] === "0") end++;
    if (end - start > runLength) [runStart, runLength] = [start, end - start];
  }
  if (runLength === 1) return groups.join(":");
  return `${groups.slice(0, runStart).join(":")}::${groups.slice(runStart + runLength).join(":")}`;
}

/** Formats an endpoint as `10.0.0.2:9092` or `[::1]:9092`. */
export function formatEndpoint({ address, port }: TcpEndpoint): string {
  return address.includes(":") ? `[${address}]:${port}` : `${address}:${port}`;
}

/** Formats an integer with commas as thousands separators. */
export function formatNumber(n: number | bigint): string {
  const digits = `${n}`;
  return digits.length <= 3 ? digits : digits.replace(/\B(?=(\d{3})+$)/g, ",");
}

/** Returns a number with its noun, such as `1 batch` or `2,000 records`. */
export function formatCount(count: number, noun: string, pluralSuffix = "s"): string {
  return `${formatNumber(count)} ${noun}${count === 1 ? "" : pluralSuffix}`;
}

/** Returns the placeholder for `length` bytes that are not shown, such as a secret. */
export function formatMask(length: number): string {
  return `«${length} bytes»`;
}
