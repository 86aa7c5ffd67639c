import { groupByLeader, type TopicPartition } from "../cluster/partitions.ts";
import type { ClusterView } from "../cluster/view.ts";
import type { ClusterClientImpl } from "../cluster_client/cluster_client.ts";
import type { MachineEvent } from "../cluster_client/events.ts";
import { describeStall } from "../cluster_client/stall_monitor.ts";
import type { FailureDetail } from "../connection/effects.ts";
import { isRoutine } from "../connection/failure.ts";
import { findAdvice } from "../errors/advice.ts";
import { addLastFailure, createFailureError } from "../errors/causes.ts";
import { ClientError, type ErrorDetails } from "../errors/client_error.ts";
import { formatAddress } from "../machine/address.ts";
import type { FailureReason } from "../machine/failure.ts";
import type { BrokerTask, Wait } from "./status.ts";
import type { Tasks } from "./tasks.ts";

const MAX_REMEMBERED_FAILURES = 100;
/**
 * A client normally connects to a broker only when it needs it. But if it might need at most this
 * many brokers, it connects to all of them in advance, to save round trips later. Three is the most
 * common cluster size. A connection that stays unused closes after `connectionsMaxIdleMs`.
 */
const MAX_SPECULATIVE_CONNECTIONS = 3;
/**
 * The advice when a group has no coordinator. The usual cause is that the cluster has too few
 * brokers to create the `__consumer_offsets` topic.
 */
const CHECK_OFFSETS_TOPIC =
  "Check the brokers, and that there are at least offsets.topic.replication.factor of them.";

/** What a producer or a consumer knows about its cluster: the metadata, and recent failures. */
export class ClusterWatcher {
  readonly #client: ClusterClientImpl;
  readonly #tasks: Tasks;
  /** The latest connection failures, oldest first. */
  readonly #failures: (FailureDetail & { reason: FailureReason; atMs: number })[] = [];
  readonly #listeners: ((topics: readonly string[]) => void)[] = [];
  #view: ClusterView;

  constructor(client: ClusterClientImpl, tasks: Tasks) {
    this.#client = client;
    this.#tasks = tasks;
    this.#view = client.view();
  }

  /** The latest metadata. It keeps the last known leaders while the cluster client rebootstraps. */
  get view(): ClusterView {
    return this.#view;
  }

  /**
   * Calls `listener` whenever `view` has changed. It receives the names of the topics whose
   * partitions, leaders or errors have changed.
   */
  observe(listener: (topics: readonly string[]) => void): void {
    this.#listeners.push(listener);
  }

  /** Fetches metadata, and updates `view` before it returns. */
  async refreshMetadata(): Promise<void> {
    await this.#client.refreshMetadata();
    this.#updateView([]);
  }

  /** Returns the IDs of the known leaders of these partitions. */
  listLeaders(partitions: Iterable<TopicPartition>): number[] {
    return groupByLeader(this.#view, partitions).map((it) => it.leaderId).filter((id) => id >= 0);
  }

  /** Starts to connect to brokers that the client is about to need. */
  connectAhead(nodeIds: readonly number[]): void {
    for (const node of nodeIds) this.#client.connectAhead({ node });
  }

  /** Starts to connect to brokers that the client may need, but only if there are few of them. */
  connectSpeculatively(nodeIds: readonly number[]): void {
    if (nodeIds.length <= MAX_SPECULATIVE_CONNECTIONS) this.connectAhead(nodeIds);
  }

  /**
   * Returns the latest connection failure since `sinceMs`, for one node or for any. Callers add it
   * to a timeout error. A failed connection is the usual cause of a timeout, but a call that only
   * waits for a connection never receives that connection's error.
   */
  findConnectionFailure(
    sinceMs: number,
    nodeId?: number,
  ): FailureDetail & { reason: FailureReason } | undefined {
    const node = this.#view.nodes.find((node) => node.nodeId === nodeId);
    // After a rebootstrap, the client connects to the bootstrap servers and not to the node, so
    // their failures count for any node.
    const isAny = nodeId === undefined || this.#client.view().nodes.length === 0;
    return this.#failures.filter(({ atMs, advertised: { host, port } }) =>
      atMs >= sinceMs && (isAny || host === node?.host && port === node.port)
    ).at(-1);
  }

  /**
   * Returns the `STALLED` error for work that has waited too long. It names the broker that the
   * work is waiting for, and the likely cause: a quota, an error response or a connection failure.
   */
  explainStall({ action, route, sinceMs, error }: BrokerTask & Wait, nowMs: number): ClientError {
    const isToLeader = typeof route === "object" && "node" in route;
    const wantedId = isToLeader ? route.node : this.#client.machine.findNodeId(route);
    const node = this.#view.nodes.find(({ nodeId }) => nodeId === wantedId);
    const nodeId = node?.nodeId;
    const name = node ? `node ${nodeId} at ${formatAddress(node)}` : "the cluster";
    const errorCode = error?.errorCode;
    const createStall = (why: string, details?: Partial<ErrorDetails>) => {
      const problem = `${describeStall(nowMs - sinceMs)}: ${why}`;
      const failure = { reason: "STALLED", problem, nodeId, errorCode, cause: error } as const;
      return createFailureError(action, { ...failure, ...details });
    };
    const quota = error?.reason === "THROTTLED"
      ? error
      : this.#client.findThrottle(route, nodeId, nowMs - sinceMs);
    if (quota && errorCode === undefined) {
      return createStall(quota.problem, { code: quota.code, advice: quota.advice });
    }
    let why: string;
    if (errorCode !== undefined) {
      why = error!.problem;
      if (node && route !== "any") why += `. It is waiting for ${name}`;
    } else if (node || route === "any") why = `${name} has not responded`;
    else why = `no ${isToLeader ? "leader" : "coordinator"} is known`;
    const isGroupMissing = !node && Object(route).coordinator === "group";
    const stall = createStall(why, isGroupMissing ? { advice: CHECK_OFFSETS_TOPIC } : {});
    if (errorCode !== undefined) return stall;
    return addLastFailure(stall, this.findConnectionFailure(sinceMs, nodeId));
  }

  handleEvent(event: MachineEvent, nowMs: number): void {
    if (event.type === "topicsChanged") this.#updateView(event.topics);
    else if (event.type === "disconnected" && !isRoutine(event.reason)) {
      const failure = { ...event.detail, reason: event.reason, atMs: nowMs };
      if (this.#failures.push(failure) > MAX_REMEMBERED_FAILURES) this.#failures.shift();
    } else if (event.type === "clusterReplaced" && !this.#tasks.isClosed) {
      // The client cannot carry on, because its offsets and producer ID mean nothing in another
      // cluster.
      const problem = `the cluster has been replaced: ${event.detail}`;
      const reason = "CLUSTER_MISMATCH";
      this.#tasks.fail(new ClientError(problem, { reason, advice: findAdvice({ reason }) }));
    }
  }

  #updateView(topics: readonly string[]): void {
    const view = this.#client.view();
    if (view.nodes.length === 0 || this.#tasks.isClosed) return;
    this.#view = view;
    for (const listener of this.#listeners) listener(topics);
    this.#tasks.notify();
  }
}
