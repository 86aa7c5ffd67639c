import { describe, expect } from "vitest";
import { type ConsumerOptions, ErrorCode } from "kafka-wire";
import { decodeSubscription } from "kafka-wire/client-parts";
import { type FetchRequest, FetchServer } from "kafka-wire/messages/fetch";
import { type Deployment, P0, type Reader, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { EAGER, KIP_848 } from "../fixtures.ts";

const [LEADER, FOLLOWER] = [1, 2];
const RACKS = {
  brokers: [{ rack: "a" }, { rack: "b" }, { rack: "c" }],
  topics: [{ name: "orders", assignments: [[1, 2, 3]] }],
  defaultConfigs: {
    "replica.selector.class": "org.apache.kafka.common.replica.RackAwareReplicaSelector",
  },
};

/** Starts a consumer in the follower's rack, and waits until it has read one record from there. */
async function startOnFollower(t: Deployment, options?: Partial<ConsumerOptions>): Promise<Reader> {
  const reader = await t.start({ clientRack: "b", ...options });
  await t.sleep(1_000);
  expect(await findSource(t, reader)).toBe(FOLLOWER);
  return reader;
}

/** Appends a record, and returns the broker from which the consumer receives it without delay. */
async function findSource(t: Deployment, reader: Reader): Promise<number> {
  const { length } = reader.records;
  t.append(1);
  await t.untilEqual(() => reader.records.length, length + 1, 1_000);
  await t.sleep(10);
  const sources = [1, 2, 3].filter((nodeId) => {
    const partitions = listFetches(t, nodeId).flatMap(({ topics }) => topics[0]?.partitions ?? []);
    return partitions.at(-1)?.fetchOffset === t.log().endOffset;
  });
  expect(sources).toHaveLength(1);
  return sources[0]!;
}

function listFetches(t: Deployment, nodeId: number): FetchRequest[] {
  return t.cluster.broker(nodeId).requests.filter(({ apiName }) => apiName === "Fetch")
    .map(({ body }) => body as FetchRequest);
}

function expectEveryRecordOnce(t: Deployment, reader: Reader): void {
  expect(reader.offsets()).toEqual(range(0, Number(t.log().endOffset)));
  expect([...reader.events("offsetReset"), ...reader.events("truncated")]).toEqual([]);
}

describe("a consumer with a rack", () => {
  scenario("reads from the follower in it, and asks the leader only for the end", async (t) => {
    t.append(5);
    const reader = await startOnFollower(t);
    for (const _ of range(0, 20)) t.append(1), await t.sleep(2_000);
    expectEveryRecordOnce(t, reader);
    expect(listFetches(t, LEADER).length).toBe(1);
    expect(reader.requests("ListOffsets").length).toBeLessThan(12);
    expect(reader.consumer.assignment()[0]!.lag).toBe(0n);
    expect(reader.events("retrying")).toEqual([]);
  }, RACKS);

  for (const clientRack of ["a", "elsewhere", ""]) {
    scenario(`reads from the leader if that is ${JSON.stringify(clientRack)}`, async (t) => {
      const reader = await t.start({ clientRack });
      expect(await findSource(t, reader)).toBe(LEADER);
      const message = expect.stringMatching(/^No broker is up .*"elsewhere".*"a","b","c"/);
      const warning = { level: "warn", message };
      expect(reader.events("unknownRack")).toMatchObject(
        clientRack === "elsewhere" ? [warning] : [],
      );
    }, RACKS);
  }

  scenario("reads up to the end from a follower", async (t) => {
    t.append(5);
    expect(await t.readAll({ clientRack: "b" })).toEqual(range(0, 5));
    expect(listFetches(t, FOLLOWER).length).toBe(1);
  }, RACKS);

  scenario("lets the leader choose again when the lease ends", async (t) => {
    const reader = await startOnFollower(t, { metadataMaxAgeMs: 10_000 });
    for (const _ of range(0, 50)) t.append(1), await t.sleep(500);
    expect(await findSource(t, reader)).toBe(FOLLOWER);
    expect(listFetches(t, LEADER).length).toBe(3);
    expectEveryRecordOnce(t, reader);
  }, RACKS);

  scenario("lets the leader choose again after a seek", async (t) => {
    const reader = await startOnFollower(t);
    reader.consumer.seek(P0, "start");
    await t.untilEqual(() => reader.records.length, 2, 1_000);
    expect(listFetches(t, LEADER).length).toBe(2);
    expect(await findSource(t, reader)).toBe(FOLLOWER);
  }, RACKS);

  scenario("detects that a new leader has lost records", async (t) => {
    t.append(9);
    const reader = await t.start({ clientRack: "c" });
    await t.untilEqual(() => reader.records.length, 9);
    t.cluster.truncate("orders", 0, 6n);
    t.append(5);
    await t.untilEqual(() => reader.records.length, 14, 3_000);
    expect(reader.events("truncated")).toMatchObject([{ from: 9n, to: 6n }]);
    expect(await findSource(t, reader)).toBe(3);
  }, RACKS);

  scenario("stays with its follower while only the leader is out of reach", async (t) => {
    const reader = await startOnFollower(t, { requestTimeoutMs: 5_000 });
    reader.network.listener("broker-1:9092").isPartitioned = true;
    for (const _ of range(0, 30)) {
      expect(await findSource(t, reader)).toBe(FOLLOWER);
      await t.sleep(1_000);
    }
    expect(reader.events("stalled")).toEqual([]);
    expect(reader.consumer.assignment()[0]!.lag).toBeUndefined();
  }, RACKS);

  scenario("stays with its follower through a long pause and a throttle", async (t) => {
    const reader = await startOnFollower(t);
    reader.consumer.pause();
    await t.sleep(1_000);
    t.append(3);
    await t.sleep(20_000);
    t.cluster.injectFault({ kind: "throttle", api: "Fetch", throttleTimeMs: 8_000 });
    reader.consumer.resume();
    await t.untilEqual(() => reader.records.length, 4, 10_000);
    expect(listFetches(t, LEADER).length).toBe(1);
  }, RACKS);

  // https://github.com/redpanda-data/redpanda/pull/31580
  scenario("stays with a follower that has yet to learn of its offset", async (t) => {
    const errorCode = ErrorCode.OFFSET_NOT_AVAILABLE;
    t.cluster.broker(FOLLOWER).injectFault({ kind: "error", api: "Fetch", errorCode, times: 2 });
    const reader = await startOnFollower(t);
    expect(reader.events("retrying")).toEqual([]);
  }, RACKS);

  scenario("tells a classic group", async (t) => {
    for (const [options, rackId] of [[{ clientRack: "b" }, "b"], [{}, null]] as const) {
      const reader = await t.start({ ...EAGER, ...options });
      await t.until(() => reader.requests("JoinGroup").length > 0);
      const [{ metadata }] = reader.requests("JoinGroup")[0].protocols;
      expect(decodeSubscription(metadata).rackId).toBe(rackId);
    }
  });

  scenario("tells a KIP-848 coordinator", async (t) => {
    for (const [options, rackId] of [[{ clientRack: "b" }, "b"], [{}, null]] as const) {
      const reader = await t.start({ ...KIP_848, ...options });
      await t.until(() => reader.requests("ConsumerGroupHeartbeat").length > 0);
      expect(reader.requests("ConsumerGroupHeartbeat")[0]).toMatchObject({ rackId });
    }
  });
});

describe("a consumer returns to the leader", () => {
  // https://github.com/IBM/sarama/issues/2090
  scenario("if its follower stops, and to the follower when that is back", async (t) => {
    const reader = await startOnFollower(t);
    t.cluster.stop(FOLLOWER);
    expect(await findSource(t, reader)).toBe(LEADER);
    t.cluster.start(FOLLOWER);
    await t.sleep(32_000);
    expect(await findSource(t, reader)).toBe(FOLLOWER);
    expectEveryRecordOnce(t, reader);
  }, RACKS);

  scenario("if only the brokers can reach the follower, and warns once", async (t) => {
    const reader = await t.connect({ clientRack: "b" });
    reader.network.listener("broker-2:9092").isPartitioned = true;
    reader.read();
    await t.sleep(6_000);
    for (const _ of range(0, 30)) {
      expect(await findSource(t, reader)).toBe(LEADER);
      await t.sleep(3_000);
    }
    expect(reader.events("retrying")).toMatchObject([
      { level: "warn", error: { ...P0, nodeId: FOLLOWER } },
    ]);
    expect(reader.events("retrying")[0]!.message).toMatch(/follower on node 2.*has not responded/);
    expect(reader.events("stalled")).toEqual([]);
  }, RACKS);

  scenario("briefly and without a warning if one response of its follower is slow", async (t) => {
    const reader = await startOnFollower(t);
    t.cluster.broker(FOLLOWER).injectFault({ kind: "slow", api: "Fetch", delayMs: 6_000 });
    await t.sleep(7_000);
    expect(await findSource(t, reader)).toBe(LEADER);
    await t.sleep(31_000);
    expect(await findSource(t, reader)).toBe(FOLLOWER);
    expect(reader.events("retrying")).toMatchObject([{ level: "info" }]);
  }, RACKS);

  // https://github.com/apache/kafka/pull/12877
  for (const inSync of [false, true]) {
    scenario(`if its follower lags, ${inSync ? "inside" : "outside"} the ISR`, async (t) => {
      const reader = await startOnFollower(t);
      t.cluster.holdFollower("orders", 0, FOLLOWER, { inSync });
      t.append(3);
      await t.untilEqual(() => reader.consumer.assignment()[0]!.lag, 3n, 6_500);
      await t.untilEqual(() => reader.records.length, 4, 6_000);
      await t.sleep(1_000);
      expect(await findSource(t, reader)).toBe(LEADER);
      expect(reader.events("retrying")).toMatchObject([{ level: "info" }]);
      expect(reader.events("retrying")[0]!.message).toMatch(/at offset 1, and its leader at 4/);
      expectEveryRecordOnce(t, reader);
    }, RACKS);
  }

  scenario("if its follower lags, even if leases are too short to show that", async (t) => {
    const reader = await startOnFollower(t, { metadataMaxAgeMs: 1_000 });
    t.cluster.holdFollower("orders", 0, FOLLOWER, { inSync: true });
    t.append(3);
    await t.untilEqual(() => reader.records.length, 4, 10_000);
  }, RACKS);

  scenario("without spinning if the follower's high watermark is below its position", async (t) => {
    t.cluster.holdFollower("orders", 0, FOLLOWER, { inSync: true });
    t.append(5);
    const reader = await t.start({ clientRack: "b", from: 3n });
    await t.untilEqual(() => reader.records.length, 2, 6_000);
    expect(listFetches(t, FOLLOWER).length).toBeLessThan(15);
  }, RACKS);

  const errors = [
    "OFFSET_OUT_OF_RANGE",
    "OFFSET_NOT_AVAILABLE",
    "NOT_LEADER_OR_FOLLOWER",
    "UNKNOWN_LEADER_EPOCH",
    "CORRUPT_MESSAGE",
    "TOPIC_AUTHORIZATION_FAILED",
  ] as const;
  for (const name of errors) {
    scenario(`after ${name} from its follower, and keeps its position`, async (t) => {
      const reader = await startOnFollower(t, { autoOffsetReset: "latest" });
      const errorCode = ErrorCode[name];
      t.cluster.broker(FOLLOWER).injectFault({ kind: "error", api: "Fetch", errorCode, times: 99 });
      await t.sleep(600);
      t.append(3);
      await t.sleep(name === "OFFSET_NOT_AVAILABLE" ? 5_000 : 2_000);
      expect(await findSource(t, reader)).toBe(LEADER);
      expectEveryRecordOnce(t, reader);
    }, RACKS);
  }

  scenario("before it resets an offset that is gone from every replica", async (t) => {
    const reader = await startOnFollower(t);
    reader.consumer.pause();
    await t.sleep(1_000);
    t.append(5);
    t.log().deleteBefore(4n);
    reader.consumer.resume();
    await t.untilEqual(() => reader.records.length, 3, 3_000);
    expect(reader.events("offsetReset")).toMatchObject([{ from: 1n, to: 4n }]);
  }, RACKS);

  scenario("with backoff if that insists on a follower that fails", async (t) => {
    t.cluster.broker(LEADER).on(
      FetchServer,
      (request, context) => context.next({ ...request, rackId: "b" }),
    );
    const errorCode = ErrorCode.KAFKA_STORAGE_ERROR;
    t.cluster.broker(FOLLOWER).injectFault({ kind: "error", api: "Fetch", errorCode, times: 200 });
    const reader = await t.start({ clientRack: "b" });
    await t.sleep(15_000);
    expect(listFetches(t, FOLLOWER).length).toBeGreaterThan(5);
    expect(listFetches(t, FOLLOWER).length).toBeLessThan(30);
    expect(reader.consumer.status().state).toBe("stalled");
  }, RACKS);
});
