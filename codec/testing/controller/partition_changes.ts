// Computes the leader and ISR changes when a broker leaves or returns.

import { advanceReassignment, expandIsr, shrinkIsr } from "../metadata/replicas.ts";
import type { FakePartition, PartitionChange } from "../metadata/topic.ts";
import type { ControllerState } from "./controller_state.ts";
import { encodeBrokerChange, encodePartitionChange } from "./records.ts";
import { isActive, type Registration } from "./registration.ts";

/** Kafka's `LeaderRecoveryState.RECOVERING`, which follows an unclean election (KIP-704). */
const RECOVERING = 1;

/** Returns the records that move a broker's leaderships away and then fence it. */
export function createFenceRecords(state: ControllerState, broker: Registration): Uint8Array[] {
  const leaving = createLeaveRecords(state, broker.node.nodeId, true);
  return [...leaving, encodeBrokerChange(broker, { fenced: 1 })];
}

/**
 * Returns the records that remove a broker from every ISR. Where it was the leader, the first
 * remaining in-sync replica takes over.
 *
 * @param isClean Whether the broker still has all its records. If not, it also leaves every ELR.
 */
export function createLeaveRecords(
  state: ControllerState,
  brokerId: number,
  isClean: boolean,
): Uint8Array[] {
  const isrChanges = changePartitions(state, (partition, topic) => {
    if (!partition.isr.includes(brokerId)) return undefined;
    const change = shrinkIsr(state.cluster, topic, partition, brokerId, isClean);
    const { isr } = change;
    if (isr.length === 0) return { ...change, leader: -1, lastKnownElr: [brokerId] };
    if (partition.leaderId !== brokerId) return change;
    return { ...change, leader: partition.replicas.find((id) => isr.includes(id)) ?? -1 };
  });
  const elrChanges = changePartitions(state, (partition) => {
    const elr = partition.eligibleLeaderReplicas;
    if (isClean || !elr.includes(brokerId)) return undefined;
    return { eligibleLeaderReplicas: elr.filter((id) => id !== brokerId) };
  });
  return [...isrChanges, ...elrChanges];
}

/** Returns the records that elect a returning broker where it may lead, and add it to the ISRs. */
export function createRejoinRecords(state: ControllerState, brokerId: number): Uint8Array[] {
  function elect(partition: FakePartition, topic: string) {
    if (partition.leaderId >= 0) return undefined;
    const { eligibleLeaderReplicas: elr, lastKnownElr } = partition;
    const elected = { isr: [brokerId], leader: brokerId, lastKnownElr: [] };
    if (elr.includes(brokerId)) {
      return { ...elected, eligibleLeaderReplicas: elr.filter((id) => id !== brokerId) };
    }
    const isUncleanAllowed = partition.replicas.includes(brokerId) &&
      state.cluster.configs.topic(topic).getBoolean("unclean.leader.election.enable");
    if (isUncleanAllowed) {
      return { ...elected, eligibleLeaderReplicas: [], leaderRecoveryState: RECOVERING };
    }
    if (elr.length > 0 || !lastKnownElr.includes(brokerId)) return undefined;
    return { ...elected, leaderRecoveryState: RECOVERING };
  }
  // All replicas of a fake partition share one log, so a follower catches up immediately.
  const isrChanges = changePartitions(state, (partition, topic) => {
    const elected = { ...partition, leader: partition.leaderId, ...elect(partition, topic) };
    const { leader: leaderId, isr } = elected;
    const joining = partition.replicas.filter((id) =>
      !isr.includes(id) &&
      (id === brokerId ||
        leaderId !== partition.leaderId && isActive(state.registrations.get(id)))
    );
    if (leaderId < 0 || joining.length === 0) return undefined;
    const change = expandIsr(state.cluster, topic, elected, joining);
    return { ...change, ...advanceReassignment({ ...partition, leaderId, ...change }) };
  });
  return [...changePartitions(state, elect), ...isrChanges];
}

function changePartitions(
  state: ControllerState,
  getChange: (partition: FakePartition, topic: string) => PartitionChange | undefined,
): Uint8Array[] {
  return state.cluster.topics.flatMap(({ name, topicId, partitions }) =>
    partitions.flatMap((partition) => {
      const change = getChange(partition, name);
      return change ? [encodePartitionChange(topicId, partition.index, change)] : [];
    })
  );
}
