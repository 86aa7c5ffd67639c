import { type Client, COMMIT_INTERVAL_MS, type OutgoingRecord, type Target } from "./client.ts";

/** kafka-wire has its default options for batching, fetching and timeouts in every case. */
export async function loadKafkaWire({ brokers, clientId, ca }: Target): Promise<Client> {
  const { connectConsumer, connectProducer } = await import("kafka-wire");
  const options = { bootstrapServers: brokers.join(), clientId, ...ca && { tls: { ca } } };
  return {
    async connectProducer(acks) {
      const producer = await connectProducer({ ...options, acks });
      const send = (record: OutgoingRecord) => producer.send(record);
      const ready = () => producer.ready();
      return { send, sendAll: (records) => Promise.all(records.map(send)), ready };
    },
    async consume({ groupId, topics, from }, handle) {
      const consumer = await connectConsumer({
        ...options,
        groupId,
        topics,
        autoOffsetReset: from,
        autoCommitIntervalMs: COMMIT_INTERVAL_MS,
      });
      void (async () => {
        for await (const { key, value } of consumer) handle(key, value);
      })();
      return () => consumer.close();
    },
  };
}
