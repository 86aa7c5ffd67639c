// Checks the decoder's invariants against corrupt captures and arbitrary chunk boundaries.

import { describe, expect, it } from "vitest";
import { type CaptureEvent, KafkaTracker } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { concat } from "../support/bytes.ts";
import { timeAt } from "../support/capture_writer.ts";
import { hashSeed, Random } from "../support/random.ts";
import { recordingBytes } from "./recordings.ts";
import { degradeCapture, mutateBytes } from "./support/corruption.ts";
import { createCapture, decodeAll } from "./support/events.ts";
import { metadataRequest, metadataResponse } from "./support/frames.ts";
import { fuzzTargets } from "./support/fuzz_targets.ts";
import {
  countEventBytes,
  decodePackets,
  findOrderViolations,
  findUnaccountedBytes,
  readPackets,
} from "./support/invariants.ts";
import { MIXED_TRAFFIC, pushStreams, type Side, stripOrigin } from "./support/scenarios.ts";

const SMALL_RECORDINGS = ["sasl-v0.pcap", "pod-registration.pcap", "client-librdkafka-old.pcapng"];

function byteByByte(bytes: Uint8Array): Uint8Array[] {
  return Array.from(bytes, (_, i) => bytes.subarray(i, i + 1))
    .flatMap((byte, i) => i % 5 === 0 ? [new Uint8Array(0), byte] : [byte]);
}

function splitAt(bytes: Uint8Array, ...offsets: readonly number[]): Uint8Array[] {
  const ends = [...offsets, bytes.length];
  return ends.map((end, i) => bytes.subarray(ends[i - 1] ?? 0, end));
}

// Ranges of exchanges. The invalid size is left out, because resynchronisation depends on segment
// boundaries.
const STREAMS: readonly (readonly [from: number, to: number])[] = [
  ...[0, 1, 3, 4, 5, 7, 8, 9].map((i) => [i, i + 1] as const),
  [0, 2],
  [1, 4],
  [3, 6],
  [7, 10],
];

async function* toAsyncIterable(parts: readonly Uint8Array[]): AsyncGenerator<Uint8Array> {
  for (const part of parts) yield await Promise.resolve(part);
}

describe("Decoding never throws or reorders events", () => {
  it("for a file that is truncated anywhere", async () => {
    const whole = createCapture(MIXED_TRAFFIC);
    const all = await decodeAll(whole, { records: "batches" });
    for (let end = 4; end < whole.length; end += end < 60 ? 1 : 11) {
      const events = await decodeAll(whole.subarray(0, end), { records: "batches" });
      expect(findOrderViolations(events), `${end}`).toEqual([]);
      expect(events.filter(({ kind }) => kind !== "warning").length).toBeLessThanOrEqual(
        all.length,
      );
    }
  });

  for (const name of SMALL_RECORDINGS) {
    it(`for random corruption of ${name}`, async () => {
      const whole = await recordingBytes(name);
      for (let seed = 0; seed < 25; seed++) {
        const random = new Random(hashSeed(name) + seed);
        const rest = mutateBytes(mutateBytes(whole.subarray(24), random), random);
        const events = await decodeAll(concat(whole.subarray(0, 24), rest), { records: "batches" });
        expect(findOrderViolations(events), `seed ${seed}`).toEqual([]);
      }
    });
  }

  for (const target of fuzzTargets) {
    it(`for fuzzed ${target.name} input`, async () => {
      let runs = 0;
      for (let seed = 0; seed < 200; seed++, runs++) await target.run(new Random(seed));
      expect(runs).toBe(200);
    });
  }
});

describe("Every captured byte is in exactly one event", () => {
  for (const name of SMALL_RECORDINGS) {
    it(`when packets of ${name} are lost, truncated and reordered`, async () => {
      const items = readPackets(await recordingBytes(name));
      let lost = 0;
      for (let seed = 0; seed < 30; seed++) {
        const some = degradeCapture(items, new Random(hashSeed(name) + seed));
        const limits = { eventsPerError: seed % 3 };
        const events = decodePackets(some, { limits });
        expect(findUnaccountedBytes(some, events), `seed ${seed}`).toEqual([]);
        expect(findOrderViolations(events), `seed ${seed}`).toEqual([]);
        lost += events.filter(({ kind }) => kind === "gap").length;
      }
      expect(lost).toBeGreaterThan(10);
    });
  }

  it("when frames are evicted at limits.totalPendingBytes", () => {
    const streams = [0, 1].map((side) =>
      Array.from({ length: 5 }, (_, i) => {
        const frames = Array.from(
          { length: 9 },
          (_, n) =>
            side === 0 ? metadataRequest(n) : metadataResponse(n, 12, undefined, 1 + (n + i) % 9),
        );
        return concat(...frames, ...(i === 4 ? [new Uint8Array(90).fill(255), ...frames] : []));
      })
    );
    let evictions = 0;
    for (let seed = 0; seed < 40; seed++) {
      const random = new Random(seed);
      const totalPendingBytes = random.below(600);
      const tracker = new KafkaTracker(registry, { limits: { totalPendingBytes } });
      const at = streams.map((all) => all.map(() => 0));
      const events: CaptureEvent[] = [];
      for (let i = 0; i < 400; i++) {
        const [side, connection] = [random.chance(40) ? 0 : 1, random.below(5)];
        const stream = streams[side]![connection]!;
        const [from, n] = [at[side]![connection]!, random.below(random.one([3, 60, 300]))];
        at[side]![connection] = Math.min(from + n, stream.length);
        const bytes = stream.subarray(from, from + n);
        events.push(
          ...tracker.push(connection, side === 0 ? "request" : "response", timeAt(i), bytes),
        );
      }
      events.push(...tracker.end());
      const totals = [0, 1, 2, 3, 4].map((i) => [i, at[0]![i]! + at[1]![i]!] as const);
      expect(new Map([...countEventBytes(events)].sort(([a], [b]) => a - b)), `seed ${seed}`)
        .toEqual(new Map(totals));
      expect(findOrderViolations(events), `seed ${seed}`).toEqual([]);
      evictions += events.filter((event) => "code" in event && event.code === "given-up").length;
    }
    expect(evictions).toBeGreaterThan(50);
  });
});

describe("The events do not depend on", () => {
  const { requests = [], responses = [] } = MIXED_TRAFFIC;

  it("how the file is split into chunks", async () => {
    const source = createCapture({
      requests: requests.slice(0, 4),
      responses: responses.slice(0, 4),
    });
    const expected = await decodeAll(source);
    for (let at = 0; at <= source.length; at += 9) {
      expect(await decodeAll(toAsyncIterable(splitAt(source, at, at))), `cut at ${at}`).toEqual(
        expected,
      );
    }
    expect(await decodeAll(toAsyncIterable(byteByByte(source)))).toEqual(expected);
  });

  it("how the streams are split into segments", async () => {
    const bytes = { requests: requests.slice(0, 4), responses: responses.slice(0, 4) };
    const expected = stripOrigin(await decodeAll(createCapture(bytes)));
    const length = concat(...bytes.responses).length;
    for (let at = 1; at < length; at += 3) {
      const options = { ...bytes, cuts: [at], responseCuts: [at] };
      expect(stripOrigin(await decodeAll(createCapture(options))), `cut at ${at}`).toEqual(
        expected,
      );
    }
    expect(stripOrigin(await decodeAll(createCapture({ ...bytes, segmentBytes: 1 })))).toEqual(
      expected,
    );
  });

  for (const [from, to] of STREAMS) {
    const requestFrame = concat(...requests.slice(from, to));
    const replies = concat(...responses.slice(from, to));
    it(`how exchanges ${from} to ${to - 1} are split between calls to push()`, () => {
      const expected = stripOrigin(pushStreams([requestFrame], [replies]));
      const expectSame = (a: Side, b: Side) =>
        expect(stripOrigin(pushStreams(a, b))).toEqual(expected);
      for (let i = 0; i <= requestFrame.length; i++) {
        expectSame(splitAt(requestFrame, i), [replies]);
      }
      for (let i = 0; i <= replies.length; i++) expectSame([requestFrame], splitAt(replies, i));
      expectSame(byteByByte(requestFrame), byteByByte(replies));
      const random = new Random(from * 100 + to);
      for (let n = 0; n < 50; n++) {
        const [a, b] = [requestFrame, replies].map((bytes) => {
          const [first, second] = [random.below(bytes.length + 1), random.below(bytes.length + 1)];
          return splitAt(bytes, Math.min(first, second), Math.max(first, second));
        });
        expectSame(a!, b!);
      }
    });
  }
});
