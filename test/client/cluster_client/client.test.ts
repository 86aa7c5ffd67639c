// The behaviour that BrokerClient and ClusterClient share.

import { describe, expect, it } from "vitest";
import {
  type CallOptions,
  type Client,
  type ClientError,
  connectBroker,
  connectCluster,
  type Dial,
} from "kafka-wire";
import { DescribeCluster } from "kafka-wire/messages/describe-cluster";
import { Heartbeat, HeartbeatServer } from "kafka-wire/messages/heartbeat";
import { JoinGroup, JoinGroupServer } from "kafka-wire/messages/join-group";
import { ListGroups } from "kafka-wire/messages/list-groups";
import { Metadata } from "kafka-wire/messages/metadata";
import { Produce } from "kafka-wire/messages/produce";
import { DecodeError, EncodeError } from "kafka-wire/runtime";
import { catchRejection, hang, track } from "../../support/promises.ts";
import { slowUnless } from "../../support/slow.ts";
import { ClusterWorld, expectNothingLeft, getFailure, TrackedAbortController } from "./worlds.ts";

const DESCRIBE_CLUSTER = { includeClusterAuthorizedOperations: false };

const CLIENTS: Record<string, (dial: Dial, options: object) => Promise<Client>> = {
  BrokerClient: (dial, options) =>
    connectBroker({ dialer: dial, host: "b1", port: 9091, ...options }),
  ClusterClient: (dial, options) =>
    connectCluster({ dialer: dial, bootstrapServers: "b1:9091", ...options }),
};

for (const [name, connect] of Object.entries(CLIENTS)) {
  /** Connects to a cluster of one broker and makes one call, so that the connection is open. */
  const setUp = async (options: object = {}, wrapDial = (dial: Dial) => dial) => {
    const world = new ClusterWorld({}, [{}]);
    const { clock, network } = world;
    const broker = world.broker(1);
    const client = await clock.run(
      connect(wrapDial(network.dial), { clock: network.clientClock, seed: 1, ...options }),
    );
    const call = (options?: CallOptions) => client.call(DescribeCluster, DESCRIBE_CLUSTER, options);
    await clock.run(call({ route: { node: 1 } }));
    return {
      world,
      clock,
      broker,
      client,
      call,
      countRequests: () => world.requests(1).filter((api) => api === "DescribeCluster").length - 1,
      delayResponse: (delayMs: number) =>
        broker.injectFault({ kind: "slow", api: "DescribeCluster", delayMs }),
      async close() {
        await clock.run(client.close());
        expectNothingLeft(world);
      },
    };
  };

  describe(`${name}.call`, () => {
    it("uses the version option, and otherwise the highest common version", async () => {
      const { clock, broker, call, close } = await setUp();
      const versions = [];
      for (const options of [{ version: 0 }, { version: 1 }, {}]) {
        await clock.run(call(options));
        versions.push(
          broker.requests.findLast(({ apiKey }) => apiKey === DescribeCluster.key)!.apiVersion,
        );
      }
      expect(versions).toEqual([0, 1, 2]);
      await expect(clock.run(call({ version: 99 }))).rejects.toThrow(
        "but the request needs version 99",
      );
      await close();
    });

    it("rejects with the error of the encoder or decoder and stays usable", async () => {
      const { clock, client, call, close } = await setUp();
      const fail = (promise: Promise<unknown>) => catchRejection(clock.run(promise));
      expect(await fail(client.call(Metadata, { topics: [{ name: 5 as never }] })))
        .toMatchObject({ name: "EncodeError", path: ["topics", 0, "name"] });
      for (const message of [undefined, null, 1]) {
        expect(await fail(client.call(Metadata, message as never))).toBeInstanceOf(EncodeError);
      }
      const decodeResponse = () => DescribeCluster.decodeResponse(new Uint8Array(1), 0);
      expect(await fail(client.call({ ...DescribeCluster, decodeResponse }, DESCRIBE_CLUSTER)))
        .toBeInstanceOf(DecodeError);
      const encodeRequest = () => "text" as never;
      expect(
        String(await fail(client.call({ ...DescribeCluster, encodeRequest }, DESCRIBE_CLUSTER))),
      ).toBe(
        "TypeError: Cannot call DescribeCluster: encodeRequest() must return a Uint8Array.",
      );
      expect((await clock.run(call())).errorCode).toBe(0);
      await close();
    });

    it("passes a message of any type to the encoder of a custom API", async () => {
      const { clock, client, close } = await setUp();
      const encodeRequest = (name: string, version: number) =>
        Metadata.encodeRequest({ topics: [{ name }] }, version);
      const { topics } = await clock.run(client.call({ ...Metadata, encodeRequest }, "orders"));
      expect(topics.map(({ name }) => name)).toEqual(["orders"]);
      await close();
    });

    it("rejects something other than an API, and Produce with acks=0", async () => {
      const { client, close } = await setUp();
      for (const api of [undefined, null, 3, { key: 3 }, { ...Metadata, encodeRequest: 1 }]) {
        await expect(client.call(api as never, {})).rejects.toThrow("must be an API");
      }
      await expect(client.call(Produce, { acks: 0, timeoutMs: 0, topicData: [] }))
        .rejects.toThrow("Cannot call Produce with acks=0");
      await close();
    });

    it("rejects invalid options with OptionsError and sends nothing", async () => {
      const { call, countRequests, close } = await setUp();
      const invalid = {
        timeoutMs: [0, -1, NaN, Infinity, 2 ** 31, "5", null],
        version: [1.5, -1, "2", null],
        retries: [-1, 1.5, "1"],
        idempotent: ["yes"],
        route: [null, 1, "leader", { node: -1 }, { nodeId: 1 }, { leader: "orders" }],
        signal: [3, {}, new AbortController()],
      };
      for (const [setting, values] of Object.entries(invalid)) {
        for (const value of values) {
          expect(await catchRejection(call({ [setting]: value })))
            .toMatchObject({ name: "OptionsError", issues: [{ setting }] });
        }
      }
      await expect(call(null as never)).rejects.toThrow("Invalid options: expected an object");
      await expect(call({ idempotant: true } as never))
        .rejects.toThrow('Unknown option "idempotant". Did you mean "idempotent"?');
      expect(countRequests()).toBe(0);
      await close();
    });
  });

  describe(`${name}.call timeouts`, () => {
    const cases: [description: string, options: object, call: CallOptions, expectedMs: number][] = [
      ["timeoutMs", {}, { timeoutMs: 2_000 }, 2_000],
      ["a timeoutMs above requestTimeoutMs", {}, { timeoutMs: 90_000 }, 90_000],
      ["defaultApiTimeoutMs", { defaultApiTimeoutMs: 7_000 }, {}, 7_000],
    ];
    for (const [description, clientOptions, callOptions, expectedMs] of cases) {
      it(`fail with CALL_TIMEOUT after ${description}`, async () => {
        const { world, clock, broker, call, close } = await setUp(clientOptions);
        broker.injectFault({ kind: "silence", api: "DescribeCluster" });
        const startMs = clock.nowMs();
        expect(await world.failure(call(callOptions)))
          .toMatchObject({ reason: "CALL_TIMEOUT", sent: "maybe" });
        expect(clock.nowMs() - startMs).toBeCloseTo(expectedMs, -2);
        await close();
      });
    }

    it("do not affect the connection or its other requests", async () => {
      const { world, clock, call, delayResponse, close } = await setUp();
      const route = { node: 1 };
      const dials = world.dialled.length;
      delayResponse(500);
      const short = track(call({ route, timeoutMs: 100 }));
      expect((await clock.run(call({ route }))).errorCode).toBe(0);
      expect(short.error).toMatchObject({ reason: "CALL_TIMEOUT" });
      expect(world.dialled.length).toBe(dials);
      await close();
    });

    it("wait for JoinGroup as long as the rebalance may take", async () => {
      const { world, client, close } = await setUp();
      const route = { coordinator: "group", key: "g" } as const;
      world.broker(1).on(HeartbeatServer, () => ({ errorCode: 0 }));
      world.broker(1).on(JoinGroupServer, () => {
        return { errorCode: 0, protocolName: "range", leader: "m", memberId: "m", members: [] };
      });
      world.broker(1).injectFault({ kind: "slow", api: "JoinGroup", delayMs: 300_000, times: 2 });

      const request = {
        groupId: "g",
        sessionTimeoutMs: 45_000,
        rebalanceTimeoutMs: 300_000,
        memberId: "",
        protocolType: "consumer",
        protocols: [],
      };
      const joined = client.call(JoinGroup, request, { route });
      // A request that waits behind it must not close the connection by timing out.
      const heartbeat = { groupId: "g", generationId: 1, memberId: "m" };
      void client.call(Heartbeat, heartbeat, { route }).catch(() => {});
      expect((await world.run(joined)).memberId).toBe("m");
      const limited = client.call(JoinGroup, request, { route, timeoutMs: 1000 });
      expect(await world.failure(limited)).toMatchObject({ reason: "CALL_TIMEOUT" });
      await close();
    });

    it("keep to timeoutMs after the largest possible throttle time", async () => {
      const { world, clock, broker, client, close } = await setUp();
      broker.injectFault({ kind: "throttle", api: "ListGroups", throttleTimeMs: 2_147_483_647 });
      await clock.run(client.call(ListGroups, {}));
      const call = client.call(ListGroups, {}, { timeoutMs: 1_000 });
      expect(await getFailure(clock.run(call, 1_000))).toMatchObject({
        reason: "CALL_TIMEOUT",
        sent: "no",
      });
      expect((await world.run(client.call(ListGroups, {}, { timeoutMs: 310_000 }))).errorCode).toBe(
        0,
      );
      await close();
    });

    for (const options of [{}, { timeoutMs: 1_000 }]) {
      it(`leave time to read a response after a pause, with the options ${JSON.stringify(options)}`, async () => {
        const { world, clock, call, delayResponse, close } = await setUp();
        const dials = world.dialled.length;
        delayResponse(10);
        const pending = call(options);
        world.network.pause(100_000);
        expect((await clock.run(pending)).errorCode).toBe(0);
        expect(world.dialled.length).toBe(dials);
        await close();
      });
    }

    it("are not spent on a connection that was dropped during a pause, after its last response", async () => {
      const { world, clock, call, delayResponse, close } = await setUp();
      world.network.idleTimeoutMs = 60_000;
      delayResponse(10);
      world.network.pause(100_000);
      await clock.run(call());
      expect((await clock.run(call(), 10_000)).errorCode).toBe(0);
      await close();
    });

    it("are postponed again if the process is paused during their grace period", async () => {
      const { world, clock, call, delayResponse, close } = await setUp();
      delayResponse(100_100);
      const pending = call();
      world.network.pause(100_000);
      await clock.advance(100_010);
      world.network.pause(100_000);
      expect((await clock.run(pending)).errorCode).toBe(0);
      await close();
    });

    it("expire although the process is busy in every turn of its event loop", async () => {
      const { world, clock, call, delayResponse, close } = await setUp();
      delayResponse(200_000);
      const pause = () => {
        if (clock.nowMs() > 30_000) return;
        world.network.pause(3_000);
        clock.schedule(3_000, () => clock.schedule(1, pause));
      };
      const pending = call({ timeoutMs: 1_000 });
      pause();
      expect((await getFailure(clock.run(pending, 20_000))).reason).toBe("CALL_TIMEOUT");
      await clock.advance(30_000);
      await close();
    });

    it("expire within a second after a pause", async () => {
      const { world, clock, call, delayResponse, close } = await setUp();
      delayResponse(200_000);
      const pending = call();
      world.network.pause(100_000);
      expect(await getFailure(clock.run(pending, 101_000))).toMatchObject({ sent: "maybe" });
      await close();
    });

    it("default to at least requestTimeoutMs", async () => {
      const { clock, call, delayResponse, close } = await setUp({ requestTimeoutMs: 80_000 });
      delayResponse(79_000);
      expect((await clock.run(call())).errorCode).toBe(0);
      await close();
    });

    it("let a response take longer than requestTimeoutMs if timeoutMs allows it", async () => {
      const { clock, call, delayResponse, close } = await setUp({ requestTimeoutMs: 1_000 });
      delayResponse(4_000);
      expect((await clock.run(call({ timeoutMs: 5_000 }))).errorCode).toBe(0);
      await close();
    });
  });

  describe(`${name}.call with a signal`, () => {
    it("sends nothing if the signal is already aborted", async () => {
      const { clock, call, countRequests, close } = await setUp();
      const signal = AbortSignal.abort(new Error("too late"));
      const error = await catchRejection(call({ signal })) as ClientError;
      expect(error).toMatchObject({ reason: "ABORTED", sent: "no" });
      expect(error.cause).toBe(signal.reason);
      expect(error.message).toContain("the signal was aborted (too late)");
      await clock.advance(100);
      expect(countRequests()).toBe(0);
      await close();
    });

    it("rejects an in-flight call at once and does not affect other calls", async () => {
      const { clock, call, delayResponse, close } = await setUp();
      const controller = new AbortController();
      delayResponse(500);
      const aborted = catchRejection(call({ signal: controller.signal }));
      const other = call();
      await clock.advance(100);
      controller.abort();
      expect(await aborted).toMatchObject({ reason: "ABORTED", sent: "maybe" });
      expect((await clock.run(other)).errorCode).toBe(0);
      await close();
    });

    it("shares one listener among calls and removes it after the last one", async () => {
      const { clock, call, close } = await setUp();
      const { signal, listeners } = new TrackedAbortController();
      const calls = Array.from({ length: 20 }, () => call({ signal }));
      expect(listeners.size).toBe(1);
      await clock.run(Promise.all(calls));
      expect(listeners.size).toBe(0);
      await close();
    });
  });

  describe(`the pending calls of a ${name}`, () => {
    const large = {
      unknownTaggedFields: [{ tag: 99, data: new Uint8Array(30 << 20) }],
      ...DESCRIBE_CLUSTER,
    };
    for (
      const [limit, message, count, awaitsAll] of [
        ["10000 calls", DESCRIBE_CLUSTER, 10_000, false],
        ["10000 calls", DESCRIBE_CLUSTER, 10_000, true],
        ["64 MiB", large, 2, true],
      ] as const
    ) {
      it(`are limited to ${limit}, not counting those that have ended${slowUnless(count === 2 || !awaitsAll)}`, async () => {
        const { clock, client, call, close } = await setUp({ maxInFlightRequestsPerConnection: 1 });
        const start = () =>
          client.call({ ...DescribeCluster, encodeRequest: () => Uint8Array.of(0, 0) }, message, {
            version: 0,
          });
        await catchRejection(call({ route: "invalid" as never }));
        await catchRejection(client.call(DescribeCluster, large, { signal: AbortSignal.abort() }));
        const calls = Array.from({ length: count }, start);
        const error = catchRejection(start());
        await calls[0];
        expect(await error).toMatchObject({
          reason: "QUEUE_FULL",
          sent: "no",
          message: expect.stringContaining(limit),
        });
        const last = start();
        const outcomes = Promise.allSettled([...calls, last]);
        if (awaitsAll) await clock.run(Promise.all([...calls, last]));
        await close();
        if (!awaitsAll) expect(await catchRejection(last)).toMatchObject({ reason: "CLOSED" });
        await outcomes;
      });
    }
  });

  describe(`${name}.close`, () => {
    it("fails pending and later calls, and returns the same promise each time", async () => {
      const { world, clock, client, call, delayResponse } = await setUp();
      delayResponse(1_000);
      const pending = catchRejection(call());
      await clock.advance(10);
      const closing = client.close();
      expect(client.close()).toBe(closing);
      expect(await pending).toMatchObject({ name: "ClientError", sent: "maybe" });
      expect(await catchRejection(call())).toMatchObject({ reason: "CLOSED", sent: "no" });
      await clock.run(closing);
      await clock.advance(600_000);
      expectNothingLeft(world);
    });

    const cases = [
      ["waits for a response within timeoutMs", 3_000, 3_000, "resolved"],
      ["waits no longer than timeoutMs", 9_000, 5_000, "rejected"],
    ] as const;
    for (const [description, delayMs, expectedMs, state] of cases) {
      it(description, async () => {
        const { world, clock, client, call, delayResponse } = await setUp();
        delayResponse(delayMs);
        const pending = track(call());
        await clock.advance(0);
        const closing = track(client.close({ timeoutMs: 5_000 }));
        expect(await catchRejection(call())).toMatchObject({ reason: "CLOSED" });
        await clock.advance(expectedMs - 1);
        expect([pending.state, closing.state]).toEqual(["pending", "pending"]);
        await clock.advance(1);
        expect([pending.state, closing.state]).toEqual([state, "resolved"]);
        expectNothingLeft(world);
      });
    }

    it("stops draining when it is called again without timeoutMs", async () => {
      const { clock, client, call, delayResponse, close } = await setUp();
      delayResponse(9_000);
      const pending = track(call());
      await clock.advance(100);
      const startMs = clock.nowMs();
      client.close({ timeoutMs: 60_000 });
      await close();
      expect([pending.state, clock.nowMs()]).toEqual(["rejected", startMs]);
    });

    it("waits at most one second for a socket that does not close", async () => {
      const { clock, close } = await setUp(
        {},
        (dial) => (target, signal) =>
          dial(target, signal).then((duplex) => ({
            ...duplex,
            close: () => (duplex.close!(), hang()),
          })),
      );
      const startMs = clock.nowMs();
      await close();
      expect(clock.nowMs() - startMs).toBeLessThanOrEqual(1_000);
    });

    it("is called by `await using`", async () => {
      const { world, clock, client } = await setUp();
      await clock.run(client[Symbol.asyncDispose]());
      expectNothingLeft(world);
    });
  });

  describe(`connecting a ${name}`, () => {
    it("takes redirect rules as text or as a map", async () => {
      for (const redirector of ["b1 => b2:9092", { "b1:9091": "b2:9092" }]) {
        const world = new ClusterWorld();
        await (await connect(world.network.dial, { redirector })).close();
        expect(world.dialled).toEqual(["b2:9092"]);
      }
      for (const redirector of ["b1 b2", Promise.resolve("b1 => b2")]) {
        expect(await catchRejection(connect(hang, { redirector }))).toMatchObject({
          name: "OptionsError",
        });
      }
    });

    it("rejects when the signal aborts, and releases everything", async () => {
      const world = new ClusterWorld();
      const { clock } = world;
      world.broker(1).injectFault({ kind: "blackHole" });
      const controller = new TrackedAbortController();
      const connecting = catchRejection(
        connect(world.network.dial, { clock, signal: controller.signal }),
      );
      await clock.advance(1_000);
      controller.abort("enough");
      expect(await clock.run(connecting)).toMatchObject({ reason: "ABORTED", cause: "enough" });
      expect(controller.listeners.size).toBe(0);
      expectNothingLeft(world);
    });

    it("does not dial if the signal is already aborted", async () => {
      const { dial, dials } = new ClusterWorld().network;
      expect(await catchRejection(connect(dial, { signal: AbortSignal.abort() })))
        .toMatchObject({ reason: "ABORTED" });
      expect(dials).toEqual([]);
    });

    it("ignores the signal once it is connected", async () => {
      const controller = new TrackedAbortController();
      const { clock, call, close } = await setUp({ signal: controller.signal });
      expect(controller.listeners.size).toBe(0);
      controller.abort();
      await clock.run(call());
      await close();
    });
  });
}
