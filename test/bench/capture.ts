// Generates and decodes captures. Kind A has small Metadata exchanges, and kind B has large
// responses that span many TCP segments.

import { spawnSync } from "node:child_process";
import { closeSync, openSync, readSync, statSync, writeSync } from "node:fs";
import process from "node:process";
import { decodeCapture } from "../../codec/capture/mod.ts";
import { formatEventAsJson } from "../../codec/analysis/mod.ts";
import { encodeRequestFrame, encodeResponseFrame } from "../../codec/protocol/frame/mod.ts";
import { Metadata, MetadataServer } from "../../codec/protocol/messages/metadata.ts";
import { registry } from "../../codec/protocol/catalog/registry.ts";

const MSS = 1_448;
const CHUNK_BYTES = 262_144;
const HEADER_BYTES = 54; // Ethernet, IPv4, TCP
const PCAP_RECORD_BYTES = 16;

/** Whether to decode bodies, also format them as NDJSON, or decode only headers. */
export type CaptureMode = "objects" | "ndjson" | "headers";

/** The result of decoding one capture. */
export interface CaptureRun {
  /** Throughput in MB of capture per second. */
  readonly speed: number;
  /** Peak resident memory in MB. */
  readonly resident: number;
  /** Peak resident memory during the first 200 MB. */
  readonly residentEarly: number;
  readonly events: number;
  /** Output bytes per capture byte. */
  readonly output: number;
}

/** Writes a capture of the specified size and returns its path. */
export function writeCapture(kind: "A" | "B", megabytes: string): string {
  const file = openSync(getPath(kind), "w");
  for (const chunk of generateCapture(kind, Number(megabytes))) writeSync(file, chunk);
  closeSync(file);
  return getPath(kind);
}

function getPath(kind: "A" | "B"): string {
  return `build/capture-${kind}.pcap`;
}

/** Decodes the capture that {@linkcode writeCapture} wrote. */
export async function capture(
  kind: "A" | "B",
  mode: CaptureMode,
): Promise<CaptureRun> {
  const start = performance.now();
  const counts = { bytes: 0, events: 0, output: 0, resident: 0, residentEarly: 0 };
  const options = mode === "headers" ? { decode: "headers" } as const : {};
  for await (
    const event of decodeCapture(trackMemory(readChunks(kind), counts), registry, options)
  ) {
    if (mode === "ndjson") counts.output += formatEventAsJson(event).length + 1;
    if (event.kind !== "message" && event.kind !== "connection") {
      throw new Error(`Unexpected ${event.kind} event in the benchmark capture`);
    }
    counts.events++;
  }
  const { bytes, events, output, resident } = counts;
  const speed = bytes / 1000 / (performance.now() - start);
  const residentEarly = counts.residentEarly / 1e6;
  return { speed, resident: resident / 1e6, residentEarly, events, output: output / bytes };
}

/**
 * Returns tshark's throughput in MB/s, or 0 if it is not installed. Uses only the first 50,000
 * packets, because JSON output for the whole file takes minutes.
 */
export function tsharkSpeed(kind: "A" | "B", form: "filter" | "json"): number {
  const packets = 50_000;
  const args = form === "json" ? ["-T", "json"] : ["-Y", "kafka"];
  const start = performance.now();
  const { status } = spawnSync("tshark", ["-r", getPath(kind), "-c", `${packets}`, ...args], {
    stdio: "ignore",
  });
  const ms = performance.now() - start;
  return status === 0 ? statSync(getPath(kind)).size * fileFraction(kind, packets) / 1000 / ms : 0;
}

/** Returns the fraction of the file that its first `packets` packets occupy. */
function fileFraction(kind: "A" | "B", packets: number): number {
  const response = createResponse(kind).length;
  const segments = Math.ceil(response / MSS);
  const pair = createRequest(1).length + response +
    (1 + segments) * (PCAP_RECORD_BYTES + HEADER_BYTES);
  return packets / (1 + segments) * pair / statSync(getPath(kind)).size;
}

async function* trackMemory(
  source: Iterable<Uint8Array>,
  counts: { bytes: number; resident: number; residentEarly: number },
): AsyncGenerator<Uint8Array> {
  for (const chunk of source) {
    counts.bytes += chunk.length;
    counts.resident = Math.max(counts.resident, process.memoryUsage.rss());
    if (counts.bytes < 2e8) counts.residentEarly = counts.resident;
    yield await chunk;
  }
}

function* readChunks(kind: "A" | "B"): Generator<Uint8Array> {
  const file = openSync(getPath(kind), "r");
  for (;;) {
    const chunk = new Uint8Array(CHUNK_BYTES);
    const n = readSync(file, chunk);
    if (n === 0) break;
    yield chunk.subarray(0, n);
  }
  closeSync(file);
}

/** Returns a response frame with a body of 344 bytes (A) or about 59,000 bytes (B). */
function createResponse(kind: "A" | "B"): Uint8Array {
  const [topics, partitions] = kind === "A" ? [2, 2] : [129, 10];
  const message = {
    brokers: [1, 2, 3].map((nodeId) => ({
      nodeId,
      host: `broker-${nodeId}`,
      port: 9092,
      rack: null,
    })),
    clusterId: "a2Fma2Etd2lyZS10ZXN0MQ",
    controllerId: 1,
    topics: Array.from({ length: topics }, (_, topic) => ({
      errorCode: 0,
      name: `topic-${topic}`,
      topicId: "AAAAAAAAAAAAAAAAAAAAAg",
      partitions: Array.from({ length: partitions }, (_, partitionIndex) => ({
        errorCode: 0,
        partitionIndex,
        leaderId: 1,
        replicaNodes: [1, 2, 3],
        isrNodes: [1, 2, 3],
        offlineReplicas: [],
      })),
    })),
  };
  return encodeResponseFrame(MetadataServer, { correlationId: 0 }, message, 12);
}

function createRequest(correlationId: number): Uint8Array {
  const header = { correlationId, clientId: "bench" };
  return encodeRequestFrame(Metadata, header, { topics: [{ name: "topic-1" }] }, 12);
}

/** Yields a pcap file in chunks. */
function* generateCapture(kind: "A" | "B", megabytes: number): Generator<Uint8Array> {
  const writer = new PacketWriter();
  const response = createResponse(kind);
  const view = new DataView(response.buffer, response.byteOffset);
  writer.header();
  for (let id = 1, bytes = 0; bytes < megabytes * 1e6; id++) {
    view.setInt32(4, id);
    writer.send(0, createRequest(id));
    for (let at = 0; at < response.length; at += MSS) {
      writer.send(1, response.subarray(at, at + MSS));
    }
    for (const chunk of writer.full()) {
      bytes += chunk.length;
      yield chunk;
    }
  }
  yield writer.rest();
}

class PacketWriter {
  #chunk = new Uint8Array(CHUNK_BYTES + 2 * MSS);
  #view = new DataView(this.#chunk.buffer);
  #used = 0;
  #full: Uint8Array[] = [];
  #microseconds = 0;
  readonly #seq = [1_000, 5_000];

  header(): void {
    const view = this.#view;
    view.setUint32(0, 0xa1b2c3d4);
    view.setUint16(4, 2);
    view.setUint16(6, 4);
    view.setUint32(16, 262_144);
    view.setUint32(20, 1);
    this.#used = 24;
    this.#segment(0, 2, new Uint8Array(0));
    this.#segment(1, 18, new Uint8Array(0));
  }

  send(side: 0 | 1, payload: Uint8Array): void {
    this.#segment(side, 24, payload);
    if (this.#used >= CHUNK_BYTES) this.#flush();
  }

  full(): readonly Uint8Array[] {
    return this.#full.splice(0);
  }

  rest(): Uint8Array {
    return this.#chunk.subarray(0, this.#used);
  }

  #flush(): void {
    this.#full.push(this.rest());
    this.#chunk = new Uint8Array(CHUNK_BYTES + 2 * MSS);
    this.#view = new DataView(this.#chunk.buffer);
    this.#used = 0;
  }

  #segment(side: 0 | 1, flags: number, payload: Uint8Array): void {
    this.#record(HEADER_BYTES + payload.length);
    this.#ip(side, payload.length);
    this.#tcp(side, flags);
    this.#chunk.set(payload, this.#used + PCAP_RECORD_BYTES + HEADER_BYTES);
    this.#used += PCAP_RECORD_BYTES + HEADER_BYTES + payload.length;
    this.#seq[side]! += payload.length + (flags & 2 ? 1 : 0);
  }

  #record(length: number): void {
    this.#microseconds += 100;
    const numbers = [
      1_700_000_000 + Math.floor(this.#microseconds / 1e6),
      this.#microseconds % 1e6,
      length,
      length,
    ];
    numbers.forEach((n, i) => this.#view.setUint32(this.#used + 4 * i, n));
  }

  #ip(side: 0 | 1, length: number): void {
    const [view, at] = [this.#view, this.#used + PCAP_RECORD_BYTES];
    view.setUint16(at + 12, 0x0800);
    view.setUint8(at + 14, 0x45);
    view.setUint16(at + 16, 40 + length);
    view.setUint16(at + 22, 0x4006); // TTL 64, protocol TCP
    view.setUint32(at + 26, 0x0a000001 + side);
    view.setUint32(at + 30, 0x0a000002 - side);
  }

  #tcp(side: 0 | 1, flags: number): void {
    const [view, at] = [this.#view, this.#used + PCAP_RECORD_BYTES + 34];
    view.setUint16(at, side === 0 ? 40_000 : 9092);
    view.setUint16(at + 2, side === 0 ? 9092 : 40_000);
    view.setUint32(at + 4, this.#seq[side]!);
    view.setUint32(at + 8, this.#seq[1 - side]!);
    view.setUint16(at + 12, 0x5000 | flags);
  }
}
