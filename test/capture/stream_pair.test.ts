import { describe, expect, it } from "vitest";
import { type CaptureEvent, decodeStreams, KafkaTracker } from "../../codec/capture/mod.ts";
import { registry } from "../../codec/protocol/catalog/registry.ts";
import { ascii, concat, type ConversationOptions, pack } from "../support/capture_writer.ts";
import { createCapture, decodeAll } from "./support/events.ts";
import {
  apiVersionsRequest,
  apiVersionsResponse,
  createBatch,
  fetchRequest,
  fetchResponse,
  framed,
  handshakeRequest,
  handshakeResponse,
  heartbeatRequest,
  heartbeatResponse,
  metadataRequest,
  metadataResponse,
  produceRecordsRequest,
  produceRecordsResponse,
  request,
  response,
} from "./support/frames.ts";

type Message = CaptureEvent & { readonly kind: "message" };

async function decodeMessages(streams: Parameters<typeof decodeStreams>[0]): Promise<Message[]> {
  const events: Message[] = [];
  for await (const event of decodeStreams(streams, registry)) {
    if (event.kind === "message") events.push(event);
  }
  return events;
}

function times<T>(n: number, make: (i: number) => T): T[] {
  return Array.from({ length: n }, (_, i) => make(i));
}

/** A stream that the test feeds by hand. */
class ManualSource {
  readonly stream: ReadableStream<Uint8Array>;
  controller!: ReadableStreamDefaultController<Uint8Array>;
  isCancelled = false;

  constructor() {
    this.stream = new ReadableStream<Uint8Array>({
      start: (controller) => void (this.controller = controller),
      cancel: () => void (this.isCancelled = true),
    });
  }
}

/** A mix of valid, malformed and unpaired frames. */
const MIXED_TRAFFIC: ConversationOptions = {
  requests: [
    apiVersionsRequest(1, 4),
    handshakeRequest(2, "PLAIN"),
    framed(ascii("\0user\0word")),
    metadataRequest(3),
    request(3, 8, 4, pack([[4, 5]])),
    produceRecordsRequest(5, 9, createBatch("a")),
    pack([[4, -1], ascii("noise")]),
    metadataRequest(6),
    fetchRequest(7, 12, { topic: "t" }),
    heartbeatRequest(8),
  ],
  responses: [
    apiVersionsResponse(1, 0, 35),
    handshakeResponse(2),
    framed(),
    metadataResponse(3),
    metadataResponse(4, 8),
    produceRecordsResponse(5, 9),
    concat(),
    metadataResponse(6),
    fetchResponse(7, 12, { topic: "t" }, createBatch("b", "c")),
    response(99, pack([[4, 1]])),
  ],
};

/** Removes the fields that depend on how the bytes were delivered. */
function stripOrigin(events: readonly CaptureEvent[]): unknown[] {
  return events.map((event) => {
    const rest: Record<string, unknown> = { ...event };
    for (const key of ["time", "latencyMs", "packets", "client", "server"]) delete rest[key];
    if (event.kind === "connection" && event.state === "closed") {
      delete rest["detail"], delete rest["id"];
    }
    if ("range" in event && event.range) rest["range"] = { ...event.range, file: [] };
    return rest;
  });
}

type Side = readonly Uint8Array[];

function pushStreams(
  requests: Side,
  responses: Side,
  names: readonly ["request", "response"] | readonly [0, 1] = ["request", "response"],
): CaptureEvent[] {
  const tracker = new KafkaTracker(registry);
  return [
    ...requests.flatMap((bytes) => tracker.push(0, names[0], undefined, bytes)),
    ...responses.flatMap((bytes) => tracker.push(0, names[1], undefined, bytes)),
    ...tracker.end(),
  ];
}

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
