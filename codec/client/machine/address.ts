/** Returns an IPv6 address in brackets, as in a URL (RFC 3986), and any other host unchanged. */
export function bracketIPv6(host: string): string {
  return host.includes(":") && !host.startsWith("[") ? `[${host}]` : host;
}

/** Returns `host:port`, or `[host]:port` for an IPv6 address. */
export function formatAddress(address: { readonly host: string; readonly port: number }): string {
  return `${bracketIPv6(address.host)}:${address.port}`;
}

/**
 * Returns whether text that should be an address may have a secret: the `user:password@` of a URL,
 * or the `Key=value` of a connection string. `=>` belongs to a redirect rule.
 */
export function mayHaveCredentials(text: string): boolean {
  return /@|=(?! *>)/.test(text);
}

/** Returns the part of an invalid address that an error can quote. */
export function maskAddress(text: string): string {
  // A connection string can have its key anywhere, and a key in base64 can end in "=".
  return mayHaveCredentials(text.replaceAll("@", "")) ? "…" : text.replace(/^.*@/s, "…@");
}
