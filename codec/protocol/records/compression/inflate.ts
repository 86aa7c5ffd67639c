// A resumable DEFLATE decoder (RFC 1951). It serves both record batches, which it decodes in one
// call, and gzipped capture files, which arrive in chunks.

import type { ChunkQueue } from "../chunk_queue.ts";
import { buildCode, decodeLongCode, getFixedCodes, type HuffmanCode } from "./huffman.ts";
import { copyMatch, type OutputBuffer } from "./output.ts";

/** Why {@linkcode Inflater.run} returned. After the first two, it can be called again. */
export type InflateStatus = "need-input" | "output-full" | "end" | "truncated" | "corrupt";

/** The history that matches can refer to. */
export const WINDOW_SIZE = 32_768;
export const MAX_MATCH = 258;

/** Zeros that are appended to the input, so that reading ahead needs no bounds checks. */
const PADDING = /* @__PURE__ */ new Uint8Array(1_024);
const MAX_CODE_BYTES = 2;
/** The input that one match can consume, including the refills of the bit buffer. */
const MAX_SYMBOL_BYTES = 8;
/** 19 code lengths of 3 bits and 316 of up to 14 bits. */
const MAX_HEADER_BYTES = 600;
/** The bits available after a refill: enough for one code or for its extra bits. */
const REFILL_BITS = 16;
const END_OF_BLOCK = 256;
const CODE_LENGTH_ORDER = [16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15];

type BlockCodes = readonly [literals: HuffmanCode, distances: HuffmanCode];

/**
 * Decodes DEFLATE streams from a queue into a buffer. Between calls to `run`, the caller may
 * replace the buffer's contents with their last {@linkcode WINDOW_SIZE} bytes.
 */
export class Inflater {
  readonly #input: ChunkQueue;
  readonly #out: OutputBuffer;
  readonly #pauseAt: number;
  #inputEnd = Infinity;
  /** The output of the current stream so far. Matches cannot reach back further. */
  #produced = 0;
  /** Between steps, it holds fewer than 8 bits, from the last byte consumed. */
  #bitBuffer = 0;
  #bitCount = 0;
  #isFinalBlock = false;
  /** The bytes left in the current stored block. */
  #storedLength = 0;
  /** The codes of the current compressed block. */
  #codes: BlockCodes | undefined;

  /** `run` pauses once `out` has `pauseAt` bytes, and overshoots by less than one match. */
  constructor(input: ChunkQueue, out: OutputBuffer, pauseAt: number = out.maxBytes + 1) {
    this.#input = input;
    this.#out = out;
    this.#pauseAt = pauseAt;
  }

  /** The offset at which the input ends and the padding starts. `Infinity` until `endInput`. */
  get inputEnd(): number {
    return this.#inputEnd;
  }

  /** Signals that all input is in the queue. */
  endInput(): void {
    this.#inputEnd = this.#input.offset + this.#input.length;
    this.#input.push(PADDING);
  }

  /** Starts a new stream at the current position of the queue. */
  reset(): void {
    this.#produced = this.#bitBuffer = this.#bitCount = 0;
    this.#isFinalBlock = false;
  }

  /**
   * Decodes as much as possible. After `"end"`, the queue is at the first byte after the stream.
   *
   * @throws {DecodeError} `limit` if a limit of the output buffer is exceeded.
   */
  run(): InflateStatus {
    for (;;) {
      const start = this.#out.length;
      const status = this.#step();
      this.#produced += this.#out.length - start;
      // An invalid code near the end of the input may have been read from the padding.
      const lookahead = status === "corrupt" ? MAX_CODE_BYTES : 0;
      if (this.#input.offset + lookahead > this.#inputEnd) return "truncated";
      if (status !== undefined) return status;
    }
  }

  #step(): InflateStatus | undefined {
    if (this.#out.length >= this.#pauseAt) return "output-full";
    if (this.#storedLength > 0) return this.#copyStored();
    if (this.#codes) return this.#decodeSymbols(...this.#codes);
    return this.#isFinalBlock ? "end" : this.#readBlockHeader();
  }

  #readBlockHeader(): InflateStatus | undefined {
    const input = this.#input;
    if (!input.has(MAX_SYMBOL_BYTES)) return "need-input";
    // Only a dynamic block has a long header. Waiting for that much would copy a small input.
    const isDynamic = ((this.#bitBuffer | input.bytes[input.at]! << this.#bitCount) & 6) === 4;
    if (isDynamic && !input.has(MAX_HEADER_BYTES)) return "need-input";
    this.#isFinalBlock = this.#readBits(1) === 1;
    const type = this.#readBits(2);
    this.#codes = type === 1 ? getFixedCodes() : type === 2 ? this.#readDynamicCodes() : undefined;
    this.#unreadWholeBytes();
    if (type !== 0) return this.#codes ? undefined : "corrupt";

    // A stored block starts at a byte boundary, with its length and the length's complement.
    this.#bitBuffer = this.#bitCount = 0;
    const { view, at } = input;
    input.at += 4;
    this.#storedLength = view.getUint16(at, true);
    return (view.getUint16(at + 2, true) ^ this.#storedLength) === 0xffff ? undefined : "corrupt";
  }

  #copyStored(): InflateStatus | undefined {
    const input = this.#input;
    const remaining = this.#inputEnd - input.offset;
    if (remaining <= 0) return "truncated";
    if (!input.has(1)) return "need-input";
    const capacity = this.#pauseAt - this.#out.length;
    const n = Math.min(this.#storedLength, remaining, input.bytes.length - input.at, capacity);
    const { offset } = input;
    this.#out.append(input.take(n), offset);
    this.#storedLength -= n;
    return undefined;
  }

  /** Reads the codes of a dynamic block (section 3.2.7). Returns `undefined` if they are invalid. */
  #readDynamicCodes(): BlockCodes | undefined {
    // Limit the number of tables, because 17 bytes of input can take 8 microseconds to decode.
    this.#out.countPart(this.#input.offset);
    const literalCount = this.#readBits(5) + 257;
    const distanceCount = this.#readBits(5) + 1;
    const codeLengthCount = this.#readBits(4) + 4;
    if (literalCount > 286 || distanceCount > 30) return undefined;
    const codeLengths = new Uint8Array(CODE_LENGTH_ORDER.length);
    for (let i = 0; i < codeLengthCount; i++) {
      codeLengths[CODE_LENGTH_ORDER[i]!] = this.#readBits(3);
    }
    const code = buildCode(codeLengths, 0);
    const lengths = code && this.#readCodeLengths(code, literalCount + distanceCount);
    if (lengths === undefined || lengths[END_OF_BLOCK] === 0) return undefined;
    const literals = buildCode(lengths.subarray(0, literalCount), 1);
    const distances = buildCode(lengths.subarray(literalCount), 1);
    return literals && distances && [literals, distances];
  }

  /** Symbols 0 to 15 are lengths, 16 repeats the previous length, and 17 and 18 repeat zero. */
  #readCodeLengths({ table, mask }: HuffmanCode, count: number): Uint8Array | undefined {
    const lengths = new Uint8Array(count);
    for (let i = 0; i < count;) {
      this.#refill();
      const entry = table[this.#bitBuffer & mask]!;
      if (entry === 0) return undefined;
      this.#readBits(entry & 15);
      const symbol = entry >> 4;
      if (symbol < 16) {
        lengths[i++] = symbol;
        continue;
      }
      const value = symbol === 16 ? lengths[i - 1] : 0;
      const end = i + (symbol < 18 ? this.#readBits(symbol - 14) + 3 : this.#readBits(7) + 11);
      if (value === undefined || end > count) return undefined;
      lengths.fill(value, i, end);
      i = end;
    }
    return lengths;
  }

  /**
   * Decodes literals and matches until the block, the chunk or the output space ends. Nearly all
   * the time is spent here, so the state is kept in local variables and the refills are inlined.
   */
  #decodeSymbols(literals: HuffmanCode, distances: HuffmanCode): InflateStatus | undefined {
    const input = this.#input;
    if (!input.has(MAX_SYMBOL_BYTES)) return "need-input";
    const { bytes } = input;
    const { table, mask } = literals;
    const base = input.offset - input.at;
    const inputEnd = this.#inputEnd - base;
    const lastStart = bytes.length - MAX_SYMBOL_BYTES;
    const uncheckedEnd = Math.min(lastStart, inputEnd) | 0;
    const pauseAt = this.#pauseAt;
    let { at } = input;
    let { bytes: out, length: n } = this.#out;
    const historyStart = Math.max(n - this.#produced, 0) | 0;
    let buffer = this.#bitBuffer;
    let bits = this.#bitCount;
    let previousLength = n;
    let status: InflateStatus | undefined;
    for (;;) {
      if (at > uncheckedEnd || n >= pauseAt) {
        if (at - (bits >> 3) > inputEnd) {
          n = previousLength; // The last symbol was read from the padding.
          status = "truncated";
          break;
        }
        if (at > lastStart || n >= pauseAt) break;
      }
      previousLength = n;
      if (bits < REFILL_BITS) {
        buffer |= (bytes[at]! | bytes[at + 1]! << 8) << bits;
        at += 2;
        bits += 16;
      }
      let entry = table[buffer & mask]! || decodeLongCode(literals, buffer);
      buffer >>>= entry & 15;
      bits -= entry & 15;
      const symbol = entry >> 4;
      if (symbol < END_OF_BLOCK) {
        if (entry === 0) {
          status = "corrupt";
          break;
        }
        if (n === out.length) out = this.#out.reserve(1, base + at, n);
        out[n++] = symbol;
        continue;
      }
      if (symbol === END_OF_BLOCK) {
        this.#codes = undefined;
        break;
      }
      let length = symbol - 254;
      if (symbol > 284) length = MAX_MATCH;
      else if (symbol > 264) {
        const extra = symbol - 261 >> 2;
        if (bits < REFILL_BITS) {
          buffer |= (bytes[at]! | bytes[at + 1]! << 8) << bits;
          at += 2;
          bits += 16;
        }
        length = ((symbol - 1 & 3 | 4) << extra) + 3 + (buffer & (1 << extra) - 1);
        buffer >>>= extra;
        bits -= extra;
      }
      if (bits < REFILL_BITS) {
        buffer |= (bytes[at]! | bytes[at + 1]! << 8) << bits;
        at += 2;
        bits += 16;
      }
      entry = distances.table[buffer & distances.mask]! || decodeLongCode(distances, buffer);
      buffer >>>= entry & 15;
      bits -= entry & 15;
      let distance = (entry >> 4) + 1;
      if (distance > 4) {
        if (bits < REFILL_BITS) {
          buffer |= (bytes[at]! | bytes[at + 1]! << 8) << bits;
          at += 2;
          bits += 16;
        }
        const extra = (distance - 1 >> 1) - 1;
        distance = ((distance - 1 & 1 | 2) << extra) + 1 + (buffer & (1 << extra) - 1);
        buffer >>>= extra;
        bits -= extra;
      }
      // The fixed codes include invalid symbols: 286, 287 and two distances beyond the window.
      if (entry === 0 || symbol > 285 || distance > WINDOW_SIZE || distance > n - historyStart) {
        status = "corrupt";
        break;
      }
      if (n + length > out.length) out = this.#out.reserve(length, base + at, n);
      copyMatch(out, n, distance, length);
      n += length;
    }
    input.at = at;
    this.#bitBuffer = buffer;
    this.#bitCount = bits;
    this.#out.length = n;
    this.#unreadWholeBytes();
    return status;
  }

  /** Reads up to 16 bits. */
  #readBits(n: number): number {
    this.#refill();
    const value = this.#bitBuffer & (1 << n) - 1;
    this.#bitBuffer >>>= n;
    this.#bitCount -= n;
    return value;
  }

  #refill(): void {
    const input = this.#input;
    for (; this.#bitCount < REFILL_BITS; this.#bitCount += 8) {
      this.#bitBuffer |= input.bytes[input.at++]! << this.#bitCount;
    }
  }

  /** Returns unused bytes to the queue, which is only possible until it moves to another chunk. */
  #unreadWholeBytes(): void {
    this.#input.at -= this.#bitCount >> 3;
    this.#bitCount &= 7;
    this.#bitBuffer &= (1 << this.#bitCount) - 1;
  }
}
