// Times the periods in which one direction of a connection makes no progress.
//
// A direction is always in the state of one `Stall["cause"]`. A state becomes a stall only if a
// packet confirms it, because a capture can lack packets, or a whole direction:
//
// - `unacknowledged`: the sender repeats the first byte that the receiver has not acknowledged.
// - `missing`: the receiver's acknowledgment stays at a hole. If it passes a hole that was never
//   filled, then only the capture has missed those bytes, and later holes are not trusted.
// - `window-closed`: the window has been seen open, or the sender probes it.
// - `unsent`: the receiver has acknowledged everything. That is normal between two frames, which
//   only the Kafka layer can tell.

import type { Stall } from "../event.ts";
import type { CaptureTime, Segment } from "../packet.ts";
import { elapsedMsIfKnown } from "../time.ts";
import { MIN_RETRANSMISSION_MS } from "./attempt.ts";
import { seqDistance } from "./sequence.ts";
import { getFirstDataSeq, MAX_WINDOW, type ReassemblyContext, type TcpStream } from "./stream.ts";

/** A sender may wait for less than this just because of congestion control. */
const MIN_UNSENT_MS = 1_000;
/** A segment that comes later than this may be a keep-alive probe, and not a reply. */
const MAX_REPLY_MS = 1_000;

export class StallTimer {
  readonly #context: ReassemblyContext;
  readonly #stream: TcpStream;
  #cause: Stall["cause"] = "unsent";
  #since: CaptureTime | undefined;
  #confirmedAt: CaptureTime | undefined;
  #acknowledgedAt: CaptureTime | undefined;
  // Sequence numbers: after the last byte sent, after the last acknowledged, and of the first hole.
  #sent: number | undefined;
  #acknowledged: number | undefined;
  #hole = 0;
  #hasSender = false;
  #hasWindowOpened = false;
  #hasUncapturedData = false;

  constructor(context: ReassemblyContext, stream: TcpStream) {
    this.#context = context;
    this.#stream = stream;
  }

  /** Processes a segment of the sender. `reverse` is the timer of the other direction. */
  send(segment: Segment, reverse: StallTimer): void {
    const { now } = this.#context;
    const seq = getFirstDataSeq(segment);
    const length = segment.payload.length + segment.hole;
    const ahead = seqDistance(seq, this.#sent ??= seq);
    const cause = this.#cause;
    this.#hasSender = true;
    // A FIN or a probe moves the sequence number by one.
    if (ahead > 1 && ahead <= MAX_WINDOW && cause !== "missing") {
      // An empty segment gets no acknowledgment, so it counts if it is the reply to a recent one.
      const isConfirmed = length === 0 && this.#acknowledged === this.#sent &&
        elapsedMsIfKnown(this.#acknowledgedAt, now)! < MAX_REPLY_MS && !this.#hasUncapturedData &&
        !reverse.#hasUncapturedData;
      if (!isConfirmed && cause !== "unacknowledged") this.#confirmedAt = undefined;
      this.#enter("missing", isConfirmed);
      this.#hole = this.#sent;
    } else if (cause === "missing") {
      if (contains(seq, length, this.#hole)) this.#enter("unacknowledged", false);
    } else if (cause === "unacknowledged") {
      const isRepeated = ahead < 0 && this.#acknowledged !== undefined &&
        contains(seq, length, this.#acknowledged);
      if (isRepeated && this.#getAgeMs(now) >= MIN_RETRANSMISSION_MS) this.#confirmedAt = now;
    } else if (length > 1 || length === 1 && ahead >= 0 && cause === "unsent") {
      this.#enter("unacknowledged", false);
    } else if (cause === "window-closed" && (ahead < 0 || length > 0)) this.#confirmedAt = now;
    if (length > 0 && ahead + length > 0) this.#sent = (seq + length) >>> 0;
  }

  /** Processes a segment of the receiver that has the ACK flag. */
  acknowledge({ ack, window }: Segment): void {
    const progress = this.#acknowledged === undefined ? 1 : seqDistance(ack, this.#acknowledged);
    if (progress < 0) return;
    const ahead = seqDistance(ack, this.#sent ??= ack);
    const pastHole = this.#cause === "missing" ? seqDistance(ack, this.#hole) : undefined;
    this.#acknowledged = ack;
    this.#acknowledgedAt = this.#context.now;
    if (ahead > 0) this.#sent = ack;
    if (ahead > 1 || pastHole! > 0) {
      this.#hasUncapturedData = true;
      this.#confirmedAt = undefined;
    }
    this.#hasWindowOpened ||= window > 0;
    const isClosed = this.#cause === "window-closed";
    if (window === 0) {
      if (!isClosed || progress > 1) this.#enter("window-closed", this.#hasWindowOpened);
    } else if (pastHole! <= 0) {
      if (pastHole === 0 && !this.#hasUncapturedData) this.#confirmedAt = this.#context.now;
    } else if (ahead >= 0) {
      if (progress > 0 || this.#cause !== "unsent") this.#enter("unsent", true);
    } else if (progress > 0 || isClosed) this.#enter("unacknowledged", false);
  }

  /** Reports the stall in which the connection ends, however short it is. */
  end(t: CaptureTime | undefined): void {
    this.#report(t, true);
    this.#confirmedAt = undefined;
  }

  #enter(cause: Stall["cause"], isConfirmed: boolean): void {
    const { now } = this.#context;
    this.#report(now, false);
    this.#cause = cause;
    this.#since = now;
    this.#confirmedAt = isConfirmed ? now : undefined;
  }

  #report(end: CaptureTime | undefined, isOngoing: boolean): void {
    if (!this.#confirmedAt || !this.#since || !this.#hasSender) return;
    const cause = this.#cause;
    const [ageMs, confirmedMs] = [this.#getAgeMs(end), this.#getAgeMs(this.#confirmedAt)];
    // The timeout doubles each time. If the next retransmission is overdue, the sender has given up
    // or has received an ACK that was not captured.
    const isOverdue = cause === "unacknowledged" && ageMs > 3 * confirmedMs;
    const durationMs = Math.max(0, isOverdue ? confirmedMs : ageMs);
    const minMs = cause === "unsent" ? MIN_UNSENT_MS : isOngoing ? 0 : MIN_RETRANSMISSION_MS;
    // Until the Kafka layer has all the bytes, it cannot tell whether a frame was unfinished.
    if (durationMs < minMs || cause === "unsent" && this.#stream.isBehind) return;
    const stall = { cause, time: this.#since, durationMs, ...(isOngoing && { isOngoing }) };
    const { owner: { info: connection }, side } = this.#stream;
    this.#context.chunks.push({ kind: "stall", connection, side, stall });
  }

  #getAgeMs(t: CaptureTime | undefined): number {
    return elapsedMsIfKnown(this.#since, t) ?? 0;
  }
}

function contains(seq: number, length: number, byte: number): boolean {
  return seqDistance(byte, seq) >= 0 && seqDistance(byte, seq) < length;
}
