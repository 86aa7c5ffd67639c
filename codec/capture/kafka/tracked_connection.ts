// Follows one TCP connection from its first bytes to its end, and emits its `connection` events.
//
// Bytes go to a detector until the protocol is known, and are then replayed. If the protocol is TLS,
// a session is inserted, and a second detector decides about its plaintext.

import type { Direction, Stall, TcpConnectionEvent } from "../event.ts";
import type {
  CaptureTime,
  CloseCause,
  FailedAttempt,
  Mutable,
  Side,
  TcpConnection,
  TcpEndpoint,
} from "../packet.ts";
import { elapsedMsIfKnown } from "../time.ts";
import { describeTls, findTlsAdvice } from "../tls/description.ts";
import { TlsSession } from "../tls/session.ts";
import type { Chunk } from "./chunk.ts";
import { describeAttempt, describeClose } from "./connection_texts.ts";
import type { CaptureContext } from "./context.ts";
import { Conversation } from "./conversation.ts";
import {
  type KafkaDetection,
  ProtocolDetector,
  type SkippedPreamble,
  type TlsDetection,
} from "./detector.ts";
import type { Barrier, Draft } from "./event_queue.ts";

const MAX_STALLS = 8;

/** Indexed by side. */
export type Endpoints = readonly [TcpEndpoint | undefined, TcpEndpoint | undefined];

/** What is known about a connection before its first bytes. */
export interface ConnectionStart {
  readonly endpoints: Endpoints;
  /** The side that opened the connection, if known. */
  readonly opener: Side | undefined;
  readonly midstream: boolean;
  readonly hasSyn?: TcpConnection["hasSyn"] | undefined;
  /** Whether the caller has stated that it carries Kafka, and that side 0 is the client. */
  readonly isKafka: boolean;
  readonly t: CaptureTime | undefined;
}

/**
 * What receives the plaintext. It is `"none"` before the first bytes of a connection that is known
 * to carry Kafka and while TLS is not decrypted, and `"other"` for another protocol.
 */
type Receiver = ProtocolDetector | Conversation | "none" | "other";

export class TrackedConnection {
  /** Whether the connection is the entire input, so that it probably carries Kafka. */
  isWholeInput: boolean = false;
  readonly #context: CaptureContext;
  readonly #number: number;
  readonly #start: ConnectionStart;
  #receiver: Receiver;
  #tls: TlsSession | undefined;
  /** Reserves the position of the first event until the protocol and the TLS outcome are known. */
  #barrier: Barrier | undefined;
  #opener: Side | undefined;
  #clientSide: Side = 0;
  #lastActivity: CaptureTime | undefined;
  /** For each side, the `seq` of its last chunk that was ahead of the other side. */
  readonly #lastAhead = [0, 0];
  /** The stalls that no event has reported yet. It may still be unknown which side is the client. */
  readonly #stalls: [Side, Omit<Stall, "direction">][] = [];

  constructor(context: CaptureContext, number: number, start: ConnectionStart) {
    this.#context = context;
    this.#number = number;
    this.#start = start;
    this.#opener = start.opener;
    this.#receiver = start.isKafka ? "none" : this.#createDetector();
  }

  /** `Conversation.requestLead`, or 0 if there are no frames yet. */
  get requestLead(): number {
    return this.#receiver instanceof Conversation ? this.#receiver.requestLead : 0;
  }

  /** Whether the protocol has to be detected, and there are no bytes to detect it from. */
  get isSilent(): boolean {
    return this.#receiver instanceof ProtocolDetector && this.#receiver.bytes === 0;
  }

  /** Records which side sent the SYN, which may be captured after the first data. */
  setOpener(opener: Side): void {
    if (!this.#tls && this.#receiver instanceof ProtocolDetector) this.#opener = opener;
  }

  /** Adds the next chunk of one side. */
  push(direction: Direction | Side, chunk: Chunk, seq: number): void {
    if (chunk.t) this.#lastActivity = chunk.t;
    if (chunk.isAhead) this.#lastAhead[toSide(direction)] = seq;
    if (this.#receiver === "other") this.#context.skipped.otherProtocolBytes += chunk.length;
    else if (chunk.length === 0) return;
    else if (this.#tls) this.#tls.push(this.#getRole(direction), chunk, seq);
    else this.#pushPlaintext(toSide(direction), chunk, seq);
  }

  /** Keeps a stall for the next response, or for the end of the connection. */
  addStall(side: Side, stall: Omit<Stall, "direction">): void {
    const [receiver, stalls] = [this.#receiver, this.#stalls];
    if (stall.cause !== "unsent") stalls.push([side, stall]);
    else if (receiver instanceof Conversation) {
      const bytes = receiver.getUnfinishedBytes(this.#getDirection(side));
      if (bytes > 0) stalls.push([side, { ...stall, bytes }]);
    }
    if (stalls.length <= MAX_STALLS) return;
    const lengths = stalls.map(([, { isOngoing, durationMs }]) =>
      isOngoing ? Infinity : durationMs
    );
    stalls.splice(lengths.indexOf(Math.min(...lengths)), 1);
  }

  close(
    how: CloseCause,
    by?: Direction | Side,
    { lastPacket, found, retransmissions }: {
      /** The time of the first FIN or RST, or else of the last packet. */
      readonly lastPacket?: CaptureTime | undefined;
      /** When the connection is considered to have ended, if neither side has closed it. */
      readonly found?: CaptureTime | undefined;
      readonly retransmissions?: number | undefined;
    } = {},
  ): void {
    const { events, timeline, skipped } = this.#context;
    const seq = timeline.nextSeq();
    const t = (by === undefined ? found : lastPacket) ?? timeline.now;
    if (!this.#tls) this.#detect(true);
    const tls = this.#tls;
    if (tls) {
      tls.end(seq, by === undefined ? by : this.#getRole(by));
      this.#detect(true);
    }
    const receiver = this.#receiver;
    const isKafka = receiver instanceof Conversation;
    if (tls && !isKafka) skipped.otherProtocolBytes += tls.encryptedBytes;
    if (receiver === "other") return;
    const isEmpty = !isKafka && !tls;
    if (isEmpty) this.#clientSide = this.#guessClientSide();

    const closedBy = by === undefined ? by : this.#getRole(by);
    const idleMs = elapsedMsIfKnown(lastPacket ?? this.#lastActivity, t);
    const { detail, reason } = describeClose(how, closedBy, idleMs);
    const event = this.#createEvent(how === "reset" ? "reset" : "closed", t);
    if (closedBy) event.closedBy = closedBy;
    if (retransmissions) event.retransmissions = retransmissions;
    const stalls = this.#takeStalls();
    if (stalls) event.stalls = stalls;
    if (tls && tls.encryptedBytes > 0) event.encryptedBytes = tls.encryptedBytes;
    event.detail = isEmpty ? `${detail}, no data` : detail;
    if (isKafka) receiver.close(t, seq, reason, how === "evicted");
    if (!isEmpty) events.add({ seq, event });
    else if (!event.server || this.#start.midstream && !closedBy && !stalls) {
      skipped.idleConnections++;
    } else this.#context.brokers.report([this.#createOpenEvent(this.#start.t), event]);
  }

  /** Ends a connection that was never established. */
  fail(attempt: FailedAttempt, t: CaptureTime | undefined): void {
    const { outcome, waitedMs, triedMs } = attempt;
    if (outcome === "undecided") {
      this.#context.skipped.undecidedAttempts++;
      return;
    }
    const event = this.#createEvent(outcome, t);
    const detail = describeAttempt(attempt);
    if (outcome === "unanswered") event.waitedMs = waitedMs;
    if (outcome === "unanswered" && triedMs !== undefined) event.triedMs = triedMs;
    if (detail) event.detail = detail;
    this.#context.brokers.report([event]);
  }

  #pushPlaintext(side: Side, chunk: Chunk, seq: number): void {
    let receiver = this.#receiver;
    if (receiver === "other") return;
    if (receiver === "none") {
      receiver = this.#startConversation({ kind: "kafka", client: 0 }, seq, chunk.t);
    }
    if (receiver instanceof Conversation) {
      return receiver.push(this.#getDirection(side), chunk, seq);
    }
    const { events, budget } = this.#context;
    if (!this.#barrier) {
      this.#barrier = { seq, t: chunk.t };
      events.barriers.add(this.#barrier);
    }
    receiver.push(side, chunk, seq);
    budget.addUndetected(chunk.length, 1);
    this.#detect(false);
  }

  /** Runs the detector, if there is one. Once it has decided, replays the data that it buffered. */
  #detect(atEnd: boolean): void {
    const detector = this.#receiver;
    if (!(detector instanceof ProtocolDetector)) return;
    const { events, budget, brokers, skipped } = this.#context;
    const { endpoints } = this.#start;
    const broker = [brokers.getHint(endpoints[0]), brokers.getHint(endpoints[1])] as const;
    const detection = detector.detect({
      opener: this.#opener,
      broker,
      isOverBudget: budget.isFullOfUndetected,
      isWholeInput: this.isWholeInput,
      isDecrypted: this.#tls !== undefined,
    }, atEnd);
    if (!detection) return;

    const { received, preamble } = detector;
    const [, { t }, firstSeq] = received[0]!;
    // The event of a TLS connection keeps its position until the handshake has ended.
    if (detection.kind !== "tls") events.barriers.delete(this.#barrier!);
    budget.addUndetected(-detector.bytes, -received.length);
    if (detection.kind === "other") {
      this.#receiver = "other";
      if (!this.#tls) this.#clientSide = this.#opener ?? (broker[0] > broker[1] ? 1 : 0);
      skipped.otherProtocolBytes += detector.bytes;
      const event = this.#createEvent("not-kafka", t);
      event.detail = detection.detail;
      if (detection.protocol) event.protocol = detection.protocol;
      events.add({ seq: firstSeq, event });
      return;
    }
    const target = detection.kind === "tls"
      ? this.#startTls(detection, preamble)
      : this.#startConversation(detection, firstSeq, t, preamble);
    for (const [side, chunk, seq] of detector.replay()) {
      const isClient = side === this.#clientSide;
      if (target instanceof TlsSession) target.push(isClient ? "client" : "server", chunk, seq);
      else target.push(isClient ? "request" : "response", chunk, seq);
    }
  }

  #startTls(
    { client = this.#guessClientSide() }: TlsDetection,
    preamble: SkippedPreamble | undefined,
  ): TlsSession {
    const { options: { storePlaintext }, events, budget, keys, timeline } = this.#context;
    const sides = { client, server: client === 0 ? 1 : 0 } as const;
    this.#receiver = "none";
    this.#clientSide = this.#opener = client;
    this.#tls = new TlsSession(keys, budget, {
      onOutcome: (tls, currentSeq) => {
        const { seq, t } = this.#barrier ?? { seq: currentSeq, t: timeline.now };
        events.barriers.delete(this.#barrier!);
        this.#barrier = undefined;
        if (tls.decrypted) this.#receiver = this.#createDetector();
        const advice = findTlsAdvice(tls);
        const event = this.#createEvent("tls", t);
        event.detail = describeTls(tls) + (preamble ? `, ${preamble.detail}` : "");
        event.tls = tls;
        if (advice) event.advice = advice;
        events.add({ seq, event });
      },
      onWarning: (warning, t, seq) => events.warn(seq, this.#number, t, warning),
      onPlaintext: (sender, chunk, seq) => {
        if (this.#receiver === "other") return;
        // After a hole, the plaintext may start in the middle of a frame.
        if (!chunk.bytes && sender === "client") this.#opener = undefined;
        const stored = chunk.bytes && storePlaintext
          ? { ...chunk, fileOffset: storePlaintext(chunk.bytes) }
          : chunk;
        this.#pushPlaintext(sides[sender], stored, seq);
      },
    });
    return this.#tls;
  }

  #startConversation(
    { client }: KafkaDetection,
    seq: number,
    t: CaptureTime | undefined,
    preamble?: SkippedPreamble,
  ): Conversation {
    const sides = this.#start.endpoints;
    const endpoints = { client: sides[client], server: sides[1 - client] };
    const lengths = preamble?.lengths ?? [0, 0];
    const startOffsets = { request: lengths[client], response: lengths[1 - client]! };
    this.#context.brokers.addServer(endpoints.server);
    this.#clientSide = client;
    if (!this.#tls) {
      const event = this.#createOpenEvent(t);
      if (preamble) {
        event.detail = preamble.detail;
        event.range = { stream: 0, length: startOffsets.request, missing: 0, file: [] };
      }
      this.#context.events.add({ seq, event });
    }
    // Without its own SYN, a direction may lack its first bytes, although the other one is whole.
    const { midstream: isLate, hasSyn } = this.#start;
    const mayLackStart = (side: number) => !this.#tls && (isLate || hasSyn?.[side] === false);
    const midstream = { request: mayLackStart(client), response: mayLackStart(1 - client) };
    const start = {
      endpoints,
      midstream,
      startOffsets,
      takeStalls: () => this.#takeStalls(),
      mayLackRequests: (seq: number) => this.#lastAhead[1 - client]! >= seq,
    };
    this.#receiver = new Conversation(this.#context, this.#number, start);
    return this.#receiver;
  }

  #createDetector(): ProtocolDetector {
    return new ProtocolDetector(this.#context.registry, this.#context.limits);
  }

  #takeStalls(): Stall[] | undefined {
    if (this.#stalls.length === 0) return undefined;
    return this.#stalls.splice(0)
      .map(([side, stall]) => ({ direction: this.#getDirection(side), ...stall }));
  }

  #getDirection(side: Side): Direction {
    return side === this.#clientSide ? "request" : "response";
  }

  #getRole(direction: Direction | Side): "client" | "server" {
    return toSide(direction) === this.#clientSide ? "client" : "server";
  }

  #guessClientSide(): Side {
    const [first, second] = this.#start.endpoints;
    return this.#opener ?? this.#context.brokers.guessClientSide(first?.port, second?.port);
  }

  #createOpenEvent(t: CaptureTime | undefined): Mutable<Draft<TcpConnectionEvent>> {
    return this.#createEvent(this.#start.midstream ? "midstream" : "open", t);
  }

  /** Creates an event with the fields that all connection events have; the caller adds the others. */
  #createEvent(
    state: TcpConnectionEvent["state"],
    t: CaptureTime | undefined,
  ): Mutable<Draft<TcpConnectionEvent>> {
    const connection = this.#number;
    const event: Mutable<Draft<TcpConnectionEvent>> = t
      ? { kind: "connection", connection, time: t, state }
      : { kind: "connection", connection, state };
    const client = this.#start.endpoints[this.#clientSide];
    const server = this.#start.endpoints[1 - this.#clientSide];
    if (client) event.client = client;
    if (server) event.server = server;
    return event;
  }
}

function toSide(direction: Direction | Side): Side {
  if (typeof direction === "number") return direction;
  return direction === "request" ? 0 : 1;
}
