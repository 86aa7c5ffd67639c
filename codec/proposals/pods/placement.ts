import { aBoolean, anInteger, required, validateOptions } from "../../protocol/options/validate.ts";
import { escapeControls } from "../../protocol/wire/escape.ts";
import {
  anArray,
  indexBrokers,
  listIds,
  MAX_INT32,
  MAX_PARTITIONS,
  type PodBroker,
} from "./cluster.ts";
import { aRuleMap, Isolation, type PlacementRules } from "./isolation.ts";

/**
 * The partitions to place, and the brokers to place them on.
 *
 * @experimental
 */
export interface PlacementRequest {
  /** All registered brokers, including fenced ones. */
  readonly brokers: readonly PodBroker[];
  /** The number of partitions, at most 1,000,000. */
  readonly count: number;
  /** The index of the first partition. Defaults to 0. Set it when adding partitions to a topic. */
  readonly start?: number | undefined;
  /** The number of replicas of each partition. */
  readonly replicationFactor: number;
  /** The placement rules, usually from {@linkcode canaryRules}. Defaults to no rules. */
  readonly rules?: PlacementRules | undefined;
  /**
   * Continues each range where the previous range on the same brokers ended, which keeps the load
   * even. Defaults to `false`: as in the pull request, each range starts at a random offset.
   */
  readonly carryState?: boolean | undefined;
}

/**
 * The result of {@linkcode placePartitions}.
 *
 * @experimental
 */
export interface Placement {
  /** The broker IDs for each partition, starting with the preferred leader. */
  readonly assignments: readonly {
    readonly partition: number;
    readonly replicas: readonly number[];
  }[];
  /**
   * The ranges of adjacent partitions that were placed together, with their pod (`null` if no rule
   * claims them) and the IDs of the eligible brokers.
   */
  readonly ranges: readonly {
    readonly start: number;
    readonly count: number;
    readonly pod: string | null;
    readonly brokers: readonly number[];
  }[];
}

/**
 * Chooses replicas from a set of eligible brokers, like Kafka's `ReplicaPlacer`.
 *
 * It is called once per set, with the first partition (`start`) and the eligible `brokers`,
 * including fenced ones. `pods` and `location` (such as `in pod "canary"`) are for error messages,
 * and are empty if no rule is in effect. It throws a {@linkcode PlacementError} if the brokers
 * cannot satisfy the replication factor.
 *
 * It returns a function that returns the replicas of the next partition, leader first. `restart`
 * is `true` at the start of each later range, unless `carryState` is set.
 *
 * @experimental
 */
export type ReplicaPlacer = (request: {
  readonly start: number;
  readonly replicationFactor: number;
  readonly brokers: readonly PodBroker[];
  readonly pods: readonly string[];
  readonly location: string;
}) => (restart?: boolean) => readonly number[];

/**
 * Thrown when a partition cannot be placed.
 *
 * @experimental
 */
export class PlacementError extends RangeError {
  /** Always `"PlacementError"`. */
  override readonly name = "PlacementError";
  /**
   * `PLACEMENT_OVERLAP` if several rules claim the partition. `INVALID_REPLICATION_FACTOR` if the
   * factor is below 1 or above the number of eligible brokers, or all of them are fenced.
   */
  readonly reason: "PLACEMENT_OVERLAP" | "INVALID_REPLICATION_FACTOR";
  /**
   * The first partition that failed and the pods whose rules apply to it. For
   * `INVALID_REPLICATION_FACTOR`, also the factor and the number of eligible brokers.
   */
  readonly details: {
    readonly partition: number;
    readonly pods: readonly string[];
    readonly replicationFactor?: number;
    readonly brokers?: number;
  };

  /** Creates the error. A custom {@linkcode ReplicaPlacer} can throw it. */
  constructor(
    reason: PlacementError["reason"],
    details: PlacementError["details"],
    message: string,
  ) {
    super(escapeControls(message));
    this.reason = reason;
    this.details = details;
  }
}

/** Bounds the running time. It allows, for example, 10,000 partitions on 2,000 brokers. */
const MAX_COMPARISONS = 20_000_000;

/**
 * Places new partitions so that a pod with a rule hosts the partitions that its rule claims, and no
 * others (KIP-1095). Brokers without a pod may host any partition.
 *
 * @param placer Chooses among the eligible brokers, usually {@linkcode createStripedPlacer}.
 * @throws {PlacementError} If several rules claim a partition, or too few brokers are eligible.
 * @throws {OptionsError} If an option is invalid or a broker is listed twice.
 * @throws {RangeError} If `count` times the number of brokers and rules exceeds 20,000,000.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { canaryRules, createStripedPlacer, placePartitions } from "kafka-wire/pods";
 *
 * const { assignments } = placePartitions({
 *   brokers: [{ id: 1, pod: "main" }, { id: 2, pod: "canary-broker" }],
 *   rules: canaryRules({ interval: 3 }),
 *   count: 6,
 *   replicationFactor: 1,
 * }, createStripedPlacer(1));
 * assert.deepEqual(assignments.map(({ replicas }) => replicas[0]), [1, 1, 2, 1, 1, 2]);
 * ```
 *
 * @experimental
 */
export function placePartitions(request: PlacementRequest, placer: ReplicaPlacer): Placement {
  validateRequest(request);
  const { rules = new Map(), replicationFactor, carryState } = request;
  const isolation = new Isolation(request.brokers, rules);
  const ranges = splitIntoRanges(request, isolation);

  const generators = new Map<string | null, ReturnType<ReplicaPlacer>>();
  const assignments = ranges.flatMap(({ start, count, pod }) => {
    let nextReplicas = generators.get(pod);
    const restart = nextReplicas !== undefined && !carryState;
    if (nextReplicas === undefined) {
      const brokers = isolation.listHosts(pod);
      const pods = isolation.listConstraints(pod);
      const preposition = pod === null ? "outside" : "in";
      const location = pods.length === 0 ? "" : `${preposition} pod ${formatPods(pods)}`;
      nextReplicas = placer({ start, replicationFactor, brokers, pods, location });
      generators.set(pod, nextReplicas);
    }
    return Array.from({ length: count }, (_, i) => ({
      partition: start + i,
      replicas: nextReplicas(restart && i === 0),
    }));
  });
  return { assignments, ranges };
}

function validateRequest(request: PlacementRequest): void {
  validateOptions(request, {
    brokers: anArray,
    count: required(anInteger(0, MAX_PARTITIONS)),
    start: anInteger(0),
    replicationFactor: required(anInteger(-MAX_INT32)), // The placer rejects a factor below 1.
    rules: aRuleMap,
    carryState: aBoolean,
  });
  const { brokers, count, start = 0, rules } = request;
  validateOptions({ start }, { start: anInteger(0, MAX_INT32 - count) });
  if (count * (brokers.length + (rules?.size ?? 0)) > MAX_COMPARISONS) {
    throw new RangeError(
      `Cannot place ${count} partitions on ${brokers.length} brokers: that needs more than ` +
        `${MAX_COMPARISONS} comparisons. Place fewer partitions per call.`,
    );
  }
  indexBrokers(brokers); // Validates the IDs.
}

/** Splits the partitions into ranges of adjacent partitions that belong in the same pod. */
function splitIntoRanges(
  { start = 0, count }: PlacementRequest,
  isolation: Isolation,
): Placement["ranges"] {
  const idsByHome = new Map<string | null, readonly number[]>();
  const ranges: (Placement["ranges"][number] & { count: number })[] = [];
  for (let partition = start; partition < start + count; partition++) {
    const { home, overlap } = isolation.findHome(partition);
    if (overlap) {
      throw new PlacementError(
        "PLACEMENT_OVERLAP",
        { partition, pods: overlap },
        `Cannot place partition ${partition}: the rules of pods ${formatPods(overlap)} overlap`,
      );
    }
    const brokers = idsByHome.get(home) ?? listIds(isolation.listHosts(home));
    idsByHome.set(home, brokers);
    const last = ranges.at(-1);
    if (last?.pod === home) last.count++;
    else ranges.push({ start: partition, count: 1, pod: home, brokers });
  }
  return ranges;
}

function formatPods(pods: readonly string[]): string {
  return pods.map((pod) => JSON.stringify(pod)).join(" and ");
}
