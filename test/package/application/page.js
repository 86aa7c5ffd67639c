// For browsers. It posts its result to the server, so the browser needs no driver.

import { connectCluster } from "kafka-wire";
import { FakeCluster, memoryDial } from "kafka-wire/testing";
import { checkBroker, checkVectors } from "./checks.js";

const vectors = checkVectors(await (await fetch("/vectors.json")).json());
const kafka = new FakeCluster({ brokers: 3, topics: [{ name: "orders" }] });
const { bootstrapServers } = kafka;
const client = await connectCluster({ dialer: memoryDial(kafka.brokers), bootstrapServers });
const codecs = await checkBroker(client);
await fetch("/result", { method: "POST", body: JSON.stringify({ vectors, codecs }) });
