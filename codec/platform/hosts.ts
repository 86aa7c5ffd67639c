// Parses hosts with the runtime's URL parser.

declare const URL: new (url: string) => { readonly hostname: string };

const IPV6_GROUP_COUNT = 8;

/** Returns a host as a URL would spell it, or `undefined` if it is invalid. */
export function parseUrlHost(host: string): string | undefined {
  try {
    return new URL(`http://${host}`).hostname;
  } catch {
    return undefined;
  }
}

/** Returns an IPv6 address in its shortest hexadecimal form, or `undefined` if it is invalid. */
export function normalizeIpv6(text: string): string | undefined {
  return /^[\da-f:.]+$/i.test(text) ? parseUrlHost(`[${text}]`)?.slice(1, -1) : undefined;
}

/** Returns the 16 bytes of a normalized IPv6 address, in which "::" replaces groups of zeros. */
export function toIpv6Bytes(address: string): number[] {
  const [head = [], tail = []] = address.split("::").map((half) => half ? half.split(":") : []);
  const zeros = new Array<string>(IPV6_GROUP_COUNT - head.length - tail.length).fill("0");
  const groups = [...head, ...zeros, ...tail].map((group) => parseInt(group, 16));
  return groups.flatMap((group) => [group >> 8, group & 0xff]);
}
