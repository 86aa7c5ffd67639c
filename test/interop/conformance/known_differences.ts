import type { Difference } from "./compare.ts";

export interface KnownDifference {
  /** Where the difference occurs. It must occur in each of these fields. */
  readonly fields: readonly string[];
  /** Limits the entry to one scenario. */
  readonly scenario?: string;
  /** Limits the entry to this value from the fake. `undefined` is a missing entry of a list. */
  readonly fake?: unknown;
  /** The words that describe the difference in docs/reference/fake_cluster.md. */
  readonly guide: string;
}

export const KNOWN_DIFFERENCES: readonly KnownDifference[] = [
  {
    fields: [
      "AlterConfigs.responses.errorMessage",
      "AlterPartitionReassignments.errorMessage",
      "AlterPartitionReassignments.responses.partitions.errorMessage",
      "CreateAcls.results.errorMessage",
      "DeleteAcls.filterResults.errorMessage",
      "DescribeAcls.errorMessage",
      "ElectLeaders.replicaElectionResults.partitionResult.errorMessage",
      "IncrementalAlterConfigs.responses.errorMessage",
      "ListPartitionReassignments.errorMessage",
    ],
    fake: "Cluster authorization failed.",
    guide: "`CLUSTER_AUTHORIZATION_FAILED` always has the same message",
  },
  {
    fields: ["ApiVersions.finalizedFeatures", "ApiVersions.supportedFeatures"],
    fake: undefined,
    guide: "do not advertise `streams.version`",
  },
  {
    fields: ["ApiVersions.apiKeys"],
    fake: undefined,
    guide: "Brokers advertise only the APIs that they serve",
  },
  {
    fields: ["ApiVersions.finalizedFeaturesEpoch"],
    fake: 0n,
    guide: "`finalizedFeaturesEpoch` is always 0",
  },
  {
    fields: ["ConsumerGroupHeartbeat.heartbeatIntervalMs"],
    fake: 100,
    guide: "`group.consumer.heartbeat.interval.ms` to 100",
  },
  {
    fields: ["ShareGroupHeartbeat.heartbeatIntervalMs"],
    fake: 100,
    guide: "`group.share.heartbeat.interval.ms` to 100",
  },
  {
    fields: ["CreateTopics.topics.errorMessage"],
    fake: "Unable to replicate the partition 2 time(s): The target replication factor of 2 " +
      "cannot be reached because only 1 broker(s) are registered.",
    guide: "does not mention cordoned log directories",
  },
  {
    fields: ["CreateTopics.topics.topicId"],
    scenario: "validates a topic without creating it",
    guide: "CreateTopics returns no topic ID with `validateOnly`",
  },
  {
    fields: ["offset", "timestamp", "leaderEpoch"].map((it) =>
      `ListOffsets.topics.partitions.${it}`
    ),
    scenario: "lists the largest timestamp after its record was deleted",
    guide: "`MAX_TIMESTAMP` never finds a deleted record",
  },
  {
    fields: ["Fetch.responses.partitions.abortedTransactions"],
    scenario: "lists aborted transactions in a short fetch",
    guide: "Fetch lists only the aborted transactions that overlap the returned batches",
  },
];

/** Returns whether an entry covers a difference that a scenario found. */
export function isKnown(known: KnownDifference, scenario: string, found: Difference): boolean {
  return known.fields.includes(found.field) && (known.scenario ?? scenario) === scenario &&
    (!("fake" in known) || known.fake === found.fake);
}
