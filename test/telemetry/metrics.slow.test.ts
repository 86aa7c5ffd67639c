// Runs with the real package. It needs a process of its own, because it sees all clients.

import { setTimeout } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import * as prometheus from "prom-client";
import { describe, expect, it, onTestFinished } from "vitest";
import { OptionsError } from "kafka-wire";
import { registerMetrics } from "kafka-wire/telemetry";
import { EAGER } from "../client/consumer/fixtures.ts";
import { forgetClients } from "../support/failure_report.ts";
import { Deployment, scenario } from "../support/kit.ts";
import { range } from "../support/lists.ts";
import { hang } from "../support/promises.ts";
import { loadCopy } from "./copy.ts";

/** Returns a function that returns the lines of a scrape which contain all of `parts`. */
function register(registry: prometheus.Registry = new prometheus.Registry()) {
  registerMetrics(prometheus, { registry });
  return async (...parts: string[]) =>
    (await registry.metrics()).split("\n").filter((it) => parts.every((part) => it.includes(part)));
}

const ORDER = { topic: "orders", partition: 0, value: "paid" };

describe("registerMetrics", () => {
  scenario("reports each kind of client, connected before or after the call", async (t) => {
    const producer = await t.connectProducer({ clientId: "all" });
    const admin = await t.connectAdmin({ clientId: "all" });
    const scrape = register();
    await admin.alterConfigs({ group: "q" }, { "share.auto.offset.reset": "earliest" });
    for (const _ of range(0, 3)) await producer.send(ORDER);
    const { consumer } = await t.connect({ ...EAGER, clientId: "all" });
    const worker = await t.connectShareConsumer({ clientId: "all", groupId: "q" });
    void worker.forEach(() => {});
    await t.until(() => consumer.assignment()[0]?.lag && worker.metrics().recordsAccepted === 3);

    const seconds = Math.round(producer.metrics().requestTimeMs) / 1000;
    expect(await scrape()).toEqual(expect.arrayContaining([
      "# TYPE kafka_producer_records_sent_total counter",
      "# TYPE kafka_producer_buffered_bytes gauge",
      'kafka_producer_records_sent_total{client_id="all"} 3',
      `kafka_producer_request_seconds_total{client_id="all"} ${seconds}`,
      'kafka_consumer_records_consumed_total{client_id="all",group_id="g"} 0',
      'kafka_consumer_lag{client_id="all",group_id="g",topic="orders",partition="0"} 3',
      'kafka_share_consumer_records_accepted_total{client_id="all",group_id="q"} 3',
      expect.stringMatching(/^kafka_admin_requests_total{client_id="all"} [1-9]/),
    ]));
    expect(await scrape('"all"', '"running"} 1')).toHaveLength(4);
  });

  scenario(
    "adds up clients with the same labels, and keeps the totals of closed ones",
    async (t) => {
      const scrape = register();
      const connect = (clientId: string) => t.connectProducer({ clientId });
      const [a, b, other] = [
        await connect("same"),
        await connect("same"),
        await connect("same-not"),
      ];
      for (const producer of [a, a, b, other]) await producer.send(ORDER);
      const read = async () =>
        (await scrape('"same"')).filter((it) => /records_sent|running/.test(it))
          .map((it) => Number(it.split(" ")[1]));
      expect(await read()).toEqual([3, 2]);
      void a.send(ORDER);
      await Promise.all([a.close(), a.close()]);
      expect(await read()).toEqual([4, 1]);
      await b.close();
      expect(await read()).toEqual([4, 0]);
      expect(await scrape('"same"', "buffered_bytes")).toEqual([]);
      await (await connect("same")).send(ORDER);
      expect(await read()).toEqual([5, 1]);
    },
  );

  scenario("has the lag of a partition once, and not after its consumer has closed", async (t) => {
    const scrape = register();
    t.append(4);
    const readLags = async () =>
      (await scrape("_lag{", '"lag"', 'partition="0"')).map((it) => it.split(" ")[1]);
    const behind = [await t.connect({ clientId: "lag" }), await t.connect({ clientId: "lag" })];
    const ahead = await t.start({ clientId: "lag" });
    await t.sleep(2_000);
    expect(await readLags()).toEqual(["4"]);
    for (const { consumer } of behind) await consumer.close();
    expect(await readLags()).toEqual(["0"]);
    await ahead.consumer.close();
    expect(await readLags()).toEqual([]);
  });

  scenario("shows a stall and a handler that hangs, and no lag that is unknown", async (t) => {
    const scrape = register();
    t.append(1);
    const reader = await t.start({ clientId: "stall" }, hang);
    await t.untilEqual(() => reader.records.length, 1);
    reader.isolate();
    await t.sleep(15_000);
    expect(await scrape('"stall"', "_clients", "} 1")).toEqual([expect.stringMatching("stalled")]);
    expect(await scrape('"stall"', "oldest_record")).toEqual([expect.stringMatching(/} 15/)]);
    expect(await scrape('"stall"', "_lag")).toEqual([]);
    reader.network.heal();
  });

  scenario("keeps 100 sets of labels that have no client, and all that have one", async (t) => {
    const scrape = register();
    await t.connectProducer({ clientId: "lasting" });
    const closed = await t.connectProducer({ clientId: "lasting" });
    await closed.send(ORDER);
    await closed.close();
    for (const i of range(0, 120)) await (await t.connectAdmin({ clientId: `job-${i}` })).close();
    const lines = await scrape("admin_requests_total{");
    expect([lines.length, lines[0]]).toEqual([100, expect.stringContaining('"job-20"')]);
    expect(await scrape('records_sent_total{client_id="lasting"} 1')).toHaveLength(1);
  });

  it("keeps no client alive that has closed or was abandoned, and loses none that runs", async () => {
    const scrape = register();
    setFlagsFromString("--expose-gc");
    const collectGarbage = async () => {
      await setTimeout(10);
      runInNewContext("gc")();
    };
    const connect = async (shouldClose: boolean) => {
      const t = new Deployment({});
      const producer = await t.connectProducer({ clientId: "weak" });
      forgetClients();
      await collectGarbage();
      expect(await scrape('"weak"', '"running"} 1')).toHaveLength(1);
      if (shouldClose) await t.clock.run(producer.close());
      return new WeakRef(producer);
    };
    const references = [await connect(true), await connect(false)];
    await collectGarbage();
    expect(references.map((it) => it.deref())).toEqual([undefined, undefined]);
  });

  scenario("reports once after a second call, and sees the clients of another copy", async (t) => {
    onTestFinished(() => prometheus.register.clear());
    const copy = loadCopy();
    const producer = await t.connectProducer({ clientId: "twice" });
    await producer.send(ORDER);
    for (const _ of range(0, 2)) {
      prometheus.register.clear();
      copy.registerMetrics(prometheus);
      registerMetrics(prometheus);
      const scrape = register(prometheus.register);
      expect(await scrape('records_sent_total{client_id="twice"} 1')).toHaveLength(1);
      await producer.close();
    }
  });

  scenario("leaves the global registry alone when it gets one, even for OpenMetrics", async (t) => {
    const registry = new prometheus.Registry<prometheus.OpenMetricsContentType>();
    registry.setContentType(prometheus.openMetricsContentType);
    await t.connectProducer({ clientId: null });
    for (const _ of range(0, 2)) {
      registerMetrics(prometheus, { registry });
      expect(await registry.metrics()).toContain(
        '\nkafka_producer_records_sent_total{client_id=""} 0',
      );
    }
    expect(prometheus.register.getMetricsAsArray()).toEqual([]);
  });

  it("registers nothing if a name is taken, or an argument is wrong", () => {
    const registry = new prometheus.Registry();
    new prometheus.Gauge({ name: "kafka_consumer_lag", help: "Mine", registers: [registry] });
    expect(() => registerMetrics(prometheus, { registry })).toThrow("named kafka_consumer_lag");
    expect(registry.getMetricsAsArray()).toHaveLength(1);
    for (const wrong of [undefined, {}, registry]) {
      expect(() => registerMetrics(wrong as never)).toThrow(OptionsError);
    }
    for (const wrong of [registry, { registry: {} }, { register: registry }]) {
      expect(() => registerMetrics(prometheus, wrong as never)).toThrow(OptionsError);
    }
  });

  scenario("throws in a runtime without WeakRef, where clients still work", async (t) => {
    const { WeakRef } = globalThis;
    Object.assign(globalThis, { WeakRef: undefined });
    onTestFinished(() => void Object.assign(globalThis, { WeakRef }));
    expect(() => register()).toThrow("no WeakRef");
    await (await t.connectProducer()).send(ORDER);
  });
});
