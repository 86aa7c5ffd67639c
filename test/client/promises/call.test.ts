import { describe, expect, it } from "vitest";
import { DecodeError, EncodeError } from "../../../codec/protocol/wire/mod.ts";
import {
  DescribeCluster,
  DescribeClusterServer,
} from "../../../codec/protocol/messages/describe-cluster.ts";
import {
  Produce,
  type ProduceRequestInit,
  ProduceServer,
} from "../../../codec/protocol/messages/produce.ts";
import { decodeRequestFrame } from "../../../codec/protocol/frame/mod.ts";
import {
  ADVERTISED,
  connected,
  Echo,
  expectCloseToTake,
  expectNothingLeft,
  flush,
  getDetails,
  getFailure,
  getRejection,
  track,
  TrackedAbortController,
  type World,
} from "./kit.ts";

function echoRequests({ broker }: World): void {
  broker.onRequest = (_, session) => session.respond();
}

const COMMON = { advertised: ADVERTISED, dialled: ADVERTISED };

describe("BrokerClient.call", () => {
  it("uses the highest version that both sides support", async () => {
    const world = await connected();
    echoRequests(world);
    expect(await world.client.call(Echo, "hello")).toBe("hello");
    const [request] = world.broker.session.requests;
    expect({ ...request, frame: undefined }).toEqual({
      apiKey: 3,
      apiVersion: 4,
      correlationId: 1,
      text: "hello",
      frame: undefined,
    });
    await world.client.close();
    expectNothingLeft(world);
  });

  it("uses the version option", async () => {
    const world = await connected();
    echoRequests(world);
    for (const version of [0, 2, 4]) await world.client.call(Echo, "x", { version });
    const { requests } = world.broker.session;
    expect(requests.map(({ apiVersion }) => apiVersion)).toEqual([0, 2, 4]);
    await world.client.close();
  });

  it("encodes and decodes Kafka messages", async () => {
    const { client, broker } = await connected({ clientId: "tests" });
    const call = client.call(DescribeCluster, { includeClusterAuthorizedOperations: true });
    await flush();
    const { frame } = broker.session.requests[0]!;
    const { header, body } = decodeRequestFrame(DescribeClusterServer, frame);
    expect({ version: header.requestApiVersion, id: header.clientId, body }).toEqual({
      version: 2,
      id: "tests",
      body: {
        includeClusterAuthorizedOperations: true,
        endpointType: 1,
        includeFencedBrokers: false,
      },
    });
    broker.session.reply(DescribeClusterServer, {
      throttleTimeMs: 0,
      errorCode: 0,
      clusterId: "abc",
      controllerId: 7,
      brokers: [],
    });
    const { clusterId, controllerId } = await call;
    expect({ clusterId, controllerId }).toEqual({ clusterId: "abc", controllerId: 7 });
    await client.close();
  });

  it("rejects with EncodeError for an invalid message or an unsupported version", async () => {
    const { client, broker } = await connected();
    const Unknown = { ...Echo, name: "Unknown", key: 99 };
    const errors = [
      await getRejection(client.call(Echo, "x", { version: 5 })),
      await getRejection(client.call({ ...Echo, minVersion: 5 }, "x")),
      await getRejection(client.call(Unknown, "x")),
      await getRejection(client.call(Echo, "invalid")),
      await getRejection(
        client.call(DescribeCluster, { includeClusterAuthorizedOperations: 1 as never }),
      ),
    ] as Error[];
    expect(errors.map((error) => error instanceof EncodeError)).toEqual(errors.map(() => true));
    await flush();
    expect(broker.session.requests).toEqual([]);
    await client.close();
  });

  it("rejects with DecodeError for an invalid response and keeps the connection", async () => {
    const { client, broker } = await connected();
    const calls = [
      client.call(DescribeCluster, { includeClusterAuthorizedOperations: false }),
      client.call(Echo, "next"),
    ] as const;
    const failure = getRejection(calls[0]);
    await flush();
    broker.session.respond("\0\0\0");
    await flush();
    broker.session.respond();
    expect(await failure).toBeInstanceOf(DecodeError);
    expect((await failure as Error).message).toMatch(/^Cannot decode DescribeClusterResponse\./);
    expect(await calls[1]).toBe("next");
    expect(broker.sessions.length).toBe(1);
    await client.close();
  });

  it("rejects an oversized request and sends the others", async () => {
    const world = await connected({ receiveMaxFrameBytes: 1000 });
    echoRequests(world);
    const { client, broker } = world;
    const calls = ["a", "x".repeat(1000), "b"].map((text) => track(client.call(Echo, text)));
    await flush();
    expect(calls.map(({ state }) => state)).toEqual(["resolved", "rejected", "resolved"]);
    expect(getDetails(calls[1]!.error)).toEqual({
      ...COMMON,
      reason: "FRAME_TOO_LARGE",
      sent: "no",
      phase: "ready",
    });
    expect(broker.session.texts).toEqual(["a", "b"]);
    await client.close();
  });
});

describe("BrokerClient request order", () => {
  it("follows the order of the calls, whether they are queued or not", async () => {
    const world = await connected();
    const { client, broker } = world;
    const texts = Array.from({ length: 50 }, (_, at) => `call ${at}`);
    const settled: string[] = [];
    const calls = texts.map((text) => client.call(Echo, text).then((text) => settled.push(text)));
    await flush();
    // max.in.flight.requests.per.connection
    expect(broker.session.texts).toEqual(texts.slice(0, 5));
    for (let i = 0; i < 50; i++) {
      broker.session.respond();
      await flush();
    }
    await Promise.all(calls);
    expect(broker.session.texts).toEqual(texts);
    expect(settled).toEqual(texts);
    await client.close();
    expectNothingLeft(world);
  });

  it("holds for calls that are made as earlier ones complete", async () => {
    const world = await connected({ maxInFlightRequestsPerConnection: 1 });
    echoRequests(world);
    const { client, broker } = world;
    const follow = async (text: string) => {
      await client.call(Echo, text);
      await client.call(Echo, `${text}, again`);
    };
    await Promise.all(["a", "b", "c"].map(follow));
    expect(broker.session.texts).toEqual(["a", "b", "c", "a, again", "b, again", "c, again"]);
    await client.close();
  });

  it("sends each request once when calls are made from inside a socket write", async () => {
    const world = await connected();
    const { client, broker } = world;
    const inner: Promise<string>[] = [];
    broker.onRequest = ({ text }, session) => {
      if (!text.includes("inner")) inner.push(client.call(Echo, `inner ${text}`));
      session.respond();
    };
    const outer = ["a", "b", "c", "d"].map((text) => client.call(Echo, text));
    expect(await Promise.all(outer)).toEqual(["a", "b", "c", "d"]);
    expect(await Promise.all(inner)).toEqual(["inner a", "inner b", "inner c", "inner d"]);
    expect(new Set(broker.session.texts).size).toBe(8);
    expect(broker.session.texts.length).toBe(8); // each of them once
    await client.close();
    expectNothingLeft(world);
  });
});

describe("BrokerClient.call with a signal", () => {
  it("drops a queued request and sends the others", async () => {
    const world = await connected({ maxInFlightRequestsPerConnection: 1 });
    const { client, broker } = world;
    const controller = new TrackedAbortController();
    const { signal, listeners } = controller;
    const calls = [
      client.call(Echo, "a"),
      client.call(Echo, "b", { signal }),
      client.call(Echo, "c"),
    ].map(track);
    await flush();
    expect(listeners.size).toBe(1);
    controller.abort();
    await flush();
    expect(calls.map(({ state }) => state)).toEqual(["pending", "rejected", "pending"]);
    const { reason, sent } = getDetails(calls[1]!.error);
    expect({ reason, sent }).toEqual({ reason: "ABORTED", sent: "no" });
    expect(listeners.size).toBe(0);
    broker.session.respond();
    await flush();
    broker.session.respond();
    await flush();
    expect(broker.session.texts).toEqual(["a", "c"]);
    expect(calls.map(({ value }) => value)).toEqual(["a", undefined, "c"]);
    await client.close();
    expectNothingLeft(world);
  });

  it("ignores the response of an aborted request and delivers the others", async () => {
    const world = await connected();
    const { client, broker } = world;
    const controller = new TrackedAbortController();
    const { signal, listeners } = controller;
    const calls = [
      client.call(Echo, "a", { signal }),
      client.call(Echo, "b"),
    ].map(track);
    await flush();
    controller.abort();
    await flush();
    const { reason, sent } = getDetails(calls[0]!.error);
    expect({ reason, sent }).toEqual({ reason: "ABORTED", sent: "maybe" });
    expect(listeners.size).toBe(0);
    calls.push(track(client.call(Echo, "c")));
    await flush();
    for (const text of ["A", "B", "C"]) broker.session.respond(text);
    await flush();
    expect(calls.map(({ value }) => value)).toEqual([undefined, "B", "C"]);
    expect(broker.sessions.length).toBe(1);
    await client.close();
    expectNothingLeft(world);
  });

  it("removes its listener on a response, timeout, encode error or disconnect", async () => {
    const { client, broker, clock } = await connected();
    const { signal, listeners } = new TrackedAbortController();
    const call = track(client.call(Echo, "a", { signal }));
    await flush();
    expect(listeners.size).toBe(1);
    broker.session.respond();
    await flush();
    expect({ state: call.state, listeners: listeners.size }).toEqual({
      state: "resolved",
      listeners: 0,
    });

    const late = track(client.call(Echo, "b", { signal, timeoutMs: 10 }));
    const wrong = track(client.call(Echo, "invalid", { signal }));
    await clock.advance(10);
    expect([late.state, wrong.state, listeners.size]).toEqual(["rejected", "rejected", 0]);

    const lost = track(client.call(Echo, "c", { signal }));
    const closed = track(client.call(Echo, "d", { signal }));
    await flush();
    broker.session.disconnect();
    await flush();
    await client.close();
    expect([lost.state, closed.state, listeners.size]).toEqual(["rejected", "rejected", 0]);
  });

  it("reports which requests were in flight when one signal aborts many calls", async () => {
    const { client, broker, clock } = await connected();
    const controller = new TrackedAbortController();
    const { signal, listeners } = controller;
    const calls = Array.from(
      { length: 100 },
      (_, at) => track(client.call(Echo, `${at}`, { signal })),
    );
    await flush();
    controller.abort();
    await flush();
    const sent = calls.map(({ error }) => getDetails(error)["sent"]);
    expect(sent).toEqual([...Array(5).fill("maybe"), ...Array(95).fill("no")]);
    expect(broker.session.texts.length).toBe(5);
    expect(listeners.size).toBe(0);
    await client.close();
    expectNothingLeft({ clock, broker });
  });
});

describe("BrokerClient timeouts", () => {
  it("close the connection after requestTimeoutMs and fail the other requests in flight", async () => {
    const world = await connected({ requestTimeoutMs: 1000 });
    const { client, broker, clock } = world;
    const calls = [
      client.call(Echo, "a"),
      client.call(Echo, "b", { timeoutMs: 5000 }),
    ].map(track);
    await clock.advance(999);
    expect(calls.map(({ state }) => state)).toEqual(["pending", "pending"]);
    await clock.advance(1);
    expect(calls.map(({ error }) => getDetails(error))).toEqual([
      {
        ...COMMON,
        reason: "REQUEST_TIMEOUT",
        sent: "maybe",
        phase: "ready",
      },
      {
        ...COMMON,
        reason: "CONNECTION_LOST",
        sent: "maybe",
        phase: "ready",
        lastFailure: "REQUEST_TIMEOUT",
      },
    ]);
    expect(broker.session.freed).toBe(1);
    await client.close();
    expectNothingLeft(world);
  });

  it("keep the connection when timeoutMs expires for a request in flight", async () => {
    const world = await connected();
    const { client, broker, clock } = world;
    const calls = [
      client.call(Echo, "a", { timeoutMs: 1000 }),
      client.call(Echo, "b"),
    ].map(track);
    await clock.advance(1000);
    expect(getDetails(calls[0]!.error)).toEqual({
      ...COMMON,
      reason: "CALL_TIMEOUT",
      sent: "maybe",
      phase: "ready",
    });
    broker.session.respond("A");
    broker.session.respond("B");
    await flush();
    expect(calls.map(({ value }) => value)).toEqual([undefined, "B"]);
    expect(broker.sessions.length).toBe(1);
    await client.close();
    expectNothingLeft(world);
  });

  it("drop a queued request when timeoutMs expires", async () => {
    const world = await connected({ maxInFlightRequestsPerConnection: 1 });
    const { client, broker, clock } = world;
    const calls = [
      client.call(Echo, "a"),
      client.call(Echo, "b", { timeoutMs: 100 }),
      client.call(Echo, "c"),
    ].map(track);
    await clock.advance(99);
    expect(calls[1]!.state).toBe("pending");
    await clock.advance(1);
    expect(getDetails(calls[1]!.error)).toEqual({
      ...COMMON,
      reason: "CALL_TIMEOUT",
      sent: "no",
      phase: "ready",
    });
    broker.session.respond();
    await flush();
    expect(broker.session.texts).toEqual(["a", "c"]);
    await client.close();
    expectNothingLeft(world);
  });

  it("include the time that a call spent in the queue", async () => {
    const world = await connected({ maxInFlightRequestsPerConnection: 1 });
    const { client, broker, clock } = world;
    const calls = [
      client.call(Echo, "a"),
      client.call(Echo, "b", { timeoutMs: 100 }),
      client.call(Echo, "c"),
    ].map(track);
    await clock.advance(51);
    broker.session.respond();
    await clock.advance(48);
    expect(calls.map(({ state }) => state)).toEqual(["resolved", "pending", "pending"]);
    await clock.advance(1);
    expect(getDetails(calls[1]!.error)).toEqual({
      ...COMMON,
      reason: "CALL_TIMEOUT",
      sent: "maybe",
      phase: "ready",
    });
    broker.session.respond("late");
    await flush();
    broker.session.respond();
    await flush();
    expect(calls[2]!.value).toBe("c");
    expect(broker.sessions.length).toBe(1);
    await client.close();
    expectNothingLeft(world);
  });
});

describe("BrokerClient queue", () => {
  it("holds at most 10,000 calls", async () => {
    const world = await connected({ maxInFlightRequestsPerConnection: 1 });
    const { client, broker } = world;
    const calls = Array.from({ length: 10_001 }, (_, at) => track(client.call(Echo, `${at}`)));
    await flush();
    expect(calls.filter(({ state }) => state !== "pending")).toEqual([]);
    const error = await getRejection(client.call(Echo, "one more"));
    expect(getDetails(error)).toEqual({
      ...COMMON,
      reason: "QUEUE_FULL",
      sent: "no",
      phase: "ready",
    });
    broker.session.respond();
    await flush();
    const taken = track(client.call(Echo, "fits"));
    await flush();
    expect(taken.state).toBe("pending");
    expect((await getFailure(client.call(Echo, "does not fit")))["reason"]).toBe("QUEUE_FULL");
    await client.close();
    await flush();
    expect(calls.filter(({ state }) => state === "pending")).toEqual([]);
    expectNothingLeft(world);
  });

  it("holds at most 64 MiB", async () => {
    const world = await connected({ maxInFlightRequestsPerConnection: 1 });
    const { client, broker } = world;
    const Bytes = { ...Echo, encodeRequest: (length: string) => new Uint8Array(Number(length)) };
    const half = String(32 << 20);
    const call = (length: string) => track(client.call(Bytes, length));
    const calls = [call("1"), call(half), call(half)]; // the first is in flight
    const tooMuch = call("1");
    const nothing = call("0");
    await flush();
    expect(calls.map(({ state }) => state)).toEqual(["pending", "pending", "pending"]);
    expect([tooMuch.state, nothing.state]).toEqual(["rejected", "pending"]);
    expect(getDetails(tooMuch.error)["reason"]).toBe("QUEUE_FULL");
    broker.session.respond();
    await flush();
    const fits = call(half);
    const tooMuchAgain = call("1");
    await flush();
    expect([fits.state, tooMuchAgain.state]).toEqual(["pending", "rejected"]);
    await client.close();
    expectNothingLeft(world);
  });

  it("frees the space of calls that are aborted or time out", async () => {
    const { client, clock } = await connected({ maxInFlightRequestsPerConnection: 1 });
    const Bytes = { ...Echo, encodeRequest: (length: string) => new Uint8Array(Number(length)) };
    const all = String(64 << 20);
    const controller = new AbortController();
    const call = (options = {}) => track(client.call(Bytes, all, options));
    track(client.call(Echo, "in flight"));
    const aborted = call({ signal: controller.signal });
    controller.abort();
    const late = call({ timeoutMs: 5 });
    await clock.advance(5);
    const third = call();
    await flush();
    expect([aborted, late, third].map(({ state }) => state)).toEqual([
      "rejected",
      "rejected",
      "pending",
    ]);
    await client.close();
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
    const world = await connected();
    const { client, broker } = world;
    broker.session.stall();
    const sent = track(client.send(Produce, message(0), options));
    const next = track(client.call(Echo, "next"));
    await flush();
    expect(sent.state).toBe("pending");
    broker.session.resume();
    await flush();
    expect(sent).toEqual({ state: "resolved", value: undefined });
    const [request] = broker.session.requests;
    expect(decodeRequestFrame(ProduceServer, request!.frame).body.acks).toBe(0);
    broker.session.send(new Uint8Array(0));
    await flush();
    broker.session.requests.shift();
    broker.session.respond();
    await flush();
    expect(next.value).toBe("next");
    await client.close();
    expectNothingLeft(world);
  });

  it("times out if the socket does not accept the bytes", async () => {
    const world = await connected();
    const { client, broker, clock } = world;
    broker.session.stall(); // The stream will not close either.
    const sent = track(client.send(Produce, message(0), { ...options, timeoutMs: 100 }));
    await clock.advance(100);
    expect(getDetails(sent.error)).toMatchObject({ reason: "CALL_TIMEOUT", sent: "maybe" });
    await expectCloseToTake(1000, world);
  });

  it("rejects requests that have a response, as call() rejects those that have none", async () => {
    const { client, broker } = await connected();
    const errors = [
      await getRejection(client.call(Produce, message(0), options)),
      await getRejection(client.send(Produce, message(-1), options)),
      await getRejection(client.send(Produce, message(1), options)),
      await getRejection(client.send(Echo, "x")),
    ] as Error[];
    expect(errors.map(String)).toEqual([
      "TypeError: Cannot call Produce with acks=0: the broker sends no response. Use send() instead.",
      ...["Produce", "Produce", "Echo"].map((name) =>
        `TypeError: Cannot send ${name}: send() is only for Produce with acks=0. Use call() instead.`
      ),
    ]);
    expect(broker.session.requests).toEqual([]);
    await client.close();
  });
});
