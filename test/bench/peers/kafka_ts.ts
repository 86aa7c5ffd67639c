import type { Client, OutgoingRecord, Target, Usage } from "./client.ts";
import { requirePackage } from "./client.ts";

/** kafka-ts always uses `acks=all` and idempotence, and commits after each fetch. */
export async function loadKafkaTs(
  { brokers, clientId, ca }: Target,
  usage: Usage,
): Promise<Client> {
  const { createKafkaClient }: typeof import("kafka-ts") = await requirePackage("kafka-ts");
  const bootstrapServers = brokers.map((address) => {
    const colon = address.lastIndexOf(":");
    return { host: address.slice(0, colon), port: Number(address.slice(colon + 1)) };
  });
  const ssl = ca ? { ca } : null;
  const kafka = createKafkaClient({ bootstrapServers, clientId, ssl, ...usage.client });
  return {
    connectProducer() {
      const producer = kafka.createProducer({ ...usage.producer });
      const sendAll = (records: OutgoingRecord[]) => producer.send(records);
      return Promise.resolve({ send: (record) => sendAll([record]), sendAll });
    },
    async consume({ groupId, topics, from }, handle) {
      const consumer = await kafka.startConsumer({
        groupId,
        topics,
        fromTimestamp: from === "earliest" ? -2n : -1n,
        onBatch: (records) => records.forEach(({ key, value }) => handle(key, value)),
        ...usage.consumer,
      });
      return () => consumer.close();
    },
  };
}
