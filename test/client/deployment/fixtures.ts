// These tests advance the clock themselves, as those of an application would.

import type { FakeClusterOptions } from "kafka-wire/testing";
import { Deployment, ONE_PARTITION } from "../../support/kit.ts";

/** Returns a deployment without latency, by default of one broker and one partition. */
export function createSite(options: FakeClusterOptions = {}): Deployment {
  const site = new Deployment({ brokers: 1, ...ONE_PARTITION, ...options });
  site.link = { latencyMs: 0 };
  return site;
}

export const BOTH_CLIENTS = ["connectBroker", "connectCluster"] as const;
export const TO_LEADER = { route: { leader: "orders", partition: 0 }, idempotent: true };
export const LIST_OFFSETS = {
  topics: [{ name: "orders", partitions: [{ partitionIndex: 0, timestamp: -1n }] }],
};

/** Lists every string that can be reached through properties and getters, also inherited ones. */
export function listStrings(value: unknown, seen = new Set<unknown>()): string[] {
  if (typeof value === "string") return [value];
  if (typeof value !== "object" || value === null || seen.has(value)) return [];
  seen.add(value);
  const names: string[] = [];
  for (let it = value; it && it !== Object.prototype; it = Object.getPrototypeOf(it)) {
    names.push(...Object.getOwnPropertyNames(it));
  }
  return names.flatMap((name) => listStrings(Object(value)[name], seen));
}
