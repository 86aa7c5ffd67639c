import type { ClusterConnectionEvent, ClusterEvent } from "../cluster/effects.ts";
import { isRetriable } from "../connection/failure.ts";
import type { Failure } from "../errors/advice.ts";

type Disconnected = Extract<ClusterConnectionEvent, { readonly type: "disconnected" }>;

const MAX_SERVERS_IN_MESSAGE = 10;

/** Collects the failures of the bootstrap servers while `connectCluster` is pending. */
export class BootstrapFailures {
  /** The latest failure of each address. The most recent one is last. */
  readonly #failures = new Map<string, Disconnected>();
  #areAllDown = false;

  handleEvent(event: ClusterEvent | ClusterConnectionEvent): void {
    if (event.type === "allNodesDown") this.#areAllDown = true;
    else if (event.type === "ready") this.#areAllDown = false;
    else if (event.type === "disconnected") {
      const { host, port } = event.detail.advertised;
      this.#failures.delete(`${host}:${port}`);
      this.#failures.set(`${host}:${port}`, event);
    }
  }

  /** Returns whether all servers have failed and, with `retryConnect`, none of them in a retriable way. */
  shouldGiveUp(retryConnect: boolean): boolean {
    if (!this.#areAllDown) return false;
    return !retryConnect || ![...this.#failures.values()].some(({ reason }) => isRetriable(reason));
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
    const lines = all.slice(-MAX_SERVERS_IN_MESSAGE)
      .map(({ detail }) => detail.message.replace(/\.$/, ""));
    if (all.length > lines.length) lines.push(`and ${all.length - lines.length} more`);
    const { code, errorCode, advertised, dialled } = last.detail;
    const why = `${failure.why}. Connection failures: ${lines.join("; ")}`;
    const isReason = fatal &&
      (failure.reason === "ALL_NODES_DOWN" || failure.reason === fatal.reason);
    const reasons = isReason ? { reason: fatal.reason } : { lastFailure: last.reason };
    return {
      ...failure,
      why,
      ...reasons,
      ...(errorCode !== undefined && { errorCode }),
      code,
      advertised,
      dialled,
    };
  }
}
