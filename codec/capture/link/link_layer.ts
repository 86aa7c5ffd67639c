// Parses link-layer headers: https://www.tcpdump.org/linktypes.html

import type { Fault } from "../files/problem_limiter.ts";
import { type PacketCursor, packetFault, readUint16, readUint32 } from "./packet_cursor.ts";

const NULL = 0;
const ETHERNET = 1;
const LOOP = 108;
const LINUX_SLL = 113;
const NFLOG = 239;
const PKTAP = 258;
const LINUX_SLL2 = 276;
const RAW: readonly number[] = [101, 12, 14, 228, 229]; // Older files use 12 and 14.

const IPV4 = 0x0800;
const IPV6 = 0x86dd;
const VLAN = 0x8100;
const QINQ = 0x88a8;
const OLD_QINQ = 0x9100;
const PPPOE = 0x8864;
const MPLS = 0x8847;
const MAX_802_3_LENGTH = 1_500; // Larger values are EtherTypes.
const MAX_VLAN_TAGS = 4;

const PPP_IPV4 = 0x0021;
const PPP_IPV6 = 0x0057;
/** AF_INET, then AF_INET6 on Linux, OpenBSD, FreeBSD and macOS. */
const IP_FAMILIES: readonly number[] = [2, 10, 24, 28, 30];
const SNAP = 0xaaaa03; // DSAP, SSAP and control field.

const NFLOG_PAYLOAD = 9;

const TRUNCATED = packetFault("the link-layer header is truncated");
const TOO_MANY_TAGS = packetFault(`it has more than ${MAX_VLAN_TAGS} VLAN tags`);

/** The fault for a link type that is not supported. */
export const UNSUPPORTED_LINK: Fault = packetFault("unsupported link type");

/** Advances past the link-layer header, and sets `cursor.isIp` if an IP packet follows. */
export function enterLink(cursor: PacketCursor, linkType: number): Fault | undefined {
  switch (linkType) {
    case ETHERNET:
      return enterEthernet(cursor);
    case LINUX_SLL:
      return enterCooked(cursor, 16, 14);
    case LINUX_SLL2:
      return enterCooked(cursor, 20, 0);
    case NFLOG:
      return enterNflog(cursor);
    case PKTAP:
      return enterPktap(cursor);
    case NULL:
    case LOOP:
      return enterLoopback(cursor, linkType);
    default:
      cursor.isIp = RAW.includes(linkType);
      return cursor.isIp ? undefined : UNSUPPORTED_LINK;
  }
}

/** Advances past an Ethernet header and any VLAN, PPPoE, MPLS or SNAP headers after it. */
export function enterEthernet(cursor: PacketCursor): Fault | undefined {
  if (!cursor.has(14)) return TRUNCATED;
  const etherType = readUint16(cursor.data, cursor.at + 12);
  cursor.at += 14;
  return enterEtherType(cursor, etherType);
}

/** Reads a Linux cooked capture header of `size` bytes, which has its EtherType at `typeAt`. */
function enterCooked(cursor: PacketCursor, size: number, typeAt: number): Fault | undefined {
  if (!cursor.has(size)) return TRUNCATED;
  const etherType = readUint16(cursor.data, cursor.at + typeAt);
  cursor.at += size;
  return enterEtherType(cursor, etherType);
}

/** Skips the attributes of a Linux NFLOG record, up to the one that contains the packet. */
function enterNflog(cursor: PacketCursor): Fault | undefined {
  if (!cursor.has(8)) return TRUNCATED;
  const { data } = cursor;
  const isIp = IP_FAMILIES.includes(data[cursor.at]!);
  cursor.at += 4;
  // Attributes use the byte order of the capturing host. Their types are below 256.
  const isBigEndian = data[cursor.at + 2] === 0;
  const read = (at: number) => isBigEndian ? readUint16(data, at) : data[at]! | data[at + 1]! << 8;
  for (; cursor.has(4); cursor.at += Math.max(4, read(cursor.at) + 3 & ~3)) {
    if (read(cursor.at + 2) !== NFLOG_PAYLOAD) continue;
    cursor.at += 4;
    cursor.isIp = isIp;
    return undefined;
  }
  return undefined;
}

/** Reads a macOS PKTAP header. It is little-endian, and has its own size and the next link type. */
function enterPktap(cursor: PacketCursor): Fault | undefined {
  if (!cursor.has(12)) return TRUNCATED;
  const header = new DataView(cursor.data.buffer, cursor.data.byteOffset + cursor.at, 12);
  const linkType = header.getUint32(8, true);
  cursor.at += header.getUint32(0, true);
  return linkType === PKTAP ? UNSUPPORTED_LINK : enterLink(cursor, linkType);
}

/** Continues with the header that `etherType` identifies. */
export function enterEtherType(cursor: PacketCursor, etherType: number): Fault | undefined {
  let type = etherType;
  for (let tags = 0; type === VLAN || type === QINQ || type === OLD_QINQ; tags++) {
    if (tags === MAX_VLAN_TAGS) return TOO_MANY_TAGS;
    if (!cursor.has(4)) return TRUNCATED;
    type = readUint16(cursor.data, cursor.at + 2);
    cursor.at += 4;
  }
  cursor.isIp = type === IPV4 || type === IPV6;
  if (cursor.isIp) return undefined;
  if (type === PPPOE) return enterPppoe(cursor);
  if (type === MPLS) return enterMpls(cursor);
  return type <= MAX_802_3_LENGTH ? enterSnap(cursor) : undefined;
}

/** Reads the 6-byte PPPoE header and the PPP protocol number. */
function enterPppoe(cursor: PacketCursor): Fault | undefined {
  if (!cursor.has(8)) return TRUNCATED;
  const protocol = readUint16(cursor.data, cursor.at + 6);
  cursor.isIp = protocol === PPP_IPV4 || protocol === PPP_IPV6;
  cursor.at += 8;
  return undefined;
}

/** Skips the label stack. MPLS has no payload type, so IP is recognized by its version. */
function enterMpls(cursor: PacketCursor): Fault | undefined {
  for (let isLast = false; !isLast; cursor.at += 4) {
    if (!cursor.has(4)) return TRUNCATED;
    isLast = (cursor.data[cursor.at + 2]! & 1) === 1;
  }
  const version = cursor.has(1) ? cursor.data[cursor.at]! >> 4 : 0;
  cursor.isIp = version === 4 || version === 6;
  return undefined;
}

/** Reads the LLC and SNAP headers of an IEEE 802.3 frame. Other LLC frames do not carry IP. */
function enterSnap(cursor: PacketCursor): Fault | undefined {
  const { data, at } = cursor;
  if (!cursor.has(8) || readUint32(data, at) >>> 8 !== SNAP) return undefined;
  if (data[at + 3] !== 0 || readUint16(data, at + 4) !== 0) return undefined; // A vendor protocol.
  const type = readUint16(data, at + 6);
  cursor.at += 8;
  cursor.isIp = type === IPV4 || type === IPV6;
  return undefined;
}

/** Reads the address family of a BSD loopback header. */
function enterLoopback(cursor: PacketCursor, linkType: number): Fault | undefined {
  if (!cursor.has(4)) return TRUNCATED;
  let family = readUint32(cursor.data, cursor.at);
  // LINKTYPE_NULL uses the byte order of the capturing host.
  if (linkType === NULL && family > 0xffff) family = family >>> 24 | family >>> 8 & 0xff00;
  cursor.at += 4;
  cursor.isIp = IP_FAMILIES.includes(family);
  return undefined;
}

// The names of common unsupported link types, for the warning about skipped packets.

const NAMES: Readonly<Record<number, string>> = {
  6: "Token Ring",
  8: "SLIP",
  9: "PPP",
  10: "FDDI",
  50: "PPP in HDLC-like framing",
  51: "PPPoE",
  104: "Cisco HDLC",
  105: "IEEE 802.11",
  107: "Frame Relay",
  109: "OpenBSD enc",
  117: "OpenBSD pflog",
  119: "Prism, IEEE 802.11",
  127: "radiotap, IEEE 802.11",
  163: "AVS, IEEE 802.11",
  187: "Bluetooth HCI",
  189: "Linux USB",
  192: "PPI",
  195: "IEEE 802.15.4",
  197: "ERF",
  201: "Bluetooth HCI",
  220: "Linux USB",
  230: "IEEE 802.15.4",
  249: "USBPcap",
  253: "netlink",
};

const FIRST_USER = 147;
const LAST_USER = 162;

/** Formats a link type as its number and, if known, its name: `105 (IEEE 802.11)`. */
export function formatLinkType(linkType: number): string {
  const isUser = linkType >= FIRST_USER && linkType <= LAST_USER;
  const name = isUser ? `USER${linkType - FIRST_USER}` : NAMES[linkType];
  return name === undefined ? String(linkType) : `${linkType} (${name})`;
}
