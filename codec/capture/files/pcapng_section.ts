// Decodes the blocks of one pcapng section. Each section has its own byte order and interfaces.

import type { CaptureNote, CaptureTime, Packet } from "../packet.ts";
import type { PacketItem } from "./packet_parser.ts";
import type { Fault } from "./problem_limiter.ts";

const INTERFACE = 1;
const OBSOLETE_PACKET = 2;
const SIMPLE_PACKET = 3;
const STATISTICS = 5;
const ENHANCED_PACKET = 6;
const SECRETS = 10;

// The size of each block's fixed fields, and of the length that ends every block.
const PACKET_FIELDS = 28;
const SIMPLE_PACKET_FIELDS = 12;
const INTERFACE_FIELDS = 16;
const STATISTICS_FIELDS = 20;
const SECRETS_FIELDS = 16;
export const TRAILER = 4;

// Block options consist of a code, a length, and a value that is padded to a multiple of 4 bytes.
const OPTION_HEADER_SIZE = 4;
const END_OF_OPTIONS = 0;
const IF_TSRESOL = 9;
const IF_TSOFFSET = 14;
const EPB_DROPCOUNT = 4;
const ISB_IFDROP = 5;
const ISB_OSDROP = 7;

const TLS_KEY_LOG = 0x544c534b;
const MICROSECONDS = 6;
const MAX_INTERFACES = 65_536;

const TOO_SHORT = blockFault("the block is too short");
const OVERFLOW = blockFault("the packet is longer than its block");
const TOO_LARGE = blockFault("the packet is too large");
const NO_INTERFACE = blockFault("unknown interface ID");
const OBSOLETE = blockFault("its type is obsolete. Convert the file with editcap");
const TOO_MANY = blockFault(`the section has more than ${MAX_INTERFACES} interfaces`);

/** Returns a fault that affects one block only. */
export function blockFault(reason: string): Fault {
  return { code: "capture-corrupt", noun: "block", reason };
}

/** Returns whether blocks of this type are decoded rather than skipped. */
export function isRelevantBlock(type: number): boolean {
  return isPacketBlock(type) || type === INTERFACE || type === STATISTICS || type === SECRETS;
}

/** Returns whether blocks of this type contain a packet. */
export function isPacketBlock(type: number): boolean {
  return type === ENHANCED_PACKET || type === SIMPLE_PACKET || type === OBSOLETE_PACKET;
}

interface Interface {
  readonly linkType: number;
  /** `Infinity` if there is no limit. */
  readonly snaplen: number;
  readonly ticksPerSecond: bigint;
  readonly offsetSeconds: number;
  /** The number of dropped packets in the last statistics block. */
  lost: number;
}

/** Holds the interfaces of a section and decodes its blocks. */
export class PcapngSection {
  readonly #littleEndian: boolean;
  readonly #maxPacket: number;
  readonly #interfaces: (Interface | undefined)[] = [];

  constructor(littleEndian: boolean, maxPacket: number) {
    this.#littleEndian = littleEndian;
    this.#maxPacket = maxPacket;
  }

  /**
   * Decodes a block, which starts at `fileOffset`.
   *
   * @param number The number of the packet, if the block contains one.
   */
  read(
    type: number,
    block: DataView,
    fileOffset: number,
    number: number,
  ): PacketItem | Fault | undefined {
    switch (type) {
      case ENHANCED_PACKET:
        return this.#readEnhancedPacket(block, fileOffset + PACKET_FIELDS, number);
      case OBSOLETE_PACKET:
        return OBSOLETE;
      case SIMPLE_PACKET:
        return this.#readSimplePacket(block, fileOffset + SIMPLE_PACKET_FIELDS, number);
      case INTERFACE:
        return this.#addInterface(block);
      case STATISTICS:
        return this.#readStatistics(block);
      default:
        return this.#readSecrets(block);
    }
  }

  /** Notes that a block was skipped, so that later interfaces keep their IDs. */
  skip(type: number): void {
    if (type === INTERFACE) this.#pushInterface(undefined);
  }

  #readEnhancedPacket(block: DataView, fileOffset: number, number: number): Packet | Fault {
    if (!fits(block, PACKET_FIELDS)) return TOO_SHORT;
    const le = this.#littleEndian;
    const iface = this.#interfaces[block.getUint32(8, le)];
    if (iface === undefined) return NO_INTERFACE;
    const captured = block.getUint32(20, le);
    if (!fits(block, PACKET_FIELDS + captured)) return OVERFLOW;
    if (captured > this.#maxPacket) return TOO_LARGE;
    const origLen = Math.max(block.getUint32(24, le), captured);
    const ticks = BigInt(block.getUint32(12, le)) << 32n | BigInt(block.getUint32(16, le));
    const t = toTime(ticks, iface);
    const data = getBytes(block, PACKET_FIELDS, captured);
    const { linkType } = iface;
    const packet: Packet = { kind: "packet", number, t, linkType, data, origLen, fileOffset };
    const options = PACKET_FIELDS + captured + (-captured & 3);
    const lost = this.#readCounter(block, options, EPB_DROPCOUNT);
    return lost > 0 ? { ...packet, lost } : packet;
  }

  /** A simple packet block belongs to interface 0, whose snap length limits the captured length. */
  #readSimplePacket(block: DataView, fileOffset: number, number: number): Packet | Fault {
    if (!fits(block, SIMPLE_PACKET_FIELDS)) return TOO_SHORT;
    const iface = this.#interfaces[0];
    if (iface === undefined) return NO_INTERFACE;
    const origLen = block.getUint32(8, this.#littleEndian);
    const captured = Math.min(origLen, iface.snaplen);
    if (!fits(block, SIMPLE_PACKET_FIELDS + captured)) return OVERFLOW;
    if (captured > this.#maxPacket) return TOO_LARGE;
    const data = getBytes(block, SIMPLE_PACKET_FIELDS, captured);
    return { kind: "packet", number, linkType: iface.linkType, data, origLen, fileOffset };
  }

  #addInterface(block: DataView): Fault | undefined {
    if (!fits(block, INTERFACE_FIELDS)) {
      this.#pushInterface(undefined);
      return TOO_SHORT;
    }
    const le = this.#littleEndian;
    const resolution = this.#findOption(block, INTERFACE_FIELDS, IF_TSRESOL, 1);
    const offset = this.#findOption(block, INTERFACE_FIELDS, IF_TSOFFSET, 8);
    // A negative power of 10 or, if bit 7 is set, of 2.
    const exponent = resolution < 0 ? MICROSECONDS : block.getUint8(resolution);
    return this.#pushInterface({
      linkType: block.getUint16(8, le),
      snaplen: block.getUint32(12, le) || Infinity,
      ticksPerSecond: (exponent > 127 ? 2n : 10n) ** BigInt(exponent & 127),
      offsetSeconds: offset < 0 ? 0 : Number(block.getBigInt64(offset, le)),
      lost: 0,
    });
  }

  #pushInterface(iface: Interface | undefined): Fault | undefined {
    if (this.#interfaces.length >= MAX_INTERFACES) return TOO_MANY;
    this.#interfaces.push(iface);
    return undefined;
  }

  /** The drop counters are cumulative, so only the increase is reported. */
  #readStatistics(block: DataView): CaptureNote | Fault | undefined {
    if (!fits(block, STATISTICS_FIELDS)) return TOO_SHORT;
    const iface = this.#interfaces[block.getUint32(8, this.#littleEndian)];
    if (iface === undefined) return NO_INTERFACE;
    const lost = this.#readCounter(block, STATISTICS_FIELDS, ISB_IFDROP) +
      this.#readCounter(block, STATISTICS_FIELDS, ISB_OSDROP);
    const count = lost - iface.lost;
    if (count <= 0) return undefined;
    iface.lost = lost;
    return { kind: "note", note: "lost", count };
  }

  #readSecrets(block: DataView): CaptureNote | Fault | undefined {
    if (!fits(block, SECRETS_FIELDS)) return TOO_SHORT;
    if (block.getUint32(8, this.#littleEndian) !== TLS_KEY_LOG) return undefined;
    const size = block.getUint32(12, this.#littleEndian);
    if (!fits(block, SECRETS_FIELDS + size)) return TOO_SHORT;
    return { kind: "note", note: "tls-keys", keyLog: getBytes(block, SECRETS_FIELDS, size) };
  }

  /** Returns the value of a uint64 option, or 0 if it is absent. */
  #readCounter(block: DataView, start: number, code: number): number {
    const at = this.#findOption(block, start, code, 8);
    return at < 0 ? 0 : Number(block.getBigUint64(at, this.#littleEndian));
  }

  /** Returns the position of an option's value if it has at least `size` bytes, or -1. */
  #findOption(block: DataView, start: number, code: number, size: number): number {
    for (let at = start; fits(block, at + OPTION_HEADER_SIZE);) {
      const found = block.getUint16(at, this.#littleEndian);
      const length = block.getUint16(at + 2, this.#littleEndian);
      const value = at + OPTION_HEADER_SIZE;
      if (found === END_OF_OPTIONS || !fits(block, value + length)) return -1;
      if (found === code && length >= size) return value;
      at = value + length + (-length & 3);
    }
    return -1;
  }
}

/** Returns whether a block has this many bytes before its trailer. */
function fits(block: DataView, length: number): boolean {
  return length <= block.byteLength - TRAILER;
}

function getBytes(block: DataView, at: number, length: number): Uint8Array {
  return new Uint8Array(block.buffer, block.byteOffset + at, length);
}

/** Converts a timestamp. Returns `undefined` if the seconds are not a safe integer. */
function toTime(
  ticks: bigint,
  { ticksPerSecond, offsetSeconds }: Interface,
): CaptureTime | undefined {
  const seconds = Number(ticks / ticksPerSecond) + offsetSeconds;
  const nanoseconds = Number(ticks % ticksPerSecond * 1_000_000_000n / ticksPerSecond);
  return Number.isSafeInteger(seconds) ? { seconds, nanoseconds } : undefined;
}
