import type { CaptureEvent } from "../../capture/event.ts";
import type { CaptureTime } from "../../capture/packet.ts";
import type { FrameEvent } from "../event_fields.ts";
import type { OffsetTracker } from "../offsets/offset_tracker.ts";
import type { OffsetChange } from "../offsets/types.ts";
import type { MemoryBudget } from "../summary/counting.ts";
import type { Listener, ObservedCluster } from "./cluster.ts";
import type { FailedAttempts } from "./failed_attempts.ts";
import type { Moment } from "./evidence.ts";
import type { Groups } from "./groups.ts";
import type { Subject } from "./subject.ts";
import type { Connection, Request, Response, Traffic } from "./traffic.ts";
import type { Finding } from "./types.ts";

/** What every rule may consult. Only `Diagnosis` updates it. */
export interface Observations {
  readonly budget: MemoryBudget;
  readonly traffic: Traffic;
  readonly cluster: ObservedCluster;
  readonly attempts: FailedAttempts;
  readonly groups: Groups;
  readonly offsets: OffsetTracker;
  /** Formats a time as the user wants to read it, such as `7.0 s` or `2026-01-31T12:00:07.000Z`. */
  readonly formatTime: (seconds: number) => string;
  /** Converts a timestamp to seconds from the first packet. */
  readonly toSeconds: (time: CaptureTime | undefined) => number;
}

/** The end of a connection. */
export interface Closure extends Moment {
  /** Absent if the capture ended first, or if the decoder gave up on the connection. */
  readonly closedBy: "client" | "server" | undefined;
  readonly retransmissions: number;
}

/**
 * A finding as a rule returns it. If one report explains a subject of which another is a symptom,
 * and they are close in time, they become one finding.
 */
export interface Report extends Omit<Finding, "when"> {
  readonly explains?: readonly Subject[];
  readonly symptomOf?: readonly Subject[];
  /** Whether messages that were not captured could give the same impression. */
  readonly needsEveryMessage?: boolean;
}

/**
 * Detects one kind of finding. Times are in seconds from the first packet. A flaw of the capture must
 * never be blamed on a client or broker: it cancels the evidence that it touches.
 */
export interface Rule {
  /** Receives every event, before the other methods. `connection` is set for Kafka traffic. */
  onEvent?(event: CaptureEvent, time: number, connection: Connection | undefined): void;
  onRequest?(connection: Connection, request: Request, event: FrameEvent): void;
  /** `referrals` are the leaders or coordinators that the response directs its client to. */
  onResponse?(connection: Connection, response: Response, referrals: readonly Listener[]): void;
  /** Receives what a request or response of `connection` shows about a partition's offsets. */
  onOffsets?(change: OffsetChange, moment: Moment, connection: Connection): void;
  /** The requests without a response are still in `connection.pending`. */
  onClose?(connection: Connection, closure: Closure): void;
  /** Returns the findings so far, without changing any state. `now` is the latest packet's time. */
  read(now: number): Report[];
}
