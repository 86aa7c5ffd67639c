// A resumable parser for the gzip format (RFC 1952). It reports what it finds and leaves the policy
// to the caller: batches follow Kafka's rules, and capture files recover as much as possible.

import type { ChunkQueue } from "../chunk_queue.ts";
import { crc32 } from "../crc32.ts";
import { Inflater } from "./inflate.ts";
import { type OutputBuffer, readUintLE } from "./output.ts";

export const HEADER_SIZE = 10;
export const TRAILER_SIZE = 8;

// Header flags. Like Kafka, the parser ignores the others.
const FHCRC = 2;
const FEXTRA = 4;
const FNAME = 8;
const FCOMMENT = 16;

/** A condition after which reading can continue. */
export type GzipPause = "need-input" | "output-full" | "bad-header-checksum" | "bad-checksum";

/** Why reading ended. `no-header` means that no member starts here, as at the end of the input. */
export type GzipEnd = "no-header" | "truncated-header" | "truncated" | "corrupt";

type Steps<Result> = Generator<GzipPause, Result, undefined>;

/** Returns whether the gzip magic number and the DEFLATE method ID are at `at`. */
function hasGzipMagic(bytes: Uint8Array, at: number): boolean {
  return bytes[at] === 0x1f && bytes[at + 1] === 0x8b && bytes[at + 2] === 8;
}

/** Decompresses consecutive gzip members from a queue into a buffer. */
export class GzipReader {
  /** The number of complete members read so far. */
  members = 0;
  readonly #input: ChunkQueue;
  readonly #out: OutputBuffer;
  readonly #inflater: Inflater;
  #headerCrc = 0;

  /** Reading pauses with `output-full` when `out` has at least `pauseAt` bytes. */
  constructor(input: ChunkQueue, out: OutputBuffer, pauseAt?: number) {
    this.#input = input;
    this.#out = out;
    this.#inflater = new Inflater(input, out, pauseAt);
  }

  /** Signals that all input is in the queue. */
  endInput(): void {
    this.#inflater.endInput();
  }

  /**
   * Reads members until it finds something else.
   *
   * @throws {DecodeError} `limit` if a limit of the output buffer is exceeded.
   */
  *read(): Steps<GzipEnd> {
    for (;;) {
      const end = (yield* this.#readHeader()) ?? (yield* this.#readBody());
      if (end !== undefined) return end;
      this.members++;
      this.#out.countPart(this.#input.offset);
    }
  }

  *#readHeader(): Steps<GzipEnd | undefined> {
    const input = this.#input;
    if (!(yield* this.#waitFor(HEADER_SIZE))) {
      const hasMagic = (yield* this.#waitFor(2)) && input.view.getUint16(input.at) === 0x1f8b;
      return hasMagic || this.members === 0 ? "truncated-header" : "no-header";
    }
    if (!hasGzipMagic(input.bytes, input.at)) return "no-header";
    this.#headerCrc = 0;
    const flags = this.#takeHeaderBytes(HEADER_SIZE)[3]!;
    if (flags & FEXTRA) {
      if (!(yield* this.#waitFor(2))) return "truncated-header";
      const length = readUintLE(this.#takeHeaderBytes(2), 0, 2);
      if (!(yield* this.#waitFor(length))) return "truncated-header";
      this.#takeHeaderBytes(length);
    }
    if (flags & FNAME && !(yield* this.#skipString())) return "truncated-header";
    if (flags & FCOMMENT && !(yield* this.#skipString())) return "truncated-header";
    if (flags & FHCRC) {
      if (!(yield* this.#waitFor(2))) return "truncated-header";
      if (readUintLE(input.take(2), 0, 2) !== (this.#headerCrc & 0xffff)) {
        yield "bad-header-checksum";
      }
    }
    return undefined;
  }

  /** Reads the compressed data and the trailer of a member. */
  *#readBody(): Steps<GzipEnd | undefined> {
    const out = this.#out;
    let crc = 0;
    let size = 0;
    this.#inflater.reset();
    for (;;) {
      const start = out.length;
      const status = this.#inflater.run();
      crc = crc32(out.bytes, start, out.length, crc);
      size += out.length - start;
      if (status === "end") break;
      if (status === "truncated" || status === "corrupt") return status;
      yield status;
    }
    if (!(yield* this.#waitFor(TRAILER_SIZE))) return "truncated";
    if (!matchesTrailer(this.#input.take(TRAILER_SIZE), crc, size)) yield "bad-checksum";
    return undefined;
  }

  /** Skips a zero-terminated string. Returns `false` if the input ends first. */
  *#skipString(): Steps<boolean> {
    const input = this.#input;
    while (yield* this.#waitFor(1)) {
      const chunk = input.bytes.subarray(
        input.at,
        input.at + this.#inflater.inputEnd - input.offset,
      );
      const terminator = chunk.indexOf(0);
      this.#takeHeaderBytes(terminator < 0 ? chunk.length : terminator + 1);
      if (terminator >= 0) return true;
    }
    return false;
  }

  #takeHeaderBytes(n: number): Uint8Array {
    const bytes = this.#input.take(n);
    this.#headerCrc = crc32(bytes, 0, n, this.#headerCrc);
    return bytes;
  }

  /** Waits until `n` contiguous bytes are available. Returns `false` if the input ends first. */
  *#waitFor(n: number): Steps<boolean> {
    while (this.#input.offset + n <= this.#inflater.inputEnd) {
      if (this.#input.has(n)) return true;
      yield "need-input";
    }
    return false;
  }
}

/** Returns whether a member's trailer has this CRC-32 and this size, modulo 2^32. */
function matchesTrailer(trailer: Uint8Array, crc: number, size: number): boolean {
  return readUintLE(trailer, 0, 4) === crc && readUintLE(trailer, 4, 4) === size % 2 ** 32;
}
