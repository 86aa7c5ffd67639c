// Converts pcapng timestamps to seconds and nanoseconds. A double would lose precision, and a
// bigint per packet is too slow.

import type { CaptureTime } from "../packet.ts";

const TWO_POW_32 = 4_294_967_296;
const BILLION = 1_000_000_000;
// Up to these resolutions, every step of the long division is exact in doubles.
const DECIMAL_DIGITS = 9;
const BINARY_DIGITS = 23;

/** The timestamp resolution and offset of a pcapng interface. */
export class TimeScale {
  readonly #perSecond: bigint;
  /** `#perSecond` as a number, or 0 if the resolution needs bigint arithmetic. */
  readonly #divisor: number;
  readonly #offset: number;

  /**
   * @param resolution `if_tsresol`: a negative power of 10 or, if bit 7 is set, of 2.
   * @param offset `if_tsoffset`, in seconds.
   */
  constructor(resolution = 6, offset = 0) {
    const digits = resolution & 127;
    const isBinary = resolution > 127;
    this.#perSecond = (isBinary ? 2n : 10n) ** BigInt(digits);
    this.#divisor = digits > (isBinary ? BINARY_DIGITS : DECIMAL_DIGITS)
      ? 0
      : Number(this.#perSecond);
    this.#offset = offset;
  }

  /** Converts a 64-bit tick count. Returns `undefined` if the seconds are not a safe integer. */
  toTime(high: number, low: number): CaptureTime | undefined {
    return this.#divisor > 0 ? this.#divideFast(high, low) : this.#divideBigInt(high, low);
  }

  /** Long division in steps of 16 bits. */
  #divideFast(high: number, low: number): CaptureTime | undefined {
    const d = this.#divisor;
    const first = Math.floor(high / d);
    let rest = (high - first * d) * 65_536 + (low >>> 16);
    const second = Math.floor(rest / d);
    rest = (rest - second * d) * 65_536 + (low & 0xffff);
    const third = Math.floor(rest / d);
    const nanoseconds = Math.floor((rest - third * d) * (BILLION / d)); // The factor is exact.
    return this.#addOffset(first * TWO_POW_32 + second * 65_536 + third, nanoseconds);
  }

  #divideBigInt(high: number, low: number): CaptureTime | undefined {
    const ticks = BigInt(high) << 32n | BigInt(low);
    const perSecond = this.#perSecond;
    const nanoseconds = ticks % perSecond * 1_000_000_000n / perSecond;
    return this.#addOffset(Number(ticks / perSecond), Number(nanoseconds));
  }

  #addOffset(whole: number, nanoseconds: number): CaptureTime | undefined {
    const seconds = whole + this.#offset;
    return Number.isSafeInteger(seconds) ? { seconds, nanoseconds } : undefined;
  }
}
