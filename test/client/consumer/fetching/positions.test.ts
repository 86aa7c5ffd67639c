import { describe, expect } from "vitest";
import { type Consumer, type ConsumerOptions, type ConsumerRecord, ErrorCode } from "kafka-wire";
import { MetadataServer } from "kafka-wire/messages/metadata";
import { ZERO_UUID } from "../../../../codec/protocol/wire/mod.ts";
import {
  type Deployment,
  ONE_PARTITION,
  P0,
  P1,
  type Reader,
  scenario,
  TWO_TOPICS,
} from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { EAGER, encodeOffsets, replaceTopic } from "../fixtures.ts";

const LATEST: Partial<ConsumerOptions> = {
  ...EAGER,
  autoOffsetReset: "latest",
  enableAutoCommit: false,
  heartbeatIntervalMs: 500,
};

async function rebalance(t: Deployment, reader: Reader): Promise<void> {
  const { length } = reader.events("assigned");
  t.fail("Heartbeat", ErrorCode.REBALANCE_IN_PROGRESS);
  await t.until(() => reader.events("assigned").length > length, 5_000);
  await t.sleep(1_000);
}

function hideTopicIds(t: Deployment, isHidden: () => boolean): void {
  t.on(MetadataServer, (request, next) => {
    const response = next(request)!;
    const topics = response.topics!.map((it) => ({ ...it, topicId: ZERO_UUID }));
    return isHidden() ? { ...response, topics } : response;
  });
}

async function runTransaction(t: Deployment, input: ConsumerRecord[]): Promise<void> {
  const producer = await t.connectProducer({ transactionalId: "copy" });
  await producer.transaction(() => {}, { input });
}

describe("the first position without a group", () => {
  scenario("is that of each listed partition, in its own topic", async (t) => {
    t.append(4, 0);
    t.append(4, 1);
    t.append(4, 0, { topic: "refunds" });
    const reader = await t.connect({
      partitions: [{ ...P0, from: 1n }, { ...P1, from: 2n }, { ...P0, topic: "refunds", from: 3n }],
      until: "end",
    });
    await reader.read();
    expect([reader.offsets(0), reader.offsets(1), reader.offsets(0, "refunds")])
      .toEqual([[1, 2, 3], [2, 3], [3]]);
  }, TWO_TOPICS);

  scenario("is the end at the time of connecting, for a listed partition", async (t) => {
    t.append(2);
    const reader = await t.start({ partitions: [{ ...P0, from: "end" }] });
    t.append(1);
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual([2]);
  });

  scenario("is not moved on by the retry for another partition's end", async (t) => {
    const errorCode = ErrorCode.OFFSET_NOT_AVAILABLE;
    t.cluster.injectFault({ kind: "error", api: "ListOffsets", errorCode, times: 3, ...P1 });
    t.sleep(200).then(() => t.append(1));
    const reader = await t.start({ from: "end" });
    await t.untilEqual(() => reader.records.length, 1, 1_000);
  });

  for (const from of [2n, "end"] as const) {
    scenario(`is the start of a partition that is added later, despite ${from}`, async (t) => {
      t.append(3);
      const reader = await t.start({ from, metadataMaxAgeMs: 1_000 });
      t.cluster.addPartitions({ name: "orders", partitions: 1 }, false);
      t.append(3, 1);
      await t.sleep(3_000);
      expect(reader.offsets(1)).toEqual([0, 1, 2]);
    }, ONE_PARTITION);
  }

  scenario("includes a record that is written during the search for a time", async (t) => {
    t.cluster.appendRecords("orders", [{ timestamp: 1 }]);
    const reader = await t.connect();
    await t.sleep(100);
    reader.network.onRequest = ({ apiName, body }) => {
      const isSearch = apiName === "ListOffsets" && body.topics[0]!.partitions[0]!.timestamp;
      if (isSearch === 5n) t.cluster.appendRecords("orders", [{ timestamp: 9 }]);
    };
    reader.consumer.seek(P0, new Date(5));
    reader.read();
    await t.sleep(2_000);
    expect(reader.offsets()).toEqual([1]);
  }, ONE_PARTITION);
});

describe("connecting while an end cannot be found", () => {
  scenario('rejects with until: "end", but only at defaultApiTimeoutMs', async (t) => {
    const errorCode = ErrorCode.OFFSET_NOT_AVAILABLE;
    t.fail("ListOffsets", errorCode, { times: Infinity });
    const connecting = t.connect({ until: "end", defaultApiTimeoutMs: 15_000 });
    const elapsedMs = await t.measure(expect(connecting).rejects.toMatchObject({ errorCode }));
    expect(elapsedMs).toBeGreaterThan(13_000);
  }, ONE_PARTITION);

  scenario('succeeds with "latest" within 10 seconds', async (t) => {
    t.fail("ListOffsets", ErrorCode.OFFSET_NOT_AVAILABLE, { times: Infinity });
    expect(await t.measure(t.connect(LATEST))).toBeLessThan(10_500);
  }, ONE_PARTITION);

  scenario('rejects with "latest" if that is denied', async (t) => {
    t.fail("ListOffsets", ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    await expect(t.connect(LATEST)).rejects.toThrow(/partition 0: .*AUTHORIZATION_FAILED/);
  }, ONE_PARTITION);
});

describe('a member with "latest" that has not committed', () => {
  async function readThree(t: Deployment, options?: Partial<ConsumerOptions>): Promise<Reader> {
    t.append(1);
    const reader = await t.start({ ...LATEST, ...options });
    t.append(3);
    await t.untilEqual(() => reader.records.length, 3, 1_000);
    return reader;
  }

  const ways: Record<string, (t: Deployment, reader: Reader) => Promise<unknown>> = {
    "commit()": (_, { consumer }) => consumer.commit(),
    "commit(record)": (_, { consumer, records }) => consumer.commit(records.at(-1)),
    commitOffsets: (_, { consumer }) => consumer.commitOffsets([{ ...P0, offset: 5n }]),
    transaction: (t, { records }) => runTransaction(t, records.slice(-1)),
  };
  for (const [name, commit] of Object.entries(ways)) {
    scenario(`stays where it is at its first ${name} after a rebalance`, async (t) => {
      const reader = await readThree(t);
      await rebalance(t, reader);
      t.append(1);
      await t.untilEqual(() => reader.records.length, 4, 2_000);
      await commit(t, reader);
      await t.sleep(1_000);
      expect([reader.offsets(), t.committed()]).toEqual([[1, 2, 3, 4], 5]);
    }, ONE_PARTITION);
  }

  scenario("goes back once for transactions whose input is from before a rebalance", async (t) => {
    const reader = await readThree(t);
    await rebalance(t, reader);
    for (const input of [reader.records.slice(0, 2), reader.records.slice(2)]) {
      await expect(runTransaction(t, input)).rejects.toMatchObject({ reason: "NOT_ASSIGNED" });
      await t.sleep(1_000);
      expect(reader.offsets()).toEqual([1, 2, 3, 1, 2, 3]);
    }
  }, ONE_PARTITION);

  scenario("goes back for such input after another partition has been committed", async (t) => {
    const reader = await readThree(t);
    await rebalance(t, reader);
    await reader.consumer.commitOffsets([{ ...P1, offset: 0n }]);
    await expect(runTransaction(t, reader.records)).rejects.toThrow(/no longer owns/);
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual([1, 2, 3, 1, 2, 3]);
  });

  scenario(
    "goes back no further than to such input, because older records may be gone",
    async (t) => {
      const reader = await readThree(t);
      await rebalance(t, reader);
      t.log().deleteBefore(2n);
      await expect(runTransaction(t, reader.records.slice(2))).rejects.toThrow(/no longer owns/);
      await t.sleep(1_000);
      expect(reader.offsets()).toEqual([1, 2, 3, 3]);
    },
    ONE_PARTITION,
  );

  scenario("lets no later transaction commit past such input", async (t) => {
    const reader = await readThree(t);
    await rebalance(t, reader);
    t.append(1);
    await t.untilEqual(() => reader.records.length, 4, 2_000);
    const producer = await t.connectProducer({ transactionalId: "slow" });
    const [input, later] = [reader.records.slice(0, 3), reader.records.slice(3)];
    producer.transaction(() => t.sleep(5_000));
    const queued = expect(producer.transaction(() => {}, { input })).rejects.toThrow();
    await expect(runTransaction(t, later)).rejects.toMatchObject({ reason: "STALE_RECORD" });
    await queued;
    expect([reader.offsets(), t.committed()]).toEqual([[1, 2, 3, 4, 1, 2, 3, 4], undefined]);
  }, ONE_PARTITION);

  scenario("does not go back for such input if it has come again already", async (t) => {
    const reader = await readThree(t, { acknowledgementMode: "explicit" });
    t.fail("Heartbeat", ErrorCode.ILLEGAL_GENERATION);
    await t.untilEqual(() => reader.records.length, 6);
    await expect(runTransaction(t, reader.records.slice(0, 3))).rejects.toThrow(/no longer owns/);
    await runTransaction(t, reader.records.slice(3, 6));
    expect([reader.offsets(), t.committed()]).toEqual([[1, 2, 3, 1, 2, 3], 4]);
  }, ONE_PARTITION);

  const reasons: Record<string, (consumer: Consumer) => unknown> = {
    "the group has an offset": (consumer) => consumer.commitOffsets([{ ...P0, offset: 2n }]),
    "it has sought": (consumer) => consumer.seek(P0, 4n),
  };
  for (const [name, prepare] of Object.entries(reasons)) {
    scenario(`does not go back for such input if ${name}`, async (t) => {
      const reader = await readThree(t);
      await rebalance(t, reader);
      await prepare(reader.consumer);
      await expect(runTransaction(t, reader.records)).rejects.toThrow(/no longer owns/);
      await t.sleep(1_000);
      expect(reader.offsets()).toEqual([1, 2, 3]);
    }, ONE_PARTITION);
  }

  for (const [name, commit] of Object.entries(ways)) {
    scenario(`reads the records of a failed ${name} again after a rebalance`, async (t) => {
      const reader = await readThree(t);
      t.fail("OffsetCommit", ErrorCode.INVALID_COMMIT_OFFSET_SIZE);
      t.fail("TxnOffsetCommit", ErrorCode.INVALID_COMMIT_OFFSET_SIZE);
      await expect(commit(t, reader)).rejects.toThrow(/INVALID_COMMIT_OFFSET_SIZE/);
      await t.sleep(1_000);
      const { length } = reader.records;
      await rebalance(t, reader);
      expect(reader.offsets().slice(length)).toEqual([1, 2, 3]);
    }, ONE_PARTITION);
  }

  scenario("repeats the input of a transaction that begins in mid-rebalance", async (t) => {
    const reader = await readThree(t);
    t.cluster.injectFault({ kind: "slow", api: "JoinGroup", delayMs: 2_000 });
    const rebalancing = rebalance(t, reader);
    await t.untilEqual(() => reader.owned.length, 0);
    await expect(runTransaction(t, reader.records)).rejects.toThrow(/no longer owns/);
    await rebalancing;
    expect(reader.offsets()).toEqual([1, 2, 3, 1, 2, 3]);
  }, ONE_PARTITION);

  scenario("leaves its records to its replacement if resetOffsets came first", async (t) => {
    await (await t.connectAdmin()).resetOffsets("g", { topic: "orders", to: "end" });
    const first = await t.start(LATEST);
    t.append(4);
    await t.untilEqual(() => first.records.length, 4);
    await first.consumer.close();
    const next = await t.start(LATEST);
    await t.sleep(5_000);
    expect(next.offsets()).toEqual([0, 1, 2, 3]);
  }, ONE_PARTITION);

  scenario("repeats its unfinished record after a rebalance", async (t) => {
    const reader = await t.connect(LATEST);
    t.append(3);
    reader.read(async ({ signal }) => {
      if (reader.records.length !== 2) return;
      t.fail("Heartbeat", ErrorCode.ILLEGAL_GENERATION);
      await t.until(() => signal.aborted, 2_000);
    });
    await t.sleep(4_000);
    expect(reader.offsets()).toEqual([0, 1, 1, 2]);
  }, ONE_PARTITION);

  for (const hadIds of [false, true]) {
    scenario(`repeats nothing if topic IDs ${hadIds ? "vanish" : "appear"}`, async (t) => {
      let hasIds = hadIds;
      hideTopicIds(t, () => !hasIds);
      const onPartitionsRevoked = () => void t.sleep(1).then(() => hasIds = !hadIds);
      const reader = await readThree(t, { metadataMaxAgeMs: 500, onPartitionsRevoked });
      t.cluster.injectFault({ kind: "slow", api: "JoinGroup", delayMs: 2_000 });
      await rebalance(t, reader);
      t.append(1);
      await t.sleep(1_000);
      expect(reader.offsets()).toEqual([1, 2, 3, 4]);
    }, ONE_PARTITION);
  }

  scenario("starts a topic without an ID at its beginning after it was missing", async (t) => {
    hideTopicIds(t, () => true);
    const reader = await readThree(t, { metadataMaxAgeMs: 500 });
    t.cluster.deleteTopic("orders");
    await t.untilEqual(() => reader.owned.length, 0);
    t.cluster.createTopic({ name: "orders" });
    t.append(6);
    await t.sleep(10_000);
    expect(reader.offsets()).toEqual([1, 2, 3, ...range(0, 6)]);
  }, ONE_PARTITION);

  scenario("starts a topic at its beginning if it is replaced after it got an ID", async (t) => {
    t.append(2);
    hideTopicIds(t, () => t.clock.nowMs() < 500);
    t.cluster.injectFault({ kind: "slow", api: "JoinGroup", delayMs: 5_000 });
    const reader = await t.start({ ...LATEST, metadataMaxAgeMs: 500 });
    await t.sleep(2_000);
    replaceTopic(t, 3);
    await t.sleep(10_000);
    expect(reader.offsets()).toEqual([0, 1, 2]);
  }, ONE_PARTITION);

  scenario("starts a topic at its beginning if it is replaced during a rebalance", async (t) => {
    const reader = await readThree(t, {
      metadataMaxAgeMs: 500,
      onPartitionsRevoked: () => void t.sleep(1).then(() => replaceTopic(t, 6)),
    });
    t.cluster.injectFault({ kind: "slow", api: "JoinGroup", delayMs: 2_000 });
    await rebalance(t, reader);
    expect(reader.offsets()).toEqual([1, 2, 3, ...range(0, 6)]);
  }, ONE_PARTITION);
});

describe("a seek", () => {
  scenario("forward is committed, and not undone by leaving the loop", async (t) => {
    t.append(6);
    const reader = await t.connect(EAGER);
    for await (const _ of reader.consumer) {
      reader.consumer.seek(P0, 4n);
      await reader.consumer.commit();
      break;
    }
    expect(t.cluster.offsets.get("g", "orders", 0)).toMatchObject({ offset: 4n, leaderEpoch: -1 });
    reader.read();
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual([4, 5]);
  }, ONE_PARTITION);
});

describe("a position that has been deleted", () => {
  scenario("is reset only after the buffered records have been delivered", async (t) => {
    t.append(3);
    const reader = await t.connect();
    await t.sleep(100);
    t.append(5);
    t.log().deleteBefore(6n);
    await t.sleep(1_000);
    reader.read();
    await t.sleep(2_000);
    expect(reader.offsets().filter((it) => it < 3 || it > 5)).toEqual([0, 1, 2, 6, 7]);
  }, ONE_PARTITION);

  for (const autoOffsetReset of ["earliest", "latest"] as const) {
    scenario(
      `moves to the oldest record with "${autoOffsetReset}" long after a seek`,
      async (t) => {
        t.append(3);
        const reader = await t.start({ ...LATEST, autoOffsetReset, onPartitionsAssigned: seekTo1 });
        await t.untilEqual(() => reader.records.length, 2, 1_000);
        reader.consumer.pause();
        await t.sleep(1_000);
        t.append(5);
        t.log().deleteBefore(6n);
        reader.consumer.resume();
        await t.sleep(1_000);
        expect([reader.offsets(), reader.events("retrying")]).toEqual([[1, 2, 6, 7], []]);
        await reader.consumer.commit(reader.records[1]);
        expect(t.committed()).toBe(3);
      },
      ONE_PARTITION,
    );
  }

  function seekTo1(_: unknown, consumer: Reader["consumer"]): void {
    consumer.seek(P0, 1n);
  }
});

describe("a new leader that has lost records", () => {
  scenario("is followed back to the last epoch that it shares with the consumer", async (t) => {
    t.append(3);
    t.moveLeader();
    t.append(3);
    const reader = await t.start();
    await t.untilEqual(() => reader.records.length, 6, 1_000);
    // The new leader never had the second epoch, and has more records of the first.
    t.cluster.truncate("orders", 0, 3n);
    for (const _ of range(0, 2)) t.log().append(encodeOffsets([0]), 0);
    t.append(2);
    await t.sleep(3_000);
    expect(reader.offsets()).toEqual([...range(0, 6), ...range(3, 7)]);
  }, ONE_PARTITION);

  scenario("is detected each time, and the group's offset goes back", async (t) => {
    t.append(6);
    const reader = await t.start({ ...EAGER, enableAutoCommit: false });
    await t.sleep(1_000);
    for (const offset of [4, 2, 2, 0]) {
      await reader.consumer.commit();
      const stale = reader.records.at(-1);
      t.cluster.truncate("orders", 0, BigInt(offset));
      t.append(1);
      await t.sleep(2_000);
      await expect(reader.consumer.commit(stale)).rejects.toThrow(/moved back/);
      await reader.consumer.commit(reader.records.at(-1));
      const leaderEpoch = t.log().findEpoch(BigInt(offset));
      expect(t.cluster.offsets.get("g", "orders", 0))
        .toMatchObject({ offset: BigInt(offset + 1), leaderEpoch });
    }
    expect(reader.offsets()).toEqual([...range(0, 6), 4, 2, 2, 0]);
  }, ONE_PARTITION);

  scenario('makes each loop throw with "none", without the records it has lost', async (t) => {
    t.append(6);
    const reader = await t.connect({ from: 0n, autoOffsetReset: "none" });
    const error = { reason: "NO_OFFSET", offset: 4n };
    await expect(reader.read(async ({ offset }) => {
      if (offset === 3n) t.cluster.truncate("orders", 0, 2n), t.append(6), await t.sleep(2_000);
    })).rejects.toMatchObject(error);
    await expect(reader.read()).rejects.toMatchObject(error);
    expect(reader.offsets()).toEqual(range(0, 4));
  }, ONE_PARTITION);

  scenario("is not assumed after a seek, from the epochs of the earlier position", async (t) => {
    t.append(3);
    const reader = await t.start();
    await t.untilEqual(() => reader.records.length, 3, 1_000);
    reader.consumer.pause();
    await t.sleep(1_000);
    t.moveLeader();
    t.append(4);
    reader.consumer.seek(P0, 6n);
    reader.consumer.resume();
    await t.sleep(2_000);
    expect([reader.offsets(), reader.events("truncated")]).toEqual([[0, 1, 2, 6], []]);
  }, ONE_PARTITION);

  scenario("is followed back to where the previous one had rewritten the log", async (t) => {
    t.append(3);
    t.moveLeader();
    t.append(1);
    const reader = await t.start();
    await t.untilEqual(() => reader.records.length, 4, 1_000);
    t.cluster.truncate("orders", 0, 2n);
    t.append(2);
    await t.untilEqual(() => reader.records.length, 6, 3_000);
    // The first leader returns, with five records of its own epoch.
    t.cluster.truncate("orders", 0, 2n);
    for (const _ of range(0, 3)) t.log().append(encodeOffsets([0]), 0);
    await t.sleep(3_000);
    expect(reader.offsets()).toEqual([0, 1, 2, 3, 2, 3, 2, 3, 4]);
  }, ONE_PARTITION);

  scenario("is detected again after a move to before the first fetched record", async (t) => {
    t.append(4);
    const reader = await t.start({ from: 3n });
    for (const offset of [2n, 1n]) {
      await t.sleep(3_000);
      t.cluster.truncate("orders", 0, offset);
    }
    t.append(2);
    await t.sleep(3_000);
    expect(reader.offsets()).toEqual([3, 1, 2]);
  }, ONE_PARTITION);

  scenario("is not suspected after more than a hundred elections", async (t) => {
    for (const _ of range(0, 110)) {
      t.moveLeader();
      t.append(1);
    }
    const reader = await t.start();
    await t.untilEqual(() => reader.records.length, 110, 1_000);
    t.moveLeader();
    await t.sleep(2_000);
    expect([reader.offsets(), reader.events("truncated")]).toEqual([range(0, 110), []]);
  }, ONE_PARTITION);

  scenario("replaces the fetched records before the first has been delivered", async (t) => {
    t.append(5);
    const reader = await t.connect({ from: 0n });
    await t.sleep(1_000);
    t.cluster.truncate("orders", 0, 3n);
    t.append(3, 0, { bytes: 2 });
    await t.sleep(3_000);
    reader.read();
    await t.sleep(1_000);
    expect(reader.records.map(({ value }) => value!.length)).toEqual([1, 1, 1, 2, 2, 2]);
  }, ONE_PARTITION);

  scenario("is detected after a seek to the end, before any record is fetched", async (t) => {
    t.append(5);
    const reader = await t.start({ onPartitionsAssigned: (_, it) => it.seek(P0, "end") });
    await t.sleep(1_000);
    t.cluster.truncate("orders", 0, 3n);
    t.append(4);
    await t.sleep(3_000);
    expect(reader.offsets()).toEqual(range(3, 7));
  }, ONE_PARTITION);

  scenario("does not finish the start of the batch in progress", async (t) => {
    t.append(6);
    const reader = await t.connect(EAGER);
    for await (const _ of reader.consumer.batches()) {
      t.cluster.truncate("orders", 0, 3n);
      await t.untilEqual(() => reader.events("truncated").length, 1, 3_000);
      break;
    }
    await reader.consumer.close();
    expect(t.committed()).toBe(0);
  }, ONE_PARTITION);

  scenario('ends a reader with until: "end" before the records that replace them', async (t) => {
    t.append(6);
    const reader = await t.connect({ until: "end" });
    await reader.read(async ({ offset }) => {
      if (reader.records.length !== 4) return;
      t.cluster.truncate("orders", 0, offset - 1n);
      t.append(6);
      await t.untilEqual(() => reader.events("truncated").length, 1);
    });
    expect(reader.offsets()).toEqual(range(0, 4));
  }, ONE_PARTITION);
});
