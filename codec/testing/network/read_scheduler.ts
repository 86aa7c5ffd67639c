import type { Clock } from "../../client/driver/clock.ts";

const SLICE_MS = 5;

/**
 * Serves connections in turn, and returns to the event loop after every few milliseconds of work.
 * Node.js accepts only one connection per port in each iteration of that loop. If an iteration served
 * hundreds of busy connections, new ones would wait until their clients time out.
 */
export class ReadScheduler {
  readonly #clock: Clock;
  readonly #queue = new Set<() => void>();
  #busyMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Calls `read` now, or after the connections that are already waiting. */
  add(read: () => void): void {
    const isIdle = this.#queue.size === 0;
    this.#queue.add(read);
    if (isIdle) this.#drain();
  }

  #drain(): void {
    for (const read of this.#queue) {
      if (this.#busyMs >= SLICE_MS) {
        this.#busyMs = 0;
        this.#clock.schedule(0, () => this.#drain());
        return;
      }
      this.#queue.delete(read);
      const startMs = this.#clock.nowMs();
      read();
      this.#busyMs += this.#clock.nowMs() - startMs;
    }
  }
}
