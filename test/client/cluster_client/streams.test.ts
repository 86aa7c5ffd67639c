import { describe, expect, it } from "vitest";

import { nextTurn, track } from "../../support/promises.ts";
import { createSocketError } from "../../support/network.ts";
import {
  connected,
  Echo,
  end,
  getDetails,
  LOST,
  type Pipe,
  piped,
  recordMachineEvents,
  type World,
} from "./worlds.ts";

function disconnects(events: readonly { type: string }[]): readonly unknown[] {
  return events.filter(({ type }) => type === "disconnected");
}

describe("a BrokerClient whose broker stops reading", () => {
  it("writes one request at a time, and still times out its calls", async () => {
    const world = await connected();
    const { client, clock, network: { socket } } = world;
    const unblock = socket.blockWrites();
    const calls = [100, 100, 5000].map((timeoutMs, i) =>
      track(client.call(Echo, `${i}`, { timeoutMs }))
    );
    await clock.advance(100);
    expect(calls.map(({ error }) => error)).toMatchObject([
      { sent: "maybe" },
      { sent: "no" },
      undefined,
    ]);
    expect(socket.bodies).toEqual(["0"]);
    unblock();
    await nextTurn();
    expect(socket.bodies).toEqual(["0", "2"]);
    await end(world);
  });
});

describe("the bytes from a dialer", () => {
  it("can be split anywhere, and include empty chunks and subclasses of Uint8Array", async () => {
    const world = await piped();
    const { source } = world.pipe;
    const enqueue = source.enqueue.bind(source);
    class Buffer extends Uint8Array {}
    source.enqueue = (bytes) =>
      bytes!.forEach((byte) => [Buffer.of(byte), Buffer.of()].forEach(enqueue));
    world.network.held.clear();
    expect(await world.client.call(Echo, "split")).toBe("split");
    await end(world);
  });

  it("close the connection if a chunk is not a Uint8Array", async () => {
    for (const chunk of ["text", new ArrayBuffer(4), [1, 2], undefined, null, 5, {}]) {
      const { client, pipe, clock } = await piped();
      const events = recordMachineEvents(client);
      const call = track(client.call(Echo, "x"));
      await nextTurn();
      pipe.source.enqueue(chunk as never);
      await nextTurn();
      expect(getDetails(call.error)).toEqual({
        ...LOST,
        reason: "PEER_CLOSED",
        code: "NOT_BYTES",
      });
      expect(disconnects(events).length).toBe(1);
      expect(pipe.ended.free).toBe(1);
      await client.close();
      expect(clock.pending).toBe(0);
    }
  });
});

describe("the end of a dialer's streams", () => {
  const ends: Record<string, [(pipe: Pipe) => void, reason: string, code?: string]> = {
    "the readable closes": [({ source }) => source.close(), "PEER_CLOSED"],
    "the readable fails": [
      ({ source }) => source.error(createSocketError("ECONNRESET")),
      "PEER_RESET",
      "ECONNRESET",
    ],
    "the writable fails": [
      ({ sink }) => sink.error(createSocketError("EPIPE")),
      "PEER_RESET",
      "EPIPE",
    ],
    "both streams fail": [
      ({ source, sink }) => {
        source.error(createSocketError("ETIMEDOUT"));
        sink.error(createSocketError("ETIMEDOUT"));
      },
      "PEER_CLOSED",
      "ETIMEDOUT",
    ],
    "the readable closes and the writable fails": [
      ({ source, sink }) => {
        source.close();
        sink.error(createSocketError("EPIPE"));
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
  for (const [name, [stop, reason, code]] of Object.entries(ends)) {
    it(`is reported once and releases the socket once when ${name}`, async () => {
      const { client, pipe, clock } = await piped();
      const events = recordMachineEvents(client);
      const call = track(client.call(Echo, "x"));
      await nextTurn();
      stop(pipe);
      await nextTurn();
      expect(getDetails(call.error)).toEqual({ ...LOST, reason, code });
      expect(disconnects(events).length).toBe(1);
      expect(pipe.ended.free).toBe(1);
      await client.close();
      expect(pipe.ended.free).toBe(1);
      expect(clock.pending).toBe(0);
    });
  }

  it("is noticed on either stream of an idle connection", async () => {
    for (const [stop] of Object.values(ends)) {
      const { client, pipe } = await piped();
      const events = recordMachineEvents(client);
      stop(pipe);
      await nextTurn();
      expect(disconnects(events)).toMatchObject([{ reason: "PEER_IDLE_CLOSE", phase: "ready" }]);
      expect(pipe.ended.free).toBe(1);
      await client.close();
    }
  });

  for (
    const [when, close, isGraceful] of [
      ["on close()", ({ client }: World) => client.close(), false],
      ["after a drain", ({ client }: World) => client.close({ timeoutMs: 10 }), true],
      ["after the idle timeout", ({ clock }: World) => clock.advance(1000), true],
    ] as const
  ) {
    it(`is ${isGraceful ? "graceful" : "abrupt"} ${when}`, async () => {
      const world = await piped({ connectionsMaxIdleMs: 1000 });
      await close(world);
      expect(world.pipe.ended).toEqual({
        cancel: 1,
        close: +isGraceful,
        abort: +!isGraceful,
        free: 1,
      });
      await end(world);
    });
  }
});
