import { describe, expect, it } from "vitest";
import { NO_CREATION, ORDER, placeOn, ProducerDeployment, withProducer } from "./fixtures.ts";

function listWarnings(t: ProducerDeployment): string[] {
  return t.producerEvents.filter(({ level }) => level === "warn").map(({ message }) => message);
}

/** Checks that the producer stalls after about ten seconds, and returns the message. */
async function expectStall(t: ProducerDeployment): Promise<string> {
  await t.sleep(9_000);
  expect(t.producer.status().state).toBe("running");
  await t.sleep(3_000);
  const { state, error } = t.producer.status();
  expect([state, listWarnings(t).length]).toEqual(["stalled", 1]);
  return error!.message;
}

describe("a producer's status", () => {
  it("is stalled while it has records for a frozen leader, and only then", () =>
    withProducer({ cluster: placeOn(1, 2) }, async (t) => {
      await t.send("a", { partition: 1 });
      t.cluster.freeze(2);
      await t.sleep(15_000);
      expect(t.producer.status()).toEqual({ state: "running", oldestRecordAgeMs: 0 });
      const sending = t.send("b", { partition: 1 });
      expect(await expectStall(t)).toMatch(/partition 1 .* broker-2:9092: connect timed out/);
      expect(t.producer.status().oldestRecordAgeMs).toBe(12_000);
      t.cluster.start(2);
      await sending;
      await t.sleep(1_000);
      expect(t.producer.status().state).toBe("running");
      expect(t.producerEvents.at(-1)).toMatchObject({ type: "recovered", level: "info" });
      await t.producer.close();
      expect(t.producer.status()).toEqual({ state: "closed", oldestRecordAgeMs: 0 });
    }));

  it("is stalled although each record expires within ten seconds", () =>
    withProducer({ deliveryTimeoutMs: 3_000, batchSize: 0 }, async (t) => {
      t.fail("Produce", "NOT_ENOUGH_REPLICAS", { times: Infinity });
      for (let i = 1; i < 14; i++) t.clock.schedule(i * 900, () => t.send("a"));
      t.send("a");
      expect(await expectStall(t)).toContain("NOT_ENOUGH_REPLICAS");
    }));

  it("is stalled while a topic is missing", () =>
    withProducer({ cluster: NO_CREATION }, async (t) => {
      t.send("a", { topic: "typo" });
      expect(await expectStall(t)).toMatch(/topic "typo".*UNKNOWN_TOPIC_OR_PARTITION/);
      expect(t.producer.status().oldestRecordAgeMs).toBe(12_000);
    }));

  it("names the frozen broker that it has asked for metadata", () =>
    withProducer({ cluster: { brokers: 1 } }, async (t) => {
      await t.sleep(100); // Until then, it would ask the bootstrap server.
      t.cluster.freeze(1);
      t.send("a");
      expect(await expectStall(t)).toContain("node 1 at broker-1:9092 has not responded");
    }));

  it("is stalled while a transaction cannot commit, but not by a slow callback", () =>
    withProducer({ transactionalId: "t" }, async (t) => {
      await t.producer.transaction((it) => it.send(ORDER).then(() => t.sleep(20_000)));
      t.cluster.injectFault({ kind: "silence", api: "EndTxn" });
      t.producer.transaction((it) => it.send(ORDER)).catch(() => {});
      expect(await expectStall(t)).toMatch(/transactional ID "t".* node \d at .* not responded/);
    }));

  it("is not stalled by lingerMs, a backlog that moves, or a pause of the process", () =>
    withProducer({ lingerMs: 25_000, batchSize: 1_000 }, async (t) => {
      expect(await t.measure(t.send("a"))).toBeGreaterThan(24_000);
      t.cluster.injectFault({ kind: "slow", api: "Produce", delayMs: 2_000, times: 25 });
      expect(await t.measure(t.send(Array(25).fill("a".repeat(1_000))))).toBeGreaterThan(40_000);
      const sending = t.send(["a".repeat(1_000)]);
      t.network.pause(60_000);
      await sending;
      expect(listWarnings(t)).toEqual([]);
    }));

  it("is closed with the error once the producer is fenced", () =>
    withProducer({ transactionalId: "t" }, async (t) => {
      await t.connectProducer({ transactionalId: "t" });
      await t.producer.transaction((it) => it.send(ORDER)).catch(() => {});
      expect(t.producer.status())
        .toMatchObject({ state: "closed", error: { reason: "PRODUCER_FENCED" } });
    }));
});

describe("connectProducer with retryConnect", () => {
  it("waits for a producer ID for longer than maxBlockMs", () =>
    new ProducerDeployment().run(async (t) => {
      const repair = t.fail("InitProducerId", "COORDINATOR_LOAD_IN_PROGRESS", { times: Infinity });
      t.clock.schedule(100_000, repair);
      t.producer = await t.connectProducer({ retryConnect: true });
      expect(listWarnings(t)[0]).toContain("COORDINATOR_LOAD_IN_PROGRESS");
      expect(await t.send("a")).toEqual([0]);
    }));

  it("rejects if the producer ID is denied", () =>
    new ProducerDeployment().run(async (t) => {
      t.fail("InitProducerId", "CLUSTER_AUTHORIZATION_FAILED");
      await expect(t.connectProducer({ retryConnect: true })).rejects.toThrow("AUTHORIZATION");
    }));
});
