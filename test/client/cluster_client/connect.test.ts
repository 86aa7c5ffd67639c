import { describe, expect, it } from "vitest";
import { type BrokerClientOptions, connectBroker } from "kafka-wire";
import { FakeBroker, type Fault } from "kafka-wire/testing";
import type { Network } from "../../support/network.ts";
import { hang, nextTurn } from "../../support/promises.ts";
import {
  ADVERTISED,
  connected,
  connecting,
  createNetwork,
  Echo,
  end,
  expectNothingLeft,
  getDetails,
} from "./worlds.ts";

const COMMON = { sent: "no", advertised: ADVERTISED, dialled: ADVERTISED };
const REFUSING: Fault = { kind: "refuse", times: Infinity };

/** Faults of the broker, with the failures that they cause. */
const FAILURES: readonly (readonly [Fault, { reason: string; phase: string; code?: string }])[] = [
  [{ kind: "refuse" }, { reason: "CONNECT_REFUSED", phase: "tcp", code: "ECONNREFUSED" }],
  [{ kind: "blackHole" }, { reason: "CONNECT_TIMEOUT", phase: "tcp" }],
  [{ kind: "close" }, { reason: "PEER_CLOSED", phase: "negotiating" }],
  [{ kind: "reset" }, { reason: "PEER_RESET", phase: "negotiating", code: "ECONNRESET" }],
  [{ kind: "silence" }, { reason: "REQUEST_TIMEOUT", phase: "negotiating" }],
  [
    { kind: "garbage" },
    { reason: "PROTOCOL_ERROR", phase: "negotiating", code: "PEER_SPEAKS_HTTP" },
  ],
];

function createFaultyNetwork(...faults: Fault[]): Network {
  const broker = new FakeBroker();
  for (const fault of faults) broker.injectFault(fault);
  return createNetwork(broker);
}

describe("connectBroker", () => {
  it("resolves with the broker's supported versions", async () => {
    const world = await connected();
    expect(world.client.versions[Echo.key]).toEqual({ min: 0, max: 4 });
    expect(world.network.dials).toMatchObject([{
      ...ADVERTISED,
      address: null,
      signal: { aborted: false },
    }]);
    await end(world);
  });

  it("uses a different random seed for each client", async () => {
    const waits = new Set<number>();
    for (let i = 0; i < 8; i++) {
      // The setup timeout has jitter.
      const options = {
        seed: undefined as never,
        connectTimeoutMs: null,
        socketConnectionSetupTimeoutMaxMs: 30_000,
      };
      const { clock, connecting: attempt } = await connecting({ ...options, dialer: hang });
      while (attempt.state === "pending") {
        clock.step(Infinity);
        await nextTurn();
      }
      waits.add(clock.nowMs());
    }
    expect(waits.size).toBeGreaterThan(4);
  });

  it("passes its nodeId and clusterId to redirect rules", async () => {
    const network = createNetwork(new FakeBroker({ nodeId: 4, clusterId: "c1" }));
    const redirector = "purpose:broker => n{nodeId}.{clusterId}.example";
    await connecting({ nodeId: 4, clusterId: "c1", redirector }, network);
    expect(network.dials.map(({ host }) => host)).toEqual(["n4.c1.example"]);
  });

  it("asks the broker to confirm its nodeId and clusterId (KIP-1242)", async () => {
    const ids = { nodeId: 4, clusterId: "c1" };
    const broker = new FakeBroker(ids);
    await connecting(ids, createNetwork(broker));
    expect(broker.requests[0]).toMatchObject({ apiName: "ApiVersions", body: ids });
  });

  it("treats an undefined option as absent", async () => {
    const names = "seed clock tls sasl retryConnect signal redirector";
    const absent = Object.fromEntries(names.split(" ").map((name) => [name, undefined]));
    const network = createNetwork();
    await (await connectBroker(
      { dialer: network.dial, ...ADVERTISED, ...absent } as BrokerClientOptions,
    ))
      .close();
    expectNothingLeft({ network });
  });
});

describe("connectBroker without retryConnect", () => {
  for (const [fault, failure] of FAILURES) {
    it(`rejects with ${failure.reason} after one attempt, even if the backoff is 0`, async () => {
      const attempt = await connecting({ reconnectBackoffMs: 0 }, createFaultyNetwork(fault));
      await attempt.clock.advance(30_000);
      expect(getDetails(attempt.connecting.error)).toEqual({ ...COMMON, ...failure });
      expect(attempt.network.dials).toHaveLength(1);
      expectNothingLeft(attempt);
    });
  }

  it("dials once even if the clock advances on every read", async () => {
    const network = createFaultyNetwork(REFUSING);
    const clock = { ...network.clientClock, nowMs: () => network.skewMs += 5 };
    const attempt = await connecting({ reconnectBackoffMs: 0, clock }, network);
    expect([attempt.connecting.state, network.dials.length]).toEqual(["rejected", 1]);
    expectNothingLeft(attempt);
  });
});

describe("connectBroker with retryConnect", () => {
  it("keeps trying after defaultApiTimeoutMs", async () => {
    const options = { retryConnect: true, defaultApiTimeoutMs: 100 };
    const attempt = await connecting(options, createFaultyNetwork({ kind: "refuse", times: 5 }));
    await attempt.clock.advance(1_000);
    expect(attempt.connecting.state).toBe("resolved");
  });

  it("retries after each of those failures until it connects", async () => {
    const network = createFaultyNetwork(...FAILURES.map(([fault]) => fault));
    const attempt = await connecting({ retryConnect: true }, network);
    await attempt.clock.advance(60_000);
    expect(network.dials).toHaveLength(FAILURES.length + 1);
    await end({ ...attempt, client: attempt.connecting.value! });
  });

  for (
    const [options, min, max] of [
      [{ reconnectBackoffMs: 0 }, 500, 1001],
      [{ reconnectBackoffMs: 50, reconnectBackoffMaxMs: 1000 }, 5, 6],
    ] as const
  ) {
    it(`dials ${min} to ${max} times in a second with ${JSON.stringify(options)}`, async () => {
      const { clock, network } = await connecting(
        { retryConnect: true, ...options },
        createFaultyNetwork(REFUSING),
      );
      await clock.advance(1000);
      expect(network.dials.length).toBeGreaterThanOrEqual(min);
      expect(network.dials.length).toBeLessThanOrEqual(max);
    });
  }
});

describe("connectBroker with a signal", () => {
  it("stops retrying and reports the last connection failure", async () => {
    const controller = new AbortController();
    const attempt = await connecting(
      { signal: controller.signal, retryConnect: true },
      createFaultyNetwork(REFUSING),
    );
    await attempt.clock.advance(500);
    controller.abort();
    await nextTurn();
    expect(getDetails(attempt.connecting.error))
      .toEqual({
        ...COMMON,
        reason: "ABORTED",
        phase: "tcp",
        code: "ECONNREFUSED",
        lastFailure: "CONNECT_REFUSED",
      });
    expectNothingLeft(attempt);
  });

  it("rejects if the dialer aborts the signal synchronously, and closes its socket", async () => {
    const controller = new AbortController();
    const network = createNetwork();
    const attempt = await connecting({
      signal: controller.signal,
      dialer: (target, signal) => (controller.abort(), network.dial(target, signal)),
    }, network);
    expect(attempt.connecting.error).toMatchObject({ reason: "ABORTED" });
    expectNothingLeft(attempt);
  });
});
