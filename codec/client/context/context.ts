import { trackRequest } from "../../platform/workers.ts";
import { ErrorCode } from "../../protocol/catalog/constants.ts";
import type { Api } from "../../protocol/wire/mod.ts";
import type { Route } from "../cluster/inputs.ts";
import { isSameRoute } from "../cluster/routes.ts";
import { type AsyncDisposal, makeDisposable, OTHER_REQUEST } from "../cluster_client/client.ts";
import { type ClusterClientImpl, connectClusterClient } from "../cluster_client/cluster_client.ts";
import type { NewEvent } from "../cluster_client/events.ts";
import { describeStall } from "../cluster_client/stall_monitor.ts";
import type { VersionTable } from "../connection/effects.ts";
import type { Clock } from "../driver/clock.ts";
import { findAdvice } from "../errors/advice.ts";
import {
  createFailureError,
  type ErrorFields,
  toCause,
  toClientError,
  toErrorFields,
} from "../errors/causes.ts";
import { ClientError, isTransient } from "../errors/client_error.ts";
import { exponentialBackoff } from "../machine/backoff.ts";
import { MAX_TIMEOUT_MS } from "../machine/machine.ts";
import { Random } from "../machine/random.ts";
import { ClusterWatcher } from "./cluster_watcher.ts";
import { addOpenClient, type ClientKind, type MetricsSource } from "./open_clients.ts";
import type { ContextSettings } from "./options.ts";
import type { BrokerTask, ClientStatus, Wait } from "./status.ts";
import { Tasks } from "./tasks.ts";

/**
 * The first backoff after CONCURRENT_TRANSACTIONS, which means that the coordinator is still
 * finishing the previous transaction. That takes only a few milliseconds. With the usual 100 ms,
 * each of a series of transactions would take at least that long (KAFKA-5477).
 */
const CONCURRENT_TRANSACTIONS_BACKOFF_MS = 20;

type ResultListener = (api: { readonly name: string }, route: Route, error?: ClientError) => void;

/**
 * What the components of one producer, consumer or admin client share: the settings, the cluster
 * client, the clock, the background tasks and the metadata. They also make requests through it,
 * with `call` for one attempt and `retry` to repeat it.
 */
export class Context<Settings extends ContextSettings> {
  readonly settings: Settings;
  readonly client: ClusterClientImpl;
  readonly clock: Clock;
  readonly random: Random;
  readonly tasks: Tasks;
  readonly cluster: ClusterWatcher;
  /** The counters behind `metrics()`. Each kind of client reports only those that apply to it. */
  readonly counters = {
    recordsSent: 0,
    recordErrors: 0,
    recordRetries: 0,
    bytesSent: 0,
    recordsConsumed: 0,
    bytesReceived: 0,
    rebalances: 0,
    commits: 0,
    commitErrors: 0,
    recordsAccepted: 0,
    recordsReleased: 0,
    recordsRejected: 0,
    locksLost: 0,
  };
  readonly #resultListeners: ResultListener[] = [];
  /** The running calls of `retry`. */
  readonly #retries = new Set<{ readonly work: BrokerTask; error?: ClientError }>();
  readonly #isOtherRequest = trackRequest();
  #removeFromOpenClients = () => {};

  /**
   * Connects to the cluster and passes the context to `start`, which creates the client. Closes the
   * context if that fails, or if the `signal` option is aborted meanwhile.
   *
   * @param prepare Called before the first metadata has arrived. It can start other requests, such
   *   as FindCoordinator, which then share a round trip with the first Metadata request.
   */
  static async open<
    Settings extends ContextSettings & { readonly groupId?: string | undefined },
    Client extends Partial<MetricsSource> & { close(): Promise<void> },
  >(
    kind: ClientKind,
    settings: Settings,
    start: (context: Context<Settings>) => Promise<Client>,
    prepare?: (client: ClusterClientImpl) => void,
  ): Promise<Client & AsyncDisposal> {
    const { signal } = settings;
    const context = new Context(settings, await connectClusterClient(settings, prepare));
    let client: Client | undefined;
    const close = () => void (client ?? context).close().catch(() => {});
    signal?.addEventListener("abort", close);
    context.tasks.onClose(() => signal?.removeEventListener("abort", close));
    try {
      signal?.throwIfAborted();
      client = await start(context);
      signal?.throwIfAborted();
    } catch (error) {
      await context.close();
      if (!signal?.aborted) throw error;
      // The signal is often a timeout, so say what has kept the client from connecting.
      const failure = {
        reason: "ABORTED",
        problem: "the signal was aborted",
        cause: signal.reason,
      } as const;
      const explained = context.explain(
        { ...failure, action: "connect" },
        { route: "any", sinceMs: -Infinity },
      );
      throw explained.lastFailure ? explained : createFailureError("connect", failure);
    }
    if (!context.tasks.isClosed) {
      const { clientId, groupId } = settings;
      const source = kind === "admin" ? context.#toMetricsSource() : client as MetricsSource;
      context.#removeFromOpenClients = addOpenClient({ kind, clientId, groupId, source });
    }
    return makeDisposable(client);
  }

  private constructor(settings: Settings, client: ClusterClientImpl) {
    this.settings = settings;
    this.client = client;
    this.clock = settings.clock;
    this.random = new Random(settings.seed);
    this.tasks = new Tasks(this.clock);
    this.cluster = new ClusterWatcher(client, this.tasks);
    client.observe((event) => {
      try {
        this.cluster.handleEvent(event);
      } catch (error) {
        this.tasks.fail(error);
      }
    });
  }

  /**
   * In a Cloudflare Worker, throws if the caller is handling a different incoming request from the
   * one in which the client connected. The client's timers and sockets work only within that
   * request.
   */
  checkRequest(action: string): void {
    if (this.#isOtherRequest()) throw createFailureError(action, OTHER_REQUEST);
  }

  emit(event: NewEvent): void {
    if (!this.tasks.isClosed) this.client.emit(event);
  }

  /**
   * Registers work with the stall monitor, which calls `listWaiting` once a second. The client
   * counts as stalled while any work in that list has waited for about ten seconds. Returns a
   * function that removes the registration.
   */
  watch(listWaiting: () => Iterable<BrokerTask & Wait>): () => void {
    return this.client.stalls.watch((cutoffAtMs) => {
      for (const work of listWaiting()) {
        if (work.sinceMs > cutoffAtMs) continue;
        const problem = describeStall(this.clock.nowMs() - work.sinceMs);
        return this.explain({ reason: "STALLED", action: work.action, problem }, work);
      }
      return undefined;
    });
  }

  /**
   * Returns the error for work that has waited too long for a broker. `failure` says what has not
   * happened, and this adds why. Its `advice` is used only if no cause is known.
   */
  explain(failure: ErrorFields, wait: Pick<BrokerTask, "route"> & Wait): ClientError {
    const { route, sinceMs } = wait;
    // Work can wait for a request that another task is retrying, such as the end of a transaction.
    const error = wait.error ??
      [...this.#retries].find(({ work, error }) =>
        error && route !== "any" && isSameRoute(work.route, route)
      )
        ?.error;
    const lastAttempt = error && toCause(error);
    const cause = toErrorFields(
      this.client.machine.explainWait(
        { route, sinceMs, nodeId: error?.nodeId, lastAttempt },
        this.clock.nowMs(),
      ),
    );
    const isKnown = cause.lastFailure !== undefined || cause.errorCode !== undefined;
    const advice = cause.advice ?? (isKnown ? undefined : failure.advice) ??
      findAdvice({ ...cause, reason: "STALLED" });
    const problem = `${failure.problem}: ${cause.problem}`;
    return new ClientError(problem, { cause: error, ...cause, ...failure, advice });
  }

  /**
   * Builds the result of `status()`. If the client is stalled and not closed, `"stalled"` replaces
   * the given `state`.
   */
  getStatus(state: ClientStatus["state"], oldestRecordMs: number, failure?: unknown): ClientStatus {
    const oldestRecordAgeMs = Math.max(this.clock.nowMs() - oldestRecordMs, 0);
    const error = state === "closed" ? failure : this.client.stalls.error;
    if (!(error instanceof ClientError)) return { state, oldestRecordAgeMs };
    return { state: state === "closed" ? state : "stalled", error, oldestRecordAgeMs };
  }

  /** Returns the delay before the next attempt, after `failures` earlier failures in a row. */
  getBackoffMs(failures: number, errorCode?: number): number {
    const { retryBackoffMs, retryBackoffMaxMs } = this.settings;
    const baseMs = errorCode === ErrorCode.CONCURRENT_TRANSACTIONS
      ? Math.min(retryBackoffMs, CONCURRENT_TRANSACTIONS_BACKOFF_MS)
      : retryBackoffMs;
    return Math.max(exponentialBackoff(failures, baseMs, retryBackoffMaxMs, this.random), 1);
  }

  /**
   * Calls `listener` after each `call`, with the error if it has failed. If the listener throws,
   * the call rejects with that error instead.
   */
  observeResults(listener: ResultListener): void {
    this.#resultListeners.push(listener);
  }

  /**
   * Connects to any broker, and returns its ID and API versions. A long wait counts as a stall. The
   * bootstrap server can be reachable while the advertised listeners are wrong, so a client that is
   * connecting calls this to report that mistake early.
   */
  reachBroker(timeoutMs?: number): Promise<{ nodeId: number; versions: VersionTable }> {
    const work = { action: "reach a broker", route: "any", sinceMs: this.clock.nowMs() } as const;
    const unwatch = this.watch(() => [work]);
    return this.client.ready("any", { timeoutMs }).catch(
      (error: ClientError) => {
        throw new ClientError(error.problem, { ...error, action: work.action });
      },
    ).finally(unwatch);
  }

  /** Sends a request once, without the retries of the cluster client. */
  async call<Req, Res>(
    api: Api<Req, Res>,
    request: Req,
    route: Route,
    timeoutMs: number = this.settings.requestTimeoutMs,
  ): Promise<Res> {
    try {
      const limitMs = Math.min(timeoutMs, MAX_TIMEOUT_MS);
      const response = await this.client.callOnce(api, request, route, limitMs);
      for (const listener of this.#resultListeners) listener(api, route);
      return response;
    } catch (thrown) {
      const error = toClientError(thrown);
      for (const listener of this.#resultListeners) listener(api, route, error);
      throw error;
    }
  }

  /**
   * Repeats `attempt` with backoff while it fails with a transient error, and throws the last error
   * at the deadline. `attempt` receives the timeout to use for its call. If the attempts go on for
   * about ten seconds, the client counts as stalled, and `work` says what it is waiting for.
   */
  async retry<Result>(
    work: BrokerTask,
    attempt: (timeoutMs: number) => Promise<Result>,
    deadlineMs: number = Infinity,
    shouldRetry: typeof isTransient = isTransient,
  ): Promise<Result> {
    const retry: { work: BrokerTask; error?: ClientError } = { work };
    const sinceMs = this.clock.nowMs();
    const unwatch = this.watch(() => [{ ...work, sinceMs, error: retry.error }]);
    this.#retries.add(retry);
    let wasSent = false;
    try {
      for (let failures = 0;; failures++) {
        const remainingMs = Math.max(deadlineMs - this.clock.nowMs(), 1);
        try {
          return await attempt(Math.min(remainingMs, this.settings.requestTimeoutMs));
        } catch (error) {
          if (!shouldRetry(error)) throw error;
          const delayMs = this.getBackoffMs(failures, error.errorCode);
          wasSent ||= error.sent === "maybe";
          if (this.clock.nowMs() + delayMs >= deadlineMs) {
            throw chooseFinalError(error, retry.error, wasSent);
          }
          retry.error = error;
          this.emit({ type: "retrying", level: "debug", error });
          await this.tasks.sleep(delayMs);
        }
      }
    } finally {
      this.#retries.delete(retry);
      unwatch();
    }
  }

  /**
   * Runs a step of connecting. If the `retryConnect` option is set, it repeats the step after
   * transient errors, without a time limit.
   */
  retryConnect<Result>(step: () => Promise<Result>): Promise<Result> {
    if (!this.settings.retryConnect) return step();
    const work = { action: "connect", route: "any" as Route };
    return this.retry(work, () =>
      step().catch((error) => {
        // If the retries go on for long, the client reports a stall with `work.action`. Use the
        // action of the step that keeps failing. Unlike "connect", it says what is missing, such as
        // a topic. Likewise, the step's route shows which broker it needs.
        work.action = error.action ?? work.action;
        work.route = error.route ?? "any";
        throw error;
      }));
  }

  /** Ends all waits and calls, and closes the connections. */
  async close(): Promise<void> {
    this.tasks.close();
    await this.client.close().finally(this.#removeFromOpenClients);
  }

  /**
   * Returns what telemetry reads for an admin client, which has no `metrics` or `status` method.
   */
  #toMetricsSource(): MetricsSource {
    return {
      metrics: () => this.client.requestMetrics,
      status: () => this.getStatus(this.tasks.isClosed ? "closed" : "running", Infinity),
    };
  }
}

/**
 * Returns the error for a series of attempts that has reached its deadline. The last attempt may
 * have timed out only because the deadline was near. If it names no cause, the error of the attempt
 * before it is more useful.
 */
function chooseFinalError(
  last: ClientError,
  previous: ClientError | undefined,
  wasSent: boolean,
): ClientError {
  const isCutShort = last.reason === "CALL_TIMEOUT" && !last.lastFailure && !last.errorCode &&
    !last.code;
  const error = isCutShort && (previous?.sent === "maybe" || previous?.errorCode) ? previous : last;
  if (!wasSent || error.sent === "maybe") return error;
  return new ClientError(error.problem, { ...error, sent: "maybe", outcome: undefined });
}
