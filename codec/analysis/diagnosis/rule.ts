import type { CaptureEvent } from "../../capture/event.ts";
import type { CaptureTime } from "../../capture/packet.ts";
import type { FrameEvent } from "../event_fields.ts";
import type { MemoryBudget } from "../summary/counting.ts";
import type { Cluster, Listener } from "./cluster.ts";
import type { FailedAttempts } from "./failed_attempts.ts";
import type { Moment } from "./evidence.ts";
import type { Connection, Request, Response, Traffic } from "./traffic.ts";
import type { Finding } from "./types.ts";

/** What every rule may consult. Only `Diagnosis` updates it. */
export interface Observations {
  readonly budget: MemoryBudget;
  readonly traffic: Traffic;
  readonly cluster: Cluster;
  readonly attempts: FailedAttempts;
  /** Converts a timestamp to seconds from the first packet. */
  readonly toSeconds: (time: CaptureTime | undefined) => number;
}

/** The end of a connection. */
export interface Closure extends Moment {
  /** Absent if the capture ended first, or if the decoder gave up on the connection. */
  readonly closedBy: "client" | "server" | undefined;
}

/** Detects one kind of finding. Times are in seconds from the first packet. */
export interface Rule {
  /** Receives every event, before the other methods. `connection` is set for Kafka traffic. */
  onEvent?(event: CaptureEvent, time: number, connection: Connection | undefined): void;
  onRequest?(connection: Connection, request: Request, event: FrameEvent): void;
  /** `referrals` are the leaders or coordinators that the response directs its client to. */
  onResponse?(connection: Connection, response: Response, referrals: readonly Listener[]): void;
  /** The requests without a response are still in `connection.pending`. */
  onClose?(connection: Connection, closure: Closure): void;
  /** Returns the findings so far, without changing any state. `now` is the latest packet's time. */
  read(now: number): Finding[];
}
