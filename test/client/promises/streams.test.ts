import { describe, expect, it } from "vitest";
import type { ConnectionEvent } from "../../../codec/client/connection/mod.ts";
import type { BrokerOptions } from "../../../codec/client/promises/broker_client.ts";
import {
  ADVERTISED,
  collect,
  connected,
  Echo,
  expectCloseToTake,
  expectNothingLeft,
  flush,
  getDetails,
  Pipe,
  platformError,
  responseFrame,
  SKIP_NEGOTIATION,
  TestBroker,
  track,
  type World,
} from "./kit.ts";

/** Connects a client to streams that the test controls. */
async function piped(
  options: Partial<BrokerOptions> = {},
  pipe = new Pipe(),
): Promise<World & { pipe: Pipe }> {
  const world = await connected(
    { ...SKIP_NEGOTIATION, ...options },
    new TestBroker(),
    () => Promise.resolve(pipe.duplex),
  );
  return { ...world, pipe };
}

function disconnects(events: readonly ConnectionEvent[]): readonly unknown[] {
  return events.filter(({ type }) => type === "disconnected");
}

describe("a BrokerClient whose broker stops reading", () => {
  it("writes one request at a time", async () => {
    const world = await connected({ maxInFlightRequestsPerConnection: 100 });
    const { client, broker } = world;
    const before = broker.session.received;
    broker.session.stall();
    const text = "x".repeat(10_000);
    const calls = Array.from({ length: 1000 }, () => track(client.call(Echo, text)));
    await flush();
    expect(broker.session.texts).toEqual([text]);
    expect(broker.session.received - before).toBeLessThan(10_100);
    broker.session.resume();
    await flush();
    expect(broker.session.texts.length).toBe(100);
    broker.onRequest = (_, session) => session.respond();
    for (let i = 0; i < 100; i++) broker.session.respond();
    await flush();
    expect(calls.map(({ state }) => state)).toEqual(calls.map(() => "resolved"));
    await client.close();
    expectNothingLeft(world);
  });

  it("still times out its calls", async () => {
    const world = await connected();
    const { client, broker, clock } = world;
    broker.session.stall();
    const calls = ["a", "b"].map((text) => track(client.call(Echo, text, { timeoutMs: 1000 })));
    await clock.advance(1000);
    const details = calls.map(({ error }) => getDetails(error));
    expect(details.map(({ reason, sent }) => ({ reason, sent }))).toEqual([
      { reason: "CALL_TIMEOUT", sent: "maybe" },
      { reason: "CALL_TIMEOUT", sent: "no" },
    ]);
    await expectCloseToTake(1000, world);
    expectNothingLeft(world);
  });
});

describe("the bytes from a dialer", () => {
  it("can be split at any position", async () => {
    const { client, pipe } = await piped();
    const call = track(client.call(Echo, "x"));
    await flush();
    const frame = responseFrame(0, new TextEncoder().encode("split"));
    for (const byte of frame) pipe.push(Uint8Array.of(byte));
    await flush();
    expect(call.value).toBe("split");
    await client.close();
  });

  it("can contain several responses per chunk", async () => {
    const { client, pipe } = await piped();
    const calls = ["a", "b", "c"].map((text) => track(client.call(Echo, text)));
    await flush();
    const frames = ["A", "B", "C"].map((
      text,
      id,
    ) => [...responseFrame(id, new TextEncoder().encode(text))]);
    pipe.push(Uint8Array.from(frames.flat()));
    await flush();
    expect(calls.map(({ value }) => value)).toEqual(["A", "B", "C"]);
    await client.close();
  });

  it("can include empty chunks and subclasses of Uint8Array", async () => {
    const { client, pipe } = await piped();
    const call = track(client.call(Echo, "x"));
    await flush();
    const frame = responseFrame(0, new TextEncoder().encode("response"));
    for (let i = 0; i < 100; i++) pipe.push(new Uint8Array(0));
    class Buffer extends Uint8Array {}
    pipe.push(new Buffer(frame));
    await flush();
    expect(call.value).toBe("response");
    await client.close();
  });

  it("close the connection if a chunk is not a Uint8Array", async () => {
    for (const chunk of ["text", new ArrayBuffer(4), [1, 2], undefined, null, 5, {}]) {
      const { client, pipe, clock } = await piped();
      const events = collect(client);
      const call = track(client.call(Echo, "x"));
      await flush();
      pipe.push(chunk);
      await flush();
      expect(getDetails(call.error)).toEqual({
        reason: "PEER_CLOSED",
        sent: "maybe",
        phase: "ready",
        code: "NOT_BYTES",
        advertised: ADVERTISED,
        dialled: ADVERTISED,
      });
      expect(disconnects(events).length).toBe(1);
      expect(pipe.ended.free).toBe(1);
      await client.close();
      expect(clock.timers).toBe(0);
    }
  });
});

describe("the end of a dialer's streams", () => {
  const ends: Record<string, [(pipe: Pipe) => void, reason: string, code?: string]> = {
    "the readable closes": [({ source }) => source.close(), "PEER_CLOSED"],
    "the readable fails": [
      ({ source }) => source.error(platformError("ECONNRESET")),
      "PEER_RESET",
      "ECONNRESET",
    ],
    "the writable fails": [
      ({ sink }) => sink.error(platformError("EPIPE")),
      "PEER_RESET",
      "EPIPE",
    ],
    "both streams fail": [
      ({ source, sink }) => {
        source.error(platformError("ETIMEDOUT"));
        sink.error(platformError("ETIMEDOUT"));
      },
      "PEER_CLOSED",
      "ETIMEDOUT",
    ],
    "the readable closes and the writable fails": [
      ({ source, sink }) => {
        source.close();
        sink.error(platformError("EPIPE"));
      },
      "PEER_CLOSED",
    ],
    "the readable fails with undefined": [({ source }) => source.error(undefined), "PEER_CLOSED"],
    "the readable fails with a string": [
      ({ source }) => source.error("gone"),
      "PEER_CLOSED",
      "UNKNOWN",
    ],
  };
  for (const [name, [end, reason, code]] of Object.entries(ends)) {
    it(`is reported once and releases the socket once when ${name}`, async () => {
      const { client, pipe, clock } = await piped();
      const events = collect(client);
      const call = track(client.call(Echo, "x"));
      await flush();
      end(pipe);
      await flush();
      expect({ reason: getDetails(call.error)["reason"], code: getDetails(call.error)["code"] })
        .toEqual({
          reason,
          code,
        });
      expect(disconnects(events).length).toBe(1);
      expect(pipe.ended.free).toBe(1);
      await client.close();
      expect(pipe.ended.free).toBe(1);
      expect(clock.timers).toBe(0);
    });
  }

  it("is noticed on either stream of an idle connection", async () => {
    for (
      const end of [
        ({ source }: Pipe) => source.close(),
        ({ source }: Pipe) => source.error(platformError("ECONNRESET")),
        ({ sink }: Pipe) => sink.error(platformError("EPIPE")),
      ]
    ) {
      const { client, pipe } = await piped();
      const events = collect(client);
      const call = track(client.call(Echo, "x"));
      await flush();
      pipe.respond(0, "x");
      await flush();
      expect(call.state).toBe("resolved");
      end(pipe);
      await flush();
      expect(disconnects(events)).toEqual([
        expect.objectContaining({ reason: "PEER_IDLE_CLOSE", phase: "ready" }),
      ]);
      expect(pipe.ended.free).toBe(1);
      await client.close();
    }
  });

  it("caused by a failed write fails the requests in flight", async () => {
    const { client, pipe } = await piped();
    const failing = Promise.reject(platformError("EPIPE"));
    failing.catch(() => {});
    pipe.taking = failing;
    const call = track(client.call(Echo, "x"));
    await flush();
    const { reason, sent, code } = getDetails(call.error);
    expect({ reason, sent, code }).toEqual({ reason: "PEER_RESET", sent: "maybe", code: "EPIPE" });
    await client.close();
  });

  it("on close() cancels both streams and releases the socket", async () => {
    const { client, pipe, clock } = await piped();
    const call = track(client.call(Echo, "x"));
    await flush();
    await client.close();
    expect(call.state).toBe("rejected");
    expect(pipe.ended).toEqual({ cancel: 1, close: 0, abort: 1, free: 1 });
    expect(clock.timers).toBe(0);
  });

  it("on an idle timeout closes the writable gracefully", async () => {
    const { client, pipe, clock } = await piped({ connectionsMaxIdleMs: 1000 });
    const call = track(client.call(Echo, "x"));
    await flush();
    pipe.respond(0, "x");
    await flush();
    expect(call.state).toBe("resolved");
    await clock.advance(1000);
    expect(pipe.ended).toEqual({ cancel: 1, close: 1, abort: 0, free: 1 });
    await client.close();
  });
});
