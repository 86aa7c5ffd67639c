import { describe, expect } from "vitest";
import { ErrorCode } from "kafka-wire";
import { OffsetFetchServer } from "kafka-wire/messages/offset-fetch";
import { P0, P1, scenario, TWO_TOPICS } from "../../../support/kit.ts";
import { hang } from "../../../support/promises.ts";
import {
  describeGroups,
  EAGER,
  KIP_848,
  LISTS,
  MANUAL,
  obscureOutcome,
  replaceTopic,
} from "../fixtures.ts";

const CHOSEN = { groupId: "g", partitions: [P0] };
const HAS_MEMBERS = {
  errorCode: ErrorCode.NON_EMPTY_GROUP,
  message: expect.stringMatching(/the group has members.*Use another groupId/),
};

describe("a consumer with partitions and a group", () => {
  scenario("does not blame members for another error of a commit", async (t) => {
    t.append(1);
    const errorCode = ErrorCode.OFFSET_METADATA_TOO_LARGE;
    for (const api of ["OffsetCommit", "TxnOffsetCommit"]) t.fail(api, errorCode);
    const expected = { errorCode, message: expect.not.stringContaining("has members") };
    const producer = await t.connectProducer({ transactionalId: "shop" });
    const consumer = await t.connectConsumer({
      ...MANUAL,
      ...CHOSEN,
      isolationLevel: "read_committed",
    });
    await expect(consumer.commitOffsets([{ ...P0, offset: 0n }])).rejects.toMatchObject(expected);
    await expect(consumer.forEach((input) => producer.transaction(() => {}, { input })))
      .rejects.toMatchObject(expected);
  });

  for (const options of [EAGER, KIP_848]) {
    scenario(
      `continues at the offsets of ${JSON.stringify(options)} without joining`,
      async (t) => {
        t.append(4);
        t.append(4, 1);
        t.setCommitted(2);
        const reader = await t.start({ ...options, ...CHOSEN });
        expect(reader.consumer.status().state).toBe("running");
        await t.sleep(6_000);
        expect([reader.offsets(), reader.offsets(1)]).toEqual([[2, 3], []]);
        expect([t.committed(), t.committed(1)]).toEqual([4, undefined]);
        t.append(1);
        await t.untilEqual(() => reader.records.length, 3, 1_000);
        await reader.consumer.close();
        expect(t.committed()).toBe(5);
        const apis = ["JoinGroup", "Heartbeat", "LeaveGroup", "ConsumerGroupHeartbeat"];
        expect(apis.flatMap(reader.requests)).toEqual([]);
      },
    );
  }

  scenario("can seek as soon as it has connected", async (t) => {
    t.append(3);
    t.setCommitted(2);
    t.fail("OffsetFetch", "COORDINATOR_LOAD_IN_PROGRESS", { times: 5 });
    const reader = await t.connect(CHOSEN);
    expect(reader.consumer.assignment()).toMatchObject([{ ...P0, committed: 2n }]);
    reader.consumer.seek(P0, 1n);
    reader.read();
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual([1, 2]);
  });

  scenario('can seek where "none" has no offset', async (t) => {
    t.append(2);
    const reader = await t.connect({ ...CHOSEN, autoOffsetReset: "none" });
    reader.consumer.seek(P0, 1n);
    reader.read();
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual([1]);
  });

  scenario("fails to connect if it cannot read the offsets", async (t) => {
    for (const name of ["GROUP_AUTHORIZATION_FAILED", "COORDINATOR_LOAD_IN_PROGRESS"] as const) {
      const heal = t.fail("OffsetFetch", name, { times: Infinity });
      await expect(t.connect({ ...CHOSEN, defaultApiTimeoutMs: 5_000 })).rejects
        .toMatchObject({ errorCode: ErrorCode[name], action: 'read the offsets of group "g"' });
      heal();
    }
  });

  scenario(
    "keeps waiting for the offsets with retryConnect, until its signal aborts",
    async (t) => {
      t.fail("OffsetFetch", "COORDINATOR_LOAD_IN_PROGRESS", { times: Infinity });
      const controller = new AbortController();
      t.sleep(15_000).then(() => controller.abort());
      const options = { retryConnect: true, defaultApiTimeoutMs: 5_000, signal: controller.signal };
      await expect(t.connect({ ...CHOSEN, ...options })).rejects.toMatchObject({
        reason: "ABORTED",
      });
    },
  );

  scenario("reports a partition whose offset is denied, instead of waiting for it", async (t) => {
    const errorCode = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    t.on(OffsetFetchServer, (request, next) => {
      const response = structuredClone(next(request)!);
      const [topic] = response.groups?.[0]?.topics ?? response.topics!;
      Object.assign(topic!.partitions![0]!, { errorCode });
      return response;
    });
    await expect(t.connect(CHOSEN).then(({ read }) => read())).rejects
      .toMatchObject({ ...P0, errorCode });
  });

  scenario("differs from a member, whose wait for the offsets has no time limit", async (t) => {
    t.append(1);
    t.fail("OffsetFetch", "COORDINATOR_LOAD_IN_PROGRESS", { times: 6 });
    const reader = await t.start({ ...EAGER, defaultApiTimeoutMs: 1_000 });
    await t.untilEqual(() => reader.records.length, 1);
  });

  scenario("has no time limit for the offsets once it has connected", async (t) => {
    t.append(1);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const reader = await t.connect({ ...MANUAL, ...CHOSEN, defaultApiTimeoutMs: 1_000 });
    await t.sleep(2_000);
    for await (const input of reader.consumer) {
      obscureOutcome(t, false);
      t.fail("OffsetFetch", "COORDINATOR_LOAD_IN_PROGRESS", { times: 3 });
      await expect(producer.transaction(() => {}, { input })).rejects.toThrow();
      break;
    }
    reader.read();
    await t.untilEqual(() => reader.offsets().join(), "0");
  });

  scenario("names the transaction that holds its offsets back", async (t) => {
    t.fail("OffsetFetch", "UNSTABLE_OFFSET_COMMIT", { times: Infinity });
    await expect(t.connect({ ...CHOSEN, defaultApiTimeoutMs: 5_000 }))
      .rejects.toThrow(/Connect its producer first/);
  });

  scenario("keeps its partitions however long a record takes", async (t) => {
    t.append(2);
    const reader = await t.start({ ...CHOSEN, maxPollIntervalMs: 1_000 }, () => t.sleep(5_000));
    await t.sleep(16_000);
    expect([reader.offsets(), t.committed(), reader.events("lost")]).toEqual([[0, 1], 2, []]);
  });

  scenario("commits in a transaction", async (t) => {
    t.append(2);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    await t.start(
      { ...MANUAL, ...CHOSEN },
      (input) =>
        producer.transaction((it) => it.send(input.toProducerRecord("refunds")), { input }),
    );
    await t.untilEqual(() => t.committed(), 2);
    expect(await t.cluster.readRecords("refunds")).toHaveLength(2);
  }, TWO_TOPICS);
});

describeGroups("a consumer with partitions and a group that has members", (group) => {
  scenario("throws if it has to withdraw their list of finished offsets", async (t) => {
    t.append(3);
    await t.start({ ...group, ...LISTS }, ({ offset }) => offset === 0n && hang(), 3, "unordered");
    await t.sleep(12_000);
    const reader = await t.connect({ ...MANUAL, ...CHOSEN, ...LISTS });
    reader.consumer.seek(P0, "start");
    await expect(reader.read()).rejects.toMatchObject({ ...HAS_MEMBERS, ...P0 });
  });

  scenario("says why its commits fail, and succeeds once they have left", async (t) => {
    t.append(2);
    const member = await t.start({ ...group, topics: ["refunds"] });
    const [reader, other] = [await t.start(CHOSEN), await t.start(CHOSEN)];
    await t.sleep(6_000);
    expect(reader.events("commitFailed")).toMatchObject([{ error: HAS_MEMBERS }]);
    await expect(reader.consumer.commit()).rejects.toMatchObject(HAS_MEMBERS);
    await expect(other.consumer.close()).rejects.toMatchObject(HAS_MEMBERS);
    expect(t.committed()).toBeUndefined();
    await member.consumer.close();
    await reader.consumer.commit();
    expect(t.committed()).toBe(2);
  }, TWO_TOPICS);
});

describe("the metadata of a commit", () => {
  scenario("reaches the next owner and describeGroup, until the next commit", async (t) => {
    t.append(2);
    const admin = await t.connectAdmin();
    const describe = async () => (await admin.describeGroup("g")).offsets.map((it) => it.metadata);
    const first = await t.connect(MANUAL);
    await t.untilEqual(() => first.owned.length, 2);
    await first.consumer.commitOffsets([{ ...P0, offset: 1n, metadata: "flushed ✓" }]);
    const expected = ["flushed ✓", undefined];
    expect(first.consumer.assignment().map(({ metadata }) => metadata)).toEqual(expected);
    expect(await describe()).toEqual(expected);
    await first.consumer.close();

    let found: unknown;
    const second = await t.connect({
      ...MANUAL,
      commitFinishedOffsets: false,
      onPartitionsAssigned: (_, consumer) => found = consumer.assignment().map((it) => it.metadata),
    });
    second.read((record) => second.consumer.commit(record));
    await t.untilEqual(() => t.committed(), 2);
    expect(found).toEqual(expected);
    expect([second.consumer.assignment()[0]!.metadata, (await describe())[0]]).toEqual(["", ""]);
  });

  scenario("stays the old one if the broker rejects the new", async (t) => {
    const consumer = await t.connectConsumer({ ...MANUAL, partitions: [P1] });
    const commit = (metadata: string) => consumer.commitOffsets([{ ...P1, offset: 0n, metadata }]);
    await commit("old");
    await expect(commit("x".repeat(5_000))).rejects
      .toMatchObject({ errorCode: ErrorCode.OFFSET_METADATA_TOO_LARGE });
    expect(consumer.assignment()).toMatchObject([{ metadata: "old" }]);
  });

  scenario("is gone when the topic has been created again", async (t) => {
    const consumer = await t.connectConsumer({ ...MANUAL, ...CHOSEN, metadataMaxAgeMs: 500 });
    await consumer.commitOffsets([{ ...P0, offset: 0n, metadata: "old" }]);
    replaceTopic(t, 0);
    await t.sleep(2_000);
    expect(consumer.assignment()).toMatchObject([{ committed: undefined, metadata: undefined }]);
  });

  scenario("is empty for a list of finished offsets", async (t) => {
    t.append(3);
    const options = { ...CHOSEN, ...LISTS };
    const first = await t.start(options, ({ offset }) => offset === 0n && hang(), 3, "unordered");
    await t.sleep(6_000);
    expect(t.cluster.offsets.get("g", "orders", 0)!.metadata).toMatch(/^kafka-wire/);
    const second = await t.connectConsumer(CHOSEN);
    const { offsets } = await (await t.connectAdmin()).describeGroup("g");
    for (const found of [first.consumer.assignment(), second.assignment(), offsets]) {
      expect(found[0]).toMatchObject({ committed: 0n, metadata: "" });
    }
  });
});
