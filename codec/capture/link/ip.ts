// Parses IPv4 and IPv6 headers.

import { getUint16 } from "../bytes.ts";
import type { Fault } from "../files/problem_limiter.ts";
import { type PacketCursor, packetFault } from "./packet_cursor.ts";

const IPV4_HEADER = 20;
const IPV6_HEADER = 40;
const IPV6_ADDRESSES = 8;
const IPV4_ADDRESSES = 12;

// The "more fragments" flag and the fragment offset.
const IPV4_FRAGMENT_BITS = 0x3fff;
const IPV6_FRAGMENT_BITS = 0xfff9;

// IPv6 extension headers.
const HOP_BY_HOP = 0;
const ROUTING = 43;
const FRAGMENT = 44;
const AUTHENTICATION = 51;
const DESTINATION = 60;

const TRUNCATED = packetFault("the IP header is truncated");
const INVALID_VERSION = packetFault("the IP version is not 4 or 6");
const SHORT_HEADER = packetFault("the IPv4 header length is below 20 bytes");
const SHORT_PACKET = packetFault("the IPv4 total length is below the header length");
const TRUNCATED_EXTENSION = packetFault("an IPv6 extension header is truncated");

/**
 * Reads an IPv4 or IPv6 header into the cursor and advances past it.
 *
 * The packet's length field excludes link-layer padding. A length of 0 comes from TCP segmentation
 * offload, and the packet then extends to the end of the frame.
 */
export function enterIp(cursor: PacketCursor): Fault | undefined {
  cursor.isFragment = false;
  if (!cursor.has(1)) return TRUNCATED;
  const version = cursor.data[cursor.at]! >> 4;
  return version === 4 ? enterIpv4(cursor) : version === 6 ? enterIpv6(cursor) : INVALID_VERSION;
}

function enterIpv4(cursor: PacketCursor): Fault | undefined {
  const { data, at } = cursor;
  if (!cursor.has(IPV4_HEADER)) return TRUNCATED;
  const header = (data[at]! & 15) * 4;
  if (header < IPV4_HEADER) return SHORT_HEADER;
  const total = getUint16(data, at + 2);
  if (total > 0 && total < header) return SHORT_PACKET;
  cursor.isFragment = (getUint16(data, at + 6) & IPV4_FRAGMENT_BITS) !== 0;
  cursor.protocol = data[at + 9]!;
  setAddresses(cursor, at + IPV4_ADDRESSES, 4);
  if (total > 0) limitEnd(cursor, at + total);
  cursor.at = at + header;
  return undefined;
}

function enterIpv6(cursor: PacketCursor): Fault | undefined {
  const { data, at } = cursor;
  if (!cursor.has(IPV6_HEADER)) return TRUNCATED;
  const length = getUint16(data, at + 4);
  cursor.protocol = data[at + 6]!;
  setAddresses(cursor, at + IPV6_ADDRESSES, 16);
  cursor.at = at + IPV6_HEADER;
  if (length > 0) limitEnd(cursor, cursor.at + length);
  return skipExtensions(cursor);
}

function setAddresses(cursor: PacketCursor, at: number, size: number): void {
  cursor.addressesAt = at;
  cursor.addressSize = size;
}

/** A packet cannot extend past the packet or frame that contains it. */
function limitEnd(cursor: PacketCursor, end: number): void {
  if (end < cursor.end) cursor.end = end;
}

/** Skips IPv6 extension headers. Stops after the fragment header of a real fragment. */
function skipExtensions(cursor: PacketCursor): Fault | undefined {
  while (!cursor.isFragment && isExtension(cursor.protocol)) {
    if (!cursor.has(8)) return TRUNCATED_EXTENSION;
    const { data, at, protocol } = cursor;
    cursor.protocol = data[at]!;
    if (protocol === FRAGMENT) {
      cursor.isFragment = (getUint16(data, at + 2) & IPV6_FRAGMENT_BITS) !== 0;
      cursor.at += 8;
    } else if (protocol === AUTHENTICATION) cursor.at += (data[at + 1]! + 2) * 4;
    else cursor.at += (data[at + 1]! + 1) * 8;
  }
  return undefined;
}

/** Returns whether a protocol number is an IPv6 extension header. */
function isExtension(protocol: number): boolean {
  return protocol === HOP_BY_HOP || protocol === ROUTING || protocol === FRAGMENT ||
    protocol === AUTHENTICATION || protocol === DESTINATION;
}
