import { describe, expect, it, onTestFinished } from "vitest";
import { type ProducerRecord, SendAllError, type Transaction } from "kafka-wire";
import { Random } from "../../../codec/client/machine/random.ts";
import { range } from "../../support/lists.ts";
import { catchClientError, catchRejection } from "../../support/promises.ts";
import { slowUnless } from "../../support/slow.ts";
import {
  MISTAKE,
  ORDER,
  placeOn,
  type ProducerDeployment,
  summarize,
  withProducer,
} from "./fixtures.ts";

const SMALL = { bufferMemory: 10_000, cluster: placeOn(1) };
const TOO_LARGE = { ...ORDER, value: "x".repeat(2 << 20) };

/** Returns a record whose key is its index. */
function createRecord(index: number, size = 800, more?: Partial<ProducerRecord>): ProducerRecord {
  return { topic: "orders", key: `${index}`, value: "x".repeat(size), ...more };
}

/** A source that counts what is taken from it, and notices when it is closed. */
class Source {
  takenCount = 0;
  isClosed = false;

  *generate(length: number, create: (index: number) => ProducerRecord = createRecord) {
    try {
      while (this.takenCount < length) yield create(this.takenCount++);
    } finally {
      this.isClosed = true;
    }
  }
}

function setWallClock(now: () => number): void {
  const original = Date.now;
  Date.now = now;
  onTestFinished(() => void (Date.now = original));
}

async function* delayEach(t: ProducerDeployment, records: Iterable<ProducerRecord>, delayMs = 0) {
  for (const record of records) {
    if (delayMs > 0) await t.sleep(delayMs);
    yield record;
  }
}

async function* yieldAndHang(record: ProducerRecord) {
  yield record;
  await new Promise(() => {});
}

async function readKeys(t: ProducerDeployment): Promise<number[]> {
  let keys: number[] | undefined;
  t.cluster.readRecords("orders").then((records) => keys = records.map(({ key }) => Number(key)));
  // Reading many batches takes so many steps that the clock would report a hang without a timer.
  while (!keys) await t.sleep(1);
  return keys;
}

async function catchSendAllError(sending: Promise<unknown>): Promise<SendAllError> {
  const error = await catchClientError(sending);
  expect(error).toBeInstanceOf(SendAllError);
  return error as SendAllError;
}

function listFailures({ failures }: SendAllError): string[] {
  return failures.map(({ index, error }) => `${index} ${summarize(error)}`);
}

describe("sendAll", () => {
  for (const kind of ["sync", "async"]) {
    for (const size of [0, 800, 6_000, 9_900]) {
      it(`writes a ${kind} source of ${size} bytes a record in order, without lingering${slowUnless(size !== (kind === "sync" ? 6_000 : 9_900))}`, () =>
        withProducer({ ...SMALL, lingerMs: 60_000 }, async (t) => {
          const source = new Source();
          const records = source.generate(100, (index) => {
            expect(t.producer.metrics().bufferedBytes).toBeLessThan(5_500 + size);
            return createRecord(index, size);
          });
          const sending = t.producer.sendAll(kind === "sync" ? records : delayEach(t, records));
          await t.sleep(5_000);
          expect(source.isClosed).toBe(true);
          await t.producer.flush();
          expect((await sending).count).toBe(100);
          expect(await readKeys(t)).toEqual(range(100));
        }));
    }
  }

  it("returns the offsets in each partition, and nothing for no records", () =>
    withProducer(
      { cluster: { topics: [{ name: "orders", partitions: 3 }, { name: "more" }] } },
      async (t) => {
        await t.send("ab", { partition: 2 });
        const records = [2, 0, 2, 2].map((partition) => ({ ...ORDER, partition }));
        expect(await t.producer.sendAll([...records, { ...ORDER, topic: "more" }])).toEqual({
          count: 5,
          partitions: [
            { topic: "orders", partition: 0, count: 1, firstOffset: 0n, lastOffset: 0n },
            { topic: "orders", partition: 2, count: 3, firstOffset: 2n, lastOffset: 4n },
            { topic: "more", partition: 0, count: 1, firstOffset: 0n, lastOffset: 0n },
          ],
        });
        expect(await t.producer.sendAll([])).toEqual({ count: 0, partitions: [] });
      },
    ));

  it("returns its own offsets if it shares a batch with earlier records", () =>
    withProducer({}, async (t) => {
      t.send("ab");
      expect((await t.producer.sendAll([ORDER, ORDER])).partitions)
        .toMatchObject([{ count: 2, firstOffset: 2n, lastOffset: 3n }]);
      expect(t.listBatches()).toHaveLength(1);
    }));

  it("does not count the wait for space against a record's delivery timeout", () =>
    withProducer({ ...SMALL, deliveryTimeoutMs: 3_000, requestTimeoutMs: 2_500 }, async (t) => {
      t.cluster.injectFault({ kind: "slow", api: "Produce", delayMs: 2_000, times: Infinity });
      const records = range(3).map((index) => createRecord(index, 6_000));
      expect((await t.producer.sendAll(records)).count).toBe(3);
    }));

  it("puts an array in one batch", () =>
    withProducer(SMALL, async (t) => {
      await t.send("a");
      await t.producer.sendAll(range(10).map((index) => createRecord(index, 0)));
      expect(t.listBatches().map(({ count }) => count)).toEqual([1, 10]);
    }));

  it("sends the records that an array has at the call, although the caller reuses it", () =>
    withProducer(SMALL, async (t) => {
      const records = range(30).map((index) => createRecord(index));
      const sending = t.producer.sendAll(records);
      records.length = 0;
      records.push(...range(30, 40).map((index) => createRecord(index)));
      expect((await sending).count).toBe(30);
      expect(await readKeys(t)).toEqual(range(30));
    }));

  it("is what QUEUE_FULL advises", () =>
    withProducer({ bufferMemory: 100 }, async (t) => {
      t.send("a");
      expect((await catchClientError(t.producer.send(ORDER))).advice).toContain("sendAll");
    }));

  it("gives each record the time at which a source that blocks has yielded it", () =>
    withProducer({ cluster: placeOn(1) }, async (t) => {
      const source = new Source();
      // The first 200 records take no time, and each later one a second.
      const getTime = (index: number) => 1_000 * Math.max(index - 200, 0);
      setWallClock(() => getTime(source.takenCount - 1));
      await t.producer.sendAll(source.generate(210));
      expect((await t.cluster.readRecords("orders")).map(({ raw }) => Number(raw.timestamp)))
        .toEqual(range(210).map(getTime));
    }));

  it("keeps the timestamps of an array fresh if each of its records takes time", () =>
    withProducer({ cluster: placeOn(1) }, async (t) => {
      let now = 0;
      setWallClock(() => now);
      const record = {
        topic: "orders",
        get value() {
          return `${now += 10}`;
        },
      };
      await t.producer.sendAll(range(100).map(() => record));
      for (const { raw, value } of await t.cluster.readRecords("orders")) {
        expect(Number(value) - Number(raw.timestamp)).toBeLessThanOrEqual(20);
      }
    }));

  it("returns the right offsets if later batches are acknowledged before the first", () =>
    withProducer({ cluster: placeOn(1), batchSize: 16_384 }, async (t) => {
      setWallClock(() => 0);
      await t.send(["x".repeat(16_000)]);
      await t.send("a");
      t.fail("Produce", "NOT_ENOUGH_REPLICAS_AFTER_APPEND", { applied: true });
      const { partitions } = await t.producer.sendAll(range(12).map((i) => createRecord(i, 4_000)));
      expect(partitions).toMatchObject([{ count: 12, firstOffset: 2n, lastOffset: 13n }]);
    }));

  it("does not make a flush wait for the records after it", () =>
    withProducer({ cluster: placeOn(1, 2), lingerMs: 5_000 }, async (t) => {
      setWallClock(() => 0);
      await Promise.all([t.producer.send(ORDER), t.producer.flush()]);
      t.cluster.stop(2);
      let flushing;
      t.producer.sendAll(function* () {
        yield createRecord(0, 1, { partition: 0 });
        flushing = t.producer.flush().then(() => "flushed");
        yield createRecord(1, 1, { partition: 1 });
      }()).catch(() => {});
      expect(await Promise.race([flushing, t.sleep(4_000)])).toBe("flushed");
    }));

  it("lets timers run while a source never waits", () =>
    withProducer({}, async (t) => {
      // Each record takes 5 ms of work, during which no timer can fire.
      const nowMs = t.clock.nowMs.bind(t.clock);
      const source = new Source();
      t.clock.nowMs = () => nowMs() + 5 * source.takenCount;
      setWallClock(() => 0);
      const sending = t.producer.sendAll(source.generate(100));
      await t.sleep(1);
      expect(source.takenCount).toBeLessThan(20);
      expect((await sending).count).toBe(100);
    }));
});

describe("sendAll beside other callers", () => {
  it("leaves space for send", () =>
    withProducer(SMALL, async (t) => {
      t.cluster.freeze(1);
      const calls = range(3).map(() => t.producer.sendAll(new Source().generate(50)));
      await t.sleep(100);
      const sending = t.send("abc");
      t.cluster.start(1);
      expect((await sending).filter((outcome) => typeof outcome === "string")).toEqual([]);
      await Promise.all(calls);
    }));

  it("leaves space for send, however many calls are stuck", () =>
    withProducer(SMALL, async (t) => {
      t.cluster.freeze(1);
      const calls = range(40).map(() => t.producer.sendAll(new Source().generate(3)));
      await t.sleep(5_000);
      expect(t.producer.metrics().bufferedBytes).toBeLessThan(6_200);
      t.cluster.start(1);
      await Promise.all(calls);
    }));

  it("does not hold up another call while its own partition is stuck", () =>
    withProducer({ ...SMALL, cluster: placeOn(1, 2) }, async (t) => {
      const generate = (partition: number) =>
        new Source().generate(50, (index) => createRecord(index, 800, { partition }));
      t.cluster.stop(2);
      const stuck = t.producer.sendAll(generate(1));
      await t.sleep(1_000);
      expect(await t.measure(t.producer.sendAll(generate(0)))).toBeLessThan(1_000);
      t.cluster.start(2);
      expect((await stuck).count).toBe(50);
    }));

  it("does not hold up ready() while it waits for its own half of the buffer", () =>
    withProducer(SMALL, async (t) => {
      t.cluster.freeze(1);
      const calls = range(2).map(() => t.producer.sendAll(new Source().generate(50)));
      await t.sleep(100);
      expect(await t.measure(t.producer.ready())).toBe(0);
      t.cluster.start(1);
      await Promise.all(calls);
    }));

  it("takes turns with other calls and with callers of ready(), who never overflow", () =>
    withProducer(SMALL, async (t) => {
      const endless = catchClientError(
        t.producer.sendAll(new Source().generate(Infinity, () => createRecord(-1))),
      );
      const sends: Promise<unknown>[] = [];
      const loops = range(2).map(async () => {
        for (const _ of range(30)) {
          await t.producer.ready();
          sends.push(t.producer.send(createRecord(-1, 3_000)));
        }
      });
      await Promise.all([t.producer.sendAll(new Source().generate(30)), ...loops]);
      await Promise.all(sends);
      await t.producer.close();
      expect((await endless).reason).toBe("CLOSED");
      expect((await readKeys(t)).filter((key) => key >= 0)).toEqual(range(30));
    }));

  it("does not overtake a caller of ready()", () =>
    withProducer(SMALL, async (t) => {
      await Promise.all([
        t.producer.send(createRecord(0, 9_900)),
        t.producer.ready().then(() => t.producer.send(createRecord(1))),
        t.producer.sendAll([createRecord(2)]),
      ]);
      expect(await readKeys(t)).toEqual([0, 1, 2]);
    }));

  it("is not starved by sends that refill the buffer at once", () =>
    withProducer(SMALL, async (t) => {
      let isDone = false;
      const loop = (async () => {
        for (let i = 0; i < 100 && !isDone; i++) {
          await t.producer.send(createRecord(-1, 9_900)).catch(() => t.sleep(1));
        }
        return isDone;
      })();
      await t.producer.sendAll(new Source().generate(3));
      isDone = true;
      expect(await loop).toBe(true);
    }));

  it("writes a key that is not enumerable or comes from a Proxy, as send does", () =>
    withProducer(SMALL, async (t) => {
      const record = { topic: "orders", value: "x" };
      const hidden = Object.defineProperty({ ...record }, "key", { value: "1" });
      const proxy = new Proxy(record, {
        get: (target, name) => name === "key" ? "2" : Reflect.get(target, name),
      });
      for (const it of [hidden, proxy]) await t.producer.send(it);
      await t.producer.sendAll([hidden, proxy]);
      expect(await readKeys(t)).toEqual([1, 2, 1, 2]);
    }));

  it("is flushed only as far as it has come", () =>
    withProducer(SMALL, async (t) => {
      const sending = t.producer.sendAll(delayEach(t, new Source().generate(3), 1_000));
      await t.sleep(1_500);
      await t.producer.flush();
      expect(await readKeys(t)).toEqual([0]);
      expect((await sending).count).toBe(3);
    }));
});

describe("a sendAll that fails", () => {
  it("takes nothing after a record that is rejected at once, and waits for those before it", () =>
    withProducer(SMALL, async (t) => {
      const source = new Source();
      const error = await catchSendAllError(
        t.producer.sendAll(source.generate(99, (i) => i === 12 ? TOO_LARGE : createRecord(i))),
      );
      expect(source).toEqual({ takenCount: 13, isClosed: true });
      expect([error.takenCount, ...listFailures(error)]).toEqual([13, "12 RECORD_TOO_LARGE no"]);
      expect(error.failures[0]!.record).toStrictEqual(TOO_LARGE);
      expect(await readKeys(t)).toEqual(range(12));
      // It is not safe to send everything again.
      expect(summarize(error)).toBe("RECORD_TOO_LARGE maybe");
      expect(error.message).toContain("13, written: 12, not written: 1, possibly written: 0.");
      expect(JSON.stringify(error)).not.toContain("xxx");
    }));

  it("lists the failures in the order of the source, and not of their outcomes", () =>
    withProducer(SMALL, async (t) => {
      t.fail("Produce", "TOPIC_AUTHORIZATION_FAILED");
      const error = await catchSendAllError(t.producer.sendAll([ORDER, TOO_LARGE]));
      expect(listFailures(error))
        .toEqual(["0 TOPIC_AUTHORIZATION_FAILED no", "1 RECORD_TOO_LARGE no"]);
    }));

  it("tells the records in flight from the one that waits for space", () =>
    withProducer({ ...SMALL, deliveryTimeoutMs: 3_000 }, async (t) => {
      await t.send("a");
      t.cluster.freeze(1);
      const source = new Source().generate(99, (index) => createRecord(index, 1_500));
      const error = await catchSendAllError(t.producer.sendAll(source));
      expect(listFailures(error))
        .toEqual(["0 DELIVERY_TIMEOUT maybe", "1 DELIVERY_TIMEOUT maybe", "2 ABORTED no"]);
      expect(t.producer.metrics()).toMatchObject({ recordErrors: 3, bufferedBytes: 0 });
    }));

  it("reports only the older record of a batch if that expires before a retry succeeds", () =>
    withProducer({ deliveryTimeoutMs: 10_000, lingerMs: 4_000 }, async (t) => {
      const recover = t.fail("Produce", "REQUEST_TIMED_OUT", { times: Infinity });
      const sending = catchSendAllError(t.producer.sendAll(async function* () {
        yield ORDER;
        await t.sleep(3_000);
        yield* yieldAndHang(ORDER);
      }()));
      await t.sleep(11_000);
      recover();
      const error = await sending;
      expect(listFailures(error)).toEqual(["0 DELIVERY_TIMEOUT maybe"]);
      expect(error.message).toContain("written: 1, not written: 0, possibly written: 1.");
      expect(await t.readLog()).toBe("aa");
    }));

  it("does not wait for ever for a topic that does not exist", () =>
    withProducer({ ...SMALL, allowAutoCreateTopics: false }, async (t) => {
      const source = new Source().generate(
        Infinity,
        (i) => createRecord(i, 800, { topic: "typo" }),
      );
      const error = await catchSendAllError(t.producer.sendAll(source));
      expect(summarize(error)).toBe("UNKNOWN_TOPIC_OR_PARTITION no");
      expect(error.failures).toHaveLength(error.takenCount);
      expect((await t.producer.sendAll(new Source().generate(20))).count).toBe(20);
    }));

  for (const kind of ["sync", "async"]) {
    it(`has the error of a ${kind} source as its cause`, () =>
      withProducer(SMALL, async (t) => {
        const records = new Source().generate(99, (index) => {
          if (index === 8) throw MISTAKE;
          return createRecord(index);
        });
        const error = await catchSendAllError(
          t.producer.sendAll(kind === "sync" ? records : delayEach(t, records)),
        );
        expect([error.reason, error.cause, error.takenCount]).toEqual([
          "SOURCE_FAILED",
          MISTAKE,
          8,
        ]);
        expect([error.failures, error.nextRecord]).toEqual([[], undefined]);
        expect(await readKeys(t)).toEqual(range(8));
      }));
  }

  it("waits for its source to close, and ignores an error from that", () =>
    withProducer({}, async (t) => {
      let isClosed = false;
      async function* generate() {
        try {
          yield TOO_LARGE;
        } finally {
          await t.sleep(500);
          isClosed = true;
          await Promise.reject(MISTAKE);
        }
      }
      const error = await catchClientError(t.producer.sendAll(generate()));
      expect([summarize(error), isClosed]).toEqual(["RECORD_TOO_LARGE no", true]);
    }));

  it("does not wait for a slow source, and hands over the record that arrives late", () =>
    withProducer(SMALL, async (t) => {
      t.fail("Produce", "TOPIC_AUTHORIZATION_FAILED");
      const source = new Source();
      const sending = catchSendAllError(
        t.producer.sendAll(delayEach(t, source.generate(9), 5_000)),
      );
      expect(await t.measure(sending)).toBeLessThan(6_000);
      const error = await sending;
      expect([error.takenCount, ...listFailures(error)])
        .toEqual([1, "0 TOPIC_AUTHORIZATION_FAILED no"]);
      expect(await error.nextRecord).toEqual(createRecord(1));
      await t.sleep(100);
      expect([source.isClosed, await readKeys(t)]).toEqual([true, []]);
    }));

  it("rejects what is not iterable, such as the argument of kafkajs's send", () =>
    withProducer({}, async (t) => {
      for (const records of [undefined, ORDER, { topic: "orders", messages: [] }, "orders"]) {
        const error = await catchSendAllError(t.producer.sendAll(records as never));
        expect(summarize(error)).toBe("INVALID_RECORD no");
      }
    }));

  for (const seed of range(12)) {
    it(`can be resumed without a loss or an unreported duplicate, with seed ${seed}${slowUnless(seed < 2)}`, () => {
      const random = new Random(seed);
      const pick = <Item>(...items: Item[]) => items[Math.floor(random.draw() * items.length)]!;
      const options = { bufferMemory: pick(3_000, 20_000), batchSize: pick(0, 1_000, 16_000) };
      return withProducer(
        { ...options, deliveryTimeoutMs: 2_000, cluster: placeOn(1, 2) },
        async (t) => {
          let rest = range(120).map((index) => createRecord(index, pick(0, 100, 2_000)));
          const unknown: number[] = [];
          for (let round = 0; rest.length > 0; round++) {
            const sending = t.producer.sendAll(
              pick(true, false) ? rest : delayEach(t, rest, pick(0, 7)),
            )
              .then(() => undefined, (error: SendAllError) => error);
            await t.sleep(pick(1, 5, 20));
            const end = round >= 4 ? undefined : pick(
              () => t.fail("Produce", "TOPIC_AUTHORIZATION_FAILED"),
              () => t.fail("Produce", "REQUEST_TIMED_OUT", { times: Infinity, applied: true }),
              () => t.fail("Produce", "NOT_ENOUGH_REPLICAS", { times: Infinity }),
            )();
            const error = await sending;
            end?.();
            if (!error) break;
            const list = (sent: string) =>
              error.failures.filter((it) => it.error.sent === sent).map(({ record }) => record);
            unknown.push(...list("maybe").map(({ key }) => Number(key)));
            rest = [...list("no"), ...rest.slice(error.takenCount)];
          }
          const isKnown = (key: number) => !unknown.includes(key);
          expect((await readKeys(t)).filter(isKnown).sort((a, b) => a - b))
            .toEqual(range(120).filter(isKnown));
          expect(t.producer.metrics().bufferedBytes).toBe(0);
        },
      );
    });
  }
});

describe("closing a producer during sendAll", () => {
  it("writes the buffered records, and reports the rest", () =>
    withProducer(SMALL, async (t) => {
      const source = new Source();
      const sending = catchSendAllError(t.producer.sendAll(source.generate(99)));
      await t.producer.close();
      const error = await sending;
      const count = error.takenCount - 1;
      expect([error.reason, ...listFailures(error)]).toEqual(["CLOSED", `${count} CLOSED no`]);
      expect([source.isClosed, await readKeys(t)]).toEqual([true, range(count)]);
      expect((await catchSendAllError(t.producer.sendAll([ORDER]))).takenCount).toBe(0);
    }));

  it("lets a call succeed whose source has ended", () =>
    withProducer({}, async (t) => {
      const [{ count }] = await Promise.all([t.producer.sendAll([ORDER]), t.producer.close()]);
      expect(count).toBe(1);
    }));

  it("ends a call that waits for its source", () =>
    withProducer({}, async (t) => {
      const sending = catchSendAllError(t.producer.sendAll(yieldAndHang(ORDER)));
      await t.sleep(100);
      await t.producer.close();
      expect(await sending).toMatchObject({ reason: "CLOSED", takenCount: 1, failures: [] });
    }));
});

describe("sendAll in a transaction", () => {
  const options = { ...SMALL, transactionalId: "t" };

  for (const isAwaited of [true, false]) {
    it(`commits every record if the callback ${isAwaited ? "awaits" : "ignores"} it`, () =>
      withProducer({ ...options, lingerMs: isAwaited ? 5 : 100_000 }, async (t) => {
        await t.producer.transaction(async ({ sendAll }) => {
          const sending = sendAll(delayEach(t, new Source().generate(33), 10));
          if (isAwaited) expect((await sending).count).toBe(33);
        });
        expect(await readKeys(t)).toEqual(range(33));
      }));
  }

  it("aborts if the source throws, even if the callback catches that", () =>
    withProducer(options, async (t) => {
      const records = new Source().generate(99, (index) => {
        if (index === 20) throw MISTAKE;
        return createRecord(index);
      });
      let inner: unknown;
      const outer = await catchClientError(
        t.producer.transaction(async (it) => inner = await catchClientError(it.sendAll(records))),
      );
      for (const error of [inner, outer]) {
        expect(error).toMatchObject({ name: "ClientError", cause: MISTAKE });
        expect(summarize(error)).toBe("SOURCE_FAILED no");
      }
      await t.producer.transaction((it) => it.sendAll([createRecord(7)]));
      expect(await readKeys(t)).toEqual([7]);
    }));

  for (
    const [cause, abort] of [
      ["the callback throws", () => Promise.reject(MISTAKE)],
      ["another send fails", (it) => it.send(TOO_LARGE)],
    ] as [string, (transaction: Transaction) => Promise<unknown>][]
  ) {
    it(`stops, whatever it waits for, when ${cause}`, () =>
      withProducer(options, async (t) => {
        const source = new Source();
        let calls: Promise<unknown>[] = [];
        await catchRejection(t.producer.transaction(async (it) => {
          calls = [it.sendAll(yieldAndHang(ORDER)), it.sendAll(source.generate(Infinity))];
          await t.sleep(20);
          await abort(it);
        }));
        await t.producer.transaction((it) => it.sendAll([createRecord(7)]));
        for (const call of calls) expect((await catchClientError(call)).sent).toBe("no");
        expect([source.isClosed, await readKeys(t)]).toEqual([true, [7]]);
      }));
  }

  it("is named when its source outlasts the transaction", () =>
    withProducer({ ...options, transactionTimeoutMs: 2_000 }, async (t) => {
      const running = t.producer.transaction((it) => void it.sendAll(yieldAndHang(ORDER)));
      expect((await catchClientError(running)).message).toContain(
        "source of a sendAll has not ended",
      );
    }));

  it("goes on while the producer closes", () =>
    withProducer(options, async (t) => {
      const running = t.producer.transaction((it) => it.sendAll(new Source().generate(40)));
      await Promise.all([running, t.producer.close()]);
      expect(await readKeys(t)).toEqual(range(40));
    }));

  it("is rejected outside the callback", () =>
    withProducer(options, async (t) => {
      const { sendAll } = await t.producer.transaction((it) => it);
      expect(summarize(await catchClientError(sendAll([ORDER])))).toBe("TRANSACTION_REQUIRED no");
      expect((await catchClientError(t.producer.sendAll([ORDER]))).advice).toContain(
        "transaction(",
      );
    }));
});
