// Checks the invariants of a decoded capture: every byte is in exactly one event, and events are in order.

import { PacketReader } from "../../../codec/capture/files/packet_reader.ts";
import { SegmentReader } from "../../../codec/capture/link/segment_reader.ts";
import {
  type CaptureEvent,
  type CaptureOptions,
  KafkaTracker,
} from "../../../codec/capture/mod.ts";
import type { ByteRange } from "../../../codec/capture/event.ts";
import type { CaptureNote, CaptureProblem, Packet } from "../../../codec/capture/packet.ts";
import { PacketTracker } from "../../../codec/capture/packet_tracker.ts";
import { TcpTracker } from "../../../codec/capture/tcp/tcp_tracker.ts";
import { registry } from "../../../codec/protocol/catalog/mod.ts";

export type Item = Packet | CaptureNote | CaptureProblem;

export function readPackets(file: Uint8Array): Item[] {
  const reader = new PacketReader();
  reader.push(file);
  reader.end();
  const items: Item[] = [];
  for (let item; (item = reader.next()) !== undefined;) items.push(item);
  return items;
}

/** Decodes packets without opening their record batches. */
export function decodePackets(
  items: readonly Item[],
  options: CaptureOptions = {},
): CaptureEvent[] {
  const tracker = new KafkaTracker(registry, options);
  const packets = new PacketTracker(tracker, options);
  return [...items.flatMap((item) => packets.push(item)), ...packets.end()];
}

/** Returns the captured payload bytes of each connection, excluding retransmissions. */
function countCapturedBytes(items: readonly Item[]): Map<number, number> {
  const bytes = new Map<number, number>();
  const segments = new SegmentReader();
  const tcp = new TcpTracker();
  const chunks = items.flatMap((item) => item.kind === "packet" ? segments.push(item) ?? [] : [])
    .flatMap((part) => part.kind === "segment" ? tcp.push(part) : []);
  for (const chunk of [...chunks, ...tcp.end()]) {
    if (chunk.kind !== "bytes") continue;
    const { connection: { number }, bytes: { length } } = chunk;
    bytes.set(number, (bytes.get(number) ?? 0) + length);
  }
  return bytes;
}

/** Returns the captured bytes that the events of each connection account for. */
export function countEventBytes(events: readonly CaptureEvent[]): Map<number, number> {
  const bytes = new Map<number, number>();
  for (const event of events) {
    const n = countBytes(event);
    if (n === 0 || !("connection" in event) || event.connection === undefined) continue;
    bytes.set(event.connection, (bytes.get(event.connection) ?? 0) + n);
  }
  return bytes;
}

function countBytes(event: CaptureEvent): number {
  const range = findOwnRange(event);
  if (range) return range.length - range.missing;
  return event.kind === "warning" && "bytes" in event ? event.bytes! : 0;
}

/** Returns an event's range, unless it is part of an enclosing Envelope's range. */
function findOwnRange(event: CaptureEvent): ByteRange | undefined {
  switch (event.kind) {
    case "message":
    case "undecodable":
      return event.enclosedBy === undefined ? event.range : undefined;
    case "sasl":
    case "gap":
    case "connection":
      return event.range;
    default:
      return undefined;
  }
}

/** Lists the Kafka connections whose events do not add up to their captured bytes. */
export function findUnaccountedBytes(
  items: readonly Item[],
  events: readonly CaptureEvent[],
): string[] {
  const captured = countCapturedBytes(items);
  const reported = countEventBytes(events);
  const notKafka = new Set(
    events.flatMap((event) =>
      event.kind === "connection" && ["not-kafka", "tls"].includes(event.state)
        ? [event.connection]
        : []
    ),
  );
  return [...new Set([...captured.keys(), ...reported.keys()])].flatMap((connection) => {
    const expected = notKafka.has(connection) ? 0 : captured.get(connection) ?? 0;
    const actual = reported.get(connection) ?? 0;
    return expected === actual ? [] : [`connection ${connection}: ${actual} of ${expected} bytes`];
  });
}

/** Lists the events whose ID does not increase, or whose range overlaps the previous one. */
export function findOrderViolations(events: readonly CaptureEvent[]): string[] {
  const ends = new Map<string, number>();
  const problems: string[] = [];
  for (const [i, event] of events.entries()) {
    if (i > 0 && event.id <= events[i - 1]!.id) problems.push(`event ${event.id}: id`);
    const range = findOwnRange(event);
    if (!range || !("connection" in event)) continue;
    const direction = "direction" in event ? event.direction : "request"; // Only a preamble has no direction.
    const stream = `${event.connection} ${direction}`;
    if (range.stream < (ends.get(stream) ?? 0)) {
      problems.push(`event ${event.id}: stream ${stream}`);
    }
    ends.set(stream, range.stream + range.length);
  }
  return problems;
}
