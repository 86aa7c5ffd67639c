// The rules that depend on `min.insync.replicas`.

import type { ClusterState, FakePartition } from "./cluster_state.ts";

/** Returns whether the ISR is below `min.insync.replicas`, which Kafka caps at the replica count. */
export function isUnderMinIsr(
  { configs }: ClusterState,
  topic: string,
  { isr, replicas }: FakePartition,
): boolean {
  return isr.length < replicas.length &&
    isr.length < configs.topic(topic).getNumber("min.insync.replicas");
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
