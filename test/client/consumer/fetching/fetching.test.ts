import { describe, expect } from "vitest";
import { type ConsumerOptions, ErrorCode } from "kafka-wire";
import { ApiKey } from "kafka-wire/messages";
import { ApiVersionsServer } from "kafka-wire/messages/api-versions";
import { FetchServer } from "kafka-wire/messages/fetch";
import { ListOffsetsServer } from "kafka-wire/messages/list-offsets";
import { MetadataServer } from "kafka-wire/messages/metadata";
import { OffsetForLeaderEpochServer } from "kafka-wire/messages/offset-for-leader-epoch";
import { encodeBatch } from "kafka-wire/records";
import { decompressLz4 } from "../../../../codec/protocol/records/compression/lz4.ts";
import { concatBytes } from "../../../../codec/protocol/records/concat_bytes.ts";
import {
  type Deployment,
  ONE_BROKER,
  ONE_PARTITION,
  P0,
  P1,
  scenario,
} from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { hang } from "../../../support/promises.ts";
import { slowUnless, splitSweep } from "../../../support/slow.ts";
import {
  appendTransactions,
  EAGER,
  encodeOffsets,
  encodeRecords,
  replaceTopic,
} from "../fixtures.ts";

const ONE_BATCH_PER_FETCH = { maxPartitionFetchBytes: 1 };

/** Changes what brokers return for the partitions of a Fetch. */
function editFetches(t: Deployment, edit: (partition: number, offset: number) => object): void {
  t.on(FetchServer, (request, next) => {
    const response = next(request);
    for (const [i, topic] of response?.responses?.entries() ?? []) {
      for (const [j, result] of topic.partitions!.entries()) {
        const { partition, fetchOffset } = request.topics[i]!.partitions[j]!;
        Object.assign(result, edit(partition, Number(fetchOffset)));
      }
    }
    return response;
  });
}

describe("a consumer without a group", () => {
  const starts: [string, Partial<ConsumerOptions>, number][] = [
    ["the log start by default", {}, 2],
    ["the log start", { from: "start", autoOffsetReset: "latest" }, 2],
    ["an offset inside a batch", { from: 4n }, 4],
    ["the log start if its offset is deleted", { from: 1n, autoOffsetReset: "latest" }, 2],
    ["a time", { from: new Date(4_500) }, 5],
    ["the end if no record is that recent", { from: new Date(99_000) }, 8],
    ["the end", { from: "end" }, 8],
    ['the end with "latest"', { autoOffsetReset: "latest" }, 8],
    ["the position of a listed partition", { partitions: [{ ...P0, from: 6n }], from: 3n }, 6],
  ];
  for (const [name, options, first] of starts) {
    scenario(`starts at ${name}`, async (t) => {
      t.cluster.appendRecords("orders", range(0, 8).map((i) => ({ timestamp: 1_000 * i })));
      t.log().deleteBefore(2n);
      expect(await t.readAll(options)).toEqual(range(first, 8));
      const reader = await t.start(options);
      await t.sleep(1_000);
      t.append(1);
      await t.sleep(1_000);
      expect(reader.offsets()).toEqual(range(first, 9));
    }, ONE_PARTITION);
  }

  scenario("reads only the listed partitions, up to their ends when it connected", async (t) => {
    t.append(3, 0);
    t.append(3, 1);
    const reader = await t.connect({ partitions: [P1], until: "end" });
    t.append(3, 1);
    await reader.read(undefined, 4);
    expect([reader.offsets(0), reader.offsets(1)]).toEqual([[], [0, 1, 2]]);
    expect(reader.network.listOpenSockets()).toEqual([]);
  });

  const failures: [Partial<ConsumerOptions>, RegExp][] = [
    [{ partitions: [P0], from: 9n }, /partition 0 at offset 9.*beyond the end/],
    [
      { partitions: [P0], autoOffsetReset: "none" },
      /partition 0.*no committed offset.*autoOffsetReset/,
    ],
  ];
  for (const [options, message] of failures) {
    scenario(`throws ${message} from each loop until it seeks`, async (t) => {
      t.append(2);
      const reader = await t.connect(options);
      await expect(reader.read()).rejects.toThrow(message);
      await expect(reader.read()).rejects.toThrow(message);
      reader.consumer.seek(P0, "start");
      reader.read();
      await t.untilEqual(() => reader.records.length, 2);
    });
  }

  scenario("keeps the end at which it stops, although the log grows during a pause", async (t) => {
    t.append(2);
    const reader = await t.connect({ until: "end" });
    reader.consumer.pause();
    reader.consumer.seek(P0, 0n);
    t.append(2);
    await t.sleep(8_000);
    reader.consumer.resume();
    await reader.read();
    expect(reader.offsets()).toEqual([0, 1]);
  });
});

describe("gaps in a log", () => {
  // https://github.com/tulios/kafkajs/issues/562
  scenario("are skipped where compaction has removed the end of a batch, or all", async (t) => {
    for (const count of [10, 10, 10, 1]) t.log().append(encodeOffsets(range(0, count)));
    const compacted: Record<number, Uint8Array> = {
      1: encodeOffsets([10, 12], { lastOffset: 19n }),
      2: encodeOffsets([], { baseOffset: 20n, lastOffset: 29n }),
    };
    editFetches(
      t,
      (_, offset) => offset < 30 ? { records: compacted[Math.floor(offset / 10)] } : {},
    );
    const options = { partitions: [P0], ...ONE_BATCH_PER_FETCH };
    expect(await t.readAll({ ...options, from: 11n })).toEqual([12, 30]);
    expect(await t.readAll({ ...options, from: 13n })).toEqual([30]);
  });

  // https://github.com/confluentinc/librdkafka/pull/3369
  for (const [mark, starts] of splitSweep(range(0, 11), 4)) {
    scenario(`hide exactly the aborted records, from every offset${mark}`, async (t) => {
      appendTransactions(t, "ArrCrrArCrA");
      for (const from of starts) {
        const options = { partitions: [P0], from: BigInt(from) };
        const expected = [1, 2, 7].filter((offset) => offset >= from);
        expect(await t.readAll(options)).toEqual(expected);
        expect(await t.readAll({ ...options, ...ONE_BATCH_PER_FETCH })).toEqual(expected);
      }
      expect(await t.readAll({ isolationLevel: "read_uncommitted" })).toEqual([1, 2, 4, 5, 7, 9]);
    });
  }

  scenario("hide the aborted records of every response that a slow reader buffers", async (t) => {
    const reader = await t.start(
      { partitions: [P0] },
      ({ offset }) => offset === 0n && t.sleep(9_000),
    );
    t.append(1);
    for (const i of range(0, 5)) {
      await t.sleep(1_000);
      appendTransactions(t, "rA", BigInt(i));
    }
    t.append(1);
    await t.sleep(5_000);
    expect(reader.offsets()).toEqual([0, 11]);
  });

  // https://github.com/tulios/kafkajs/pull/1256
  scenario("are committed once the record before them is finished", async (t) => {
    appendTransactions(t, "rrrrrCrrrrA");
    const options = { ...EAGER, ...ONE_BATCH_PER_FETCH };
    await t.start(options, ({ offset }) => offset === 4n && t.sleep(15_000));
    await t.sleep(14_000);
    expect(t.committed()).toBe(4);
    await t.untilEqual(() => t.committed(), 11);
  });

  // https://github.com/segmentio/kafka-go/issues/407
  scenario("do not include an open transaction, which is where the log ends", async (t) => {
    t.append(5);
    appendTransactions(t, "rrr");
    const reader = await t.start({ autoOffsetReset: "latest" });
    expect(await t.readAll({ until: "stable" })).toEqual(range(0, 5));
    await t.sleep(3_000);
    expect(reader.consumer.assignment()[0]).toMatchObject({ position: 5n, lag: 0n });
    appendTransactions(t, "C");
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual([5, 6, 7]);
  });
});

// https://github.com/criteo/kafka-sharp/issues/46
describe("a damaged batch", () => {
  scenario("is fetched again if the response has only cut it off, at any byte", async (t) => {
    const { length } = encodeOffsets([0]);
    for (let i = 0; i <= length; i++) t.log().append(encodeOffsets([0]));
    editFetches(t, (partition, offset) => (
      { records: t.log(partition).read(BigInt(offset), { maxBytes: length + offset }) }
    ));
    expect(await t.readAll()).toEqual(range(0, length + 1));
  });

  scenario("whose buffer a handler has transferred is fetched again", async (t) => {
    t.append(3, 0, { bytes: 100 });
    const reader = await t.connect(EAGER);
    const reading = reader.read(({ value }) => {
      structuredClone(value, { transfer: [value!.buffer as ArrayBuffer] });
    });
    await expect(Promise.race([reading, t.sleep(9_000)])).rejects.toThrow(
      /offset 1.*Transfer a copy/,
    );
    await reader.consumer.commit();
    expect(t.committed()).toBe(1);
    reader.read();
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual([0, 1, 2]);
    expect(reader.records.slice(1).map(({ value }) => value!.length)).toEqual([100, 100]);
  });

  scenario(
    "is fetched again if its loop has transferred it, and ended at that record",
    async (t) => {
      t.append(2, 0, { bytes: 100 });
      const reader = await t.connect({ until: "end" });
      for await (const { value } of reader.consumer) {
        structuredClone(value, { transfer: [value!.buffer as ArrayBuffer] });
        break;
      }
      await reader.read();
      expect(reader.records.map(({ value }) => value!.length)).toEqual([100, 100]);
    },
  );

  const init = { baseOffset: 1n, records: [{ timestamp: 0n }] };
  const compressors = { snappy: () => Uint8Array.of(9, 9) };
  const damages = {
    "a wrong checksum": () => encodeOffsets([1]).fill(0xff, 17, 21),
    "bad compression": () => encodeBatch({ ...init, codec: "snappy" }, { compressors }),
  };
  for (const [name, damage] of Object.entries(damages)) {
    scenario(`with ${name} stops the loop there, until the application seeks`, async (t) => {
      const records = concatBytes([encodeOffsets([0]), await damage(), encodeOffsets([2])]);
      t.append(3);
      editFetches(t, (partition, offset) => {
        const start = offset * encodeOffsets([0]).length;
        return partition === 0 && offset < 2 ? { records: records.subarray(start) } : {};
      });
      const reader = await t.connect(EAGER);
      // This record arrives in a Fetch that was sent before the damage was found.
      const appendAndWait = () => (t.append(1), t.sleep(1_000));
      const error = { reason: "CORRUPT_BATCH", ...P0, offset: 1n };
      const reading = reader.read(({ offset }) => offset === 0n && appendAndWait());
      await expect(Promise.race([reading, t.sleep(9_000)])).rejects.toMatchObject(error);
      await expect(reader.read()).rejects.toMatchObject(error);
      await reader.consumer.commit();
      expect(t.committed()).toBe(1);
      reader.consumer.seek(P0, 2n);
      reader.read();
      await t.sleep(1_000);
      expect(reader.offsets()).toEqual([0, 2, 3]);
    });
  }
});

describe("fetching", () => {
  // https://github.com/tulios/kafkajs/issues/849
  for (const [topic, partition] of [["orders", 1], ["refunds", 0]] as const) {
    scenario(
      `reaches a large batch in ${topic}-${partition} while orders-0 is busy${
        slowUnless(topic === "orders")
      }`,
      async (t) => {
        t.append(200);
        t.append(1, partition, { topic, bytes: 50_000 });
        // Small responses never fill the buffer of the busy partition.
        const log = t.log();
        const read = log.read.bind(log);
        log.read = (offset, limits) => read(offset, { ...limits, maxBytes: 100 });
        const options = { topics: ["orders", "refunds"], maxPartitionFetchBytes: 10_000 };
        const reader = await t.start(options);
        await t.untilEqual(() => reader.records.length, 201);
        expect(reader.records.findIndex(({ value }) => value!.length > 1)).toBeLessThan(10);
      },
      { ...ONE_BROKER, topics: [{ name: "orders", partitions: 2 }, { name: "refunds" }] },
    );
  }

  scenario("does not let idle partitions delay a backlog", async (t) => {
    t.append(200, 0, { bytes: 1_000 });
    const reader = await t.start({ maxPartitionFetchBytes: 5_000 }, () => t.sleep(5));
    await t.untilEqual(() => reader.records.length, 200, 1_500);
  }, ONE_BROKER);

  scenario("does not spin behind a backlog if compaction has removed a log's end", async (t) => {
    t.append(20, 0, { bytes: 1_000 });
    const gap = { highWatermark: 5n, lastStableOffset: 5n };
    let count = 0;
    editFetches(t, (partition) => partition === 1 && ++count < 1_000 ? gap : {});
    await t.start({ maxPartitionFetchBytes: 5_000 }, () => t.sleep(1_000));
    await t.sleep(5_000);
    expect(count).toBeLessThan(50);
  }, ONE_BROKER);

  // https://github.com/dpkp/kafka-python/issues/1571
  scenario("backs off while a broker returns only batches from before the offset", async (t) => {
    t.append(3);
    let count = 0;
    editFetches(t, () => ++count < 200 ? { records: encodeOffsets([0]) } : {});
    const reader = await t.start({ partitions: [{ ...P0, from: 1n }] });
    await t.sleep(5_000);
    expect(count).toBeLessThan(20);
    count = 200;
    await t.untilEqual(() => reader.records.length, 2);
  });

  // https://github.com/IBM/sarama/pull/1383
  scenario("does not report the empty response of a broker that throttles it", async (t) => {
    t.append(3);
    let count = 0;
    const throttled = { throttleTimeMs: 1_000, responses: [] };
    t.on(FetchServer, (request, next) => count++ < 3 ? throttled : next(request));
    const reader = await t.start({ partitions: [P0] });
    await t.untilEqual(() => reader.records.length, 3);
    expect(reader.events("retrying")).toEqual([]);
    expect(t.clock.nowMs()).toBeGreaterThan(3_000);
  });

  scenario("repeats a ListOffsets request that has returned no offset", async (t) => {
    t.append(3);
    let count = 0;
    t.on(ListOffsetsServer, (request, next) => {
      const response = next(request)!;
      if (count++ < 2) Object.assign(response.topics![0]!.partitions![0]!, { offset: -1n });
      return response;
    });
    expect(await t.readAll({ partitions: [P0] })).toEqual([0, 1, 2]);
  });

  // https://github.com/twmb/franz-go/issues/1272
  scenario(
    "stays within fetchMaxBytes of a slow handler, however many partitions [slow]",
    async (t) => {
      for (const partition of range(0, 30)) t.append(20, partition, { bytes: 10_000 });
      let fetchedBytes = 0;
      t.on(FetchServer, (request, next) => {
        const response = next(request);
        for (const { records } of response?.responses?.[0]?.partitions ?? []) {
          fetchedBytes += records!.length;
        }
        return response;
      });
      let maxAhead = 0;
      const options = { fetchMaxBytes: 200_000, maxPartitionFetchBytes: 10 * 10_072 };
      const reader = await t.start(options, () => {
        maxAhead = Math.max(maxAhead, fetchedBytes - 10_072 * reader.records.length);
        return t.sleep(200);
      });
      await t.untilEqual(() => reader.records.length, 100, 30_000);
      expect(maxAhead).toBeLessThan(3 * options.fetchMaxBytes);
      await t.untilEqual(() => reader.records.length, 600, 110_000);
    },
    { ...ONE_BROKER, topics: [{ name: "orders", partitions: 30 }] },
  );

  scenario("alternates between the partitions of a slow handler", async (t) => {
    for (const partition of [0, 1]) t.append(3, partition);
    const reader = await t.connect({ until: "end" });
    await reader.read(() => t.sleep(200));
    expect(reader.records.map(({ offset }) => Number(offset))).toEqual([0, 0, 1, 1, 2, 2]);
  }, ONE_BROKER);

  scenario("passes a batch above fetchMaxBytes to one handler at a time", async (t) => {
    t.log().append(encodeOffsets(range(0, 20)));
    const reader = await t.start({ fetchMaxBytes: 100 }, hang, 2);
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual([0]);
  });

  scenario("does not let a slow partition's backlog keep records from an idle loop", async (t) => {
    t.append(40, 0, { bytes: 1_000 });
    const handle = ({ partition }: { partition: number }) => partition === 0 && t.sleep(10_000);
    const reader = await t.start({ fetchMaxBytes: 10_000 }, handle, 2);
    await t.sleep(3_000);
    t.append(3, 1, { bytes: 8_000 });
    await t.untilEqual(() => reader.offsets(1).length, 3, 3_000);
  }, ONE_BROKER);

  scenario("requests no more than fits into receiveMaxFrameBytes", async (t) => {
    for (const partition of [0, 1]) t.append(2, partition, { bytes: 4_000 });
    expect(await t.readAll({ receiveMaxFrameBytes: 10_000 })).toEqual([0, 1]);
  }, ONE_BROKER);

  scenario("throws at a batch that can never fit into receiveMaxFrameBytes", async (t) => {
    t.append(1, 0, { bytes: 20_000 });
    await expect(t.readAll({ receiveMaxFrameBytes: 10_000 })).rejects.toThrow(
      /receiveMaxFrameBytes/,
    );
  }, ONE_BROKER);

  scenario("backs off and reports it while the leader refers to another replica", async (t) => {
    t.append(1);
    let count = 0;
    editFetches(t, () => ++count < 200 ? { records: null, preferredReadReplica: 2 } : {});
    const reader = await t.start({ partitions: [P0] });
    await t.sleep(5_000);
    expect(count).toBeLessThan(20);
    expect(Object(reader.events("retrying")[0]).error.message).toMatch(/refers to node 2/);
  });

  // https://github.com/confluentinc/confluent-kafka-javascript/issues/528
  scenario("drops the buffer of a paused partition for room, and loses nothing", async (t) => {
    t.append(200, 0, { bytes: 100 });
    const reader = await t.start({ fetchMaxBytes: 10_000 }, (record) => {
      if (record.partition === 0 && record.offset === 19n) reader.consumer.pause(record);
    });
    await t.sleep(1_000);
    t.append(200, 1, { bytes: 100 });
    await t.sleep(1_000);
    expect([reader.offsets(0), reader.offsets(1)]).toEqual([range(0, 20), range(0, 200)]);
    reader.consumer.resume(P0);
    await t.sleep(1_000);
    expect(reader.offsets(0)).toEqual(range(0, 200));
  });

  // https://github.com/platformatic/kafka/pull/321
  scenario("uses no session, and ignores a partition that it has not requested", async (t) => {
    t.append(2, 0);
    t.append(2, 1);
    t.on(FetchServer, (request, next) => {
      const [topic] = request.topics;
      const extra = { ...topic!.partitions[0]!, partition: 1, fetchOffset: 0n };
      return next({
        ...request,
        topics: [{ ...topic!, partitions: [...topic!.partitions, extra] }],
      });
    });
    const reader = await t.connect({ partitions: [P0], until: "end" });
    await reader.read();
    expect(reader.records).toMatchObject([P0, P0]);
    expect(reader.requests("Fetch")).toMatchObject([{ sessionId: 0, sessionEpoch: -1 }]);
  }, ONE_BROKER);

  // https://github.com/apache/kafka/pull/6407
  for (const api of ["ListOffsets", "Fetch"]) {
    scenario(`ignores a ${api} response from before a seek`, async (t) => {
      t.append(60);
      if (api === "Fetch") t.setCommitted(999);
      const reader = await t.start(EAGER);
      reader.network.held.add(api);
      await t.until(() => reader.requests(api).length > 0);
      reader.consumer.seek(P0, 50n);
      reader.network.release();
      await t.sleep(2_000);
      expect(reader.offsets()).toEqual(range(50, 60));
      expect(reader.events("offsetReset")).toEqual([]);
    });
  }
});

describe("a position that is no longer in the log", () => {
  const resets = [
    ["earliest", 3, 8],
    ["earliest", 11, 8],
    ["latest", 7, 8],
    ["latest", 11, 10],
  ] as const;
  for (const [autoOffsetReset, from, to] of resets) {
    scenario(`moves from ${from} to ${to} with "${autoOffsetReset}", with an event`, async (t) => {
      t.append(10);
      t.setCommitted(from);
      t.log().deleteBefore(8n);
      const reader = await t.start({ ...EAGER, autoOffsetReset });
      await t.untilEqual(() => t.committed(), 10);
      expect(reader.offsets()).toEqual(range(to, 10));
      expect(reader.events("offsetReset")).toMatchObject([{
        ...P0,
        from: BigInt(from),
        to: BigInt(to),
      }]);
    });
  }

  scenario('makes the loop throw with "none"', async (t) => {
    t.append(10);
    t.setCommitted(3);
    t.setCommitted(0, 1);
    t.log().deleteBefore(8n);
    const reader = await t.connect({ ...EAGER, autoOffsetReset: "none" });
    await expect(reader.read()).rejects.toMatchObject({ reason: "NO_OFFSET", ...P0, offset: 3n });
  });

  scenario('makes each loop throw with "none" if its topic was created again', async (t) => {
    t.append(2);
    const reader = await t.connect({ partitions: [P0], from: "start", autoOffsetReset: "none" });
    const reading = reader.read();
    await t.untilEqual(() => reader.records.length, 2);
    replaceTopic(t, 5);
    await expect(reading).rejects.toThrow(/"orders".*created again/);
    await expect(reader.read()).rejects.toMatchObject({ reason: "NO_OFFSET" });
  });

  for (const end of [90, 120]) {
    scenario(`moves back to where a new leader has diverged, if that ends at ${end}`, async (t) => {
      t.append(100);
      const reader = await t.start(EAGER);
      await t.untilEqual(() => t.committed(), 100);
      t.cluster.truncate("orders", 0, 90n);
      t.append(end - 90);
      await t.untilEqual(() => t.committed(), end);
      expect(reader.events("truncated")).toMatchObject([{ ...P0, from: 100n, to: 90n }]);
      expect(reader.offsets()).toEqual([...range(0, 100), ...range(90, end)]);
    });
  }

  scenario("is detected by the next member, from the epoch of the commit", async (t) => {
    t.append(10);
    const first = await t.start(EAGER);
    await t.untilEqual(() => t.committed(), 10);
    await first.consumer.close();
    t.cluster.truncate("orders", 0, 8n);
    t.append(4);
    const strict = await t.connect({ ...EAGER, autoOffsetReset: "none" });
    await expect(strict.read()).rejects.toThrow(/lost the records from offset 8/);
    await strict.consumer.close();
    const second = await t.start(EAGER);
    await t.sleep(1_000);
    expect(second.offsets()).toEqual(range(8, 12));
  });

  // https://github.com/apache/kafka/pull/14454
  scenario("is not assumed because a former leader lacks the committed offset", async (t) => {
    t.moveLeader();
    t.append(10);
    t.cluster.offsets.commit("g", { ...P0, offset: 8n, leaderEpoch: 1, metadata: "" });
    const isStale = () => t.clock.nowMs() < 3_000;
    t.on(MetadataServer, (request, next) => {
      const response = next(request);
      const [partition] = response?.topics?.[0]?.partitions ?? [];
      if (partition && isStale()) Object.assign(partition, { leaderEpoch: 0 });
      return response;
    });
    t.on(OffsetForLeaderEpochServer, (request, next) => {
      const partitions = [{ errorCode: 0, partition: 0, leaderEpoch: -1, endOffset: -1n }];
      return isStale() ? { topics: [{ topic: "orders", partitions }] } : next(request);
    });
    const outOfRange = { errorCode: ErrorCode.OFFSET_OUT_OF_RANGE };
    editFetches(t, (partition) => partition === 0 && isStale() ? outOfRange : {});
    const reader = await t.start(EAGER);
    await t.untilEqual(() => t.committed(), 10);
    expect(reader.offsets()).toEqual([8, 9]);
  });

  scenario("is not checked for if the brokers lack OffsetForLeaderEpoch", async (t) => {
    t.on(ApiVersionsServer, (request, next) => {
      const response = next(request)!;
      const apiKeys = response.apiKeys!.filter((it) => it.apiKey !== ApiKey.OffsetForLeaderEpoch);
      return { ...response, apiKeys };
    });
    t.append(2);
    const reader = await t.start();
    await t.untilEqual(() => reader.records.length, 2);
    t.moveLeader();
    t.append(2);
    await t.untilEqual(() => reader.records.length, 4);
  });

  // https://github.com/twmb/franz-go/issues/1331
  scenario("is detected after a time without a leader", async (t) => {
    t.append(100);
    const reader = await t.start();
    await t.untilEqual(() => reader.records.length, 100);
    let isLeaderless = true;
    t.on(MetadataServer, (request, next) => {
      const response = next(request);
      const partition = isLeaderless && response?.topics?.[0]?.partitions?.[0];
      if (partition) Object.assign(partition, { leaderId: -1, leaderEpoch: -1 });
      return response;
    });
    const removeFault = t.fail("Fetch", ErrorCode.NOT_LEADER_OR_FOLLOWER, { times: Infinity });
    await t.sleep(2_000);
    removeFault();
    await t.sleep(10_000);
    t.cluster.truncate("orders", 0, 90n);
    t.append(30);
    isLeaderless = false;
    await t.untilEqual(() => reader.records.length, 130, 5_000);
    expect(reader.events("truncated")).toMatchObject([{ from: 100n, to: 90n }]);
  });

  scenario("is not reported after elections during which nothing was written", async (t) => {
    t.append(5);
    t.moveLeader();
    // As in Kafka, the end has the current leader's epoch, which the next leader has never seen.
    const reader = await t.start({ from: "end" });
    await t.sleep(1_000);
    t.moveLeader();
    await t.sleep(2_000);
    t.append(1);
    await t.sleep(1_000);
    expect(reader.events("truncated")).toEqual([]);
    expect(reader.offsets()).toEqual([5]);
  });

  scenario("is not reported after a commit of the first record of an epoch", async (t) => {
    t.append(5);
    t.moveLeader();
    t.append(2);
    const { consumer } = await t.connect(EAGER);
    let last;
    for await (last of consumer) if (last.offset === 5n) break;
    await consumer.commit(last);
    await consumer.close();
    const next = await t.start(EAGER);
    await t.sleep(1_000);
    expect(next.offsets()).toEqual([6]);
  });

  scenario("is replaced in the buffer without an event if it was not delivered yet", async (t) => {
    t.append(10);
    const reader = await t.start({}, ({ offset }) => offset === 2n && t.sleep(5_000));
    await t.sleep(1_000);
    t.cluster.truncate("orders", 0, 6n);
    t.append(1, 0, { bytes: 2 });
    await t.sleep(6_000);
    expect(reader.records.map(({ value }) => value!.length)).toEqual([1, 1, 1, 1, 1, 1, 2]);
    expect(reader.events("truncated")).toEqual([]);
  });
});

describe("a leader that fails", () => {
  const failures: Record<string, (t: Deployment, leaderId: number) => void> = {
    "moves": (t) => t.moveLeader(),
    "stops": (t, id) => t.cluster.stop(id),
    "freezes": (t, id) => (t.cluster.freeze(id), t.cluster.controller.fence(id)),
  };
  for (const [name, fail] of Object.entries(failures)) {
    scenario(`is replaced when it ${name}, also if the handler is busy`, async (t) => {
      t.append(1);
      const reader = await t.start({}, hang);
      await t.sleep(1_000);
      fail(t, t.cluster.findLeader("orders", 0));
      t.append(2);
      await t.untilEqual(() => reader.consumer.assignment()[0]!.lag, 3n, 45_000);
    });
  }
});

describe('a reader with until: "end"', () => {
  scenario("ends where a new leader has truncated the log", async (t) => {
    t.append(100);
    const reader = await t.connect({ partitions: [P0], until: "end", maxPartitionFetchBytes: 1 });
    await reader.read(({ offset }) => offset === 50n && t.cluster.truncate("orders", 0, 40n));
    expect(reader.events("truncated")).toMatchObject([{ to: 40n }]);
  });

  scenario("ends if a new leader has lost records that it has not fetched yet", async (t) => {
    t.append(100);
    const reader = await t.connect({ partitions: [P0], until: "end", maxPartitionFetchBytes: 1 });
    await reader.read(({ offset }) => offset === 10n && t.cluster.truncate("orders", 0, 40n));
    expect(reader.offsets()).toEqual(range(0, 40));
  });

  for (const topic of ["orders", /^orders$/]) {
    for (const isCreatedAgain of [false, true]) {
      const change = isCreatedAgain ? "replaced" : "deleted";
      scenario(`throws if ${topic} is ${change} before its end`, async (t) => {
        t.append(10);
        const reader = await t.connect({ topics: [topic], until: "end", ...ONE_BATCH_PER_FETCH });
        const reading = reader.read(({ offset }) => {
          if (offset === 0n) t.cluster.deleteTopic("orders");
          if (offset === 0n && isCreatedAgain) {
            t.cluster.createTopic({ name: "orders", partitions: 2 });
          }
        });
        await expect(reading).rejects.toThrow(
          /"orders", partition 0.*(UNKNOWN_TOPIC|not list the topic|created again)/,
        );
        expect(t.clock.nowMs()).toBeLessThan(10_000);
      });
    }
  }
});

describe("a listed partition", () => {
  scenario("makes the loop throw if its topic is created again without it", async (t) => {
    const reading = (await t.connect({ partitions: [P1] })).read();
    await t.sleep(1_000);
    replaceTopic(t, 0);
    await expect(reading).rejects.toThrow(/partition 1.*does not list the partition/);
  });
});

describe("compressed batches", () => {
  scenario("with very many empty headers stay bytes until a record is taken", async (t) => {
    const producer = await t.connectProducer({ compressionType: "lz4" });
    const headers = Array(10_000).fill({ key: "", value: null });
    for (const _ of range(0, 3)) await producer.send({ ...P0, value: null, headers });
    const { consumer } = await t.start({}, hang);
    await t.sleep(1_000);
    // A header has two bytes.
    expect(consumer.metrics().bufferedBytes).toBeLessThan(70_000);
  });

  scenario("of many headers are not decoded for all loops at once [slow]", async (t) => {
    const producer = await t.connectProducer({ compressionType: "lz4" });
    const headers = Array(100_000).fill({ key: "", value: null });
    const large = encodeRecords([{ timestamp: 0n, headers }]);
    for (const partition of range(0, 12)) await producer.send({ ...P0, partition, value: null });
    const lz4 = () => large;
    const reader = await t.start({ decompressors: { lz4 } }, () => t.sleep(2_000), 12);
    await t.sleep(1_900);
    // Each counts as 20 MB, and unfinished records can take 128 MiB.
    expect(reader.records.length).toBeLessThanOrEqual(7);
    await t.untilEqual(() => reader.records.length, 12);
  }, { topics: [{ name: "orders", partitions: 12 }] });

  scenario("are decompressed one at a time, however many loops wait", async (t) => {
    const producer = await t.connectProducer({ compressionType: "lz4" });
    for (const _ of range(0, 4)) await producer.send({ ...P0, value: new Uint8Array(10_000) });
    const steps: string[] = [];
    const lz4 = async (block: Uint8Array) => {
      steps.push("start");
      await t.sleep(100);
      steps.push("end");
      return decompressLz4(block);
    };
    const reader = await t.connect({ decompressors: { lz4 }, maxPartitionFetchBytes: 5_000 });
    for (const _ of range(0, 3)) reader.read();
    await t.untilEqual(() => reader.records.length, 4, 1_000);
    expect(steps).toEqual(range(0, 4).flatMap(() => ["start", "end"]));
  });

  scenario("above 64 MiB are readable with the option that the error names", async (t) => {
    const bytes = encodeRecords([{ timestamp: 0n, value: new Uint8Array(65 << 20) }]);
    const producer = await t.connectProducer({ compressionType: "lz4" });
    await producer.send({ ...P0, value: "stands for the large record" });
    const decompressors = { lz4: () => bytes };
    await expect(t.readAll({ decompressors })).rejects.toThrow(/Increase fetchMaxBytes/);
    expect(await t.readAll({ decompressors, fetchMaxBytes: 70 << 20 })).toEqual([0]);
  });

  scenario("are not decompressed much beyond fetchMaxBytes", async (t) => {
    const producer = await t.connectProducer({
      compressionType: "lz4", // Each batch of 200 kB shrinks to about 1 kB.
      batchSize: 1_000_000,
    });
    const value = new Uint8Array(10_000);
    await Promise.all(range(0, 400).map((i) => producer.send({ ...P0, partition: i % 20, value })));
    let decompressed = 0;
    const lz4 = (block: Uint8Array) => (decompressed++, decompressLz4(block));
    const options = { fetchMaxBytes: 600_000, decompressors: { lz4 } };
    const reader = await t.start(options, () => t.sleep(200));
    await t.until(() => reader.records.length >= 30);
    expect(decompressed).toBeLessThanOrEqual(4);
    // The two partitions that have been decompressed alternate.
    expect(reader.records.slice(0, 6).map(({ offset }) => Number(offset)))
      .toEqual([0, 0, 1, 1, 2, 2]);
    await t.untilEqual(() => reader.records.length, 400, 100_000);
  }, { topics: [{ name: "orders", partitions: 20 }] });
});

describe("the lag", () => {
  scenario("keeps growing while a partition is paused or its handler is stuck", async (t) => {
    t.append(10, 0, { bytes: 1_000 });
    const reader = await t.start({ maxPartitionFetchBytes: 2_000 }, hang);
    reader.consumer.pause(P1);
    await t.sleep(2_000);
    t.append(90);
    t.append(7, 1);
    await t.sleep(6_000);
    expect(reader.consumer.assignment().map(({ lag }) => lag)).toEqual([100n, 7n]);
  });

  scenario("is unknown while the leader does not report the end", async (t) => {
    const { consumer } = await t.start({ partitions: [P0] });
    await t.sleep(1_000);
    const repairs = ["Fetch", "ListOffsets"].map((api) =>
      t.fail(api, ErrorCode.KAFKA_STORAGE_ERROR, { times: Infinity })
    );
    await t.sleep(15_000);
    expect(consumer.assignment()[0]!.lag).toBeUndefined();
    for (const repair of repairs) repair();
    await t.untilEqual(() => consumer.assignment()[0]!.lag, 0n);
  });

  scenario("of a group is 0 once a transaction has committed the last input", async (t) => {
    const producer = await t.connectProducer({ transactionalId: "copy" });
    await producer.transaction((transaction) => transaction.send({ ...P0, value: "paid" }));
    const { consumer } = await t.connect({ ...EAGER, enableAutoCommit: false });
    for await (const input of consumer.batches()) {
      await producer.transaction(() => {}, { input });
      break;
    }
    expect(t.committed()).toBe(2);
  });
});
