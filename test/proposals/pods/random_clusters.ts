// Generates random brokers, placement rules and topics.

import type { PlacementRules, PodBroker, PodTopic } from "../../../codec/proposals/pods/mod.ts";
import type { PodPartition } from "../../../codec/proposals/pods/cluster.ts";
import type { Random } from "../../support/random.ts";

const PODS = ["main", "canary-broker", "other", "Main", "canary-broker ", ""];

/** Returns 1 to 14 brokers in up to five racks. Some are fenced or have no pod. */
export function randomBrokers(random: Random): PodBroker[] {
  const ids = new Set<number>();
  const count = 1 + random.below(14);
  while (ids.size < count) ids.add(random.below(40));
  const racks = random.below(6);
  const fencedPercent = random.one([0, 10, 40]);
  const podlessPercent = random.one([0, 0, 30, 100]);
  const pods = PODS.slice(0, random.one([2, 2, 2, 3, 6]));
  return [...ids].map((id) => ({
    id,
    rack: racks === 0 || random.chance(10) ? null : `r${random.below(racks)}`,
    pod: random.chance(podlessPercent) ? null : random.one(pods),
    isFenced: random.chance(fencedPercent),
  }));
}

/** Usually returns one canary rule, sometimes none, and sometimes several that may overlap. */
export function randomRules(random: Random): PlacementRules {
  const every = (n: number) => (partition: number) => partition % n === n - 1;
  const rules = new Map([["canary-broker", every(1 + random.below(7))]]);
  if (random.chance(10)) return new Map();
  if (random.chance(10)) rules.set("other", every(2 + random.below(5)));
  if (random.chance(3)) rules.set("main", (partition) => partition >= 20);
  return rules;
}

/** Returns topics with arbitrarily placed replicas, occasionally on an unlisted broker. */
export function randomTopics(random: Random, brokers: readonly PodBroker[]): PodTopic[] {
  const replicationFactor = 1 + random.below(4);
  const createPartition = (_: unknown, partition: number): PodPartition => {
    const unused = [...brokers.map(({ id }) => id), ...random.chance(5) ? [90] : []];
    const replicas: number[] = [];
    while (replicas.length < replicationFactor && unused.length > 0) {
      replicas.push(...unused.splice(random.below(unused.length), 1));
    }
    const isr = replicas.filter(() => random.chance(80));
    const leader = isr.length === 0 ? -1 : random.chance(60) ? isr[0]! : random.one(isr);
    return { partition, replicas, leader, isr };
  };
  return ["t", "u", "v"].slice(0, random.below(4))
    .map((name) => ({
      name,
      partitions: Array.from({ length: random.below(12) }, createPartition),
    }));
}
