import { describe, expect } from "vitest";
import { type Consumer, type ConsumerOptions, type ConsumerRecord, ErrorCode } from "kafka-wire";
import { type Deployment, ONE_PARTITION, P0, scenario, TWO_TOPICS } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { EAGER, obscureOutcome } from "../fixtures.ts";

/** Connects a producer and a member, which reads two records at a time. */
async function connect(t: Deployment, options?: Partial<ConsumerOptions>) {
  const producer = await t.connectProducer({ transactionalId: "copy" });
  const reader = await t.connect({ ...EAGER, enableAutoCommit: false, ...options });
  const { consumer } = reader;
  const loop = consumer.batches({ maxRecords: 2 })[Symbol.asyncIterator]();
  return {
    reader,
    consumer,
    producer,
    next: async (): Promise<ConsumerRecord[]> => (await loop.next()).value,
    commit: (...batches: ConsumerRecord[][]) =>
      producer.transaction(() => {}, { input: batches.flat() }),
    abort: (batches: ConsumerRecord[][], before?: () => unknown) =>
      expect(producer.transaction(async () => {
        await before?.();
        throw new Error("callback failed");
      }, { input: batches.flat() })).rejects.toThrow("callback failed"),
    /** Lets a new leader replace the records from `offset` on, before EndTxn has returned. */
    async truncateDuringCommit(offset: bigint, count: number): Promise<void> {
      const network = t.networks.get(producer)!;
      network.held.add("EndTxn");
      await t.sleep(500);
      t.cluster.truncate("orders", 0, offset);
      t.append(count);
      await t.untilEqual(() => reader.events("truncated").length, 1, 3_000);
      network.held.clear();
      for (const socket of network.sockets) socket.release();
    },
    /** Leaves the loop, and returns the offsets that the next one gets in each partition. */
    async readRest(): Promise<number[][]> {
      await loop.return!();
      reader.read();
      await t.sleep(2_000);
      return reader.owned.map((partition) => reader.offsets(partition));
    },
  };
}

describe("the input of a transaction that commits", () => {
  scenario("is finished even if the loop is left, and shows as committed", async (t) => {
    t.append(4);
    const { consumer, next, commit, readRest } = await connect(t);
    await commit(await next());
    expect(consumer.assignment()[0]!.committed).toBe(2n);
    expect(await readRest()).toEqual([[2, 3]]);
  }, ONE_PARTITION);

  for (const [direction, target] of [["forward", 6n], ["back", 3n]] as const) {
    scenario(`is not undone by committing an older record after a seek ${direction}`, async (t) => {
      t.append(8);
      const { consumer, next, commit } = await connect(t);
      const first = await next();
      await commit(first);
      await commit(await next());
      consumer.seek(P0, target);
      await consumer.commit(first[0]);
      expect(t.committed()).toBe(4);
      await consumer.commit();
      expect(t.committed()).toBe(Number(target));
    }, ONE_PARTITION);
  }

  scenario("is not repeated by a new owner that reads uncommitted records", async (t) => {
    t.append(4);
    const { consumer, next, commit } = await connect(t);
    const heal = t.fail("EndTxn", ErrorCode.CONCURRENT_TRANSACTIONS, { times: Infinity });
    const committing = commit(await next());
    await t.sleep(500);
    await consumer.close({ timeoutMs: 1_000 });
    const owner = await t.start({ ...EAGER, isolationLevel: "read_uncommitted" });
    await t.sleep(5_000);
    heal();
    await committing;
    await t.sleep(3_000);
    expect(owner.offsets()).toEqual([2, 3]);
  }, ONE_PARTITION);

  scenario("is stored with the leader epoch of its last record", async (t) => {
    for (const _ of range(0, 3)) t.append(1), t.moveLeader();
    const { next, commit } = await connect(t);
    await commit(await next());
    expect(t.cluster.offsets.get("g", "orders", 0)).toMatchObject({ offset: 2n, leaderEpoch: 1 });
  }, ONE_PARTITION);

  scenario("does not count the records that a new leader has in its place", async (t) => {
    t.append(2);
    const { next, commit, truncateDuringCommit } = await connect(t);
    await Promise.all([commit(await next()), truncateDuringCommit(1n, 2)]);
    const batch = await next();
    await commit(batch);
    expect([batch[0]!.offset, t.committed()]).toEqual([1n, 3]);
  }, ONE_PARTITION);

  scenario("is refused by a second transaction, which leaves a later batch valid", async (t) => {
    t.append(4);
    const { next, commit } = await connect(t);
    const [first, second] = [await next(), await next()];
    await commit(first);
    await expect(commit(first)).rejects.toThrow(/committed already/);
    await commit(second);
    expect(t.committed()).toBe(4);
  }, ONE_PARTITION);
});

describe("the input of a transaction that aborts", () => {
  for (const order of ["in order", "in reverse"]) {
    scenario(`is delivered again from its first batch if they are listed ${order}`, async (t) => {
      t.append(8);
      const { next, commit, abort, readRest } = await connect(t);
      await commit(await next());
      const input = [await next(), await next()];
      await abort(order === "in order" ? input : input.reverse());
      expect(await readRest()).toEqual([range(2, 8)]);
    }, ONE_PARTITION);
  }

  scenario("wakes a loop that is waiting, and is not passed by commit()", async (t) => {
    t.append(2);
    const { consumer, next, abort } = await connect(t, { fetchMaxWaitMs: 20_000 });
    const batch = await next();
    consumer.pause();
    const waiting = next();
    await abort([batch]);
    await consumer.commit();
    expect(t.committed()).toBe(0);
    consumer.resume();
    expect((await waiting)[0]!.offset).toBe(0n);
  }, ONE_PARTITION);

  scenario("is not passed by commit() while a later batch is in progress", async (t) => {
    t.append(6);
    const { consumer, next, abort } = await connect(t);
    const [first] = [await next(), await next()];
    await abort([first]);
    await consumer.commit();
    expect(t.committed()).toBe(0);
  }, ONE_PARTITION);

  scenario("does not undo a seek that has gone further back", async (t) => {
    t.append(6);
    const { consumer, next, commit, readRest } = await connect(t);
    await commit(await next());
    const input = await next();
    consumer.seek(P0, 1n);
    await expect(commit(input)).rejects.toMatchObject({ reason: "STALE_RECORD" });
    expect(await readRest()).toEqual([range(1, 6)]);
  }, ONE_PARTITION);

  for (const count of [1, 2]) {
    scenario(`is delivered again without the ${count} records that are committed`, async (t) => {
      t.append(4);
      const { consumer, next, abort } = await connect(t);
      const batch = await next();
      await abort([batch], () => consumer.commit(batch[count - 1]));
      expect((await next())[0]!.offset).toBe(BigInt(count));
    }, ONE_PARTITION);
  }

  scenario("makes the later batches invalid, so that they cannot skip it", async (t) => {
    t.append(6);
    const { next, commit, abort, readRest } = await connect(t);
    const [first, second] = [await next(), await next()];
    await abort([first]);
    await expect(commit(second)).rejects.toMatchObject({ reason: "STALE_RECORD" });
    expect([t.committed(), await readRest()]).toEqual([undefined, [range(0, 6)]]);
  }, ONE_PARTITION);

  scenario("does not let an earlier batch be committed again", async (t) => {
    t.append(4);
    const { next, commit, abort } = await connect(t);
    const first = await next();
    await commit(first);
    await abort([await next()]);
    await expect(commit(first)).rejects.toThrow(/committed already/);
  }, ONE_PARTITION);
});

describe("a transaction refuses a batch", () => {
  scenario("whose last record will be delivered again after a seek", async (t) => {
    t.append(4);
    const { consumer, next, commit, readRest } = await connect(t);
    const batch = await next();
    consumer.seek(P0, 1n);
    await expect(commit(batch)).rejects.toThrow(/moved back/);
    expect([t.committed(), await readRest()]).toEqual([undefined, [range(0, 4)]]);
  }, ONE_PARTITION);

  scenario("of which a record has been committed", async (t) => {
    t.append(4);
    const { consumer, next, commit } = await connect(t);
    const batch = await next();
    await consumer.commit(batch[0]);
    await expect(commit(batch)).rejects.toThrow(/committed already/);
  }, ONE_PARTITION);

  scenario("from before a rebalance, and leaves the new position alone", async (t) => {
    t.append(6);
    const { reader, next, commit, readRest } = await connect(t, { heartbeatIntervalMs: 500 });
    const batch = await next();
    t.setCommitted(4);
    t.fail("Heartbeat", ErrorCode.UNKNOWN_MEMBER_ID);
    await t.untilEqual(() => reader.events("assigned").length, 2, 60_000);
    await expect(commit(batch)).rejects.toThrow(/no longer owns/);
    expect([t.committed(), await readRest()]).toEqual([4, [[4, 5]]]);
  }, ONE_PARTITION);

  scenario("but not because of a later batch, or one of another partition", async (t) => {
    t.append(4, 0);
    t.append(4, 1);
    t.setCommitted(2, 1);
    const { next, abort } = await connect(t);
    const other = await t.connectProducer({ transactionalId: "other" });
    const [first, second, ofP1] = [await next(), await next(), await next()]
      .sort((a, b) => a[0]!.partition - b[0]!.partition);
    await abort([first!], () => other.transaction(() => {}, { input: ofP1! }));
    expect([t.committed(0), t.committed(1), second![0]!.partition]).toEqual([undefined, 4, 0]);
  });
});

describe("the input of a transaction with an unknown outcome", () => {
  scenario("is not delivered again in any topic if it has committed", async (t) => {
    t.append(1);
    t.append(2, 0, { topic: "refunds" });
    const { reader, next, commit, readRest } = await connect(t, { topics: ["orders", "refunds"] });
    const input = [await next(), await next()];
    obscureOutcome(t, true);
    await expect(commit(...input)).rejects.toMatchObject({ sent: "maybe" });
    await readRest();
    expect(reader.records).toEqual([]);
  }, TWO_TOPICS);

  for (const [outcome, applied] of [["committed", true], ["aborted", false]] as const) {
    scenario(`continues correctly in each partition if it has ${outcome}`, async (t) => {
      t.append(2, 0);
      t.append(5, 1);
      t.setCommitted(3, 1);
      const { next, commit, readRest } = await connect(t);
      const input = [await next(), await next()];
      obscureOutcome(t, applied);
      await expect(commit(...input)).rejects.toMatchObject({ sent: "maybe" });
      expect(await readRest()).toEqual(applied ? [[], []] : [[0, 1], [3, 4]]);
    });

    scenario(`continues correctly in each group if it has ${outcome}`, async (t) => {
      t.append(6);
      t.setCommitted(4);
      const other = await connect(t, { groupId: "other" });
      const { next, commit, readRest } = await connect(t);
      const input = [await next(), await other.next()];
      obscureOutcome(t, applied);
      await expect(commit(...input)).rejects.toMatchObject({ sent: "maybe" });
      expect([await readRest(), await other.readRest()])
        .toEqual(applied ? [[[]], [range(2, 6)]] : [[[4, 5]], [range(0, 6)]]);
    }, ONE_PARTITION);

    scenario(`continues correctly after a replay has ${outcome} before`, async (t) => {
      t.append(8);
      const { consumer, next, commit, readRest } = await connect(t);
      await commit(await next());
      consumer.seek(P0, 0n);
      await commit(await next());
      const input = [await next(), await next()].reverse();
      obscureOutcome(t, applied);
      await expect(commit(...input)).rejects.toMatchObject({ sent: "maybe" });
      expect(await readRest()).toEqual([range(applied ? 6 : 2, 8)]);
    }, ONE_PARTITION);
  }

  scenario("makes the loop throw if this member had committed its end before", async (t) => {
    t.append(4);
    const { consumer, next, commit } = await connect(t);
    await commit(await next());
    consumer.seek(P0, 0n);
    const batch = await next();
    obscureOutcome(t, false);
    await expect(commit(batch)).rejects.toMatchObject({ sent: "maybe" });
    await expect(next()).rejects.toMatchObject({ reason: "NO_OFFSET", offset: 0n });
  }, ONE_PARTITION);

  scenario("cannot be committed by commit(), unlike the records before it", async (t) => {
    t.append(4);
    const { consumer, next, commit } = await connect(t);
    const [first, second] = [await next(), await next()];
    obscureOutcome(t, false);
    await expect(commit(second)).rejects.toMatchObject({ sent: "maybe" });
    await expect(consumer.commit(second[0])).rejects.toThrow(/moved back/);
    await consumer.commit(first);
    expect(t.committed()).toBe(2);
  }, ONE_PARTITION);

  scenario("does not let the commit of an older record undo an earlier transaction", async (t) => {
    t.append(4);
    const { consumer, next, commit } = await connect(t);
    const first = await next();
    await commit(first);
    const second = await next();
    obscureOutcome(t, false);
    await expect(commit(second)).rejects.toMatchObject({ sent: "maybe" });
    await consumer.commit(first[0]);
    expect(t.committed()).toBe(2);
  }, ONE_PARTITION);

  scenario("does not skip the records that a new leader has in its place", async (t) => {
    t.append(2);
    const { next, commit, truncateDuringCommit, readRest } = await connect(t);
    obscureOutcome(t, true);
    await Promise.all([
      expect(commit(await next())).rejects.toMatchObject({ sent: "maybe" }),
      truncateDuringCommit(1n, 2),
    ]);
    expect(await readRest()).toEqual([[1, 2]]);
  }, ONE_PARTITION);
});

describe("a commit beside a transaction", () => {
  const commits = {
    "commit()": (consumer: Consumer) => consumer.commit(),
    "commit(record)": (consumer: Consumer, earlier: ConsumerRecord[]) => consumer.commit(earlier),
  };
  for (const [name, commitEarlier] of Object.entries(commits)) {
    for (const api of ["TxnOffsetCommit", "EndTxn"]) {
      scenario(`does not undo it if ${name} is called during ${api}`, async (t) => {
        t.append(4);
        const { consumer, next, commit, producer } = await connect(t);
        const earlier = await next();
        const network = t.networks.get(producer)!;
        network.held.add(api);
        const transaction = commit(await next());
        await t.until(() => network.listRequests(api).length > 0);
        const committing = commitEarlier(consumer, earlier);
        await t.sleep(1_000);
        network.release();
        await Promise.all([transaction, committing]);
        expect(t.committed()).toBe(4);
      }, ONE_PARTITION);
    }

    scenario(`is awaited by it if ${name} is in flight`, async (t) => {
      t.append(4);
      const { reader, consumer, next, commit } = await connect(t);
      const [earlier, input] = [await next(), await next()];
      reader.network.held.add("OffsetCommit");
      const committing = commitEarlier(consumer, earlier);
      await t.until(() => t.count("OffsetCommit") > 0);
      const transaction = commit(input);
      await t.sleep(1_000);
      expect(t.count("TxnOffsetCommit")).toBe(0);
      reader.network.release();
      await Promise.all([transaction, committing]);
      expect(t.committed()).toBe(4);
    }, ONE_PARTITION);
  }

  scenario("makes it abort if the commit outlasts the transaction's timeout", async (t) => {
    t.append(4);
    const { reader, consumer, next } = await connect(t);
    const hasty = await t.connectProducer({ transactionalId: "b", transactionTimeoutMs: 3_000 });
    const [earlier, input] = [await next(), await next()];
    reader.network.held.add("OffsetCommit");
    const committing = consumer.commit(earlier);
    await expect(hasty.transaction(() => {}, { input })).rejects
      .toThrow(/an earlier commit has not ended/);
    reader.network.release();
    await committing;
    expect([t.committed(), t.count("TxnOffsetCommit")]).toEqual([2, 0]);
  }, ONE_PARTITION);

  scenario("has the other partitions, and can be awaited in the callback", async (t) => {
    t.append(4);
    const { consumer, next, producer } = await connect(t);
    const [earlier, input] = [await next(), await next()];
    await producer.transaction(async () => {
      await consumer.commit();
      expect([t.committed(0), t.committed(1)]).toEqual([undefined, 0]);
      await consumer.commit(earlier);
      expect(t.committed()).toBe(2);
    }, { input });
    expect(t.committed()).toBe(4);
  });

  scenario("of a record is sent once the transaction has aborted", async (t) => {
    t.append(4);
    const { consumer, next, commit } = await connect(t);
    const [earlier, input] = [await next(), await next()];
    t.cluster.injectFault({ kind: "slow", api: "TxnOffsetCommit", delayMs: 2_000 });
    t.fail("EndTxn", ErrorCode.TRANSACTION_ABORTABLE);
    const transaction = expect(commit(input)).rejects.toMatchObject({ sent: "no" });
    await t.sleep(1_000);
    await Promise.all([consumer.commit(earlier), transaction]);
    expect(t.committed()).toBe(2);
  }, ONE_PARTITION);

  scenario("of a record waits while the transaction's outcome is unknown", async (t) => {
    t.append(4);
    const { consumer, next, commit } = await connect(t, { defaultApiTimeoutMs: 5_000 });
    const [earlier, input] = [await next(), await next()];
    obscureOutcome(t, true);
    t.fail("OffsetFetch", ErrorCode.UNSTABLE_OFFSET_COMMIT, { times: Infinity });
    await expect(commit(input)).rejects.toMatchObject({ sent: "maybe" });
    await expect(consumer.commit(earlier)).rejects.toMatchObject({ reason: "CALL_TIMEOUT" });
    expect(t.committed()).toBe(4);
  }, ONE_PARTITION);
});
