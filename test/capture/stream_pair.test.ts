import { describe, expect, it } from "vitest";
import { type CaptureEvent, decodeStreams } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { concat, utf8 } from "../support/bytes.ts";
import { toHex } from "../support/hex.ts";
import { createCapture, decodeAll } from "./support/events.ts";
import { heartbeatRequest, heartbeatResponse, request, response } from "./support/frames.ts";
import {
  decodeMessages,
  ManualSource,
  MIXED_TRAFFIC,
  pushStreams,
  stripOrigin,
  times,
} from "./support/scenarios.ts";

describe("decodeStreams", () => {
  async function* inChunks(bytes: Uint8Array, size: number) {
    for (let at = 0; at < bytes.length; at += size) yield await bytes.subarray(at, at + size);
  }
  const heartbeats = (n: number, from = 1) =>
    concat(...times(n, (i) => heartbeatRequest(from + i)));
  const heartbeatResponses = (n: number, from = 1) =>
    concat(...times(n, (i) => heartbeatResponse(from + i)));
  const { requests = [], responses = [] } = MIXED_TRAFFIC;
  const whole = [concat(...requests), concat(...responses)] as const;

  async function describeStreams(requests: Uint8Array, responses: Uint8Array): Promise<string[]> {
    const streams = { requests: inChunks(requests, 1), responses: inChunks(responses, 1) };
    const lines = [];
    for await (const event of decodeStreams(streams, registry)) {
      if (event.kind === "warning") lines.push(event.text);
      if (event.kind === "message") lines.push(`${event.apiName} ${event.direction}`);
    }
    return lines;
  }

  it("reads either direction from a text file", async () => {
    const [request, response] = [heartbeats(1), heartbeatResponses(1)];
    const [hex, list] = [utf8(toHex(request)), utf8(`[${response.join(", ")}]`)];
    expect(await describeStreams(hex, list)).toEqual([
      "Read the requests as hexadecimal",
      "Heartbeat request",
      "Read the responses as decimal numbers",
      "Heartbeat response",
    ]);
    expect(await describeStreams(request, list)).toContain("Heartbeat response");
    expect(await describeStreams(hex, response)).toContain("Heartbeat response");
  });

  it("says which direction has text that it cannot use", async () => {
    const decode = (text: string) => describeStreams(heartbeats(1), utf8(text));
    await expect(decode("00 0g")).rejects.toThrow("in the responses, line 1, column 5");
    await expect(decode("0000\n\t0000")).rejects.toThrow("has packets or both directions");
  });

  it("does not take an HTTP response for a text file", async () => {
    expect(await describeStreams(heartbeats(1), utf8("HTTP/1.1 400 Bad Request\r\n\r\n")))
      .toContainEqual(expect.stringContaining("responded with HTTP"));
  });

  it("reads a request that spans several chunks before its response", async () => {
    const requests = concat(request(0, 9, 1, new Uint8Array(300_000)), heartbeats(2, 2));
    const responses = concat(response(1, new Uint8Array(10)), heartbeatResponses(2, 2));
    const messages = await decodeMessages({
      requests: inChunks(requests, 65_536),
      responses: inChunks(responses, 65_536),
    });
    expect(
      messages.map(({ direction, header, flags }) => [direction, header.correlationId, ...flags]),
    )
      .toEqual([["request", 2], ["request", 3], ["response", 2], ["response", 3]]);
  });

  it("decodes one direction when the other is empty", async () => {
    const frames = concat(heartbeatRequest(1), heartbeatRequest(2));
    const none = new Uint8Array(0);
    expect((await decodeMessages({ requests: frames, responses: none })).length).toBe(2);
    const replies = concat(heartbeatResponse(1), heartbeatResponse(2));
    const reading = decodeStreams({ requests: none, responses: replies }, registry);
    const kinds: string[] = [];
    for await (const { kind } of reading) kinds.push(kind);
    expect(kinds.filter((kind) => kind === "undecodable" || kind === "message").length).toBe(2);
  });

  for (const side of ["requests", "responses"] as const) {
    it(`rethrows an error from the ${side}, and cancels the other source`, async () => {
      const [failing, other] = [new ManualSource(), new ManualSource()];
      failing.controller.error(new Error("gone"));
      const requests = side === "requests" ? failing.stream : heartbeatRequest(1);
      const pair = side === "requests"
        ? { requests, responses: other.stream }
        : { requests, responses: failing.stream };
      await expect(decodeMessages(pair)).rejects.toThrow("gone");
      if (side === "requests") expect(other.isCancelled).toBe(true);
    });
  }

  it("rejects an invalid source without locking the other one", async () => {
    const { stream } = new ManualSource();
    await expect(decodeMessages({ requests: stream, responses: undefined as never })).rejects
      .toThrow(
        "Uint8Array",
      );
    expect(stream.locked).toBe(false);
  });

  it("cancels both sources when the caller stops, even if one is idle", async () => {
    const [first, second] = [new ManualSource(), new ManualSource()];
    first.controller.enqueue(heartbeatRequest(1));
    const pair = { requests: first.stream, responses: second.stream };
    const events = decodeStreams(pair, registry)[Symbol.asyncIterator]();
    await events.next();
    await events.return!();
    expect([first.isCancelled, second.isCancelled]).toEqual([true, true]);
  });

  for (const side of ["requests", "responses"] as const) {
    it(`destroys a Node stream of ${side} when the caller stops`, async () => {
      let isDestroyed = false;
      async function* frames() {
        yield await heartbeatRequest(1);
      }
      const source = Object.assign(frames(), { destroy: () => void (isDestroyed = true) });
      const other = heartbeatRequest(1);
      const pair = side === "requests"
        ? { requests: source, responses: other }
        : { requests: other, responses: source };
      const events = decodeStreams(pair, registry)[Symbol.asyncIterator]();
      await events.next();
      await events.return!();
      expect(isDestroyed).toBe(true);
    });
  }

  it("produces the same events as decodeCapture and KafkaTracker", async () => {
    const source = createCapture({
      requests: [whole[0]],
      responses: [whole[1]],
      segmentBytes: 100_000,
    });
    const options = { redact: false };
    const captured = await decodeAll(source, options);
    const streamed: CaptureEvent[] = [];
    const streams = { requests: new Blob([whole[0]]), responses: new Blob([whole[1]]) };
    for await (const event of decodeStreams(streams, registry, options)) streamed.push(event);
    expect(stripOrigin(streamed)).toEqual(
      stripOrigin(captured.filter(({ kind }) => kind !== "warning")),
    );
    const headers = { records: "batches" } as const;
    expect(stripOrigin(pushStreams([whole[0]], [whole[1]]))).toEqual(
      stripOrigin((await decodeAll(source, headers)).filter(({ kind }) => kind !== "warning")),
    );
  });
});
