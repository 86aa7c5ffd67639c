import { describe, expect } from "vitest";
import { ErrorCode, OptionsError } from "kafka-wire";
import { scenario, TWO_TOPICS } from "../../support/kit.ts";
import { range } from "../../support/lists.ts";
import { configure, connect, readRest, redeliver } from "./fixtures.ts";

describe("subscribe of a share consumer", () => {
  scenario(
    "accepts the record in progress, and leaves the waiting ones to others",
    async (site) => {
      await configure(site);
      site.append(100);
      site.append(2, 0, { topic: "refunds" });
      const { consumer, read, offsets } = await connect(site);
      read(async ({ topic, offset }) => {
        if (topic !== "orders" || offset !== 20n) return;
        expect(consumer.metrics().bufferedBytes).toBeGreaterThan(0);
        await consumer.subscribe(["refunds"]);
      });
      await site.sleep(5_000);
      expect([offsets(), offsets(0, "refunds")]).toEqual([range(0, 21), [0, 1]]);
      expect(consumer.metrics()).toMatchObject({ recordsAccepted: 23, locksLost: 0 });
      const rest = (await readRest(site)).map((it) => parseInt(it));
      expect(rest.sort((a, b) => a - b)).toEqual(range(21, 100));
    },
    TWO_TOPICS,
  );

  for (const [earlier, expected] of [[[], []], [[0, 0], ["0#3"]]] as const) {
    scenario(
      `starts ${expected.length} records that a long poll returns afterwards`,
      async (site) => {
        await configure(site);
        redeliver(site, earlier);
        const options = { topics: ["orders", "refunds"], fetchMaxWaitMs: 5_000 };
        const { consumer, read, deliveries } = await connect(site, options);
        read();
        await site.sleep(3_000);
        await consumer.subscribe(["refunds"]);
        site.append(1);
        await site.sleep(7_000);
        expect(deliveries()).toEqual(expected);
        expect(consumer.metrics().recordsReleased).toBe(1 - expected.length);
      },
      TWO_TOPICS,
    );
  }

  scenario("stops fetching a removed topic while the coordinator is unavailable", async (site) => {
    await configure(site);
    const { consumer, read } = await connect(site, { topics: ["orders", "refunds"] });
    read();
    await site.sleep(1_000);
    site.fail("ShareGroupHeartbeat", "COORDINATOR_LOAD_IN_PROGRESS", { times: Infinity });
    await consumer.subscribe(["refunds"]);
    await site.sleep(1_000);
    site.append(1);
    await site.sleep(2_000);
    expect(consumer.metrics()).toMatchObject({ recordsConsumed: 0, recordsReleased: 0 });
  }, TWO_TOPICS);

  scenario("keeps the old topics if it rejects", async (site) => {
    await configure(site);
    const { consumer, read, deliveries } = await connect(site);
    read();
    await expect(consumer.subscribe([])).rejects.toThrow(OptionsError);
    await expect(consumer.subscribe(["missing"])).rejects
      .toMatchObject({ topic: "missing", errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION });
    site.append(1);
    await site.sleep(2_000);
    expect(deliveries()).toEqual(["0#1"]);
  });

  scenario("can go to a pattern without a match, and back", async (site) => {
    await configure(site);
    const { consumer, read, deliveries } = await connect(site);
    read();
    await site.sleep(1_000);
    await consumer.subscribe([/^none/]);
    await site.sleep(15_000);
    site.append(1);
    await site.sleep(2_000);
    expect([deliveries(), consumer.status().state]).toEqual([[], "running"]);
    await consumer.subscribe(["orders"]);
    await site.sleep(2_000);
    expect(deliveries()).toEqual(["0#1"]);
  });
});
