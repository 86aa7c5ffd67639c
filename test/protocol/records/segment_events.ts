// Builds small logs and summarizes the events of readSegment().

import {
  type BatchEvent,
  type ByteSource,
  encodePlainBatch,
  readSegment,
  type ReadSegmentOptions,
  type RecordEvent,
  type SegmentEvent,
} from "../../../codec/protocol/records/mod.ts";
import type { SegmentWarningEvent } from "../../../codec/protocol/records/segment_event.ts";

/** Returns a batch with two records, at offsets 10i and 10i + 1. */
export function batchAt(i: number): Uint8Array {
  const value = new TextEncoder().encode(`value of batch ${i}`);
  return encodePlainBatch({
    baseOffset: BigInt(10 * i),
    partitionLeaderEpoch: 3,
    records: [0n, 1n].map((n) => ({ timestamp: 1_700_000_000_000n + n, value })),
  });
}

export const [first, second, third] = [batchAt(0), batchAt(1), batchAt(2)];

export async function readEvents(
  source: ByteSource,
  options: ReadSegmentOptions = {},
): Promise<SegmentEvent[]> {
  const events: SegmentEvent[] = [];
  for await (const event of readSegment(source, options)) events.push(event);
  return events;
}

export function batchesIn(events: readonly SegmentEvent[]): BatchEvent[] {
  return events.filter((event) => event.kind === "batch");
}

export function recordsIn(events: readonly SegmentEvent[]): RecordEvent[] {
  return events.filter((event) => event.kind === "record");
}

export function warningsIn(events: readonly SegmentEvent[]): SegmentWarningEvent[] {
  return events.filter((event) => event.kind === "warning");
}

/** Summarizes a log as its batch offsets and the code, position and size of its warnings. */
export async function summarizeLog(
  source: ByteSource,
  options?: ReadSegmentOptions,
): Promise<string[]> {
  return (await readEvents(source, options)).flatMap((event) => {
    if (event.kind === "record") return [];
    if (event.kind === "batch") return [`${event.baseOffset}${event.crcValid ? "" : " crc"}`];
    return [`${event.code} ${event.fileOffset}+${event.bytes}`];
  });
}

/** Yields chunks of `size` bytes, each followed by an empty chunk. */
export async function* chunked(log: Uint8Array, size: number): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < log.length; at += size) {
    yield log.subarray(at, at + size);
    yield await new Uint8Array(0);
  }
}
