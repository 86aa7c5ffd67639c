// A console producer and consumer for test/interop/fake_cluster_clients.deep.ts. It is in this
// folder because @platformatic/kafka is installed here.
//
//   node platformatic_client.mjs HOST:PORT,… TOPIC                  produces KEY:VALUE lines
//   node platformatic_client.mjs HOST:PORT,… TOPIC GROUP PROTOCOL   prints values until SIGINT

import process from "node:process";
import { createInterface } from "node:readline";
import { Consumer, Producer, stringDeserializers, stringSerializers } from "@platformatic/kafka";

const [bootstrapServers, topic, groupId, groupProtocol] = process.argv.slice(2);
const options = { clientId: "platformatic", bootstrapBrokers: bootstrapServers.split(",") };

if (groupId === undefined) {
  const producer = new Producer({ ...options, idempotent: true, serializers: stringSerializers });
  const messages = [];
  for await (const line of createInterface({ input: process.stdin })) {
    const [key, value] = line.split(":");
    messages.push({ topic, key, value });
  }
  await producer.send({ messages, acks: -1 });
  await producer.close();
} else {
  const consumer = new Consumer({
    ...options,
    groupId,
    groupProtocol,
    ...groupProtocol === "classic" && { heartbeatInterval: 200 },
    deserializers: stringDeserializers,
  });
  const stream = await consumer.consume({
    topics: [topic],
    mode: "committed",
    fallbackMode: "earliest",
    maxWaitTime: 200,
  });
  process.once("SIGINT", () => stream.close());
  for await (const { value } of stream) console.log(value);
  await consumer.close();
}
