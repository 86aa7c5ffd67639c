// Prints the `acks` that the cluster sets for a client ID (KIP-649), whenever it changes, until
// Ctrl-C. No Kafka release supports this, so use `kafka-wire serve --client-configs`.
//
//   deno run --allow-net --allow-sys docs/examples/follow_config.ts localhost:9092 shop

import process from "node:process";
import { followConfig } from "kafka-wire/dynamic-config";
import { connectCluster } from "kafka-wire";

const [bootstrapServers, clientId] = process.argv.slice(2);
if (!bootstrapServers || !clientId) {
  throw new Error("Usage: follow_config.ts HOST:PORT,… CLIENT_ID");
}
const client = await connectCluster({ bootstrapServers, clientId });
const follower = followConfig(client, {
  clientId,
  role: "producer",
  config: { acks: -1 },
  metadataMaxAgeMs: 500, // The polling interval. The default is five minutes.
});
process.once("SIGINT", () => follower.stop());

console.log(`acks is ${follower.values.acks}`);
for await (const event of follower.events()) {
  if (event.type === "applied") console.log(`acks is ${follower.values.acks}`);
  if (event.type === "disabled") console.log("The cluster does not support client configs.");
}
await client.close();
