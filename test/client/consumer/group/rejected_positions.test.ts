// A position that is not in the log is never committed. The group's next consumer would skip the
// records that are written up to there, or apply its `autoOffsetReset`.

import { describe, expect } from "vitest";
import type { Consumer, ConsumerOptions } from "kafka-wire";
import { FetchServer, OffsetCommitServer } from "kafka-wire/messages";
import { type Deployment, ONE_PARTITION, P0, scenario } from "../../../support/kit.ts";
import { describeGroups, EAGER, LOADING, MANUAL, RARE_COMMITS } from "../fixtures.ts";

const NO_OFFSET = { reason: "NO_OFFSET" };
const NONE = { autoOffsetReset: "none" } as const;

/** Gives each partition ten records, commits 4, and returns the offsets that are committed later. */
function prepare(t: Deployment, partitions = [0]): Set<bigint> {
  for (const partition of partitions) {
    t.append(10, partition);
    t.setCommitted(4, partition);
  }
  const offsets = new Set([4n]);
  t.on(OffsetCommitServer, (request, next) => {
    for (const { partitions } of request.topics) {
      for (const { committedOffset } of partitions) offsets.add(committedOffset);
    }
    return next(request);
  });
  return offsets;
}

function seekWhenAssigned(offset: bigint): Partial<ConsumerOptions> {
  return {
    onPartitionsAssigned: (partitions, consumer) => {
      for (const partition of partitions) consumer.seek(partition, offset);
    },
  };
}

async function takeTen(consumer: Consumer) {
  consumer.seek(P0, 0n);
  for await (const records of consumer.batches({ maxRecords: 10 })) return records;
  throw new Error("The consumer has closed.");
}

describeGroups("a seek beyond the end of the log", (group) => {
  for (const autoOffsetReset of ["none", "earliest", "latest"] as const) {
    scenario(`is not committed with "${autoOffsetReset}"`, async (t) => {
      const offsets = prepare(t, [0, 1]);
      const options = { ...group, autoOffsetReset, autoCommitIntervalMs: 1 };
      const reader = await t.connect({ ...options, ...seekWhenAssigned(500n) });
      await expect(reader.read()).rejects.toMatchObject({ ...NO_OFFSET, offset: 500n });
      await t.sleep(300);
      await reader.consumer.commit();
      await reader.consumer.close();
      expect([...offsets]).toEqual([4n]);
    });
  }

  scenario("is not committed in a rebalance", async (t) => {
    const offsets = prepare(t, [0, 1]);
    const first = await t.connect({ ...group, ...NONE, ...seekWhenAssigned(500n) });
    await expect(first.read()).rejects.toMatchObject(NO_OFFSET);
    const second = await t.start({ ...group, ...NONE });
    await t.untilEqual(() => second.records.map(({ offset }) => offset).join(), "4,5,6,7,8,9");
    expect(offsets.has(500n)).toBe(false);
  });
});

describe("a seek that no Fetch has tried", () => {
  const ends: [string, Partial<ConsumerOptions>, (it: Consumer, t: Deployment) => unknown][] = [
    ["close", RARE_COMMITS, (consumer) => consumer.close()],
    ["commit", MANUAL, (consumer) => consumer.commit()],
    ["an automatic commit", {}, (_, t) => t.sleep(11_000)],
  ];
  for (const [name, options, end] of ends) {
    for (const isPaused of [false, true]) {
      const state = isPaused ? "paused" : "running";
      const seek = async (t: Deployment, offset: bigint) => {
        const offsets = prepare(t, [0, 1]);
        const reader = await t.connect({ ...EAGER, ...options });
        reader.read().catch(() => {});
        await t.untilEqual(() => reader.records.length, 12);
        await reader.consumer.commit();
        if (isPaused) reader.consumer.pause();
        t.append(10);
        reader.consumer.seek(P0, offset);
        const error = await Promise.resolve(end(reader.consumer, t)).catch((error) => error);
        return { offsets, error, reader };
      };

      scenario(`is stored by ${name} if the log has its target (${state})`, async (t) => {
        const { error } = await seek(t, 20n);
        expect([error, t.committed()]).toEqual([undefined, 20]);
      });

      scenario(`is not stored by ${name} if the log ends before it (${state})`, async (t) => {
        const { offsets, error, reader } = await seek(t, 21n);
        expect([...offsets]).toEqual([4n, 10n]);
        if (name === "commit") expect(error).toMatchObject({ ...NO_OFFSET, ...P0 });
        else expect(error).toBeUndefined();
        if (name === "close") expect(reader.events("commitFailed")).toHaveLength(1);
      });
    }
  }

  scenario("is stored at once by a consumer that has no loop yet", async (t) => {
    prepare(t);
    const consumer = await t.connectConsumer({ ...MANUAL, partitions: [P0] });
    await t.untilEqual(() => consumer.assignment()[0]!.lag, 6n);
    t.append(10);
    consumer.seek(P0, 20n);
    expect(await t.measure(consumer.commit())).toBeLessThan(500);
    expect(t.committed()).toBe(20);
  });

  scenario("is stored without the leader if it goes back from the group's offset", async (t) => {
    prepare(t);
    t.fail("ListOffsets", "LEADER_NOT_AVAILABLE", { times: Infinity });
    const consumer = await t.connectConsumer({ ...MANUAL, partitions: [P0] });
    consumer.seek(P0, 2n);
    await consumer.commit();
    expect(t.committed()).toBe(2);
  });

  // Otherwise, after a crash, the next owner would start at a later end of the log.
  scenario('is stored as soon as it is confirmed if "latest" has no offset', async (t) => {
    t.append(10);
    const options = { ...EAGER, ...RARE_COMMITS, autoOffsetReset: "latest" } as const;
    const reader = await t.start({ ...options, ...seekWhenAssigned(10n) });
    await t.untilEqual(() => reader.owned.length, 1);
    await t.untilEqual(() => t.committed(), 10, 1_500);
  }, ONE_PARTITION);
});

scenario('"latest" does not resume at a seek beyond the end after a rebalance', async (t) => {
  t.append(10);
  const options = { ...MANUAL, autoOffsetReset: "latest" } as const;
  const reader = await t.start(options);
  await t.untilEqual(() => reader.consumer.assignment()[0]?.position, 10n);
  reader.consumer.pause();
  reader.consumer.seek(P0, 500n);
  t.append(3);
  const other = await t.start(options);
  await t.sleep(10_000);
  await other.consumer.close();
  reader.consumer.resume();
  await t.untilEqual(() => reader.offsets().join(), "10,11,12");
}, ONE_PARTITION);

function test(name: string, body: (t: Deployment) => Promise<void>): void {
  scenario(name, body, ONE_PARTITION);
}

describe("a seek beyond the known end", () => {
  test("is checked again by each commit, because the log grows", async (t) => {
    prepare(t);
    const consumer = await t.connectConsumer({ ...MANUAL, partitions: [P0] });
    consumer.seek(P0, 15n);
    for (const _ of [1, 2]) await expect(consumer.commit()).rejects.toMatchObject(NO_OFFSET);
    t.append(5);
    await consumer.commit();
    expect(t.committed()).toBe(15);
  });

  test("is committed if it is within an open transaction", async (t) => {
    prepare(t);
    const options = { ...MANUAL, partitions: [P0], isolationLevel: "read_committed" } as const;
    const producer = await t.connectProducer({ transactionalId: "open" });
    await producer.transaction(async (transaction) => {
      await transaction.sendAll(Array(10).fill({ topic: "orders", value: "a" }));
      const consumer = await t.connectConsumer(options);
      consumer.seek(P0, 15n);
      await consumer.commit();
    });
    expect(t.committed()).toBe(15);
  });

  test("is committed if a Fetch confirms it while commit() is waiting", async (t) => {
    prepare(t);
    t.fail("ListOffsets", "LEADER_NOT_AVAILABLE", { times: Infinity });
    const consumer = await t.connectConsumer({ ...MANUAL, partitions: [P0] });
    await takeTen(consumer);
    t.append(10);
    let committing: Promise<unknown> | undefined;
    t.on(FetchServer, (request, next) => {
      const isAtTarget = request.topics[0]?.partitions[0]?.fetchOffset === 15n;
      if (isAtTarget) committing ??= consumer.commit().catch((error) => error);
      return next(request);
    });
    consumer.seek(P0, 15n);
    await t.until(() => committing !== undefined);
    expect([await committing, t.committed()]).toEqual([undefined, 15]);
  });

  scenario("is checked for each partition, if they are idle at different leaders", async (t) => {
    prepare(t, [0, 1]);
    const reader = await t.start(MANUAL);
    await t.untilEqual(() => reader.records.length, 12);
    reader.consumer.pause();
    for (const partition of [0, 1]) reader.consumer.seek({ ...P0, partition }, 15n);
    await t.sleep(2_000);
    for (const partition of [0, 1]) t.append(10, partition);
    expect(await t.measure(reader.consumer.commit())).toBeLessThan(500);
    expect([t.committed(0), t.committed(1)]).toEqual([15, 15]);
  });

  test("does not wait for a long poll to be committed", async (t) => {
    prepare(t);
    const options = { ...EAGER, ...RARE_COMMITS, fetchMaxWaitMs: 20_000 };
    const { consumer } = await t.start({ ...options, ...seekWhenAssigned(10n) });
    await t.until(() => consumer.assignment()[0]?.position === 10n);
    await t.sleep(50);
    expect(await t.measure(consumer.commit())).toBeLessThan(1_000);
    expect(t.committed()).toBe(10);
  });
});

describe("a rejected position", () => {
  test('before the start of the log is not committed with "none"', async (t) => {
    const offsets = prepare(t);
    t.log().deleteBefore(3n);
    const reader = await t.connect({ ...EAGER, ...NONE, ...seekWhenAssigned(1n) });
    await expect(reader.read()).rejects.toMatchObject({ ...NO_OFFSET, offset: 1n });
    await reader.consumer.close();
    expect([...offsets]).toEqual([4n]);
  });

  test("of a seek does not keep the earlier records from being committed", async (t) => {
    prepare(t);
    const consumer = await t.connectConsumer({ ...MANUAL, ...NONE, partitions: [P0] });
    const records = await takeTen(consumer);
    consumer.seek(P0, 50n);
    await expect(consumer.forEach(() => {})).rejects.toMatchObject({ ...NO_OFFSET, offset: 50n });
    await consumer.commit(records);
    expect(t.committed()).toBe(10);
  });

  test("is replaced by the start of the log before commit() resolves", async (t) => {
    t.append(10);
    t.log().deleteBefore(3n);
    const consumer = await t.connectConsumer({ ...MANUAL, partitions: [P0] });
    await takeTen(consumer);
    consumer.seek(P0, 1n);
    await t.until(() => consumer.assignment()[0]!.position === undefined);
    await consumer.commit();
    expect(t.committed()).toBe(3);
  });

  test('in a truncated log is not committed with "none"', async (t) => {
    const offsets = prepare(t);
    const reader = await t.connect({ ...EAGER, ...NONE, ...RARE_COMMITS });
    const reading = reader.read();
    await t.untilEqual(() => reader.records.length, 6);
    t.cluster.truncate("orders", 0, 6n);
    await expect(reading).rejects.toThrow(/lost the records from offset 6/);
    await expect(reader.consumer.commit(reader.records.at(-1))).rejects.toMatchObject(NO_OFFSET);
    await reader.consumer.close();
    expect([...offsets]).toEqual([4n]);
  });

  test("is left out when a commit from before the truncation is retried", async (t) => {
    prepare(t);
    const reader = await t.connect({ ...MANUAL, ...NONE });
    const reading = reader.read();
    await t.untilEqual(() => reader.records.length, 6);
    const recover = t.fail("OffsetCommit", LOADING, { times: Infinity });
    const committing = reader.consumer.commit().catch(() => {});
    t.cluster.truncate("orders", 0, 6n);
    await expect(reading).rejects.toThrow(/lost the records from offset 6/);
    await t.sleep(100);
    recover();
    await committing;
    expect(t.committed()).toBe(4);
  });

  test("is committed once the log has reached it", async (t) => {
    prepare(t);
    const reader = await t.connect({ ...EAGER, ...NONE, ...seekWhenAssigned(15n) });
    await expect(reader.read()).rejects.toMatchObject(NO_OFFSET);
    t.append(7);
    reader.read();
    await t.untilEqual(() => t.committed(), 17);
    expect(reader.offsets()).toEqual([15, 16]);
  });

  test("does not keep a later seek from being committed", async (t) => {
    prepare(t);
    const reader = await t.connect({ ...EAGER, ...NONE, ...seekWhenAssigned(500n) });
    await expect(reader.read()).rejects.toMatchObject(NO_OFFSET);
    reader.consumer.seek(P0, 7n);
    await reader.consumer.close();
    expect(t.committed()).toBe(7);
  });

  test("is not committed by a transaction of the records from before the seek", async (t) => {
    prepare(t);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const consumer = await t.connectConsumer({ ...MANUAL, partitions: [P0] });
    const input = await takeTen(consumer);
    consumer.seek(P0, 500n);
    await producer.transaction(() => {}, { input });
    expect(t.committed()).toBe(10);
  });

  test("is not committed with the records from before the seek", async (t) => {
    const offsets = prepare(t);
    const consumer = await t.connectConsumer({ ...MANUAL, partitions: [P0] });
    const records = await takeTen(consumer);
    consumer.seek(P0, 500n);
    await consumer.commit(records.slice(0, 5));
    await t.sleep(2_000);
    await consumer.commit(records.slice(5));
    expect([...offsets]).toEqual([4n, 5n, 10n]);
  });

  for (const autoOffsetReset of ["none", "earliest"] as const) {
    test(`makes commit() fail if no loop reports it, with "${autoOffsetReset}"`, async (t) => {
      const offsets = prepare(t);
      const options = { ...MANUAL, ...seekWhenAssigned(500n), autoOffsetReset };
      const consumer = await t.connectConsumer(options);
      await t.sleep(8_000);
      await expect(consumer.commit()).rejects.toMatchObject(NO_OFFSET);
      expect([...offsets]).toEqual([4n]);
    });
  }
});
