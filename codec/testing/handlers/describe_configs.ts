import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation, ConfigResourceType, ConfigSource } from "../../protocol/enums.ts";
import {
  type DescribeConfigsRequestResource,
  DescribeConfigsServer,
} from "../../protocol/messages/describe-configs.ts";
import type { ApiError } from "../metadata/cluster_state.ts";
import { isResourceType } from "../configs/definitions.ts";
import { describeConfigs } from "../configs/describe.ts";
import { toAccessError } from "../security/access.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "./handler.ts";
import { INVALID_REQUEST_ERROR, invalidRequest, validateTopicName } from "./api_errors.ts";

const { BROKER, BROKER_LOGGER, CLIENT_METRICS, GROUP, TOPIC } = ConfigResourceType;

/** Kafka describes a resource each time it is listed, so a small request could exhaust memory. */
const MAX_CONFIGS = 50_000;
const MAX_VALUE_CHARACTERS = 16 << 20;

const EMPTY_NAME_MESSAGES = new Map<number, string>([
  [BROKER_LOGGER, "Broker id must not be empty"],
  [CLIENT_METRICS, "Client metrics subscription name must not be empty"],
  [GROUP, "Group name must not be empty"],
]);

/** As in Kafka, one resource of an unknown type makes every resource in the request fail. */
export const describeConfigsHandler: ApiHandler = defineHandler(
  DescribeConfigsServer,
  ({ resources, includeSynonyms }, context) => {
    const { access, apiVersion, cluster, node } = context;
    const isValid = resources.every(({ resourceType }) => isResourceType(resourceType));
    const results = [];
    let count = 0;
    let characters = 0;
    for (const resource of resources) {
      const { resourceType, resourceName } = resource;
      const error = toAccessError(access.checkConfigs(AclOperation.DESCRIBE_CONFIGS, resource)) ??
        (isValid ? validateResource(context, resource) : INVALID_REQUEST_ERROR);
      const all = error ? [] : describeConfigs(cluster.configs, resourceType, resourceName, node);
      count += all.length;
      for (const { name, value } of all) characters += name.length + (value?.length ?? 0);
      if (count > MAX_CONFIGS || characters > MAX_VALUE_CHARACTERS) {
        throw new RangeError(`The fake cluster describes up to ${MAX_CONFIGS} configs or 16 MiB.`);
      }
      const keys = new Set(resource.configurationKeys);
      const configs = all
        .filter(({ name }) => keys.size === 0 || keys.has(name))
        .map(({ configSource, synonyms, ...config }) => ({
          ...config,
          ...apiVersion === 0
            ? { isDefault: configSource === ConfigSource.DEFAULT_CONFIG }
            : { configSource },
          synonyms: includeSynonyms ? synonyms : [],
          documentation: null,
        }));
      const status = error ?? { errorCode: ErrorCode.NONE, errorMessage: "" };
      results.push({ ...status, resourceType, resourceName, configs });
    }
    return { throttleTimeMs: 0, results };
  },
);

function validateResource(
  { cluster, node }: RequestContext,
  { resourceType, resourceName }: DescribeConfigsRequestResource,
): ApiError | undefined {
  if (resourceType === TOPIC) {
    if (cluster.topic(resourceName)) return undefined;
    return validateTopicName(resourceName) ??
      { errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, errorMessage: "" };
  }
  if (resourceName === "") {
    const errorMessage = EMPTY_NAME_MESSAGES.get(resourceType);
    return errorMessage === undefined ? undefined : invalidRequest(errorMessage);
  }
  const isBroker = resourceType === BROKER || resourceType === BROKER_LOGGER;
  if (!isBroker || resourceName === `${node.nodeId}`) return undefined;
  const expected = `${node.nodeId}${resourceType === BROKER ? " or empty string," : ""}`;
  const errorMessage = /^[+-]?\d+$/.test(resourceName)
    ? `Unexpected broker id, expected ${expected} but received ${resourceName}`
    : `Broker id must be an integer, but it is: ${resourceName}`;
  return invalidRequest(errorMessage);
}
