import { ConfigResourceType, ConfigSource } from "../../protocol/enums.ts";
import type { OptionIssue } from "../../protocol/options/options_error.ts";
import { suggestNames } from "../../protocol/options/suggest.ts";
import {
  aRecordOf,
  aString,
  throwOnErrors,
  validateOptions,
} from "../../protocol/options/validate.ts";
import {
  type ConfigDefinition,
  findTopicConflict,
  findUnsupported,
  findValueProblem,
  formatValue,
  getDefinitions,
  splitList,
} from "./definitions.ts";

const { BROKER, GROUP, TOPIC } = ConfigResourceType;

/** The static configs of every fake broker, unless an option overrides them. */
const PRESETS: FakeConfigs = {
  "auto.create.topics.enable": "false",
  "auto.leader.rebalance.enable": "false",
  "group.consumer.assignment.interval.ms": "0",
  "group.consumer.heartbeat.interval.ms": "100",
  "group.consumer.min.heartbeat.interval.ms": "100",
  "group.initial.rebalance.delay.ms": "0",
  "group.share.assignment.interval.ms": "0",
  "group.share.heartbeat.interval.ms": "100",
  "group.share.min.heartbeat.interval.ms": "100",
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": "1",
};

/** The broker configs that apply if one in milliseconds is not set, and the length of their units. */
const FALLBACKS = new Map<string, Readonly<Record<string, bigint>>>([
  ["log.flush.interval.ms", { "log.flush.scheduler.interval.ms": 1n }],
  ["log.retention.ms", { "log.retention.minutes": 60_000n, "log.retention.hours": 3_600_000n }],
  ["log.roll.jitter.ms", { "log.roll.jitter.hours": 3_600_000n }],
  ["log.roll.ms", { "log.roll.hours": 3_600_000n }],
]);

/** With eligible leader replicas (KIP-966), this config always has a dynamic cluster-wide value. */
export const MIN_ISR = "min.insync.replicas";

const NO_CONFIGS: ReadonlyMap<string, string> = new Map();

/** Kafka configs keyed by name, such as `{ "retention.ms": "1000" }`. */
export type FakeConfigs = Readonly<Record<string, string>>;

/**
 * The effective configs of a broker, topic or group, including Kafka's defaults. Each method throws
 * a `RangeError` if Kafka has no config with that name.
 */
export interface FakeConfigValues {
  /** Returns a value as DescribeConfigs reports it, or `null` if it has none. */
  getString(name: string): string | null;
  /** Returns the value of a numeric config. One above 2^53 is rounded. */
  getNumber(name: string): number;
  /** Returns the value of a boolean config. */
  getBoolean(name: string): boolean;
  /** Returns the items of a comma-separated config. */
  getList(name: string): string[];
}

/** The value of a config in one source. */
export interface ConfigSynonym {
  readonly name: string;
  readonly value: string;
  readonly source: number;
}

/**
 * The configs of a fake cluster. A resource is identified by Kafka's resource type (2 for a topic,
 * 4 for a broker, 32 for a group) and its name. The broker named `""` stands for all brokers.
 */
export class ConfigStore {
  /** The configs that requests can alter, keyed by resource type and name. */
  readonly #dynamic = new Map<string, Map<string, string>>();
  /** The contents of `server.properties`, keyed by broker name. */
  readonly #static = new Map([["", new Map(Object.entries(PRESETS))]]);
  /** The results of `getBrokerSynonyms()`, which a request can need for each of its partitions. */
  readonly #synonyms = new Map<string, readonly ConfigSynonym[]>();
  #length = 0;

  /** Creates the configs of a new cluster. */
  constructor() {
    this.alter(BROKER, "", MIN_ISR, "1");
  }

  /**
   * The number of characters in all dynamic configs.
   *
   * @internal
   */
  get length(): number {
    return this.#length;
  }

  /**
   * Sets configs of a resource, with immediate effect. Those of a broker are static, as if they were
   * in its `server.properties`, so they include the ones that a request cannot alter.
   *
   * @throws {OptionsError} If a config is unknown or invalid, or the fake does not implement it.
   */
  set(resourceType: number, resourceName: string, configs: FakeConfigs): void {
    validateConfigs(resourceType, configs);
    const entries = Object.entries(configs);
    if (resourceType === BROKER) {
      this.#synonyms.clear();
      const previous = this.#static.get(resourceName) ?? [];
      this.#static.set(resourceName, new Map([...previous, ...entries]));
      if (resourceName === "" && configs[MIN_ISR]) {
        this.alter(BROKER, "", MIN_ISR, configs[MIN_ISR]);
      }
    } else {
      for (const [name, value] of entries) this.alter(resourceType, resourceName, name, value);
    }
  }

  /** Returns the configs of a broker. Without `nodeId`, returns those that all brokers share. */
  broker(nodeId?: number): FakeConfigValues {
    return this.#getValues(BROKER, `${nodeId ?? ""}`, nodeId);
  }

  /** Returns the configs of a topic, with the defaults of the broker `nodeId` or of all brokers. */
  topic(name: string, nodeId?: number): FakeConfigValues {
    return this.#getValues(TOPIC, name, nodeId);
  }

  /** Returns the configs of a group, with the defaults of the broker `nodeId` or of all brokers. */
  group(groupId: string, nodeId?: number): FakeConfigValues {
    return this.#getValues(GROUP, groupId, nodeId);
  }

  /**
   * Sets a dynamic config without validating it. A `null` value deletes it.
   *
   * @internal
   */
  alter(resourceType: number, resourceName: string, name: string, value: string | null): void {
    if (resourceType === BROKER) this.#synonyms.clear();
    const key = `${resourceType}/${resourceName}`;
    const configs = this.#dynamic.get(key) ?? new Map<string, string>();
    const measure = (text: string | null = null) =>
      text === null ? 0 : key.length + name.length + text.length;
    this.#length += measure(value) - measure(configs.get(name));
    if (value === null) configs.delete(name);
    else configs.set(name, value);
    if (configs.size === 0) this.#dynamic.delete(key);
    else this.#dynamic.set(key, configs);
  }

  /**
   * Deletes the dynamic configs of a resource.
   *
   * @internal
   */
  delete(resourceType: number, resourceName: string): void {
    for (const name of this.getDynamic(resourceType, resourceName).keys()) {
      this.alter(resourceType, resourceName, name, null);
    }
  }

  /** @internal */
  getDynamic(resourceType: number, resourceName: string): ReadonlyMap<string, string> {
    return this.#dynamic.get(`${resourceType}/${resourceName}`) ?? NO_CONFIGS;
  }

  /**
   * Returns the names of the resources of one type that have dynamic configs.
   *
   * @internal
   */
  listNames(resourceType: number): string[] {
    const prefix = `${resourceType}/`;
    return [...this.#dynamic.keys()]
      .filter((key) => key.startsWith(prefix))
      .map((key) => key.slice(prefix.length));
  }

  /**
   * Returns the values of a broker config and of its fallbacks, in order of precedence (KIP-226).
   *
   * @internal
   */
  getBrokerSynonyms(name: string, nodeId: number | undefined): readonly ConfigSynonym[] {
    const key = `${nodeId}/${name}`;
    const cached = this.#synonyms.get(key);
    if (cached) return cached;
    const [main, fallbacks] =
      [...FALLBACKS].find(([main, it]) => main === name || Object.hasOwn(it, name)) ?? [name, {}];
    const names = [main, ...Object.keys(fallbacks)];
    const own = `${nodeId}`;
    const sources: [number, (name: string) => string | null | undefined][] = [
      [ConfigSource.DYNAMIC_BROKER_CONFIG, (it) => this.getDynamic(BROKER, own).get(it)],
      [ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG, (it) => this.getDynamic(BROKER, "").get(it)],
      [ConfigSource.STATIC_BROKER_CONFIG, (it) => this.getStatic(nodeId).get(it)],
      [ConfigSource.DEFAULT_CONFIG, (it) => getDefinitions(BROKER).get(it)?.defaultValue],
    ];
    const synonyms = sources.flatMap(([source, get]) =>
      names.flatMap((name) =>
        typeof get(name) === "string" ? { name, value: get(name)!, source } : []
      )
    );
    this.#synonyms.set(key, synonyms);
    return synonyms;
  }

  /**
   * Returns the value of a topic or group config for a resource that does not set it.
   *
   * @internal
   */
  getDefault({ brokerName, defaultValue }: ConfigDefinition, nodeId?: number): string | null {
    if (brokerName === undefined) return defaultValue;
    const synonyms = this.getBrokerSynonyms(brokerName, nodeId);
    const find = (name: string) => synonyms.find((it) => it.name === name)?.value;
    const value = find(brokerName);
    if (value !== undefined) return value;
    for (const [name, unitMs] of Object.entries(FALLBACKS.get(brokerName) ?? {})) {
      const count = find(name);
      if (count !== undefined) return Number(count) < 0 ? "-1" : `${BigInt(count) * unitMs}`;
    }
    return defaultValue;
  }

  /** @internal */
  getStatic(nodeId: number | undefined): ReadonlyMap<string, string> {
    return new Map([...this.#static.get("")!, ...this.#static.get(`${nodeId}`) ?? []]);
  }

  #getValues(resourceType: number, resourceName: string, nodeId?: number): FakeConfigValues {
    const getString = (name: string) => {
      const definition = getDefinitions(resourceType).get(name);
      if (!definition) throw new RangeError(`Unknown config "${name}".`);
      // Ignore dynamic values of an authorizer config: the authorizer reads only
      // `server.properties`.
      const applies = (it: ConfigSynonym) =>
        it.name === name &&
        (definition.kind !== "plugin" || it.source >= ConfigSource.STATIC_BROKER_CONFIG);
      const value = resourceType === BROKER
        ? this.getBrokerSynonyms(name, nodeId).find(applies)?.value ?? null
        : this.getDynamic(resourceType, resourceName).get(name) ??
          this.getDefault(definition, nodeId);
      return value === null ? null : formatValue(definition, value);
    };
    return {
      getString,
      getNumber: (name) => Number(getString(name) ?? NaN),
      getBoolean: (name) => getString(name) === "true",
      getList: (name) => splitList(getString(name) ?? ""),
    };
  }
}

/** Throws an `OptionsError` if a config is unknown or invalid, or the fake does not implement it. */
export function validateConfigs(resourceType: number, configs: FakeConfigs): void {
  validateOptions({ configs }, { configs: aRecordOf({ ...aString, secret: true }) });
  const definitions = getDefinitions(resourceType);
  const issues: OptionIssue[] = [];
  const report = (code: string, setting: string, message: string | undefined) => {
    if (message) issues.push({ level: "error", code, setting, message });
  };
  for (const [name, value] of Object.entries(configs)) {
    const definition = definitions.get(name);
    if (definition) {
      const problem = findValueProblem(definition, value) ?? findUnsupported(definition, value);
      report("RANGE", "configs", problem?.replace(/\.?$/, "."));
    } else {
      const [nearest] = suggestNames(name, [...definitions.keys()]);
      const hint = nearest === undefined ? "" : ` Did you mean "${nearest}"?`;
      report("UNKNOWN", name, `Unknown config ${JSON.stringify(name)}.${hint}`);
    }
  }
  if (resourceType === TOPIC) {
    report("RANGE", "configs", findTopicConflict(new Map(Object.entries(configs))));
  }
  throwOnErrors(issues);
}
