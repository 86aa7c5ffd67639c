import { describe, expect } from "vitest";
import { Metadata } from "kafka-wire/messages/metadata";
import { type Deployment, scenario } from "../support/kit.ts";
import { catchRejection } from "../support/promises.ts";

const CLIENTS = {
  "a producer": (t: Deployment) => t.connectProducer(),
  "a consumer": (t: Deployment) => t.connectConsumer({ groupId: "g" }),
  "a share consumer": (t: Deployment) => t.connectShareConsumer(),
  "an admin client": (t: Deployment) => t.connectAdmin(),
  "a cluster client": (t: Deployment) => t.connectCluster(),
  "a broker client": (t: Deployment) => t.connectBroker(),
};

for (const [name, connect] of Object.entries(CLIENTS)) {
  describe(`the close of ${name}`, () => {
    scenario("closes, and then reports a wrong option", async (t) => {
      for (const options of [{ timeout: 1_000 }, { timeoutMs: -1 }]) {
        const client = await connect(t);
        expect(await catchRejection(client.close(options as never)))
          .toMatchObject({ name: "OptionsError" });
        expect(t.networks.get(client)!.listOpenSockets()).toEqual([]);
      }
    });

    scenario("can be the listener of a signal or an event", async (t) => {
      for (const args of [
        ["SIGTERM", 15],
        [new Event("abort")],
        [0, null],
        [null],
        [false],
        [new Error("Lost")],
      ]) {
        const client = await connect(t);
        await Reflect.apply(client.close, client, args);
        expect(t.networks.get(client)!.listOpenSockets()).toEqual([]);
      }
    });
  });
}

scenario("a producer sends its records before it reports a wrong option of close", async (t) => {
  const producer = await t.connectProducer({ lingerMs: 1_000 });
  const sending = producer.send({ topic: "orders", value: "last" });
  await expect(producer.close({ timeoutMs: "1" as never })).rejects.toThrow("timeoutMs");
  expect(await sending).toMatchObject({ offset: 0n });
});

scenario("close keeps a valid timeoutMs beside a wrong option", async (t) => {
  const producer = await t.connectProducer();
  t.cluster.injectFault({ kind: "silence", api: "Produce" });
  producer.send({ topic: "orders", value: "x" }).catch(() => {});
  const closing = catchRejection(producer.close({ timeoutMs: 500, force: true } as never));
  expect(await t.measure(closing)).toBeLessThan(2_000);
});

scenario("close uses its default time limit in place of an invalid one", async (t) => {
  const producer = await t.connectProducer({ lingerMs: 1_000 });
  t.cluster.injectFault({ kind: "slow", api: "Produce", delayMs: 500 });
  const sending = producer.send({ topic: "orders", value: "last" });
  await expect(producer.close({ timeoutMs: -1 })).rejects.toThrow("timeoutMs");
  expect(await sending).toMatchObject({ offset: 0n });
});

scenario("close reports its own failure rather than a wrong option", async (t) => {
  t.fail("JoinGroup", "GROUP_AUTHORIZATION_FAILED");
  const consumer = await t.connectConsumer({ groupId: "g" });
  await t.sleep(1_000);
  await expect(consumer.close({ force: true } as never))
    .rejects.toThrow("GROUP_AUTHORIZATION_FAILED");
});

describe("the close of an admin client", () => {
  scenario("waits for all requests of the pending calls, and starts no other", async (t) => {
    const admin = await t.connectAdmin();
    t.cluster.injectFault({ kind: "slow", api: "Metadata", delayMs: 500, times: Infinity });
    const calls = [
      admin.listOffsets("orders", "end"),
      admin.describeGroup("g").catch((error) => expect(error.reason).not.toBe("CLOSED")),
      admin.call(Metadata, { topics: [] }),
    ];
    const closing = t.measure(admin.close({ timeoutMs: 20_000 }));
    await expect(admin.listTopics()).rejects.toMatchObject({ reason: "CLOSED", sent: "no" });
    await Promise.all(calls);
    expect(await closing).toBeLessThan(10_000);
  });

  scenario("still waits for a call after another has failed", async (t) => {
    const admin = await t.connectAdmin();
    t.cluster.injectFault({ kind: "slow", api: "ListOffsets", delayMs: 500 });
    const listing = admin.listOffsets("orders", "end");
    const failing = catchRejection(admin.deleteTopics(["missing"]));
    await Promise.all([admin.close({ timeoutMs: 20_000 }), failing]);
    expect(await listing).toHaveLength(2);
  });

  for (const timeoutMs of [undefined, 3_000]) {
    scenario(`rejects what is pending after a timeoutMs of ${timeoutMs}`, async (t) => {
      const admin = await t.connectAdmin();
      t.cluster.injectFault({ kind: "silence", api: "ListOffsets", times: Infinity });
      const listing = catchRejection(admin.listOffsets("orders", "end"));
      await t.sleep(100);
      expect(await t.measure(admin.close({ timeoutMs }))).toBeCloseTo(timeoutMs ?? 0, -2);
      expect(await listing).toMatchObject({ reason: "CLOSED" });
    });
  }
});
