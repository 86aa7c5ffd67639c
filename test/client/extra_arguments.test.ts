import { expect } from "vitest";
import * as kafka from "kafka-wire";
import { scenario } from "../support/kit.ts";

const RECORD = { topic: "orders", value: "x" };
const EXTRA = { signal: AbortSignal.abort() };
const rejection = (name: string) => ({
  name: "OptionsError",
  message: expect.stringContaining(`${name}() takes`),
});
/** Returns a method that takes anything, as it does in JavaScript. */
const loosen = (client: object, name: string) => (...args: unknown[]) =>
  Reflect.apply(Reflect.get(client, name), client, args);

scenario("an admin client changes nothing if it gets options that it does not have", async (t) => {
  const admin = await t.connectAdmin();
  await expect(
    loosen(admin, "createPartitions")([{ name: "orders", partitions: 6 }], { validateOnly: true }),
  )
    .rejects.toMatchObject(rejection("createPartitions"));
  await expect(loosen(admin, "deleteTopics")(["orders"], { dryRun: true }))
    .rejects.toMatchObject(rejection("deleteTopics"));
  await expect(loosen(admin, "deleteTopics")(["orders"], 5_000, { dryRun: true }))
    .rejects.toMatchObject(rejection("deleteTopics"));
  expect(t.cluster.topic("orders")!.partitions).toHaveLength(2);
});

scenario("a producer and its transaction send nothing with such options", async (t) => {
  const producer = await t.connectProducer();
  await expect(loosen(producer, "send")(RECORD, EXTRA)).rejects.toMatchObject(rejection("send"));
  const transactional = await t.connectProducer({ transactionalId: "t" });
  await expect(transactional.transaction((it) => loosen(it, "sendAll")([RECORD], EXTRA)))
    .rejects.toMatchObject(rejection("sendAll"));
  expect(t.count("Produce")).toBe(0);
});

scenario("the other clients reject them too, and a synchronous method throws", async (t) => {
  const consumer = await t.connectConsumer({ groupId: "g" });
  expect(() => loosen(consumer, "pause")("orders", EXTRA)).toThrow("pause() takes 1 argument,");
  for (
    const client of [
      consumer,
      await t.connectShareConsumer(),
      await t.connectCluster(),
      await t.connectBroker(),
    ]
  ) {
    await expect(loosen(client, "close")({}, EXTRA)).rejects.toMatchObject(rejection("close"));
  }
  for (const name of Object.keys(kafka).filter((it) => it.startsWith("connect"))) {
    await expect(loosen(kafka, name)({}, EXTRA)).rejects.toMatchObject(rejection(name));
  }
});

scenario("a method can be passed to map, and to the forEach of a set", async (t) => {
  const producer = await t.connectProducer();
  const send = producer.send.bind(producer);
  await Promise.all([RECORD, RECORD].map(send));
  new Set([RECORD]).forEach(send);
  await producer.flush();
  expect(producer.metrics().recordsSent).toBe(3);
});

scenario("a method without parameters rejects an object, but not null", async (t) => {
  const listTopics = loosen(await t.connectAdmin(), "listTopics");
  await expect(listTopics({ listInternal: true })).rejects.toMatchObject(rejection("listTopics"));
  expect(await listTopics(null)).toEqual(await listTopics());
});
