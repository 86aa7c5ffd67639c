import { describe, expect } from "vitest";
import { type Admin, type ConfigResource, ErrorCode, OptionsError } from "kafka-wire";
import {
  CreateTopicsServer,
  DescribeCluster,
  DescribeConfigs,
  type DescribeConfigsResponseInit,
  DescribeConfigsServer,
  Metadata,
  MetadataServer,
} from "kafka-wire/messages";
import { enableClientConfigs } from "kafka-wire/testing";
import { ConfigResourceType } from "../../../codec/protocol/enums.ts";
import { type Deployment, scenario } from "../../support/kit.ts";
import { catchClientError } from "../../support/promises.ts";
import { runRelease } from "../producer/fixtures.ts";
import { allowOnly, OPEN_BY_DEFAULT } from "./grants.ts";

describe("the admin client's topics", () => {
  scenario("are created, listed, described, grown and deleted", async (site) => {
    const admin = await site.connectAdmin();
    const configs = { "retention.ms": "60000" };
    await admin.createTopics([
      { name: "b", partitions: 3, replicationFactor: 2, configs },
      { name: "a" },
    ]);
    expect(await admin.listTopics()).toEqual(["a", "b", "orders"]);
    await admin.createPartitions([{ name: "b", partitions: 4 }]);
    const [b, a] = await admin.describeTopics(["b", "a"]);
    expect(b).toMatchObject({ name: "b", topicId: site.cluster.topic("b")!.topicId });
    expect(b!.partitions.map((it) => [it.partition, it.replicas.length, it.leaderId])).toEqual(
      [0, 1, 2, 3].map((partition) => [partition, 2, site.cluster.findLeader("b", partition)]),
    );
    expect(a!.partitions.length).toBe(1);
    expect((await admin.describeConfigs({ topic: "b" }))["retention.ms"]!.value).toBe("60000");
    await admin.deleteTopics(["a", "b"]);
    expect((await admin.describeTopics()).map(({ name }) => name)).toEqual(["orders"]);
  });

  scenario("do not include Kafka's own in a list", async (site) => {
    site.cluster.createTopic({ name: "__consumer_offsets" });
    const admin = await site.connectAdmin();
    expect(await admin.listTopics()).toEqual(["orders"]);
    expect((await admin.describeTopics(["__consumer_offsets"])).length).toBe(1);
  });

  scenario("are not created by reading a misspelt name, which fails at once", async (site) => {
    const admin = await site.connectAdmin();
    const topic = "ordres";
    for (
      const read of [
        () => admin.describeTopics(["orders", topic]),
        () => admin.listOffsets(topic, "end"),
        () => admin.describeConfigs({ topic }),
        () => admin.resetOffsets("g", { topic, to: "start" }),
      ]
    ) {
      const failing = catchClientError(read());
      expect(await site.measure(failing)).toBeLessThan(1_000);
      expect((await failing).errorCode).toBe(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
      expect((await failing).message).toContain('"ordres"');
    }
    expect(await admin.listTopics()).toEqual(["orders"]);
  }, { defaultConfigs: { "auto.create.topics.enable": "true" } });

  scenario("that have failed are named, with those that have succeeded", async (site) => {
    const admin = await site.connectAdmin();
    const topics = [{ name: "new" }, { name: "orders" }, { name: "wide", replicationFactor: 9 }];
    const error = await catchClientError(admin.createTopics(topics));
    expect(error.succeeded).toEqual(["new"]);
    expect(error.errors!.map(({ topic, name }) => [topic, name])).toEqual([
      ["orders", "TOPIC_ALREADY_EXISTS"],
      ["wide", "INVALID_REPLICATION_FACTOR"],
    ]);
    expect(error.message).toMatch(
      /^Cannot create topics "new", "orders", "wide": .*It has succeeded for "new"\.$/,
    );
    expect((await catchClientError(admin.deleteTopics(["new", "old"]))).succeeded).toEqual(["new"]);
  });

  scenario("may exist already, even if the user may not create them", async (site) => {
    allowOnly(site.cluster, "CLUSTER", "kafka-cluster");
    allowOnly(site.cluster, "TOPIC", "orders", "WRITE");
    const [first, second] = [await site.connectAdmin(), await site.connectAdmin()];
    const create = (admin: Admin) =>
      admin.createTopics([{ name: "orders", partitions: 9 }, { name: "b" }], { ifNotExists: true });
    await Promise.all([create(first), create(second)]);
    expect((await first.describeTopics()).map((it) => it.partitions.length)).toEqual([1, 2]);
    const error = await catchClientError(first.deleteTopics(["orders"]));
    expect(error.message).toMatch(/TOPIC_AUTHORIZATION_FAILED for topic "orders".*Check the ACLs/);
  }, OPEN_BY_DEFAULT);

  scenario("are known to a broker that is behind when createTopics resolves", async (site) => {
    const admin = await site.connectAdmin({ defaultApiTimeoutMs: 30_000 });
    let untilMs = site.clock.nowMs() + 8_000;
    site.cluster.broker(2).on(MetadataServer, (request, { next }) => {
      const response = next(request)!;
      if (site.clock.nowMs() >= untilMs) return response;
      const unknown = { errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, partitions: [] };
      return { ...response, topics: response.topics.map((it) => ({ ...it, ...unknown })) };
    });
    await admin.createTopics([{ name: "new" }]);
    expect(site.clock.nowMs()).toBeGreaterThan(untilMs);
    untilMs = Infinity;
    const error = await catchClientError(admin.createTopics([{ name: "newer" }]));
    expect([error.nodeId, error.succeeded]).toEqual([2, ["newer"]]);
  });

  scenario("have their new partitions on every broker after createPartitions", async (site) => {
    const admin = await site.connectAdmin();
    const untilMs = site.clock.nowMs() + 1_000;
    site.cluster.broker(2).on(MetadataServer, (request, { next }) => {
      const response = next(request)!;
      if (site.clock.nowMs() >= untilMs) return response;
      const topics = response.topics.map((it) => ({
        ...it,
        partitions: it.partitions.slice(0, 2),
      }));
      return { ...response, topics };
    });
    await admin.createPartitions([{ name: "orders", partitions: 3 }]);
    expect(site.clock.nowMs()).toBeGreaterThan(untilMs);
  });

  scenario("are created in seconds although a broker is frozen", async (site) => {
    const admin = await site.connectAdmin();
    site.cluster.freeze(3);
    expect(await site.measure(admin.createTopics([{ name: "new" }]))).toBeLessThan(8_000);
  });

  scenario("are sent again only if a quota has postponed them", async (site) => {
    const admin = await site.connectAdmin();
    const requested: string[][] = [];
    site.on(CreateTopicsServer, (request, next) => {
      if (requested.push(request.topics.map(({ name }) => name)) > 1) return next(request);
      const response = next({ ...request, topics: request.topics.slice(0, 1) })!;
      const postponed = { name: "b", errorCode: ErrorCode.THROTTLING_QUOTA_EXCEEDED };
      return {
        ...response,
        topics: [...response.topics, { ...response.topics[0]!, ...postponed }],
      };
    });
    await admin.createTopics([{ name: "a" }, { name: "b" }]);
    expect(requested).toEqual([["a", "b"], ["b"]]);
  });

  scenario("can be created again while ZooKeeper still has the deleted name", async (site) => {
    const admin = await site.connectAdmin();
    let untilMs = 0;
    site.on(CreateTopicsServer, (request, next) => {
      if (site.clock.nowMs() >= untilMs) return next(request);
      return { topics: [{ name: "orders", errorCode: ErrorCode.TOPIC_ALREADY_EXISTS }] };
    });
    for (const ifNotExists of [false, true]) {
      await admin.deleteTopics(["orders"]);
      untilMs = site.clock.nowMs() + 500;
      await admin.createTopics([{ name: "orders" }], { ifNotExists });
      expect(await admin.listTopics()).toEqual(["orders"]);
    }
    await admin.deleteTopics(["orders"]);
    untilMs = Infinity;
    const error = await catchClientError(
      admin.createTopics([{ name: "orders" }], { ifNotExists: true }),
    );
    expect([error.errorCode, error.succeeded]).toEqual([ErrorCode.TOPIC_ALREADY_EXISTS, undefined]);
  });

  scenario("are not deleted twice after a lost response", async (site) => {
    const admin = await site.connectAdmin({ defaultApiTimeoutMs: 5_000 });
    for (const kind of ["close", "silence"] as const) {
      await admin.createTopics([{ name: "new" }]);
      site.cluster.injectFault({ kind, api: "DeleteTopics" });
      const error = await catchClientError(admin.deleteTopics(["new"]));
      expect([error.reason, error.sent]).toEqual(["OUTCOME_UNKNOWN", "maybe"]);
      expect(error.message).toContain("The broker may have received the request. Check before");
    }
  });

  scenario("get the broker's defaults on Kafka 2.1", async (site) => {
    const admin = await site.connectAdmin();
    await admin.createTopics([{ name: "new" }]);
    const [topic] = await admin.describeTopics(["new"]);
    expect([topic!.topicId, topic!.partitions.length]).toEqual([undefined, 4]);
    const error = await catchClientError(
      admin.alterConfigs({ topic: "new" }, { "retention.ms": "1" }),
    );
    expect(error.reason).toBe("UNSUPPORTED_VERSION");
    await admin.deleteTopics(["new"]);
    expect(await admin.listTopics()).toEqual(["orders"]);
  }, { ...runRelease("2.1.1"), defaultConfigs: { "num.partitions": "4" } });
});

describe("the admin client's configs", () => {
  scenario("are changed one by one, and null restores a default", async (site) => {
    const admin = await site.connectAdmin();
    const resource = { topic: "orders" };
    await admin.alterConfigs(resource, { "retention.ms": "1000", "cleanup.policy": "compact" });
    await admin.alterConfigs(resource, { "cleanup.policy": null });
    const configs = await admin.describeConfigs(resource);
    expect(configs["retention.ms"]).toMatchObject({ value: "1000", isDefault: false });
    expect(configs["cleanup.policy"]).toMatchObject({ value: "delete", isDefault: true });
    const error = await catchClientError(admin.alterConfigs(resource, { "retention": "1" }));
    expect(error.message).toMatch(/^Cannot change the configs of topic "orders": .*retention/);
  });

  scenario("are defaults only if they are set nowhere, as in Java", async (site) => {
    const admin = await site.connectAdmin();
    await admin.alterConfigs({ broker: "" }, { "message.max.bytes": "2000" });
    expect(await admin.describeConfigs({ broker: 1 })).toMatchObject({
      "node.id": { value: "1", isDefault: false },
      "log.cleaner.threads": { value: "1", isDefault: true },
    });
    const configs = await admin.describeConfigs({ topic: "orders" });
    expect(configs["max.message.bytes"]).toMatchObject({ value: "2000", isDefault: false });
  });

  scenario("are overrides only on the resource on which they are set", async (site) => {
    const admin = await site.connectAdmin();
    const changes: [ConfigResource, string][] = [
      [{ broker: "" }, "message.max.bytes"],
      [{ broker: 1 }, "log.cleaner.threads"],
      [{ topic: "orders" }, "retention.ms"],
      [{ group: "g" }, "consumer.session.timeout.ms"],
    ];
    const listOverrides = async (resource: ConfigResource) =>
      Object.entries(await admin.describeConfigs(resource))
        .flatMap(([name, { isOverride }]) => isOverride ? name : []);
    for (const [resource, name] of changes) await admin.alterConfigs(resource, { [name]: "50000" });
    for (const [resource, name] of changes.slice(1)) {
      expect(await listOverrides(resource)).toEqual([name]);
      await admin.alterConfigs(resource, { [name]: null });
      expect(await listOverrides(resource)).toEqual([]);
    }
    expect(await listOverrides({ broker: "" })).toContain("message.max.bytes");
  });

  scenario("are marked as defaults and overrides by version 0 of DescribeConfigs", async (site) => {
    const admin = await site.connectAdmin();
    site.cluster.configs.set(ConfigResourceType.TOPIC, "orders", { "segment.ms": "60000" });
    expect(await admin.describeConfigs({ topic: "orders" })).toMatchObject({
      "retention.ms": { isDefault: true, isOverride: false },
      "segment.ms": { isDefault: false, isOverride: true },
    });
    expect(await admin.describeConfigs({ broker: 1 }))
      .toMatchObject({ "node.id": { isDefault: false, isOverride: false } });
  }, { versions: { DescribeConfigs: { min: 0, max: 0 } } });

  scenario("can be set to an empty string, which does not restore the default", async (site) => {
    const admin = await site.connectAdmin();
    const resource = { topic: "orders" };
    const name = "leader.replication.throttled.replicas";
    await admin.alterConfigs(resource, { [name]: "" });
    const configs = await admin.describeConfigs(resource);
    expect(configs[name]).toMatchObject({ value: "", isDefault: false });
  });

  scenario("are not repeated by the error for an invalid argument", async (site) => {
    const admin = await site.connectAdmin();
    for (const configs of ["ssl.key.password=4711", { "ssl.key.password": 4711 }]) {
      const error = await admin.alterConfigs({ broker: 1 }, configs as never).catch((it) => it);
      expect(error).toBeInstanceOf(OptionsError);
      expect(error.message).not.toContain("4711");
    }
  });

  scenario("of a broker are read from that broker", async (site) => {
    const admin = await site.connectAdmin();
    await admin.alterConfigs({ broker: "" }, { "message.max.bytes": "2000" });
    await admin.alterConfigs({ broker: 3 }, { "message.max.bytes": "3000" });
    const read = async (broker: number) =>
      (await admin.describeConfigs({ broker }))["message.max.bytes"];
    expect(await read(2)).toMatchObject({ value: "2000", isDefault: false });
    expect(await read(3)).toMatchObject({ value: "3000", isDefault: false });
    const failing = catchClientError(read(7));
    expect(await site.measure(failing)).toBeLessThan(1_000);
    expect((await failing).message).toMatch(/broker 7.*lists nodes 1, 2, 3/);
  });

  const topic = { topic: "orders" };
  const changes: [ConfigResource, name: string, values: (string | null)[]][] = [
    [{ group: "g" }, "consumer.session.timeout.ms", ["50000", "55000", null]],
    [topic, "retention.ms", [" +01000", "9223372036854775806", "9223372036854775807"]],
    [topic, "min.cleanable.dirty.ratio", ["0.50", "1", "1e-4"]],
    [topic, "preallocate", ["TRUE", "False"]],
    [topic, "cleanup.policy", ["compact, delete", "delete,compact", "compact,compact", " "]],
    [topic, "leader.replication.throttled.replicas", ["0:1", "0:2"]],
    [topic, "min.insync.replicas", ["2", null]],
    [{ broker: 2 }, "log.cleaner.io.max.bytes.per.second", ["9223372036854775807"]],
    [{ broker: 2 }, "sasl.kerberos.service.name", [" 01 ", "1", "a, b", "a,b"]],
    [{ broker: 2 }, "listener.name.ssl.ssl.key.password", ["secret", null]],
  ];
  for (const [resource, name, values] of changes) {
    scenario(`are awaited just until every broker shows the new ${name}`, async (site) => {
      const admin = await site.connectAdmin();
      // An inherited value must not be taken for the topic's own.
      await admin.alterConfigs({ broker: "" }, { "min.insync.replicas": "2" });
      let untilMs = 0;
      let stale: DescribeConfigsResponseInit | undefined;
      site.cluster.broker(2).on(DescribeConfigsServer, (request, { next }) => {
        const response = next(request)!;
        if (site.clock.nowMs() >= untilMs) return stale = response;
        return stale!;
      });
      await admin.alterConfigs(resource, { [name]: null });
      for (const value of values) {
        const alter = () => site.measure(admin.alterConfigs(resource, { [name]: value }));
        untilMs = site.clock.nowMs() + 500;
        const elapsedMs = await alter();
        expect(elapsedMs, `${value}`).toBeGreaterThanOrEqual(500);
        expect(elapsedMs, `${value}`).toBeLessThan(1_000);
        expect(await alter(), `${value} again`).toBeLessThan(100);
      }
    });
  }

  scenario("of a client that are invalid are named, without advice about KIP-649", async (site) => {
    enableClientConfigs(site.cluster);
    const admin = await site.connectAdmin();
    const cases = [
      [{ "session.timeout.ms": "9000", "acks": "2" }, /acks must be .+, but is '2'/],
      [{ "session.timeout.ms": "5" }, /session.timeout.ms must be .+, but is '5'/],
      [{ "heartbeat.interval.ms": "3s" }, /heartbeat.interval.ms must be .+, but is '3s'/],
      [{ "linger.ms": "5" }, "Unknown client config linger.ms"],
    ] as const;
    for (const [values, problem] of cases) {
      const { message } = await catchClientError(admin.alterConfigs({ client: "shop" }, values));
      expect(message).not.toContain("KIP-649");
      expect(message).toMatch(problem);
    }
  });

  scenario("of a client need KIP-649", async (site) => {
    const admin = await site.connectAdmin();
    const error = await catchClientError(admin.alterConfigs({ client: "shop" }, { acks: "1" }));
    expect(error.advice).toContain("KIP-649");
    enableClientConfigs(site.cluster);
    await admin.alterConfigs({ client: "" }, { "session.timeout.ms": "9000" });
    await admin.alterConfigs({ client: "shop" }, { acks: "1" });
    expect(await admin.describeConfigs({ client: "shop" })).toMatchObject({
      "acks": { value: "1", isDefault: false },
      "session.timeout.ms": { value: "9000", isDefault: false },
    });
  });
});

describe("the admin client", () => {
  scenario("describes the cluster with racks and pods, and sends any request", async (site) => {
    const admin = await site.connectAdmin();
    expect(await admin.describeCluster()).toEqual({
      clusterId: site.cluster.clusterId,
      nodes: [
        { nodeId: 1, host: "broker-1", port: 9092, rack: "a", pod: "main" },
        { nodeId: 2, host: "broker-2", port: 9092, rack: null, pod: "canary" },
      ],
    });
    expect((await admin.call(DescribeCluster, {})).brokers.length).toBe(2);
  }, { brokers: [{ rack: "a", pod: "main" }, { pod: "canary" }] });

  scenario("names an invalid argument, and sends nothing", async (site) => {
    // deno-lint-ignore no-explicit-any
    const admin: any = await site.connectAdmin();
    const count = () => site.cluster.brokers.flatMap(({ requests }) => requests).length;
    const before = count();
    const cases: [Promise<Error>, string][] = [
      [admin.createTopics({ topics: [] }), "topics"],
      [admin.createTopics([{ name: "a", numPartitions: 1 }]), "numPartitions"],
      [admin.createTopics([{ name: "a", partitions: 0 }]), "topics[0].partitions"],
      [admin.createTopics([{ name: "a" }, { name: "a" }]), "without duplicates"],
      [admin.deleteTopics("orders"), "names"],
      [admin.listOffsets("orders"), "position"],
      [admin.resetOffsets("g", { topic: "orders", to: Date.now() }), "an offset as a bigint"],
      [admin.resetOffsets("g", { topic: "orders", to: new Date(NaN) }), "a Date"],
      [admin.describeGroup(undefined as never), "a group ID"],
      [admin.describeConfigs({ topic: "a", broker: 1 }), "one of topic, broker"],
      [admin.describeConfigs({ topic: undefined }), "one of topic, broker"],
      [admin.alterConfigs({ broker: 1 }, { "ssl.key.password": 4711 }), "found a number"],
    ];
    for (const [promise, text] of cases.map(([it, text]) => [it.catch((e) => e), text] as const)) {
      expect(await promise).toBeInstanceOf(OptionsError);
      expect((await promise).message).toContain(text);
    }
    expect(count()).toBe(before);
  });

  scenario("rejects what is pending when it is closed, and what comes later", async (site) => {
    const admin = await site.connectAdmin();
    site.cluster.injectFault({ kind: "silence", api: "ListGroups" });
    const pending = catchClientError(admin.listGroups());
    await site.sleep(100);
    await admin.close();
    expect((await pending).reason).toBe("CLOSED");
    expect((await catchClientError(admin.listTopics())).reason).toBe("CLOSED");
  });

  scenario("does not report success if it is closed while brokers catch up", async (site) => {
    const admin = await site.connectAdmin();
    site.cluster.freeze(3);
    const pending = catchClientError(admin.createTopics([{ name: "new" }]));
    await site.sleep(1_000);
    await admin.close();
    expect(await pending).toMatchObject({ reason: "CLOSED", succeeded: ["new"] });
  });
});

describe("a change that a broker has not learned of", () => {
  const CHANGES: Record<string, (admin: Admin) => Promise<void>> = {
    createPartitions: (admin) => admin.createPartitions([{ name: "orders", partitions: 3 }]),
    deleteTopics: (admin) => admin.deleteTopics(["orders"]),
    alterConfigs: (admin) => admin.alterConfigs({ topic: "orders" }, { "retention.ms": "1" }),
  };
  const listWarnings = (site: Deployment, admin: Admin) =>
    site.events.get(admin)!.filter(({ level }) => level === "warn");

  for (const [name, change] of Object.entries(CHANGES)) {
    scenario(`makes ${name} warn with that broker's ID`, async (site) => {
      const admin = await site.connectAdmin();
      const resources = [{ resourceType: ConfigResourceType.TOPIC, resourceName: "orders" }];
      const configs = await admin.call(DescribeConfigs, {
        resources: resources.map((it) => ({ ...it, configurationKeys: null })),
      });
      const metadata = await admin.call(Metadata, { topics: [{ name: "orders" }] });
      site.cluster.broker(2).on(DescribeConfigsServer, () => configs);
      site.cluster.broker(2).on(MetadataServer, () => metadata);
      await change(admin);
      await site.sleep(1);
      expect(listWarnings(site, admin)).toMatchObject([
        { type: "brokersBehind", nodeIds: [2], message: expect.stringContaining("on broker 2.") },
      ]);
    });

    scenario(`is not reported by ${name} if no broker lags`, async (site) => {
      const admin = await site.connectAdmin();
      await change(admin);
      await site.sleep(1);
      expect(listWarnings(site, admin)).toEqual([]);
    });
  }

  scenario("names only the broker whose own configs were changed", async (site) => {
    const admin = await site.connectAdmin();
    site.cluster.broker(2).on(DescribeConfigsServer, () => (
      { results: [{ errorMessage: null, resourceType: 4, resourceName: "2", configs: [] }] }
    ));
    await admin.alterConfigs({ broker: 2 }, { "log.retention.ms": "1" });
    await site.sleep(1);
    expect(listWarnings(site, admin)).toMatchObject([{ nodeIds: [2] }]);
  });
});
