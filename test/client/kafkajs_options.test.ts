import { describe, expect, it } from "vitest";
import { connectConsumer, connectProducer } from "../../mod.ts";

describe("an option of kafkajs", () => {
  for (
    const [connect, name, equivalent] of [
      [connectProducer, "allowAutoTopicCreation", "allowAutoCreateTopics"],
      [connectProducer, "brokers", "bootstrapServers"],
      [connectProducer, "connectionTimeout", "connectTimeoutMs"],
      [connectProducer, "createPartitioner", "partitioner"],
      [connectProducer, "idempotent", "enableIdempotence"],
      [connectProducer, "retry", "deliveryTimeoutMs"],
      [connectConsumer, "autoCommit", "enableAutoCommit"],
      [connectConsumer, "fromBeginning", "autoOffsetReset"],
      [connectConsumer, "maxBytes", "fetchMaxBytes"],
      [connectConsumer, "maxBytesPerPartition", "maxPartitionFetchBytes"],
      [connectConsumer, "maxWaitTimeInMs", "fetchMaxWaitMs"],
      [connectConsumer, "minBytes", "fetchMinBytes"],
      [connectConsumer, "partitionAssigners", "partitionAssignmentStrategy"],
      [connectConsumer, "readUncommitted", "isolationLevel"],
      [connectConsumer, "rebalanceTimeout", "maxPollIntervalMs"],
    ] as const
  ) {
    it(`named ${name} is rejected with the suggestion ${equivalent}`, async () => {
      await expect(connect({ [name]: true } as never))
        .rejects.toThrow(`Unknown option "${name}". Did you mean "${equivalent}"?`);
    });
  }

  it("has no suggestion that belongs to another kind of client", async () => {
    await expect(connectProducer({ bootstrapServers: "b1:9091", fromBeginning: true } as never))
      .rejects.toThrow(/^Unknown option "fromBeginning".$/);
  });
});
