import { describe, expect } from "vitest";
import type { ConsumerRecord } from "kafka-wire";
import { ErrorCode, ShareFetchServer } from "kafka-wire/messages";
import { type Deployment, ONE_PARTITION, scenario } from "../../support/kit.ts";
import { range } from "../../support/lists.ts";
import { catchClientError, hang } from "../../support/promises.ts";
import { configure, connect, readRest } from "./fixtures.ts";

const THREE_LEADERS = { topics: [{ name: "orders", assignments: [[1], [2], [3]] }] };
const ONE_LEADER = { topics: [{ name: "orders", assignments: [[1], [1], [1]] }] };
const LAYOUTS = Object.entries({ brokers: THREE_LEADERS, partitions: ONE_LEADER });
const EXPLICIT = { acknowledgementMode: "explicit" } as const;
const FAILURE = new Error("failed");

/** Makes the brokers report an earlier delivery for each mention of an offset of a partition. */
function redeliver(site: Deployment, offsets: readonly number[], index = 0): void {
  site.on(ShareFetchServer, (request, next) => {
    const response = structuredClone(next(request)!);
    for (const partition of response?.responses.flatMap(({ partitions }) => partitions) ?? []) {
      if (partition.partitionIndex !== index) continue;
      const acquiredRecords = partition.acquiredRecords.flatMap((it) =>
        range(Number(it.firstOffset), Number(it.lastOffset) + 1).map((offset) => ({
          firstOffset: BigInt(offset),
          lastOffset: BigInt(offset),
          deliveryCount: it.deliveryCount + offsets.filter((it) => it === offset).length,
        }))
      );
      Object.assign(partition, { acquiredRecords });
    }
    return response;
  });
}

/** While `reachesBacklog` handles offset 50, the offsets 51 to 59 are fetched ahead. */
async function connectToBacklog(site: Deployment, options = {}) {
  await configure(site);
  site.append(51);
  redeliver(site, [57, 58]);
  const worker = await connect(site, options);
  const reachesBacklog = async ({ offset }: ConsumerRecord) => {
    if (offset !== 50n) return false;
    site.append(9);
    await site.sleep(1_000);
    return true;
  };
  return { ...worker, reachesBacklog, later: () => worker.deliveries().slice(51) };
}

function countUnseen(site: Deployment, seen: readonly ConsumerRecord[]): number {
  return site.cluster.listDeliveries("g", "orders").filter(({ partition, offset, state }) =>
    state === "exhausted" && !seen.some((it) => it.partition === partition && it.offset === offset)
  ).length;
}

describe("a share consumer starts its redeliveries", () => {
  scenario("before the first deliveries", async (site) => {
    const { read, reachesBacklog, later } = await connectToBacklog(site);
    read(reachesBacklog);
    await site.sleep(5_000);
    expect(later().slice(0, 3)).toEqual(["57#2", "58#2", "51#1"]);
  }, ONE_PARTITION);

  scenario("with the fewest deliveries left first", async (site) => {
    const { read, reachesBacklog, later } = await connectToBacklog(site);
    redeliver(site, [55, 57, 57, 58, 58, 58]);
    read(reachesBacklog);
    await site.sleep(5_000);
    expect(later().slice(0, 3).map((it) => it.slice(0, 2))).toEqual(["58", "57", "55"]);
  }, ONE_PARTITION);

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
    const { read, reachesBacklog, later, requests } = await connectToBacklog(site);
    let fetchCount = 0;
    const reading = read(async (record) => {
      if (!await reachesBacklog(record)) return record.offset > 50n && site.sleep(300);
      fetchCount = requests("ShareFetch").length;
      throw FAILURE;
    });
    await expect(reading).rejects.toBe(FAILURE);
    await site.sleep(1_000);
    expect([later(), requests("ShareFetch").length]).toEqual([["57#2", "58#2"], fetchCount]);
  }, ONE_PARTITION);

  for (const acknowledgementMode of ["implicit", "explicit"] as const) {
    for (const loop of ["forEach", "for await"]) {
      scenario(
        `and no others in close, with ${loop} in ${acknowledgementMode} mode`,
        async (site) => {
          await configure(site);
          site.append(60);
          redeliver(site, [57, 58]);
          const worker = await connect(site, { acknowledgementMode });
          const { consumer, records } = worker;
          const handle = (record: ConsumerRecord) => {
            if (record.offset === 57n) consumer.close();
            consumer.acknowledge(record);
          };
          if (loop === "forEach") await worker.read(handle);
          else for await (const record of consumer) handle(records[records.length] = record);
          expect(worker.deliveries().slice(-2)).toEqual(["57#2", "58#2"]);
          expect(records.length).toBeLessThan(60);
          expect(consumer.metrics())
            .toMatchObject({
              recordsAccepted: records.length,
              recordsReleased: 60 - records.length,
            });
          expect(worker.events("abandoned")).toEqual([]);
        },
        ONE_PARTITION,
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

  scenario("only until the time for close is up", async (site) => {
    const { consumer, read, reachesBacklog, later, network } = await connectToBacklog(site);
    await read(async (record) => {
      if (!await reachesBacklog(record)) return;
      network.held.add("ShareAcknowledge");
      consumer.close({ timeoutMs: 2_000 }).catch(() => {});
      await site.sleep(1_500);
    }).catch(() => {});
    expect(later()).toEqual([]);
  }, ONE_PARTITION);
});

describe("a share consumer whose for await loop ends early", () => {
  for (const [name, options] of LAYOUTS) {
    for (const [when, delayMs] of [["while it waits", 0], ["during its body", 200]] as const) {
      scenario(`holds one last delivery of three ${name} that come ${when}`, async (site) => {
        await configure(site);
        for (const partition of [0, 1, 2]) {
          site.append(50, partition);
          redeliver(site, [50, 50, 50, 50], partition);
        }
        const { consumer, events } = await connect(site);
        let count = 0;
        for await (const { offset } of consumer) {
          if (++count === 150) {
            site.append(1, 0);
            if (delayMs === 0) { for (const partition of [1, 2]) site.append(1, partition); }
            else site.clock.schedule(delayMs, () => site.append(1, 1));
          }
          if (offset < 50n) continue;
          await site.sleep(1_000);
          break;
        }
        await consumer.close();
        expect([count, events("abandoned")]).toEqual([151, []]);
        expect(site.cluster.listDeliveries("g", "orders")).toHaveLength(151);
      }, options);
    }

    scenario(`holds one last delivery of three ${name} that come in a backlog`, async (site) => {
      await configure(site);
      site.append(1_000);
      for (const partition of [1, 2]) redeliver(site, [0, 0, 0, 0], partition);
      const { consumer, events } = await connect(site);
      for await (const { partition, offset } of consumer) {
        if (partition > 0) break;
        await site.sleep(1);
        if (offset === 100n) { for (const other of [1, 2]) site.append(1, other); }
      }
      await consumer.close();
      expect(events("abandoned")).toEqual([]);
      expect(site.cluster.listDeliveries("g", "orders").filter((it) => it.partition > 0))
        .toHaveLength(1);
    }, options);

    scenario(`drops no neighbour unseen in three ${name}`, async (site) => {
      await configure(site);
      for (const partition of [0, 1, 2]) site.append(60, partition);
      const seen: ConsumerRecord[] = [];
      const isDone = () =>
        site.cluster.listDeliveries("g", "orders")
          .filter(({ state }) => state === "accepted" || state === "exhausted").length === 180;
      while (!isDone()) {
        const { consumer } = await connect(site);
        const cancel = site.clock.schedule(3_000, () => consumer.close());
        for await (const record of consumer) {
          seen.push(record);
          await site.sleep(1);
          if (record.offset > 30n && record.offset % 5n === 0n) break;
        }
        cancel();
        await consumer.close();
      }
      expect(countUnseen(site, seen)).toBe(0);
    }, options);
  }

  scenario("drops no record unseen when five workers leave one after another", async (site) => {
    await configure(site);
    const workers = await Promise.all(
      range(0, 5).map(async () => {
        const { consumer } = await connect(site);
        let leave = () => {};
        const closed = (async () => {
          for await (const record of consumer) {
            if (record.offset < 50n) continue;
            await new Promise<void>((resolve) => leave = resolve);
            consumer.acknowledge(record);
            break;
          }
          await consumer.close();
        })();
        return { consumer, leave: () => (leave(), closed) };
      }),
    );
    await site.sleep(10_000);
    // Each worker has ten quick records, and then a slow one.
    for (let i = 0; i < 11; i++) {
      site.append(5);
      await site.sleep(100);
    }
    site.append(1);
    while (workers.length > 0) {
      await site.sleep(100);
      workers.sort((a, b) =>
        a.consumer.metrics().bufferedBytes - b.consumer.metrics().bufferedBytes
      );
      await workers.pop()!.leave();
    }
    expect(await readRest(site)).toEqual(["55#1"]);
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

  scenario("holds one last delivery of three brokers that are slow to connect", async (site) => {
    await configure(site);
    for (const partition of [0, 1, 2]) {
      site.append(1, partition);
      redeliver(site, [0, 0, 0, 0], partition);
    }
    const { consumer, network, events } = await connect(site);
    for (const id of [1, 2, 3]) network.listener(`broker-${id}:9092`).latencyMs = 1_100;
    for await (const _ of consumer) break;
    await consumer.close();
    expect([site.cluster.listDeliveries("g", "orders").length, events("abandoned")])
      .toEqual([1, []]);
  }, THREE_LEADERS);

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
    scenario(`fetches many records at a time from three ${name}, in turn`, async (site) => {
      for (const partition of [0, 1, 2]) site.append(1_500, partition);
      const { records, requests } = await iterate(site);
      await site.untilEqual(() => records.length, 4_500);
      const ends = [0, 1, 2].map((it) =>
        records.findIndex((r) => r.partition === it && r.offset === 200n)
      );
      expect(Math.max(...ends)).toBeLessThan(2_000);
      expect(requests("ShareFetch").filter((it) => it.maxWaitMs === 0).length).toBeLessThan(36);
      expect(site.clock.nowMs()).toBeLessThan(1_000);
    }, options);

    scenario(`seldom asks the idle ones of three ${name} during a backlog`, async (site) => {
      site.append(1_000);
      const { records, requests } = await iterate(site, () => {}, { maxPollRecords: 10 });
      await site.untilEqual(() => records.length, 1_000, 2_000);
      expect(requests("ShareFetch").filter((it) => it.maxWaitMs === 0).length).toBeLessThan(130);
    }, options);

    scenario(`gets a live record of three ${name} in spite of a backlog`, async (site) => {
      site.append(1_500);
      const { records } = await iterate(site, () => site.sleep(5));
      await site.until(() => records.length >= 500);
      const { length } = records;
      site.append(1, 2);
      await site.untilEqual(() => records.length, 1_501);
      expect(records.findIndex(({ partition }) => partition === 2)).toBeLessThan(length + 50);
      expect(site.clock.nowMs()).toBeLessThan(1_500 * 5 + 1_000);
    }, options);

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

  scenario("soon reaches each of 30 partitions with a backlog", async (site) => {
    for (const partition of range(0, 30)) site.append(50, partition);
    const { records } = await iterate(site, () => site.sleep(10));
    await site.untilEqual(() => new Set(records.map((it) => it.partition)).size, 30, 2_000);
  }, { topics: [{ name: "orders", assignments: range(0, 30).map(() => [1]) }] });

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
    const { consumer, records, events, network } = await iterate(site, () => site.sleep(60_000));
    await site.sleep(1_000);
    const repairs = range(1, 6).map((partition) => failLeader(site, partition, "partition"));
    const { length } = events("retrying");
    await site.until(() => events("retrying").length >= length + 5, 400);
    // The record arrives when the failed sessions have backed off, and wait for the first.
    network.listener("broker-1:9092").held.add("ShareFetch");
    site.append(1);
    await site.sleep(1_500);
    for (const repair of repairs) repair();
    network.heal();
    for (const socket of network.listOpenSockets()) socket.release();
    await site.sleep(30_000);
    expect([records.length, consumer.status().state]).toEqual([1, "running"]);
    await consumer.close({ timeoutMs: 60_000 });
  }, { brokers: 6, topics: [{ name: "orders", assignments: range(1, 7).map((id) => [id]) }] });
});

describe("a share consumer with uneven work", () => {
  scenario(
    "releases first deliveries after two seconds, and does not fetch them again",
    async (site) => {
      const { consumer, read, reachesBacklog } = await connectToBacklog(site);
      read(async (record) => await reachesBacklog(record) && hang());
      await site.untilEqual(() => consumer.metrics().recordsConsumed, 51);
      await site.sleep(1_800);
      expect(consumer.metrics().recordsReleased).toBe(0);
      await site.sleep(1_200);
      expect(consumer.metrics().recordsReleased).toBe(7);
      await site.sleep(60_000);
      const available = site.cluster.listDeliveries("g", "orders")
        .filter(({ state }) => state === "available");
      expect(available.map(({ deliveryCount }) => deliveryCount)).toEqual(Array(7).fill(1));
    },
    ONE_PARTITION,
  );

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

  scenario("gives each new partition a turn before it fetches ahead", async (site) => {
    const admin = await configure(site);
    site.append(3_000);
    const { read, requests } = await connect(site, { metadataMaxAgeMs: 1_000 });
    read(() => site.sleep(2));
    await site.sleep(500);
    await admin.createPartitions([{ name: "orders", partitions: 3 }]);
    await site.sleep(5_000);
    const counts = requests("ShareFetch").filter(({ topics }) => topics[0].partitions.length === 3)
      .map(({ maxRecords }) => maxRecords);
    expect(counts.findIndex((count) => count > 1)).toBeGreaterThanOrEqual(3);
  }, { ...ONE_PARTITION, brokers: 1 });

  scenario("fetches no further ahead than its slow records are apart", async (site) => {
    await configure(site);
    site.append(1_000);
    const { read, records, requests } = await connect(site);
    read(({ offset }) => offset % 100n === 99n && site.sleep(500));
    await site.untilEqual(() => records.length, 1_000);
    const counts = requests("ShareFetch").map(({ maxRecords }) => maxRecords);
    expect(Math.max(...counts)).toBeLessThanOrEqual(101);
  }, ONE_PARTITION);

  scenario("fetches ahead from no broker while one has redeliveries", async (site) => {
    await configure(site);
    for (const partition of [0, 1]) site.append(300, partition);
    redeliver(site, range(0, 300), 1);
    const { read, records, requests } = await connect(site);
    read(() => site.sleep(1));
    await site.until(() => records.filter(({ partition }) => partition === 1).length > 0);
    await site.sleep(200);
    expect(records.filter(({ partition }) => partition === 1).length).toBeLessThan(300);
    expect(Math.max(...requests("ShareFetch").map(({ maxRecords }) => maxRecords))).toBe(1);
  }, { topics: [{ name: "orders", assignments: [[1], [2]] }] });

  scenario("fetches ahead again once the redeliveries are over", async (site) => {
    await configure(site);
    site.append(1_000);
    redeliver(site, range(0, 20));
    const { read, records, requests } = await connect(site);
    read();
    await site.untilEqual(() => records.length, 1_000);
    const counts = requests("ShareFetch").map(({ maxRecords }) => maxRecords);
    expect([Math.max(...counts.slice(0, 20)), counts.length < 50]).toEqual([1, true]);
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

  scenario("stops fetching ahead when redeliveries begin", async (site) => {
    await configure(site);
    site.append(120);
    redeliver(site, range(20, 120));
    const { read, records, requests } = await connect(site);
    read();
    await site.untilEqual(() => records.length, 120);
    const counts = requests("ShareFetch").map(({ maxRecords }) => maxRecords);
    expect([Math.max(...counts) > 1, Math.max(...counts.slice(-50))]).toEqual([true, 1]);
  }, ONE_PARTITION);

  scenario("fetches nothing ahead at first in a new session", async (site) => {
    await configure(site);
    site.append(50);
    const { read, records, requests } = await connect(site);
    read();
    await site.untilEqual(() => records.length, 50);
    await site.sleep(1_000);
    site.cluster.broker(site.cluster.findLeader("orders", 0)).disconnect();
    site.append(50);
    await site.sleep(2_000);
    const opening = requests("ShareFetch").filter((it) => it.shareSessionEpoch <= 1);
    expect(opening.map(({ maxRecords }) => maxRecords)).toEqual([1, 1, 1, 1]);
  }, ONE_PARTITION);

  scenario("frees the records that were waiting when their locks were lost", async (site) => {
    const { consumer, read, reachesBacklog } = await connectToBacklog(site);
    read(async (record) => await reachesBacklog(record) && hang());
    await site.untilEqual(() => consumer.metrics().recordsConsumed, 51);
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

  for (const [bytes, later] of [[30_000, [51n, 52n, 53n]], [60_000, [51n, 52n]]] as const) {
    scenario(`let a failed forEach end, with redeliveries of ${bytes} bytes`, async (site) => {
      await configure(site);
      site.append(51);
      redeliver(site, [51, 52, 53]);
      const { consumer, read, records, events } = await connect(site, EXPLICIT, LIMITS);
      const reading = read(async (record) => {
        if (record.offset <= 50n) consumer.acknowledge(record);
        if (record.offset !== 50n) return;
        site.append(3, 0, { bytes });
        await site.sleep(1_000);
        throw FAILURE;
      });
      expect(await site.measure(expect(reading).rejects.toBe(FAILURE))).toBeLessThan(10_000);
      consumer.acknowledge(records.slice(51), "release");
      await consumer.close();
      expect(records.slice(51).map(({ offset }) => offset)).toEqual(later);
      expect(events("abandoned")).toHaveLength(3 - later.length);
    }, ONE_PARTITION);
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
