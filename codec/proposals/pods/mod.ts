/**
 * Pods and canary partitions (KIP-1095): replica placement, partitioning, consumer assignment,
 * audits and reassignment plans. The functions take and return plain data and perform no I/O.
 *
 * **Unstable.** KIP-1095 is a proposal that no Kafka release implements. This API follows the
 * proposal and may change with it.
 *
 * @module
 */
export { canaryAssignor } from "./assignor.ts";
export { auditPlacement, type PodFinding } from "./audit.ts";
export { type CanaryOptions, canaryPartitions, canaryRules, isCanary } from "./canary.ts";
export type { PodBroker, PodCluster, PodPartition, PodTopic } from "./cluster.ts";
export { describePods, groupByPod, type PodDescription } from "./describe.ts";
export type { PlacementPolicy, PlacementRules } from "./isolation.ts";
export { applyPodObservations, observePods, type PodObservation } from "./observations.ts";
export { canaryPartitioner } from "./partitioner.ts";
export {
  type Placement,
  PlacementError,
  type PlacementRequest,
  placePartitions,
  type ReplicaPlacer,
} from "./placement.ts";
export { planReassignment, type Reassignment, type ReassignmentPlan } from "./reassignment.ts";
export { brokersFromDescribeCluster, clusterFromMetadata } from "./responses.ts";
export { createStripedPlacer } from "./striped_placer.ts";
