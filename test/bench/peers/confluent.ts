// @confluentinc/kafka-javascript is optional, so this file cannot use its type declarations.

import type { Acks, Client, OutgoingRecord, Subscription, Target, Usage } from "./client.ts";
import { COMMIT_INTERVAL_MS, requirePackage } from "./client.ts";

export const CONFLUENT_PACKAGE = "@confluentinc/kafka-javascript";
/** Where it is installed. `npm ci` would delete it from the folder of the other peers. */
export const CONFLUENT_FOLDER = "build/confluent";
const RECORDS_PER_CONSUME = 1_000;

interface Message {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
}

/** A call of `sendAll`, which each of its delivery reports carries. */
interface Call {
  remaining: number;
  resolve(): void;
  reject(error: Error): void;
}

/** Uses its callback API, or with the API `KafkaJS` the promises that are built on that. */
export async function loadConfluent({ brokers, clientId }: Target, usage: Usage): Promise<Client> {
  const folder = new URL(`../../../../${CONFLUENT_FOLDER}/`, import.meta.url); // From the bundle.
  const { KafkaConsumer, KafkaJS, Producer } = await requirePackage(CONFLUENT_PACKAGE, folder);
  const { Buffer } = await import("node:buffer");
  const { promisify } = await import("node:util");
  const config = { "bootstrap.servers": brokers.join(), "client.id": clientId, "log_level": 0 };
  const configureProducer = (acks: Acks) => ({
    ...config,
    "acks": acks === "all" ? -1 : 1,
    "enable.idempotence": acks === "all",
    ...usage.producer,
  });
  const configureConsumer = ({ groupId, from }: Subscription) => ({
    ...config,
    "group.id": groupId,
    "auto.offset.reset": from,
    "auto.commit.interval.ms": COMMIT_INTERVAL_MS,
    "fetch.queue.backoff.ms": 10, // By default, it stops fetching for 1 s when its queue is full.
    ...usage.consumer,
  });

  const withPromises: Client = {
    async connectProducer(acks) {
      const producer = new KafkaJS.Kafka().producer(configureProducer(acks));
      await producer.connect();
      const sendAll = (messages: OutgoingRecord[]) =>
        producer.send({ topic: messages[0]!.topic, messages });
      return { send: (record) => sendAll([record]), sendAll };
    },
    async consume(subscription, handle) {
      const consumer = new KafkaJS.Kafka().consumer(configureConsumer(subscription));
      await consumer.connect();
      await consumer.subscribe({ topics: subscription.topics });
      await consumer.run({
        eachBatch({ batch }: { batch: { messages: Message[] } }) {
          for (const { key, value } of batch.messages) handle(key, value);
        },
      });
      return () => consumer.disconnect();
    },
  };

  const withCallbacks: Client = {
    async connectProducer(acks) {
      const producer = new Producer({ ...configureProducer(acks), dr_cb: true });
      producer.on("delivery-report", (error: Error | null, { opaque: call }: { opaque: Call }) => {
        if (error) call.reject(error);
        else if (--call.remaining === 0) call.resolve();
      });
      await promisify(producer.connect).call(producer, { allTopics: false });
      producer.setPollInBackground(true);
      const sendAll = (records: OutgoingRecord[]) =>
        new Promise<void>((resolve, reject) => {
          const call: Call = { remaining: records.length, resolve, reject };
          for (const { topic, key, value } of records) {
            producer.produce(topic, null, Buffer.from(value), key, null, call);
          }
        });
      return { send: (record) => sendAll([record]), sendAll };
    },
    async consume(subscription, handle) {
      const consumer = new KafkaConsumer(configureConsumer(subscription));
      await promisify(consumer.connect).call(consumer, { allTopics: false });
      consumer.subscribe(subscription.topics);
      consumer.setDefaultIsTimeoutOnlyForFirstMessage(true);
      const consume = promisify(consumer.consume).bind(consumer);
      let isOpen = true;
      const running = (async () => {
        while (isOpen) {
          for (const { key, value } of await consume(RECORDS_PER_CONSUME)) handle(key, value);
        }
      })();
      return async () => {
        isOpen = false;
        await running;
        await promisify(consumer.disconnect).call(consumer);
      };
    },
  };

  return usage.api === "KafkaJS" ? withPromises : withCallbacks;
}
