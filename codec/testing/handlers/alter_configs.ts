// AlterConfigs replaces all dynamic configs of a resource, and IncrementalAlterConfigs edits them.
// Both compute the new configs, validate them as a whole, and then store them.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation, ConfigOperation, ConfigResourceType } from "../../protocol/enums.ts";
import { groupBy } from "../../protocol/group_by.ts";
import { AlterConfigsServer } from "../../protocol/messages/alter-configs.ts";
import { IncrementalAlterConfigsServer } from "../../protocol/messages/incremental-alter-configs.ts";
import type { ApiError } from "../metadata/cluster_state.ts";
import { MIN_ISR } from "../configs/config_store.ts";
import {
  findBrokerDefinition,
  findTopicConflict,
  findUnsupported,
  findValueProblem,
  getDefinitions,
  isResourceType,
  splitList,
} from "../configs/definitions.ts";
import { toAccessError } from "../security/access.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "./handler.ts";
import {
  createError,
  invalidConfig,
  invalidRequest,
  SUCCESS,
  validateTopicName,
} from "./api_errors.ts";

const { BROKER, BROKER_LOGGER, CLIENT_METRICS, GROUP, TOPIC } = ConfigResourceType;
const { APPEND, DELETE, SET, SUBTRACT } = ConfigOperation;

/** The number of metadata records that Kafka's controller writes for one request. */
const MAX_CHANGES = 10_000;
/** APPEND could otherwise build a value that DescribeConfigs cannot encode. */
const MAX_VALUE_BYTES = 32_767;
/** These bound the fake's time and memory. Kafka accepts any number of unknown broker configs. */
const MAX_CONFIGS_PER_RESOURCE = 1000;
const MAX_REQUEST_CHARACTERS = 1 << 20;
const MAX_STORED_CHARACTERS = 8 << 20;
const LOG_LEVELS = ["DEBUG", "ERROR", "FATAL", "INFO", "TRACE", "WARN"];

const EMPTY_NAME_MESSAGES = new Map<number, string>([
  [TOPIC, "Default topic resources are not allowed."],
  [GROUP, "Default group resources are not allowed."],
  [CLIENT_METRICS, "Subscription name can't be empty"],
]);

interface Resource {
  readonly resourceType: number;
  readonly resourceName: string;
  readonly configs: readonly { name: string; value: string | null; configOperation?: number }[];
}

export const alterConfigsHandler: ApiHandler = defineHandler(
  AlterConfigsServer,
  (request, context) => alterResources(request, context, false),
);

export const incrementalAlterConfigsHandler: ApiHandler = defineHandler(
  IncrementalAlterConfigsServer,
  (request, context) => alterResources(request, context, true),
);

function alterResources(
  { resources, validateOnly }: { resources: readonly Resource[]; validateOnly: boolean },
  context: RequestContext,
  isIncremental: boolean,
) {
  const store = context.cluster.configs;
  const getKey = (resource: Resource) => `${resource.resourceType}/${resource.resourceName}`;
  const byKey = groupBy(resources, getKey);
  const sizeError = validateRequestSize(resources);

  function alter(resource: Resource): ApiError | undefined {
    const { resourceType, resourceName } = resource;
    const denial = toAccessError(context.access.checkConfigs(AclOperation.ALTER_CONFIGS, resource));
    if (denial || sizeError) return denial ?? sizeError;
    if (byKey.get(getKey(resource))!.length > 1) {
      return invalidRequest("Each resource must appear at most once.");
    }
    const configs = new Map(isIncremental ? store.getDynamic(resourceType, resourceName) : []);
    const error = validateResource(context, resource, isIncremental) ??
      applyOperations(resource, configs) ??
      validateDynamicConfigs(context, resourceType, resourceName, configs);
    if (error) return error;
    if (resourceType === TOPIC && !context.cluster.topic(resourceName)) {
      const errorMessage = `The topic '${resourceName}' does not exist.`;
      return createError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, errorMessage);
    }
    if (validateOnly) return undefined;
    store.delete(resourceType, resourceName);
    for (const [name, value] of configs) store.alter(resourceType, resourceName, name, value);
    return undefined;
  }

  const responses = resources.map((resource) => ({
    ...alter(resource) ?? SUCCESS,
    resourceType: resource.resourceType,
    resourceName: resource.resourceName,
  }));
  return { throttleTimeMs: 0, responses };
}

/** Returns the error for a request that sets too many configs. */
export function validateRequestSize(
  resources: readonly Pick<Resource, "configs">[],
): ApiError | undefined {
  let changes = 0;
  let characters = 0;
  for (const { configs } of resources) {
    changes += Math.max(configs.length, 1);
    for (const { name, value } of configs) characters += name.length + (value?.length ?? 0);
  }
  if (changes <= MAX_CHANGES && characters <= MAX_REQUEST_CHARACTERS) return undefined;
  return createError(
    ErrorCode.POLICY_VIOLATION,
    "Unable to perform excessively large batch operation.",
  );
}

function validateResource(
  { node }: RequestContext,
  { resourceType, resourceName, configs }: Resource,
  isIncremental: boolean,
): ApiError | undefined {
  if (new Set(configs.map(({ name }) => name)).size < configs.length) {
    return invalidRequest("Error due to duplicate config keys");
  }
  const nulls = configs.filter((it) => it.value === null && it.configOperation !== DELETE);
  if (nulls.length > 0) {
    const names = nulls.map(({ name }) => name).join(", ");
    return invalidRequest(`Null value not supported for : ${names}`);
  }
  if (!isResourceType(resourceType) || resourceType === BROKER_LOGGER && !isIncremental) {
    return invalidRequest(`Unknown resource type ${resourceType}`);
  }
  const emptyNameMessage = resourceName === "" && EMPTY_NAME_MESSAGES.get(resourceType);
  if (emptyNameMessage) return invalidRequest(emptyNameMessage);
  if (resourceType === TOPIC) return validateTopicName(resourceName);
  const isNode = resourceType === BROKER_LOGGER || resourceType === BROKER && resourceName !== "";
  if (!isNode || resourceName === `${node.nodeId}`) return undefined;
  return invalidRequest(
    /^[+-]?\d+$/.test(resourceName)
      ? `Unexpected broker id, expected ${node.nodeId}, but received ${resourceName}`
      : `Node id must be an integer, but it is: ${resourceName}`,
  );
}

/** Applies the operations to `configs`. APPEND and SUBTRACT start from Kafka's own default. */
function applyOperations(
  { resourceType, configs: operations }: Resource,
  configs: Map<string, string>,
): ApiError | undefined {
  for (const { name, value, configOperation = SET } of operations) {
    if (configOperation === SET) {
      configs.set(name, value!);
    } else if (configOperation === DELETE) {
      configs.delete(name);
    } else if (configOperation === APPEND || configOperation === SUBTRACT) {
      const definition = getDefinitions(resourceType).get(name);
      const verb = configOperation === APPEND ? "APPEND" : "SUBTRACT";
      if (definition?.type !== "LIST") {
        return invalidConfig(
          resourceType === BROKER
            ? `Config value ${verb.toLowerCase()} is not allowed for config key: ${name}`
            : `Can't ${verb} to key ${name} because its type is not LIST.`,
        );
      }
      const items = new Set(splitList(configs.get(name) ?? definition.defaultValue ?? ""));
      for (const item of splitList(value!)) {
        if (configOperation === APPEND) items.add(item);
        else items.delete(item);
      }
      configs.set(name, [...items].join());
    } else {
      return invalidRequest(`Unknown operation type ${configOperation}`);
    }
  }
  return undefined;
}

/** Returns the error for a request that would leave a resource with these dynamic configs. */
export function validateDynamicConfigs(
  context: RequestContext,
  resourceType: number,
  resourceName: string,
  configs: ReadonlyMap<string, string>,
): ApiError | undefined {
  const store = context.cluster.configs;
  let length = store.length;
  for (const [name, value] of store.getDynamic(resourceType, resourceName)) {
    length -= resourceName.length + name.length + value.length;
  }
  for (const [name, value] of configs) {
    if (new TextEncoder().encode(value).length > MAX_VALUE_BYTES) {
      return invalidConfig("The config value is too long.");
    }
    const error = resourceType === BROKER
      ? validateBrokerConfig(resourceName, name, value)
      : validateConfig(context, resourceType, name, value);
    if (error) return error;
    length += resourceName.length + name.length + value.length;
  }
  if (resourceType === BROKER && resourceName === "" && !configs.has(MIN_ISR)) {
    return invalidConfig(`Cluster-level ${MIN_ISR} cannot be removed while ELR is enabled.`);
  }
  const conflict = resourceType === TOPIC && findTopicConflict(configs);
  if (conflict) return invalidConfig(conflict);
  const isFull = length > Math.max(store.length, MAX_STORED_CHARACTERS);
  if (!isFull && configs.size <= MAX_CONFIGS_PER_RESOURCE) return undefined;
  return createError(ErrorCode.POLICY_VIOLATION, "The fake cluster cannot store any more configs.");
}

/** Kafka accepts an unknown broker config, because it could belong to a plugin. */
function validateBrokerConfig(broker: string, name: string, value: string): ApiError | undefined {
  const definition = findBrokerDefinition(name);
  if (!definition || definition.kind === "plugin") return undefined;
  if (definition.kind === "readOnly") {
    return invalidRequest(`Cannot update these configs dynamically: [${name}]`);
  }
  if (name.startsWith("ssl.")) {
    return invalidRequest(
      "These security configs can be dynamically updated only per-listener using the listener " +
        `prefix: [${name}]`,
    );
  }
  if (name === MIN_ISR && broker !== "") {
    return invalidConfig(`Broker-level ${MIN_ISR} cannot be altered while ELR is enabled.`);
  }
  const problem = findValueProblem(definition, value) ?? findUnsupported(definition, value);
  return problem === undefined ? undefined : invalidRequest(problem);
}

function validateConfig(
  { cluster, node }: RequestContext,
  resourceType: number,
  name: string,
  value: string,
): ApiError | undefined {
  if (resourceType === BROKER_LOGGER) {
    return LOG_LEVELS.includes(value) ? undefined : invalidConfig(
      `Cannot set the log level of ${name} to ${value} as it is not a supported log level. ` +
        `Valid log levels are ${LOG_LEVELS.join(", ")}`,
    );
  }
  const definition = getDefinitions(resourceType).get(name);
  if (!definition) {
    return resourceType === CLIENT_METRICS
      ? invalidRequest(`Unknown client metrics configuration: ${name}`)
      : invalidConfig(`Unknown ${resourceType === TOPIC ? "topic" : "group"} config name: ${name}`);
  }
  const problem = findValueProblem(definition, value);
  if (problem) return invalidConfig(problem);
  const isInRange = (min: number, max: number) => Number(value) >= min && Number(value) <= max;
  if (resourceType === CLIENT_METRICS && name === "interval.ms" && !isInRange(100, 3_600_000)) {
    const reason = "interval must be between 100 and 3600000 (1 hour)";
    return invalidRequest(`Invalid value ${value} for ${name}, ${reason}`);
  }
  if (resourceType !== GROUP) return undefined;
  // The broker limits a config such as consumer.session.timeout.ms from both sides.
  const [min, max] = ["min", "max"]
    .map((side) => `group.${name.replace(".", `.${side}.`)}`)
    .filter((limit) => getDefinitions(BROKER).has(limit))
    .map((limit) => cluster.configs.broker(node.nodeId).getNumber(limit));
  if (max === undefined || isInRange(min!, max)) return undefined;
  return invalidConfig(`${name} must be in the range ${min} to ${max} inclusive.`);
}
