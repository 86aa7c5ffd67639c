import { groupByLeader, type TopicPartition } from "../cluster/partitions.ts";
import type { ClusterView } from "../cluster/view.ts";
import type { ClusterClientImpl } from "../cluster_client/cluster_client.ts";
import type { MachineEvent } from "../cluster_client/events.ts";
import { findAdvice } from "../errors/advice.ts";
import { ClientError } from "../errors/client_error.ts";
import type { Tasks } from "./tasks.ts";

/**
 * A client normally connects to a broker only when it needs it. But if it might need at most this
 * many brokers, it connects to all of them in advance, to save round trips later. Three is the most
 * common cluster size. A connection that stays unused closes after `connectionsMaxIdleMs`.
 *
 * With more brokers, a group member waits for its assignment and connects to the leaders during
 * OffsetFetch, which costs one more round trip. A producer uses one broker until it knows which
 * leaders it needs.
 */
const MAX_SPECULATIVE_CONNECTIONS = 3;

/** Keeps the metadata of a producer or a consumer, and tells its components of changes. */
export class ClusterWatcher {
  readonly #client: ClusterClientImpl;
  readonly #tasks: Tasks;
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

  handleEvent(event: MachineEvent): void {
    if (event.type === "topicsChanged") this.#updateView(event.topics);
    else if (event.type === "clusterReplaced" && !this.#tasks.isClosed) {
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
