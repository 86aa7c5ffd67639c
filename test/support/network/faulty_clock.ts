import { Random } from "../random.ts";

/** How often a clock misbehaves, in percent. */
export interface ClockFaults {
  /** Readings before which the clock jumps forwards or backwards. */
  readonly jumps: number;
  /** Timers that fire early, late or twice. */
  readonly timerErrors: number;
}

const HOUR_MS = 3_600_000;
const JUMPS_MS = [1, 1, 50, 50, 999, 7_000, 7_000, HOUR_MS, 87_660 * HOUR_MS];
const TIMER_ERRORS_MS = [-1, -1, 1, 20, 1_500, 600_000];

/** The clock of a simulated process. Its `nowMs` arguments are the simulation's true time. */
export class FaultyClock {
  readonly #random: Random;
  #faults: ClockFaults;
  #offsetMs: number;
  #maxOffsetMs: number;

  constructor(seed: number, startMs: number, faults: ClockFaults) {
    this.#random = new Random(seed);
    this.#offsetMs = this.#maxOffsetMs = startMs;
    this.#faults = faults;
  }

  /** Ends all faults. No later reading is below an earlier one. */
  repair(): void {
    this.#faults = { jumps: 0, timerErrors: 0 };
    this.#offsetMs = this.#maxOffsetMs;
  }

  jump(byMs: number): void {
    this.#offsetMs += byMs;
    this.#maxOffsetMs = Math.max(this.#maxOffsetMs, this.#offsetMs);
  }

  read(nowMs: number): number {
    const random = this.#random;
    if (random.chance(this.#faults.jumps)) this.jump(random.one(JUMPS_MS) * random.one([1, -1]));
    return nowMs + this.#offsetMs;
  }

  /** Returns when a timer that is set now will fire. */
  schedule(nowMs: number, delayMs: number): number {
    const isWrong = this.#random.chance(this.#faults.timerErrors);
    return nowMs + Math.max(delayMs + (isWrong ? this.#random.one(TIMER_ERRORS_MS) : 0), 1);
  }

  firesTwice(): boolean {
    return this.#random.chance(this.#faults.timerErrors);
  }
}
