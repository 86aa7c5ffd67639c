import { isRetriable } from "../connection/failure.ts";
import type { Disconnected } from "../connection/rejected_logins.ts";
import type { Failure } from "../errors/causes.ts";
import type { MachineEvent } from "./events.ts";

const MAX_SERVERS_IN_MESSAGE = 10;

/** Collects the failures of the addresses while a client connects, and decides when it gives up. */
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
   * Whether to start again after a timeout. A server that rejects the client ends the retries only
   * at a timeout, because the other servers may be about to return. But a server that stays down
   * must not hide a wrong password for ever.
   */
  get shouldRetry(): boolean {
    return this.#retryConnect &&
      [...this.#failures.values()].every(({ reason }) => isRetriable(reason));
  }

  /** Returns a failure if all servers have failed and, with `retryConnect`, none in a retriable way. */
  handleEvent(event: MachineEvent): Failure | undefined {
    if (event.type === "allNodesDown") this.#areAllDown = true;
    else if (event.type === "ready") this.#areAllDown = false;
    else if (event.type === "disconnected") {
      const { host, port } = event.detail.advertised;
      this.#failures.delete(`${host}:${port}`);
      this.#failures.set(`${host}:${port}`, event);
    }
    const isRetried = this.#retryConnect &&
      [...this.#failures.values()].some(({ reason }) => isRetriable(reason));
    if (!this.#areAllDown || isRetried) return undefined;
    return { reason: "ALL_NODES_DOWN", problem: "no bootstrap server is usable" };
  }

  /**
   * Returns `failure` with each server's error in its message and the last one's details. If all
   * servers are down and one has failed in a way that is not retriable, that is the reason.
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
