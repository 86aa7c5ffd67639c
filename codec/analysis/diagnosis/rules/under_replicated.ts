// Metadata shows partitions that have no leader, or replicas that are not in sync.

import { formatCount } from "../../../capture/format.ts";
import { groupBy } from "../../../protocol/group_by.ts";
import type { Partition } from "../cluster.ts";
import { Evidence, Names } from "../evidence.ts";
import type { Observations, Report, Rule } from "../rule.ts";
import { formatTimes, joinSentences, listExamples } from "../wording.ts";

/** A replica that is online, and was never seen in sync, may just be catching up for this long. */
const MAX_CATCH_UP_SECONDS = 10;
/** A broker that is shutting down leaves the ISRs up to this long before it leaves the cluster. */
const MAX_SHUTDOWN_SECONDS = 10;

export class UnderReplicated implements Rule {
  readonly #observations: Observations;

  constructor(observations: Observations) {
    this.#observations = observations;
  }

  read(): Report[] {
    const { cluster } = this.#observations;
    const online = cluster.listOnline();
    const degraded = cluster.listPartitions().filter((p) => p.degraded && !p.isReassigning);
    const listMissing = ({ replicas, isr, leader }: Partition) =>
      replicas.filter((id) => leader < 0 || !isr.includes(id));
    const isOffline = (id: number) => !online.includes(id);
    const withOffline = degraded.filter((partition) => listMissing(partition).some(isOffline));
    const failed = degraded.filter((partition) => hasFailedDisk(partition, online));
    const shrinks = cluster.isrShrinks.filter(({ nodeId, time, partition }) =>
      !hasFailedDisk(partition, online) &&
      !cluster.removals.some((removal) =>
        removal.nodeId === nodeId && Math.abs(removal.time - time) <= MAX_SHUTDOWN_SECONDS
      )
    );
    const lagging = [
      ...shrinks,
      ...degraded.filter((p) => p.leader >= 0 && !hasFailedDisk(p, online)).flatMap((partition) =>
        listMissing(partition).map((nodeId) => ({ partition, nodeId }))
      ),
    ].filter(({ nodeId }) => !isOffline(nodeId));
    return [
      ...withOffline.length === 0
        ? []
        : [this.#describeOffline(withOffline, withOffline.flatMap(listMissing).filter(isOffline))],
      ...failed.length === 0 ? [] : [this.#describeFailedDisks(failed)],
      ...[...groupBy(lagging, ({ nodeId }) => nodeId)].map(([nodeId, entries]) =>
        this.#describeLagging(
          nodeId,
          [...new Set(entries.map(({ partition }) => partition))],
          new Evidence(shrinks.filter((shrink) => shrink.nodeId === nodeId)),
        )
      ),
    ];
  }

  #describeOffline(partitions: Partition[], nodeIds: readonly number[]): Report {
    const leaderless = partitions.filter(({ leader }) => leader < 0);
    const affected = leaderless.length > 0 ? leaderless : partitions;
    const names = new Names(affected.map(({ name }) => name));
    const brokers = new Names(nodeIds.map(String)).after("broker");
    return {
      ...this.#describe([...new Set([...leaderless, ...partitions])], new Evidence()),
      severity: leaderless.length > 0 ? "error" : "warning",
      title: joinSentences(
        `${brokers} ${new Set(nodeIds).size > 1 ? "are" : "is"} offline, which leaves ${names} ` +
          (leaderless.length > 0 ? "without a leader" : "under-replicated"),
      ),
      advice: `Start ${brokers}. Until then, a partition with fewer in-sync replicas than ` +
        "min.insync.replicas rejects writes with acks=all, and one without a leader is unusable.",
    };
  }

  #describeFailedDisks(partitions: readonly Partition[]): Report {
    const brokers = new Names(partitions.flatMap((p) => p.offlineReplicas.map(String)));
    const names = new Names(partitions.map(({ name }) => name));
    return {
      ...this.#describe(partitions, new Evidence()),
      severity: partitions.some(({ leader }) => leader < 0) ? "error" : "warning",
      title: `A log directory of ${brokers.after("broker")} has failed, with ${names}`,
      advice: "Look for a disk that is full or broken, with kafka-log-dirs.sh --describe. Repair " +
        "it, and restart the broker.",
    };
  }

  #describeLagging(nodeId: number, partitions: readonly Partition[], shrinks: Evidence): Report {
    const report = this.#describe(partitions, new Evidence().merge(shrinks));
    const isCertain = shrinks.count > 0 || report.end - report.start >= MAX_CATCH_UP_SECONDS;
    return {
      ...report,
      severity: isCertain ? "warning" : "info",
      title: `Broker ${nodeId} is online, but fell out of sync on ` +
        formatCount(partitions.length, "partition"),
      detail: joinSentences(
        shrinks.count > 0
          ? `It dropped out of an ISR ${formatTimes(shrinks.count)}.`
          : "It may be catching up after a restart or a reassignment.",
        report.detail,
      ),
      advice: `Check the disk, the garbage collection and the network of broker ${nodeId}, and ` +
        "whether a replication throttle was left in place.",
    };
  }

  #describe(partitions: readonly Partition[], evidence: Evidence) {
    const { cluster } = this.#observations;
    for (const { degraded } of partitions) if (degraded) evidence.merge(degraded);
    return {
      kind: "under-replicated",
      detail: listExamples(partitions.map((p) => cluster.describePartition(p)), "partition"),
      ...evidence.read(),
      explains: [
        "replication",
        ...new Set(partitions.map(({ topic }) => `topic ${topic}` as const)),
      ],
      symptomOf: ["brokers"],
    } as const;
  }
}

/** A replica is offline although its broker is online if its log directory has failed (KIP-112). */
function hasFailedDisk({ offlineReplicas }: Partition, online: readonly number[]): boolean {
  return offlineReplicas.some((nodeId) => online.includes(nodeId));
}
