// Measures how `forEach` scales on one partition of a real broker, with a handler that waits.

import { setTimeout as sleep } from "node:timers/promises";
import { connectConsumer, connectProducer } from "kafka-wire";
import { createTopics, provideKafka } from "./kafka.ts";

const HANDLER_MS = 20;
const KEYS = 2_000;
const SAMPLE_MS = 3_000;

await using stack = new AsyncDisposableStack();
const bootstrapServers = await provideKafka(stack);
const topic = stack.use(await createTopics(bootstrapServers)).name;
await using producer = await connectProducer({ bootstrapServers, bufferMemory: 1 << 28 });
await Promise.all(Array.from({ length: 200_000 }, () => {
  const key = `${Math.floor(Math.random() * KEYS)}`;
  return producer.send({ topic, partition: 0, key, value: new Uint8Array(100) });
}));

let baseline: number | undefined;
for (const concurrency of [1, 20, 200, 1_000]) {
  await using consumer = await connectConsumer({ bootstrapServers, topics: [topic] });
  let count = 0;
  const reading = consumer.forEach(() => sleep(HANDLER_MS).then(() => count++), {
    concurrency,
    ordering: "key",
  });
  await sleep(500);
  const [first, startMs] = [count, performance.now()];
  await sleep(SAMPLE_MS);
  const rate = (count - first) * 1_000 / (performance.now() - startMs);
  await Promise.all([consumer.close(), reading]);
  const ratio = rate / (baseline ??= rate);
  console.log(`concurrency ${concurrency}: ${rate.toFixed(0)} records/s, ${ratio.toFixed(0)}×`);
}
