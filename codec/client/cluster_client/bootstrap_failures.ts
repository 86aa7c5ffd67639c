import { isRetriable } from "../connection/failure.ts";
import type { Disconnected } from "../connection/rejected_logins.ts";
import type { Failure } from "../errors/causes.ts";
import type { MachineEvent } from "./events.ts";

const MAX_SERVERS_IN_MESSAGE = 10;

/**
 * Collects the connection failures of the bootstrap servers while a client connects. It decides
 * when `BaseClient.connect` gives up, and adds the failures to its error.
 */
export class BootstrapFailures {
  readonly #client: "broker" | "cluster";
  readonly #retryConnect: boolean;
  /** The latest failure of each address. The most recent one is last. */
  readonly #failures = new Map<string, Disconnected>();
  #areAllDown = false;

  constructor(client: "broker" | "cluster", retryConnect: boolean) {
    this.#client = client;
    this.#retryConnect = retryConnect;
  }

  /**
   * Whether to keep connecting after `defaultApiTimeoutMs` has passed. It is true if `retryConnect`
   * is set and every failure so far is retriable.
   *
   * Suppose that server A rejects the password while server B is down. `handleEvent` does not give
   * up, because B may be about to return and accept the password. But if B stays down, the wrong
   * password must not stay hidden for ever, so connecting ends at the timeout.
   */
  get shouldRetry(): boolean {
    return this.#retryConnect &&
      [...this.#failures.values()].every(({ reason }) => isRetriable(reason));
  }

  /**
   * Records an event of the machine, and returns a failure if the client should give up now. It
   * gives up when every server has failed. With `retryConnect`, it does so only if none of the
   * failures is retriable.
   */
  handleEvent(event: MachineEvent): Failure | undefined {
    if (event.type === "allNodesDown") this.#areAllDown = true;
    else if (event.type === "ready") this.#areAllDown = false;
    else if (event.type === "disconnected") this.#record(event);
    const isRetried = this.#retryConnect &&
      [...this.#failures.values()].some(({ reason }) => isRetriable(reason));
    if (!this.#areAllDown || isRetried) return undefined;
    return { reason: "ALL_NODES_DOWN", problem: "no bootstrap server is usable" };
  }

  #record(event: Disconnected): void {
    const { advertised: { host, port }, dialled } = event.detail;
    const key = `${host}:${port}`;
    // Many names have an IPv6 address to which this host has no route. That must not hide what has
    // happened at the name's other address.
    const earlier = this.#failures.get(key)?.detail.dialled;
    if (event.reason === "UNREACHABLE" && earlier && earlier.host !== dialled?.host) return;
    this.#failures.delete(key);
    this.#failures.set(key, event);
  }

  /**
   * Returns a copy of `failure` whose message lists the error of each server. Details such as
   * `code` come from the latest failure that is not retriable, or else from the latest of all.
   *
   * The reason `ALL_NODES_DOWN` is replaced with a more specific one in two cases. If a server's
   * failure is not retriable, such as `AUTH_FAILED`, its reason is used. And a client from
   * `connectBroker` has only one server, so the result is simply that server's failure.
   */
  addTo(failure: Failure): Failure {
    const all = [...this.#failures.values()];
    const fatal = all.filter(({ reason }) => !isRetriable(reason)).at(-1);
    const last = fatal ?? all.at(-1);
    if (!last) return failure;
    const { reason, phase, detail: { message, ...details } } = last;
    const isCause = failure.reason === "ALL_NODES_DOWN" || failure.reason === reason;
    if (isCause && this.#client === "broker") {
      return { reason, phase, problem: message, ...details };
    }
    const lines = all.slice(-MAX_SERVERS_IN_MESSAGE)
      .map(({ detail }) => detail.message);
    if (all.length > lines.length) lines.push(`and ${all.length - lines.length} more`);
    const summary = isCause ? "no bootstrap server is usable" : failure.problem;
    const problem = `${summary}. Connection failures: ${lines.join("; ")}`;
    const reasons = fatal && isCause ? { reason } : { lastFailure: reason };
    return { ...failure, problem, phase, ...reasons, ...details };
  }
}
