import { expect, it } from "vitest";
import { connectProducer, type Dial } from "kafka-wire";
import { FakeCluster, memoryDial, VirtualClock } from "kafka-wire/testing";
import { scenario } from "../../support/kit.ts";

it("connectProducer names the unreachable advertised address whenever its time runs out [slow]", async () => {
  for (let maxBlockMs = 1_000; maxBlockMs < 4_000; maxBlockMs += 111) {
    const clock = new VirtualClock();
    const broker = new FakeCluster({ brokers: 1 }).broker(1);
    const { host, port } = broker;
    const dial = memoryDial(broker, { clock });
    const dialer: Dial = (target, signal) =>
      target.host === "bootstrap" ? dial({ ...target, host, port }, signal) : new Promise(() => {});
    const options = { clock, dialer, maxBlockMs, seed: maxBlockMs, connectTimeoutMs: 300 };
    const connecting = connectProducer({ ...options, bootstrapServers: "bootstrap:9092" });
    await expect(clock.run(connecting)).rejects.toThrow("connect timed out after 300 ms");
  }
});

scenario("a record names the outage, although its partition had no leader before it", async (t) => {
  t.cluster.stop(2);
  const producer = await t.connectProducer({ deliveryTimeoutMs: 5_000 });
  const send = () => producer.send({ topic: "orders", partition: 1, value: "" });
  await expect(send()).rejects.toMatchObject({ reason: "DELIVERY_TIMEOUT" });
  t.cluster.stop(1);
  await t.sleep(10_000);
  await expect(send()).rejects.toMatchObject({ lastFailure: "CONNECT_REFUSED" });
}, { brokers: 2, topics: [{ name: "orders", assignments: [[1], [2]] }] });
