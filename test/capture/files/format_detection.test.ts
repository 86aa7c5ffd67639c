import { describe, expect, it } from "vitest";
import { DecodeError } from "kafka-wire";
import { outcome } from "../../protocol/records/reference_batches.ts";
import { ascii, counting } from "../../support/capture_writer.ts";
import { fromHex } from "../../support/hex.ts";
import { formatProblems, readItems } from "./read_items.ts";

/** Reads a file in chunks of `size` bytes. */
function read(file: Uint8Array, size = Infinity) {
  const cuts = Array.from({ length: file.length / size }, (_, i) => (i + 1) * size);
  return readItems(file, { cuts });
}

describe("PacketReader formats", () => {
  it("names an unsupported format and explains how to convert it", () => {
    const zstd = "a zstd file. Decompress it with unzstd first.";
    const cases: readonly [file: Uint8Array, found: string, description: string][] = [
      [fromHex("28b52ffd00"), "zstd", zstd],
      [fromHex("04224d1800"), "lz4", "an LZ4 file. Decompress it with unlz4 first."],
      [
        fromHex("736e6f6f7000000000"),
        "snoop",
        "a snoop file. Convert it with editcap -F pcapng first.",
      ],
      [fromHex("474d4255"), "netmon", "a NetMon file. Convert it with editcap -F pcapng first."],
      [ascii("a text of some length"), "unrecognized data", "unrecognized data"],
      [ascii("abc"), "unrecognized data", "unrecognized data"],
      [counting(0), "unrecognized data", "an empty input"],
    ];
    for (const [file, found, description] of cases) {
      for (const size of [Infinity, 1]) {
        const error = outcome(() => read(file, size));
        expect(error).toBeInstanceOf(DecodeError);
        expect(error).toMatchObject({
          reason: "unknown-format",
          found,
          problem: `expected pcap or pcapng, found ${description}`,
        });
      }
    }
  });

  it("treats an incomplete magic number as a truncated file", () => {
    for (const hex of ["d4", "d4c3", "a1b2c3", "0a0d0d"]) {
      const items = read(fromHex(hex));
      expect(formatProblems(items)).toEqual([
        `capture-truncated@0 ×1: The file is truncated ${hex.length / 2} ` +
        `byte${hex.length === 2 ? "" : "s"} into its header`,
      ]);
    }
  });
});
