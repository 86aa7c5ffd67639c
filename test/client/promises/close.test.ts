import { describe, expect, it } from "vitest";
import type { Dial, Duplex } from "../../../codec/client/dialers/dialer.ts";
import {
  ADVERTISED,
  collect,
  connected,
  connecting,
  Echo,
  expectCloseToTake,
  expectNothingLeft,
  flush,
  getDetails,
  getFailure,
  never,
  Pipe,
  SKIP_NEGOTIATION,
  TestBroker,
  threeStepDialer,
  track,
  type World,
} from "./kit.ts";

const COMMON = { advertised: ADVERTISED, dialled: ADVERTISED };
const CLOSED = {
  ...COMMON,
  reason: "CLOSED",
  sent: "no",
};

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
    await flush();
    await client.close();
    const local = {
      ...COMMON,
      reason: "LOCAL_CLOSE",
      sent: "maybe",
      phase: "ready",
    };
    expect(calls.map(({ error }) => getDetails(error))).toEqual([local, local, CLOSED, CLOSED]);
    expect(settled).toEqual(["a", "b", "c", "d"]);
    expectNothingLeft(world);
  });

  it("closes the connection once, however often it is called", async () => {
    const world = await connected();
    const { client } = world;
    const events = collect(client);
    const closings = [client.close(), client.close(), client.close({ drainTimeoutMs: 1000 })];
    await Promise.all(closings);
    await client.close();
    await flush();
    expect(events.map(({ type }) => type)).toEqual(["stateChanged", "closed"]);
    expectNothingLeft(world);
  });

  it("makes later calls fail with CLOSED instead of an earlier connection failure", async () => {
    const { client, broker, clock } = await connected();
    broker.session.fail("ECONNRESET");
    await clock.advance(50);
    await client.close();
    expect(await getFailure(client.call(Echo, "x"))).toEqual(CLOSED);
  });

  it("releases everything in every state of the connection", async () => {
    const steps: Record<string, (world: World, overrides: Overrides) => Promise<unknown> | void> = {
      idle: ({ clock }) => clock.advance(3_600_000),
      backoff: ({ client }) => void client.call(Echo, "x").catch(() => {}),
      redirecting: async ({ client, clock }, overrides) => {
        overrides.decide = never;
        client.call(Echo, "x").catch(() => {});
        await clock.advance(50);
      },
      resolving: async ({ client, clock }, overrides) => {
        overrides.resolve = never;
        client.call(Echo, "x").catch(() => {});
        await clock.advance(50);
      },
      tcp: async ({ client, clock }, overrides) => {
        overrides.open = never;
        client.call(Echo, "x").catch(() => {});
        await clock.advance(50);
      },
      tls: async ({ client, clock }, overrides) => {
        overrides.secure = never;
        client.call(Echo, "x").catch(() => {});
        await clock.advance(50);
      },
      negotiating: async ({ client, clock, broker }) => {
        broker.respondsToApiVersions = false;
        client.call(Echo, "x").catch(() => {});
        await clock.advance(50);
      },
      ready: async ({ client, clock }) => {
        client.call(Echo, "x").catch(() => {});
        await clock.advance(50);
      },
    };
    for (const [state, step] of Object.entries(steps)) {
      const overrides: Overrides = {};
      const broker = new TestBroker();
      const world = await connected(
        {
          tls: true,
          redirector: "ask-driver",
          decide: () => overrides.decide?.() ?? Promise.resolve(null),
        },
        broker,
        threeStepDialer(broker, {
          resolve: (_host, _family, signal) => {
            broker.signals.push(signal);
            return overrides.resolve?.() ?? Promise.resolve(["10.0.0.1"]);
          },
          open: (target, signal) => overrides.open?.() ?? broker.dial(target, signal),
          secure: (duplex) => overrides.secure?.() ?? Promise.resolve(duplex),
        }),
      );
      const events = collect(world.client);
      broker.session.disconnect();
      await flush();
      await step(world, overrides);
      const call = track(world.client.call(Echo, "y"));
      await world.client.close();
      const at = events.findLast(({ type }) => type === "stateChanged") as { from?: string };
      expect(at?.from).toBe(state === "idle" ? "redirecting" : state); // The call starts an attempt.
      await flush();
      expect([call.state, getDetails(call.error)["sent"]]).toEqual([
        "rejected",
        state === "ready" ? expect.any(String) : "no",
      ]);
      expectNothingLeft(world);
      await world.clock.advance(3_600_000);
      expectNothingLeft(world);
    }
  });

  it("closes a socket that the dialer returns too late", async () => {
    const broker = new TestBroker();
    let open = () => {};
    const dial: Dial = (target, signal) => {
      if (broker.sessions.length === 0) return broker.dial(target, signal);
      broker.signals.push(signal);
      return new Promise((resolve) => open = () => resolve(broker.open()));
    };
    const world = await connected({}, broker, dial);
    broker.session.disconnect();
    await flush();
    const call = track(world.client.call(Echo, "x"));
    await world.clock.advance(50);
    await world.client.close();
    expect(call.state).toBe("rejected");
    open();
    await flush();
    expect(broker.sessions.length).toBe(2);
    expectNothingLeft(world);
  });

  it("cancels the streams of a late socket that has no close method", async () => {
    const pipe = new Pipe();
    const { readable, writable } = pipe.duplex;
    let open = () => {};
    const dial: Dial = () => new Promise((resolve) => open = () => resolve({ readable, writable }));
    const attempt = await connecting({}, () => dial);
    await attempt.clock.advance(5000);
    expect(attempt.connecting.state).toBe("rejected");
    open();
    await flush();
    expect(pipe.ended).toEqual({ cancel: 1, close: 0, abort: 1, free: 0 });
  });

  it("waits at most one second for streams that do not end", async () => {
    const stuck: Partial<UnderlyingSink<Uint8Array> & UnderlyingSource<Uint8Array>>[] = [
      { write: () => never() },
      { abort: () => never() },
      { cancel: () => never() },
    ];
    for (const what of stuck) {
      let freed = 0;
      const { write = () => {}, abort = () => {}, cancel = () => {} } = what;
      const duplex: Duplex = {
        readable: new ReadableStream({ cancel }),
        writable: new WritableStream({ write, abort }),
        close: () => void freed++,
      };
      const world = await connected(
        SKIP_NEGOTIATION,
        new TestBroker(),
        () => Promise.resolve(duplex),
      );
      const call = track(world.client.call(Echo, "x"));
      await flush();
      await expectCloseToTake(1000, world);
      expect(call.state).toBe("rejected");
      expect(freed).toBe(1);
      expectNothingLeft(world);
    }
  });

  it("ignores errors that the streams throw while closing", async () => {
    const fail = () => {
      throw new Error("no");
    };
    for (const options of [{}, { drainTimeoutMs: 10 }]) {
      const duplex: Duplex = {
        readable: new ReadableStream({ cancel: fail }),
        writable: new WritableStream({ abort: fail, close: fail }),
        close: fail,
      };
      const world = await connected(
        SKIP_NEGOTIATION,
        new TestBroker(),
        () => Promise.resolve(duplex),
      );
      await world.client.close(options);
      expectNothingLeft(world);
    }
  });
});

/** Replaces steps of the dialer. */
interface Overrides {
  decide?: () => Promise<never>;
  resolve?: () => Promise<never>;
  open?: () => Promise<never>;
  secure?: () => Promise<never>;
}

describe("BrokerClient.close with drainTimeoutMs", () => {
  it("waits for requests in flight and fails the queued ones", async () => {
    const world = await connected({ maxInFlightRequestsPerConnection: 2 });
    const { client, broker, clock } = world;
    const events = collect(client);
    const calls = ["a", "b", "c"].map((text) => track(client.call(Echo, text)));
    await flush();
    const closing = track(client.close({ drainTimeoutMs: 1000 }));
    await clock.advance(999);
    expect([calls.map(({ state }) => state), closing.state]).toEqual([
      ["pending", "pending", "rejected"],
      "pending",
    ]);
    expect(getDetails(calls[2]!.error)).toEqual(CLOSED);
    expect(await getFailure(client.call(Echo, "d"))).toEqual(CLOSED);
    broker.session.respond();
    await flush();
    expect(closing.state).toBe("pending");
    broker.session.respond();
    await flush();
    expect(calls.map(({ value }) => value)).toEqual(["a", "b", undefined]);
    expect(closing.state).toBe("resolved");
    expect(events.filter(({ type }) => type === "drained").length).toBe(1);
    expectNothingLeft(world);
  });

  it("fails requests that get no response in time", async () => {
    const world = await connected();
    const { client, clock } = world;
    const call = track(client.call(Echo, "a"));
    await flush();
    const closing = track(client.close({ drainTimeoutMs: 1000 }));
    await clock.advance(1000);
    expect(getDetails(call.error)).toEqual({
      ...COMMON,
      reason: "DRAIN_TIMEOUT",
      sent: "maybe",
      phase: "draining",
    });
    expect(closing.state).toBe("resolved");
    expectNothingLeft(world);
  });

  it("fails requests in flight if the broker disconnects", async () => {
    const world = await connected();
    const call = track(world.client.call(Echo, "a"));
    await flush();
    const closing = track(world.client.close({ drainTimeoutMs: 1000 }));
    world.broker.session.disconnect();
    await flush();
    expect(closing.state).toBe("resolved");
    expect(getDetails(call.error)).toEqual({
      ...COMMON,
      reason: "PEER_CLOSED",
      sent: "maybe",
      phase: "draining",
    });
    expectNothingLeft(world);
  });

  it("accepts zero, fractions and Infinity", async () => {
    const cases: [number, number][] = [[0, 0], [0.5, 1], [1, 1], [
      Infinity,
      3_600_000,
    ]];
    for (const [drainTimeoutMs, waitMs] of cases) {
      const { client, clock } = await connected({ requestTimeoutMs: 3_600_000 });
      const call = track(client.call(Echo, "a"));
      await flush();
      const closing = track(client.close({ drainTimeoutMs }));
      if (waitMs > 0) await clock.advance(waitMs - 1);
      else await flush();
      expect(call.state).toBe(waitMs > 0 ? "pending" : "rejected");
      await clock.advance(1);
      expect([call.state, closing.state]).toEqual(["rejected", "resolved"]);
    }
  });

  for (
    const [how, closing, waitMs] of [
      ["gracefully if no request is in flight", Promise.resolve(), 0],
      ["forcibly if a graceful close takes more than a second", never<void>(), 1000],
    ] as const
  ) {
    it(`closes the socket ${how}`, async () => {
      const pipe = new Pipe();
      pipe.closing = closing;
      const world = await connected(
        SKIP_NEGOTIATION,
        new TestBroker(),
        () => Promise.resolve(pipe.duplex),
      );
      const { client, clock } = world;
      const call = track(client.call(Echo, "x"));
      await flush();
      pipe.respond(0, "x");
      await flush();
      expect(call.state).toBe("resolved");
      const ended = track(client.close({ drainTimeoutMs: 5000 }));
      await flush();
      if (waitMs > 0) {
        expect([ended.state, pipe.ended.free]).toEqual(["pending", 0]);
        await clock.advance(waitMs);
      }
      await flush();
      expect([ended.state, pipe.ended]).toEqual([
        "resolved",
        { cancel: 1, close: 1, abort: 0, free: 1 },
      ]);
      expect(clock.timers).toBe(0);
    });
  }
});
