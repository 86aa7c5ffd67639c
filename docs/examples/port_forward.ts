// Reaches a broker through a forwarded port by redirecting its advertised name.
//
//   deno run --allow-net --allow-sys docs/examples/port_forward.ts broker-1.internal:9092 '*.internal => 127.0.0.1:19092'

import process from "node:process";
import { ClientError, connectBroker, parseRedirector } from "kafka-wire";
import { DescribeCluster } from "kafka-wire/messages/describe-cluster";

const [advertised, rule = ""] = process.argv.slice(2);
if (advertised === undefined) throw new Error("Usage: port_forward.ts HOST:PORT [RULE]");
const { hostname: host, port } = new URL(`kafka://${advertised}`);
const endpoint = { host, port: Number(port || 9092) };
const redirector = parseRedirector(rule);

try {
  const client = await connectBroker({ ...endpoint, redirector });
  const { clusterId } = await client.call(DescribeCluster, {
    includeClusterAuthorizedOperations: false,
  });
  console.log(`cluster ${clusterId}`);
  await client.close();
} catch (error) {
  if (!(error instanceof ClientError)) throw error;
  console.error(error.message); // Includes the advertised and the redirected address.
  process.exitCode = 1;
}
