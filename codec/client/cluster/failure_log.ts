import type { FailureDetail } from "../connection/effects.ts";
import type { Disconnected } from "../connection/rejected_logins.ts";
import type { Cause } from "./effects.ts";
import type { Node } from "./node.ts";
import type { NodeConnection } from "./node_connection.ts";

/** The latest connection failure of a node or a bootstrap server. */
export interface LoggedFailure extends Pick<Disconnected, "reason" | "phase"> {
  readonly connectionFailure: FailureDetail;
  readonly nodeId: number;
  /** The address that has failed as `host:port`, after redirection and before DNS. */
  readonly target: string;
  readonly atMs: number;
}

/**
 * Remembers which connections have failed and which addresses have worked, for `explainWait`.
 *
 * Unlike `NodeHealth`, it survives a rebootstrap. A client that cannot reach the advertised
 * addresses rebootstraps every second, and must not forget each time why it has done so.
 */
export class FailureLog {
  /** By node ID, oldest first. A node has no entry once a connection to it has become ready. */
  readonly #failures = new Map<number, LoggedFailure>();
  /** By node ID, the target of the last connection that has become ready. */
  readonly #workingTargets = new Map<number, string>();
  #refreshFailure: Cause | undefined;

  /** Why the last metadata request has failed, unless one has succeeded since. */
  get refreshFailure(): Cause | undefined {
    return this.#refreshFailure;
  }

  /**
   * Returns whether a node may advertise the wrong address: that address has never worked, although
   * a bootstrap server has accepted a connection and has not failed since.
   */
  isInDoubt({ nodeId, target }: { readonly nodeId: number; readonly target: string }): boolean {
    return nodeId >= 0 && ![...this.#workingTargets.values()].includes(target) &&
      [...this.#workingTargets.keys()].some((id) => id < 0 && !this.#failures.has(id));
  }

  /** Returns the failures, oldest first. */
  list(): LoggedFailure[] {
    return [...this.#failures.values()];
  }

  recordReady({ nodeId, target }: NodeConnection): void {
    this.#failures.delete(nodeId);
    this.#workingTargets.set(nodeId, target);
  }

  recordFailure({ nodeId, target }: NodeConnection, event: Disconnected, atMs: number): void {
    const { reason, phase, detail: connectionFailure } = event;
    // Many names have an IPv6 address to which this host has no route. That must not hide what has
    // happened at the name's other address.
    const earlier = this.#failures.get(nodeId);
    const dialled = earlier?.target === target && earlier.connectionFailure.dialled;
    const isOtherAddress = dialled && dialled.host !== connectionFailure.dialled?.host;
    const isHiding = reason === "UNREACHABLE" && isOtherAddress;
    const failure = isHiding ? earlier : { reason, phase, connectionFailure, nodeId, target };
    this.#failures.delete(nodeId);
    this.#failures.set(nodeId, { ...failure, atMs });
  }

  recordRefreshFailure(cause: Cause): void {
    const problem = `the last attempt to fetch metadata ${cause.problem}`;
    this.#refreshFailure = { ...cause, problem };
  }

  /** Forgets the failures of the nodes that new metadata does not list at the same address. */
  recordRefresh(findNode: (id: number) => Node | undefined): void {
    this.#refreshFailure = undefined;
    for (const [id, { connectionFailure: { advertised } }] of this.#failures) {
      const node = findNode(id);
      if (node?.host !== advertised.host || node.port !== advertised.port) {
        this.#failures.delete(id);
      }
    }
  }
}
