// A log that was restored from another cluster has batches with a higher epoch than its leader.

import { describe, expect } from "vitest";
import type { ConsumerRecord } from "kafka-wire";
import { type Deployment, ONE_PARTITION, P0, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { EAGER, encodeOffsets } from "../fixtures.ts";

const OLD_EPOCH = 4;

/** The log has five records of the old epoch, with their offsets as timestamps. */
function test(name: string, body: (t: Deployment) => Promise<void>): void {
  scenario(name, (t) => {
    for (const i of range(5)) {
      t.log().append(encodeOffsets([0], { records: [{ timestamp: BigInt(i) }] }), OLD_EPOCH);
    }
    return body(t);
  }, ONE_PARTITION);
}

function startAfter(t: Deployment, { offset, leaderEpoch, topicId }: ConsumerRecord) {
  return t.start({ partitions: [{ ...P0, from: { offset: offset + 1n, leaderEpoch, topicId } }] });
}

describe("a restored log", () => {
  test("gives only its new records an epoch, and is continued from a record's position", async (t) => {
    t.append(1);
    const first = await t.start();
    await t.untilEqual(() => first.records.length, 6);
    expect(first.records.map((it) => it.leaderEpoch)).toEqual([-1, -1, -1, -1, -1, 0]);
    const next = await startAfter(t, first.records[1]!);
    await t.untilEqual(() => `${next.offsets()}`, "2,3,4,5", 5_000);
  });

  test("is continued from the commit of a seek to a time", async (t) => {
    const consumer = await t.connectConsumer({ ...EAGER, partitions: [P0] });
    consumer.seek(P0, new Date(2));
    await consumer.commit();
    await consumer.close();
    expect(t.cluster.offsets.get("g", "orders", 0)).toMatchObject({ offset: 2n, leaderEpoch: -1 });
    const next = await t.start(EAGER);
    await t.untilEqual(() => `${next.offsets()}`, "2,3,4");
  });

  test("is not repeated after an election, once the leader has passed its epochs", async (t) => {
    t.append(1);
    for (const _ of range(OLD_EPOCH + 1)) t.moveLeader();
    const reader = await t.start();
    await t.untilEqual(() => reader.records.length, 6);
    t.moveLeader();
    t.append(1);
    await t.sleep(5_000);
    expect([reader.offsets(), reader.events("truncated")]).toEqual([range(7), []]);
  });

  test("shows a truncation of its new part", async (t) => {
    t.append(2);
    const first = await t.start();
    await t.untilEqual(() => first.records.length, 7);
    t.cluster.truncate("orders", 0, 6n);
    t.append(2);
    const next = await startAfter(t, first.records[6]!);
    await t.untilEqual(() => `${next.offsets()}`, "6,7");
  });
});
