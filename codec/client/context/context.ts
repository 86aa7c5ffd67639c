import { trackRequest } from "../../platform/workers.ts";
import type { Api } from "../../protocol/wire/mod.ts";
import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { findAdvice } from "../errors/advice.ts";
import { ClientError, isTransient } from "../errors/client_error.ts";
import { ORDERLY_DISCONNECTS } from "../cluster/cluster.ts";
import type { Route } from "../cluster/inputs.ts";
import type { ClusterView } from "../cluster/view.ts";
import { type ConfigFollower, followConfig } from "../dynamic_config/follow_config.ts";
import type { FollowConfigOptions } from "../dynamic_config/options.ts";
import type { FailureDetail } from "../connection/effects.ts";
import { exponentialBackoff } from "../machine/backoff.ts";
import type { Unnumbered } from "../machine/engine.ts";
import type { FailureReason } from "../machine/failure.ts";
import { MAX_TIMEOUT_MS, timerDelayMs } from "../machine/machine.ts";
import { Random } from "../machine/random.ts";
import { type AsyncDisposal, makeDisposable, OTHER_REQUEST } from "../cluster_client/client.ts";
import type { Clock } from "../driver/clock.ts";
import { type ClusterClientImpl, connectClusterClient } from "../cluster_client/cluster_client.ts";
import { EventHub } from "../driver/event_hub.ts";
import { createFailureError, toClientError } from "../errors/causes.ts";
import type { CommonEvent } from "./events.ts";
import type { CommonSettings } from "./options.ts";

/** A coordinator needs only a few milliseconds to finish the previous transaction (KAFKA-5477). */
const CONCURRENT_TRANSACTIONS_BACKOFF_MS = 20;

const MAX_REMEMBERED_FAILURES = 100;

/**
 * What the parts of one producer or consumer share: its cluster client, clock and events, and one
 * way to wait.
 *
 * A part that waits for another passes a condition to `waitUntil`, and a part that changes its state
 * calls `notify`. After `close`, every wait and call throws, which ends all background tasks.
 */
export class Context<Settings extends CommonSettings, Event extends { readonly seq: number }> {
  readonly settings: Settings;
  readonly client: ClusterClientImpl;
  readonly clock: Clock;
  readonly random: Random;
  /** Called when `view` has changed. */
  onMetadata: () => void = () => {};
  /** Called when a background task has failed, or the cluster has been replaced. */
  onFailure: (error: unknown) => void = () => {};
  /** Called when a call has ended. It can throw another error in place of the call's. */
  onResult: (api: { readonly name: string }, route: Route, error?: ClientError) => void = () => {};
  readonly #events = new EventHub<Event | CommonEvent>();
  /** Each checks the condition of one `waitUntil`. */
  readonly #waiters = new Set<() => void>();
  readonly #cleanups: (() => void)[] = [];
  readonly #isOtherRequest = trackRequest();
  /** The latest connection failures, oldest first. */
  readonly #failures: (FailureDetail & { reason: FailureReason; atMs: number })[] = [];
  #view: ClusterView;
  #isClosed = false;

  /**
   * Connects to the cluster and passes the context to `start`, which creates the client. Closes the
   * context if that fails or the signal is aborted meanwhile.
   */
  static async open<
    Settings extends CommonSettings,
    Event extends { readonly seq: number },
    Client extends { close(): Promise<void> },
  >(
    settings: Settings,
    start: (context: Context<Settings, Event>) => Promise<Client>,
  ): Promise<Client & AsyncDisposal> {
    const { signal } = settings;
    const context = new Context<Settings, Event>(
      settings,
      await connectClusterClient(settings),
    );
    let client: Client | undefined;
    const close = () => void (client ?? context).close().catch(() => {});
    signal?.addEventListener("abort", close);
    context.#cleanups.push(() => signal?.removeEventListener("abort", close));
    try {
      signal?.throwIfAborted();
      client = await start(context);
      signal?.throwIfAborted();
    } catch (error) {
      await context.close();
      if (!signal?.aborted) throw error;
      const problem = "the signal was aborted";
      throw createFailureError("connect", { reason: "ABORTED", problem, cause: signal.reason });
    }
    return makeDisposable(client);
  }

  private constructor(settings: Settings, client: ClusterClientImpl) {
    this.settings = settings;
    this.client = client;
    this.clock = settings.clock;
    this.random = new Random(settings.seed);
    this.#view = client.view();
    this.spawn(() => this.#forwardEvents());
  }

  /** The latest metadata. It keeps the last known leaders while the cluster client rebootstraps. */
  get view(): ClusterView {
    return this.#view;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** In a Cloudflare Worker, only the request that has connected can use the timers and sockets. */
  checkRequest(action: string): void {
    if (this.#isOtherRequest()) throw createFailureError(action, OTHER_REQUEST);
  }

  emit(event: Unnumbered<Event | CommonEvent>): void {
    this.#events.emit(event);
  }

  events(): AsyncIterableIterator<Event | CommonEvent> {
    return this.#events.subscribe();
  }

  /** Runs a task in the background, and passes its error to `onFailure`. */
  spawn(task: () => Promise<unknown>): void {
    task().catch(this.fail);
  }

  /** Reports the error of a background task. After `close`, such errors are expected. */
  readonly fail = (error: unknown): void => void (this.#isClosed || this.onFailure(error));

  /** Checks the conditions that others wait for. */
  notify(): void {
    for (const check of this.#waiters) check();
  }

  /**
   * Resolves to `true` when `condition` holds, or to `false` at the deadline. Other code can run
   * before the caller resumes, so the condition may no longer hold by then.
   */
  waitUntil(condition: () => boolean, deadlineMs: number = Infinity): Promise<boolean> {
    return new Promise((resolve, reject) => {
      let cancelTimer = () => {};
      const check = () => {
        const holds = !this.#isClosed && condition();
        if (!holds && !this.#isClosed && this.clock.nowMs() < deadlineMs) return false;
        cancelTimer();
        this.#waiters.delete(check);
        if (this.#isClosed) reject(new ClientError("the client is closed", { reason: "CLOSED" }));
        else resolve(holds);
        return true;
      };
      // Timers can fire slightly early.
      const checkOrSetTimer = () => {
        if (check() || deadlineMs === Infinity) return;
        const delayMs = timerDelayMs(deadlineMs, this.clock.nowMs());
        cancelTimer = this.clock.schedule(delayMs, checkOrSetTimer);
      };
      this.#waiters.add(check);
      checkOrSetTimer();
    });
  }

  async sleep(delayMs: number): Promise<void> {
    await this.waitUntil(() => false, this.clock.nowMs() + Math.max(delayMs, 1));
  }

  /** Like `promise`, but rejects when the context closes, and resolves to `false` at the deadline. */
  async waitFor(promise: PromiseLike<unknown>, deadlineMs: number = Infinity): Promise<boolean> {
    let isSettled = false;
    const settle = () => {
      isSettled = true;
      this.notify();
    };
    promise.then(settle, settle);
    if (!await this.waitUntil(() => isSettled, deadlineMs)) return false;
    await promise;
    return true;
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
   * Sends a request once. The cluster client's retries are off, because they would hide attempts and
   * let later calls overtake earlier ones.
   */
  async call<Req, Res>(
    api: Api<Req, Res>,
    request: Req,
    route: Route,
    timeoutMs: number = this.settings.requestTimeoutMs,
  ): Promise<Res> {
    try {
      const response = await this.client.call(api, request, {
        route,
        retries: 0,
        idempotent: true,
        timeoutMs: Math.min(timeoutMs, MAX_TIMEOUT_MS),
      });
      this.onResult(api, route);
      return response;
    } catch (thrown) {
      const error = toClientError(thrown);
      this.onResult(api, route, error);
      throw error;
    }
  }

  /**
   * Repeats `attempt` with backoff while it fails with a transient error, and throws the last error
   * at the deadline. `attempt` receives the timeout for its call.
   */
  async retry<Result>(
    attempt: (timeoutMs: number) => Promise<Result>,
    deadlineMs: number = Infinity,
  ): Promise<Result> {
    let lastError: ClientError | undefined;
    for (let failures = 0;; failures++) {
      const remainingMs = Math.max(deadlineMs - this.clock.nowMs(), 1);
      try {
        return await attempt(Math.min(remainingMs, this.settings.requestTimeoutMs));
      } catch (error) {
        if (!isTransient(error)) throw error;
        const delayMs = this.getBackoffMs(failures, error.errorCode);
        if (this.clock.nowMs() + delayMs >= deadlineMs) {
          // The last attempt may have timed out only because it had so little time.
          throw error.reason === "CALL_TIMEOUT" && lastError?.sent === "maybe" ? lastError : error;
        }
        lastError = error;
        this.emit({ type: "retrying", error });
        await this.sleep(delayMs);
      }
    }
  }

  /**
   * Returns the latest connection failure since `sinceMs`, of one node or of any. It is the usual
   * reason for a timeout, and a call that is still waiting for a connection has not reported it.
   */
  findConnectionFailure(
    sinceMs: number,
    nodeId?: number,
  ): FailureDetail & { reason: FailureReason } | undefined {
    const node = this.#view.nodes.find((node) => node.nodeId === nodeId);
    return this.#failures.filter(({ atMs, advertised: { host, port } }) =>
      atMs >= sinceMs && (nodeId === undefined || host === node?.host && port === node.port)
    ).at(-1);
  }

  /** Starts to follow the dynamic configuration (KIP-649), and calls `onChange` after each event. */
  followConfig(
    options: Pick<FollowConfigOptions, "role" | "config">,
    onChange: () => void = () => {},
  ): ConfigFollower {
    const { settings } = this;
    const follower = followConfig(this.client, {
      ...options,
      clientId: settings.clientId ?? "",
      enabled: settings.enableDynamicConfig,
      requestTimeoutMs: settings.requestTimeoutMs,
      metadataMaxAgeMs: settings.metadataMaxAgeMs,
      retryBackoffMs: settings.retryBackoffMs,
      retryBackoffMaxMs: settings.retryBackoffMaxMs,
      clock: this.clock,
      seed: this.random.state,
    });
    this.#cleanups.push(() => follower.stop());
    this.spawn(async () => {
      for await (const detail of follower.events()) {
        this.emit({ type: "dynamicConfig", detail });
        onChange();
      }
    });
    return follower;
  }

  /** Ends all waits and calls, and closes the connections. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#events.end();
    for (const cleanup of this.#cleanups.splice(0)) cleanup();
    this.notify();
    await this.client.close();
  }

  /** Fetches metadata, and updates `view` before it returns. */
  async refreshMetadata(): Promise<void> {
    await this.client.refreshMetadata();
    this.#updateView();
  }

  async #forwardEvents(): Promise<void> {
    for await (const event of this.client.events()) {
      if (event.type === "topicsChanged") this.#updateView();
      if (event.type === "disconnected" && !ORDERLY_DISCONNECTS.includes(event.reason)) {
        const failure = { ...event.detail, reason: event.reason, atMs: this.clock.nowMs() };
        if (this.#failures.push(failure) > MAX_REMEMBERED_FAILURES) this.#failures.shift();
      }
      this.#events.emit(event);
      if (event.type === "clusterReplaced" && !this.#isClosed) {
        // Offsets and producer IDs mean nothing in another cluster.
        const problem = `the cluster has been replaced: ${event.detail}`;
        const reason = "CLUSTER_MISMATCH";
        this.onFailure(new ClientError(problem, { reason, advice: findAdvice({ reason }) }));
      }
    }
  }

  #updateView(): void {
    const view = this.client.view();
    if (view.nodes.length === 0 || this.#isClosed) return;
    this.#view = view;
    this.onMetadata();
    this.notify();
  }
}
