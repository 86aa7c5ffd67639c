import { Random } from "../../../codec/client/machine/random.ts";

/** The smallest and the largest number that `Random.draw` returns. */
export const EXTREMES: readonly number[] = [0, 1 - 2 ** -32];

/** Replaces the random numbers of every machine with one chosen value. */
export class FixedRandom {
  value: number = 0;
  /** Set by every draw. The caller resets it. */
  drew = false;

  /** Calls `run` with the replacement in effect. */
  during<T>(run: () => T): T {
    const { draw } = Random.prototype;
    Random.prototype.draw = () => {
      this.drew = true;
      return this.value;
    };
    try {
      return run();
    } finally {
      Random.prototype.draw = draw;
    }
  }
}
