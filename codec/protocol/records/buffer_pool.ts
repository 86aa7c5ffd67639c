/** Smaller steps cost more, because a growing batch is copied at each. */
export const BUFFER_SIZES: readonly number[] = [
  256,
  1_024,
  4_096,
  16_384,
  65_536,
  262_144,
  1_000_000,
];
const MAX_FREE_BYTES = 8 << 20;

/**
 * Reuses buffers. New ones trigger full garbage collections, with which sending 1 kB
 * records takes 1.1 times the CPU time.
 */
export class BufferPool {
  /** The free buffers by their size. */
  readonly #free = new Map<number, Uint8Array[]>();
  #freeBytes = 0;

  /**
   * Returns a buffer of at least `minSize` bytes, which may still have its earlier content. It has
   * space to spare: up to `maxSize`, or else at most a quarter.
   */
  take(minSize: number, maxSize: number): Uint8Array {
    const size = minSize > maxSize
      ? roundUp(minSize)
      : Math.min(BUFFER_SIZES.find((size) => size >= minSize) ?? roundUp(2 * minSize), maxSize);
    const buffer = this.#free.get(size)?.pop();
    if (buffer) {
      this.#freeBytes -= size;
      return buffer;
    }
    // A pool that is full of other sizes would never keep this one.
    if (this.#freeBytes + size > MAX_FREE_BYTES) {
      this.#free.clear();
      this.#freeBytes = 0;
    }
    return new Uint8Array(size);
  }

  /** Accepts a buffer from `take` that nothing reads or writes any more. */
  release(buffer: Uint8Array): void {
    const { length } = buffer;
    if (this.#freeBytes + length > MAX_FREE_BYTES) return;
    const free = this.#free.get(length);
    if (free) free.push(buffer);
    else this.#free.set(length, [buffer]);
    this.#freeBytes += length;
  }
}

/** Returns the next of four sizes for each power of two, so that similar sizes share buffers. */
function roundUp(size: number): number {
  const step = 2 ** Math.max(29 - Math.clz32(size), 0);
  return Math.ceil(size / step) * step;
}
