import { Random } from "../../client/machine/random.ts";
import {
  aBoolean,
  anInteger,
  anyValue,
  required,
  validateOptions,
} from "../../protocol/options/validate.ts";
import {
  anArray,
  countRacks,
  filterActive,
  getLeader,
  indexBrokers,
  type PodBroker,
  type PodCluster,
  type PodPartition,
} from "./cluster.ts";
import { addCount, shuffle } from "./collections.ts";
import { countLoad } from "./describe.ts";
import { aRuleMap, Isolation, type PlacementRules } from "./isolation.ts";

/**
 * The JSON format that `kafka-reassign-partitions` reads and prints.
 *
 * @experimental
 */
export interface Reassignment {
  /** The format version. */
  readonly version: 1;
  /** The replicas of each partition. `log_dirs` is present if the input had `logDirs`. */
  readonly partitions: readonly {
    readonly topic: string;
    readonly partition: number;
    readonly replicas: readonly number[];
    readonly log_dirs?: readonly string[];
  }[];
}

/**
 * The result of {@linkcode planReassignment}.
 *
 * @experimental
 */
export interface ReassignmentPlan {
  /** The input for `kafka-reassign-partitions`. It lists only the partitions that move. */
  readonly reassignment: Reassignment;
  /** The current replicas of the same partitions, to undo the reassignment. */
  readonly rollback: Reassignment;
  /** The broker IDs that each partition loses and gains, in the order of `reassignment`. */
  readonly moves: readonly {
    readonly topic: string;
    readonly partition: number;
    readonly removed: readonly number[];
    readonly added: readonly number[];
  }[];
  /**
   * The partitions that the plan leaves where they are, with the `pods` that they belong in:
   *
   * - `PLACEMENT_OVERLAP`: the rules of several pods claim it.
   * - `TOO_FEW_BROKERS`: too few brokers there are neither fenced nor cordoned.
   * - `TOO_FEW_RACKS`: it would span fewer racks there than it does now, or than it could in the
   *   whole cluster.
   * - `BROKER_UNAVAILABLE`: a replica would stay on a broker that is fenced, cordoned or unlisted,
   *   which Kafka rejects. Or it has no leader to copy from.
   */
  readonly impossible: readonly {
    readonly topic: string;
    readonly partition: number;
    readonly reason:
      | "PLACEMENT_OVERLAP"
      | "TOO_FEW_BROKERS"
      | "TOO_FEW_RACKS"
      | "BROKER_UNAVAILABLE";
    readonly pods: readonly string[];
    /** Text that names the unavailable broker, or compares the numbers of brokers or racks. */
    readonly detail?: string;
  }[];
}

/**
 * Plans the fewest replica moves that fix every `LEAK` and `SPILL` of {@linkcode auditPlacement}.
 *
 * Each partition keeps its number of replicas, and loses no rack. **Plan only while no reassignment
 * is running,** because Metadata then lists the old and the new replicas together.
 *
 * Only misplaced replicas move. The plan prefers, in this order, brokers that have a pod, racks that
 * the partition does not use yet, the racks that it is leaving, and brokers with fewer replicas of
 * the given topics.
 *
 * The order of replicas is kept. If the preferred leader moves, a remaining replica takes its
 * position: the current leader if possible, otherwise one that is in sync.
 *
 * @param options The cluster and its `rules`. `seed` (default 0) breaks ties between brokers.
 *   `disableRackAware` allows a partition to end up in fewer racks.
 * @throws {OptionsError} If an option is invalid or a broker is listed twice.
 * @throws {RangeError} If moving replicas times eligible brokers exceeds 200,000,000.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { canaryRules, planReassignment } from "kafka-wire/pods";
 *
 * const { reassignment } = planReassignment({
 *   brokers: [{ id: 1, pod: "main" }, { id: 2, pod: "canary-broker" }],
 *   topics: [{ name: "orders", partitions: [{ partition: 1, replicas: [1] }] }],
 *   rules: canaryRules({ interval: 2 }),
 * });
 * assert.deepEqual(reassignment.partitions, [{ topic: "orders", partition: 1, replicas: [2] }]);
 * ```
 *
 * @experimental
 */
export function planReassignment(
  options: PodCluster & {
    readonly rules: PlacementRules;
    readonly seed?: number | undefined;
    readonly disableRackAware?: boolean | undefined;
  },
): ReassignmentPlan {
  validateOptions(options, {
    clusterId: anyValue,
    brokers: anArray,
    topics: anArray,
    rules: required(aRuleMap),
    seed: anInteger(Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER),
    disableRackAware: aBoolean,
  });
  const { brokers, topics, rules, seed = 0, disableRackAware = false } = options;
  const brokersById = indexBrokers(brokers);
  const isolation = new Isolation(brokers, rules);
  const selector = new ReplacementSelector(options, isolation, new Random(seed), !disableRackAware);
  const before: Reassignment["partitions"][number][] = [];
  const after: typeof before = [];
  const moves: ReassignmentPlan["moves"][number][] = [];
  const impossible: ReassignmentPlan["impossible"][number][] = [];

  for (const { name: topic, partitions } of topics) {
    for (const current of partitions) {
      const { partition, replicas } = current;
      const { home, overlap } = isolation.findHome(partition, topic);
      if (overlap) {
        impossible.push({ topic, partition, reason: "PLACEMENT_OVERLAP", pods: overlap });
        continue;
      }
      // An unlisted broker has no known pod, so its replica stays.
      const mayStay = (id: number) => isolation.mayHost(brokersById.get(id)?.pod, home);
      const removed = [...new Set(replicas.filter((id) => !mayStay(id)))];
      if (removed.length === 0) continue;
      const offline = getLeader(current) < 0 && `it is offline (replicas: ${replicas.join(", ")})`;
      const added = offline
        ? { reason: "BROKER_UNAVAILABLE", detail: offline } as const
        : selector.replace(removed, replicas.filter(mayStay), home);
      if ("reason" in added) {
        impossible.push({ topic, partition, ...added, pods: isolation.listHostPods(home) });
        continue;
      }
      moves.push({ topic, partition, removed, added });
      before.push(toEntry(topic, current, replicas));
      after.push(toEntry(topic, current, orderReplicas(current, removed, added)));
    }
  }
  return {
    reassignment: { version: 1, partitions: after },
    rollback: { version: 1, partitions: before },
    moves,
    impossible,
  };
}

/** Replicas that stay keep their log directory. New ones may use any. */
function toEntry(
  topic: string,
  current: PodPartition,
  replicas: readonly number[],
): Reassignment["partitions"][number] {
  const { partition, logDirs } = current;
  if (!logDirs) return { topic, partition, replicas };
  const dirsById = new Map(current.replicas.map((id, i) => [id, logDirs[i]]));
  return { topic, partition, replicas, log_dirs: replicas.map((id) => dirsById.get(id) ?? "any") };
}

/** Substitutes the new brokers, and prefers a leader that already has the data. */
function orderReplicas(
  current: PodPartition,
  removed: readonly number[],
  added: readonly number[],
): number[] {
  const { replicas, isr = replicas } = current;
  const replacements = new Map(removed.map((id, i) => [id, added[i]!]));
  const result = replicas.map((id) => replacements.get(id) ?? id);
  if (result[0] === replicas[0]) return result;
  const kept = new Set(replicas.filter((id) => !replacements.has(id)));
  const leader = [getLeader(current), ...isr, ...kept].find((id) => kept.has(id));
  return leader === undefined ? result : [leader, ...result.filter((id) => id !== leader)];
}

/** Bounds the running time for hostile input. */
const MAX_COMPARISONS = 200_000_000;

/** The brokers that can take a replica of a pod's partitions, and how many racks they span. */
type Candidates = { readonly candidates: readonly PodBroker[]; readonly rackCount: number };

/** Chooses the brokers that replicas move to, and tracks the resulting load. */
class ReplacementSelector {
  readonly #isolation: Isolation;
  /** Shuffled, so that ties are broken at random. */
  readonly #usableBrokers: PodBroker[];
  readonly #usableIds: ReadonlySet<number>;
  readonly #keepsRacks: boolean;
  readonly #rackCount: number;
  readonly #brokersById: ReadonlyMap<number, PodBroker>;
  readonly #replicaCounts: Map<number, number>;
  readonly #candidatesByHome = new Map<string | null, Candidates>();
  #comparisons = 0;

  constructor(
    { brokers, topics }: PodCluster,
    isolation: Isolation,
    random: Random,
    keepsRacks: boolean,
  ) {
    this.#isolation = isolation;
    this.#keepsRacks = keepsRacks;
    this.#rackCount = countRacks(brokers);
    this.#usableBrokers = filterActive(brokers).filter(({ isCordoned }) => !isCordoned);
    this.#usableIds = new Set(this.#usableBrokers.map(({ id }) => id));
    shuffle(this.#usableBrokers, random);
    this.#brokersById = indexBrokers(brokers);
    this.#replicaCounts = countLoad(topics).replicas;
  }

  /** Returns one new broker ID for each removed one, or why the partition has to stay. */
  replace(
    removed: readonly number[],
    kept: readonly number[],
    home: string | null,
  ): number[] | Pick<ReassignmentPlan["impossible"][number], "reason" | "detail"> {
    const getBroker = (id: number) => this.#brokersById.get(id);
    const unusable = kept.filter((id) => !this.#usableIds.has(id))
      .map((id) => `broker ${id}, which is ${getBroker(id)?.isCordoned ? "cordoned" : "down"}`);
    const stranded = `it would keep a replica on ${unusable.join(", and on ")}`;
    if (unusable.length > 0) return { reason: "BROKER_UNAVAILABLE", detail: stranded };
    const { candidates, rackCount } = this.#findCandidates(home);
    this.#comparisons += candidates.length * removed.length;
    if (this.#comparisons > MAX_COMPARISONS) {
      throw new RangeError(
        `Cannot plan the reassignment: it needs more than ${MAX_COMPARISONS} comparisons of ` +
          "replicas and brokers. Plan fewer topics at a time.",
      );
    }

    const before = [...kept, ...removed].map(getBroker);
    const shortage = `needs ${before.length}, has ${candidates.length}`;
    const getRack = (id: number) => getBroker(id)?.rack;
    const usedIds = new Set(kept);
    const usedRacks = new Set(kept.map(getRack));
    const vacatedRacks = new Set(removed.map(getRack));
    const added: number[] = [];
    for (const removedRack of removed.map(getRack)) {
      const id = this.#findBest(candidates, usedIds, ({ rack = null, pod = null }) => {
        const podPenalty = pod === null ? 4 : 0;
        if (rack === null || usedRacks.has(rack)) return podPenalty + 3;
        if (rack === removedRack) return podPenalty;
        return podPenalty + (vacatedRacks.has(rack) ? 1 : 2);
      });
      if (id === undefined) return { reason: "TOO_FEW_BROKERS", detail: shortage };
      usedIds.add(id);
      usedRacks.add(getRack(id));
      added.push(id);
    }
    // Kafka spreads the replicas over as many racks as the cluster has. In a pod with fewer,
    // a partition could never get that back, even if it does not have it now.
    const [racks, needed] = rackCount < Math.min(before.length, this.#rackCount)
      ? [rackCount, Math.min(before.length, this.#rackCount)]
      : [countRacks([...usedIds].map(getBroker)), countRacks(before)];
    const detail = `needs ${needed}, has ${racks}`;
    if (this.#keepsRacks && racks < needed) return { reason: "TOO_FEW_RACKS", detail };
    for (const id of removed) addCount(this.#replicaCounts, id, -1);
    for (const id of added) addCount(this.#replicaCounts, id, 1);
    return added;
  }

  #findCandidates(home: string | null): Candidates {
    let found = this.#candidatesByHome.get(home);
    if (!found) {
      const candidates = this.#usableBrokers.filter(({ pod }) =>
        this.#isolation.mayHost(pod, home)
      );
      found = { candidates, rackCount: countRacks(candidates) };
      this.#candidatesByHome.set(home, found);
    }
    return found;
  }

  /** Returns the unused broker with the lowest penalty and, among those, the fewest replicas. */
  #findBest(
    candidates: readonly PodBroker[],
    usedIds: ReadonlySet<number>,
    getPenalty: (broker: PodBroker) => number,
  ): number | undefined {
    let best: { id: number; penalty: number; load: number } | undefined;
    for (const broker of candidates) {
      if (usedIds.has(broker.id)) continue;
      const penalty = getPenalty(broker);
      const load = this.#replicaCounts.get(broker.id) ?? 0;
      if (!best || penalty < best.penalty || penalty === best.penalty && load < best.load) {
        best = { id: broker.id, penalty, load };
      }
    }
    return best?.id;
  }
}
