// Maps a route to nodes using the cached metadata, and describes why a route is unavailable.

import type { CoordinatorRoute, Route } from "./inputs.ts";
import type { MetadataCache } from "./metadata_cache.ts";
import type { Node } from "./node.ts";
import type { ConnectionKind } from "./node_connection.ts";
import type { TopicPartition } from "./partitions.ts";
import type { GroupRoute } from "./request_queue.ts";

/** Where a call goes, according to the current metadata. */
export type Destination =
  | { readonly type: "node"; readonly node: Node; readonly kind: ConnectionKind }
  /** Any of several nodes. */
  | { readonly type: "group"; readonly route: GroupRoute }
  /** A coordinator that has to be looked up first. */
  | { readonly type: "coordinator"; readonly route: CoordinatorRoute }
  /**
   * The metadata names no node for the route, for example because a partition has no leader. The
   * call must wait for newer metadata.
   */
  | { readonly type: "unknown" }
  /** A node ID that the metadata does not list. */
  | { readonly type: "unlisted" }
  /** The route needs brokers but the client has `bootstrapControllers`, or the other way round. */
  | { readonly type: "unsupported" };

export function resolveRoute(
  route: Route,
  cache: MetadataCache,
  usesControllers: boolean,
): Destination {
  if (route === "any" || route === "bootstrap") return { type: "group", route };
  if (route === "controllerQuorum") {
    return usesControllers ? { type: "group", route: "any" } : { type: "unsupported" };
  }
  if (route === "controller") return toNode(cache, cache.controllerId) ?? { type: "unknown" };
  if ("node" in route) {
    const node = cache.findNode(route.node);
    return node ? { type: "node", node, kind: "main" } : { type: "unlisted" };
  }
  if (usesControllers) return { type: "unsupported" };
  if ("leader" in route) {
    const leaderId = cache.findPartition(route.leader, route.partition)?.leaderId ?? -1;
    return toNode(cache, leaderId) ?? { type: "unknown" };
  }
  if ("pod" in route) {
    return listGroupNodes(route, cache).length > 0 ? { type: "group", route } : { type: "unknown" };
  }
  const coordinatorId = cache.findCoordinator(route);
  if (coordinatorId === undefined) return { type: "coordinator", route };
  return toNode(cache, coordinatorId, "coordinator") ?? { type: "unknown" };
}

function toNode(
  cache: MetadataCache,
  nodeId: number,
  kind: ConnectionKind = "main",
): Destination | undefined {
  // In metadata, -1 means "no node". It must not select the first bootstrap address.
  const node = nodeId >= 0 ? cache.findNode(nodeId) : undefined;
  return node && { type: "node", node, kind };
}

export function listGroupNodes(route: GroupRoute, cache: MetadataCache): readonly Node[] {
  if (route === "any") return cache.knownNodes;
  if (route === "bootstrap") return cache.bootstrapNodes;
  return cache.nodes.filter(({ pod }) => pod === route.pod);
}

/**
 * Returns whether the route leads to the controller, a leader or a coordinator. These roles can
 * move to another node.
 */
export function isRoleRoute(route: Route): boolean {
  return route === "controller" ||
    typeof route === "object" && ("leader" in route || "coordinator" in route);
}

/** Returns what the metadata lacks for a route, or `undefined` if the route leads to a node. */
export function describeRoute(
  route: Route,
  cache: MetadataCache,
  { usesControllers }: { readonly usesControllers: boolean },
): string | undefined {
  const { type } = resolveRoute(route, cache, usesControllers);
  if (type === "node" || type === "group") return undefined;
  if (type === "unsupported") {
    return usesControllers
      ? "routes to leaders, coordinators and pods require brokers to bootstrap from, not controllers"
      : 'the route "controllerQuorum" requires bootstrap controllers';
  }
  if (cache.isBootstrapping) return "the client has no metadata";
  if (typeof route === "string") return "the controller is unknown";
  if ("node" in route) {
    const ids = cache.nodes.map(({ id }) => id).join(", ");
    return `node ${route.node} is not in the metadata, which lists nodes ${ids}`;
  }
  if ("leader" in route) {
    const name = `partition ${route.leader}-${route.partition}`;
    const replicas = cache.findPartition(route.leader, route.partition)?.replicas;
    if (replicas) return `${name} has no leader (replicas: ${replicas.join(", ")})`;
    return `${
      cache.hasTopic(route.leader) ? name : `topic ${route.leader}`
    } is not in the metadata`;
  }
  if ("pod" in route) {
    const pods = [...new Set(cache.nodes.flatMap(({ pod }) => pod ?? []))].join(", ");
    return `no broker is in pod ${route.pod} (known pods: ${pods || "none"})`;
  }
  return `the coordinator of ${route.coordinator} ${route.key} is unknown`;
}

/** Returns the route to a node that serves a partition, or to its leader if `nodeId` is -1. */
export function toPartitionRoute({ topic, partition }: TopicPartition, nodeId: number): Route {
  return nodeId < 0 ? { leader: topic, partition } : { node: nodeId };
}

export function isSameRoute(a: Route, b: Route): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
