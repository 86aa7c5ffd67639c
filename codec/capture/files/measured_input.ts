/** A file that can be read in several turns, and that notes where its last non-zero byte is. */
export class MeasuredInput {
  readonly #chunks: AsyncIterator<Uint8Array>;
  #size = 0;
  #dataEnd = 0;

  constructor(chunks: AsyncIterable<Uint8Array>) {
    this.#chunks = chunks[Symbol.asyncIterator]();
  }

  /** The size of what has been read, without the zeros at its end. */
  get dataEnd(): number {
    return this.#dataEnd;
  }

  /** Returns the chunks that have not been read yet. Leaving the loop does not close the file. */
  async *read(): AsyncGenerator<Uint8Array> {
    for (let next; !(next = await this.#chunks.next()).done;) {
      const chunk = next.value;
      let end = chunk.length;
      while (chunk[end - 1] === 0) end--;
      if (end > 0) this.#dataEnd = this.#size + end;
      this.#size += chunk.length;
      yield chunk;
    }
  }

  /** Does not wait, because a read from a pipe may still be pending. */
  close(): void {
    this.#chunks.return?.().catch(() => {});
  }
}
