import { inspect } from "node:util";
import { describe, expect, it } from "vitest";
import { ClientError, type ClientEvent, connectBroker, connectCluster } from "kafka-wire";
import { workersDialer } from "kafka-wire/client-parts";
import { ListGroups } from "kafka-wire/messages/list-groups";
import { SaslHandshakeServer } from "kafka-wire/messages/sasl-handshake";
import { FakeBroker, memoryDial } from "kafka-wire/testing";
import * as node from "../../../mod.ts";
import { type Deployment, P0, scenario } from "../../support/kit.ts";
import { catchRejection } from "../../support/promises.ts";

const PASSWORD = "correct-horse";

const CREDENTIALS = {
  "the sasl option": {
    sasl: { mechanism: "PLAIN", username: "alice", password: PASSWORD },
  },
  "a field of the authenticator": {
    sasl: {
      mechanism: "PLAIN",
      password: PASSWORD,
      start: () => ({
        respond: (challenge: Uint8Array | null) =>
          Promise.resolve({
            token: new TextEncoder().encode(challenge ? "" : `\0alice\0${PASSWORD}`),
            done: challenge !== null,
          }),
      }),
    },
  },
} as const;

function print(value: unknown): string {
  return inspect(value, { depth: Infinity, showHidden: true }) + JSON.stringify(value);
}

describe("an error of the application's code", () => {
  const thrown = Object.assign(new TypeError(`cannot open\n  at ${PASSWORD}`), { url: PASSWORD });
  const saslBroker = new FakeBroker({ sasl: { users: { alice: PASSWORD } } });
  saslBroker.on(SaslHandshakeServer, () => ({ errorCode: 0, mechanisms: [] }));
  const open = memoryDial(saslBroker);
  const reject = (error: Error) => () => Promise.reject(error);
  const fail = (error: Error) => () => {
    throw error;
  };
  const openBroken = () =>
    Promise.resolve({
      readable: new ReadableStream<Uint8Array>({ pull: fail(thrown) }),
      writable: new WritableStream<Uint8Array>(),
    });
  const censored = new Error(`cannot open\n  at 12:00 ${PASSWORD}`);
  censored.message = `a stack of ${censored.stack!.length} characters`;
  const places: Record<string, [Error, object]> = {
    "a dial function": [thrown, { dialer: fail(thrown) }],
    "a dial function that has replaced its message": [censored, { dialer: fail(censored) }],
    "resolve()": [thrown, { dialer: { open, resolve: reject(thrown) } }],
    "secure()": [thrown, { tls: true, dialer: { open, secure: reject(thrown) } }],
    "a dialer's stream": [thrown, { dialer: openBroken }],
    "a redirector": [thrown, { redirector: fail(thrown) }],
    "an asynchronous redirector": [thrown, { redirector: reject(thrown) }],
    "sasl.token()": [thrown, { sasl: { mechanism: "OAUTHBEARER", token: reject(thrown) } }],
    "a SASL mechanism": [thrown, { sasl: { mechanism: "PLAIN", start: fail(thrown) } }],
    "a SASL exchange": [thrown, {
      sasl: { mechanism: "PLAIN", start: () => ({ respond: reject(thrown) }) },
    }],
  };
  for (const [place, [original, options]] of Object.entries(places)) {
    it(`in ${place} is kept, but a logger prints only where it was thrown`, async () => {
      const common = { dialer: open, tls: false, ...options };
      for (
        const connect of [
          () => connectBroker({ host: "localhost", port: 9092, ...common }),
          () => connectCluster({ bootstrapServers: "localhost:9092", ...common }),
        ]
      ) {
        const error = await catchRejection(connect()) as Error;
        const cause = error.cause as Error & { original: unknown };
        expect(cause.original).toBe(original);
        expect(cause.stack).toContain("credentials.node.test.ts");
        // pino appends the message and the stack of each cause.
        expect([print(error), cause.message, cause.stack, cause.cause].join())
          .not.toContain(PASSWORD);
      }
    });
  }

  const callbacks: Record<string, (error: Error) => object> = {
    "a dialer": (error) => ({ dialer: reject(error) }),
    "a redirector": (error) => ({ redirector: fail(error) }),
    "an asynchronous redirector": (error) => ({ redirector: reject(error) }),
    "sasl.token()": (error) => ({ sasl: { mechanism: "OAUTHBEARER", token: reject(error) } }),
    "a SASL mechanism": (error) => ({ sasl: { mechanism: "PLAIN", start: fail(error) } }),
  };
  for (const [place, toOptions] of Object.entries(callbacks)) {
    const getMessage = async (error: Error) => {
      const options = { dialer: open, host: "localhost", port: 9092, tls: false };
      return (await catchRejection(connectBroker({ ...options, ...toOptions(error) })) as Error)
        .message;
    };

    it(`in ${place} is named by its code if that is an identifier, or else by its name`, async () => {
      const cases = [
        [{ code: "ENOENT" }, "ENOENT"],
        [{ code: 127 }, "RangeError"],
        [{ code: `get-token ${PASSWORD}` }, "RangeError"],
        [{ code: `ENOENT\n${PASSWORD}` }, "RangeError"],
        [{ code: "eyJhbGciOiJIUzI1NiJ9".repeat(5) }, "RangeError"],
        // Neither field alone makes it a ClientError.
        [{ problem: PASSWORD }, "RangeError"],
        [{ sent: "no", action: "log in" }, "RangeError"],
        [{ name: `get-token ${PASSWORD}` }, "UNKNOWN"],
      ] as const;
      for (const [fields, expected] of cases) {
        const message = await getMessage(Object.assign(new RangeError(PASSWORD), fields));
        expect(message).toContain(`: ${expected}`);
        expect(message).not.toContain(PASSWORD);
        if (place !== "a dialer") expect(message).toContain("see cause.original");
      }
    });

    it(`in ${place} is quoted if it is a ClientError`, async () => {
      const error = new ClientError("the vault is sealed", { reason: "DIALER_UNSUPPORTED" });
      expect(await getMessage(error)).toMatch(/the vault is sealed/i);
    });
  }

  it("is not quoted if it only has the fields of a ClientError", async () => {
    const token = () => Promise.reject({ problem: PASSWORD, sent: "no" });
    const sasl = { mechanism: "OAUTHBEARER", token } as const;
    const options = { dialer: open, host: "localhost", port: 9092, tls: false, sasl };
    expect(print(await catchRejection(connectBroker(options)))).not.toContain(PASSWORD);
  });

  const prefixed = new Error(`no luck\n    at login (${PASSWORD}:1:2)`);
  prefixed.message = `${prefixed.stack!.length} characters: ${prefixed.message}`;
  const secrets: Record<string, unknown> = {
    "an error with a stack frame in a message that was extended": prefixed,
    "an error with a tunnel": Object.assign(new Error("no luck"), { tunnel: `u:${PASSWORD}@p` }),
    "a string": `cannot open ${PASSWORD}`,
    "an object without a stack": { message: PASSWORD, toString: () => PASSWORD },
    "an error with a code": Object.assign(new Error(PASSWORD), { code: "ECONNREFUSED" }),
    "an error whose message has a line like a stack frame": new Error(
      `Command failed: get-token\n    at https://alice:${PASSWORD}@vault/login.js:1:1`,
    ),
    "an error with the message of its cause in its stack": Object.assign(new Error("no luck"), {
      stack: `Error: no luck\n    at dial (app.js:1:1)\nCaused by: Error: ${PASSWORD}`,
    }),
  };
  for (const [name, secret] of Object.entries(secrets)) {
    it(`is not printed if a dialer throws ${name}`, async () => {
      const dialer = () => Promise.reject(secret);
      const error = await catchRejection(connectBroker({ host: "localhost", port: 9092, dialer }));
      expect(error).toMatchObject({ name: "ClientError" });
      expect([print(error), ((error as Error).cause as Error)?.stack].join())
        .not.toContain(PASSWORD);
    });
  }

  it("is passed on if the dialer for Workers has wrapped it", async () => {
    const socket = () => ({
      opened: Promise.reject(thrown),
      closed: Promise.resolve(),
      close: () => Promise.resolve(),
    });
    const dialer = workersDialer(socket as never);
    const error = await catchRejection(connectBroker({ dialer, host: "b", port: 1 }));
    expect(error).toMatchObject({ code: "CONNECT_FAILED", cause: { original: thrown } });
  });

  it("is kept for a call that times out after connecting", async () => {
    const broker = new FakeBroker();
    let dial = memoryDial(broker);
    const dialer: typeof dial = (target, signal) => dial(target, signal);
    const client = await connectCluster({ dialer, bootstrapServers: "localhost:9092" });
    dial = fail(thrown);
    broker.disconnect("close");
    const error = await catchRejection(
      client.call(ListGroups, {}, { timeoutMs: 300, idempotent: true }),
    );
    await client.close();
    expect(error).toHaveProperty("cause.original", thrown);
  });

  it("does not replace the reason of an aborted signal", async () => {
    const controller = new AbortController();
    const { signal } = controller;
    const onEvent = ({ level }: { level: string }) => level === "warn" && controller.abort();
    const options = { dialer: fail(thrown), retryConnect: true, signal, onEvent };
    const error = await catchRejection(connectCluster({ bootstrapServers: "b:1", ...options }));
    expect((error as Error).cause).toBe(signal.reason);
  });
});

describe("the disconnected and stalled events", () => {
  const thrown = new Error(`Command failed: get-token --client-secret ${PASSWORD}`);
  const cluster = { sasl: { users: { alice: PASSWORD } } };
  const { sasl: working } = CREDENTIALS["a field of the authenticator"];

  function expectOriginal(events: readonly ClientEvent[]) {
    for (const type of ["disconnected", "stalled"]) {
      const event = events.findLast((it) => it.type === type)!;
      expect(event.message).toContain("see cause.original");
      expect(event).toHaveProperty("cause.original", thrown);
      if (type === "stalled") expect(event).toHaveProperty("error.cause.original", thrown);
    }
    expect(print(events)).not.toContain(PASSWORD);
  }

  scenario("have the error of a login while the client connects", async (t) => {
    const events: ClientEvent[] = [];
    const sasl = { mechanism: "PLAIN", start: () => ({ respond: () => Promise.reject(thrown) }) };
    const controller = new AbortController();
    const { signal } = controller;
    const onEvent = (event: ClientEvent) => events.push(event);
    const options = { sasl, tls: false, retryConnect: true, signal, onEvent };
    const connecting = catchRejection(t.connectCluster(options));
    await t.sleep(15_000);
    expectOriginal(events);
    controller.abort();
    await connecting;
  }, cluster);

  const clients = {
    "a producer": async (t: Deployment, options: object) => {
      const producer = await t.connectProducer(options);
      void t.sleep(2_000).then(() => producer.send({ ...P0, value: "v" })).catch(() => {});
      return producer;
    },
    "a consumer": async (t: Deployment, options: object) =>
      (await t.start({ ...options, groupId: "g" })).consumer,
    "a share consumer": async (t: Deployment, options: object) => {
      const consumer = await t.connectShareConsumer(options);
      void consumer.forEach(() => {}).catch(() => {});
      return consumer;
    },
  };
  for (const [name, start] of Object.entries(clients)) {
    scenario(`have the error of a login after ${name} has connected`, async (t) => {
      const sasl = { ...working };
      const client = await start(t, { sasl, tls: false });
      await t.sleep(1_000);
      sasl.start = () => ({ respond: () => Promise.reject(thrown) });
      for (const id of [1, 2, 3]) t.cluster.broker(id).disconnect("close");
      await t.sleep(25_000);
      expectOriginal(t.events.get(client)!);
    }, cluster);
  }
});

describe("a password", () => {
  for (const [place, credentials] of Object.entries(CREDENTIALS)) {
    it(`in ${place} appears in neither console.log nor JSON.stringify of a client`, async () => {
      const dial = memoryDial(new FakeBroker({ sasl: { users: { alice: PASSWORD } } }));
      const options = { tls: false, ...credentials } as const;
      const clients = [
        await connectBroker({ dialer: dial, host: "localhost", port: 9092, ...options }),
        await connectCluster({ dialer: dial, bootstrapServers: "localhost:9092", ...options }),
      ];
      const printed = clients.map(print).join();
      await Promise.all(clients.map((client) => client.close()));
      expect(printed).not.toContain(PASSWORD);
    });
  }

  const text = `alice:${PASSWORD}` as never;
  const address = { host: "localhost", port: 9092, tls: true } as const;
  const mistakes = {
    "the options of connectBroker": () => node.connectBroker(text),
    "the options of connectCluster": () => node.connectCluster(text),
    "the tls option": () => node.connectBroker({ ...address, tls: text }),
    "the sasl option": () => node.connectBroker({ ...address, sasl: text }),
    "the tls option of a portable client": () =>
      connectBroker({ dialer: memoryDial(new FakeBroker()), ...address, tls: text }),
    "a fake broker's sasl option": () => new FakeBroker({ sasl: text }),
    "a fake broker's users": () => new FakeBroker({ sasl: { users: text } }),
  };
  for (const [place, run] of Object.entries(mistakes)) {
    it(`that is passed as ${place} does not appear in the error`, async () => {
      const error = await catchRejection(Promise.resolve().then<unknown>(run));
      expect(error).toBeInstanceOf(node.OptionsError);
      expect(print(error)).not.toContain(PASSWORD);
    });
  }
});
