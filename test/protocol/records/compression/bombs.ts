// Decompression bombs: small blocks that expand to a very large size.

import { compressLz4 } from "../../../../codec/protocol/records/compression/lz4.ts";
import { compressSnappy } from "../../../../codec/protocol/records/compression/snappy.ts";
import { concat } from "../../../support/bytes.ts";
import { fromHex } from "../../../support/hex.ts";
import { Bits, HEADER, lengths, trailer } from "./deflate_builder.ts";
import { repeated } from "./hostile.ts";
import { block, frame, RLE } from "./zstd_frames.ts";

export const GIB = 1_073_741_824;

/** Returns a gzip member of about `n` zeros, at two bits per 258 bytes, and its exact size. */
export function gzipZeros(
  n: number,
  crc = 0,
): { readonly block: Uint8Array; readonly size: number } {
  const start = new Bits().number(1, 1).number(2, 2);
  // Length 258 and distance 1 both have the code 0, so the matches are encoded as zero bytes.
  start.codes(lengths(286, { 0: 2, 256: 2, 285: 1 }), [1]).code(0b10, 2);
  const before = start.length;
  const head = start.align().bytes();
  const zeros = new Uint8Array(Math.ceil(n / 258 / 4));
  const odd = (start.length - before) % 2;
  const end = new Bits().number(0, odd).code(0b11, 2).bytes();
  const copies = (start.length - before + 8 * zeros.length + odd) / 2;
  const size = 1 + 258 * copies;
  return { block: concat(HEADER, head, zeros, end, trailer(crc, size)), size };
}

/** `size` zeros in chunks of 32 KiB. */
export function snappyZeros(size = GIB): Uint8Array {
  const all = compressSnappy(new Uint8Array(32_768));
  return concat(all.subarray(0, 16), repeated(all.subarray(16), size / 32_768));
}

/** 1 GiB in blocks of 64 KiB. */
export function lz4Zeros(): Uint8Array {
  const all = compressLz4(new Uint8Array(65_536));
  const blocks = repeated(all.subarray(7, -4), GIB / 65_536);
  return concat(all.subarray(0, 7), blocks, all.subarray(-4));
}

/** 1 GiB in RLE blocks of 128 KiB, which declare their size. */
export function zstdZeros(): Uint8Array {
  const blocks = repeated(Uint8Array.from(block(RLE, [0], 131_072, false)), GIB / 131_072 - 1);
  return frame({ blocks: concat(blocks, block(RLE, [0], 131_072)) });
}

/** 1 GiB of "ab" as zstd 1.5.4 compresses it. The blocks do not declare their size. */
export function zstdPairs(): Uint8Array {
  const next = repeated(fromHex("4c000008610100fcff391002"), GIB / 131_072 - 2);
  const blocks = concat(
    fromHex("540000 1061620100fbffe50e0b"),
    next,
    fromHex("4d0000 08610100fcff391002"),
  );
  return frame({ blocks });
}
