/** A seeded random number generator that produces the same sequence on every runtime. */
export class Random {
  #state: number;

  constructor(seed: number) {
    this.#state = seed | 0;
  }

  /** Returns an integer from 0 to 2³² − 1. */
  uint32(): number {
    this.#state = (this.#state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(this.#state ^ (this.#state >>> 15), 0x2c1b3c6d);
    mixed = Math.imul(mixed ^ (mixed >>> 12), 0x297a2d39);
    return (mixed ^ (mixed >>> 15)) >>> 0;
  }

  /** Returns an integer from 0 to `n` − 1. */
  below(n: number): number {
    return Math.floor(this.uint32() / 4_294_967_296 * n);
  }

  /** Returns `true` with a probability of `percent` %. */
  chance(percent: number): boolean {
    return this.below(100) < percent;
  }

  /** Returns a random element. */
  one<T>(choices: readonly T[]): T {
    return choices[this.below(choices.length)]!;
  }

  /** Returns any signed 64-bit integer. */
  int64(): bigint {
    return BigInt.asIntN(64, BigInt(this.uint32()) << 32n | BigInt(this.uint32()));
  }

  /** Returns `n` random bytes. */
  bytes(n: number): Uint8Array {
    const bytes = new Uint8Array(n);
    for (let i = 0; i < n; i++) bytes[i] = this.uint32();
    return bytes;
  }
}

/** Hashes a name into a seed (FNV-1a), so that a test case does not depend on earlier cases. */
export function hashSeed(text: string): number {
  let seed = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) seed = Math.imul(seed ^ text.charCodeAt(i), 0x01000193);
  return seed;
}
