import { describe, expect } from "vitest";
import type { ConsumerOptions, ConsumerRecord, Producer } from "kafka-wire";
import { type Deployment, P0, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { EAGER, MANUAL, obscureOutcome, replaceTopic } from "../fixtures.ts";

const TOPICS = { topics: [{ name: "orders" }, { name: "invoices" }] };
const REPLAYING: Partial<ConsumerOptions> = {
  ...MANUAL,
  onPartitionsAssigned: (_, consumer) => consumer.seek(P0, 0n),
};

function copy(producer: Producer, batches: ConsumerRecord[][]): Promise<void> {
  const input = batches.flat();
  return producer.transaction((transaction) => {
    for (const { offset } of input) {
      transaction.send({ topic: "invoices", value: `${offset}` });
    }
  }, { input });
}

/** Copies two records at a time, and continues after failures, until the topic has been idle. */
async function copyAll(
  t: Deployment,
  options: Partial<ConsumerOptions>,
  batchCount = 1,
): Promise<number[]> {
  const producer = await t.connectProducer({ transactionalId: "copy" });
  const consumer = await t.connectConsumer(options);
  t.sleep(20_000).then(() => consumer.close());
  const input: ConsumerRecord[][] = [];
  for await (const batch of consumer.batches({ maxRecords: 2 })) {
    if (input.push(batch) === batchCount) await copy(producer, input.splice(0)).catch(() => {});
  }
  return (await t.cluster.readRecords("invoices")).map(({ value }) => Number(value));
}

describe("a batch that a transaction refuses", () => {
  scenario("because of automatic commits ends the loop, and is not committed", async (t) => {
    t.append(6);
    await expect(copyAll(t, EAGER)).rejects.toThrow(/enableAutoCommit.*set it to false/);
    expect(t.committed()).toBe(0);
  }, TOPICS);

  scenario("goes back although an automatic commit has passed it meanwhile", async (t) => {
    t.append(2);
    t.sleep(8_000).then(() => t.append(2));
    await expect(copyAll(t, EAGER, 2)).rejects.toThrow(/enableAutoCommit/);
    expect(t.committed()).toBe(0);
  }, TOPICS);

  scenario("because the producer has no transactionalId is delivered again", async (t) => {
    t.append(6);
    const producer = await t.connectProducer();
    const consumer = await t.connectConsumer(EAGER);
    const offsets = [];
    for await (const batch of consumer.batches({ maxRecords: 2 })) {
      await expect(copy(producer, [batch])).rejects.toThrow(/transactionalId/);
      if (offsets.push(batch[0]!.offset) === 2) break;
    }
    expect(offsets).toEqual([0n, 0n]);
  }, TOPICS);
});

describe("after a transaction with an unknown outcome, the consumer", () => {
  for (const [outcome, applied] of [["committed", true], ["aborted", false]] as const) {
    for (const batchCount of [1, 2]) {
      scenario(`repeats or skips nothing if it has ${outcome} ${batchCount} batches`, async (t) => {
        t.append(8);
        obscureOutcome(t, applied);
        expect(await copyAll(t, MANUAL, batchCount)).toEqual(range(0, 8));
      }, TOPICS);
    }
  }

  scenario("starts a topic at its beginning if it was replaced meanwhile", async (t) => {
    t.append(6);
    t.setCommitted(4);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const reader = await t.connect({ ...MANUAL, metadataMaxAgeMs: 1_000 });
    for await (const batch of reader.consumer.batches()) {
      obscureOutcome(t, false);
      reader.network.held.add("OffsetFetch");
      await expect(copy(producer, [batch])).rejects.toMatchObject({ sent: "maybe" });
      break;
    }
    replaceTopic(t, 6);
    await t.sleep(3_000);
    reader.network.release();
    reader.read();
    await t.sleep(3_000);
    expect(reader.offsets()).toEqual(range(0, 6));
  }, TOPICS);

  scenario("does not skip a replay to the group's earlier offset", async (t) => {
    t.append(6);
    t.setCommitted(6);
    obscureOutcome(t, false);
    expect(await copyAll(t, REPLAYING)).toEqual(range(0, 6));
  }, TOPICS);

  scenario("throws if the group's earlier offset is the one that it would commit", async (t) => {
    t.append(2);
    t.setCommitted(2);
    obscureOutcome(t, false);
    await expect(copyAll(t, REPLAYING)).rejects.toMatchObject({ reason: "NO_OFFSET", offset: 0n });
  }, TOPICS);
});

describe("among brokers of different releases, a transaction's input", () => {
  const MIXED = { ...TOPICS, brokers: [{}, {}, { versions: { OffsetFetch: { max: 6 } } }] };

  /** Copies a record after the consumer has connected to the broker `lastId`. */
  async function copyOne(t: Deployment, coordinatorId: number, lastId: number): Promise<void> {
    t.cluster.setLeader("orders", 0, 1);
    t.cluster.setCoordinator("g", coordinatorId);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const consumer = await t.connectConsumer({ ...MANUAL, bootstrapServers: "broker-1:9092" });
    await t.sleep(10_000);
    t.cluster.setLeader("orders", 0, lastId);
    t.append(1);
    for await (const batch of consumer.batches()) return await copy(producer, [batch]);
  }

  scenario("is accepted if only another broker than the coordinator is too old", async (t) => {
    await copyOne(t, 1, 3);
    expect(t.committed()).toBe(1);
  }, MIXED);

  scenario("is rejected if only the coordinator is too old", async (t) => {
    await expect(copyOne(t, 3, 2)).rejects.toThrow("OffsetFetch version 7");
  }, MIXED);
});
