// `await using`, which needs TypeScript's `esnext.disposable` library. It exits once both are closed.

import { connectConsumer, connectProducer } from "kafka-wire";
import { startCluster } from "kafka-wire/testing";

await using kafka = await startCluster({ topics: [{ name: "orders" }] });
const { bootstrapServers } = kafka;

await using producer = await connectProducer({ bootstrapServers });
await producer.send({ topic: "orders", value: "paid" });

await using consumer = await connectConsumer({
  bootstrapServers,
  groupId: "billing",
  topics: ["orders"],
  acknowledgementMode: "implicit",
});
for await (const record of consumer) {
  console.log(record.text());
  break;
}
