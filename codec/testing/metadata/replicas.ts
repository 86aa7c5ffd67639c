// The rules for the ISR and for a partition reassignment (KIP-455). While one is in progress,
// `replicas` has the target replicas followed by those that are being removed.

import type { ClusterState } from "./cluster_state.ts";
import type { FakePartition, PartitionChange } from "./topic.ts";

/** Returns whether the ISR is below `min.insync.replicas`, which Kafka caps at the replica count. */
export function isUnderMinIsr(
  { configs }: ClusterState,
  topic: string,
  { isr, replicas }: FakePartition,
): boolean {
  return isr.length < replicas.length &&
    isr.length < configs.topic(topic).getNumber("min.insync.replicas");
}

/** Returns the change that removes a replica from the ISR. */
export function shrinkIsr(
  cluster: ClusterState,
  topic: string,
  partition: FakePartition,
  leaving: number,
  isClean = true,
): { isr: number[]; eligibleLeaderReplicas: number[] | null } {
  const isr = partition.isr.filter((id) => id !== leaving);
  // A replica that leaves an ISR below `min.insync.replicas` becomes an eligible leader replica
  // (KIP-966). The high watermark stops then, so the replica has every committed record.
  const isEligible = isClean && isUnderMinIsr(cluster, topic, { ...partition, isr });
  const elr = isEligible ? [...partition.eligibleLeaderReplicas, leaving] : null;
  return { isr, eligibleLeaderReplicas: elr?.sort((a, b) => a - b) ?? null };
}

/** Returns the change that adds replicas to the ISR. At the minimum, the ELR is cleared (KIP-966). */
export function expandIsr(
  cluster: ClusterState,
  topic: string,
  partition: FakePartition,
  joining: readonly number[],
): { isr: number[]; eligibleLeaderReplicas?: number[] } {
  const isr = [...partition.isr, ...joining];
  const elr = partition.eligibleLeaderReplicas;
  if (elr.length === 0) return { isr };
  const keepsElr = isUnderMinIsr(cluster, topic, { ...partition, isr });
  return { isr, eligibleLeaderReplicas: elr.filter((id) => keepsElr && !isr.includes(id)) };
}

export function isReassigning({ addingReplicas, removingReplicas }: FakePartition): boolean {
  return addingReplicas.length > 0 || removingReplicas.length > 0;
}

export function getTargetReplicas({ replicas, removingReplicas }: FakePartition): number[] {
  return replicas.filter((id) => !removingReplicas.includes(id));
}

/** Returns the change that completes a reassignment, if enough replicas are in sync. */
export function advanceReassignment(partition: FakePartition): PartitionChange | undefined {
  const { addingReplicas, removingReplicas, isr } = partition;
  const target = getTargetReplicas(partition);
  // A reassignment that lowers the replication factor waits for all the remaining replicas.
  const required = addingReplicas.length < removingReplicas.length ? target : addingReplicas;
  const isComplete = isReassigning(partition) && required.every((id) => isr.includes(id));
  return isComplete ? endReassignment(partition, removingReplicas) : undefined;
}

/** Returns the change that ends a reassignment. Removing a replica starts a new leader epoch. */
export function endReassignment(
  partition: FakePartition,
  removed: readonly number[],
): PartitionChange & Pick<FakePartition, "isr"> {
  const replicas = partition.replicas.filter((id) => !removed.includes(id));
  const isr = partition.isr.filter((id) => !removed.includes(id));
  const leader = [partition.leaderId, ...replicas].find((id) => isr.includes(id)) ?? -1;
  const election = removed.length > 0 && { leader };
  return { replicas, isr, addingReplicas: [], removingReplicas: [], ...election };
}

/** Returns why a list of replicas is invalid, if it is. */
export function validateReplicas(
  replicas: readonly number[],
  brokers: ReadonlyMap<number, unknown>,
): string | undefined {
  const prefix = "The manual partition assignment includes";
  if (replicas.length === 0) return `${prefix} an empty replica list.`;
  const unknown = replicas.find((id) => !brokers.has(id));
  if (unknown !== undefined) {
    return `${prefix} broker ${unknown}, but no such broker is registered.`;
  }
  const duplicate = replicas.find((id, i) => replicas.indexOf(id) !== i);
  if (duplicate !== undefined) return `${prefix} the broker ${duplicate} more than once.`;
  return undefined;
}
