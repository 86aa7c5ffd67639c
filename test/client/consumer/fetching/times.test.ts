// Where a time leads if an older transaction is open.

import { describe, expect } from "vitest";
import { type Deployment, P0, P1, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { appendTransactions } from "../fixtures.ts";

/** A transaction is open at offset 0. The offsets 1 to 4 have themselves as their timestamps. */
function test(name: string, body: (t: Deployment) => Promise<void>): void {
  scenario(name, (t) => {
    appendTransactions(t, "r");
    for (const timestamp of range(1, 5)) {
      t.cluster.appendRecords("orders", [{ partition: 0, timestamp }]);
    }
    return body(t);
  }, { brokers: 1 });
}

describe("behind an open transaction", () => {
  for (const [time, expected] of [[3, [3, 4]], [9, []]] as const) {
    test(`from and seek deliver no record from before the time ${time}`, async (t) => {
      const started = await t.start({ from: new Date(time) });
      const moved = await t.start({
        groupId: "g",
        onPartitionsAssigned: (_, consumer) => consumer.seek(P0, new Date(time)),
      });
      await t.sleep(15_000);
      appendTransactions(t, "C");
      await t.sleep(5_000);
      for (const reader of [started, moved]) {
        expect([reader.offsets(), reader.events("stalled")]).toEqual([expected, []]);
      }
    });
  }

  test("a seek to the end gets the transaction, although its leader also looks up a time", async (t) => {
    const reader = await t.start({
      partitions: [P0, { ...P1, from: new Date(3) }],
      onPartitionsAssigned: (_, consumer) => consumer.seek(P0, "end"),
    });
    await t.sleep(5_000);
    appendTransactions(t, "C");
    await t.untilEqual(() => `${reader.offsets()}`, `${range(5)}`);
  });

  test('"latest" gets the transaction, although the end was not found when connecting', async (t) => {
    const heal = t.fail("ListOffsets", "OFFSET_NOT_AVAILABLE", { times: Infinity });
    const reader = await t.start({ autoOffsetReset: "latest" });
    heal();
    await t.sleep(5_000);
    appendTransactions(t, "C");
    await t.untilEqual(() => `${reader.offsets()}`, `${range(5)}`);
  });

  test("listOffsets applies read_committed only to the end", async (t) => {
    const admin = await t.connectAdmin();
    const lists = await Promise.all(
      [new Date(3), new Date(9), "end" as const].map((position) =>
        admin.listOffsets("orders", position, { isolationLevel: "read_committed" })
      ),
    );
    expect(lists.map(([first]) => first!.offset)).toEqual([3n, 5n, 0n]);
  });
});
