// Jest without configuration. It runs tests in a sandbox with its own globals, and has no ES modules.

const { connectCluster, connectConsumer, connectProducer, DecodeError } = require("kafka-wire");
const { decodeMetadataResponse, Metadata } = require("kafka-wire/messages/metadata");
const { encodeBatch, openBatch, readBatches } = require("kafka-wire/records");
const { FakeCluster, memoryDial, startCluster } = require("kafka-wire/testing");

test("entry points share their error classes", () => {
  expect(() => decodeMetadataResponse(Buffer.alloc(3), 12)).toThrow(DecodeError);
});

test("a gzip batch round-trips", async () => {
  const records = [{ timestamp: 0n, value: Buffer.from("paid") }];
  const [batch] = readBatches(await encodeBatch({ codec: "gzip", records }));
  const [record] = await openBatch(batch);
  expect(Buffer.from(record.value).toString()).toBe("paid");
});

test("a client calls the fake cluster", async () => {
  const kafka = await startCluster({ topics: [{ name: "orders" }] });
  try {
    const client = await connectCluster({ bootstrapServers: kafka.bootstrapServers });
    const { topics } = await client.call(Metadata, { topics: null });
    await client.close();
    expect(topics.map(({ name }) => name)).toContain("orders");
  } finally {
    await kafka.close();
  }
});

test("a record reaches a group in memory while the timers are fake", async () => {
  jest.useFakeTimers();
  const kafka = new FakeCluster({ topics: [{ name: "orders" }] });
  const options = { dialer: memoryDial(kafka.brokers), bootstrapServers: kafka.bootstrapServers };
  const producer = await connectProducer(options);
  await producer.send({ topic: "orders", value: "paid" });
  await producer.close();
  const consumer = await connectConsumer({
    ...options,
    groupId: "billing",
    topics: ["orders"],
    acknowledgementMode: "implicit",
  });
  const next = consumer[Symbol.asyncIterator]().next();
  await jest.advanceTimersByTimeAsync(10_000);
  expect((await next).value.offset).toBe(0n);
  jest.useRealTimers();
  await consumer.close({ timeoutMs: 0 });
});
