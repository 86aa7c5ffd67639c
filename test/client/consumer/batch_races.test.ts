import { describe, expect } from "vitest";
import { ONE_BROKER, ONE_PARTITION, range, scenario } from "./harness.ts";

const LARGE = { bytes: 1_000 };
/** A Fetch returns one large record of each partition. */
const SMALL_FETCHES = { maxPartitionFetchBytes: 1_000 };

describe("A batch of a backlog that arrives slowly", () => {
  scenario("waits for maxWaitMs once, and not once for each free handler before it", async (t) => {
    for (const partition of range(0, 4)) t.append(60, partition, LARGE);
    const { consumer, network } = await t.connect(SMALL_FETCHES);
    network.jittersMs = [50];
    const firstMs = new Map<number, number>();
    const startMs = t.clock.nowMs();
    void consumer.forEachBatch(([first]) => {
      if (!firstMs.has(first!.partition)) firstMs.set(first!.partition, t.clock.nowMs() - startMs);
    }, { maxRecords: 60, maxWaitMs: 1_000, concurrency: 4 });
    await t.until(() => firstMs.size === 4);
    expect(Math.max(...firstMs.values())).toBeLessThan(2_000);
  }, { ...ONE_BROKER, topics: [{ name: "orders", partitions: 4 }] });

  for (const concurrency of [1, 4]) {
    scenario(`fills after a slow handler, with a concurrency of ${concurrency}`, async (t) => {
      t.append(40, 0, LARGE);
      const { consumer } = await t.connect(SMALL_FETCHES);
      const sizes: number[] = [];
      void consumer.forEachBatch((records) => {
        sizes.push(records.length);
        return t.sleep(3_000);
      }, { maxRecords: 10, maxWaitMs: 1_000, concurrency });
      await t.until(() => sizes.length >= 4);
      expect(sizes).toEqual([10, 10, 10, 10]);
    }, ONE_PARTITION);
  }
});
