import { describe, expect, it } from "vitest";
import type { Dial } from "../../../codec/client/dialers/dialer.ts";
import { EncodeError } from "../../../codec/protocol/wire/mod.ts";
import {
  ADVERTISED,
  connected,
  Echo,
  expectNothingLeft,
  flush,
  getDetails,
  getRejection,
  never,
  platformError,
  SUPPORTED_VERSIONS,
  TestBroker,
  track,
} from "./kit.ts";

type Decision = { readonly type: "keep" } | { readonly type: "to"; readonly host: string };
const COMMON = { advertised: ADVERTISED, dialled: ADVERTISED };

/** A network that a test can make fail or hang. */
class Network {
  errorCode: string | null = null;
  hangs = false;
  readonly dial: Dial;

  constructor(broker: TestBroker) {
    this.dial = (target, signal) => {
      if (!this.errorCode && !this.hangs) return broker.dial(target, signal);
      broker.targets.push(target);
      broker.signals.push(signal);
      return this.errorCode ? Promise.reject(platformError(this.errorCode)) : never();
    };
  }
}

describe("a BrokerClient that loses its connection", () => {
  for (
    const [end, reason, code] of [
      ["disconnect", "PEER_CLOSED", undefined],
      ["fail", "PEER_RESET", "ECONNRESET"],
    ] as const
  ) {
    it(`fails requests in flight with ${reason} and sends the queued ones once`, async () => {
      const world = await connected();
      const { client, broker, clock } = world;
      const calls = Array.from({ length: 8 }, (_, at) => track(client.call(Echo, `${at}`)));
      await flush();
      const [first] = broker.sessions;
      expect(first!.texts).toEqual(["0", "1", "2", "3", "4"]);
      first!.respond();
      await flush();
      expect(first!.texts.at(-1)).toBe("5");
      first![end]("ECONNRESET");
      await flush();
      expect(calls.map(({ state }) => state)).toEqual([
        "resolved",
        ...Array(5).fill("rejected"),
        "pending",
        "pending",
      ]);
      expect(calls.slice(1, 6).map(({ error }) => getDetails(error))).toEqual(
        Array(5).fill({
          ...COMMON,
          reason,
          sent: "maybe",
          phase: "ready",
          ...(code && { code }),
        }),
      );
      expect(broker.sessions.length).toBe(1); // Still in the backoff.
      await clock.advance(50);
      expect(broker.sessions.length).toBe(2);
      expect(broker.session.texts).toEqual(["6", "7"]);
      broker.session.respond();
      broker.session.respond();
      await flush();
      expect(calls.slice(6).map(({ value }) => value)).toEqual(["6", "7"]);
      await client.close();
      expectNothingLeft(world);
    });
  }

  it("delivers the responses that arrived before the disconnect", async () => {
    const { client, broker } = await connected();
    const calls = ["a", "b"].map((text) => track(client.call(Echo, text)));
    await flush();
    broker.session.respond();
    broker.session.disconnect();
    await flush();
    expect(calls.map(({ state }) => state)).toEqual(["resolved", "rejected"]);
    await client.close();
  });

  it("reconnects only when a call needs it", async () => {
    const world = await connected();
    const { client, broker, clock } = world;
    broker.session.disconnect();
    await clock.advance(3_600_000);
    expect(broker.sessions.length).toBe(1);
    expect(clock.timers).toBe(0);
    const call = track(client.call(Echo, "now"));
    await flush();
    expect(broker.sessions.length).toBe(2);
    broker.session.respond();
    await flush();
    expect(call.value).toBe("now");
    await client.close();
    expectNothingLeft(world);
  });

  it("reconnects for the next call after an idle close", async () => {
    const world = await connected({ connectionsMaxIdleMs: 1000 });
    const { client, broker, clock } = world;
    await clock.advance(1000);
    expect(broker.session.freed).toBe(1);
    expect(clock.timers).toBe(0);
    const call = track(client.call(Echo, "again"));
    await flush();
    broker.session.respond();
    await flush();
    expect(call.value).toBe("again");
    await client.close();
    expectNothingLeft(world);
  });
});

describe("calls that wait for a BrokerClient to reconnect", () => {
  it("are sent in order, before later calls", async () => {
    const world = await connected();
    const { client, broker, clock } = world;
    broker.session.disconnect();
    await flush();
    for (const text of ["a", "b"]) void client.call(Echo, text).catch(() => {});
    await clock.advance(49);
    broker.onRequest = ({ text }) => {
      if (text === "a") void client.call(Echo, "d").catch(() => {});
    };
    void client.call(Echo, "c").catch(() => {});
    await clock.advance(1);
    for (const session of broker.sessions.slice(1)) {
      for (let i = 0; i < 4; i++, await flush()) session.respond();
      expect(session.texts).toEqual(["a", "b", "c", "d"]);
    }
    await client.close();
    expectNothingLeft(world);
  });

  it("keep waiting after retriable failures, each until its own timeout", async () => {
    const broker = new TestBroker();
    const network = new Network(broker);
    const world = await connected({}, broker, network.dial);
    const { client, clock } = world;
    network.errorCode = "ECONNREFUSED";
    broker.session.disconnect();
    await flush();
    const short = track(client.call(Echo, "short", { timeoutMs: 500 }));
    const long = track(client.call(Echo, "long"));
    await clock.advance(499);
    expect([short.state, long.state]).toEqual(["pending", "pending"]);
    await clock.advance(1);
    expect(getDetails(short.error)).toEqual({
      ...COMMON,
      reason: "CALL_TIMEOUT",
      sent: "no",
      phase: "tcp",
      code: "ECONNREFUSED",
      lastFailure: "CONNECT_REFUSED",
    });
    expect(long.state).toBe("pending");
    network.errorCode = null;
    await clock.advance(1000);
    broker.session.respond();
    await flush();
    expect(broker.session.texts).toEqual(["long"]);
    expect(long.value).toBe("long");
    await client.close();
    expectNothingLeft(world);
  });

  it("stop the reconnect attempts once they have all timed out", async () => {
    const broker = new TestBroker();
    const network = new Network(broker);
    const world = await connected({}, broker, network.dial);
    const { client, clock } = world;
    network.hangs = true;
    broker.session.disconnect();
    await flush();
    const call = track(client.call(Echo, "x", { timeoutMs: 1000 }));
    await clock.advance(1000);
    expect(getDetails(call.error)).toEqual({
      ...COMMON,
      reason: "CALL_TIMEOUT",
      sent: "no",
      phase: "tcp",
      lastFailure: "PEER_IDLE_CLOSE",
    });
    await clock.advance(3_600_000);
    expect(broker.targets.length).toBe(2); // No attempt follows the one in progress.
    expect(clock.timers).toBe(0);
    await client.close();
    expectNothingLeft(world);
  });

  it("do not report a failure from before the reconnect", async () => {
    const world = await connected({ maxInFlightRequestsPerConnection: 1 });
    const { client, broker, clock } = world;
    broker.session.fail("ECONNRESET");
    await flush();
    const first = track(client.call(Echo, "a"));
    const second = track(client.call(Echo, "b", { timeoutMs: 100 }));
    await clock.advance(50);
    expect(broker.session.texts).toEqual(["a"]);
    await clock.advance(50);
    expect(first.state).toBe("pending");
    expect(getDetails(second.error)).toEqual({
      ...COMMON,
      reason: "CALL_TIMEOUT",
      sent: "no",
      phase: "ready",
    });
    await client.close();
    expectNothingLeft(world);
  });

  it("are not sent if they are aborted", async () => {
    const world = await connected();
    const { client, broker, clock } = world;
    broker.session.disconnect();
    await flush();
    const controller = new AbortController();
    const call = track(client.call(Echo, "x", { signal: controller.signal }));
    await clock.advance(10);
    controller.abort();
    await flush();
    const { reason, sent } = getDetails(call.error);
    expect({ reason, sent }).toEqual({ reason: "ABORTED", sent: "no" });
    await clock.advance(3_600_000);
    expect(broker.sessions.length).toBe(1);
    await client.close();
    expectNothingLeft(world);
  });

  it("are encoded again if the broker now supports other versions", async () => {
    const world = await connected();
    const { client, broker, clock } = world;
    broker.session.disconnect();
    await flush();
    const calls = [
      client.call(Echo, "any"),
      client.call(Echo, "four", { version: 4 }),
      client.call(Echo, "one", { version: 1 }),
    ].map(track);
    broker.versions = { ...SUPPORTED_VERSIONS, 3: { min: 0, max: 2 } };
    await clock.advance(50);
    const { requests } = broker.session;
    expect(requests.map(({ text, apiVersion }) => ({ text, apiVersion }))).toEqual([
      { text: "any", apiVersion: 2 },
      { text: "one", apiVersion: 1 },
    ]);
    expect(client.versions).toEqual(broker.versions);
    expect(calls[1]!.error).toBeInstanceOf(EncodeError);
    await client.close();
    expectNothingLeft(world);
  });

  it("keep their original encoding if the version is unchanged", async () => {
    const { client, broker, clock } = await connected();
    const Sum = {
      ...Echo,
      encodeRequest: (numbers: number[]) => new TextEncoder().encode(numbers.join("+")),
    };
    broker.session.disconnect();
    await flush();
    const message = [1, 2];
    client.call(Sum, message).catch(() => {});
    message.push(3);
    await clock.advance(50);
    expect(broker.session.texts).toEqual(["1+2"]);
    await client.close();
  });

  it("are never sent twice, however often the connection fails", async () => {
    const world = await connected({ maxInFlightRequestsPerConnection: 2 });
    const { client, broker, clock } = world;
    const calls = Array.from({ length: 40 }, (_, at) => track(client.call(Echo, `${at}`)));
    const ends = ["disconnect", "fail"] as const;
    await flush();
    for (let i = 0; i < 30; i++) {
      const { session } = broker;
      if (i % 3 > 0 && session.pendingRequests > 0) session.respond();
      await flush();
      session[ends[i % 2]!]("EPIPE");
      await clock.advance(50);
    }
    const sent = broker.sessions.flatMap(({ texts }) => texts);
    expect(sent.length).toBe(40);
    expect(new Set(sent).size).toBe(40);
    expect(calls.filter(({ state }) => state === "pending")).toEqual([]);
    const certainties = calls.map(({ error }) => error && getDetails(error)["sent"]);
    expect(certainties.filter((sent) => sent === "no")).toEqual([]);
    await client.close();
    expectNothingLeft(world);
  });
});

describe("a non-retriable failure while a BrokerClient reconnects", () => {
  it("fails the queued calls with that reason", async () => {
    const broker = new TestBroker();
    let decision: Decision = { type: "keep" };
    const decide = () => Promise.resolve(decision);
    const world = await connected({ redirector: "ask-driver", decide }, broker);
    const { client, clock } = world;
    broker.session.disconnect();
    await flush();
    decision = { type: "to", host: "" };
    const error = getRejection(client.call(Echo, "x"));
    await clock.advance(50);
    expect(getDetails(await error)).toEqual({
      sent: "no",
      reason: "REDIRECT_INVALID",
      phase: "redirect",
      code: "BAD_HOST",
      advertised: ADVERTISED,
    });
    await clock.advance(3_600_000);
    expect(broker.sessions.length).toBe(1);
    await client.close();
    expectNothingLeft(world);
  });
});
