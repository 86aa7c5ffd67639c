// Parses "destination unreachable" errors of ICMP (RFC 792) and ICMPv6 (RFC 4443).

import type { Unreachable } from "../packet.ts";
import { enterIp } from "./ip.ts";
import type { PacketCursor } from "./packet_cursor.ts";

const ICMP = 1;
const TCP = 6;
const ICMPV6 = 58;
const ICMP_HEADER = 8;
/** An error quotes at least the ports and the sequence number of the segment. */
const QUOTED_TCP_BYTES = 8;

type Causes = Readonly<Record<number, Unreachable["cause"]>>;

/** By protocol: the message type and its codes. "Fragmentation needed" is not a failure. */
const UNREACHABLE: Readonly<Record<number, readonly [type: number, causes: Causes]>> = {
  [ICMP]: [3, {
    0: "network",
    1: "host",
    2: "port",
    3: "port",
    6: "network",
    7: "host",
    9: "prohibited",
    10: "prohibited",
    13: "prohibited",
  }],
  [ICMPV6]: [1, {
    0: "network",
    1: "prohibited",
    3: "host",
    4: "port",
    5: "prohibited",
    6: "prohibited",
  }],
};

/**
 * If the cursor is at an error that quotes a TCP segment, advances it to that segment and returns
 * the cause.
 */
export function enterUnreachable(cursor: PacketCursor): Unreachable["cause"] | undefined {
  const message = UNREACHABLE[cursor.protocol];
  if (!message || !cursor.has(ICMP_HEADER) || cursor.data[cursor.at] !== message[0]) return;
  const cause = message[1][cursor.data[cursor.at + 1]!];
  cursor.at += ICMP_HEADER;
  const isTcp = enterIp(cursor) === undefined && cursor.protocol === TCP && !cursor.isFragment;
  return isTcp && cursor.has(QUOTED_TCP_BYTES) ? cause : undefined;
}
