import { describe, expect, it } from "vitest";
import {
  connectConsumer,
  type Consumer,
  type ConsumerOptions,
  ErrorCode,
  type Producer,
} from "kafka-wire";
import { MetadataServer } from "kafka-wire/messages/metadata";
import { OffsetCommitServer } from "kafka-wire/messages/offset-commit";
import { RELEASES } from "../../fixtures/old_brokers.ts";
import { type Deployment, P0, scenario } from "../../support/kit.ts";
import { range } from "../../support/lists.ts";
import { hang } from "../../support/promises.ts";
import { slowUnless } from "../../support/slow.ts";
import { runRelease } from "../producer/fixtures.ts";
import { COOPERATIVE, describeGroups, EAGER, KIP_848 } from "./fixtures.ts";

const MODES = { "no group": {}, eager: EAGER, cooperative: COOPERATIVE, "KIP-848": KIP_848 };
const BROKER_IDS = [1, 2, 3];

/** Checks that the group is empty, because a new member gets all partitions at once. */
async function expectToHaveLeft(t: Deployment, group: Partial<ConsumerOptions>): Promise<void> {
  const next = await t.start(group);
  await t.untilEqual(() => next.owned.length, 2, 1_000);
}

function denyTopics(t: Deployment): void {
  const errorCode = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
  t.on(MetadataServer, (request, next) => {
    const response = next(request)!;
    const topics = response.topics!.map((topic) => ({ ...topic, errorCode, partitions: [] }));
    return { ...response, topics };
  });
}

describe("connectConsumer", () => {
  const invalid: [object, RegExp][] = [
    [{ topics: [] }, /topics.*at least one/],
    [{ topics: "orders" }, /topics/],
    [{ topics: [{ name: "orders" }] }, /topics.*a RegExp/],
    [{ ...EAGER, partitionAssignmentStrategy: [() => []] }, /a function with a name/],
    [{ groupID: "g" }, /groupID.*groupId/],
    [{ groupId: "" }, /groupId/],
    [{ groupId: undefined }, /groupId.*left out/],
    [{ from: 5 }, /from.*bigint/],
    [{ partitions: [P0] }, /partitions.*combined with topics/],
    [{ enableAutoCommit: true }, /enableAutoCommit.*requires a group ID/],
    [{ groupInstanceId: "a" }, /groupInstanceId.*requires a group ID/],
    [{ ...EAGER, from: "start" }, /from.*autoOffsetReset/],
    [{ ...EAGER, until: "end" }, /until.*groupId/],
    [{ ...EAGER, topics: [], partitions: [{ ...P0, from: "end" }] }, /from of a partition.*seek/],
    [{ ...EAGER, topics: [], partitions: [P0], groupInstanceId: "a" }, /does not join/],
    [
      { ...EAGER, sessionTimeoutMs: 3_000, heartbeatIntervalMs: 3_000 },
      /less than the session timeout/,
    ],
    [{ ...EAGER, partitionAssignmentStrategy: [] }, /at least one assignor/],
    [{ ...EAGER, groupRemoteAssignor: "range" }, /requires groupProtocol/],
    [{ ...KIP_848, sessionTimeoutMs: 10_000 }, /sessionTimeoutMs.*the broker decides/],
  ];
  for (const [options, message] of invalid) {
    it(`rejects ${JSON.stringify(options)}`, async () => {
      const connecting = connectConsumer({ bootstrapServers: "a:1", topics: ["t"], ...options });
      await expect(connecting).rejects.toMatchObject({ name: "OptionsError" });
      await expect(connecting).rejects.toThrow(message);
    });
  }

  scenario("rejects a misspelt topic or a missing partition, and creates nothing", async (t) => {
    await expect(t.connect({ topics: ["order"] })).rejects.toThrow(/"order".*UNKNOWN_TOPIC/);
    await expect(t.connect({ partitions: [{ ...P0, partition: 2 }] })).rejects
      .toThrow(/"orders", partition 2/);
    expect(t.cluster.topic("order")).toBeUndefined();
  }, { defaultConfigs: { "auto.create.topics.enable": "true" } });

  scenario("waits for a topic that is late with retryConnect", async (t) => {
    t.sleep(80_000).then(() => t.cluster.createTopic({ name: "refunds" }));
    const reader = await t.start({ topics: ["refunds"], retryConnect: true });
    await t.untilEqual(() => reader.owned.length, 1);
    expect(reader.events("stalled")[0]!.message).toMatch(/UNKNOWN_TOPIC.*Check that the topic/);
  });

  scenario("stops when its signal is aborted", async (t) => {
    const controller = new AbortController();
    t.sleep(500).then(() => controller.abort());
    await expect(t.connect({ topics: ["missing"], signal: controller.signal })).rejects
      .toMatchObject({ reason: "ABORTED" });
  });

  scenario("accepts the largest timeouts", async (t) => {
    t.append(1);
    const max = 2 ** 31 - 1;
    const limits = { maxPollIntervalMs: max, requestTimeoutMs: max, defaultApiTimeoutMs: max };
    const reader = await t.start({ ...EAGER, ...limits, autoCommitIntervalMs: max });
    await t.untilEqual(() => reader.records.length, 1);
    await reader.consumer.close({ timeoutMs: max });
    expect(t.committed()).toBe(1);
  });
});

for (const [mode, group] of Object.entries(MODES)) {
  describe(`a running consumer (${mode})`, () => {
    const options = { ...group, metadataMaxAgeMs: 5_000 };

    scenario("reads new topics that match, and new partitions, from their start", async (t) => {
      t.append(1);
      const reader = await t.start({ ...options, topics: [/^eu-/g], autoOffsetReset: "latest" });
      await t.sleep(1_000);
      for (const name of ["eu-a", "eu-b", "us-a"]) {
        t.cluster.createTopic({ name });
        t.append(1, 0, { topic: name });
      }
      await t.untilEqual(() => reader.records.length, 2);
      t.cluster.addPartitions({ name: "eu-a", partitions: 1 }, false);
      t.append(1, 1, { topic: "eu-a" });
      await t.sleep(15_000);
      expect(reader.records.map((it) => `${it.topic}-${it.partition}`).sort())
        .toEqual(["eu-a-0", "eu-a-1", "eu-b-0"]);
    });

    for (const gapMs of [1, 20_000]) {
      scenario(`reads a topic from its start if it returns after ${gapMs} ms`, async (t) => {
        t.append(2);
        const reader = await t.start({ ...options, autoOffsetReset: "latest" });
        t.append(1);
        await t.untilEqual(() => reader.records.length, 1);
        t.cluster.deleteTopic("orders");
        await t.sleep(gapMs);
        t.cluster.createTopic({ name: "orders", partitions: 2 });
        t.append(5);
        await t.sleep(20_000);
        expect(reader.offsets()).toEqual([2, ...range(0, 5)]);
        expect(t.committed()).toBe("groupId" in group ? 5 : undefined);
      });
    }

    scenario("reports a deleted topic, and continues with the others", async (t) => {
      t.cluster.createTopic({ name: "refunds" });
      t.append(3, 0, { topic: "refunds" });
      const reader = await t.start({ ...options, topics: ["orders", "refunds"] });
      await t.untilEqual(() => reader.records.length, 3);
      t.cluster.deleteTopic("refunds");
      await t.sleep(6_000);
      t.append(1);
      await t.untilEqual(() => reader.records.length, 4, 2_000);
      const errors = reader.events("retrying").map((event) => Object(event).error.message);
      expect(errors.join()).toMatch(/"refunds".*UNKNOWN_TOPIC/);
      expect(await t.measure(reader.consumer.close())).toBeLessThan(1_000);
    });

    scenario("throws from the loop when its only topic stays deleted", async (t) => {
      const reading = (await t.connect({ ...options, defaultApiTimeoutMs: 10_000 })).read();
      t.cluster.deleteTopic("orders");
      await expect(reading).rejects.toThrow(/"orders".*UNKNOWN_TOPIC/);
    });

    scenario("does not take its topic to stay deleted while it is cut off", async (t) => {
      const reader = await t.start({ ...options, defaultApiTimeoutMs: 20_000 });
      t.cluster.deleteTopic("orders");
      await t.sleep(7_000);
      reader.isolate();
      t.cluster.createTopic({ name: "orders" });
      t.append(1);
      await t.sleep(25_000);
      reader.network.heal();
      await t.untilEqual(() => reader.records.length, 1, 60_000);
    });

    scenario("throws from the loop when its topic is denied later", async (t) => {
      const reading = (await t.connect(options)).read();
      denyTopics(t);
      await expect(reading).rejects.toThrow(/"orders".*TOPIC_AUTHORIZATION_FAILED/);
    });

    scenario("outlasts an outage of two hours, with few attempts [slow]", async (t) => {
      t.append(2);
      t.limitMs += 7_200_000;
      // These backoffs are longer than a session.
      const backoff = {
        reconnectBackoffMs: 60_000,
        reconnectBackoffMaxMs: 60_000,
        retryBackoffMaxMs: 60_000,
      };
      const reader = await t.start({ ...group, ...backoff });
      await t.sleep(6_000);
      for (const id of BROKER_IDS) t.cluster.stop(id);
      await t.sleep(7_200_000);
      expect(reader.network.dials.length).toBeLessThan(2_000);
      for (const id of BROKER_IDS) t.cluster.start(id);
      t.append(2);
      await t.until(() => reader.records.length >= 4, 180_000);
      expect(reader.offsets()).toEqual(range(0, 4));
    });
  });
}

describe("a request that keeps failing", () => {
  const { COORDINATOR_NOT_AVAILABLE, GROUP_AUTHORIZATION_FAILED, TOPIC_AUTHORIZATION_FAILED } =
    ErrorCode;
  const apis: [string, Partial<ConsumerOptions>, transient: number[], fatal: number][] = [
    ["FindCoordinator", EAGER, [COORDINATOR_NOT_AVAILABLE], GROUP_AUTHORIZATION_FAILED],
    ["JoinGroup", EAGER, [ErrorCode.UNKNOWN_MEMBER_ID], GROUP_AUTHORIZATION_FAILED],
    ["SyncGroup", EAGER, [ErrorCode.REBALANCE_IN_PROGRESS], GROUP_AUTHORIZATION_FAILED],
    ["Heartbeat", EAGER, [ErrorCode.NOT_COORDINATOR, ErrorCode.ILLEGAL_GENERATION], 30],
    ["ConsumerGroupHeartbeat", KIP_848, [COORDINATOR_NOT_AVAILABLE], GROUP_AUTHORIZATION_FAILED],
    ["OffsetFetch", EAGER, [ErrorCode.COORDINATOR_LOAD_IN_PROGRESS], GROUP_AUTHORIZATION_FAILED],
    ["OffsetCommit", EAGER, [ErrorCode.NOT_COORDINATOR], TOPIC_AUTHORIZATION_FAILED],
    ["ListOffsets", EAGER, [ErrorCode.OFFSET_NOT_AVAILABLE], TOPIC_AUTHORIZATION_FAILED],
    ["Fetch", EAGER, [ErrorCode.KAFKA_STORAGE_ERROR, ErrorCode.OFFSET_OUT_OF_RANGE], 29],
  ];
  for (const [api, group, transientCodes, fatalCode] of apis) {
    for (const errorCode of transientCodes) {
      scenario(`is repeated with backoff: ${api} with error ${errorCode}`, async (t) => {
        t.append(1);
        const removeFault = t.fail(api, errorCode, { times: Infinity });
        const reader = await t.start(group);
        await t.sleep(30_000);
        expect(reader.requests(api).length).toBeLessThan(100);
        removeFault();
        await t.untilEqual(() => t.committed(), 1);
      });
    }

    scenario(`makes the loop throw if it is denied: ${api}`, async (t) => {
      t.fail(api, fatalCode, { times: Infinity });
      const reading = (await t.connect(group)).read();
      await expect(reading).rejects.toThrow(/(group "g"|topic "orders").*AUTHORIZATION_FAILED/);
    });
  }
});

describe("a topic that matches a pattern and is denied", () => {
  scenario("does not keep the others from being committed once it is paused", async (t) => {
    t.on(OffsetCommitServer, (request, next) => {
      const response = next(request)!;
      const { topicId } = t.cluster.topic("refunds")!;
      for (const it of response.topics!.find((it) => it.topicId === topicId)?.partitions ?? []) {
        Object.assign(it, { errorCode: ErrorCode.TOPIC_AUTHORIZATION_FAILED });
      }
      return response;
    });
    const reader = await t.connect({ ...EAGER, topics: [/s$/] });
    await expect(reader.read()).rejects.toMatchObject({ topic: "refunds", partition: 0 });
    reader.consumer.pause({ topic: "refunds", partition: 0 });
    reader.read();
    await t.sleep(10_000);
    t.append(1);
    await t.untilEqual(() => t.committed(), 1);
    await reader.consumer.close();
  }, { topics: [{ name: "orders" }, { name: "refunds" }] });
});

describe("a request that always ends its connection", () => {
  const options = { ...EAGER, defaultApiTimeoutMs: 20_000 };

  for (const api of ["JoinGroup", "OffsetFetch", "Fetch"]) {
    scenario(`makes the loop throw: ${api}`, async (t) => {
      t.cluster.injectFault({ kind: "close", api, times: Infinity });
      const reading = (await t.connect(options)).read();
      await expect(reading).rejects.toThrow(new RegExp(`${api}.*closed.*Every attempt`));
    });
  }

  scenario("is repeated for as long as Metadata fails too, as behind a proxy [slow]", async (t) => {
    const reader = await t.start(options);
    await t.sleep(1_000);
    const repairs = ["Metadata", "Fetch"].map((api) =>
      t.cluster.injectFault({ kind: "close", api, times: Infinity })
    );
    await t.sleep(60_000);
    for (const repair of repairs) repair();
    t.append(1);
    await t.untilEqual(() => reader.records.length, 1, 60_000);
  });
});

describe("close", () => {
  const RARE_COMMITS = { ...EAGER, autoCommitIntervalMs: 60_000 };
  const error = /finished records of orders-0.*COORDINATOR_NOT_AVAILABLE.*delivered again/;

  scenario("rejects once if the last commit fails", async (t) => {
    t.append(5);
    t.fail("OffsetCommit", ErrorCode.COORDINATOR_NOT_AVAILABLE, { times: Infinity });
    const consumer = await t.connectConsumer(RARE_COMMITS);
    for await (const { offset } of consumer) if (offset === 4n) break;
    await expect(consumer.close()).rejects.toThrow(error);
    await consumer.close();
  });

  scenario("can be ignored by a signal handler, because the loop throws its error", async (t) => {
    t.append(5);
    t.fail("OffsetCommit", ErrorCode.COORDINATOR_NOT_AVAILABLE, { times: Infinity });
    const reader = await t.connect(RARE_COMMITS);
    const reading = reader.read();
    await t.sleep(1_000);
    void reader.consumer.close();
    await expect(reader.consumer.close()).rejects.toThrow(error);
    await expect(reading).rejects.toThrow(error);
    await reader.consumer.close();
  });

  scenario("resolves if the commit that fails has no finished record", async (t) => {
    t.append(5, 0);
    t.append(5, 1);
    t.log(1).deleteBefore(2n);
    t.setCommitted(5);
    t.fail("OffsetCommit", ErrorCode.COORDINATOR_NOT_AVAILABLE, { times: Infinity });
    const consumer = await t.connectConsumer(RARE_COMMITS);
    for await (const _ of consumer) break;
    await expect(consumer.close()).resolves.toBeUndefined();
  });

  scenario("waits for the commits that the application has not awaited", async (t) => {
    t.append(20);
    t.cluster.injectFault({ kind: "slow", api: "OffsetCommit", delayMs: 20, times: Infinity });
    const consumer = await t.connectConsumer({ ...EAGER, enableAutoCommit: false });
    const commits = [];
    for await (const record of consumer) if (commits.push(consumer.commit(record)) === 20) break;
    await Promise.all([consumer.close(), ...commits]);
    expect(t.committed()).toBe(20);
  });

  scenario("without await ends its loop at once, and commits the current record", async (t) => {
    t.append(5);
    const consumer = await t.connectConsumer(EAGER);
    for await (const { offset } of consumer) if (offset === 2n) void consumer.close();
    expect(t.clock.nowMs()).toBeLessThan(1_000);
    expect(t.committed()).toBe(3);
  });

  scenario("ends forEach although a handler never returns", async (t) => {
    t.append(2);
    const reader = await t.connect(EAGER);
    const reading = reader.read(({ offset }) => offset === 1n && hang());
    await t.sleep(1_000);
    await Promise.all([reader.consumer.close(), reading]);
    expect(t.committed()).toBe(1);
  });
});

describeGroups("close", (group) => {
  scenario("waits for the record in hand, commits, leaves and ends the loop", async (t) => {
    t.append(5);
    const reader = await t.connect(group);
    const reading = reader.read(() => t.sleep(1_000));
    await t.untilEqual(() => reader.records.length, 2);
    await Promise.all([reader.consumer.close(), reader.consumer.close(), reading]);
    await reader.consumer.close();
    await reader.read();
    expect([reader.offsets(), t.committed(), reader.owned]).toEqual([[0, 1], 2, []]);
    await expectToHaveLeft(t, group);
  });

  scenario("inside the loop does not commit the current record", async (t) => {
    t.append(5);
    const consumer = await t.connectConsumer({ ...group, acknowledgementMode: "implicit" });
    for await (const { offset } of consumer) if (offset === 2n) await consumer.close();
    expect(t.committed()).toBe(2);
    await expectToHaveLeft(t, group);
  });

  scenario("inside a listener still leaves the group", async (t) => {
    const reader = await t.connect({ ...group, onPartitionsAssigned: (_, it) => it.close() });
    await reader.read();
    await expectToHaveLeft(t, group);
  });

  for (const how of ["a signal", "Symbol.asyncDispose"]) {
    scenario(`by ${how} commits and leaves`, async (t) => {
      t.append(2);
      const controller = new AbortController();
      const reader = await t.connect({ ...group, signal: controller.signal });
      const reading = reader.read();
      await t.untilEqual(() => reader.records.length, 2);
      if (how === "a signal") controller.abort();
      else await reader.consumer[Symbol.asyncDispose]();
      await reading;
      expect(t.committed()).toBe(2);
      await expectToHaveLeft(t, group);
    });
  }

  scenario(
    `at any moment of joining leaves no member behind${slowUnless(group === EAGER)}`,
    async (t) => {
      const a = await t.start(group);
      for (const delayMs of [...range(1, 12), 1_000]) {
        await t.untilEqual(() => a.owned.length, 2, 8_000);
        const b = await t.start(group);
        await t.sleep(delayMs);
        expect(await t.measure(b.consumer.close())).toBeLessThan(1_000);
        await t.sleep(3_100);
      }
    },
  );

  const moments: Record<string, (t: Deployment) => unknown> = {
    "a Fetch": () => {},
    "a rebalance": (t) => t.start(group),
    "a backoff": (t) => t.fail("Fetch", ErrorCode.KAFKA_STORAGE_ERROR, { times: Infinity }),
  };
  for (const [name, prepare] of Object.entries(moments)) {
    scenario(`keeps its time limit if the brokers freeze during ${name}`, async (t) => {
      t.append(2);
      await t.start(group, ({ offset }) => offset === 1n && hang());
      await t.sleep(1_000);
      await prepare(t);
      await t.sleep(2_000);
      for (const id of BROKER_IDS) t.cluster.freeze(id);
      for (const client of t.networks.keys() as Iterable<Consumer | Producer>) {
        const closing = Promise.allSettled([client.close({ timeoutMs: 2_000 })]);
        expect(await t.measure(closing)).toBeLessThanOrEqual(2_000);
      }
    });
  }
});

for (const [i, release] of RELEASES.entries()) {
  describe(`a consumer of Kafka ${release}`, () => {
    for (const [mode, group] of Object.entries({ eager: EAGER, cooperative: COOPERATIVE })) {
      scenario(`reads, rebalances, commits and leaves (${mode})`, async (t) => {
        t.append(2);
        const a = await t.start(group);
        const b = await t.start(group);
        await t.until(() => a.owned.length === 1 && b.owned.length === 1);
        t.moveLeader();
        t.append(2);
        await t.untilEqual(() => t.committed(), 4);
        await Promise.all([a.consumer.close(), b.consumer.close()]);
        await expectToHaveLeft(t, group);
        expect([...a.offsets(), ...b.offsets()].sort()).toEqual(range(0, 4));
        expect(await t.readAll({ from: new Date(0) })).toEqual(range(0, 4));
      }, runRelease(release));
    }

    scenario("rejects the options that the brokers cannot honour", async (t) => {
      await expect(t.connect(KIP_848)).rejects.toThrow(
        /protocol "consumer".*groupProtocol.*Kafka 4\.0/,
      );
      const connecting = t.start({ ...EAGER, groupInstanceId: "a" });
      if (i === 0) return await expect(connecting).rejects.toThrow(/groupInstanceId.*Kafka 2\.3/);
      const reader = await connecting;
      await t.untilEqual(() => reader.owned.length, 2);
    }, runRelease(release));
  });
}

scenario(
  "a consumer advises the classic protocol if KIP-848 is turned off",
  async (t) => {
    t.fail("ConsumerGroupHeartbeat", "UNSUPPORTED_VERSION");
    await expect(t.connect(KIP_848).then(({ consumer }) => consumer.forEach(() => {}))).rejects
      .toMatchObject({
        reason: "UNSUPPORTED_VERSION",
        advice: expect.stringContaining('Set groupProtocol to "classic"'),
      });
  },
);

scenario("a fetchMaxWaitMs and fetchMinBytes of 0 do not cause a busy loop", async (t) => {
  const reader = await t.start({ fetchMaxWaitMs: 0, fetchMinBytes: 0 });
  await t.sleep(100);
  t.append(1);
  await t.untilEqual(() => reader.records.length, 1);
  expect(reader.requests("Fetch").at(-1)).toMatchObject({ maxWaitMs: 1, minBytes: 1 });
});
