// Scenarios that show the deliberate differences. Each needs an entry in known_differences.ts.

import { IsolationLevel } from "../../../codec/protocol/enums.ts";
import { CreateTopics } from "../../../codec/protocol/messages/create-topics.ts";
import { Producer } from "./helpers/producer.ts";
import type { Scenarios } from "./side.ts";
import { createBatch, Topic } from "./helpers/topic.ts";

export const limitationScenarios: Scenarios = {
  async "lists aborted transactions in a short fetch"(side) {
    const topic = await Topic.create(side);
    const producer = await Producer.start(side, topic, 2);
    await topic.produce(createBatch());
    await producer.send(0);
    await producer.end("abort");
    await topic.fetch({ isolationLevel: IsolationLevel.READ_COMMITTED, partitionMaxBytes: 1 });
  },

  async "validates a topic without creating it"(side) {
    const topic = { name: side.name("topic"), numPartitions: 1, replicationFactor: 1 };
    const topics = [{ ...topic, assignments: [], configs: [] }];
    await side.call(CreateTopics, { topics, validateOnly: true });
  },
};
