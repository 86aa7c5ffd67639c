import { describe, expect } from "vitest";
import { type ConsumerOptions, ErrorCode, type RebalanceListener } from "kafka-wire";
import { type Deployment, P0, P1, type Reader, scenario } from "../../../support/kit.ts";
import { hang } from "../../../support/promises.ts";
import { COOPERATIVE, describeGroups, KIP_848, RARE_COMMITS } from "../fixtures.ts";

/** Makes the coordinator tell a member that it has been removed, and waits until that has noticed. */
async function expel(
  t: Deployment,
  reader: Reader,
  group: Partial<ConsumerOptions>,
): Promise<void> {
  const count = reader.events("lost").length;
  const heartbeat = group === KIP_848 ? "ConsumerGroupHeartbeat" : "Heartbeat";
  const repair = t.fail(heartbeat, ErrorCode.UNKNOWN_MEMBER_ID);
  await t.until(() => reader.events("lost").length > count, 4_000);
  repair();
}

/** Returns listeners that log their calls. The first call of `slow` takes 10 seconds. */
function logCalls(t: Deployment, calls: string[], slow?: string): Partial<ConsumerOptions> {
  const listen = (name: string) => async (partitions: readonly unknown[]) => {
    const isSlow = name === slow && !calls.includes("returned");
    calls.push(`${name} ${partitions.length}`);
    if (isSlow) await t.sleep(10_000).then(() => calls.push("returned"));
  };
  return {
    onPartitionsAssigned: listen("assigned"),
    onPartitionsRevoked: listen("revoked"),
    onPartitionsLost: listen("lost"),
  };
}

describeGroups("partitions that are lost", (group) => {
  scenario("during onPartitionsAssigned deliver nothing until they return", async (t) => {
    t.append(1);
    const calls: string[] = [];
    const options = { ...group, ...logCalls(t, calls, "assigned") };
    const reader = await t.start(options, () => calls.push("record"));
    await t.untilEqual(() => calls.length, 1, 1_000);
    await expel(t, reader, group);
    expect(reader.owned).toEqual([]);
    await t.until(() => calls.includes("record"));
    expect(calls).toEqual(["assigned 2", "returned", "lost 2", "assigned 2", "record"]);
  });

  scenario("are not assigned again before onPartitionsLost has returned", async (t) => {
    const calls: string[] = [];
    const reader = await t.start({ ...group, ...logCalls(t, calls, "lost") });
    for (const count of [1, 4]) {
      await t.untilEqual(() => calls.length, count);
      await expel(t, reader, group);
    }
    await t.sleep(1_000);
    expect(calls)
      .toEqual(["assigned 2", "lost 2", "returned", "assigned 2", "lost 2", "assigned 2"]);
  });

  for (const slow of ["a record", "onPartitionsRevoked", "the commit"]) {
    scenario(`while their revocation waits for ${slow} are not reported as revoked`, async (t) => {
      for (const partition of [0, 1]) t.append(2, partition);
      const calls: string[] = [];
      const listeners = logCalls(t, calls, slow === "onPartitionsRevoked" ? "revoked" : undefined);
      const reader = await t.start(
        { ...group, ...RARE_COMMITS, ...listeners },
        ({ offset }) => offset === 1n && slow === "a record" && hang(),
        2,
      );
      await t.untilEqual(() => reader.records.length, 4, 1_000);
      if (slow === "the commit") {
        t.fail("OffsetCommit", ErrorCode.REQUEST_TIMED_OUT, { times: Infinity });
      }
      await t.connect({ ...group, enableAutoCommit: false });
      await t.sleep(3_100);
      await expel(t, reader, group);
      await t.until(() => calls.includes("lost 2"));
      expect(calls.filter((it) => it.startsWith("revoked")))
        .toHaveLength(Number(slow !== "a record"));
      expect([reader.events("revoked"), t.cluster.offsets.list("g")]).toEqual([[], []]);
    });
  }
});

describeGroups("the loss of partitions", (group) => {
  /** Logs the signal and the assignment of a listener that then fails if it has lost its partitions. */
  const failIfLost =
    (t: Deployment, calls: unknown[], delayMs = 1): RebalanceListener =>
    async (_, consumer, { signal }) => {
      await t.sleep(delayMs);
      calls.push([signal.reason?.reason, consumer.assignment().length]);
      signal.throwIfAborted();
    };

  scenario("aborts the signal of a running listener, and forgives its error", async (t) => {
    t.append(1);
    const calls: unknown[] = [];
    const reader = await t.start({ ...group, onPartitionsAssigned: failIfLost(t, calls, 8_000) });
    await t.untilEqual(() => reader.owned.length, 2);
    await expel(t, reader, group);
    await t.untilEqual(() => reader.records.length, 1, 30_000);
    expect(calls).toEqual([["MEMBERSHIP_LOST", 0], [undefined, 2]]);
  });

  scenario("aborts the signal that a listener got before a later rebalance", async (t) => {
    const signals: AbortSignal[] = [];
    const onPartitionsAssigned: RebalanceListener = (_, __, { signal }) => signals.push(signal);
    const reader = await t.start({ ...group, onPartitionsAssigned });
    await t.untilEqual(() => reader.owned.length, 2);
    const other = await t.start(group);
    await t.untilEqual(() => other.owned.length, 1);
    await other.consumer.close();
    await t.untilEqual(() => reader.owned.length, 2);
    await expel(t, reader, group);
    expect(signals[0]!.aborted).toBe(true);
  });

  scenario("goes to onPartitionsRevoked if there is no onPartitionsLost", async (t) => {
    const calls: unknown[] = [];
    const reader = await t.start({ ...group, onPartitionsRevoked: failIfLost(t, calls) });
    await t.untilEqual(() => reader.owned.length, 2);
    await expel(t, reader, group);
    await t.untilEqual(() => reader.owned.length, 2);
    await reader.consumer.close();
    expect(calls).toEqual([["MEMBERSHIP_LOST", 0], [undefined, 2]]);
  });

  scenario("during onPartitionsRevoked does not pass it a partition twice", async (t) => {
    const revoked: number[] = [];
    const reader = await t.start({
      ...group,
      maxPollIntervalMs: 5_000,
      onPartitionsRevoked: (partitions) =>
        revoked.push(...partitions.map(({ partition }) => partition)) && t.sleep(8_000),
    });
    await t.untilEqual(() => reader.owned.length, 2);
    await t.start(group);
    await t.until(() => reader.events("lost").length > 0);
    await t.sleep(4_000);
    expect(revoked.sort()).toEqual([0, 1]);
  });

  scenario("does not forgive an error of onPartitionsLost", async (t) => {
    const reader = await t.connect({ ...group, onPartitionsLost: failIfLost(t, []) });
    const reading = reader.read();
    await t.untilEqual(() => reader.owned.length, 2);
    await expel(t, reader, group);
    await expect(reading).rejects.toMatchObject({ reason: "MEMBERSHIP_LOST" });
  });
});

describe("a listener that hangs", () => {
  scenario("shows in oldestRecordAgeMs, also after the consumer has left its group", async (t) => {
    const options = { ...KIP_848, maxPollIntervalMs: 20_000, onPartitionsAssigned: hang };
    const reader = await t.start(options);
    await t.sleep(60_000);
    expect(reader.events("lost")).toHaveLength(1);
    expect(reader.consumer.status().oldestRecordAgeMs).toBeGreaterThan(55_000);
  });
});

describeGroups("a revocation", (group) => {
  scenario("is reported, and aborts the signals of its partitions after the commit", async (t) => {
    for (const partition of [0, 1]) t.append(1, partition);
    const a = await t.start({ ...group, ...RARE_COMMITS });
    await t.untilEqual(() => a.records.length, 2);
    const aborted: unknown[] = [];
    for (const { signal, partition } of a.records) {
      signal.onabort = () =>
        aborted.push([partition, signal.reason.reason, t.committed(partition)]);
    }
    const b = await t.start(group);
    await t.untilEqual(() => b.owned.length, 1);
    const indexes = group === COOPERATIVE || group === KIP_848 ? b.owned : [0, 1];
    expect(aborted.sort()).toEqual(indexes.map((partition) => [partition, "NOT_ASSIGNED", 1]));
    expect(a.events("revoked")).toMatchObject([{ partitions: indexes.map((i) => [P0, P1][i]) }]);
    expect([a.events("lost"), b.records]).toEqual([[], []]);
  });

  for (const busy of [0, 1]) {
    scenario(`of several partitions waits for the record of partition ${busy}`, async (t) => {
      t.cluster.addPartitions({ name: "orders", partitions: 2 }, false);
      for (const partition of [busy, busy + 2]) t.append(1, partition);
      const a = await t.start(group, () => t.sleep(8_000), 4);
      await t.untilEqual(() => a.records.length, 2, 1_000);
      const b = await t.start(group);
      await t.untilEqual(() => b.owned.length, 2);
      await t.sleep(1_000);
      expect(b.records).toEqual([]);
    });
  }

  scenario("delivers no record once onPartitionsRevoked has been called", async (t) => {
    let revoked: number[] = [];
    const a = await t.start({
      ...group,
      onPartitionsRevoked: (partitions) => {
        if (revoked.length > 0) return;
        revoked = partitions.map(({ partition }) => partition);
        for (const partition of revoked) t.append(1, partition);
        return t.sleep(2_000);
      },
    });
    await t.untilEqual(() => a.owned.length, 2);
    await t.start(group);
    await t.until(() => revoked.length > 0, 4_000);
    await t.sleep(1_500);
    expect(a.records).toEqual([]);
  });

  scenario("lets onPartitionsRevoked commit, and waits for that", async (t) => {
    t.append(3);
    const reader = await t.start({
      ...group,
      enableAutoCommit: false,
      onPartitionsRevoked: (_, consumer) => void consumer.commit(),
    });
    await t.untilEqual(() => reader.records.length, 3);
    t.fail("OffsetCommit", ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, { times: 2 });
    await reader.consumer.close();
    expect(t.committed()).toBe(3);
  });

  scenario("that outlasts close() loses the partitions, reports that and leaves", async (t) => {
    t.append(1);
    const reader = await t.start({ ...group, ...RARE_COMMITS, onPartitionsRevoked: hang });
    await t.untilEqual(() => reader.records.length, 1);
    await expect(reader.consumer.close()).rejects.toMatchObject({ ...P0, reason: "CLOSED" });
    expect(reader.events("lost")).toMatchObject([{ error: { reason: "CLOSED" } }]);
    expect([t.committed(), t.cluster.groups.peek("g")!.members]).toEqual([undefined, []]);
  });
});

describeGroups("a listener that throws", (group) => {
  scenario("loses the partitions, and the loop throws the first error", async (t) => {
    t.append(1);
    const [first, second] = [new Error("first"), new Error("second")];
    let count = 0;
    const reader = await t.connect({
      ...group,
      onPartitionsAssigned: () => (count++, t.sleep(10).then(() => Promise.reject(first))),
      onPartitionsLost: () => t.sleep(4_000).then(() => Promise.reject(second)),
    });
    await expect(reader.read()).rejects.toBe(first);
    const error = { reason: "LISTENER_FAILED", cause: first };
    expect(reader.events("lost")).toMatchObject([{ partitions: [P0, P1], error }]);
    expect([count, reader.records, t.cluster.groups.peek("g")!.members]).toEqual([1, [], []]);
  });
});

describe("a consumer whose listener has thrown", () => {
  scenario("takes no partitions while it waits for a record in progress", async (t) => {
    t.append(1);
    const error = new Error("listener failed");
    const reader: Reader = await t.connect({
      ...KIP_848,
      onPartitionsAssigned: () => reader.records.length > 0 && Promise.reject(error),
    });
    const reading = reader.read(() => {
      t.cluster.addPartitions({ name: "orders", partitions: 1 }, false);
      return t.until(() => reader.events("lost").length > 0).then(() => t.sleep(3_000));
    });
    await expect(reading).rejects.toBe(error);
    expect([reader.events("assigned").length, reader.events("lost").length]).toEqual([2, 1]);
  });
});

describe("the partitions that listeners, events and assignment() have", () => {
  scenario("are plain objects, sorted by topic and index", async (t) => {
    const sorted = [["a", 0], ["b", 2], ["b", 10], ["c", 1]]
      .map(([topic, partition]) => ({ topic: `${topic}`, partition: Number(partition) }));
    const lists: unknown[] = [];
    const reader = await t.start({
      partitions: [2, 3, 0, 1].map((i) => sorted[i]!),
      onPartitionsAssigned: (partitions) => lists.push(partitions),
      onPartitionsRevoked: (partitions) => lists.push(partitions),
    });
    await t.sleep(1_000);
    expect(reader.consumer.assignment()).toMatchObject(sorted);
    await reader.consumer.close();
    expect(lists).toEqual([sorted, sorted]);
  }, { topics: ["a", "b", "c"].map((name) => ({ name, partitions: 11 })) });
});
