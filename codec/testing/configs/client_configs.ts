import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { CLIENT_RESOURCE_TYPE } from "../../protocol/client_resource_type.ts";
import { AclOperation } from "../../protocol/enums.ts";
import { DescribeConfigsServer } from "../../protocol/messages/describe-configs.ts";
import { IncrementalAlterConfigsServer } from "../../protocol/messages/incremental-alter-configs.ts";
import { ListConfigResourcesServer } from "../../protocol/messages/list-config-resources.ts";
import { anInteger, anObject, validateOptions } from "../../protocol/options/validate.ts";
import type { FakeBroker } from "../fake_broker.ts";
import { toAccessError } from "../security/access.ts";
import { ClientConfigStore } from "./client_config_store.ts";

/**
 * Adds dynamic client configuration (KIP-649) to a fake broker's ListConfigResources,
 * DescribeConfigs and IncrementalAlterConfigs. No released broker supports this proposal.
 *
 * @param options `store` holds the configs; pass the same one to several brokers to share them.
 * `resourceType` is the resource type of client configs (default 9).
 * @returns The store, in which the test can set configs.
 * @throws {OptionsError} If an option is unknown or invalid.
 * @example
 * ```ts
 * import { enableClientConfigs, FakeBroker } from "kafka-wire/testing";
 *
 * const store = enableClientConfigs(new FakeBroker());
 * store.put("checkout", "acks", "all"); // Applies to the client ID "checkout".
 * ```
 *
 * @experimental
 */
export function enableClientConfigs(
  broker: FakeBroker,
  options: {
    readonly store?: ClientConfigStore | undefined;
    readonly resourceType?: number | undefined;
  } = {},
): ClientConfigStore {
  validateOptions(options, { store: anObject(), resourceType: anInteger(-128, 127) });
  const { store = new ClientConfigStore(), resourceType = CLIENT_RESOURCE_TYPE } = options;
  const isClient = (resource: { resourceType: number }) => resource.resourceType === resourceType;

  broker.on(ListConfigResourcesServer, (request, context) => {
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
  });
  // These handlers pass other resources to the previous handler and keep the results in order.
  broker.on(DescribeConfigsServer, (request, context) => {
    const resources = request.resources.filter((it) => !isClient(it));
    const response = context.next({ ...request, resources })!;
    const others = response.results.values();
    const denial = toAccessError(context.access.checkCluster(AclOperation.DESCRIBE_CONFIGS));
    const results = request.resources.map((it) => {
      if (!isClient(it)) return others.next().value!;
      if (denial) return { ...denial, resourceType, resourceName: it.resourceName, configs: [] };
      return store.describe(it, request);
    });
    return { ...response, results };
  });
  broker.on(IncrementalAlterConfigsServer, (request, context) => {
    const resources = request.resources.filter((it) => !isClient(it));
    const response = context.next({ ...request, resources })!;
    const others = response.responses.values();
    const denial = toAccessError(context.access.checkCluster(AclOperation.ALTER_CONFIGS));
    const responses = request.resources.map((it) => {
      if (!isClient(it)) return others.next().value!;
      if (denial) return { ...denial, resourceType, resourceName: it.resourceName };
      return store.alter(it, request);
    });
    return { ...response, responses };
  });
  return store;
}
