import type { Client, OutgoingRecord, Target, Usage } from "./client.ts";
import { COMMIT_INTERVAL_MS, requirePackage } from "./client.ts";

/** The API `require` loads its CommonJS build. */
export async function loadKafkatsClient(
  { brokers, clientId, ca }: Target,
  usage: Usage,
): Promise<Client> {
  const { codec, KafkaClient, topic }: typeof import("@kafkats/client") = usage.api === "require"
    ? await requirePackage("@kafkats/client")
    : await import("@kafkats/client");
  const codecs = { key: codec.string(), value: codec.string() };
  let lastTopic = topic("" as string, codecs);
  function getTopic(name: string) {
    if (lastTopic.topic !== name) lastTopic = topic(name, codecs);
    return lastTopic;
  }
  async function connect() {
    const client = new KafkaClient({
      clientId,
      brokers,
      logLevel: "silent",
      // It would send the IP address as the server name, which Deno rejects.
      ...ca && { tls: { enabled: true, ca, servername: "localhost" } },
      ...usage.client,
    });
    await client.connect();
    return client;
  }
  return {
    async connectProducer(acks) {
      const idempotent = acks === "all";
      const client = await connect();
      const producer = client.producer({
        acks: idempotent ? "all" : "leader",
        idempotent,
        ...usage.producer,
      });
      const send = (record: OutgoingRecord) => producer.send(getTopic(record.topic), record);
      return {
        send,
        sendToTopics: (records) => Promise.all(records.map(send)),
        sendAll: (records) => producer.send(getTopic(records[0]!.topic), records),
      };
    },
    async consume({ groupId, topics, from }, handle) {
      const client = await connect();
      const consumer = client.consumer({
        groupId,
        autoOffsetReset: from,
        checkCrcs: false, // The other peers do not check them either.
        ...usage.consumer,
      });
      const running = consumer.runBatch(topics, (records) => {
        for (const { key, value } of records) handle(key, value);
        return Promise.resolve();
      }, { autoCommitIntervalMs: COMMIT_INTERVAL_MS });
      return async () => {
        consumer.stop();
        await running;
        await client.disconnect();
      };
    },
  };
}
