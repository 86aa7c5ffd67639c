import { describe, expect, it } from "vitest";
import type { Dial } from "kafka-wire";
import { hang, nextTurn, track } from "../../support/promises.ts";
import {
  connected,
  connecting,
  createNetwork,
  Echo,
  end,
  expectNothingLeft,
  getDetails,
  getFailure,
  LOST,
  Pipe,
  piped,
  recordMachineEvents,
} from "./worlds.ts";

const CLOSED = { reason: "CLOSED", sent: "no" };

describe("BrokerClient.close", () => {
  it("fails in-flight and queued calls in order, and releases everything", async () => {
    const world = await connected({ maxInFlightRequestsPerConnection: 2 });
    const { client } = world;
    const settled: string[] = [];
    const calls = ["a", "b", "c", "d"].map((text) => {
      const call = client.call(Echo, text);
      call.catch(() => settled.push(text));
      return track(call);
    });
    await nextTurn();
    await client.close();
    const local = { reason: "LOCAL_CLOSE", sent: "maybe" };
    expect(calls.map(({ error }) => getDetails(error))).toEqual([local, local, CLOSED, CLOSED]);
    expect(settled).toEqual(["a", "b", "c", "d"]);
    expectNothingLeft(world);
  });

  it("fails a call that waits for its retry with CLOSED, and not with its last failure", async () => {
    const { client, network, clock } = await connected();
    const call = track(client.call(Echo, "x", { idempotent: true }));
    await nextTurn();
    network.socket.close();
    await clock.advance(1);
    await client.close();
    expect(call.error).toMatchObject({
      reason: "CLOSED",
      problem: "the client is closed",
      lastFailure: "PEER_CLOSED",
      sent: "maybe",
    });
  });

  it("makes later calls fail with CLOSED instead of an earlier connection failure", async () => {
    const { client, network, clock } = await connected();
    network.socket.close("ECONNRESET");
    await clock.advance(50);
    await client.close();
    expect(await getFailure(client.call(Echo, "x"))).toEqual(CLOSED);
  });

  for (const state of ["backoff", "redirecting", "resolving", "tcp", "tls", "negotiating"]) {
    it(`releases everything in the state "${state}"`, async () => {
      const network = createNetwork();
      const { resolve, open, secure } = network.dialer;
      const hangsIn = (name: string) => state === name && network.sockets[0]?.isActive === false;
      const world = await connected({
        tls: true,
        redirector: () => hangsIn("redirecting") ? hang() : null,
        dialer: {
          resolve: (...args) => hangsIn("resolving") ? hang() : resolve(...args),
          open: (...args) => hangsIn("tcp") ? hang() : open(...args),
          secure: (...args) => hangsIn("tls") ? hang() : secure(...args),
        },
      }, network);
      const events = recordMachineEvents(world.client);
      network.held.add("ApiVersions");
      network.socket.close();
      await nextTurn();
      const call = track(world.client.call(Echo, "x"));
      await world.clock.advance(state === "backoff" ? 0 : 100);
      await end(world);
      expect(events.findLast(({ type }) => type === "stateChanged")).toMatchObject({ from: state });
      expect(call.error).toMatchObject({ reason: "CLOSED", sent: "no" });
    });
  }

  it("cancels the streams of a late socket that has no close method", async () => {
    const pipe = new Pipe();
    const { readable, writable } = pipe.duplex;
    let open = () => {};
    const dial: Dial = () => new Promise((resolve) => open = () => resolve({ readable, writable }));
    const attempt = await connecting({ dialer: dial });
    await attempt.clock.advance(5000);
    expect(attempt.connecting.state).toBe("rejected");
    open();
    await nextTurn();
    expect(pipe.ended).toEqual({ cancel: 1, close: 0, abort: 1, free: 0 });
  });

  const fail = () => {
    throw new Error("no");
  };
  for (const [what, hook] of [["hang", hang], ["throw", fail]] as const) {
    it(`takes at most one second if the streams ${what}`, async () => {
      for (const name of ["write", "cancel", "close", "abort", "free"]) {
        for (const timeoutMs of [0, 10]) {
          const { client, clock, pipe } = await piped();
          pipe.hooks = { [name]: hook };
          if (name === "write") track(client.call(Echo, "x"));
          await clock.run(client.close({ timeoutMs }), timeoutMs + 1000);
          expect([pipe.ended.free, clock.pending]).toEqual([1, 0]);
        }
      }
    });
  }
});

describe("BrokerClient.close with timeoutMs", () => {
  it("waits for requests in flight and for queued ones", async () => {
    const world = await connected({ maxInFlightRequestsPerConnection: 1 });
    const calls = ["a", "b"].map((text) => world.client.call(Echo, text));
    void world.client.close({ timeoutMs: 1000 });
    world.network.held.clear();
    world.network.socket.release();
    expect(await Promise.all(calls)).toEqual(["a", "b"]);
    await end(world);
  });

  it("fails requests in flight if the broker disconnects", async () => {
    const world = await connected();
    const call = track(world.client.call(Echo, "a"));
    await nextTurn();
    const closing = track(world.client.close({ timeoutMs: 1000 }));
    world.network.socket.close();
    await nextTurn();
    expect(closing.state).toBe("resolved");
    expect(getDetails(call.error)).toEqual({ ...LOST, reason: "PEER_CLOSED" });
    expectNothingLeft(world);
  });

  it("accepts zero, fractions and Infinity", async () => {
    for (const timeoutMs of [0, 0.5, Infinity]) {
      const { client, clock } = await connected();
      const call = track(client.call(Echo, "a"));
      await clock.run(client.close({ timeoutMs }), timeoutMs + 10);
      expect(call.state).toBe("rejected");
      expect(clock.nowMs()).toBeGreaterThanOrEqual(Math.min(timeoutMs, 30_000));
    }
  });
});
