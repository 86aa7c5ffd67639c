// Builds DEFLATE streams bit by bit, including ones that no encoder would produce.

import { crc32 } from "../../../../codec/protocol/records/crc32.ts";
import { concat } from "../../../support/bytes.ts";

/** A bit writer that fills each byte from its least significant bit. */
export class Bits {
  readonly #bytes: number[] = [];
  #n = 0;

  /** The number of bits written. */
  get length(): number {
    return this.#n;
  }

  /** Writes an `n`-bit integer, least significant bit first. */
  number(value: number, n: number): this {
    for (let i = 0; i < n; i++) this.#bit(value >>> i & 1);
    return this;
  }

  /** Writes an `n`-bit Huffman code, most significant bit first. */
  code(value: number, n: number): this {
    for (let i = n; i-- > 0;) this.#bit(value >>> i & 1);
    return this;
  }

  /** Pads with zeros to a byte boundary. */
  align(): this {
    while (this.#n % 8 !== 0) this.#bit(0);
    return this;
  }

  /** Aligns and writes whole bytes. */
  raw(bytes: Uint8Array): this {
    this.align();
    for (const byte of bytes) this.number(byte, 8);
    return this;
  }

  /** Writes the code lengths of a dynamic block, using a 4-bit code for each. */
  codes(literals: readonly number[], distances: readonly number[]): this {
    this.number(literals.length - 257, 5).number(distances.length - 1, 5).number(15, 4);
    for (const symbol of ORDER) this.number(symbol < 16 ? 4 : 0, 3);
    for (const length of [...literals, ...distances]) this.code(length, 4);
    return this;
  }

  bytes(): Uint8Array {
    return Uint8Array.from(this.#bytes);
  }

  #bit(bit: number): void {
    if (this.#n % 8 === 0) this.#bytes.push(0);
    this.#bytes[this.#n >> 3]! |= bit << (this.#n & 7);
    this.#n++;
  }
}

const ORDER = [16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15];

/** Returns the code lengths of `n` symbols, which are 0 unless specified. */
export function lengths(n: number, given: Readonly<Record<number, number>>): number[] {
  return Array.from({ length: n }, (_, symbol) => given[symbol] ?? 0);
}

/** Wraps DEFLATE data in a gzip member whose trailer matches `plain`. */
export function member(deflated: Uint8Array, plain: Uint8Array): Uint8Array {
  return concat(HEADER, deflated, trailer(crc32(plain), plain.length));
}

export const HEADER = [0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 255];

export function trailer(crc: number, size: number): number[] {
  return [crc, crc >>> 8, crc >>> 16, crc >>> 24, size, size >>> 8, size >>> 16, size >>> 24]
    .map((x) => x & 255);
}

/** Adds a stored block. */
export function stored(bits: Bits, last: number, bytes: Uint8Array): Bits {
  bits.number(last, 1).number(0, 2).align();
  return bits.number(bytes.length, 16).number(bytes.length ^ 0xffff, 16).raw(bytes);
}
