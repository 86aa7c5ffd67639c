// Iterating needs an `acknowledgementMode` wherever reading ahead would commit or accept a record.

import { Readable, Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { ReadableStream, WritableStream } from "node:stream/web";
import { setImmediate } from "node:timers/promises";
import {
  type Consumer,
  type ConsumerOptions,
  type ConsumerRecord,
  OptionsError,
  type ShareConsumer,
} from "kafka-wire";
import { VirtualClock } from "kafka-wire/testing";
import { describe, expect, it } from "vitest";
import { Deployment, ONE_PARTITION, P0 } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { configure, readRest } from "../../share_consumer/fixtures.ts";
import { KIP_848, MANUAL } from "../fixtures.ts";

type Store = (records: ConsumerRecord | ConsumerRecord[]) => Promise<void>;
type Read = (consumer: Consumer | ShareConsumer, store: Store) => Promise<unknown>;

const GROUP = { groupId: "g" };
const RECORD_COUNT = 40;
const CAPACITY = 10;

const HANDLERS = {
  forEach: (consumer, store) => consumer.forEach(store),
  forEachBatch: (consumer, store) => consumer.forEachBatch(store, { maxRecords: 1 }),
} satisfies Record<string, Read>;

const LOOPS = {
  async "for await"(consumer, store) {
    for await (const record of consumer) await store(record);
  },
  async "for await over batches"(consumer, store) {
    for await (const records of consumer.batches({ maxRecords: 1 })) await store(records);
  },
} satisfies Record<string, Read>;

const STREAMS = {
  async "a Node stream"(consumer, store) {
    await pipeline(Readable.from(consumer), createSink(store));
  },
  async "a Node stream of batches"(consumer, store) {
    await pipeline(Readable.from(consumer.batches({ maxRecords: 1 })), createSink(store));
  },
  async "a Node pipeline"(consumer, store) {
    await pipeline(consumer, createSink(store));
  },
  async "a web stream"(consumer, write) {
    await ReadableStream.from(consumer).pipeTo(
      new WritableStream({ write }, { highWaterMark: 16 }),
    );
  },
} satisfies Record<string, Read>;

function createSink(store: Store): Writable {
  const write = (it: ConsumerRecord, _: unknown, done: (error?: Error) => void) =>
    void store(it).then(() => done(), done);
  return new Writable({ objectMode: true, write });
}

/** Returns a store that fails once it has `CAPACITY` records, and calls `onStored` until then. */
function createStore(t: Deployment, onStored?: (records: ConsumerRecord[]) => void): Store {
  let count = 0;
  return async (item) => {
    await t.sleep(2);
    if (count++ >= CAPACITY) throw new Error("The store is full.");
    onStored?.([item].flat());
  };
}

function expectRefusal(error: unknown): void {
  expect(error).toBeInstanceOf(OptionsError);
  expect(error).toMatchObject({
    issues: [{ code: "REQUIRED", setting: "acknowledgementMode" }],
    message: expect.stringMatching(
      /^Missing .*connectConsumer.*"implicit".*"explicit".*acknowledge\(\).*forEach\(\)/,
    ),
  });
}

/** Registers a test in which `orders` has one partition with `RECORD_COUNT` records. */
function test(name: string, body: (t: Deployment) => Promise<void>): void {
  it(name, () => {
    // Node's streams use `process.nextTick`, for which the clock does not wait by default.
    const t = new Deployment(ONE_PARTITION, new VirtualClock({ settle: () => setImmediate() }));
    t.append(RECORD_COUNT);
    return t.run(body);
  });
}

describe("a consumer that commits automatically, and has no acknowledgementMode,", () => {
  for (const [name, read] of Object.entries({ ...LOOPS, ...STREAMS })) {
    test(`refuses ${name}, and commits nothing`, async (t) => {
      const consumer = await t.connectConsumer(GROUP);
      const error = await read(consumer, createStore(t)).catch((error) => error);
      await t.sleep(10_000);
      await consumer.close();
      expect([consumer.metrics().recordsConsumed, t.committed() ?? 0]).toEqual([0, 0]);
      expectRefusal(error);
    });
  }

  test("refuses a generator that feeds sendAll, and commits nothing", async (t) => {
    const [consumer, producer] = [await t.connectConsumer(GROUP), await t.connectProducer()];
    t.fail("Produce", "TOPIC_AUTHORIZATION_FAILED", { times: Infinity });
    async function* copy() {
      for await (const record of consumer) yield record.toProducerRecord("orders");
    }
    const error = await producer.sendAll(copy()).catch((error) => error);
    await consumer.close();
    expect(t.committed() ?? 0).toBe(0);
    expect(error).toMatchObject({ reason: "SOURCE_FAILED", takenCount: 0 });
    expectRefusal(error.cause);
  });

  for (const options of [GROUP, KIP_848, { ...GROUP, partitions: [P0] }]) {
    test(`throws at once, and stays usable, with ${JSON.stringify(options)}`, async (t) => {
      const reader = await t.connect(options);
      expect(() => reader.consumer[Symbol.asyncIterator]()).toThrow(OptionsError);
      expect(() => reader.consumer.batches()).toThrow(OptionsError);
      reader.read();
      await t.untilEqual(() => t.committed(), RECORD_COUNT);
      expect(reader.deliveries()).toEqual(range(RECORD_COUNT).map((offset) => `${offset}#1`));
    });
  }

  for (const [name, read] of Object.entries(HANDLERS)) {
    test(`commits what ${name} has stored`, async (t) => {
      const consumer = await t.connectConsumer(GROUP);
      await expect(read(consumer, createStore(t))).rejects.toThrow("The store is full.");
      await consumer.close();
      expect(t.committed()).toBe(CAPACITY);
    });
  }
});

describe("a consumer that commits manually", () => {
  const options = { ...GROUP, enableAutoCommit: false };

  for (const [name, read] of Object.entries({ ...LOOPS, ...STREAMS })) {
    test(`refuses ${name} without a mode`, async (t) => {
      const consumer = await t.connectConsumer(options);
      expectRefusal(await read(consumer, () => consumer.commit()).catch((error) => error));
      expect([consumer.metrics().recordsConsumed, t.committed()]).toEqual([0, undefined]);
    });
  }

  for (const [name, read] of Object.entries(HANDLERS)) {
    test(`needs no mode for ${name}`, async (t) => {
      const consumer = await t.connectConsumer(options);
      await expect(read(consumer, createStore(t))).rejects.toThrow("The store is full.");
      await consumer.commit();
      expect(t.committed()).toBe(CAPACITY);
    });
  }
});

describe("a consumer", () => {
  const cases: [string, Partial<ConsumerOptions>, committed: number | undefined][] = [
    ["in implicit mode", { ...GROUP, acknowledgementMode: "implicit" }, CAPACITY],
    ["without a group or a mode", {}, undefined],
    ["in implicit mode without automatic commits", MANUAL, undefined],
  ];
  for (const [name, read] of Object.entries(LOOPS)) {
    for (const [kind, options, committed] of cases) {
      test(`${kind} finishes a record of ${name} at the next`, async (t) => {
        const consumer = await t.connectConsumer(options);
        await expect(read(consumer, createStore(t))).rejects.toThrow("The store is full.");
        expect(consumer.assignment()).toMatchObject([{ position: BigInt(CAPACITY) }]);
        await consumer.close();
        expect(t.committed()).toBe(committed);
      });
    }
  }

  for (const [name, read] of Object.entries(STREAMS)) {
    test(`in explicit mode commits what ${name} has stored`, async (t) => {
      const consumer = await t.connectConsumer({ ...GROUP, acknowledgementMode: "explicit" });
      const store = createStore(t, (records) => consumer.acknowledge(records));
      await expect(read(consumer, store)).rejects.toThrow("The store is full.");
      await consumer.close();
      expect(t.committed()).toBe(CAPACITY);
    });
  }
});

describe("a share consumer", () => {
  const countAccepted = (t: Deployment) =>
    t.cluster.listDeliveries("g", "orders").filter(({ state }) => state === "accepted").length;

  for (const [name, read] of Object.entries({ ...LOOPS, ...STREAMS })) {
    test(`without a mode refuses ${name}, and uses up no delivery`, async (t) => {
      await configure(t);
      const consumer = await t.connectShareConsumer();
      const error = await read(consumer, createStore(t)).catch((error) => error);
      await t.sleep(10_000);
      await consumer.close();
      expect(await readRest(t)).toEqual(range(RECORD_COUNT).map((offset) => `${offset}#1`));
      expectRefusal(error);
    });
  }

  for (const [name, read] of Object.entries(HANDLERS)) {
    test(`without a mode accepts what ${name} has stored, also after a refusal`, async (t) => {
      await configure(t);
      const consumer = await t.connectShareConsumer();
      expect(() => consumer[Symbol.asyncIterator]()).toThrow(OptionsError);
      expect(() => consumer.batches()).toThrow(OptionsError);
      await expect(read(consumer, createStore(t))).rejects.toThrow("The store is full.");
      await consumer.close();
      expect(countAccepted(t)).toBe(CAPACITY);
    });
  }

  for (const [acknowledgementMode, ways] of [["implicit", LOOPS], ["explicit", STREAMS]] as const) {
    for (const [name, read] of Object.entries<Read>(ways)) {
      test(`in ${acknowledgementMode} mode accepts what ${name} has stored`, async (t) => {
        await configure(t);
        const consumer = await t.connectShareConsumer({ acknowledgementMode });
        const store = createStore(t, (records) => {
          if (acknowledgementMode === "explicit") consumer.acknowledge(records);
        });
        await expect(read(consumer, store)).rejects.toThrow("The store is full.");
        await consumer.close();
        expect(countAccepted(t)).toBe(CAPACITY);
      });
    }
  }
});
