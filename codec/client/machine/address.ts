/** Returns an IPv6 address in brackets, as in a URL (RFC 3986), and any other host unchanged. */
export function bracketIPv6(host: string): string {
  return host.includes(":") && !host.startsWith("[") ? `[${host}]` : host;
}

/** Returns `host:port`, or `[host]:port` for an IPv6 address. */
export function formatAddress(address: { readonly host: string; readonly port: number }): string {
  return `${bracketIPv6(address.host)}:${address.port}`;
}

/**
 * Returns whether text that was given as an address may contain a secret, and so must not be quoted
 * in an error. It looks for the `user:password@` of a URL and the `Key=value` of a connection
 * string. It ignores `=>`, which is the arrow of a redirect rule.
 */
export function mayHaveCredentials(text: string): boolean {
  return /@|=(?! *>)/.test(text);
}

/** Replaces the credentials in an invalid address with "…", so that an error can quote it. */
export function maskAddress(text: string): string {
  // In a URL, it is enough to hide everything before the "@". Text with a "=" is hidden completely,
  // because it may be a connection string, whose secret can be anywhere, or a secret in base64.
  return mayHaveCredentials(text.replaceAll("@", "")) ? "…" : text.replace(/^.*@/s, "…@");
}
