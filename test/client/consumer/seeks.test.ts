// Where a seek goes, when it throws, and what the position and the commits show afterwards.

import { describe, expect } from "vitest";
import { type Consumer, type ConsumerRecord, ErrorCode, type Position } from "kafka-wire";
import {
  type Deployment,
  ONE_PARTITION,
  P0,
  P1,
  type Reader,
  scenario,
} from "../../support/kit.ts";
import { range } from "../../support/lists.ts";
import { hang, track } from "../../support/promises.ts";
import {
  describeGroups,
  EAGER,
  KIP_848,
  LOADING,
  MANUAL,
  obscureOutcome,
  RARE_COMMITS,
  replaceTopic,
} from "./fixtures.ts";

const EXPLICIT = { ...EAGER, acknowledgementMode: "explicit" } as const;
const LONG_DELAY = { delayMs: 1e6 };
/** Each kind of target, with the offset that it has in the log of `appendTen`. */
const TARGETS: [name: string, target: Position, offset: number][] = [
  ["an earlier offset", 3n, 3],
  ["a later offset", 8n, 8],
  ["the start", "start", 0],
  ["the end", "end", 10],
  ["a time", new Date(3_500), 4],
];

function test(name: string, body: (t: Deployment) => Promise<void>): void {
  scenario(name, body, ONE_PARTITION);
}

/** Appends ten records, which are a second apart. */
function appendTen(t: Deployment): void {
  t.cluster.appendRecords("orders", range(0, 10).map((i) => ({ timestamp: 1_000 * i })));
}

/** Returns the next batch of five records, and leaves it unfinished. */
async function readFive(consumer: Consumer): Promise<ConsumerRecord[]> {
  const loop = consumer.batches({ maxRecords: 5 })[Symbol.asyncIterator]();
  const { value } = await loop.next();
  await loop.return!();
  return value;
}

function getPosition(consumer: Consumer): bigint | undefined {
  return consumer.assignment()[0]!.position;
}

function expectUnsafe(consumer: Consumer, advice: RegExp): void {
  const before = consumer.assignment();
  for (const [, target] of TARGETS) {
    const error = { ...P0, reason: "UNSAFE_SEEK", advice: expect.stringMatching(advice) };
    expect(() => consumer.seek(P0, target)).toThrow(expect.objectContaining(error));
  }
  expect(consumer.assignment()).toEqual(before);
}

describe("A seek", () => {
  for (const [name, target, offset] of TARGETS) {
    test(`to ${name} continues there after a batch has failed`, async (t) => {
      appendTen(t);
      const reader = await t.connect(EAGER);
      await readFive(reader.consumer);
      reader.consumer.seek(P0, target);
      reader.read();
      await t.untilEqual(() => t.committed(), 10);
      expect(reader.offsets()).toEqual(range(offset, 10));
    });

    test(`to ${name} drops a record that awaits a retry, and its timer`, async (t) => {
      appendTen(t);
      const reader: Reader = await t.start(EAGER, (record) => {
        if (reader.records.length === 2) reader.consumer.retry(record, { delayMs: 5_000 });
      });
      await t.untilEqual(() => reader.records.length, 2, 4_000);
      reader.consumer.seek(P0, target);
      await t.sleep(10_000);
      expect([reader.offsets(), t.committed()]).toEqual([[0, 1, ...range(offset, 10)], 10]);
    });

    test(`to ${name} replaces any earlier seek`, async (t) => {
      appendTen(t);
      const consumer = await t.connectConsumer(EAGER);
      await t.until(() => consumer.assignment().length > 0);
      for (const [, earlier] of TARGETS) {
        consumer.seek(P0, 0n);
        await readFive(consumer);
        consumer.seek(P0, earlier);
        consumer.seek(P0, target);
        await t.sleep(2_000);
        expect(getPosition(consumer)).toBe(BigInt(offset));
      }
    });

    test(`to ${name} is committed by the next commit()`, async (t) => {
      appendTen(t);
      const consumer = await t.connectConsumer(MANUAL);
      await readFive(consumer);
      consumer.seek(P0, target);
      await consumer.commit();
      expect(t.committed()).toBe(offset);
    });

    test(`to ${name} from a handler delivers nothing before that handler returns`, async (t) => {
      appendTen(t);
      const reader: Reader = await t.start(EAGER, () => {
        if (reader.records.length !== 6) return;
        reader.consumer.seek(P0, target);
        return t.sleep(5_000);
      }, 4);
      await t.sleep(4_000);
      expect(reader.offsets()).toEqual(range(0, 6));
      await t.sleep(4_000);
      expect(reader.offsets().slice(6)).toEqual(range(offset, 10));
    });
  }

  for (const targets of [[3n], [5n], [1n, 4n]]) {
    test(`to the offsets ${targets}, which have been read, still detects a truncation`, async (t) => {
      t.append(5);
      const reader = await t.start(EAGER);
      await t.untilEqual(() => reader.records.length, 5);
      reader.consumer.pause();
      for (const target of targets) reader.consumer.seek(P0, target);
      await reader.consumer.commit();
      expect(t.cluster.offsets.get("g", "orders", 0)).toMatchObject({ leaderEpoch: 0 });
      t.cluster.truncate("orders", 0, 2n);
      t.append(5);
      reader.consumer.resume();
      await t.untilEqual(() => t.committed(), 7);
      expect(reader.offsets().slice(5)).toEqual(range(2, 7));
    });
  }

  test("forward reports no truncation after a seek back to an older epoch", async (t) => {
    t.append(3);
    t.moveLeader();
    t.append(3);
    const reader = await t.connect({ from: 4n, maxPartitionFetchBytes: 1 });
    for await (const { offset } of reader.consumer) if (offset === 5n) break;
    reader.consumer.seek(P0, 0n);
    for await (const _ of reader.consumer) {
      reader.consumer.seek(P0, 5n);
      break;
    }
    reader.read();
    await t.sleep(3_000);
    expect([reader.offsets(), reader.events("truncated")]).toEqual([[5], []]);
  });

  test("continues at its target after a truncation has made the loop throw", async (t) => {
    t.append(5);
    t.setCommitted(0);
    const reader = await t.connect({ ...EAGER, autoOffsetReset: "none" });
    const reading = reader.read();
    await t.untilEqual(() => reader.records.length, 5);
    t.cluster.truncate("orders", 0, 2n);
    t.append(5);
    await expect(reading).rejects.toMatchObject({ reason: "NO_OFFSET", offset: 5n });
    reader.consumer.seek(P0, 5n);
    reader.read();
    await t.untilEqual(() => t.committed(), 7);
    expect(reader.offsets().slice(5)).toEqual([5, 6]);
  });

  test("that does not go back lets no older record undo a commit", async (t) => {
    t.append(6);
    const { consumer, records } = await t.start(MANUAL);
    await t.untilEqual(() => records.length, 6);
    await consumer.commit(records[5]);
    consumer.seek(P0, 6n);
    await consumer.commit(records[2]);
    expect(t.committed()).toBe(6);
  });

  test("back that cannot be committed makes close() reject", async (t) => {
    t.append(3);
    const { consumer } = await t.start(EAGER);
    await t.untilEqual(() => t.committed(), 3);
    t.fail("OffsetCommit", LOADING, { times: Infinity });
    consumer.pause();
    consumer.seek(P0, 0n);
    await expect(consumer.close()).rejects.toThrow(/Cannot commit the position of orders-0/);
  });

  test("replays a partition after a signal has ended its concurrent loop", async (t) => {
    t.append(3);
    const reader = await t.connect(EAGER);
    const controller = new AbortController();
    const options = { ordering: "key", concurrency: 5, signal: controller.signal } as const;
    await reader.consumer.forEach(({ offset }) => offset === 2n && controller.abort(), options);
    reader.consumer.seek(P0, "start");
    reader.read();
    await t.untilEqual(() => reader.offsets().join(), "0,1,2");
  });

  test("continues after the outcome of a transaction could not be found out", async (t) => {
    t.append(5);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const reader = await t.connect(MANUAL);
    const { consumer } = reader;
    await consumer.commit(await readFive(consumer));
    consumer.seek(P0, 0n);
    const input = await readFive(consumer);
    obscureOutcome(t, false);
    await expect(producer.transaction(() => {}, { input })).rejects.toThrow();
    await expect(reader.read()).rejects.toMatchObject({ reason: "NO_OFFSET" });
    consumer.seek(P0, 3n);
    reader.read();
    await t.untilEqual(() => reader.offsets().join(), "3,4");
  });

  test("works after a concurrent handler of a replaced topic has thrown", async (t) => {
    t.append(1);
    const consumer = await t.connectConsumer({ ...EAGER, metadataMaxAgeMs: 1_000 });
    const controller = new AbortController();
    await consumer.forEach(async ({ signal }) => {
      replaceTopic(t, 0);
      await t.until(() => signal.aborted);
      controller.abort();
      signal.throwIfAborted();
    }, { ordering: "key", signal: controller.signal });
    consumer.seek(P0, 0n);
    expect(getPosition(consumer)).toBe(0n);
  });

  test("makes the acknowledgement of an earlier delivery do nothing", async (t) => {
    appendTen(t);
    const reader = await t.connect(EXPLICIT);
    const old = await readFive(reader.consumer);
    reader.consumer.seek(P0, 2n);
    await readFive(reader.consumer);
    reader.consumer.acknowledge(old);
    await reader.consumer.commit();
    expect(t.committed()).toBe(2);
  });

  test("skips a record whose transaction has aborted", async (t) => {
    t.append(2);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const consumer = await t.connectConsumer(MANUAL);
    const offsets: bigint[] = [];
    for await (const input of consumer) {
      if (offsets.push(input.offset) === 2) break;
      await producer.transaction(() => Promise.reject(new Error("poison")), { input })
        .catch(() => consumer.seek(P0, input.offset + 1n));
    }
    expect(offsets).toEqual([0n, 1n]);
  });
});

describe("A seek throws", () => {
  test("if it is given a record, or a copy of one", async (t) => {
    appendTen(t);
    const consumer = await t.connectConsumer(EAGER);
    const record = (await readFive(consumer))[3]!;
    // @ts-expect-error The types reject a record too.
    expect(() => consumer.seek(record, 4n)).toThrow(TypeError);
    // @ts-expect-error The same.
    expect(() => consumer.seek({ ...record }, 4n)).toThrow(/call retry\(record\)/);
    expect(getPosition(consumer)).toBe(0n);
    const row = { ...P0, offset: 4n };
    consumer.seek(row, row.offset);
    expect(getPosition(consumer)).toBe(4n);
  });

  const loops = {
    'the ordering "key"': [EAGER, "key"],
    'the ordering "unordered"': [EAGER, "unordered"],
    "explicit acknowledgement": [EXPLICIT, undefined],
  } as const;
  for (const [name, [options, ordering]] of Object.entries(loops)) {
    test(`in a loop with ${name}, even an idle one, until that has ended`, async (t) => {
      const consumer = await t.connectConsumer(options);
      const controller = new AbortController();
      const loop = consumer.forEach(() => {}, { ordering, signal: controller.signal });
      await t.sleep(5_000);
      expectUnsafe(consumer, /retry\(\).*end the loop/);
      controller.abort();
      await loop;
      consumer.seek(P0, 7n);
      expect(getPosition(consumer)).toBe(7n);
    });

    test(`in a loop with ${name}, but not in onPartitionsAssigned`, async (t) => {
      appendTen(t);
      const onPartitionsAssigned = (_: unknown, consumer: Consumer) =>
        t.sleep(100).then(() => consumer.seek(P0, 7n));
      const reader = await t.start({ ...options, onPartitionsAssigned }, undefined, 5, ordering);
      await t.sleep(5_000);
      expect(reader.offsets()).toEqual([7, 8, 9]);
    });
  }

  test("while an iterator in explicit mode waits, but not once it has returned", async (t) => {
    const consumer = await t.connectConsumer(EXPLICIT);
    const loop = consumer[Symbol.asyncIterator]();
    void loop.next();
    await t.sleep(5_000);
    expectUnsafe(consumer, /end the loop/);
    void loop.return!();
    consumer.seek(P0, 7n);
    expect(getPosition(consumer)).toBe(7n);
  });

  test("in the body of a for await loop in explicit mode", async (t) => {
    t.append(1);
    const consumer = await t.connectConsumer(EXPLICIT);
    for await (const _ of consumer) {
      expectUnsafe(consumer, /end the loop/);
      return;
    }
    throw new Error("The loop ended without a record.");
  });

  test("after a concurrent handler has thrown for a record of a new topic", async (t) => {
    t.append(1);
    const reader = await t.connect({ ...EAGER, metadataMaxAgeMs: 1_000 });
    // The old record's handler returns while the new topic's second record is waiting to start.
    const reading = reader.read(
      async ({ offset }) => {
        if (offset === 1n) throw new Error("no");
        if (reader.records.length > 1) return await t.sleep(5_000);
        replaceTopic(t, 0);
        appendTen(t);
        while (reader.records.length < 2) await t.sleep(1);
      },
      2,
      "unordered",
    );
    await expect(reading).rejects.toThrow("no");
    expectUnsafe(reader.consumer, /catch its error inside the handler/);
  });

  scenario(
    "after a concurrent handler of its partition has thrown, until the next loop",
    async (t) => {
      t.append(3);
      const { consumer, read } = await t.connect(EAGER);
      await expect(read(() => Promise.reject(new Error("no")), 5, "key")).rejects.toThrow("no");
      expectUnsafe(consumer, /catch its error inside the handler/);
      consumer.seek(P1, 0n);
      await consumer.forEach(() => {}, { ordering: "key", signal: AbortSignal.abort() });
      consumer.seek(P0, 2n);
      expect(getPosition(consumer)).toBe(2n);
    },
  );

  scenario("while its partition is in a transaction, also one that has not started", async (t) => {
    t.append(3);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const consumer = await t.connectConsumer(MANUAL);
    const input = await readFive(consumer);
    const transaction = producer.transaction(() => t.sleep(1_000), { input });
    expectUnsafe(consumer, /after the transaction/);
    consumer.seek(P1, 0n);
    await t.sleep(500);
    expectUnsafe(consumer, /after the transaction/);
    await transaction;
    consumer.seek(P0, 1n);
    expect(getPosition(consumer)).toBe(1n);
  });

  test("while the outcome of a transaction is unknown", async (t) => {
    t.append(3);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const consumer = await t.connectConsumer(MANUAL);
    const input = await readFive(consumer);
    obscureOutcome(t, true);
    await expect(producer.transaction(() => {}, { input })).rejects.toMatchObject({
      sent: "maybe",
    });
    expectUnsafe(consumer, /goes back to it if/);
    await t.untilEqual(() => getPosition(consumer), 3n);
  });

  for (const change of ["the partition was lost", "the topic was replaced"]) {
    test(`in a handler from before ${change}, and not in the next`, async (t) => {
      t.append(8);
      const reader: Reader = await t.start({ ...MANUAL, metadataMaxAgeMs: 1_000 }, async (it) => {
        if (reader.records.length === 7) reader.consumer.seek(P0, 3n);
        if (reader.records.length !== 6) return;
        if (change === "the topic was replaced") replaceTopic(t, 8);
        else t.fail("Heartbeat", ErrorCode.ILLEGAL_GENERATION);
        await t.until(() => it.signal.aborted && reader.consumer.assignment()[0]?.position === 0n);
        expectUnsafe(reader.consumer, /record\.signal/);
      });
      await t.sleep(15_000);
      expect(reader.events("handlerFailed")).toEqual([]);
      expect(reader.offsets().slice(6)).toEqual([0, ...range(3, 8)]);
    });
  }

  test("after close, and says so", async (t) => {
    const { consumer } = await t.start(EAGER);
    await t.until(() => consumer.assignment().length > 0);
    await consumer.close();
    expect(() => consumer.seek(P0, 0n))
      .toThrow("Cannot seek in orders-0 (CLOSED): the consumer is closed.");
  });
});

describe("The position", () => {
  for (const ordering of ["partition", "key", "unordered"] as const) {
    test(`does not pass a record that awaits a retry, with the ordering "${ordering}"`, async (t) => {
      appendTen(t);
      const handle = (it: ConsumerRecord) => it.offset === 3n && consumer.retry(it, LONG_DELAY);
      const { consumer }: Reader = await t.start(EAGER, handle, 5, ordering);
      await t.sleep(5_000);
      expect(getPosition(consumer)).toBe(3n);
    });
  }

  test("passes the records in progress, except in onPartitionsRevoked", async (t) => {
    appendTen(t);
    const positions: unknown[] = [];
    const onPartitionsRevoked = () => positions.push(getPosition(consumer));
    const { consumer }: Reader = await t.start({ ...EXPLICIT, onPartitionsRevoked }, (record) => {
      if (record.offset !== 3n) consumer.acknowledge(record);
    });
    await t.sleep(5_000);
    t.fail("Heartbeat", ErrorCode.REBALANCE_IN_PROGRESS);
    // The rebalance is waiting for the acknowledgement.
    await t.until(() => consumer.status().state === "joining", 4_000);
    positions.push(getPosition(consumer));
    await t.sleep(10_000);
    expect([...positions, getPosition(consumer)]).toEqual([10n, 3n, 10n]);
  });

  scenario("does not go back during a rebalance without a listener", async (t) => {
    for (const partition of [0, 1]) t.append(1, partition);
    const options = { ...KIP_848, acknowledgementMode: "explicit" } as const;
    const { consumer, records, events } = await t.start(options);
    await t.untilEqual(() => records.length, 2);
    t.cluster.injectFault({ kind: "slow", api: "OffsetCommit", delayMs: 500, times: Infinity });
    await t.start(KIP_848);
    const positions = new Set<unknown>();
    while (events("revoked").length === 0) {
      for (const { position } of consumer.assignment()) positions.add(position);
      await t.sleep(100);
    }
    expect([...positions]).toEqual([1n]);
  });

  test("does not pass an unacknowledged record whose loop has ended", async (t) => {
    appendTen(t);
    const consumer = await t.connectConsumer(EXPLICIT);
    consumer.acknowledge((await readFive(consumer)).slice(0, 2));
    expect(getPosition(consumer)).toBe(2n);
  });
});

describeGroups("The offset of a seek to a time", (group) => {
  async function seekToTime(t: Deployment, options = {}): Promise<Consumer> {
    appendTen(t);
    const { consumer, offsets } = await t.start({ ...group, ...RARE_COMMITS, ...options });
    await t.untilEqual(() => offsets().length, 10);
    consumer.pause();
    consumer.seek(P0, new Date(3_500));
    return consumer;
  }

  test("is committed by commit()", async (t) => {
    await (await seekToTime(t)).commit();
    expect(t.committed()).toBe(4);
  });

  test("is committed by close()", async (t) => {
    await (await seekToTime(t)).close();
    expect(t.committed()).toBe(4);
  });

  test("is committed by close() if its lookup waits behind a long Fetch", async (t) => {
    await (await seekToTime(t, { fetchMaxWaitMs: 20_000 })).close({ timeoutMs: 60_000 });
    expect(t.committed()).toBe(4);
  });

  test("is committed by a commit() that close() follows at once", async (t) => {
    const consumer = await seekToTime(t, { enableAutoCommit: false });
    const elapsedMs = await t.measure(Promise.all([consumer.commit(), consumer.close()]));
    expect(t.committed()).toBe(4);
    expect(elapsedMs).toBeLessThan(2_000);
  });

  test("is committed if onPartitionsRevoked seeks", async (t) => {
    const onPartitionsRevoked = (_: unknown, it: Consumer) => it.seek(P0, new Date(6_000));
    await (await seekToTime(t, { onPartitionsRevoked })).close();
    expect(t.committed()).toBe(6);
  });

  scenario("that cannot be found fails the commit, but not that of other partitions", async (t) => {
    t.append(2, 1);
    const consumer = await seekToTime(t, { defaultApiTimeoutMs: 5_000 });
    t.fail("ListOffsets", ErrorCode.LEADER_NOT_AVAILABLE, { times: Infinity });
    await expect(consumer.commit()).rejects.toMatchObject({ ...P0, reason: "CALL_TIMEOUT" });
    expect([t.committed(0), t.committed(1)]).toEqual([undefined, 2]);
    await expect(consumer.close()).rejects.toThrow(/Cannot commit the position of orders-0/);
  });

  test("that cannot be found holds up close() only briefly", async (t) => {
    const consumer = await seekToTime(t, { enableAutoCommit: false });
    t.fail("ListOffsets", ErrorCode.LEADER_NOT_AVAILABLE, { times: Infinity });
    const commit = expect(consumer.commit()).rejects.toMatchObject({ reason: "NOT_ASSIGNED" });
    expect(await t.measure(consumer.close({ timeoutMs: 60_000 }))).toBeLessThan(7_000);
    await commit;
  });

  test("that is denied fails the commit with that error", async (t) => {
    const consumer = await seekToTime(t);
    const errorCode = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    t.fail("ListOffsets", errorCode, { times: Infinity });
    await expect(consumer.commit()).rejects.toMatchObject({ ...P0, errorCode });
  });
});

describe("The signal of a loop", () => {
  for (const method of ["forEach", "forEachBatch"] as const) {
    test(`ends ${method} after its handlers, and the next loop continues`, async (t) => {
      appendTen(t);
      const reader = await t.connect(EAGER);
      const controller = new AbortController();
      const { signal } = controller;
      const handle = () => (controller.abort(), t.sleep(2_000));
      const loop = method === "forEach"
        ? reader.consumer.forEach(handle, { signal, concurrency: 5, ordering: "unordered" })
        : reader.consumer.forEachBatch(handle, { signal, maxRecords: 1 });
      expect(await t.measure(loop)).toBeGreaterThanOrEqual(2_000);
      reader.read();
      await t.untilEqual(() => t.committed(), 10);
      expect(reader.offsets()).toEqual(range(1, 10));
    });
  }

  test("leaves the records of a batch that is filling to the next loop", async (t) => {
    appendTen(t);
    const reader = await t.connect(EAGER);
    const controller = new AbortController();
    const options = { signal: controller.signal, maxWaitMs: 60_000 };
    const loop = track(reader.consumer.forEachBatch(hang, options));
    await t.sleep(5_000);
    controller.abort();
    await t.sleep(1);
    expect(loop.state).toBe("resolved");
    reader.read();
    await t.untilEqual(() => reader.records.length, 10);
  });

  test("ends an idle loop at once", async (t) => {
    const consumer = await t.connectConsumer({ fetchMaxWaitMs: 20_000 });
    const controller = new AbortController();
    const loop = consumer.forEach(hang, { signal: controller.signal });
    await t.sleep(1_234);
    controller.abort();
    expect(await t.measure(loop)).toBe(0);
  });

  test("makes a member stalled if no other loop follows", async (t) => {
    const consumer = await t.connectConsumer(EAGER);
    await consumer.forEach(hang, { signal: AbortSignal.abort() });
    await t.untilEqual(() => consumer.status().state, "stalled");
  });
});
