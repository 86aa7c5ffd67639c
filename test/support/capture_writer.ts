// Builds capture files for tests: pcap, pcapng, link layers, IP, TCP and whole conversations.

import type { CaptureTime } from "../../codec/capture/mod.ts";
import { concat } from "./bytes.ts";

/** A packet to write. */
export interface Captured {
  readonly t?: CaptureTime;
  readonly data: Uint8Array;
  /** The length on the wire. Defaults to the length of `data`. */
  readonly origLen?: number;
}

/** An integer with its size in bytes, or raw bytes. */
export type Part = readonly [size: 1 | 2 | 4 | 8, value: number | bigint] | Uint8Array;

/** Concatenates parts, big-endian by default. */
export function pack(parts: readonly Part[], bigEndian = true): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(parts.reduce((sum, part) => sum + getPartSize(part), 0));
  const view = new DataView(bytes.buffer);
  let at = 0;
  for (const part of parts) {
    if (part instanceof Uint8Array) bytes.set(part, at);
    else putNumber(view, at, part[0], part[1], !bigEndian);
    at += getPartSize(part);
  }
  return bytes;
}

/** Encodes ASCII text. */
export function ascii(text: string): Uint8Array<ArrayBuffer> {
  return new TextEncoder().encode(text);
}

/** Returns `n` bytes that count up from `first`, so that a value identifies its position. */
export function counting(n: number, first = 0): Uint8Array<ArrayBuffer> {
  return Uint8Array.from({ length: n }, (_, i) => first + i);
}

/** Returns the time `microseconds` after a base second. */
export function timeAt(microseconds: number, seconds = 1_700_000_000): CaptureTime {
  const whole = Math.floor(microseconds / 1e6);
  const nanoseconds = Math.round((microseconds - whole * 1e6) * 1e3);
  return { seconds: seconds + whole, nanoseconds };
}

function getPartSize(part: Part): number {
  return part instanceof Uint8Array ? part.length : part[0];
}

function putNumber(view: DataView, at: number, size: number, value: number | bigint, le: boolean) {
  if (size === 8) view.setBigUint64(at, BigInt.asUintN(64, BigInt(value)), le);
  else if (size === 4) view.setUint32(at, Number(value), le);
  else if (size === 2) view.setUint16(at, Number(value), le);
  else view.setUint8(at, Number(value));
}

// pcap

/** Options for a pcap file. The defaults are little-endian, microseconds and Ethernet. */
export interface PcapOptions {
  readonly bigEndian?: boolean;
  readonly nanoseconds?: boolean;
  /** The full 32-bit network field. */
  readonly linkType?: number;
  readonly snaplen?: number;
  readonly version?: readonly [major: number, minor: number];
}

/** A pcap file. */
export function pcapFile(
  packets: readonly Captured[],
  options: PcapOptions = {},
): Uint8Array<ArrayBuffer> {
  const { bigEndian = false, nanoseconds = false, linkType = 1 } = options;
  const { snaplen = 262_144, version: [major, minor] = [2, 4] } = options;
  const magic = nanoseconds ? 0xa1b23c4d : 0xa1b2c3d4;
  const header: readonly Part[] = [
    [4, magic],
    [2, major],
    [2, minor],
    [4, 0],
    [4, 0],
    [4, snaplen],
    [4, linkType],
  ];
  const records = packets.map((packet) => pcapRecord(packet, { bigEndian, nanoseconds }));
  return concat(pack(header, bigEndian), ...records);
}

/** One packet of a pcap file, with its header. */
function pcapRecord(
  { t = timeAt(0), data, origLen = data.length }: Captured,
  { bigEndian = false, nanoseconds = false }: PcapOptions = {},
): Uint8Array<ArrayBuffer> {
  const fraction = nanoseconds ? t.nanoseconds : Math.floor(t.nanoseconds / 1e3);
  const numbers: Part[] = [[4, t.seconds], [4, fraction], [4, data.length], [4, origLen]];
  return concat(pack(numbers, bigEndian), data);
}

// pcapng

/** A pcapng block. It is encoded in the byte order of its section. */
export interface Block {
  readonly type: number;
  readonly body: (bigEndian: boolean) => Uint8Array;
  /** For a section header, the byte order of the new section. */
  readonly bigEndian?: boolean;
  /** Overrides the trailing length field. */
  readonly lengthAfter?: number;
}

/** Builds a pcapng file. Adds a little-endian section header unless `blocks` start with one. */
export function pcapngFile(...blocks: readonly Block[]): Uint8Array<ArrayBuffer> {
  const all = blocks[0]?.type === SECTION ? blocks : [section(), ...blocks];
  let bigEndian = false;
  return concat(...all.map((block) => {
    bigEndian = block.bigEndian ?? bigEndian;
    return blockBytes(block, bigEndian);
  }));
}

/** The bytes of one block. */
export function blockBytes(block: Block, bigEndian = false): Uint8Array<ArrayBuffer> {
  const body = padded(block.body(bigEndian));
  const length = body.length + 12;
  const after = block.lengthAfter ?? length;
  return pack([[4, block.type], [4, length], body, [4, after]], bigEndian);
}

const SECTION = 0x0a0d0d0a;

/** A section header. */
export function section(
  { bigEndian = false, major = 1, minor = 0, length = -1n, options = [] as readonly Option[] } = {},
): Block {
  const head: readonly Part[] = [[4, 0x1a2b3c4d], [2, major], [2, minor], [8, length]];
  const body = () => concat(pack(head, bigEndian), optionBytes(options, bigEndian));
  return { type: SECTION, body, bigEndian };
}

/** An option of a block: its code and value. */
export type Option = readonly [code: number, value: Uint8Array | ((bigEndian: boolean) => Part)];

/** An interface description block. `resolution` is the value of if_tsresol. */
export function interfaceBlock(
  { linkType = 1, snaplen = 0, resolution, offset, name }: {
    readonly linkType?: number;
    readonly snaplen?: number;
    readonly resolution?: number;
    readonly offset?: number | bigint;
    readonly name?: string;
  } = {},
): Block {
  const options: Option[] = [];
  if (name !== undefined) options.push([2, ascii(name)]);
  if (resolution !== undefined) options.push([9, Uint8Array.of(resolution)]);
  if (offset !== undefined) options.push([14, () => [8, offset]]);
  const head: readonly Part[] = [[2, linkType], [2, 0], [4, snaplen]];
  return {
    type: 1,
    body: (bigEndian) => concat(pack(head, bigEndian), optionBytes(options, bigEndian)),
  };
}

/** Options for packet blocks. `ticks` is a raw timestamp and overrides `t`. */
export interface BlockPacket extends Captured {
  readonly iface?: number;
  readonly ticks?: bigint;
  /** The ticks per second used to convert `t`. Defaults to 1,000,000. */
  readonly perSecond?: number;
  readonly drops?: number;
  readonly flags?: number;
}

/** An enhanced packet. */
export function enhancedPacket(packet: BlockPacket): Block {
  const { data, iface = 0, origLen = data.length, flags, drops } = packet;
  const ticks = toTicks(packet);
  const options: Option[] = [];
  if (flags !== undefined) options.push([2, () => [4, flags]]);
  if (drops !== undefined) options.push([4, () => [8, drops]]);
  const head: readonly Part[] = [[4, iface], ...halves(ticks), [4, data.length], [4, origLen]];
  return {
    type: 6,
    body: (bigEndian) =>
      concat(pack(head, bigEndian), padded(data), optionBytes(options, bigEndian)),
  };
}

/** An obsolete packet block. */
export function obsoletePacket(packet: BlockPacket): Block {
  const { data, iface = 0, origLen = data.length, drops = 0xffff } = packet;
  const head: readonly Part[] = [
    [2, iface],
    [2, drops],
    ...halves(toTicks(packet)),
    [4, data.length],
    [4, origLen],
  ];
  return { type: 2, body: (bigEndian) => concat(pack(head, bigEndian), padded(data)) };
}

/** A simple packet block, which has no interface ID or timestamp. */
export function simplePacket({ data, origLen = data.length }: Captured): Block {
  return { type: 3, body: (bigEndian) => concat(pack([[4, origLen]], bigEndian), padded(data)) };
}

/** A statistics block with the drop counts of the interface and the operating system. */
export function statistics({ iface = 0, ifDrop, osDrop }: {
  readonly iface?: number;
  readonly ifDrop?: number | bigint;
  readonly osDrop?: number | bigint;
}): Block {
  const options: Option[] = [];
  if (ifDrop !== undefined) options.push([5, () => [8, ifDrop]]);
  if (osDrop !== undefined) options.push([7, () => [8, osDrop]]);
  const head: readonly Part[] = [[4, iface], [4, 0], [4, 0]];
  return {
    type: 5,
    body: (bigEndian) => concat(pack(head, bigEndian), optionBytes(options, bigEndian)),
  };
}

/** A decryption secrets block, by default with a TLS key log. */
export function secretsBlock(text: string, type = 0x544c534b): Block {
  const data = ascii(text);
  return {
    type: 10,
    body: (bigEndian) => concat(pack([[4, type], [4, data.length]], bigEndian), padded(data)),
  };
}

/** Any other block. */
export function otherBlock(type: number, body: Uint8Array): Block {
  return { type, body: () => body };
}

function toTicks({ t = timeAt(0), ticks, perSecond = 1_000_000 }: BlockPacket): bigint {
  if (ticks !== undefined) return ticks;
  return BigInt(t.seconds) * BigInt(perSecond) +
    BigInt(t.nanoseconds) * BigInt(perSecond) / 1_000_000_000n;
}

function halves(ticks: bigint): readonly Part[] {
  return [[4, ticks >> 32n & 0xffff_ffffn], [4, ticks & 0xffff_ffffn]];
}

function optionBytes(options: readonly Option[], bigEndian: boolean): Uint8Array {
  if (options.length === 0) return new Uint8Array(0);
  const parts = options.map(([code, value]) => {
    const bytes = typeof value === "function" ? pack([value(bigEndian)], bigEndian) : value;
    return concat(pack([[2, code], [2, bytes.length]], bigEndian), padded(bytes));
  });
  return concat(...parts, pack([[4, 0]]));
}

function padded(bytes: Uint8Array): Uint8Array {
  return concat(bytes, new Uint8Array(-bytes.length & 3));
}

// Link layers

/** Link types by name. */
export const LINK = {
  null: 0,
  ethernet: 1,
  raw: 101,
  loop: 108,
  sll: 113,
  user0: 147,
  sll2: 276,
} as const;

/** Headers to insert between Ethernet and IP. */
export interface EthernetOptions {
  /** 802.1Q VLAN IDs, outermost first. */
  readonly vlan?: number | readonly number[];
  /** An outer 802.1ad tag. */
  readonly qinq?: number;
  /** Defaults to the EtherType of the packet's IP version. */
  readonly etherType?: number;
  /** Bytes after the packet: padding, or a frame check sequence. */
  readonly trailer?: Uint8Array;
}

/** An Ethernet frame around an IP packet. */
export function ethernet(ip: Uint8Array, options: EthernetOptions = {}): Uint8Array<ArrayBuffer> {
  const { vlan = [], qinq, trailer = concat() } = options;
  const parts: Part[] = [counting(6, 2), counting(6, 18)];
  if (qinq !== undefined) parts.push([2, 0x88a8], [2, qinq]);
  for (const tag of typeof vlan === "number" ? [vlan] : vlan) parts.push([2, 0x8100], [2, tag]);
  const isV6 = ip[0]! >> 4 === 6;
  const etherType = options.etherType ?? (isV6 ? 0x86dd : 0x0800);
  return pack([...parts, [2, etherType], ip, trailer]);
}

/** BSD loopback (link type 0), with the address family in host byte order. */
export function nullLink(
  ip: Uint8Array,
  family: number = ip[0]! >> 4 === 6 ? 30 : 2,
  bigEndian = false,
): Uint8Array<ArrayBuffer> {
  return pack([[4, family], ip], bigEndian);
}

/** OpenBSD loopback, link type 108: the family in network order. */
export function loop(ip: Uint8Array, family?: number): Uint8Array<ArrayBuffer> {
  return nullLink(ip, family, true);
}

/** Raw IP (link type 101), which has no header. */
export function raw(ip: Uint8Array): Uint8Array {
  return ip;
}

/** Linux cooked, link type 113. */
export function sll(ip: Uint8Array, { vlan }: { vlan?: number } = {}): Uint8Array<ArrayBuffer> {
  const head: Part[] = [[2, 0], [2, 1], [2, 6], counting(8)];
  const tag: Part[] = vlan === undefined ? [] : [[2, 0x8100], [2, vlan]];
  return pack([...head, ...tag, [2, getEtherType(ip)], ip]);
}

/** Linux cooked 2, link type 276. */
export function sll2(ip: Uint8Array, { vlan }: { vlan?: number } = {}): Uint8Array<ArrayBuffer> {
  const head: Part[] = [[2, 0], [4, 1], [2, 1], [1, 0], [1, 6], counting(8)];
  if (vlan === undefined) return pack([[2, getEtherType(ip)], ...head, ip]);
  return pack([[2, 0x8100], ...head, [2, vlan], [2, getEtherType(ip)], ip]);
}

function getEtherType(ip: Uint8Array): number {
  return ip[0]! >> 4 === 6 ? 0x86dd : 0x0800;
}

// IP

/** Overrides for an IPv4 packet that carries TCP by default. */
export interface Ipv4Options {
  readonly protocol?: number;
  readonly id?: number;
  /** The fragment offset in bytes (a multiple of 8) and the "more fragments" flag. */
  readonly fragment?: { readonly offset: number; readonly more: boolean };
  /** Defaults to the correct length. */
  readonly totalLength?: number;
  /** A multiple of 4 bytes. */
  readonly options?: Uint8Array;
}

/** An IPv4 packet. The checksum is left 0. */
export function ipv4(
  src: string,
  dst: string,
  payload: Uint8Array,
  { protocol = 6, id = 1, fragment, totalLength, options = concat() }: Ipv4Options = {},
): Uint8Array<ArrayBuffer> {
  const header = 20 + options.length;
  const fragmentField = fragment ? fragment.offset >> 3 | (fragment.more ? 0x2000 : 0) : 0x4000;
  return pack([
    [1, 0x40 | header >> 2],
    [1, 0],
    [2, totalLength ?? header + payload.length],
    [2, id],
    [2, fragmentField],
    [1, 64],
    [1, protocol],
    [2, 0],
    ipv4Bytes(src),
    ipv4Bytes(dst),
    options,
    payload,
  ]);
}

/** Splits a datagram into fragments with `size` bytes of payload, a multiple of 8. */
export function ipv4Fragments(
  src: string,
  dst: string,
  payload: Uint8Array,
  size: number,
  options: Ipv4Options = {},
): Uint8Array<ArrayBuffer>[] {
  return splitPayload(payload, size).map(([offset, part, more]) =>
    ipv4(src, dst, part, { ...options, fragment: { offset, more } })
  );
}

/** Overrides for an IPv6 packet that carries TCP by default. */
export interface Ipv6Options {
  readonly protocol?: number;
  /** Extension headers, each as its type and the bytes after the next-header field. */
  readonly extensions?: readonly (readonly [type: number, rest: Uint8Array])[];
  /** Defaults to the correct length. */
  readonly payloadLength?: number;
}

/** An IPv6 packet. */
export function ipv6(
  src: string,
  dst: string,
  payload: Uint8Array,
  { protocol = 6, extensions = [], payloadLength }: Ipv6Options = {},
): Uint8Array<ArrayBuffer> {
  const nexts = [...extensions.map(([type]) => type), protocol];
  const parts = extensions.map(([, rest], i) => concat(Uint8Array.of(nexts[i + 1]!), rest));
  const body = concat(...parts, payload);
  return pack([
    [4, 0x6000_0000],
    [2, payloadLength ?? body.length],
    [1, nexts[0]!],
    [1, 64],
    ipv6Bytes(src),
    ipv6Bytes(dst),
    body,
  ]);
}

/** An IPv6 fragment extension header for {@linkcode Ipv6Options.extensions}. */
export function fragmentHeader(
  id: number,
  offset: number,
  more: boolean,
): readonly [type: number, rest: Uint8Array] {
  return [44, pack([[1, 0], [2, offset | Number(more)], [4, id]])];
}

function splitPayload(
  payload: Uint8Array,
  size: number,
): (readonly [offset: number, part: Uint8Array, more: boolean])[] {
  const count = Math.ceil(payload.length / size);
  return Array.from({ length: count }, (_, i) => [
    i * size,
    payload.subarray(i * size, (i + 1) * size),
    i < count - 1,
  ]);
}

/** The four bytes of a dotted address. */
function ipv4Bytes(address: string): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(address.split("."), Number);
}

/** Parses an IPv6 address in hexadecimal notation. */
function ipv6Bytes(address: string): Uint8Array<ArrayBuffer> {
  const [left = "", right] = address.split("::");
  const [before, after] = [left, right ?? ""].map((half) => half === "" ? [] : half.split(":"));
  const zeros = Array(8 - before!.length - after!.length).fill("0");
  const groups = right === undefined ? before! : [...before!, ...zeros, ...after!];
  return pack(groups.map((group) => [2, Number.parseInt(group, 16)] as const));
}

/** An IPv4 or IPv6 packet, depending on the format of `src`. */
export function ip(src: string, dst: string, payload: Uint8Array): Uint8Array<ArrayBuffer> {
  return src.includes(":") ? ipv6(src, dst, payload) : ipv4(src, dst, payload);
}

// TCP and UDP

/** The flag bits. */
export const FLAG = { fin: 1, syn: 2, rst: 4, psh: 8, ack: 16 } as const;

/** The fields of a TCP header. */
export interface TcpOptions {
  readonly window?: number;
  readonly seq?: number;
  readonly ack?: number;
  readonly flags?: number;
  readonly payload?: Uint8Array;
  /** A multiple of 4 bytes. */
  readonly options?: Uint8Array;
}

/** A TCP segment; by default ACK. */
export function tcp(
  sport: number,
  dport: number,
  { seq = 0, ack = 0, flags = FLAG.ack, window = 65_535, payload = concat(), options = concat() }:
    TcpOptions = {},
): Uint8Array<ArrayBuffer> {
  return pack([
    [2, sport],
    [2, dport],
    [4, seq],
    [4, ack],
    [1, (20 + options.length) << 2],
    [1, flags],
    [2, window],
    [4, 0],
    options,
    payload,
  ]);
}

/** A UDP datagram. */
export function udp(sport: number, dport: number, payload: Uint8Array): Uint8Array<ArrayBuffer> {
  return pack([[2, sport], [2, dport], [2, payload.length + 8], [2, 0], payload]);
}

// Conversations

/** A packet of a conversation with its TCP fields, so that a test can drop or reorder it. */
export interface ConversationPacket extends Captured {
  readonly t: CaptureTime;
  readonly from: "client" | "server";
  readonly what: "syn" | "data" | "ack" | "fin";
  readonly seq: number;
  readonly ack: number;
  readonly flags: number;
  readonly payload: Uint8Array;
}

/** An address and port. */
export interface End {
  readonly address: string;
  readonly port: number;
}

/** The content of a conversation and its segmentation. */
export interface ConversationOptions {
  /** Default 10.0.0.1:40000. */
  readonly client?: End;
  /** Default 10.0.0.2:9092. */
  readonly server?: End;
  /** The client's messages. Each is followed by the response with the same index. */
  readonly requests?: readonly Uint8Array[];
  readonly responses?: readonly Uint8Array[];
  /** Extra segment boundaries in the client's stream. */
  readonly cuts?: readonly number[];
  /** Extra segment boundaries in the server's stream. */
  readonly responseCuts?: readonly number[];
  /** The maximum payload of a segment. Defaults to 1,448. */
  readonly segmentBytes?: number;
  /** Default 1,700,000,000 s. */
  readonly start?: CaptureTime;
  /** Microseconds from packet to packet. Default 100. */
  readonly stepUs?: number;
  /** SYN, SYN-ACK, ACK. Default true. */
  readonly handshake?: boolean;
  /** FIN, FIN, ACK. Default true. */
  readonly fin?: boolean;
  /** The client's initial sequence number. Defaults to 1000. */
  readonly clientSeq?: number;
  /** The server's initial sequence number. Defaults to 5000. */
  readonly serverSeq?: number;
  /** Wraps an IP packet in a link-layer frame. Defaults to {@linkcode ethernet}. */
  readonly link?: (ip: Uint8Array) => Uint8Array;
}

/** The packets of a TCP connection. */
export function conversation(options: ConversationOptions): ConversationPacket[] {
  const { requests = [], responses = [], handshake = true, fin = true } = options;
  const builder = new ConversationBuilder(options);
  if (handshake) builder.addHandshake();
  for (let i = 0; i < Math.max(requests.length, responses.length); i++) {
    if (requests[i]) builder.addData("client", requests[i]!);
    if (responses[i]) builder.addData("server", responses[i]!);
  }
  if (fin) builder.addClose();
  return builder.packets;
}

class ConversationBuilder {
  readonly packets: ConversationPacket[] = [];
  readonly #options: ConversationOptions;
  readonly #ends: Record<"client" | "server", End>;
  readonly #next: Record<"client" | "server", number>;
  readonly #cuts: Record<"client" | "server", readonly number[]>;
  readonly #sent = { client: 0, server: 0 };

  constructor(options: ConversationOptions) {
    const { client, server, clientSeq = 1000, serverSeq = 5000 } = options;
    this.#options = options;
    this.#ends = {
      client: client ?? { address: "10.0.0.1", port: 40_000 },
      server: server ?? { address: "10.0.0.2", port: 9092 },
    };
    this.#next = { client: clientSeq, server: serverSeq };
    this.#cuts = { client: options.cuts ?? [], server: options.responseCuts ?? [] };
  }

  addHandshake(): void {
    this.#send("client", "syn", FLAG.syn);
    this.#send("server", "syn", FLAG.syn | FLAG.ack);
    this.#send("client", "ack", FLAG.ack);
  }

  addClose(): void {
    this.#send("client", "fin", FLAG.fin | FLAG.ack);
    this.#send("server", "fin", FLAG.fin | FLAG.ack);
    this.#send("client", "ack", FLAG.ack);
  }

  addData(from: "client" | "server", bytes: Uint8Array): void {
    const start = this.#sent[from];
    const most = this.#options.segmentBytes ?? 1448;
    for (let at = 0; at < bytes.length;) {
      const cut = this.#cuts[from].find((offset) => offset > start + at) ?? Infinity;
      const end = Math.min(at + most, cut - start, bytes.length);
      this.#send(from, "data", FLAG.ack | FLAG.psh, bytes.subarray(at, end));
      at = end;
    }
    this.#sent[from] += bytes.length;
  }

  #send(
    from: "client" | "server",
    what: ConversationPacket["what"],
    flags: number,
    payload: Uint8Array = concat(),
  ): void {
    const to = from === "client" ? "server" : "client";
    const [source, target] = [this.#ends[from], this.#ends[to]];
    const seq = this.#next[from];
    const ack = flags & FLAG.ack ? this.#next[to] : 0;
    const segment = tcp(source.port, target.port, { seq, ack, flags, payload });
    const { link = ethernet, start = timeAt(0), stepUs = 100 } = this.#options;
    const data = link(ip(source.address, target.address, segment));
    const t = later(start, this.packets.length * stepUs);
    this.packets.push({ t, data, from, what, seq, ack, flags, payload });
    const sent = payload.length + (flags & (FLAG.syn | FLAG.fin) ? 1 : 0);
    this.#next[from] = (seq + sent) % 2 ** 32;
  }
}

/** Adds microseconds to a time. */
export function later({ seconds, nanoseconds }: CaptureTime, microseconds: number): CaptureTime {
  const all = nanoseconds + microseconds * 1e3;
  const whole = Math.floor(all / 1e9);
  return { seconds: seconds + whole, nanoseconds: all - whole * 1e9 };
}
