// Suppresses repeated decode errors on one connection (`limits.eventsPerError`).

import type { CaptureTime } from "../packet.ts";
import type { EventQueue, FrameDraft } from "./event_queue.ts";

interface ErrorCount {
  emitted: number;
  suppressed: number;
  suppressedBytes: number;
  lastTime?: CaptureTime;
}

const MAX_DISTINCT_ERRORS = 1_000;

export class ErrorThrottle {
  readonly #eventsPerError: number;
  /** Created for the first error, because most connections have none. */
  #counts: Map<string, ErrorCount> | undefined;

  constructor(eventsPerError: number) {
    this.#eventsPerError = eventsPerError;
  }

  /** Counts an event, and returns whether it should be suppressed. */
  suppress(event: FrameDraft): boolean {
    // A frame that is incomplete in the capture is not an error, and still has a time and a latency.
    if (event.kind !== "undecodable") return false;
    if (event.reason === "snaplen" || event.reason === "lost-segment") return false;
    const { direction, reason, apiName, apiKey, version, failedAt, range, time } = event;
    const api = apiName ?? (apiKey === undefined ? "" : `API key ${apiKey}`);
    const field = failedAt?.path.filter((key) => typeof key === "string").join(".");
    let key = [reason, api, version, direction, failedAt?.reason, field]
      .filter((part) => part !== undefined && part !== "").join(" ");
    this.#counts ??= new Map();
    if (!this.#counts.has(key) && this.#counts.size >= MAX_DISTINCT_ERRORS) key = "other errors";
    const count = this.#counts.get(key) ?? { emitted: 0, suppressed: 0, suppressedBytes: 0 };
    this.#counts.set(key, count);
    if (count.emitted < this.#eventsPerError) {
      count.emitted++;
      return false;
    }
    count.suppressed++;
    count.suppressedBytes += range.length - range.missing;
    if (time) count.lastTime = time;
    return true;
  }

  /** Emits one warning for each distinct error that was suppressed. */
  report(events: EventQueue, seq: number, connection: number): void {
    for (
      const [key, { suppressed: count, suppressedBytes: bytes, lastTime }] of this.#counts ?? []
    ) {
      if (count === 0) continue;
      const text = `Suppressed ${count} more undecodable frame(s) with the same error: ${key}`;
      events.warn(seq, connection, lastTime, { code: "folded", text, count, bytes });
    }
  }
}
