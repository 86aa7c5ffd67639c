import { describe, expect, it } from "vitest";
import { DecodeError } from "kafka-wire";
import { ChunkQueue } from "../../../codec/protocol/records/chunk_queue.ts";
import { concat } from "../../support/bytes.ts";
import {
  conversation,
  counting,
  enhancedPacket,
  ethernet,
  fragmentHeader,
  interfaceBlock,
  ipv4Fragments,
  ipv6,
  LINK,
  obsoletePacket,
  otherBlock,
  pcapFile,
  pcapngFile,
  secretsBlock,
  section,
  simplePacket,
  sll2,
  statistics,
  tcp,
  udp,
} from "../../support/capture_writer.ts";
import { Random } from "../../support/random.ts";
import { splitSweep } from "../../support/slow.ts";
import { enumerateSplits, readItems, readSegmentItems, toJsonLines } from "./read_items.ts";

const data = counting(5);
const smallPcap = pcapFile([{ data }, { data: counting(2), origLen: 9 }, { data: counting(0) }]);
const smallPcapng = pcapngFile(
  section({ bigEndian: true }),
  interfaceBlock({ resolution: 9 }),
  enhancedPacket({ data, drops: 2 }),
  section(),
  otherBlock(99, counting(7)),
  interfaceBlock(),
  simplePacket({ data }),
  statistics({ ifDrop: 1 }),
);

describe("PacketReader returns the same items", () => {
  const files: readonly [name: string, file: Uint8Array, step: number][] = [
    ["pcap", smallPcap, 1],
    ["pcapng", smallPcapng, 3],
  ];
  for (const [name, file, step] of files) {
    const all = [...enumerateSplits(file.length, step)];
    for (const [mark, splits] of splitSweep(all, 11)) {
      it(`however a ${name} file is split into chunks${mark}`, () => {
        const expected = toJsonLines(readItems(file));
        const others = splits.filter((cuts) =>
          toJsonLines(readItems(file, { cuts })).join() !== expected.join()
        );
        expect(others).toEqual([]);
        expect(all.length).toBeGreaterThan(2_000);
        expect(expected.length).toBe(3);
      });
    }
  }
});

describe("ChunkQueue", () => {
  it("preserves byte order for any mix of push, take and skip", () => {
    const random = new Random(7);
    const all = random.bytes(60_000);
    const queue = new ChunkQueue();
    let [pushed, read] = [0, 0];
    while (read < all.length) {
      const n = random.below(random.chance(30) ? 5_000 : 20);
      queue.push(all.subarray(pushed, pushed + n));
      pushed = Math.min(pushed + n, all.length);
      const wanted = random.below(random.chance(20) ? 9_000 : 40);
      expect(queue.has(wanted)).toBe(wanted <= pushed - read);
      if (random.chance(20)) read += queue.skip(random.below(50));
      else if (queue.has(wanted)) {
        expect(queue.take(wanted)).toEqual(all.subarray(read, read + wanted));
        read += wanted;
      }
      expect([queue.offset, queue.length]).toEqual([read, pushed - read]);
    }
  });

  it("buffers single-byte chunks with little overhead", () => {
    const queue = new ChunkQueue();
    for (let i = 0; i < 5_000; i++) queue.push(Uint8Array.of(i & 255));
    const seen = new Set<ArrayBufferLike>();
    for (let i = 0; i < 5_000; i++) {
      if (!queue.has(1)) throw new Error("The queue has fewer bytes than were pushed");
      seen.add(queue.bytes.buffer);
      queue.at++;
    }
    expect(seen.size).toBe(2);
  });

  it("throws if a chunk was detached before it was read", () => {
    const queue = new ChunkQueue();
    const chunk = new Uint8Array(2_000);
    queue.push(counting(5));
    queue.push(chunk);
    structuredClone(chunk.buffer, { transfer: [chunk.buffer] });
    expect(() => queue.has(1_000)).toThrow(
      "Cannot read a chunk: its buffer was detached after it was pushed",
    );
  });

  it("does not allocate for bytes that have not arrived", () => {
    const queue = new ChunkQueue();
    queue.push(counting(10));
    expect(queue.has(2 ** 40)).toBe(false);
    expect(queue.length).toBe(10);
  });
});

const segment = tcp(40_000, 9092, { seq: 1, payload: counting(40) });
const seeds: readonly (readonly [name: string, file: Uint8Array])[] = [
  ["pcap", pcapFile(conversation({ requests: [data], responses: [counting(20)] }))],
  [
    "pcap with fragments",
    pcapFile([
      ...ipv4Fragments("10.0.0.1", "10.0.0.2", segment, 24).map((data) => ({ data })),
      {
        data: ipv6("::1", "::2", segment, {
          extensions: [[0, counting(7)], fragmentHeader(1, 0, true)],
        }),
      },
    ], { linkType: LINK.raw }),
  ],
  [
    "pcap with tunnels",
    pcapFile([
      {
        data: ethernet(
          ipv6("::1", "::2", udp(9, 4789, concat(counting(8), ethernet(segment))), {
            protocol: 17,
          }),
        ),
      },
      { data: ethernet(segment, { vlan: [1, 2], qinq: 3 }) },
    ]),
  ],
  [
    "pcapng",
    pcapngFile(
      section({ bigEndian: true }),
      interfaceBlock({ linkType: LINK.sll2, resolution: 0x84, offset: 5 }),
      enhancedPacket({ data: sll2(segment), drops: 1 }),
      obsoletePacket({ data: sll2(segment) }),
      section(),
      interfaceBlock({ linkType: LINK.raw }),
      simplePacket({ data: segment }),
      statistics({ osDrop: 1 }),
      secretsBlock("key"),
    ),
  ],
];

/** Returns a copy with some bytes changed and possibly some removed, duplicated or truncated. */
function mutated(file: Uint8Array, random: Random): Uint8Array {
  const copy = file.slice();
  for (let i = random.below(4); i >= 0; i--) {
    copy[random.below(copy.length)] = random.one([0, 1, 4, 127, 128, 255, random.below(256)]);
  }
  const [a, b] = [random.below(copy.length), random.below(copy.length)];
  switch (random.below(6)) {
    case 0:
      return copy.subarray(0, a);
    case 1:
      return concat(copy.subarray(0, a), copy.subarray(b));
    default:
      return copy;
  }
}

describe("PacketReader and SegmentReader never throw on mutated files", () => {
  for (const [name, file] of seeds) {
    it(name, () => {
      const random = new Random(name.length);
      const counts = { items: 0, rejected: 0 };
      for (let i = 0; i < 300; i++) {
        try {
          counts.items += readSegmentItems(mutated(file, random)).length;
        } catch (error) {
          if (!(error instanceof DecodeError) || error.reason !== "unknown-format") throw error;
          counts.rejected++;
        }
      }
      expect(counts.items).toBeGreaterThan(50);
      expect(counts.rejected).toBeLessThan(100);
    });
  }
});
