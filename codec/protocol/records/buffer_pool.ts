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
 * Reuses the buffers of batches. New ones trigger full garbage collections, with which sending 1 kB
 * records takes 1.1 times the CPU time.
 */
export class BufferPool {
  readonly #free = new Map(BUFFER_SIZES.map((size) => [size, [] as Uint8Array[]]));
  #freeBytes = 0;

  /**
   * Returns a buffer of at least `minSize` bytes, which may still have its earlier content. It has
   * space to spare, but not beyond `maxSize`.
   */
  take(minSize: number, maxSize: number): Uint8Array {
    const roundedSize = BUFFER_SIZES.find((size) => size >= minSize) ?? 2 * minSize;
    const size = Math.max(minSize, Math.min(roundedSize, maxSize));
    const buffer = this.#free.get(size)?.pop();
    if (buffer) this.#freeBytes -= size;
    return buffer ?? new Uint8Array(size);
  }

  /** Accepts a buffer from `take` that nothing reads or writes any more. */
  release(buffer: Uint8Array): void {
    const free = this.#free.get(buffer.length);
    if (!free || this.#freeBytes + buffer.length > MAX_FREE_BYTES) return;
    free.push(buffer);
    this.#freeBytes += buffer.length;
  }
}
