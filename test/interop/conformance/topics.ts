import { CreatePartitions } from "../../../codec/protocol/messages/create-partitions.ts";
import {
  CreateTopics,
  type CreateTopicsRequestInit,
} from "../../../codec/protocol/messages/create-topics.ts";
import { DeleteTopics } from "../../../codec/protocol/messages/delete-topics.ts";
import { Fetch } from "../../../codec/protocol/messages/fetch.ts";
import { Metadata } from "../../../codec/protocol/messages/metadata.ts";
import { ZERO_UUID } from "../../../codec/protocol/wire/mod.ts";
import { listVersions, type Scenarios } from "./side.ts";
import { createBatch, Topic } from "./helpers/topic.ts";

type NewTopic = CreateTopicsRequestInit["topics"][number];

function toNewTopic(name: string, fields: Partial<NewTopic> = {}): NewTopic {
  return { name, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [], ...fields };
}

export const topicScenarios: Scenarios = {
  async "creates and deletes topics in every version"(side) {
    for (const version of listVersions(CreateTopics)) {
      const name = side.name(`topic-${version}`);
      const topic = new Topic(side, name, ZERO_UUID);
      const create = (validateOnly: boolean) =>
        side.call(CreateTopics, { topics: [toNewTopic(name)], validateOnly }, version);
      if (version < 7) await create(true); // See the known difference in version 7.
      await create(false);
      await side.fails("TOPIC_ALREADY_EXISTS", create(false));
      await topic.waitForPartitions(1);

      const names = version < 7
        ? { topicNames: [name] }
        : { topics: [{ name, topicId: ZERO_UUID }] };
      const remove = () => side.call(DeleteTopics, { ...names, timeoutMs: 30_000 }, version - 1);
      await remove();
      await side.fails("UNKNOWN_TOPIC_OR_PARTITION", remove());
    }
  },

  async "deletes a topic by ID and creates it again"(side) {
    const old = await Topic.create(side);
    await old.produce(createBatch());
    const topics = [{ name: null, topicId: old.topicId }];
    await side.call(DeleteTopics, { topics, timeoutMs: 30_000 });
    await side.fails("UNKNOWN_TOPIC_ID", side.call(DeleteTopics, { topics, timeoutMs: 30_000 }));
    await old.waitForPartitions(0);
    const topic = await Topic.create(side);
    await topic.fetch();
    await side.fails("UNKNOWN_TOPIC_ID", old.fetch());
    await side.fails("UNKNOWN_TOPIC_ID", old.produce(createBatch()));
  },

  async "deletes no topic that is repeated or has both a name and an ID"(side) {
    const { name, topicId } = await Topic.create(side);
    const [byName, byId] = [{ name, topicId: ZERO_UUID }, { name: null, topicId }];
    const neither = { name: null, topicId: ZERO_UUID };
    for (
      const topics of [
        [{ name, topicId }],
        [neither],
        [byName, byName],
        [byId, byId],
        [byId, byName],
      ]
    ) {
      await side.fails("INVALID_REQUEST", side.call(DeleteTopics, { topics, timeoutMs: 30_000 }));
    }
    await side.call(Metadata, { topics: [{ name }] });
  },

  async "ignores the names in a Metadata request that has a topic ID"(side) {
    const { name, topicId } = await Topic.create(side);
    await side.call(Metadata, { topics: [{ name: "", topicId }, { name: "other" }] });
    await side.fails("INVALID_REQUEST", side.call(Metadata, { topics: [{ name, topicId }] }, 11));
  },

  async "rejects a Fetch from a broker that is not a follower"(side) {
    const { name } = await Topic.create(side);
    const fetch = (replicaId: number, currentLeaderEpoch: number) => {
      const partitions = [{
        partition: 0,
        currentLeaderEpoch,
        fetchOffset: 0n,
        partitionMaxBytes: 9,
      }];
      const topics = [{ topic: name, partitions }];
      return side.call(Fetch, { replicaId, maxWaitMs: 0, minBytes: 0, topics }, 12);
    };
    await side.fails("NOT_LEADER_OR_FOLLOWER", fetch(0, -1));
    await side.fails("UNKNOWN_LEADER_EPOCH", fetch(1, 0));
  },

  async "rejects invalid topics"(side) {
    const valid = side.name("topic");
    const create = (fields: Partial<NewTopic>) =>
      side.call(CreateTopics, { topics: [toNewTopic(valid, fields)] });
    const defaults = { numPartitions: -1, replicationFactor: -1 };
    const assign = (...brokerIds: number[]) => [{ partitionIndex: 0, brokerIds }];
    for (const name of ["", ".", "not valid", "x".repeat(250)]) {
      await side.fails("INVALID_TOPIC_EXCEPTION", create({ name }));
    }
    await side.fails("INVALID_PARTITIONS", create({ numPartitions: 0 }));
    await side.fails("INVALID_PARTITIONS", create({ numPartitions: -2 }));
    await side.fails("POLICY_VIOLATION", create({ numPartitions: 10_001 }));
    await side.fails("INVALID_REPLICATION_FACTOR", create({ replicationFactor: 0 }));
    await side.fails("INVALID_REPLICATION_FACTOR", create({ replicationFactor: 2 }));
    for (const assignments of [assign(9), assign(1, 1), [{ partitionIndex: 1, brokerIds: [1] }]]) {
      await side.fails("INVALID_REPLICA_ASSIGNMENT", create({ ...defaults, assignments }));
    }
    await side.fails("INVALID_REQUEST", create({ assignments: assign(1) }));
    await side.fails("INVALID_REQUEST", create({ replicationFactor: -1, assignments: assign(1) }));
    const topics = [toNewTopic(side.name("twice")), toNewTopic(side.name("twice"))];
    await side.fails("INVALID_REQUEST", side.call(CreateTopics, { topics }));
    await create({ ...defaults, name: side.name("assigned"), assignments: assign(1) });
    await create({ ...defaults, name: side.name("defaults") });
  },

  async "creates partitions in every version"(side) {
    const topic = await Topic.create(side);
    const { name } = topic;
    const grow = (count: number, fields = {}, validateOnly = false, version?: number) => {
      const topics = [{ name, count, assignments: null, ...fields }];
      return side.call(CreatePartitions, { topics, validateOnly, timeoutMs: 30_000 }, version);
    };
    await grow(9, {}, true);
    for (const version of listVersions(CreatePartitions)) {
      await grow(version + 2, {}, false, version);
      await side.fails("INVALID_PARTITIONS", grow(version + 2, {}, false, version));
    }
    await side.fails("INVALID_PARTITIONS", grow(1));
    await side.fails("INVALID_PARTITIONS", grow(-1));
    await side.fails("UNKNOWN_TOPIC_OR_PARTITION", grow(9, { name: side.name("unknown") }));
    const assign = (...brokerIds: number[]) => ({ assignments: [{ brokerIds }] });
    await side.fails("INVALID_REPLICA_ASSIGNMENT", grow(7, assign(1)));
    await side.fails("INVALID_REPLICA_ASSIGNMENT", grow(6, assign(9)));
    await grow(6, assign(1));
    await topic.waitForPartitions(6);
    await side.call(Metadata, { topics: [{ name }] });
    await topic.produce(createBatch(), { index: 5 });
  },
};
