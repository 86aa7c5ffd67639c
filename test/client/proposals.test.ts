// Each of the four proposals changes what a running producer and consumer send.

import { describe, expect, it } from "vitest";
import { type Consumer, ErrorCode, type Producer } from "kafka-wire";
import { canaryAssignor, canaryPartitioner } from "kafka-wire/pods";
import {
  ClientConfigStore,
  enableClientConfigs,
  type FakeClusterOptions,
  memoryDial,
} from "kafka-wire/testing";
import { toClientOptions } from "../../codec/client/properties/read.ts";
import { Deployment, ONE_PARTITION } from "../support/kit.ts";

const POLL_MS = 1_000;
const shop = { clientId: "shop", metadataMaxAgeMs: POLL_MS };

/** Returns the requests that a client has sent, oldest first. */
function listRequests(deployment: Deployment, client: Producer | Consumer, apiName: string) {
  return deployment.networks.get(client)!.sockets
    .flatMap(({ requests }) => requests)
    .filter((request) => request.apiName === apiName)
    .sort((a, b) => a.atMs - b.atMs)
    .map(({ atMs, body, socket }) => ({ atMs, body: Object(body), to: socket.listener.address }));
}

/** Returns the values that a consumer reads from now on. */
function collect(consumer: Consumer): string[] {
  const values: string[] = [];
  void consumer.forEach((record) => values.push(record.text()));
  return values;
}

describe("connect.timeout.ms", () => {
  const forms = {
    "an option": { connectTimeoutMs: 300 },
    "a property": toClientOptions({ "connect.timeout.ms": "300" }),
    "its default": {},
  };
  for (const [form, options] of Object.entries(forms)) {
    const isSet = form !== "its default";
    it(`as ${form} decides how soon clients try again to reach a new leader`, () =>
      new Deployment({ ...ONE_PARTITION, brokers: 1 }).run(async (deployment) => {
        const { cluster, networks } = deployment;
        const producer = await deployment.connectProducer(options);
        const values = collect(await deployment.connectConsumer(options));
        await producer.send({ topic: "orders", value: "before" });
        await deployment.sleep(1_000);

        // The new leader drops packets for a second, and attempts from that time never complete.
        const { host, port, node } = cluster.addBroker();
        for (const it of networks.values()) it.listener(`${host}:${port}`).mode = "blackHole";
        cluster.topic("orders")!.partitions[0]!.replicas = [1, node.nodeId];
        cluster.topic("orders")!.partitions[0]!.isr = [1, node.nodeId];
        cluster.setLeader("orders", 0, node.nodeId);
        const sending = producer.send({ topic: "orders", value: "after" });
        await deployment.sleep(2_000);
        for (const it of networks.values()) it.heal();
        await deployment.sleep(2_000);

        for (const { dials } of networks.values()) {
          const attempts = dials.filter((it) => it.host === host && it.port === port);
          expect(attempts.length > 2).toBe(isSet);
        }
        expect(values).toEqual(isSet ? ["before", "after"] : ["before"]);
        await sending;
      }));
  }

  it("allows a TCP handshake that takes longer than the usual setup timeouts", () =>
    new Deployment({ ...ONE_PARTITION, brokers: 1 }).run(async (deployment) => {
      const dial = memoryDial(deployment.cluster.brokers, { clock: deployment.clock });
      const producer = await deployment.connectProducer({
        ...toClientOptions({ "connect.timeout.ms": "45000" }),
        dialer: (target, signal) => deployment.sleep(40_000).then(() => dial(target, signal)),
      });
      expect(await producer.send({ topic: "orders", value: "a" })).toMatchObject({ offset: 0n });
    }));
});

describe("broker.redirector", () => {
  const brokers = [1, 2, 3].map((id) => ({
    host: "localhost",
    port: 9090 + id,
    advertised: { host: `kafka-${id}.internal`, port: 9090 + id },
  }));
  const bootstrapServers = "localhost:9091";
  const rules = "*.internal => localhost";
  const forms = {
    "an option": { redirector: rules },
    "a property": toClientOptions({ "broker.redirector": rules }),
  };
  for (const [form, options] of Object.entries(forms)) {
    it(`as ${form} sends records, fetches and commits to the rewritten addresses`, () =>
      new Deployment({ brokers, topics: [{ name: "orders", partitions: 3 }] }).run(
        async (deployment) => {
          const producer = await deployment.connectProducer({ bootstrapServers, ...options });
          const consumer = await deployment.connectConsumer({
            bootstrapServers,
            groupId: "billing",
            ...options,
          });
          const values = collect(consumer);
          for (const partition of [0, 1, 2]) {
            await producer.send({ topic: "orders", partition, value: `${partition}` });
          }
          await deployment.sleep(20_000);

          expect(values.sort()).toEqual(["0", "1", "2"]);
          expect(deployment.cluster.offsets.list("billing")).toHaveLength(3);
          for (const [client, api] of [[producer, "Produce"], [consumer, "Fetch"]] as const) {
            expect(new Set(listRequests(deployment, client, api).map(({ to }) => to)))
              .toEqual(new Set(brokers.map(({ port }) => `localhost:${port}`)));
          }
        },
      ));
  }

  it("is needed to reach those brokers", () =>
    new Deployment({ ...ONE_PARTITION, brokers }).run(async (deployment) => {
      const sending = deployment.connectProducer({ bootstrapServers })
        .then((producer) => producer.send({ topic: "orders", value: "a" }));
      await expect(sending).rejects.toThrow(/kafka-\d\.internal/);
    }));
});

describe("dynamic configuration", () => {
  function run(
    scenario: (deployment: Deployment, store: ClientConfigStore) => Promise<void>,
    options: FakeClusterOptions = {},
  ): Promise<void> {
    const deployment = new Deployment({ ...ONE_PARTITION, ...options });
    // The store accepts a session timeout that the group coordinator rejects.
    const store = new ClientConfigStore({ minSessionTimeoutMs: 1 });
    enableClientConfigs(deployment.cluster, { store });
    return deployment.run(() => scenario(deployment, store));
  }

  /** Sets each value of acks in turn, and returns the acks of the record that is sent after it. */
  async function sendWithAcks(
    deployment: Deployment,
    store: ClientConfigStore,
    producer: Producer,
    values: readonly (string | null)[],
  ): Promise<number[]> {
    for (const acks of values) {
      store.put("shop", "acks", acks);
      await deployment.sleep(2 * POLL_MS);
      await producer.send({ topic: "orders", value: `${acks}` });
    }
    const records = await deployment.cluster.readRecords("orders");
    expect(records.map(({ value }) => value)).toEqual(values.map(String));
    return listRequests(deployment, producer, "Produce").map(({ body }) => body.acks);
  }

  /** Returns the time between the next two heartbeats, in whole seconds. */
  async function measureHeartbeats(deployment: Deployment, consumer: Consumer): Promise<number> {
    await deployment.sleep(30_000);
    const [first, second] = listRequests(deployment, consumer, "Heartbeat").slice(-2);
    return Math.round((second!.atMs - first!.atMs) / 1_000);
  }

  /** Returns the session timeouts in a consumer's JoinGroup requests, without repetitions. */
  function listSessionTimeouts(deployment: Deployment, consumer: Consumer): number[] {
    return listRequests(deployment, consumer, "JoinGroup")
      .map(({ body }) => body.sessionTimeoutMs)
      .filter((timeoutMs, i, all) => timeoutMs !== all[i - 1]);
  }

  it("changes the acks of a running producer, to 0 and back", () =>
    run(async (deployment, store) => {
      const producer = await deployment.connectProducer({ ...shop, acks: 1 });
      expect(await sendWithAcks(deployment, store, producer, [null, "all", "0", "all", "0", null]))
        .toEqual([1, -1, 0, -1, 0, 1]);
    }));

  it("loses and reorders no record while acks changes under load", () =>
    run(async (deployment, store) => {
      const producer = await deployment.connectProducer({ ...shop, acks: 1, lingerMs: 0 });
      deployment.networks.get(producer)!.jittersMs = [0, 20, 50];
      const sends = [];
      for (let i = 0; i < 600; i++) {
        if (i % 150 === 0) store.put("shop", "acks", i % 300 === 0 ? "0" : "all");
        sends.push(producer.send({ topic: "orders", value: `${i}` }));
        await deployment.sleep(10);
      }
      await Promise.all(sends);
      await deployment.sleep(1_000);
      const records = await deployment.cluster.readRecords("orders");
      expect(records.map(({ value }) => value)).toEqual(sends.map((_, i) => `${i}`));
      const acks = listRequests(deployment, producer, "Produce").map(({ body }) => body.acks);
      expect([acks.includes(0), acks.includes(-1)]).toEqual([true, true]);
    }));

  it("loses no merged batch that is too large for its topic when acks changes to 0", () =>
    run(async (deployment, store) => {
      const producer = await deployment.connectProducer({ ...shop, acks: 1 });
      const errorCode = ErrorCode.NOT_ENOUGH_REPLICAS;
      const fault = { kind: "error", api: "Produce", errorCode, times: Infinity } as const;
      const recover = deployment.cluster.injectFault(fault);
      const record = { topic: "orders", value: "x".repeat(10_000) };
      const sending = producer.sendAll(Array(6).fill(record));
      store.put("shop", "acks", "0");
      await deployment.sleep(2 * POLL_MS);
      recover();
      await sending;
      await deployment.sleep(1_000);
      expect(await deployment.cluster.readRecords("orders")).toHaveLength(6);
    }, { topics: [{ name: "orders", configs: { "max.message.bytes": "20000" } }] }));

  it("leaves the acks of an idempotent producer at all, and reports that", () =>
    run(async (deployment, store) => {
      const producer = await deployment.connectProducer(shop);
      const events = deployment.events.get(producer)!;
      expect(await sendWithAcks(deployment, store, producer, ["1", "0"])).toEqual([-1, -1]);
      await producer.close();
      const details = [];
      for (const event of events) if (event.type === "dynamicConfig") details.push(event);
      expect(details[0]?.detail).toMatchObject({ type: "ignored", key: "acks", reason: "locked" });
    }));

  it("makes a classic consumer rejoin with a new session timeout and heartbeat interval", () =>
    run(async (deployment, store) => {
      const consumer = await deployment.connectConsumer({ ...shop, groupId: "billing" });
      const values = collect(consumer);
      deployment.cluster.appendRecords("orders", ["before"]);
      expect(await measureHeartbeats(deployment, consumer)).toBe(3);

      store.put("shop", "session.timeout.ms", "20000");
      store.put("shop", "heartbeat.interval.ms", "5000");
      expect(await measureHeartbeats(deployment, consumer)).toBe(5);
      expect(listSessionTimeouts(deployment, consumer)).toEqual([45_000, 20_000]);

      const joins = listRequests(deployment, consumer, "JoinGroup").length;
      store.put("shop", "heartbeat.interval.ms", "1000");
      deployment.cluster.appendRecords("orders", ["after"]);
      expect(await measureHeartbeats(deployment, consumer)).toBe(1);
      expect(listRequests(deployment, consumer, "JoinGroup")).toHaveLength(joins);
      expect(values).toEqual(["before", "after"]);
    }));

  for (const strategy of ["range", "cooperative-sticky"] as const) {
    it(`keeps a ${strategy} member whose new session is shorter than its old heartbeat interval`, () =>
      run(async (deployment, store) => {
        const lost: unknown[] = [];
        const consumer = await deployment.connectConsumer({
          ...shop,
          groupId: "billing",
          partitionAssignmentStrategy: [strategy],
          heartbeatIntervalMs: 14_000,
          enableAutoCommit: false,
          acknowledgementMode: "implicit",
          onPartitionsLost: (partitions) => void lost.push(partitions),
        });
        collect(consumer);
        await deployment.until(() => consumer.assignment().length > 0);
        store.put("shop", "session.timeout.ms", "6000");
        store.put("shop", "heartbeat.interval.ms", "1000");
        expect(await measureHeartbeats(deployment, consumer)).toBe(1);
        expect(listSessionTimeouts(deployment, consumer)).toEqual([45_000, 6_000]);
        expect(lost).toEqual([]);
      }));
  }

  it("rolls back a session timeout that the coordinator rejects, and does not try it again", () =>
    run(async (deployment, store) => {
      const consumer = await deployment.connectConsumer({ ...shop, groupId: "billing" });
      const values = collect(consumer);
      await deployment.sleep(10_000);
      store.put("shop", "session.timeout.ms", "4000");
      await deployment.sleep(10_000);
      deployment.cluster.appendRecords("orders", ["after"]);
      await deployment.sleep(60_000);
      expect(listSessionTimeouts(deployment, consumer)).toEqual([45_000, 4_000, 45_000]);
      expect(values).toEqual(["after"]);
    }));

  it("probes by default, and sends no DescribeConfigs to a broker without KIP-649", () =>
    new Deployment(ONE_PARTITION).run(async (deployment) => {
      const clients = [
        await deployment.connectProducer(shop),
        await deployment.connectConsumer({ ...shop, groupId: "billing" }),
      ];
      await deployment.sleep(10 * POLL_MS);
      for (const client of clients) {
        expect(listRequests(deployment, client, "ListConfigResources")).toHaveLength(1);
        expect(listRequests(deployment, client, "DescribeConfigs")).toEqual([]);
      }
    }));

  it("delays neither the first record nor the first JoinGroup by default", async () => {
    const measure = async (enableDynamicConfig: "auto" | false) => {
      const timesMs: number[] = [];
      await run(async (deployment) => {
        const options = { ...shop, enableDynamicConfig };
        const producer = await deployment.connectProducer(options);
        await producer.send({ topic: "orders", value: "a" });
        timesMs.push(deployment.clock.nowMs());
        const consumer = await deployment.connectConsumer({
          ...options,
          groupId: "billing",
          acknowledgementMode: "implicit",
        });
        for await (const _ of consumer) break;
        timesMs.push(deployment.clock.nowMs());
      }, { brokers: 1 });
      return timesMs;
    };
    expect(await measure("auto")).toEqual(await measure(false));
  });

  it("skips the probe with enable.dynamic.config=true, and joins with the cluster's timeout", () =>
    run(async (deployment, store) => {
      store.put("", "session.timeout.ms", "20000");
      const options = { ...shop, ...toClientOptions({ "enable.dynamic.config": "true" }) };
      const producer = await deployment.connectProducer({ ...options, acks: 1 });
      const consumer = await deployment.connectConsumer({ ...options, groupId: "billing" });
      expect(await sendWithAcks(deployment, store, producer, ["all"])).toEqual([-1]);
      expect(listSessionTimeouts(deployment, consumer)).toEqual([20_000]);
      for (const client of [producer, consumer]) {
        expect(listRequests(deployment, client, "ListConfigResources")).toEqual([]);
      }
    }));

  it("sends no request with enable.dynamic.config=false", () =>
    run(async (deployment, store) => {
      const options = toClientOptions({ "enable.dynamic.config": "false", "acks": "1" });
      const producer = await deployment.connectProducer({ ...shop, ...options });
      expect(await sendWithAcks(deployment, store, producer, ["all"])).toEqual([1]);
      for (const api of ["ListConfigResources", "DescribeConfigs"]) {
        expect(listRequests(deployment, producer, api)).toEqual([]);
      }
    }));
});

describe("canaries", () => {
  const topics = [{ name: "orders", partitions: 10 }];

  it("canaryPartitioner separates the records of canary and other producers", () =>
    new Deployment({ topics }).run(async (deployment) => {
      for (const canary of [true, false]) {
        const partitioner = canaryPartitioner({ interval: 5, canary });
        const producer = await deployment.connectProducer({ partitioner, batchSize: 1 });
        await Promise.all(Array.from({ length: 200 }, (_, i) => {
          return producer.send({ topic: "orders", key: i % 2 ? `${i}` : null, value: `${canary}` });
        }));
      }
      const records = await deployment.cluster.readRecords("orders");
      const listPartitions = (value: string) => [
        ...new Set(records.filter((it) => it.value === value).map((it) => it.partition)),
      ];
      expect(listPartitions("true")).toEqual([4, 9]);
      expect(listPartitions("false")).toEqual([0, 1, 2, 3, 5, 6, 7, 8]);
    }));

  for (const cause of ["is alone", "shares its group with another assignor"]) {
    it(`a canary member warns of regular partitions if it ${cause}`, () =>
      new Deployment({ topics: [...topics, { name: "small", partitions: 4 }] }).run(async (t) => {
        const join = (canary: boolean, topics = ["orders", "small"]) => {
          const partitionAssignmentStrategy = [
            canaryAssignor({ interval: 5, canary }),
            "range",
          ] as const;
          return t.start({ groupId: "g", topics, partitionAssignmentStrategy });
        };
        const regular = await join(false, ["orders"]);
        await t.sleep(10_000);
        const canary = await join(true);
        await t.sleep(10_000);
        expect([regular, canary].flatMap((it) => it.events("unexpectedAssignment"))).toEqual([]);
        if (cause === "is alone") await regular.consumer.close();
        else await t.start({ groupId: "g" });
        await t.sleep(10_000);
        expect(canary.events("unexpectedAssignment").at(-1))
          .toMatchObject({
            level: "warn",
            message: expect.stringMatching(/regular partitions orders-/),
          });
      }));
  }

  for (const check of [() => JSON.parse("{"), () => Promise.reject(new Error()), "text"]) {
    it(`an assignor fails with ASSIGNOR_FAILED if its checkAssignment is ${check}`, () =>
      new Deployment({ topics }).run(async (t) => {
        const assignor = Object.assign(canaryAssignor({ interval: 5, canary: false }), {
          checkAssignment: check,
        });
        const options = { groupId: "g", partitionAssignmentStrategy: [assignor] };
        const consumer = await t.connectConsumer(options);
        await expect(consumer.forEach(() => {})).rejects
          .toMatchObject({ reason: "ASSIGNOR_FAILED" });
      }));
  }

  it("canaryAssignor moves the canary partitions to a canary member while it runs", () =>
    new Deployment({ topics }).run(async (deployment) => {
      const join = async (canary: boolean) => {
        const partitionAssignmentStrategy = [canaryAssignor({ interval: 5, canary })];
        const consumer = await deployment.connectConsumer({
          groupId: "billing",
          partitionAssignmentStrategy,
        });
        collect(consumer);
        await deployment.sleep(20_000);
        return consumer;
      };
      const listFetched = async (consumer: Consumer) => {
        const sinceMs = deployment.clock.nowMs();
        // Only the first request of a session lists all partitions.
        for (const broker of deployment.cluster.brokers) broker.evictFetchSessions();
        await deployment.sleep(2_000);
        const partitions = listRequests(deployment, consumer, "Fetch")
          .filter(({ atMs }) => atMs >= sinceMs)
          .flatMap(({ body }) => body.topics[0]?.partitions ?? [])
          .map(({ partition }) => partition);
        return [...new Set(partitions)].sort();
      };

      const regular = await join(false);
      expect(await listFetched(regular)).toHaveLength(10);
      const canary = await join(true);
      expect(await listFetched(canary)).toEqual([4, 9]);
      expect(await listFetched(regular)).toEqual([0, 1, 2, 3, 5, 6, 7, 8]);
      await canary.close();
      await deployment.sleep(20_000);
      expect(await listFetched(regular)).toHaveLength(10);
    }));
});
