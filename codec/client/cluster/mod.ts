/**
 * A state machine that routes requests to the brokers of a Kafka cluster. It performs no I/O.
 *
 * @module
 */
export { Cluster } from "./cluster.ts";
export type { ClusterEffect, ClusterEvent } from "./effects.ts";
export type { CallCommand, ClusterInput, Route } from "./inputs.ts";
export type { ClusterOptions } from "./options.ts";
export type { ClusterNode, ClusterPartition, ClusterView } from "./view.ts";
