// Tests the hook of startProxy.

import process from "node:process";
import { setImmediate } from "node:timers/promises";
import { describe, expect, it, onTestFinished } from "vitest";
import { Metadata, Produce } from "../../codec/protocol/catalog/mod.ts";
import { decodeResponseFrame, encodeRequestFrame } from "../../codec/protocol/frame/mod.ts";
import type { ProxyExchange, StartProxyOptions } from "../../codec/proxy/mod.ts";
import { exchange, request, response, startScriptedProxy } from "./scripted_proxy.ts";

type Hook = NonNullable<StartProxyOptions["intercept"]>;

/** Returns a hook that applies `hook` only to the nth message in one direction. */
function atNth(n: number, direction: "request" | "response", hook: Hook): Hook {
  let count = 0;
  return (exchange) =>
    exchange.direction === direction && ++count === n ? hook(exchange) : undefined;
}

describe("the intercept hook", () => {
  it("receives each request, and each response with its request and the real addresses", async () => {
    const seen: ProxyExchange[] = [];
    const { connect, listener } = await startScriptedProxy({
      intercept: (it) => void seen.push(it),
    });
    const brokers = [{ nodeId: 7, ...listener.endpoint }];
    const [, frame] = await exchange(await connect(), request(1), response(1, { brokers }));
    const { port } = decodeResponseFrame(Metadata, frame!, 12).body.brokers[0]!;
    await exchange(await connect(port), request(1), response(1));

    const common = { api: "Metadata", version: 12, clientId: null, request: { topics: null } };
    expect(seen).toMatchObject([
      { ...common, direction: "request", connection: 1, nodeId: null, response: undefined },
      { ...common, direction: "response", connection: 1, nodeId: null, response: { brokers } },
      { direction: "request", connection: 2, nodeId: 7 },
      { direction: "response", connection: 2, nodeId: 7 },
    ]);
    expect([seen[0]!.is(Metadata), seen[0]!.is(Produce)]).toEqual([true, false]);
  });

  it("replaces a message that it modifies or assigns", async () => {
    const { connect } = await startScriptedProxy({
      intercept(exchange) {
        if (!exchange.is(Metadata)) return;
        if (exchange.response) exchange.response = { ...exchange.response, clusterId: "new" };
        else exchange.request.topics = [];
      },
    });
    expect(await exchange(await connect(), request(1), response(1))).toEqual([
      encodeRequestFrame(Metadata, { correlationId: 1 }, { topics: [] }, 12),
      response(1, { clusterId: "new" }),
    ]);
  });

  it("responds in the broker's place, after the earlier responses and with replaced addresses", async () => {
    const canned = { brokers: [{ nodeId: 1, host: "b.internal", port: 9092 }], topics: [] };
    const intercept = atNth(2, "request", (exchange) => void (exchange.response = canned));
    const [client, broker] = await (await startScriptedProxy({ intercept })).connect();
    client.send(request(1), request(2), request(3));
    for (const id of [1, 3]) {
      expect(await broker.readFrame()).toEqual(request(id));
      broker.send(response(id));
    }
    expect(await client.readFrame()).toEqual(response(1));
    expect(decodeResponseFrame(Metadata, (await client.readFrame())!, 12))
      .toMatchObject({ header: { correlationId: 2 }, body: { brokers: [{ host: "127.0.0.1" }] } });
    expect(await client.readFrame()).toEqual(response(3));
    expect(canned.brokers[0]?.host).toBe("b.internal");
  });

  it("drops one request or one response", async () => {
    const hooks = [atNth(1, "request", () => "drop"), atNth(1, "response", () => "drop")];
    const [client, broker] =
      await (await startScriptedProxy({ intercept: (it) => hooks[0]!(it) ?? hooks[1]!(it) }))
        .connect();
    client.send(request(1), request(2), request(3));
    expect([await broker.readFrame(), await broker.readFrame()]).toEqual([request(2), request(3)]);
    broker.send(response(2), response(3));
    expect(await client.readFrame()).toEqual(response(3));
  });

  it("delays a message and those behind it, but not other connections", async () => {
    let release = () => {};
    const intercept = atNth(1, "request", () => new Promise<void>((resolve) => release = resolve));
    const { connect } = await startScriptedProxy({ intercept });
    const [client, broker] = await connect();
    client.socket.end(Buffer.concat([request(1), request(2)]));
    expect((await exchange(await connect(), request(9), response(9)))[1]).toEqual(response(9));
    expect(broker.socket.bytesRead).toBe(0);
    release();
    expect([await broker.readFrame(), await broker.readFrame()]).toEqual([request(1), request(2)]);
  });

  for (const direction of ["request", "response"] as const) {
    it(`closes both sides at a ${direction}, and then receives no more of their messages`, async () => {
      let count = 0;
      const { connect, errors } = await startScriptedProxy({
        intercept: (exchange) => exchange.direction === direction && ++count ? "close" : undefined,
      });
      const [client, broker] = await connect();
      client.send(request(1), request(2));
      if (direction === "response") {
        await broker.readFrame().then(() => broker.readFrame());
        broker.send(response(1), response(2));
      }
      expect([await client.readFrame(), await broker.readFrame()]).toEqual([undefined, undefined]);
      expect([count, errors]).toEqual([1, []]);
    });
  }

  it("receives the messages that arrived before a reset, however long it delays them", async () => {
    let release = () => {};
    const held = new Promise<void>((resolve) => release = resolve);
    const [client, broker] =
      await (await startScriptedProxy({ intercept: (it) => it.response && held }))
        .connect();
    const ids = [1, 2, 3];
    client.send(...ids.map(request));
    for (const _ of ids) await broker.readFrame();
    for (const id of [...ids, undefined]) {
      if (id) broker.send(response(id));
      else broker.socket.resetAndDestroy();
      for (let turn = 0; turn < 100; turn++) await setImmediate();
    }
    release();
    for (const id of ids) expect(await client.readFrame()).toEqual(response(id));
  });

  it("does not keep the process alive after close() if it never settles", async () => {
    const countTimers = () =>
      process.getActiveResourcesInfo().filter((it) => it === "Timeout").length;
    const before = countTimers();
    const { proxy, connect } = await startScriptedProxy({
      intercept: (it) => it.response && new Promise(() => {}),
    });
    const [client, broker] = await connect();
    client.socket.end(request(1));
    await broker.readFrame();
    broker.send(response(1));
    await broker.waitForEnd();
    await proxy.close();
    expect(countTimers()).toBeLessThanOrEqual(before);
  });

  it("has its error passed to close() if onError throws it", async () => {
    const error = new Error("oops");
    const onError = (error: unknown) => {
      throw error;
    };
    const { proxy, connect } = await startScriptedProxy({
      intercept: () => Promise.reject(error),
      onError,
    });
    const [client] = await connect();
    client.send(request(1));
    await client.waitForEnd();
    await expect(proxy.close()).rejects.toBe(error);
  });

  const MISTAKES: [what: string, hook: Hook, message: string][] = [
    ["throws", () => Promise.reject(new Error("oops")), "oops"],
    ["returns a message", () => ({ topics: [] }) as never, "assign it to exchange.request"],
    ["returns an unknown action", () => "reset" as never, '"drop", "close" or nothing'],
    ["assigns an invalid message", (it) => void (it.request = { topics: 1 }), "MetadataRequest"],
  ];
  for (const [what, hook, message] of MISTAKES) {
    it(`ends only its own connection if it ${what}`, async () => {
      const { connect, errors } = await startScriptedProxy({
        intercept: atNth(1, "request", hook),
      });
      const [healthy, [client, broker]] = [await connect(), await connect()];
      client.send(request(1));
      expect([await client.readFrame(), await broker.readFrame()]).toEqual([undefined, undefined]);
      expect(errors).toEqual([expect.stringContaining(message)]);
      expect((await exchange(healthy, request(1), response(1)))[1]).toEqual(response(1));
    });
  }

  it("makes close() reject if it throws and there is no onError, even after its connection has ended", async () => {
    const printed: unknown[] = [];
    const { error: printError } = console;
    console.error = (...values) => printed.push(...values);
    onTestFinished(() => void (console.error = printError));
    let fail: ((error: Error) => void) | undefined;
    const intercept = () => new Promise<void>((_, reject) => fail = reject);
    const { proxy, connect } = await startScriptedProxy({ intercept, onError: undefined as never });
    const [client, broker] = await connect();
    client.send(request(1));
    while (!fail) await setImmediate();
    broker.socket.end();
    await client.waitForEnd();
    const error = new Error("oops");
    await setImmediate(fail(error));
    await expect(proxy.close()).rejects.toBe(error);
    expect(printed).toEqual(["kafka-wire proxy:", error]);
  });
});
