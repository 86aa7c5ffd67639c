// Connects the link, TCP and Kafka layers to turn packets into events.

import type { CaptureEvent } from "./event.ts";
import type { PacketItem } from "./files/packet_parser.ts";
import type { KafkaTracker } from "./kafka/kafka_tracker.ts";
import { SegmentReader } from "./link/segment_reader.ts";
import { captureLimits, type CaptureOptions } from "./options.ts";
import type { CaptureProblem, CaptureTime, Pdu, Segment, Unreachable } from "./packet.ts";
import { recordTime, type StatisticsCounters } from "./statistics.ts";
import { TcpTracker } from "./tcp/tcp_tracker.ts";

/** Exported PDUs have no TCP stream number, so their connections are numbered from here. */
const FIRST_PDU_CONNECTION = 1_000_000;

export class PacketTracker {
  readonly #kafka: KafkaTracker;
  readonly #statistics: StatisticsCounters;
  readonly #segments: SegmentReader;
  readonly #tcp: TcpTracker;
  readonly #maxConnections: number;
  /** Connection numbers by the flow key of side 0, least recently used first. */
  readonly #pduConnections = new Map<string, number>();
  #nextPduConnection = FIRST_PDU_CONNECTION;

  constructor(kafka: KafkaTracker, options: CaptureOptions) {
    this.#kafka = kafka;
    this.#segments = new SegmentReader(options, kafka.counters.skipped);
    this.#tcp = new TcpTracker(options, kafka.counters.skipped);
    this.#statistics = kafka.counters;
    this.#maxConnections = captureLimits(options.limits).connections;
  }

  /** Adds the next item of a capture file, and returns the events that have become ready. */
  push(item: PacketItem): readonly CaptureEvent[] {
    if (item.kind === "problem") return this.#dispatch(item);
    if (item.kind === "note") {
      if (item.note === "tls-keys") return this.#kafka.addKeyLog(item.keyLog);
      this.#statistics.lostPackets += item.count;
      return [];
    }
    const statistics = this.#statistics;
    statistics.packets++;
    statistics.bytes += item.data.length;
    statistics.lostPackets += item.lost ?? 0;
    if (item.t) recordTime(statistics, item.t);
    const parts = this.#segments.push(item);
    // Nearly every packet has exactly one part, so avoid the cost of flatMap().
    if (parts.length === 1) return this.#dispatch(parts[0]!, item.t);
    return parts.flatMap((part) => this.#dispatch(part, item.t));
  }

  /** Ends the capture, and yields the remaining events as each connection is closed. */
  *end(): Generator<CaptureEvent> {
    for (const problem of this.#segments.end()) yield* this.#dispatch(problem);
    for (const chunk of this.#tcp.end(this.#statistics.end)) yield* this.#kafka.pushTcp(chunk);
    yield* this.#kafka.end();
  }

  #dispatch(
    part: Segment | Unreachable | Pdu | CaptureProblem,
    t?: CaptureTime,
  ): readonly CaptureEvent[] {
    if (part.kind === "pdu") return this.#pushPdu(part);
    if (part.kind === "problem") {
      const { kind: _, ...warning } = part;
      return this.#kafka.warn(warning);
    }
    const chunks = part.kind === "segment"
      ? this.#tcp.push(part)
      : this.#tcp.pushUnreachable(part, t);
    if (chunks.length === 0) return this.#kafka.advance(t);
    if (chunks.length === 1) return this.#kafka.pushTcp(chunks[0]!);
    return chunks.flatMap((chunk) => this.#kafka.pushTcp(chunk));
  }

  #pushPdu({ flow, payload, hole, t, packet, fileOffset }: Pdu): readonly CaptureEvent[] {
    const connections = this.#pduConnections;
    const reverseKey = flow?.key.split(" > ").reverse().join(" > ") ?? "";
    const side = flow && connections.has(reverseKey) ? 1 : 0;
    const key = side === 1 ? reverseKey : flow?.key ?? "";
    const results: (readonly CaptureEvent[])[] = [];
    let connection = connections.get(key);
    if (connection === undefined) {
      for (const [oldestKey, oldest] of connections) {
        if (connections.size < this.#maxConnections) break;
        connections.delete(oldestKey);
        results.push(this.#kafka.close(oldest, t, "evicted"));
      }
      connection = this.#nextPduConnection++;
      results.push(this.#kafka.openUnknown(connection, t, [flow?.source, flow?.destination]));
    }
    connections.delete(key);
    connections.set(key, connection);
    results.push(this.#kafka.push(connection, side, t, payload, { packet, fileOffset }));
    if (hole > 0) results.push(this.#kafka.hole(connection, side, t, hole, "snaplen"));
    return results.flat();
  }
}
