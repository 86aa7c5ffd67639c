import { describe, expect, it } from "vitest";
import { concat } from "../../support/bytes.ts";
import { type Captured, counting, pack, pcapFile } from "../../support/capture_writer.ts";
import { formatProblems, readItems, selectPackets } from "./read_items.ts";

const ONE: Captured = { t: { seconds: 7, nanoseconds: 123_456_789 }, data: counting(5) };
const TWO: Captured = {
  t: { seconds: 4_294_967_295, nanoseconds: 999_999_000 },
  data: counting(3, 9),
  origLen: 70,
};

describe("PacketReader with pcap", () => {
  for (const bigEndian of [false, true]) {
    for (const nanoseconds of [false, true]) {
      it(`reads ${bigEndian ? "big" : "little"}-endian ${nanoseconds ? "nano" : "micro"}seconds`, () => {
        const file = pcapFile([ONE, TWO], { bigEndian, nanoseconds, linkType: 113 });
        expect(readItems(file)).toEqual([
          {
            kind: "packet",
            number: 1,
            t: { seconds: 7, nanoseconds: nanoseconds ? 123_456_789 : 123_456_000 },
            linkType: 113,
            data: ONE.data,
            origLen: 5,
            fileOffset: 40,
          },
          {
            kind: "packet",
            number: 2,
            t: TWO.t,
            linkType: 113,
            data: TWO.data,
            origLen: 70,
            fileOffset: 61,
          },
        ]);
      });
    }
  }

  it("uses the low 16 bits of the network field as the link type", () => {
    const file = pcapFile([ONE], { linkType: 0x1400_0071 });
    expect(selectPackets(readItems(file))[0]!.linkType).toBe(0x71);
  });

  it("uses the captured length if the original length is smaller", () => {
    const [packet] = selectPackets(readItems(pcapFile([{ data: counting(8), origLen: 3 }])));
    expect([packet!.data.length, packet!.origLen]).toEqual([8, 8]);
  });

  it("ignores the snap length", () => {
    for (const snaplen of [0, 1, 262_145, 0xffff_ffff]) {
      expect(selectPackets(readItems(pcapFile([ONE], { snaplen }))).length).toBe(1);
    }
  });

  it("carries over a timestamp fraction of a second or more", () => {
    const late = (seconds: number, fraction: number) =>
      pack([[4, seconds], [4, fraction], [8, 0]], false);
    const micro = concat(pcapFile([]), late(1, 999_999), late(1, 1_000_000), late(1, 0xffff_ffff));
    expect(selectPackets(readItems(micro)).map(({ t }) => t)).toEqual([
      { seconds: 1, nanoseconds: 999_999_000 },
      { seconds: 2, nanoseconds: 0 },
      { seconds: 4_295, nanoseconds: 967_295_000 },
    ]);
    const nano = concat(pcapFile([], { nanoseconds: true }), late(1, 1_000_000_000));
    expect(selectPackets(readItems(nano))[0]!.t).toEqual({ seconds: 2, nanoseconds: 0 });
  });

  it("stops at a packet larger than 256 MiB by default", () => {
    const announced = (n: number) =>
      concat(pcapFile([ONE]), pack([[8, 0], [4, n], [4, n]], false), counting(9));
    const whole = selectPackets(readItems(announced(0x1000_0001)));
    expect(whole.map(({ data }) => data.length)).toEqual([5]);
    expect(formatProblems(readItems(announced(0x1000_0001)))).toEqual([
      "capture-corrupt@45 ×1: The file is damaged. Stopped reading at the packet at byte 45: it is larger than 268435456 bytes",
    ]);
    expect(formatProblems(readItems(announced(0x1000_0000)))).toEqual([
      expect.stringContaining("it is larger than the snap length and the rest of the file"),
    ]);
    expect(formatProblems(readItems(announced(262_144)))).toEqual([
      "capture-truncated@45 ×1: The file is truncated 25 bytes into a packet",
    ]);
  });

  it("allows exactly limits.packetBytes", () => {
    for (const [packetBytes, read] of [[4, 0], [5, 2], [6, 2]] as const) {
      const file = pcapFile([ONE, ONE]);
      const items = readItems(file, { limits: { packetBytes } });
      expect([selectPackets(items).length, formatProblems(items).length]).toEqual([
        read,
        read === 2 ? 0 : 1,
      ]);
    }
  });

  it("returns the packets before a truncation and one problem", () => {
    const file = pcapFile([ONE, TWO, ONE]);
    const ends = [24, 45, 64, 85];
    for (let n = 1; n < file.length; n++) {
      const items = readItems(file.subarray(0, n));
      const whole = ends.filter((end) => end <= n).length - 1;
      expect(selectPackets(items).length).toBe(Math.max(whole, 0));
      const start = n < 24 ? 0 : ends[whole]!;
      const what = n < 24 ? "its header" : "a packet";
      const bytes = `${n - start} byte${n - start === 1 ? "" : "s"}`;
      expect(formatProblems(items)).toEqual(
        ends.includes(n) ? [] : [
          `capture-truncated@${start} ×1: The file is truncated ${bytes} into ${what}`,
        ],
      );
    }
  });

  it("reads an unknown major version and reports it", () => {
    const items = readItems(pcapFile([ONE], { version: [3, 0] }));
    expect(selectPackets(items).length).toBe(1);
    expect(formatProblems(items)).toEqual([
      "capture-version@0 ×1: Unknown pcap version; reading the file as version 2",
    ]);
  });

  it("reads an empty packet and a file without packets", () => {
    expect(selectPackets(readItems(pcapFile([{ data: counting(0) }])))[0]!.data).toEqual(
      counting(0),
    );
    expect(readItems(pcapFile([]))).toEqual([]);
  });

  it("returns views of the chunk and copies only packets that span chunks", () => {
    const buffer = concat(counting(3), pcapFile([ONE, TWO]));
    const file = buffer.subarray(3);
    const packets = selectPackets(readItems(file, { cuts: [62] }));
    expect(packets.map(({ data }) => data.buffer === buffer.buffer)).toEqual([true, false]);
    expect(packets.map(({ data }) => data)).toEqual([ONE.data, TWO.data]);
  });

  it("rejects a chunk after end() and a chunk that is not bytes", async () => {
    const { PacketReader } = await import("../../../codec/capture/files/packet_reader.ts");
    const reader = new PacketReader();
    expect(() => reader.push("text" as never)).toThrow(
      "Cannot read a chunk: expected Uint8Array, found string",
    );
    reader.end();
    expect(() => reader.push(counting(1))).toThrow(
      "Cannot push a chunk after end()",
    );
  });
});
