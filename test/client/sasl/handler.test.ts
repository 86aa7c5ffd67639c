// Drives the machines with only the public API. The clients use the same handler, so their tests
// cover the renewal of OAuth tokens and the failures of each mechanism.

import { describe, expect, it } from "vitest";
import { OptionsError, type SaslOptions } from "kafka-wire";
import {
  Cluster,
  type ClusterEffect,
  Connection,
  type ConnectionEffect,
  createSaslHandler,
} from "kafka-wire/client-parts";
import { ListGroups } from "kafka-wire/messages/list-groups";
import { FakeCluster, serve, VirtualClock } from "kafka-wire/testing";
import { hang } from "../../support/promises.ts";

type Effect = (ConnectionEffect | ClusterEffect) & { readonly connection?: string };

const OPTIONS = { seed: 1, tls: false, transport: { resolve: false } };
const ALICE = { username: "alice", password: "alice-secret" };
const PLAIN = { mechanism: "PLAIN", ...ALICE } as const;
const SCRAM = { mechanism: "SCRAM-SHA-256", ...ALICE } as const;
const CLIENT_CREDENTIALS: SaslOptions = {
  mechanism: "OAUTHBEARER",
  tokenEndpointUrl: "https://login.example.com/token",
  clientId: "shop",
  clientSecret: "secret",
};

/** Connects a machine to three fake brokers. Time passes only if `handle` gets a `nowMs`. */
function drive(machine: Connection | Cluster, sasl: SaslOptions) {
  const OAUTHBEARER = () => () => ({ principal: "alice" });
  const users = { alice: ALICE.password };
  const { brokers } = new FakeCluster({
    brokers: 3,
    defaultConfigs: { "connections.max.reauth.ms": "60000" },
    sasl: { users, mechanisms: { OAUTHBEARER } },
  });
  const clock = new VirtualClock();
  const handleSasl = createSaslHandler({ sasl, onReport: handle, clock });
  const sockets = new Map<string | undefined, ReturnType<typeof serve>>();
  const effects: Effect[] = [];
  let wake = () => {};

  function handle(input: object, nowMs = 0): void {
    machine.handle(input as never, nowMs);
    for (let effect: Effect | undefined; (effect = machine.poll());) {
      effects.push(effect);
      handleSasl(effect);
      perform(effect);
    }
    wake();
  }

  function perform(action: Effect): void {
    if (action.type !== "open" && action.type !== "write") return;
    const { connection, attempt } = action;
    const report = (it: object) => queueMicrotask(() => handle({ ...it, connection, attempt }));
    if (action.type === "write") {
      report({ type: "flushed", writeSeq: action.writeSeq });
      sockets.get(connection)!.receive(action.bytes);
      return;
    }
    const session = brokers.find(({ host }) => host === action.host)!.accept();
    const send = (bytes: Uint8Array) => report({ type: "received", bytes });
    const close = () => report({ type: "peerClosed" });
    sockets.set(connection, serve(session, { send, close, fail: close }));
    report({ type: "opened", remote: action.host });
  }

  /** Returns the effects of these types, once there are `count` of them. */
  async function waitFor(types: readonly Effect["type"][], count = 1): Promise<Effect[]> {
    const list = () => effects.filter(({ type }) => types.includes(type));
    while (list().length < count) await new Promise<void>((resolve) => wake = resolve);
    return list();
  }

  return { handle, waitFor, effects, clock };
}

function connect(sasl: SaslOptions, machineSasl: { readonly mechanism: string } = sasl) {
  const connection = new Connection({
    ...OPTIONS,
    host: "broker-1",
    port: 9092,
    sasl: machineSasl,
  });
  const driver = drive(connection, sasl);
  driver.handle({ type: "connect" });
  const getOutcome = async () => (await driver.waitFor(["ready", "disconnected"]))[0];
  return { ...driver, getOutcome };
}

describe("createSaslHandler", () => {
  const MECHANISMS: SaslOptions[] = [
    PLAIN,
    SCRAM,
    { mechanism: "SCRAM-SHA-512", ...ALICE },
    { mechanism: "OAUTHBEARER", token: () => "t0ken" },
  ];
  for (const sasl of MECHANISMS) {
    const { mechanism } = sasl;
    it(`logs a connection in with ${mechanism}, even if that has only the name`, async () => {
      expect(await connect(sasl).getOutcome()).toMatchObject({ type: "ready" });
      expect(await connect(sasl, { mechanism }).getOutcome()).toMatchObject({ type: "ready" });
    });
  }

  it("ends the attempt with AUTH_FAILED if the password is wrong", async () => {
    expect(await connect({ ...SCRAM, password: "wrong" }).getOutcome())
      .toMatchObject({ reason: "AUTH_FAILED" });
  });

  it("sends no credentials if the connection has another mechanism", async () => {
    const { getOutcome, effects } = connect(PLAIN, SCRAM);
    const message = expect.stringContaining("uses SCRAM-SHA-256, but its SASL handler uses PLAIN");
    expect(await getOutcome()).toMatchObject({ reason: "AUTH_FAILED", detail: { message } });
    expect(effects.filter((effect) => effect.type === "write" && effect.secret)).toEqual([]);
  });

  it("keeps the concurrent logins of a cluster apart", async () => {
    const cluster = new Cluster({ ...OPTIONS, bootstrapServers: "broker-1:9092", sasl: SCRAM });
    const { handle, waitFor } = drive(cluster, SCRAM);
    for (const node of [1, 2, 3]) {
      handle({ type: "call", id: node, api: ListGroups, message: {}, route: { node } });
    }
    const outcomes = await waitFor(["callCompleted", "callFailed"], 3);
    expect(outcomes.map(({ type }) => type)).toEqual(Array(3).fill("callCompleted"));
  });

  it("starts a new exchange for a reauthentication", async () => {
    const { handle, waitFor, getOutcome } = connect(SCRAM);
    await getOutcome();
    handle({ type: "tick" }, 58_000);
    const effects = await waitFor(["evaluateChallenge", "disconnected"], 5);
    expect(effects).toMatchObject([0, 1, 2, 0, 1].map((round) => ({ round })));
  });

  const ENDINGS: [name: string, input: object, nowMs: number][] = [
    ["is reset", { type: "reset", reason: "test" }, 0],
    ["is closed", { type: "close" }, 0],
    ["times out", { type: "tick" }, 20_000],
  ];
  for (const [name, input, nowMs] of ENDINGS) {
    it(`aborts the signal of a mechanism when its attempt ${name}`, async () => {
      const signals: AbortSignal[] = [];
      const { handle, waitFor } = connect({
        mechanism: "OAUTHBEARER",
        start(signal) {
          signals.push(signal);
          return {
            respond: async (challenge) => challenge ? await hang() : { token: Uint8Array.of(1) },
          };
        },
      });
      await waitFor(["evaluateChallenge"], 2);
      expect(signals.map(({ aborted }) => aborted)).toEqual([false]);
      handle(input, nowMs);
      expect(signals[0]!.aborted).toBe(true);
    });
  }

  it("waits for a slow OAuth token, and keeps it for the next attempt", async () => {
    const { fetch } = globalThis;
    const { handle, waitFor, getOutcome, clock } = connect(CLIENT_CREDENTIALS);
    let requestCount = 0;
    globalThis.fetch = async () => {
      requestCount++;
      await clock.advance(6_000);
      return Response.json({ access_token: "t0ken", expires_in: 3_600 });
    };
    try {
      expect(await getOutcome()).toMatchObject({ type: "ready" });
      handle({ type: "reset", reason: "test" });
      handle({ type: "connect" });
      await waitFor(["ready"], 2);
      expect(requestCount).toBe(1);
    } finally {
      globalThis.fetch = fetch;
    }
  });

  it("rejects invalid options without quoting the credentials", () => {
    const onReport = () => {};
    const INVALID = [
      SCRAM,
      { sasl: SCRAM },
      { sasl: ALICE.password, onReport },
      { sasl: { mechanism: "SCRAM-SHA-256" }, onReport },
      { sasl: { ...SCRAM, mechanism: "GSSAPI" }, onReport },
    ];
    for (const options of INVALID) {
      expect(() => createSaslHandler(options as never)).toThrow(OptionsError);
      expect(() => createSaslHandler(options as never)).not.toThrow(ALICE.password);
    }
  });
});
