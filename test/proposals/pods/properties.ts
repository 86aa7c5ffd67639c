// Properties that every placement, audit and plan must have. Each check builds a random cluster
// from a seed, throws if a property is violated, and returns the outcomes that it encountered.

import {
  auditPlacement,
  createStripedPlacer,
  PlacementError,
  type PlacementRules,
  placePartitions,
  planReassignment,
  type PodBroker,
} from "../../../codec/proposals/pods/mod.ts";
import type { PodPartition } from "../../../codec/proposals/pods/cluster.ts";
import { Random } from "../../support/random.ts";
import { randomBrokers, randomRules, randomTopics } from "./random_clusters.ts";

function check(condition: boolean, seed: number, violation: string): void {
  if (!condition) throw new Error(`Seed ${seed}: ${violation}`);
}

/** Returns the brokers that may host a partition, or `undefined` if two live rules claim it. */
function listEligible(
  partition: number,
  brokers: readonly PodBroker[],
  rules: PlacementRules,
): PodBroker[] | undefined {
  const livePods: unknown[] = [...rules.keys()]
    .filter((pod) => brokers.some((broker) => broker.pod === pod && !broker.isFenced));
  const [home, second] = livePods.filter((pod) => rules.get(pod as string)!(partition));
  if (second !== undefined) return undefined;
  return brokers.filter(({ pod }) =>
    pod === null || (home ? pod === home : !livePods.includes(pod))
  );
}

/** A placement isolates pods, spans racks and has unfenced leaders, or fails for a valid reason. */
export function checkPlacement(seed: number): string[] {
  const random = new Random(seed);
  const brokers = randomBrokers(random);
  const rules = randomRules(random);
  const replicationFactor = random.chance(3) ? 0 : 1 + random.below(random.chance(20) ? 14 : 4);
  const start = random.chance(30) ? random.below(30) : 0;
  const count = random.below(40);
  const request = {
    brokers,
    rules,
    start,
    count,
    replicationFactor,
    carryState: random.chance(50),
  };

  const eligible = Array.from({ length: count }, (_, i) => listEligible(start + i, brokers, rules));
  const overlapAt = eligible.indexOf(undefined);
  const shortageAt = eligible.findIndex((set = []) =>
    replicationFactor < 1 || set.length < replicationFactor || set.every((it) => it.isFenced)
  );
  let assignments;
  try {
    ({ assignments } = placePartitions(request, createStripedPlacer(seed)));
  } catch (error) {
    if (!(error instanceof PlacementError)) throw error;
    const isOverlap = error.reason === "PLACEMENT_OVERLAP";
    const partition = start + (isOverlap ? overlapAt : shortageAt);
    check(isOverlap === overlapAt >= 0, seed, `unexpected ${error.reason}`);
    check(error.details.partition === partition, seed, "the error names the wrong partition");
    return [error.reason];
  }

  check(shortageAt < 0 && assignments.length === count, seed, "expected a PlacementError");
  for (const { partition, replicas } of assignments) {
    const set = eligible[partition - start]!;
    const chosen = set.filter(({ id }) => replicas.includes(id));
    const countRacks = (some: PodBroker[]) => new Set(some.map(({ rack }) => rack)).size;
    check(replicas.length === replicationFactor, seed, "wrong replication factor");
    check(chosen.length === replicationFactor, seed, "a replica is repeated or not eligible");
    check(!set.find(({ id }) => id === replicas[0])!.isFenced, seed, "the leader is fenced");
    const racks = Math.min(countRacks(set), replicationFactor);
    check(countRacks(chosen) === racks, seed, "the replicas span too few racks");
  }
  return ["placed"];
}

/** The audit reports exactly the overlapping partitions and the replicas on ineligible brokers. */
export function checkAudit(seed: number): string[] {
  const random = new Random(seed);
  const brokers = randomBrokers(random);
  const rules = randomRules(random);
  const topics = randomTopics(random, brokers);
  const { findings } = auditPlacement({ brokers, topics, rules });

  const expected = topics.flatMap(({ name, partitions }) =>
    partitions.flatMap(({ partition, replicas }) => {
      const eligible = listEligible(partition, brokers, rules);
      if (!eligible) return [[name, partition, []]];
      const misplaced = replicas
        .filter((id) => brokers.some((it) => it.id === id && !eligible.includes(it)));
      return misplaced.length > 0 ? [[name, partition, misplaced]] : [];
    })
  );
  const actual = findings.filter(({ code }) => ["LEAK", "SPILL", "OVERLAP"].includes(code))
    .map(({ topic, partition, brokers }) => [topic, partition, brokers]);
  check(JSON.stringify(actual) === JSON.stringify(expected), seed, "wrong findings");
  return findings.map(({ code }) => code);
}

/** No replica set is better than the planned one, as shown by trying all of them. */
export function checkPlan(seed: number): string[] {
  const random = new Random(seed);
  const brokers = randomBrokers(random).slice(0, 8)
    .map((it) => ({ ...it, isCordoned: random.chance(5) }));
  const disableRackAware = random.chance(30);
  const namedRacks = new Set(brokers.flatMap(({ rack }) => rack ?? []));
  const isUsable = (id: number) =>
    brokers.some((it) => it.id === id && !it.isFenced && !it.isCordoned);
  const countRacks = (ids: readonly number[]) =>
    new Set(ids.flatMap((id) => brokers.find((it) => it.id === id)?.rack ?? [])).size;
  const rules = randomRules(random);
  const topics = randomTopics(random, brokers);
  const plan = planReassignment({ brokers, topics, rules, seed, disableRackAware });

  for (const { name, partitions } of topics) {
    for (const before of partitions) {
      const matches = (it: { topic: string; partition: number }) =>
        it.topic === name && it.partition === before.partition;
      const eligible = listEligible(before.partition, brokers, rules);
      const mayStay = (id: number) => brokers.every((it) => it.id !== id || eligible!.includes(it));
      const usable = eligible?.filter(({ id }) => isUsable(id));
      const isAllowed = (ids: readonly number[]) =>
        before.replicas.every(mayStay) ||
        before.leader !== -1 && ids.every(isUsable) &&
          (disableRackAware || countRacks(ids) >= countRacks(before.replicas) &&
              countRacks(usable!.map(({ id }) => id)) >= Math.min(ids.length, namedRacks.size));
      const best = (usable ? listBestReplicaSets(before, brokers, usable, mayStay) : [])
        .filter(isAllowed).map(formatSet);
      check(plan.impossible.some(matches) === (best.length === 0), seed, "wrong `impossible` list");
      const after = plan.reassignment.partitions.find(matches)?.replicas;
      const rollback = plan.rollback.partitions.find(matches)?.replicas;
      check(rollback === (after && before.replicas), seed, "wrong rollback");
      if (best.length === 0) continue;

      const replicas = after ?? before.replicas;
      check(best.includes(formatSet(replicas)), seed, `${replicas} is not one of ${best}`);
      const leader = [before.replicas[0]!, before.leader!].find((id) => replicas.includes(id));
      check(leader === undefined || leader === replicas[0], seed, "wrong preferred leader");
    }
  }
  return [...plan.moves.map(() => "moved"), ...plan.impossible.map(({ reason }) => reason)];
}

/**
 * Ranks by fewest new replicas, then fewest new replicas without a pod, then most racks, then most
 * racks that the partition already used.
 */
function listBestReplicaSets(
  { replicas }: PodPartition,
  brokers: readonly PodBroker[],
  eligible: readonly PodBroker[],
  mayStay: (id: number) => boolean,
): number[][] {
  const findBroker = (id: number) => brokers.find((broker) => broker.id === id);
  const oldRacks = new Set(replicas.map((id) => findBroker(id)?.rack));
  const newIds = eligible.filter((it) => !replicas.includes(it.id)).map((it) => it.id);
  let best: number[][] = [];
  let minCost = Infinity;
  for (const ids of listSubsets([...replicas.filter(mayStay), ...newIds], replicas.length)) {
    const added = ids.filter((id) => !replicas.includes(id));
    const podless = added.filter((id) => findBroker(id)?.pod === null);
    const racks = [...new Set(ids.flatMap((id) => findBroker(id)?.rack ?? []))];
    const keptRacks = racks.filter((rack) => oldRacks.has(rack));
    const cost = added.length * 1e6 + podless.length * 1e4 - racks.length * 100 - keptRacks.length;
    if (cost < minCost) [best, minCost] = [[], cost];
    if (cost === minCost) best.push(ids);
  }
  return best;
}

function* listSubsets(ids: readonly number[], size: number): Generator<number[]> {
  if (size === 0) return yield [];
  for (const [i, id] of ids.entries()) {
    for (const rest of listSubsets(ids.slice(i + 1), size - 1)) yield [id, ...rest];
  }
}

function formatSet(ids: readonly number[]): string {
  return [...ids].sort((a, b) => a - b).join("+");
}

/** Runs a check for `count` consecutive seeds and returns the distinct outcomes, sorted. */
export function runSeeds(run: (seed: number) => string[], first: number, count: number): string[] {
  const outcomes = Array.from({ length: count }, (_, i) => run(first + i));
  return [...new Set(outcomes.flat())].sort();
}
