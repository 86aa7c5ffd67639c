import { expect, it } from "vitest";
import { connectCluster } from "kafka-wire";
import { ListOffsets } from "kafka-wire/messages/list-offsets";
import { startCluster } from "kafka-wire/testing";
import { eventually } from "../../support/eventually.ts";

it("connectCluster over real sockets follows leaders, survives a killed broker and closes cleanly", async () => {
  const cluster = await startCluster({ brokers: 3, topics: [{ name: "orders", partitions: 3 }] });
  const { bootstrapServers } = cluster;
  try {
    const client = await connectCluster({ bootstrapServers });
    const listOffsets = async (partition: number) => {
      const topics = [{
        name: "orders",
        partitions: [{ partitionIndex: partition, timestamp: -1n }],
      }];
      const route = { leader: "orders", partition };
      const response = await client.call(ListOffsets, { topics }, { route, idempotent: true });
      return response.topics[0]!.partitions[0]!.errorCode;
    };
    expect(await Promise.all([0, 1, 2].map(listOffsets))).toEqual([0, 0, 0]);

    const calls = Array.from({ length: 200 }, (_, i) => listOffsets(i % 3));
    cluster.stop(cluster.findLeader("orders", 1), "reset");
    expect(await Promise.all(calls)).toEqual(calls.map(() => 0));

    await client.close();
    await eventually(() => {
      for (const broker of cluster.brokers) expect(broker.openConnections).toBe(0);
    });
  } finally {
    await cluster.close();
  }
});
