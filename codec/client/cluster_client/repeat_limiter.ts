import type { Clock } from "../driver/clock.ts";

/** The repetitions of one event in the current interval. */
interface Repeats<Event> {
  readonly endMs: number;
  /** The latest repetition that has not been reported, and the number of such repetitions. */
  held?: { readonly event: Event; readonly count: number } | undefined;
  cancelTimer?: () => void;
}

/**
 * Limits how often the same event is reported. The first occurrence is reported at once.
 * Repetitions are counted, and at the end of each interval the latest one is reported with that
 * count.
 *
 * No repetition goes uncounted, because `flush` and `close` report those that are still held back.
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

  /** Reports an event, or holds it back if it repeats a recent event with the same `key`. */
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

  /** Reports the chosen repetitions so far. Later ones still wait for the end of their interval. */
  flush(isChosen: (event: Event) => boolean = () => true): void {
    for (const repeats of this.#repeats.values()) {
      if (repeats.held && isChosen(repeats.held.event)) this.#reportHeld(repeats);
    }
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

/**
 * Returns whether an interval has ended. An interval with unreported repetitions does not end until
 * its timer has reported them, even if the timer fires late.
 */
function isOver({ endMs, held }: Repeats<unknown>, nowMs: number): boolean {
  return !held && nowMs >= endMs;
}
