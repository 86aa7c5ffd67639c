// Recognises dumps of whole packets, whose Kafka data follows the link, IP and TCP headers.

import { readUint16 } from "../link/packet_cursor.ts";
import { readDumpLines } from "./dump.ts";
import { FormatMismatch, type Line, Notes, type ParsedText, type TextChunk } from "./parser.ts";

const LINKTYPE_ETHERNET = 1;
const LINKTYPE_RAW = 101;

interface LinkLayout {
  /** The link type that the packets are passed on as. */
  readonly linkType: number;
  /** The offset of the IP header. */
  readonly ipOffset: number;
  /** The offset of the EtherType, if the link layer has one. */
  readonly typeOffset?: number;
  /** The number of leading bytes to remove, to get a packet of `linkType`. */
  readonly strip: number;
}

// Layouts with an EtherType come first, because a MAC address can resemble an IP header.
const LAYOUTS: readonly LinkLayout[] = [
  { linkType: LINKTYPE_ETHERNET, typeOffset: 12, ipOffset: 14, strip: 0 },
  { linkType: LINKTYPE_ETHERNET, typeOffset: 16, ipOffset: 18, strip: 0 }, // with a VLAN tag
  { linkType: LINKTYPE_RAW, typeOffset: 14, ipOffset: 16, strip: 16 }, // Linux cooked capture
  { linkType: LINKTYPE_RAW, typeOffset: 0, ipOffset: 20, strip: 20 }, // Linux cooked capture v2
  { linkType: LINKTYPE_RAW, ipOffset: 0, strip: 0 },
  { linkType: LINKTYPE_RAW, ipOffset: 4, strip: 4 }, // BSD and macOS loopback
];

const ETHERTYPE_IPV4 = 0x0800;
const ETHERTYPE_IPV6 = 0x86dd;
const IPV4_HEADER_BYTES = 20;
const IPV6_HEADER_BYTES = 40;
/** Ethernet pads short frames, and may append a checksum. */
const MAX_TRAILER_BYTES = 64;

const TCPDUMP_LINE = /^[ \t]*0x[0-9a-f]{4,8}:/i;

/** Parses the output of tcpdump with -x, -X, -xx or -XX. The summary lines are ignored. */
export function readTcpdump(lines: readonly Line[]): ParsedText {
  const notes = new Notes();
  const body = lines.filter(({ text }) => TCPDUMP_LINE.test(text));
  const { chunks } = readDumpLines(body, false, notes);
  const packets = selectPackets(
    { format: "tcpdump output", chunks, notes: notes.toArray() },
    false,
  );
  if (!packets) throw new FormatMismatch("expected IP packets", body[0]!.number);
  return packets;
}

/**
 * Keeps the chunks that are IP packets, or returns `undefined` if there are none.
 *
 * @param isStrict For text that need not contain packets at all. It requires Ethernet or raw IP,
 * and an IP length that matches the chunk.
 */
export function selectPackets(parsed: ParsedText, isStrict: boolean): ParsedText | undefined {
  const matches = ({ bytes }: TextChunk, layout: LinkLayout) => isPacket(bytes, layout, isStrict);
  const layouts = LAYOUTS.filter(({ strip }) => !isStrict || strip === 0);
  const first = layouts.find((layout) => parsed.chunks.some((chunk) => matches(chunk, layout)));
  if (first === undefined) return undefined;
  const { linkType, strip } = first;
  const variants = layouts.filter((layout) =>
    layout.linkType === linkType && layout.strip === strip
  );
  const chunks = parsed.chunks.filter((chunk) => variants.some((layout) => matches(chunk, layout)))
    .map(({ side, bytes }) => ({ side, bytes: bytes.subarray(strip) }));
  const notes = [...parsed.notes];
  const skipped = parsed.chunks.length - chunks.length;
  if (skipped > 0) notes.push(`Skipped ${skipped} non-IP packet${skipped === 1 ? "" : "s"}`);
  if (strip > 0) notes.push(`Removed a link-layer header of ${strip} bytes from each packet`);
  return { format: parsed.format, chunks, notes, linkType };
}

function isPacket(bytes: Uint8Array, layout: LinkLayout, isStrict: boolean): boolean {
  const { typeOffset, ipOffset } = layout;
  const available = bytes.length - ipOffset;
  const version = bytes[ipOffset]! >> 4;
  let length: number;
  if (version === 4 && available >= IPV4_HEADER_BYTES) {
    const headerLength = (bytes[ipOffset]! & 15) * 4;
    length = readUint16(bytes, ipOffset + 2);
    // With TCP segmentation offload, the total length is 0.
    if (headerLength < IPV4_HEADER_BYTES || length !== 0 && length < headerLength) return false;
  } else if (version === 6 && available >= IPV6_HEADER_BYTES) {
    length = IPV6_HEADER_BYTES + readUint16(bytes, ipOffset + 4);
  } else return false;
  const etherType = version === 4 ? ETHERTYPE_IPV4 : ETHERTYPE_IPV6;
  if (typeOffset !== undefined && readUint16(bytes, typeOffset) !== etherType) return false;
  return !isStrict || available >= length && available <= length + MAX_TRAILER_BYTES;
}
