/**
 * Pods and canaries (KIP-1095, an open proposal): which partitions are canaries, where partitions are placed, who writes
 * and reads them, and what is wrong with where they lie. Pure functions over plain data.
 *
 * @module
 */
export {
  brokersFromDescribeCluster,
  clusterFromMetadata,
  type DescribeClusterFacts,
  type MetadataFacts,
} from "./answers.ts";
export {
  assignMembers,
  type AssignRequest,
  type MemberAssignment,
  type PodMember,
} from "./assign.ts";
export { type Audit, auditPlacement, type AuditRequest } from "./audit.ts";
export {
  canaryCount,
  canaryPartitions,
  canaryRules,
  type CanarySettings,
  isCanary,
} from "./canary.ts";
export { choosePartition, type ChosenPartition, type PartitionChoice } from "./choose.ts";
export type { PodBroker, PodCluster, PodConfidence, PodPartition, PodTopic } from "./cluster.ts";
export { describePods, groupByPod, type PodDescription, type Spread } from "./describe.ts";
export type { PodFinding, PodFindingCode } from "./finding.ts";
export type { PlacementRules, PodReadings } from "./isolation.ts";
export { murmur2 } from "./murmur2.ts";
export {
  type NextReplicas,
  place,
  type PlacedPartition,
  type PlacedRange,
  type Placement,
  type PlaceRequest,
  type PlacerRun,
  type ReplicaPlacer,
} from "./place.ts";
export type { PlacementNote } from "./place_notes.ts";
export { type PlacementDetails, PlacementError, type PlacementReason } from "./placement_error.ts";
export {
  type ImpossibleMove,
  planReassignment,
  type PlanRequest,
  type PodMove,
  type ReassignmentPlan,
} from "./plan.ts";
export type { ReassignedPartition, Reassignment } from "./reassignment.ts";
export {
  applyPodObservations,
  observePods,
  type PodAnswer,
  type PodObservation,
} from "./sightings.ts";
export { createStripedPlacer } from "./striped_placer.ts";
export { type OptionIssue, OptionsError } from "../../protocol/options/options_error.ts";
