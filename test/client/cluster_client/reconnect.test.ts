import { describe, expect, it } from "vitest";
import { EncodeError } from "kafka-wire/runtime";
import { FakeBroker } from "kafka-wire/testing";
import { nextTurn, track } from "../../support/promises.ts";
import { ADVERTISED, connected, createNetwork, Echo, end, getDetails, LOST } from "./worlds.ts";

const COMMON = { advertised: ADVERTISED, dialled: ADVERTISED };

describe("a BrokerClient that loses its connection", () => {
  for (
    const [reason, code] of [["PEER_CLOSED", undefined], ["PEER_RESET", "ECONNRESET"]] as const
  ) {
    it(`fails requests in flight with ${reason} and sends the queued ones once`, async () => {
      const world = await connected();
      const { client, network, clock } = world;
      const calls = Array.from({ length: 8 }, (_, at) => track(client.call(Echo, `${at}`)));
      await nextTurn();
      const [first] = network.sockets;
      expect(first!.bodies).toEqual(["0", "1", "2", "3", "4"]);
      first!.release(1);
      await nextTurn();
      expect(first!.bodies.at(-1)).toBe("5");
      first!.close(code);
      await nextTurn();
      expect(calls.map(({ state }) => state)).toEqual([
        "resolved",
        ...Array(5).fill("rejected"),
        "pending",
        "pending",
      ]);
      expect(calls.slice(1, 6).map(({ error }) => getDetails(error))).toEqual(
        Array(5).fill({ ...LOST, reason, ...(code && { code }) }),
      );
      expect(network.sockets.length).toBe(1); // Still in the backoff.
      await clock.advance(50);
      expect(network.sockets.length).toBe(2);
      expect(network.socket.bodies).toEqual(["6", "7"]);
      network.socket.release(1);
      network.socket.release(1);
      await nextTurn();
      expect(calls.slice(6).map(({ value }) => value)).toEqual(["6", "7"]);
      await end(world);
    });
  }

  it("resends an idempotent call before the calls that were made after it", async () => {
    const world = await connected({ maxInFlightRequestsPerConnection: 1 });
    const { client, network, clock } = world;
    const calls = [client.call(Echo, "a", { idempotent: true }), client.call(Echo, "b")];
    await nextTurn();
    network.held.clear();
    network.socket.close();
    expect(await clock.run(Promise.all(calls))).toEqual(["a", "b"]);
    expect(network.sockets.map(({ bodies }) => bodies)).toEqual([["a"], ["a", "b"]]);
    await end(world);
  });

  it("reconnects only when a call needs it", async () => {
    const world = await connected();
    const { client, network, clock } = world;
    network.socket.close();
    await clock.advance(3_600_000);
    expect(network.sockets.length).toBe(1);
    expect(clock.pending).toBe(0);
    const call = track(client.call(Echo, "now"));
    await nextTurn();
    expect(network.sockets.length).toBe(2);
    network.socket.release(1);
    await nextTurn();
    expect(call.value).toBe("now");
    await end(world);
  });
});

describe("calls that wait for a BrokerClient to reconnect", () => {
  it("are sent in order, before a call that is made as the connection becomes ready", async () => {
    const world = await connected();
    const { client, network, clock } = world;
    const call = (text: string) => void track(client.call(Echo, text));
    network.socket.close();
    await nextTurn();
    network.onRequest = ({ body }) => void (`${body}` === "a" && call("c"));
    call("a");
    call("b");
    await clock.advance(100);
    expect(network.socket.bodies).toEqual(["a", "b", "c"]);
    await end(world);
  });

  it("keep waiting after retriable failures, each until its own timeout", async () => {
    const world = await connected();
    const { client, clock, network } = world;
    network.socket.listener.mode = "down";
    network.socket.close();
    await nextTurn();
    const short = track(client.call(Echo, "short", { timeoutMs: 500 }));
    const long = track(client.call(Echo, "long"));
    await clock.advance(499);
    expect([short.state, long.state]).toEqual(["pending", "pending"]);
    await clock.advance(1);
    expect(getDetails(short.error)).toEqual({
      ...COMMON,
      reason: "CALL_TIMEOUT",
      sent: "no",
      code: "ECONNREFUSED",
      lastFailure: "CONNECT_REFUSED",
      phase: "tcp",
    });
    expect(long.state).toBe("pending");
    network.heal();
    await clock.advance(1000);
    network.socket.release(1);
    await nextTurn();
    expect(network.socket.bodies).toEqual(["long"]);
    expect(long.value).toBe("long");
    await end(world);
  });

  it("stop the reconnect attempts once they have all timed out", async () => {
    const world = await connected();
    const { client, clock, network } = world;
    network.socket.listener.mode = "blackHole";
    network.socket.close();
    await nextTurn();
    const call = track(client.call(Echo, "x", { timeoutMs: 1000 }));
    await clock.advance(1000);
    expect(getDetails(call.error)).toEqual({ reason: "CALL_TIMEOUT", sent: "no", phase: "tcp" });
    await clock.advance(3_600_000);
    expect(network.dials.length).toBe(2); // No attempt follows the one in progress.
    expect(clock.pending).toBe(0);
    await end(world);
  });

  it("do not report a failure from before the reconnect", async () => {
    const world = await connected({ maxInFlightRequestsPerConnection: 1 });
    const { client, network, clock } = world;
    network.socket.close("ECONNRESET");
    await nextTurn();
    const first = track(client.call(Echo, "a"));
    const second = track(client.call(Echo, "b", { timeoutMs: 100 }));
    await clock.advance(50);
    expect(network.socket.bodies).toEqual(["a"]);
    await clock.advance(50);
    expect(first.state).toBe("pending");
    expect(getDetails(second.error)).toEqual({ reason: "CALL_TIMEOUT", sent: "no" });
    await end(world);
  });

  it("use the versions that the broker supports then", async () => {
    const broker = new FakeBroker();
    const world = await connected({}, createNetwork(broker));
    const { client, network, clock } = world;
    network.socket.close();
    await nextTurn();
    const calls = [
      client.call(Echo, "any"),
      client.call(Echo, "four", { version: 4 }),
      client.call(Echo, "one", { version: 1 }),
    ].map(track);
    broker.versions = { Echo: { max: 2 } };
    await clock.advance(50);
    expect(network.socket.requests.slice(1)).toMatchObject([
      { body: "any", apiVersion: 2 },
      { body: "one", apiVersion: 1 },
    ]);
    expect(client.versions[Echo.key]).toEqual({ min: 0, max: 2 });
    expect(calls[1]!.error).toBeInstanceOf(EncodeError);
    await end(world);
  });
});
