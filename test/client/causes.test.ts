// Combines every kind of outage with every operation that waits. Whatever the operation is, its
// error has to name the cause, and give the advice for that cause.

import { describe, expect, it } from "vitest";
import {
  ClientError,
  type ClientEvent,
  type ClientStatus,
  ErrorCode,
  type Producer,
} from "kafka-wire";
import { ListGroups } from "kafka-wire/messages/list-groups";
import { MetadataServer } from "kafka-wire/messages/metadata";
import type { Fault } from "kafka-wire/testing";
import type { Dialer } from "../../codec/client/dialers/dialer.ts";
import { Deployment, ONE_BROKER, P0, scenario, TWO_TOPICS } from "../support/kit.ts";
import { createSocketError, Network } from "../support/network.ts";
import { catchClientError } from "../support/promises.ts";
import { isMarkedSlow, slowUnless, splitSweep } from "../support/slow.ts";

const ORDER = { ...P0, value: "a" };
/** Long enough for a stall, and shorter than the retries of a login that used to work. */
const TIMEOUT_MS = 14_000;
const PRODUCER = { maxBlockMs: TIMEOUT_MS, deliveryTimeoutMs: TIMEOUT_MS };

/** A cluster whose clients use DNS, TLS and SASL, each of which a test can break. */
class SecureDeployment extends Deployment {
  readonly network = new Network(this.cluster.brokers, { clock: this.clock, latencyMs: 7 });
  readonly warnings: ClientEvent[] = [];
  readonly options;
  tlsError: Error | undefined;
  getToken = () => "valid";

  constructor(seed: number) {
    const OAUTHBEARER = () => (token: Uint8Array) =>
      new TextDecoder().decode(token).includes("Bearer valid")
        ? { principal: "alice" }
        : { error: "the token is revoked" };
    super({ ...TWO_TOPICS, sasl: { mechanisms: { OAUTHBEARER } } });
    const dialer: Dialer = {
      ...this.network.dialer,
      secure: (duplex) => this.tlsError ? Promise.reject(this.tlsError) : Promise.resolve(duplex),
    };
    this.options = {
      seed,
      dialer,
      tls: true,
      sasl: { mechanism: "OAUTHBEARER", token: () => this.getToken() },
      connectTimeoutMs: 2_000,
      defaultApiTimeoutMs: TIMEOUT_MS,
      onEvent: (event: ClientEvent) => event.level === "warn" && this.warnings.push(event),
    } as const;
  }

  inject(fault: Fault): void {
    this.cluster.injectFault({ ...fault, times: Infinity });
  }

  cutConnections(): void {
    for (const socket of this.network.listOpenSockets()) socket.cut();
  }

  /** Makes the brokers advertise `private-N:9092`, while they still serve as bootstrap servers. */
  advertisePrivateHosts(breakHost: (host: string) => void): void {
    for (const id of [1, 2, 3]) breakHost(`private-${id}`);
    this.on(MetadataServer, (request, next) => {
      const response = next(request)!;
      const brokers = response.brokers!.map((it) => ({ ...it, host: `private-${it.nodeId}` }));
      return { ...response, brokers };
    });
  }
}

interface Outage {
  start(t: SecureDeployment): void;
  /** Whether the client's open connections survive the start of the outage. */
  readonly keepsConnections?: boolean;
  readonly problem: RegExp;
  readonly advice: RegExp;
  readonly fields?: Partial<ClientError>;
}

const setMode = (t: SecureDeployment, host: string, mode: "down" | "blackHole" | "hangUp") => {
  Object.assign(t.network.listener(`${host}:9092`), { mode, broker: t.cluster.broker(1) });
};
const HOSTS = ["broker-1", "broker-2", "broker-3"];
const FIX_LISTENERS = /advertised\.listeners.* redirect rule/;

const WRONG_ADDRESSES: Record<string, Outage> = {
  "the advertised names do not resolve": {
    start: (t) => t.advertisePrivateHosts((host) => t.network.dns.set(host, null)),
    problem: /cannot resolve private-\d/,
    advice: FIX_LISTENERS,
    fields: { lastFailure: "DNS_FAILED", code: "ENOTFOUND" },
  },
  "the advertised ports are closed, and a bootstrap server is down": {
    start(t) {
      t.advertisePrivateHosts((host) => setMode(t, host, "down"));
      t.network.dns.set("broker-3", null);
    },
    problem: /private-\d:9092.* ECONNREFUSED/,
    advice: FIX_LISTENERS,
    fields: { lastFailure: "CONNECT_REFUSED", code: "ECONNREFUSED" },
  },
  "a firewall drops the packets for the advertised addresses": {
    start: (t) => t.advertisePrivateHosts((host) => setMode(t, host, "blackHole")),
    problem: /private-\d:9092.* connect timed out/,
    advice: FIX_LISTENERS,
    fields: { lastFailure: "CONNECT_TIMEOUT" },
  },
  "the advertised ports are forwarded to nothing": {
    start: (t) => t.advertisePrivateHosts((host) => setMode(t, host, "hangUp")),
    problem: /private-\d:9092.* closed the connection/,
    advice: FIX_LISTENERS,
    fields: { lastFailure: "PEER_CLOSED" },
  },
};

const OUTAGES: Record<string, Outage> = {
  ...WRONG_ADDRESSES,
  "the brokers refuse connections": {
    start: (t) => HOSTS.forEach((host) => setMode(t, host, "down")),
    problem: /broker-\d:9092.* ECONNREFUSED/,
    advice: /^Check that the broker is running/,
    fields: { lastFailure: "CONNECT_REFUSED", code: "ECONNREFUSED" },
  },
  "DNS fails": {
    start: (t) => HOSTS.forEach((host) => t.network.dns.set(host, null)),
    problem: /cannot resolve broker-\d/,
    advice: /^Check the host name/,
    fields: { lastFailure: "DNS_FAILED", code: "ENOTFOUND" },
  },
  "connecting times out": {
    start: (t) => HOSTS.forEach((host) => setMode(t, host, "blackHole")),
    problem: /connect timed out after \d+ ms/,
    advice: /the network, or increase connectTimeoutMs/,
    fields: { lastFailure: "CONNECT_TIMEOUT" },
  },
  "a load balancer closes every connection": {
    start: (t) => HOSTS.forEach((host) => setMode(t, host, "hangUp")),
    problem: /closed the connection/,
    advice: /proxy or firewall/,
    fields: { lastFailure: "PEER_CLOSED" },
  },
  "the TLS handshake fails": {
    start: (t) => t.tlsError = createSocketError("ERR_SSL_WRONG_VERSION_NUMBER"),
    problem: /does not use TLS/,
    advice: /matches the tls and sasl options/,
    fields: { lastFailure: "TLS_HANDSHAKE", code: "PEER_NOT_TLS" },
  },
  "the certificates have expired": {
    start: (t) =>
      t.tlsError = new ClientError("", { reason: "TLS_IDENTITY", code: "CERT_HAS_EXPIRED" }),
    problem: /CERT_HAS_EXPIRED/,
    advice: /^Renew the certificate/,
    fields: { code: "CERT_HAS_EXPIRED", tlsProblem: "expired" },
  },
  "the brokers reject the login": {
    start: (t) => t.getToken = () => "old-token",
    problem: /the token is revoked/,
    advice: /credentials have expired or were revoked/,
    fields: { lastFailure: "AUTH_FAILED" },
  },
  "the token provider fails": {
    start(t) {
      t.getToken = () => {
        throw new Error("unavailable");
      };
    },
    problem: /token/,
    advice: /^Check the service that issues the tokens/,
    fields: { lastFailure: "TOKEN_UNAVAILABLE" },
  },
  "the brokers are frozen": {
    start: (t) => [1, 2, 3].forEach((id) => t.cluster.freeze(id)),
    keepsConnections: true,
    problem: /broker-\d:9092.* (has not responded|timed out)/,
    advice: /check (the|that) (broker|address and the network)/i,
  },
  "the client exceeds a quota": {
    start: (t) => t.inject({ kind: "throttle", throttleTimeMs: 150_000 }),
    keepsConnections: true,
    problem: /exceeded a quota/,
    advice: /^Raise the quota/,
    fields: { code: "THROTTLED" },
  },
};

/** Connects a client while all is well, and returns a function that waits for the brokers. */
type Operation = (t: SecureDeployment) => Promise<() => Promise<unknown>>;

/** Throws the error of a client's stall, or the error with which it has failed. */
async function throwStatus(t: Deployment, client: { status(): ClientStatus }): Promise<never> {
  await t.sleep(TIMEOUT_MS);
  await t.until(() => client.status().error, 30_000);
  throw client.status().error;
}

function connectTransactional(t: SecureDeployment, more: object = {}): Promise<Producer> {
  const options = { maxBlockMs: TIMEOUT_MS, transactionTimeoutMs: TIMEOUT_MS };
  return t.connectProducer({ ...t.options, ...options, transactionalId: "t", ...more });
}

const OPERATIONS: Record<string, Operation> = {
  async "a send to a known topic"(t) {
    const producer = await t.connectProducer({ ...t.options, ...PRODUCER });
    await producer.send(ORDER);
    return () => producer.send(ORDER);
  },
  async "a send to a new topic"(t) {
    const producer = await t.connectProducer({ ...t.options, ...PRODUCER });
    return () => producer.send(ORDER);
  },
  async "a transaction"(t) {
    const producer = await connectTransactional(t);
    await producer.transaction((it) => it.send(ORDER));
    return () => producer.transaction((it) => it.send(ORDER));
  },
  async "a transaction that has to add its partitions"(t) {
    const producer = await connectTransactional(t, { maxApiVersions: { Produce: 11 } });
    await producer.transaction((it) => it.send(ORDER));
    return () => producer.transaction((it) => it.send(ORDER));
  },
  async "the commit of a transaction"(t) {
    const producer = await connectTransactional(t);
    const pending = [producer.transaction((it) => it.send(ORDER).then(() => t.sleep(3_000)))];
    return () => pending.pop() ?? producer.transaction((it) => it.send(ORDER));
  },
  async "a commit of offsets"(t) {
    const options = { groupId: "g", partitions: [P0], enableAutoCommit: false };
    const consumer = await t.connectConsumer({ ...t.options, ...options });
    return () => consumer.commitOffsets([{ ...P0, offset: 0n }]);
  },
  async "a consumer without a group"(t) {
    const { consumer } = await t.start(t.options);
    return () => throwStatus(t, consumer);
  },
  async "a group's member"(t) {
    const { consumer } = await t.start({ ...t.options, groupId: "g" });
    return () => throwStatus(t, consumer);
  },
  async "a share consumer"(t) {
    const consumer = await t.connectShareConsumer(t.options);
    consumer.forEach(() => {}).catch(() => {});
    return () => throwStatus(t, consumer);
  },
  async "listOffsets"(t) {
    const admin = await t.connectAdmin(t.options);
    return () => admin.listOffsets("orders", "end");
  },
  async "describeGroup"(t) {
    t.setCommitted(0);
    const admin = await t.connectAdmin(t.options);
    return () => admin.describeGroup("g", { timeoutMs: TIMEOUT_MS });
  },
  async "resetOffsets"(t) {
    const admin = await t.connectAdmin(t.options);
    return () => admin.resetOffsets("g", [{ ...P0, offset: 0n }]);
  },
  ...Object.fromEntries(
    ([
      "controller",
      { node: 1 },
      { leader: "orders", partition: 0 },
      { coordinator: "group", key: "g" },
    ] as const).map((route): [string, Operation] => [
      `a call to ${JSON.stringify(route)}`,
      async (t) => {
        const client = await t.connectCluster(t.options);
        await client.ready(route);
        return () => client.call(ListGroups, {}, { route, idempotent: true });
      },
    ]),
  ),
};

/** These need no particular broker, so a bootstrap server can serve them. */
const ANY_BROKER_OPERATIONS: Record<string, Operation> = {
  async "a new subscription"(t) {
    const consumer = await t.connectConsumer({ ...t.options, groupId: "g" });
    return () => consumer.subscribe([/refunds/]);
  },
  async "describeTopics"(t) {
    const admin = await t.connectAdmin(t.options);
    return () => admin.describeTopics();
  },
  async "a metadata refresh"(t) {
    const client = await t.connectCluster(t.options);
    return () => client.refreshMetadata();
  },
};

function expectCause(error: ClientError, { problem, advice, fields }: Outage): void {
  expect({ ...error }, error.message).toMatchObject({
    problem: expect.stringMatching(problem),
    advice: expect.stringMatching(advice),
    ...fields,
  });
}

/** Repeats an operation until it fails. A quota, for example, holds up only the second request. */
async function repeat(act: () => Promise<unknown>): Promise<void> {
  for (let i = 0; i < 10; i++) await act();
}

/** The seed decides which connection fails last, on which the error must not depend. */
function testWithSeeds(name: string, body: (t: SecureDeployment) => Promise<void>): void {
  const all = [1, 2, 3];
  for (const [mark, seeds] of isMarkedSlow(name) ? [["", all] as const] : splitSweep(all, 3)) {
    it(name + mark, async () => {
      for (const seed of seeds) await new SecureDeployment(seed).run(body);
    });
  }
}

for (const [row, [outageName, outage]] of Object.entries(OUTAGES).entries()) {
  describe(`When ${outageName}`, () => {
    const isWrongAddress = outageName in WRONG_ADDRESSES;
    const operations = { ...OPERATIONS, ...!isWrongAddress && ANY_BROKER_OPERATIONS };
    for (const [column, [name, prepare]] of Object.entries(operations).entries()) {
      testWithSeeds(`${name} names the cause${slowUnless(row === column)}`, async (t) => {
        // Only new metadata tells a running client of the new addresses.
        if (isWrongAddress) Object.assign(t.options, { metadataMaxAgeMs: 300 });
        const act = await prepare(t);
        await t.sleep(1_000);
        outage.start(t);
        if (!outage.keepsConnections) t.cutConnections();
        await t.sleep(isWrongAddress ? 1_500 : 100);
        expectCause(await catchClientError(repeat(act)), outage);
      });
    }
    if (!isWrongAddress) return;

    testWithSeeds(
      `a signal that ends connecting names the cause${slowUnless(row === 0)}`,
      async (t) => {
        outage.start(t);
        const timeout = new AbortController();
        t.clock.schedule(3_000, () => timeout.abort("late"));
        const error = await catchClientError(
          t.connectProducer({ ...t.options, signal: timeout.signal }),
        );
        expect([error.reason, error.cause]).toEqual(["ABORTED", "late"]);
        expectCause(error, outage);
      },
    );

    for (const connect of ["connectProducer", "connectConsumer", "connectShareConsumer"] as const) {
      testWithSeeds(`${connect} warns, and names the cause${slowUnless(row === 0)}`, async (t) => {
        outage.start(t);
        const options = { ...t.options, ...connect === "connectProducer" && PRODUCER };
        const error = await catchClientError(t[connect](options));
        expectCause(error, outage);
        expect(t.warnings).toMatchObject([{ type: "stalled", error: { advice: error.advice } }]);
      });
    }
  });
}

describe("While one leader is reachable and the others are not", () => {
  const WAITS: Record<string, (t: SecureDeployment) => Promise<unknown>> = {
    "a consumer that looks up the ends": (t) => t.connectConsumer({ ...t.options, until: "end" }),
    "a consumer that keeps trying to connect": (t) =>
      t.connectConsumer({ ...t.options, until: "end", retryConnect: true }),
    "a consumer that keeps trying to connect with a short timeout": (t) =>
      t.connectConsumer({
        ...t.options,
        until: "end",
        retryConnect: true,
        defaultApiTimeoutMs: 3_000,
      }),
    "a consumer that starts at the ends": (t) =>
      t.start({ ...t.options, autoOffsetReset: "latest" }),
    "a consumer that adds a topic": async (t) => {
      const options = { groupId: "g", topics: ["refunds"], autoOffsetReset: "latest" } as const;
      const { consumer } = await t.start({ ...t.options, ...options });
      await consumer.subscribe(["refunds", "orders"]);
    },
    "a producer": async (t) => {
      const producer = await t.connectProducer(t.options);
      await producer.sendAll([0, 1, 2].map((partition) => ({ ...ORDER, partition })));
    },
    "listOffsets": async (t) => (await t.connectAdmin(t.options)).listOffsets("orders", "end"),
  };

  for (const [index, [name, wait]] of Object.entries(WAITS).entries()) {
    testWithSeeds(
      `the warnings of ${name} name a failed connection${slowUnless(index < 3)}`,
      async (t) => {
        for (const topic of ["orders", "refunds"]) t.cluster.setLeader(topic, 0, 1);
        t.cluster.setCoordinator("g", 1);
        for (const host of ["broker-2", "broker-3"]) {
          t.network.listener(`${host}:9092`).mode = "down";
        }
        const waiting = wait(t).catch(() => {});
        await t.sleep(80_000);
        const errors = t.warnings.flatMap((it) => it.type === "stalled" ? it.error : []);
        expect(errors).not.toEqual([]);
        for (const { problem } of errors) {
          expect(problem).toMatch(
            /broker-[23]:9092.* ECONNREFUSED/,
          );
        }
        t.network.heal();
        await waiting;
      },
    );
  }

  testWithSeeds(
    "the warning names a failed connection, even if that leader returns errors",
    async (t) => {
      t.cluster.setLeader("orders", 0, 1);
      t.cluster.setLeader("orders", 1, 2);
      t.inject({ kind: "error", api: "ListOffsets", errorCode: ErrorCode.OFFSET_NOT_AVAILABLE });
      t.network.listener("broker-2:9092").mode = "down";
      await catchClientError(t.connectConsumer({ ...t.options, until: "end" }));
      const [error] = t.warnings.flatMap((it) => it.type === "stalled" ? it.error : []);
      expect(error?.problem).toMatch(/broker-2:9092.* ECONNREFUSED/);
    },
  );
});

describe("A timeout", () => {
  const options = { defaultApiTimeoutMs: 5_000 };

  scenario("names a broker that disconnects at each lookup of the coordinator", async (t) => {
    t.cluster.injectFault({ kind: "close", api: "FindCoordinator", times: Infinity });
    const client = await t.connectCluster();
    const route = { coordinator: "group", key: "g" } as const;
    for (const timeoutMs of [1_000, 2_300, 4_700]) {
      expect(await catchClientError(client.call(ListGroups, {}, { route, timeoutMs })))
        .toMatchObject({ lastFailure: "PEER_CLOSED" });
    }
  });

  scenario("of a commit names the error that keeps a seek from finishing", async (t) => {
    const consumer = await t.connectConsumer({ ...options, groupId: "g", partitions: [P0] });
    t.fail("ListOffsets", "OFFSET_NOT_AVAILABLE", { times: Infinity });
    consumer.seek(P0, "end");
    expect((await catchClientError(consumer.commit())).message)
      .toMatch(/seek .* OFFSET_NOT_AVAILABLE.* waiting for node \d/);
  });

  scenario("does not blame a quota that has let the request through", async (t) => {
    const client = await t.connectBroker(options);
    t.cluster.injectFault({ kind: "throttle", api: "ListGroups", throttleTimeMs: 4_000 });
    await client.call(ListGroups, {});
    t.cluster.injectFault({ kind: "silence", api: "ListGroups" });
    expect((await catchClientError(client.call(ListGroups, {}))).problem).toMatch(/not responded$/);
  });

  scenario("leaves a change's outcome unknown if its last attempt has no response", async (t) => {
    const admin = await t.connectAdmin(options);
    t.fail("CreateTopics", "NOT_CONTROLLER");
    t.cluster.injectFault({ kind: "silence", api: "CreateTopics" });
    expect((await catchClientError(admin.createTopics([{ name: "new" }]))).reason)
      .toBe("OUTCOME_UNKNOWN");
  }, ONE_BROKER);

  scenario("knows that a change was rejected, although an outage has followed", async (t) => {
    const admin = await t.connectAdmin(options);
    t.fail("CreateTopics", "NOT_CONTROLLER", { times: Infinity });
    t.clock.schedule(2_000, () => t.cluster.stop(1));
    expect(await catchClientError(admin.createTopics([{ name: "new" }]))).toMatchObject({
      reason: "CALL_TIMEOUT",
      errorCode: ErrorCode.NOT_CONTROLLER,
      lastFailure: "CONNECT_REFUSED",
    });
  }, ONE_BROKER);
});
