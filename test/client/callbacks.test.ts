import { describe, expect } from "vitest";
import { Metadata } from "kafka-wire";
import { P0, scenario } from "../support/kit.ts";

describe("a client's methods work as callbacks", () => {
  scenario("to send and to read", async (t) => {
    const { send } = await t.connectProducer();
    await Promise.all(["a", "b"].map((value) => ({ ...P0, value })).map(send));
    const { forEach, metrics } = await t.connectConsumer({ until: "end" });
    const values: string[] = [];
    await forEach((record) => values.push(record.text()));
    expect([values, metrics().recordsConsumed]).toEqual([["a", "b"], 2]);
  });

  scenario("to call, also where a base class has the method", async (t) => {
    for (const { call } of [await t.connectBroker(), await t.connectCluster()]) {
      expect((await call(Metadata, { topics: [] })).brokers.length).toBe(3);
    }
  });

  scenario("to close at a signal", async (t) => {
    const clients = [
      await t.connectProducer(),
      await t.connectConsumer({ groupId: "other" }),
      await t.connectShareConsumer(),
    ];
    const others = [await t.connectAdmin(), await t.connectCluster(), await t.connectBroker()];
    for (const { close } of [...clients, ...others]) {
      await Reflect.apply(close, undefined, ["SIGTERM", 15]);
    }
    expect(clients.map((it) => it.status().state)).toEqual(["closed", "closed", "closed"]);
  });
});
