import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { type Endpoint, isRedirectRules, type RedirectInput } from "../redirect/decision.ts";
import { describeHost } from "../redirect/host.ts";
import type { ConnectionPool } from "./connection_pool.ts";
import type { ClusterEngine } from "./engine.ts";
import type { Route } from "./inputs.ts";
import type { MetadataCache } from "./metadata_cache.ts";
import type { Node } from "./node.ts";
import type { NodeConnection } from "./node_connection.ts";
import type { PartitionResult } from "./partition_results.ts";
import { isRoleRoute } from "./routes.ts";

/**
 * A misroute is reported when a broker has returned NOT_LEADER_OR_FOLLOWER this many times,
 * although new metadata before each attempt still named it as the leader.
 */
const MISROUTE_THRESHOLD = 3;
/** A connection is replaced after this many `WRONG_NODE_ERRORS`, with new metadata between them. */
const RECONNECT_THRESHOLD = 8;
const WRONG_NODE_ERRORS: readonly number[] = /* @__PURE__ */ (() => [
  ErrorCode.NOT_LEADER_OR_FOLLOWER,
  ErrorCode.NOT_COORDINATOR,
  ErrorCode.NOT_CONTROLLER,
])();

/**
 * Detects connections that reach the wrong broker, for example because of a wrong redirect rule or
 * an old DNS record. It reports two things:
 *
 * - A collapse (`redirectCollapse`): the redirector sends several nodes to the same address.
 * - A misroute (`misrouteSuspected`): a broker rejects the node ID that the client expects
 *   (KIP-1242), or keeps saying that it is not the leader although the metadata says that it is.
 */
export class RedirectMonitor {
  readonly #engine: ClusterEngine;
  readonly #cache: MetadataCache;
  readonly #pool: ConnectionPool;
  /**
   * The shared addresses that have been reported and are still shared. Each entry is an address and
   * its node IDs, such as "proxy:9092 1,2".
   */
  #reported: ReadonlySet<string> = new Set();
  /**
   * For each connection, how many `WRONG_NODE_ERRORS` it has had in a row, and the value of
   * `MetadataCache.generation` when the latest was counted. Another error counts only after new
   * metadata has arrived, because until then stale metadata could explain it.
   */
  readonly #routingErrors = new WeakMap<NodeConnection, { count: number; generation: number }>();
  /**
   * The nodes that were reported as misrouted and have not worked since. The value says why: the
   * broker at the node's address has a different ID (`identity`), or keeps saying that it does not
   * lead the node's partitions (`leadership`).
   */
  readonly #misrouted = new Map<number, "identity" | "leadership">();

  constructor(engine: ClusterEngine, cache: MetadataCache, pool: ConnectionPool) {
    this.#engine = engine;
    this.#cache = cache;
    this.#pool = pool;
  }

  /** Reports each address that several nodes are redirected to, unless it was reported before. */
  checkForCollapses(): void {
    const groups = new Map<string, { target: Endpoint; nodeIds: number[] }>();
    for (const node of this.#cache.nodes) {
      const target = this.#findTarget(node);
      if (!target) continue;
      const { host, port } = target;
      const group = groups.get(`${host}:${port}`) ?? { target: { host, port }, nodeIds: [] };
      groups.set(`${host}:${port}`, group);
      group.nodeIds.push(node.id);
    }
    const collapses = new Set<string>();
    for (const [address, { target, nodeIds }] of groups) {
      if (nodeIds.length < 2) continue;
      const key = `${address} ${nodeIds.sort((a, b) => a - b)}`;
      collapses.add(key);
      if (!this.#reported.has(key)) {
        this.#engine.emit({ type: "redirectCollapse", target, nodeIds });
      }
    }
    this.#reported = collapses;
  }

  #findTarget(node: Node): Endpoint | undefined {
    const { redirector } = this.#pool;
    if (redirector === null) return undefined;
    // The application's own redirector may have side effects, so do not call it. Use the address
    // that it chose for the node's last connection attempt.
    if (!isRedirectRules(redirector)) return this.#pool.find(node.id)?.dialled ?? undefined;
    const input: RedirectInput = {
      ...node.toClusterNode(),
      ...describeHost(node.host),
      purpose: this.#engine.settings.usesControllers ? "controller" : "broker",
      clusterId: this.#cache.clusterId,
      attempt: 0,
      setupFailures: 0,
      generation: 0,
    };
    const { rule, targets } = redirector.evaluate(input);
    return rule === "none" ? undefined : targets[0];
  }

  /** Records the address of a connection's new attempt. */
  recordTarget(connection: NodeConnection, target: Endpoint | null): void {
    connection.recordTarget(target);
    const { redirector } = this.#pool;
    if (redirector && !isRedirectRules(redirector)) this.checkForCollapses();
  }

  /** Returns whether this connection is suspected of reaching the wrong broker. */
  hasDoubts(connection: NodeConnection): boolean {
    return this.#routingErrors.has(connection) || this.#misrouted.has(connection.nodeId);
  }

  handleReady({ nodeId }: NodeConnection): void {
    if (this.#misrouted.get(nodeId) === "identity") this.#misrouted.delete(nodeId);
  }

  /**
   * Counts the responses in which a broker says that it is not the leader, coordinator or
   * controller, although new metadata keeps saying that it is.
   *
   * Returns `true` if the caller should replace the connection, because an old DNS record may have
   * led it to the wrong broker. Only a new connection looks up the address again, and the retries
   * would keep the old one open for ever.
   */
  recordResponse(
    connection: NodeConnection,
    route: Route,
    errorCodes: readonly number[],
    results: readonly PartitionResult[],
  ): boolean {
    let partitions: readonly Pick<PartitionResult, "topic" | "partition">[] = [];
    let isDenied = errorCodes.some((code) => WRONG_NODE_ERRORS.includes(code));
    if (typeof route === "object" && "node" in route) {
      partitions = results;
      isDenied = results.every(({ errorCode }) => errorCode === ErrorCode.NOT_LEADER_OR_FOLLOWER);
      // Ignore a response that does not show whether this is the right broker. If it has no
      // partitions, any broker could have served it. If they have all failed, and not all with
      // NOT_LEADER_OR_FOLLOWER, the errors prove nothing either way.
      if (results.length === 0 || !isDenied && !errorCodes.includes(ErrorCode.NONE)) return false;
    } else if (typeof route === "object" && "leader" in route) {
      partitions = [{ topic: route.leader, partition: route.partition }];
    } else if (!isRoleRoute(route)) return false;
    const isToLeader = partitions.length > 0;
    if (!isDenied) {
      this.#routingErrors.delete(connection);
      if (isToLeader) this.#misrouted.delete(connection.nodeId);
      return false;
    }
    const errors = this.#routingErrors.get(connection);
    const { generation } = this.#cache;
    const hasMoved = partitions.some(({ topic, partition }) =>
      this.#cache.findPartition(topic, partition)?.leaderId !== connection.nodeId
    );
    if (hasMoved || errors?.generation === generation) return false;
    const count = (errors?.count ?? 0) + 1;
    this.#routingErrors.set(connection, { count, generation });
    if (isToLeader && count >= MISROUTE_THRESHOLD) this.reportMisroute(connection, "leadership");
    return count >= RECONNECT_THRESHOLD && !connection.isRetired;
  }

  /** Returns whether a connection last went to another host or port than its node advertises now. */
  hasOtherTarget({ nodeId, dialled }: NodeConnection): boolean {
    const node = this.#cache.findNode(nodeId);
    return dialled !== null && node !== undefined && !isSameAddress(dialled, node);
  }

  /**
   * Emits `misrouteSuspected`. A node that has been reported is not reported again until it has
   * worked in between.
   */
  reportMisroute(connection: NodeConnection, denied: "identity" | "leadership"): void {
    const { nodeId } = connection;
    if (this.#misrouted.has(nodeId)) return;
    this.#misrouted.set(nodeId, denied);
    const dialled = connection.dialled ?? connection.advertised;
    const others = new Set<number>();
    for (const other of this.#pool.all()) {
      const isShared = other.dialled !== null && isSameAddress(other.dialled, dialled);
      if (isShared && other.nodeId >= 0 && other.nodeId !== nodeId) others.add(other.nodeId);
    }
    const sharedWith = [...others].sort((a, b) => a - b);
    this.#engine.emit({ type: "misrouteSuspected", nodeId, dialled, sharedWith });
  }
}

function isSameAddress(first: Endpoint, second: Endpoint): boolean {
  return first.host === second.host && first.port === second.port;
}
