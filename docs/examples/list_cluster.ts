// Lists the brokers by pod (KIP-1095) and rack, with the partitions that each one leads.
// Kafka versions without pods report every broker under "no pod".
//
//   deno run --allow-net --allow-sys docs/examples/list_cluster.ts localhost:9092,localhost:9093

import process from "node:process";
import { connectCluster } from "kafka-wire";

const [bootstrapServers] = process.argv.slice(2);
if (bootstrapServers === undefined) throw new Error("Usage: list_cluster.ts HOST:PORT,…");
const client = await connectCluster({ bootstrapServers, topics: null });
const view = client.view();
await client.close();

console.log(`cluster ${view.clusterId}`);
for (const [pod, nodeIds] of view.nodesByPod()) {
  console.log(pod === null ? "no pod" : `pod ${pod}`);
  for (const { nodeId, host, port, rack } of view.nodes) {
    if (!nodeIds.includes(nodeId)) continue;
    console.log(
      `  ${nodeId} at ${host}:${port}, rack ${rack ?? "none"}${formatLeaderships(nodeId)}`,
    );
  }
}

function formatLeaderships(nodeId: number): string {
  return view.topics.map((topic) => {
    const led = view.partitionsOf(topic).filter(({ leaderId }) => leaderId === nodeId);
    return led.length === 0
      ? ""
      : `, leads ${topic}: ${led.map(({ partition }) => partition).join(" ")}`;
  }).join("");
}
