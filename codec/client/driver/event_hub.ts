import type { Unnumbered } from "../machine/engine.ts";

/** A subscriber that falls further behind than this loses its oldest events. */
const MAX_BUFFERED_EVENTS = 1000;

interface SequencedEvent {
  readonly seq: number;
}

/**
 * Delivers every event to every subscriber.
 *
 * Events are renumbered, because a state machine counts its actions in `seq` too, and a gap must
 * mean that the subscriber lost events.
 */
export class EventHub<Event extends SequencedEvent> {
  readonly #subscribers = new Set<Subscriber<Event>>();
  #nextSeq = 0;
  #hasEnded = false;

  emit(event: Event | Unnumbered<Event>): void {
    const seq = this.#nextSeq++;
    if (this.#subscribers.size === 0) return;
    const renumbered = { ...event, seq } as Event;
    for (const subscriber of this.#subscribers) subscriber.push(renumbered);
  }

  /** Ends all iterators once they have yielded their buffered events. */
  end(): void {
    this.#hasEnded = true;
    for (const subscriber of this.#subscribers) subscriber.end();
    this.#subscribers.clear();
  }

  /** Returns an iterator over the events that are emitted from now on. */
  subscribe(): AsyncIterableIterator<Event> {
    const subscriber = new Subscriber<Event>(() => this.#subscribers.delete(subscriber));
    if (this.#hasEnded) subscriber.end();
    else this.#subscribers.add(subscriber);
    return subscriber;
  }
}

class Subscriber<Event extends SequencedEvent> implements AsyncIterableIterator<Event, undefined> {
  readonly #unsubscribe: () => void;
  readonly #buffer: Event[] = [];
  readonly #pendingReads: ((result: IteratorResult<Event, undefined>) => void)[] = [];
  #hasEnded = false;

  constructor(unsubscribe: () => void) {
    this.#unsubscribe = unsubscribe;
  }

  push(event: Event): void {
    const resolve = this.#pendingReads.shift();
    if (resolve) return resolve({ done: false, value: event });
    if (this.#buffer.push(event) > MAX_BUFFERED_EVENTS) this.#buffer.shift();
  }

  end(): void {
    this.#hasEnded = true;
    for (const resolve of this.#pendingReads.splice(0)) resolve({ done: true, value: undefined });
  }

  next(): Promise<IteratorResult<Event, undefined>> {
    const value = this.#buffer.shift();
    if (value) return Promise.resolve({ done: false, value });
    if (this.#hasEnded) return Promise.resolve({ done: true, value: undefined });
    return new Promise((resolve) => this.#pendingReads.push(resolve));
  }

  return(): Promise<IteratorResult<Event, undefined>> {
    this.#unsubscribe();
    this.#buffer.length = 0;
    this.end();
    return this.next();
  }

  [Symbol.asyncIterator](): this {
    return this;
  }
}
