import { PREFIX } from "../../protocol/frame/frame_size.ts";
import { concatBytes } from "../../protocol/records/concat_bytes.ts";
import type { Direction, SaslEvent, TcpConnectionEvent } from "../../capture/event.ts";
import { ASTERISK } from "../../capture/kafka/redaction.ts";
import type { CaptureTime, TcpConnection, TcpEndpoint } from "../../capture/packet.ts";
import { buildPacket, parseIpAddress, TcpFlag, type TcpPeer } from "./packet.ts";

const BlockType = { SECTION_HEADER: 0x0a0d0d0a, INTERFACE: 1, ENHANCED_PACKET: 6 } as const;
const OptionCode = { END: 0, COMMENT: 1, APPLICATION: 4, TIMESTAMP_RESOLUTION: 9 } as const;
const BYTE_ORDER_MAGIC = 0x1a2b3c4d;
const LINK_TYPE_ETHERNET = 1;
const NANOSECOND_RESOLUTION = 9;
const NO_BYTES = new Uint8Array(0);

/** Writes one TCP connection as pcapng blocks with synthetic packet headers. */
export class ConnectionWriter {
  readonly #client: TcpPeer;
  readonly #server: TcpPeer;
  readonly #segmentBytes: number;
  readonly #write: (block: Uint8Array) => void;
  #packetCount = 0;

  constructor(
    { number, ends: [client, server] }: TcpConnection,
    segmentBytes: number,
    write: (block: Uint8Array) => void,
  ) {
    // Ports are reused, and a SYN with the same sequence number would be a retransmission.
    this.#client = createPeer(client, 1_000 + number);
    this.#server = createPeer(server, 2_000 + number);
    this.#segmentBytes = segmentBytes;
    this.#write = write;
  }

  /** Writes the client's SYN. A second call retransmits it. */
  connect(time: CaptureTime): void {
    if (this.#packetCount > 0) this.#client.sequence--;
    this.#writePacket("request", time, TcpFlag.SYN);
  }

  /** Writes the rest of the handshake. */
  accept(time: CaptureTime): void {
    this.#writePacket("response", time, TcpFlag.SYN | TcpFlag.ACK);
    this.#writePacket("request", time, TcpFlag.ACK);
  }

  /** @param missing The number of following bytes that were not captured. */
  send(direction: Direction, time: CaptureTime, bytes: Uint8Array, missing = 0): void {
    for (let offset = 0; offset < bytes.length; offset += this.#segmentBytes) {
      const payload = bytes.subarray(offset, offset + this.#segmentBytes);
      this.#writePacket(direction, time, TcpFlag.PSH | TcpFlag.ACK, payload);
    }
    advance(direction === "request" ? this.#client : this.#server, missing);
  }

  /** Writes a raw SASL token. A masked one keeps its size prefix, which leads to the next frame. */
  sendToken({ direction, bytes, range: { length } }: SaslEvent, time: CaptureTime): void {
    const frame = new Uint8Array(length).fill(ASTERISK);
    new DataView(frame.buffer).setInt32(0, length - PREFIX);
    if (typeof bytes !== "string") frame.set(bytes, PREFIX);
    this.send(direction, time, frame);
  }

  /** Writes the ending. If nobody closed the connection, an ACK shows when the capture ended. */
  end(
    { state, closedBy }: Pick<TcpConnectionEvent, "state" | "closedBy">,
    time: CaptureTime,
  ): void {
    const first = closedBy === "client" ? "request" : "response";
    const second = closedBy === "client" ? "response" : "request";
    if (state !== "closed") return this.#writePacket(first, time, TcpFlag.RST | TcpFlag.ACK);
    if (!closedBy) return this.#writePacket("request", time, TcpFlag.ACK);
    this.#writePacket(first, time, TcpFlag.FIN | TcpFlag.ACK);
    this.#writePacket(second, time, TcpFlag.FIN | TcpFlag.ACK);
    this.#writePacket(first, time, TcpFlag.ACK);
  }

  #writePacket(
    direction: Direction,
    time: CaptureTime,
    flags: number,
    payload: Uint8Array = NO_BYTES,
  ): void {
    const [sender, receiver] = direction === "request"
      ? [this.#client, this.#server]
      : [this.#server, this.#client];
    const packet = buildPacket(sender, receiver, flags, payload, this.#packetCount++);
    this.#write(encodePacketBlock(packet, time));
    advance(sender, payload.length + (flags & (TcpFlag.SYN | TcpFlag.FIN) ? 1 : 0));
  }
}

function createPeer({ address, port }: TcpEndpoint, sequence: number): TcpPeer {
  return { address: parseIpAddress(address), port, sequence };
}

function advance(peer: TcpPeer, length: number): void {
  peer.sequence = (peer.sequence + length) >>> 0;
}

/** Returns the section header block and the description of the only interface. */
export function encodeFileHeader(origin: string): Uint8Array {
  const comment = `${origin} The packet headers are synthetic.`;
  const section = new Uint8Array(16).fill(0xff, 8); // A section length of -1 means unspecified.
  const view = new DataView(section.buffer);
  view.setUint32(0, BYTE_ORDER_MAGIC);
  view.setUint16(4, 1); // Format version 1.0.
  return concatBytes([
    encodeBlock(BlockType.SECTION_HEADER, [
      section,
      encodeOption(OptionCode.COMMENT, new TextEncoder().encode(comment)),
      encodeOption(OptionCode.APPLICATION, new TextEncoder().encode("kafka-wire")),
      encodeOption(OptionCode.END, NO_BYTES),
    ]),
    encodeBlock(BlockType.INTERFACE, [
      Uint8Array.of(0, LINK_TYPE_ETHERNET, 0, 0, 0, 0, 0, 0), // No snapshot length.
      encodeOption(OptionCode.TIMESTAMP_RESOLUTION, Uint8Array.of(NANOSECOND_RESOLUTION)),
      encodeOption(OptionCode.END, NO_BYTES),
    ]),
  ]);
}

function encodePacketBlock(packet: Uint8Array, { seconds, nanoseconds }: CaptureTime): Uint8Array {
  const header = new Uint8Array(20);
  const view = new DataView(header.buffer);
  view.setBigUint64(4, BigInt(seconds) * 1_000_000_000n + BigInt(nanoseconds));
  view.setUint32(12, packet.length); // Captured length.
  view.setUint32(16, packet.length); // Original length.
  return encodeBlock(BlockType.ENHANCED_PACKET, [header, padTo32Bits(packet)]);
}

function encodeOption(code: number, value: Uint8Array): Uint8Array {
  return concatBytes([encodeUint32(code << 16 | value.length), padTo32Bits(value)]);
}

function encodeBlock(type: number, parts: readonly Uint8Array[]): Uint8Array {
  const length = encodeUint32(parts.reduce((sum, part) => sum + part.length, 12));
  return concatBytes([encodeUint32(type), length, ...parts, length]);
}

function encodeUint32(value: number): Uint8Array {
  return Uint8Array.of(value >>> 24, value >>> 16, value >>> 8, value);
}

function padTo32Bits(bytes: Uint8Array): Uint8Array {
  return concatBytes([bytes, new Uint8Array(-bytes.length & 3)]);
}
