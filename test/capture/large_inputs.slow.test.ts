import { describe, expect, it } from "vitest";
import { KafkaTracker, type MessageEvent } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { concat } from "../support/bytes.ts";
import { conversation, pcapFile, timeAt } from "../support/capture_writer.ts";
import { Random } from "../support/random.ts";
import { createCapture, decodeAll, describeCapture, describeEvent } from "./support/events.ts";
import {
  fetchRequest,
  fetchResponse,
  heartbeatRequest,
  heartbeatResponse,
  metadataRequest,
  metadataResponse,
  produceRequest,
} from "./support/frames.ts";
import {
  createCaptureOnOtherPort,
  createLargeBatch,
  decodeMessages,
  times,
} from "./support/scenarios.ts";

describe("decodeCapture with large inputs", () => {
  const topic = { topic: "t" };

  it("decodes a response of 10 MB", async () => {
    const responseFrame = metadataResponse(1, 12, undefined, 280_000);
    const events = await decodeAll(
      createCapture({ requests: [metadataRequest(1)], responses: [responseFrame] }),
    );
    const { message, range } = events[2] as MessageEvent;
    expect(range.length).toBe(responseFrame.length);
    expect(responseFrame.length).toBeGreaterThan(10e6);
    expect((message as { topics: unknown[] }).topics.length).toBe(280_000);
  });

  it("does not mistake 8 MB of random bytes for Kafka", async () => {
    const bytes = new Random(5).bytes(8_000_000);
    for (const handshake of [true, false]) {
      const requests = [bytes.subarray(0, 4_000_000)];
      const responses = [bytes.subarray(4_000_000)];
      const source = createCaptureOnOtherPort(
        { requests, responses, segmentBytes: 32_000 },
        handshake,
      );
      expect(await describeCapture(source)).toEqual(["1 0 not-kafka unknown"]);
    }
  });

  it("waits for a response that is larger than limits.pendingBytes in midstream", async () => {
    const requests = [fetchRequest(7, 12, topic), fetchRequest(8, 12, topic)];
    const responses = [
      fetchResponse(7, 12, topic, createLargeBatch(6_000_000)),
      fetchResponse(8, 12, topic, null),
    ];
    const packets = conversation({ requests, responses, handshake: false, segmentBytes: 60_000 });
    expect((await describeCapture(pcapFile(packets), { records: "batches" })).slice(1, 5)).toEqual([
      "2 0 > Fetch 12 #7",
      "3 0 < Fetch 12 #7 of 2",
      "4 0 > Fetch 12 #8",
      "5 0 < Fetch 12 #8 of 4",
    ]);
  });
});

describe("KafkaTracker with a gap that is too large to buffer", () => {
  it("gives the gap the time of its last byte", () => {
    const tracker = new KafkaTracker(registry);
    tracker.open(0, timeAt(0), { midstream: true });
    tracker.push(0, "request", timeAt(1_000), new Uint8Array(5_000_000).fill(255));
    expect(tracker.push(0, "request", timeAt(2_000), metadataRequest(1))).toMatchObject([
      { kind: "gap", bytes: 5_000_000, time: timeAt(1_000) },
      { kind: "message", time: timeAt(2_000) },
    ]);
  });
});

describe("KafkaTracker with tiny chunks", () => {
  /**
   * Returns the states of a connection that is detected while another one buffers `bytes` in chunks
   * of `size`.
   */
  function detectAlongside(bytes: number, size: number): string[] {
    const tracker = new KafkaTracker(registry, { limits: { totalPendingBytes: 70_000 } });
    for (const i of [0, 1]) tracker.openUnknown(i, undefined, [undefined, undefined]);
    for (let at = 0; at < bytes; at += size) {
      tracker.push(0, 0, undefined, new Uint8Array(size).fill(255));
    }
    const frame = metadataRequest(1);
    const events = [
      ...tracker.push(1, 0, undefined, frame.subarray(0, 9)),
      ...tracker.push(1, 0, undefined, frame.subarray(9)),
      ...tracker.end(),
    ];
    return events.flatMap((event) =>
      "state" in event && event.connection === 1 ? [event.state] : []
    );
  }
  const detected = ["midstream", "closed"];
  const rejected = ["not-kafka"];

  for (const byte of [0, 1]) {
    it(`finds a frame after 20,000 one-byte chunks with the value ${byte}`, () => {
      const tracker = new KafkaTracker(registry);
      tracker.open(0, undefined, { midstream: true });
      const chunk = Uint8Array.of(byte);
      for (let i = 0; i < 20_000; i++) tracker.push(0, "response", undefined, chunk);
      tracker.push(0, "request", undefined, metadataRequest(70_000));
      const found = tracker.push(0, "response", undefined, metadataResponse(70_000));
      expect(found.map(describeEvent)).toEqual([
        "3 0 < gap capture-start 20000 (0 missing), found after 20000",
        "4 0 < Metadata 12 #70000 of 2",
      ]);
    });
  }

  it("forces detection when the chunks' overhead reaches the limit", () => {
    expect(detectAlongside(2_046, 1)).toEqual(detected);
    expect(detectAlongside(2_047, 1)).toEqual(rejected);
    expect(detectAlongside(2_048, 1)).toEqual(detected);
  });
});

describe("decodeStreams with long streams", () => {
  /** Counts the responses that were paired with an earlier request. */
  async function countPaired(requests: Uint8Array, responses: Uint8Array, chunk = Infinity) {
    const messages = await decodeMessages({
      requests: inChunks(requests, chunk),
      responses: inChunks(responses, chunk),
    });
    const replies = messages.filter(({ direction }) => direction === "response");
    return replies.filter(({ flags, pairedWith }) => pairedWith && flags.length === 0).length;
  }
  async function* inChunks(bytes: Uint8Array, size: number) {
    for (let at = 0; at < bytes.length; at += size) yield await bytes.subarray(at, at + size);
  }
  const heartbeats = (n: number, from = 1) =>
    concat(...times(n, (i) => heartbeatRequest(from + i)));
  const heartbeatResponses = (n: number, from = 1) =>
    concat(...times(n, (i) => heartbeatResponse(from + i)));

  for (const n of [1, 511, 513, 12_000]) {
    for (const form of ["bytes", "blobs"]) {
      it(`pairs all of ${n} requests, read from ${form}`, async () => {
        const [requests, responses] = [heartbeatRequest, heartbeatResponse].map((frame) =>
          concat(...times(n, (i) => frame(i + 1)))
        );
        const pair = { requests: requests!, responses: responses! };
        const messages = await decodeMessages(
          form === "bytes"
            ? pair
            : { requests: new Blob([pair.requests]), responses: new Blob([pair.responses]) },
        );
        const replies = messages.filter(({ direction }) => direction === "response");
        expect(replies.length).toBe(n);
        expect(replies.every(({ flags, pairedWith }) => flags.length === 0 && pairedWith)).toBe(
          true,
        );
        expect(replies.map(({ header }) => header.correlationId)).toEqual(times(n, (i) => i + 1));
      });
    }
  }

  for (const n of [500, 6_000]) {
    it(`pairs the responses that follow ${n} requests with acks=0`, async () => {
      const acksZero = concat(...times(n, (i) => produceRequest(i + 1, 0)));
      const requests = concat(acksZero, heartbeats(6_000, n + 1));
      expect(await countPaired(requests, heartbeatResponses(6_000, n + 1), 65_536)).toBe(6_000);
    });
  }

  it("pairs the responses that follow 6,000 lost ones", async () => {
    const replies = await countPaired(heartbeats(12_000), heartbeatResponses(6_000, 6_001), 65_536);
    expect(replies).toBeGreaterThan(5_900); // A few are read early, as probes.
  });

  it("pairs the responses that follow garbage among the requests", async () => {
    const zeros = new Uint8Array(4_100);
    const requests = concat(heartbeats(1), zeros, heartbeats(5_999, 2));
    expect(await countPaired(requests, heartbeatResponses(6_000))).toBeGreaterThan(5_990);
  });
});
