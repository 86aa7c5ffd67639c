// Snappy, either raw or in the chunked "xerial" framing of the snappy-java library.

import { createMatchTable, findMatches } from "./matches.ts";
import { copyBytes, copyMatch, OutputBuffer, readInt32LE } from "./output.ts";

const SUBJECT = "snappy block";
const XERIAL_MAGIC = [0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59, 0];
const XERIAL_HEADER_SIZE = 16; // The magic and two version fields, which Kafka ignores.
const MAX_RATIO = 22; // A copy element of 3 bytes produces at most 64.
const CHUNK_SIZE = 32_768;

/**
 * Decompresses a snappy block. The framing is detected unless it is specified.
 *
 * @throws {DecodeError} `corrupt`, or `limit` if the output exceeds `maxBytes` (default 64 MiB).
 */
export function decompressSnappy(
  block: Uint8Array,
  { maxBytes, framing = detectSnappyFraming(block) }: {
    readonly maxBytes?: number;
    readonly framing?: string;
  } = {},
): Uint8Array {
  const out = new OutputBuffer(SUBJECT, maxBytes);
  if (framing === "xerial") readXerial(block, out);
  else readRaw(block, 0, block.length, out);
  return out.finish();
}

/** Detects the framing. This is unambiguous: the xerial magic is not a valid raw block. */
export function detectSnappyFraming(block: Uint8Array): "xerial" | "raw" {
  return isXerial(block, 0) ? "xerial" : "raw";
}

function isXerial(block: Uint8Array, at: number): boolean {
  return XERIAL_MAGIC.every((byte, i) => block[at + i] === byte);
}

/** Reads chunks, each a big-endian length and a raw block. The header may repeat between them. */
function readXerial(block: Uint8Array, out: OutputBuffer): void {
  out.requireInput(XERIAL_HEADER_SIZE, block, 0);
  if (!isXerial(block, 0)) throw out.corrupt(0, "invalid xerial header");
  for (let at = XERIAL_HEADER_SIZE; at < block.length; out.countPart(at)) {
    out.requireInput(4, block, at);
    if (isXerial(block, at)) {
      out.requireInput(XERIAL_HEADER_SIZE, block, at);
      at += XERIAL_HEADER_SIZE;
      continue;
    }
    const n = new DataView(block.buffer, block.byteOffset + at, 4).getUint32(0);
    out.requireInput(n, block, at += 4);
    readRaw(block, at, at += n, out);
  }
}

function readRaw(block: Uint8Array, at: number, end: number, out: OutputBuffer): void {
  const first = skipSize(block, at, end, out);
  const size = readSize(block, at, first);
  out.checkDeclaredSize(size, at);
  if (size > MAX_RATIO * (end - first)) {
    throw out.corrupt(at, "the declared size is too large for a block of this length");
  }
  out.reserve(size, at);
  readElements(block, first, end, out, size);
}

function skipSize(block: Uint8Array, at: number, end: number, out: OutputBuffer): number {
  for (let i = at; i < Math.min(end, at + 5);) if (block[i++]! < 128) return i;
  throw out.corrupt(at, "the declared size is not a valid varint");
}

/** Reads the decompressed size, an unsigned varint. */
function readSize(block: Uint8Array, at: number, end: number): number {
  let size = 0;
  for (let i = end; i-- > at;) size = size * 128 + (block[i]! & 127);
  return size;
}

/** Decodes literal and copy elements, which must produce exactly `size` bytes. */
function readElements(
  block: Uint8Array,
  at: number,
  end: number,
  out: OutputBuffer,
  size: number,
): void {
  const { bytes, length: start } = out;
  const limit = start + size;
  let n = start;
  while (at < end) {
    const tag = block[at++]!;
    const kind = tag & 3;
    let length = (tag >> 2) + 1;
    let distance = 0;
    if (kind === 0 && length > 60) {
      const extra = length - 60;
      length = (readInt32LE(block, at) & -1 >>> 32 - 8 * extra) + 1;
      at += extra;
    } else if (kind === 1) {
      length = (tag >> 2 & 7) + 4;
      distance = tag >> 5 << 8 | block[at++]!;
    } else if (kind === 2) {
      distance = block[at]! | block[at + 1]! << 8;
      at += 2;
    } else if (kind === 3) {
      distance = readInt32LE(block, at);
      at += 4;
    }
    if (length < 1 || length > limit - n) {
      throw out.corrupt(at, "the content is longer than the declared size");
    }
    if (kind === 0) {
      if (length > end - at) throw out.corrupt(at, "a literal extends past the end of the block");
      copyBytes(block, at, bytes, n, length);
      at += length;
    } else {
      if (at > end || distance < 1 || distance > n - start) {
        throw out.corrupt(at, "invalid copy offset");
      }
      copyMatch(bytes, n, distance, length);
    }
    n += length;
  }
  if (n < limit) throw out.corrupt(end, "the content is shorter than the declared size");
  out.length = limit;
}

/** Compresses with xerial framing and 32 KiB chunks, as the Java producer does. */
export function compressSnappy(bytes: Uint8Array): Uint8Array {
  const block = new Uint8Array(maxCompressedSize(bytes.length));
  block.set([...XERIAL_MAGIC, 0, 0, 0, 1, 0, 0, 0, 1]);
  const table = createMatchTable();
  let at = XERIAL_HEADER_SIZE;
  for (let start = 0; start < bytes.length; start += CHUNK_SIZE) {
    const end = Math.min(start + CHUNK_SIZE, bytes.length);
    const next = writeRaw(bytes, start, end, block, at + 4, table);
    new DataView(block.buffer).setUint32(at, next - at - 4);
    at = next;
  }
  return block.slice(0, at);
}

/** An upper bound for incompressible data, which grows by at most one byte in 64. */
function maxCompressedSize(n: number): number {
  return XERIAL_HEADER_SIZE + n + (n >> 5) + 16 * Math.ceil(n / CHUNK_SIZE);
}

/** Writes one raw block and returns the position after it. */
function writeRaw(
  bytes: Uint8Array,
  start: number,
  end: number,
  block: Uint8Array,
  at: number,
  table: Int32Array,
): number {
  at = writeSize(end - start, block, at);
  const rest = findMatches(bytes, start, end, table, (from, to, distance, n) => {
    at = writeLiteral(bytes, from, to, block, at);
    at = writeCopy(distance, n, block, at);
  });
  return writeLiteral(bytes, rest, end, block, at);
}

function writeSize(size: number, block: Uint8Array, at: number): number {
  for (; size > 127; size >>= 7) block[at++] = size & 127 | 128;
  block[at++] = size;
  return at;
}

function writeLiteral(
  bytes: Uint8Array,
  from: number,
  to: number,
  block: Uint8Array,
  at: number,
): number {
  const n = to - from;
  if (n === 0) return at;
  if (n <= 60) block[at++] = n - 1 << 2;
  else {
    block[at++] = 61 << 2;
    block[at++] = n - 1;
    block[at++] = n - 1 >> 8;
  }
  copyBytes(bytes, from, block, at, n);
  return at + n;
}

function writeCopy(distance: number, n: number, block: Uint8Array, at: number): number {
  for (; n > 0; n -= 64) {
    block[at++] = Math.min(n, 64) - 1 << 2 | 2;
    block[at++] = distance;
    block[at++] = distance >> 8;
  }
  return at;
}
