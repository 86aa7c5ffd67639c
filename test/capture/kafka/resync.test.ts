import { describe, expect, it } from "vitest";
import { encodePlainBatch } from "kafka-wire/records";
import { concat } from "../../support/bytes.ts";
import { conversation, later, pack, pcapFile } from "../../support/capture_writer.ts";
import { range } from "../../support/lists.ts";
import { decodeAll, selectFrames } from "../support/events.ts";
import {
  createBatch,
  fetchRequest,
  fetchResponse,
  framed,
  heartbeatRequest,
  heartbeatResponse,
  metadataRequest,
  produceRecordsRequest,
  produceRecordsResponse,
  produceRequest,
  request,
  response,
} from "../support/frames.ts";

/** What one side writes. It is cut into segments of 1,448 bytes. */
interface Write {
  readonly request?: Uint8Array;
  readonly response?: Uint8Array;
  readonly isLost?: boolean;
}

const SEGMENT_BYTES = 1_448;
const TOPIC = { topic: "orders" };
/** Bytes of a record that look like nothing else. */
const FILLER = new Uint8Array(300).fill(200);
const LOST_REQUEST = { request: new Uint8Array(100), isLost: true };
const LOST_RESPONSE = { response: new Uint8Array(100), isLost: true };

function exchange(correlationId: number): Write {
  return { request: heartbeatRequest(correlationId), response: heartbeatResponse(correlationId) };
}

function toPackets(writes: readonly Write[], isLate: boolean) {
  const requests = writes.map(({ request = concat() }) => request.slice());
  const responses = writes.map(({ response = concat() }) => response.slice());
  const lost = writes.flatMap(({ isLost }, i) => isLost ? [requests[i]!, responses[i]!] : []);
  return conversation({ requests, responses, handshake: !isLate })
    .filter(({ payload }) => !lost.some(({ buffer }) => buffer === payload.buffer));
}

/** Returns the frames in each direction, such as `Heartbeat #1`. An unknown API is a `?`. */
async function listFrames(source: Uint8Array) {
  const frames = selectFrames(await decodeAll(source));
  const list = (wanted: string) =>
    frames.filter(({ direction }) => direction === wanted).map((frame) => {
      const reason = frame.kind === "undecodable" && frame.apiName ? ` ${frame.reason}` : "";
      return `${frame.apiName ?? "?"} #${frame.header.correlationId}${reason}`;
    });
  return { requests: list("request"), responses: list("response") };
}

function readFromStart(...writes: Write[]) {
  return listFrames(pcapFile(toPackets(writes, false)));
}

function readLate(...writes: Write[]) {
  return listFrames(pcapFile(toPackets(writes, true)));
}

/** Returns valid requests, as a record has them if an application stores Kafka's frames. */
function createRow(count: number): Uint8Array {
  return concat(...range(count).map((i) => metadataRequest(500 + i, 4, "text-of-a-record")));
}

describe("A request that is found by searching", () => {
  const malformed = request(3, 8, 3, pack([[4, 5]]));

  it("needs a body that decodes, so that a record's text does not become a client ID", async () => {
    const lookalike = request(0, 3, 7, FILLER, "text-of-a-record");
    const writes = [exchange(1), LOST_REQUEST, { request: lookalike }, exchange(3)];
    expect((await readFromStart(...writes)).requests).toEqual(["Heartbeat #1", "Heartbeat #3"]);
    expect((await readLate({ request: lookalike }, exchange(3))).requests)
      .toEqual(["Heartbeat #3"]);
  });

  it("is not made of zeros, although they decode as Produce v0", async () => {
    const zeros = { request: framed(new Uint8Array(20)) };
    expect((await readFromStart(exchange(1), LOST_REQUEST, zeros, exchange(3))).requests)
      .toEqual(["Heartbeat #1", "Heartbeat #3"]);
  });

  it("is not made of integers that pass for a future version without a client ID", async () => {
    const integers = {
      request: concat(request(3, 20, 7, FILLER, ""), request(3, 20, 8, FILLER, "")),
    };
    expect((await readLate(integers, LOST_REQUEST, exchange(9))).requests)
      .toEqual(["Heartbeat #9"]);
  });

  it("is part of the gap if it is malformed, even with the connection's client ID", async () => {
    const writes = [exchange(1), LOST_REQUEST, { request: malformed }, exchange(4)];
    expect((await readFromStart(...writes)).requests).toEqual(["Heartbeat #1", "Heartbeat #4"]);
  });

  it("confirms the next position, at which a malformed request is reported", async () => {
    const writes = [exchange(1), LOST_REQUEST, exchange(2), { request: malformed }];
    expect((await readFromStart(...writes)).requests)
      .toEqual(["Heartbeat #1", "Heartbeat #2", "Metadata #3 malformed"]);
  });

  it("is reported as malformed at the start of a pasted stream", async () => {
    expect((await listFrames(concat(malformed, heartbeatRequest(4)))).requests)
      .toEqual(["Metadata #3 malformed", "Heartbeat #4"]);
  });

  it("is kept if a hole cuts it, provided that it has the connection's client ID", async () => {
    const frame = produceRecordsRequest(3, 9, createBatch("a".repeat(1_000)));
    const { requests } = await readFromStart(
      exchange(1),
      LOST_REQUEST,
      { request: frame.subarray(0, 100) },
      { request: frame.subarray(100, 200), isLost: true },
      { request: frame.subarray(200) },
    );
    expect(requests).toEqual(["Heartbeat #1", "Produce #3 lost-segment"]);
  });

  it("is found after a late start although the snap length cuts every frame", async () => {
    const batch = createBatch("a".repeat(1_000));
    const writes = range(1, 4).map((id) => ({ request: produceRecordsRequest(id, 9, batch) }));
    const packets = toPackets([{ request: FILLER.subarray(0, 20) }, ...writes], true)
      .map(({ t, data }) => ({ t, data: data.subarray(0, 128), origLen: data.length }));
    const frames = selectFrames(await decodeAll(pcapFile(packets)));
    expect(frames.map(({ header }) => header.correlationId)).toEqual([1, 2, 3]);
  });
});

describe("A response that is found by searching", () => {
  const fetch = { request: fetchRequest(3, 11, TOPIC) };

  it("does not belong to a request before one that has been completed", async () => {
    const { responses } = await readFromStart(
      { request: heartbeatRequest(1) },
      { response: heartbeatResponse(1), isLost: true },
      exchange(2),
      fetch,
      LOST_RESPONSE,
      { response: heartbeatResponse(1) },
      { response: FILLER },
      exchange(4),
    );
    expect(responses).toEqual(["Heartbeat #2", "Heartbeat #4"]);
  });

  it("does not belong to a Produce request with acks=0", async () => {
    const { responses } = await readFromStart(
      exchange(1),
      fetch,
      { request: produceRequest(4, 0, 3) },
      LOST_RESPONSE,
      { response: response(4, new Uint8Array(8)) },
      { response: FILLER },
      exchange(5),
    );
    expect(responses).toEqual(["Heartbeat #1", "Heartbeat #5"]);
  });

  for (const [name, body] of Object.entries({ text: FILLER, zeros: new Uint8Array(300) })) {
    it(`is not a size and the awaited correlation ID, followed by ${name}`, async () => {
      const writes = [exchange(1), fetch, LOST_RESPONSE, { response: response(3, body) }];
      expect((await readFromStart(...writes, exchange(4))).responses)
        .toEqual(["Heartbeat #1", "Heartbeat #4"]);
    });
  }

  it("is not the start of a batch whose length equals the awaited correlation ID", async () => {
    // The base offset passes for a size that would swallow the next response.
    const records = [{ timestamp: 0n, value: FILLER }];
    const batch = encodePlainBatch({ baseOffset: 50_000n, records });
    const id = batch.length - 12;
    const { responses } = await readFromStart(
      exchange(1),
      { request: fetchRequest(id, 12, TOPIC) },
      LOST_RESPONSE,
      { response: batch.subarray(4) },
      LOST_RESPONSE,
      exchange(id + 1),
    );
    expect(responses).toEqual(["Heartbeat #1", `Heartbeat #${id + 1}`]);
  });

  it("needs a successor if its request is missing", async () => {
    const orphan = { response: response(77, FILLER) };
    const start = [exchange(1), LOST_RESPONSE, orphan];
    expect((await readFromStart(...start, { response: FILLER }, exchange(78))).responses)
      .toEqual(["Heartbeat #1", "Heartbeat #78"]);
    expect((await readFromStart(...start, exchange(78))).responses)
      .toEqual(["Heartbeat #1", "? #77", "Heartbeat #78"]);
  });

  it("is not confirmed by integers that only have the awaited correlation ID", async () => {
    const integers = { response: pack([[4, 4], [4, 23_722], [4, 33_575], [4, 3], FILLER]) };
    const padding = { response: new Uint8Array(40_000).fill(200) };
    const writes = [exchange(1), fetch, LOST_RESPONSE, integers, padding, exchange(4)];
    expect((await readFromStart(...writes)).responses).toEqual(["Heartbeat #1", "Heartbeat #4"]);
  });

  it("is not confirmed by two more integers just because the capture ends", async () => {
    const integers = { response: pack([[4, 4], [4, 2], [4, 50_000], [4, 40], FILLER]) };
    const start = [exchange(1), { request: fetchRequest(50, 11, TOPIC) }, LOST_RESPONSE];
    expect((await readFromStart(...start, integers)).responses).toEqual(["Heartbeat #1"]);
  });

  it("needs evidence if the capture has the SYN, but not the SYN-ACK after it", async () => {
    const rest = { response: pack([[4, 50_000], [4, 9], FILLER]) };
    const writes = [{ ...fetch, ...LOST_RESPONSE }, rest, exchange(4), exchange(5)];
    const packets = toPackets(writes, false);
    // Everything is lost from the SYN-ACK to the middle of the first response.
    const file = pcapFile([packets[0]!, ...packets.slice(3)]);
    expect((await listFrames(file)).responses).toEqual(["Heartbeat #4", "Heartbeat #5"]);
  });

  it("does not confirm the next position if it only fills the first segment", async () => {
    const { responses } = await readLate(
      { response: response(77, FILLER) },
      { response: pack([[4, 50_000], [4, 9], FILLER]) },
      exchange(1),
      exchange(2),
    );
    expect(responses).toEqual(["? #77", "Heartbeat #1", "Heartbeat #2"]);
  });

  it("needs no successor at the first byte of a capture, if its request is known", async () => {
    const write = { ...exchange(1), response: concat(heartbeatResponse(1), FILLER) };
    expect((await readLate(write, exchange(2))).responses).toEqual([
      "Heartbeat #1",
      "Heartbeat #2",
    ]);
  });

  it("is kept if a hole cuts it, provided that its request is known", async () => {
    const frame = fetchResponse(3, 11, TOPIC, createBatch("a".repeat(1_000)));
    const { responses } = await readFromStart(
      exchange(1),
      LOST_RESPONSE,
      { ...fetch, response: frame.subarray(0, 100) },
      { response: frame.subarray(100, 200), isLost: true },
      { response: frame.subarray(200) },
      exchange(4),
    );
    expect(responses).toEqual(["Heartbeat #1", "Fetch #3 lost-segment", "Heartbeat #4"]);
  });

  it("is not inferred to be ApiVersions if it has only zeros", async () => {
    const zeros = { response: response(77, new Uint8Array(6)) };
    expect((await readFromStart(exchange(1), zeros)).responses).toEqual(["Heartbeat #1", "? #77"]);
  });
});

describe("A row of frames", () => {
  /** The end of a record's value, and of its message. It starts with a frame, and a segment. */
  const value = concat(createRow(100), FILLER);

  it("in a record is part of the gap after lost packets", async () => {
    const writes = [exchange(1), LOST_REQUEST, { request: value }, exchange(3)];
    expect((await readFromStart(...writes)).requests).toEqual(["Heartbeat #1", "Heartbeat #3"]);
  });

  it("in a record is part of the gap after a late start", async () => {
    // With the last padding, one of the frames ends exactly where a full segment does.
    for (const padding of [0, 300, SEGMENT_BYTES - createRow(30).length]) {
      const request = concat(new Uint8Array(padding).fill(200), value);
      expect((await readLate({ request }, exchange(3), exchange(4))).requests)
        .toEqual(["Heartbeat #3", "Heartbeat #4"]);
    }
  });

  it("in a fetched record does not make the broker the client", async () => {
    const frames = ["Heartbeat #3", "Heartbeat #4"];
    expect(await readLate({ response: value }, exchange(3), exchange(4)))
      .toEqual({ requests: frames, responses: frames });
  });

  it("in a fetched record is not believed in a capture of only the responses", async () => {
    const records = encodePlainBatch({ records: [{ timestamp: 0n, value: createRow(100) }] });
    const response = fetchResponse(3, 11, TOPIC, records).subarray(SEGMENT_BYTES);
    const { requests } = await readLate({ response });
    expect(requests.length).toBe(0);
  });

  it("that ends a write is not believed if the connection has another client ID", async () => {
    const writes = [exchange(1), LOST_REQUEST, { request: concat(FILLER, createRow(3)) }];
    expect((await readFromStart(...writes)).requests).toEqual(["Heartbeat #1"]);
  });

  it("that ends a write is not believed if its correlation IDs do not increase", async () => {
    const request = concat(FILLER, ...range(20).map(() => createRow(1)));
    expect((await readLate({ request }, LOST_REQUEST, exchange(3))).requests)
      .toEqual(["Heartbeat #3"]);
  });

  it("is believed if a write ends with it", async () => {
    const writes = [{ request: concat(FILLER, createRow(100)) }, LOST_REQUEST];
    expect((await readLate(...writes)).requests).toHaveLength(100);
  });

  it("is not believed just because the capture ends within it", async () => {
    const request = concat(FILLER, createRow(100)).subarray(0, 2 * SEGMENT_BYTES);
    expect((await readLate({ request })).requests).toEqual([]);
  });

  it("is believed once the broker responds to it, in a saturated stream", async () => {
    const batch = createBatch("a".repeat(5_000));
    const stream = concat(FILLER, ...range(10).map((id) => produceRecordsRequest(id, 9, batch)));
    const readSaturated = async (id: number) => {
      const { requests } = await readLate(
        { request: stream.subarray(0, 5 * SEGMENT_BYTES), response: produceRecordsResponse(id, 9) },
        { request: stream.subarray(5 * SEGMENT_BYTES, 15 * SEGMENT_BYTES) },
      );
      return requests.length;
    };
    expect(await readSaturated(0)).toBe(4);
    expect(await readSaturated(77)).toBe(0);
  });

  it("is kept from its start, however many frames a segment has", async () => {
    const requests = [concat(FILLER, createRow(1_000))];
    const packets = conversation({ requests, handshake: false, segmentBytes: 9_000 });
    expect((await listFrames(pcapFile(packets))).requests)
      .toEqual(range(500, 1_500).map((id) => `Metadata #${id}`));
  });

  const endless = concat(pack([[4, 900_000]]), createRow(1).subarray(4));
  for (
    const [name, header, index] of [
      ["frames that never end", endless, 2],
      ["frames that nothing follows", concat(createRow(1), FILLER.subarray(0, 4)), 0],
    ] as const
  ) {
    it(`is kept although a record in it has many ${name}`, async () => {
      const records = [{ timestamp: 0n, value: concat(...range(500).map(() => header)) }];
      const frames = range(3).map((id) =>
        produceRecordsRequest(
          id,
          9,
          id === index ? encodePlainBatch({ records }) : createBatch("a"),
        )
      );
      const packets = conversation({
        requests: [concat(FILLER, ...frames)],
        handshake: false,
        segmentBytes: 9_000,
      });
      expect((await listFrames(pcapFile(packets))).requests).toEqual([
        "Produce #0",
        "Produce #1",
        "Produce #2",
      ]);
    });
  }

  it("is kept from its start if a later frame of it begins a segment", async () => {
    const frames = range(20).map((id) => produceRecordsRequest(id, 9, createBatch("a")));
    const padding = new Uint8Array(SEGMENT_BYTES - 5 * frames[0]!.length).fill(200);
    const { requests } = await readLate({ request: concat(padding, ...frames.slice(0, 6)) });
    expect(requests).toEqual(range(6).map((id) => `Produce #${id}`));
  });

  it("of small requests is confirmed by a response only if it is long", async () => {
    const frames = range(2_000).map((id) => produceRecordsRequest(id, 9, createBatch("a")));
    const countRequests = async (segments: number) => {
      const request = concat(FILLER, ...frames).subarray(0, segments * SEGMENT_BYTES);
      return (await readLate({ request, response: produceRecordsResponse(3, 9) })).requests.length;
    };
    expect(await countRequests(40)).toBe(0);
    expect(await countRequests(50)).toBeGreaterThan(400);
  });

  it("is found among the last bytes of a connection", async () => {
    const last = { request: concat(FILLER, heartbeatRequest(2)) };
    expect((await readFromStart(exchange(1), LOST_REQUEST, last)).requests)
      .toEqual(["Heartbeat #1", "Heartbeat #2"]);
  });

  it("is paired with the response that confirms it, even if nothing follows for long", async () => {
    const batch = createBatch("a".repeat(5_000));
    const stream = concat(FILLER, ...range(99).map((id) => produceRecordsRequest(id, 9, batch)));
    const packets = toPackets([
      { request: stream.subarray(0, 300 * SEGMENT_BYTES), response: produceRecordsResponse(0, 9) },
      { response: produceRecordsResponse(1, 9) },
    ], true).map((packet, i) => i > 300 ? { ...packet, t: later(packet.t!, 5e6) } : packet);
    const responses = selectFrames(await decodeAll(pcapFile(packets))).filter(({ direction }) =>
      direction === "response"
    );
    expect(responses.map(({ pairedWith, flags }) => [pairedWith !== undefined, flags])).toEqual([
      [true, []],
      [true, []],
    ]);
  });

  it("is believed once it is longer than a record can be, in a saturated stream", async () => {
    const batch = createBatch("a".repeat(30_000));
    const readSaturated = async (count: number) => {
      const frames = range(count).map((id) => produceRecordsRequest(id, 9, batch));
      const stream = concat(FILLER, ...frames);
      const end = stream.length - stream.length % SEGMENT_BYTES;
      const { requests } = await readLate(
        { request: stream.subarray(0, end) },
        { request: stream.subarray(end), isLost: true },
      );
      return requests.length;
    };
    expect(await readSaturated(30)).toBe(0);
    expect(await readSaturated(40)).toBe(40);
  });
});
