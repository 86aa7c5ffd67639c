import { expect, it } from "vitest";
import * as kafka from "kafka-wire";
import { scenario } from "../support/kit.ts";

const RECORD = { topic: "orders", value: "x" };
const EXTRA = { signal: AbortSignal.abort() };
const rejection = (name: string) => ({
  name: "OptionsError",
  message: expect.stringContaining(`${name}() takes`),
});
/** Returns a method that takes anything, as it does in JavaScript. */
const loosen = (client: object, name: string) => (...args: unknown[]): Promise<unknown> =>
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

scenario("each admin method that changes the cluster rejects them", async (t) => {
  const admin = await t.connectAdmin();
  const calls = {
    createTopics: [[{ name: "new" }], {}],
    resetOffsets: ["g", { topic: "orders", to: "end" }],
    deleteGroups: [["g"]],
    alterConfigs: [{ topic: "orders" }, { "retention.ms": "1" }],
  };
  for (const [name, args] of Object.entries(calls)) {
    await expect(loosen(admin, name)(...args, EXTRA)).rejects.toMatchObject(rejection(name));
  }
  expect(await loosen(admin, "listTopics")(EXTRA)).toEqual(["orders"]);
});

scenario("a transaction commits a send that has an extra argument, like the others", async (t) => {
  const producer = await t.connectProducer({ transactionalId: "t" });
  await producer.transaction((it) => {
    it.send(RECORD);
    loosen(it, "send")(RECORD, {}).catch(() => {});
    loosen(it, "sendAll")([RECORD], EXTRA).catch(() => {});
  });
  expect(await t.cluster.readRecords("orders")).toHaveLength(3);
});

it("a connect function rejects a second object of options", async () => {
  for (const name of Object.keys(kafka).filter((it) => it.startsWith("connect"))) {
    await expect(loosen(kafka, name)({}, EXTRA)).rejects.toMatchObject(rejection(name));
  }
});

scenario("an admin method can be passed to map, and to the forEach of a set", async (t) => {
  const admin = await t.connectAdmin();
  const grow = loosen(admin, "createPartitions");
  await Promise.all([[{ name: "orders", partitions: 3 }]].map(grow));
  new Set([[{ name: "orders", partitions: 4 }]]).forEach(grow);
  await t.untilEqual(() => t.cluster.topic("orders")!.partitions.length, 4);
});

scenario("send can be passed to a stream, which adds an object with a signal", async (t) => {
  await loosen(await t.connectProducer(), "send")(RECORD, EXTRA);
  expect(await t.cluster.readRecords("orders")).toHaveLength(1);
});
