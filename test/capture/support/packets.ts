// Single packets at given times, for traffic that `conversation` cannot produce.

import {
  type CaptureEvent,
  type CaptureOptions,
  decodeCapture,
} from "../../../codec/capture/mod.ts";
import { registry } from "../../../codec/protocol/catalog/mod.ts";
import {
  type Captured,
  type End,
  ethernet,
  ip,
  pcapFile,
  tcp,
  type TcpOptions,
  timeAt,
} from "../../support/capture_writer.ts";

export const CLIENT: End = { address: "10.0.0.1", port: 50_000 };
export const BROKER: End = { address: "10.0.0.2", port: 9092 };

/** Returns an IP packet with a TCP segment. */
export function tcpOverIp(from: End, to: End, options: TcpOptions): Uint8Array {
  return ip(from.address, to.address, tcp(from.port, to.port, options));
}

/** Returns an IP packet as captured on Ethernet at a time in seconds. */
export function capturedAt(seconds: number, packet: Uint8Array): Captured {
  return { t: timeAt(Math.round(seconds * 1e6)), data: ethernet(packet) };
}

export function segmentAt(seconds: number, from: End, to: End, options: TcpOptions): Captured {
  return capturedAt(seconds, tcpOverIp(from, to, options));
}

/** Decodes packets, or a whole file, and returns the events and the statistics. */
export async function readPackets(
  source: readonly Captured[] | Uint8Array,
  options: CaptureOptions = {},
) {
  const file = source instanceof Uint8Array ? source : pcapFile(source);
  const reading = decodeCapture(file, registry, options);
  const events: CaptureEvent[] = [];
  for await (const event of reading) events.push(event);
  return { events, statistics: reading.statistics };
}
