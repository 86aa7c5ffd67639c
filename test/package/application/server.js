// For Node, Deno and Bun. It must also exit by itself once everything is closed.

import { readFileSync } from "node:fs";
import process from "node:process";
import { setTimeout } from "node:timers";
import { connectCluster } from "kafka-wire";
import { startCluster } from "kafka-wire/testing";
import { checkBroker, checkRoundTrip, checkVectors } from "./checks.js";

const vectors = checkVectors(JSON.parse(readFileSync("vectors.json", "utf8")));
const kafka = await startCluster({ brokers: 3, topics: [{ name: "orders" }] });
const client = await connectCluster({ bootstrapServers: kafka.bootstrapServers });
const codecs = await checkBroker(client);
await kafka.close();
// This cluster is in another process and keeps running, so it does not close a leaked socket.
const records = await checkRoundTrip({ bootstrapServers: process.argv[2] });
console.log(JSON.stringify({ vectors, codecs, records }));

setTimeout(() => {
  throw new Error("A timer or a socket keeps the process alive.");
}, 2_000).unref();
