import { describe, expect, it } from "vitest";
import type { Clock } from "kafka-wire";
import { systemClock } from "../../../codec/client/driver/clock.ts";
import { track } from "../../support/promises.ts";
import { connected, createNetwork, Echo, end, getFailure } from "./worlds.ts";

describe("the timer of a BrokerClient", () => {
  it("is the only one", async () => {
    const world = await connected();
    for (let i = 1; i < 50; i++) track(world.client.call(Echo, "a", { timeoutMs: i * 97 }));
    expect(world.clock.pending).toBe(1);
    await end(world);
  });

  it("may fire early, twice and after it was cancelled", async () => {
    const network = createNetwork();
    const clock: Clock = {
      nowMs: () => network.clock.nowMs(),
      schedule(delayMs, wake) {
        for (const ms of [delayMs, Math.ceil(delayMs / 2)]) network.clock.schedule(ms, wake);
        return () => {};
      },
    };
    const { client } = await connected({ clock }, network);
    const call = client.call(Echo, "a", { timeoutMs: 100 });
    expect(await getFailure(network.clock.run(call, 110))).toMatchObject({
      reason: "CALL_TIMEOUT",
    });
    expect(clock.nowMs()).toBeGreaterThanOrEqual(100);
    await network.clock.run(client.close());
  });

  it("does not expire early if the clock goes backwards", async () => {
    const world = await connected();
    const { client, clock, network } = world;
    const call = client.call(Echo, "a", { timeoutMs: 1000 });
    network.skewMs = -400;
    expect(await getFailure(clock.run(call, 1500))).toMatchObject({ reason: "CALL_TIMEOUT" });
    expect(network.clientClock.nowMs()).toBeGreaterThanOrEqual(1000);
    await end(world);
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
