// Builds synthetic Ethernet packets with IPv4 (RFC 791) or IPv6 (RFC 8200) and TCP (RFC 9293).

import { normalizeIpv6, toIpv6Bytes } from "../../platform/hosts.ts";
import { concatBytes } from "../../protocol/records/concat_bytes.ts";

/** One end of a synthetic TCP connection. */
export interface TcpPeer {
  /** The IP address, 4 or 16 bytes. */
  readonly address: Uint8Array;
  readonly port: number;
  /** The sequence number of the next byte that this peer sends. */
  sequence: number;
}

/** The TCP header flags that synthetic packets use. */
export const TcpFlag = { FIN: 1, SYN: 2, RST: 4, PSH: 8, ACK: 16 } as const;

const TCP_HEADER_BYTES = 20;
const PROTOCOL_TCP = 6;
const HOP_LIMIT = 64;

/**
 * Returns an Ethernet frame with one TCP segment and valid checksums.
 *
 * @param id The identification field of the IPv4 header.
 */
export function buildPacket(
  sender: TcpPeer,
  receiver: TcpPeer,
  flags: number,
  payload: Uint8Array,
  id: number,
): Uint8Array {
  const isIpv4 = sender.address.length === 4 && receiver.address.length === 4;
  const addresses = concatBytes(
    [sender, receiver].map(({ address }) => isIpv4 ? address : toIpv6(address)),
  );

  const segment = new Uint8Array(TCP_HEADER_BYTES + payload.length);
  const tcp = new DataView(segment.buffer);
  tcp.setUint16(0, sender.port);
  tcp.setUint16(2, receiver.port);
  tcp.setUint32(4, sender.sequence);
  tcp.setUint32(8, flags & TcpFlag.ACK ? receiver.sequence : 0);
  tcp.setUint8(12, TCP_HEADER_BYTES / 4 << 4);
  tcp.setUint8(13, flags);
  tcp.setUint16(14, 65_535); // Window size.
  segment.set(payload, TCP_HEADER_BYTES);
  const pseudoHeader = Uint8Array.of(0, PROTOCOL_TCP, segment.length >> 8, segment.length & 0xff);
  tcp.setUint16(16, computeChecksum(concatBytes([addresses, pseudoHeader, segment])));

  const ipHeader = new Uint8Array(isIpv4 ? 20 : 40);
  const ip = new DataView(ipHeader.buffer);
  ipHeader.set(addresses, ipHeader.length - addresses.length);
  if (isIpv4) {
    ip.setUint8(0, 0x45); // Version 4, with a header of five 32-bit words.
    ip.setUint16(2, ipHeader.length + segment.length);
    ip.setUint16(4, id);
    ip.setUint16(6, 0x4000); // Don't fragment.
    ip.setUint8(8, HOP_LIMIT);
    ip.setUint8(9, PROTOCOL_TCP);
    ip.setUint16(10, computeChecksum(ipHeader));
  } else {
    ip.setUint8(0, 0x60); // Version 6.
    ip.setUint16(4, segment.length);
    ip.setUint8(6, PROTOCOL_TCP);
    ip.setUint8(7, HOP_LIMIT);
  }

  // The peers get the locally administered MAC addresses 02:00:00:00:00:01 and 02:00:00:00:00:02.
  const [source, destination] = sender.port < receiver.port ? [2, 1] : [1, 2];
  const etherType = isIpv4 ? [0x08, 0x00] : [0x86, 0xdd];
  const ethernet = Uint8Array.of(2, 0, 0, 0, 0, destination, 2, 0, 0, 0, 0, source, ...etherType);
  return concatBytes([ethernet, ipHeader, segment]);
}

/** Returns the Internet checksum (RFC 1071). */
function computeChecksum(bytes: Uint8Array): number {
  let sum = 0;
  for (let i = 0; i < bytes.length; i += 2) sum += bytes[i]! << 8 | (bytes[i + 1] ?? 0);
  while (sum > 0xffff) sum = Math.floor(sum / 65_536) + sum % 65_536;
  return ~sum & 0xffff;
}

/** Converts an IPv4 address to an IPv4-mapped IPv6 address (RFC 4291). */
function toIpv6(address: Uint8Array): Uint8Array {
  return address.length === 16
    ? address
    : concatBytes([new Uint8Array(12).fill(0xff, 10), address]);
}

/** Returns the 4 or 16 bytes of a valid IP address. */
export function parseIpAddress(text: string): Uint8Array {
  if (!text.includes(":")) return Uint8Array.from(text.split("."), Number);
  return Uint8Array.from(toIpv6Bytes(normalizeIpv6(text)!));
}
