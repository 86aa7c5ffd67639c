// Recognises other protocols, and the PROXY protocol, from the first bytes of a connection.

import type { OtherProtocol } from "../event.ts";
import { formatEndpoint, formatIPv4, formatIPv6 } from "../format.ts";
import type { Warning } from "./event_queue.ts";

const HTTP_START = /^(?:(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS|CONNECT) |HTTP\/|PRI \* HT)/;

/** Identifies a stream that starts like HTTP or SSH, possibly after a PROXY protocol header. */
export function identifyOtherProtocol(bytes: Uint8Array): "http" | "ssh" | undefined {
  if (!bytes[0]) return undefined; // Most streams start with the size of a Kafka frame.
  const at = readProxyHeader(bytes)?.length ?? 0;
  const start = String.fromCharCode(...bytes.subarray(at, at + 8));
  if (HTTP_START.test(start)) return "http";
  return start.startsWith("SSH-") ? "ssh" : undefined;
}

/** Returns the warning for a server that is not a broker. */
export function createOtherProtocolWarning(protocol: OtherProtocol): Warning {
  const name = protocol === "unknown" ? "another protocol" : protocol.toUpperCase();
  return {
    code: "other-protocol",
    text: `The server responded with ${name}, so it is not a Kafka broker. Check the host and port`,
    protocol,
  };
}

/** A header of HAProxy's PROXY protocol, which load balancers send before the client's data. */
interface ProxyHeader {
  /** The version and the original client, such as `proxy-v1 203.0.113.7:4711`. */
  readonly detail: string;
  /** The length in bytes. Absent while the header is incomplete. */
  readonly length?: number;
}

const PROXY_V1_MAX_BYTES = 107;
const PROXY_V2_SIGNATURE = "\r\n\r\n\0\r\nQUIT\n";
const PROXY_V2_FIXED_BYTES = 16;
const AF_INET = 1;
const AF_INET6 = 2;

/** Reads the PROXY protocol header at the start of a stream, if there is one. */
export function readProxyHeader(bytes: Uint8Array): ProxyHeader | undefined {
  if (!bytes[0]) return undefined;
  const text = String.fromCharCode(...bytes.subarray(0, PROXY_V1_MAX_BYTES));
  if (text.startsWith("PROXY ")) {
    const end = text.indexOf("\r\n");
    if (end < 0) return bytes.length < PROXY_V1_MAX_BYTES ? { detail: "proxy-v1" } : undefined;
    const [, address, port] = /^PROXY TCP[46] ([0-9a-fA-F.:]+) [^ ]* (\d{1,5})(?: |$)/
      .exec(text.slice(0, end)) ?? [];
    const client = address ? ` ${formatEndpoint({ address, port: Number(port) })}` : "";
    return { detail: `proxy-v1${client}`, length: end + 2 };
  }
  const start = text.slice(0, PROXY_V2_SIGNATURE.length);
  if (start.length < 5 || !PROXY_V2_SIGNATURE.startsWith(start)) return undefined;
  if (bytes.length < PROXY_V2_FIXED_BYTES) return { detail: "proxy-v2" };
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const length = PROXY_V2_FIXED_BYTES + view.getUint16(14);
  if (bytes.length < length) return { detail: "proxy-v2" };
  // The source and destination addresses are followed by the source and destination ports.
  const family = view.getUint8(13) >> 4;
  let client = "";
  if (family === AF_INET && length >= 28) {
    client = ` ${formatEndpoint({ address: formatIPv4(bytes, 16), port: view.getUint16(24) })}`;
  } else if (family === AF_INET6 && length >= 52) {
    client = ` ${formatEndpoint({ address: formatIPv6(bytes, 16), port: view.getUint16(48) })}`;
  }
  return { detail: `proxy-v2${client}`, length };
}
