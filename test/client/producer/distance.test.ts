import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { ProduceServer } from "kafka-wire/messages/produce";
import { range } from "../../support/lists.ts";
import { slowUnless } from "../../support/slow.ts";
import {
  NO_CREATION,
  type Options,
  placeOn,
  type ProducerDeployment,
  toOutcome,
  withProducer,
} from "./fixtures.ts";

const FAR = { latencyMs: 400, kbps: 50_000 };
const NARROW = { latencyMs: 80, kbps: 256 };
const VALUE = "x".repeat(10_000);

/** Returns values of 10 kB that take this many megabytes. */
function createValues(megabytes: number): string[] {
  return range(megabytes * 100).map(() => VALUE);
}

function listSizesInKb(t: ProducerDeployment, partition = 0): number[] {
  return t.listBatches(partition).map(({ bytes }) => Math.round(bytes.length / 1_000));
}

/** Sends each value after `ready`, and returns the failures. */
async function sendWhenReady(
  t: ProducerDeployment,
  values: string[],
  getPartition = (_: number) => 0,
) {
  const sends = [];
  for (const [i, value] of values.entries()) {
    await t.producer.ready();
    sends.push(toOutcome(t.producer.send({ topic: "orders", partition: getPartition(i), value })));
  }
  return (await Promise.all(sends)).filter((outcome) => typeof outcome === "string");
}

/** Like `sendWhenReady`, but returns how long the slowest record has taken after `ready`. */
async function measureSlowest(
  t: ProducerDeployment,
  values: string[],
  getPartition = (_: number) => 0,
): Promise<number> {
  const latencies = [];
  for (const [i, value] of values.entries()) {
    await t.producer.ready();
    latencies.push(t.measure(t.send([value], { partition: getPartition(i) })));
  }
  return Math.max(...await Promise.all(latencies));
}

/** Gives the leader of `orders-0` a quota. As in Kafka, ten seconds' worth passes unthrottled. */
function setQuota(t: ProducerDeployment, bytesPerMs: number): void {
  let paidUntilMs = 0;
  t.leader.on(ProduceServer, (request, context) => {
    const { records } = request.topicData[0]!.partitionData[0]!;
    const nowMs = t.clock.nowMs();
    paidUntilMs = Math.max(paidUntilMs, nowMs) + records!.length / bytesPerMs;
    const throttleTimeMs = Math.max(Math.ceil(paidUntilMs - nowMs - 10_000), 0);
    return { ...context.next(request)!, throttleTimeMs };
  });
}

function listWarnings(t: ProducerDeployment): string[] {
  return t.producerEvents.filter(({ level }) => level === "warn").map(({ message }) => message);
}

describe("a producer's burst", () => {
  const BURST = range(500).map(() => "x".repeat(1_000));

  /** Sends the burst, and returns the size of its largest batch. */
  async function measureLargestKb(t: ProducerDeployment): Promise<number> {
    const count = t.listBatches().length;
    await t.send(BURST);
    return Math.max(...listSizesInKb(t).slice(count));
  }

  it("is written in batches of 16 KiB on a local network", () =>
    withProducer({}, async (t) => {
      await t.send(createValues(1));
      expect(await measureLargestKb(t)).toBe(16);
    }));

  it("stays in small batches after one slow response", () =>
    withProducer({}, async (t) => {
      await t.send(createValues(1));
      t.cluster.injectFault({ kind: "slow", api: "Produce", delayMs: 200 });
      await t.send("a");
      expect(await measureLargestKb(t)).toBe(16);
    }));

  it("stays in small batches if only a quota delays the responses", () =>
    withProducer({}, async (t) => {
      await t.send(createValues(1));
      t.cluster.injectFault({ kind: "slow", api: "Produce", delayMs: 200, times: Infinity });
      t.leader.on(ProduceServer, (request, context) => ({
        ...context.next(request)!,
        throttleTimeMs: 1_000,
      }));
      expect(await measureLargestKb(t)).toBe(16);
    }));

  it("stays in small batches for ten seconds after a throttle", () =>
    withProducer({}, async (t) => {
      t.network.setLink({ latencyMs: 22 });
      t.cluster.injectFault({ kind: "throttle", api: "Produce", throttleTimeMs: 100 });
      await t.send("a");
      expect(await measureLargestKb(t)).toBe(16);
      await t.sleep(10_000);
      expect(await measureLargestKb(t)).toBeGreaterThan(50);
    }));

  it("stays in small batches after a throttle, although many partitions share each request", () =>
    withProducer({ cluster: placeOn(...range(16).map(() => 1)) }, async (t) => {
      t.network.setLink({ latencyMs: 400 });
      t.cluster.injectFault({ kind: "throttle", api: "Produce", throttleTimeMs: 100 });
      await t.send("a");
      // The rate of all partitions together would justify larger batches, but not that of one.
      const values = range(80).map(() => "x".repeat(4_000));
      await Promise.all(range(16).map((partition) => t.send(values, { partition })));
      expect(Math.max(...range(16).flatMap((it) => listSizesInKb(t, it)))).toBe(16);
    }));

  it("grows despite throttles that limit the requests and not their bytes [slow]", () =>
    withProducer({}, async (t) => {
      t.network.setLink({ latencyMs: 2 });
      t.cluster.injectFault({
        kind: "throttle",
        api: "Produce",
        throttleTimeMs: 1,
        times: Infinity,
      });
      await t.send(createValues(25));
      expect(Math.max(...listSizesInKb(t).slice(100))).toBeGreaterThan(25);
    }));

  it("is written in small batches after a long backlog has needed large ones", () =>
    withProducer({ acks: 1 }, async (t) => {
      await t.send("a");
      t.network.setLink({ latencyMs: 40 });
      await t.send(createValues(3));
      expect(Math.max(...listSizesInKb(t))).toBeGreaterThan(500);
      t.network.setLink({ latencyMs: 0 });
      await t.send("b"); // Its response shows that the round trip has changed.
      expect(await measureLargestKb(t)).toBe(16);
    }));

  const limits: [Options, number][] = [
    [{}, 64],
    [{ maxInFlightRequestsPerConnection: 2 }, 256],
    [{ acks: 1 }, 500],
  ];
  for (const [options, expectedKb] of limits) {
    it(`gets batches of about ${expectedKb} kB at a round trip of 22 ms, with ${JSON.stringify(options)}`, () =>
      withProducer(options, async (t) => {
        t.network.setLink({ latencyMs: 22 });
        await t.send(createValues(1));
        const largestKb = await measureLargestKb(t);
        expect(largestKb).toBeGreaterThan(0.8 * expectedKb);
        expect(largestKb).toBeLessThan(1.2 * expectedKb);
      }));
  }
});

describe("a producer's backlog", () => {
  const modes: Options[] = [{}, { acks: 1 }, { enableIdempotence: false }];
  for (const options of modes) {
    it(`leaves in large batches and in order, with ${JSON.stringify(options)}`, () =>
      withProducer(options, async (t) => {
        t.network.setLink(FAR);
        expect(await t.send(createValues(4))).toEqual(range(400));
        const sizes = listSizesInKb(t);
        expect(sizes.length).toBeLessThan(10);
        expect(Math.max(...sizes)).toBeGreaterThan(980);
        expect(Math.max(...sizes)).toBeLessThanOrEqual(1_000);
        expect(t.producer.metrics().bufferedBytes).toBe(0);
      }));
  }

  for (const [options, maxKb] of [[{ acks: 0 }, 16], [{ batchSize: 50_000 }, 50]] as const) {
    it(`stays in batches of ${maxKb} kB with ${JSON.stringify(options)}`, () =>
      withProducer(options, async (t) => {
        await t.send(createValues(1));
        await t.sleep(100);
        expect(await t.readLog()).toHaveLength(1_000_000);
        expect(Math.max(...listSizesInKb(t))).toBeLessThanOrEqual(maxKb);
      }));
  }

  it("stays in batches that fit into maxRequestSize", () =>
    withProducer({ maxRequestSize: 100_000 }, async (t) => {
      t.network.setLink(FAR);
      await t.send(createValues(2));
      expect(Math.max(...listSizesInKb(t))).toBeGreaterThan(50);
      expect(Math.max(...listSizesInKb(t))).toBeLessThanOrEqual(100);
    }));

  it("stays pipelined while its batches become slightly larger", () =>
    withProducer({ batchSize: 30_000 }, async (t) => {
      t.network.setLink({ latencyMs: 100 });
      await t.send("a");
      const values = range(20).flatMap((i) => range(2).map(() => "x".repeat(11_000 + 100 * i)));
      expect(await t.measure(t.send(values))).toBeLessThan(6 * 100);
    }));

  it("is not appended to batches that a narrow link only just carries", () =>
    withProducer({}, async (t) => {
      t.network.setLink({ latencyMs: 80, kbps: 1_000 });
      const first = t.send(createValues(1));
      await t.sleep(3_000);
      const second = t.send(createValues(1));
      t.network.setLink(NARROW);
      await Promise.all([first, second]);
      expect(t.log().endOffset).toBe(200n);
      expect(Math.max(...listSizesInKb(t).slice(-4))).toBeLessThan(200);
    }));

  it("keeps the timestamps, keys and headers of its records when batches are merged", () =>
    withProducer({}, async (t) => {
      const records = range(60).map((i) => ({
        key: `${i}`,
        value: "x".repeat(1_000),
        timestamp: i % 2 === 0 ? i : 1_000 - i,
        headers: { index: `${i}` },
      }));
      await Promise.all(records.map((it) => t.producer.send({ topic: "orders", ...it })));
      expect(t.listBatches()).toHaveLength(1);
      const consumer = await t.connectConsumer({ until: "end" });
      const found = [];
      for await (const { key, value, timestamp, headers } of consumer) {
        const index = `${headers[0]!.value}`;
        found.push({ key: `${key}`, value: `${value}`, timestamp, headers: { index } });
      }
      expect(found).toEqual(records);
    }));

  it("does not add records to a batch that may have been written", () =>
    withProducer({}, async (t) => {
      t.network.setLink(FAR);
      await t.send(["x".repeat(16_000)]);
      t.fail("Produce", "REQUEST_TIMED_OUT", { applied: true });
      const first = t.send("b");
      await t.sleep(FAR.latencyMs + 5);
      expect((await Promise.all([first, t.send(createValues(0.1))])).flat()).toEqual(range(1, 12));
      expect(t.listBatches().map(({ count }) => count)).toEqual([1, 1, 1, 10]);
    }));

  it("is not merged beyond the limit of its topic once that is known", () => {
    const topics = [{ name: "orders", configs: { "max.message.bytes": "100000" } }];
    return withProducer({ acks: 1, cluster: { topics } }, async (t) => {
      expect(await t.send(createValues(3))).toEqual(range(300));
      const count = t.listBatches().length;
      await t.send(createValues(1));
      expect(Math.max(...listSizesInKb(t).slice(count))).toBeLessThanOrEqual(100);
      expect(Math.max(...listSizesInKb(t).slice(count))).toBeGreaterThan(40);
    });
  });

  it("is still pipelined after it was split for the limit of its topic", () => {
    const topics = [{ name: "orders", configs: { "max.message.bytes": "100000" } }];
    return withProducer({ cluster: { topics } }, async (t) => {
      t.network.setLink({ latencyMs: 50 });
      await t.send(createValues(0.07));
      await t.send(createValues(0.09));
      expect(await t.measure(t.send(createValues(6)))).toBeLessThan(60 * 50);
    });
  });

  it("is sent less than three times if a few of its records are invalid", () => {
    const topics = [{ name: "orders", configs: { "cleanup.policy": "compact" } }];
    return withProducer({ cluster: { topics } }, async (t) => {
      t.network.setLink({ latencyMs: 40, kbps: 5_000 });
      const keys = range(600).map((i) => i % 50 === 25 ? null : "k");
      const outcomes = (await Promise.all(keys.map((key) => t.send([VALUE], { key })))).flat();
      expect(outcomes.map((it) => typeof it === "number")).toEqual(keys.map(Boolean));
      expect(t.producer.metrics().bytesSent).toBeLessThan(3 * 600 * VALUE.length);
    });
  });

  it("does not expire behind many invalid records", () => {
    const topics = [{ name: "orders", configs: { "cleanup.policy": "compact" } }];
    return withProducer({ cluster: { topics } }, async (t) => {
      t.network.setLink(FAR);
      const keys = range(2_000).map((i) => i % 4 === 1 ? null : "k");
      const outcomes = (await Promise.all(keys.map((key) => t.send("a", { key })))).flat();
      expect(outcomes.map((it) => typeof it === "number")).toEqual(keys.map(Boolean));
    });
  });

  it("does not take over a batch that has been sent, when the one before it is resent", () =>
    withProducer({}, async (t) => {
      await t.send("a");
      t.network.held.add("Produce");
      t.fail("Produce", "REQUEST_TIMED_OUT", { applied: true });
      const sends = [];
      for (const value of "bcd") {
        sends.push(t.send(value));
        await t.sleep(10);
      }
      t.network.release();
      expect((await Promise.all(sends)).flat()).toEqual([1, 2, 3]);
      expect(t.listBatches().filter(({ count }) => count !== 1)).toEqual([]);
    }));

  it("keeps up with a broker that has become slow for requests of any size", () =>
    withProducer({ cluster: placeOn(1, 1, 1) }, async (t) => {
      await t.send("a");
      t.network.setLink({ latencyMs: 6_000 });
      const latencies = [];
      for (const i of range(150)) {
        latencies.push(t.measure(t.send([VALUE.repeat(2)], { partition: i % 3 })));
        await t.sleep(400);
      }
      expect(Math.max(...await Promise.all(latencies))).toBeLessThan(30_000);
    }));

  it("leaves in a large batch for each partition, not in the rest of another's request", () =>
    withProducer({ acks: 1, cluster: placeOn(1, 1, 1) }, async (t) => {
      t.network.setLink(FAR);
      await t.send(createValues(2), { partition: 0 });
      const sending = range(3).map((partition) => t.send(createValues(0.7), { partition }));
      expect(await t.measure(Promise.all(sending))).toBeLessThan(2 * FAR.latencyMs);
    }));

  it("causes no stall on a narrow link after a broker that was slow has recovered", () =>
    withProducer({}, async (t) => {
      t.network.setLink(NARROW);
      t.cluster.injectFault({ kind: "slow", api: "Produce", delayMs: 9_000 });
      await t.send("a");
      await t.send(createValues(0.05));
      await t.send(createValues(1.5));
      expect(listWarnings(t)).toEqual([]);
    }));

  it("does not hold up a record for another partition", () =>
    withProducer({ cluster: placeOn(1, 1) }, async (t) => {
      t.network.setLink(NARROW);
      const backlog = t.send(createValues(2), { partition: 0 });
      await t.sleep(10_000);
      expect(await t.measure(t.send("a", { partition: 1 }))).toBeLessThan(12_000);
      await backlog;
    }));

  it("crosses a narrow link without a timeout or a stall, also to many partitions", () =>
    withProducer({ cluster: placeOn(...range(30).map((i) => i % 3 + 1)) }, async (t) => {
      t.network.setLink(NARROW);
      await Promise.all(range(30).map((partition) => t.send(createValues(0.1), { partition })));
      expect(t.producer.metrics()).toMatchObject({ recordsSent: 300, recordRetries: 0 });
      expect(listWarnings(t)).toEqual([]);
    }));

  it("crosses a narrow link within a short requestTimeoutMs", () =>
    withProducer({ requestTimeoutMs: 4_000 }, async (t) => {
      t.network.setLink(NARROW);
      await t.send(createValues(1));
      expect(t.producer.metrics()).toMatchObject({ recordsSent: 100, recordRetries: 0 });
    }));

  it("gets a large batch through after the link has become narrow", () =>
    withProducer({}, async (t) => {
      await t.send(createValues(1));
      t.network.setLink(NARROW);
      expect(await t.send(createValues(1.3))).toEqual(range(100, 230));
      expect(t.producer.metrics().recordRetries).toBeGreaterThan(0);
      const count = t.listBatches().length;
      await t.send(createValues(1));
      expect(Math.max(...listSizesInKb(t).slice(count))).toBeLessThan(200);
    }));

  it("has only one batch of the former size if the link has narrowed during a pause", () =>
    withProducer({}, async (t) => {
      t.network.setLink({ latencyMs: 40 });
      await t.send(createValues(6));
      t.network.setLink({ latencyMs: 1 });
      await t.send("a");
      await t.sleep(60_000);
      t.network.setLink({ kbps: 1_000 });
      const count = t.listBatches().length;
      await t.send(createValues(6));
      expect(listSizesInKb(t).slice(count).filter((size) => size > 900)).toHaveLength(1);
    }));

  it("keeps the usual timeout for small batches after a broker has not responded", () =>
    withProducer({ requestTimeoutMs: 3_000 }, async (t) => {
      await t.send("a");
      t.cluster.injectFault({ kind: "silence", api: "Produce", times: 3 });
      expect(await t.measure(t.send("b"))).toBeLessThan(4 * 3_000);
    }));
});

describe("a caller that awaits ready", () => {
  it("leaves its records time for a retry on a narrow link, if one partition has many of them [slow]", () =>
    withProducer({ cluster: placeOn(...range(60).map((i) => i % 3 + 1)) }, async (t) => {
      t.network.setLink(NARROW);
      const getPartition = (i: number) => i % 4 === 0 ? 0 : i % 59;
      expect(await measureSlowest(t, createValues(10), getPartition)).toBeLessThan(80_000);
    }));

  it("sees no record expire if a small batchSize limits the throughput", () =>
    withProducer({ acks: 1, batchSize: 16_384 }, async (t) => {
      t.network.setLink(FAR);
      expect(await sendWhenReady(t, createValues(5))).toEqual([]);
    }));

  it("sees no record expire under a quota, which lets the first requests through", () =>
    withProducer({}, async (t) => {
      setQuota(t, 15);
      const sending = sendWhenReady(t, createValues(4));
      expect(await t.measure(sending)).toBeGreaterThan(120_000);
      expect(await sending).toEqual([]);
    }));

  it("does not take a round trip for each of many records that keep growing", () =>
    withProducer({}, async (t) => {
      t.network.setLink({ latencyMs: 150 });
      const values = range(100).map((i) => "x".repeat(20_000 + 10 * i));
      expect(await t.measure(sendWhenReady(t, values))).toBeLessThan(20 * 150);
    }));

  it("sees no large record expire under a quota", () =>
    withProducer({}, async (t) => {
      t.limitMs = 600_000;
      setQuota(t, 30);
      expect(await sendWhenReady(t, Array(35).fill("x".repeat(300_000)))).toEqual([]);
    }));

  for (const bytesPerMs of [50, 80]) {
    it(`leaves its records time for a retry under a quota of ${bytesPerMs} kB/s${slowUnless(bytesPerMs === 50)}`, () =>
      withProducer({}, async (t) => {
        t.network.setLink({ latencyMs: 200 });
        setQuota(t, bytesPerMs);
        expect(await measureSlowest(t, createValues(12))).toBeLessThan(100_000);
      }));
  }

  it("sees no large record expire on a narrow link", () =>
    withProducer({}, async (t) => {
      t.network.setLink(NARROW);
      expect(await sendWhenReady(t, Array(40).fill(VALUE.repeat(20)))).toEqual([]);
    }));

  it("sees no record expire if a narrow link loses half of its speed", () =>
    withProducer({}, async (t) => {
      t.network.setLink(NARROW);
      const sending = sendWhenReady(t, createValues(5));
      await t.sleep(60_000);
      t.network.setLink({ kbps: NARROW.kbps / 2 });
      expect(await sending).toEqual([]);
    }));

  it("sees no record expire if the link narrows after the producer has kept up", () =>
    withProducer({ maxInFlightRequestsPerConnection: 1, cluster: placeOn(1, 1) }, async (t) => {
      await t.send("a", { partition: 0 });
      t.network.setLink(NARROW);
      const sending = t.send(createValues(0.4), { partition: 0 });
      expect(await sendWhenReady(t, createValues(4.5), () => 1)).toEqual([]);
      await sending;
    }));

  it("sees no record expire at a slow broker while a fast one has records too", () =>
    withProducer({ acks: 1, batchSize: 16_384, cluster: placeOn(1, 2) }, async (t) => {
      t.network.listener("broker-2:9092").latencyMs = 1_200;
      await t.send(createValues(1), { partition: 0 });
      expect(await sendWhenReady(t, createValues(3), (i) => i % 2)).toEqual([]);
    }));

  it("sees no record expire if the link is fast to one broker and slow to another [slow]", () =>
    withProducer({ acks: 1, batchSize: 16_384, cluster: placeOn(1, 2) }, async (t) => {
      t.network.listener("broker-2:9092").latencyMs = 400;
      await t.send(createValues(6), { partition: 0 });
      expect(await sendWhenReady(t, createValues(5), () => 1)).toEqual([]);
    }));

  it("has enough in the buffer to fill a distant link after a few round trips", () =>
    withProducer({}, async (t) => {
      t.network.setLink(FAR);
      await sendWhenReady(t, createValues(1.5));
      const transferMs = 10_000_000 * 8 / FAR.kbps;
      expect(await t.measure(sendWhenReady(t, createValues(10))))
        .toBeLessThan(transferMs + 2 * FAR.latencyMs);
    }));

  it("sends its first 10 MB to a distant broker in five round trips", () =>
    withProducer({}, async (t) => {
      t.network.setLink({ latencyMs: FAR.latencyMs });
      await t.send("a");
      expect(await t.measure(sendWhenReady(t, createValues(10)))).toBeLessThan(5.5 * FAR.latencyMs);
    }));

  const outages: Record<string, (t: ProducerDeployment) => unknown> = {
    "has no leader": (t) => t.cluster.stop(2),
    "has an unreachable leader": (t) => t.network.listener("broker-2:9092").isPartitioned = true,
    "has too few replicas": (t) => {
      const errorCode = ErrorCode.NOT_ENOUGH_REPLICAS;
      const fault = { api: "Produce", topic: "orders", partition: 1, errorCode, times: Infinity };
      t.cluster.injectFault({ kind: "error", ...fault });
    },
  };
  for (const [name, start] of Object.entries(outages)) {
    it(`keeps sending to the other partitions while one ${name}${slowUnless(name === "has no leader")}`, () =>
      withProducer({ cluster: placeOn(1, 2) }, async (t) => {
        let waitedMs = 0;
        for (const i of range(500)) {
          if (i === 200) start(t);
          waitedMs += await t.measure(t.producer.ready());
          for (const partition of [0, 1]) void t.send([VALUE], { partition });
          await t.sleep(300);
        }
        // Until a request has timed out, an unreachable leader may only be slow.
        expect(waitedMs).toBeLessThan(name.includes("unreachable") ? 10_000 : 1);
      }));
  }

  for (
    const [topic, name] of [["orders", "partition without a leader"], ["typo", "missing topic"]]
  ) {
    it(`waits only briefly behind a large record for a ${name}`, () =>
      withProducer({ cluster: { ...placeOn(1, 2), ...NO_CREATION } }, async (t) => {
        await t.send("a", { partition: 0 });
        t.cluster.stop(2);
        void t.send([VALUE.repeat(70)], { topic: topic!, partition: 1 });
        expect(await t.measure(t.producer.ready())).toBeLessThan(5_000);
      }));
  }

  it("continues after a slowdown, while another partition has no leader", () =>
    withProducer({ cluster: placeOn(1, 2) }, async (t) => {
      await t.send("a", { partition: 0 });
      t.cluster.stop(2);
      void t.send(createValues(1), { partition: 1 });
      await t.sleep(5_000);
      t.cluster.injectFault({ kind: "slow", api: "Produce", delayMs: 4_000 });
      await t.send("b", { partition: 0 });
      expect(await t.measure(sendWhenReady(t, createValues(1)))).toBeLessThan(5_000);
    }));

  it("is not held up by a partition without a leader if its batches linger", () =>
    withProducer({ lingerMs: 4_000, cluster: placeOn(1, 2) }, async (t) => {
      await t.send("a", { partition: 0 });
      t.cluster.stop(2);
      void t.send(createValues(1), { partition: 1 });
      await t.sleep(8_000);
      for (const _ of range(3)) {
        expect(await t.measure(t.producer.ready())).toBe(0);
        void t.send(createValues(0.15), { partition: 0 });
      }
    }));

  it("is not held up by the partitions of a leader that keeps timing out", () =>
    withProducer({ requestTimeoutMs: 10_000, cluster: placeOn(1, 2, 2) }, async (t) => {
      await t.send("a", { partition: 0 });
      t.cluster.broker(2).injectFault({ kind: "silence", api: "Produce", times: Infinity });
      void t.send(createValues(0.2), { partition: 1 });
      await t.sleep(12_000);
      void t.send(createValues(1), { partition: 2 });
      expect(await t.measure(t.producer.ready())).toBeLessThan(5_000);
    }));

  it("is not held up by a partition that fails beside a busy one on its broker", () =>
    withProducer({ cluster: placeOn(1, 1) }, async (t) => {
      await t.send("a", { partition: 0 });
      t.network.setLink({ latencyMs: 100 });
      outages["has too few replicas"]!(t);
      void t.send(createValues(0.6), { partition: 1 });
      await t.sleep(5_000);
      void t.send("b", { partition: 0 });
      await t.sleep(10);
      expect(await t.measure(t.producer.ready())).toBe(0);
    }));

  const bottlenecks = {
    "the link is narrow": [NARROW, {}],
    "a small batchSize limits the throughput": [FAR, { acks: 1, batchSize: 16_384 }],
  } as const;
  for (const [name, [link, options]] of Object.entries(bottlenecks)) {
    it(`does not fill the buffer during a fault if ${name}`, () =>
      withProducer({ ...options, cluster: placeOn(1) }, async (t) => {
        t.network.setLink(link);
        const sending = sendWhenReady(t, createValues(6));
        await t.sleep(20_000);
        t.cluster.stop(1);
        await t.sleep(20_000);
        t.cluster.start(1);
        expect(await sending).toEqual([]);
      }));
  }

  it("is not needed with sendAll, which waits in the same way [slow]", () =>
    withProducer({}, async (t) => {
      t.network.setLink(NARROW);
      const records = createValues(6).map((value) => ({ topic: "orders", value }));
      expect(await t.producer.sendAll(records)).toMatchObject({ count: 600 });
    }));

  it("does not wait during a short outage of the whole cluster", () =>
    withProducer({}, async (t) => {
      let waitedMs = 0;
      for (const i of range(500)) {
        if (i === 350) t.network.held.add("Produce");
        waitedMs += await t.measure(t.producer.ready());
        void t.send([VALUE]);
        await t.sleep(150);
      }
      expect(waitedMs).toBe(0);
    }));
});

describe("a producer's bulk load under a quota", () => {
  const KEPT = { "retention.bytes": "1000000" };
  const cluster = { brokers: 1, topics: [{ name: "orders", configs: KEPT }, { name: "quiet" }] };

  /** Returns the load's rate, and another topic's median latency in the second half of the run. */
  async function measureLoad(t: ProducerDeployment, durationMs: number, valueSize = 8_000) {
    const endMs = t.clock.nowMs() + durationMs;
    const value = new Uint8Array(valueSize);
    const loading = t.producer.sendAll(function* () {
      while (t.clock.nowMs() < endMs) yield { topic: "orders", value };
    }());
    await t.sleep(durationMs / 2);
    const latencies = [];
    while (t.clock.nowMs() < endMs) {
      latencies.push(t.measure(t.send("a", { topic: "quiet" })));
      await t.sleep(500);
    }
    const bytesPerMs = t.producer.metrics().bytesSent / durationMs;
    await loading;
    const sorted = (await Promise.all(latencies)).sort((a, b) => a - b);
    return { bytesPerMs, latencyMs: sorted[sorted.length >> 1]! };
  }

  // Small batches could use less than half of this quota.
  const cases: [name: string, latencyMs: number, delayMs: number, Options][] = [
    ["distant", 400, 0, {}],
    ["distant, with one batch in flight", 150, 0, { acks: 1 }],
    ["slow to replicate", 2, 100, {}],
  ];
  for (const [name, latencyMs, delayMs, options] of cases) {
    it(`uses it without holding up other topics if the broker is ${name} [slow]`, () =>
      withProducer({ cluster, clientId: "shop", ...options }, async (t) => {
        t.network.setLink({ latencyMs });
        t.cluster.injectFault({ kind: "slow", api: "Produce", delayMs, times: Infinity });
        t.cluster.setQuota("shop", { producerByteRate: 500_000 });
        const result = await measureLoad(t, 44_000);
        expect(result.bytesPerMs).toBeGreaterThan(475);
        expect(result.latencyMs).toBeLessThan(1_500);
      }));
  }

  it("returns to batches of 16 KiB if the broker is nearby [slow]", () =>
    withProducer({ cluster, clientId: "shop" }, async (t) => {
      t.network.setLink({ latencyMs: 10 });
      t.cluster.setQuota("shop", { producerByteRate: 500_000 });
      await measureLoad(t, 30_000);
      expect(Math.max(...listSizesInKb(t).slice(-200))).toBe(16);
    }));

  it("keeps batches of 16 KiB if many partitions share the quota's rate [slow]", () =>
    withProducer({
      cluster: {
        brokers: 1,
        topics: [{ name: "orders", partitions: 12, configs: KEPT }, { name: "quiet" }],
      },
      clientId: "shop",
    }, async (t) => {
      t.network.setLink({ latencyMs: 10 });
      t.cluster.setQuota("shop", { producerByteRate: 2_000_000 });
      await measureLoad(t, 30_000);
      expect(Math.max(...listSizesInKb(t).slice(-100))).toBe(16);
    }));

  // A record of more than 8 KiB has a small batch to itself, and leaves much of it empty.
  for (const valueSize of [1_000, 8_192, 9_000, 20_000, 50_000]) {
    it(`speeds up with records of ${valueSize} bytes while brief throttles recur [slow]`, () =>
      withProducer({ cluster }, async (t) => {
        t.network.setLink({ latencyMs: 400 });
        t.cluster.injectFault({
          kind: "throttle",
          api: "Produce",
          throttleTimeMs: 1,
          times: Infinity,
        });
        await t.send("a");
        await measureLoad(t, 40_000, valueSize);
        expect(Math.max(...listSizesInKb(t))).toBeGreaterThan(100);
      }));
  }

  it("gets large batches again after the quota has been removed [slow]", () =>
    withProducer({ cluster, clientId: "shop" }, async (t) => {
      t.network.setLink({ latencyMs: 400 });
      t.cluster.setQuota("shop", { producerByteRate: 50_000 });
      await measureLoad(t, 20_000);
      t.cluster.setQuota("shop", {});
      const count = t.listBatches().length;
      await t.send(createValues(10));
      expect(Math.max(...listSizesInKb(t).slice(count))).toBeGreaterThan(900);
    }));
});
