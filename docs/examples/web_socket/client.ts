// Lists the brokers through a WebSocket tunnel. Apart from `Deno.args`, the same code runs in a
// browser, where the tunnel must allow the page's origin instead of "none".
//
//   kafka-wire tunnel --allow-origin none --allow-broker localhost:9092
//   deno run --allow-net docs/examples/web_socket/client.ts [TUNNEL] [BROKER]

import { connectBroker } from "kafka-wire";
import { webSocketDialer } from "kafka-wire/client-parts";
import { DescribeCluster } from "kafka-wire/messages/describe-cluster";

const [tunnel = "ws://127.0.0.1:8080", address = "localhost:9092"] = Deno.args;
const { hostname: host, port } = new URL(`kafka://${address}`);
const dialer = webSocketDialer(WebSocket, ({ host, port }) => `${tunnel}/${host}:${port}`);
const client = await connectBroker({ dialer, host, port: Number(port || 9092) });
const { clusterId, brokers } = await client.call(DescribeCluster, {});
console.log(`cluster ${clusterId}`);
for (const { brokerId, host, port } of brokers) console.log(`${brokerId} at ${host}:${port}`);
await client.close();
