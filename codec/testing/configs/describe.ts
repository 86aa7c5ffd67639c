// Reports configs with their sources and synonyms, as Kafka's `ConfigHelper` does.

import { formatAddress } from "../../client/machine/address.ts";
import { ConfigResourceType, ConfigSource, ConfigType } from "../../protocol/enums.ts";
import type { DescribeConfigsResponseResourceResult } from "../../protocol/messages/describe-configs.ts";
import type { FakeNode } from "../metadata/cluster_state.ts";
import type { ConfigStore, ConfigSynonym } from "./config_store.ts";
import {
  BROKER_POD,
  CANARY_CONFIGS,
  findBrokerDefinition,
  formatValue,
  getDefinitions,
} from "./definitions.ts";

const { BROKER, BROKER_LOGGER, CLIENT_METRICS, GROUP, TOPIC } = ConfigResourceType;

const SOURCES = new Map<number, number>([
  [TOPIC, ConfigSource.TOPIC_CONFIG],
  [CLIENT_METRICS, ConfigSource.CLIENT_METRICS_CONFIG],
  [GROUP, ConfigSource.GROUP_CONFIG],
]);

export type ConfigDescription = Omit<
  DescribeConfigsResponseResourceResult,
  "documentation" | "isDefault"
>;

/** Returns the configs of a resource, as the broker `node` reports them. */
export function describeConfigs(
  store: ConfigStore,
  resourceType: number,
  resourceName: string,
  node: FakeNode,
): ConfigDescription[] {
  if (resourceType === BROKER) return describeBroker(store, resourceName, node);
  const own = store.getDynamic(resourceType, resourceName);
  const flags = { readOnly: false, isSensitive: false };
  if (resourceType === BROKER_LOGGER) {
    const configSource = ConfigSource.DYNAMIC_BROKER_LOGGER_CONFIG;
    const fields = { ...flags, configSource, configType: ConfigType.UNKNOWN, synonyms: [] };
    return [...new Map([["root", "INFO"], ...own])]
      .map(([name, value]) => ({ name, value, ...fields }));
  }
  return [...getDefinitions(resourceType).values()].map((definition) => {
    const { name, brokerName, type } = definition;
    const text = own.get(name) ?? store.getDefault(definition, node.nodeId);
    const value = text === null ? null : formatValue(definition, text);
    const synonyms = [
      ...own.has(name) ? [{ name, value, source: SOURCES.get(resourceType)! }] : [],
      ...brokerName === undefined ? [] : listSynonyms(store, brokerName, node.nodeId),
    ];
    if (resourceType === GROUP && brokerName === undefined) {
      synonyms.push({ name, value: definition.defaultValue, source: ConfigSource.DEFAULT_CONFIG });
    }
    const configSource = synonyms[0]?.source ?? ConfigSource.DEFAULT_CONFIG;
    return { name, value, ...flags, configSource, configType: ConfigType[type], synonyms };
  });
}

/**
 * Returns a broker's configs. The name `""` has only the dynamic configs that all brokers share.
 */
function describeBroker(store: ConfigStore, brokerName: string, node: FakeNode) {
  const { nodeId, rack, pod } = node;
  const listener = `PLAINTEXT://${formatAddress(node)}`;
  const identity = new Map([
    ["advertised.listeners", listener],
    ["broker.id", `${nodeId}`],
    [BROKER_POD, pod],
    ["broker.rack", rack],
    ["listeners", listener],
    ["node.id", `${nodeId}`],
    ["process.roles", "broker"],
  ]);
  const isClusterWide = brokerName === "";
  const names = new Set(store.getDynamic(BROKER, "").keys());
  if (!isClusterWide) {
    for (const { name, kind } of getDefinitions(BROKER).values()) {
      if (kind === "dynamic" || kind === "readOnly") names.add(name);
    }
    for (const source of [store.getDynamic(BROKER, brokerName), store.getStatic(nodeId)]) {
      for (const name of source.keys()) names.add(name);
    }
    // The configs of KIP-1095 are omitted unless they are set, because Kafka 4.4 lacks them.
    if (pod === null) names.delete(BROKER_POD);
    for (const name of CANARY_CONFIGS) if (!store.getStatic(nodeId).has(name)) names.delete(name);
  }
  return [...names].map((name) => {
    const definition = findBrokerDefinition(name);
    const isKnown = definition !== undefined && definition.kind !== "plugin";
    // Kafka hides a value whose type it does not know, because it could be a password.
    const isSensitive = !isKnown || definition.type === "PASSWORD";
    const own = identity.get(name);
    const synonyms = [
      ...typeof own === "string"
        ? [{ name, value: own, source: ConfigSource.STATIC_BROKER_CONFIG }]
        : [],
      ...name === BROKER_POD ? [] : listSynonyms(store, name, isClusterWide ? undefined : nodeId),
    ].filter(({ source }) =>
      isClusterWide
        ? source === ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG
        : isKnown || source !== ConfigSource.DEFAULT_CONFIG
    );
    const [first] = synonyms;
    return {
      name,
      value: first && !isSensitive ? formatValue(definition, first.value) : null,
      readOnly: !isKnown || definition.name !== name || definition.kind === "readOnly",
      configSource: first?.source ?? ConfigSource.DEFAULT_CONFIG,
      isSensitive,
      configType: isKnown ? ConfigType[definition.type] : ConfigType.UNKNOWN,
      synonyms: isSensitive ? synonyms.map((it) => ({ ...it, value: null })) : synonyms,
    };
  });
}

/**
 * Returns the synonyms of a broker config from the first value under its own name on. As in Kafka,
 * that can omit a fallback that applies.
 */
function listSynonyms(store: ConfigStore, name: string, nodeId?: number): ConfigSynonym[] {
  const synonyms = store.getBrokerSynonyms(name, nodeId);
  const start = synonyms.findIndex((synonym) => synonym.name === name);
  return start < 0 ? [] : synonyms.slice(start);
}
