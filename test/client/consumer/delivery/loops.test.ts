import { describe, expect } from "vitest";
import { type ConsumerRecord, ErrorCode } from "kafka-wire";
import { OffsetCommitServer } from "kafka-wire/messages/offset-commit";
import { P0, P1, scenario, TWO_TOPICS } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { hang } from "../../../support/promises.ts";
import { describeGroups, EAGER, LOADING, MANUAL } from "../fixtures.ts";

function failAt(failing: bigint): (record: ConsumerRecord) => void {
  return ({ offset }) => {
    if (offset === failing) throw new Error("handler failed");
  };
}

describe("a record", () => {
  scenario("has its fields, and reads them as text or JSON", async (t) => {
    const first = { ...P0, key: "k", value: '{"a":1}', headers: { h: "v", n: null }, timestamp: 9 };
    const { topic: _, ...init } = first;
    t.cluster.appendRecords("orders", [init, { value: null }, "secret"]);
    const reader = await t.connect({ until: "end" });
    await reader.read();
    const [json, tombstone, text] = reader.records as [ConsumerRecord, ...ConsumerRecord[]];
    expect(json).toMatchObject({ ...P0, offset: 0n, timestamp: 9 });
    expect([...json.key!]).toEqual([107]);
    expect([json.json(), json.header("h"), json.header("n")]).toEqual([{ a: 1 }, "v", undefined]);
    expect([tombstone!.value, tombstone!.text(), tombstone!.json()]).toEqual([null, "", null]);
    expect(() => text!.json()).toThrow(/^The value of the record in orders-0 at offset 2 is not/);
  });
});

describe("a loop", () => {
  scenario("delivers the current record again after break", async (t) => {
    t.append(10);
    const reader = await t.connect(EAGER);
    for await (const { offset } of reader.consumer) if (offset === 3n) break;
    await t.sleep(6_000);
    expect(t.committed()).toBe(3);
    reader.read();
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual(range(3, 10));
  });

  scenario("rejects a second next() before the first has resolved", async (t) => {
    const iterator = (await t.connectConsumer())[Symbol.asyncIterator]();
    const first = iterator.next();
    await expect(iterator.next()).rejects.toThrow(/use forEach/);
    await iterator.return!();
    expect(await first).toMatchObject({ done: true });
  });

  scenario("over batches has maxPollRecords in each, and repeats an unfinished one", async (t) => {
    t.append(7);
    const consumer = await t.connectConsumer({ ...EAGER, maxPollRecords: 3 });
    const batches: string[] = [];
    for (const options of [{}, { maxRecords: 10 }]) {
      for await (const records of consumer.batches(options)) {
        if (batches.push(`${records.map(({ offset }) => offset)}`) >= 2) break;
      }
    }
    expect(batches).toEqual(["0,1,2", "3,4,5", "3,4,5,6"]);
    await consumer.close();
    expect(t.committed()).toBe(3);
  });

  // https://github.com/confluentinc/confluent-kafka-javascript/pull/518
  scenario("may take almost maxPollIntervalMs for each batch", async (t) => {
    t.append(60);
    const reader = await t.connect({ ...EAGER, maxPollIntervalMs: 5_000 });
    for await (const records of reader.consumer.batches({ maxRecords: 20 })) {
      await t.sleep(4_990);
      if (reader.records.push(...records) === 60) break;
    }
    expect([reader.offsets(), reader.events("lost")]).toEqual([range(0, 60), []]);
  });

  for (const concurrency of [1, 8]) {
    scenario(`lets heartbeats through while ${concurrency} of them never wait`, async (t) => {
      for (const partition of [0, 1]) {
        t.cluster.appendRecords("orders", range(0, 300).map(() => ({ partition })));
      }
      // Work moves this clock, but its timers fire only when the loop lets virtual time pass.
      let workMs = 0;
      const nowMs = () => t.clock.nowMs() + workMs;
      const schedule = (delayMs: number, callback: () => void) => {
        const dueMs = nowMs() + delayMs;
        const poll = () =>
          nowMs() >= dueMs ? callback() : void (cancel = t.clock.schedule(1, poll));
        let cancel = t.clock.schedule(1, poll);
        return () => cancel();
      };
      const options = { ...EAGER, clock: { nowMs, schedule } };
      const reader = await t.start(options, () => workMs += 100, concurrency);
      await t.untilEqual(() => reader.records.length, 600, 2_000);
      expect(reader.requests("Heartbeat").length).toBeGreaterThan(workMs / 5_000);
      expect(reader.events("lost")).toEqual([]);
    });
  }

  scenario("waits for timers after each record of handlers that compute for long", async (t) => {
    for (const partition of range(0, 4)) t.append(5, partition);
    const reader = await t.connect();
    await t.sleep(1_000);
    const timesMs: number[] = [];
    reader.read(() => {
      timesMs.push(t.clock.nowMs());
      reader.network.skewMs += 500;
    }, 4);
    await t.untilEqual(() => timesMs.length, 20);
    expect(timesMs.filter((it, i) => it === timesMs[i + 4])).toEqual([]);
  }, { topics: [{ name: "orders", partitions: 4 }] });

  scenario("throws inside another loop, which it could wait for", async (t) => {
    t.append(2);
    const consumer = await t.connectConsumer();
    for await (const _ of consumer) {
      expect(() => consumer[Symbol.asyncIterator]()).toThrow(/another loop/);
      await expect(consumer.forEach(hang)).rejects.toThrow(/another loop/);
      return;
    }
    throw new Error("The loop ended without a record.");
  });

  scenario("shares the partitions with another that starts at the same time", async (t) => {
    t.append(1, 0);
    t.append(1, 1);
    const consumer = await t.connectConsumer({ until: "end" });
    await t.sleep(1_000);
    const read = async () => {
      for await (const _ of consumer.batches()) await t.sleep(1_000);
    };
    expect(await t.measure(Promise.all([read(), read()]))).toBeLessThan(1_500);
  });

  scenario("throws if the same record exceeds maxPollIntervalMs three times", async (t) => {
    t.append(2);
    const reader = await t.connect({ ...EAGER, maxPollIntervalMs: 5_000 });
    const reading = reader.read(async ({ offset, signal }) => {
      // The first record succeeds at its third attempt.
      if (offset === 1n || reader.records.length < 3) await t.sleep(6_000);
      signal.throwIfAborted();
    });
    await expect(reading).rejects.toThrow(
      /offset 1 of orders-0 .* 3 times. Increase maxPollIntervalMs/,
    );
    await expect(reading).rejects.toMatchObject({ reason: "MAX_POLL_EXCEEDED" });
    expect(reader.events("lost")[0]).toMatchObject({ error: { reason: "MAX_POLL_EXCEEDED" } });
    expect([reader.offsets(), t.committed()]).toEqual([[0, 0, 0, 1, 1, 1], 1]);
  });

  scenario("throws if a listener always exceeds maxPollIntervalMs", async (t) => {
    const onPartitionsAssigned = () => t.sleep(6_000);
    const reader = await t.connect({ ...EAGER, maxPollIntervalMs: 5_000, onPartitionsAssigned });
    await expect(reader.read()).rejects.toThrow(/listener has not returned.*3 times/);
  });
});

describe("forEach", () => {
  scenario("processes that many partitions at a time, each in order", async (t) => {
    for (const partition of range(0, 4)) t.append(20, partition);
    const busy = new Set<number>();
    let maxBusy = 0;
    const reader = await t.connect({ until: "end" });
    await reader.read(async ({ partition }) => {
      expect(busy).not.toContain(partition);
      maxBusy = Math.max(maxBusy, busy.add(partition).size);
      await t.sleep(30 + partition);
      busy.delete(partition);
    }, 3);
    expect(maxBusy).toBe(3);
    for (const partition of range(0, 4)) expect(reader.offsets(partition)).toEqual(range(0, 20));
  }, { topics: [{ name: "orders", partitions: 4 }] });

  scenario("waits for the other handlers when one throws, and starts no more", async (t) => {
    t.append(5, 0);
    t.append(5, 1);
    const reader = await t.connect(EAGER);
    const reading = reader.read(async (record) => {
      await t.sleep(record.partition === 0 ? 100 : 2_000);
      failAt(2n)(record);
    }, 8);
    await expect(reading).rejects.toThrow("handler failed");
    await reader.consumer.close();
    expect([reader.offsets(0), reader.offsets(1)]).toEqual([[0, 1, 2], [0]]);
    expect([t.committed(0), t.committed(1)]).toEqual([2, 1]);
  });

  scenario("does not finish a record whose handler was aborted by another signal", async (t) => {
    t.append(2);
    const reader = await t.connect(EAGER);
    await expect(reader.read(() => AbortSignal.abort().throwIfAborted()))
      .rejects.toMatchObject({ name: "AbortError" });
    await reader.consumer.close();
    expect([reader.offsets(), t.committed()]).toEqual([[0], 0]);
  });

  scenario("passes no record to an idle loop when a handler commits and throws", async (t) => {
    t.append(5);
    const reader = await t.connect(MANUAL);
    const reading = reader.read(async (record) => {
      await reader.consumer.commit(record);
      failAt(0n)(record);
    }, 2);
    await expect(reading).rejects.toThrow("handler failed");
    expect(reader.offsets()).toEqual([0]);
  });
});

describe("A synchronous handler, which is not awaited,", () => {
  for (const action of ["pause", "close", "abort"] as const) {
    scenario(`gets no further record after ${action}, and its own is committed`, async (t) => {
      t.append(50);
      const consumer = await t.connectConsumer({ groupId: "g" });
      const controller = new AbortController();
      const offsets: number[] = [];
      const loop = consumer.forEach(({ offset }) => {
        if (offsets.push(Number(offset)) !== 10) return;
        if (action === "abort") controller.abort();
        else void consumer[action]();
      }, { signal: controller.signal }).catch((error) => error);
      await t.sleep(6_000);
      await consumer.close();
      await loop;
      expect(offsets).toEqual(range(0, 10));
      expect(t.cluster.offsets.get("g", "orders", 0)?.offset).toBe(10n);
    });
  }

  scenario("lets timers and heartbeats through while it computes", async (t) => {
    t.append(300);
    const reader = await t.connect(EAGER);
    const timesMs: number[] = [];
    void reader.consumer.forEach(() => {
      timesMs.push(t.clock.nowMs());
      reader.network.skewMs += 100;
    });
    await t.untilEqual(() => timesMs.length, 300);
    expect(timesMs.filter((it, i) => it === timesMs[i + 2])).toEqual([]);
    expect(reader.requests("Heartbeat").length).toBeGreaterThan(5);
    expect(reader.events("lost")).toEqual([]);
  });
});

describe("pause, resume and seek", () => {
  scenario("apply to the next record, and show in assignment()", async (t) => {
    t.append(10);
    const reader = await t.start(EAGER, () => {
      if (reader.records.length === 3) reader.consumer.seek(P0, 7n);
      if (reader.records.length === 4) reader.consumer.pause();
    });
    await t.sleep(6_000);
    reader.consumer.resume([P1]);
    expect(reader.consumer.assignment()).toMatchObject([
      { ...P0, position: 8n, committed: 8n, metadata: "", lag: 2n, isPaused: true },
      { ...P1, position: 0n, committed: 0n, metadata: "", lag: 0n, isPaused: false },
    ]);
    reader.consumer.seek(P0, "start");
    reader.consumer.resume();
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual([0, 1, 2, 7, ...range(0, 10)]);
  });

  scenario("take a whole topic, which includes partitions that are assigned later", async (t) => {
    const reader = await t.start({
      ...EAGER,
      topics: ["orders", "refunds"],
      metadataMaxAgeMs: 1_000,
    });
    const listPaused = () => reader.consumer.assignment().map(({ isPaused }) => +isPaused).join("");
    reader.consumer.pause({ topic: "orders" });
    t.cluster.addPartitions({ name: "orders", partitions: 1 }, false);
    t.append(1, 2);
    t.append(1, 0, { topic: "refunds" });
    await t.untilEqual(() => listPaused(), "1110");
    await t.sleep(1_000);
    expect(reader.records.map(({ topic }) => topic)).toEqual(["refunds"]);

    reader.consumer.resume(P1);
    expect(listPaused()).toBe("1010");
    reader.consumer.pause([{ topic: "orders" }]);
    expect(listPaused()).toBe("1110");
    reader.consumer.pause();
    reader.consumer.resume({ topic: "orders" });
    expect(listPaused()).toBe("0001");
    await t.untilEqual(() => reader.offsets(2).length, 1);
  }, TWO_TOPICS);

  scenario("reject invalid arguments", async (t) => {
    const consumer = await t.connectConsumer();
    for (const part of [{ partitions: [0] }, { partition: undefined }]) {
      expect(() => consumer.pause([{ topic: "orders", ...part }])).toThrow(/partition/);
    }
    expect(() => consumer.seek({ ...P0, partition: 5 }, 0n)).toThrow(
      /orders-5 .*: it is not assigned/,
    );
    for (const position of [5 as never, -1n, 2n ** 63n, new Date(-1), new Date(NaN)]) {
      expect(() => consumer.seek(P0, position)).toThrow(/an offset as a bigint/);
    }
    expect(() => consumer.pause("orders" as never)).toThrow(/topic/);
    expect(() => consumer.batches({ maxRecords: 0 })).toThrow(/maxRecords/);
    await expect(consumer.forEach(hang, { concurrency: 0 })).rejects.toThrow(/concurrency/);
    await expect(consumer.commit()).rejects.toThrow(/groupId/);
  });
});

describe("commit", () => {
  scenario("takes a record, a batch or nothing, and never goes back", async (t) => {
    t.append(10);
    const consumer = await t.connectConsumer(MANUAL);
    const committed = [];
    for await (const records of consumer.batches({ maxRecords: 4 })) {
      if (records[0]!.offset === 0n) continue;
      for (const finished of [undefined, records[1], records[0], undefined, records]) {
        await consumer.commit(finished);
        committed.push(t.committed());
      }
      break;
    }
    expect(committed).toEqual([4, 6, 6, 6, 8]);
    await expect(consumer.commit({ ...P0, offset: 9n } as never)).rejects.toThrow(TypeError);
    for await (const { offset } of consumer) if (offset !== 8n) break;
    await consumer.close();
    expect(t.committed()).toBe(8);
    await expect(consumer.commit()).rejects.toMatchObject({ reason: "CLOSED" });
  });

  scenario("rejects if the broker does, or does not respond, or after a seek back", async (t) => {
    t.append(1);
    const consumer = await t.connectConsumer({ ...MANUAL, defaultApiTimeoutMs: 5_000 });
    for await (const record of consumer) {
      const errorCode = ErrorCode.INVALID_COMMIT_OFFSET_SIZE;
      t.fail("OffsetCommit", errorCode);
      await expect(consumer.commit(record)).rejects.toMatchObject({ errorCode });
      t.fail("OffsetCommit", ErrorCode.ILLEGAL_GENERATION);
      await expect(consumer.commit(record)).rejects.toThrow(/group "g".*ILLEGAL_GENERATION/);
      t.cluster.injectFault({ kind: "silence", api: "OffsetCommit" });
      await expect(consumer.commit(record)).rejects.toMatchObject({ sent: "maybe" });
      consumer.seek(P0, 0n);
      await expect(consumer.commit(record)).rejects.toThrow(/will deliver it again/);
      return;
    }
    throw new Error("The loop ended without a record.");
  });

  scenario("without an argument leaves out records that are finished after the call", async (t) => {
    t.append(10);
    t.fail("OffsetCommit", ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
    const reader = await t.start(MANUAL, ({ offset }) => {
      if (offset === 3n) void reader.consumer.commit();
    });
    await t.sleep(5_000);
    expect([reader.records.length, t.committed()]).toEqual([10, 3]);
  });

  scenario("in onPartitionsAssigned stores the offset of a seek", async (t) => {
    t.append(10);
    await t.connect({
      ...MANUAL,
      onPartitionsAssigned: (_, consumer) => (consumer.seek(P0, 7n), consumer.commit()),
    });
    await t.untilEqual(() => t.committed(), 7);
  });

  scenario("shares a request with those of other partitions", async (t) => {
    for (const partition of range(0, 20)) t.append(2, partition);
    const reader = await t.start(MANUAL, (record) => reader.consumer.commit(record), 20);
    await t.until(() => range(0, 20).every((partition) => t.committed(partition) === 2));
    expect(reader.requests("OffsetCommit").length).toBeLessThanOrEqual(6);
  }, { brokers: 1, topics: [{ name: "orders", partitions: 20 }] });

  for (const name of ["TOPIC_AUTHORIZATION_FAILED", "UNKNOWN_TOPIC_OR_PARTITION"] as const) {
    scenario(`is not held up by ${name} for another partition`, async (t) => {
      t.append(1, 0);
      t.append(1, 1);
      t.on(OffsetCommitServer, (request, next) => {
        const response = next(request)!;
        const denied = response.topics![0]!.partitions!.find((it) => it.partitionIndex === 1);
        Object.assign(denied ?? {}, { errorCode: ErrorCode[name] });
        return response;
      });
      const { consumer, records } = await t.start({ ...MANUAL, defaultApiTimeoutMs: 10_000 });
      await t.untilEqual(() => records.length, 2);
      const commit = (partition: number) =>
        consumer.commit(records.find((it) => it.partition === partition));
      const failing = commit(1).catch((error) => error);
      expect(await t.measure(commit(0))).toBeLessThan(100);
      expect(await failing).toMatchObject({ ...P1, errorCode: ErrorCode[name] });
      expect(consumer.assignment().map(({ committed }) => committed)).toEqual([1n, undefined]);
    });
  }

  scenario("has its own time limit while an earlier one keeps failing", async (t) => {
    t.append(1);
    const { consumer, records } = await t.start({ ...MANUAL, defaultApiTimeoutMs: 10_000 });
    await t.untilEqual(() => records.length, 1);
    t.sleep(12_000).then(t.fail("OffsetCommit", LOADING, { times: Infinity }));
    const first = consumer.commit().catch((error) => error);
    await t.sleep(5_000);
    await consumer.commit();
    expect(await first).toMatchObject({ errorCode: ErrorCode.COORDINATOR_LOAD_IN_PROGRESS });
  });

  // https://github.com/twmb/franz-go/issues/689
  scenario("is not overtaken by the retry of an automatic commit", async (t) => {
    t.append(10);
    const reader = await t.start({ ...EAGER, retryBackoffMs: 1_000 });
    t.fail("OffsetCommit", ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
    await t.untilEqual(() => reader.requests("OffsetCommit").length, 1);
    t.append(10);
    await t.untilEqual(() => reader.records.length, 20);
    await reader.consumer.commit(reader.records[14]);
    await t.sleep(2_000);
    expect(t.committed()).toBe(20);
  });

  scenario("is reported and repeated if it fails in the background", async (t) => {
    t.append(1);
    t.fail("OffsetCommit", ErrorCode.INVALID_COMMIT_OFFSET_SIZE);
    const reader = await t.start({ ...EAGER, autoCommitIntervalMs: 1_000 });
    await t.untilEqual(() => t.committed(), 1, 3_000);
    await t.sleep(10_000);
    expect(reader.events("commitFailed")).toHaveLength(1);
  });
});

describeGroups("a handler that throws", (group) => {
  scenario("leaves its record uncommitted, however much was fetched", async (t) => {
    t.append(100);
    const reader = await t.connect(group);
    await expect(reader.read(failAt(5n))).rejects.toThrow("handler failed");
    await reader.consumer.close();
    expect(t.committed()).toBe(5);
  });

  scenario("gets the first record of a new group again, even after a crash", async (t) => {
    t.append(3);
    const options = { ...group, autoOffsetReset: "latest" } as const;
    const crashing = await t.connect(options);
    t.append(2);
    await expect(crashing.read(failAt(3n))).rejects.toThrow("handler failed");
    crashing.isolate();
    const next = await t.start(options);
    await t.untilEqual(() => next.records.length, 2, 60_000);
    expect(next.offsets()).toEqual([3, 4]);
  });
});

describe("a group without an offset for one of its partitions", () => {
  const latest = { groupId: "g", autoOffsetReset: "latest", autoCommitIntervalMs: 60_000 } as const;

  scenario("commits the end at once, and waits for the interval if that fails", async (t) => {
    t.append(3);
    t.setCommitted(0, 1);
    t.fail("OffsetCommit", ErrorCode.INVALID_COMMIT_OFFSET_SIZE);
    const reader = await t.start(latest);
    await t.sleep(20_000);
    expect(reader.requests("OffsetCommit")).toHaveLength(1);
    await t.untilEqual(() => t.committed(), 3, 60_000);
  });

  scenario("continues where it was after a rebalance, if it never commits", async (t) => {
    const options = { ...latest, enableAutoCommit: false };
    const a = await t.start(options);
    t.append(3, 0);
    t.append(3, 1);
    await t.untilEqual(() => a.records.length, 6);
    const b = await t.start(options);
    await t.untilEqual(() => b.owned.length, 1);
    await b.consumer.close();
    t.append(1);
    await t.sleep(10_000);
    expect([a.offsets(0), a.offsets(1), b.records]).toEqual([range(0, 4), range(0, 3), []]);
  });

  scenario("stores its first commit, although another member has come and gone", async (t) => {
    const options = { ...latest, enableAutoCommit: false };
    const a = await t.start(options);
    t.append(3);
    await t.untilEqual(() => a.records.length, 3);
    const b = await t.start(options);
    await t.untilEqual(() => b.owned.length, 1);
    await b.consumer.close();
    t.append(1);
    await t.untilEqual(() => a.offsets().at(-1), 3);
    await a.consumer.commit(a.records.at(-1));
    await t.sleep(1_000);
    expect([a.offsets(), t.committed()]).toEqual([range(0, 4), 4]);
  });

  scenario("starts although that partition has no leader, and skips no new record", async (t) => {
    t.append(1, 0);
    t.cluster.appendRecords("orders", [{ partition: 1, timestamp: 1_000 }]);
    t.setCommitted(0, 0);
    t.cluster.setCoordinator("g", 1);
    t.cluster.stop(2);
    const reader = await t.start(latest);
    await t.untilEqual(() => reader.records.length, 1);
    t.cluster.start(2);
    t.cluster.appendRecords("orders", [{ partition: 1, timestamp: Date.now() }]);
    await t.sleep(5_000);
    expect(reader.offsets(1)).toEqual([1]);
  }, { topics: [{ name: "orders", assignments: [[1], [2]] }] });

  scenario('requests it again with "none" only after a loop has thrown', async (t) => {
    t.setCommitted(0, 1);
    t.cluster.injectFault({ kind: "slow", api: "OffsetFetch", delayMs: 1_000, times: 100 });
    const reader = await t.connect({ groupId: "g", autoOffsetReset: "none" });
    await t.sleep(20_000);
    expect(reader.requests("OffsetFetch")).toHaveLength(1);
    t.append(3);
    t.setCommitted(1);
    await expect(reader.read()).rejects.toMatchObject({ reason: "NO_OFFSET" });
    reader.read();
    await t.untilEqual(() => reader.records.length, 2);
  });
});
