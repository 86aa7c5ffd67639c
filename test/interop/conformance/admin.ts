// Scenarios for describing log directories, transactions and topics.

import { DescribeLogDirs } from "../../../codec/protocol/messages/describe-log-dirs.ts";
import { DescribeProducers } from "../../../codec/protocol/messages/describe-producers.ts";
import {
  DescribeTopicPartitions,
  type DescribeTopicPartitionsRequestInit,
} from "../../../codec/protocol/messages/describe-topic-partitions.ts";
import { DescribeTransactions } from "../../../codec/protocol/messages/describe-transactions.ts";
import { ListTransactions } from "../../../codec/protocol/messages/list-transactions.ts";
import { Producer } from "./helpers/producer.ts";
import { createBatch, Topic } from "./helpers/topic.ts";
import { listVersions, type Scenarios } from "./side.ts";

export const adminScenarios: Scenarios = {
  async "describes log directories in every version"(side) {
    const topic = await Topic.create(side, 2);
    await topic.produce(createBatch(3));
    const topics = [
      { topic: topic.name, partitions: [0, 1, 2] },
      { topic: "unknown", partitions: [0] },
    ];
    for (const version of listVersions(DescribeLogDirs)) {
      await side.call(DescribeLogDirs, { topics }, version);
    }
  },

  async "lists and describes transactions and producers in every version"(side) {
    const topic = await Topic.create(side, 2);
    const producer = await Producer.start(side, topic, 2);
    const idle = await Producer.start(side, topic, 2, "idle");
    const transactionalIds = [producer.transactionalId, idle.transactionalId];
    const list = (filters: object, version?: number) =>
      side.call(ListTransactions, { stateFilters: [], producerIdFilters: [], ...filters }, version);
    const describeProducers = (name: string, partitionIndexes: number[]) =>
      side.call(DescribeProducers, { topics: [{ name, partitionIndexes }] });
    async function describe() {
      await side.call(DescribeTransactions, { transactionalIds });
      await describeProducers(topic.name, [0, 1]);
      for (const version of listVersions(ListTransactions)) await list({}, version);
    }
    await describe();
    await producer.send(0);
    await producer.send(1);
    await describe();
    await list({ stateFilters: ["Ongoing", "ongoing"] });
    await list({ producerIdFilters: [idle.id.producerId] });
    await list({ durationFilter: 600_000n });
    await list({ transactionalIdPattern: ".*id.e" });
    await list({ transactionalIdPattern: "idle" });
    await side.fails("INVALID_REGULAR_EXPRESSION", list({ transactionalIdPattern: "(" }));
    await producer.end("commit");
    await describe();
    await producer.init();
    await describe();
    await side.fails(
      ["INVALID_REQUEST", "TRANSACTIONAL_ID_NOT_FOUND"],
      side.call(DescribeTransactions, { transactionalIds: ["", side.name("unknown")] }),
    );
    await side.fails("UNKNOWN_TOPIC_OR_PARTITION", describeProducers(topic.name, [2]));
    await side.fails("UNKNOWN_TOPIC_OR_PARTITION", describeProducers("unknown", [0]));
    await side.fails("INVALID_TOPIC_EXCEPTION", describeProducers("not valid", [0]));
  },

  async "describes the partitions of topics a page at a time"(side) {
    const [a, b] = [await Topic.create(side, 3, "a"), await Topic.create(side, 2, "b")];
    const topics = [{ name: b.name }, { name: a.name }];
    for (const responsePartitionLimit of [0, 2, 3, 5]) {
      let cursor = null;
      do {
        const request: DescribeTopicPartitionsRequestInit = {
          topics,
          responsePartitionLimit,
          cursor,
        };
        cursor = (await side.call(DescribeTopicPartitions, request)).nextCursor;
      } while (cursor);
    }
    await side.fails(
      ["INVALID_TOPIC_EXCEPTION", "UNKNOWN_TOPIC_OR_PARTITION"],
      side.call(DescribeTopicPartitions, { topics: [{ name: "unknown" }, { name: "not valid" }] }),
    );
    for (
      const cursor of [
        { topicName: "other", partitionIndex: 0 },
        { topicName: a.name, partitionIndex: -1 },
      ]
    ) {
      await side.fails("INVALID_REQUEST", side.call(DescribeTopicPartitions, { topics, cursor }));
    }
  },
};
