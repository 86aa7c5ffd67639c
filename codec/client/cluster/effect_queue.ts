import type { Unnumbered } from "../machine/engine.ts";
import type { ClusterEffect, ClusterEvent } from "./effects.ts";

/** A connection that has effects for the application. */
interface EffectSource {
  poll(): Unnumbered<ClusterEffect> | undefined;
}

/**
 * Merges the cluster's own events with the effects of its connections, in order.
 *
 * A connection's effect stays in that connection until it is polled; this queue holds only a
 * placeholder. A connection that fails can therefore still withdraw a `write` that the application
 * has not seen, which keeps `sent: "no"` exact.
 */
export class EffectQueue {
  #entries: (Unnumbered<ClusterEvent> | EffectSource)[] = [];
  #head = 0;
  #nextSeq = 0;

  emit(event: Unnumbered<ClusterEvent>): void {
    this.#entries.push(event);
  }

  /** Reserves the next position for one effect of `source`. */
  forward(source: EffectSource): void {
    this.#entries.push(source);
  }

  poll(): ClusterEffect | undefined {
    while (this.#head < this.#entries.length) {
      const entry = this.#entries[this.#head++]!;
      if (this.#head === this.#entries.length) {
        this.#entries = [];
        this.#head = 0;
      }
      const effect = "poll" in entry ? entry.poll() : entry;
      if (!effect) continue;
      (effect as { seq?: number }).seq = this.#nextSeq++;
      return effect as ClusterEffect;
    }
    return undefined;
  }
}
