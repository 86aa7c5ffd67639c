import { describe, expect } from "vitest";
import { type Consumer, type ConsumerOptions, ErrorCode } from "kafka-wire";
import { OffsetFetchServer } from "kafka-wire/messages/offset-fetch";
import { type Deployment, ONE_PARTITION, P0, P1, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { describeGroups, EAGER, LOADING, MANUAL, replaceTopic } from "../fixtures.ts";

async function join(t: Deployment, options: Partial<ConsumerOptions> = MANUAL) {
  const reader = await t.start(options);
  await t.untilEqual(() => reader.consumer.status().state, "running");
  return reader;
}

describe("commitOffsets", () => {
  scenario("stores the offsets and their metadata in one request", async (t) => {
    t.append(5);
    const reader = await join(t);
    await t.untilEqual(() => reader.records.length, 5);
    await reader.consumer.commitOffsets([
      { ...P0, offset: 3n, metadata: "é" },
      { ...P1, offset: 9n },
    ]);
    expect(t.cluster.offsets.list("g")).toMatchObject([
      { ...P0, offset: 3n, metadata: "é", leaderEpoch: 0 },
      { ...P1, offset: 9n, metadata: "", leaderEpoch: -1 },
    ]);
    expect(reader.requests("OffsetCommit")).toHaveLength(1);
    expect(reader.consumer.assignment())
      .toMatchObject([{ committed: 3n, position: 5n }, { committed: 9n, position: 0n }]);
  });

  for (const offset of [1n, 50n]) {
    scenario(`to ${offset} is replaced by a commit that had been made before`, async (t) => {
      t.append(5);
      const { consumer, records } = await join(t);
      await t.untilEqual(() => records.length, 5);
      await consumer.commit(records[4]);
      await consumer.commitOffsets([{ ...P0, offset }]);
      await consumer.commit(records[4]);
      expect(t.committed()).toBe(5);
    });
  }

  scenario("lets the last call decide, even if an earlier one is being retried", async (t) => {
    const { consumer } = await join(t);
    t.fail("OffsetCommit", LOADING, { times: 2 });
    const first = consumer.commitOffsets([{ ...P0, offset: 9n }]);
    await t.sleep(20);
    await Promise.all([first, consumer.commitOffsets([{ ...P0, offset: 4n }])]);
    expect(t.committed()).toBe(4);
  });

  scenario("does not keep a later commit from going back, or forward again", async (t) => {
    t.append(3);
    const { consumer, records } = await join(t);
    await t.untilEqual(() => records.length, 3);
    const committed = [];
    for (const offset of [50n, 1n]) {
      await consumer.commitOffsets([{ ...P0, offset }]);
      await consumer.commit(records[2]);
      committed.push(t.committed());
    }
    expect(committed).toEqual([3, 3]);
  });

  scenario("gives way to a later commit of a record in the same request", async (t) => {
    t.append(3);
    const { consumer, records } = await join(t);
    await t.untilEqual(() => records.length, 3);
    await Promise.all([
      consumer.commitOffsets([{ ...P0, offset: 50n }]),
      consumer.commit(records[2]),
    ]);
    expect([t.committed(), consumer.metrics().commits]).toEqual([3, 1]);
  });

  scenario("fails if the broker rejects the metadata, and does not drop that", async (t) => {
    const { consumer } = await join(t);
    await expect(consumer.commitOffsets([{ ...P0, offset: 1n, metadata: "x".repeat(5_000) }]))
      .rejects.toMatchObject({ errorCode: ErrorCode.OFFSET_METADATA_TOO_LARGE });
    expect(t.committed()).toBe(undefined);
  });

  scenario("never overwrites another member's offset, and commits its own", async (t) => {
    const [a, b] = [await join(t), await join(t)];
    await t.until(() => a.owned.length === 1 && b.owned.length === 1);
    const [own, other] = [a.owned[0]!, b.owned[0]!];
    const offsets = [other, own].map((partition) => ({ ...P0, partition, offset: 7n }));
    await expect(a.consumer.commitOffsets(offsets)).rejects
      .toMatchObject({ reason: "NOT_ASSIGNED", partition: other });
    expect([t.committed(own), t.committed(other)]).toEqual([7, undefined]);
  });

  scenario("fails if the topic is replaced while it is being retried", async (t) => {
    t.append(5);
    const { consumer, records } = await join(t, { ...MANUAL, metadataMaxAgeMs: 1_000 });
    await t.untilEqual(() => records.length, 5);
    const heal = t.fail("OffsetCommit", LOADING, { times: Infinity });
    const outcome = consumer.commitOffsets([{ ...P0, offset: 5n }]).catch((error) => error);
    replaceTopic(t, 8);
    await t.until(() => records[0]!.signal.aborted);
    heal();
    expect(await outcome).toMatchObject({ reason: "NOT_ASSIGNED" });
    expect(t.committed()).toBe(undefined);
  }, ONE_PARTITION);

  scenario("rejects a partition that onPartitionsAssigned has yet to receive", async (t) => {
    t.fail("OffsetFetch", ErrorCode.UNSTABLE_OFFSET_COMMIT, { times: Infinity });
    const reader = await t.start({ ...MANUAL, onPartitionsAssigned() {} });
    await t.until(() => reader.requests("OffsetFetch").length > 0);
    await expect(reader.consumer.commitOffsets([{ ...P0, offset: 7n }])).rejects
      .toMatchObject({ reason: "NOT_ASSIGNED" });
  });

  scenario("works in onPartitionsRevoked", async (t) => {
    const { consumer } = await join(t, {
      ...MANUAL,
      onPartitionsRevoked: (partitions, consumer) =>
        consumer.commitOffsets(partitions.map((it) => ({ ...it, offset: 2n }))),
    });
    await consumer.close();
    expect([t.committed(0), t.committed(1)]).toEqual([2, 2]);
  });

  scenario("says what is wrong with its arguments or the options", async (t) => {
    t.append(1);
    const { consumer, records } = await join(t);
    await t.untilEqual(() => records.length, 1);
    const valid = { ...P0, offset: 1n };
    const misuses: [Consumer, unknown, RegExp][] = [
      [consumer, [{ ...P0, offset: "1" }], /offset.*bigint/],
      [consumer, [{ ...P0, offset: -1n }], /offset/],
      [consumer, valid, /array/],
      // Its offset would be too low by one.
      [consumer, records, /timestamp/],
      [await t.connectConsumer({ groupId: "h" }), [valid], /enableAutoCommit/],
      [await t.connectConsumer(), [valid], /groupId/],
    ];
    for (const [it, offsets, message] of misuses) {
      await expect(it.commitOffsets(offsets as never)).rejects.toThrow(message);
    }
    expect(t.committed()).toBe(undefined);
  });
});

/** Starts at offset 2 where the group has no offset, and notes the calls of the listeners. */
function seekIfNew(calls: string[]): Partial<ConsumerOptions> {
  return {
    onPartitionsAssigned(partitions, consumer) {
      const added = consumer.assignment()
        .filter(({ partition }) => partitions.some((it) => it.partition === partition));
      calls.push(added.map(({ partition, committed }) => `${partition}@${committed}`).join());
      for (const it of added) if (it.committed === undefined) consumer.seek(it, 2n);
    },
    onPartitionsRevoked: () => calls.push("revoked"),
    onPartitionsLost: () => calls.push("lost"),
  };
}

describeGroups("onPartitionsAssigned", (group) => {
  scenario("waits for the committed offsets", async (t) => {
    t.append(6, 0);
    t.append(3, 1);
    t.setCommitted(5);
    const heal = t.fail("OffsetFetch", ErrorCode.UNSTABLE_OFFSET_COMMIT, { times: Infinity });
    const calls: string[] = [];
    const reader = await t.start({ ...group, ...seekIfNew(calls) });
    await t.sleep(5_000);
    expect([calls, reader.consumer.status().state]).toEqual([[], "joining"]);
    // A seek would take the place of the request, and leave the offset unknown.
    expect(reader.owned).toEqual([]);
    expect(() => reader.consumer.seek(P0, 0n)).toThrow(/not assigned/);
    heal();
    await t.untilEqual(() => reader.records.length, 2);
    expect([calls, reader.offsets(0), reader.offsets(1)]).toEqual([["0@5,1@undefined"], [5], [2]]);
  });

  scenario("holds up neither a rebalance nor close meanwhile, and is left out", async (t) => {
    t.setCommitted(5);
    t.fail("OffsetFetch", ErrorCode.UNSTABLE_OFFSET_COMMIT, { times: Infinity });
    const calls: string[] = [];
    const a = await t.start({ ...group, ...seekIfNew(calls) });
    await t.until(() => a.requests("OffsetFetch").length > 0);
    const b = await t.start(group);
    await t.until(() => b.requests("OffsetFetch").length > 0, 10_000);
    expect(await t.measure(a.consumer.close())).toBeLessThan(500);
    expect([calls, t.committed(0), t.committed(1)]).toEqual([[], 5, undefined]);
  });
});

describe("onPartitionsAssigned", () => {
  scenario('can choose the start although autoOffsetReset is "none"', async (t) => {
    t.append(4);
    t.setCommitted(0, 1);
    const reader = await t.start({ ...EAGER, autoOffsetReset: "none", ...seekIfNew([]) });
    await t.untilEqual(() => t.committed(), 4);
    expect(reader.offsets()).toEqual([2, 3]);
  });

  scenario("is not preceded by onPartitionsLost if the member is removed meanwhile", async (t) => {
    const heal = t.fail("OffsetFetch", ErrorCode.UNSTABLE_OFFSET_COMMIT, { times: Infinity });
    const calls: string[] = [];
    const reader = await t.start({ ...EAGER, ...seekIfNew(calls) });
    await t.until(() => reader.requests("OffsetFetch").length > 0);
    const joinCount = reader.requests("JoinGroup").length;
    t.fail("Heartbeat", ErrorCode.UNKNOWN_MEMBER_ID);
    await t.until(() => reader.requests("JoinGroup").length > joinCount);
    heal();
    await t.untilEqual(() => reader.owned.length, 2, 60_000);
    expect([calls, reader.events("lost")]).toEqual([["0@undefined,1@undefined"], []]);
  });

  /** Fails the OffsetFetch of partition 0 until the result is called. */
  function failFirstPartition(t: Deployment, errorCode: number): () => void {
    let isFailing = true;
    t.on(OffsetFetchServer, (request, next) => {
      const response = next(request)!;
      const first = response.topics![0]!.partitions!.find((it) => it.partitionIndex === 0);
      if (isFailing && first) Object.assign(first, { errorCode, committedOffset: -1n });
      return response;
    });
    return () => isFailing = false;
  }

  scenario("does not receive a partition until its offset can be read", async (t) => {
    t.append(6);
    t.append(2, 1);
    t.setCommitted(5);
    const heal = failFirstPartition(t, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    const calls: string[] = [];
    const reader = await t.connect({ ...EAGER, ...seekIfNew(calls) });
    await expect(reader.read()).rejects.toMatchObject({ partition: 0 });
    heal();
    // The next request may have failed already.
    reader.read().catch(() => reader.read());
    await t.untilEqual(() => reader.records.length, 1);
    expect([calls, reader.offsets()]).toEqual([["1@undefined", "0@5"], [5]]);
  });

  scenario("receives its partitions together if one offset takes longer", async (t) => {
    const heal = failFirstPartition(t, ErrorCode.UNSTABLE_OFFSET_COMMIT);
    const calls: string[] = [];
    await t.start({ ...EAGER, ...seekIfNew(calls) });
    await t.sleep(5_000);
    heal();
    await t.sleep(5_000);
    expect(calls).toEqual(["0@undefined,1@undefined"]);
  });

  scenario("is the only reason for a partition to wait for the offset of another", async (t) => {
    t.append(1, 1);
    failFirstPartition(t, ErrorCode.UNSTABLE_OFFSET_COMMIT);
    const reader = await t.start(EAGER);
    await t.untilEqual(() => reader.records.length, 1);
    expect(reader.owned).toEqual([1]);
  });

  scenario("finds no offset that a commit has taken from autoOffsetReset", async (t) => {
    t.append(2, 0);
    t.append(4, 1);
    const heal = failFirstPartition(t, ErrorCode.UNSTABLE_OFFSET_COMMIT);
    const reader = await t.start({ ...MANUAL, autoOffsetReset: "latest", ...seekIfNew([]) });
    await t.sleep(5_000);
    await reader.consumer.commit();
    heal();
    await t.sleep(5_000);
    expect(reader.offsets(1)).toEqual(range(2, 4));
  });
});
