import { describe, expect } from "vitest";
import { ErrorCode } from "kafka-wire";
import { MetadataServer } from "kafka-wire/messages/metadata";
import { P0, P1, type Reader, scenario, TWO_TOPICS } from "../../../support/kit.ts";
import { EAGER, hide } from "../fixtures.ts";

const UNKNOWN = ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;

function listOwned({ consumer }: Reader): string[] {
  return consumer.assignment().map(({ topic, partition }) => `${topic}-${partition}`);
}

describe("a subscription", () => {
  const internal = ["__consumer_offsets", "__transaction_state", "__share_group_state"];
  const topics = ["a", "ab", "b", "c", "__own", ...internal].map((name) => ({ name }));
  const cases = [
    [["c", /^a/, /b$/, "a", "c"], ["a", "ab", "b", "c"]],
    [[/^__/], ["__own"]],
    [["__consumer_offsets", /^z/], ["__consumer_offsets"]],
    [[/a/g], ["a", "ab"]],
  ] as const;
  for (const [wanted, expected] of cases) {
    scenario(`to ${wanted.join(" ")} reads ${expected.join(" ")}`, async (t) => {
      for (const { name } of topics) t.append(1, 0, { topic: name });
      const reader = await t.connect({ topics: wanted, until: "end" });
      await reader.read();
      expect(reader.records.map(({ topic }) => topic).sort()).toEqual(expected);
    }, { topics });
  }

  scenario("to a pattern causes no rebalance when other topics come and go", async (t) => {
    const reader = await t.start({ ...EAGER, topics: [/^ord/], metadataMaxAgeMs: 500 });
    await t.sleep(1_000);
    t.cluster.createTopic({ name: "invoices" });
    t.cluster.deleteTopic("refunds");
    await t.sleep(2_000);
    expect(reader.events("assigned")).toHaveLength(1);
  }, TWO_TOPICS);

  scenario("to a pattern follows a topic that takes the place of another", async (t) => {
    const reader = await t.start({ ...EAGER, topics: [/^ref/], metadataMaxAgeMs: 500 });
    await t.sleep(1_000);
    t.cluster.createTopic({ name: "refusals" });
    t.cluster.deleteTopic("refunds");
    await t.sleep(2_000);
    expect(listOwned(reader)).toEqual(["refusals-0"]);
  }, TWO_TOPICS);

  scenario("to names requests only the metadata of those topics", async (t) => {
    const reader = await t.start({ ...EAGER, metadataMaxAgeMs: 500 });
    await t.sleep(2_000);
    expect(reader.requests("Metadata").filter(({ topics }) => topics === null)).toEqual([]);
  });

  scenario("to partitions reads no others, even new ones", async (t) => {
    const reader = await t.start({ partitions: [P1], metadataMaxAgeMs: 500 });
    t.cluster.addPartitions({ name: "orders", partitions: 1 }, false);
    await t.sleep(2_000);
    expect(reader.owned).toEqual([1]);
  });

  scenario("from an offset reads a new partition from its start", async (t) => {
    t.append(3);
    t.append(3, 1);
    const reader = await t.start({ from: 2n, autoOffsetReset: "latest", metadataMaxAgeMs: 500 });
    t.cluster.addPartitions({ name: "orders", partitions: 1 }, false);
    t.append(3, 2);
    await t.sleep(3_000);
    expect([reader.offsets(0), reader.offsets(2)]).toEqual([[2], [0, 1, 2]]);
  });

  scenario("until the end ignores new partitions", async (t) => {
    t.append(1);
    const reader = await t.connect({ until: "end", metadataMaxAgeMs: 500 });
    t.cluster.addPartitions({ name: "orders", partitions: 1 }, false);
    t.append(1, 2);
    await t.sleep(2_000);
    await reader.read();
    expect(reader.records).toMatchObject([P0]);
  });
});

describe("connectConsumer", () => {
  scenario("waits a moment for a topic that has just been created", async (t) => {
    t.sleep(1_000).then(hide(t, "refunds", UNKNOWN));
    const reader = await t.connect({ topics: ["orders", "refunds"] });
    expect(listOwned(reader)).toEqual(["orders-0", "orders-1", "refunds-0"]);
  }, TWO_TOPICS);

  scenario("rejects a missing topic among others within seconds", async (t) => {
    const connecting = t.connect({ topics: ["orders", "refunds", /^ord/] }).catch((error) => error);
    expect(await t.measure(connecting)).toBeLessThan(3_000);
    expect(await connecting).toMatchObject({ topic: "refunds", errorCode: UNKNOWN, sent: "no" });
  });

  scenario("rejects a denied topic at once, even with retryConnect and a pattern", async (t) => {
    const errorCode = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    hide(t, "refunds", errorCode);
    const options = { topics: [/^ord/, "refunds"], retryConnect: true };
    const connecting = t.connect(options).catch((error) => error);
    expect(await t.measure(connecting)).toBeLessThan(1_000);
    expect(await connecting).toMatchObject({ topic: "refunds", errorCode });
  }, TWO_TOPICS);

  scenario("names the connection failure if metadata does not arrive", async (t) => {
    t.cluster.injectFault({ kind: "close", api: "Metadata", topic: "orders", times: Infinity });
    const connecting = t.connect({ defaultApiTimeoutMs: 5_000 }).catch((error) => error);
    expect(Math.round(await t.measure(connecting) / 1_000)).toBe(5);
    expect(await connecting).toMatchObject({ reason: "CALL_TIMEOUT", lastFailure: "PEER_CLOSED" });
  });

  scenario("names a topic that the metadata leaves out", async (t) => {
    t.edit(MetadataServer, { topics: [] });
    await expect(t.connect({ defaultApiTimeoutMs: 5_000 }))
      .rejects.toMatchObject({ reason: "CALL_TIMEOUT", topic: "orders" });
  });
});

describe("a topic that is missing from the metadata", () => {
  const options = { metadataMaxAgeMs: 500, defaultApiTimeoutMs: 4_000 };

  scenario("keeps its positions, and has defaultApiTimeoutMs to return each time", async (t) => {
    const reader = await t.connect(options);
    const failing = reader.read().catch((error) => error);
    for (const count of [1, 2]) {
      t.append(1);
      await t.untilEqual(() => reader.records.length, count, 3_000);
      await t.sleep(3_000).then(hide(t, "orders", UNKNOWN));
      await t.sleep(2_000);
    }
    expect([reader.offsets(), reader.events("revoked")]).toEqual([[0, 1], []]);
    hide(t, "orders", UNKNOWN);
    expect(await t.measure(failing)).toBeLessThan(6_000);
    expect(await failing).toMatchObject({ topic: "orders", errorCode: UNKNOWN });
  });

  scenario("because it is denied stops the consumer, although it has others", async (t) => {
    const reader = await t.connect({ ...options, topics: ["orders", "refunds"] });
    const errorCode = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    hide(t, "refunds", errorCode);
    await expect(reader.read()).rejects.toMatchObject({ topic: "refunds", errorCode });
  }, TWO_TOPICS);

  for (const other of ["refunds", /^ref/]) {
    scenario(`is reported once, and does not stop a consumer of ${other} too`, async (t) => {
      const reader = await t.start({ ...options, topics: ["orders", other] });
      reader.consumer.pause([P0, P1]);
      await t.sleep(1_000);
      hide(t, "orders", UNKNOWN);
      await t.sleep(3_000);
      t.cluster.addPartitions({ name: "refunds", partitions: 1 }, false);
      await t.sleep(3_000);
      t.append(1, 1, { topic: "refunds" });
      await t.untilEqual(() => reader.records.length, 1, 2_000);
      const errors = reader.events("retrying").map((event) => Object(event).error);
      expect(errors.filter(({ partition }) => partition === undefined))
        .toMatchObject([{ topic: "orders", errorCode: UNKNOWN }]);
    }, TWO_TOPICS);
  }
});
