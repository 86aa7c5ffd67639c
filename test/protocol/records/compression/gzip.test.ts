import { describe, expect, it } from "vitest";
import {
  compressGzip,
  decompressGzip,
  inflateGzip,
  storeGzip,
} from "../../../../codec/protocol/records/compression/gzip.ts";
import { concat } from "../../../support/capture_writer.ts";
import { Random } from "../../../support/random.ts";
import { sameBytes } from "../../../support/same.ts";
import { createGzipCases } from "./gzip_cases.ts";
import {
  findMishandledBitFlips,
  findUnrejectedTruncations,
  outcome,
  rows,
  samples,
} from "./hostile.ts";
import { kafkaBlocks } from "./kafka_blocks.ts";

const random = new Random(52);
const LARGE = "a line that is long enough for the stream of the platform\n".repeat(1_200);

describe("decompressGzip()", () => {
  it("reads blocks written by Kafka", async () => {
    const blocks = kafkaBlocks.filter(({ codec }) => codec === "gzip");
    for (const { text, block } of blocks) {
      expect(await outcome(decompressGzip, block) === text).toBe(true);
    }
    expect(blocks.length).toBe(3);
  });
  it("accepts and rejects the same small blocks as Kafka", async () => {
    expect(await differences("some text", decompressGzip)).toEqual([]);
  });
  it("accepts and rejects the same large blocks as Kafka", async () => {
    expect(await differences(LARGE, decompressGzip)).toEqual([]);
  });
  it("reads a second member in a large block", async () => {
    const plain = random.bytes(70_000);
    const block = concat(storeGzip(plain), storeGzip(plain), [9, 9, 9]);
    expect(sameBytes(await decompressGzip(block), concat(plain, plain))).toBe(true);
  });
  it("allows exactly maxBytes", async () => {
    const bad: string[] = [];
    for (const n of [0, 1, 1_000, 70_000, 200_000]) {
      for (const block of [storeGzip(random.bytes(n)), await compressGzip(rows(n))]) {
        for (const maxBytes of [Math.max(n - 1, 0), n, n + 1, Infinity]) {
          const length = await getLength(block, maxBytes);
          if (length !== (maxBytes < n ? "limit" : n)) bad.push(`${n} of ${maxBytes}: ${length}`);
        }
      }
    }
    expect(bad).toEqual([]);
  });
  it("treats a NaN or negative limit as 0", async () => {
    const block = storeGzip(Uint8Array.of(1));
    expect(await getLength(block, NaN)).toBe("limit");
    expect(await getLength(block, -1)).toBe("limit");
  });
  it("returns bytes that do not share memory with the input", async () => {
    for (const n of [10, 100_000]) {
      const block = storeGzip(new Uint8Array(n).fill(7));
      const bytes = await decompressGzip(block);
      block.fill(0);
      expect(bytes.byteLength).toBe(bytes.buffer.byteLength);
      expect(bytes.every((byte) => byte === 7)).toBe(true);
    }
  });
  it("uses the output of DecompressionStream if it matches the trailer", async () => {
    const plain = random.bytes(100_000);
    const block = storeGzip(plain);
    block[10] = 7; // An invalid block type, which the built-in inflater would reject.
    const stream = () => new TransformStream({ transform() {}, flush: (c) => c.enqueue(plain) });
    expect(sameBytes(await withStream("DecompressionStream", stream, block), plain)).toBe(true);
  });
  it("reads a block in the middle of a larger buffer", async () => {
    const plain = random.bytes(80_000);
    for (let offset = 0; offset < 8; offset++) {
      const around = concat(random.bytes(offset), storeGzip(plain), [1, 2, 3]);
      const block = around.subarray(offset, around.length - 3);
      expect(sameBytes(await decompressGzip(block), plain)).toBe(true);
    }
  });
});

describe("decompressGzip() falls back to the built-in inflater if DecompressionStream", () => {
  const plain = random.bytes(100_000);
  const block = storeGzip(plain);
  const engines: Record<string, () => Pick<TransformStream, "readable" | "writable">> = {
    "cannot be constructed": () => {
      throw new Error("No such format");
    },
    "produces no output": () => new TransformStream({ transform() {} }),
    "produces partial output": () =>
      new TransformStream({ flush: (c) => c.enqueue(plain.slice(0, 70_000)) }),
    "produces wrong output": () =>
      new TransformStream({ flush: (c) => c.enqueue(plain.slice().fill(1)) }),
    "fails on close": () => new TransformStream({ flush: (c) => c.error("no") }),
    "ends in the middle": () => new TransformStream({ transform: (_, c) => c.terminate() }),
    "ends before reading any input": () => ({
      readable: new ReadableStream({ start: (c) => c.close() }),
      writable: new WritableStream({ write: () => new Promise(() => {}) }),
    }),
    "produces unlimited output": () =>
      new TransformStream({ transform: (_, c) => c.enqueue(new Uint8Array(80_000_000)) }),
  };
  for (const [name, make] of Object.entries(engines)) {
    it(name, async () => {
      let made = 0;
      const counted = () => (made++, make());
      const bytes = await withStream("DecompressionStream", counted, block);
      expect(sameBytes(bytes, plain)).toBe(true);
      expect(made).toBe(1);
    });
  }
  it("is not available", async () => {
    const bytes = await withStream("DecompressionStream", undefined, block);
    expect(sameBytes(bytes, plain)).toBe(true);
  });
});

describe("compressGzip()", () => {
  it("round-trips and shrinks compressible data", async () => {
    const bad: string[] = [];
    for (const plain of samples((n) => random.bytes(n))) {
      const block = await compressGzip(plain);
      if (!sameBytes(await decompressGzip(block), plain)) bad.push(`${plain.length}`);
    }
    expect(bad).toEqual([]);
    expect((await compressGzip(rows(100_000))).length).toBeLessThan(25_000);
  });
  it("stores the data if CompressionStream is not available", async () => {
    for (const n of [0, 1, 65_535, 65_536, 200_000]) {
      const plain = random.bytes(n);
      const block = await withStream("CompressionStream", undefined, plain);
      expect(sameBytes(block, storeGzip(plain))).toBe(true);
      expect(sameBytes(inflateGzip(block), plain)).toBe(true);
    }
  });
});

describe("inflateGzip()", () => {
  it("accepts and rejects the same blocks as Kafka", async () => {
    expect(await differences("some text", inflateGzip)).toEqual([]);
    expect(await differences(LARGE, inflateGzip)).toEqual([]);
  });
  it("rejects a block truncated at any byte", async () => {
    for (const plain of [rows(60), new Uint8Array(0), random.bytes(40)]) {
      expect(await findUnrejectedTruncations(inflateGzip, await compressGzip(plain))).toEqual([]);
    }
  });
  it("rejects a second member truncated after its header", async () => {
    const first = storeGzip(rows(20));
    const block = concat(first, await compressGzip(rows(60)));
    const isAllowed = (n: number) => n >= first.length && n < first.length + 10;
    expect(await findUnrejectedTruncations(inflateGzip, block, isAllowed)).toEqual([]);
  });
  it("returns bytes or a DecodeError for every single-bit error", async () => {
    expect(await findMishandledBitFlips(inflateGzip, await compressGzip(rows(300)))).toEqual([]);
    expect(await findMishandledBitFlips(inflateGzip, storeGzip(rows(60)))).toEqual([]);
  });
  it("rejects a wrong size in the trailer", async () => {
    const bad: string[] = [];
    for (const size of [0, 1, 59, 61, 60 + 65_536, 2 ** 31, 2 ** 32 - 1]) {
      const block = storeGzip(rows(60));
      new DataView(block.buffer).setUint32(block.length - 4, size, true);
      const result = await outcome(inflateGzip, block);
      if (result !== "<corrupt>") bad.push(`${size}: ${result}`);
    }
    expect(bad).toEqual([]);
  });
  it("reads 65,536 members and rejects one more", async () => {
    const empty = [...storeGzip(new Uint8Array(0))];
    const members = new Uint8Array(65_537 * empty.length);
    for (let at = 0; at < members.length; at += empty.length) members.set(empty, at);
    expect(await outcome(inflateGzip, members.subarray(empty.length))).toBe("");
    expect(await outcome(inflateGzip, members)).toBe("<limit>");
  });
});

async function differences(
  text: string,
  open: (block: Uint8Array) => Uint8Array | Promise<Uint8Array>,
): Promise<string[]> {
  const bad: string[] = [];
  for (const [name, block, kafka] of createGzipCases(text)) {
    const result = await outcome(open, block);
    if (result !== (kafka ?? "<corrupt>")) bad.push(`${name}: ${result.slice(0, 40)}`);
  }
  return bad;
}

async function getLength(block: Uint8Array, maxBytes: number): Promise<number | string> {
  const open = (b: Uint8Array) => decompressGzip(b, { maxBytes });
  const result = await outcome(open, block);
  return result.startsWith("<limit") ? "limit" : result.length;
}

/** Runs the codec with a replaced global stream class, which it reads before its first await. */
function withStream(
  name: "DecompressionStream" | "CompressionStream",
  make: (() => Pick<TransformStream, "readable" | "writable">) | undefined,
  bytes: Uint8Array,
): Uint8Array | Promise<Uint8Array> {
  const own = Object.getOwnPropertyDescriptor(globalThis, name)!;
  const value = make && function () {
    return make();
  };
  Object.defineProperty(globalThis, name, { value, configurable: true });
  try {
    return name === "CompressionStream" ? compressGzip(bytes) : decompressGzip(bytes);
  } finally {
    Object.defineProperty(globalThis, name, own);
  }
}
