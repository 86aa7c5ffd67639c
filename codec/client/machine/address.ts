/** Returns an IPv6 address in brackets, as in a URL (RFC 3986), and any other host unchanged. */
export function bracketIPv6(host: string): string {
  return host.includes(":") && !host.startsWith("[") ? `[${host}]` : host;
}

/** Returns `host:port`, or `[host]:port` for an IPv6 address. */
export function formatAddress(address: { readonly host: string; readonly port: number }): string {
  return `${bracketIPv6(address.host)}:${address.port}`;
}
