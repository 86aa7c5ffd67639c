// Parses the config tables, and checks values as Kafka's `ConfigDef` does.

import { ConfigResourceType, type ConfigType } from "../../protocol/enums.ts";
import {
  AUTHORIZER_CONFIGS,
  CLIENT_METRICS_CONFIGS,
  DYNAMIC_BROKER_CONFIGS,
  GROUP_CONFIGS,
  POD_CONFIGS,
  READ_ONLY_BROKER_CONFIGS,
  THROTTLE_CONFIGS,
  TOPIC_CONFIGS,
} from "./tables.ts";

export interface ConfigDefinition {
  readonly name: string;
  readonly type: keyof typeof ConfigType;
  /** A range such as `1..` or `0..9`, choices such as `a|b`, or the empty string. */
  readonly validValues: string;
  readonly defaultValue: string | null;
  /** The broker config that supplies the default of a topic or group config. */
  readonly brokerName: string | undefined;
  /**
   * Set if the fake does not implement the config. It names the option to use instead, or is `""`.
   */
  readonly replacement: string | undefined;
  /** A request cannot alter a `readOnly` or `plugin` config. */
  readonly kind: "dynamic" | "readOnly" | "throttle" | "plugin";
}

const DEFINITIONS = new Map<number, ReadonlyMap<string, ConfigDefinition>>([
  [ConfigResourceType.TOPIC, new Map(parseTable(TOPIC_CONFIGS))],
  [ConfigResourceType.GROUP, new Map(parseTable(GROUP_CONFIGS))],
  [ConfigResourceType.CLIENT_METRICS, new Map(parseTable(CLIENT_METRICS_CONFIGS))],
  [ConfigResourceType.BROKER_LOGGER, new Map()],
  [
    ConfigResourceType.BROKER,
    new Map([
      ...parseSynonyms(TOPIC_CONFIGS, "dynamic"),
      ...parseSynonyms(GROUP_CONFIGS, "readOnly"),
      ...parseTable(DYNAMIC_BROKER_CONFIGS),
      ...parseTable(READ_ONLY_BROKER_CONFIGS, "readOnly"),
      ...parseTable(POD_CONFIGS, "readOnly"),
      ...parseTable(THROTTLE_CONFIGS, "throttle"),
      ...parseTable(AUTHORIZER_CONFIGS, "plugin"),
    ]),
  ],
]);

export const BROKER_POD = "broker.pod";
export const CANARY_INTERVAL = "canary.partition.interval";
export const CANARY_POD = "canary.pod.name";
/** These configure the placement of replicas, so a cluster has only one value for each. */
export const CANARY_CONFIGS: readonly string[] = [CANARY_INTERVAL, CANARY_POD];

const STANDARD_AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
const RACK_AWARE_SELECTOR = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

const INTEGER_BITS: Partial<Record<string, number>> = { SHORT: 16, INT: 32, LONG: 64 };

/** Returns whether Kafka 4.4 supports this resource type. */
export function isResourceType(resourceType: number): boolean {
  return DEFINITIONS.has(resourceType);
}

/** Returns the configs that a type of resource has, keyed by name. */
export function getDefinitions(resourceType: number): ReadonlyMap<string, ConfigDefinition> {
  return DEFINITIONS.get(resourceType) ?? new Map();
}

/** Returns the definition of a broker config, whose name can have the prefix of a listener. */
export function findBrokerDefinition(name: string): ConfigDefinition | undefined {
  const baseName = name.replace(/^listener\.name\.[^.]+\.(?:[^.]+\.(?=sasl\.))?/, "");
  return getDefinitions(ConfigResourceType.BROKER).get(baseName);
}

/** Returns why Kafka rejects a value, in the words of its `ConfigException`. */
export function findValueProblem(definition: ConfigDefinition, value: string): string | undefined {
  const { name, type, validValues } = definition;
  const text = value.trim();
  const fail = (reason: string, shown = formatValue(definition, text)) =>
    `Invalid value ${shown} for configuration ${name}: ${reason}`;
  if (type === "BOOLEAN" && !/^(?:true|false)$/i.test(text)) {
    return fail("Expected value to be either true or false", value);
  }
  if (name.endsWith(".throttled.replicas")) {
    if (text === "*" || splitList(text).every((item) => /^(?:\d+:\d+)?$/.test(item))) return;
    return fail(
      `${name} must be the literal '*' or a list of replicas in the following format: ` +
        "[partitionId]:[brokerId],[partitionId]:[brokerId],...",
      `[${splitList(text).join(", ")}]`,
    );
  }
  if (name === CANARY_POD && text === "") return fail("String must be non-empty");
  const isOffsetReset = name === "share.auto.offset.reset";
  if (isOffsetReset && !/^(?:earliest|latest)$/.test(text) && !(parseResetDuration(text) >= 0)) {
    return fail(
      `Invalid value \`${text}\` for configuration ${name}. The value must be either 'earliest', ` +
        "'latest' or of the format 'by_duration:<PnDTnHnMn.nS>'.",
    );
  }
  if (type === "LIST" && splitList(text).includes("")) {
    return `Configuration '${name}' values must not be empty.`;
  }
  if (type === "DOUBLE" || INTEGER_BITS[type]) {
    if (!isNumber(type, text)) return fail(`Not a number of type ${type}`, value);
    if (name === "compression.gzip.level" && !/^(?:-1|[1-9])$/.test(`${Number(text)}`)) {
      return fail("Value must be between 1 and 9 or equal to -1");
    }
    const [min, max] = validValues.split("..");
    if (min && Number(text) < Number(min)) return fail(`Value must be at least ${min}`);
    if (max && Number(text) > Number(max)) return fail(`Value must be no more than ${max}`);
  } else if (validValues) {
    const choices = validValues.split("|");
    const invalid = (type === "LIST" ? splitList(text) : [text])
      .find((item) => !choices.includes(item));
    if (invalid !== undefined) return fail(`String must be one of: ${choices.join(", ")}`, invalid);
  }
  return undefined;
}

/** Returns the milliseconds in a value such as `by_duration:PT1H`, or `NaN` for any other. */
export function parseResetDuration(value: string): number {
  const pattern = /^by_duration:P(?=.)(?:(\d+)D)?(?:T(?=.)(?:(\d+)H)?(?:(\d+)M)?(?:([\d.]+)S)?)?$/i;
  const match = pattern.exec(value);
  if (!match) return NaN;
  const [days, hours, minutes, seconds] = match.slice(1).map((part) => Number(part ?? 0));
  return Math.round((((days! * 24 + hours!) * 60 + minutes!) * 60 + seconds!) * 1000);
}

/** Returns why Kafka rejects a combination of topic configs, each of which is valid. */
export function findTopicConflict(configs: ReadonlyMap<string, string>): string | undefined {
  const min = configs.get("min.compaction.lag.ms");
  const max = configs.get("max.compaction.lag.ms");
  if (Number(min) > Number(max)) {
    return `conflict topic config setting min.compaction.lag.ms (${min}) > ` +
      `max.compaction.lag.ms (${max})`;
  }
  if (!/true/i.test(configs.get("remote.storage.enable") ?? "")) return undefined;
  return "Tiered Storage functionality is disabled in the broker. Topic cannot be configured " +
    "with remote log storage.";
}

/** Returns why the fake rejects a valid value of a broker config. */
export function findUnsupported(definition: ConfigDefinition, value: string): string | undefined {
  const { name, defaultValue, replacement } = definition;
  if (name === "authorizer.class.name" && !["", STANDARD_AUTHORIZER].includes(value.trim())) {
    return `The only ${name} that the fake cluster implements is ${STANDARD_AUTHORIZER}.`;
  }
  if (name === "replica.selector.class" && value.trim() !== RACK_AWARE_SELECTOR) {
    return `The fake cluster has no replica selector other than ${RACK_AWARE_SELECTOR}.`;
  }
  if (name === "auto.leader.rebalance.enable" && formatValue(definition, value) === "true") {
    return `The fake cluster does not implement ${name}. Use setLeader() or ElectLeaders.`;
  }
  if (replacement === undefined || formatValue(definition, value) === defaultValue) return;
  return `The fake cluster does not implement ${name}.` +
    (replacement && ` Use its \`${replacement}\` option.`);
}

/** Returns a value as Kafka prints it after parsing it. */
export function formatValue({ type }: ConfigDefinition, value: string): string {
  const text = value.trim();
  if (type === "BOOLEAN") return text.toLowerCase();
  if (type === "LIST") return [...new Set(splitList(text))].join();
  if (!isNumber(type, text)) return text;
  if (type !== "DOUBLE") return `${BigInt(text)}`;
  return `${Number(text)}`.replace(/^-?\d+$/, "$&.0").replace("e+", "E");
}

export function splitList(value: string): string[] {
  return value.trim() === "" ? [] : value.split(",").map((item) => item.trim());
}

function isNumber(type: ConfigDefinition["type"], text: string): boolean {
  if (type === "DOUBLE") return /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i.test(text);
  const bits = INTEGER_BITS[type];
  return bits !== undefined && /^[+-]?\d{1,40}$/.test(text) &&
    BigInt.asIntN(bits, BigInt(text)) === BigInt(text);
}

function parseTable(table: string, kind: ConfigDefinition["kind"] = "dynamic") {
  return table.trim().split("\n").map((line): [string, ConfigDefinition] => {
    const [, name = "", typeName, validValues = "", defaultValue = null, brokerName, replacement] =
      /^(\S+) (\w+)(?:\((\S+)\))?(?: =(\S*))?(?: <(\S+))?(?: !(\w*))?$/.exec(line)!;
    const type = typeName!.toUpperCase() as ConfigDefinition["type"];
    return [name, { name, type, validValues, defaultValue, brokerName, replacement, kind }];
  });
}

/** Returns the broker configs that supply the defaults of a table. */
function parseSynonyms(table: string, kind: ConfigDefinition["kind"]) {
  return parseTable(table, kind).flatMap(([, { brokerName: name, ...definition }]) =>
    name ? [[name, { ...definition, name, brokerName: undefined }] as const] : []
  );
}
