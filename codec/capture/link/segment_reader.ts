// Extracts TCP segments from packets.

import { type Fault, ProblemLimiter } from "../files/problem_limiter.ts";
import { formatCount } from "../format.ts";
import { captureLimits, type CaptureOptions, type DecoderLimits } from "../options.ts";
import type { CaptureProblem, Flow, Packet, Pdu, Segment, Unreachable } from "../packet.ts";
import { createSkipCounters, type SkipCounters } from "../statistics.ts";
import { FlowTable } from "./flow_table.ts";
import { FragmentReassembler, INCOMPLETE } from "./fragments.ts";
import { enterUnreachable } from "./icmp.ts";
import { enterIp, isExtension, skipExtensions } from "./ip.ts";
import { enterLink, formatLinkType, UNSUPPORTED_LINK } from "./link_layer.ts";
import { PacketCursor, packetFault, readUint32 } from "./packet_cursor.ts";
import { EXPORTED_PDU, readExportedPdu, toPdu } from "./pdu.ts";
import { enterTunnel, findUdpTunnel, mayCarryTunnel, UDP } from "./tunnels.ts";

const TCP = 6;
const TCP_HEADER = 20;
const ACK = 16;
const MAX_IP_LAYERS = 8; // The maximum number of nested IP headers.

const TRUNCATED = packetFault("the TCP header is truncated");
const INVALID_HEADER_LENGTH = packetFault("the TCP header length is invalid");
const TOO_DEEP = packetFault(`it has more than ${MAX_IP_LAYERS} nested IP headers`);

/** A sentinel for a datagram that is still incomplete. It is never reported. */
const NEEDS_FRAGMENTS = packetFault("more fragments are expected");

const NONE: readonly never[] = [];
const NO_BYTES = /* @__PURE__ */ new Uint8Array(0);

type SegmentItem = Segment | Unreachable | Pdu | CaptureProblem;

/** The capture options that apply to this layer. */
export type SegmentOptions = Pick<CaptureOptions, "userLinkTypes"> & {
  readonly limits?: Partial<DecoderLimits>;
};

/**
 * Parses link-layer, IP and TCP headers and reassembles IP fragments. It counts packets without
 * TCP as skipped. Checksums are not verified, because offloading leaves them wrong in outgoing packets.
 */
export class SegmentReader {
  readonly #userLinkTypes: readonly number[];
  readonly #fragments: FragmentReassembler;
  readonly #faults: ProblemLimiter;
  readonly #flows: FlowTable = new FlowTable(4);
  readonly #flows6: FlowTable = new FlowTable(16);
  readonly #skipped: SkipCounters;
  readonly #unsupportedLinks = new Map<number, number>(); // Packet counts by unsupported link type.
  readonly #cursor: PacketCursor = new PacketCursor();
  /** Other UDP traffic is not reassembled, so that it cannot displace the fragments of TCP. */
  #hasFragmentedUdpTunnel = false;
  #problems: CaptureProblem[] = []; // The problems that have not been returned to the caller yet.

  constructor(options: SegmentOptions = {}, skipped: SkipCounters = createSkipCounters()) {
    this.#skipped = skipped;
    const limits = captureLimits(options.limits);
    this.#userLinkTypes = options.userLinkTypes ?? [];
    this.#fragments = new FragmentReassembler(limits);
    this.#faults = new ProblemLimiter(limits.eventsPerError);
  }

  /** Returns the packet's segment or PDU, if any, after any problems found along the way. */
  push(packet: Packet): readonly SegmentItem[] {
    const item = this.#read(packet);
    if (item === undefined) return this.#takeProblems();
    if ("noun" in item) return this.#reject(item, packet);
    return this.#problems.length > 0 ? [...this.#takeProblems(), item] : [item];
  }

  #read(packet: Packet): Segment | Unreachable | Pdu | Fault | undefined {
    const { linkType } = packet;
    if (linkType === EXPORTED_PDU) return readExportedPdu(packet, this.#flows, this.#flows6);
    if (this.#userLinkTypes.includes(linkType)) return toPdu(packet);
    this.#cursor.start(packet.data, packet.origLen);
    return enterLink(this.#cursor, linkType) ?? this.#readIp(packet);
  }

  /** Finds the TCP segment in an IP packet, entering any tunnels. */
  #readIp(packet: Packet): Segment | Unreachable | Fault | undefined {
    const cursor = this.#cursor;
    if (!cursor.isIp) return void this.#skipped.nonIpPackets++;
    for (let layers = 0; cursor.isIp; layers++) {
      if (layers === MAX_IP_LAYERS) return TOO_DEEP;
      let fault = enterIp(cursor);
      while (fault === undefined && cursor.isFragment) fault = this.#reassemble(packet);
      if (fault !== undefined) return fault === NEEDS_FRAGMENTS ? undefined : fault;
      if (cursor.protocol === TCP) return this.#readTcp(packet);
      if (!mayCarryTunnel(cursor.protocol)) return this.#readIcmp();
      fault = enterTunnel(cursor);
      if (fault !== undefined) return fault;
    }
    return void this.#skipped.nonTcpPackets++;
  }

  #readIcmp(): Unreachable | undefined {
    const cause = enterUnreachable(this.#cursor);
    if (cause === undefined) return void this.#skipped.nonTcpPackets++;
    const { data, at } = this.#cursor;
    const flow = this.#findFlow(data, at);
    return { kind: "unreachable", flow, seq: readUint32(data, at + 4), cause };
  }

  /** Adds a fragment to its datagram. Returns `undefined` if the datagram is now complete. */
  #reassemble(packet: Packet): Fault | undefined {
    const cursor = this.#cursor;
    const { protocol, addressSize } = cursor;
    if (protocol === UDP && cursor.offset === 0 && findUdpTunnel(cursor)) {
      this.#hasFragmentedUdpTunnel = true;
    }
    const isWanted = protocol === UDP
      ? this.#hasFragmentedUdpTunnel
      : protocol === TCP || mayCarryTunnel(protocol) ||
        addressSize === 16 && isExtension(protocol);
    if (!isWanted) {
      this.#skipped.nonTcpPackets++;
      return NEEDS_FRAGMENTS;
    }
    const result = this.#fragments.add(cursor, packet);
    this.#reportAbandoned();
    if (result === true) return skipExtensions(cursor);
    return result === false ? NEEDS_FRAGMENTS : result;
  }

  #readTcp(packet: Packet): Segment | Fault {
    const { data, at, end, isReassembled } = this.#cursor;
    const header = readTcpHeaderSize(this.#cursor);
    if (typeof header !== "number") return header;
    const start = at + header;
    const captured = end < data.length ? end : data.length;
    const flow = this.#findFlow(data, at);
    const seq = readUint32(data, at + 4);
    const flags = data[at + 13]!;
    const ack = (flags & ACK) > 0 ? readUint32(data, at + 8) : 0;
    const payload = captured > start ? data.subarray(start, captured) : NO_BYTES;
    const hole = end - start - payload.length;
    const { t, number } = packet;
    const fileOffset = packet.fileOffset + start;
    if (t !== undefined && !isReassembled) { // The common case avoids the cost of spreading.
      return {
        kind: "segment",
        flow,
        seq,
        ack,
        flags,
        payload,
        hole,
        t,
        packet: number,
        fileOffset,
      };
    }
    const segment = {
      kind: "segment",
      flow,
      seq,
      ack,
      flags,
      payload,
      hole,
      packet: number,
    } as const;
    return { ...segment, ...(t && { t }), ...(!isReassembled && { fileOffset }) };
  }

  #findFlow(data: Uint8Array, at: number): Flow {
    const { addresses, addressesAt, addressSize } = this.#cursor;
    const flows = addressSize === 4 ? this.#flows : this.#flows6;
    return flows.find(addresses, addressesAt, readUint32(data, at) | 0);
  }

  #reject(fault: Fault, { linkType, number, fileOffset }: Packet): readonly SegmentItem[] {
    if (fault === UNSUPPORTED_LINK) {
      this.#skipped.unsupportedLinkPackets++;
      this.#unsupportedLinks.set(linkType, (this.#unsupportedLinks.get(linkType) ?? 0) + 1);
    } else {
      this.#skipped.unreadablePackets++;
      this.#report(this.#faults.add(fault, `packet ${number}`, fileOffset));
    }
    return this.#takeProblems();
  }

  #reportAbandoned(): void {
    for (const { packet } of this.#fragments.takeAbandoned()) {
      this.#skipped.unreadablePackets++;
      this.#report(this.#faults.add(INCOMPLETE, `the datagram that starts in packet ${packet}`));
    }
  }

  #report(problem: CaptureProblem | undefined): void {
    if (problem) this.#problems.push(problem);
  }

  #takeProblems(): readonly CaptureProblem[] {
    if (this.#problems.length === 0) return NONE;
    const problems = this.#problems;
    this.#problems = [];
    return problems;
  }

  /** Returns the remaining problems at the end of the capture, including incomplete datagrams. */
  end(): readonly CaptureProblem[] {
    this.#fragments.end();
    this.#reportAbandoned();
    return [...this.#takeProblems(), ...this.#faults.end(), ...this.#summarizeSkipped()];
  }

  #summarizeSkipped(): CaptureProblem[] {
    return [...this.#unsupportedLinks].map(([linkType, count]) => {
      const text = `Skipped ${formatCount(count, "packet")} of unsupported link type ${
        formatLinkType(linkType)
      }`;
      return { kind: "problem", code: "link-type", text, count, linkType };
    });
  }
}

/** Returns the size of the TCP header. Its options may be missing because of the snap length. */
function readTcpHeaderSize({ data, at, end }: PacketCursor): number | Fault {
  if (end - at < TCP_HEADER) return INVALID_HEADER_LENGTH;
  if (data.length - at < TCP_HEADER) return TRUNCATED;
  const header = (data[at + 12]! >> 4) * 4;
  return header < TCP_HEADER || header > end - at ? INVALID_HEADER_LENGTH : header;
}
