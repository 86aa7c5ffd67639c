// For Node, Deno and Bun. It must also exit by itself once the cluster is closed.

import { readFileSync } from "node:fs";
import { connectCluster } from "kafka-wire";
import { startCluster } from "kafka-wire/testing";
import { checkBroker, checkVectors } from "./checks.js";

const vectors = checkVectors(JSON.parse(readFileSync("vectors.json", "utf8")));
const kafka = await startCluster({ brokers: 3, topics: [{ name: "orders" }] });
const client = await connectCluster({ bootstrapServers: kafka.bootstrapServers });
const codecs = await checkBroker(client);
await kafka.close();
console.log(JSON.stringify({ vectors, codecs }));
