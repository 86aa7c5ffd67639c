import { describe, expect, it } from "vitest";
import type { DecoderLimits } from "../../../codec/capture/options.ts";
import type { CaptureProblem, Pdu, Segment } from "../../../codec/capture/packet.ts";
import {
  type Captured,
  concat,
  counting,
  enhancedPacket,
  ethernet,
  fragmentHeader,
  interfaceBlock,
  ipv4,
  ipv4Fragments,
  ipv6,
  ipv6Fragments,
  LINK,
  pcapngFile,
  simplePacket,
  tcp,
  timeAt,
  udp,
} from "../../support/capture_writer.ts";
import { toHex } from "../../support/hex.ts";
import { Random } from "../../support/random.ts";
import {
  formatProblems,
  formatSegment,
  readSegmentItems,
  segmentItems,
  selectSegments,
} from "../files/helpers.ts";

const payload = counting(100);
const segment = tcp(1, 2, { seq: 9, payload });
const A = "10.0.0.1";
const B = "10.0.0.2";
const WHOLE = `10.0.0.1:1 > 10.0.0.2:2 9 16 ${toHex(payload)}`;
const MISSING = "fragments are missing";

const v4 = (size = 40, id = 1, bytes: Uint8Array = segment) =>
  ipv4Fragments(A, B, bytes, size, { id });
const v6 = (size = 40, id = 1) => ipv6Fragments("::1", "::2", segment, size, id);

type Item = Segment | Pdu | CaptureProblem;

function read(
  packets: readonly (Uint8Array | Captured)[],
  limits: Partial<DecoderLimits> = {},
): Item[] {
  const captured = packets.map((packet, i) =>
    packet instanceof Uint8Array ? { t: timeAt(100 * i), data: packet } : packet
  );
  return segmentItems(captured, { linkType: LINK.raw, limits });
}

/** Returns the segments and problems as text. */
function reported(items: readonly Item[]): string[] {
  return items.map((item) =>
    item.kind === "segment" ? formatSegment(item) : item.kind === "problem" ? item.text : item.kind
  );
}

describe("SegmentReader with IP fragments", () => {
  it("reassembles fragments in any order", () => {
    const [a, b, c] = v4();
    const orders = [[a, b, c], [a, c, b], [b, a, c], [b, c, a], [c, a, b], [c, b, a]];
    for (const order of orders) expect(reported(read(order.map((part) => part!)))).toEqual([WHOLE]);
    const [d, e, f] = v6();
    for (const order of [[d, e, f], [f, e, d], [e, f, d]]) {
      expect(reported(read(order.map((part) => part!)))).toEqual([
        `[::1]:1 > [::2]:2 9 16 ${toHex(payload)}`,
      ]);
    }
  });

  it("uses the time and packet number of the last fragment, and no file offset", () => {
    expect(read(v4())).toEqual([
      {
        kind: "segment",
        flow: expect.objectContaining({ key: "10.0.0.1:1 > 10.0.0.2:2" }),
        seq: 9,
        ack: 0,
        flags: 16,
        payload,
        hole: 0,
        t: timeAt(200),
        packet: 3,
      },
    ]);
    expect("fileOffset" in read(v4())[0]!).toBe(false);
  });

  it("separates datagrams by address, identification and protocol", () => {
    const others = [
      ipv4Fragments("10.0.0.9", B, segment, 40),
      ipv4Fragments(A, "10.0.0.9", segment, 40),
      v4(40, 2),
      v4(),
      ipv4Fragments(A, B, segment, 40, { protocol: 17 }),
    ];
    const mixed = [0, 1, 2].flatMap((i) => others.map((parts) => parts[i]!));
    const keys = selectSegments(read(mixed)).map(({ flow }) => flow.key);
    expect(keys).toEqual([
      "10.0.0.9:1 > 10.0.0.2:2",
      "10.0.0.1:1 > 10.0.0.9:2",
      "10.0.0.1:1 > 10.0.0.2:2",
      "10.0.0.1:1 > 10.0.0.2:2",
    ]);
    expect(formatProblems(read(mixed))).toEqual([]);
  });

  it("ignores fragments of other protocols", () => {
    const parts = ipv4Fragments(A, B, counting(100), 40, { protocol: 17 });
    expect(read(parts.slice(0, 2))).toEqual([]);
  });

  it("ignores duplicates before and after reassembly", () => {
    const [a, b, c] = v4().map((part) => part);
    expect(reported(read([a!, a!, b!, b!, c!, c!]))).toEqual([WHOLE]);
    expect(reported(read([a!, b!, c!, a!, b!, c!]))).toEqual([WHOLE]);
    const [d, e, f] = v6();
    expect(reported(read([d!, d!, e!, f!, e!, f!])).length).toBe(1);
  });

  it("starts a new datagram when an identification is reused with different data", () => {
    const of = (seq: number, first: number) => tcp(1, 2, { seq, payload: counting(100, first) });
    for (const other of [of(10, 50), of(10, 0)]) {
      const items = reported(read([...v4(), ...v4(40, 1, other)]));
      expect(items).toEqual([WHOLE, `10.0.0.1:1 > 10.0.0.2:2 10 16 ${toHex(other.subarray(20))}`]);
    }
  });

  it("prefers the lower position when IPv4 fragments overlap", () => {
    const at = (offset: number, bytes: Uint8Array, more: boolean) =>
      ipv4(A, B, bytes, { fragment: { offset, more } });
    const start = segment.subarray(0, 64);
    const lie = new Uint8Array(40).fill(255);
    const rest = segment.subarray(72);
    const parts = [at(0, start, true), at(72, rest, false), at(32, lie, true)];
    const expected = concat(start, lie.subarray(0, 8), rest);
    expect(reported(read(parts))).toEqual([
      `10.0.0.1:1 > 10.0.0.2:2 9 16 ${toHex(expected.subarray(20))}`,
    ]);
  });

  it("drops a datagram with overlapping IPv6 fragments, including its later fragments", () => {
    const at = (offset: number, end: number) =>
      ipv6("::1", "::2", segment.subarray(offset, end), {
        extensions: [fragmentHeader(3, offset, end < 120)],
      });
    for (
      const order of [[at(0, 64), at(56, 120)], [at(56, 120), at(0, 64)], [
        at(0, 64),
        at(8, 16),
        at(64, 120),
      ]]
    ) {
      expect(reported(read([...order, at(0, 64), at(64, 120)]))).toEqual([
        "Cannot read packet 2: IPv6 fragments overlap",
      ]);
    }
  });

  it("drops a datagram with conflicting fragments", () => {
    const at = (offset: number, n: number, more: boolean, id = 1) =>
      ipv4(A, B, counting(n), { id, fragment: { offset, more } });
    const fault = (n: number) =>
      `Cannot read packet ${n}: the fragment conflicts with other fragments of the same datagram`;
    expect(reported(read([at(40, 8, false), at(80, 8, true), at(0, 40, true)]))).toEqual([
      fault(2),
    ]);
    expect(reported(read([at(80, 8, true), at(40, 8, false), at(0, 40, true)]))).toEqual([
      fault(2),
    ]);
    expect(reported(read([at(40, 8, false), at(40, 16, false), at(0, 40, true)]))).toEqual([
      fault(2),
    ]);
  });

  it("reports a misaligned fragment and keeps its datagram", () => {
    const uneven = ipv4(A, B, counting(39), { fragment: { offset: 0, more: true } });
    expect(reported(read([uneven, ...v4()]))).toEqual([
      "Cannot read packet 1: the fragment length is not a multiple of 8",
      WHOLE,
    ]);
  });

  it("skips extension headers inside the reassembled data", () => {
    const inner = concat(Uint8Array.of(6, 0), counting(6), segment);
    const parts = [0, 64].map((offset) =>
      ipv6("::1", "::2", inner.subarray(offset, offset + 64), {
        protocol: 60,
        extensions: [fragmentHeader(1, offset, offset === 0)],
      })
    );
    expect(reported(read(parts))).toEqual([`[::1]:1 > [::2]:2 9 16 ${toHex(payload)}`]);
  });

  it("reports everything after the first truncated fragment as a hole", () => {
    const [a, b, c] = v4();
    const cut = (data: Uint8Array, n: number) => ({
      t: timeAt(0),
      data: data.subarray(0, data.length - n),
      origLen: data.length,
    });
    const at = `10.0.0.1:1 > 10.0.0.2:2 9 16`;
    expect(reported(read([a!, b!, cut(c!, 5)]))).toEqual([`${at} ${toHex(counting(95))}+5`]);
    expect(reported(read([a!, cut(b!, 5), c!]))).toEqual([`${at} ${toHex(counting(55))}+45`]);
    expect(reported(read([a!, cut(b!, 40), c!]))).toEqual([`${at} ${toHex(counting(20))}+80`]);
    expect(reported(read([cut(a!, 30), b!, c!]))).toEqual([
      "Cannot read packet 3: the TCP header is truncated",
    ]);
  });

  it("reassembles fragmented tunnel packets", () => {
    const inner = ethernet(ipv4("1.1.1.1", "2.2.2.2", segment));
    const outer = udp(9, 4789, concat(counting(8), inner));
    const packets = ipv4Fragments(A, B, outer, 40, { protocol: 17 }).map((data) => ({ data }));
    const items = segmentItems(packets, { linkType: LINK.raw });
    expect(reported(items)).toEqual([`1.1.1.1:1 > 2.2.2.2:2 9 16 ${toHex(payload)}`]);
  });

  it("keeps exactly 64 incomplete datagrams", () => {
    for (
      const [fragments, n, lost] of [[64, 63, 0], [64, 64, 0], [64, 65, 1], [3, 3, 0], [
        3,
        4,
        1,
      ]] as const
    ) {
      const all = Array.from({ length: n }, (_, id) => v4(64, id));
      const limits = fragments === 64 ? {} : { fragments };
      const [first, second] = [all.map(([a]) => a!), all.map(([, b]) => b!)];
      const items = read([...first, ...second.reverse()], limits);
      expect(selectSegments(items).length).toBe(n - lost);
      expect(formatProblems(items).map((text) => text.replace(/^.*Cannot/, "Cannot"))).toEqual(
        lost === 0 ? [] : [
          `Cannot read the datagram that starts in packet 1: ${MISSING}`,
          `Cannot read the datagram that starts in packet ${2 * n}: ${MISSING}`,
        ],
      );
    }
  });

  it("waits exactly 30 s of capture time for missing fragments", () => {
    for (
      const [fragmentMs, later, whole] of [
        [30_000, 29_999_999, 1],
        [30_000, 30_000_000, 1],
        [30_000, 30_000_001, 0],
        [5, 5_000, 1],
        [5, 5_001, 0],
      ] as const
    ) {
      const [a, b] = v4(64);
      const limits = fragmentMs === 30_000 ? {} : { fragmentMs };
      const items = read([{ t: timeAt(7), data: a! }, { t: timeAt(7 + later), data: b! }], limits);
      expect(selectSegments(items).length).toBe(whole);
      expect(formatProblems(items).length).toBe(whole ? 0 : 2);
    }
    const [a, b] = v4(64);
    expect(selectSegments(read([{ t: timeAt(1e9), data: a! }, { t: timeAt(0), data: b! }])).length)
      .toBe(1);
  });

  it("waits indefinitely if packets have no timestamps", () => {
    const [a, b] = v4(64);
    const t = timeAt(0);
    for (
      const blocks of [[simplePacket({ data: a! }), enhancedPacket({ t, data: b! })], [
        enhancedPacket({ t, data: b! }),
        simplePacket({ data: a! }),
      ]]
    ) {
      const file = pcapngFile(interfaceBlock({ linkType: LINK.raw }), ...blocks);
      expect(reported(readSegmentItems(file))).toEqual([WHOLE]);
    }
  });

  it("accepts datagrams of up to exactly 64 KiB", () => {
    const cases = [
      [65_535, {}, 1],
      [65_536, {}, 1],
      [65_537, {}, 0],
      [199, { fragmentBytes: 200 }, 1],
      [200, { fragmentBytes: 200 }, 1],
      [201, { fragmentBytes: 200 }, 0],
    ] as const;
    for (const [n, limits, whole] of cases) {
      const bytes = tcp(1, 2, { payload: new Uint8Array(n - 20) });
      const parts = ipv6Fragments("::1", "::2", bytes, n < 300 ? 8 : 9_000);
      const items = read(parts, limits);
      expect(selectSegments(items).length).toBe(whole);
      expect(reported(items).filter((text) => text.startsWith("Cannot"))).toEqual(
        whole ? [] : [
          `Cannot read packet ${parts.length}: ` +
          `the datagram is larger than ${n - 1} bytes`,
        ],
      );
    }
  });

  it("drops a datagram with more than 1,024 fragments", () => {
    const of = (n: number) =>
      ipv4Fragments(A, B, tcp(1, 2, { payload: new Uint8Array(8 * n - 20) }), 8);
    expect([1_024, 1_025].map((n) => selectSegments(read(of(n))).length)).toEqual([1, 0]);
  });

  it("reports incomplete datagrams and combines repeated reports", () => {
    const parts = Array.from({ length: 15 }, (_, id) => v4(64, id)[id % 2]!);
    const items = reported(read(parts));
    expect(items.length).toBe(11);
    expect(items[0]).toBe(`Cannot read the datagram that starts in packet 1: ${MISSING}`);
    expect(items[10]).toBe(`Cannot read 5 more datagrams: ${MISSING}`);
    expect(read(parts).at(-1)).toMatchObject({ code: "fragments-missing", count: 5 });
  });

  it("returns each datagram once or reports it incomplete, in any order and with duplicates", () => {
    const random = new Random(5);
    for (let round = 0; round < 40; round++) {
      const all = Array.from({ length: 5 }, (_, id) => v4(8 * (1 + random.below(9)), id)).flat();
      const doubled = all.flatMap((part) => random.chance(20) ? [part, part] : [part]);
      const shuffled = doubled.map((part) => [random.uint32(), part] as const)
        .sort(([a], [b]) => a - b).map(([, part]) => part);
      const items = reported(read(shuffled));
      expect(items).toEqual(Array(5).fill(WHOLE));
    }
  });
});
