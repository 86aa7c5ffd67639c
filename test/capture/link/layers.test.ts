import { describe, expect, it } from "vitest";
import { concat } from "../../support/bytes.ts";
import {
  type Captured,
  conversation,
  counting,
  enhancedPacket,
  ethernet,
  interfaceBlock,
  ip,
  ipv4,
  ipv6,
  LINK,
  loop,
  nullLink,
  pack,
  pcapFile,
  pcapngFile,
  raw,
  section,
  sll,
  sll2,
  tcp,
  timeAt,
  udp,
} from "../../support/capture_writer.ts";
import { toHex } from "../../support/hex.ts";
import {
  formatProblem,
  formatProblems,
  formatSegment,
  readSegmentItems,
  segmentItems,
  selectSegments,
} from "../files/read_items.ts";

const requests = [counting(10)];
const V4 = { requests, link: (ip: Uint8Array) => ip };
const V6 = {
  ...V4,
  client: { address: "fe80::1", port: 40_000 },
  server: { address: "2001:db8::2", port: 9092 },
};

/** The expected segments, whatever the encapsulation. */
const SEGMENTS = texts("10.0.0.1:40000", "10.0.0.2:9092");
const SEGMENTS6 = texts("[fe80::1]:40000", "[2001:db8::2]:9092");

function texts(client: string, server: string): string[] {
  const [there, back] = [`${client} > ${server}`, `${server} > ${client}`];
  return [
    `${there} 1000 2 `,
    `${back} 5000 18 `,
    `${there} 1001 16 `,
    `${there} 1001 24 ${toHex(counting(10))}`,
    `${there} 1011 17 `,
    `${back} 5001 17 `,
    `${there} 1012 16 `,
  ];
}

function read(
  packets: readonly Captured[],
  options: Parameters<typeof segmentItems>[1] = {},
): string[] {
  return selectSegments(segmentItems(packets, options)).map(formatSegment);
}

/** Reads the conversation with the given link layer. */
function through(link: (ip: Uint8Array) => Uint8Array, linkType: number, is = V4): string[] {
  return read(conversation({ ...is, link }), { linkType });
}

describe("SegmentReader with link layers", () => {
  it("returns segments with their time, packet number and file offset", () => {
    const segment = tcp(1, 2, {
      seq: 2 ** 32 - 1,
      ack: 2 ** 32 - 2,
      flags: 24,
      payload: counting(3),
    });
    const t = timeAt(5);
    const packets = [{ t, data: ethernet(ipv4("1.2.3.4", "5.6.7.8", segment)), origLen: 59 }];
    expect(segmentItems(packets)).toEqual([
      {
        kind: "segment",
        flow: {
          source: { address: "1.2.3.4", port: 1 },
          destination: { address: "5.6.7.8", port: 2 },
          key: "1.2.3.4:1 > 5.6.7.8:2",
        },
        seq: 2 ** 32 - 1,
        ack: 2 ** 32 - 2,
        flags: 24,
        window: 65_535,
        payload: counting(3),
        hole: 0,
        t,
        packet: 1,
        fileOffset: 24 + 16 + 14 + 20 + 20,
      },
    ]);
  });

  it("omits the acknowledgment without the ACK flag, and the time without a timestamp", () => {
    const data = ip("::1", "::2", tcp(1, 2, { ack: 77, flags: 8 }));
    const file = pcapngFile(interfaceBlock({ linkType: LINK.raw }), {
      type: 3,
      body: (bigEndian) => pack([[4, data.length], data], bigEndian),
    });
    const [segment] = selectSegments(readSegmentItems(file));
    expect([segment!.ack, segment!.t, segment!.fileOffset]).toEqual([
      0,
      undefined,
      28 + 20 + 12 + 60,
    ]);
  });

  it("reads NULL in either byte order and with every IPv6 family number", () => {
    for (const bigEndian of [false, true]) {
      expect(through((ip) => nullLink(ip, 2, bigEndian), LINK.null)).toEqual(SEGMENTS);
      for (const family of [10, 24, 28, 30]) {
        expect(through((ip) => nullLink(ip, family, bigEndian), LINK.null, V6)).toEqual(SEGMENTS6);
      }
      expect(through((ip) => nullLink(ip, 7, bigEndian), LINK.null)).toEqual([]);
    }
  });
  it("reads LOOP in network byte order only", () => {
    expect(through(loop, LINK.loop)).toEqual(SEGMENTS);
    expect(through(loop, LINK.loop, V6)).toEqual(SEGMENTS6);
    expect(through((ip) => nullLink(ip, 2, false), LINK.loop)).toEqual([]);
  });
  it("reads RAW under each of its link type numbers", () => {
    for (const linkType of [101, 12, 14, 228, 229]) {
      expect(through(raw, linkType)).toEqual(SEGMENTS);
      expect(through(raw, linkType, V6)).toEqual(SEGMENTS6);
    }
  });
  it("reads SLL and SLL2, with and without a VLAN tag", () => {
    for (const options of [{}, { vlan: 5 }]) {
      expect(through((ip) => sll(ip, options), LINK.sll)).toEqual(SEGMENTS);
      expect(through((ip) => sll2(ip, options), LINK.sll2)).toEqual(SEGMENTS);
      expect(through((ip) => sll2(ip, options), LINK.sll2, V6)).toEqual(SEGMENTS6);
    }
  });

  it("skips the headers between Ethernet and IP", () => {
    const cases = [
      { vlan: [1, 2, 3, 4] },
      { qinq: 1, vlan: [1, 2, 3] },
      { trailer: counting(9) },
    ];
    for (const options of cases) {
      for (const [is, expected] of [[V4, SEGMENTS], [V6, SEGMENTS6]] as const) {
        expect(through((ip) => ethernet(ip, options), LINK.ethernet, is)).toEqual(expected);
      }
    }
    const old = (ip: Uint8Array) =>
      ethernet(pack([[2, 5], [2, 0x0800], ip]), { etherType: 0x9100 });
    expect(through(old, LINK.ethernet)).toEqual(SEGMENTS);
  });

  it("silently ignores packets that are not TCP", () => {
    const others = [
      ethernet(counting(46), { etherType: 0x0806 }),
      ethernet(counting(46), { etherType: 46 }),
      ethernet(ipv4("1.2.3.4", "5.6.7.8", udp(1, 4789, counting(40)), { protocol: 17 })),
      ethernet(ipv6("::1", "::2", counting(40), { protocol: 58 })),
    ];
    expect(segmentItems(others.map((data) => ({ data })))).toEqual([]);
  });

  it("counts unsupported link types", () => {
    const file = pcapngFile(
      ...[105, 1, 147, 300].map((linkType) => interfaceBlock({ linkType })),
      ...[0, 2, 1, 0, 3].map((iface) =>
        enhancedPacket({ data: ethernet(ip("1.1.1.1", "2.2.2.2", tcp(1, 2))), iface })
      ),
    );
    const items = readSegmentItems(file);
    expect(items.map(({ kind }) => kind)).toEqual(["segment", "problem", "problem", "problem"]);
    expect(formatProblems(items)).toEqual([
      "link-type ×2: Skipped 2 packets of unsupported link type 105",
      "link-type ×1: Skipped 1 packet of unsupported link type 147",
      "link-type ×1: Skipped 1 packet of unsupported link type 300",
    ]);
    const many = pcapFile(Array.from({ length: 3_412 }, () => ({ data: counting(1) })), {
      linkType: 105,
    });
    expect(formatProblems(readSegmentItems(many))).toEqual([
      "link-type ×3412: Skipped 3,412 packets of unsupported link type 105",
    ]);
  });

  it("reads interfaces of different link types and resolutions in one file", () => {
    const [first, second] = [V4, V6].map((is) => conversation(is));
    const file = pcapngFile(
      interfaceBlock({ linkType: LINK.sll }),
      interfaceBlock({ linkType: LINK.raw, resolution: 9 }),
      ...first!.flatMap((packet, i) => [
        enhancedPacket({ ...packet, data: sll(packet.data) }),
        enhancedPacket({ ...second![i]!, iface: 1, perSecond: 1e9 }),
      ]),
      section({ bigEndian: true }),
      interfaceBlock({ linkType: LINK.loop }),
      ...first!.map((packet) => enhancedPacket({ ...packet, data: loop(packet.data) })),
    );
    const segments = selectSegments(readSegmentItems(file));
    const texts = segments.map(formatSegment);
    const mixed = SEGMENTS.flatMap((text, i) => [text, SEGMENTS6[i]!]);
    expect(texts).toEqual([...mixed, ...SEGMENTS]);
    expect(segments[2]!.t).toEqual(segments[3]!.t);
  });

  it("reports each kind of malformed link-layer header", () => {
    const tags = (n: number) =>
      ethernet(ip("1.1.1.1", "2.2.2.2", tcp(1, 2)), { vlan: Array(n).fill(1) });
    const cases: readonly [linkType: number, data: Uint8Array][] = [
      [1, counting(13)],
      [1, ethernet(counting(3), { etherType: 0x8100 })],
      [1, tags(5)],
      [0, counting(3)],
      [108, counting(3)],
      [101, counting(0)],
      [101, counting(40)],
      [113, counting(15)],
      [276, counting(19)],
    ];
    const found = cases.map(([linkType, data]) =>
      segmentItems([{ data }], { linkType }).map((item) =>
        item.kind === "problem" ? formatProblem(item) : item.kind
      )
    );
    const bad = (reason: string) => [`bad-packet@40 ×1: Cannot read packet 1: ${reason}`];
    const cut = bad("the link-layer header is truncated");
    const noIp = bad("the IP header is truncated");
    const other = bad("the IP version is not 4 or 6");
    expect(found).toEqual([
      ...[cut, cut],
      bad("it has more than 4 VLAN tags"),
      ...[cut, cut, noIp, other, cut, cut],
    ]);
    expect(read([{ data: tags(4) }], {}).length).toBe(1);
  });
});

describe("SegmentReader with tunnels", () => {
  const inner = ip("10.0.0.1", "10.0.0.2", tcp(1, 2, { payload: counting(4) }));
  const inner6 = ip("::1", "::2", tcp(1, 2, { payload: counting(4) }));
  const outer = (protocol: number, payload: Uint8Array) => [
    ethernet(ipv4("192.168.0.1", "192.168.0.2", payload, { protocol })),
    ethernet(ipv6("fe80::1", "fe80::2", payload, { protocol })),
  ];
  const vxlan = concat(pack([[4, 0x0800_0000], [4, 5 << 8]]), ethernet(inner));
  const geneve = (type: number, inside: Uint8Array) =>
    pack([[1, 2], [1, 0], [2, type], [4, 0], counting(8), inside]);
  const gre = (flags: number, type: number, ...rest: Uint8Array[]) =>
    pack([[2, flags], [2, type], ...rest]);
  const word = counting(4);
  const tunnels: readonly [name: string, protocol: number, payload: Uint8Array][] = [
    ["VXLAN", 17, udp(9, 4789, vxlan)],
    ["VXLAN on Linux's port", 17, udp(9, 8472, vxlan)],
    ["GENEVE with Ethernet and options", 17, udp(9, 6081, geneve(0x6558, ethernet(inner)))],
    ["GENEVE with IP", 17, udp(9, 6081, geneve(0x0800, inner))],
    ["GRE", 47, gre(0, 0x0800, inner)],
    ["GRE with checksum, key and number", 47, gre(0xb000, 0x0800, word, word, word, inner)],
    ["GRE with Ethernet", 47, gre(0x2000, 0x6558, word, ethernet(inner))],
    ["ERSPAN I", 47, gre(0, 0x88be, ethernet(inner))],
    ["ERSPAN II", 47, gre(0x1000, 0x88be, word, counting(8), ethernet(inner))],
    ["ERSPAN III", 47, gre(0x1000, 0x22eb, word, new Uint8Array(12), ethernet(inner))],
    ["ERSPAN III, longer", 47, gre(0x1000, 0x22eb, word, counting(20, 2), ethernet(inner))],
    ["IPv4 in IP", 4, inner],
  ];
  const TEXT = `10.0.0.1:1 > 10.0.0.2:2 0 16 ${toHex(counting(4))}`;

  for (const [name, protocol, payload] of tunnels) {
    it(`decapsulates ${name}`, () => {
      const packets = outer(protocol, payload).map((data) => ({ data }));
      expect(read(packets)).toEqual([TEXT, TEXT]);
    });
    it(`reports a truncated ${name} header`, () => {
      const [data] = outer(protocol, payload);
      for (let n = 35; n < data!.length - 5; n++) {
        const items = segmentItems([{ data: data!.subarray(0, n), origLen: data!.length }]);
        expect(items.map((item) => item.kind === "problem" ? item.code : item.kind)).toEqual([
          "bad-packet",
        ]);
      }
    });
  }
  it("decapsulates IPv6 in IP and nested tunnels, up to 8 IP headers", () => {
    const [data] = outer(41, inner6);
    expect(read([{ data: data! }]).length).toBe(1);
    let packet: Uint8Array = inner;
    const counts: number[] = [];
    for (let depth = 1; depth <= 9; depth++) {
      counts.push(read([{ data: packet }], { linkType: LINK.raw }).length);
      packet = ipv4("1.1.1.1", "2.2.2.2", packet, { protocol: 4 });
    }
    expect(counts).toEqual([1, 1, 1, 1, 1, 1, 1, 1, 0]);
    expect(formatProblems(segmentItems([{ data: packet }], { linkType: LINK.raw }))).toEqual(
      [
        "bad-packet@40 ×1: Cannot read packet 1: it has more than 8 nested IP headers",
      ],
    );
  });
  it("recognises VXLAN on any port by its header", () => {
    expect(read(outer(17, udp(9, 14_789, vxlan)).map((data) => ({ data })))).toEqual([TEXT, TEXT]);
  });
  it("ignores other UDP ports and GRE protocols", () => {
    const others = [
      ...outer(17, udp(4789, 9, counting(40))),
      ...outer(47, gre(1, 0x880b, inner)),
      ...outer(47, gre(0, 0x0806, inner)),
    ];
    expect(segmentItems(others.map((data) => ({ data })))).toEqual([]);
  });
  it("reports uncaptured bytes of the inner packet as a hole", () => {
    const [data] = outer(17, udp(9, 4789, vxlan));
    const cut = { data: data!.subarray(0, -3), origLen: data!.length };
    expect(read([cut])).toEqual([`10.0.0.1:1 > 10.0.0.2:2 0 16 00+3`]);
  });
});
