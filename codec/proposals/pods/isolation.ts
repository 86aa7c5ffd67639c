// Decides which brokers may host which partitions, following the pull request for KIP-1095.
//
// A pod's rule claims partitions for that pod. It is in effect only while the pod is live, which
// means that the pod has an unfenced broker. A claimed partition must stay inside its pod, and an
// unclaimed one outside every pod whose rule is in effect. Brokers without a pod may host any
// partition.
//
// Unlike the pull request, no rule claims a partition of Kafka's internal topics. A hash assigns
// groups, transactions and tiered partitions to those, so regular clients would depend on a canary.

import { isInternalTopic } from "../../protocol/internal_topics.ts";
import type { Check } from "../../protocol/options/validate.ts";
import { filterActive, listPods, type PodBroker } from "./cluster.ts";

/**
 * Maps a pod name to a predicate that returns whether a partition index belongs in that pod.
 *
 * @experimental
 */
export type PlacementRules = ReadonlyMap<string, (partition: number) => boolean>;

export const aRuleMap: Check = {
  expected: "a Map from pod name to predicate, such as the result of canaryRules()",
  test: (value) => typeof (value as PlacementRules | null)?.get === "function",
};

/** Kafka does not mark tiered storage's topic as internal, so a consumer's pattern matches it. */
export function mayHaveCanaries(topic: string): boolean {
  return !isInternalTopic(topic) && topic !== "__remote_log_metadata";
}

/** Placement rules applied to a particular set of brokers. */
export class Isolation {
  /** The pods that have a rule. */
  readonly pods: readonly string[];
  /** The pods whose rule is in effect. */
  readonly livePods: readonly string[];
  readonly #brokers: readonly PodBroker[];
  readonly #rules: PlacementRules;
  readonly #livePods: ReadonlySet<string>;

  constructor(brokers: readonly PodBroker[], rules: PlacementRules) {
    const activePods = new Set(listPods(filterActive(brokers)));
    this.pods = [...rules.keys()];
    this.livePods = this.pods.filter((pod) => activePods.has(pod));
    this.#brokers = brokers;
    this.#rules = rules;
    this.#livePods = new Set(this.livePods);
  }

  /** Returns the pods whose rules claim a partition, including pods that are not live. */
  listClaims(partition: number): string[] {
    return this.pods.filter((pod) => this.#rules.get(pod)!(partition));
  }

  /**
   * Returns the pod in which a partition belongs, or `null` if it is unclaimed. If the rules of
   * several live pods claim it, `overlap` lists those pods.
   */
  findHome(
    partition: number,
    topic = "",
  ): { readonly home: string | null; readonly overlap?: string[] } {
    if (!mayHaveCanaries(topic)) return { home: null };
    const claims = this.listClaims(partition).filter((pod) => this.#livePods.has(pod));
    const home = claims[0] ?? null;
    return claims.length > 1 ? { home, overlap: claims } : { home };
  }

  /** Returns whether a broker in `pod` may host a partition that belongs in `home`. */
  mayHost(pod: PodBroker["pod"], home: string | null): boolean {
    if (pod === undefined || pod === null) return true;
    return home === null ? !this.#livePods.has(pod) : pod === home;
  }

  /** Returns the brokers, including fenced ones, that may host a partition that belongs in `home`. */
  listHosts(home: string | null): PodBroker[] {
    return this.#brokers.filter(({ pod }) => this.mayHost(pod, home));
  }

  /** Returns the pods of those brokers. */
  listHostPods(home: string | null): string[] {
    return [...new Set(listPods(this.listHosts(home)))];
  }

  /** Returns the pod that a partition must be in or, if it is unclaimed, those it must avoid. */
  listConstraints(home: string | null): readonly string[] {
    return home === null ? this.livePods : [home];
  }
}
