// In causes.test.ts, an outage affects the whole cluster. Here only one step fails, or the failure
// changes during the wait, so the error has to choose the right cause.

import { describe, expect } from "vitest";
import { type ClientEvent, ErrorCode } from "kafka-wire";
import { MetadataServer } from "kafka-wire/messages/metadata";
import { OffsetCommitServer } from "kafka-wire/messages/offset-commit";
import { type Deployment, ONE_BROKER, P0, scenario } from "../support/kit.ts";
import { catchClientError } from "../support/promises.ts";

const ORDER = { ...P0, value: "a" };
const OFFSETS = [{ ...P0, offset: 0n }];
const LOADING = ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
const ALWAYS = { times: Infinity };
const CONSUMER = {
  groupId: "g",
  partitions: [P0],
  enableAutoCommit: false,
  defaultApiTimeoutMs: 5_000,
};

describe("The timeout of a transaction", () => {
  scenario("names the error of EndTxn, as does that of the next transaction", async (t) => {
    const producer = await t.connectProducer({ transactionalId: "t", maxBlockMs: 3_000 });
    t.fail("EndTxn", LOADING, ALWAYS);
    for (const reason of ["OUTCOME_UNKNOWN", "CALL_TIMEOUT"]) {
      const error = await catchClientError(producer.transaction((it) => it.send(ORDER)));
      expect([error.reason, error.errorCode]).toEqual([reason, LOADING]);
    }
  });

  for (const option of ["deliveryTimeoutMs", "transactionTimeoutMs"]) {
    scenario(`names a coordinator that adds no partition within ${option}`, async (t) => {
      const nodeId = t.cluster.findLeader("orders", 0) % 3 + 1;
      t.cluster.setCoordinator("t", nodeId);
      const options = { transactionalId: "t", maxApiVersions: { Produce: 11 }, [option]: 3_000 };
      const producer = await t.connectProducer(options);
      t.cluster.injectFault({ kind: "slow", api: "AddPartitionsToTxn", delayMs: 5_000, ...ALWAYS });
      const error = await catchClientError(producer.transaction((it) => it.send(ORDER)));
      expect(error.problem).toMatch(RegExp(`3000 ms.*node ${nodeId} at \\S+ has not responded`));
    });
  }

  scenario("names the error of the earlier commit that it waits for", async (t) => {
    t.append(1);
    const { consumer, records } = await t.start(CONSUMER);
    const producer = await t.connectProducer({ transactionalId: "t", transactionTimeoutMs: 3_000 });
    await t.untilEqual(() => records.length, 1);
    t.fail("OffsetCommit", LOADING, ALWAYS);
    consumer.commitOffsets(OFFSETS).catch(() => {});
    await expect(producer.transaction(() => {}, { input: records })).rejects
      .toThrow(/an earlier commit has not ended.*COORDINATOR_LOAD_IN_PROGRESS/);
  });
});

describe("The timeout of a consumer", () => {
  scenario("names the leader that a commit needs for the offset of a seek", async (t) => {
    const nodeId = t.cluster.findLeader("orders", 0);
    const { consumer, network } = await t.connect(CONSUMER);
    network.held.add("ListOffsets");
    consumer.seek(P0, "end");
    const error = await catchClientError(consumer.commit());
    expect(error.problem).toMatch(/the offset of a seek.* has not responded/);
    expect(error.nodeId).toBe(nodeId);
  });

  scenario("does not name the error of an unrelated request", async (t) => {
    t.fail("OffsetFetch", LOADING, ALWAYS);
    const { consumer, network } = await t.start({ groupId: "g", defaultApiTimeoutMs: 3_000 });
    await t.until(() => t.count("OffsetFetch") > 0);
    network.held.add("Metadata");
    const error = await catchClientError(consumer.subscribe([/refunds/]));
    expect([error.reason, error.errorCode]).toEqual(["CALL_TIMEOUT", undefined]);
  });
});

describe("A commit that is rejected once, and retried until its deadline,", () => {
  /** Starts the commit, and returns during the backoff after its first attempt. */
  async function startCommit(t: Deployment, options: object = {}) {
    const { consumer, network } = await t.connect({ ...CONSUMER, ...options });
    t.fail("OffsetCommit", LOADING);
    const failure = catchClientError(consumer.commitOffsets(OFFSETS));
    await t.sleep(20);
    return { network, failure };
  }

  scenario("names the rejection if the deadline cuts the last attempt short", async (t) => {
    const { network, failure } = await startCommit(t);
    network.held.add("OffsetCommit");
    expect((await failure).errorCode).toBe(LOADING);
  });

  scenario("names a later outage, and may have been sent", async (t) => {
    const { network, failure } = await startCommit(t, { connectTimeoutMs: 500 });
    network.listener("broker-1:9092").mode = "blackHole";
    for (const socket of network.listOpenSockets()) socket.cut();
    expect({ ...await failure }).toMatchObject({ lastFailure: "CONNECT_TIMEOUT", sent: "maybe" });
  }, ONE_BROKER);

  scenario("names a quota that holds up the last attempt", async (t) => {
    const consumer = await t.connectConsumer(CONSUMER);
    const topics = [{ name: "orders", partitions: [{ partitionIndex: 0, errorCode: LOADING }] }];
    t.edit(OffsetCommitServer, { topics, throttleTimeMs: 9_000 });
    expect((await catchClientError(consumer.commitOffsets(OFFSETS))).code).toBe("THROTTLED");
  });
});

describe("A timeout does not blame an untried advertised address if", () => {
  const sasl = { mechanisms: { OAUTHBEARER: () => () => ({ principal: "alice" }) } };
  for (
    const [name, fail] of Object.entries({
      fails: () => Promise.reject(new Error("unavailable")),
      hangs: () => new Promise<string>(() => {}),
    })
  ) {
    scenario(`the token provider ${name}`, async (t) => {
      let getToken = () => Promise.resolve("valid");
      const client = await t.connectCluster({
        bootstrapServers: "broker-1:9092",
        tls: false,
        sasl: { mechanism: "OAUTHBEARER", token: () => getToken() },
      });
      getToken = fail;
      const error = await catchClientError(client.ready({ node: 2 }, { timeoutMs: 15_000 }));
      expect(error.advice).toMatch(/^Check the service that issues the tokens/);
    }, { sasl });
  }

  scenario("its broker rejects the login", async (t) => {
    t.edit(MetadataServer, {
      brokers: [2, 3].map((nodeId) => ({ nodeId, host: `broker-${nodeId}`, port: 9092 })),
    });
    const errorCode = ErrorCode.SASL_AUTHENTICATION_FAILED;
    t.cluster.broker(2).injectFault({
      kind: "error",
      api: "SaslAuthenticate",
      errorCode,
      ...ALWAYS,
    });
    t.cluster.broker(3).injectFault({ kind: "refuse", ...ALWAYS });
    const client = await t.connectCluster({
      bootstrapServers: "broker-1:9092",
      tls: false,
      sasl: { mechanism: "OAUTHBEARER", token: () => "valid" },
    });
    const error = await catchClientError(client.ready("any", { timeoutMs: 3_000 }));
    expect([error.reason, error.lastFailure]).toEqual(["CALL_TIMEOUT", "AUTH_FAILED"]);
    expect(error.advice).not.toContain("advertised.listeners");
  }, { sasl });
});

scenario("A stall does not name an outage that has ended since an attempt timed out", async (t) => {
  const options = { defaultApiTimeoutMs: 60_000, requestTimeoutMs: 8_000 };
  const { consumer, network } = await t.connect({ ...CONSUMER, ...options });
  const listener = network.listener("broker-1:9092");
  listener.mode = "down";
  for (const socket of network.listOpenSockets()) socket.cut();
  await t.sleep(100);
  consumer.commitOffsets(OFFSETS).catch(() => {});
  await t.sleep(9_000);
  listener.mode = "normal";
  network.held.add("OffsetCommit");
  await t.sleep(5_000);
  expect(consumer.status().error!.problem).toMatch(/ s: node 1 at \S+ has not responded$/);
}, ONE_BROKER);

scenario("A send does not blame a missing topic if the broker has gone down since", async (t) => {
  const producer = await t.connectProducer({ maxBlockMs: 3_000 });
  const network = t.networks.get(producer)!;
  const failure = catchClientError(producer.send({ topic: "missing", value: "a" }));
  await t.sleep(500);
  network.listener("broker-1:9092").mode = "down";
  for (const socket of network.listOpenSockets()) socket.cut();
  const { reason, lastFailure } = await failure;
  expect([reason, lastFailure]).toEqual(["CALL_TIMEOUT", "CONNECT_REFUSED"]);
}, ONE_BROKER);

scenario("A port's failures are reported before it connects, while another fails", async (t) => {
  t.sleep(5_000).then(t.cluster.injectFault({ kind: "refuse", ...ALWAYS }));
  const events: ClientEvent[] = [];
  await t.connectCluster({
    bootstrapServers: "broker-1:9092,broker-1:19999",
    retryConnect: true,
    onEvent: (event) => events.push(event),
  });
  const index = events.findIndex(({ type }) => type === "connected");
  expect(events[index - 1]!.message).toMatch(/broker-1:9092.*Repeated/);
}, ONE_BROKER);
