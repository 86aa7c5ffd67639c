// For Node, Deno and Bun. It must also exit by itself once the cluster is closed.

import { readFileSync } from "node:fs";
import * as records from "kafka-wire/records";
import { startCluster } from "kafka-wire/testing";
import { checkBroker, checkVectors } from "./checks.js";

const platform = await import("Deno" in globalThis ? "kafka-wire/deno" : "kafka-wire/node");
const vectors = checkVectors(JSON.parse(readFileSync("vectors.json", "utf8")));
const kafka = await startCluster({ brokers: 3, topics: [{ name: "orders" }] });
const client = await platform.connectCluster({ bootstrapServers: kafka.bootstrapServers });
const codecs = await checkBroker(client, records);
await kafka.close();
console.log(JSON.stringify({ vectors, codecs }));
