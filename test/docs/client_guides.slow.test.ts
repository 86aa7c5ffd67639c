// Runs every example in the guides to the producer, the consumer and the cluster client.

import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import stream from "node:stream";
import { SchemaRegistry } from "@kafkajs/confluent-schema-registry";
import {
  connectAdmin,
  connectCluster,
  connectShareConsumer,
  type ConsumerRecord,
  ErrorCode,
  type Transaction,
} from "kafka-wire";
import { FetchServer } from "kafka-wire/messages";
import { readBatches } from "kafka-wire/records";
import kafkajs from "kafkajs";
import { expect, onTestFinished } from "vitest";
import { eventually } from "../support/eventually.ts";
import { describeGuide, type Section } from "./guide_runner.ts";

/** Runs the next example, which loops over `consumer`, until `check` passes. */
async function runUntil(
  section: Section,
  check: () => unknown,
  variables: object,
): Promise<void> {
  const consumer = await section.connectConsumer();
  await Promise.all([
    section.run({ consumer, ...variables }),
    eventually(check).finally(() => consumer.close()),
  ]);
}

/** Returns a function that records its first argument in `calls`. */
function createSpy(run: () => unknown = () => {}) {
  const calls: unknown[] = [];
  return Object.assign((argument: unknown) => (calls.push(argument), run()), { calls });
}

/** Returns a function that does not resolve before `release` is called. */
function createSlowHandler() {
  let release = () => {};
  const released = new Promise<void>((resolve) => release = resolve);
  return { bill: createSpy(() => released), release };
}

/** Returns a logger that adds each message to `lines`, after its level. */
function createLogger(lines: string[]): object {
  return new Proxy(
    {},
    { get: (_, level: string) => (text: string) => lines.push(`${level} ${text}`) },
  );
}

describeGuide("README.md", {
  async "Produce and consume"(section) {
    const running = section.run();
    await eventually(() => expect(section.lines).toEqual(["paid"]));
    section.process.emit("SIGINT");
    await running;
  },
});

describeGuide("docs/guide/producing.md", {
  async "Produce records"(section) {
    await section.run();
    const [record] = await section.kafka.readRecords("orders");
    expect(record).toMatchObject({ key: "42", value: '{"id":"42","status":"paid"}' });
    expect(section.lines).toEqual([`Wrote offset 0 of partition ${record!.partition}`]);
  },

  async "Send many records"(section) {
    const [example] = section.examples;
    const producer = await section.connectProducer({ bufferMemory: 20_000 });
    const orders = Array.from({ length: 2_000 }, (_, i) => ({ id: `${i}` }));
    await section.run({ producer, orders });
    expect(await section.readValues("orders")).toHaveLength(orders.length);
    expect(section.lines).toEqual(["Wrote 2000 records to 2 partitions"]);

    section.examples.push(example!);
    section.kafka.injectFault({
      kind: "error",
      api: "Produce",
      errorCode: ErrorCode.INVALID_RECORD,
    });
    await expect(section.run({ producer, orders: orders.slice(0, 1) }))
      .rejects.toMatchObject({ errorCode: ErrorCode.INVALID_RECORD });
  },

  async "Handle a failure"(section) {
    section.examples.push(section.examples[0]!);
    const producer = await section.connectProducer({ deliveryTimeoutMs: 2_000 });
    await section.run({ producer, value: new Uint8Array(2 << 20) });
    section.kafka.injectFault({ kind: "silence", api: "Produce", times: Infinity });
    await section.run({ producer, value: "paid" });
    expect(section.lines)
      .toEqual(["Not written: RECORD_TOO_LARGE", "Possibly written: DELIVERY_TIMEOUT"]);
  },

  async "Resume after `sendAll` has failed"(section) {
    const values = ["a", "x".repeat(2 << 20), "b"];
    function* readOrders(start: number) {
      for (const value of values.slice(start)) yield { topic: "orders", key: "42", value };
    }
    await section.run({ producer: await section.connectProducer(), readOrders });
    expect(section.lines).toEqual(["Skipping record 1"]);
    expect(await section.readValues("orders")).toEqual(["a", "b"]);
  },

  async "Choose the partition"(section) {
    await section.run();
    expect(await section.kafka.readRecords("orders")).toMatchObject([{ partition: 1 }]);
  },

  async "Shut down"(section) {
    const producer = await section.connectProducer({ lingerMs: 100_000 });
    await section.run({ producer, server: createServer() });
    const sending = producer.send({ topic: "orders", value: "buffered" });
    section.process.emit("SIGTERM");
    await expect(sending).resolves.toMatchObject({ offset: 0n });
    await expect(producer.ready()).rejects.toMatchObject({ reason: "CLOSED" });
  },

  async "Forward a consumed record"(section) {
    section.kafka.appendRecords("orders", [{ key: "42", value: "paid", headers: { id: "1" } }]);
    const isCopied = async () =>
      expect(await section.kafka.readRecords("invoices"))
        .toMatchObject([{ key: "42", value: "paid", headers: { id: "1", source: "orders" } }]);
    await runUntil(section, isCopied, { producer: await section.connectProducer() });
  },

  async "Use a schema registry"(section) {
    const fields = ["id", "status"].map((name) => ({ name, type: "string" }));
    const schema = JSON.stringify({ type: "record", name: "Order", namespace: "shop", fields });
    const paths = ["/subjects/orders-value/versions/latest", "/schemas/ids/7"];
    const server = createServer(({ url }, response) => {
      response.writeHead(paths.includes(url!) ? 200 : 404, { "content-type": "application/json" });
      response.end(JSON.stringify({ id: 7, schema }));
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => server.close().closeAllConnections());
    const host = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    section.examples[0] = section.examples[0]!.replace("http://localhost:8081", host);

    section.kafka.appendRecords("orders", [{ key: "42", value: null }]);
    const producer = await section.connectProducer();
    await section.run({ producer }, { "@kafkajs/confluent-schema-registry": { SchemaRegistry } });
    const bill = createSpy();
    const isBilled = () => expect(bill.calls).toEqual([{ id: "42", status: "paid" }]);
    await runUntil(section, isBilled, { bill, registry: new SchemaRegistry({ host }) });
  },

  async "Notice an outage"(section) {
    const { kafka: { bootstrapServers }, lines } = section;
    await section.run({ bootstrapServers, log: createLogger(lines) });
    expect(lines[0]).toMatch(/^debug Connected to/);
  },
});

describeGuide("docs/guide/consuming.md", {
  async "Consume records"(section) {
    section.kafka.appendRecords("orders", ["created", "paid"]);
    const running = section.run();
    await eventually(() => expect(section.lines).toEqual(["0n created", "1n paid"]));
    section.process.emit("SIGTERM");
    await running;
    expect(section.getCommitted()).toBe(2n);
  },

  async "Shut down"(section) {
    section.kafka.appendRecords("orders", ["1", "2"]);
    const [consumer, producer] = [await section.connectConsumer(), await section.connectProducer()];
    const { bill, release } = createSlowHandler();
    const running = section.run({ consumer, producer, bill });
    await eventually(() => expect(bill.calls).toHaveLength(1));
    section.process.emit("SIGTERM");
    await producer.send({ topic: "invoices", value: "1" });
    release();
    await running;
    expect([bill.calls, section.getCommitted()]).toEqual([[1], 1n]);
  },

  async "Process records concurrently"(section) {
    const records = [..."aab"].map((key, i) => ({ partition: 0, key, value: `${i + 1}` }));
    section.kafka.appendRecords("orders", records);
    const { bill, release } = createSlowHandler();
    const running = section.run({ bill });
    await eventually(() => expect([...bill.calls].sort()).toEqual([1, 3]));
    release();
    section.process.emit("SIGTERM");
    await running;
  },

  async "Use a `for await` loop"(section) {
    section.kafka.appendRecords("orders", ["1", "2", "not JSON", "4"]);
    const bill = createSpy();
    await expect(section.run({ bill })).rejects.toThrow(SyntaxError);
    expect([bill.calls, section.getCommitted()]).toEqual([[1, 2], 2n]);
  },

  async "Read ahead, or use a stream"(section) {
    section.examples.push(section.examples[0]!);
    const packages = { "node:stream": stream, "node:stream/promises": stream.promises };
    const failAt = (failing: bigint) => ({ offset }: ConsumerRecord) =>
      offset === failing ? Promise.reject(new Error("Disk full")) : Promise.resolve();
    // The first failure is at the last record of a quiet topic.
    section.kafka.appendRecords("orders", ["1", "2"]);
    await expect(section.run({ store: failAt(1n) }, packages)).rejects.toThrow("Disk full");
    expect(section.getCommitted()).toBe(1n);

    section.kafka.appendRecords("orders", Array(50).fill("3"));
    await expect(section.run({ store: failAt(3n) }, packages)).rejects.toThrow("Disk full");
    expect(section.getCommitted()).toBe(3n);
  },

  async "Process batches"(section) {
    section.kafka.appendRecords("orders", [0, 1].map((partition) => ({ partition, value: "7" })));
    const insertRows = createSpy();
    await runUntil(section, () => expect(insertRows.calls.flat()).toEqual([7, 7]), { insertRows });
    expect([section.getCommitted(0), section.getCommitted(1)]).toEqual([1n, 1n]);
  },

  async "Decide when and what to commit"(section) {
    const consumer = await section.connectConsumer({ groupId: "billing", enableAutoCommit: false });
    await eventually(() => expect(consumer.status().state).toBe("running"));
    await section.run({ consumer });
    expect(section.kafka.offsets.get("billing", "orders", 0))
      .toMatchObject({ offset: 42n, metadata: "flushed" });
    expect(section.lines).toEqual(["Partition 0 is at 42: flushed"]);
  },

  async "Handle a record that fails"(section) {
    const { kafka } = section;
    kafka.appendRecords("orders", [{ value: "not JSON", headers: { source: "shop" } }, "1"]);
    const bill = createSpy();
    const producer = await section.connectProducer();
    await runUntil(section, () => expect(bill.calls).toEqual([1]), { bill, producer });
    const headers = { source: "shop", error: expect.stringContaining("orders-0 at offset 0") };
    expect(await kafka.readRecords("orders-dead")).toMatchObject([{ value: "not JSON", headers }]);

    kafka.appendRecords("orders", ["2", "3"].map((value) => ({ partition: 0, key: "a", value })));
    const flaky = createSpy(() =>
      section.lines.length > 0 || Promise.reject(new Error("Try later"))
    );
    await runUntil(section, () => expect(flaky.calls).toEqual([2, 2, 3]), { bill: flaky });
    expect([section.lines, section.getCommitted()]).toEqual([["Error: Try later"], 4n]);
  },

  async "Handle rebalances"(section) {
    section.kafka.appendRecords("orders", ["paid"]);
    // The first request gets no response, so the consumer exceeds maxPollIntervalMs.
    let count = 0;
    const server = createServer((_, response) => count++ > 0 && response.end());
    await once(server.listen(0, "127.0.0.1"), "listening");
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const options = { groupId: "billing", maxPollIntervalMs: 2_000, autoCommitIntervalMs: 50 };
    const consumer = await section.connectConsumer(options);
    await Promise.all([
      section.run({ consumer, url }),
      eventually(() => expect(section.getCommitted()).toBe(1n)).finally(() => consumer.close()),
    ]).finally(() => server.close().closeAllConnections());
    expect(count).toBeGreaterThan(1);

    const cache = { load: createSpy(), save: createSpy() };
    await section.run({ cache });
    const partitions = [0, 1].map((partition) => ({ topic: "orders", partition }));
    await eventually(() => expect(cache.load.calls).toEqual([partitions]));
    await section.consumers.at(-1)!.close();
    expect(cache.save.calls).toEqual([partitions]);

    section.kafka.offsets.delete(({ partition }) => partition === 1);
    section.kafka.appendRecords("orders", [{ partition: 1, timestamp: 0 }, { partition: 1 }]);
    await section.run();
    await eventually(() =>
      expect(section.consumers.at(-1)!.assignment()).toMatchObject([
        { position: 1n },
        { position: 1n },
      ])
    );
    await section.consumers.at(-1)!.close();
    expect(section.getCommitted(1)).toBe(1n);
  },

  async "Read from a replica in your zone"(section) {
    const { bootstrapServers, brokers } = section.kafka;
    await section.run({ bootstrapServers });
    const listFetches = () =>
      brokers.flatMap(({ requests }) => requests).filter(({ apiName }) => apiName === "Fetch");
    await eventually(() => expect(listFetches()[0]?.body).toMatchObject({ rackId: "eu-west-1a" }));
  },

  async "Measure lag"(section) {
    section.kafka.appendRecords("orders", ["created", "paid"]);
    const consumer = await section.connectConsumer();
    await eventually(() => expect(consumer.assignment()).toMatchObject([{ lag: 2n }, { lag: 0n }]));
    await section.run({ consumer });
    expect(section.lines).toEqual(["orders-0 is 2 behind", "orders-1 is 0 behind"]);
  },

  async "Log events"(section) {
    const { kafka, lines } = section;
    for (const value of ["created", "paid"]) kafka.appendRecords("orders", [value]);
    const { bootstrapServers } = kafka;
    await section.run({ bootstrapServers, log: createLogger(lines) });
    const consumer = section.consumers[0]!;
    const running = consumer.forEach(() => {});
    await eventually(() => expect(consumer.assignment()[0]?.position).toBe(2n));
    kafka.truncate("orders", 0, 1n);
    kafka.setLeader("orders", 0, kafka.findLeader("orders", 0) % 3 + 1);
    await eventually(() => expect(lines.join("\n")).toMatch(/^error orders-0 was truncated/m));
    await consumer.close();
    await running;
    expect(lines.join("\n")).toMatch(/\ninfo Assigned .*\ninfo Revoked /s);
  },

  async "When retention passes the consumer"(section) {
    const { kafka } = section;
    kafka.appendRecords(
      "orders",
      ["created", "paid", "shipped"].map((value) => ({ partition: 0, value })),
    );
    const committed = { topic: "orders", partition: 0, offset: 0n, leaderEpoch: -1, metadata: "" };
    kafka.offsets.commit("billing", committed);
    kafka.topic("orders")!.partitions[0]!.log.deleteBefore(1n);
    await section.run({ bootstrapServers: kafka.bootstrapServers });
    const [consumer, bill] = [section.consumers[0]!, createSpy()];
    const running = consumer.forEach(bill);
    await eventually(() => expect(consumer.assignment()[0]?.position).toBe(3n));
    await Promise.all([consumer.close(), running]);
    expect(bill.calls).toEqual([]);
  },

  async "Read without a group"(section) {
    section.kafka.appendRecords("orders", [{ value: "old", timestamp: Date.now() - 7_200_000 }]);
    section.kafka.appendRecords("orders", [{ value: "new", timestamp: Date.now() }]);
    await section.run();
    expect(section.lines).toEqual(["new"]);
  },

  async "Choose the partitions, and keep the offsets in Kafka"(section) {
    const records = [0, 1].map((partition) => ({ partition, value: `in ${partition}` }));
    section.kafka.appendRecords("orders", records);
    const running = section.run();
    await eventually(() => expect(section.lines).toEqual(["in 1"]));
    section.process.emit("SIGTERM");
    await running;
    expect([section.getCommitted(0), section.getCommitted(1)]).toEqual([undefined, 1n]);
  },

  async "Seek to another offset"(section) {
    const values = Array.from({ length: 44 }, (_, i) => i);
    section.kafka.appendRecords("orders", values.map((i) => ({ partition: 0, value: `${i}` })));
    const consumer = await section.connectConsumer();
    await eventually(() => expect(consumer.assignment()).toHaveLength(2));
    await section.run({ consumer });
    const bill = createSpy();
    const running = section.run({ consumer, bill });
    await eventually(() => expect(bill.calls).toEqual([42, 43]));
    section.process.emit("SIGUSR2");
    await eventually(() => expect(bill.calls).toEqual([42, 43, ...values]));
    await Promise.all([consumer.close(), running]);
    expect(section.getCommitted()).toBe(44n);
  },

  async "Change the topics"(section) {
    const consumer = await section.connectConsumer({ groupId: "billing", topics: ["orders-dead"] });
    await section.run({ consumer });
    const listTopics = () => [...new Set(consumer.assignment().map(({ topic }) => topic))];
    await eventually(() => expect(listTopics()).toEqual(["invoices", "orders"]));
  },

  async "Skip a corrupt batch"(section) {
    const { kafka } = section;
    for (const values of [["1"], ["2", "3"], ["4"]]) kafka.appendRecords("orders", values);
    for (const broker of kafka.brokers) {
      broker.on(FetchServer, (request, context) => {
        const response = structuredClone(context.next(request)!);
        for (const { records } of response.responses.flatMap(({ partitions }) => partitions)) {
          for (const { baseOffset, bytes } of readBatches(records ?? new Uint8Array())) {
            if (baseOffset === 1n) bytes[bytes.length - 2]! ^= 1;
          }
        }
        return response;
      });
    }
    const bill = createSpy();
    await runUntil(section, () => expect(bill.calls).toEqual([1, 4]), { bill });
    expect(section.lines).toEqual([1, 2].map((offset) => `Skipping offset ${offset} of orders-0`));
  },
});

describeGuide("docs/guide/transactions.md", {
  async "Use transactions"(section) {
    await section.run();
    expect(await section.readValues("orders")).toEqual(["paid"]);
    expect(await section.readValues("invoices")).toEqual(["19.90"]);
  },

  async "Consume, transform and produce exactly once"(section) {
    section.examples.push(section.examples[0]!);
    section.kafka.appendRecords("orders", ["1", "2"]);
    const toInvoice = (order: number) => `invoice ${order}`;
    // The first instance writes its invoices, and then fails.
    const errorCode = ErrorCode.GROUP_AUTHORIZATION_FAILED;
    section.kafka.injectFault({ kind: "error", api: "TxnOffsetCommit", errorCode });
    await expect(section.run({ toInvoice })).rejects.toMatchObject({ errorCode, sent: "no" });

    const running = section.run({ toInvoice });
    await eventually(() => expect(section.getCommitted()).toBe(2n));
    section.process.emit("SIGTERM");
    await running;
    expect(await section.readValues("invoices")).toEqual(["invoice 1", "invoice 2"]);
  },

  async "Handle a failure"(section) {
    section.kafka.appendRecords("orders", ["1", "2"]);
    const consumer = await section.connectConsumer({ groupId: "billing", enableAutoCommit: false });
    const producer = await section.connectProducer({ transactionalId: "billing-1" });
    const invoice = async (records: ConsumerRecord[], transaction: Transaction) => {
      for (const { value } of records) await transaction.send({ topic: "invoices", value });
      if (section.lines.length === 0) throw new Error("Try later");
    };
    const running = section.run({ consumer, producer, invoice }).catch((error) => error);
    await eventually(() => expect(section.getCommitted()).toBe(2n));

    await section.connectProducer({ transactionalId: "billing-1" });
    section.kafka.appendRecords("orders", ["3"]);
    expect(await running).toMatchObject({ reason: "PRODUCER_FENCED" });
    expect(await section.readValues("invoices")).toEqual(["1", "2"]);
  },
});

function createKafkajs({ kafka }: Section): kafkajs.Kafka {
  const brokers = kafka.bootstrapServers.split(",");
  return new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING });
}

describeGuide("docs/guide/from-kafkajs.md", {
  async "Coming from kafkajs"(section) {
    section.kafka.appendRecords("orders", ["1"]);
    const bill = createSpy();
    const running = section.run({ bill });
    await eventually(() => expect(bill.calls).toEqual([1]));
    await section.consumers[0]!.close();
    await running;
  },

  async "Wait for the group"(section) {
    section.examples.push(section.examples[0]!, section.examples[0]!);
    // The topic has two partitions, so one of the three members gets none.
    const options = { groupId: "billing", heartbeatIntervalMs: 100 };
    for (const expected of [2, 1, 0]) {
      // The range assignor sorts the members by ID, which starts with the client ID.
      const consumer = await section.connectConsumer({ ...options, clientId: `c${2 - expected}` });
      await section.run({ consumer });
      expect([consumer.status().state, consumer.metrics().rebalances]).toEqual(["running", 1]);
      expect(consumer.assignment()).toHaveLength(expected);
    }
  },

  async "Send records"(section) {
    await section.run({ producer: await section.connectProducer() });
    const records = await Array.fromAsync(await section.connectConsumer({ until: "end" }));
    expect(records.map(({ timestamp }) => timestamp)).toEqual([1_735_689_600_000]);
    expect(records[0]!.headers.map(({ key, value }) => `${key}=${value}`))
      .toEqual(["tag=new", "tag=gift"]);
  },

  async "Process batches"(section) {
    section.kafka.appendRecords("orders", [0, 1].map((partition) => ({ partition, value: "7" })));
    const store = createSpy();
    await runUntil(section, () => expect(store.calls).toEqual(["orders", "orders"]), { store });
    expect([section.getCommitted(0), section.getCommitted(1)]).toEqual([1n, 1n]);
  },

  async "Commit and seek"(section) {
    section.kafka.appendRecords("orders", Array(50).fill("1"));
    await section.run();
    const reading = section.consumers[0]!.forEach((record) => Promise.reject(record));
    await expect(reading).rejects.toMatchObject({ offset: 42n });
    await section.consumers[0]!.close();
    expect(section.getCommitted()).toBe(42n);
  },

  async "Move a running group"(section) {
    const [theirs, ours]: [string[], string[]] = [[], []];
    const append = async (value: string) => {
      section.kafka.appendRecords("orders", [0, 1].map((partition) => ({ partition, value })));
      await eventually(() =>
        expect([...theirs, ...ours].filter((it) => it === value)).toHaveLength(2)
      );
    };
    const old = createKafkajs(section)
      .consumer({ groupId: "billing", heartbeatInterval: 100, maxWaitTimeInMs: 100 });
    try {
      await old.subscribe({ topic: "orders", fromBeginning: true });
      await old.run({
        eachMessage: ({ message }) => Promise.resolve(void theirs.push(`${message.value}`)),
      });
      await append("before");
      await section.run();
      const consumer = section.consumers[0]!;
      const running = consumer.forEach((record) => ours.push(record.text()));
      await eventually(() => expect(consumer.assignment()).toHaveLength(1));
      await append("during");
      await old.disconnect();
      await append("after");
      await consumer.close();
      await running;
    } finally {
      await old.disconnect();
    }
    expect([theirs, ours]).toEqual([["before", "before", "during"], ["during", "after", "after"]]);
  },

  async "Keep keys in their partitions"(section) {
    await section.run();
    const { LegacyPartitioner, DefaultPartitioner } = kafkajs.Partitioners;
    const messages = Array.from({ length: 100 }, (_, i) => ({ key: `order-${i}`, value: "" }));
    const pairs = [
      ["orders", section.producers[0]!, LegacyPartitioner],
      ["invoices", await section.connectProducer(), DefaultPartitioner],
    ] as const;
    for (const [topic, producer, createPartitioner] of pairs) {
      await Promise.all(messages.map((message) => producer.send({ topic, ...message })));
      const old = createKafkajs(section).producer({ createPartitioner });
      await old.connect();
      await old.send({ topic, messages }).finally(() => old.disconnect());
      const records = await section.kafka.readRecords(topic);
      const places = new Set(records.map(({ key, partition }) => `${key} in ${partition}`));
      expect([records.length, places.size]).toEqual([200, 100]);
    }
  },

  async "Replace the admin client"(section) {
    await section.run();
    expect(section.kafka.topic("refunds")?.partitions).toHaveLength(3);
  },
});

describeGuide("docs/guide/work-queue.md", {
  async "Use a topic as a work queue"(section) {
    section.kafka.appendRecords("orders", ["welcome"]);
    const sendEmail = (text: string) => section.lines.push(text) && section.process.emit("SIGTERM");
    await section.run({ sendEmail });
    expect(section.kafka.listDeliveries("emails", "orders")).toMatchObject([{ state: "accepted" }]);
    expect(section.lines).toEqual(["welcome"]);
  },

  async "Process batches"(section) {
    const { kafka } = section;
    const { bootstrapServers } = kafka;
    const admin = await connectAdmin({ bootstrapServers });
    await admin.alterConfigs({ group: "g" }, { "share.auto.offset.reset": "earliest" });
    await admin.close();
    kafka.appendRecords("orders", ["a", "b"]);
    const consumer = await connectShareConsumer({
      bootstrapServers,
      groupId: "g",
      topics: ["orders"],
    });
    const sendEmails = (texts: string[]) =>
      section.lines.push(...texts) === 2 && void consumer.close();
    await section.run({ consumer, sendEmails });
    expect(kafka.listDeliveries("g", "orders").map(({ state }) => state)).toEqual([
      "accepted",
      "accepted",
    ]);
  },

  async "Retry a record or give it up"(section) {
    const { kafka } = section;
    const { bootstrapServers } = kafka;
    const admin = await connectAdmin({ bootstrapServers });
    await admin.alterConfigs({ group: "g" }, { "share.auto.offset.reset": "earliest" });
    await admin.close();
    kafka.appendRecords("orders", ["good", "bad"]);
    const consumer = await connectShareConsumer({
      bootstrapServers,
      groupId: "g",
      topics: ["orders"],
    });
    const producer = await section.connectProducer();
    const sendEmail = (text: string) => text === "bad" && Promise.reject(new Error("bounced"));
    await Promise.all([
      section.run({ consumer, producer, sendEmail, sleep() {} }),
      eventually(() =>
        expect(kafka.listDeliveries("g", "orders").map((it) => `${it.state} ${it.deliveryCount}`))
          .toEqual(["accepted 1", "rejected 3"])
      ).finally(() => consumer.close()),
    ]);
    expect(await section.readValues("orders-dead")).toEqual(["bad"]);
  },
});

/** Runs the next example with an admin client in the variable `admin`. */
async function runWithAdmin(section: Section): Promise<void> {
  const admin = await connectAdmin({ bootstrapServers: section.kafka.bootstrapServers });
  section.kafka.appendRecords("orders", [{ timestamp: 0 }, "b", "c"]);
  await admin.resetOffsets("billing", { topic: "orders", to: "start" });
  await section.run({ admin }).finally(() => admin.close());
}

describeGuide("docs/guide/admin.md", {
  async "Administer topics and groups"(section) {
    await section.run();
    expect(section.lines.join()).toContain("refunds");
  },

  async "Inspect and change topics"(section) {
    await runWithAdmin(section);
    expect(section.lines.join()).toMatch(/leads orders-1.*partition: 0, offset: 3n/s);
    expect(section.kafka.topic("orders")!.partitions).toHaveLength(12);
    expect(section.kafka.topic("invoices")).toBeUndefined();
  },

  async "Measure a group's lag"(section) {
    await runWithAdmin(section);
    expect(section.lines).toEqual(["billing is Empty, with 0 members and a lag of at least 3"]);
  },

  async "Measure lag during an outage"(section) {
    const errorCode = ErrorCode.KAFKA_STORAGE_ERROR;
    const { kafka } = section;
    const { bootstrapServers } = kafka;
    const admin = await connectAdmin({ bootstrapServers, defaultApiTimeoutMs: 1_000 });
    await admin.resetOffsets("billing", { topic: "orders", to: "start" });
    const partition = { topic: "orders", partition: 1 };
    kafka.injectFault({
      kind: "error",
      api: "ListOffsets",
      ...partition,
      errorCode,
      times: Infinity,
    });
    await section.run({ admin }).finally(() => admin.close());
    expect(section.lines.slice(0, 2)).toEqual([
      "The lag of orders-1 is unknown: the broker returned KAFKA_STORAGE_ERROR",
      "orders-0: 0",
    ]);
  },

  async "Replay or skip records"(section) {
    await runWithAdmin(section);
    expect([section.getCommitted(0), section.getCommitted(1)]).toEqual([2n, 0n]);
  },

  async "Read and change configs"(section) {
    await runWithAdmin(section);
    expect(section.lines).toEqual(["60000", "true"]);
  },

  async "Create an ACL"(section) {
    await runWithAdmin(section);
    expect([...section.kafka.acls.values()]).toMatchObject([
      { principal: "User:billing", resourceName: "orders" },
      { principal: "User:billing", resourceName: "billing" },
    ]);
  },

  async "Handle an error"(section) {
    await runWithAdmin(section);
    expect(section.lines).toEqual(["[ 'invoices' ]", "ordres: UNKNOWN_TOPIC_OR_PARTITION"]);
  },
}, {
  defaultConfigs: {
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:ANONYMOUS",
  },
});

/** Runs the next example with a cluster client in the variable `client`. */
async function runWithClient(section: Section): Promise<void> {
  const client = await connectCluster({ bootstrapServers: section.kafka.bootstrapServers });
  await section.run({ client }).finally(() => client.close());
}

describeGuide("docs/guide/client.md", {
  async "Call Kafka's APIs"(section) {
    await section.run();
    const addresses = section.kafka.bootstrapServers.split(",");
    expect(section.lines).toEqual(addresses.map((address, i) => `${i + 1} at ${address}`));
  },

  async "Check a response for errors"(section) {
    await runWithClient(section);
    await runWithClient(section);
    expect(section.kafka.topic("refunds")?.partitions).toHaveLength(3);
    expect(section.kafka.topic("returns")).toBeDefined();
    expect(section.lines).toEqual(["refunds exists already"]);
  },

  async "Choose the broker with a route"(section) {
    section.kafka.appendRecords("orders", ["created", "paid"]);
    await runWithClient(section);
    expect(section.lines).toEqual(["2n"]);
  },

  async "Retry safely"(section) {
    const errorCode = ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
    section.kafka.injectFault({ kind: "error", api: "OffsetFetch", errorCode });
    await runWithClient(section);
    expect(section.lines).toEqual(["-1n"]);
  },

  async "Handle a call that fails"(section) {
    section.kafka.injectFault({ kind: "close", api: "DeleteTopics" });
    await runWithClient(section);
    expect(section.lines).toEqual(["Possibly deleted: OUTCOME_UNKNOWN"]);
  },

  async "Read the metadata"(section) {
    await runWithClient(section);
    expect(section.lines).toEqual(
      [0, 1].map((i) => `Broker ${section.kafka.findLeader("orders", i)} leads orders-${i}`),
    );
  },
});
