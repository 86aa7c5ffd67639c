// Prints how far a consumer group is behind, for each partition in which it has committed an offset.
//
//   deno run --allow-net --allow-sys docs/examples/lag.ts localhost:9092 billing

import process from "node:process";
import { connectCluster, throwOnError } from "kafka-wire";
import { ListOffsets, OffsetFetch, OffsetSpec } from "kafka-wire/messages";

const [bootstrapServers, groupId] = process.argv.slice(2);
if (!bootstrapServers || !groupId) throw new Error("Usage: lag.ts HOST:PORT,… GROUP");
const client = await connectCluster({ bootstrapServers });
const request = { groupId, topics: null }; // All topics
const route = { coordinator: "group", key: groupId } as const;
const { topics } = throwOnError(
  await client.call(OffsetFetch, request, { route, idempotent: true }),
);

console.log("TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG");
for (const { name, partitions } of topics) {
  for (const { partitionIndex, committedOffset } of partitions) {
    if (committedOffset < 0n) continue;
    const end = await findEnd(name, partitionIndex);
    console.log(`${name} ${partitionIndex} ${committedOffset} ${end} ${end - committedOffset}`);
  }
}
await client.close();

/** Like Kafka's own tool, it includes the records of open transactions. */
async function findEnd(name: string, partition: number): Promise<bigint> {
  const partitions = [{ partitionIndex: partition, timestamp: OffsetSpec.LATEST }];
  const request = { replicaId: -1, topics: [{ name, partitions }] };
  const route = { leader: name, partition };
  const { topics } = throwOnError(
    await client.call(ListOffsets, request, { route, idempotent: true }),
  );
  return topics[0]!.partitions[0]!.offset;
}
