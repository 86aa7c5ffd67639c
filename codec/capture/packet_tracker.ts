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
  /** By index, the clock of each merged file, and the number of its first packet. */
  readonly #files: { clock: number; readonly first: number }[] = [];
  /** The number of the last packet of each clock whose file has ended, and has no successor. */
  readonly #ends = new Map<number, number>();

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
      if (item.note === "lost") this.#statistics.lostPackets += item.count;
      else this.#ends.set(this.#files[item.file]?.clock ?? item.file, this.#statistics.packets);
      return [];
    }
    const statistics = this.#statistics;
    statistics.packets++;
    statistics.bytes += item.data.length;
    statistics.lostPackets += item.lost ?? 0;
    const unreadable = statistics.skipped.unreadablePackets;
    const part = this.#segments.push(item);
    const t = item.t && item.file !== undefined ? this.#addClock(item.t, item.file, part) : item.t;
    // In a damaged file, a packet's time is no better than its bytes, and brokers would seem silent.
    if (t && statistics.skipped.unreadablePackets === unreadable) recordTime(statistics, t);
    if (part === undefined) return [];
    return this.#dispatch(part.kind === "segment" && t !== item.t ? { ...part, t } : part, t);
  }

  /** Ends the capture, and yields the remaining events as each connection is closed. */
  *end(): Generator<CaptureEvent> {
    for (const problem of this.#segments.end()) yield* this.#dispatch(problem);
    // The last packets may not be TCP, and still show for how long the connections have waited.
    yield* this.#kafka.advance(this.#statistics.end);
    for (const chunk of this.#tcp.end(this.#statistics.end)) yield* this.#kafka.pushTcp(chunk);
    yield* this.#kafka.end();
  }

  /**
   * Marks a timestamp with the clock of its file. Files may come from different hosts, unless one
   * continues a connection where another has ended, as those that tcpdump rotates do.
   */
  #addClock(t: CaptureTime, index: number, part: ReturnType<SegmentReader["push"]>): CaptureTime {
    const file = this.#files[index] ??= { clock: index, first: this.#statistics.packets };
    const last = part?.kind === "segment" && file.clock === index && this.#tcp.findLastTime(part);
    if (last && this.#ends.get(last.clock ?? 0)! < file.first) {
      file.clock = last.clock ?? 0;
      this.#ends.delete(file.clock);
    }
    return file.clock === 0 ? t : { ...t, clock: file.clock };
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
