// Builds TCP segments for TcpTracker and formats its output as short strings.

import type { Flow, Segment, Side, TcpChunk } from "../../codec/capture/packet.ts";
import type { DecoderLimits } from "../../codec/capture/options.ts";
import { TcpTracker } from "../../codec/capture/tcp/tcp_tracker.ts";

const FLAGS: Readonly<Record<string, number>> = { F: 1, S: 2, R: 4, P: 8, A: 16 };

/** Overrides for an empty segment from side 0 with sequence number 0. */
export interface SegmentInit {
  side?: Side;
  seq?: number;
  /** Sets the ACK flag, too. */
  ack?: number;
  /** Any of the letters F, S, R, P and A. */
  flags?: string;
  data?: string | Uint8Array;
  hole?: number;
  window?: number;
  /** The capture time in milliseconds, or `null` for none. Defaults to 100 µs after the last. */
  ms?: number | null;
  fileOffset?: number;
}

/** Builds segments between two endpoints. Side 0 is the first. */
export class Segments {
  readonly flows: readonly [Flow, Flow];
  #packet = 0;
  #ms = 0;

  constructor(one = "10.0.0.1:40000", two = "10.0.0.2:9092") {
    this.flows = [createFlow(one, two), createFlow(two, one)];
  }

  of(init: SegmentInit): Segment {
    const { side = 0, seq = 0, ack, flags = "", data = "", hole = 0, ms, fileOffset } = init;
    const packet = ++this.#packet;
    if (typeof ms === "number") this.#ms = ms;
    const t = ms === null ? undefined : toTime(this.#ms);
    this.#ms += 0.1;
    return {
      kind: "segment",
      flow: this.flows[side],
      seq: seq >>> 0,
      ack: (ack ?? 0) >>> 0,
      flags: parseFlags(flags) | (ack === undefined ? 0 : FLAGS["A"]!),
      window: init.window ?? 65_535,
      payload: typeof data === "string" ? toBytes(data) : data,
      hole,
      packet,
      ...(t && { t }),
      ...(fileOffset !== undefined && { fileOffset }),
    };
  }
}

/** A tracker with a segment builder. */
export class Tracked {
  readonly tracker: TcpTracker;
  readonly segments: Segments = new Segments();
  /** All chunks emitted so far. */
  readonly chunks: TcpChunk[] = [];

  constructor(limits: Partial<DecoderLimits> = {}) {
    this.tracker = new TcpTracker({ limits });
  }

  /** Pushes segments and returns the resulting chunks as text. */
  push(...inits: SegmentInit[]): string[] {
    return this.pushOn(this.segments, ...inits);
  }

  /** Pushes segments of another connection. */
  pushOn(segments: Segments, ...inits: SegmentInit[]): string[] {
    return inits.flatMap((init) => this.#texts(this.tracker.push(segments.of(init))));
  }

  end(): string[] {
    return this.#texts([...this.tracker.end()]);
  }

  #texts(chunks: readonly TcpChunk[]): string[] {
    this.chunks.push(...chunks);
    return chunks.map(formatChunk);
  }
}

/** Pushes segments, ends the capture and returns all chunks as text. */
export function track(
  inits: readonly SegmentInit[],
  limits: Partial<DecoderLimits> = {},
): string[] {
  const tracked = new Tracked(limits);
  return [...tracked.push(...inits), ...tracked.end()];
}

/** Returns a handshake with these initial sequence numbers. */
export function handshake(client = 0, server = 0): SegmentInit[] {
  return [
    { seq: client, flags: "S" },
    { side: 1, seq: server, ack: client + 1, flags: "S" },
    { seq: client + 1, ack: server + 1 },
  ];
}

/**
 * Formats a chunk: "#0 open", "#0.1 abc" (with a star if retransmitted), "#0.1 hole 3 snaplen" or
 * "#0 close fin by 1".
 */
function formatChunk(chunk: TcpChunk): string {
  const name = `#${chunk.connection.number}`;
  switch (chunk.kind) {
    case "bytes":
      return `${name}.${chunk.side} ${toAscii(chunk.bytes)}${chunk.retransmitted ? "*" : ""}`;
    case "hole":
      return `${name}.${chunk.side} hole ${chunk.bytes} ${chunk.cause}`;
    case "open":
      return `${name} open`;
    case "close":
      return `${name} close ${chunk.how}${chunk.by === undefined ? "" : ` by ${chunk.by}`}`;
    case "stall":
      return `${name}.${chunk.side} ${chunk.stall.cause} ${Math.round(chunk.stall.durationMs)} ms`;
    case "problem":
      return `${name} ${chunk.code}`;
  }
}

/** Encodes one byte per character. */
export function toBytes(text: string): Uint8Array {
  return Uint8Array.from(text, (char) => char.charCodeAt(0));
}

function toAscii(bytes: Uint8Array): string {
  if (bytes.length > 100) return `${bytes.length} bytes`;
  return Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
}

function toTime(ms: number): { seconds: number; nanoseconds: number } {
  const nanoseconds = Math.round(ms * 1e6);
  return {
    seconds: 1_700_000_000 + Math.floor(nanoseconds / 1e9),
    nanoseconds: nanoseconds % 1e9,
  };
}

function parseFlags(letters: string): number {
  return [...letters].reduce((flags, letter) => flags | FLAGS[letter]!, 0);
}

function createFlow(from: string, to: string): Flow {
  return { source: parseEndpoint(from), destination: parseEndpoint(to), key: `${from} > ${to}` };
}

function parseEndpoint(text: string): { address: string; port: number } {
  const at = text.lastIndexOf(":");
  return { address: text.slice(0, at), port: Number(text.slice(at + 1)) };
}
