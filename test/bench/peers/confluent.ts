// @confluentinc/kafka-javascript is optional, so this file cannot use its type declarations.

import type { Acks, Client, OutgoingRecord, Subscription, Target, Usage } from "./client.ts";
import { COMMIT_INTERVAL_MS, requirePackage } from "./client.ts";

export const CONFLUENT_PACKAGE = "@confluentinc/kafka-javascript";
/** Where it is installed. `npm ci` would delete it from the folder of the other peers. */
export const CONFLUENT_FOLDER = "build/confluent";
const RECORDS_PER_CONSUME = 1_000;
const FLUSH_TIMEOUT_MS = 60_000;

/** A call of `sendAll`, which each of its delivery reports carries. */
interface Call {
  remaining: number;
  resolve(): void;
}

/**
 * Uses its callback API. Its `KafkaJS` API is built on that, and needs about 1.6 times the CPU.
 *
 * With the API `flush`, a call waits until the producer's queue is empty. It then needs no delivery
 * report for each record, and those cost more than sending does.
 */
export async function loadConfluent({ brokers, clientId }: Target, usage: Usage): Promise<Client> {
  const folder = new URL(`../../../../${CONFLUENT_FOLDER}/`, import.meta.url); // From the bundle.
  const { KafkaConsumer, Producer } = await requirePackage(CONFLUENT_PACKAGE, folder);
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

  return {
    async connectProducer(acks) {
      const producer = new Producer({ ...configureProducer(acks), dr_cb: true });
      producer.on("delivery-report", (error: Error | null, { opaque: call }: { opaque: Call }) => {
        if (error) throw error;
        if (--call.remaining === 0) call.resolve();
      });
      await promisify(producer.connect).call(producer, { allTopics: false });
      producer.setPollInBackground(true);
      const flush = promisify(producer.flush).bind(producer);
      function produce(records: OutgoingRecord[], call?: Call): void {
        for (const { topic, key, value } of records) {
          producer.produce(topic, null, Buffer.from(value), key, null, call);
        }
      }
      function sendAll(records: OutgoingRecord[]): Promise<void> {
        if (usage.api === "flush") {
          produce(records);
          return flush(FLUSH_TIMEOUT_MS);
        }
        return new Promise((resolve) => produce(records, { remaining: records.length, resolve }));
      }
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
}
