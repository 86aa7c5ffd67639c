import { describe, expect, it } from "vitest";
import { ByteQueue, type StreamSlice } from "../../../codec/capture/kafka/byte_queue.ts";
import type { Chunk } from "../../../codec/capture/kafka/chunk.ts";
import { timeAt } from "../../support/capture_writer.ts";
import { Random } from "../../support/random.ts";

/** One byte of the reference model. It has no value if it is in a hole. */
interface ModelByte {
  readonly value: number | undefined;
  readonly chunk: Chunk;
  readonly at: number;
}

function toModelBytes(chunk: Chunk): ModelByte[] {
  return Array.from({ length: chunk.length }, (_, at) => ({ value: chunk.bytes?.[at], chunk, at }));
}

function expectedSlice(start: number, all: readonly ModelByte[]): StreamSlice {
  const hole = all.findIndex(({ value }) => value === undefined);
  const captured = all.filter(({ value }) => value !== undefined);
  const packets = captured.flatMap(({ chunk: { packet } }) => packet === undefined ? [] : [packet]);
  const startedAt = all.find(({ chunk }) => chunk.t)?.chunk.t;
  const t = all.findLast(({ chunk }) => chunk.t)?.chunk.t;
  return {
    start,
    length: all.length,
    bytes: Uint8Array.from(all.slice(0, hole < 0 ? all.length : hole), ({ value }) => value!),
    missing: all.length - captured.length,
    ...(t && { startedAt, t }),
    packets: [...new Set(packets)].sort((a, b) => a - b),
    file: mergeFileRanges(captured),
    retransmitted: captured.some(({ chunk }) => chunk.retransmitted),
  };
}

function mergeFileRanges(all: readonly ModelByte[]): [number, number][] {
  const ranges: [number, number][] = [];
  for (const { chunk: { fileOffset }, at } of all) {
    if (fileOffset === undefined) continue;
    const last = ranges.at(-1);
    if (last && last[0] + last[1] === fileOffset + at) last[1]++;
    else ranges.push([fileOffset + at, 1]);
  }
  return ranges;
}

/** Generates mostly tiny chunks that are views of larger buffers, and occasional holes. */
class ChunkGenerator {
  readonly #random: Random;
  readonly #maxLength: number;
  #packet = 0;
  #offset = 40;

  constructor(random: Random, maxLength: number) {
    this.#random = random;
    this.#maxLength = maxLength;
  }

  next(): Chunk {
    const random = this.#random;
    const length = random.chance(3) ? 500 + random.below(30) : 1 + random.below(this.#maxLength);
    this.#packet++;
    if (random.chance(2)) return { length, cause: "snaplen", t: timeAt(this.#packet) };
    const around = random.bytes(length + random.below(3 * length));
    const fileOffset = this.#offset;
    this.#offset += length + (random.chance(50) ? 70 : 0);
    return {
      bytes: around.subarray(0, length),
      length,
      ...(random.chance(80) && { t: timeAt(1_000 * this.#packet, random.below(9)) }),
      ...(random.chance(90) && { packet: this.#packet }),
      ...(random.chance(90) && { fileOffset }),
      ...(random.chance(10) && { retransmitted: true }),
    };
  }
}

function compareWithModel(seed: number): void {
  const random = new Random(seed);
  const chunks = new ChunkGenerator(random, random.one([1, 4, 40]));
  const queue = new ByteQueue();
  let model: ModelByte[] = [];
  let position = 0;
  for (let step = 0; step < 40; step++) {
    for (let n = random.below(random.one([2, 100, 700])); n > 0; n--) {
      const chunk = chunks.next();
      queue.push(chunk);
      for (const byte of toModelBytes(chunk)) model.push(byte);
    }
    if (random.chance(50)) queue.detach();
    expect([queue.position, queue.length]).toEqual([position, model.length]);
    expect(queue.captured).toBe(model.filter(({ value }) => value !== undefined).length);
    expect(describeQueue(queue)).toEqual(describeModel(model));
    expect(queue.peek(4)).toEqual(expectedSlice(0, model.slice(0, 4)).bytes);
    const n = random.chance(30) ? model.length : random.below(model.length + 1);
    if (n === 0) continue;
    const all = expectedSlice(position, model.slice(0, n));
    const taken = { ...all, ...(all.missing > 0 && { holeCause: "snaplen" }) };
    expect(queue.take(n)).toEqual(taken);
    model = model.slice(n);
    position += n;
  }
}

function describeQueue(queue: ByteQueue): unknown[] {
  return queue.chunks.map(({ bytes, length, t }) => ({ bytes: bytes && [...bytes], length, t }));
}

function describeModel(all: readonly ModelByte[]): unknown[] {
  const byChunk = new Map<Chunk, number[]>();
  for (const { chunk, value } of all) {
    if (!byChunk.has(chunk)) byChunk.set(chunk, []);
    byChunk.get(chunk)!.push(value!);
  }
  return [...byChunk].map(([{ bytes, t }, values]) => {
    return { bytes: bytes && values, length: values.length, t };
  });
}

/** Returns a queue with one byte left of 1,500 chunks. */
function createDrainedQueue(): ByteQueue {
  const queue = new ByteQueue();
  for (let i = 0; i < 1_500; i++) queue.push({ bytes: new Uint8Array(600), length: 600 });
  queue.detach();
  queue.take(1_500 * 600 - 1);
  return queue;
}

describe("ByteQueue", () => {
  it("matches a byte-by-byte model under random operations", () => {
    for (let seed = 0; seed < 10; seed++) compareWithModel(seed);
  });

  it("detaches new chunks after it has discarded many consumed ones", () => {
    const queue = createDrainedQueue();
    const chunk = new Uint8Array(5_000).fill(9);
    queue.push({ bytes: chunk.subarray(0, 999), length: 999 });
    queue.detach();
    chunk.fill(0);
    expect(queue.take(1_000).bytes.subarray(1)).toEqual(new Uint8Array(999).fill(9));
  });
});
