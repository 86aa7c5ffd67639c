// Recognises TLS, HTTP, SSH and the PROXY protocol from the first bytes of a connection.

import { formatEndpoint } from "../format.ts";

export interface OtherProtocol {
  /** A description such as `http`, `ssh` or `tls 1.3, SNI broker.example`. */
  readonly detail: string;
  /** More bytes may add to the description. */
  readonly isIncomplete: boolean;
}

const HTTP_START = /^(?:(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS|CONNECT) |HTTP\/|PRI \* HT)/;

// TLS constants from RFC 8446.
const TLS_RECORD_HEADER_BYTES = 5;
const CHANGE_CIPHER_SPEC = 20;
const HANDSHAKE = 22;
const APPLICATION_DATA = 23;
const CLIENT_HELLO = 1;
const SERVER_HELLO = 2;
const SERVER_NAME_EXTENSION = 0;
const SUPPORTED_VERSIONS_EXTENSION = 43;
/** Indexed by the minor version on the wire. The major version is always 3. */
const TLS_VERSION_NAMES: readonly string[] = ["ssl 3.0", "1.0", "1.1", "1.2", "1.3"];

/** Identifies a stream that starts like TLS, HTTP or SSH. */
export function identifyOtherProtocol(bytes: Uint8Array): OtherProtocol | undefined {
  const [type = 0, major, minor = Infinity] = bytes;
  // As the size of a Kafka frame, a TLS record header would be more than 320 MB.
  if (type >= CHANGE_CIPHER_SPEC && type <= APPLICATION_DATA && major === 3 && minor <= 4) {
    const size = bytes.length < TLS_RECORD_HEADER_BYTES ? 0 : bytes[3]! << 8 | bytes[4]!;
    const end = TLS_RECORD_HEADER_BYTES + size;
    const isHandshake = type === HANDSHAKE;
    const hello = isHandshake ? readHello(bytes.subarray(TLS_RECORD_HEADER_BYTES, end)) : undefined;
    const version = TLS_VERSION_NAMES[hello?.minorVersion ?? minor];
    const sni = hello?.serverName === undefined ? "" : `, SNI ${hello.serverName}`;
    const detail = `tls${version === undefined ? "" : ` ${version}`}${sni}`;
    return { detail, isIncomplete: isHandshake && bytes.length < end };
  }
  const start = String.fromCharCode(...bytes.subarray(0, 8));
  if (HTTP_START.test(start)) return { detail: "http", isIncomplete: false };
  return start.startsWith("SSH-") ? { detail: "ssh", isIncomplete: false } : undefined;
}

/** Reads the version and server name from a ClientHello or ServerHello, which may be truncated. */
function readHello(bytes: Uint8Array): { minorVersion: number; serverName?: string } | undefined {
  let position = 0;
  const read = (length: number) => bytes.subarray(position, position += length);
  const readUint8 = () => read(1)[0] ?? 0;
  const readUint16 = () => readUint8() << 8 | readUint8();

  const type = readUint8();
  if (type !== CLIENT_HELLO && type !== SERVER_HELLO) return undefined;
  const isClient = type === CLIENT_HELLO;
  read(3 + 2 + 32); // length, legacy version, random
  read(readUint8()); // session ID
  read(isClient ? readUint16() : 2); // cipher suites
  read(isClient ? readUint8() : 1); // compression methods
  read(2); // length of the extensions
  const hello: { minorVersion: number; serverName?: string } = { minorVersion: bytes[5] ?? 3 };
  while (position + 4 <= bytes.length) {
    const extension = readUint16();
    const body = read(readUint16());
    if (extension === SUPPORTED_VERSIONS_EXTENSION) {
      // A client sends a list. GREASE values (RFC 8701) do not have major version 3.
      hello.minorVersion = 0;
      for (let i = isClient ? 1 : 0; i + 1 < body.length; i += 2) {
        if (body[i] === 3) hello.minorVersion = Math.max(hello.minorVersion, body[i + 1]!);
      }
    } else if (extension === SERVER_NAME_EXTENSION) {
      // The name follows the list length, the name type and its own length (RFC 6066).
      const name = new TextDecoder().decode(body.slice(5, 5 + (body[3]! << 8 | body[4]!)));
      if (/^[\w.:-]{1,255}$/.test(name)) hello.serverName = name;
    }
  }
  return hello;
}

/** A header of HAProxy's PROXY protocol, which load balancers send before the client's data. */
export interface ProxyHeader {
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
    const address = bytes.subarray(16, 20).join(".");
    client = ` ${formatEndpoint({ address, port: view.getUint16(24) })}`;
  } else if (family === AF_INET6 && length >= 52) {
    const groups = Array.from({ length: 8 }, (_, i) => view.getUint16(16 + 2 * i).toString(16));
    client = ` ${formatEndpoint({ address: groups.join(":"), port: view.getUint16(48) })}`;
  }
  return { detail: `proxy-v2${client}`, length };
}
