import { describe, expect, it } from "vitest";
import type { BrokerOptions } from "../../../codec/client/promises/broker_client.ts";
import type { Clock } from "../../../codec/client/promises/clock.ts";
import { systemClock } from "../../../codec/client/promises/clock.ts";
import { connectBroker } from "../../../codec/client/promises/broker_client.ts";
import {
  collect,
  connected,
  Echo,
  expectNothingLeft,
  flush,
  getDetails,
  NO_JITTER,
  platformError,
  TestBroker,
  TestClock,
  track,
} from "./kit.ts";

const MAX_DELAY_MS = 2_147_483_647;
const ONE_IN_FLIGHT: Partial<BrokerOptions> = { maxInFlightRequestsPerConnection: 1 };

describe("the timer of a BrokerClient", () => {
  it("is the only one, and always has a valid delay", async () => {
    const broker = new TestBroker();
    let isDown = false;
    const world = await connected(
      { ...ONE_IN_FLIGHT, retryConnect: true, reconnectBackoffMaxMs: 1000 },
      broker,
      (target, signal) =>
        isDown ? Promise.reject(platformError("ECONNREFUSED")) : broker.dial(target, signal),
    );
    const { client, clock } = world;
    for (let round = 0; round < 5; round++) {
      for (let at = 0; at < 50; at++) {
        client.call(Echo, `${at}`, { timeoutMs: 1 + at * 97 }).catch(() => {});
      }
      await clock.advance(500);
      if (broker.session.pendingRequests > 0) broker.session.respond();
      await clock.advance(500);
      broker.session.fail("ECONNRESET");
      isDown = true;
      await clock.advance(2000);
      isDown = false;
      await clock.advance(2000);
    }
    expect(clock.maxTimers).toBe(1);
    const wrong = clock.delays.filter((delay) =>
      !(Number.isInteger(delay) && delay >= 1 && delay <= MAX_DELAY_MS)
    );
    expect(wrong).toEqual([]);
    expect(clock.delays.length).toBeGreaterThan(100);
    await client.close();
    expectNothingLeft(world);
  });

  it("may fire early or repeatedly without effect", async () => {
    const world = await connected(ONE_IN_FLIGHT);
    const { client, broker, clock } = world;
    const events = collect(client);
    const calls = ["a", "b"].map((text) => track(client.call(Echo, text)));
    for (let i = 0; i < 20; i++) await clock.fireAll();
    expect(events).toEqual([]);
    expect(clock.timers).toBe(1);
    expect(calls.map(({ state }) => state)).toEqual(["pending", "pending"]);
    broker.session.respond();
    await flush();
    broker.session.respond();
    await flush();
    expect(calls.map(({ value }) => value)).toEqual(["a", "b"]);
    await client.close();
    expectNothingLeft(world);
  });

  it("tolerates a clock that fires twice and cannot cancel", async () => {
    const clock = new TestClock();
    const twice: Clock = {
      nowMs: () => clock.nowMs(),
      schedule(delayMs, wake) {
        clock.schedule(delayMs, wake);
        clock.schedule(Math.ceil(delayMs / 2), wake);
        return () => {}; // This clock cannot cancel timers.
      },
    };
    const broker = new TestBroker();
    const client = await connectBroker({
      dialer: broker.dial,
      ...NO_JITTER,
      ...ONE_IN_FLIGHT,
      clock: twice,
    });
    const calls = ["a", "b"].map((text) => track(client.call(Echo, text, { timeoutMs: 1000 })));
    await clock.advance(999);
    expect(calls.map(({ state }) => state)).toEqual(["pending", "pending"]);
    await clock.advance(1);
    expect(calls.map(({ error }) => getDetails(error)["reason"])).toEqual([
      "CALL_TIMEOUT",
      "CALL_TIMEOUT",
    ]);
    const closing = track(client.close());
    await clock.advance(5000);
    expect(closing.state).toBe("resolved");
  });

  it("neither expires early nor spins if the clock goes backwards", async () => {
    const world = await connected(ONE_IN_FLIGHT);
    const { client, clock } = world;
    const events = collect(client);
    const call = track(client.call(Echo, "a", { timeoutMs: 1000 }));
    const waiting = track(client.call(Echo, "b", { timeoutMs: 1000 }));
    await clock.advance(500);
    clock.jump(-400);
    await clock.fireAll();
    await clock.advance(899);
    expect([call.state, waiting.state]).toEqual(["pending", "pending"]);
    expect(clock.wakes).toBeLessThan(5);
    await clock.advance(1);
    expect(getDetails(call.error)["reason"]).toBe("CALL_TIMEOUT");
    expect(getDetails(waiting.error)["reason"]).toBe("CALL_TIMEOUT");
    expect(events.filter(({ type }) => type === "stalled")).toEqual([]);
    expect(clock.wakes).toBeLessThan(20);
    await client.close();
    expectNothingLeft(world);
  });
});

describe("a BrokerClient after the process was paused", () => {
  it("accepts responses that arrive within the grace period", async () => {
    const world = await connected({ maxInFlightRequestsPerConnection: 2 });
    const { client, broker, clock } = world;
    const events = collect(client);
    const calls = ["a", "b", "c"].map((text) => track(client.call(Echo, text)));
    await flush();
    expect(broker.session.texts).toEqual(["a", "b"]);
    clock.jump(3_600_000);
    await clock.fireAll();
    expect(events.map(({ type }) => type)).toEqual(["stalled"]);
    expect(calls.map(({ state }) => state)).toEqual(["pending", "pending", "pending"]);
    await clock.advance(49);
    broker.session.respond();
    broker.session.respond();
    await flush();
    broker.session.respond();
    await flush();
    expect(calls.map(({ value }) => value)).toEqual(["a", "b", "c"]);
    expect(broker.sessions.length).toBe(1);
    await client.close();
    expectNothingLeft(world);
  });

  it("grants the grace period even if only the call's own timeout has passed", async () => {
    const { client, broker, clock } = await connected();
    const call = client.call(Echo, "a", { timeoutMs: 1000 });
    await flush();
    clock.jump(5000);
    await clock.fireAll();
    broker.session.respond();
    expect(await call).toBe("a");
    await client.close();
  });

  it("times out when the grace period ends", async () => {
    const world = await connected(ONE_IN_FLIGHT);
    const { client, clock } = world;
    const calls = ["a", "b"].map((text) => track(client.call(Echo, text)));
    await flush();
    clock.jump(3_600_000);
    await clock.fireAll();
    await clock.advance(49);
    expect(calls.map(({ state }) => state)).toEqual(["pending", "pending"]);
    await clock.advance(1);
    expect(calls.map(({ error }) => getDetails(error)["reason"])).toEqual([
      "CALL_TIMEOUT",
      "CALL_TIMEOUT",
    ]);
    expect(clock.wakes).toBeLessThan(5);
    await client.close();
    expectNothingLeft(world);
  });
});

describe("systemClock", () => {
  it("fires a timer once and not early, unless it is cancelled", async () => {
    const beginMs = systemClock.nowMs();
    let wakes = 0;
    systemClock.schedule(20, () => wakes++);
    systemClock.schedule(10, () => wakes += 100)();
    await new Promise<void>((resolve) => void systemClock.schedule(40, resolve));
    expect(wakes).toBe(1);
    const tookMs = systemClock.nowMs() - beginMs;
    expect(tookMs).toBeGreaterThanOrEqual(39); // timers may be early by less than a millisecond
    expect(tookMs).toBeLessThan(4000);
  });
});
