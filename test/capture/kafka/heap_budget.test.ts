import { describe, expect, it } from "vitest";
import { encodeResponseFrame, type MetadataResponse, MetadataServer } from "kafka-wire";
import { type CaptureOptions, KafkaTracker, type UndecodableEvent } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { FetchServer } from "kafka-wire/messages/fetch";
import { concat } from "../../support/bytes.ts";
import { ascii } from "../../support/capture_writer.ts";
import { range } from "../../support/lists.ts";
import { createCapture, decodeAll, selectFrames } from "../support/events.ts";
import { framed, heartbeatRequest, metadataRequest, metadataResponse } from "../support/frames.ts";

function listCluster(correlationId: number, topicCount: number, brokerCount = 3): Uint8Array {
  const replicas = { leaderId: 1, replicaNodes: [1, 2, 3], isrNodes: [1, 2, 3] };
  const partitions = range(100).map((partitionIndex) => ({ partitionIndex, ...replicas }));
  const brokers = range(brokerCount).map((i) => ({ nodeId: i + 1, host: `b${i}`, port: 9092 }));
  const topics = range(topicCount).map((i) => ({ name: `topic-${i}`, partitions }));
  return encodeResponseFrame(MetadataServer, { correlationId }, { brokers, topics }, 12);
}

/** Replaces the empty tagged fields at the end of a frame. Each new one costs 84 bytes of budget. */
function addTags(frame: Uint8Array, count: number): Uint8Array {
  const varint = Uint8Array.of(count & 127 | 128, count >> 7 & 127 | 128, count >> 14);
  const tags = new Uint8Array(2 * count).map((_, i) => i % 2 === 0 ? 100 : 0);
  return framed(frame.subarray(4, -1), varint, tags);
}

/** Decodes a response whose last 100 bytes were lost. */
function decodeIncomplete(frame: Uint8Array, options: CaptureOptions = {}) {
  const tracker = new KafkaTracker(registry, options);
  tracker.push(0, "request", undefined, metadataRequest(1));
  tracker.push(0, "response", undefined, frame.subarray(0, -100));
  const [event] = selectFrames(tracker.hole(0, "response", undefined, 100, "lost-segment"));
  const { partial, masked, rawBytes } = event as UndecodableEvent;
  return { topics: (partial as MetadataResponse).topics, masked, rawBytes: rawBytes! };
}

/** Decodes a response to the second of two requests, so that the pairing is in doubt. */
function decodeDoubtful(frame: Uint8Array, options: CaptureOptions = {}) {
  const tracker = new KafkaTracker(registry, options);
  tracker.push(0, "request", undefined, concat(metadataRequest(1), metadataRequest(2)));
  return selectFrames(tracker.push(0, "response", undefined, frame))[0]!;
}

describe("An incomplete frame", () => {
  it("keeps its fields in a cluster of 200,000 partitions [slow]", () => {
    const frame = listCluster(1, 2_000);
    const { topics, masked, rawBytes } = decodeIncomplete(frame);
    expect([masked, topics.length, topics.at(-1)!.name]).toEqual([undefined, 2_000, "topic-1999"]);
    expect(rawBytes.subarray(-5_000, -100)).toEqual(frame.subarray(-5_100, -200));
  });

  it("is traced with a third of the budget, and masked beyond that", () => {
    const frame = listCluster(1, 40); // It takes about 1 MB.
    expect(decodeIncomplete(frame, { limits: { budget: 3_750_000 } }).topics.length).toBe(40);
    const { topics, masked, rawBytes } = decodeIncomplete(frame, { limits: { budget: 2_250_000 } });
    expect(topics.length).toBeLessThan(35);
    expect([masked, topics[0]!.name]).toEqual(["text", "«7 bytes»"]);
    expect(new Set(rawBytes.subarray(-10_000))).toEqual(new Set(ascii("*")));
  });
});

describe("A message that is over a limit", () => {
  for (const [name, reason] of [["elements", "limit"], ["budget", "limit-memory"]] as const) {
    it(`is not read again after it has exceeded limits.${name}`, () => {
      const tracker = new KafkaTracker(registry, { limits: { [name]: 2_000 } });
      tracker.push(0, "request", undefined, metadataRequest(1));
      const [event] = selectFrames(tracker.push(0, "response", undefined, listCluster(1, 40)));
      // A second pass would find the path, and a trace the fields before it.
      const failedAt = { reason, path: [], problem: expect.stringContaining(`limits.${name}`) };
      expect(event).toMatchObject({ kind: "undecodable", masked: "body", failedAt });
      expect(event).not.toHaveProperty("partial");
    });

    it(`has its raw bytes masked after it has exceeded limits.${name}`, () => {
      const readRawText = (redact: boolean) => {
        const tracker = new KafkaTracker(registry, { redact, limits: { [name]: 2_000 } });
        tracker.push(0, "request", undefined, metadataRequest(1));
        const [event] = selectFrames(tracker.push(0, "response", undefined, listCluster(1, 40)));
        return new TextDecoder().decode(event!.rawBytes);
      };
      expect(readRawText(true).match(/topic-\d+/g)).toBeNull();
      expect(readRawText(false).match(/topic-\d+/g)).toHaveLength(40);
    });
  }
});

describe("A response whose pairing is in doubt", () => {
  it("is masked if a limit ends the search for secrets", () => {
    const partitions = range(5_000).map((partitionIndex) => ({
      partitionIndex,
      highWatermark: 0n,
      records: null,
    }));
    const body = { responses: [{ topic: "orders", partitions }] };
    const frame = encodeResponseFrame(FetchServer, { correlationId: 2 }, body, 12);
    expect(decodeDoubtful(frame).flags).toEqual([]);
    expect(decodeDoubtful(frame, { limits: { elements: 100 } }))
      .toMatchObject({ flags: ["ambiguous"], masked: "body" });
  });

  it("is not masked because another API would read a huge count in it [slow]", () => {
    for (const brokers of [3, 15]) {
      const { kind, flags, masked } = decodeDoubtful(listCluster(2, 2_000, brokers));
      expect([kind, flags, masked]).toEqual(["message", [], undefined]);
    }
  });
});

describe("The user's limits", () => {
  it("apply to inferring the API of a response", () => {
    const tracker = new KafkaTracker(registry, { limits: { elements: 50 } });
    tracker.push(0, "request", undefined, metadataRequest(1));
    tracker.push(0, "response", undefined, concat(metadataResponse(8), listCluster(9, 1)));
    expect(selectFrames(tracker.end())).toMatchObject([
      { flags: ["inferred"] },
      { reason: "orphan" },
    ]);
  });

  it("do not keep a connection from being detected", async () => {
    const capture = createCapture({ requests: [addTags(metadataRequest(1, 12, null), 10)] });
    expect(selectFrames(await decodeAll(capture, { limits: { elements: 5 } })))
      .toMatchObject([{ apiName: "Metadata", failedAt: { reason: "limit" } }]);
  });
});

describe("Decoded events", () => {
  it("stop waiting behind an early response when they take 64 MiB [slow]", () => {
    const tracker = new KafkaTracker(registry);
    tracker.push(0, "response", undefined, metadataResponse(99));
    const push = (id: number) =>
      tracker.push(0, "request", undefined, addTags(metadataRequest(id), 300_000)).length;
    expect([1, 2, 3, 4].map(push)).toEqual([0, 0, 4, 1]);
  });

  it("share the budget if they are completed together, until they are emitted [slow]", () => {
    const tracker = new KafkaTracker(registry, { limits: { budget: 30_000_000 } });
    const large = (id: number) => addTags(metadataRequest(id), 300_000);
    const push = (...frames: Uint8Array[]) =>
      selectFrames(tracker.push(0, "request", undefined, concat(...frames)))
        .map((event) => event.kind === "message" ? event.apiName : event.failedAt?.reason);
    expect(push(...range(4).map(large), heartbeatRequest(4)))
      .toEqual(["Metadata", "Metadata", "Metadata", "limit-memory", "Heartbeat"]);
    expect(push(large(5))).toEqual(["Metadata"]);
  });

  it("do not share the budget because a raw stream is passed as one array [slow]", async () => {
    const stream = concat(...range(6).map((id) => addTags(metadataRequest(id), 300_000)));
    const events = await decodeAll(stream, { limits: { budget: 30_000_000 } });
    expect(selectFrames(events).map(({ kind }) => kind)).toEqual(range(6).map(() => "message"));
  });

  it("count towards the budget when early responses are resolved together [slow]", () => {
    const tracker = new KafkaTracker(registry, { limits: { budget: 30_000_000 } });
    tracker.push(0, "request", undefined, metadataRequest(99));
    for (const id of range(4)) {
      tracker.push(0, "response", undefined, addTags(listCluster(id, 0), 300_000));
    }
    expect(selectFrames(tracker.end()).map(({ kind }) => kind))
      .toEqual(["message", "message", "message", "undecodable"]);
  });
});
