import { describe, expect, it } from "vitest";
import type { BrokerClient } from "../../../codec/client/promises/broker_client.ts";
import type { Dialer, Duplex } from "../../../codec/client/dialers/dialer.ts";
import { ClientError } from "../../../codec/client/client_error.ts";
import type { Api } from "../../../codec/protocol/wire/mod.ts";
import {
  connected,
  connecting,
  Echo,
  expectNothingLeft,
  flush,
  getDetails,
  getRejection,
  Pipe,
  SKIP_NEGOTIATION,
  SUPPORTED_VERSIONS,
  TestBroker,
  threeStepDialer,
  track,
  watchRejections,
} from "./kit.ts";

/** Runs `act` and fails if it causes an unhandled rejection. */
async function withoutUnhandledRejections(act: () => Promise<void>): Promise<void> {
  const rejections = watchRejections();
  try {
    await act();
    for (let i = 0; i < 3; i++) await flush();
    expect(rejections.found).toEqual([]);
  } finally {
    rejections.stop();
  }
}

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
  [{
    get code(): never {
      return throwing();
    },
  }, "UNKNOWN"],
  [{
    get name(): never {
      return throwing();
    },
  }, "UNKNOWN"],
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
    const attempt = await connecting(
      { tls: true },
      (broker) => threeStepDialer(broker, other),
    );
    expect(attempt.connecting.error).toBeInstanceOf(ClientError);
    expectNothingLeft(attempt);
    return { ...getDetails(attempt.connecting.error), message: String(attempt.connecting.error) };
  }

  for (const step of steps) {
    it(`throws or rejects with any value in ${step}()`, async () => {
      await withoutUnhandledRejections(async () => {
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
    });
  }

  it("resolves a host to something other than addresses", async () => {
    await withoutUnhandledRejections(async () => {
      const odd = [undefined, null, "10.0.0.1", 5, {}, [1], ["10.0.0.1", null], { length: 1 }];
      for (const addresses of odd) {
        const { reason, code } = await failureWith({
          resolve: () => Promise.resolve(addresses as never),
        });
        expect({ reason, code }).toEqual({ reason: "DNS_FAILED", code: "NOT_ADDRESSES" });
      }
    });
  });

  for (const step of ["open", "secure"] as const) {
    it(`returns something other than streams from ${step}()`, async () => {
      await withoutUnhandledRejections(async () => {
        for (const duplex of invalidDuplexes()) {
          const { reason, code } = await failureWith({
            [step]: () => Promise.resolve(duplex as never),
          });
          expect(reason).toBe(reasons[step]);
          expect(["NOT_A_DUPLEX", "Error"]).toContain(code); // "Error" comes from a throwing getter.
        }
      });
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
    await withoutUnhandledRejections(async () => {
      const pipe = new Pipe();
      const dial = () => Promise.resolve(pipe.duplex);
      const { client, clock } = await connected(SKIP_NEGOTIATION, new TestBroker(), dial);
      pipe.duplex.writable.getWriter(); // nothing has been written yet
      const call = track(client.call(Echo, "x"));
      await flush();
      expect(getDetails(call.error)["reason"]).toBe("PEER_CLOSED");
      expect(pipe.ended.free).toBe(1);
      await client.close();
      expect(clock.timers).toBe(0);
    });
  });

  it("returns streams that have already ended", async () => {
    await withoutUnhandledRejections(async () => {
      const over: ((pipe: Pipe) => void)[] = [
        ({ source }) => source.close(),
        ({ source }) => source.error(undefined),
        ({ sink }) => sink.error("gone"),
        ({ duplex }) => void duplex.writable.close(),
        ({ duplex }) => void duplex.writable.abort(),
        ({ duplex }) => void duplex.readable.cancel(),
      ];
      for (const end of over) {
        const pipe = new Pipe();
        end(pipe);
        const attempt = await connecting({}, () => () => Promise.resolve(pipe.duplex));
        expect(getDetails(attempt.connecting.error)["reason"]).toBe("PEER_CLOSED");
        expect(attempt.clock.timers).toBe(0);
        expect(pipe.ended.free).toBe(1);
      }
    });
  });

  it("returns a thenable that settles twice", async () => {
    await withoutUnhandledRejections(async () => {
      const broker = new TestBroker();
      const odd = {
        then(resolve: (duplex: Duplex) => void, reject: (error: Error) => void) {
          resolve(broker.open());
          resolve(new Pipe().duplex);
          reject(new Error("no"));
          throw new Error("too late");
        },
      };
      const attempt = await connecting({}, () => () => odd as never, broker);
      expect(attempt.connecting.state).toBe("resolved");
      await attempt.connecting.value!.close();
      const plain = await connecting({}, ({ open }) => open as never, new TestBroker());
      expect(plain.connecting.state).toBe("rejected"); // `open` is called without its `this`.
    });
  });

  it("uses the client while dialing", async () => {
    await withoutUnhandledRejections(async () => {
      const broker = new TestBroker();
      let use = () => {};
      const world = await connected({}, broker, (target, signal) => {
        use();
        return broker.dial(target, signal);
      });
      const { client, clock } = world;
      const calls: ReturnType<typeof track>[] = [];
      use = () => {
        use = () => {};
        calls.push(track(client.call(Echo, "from inside")));
      };
      broker.session.disconnect();
      await flush();
      calls.push(track(client.call(Echo, "from outside")));
      await clock.advance(50);
      expect(broker.session.texts).toEqual(["from outside", "from inside"]);
      broker.session.disconnect();
      await flush();
      expect(calls.map(({ state }) => state)).toEqual(["rejected", "rejected"]);
      use = () => void client.close();
      calls.push(track(client.call(Echo, "never")));
      await clock.advance(50);
      expect(calls.map(({ state }) => state)).toEqual(["rejected", "rejected", "rejected"]);
      expectNothingLeft(world);
    });
  });

  it("uses the client from an abort listener", async () => {
    await withoutUnhandledRejections(async () => {
      const broker = new TestBroker();
      const calls: ReturnType<typeof track>[] = [];
      const aborted = () => {
        if (calls.length < 3) calls.push(track(client.call(Echo, "from inside")));
        else void client.close();
      };
      const world = await connected({}, broker, (target, signal) => {
        signal.addEventListener("abort", aborted);
        return broker.dial(target, signal);
      });
      const { client } = world;
      for (let i = 0; i < 4; i++) {
        const call = track(client.call(Echo, "x"));
        await flush();
        broker.session.disconnect();
        await world.clock.advance(50);
        expect(call.state).toBe("rejected");
      }
      expect(calls.length).toBe(3);
      expect(calls.map(({ state }) => state)).toEqual(["rejected", "rejected", "rejected"]);
      await client.close();
      expectNothingLeft(world);
    });
  });
});

describe("a BrokerClient tolerates a socket write that", () => {
  /** Connects a client whose socket runs `act` inside each write. */
  async function connectWithWriteHook(act: (client: BrokerClient, text: string) => void) {
    const broker = new TestBroker();
    const world = await connected({ maxInFlightRequestsPerConnection: 2 }, broker);
    broker.onRequest = ({ text }) => act(world.client, text);
    return world;
  }

  it("closes the client", async () => {
    await withoutUnhandledRejections(async () => {
      const world = await connectWithWriteHook((client) => void client.close());
      const calls = ["a", "b", "c"].map((text) => track(world.client.call(Echo, text)));
      await flush();
      expect(calls.map(({ error }) => getDetails(error)["reason"])).toEqual([
        "LOCAL_CLOSE",
        "CLOSED",
        "CLOSED",
      ]);
      expect(calls.map(({ error }) => getDetails(error)["sent"])).toEqual(["maybe", "no", "no"]);
      expectNothingLeft(world);
    });
  });

  it("aborts the call that is being written", async () => {
    await withoutUnhandledRejections(async () => {
      const controllers = new Map(["a", "b", "c"].map((text) => [text, new AbortController()]));
      const world = await connectWithWriteHook((_, text) => controllers.get(text)!.abort());
      const calls = [...controllers].map(([text, { signal }]) =>
        track(world.client.call(Echo, text, { signal }))
      );
      await flush();
      for (let i = 0; i < 3; i++, await flush()) {
        if (world.broker.session.pendingRequests > 0) world.broker.session.respond();
      }
      expect(calls.map(({ error }) => getDetails(error)["sent"])).toEqual([
        "maybe",
        "maybe",
        "maybe",
      ]);
      expect(world.broker.session.texts).toEqual(["a", "b", "c"]);
      await world.client.close();
      expectNothingLeft(world);
    });
  });

  it("throws any value", async () => {
    await withoutUnhandledRejections(async () => {
      for (const [error] of ODD_ERRORS) {
        const writable = new WritableStream({
          write: () => {
            throw error;
          },
        });
        const duplex = { readable: new ReadableStream(), writable };
        const world = await connected(
          SKIP_NEGOTIATION,
          new TestBroker(),
          () => Promise.resolve(duplex),
        );
        const call = track(world.client.call(Echo, "x"));
        await flush();
        expect(getDetails(call.error)["reason"]).toBe("PEER_CLOSED");
        await world.client.close();
        expectNothingLeft(world);
      }
    });
  });
});

describe("BrokerClient.call with a message that has a getter", () => {
  const Read: Api<{ readonly text: string }, string> = {
    ...Echo,
    encodeRequest: ({ text }) => new TextEncoder().encode(text),
  };

  it("rejects with the error that the getter throws", async () => {
    await withoutUnhandledRejections(async () => {
      const { client, broker } = await connected();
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
        odd.map((message) => getRejection(client.call(Read, message))),
      );
      expect(errors[0]).toBe(error);
      expect(errors.slice(1).map((error) => (error as Error).name)).toEqual([
        "TypeError",
        "TypeError",
      ]);
      const call = client.call(Read, { text: "next" });
      await flush();
      broker.session.respond();
      expect(await call).toBe("next");
      await client.close();
    });
  });

  it("sends nothing if the getter closes the client or aborts the call", async () => {
    await withoutUnhandledRejections(async () => {
      const controller = new AbortController();
      const world = await connected();
      const { client, broker } = world;
      const aborting = track(client.call(Read, {
        get text() {
          controller.abort();
          return "aborted";
        },
      }, { signal: controller.signal }));
      await flush();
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
      await flush();
      expect([getDetails(closing.error)["reason"], getDetails(closing.error)["sent"]]).toEqual([
        "CLOSED",
        "no",
      ]);
      expect(broker.session.texts).toEqual([]);
      expectNothingLeft(world);
    });
  });

  it("sends a call that the getter makes before the original call", async () => {
    const { client, broker } = await connected();
    const calls: ReturnType<typeof track>[] = [];
    calls.push(track(client.call(Read, {
      get text() {
        if (calls.length === 0) calls.push(track(client.call(Read, { text: "inner" })));
        return "outer";
      },
    })));
    await flush();
    expect(broker.session.texts).toEqual(["inner", "outer"]);
    await client.close();
    expect(calls.map(({ state }) => state)).toEqual(["rejected", "rejected"]);
  });
});

describe("BrokerClient.call with a custom Api object", () => {
  it("fails only that call if the object is malformed", async () => {
    await withoutUnhandledRejections(async () => {
      const world = await connected({ maxInFlightRequestsPerConnection: 1 });
      const { client, broker } = world;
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
        await flush();
        for (const _ of first || []) {
          broker.session.respond();
          await flush();
        }
        const states = calls.map(({ state }) => state);
        expect(states).toEqual(odd.map(() => "rejected"));
        broker.session.respond();
        await flush();
        expect(last.value).toBe("last");
      }
      expect(broker.session.texts).toEqual(["last", "first", "second", "last"]);
      expect(broker.sessions.length).toBe(1);
      await client.close();
      expectNothingLeft(world);
    });
  });

  it("affects only that call if the decoder misbehaves", async () => {
    await withoutUnhandledRejections(async () => {
      const { client, broker } = await connected();
      const read: [(body: Uint8Array) => unknown, outcome: unknown][] = [
        [() => undefined, { state: "resolved", value: undefined }],
        [() => null, { state: "resolved", value: null }],
        [() => ({
          get throttleTimeMs(): never {
            return throwing();
          },
        }), { state: "resolved", value: expect.anything() }],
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
        await flush();
        broker.session.respond();
        await flush();
        expect(call).toEqual(outcome);
      }
      expect(broker.sessions.length).toBe(1);
      await client.close();
    });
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
    const { client, broker } = await connected();
    const calls = [client.call(new Own(), "a"), client.call(new Own(), "b", { version: 2 })];
    await flush();
    broker.session.respond();
    broker.session.respond();
    expect(await Promise.all(calls)).toEqual(["a!!", "b!!"]);
    await client.close();
  });
});

describe("a BrokerClient whose broker reports an inverted version range", () => {
  it("rejects calls to that API with EncodeError", async () => {
    const broker = new TestBroker();
    broker.versions = { ...SUPPORTED_VERSIONS, 3: { min: 5, max: 2 } };
    const { client } = await connected({}, broker);
    const error = await getRejection(client.call(Echo, "x"));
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
    const { client, broker, clock } = world;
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
    broker.session.disconnect();
    await flush();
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
