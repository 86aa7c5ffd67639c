// Decompresses a gzipped capture file as it arrives, and keeps everything before any corruption.
//
// `DecompressionStream` cannot do this. Deno rejects a second member and drops the output of a chunk
// that fails, and Node.js withholds up to 16 KiB of the output of a truncated file.

import type { ChunkQueue } from "../../protocol/records/chunk_queue.ts";
import {
  type GzipEnd,
  type GzipPause,
  GzipReader,
} from "../../protocol/records/compression/gzip_reader.ts";
import { MAX_MATCH, WINDOW_SIZE } from "../../protocol/records/compression/inflate.ts";
import { OutputBuffer } from "../../protocol/records/compression/output.ts";
import type { CaptureProblem } from "../packet.ts";
import { fileProblem } from "./packet_parser.ts";

const BUFFER_SIZE = WINDOW_SIZE + 131_072;

/** A streaming gzip decompressor. After `push` or `end`, call `next` until it returns nothing. */
export class Gunzip {
  readonly #input: ChunkQueue;
  readonly #out = new OutputBuffer("gzip file", BUFFER_SIZE, BUFFER_SIZE);
  readonly #reader: GzipReader;
  readonly #steps: Generator<GzipPause, GzipEnd, undefined>;
  #state: "members" | "trailing-data" | "stopped" = "members";
  /** The bytes of the output buffer that `next` has already returned. */
  #returned = 0;
  #totalSize = 0;
  #problem: readonly [code: string, text: string] | undefined;

  constructor(input: ChunkQueue) {
    this.#input = input;
    this.#out.maxParts = Infinity;
    this.#reader = new GzipReader(input, this.#out, BUFFER_SIZE - MAX_MATCH);
    this.#steps = this.#reader.read();
  }

  /** What was wrong with the gzip data, if anything. The offset refers to the decompressed data. */
  get problem(): CaptureProblem | undefined {
    return this.#problem && fileProblem(...this.#problem, this.#totalSize);
  }

  push(chunk: Uint8Array): void {
    this.#input.push(chunk);
  }

  /** Signals that the whole file has been pushed. */
  end(): void {
    this.#reader.endInput();
  }

  /** Returns the next decompressed chunk, or `undefined` if no output is available yet. */
  next(): Uint8Array | undefined {
    while (this.#state === "members") {
      const step = this.#steps.next();
      if (step.done) this.#finish(step.value);
      if (step.value === "bad-checksum") {
        this.#problem = [
          "capture-corrupt",
          "The gzip checksum does not match the decompressed data",
        ];
      }
      const chunk = this.#out.bytes.subarray(this.#returned, this.#out.length);
      this.#returned = this.#out.length;
      this.#totalSize += chunk.length;
      if (step.value === "output-full") this.#slideWindow();
      if (chunk.length > 0) return chunk;
      if (step.value === "need-input") return undefined;
    }
    this.#discardInput();
    return undefined;
  }

  /** Continues in a new buffer, because packets may still refer to the old one. */
  #slideWindow(): void {
    const out = this.#out;
    const history = out.bytes.subarray(out.length - WINDOW_SIZE, out.length);
    out.bytes = new Uint8Array(BUFFER_SIZE);
    out.bytes.set(history);
    out.length = this.#returned = WINDOW_SIZE;
  }

  #finish(end: GzipEnd): void {
    if (end === "no-header" && this.#reader.members > 0) {
      this.#state = "trailing-data";
      return;
    }
    this.#state = "stopped";
    const text = end === "no-header"
      ? "Cannot decompress the file: invalid gzip header"
      : end === "corrupt"
      ? "Cannot decompress the rest of the file: invalid DEFLATE data"
      : "The gzip data is truncated";
    this.#problem = ["capture-truncated", text];
  }

  /** Drops the input after the last member. Zero padding, as on tapes, is not reported. */
  #discardInput(): void {
    const input = this.#input;
    while (this.#state === "trailing-data" && input.has(1)) {
      if (input.bytes[input.at++] === 0) continue;
      this.#problem = ["capture-corrupt", "Ignored trailing data after the last gzip member"];
      this.#state = "stopped";
    }
    input.skip(input.length);
  }
}
