import { describe, expect } from "vitest";
import { ErrorCode } from "kafka-wire";
import { type Deployment, P0, type Reader, scenario, TWO_TOPICS } from "../../support/kit.ts";
import { hang } from "../../support/promises.ts";
import { captureWarnings } from "../../support/warnings.ts";
import { slowUnless } from "../../support/slow.ts";
import { describeGroups, EAGER, LOADING } from "./fixtures.ts";

/** `orders` has one partition on broker 1 and one on broker 2, without other replicas. */
const SPREAD = { topics: [{ name: "orders", assignments: [[1], [2]] }] };

function getState({ consumer }: Reader): string {
  return consumer.status().state;
}

function listWarnings(t: Deployment, { consumer }: Reader): string[] {
  return t.events.get(consumer)!.filter(({ level }) => level === "warn" || level === "error")
    .map(({ message }) => message);
}

/** Waits for a stall, and returns its message. */
async function expectStall(t: Deployment, reader: Reader): Promise<string> {
  await t.sleep(8_000);
  expect(reader.events("stalled")).toEqual([]);
  await t.untilEqual(() => getState(reader), "stalled", 12_000);
  return reader.consumer.status().error!.message;
}

async function expectRecovery(t: Deployment, reader: Reader): Promise<void> {
  await t.untilEqual(() => getState(reader), "running", 40_000);
  expect(reader.consumer.status().error).toBeUndefined();
  expect(reader.events("recovered")).toHaveLength(1);
}

describe("a consumer is stalled", () => {
  scenario("while one leader is frozen, and warns once a minute", async (t) => {
    const reader = await t.start();
    await t.sleep(3_000);
    t.cluster.freeze(2);
    expect(await expectStall(t, reader)).toMatch(
      /^Cannot read topic "orders", partition 1 .* node 2 at broker-2:9092 has not responded/,
    );
    expect(reader.consumer.status().error).toMatchObject({ reason: "STALLED", nodeId: 2 });
    expect(reader.consumer.assignment().map(({ lag }) => lag)).toEqual([0n, undefined]);
    await t.sleep(130_000);
    expect(listWarnings(t, reader)).toHaveLength(3);
    t.cluster.start(2);
    await expectRecovery(t, reader);
  }, SPREAD);

  scenario("while a partition has no leader", async (t) => {
    const reader = await t.start();
    await t.sleep(1_000);
    t.cluster.stop(2);
    expect(await expectStall(t, reader)).toContain("partition 1");
    t.cluster.start(2);
    await expectRecovery(t, reader);
  }, SPREAD);

  scenario("with the last connection failure while all brokers are down", async (t) => {
    const { brokers } = t.cluster;
    const reader = await t.start({
      bootstrapServers: "alias:9092",
      redirector: { "alias:9092": `${brokers[0]!.host}:9092` },
    });
    await t.sleep(1_000);
    t.cluster.stop(1);
    expect(await expectStall(t, reader)).toMatch(/ECONNREFUSED.*Check that the broker is running/);
    expect(reader.consumer.status().error).toMatchObject({ lastFailure: "CONNECT_REFUSED" });
  }, { brokers: 1 });

  for (const api of ["Fetch", "ListOffsets", "OffsetFetch", "JoinGroup", "Heartbeat"]) {
    scenario(`while ${api} keeps failing`, async (t) => {
      const isToLeader = api === "Fetch" || api === "ListOffsets";
      const name = isToLeader ? "KAFKA_STORAGE_ERROR" : "COORDINATOR_LOAD_IN_PROGRESS";
      const repair = t.fail(api, ErrorCode[name], { times: Infinity });
      const reader = await t.start(EAGER);
      expect(await expectStall(t, reader)).toContain(name);
      repair();
      await expectRecovery(t, reader);
    });
  }

  scenario("while a topic is missing", async (t) => {
    const reader = await t.start({ ...EAGER, topics: ["orders", "refunds"] });
    await t.untilEqual(() => getState(reader), "running");
    t.cluster.deleteTopic("refunds");
    expect(await expectStall(t, reader)).toMatch(/"refunds".*UNKNOWN_TOPIC/);
    t.cluster.createTopic({ name: "refunds" });
    await expectRecovery(t, reader);
  }, TWO_TOPICS);

  scenario("while it stays out of its group, because no loop is running", async (t) => {
    const reader = await t.connect({ ...EAGER, maxPollIntervalMs: 10_000 });
    expect(await expectStall(t, reader)).toContain(
      "the application has requested no record within 10000 ms",
    );
    reader.read();
    await expectRecovery(t, reader);
  });

  scenario("while retryConnect waits for a topic, which the warning names", async (t) => {
    const warnings = await captureWarnings(async () => {
      t.sleep(15_000).then(() => t.cluster.createTopic({ name: "refunds" }));
      await t.connect({ topics: ["refunds"], retryConnect: true, onEvent: undefined as never });
    });
    expect(warnings).toEqual([expect.stringMatching(/"refunds".*UNKNOWN_TOPIC/)]);
  });

  scenario("if the coordinator freezes while it holds a JoinGroup", async (t) => {
    t.cluster.setCoordinator("g", 3);
    t.append(1);
    const slow = await t.start(EAGER, hang);
    await t.untilEqual(() => slow.records.length, 1);
    const reader = await t.start(EAGER);
    await t.sleep(30_000);
    expect([getState(reader), listWarnings(t, reader)]).toEqual(["joining", []]);
    t.cluster.freeze(3);
    expect(await expectStall(t, reader)).toMatch(/group "g".* node 3 at broker-3:9092/);
  }, SPREAD);
});

describeGroups("a consumer's status", (group) => {
  scenario("goes from joining to running to closed", async (t) => {
    const reader = await t.start(group);
    expect(reader.consumer.status()).toEqual({ state: "joining", oldestRecordAgeMs: 0 });
    await t.until(() => reader.owned.length === 2 && getState(reader) === "running");
    const closing = reader.consumer.close();
    expect(reader.consumer.status()).toEqual({ state: "closed", oldestRecordAgeMs: 0 });
    await closing;
    expect(t.events.get(reader.consumer)!.filter(({ level }) => level !== "debug"))
      .toMatchObject([{ message: "Assigned orders-0, orders-1." }, { type: "revoked" }]);
  });

  scenario("is stalled while only the coordinator is frozen", async (t) => {
    t.cluster.setCoordinator("g", 3);
    const reader = await t.start({ ...group, enableAutoCommit: false });
    await t.untilEqual(() => reader.owned.length, 2);
    t.cluster.freeze(3);
    expect(await expectStall(t, reader)).toMatch(/group "g".* node 3 at broker-3:9092/);
    t.cluster.start(3);
    await expectRecovery(t, reader);
  }, SPREAD);

  scenario("is stalled while there is no coordinator, or commits fail", async (t) => {
    const repair = t.fail("FindCoordinator", ErrorCode.COORDINATOR_NOT_AVAILABLE, {
      times: Infinity,
    });
    const reader = await t.start(group);
    await t.sleep(12_000);
    expect(reader.consumer.status().error?.message)
      .toMatch(/group "g".*coordinator of group g is unknown.*offsets\.topic\.replication\.factor/);
    repair();
    await expectRecovery(t, reader);
    t.fail("OffsetCommit", LOADING, { times: Infinity });
    await t.untilEqual(() => getState(reader), "stalled");
    expect(reader.consumer.status().error!.message).toMatch(/^Cannot commit .*COORDINATOR_LOAD/);
  });

  scenario(`causes no warning in a rolling restart${slowUnless(group === EAGER)}`, async (t) => {
    const reader = await t.start(group);
    for (const nodeId of [1, 2, 3]) {
      await t.sleep(7_000);
      t.cluster.stop(nodeId);
      await t.sleep(15_000);
      t.cluster.start(nodeId);
    }
    expect(listWarnings(t, reader)).toEqual([]);
  });
});

describe("a consumer is not stalled", () => {
  scenario("on an idle topic, even with a long fetchMaxWaitMs", async (t) => {
    const reader = await t.start({ ...EAGER, fetchMaxWaitMs: 25_000 });
    await t.sleep(90_000);
    expect([getState(reader), listWarnings(t, reader)]).toEqual(["running", []]);
  });

  scenario("by the frozen leader of a paused partition", async (t) => {
    const reader = await t.start();
    reader.consumer.pause(P0);
    t.cluster.freeze(1);
    await t.sleep(45_000);
    expect([getState(reader), listWarnings(t, reader)]).toEqual(["running", []]);
  }, SPREAD);

  scenario("by a slow handler, whose record has an age", async (t) => {
    t.append(20, 0, { bytes: 1_000 });
    const reader = await t.start({ ...EAGER, maxPartitionFetchBytes: 2_000 }, hang);
    await t.untilEqual(() => reader.records.length, 1);
    await t.sleep(45_000);
    expect([getState(reader), listWarnings(t, reader)]).toEqual(["running", []]);
    expect(reader.consumer.status().oldestRecordAgeMs).toBeCloseTo(45_000, -3);
  });

  scenario("after its process was paused", async (t) => {
    const reader = await t.start();
    for (const pauseMs of [10_400, 25_000, 70_000]) {
      await t.sleep(1_000);
      reader.network.pause(pauseMs);
      await t.sleep(pauseMs);
      expect(getState(reader)).toBe("running");
    }
    await t.sleep(15_000);
    expect(listWarnings(t, reader)).toEqual([]);
  });

  scenario("by short pauses between its loops", async (t) => {
    t.append(1);
    const reader = await t.connect(EAGER);
    for (let i = 0; i < 5; i++) {
      for await (const _ of reader.consumer) break;
      await t.sleep(5_000);
    }
    expect(reader.events("stalled")).toEqual([]);
  });

  scenario("by a deleted topic that its pattern has matched", async (t) => {
    const reader = await t.start({ topics: [/.*/] });
    await t.sleep(1_000);
    t.cluster.deleteTopic("refunds");
    await t.sleep(20_000);
    expect(reader.events("stalled")).toEqual([]);
  }, { topics: [{ name: "orders" }, { name: "refunds" }] });
});

describe("a consumer's status and warnings", () => {
  scenario("include the error that has closed it", async (t) => {
    t.fail("JoinGroup", ErrorCode.GROUP_AUTHORIZATION_FAILED);
    const reader = await t.connect(EAGER);
    const error = await reader.read().catch((error) => error);
    expect(reader.consumer.status()).toMatchObject({ state: "closed", error });
  });

  scenario("print a commit that keeps failing once a minute", async (t) => {
    t.fail("OffsetCommit", ErrorCode.OFFSET_METADATA_TOO_LARGE, { times: Infinity });
    const warnings = await captureWarnings(async () => {
      await t.start({ ...EAGER, onEvent: undefined as never });
      await t.sleep(100_000);
    });
    expect(warnings).toEqual(Array(2).fill(expect.stringMatching(/^kafka-wire: Cannot commit/)));
  });
});

describe("a consumer without a loop", () => {
  scenario("is stalled from when forEach rejects until the next loop", async (t) => {
    t.append(1);
    const reader = await t.connect();
    const cause = await reader.read(() => Promise.reject(new Error("secret"))).catch((it) => it);
    expect(reader.consumer.status()).toMatchObject({ state: "stalled", error: { cause } });
    await t.sleep(12_000);
    expect(listWarnings(t, reader)).toEqual([
      "The handler of offset 0 of orders-0 has thrown.",
      expect.stringMatching(/^Cannot consume .* its loop has ended with an error/),
    ]);
    reader.read();
    await t.untilEqual(() => getState(reader), "running", 2_000);
  });

  scenario("is stalled after its loop has thrown the error of a partition", async (t) => {
    const consumer = await t.connectConsumer({ ...EAGER, autoOffsetReset: "none" });
    const cause = await consumer[Symbol.asyncIterator]().next().catch((error) => error);
    expect(cause.message).toMatch(/no committed offset/);
    const error = { reason: "STALLED", cause };
    expect(consumer.status()).toMatchObject({ state: "stalled", error });
    await consumer.close();
    expect(consumer.status().state).toBe("closed");
  });

  for (const [options, state] of [[EAGER, "stalled"], [{}, "running"]] as const) {
    scenario(
      `is ${state} ten seconds after a break, with ${JSON.stringify(options)}`,
      async (t) => {
        t.append(1);
        const reader = await t.connect(options);
        for await (const _ of reader.consumer) break;
        await t.sleep(8_000);
        expect(getState(reader)).toBe("running");
        await t.sleep(4_000);
        expect(getState(reader)).toBe(state);
      },
    );
  }
});

describe("handlers that throw", () => {
  scenario("are each reported with their record, and forEach rejects with the first", async (t) => {
    t.append(3);
    const errors = [new Error("first"), new Error("second")];
    const reader = await t.connect();
    const reading = reader.read(
      async ({ offset }) => {
        await t.sleep(10 + Number(offset));
        if (offset > 0n) throw errors[Number(offset) - 1];
      },
      3,
      "unordered",
    );
    await expect(reading).rejects.toBe(errors[0]);
    await t.sleep(1);
    expect(reader.events("handlerFailed"))
      .toMatchObject(errors.map((cause, i) => ({ ...P0, offset: BigInt(i + 1), cause })));
  });

  scenario("cause no warning if their partition was lost", async (t) => {
    t.append(1);
    const reader = await t.start(EAGER, async ({ signal }) => {
      await t.sleep(5_000);
      signal.throwIfAborted();
    });
    await t.untilEqual(() => reader.records.length, 1);
    t.fail("Heartbeat", ErrorCode.ILLEGAL_GENERATION);
    await t.untilEqual(() => reader.records.length, 2);
    expect(reader.events("handlerFailed")).toMatchObject([{ level: "debug" }]);
  });
});
