import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { formatList } from "../../protocol/format_list.ts";
import { quote } from "../../protocol/wire/escape.ts";
import type { Api } from "../../protocol/wire/mod.ts";
import type { Route } from "../cluster/inputs.ts";
import type { Context } from "../context/context.ts";
import type { ContextSettings } from "../context/options.ts";
import { addContext, toClientError } from "../errors/causes.ts";
import { ClientError, hasErrorCode, isTransient } from "../errors/client_error.ts";

/**
 * How long a request that any broker can answer waits for its response, before a backup copy is
 * sent to a second broker. Further copies follow at the same interval.
 */
const BACKUP_DELAY_MS = 1_000;
const MAX_BACKUP_REQUESTS = 3;

/**
 * Sends the requests of read-only functions such as `fetchMetadata`. `Operation`,
 * `BestEffortReader` and the `Session` of `checkCluster` implement it, so they can share those
 * functions although their rules for timeouts and retries differ.
 */
export interface Caller {
  /** How long the next request may take. It is the value for a request's `timeoutMs` field. */
  readonly remainingMs: number;
  /** Sends a request that is safe to repeat. */
  call<Req, Res>(api: Api<Req, Res>, request: Req, route?: Route): Promise<Res>;
}

/**
 * One call of an admin method, which may need several requests. They share one deadline,
 * `defaultApiTimeoutMs` after the start.
 *
 * A method that reads is a series of steps, such as fetching the metadata and then asking each
 * leader. After a transient error, `retry` runs all the steps again from the beginning. So they see
 * the new leaders, and a result never mixes the data of different attempts.
 *
 * There are three ways to send a request:
 * - `call`, if it is safe to repeat. If any broker can answer, copies may go to several at once.
 * - `set`, for a change that is safe to repeat, but should not go to several brokers at once.
 * - `change`, for a change that must not be applied twice.
 */
export class Operation implements Caller {
  readonly context: Context<ContextSettings>;
  readonly deadlineMs: number;
  /**
   * The topics, partitions or groups that the operation has changed so far. If it fails, its error
   * lists them.
   */
  readonly succeeded: Set<string> = new Set();
  /**
   * What to name in a warning if the operation stalls: its action, and the route of its oldest
   * pending request.
   */
  readonly #work: { readonly action: string; route: Route };
  /** The routes of the pending calls, oldest first. */
  readonly #routes: Route[] = [];

  /** @param action What the operation does, for error messages, such as `list the topics`. */
  constructor(context: Context<ContextSettings>, action: string) {
    this.context = context;
    this.deadlineMs = context.clock.nowMs() + context.settings.defaultApiTimeoutMs;
    this.#work = { action, route: "any" };
  }

  get remainingMs(): number {
    return Math.max(Math.ceil(this.deadlineMs - this.context.clock.nowMs()), 1);
  }

  /**
   * The timeout for a single request. It is at most `requestTimeoutMs`, so that the operation has
   * time left to try another broker if the first is frozen.
   */
  get limitMs(): number {
    return Math.min(this.remainingMs, this.context.settings.requestTimeoutMs);
  }

  /**
   * Runs the steps once. If they throw, adds to the error what the operation was doing, and which
   * items it had already changed.
   */
  async run<Result>(steps: (operation: Operation) => Promise<Result>): Promise<Result> {
    try {
      return await steps(this);
    } catch (thrown) {
      const error = toClientError(thrown);
      const succeeded = [...this.succeeded];
      const details = {
        ...error.reason === "OUTCOME_UNKNOWN" &&
          { outcome: error.outcome, advice: "Check before repeating it." },
        ...succeeded.length > 0 &&
          { outcome: `It has succeeded for ${quoteNames(succeeded)}.`, succeeded },
      };
      throw addContext(this.#work.action, error, details);
    }
  }

  /** Warns if `awaitBrokers` has given up on some brokers. The change itself has succeeded. */
  warnIfBehind(nodeIds: readonly number[]): void {
    if (nodeIds.length === 0) return;
    const message = `The request to ${this.#work.action} has succeeded, but the change is not ` +
      `visible yet on broker${nodeIds.length === 1 ? "" : "s"} ${formatList(nodeIds)}.`;
    this.context.emit({ type: "brokersBehind", level: "warn", message, nodeIds });
  }

  /** Repeats steps that are safe to repeat, until they succeed or the deadline is reached. */
  retry<Result>(steps: () => Promise<Result>): Promise<Result> {
    return this.context.retry(this.#work, steps, this.deadlineMs, shouldRetry);
  }

  call<Req, Res>(
    api: Api<Req, Res>,
    request: Req,
    route: Route = "any",
    limitMs: number = this.limitMs,
  ): Promise<Res> {
    return this.#track(
      route,
      limitMs,
      (timeoutMs) =>
        route === "any"
          ? readFromAnyBroker(this.context, api, request, timeoutMs)
          : this.context.client.call(api, request, { route, timeoutMs, idempotent: true }),
    );
  }

  /**
   * Sends a change that is safe to repeat, such as setting a config. Unlike `call`, it sends no
   * backup copies to other brokers.
   */
  set<Req, Res>(api: Api<Req, Res>, request: Req, route: Route = "any"): Promise<Res> {
    return this.#track(
      route,
      this.limitMs,
      (timeoutMs) => this.context.client.call(api, request, { route, timeoutMs, idempotent: true }),
    );
  }

  async #track<Res>(
    route: Route,
    limitMs: number,
    send: (timeoutMs: number) => Promise<Res>,
  ): Promise<Res> {
    const timeoutMs = Math.min(this.remainingMs, limitMs);
    this.#routes.push(route);
    this.#work.route = this.#routes[0]!;
    try {
      return await send(timeoutMs);
    } finally {
      this.#routes.splice(this.#routes.indexOf(route), 1);
      this.#work.route = this.#routes[0] ?? route;
    }
  }

  /**
   * Sends a change that must not be applied twice, such as creating a topic. If the request may
   * have reached a broker but no response arrives, it fails with `OUTCOME_UNKNOWN` instead of being
   * repeated.
   */
  async change<Req, Res>(api: Api<Req, Res>, request: Req, route: Route): Promise<Res> {
    const { client, clock } = this.context;
    const waiting = { action: this.#work.action, route, sinceMs: clock.nowMs() };
    const unwatch = this.context.watch(() => [waiting]);
    try {
      return await client.call(api, request, { route, timeoutMs: this.remainingMs });
    } catch (error) {
      const isUnanswered = error instanceof ClientError && error.sent !== "no" && !error.errorCode;
      if (!isUnanswered) throw error;
      throw new ClientError(error.problem, { ...error, reason: "OUTCOME_UNKNOWN" });
    } finally {
      unwatch();
    }
  }
}

/**
 * Returns whether an operation retries after an error. Unlike a producer, it does not wait for an
 * unknown topic to appear, because the name is probably misspelt.
 */
export function shouldRetry(error: unknown): error is ClientError {
  const { UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_SERVER_ERROR } = ErrorCode;
  return isTransient(error) &&
    !hasErrorCode(error, UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_SERVER_ERROR);
}

/**
 * Sends a read that any broker can answer. If the response is slow, sends copies to other brokers,
 * and returns the first response. A frozen broker keeps its connections open, so without the copies
 * we would wait for the whole request timeout before trying another.
 */
export async function readFromAnyBroker<Req, Res>(
  { client, clock, cluster, random }: Context<ContextSettings>,
  api: Api<Req, Res>,
  request: Req,
  timeoutMs: number,
): Promise<Res> {
  const responded = new AbortController();
  const send = (route: Route) =>
    client.call(api, request, { route, timeoutMs, idempotent: true, signal: responded.signal });
  const { nodes } = cluster.view;
  const start = Math.floor(random.draw() * nodes.length);
  const backups = nodes.length > 1 ? [...nodes.slice(start), ...nodes.slice(0, start)] : [];
  const cancels: (() => void)[] = [];
  try {
    return await new Promise<Res>((resolve, reject) => {
      send("any").then(resolve, reject);
      for (const [i, { nodeId }] of backups.slice(0, MAX_BACKUP_REQUESTS).entries()) {
        const sendBackup = () => void send({ node: nodeId }).then(resolve, () => {});
        cancels.push(clock.schedule((i + 1) * BACKUP_DELAY_MS, sendBackup));
      }
    });
  } finally {
    for (const cancel of cancels) cancel();
    responded.abort();
  }
}

export function quoteNames(names: readonly string[]): string {
  return formatList(names.map((name) => quote(name)));
}

/** Orders strings by their code units, as Kafka's tools do. */
export function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
