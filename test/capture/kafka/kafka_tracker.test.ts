import { describe, expect, it } from "vitest";
import { KafkaTracker } from "kafka-wire/capture";
import type { CaptureLimits } from "../../../codec/capture/options.ts";
import { registry } from "kafka-wire/messages";
import { concat } from "../../support/bytes.ts";
import { pack, timeAt } from "../../support/capture_writer.ts";
import { fromHex } from "../../support/hex.ts";
import { describeEvent, selectFrames } from "../support/events.ts";
import {
  heartbeatRequest,
  heartbeatResponse,
  metadataRequest,
  metadataResponse,
  request,
  response,
} from "../support/frames.ts";

describe("KafkaTracker.push", () => {
  const tracker = new KafkaTracker(registry);

  it("returns an event from the call that completes its frame", () => {
    const tracker = new KafkaTracker(registry);
    const [requestFrame, responseFrame] = [metadataRequest(1), metadataResponse(1)];
    const [t0, t1] = [timeAt(0), timeAt(2_500)];
    const lines = [
      tracker.push(7, "request", t0, requestFrame.subarray(0, 10)),
      tracker.push(7, "request", t0, requestFrame.subarray(10)),
      tracker.push(7, "response", t1, responseFrame),
      tracker.close(7, t1),
    ].map((events) => events.map(describeEvent));
    expect(lines).toEqual([
      ["1 7 open"],
      ["2 7 > Metadata 12 #1"],
      ["3 7 < Metadata 12 #1 of 2"],
      ["4 7 closed fin"],
    ]);
  });

  it("reports the packets and file ranges that the caller passed", () => {
    const tracker = new KafkaTracker(registry);
    const requestFrame = metadataRequest(1);
    const first = { packet: 3, fileOffset: 100, retransmitted: true };
    tracker.push(0, "request", timeAt(0), requestFrame.subarray(0, 10), first);
    const rest = { packet: 5, fileOffset: 300 };
    const [event] = tracker.push(0, "request", timeAt(9), requestFrame.subarray(10), rest);
    expect(event).toMatchObject({
      time: timeAt(9),
      packets: [3, 5],
      range: { file: [[100, 10], [300, requestFrame.length - 10]] },
      flags: ["retransmitted"],
    });
  });

  for (const direction of ["req", 2, undefined]) {
    it(`rejects the direction ${direction}`, () => {
      expect(() => tracker.push(1, direction as never, undefined, heartbeatRequest(1))).toThrow(
        new TypeError(`Invalid direction ${direction}. Pass "request", "response", 0 or 1.`),
      );
    });
  }

  it("rejects what is not bytes", () => {
    const buffer = new ArrayBuffer(4);
    for (const input of ["abcd", 4, undefined, [0, 0, 0, 4], buffer, new DataView(buffer)]) {
      const push = () => tracker.push(1, "request", undefined, input as never);
      expect(push).toThrow(TypeError);
      expect(push).toThrow("Invalid bytes: expected Uint8Array, found");
    }
  });

  for (const t of [1_700_000_000, null, { seconds: 1 }, { seconds: NaN, nanoseconds: 0 }]) {
    it(`rejects the timestamp ${JSON.stringify(t)}`, () => {
      expect(() => tracker.push(1, "request", t as never, heartbeatRequest(1))).toThrow(
        "Invalid timestamp. Pass { seconds, nanoseconds } or undefined.",
      );
    });
  }
});

describe("limits.frameBytes", () => {
  const requestFrame = metadataRequest(1);
  const responseFrame = metadataResponse(1);

  for (const delta of [-1, 0, 1]) {
    it(`${delta > 0 ? "rejects" : "accepts"} a frame whose size differs from it by ${delta}`, () => {
      for (
        const [direction, frame] of [
          ["request", requestFrame],
          ["response", responseFrame],
        ] as const
      ) {
        const limits = { frameBytes: frame.length - 4 - delta };
        const tracker = new KafkaTracker(registry, { limits });
        if (direction === "response") tracker.push(0, "request", undefined, requestFrame);
        const [event] = tracker.push(0, direction, undefined, frame).slice(-1);
        const end = tracker.end();
        if (delta > 0) expect(end.map(describeEvent).join("\n")).toContain("gap bad-length");
        else expect(event).toMatchObject({ kind: "message", direction });
      }
    });

    it(`defaults to 100 MiB, for a frame whose size differs from that by ${delta}`, () => {
      const tracker = new KafkaTracker(registry);
      const length = pack([[4, 104_857_600 + delta]]);
      tracker.push(0, "request", undefined, concat(length, requestFrame.subarray(4)));
      const [gap] = tracker.end().filter(({ kind }) => kind === "gap");
      expect(gap).toMatchObject({ cause: delta > 0 ? "bad-length" : "stream-end" });
    });
  }
});

describe("A response that precedes its request", () => {
  const [requestFrame, responseFrame] = [metadataRequest(9), metadataResponse(9)];

  it("follows the requests of its connection, and precedes what others have sent since", () => {
    const tracker = new KafkaTracker(registry);
    const events = [
      ...tracker.push(0, "response", timeAt(0), responseFrame),
      ...tracker.push(1, "request", timeAt(1), heartbeatRequest(1)),
      ...tracker.push(0, "request", timeAt(2), concat(heartbeatRequest(8), requestFrame)),
    ];
    expect(selectFrames(events).map(describeEvent)).toEqual([
      "2 0 > Heartbeat 0 #8",
      "3 0 > Metadata 12 #9",
      "4 0 < Metadata 12 #9 of 3, late-pair",
      "6 1 > Heartbeat 0 #1",
    ]);
  });

  it("still precedes what the broker has sent since", () => {
    const tracker = new KafkaTracker(registry);
    const events = [
      ...tracker.push(0, "request", timeAt(0), heartbeatRequest(8)),
      ...tracker.push(0, "response", timeAt(1), concat(responseFrame, heartbeatResponse(8))),
      ...tracker.push(0, "request", timeAt(2), requestFrame),
    ];
    expect(selectFrames(events).map(({ header }) => header.correlationId)).toEqual([8, 9, 9, 8]);
  });

  it("follows the request inside an Envelope too", () => {
    const tracker = new KafkaTracker(registry);
    const enclose = (frame: Uint8Array) =>
      concat(Uint8Array.of(frame.length - 3), frame.subarray(4));
    const [sent, received] = [enclose(heartbeatRequest(1)), enclose(heartbeatResponse(1))];
    const events = [
      ...tracker.push(0, "request", timeAt(0), heartbeatRequest(8)),
      ...tracker.push(
        0,
        "response",
        timeAt(1),
        response(9, concat(fromHex("00"), received, fromHex("0000 00"))),
      ),
      ...tracker.push(
        0,
        "request",
        timeAt(2),
        request(58, 0, 9, concat(fromHex("00"), sent, fromHex("00 01 00"))),
      ),
    ];
    expect(events.slice(2).map(describeEvent)).toEqual([
      "3 0 > Envelope 0 #9",
      "4 0 > Heartbeat 0 #1 in 3",
      "5 0 < Envelope 0 #9 of 3, late-pair",
      "6 0 < Heartbeat 0 #1 of 4 in 5",
    ]);
  });

  for (const delta of [-1, 0, 1]) {
    it(`waits 2,000 ms, with the request after ${2_000 + delta} ms`, () => {
      const tracker = new KafkaTracker(registry);
      const lines = [
        ...tracker.push(0, "response", timeAt(0), responseFrame),
        ...tracker.push(0, "request", timeAt(1_000 * (2_000 + delta)), requestFrame),
        ...tracker.end(),
      ].map(describeEvent);
      expect(lines.slice(1, 3)).toEqual(
        delta > 0
          ? ["2 0 < ? undefined #9 orphan", "3 0 > Metadata 12 #9"]
          : ["2 0 > Metadata 12 #9", "3 0 < Metadata 12 #9 of 2, late-pair"],
      );
    });
  }

  for (const delta of [-1, 0, 1]) {
    it(`waits 1,000 frames, with the request after ${1_000 + delta} frames`, () => {
      const tracker = new KafkaTracker(registry);
      const between = Array.from(
        { length: 1_000 + delta - 1 },
        (_, i) => heartbeatRequest(100 + i),
      );
      const response = [
        ...tracker.push(0, "response", timeAt(0), responseFrame),
        ...tracker.push(0, "request", timeAt(1), concat(...between, requestFrame)),
        ...tracker.end(),
      ].map(describeEvent).find((line) => line.includes("<"));
      expect(response).toBe(
        delta > 0
          ? "2 0 < ? undefined #9 orphan"
          : `${1_002 + delta} 0 < Metadata 12 #9 of ${1_001 + delta}, late-pair`,
      );
    });
  }
});

describe("limits.eventsPerError", () => {
  for (const limit of [10, 3, 0]) {
    for (const delta of [-1, 0, 1]) {
      const n = Math.max(0, limit + delta);
      it(`emits at most ${limit} of ${n} equal errors`, () => {
        const limits = limit === 10 ? {} : { eventsPerError: limit };
        const tracker = new KafkaTracker(registry, { limits });
        const bad = Array.from({ length: n }, (_, i) => request(3, 8, i, pack([[4, 5]])));
        const events = [
          ...tracker.push(0, "request", undefined, concat(...bad, heartbeatRequest(77))),
          ...tracker.push(0, "response", undefined, heartbeatResponse(77)),
          ...tracker.end(),
        ];
        const folded = events.filter((event) =>
          event.kind === "warning" && event.code === "folded"
        );
        expect(events.filter(({ kind }) => kind === "undecodable").length).toBe(Math.min(n, limit));
        expect(folded.map((event) => "count" in event && event.count)).toEqual(
          n > limit ? [n - limit] : [],
        );
      });
    }
  }

  it("applies to each connection and each error separately", () => {
    const tracker = new KafkaTracker(registry, { limits: { eventsPerError: 1 } });
    const events = [1, 2].flatMap((connection) =>
      [8, 8, 9, 9].flatMap((version, i) =>
        tracker.push(connection, "request", undefined, request(3, version, i, pack([[4, 5]])))
      )
    );
    expect(events.filter(({ kind }) => kind === "undecodable").length).toBe(4);
  });
});

describe("limits.totalPendingBytes with incomplete frames", () => {
  const frame = metadataResponse(1);
  /**
   * Opens one connection per argument with a request, then pushes that many bytes of its response.
   */
  function pushPartialResponses(limits: CaptureLimits, ...bytes: readonly number[]) {
    const tracker = new KafkaTracker(registry, { limits });
    for (let i = 0; i < bytes.length; i++) {
      tracker.push(i, "request", timeAt(i), metadataRequest(1));
    }
    const lines = bytes.flatMap((n, i) =>
      tracker.push(i, "response", timeAt(1_000 + i), frame.subarray(0, n))
    ).map(describeEvent);
    return { tracker, lines };
  }

  for (const delta of [-1, 0, 1]) {
    it(`exempts the largest frame, with the others at the limit + ${delta}`, () => {
      const { lines } = pushPartialResponses({ totalPendingBytes: 70 }, 40, 71, 30 + delta);
      expect(lines).toEqual(delta > 0 ? ["7 0 < Metadata 12 #1 of 2, truncated discarded"] : []);
    });

    it(`defaults to 64 MiB, with the other frames at the limit + ${delta}`, () => {
      const tracker = new KafkaTracker(registry);
      const announced = pack([[4, 100_000_000]]);
      const chunks = [66_000_000, 60_000_000, 67_108_864 - 60_000_008 + delta];
      const events = chunks.flatMap((n, i) => [
        ...tracker.push(i, "request", undefined, announced),
        ...tracker.push(i, "request", undefined, new Uint8Array(n)),
      ]);
      const emitted = events.filter(({ kind }) => kind !== "connection");
      expect(emitted).toMatchObject(
        delta > 0 ? [{ connection: 1, range: { length: 100_000_004, missing: 40_000_000 } }] : [],
      );
    });
  }

  it("lets a single frame exceed the limit", () => {
    const { tracker, lines } = pushPartialResponses({ totalPendingBytes: 0 }, frame.length - 1);
    expect(lines).toEqual([]);
    const [event] = tracker.push(0, "response", timeAt(5_000), frame.subarray(-1));
    expect(describeEvent(event!)).toBe("3 0 < Metadata 12 #1 of 2");
  });

  it("evicts the oldest frames until the rest fit", () => {
    const limits = { totalPendingBytes: 70 };
    expect(pushPartialResponses(limits, 20, 30, 20, 71, 60).lines).toEqual([
      "11 0 < Metadata 12 #1 of 2, truncated discarded",
      "12 1 < Metadata 12 #1 of 4, truncated discarded",
      "13 2 < Metadata 12 #1 of 6, truncated discarded",
    ]);
    expect(pushPartialResponses(limits, 71, 71).lines).toEqual([
      "5 0 < Metadata 12 #1 of 2, truncated discarded",
    ]);
    const { tracker } = pushPartialResponses(limits, 20, 30);
    const next = concat(frame.subarray(20), frame.subarray(0, 20)); // Connection 0 is now the newer one.
    tracker.push(0, "response", timeAt(2_000), next);
    const lines = tracker.push(2, "response", timeAt(2_002), frame.subarray(0, 71)).map(
      describeEvent,
    );
    expect(lines).toEqual(["6 2 open"]);
    expect(tracker.push(3, "response", timeAt(2_003), frame.subarray(0, 50)).map(describeEvent))
      .toEqual([
        "7 3 open",
        "8 1 < Metadata 12 #1 of 4, truncated discarded",
      ]);
  });

  it("skips the rest of an evicted frame, decodes the next one and warns", () => {
    const { tracker } = pushPartialResponses({ totalPendingBytes: 70 }, 60, 71);
    const [emitted] = tracker.push(1, "response", timeAt(9_000), frame.subarray(71, 72))
      .concat(tracker.push(2, "response", timeAt(9_001), frame.subarray(0, 11)))
      .filter(({ kind }) => kind === "undecodable");
    expect(emitted).toMatchObject({
      connection: 0,
      time: timeAt(9_001),
      latencyMs: 9.001,
      range: { stream: 0, length: frame.length, missing: frame.length - 60 },
      flags: ["truncated"],
      reason: "discarded",
    });
    tracker.push(0, "request", timeAt(9_100), metadataRequest(2));
    const rest = concat(frame.subarray(60), metadataResponse(2));
    const late = frame.length - 60;
    const cuts = [0, 10, 11, late - 1, late + 3, rest.length];
    const events = cuts.slice(1).flatMap((end, i) =>
      tracker.push(0, "response", timeAt(9_200), rest.subarray(cuts[i], end))
    );
    expect(events.map(describeEvent)).toEqual(["8 0 < Metadata 12 #2 of 7"]);
    expect(events[0]).toMatchObject({ range: { stream: frame.length, missing: 0 }, flags: [] });
    const warnings = tracker.close(0, timeAt(9_300)).filter(({ kind }) => kind === "warning");
    expect(warnings).toEqual([{
      kind: "warning",
      id: 9,
      connection: 0,
      code: "given-up",
      text: "An incomplete frame was truncated because the data buffered for all connections " +
        "exceeded limits.totalPendingBytes",
      count: 1,
      bytes: late,
    }]);
  });

  it("keeps a frame that resynchronisation found before its buffer was evicted", () => {
    const { tracker } = pushPartialResponses({ totalPendingBytes: 70 }, 0, 100);
    tracker.push(0, "response", timeAt(2_000), new Uint8Array(20).fill(255));
    expect(tracker.push(0, "response", timeAt(2_001), frame.subarray(0, 50))).toEqual([]);
    const gap = tracker.push(0, "response", timeAt(2_002), frame.subarray(50, 51));
    expect(gap.map(describeEvent)).toEqual(["5 0 < gap bad-length 20 (0 missing), found after 20"]);
    const rest = [
      ...tracker.push(0, "response", timeAt(2_003), frame.subarray(51)),
      ...tracker.close(0, timeAt(2_004)),
    ];
    expect(rest.map(describeEvent)).toEqual(["6 0 < Metadata 12 #1 of 2", "7 0 closed fin"]);
  });

  it("does not count holes, and skips them in an evicted frame", () => {
    const { tracker } = pushPartialResponses({ totalPendingBytes: 70 }, 40, 71);
    tracker.hole(0, "response", timeAt(2_000), 50, "snaplen");
    expect(tracker.push(2, "response", timeAt(2_001), frame.subarray(0, 30)).length).toBe(1);
    expect(tracker.push(2, "response", timeAt(2_002), frame.subarray(30, 31)).map(describeEvent))
      .toEqual(["6 0 < Metadata 12 #1 of 2, truncated snaplen"]);
    tracker.hole(0, "response", timeAt(2_003), frame.length - 90 - 7, "snaplen");
    tracker.push(0, "response", timeAt(2_004), frame.subarray(-7));
    tracker.push(0, "request", timeAt(2_005), metadataRequest(2));
    expect(tracker.push(0, "response", timeAt(2_006), metadataResponse(2)).map(describeEvent))
      .toEqual(["8 0 < Metadata 12 #2 of 7"]);
    expect(tracker.end().find((event) => "code" in event && event.code === "given-up"))
      .toMatchObject({ count: 1, bytes: 7 });
  });

  it("counts the bytes buffered for resynchronisation and protocol detection", () => {
    const noise = new Uint8Array(60).fill(255);
    const { tracker } = pushPartialResponses({ totalPendingBytes: 70 }, 40, 71);
    expect(tracker.push(2, "request", timeAt(3_000), noise.subarray(0, 30)).map(describeEvent))
      .toEqual(["5 2 open"]);
    expect(tracker.push(2, "request", timeAt(3_001), noise.subarray(0, 40)).map(describeEvent))
      .toEqual(["6 0 < Metadata 12 #1 of 2, truncated discarded"]);
    const next = tracker.push(3, "response", timeAt(3_002), frame.subarray(0, 30));
    expect(next.map(describeEvent)).toEqual(["7 3 open"]);
    const gap = tracker.push(2, "request", timeAt(3_003), metadataRequest(9)).slice(0, 1);
    expect(gap.map(describeEvent)).toEqual(["8 2 > gap bad-length 70 (0 missing), found after 0"]);
    tracker.openUnknown(4, timeAt(3_004), [undefined, undefined]);
    const last = tracker.push(4, 0, timeAt(3_005), noise.subarray(0, 41)); // This delays all later events.
    expect(last.map(describeEvent)).toEqual([]);
    expect(tracker.end().map(describeEvent).slice(0, 2)).toEqual([
      "10 3 < ? undefined #1, truncated orphan",
      "11 4 not-kafka unknown",
    ]);
  });
});

describe("limits.totalPendingBytes with undetected connections", () => {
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

  it("forces protocol detection on the connection that reaches the limit", () => {
    expect(detectAlongside(69_990, 69_990)).toEqual(detected);
    expect(detectAlongside(69_991, 69_991)).toEqual(rejected);
    expect(detectAlongside(70_000, 70_000)).toEqual(detected); // The other connection hit the limit first.
  });
});
