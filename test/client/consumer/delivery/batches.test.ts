import { describe, expect } from "vitest";
import type { Consumer, ConsumerRecord, ForEachBatchOptions } from "kafka-wire";
import { RoundRobin } from "../../../../codec/client/consumer/delivery/round_robin.ts";
import { type Deployment, ONE_PARTITION, P0, P1, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { describeGroups, EAGER, MANUAL, RARE_COMMITS } from "../fixtures.ts";

const FAILURE = new Error("failed");
const LONG_WAIT = { maxWaitMs: 100_000 };
const EIGHT_PARTITIONS = { topics: [{ name: "orders", partitions: 8 }] };

type Handler = (records: ConsumerRecord[]) => unknown;

const LOOPS = {
  forEachBatch: (consumer: Consumer, handle: Handler, options?: ForEachBatchOptions) =>
    consumer.forEachBatch(handle, options),
  async batches(consumer: Consumer, handle: Handler, options?: ForEachBatchOptions) {
    for await (const records of consumer.batches(options)) await handle(records);
  },
};

/** Reads in the background, and notes each batch as its sorted `partition:offset` pairs. */
function read(
  t: Deployment,
  consumer: Consumer,
  options?: ForEachBatchOptions,
  handle?: Handler,
  loop: keyof typeof LOOPS = "forEachBatch",
) {
  const batches: string[][] = [];
  const startsMs: number[] = [];
  const done = LOOPS[loop](consumer, (records) => {
    batches.push(records.map(({ partition, offset }) => `${partition}:${offset}`).sort());
    startsMs.push(t.clock.nowMs());
    return handle?.(records);
  }, options);
  done.catch(() => {});
  return { batches, startsMs, done, sizes: () => batches.map(({ length }) => length) };
}

/** Appends `count` batches of ten records. */
function appendTens(t: Deployment, count: number, partition = 0, bytes = 100): void {
  const records = range(0, 10).map(() => ({ partition, value: new Uint8Array(bytes) }));
  for (const _ of range(0, count)) t.cluster.appendRecords("orders", records);
}

for (const loop of ["forEachBatch", "batches"] as const) {
  describe(`a batch of ${loop}`, () => {
    scenario("has the records of all partitions that arrive within maxWaitMs", async (t) => {
      const consumer = await t.connectConsumer(EAGER);
      const { batches, startsMs } = read(t, consumer, { maxWaitMs: 1_000 }, undefined, loop);
      await t.sleep(5_000);
      const firstMs = t.clock.nowMs();
      for (const partition of [0, 1, 0, 1]) {
        t.append(1, partition);
        await t.sleep(400);
      }
      await t.untilEqual(() => batches.length, 2);
      expect(batches).toEqual([["0:0", "0:1", "1:0"], ["1:1"]]);
      expect(startsMs[0]! - firstMs).toBeGreaterThanOrEqual(1_000);
      expect(startsMs[0]! - firstMs).toBeLessThan(1_100);
    });

    scenario("starts as soon as it is full", async (t) => {
      const consumer = await t.connectConsumer(EAGER);
      const { sizes } = read(t, consumer, { ...LONG_WAIT, maxRecords: 3 }, undefined, loop);
      t.append(2, 0);
      await t.sleep(5_000);
      expect(sizes()).toEqual([]);
      t.append(2, 1);
      await t.sleep(100);
      expect(sizes()).toEqual([3]);
    });

    for (const acknowledgementMode of ["implicit", "explicit"] as const) {
      scenario(`starts at close, and is committed (${acknowledgementMode})`, async (t) => {
        t.append(2, 0);
        t.append(1, 1);
        const consumer = await t.connectConsumer({ ...EAGER, acknowledgementMode });
        const { sizes, done } = read(t, consumer, LONG_WAIT, async (records) => {
          await t.sleep(500);
          if (acknowledgementMode === "explicit") consumer.acknowledge(records);
        }, loop);
        await t.sleep(5_000);
        expect(await t.measure(consumer.close())).toBeLessThan(1_000);
        await done;
        expect([sizes(), t.committed(0), t.committed(1)]).toEqual([[3], 2, 1]);
      });
    }

    scenario("comes again, in all its partitions, after an exception", async (t) => {
      t.append(2, 0);
      t.append(1, 1);
      const consumer = await t.connectConsumer(EAGER);
      const options = { maxWaitMs: 1_000 };
      const first = read(t, consumer, options, () => Promise.reject(FAILURE), loop);
      await expect(first.done).rejects.toBe(FAILURE);
      let counts: number[] = [];
      read(t, consumer, LONG_WAIT, (it) => counts = it.map((it) => it.deliveryCount), loop);
      await t.sleep(100);
      expect(counts).toEqual([2, 2, 2]);
    });
  });

  describeGroups(`a batch of ${loop} that is waiting`, (group) => {
    scenario("starts before a rebalance, so that the next owner repeats nothing", async (t) => {
      t.append(2, 0);
      t.append(2, 1);
      const consumer = await t.connectConsumer({
        ...group,
        ...RARE_COMMITS,
        acknowledgementMode: "implicit",
      });
      const { sizes } = read(t, consumer, LONG_WAIT, () => t.sleep(1_000), loop);
      await t.sleep(5_000);
      const next = await t.start(group);
      await t.untilEqual(() => next.owned.length, 1);
      await t.sleep(2_000);
      expect([sizes(), next.records]).toEqual([[4], []]);
    });
  });
}

describe("the wait for a batch", () => {
  scenario("counts from the arrival of a record, also behind a busy handler", async (t) => {
    t.append(1);
    const consumer = await t.connectConsumer();
    const { startsMs } = read(t, consumer, { maxWaitMs: 1_000 }, () => {
      if (startsMs.length === 1) t.append(1);
      return t.sleep(3_000);
    });
    await t.untilEqual(() => startsMs.length, 2);
    expect(startsMs[1]! - startsMs[0]!).toBeLessThan(3_100);
  });

  scenario("starts again for the records that a full batch has left", async (t) => {
    const { sizes } = read(t, await t.connectConsumer(), { maxRecords: 3, maxWaitMs: 5_000 });
    t.append(2);
    await t.sleep(4_000);
    t.append(2);
    await t.sleep(4_000);
    t.append(1);
    await t.sleep(2_000);
    expect(sizes()).toEqual([3, 2]);
  });

  scenario("lets a backlog fill the batches of a slow handler", async (t) => {
    appendTens(t, 30);
    const consumer = await t.connectConsumer({ maxPartitionFetchBytes: 2_000 });
    const options = { maxRecords: 100, maxWaitMs: 200 };
    const { sizes } = read(t, consumer, options, () => t.sleep(1_000));
    await t.sleep(5_000);
    expect(sizes()).toEqual([100, 100, 100]);
  });

  scenario("ends when the buffer is full, which keeps its limit", async (t) => {
    appendTens(t, 40, 0, 1_000);
    const fetchMaxBytes = 100_000;
    const consumer = await t.connectConsumer({ fetchMaxBytes });
    const { sizes } = read(t, consumer, { ...LONG_WAIT, maxRecords: 10_000 }, () => {
      expect(consumer.metrics().bufferedBytes).toBeLessThan(fetchMaxBytes);
    });
    await t.sleep(2_000);
    expect(sizes().reduce((a, b) => a + b)).toBeGreaterThan(350);
    expect(Math.min(...sizes())).toBeGreaterThanOrEqual(20);
  });

  scenario("ends when live records have filled the buffer", async (t) => {
    const consumer = await t.connectConsumer({ fetchMaxBytes: 100_000 });
    const { sizes } = read(t, consumer, LONG_WAIT);
    for (const _ of range(0, 3)) {
      await t.sleep(100);
      t.append(1, 0, { bytes: 15_000 });
    }
    await t.sleep(100);
    expect(sizes()).toEqual([3]);
  });

  scenario("does not end because a paused partition has the memory", async (t) => {
    t.append(1, 1, { bytes: 60_000 });
    const consumer = await t.connectConsumer({ fetchMaxBytes: 100_000 });
    await t.sleep(1_000);
    consumer.pause(P1);
    const { sizes } = read(t, consumer, { maxWaitMs: 2_000 });
    for (const _ of range(0, 10)) {
      t.append(1);
      await t.sleep(100);
    }
    await t.sleep(6_000);
    expect(sizes().length).toBeLessThanOrEqual(2);
    expect(sizes().reduce((a, b) => a + b)).toBe(10);
  });

  scenario("is not examined again for each record that is acknowledged meanwhile", async (t) => {
    appendTens(t, 10);
    const consumer = await t.connectConsumer({ acknowledgementMode: "explicit" });
    let held: ConsumerRecord[] = [];
    read(t, consumer, { ...LONG_WAIT, maxRecords: 99 }, (records) => held = records);
    await t.sleep(1_000);
    const { filter } = RoundRobin.prototype;
    let selectionCount = 0;
    RoundRobin.prototype.filter = function (test) {
      selectionCount++;
      return filter.call(this, test);
    };
    try {
      for (const record of held) consumer.acknowledge(record);
      await t.sleep(1);
    } finally {
      RoundRobin.prototype.filter = filter;
    }
    expect(held.length).toBe(99);
    expect(selectionCount).toBeLessThan(10);
  });

  scenario('ends at the end of until: "end"', async (t) => {
    t.append(2, 0);
    t.append(1, 1);
    const { sizes, done } = read(t, await t.connectConsumer({ until: "end" }), LONG_WAIT);
    expect(await t.measure(done)).toBeLessThan(1_000);
    expect(sizes()).toEqual([3]);
  });

  scenario("does not count against maxPollIntervalMs", async (t) => {
    t.append(1);
    const reader = await t.connect({ ...EAGER, maxPollIntervalMs: 5_000 });
    const { sizes } = read(t, reader.consumer, { maxWaitMs: 30_000 });
    await t.sleep(40_000);
    expect([sizes(), reader.events("lost"), reader.events("stalled")]).toEqual([[1], [], []]);
  });

  scenario("does not begin with a transaction marker", async (t) => {
    const producer = await t.connectProducer({ transactionalId: "writer" });
    const { sizes } = read(t, await t.connectConsumer(), { maxWaitMs: 1_000 });
    await producer.transaction(async ({ send }) => {
      await send({ ...P0, value: "aborted" });
      throw FAILURE;
    }).catch(() => {});
    await t.sleep(3_000);
    t.append(1);
    await t.sleep(500);
    t.append(1);
    await t.sleep(1_000);
    expect(sizes()).toEqual([2]);
  });

  scenario("leaves out what a pause or a seek has withdrawn meanwhile", async (t) => {
    t.append(3, 0);
    t.append(3, 1);
    const consumer = await t.connectConsumer();
    const { batches } = read(t, consumer, { maxWaitMs: 5_000 });
    await t.sleep(1_000);
    consumer.pause(P1);
    consumer.seek(P0, 2n);
    await t.sleep(10_000);
    expect(batches).toEqual([["0:2"]]);
  });

  scenario("that is cancelled has delivered nothing, and holds up no close", async (t) => {
    t.append(2);
    const consumer = await t.connectConsumer(EAGER);
    const loop = consumer.batches(LONG_WAIT)[Symbol.asyncIterator]();
    const waiting = loop.next();
    await t.sleep(5_000);
    await loop.return!();
    expect(await waiting).toMatchObject({ done: true });
    expect(await t.measure(consumer.close())).toBeLessThan(100);
    expect([t.committed(), consumer.metrics().recordsConsumed]).toEqual([0, 0]);
  });

  scenario("ends if a partition fails, whose error follows the records", async (t) => {
    t.append(2);
    const consumer = await t.connectConsumer({ from: "start", autoOffsetReset: "none" });
    const { sizes, done } = read(t, consumer, LONG_WAIT);
    await t.sleep(1_000);
    consumer.seek(P1, 7n);
    const failure = expect(done).rejects.toMatchObject({ reason: "NO_OFFSET", partition: 1 });
    expect(await t.measure(failure)).toBeLessThan(2_000);
    expect(sizes()).toEqual([2]);
  });
});

describe("forEachBatch", () => {
  scenario("spreads a backlog over its handlers, even if one batch could take it", async (t) => {
    for (const partition of range(0, 8)) appendTens(t, 10, partition);
    const consumer = await t.connectConsumer({ maxPartitionFetchBytes: 2_000 });
    await t.sleep(1_000);
    const partitionCounts: number[] = [];
    read(t, consumer, { maxRecords: 10_000, concurrency: 4 }, (records) => {
      partitionCounts.push(new Set(records.map(({ partition }) => partition)).size);
      return t.sleep(1_000);
    });
    await t.sleep(500);
    expect(partitionCounts).toEqual([2, 2, 2, 2]);
  }, EIGHT_PARTITIONS);

  for (const [maxWaitMs, expected] of [[0, [2, 2, 2, 2]], [100, [8]]] as const) {
    scenario(
      `spreads partitions without a backlog as ${expected} if maxWaitMs is ${maxWaitMs}`,
      async (t) => {
        for (const partition of range(0, 8)) t.append(1, partition);
        const consumer = await t.connectConsumer();
        await t.sleep(1_000);
        const { sizes } = read(t, consumer, { maxWaitMs, concurrency: 4 }, () => t.sleep(1_000));
        await t.sleep(500);
        expect(sizes()).toEqual(expected);
      },
      EIGHT_PARTITIONS,
    );
  }

  scenario("has a partition in one batch at a time, while the others continue", async (t) => {
    t.append(1, 0);
    const consumer = await t.connectConsumer();
    const { batches } = read(t, consumer, { concurrency: 4 }, (records) => {
      if (records[0]!.partition === 0) return t.sleep(5_000);
    });
    await t.sleep(1_000);
    t.append(1, 0);
    t.append(1, 1);
    await t.sleep(1_000);
    expect(batches).toEqual([["0:0"], ["1:0"]]);
    await t.untilEqual(() => batches.length, 3);
  });

  scenario("reaches a backlog although live records could fill every batch", async (t) => {
    appendTens(t, 10, 7);
    const consumer = await t.connectConsumer();
    await t.sleep(1_000);
    const { batches } = read(t, consumer, { maxRecords: 2 }, () => {
      for (const partition of [0, 1]) if (batches.length % 2) t.append(1, partition + 2);
      for (const partition of [0, 1]) t.append(1, partition);
      return t.sleep(100);
    });
    await t.sleep(3_000);
    expect(batches.slice(10).flat()).toContainEqual(expect.stringMatching(/^7:/));
  }, EIGHT_PARTITIONS);

  scenario("continues if a record's signal has aborted, and repeats the others", async (t) => {
    t.append(2);
    t.append(1, 0, { topic: "doomed" });
    const options = { ...EAGER, topics: ["orders", "doomed"], metadataMaxAgeMs: 1_000 };
    const reader = await t.connect(options);
    const { sizes } = read(t, reader.consumer, { maxWaitMs: 1_000 }, async (records) => {
      const doomed = records.splice(0).find(({ topic }) => topic === "doomed");
      if (!doomed) return;
      t.cluster.deleteTopic("doomed");
      t.cluster.createTopic({ name: "doomed" });
      await t.until(() => doomed.signal.aborted);
      throw FAILURE;
    });
    await t.untilEqual(() => t.committed(), 2);
    expect(sizes()).toEqual([3, 2]);
    expect(reader.events("handlerFailed")).toMatchObject([
      { level: "debug", message: expect.stringMatching(/in a batch of 3 records/) },
    ]);
  }, { topics: [{ name: "orders" }, { name: "doomed" }] });

  scenario("delays only the partition of a record that is retried", async (t) => {
    t.append(1, 0);
    t.append(1, 1);
    const consumer = await t.connectConsumer();
    const { batches } = read(t, consumer, { maxWaitMs: 100 }, (records) => {
      if (batches.length > 1) return;
      consumer.retry(records.filter(({ partition }) => partition === 0), { delayMs: 5_000 });
      t.append(1, 0);
      t.append(1, 1);
    });
    await t.sleep(6_000);
    expect(batches).toEqual([["0:0", "1:0"], ["1:1"], ["0:0", "0:1"]]);
  });

  scenario("rejects an invalid handler or option", async (t) => {
    const consumer = await t.connectConsumer();
    await expect(consumer.forEachBatch(undefined as never)).rejects.toThrow(/handler/);
    for (const options of [{ maxWaitMs: -1 }, { maxRecords: 0 }, { ordering: "key" }]) {
      await expect(consumer.forEachBatch(() => {}, options as never)).rejects
        .toThrow(Object.keys(options)[0]);
    }
    expect(() => consumer.batches({ concurrency: 2 } as never)).toThrow(/concurrency/);
  });
});

describe("a batch that spans partitions", () => {
  async function readBatch(t: Deployment) {
    t.append(3, 0);
    t.append(3, 1);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const consumer = await t.connectConsumer(MANUAL);
    const loop = consumer.batches({ maxWaitMs: 500 })[Symbol.asyncIterator]();
    const next = async (): Promise<ConsumerRecord[]> => (await loop.next()).value;
    return { producer, consumer, next, records: await next() };
  }

  scenario("is committed in all of them with one request", async (t) => {
    const { consumer, records } = await readBatch(t);
    await consumer.commit(records.reverse());
    expect([t.committed(0), t.committed(1), consumer.metrics().commits]).toEqual([3, 3, 1]);
  });

  scenario("has only the partition of a single record committed", async (t) => {
    const { consumer, records } = await readBatch(t);
    await consumer.commit(records[4]);
    expect([records[0], records[4]].map((it) => t.committed(it!.partition))).toEqual([
      undefined,
      2,
    ]);
  });

  scenario("is the input of a transaction in any order", async (t) => {
    const { producer, records } = await readBatch(t);
    await producer.transaction(() => {}, { input: [...records, records[0]!].reverse() });
    expect([t.committed(0), t.committed(1)]).toEqual([3, 3]);
  });

  scenario("cannot be an input without one of its earlier records", async (t) => {
    const { producer, records } = await readBatch(t);
    await expect(producer.transaction(() => {}, { input: records.slice(1) })).rejects
      .toThrow(/offset 0 is unfinished, and not part of the input/);
    expect([t.committed(0), t.committed(1)]).toEqual([undefined, undefined]);
  });

  scenario("comes again as a whole after an abort", async (t) => {
    const { producer, records, next } = await readBatch(t);
    await producer.transaction(() => Promise.reject(FAILURE), { input: records }).catch(() => {});
    expect((await next()).map(({ deliveryCount }) => deliveryCount)).toEqual(Array(6).fill(2));
  });

  scenario("keeps its delivery counts after an abort, in any order", async (t) => {
    const { producer, records, next } = await readBatch(t);
    await expect(producer.transaction(() => Promise.reject(FAILURE), { input: records.reverse() }))
      .rejects.toBe(FAILURE);
    expect((await next()).map(({ deliveryCount }) => deliveryCount)).toEqual(Array(6).fill(2));
  });

  scenario("is not taken for no records once the application has emptied it", async (t) => {
    const { producer, consumer, records } = await readBatch(t);
    records.splice(0);
    const message = /removed from their batch/;
    expect(() => consumer.retry(records)).toThrow(message);
    await expect(consumer.commit(records)).rejects.toThrow(message);
    await expect(producer.transaction(() => {}, { input: records })).rejects.toThrow(message);
    await consumer.commit([]);
  });
});

describe("a transaction whose input the loop has passed", () => {
  for (const move of ["has read on", "has sought"]) {
    scenario(`commits no later record if the consumer ${move}`, async (t) => {
      t.append(6);
      const producer = await t.connectProducer({ transactionalId: "copy" });
      const consumer = await t.connectConsumer(MANUAL);
      const loop = consumer[Symbol.asyncIterator]();
      const input = (await loop.next()).value;
      if (move === "has sought") consumer.seek(P0, 4n);
      else for (const _ of range(0, 2)) await loop.next();
      await producer.transaction(() => {}, { input });
      expect(t.committed()).toBe(1);
    }, ONE_PARTITION);
  }
});
