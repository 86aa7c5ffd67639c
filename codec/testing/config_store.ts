import { ConfigResourceType, ConfigSource, ConfigType } from "../protocol/enums.ts";
import { groupBy } from "../protocol/group_by.ts";

const DYNAMIC_SOURCES = new Map<number, number>([
  [ConfigResourceType.TOPIC, ConfigSource.TOPIC_CONFIG],
  [ConfigResourceType.BROKER, ConfigSource.DYNAMIC_BROKER_CONFIG],
  [ConfigResourceType.BROKER_LOGGER, ConfigSource.DYNAMIC_BROKER_LOGGER_CONFIG],
  [ConfigResourceType.CLIENT_METRICS, ConfigSource.CLIENT_METRICS_CONFIG],
  [ConfigResourceType.GROUP, ConfigSource.GROUP_CONFIG],
]);

const ENTRY_DEFAULTS = {
  isSensitive: false,
  readOnly: false,
  type: ConfigType.STRING,
  documentation: null,
};

/** Configs keyed by name, such as `{ "retention.ms": "1000" }`. A string is short for `{ value }`. */
export type FakeConfigs = Readonly<
  Record<
    string,
    string | {
      /** The value, or `null` if it is not set. */
      readonly value: string | null;
      /**
       * The ID of a Kafka `ConfigSource`. Default: 4 (static) for a broker, and the resource
       * type's dynamic source otherwise.
       */
      readonly source?: number;
      /** Makes DescribeConfigs report the value as `null`. Default `false`. */
      readonly isSensitive?: boolean;
      /** Whether DescribeConfigs reports the config as read-only. Default `false`. */
      readonly readOnly?: boolean;
      /** The ID of a Kafka `ConfigType`. Default 2 (string). */
      readonly type?: number;
      /** The documentation text. Default `null`. */
      readonly documentation?: string | null;
    }
  >
>;

/** The value of one config from one source. */
export type ConfigEntry = Required<Exclude<FakeConfigs[string], string>> & { name: string };

/**
 * The configs of a fake cluster. A resource is identified by Kafka's resource type (2 for a topic,
 * 4 for a broker) and its name. The broker resource named `""` holds the cluster-wide defaults.
 */
export class ConfigStore {
  readonly #resources = new Map<string, ConfigEntry[]>();

  /** Sets configs of a resource. Each config can have one value per source. */
  set(resourceType: number, resourceName: string, configs: FakeConfigs): void {
    const defaultSource = isSingleBroker(resourceType, resourceName)
      ? ConfigSource.STATIC_BROKER_CONFIG
      : getDynamicSource(resourceType, resourceName);
    for (const [name, config] of Object.entries(configs)) {
      const fields = typeof config === "string" ? { value: config } : config;
      const source = fields.source ?? defaultSource;
      this.#remove(resourceType, resourceName, name, source)
        .push({ ...ENTRY_DEFAULTS, ...fields, source, name });
    }
  }

  /** Sets a dynamic config, as IncrementalAlterConfigs does. A `null` value deletes it. */
  alter(resourceType: number, resourceName: string, name: string, value: string | null): void {
    const source = getDynamicSource(resourceType, resourceName);
    const current = this.describe(resourceType, resourceName).get(name)?.[0] ?? ENTRY_DEFAULTS;
    const entries = this.#remove(resourceType, resourceName, name, source);
    if (value !== null) entries.push({ ...current, name, source, value });
  }

  /** Returns the values of each config from all sources, the effective value first. */
  describe(
    resourceType: number,
    resourceName: string,
  ): Map<string, (Required<Exclude<FakeConfigs[string], string>> & { name: string })[]> {
    const entries = [...this.#get(resourceType, resourceName)];
    if (isSingleBroker(resourceType, resourceName)) entries.push(...this.#get(resourceType, ""));
    // Lower source IDs take precedence, except that the IDs after DEFAULT are dynamic sources.
    const rank = ({ source }: ConfigEntry) => source > ConfigSource.DEFAULT_CONFIG ? 0 : source;
    return groupBy(entries.sort((a, b) => rank(a) - rank(b)), ({ name }) => name);
  }

  /** Returns the names of the resources of one type that have configs. */
  listNames(resourceType: number): string[] {
    const prefix = `${resourceType}/`;
    return [...this.#resources]
      .filter(([key, entries]) => key.startsWith(prefix) && entries.length > 0)
      .map(([key]) => key.slice(prefix.length));
  }

  /** Deletes all configs of a resource. */
  delete(resourceType: number, resourceName: string): void {
    this.#resources.delete(`${resourceType}/${resourceName}`);
  }

  #get(resourceType: number, resourceName: string): readonly ConfigEntry[] {
    return this.#resources.get(`${resourceType}/${resourceName}`) ?? [];
  }

  /** Removes one entry and returns the stored list of the remaining ones. */
  #remove(resourceType: number, resourceName: string, name: string, source: number): ConfigEntry[] {
    const entries = this.#get(resourceType, resourceName)
      .filter((entry) => entry.name !== name || entry.source !== source);
    this.#resources.set(`${resourceType}/${resourceName}`, entries);
    return entries;
  }
}

/** Returns whether Kafka 4.4 supports this resource type. */
export function isResourceType(resourceType: number): boolean {
  return DYNAMIC_SOURCES.has(resourceType);
}

function isSingleBroker(resourceType: number, resourceName: string): boolean {
  return resourceType === ConfigResourceType.BROKER && resourceName !== "";
}

function getDynamicSource(resourceType: number, resourceName: string): number {
  return resourceType === ConfigResourceType.BROKER && resourceName === ""
    ? ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG
    : DYNAMIC_SOURCES.get(resourceType) ?? ConfigSource.DEFAULT_CONFIG;
}
