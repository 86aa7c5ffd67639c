import { Decompress as FzstdStream } from "fzstd";
import { describe, expect, it } from "vitest";
import { createZstdDecompressor, validateZstdBlock } from "kafka-wire/records";
import { OutputBuffer } from "../../../../codec/protocol/records/compression/output.ts";
import { readZstdHeader } from "../../../../codec/protocol/records/compression/zstd.ts";
import { storedZstd } from "../../../interop/stored_zstd.ts";
import { concat } from "../../../support/bytes.ts";
import { describeCodec } from "./conformance.ts";
import { outcome, repeated } from "./hostile.ts";
import { kafkaBlocks } from "./kafka_blocks.ts";
import { block, CHECKSUM, frame, RAW, RLE, SINGLE, skippable } from "./zstd_frames.ts";

const fzstd = createZstdDecompressor((ondata) => new FzstdStream(ondata));
const guard = (bytes: Uint8Array) => {
  validateZstdBlock(bytes);
  return bytes;
};
const ABC = block(RAW, [97, 98, 99]);

describeCodec("fzstd", "zstd", storedZstd, fzstd);

describe("createZstdDecompressor()", () => {
  it("does not expose the message of the stream's error", async () => {
    const zstd = createZstdDecompressor(() => ({
      push(bytes: Uint8Array): void {
        throw new TypeError(`secret ${bytes}`);
      },
    }));
    expect(await outcome((b) => zstd(b, request(100)), frame({}))).toBe("<corrupt>");
    expect(() => zstd(frame({}), request(100))).not.toThrow("secret");
  });
  it("passes only complete frames to the stream", () => {
    const seen: [number, boolean][] = [];
    const zstd = createZstdDecompressor((ondata) => ({
      push(bytes, final): void {
        seen.push([bytes.length, final]);
        ondata(Uint8Array.of(1, 2, 3));
      },
    }));
    const bytes = concat(skippable(9), frame({}), frame({ flags: CHECKSUM }));
    expect(zstd(bytes, request(100))).toEqual(Uint8Array.of(1, 2, 3, 1, 2, 3));
    expect(seen).toEqual([[12, true], [16, true]]);
  });
});

describe("validateZstdBlock()", () => {
  it("accepts complete frames within the limits", () => {
    for (const { block } of kafkaBlocks.filter(({ codec }) => codec === "zstd")) {
      validateZstdBlock(block);
    }
    validateZstdBlock(concat(skippable(7), frame({ flags: CHECKSUM })));
    expect(parseHeader(skippable(7)).skippable).toBe(true);
  });
  it("rejects data that is not a frame", async () => {
    const all: Record<string, Uint8Array> = {
      "nothing": new Uint8Array(0),
      "another magic number": concat([0x27], frame({}).subarray(1)),
      "a reserved bit": frame({ flags: 8 }),
      "block type 3": frame({ blocks: block(3, [97]) }),
      "a block above 128 KiB": frame({ blocks: block(RLE, [97], 131_073) }),
      "a block above the window": frame({ window: 0, blocks: block(RLE, [97], 1_025) }),
      "a dictionary": frame({ flags: 1, dictionary: [7] }),
      "a declared size its blocks cannot have": frame({ flags: 0x80, size: [4, 0, 0, 0] }),
      "a truncated last block": frame({}).subarray(0, -1),
      "a truncated checksum": frame({ flags: CHECKSUM }).subarray(0, -1),
      "a skippable frame beyond the block": skippable(9).subarray(0, 16),
    };
    const bad: string[] = [];
    for (const [name, bytes] of Object.entries(all)) {
      const result = await outcome(guard, bytes);
      if (result !== "<corrupt>") bad.push(`${name}: ${result}`);
    }
    expect(bad).toEqual([]);
  });
  it("limits the window to 8 MiB unless maxWindow is raised", async () => {
    const blocks = ABC;
    const eight = frame({ window: 13 << 3, blocks });
    const nine = frame({ window: 13 << 3 | 1, blocks });
    const most = frame({ window: 255, blocks });
    expect(await outcome(guard, eight)).not.toBe("<limit>");
    expect(await outcome(guard, nine)).toBe("<limit>");
    expect(await outcome(guard, most)).toBe("<limit>");
    expect(() => validateZstdBlock(nine, { maxWindow: 9_437_184 })).not.toThrow();
    expect(() => validateZstdBlock(nine, { maxWindow: 9_437_183 })).toThrow(
      "the window is larger than",
    );
    expect(() => validateZstdBlock(eight, { maxWindow: NaN })).toThrow("the window is larger than");
  });
  it("checks the declared size against maxBytes before reading a block", () => {
    const bytes = frame({
      flags: 0xc0,
      size: [255, 255, 255, 255, 255, 255, 255, 255],
      blocks: [],
    });
    expect(() => validateZstdBlock(bytes)).toThrow("larger than 67108864 bytes");
    const small = frame({ flags: 0x80, size: [101, 0, 0, 0], blocks: [] });
    expect(() => validateZstdBlock(small, { maxBytes: 100 })).toThrow("larger than 100 bytes");
  });
  it("sums the sizes of all blocks and frames", () => {
    const bytes = repeated(frame({ blocks: block(RLE, [97], 1_000) }), 10);
    expect(() => validateZstdBlock(bytes, { maxBytes: 9_999 })).toThrow("larger than 9999 bytes");
    expect(() => validateZstdBlock(bytes, { maxBytes: 10_000 })).not.toThrow();
  });
  it("rejects a frame with too many blocks for its window size", () => {
    const few = repeated(Uint8Array.from(block(RLE, [97], 1, false)), 8_191);
    const last = block(RLE, [97], 1);
    expect(() => validateZstdBlock(frame({ window: 13 << 3, blocks: concat(few, last) }))).not
      .toThrow();
    const more = concat(few, few.subarray(0, 4), last);
    expect(() => validateZstdBlock(frame({ window: 13 << 3, blocks: more }))).toThrow(
      "too many blocks",
    );
    expect(() => validateZstdBlock(frame({ window: 10 << 3, blocks: more }))).not.toThrow();
  });
  it("accepts 1,024 frames with content and rejects one more", () => {
    expect(() => validateZstdBlock(repeated(frame({}), 1_024))).not.toThrow();
    expect(() => validateZstdBlock(repeated(frame({}), 1_025))).toThrow("more than 1024 frames");
  });
  it("accepts 65,536 frames and blocks and rejects one more", async () => {
    const bytes = repeated(Uint8Array.from(skippable(0)), 65_537);
    expect(await outcome(guard, bytes.subarray(8))).not.toBe("<limit>");
    expect(await outcome(guard, bytes)).toBe("<limit>");
  });
});

function parseHeader(bytes: Uint8Array, offset = 0) {
  return readZstdHeader(bytes, offset, new OutputBuffer("zstd block"));
}

describe("readZstdHeader()", () => {
  it("reads every width of the content size and dictionary ID", () => {
    const seen: unknown[] = [];
    for (const [flags, size] of [[SINGLE, 1], [0x40, 2], [0x80, 4], [0xc0, 8]] as const) {
      for (const [flag, length] of [[0, 0], [1, 1], [2, 2], [3, 4]] as const) {
        const one = (n: number) => Array.from({ length: n }, (_, i) => i === 0 ? 9 : 0);
        const bytes = frame({ flags: flags | flag, size: one(size), dictionary: one(length) });
        const { headerSize, contentSize, dictionaryId } = parseHeader(bytes);
        seen.push([headerSize, contentSize, dictionaryId]);
      }
    }
    expect(seen).toEqual([
      ...[[6, 9, 0], [7, 9, 9], [8, 9, 9], [10, 9, 9]],
      ...[[8, 265, 0], [9, 265, 9], [10, 265, 9], [12, 265, 9]],
      ...[[10, 9, 0], [11, 9, 9], [12, 9, 9], [14, 9, 9]],
      ...[[14, 9, 0], [15, 9, 9], [16, 9, 9], [18, 9, 9]],
    ]);
  });
});

function request(maxBytes: number) {
  return { codec: "zstd", framing: "frame", maxBytes } as const;
}
