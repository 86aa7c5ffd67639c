// Decides what became of a SYN that has had no response.

import type { CaptureTime, FailedAttempt } from "../packet.ts";
import { elapsedMsIfKnown } from "../time.ts";

/** The initial retransmission timeout (RFC 6298). A shorter wait is no evidence of a failure. */
const MIN_UNANSWERED_MS = 1_000;
/** A segment that is repeated sooner may have been captured twice, and not retransmitted. */
export const MIN_RETRANSMISSION_MS = 100;
/** The margin for a retransmitted SYN: the longest initial timeout in use, 3 s, and 1 s more. */
const RETRANSMISSION_MARGIN_MS = 4_000;

/** A connection of which only the SYN has been seen. */
export class Attempt {
  /** The time of the first SYN. */
  readonly start: CaptureTime | undefined;
  #syns = 1;
  /** The time of the last SYN, in milliseconds since the first. */
  #lastSynMs = 0;

  constructor(start: CaptureTime | undefined) {
    this.start = start;
  }

  repeatSyn(now: CaptureTime | undefined): void {
    const ms = this.#getAgeMs(now);
    if (ms - this.#lastSynMs < MIN_RETRANSMISSION_MS) return;
    this.#syns++;
    this.#lastSynMs = ms;
  }

  /** Returns whether the next retransmission is overdue. Their intervals double. */
  isAbandoned(now: CaptureTime): boolean {
    return this.#getAgeMs(now) > 2 * this.#lastSynMs + RETRANSMISSION_MARGIN_MS;
  }

  /** Returns the result of an attempt that got an RST or an ICMP error. */
  reject(now: CaptureTime | undefined, icmp?: FailedAttempt["icmp"]): FailedAttempt {
    const outcome = icmp === "host" || icmp === "network" ? "unanswered" : "refused";
    const waitedMs = this.#getAgeMs(now);
    return { outcome, syns: this.#syns, waitedMs, ...(icmp && { icmp, triedMs: waitedMs }) };
  }

  /**
   * Returns the result of an attempt that got no response.
   *
   * @param isOneWay Whether the capture lacks the packets that servers send. Only a retransmission
   * then shows that the client received nothing.
   */
  abandon(now: CaptureTime | undefined, isOneWay: boolean): FailedAttempt {
    const waitedMs = this.#getAgeMs(now);
    const isEvident = waitedMs >= MIN_UNANSWERED_MS && (this.#syns > 1 || !isOneWay);
    const tried = this.#syns > 1 && { triedMs: this.#lastSynMs };
    return {
      outcome: isEvident ? "unanswered" : "undecided",
      syns: this.#syns,
      waitedMs,
      ...tried,
    };
  }

  #getAgeMs(now: CaptureTime | undefined): number {
    return Math.max(0, elapsedMsIfKnown(this.start, now) ?? 0);
  }
}
