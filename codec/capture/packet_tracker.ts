// Connects the link, TCP and Kafka layers to turn packets into events.

import type { CaptureEvent } from "./event.ts";
import type { PacketItem } from "./files/packet_parser.ts";
import type { KafkaTracker } from "./kafka/kafka_tracker.ts";
import { SegmentReader } from "./link/segment_reader.ts";
import type { CaptureOptions } from "./options.ts";
import type { CaptureProblem, CaptureTime, Segment, Unreachable } from "./packet.ts";
import { recordTime, type StatisticsCounters } from "./statistics.ts";
import { TcpTracker } from "./tcp/tcp_tracker.ts";

export class PacketTracker {
  readonly #kafka: KafkaTracker;
  readonly #statistics: StatisticsCounters;
  readonly #segments: SegmentReader;
  readonly #tcp: TcpTracker;

  constructor(kafka: KafkaTracker, options: CaptureOptions) {
    this.#kafka = kafka;
    this.#segments = new SegmentReader(options, kafka.counters.skipped);
    this.#tcp = new TcpTracker(options, kafka.counters.skipped);
    this.#statistics = kafka.counters;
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
    const part = this.#segments.push(item);
    return part ? this.#dispatch(part, item.t) : [];
  }

  /** Ends the capture, and yields the remaining events as each connection is closed. */
  *end(): Generator<CaptureEvent> {
    for (const problem of this.#segments.end()) yield* this.#dispatch(problem);
    // The last packets may not be TCP, and still show for how long the connections have waited.
    yield* this.#kafka.advance(this.#statistics.end);
    for (const chunk of this.#tcp.end(this.#statistics.end)) yield* this.#kafka.pushTcp(chunk);
    yield* this.#kafka.end();
  }

  #dispatch(
    part: Segment | Unreachable | CaptureProblem,
    t?: CaptureTime,
  ): readonly CaptureEvent[] {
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
}
