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

/** Accepts any config name and value, because the fake has no config definitions. */
export const incrementalAlterConfigsHandler: ApiHandler = defineHandler(
  IncrementalAlterConfigsServer,
  (request, context) => {
    const store = context.cluster.configs;
    const responses = request.resources.map((resource) => {
      const { resourceType, resourceName } = resource;
      const error = validateTypes(resource) ?? validateConfigResource(context, resource);
      if (error) return { ...error, resourceType, resourceName };
      for (const config of request.validateOnly ? [] : resource.configs) {
        const current = store.describe(resourceType, resourceName).get(config.name)?.[0]?.value;
        store.alter(resourceType, resourceName, config.name, applyOperation(config, current ?? ""));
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
