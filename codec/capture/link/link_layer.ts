// Parses link-layer headers: https://www.tcpdump.org/linktypes.html

import { getUint16, getUint32 } from "../bytes.ts";
import type { Fault } from "../files/problem_limiter.ts";
import { type PacketCursor, packetFault } from "./packet_cursor.ts";

export const NULL = 0;
export const ETHERNET = 1;
export const RAW = 101;
const LOOP = 108;
export const LINUX_SLL = 113;
const NFLOG = 239;
const PKTAP = 258;
export const LINUX_SLL2 = 276;
const RAW_TYPES: readonly number[] = [RAW, 12, 14, 228, 229]; // Older files use 12 and 14.

const IPV4 = 0x0800;
const IPV6 = 0x86dd;
const VLAN = 0x8100;
const QINQ = 0x88a8;
const OLD_QINQ = 0x9100;
const MAX_VLAN_TAGS = 4;

/** AF_INET, then AF_INET6 on Linux, OpenBSD, FreeBSD and macOS. */
const IP_FAMILIES: readonly number[] = [2, 10, 24, 28, 30];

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
      return enterTyped(cursor, 16, 14);
    case LINUX_SLL2:
      return enterTyped(cursor, 20, 0);
    case NFLOG:
      return enterNflog(cursor);
    case PKTAP:
      return enterPktap(cursor);
    case NULL:
    case LOOP:
      return enterLoopback(cursor, linkType);
    default:
      cursor.isIp = RAW_TYPES.includes(linkType);
      return cursor.isIp ? undefined : UNSUPPORTED_LINK;
  }
}

/** Advances past an Ethernet header and any VLAN tags after it. */
export function enterEthernet(cursor: PacketCursor): Fault | undefined {
  return enterTyped(cursor, 14, 12);
}

/** Advances past a header of `size` bytes that has an EtherType at `typeAt`. */
function enterTyped(cursor: PacketCursor, size: number, typeAt: number): Fault | undefined {
  if (!cursor.has(size)) return TRUNCATED;
  const etherType = getUint16(cursor.data, cursor.at + typeAt);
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
  const read = (at: number) => isBigEndian ? getUint16(data, at) : data[at]! | data[at + 1]! << 8;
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
    type = getUint16(cursor.data, cursor.at + 2);
    cursor.at += 4;
  }
  cursor.isIp = type === IPV4 || type === IPV6;
  return undefined;
}

/** Reads the address family of a BSD loopback header. */
function enterLoopback(cursor: PacketCursor, linkType: number): Fault | undefined {
  if (!cursor.has(4)) return TRUNCATED;
  let family = getUint32(cursor.data, cursor.at);
  // LINKTYPE_NULL uses the byte order of the capturing host.
  if (linkType === NULL && family > 0xffff) family = family >>> 24 | family >>> 8 & 0xff00;
  cursor.at += 4;
  cursor.isIp = IP_FAMILIES.includes(family);
  return undefined;
}
