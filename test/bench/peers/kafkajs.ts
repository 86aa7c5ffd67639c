import type { ISocketFactory, TopicPartitionOffset } from "kafkajs";
import type { Client, OutgoingRecord, Target, Usage } from "./client.ts";
import { COMMIT_INTERVAL_MS, requirePackage } from "./client.ts";

export async function loadKafkajs(
  { brokers, clientId, ca }: Target,
  usage: Usage,
): Promise<Client> {
  const { Kafka, logLevel }: typeof import("kafkajs") = await requirePackage("kafkajs");
  const { connect } = await requirePackage(ca ? "node:tls" : "node:net");
  // Its own sockets have Nagle's algorithm on.
  const socketFactory: ISocketFactory = ({ host, port, onConnect }) =>
    connect({ host, port, ca }, onConnect).setNoDelay();
  const kafka = new Kafka({
    brokers,
    clientId,
    socketFactory,
    logLevel: logLevel.NOTHING,
    ...usage.client,
  });
  return {
    async connectProducer(acksOption) {
      const acks = acksOption === "all" ? -1 : 1;
      const producer = kafka.producer({ idempotent: acksOption === "all", ...usage.producer });
      await producer.connect();
      const sendAll = (messages: OutgoingRecord[]) =>
        producer.send({ topic: messages[0]!.topic, acks, messages });
      const sendToTopics = (records: OutgoingRecord[]) => {
        const topicMessages = records.map((it) => ({ topic: it.topic, messages: [it] }));
        return producer.sendBatch({ acks, topicMessages });
      };
      return { send: (record) => sendAll([record]), sendAll, sendToTopics };
    },
    async consume({ groupId, topics, from }, handle) {
      const consumer = kafka.consumer({ groupId, ...usage.consumer });
      await consumer.connect();
      await consumer.subscribe({ topics, fromBeginning: from === "earliest" });
      // With `autoCommit`, it would wait for a commit after every batch, whatever the interval.
      const offsets = new Map<number, TopicPartitionOffset>();
      const timer = setInterval(() => {
        if (offsets.size > 0) void consumer.commitOffsets([...offsets.values()]);
        offsets.clear();
      }, COMMIT_INTERVAL_MS);
      await consumer.run({
        autoCommit: false,
        eachBatch({ batch }) {
          const { topic, partition, messages } = batch;
          for (const { key, value } of messages) handle(key, value);
          offsets.set(partition, { topic, partition, offset: `${Number(batch.lastOffset()) + 1}` });
          return Promise.resolve();
        },
      });
      return () => {
        clearInterval(timer);
        return consumer.disconnect();
      };
    },
  };
}
