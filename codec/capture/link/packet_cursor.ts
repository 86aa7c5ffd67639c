// The parser state that the link-layer, IP and tunnel parsers share.

import type { Fault } from "../files/problem_limiter.ts";

const EMPTY = /* @__PURE__ */ new Uint8Array(0);

/** A position in a packet, and the fields parsed so far. One instance is reused for all packets. */
export class PacketCursor {
  /** The captured bytes of the packet. */
  data: Uint8Array = EMPTY;
  /** The position of the next header. */
  at: number = 0;
  /**
   * The end of the packet on the wire. It is past the end of `data` if the packet was truncated.
   */
  end: number = 0;
  /** Whether the previous header indicates that an IP packet follows. */
  isIp: boolean = false;
  /** The IP protocol number, such as 6 for TCP. */
  protocol: number = 0;
  /** 4 for IPv4, or 16 for IPv6. */
  addressSize: number = 0;
  /** The position of the source address, which the destination address follows. */
  addressesAt: number = 0;
  /** Whether the packet is an IP fragment. */
  isFragment: boolean = false;

  /** Resets the cursor to the start of a packet. */
  start(data: Uint8Array, origLen: number): void {
    this.data = data;
    this.at = 0;
    this.end = origLen;
    this.isIp = false;
    this.isFragment = false;
  }

  /** Returns whether `n` captured bytes are left. */
  has(n: number): boolean {
    return this.data.length - this.at >= n;
  }
}

/** Returns a fault for a malformed packet header. */
export function packetFault(reason: string): Fault {
  return { code: "bad-packet", noun: "packet", reason };
}
