// Measures `readSegment`. The log is generated while it is read, so only the reader uses memory.

import process from "node:process";
import { crc32c } from "../../codec/protocol/records/crc32.ts";
import { encodePlainBatch, readSegment } from "../../codec/protocol/records/mod.ts";

const RECORDS = 100; // Per batch, each with a value of 1 KiB.
const CHUNK = 65_536;
const MIB = 1_048_576;

/** The result of reading one log. */
export interface SegmentRun {
  /** Throughput in MB/s. */
  readonly speed: number;
  /** The peak size of the heap and array buffers after garbage collection, in MiB. */
  readonly memory: number;
  readonly records: number;
}

/** Reads a log of `megabytes` MiB, or only computes the checksums of its batches. */
export async function segment(mode: "read" | "crc", megabytes: string): Promise<SegmentRun> {
  const totalBytes = Number(megabytes) * MIB;
  await run(mode, 16 * MIB); // Warm-up.
  const start = performance.now();
  const { bytes, records, memory } = await run(mode, totalBytes);
  return { speed: bytes / 1000 / (performance.now() - start), memory, records };
}

async function run(mode: "read" | "crc", totalBytes: number) {
  const meter = new MemoryMeter();
  let records = 0;
  const counter = { bytes: 0 };
  if (mode === "read") {
    for await (const event of readSegment(generateChunks(totalBytes, counter))) {
      if (event.kind === "record") records++;
      else meter.sample(counter.bytes);
    }
  } else {
    const batch = createBatch();
    for (; counter.bytes < totalBytes; counter.bytes += batch.length) {
      if (crc32c(batch, 21) === 0) throw new Error("Unexpected checksum of 0");
    }
  }
  return { bytes: counter.bytes, records, memory: meter.peak };
}

function createBatch(): Uint8Array {
  const value = new Uint8Array(1024).map((_, i) => i * 31 + (i >> 3));
  const records = Array.from({ length: RECORDS }, (_, i) => ({ timestamp: BigInt(i), value }));
  return encodePlainBatch({ records });
}

/** Yields consecutive batches in newly allocated chunks, as a file stream does. */
async function* generateChunks(
  totalBytes: number,
  counter: { bytes: number },
): AsyncGenerator<Uint8Array> {
  const batch = createBatch();
  const view = new DataView(batch.buffer);
  let [offset, at] = [0n, 0];
  while (counter.bytes < totalBytes || at > 0) {
    const chunk = new Uint8Array(CHUNK);
    let filled = 0;
    while (filled < CHUNK && (counter.bytes + filled < totalBytes || at > 0)) {
      if (at === 0) view.setBigInt64(0, offset); // The checksum excludes the base offset.
      const part = batch.subarray(at, at + CHUNK - filled);
      chunk.set(part, filled);
      filled += part.length;
      at = (at + part.length) % batch.length;
      if (at === 0) offset += BigInt(RECORDS);
    }
    counter.bytes += filled;
    yield await chunk.subarray(0, filled);
  }
}

/** Samples memory use every 8 MiB of input, if `gc` is exposed. */
class MemoryMeter {
  peak = 0;
  #next = 0;

  sample(bytes: number): void {
    if (bytes < this.#next) return;
    this.#next = bytes + 8 * MIB;
    const { gc } = globalThis as unknown as { gc?: () => void };
    if (gc === undefined) return;
    gc();
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    this.peak = Math.max(this.peak, (heapUsed + (arrayBuffers ?? 0)) / MIB);
  }
}
