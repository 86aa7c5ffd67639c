import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { formatList } from "../../protocol/format_list.ts";
import { quote } from "../../protocol/wire/escape.ts";
import type { Api } from "../../protocol/wire/mod.ts";
import type { Route } from "../cluster/inputs.ts";
import type { Context } from "../context/context.ts";
import type { ContextSettings } from "../context/options.ts";
import { addContext, toClientError } from "../errors/causes.ts";
import { ClientError, hasErrorCode, isTransient } from "../errors/client_error.ts";

/** How long a read waits for any broker before it is sent to another one as well. */
const BACKUP_DELAY_MS = 1_000;
const MAX_BACKUP_REQUESTS = 3;

/** What a step that only reads needs from an operation. */
export interface Caller {
  /** The time that a broker may spend on the next request. */
  readonly remainingMs: number;
  /** Sends a request that is safe to repeat. */
  call<Req, Res>(api: Api<Req, Res>, request: Req, route?: Route): Promise<Res>;
}

/**
 * One method call of the admin client: its requests, their common deadline, and its error.
 *
 * The steps of an operation each make one attempt, and fetch the metadata that they need. After a
 * transient error, `retry` starts again from the first step, so a result never mixes attempts.
 */
export class Operation implements Caller {
  readonly context: Context<ContextSettings>;
  readonly deadlineMs: number;
  /** The items that have been changed. An error lists them. */
  readonly succeeded: Set<string> = new Set();
  /** What a warning about a stall names: the action, and the route that has waited longest. */
  readonly #work: { readonly action: string; route: Route };
  /** The routes of the pending calls, oldest first. */
  readonly #routes: Route[] = [];

  /** @param action What the operation does, in the words of `ClientError.action`. */
  constructor(context: Context<ContextSettings>, action: string) {
    this.context = context;
    this.deadlineMs = context.clock.nowMs() + context.settings.defaultApiTimeoutMs;
    this.#work = { action, route: "any" };
  }

  get remainingMs(): number {
    return Math.max(Math.ceil(this.deadlineMs - this.context.clock.nowMs()), 1);
  }

  /** The time for one request. It leaves some to try another broker if the first is frozen. */
  get limitMs(): number {
    return Math.min(this.remainingMs, this.context.settings.requestTimeoutMs);
  }

  /** Runs the operation, and adds its action and what has succeeded to an error. */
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

  /** Sends a change that is safe to repeat. Unlike a read, it never goes to two brokers at once. */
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

  /** Sends a request that is not repeated if a broker may have applied it. */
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
 * Sends a read to any broker, and to others as well if that is slow to respond. A frozen broker
 * keeps its connections open, so the cluster client would wait for the whole request timeout.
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
