import { trackRequest } from "../../platform/workers.ts";
import { ErrorCode } from "../../protocol/catalog/constants.ts";
import type { Api } from "../../protocol/wire/mod.ts";
import type { Route } from "../cluster/inputs.ts";
import { type AsyncDisposal, makeDisposable, OTHER_REQUEST } from "../cluster_client/client.ts";
import { type ClusterClientImpl, connectClusterClient } from "../cluster_client/cluster_client.ts";
import type { Clock } from "../driver/clock.ts";
import { EventHub } from "../driver/event_hub.ts";
import { createFailureError, toClientError } from "../errors/causes.ts";
import { type ClientError, isTransient } from "../errors/client_error.ts";
import { exponentialBackoff } from "../machine/backoff.ts";
import type { Unnumbered } from "../machine/engine.ts";
import { MAX_TIMEOUT_MS } from "../machine/machine.ts";
import { Random } from "../machine/random.ts";
import { ClusterWatcher } from "./cluster_watcher.ts";
import type { CommonEvent } from "./events.ts";
import type { CommonSettings } from "./options.ts";
import { Tasks } from "./tasks.ts";

/** A coordinator needs only a few milliseconds to finish the previous transaction (KAFKA-5477). */
const CONCURRENT_TRANSACTIONS_BACKOFF_MS = 20;

/** Holds what the parts of one producer or consumer share, and makes their requests. */
export class Context<Settings extends CommonSettings, Event extends { readonly seq: number }> {
  readonly settings: Settings;
  readonly client: ClusterClientImpl;
  readonly clock: Clock;
  readonly random: Random;
  readonly tasks: Tasks;
  readonly cluster: ClusterWatcher;
  /** What the parts count for `metrics()`. Each client reports those that apply to it. */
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
  };
  /** Called when a call has ended. It can throw another error in place of the call's. */
  onResult: (api: { readonly name: string }, route: Route, error?: ClientError) => void = () => {};
  readonly #events = new EventHub<Event | CommonEvent>();
  readonly #isOtherRequest = trackRequest();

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
    context.tasks.onClose(() => signal?.removeEventListener("abort", close));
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
    this.tasks = new Tasks(this.clock);
    this.cluster = new ClusterWatcher(client, this.tasks);
    this.tasks.spawn(async () => {
      for await (const event of client.events()) {
        this.#events.emit(event);
        this.cluster.handleEvent(event, this.clock.nowMs());
      }
    });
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
        await this.tasks.sleep(delayMs);
      }
    }
  }

  /** Ends all waits and calls, and closes the connections. */
  async close(): Promise<void> {
    this.#events.end();
    this.tasks.close();
    await this.client.close();
  }
}
