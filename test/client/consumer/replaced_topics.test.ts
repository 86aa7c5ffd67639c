import { describe, expect } from "vitest";
import { EAGER, ONE_PARTITION, P0, range, replaceTopic, scenario } from "./harness.ts";

describe("a topic that is deleted and created again", () => {
  scenario("does not get the offset of a paused partition from a commit by name", async (t) => {
    t.append(5);
    const reader = await t.start(EAGER);
    await t.until(() => t.committed() === 5);
    reader.consumer.pause();
    await t.sleep(2_000);
    replaceTopic(t, 8);
    await reader.consumer.close();
    const next = await t.start(EAGER);
    await t.sleep(1_000);
    expect(next.offsets()).toEqual(range(0, 8));
  }, { ...ONE_PARTITION, versions: { OffsetCommit: { min: 0, max: 9 } } });

  scenario("does not get the offset of a commit that has waited for its coordinator", async (t) => {
    const nodeId = t.cluster.findLeader("orders", 0) % 3 + 1;
    t.cluster.setCoordinator("g", nodeId);
    t.append(5);
    const reader = await t.start({ ...EAGER, enableAutoCommit: false });
    await t.until(() => reader.records.length === 5);
    t.cluster.broker(nodeId).disconnect();
    await t.sleep(10);
    reader.network.listener(`broker-${nodeId}:9092`).latencyMs = 1_000;
    t.clock.schedule(200, () => replaceTopic(t, 8));
    await expect(reader.consumer.commit(reader.records[4]!)).rejects.toThrow(/moved back/);
    expect(t.committed()).toBeUndefined();
  }, ONE_PARTITION);

  scenario("does not get the offset of a record in progress, without topic IDs", async (t) => {
    t.append(5);
    const reader = await t.connect({ ...EAGER, enableAutoCommit: false });
    const reading = reader.read(async (record) => {
      if (record.offset < 4n) return;
      replaceTopic(t, 2);
      await t.sleep(5_000);
      await reader.consumer.commit(record);
    });
    await expect(reading).rejects.toThrow(/moved back/);
    expect(t.committed()).toBeUndefined();
  }, {
    ...ONE_PARTITION,
    versions: {
      Metadata: { min: 0, max: 9 },
      Fetch: { min: 4, max: 12 },
      OffsetCommit: { min: 0, max: 8 },
      OffsetFetch: { min: 0, max: 7 },
    },
  });
});

describe("a topic that is deleted", () => {
  scenario("does not make close() reject for records that cannot be committed", async (t) => {
    t.append(5);
    const reader = await t.start({
      ...EAGER,
      autoCommitIntervalMs: 60_000,
      heartbeatIntervalMs: 20_000,
    }, (
      { offset },
    ) => offset === 4n && t.sleep(3_000));
    await t.until(() => reader.records.length === 5, 1_000);
    t.cluster.deleteTopic("orders");
    await expect(reader.consumer.close()).resolves.toBeUndefined();
  }, ONE_PARTITION);

  scenario("does not stop a reader that has fetched all it needs", async (t) => {
    t.append(5);
    const reader = await t.connect({
      partitions: [P0],
      until: "end",
      defaultApiTimeoutMs: 5_000,
      metadataMaxAgeMs: 1_000,
    });
    await reader.read(({ offset }) => {
      if (offset === 0n) t.cluster.deleteTopic("orders");
      return t.sleep(5_000);
    });
    expect(reader.offsets()).toEqual(range(0, 5));
  }, ONE_PARTITION);
});
