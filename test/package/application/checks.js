// The checks that every runtime runs against the installed package. They use only web APIs.

import { connectConsumer, connectProducer, throwOnError } from "kafka-wire";
import { formatJson } from "kafka-wire/json";
import { Fetch, findMessage, findShape, Produce } from "kafka-wire/messages";
import { encodeBatch, readFetchedRecords } from "kafka-wire/records";

/** Returns the number of golden vectors that round-trip to Kafka's bytes and JSON. */
export function checkVectors(vectors) {
  return vectors.filter(({ message, version, hex, json }) => {
    const codec = findMessage(message);
    const body = Uint8Array.from(hex.match(/../g) ?? [], (pair) => parseInt(pair, 16));
    const decoded = codec.decode(body, version);
    const encoded = codec.encode(decoded, version);
    return encoded.length === body.length && encoded.every((byte, i) => byte === body[i]) &&
      formatJson(findShape(message), decoded, version) === json;
  }).length;
}

/**
 * Produces a large record with each codec to the topic `orders`, and closes the client. Returns
 * the codecs whose record it has fetched unchanged.
 */
export async function checkBroker(client) {
  const options = { route: { leader: "orders", partition: 0 }, idempotent: true };
  const createValue = (codec) => `${codec} `.repeat(20_000);
  for (const codec of ["none", "gzip", "snappy", "lz4"]) {
    const [key, value] = [codec, createValue(codec)].map((text) => new TextEncoder().encode(text));
    const records = await encodeBatch({ codec, records: [{ timestamp: 0n, key, value }] });
    const topicData = [{ name: "orders", partitionData: [{ index: 0, records }] }];
    throwOnError(await client.call(Produce, { acks: -1, timeoutMs: 10_000, topicData }, options));
  }
  const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1 << 20 }];
  const request = { maxWaitMs: 0, minBytes: 0, topics: [{ topic: "orders", partitions }] };
  const { responses } = throwOnError(await client.call(Fetch, request, options));
  await client.close();
  const codecs = [];
  for await (const { key, value } of readFetchedRecords(responses[0].partitions[0], 0n)) {
    const [codec, text] = [key, value].map((bytes) => new TextDecoder().decode(bytes));
    if (text === createValue(codec)) codecs.push(codec);
  }
  return codecs;
}

/**
 * Sends a record to the topic `events` and consumes it in a group, once with each group protocol.
 * Returns what the consumers received. The second would receive the first record without a commit.
 */
export async function checkRoundTrip(options, compressionType = "gzip") {
  const received = [];
  const producer = await connectProducer({ ...options, compressionType });
  for (const groupProtocol of ["classic", "consumer"]) {
    const value = JSON.stringify({ groupProtocol });
    await producer.send({ topic: "events", key: "42", value, headers: { currency: "€" } });
    const group = { groupId: "billing", groupProtocol, topics: ["events"] };
    const consumer = await connectConsumer({
      ...options,
      ...group,
      acknowledgementMode: "implicit",
    });
    for await (const record of consumer) {
      const { groupProtocol } = JSON.parse(record.value.slice());
      received.push(`${record.offset} ${groupProtocol} ${record.headers[0].value}`);
      await consumer.commit(record);
      break;
    }
    await consumer.close();
  }
  await producer.close();
  return received;
}
