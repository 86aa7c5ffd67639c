// Recognises dumps of whole packets, whose Kafka data follows the link, IP and TCP headers.

import { enterIp } from "../link/ip.ts";
import { enterLink, ETHERNET, LINUX_SLL, LINUX_SLL2, NULL, RAW } from "../link/link_layer.ts";
import { PacketCursor } from "../link/packet_cursor.ts";
import { readDumpLines } from "./dump.ts";
import { FormatMismatch, type Line, Notes, type ParsedText } from "./parser.ts";

// Link types with an EtherType come first, because a MAC address can resemble an IP header.
const LINK_TYPES: readonly number[] = [ETHERNET, LINUX_SLL, LINUX_SLL2, RAW, NULL];

/** Ethernet pads short frames, and may append a checksum. */
const MAX_TRAILER_BYTES = 64;

const TCPDUMP_LINE = /^[ \t]*0x[0-9a-f]{4,8}:/i;

/** Parses the output of tcpdump with -x, -X, -xx or -XX. The summary lines are ignored. */
export function readTcpdump(lines: readonly Line[]): ParsedText {
  const notes = new Notes();
  const body = lines.filter(({ text }) => TCPDUMP_LINE.test(text));
  const chunks = readDumpLines(body, {}, notes);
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
  for (const linkType of isStrict ? [ETHERNET, RAW] : LINK_TYPES) {
    const chunks = parsed.chunks.filter(({ bytes }) => isPacket(bytes, linkType, isStrict));
    if (chunks.length === 0) continue;
    const notes = [...parsed.notes];
    const skipped = parsed.chunks.length - chunks.length;
    if (skipped > 0) notes.push(`Skipped ${skipped} non-IP packet${skipped === 1 ? "" : "s"}`);
    return { format: parsed.format, chunks, notes, linkType };
  }
  return undefined;
}

function isPacket(bytes: Uint8Array, linkType: number, isStrict: boolean): boolean {
  const cursor = new PacketCursor();
  cursor.start(bytes, Infinity); // The IP header then determines the end.
  if (enterLink(cursor, linkType) || !cursor.isIp || enterIp(cursor)) return false;
  return !isStrict || bytes.length >= cursor.end && bytes.length <= cursor.end + MAX_TRAILER_BYTES;
}
