// Helpers that run PacketReader and SegmentReader over whole files.

import type { PacketItem } from "../../../codec/capture/files/packet_parser.ts";
import { PacketReader } from "../../../codec/capture/files/packet_reader.ts";
import { type SegmentOptions, SegmentReader } from "../../../codec/capture/link/segment_reader.ts";
import type { DecoderLimits } from "../../../codec/capture/options.ts";
import type { CaptureProblem, Packet, Segment } from "../../../codec/capture/packet.ts";
import { type Captured, pcapFile, type PcapOptions } from "../../support/capture_writer.ts";
import { toHex } from "../../support/hex.ts";

/** Returns all items of a file that is pushed in chunks ending at `cuts`. */
export function readItems(
  file: Uint8Array,
  { cuts = [], limits = {} }: { cuts?: readonly number[]; limits?: Partial<DecoderLimits> } = {},
): PacketItem[] {
  const reader = new PacketReader({ limits });
  const items: PacketItem[] = [];
  const drain = () => {
    for (let item = reader.next(); item; item = reader.next()) items.push(item);
  };
  let from = 0;
  for (const to of [...cuts, file.length]) {
    reader.push(file.subarray(from, to));
    drain();
    from = to;
  }
  reader.end();
  drain();
  return items;
}

export function selectPackets(items: readonly PacketItem[]): Packet[] {
  return items.filter((item) => item.kind === "packet");
}

/** Returns the problems, formatted by {@linkcode formatProblem}. */
export function formatProblems(items: readonly (PacketItem | Segment)[]): string[] {
  return items.filter((item) => item.kind === "problem").map(formatProblem);
}

/** Formats a problem as "code@offset ×count: text". */
export function formatProblem({ code, text, fileOffset, count }: CaptureProblem): string {
  return `${code}${fileOffset === undefined ? "" : `@${fileOffset}`} ×${count}: ${text}`;
}

/** Converts items to JSON strings for comparison. */
export function toJsonLines(items: readonly (PacketItem | Segment)[]): string[] {
  return items.map((item) =>
    JSON.stringify(item, (_, value) => value instanceof Uint8Array ? toHex(value) : value)
  );
}

/** Returns the output of SegmentReader for a file. */
export function readSegmentItems(
  file: Uint8Array,
  options: SegmentOptions = {},
): (Segment | CaptureProblem)[] {
  const reader = new SegmentReader(options);
  const items: (Segment | CaptureProblem)[] = [];
  for (const packet of selectPackets(readItems(file))) {
    const item = reader.push(packet);
    if (item && item.kind !== "unreachable") items.push(item);
  }
  return [...items, ...reader.end()];
}

/** Returns the output of SegmentReader for packets of one link type. */
export function segmentItems(
  packets: readonly Captured[],
  options: SegmentOptions & PcapOptions = {},
): (Segment | CaptureProblem)[] {
  return readSegmentItems(pcapFile(packets, options), options);
}

export function selectSegments(items: readonly (Segment | CaptureProblem)[]): Segment[] {
  return items.filter((item) => item.kind === "segment");
}

/** Formats a segment as "flow seq flags payload+hole". */
export function formatSegment({ flow, seq, flags, payload, hole }: Segment): string {
  return `${flow.key} ${seq} ${flags} ${toHex(payload)}${hole > 0 ? `+${hole}` : ""}`;
}

/** Yields every way to split `n` bytes once or twice, and then into single bytes. */
export function* enumerateSplits(n: number, step = 1): Generator<number[]> {
  for (let a = 0; a <= n; a += step) yield [a];
  for (let a = 0; a <= n; a += step) for (let b = a; b <= n; b += step) yield [a, b];
  yield Array.from({ length: n }, (_, i) => i + 1);
}
