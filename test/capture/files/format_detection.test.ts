import { describe, expect, it } from "vitest";
import { DecodeError } from "kafka-wire";
import { outcome } from "../../protocol/records/reference_batches.ts";
import {
  ascii,
  concat,
  conversation,
  counting,
  enhancedPacket,
  interfaceBlock,
  pcapFile,
  pcapngFile,
} from "../../support/capture_writer.ts";
import { fromHex } from "../../support/hex.ts";
import { gzip } from "../../support/gzip.ts";
import { formatProblems, readItems, toJsonLines } from "./helpers.ts";

const packets = conversation({
  requests: [counting(30)],
  responses: [counting(200)],
  segmentBytes: 64,
});
const pcap = pcapFile(packets);
const pcapng = pcapngFile(interfaceBlock(), ...packets.map((packet) => enhancedPacket(packet)));

/** Reads a file in chunks of `size` bytes. */
function read(file: Uint8Array, size = Infinity) {
  const cuts = Array.from({ length: file.length / size }, (_, i) => (i + 1) * size);
  return readItems(file, { cuts });
}

describe("PacketReader formats", () => {
  it("decompresses single- and multi-member gzip files, with offsets into the decompressed data", async () => {
    for (const file of [pcap, pcapng]) {
      const expected = toJsonLines(readItems(file));
      const halves = concat(
        await gzip(file.subarray(0, 300)),
        await gzip(file.subarray(300)),
      );
      for (const compressed of [await gzip(file), halves]) {
        expect(toJsonLines(read(compressed))).toEqual(expected);
        expect(toJsonLines(read(compressed, 7))).toEqual(expected);
      }
    }
  });

  it("returns the readable packets of a truncated gzip file and one problem", async () => {
    const compressed = await gzip(pcap);
    const whole = toJsonLines(readItems(pcap));
    let least = 0;
    for (let n = 1; n < compressed.length; n += 9) {
      const items = read(compressed.subarray(0, n));
      const problems = items.filter(({ kind }) => kind === "problem");
      expect(problems.map((problem) => problem.kind === "problem" && problem.code)).toEqual([
        "capture-truncated",
      ]);
      expect(toJsonLines(items.slice(0, -1))).toEqual(whole.slice(0, items.length - 1));
      expect(items.length).toBeGreaterThanOrEqual(least);
      least = items.length;
    }
    expect(least).toBeGreaterThan(3);
  });

  it("reports a wrong gzip checksum after all packets", async () => {
    const compressed = await gzip(pcap);
    compressed[compressed.length - 5]! ^= 1;
    const items = read(compressed);
    expect(items.length).toBe(packets.length + 1);
    expect(formatProblems(items)).toEqual([
      `capture-corrupt@${pcap.length} ×1: The gzip checksum does not match the decompressed data`,
    ]);
  });

  it("names an unsupported format and explains how to convert it", async () => {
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
      [await gzip(fromHex("28b52ffd00")), "zstd", zstd],
      [
        await gzip(await gzip(pcap)),
        "gzip",
        "a gzip file. Decompress it with gunzip first.",
      ],
      [ascii("a text of some length"), "unrecognized data", "unrecognized data"],
      [ascii("abc"), "unrecognized data", "unrecognized data"],
      [counting(0), "unrecognized data", "an empty input"],
      [await gzip(counting(0)), "unrecognized data", "an empty input"],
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
    for (const hex of ["d4", "d4c3", "a1b2c3", "0a0d0d", "1f"]) {
      const items = read(fromHex(hex));
      expect(formatProblems(items)).toEqual([
        `capture-truncated@0 ×1: The file is truncated ${hex.length / 2} ` +
        `byte${hex.length === 2 ? "" : "s"} into its header`,
      ]);
    }
  });
});
