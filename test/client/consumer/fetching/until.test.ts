// Where `until` stops if a transaction is open.

import { describe, expect } from "vitest";
import { type Deployment, ONE_PARTITION, P0, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { appendTransactions } from "../fixtures.ts";

/** The log has a record, an open transaction at offset 1, and three records behind it. */
function test(name: string, body: (t: Deployment) => Promise<void>): void {
  scenario(name, (t) => {
    t.append(1);
    appendTransactions(t, "r");
    t.append(3);
    return body(t);
  }, ONE_PARTITION);
}

describe('until "end"', () => {
  for (const [marker, expected] of [["C", range(5)], ["A", [0, 2, 3, 4]]] as const) {
    test(`reads the records behind a transaction that ends with ${marker}, and no later one`, async (t) => {
      const reader = await t.connect({ until: "end" });
      const reading = reader.read();
      t.append(2);
      await t.sleep(30_000);
      expect(reader.offsets()).toEqual([0]);
      appendTransactions(t, marker);
      await reading;
      expect(reader.offsets()).toEqual(expected);
    });
  }

  test("names the transaction in its stall, and counts it in no lag", async (t) => {
    const { consumer } = await t.start({ until: "end" });
    await t.sleep(8_000);
    expect(consumer.status().state).toBe("running");
    await t.sleep(4_000);
    expect(consumer.status().error).toMatchObject({
      ...P0,
      reason: "STALLED",
      offset: 1n,
      message: expect.stringMatching(/transaction at offset 1 is still open.*until: "stable"/),
    });
    expect(consumer.assignment()[0]!.lag).toBe(0n);
  });

  test("reports a second transaction as a stall, ten seconds after the first has ended", async (t) => {
    appendTransactions(t, "r", 8n);
    const { consumer } = await t.start({ until: "end" });
    await t.sleep(12_000);
    expect(consumer.status().error).toMatchObject({ reason: "STALLED", offset: 1n });
    appendTransactions(t, "C");
    await t.sleep(8_000);
    expect(consumer.status().state).toBe("running");
    await t.sleep(4_000);
    expect(consumer.status().error).toMatchObject({ ...P0, reason: "STALLED", offset: 5n });
  });

  test("blames the broker, and not the transaction, once that does not respond", async (t) => {
    const reader = await t.start({ until: "end" });
    await t.sleep(12_000);
    reader.isolate();
    await t.sleep(15_000);
    expect(reader.consumer.status().error!.message).toMatch(/no progress.*node \d/);
  });

  test("is not stalled while it is paused, or after the transaction has ended", async (t) => {
    const { consumer } = await t.start({ until: "end" });
    await t.sleep(12_000);
    consumer.pause();
    await t.sleep(2_000);
    expect(consumer.status().state).toBe("running");
    appendTransactions(t, "C");
    await t.sleep(7_000);
    t.cluster.injectFault({ kind: "slow", api: "Fetch", delayMs: 5_000 });
    consumer.resume();
    await t.sleep(3_000);
    expect(consumer.status().state).toBe("running");
  });

  test("is not stalled while it has earlier records to deliver", async (t) => {
    const { consumer } = await t.connect({ until: "end" });
    await t.sleep(15_000);
    expect(consumer.status().state).toBe("running");
  });

  test("ends in a log that has become shorter, and not at the transaction", async (t) => {
    const reader = await t.connect({ until: "end" });
    const reading = reader.read();
    await t.sleep(1_000);
    t.cluster.truncate("orders", 0, 4n);
    await t.sleep(10_000);
    appendTransactions(t, "C");
    t.append(1);
    await reading;
    expect(reader.offsets()).toEqual(range(4));
  });

  test("starts at a time behind the transaction", async (t) => {
    const timestamp = Date.now() + 60_000;
    t.cluster.appendRecords("orders", [{ value: "late", timestamp }]);
    const reading = t.readAll({ from: new Date(timestamp) });
    await t.sleep(1_000);
    appendTransactions(t, "C");
    expect(await reading).toEqual([5]);
  });

  test('has the same end as from: "end"', async (t) => {
    expect(await t.readAll({ from: "end" })).toEqual([]);
  });

  test("does not wait with read_uncommitted", async (t) => {
    expect(await t.readAll({ isolationLevel: "read_uncommitted" })).toEqual(range(5));
  });
});

describe("an open transaction", () => {
  test('is where until "stable" stops', async (t) => {
    expect(await t.readAll({ until: "stable" })).toEqual([0]);
  });

  test('is where seek("end") goes, even with until "end"', async (t) => {
    const reader = await t.connect({ until: "end" });
    await t.until(() => reader.owned.length);
    reader.consumer.seek(P0, "end");
    await t.untilEqual(() => reader.consumer.assignment()[0]!.position, 1n);
  });

  test("does not stall a consumer without until", async (t) => {
    const { consumer } = await t.start({ from: "end" });
    await t.sleep(15_000);
    expect([consumer.status().state, consumer.assignment()[0]!.position]).toEqual(["running", 1n]);
  });
});
