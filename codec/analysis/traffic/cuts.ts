// Remembers which kinds of message the snap length has cut.
//
// A lost packet removes a random message, and the next one of its kind shows much the same. A snap
// length removes every message above some size, such as all Metadata responses, and leaves the small
// ones. What is left can look healthy, or look like another problem.

import type { GapEvent } from "../../capture/event.ts";
import type { ApiKey } from "../../protocol/catalog/constants.ts";
import type { FrameEvent } from "../event_fields.ts";

/** Such as `MetadataResponse`. */
export type MessageName = `${keyof typeof ApiKey}${"Request" | "Response"}`;

/** The messages that show who joins and leaves a group, and why. */
export const MEMBERSHIP_MESSAGES: readonly MessageName[] = /* @__PURE__ */ ([
  "JoinGroup",
  "SyncGroup",
  "Heartbeat",
  "LeaveGroup",
  "OffsetCommit",
  "ConsumerGroupHeartbeat",
  "ShareGroupHeartbeat",
  "StreamsGroupHeartbeat",
] as const).flatMap((api) => [`${api}Request`, `${api}Response`] as const);

/** Stands for cut bytes that have no header, and so can belong to any message. */
const UNKNOWN = "unknown";

export class Cuts {
  /** When each kind of message was last cut. */
  readonly #times = new Map<string, number>();

  add(event: FrameEvent | GapEvent, time: number): void {
    if (event.kind === "gap" && event.cause === "snaplen") this.#times.set(UNKNOWN, time);
    if (event.kind !== "undecodable" || event.reason !== "snaplen") return;
    const suffix = event.direction === "request" ? "Request" : "Response";
    this.#times.set(event.apiName ? event.apiName + suffix : UNKNOWN, time);
  }

  /** Returns whether one of these messages may have been cut, at or after a time. */
  affects(messages: readonly MessageName[] | "any", since = 0): boolean {
    if (messages.length === 0) return false;
    const names = messages === "any" ? [...this.#times.keys()] : [...messages, UNKNOWN];
    return names.some((name) => (this.#times.get(name) ?? -1) >= since);
  }
}
