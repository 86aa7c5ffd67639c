// A consumer with `partitions` and a `groupId` that connects while another instance still commits.

import { describe, expect } from "vitest";
import { type ConsumerOptions, ErrorCode } from "kafka-wire";
import { OffsetFetchServer } from "kafka-wire/messages/offset-fetch";
import { type Deployment, P0, P1, scenario } from "../../../support/kit.ts";
import { hang } from "../../../support/promises.ts";
import { LISTS } from "../fixtures.ts";

const CHOSEN = { groupId: "g", partitions: [P0] };
const MANUAL = { ...CHOSEN, enableAutoCommit: false, acknowledgementMode: "implicit" } as const;

/** Connects a standby, and notes the committed offset that each call of its listener has found. */
async function connectStandby(t: Deployment, options: Partial<ConsumerOptions> = {}, loadMs = 1) {
  const loaded: (bigint | undefined)[] = [];
  const reader = await t.connect({
    ...CHOSEN,
    ...LISTS,
    async onPartitionsAssigned(_, consumer) {
      const { committed } = consumer.assignment()[0]!;
      await t.sleep(loadMs);
      loaded.push(committed);
    },
    ...options,
  });
  await t.sleep(100);
  return { reader, consumer: reader.consumer, loaded };
}

/** Leaves the group at the offset `stuck`, with all later records listed as finished. */
async function finishAllBut(t: Deployment, stuck: bigint): Promise<void> {
  const options = { ...MANUAL, ...LISTS };
  const active = await t.start(options, ({ offset }) => offset === stuck && hang(), 3, "unordered");
  await t.sleep(1_000);
  await active.consumer.commit();
  active.consumer.pause();
}

/** Makes the next OffsetFetch return an error for partition 0. */
function failFirstOffset(t: Deployment, errorCode: number): void {
  let count = 0;
  t.on(OffsetFetchServer, (request, next) => {
    const response = structuredClone(next(request)!);
    const [topic] = response.groups?.[0]?.topics ?? response.topics!;
    if (count++ === 0) {
      Object.assign(topic!.partitions!.find((it) => it.partitionIndex === 0)!, { errorCode });
    }
    return response;
  });
}

describe("the first loop of a standby", () => {
  for (const autoOffsetReset of ["earliest", "latest", "none"] as const) {
    for (const before of [undefined, 1n, 3n]) {
      scenario(`follows the group from ${before} to 2 with "${autoOffsetReset}"`, async (t) => {
        t.append(4);
        if (before) t.setCommitted(Number(before));
        const { reader, loaded } = await connectStandby(t, { autoOffsetReset });
        t.setCommitted(2);
        reader.read();
        await t.sleep(200);
        expect([reader.offsets(), loaded]).toEqual([[2, 3], [before, 2n]]);
      });
    }
  }

  for (const autoOffsetReset of ["earliest", "latest"] as const) {
    scenario(`calls no listener if it is alone with "${autoOffsetReset}"`, async (t) => {
      const { reader, loaded } = await connectStandby(t, { autoOffsetReset });
      t.append(2);
      await t.sleep(6_000);
      reader.read();
      await t.sleep(200);
      expect([reader.offsets(), loaded]).toEqual([[0, 1], [undefined]]);
    });
  }

  scenario('throws with "none" if the group still has no offset', async (t) => {
    const { reader } = await connectStandby(t, { autoOffsetReset: "none" });
    await expect(reader.read()).rejects.toMatchObject({ reason: "NO_OFFSET" });
  });

  scenario("applies autoOffsetReset if the group has been deleted", async (t) => {
    t.append(2);
    await (await t.connectConsumer(MANUAL)).commitOffsets([{ ...P0, offset: 1n }]);
    const { reader, loaded } = await connectStandby(t);
    await (await t.connectAdmin()).deleteGroups(["g"]);
    reader.read();
    await t.sleep(200);
    expect([reader.offsets(), loaded]).toEqual([[0, 1], [1n, undefined]]);
  });

  scenario("calls the listener for just the partition whose metadata has changed", async (t) => {
    for (const partition of [0, 1]) t.setCommitted(0, partition);
    const calls: unknown[] = [];
    const onPartitionsAssigned = (partitions: unknown) => calls.push(partitions);
    const { reader } = await connectStandby(t, { partitions: [P0, P1], onPartitionsAssigned });
    t.cluster.offsets.commit("g", { ...P1, offset: 0n, leaderEpoch: -1, metadata: "new" });
    reader.read();
    await t.sleep(200);
    expect(calls).toEqual([[P0, P1], [P1]]);
    expect(reader.consumer.assignment()).toMatchObject([{ metadata: "" }, { metadata: "new" }]);
  });

  scenario("waits for both calls of a slow listener", async (t) => {
    t.append(3);
    t.setCommitted(1);
    const { reader, loaded } = await connectStandby(t, {}, 2_000);
    const seen: unknown[] = [];
    t.setCommitted(2);
    reader.read(({ offset }) => seen.push([offset, [...loaded]]));
    await t.sleep(5_000);
    expect(seen).toEqual([[2n, [1n, 2n]]]);
  });

  scenario("ignores the end that a later standby commits while its listener runs", async (t) => {
    const { reader } = await connectStandby(t, { autoOffsetReset: "latest" }, 3_000);
    reader.read();
    t.append(2);
    await connectStandby(t, { autoOffsetReset: "latest" });
    await t.sleep(4_000);
    expect(reader.offsets()).toEqual([0, 1]);
  });

  scenario("starts when its iterator first requests a record", async (t) => {
    t.append(3);
    const { consumer } = await connectStandby(t, { acknowledgementMode: "implicit" });
    const iterator = consumer[Symbol.asyncIterator]();
    await t.sleep(1_000);
    t.setCommitted(2);
    const next = iterator.next();
    expect(await t.measure(next)).toBeLessThan(200);
    expect((await next).value).toMatchObject({ offset: 2n });
    await iterator.return!();
  });

  scenario("does not rely on an OffsetFetch that was sent before it started", async (t) => {
    t.append(1);
    const { reader, consumer } = await connectStandby(t, { ...MANUAL, autoOffsetReset: "latest" });
    t.append(3);
    t.setCommitted(2);
    t.cluster.injectFault({ kind: "slow", api: "OffsetFetch", delayMs: 1_000 });
    const committing = consumer.commit(); // First checks whether the group still has no offset.
    await t.sleep(500);
    t.setCommitted(3);
    reader.read();
    await committing;
    await t.sleep(1_000);
    expect([reader.offsets(), t.committed()]).toEqual([[3], 3]);
  });

  scenario("is the only loop that reads the offsets", async (t) => {
    t.append(3);
    const { reader, consumer } = await connectStandby(t, MANUAL);
    for await (const _ of consumer) break;
    t.setCommitted(2);
    reader.read();
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual([0, 1, 2]);
  });

  scenario("continues at an offset from its own commitOffsets", async (t) => {
    t.append(3);
    const { reader, consumer, loaded } = await connectStandby(t, MANUAL);
    await consumer.commitOffsets([{ ...P0, offset: 2n }]);
    reader.read();
    await t.sleep(200);
    expect([reader.offsets(), loaded]).toEqual([[2], [undefined, 2n]]);
  });

  scenario("skips the records that were listed as finished meanwhile", async (t) => {
    t.append(3);
    t.setCommitted(0);
    const { reader } = await connectStandby(t);
    await finishAllBut(t, 0n);
    reader.read();
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual([0]);
  });

  scenario("keeps a seek, and withdraws the newer list without lowering the offset", async (t) => {
    t.append(5);
    t.setCommitted(1);
    const { reader, consumer, loaded } = await connectStandby(t, MANUAL);
    consumer.seek(P0, 0n);
    await finishAllBut(t, 3n);
    reader.read();
    await t.sleep(1_000);
    expect([reader.offsets(), loaded]).toEqual([[0, 1, 2, 3, 4], [1n]]);
    expect(t.cluster.offsets.get("g", "orders", 0)).toMatchObject({ offset: 3n, metadata: "" });
    await consumer.commit(reader.records[0]);
    expect(t.committed()).toBe(1);
  });

  scenario("keeps a seek that comes while it reads the offsets", async (t) => {
    t.append(3);
    const { reader, consumer } = await connectStandby(t);
    t.setCommitted(2);
    t.cluster.injectFault({ kind: "slow", api: "OffsetFetch", delayMs: 1_000 });
    reader.read();
    await t.sleep(500);
    consumer.seek(P0, 1n);
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual([1, 2]);
  });

  scenario("throws if an offset is denied, and the next loop tries again", async (t) => {
    t.append(3);
    const { reader } = await connectStandby(t);
    t.setCommitted(2);
    const errorCode = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    failFirstOffset(t, errorCode);
    await expect(reader.read()).rejects.toMatchObject({ ...P0, errorCode });
    reader.read();
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual([2]);
  });
});

describe("a standby without a loop", () => {
  for (const enableAutoCommit of [true, false]) {
    for (const autoOffsetReset of ["earliest", "latest"] as const) {
      for (const before of [undefined, 1]) {
        const options = { enableAutoCommit, autoOffsetReset };
        scenario(
          `leaves a later offset than ${before} with ${JSON.stringify(options)}`,
          async (t) => {
            t.append(2);
            if (before) t.setCommitted(before);
            const { consumer } = await connectStandby(t, options);
            t.append(2);
            t.setCommitted(4);
            await t.sleep(12_000);
            await consumer.commit();
            await consumer.close();
            expect(t.committed()).toBe(4);
          },
        );
      }
    }

    scenario(`commits each seek once with enableAutoCommit: ${enableAutoCommit}`, async (t) => {
      t.append(4);
      t.setCommitted(0);
      const { consumer } = await connectStandby(t, { enableAutoCommit });
      const commit = () => enableAutoCommit ? t.sleep(6_000) : consumer.commit();
      t.setCommitted(4);
      for (const target of [0n, "start"] as const) {
        consumer.seek(P0, target);
        await commit();
        expect(t.committed()).toBe(0);
        t.setCommitted(4);
        await commit();
        expect(t.committed()).toBe(4);
      }
    });
  }

  for (const [autoOffsetReset, expected] of [["latest", 2], ["earliest", undefined]] as const) {
    scenario(`commits ${expected} for a new group with "${autoOffsetReset}"`, async (t) => {
      t.append(2);
      const { consumer } = await connectStandby(t, { ...MANUAL, autoOffsetReset });
      t.append(2);
      await consumer.commit();
      expect(t.committed()).toBe(expected);
    });
  }

  scenario("leaves the group's list of finished offsets after a seek", async (t) => {
    t.append(3);
    await finishAllBut(t, 1n);
    const { reader, consumer } = await connectStandby(t, MANUAL);
    consumer.seek(P0, 0n);
    await t.sleep(6_000);
    expect(reader.requests("OffsetCommit")).toEqual([]);
  });

  for (const target of [undefined, 1n]) {
    scenario(`sends a single commit with "latest" and a seek to ${target}`, async (t) => {
      t.append(2);
      const options = { ...MANUAL, autoOffsetReset: "latest" } as const;
      const { reader, consumer } = await connectStandby(t, options);
      if (target) consumer.seek(P0, target);
      await consumer.commit();
      await consumer.commit();
      expect(reader.requests("OffsetCommit")).toHaveLength(1);
    });
  }

  scenario("still commits a seek after the commit of another offset", async (t) => {
    t.append(4);
    const { consumer } = await connectStandby(t, MANUAL);
    consumer.seek(P0, 3n);
    t.cluster.injectFault({ kind: "slow", api: "OffsetCommit", delayMs: 1_000 });
    t.sleep(500).then(() => consumer.seek(P0, 1n));
    await consumer.commit();
    await consumer.commitOffsets([{ ...P0, offset: 2n }]);
    await consumer.commit();
    expect(t.committed()).toBe(1);
  });

  scenario("repeats no offset after its loop has ended, but commits a seek", async (t) => {
    t.append(3);
    const { consumer } = await connectStandby(t, { acknowledgementMode: "implicit" });
    for await (const { offset } of consumer) if (offset === 1n) break;
    await t.untilEqual(() => t.committed(), 1);
    t.setCommitted(3);
    await t.sleep(12_000);
    expect(t.committed()).toBe(3);
    consumer.seek(P0, 1n);
    await consumer.close();
    expect(t.committed()).toBe(1);
  });

  const closings: Record<string, [(t: Deployment) => unknown, unknown[]]> = {
    "if it is alone": [() => {}, [["save", [P0, P1]]]],
    "except where the group has moved on": [
      (t) => t.setCommitted(0, 1),
      [["save", [P0]], ["discard", [P1]]],
    ],
    "except where the offset is denied": [
      (t) => failFirstOffset(t, ErrorCode.TOPIC_AUTHORIZATION_FAILED),
      [["save", [P1]], ["discard", [P0]]],
    ],
    "unless it cannot read the offsets": [
      (t) => t.fail("OffsetFetch", ErrorCode.UNSTABLE_OFFSET_COMMIT),
      [["discard", [P0, P1]]],
    ],
  };
  for (const [name, [prepare, expected]] of Object.entries(closings)) {
    scenario(`lets its listener save state when it closes, ${name}`, async (t) => {
      const calls: unknown[] = [];
      const { consumer } = await connectStandby(t, {
        partitions: [P0, P1],
        onPartitionsRevoked: (partitions, _, { signal }) =>
          calls.push([signal.aborted ? "discard" : "save", partitions]),
      });
      prepare(t);
      await consumer.close();
      expect(calls).toEqual(expected);
    });
  }

  scenario("reports that it cannot reach any broker", async (t) => {
    const { reader, consumer } = await connectStandby(t);
    reader.isolate();
    await t.sleep(90_000);
    expect(consumer.status().state).toBe("stalled");
  });

  scenario("knows its lag, fetches nothing and is not stalled by a past error", async (t) => {
    t.append(3);
    t.setCommitted(1);
    const { reader, consumer } = await connectStandby(t);
    expect(consumer.assignment()).toMatchObject([{ position: 1n, lag: 2n }]);
    t.fail("ListOffsets", ErrorCode.NOT_LEADER_OR_FOLLOWER);
    await t.sleep(70_000);
    expect([reader.requests("Fetch"), reader.events("stalled")]).toEqual([[], []]);
  });
});

describe("a standby that has taken over", () => {
  scenario("repairs an offset that a late request has moved back", async (t) => {
    t.append(2);
    await t.start(CHOSEN);
    await t.sleep(6_000);
    t.setCommitted(1);
    await t.untilEqual(() => t.committed(), 2, 6_000);
  });

  scenario("lets its listener save state without reading the offsets again", async (t) => {
    const aborts: boolean[] = [];
    const { reader, consumer } = await connectStandby(t, {
      onPartitionsRevoked: (_, __, { signal }) => aborts.push(signal.aborted),
    });
    t.setCommitted(0);
    reader.read();
    await t.sleep(1_000);
    t.fail("OffsetFetch", ErrorCode.UNSTABLE_OFFSET_COMMIT);
    await consumer.close();
    expect(aborts).toEqual([false]);
  });
});

scenario("an ordinary close does not abort the signal of the listeners", async (t) => {
  const signals: AbortSignal[] = [];
  const { consumer } = await connectStandby(t, {
    onPartitionsRevoked: (_, __, { signal }) => signals.push(signal),
  });
  await consumer.close();
  expect(signals.map(({ aborted }) => aborted)).toEqual([false]);
});
