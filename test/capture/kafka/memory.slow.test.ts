// Pushes hostile input and measures the heap, to check that the limits bound memory use.

import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { describe, expect, it } from "vitest";
import { type CaptureEvent, KafkaTracker } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { timeAt } from "../../support/capture_writer.ts";
import { Random } from "../../support/random.ts";
import { selectFrames } from "../support/events.ts";
import { heartbeatRequest, heartbeatResponse } from "../support/frames.ts";

setFlagsFromString("--expose-gc");
const collectGarbage: () => void = runInNewContext("gc");
const MB = 2 ** 20;
const noise = new Random(1).bytes(MB);
const ENDPOINTS = [
  { address: "10.0.0.1", port: 40_000 },
  { address: "10.0.0.2", port: 36_333 },
] as const;

function measureMemory(): number {
  collectGarbage();
  collectGarbage(); // The first pass frees the objects that own array buffers.
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** Yields random chunks that each have their own buffer. */
function* randomChunks(total: number, size = 65_536): Generator<Uint8Array> {
  for (let at = 0; at < total; at += size) {
    const from = at * 7 % (noise.length - size);
    yield noise.slice(from, from + size);
  }
}

/** Pushes random bytes, and returns the highest of a few memory samples. */
function measurePeakMemory(
  tracker: KafkaTracker,
  total: number,
  push: (bytes: Uint8Array) => void,
): number {
  const before = measureMemory();
  let peak = 0;
  let pushed = 0;
  for (const bytes of randomChunks(total)) {
    push(bytes);
    pushed += bytes.length;
    if (pushed % (total / 2) === 0 || pushed === 2 * MB) {
      peak = Math.max(peak, measureMemory() - before);
    }
  }
  tracker.end();
  return peak;
}

describe("KafkaTracker keeps its memory bounded", () => {
  it("for 100 MB of random bytes on an undetected connection", () => {
    const tracker = new KafkaTracker(registry);
    tracker.openUnknown(0, undefined, ENDPOINTS);
    const events: CaptureEvent[] = [];
    let side: 0 | 1 = 0;
    const peak = measurePeakMemory(tracker, 100 * MB, (bytes) => {
      events.push(...tracker.push(0, side, undefined, bytes));
      side = side === 0 ? 1 : 0;
    });
    expect(events.map(({ kind }) => kind)).toEqual(["connection"]);
    expect(peak).toBeLessThan(8 * MB);
  });

  for (const direction of ["request", "response"] as const) {
    it(`for random bytes pushed as ${direction}s`, () => {
      const tracker = new KafkaTracker(registry);
      const push = (bytes: Uint8Array) => void tracker.push(0, direction, undefined, bytes);
      expect(measurePeakMemory(tracker, 16 * MB, push)).toBeLessThan(16 * MB); // 4 MiB, plus the scanner's copy.
    });
  }

  it("for many undetected midstream connections", () => {
    const tracker = new KafkaTracker(registry, { limits: { totalPendingBytes: MB } });
    for (let i = 0; i < 500; i++) tracker.openUnknown(i, undefined, ENDPOINTS);
    let n = 0;
    const push = (bytes: Uint8Array) => void tracker.push(n++ % 500, 0, undefined, bytes);
    expect(measurePeakMemory(tracker, 32 * MB, push)).toBeLessThan(16 * MB); // Garbage collection may lag.
  });

  it("for many undetected connections whose SYN was captured", () => {
    const tracker = new KafkaTracker(registry, { limits: { totalPendingBytes: MB } });
    const before = measureMemory();
    for (let number = 0; number < 500; number++) {
      const connection = { number, ends: ENDPOINTS, opener: 0 } as const;
      tracker.pushTcp({ kind: "open", connection });
      const bytes = noise.slice(number, number + 60_000);
      tracker.pushTcp({ kind: "bytes", connection, side: 0, bytes, packet: 2 });
    }
    expect(measureMemory() - before).toBeLessThan(4 * MB);
  });

  it("for incomplete frames on many connections", () => {
    const tracker = new KafkaTracker(registry);
    const before = measureMemory();
    for (let i = 0; i < 200; i++) {
      tracker.push(i, "request", undefined, Uint8Array.of(5, 0, 0, 0));
      tracker.push(i, "request", undefined, new Uint8Array(1_000_000));
    }
    expect(measureMemory() - before).toBeLessThan(100_000_000);
    tracker.end();
  });

  for (const stride of [1, 71]) {
    it(`for a frame that arrives byte by byte, with a stride of ${stride} in the file`, () => {
      const tracker = new KafkaTracker(registry);
      const block = new Uint8Array(MB).fill(1);
      tracker.push(0, "request", undefined, Uint8Array.of(5, 0, 0, 0));
      const before = measureMemory();
      for (let i = 0; i < 1_000_000; i++) {
        const origin = { packet: i, fileOffset: stride * i };
        tracker.push(0, "request", timeAt(i), block.subarray(i, i + 1), origin);
      }
      expect(measureMemory() - before).toBeLessThan(50_000_000);
      tracker.end();
    });
  }

  it("while searching for a frame byte by byte", () => {
    const tracker = new KafkaTracker(registry, { limits: { totalPendingBytes: 2 * MB } });
    const before = measureMemory();
    let peak = 0;
    for (let i = 0; i < 300_000; i++) {
      const origin = { packet: i, fileOffset: 71 * i };
      tracker.push(0, "request", timeAt(i), noise.subarray(i, i + 1), origin);
      if (i % 50_000 === 0) peak = Math.max(peak, measureMemory() - before);
    }
    expect(peak).toBeLessThan(8 * MB); // The overhead may be twice the limit.
    expect(tracker.end().find(({ kind }) => kind === "gap")).toMatchObject({ bytes: 300_000 });
  });

  it("while detecting a connection byte by byte", () => {
    const tracker = new KafkaTracker(registry);
    const before = measureMemory();
    tracker.openUnknown(0, undefined, ENDPOINTS);
    let emitted = 0;
    let peak = 0;
    for (let i = 0; emitted === 0 && peak < 16 * MB; i++) {
      emitted = tracker.push(0, i % 2 === 0 ? 0 : 1, undefined, noise.slice(i, i + 1)).length;
      if (i % 8_000 === 0) peak = Math.max(peak, measureMemory() - before);
    }
    expect(peak).toBeLessThan(16 * MB);
  });

  it("when incomplete frames are small views of large buffers", () => {
    const tracker = new KafkaTracker(registry);
    const before = measureMemory();
    for (let i = 0; i < 200; i++) {
      const chunk = noise.slice();
      chunk.set([5, 0, 0, 0]);
      tracker.push(i % 50, "request", undefined, chunk.subarray(i < 50 ? 0 : 4, 1_000));
      if (i < 50) tracker.push(i, "response", undefined, chunk.subarray(0, 3));
    }
    expect(measureMemory() - before).toBeLessThan(4 * MB);
    expect(tracker.end().filter(({ kind }) => kind === "gap")).toHaveLength(100);
  });

  it("for requests without responses, and responses without requests", () => {
    const tracker = new KafkaTracker(registry);
    const before = measureMemory();
    for (let i = 0; i < 12_000; i++) tracker.push(0, "request", undefined, heartbeatRequest(i));
    tracker.push(0, "response", undefined, heartbeatResponse(0));
    tracker.push(0, "response", undefined, heartbeatResponse(11_999));
    const replies = selectFrames(tracker.close(0, undefined));
    expect(replies.map(({ flags, pairedWith }) => [flags.join(), pairedWith])).toEqual([
      ["inferred", undefined], // The request of this response was dropped.
      ["", 12_001],
    ]);
    let events = 0;
    for (let i = 0; i < 5_000; i++) {
      events += tracker.push(1, "response", undefined, heartbeatResponse(i)).length;
    }
    expect(events).toBe(1 + 10); // 3,990 are suppressed and 1,000 are waiting.
    expect(measureMemory() - before).toBeLessThan(20 * MB);
    const [folded] = tracker.close(1, undefined).filter(({ kind }) => kind === "warning");
    expect(folded).toMatchObject({ code: "folded", count: 4_990 });
  });

  it("when an undetected connection delays the events of others", () => {
    const tracker = new KafkaTracker(registry);
    tracker.openUnknown(0, undefined, ENDPOINTS);
    tracker.push(0, 0, undefined, noise.slice(0, 1_000));
    let events = 0;
    for (let i = 0; i < 12_000; i++) {
      events += tracker.push(1, "request", undefined, heartbeatRequest(i)).length;
    }
    expect(events).toBeGreaterThan(1_500);
  });
});
