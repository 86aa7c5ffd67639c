// What the scenarios for consumers have in common.

import type { Listeners, Properties, Scenario, Step } from "../steps.ts";

const COOPERATIVE = "org.apache.kafka.clients.consumer.CooperativeStickyAssignor";

const PROTOCOLS = {
  eager: { "group.protocol": "classic" },
  cooperative: { "group.protocol": "classic", "partition.assignment.strategy": COOPERATIVE },
  "KIP-848": { "group.protocol": "consumer" },
};

export type Protocol = keyof typeof PROTOCOLS;

export const BATCHES: Properties = { "max.poll.records": 4 };
export const AUTO_COMMIT: Properties = { "enable.auto.commit": true };
export const ALL_LISTENERS: Listeners = { assigned: [], revoked: [], lost: [] };

/** Returns the steps that create a topic with one partition, and write `count` records. */
export function createTopic(topic: string, count = 1): Step[] {
  return [{ do: "createTopic", topic }, { do: "write", topic, count }];
}

/** Returns the steps that open a consumer, and wait until it has its partitions. */
export function join(properties: Properties = {}, by = "consumer"): Step[] {
  return [{ do: "openConsumer", by, properties }, { do: "rebalance" }];
}

/** Returns a copy of a scenario in which all consumers use this protocol. */
export function withProtocol(protocol: Protocol, scenario: Scenario): Scenario {
  const steps = scenario.steps.map((step): Step =>
    step.do === "openConsumer"
      ? { ...step, properties: { ...PROTOCOLS[protocol], ...step.properties } }
      : step
  );
  return { ...scenario, name: `${scenario.name} (${protocol})`, steps };
}

/**
 * Java has a separate implementation of its consumer for each group protocol, so this repeats a
 * scenario with KIP-848 in the full round.
 */
export function withBothConsumers(scenario: Scenario): Scenario[] {
  return [scenario, { ...withProtocol("KIP-848", scenario), isDeep: true }];
}
