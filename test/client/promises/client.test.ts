// The behaviour that BrokerClient and ClusterClient share.

import { describe, expect, it } from "vitest";
import {
  type CallOptions,
  type Client,
  type ClientError,
  connectBroker,
  connectCluster,
  type Dial,
} from "../../../codec/client/promises/mod.ts";
import { DescribeCluster } from "../../../codec/protocol/messages/describe-cluster.ts";
import { Metadata } from "../../../codec/protocol/messages/metadata.ts";
import { Produce } from "../../../codec/protocol/messages/produce.ts";
import { DecodeError, EncodeError } from "../../../codec/protocol/wire/mod.ts";
import { ClusterWorld } from "./cluster_kit.ts";
import { getRejection, never, track, TrackedAbortController } from "./kit.ts";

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
    const { clock } = world;
    const broker = world.broker(1);
    const client = await clock.run(connect(wrapDial(world.dial), { clock, seed: 1, ...options }));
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
        world.expectNothingLeft();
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
      expect(await getRejection(clock.run(call({ version: 99 })))).toBeInstanceOf(EncodeError);
      await close();
    });

    it("rejects with the error of the encoder or decoder and stays usable", async () => {
      const { clock, client, call, close } = await setUp();
      const fail = (promise: Promise<unknown>) => getRejection(clock.run(promise));
      expect(await fail(client.call(Metadata, { topics: [{ name: 5 as never }] })))
        .toMatchObject({ name: "EncodeError", path: ["topics", 0, "name"] });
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
        signal: [3, {}, new AbortController()],
      };
      for (const [setting, values] of Object.entries(invalid)) {
        for (const value of values) {
          expect(await getRejection(call({ [setting]: value })))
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
      it(`fail with CALL_TIMEOUT exactly after ${description}`, async () => {
        const { world, clock, broker, call, close } = await setUp(clientOptions);
        broker.injectFault({ kind: "silence", api: "DescribeCluster" });
        const startMs = clock.nowMs();
        expect(await world.failure(call(callOptions)))
          .toMatchObject({ reason: "CALL_TIMEOUT", sent: "maybe" });
        expect(clock.nowMs() - startMs).toBe(expectedMs);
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
      const error = await getRejection(call({ signal })) as ClientError;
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
      const aborted = getRejection(call({ signal: controller.signal }));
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

  describe(`${name}.close`, () => {
    it("fails pending and later calls, and returns the same promise each time", async () => {
      const { world, clock, client, call, delayResponse } = await setUp();
      delayResponse(1_000);
      const pending = getRejection(call());
      await clock.advance(10);
      const closing = client.close();
      expect(client.close()).toBe(closing);
      expect(await pending).toMatchObject({ name: "ClientError", sent: "maybe" });
      expect(await getRejection(call())).toMatchObject({ reason: "CLOSED", sent: "no" });
      await clock.run(closing);
      await clock.advance(600_000);
      world.expectNothingLeft();
    });

    const cases = [
      ["waits for a response within drainTimeoutMs", 3_000, 3_000, "resolved"],
      ["waits no longer than drainTimeoutMs", 9_000, 5_000, "rejected"],
    ] as const;
    for (const [description, delayMs, expectedMs, state] of cases) {
      it(description, async () => {
        const { world, clock, client, call, delayResponse } = await setUp();
        delayResponse(delayMs);
        const pending = track(call());
        await clock.advance(0);
        const closing = track(client.close({ drainTimeoutMs: 5_000 }));
        expect(await getRejection(call())).toMatchObject({ reason: "CLOSED" });
        await clock.advance(expectedMs - 1);
        expect([pending.state, closing.state]).toEqual(["pending", "pending"]);
        await clock.advance(1);
        expect([pending.state, closing.state]).toEqual([state, "resolved"]);
        world.expectNothingLeft();
      });
    }

    it("stops draining when it is called again without drainTimeoutMs", async () => {
      const { clock, client, call, delayResponse, close } = await setUp();
      delayResponse(9_000);
      const pending = track(call());
      await clock.advance(100);
      const startMs = clock.nowMs();
      client.close({ drainTimeoutMs: 60_000 });
      await close();
      expect([pending.state, clock.nowMs()]).toEqual(["rejected", startMs]);
    });

    it("waits at most one second for a socket that does not close", async () => {
      const { clock, close } = await setUp({}, (dial) => async (target, signal) => ({
        ...await dial(target, signal),
        close: never<void>,
      }));
      const startMs = clock.nowMs();
      await close();
      expect(clock.nowMs() - startMs).toBe(1_000);
    });

    it("rejects invalid options and leaves the client open", async () => {
      const { clock, client, call, close } = await setUp();
      for (const options of [null, 5_000, { drainTimeout: 5 }, { drainTimeoutMs: -1 }]) {
        expect(await getRejection(client.close(options as never))).toMatchObject({
          name: "OptionsError",
        });
      }
      await clock.run(call());
      await close();
    });

    it("ends the event stream, whose events are numbered without gaps", async () => {
      const { clock, client, call, close } = await setUp();
      const iterator = client.events() as AsyncIterable<{ type: string; seq: number }>;
      await clock.run(call());
      await close();
      const events: { type: string; seq: number }[] = [];
      for await (const event of iterator) events.push(event);
      expect(events.at(-1)!.type).toBe("closed");
      expect(events.map(({ seq }) => seq - events[0]!.seq)).toEqual([...events.keys()]);
    });

    it("is called by `await using`", async () => {
      const { world, clock, client } = await setUp();
      await clock.run(client[Symbol.asyncDispose]());
      world.expectNothingLeft();
    });
  });

  describe(`connecting a ${name} with a signal`, () => {
    it("rejects when the signal aborts, and releases everything", async () => {
      const world = new ClusterWorld();
      const { clock } = world;
      world.broker(1).injectFault({ kind: "blackHole" });
      const controller = new TrackedAbortController();
      const connecting = getRejection(connect(world.dial, { clock, signal: controller.signal }));
      await clock.advance(1_000);
      controller.abort("enough");
      expect(await clock.run(connecting)).toMatchObject({ reason: "ABORTED", cause: "enough" });
      expect(controller.listeners.size).toBe(0);
      world.expectNothingLeft();
    });

    it("does not dial if the signal is already aborted", async () => {
      const { dial, dialled } = new ClusterWorld();
      expect(await getRejection(connect(dial, { signal: AbortSignal.abort() })))
        .toMatchObject({ reason: "ABORTED" });
      expect(dialled).toEqual([]);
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
