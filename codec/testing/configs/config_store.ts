import { settingError } from "../../client/machine/options.ts";
import { canaryRules } from "../../proposals/pods/canary.ts";
import type { PlacementRules } from "../../proposals/pods/isolation.ts";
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
  BROKER_POD,
  CANARY_CONFIGS,
  CANARY_INTERVAL,
  CANARY_POD,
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
 *
 * @experimental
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
 *
 * This class is experimental, but `set` of a `FakeCluster`'s `configs` is stable.
 *
 * @experimental
 */
export class ConfigStore {
  /** The configs that requests can alter, keyed by resource type and name. */
  readonly #dynamic = new Map<string, Map<string, string>>();
  /** The contents of `server.properties`, keyed by broker name. `null` hides a shared value. */
  readonly #static = new Map<string, Map<string, string | null>>([[
    "",
    new Map(Object.entries(PRESETS)),
  ]]);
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
   * Also for `broker.pod`, which a broker declares only when it starts.
   */
  set(resourceType: number, resourceName: string, configs: FakeConfigs): void {
    validateConfigs(resourceType, configs);
    if (BROKER_POD in configs) {
      const message = "a running broker cannot change its pod. Restart it with start(id, { pod }).";
      throwOnErrors([settingError("UNSUPPORTED", BROKER_POD, message)]);
    }
    for (const [name, value] of Object.entries(configs)) {
      if (resourceType === BROKER) this.setStatic(resourceName, name, value);
      else this.alter(resourceType, resourceName, name, value);
    }
  }

  /**
   * Adds the `server.properties` of a node that is starting.
   *
   * @throws {OptionsError} If a config is invalid, or contradicts the cluster's canary configs.
   * @internal
   */
  load(brokerName: string, configs: FakeConfigs = {}): void {
    validateConfigs(BROKER, configs);
    for (const name of CANARY_CONFIGS) {
      rejectConflict(name, configs, this.#static.get("")!.get(name));
    }
    for (const [name, value] of Object.entries(configs)) this.setStatic(brokerName, name, value);
  }

  /**
   * Sets a static config without validating it.
   *
   * @internal
   */
  setStatic(brokerName: string, name: string, value: string | null): void {
    const owner = CANARY_CONFIGS.includes(name) ? "" : brokerName;
    this.#static.set(owner, new Map(this.#static.get(owner)).set(name, value));
    this.#synonyms.clear();
    if (owner === "" && name === MIN_ISR) this.alter(BROKER, "", name, value);
  }

  /**
   * Returns the rules for placing new partitions (KIP-1095).
   *
   * @internal
   */
  getPlacementRules(): PlacementRules {
    const { getNumber, getString } = this.broker();
    return canaryRules({ interval: getNumber(CANARY_INTERVAL), pod: getString(CANARY_POD)! });
  }

  /**
   * Returns the configs of a broker. Without `nodeId`, returns those that all brokers share.
   *
   * @experimental
   */
  broker(nodeId?: number): FakeConfigValues {
    return this.#getValues(BROKER, `${nodeId ?? ""}`, nodeId);
  }

  /**
   * Returns the configs of a topic, with the defaults of the broker `nodeId` or of all brokers.
   *
   * @experimental
   */
  topic(name: string, nodeId?: number): FakeConfigValues {
    return this.#getValues(TOPIC, name, nodeId);
  }

  /**
   * Returns the configs of a group, with the defaults of the broker `nodeId` or of all brokers.
   *
   * @experimental
   */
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
  getStatic(nodeId: number | undefined): ReadonlyMap<string, string | null> {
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

/** Throws an `OptionsError` if `configs` contradict the value that was set in another way. */
export function rejectConflict(name: string, configs: FakeConfigs, other?: string | null): void {
  const value = configs[name];
  if (value === undefined || other === undefined || value.trim() === other?.trim()) return;
  const values = `${JSON.stringify(other)} and ${JSON.stringify(value)}`;
  throwOnErrors([settingError("CONFLICT", name, `it is set to both ${values}. Set it once.`)]);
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
