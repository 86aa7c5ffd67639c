import { describe, expect, it } from "vitest";
import type { ClientEvent } from "kafka-wire";
import { captureWarnings } from "../../support/warnings.ts";
import {
  ClusterWorld,
  connected,
  createNetwork,
  Echo,
  end,
  expectNothingLeft,
  track,
} from "./kit.ts";

function summarize(events: readonly ClientEvent[]): string[] {
  return events.map(({ level, type }) => `${level} ${type}`);
}

function refuseAll(world: ClusterWorld): () => void {
  const repairs = world.brokers.map((it) => it.injectFault({ kind: "refuse", times: Infinity }));
  return () => repairs.forEach((repair) => repair());
}

describe("onEvent", () => {
  it("receives the events of connecting, throttling and a lost connection", async () => {
    const events: ClientEvent[] = [];
    const world = await connected({ onEvent: (event) => events.push(event) });
    const { client, clock, network } = world;
    network.held.clear();
    const api = { ...Echo, throttlesFrom: 0, decodeResponse: () => ({ throttleTimeMs: 7 }) };
    await clock.run(client.call(api, "a"));
    await clock.advance(10);
    network.held.add(Echo.name);
    track(client.call(Echo, "b"));
    await clock.advance(1);
    network.listOpenSockets()[0]!.cut("ECONNRESET");
    await clock.advance(1);
    await end(world);
    expect(summarize(events)).toEqual(["debug connected", "info throttled", "info disconnected"]);
    expect(events[1]!.message).toContain("for 7 ms");
    expect(events[2]!.message).toMatch(/b1.internal:9092.*reset the connection/);
  });

  it("can call the client, and close it", async () => {
    const network = createNetwork();
    network.held.clear();
    const results: unknown[] = [];
    const world = await connected({
      async onEvent({ type }) {
        if (type !== "throttled") return;
        results.push(await world.client.call(Echo, "inner"), await world.client.close());
      },
    }, network);
    const api = { ...Echo, throttlesFrom: 0, decodeResponse: () => ({ throttleTimeMs: 1 }) };
    await world.clock.run(world.client.call(api, "outer"));
    await world.clock.advance(100);
    expect(results).toEqual(["inner", undefined]);
    expectNothingLeft(world);
  });

  it("is reported once a minute if it throws or rejects, and does not affect the client", async () => {
    const fail = () => {
      throw new Error("mistake");
    };
    for (const onEvent of [fail, () => Promise.resolve().then(fail)]) {
      const world = new ClusterWorld();
      world.clock.schedule(5_000, refuseAll(world));
      const warnings = await captureWarnings(() => world.begin({ onEvent, retryConnect: true }));
      expect(warnings).toEqual(["kafka-wire: The onEvent listener has failed: mistake"]);
      await world.end();
    }
  });

  it("shows why retryConnect has not succeeded, and when it has", async () => {
    const events: ClientEvent[] = [];
    const world = new ClusterWorld();
    world.clock.schedule(100_000, refuseAll(world));
    await world.begin({ onEvent: (event) => events.push(event), retryConnect: true });
    expect(events[0]).toMatchObject({ type: "disconnected", reason: "CONNECT_REFUSED" });
    const others = events.filter(({ type }) => !type.endsWith("connected"));
    expect(summarize(others)).toEqual(["warn stalled", "warn stalled", "info recovered"]);
    expect(others[0]!.message).toMatch(/^Cannot connect .* 10 s.*b1:9091.*Check that the broker/);
    await world.end();
  });
});

describe("a client without onEvent", () => {
  const options = { onEvent: undefined as never, retryConnect: true };

  it("prints nothing for a short outage, and a warning a minute for a long one", async () => {
    for (const [outageMs, count] of [[8_000, 0], [150_000, 3]] as const) {
      const world = new ClusterWorld();
      world.clock.schedule(outageMs, refuseAll(world));
      expect(await captureWarnings(() => world.begin(options))).toHaveLength(count);
      await world.end();
    }
  });

  it("stops warning when the signal aborts", async () => {
    const world = new ClusterWorld();
    const controller = new AbortController();
    refuseAll(world);
    world.clock.schedule(65_000, () => controller.abort());
    const warnings = await captureWarnings(async () => {
      const connecting = world.connecting({ ...options, signal: controller.signal });
      expect(await world.failure(connecting)).toMatchObject({ reason: "ABORTED" });
    });
    expect(warnings).toHaveLength(1);
    expectNothingLeft(world);
  });
});
