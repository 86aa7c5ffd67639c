import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import { DescribeConfigsServer } from "../../protocol/messages/describe-configs.ts";
import { IncrementalAlterConfigsServer } from "../../protocol/messages/incremental-alter-configs.ts";
import { ListConfigResourcesServer } from "../../protocol/messages/list-config-resources.ts";
import { toAccessError } from "../security/access.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";

/** These wrap the other handlers for configs, and do nothing until `enableClientConfigs()`. */
export const CLIENT_CONFIG_HANDLERS: readonly ApiHandler[] = [
  defineHandler(ListConfigResourcesServer, (request, context) => {
    if (!context.cluster.clientConfigs) return context.next(request);
    const { store, resourceType } = context.cluster.clientConfigs;
    const { resourceTypes } = request;
    const listsAll = resourceTypes.length === 0 && context.apiVersion > 0;
    if (!listsAll && !resourceTypes.includes(resourceType)) return context.next(request);
    const otherTypes = resourceTypes.filter((type) => type !== resourceType);
    const errorCode = context.access.checkCluster(AclOperation.DESCRIBE_CONFIGS);
    const others = listsAll || otherTypes.length > 0
      ? context.next({ ...request, resourceTypes: otherTypes })!
      : { throttleTimeMs: 0, errorCode, configResources: [] };
    if (others.errorCode !== ErrorCode.NONE) return others;
    const clients = store.listClientIds().map((resourceName) => ({ resourceType, resourceName }));
    return { ...others, configResources: [...others.configResources, ...clients] };
  }),
  // These handlers pass other resources to the previous handler and keep the results in order.
  defineHandler(DescribeConfigsServer, (request, context) => {
    if (!context.cluster.clientConfigs) return context.next(request);
    const { store, resourceType } = context.cluster.clientConfigs;
    const resources = request.resources.filter((it) => it.resourceType !== resourceType);
    const response = context.next({ ...request, resources })!;
    const others = response.results.values();
    const denial = toAccessError(context.access.checkCluster(AclOperation.DESCRIBE_CONFIGS));
    const results = request.resources.map((it) => {
      if (it.resourceType !== resourceType) return others.next().value!;
      if (denial) return { ...denial, resourceType, resourceName: it.resourceName, configs: [] };
      return store.describe(it, request);
    });
    return { ...response, results };
  }),
  defineHandler(IncrementalAlterConfigsServer, (request, context) => {
    if (!context.cluster.clientConfigs) return context.next(request);
    const { store, resourceType } = context.cluster.clientConfigs;
    const resources = request.resources.filter((it) => it.resourceType !== resourceType);
    const response = context.next({ ...request, resources })!;
    const others = response.responses.values();
    const denial = toAccessError(context.access.checkCluster(AclOperation.ALTER_CONFIGS));
    const responses = request.resources.map((it) => {
      if (it.resourceType !== resourceType) return others.next().value!;
      if (denial) return { ...denial, resourceType, resourceName: it.resourceName };
      return store.alter(it, request);
    });
    return { ...response, responses };
  }),
];
