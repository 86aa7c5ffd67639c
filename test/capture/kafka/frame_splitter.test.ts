import { describe, expect, it } from "vitest";
import { type CaptureEvent, KafkaTracker } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { concat } from "../../support/bytes.ts";
import { ascii, conversation, pack, pcapFile, timeAt } from "../../support/capture_writer.ts";
import { Random } from "../../support/random.ts";
import { slowUnless } from "../../support/slow.ts";
import {
  createCapture,
  decodeAll,
  describeCapture,
  describeEvent,
  selectFrames,
} from "../support/events.ts";
import {
  createBatch,
  fetchRequest,
  fetchResponse,
  heartbeatRequest,
  metadataRequest,
  metadataResponse,
  produceRecordsRequest,
  produceRecordsResponse,
  request,
} from "../support/frames.ts";
import { decodePackets, findUnaccountedBytes, readPackets } from "../support/invariants.ts";
import { countKind, createLargeBatch } from "../support/scenarios.ts";

const commonPort = { address: "10.0.0.2", port: 9092 };

const otherPort = { address: "10.0.0.2", port: 36_333 };

const MAX_SEARCH_BYTES = 4 * 2 ** 20;

describe("Frame splitting", () => {
  const topic = { topic: "orders" };
  const requestFrame = fetchRequest(1, 12, topic);
  const responseFrame = fetchResponse(1, 12, topic, createBatch("a", "b"));

  it("reports a negative size as a gap, and finds the frames after it", async () => {
    const bad = pack([[4, -1], ascii("not a frame")]);
    const requests = [metadataRequest(1), bad, metadataRequest(2), metadataRequest(3)];
    const responses = [metadataResponse(1), concat(), metadataResponse(2), metadataResponse(3)];
    const lines = await describeCapture(createCapture({ requests, responses }));
    expect(lines).toContain("4 0 > gap bad-length 15 (0 missing), found after 15");
    expect(lines).toContain("8 0 < Metadata 12 #3 of 7");
  });

  it("keeps a response paired when the capture truncates it at any byte [slow]", async () => {
    for (let kept = 0; kept < responseFrame.length; kept++) {
      const packets = conversation({ requests: [requestFrame], responses: [responseFrame] });
      const last = packets.map(({ what }) => what).lastIndexOf("data");
      const whole = packets[last]!;
      const data = whole.data.subarray(0, whole.data.length - responseFrame.length + kept);
      packets[last] = { ...whole, data, origLen: whole.data.length };
      const events = await decodeAll(pcapFile(packets));
      const [, truncated] = selectFrames(events);
      if (kept < 4) expect(countKind(events, "gap"), `${kept}`).toBe(1);
      else {
        expect(truncated!.range, `${kept}`).toMatchObject({
          missing: responseFrame.length - kept,
        });
      }
      if (kept >= 8) expect(truncated!.pairedWith, `${kept}`).toBe(2);
      expect(describeEvent(events.at(-1)!)).toMatch(/closed fin by client$/);
    }
  });

  for (const count of [6, 60]) {
    it(`reports one gap for a long failed search that includes holes${slowUnless(count === 6)}`, () => {
      const tracker = new KafkaTracker(registry);
      const random = new Random(11);
      const events: CaptureEvent[] = [];
      let captured = 0;
      for (let i = 0; i < count; i++) {
        const bytes = random.bytes(random.below(400_000));
        captured += bytes.length;
        events.push(...tracker.push(0, "request", undefined, bytes));
        if (i % 3 === 0) events.push(...tracker.hole(0, "request", undefined, 10, "lost-segment"));
      }
      const missing = 10 * count / 3;
      const [gap, ...others] = [...events, ...tracker.end()].filter(({ kind }) => kind === "gap");
      expect(others).toEqual([]);
      expect(gap).toMatchObject({ bytes: captured + missing, range: { stream: 0, missing } });
    });
  }

  it("reports discarded bytes as a gap at the end of the stream", () => {
    const tracker = new KafkaTracker(registry);
    tracker.push(0, "request", timeAt(7), new Uint8Array(MAX_SEARCH_BYTES + 1).fill(255));
    const [gap] = tracker.end();
    expect(gap).toEqual({
      kind: "gap",
      id: 2,
      connection: 0,
      direction: "request",
      time: timeAt(7),
      bytes: MAX_SEARCH_BYTES + 1,
      cause: "bad-length",
      resyncedAfter: null,
      range: { stream: 0, length: MAX_SEARCH_BYTES + 1, missing: 0, file: [] },
    });
  });

  it("accounts for the bytes of a PROXY header and of suppressed frames", () => {
    const proxy = ascii("PROXY TCP4 203.0.113.7 10.0.0.2 4711 9092\r\n");
    const bad = Array.from({ length: 30 }, (_, i) => request(3, 8, i, pack([[4, 5]])));
    const items = readPackets(
      createCapture({ requests: [concat(proxy, ...bad)], segmentBytes: 100 }),
    );
    const events = decodePackets(items, { limits: { eventsPerError: 3 } });
    expect(findUnaccountedBytes(items, events)).toEqual([]);
    expect(events[0]).toMatchObject({ range: { stream: 0, length: proxy.length } });
    expect(events.filter(({ kind }) => kind === "undecodable").length).toBe(3);
  });
});

describe("Resynchronisation", () => {
  const frames = Array.from(
    { length: 12 },
    (_, i) => produceRecordsRequest(100 + i, 9, createLargeBatch(5_000)),
  );
  const stream = concat(...frames);
  const size = frames[0]!.length;
  /** Splits the requests in the middle of frames, and starts the capture inside the first one. */
  function createPackets(server: typeof commonPort, withResponses: boolean) {
    const requests = frames.map((_, i) =>
      stream.subarray(i === 0 ? 0 : i * size + 777, (i + 1) * size + 777)
    );
    const responses = withResponses ? frames.map((_, i) => produceRecordsResponse(100 + i, 9)) : [];
    return conversation({ requests, responses, server, handshake: false }).slice(2);
  }
  const topic = { topic: "t" };

  for (const server of [commonPort, otherPort]) {
    for (const withResponses of [true, false]) {
      const what = `port ${server.port}, ${withResponses ? "both sides" : "one side"}`;
      it(`finds the second request of a capture that starts in the first: ${what}`, async () => {
        const lines = await describeCapture(pcapFile(createPackets(server, withResponses)));
        const requests = lines.filter((line) => line.includes(" > Produce 9 "));
        expect(requests.length).toBe(11);
        expect(lines.filter((line) => line.includes(" gap ")).length).toBe(1);
        expect(lines.find((line) => line.includes(" gap "))).toContain("> gap capture-start");
      });
    }
  }

  it("finds the next request after lost packets, if the client is known", async () => {
    const packets = conversation({ requests: [stream] })
      .filter(({ seq }) => seq < 3 * size || seq > 4.5 * size);
    const found = selectFrames(await decodeAll(pcapFile(packets)));
    expect(found.map(({ header }) => header.correlationId))
      .toEqual([100, 101, 102, 105, 106, 107, 108, 109, 110, 111]);
  });

  it("leaves requests in the gap if they lead from a late start to a hole", async () => {
    // No write ends with one of these frames, so they could all be the value of a record.
    const packets = createPackets(commonPort, false).filter((_, i) => i !== 20 && i !== 21);
    const events = await decodeAll(pcapFile(packets));
    expect(events.filter(({ kind }) => kind === "gap")).toMatchObject([{ cause: "capture-start" }]);
    expect(selectFrames(events).map(({ header }) => header.correlationId))
      .toEqual([107, 108, 109, 110, 111]);
  });

  it("ignores frame-like payload inside a response whose request is known", () => {
    const tracker = new KafkaTracker(registry);
    tracker.open(0, undefined, { midstream: true });
    const inside = concat(pack([[4, 4], [4, 9]]), pack([[4, 4], [4, 10]])); // These look like two whole responses.
    const responseFrame = fetchResponse(7, 12, topic, concat(inside, createLargeBatch(100)));
    const events = [
      ...tracker.push(0, "request", undefined, fetchRequest(7, 12, topic)),
      ...Array.from(
        responseFrame,
        (byte) => tracker.push(0, "response", undefined, Uint8Array.of(byte)),
      )
        .flat(),
    ];
    expect(events.map(describeEvent)).toEqual([
      "1 0 midstream",
      "2 0 > Fetch 12 #7",
      "3 0 < Fetch 12 #7 of 2",
    ]);
  });

  it("finds a request after garbage when the bytes arrive one at a time", () => {
    for (const noise of [1, 7, 100]) {
      const tracker = new KafkaTracker(registry);
      tracker.open(0, undefined, { midstream: true });
      const bytes = concat(
        new Uint8Array(noise).fill(200),
        heartbeatRequest(5),
        heartbeatRequest(6),
      );
      const lines = [
        ...[...bytes].flatMap((byte) => tracker.push(0, "request", undefined, Uint8Array.of(byte))),
        ...tracker.end(),
      ].map(describeEvent);
      expect(lines.slice(1, 4), `${noise}`).toEqual([
        `2 0 > gap capture-start ${noise} (0 missing), found after ${noise}`,
        "3 0 > Heartbeat 0 #5",
        "4 0 > Heartbeat 0 #6",
      ]);
    }
  });
});
