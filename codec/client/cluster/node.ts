import type { ClusterNode } from "./view.ts";

/**
 * The client forgets a node's pod (a named group of brokers, KIP-1095) after this many responses in
 * a row have listed pods for other nodes, but none for this node.
 */
const MAX_POD_OMISSIONS = 2;

/** A broker, a controller or a bootstrap address. */
export class Node {
  /** Bootstrap addresses have the IDs -1, -2 and so on, as in the Java client. */
  readonly id: number;
  host: string;
  port: number;
  rack: string | null = null;
  pod: string | null = null;
  podConfidence: "seen" | "stale" | "none" = "none";
  /** When a response last listed the pod. */
  podSeenMs = 0;
  #podOmissions = 0;

  constructor(id: number, host: string, port: number) {
    this.id = id;
    this.host = host;
    this.port = port;
  }

  /**
   * Updates the node's pod (a named group of brokers) from a metadata response. Returns whether
   * `pod` or `podConfidence` has changed.
   *
   * Brokers without KIP-1095 omit all pods, so during a rolling upgrade a missing pod does not mean
   * that the node has none. The pod is kept, marked as stale.
   *
   * @param responseHasPods Whether the response lists a pod for any node.
   */
  updatePod(pod: string | null, responseHasPods: boolean, nowMs: number): boolean {
    const { pod: oldPod, podConfidence: oldConfidence } = this;
    this.#podOmissions = pod === null && responseHasPods ? this.#podOmissions + 1 : 0;
    if (pod !== null) {
      this.pod = pod;
      this.podConfidence = "seen";
      this.podSeenMs = nowMs;
    } else if (this.#podOmissions >= MAX_POD_OMISSIONS) this.clearPod();
    else if (this.pod !== null) this.podConfidence = "stale";
    return this.pod !== oldPod || this.podConfidence !== oldConfidence;
  }

  clearPod(): void {
    this.pod = null;
    this.podConfidence = "none";
  }

  toClusterNode(): ClusterNode {
    return { nodeId: this.id, host: this.host, port: this.port, rack: this.rack, pod: this.pod };
  }
}
