// Decapsulates IP-in-IP, VXLAN (RFC 7348), Geneve (RFC 8926), GRE (RFC 2784) and ERSPAN.

import type { Fault } from "../files/problem_limiter.ts";
import type { CaptureOptions } from "../options.ts";
import { enterEthernet, enterEtherType } from "./link_layer.ts";
import { type PacketCursor, packetFault, readUint16 } from "./packet_cursor.ts";

const IPV4_IN_IP = 4;
const UDP = 17;
const IPV6_IN_IP = 41;
const GRE = 47;

const UDP_HEADER = 8;
const VXLAN_PORT = 4_789;
const VXLAN_HEADER = 8;
const GENEVE_PORT = 6_081;
const GENEVE_HEADER = 8;

const GRE_CHECKSUM = 0x8000;
const GRE_KEY = 0x2000;
const GRE_SEQUENCE = 0x1000;
const GRE_VERSION = 7;

const BRIDGED = 0x6558; // Transparent Ethernet bridging.
const ERSPAN = 0x88be; // Type II if GRE has a sequence number, otherwise type I.
const ERSPAN_3 = 0x22eb;

const TRUNCATED = packetFault("the tunnel header is truncated");

/** Enters the kinds of tunnel that the `decap` option enables. */
export class Tunnels {
  readonly #kinds: ReadonlySet<string>;

  constructor(kinds: CaptureOptions["decap"] = []) {
    this.#kinds = new Set(kinds);
  }

  /** Returns whether this IP protocol can carry an enabled tunnel. */
  mayCarryTunnel(protocol: number): boolean {
    switch (protocol) {
      case IPV4_IN_IP:
      case IPV6_IN_IP:
        return this.#kinds.has("ip-in-ip");
      case UDP:
        return this.#kinds.has("vxlan") || this.#kinds.has("geneve");
      case GRE:
        return this.#kinds.has("gre");
      default:
        return false;
    }
  }

  /** Advances past the tunnel headers, and sets `cursor.isIp` if an IP packet follows. */
  enter(cursor: PacketCursor): Fault | undefined {
    cursor.isIp = cursor.protocol === IPV4_IN_IP || cursor.protocol === IPV6_IN_IP;
    if (cursor.protocol === UDP) return this.#enterUdp(cursor);
    return cursor.protocol === GRE ? enterGre(cursor) : undefined;
  }

  #enterUdp(cursor: PacketCursor): Fault | undefined {
    if (!cursor.has(UDP_HEADER)) return TRUNCATED;
    const port = readUint16(cursor.data, cursor.at + 2);
    cursor.at += UDP_HEADER;
    if (port === VXLAN_PORT && this.#kinds.has("vxlan")) return enterVxlan(cursor);
    if (port === GENEVE_PORT && this.#kinds.has("geneve")) return enterGeneve(cursor);
    return undefined;
  }
}

function enterVxlan(cursor: PacketCursor): Fault | undefined {
  if (!cursor.has(VXLAN_HEADER)) return TRUNCATED;
  cursor.at += VXLAN_HEADER;
  return enterEthernet(cursor);
}

/** The length of the Geneve options is in units of 4 bytes. */
function enterGeneve(cursor: PacketCursor): Fault | undefined {
  if (!cursor.has(GENEVE_HEADER)) return TRUNCATED;
  const options = (cursor.data[cursor.at]! & 63) * 4;
  const protocol = readUint16(cursor.data, cursor.at + 2);
  cursor.at += GENEVE_HEADER + options;
  return protocol === BRIDGED ? enterEthernet(cursor) : enterEtherType(cursor, protocol);
}

function enterGre(cursor: PacketCursor): Fault | undefined {
  if (!cursor.has(4)) return TRUNCATED;
  const flags = readUint16(cursor.data, cursor.at);
  const protocol = readUint16(cursor.data, cursor.at + 2);
  if ((flags & GRE_VERSION) !== 0) return undefined; // PPTP
  const hasSequence = (flags & GRE_SEQUENCE) > 0;
  cursor.at += 4 + ((flags & GRE_CHECKSUM) > 0 ? 4 : 0) + ((flags & GRE_KEY) > 0 ? 4 : 0) +
    (hasSequence ? 4 : 0);
  if (protocol === ERSPAN) return enterErspan(cursor, hasSequence ? 8 : 0);
  if (protocol === ERSPAN_3) return enterErspan3(cursor);
  return protocol === BRIDGED ? enterEthernet(cursor) : enterEtherType(cursor, protocol);
}

function enterErspan(cursor: PacketCursor, header: number): Fault | undefined {
  if (!cursor.has(header)) return TRUNCATED;
  cursor.at += header;
  return enterEthernet(cursor);
}

/** In ERSPAN type III, the last bit of the header indicates an 8-byte subheader. */
function enterErspan3(cursor: PacketCursor): Fault | undefined {
  if (!cursor.has(12)) return TRUNCATED;
  const hasMore = (cursor.data[cursor.at + 11]! & 1) === 1;
  return enterErspan(cursor, hasMore ? 20 : 12);
}
