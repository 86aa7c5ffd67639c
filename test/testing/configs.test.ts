import { describe, expect, it } from "vitest";
import {
  AlterConfigs,
  ConfigOperation,
  ConfigResourceType,
  CreatePartitions,
  CreateTopics,
  DescribeConfigs,
  ErrorCode,
  IncrementalAlterConfigs,
  Metadata,
} from "kafka-wire/messages";
import { FakeBroker, FakeCluster, type FakeConfigs } from "kafka-wire/testing";
import { call } from "./requests.ts";

const { BROKER, BROKER_LOGGER, CLIENT_METRICS, GROUP, TOPIC } = ConfigResourceType;
const { APPEND, DELETE, SET, SUBTRACT } = ConfigOperation;
const { INVALID_CONFIG, INVALID_REQUEST, NONE, POLICY_VIOLATION } = ErrorCode;

type Resource = readonly [resourceType: number, resourceName: string];
type Change = readonly [name: string, value: string | null, operation?: number];

const ORDERS: Resource = [TOPIC, "orders"];

const createBroker = (configs: FakeConfigs = {}) =>
  new FakeBroker({ configs, topics: [{ name: "orders" }] });

function describeAll(broker: FakeBroker, [resourceType, resourceName]: Resource) {
  const resources = [{ resourceType, resourceName, configurationKeys: null }];
  return call(broker, DescribeConfigs, { resources, includeSynonyms: true }).results[0]!.configs;
}

/** Returns the value of a config, followed by its synonyms as `source:value`. */
function describeOne(broker: FakeBroker, resource: Resource, name: string): string {
  const { value, synonyms } = describeAll(broker, resource).find((it) => it.name === name)!;
  return [`${value}`, ...synonyms.map(({ source, value }) => `${source}:${value}`)].join(" ");
}

function alter(
  broker: FakeBroker,
  [resourceType, resourceName]: Resource,
  changes: readonly Change[],
  validateOnly = false,
): number {
  const configs = changes.map(([name, value, configOperation = SET]) => ({
    name,
    value,
    configOperation,
  }));
  const resources = [{ resourceType, resourceName, configs }];
  return call(broker, IncrementalAlterConfigs, { resources, validateOnly }).responses[0]!.errorCode;
}

function create(broker: FakeBroker, name: string, configs: FakeConfigs = {}) {
  const topic = { name, numPartitions: -1, replicationFactor: -1, assignments: [] };
  const entries = Object.entries(configs).map(([name, value]) => ({ name, value }));
  return call(broker, CreateTopics, { topics: [{ ...topic, configs: entries }] }).topics[0]!;
}

describe("The configs of a fake broker", () => {
  it("resolve in the order per-broker, cluster-wide, static, default", () => {
    const name = "message.max.bytes";
    const broker = createBroker({ [name]: "1" });
    alter(broker, [BROKER, ""], [[name, "2"]]);
    alter(broker, [BROKER, "1"], [[name, "3"]]);
    expect(describeOne(broker, [BROKER, "1"], name)).toBe("3 2:3 3:2 4:1 5:1048588");
    expect(describeOne(broker, [BROKER, ""], name)).toBe("2 3:2");
    expect(describeOne(broker, ORDERS, "max.message.bytes")).toBe("3 2:3 3:2 4:1 5:1048588");
    alter(broker, [BROKER, "1"], [[name, null, DELETE]]);
    alter(broker, [BROKER, ""], [[name, null, DELETE]]);
    expect(describeOne(broker, [BROKER, "1"], name)).toBe("1 4:1 5:1048588");
  });
  it("include broker.pod only if the broker has a pod", () => {
    const findPod = (pod: string | null) =>
      describeAll(new FakeBroker({ pod }), [BROKER, "1"]).find(({ name }) => name === "broker.pod");
    expect(findPod("canary")).toMatchObject({ value: "canary", readOnly: true });
    expect(findPod("")).toMatchObject({ value: "" });
    expect(findPod(null)).toBeUndefined();
  });
  it("hide passwords and the values of unknown configs", () => {
    const broker = createBroker({ "ssl.key.password": "secret", "super.users": "User:a" });
    const listener = "listener.name.a.ssl.key.password";
    expect(alter(broker, [BROKER, "1"], [["plugin", "secret"], [listener, "secret"]])).toBe(NONE);
    const sensitive = describeAll(broker, [BROKER, "1"])
      .filter(({ isSensitive, synonyms }) => isSensitive && synonyms.length > 0);
    expect(sensitive.map(({ name }) => name).sort())
      .toEqual([listener, "plugin", "ssl.key.password", "super.users"]);
    expect(JSON.stringify(sensitive)).not.toMatch(/secret|User:a/);
  });
  it("supply the defaults of topics and groups, in any unit", () => {
    const { configs } = new FakeCluster({
      brokers: [{ configs: { "log.retention.minutes": "2" } }],
      defaultConfigs: { "log.retention.hours": "1", "group.consumer.session.timeout.ms": "500" },
    });
    expect(configs.topic("a").getNumber("retention.ms")).toBe(3_600_000);
    expect(configs.topic("a", 1).getNumber("retention.ms")).toBe(120_000);
    expect(configs.topic("a").getList("cleanup.policy")).toEqual(["delete"]);
    expect(configs.group("g").getNumber("consumer.session.timeout.ms")).toBe(500);
    expect(configs.broker(1).getBoolean("delete.topic.enable")).toBe(true);
    expect(() => configs.broker().getString("retention.ms")).toThrow("Unknown config");
  });
  for (
    const [configs, message] of [
      [{ "num.partitions": "1.5" }, "Not a number of type INT"],
      [{ "num.partitions": "0" }, "Value must be at least 1"],
      [{ "num.partition": "2" }, 'Did you mean "num.partitions"?'],
      [{ "create.topic.policy.class.name": "a.B" }, "does not implement"],
      [{ "auto.leader.rebalance.enable": "true" }, "Use setLeader() or ElectLeaders"],
      [{ "ssl.enabled.protocols": "TLSv1.3" }, "does not implement"],
      [{ "sasl.oauthbearer.expected.audience": "a" }, "Use its `sasl` option"],
      [{ "broker.rack": "a" }, "Use its `rack` option"],
      [{ "canary.partition.interval": "-1" }, "Value must be at least 0"],
      [{ "canary.pod.name": " " }, "String must be non-empty"],
    ] as const
  ) {
    it(`cannot be ${JSON.stringify(configs)}`, () => {
      expect(() => new FakeBroker({ configs })).toThrow(message);
      expect(() => new FakeCluster({ brokers: 1, defaultConfigs: configs })).toThrow(message);
    });
  }
});

describe("The pod configs of a fake cluster", () => {
  const canaries = { "canary.partition.interval": "3", "canary.pod.name": "green" };
  const brokers = [{ pod: "blue" }, { pod: "green" }];
  const placeTopic = (cluster: FakeCluster) =>
    cluster.createTopic({ name: "t", partitions: 6 }).partitions.flatMap((it) => it.replicas);

  it("put brokers into pods, until they restart in others", () => {
    const cluster = new FakeCluster({
      brokers: [{}, { configs: { "broker.pod": "b" } }, { pod: "c" }, { pod: null }],
      defaultConfigs: { "broker.pod": "a" },
    });
    const expectPods = (...pods: (string | null)[]) => {
      const { brokers } = call(cluster.broker(1), Metadata, { topics: [] });
      expect(brokers.map(({ pod }) => pod)).toEqual(pods);
      expect(brokers.map((it) => cluster.configs.broker(it.nodeId).getString("broker.pod")))
        .toEqual(pods);
    };
    expectPods("a", "b", "c", null);
    expect(() => cluster.configs.set(BROKER, "2", { "broker.pod": "d" })).toThrow("Restart it");
    cluster.start(1, { pod: null });
    cluster.start(2, { pod: "d" });
    expectPods(null, "d", "c", null);
    expect(describeOne(cluster.broker(2), [BROKER, "2"], "broker.pod")).toBe("d 4:d");
    expect(new FakeBroker({ defaultConfigs: { "broker.pod": "a" } }).node.pod).toBe("a");
  });
  for (
    const [source, options] of Object.entries({
      "defaultConfigs": { defaultConfigs: canaries },
      "a broker": { brokers: [{ pod: "blue" }, { pod: "green", configs: canaries }] },
      "a controller": { controllers: [{ configs: canaries }] },
      "configs, without a controller": { controllers: 0, defaultConfigs: canaries },
      "options, without a controller": { controllers: 0, canaryInterval: 3, canaryPod: "green" },
    })
  ) {
    it(`place canaries if they come from ${source}`, () => {
      const cluster = new FakeCluster({ brokers, ...options });
      expect(placeTopic(cluster)).toEqual([1, 1, 2, 1, 1, 2]);
      expect(describeOne(cluster.broker(1), [BROKER, "1"], "canary.partition.interval"))
        .toBe("3 4:3 5:0");
      cluster.configs.set(BROKER, "", { "default.replication.factor": "2" });
      expect(create(cluster.broker(1), "u").errorCode).toBe(ErrorCode.INVALID_REPLICATION_FACTOR);
    });
  }
  it("place canaries if a test sets them later", () => {
    const cluster = new FakeCluster({ brokers, canaryInterval: 2 });
    cluster.configs.set(BROKER, "", canaries);
    expect(placeTopic(cluster)).toEqual([1, 1, 2, 1, 1, 2]);
  });
  it("do not affect a topic that was created before they were set", () => {
    const cluster = new FakeCluster({ brokers, controllers: 0 });
    const topic = cluster.createTopic({ name: "t", partitions: 4 });
    const replicated = cluster.createTopic({ name: "r", replicationFactor: 2 });
    cluster.configs.set(BROKER, "", canaries);
    expect(topic.partitions.flatMap((it) => it.replicas)).toEqual([1, 2, 1, 2]);
    expect(replicated.partitions[0]!.replicas).toEqual([1, 2]);
  });
  it("apply to the initial topics of a single broker", () => {
    const { cluster } = new FakeBroker({
      pod: "blue",
      configs: canaries,
      nodes: [{ nodeId: 2, pod: "green" }],
      topics: [{ name: "t", partitions: 3 }],
    });
    expect(cluster.topic("t")!.partitions.flatMap((it) => it.replicas)).toEqual([1, 1, 2]);
  });
  it("use every broker of a pod in turn, also for added partitions, without a controller", () => {
    const cluster = new FakeCluster({
      brokers: [...brokers, ...brokers],
      controllers: 0,
      canaryInterval: 2,
      canaryPod: "green",
    });
    const topic = cluster.createTopic({ name: "t", partitions: 3 });
    const topics = [{ name: "t", count: 6, assignments: null }];
    call(cluster.broker(1), CreatePartitions, { topics, timeoutMs: 0, validateOnly: false });
    expect(topic.partitions.flatMap((it) => it.replicas)).toEqual([1, 2, 3, 4, 1, 2]);
  });
  it("cannot contradict an option or another node", () => {
    for (
      const options of [
        { brokers: [{ pod: "a", configs: { "broker.pod": "b" } }] },
        { canaryInterval: 2, defaultConfigs: canaries },
        { brokers: [{ configs: canaries }, { configs: { "canary.pod.name": "red" } }] },
      ]
    ) expect(() => new FakeCluster(options)).toThrow("it is set to both");
  });
  it("cannot be altered by a request, and are not reported unless they are set", () => {
    const broker = createBroker();
    for (const name of ["broker.pod", ...Object.keys(canaries)]) {
      for (const id of ["", "1"]) {
        expect(alter(broker, [BROKER, id], [[name, "2"]])).toBe(INVALID_REQUEST);
      }
      expect(describeAll(broker, [BROKER, "1"]).map((it) => it.name)).not.toContain(name);
    }
  });
});

describe("The configs of a fake topic", () => {
  it("include Kafka's defaults and types", () => {
    const configs = describeAll(createBroker(), ORDERS);
    expect(configs.length).toBe(37);
    expect(configs.find(({ name }) => name === "retention.ms"))
      .toMatchObject({ value: "604800000", configSource: 5, configType: 5 });
  });
  for (const configs of [{ "retention.ms": "abc" }, { "retension.ms": "1" }] as FakeConfigs[]) {
    it(`cannot be ${JSON.stringify(configs)}`, () => {
      const broker = createBroker();
      expect(create(broker, "new", configs).errorCode).toBe(INVALID_CONFIG);
      expect(alter(broker, ORDERS, Object.entries(configs))).toBe(INVALID_CONFIG);
      for (const cluster of [new FakeCluster(), new FakeCluster({ brokers: 1 })]) {
        expect(() => cluster.createTopic({ name: "new", configs })).toThrow(/reten.ion\.ms/);
        expect(cluster.topics).toEqual([]);
      }
    });
  }
});

describe("IncrementalAlterConfigs on a fake broker", () => {
  it("appends to and subtracts from the default of a list", () => {
    const broker = createBroker();
    const getPolicy = () => broker.cluster.configs.topic("orders").getString("cleanup.policy");
    alter(broker, ORDERS, [["cleanup.policy", "compact,delete", APPEND]]);
    expect(getPolicy()).toBe("delete,compact");
    alter(broker, ORDERS, [["cleanup.policy", "delete", SUBTRACT]]);
    expect(getPolicy()).toBe("compact");
  });
  it("uses the sources of groups, client metrics and loggers", () => {
    const broker = createBroker();
    const rows: [Resource, Change][] = [
      [[GROUP, "g"], ["consumer.session.timeout.ms", "50000"]],
      [[CLIENT_METRICS, "m"], ["interval.ms", "1000"]],
      [[BROKER_LOGGER, "1"], ["root", "WARN"]],
    ];
    const sources = rows.map(([resource, change]) => {
      alter(broker, resource, [change]);
      return describeAll(broker, resource).find(({ value }) => value === change[1])?.configSource;
    });
    expect(sources).toEqual([8, 7, 6]);
  });
  it("changes nothing with validateOnly, or if one change is rejected", () => {
    const broker = createBroker();
    const valid: Change = ["message.max.bytes", "5"];
    const before = describeAll(broker, [BROKER, "1"]);
    expect([
      alter(broker, [BROKER, "1"], [valid], true),
      alter(broker, [BROKER, "2"], [valid]),
      alter(broker, [BROKER, "1"], [valid, ["a", "b", 4]]),
      alter(broker, [BROKER, "1"], [valid, ["num.partitions", "2"]]),
      alter(broker, [BROKER, "1"], [valid, ["listeners", "SSL://:1"]]),
    ]).toEqual([NONE, INVALID_REQUEST, INVALID_REQUEST, INVALID_REQUEST, INVALID_REQUEST]);
    expect(describeAll(broker, [BROKER, "1"])).toEqual(before);
  });
  it("limits the number and the total size of configs", () => {
    const broker = createBroker();
    const set = (length: number, value: string) =>
      alter(broker, [BROKER, "1"], Array.from({ length }, (_, i) => [`key${i}`, value]));
    const fill = (i: number) =>
      alter(broker, [CLIENT_METRICS, `m${i}`], [["match", "a".repeat(30_000)]]);
    expect([set(15_000, "a"), set(2000, "a"), set(100, "a".repeat(30_000)), set(300, "a")])
      .toEqual([POLICY_VIOLATION, POLICY_VIOLATION, POLICY_VIOLATION, NONE]);
    expect([...new Set(Array.from({ length: 300 }, (_, i) => fill(i)))]).toEqual([
      NONE,
      POLICY_VIOLATION,
    ]);
  });
});

describe("AlterConfigs on a fake broker", () => {
  it("resets the configs that the request omits", () => {
    const broker = createBroker();
    alter(broker, ORDERS, [["retention.ms", "5"]]);
    const configs = [{ name: "segment.ms", value: "7" }];
    const resources = [{ resourceType: TOPIC, resourceName: "orders", configs }];
    call(broker, AlterConfigs, { resources, validateOnly: false });
    const own = describeAll(broker, ORDERS).filter(({ configSource }) => configSource === 1);
    expect(own).toMatchObject(configs);
  });
});

describe("CreateTopics on a fake broker", () => {
  it("limits the number of topics that one request creates", () => {
    const broker = new FakeBroker({ configs: { "auto.create.topics.enable": "true" } });
    const fields = { numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] };
    const topics = Array.from({ length: 2001 }, (_, i) => ({ name: `t${i}`, ...fields }));
    expect(call(broker, CreateTopics, { topics }).topics[0]!.errorCode).toBe(POLICY_VIOLATION);
    call(broker, Metadata, { topics, allowAutoTopicCreation: true });
    expect(broker.cluster.topics.length).toBe(100);
  });
  it("rejects a name that differs from another only in dots and underscores", () => {
    const broker = createBroker();
    expect(create(broker, "a.b").errorCode).toBe(NONE);
    expect(create(broker, "a_b").errorCode).toBe(ErrorCode.INVALID_TOPIC_EXCEPTION);
    expect(broker.cluster.deleteTopic("a_b")).toBe(false);
    expect(() => broker.cluster.createTopic({ name: "a_b" })).toThrow('collides with "a.b"');
    broker.cluster.deleteTopic("a.b");
    expect(create(broker, "a_b").errorCode).toBe(NONE);
  });
});
