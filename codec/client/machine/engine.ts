import { describeNumber } from "../../protocol/wire/errors.ts";
import type { CommandResult } from "./machine.ts";
import { Random } from "./random.ts";
import { Timers } from "./timers.ts";

/** What `handle` returns when it accepts an input and has no correlation ID to report. */
export const OK: CommandResult = /* @__PURE__ */ Object.freeze({ ok: true });

/** An effect without its sequence number, `seq`, which `Engine.emit` adds. */
export type Unnumbered<Effect> = Effect extends unknown ? Omit<Effect, "seq"> : never;

/**
 * What every state machine needs: the current time, timers, random numbers, and the queue of
 * effects (actions and events) that `poll` returns. A machine shares one engine with the classes
 * that it is made of.
 *
 * The tests in test/client/explorer visit every state of a `Connection`. To try several inputs in
 * one state, they copy the connection property by property, which would miss a `#private` field or
 * a variable in a closure. So this class and the others inside a `Connection` use `private` fields,
 * and keep no changing state in closures.
 */
export class Engine<Effect extends { readonly seq: number }, Timer extends string> {
  /** The time of the latest input. It never decreases. */
  nowMs: number = -Infinity;
  readonly timers: Timers<Timer>;
  readonly random: Random;
  private effects: Effect[] = [];
  /** The index of the oldest effect that has not been polled. */
  private head = 0;
  private nextSeq = 0;

  /** @param timers The names of the timers. Timers with equal deadlines fire in this order. */
  constructor(timers: readonly Timer[], seed: number) {
    this.timers = new Timers(timers);
    this.random = new Random(seed);
    // Pending writes can contain credentials, so keep them out of console.log and JSON.stringify.
    Object.defineProperty(this, "effects", { enumerable: false });
  }

  /**
   * Advances the clock to the time of an input.
   *
   * @throws {RangeError} If `nowMs` is not a number within the range of safe integers. Beyond that
   *   range, adding a timeout to it would have no effect.
   */
  advance(nowMs: number, inputType: string): void {
    if (typeof nowMs !== "number" || !(Math.abs(nowMs) <= Number.MAX_SAFE_INTEGER)) {
      const found = describeNumber(nowMs);
      throw new RangeError(`Cannot handle ${inputType}: expected a finite time, found ${found}`);
    }
    this.nowMs = Math.max(this.nowMs, nowMs);
  }

  /** Queues an effect. It adds `seq` to the given object, so pass a new object each time. */
  emit(effect: Unnumbered<Effect>): void {
    const numbered = effect as Unnumbered<Effect> & { seq: number };
    numbered.seq = this.nextSeq++;
    this.effects.push(numbered as unknown as Effect);
  }

  /** Removes and returns the oldest effect. */
  poll(): Effect | undefined {
    if (this.head === this.effects.length) return undefined;
    const effect = this.effects[this.head++]!;
    if (this.head === this.effects.length) {
      this.effects = [];
      this.head = 0;
    }
    return effect;
  }

  /** Returns the pending effects without removing them. */
  peek(): readonly Effect[] {
    return this.effects.slice(this.head);
  }

  /** Removes the pending effects that match `predicate`, and returns how many. */
  withdraw(predicate: (effect: Effect) => boolean): number {
    const pending = this.peek();
    this.effects = pending.filter((effect) => !predicate(effect));
    this.head = 0;
    return pending.length - this.effects.length;
  }
}
