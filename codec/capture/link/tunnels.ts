// Decapsulates IP-in-IP, VXLAN (RFC 7348), Geneve (RFC 8926), GRE (RFC 2784) and ERSPAN.

import { getUint16, getUint32 } from "../bytes.ts";
import type { Fault } from "../files/problem_limiter.ts";
import { enterEthernet, enterEtherType } from "./link_layer.ts";
import { type PacketCursor, packetFault } from "./packet_cursor.ts";

const IPV4_IN_IP = 4;
export const UDP = 17;
const IPV6_IN_IP = 41;
const GRE = 47;

const UDP_HEADER = 8;
/** The standard port, and the default of Linux, which Flannel and Cilium use. */
const VXLAN_PORTS: readonly number[] = [4_789, 8_472];
const VXLAN_FLAGS = 0x0800_0000;
const IP_ETHER_TYPES: readonly number[] = [0x0800, 0x86dd];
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

/** Returns whether an IP protocol can carry a tunnel. */
export function mayCarryTunnel(protocol: number): boolean {
  return protocol === UDP || protocol === GRE || protocol === IPV4_IN_IP || protocol === IPV6_IN_IP;
}

/** Advances past the tunnel headers, and sets `cursor.isIp` if an IP packet follows. */
export function enterTunnel(cursor: PacketCursor): Fault | undefined {
  cursor.isIp = cursor.protocol === IPV4_IN_IP || cursor.protocol === IPV6_IN_IP;
  if (cursor.protocol === GRE) return enterGre(cursor);
  if (cursor.protocol !== UDP) return undefined;
  if (!cursor.has(UDP_HEADER)) return TRUNCATED;
  const enter = findUdpTunnel(cursor);
  cursor.at += UDP_HEADER;
  return enter?.(cursor);
}

/** Returns the parser for the UDP datagram at the cursor, if it belongs to a tunnel. */
export function findUdpTunnel(cursor: PacketCursor): typeof enterVxlan | undefined {
  if (!cursor.has(UDP_HEADER)) return undefined;
  const { data, at } = cursor;
  const port = getUint16(data, at + 2);
  if (port === GENEVE_PORT) return enterGeneve;
  if (VXLAN_PORTS.includes(port)) return enterVxlan;
  // The port is configurable, so also accept a plain VXLAN header before an Ethernet frame with IP.
  const vxlan = at + UDP_HEADER;
  const isVxlan = cursor.has(UDP_HEADER + VXLAN_HEADER + 14) &&
    getUint32(data, vxlan) === VXLAN_FLAGS && data[vxlan + 7] === 0 &&
    IP_ETHER_TYPES.includes(getUint16(data, vxlan + VXLAN_HEADER + 12));
  return isVxlan ? enterVxlan : undefined;
}

function enterVxlan(cursor: PacketCursor): Fault | undefined {
  return enterBridged(cursor, VXLAN_HEADER);
}

/** The length of the Geneve options is in units of 4 bytes. */
function enterGeneve(cursor: PacketCursor): Fault | undefined {
  if (!cursor.has(GENEVE_HEADER)) return TRUNCATED;
  const options = (cursor.data[cursor.at]! & 63) * 4;
  const protocol = getUint16(cursor.data, cursor.at + 2);
  cursor.at += GENEVE_HEADER + options;
  return protocol === BRIDGED ? enterEthernet(cursor) : enterEtherType(cursor, protocol);
}

function enterGre(cursor: PacketCursor): Fault | undefined {
  if (!cursor.has(4)) return TRUNCATED;
  const flags = getUint16(cursor.data, cursor.at);
  const protocol = getUint16(cursor.data, cursor.at + 2);
  if ((flags & GRE_VERSION) !== 0) return undefined; // PPTP
  const hasSequence = (flags & GRE_SEQUENCE) > 0;
  cursor.at += 4 + ((flags & GRE_CHECKSUM) > 0 ? 4 : 0) + ((flags & GRE_KEY) > 0 ? 4 : 0) +
    (hasSequence ? 4 : 0);
  if (protocol === ERSPAN) return enterBridged(cursor, hasSequence ? 8 : 0);
  if (protocol === ERSPAN_3) return enterErspan3(cursor);
  return protocol === BRIDGED ? enterEthernet(cursor) : enterEtherType(cursor, protocol);
}

/** Advances past a tunnel header of `header` bytes, and the Ethernet header after it. */
function enterBridged(cursor: PacketCursor, header: number): Fault | undefined {
  if (!cursor.has(header)) return TRUNCATED;
  cursor.at += header;
  return enterEthernet(cursor);
}

/** In ERSPAN type III, the last bit of the header indicates an 8-byte subheader. */
function enterErspan3(cursor: PacketCursor): Fault | undefined {
  if (!cursor.has(12)) return TRUNCATED;
  const hasMore = (cursor.data[cursor.at + 11]! & 1) === 1;
  return enterBridged(cursor, hasMore ? 20 : 12);
}
