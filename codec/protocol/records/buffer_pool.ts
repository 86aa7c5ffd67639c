const MIN_SIZE = 256;
/** The factor between two sizes. With 2, a growing batch is copied too often. */
const GROWTH = 4;
/** A larger buffer has exactly the size that it needs, and is not reused. */
const MAX_SIZE = 256 << 10;
const MAX_FREE_BYTES = 8 << 20;

/**
 * Reuses the buffers of batches. New ones trigger full garbage collections, with which sending 1 kB
 * records takes 1.1 times the CPU time.
 */
export class BufferPool {
  /** By size. */
  readonly #free = new Map<number, Uint8Array[]>();
  #freeBytes = 0;

  /** Returns a buffer of at least `minSize` bytes. It may still have its earlier content. */
  take(minSize: number): Uint8Array {
    if (minSize > MAX_SIZE) return new Uint8Array(minSize);
    let size = MIN_SIZE;
    while (size < minSize) size *= GROWTH;
    const buffer = this.#free.get(size)?.pop();
    if (buffer) this.#freeBytes -= size;
    return buffer ?? new Uint8Array(size);
  }

  /** Accepts a buffer from `take` that nothing reads or writes any more. */
  release(buffer: Uint8Array): void {
    const size = buffer.length;
    if (size > MAX_SIZE || this.#freeBytes + size > MAX_FREE_BYTES) return;
    this.#freeBytes += size;
    if (this.#free.has(size)) this.#free.get(size)!.push(buffer);
    else this.#free.set(size, [buffer]);
  }
}
