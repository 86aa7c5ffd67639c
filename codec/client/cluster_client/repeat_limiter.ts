import type { Clock } from "../driver/clock.ts";

/** The repetitions of one event in the current interval. */
interface Repeats<Event> {
  readonly endMs: number;
  /** The latest repetition that has not been reported, and the number of such repetitions. */
  held?: { readonly event: Event; readonly count: number } | undefined;
  cancelTimer?: () => void;
}

/**
 * Reports an event at once, and its repetitions once for each interval, with their number. The counts
 * add up to the number of events, because `flush` reports the rest.
 */
export class RepeatLimiter<Event> {
  readonly #clock: Clock;
  readonly #intervalMs: number;
  readonly #report: (event: Event, repeats?: number) => void;
  readonly #repeats = new Map<string, Repeats<Event>>();
  #isClosed = false;

  constructor(clock: Clock, intervalMs: number, report: (event: Event, repeats?: number) => void) {
    this.#clock = clock;
    this.#intervalMs = intervalMs;
    this.#report = report;
  }

  /** Events with the same `key` are repetitions. */
  add(key: string, event: Event): void {
    const nowMs = this.#clock.nowMs();
    const repeats = this.#repeats.get(key);
    if (this.#isClosed || !repeats || isOver(repeats, nowMs)) {
      for (const [old, it] of this.#repeats) if (isOver(it, nowMs)) this.#repeats.delete(old);
      this.#repeats.set(key, { endMs: nowMs + this.#intervalMs });
      return this.#report(event);
    }
    repeats.cancelTimer ??= this.#clock.schedule(Math.ceil(repeats.endMs - nowMs), () => {
      this.#repeats.set(key, { endMs: this.#clock.nowMs() + this.#intervalMs });
      this.#reportHeld(repeats);
    });
    repeats.held = { event, count: (repeats.held?.count ?? 0) + 1 };
  }

  /** Reports the repetitions so far. Later ones still wait for the end of their interval. */
  flush(): void {
    for (const repeats of this.#repeats.values()) this.#reportHeld(repeats);
  }

  /** Flushes, and holds no more events back. */
  close(): void {
    this.#isClosed = true;
    this.flush();
  }

  #reportHeld(repeats: Repeats<Event>): void {
    const { held, cancelTimer } = repeats;
    cancelTimer?.();
    delete repeats.cancelTimer;
    repeats.held = undefined;
    if (held) this.#report(held.event, held.count);
  }
}

/** An interval with repetitions lasts until its timer has fired, which can be late. */
function isOver({ endMs, held }: Repeats<unknown>, nowMs: number): boolean {
  return !held && nowMs >= endMs;
}
