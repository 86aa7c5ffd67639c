// Prints the settings of a broker that differ from their defaults.
//
//   deno run --allow-net --allow-sys docs/examples/describe_configs.ts localhost:9092 1

import process from "node:process";
import { connectBroker } from "kafka-wire";
import { ConfigResourceType, ConfigSource } from "kafka-wire/messages";
import { DescribeConfigs } from "kafka-wire/messages/describe-configs";

const [bootstrap, brokerId = "1"] = process.argv.slice(2);
if (bootstrap === undefined) throw new Error("Usage: describe_configs.ts HOST:PORT [NODE]");
const { hostname: host, port } = new URL(`kafka://${bootstrap}`);
const client = await connectBroker({ host, port: Number(port) });

const resource = {
  resourceType: ConfigResourceType.BROKER,
  resourceName: brokerId,
  configurationKeys: null,
};
const { results } = await client.call(DescribeConfigs, { resources: [resource] });
for (const { errorCode, errorMessage, configs } of results) {
  if (errorCode !== 0) throw new Error(`Cannot describe broker ${brokerId}: ${errorMessage}`);
  for (const { name, value, configSource } of configs) {
    if (configSource !== ConfigSource.DEFAULT_CONFIG) console.log(`${name}=${value ?? ""}`);
  }
}
await client.close();
