// The rules that depend on `min.insync.replicas`.

import type { ClusterState } from "./cluster_state.ts";
import type { FakePartition } from "./topic.ts";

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
  // Below the minimum, the high watermark stops, so the replica keeps every committed record.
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
