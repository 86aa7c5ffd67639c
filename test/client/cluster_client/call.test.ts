import { describe, expect, it } from "vitest";

import { ErrorCode } from "kafka-wire";
import { DescribeCluster } from "kafka-wire/messages/describe-cluster";
import { Produce, type ProduceRequestInit, ProduceServer } from "kafka-wire/messages/produce";
import { EncodeError } from "kafka-wire/runtime";
import { FakeBroker } from "kafka-wire/testing";
import { catchRejection, nextTurn, track } from "../../support/promises.ts";
import {
  connected,
  createNetwork,
  Echo,
  end,
  expectNothingLeft,
  getDetails,
  LOST,
  TrackedAbortController,
} from "./worlds.ts";

describe("BrokerClient.call", () => {
  it("rejects with EncodeError for an invalid message or an unsupported version", async () => {
    const { client, network } = await connected();
    const Unknown = { ...Echo, name: "Unknown", key: 99 };
    const errors = [
      await catchRejection(client.call(Echo, "x", { version: 5 })),
      await catchRejection(client.call({ ...Echo, minVersion: 5 }, "x")),
      await catchRejection(client.call(Unknown, "x")),
      await catchRejection(client.call(Echo, "invalid")),
      await catchRejection(
        client.call(DescribeCluster, { includeClusterAuthorizedOperations: 1 as never }),
      ),
    ] as Error[];
    expect(errors.map((error) => error instanceof EncodeError)).toEqual(errors.map(() => true));
    await nextTurn();
    expect(network.socket.bodies).toEqual([]);
    await client.close();
  });

  it("returns NOT_CONTROLLER, because it has no other node to try", async () => {
    const broker = new FakeBroker();
    const errorCode = ErrorCode.NOT_CONTROLLER;
    broker.injectFault({ kind: "error", api: "DescribeCluster", errorCode });
    const { client, clock } = await connected({}, createNetwork(broker));
    const call = client.call(DescribeCluster, { includeClusterAuthorizedOperations: false });
    expect(await clock.run(call)).toMatchObject({ errorCode });
    await client.close();
  });

  it("rejects an oversized request and sends the others", async () => {
    const world = await connected({ receiveMaxFrameBytes: 1000 });
    world.network.held.clear();
    const { client, network } = world;
    const calls = ["a", "x".repeat(1000), "b"].map((text) => track(client.call(Echo, text)));
    await nextTurn();
    expect(calls.map(({ state }) => state)).toEqual(["resolved", "rejected", "resolved"]);
    expect(getDetails(calls[1]!.error)).toEqual({
      reason: "FRAME_TOO_LARGE",
      sent: "no",
    });
    expect(network.socket.bodies).toEqual(["a", "b"]);
    await client.close();
  });
});

describe("BrokerClient request order", () => {
  it("sends each request once when calls are made from inside a socket write", async () => {
    const world = await connected();
    const { client, network } = world;
    const inner: Promise<string>[] = [];
    network.held.clear();
    network.onRequest = ({ body }) => {
      if (!`${body}`.includes("inner")) inner.push(client.call(Echo, `inner ${body}`));
    };
    const outer = ["a", "b", "c", "d"].map((text) => client.call(Echo, text));
    expect(await Promise.all(outer)).toEqual(["a", "b", "c", "d"]);
    expect(await Promise.all(inner)).toEqual(["inner a", "inner b", "inner c", "inner d"]);
    expect(new Set(network.socket.bodies).size).toBe(8);
    expect(network.socket.bodies.length).toBe(8); // each of them once
    await end(world);
  });
});

describe("BrokerClient.call with a signal", () => {
  it("removes its listener after a timeout, an encode error or a disconnect", async () => {
    const { client, network, clock } = await connected();
    const { signal, listeners } = new TrackedAbortController();
    const calls = ([["a", 10], ["invalid", 10], ["b", 100]] as const)
      .map(([text, timeoutMs]) => track(client.call(Echo, text, { signal, timeoutMs })));
    await clock.advance(10);
    expect(listeners.size).toBe(1);
    network.socket.close();
    await nextTurn();
    expect([calls.map(({ state }) => state), listeners.size]).toEqual([
      Array(3).fill("rejected"),
      0,
    ]);
    await client.close();
  });

  it("reports which requests were in flight when one signal aborts many calls", async () => {
    const { client, network } = await connected();
    const controller = new TrackedAbortController();
    const { signal, listeners } = controller;
    const calls = Array.from(
      { length: 100 },
      (_, at) => track(client.call(Echo, `${at}`, { signal })),
    );
    await nextTurn();
    controller.abort();
    await nextTurn();
    const sent = calls.map(({ error }) => getDetails(error)["sent"]);
    expect(sent).toEqual([...Array(5).fill("maybe"), ...Array(95).fill("no")]);
    expect(network.socket.bodies.length).toBe(5);
    expect(listeners.size).toBe(0);
    await client.close();
    expectNothingLeft({ network });
  });
});

describe("BrokerClient timeouts", () => {
  it("close the connection after requestTimeoutMs and fail the other requests in flight", async () => {
    const world = await connected({ requestTimeoutMs: 1000 });
    const { client, network, clock } = world;
    const calls = [
      client.call(Echo, "a"),
      client.call(Echo, "b", { timeoutMs: 5000 }),
    ].map(track);
    await clock.advance(999);
    expect(calls.map(({ state }) => state)).toEqual(["pending", "pending"]);
    await clock.advance(1);
    expect(calls.map(({ error }) => getDetails(error))).toEqual(
      ["REQUEST_TIMEOUT", "CONNECTION_LOST"].map((reason) => ({ ...LOST, reason })),
    );
    expect(network.socket.ends).toBe(1);
    await end(world);
  });

  it("include the time that a call spent in the queue, and keep the connection", async () => {
    const world = await connected({ maxInFlightRequestsPerConnection: 1 });
    const { client, network: { socket }, clock } = world;
    const calls = [60_000, 100, 100, 60_000].map((timeoutMs, i) =>
      track(client.call(Echo, `${i}`, { timeoutMs }))
    );
    await clock.advance(50);
    socket.release();
    await clock.advance(50);
    expect(calls.slice(1, 3).map(({ error }) => getDetails(error))).toEqual(
      ["maybe", "no"].map((sent) => ({ reason: "CALL_TIMEOUT", sent })),
    );
    socket.release();
    await nextTurn();
    expect(socket.bodies).toEqual(["0", "1", "3"]);
    await end(world);
  });
});

describe("BrokerClient.send", () => {
  const message = (acks: number): ProduceRequestInit => ({
    acks,
    timeoutMs: 1000,
    topicData: [{ name: "t", partitionData: [{ index: 0, records: null }] }],
  });
  const options = { version: 9 };

  it("resolves when the socket has accepted the bytes", async () => {
    const world = await connected(
      {},
      createNetwork(new FakeBroker().on(ProduceServer, () => null)),
    );
    const { client, network: { socket } } = world;
    const unblock = socket.blockWrites();
    const sent = track(client.send(Produce, message(0), options));
    await nextTurn();
    expect(sent.state).toBe("pending");
    unblock();
    await nextTurn();
    expect(sent).toEqual({ state: "resolved", value: undefined });
    expect(socket.bodies).toMatchObject([{ acks: 0 }]);
    await end(world);
  });

  it("rejects requests that have a response, as call() rejects those that have none", async () => {
    const { client, network } = await connected();
    const errors = [
      await catchRejection(client.call(Produce, message(0), options)),
      await catchRejection(client.send(Produce, message(-1), options)),
      await catchRejection(client.send(Produce, message(1), options)),
      await catchRejection(client.send(Echo, "x")),
    ] as Error[];
    expect(errors.map(String)).toEqual([
      "TypeError: Cannot call Produce with acks=0: the broker sends no response. Use send() instead.",
      ...["Produce", "Produce", "Echo"].map((name) =>
        `TypeError: Cannot send ${name}: send() is only for Produce with acks=0. Use call() instead.`
      ),
    ]);
    expect(network.socket.bodies).toEqual([]);
    await client.close();
  });
});
