import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { ConfigOperation } from "../../protocol/enums.ts";
import {
  type IncrementalAlterConfigsRequestAlterableConfig,
  type IncrementalAlterConfigsRequestAlterConfigsResource,
  IncrementalAlterConfigsServer,
} from "../../protocol/messages/incremental-alter-configs.ts";
import type { ApiError } from "../cluster_state.ts";
import { isResourceType } from "../config_store.ts";
import { type ApiHandler, defineHandler } from "../handler.ts";
import { validateConfigResource } from "./shared.ts";

/** APPEND could otherwise build a value that DescribeConfigs cannot encode. */
const MAX_VALUE_BYTES = 32_767;

/** Accepts any config name and value, because the fake has no config definitions. */
export const incrementalAlterConfigsHandler: ApiHandler = defineHandler(
  IncrementalAlterConfigsServer,
  (request, context) => {
    const store = context.cluster.configs;
    const responses = request.resources.map((resource) => {
      const { resourceType, resourceName } = resource;
      const error = validateTypes(resource) ?? validateConfigResource(context, resource);
      if (error) return { ...error, resourceType, resourceName };
      const current = store.describe(resourceType, resourceName);
      const changes = resource.configs.map((config) => ({
        name: config.name,
        value: applyOperation(config, current.get(config.name)?.[0]?.value ?? ""),
      }));
      if (
        changes.some(({ value }) => new TextEncoder().encode(value ?? "").length > MAX_VALUE_BYTES)
      ) {
        const errorMessage = "The config value is too long.";
        return { errorCode: ErrorCode.INVALID_CONFIG, errorMessage, resourceType, resourceName };
      }
      for (const { name, value } of request.validateOnly ? [] : changes) {
        store.alter(resourceType, resourceName, name, value);
      }
      return { errorCode: ErrorCode.NONE, errorMessage: null, resourceType, resourceName };
    });
    return { throttleTimeMs: 0, responses };
  },
);

function validateTypes(
  { resourceType, configs }: IncrementalAlterConfigsRequestAlterConfigsResource,
): ApiError | undefined {
  const errorCode = ErrorCode.INVALID_REQUEST;
  if (!isResourceType(resourceType)) {
    return { errorCode, errorMessage: `Unknown resource type ${resourceType}` };
  }
  const invalid = configs.find((config) =>
    !Object.values<number>(ConfigOperation).includes(config.configOperation)
  );
  return invalid &&
    { errorCode, errorMessage: `Unknown operation type ${invalid.configOperation}` };
}

/** Returns the new value of a config, or `null` to delete it. */
function applyOperation(
  { configOperation, value }: IncrementalAlterConfigsRequestAlterableConfig,
  current: string,
): string | null {
  const items = current.split(",").filter((item) => item !== "");
  const operands = (value ?? "").split(",");
  switch (configOperation) {
    case ConfigOperation.DELETE:
      return null;
    case ConfigOperation.APPEND:
      return [...items, ...operands.filter((item) => !items.includes(item))].join();
    case ConfigOperation.SUBTRACT:
      return items.filter((item) => !operands.includes(item)).join();
    default:
      return value;
  }
}
