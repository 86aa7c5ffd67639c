// Decides which brokers may host which partitions, following the pull request for KIP-1095.
//
// A pod's rule claims partitions for that pod. It is in effect only while the pod is live, which by
// default means that the pod has an unfenced broker. A claimed partition must stay inside its pod,
// and an unclaimed one outside every pod whose rule is in effect. Brokers without a pod may host
// any partition.

import { groupBy } from "../../protocol/group_by.ts";
import {
  aBoolean,
  anObject,
  type Check,
  type Checks,
  oneOf,
} from "../../protocol/options/validate.ts";
import { filterActive, type PodBroker } from "./cluster.ts";

/** Maps a pod name to a predicate that returns whether a partition index belongs in that pod. */
export type PlacementRules = ReadonlyMap<string, (partition: number) => boolean>;

/** Choices for the cases that KIP-1095 and its pull request leave open. */
export interface PlacementPolicy {
  /** Whether a pod with only fenced brokers is live, so its rule applies. Defaults to `false`. */
  readonly countFencedBrokers?: boolean;
  /** Whether an unfenced broker without a pod makes every pod live. Defaults to `false`. */
  readonly countPodlessBrokers?: boolean;
  /** Which rules must not claim the same partition. Defaults to `live-rules`. */
  readonly overlapCheck?: "live-rules" | "all-rules";
  /** What placement does if no broker may host a partition. Defaults to `error`. */
  readonly noEligibleBrokers?: "error" | "use-all";
  /** What adjacent partitions must share to be placed as one range. Defaults to `brokers`. */
  readonly mergeRangesBy?: "brokers" | "rule";
  /** Whether the empty string names a pod or means no pod. Defaults to `pod`. */
  readonly emptyPodName?: "pod" | "none";
  /** `normalized` ignores case and surrounding whitespace in pod names. Defaults to `exact`. */
  readonly nameMatching?: "exact" | "normalized";
}

/** Accepts {@linkcode PlacementRules}. */
export const aRuleMap: Check = {
  expected: "a Map from pod name to predicate, such as the result of canaryRules()",
  test: (value) => typeof (value as PlacementRules | null)?.get === "function",
};

/** Accepts a {@linkcode PlacementPolicy}. */
export function aPolicy(): Check {
  const checks: Checks<PlacementPolicy> = {
    countFencedBrokers: aBoolean,
    countPodlessBrokers: aBoolean,
    overlapCheck: oneOf("live-rules", "all-rules"),
    noEligibleBrokers: oneOf("error", "use-all"),
    mergeRangesBy: oneOf("brokers", "rule"),
    emptyPodName: oneOf("pod", "none"),
    nameMatching: oneOf("exact", "normalized"),
  };
  return anObject(checks);
}

type Pod = PodBroker["pod"];

/** Placement rules applied to a particular set of brokers. */
export class Isolation {
  readonly policy: Required<PlacementPolicy>;
  /** The pods that have a rule. */
  readonly pods: readonly string[];
  /** The pods whose rule is in effect. */
  readonly livePods: readonly string[];
  readonly #rules: PlacementRules;
  readonly #activeKeys: ReadonlySet<string | null>;
  readonly #liveKeys: ReadonlySet<string | null>;

  constructor(brokers: readonly PodBroker[], rules: PlacementRules, policy: PlacementPolicy = {}) {
    this.policy = {
      countFencedBrokers: policy.countFencedBrokers ?? false,
      countPodlessBrokers: policy.countPodlessBrokers ?? false,
      overlapCheck: policy.overlapCheck ?? "live-rules",
      noEligibleBrokers: policy.noEligibleBrokers ?? "error",
      mergeRangesBy: policy.mergeRangesBy ?? "brokers",
      emptyPodName: policy.emptyPodName ?? "pod",
      nameMatching: policy.nameMatching ?? "exact",
    };
    this.#rules = rules;
    this.#activeKeys = new Set(filterActive(brokers).map(({ pod }) => this.toKey(pod)));
    const countedKeys = policy.countFencedBrokers
      ? new Set(brokers.map(({ pod }) => this.toKey(pod)))
      : this.#activeKeys;
    const areAllLive = policy.countPodlessBrokers && this.hasActiveBroker(null);
    this.pods = [...rules.keys()];
    this.livePods = this.pods.filter((pod) => areAllLive || countedKeys.has(this.toKey(pod)));
    this.#liveKeys = new Set(this.livePods.map((pod) => this.toKey(pod)));
  }

  /** Returns the value by which pod names are compared, or `null` for no pod. */
  toKey(pod: Pod): string | null {
    if (pod === undefined || pod === null) return null;
    if (pod === "" && this.policy.emptyPodName === "none") return null;
    return this.policy.nameMatching === "normalized" ? normalizeName(pod) : pod;
  }

  hasActiveBroker(pod: Pod): boolean {
    return this.#activeKeys.has(this.toKey(pod));
  }

  /** Returns the pods whose rules claim a partition, including pods that are not live. */
  listClaims(partition: number): string[] {
    return this.pods.filter((pod) => this.#rules.get(pod)!(partition));
  }

  /**
   * Returns the pod in which a partition belongs, or `null` if it is unclaimed. If several rules
   * conflict over the partition, `overlap` lists their pods.
   */
  findHome(partition: number): { readonly home: string | null; readonly overlap?: string[] } {
    const claims = this.listClaims(partition);
    const liveClaims = claims.filter((pod) => this.#liveKeys.has(this.toKey(pod)));
    const competing = this.policy.overlapCheck === "all-rules" ? claims : liveClaims;
    const home = liveClaims[0] ?? null;
    return competing.length > 1 ? { home, overlap: competing } : { home };
  }

  /** Returns whether a broker in `pod` may host a partition that belongs in `home`. */
  mayHost(pod: Pod, home: string | null): boolean {
    const key = this.toKey(pod);
    if (key === null) return true;
    return home === null ? !this.#liveKeys.has(key) : key === this.toKey(home);
  }

  /** Returns the pod that a partition must be in or, if it is unclaimed, those it must avoid. */
  listConstraints(home: string | null): readonly string[] {
    return home === null ? this.livePods : [home];
  }
}

/** Returns the groups of distinct pod names that differ only in case or surrounding whitespace. */
export function findSimilarNames(pods: readonly string[]): string[][] {
  return [...groupBy([...new Set(pods)], normalizeName).values()].filter(({ length }) =>
    length > 1
  );
}

function normalizeName(pod: string): string {
  return pod.trim().toLowerCase();
}
