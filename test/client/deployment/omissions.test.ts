// Brokers that leave an entry out of a response, where Kafka returns an error code.

import { describe, expect } from "vitest";
import { ErrorCode } from "kafka-wire";
import {
  AddPartitionsToTxnServer,
  AlterShareGroupOffsetsServer,
  DescribeConfigsServer,
  FindCoordinatorServer,
  ListOffsetsServer,
  MetadataServer,
  OffsetCommitServer,
  TxnOffsetCommitServer,
} from "kafka-wire/messages";
import type { ServerApi } from "kafka-wire/runtime";
import { check } from "../../check/run_check.ts";
import { type Deployment, scenario, TWO_TOPICS } from "../../support/kit.ts";
import { catchClientError } from "../../support/promises.ts";
import { MANUAL } from "../consumer/fixtures.ts";
import { runRelease } from "../producer/fixtures.ts";
import { configure, connect } from "../share_consumer/fixtures.ts";

const BRIEF = { defaultApiTimeoutMs: 5_000, requestTimeoutMs: 2_000 };
const THREE_PARTITIONS = { topics: [{ name: "orders", partitions: 3 }] };
const PARTITION_1 = { partitionIndex: 1 };

/** Leaves the entries that have these fields out of an API's responses, until the result is called. */
function omit<Req, Res>(t: Deployment, api: ServerApi<Req, Res>, fields: object): () => void {
  let isActive = true;
  const isKept = (entry: unknown) =>
    Object.entries(fields).some(([name, value]) => Object(entry)[name] !== value);
  const filter = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.filter(isKept).map(filter);
    if (value?.constructor !== Object) return value;
    return Object.fromEntries(Object.entries(value).map(([name, it]) => [name, filter(it)]));
  };
  t.on(api, (request, next) => isActive ? filter(next(request)) as Res : next(request));
  return () => isActive = false;
}

async function readBothPartitions(t: Deployment) {
  t.append(1, 0);
  t.append(1, 1);
  const reader = await t.start({ ...MANUAL, ...BRIEF });
  await t.untilEqual(() => reader.records.length, 2);
  return reader;
}

describe("a consumer", () => {
  scenario("fails a commit whose response keeps leaving out a partition", async (t) => {
    const { consumer } = await readBothPartitions(t);
    omit(t, OffsetCommitServer, PARTITION_1);
    await expect(consumer.commit()).rejects.toThrow("does not mention orders-1");
  });

  scenario("repeats such a commit until the response is complete", async (t) => {
    const { consumer } = await readBothPartitions(t);
    t.sleep(1_000).then(omit(t, OffsetCommitServer, PARTITION_1));
    await consumer.commit();
    expect(t.count("OffsetCommit")).toBeGreaterThan(1);
  });

  scenario("commits the last partition although the metadata lacks an earlier one", async (t) => {
    omit(t, MetadataServer, PARTITION_1);
    t.append(1, 2);
    const reader = await t.start({ ...MANUAL, groupProtocol: "consumer" });
    await t.untilEqual(() => reader.records.length, 1);
    await reader.consumer.commit();
    expect(t.committed(2)).toBe(1);
  }, THREE_PARTITIONS);

  scenario("asks again for a topic that the metadata has left out", async (t) => {
    t.sleep(3_000).then(omit(t, MetadataServer, { name: "orders" }));
    expect(await t.measure(t.connectConsumer())).toBeLessThan(5_000);
  });

  scenario("quotes no error code for a partition that the metadata does not list", async (t) => {
    const partitions = [{ topic: "orders", partition: 2 }];
    expect(await catchClientError(t.connectConsumer({ partitions }))).toMatchObject({
      problem: "the metadata does not list the partition",
      errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
    });
  });
});

describe("a producer", () => {
  scenario("aborts a transaction if the response to its offsets lacks a partition", async (t) => {
    const { records } = await readBothPartitions(t);
    omit(t, TxnOffsetCommitServer, PARTITION_1);
    const producer = await t.connectProducer({ transactionalId: "t", transactionTimeoutMs: 5_000 });
    await expect(producer.transaction(async () => {}, { input: records })).rejects
      .toThrow("does not mention orders-1");
    expect(t.committed(0)).toBeUndefined();
  });

  scenario("writes to no partition that the coordinator has not confirmed", async (t) => {
    const repair = omit(t, AddPartitionsToTxnServer, PARTITION_1);
    const producer = await t.connectProducer({ transactionalId: "t" });
    const committing = producer.transaction((transaction) =>
      Promise.all(
        [0, 1].map((partition) => transaction.send({ topic: "orders", partition, value: "a" })),
      )
    );
    await t.sleep(2_000);
    expect(t.count("Produce")).toBe(0);
    repair();
    await committing;
  }, runRelease("3.3.2"));

  scenario("says that the metadata has left out a topic", async (t) => {
    omit(t, MetadataServer, { name: "orders" });
    const producer = await t.connectProducer({ maxBlockMs: 3_000 });
    await expect(producer.send({ topic: "orders", value: "a" })).rejects
      .toThrow("the metadata lists no partition of the topic");
  });
});

describe("a cluster client", () => {
  scenario("quotes no error code while it waits for a partition that is not listed", async (t) => {
    const client = await t.connectCluster(BRIEF);
    expect(await catchClientError(client.ready({ leader: "orders", partition: 2 }))).toMatchObject({
      problem: "partition orders-2 is not in the metadata",
      errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
    });
  });

  scenario("says that FindCoordinator has left out the coordinator", async (t) => {
    omit(t, FindCoordinatorServer, { key: "g" });
    const client = await t.connectCluster(BRIEF);
    await expect(client.ready({ coordinator: "group", key: "g" })).rejects
      .toThrow("does not mention the coordinator");
  });
});

describe("the admin client", () => {
  const RESET = { topic: "orders", to: "start" } as const;

  scenario("fails a reset whose response lacks a partition", async (t) => {
    omit(t, OffsetCommitServer, PARTITION_1);
    const admin = await t.connectAdmin(BRIEF);
    const { message, succeeded } = await catchClientError(admin.resetOffsets("g", RESET));
    expect(message).toContain("does not mention orders-1");
    expect(succeeded).toEqual(["orders-0"]);
  });

  scenario("does so for a share group too", async (t) => {
    const admin = await configure(t);
    const { consumer, read } = await connect(t);
    read();
    await t.sleep(3_000);
    await consumer.close();
    omit(t, AlterShareGroupOffsetsServer, PARTITION_1);
    await expect(admin.resetOffsets("g", RESET)).rejects.toThrow("does not mention orders-1");
  });

  scenario("resets no other partition in place of one that the metadata lacks", async (t) => {
    omit(t, MetadataServer, PARTITION_1);
    const admin = await t.connectAdmin(BRIEF);
    await expect(admin.resetOffsets("g", { ...RESET, partitions: [1] })).rejects
      .toThrow("does not mention orders-1");
    expect(t.committed(2)).toBeUndefined();
  }, THREE_PARTITIONS);

  const omissions = {
    topic: [{ name: "orders" }, [0, 1, 2]],
    partition: [PARTITION_1, [1]],
  } as const;
  for (const [subject, [fields, unavailable]] of Object.entries(omissions)) {
    scenario(`reports the lag of a ${subject} that the metadata lacks as unknown`, async (t) => {
      const admin = await t.connectAdmin(BRIEF);
      await admin.resetOffsets("g", RESET);
      omit(t, MetadataServer, fields);
      const error = await catchClientError(admin.describeGroup("g"));
      expect(error.message).toContain(`does not mention the ${subject}`);
      expect(error).toMatchObject({ unavailable: unavailable.map((partition) => ({ partition })) });
    }, { ...THREE_PARTITIONS, versions: { OffsetFetch: { min: 0, max: 9 } } });
  }

  scenario("waits until the metadata has a topic that it has created", async (t) => {
    const admin = await t.connectAdmin();
    t.sleep(2_000).then(omit(t, MetadataServer, { name: "new" }));
    expect(await t.measure(admin.createTopics([{ name: "new" }]))).toBeGreaterThan(1_900);
  });

  scenario("takes a topic that the metadata lacks for deleted", async (t) => {
    const admin = await t.connectAdmin();
    omit(t, MetadataServer, { errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION });
    expect(await t.measure(admin.deleteTopics(["orders"]))).toBeLessThan(1_000);
  });

  scenario("quotes no error code for a ListOffsets result without an offset", async (t) => {
    const partitions = [{ partitionIndex: 0, offset: -1n }];
    t.edit(ListOffsetsServer, { topics: [{ name: "orders", partitions }] });
    const admin = await t.connectAdmin(BRIEF);
    await expect(admin.resetOffsets("g", { ...RESET, partitions: [0] })).rejects
      .toThrow("the broker has returned no offset");
  });

  scenario("quotes no error code for a group that is described as dead", async (t) => {
    const admin = await t.connectAdmin();
    expect(await catchClientError(admin.describeGroup("g")))
      .toMatchObject({
        problem: "the group does not exist",
        errorCode: ErrorCode.GROUP_ID_NOT_FOUND,
      });
  }, runRelease("3.3.2"));
});

describe("checkCluster", () => {
  const topics = ["orders", "refunds"];

  scenario("reports a topic that the metadata has left out", async (t) => {
    omit(t, MetadataServer, { name: "refunds" });
    const { text, kinds } = await check(t, { topics });
    expect(kinds).toEqual(["error unknown-topic"]);
    expect(text).toContain('Topic "refunds" is missing from the metadata');
    expect(text).toContain('passed Topic "orders" has 2 partitions');
  }, TWO_TOPICS);

  scenario("names a partition that the metadata has left out", async (t) => {
    omit(t, MetadataServer, PARTITION_1);
    expect((await check(t, { topics: ["orders"] })).text).toContain("does not mention orders-1");
  }, THREE_PARTITIONS);

  scenario("says which topic's configs it has not received", async (t) => {
    omit(t, DescribeConfigsServer, { resourceName: "refunds" });
    expect((await check(t, { topics })).text)
      .toMatch(/not checked min.insync.replicas .* of "refunds": .* does not mention them/);
  }, TWO_TOPICS);
});
