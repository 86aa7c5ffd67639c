// Scenarios for describing, validating and altering configs.

import { expect } from "vitest";
import {
  ConfigOperation,
  ConfigResourceType,
  ConfigSource,
  ConfigType,
} from "../../../codec/protocol/enums.ts";
import { AlterConfigs } from "../../../codec/protocol/messages/alter-configs.ts";
import { CreateTopics } from "../../../codec/protocol/messages/create-topics.ts";
import { DescribeConfigs } from "../../../codec/protocol/messages/describe-configs.ts";
import { IncrementalAlterConfigs } from "../../../codec/protocol/messages/incremental-alter-configs.ts";
import { getDefinitions } from "../../../codec/testing/configs/definitions.ts";
import { eventually } from "../../support/eventually.ts";
import { Topic } from "./helpers/topic.ts";
import { listVersions, type Scenarios, type Side } from "./side.ts";

const { BROKER, BROKER_LOGGER, CLIENT_METRICS, GROUP, TOPIC } = ConfigResourceType;
const { APPEND, DELETE, SET, SUBTRACT } = ConfigOperation;
const { DEFAULT_CONFIG } = ConfigSource;

type Resource = readonly [resourceType: number, resourceName: string];
type Change = readonly [name: string, value: string | null, operation?: number];

const INVALID_TOPIC_CONFIGS: readonly (readonly Change[])[] = [
  [["unknown", "1"]],
  [["retention.ms", "abc"]],
  [["retention.ms", "1.5"]],
  [["retention.ms", "-2"]],
  [["retention.ms", "9223372036854775808"]],
  [["max.message.bytes", "2147483648"]],
  [["preallocate", "yes"]],
  [["min.cleanable.dirty.ratio", "2"]],
  [["compression.type", "none"]],
  [["compression.gzip.level", "0"]],
  [["cleanup.policy", "compact,other"]],
  [["cleanup.policy", "compact,"]],
  [["leader.replication.throttled.replicas", "x"]],
  [["remote.storage.enable", "true"]],
  [["min.compaction.lag.ms", "5"], ["max.compaction.lag.ms", "4"]],
];

function toRequest([resourceType, resourceName]: Resource, changes: readonly Change[]) {
  const configs = changes.map(([name, value, configOperation = SET]) => ({
    name,
    value,
    configOperation,
  }));
  return { resources: [{ resourceType, resourceName, configs }], validateOnly: false };
}

function alter(side: Side, resource: Resource, ...changes: Change[]) {
  return side.call(IncrementalAlterConfigs, toRequest(resource, changes));
}

function describing([resourceType, resourceName]: Resource, keys: string[] | null = null) {
  const resources = [{ resourceType, resourceName, configurationKeys: keys }];
  return { resources, includeSynonyms: true };
}

function waitForValue(side: Side, resource: Resource, name: string, value: string | null) {
  return eventually(async () => {
    const { results } = await side.probe(DescribeConfigs, describing(resource, [name]));
    expect(results[0]!.configs[0]?.value).toBe(value);
  });
}

export const configScenarios: Scenarios = {
  async "describes the defaults of topics, groups and client metrics"(side) {
    const { name } = await Topic.create(side);
    for (const version of listVersions(DescribeConfigs)) {
      await side.call(DescribeConfigs, describing([TOPIC, name]), version);
    }
    await side.call(DescribeConfigs, describing([BROKER, ""]));
    await side.call(DescribeConfigs, describing([CLIENT_METRICS, name]));
    const keys = [...getDefinitions(GROUP).keys()]
      .filter((key) => !/^(?:consumer|share)\.heartbeat\./.test(key));
    await side.call(DescribeConfigs, describing([GROUP, name], keys));
    for (const type of [GROUP, CLIENT_METRICS, BROKER_LOGGER]) {
      await side.fails("INVALID_REQUEST", side.call(DescribeConfigs, describing([type, ""])));
    }
    const invalid = side.call(DescribeConfigs, describing([TOPIC, "not valid"]));
    await side.fails("INVALID_TOPIC_EXCEPTION", invalid);
  },

  async "describes the defaults of a broker"(side) {
    const { results } = await side.probe(DescribeConfigs, describing([BROKER, "1"]));
    const { configs } = results[0]!;
    const definitions = getDefinitions(BROKER);
    // The two sides have different static configs, so compare the defaults of each with the table.
    const names = configs.filter(({ configSource }) => configSource === DEFAULT_CONFIG);
    expect(names.filter(({ name }) => !definitions.has(name))).toEqual([]);
    // The table also has the configs of KIP-1095, which the fake omits unless they are set.
    const proposed = ["broker.pod", "canary.partition.interval", "canary.pod.name"];
    expect(configs.filter(({ name }) => proposed.includes(name))).toEqual([]);
    for (const { name, kind, type, defaultValue } of definitions.values()) {
      if (kind === "plugin" || kind === "throttle" || proposed.includes(name)) continue;
      const { synonyms, readOnly, configType } = configs.find((it) => it.name === name)!;
      const synonym = synonyms.find((it) => it.source === DEFAULT_CONFIG && it.name === name);
      expect([name, synonym?.value ?? null, readOnly, configType])
        .toEqual([name, defaultValue, kind === "readOnly", ConfigType[type]]);
    }
    const keys = [...definitions.keys()].filter((name) =>
      /^(log\.(?!dir|cleaner.dedupe)|replica|node|broker)/.test(name)
    );
    await side.call(DescribeConfigs, describing([BROKER, "1"], keys));
  },

  async "rejects invalid topic configs"(side) {
    const topic = await Topic.create(side);
    const create = (name: string, changes: readonly Change[]) => {
      const configs = changes.map(([name, value]) => ({ name, value }));
      const fields = { numPartitions: 1, replicationFactor: 1, assignments: [] };
      return side.call(CreateTopics, { topics: [{ name, ...fields, configs }] });
    };
    for (const changes of INVALID_TOPIC_CONFIGS) {
      await side.fails("INVALID_CONFIG", create(side.name("new"), changes));
      await side.fails("INVALID_CONFIG", alter(side, [TOPIC, topic.name], ...changes));
    }
    await side.fails("INVALID_CONFIG", create(side.name("new"), [["retention.ms", null]]));
    await create(side.name("a.b"), [["retention.ms", " +05"], ["preallocate", "TRUE"]]);
    await side.fails("INVALID_TOPIC_EXCEPTION", create(side.name("a_b"), []));
    await side.fails("INVALID_REQUEST", create("__cluster_metadata", []));
    await waitForValue(side, [TOPIC, side.name("a.b")], "retention.ms", "5");
    await side.call(DescribeConfigs, describing([TOPIC, side.name("a.b")]));
  },

  async "rejects invalid config changes in every version"(side) {
    const topic: Resource = [TOPIC, (await Topic.create(side)).name];
    const group: Resource = [GROUP, side.name("group")];
    const retention: Change = ["retention.ms", "1"];
    for (
      const [error, resource, ...changes] of [
        ["UNKNOWN_TOPIC_OR_PARTITION", [TOPIC, side.name("unknown")], retention],
        ["INVALID_TOPIC_EXCEPTION", [TOPIC, "not valid"], retention],
        ["INVALID_REQUEST", [TOPIC, ""], retention],
        ["INVALID_REQUEST", topic, retention, retention],
        ["INVALID_REQUEST", topic, ["retention.ms", null]],
        ["INVALID_REQUEST", [BROKER, "9"]],
        ["INVALID_REQUEST", [BROKER, "x"]],
        ["INVALID_REQUEST", [BROKER, ""], ["num.partitions", "2"]],
        ["INVALID_REQUEST", [BROKER, "1"], ["message.max.bytes", "-1"]],
        ["INVALID_REQUEST", [BROKER, "1"], ["ssl.key.password", "x"]],
        ["INVALID_CONFIG", [BROKER, "1"], ["min.insync.replicas", "2"]],
        ["INVALID_CONFIG", group, ["unknown", "1"]],
        ["INVALID_CONFIG", group, ["consumer.session.timeout.ms", "1"]],
        ["INVALID_REQUEST", [GROUP, ""], ["consumer.session.timeout.ms", "50000"]],
        ["INVALID_REQUEST", [CLIENT_METRICS, "m"], ["unknown", "1"]],
        ["INVALID_REQUEST", [CLIENT_METRICS, "m"], ["interval.ms", "1"]],
      ] as const
    ) {
      for (const api of [AlterConfigs, IncrementalAlterConfigs] as const) {
        for (const version of listVersions(api)) {
          await side.fails(error, side.call(api as never, toRequest(resource, changes), version));
        }
      }
    }
    await side.fails("INVALID_CONFIG", alter(side, topic, ["retention.ms", "1", APPEND]));
    await side.fails("INVALID_CONFIG", alter(side, topic, ["retention.ms", "1", SUBTRACT]));
    await side.fails("INVALID_CONFIG", alter(side, [BROKER, "1"], ["log.roll.ms", "1", APPEND]));
    await side.fails("INVALID_CONFIG", alter(side, [BROKER_LOGGER, "1"], ["root", "LOUD"]));
    const removal = alter(side, [BROKER, ""], ["min.insync.replicas", null, DELETE]);
    await side.fails("INVALID_CONFIG", removal);
    const { resources } = toRequest(topic, [retention]);
    const twice = { resources: [...resources, ...resources], validateOnly: false };
    await side.fails("INVALID_REQUEST", side.call(IncrementalAlterConfigs, twice));
    const many = Array.from({ length: 15_000 }, (_, i): Change => [`key${i}`, "1"]);
    await side.fails("POLICY_VIOLATION", alter(side, [BROKER, ""], ...many));
  },

  async "appends, subtracts and replaces configs in every version"(side) {
    const topic: Resource = [TOPIC, (await Topic.create(side)).name];
    await alter(side, topic, ["cleanup.policy", "compact", APPEND], ["unknown", null, DELETE]);
    await waitForValue(side, topic, "cleanup.policy", "delete,compact");
    await alter(side, topic, ["cleanup.policy", "delete", SUBTRACT]);
    await waitForValue(side, topic, "cleanup.policy", "compact");
    for (const version of listVersions(AlterConfigs)) {
      await side.call(AlterConfigs, toRequest(topic, [["flush.ms", `${version}`]]), version);
      await waitForValue(side, topic, "flush.ms", `${version}`);
      await side.call(DescribeConfigs, describing(topic));
    }
  },

  async "passes dynamic broker configs on to topics"(side) {
    const topic: Resource = [TOPIC, (await Topic.create(side)).name];
    const name = "log.cleaner.delete.retention.ms";
    await alter(side, [BROKER, ""], [name, "1000"], ["plugin.setting", "secret"]);
    await alter(side, [BROKER, "1"], [name, "2000"], ["leader.replication.throttled.rate", "9"]);
    await waitForValue(side, topic, "delete.retention.ms", "2000");
    const keys = [name, "plugin.setting", "leader.replication.throttled.rate"];
    await side.call(DescribeConfigs, describing(topic));
    await side.call(DescribeConfigs, describing([BROKER, ""]));
    await side.call(DescribeConfigs, describing([BROKER, "1"], keys));
    for (const broker of ["", "1"]) {
      await alter(side, [BROKER, broker], ...keys.map((key): Change => [key, null, DELETE]));
    }
    await waitForValue(side, topic, "delete.retention.ms", "86400000");
  },
};
