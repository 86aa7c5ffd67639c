import { describe, expect, it } from "vitest";
import type { ClientEvent } from "kafka-wire";
import { MetadataServer } from "kafka-wire/messages/metadata";
import { Deployment, ONE_BROKER, P0, scenario } from "../../support/kit.ts";
import { track } from "../../support/promises.ts";
import { captureWarnings } from "../../support/warnings.ts";
import { LOADING } from "../consumer/fixtures.ts";
import { ClusterWorld, connected, createNetwork, Echo, end, expectNothingLeft } from "./worlds.ts";

function summarize(events: readonly ClientEvent[]): string[] {
  return events.map(({ level, type }) => `${level} ${type}`);
}

function refuseAll(world: ClusterWorld): () => void {
  const repairs = world.brokers.map((it) => it.injectFault({ kind: "refuse", times: Infinity }));
  return () => repairs.forEach((repair) => repair());
}

describe("the JSON of an event", () => {
  scenario("has its offsets as strings, and not the error of a handler", async (t) => {
    t.append(1);
    const events: ClientEvent[] = [];
    const reader = await t.connect({ onEvent: (event) => events.push(event) });
    const thrown = Object.assign(new Error("failed"), { token: "secret", itself: {} });
    thrown.itself = thrown;
    await reader.consumer.forEach(() => Promise.reject(thrown)).catch(() => {});
    await t.sleep(1);
    const event = events.find(({ type }) => type === "handlerFailed")!;
    const fields = { type: "handlerFailed", level: "warn", message: event.message, ...P0 };
    expect(event).toStrictEqual({ ...fields, offset: 0n, cause: thrown });
    expect(JSON.parse(JSON.stringify(event))).toEqual({ ...fields, offset: "0" });
    Object.assign(event, { itself: event });
    expect(JSON.parse(JSON.stringify(event))).toMatchObject({ itself: "[no JSON]", offset: "0" });
  });
});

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

describe("a failure that repeats", () => {
  const count = (events: readonly ClientEvent[]) =>
    events.reduce((sum, { repeats = 1 }) => sum + repeats, 0);

  /** Returns the events of a consumer whose brokers are down for a while. */
  async function runOutage(outageMs: number, repeats: "all" | "limited"): Promise<ClientEvent[]> {
    let events: ClientEvent[] = [];
    await new Deployment(ONE_BROKER).run(async (t) => {
      const onEvent = (event: ClientEvent) => events.push(event);
      const reader = await t.start({ groupId: "g", ...repeats === "limited" && { onEvent } });
      if (repeats === "all") events = t.events.get(reader.consumer)!;
      await t.untilEqual(() => reader.owned.length, 2);
      const repairs = t.cluster.brokers.map((it) =>
        it.injectFault({ kind: "refuse", times: Infinity })
      );
      for (const socket of reader.network.listOpenSockets()) socket.cut("ECONNRESET");
      await t.sleep(outageMs);
      for (const repair of repairs) repair();
      t.append(1);
      await t.untilEqual(() => reader.records.length, 1);
      await t.sleep(1_000);
    });
    return events;
  }

  it("is reported once a minute with its count, and every change of state at once", async () => {
    const all = await runOutage(65_000, "all");
    const limited = await runOutage(65_000, "limited");
    expect(limited.length).toBeLessThan(all.length / 2);
    expect(count(limited)).toBe(all.length);
    const isRefusal = (it: ClientEvent) => "reason" in it && it.reason === "CONNECT_REFUSED";
    const listChanges = (events: ClientEvent[]) =>
      events.filter((it) => !isRefusal(it) && !["retrying", "commitFailed"].includes(it.type));
    expect(listChanges(limited)).toEqual(listChanges(all));
    const summary = limited.find(({ repeats = 0 }) => repeats > 1)!;
    expect(summary.message).toContain(`(Repeated ${summary.repeats} times.)`);
    expect(JSON.parse(JSON.stringify(summary)))
      .toMatchObject({ message: summary.message, repeats: summary.repeats });
  });

  it("is not reported after the connection that has ended it", async () => {
    const events: ClientEvent[] = [];
    const world = new ClusterWorld();
    world.clock.schedule(20_000, refuseAll(world));
    await world.begin({ onEvent: (event) => events.push(event), retryConnect: true });
    await world.clock.advance(120_000);
    await world.end();
    const index = events.findIndex(({ type }) => type === "connected");
    expect(events[index - 1]!.repeats).toBeGreaterThan(1);
    // The other two servers have not been reached, so their counts come with the recovery.
    expect(summarize(events.slice(index + 1)))
      .toEqual(["info disconnected", "info disconnected", "info recovered"]);
  });

  it("stays limited while connections to another address succeed", () =>
    new Deployment(ONE_BROKER).run(async (t) => {
      t.edit(MetadataServer, { brokers: [{ nodeId: 1, host: "broker-1", port: 19999 }] });
      const events: ClientEvent[] = [];
      await t.connectProducer({ maxBlockMs: 55_000, onEvent: (it) => events.push(it) }).catch(
        () => {},
      );
      const failures = events.filter(({ type }) => type === "disconnected");
      expect(failures.length).toBe(2);
      expect(count(failures)).toBeGreaterThan(20);
    }));

  it("is not reported after a recovery that needs no new connection", () =>
    new Deployment(ONE_BROKER).run(async (t) => {
      const heal = t.fail("OffsetFetch", LOADING, { times: Infinity });
      const events: ClientEvent[] = [];
      await t.start({ groupId: "g", onEvent: (event) => events.push(event) });
      await t.until(() => events.some(({ type }) => type === "stalled"));
      heal();
      await t.sleep(60_000);
      expect(summarize(events.slice(-2))).toEqual(["debug retrying", "info recovered"]);
      expect(events.at(-2)!.repeats).toBeGreaterThan(1);
    }));

  it("has its count reported on close, which leaves no timer", async () => {
    const events: ClientEvent[] = [];
    const world = new ClusterWorld();
    refuseAll(world);
    const controller = new AbortController();
    world.clock.schedule(9_000, () => controller.abort());
    const onEvent = (event: ClientEvent) => events.push(event);
    await world.failure(
      world.connecting({ onEvent, retryConnect: true, signal: controller.signal }),
    );
    expect(count(events)).toBeGreaterThan(events.length);
    expectNothingLeft(world);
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
