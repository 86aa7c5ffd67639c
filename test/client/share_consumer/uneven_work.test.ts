import { describe, expect } from "vitest";
import type { ConsumerRecord } from "kafka-wire";
import { ErrorCode, ShareFetchServer } from "kafka-wire/messages";
import { type Deployment, ONE_PARTITION, scenario } from "../../support/kit.ts";
import { range } from "../../support/lists.ts";
import { catchClientError, hang } from "../../support/promises.ts";
import { slowUnless } from "../../support/slow.ts";
import { appendBatch, configure, connect, countUnseen, readRest, redeliver } from "./fixtures.ts";

const THREE_LEADERS = { topics: [{ name: "orders", assignments: [[1], [2], [3]] }] };
const ONE_LEADER = { topics: [{ name: "orders", assignments: [[1], [1], [1]] }] };
const LAYOUTS = Object.entries({ brokers: THREE_LEADERS, partitions: ONE_LEADER });
const EXPLICIT = { acknowledgementMode: "explicit" } as const;
const FAILURE = new Error("failed");

/**
 * After 20 quick records, the next response has the offsets 20 to 25 of partition 0, of which 23 and
 * 24 are third deliveries. It also has one second delivery of each other partition.
 */
async function connectToBacklog(site: Deployment, options = {}, limits = {}, bytes = 1) {
  await configure(site);
  site.append(20);
  redeliver(site, [23, 23, 24, 24]);
  const others = site.cluster.topic("orders")!.partitions.slice(1).map(({ index }) => index);
  for (const partition of others) redeliver(site, [0], partition);
  const worker = await connect(site, options, limits);
  /** Returns whether a record is of that response. It has to be called for each record. */
  const isOfBacklog = ({ partition, offset }: ConsumerRecord) => {
    if (offset !== 19n) return partition > 0 || offset > 19n;
    site.append(6);
    for (const partition of others) site.append(1, partition, { bytes });
    return false;
  };
  const later = () => worker.deliveries().slice(20);
  return { ...worker, isOfBacklog, later };
}

describe("a share consumer starts a redelivery that came alone", () => {
  scenario("first, and then the records with the fewest deliveries left", async (site) => {
    const { read, isOfBacklog, later } = await connectToBacklog(site);
    read(isOfBacklog);
    await site.sleep(5_000);
    expect(later()).toEqual(["0#2", "0#2", "23#3", "24#3", "20#1", "21#1", "22#1", "25#1"]);
  }, ONE_LEADER);

  scenario("after the decoded records that have filled its memory", async (site) => {
    await configure(site);
    site.append(50);
    redeliver(site, [0], 1);
    const producer = await site.connectProducer({ compressionType: "lz4", batchSize: 100_000 });
    const { read, records } = await connect(site, { fetchMaxBytes: 10_000 });
    read(async ({ offset }) => {
      if (offset === 51n) site.append(1, 1);
      if (offset >= 50n) await site.sleep(30);
    });
    await site.untilEqual(() => records.length, 50);
    const value = new Uint8Array(10_000);
    await Promise.all(
      range(0, 6).map(() => producer.send({ topic: "orders", partition: 0, value })),
    );
    await site.untilEqual(() => records.length, 57, 1_000);
    expect(records.at(-1)!.partition).toBe(1);
  }, THREE_LEADERS);

  scenario("and no first delivery while it waits for them after an exception", async (site) => {
    await configure(site);
    site.append(1);
    const { read, deliveries } = await connect(site);
    await read(async () => {
      await site.sleep(200);
      site.clock.schedule(50, () => site.append(1, 1));
      throw FAILURE;
    }, 2).catch(() => {});
    expect(site.cluster.listDeliveries("g", "orders")).toHaveLength(2);
    expect(deliveries()).toEqual(["0#1"]);
  }, THREE_LEADERS);

  scenario("and no others after a handler has thrown", async (site) => {
    const { consumer, read, isOfBacklog, later, requests } = await connectToBacklog(site);
    let fetchCount = 0;
    const reading = read(async (record) => {
      if (!isOfBacklog(record)) return;
      await site.sleep(300);
      fetchCount ||= requests("ShareFetch").length;
      if (later().length === 1) throw FAILURE;
    });
    await expect(reading).rejects.toBe(FAILURE);
    await consumer.close();
    expect([later(), requests("ShareFetch").length]).toEqual([["0#2", "0#2"], fetchCount]);
  }, ONE_LEADER);

  for (const acknowledgementMode of ["implicit", "explicit"] as const) {
    for (const loop of ["forEach", "for await"]) {
      scenario(
        `and no others in close, with ${loop} in ${acknowledgementMode} mode`,
        async (site) => {
          const worker = await connectToBacklog(site, { acknowledgementMode });
          const { consumer, records, isOfBacklog, later, events } = worker;
          const handle = (record: ConsumerRecord) => {
            if (isOfBacklog(record)) consumer.close();
            consumer.acknowledge(record);
          };
          if (loop === "forEach") await worker.read(handle);
          else for await (const record of consumer) handle(records[records.length] = record);
          expect(later()).toEqual(["0#2", "0#2"]);
          expect(consumer.metrics()).toMatchObject({ recordsAccepted: 22, recordsReleased: 6 });
          expect(events("abandoned").map(({ message }) => message)).toEqual([
            expect.stringMatching(/offset 23-24 of orders-0 .* unless .*limit is below 3/),
          ]);
        },
        ONE_LEADER,
      );
    }
  }

  for (const end of ["close", "exception"]) {
    scenario(`that a request in flight returns after the ${end}`, async (site) => {
      await configure(site);
      site.append(1);
      redeliver(site, [1]);
      const { consumer, read, deliveries } = await connect(site);
      await read(async ({ offset }) => {
        if (offset > 0n) return;
        await site.sleep(100);
        site.clock.schedule(100, () => site.append(1));
        if (end === "exception") throw FAILURE;
        consumer.close();
      }, 2).catch(() => {});
      expect(deliveries()).toEqual(["0#1", "1#2"]);
    }, ONE_PARTITION);
  }

  scenario("only until the time for close is up, and then warns", async (site) => {
    const { consumer, read, isOfBacklog, later, events } = await connectToBacklog(site);
    await read((record) => {
      if (!isOfBacklog(record)) return;
      consumer.close({ timeoutMs: 2_000 });
      return site.sleep(1_500);
    });
    expect(later()).toEqual(["0#2"]);
    expect(events("abandoned").at(-1)!.message).toMatch(
      /Kafka drops .* Give close\(\) enough time/,
    );
  }, ONE_LEADER);

  for (const [name, options] of LAYOUTS) {
    for (const limit of [3, 5]) {
      scenario(
        `so failing neighbours in three ${name} drop none of ${limit}${
          slowUnless(limit === 3 && name === "brokers")
        }`,
        async (site) => {
          await configure(site, { "share.delivery.count.limit": `${limit}` });
          for (const partition of [0, 1, 2]) site.append(60, partition);
          const seen: ConsumerRecord[] = [];
          const isDone = () =>
            site.cluster.listDeliveries("g", "orders")
              .filter(({ state }) => state === "accepted" || state === "exhausted").length === 180;
          while (!isDone()) {
            const { consumer, read, records } = await connect(site);
            const cancel = site.clock.schedule(3_000, () => consumer.close());
            await read(async ({ offset }) => {
              await site.sleep(1);
              if (offset > 30n && offset % 5n === 0n) throw FAILURE;
            }).catch(() => {});
            cancel();
            await consumer.close();
            seen.push(...records);
          }
          expect(countUnseen(site, seen)).toBe(0);
        },
        options,
      );
    }
  }
});

describe("a share consumer whose for await loop ends early", () => {
  scenario("releases what it holds, and keeps a possible last delivery", async (site) => {
    const { consumer, isOfBacklog, events } = await connectToBacklog(site);
    for await (const record of consumer) if (isOfBacklog(record)) break;
    await site.sleep(3_000);
    expect(consumer.metrics().recordsReleased).toBe(7);
    await consumer.close();
    expect(consumer.metrics().recordsReleased).toBe(8);
    expect(events("abandoned").map(({ message }) => message)).toEqual([
      expect.stringContaining("offset 23-24 of orders-0"),
      expect.stringMatching(/offset 0 of orders-[12] .* prefer forEach/),
    ]);
  }, ONE_LEADER);

  scenario("keeps its records for a loop that starts soon", async (site) => {
    const { consumer, read, isOfBacklog, deliveries } = await connectToBacklog(site);
    for await (const record of consumer) if (isOfBacklog(record)) break;
    await site.sleep(1_000);
    read();
    await site.sleep(1_000);
    expect(deliveries().slice(0, 5)).toEqual(["24#3", "20#1", "21#1", "22#1", "25#1"]);
  }, ONE_PARTITION);

  for (const closesFirst of [true, false]) {
    const outcome = closesFirst ? "receives it if close comes first" : "warns if it is cancelled";
    scenario(`and has requested a last delivery ${outcome}`, async (site) => {
      await configure(site);
      redeliver(site, [0, 0, 0, 0]);
      const { consumer, events } = await connect(site, EXPLICIT);
      const iterator = consumer[Symbol.asyncIterator]();
      const next = iterator.next().then(({ value }) => {
        if (value) consumer.acknowledge(value);
        return value?.deliveryCount;
      });
      await site.sleep(3_100);
      if (!closesFirst) await iterator.return!();
      const closed = consumer.close();
      site.append(1);
      await closed;
      expect([await next, events("abandoned").length]).toEqual(
        closesFirst ? [5, 0] : [undefined, 1],
      );
    }, ONE_PARTITION);
  }

  scenario("names the redeliveries that it releases unseen", async (site) => {
    await configure(site);
    site.append(200);
    redeliver(site, [100, 101, 102, 104]);
    const { consumer, events } = await connect(site);
    for await (const { offset } of consumer) if (offset === 100n) break;
    await consumer.close();
    expect(events("abandoned")).toMatchObject([{
      level: "warn",
      partitions: [{ topic: "orders", partition: 0 }],
      message: expect.stringContaining("offset 101-102, 104 of orders-0"),
    }]);
  }, ONE_PARTITION);

  scenario("does not wait long for a redelivery from a silent broker", async (site) => {
    await configure(site);
    site.append(1, 1);
    redeliver(site, [0], 1);
    const { consumer, network, requests } = await connect(site);
    await site.sleep(2_000);
    network.listener("broker-2:9092").held.add("ShareFetch");
    const next = consumer[Symbol.asyncIterator]().next();
    await site.until(() => requests("ShareFetch").length >= 2);
    await site.sleep(100);
    site.cluster.appendRecords("orders", [{ partition: 0 }]);
    expect((await next).value).toMatchObject({ partition: 0, deliveryCount: 1 });
  }, { topics: [{ name: "orders", assignments: [[1], [2]] }] });
});

describe("a share consumer's for await loop", () => {
  /** Connects a consumer, and runs a loop until it closes. */
  async function iterate(
    site: Deployment,
    handle?: (record: ConsumerRecord) => unknown,
    options = {},
  ) {
    await configure(site);
    site.cluster.setCoordinator("g", 1);
    const worker = await connect(site, options);
    (async () => {
      for await (const record of worker.consumer) {
        worker.records.push(record);
        await handle?.(record);
      }
    })().catch(() => {});
    return worker;
  }

  /** Makes the leader of a partition fail each request for records. Returns what repairs it. */
  function failLeader(
    site: Deployment,
    partitionIndex: number,
    scope: "partition" | "session",
  ): () => void {
    let errorCode: number = ErrorCode.KAFKA_STORAGE_ERROR;
    site.cluster.brokers[partitionIndex]!.on(ShareFetchServer, (request, context) => {
      const response = context.next(request);
      if (!response || !errorCode || request.maxRecords === 0) return response;
      if (scope === "session") return { ...response, errorCode };
      const partitions = [{
        partitionIndex,
        errorCode,
        acknowledgeErrorCode: 0,
        records: new Uint8Array(),
        acquiredRecords: [],
        currentLeader: { leaderId: -1, leaderEpoch: -1 },
      }];
      return { ...response, responses: [{ topicId: request.topics[0]!.topicId, partitions }] };
    });
    return () => errorCode = ErrorCode.NONE;
  }

  for (const [name, options] of LAYOUTS) {
    scenario(
      `fetches many records at a time from three ${name}, in turn${slowUnless(name === "brokers")}`,
      async (site) => {
        for (const partition of [0, 1, 2]) site.append(1_500, partition);
        const { records, requests } = await iterate(site);
        await site.untilEqual(() => records.length, 4_500);
        const ends = [0, 1, 2].map((it) =>
          records.findIndex((r) => r.partition === it && r.offset === 200n)
        );
        expect(Math.max(...ends)).toBeLessThan(3_500);
        expect(requests("ShareFetch").filter((it) => it.maxWaitMs === 0).length).toBeLessThan(36);
        expect(site.clock.nowMs()).toBeLessThan(1_000);
      },
      options,
    );

    scenario(
      `seldom asks the idle ones of three ${name} during a backlog${
        slowUnless(name === "brokers")
      }`,
      async (site) => {
        site.append(1_000);
        const { records, requests } = await iterate(site, () => {}, { maxPollRecords: 10 });
        await site.untilEqual(() => records.length, 1_000, 2_000);
        expect(requests("ShareFetch").filter((it) => it.maxWaitMs === 0).length).toBeLessThan(130);
      },
      options,
    );

    scenario(
      `gets a live record of three ${name} in spite of a backlog${slowUnless(name === "brokers")}`,
      async (site) => {
        site.append(1_500);
        const { records } = await iterate(site, () => site.sleep(5));
        await site.until(() => records.length >= 500);
        const { length } = records;
        // A request is for a second of work, which is 200 records.
        site.append(1, 2);
        await site.untilEqual(() => records.length, 1_501);
        expect(records.findIndex(({ partition }) => partition === 2)).toBeLessThan(
          length + 2 * 200,
        );
        expect(site.clock.nowMs()).toBeLessThan(1_500 * 5 + 1_000);
      },
      options,
    );

    scenario(`wakes soon for each of three idle ${name}, with few requests`, async (site) => {
      const { records, requests } = await iterate(site);
      await site.sleep(10_000);
      expect(requests("ShareFetch").length).toBeLessThan(name === "brokers" ? 220 : 30);
      for (const [i, partition] of [0, 0, 2, 1, 1, 2].entries()) {
        site.append(1, partition);
        await site.untilEqual(() => records.length, i + 1, 120);
        await site.sleep(530);
      }
    }, options);

    scenario(`crosses a gap in one of three ${name} with few requests`, async (site) => {
      const admin = await site.connectAdmin();
      await admin.alterConfigs({ topic: "orders" }, { "cleanup.policy": "compact" });
      site.cluster.appendRecords(
        "orders",
        range(0, 1_000).map((i) => ({ partition: 0, key: `${i > 0}`, value: "" })),
      );
      site.cluster.compact("orders");
      const { records, requests } = await iterate(site, () => site.sleep(5_000));
      await site.untilEqual(() => records.length, 2);
      expect(requests("ShareFetch").length).toBeLessThan(60);
    }, options);
  }

  scenario(
    "reads a backlog in large parts from distant brokers with idle partitions",
    async (site) => {
      site.append(1_000);
      const { records, network } = await iterate(site);
      for (const id of [1, 2, 3]) network.listener(`broker-${id}:9092`).latencyMs = 200;
      await site.untilEqual(() => records.length, 1_000, 30_000);
    },
    { topics: [{ name: "orders", assignments: range(0, 6).map((i) => [i % 3 + 1]) }] },
  );

  scenario("goes on without a broker that falls silent during its backlog", async (site) => {
    for (const partition of [1, 2]) site.append(500, partition);
    const { records, requests, network } = await iterate(site, ({ offset }) => {
      if (offset === 100n) network.listener("broker-2:9092").held.add("ShareFetch");
    });
    await site.sleep(5_000);
    const [count, requestCount] = [records.length, requests("ShareFetch").length];
    site.append(1);
    await site.sleep(5_000);
    expect([count < 1_000, records.length]).toEqual([true, count + 1]);
    expect(requests("ShareFetch").length).toBeLessThan(requestCount + 120);
    network.heal();
    for (const socket of network.listOpenSockets()) socket.release();
  }, { topics: [{ name: "orders", assignments: [[1], [2], [2], [3]] }] });

  for (const scope of ["partition", "session"] as const) {
    scenario(`is stalled while one of its brokers fails the ${scope}`, async (site) => {
      const repair = failLeader(site, 1, scope);
      const { consumer, records } = await iterate(site);
      await site.untilEqual(() => consumer.status().state, "stalled");
      expect(consumer.status().error!.message).toContain("KAFKA_STORAGE_ERROR");
      site.append(1);
      await site.untilEqual(() => records.length, 1, 200);
      repair();
      site.append(1, 1);
      await site.until(() => records.length === 2 && consumer.status().state === "running", 3_000);
    }, THREE_LEADERS);
  }

  scenario("is not stalled by requests that have failed before a slow record", async (site) => {
    const { consumer, records, events } = await iterate(site, () => site.sleep(60_000));
    await site.sleep(1_000);
    const repairs = [1, 2].map((partition) => failLeader(site, partition, "partition"));
    await site.until(() => events("retrying").length >= 2);
    site.append(1);
    await site.sleep(1_500);
    for (const repair of repairs) repair();
    await site.sleep(30_000);
    expect([records.length, consumer.status().state]).toEqual([1, "running"]);
    await consumer.close({ timeoutMs: 60_000 });
  }, THREE_LEADERS);
});

describe("a share consumer with uneven work", () => {
  scenario("releases first deliveries after two seconds, but no redelivery", async (site) => {
    const { consumer, read, isOfBacklog } = await connectToBacklog(site);
    read((record) => isOfBacklog(record) && hang());
    await site.untilEqual(() => consumer.metrics().recordsConsumed, 21, 1_000);
    await site.sleep(1_800);
    expect(consumer.metrics().recordsReleased).toBe(0);
    await site.sleep(1_200);
    expect(consumer.metrics().recordsReleased).toBe(4);
    await site.sleep(60_000);
    const available = site.cluster.listDeliveries("g", "orders")
      .filter(({ state }) => state === "available");
    expect(available.map(({ deliveryCount }) => deliveryCount)).toEqual([1, 1, 1, 1]);
  }, ONE_PARTITION);

  scenario("requests about one second of work", async (site) => {
    await configure(site);
    site.append(1_000);
    const { read, records, requests } = await connect(site);
    read(() => site.sleep(100), 10);
    await site.untilEqual(() => records.length, 1_000, 10_500);
    const counts = requests("ShareFetch").map(({ maxRecords }) => maxRecords);
    expect(Math.max(...counts)).toBeGreaterThan(70);
    expect(Math.max(...counts)).toBeLessThanOrEqual(100);
  }, ONE_PARTITION);

  for (const [name, link] of Object.entries({ narrow: { kbps: 160 }, far: { latencyMs: 750 } })) {
    scenario(`requests more and more on a ${name} link`, async (site) => {
      await configure(site);
      for (const _ of range(0, 10)) appendBatch(site, 100, 150);
      site.link = link;
      const { read, records } = await connect(site);
      read();
      await site.untilEqual(() => records.length, 1_000, 30_000);
    }, ONE_PARTITION);
  }

  scenario("requests at most maxPollRecords ahead of a quick handler", async (site) => {
    await configure(site);
    appendBatch(site, 200, 1);
    const { read, records, requests } = await connect(site, { maxPollRecords: 20 });
    read();
    await site.untilEqual(() => records.length, 200);
    expect(Math.max(...requests("ShareFetch").map(({ maxRecords }) => maxRecords))).toBe(20);
  }, ONE_PARTITION);

  scenario("divides its free handlers among idle brokers", async (site) => {
    await configure(site);
    const { read, requests } = await connect(site);
    read(undefined, 9);
    await site.sleep(3_000);
    expect(requests("ShareFetch").at(-1).maxRecords).toBe(3);
  }, THREE_LEADERS);

  scenario("lets brokers with a backlog take turns for a slow handler", async (site) => {
    await configure(site);
    for (const partition of range(0, 3)) site.append(10, partition);
    const { consumer, read } = await connect(site);
    read(() => site.sleep(3_000));
    await site.sleep(20_000);
    expect(consumer.metrics().recordsReleased).toBe(0);
  }, THREE_LEADERS);

  scenario("fetches nothing ahead because slow records have finished together", async (site) => {
    await configure(site);
    appendBatch(site, 50, 1);
    const { consumer, read } = await connect(site);
    read(({ offset }) => site.sleep(offset === 0n ? 5_100 : 5_000), 10);
    await site.sleep(9_000);
    expect(consumer.metrics().recordsReleased).toBe(0);
  }, ONE_PARTITION);

  scenario("sends a long poll after a response that was not full", async (site) => {
    await configure(site);
    site.append(1);
    const { read, requests } = await connect(site);
    read(undefined, 5);
    await site.until(() => requests("ShareFetch").length > 1);
    expect(requests("ShareFetch")[1].maxWaitMs).toBeGreaterThan(0);
  }, ONE_PARTITION);

  scenario("concludes nothing from the quick records of an earlier burst", async (site) => {
    await configure(site);
    appendBatch(site, 500, 1);
    const { consumer, read, records } = await connect(site);
    read(({ offset }) => offset >= 500n && site.sleep(1_000));
    await site.sleep(3_000);
    appendBatch(site, 20, 1);
    await site.untilEqual(() => records.length, 505);
    expect(consumer.metrics().recordsReleased).toBe(0);
  }, ONE_PARTITION);

  scenario("concludes little from one quick record", async (site) => {
    await configure(site);
    site.append(100);
    const { consumer, read, records } = await connect(site);
    read(({ offset }) => offset > 0n && site.sleep(5_000));
    await site.untilEqual(() => records.length, 4);
    expect(consumer.metrics().recordsReleased).toBe(0);
  }, ONE_PARTITION);

  scenario("does not fetch ahead what it has just released", async (site) => {
    await configure(site);
    site.append(100);
    const { read } = await connect(site);
    read(({ offset }) => offset === 50n && hang());
    await site.sleep(20_000);
    const acquired = site.cluster.listDeliveries("g", "orders")
      .filter(({ state }) => state === "acquired");
    expect(acquired).toMatchObject([{ offset: 50n }]);
  }, ONE_PARTITION);

  scenario("crosses a gap with few requests", async (site) => {
    const admin = await configure(site);
    await admin.alterConfigs({ topic: "orders" }, { "cleanup.policy": "compact" });
    site.cluster.appendRecords(
      "orders",
      range(0, 500).map((i) => ({ key: `${i > 0}`, value: "" })),
    );
    site.cluster.compact("orders");
    const { read, records, requests } = await connect(site);
    read(() => site.sleep(1_000));
    await site.untilEqual(() => records.length, 2);
    expect(requests("ShareFetch").length).toBeLessThan(15);
  }, ONE_PARTITION);

  scenario("frees the records that were waiting when their locks were lost", async (site) => {
    const { consumer, read, isOfBacklog } = await connectToBacklog(site);
    read((record) => isOfBacklog(record) && hang());
    await site.untilEqual(() => consumer.metrics().recordsConsumed, 21);
    await site.sleep(500);
    expect(consumer.metrics().bufferedBytes).toBeGreaterThan(0);
    site.cluster.broker(site.cluster.findLeader("orders", 0)).disconnect();
    await site.sleep(1_000);
    expect(consumer.metrics().bufferedBytes).toBe(0);
  }, ONE_PARTITION);
});

describe("a share consumer's limits", () => {
  const LIMITS = { maxRecordsAhead: 20, maxUnfinishedBytes: 100_000 };

  scenario("keep batches compressed until a handler needs them", async (site) => {
    await configure(site);
    const producer = await site.connectProducer({ compressionType: "lz4" });
    const value = new Uint8Array(100_000);
    for (let i = 0; i < 60; i++) await producer.send({ topic: "orders", value });
    const { consumer, read, records } = await connect(site);
    read(({ offset }) => offset === 40n && hang());
    await site.untilEqual(() => records.length, 41);
    await site.sleep(500);
    expect(consumer.metrics().bufferedBytes).toBeGreaterThan(0);
    expect(consumer.metrics().bufferedBytes).toBeLessThan(value.length);
  }, ONE_PARTITION);

  scenario("stop fetching ahead at half of fetchMaxBytes", async (site) => {
    await configure(site);
    site.append(200, 0, { bytes: 5_000 });
    const { consumer, read, records } = await connect(site, { fetchMaxBytes: 20_000 });
    read(({ offset }) => offset === 100n && hang());
    await site.untilEqual(() => records.length, 101);
    await site.sleep(500);
    expect(consumer.metrics().bufferedBytes).toBeLessThan(20_000);
  }, ONE_PARTITION);

  scenario("do not count a record whose lock was lost during its handler", async (site) => {
    await configure(site);
    site.append(1, 0, { bytes: 150_000 });
    const { read, deliveries, network } = await connect(site, {}, LIMITS);
    read(async ({ deliveryCount }) => {
      if (deliveryCount > 1) return;
      for (const socket of network.listOpenSockets()) socket.cut("ECONNRESET");
      await site.sleep(100);
    });
    await site.sleep(15_000);
    expect(deliveries()).toEqual(["0#1", "0#2"]);
  }, ONE_PARTITION);

  scenario("count the records of running handlers", async (site) => {
    await configure(site);
    site.append(100, 0, { bytes: 10_000 });
    const { read, records } = await connect(site, {}, LIMITS);
    read(() => site.sleep(1_000), 50);
    await site.until(() => records.length > 0);
    await site.sleep(500);
    expect(records.length).toBeLessThanOrEqual(10);
    await site.untilEqual(() => records.length, 100);
  }, ONE_PARTITION);

  for (const [limit, bytes] of [["20 records", 10], ["memory", 10_000]] as const) {
    scenario(`are named when delivery stops at that of ${limit}`, async (site) => {
      await configure(site);
      site.append(100, 0, { bytes });
      const options = { ...EXPLICIT, maxPollIntervalMs: 20_000 };
      const { read, records } = await connect(site, options, LIMITS);
      const { message } = await catchClientError(read());
      expect(message).toContain(`Delivery has stopped at the limit of ${limit}`);
      expect(records.length).toBeLessThan(50);
    }, ONE_PARTITION);

    scenario(`let acknowledged records pass that of ${limit} behind an open one`, async (site) => {
      await configure(site);
      site.append(200, 0, { bytes });
      const { consumer, read, records } = await connect(site, EXPLICIT, LIMITS);
      read((record) => {
        if (record.offset > 0n) site.clock.schedule(1, () => consumer.acknowledge(record));
      });
      // The timer that finds lost locks would take longer.
      await site.until(() => records.length > 0);
      await site.sleep(400);
      expect(records.length).toBe(200);
    }, ONE_PARTITION);
  }

  for (const [bytes, count] of [[30_000, 4], [60_000, 3]] as const) {
    scenario(`let a failed forEach end, with last deliveries of ${bytes} bytes`, async (site) => {
      const worker = await connectToBacklog(site, EXPLICIT, LIMITS, bytes);
      const { consumer, read, isOfBacklog, records, events } = worker;
      const reading = read((record) => {
        if (!isOfBacklog(record)) consumer.acknowledge(record);
        else if (records.length === 21) throw FAILURE;
      });
      expect(await site.measure(expect(reading).rejects.toBe(FAILURE))).toBeLessThan(10_000);
      consumer.acknowledge(records.slice(20), "release");
      await consumer.close();
      expect(records.filter(({ partition }) => partition > 0)).toHaveLength(count);
      expect(events("abandoned").filter(({ message }) => /Kafka drops/.test(message)))
        .toHaveLength(4 - count);
    }, { topics: [{ name: "orders", assignments: range(0, 5).map(() => [1]) }] });
  }

  scenario("do not count lost locks behind an open one", async (site) => {
    await configure(site);
    site.append(1, 0);
    const { read, records } = await connect(site, EXPLICIT, LIMITS);
    read();
    await site.untilEqual(() => records.length, 1);
    site.append(5, 1, { bytes: 10_000 });
    await site.untilEqual(() => records.length, 6);
    site.cluster.broker(2).disconnect();
    await site.untilEqual(() => records.length, 11, 5_000);
  }, THREE_LEADERS);

  scenario("do not turn a transferred batch into gaps", async (site) => {
    await configure(site);
    for (let i = 0; i < 100; i++) site.append(1);
    const { read } = await connect(site);
    const { message } = await catchClientError(read(({ offset, value }) => {
      if (offset === 50n) structuredClone(value, { transfer: [value!.buffer as ArrayBuffer] });
    }));
    expect(message).toContain("Transfer a copy");
    expect(await readRest(site)).toHaveLength(49);
  }, ONE_PARTITION);

  scenario("do not count a record whose handler has returned in implicit mode", async (site) => {
    await configure(site);
    site.append(20, 0, { bytes: 10_000 });
    const { read, records } = await connect(site, {}, LIMITS);
    read();
    await site.untilEqual(() => records.length, 20, 5_000);
  }, ONE_PARTITION);
});
