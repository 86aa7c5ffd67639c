// Extracts TCP segments from packets.

import { getUint32 } from "../bytes.ts";
import { type Fault, ProblemLimiter } from "../files/problem_limiter.ts";
import { formatCount } from "../format.ts";
import { captureLimits, type LimitOverrides } from "../options.ts";
import type { CaptureProblem, Packet, Segment, Unreachable } from "../packet.ts";
import { createSkipCounters, type SkipCounters } from "../statistics.ts";
import { ACK } from "../tcp/sequence.ts";
import { FlowTable } from "./flow_table.ts";
import { enterUnreachable } from "./icmp.ts";
import { enterIp } from "./ip.ts";
import { enterLink, UNSUPPORTED_LINK } from "./link_layer.ts";
import { PacketCursor, packetFault } from "./packet_cursor.ts";
import { enterTunnel, findUdpTunnel, mayCarryTunnel, UDP } from "./tunnels.ts";

const TCP = 6;
const TCP_HEADER = 20;
const MAX_IP_LAYERS = 8; // The maximum number of nested IP headers.

const TRUNCATED = packetFault("the TCP header is truncated");
const INVALID_HEADER_LENGTH = packetFault("the TCP header length is invalid");
const TOO_DEEP = packetFault(`it has more than ${MAX_IP_LAYERS} nested IP headers`);

const FRAGMENT = packetFault("it is an IP fragment, and those are not reassembled");
const NO_BYTES = /* @__PURE__ */ new Uint8Array(0);

type SegmentItem = Segment | Unreachable | CaptureProblem;

/** The capture options that apply to this layer. */
export interface SegmentOptions {
  readonly limits?: LimitOverrides | undefined;
}

/**
 * Parses link-layer, IP and TCP headers. It counts packets without TCP as skipped. Checksums are
 * not verified, because offloading leaves them wrong in outgoing packets.
 */
export class SegmentReader {
  readonly #faults: ProblemLimiter;
  readonly #flows = new FlowTable();
  readonly #skipped: SkipCounters;
  readonly #unsupportedLinks = new Map<number, number>(); // Packet counts by unsupported link type.
  readonly #cursor: PacketCursor = new PacketCursor();

  constructor(options: SegmentOptions = {}, skipped: SkipCounters = createSkipCounters()) {
    this.#skipped = skipped;
    this.#faults = new ProblemLimiter(captureLimits(options.limits).eventsPerError);
  }

  /** Returns the packet's segment, if any, or the problem with it. */
  push(packet: Packet): SegmentItem | undefined {
    this.#cursor.start(packet.data, packet.origLen);
    const item = enterLink(this.#cursor, packet.linkType) ?? this.#readIp(packet);
    return item && "noun" in item ? this.#reject(item, packet) : item;
  }

  /** Finds the TCP segment in an IP packet, entering any tunnels. */
  #readIp(packet: Packet): Segment | Unreachable | Fault | undefined {
    const cursor = this.#cursor;
    if (!cursor.isIp) {
      this.#skipped.nonIpPackets++;
      return undefined;
    }
    for (let layers = 0; cursor.isIp; layers++) {
      if (layers === MAX_IP_LAYERS) return TOO_DEEP;
      let fault = enterIp(cursor);
      if (fault !== undefined) return fault;
      if (cursor.isFragment) return this.#skipFragment();
      if (cursor.protocol === TCP) return this.#readTcp(packet);
      if (!mayCarryTunnel(cursor.protocol)) return this.#readIcmp();
      fault = enterTunnel(cursor);
      if (fault !== undefined) return fault;
    }
    this.#skipped.nonTcpPackets++;
    return undefined;
  }

  /** Skips an IP fragment. TCP avoids fragmentation, but if it happens, the stream gets a gap. */
  #skipFragment(): Fault | undefined {
    const { protocol } = this.#cursor;
    const mayHaveTcp = protocol === UDP
      ? findUdpTunnel(this.#cursor)
      : protocol === TCP || mayCarryTunnel(protocol);
    this.#skipped[mayHaveTcp ? "ipFragments" : "nonTcpPackets"]++;
    return mayHaveTcp ? FRAGMENT : undefined;
  }

  #readIcmp(): Unreachable | undefined {
    const cause = enterUnreachable(this.#cursor);
    if (cause === undefined) {
      this.#skipped.nonTcpPackets++;
      return undefined;
    }
    const { data, at } = this.#cursor;
    const flow = this.#flows.find(this.#cursor);
    return { kind: "unreachable", flow, seq: getUint32(data, at + 4), cause };
  }

  #readTcp(packet: Packet): Segment | Fault {
    const { data, at, end } = this.#cursor;
    const header = readTcpHeaderSize(this.#cursor);
    if (typeof header !== "number") return header;
    const start = at + header;
    const captured = end < data.length ? end : data.length;
    const flow = this.#flows.find(this.#cursor);
    const seq = getUint32(data, at + 4);
    const flags = data[at + 13]!;
    const ack = (flags & ACK) > 0 ? getUint32(data, at + 8) : 0;
    const window = data[at + 14]! << 8 | data[at + 15]!;
    const payload = captured > start ? data.subarray(start, captured) : NO_BYTES;
    const hole = end - start - payload.length;
    const { t, number } = packet;
    const fileOffset = packet.fileOffset + start;
    const kind = "segment";
    return { kind, flow, seq, ack, flags, window, payload, hole, t, packet: number, fileOffset };
  }

  #reject(fault: Fault, { linkType, number, fileOffset }: Packet): CaptureProblem | undefined {
    if (fault === UNSUPPORTED_LINK) {
      this.#skipped.unsupportedLinkPackets++;
      this.#unsupportedLinks.set(linkType, (this.#unsupportedLinks.get(linkType) ?? 0) + 1);
      return undefined;
    }
    this.#skipped.unreadablePackets++;
    return this.#faults.add(fault, `packet ${number}`, fileOffset);
  }

  /** Returns the remaining problems at the end of the capture. */
  end(): readonly CaptureProblem[] {
    const problems = this.#faults.end();
    for (const [linkType, count] of this.#unsupportedLinks) {
      const text = `Skipped ${formatCount(count, "packet")} of unsupported link type ${linkType}`;
      problems.push({ kind: "problem", code: "link-type", text, count, linkType });
    }
    return problems;
  }
}

/** Returns the size of the TCP header. Its options may be missing because of the snap length. */
function readTcpHeaderSize({ data, at, end }: PacketCursor): number | Fault {
  if (end - at < TCP_HEADER) return INVALID_HEADER_LENGTH;
  if (data.length - at < TCP_HEADER) return TRUNCATED;
  const header = (data[at + 12]! >> 4) * 4;
  return header < TCP_HEADER || header > end - at ? INVALID_HEADER_LENGTH : header;
}
