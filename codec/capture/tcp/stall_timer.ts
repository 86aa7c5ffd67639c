// Times the periods in which one direction of a connection makes no progress.
//
// What has been sent and acknowledged puts a direction into the state of one cause of a stall. A
// period lasts until that state changes, or more is acknowledged. It is a stall only if a packet
// confirms it, because a capture can lack packets, or a whole direction:
//
// - `unacknowledged`: the sender repeats the first byte that the receiver has not acknowledged.
// - `missing`: the receiver's acknowledgement stays at a hole. If it passes a hole that was never
//   filled, then only the capture has missed those bytes, and later holes are not trusted.
// - `window-closed`: the window has been seen open, or the sender probes it.
// - `unsent`: the receiver has acknowledged everything. That is normal between two frames, which
//   only the Kafka layer can tell.
//
// A FIN or a probe moves a sequence number by one, so only a larger step counts as data.

import type { CaptureTime, Segment, TcpStall } from "../packet.ts";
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

  // Sequence numbers: after the last byte sent, after the last acknowledged, and of the first hole.
  #sent: number | undefined;
  #acknowledged: number | undefined;
  #hole: number | undefined;
  #acknowledgedAt: CaptureTime | undefined;
  #isWindowClosed = false;

  // What the capture has shown so far.
  #hasSender = false;
  #hasWindowOpened = false;
  #hasUncapturedData = false;

  // The current period.
  #cause: TcpStall["cause"] = "unacknowledged";
  #since: CaptureTime | undefined;
  #confirmedAt: CaptureTime | undefined;

  constructor(context: ReassemblyContext, stream: TcpStream) {
    this.#context = context;
    this.#stream = stream;
  }

  /** Processes a segment of the sender. `reverse` is the timer of the other direction. */
  send(segment: Segment, reverse: StallTimer): void {
    const seq = getFirstDataSeq(segment);
    const length = segment.payload.length + segment.hole;
    const sent = this.#sent ?? seq;
    const ahead = seqDistance(seq, sent);
    const hasNewData = length > 0 && ahead + length > 0;

    this.#hasSender = true;
    this.#sent = hasNewData ? (seq + length) >>> 0 : sent;
    if (hasNewData && length > 1) this.#isWindowClosed = false;
    if (contains(seq, length, this.#hole)) this.#hole = undefined;
    if (this.#hole === undefined && ahead > 1 && ahead <= MAX_WINDOW) {
      // The receiver does not acknowledge an empty segment, so nothing will confirm this hole. If
      // the segment replies to an ACK that stops at the hole, that ACK confirms it.
      const isConfirmed = length === 0 && this.#isReplyDue() && !reverse.#hasUncapturedData;
      return this.#addHole(sent, isConfirmed);
    }
    this.#updatePeriod(false);

    const { now } = this.#context;
    const isProbe = this.#cause === "window-closed" && (ahead < 0 || length > 0);
    const isRetransmission = this.#cause === "unacknowledged" && ahead < 0 &&
      contains(seq, length, this.#acknowledged) &&
      getElapsedMs(this.#since, now) >= MIN_RETRANSMISSION_MS;
    if (isProbe || isRetransmission) this.#confirmedAt = now;
  }

  /** Processes a segment of the receiver that has the ACK flag. */
  acknowledge({ ack, window }: Segment): void {
    const { now } = this.#context;
    const progress = this.#acknowledged === undefined
      ? Infinity
      : seqDistance(ack, this.#acknowledged);
    if (progress < 0) return;
    const ahead = seqDistance(ack, this.#sent ?? ack);
    const passesHole = this.#hole !== undefined && seqDistance(ack, this.#hole) > 0;

    this.#acknowledged = ack;
    this.#acknowledgedAt = now;
    if (ahead >= 0) this.#sent = ack;
    this.#isWindowClosed = window === 0;
    this.#hasWindowOpened ||= window > 0;
    if (ahead > 1 || passesHole) {
      this.#hasUncapturedData = true;
      this.#hole = undefined;
      this.#confirmedAt = undefined;
    }
    this.#updatePeriod(progress > 1);

    const isConfirmed = this.#cause === "unsent" ||
      this.#cause === "missing" && !this.#hasUncapturedData ||
      this.#cause === "window-closed" && this.#hasWindowOpened;
    if (isConfirmed) this.#confirmedAt = now;
  }

  /** Reports the stall in which the connection ends. */
  end(t: CaptureTime | undefined): void {
    this.#endPeriod(t, true);
  }

  /** Returns whether the receiver has just acknowledged everything, and the capture has all that. */
  #isReplyDue(): boolean {
    return this.#cause === "unsent" && !this.#hasUncapturedData &&
      getElapsedMs(this.#acknowledgedAt, this.#context.now) < MAX_REPLY_MS;
  }

  #addHole(seq: number, isConfirmed: boolean): void {
    this.#hole = seq;
    // If only the capture lacks these bytes, the sender was not idle or blocked after all.
    if (!isConfirmed && this.#cause !== "unacknowledged") this.#confirmedAt = undefined;
    this.#updatePeriod(false);
    if (isConfirmed) this.#confirmedAt = this.#context.now;
  }

  #findCause(): TcpStall["cause"] {
    if (this.#isWindowClosed) return "window-closed";
    if (this.#acknowledged === undefined) return "unacknowledged";
    if (this.#acknowledged === this.#hole) return "missing";
    return this.#acknowledged === this.#sent ? "unsent" : "unacknowledged";
  }

  #updatePeriod(hasProgress: boolean): void {
    const cause = this.#findCause();
    if (cause === this.#cause && !hasProgress) return;
    const { now } = this.#context;
    this.#endPeriod(now, false);
    this.#cause = cause;
    this.#since = now;
  }

  /** Reports the current period if it was a stall. */
  #endPeriod(end: CaptureTime | undefined, isOngoing: boolean): void {
    const cause = this.#cause;
    const time = this.#since;
    const confirmedAt = this.#confirmedAt;
    this.#confirmedAt = undefined;
    if (!confirmedAt || !time || !this.#hasSender) return;

    let durationMs = getElapsedMs(time, end);
    if (cause === "unsent") {
      // Until the Kafka layer has all the bytes, it cannot tell whether a frame was unfinished.
      if (durationMs < MIN_UNSENT_MS || this.#stream.isBehind) return;
    } else if (cause === "unacknowledged") {
      // The timeout doubles each time. If the next retransmission is overdue, the sender has given
      // up or has received an ACK that was not captured.
      const confirmedAfterMs = getElapsedMs(time, confirmedAt);
      if (durationMs > 3 * confirmedAfterMs) durationMs = confirmedAfterMs;
    }
    if (durationMs < MIN_RETRANSMISSION_MS && !isOngoing) return;
    const stall = { cause, time, durationMs, ...(isOngoing && { isOngoing }) };
    const { owner: { info: connection }, side } = this.#stream;
    this.#context.chunks.push({ kind: "stall", connection, side, stall });
  }
}

function contains(seq: number, length: number, byte: number | undefined): boolean {
  return byte !== undefined && seqDistance(byte, seq) >= 0 && seqDistance(byte, seq) < length;
}

function getElapsedMs(from: CaptureTime | undefined, to: CaptureTime | undefined): number {
  return Math.max(0, elapsedMsIfKnown(from, to) ?? 0);
}
