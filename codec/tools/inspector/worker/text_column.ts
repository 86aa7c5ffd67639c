import { Float64Column, Int32Column } from "./columns.ts";

const CHUNK_BYTES = 1 << 20;
/** Longer texts are truncated. This is far more than a row can show. */
const MAX_LENGTH = 2_000;
/** A UTF-16 code unit takes at most three bytes in UTF-8. */
const MAX_BYTES = 3 * MAX_LENGTH;

const encoder = new TextEncoder();
const decoder = new TextDecoder();

/** A column of strings. They are stored as UTF-8, which takes much less memory than objects. */
export class TextColumn {
  readonly #chunks: Uint8Array[] = [];
  readonly #starts = new Float64Column();
  readonly #lengths = new Int32Column();
  /** The number of bytes used in the last chunk. */
  #used = CHUNK_BYTES;

  get(row: number): string {
    const start = this.#starts.get(row);
    const offset = start % CHUNK_BYTES;
    const chunk = this.#chunks[Math.floor(start / CHUNK_BYTES)];
    return decoder.decode(chunk?.subarray(offset, offset + this.#lengths.get(row)));
  }

  set(row: number, text: string): void {
    if (text === "") return;
    if (this.#used + MAX_BYTES > CHUNK_BYTES) {
      this.#chunks.push(new Uint8Array(CHUNK_BYTES));
      this.#used = 0;
    }
    const shown = text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH - 1)}…` : text;
    const { written } = encoder.encodeInto(shown, this.#chunks.at(-1)!.subarray(this.#used));
    this.#starts.set(row, (this.#chunks.length - 1) * CHUNK_BYTES + this.#used);
    this.#lengths.set(row, written);
    this.#used += written;
  }
}
