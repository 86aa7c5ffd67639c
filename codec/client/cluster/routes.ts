// Maps a route to nodes using the cached metadata, and describes why a route is unavailable.

import type { ClusterComponents } from "./components.ts";
import type { ConnectionPool } from "./connection_pool.ts";
import type { CoordinatorRoute, Route } from "./inputs.ts";
import type { MetadataCache } from "./metadata_cache.ts";
import type { Node } from "./node.ts";
import type { ConnectionKind } from "./node_connection.ts";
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

/** Describes the state of a route's destination, for the `detail` of a failed call. */
export function describeRoute(route: Route, components: ClusterComponents): string {
  const { cache, pool, health, settings: { usesControllers } } = components;
  const describeFailures = (nodes: readonly Node[]) =>
    nodes.flatMap(({ id }) => health.findFailure(id)?.detail.message ?? []).join("; ") ||
    "no node is ready";
  const describeNode = (nodeId: number, role?: string, kind: ConnectionKind = "main") => {
    if (nodeId < 0) return `${role} is unknown`;
    const name = role ? `${role} (node ${nodeId})` : `node ${nodeId}`;
    const node = cache.findNode(nodeId);
    if (!node) {
      const ids = cache.nodes.map(({ id }) => id).join(", ");
      return `${name} is not in the metadata, which lists nodes ${ids}`;
    }
    return health.findFailure(nodeId)?.detail.message ??
      `${name} at ${node.host}:${node.port} is ${describeState(pool, nodeId, kind)}`;
  };
  if (typeof route === "object" && usesControllers && !("node" in route)) {
    return "routes to leaders, coordinators and pods require brokers to bootstrap from, not controllers";
  }
  if (route === "controllerQuorum") {
    if (!usesControllers) return 'the route "controllerQuorum" requires bootstrap controllers';
    route = "any";
  }
  if (typeof route === "object" && "node" in route && route.node < 0) {
    return health.findFailure(route.node)?.detail.message ??
      `${cache.describeNode(route.node)} is ${describeState(pool, route.node, "main")}`;
  }
  if (cache.isBootstrapping) return `no metadata yet; ${describeFailures(cache.bootstrapNodes)}`;
  if (route === "any" || route === "bootstrap") {
    return describeFailures(listGroupNodes(route, cache));
  }
  if (route === "controller") return describeNode(cache.controllerId, "the controller");
  if ("node" in route) return describeNode(route.node);
  if ("leader" in route) {
    const name = `${route.leader}-${route.partition}`;
    const partition = cache.findPartition(route.leader, route.partition);
    if (partition) return describeNode(partition.leaderId, `the leader of ${name}`);
    const missing = cache.hasTopic(route.leader) ? `partition ${name}` : `topic ${route.leader}`;
    return `${missing} is not in the metadata`;
  }
  if ("pod" in route) {
    const members = listGroupNodes(route, cache);
    if (members.length > 0) return describeFailures(members);
    const pods = [...new Set(cache.nodes.flatMap(({ pod }) => pod ?? []))].join(", ");
    return `no broker is in pod ${route.pod} (known pods: ${pods || "none"})`;
  }
  const role = `the coordinator of ${route.coordinator} ${route.key}`;
  return describeNode(cache.findCoordinator(route) ?? -1, role, "coordinator");
}

function describeState(pool: ConnectionPool, nodeId: number, kind: ConnectionKind): string {
  const connection = pool.find(nodeId, kind);
  if (!connection?.isActive) return "not connected";
  if (connection.state === "negotiating") return "negotiating API versions";
  if (connection.load.probe === "running") return "not responding after an idle period";
  return connection.state === "ready" ? "connected" : "connecting";
}
