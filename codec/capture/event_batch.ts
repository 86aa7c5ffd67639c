import type { CaptureEvent } from "./event.ts";

/** The number of events to collect before passing them on. */
const EVENTS_PER_BATCH = 256;

/**
 * Events of this many bytes are passed on at once, because decoded they can take 32 times as much.
 * With 2 MiB, a capture of large messages needed half as much memory again.
 */
const BYTES_PER_BATCH = 262_144;

/**
 * Collects events for the next stage. The code of all stages does not fit into the CPU's caches, so
 * each stage is faster if it handles many events in a row.
 */
export class EventBatch {
  #events: CaptureEvent[] = [];
  #bytes = 0;

  /** Adds an event, and returns whether the events should be passed on now. */
  add(event: CaptureEvent): boolean {
    if (event.kind === "batch") this.#bytes += event.codec === "none" ? event.size : Infinity;
    else if ("range" in event) this.#bytes += event.range?.length ?? 0;
    return this.#events.push(event) >= EVENTS_PER_BATCH || this.#bytes >= BYTES_PER_BATCH;
  }

  take(): CaptureEvent[] {
    const events = this.#events;
    this.#events = [];
    this.#bytes = 0;
    return events;
  }
}
