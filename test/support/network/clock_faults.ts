import { Random } from "./random.ts";

/** The probabilities of random clock faults, in percent. */
export interface ClockFaults {
  /** The chance that the clock jumps forwards or backwards before a reading. Default 0. */
  readonly jumps?: number;
  /** The chance that a timer fires early, late or twice. Default 0. */
  readonly unpunctual?: number;
}

export interface ClockFaultInjectorOptions extends ClockFaults {
  /** The random seed. */
  readonly seed: number;
  /** The clock's reading at simulation time 0. Default 0. */
  readonly startMs?: number;
}

const HOUR = 3_600_000;
const DECADE = 87_660 * HOUR;
const JUMPS = [1, 1, 50, 50, 999, 7_000, 7_000, HOUR, DECADE];
const DELAYS = [-1, -1, 1, 20, 1_500, 600_000];

/**
 * Distorts the timestamps and timer deadlines that a simulation passes to a state machine. It keeps
 * no time or timers of its own; tests that need those use `VirtualClock`.
 */
export class ClockFaultInjector {
  readonly #random: Random;
  #jumps: number;
  #unpunctual: number;
  #offsetMs: number;
  #maxOffsetMs: number;

  constructor({ seed, startMs = 0, jumps = 0, unpunctual = 0 }: ClockFaultInjectorOptions) {
    this.#random = new Random(seed);
    this.#offsetMs = this.#maxOffsetMs = startMs;
    this.#jumps = jumps;
    this.#unpunctual = unpunctual;
  }

  /** Stops injecting faults. Later readings are never less than earlier ones. */
  calm(): void {
    this.#jumps = this.#unpunctual = 0;
    this.#offsetMs = this.#maxOffsetMs;
  }

  /** Moves the clock forwards, or backwards if `byMs` is negative. */
  jump(byMs: number): void {
    this.#offsetMs += byMs;
    this.#maxOffsetMs = Math.max(this.#maxOffsetMs, this.#offsetMs);
  }

  /** Returns the clock's reading at simulation time `nowMs`. */
  read(nowMs: number): number {
    if (this.#random.chance(this.#jumps)) {
      this.jump(this.#random.one(JUMPS) * (this.#random.chance(50) ? 1 : -1));
    }
    return nowMs + this.#offsetMs;
  }

  /** Returns the simulation time at which a timer that is set at `nowMs` fires. */
  fireAt(nowMs: number, delayMs: number): number {
    const off = this.#random.chance(this.#unpunctual) ? this.#random.one(DELAYS) : 0;
    return nowMs + Math.max(delayMs + off, 1);
  }

  /** Returns whether a timer that just fired should fire again. */
  firesTwice(): boolean {
    return this.#random.chance(this.#unpunctual);
  }
}
