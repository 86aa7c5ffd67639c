import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { CoordinatorType, IsolationLevel } from "../../protocol/enums.ts";
import { groupBy } from "../../protocol/group_by.ts";
import { FindCoordinator } from "../../protocol/messages/find-coordinator.ts";
import { Metadata } from "../../protocol/messages/metadata.ts";
import type { Api } from "../../protocol/wire/mod.ts";
import type { Route } from "../cluster/inputs.ts";
import { formatPartition, type TopicPartition } from "../cluster/partitions.ts";
import type { Context } from "../context/context.ts";
import type { ContextSettings } from "../context/options.ts";
import { ADVICE } from "../errors/advice.ts";
import { addContext, addLastFailure, toClientError } from "../errors/causes.ts";
import { ClientError } from "../errors/client_error.ts";
import { createResponseError } from "../errors/response_errors.ts";
import { formatAddress } from "../machine/address.ts";
import { fetchMetadata, toDescription } from "./metadata.ts";
import {
  findOffsetsOrErrors,
  type FoundOffsets,
  type LedPartition,
  selectPartitions,
} from "./offsets.ts";
import { type Caller, readFromAnyBroker, shouldRetry } from "./operation.ts";

const MIN_WAIT_MS = 5_000;
/**
 * The default wait as a multiple of the time to open a connection. On a distant cluster, a request
 * may first need a connection, and to try another broker.
 */
const WAIT_IN_CONNECTIONS = 3;

/**
 * A series of reads that must end within seconds while a part of the cluster is down.
 *
 * Unlike an `Operation`, it has no deadline, which a large or distant cluster could miss although it
 * is healthy. It limits only the time that is lost: each request has `waitMs`, a broker that has used
 * that up is not asked again, and all attempts that end with an error share one `waitMs`.
 */
export class BestEffortReader implements Caller {
  readonly waitMs: number;
  readonly #context: Context<ContextSettings>;
  /** The error of each route that has used up its time, by the route's JSON. */
  readonly #timeouts = new Map<string, ClientError>();
  #lostMs = 0;

  constructor(context: Context<ContextSettings>, waitMs: number | undefined) {
    const { client: { setupMs }, settings: { defaultApiTimeoutMs } } = context;
    const defaultMs = Math.max(MIN_WAIT_MS, Math.ceil(WAIT_IN_CONNECTIONS * setupMs));
    this.waitMs = waitMs ?? Math.min(defaultMs, defaultApiTimeoutMs);
    this.#context = context;
  }

  get remainingMs(): number {
    return this.waitMs;
  }

  /** Whether an attempt has had a transient error, so that earlier results may be out of date. */
  get hasWaited(): boolean {
    return this.#lostMs > 0;
  }

  async call<Req, Res>(api: Api<Req, Res>, request: Req, route: Route = "any"): Promise<Res> {
    const known = this.#findTimeout(route);
    if (known) throw known;
    const { client, clock, cluster } = this.#context;
    const startMs = clock.nowMs();
    const { node: nodeId, coordinator } = Object(route) as { node?: number; coordinator?: string };
    // The metadata may no longer have the node when the request ends.
    const subject = nodeId === undefined
      ? coordinator ? "the coordinator has not" : "no broker has"
      : `${this.#describeNode(nodeId)} has not`;
    try {
      return await (route === "any"
        ? readFromAnyBroker(this.#context, api, request, this.waitMs)
        : client.call(api, request, { route, timeoutMs: this.waitMs, idempotent: true }));
    } catch (error) {
      if (!(error instanceof ClientError) || error.reason !== "CALL_TIMEOUT") throw error;
      if (error.code === "THROTTLED") throw error;
      const problem = `${subject} responded within ${this.waitMs} ms` +
        (coordinator ? await this.#describeSilentBrokers() : "");
      const { reason, sent } = error;
      const timeout = addLastFailure(
        new ClientError(problem, { reason, sent, nodeId, advice: ADVICE.callTimeout }),
        cluster.findConnectionFailure(startMs, nodeId),
      );
      this.#timeouts.set(JSON.stringify(route), timeout);
      throw timeout;
    }
  }

  /**
   * Repeats an attempt while it has transient errors and there is time, and returns its last result.
   *
   * @param listErrors Returns the errors in a result. Those that the attempt throws count too.
   */
  async retry<Result>(
    attempt: () => Promise<Result>,
    listErrors: (result: Result) => Iterable<unknown> = () => [],
  ): Promise<Result> {
    const { clock, tasks } = this.#context;
    for (let failures = 0;; failures++) {
      const startMs = clock.nowMs();
      const timeoutCount = this.#timeouts.size;
      const result = await attempt().catch(toClientError);
      // Closing the client makes every request fail, which says nothing about the cluster.
      if (tasks.isClosed) throw new ClientError("the client is closed", { reason: "CLOSED" });
      const errors = result instanceof ClientError ? [result] : [...listErrors(result)];
      const error = errors.find(shouldRetry);
      if (error) this.#lostMs += clock.nowMs() - startMs;
      // While the attempt waited for a broker in vain, another broker may have taken over.
      const hasChance = this.#lostMs < this.waitMs || this.#timeouts.size > timeoutCount;
      if (!error || !hasChance) {
        if (result instanceof ClientError) throw result;
        return result;
      }
      this.#context.emit({ type: "retrying", level: "debug", error });
      this.#lostMs += await this.backOff(failures, this.waitMs - this.#lostMs);
    }
  }

  /** Waits before another attempt, and returns for how long. */
  async backOff(failures: number, limitMs: number): Promise<number> {
    const delayMs = Math.max(Math.min(this.#context.getBackoffMs(failures), limitMs), 1);
    await this.#context.tasks.sleep(delayMs);
    return delayMs;
  }

  /** Runs steps whose requests go to the coordinator of a group. An error names that broker. */
  askCoordinator<Result>(
    groupId: string,
    steps: (coordinator: Caller) => Promise<Result>,
    listErrors?: (result: Result) => Iterable<unknown>,
  ): Promise<Result> {
    return this.retry(async () => {
      // The cluster client's own lookup could wait for a frozen broker.
      const request = { keyType: CoordinatorType.GROUP, key: groupId };
      const { errorCode, nodeId } = await this.call(FindCoordinator, request);
      if (errorCode) throw addContext("find its coordinator", createResponseError(errorCode));
      return await steps({
        remainingMs: this.waitMs,
        call: (api, request) => this.call(api, request, { node: nodeId }),
      }).catch((error) => {
        const isSilent = error === this.#findTimeout({ node: nodeId });
        throw isSilent ? addContext("reach its coordinator", error) : error;
      });
    }, listErrors);
  }

  /**
   * Returns the result of ListOffsets for these partitions. It leaves out those that do not exist.
   * Each attempt fetches the leaders, and asks only for what is still unknown.
   */
  findOffsets(
    partitions: readonly TopicPartition[],
    timestamp: bigint,
    isolationLevel: number = IsolationLevel.READ_UNCOMMITTED,
  ): Promise<FoundOffsets> {
    const found = new Map<string, bigint | ClientError>();
    return this.retry(async () => {
      const pending = partitions.filter((it) => typeof found.get(formatPartition(it)) !== "bigint");
      if (pending.length === 0) return found;
      const { topics } = await fetchMetadata(this, pending.map(({ topic }) => topic));
      const byTopic = groupBy(pending, ({ topic }) => topic);
      const asked: LedPartition[] = [];
      for (const topic of topics) {
        const existing = selectPartitions(toDescription(topic));
        const hasFailed = topic.errorCode &&
          topic.errorCode !== ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        for (const wanted of byTopic.get(topic.name!) ?? []) {
          const [key, partition] = [formatPartition(wanted), existing[wanted.partition]];
          if (hasFailed) found.set(key, createResponseError(topic.errorCode));
          else if (!partition) found.delete(key);
          else asked.push(partition);
        }
      }
      const results = await findOffsetsOrErrors(this, asked, timestamp, isolationLevel);
      for (const [key, result] of results) found.set(key, result);
      return found;
    }, (found) => found.values());
  }

  #findTimeout(route: Route): ClientError | undefined {
    return this.#timeouts.get(JSON.stringify(route));
  }

  #describeNode(nodeId: number): string {
    const node = this.#context.cluster.view.nodes.find((it) => it.nodeId === nodeId);
    return `node ${nodeId}${node ? ` at ${formatAddress(node)}` : ""}`;
  }

  /**
   * Returns text that names the brokers that do not respond. A healthy coordinator waits for the
   * leaders of a share group, so the cause can be any broker.
   */
  async #describeSilentBrokers(): Promise<string> {
    const { client, cluster } = this.#context;
    const timeoutMs = Math.ceil(this.waitMs / 2);
    const names = await Promise.all(cluster.view.nodes.map(async ({ nodeId }) => {
      const [name, route] = [this.#describeNode(nodeId), { node: nodeId }];
      if (this.#findTimeout(route)) return name;
      const probe = client.call(Metadata, { topics: [] }, { route, timeoutMs, idempotent: true });
      return await probe.then(() => [], () => name);
    }));
    const silent = names.flat().join(", ");
    return `. For a share group, the coordinator waits for the leaders${
      silent && `, and ${silent} cannot be reached`
    }`;
  }
}
