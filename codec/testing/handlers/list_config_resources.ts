import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation, ConfigResourceType } from "../../protocol/enums.ts";
import { ListConfigResourcesServer } from "../../protocol/messages/list-config-resources.ts";
import type { ClusterState } from "../metadata/cluster_state.ts";
import { isResourceType } from "../configs/definitions.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";

/** Version 0 lists only client metrics. In version 1, no types means all types (KIP-1142). */
export const listConfigResourcesHandler: ApiHandler = defineHandler(
  ListConfigResourcesServer,
  (request, { access, apiVersion, cluster }) => {
    const errorCode = access.checkCluster(AclOperation.DESCRIBE_CONFIGS);
    if (errorCode) return { throttleTimeMs: 0, errorCode, configResources: [] };
    const types = apiVersion === 0 ? [ConfigResourceType.CLIENT_METRICS] : request.resourceTypes;
    if (!types.every(isResourceType)) {
      return { throttleTimeMs: 0, errorCode: ErrorCode.UNSUPPORTED_VERSION, configResources: [] };
    }
    const configResources = listNames(cluster)
      .filter(([resourceType]) => types.length === 0 || types.includes(resourceType))
      .flatMap(([resourceType, names]) =>
        names.map((resourceName) => ({ resourceType, resourceName }))
      );
    return { throttleTimeMs: 0, errorCode: ErrorCode.NONE, configResources };
  },
);

/** Returns the names of each type in Kafka's order. A group is listed only if it has configs. */
function listNames({ configs, liveNodes, topics }: ClusterState): [number, string[]][] {
  const { GROUP, CLIENT_METRICS, BROKER_LOGGER, BROKER, TOPIC } = ConfigResourceType;
  const nodeIds = liveNodes.map(({ nodeId }) => `${nodeId}`);
  return [
    [GROUP, configs.listNames(GROUP)],
    [CLIENT_METRICS, configs.listNames(CLIENT_METRICS)],
    [BROKER_LOGGER, nodeIds],
    [BROKER, nodeIds],
    [TOPIC, topics.map(({ name }) => name)],
  ];
}
