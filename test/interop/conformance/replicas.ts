// Scenarios for reassignments and leader elections, on three brokers.

import { expect } from "vitest";
import { ErrorCode } from "../../../codec/protocol/catalog/constants.ts";
import { AlterPartitionReassignments } from "../../../codec/protocol/messages/alter-partition-reassignments.ts";
import { CreateTopics } from "../../../codec/protocol/messages/create-topics.ts";
import { DescribeProducers } from "../../../codec/protocol/messages/describe-producers.ts";
import { DescribeTopicPartitions } from "../../../codec/protocol/messages/describe-topic-partitions.ts";
import { ElectLeaders } from "../../../codec/protocol/messages/elect-leaders.ts";
import { ListPartitionReassignments } from "../../../codec/protocol/messages/list-partition-reassignments.ts";
import { eventually } from "../../support/eventually.ts";
import { createBatch, Topic } from "./helpers/topic.ts";
import { listVersions, type Scenarios, type Side } from "./side.ts";

const [PREFERRED, UNCLEAN] = [0, 1];

/** Creates a topic with one partition, and returns functions that send requests about it. */
export async function createPartition(side: Side, brokerIds: number[], suffix = "topic") {
  const name = side.name(suffix);
  const assignments = [{ partitionIndex: 0, brokerIds }];
  const configs = [{ name: "retention.ms", value: "-1" }];
  const { topics } = await side.call(CreateTopics, {
    topics: [{ name, numPartitions: -1, replicationFactor: -1, assignments, configs }],
  });
  const partition = {
    name,
    /** Waits until a broker is the leader, and returns the topic with that broker as its target. */
    async onLeader(nodeId: number) {
      const topic = new Topic(side.broker(nodeId), name, topics[0]!.topicId);
      await topic.waitForPartitions(1);
      return topic;
    },
    /** Waits for a state of the partition, and then records it with any ongoing reassignment. */
    async waitFor(leaderId: number, replicaNodes: number[], isr = replicaNodes) {
      const request = { topics: [{ name }] };
      await eventually(async () => {
        const found = (await side.probe(DescribeTopicPartitions, request)).topics[0]!.partitions[0];
        expect(found).toMatchObject({ leaderId, replicaNodes });
        expect(new Set(found!.isrNodes)).toEqual(new Set(isr));
      });
      await side.call(DescribeTopicPartitions, request);
      await side.call(ListPartitionReassignments, { topics: [{ name, partitionIndexes: [0, 1] }] });
    },
    reassign: (
      replicas: number[] | null,
      { partitionIndex = 0, ...fields }: {
        partitionIndex?: number;
        allowReplicationFactorChange?: boolean;
      } = {},
      version?: number,
    ) =>
      side.call(AlterPartitionReassignments, {
        topics: [{ name, partitions: [{ partitionIndex, replicas }] }],
        ...fields,
      }, version),
    elect: (electionType: number, version?: number, index = 0) =>
      side.call(ElectLeaders, {
        electionType,
        topicPartitions: [{ topic: name, partitions: [index] }],
      }, version),
  };
  await partition.waitFor(brokerIds[0]!, brokerIds);
  return partition;
}

export const replicaScenarios: Scenarios = {
  async "reassigns a partition in every version"(side) {
    for (const version of listVersions(AlterPartitionReassignments)) {
      const { reassign, waitFor } = await createPartition(side, [1], `v${version}`);
      for (
        const [leaderId, replicas] of [
          [1, [2, 1]],
          [3, [3, 2]],
          [3, [2, 3]],
          [2, [2]],
          [2, [
            2,
          ]],
        ] as const
      ) {
        await reassign([...replicas], {}, version);
        await waitFor(leaderId, [...replicas]);
      }
    }
  },

  async "rejects invalid reassignments"(side) {
    const { reassign } = await createPartition(side, [1, 2]);
    for (const replicas of [[], [1, 1], [1, 9]]) {
      await side.fails("INVALID_REPLICA_ASSIGNMENT", reassign(replicas));
    }
    await side.fails(
      "INVALID_REPLICATION_FACTOR",
      reassign([1], { allowReplicationFactorChange: false }),
    );
    await side.fails("NO_REASSIGNMENT_IN_PROGRESS", reassign(null));
    await side.fails("UNKNOWN_TOPIC_OR_PARTITION", reassign([1], { partitionIndex: 1 }));
    const topics = [{ name: "unknown", partitions: [{ partitionIndex: 0, replicas: [1] }] }];
    await side.fails(
      "UNKNOWN_TOPIC_OR_PARTITION",
      side.call(AlterPartitionReassignments, { topics }),
    );
  },

  async "elects the preferred leader in every version"(side) {
    for (const version of listVersions(ElectLeaders)) {
      const { elect, reassign, waitFor } = await createPartition(side, [1, 2], `v${version}`);
      await side.fails("ELECTION_NOT_NEEDED", elect(PREFERRED, version));
      await reassign([2, 1]);
      await elect(PREFERRED, version);
      await waitFor(2, [2, 1]);
      await side.fails("UNKNOWN_TOPIC_OR_PARTITION", elect(PREFERRED, version, 1));
      const topicPartitions = [{ topic: "unknown", partitions: [0] }];
      await side.fails(
        "UNKNOWN_TOPIC_OR_PARTITION",
        side.call(ElectLeaders, { topicPartitions }, version),
      );
      if (version > 0) await side.fails("INVALID_REQUEST", elect(2, version));
    }
  },

  async "describes the producers of a follower"(side) {
    const { name } = await createPartition(side, [1, 2]);
    const request = { topics: [{ name, partitionIndexes: [0] }] };
    await eventually(async () => {
      const { topics } = await side.broker(2).probe(DescribeProducers, request);
      expect(topics[0]!.partitions[0]!.errorCode).toBe(ErrorCode.NONE);
      const other = await side.broker(3).probe(DescribeProducers, request);
      expect(other.topics[0]!.partitions[0]!.errorCode).toBe(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    });
    await side.broker(2).call(DescribeProducers, request);
    await side.fails("NOT_LEADER_OR_FOLLOWER", side.broker(3).call(DescribeProducers, request));
  },

  async "reassigns partitions and elects an unclean leader while a broker is down"(side) {
    const moved = await createPartition(side, [1, 2], "moved");
    const offline = await createPartition(side, [3], "offline");
    const preferred = await createPartition(side, [3, 1], "preferred");
    await (await offline.onLeader(3)).produce(createBatch(2));
    await side.target.stop(3);
    try {
      await preferred.waitFor(1, [3, 1], [1]);
      await side.fails("PREFERRED_LEADER_NOT_AVAILABLE", preferred.elect(PREFERRED));
      await side.fails("ELECTION_NOT_NEEDED", preferred.elect(UNCLEAN));
      await preferred.reassign([3, 2]);
      await preferred.waitFor(2, [3, 2], [2]);

      await offline.waitFor(-1, [3], []);
      await side.fails("ELIGIBLE_LEADERS_NOT_AVAILABLE", offline.elect(UNCLEAN));
      await offline.reassign([2]);
      await offline.waitFor(-1, [2, 3], []);
      await offline.elect(UNCLEAN);
      await offline.waitFor(2, [2, 3], [2]);
      // The unclean election has lost the records.
      const emptied = await offline.onLeader(2);
      await side.fails("OFFSET_OUT_OF_RANGE", emptied.fetch({ fetchOffset: 2n }));
      await emptied.produce(createBatch());
      await emptied.fetch();

      await moved.reassign([3, 2]);
      await moved.waitFor(1, [3, 2, 1], [1, 2]);
      await side.call(ListPartitionReassignments, { topics: null });
      await moved.reassign(null);
      await moved.waitFor(1, [2, 1]);
      await moved.reassign([3, 2]);
    } finally {
      await side.target.start(3);
    }
    await moved.waitFor(3, [3, 2]);
    await offline.waitFor(2, [2]);
  },
};
