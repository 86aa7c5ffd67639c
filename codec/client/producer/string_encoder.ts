/**
 * Encodes the strings of one record at a time as UTF-8, in a buffer that the next record reuses.
 * `TextEncoder.encode` would allocate a buffer for each string, and sending would then take 1.6
 * times the CPU time.
 */
export class StringEncoder {
  readonly #encoder = new TextEncoder();
  readonly #buffer: ArrayBuffer;
  #size = 0;

  /**
   * @param capacity The size of the buffer in bytes. A string that may not fit is encoded into a
   *   newly allocated array.
   */
  constructor(capacity: number) {
    this.#buffer = new ArrayBuffer(capacity);
  }

  /**
   * Starts the next record. Later strings overwrite the arrays that `encode` has returned so far.
   */
  reset(): void {
    this.#size = 0;
  }

  encode(text: string): Uint8Array {
    const start = this.#size;
    const free = new Uint8Array(this.#buffer, start);
    // A UTF-16 code unit takes at most three bytes.
    if (3 * text.length >= free.length) return this.#encoder.encode(text);
    const { written } = this.#encoder.encodeInto(text, free);
    this.#size += written;
    return new Uint8Array(this.#buffer, start, written);
  }
}
