/** 2³² divided by the golden ratio. */
const INCREMENT = 0x9e3779b9;

/** A seeded random number generator (32-bit SplitMix) that is identical on every runtime. */
export class Random {
  state: number;

  /** @param seed An integer, of which the low 32 bits are used. */
  constructor(seed: number) {
    this.state = seed >>> 0;
  }

  /** Returns the next number, from 0 inclusive to 1 exclusive. */
  draw(): number {
    this.state = (this.state + INCREMENT) >>> 0;
    let bits = this.state;
    bits = Math.imul(bits ^ bits >>> 16, 0x85ebca6b);
    bits = Math.imul(bits ^ bits >>> 13, 0xc2b2ae35);
    return ((bits ^ bits >>> 16) >>> 0) / 2 ** 32;
  }
}
