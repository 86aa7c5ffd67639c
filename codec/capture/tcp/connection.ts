// Tracks one TCP connection: which segments belong to it, and when it closes.

import type {
  CaptureTime,
  CloseCause,
  FailedAttempt,
  Flow,
  Mutable,
  Segment,
  Side,
  TcpConnection,
  Unreachable,
} from "../packet.ts";
import { elapsedMs } from "../time.ts";
import { Attempt } from "./attempt.ts";
import type { LruNode } from "./lru_list.ts";
import { ACK, FIN, RST, SYN } from "./sequence.ts";
import { StallTimer } from "./stall_timer.ts";
import {
  getFirstDataSeq,
  isJustAfter,
  type ReassemblyContext,
  type StreamOwner,
  TcpStream,
} from "./stream.ts";

/**
 * An open connection, or a closed one that is remembered so that its late packets are recognised.
 */
export class TcpConnectionState implements LruNode<TcpConnectionState>, StreamOwner {
  older: TcpConnectionState | undefined;
  newer: TcpConnectionState | undefined;
  /** The description that is attached to every chunk. */
  readonly info: Mutable<TcpConnection>;
  readonly streams: readonly [TcpStream<TcpConnectionState>, TcpStream<TcpConnectionState>];
  /** The number of packets seen. */
  packets: number = 0;
  /** The capture time of the last packet. */
  last: CaptureTime | undefined;
  /** The time of its last copy from another host's capture. */
  lastCopy: CaptureTime | undefined;
  /** Whether the `close` chunk has been emitted. */
  isClosed: boolean = false;
  /** Present until anything but a SYN from side 0 is seen. */
  attempt: Attempt | undefined;
  readonly #context: ReassemblyContext;
  readonly #onClose: (connection: TcpConnectionState) => void;
  /** Indexed by side. */
  readonly #timers: readonly StallTimer[];
  /** The first FIN or RST. */
  #firstClose: { how: "fin" | "reset"; by: Side; t: CaptureTime | undefined } | undefined;
  readonly #hasSyn = [false, false];
  #hasReportedDrop = false;

  constructor(
    context: ReassemblyContext,
    number: number,
    { source, destination, key }: Flow,
    onClose: (connection: TcpConnectionState) => void,
  ) {
    this.#onClose = onClose;
    this.#context = context;
    this.last = context.now;
    this.info = { number, ends: [source, destination], hasSyn: this.#hasSyn };
    const reverse = key.split(" > ").reverse().join(" > ");
    this.streams = [new TcpStream(context, this, 0, key), new TcpStream(context, this, 1, reverse)];
    this.#timers = this.streams.map((stream) => new StallTimer(context, stream));
  }

  /** Returns whether the last packet was more than `ms` milliseconds ago. */
  isIdle(now: CaptureTime, ms: number): boolean {
    this.last ??= now; // Packets without a timestamp count from the first known time.
    return elapsedMs(this.last, now) > ms;
  }

  /**
   * Returns whether a segment belongs to this connection or to a new one with the same endpoints.
   */
  owns(segment: Segment, side: Side): boolean {
    const { flags, payload, hole } = segment;
    if ((flags & RST) !== 0) return true;
    if ((flags & SYN) !== 0) return this.#ownsSyn(segment, side);
    return payload.length + hole === 0 || this.streams[side].mayHold(segment);
  }

  /** Processes a segment that belongs to this connection. */
  take(segment: Segment, side: Side): void {
    this.packets++;
    this.#trackHandshake(segment, side);
    for (const stream of this.streams) stream.skipOverdueGaps();
    if ((segment.flags & RST) !== 0) this.#takeReset(segment, side);
    else if (this.isClosed) this.streams[side].takeLate(segment);
    else this.#takeOpen(segment, side);
  }

  /** Flushes the buffered data, with holes for any gaps, and emits the `close` chunk. */
  close(cause: CloseCause, rejection?: FailedAttempt): void {
    for (const timer of this.#timers) timer.end(this.#firstClose?.t ?? this.#context.now);
    for (const stream of this.streams) stream.skipAllGaps();
    if (this.isClosed) return; // Flushing may have reached both FINs.
    for (const stream of this.streams) stream.skipAcknowledgedTail();
    this.isClosed = true;
    this.#onClose(this);
    const { now, chunks, isOneWay } = this.#context;
    const { how = cause, by, t: closedAt = this.last } = this.#firstClose ?? {};
    const t = this.attempt?.start ?? closedAt;
    const attempt = rejection ?? this.attempt?.abandon(now, isOneWay);
    this.attempt = undefined;
    const retransmissions = this.streams[0].retransmissions + this.streams[1].retransmissions;
    chunks.push({
      kind: "close",
      connection: this.info,
      ...(t && { t }),
      how,
      ...(by === undefined && now && { found: now }),
      ...(by !== undefined && { by }),
      ...(attempt && { attempt }),
      ...(retransmissions > 0 && { retransmissions }),
    });
  }

  /** Ends a connection attempt with an ICMP error. Established connections ignore these. */
  takeUnreachable({ seq, cause }: Unreachable): void {
    if (!this.attempt || seq !== this.streams[0].synSeq) return;
    this.close("reset", this.attempt.reject(this.#context.now, cause));
  }

  /** Closes the connection once both directions have reached their FIN. */
  onStreamEnd(): void {
    if (!this.isClosed && this.streams.every((stream) => stream.isEnded)) this.close("fin");
  }

  /** Reports data that lies outside the stream and is dropped, once per connection. */
  reportDropped(packet: number, why: "before" | "after"): void {
    if (this.#hasReportedDrop) return;
    this.#hasReportedDrop = true;
    const where = why === "before"
      ? "before the start of its stream"
      : "after the end of its connection";
    const text = `Ignored data in packet ${packet} that lies ${where}`;
    const problem = { kind: "problem", code: "data-left-out", text, count: 1 } as const;
    this.#context.chunks.push({ ...problem, connection: this.info });
  }

  #opposite(side: Side): TcpStream {
    return this.streams[side === 0 ? 1 : 0];
  }

  /** Returns whether a SYN is a retransmitted or reordered part of this connection's handshake. */
  #ownsSyn({ seq, ack, flags }: Segment, side: Side): boolean {
    const stream = this.streams[side];
    if (stream.synSeq !== undefined) return stream.synSeq === seq;
    if (this.isClosed) return false;
    const { synSeq } = this.#opposite(side);
    const isSynAck = (flags & ACK) !== 0 && synSeq !== undefined;
    return isSynAck ? isJustAfter(ack, synSeq) : stream.mayBeginWith(seq);
  }

  #trackHandshake({ flags }: Segment, side: Side): void {
    const context = this.#context;
    if (side === 1) context.hasTwoWayTraffic = true;
    if ((flags & RST) !== 0) return;
    if (side === 1 || (flags & (SYN | ACK)) !== SYN) {
      context.hasEstablishedTraffic = true;
      this.attempt = undefined;
    } else if (this.packets === 1) this.attempt = new Attempt(context.now);
    else this.attempt?.repeatSyn(context.now);
  }

  #noteClose(how: "fin" | "reset", by: Side): void {
    this.#firstClose ??= { how, by, t: this.#context.now };
  }

  #takeOpen(segment: Segment, side: Side): void {
    const { flags, ack } = segment;
    const stream = this.streams[side];
    const other = this.#opposite(side);
    if ((flags & SYN) !== 0) this.#takeSyn(segment, side);
    const reverse = this.#timers[other.side]!;
    if ((flags & ACK) !== 0) {
      other.acknowledge(ack);
      reverse.acknowledge(segment);
    }
    this.#timers[side]!.send(segment, reverse);
    other.skipAcknowledgedGaps();
    stream.take(segment);
    // Later data can show that a FIN belonged to an earlier connection.
    if (this.#firstClose?.by === side && !stream.hasEnd && !stream.lacksOnlyFin) {
      this.#firstClose = undefined;
    }
    if ((flags & FIN) !== 0 && stream.hasEnd) {
      this.#noteClose("fin", other.lacksOnlyFin ? other.side : side);
    }
    stream.skipAcknowledgedGaps();
  }

  #takeSyn(segment: Segment, side: Side): void {
    const { seq, flags } = segment;
    const other = side === 0 ? 1 : 0;
    this.streams[side].synSeq ??= seq;
    this.#hasSyn[side] = this.streams[side].startsAfter(segment);
    this.info.opener ??= (flags & ACK) === 0 ? side : other;
  }

  #takeReset(segment: Segment, side: Side): void {
    const stream = this.streams[side];
    const seq = getFirstDataSeq(segment);
    if (!stream.mayResetAt(seq)) return;
    this.#noteClose("reset", side);
    this.close("reset", side === 1 ? this.attempt?.reject(this.#context.now) : undefined);
    stream.endAt(seq);
  }
}
