// What a commit says about the records after its offset, and when the next owner skips them.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type ConsumerOptions, type ConsumerRecord, ErrorCode, type Position } from "kafka-wire";
import { FetchServer } from "kafka-wire/messages/fetch";
import { ListOffsetsServer } from "kafka-wire/messages/list-offsets";
import { MetadataServer } from "kafka-wire/messages/metadata";
import { OffsetCommitServer } from "kafka-wire/messages/offset-commit";
import { encodePlainBatch } from "kafka-wire/records";
import { OffsetSpec } from "../../../../codec/protocol/enums.ts";
import { ZERO_UUID } from "../../../../codec/protocol/wire/mod.ts";
import { crc32c } from "../../../../codec/protocol/records/crc32.ts";
import { CommitState } from "../../../../codec/client/consumer/group/commit_state.ts";
import {
  decodeFinishedOffsets,
  encodeFinishedOffsets,
  type FinishedRange,
  MAX_METADATA_LENGTH,
} from "../../../../codec/client/consumer/group/finished_offsets.ts";
import { type Deployment, ONE_PARTITION, P0, type Reader, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import {
  describeGroups,
  encodeOffsets,
  LISTS,
  LOADING,
  obscureOutcome,
  RARE_COMMITS,
  replaceTopic,
} from "../fixtures.ts";

const EAGER = { groupId: "g", acknowledgementMode: "implicit", ...LISTS } as const;
const MANUAL = { ...EAGER, enableAutoCommit: false } as const;
const BY_DEFAULT = { commitFinishedOffsets: undefined };
const SUBJECT = { groupId: "g", topicId: "AAAAAAAAAAAAAAAAAAAAAg", partition: 1, offset: 10n };

const toRange = (first: number, last = first, leaderEpoch = 0): FinishedRange => (
  { first: BigInt(first), last: BigInt(last), leaderEpoch }
);
const encode = (ranges: readonly FinishedRange[], maxLength = MAX_METADATA_LENGTH) =>
  encodeFinishedOffsets(SUBJECT, ranges, maxLength);
const roundTrip = (...args: Parameters<typeof encode>) =>
  decodeFinishedOffsets(SUBJECT, encode(...args));

/** Starts a member that keeps retrying the records at these offsets, and finishes the others. */
async function startMember(t: Deployment, failing: number[], options?: Partial<ConsumerOptions>) {
  const handle = (record: ConsumerRecord) => {
    if (failing.includes(Number(record.offset))) reader.consumer.retry(record, { delayMs: 1e6 });
  };
  const reader: Reader = await t.start({ ...EAGER, ...options }, handle, 10, "key");
  await t.sleep(6_000);
  return reader;
}

/** Runs such a member until it closes, and returns the offsets that it has received. */
async function runMember(
  t: Deployment,
  failing: number[] = [],
  options?: Partial<ConsumerOptions>,
) {
  const reader = await startMember(t, failing, options);
  await reader.consumer.close();
  return reader.offsets();
}

function test(name: string, body: (t: Deployment) => Promise<void>): void {
  scenario(name, body, ONE_PARTITION);
}

/** Appends one record for each key. Fetches leave out the offsets in the result, as after compaction. */
function appendCompactable(t: Deployment, keys: string): Set<number> {
  const removed = new Set<number>();
  t.cluster.appendRecords("orders", [...keys].map((key) => ({ key })));
  t.on(FetchServer, (request, next) => {
    const response = next(request);
    if (!response?.responses[0]?.partitions[0]?.records?.length) return response;
    const kept = [...keys].map((key, i) => (
      { offset: BigInt(i), timestamp: 0n, key: new TextEncoder().encode(key) }
    )).filter((_, i) => !removed.has(i));
    const records = encodePlainBatch({ baseOffset: 0n, partitionLeaderEpoch: 0, records: kept });
    const [topic] = response.responses;
    const partitions = [{ ...topic!.partitions[0]!, records }];
    return { ...response, responses: [{ ...topic!, partitions }] };
  });
  return removed;
}

function getMetadata(t: Deployment): string {
  return t.cluster.offsets.get("g", "orders", 0)!.metadata;
}

describe("The metadata of finished offsets", () => {
  const RANGES = [toRange(11, 20, 3), toRange(22, 22, 3), toRange(23, 1_000, 4)];

  it("keeps its format, which running members of older versions read", () => {
    expect(encode(RANGES)).toBe(
      "kafka-wire/1 e771a4d8 AAAAAAAAAAAAAAAAAAAAAg 1 10 IhVVAHpA 84c24f50",
    );
  });

  it("returns any ranges, with any gaps and epochs", async () => {
    const size = fc.oneof(fc.bigInt(0n, 3n), fc.bigInt(0n, 2n ** 50n));
    const steps = fc.array(fc.tuple(size, size, fc.nat(1_000)), { maxLength: 50 });
    await fc.assert(fc.property(steps, (steps) => {
      let previous = { first: 0n, last: SUBJECT.offset - 1n, leaderEpoch: 0 };
      const ranges = steps.map(([gap, length, increase]) => {
        const first = previous.last + 1n + gap;
        const leaderEpoch = previous.leaderEpoch + increase;
        return previous = { first, last: first + length, leaderEpoch };
      });
      expect(roundTrip(ranges)).toEqual(ranges);
    }));
  });

  it("has space for 5,000 records of which every other one is finished", () => {
    const ranges = range(0, 2_500).map((i) => toRange(11 + 2 * i));
    expect(roundTrip(ranges)).toEqual(ranges);
  });

  it("keeps the lowest ranges that fit, and none after one that does not", () => {
    const ranges = [toRange(11), toRange(2 ** 50), toRange(2 ** 50 + 2)];
    for (const maxLength of range(0, encode(ranges).length)) {
      const kept = roundTrip(ranges, maxLength);
      expect(encode(ranges, maxLength).length).toBeLessThanOrEqual(maxLength);
      expect(kept).toEqual(ranges.slice(0, Math.min(kept.length, 2)));
    }
  });

  it("ends before a range without an epoch, or with a lower one", () => {
    for (const leaderEpoch of [-1, 2]) {
      const ranges = [toRange(11, 11, 3), toRange(13, 13, leaderEpoch), toRange(15, 15, 3)];
      expect(roundTrip(ranges)).toEqual(ranges.slice(0, 1));
    }
    expect(encode([toRange(11, 11, -1)])).toBe("");
  });

  it("is ignored for another group, topic ID, partition or offset", () => {
    const others = [{ groupId: "h" }, { topicId: ZERO_UUID }, { topicId: undefined }];
    for (const other of [...others, { partition: 11 }, { offset: 1n }, { offset: 11n }]) {
      expect(decodeFinishedOffsets({ ...SUBJECT, ...other }, encode(RANGES))).toEqual([]);
    }
  });

  it("is ignored if any character is changed, or if it is cut short", () => {
    const metadata = encode(RANGES);
    for (const i of range(0, metadata.length)) {
      const changed = metadata.slice(0, i) + (metadata[i] === "1" ? "2" : "1") +
        metadata.slice(i + 1);
      expect(decodeFinishedOffsets(SUBJECT, changed)).toEqual([]);
      expect(decodeFinishedOffsets(SUBJECT, metadata.slice(0, i))).toEqual([]);
    }
  });

  it("is ignored if its checksum is right, but its ranges are malformed", () => {
    const decode = (digits: string) => {
      const text = `kafka-wire/1 e771a4d8 ${SUBJECT.topicId} 1 10 ${digits}`;
      const checksum = crc32c(new TextEncoder().encode(text)) >>> 0;
      return decodeFinishedOffsets(SUBJECT, `${text} ${checksum.toString(16).padStart(8, "0")}`);
    };
    expect(decode("IhVVAHpA")).toEqual(RANGES);
    // An unknown digit, a range with two numbers, and one whose last number is cut short.
    for (const digits of ["4!", "w", "x"]) expect(decode(digits)).toEqual([]);
  });

  it("ends before a range that overlaps the previous one", () => {
    expect(roundTrip([toRange(11, 13), toRange(13), toRange(15)])).toEqual([toRange(11, 13)]);
  });
});

describe("The finished offsets of a previous owner", () => {
  const takeOver = () => {
    const commits = new CommitState(true);
    const finished = [toRange(1), toRange(3, 5), toRange(7, 8, 1)];
    commits.startFrom({ ...P0, offset: 0n, leaderEpoch: 0, finished }, "");
    return commits;
  };

  it("end at the first record that has another epoch, although later ones match", () => {
    const commits = takeOver();
    expect(
      range(0, 9).filter((it) => commits.isFinishedByPreviousOwner(BigInt(it), it < 5 ? 0 : 1)),
    )
      .toEqual([1, 3, 4]);
    expect(commits.finishedByPreviousOwner).toEqual([toRange(1), toRange(3, 4)]);
  });

  it("end where the records will be delivered again", () => {
    const commits = takeOver();
    commits.handleRewind(4n);
    expect(commits.finishedByPreviousOwner).toEqual([toRange(1), toRange(3)]);
  });
});

describeGroups("A handover", (group) => {
  scenario("repeats only the unfinished records", async (t) => {
    for (const partition of [0, 1]) t.append(10, partition);
    await startMember(t, [2, 7], { ...group, ...RARE_COMMITS });
    const next = await startMember(t, [], group);
    await t.untilEqual(() => next.owned.length, 1);
    const [moved] = next.owned;
    await t.untilEqual(() => t.committed(moved), 10);
    expect(next.offsets(moved)).toEqual([2, 7]);
  });
});

describe("Finished offsets", () => {
  test("are not written by a consumer that finishes its records in order", async (t) => {
    t.append(10);
    const reader = await t.start({ ...EAGER, autoCommitIntervalMs: 50 }, () => t.sleep(100));
    await t.untilEqual(() => t.committed(), 10);
    const commits = reader.requests("OffsetCommit").map(({ topics }) => topics[0].partitions[0]);
    expect([...new Set(commits.map((it) => it.committedMetadata))]).toEqual([""]);
  });

  test("leave a crash to repeat only what has finished since the last commit", async (t) => {
    t.append(10);
    const first = await startMember(t, [2], { sessionTimeoutMs: 6_000 });
    await t.until(() => getMetadata(t));
    first.isolate();
    t.append(2);
    const next = await t.start(EAGER);
    await t.untilEqual(() => t.committed(), 12, 40_000);
    expect(next.offsets()).toEqual([2, 10, 11]);
  });

  test("survive a chain of owners, and end with the last unfinished record", async (t) => {
    t.append(10);
    await runMember(t, [2, 5, 8]);
    t.append(2);
    expect(await runMember(t, [2, 8, 10])).toEqual([2, 5, 8, 10, 11]);
    expect(await runMember(t, [8, 10])).toEqual([2, 8, 10]);
    expect([t.committed(), await runMember(t)]).toEqual([8, [8, 10]]);
    expect([t.committed(), getMetadata(t)]).toEqual([12, ""]);
  });

  for (const options of [EAGER, MANUAL]) {
    const how = options === MANUAL ? "by hand" : "automatically";
    test(`survive an owner that commits ${how} before it has read them`, async (t) => {
      t.append(10);
      await runMember(t, [2, 3, 5]);
      const consumer = await t.connectConsumer(options);
      await consumer.forEach(async (record) => {
        if (options === MANUAL) await consumer.commit(record);
        void consumer.close();
      });
      expect([t.committed(), await runMember(t)]).toEqual([3, [3, 5]]);
    });
  }

  test("span the gaps of compaction and transactions", async (t) => {
    const offsets = [0, 1_000, 1_001, 5_000_000, 5_000_100];
    t.append(1);
    t.on(FetchServer, (request, next) => {
      const response = next(request)!;
      const { fetchOffset } = request.topics[0]?.partitions[0] ?? {};
      if (fetchOffset === undefined || fetchOffset > 5_000_100n) return null;
      const end = { highWatermark: 5_000_101n, lastStableOffset: 5_000_101n, errorCode: 0 };
      const records = encodeOffsets(offsets, { partitionLeaderEpoch: 0 });
      const [topic] = response.responses;
      const partitions = [{ ...topic!.partitions[0]!, ...end, records }];
      return { ...response, responses: [{ ...topic!, partitions }] };
    });
    t.on(ListOffsetsServer, (request, next) => {
      const response = next(request)!;
      if (request.topics[0]!.partitions[0]!.timestamp !== OffsetSpec.LATEST) return response;
      const [topic] = response.topics;
      const partitions = [{ ...topic!.partitions[0]!, offset: 5_000_101n }];
      return { ...response, topics: [{ ...topic!, partitions }] };
    });
    await runMember(t, [0, 5_000_000]);
    expect(await runMember(t)).toEqual([0, 5_000_000]);
  });

  test("do not apply to the records that have replaced them after a truncation", async (t) => {
    t.append(10);
    await runMember(t, [2]);
    t.cluster.truncate("orders", 0, 6n);
    t.append(5);
    expect(await runMember(t)).toEqual([2, 6, 7, 8, 9, 10]);
  });

  test("keep their epochs with an owner that only passes them on", async (t) => {
    t.append(10);
    await runMember(t, [2, 3]);
    t.cluster.truncate("orders", 0, 6n);
    t.append(4);
    const consumer = await t.connectConsumer(EAGER);
    await consumer.forEach(() => void consumer.close());
    expect([t.committed(), await runMember(t)]).toEqual([3, [3, 6, 7, 8, 9]]);
  });

  test("keep the epochs of their records when the leader has changed since", async (t) => {
    t.append(4);
    t.moveLeader();
    t.append(4);
    const reader = await startMember(t, [1], RARE_COMMITS);
    t.moveLeader();
    await t.sleep(2_000);
    await reader.consumer.close();
    expect(await runMember(t)).toEqual([1]);
  });

  test("keep the epoch of the committed offset after a seek back", async (t) => {
    t.append(8);
    const reader = await t.start(EAGER);
    await t.untilEqual(() => reader.records.length, 8);
    reader.consumer.pause();
    reader.consumer.seek(P0, 5n);
    await reader.consumer.close();
    t.cluster.truncate("orders", 0, 2n);
    t.append(6);
    expect(await runMember(t)).toEqual(range(2, 8));
  });

  test("do not apply to another group that they have been copied to", async (t) => {
    t.append(3);
    await runMember(t, [0]);
    t.cluster.offsets.commit("copy", t.cluster.offsets.get("g", "orders", 0)!);
    expect(await runMember(t, [], { groupId: "copy" })).toEqual([0, 1, 2]);
  });

  test("do not apply to a topic that has been created again", async (t) => {
    t.append(10);
    await runMember(t, [0]);
    const committed = t.cluster.offsets.get("g", "orders", 0)!;
    replaceTopic(t, 10);
    t.cluster.offsets.commit("g", committed);
    expect(await runMember(t)).toEqual(range(0, 10));
  });

  test("are forgotten if the topic is created again before they are read", async (t) => {
    t.append(10);
    await runMember(t, [0]);
    const reader = await t.connect({ ...EAGER, metadataMaxAgeMs: 1_000 });
    await t.sleep(6_000);
    replaceTopic(t, 10);
    await t.sleep(6_000);
    reader.read();
    await t.untilEqual(() => t.committed(), 10);
    expect(reader.offsets()).toEqual(range(0, 10));
  });

  test("are not written without topic IDs", async (t) => {
    t.on(MetadataServer, (request, next) => {
      const response = next(request)!;
      return { ...response, topics: response.topics.map((it) => ({ ...it, topicId: ZERO_UUID })) };
    });
    t.append(4);
    await runMember(t, [1]);
    expect([getMetadata(t), await runMember(t)]).toEqual(["", [1, 2, 3]]);
  });

  test("are forgotten by a seek, even to the committed offset", async (t) => {
    t.append(5);
    await runMember(t, [1]);
    const reader = await t.connect(EAGER);
    await t.untilEqual(() => reader.consumer.assignment()[0]?.committed, 1n);
    reader.consumer.seek(P0, 1n);
    await reader.consumer.close();
    expect(await runMember(t)).toEqual([1, 2, 3, 4]);
  });

  test("are forgotten by the admin client's reset to the same offset", async (t) => {
    t.append(5);
    await runMember(t, [1]);
    await (await t.connectAdmin()).resetOffsets("g", { topic: "orders", to: 1n });
    expect(await runMember(t)).toEqual([1, 2, 3, 4]);
  });

  test("are forgotten when retention has deleted the committed offset", async (t) => {
    t.append(6);
    await runMember(t, [1]);
    t.log().deleteBefore(3n);
    expect(await runMember(t)).toEqual([3, 4, 5]);
  });

  for (
    const name of ["OFFSET_METADATA_TOO_LARGE", "INVALID_REQUEST", "UNKNOWN_SERVER_ERROR"] as const
  ) {
    test(`are left out if the broker responds to them with ${name}`, async (t) => {
      t.on(OffsetCommitServer, (request, next) => {
        const { name: topic, topicId, partitions: [first] } = request.topics[0]!;
        if (!first!.committedMetadata) return next(request);
        const partitions = [{ partitionIndex: 0, errorCode: ErrorCode[name] }];
        return {
          ...next({ ...request, topics: [] })!,
          topics: [{ name: topic, topicId, partitions }],
        };
      });
      t.append(4);
      const reader = await startMember(t, [1], RARE_COMMITS);
      await reader.consumer.close();
      expect([t.committed(), reader.events("commitFailed")]).toEqual([1, []]);
    });
  }

  test("are still written after the coordinator has been unavailable", async (t) => {
    t.append(4);
    const reader = await startMember(t, [1], RARE_COMMITS);
    t.fail("OffsetCommit", LOADING, { times: 4 });
    await reader.consumer.close();
    expect(await runMember(t)).toEqual([1]);
  });

  test("are left out if the broker never responds to them", async (t) => {
    t.on(OffsetCommitServer, (request, next) => {
      return request.topics[0]!.partitions[0]!.committedMetadata ? null : next(request);
    });
    t.append(4);
    const { consumer } = await startMember(t, [1], { ...MANUAL, requestTimeoutMs: 1_000 });
    await consumer.commit();
    expect([t.committed(), getMetadata(t)]).toEqual([1, ""]);
  });

  test("are written by the repetition of a commit that has timed out once", async (t) => {
    t.append(4);
    const { consumer } = await startMember(t, [1], MANUAL);
    t.fail("OffsetCommit", ErrorCode.REQUEST_TIMED_OUT);
    await consumer.commit();
    expect(getMetadata(t)).not.toBe("");
  });

  test("are still written after many timeouts that were far apart", async (t) => {
    t.append(4);
    const { consumer } = await startMember(t, [1], MANUAL);
    for (let i = 0; i < 5; i++) {
      t.fail("OffsetCommit", ErrorCode.REQUEST_TIMED_OUT);
      await consumer.commit();
      expect(getMetadata(t)).not.toBe("");
    }
  });

  test("are written again after a rejection that was not about their size", async (t) => {
    t.append(4);
    const { consumer } = await startMember(t, [1], MANUAL);
    t.fail("OffsetCommit", ErrorCode.INVALID_REQUEST);
    await consumer.commit();
    expect([t.committed(), getMetadata(t)]).toEqual([1, ""]);
    await consumer.commit();
    expect(getMetadata(t)).not.toBe("");
  });

  scenario("are kept if only those of another partition are too large", async (t) => {
    t.append(2);
    t.append(400, 1);
    const { consumer } = await startMember(t, range(0, 200).map((i) => 2 * i), MANUAL);
    await consumer.commit();
    expect([t.committed(1), getMetadata(t) !== ""]).toEqual([0, true]);
  }, { defaultConfigs: { "offset.metadata.max.bytes": "100" } });

  scenario("shrink to a limit that the broker has shown", async (t) => {
    t.append(400);
    const failing = range(0, 200).map((i) => 2 * i);
    const reader = await startMember(t, failing, { autoCommitIntervalMs: 500 });
    await t.until(() => getMetadata(t));
    await reader.consumer.close();
    const skipped = 400 - (await runMember(t)).length;
    expect(skipped).toBeGreaterThan(0);
    expect(skipped).toBeLessThan(200);
  }, { ...ONE_PARTITION, defaultConfigs: { "offset.metadata.max.bytes": "100" } });

  test("that cannot be committed make close reject", async (t) => {
    t.append(1);
    const reader = await startMember(t, [0]);
    t.fail("OffsetCommit", LOADING, { times: Infinity });
    t.append(1);
    await t.untilEqual(() => reader.records.length, 2);
    await expect(reader.consumer.close()).rejects.toThrow(/will be delivered again/);
  });
});

describe("commit(records)", () => {
  test("names only the records that it was given", async (t) => {
    t.append(6);
    const { consumer, records } = await startMember(t, [0], MANUAL);
    await consumer.commit(records[2]);
    await consumer.commit([records[4]!]);
    await consumer.close();
    expect(await runMember(t)).toEqual([0, 1, 3, 5]);
  });

  test("leaves out a record whose key would be repeated from an older one", async (t) => {
    t.cluster.appendRecords("orders", [..."abbc"].map((key) => ({ key })));
    const { consumer, records } = await startMember(t, [0], MANUAL);
    await consumer.commit(records.filter(({ offset }) => offset >= 2n));
    await consumer.close();
    expect((await runMember(t)).sort()).toEqual([0, 1, 2]);
  });

  test("is sent although compaction has removed what a previous owner finished", async (t) => {
    const removed = appendCompactable(t, "xyzaaaa");
    await runMember(t, [0, 1, 2]);
    for (const offset of [3, 4, 5]) removed.add(offset);
    const { consumer, records } = await startMember(t, [0, 2], MANUAL);
    await consumer.commit(records[1]);
    await consumer.close();
    expect(await runMember(t)).toEqual([0, 2]);
  });

  test("keeps what commit() has named", async (t) => {
    t.append(3);
    const { consumer, records } = await startMember(t, [0], MANUAL);
    await consumer.commit();
    t.append(2);
    await t.untilEqual(() => records.length, 5);
    await consumer.commit(records[4]);
    await consumer.close();
    expect(await runMember(t)).toEqual([0, 3]);
  });

  test("does not pass the records that the loop has passed since", async (t) => {
    t.append(6);
    const { consumer, records } = await startMember(t, [], MANUAL);
    await consumer.commit(records[2]);
    expect([t.committed(), getMetadata(t)]).toEqual([3, ""]);
  });

  test("does not pass the records that a seek has passed since", async (t) => {
    t.append(6);
    const consumer = await t.connectConsumer(MANUAL);
    for await (const record of consumer) {
      consumer.seek(P0, 4n);
      await consumer.commit(record);
      break;
    }
    expect(t.committed()).toBe(1);
  });

  for (const maxPollRecords of [1, 500]) {
    test(`passes the markers after the last record (maxPollRecords ${maxPollRecords})`, async (t) => {
      const producer = await t.connectProducer({ transactionalId: "shop" });
      await producer.transaction((transaction) => transaction.send({ ...P0, value: "paid" }));
      const consumer = await t.connectConsumer({ ...MANUAL, maxPollRecords });
      for await (const record of consumer) {
        await consumer.commit(record);
        break;
      }
      expect(t.committed()).toBe(2);
    });
  }

  test("names a record that is still in progress", async (t) => {
    t.append(3);
    const { consumer, records } = await startMember(t, [], {
      ...MANUAL,
      acknowledgementMode: "explicit",
    });
    await consumer.commit(records[1]);
    await consumer.close();
    expect(await runMember(t)).toEqual([0, 2]);
  });

  test("moves the offset past a former owner's records, also if they are not decoded", async (t) => {
    t.append(10);
    await runMember(t, [0, 7]);
    const consumer = await t.connectConsumer({ ...MANUAL, maxPollRecords: 1 });
    const committed: unknown[] = [];
    void consumer.forEach(async (record) => {
      await consumer.commit(record);
      committed.push(t.cluster.offsets.get("g", "orders", 0));
    });
    await t.sleep(6_000);
    expect(committed).toMatchObject([7n, 10n].map((offset) => ({ offset, leaderEpoch: 0 })));
  });

  test("goes back if it has passed a former owner's records that a new leader lacks", async (t) => {
    t.append(5);
    await runMember(t, [0]);
    t.cluster.truncate("orders", 0, 2n);
    t.append(3);
    const consumer = await t.connectConsumer({ ...MANUAL, maxPollRecords: 1 });
    const committed: unknown[] = [];
    void consumer.forEach(async (record) => {
      await consumer.commit(record);
      committed.push(t.committed());
    });
    await t.sleep(6_000);
    expect(committed.slice(1)).toEqual([3, 4, 5]);
  });

  test("takes them in any order", async (t) => {
    t.append(6);
    const { consumer, records } = await startMember(t, [], MANUAL);
    await consumer.commit([records[3]!, records[1]!]);
    expect(t.committed()).toBe(4);
  });
});

describe("The next owner does not repeat a key's older record and skip its newer one", () => {
  test("after commit(record) in a loop without an ordering", async (t) => {
    t.cluster.appendRecords("orders", [..."xaa"].map((key) => ({ key })));
    const consumer = await t.connectConsumer({ ...MANUAL, acknowledgementMode: "explicit" });
    for await (const record of consumer) {
      if (record.offset === 0n) continue;
      consumer.acknowledge(record);
      if (record.offset !== 2n) continue;
      await consumer.commit(record);
      break;
    }
    await consumer.close();
    expect(await runMember(t)).toEqual([0, 1, 2]);
  });

  test("after commit([last]) in a batch", async (t) => {
    t.cluster.appendRecords("orders", [..."aa"].map((key) => ({ key })));
    const consumer = await t.connectConsumer(MANUAL);
    for await (const records of consumer.batches()) {
      await consumer.commit(records.slice(-1));
      break;
    }
    await consumer.close();
    expect(await runMember(t)).toEqual([0, 1]);
  });

  test("if its replica is less compacted", async (t) => {
    const removed = appendCompactable(t, "xaa").add(1);
    expect(await runMember(t, [0])).toEqual([0, 2]);
    removed.clear();
    expect(await runMember(t)).toEqual([0]);
  });

  test("if it reads aborted records", async (t) => {
    const producer = await t.connectProducer({ transactionalId: "shop" });
    t.cluster.appendRecords("orders", [{ key: "x" }]);
    await producer.transaction(async (transaction) => {
      await transaction.send({ ...P0, key: "a", value: "old" });
      await t.sleep(500);
      throw new Error("no");
    }).catch(() => {});
    t.cluster.appendRecords("orders", [{ key: "a" }]);
    expect(await runMember(t, [0], { isolationLevel: "read_committed" })).toEqual([0, 3]);
    const offsets = await runMember(t, [], { isolationLevel: "read_uncommitted" });
    expect(offsets).toEqual([0]);
  });

  test("if an owner between them was more compacted, and has read only a part", async (t) => {
    const removed = appendCompactable(t, "xaya");
    await runMember(t, [0, 2]);
    removed.add(1);
    const consumer = await t.connectConsumer(EAGER);
    await consumer.forEach((record) => {
      consumer.retry(record);
      if (record.offset === 2n) void consumer.close();
    }, { ordering: "key" });
    removed.clear();
    expect(await runMember(t)).toEqual([0, 2]);
  });
});

describe("A committed list of finished offsets", () => {
  const seekTo = (target: Position): Partial<ConsumerOptions> => (
    { onPartitionsAssigned: (_, consumer) => consumer.seek(P0, target) }
  );

  function commitList(t: Deployment, ranges: FinishedRange[], maxLength = Infinity): void {
    const { topicId } = t.cluster.topic("orders")!;
    const commit = { ...P0, offset: 0n, leaderEpoch: -1 };
    const metadata = encodeFinishedOffsets({ ...commit, groupId: "g", topicId }, ranges, maxLength);
    t.cluster.offsets.commit("g", { ...commit, metadata });
  }

  /** Starts a member, and returns the group's offset and metadata at each of its deliveries. */
  async function watchCommits(t: Deployment, options: Partial<ConsumerOptions>) {
    const seen: unknown[] = [];
    const reader = await t.start(options, () => seen.push([t.committed(), getMetadata(t)]));
    await t.sleep(4_000);
    return { ...reader, seen };
  }

  test("is reported with the number of its offsets", async (t) => {
    t.append(10);
    await runMember(t, [0, 4]);
    const reader = await startMember(t, []);
    expect(reader.events("skippingFinished")).toMatchObject([{ ...P0, level: "info", count: 8n }]);
  });

  test("is ignored and withdrawn if it reaches beyond the end of the log", async (t) => {
    t.append(5);
    commitList(t, [toRange(1, 5)]);
    const { seen, events } = await watchCommits(t, MANUAL);
    expect([seen, events("skippingFinished")]).toEqual([range(0, 5).map(() => [0, ""]), []]);
  });

  test("hides no record that is written while the partition is paused", async (t) => {
    commitList(t, [toRange(0, 4)]);
    const reader = await t.start(EAGER);
    reader.consumer.pause();
    await t.sleep(4_000);
    t.append(10);
    reader.consumer.resume();
    await t.untilEqual(() => reader.records.length, 10);
  });

  it("is not decoded if it is too long, or has a number that no offset needs", () => {
    const long = range(0, 9_000).map((i) => toRange(11 + i, 11 + i));
    const wide = [{ first: 11n, last: 2n ** 70n, leaderEpoch: 0 }];
    expect([roundTrip(long, Infinity), roundTrip(wide)]).toEqual([[], []]);
    expect(roundTrip([{ ...wide[0]!, last: 2n ** 63n - 1n }])).toHaveLength(1);
  });

  for (const options of [EAGER, MANUAL]) {
    for (const target of [0n, 9n, "start", new Date(0)] as const) {
      const name = `${typeof target === "object" ? "a time" : target}`;
      const how = options === MANUAL ? "manual" : "automatic";
      test(`is withdrawn before a replay from ${name}, with ${how} commits`, async (t) => {
        t.append(10);
        await runMember(t, [2]);
        const { seen } = await watchCommits(t, { ...options, ...seekTo(target) });
        expect(seen[0]).toEqual([2, ""]);
      });
    }
  }

  test("is neither applied nor reported after a seek into its records", async (t) => {
    t.append(6);
    commitList(t, [toRange(1, 4)]);
    const { offsets, events } = await watchCommits(t, { ...MANUAL, ...seekTo(3n) });
    expect([offsets(), events("skippingFinished")]).toEqual([[3, 4, 5], []]);
  });

  test("stays after a seek beyond its records", async (t) => {
    t.append(5);
    await runMember(t, [2]);
    t.append(1);
    const { seen } = await watchCommits(t, { ...MANUAL, ...seekTo(5n) });
    expect(seen).toEqual([[2, expect.stringMatching(/^kafka-wire/)]]);
  });

  test("holds the replay back for as long as its withdrawal fails", async (t) => {
    t.append(10);
    await runMember(t, [2]);
    const repair = t.fail("OffsetCommit", ErrorCode.INVALID_REQUEST, { times: Infinity });
    const { seen, events } = await watchCommits(t, { ...MANUAL, ...seekTo(0n) });
    expect([seen, events("commitFailed")[0]?.level]).toEqual([[], "warn"]);
    expect(t.count("OffsetCommit")).toBeLessThan(20);
    repair();
    await t.untilEqual(() => seen.length, 10);
  });

  test("makes the loop throw if its withdrawal is denied, which is retried slowly", async (t) => {
    t.append(4);
    commitList(t, [toRange(2, 3)]);
    const errorCode = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    t.fail("OffsetCommit", errorCode, { times: Infinity });
    const reader = await t.connect({ ...MANUAL, ...seekTo(0n) });
    await expect(reader.read()).rejects.toMatchObject({ errorCode });
    await t.sleep(4_000);
    expect(t.count("OffsetCommit")).toBeLessThan(20);
  });

  test("is withdrawn if the consumer's own commit of it may have been applied", async (t) => {
    t.append(5);
    const reader = await t.connect({ ...MANUAL, defaultApiTimeoutMs: 2_000 });
    const { consumer } = reader;
    for await (const records of consumer.batches()) {
      const times = Infinity;
      const repair = t.fail("OffsetCommit", ErrorCode.NOT_COORDINATOR, { times, applied: true });
      await expect(consumer.commit(records.slice(3))).rejects.toThrow(/NOT_COORDINATOR/);
      repair();
      break;
    }
    expect(getMetadata(t)).not.toBe("");
    consumer.seek(P0, 0n);
    for await (const _ of consumer) break;
    expect([t.committed(), getMetadata(t)]).toEqual([0, ""]);
  });

  test("is not withdrawn by committing a position from another log", async (t) => {
    t.append(5);
    const consumer = await t.connectConsumer({ ...MANUAL, defaultApiTimeoutMs: 2_000 });
    for await (const records of consumer.batches()) {
      const repair = t.fail("OffsetCommit", LOADING, { times: Infinity });
      await expect(consumer.commit(records.slice(3))).rejects.toThrow();
      repair();
      break;
    }
    consumer.seek(P0, { offset: 2n, leaderEpoch: 7 });
    await t.sleep(5_000);
    expect(t.committed()).toBe(0);
  });

  test("is withdrawn if the consumer seeks while its commit is in flight", async (t) => {
    t.append(5);
    const { consumer } = await t.connect(MANUAL);
    for await (const records of consumer.batches()) {
      t.cluster.injectFault({ kind: "slow", api: "OffsetCommit", delayMs: 2_000 });
      void consumer.commit(records.slice(3));
      await t.sleep(1_000);
      break;
    }
    consumer.seek(P0, 0n);
    for await (const _ of consumer) break;
    expect([t.committed(), getMetadata(t)]).toEqual([0, ""]);
  });

  test("is withdrawn after a commit without a list has failed", async (t) => {
    t.append(5);
    await runMember(t, [2]);
    const { consumer } = await t.connect(MANUAL);
    await t.sleep(4_000);
    t.fail("OffsetCommit", ErrorCode.INVALID_REQUEST);
    await expect(consumer.commitOffsets([{ ...P0, offset: 1n }])).rejects.toThrow();
    consumer.seek(P0, 0n);
    for await (const _ of consumer) break;
    expect([t.committed(), getMetadata(t)]).toEqual([2, ""]);
  });

  test("is withdrawn before the records of an aborted transaction come again", async (t) => {
    t.append(4);
    commitList(t, [toRange(2, 3)]);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const { consumer } = await t.connect(MANUAL);
    for await (const input of consumer.batches()) {
      await expect(producer.transaction(() => Promise.reject(new Error("no")), { input }))
        .rejects.toThrow("no");
      break;
    }
    for await (const _ of consumer) break;
    expect([t.committed(), getMetadata(t)]).toEqual([0, ""]);
  });

  test("is not withdrawn while a transaction commits a later offset", async (t) => {
    t.append(6);
    commitList(t, [toRange(4, 5)]);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const { consumer } = await t.connect(MANUAL);
    for await (const input of consumer.batches({ maxRecords: 2 })) {
      t.fail("OffsetCommit", ErrorCode.INVALID_REQUEST);
      consumer.seek(P0, 2n);
      t.cluster.injectFault({ kind: "slow", api: "EndTxn", delayMs: 3_000 });
      await producer.transaction(() => {}, { input });
      break;
    }
    expect([t.committed(), getMetadata(t)]).toEqual([2, ""]);
  });

  test("gives way to a commit that joins the retry of its withdrawal", async (t) => {
    t.append(10);
    await runMember(t, [5]);
    const { consumer } = await t.connect(MANUAL);
    await t.sleep(4_000);
    t.fail("OffsetCommit", LOADING, { times: 3 });
    consumer.seek(P0, 1n);
    await t.sleep(50);
    await consumer.commit();
    expect([t.committed(), getMetadata(t)]).toEqual([1, ""]);
  });

  for (const committed of [1, undefined]) {
    test(`is withdrawn without the offset of a failed commit, if the group has ${committed}`, async (t) => {
      t.append(8);
      if (committed) t.setCommitted(committed);
      const consumer = await t.connectConsumer({ ...MANUAL, defaultApiTimeoutMs: 2_000 });
      for await (const records of consumer.batches()) {
        const repair = t.fail("OffsetCommit", LOADING, { times: Infinity });
        await expect(consumer.commit(records.filter(({ offset }) => offset !== 5n))).rejects
          .toThrow();
        repair();
        break;
      }
      consumer.seek(P0, 2n);
      for await (const _ of consumer) break;
      expect(t.committed()).toBe(committed ?? 2);
    });
  }

  test("is not withdrawn from a topic that has been replaced during its commit", async (t) => {
    t.append(8);
    const consumer = await t.connectConsumer({ ...MANUAL, metadataMaxAgeMs: 1_000 });
    for await (const records of consumer.batches()) {
      t.cluster.injectFault({ kind: "slow", api: "OffsetCommit", delayMs: 4_000 });
      const commit = consumer.commit(records.filter(({ offset }) => offset !== 5n));
      await t.sleep(100);
      replaceTopic(t, 8);
      await commit;
      break;
    }
    consumer.seek(P0, 0n);
    for await (const _ of consumer) break;
    expect([consumer.assignment()[0]!.committed, t.count("OffsetCommit")]).toEqual([undefined, 1]);
  });

  test("is not withdrawn where it could not be written, for lack of topic IDs", async (t) => {
    t.append(8);
    const consumer = await t.connectConsumer({ ...MANUAL, maxApiVersions: { Metadata: 9 } });
    for await (const records of consumer.batches()) {
      await consumer.commit(records.slice(5));
      break;
    }
    consumer.seek(P0, 0n);
    for await (const _ of consumer) break;
    expect([getMetadata(t), t.count("OffsetCommit")]).toEqual(["", 1]);
  });

  for (const isApplied of [true, false]) {
    const outcome = isApplied ? "committed" : "aborted";
    test(`is gone after a transaction with an unknown outcome has ${outcome}`, async (t) => {
      t.append(4);
      commitList(t, [toRange(2, 3)]);
      const producer = await t.connectProducer({ transactionalId: "copy" });
      const reader = await t.connect(MANUAL);
      for await (const input of reader.consumer) {
        obscureOutcome(t, isApplied);
        await expect(producer.transaction(() => {}, { input })).rejects.toThrow();
        break;
      }
      reader.read();
      await t.sleep(4_000);
      expect([t.committed(), getMetadata(t)]).toEqual([Number(isApplied), ""]);
      expect(reader.offsets()).toEqual(range(Number(isApplied), 4));
    });
  }

  test("is withdrawn without replacing or blocking a commit that goes back", async (t) => {
    t.append(10);
    for (const delayMs of [0, 1_000]) {
      await runMember(t, [5], seekTo(0n));
      const { consumer } = await t.connect(MANUAL);
      await t.sleep(4_000);
      consumer.seek(P0, 1n);
      if (delayMs > 0) await t.sleep(delayMs);
      await consumer.commit();
      expect([t.committed(), getMetadata(t)]).toEqual([1, ""]);
      await consumer.close();
    }
  });

  scenario("that 1.0.0-rc.11 has committed is still read", async (t) => {
    t.append(7);
    const metadata = "kafka-wire/1 e771a4d8 AAAAAAAAAAAAAAAAAAAAAg 0 1 pV 1c9b426d";
    t.cluster.offsets.commit("g", { ...P0, offset: 1n, leaderEpoch: 0, metadata });
    expect(await runMember(t)).toEqual([1, 4, 6]);
  }, { topics: [{ name: "orders", topicId: SUBJECT.topicId }] });

  test("is neither written nor read by default", async (t) => {
    t.append(5);
    await runMember(t, [1], BY_DEFAULT);
    expect([t.committed(), getMetadata(t)]).toEqual([1, ""]);
    await runMember(t, [1]);
    expect(await runMember(t, [], BY_DEFAULT)).toEqual([1, 2, 3, 4]);
  });

  for (const [who, own] of Object.entries({ member: {}, "non-member": { partitions: [P0] } })) {
    test(`is removed by a ${who} without the option before it repeats a record`, async (t) => {
      t.append(4);
      commitList(t, [toRange(1, 3)]);
      const stopFailing = t.fail("OffsetCommit", LOADING, { times: Infinity });
      const options = { ...MANUAL, ...BY_DEFAULT, ...own, defaultApiTimeoutMs: 1_000 };
      const first = await watchCommits(t, options);
      expect(first.seen).toEqual([]);
      stopFailing();
      await t.untilEqual(() => first.seen.length, 4);
      expect(first.seen).toEqual(range(4).map(() => [0, ""]));
    });
  }

  for (const error of ["UNKNOWN_MEMBER_ID", "GROUP_AUTHORIZATION_FAILED"] as const) {
    test(`does not stop a non-member without the option that gets ${error}`, async (t) => {
      t.append(4);
      commitList(t, [toRange(1, 3)]);
      t.fail("OffsetCommit", error, { times: Infinity });
      const reader = await watchCommits(t, { ...MANUAL, ...BY_DEFAULT, partitions: [P0] });
      expect([reader.offsets(), reader.consumer.status().state]).toEqual([range(4), "running"]);
      expect(t.count("OffsetCommit")).toBe(1);
    });
  }

  test("stops a member without the option that cannot remove it", async (t) => {
    t.append(4);
    commitList(t, [toRange(1, 3)]);
    t.fail("OffsetCommit", "INVALID_REQUEST", { times: Infinity });
    const reader = await watchCommits(t, { ...MANUAL, ...BY_DEFAULT });
    expect([reader.offsets(), reader.events("commitFailed").length > 0]).toEqual([[], true]);
  });
});
