// A billing service. It charges each order over HTTP, and writes an invoice.

import { createServer } from "node:http";
import process from "node:process";
import { connectConsumer, connectProducer } from "kafka-wire";
import type { Consumer, ConsumerRecord, Producer } from "kafka-wire";
import { enableTracing, registerMetrics } from "kafka-wire/telemetry";
import * as otel from "@opentelemetry/api";
import * as prometheus from "prom-client";

enableTracing(otel);
registerMetrics(prometheus);

const { KAFKA_BROKERS = "localhost:9092", PORT = "8080", BILLING_URL } = process.env;
if (!BILLING_URL) throw new Error("Set BILLING_URL.");

function log({ level, message }: { level: string; message: string }): void {
  if (level !== "debug") console.log(JSON.stringify({ time: new Date(), level, message }));
}

let clients: { producer: Producer; consumer: Consumer } | undefined = undefined;

// The server starts first, so that the probes get a response while Kafka is down.
const server = createServer(async ({ url }, response) => {
  const statuses = clients ? [clients.producer.status(), clients.consumer.status()] : [];
  const reply = (isHealthy: boolean) =>
    response.writeHead(isHealthy ? 200 : 503)
      .end(statuses.map(({ state, error }) => error?.message ?? state).join("\n") || "connecting");
  if (url === "/ready") {
    reply(!!clients && statuses.every(({ state }) => state === "running" || state === "joining"));
  } else if (url === "/live") reply(statuses.every((it) => it.oldestRecordAgeMs < 240_000));
  else if (url === "/metrics") {
    const { register } = prometheus;
    response.setHeader("content-type", register.contentType).end(await register.metrics());
  } else response.writeHead(404).end();
}).listen(Number(PORT));

// Closing the consumer ends forEach. If the consumer has not connected yet, exit at once.
for (const signal of ["SIGTERM", "SIGINT"]) {
  process.once(signal, () => clients?.consumer.close({ timeoutMs: 20_000 }) ?? process.exit());
}

const options = { bootstrapServers: KAFKA_BROKERS, retryConnect: true, onEvent: log };
const producer = await connectProducer({ ...options, allowAutoCreateTopics: false });
const consumer = await connectConsumer({
  ...options,
  groupId: "billing",
  topics: ["orders"],
  commitFinishedOffsets: true, // Only if the whole group runs kafka-wire.
});
clients = { producer, consumer };

async function bill(record: ConsumerRecord): Promise<void> {
  const response = await fetch(BILLING_URL!, {
    method: "POST",
    // A record can be delivered more than once, so the receiver has to recognise a repetition.
    headers: { "idempotency-key": `${record.topic}-${record.partition}-${record.offset}` },
    body: JSON.stringify(record.json()),
    signal: AbortSignal.timeout(10_000),
  });
  const invoice = await response.text();
  if (!response.ok) throw new Error(`Billing has returned status ${response.status}`);
  await producer.send({ topic: "invoices", key: record.key, value: invoice });
}

async function handle(record: ConsumerRecord): Promise<void> {
  try {
    await bill(record);
  } catch (error) {
    if (record.signal.aborted) return; // The partition's next owner gets the record.
    const { topic, partition, offset, deliveryCount } = record;
    log({ level: "warn", message: `Offset ${offset} of ${topic}-${partition}: ${error}` });
    if (error instanceof SyntaxError || deliveryCount >= 8) {
      await producer.send(record.toProducerRecord("orders-dead", { error: String(error) }));
    } else consumer.retry(record, { delayMs: 500 * 2 ** deliveryCount });
  }
}

try {
  await consumer.forEach(handle, { concurrency: 200, ordering: "key" });
} finally {
  server.close();
  // The handlers use the producer, so it closes last.
  await consumer.close().finally(() => producer.close({ timeoutMs: 5_000 }));
}
