/**
 * Pods and canary partitions (KIP-1095): replica placement, partitioning, consumer assignment,
 * audits and reassignment plans. The functions take and return plain data and perform no I/O.
 *
 * KIP-1095 is a proposal that no Kafka release implements. This API follows the proposal and may
 * change with it.
 *
 * @experimental
 * @module
 */

// Keep canary traffic apart
export { canaryPartitioner } from "./partitioner.ts";
export { canaryAssignor } from "./assignor.ts";
export { type CanaryOptions, canaryRules, isCanary } from "./canary.ts";

// Describe a cluster's pods
export { brokersFromDescribeCluster, clusterFromMetadata } from "./responses.ts";
export type { PodBroker, PodCluster, PodPartition, PodTopic } from "./cluster.ts";
export { describePods, type PodDescription } from "./describe.ts";
export { applyPodObservations, observePods, type PodObservation } from "./observations.ts";

// Place partitions in pods
export {
  type Placement,
  PlacementError,
  type PlacementRequest,
  placePartitions,
  type ReplicaPlacer,
} from "./placement.ts";
export type { PlacementRules } from "./isolation.ts";
export { createStripedPlacer } from "./striped_placer.ts";
export { auditPlacement, type PodFinding } from "./audit.ts";
export { planReassignment, type Reassignment, type ReassignmentPlan } from "./reassignment.ts";
