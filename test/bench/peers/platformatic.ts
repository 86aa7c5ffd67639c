import { type Client, COMMIT_INTERVAL_MS, type Target, type Usage } from "./client.ts";

/**
 * With the API `asStream`, single records go through a stream, which gets the producer's options.
 * `for await` replaces the consumer's events, which are faster.
 */
export async function loadPlatformatic(
  { brokers, clientId, ca }: Target,
  usage: Usage,
): Promise<Client> {
  const { Consumer, Producer, stringSerializers } = await import("@platformatic/kafka");
  const options = {
    clientId,
    bootstrapBrokers: brokers,
    metadataMaxAge: 300_000, // As in the other clients. Its default is 5 s.
    ...ca && { tls: { ca } },
    ...usage.client,
  };
  return {
    connectProducer(acks) {
      const idempotent = acks === "all";
      const producer = new Producer({
        ...options,
        idempotent,
        acks: idempotent ? -1 : 1,
        serializers: stringSerializers,
      });
      const stream = usage.api === "asStream" ? producer.asStream({ ...usage.producer }) : null;
      // The stream reports acknowledgements by batch, in the order of the writes.
      const pending: (() => void)[] = [];
      stream?.on("flush", ({ count }) => pending.splice(0, count).forEach((resolve) => resolve()));
      return Promise.resolve({
        send(record) {
          if (!stream) return producer.send({ messages: [record] });
          return new Promise<void>((resolve) => {
            pending.push(resolve);
            stream.write(record);
          });
        },
        sendAll: (messages) => producer.send({ messages }),
      });
    },
    async consume({ groupId, topics, from }, handle) {
      const autocommit = COMMIT_INTERVAL_MS;
      const consumer = new Consumer({ ...options, groupId, autocommit, ...usage.consumer });
      const stream = await consumer.consume({ topics, mode: from });
      if (usage.api === "for await") {
        void (async () => {
          for await (const { key, value } of stream) handle(key, value);
        })().catch(() => {}); // Closing ends the loop with an error.
      } else stream.on("data", ({ key, value }) => handle(key, value));
      return async () => await consumer.close(true);
    },
  };
}
