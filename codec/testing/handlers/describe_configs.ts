import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { ConfigSource } from "../../protocol/enums.ts";
import { groupBy } from "../../protocol/group_by.ts";
import {
  type DescribeConfigsRequest,
  type DescribeConfigsResponseResourceResultInit,
  DescribeConfigsServer,
} from "../../protocol/messages/describe-configs.ts";
import { type ConfigEntry, isResourceType } from "../config_store.ts";
import { type ApiHandler, defineHandler } from "../handler.ts";
import { INVALID_REQUEST_ERROR, validateConfigResource } from "./shared.ts";

/** Kafka describes a resource each time it is listed, so a small request could exhaust memory. */
const MAX_REPEATS = 10;

/** As in Kafka, one resource of an unknown type makes every resource in the request fail. */
export const describeConfigsHandler: ApiHandler = defineHandler(
  DescribeConfigsServer,
  (request, context) => {
    const isValid = request.resources.every(({ resourceType }) => isResourceType(resourceType));
    if (countMaxRepeats(request) > MAX_REPEATS) {
      context.close(`DescribeConfigs lists a resource more than ${MAX_REPEATS} times`);
      return null;
    }
    const results = request.resources.map((resource) => {
      const { resourceType, resourceName, configurationKeys } = resource;
      const error = isValid ? validateConfigResource(context, resource) : INVALID_REQUEST_ERROR;
      if (error) return { ...error, resourceType, resourceName, configs: [] };
      const configs = [...context.cluster.configs.describe(resourceType, resourceName)]
        .filter(([name]) => !configurationKeys?.length || configurationKeys.includes(name))
        .map(([, entries]) => describeConfig(entries, request, context.apiVersion));
      return { errorCode: ErrorCode.NONE, errorMessage: "", resourceType, resourceName, configs };
    });
    return { throttleTimeMs: 0, results };
  },
);

function countMaxRepeats({ resources }: DescribeConfigsRequest): number {
  const byResource = groupBy(resources, (it) => `${it.resourceType} ${it.resourceName}`);
  return [...byResource.values()].reduce((max, { length }) => Math.max(max, length), 0);
}

function describeConfig(
  entries: readonly ConfigEntry[],
  { includeSynonyms, includeDocumentation }: DescribeConfigsRequest,
  apiVersion: number,
): DescribeConfigsResponseResourceResultInit {
  const { name, source, readOnly, isSensitive, type, documentation } = entries[0]!;
  const synonyms = entries.map((entry) => ({
    name,
    value: entry.isSensitive ? null : entry.value,
    source: entry.source,
  }));
  return {
    name,
    value: synonyms[0]!.value,
    readOnly,
    ...apiVersion === 0
      ? { isDefault: source === ConfigSource.DEFAULT_CONFIG }
      : { configSource: source },
    isSensitive,
    synonyms: includeSynonyms ? synonyms : [],
    configType: type,
    documentation: includeDocumentation ? documentation : null,
  };
}
