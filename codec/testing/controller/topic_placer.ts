import {
  PlacementError,
  placePartitions,
  type ReplicaPlacer,
} from "../../proposals/pods/placement.ts";
import { createStripedPlacer } from "../../proposals/pods/striped_placer.ts";
import { ErrorCode } from "../../protocol/catalog/constants.ts";
import type { ConfigStore } from "../configs/config_store.ts";
import {
  createReplicationError,
  type PlacementFailure,
  validateReplicationFactor,
} from "../metadata/cluster_state.ts";
import { validateReplicas } from "../metadata/replicas.ts";
import type { FakeTopicInit } from "../metadata/topic.ts";
import { isActive, type Registrations } from "./registration.ts";

type Assignments = readonly (readonly number[])[];

/** The replicas of each partition of a new topic. They are valid only if there is no `error`. */
export interface Placement {
  readonly assignments: Assignments;
  readonly error?: PlacementFailure | undefined;
}

interface TopicPlacerOptions {
  readonly carryState?: boolean | undefined;
  readonly seed?: number | undefined;
  readonly placer?: ReplicaPlacer | undefined;
}

/**
 * Computes the assignments of new partitions, or validates their manual ones.
 *
 * @param start The number of partitions that the topic already has.
 */
export type TopicPlacer = (
  topic: FakeTopicInit,
  registrations: Registrations,
  start?: number,
) => Placement;

/** Returns a placer that reports failures with the messages of Kafka's controller. */
export function createTopicPlacer(configs: ConfigStore, options: TopicPlacerOptions): TopicPlacer {
  const { carryState = false, seed = 1 } = options;
  const placer = options.placer ?? createStripedPlacer(seed);
  return (topic, registrations, start = 0) => {
    const { assignments, partitions = 1, replicationFactor = 1 } = topic;
    if (assignments) {
      const errorCode = ErrorCode.INVALID_REPLICA_ASSIGNMENT;
      const replicaCount = start > 0 ? replicationFactor : assignments[0]?.length;
      const errorMessage = validateManualAssignments(assignments, replicaCount, registrations);
      return { assignments, error: errorMessage ? { errorCode, errorMessage } : undefined };
    }
    const fail = (reason: string) => (
      { assignments: [], error: createReplicationError(replicationFactor, reason) }
    );
    const brokers = [...registrations.values()]
      .map(({ node: { nodeId, rack, pod, isFenced } }) => ({ id: nodeId, rack, pod, isFenced }));
    const rules = configs.getPlacementRules();
    const request = { brokers, start, count: partitions, replicationFactor, rules, carryState };
    try {
      const assignments = placePartitions(request, placer).assignments.map((it) => it.replicas);
      return findLeaderless(assignments, registrations) < 0
        ? { assignments }
        : fail("All brokers are currently fenced or in controlled shutdown.");
    } catch (cause) {
      if (!(cause instanceof PlacementError)) throw cause;
      const { pods, brokers = 0 } = cause.details;
      if (pods.length > 0) return fail(cause.message);
      const error = validateReplicationFactor(replicationFactor, brokers);
      return error ? { assignments: [], error } : fail("All brokers are currently fenced.");
    }
  };
}

/** Returns the index of the first partition without an active replica, or -1. */
function findLeaderless(assignments: Assignments, registrations: Registrations): number {
  return assignments.findIndex((ids) => !ids.some((id) => isActive(registrations.get(id))));
}

function validateManualAssignments(
  assignments: Assignments,
  replicationFactor: number | undefined,
  registrations: Registrations,
): string | undefined {
  const prefix = "The manual partition assignment includes";
  for (const replicas of assignments) {
    const problem = validateReplicas(replicas, registrations);
    if (problem) return problem;
    if (replicas.length !== replicationFactor) {
      return `${prefix} a partition with ${replicas.length} replica(s), but this is not ` +
        `consistent with previous partitions, which have ${replicationFactor} replica(s).`;
    }
  }
  const partition = findLeaderless(assignments, registrations);
  if (partition < 0) return undefined;
  return "All brokers specified in the manual partition assignment for partition " +
    `${partition} are fenced or in controlled shutdown.`;
}
