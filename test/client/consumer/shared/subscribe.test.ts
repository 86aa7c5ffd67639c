import { describe, expect } from "vitest";
import { type ConsumerOptions, ErrorCode, OptionsError } from "kafka-wire";
import { type Deployment, P0, type Reader, scenario, TWO_TOPICS } from "../../../support/kit.ts";
import { slowUnless } from "../../../support/slow.ts";
import { COOPERATIVE, describeGroups, EAGER, hide, KIP_848, RARE_COMMITS } from "../fixtures.ts";

const REFUNDS = { topic: "refunds" };
const UNKNOWN = ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
const DENIED = ErrorCode.TOPIC_AUTHORIZATION_FAILED;

function listTopics({ consumer }: Reader): string {
  return [...new Set(consumer.assignment().map(({ topic }) => topic))].join();
}

async function startReading(t: Deployment, options: Partial<ConsumerOptions>): Promise<Reader> {
  const reader = await t.start(options);
  await t.until(() => reader.owned.length > 0);
  return reader;
}

describeGroups("subscribe", (group) => {
  scenario("in a handler commits the removed topic, and continues there later", async (t) => {
    t.append(5);
    t.append(2, 0, REFUNDS);
    const reader = await t.connect({ ...group, ...RARE_COMMITS, metadataMaxAgeMs: 500 });
    reader.read(async ({ topic, offset }) => {
      if (topic !== "orders" || offset !== 1n) return;
      await reader.consumer.subscribe(["refunds"]);
      await t.sleep(3_000); // The metadata is refreshed meanwhile.
    });
    await t.untilEqual(() => reader.offsets(0, "refunds").length, 2);
    expect([reader.offsets(), t.committed(), listTopics(reader)]).toEqual([[0, 1], 2, "refunds"]);
    await t.sleep(1_000);
    expect(reader.requests("Metadata").at(-1).topics).toMatchObject([{ name: "refunds" }]);

    await reader.consumer.subscribe([/^ord/]);
    await t.sleep(5_000);
    expect([reader.offsets(), t.committed(0, "refunds")]).toEqual([[0, 1, 2, 3, 4], 2]);
    expect(reader.events("lost")).toEqual([]);
  }, TWO_TOPICS);

  scenario(
    `hands a topic to another member, which repeats nothing${slowUnless(group !== EAGER)}`,
    async (t) => {
      const options = { ...group, ...RARE_COMMITS, topics: ["orders", "refunds"] };
      t.append(20, 0, REFUNDS);
      const first = await t.start(options, () => t.sleep(1_000));
      const second = await t.start({ ...options, topics: ["orders"] });
      await t.sleep(8_000);
      await Promise.all([first.consumer.subscribe(["orders"]), second.consumer.subscribe([/s$/])]);
      const count = first.records.length;
      await t.sleep(10_000);
      const offsets = [first, second].flatMap((it) => it.offsets(0, "refunds"));
      expect([first.records.length, offsets]).toEqual([count, [...Array(20).keys()]]);
    },
    TWO_TOPICS,
  );

  scenario("stops a removed topic while the coordinator is unavailable", async (t) => {
    const reader = await startReading(t, { ...group, topics: ["orders", "refunds"] });
    for (const api of ["JoinGroup", "ConsumerGroupHeartbeat"]) {
      t.fail(api, "COORDINATOR_LOAD_IN_PROGRESS", { times: Infinity });
    }
    await reader.consumer.subscribe(["orders"]);
    t.append(1, 0, REFUNDS);
    await t.sleep(2_000);
    expect([reader.records, listTopics(reader).includes("refunds")]).toEqual([[], false]);
  }, TWO_TOPICS);

  scenario("to the same topics causes no rebalance", async (t) => {
    const reader = await startReading(t, group);
    const { rebalances } = reader.consumer.metrics();
    await reader.consumer.subscribe(["orders"]);
    await reader.consumer.subscribe([/^orders$/]);
    await t.sleep(5_000);
    expect(reader.consumer.metrics().rebalances).toBe(rebalances);
  }, TWO_TOPICS);

  scenario("keeps a topic that is removed and added again at once", async (t) => {
    t.append(4);
    const reader = await t.start(group, () => t.sleep(1_000));
    await t.until(() => reader.records.length > 0);
    await reader.consumer.subscribe(["refunds"]);
    await reader.consumer.subscribe(["orders"]);
    await t.sleep(10_000);
    expect([reader.offsets(), listTopics(reader)]).toEqual([[0, 1, 2, 3], "orders"]);
  }, TWO_TOPICS);
});

describe("subscribe", () => {
  scenario("revokes all partitions of an eager member in one call", async (t) => {
    const reader = await startReading(t, { ...EAGER, topics: ["orders", "refunds"] });
    await reader.consumer.subscribe(["orders"]);
    await t.sleep(5_000);
    expect(reader.events("revoked").map(({ partitions }) => partitions.length)).toEqual([3]);
  }, TWO_TOPICS);

  scenario("revokes only the removed topic of a cooperative member", async (t) => {
    const reader = await startReading(t, { ...COOPERATIVE, topics: ["orders", "refunds"] });
    await reader.consumer.subscribe(["orders"]);
    await t.sleep(2_000);
    expect(reader.events("revoked")).toMatchObject([{ partitions: [REFUNDS] }]);
  }, TWO_TOPICS);

  scenario("of a follower gets a topic that the group's leader does not read", async (t) => {
    await startReading(t, EAGER);
    const follower = await startReading(t, EAGER);
    await follower.consumer.subscribe(["refunds"]);
    await t.untilEqual(() => listTopics(follower), "refunds");
  }, TWO_TOPICS);

  scenario("stops requesting the metadata of a removed topic", async (t) => {
    const reader = await startReading(t, { topics: ["orders", "refunds"], metadataMaxAgeMs: 500 });
    await reader.consumer.subscribe(["orders"]);
    await t.sleep(2_000);
    // The network does not list a request that has waited behind a Fetch, so ask the broker.
    const last = t.cluster.broker(1).requests.findLast(({ apiName }) => apiName === "Metadata");
    expect(last!.body).toMatchObject({ topics: [{ name: "orders" }] });
  }, { ...TWO_TOPICS, brokers: 1 });

  scenario('does not move the start of a topic that it keeps with "latest"', async (t) => {
    t.append(3);
    const heal = t.fail("JoinGroup", "COORDINATOR_LOAD_IN_PROGRESS", { times: Infinity });
    const reader = await t.start({ ...EAGER, autoOffsetReset: "latest" });
    t.append(1);
    await reader.consumer.subscribe(["orders", "refunds"]);
    heal();
    await t.untilEqual(() => reader.offsets().join(), "3");
  }, TWO_TOPICS);

  const starts = [{ ...EAGER, autoOffsetReset: "latest" }, { from: "end" }] as const;
  for (const options of starts) {
    for (const added of ["refunds", /^ref/]) {
      scenario(`with ${JSON.stringify(options)} starts ${added} at its end then`, async (t) => {
        const reader = await startReading(t, options);
        t.append(3, 0, REFUNDS);
        await reader.consumer.subscribe(["orders", added]);
        t.append(1, 0, REFUNDS);
        await t.sleep(5_000);
        expect(reader.offsets(0, "refunds")).toEqual([3]);
      }, TWO_TOPICS);
    }
  }

  scenario(
    'without a group starts a topic that returns at its new end with "latest"',
    async (t) => {
      const reader = await startReading(t, { autoOffsetReset: "latest" });
      await reader.consumer.subscribe(["refunds"]);
      await t.untilEqual(() => listTopics(reader), "refunds");
      t.append(3);
      await reader.consumer.subscribe(["orders"]);
      t.append(1);
      await t.sleep(2_000);
      expect(reader.offsets()).toEqual([3]);
    },
    TWO_TOPICS,
  );

  scenario("does not skip a new topic that the old pattern has matched too", async (t) => {
    const reader = await startReading(t, { topics: [/^ord/], autoOffsetReset: "latest" });
    t.cluster.createTopic({ name: "orders-eu" });
    t.append(2, 0, { topic: "orders-eu" });
    await reader.consumer.subscribe([/^ord/, "refunds"]);
    await t.sleep(2_000);
    expect(reader.offsets(0, "orders-eu")).toEqual([0, 1]);
  }, TWO_TOPICS);

  for (const old of ["orders", /^ord/]) {
    for (const errorCode of [UNKNOWN, DENIED]) {
      scenario(`keeps ${old} after error ${errorCode}, and can be repeated`, async (t) => {
        const reader = await startReading(t, { ...EAGER, topics: [old], retryConnect: true });
        const reveal = hide(t, "refunds", errorCode);
        await expect(reader.consumer.subscribe(["refunds"]))
          .rejects.toMatchObject({ ...REFUNDS, errorCode });
        t.append(1);
        await t.untilEqual(() => reader.records.length, 1);
        expect(reader.events("revoked")).toEqual([]);
        reveal();
        await reader.consumer.subscribe(["refunds"]);
        await t.untilEqual(() => listTopics(reader), "refunds");
      }, TWO_TOPICS);
    }
  }

  scenario("leaves a pattern as it was if it rejects", async (t) => {
    const options = { ...KIP_848, topics: [/^ref/], metadataMaxAgeMs: 500 };
    await startReading(t, options);
    const idle = await t.start(options);
    await t.sleep(1_000);
    await expect(idle.consumer.subscribe(["missing"])).rejects.toThrow();
    t.cluster.createTopic({ name: "refunds-eu" });
    await t.sleep(2_000);
    const sent = idle.requests("ConsumerGroupHeartbeat").map((it) => it.subscribedTopicNames);
    expect([...new Set(sent.map(String))]).toEqual(["refunds", "refunds,refunds-eu"]);
  }, TWO_TOPICS);

  scenario("waits for a new topic to reach the metadata of a broker", async (t) => {
    const reader = await startReading(t, {});
    t.sleep(1_000).then(hide(t, "refunds", UNKNOWN));
    await reader.consumer.subscribe(["refunds"]);
    await t.untilEqual(() => listTopics(reader), "refunds");
  }, TWO_TOPICS);

  scenario("applies calls in their order, whichever could end first", async (t) => {
    const { consumer } = await startReading(t, {});
    const topics = ["orders"];
    const calls = [["missing"], ["refunds"], topics].map((it) => consumer.subscribe(it));
    topics.push("refunds");
    expect((await Promise.allSettled(calls)).map(({ status }) => status))
      .toEqual(["rejected", "fulfilled", "fulfilled"]);
    await t.sleep(1_000);
    expect(consumer.assignment().map(({ topic }) => topic)).toEqual(["orders", "orders"]);
  }, TWO_TOPICS);

  scenario("during an outage can remove a topic, but not add one", async (t) => {
    const options = { topics: ["orders", "refunds"], defaultApiTimeoutMs: 5_000 };
    const reader = await startReading(t, options);
    reader.isolate();
    expect(await t.measure(reader.consumer.subscribe(["orders"]))).toBe(0);
    reader.consumer.subscribe([/^ref/]).catch(() => {}); // The next call has to wait for this one.
    const adding = reader.consumer.subscribe(["refunds"]).catch((error) => error);
    expect(await t.measure(adding)).toBeLessThan(6_000);
    expect(await adding).toMatchObject({ reason: "CALL_TIMEOUT", action: "subscribe" });
    expect(listTopics(reader)).toBe("orders");
  }, TWO_TOPICS);

  scenario("lets a removed topic be deleted, and fails if the new one is", async (t) => {
    const options = { ...EAGER, topics: [/^ord/], metadataMaxAgeMs: 500 };
    const reader = await t.connect({ ...options, defaultApiTimeoutMs: 4_000 });
    const reading = reader.read();
    await reader.consumer.subscribe(["refunds"]);
    t.cluster.deleteTopic("orders");
    await t.sleep(15_000);
    expect(reader.consumer.status().state).toBe("running");
    t.cluster.deleteTopic("refunds");
    await expect(reading).rejects.toMatchObject({ ...REFUNDS, errorCode: UNKNOWN });
  }, TWO_TOPICS);

  scenario("rejects when the consumer closes, and after that", async (t) => {
    const { consumer } = await startReading(t, EAGER);
    const waiting = consumer.subscribe(["missing"]).catch((error) => error);
    await consumer.close();
    expect(await waiting).toMatchObject({ reason: "CLOSED", action: "subscribe" });
    await expect(consumer.subscribe(["orders"])).rejects.toMatchObject({ reason: "CLOSED" });
  });

  scenario("rejects while close waits for a handler", async (t) => {
    t.append(1);
    const { consumer, records } = await t.start(EAGER, () => t.sleep(3_000));
    await t.until(() => records.length > 0);
    const calls = [
      consumer.subscribe(["refunds"]),
      consumer.close(),
      consumer.subscribe(["orders"]),
    ];
    const closed = { reason: { reason: "CLOSED" } };
    expect(await Promise.allSettled(calls)).toMatchObject([
      closed,
      { status: "fulfilled" },
      closed,
    ]);
  }, TWO_TOPICS);

  scenario("rejects what the option does, and a consumer with fixed partitions", async (t) => {
    const consumer = await t.connectConsumer();
    for (const topics of ["orders", { topic: "orders" }, [""], undefined]) {
      await expect(consumer.subscribe(topics as never)).rejects.toThrow(OptionsError);
    }
    await expect(consumer.subscribe([])).rejects.toThrow(/at least one.*found an empty array/);
    for (const options of [{ partitions: [P0] }, { until: "end" } as const]) {
      await expect((await t.connectConsumer(options)).subscribe(["orders"]))
        .rejects.toThrow(/(partitions|until).*remove it to call subscribe/);
    }
  });
});
