// Dialers, streams and codecs that misbehave. An unhandled rejection fails the test run.

import { describe, expect, it } from "vitest";
import { type BrokerClient, ClientError, type Dialer } from "kafka-wire";
import type { Api } from "kafka-wire/runtime";
import { FakeBroker } from "kafka-wire/testing";
import { catchRejection, nextTurn, track } from "../../support/promises.ts";
import {
  connected,
  connecting,
  createNetwork,
  Echo,
  end,
  expectNothingLeft,
  getDetails,
  Pipe,
  piped,
} from "./worlds.ts";

function throwing(): never {
  throw new Error("a getter");
}

/** Values that a dialer might throw, and the resulting `code`. */
const ODD_ERRORS: readonly (readonly [error: unknown, code: string])[] = [
  [undefined, "UNKNOWN"],
  [null, "UNKNOWN"],
  ["text with a password", "UNKNOWN"],
  [42, "UNKNOWN"],
  [Symbol("no"), "UNKNOWN"],
  [Object.create(null), "UNKNOWN"],
  [{ code: 42 }, "UNKNOWN"],
  [{ code: Symbol("no"), name: Symbol("no") }, "UNKNOWN"],
  [{ code: "" }, "UNKNOWN"],
  [Object.defineProperty({}, "code", { get: throwing }), "UNKNOWN"],
  [Object.defineProperty({}, "name", { get: throwing }), "UNKNOWN"],
  [new Proxy({}, { get: throwing }), "UNKNOWN"],
  [{ code: "EOWN" }, "EOWN"],
  [new TypeError("own message"), "TypeError"],
];

function invalidDuplexes(): unknown[] {
  const { duplex: { readable, writable } } = new Pipe();
  const locked = new Pipe().duplex;
  locked.readable.getReader();
  const busy = new Pipe().duplex;
  busy.writable.getWriter();
  return [
    undefined,
    null,
    5,
    "duplex",
    {},
    [],
    { readable },
    { writable },
    { readable: writable, writable: null },
    { readable: {}, writable: {} },
    locked,
    busy,
    {
      get readable(): never {
        return throwing();
      },
      writable,
    },
    new Proxy({}, { get: throwing }),
  ];
}

describe("a BrokerClient tolerates a dialer that", () => {
  const steps = ["resolve", "open", "secure"] as const;
  const reasons = { resolve: "DNS_FAILED", open: "UNREACHABLE", secure: "TLS_HANDSHAKE" };

  async function failureWith(other: Partial<Dialer>): Promise<Record<string, unknown>> {
    const network = createNetwork();
    const attempt = await connecting(
      { tls: true, dialer: { ...network.dialer, ...other } },
      network,
    );
    expect(attempt.connecting.error).toBeInstanceOf(ClientError);
    expectNothingLeft(attempt);
    return { ...getDetails(attempt.connecting.error), message: String(attempt.connecting.error) };
  }

  for (const step of steps) {
    it(`throws or rejects with any value in ${step}()`, async () => {
      for (const [error, code] of ODD_ERRORS) {
        for (
          const fail of [
            () => Promise.reject(error),
            () => {
              throw error;
            },
          ]
        ) {
          const failure = await failureWith({ [step]: fail });
          expect({ reason: failure["reason"], code: failure["code"] }).toEqual({
            reason: reasons[step],
            code,
          });
          expect(JSON.stringify(failure)).not.toContain("password");
        }
      }
    });
  }

  it("resolves a host to something other than addresses", async () => {
    const odd = [undefined, null, "10.0.0.1", 5, {}, [1], ["10.0.0.1", null], { length: 1 }];
    for (const addresses of odd) {
      const { reason, code } = await failureWith({
        resolve: () => Promise.resolve(addresses as never),
      });
      expect({ reason, code }).toEqual({ reason: "DNS_FAILED", code: "NOT_ADDRESSES" });
    }
  });

  for (const step of ["open", "secure"] as const) {
    it(`returns something other than streams from ${step}()`, async () => {
      for (const duplex of invalidDuplexes()) {
        const { reason, code } = await failureWith({
          [step]: () => Promise.resolve(duplex as never),
        });
        // "Error" comes from a throwing getter.
        expect([reason, code]).toEqual(
          code === "Error" ? [reasons[step], code] : ["DIALER_UNSUPPORTED", "NOT_A_DUPLEX"],
        );
      }
    });
  }

  it("returns locked streams, and closes them", async () => {
    const pipe = new Pipe();
    pipe.duplex.readable.getReader();
    const { code } = await failureWith({ open: () => Promise.resolve(pipe.duplex) });
    expect(code).toBe("NOT_A_DUPLEX");
    expect(pipe.ended.free).toBe(1);
  });

  it("locks a stream after returning it", async () => {
    const pipe = new Pipe();
    const { writable } = pipe.duplex;
    let reads = 0;
    const duplex = Object.defineProperty({ ...pipe.duplex }, "writable", {
      get: () => (++reads === 2 && writable.getWriter(), writable),
    });
    const attempt = await connecting({ dialer: () => Promise.resolve(duplex) });
    expect(attempt.connecting.error).toMatchObject({ reason: "PEER_CLOSED" });
    expect(pipe.ended.free).toBe(1);
  });

  it("returns streams that have already ended", async () => {
    const over: ((pipe: Pipe) => void)[] = [
      ({ source }) => source.close(),
      ({ source }) => source.error(undefined),
      ({ sink }) => sink.error("gone"),
      ({ duplex }) => void duplex.writable.close(),
      ({ duplex }) => void duplex.writable.abort(),
      ({ duplex }) => void duplex.readable.cancel(),
    ];
    for (const stop of over) {
      const pipe = new Pipe();
      stop(pipe);
      const attempt = await connecting({ dialer: () => Promise.resolve(pipe.duplex) });
      expect(getDetails(attempt.connecting.error)["reason"]).toBe("PEER_CLOSED");
      expect(attempt.clock.pending).toBe(0);
      expect(pipe.ended.free).toBe(1);
    }
  });

  it("uses the client while dialing", async () => {
    const network = createNetwork();
    let use = () => {};
    const world = await connected({
      dialer: (target, signal) => (use(), network.dial(target, signal)),
    }, network);
    const { client, clock } = world;
    const calls: ReturnType<typeof track>[] = [];
    use = () => {
      use = () => {};
      calls.push(track(client.call(Echo, "from inside")));
    };
    network.socket.close();
    await nextTurn();
    calls.push(track(client.call(Echo, "from outside")));
    await clock.advance(50);
    expect(network.socket.bodies).toEqual(["from outside", "from inside"]);
    network.socket.close();
    await nextTurn();
    expect(calls.map(({ state }) => state)).toEqual(["rejected", "rejected"]);
    use = () => void client.close();
    calls.push(track(client.call(Echo, "never")));
    await clock.advance(50);
    expect(calls.map(({ state }) => state)).toEqual(["rejected", "rejected", "rejected"]);
    expectNothingLeft(world);
  });

  it("uses the client from an abort listener", async () => {
    const network = createNetwork();
    const calls: ReturnType<typeof track>[] = [];
    const aborted = () => {
      if (calls.length < 3) calls.push(track(client.call(Echo, "from inside")));
      else void client.close();
    };
    const world = await connected({
      dialer(target, signal) {
        signal.addEventListener("abort", aborted);
        return network.dial(target, signal);
      },
    }, network);
    const { client } = world;
    for (let i = 0; i < 4; i++) {
      const call = track(client.call(Echo, "x"));
      await nextTurn();
      network.socket.close();
      await world.clock.advance(50);
      expect(call.state).toBe("rejected");
    }
    expect(calls.length).toBe(3);
    expect(calls.map(({ state }) => state)).toEqual(["rejected", "rejected", "rejected"]);
    await end(world);
  });
});

describe("a BrokerClient tolerates a socket write that", () => {
  /** Connects a client whose socket runs `act` inside each write. */
  async function connectWithWriteHook(act: (client: BrokerClient, text: string) => void) {
    const world = await connected({ maxInFlightRequestsPerConnection: 2 });
    world.network.onRequest = ({ body }) => act(world.client, `${body}`);
    return world;
  }

  it("closes the client", async () => {
    const world = await connectWithWriteHook((client) => void client.close());
    const calls = ["a", "b", "c"].map((text) => track(world.client.call(Echo, text)));
    await nextTurn();
    expect(calls.map(({ error }) => getDetails(error)["reason"])).toEqual([
      "LOCAL_CLOSE",
      "CLOSED",
      "CLOSED",
    ]);
    expect(calls.map(({ error }) => getDetails(error)["sent"])).toEqual(["maybe", "no", "no"]);
    expectNothingLeft(world);
  });

  it("aborts the call that is being written", async () => {
    const controllers = new Map(["a", "b", "c"].map((text) => [text, new AbortController()]));
    const world = await connectWithWriteHook((_, text) => controllers.get(text)!.abort());
    const calls = [...controllers].map(([text, { signal }]) =>
      track(world.client.call(Echo, text, { signal }))
    );
    await nextTurn();
    for (let i = 0; i < 3; i++, await nextTurn()) {
      world.network.socket.release(1);
    }
    expect(calls.map(({ error }) => getDetails(error)["sent"])).toEqual([
      "maybe",
      "maybe",
      "maybe",
    ]);
    expect(world.network.socket.bodies).toEqual(["a", "b", "c"]);
    await end(world);
  });

  it("throws any value", async () => {
    for (const [error] of ODD_ERRORS) {
      const world = await piped();
      world.pipe.hooks.write = () => {
        throw error;
      };
      const call = track(world.client.call(Echo, "x"));
      await nextTurn();
      expect(getDetails(call.error)["reason"]).toBe("PEER_CLOSED");
      await end(world);
    }
  });
});

describe("BrokerClient.call with a message that has a getter", () => {
  const Read: Api<{ readonly text: string }, string> = {
    ...Echo,
    encodeRequest: ({ text }) => new TextEncoder().encode(text),
  };

  it("rejects with the error that the getter throws", async () => {
    const { client, network } = await connected();
    const error = new Error("a getter");
    const odd = [
      {
        get text(): never {
          throw error;
        },
      },
      null as never,
      { text: Symbol("no") as never },
    ];
    const errors = await Promise.all(
      odd.map((message) => catchRejection(client.call(Read, message))),
    );
    expect(errors[0]).toBe(error);
    expect(errors.slice(1).map((error) => (error as Error).name)).toEqual([
      "TypeError",
      "TypeError",
    ]);
    const call = client.call(Read, { text: "next" });
    await nextTurn();
    network.socket.release(1);
    expect(await call).toBe("next");
    await client.close();
  });

  it("sends nothing if the getter closes the client or aborts the call", async () => {
    const controller = new AbortController();
    const world = await connected();
    const { client, network } = world;
    const aborting = track(client.call(
      Read,
      {
        get text() {
          controller.abort();
          return "aborted";
        },
      },
      { signal: controller.signal },
    ));
    await nextTurn();
    expect([getDetails(aborting.error)["reason"], getDetails(aborting.error)["sent"]]).toEqual([
      "ABORTED",
      "no",
    ]);
    const closing = track(client.call(Read, {
      get text() {
        void client.close();
        return "closed";
      },
    }));
    await nextTurn();
    expect([getDetails(closing.error)["reason"], getDetails(closing.error)["sent"]]).toEqual([
      "CLOSED",
      "no",
    ]);
    expect(network.socket.bodies).toEqual([]);
    expectNothingLeft(world);
  });

  it("sends a call that the getter makes before the original call", async () => {
    const { client, network } = await connected();
    const calls: ReturnType<typeof track>[] = [];
    calls.push(track(client.call(Read, {
      get text() {
        if (calls.length === 0) calls.push(track(client.call(Read, { text: "inner" })));
        return "outer";
      },
    })));
    await nextTurn();
    expect(network.socket.bodies).toEqual(["inner", "outer"]);
    await client.close();
    expect(calls.map(({ state }) => state)).toEqual(["rejected", "rejected"]);
  });
});

describe("BrokerClient.call with a custom Api object", () => {
  it("fails only that call if the object is malformed", async () => {
    const world = await connected({ maxInFlightRequestsPerConnection: 1 });
    const { client, network } = world;
    const odd = [
      undefined,
      null,
      {},
      { ...Echo, encodeRequest: () => "text" },
      { ...Echo, encodeRequest: () => undefined },
      { ...Echo, encodeRequest: undefined },
      { ...Echo, key: NaN },
      { ...Echo, maxVersion: NaN },
      { ...Echo, maxVersion: 1.5 },
      new Proxy(Echo, { get: throwing }),
    ] as unknown as (typeof Echo)[];
    for (const waits of [false, true]) {
      const first = waits && ["first", "second"].map((text) => track(client.call(Echo, text)));
      const calls = odd.map((api) => track(client.call(api, "x")));
      const last = track(client.call(Echo, "last"));
      await nextTurn();
      for (const _ of first || []) {
        network.socket.release(1);
        await nextTurn();
      }
      const states = calls.map(({ state }) => state);
      expect(states).toEqual(odd.map(() => "rejected"));
      network.socket.release(1);
      await nextTurn();
      expect(last.value).toBe("last");
    }
    expect(network.socket.bodies).toEqual(["last", "first", "second", "last"]);
    expect(network.sockets.length).toBe(1);
    await end(world);
  });

  it("affects only that call if the decoder misbehaves", async () => {
    const { client, network } = await connected();
    const read: [(body: Uint8Array) => unknown, outcome: unknown][] = [
      [() => undefined, { state: "resolved", value: undefined }],
      [() => null, { state: "resolved", value: null }],
      [() => ({
        get throttleTimeMs(): never {
          return throwing();
        },
      }), { state: "rejected", error: expect.any(Error) }],
      [() => {
        throw "text";
      }, { state: "rejected", error: "text" }],
      [() => {
        throw undefined;
      }, { state: "rejected", error: undefined }],
    ];
    for (const [decodeResponse, outcome] of read) {
      const call = track(
        client.call({ ...Echo, throttlesFrom: 0, decodeResponse } as never, "x" as never),
      );
      await nextTurn();
      network.socket.release(1);
      await nextTurn();
      expect(call).toEqual(outcome);
    }
    expect(network.sockets.length).toBe(1);
    await client.close();
  });

  it("accepts a class instance with private fields", async () => {
    class Own {
      readonly name = "Own";
      readonly key = 3;
      readonly minVersion = 0;
      readonly maxVersion = 4;
      readonly flexibleFrom = null;
      readonly #suffix = "!";
      encodeRequest(text: string): Uint8Array {
        return new TextEncoder().encode(text + this.#suffix);
      }
      decodeResponse(body: Uint8Array): string {
        return new TextDecoder().decode(body) + this.#suffix;
      }
    }
    const { client, network } = await connected();
    const calls = [client.call(new Own(), "a"), client.call(new Own(), "b", { version: 2 })];
    await nextTurn();
    network.socket.release(1);
    network.socket.release(1);
    expect(await Promise.all(calls)).toEqual(["a!!", "b!!"]);
    await client.close();
  });
});

describe("a BrokerClient whose broker reports an inverted version range", () => {
  it("rejects calls to that API with EncodeError", async () => {
    const broker = new FakeBroker();
    broker.versions = { Echo: { min: 4, max: 2 } };
    const { client } = await connected({}, createNetwork(broker));
    const error = await catchRejection(client.call(Echo, "x"));
    expect((error as Error).name).toBe("EncodeError");
    await client.close();
  });
});

describe("ClientError", () => {
  it("never contains the contents of a request", async () => {
    const secret = "a secret of the caller's";
    const world = await connected({
      maxInFlightRequestsPerConnection: 1,
      receiveMaxFrameBytes: 1000,
    });
    const { client, network, clock } = world;
    const controller = new AbortController();
    const calls = [
      client.call(Echo, secret, { timeoutMs: 500 }),
      client.call(Echo, secret, { signal: controller.signal }),
      client.call(Echo, secret, { timeoutMs: 10 }),
      client.call(Echo, secret.repeat(100)),
      client.call(Echo, secret),
    ].map(track);
    await clock.advance(10);
    controller.abort();
    await clock.advance(490);
    network.socket.close();
    await nextTurn();
    await client.close();
    const reasons = calls.map(({ error }) => getDetails(error)["reason"]);
    expect(reasons).toEqual(["CALL_TIMEOUT", "ABORTED", "CALL_TIMEOUT", "CLOSED", "CLOSED"]);
    for (const { error } of calls) {
      const all = [
        JSON.stringify(error),
        String(error),
        String((error as Error).stack),
        ...Object.values({ ...error as object }),
      ];
      expect(all.join()).not.toContain("secret");
    }
    expectNothingLeft(world);
  });
});
