// Heartbeats, the time for which they let a member deliver records, and its identity in commits.

import { describe, expect } from "vitest";
import { type ConsumerOptions, ErrorCode } from "kafka-wire";
import { ConsumerGroupHeartbeatServer } from "kafka-wire/messages/consumer-group-heartbeat";
import {
  type Deployment,
  P0,
  P1,
  type Reader,
  scenario,
  TWO_TOPICS,
} from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { COOPERATIVE, describeGroups, EAGER, KIP_848, LOADING, RARE_COMMITS } from "../fixtures.ts";

/** Starts a member, and waits until it has finished one record. */
async function startMember(t: Deployment, options: Partial<ConsumerOptions>): Promise<Reader> {
  t.append(1);
  const reader = await t.start({ ...RARE_COMMITS, ...options });
  await t.untilEqual(() => reader.records.length, 1, 5_000);
  return reader;
}

/** Resolves when a broker has handled the member's next request of this kind. */
function untilRequest(reader: Reader, api: string): Promise<void> {
  return new Promise((resolve) => {
    reader.network.onRequest = ({ apiName }) => void (apiName === api && resolve());
  });
}

/** Checks that a record is delivered half a second before a time, and none just after it. */
async function expectDeliveryToEnd(t: Deployment, reader: Reader, endMs: number): Promise<void> {
  const count = reader.records.length;
  await t.sleep(endMs - 500 - t.clock.nowMs());
  t.append(1);
  await t.sleep(500);
  t.append(1);
  await t.sleep(2_000);
  expect(reader.records.length - count).toBe(1);
}

describeGroups("a session", (group) => {
  const heartbeat = group === KIP_848 ? "ConsumerGroupHeartbeat" : "Heartbeat";
  const sessionMs = group === KIP_848 ? 45_000 : 12_000;
  const timed = group === KIP_848 ? group : { ...group, sessionTimeoutMs: sessionMs };

  scenario("is counted from when a heartbeat was sent, and not from its response", async (t) => {
    const reader = await startMember(t, timed);
    t.cluster.injectFault({ kind: "slow", api: heartbeat, delayMs: 2_000 });
    await untilRequest(reader, heartbeat);
    t.cluster.injectFault({ kind: "silence", api: heartbeat, times: Infinity });
    await expectDeliveryToEnd(t, reader, t.clock.nowMs() + sessionMs);
    expect(reader.events("lost")).toMatchObject([{ partitions: [P0, P1] }]);
  });

  scenario("outlasts failed heartbeats, which are reported and back off", async (t) => {
    const reader = await startMember(t, { ...timed, retryBackoffMaxMs: 2_000 });
    const countRetries = async (ms: number) => {
      const before = reader.events("retrying").length;
      const repair = t.fail(heartbeat, LOADING, { times: Infinity });
      await untilRequest(reader, heartbeat);
      await t.sleep(ms);
      repair();
      await t.sleep(3_000);
      return reader.events("retrying").length - before;
    };
    expect(await countRetries(5_000)).toBeLessThan(10);
    // The backoff starts again after a success.
    expect(await countRetries(600)).toBeGreaterThan(2);
    expect(reader.events("retrying")[0]).toMatchObject({ error: { errorCode: LOADING } });
    expect([reader.events("lost"), reader.events("assigned").length]).toEqual([[], 1]);
  });

  scenario("that ends in failed heartbeats reports their error, and starts again", async (t) => {
    const reader = await startMember(t, timed);
    const repair = t.fail(heartbeat, LOADING, { times: Infinity });
    await t.sleep(sessionMs + 2_000);
    const error = { reason: "MEMBERSHIP_LOST", errorCode: LOADING, cause: { errorCode: LOADING } };
    expect(reader.events("lost")).toMatchObject([{ error }]);
    repair();
    await t.untilEqual(() => reader.records.length, 2);
    expect([reader.offsets(), t.committed()]).toEqual([[0, 0], undefined]);
  });

  scenario("survives a pause of the process if the coordinator has kept the member", async (t) => {
    const reader = await startMember(t, timed);
    await untilRequest(reader, heartbeat);
    await t.sleep(10);
    reader.network.pause(sessionMs - 100);
    t.cluster.injectFault({ kind: "slow", api: heartbeat, delayMs: 700 });
    await t.sleep(sessionMs);
    t.append(1);
    await t.untilEqual(() => reader.records.length, 2, 1_000);
    expect([reader.offsets(), reader.events("lost")]).toEqual([[0, 1], []]);
  });

  const limits = {
    "a third of the session": [{}, sessionMs / 3],
    "requestTimeoutMs": [{ requestTimeoutMs: 2_000 }, 2_000],
  } as const;
  for (const [name, [options, limitMs]] of Object.entries(limits)) {
    scenario(`waits for a heartbeat's response for ${name}`, async (t) => {
      const reader = await startMember(t, { ...timed, ...options });
      t.cluster.injectFault({ kind: "silence", api: heartbeat });
      await untilRequest(reader, heartbeat);
      await t.sleep(limitMs - 100);
      expect(reader.events("retrying")).toEqual([]);
      await t.untilEqual(() => reader.events("retrying").length, 1, 200);
    });
  }

  scenario("holds no record back if heartbeats are rarer than maxPollIntervalMs", async (t) => {
    const reader = await startMember(t, { ...group, maxPollIntervalMs: 600 });
    for (const count of range(2, 12)) {
      t.append(1);
      await t.sleep(150);
      expect(reader.records).toHaveLength(count);
    }
    expect(reader.requests(heartbeat).length).toBeLessThan(15);
  });

  const removals = group === KIP_848
    ? ["FENCED_MEMBER_EPOCH", "UNKNOWN_MEMBER_ID", "GROUP_ID_NOT_FOUND"] as const
    : ["ILLEGAL_GENERATION", "UNKNOWN_MEMBER_ID"] as const;
  for (const name of removals) {
    scenario(`ends at once with ${name}, without a commit, and starts again`, async (t) => {
      const calls: string[] = [];
      const reader = await startMember(t, {
        ...group,
        onPartitionsAssigned: () => calls.push("assigned"),
        onPartitionsRevoked: () => calls.push("revoked"),
        onPartitionsLost: () => calls.push("lost"),
      });
      t.fail(heartbeat, ErrorCode[name]);
      await untilRequest(reader, heartbeat);
      await t.sleep(50);
      expect(calls).toEqual(["assigned", "lost", "assigned"]);
      expect(reader.events("lost")).toMatchObject([{ error: { errorCode: ErrorCode[name] } }]);
      await t.untilEqual(() => reader.records.length, 2, 2_000);
      expect([reader.offsets(), reader.requests("OffsetCommit")]).toEqual([[0, 0], []]);
    });
  }

  scenario("of a fenced instance ends the loop, without a commit", async (t) => {
    t.append(1);
    const reader = await t.connect({ ...group, ...RARE_COMMITS, groupInstanceId: "a" });
    const reading = reader.read();
    await t.untilEqual(() => reader.records.length, 1);
    const errorCode = ErrorCode.FENCED_INSTANCE_ID;
    t.fail(heartbeat, errorCode);
    await expect(reading).rejects.toThrow(/FENCED_INSTANCE_ID.*same groupInstanceId/);
    expect(reader.events("lost")).toMatchObject([{ error: { errorCode } }]);
    expect(t.committed()).toBeUndefined();
  });

  scenario("is ended by close() although the first request to leave fails", async (t) => {
    const reader = await startMember(t, group);
    await untilRequest(reader, heartbeat);
    t.fail(group === KIP_848 ? heartbeat : "LeaveGroup", LOADING);
    await reader.consumer.close();
    expect(t.cluster.groups.peek("g")!.members).toEqual([]);
  });

  for (const how of ["succeeds", "is rejected"]) {
    scenario(`that has ended ignores a late heartbeat that ${how}`, async (t) => {
      t.append(1);
      const options = { ...group, maxPollIntervalMs: 6_000, enableAutoCommit: false };
      const reader = await t.start(options, () => reader.records.length === 1 && t.sleep(9_000));
      await t.untilEqual(() => reader.records.length, 1, 1_000);
      await t.sleep(group === KIP_848 ? 4_500 : 3_500);
      if (how === "is rejected") t.fail(heartbeat, ErrorCode.FENCED_INSTANCE_ID);
      reader.network.held.add(heartbeat);
      await t.untilEqual(() => reader.events("lost").length, 1, 3_000);
      reader.network.release();
      await t.sleep(2_000);
      expect([reader.owned, t.cluster.groups.peek("g")!.members]).toEqual([[], []]);
      await t.untilEqual(() => reader.records.length, 2, 2_000);
    });
  }
});

describe("the session of a classic member", () => {
  scenario("is counted from when its SyncGroup was sent", async (t) => {
    t.cluster.injectFault({ kind: "slow", api: "SyncGroup", delayMs: 2_000 });
    t.fail("Heartbeat", LOADING, { times: Infinity });
    const reader = await t.start({ ...EAGER, sessionTimeoutMs: 6_000 });
    await untilRequest(reader, "SyncGroup");
    t.fail("JoinGroup", LOADING, { times: Infinity });
    await expectDeliveryToEnd(t, reader, t.clock.nowMs() + 6_000);
  });

  scenario("lasts through a cooperative rebalance that is longer than its timeout", async (t) => {
    const options = { ...COOPERATIVE, sessionTimeoutMs: 6_000 };
    const a = await startMember(t, options);
    const absent = await t.start({ ...options, topics: ["refunds"], sessionTimeoutMs: 20_000 });
    await t.untilEqual(() => absent.owned.length, 1);
    absent.isolate();
    const joinCount = a.requests("JoinGroup").length;
    const b = await t.start({ ...options, topics: ["refunds"] });
    await t.sleep(15_000);
    t.append(1);
    await t.untilEqual(() => a.records.length, 2, 100);
    expect(await t.measure(a.consumer.commit())).toBeLessThan(1_100);
    expect([t.committed(), b.owned]).toEqual([2, []]);
    await t.sleep(10_000);
    expect([b.owned, a.events("lost")]).toEqual([[0], []]);
    expect(a.requests("JoinGroup")).toHaveLength(joinCount + 1);
  }, TWO_TOPICS);

  scenario("ends during a cooperative rebalance if the coordinator forgets it", async (t) => {
    const a = await startMember(t, COOPERATIVE);
    a.network.held.add("JoinGroup");
    await t.start(COOPERATIVE);
    await untilRequest(a, "JoinGroup");
    t.fail("Heartbeat", ErrorCode.UNKNOWN_MEMBER_ID, { times: Infinity });
    await t.untilEqual(() => a.events("lost").length, 1, 4_000);
  });

  scenario("is not renewed by a heartbeat that a newer generation has rejected", async (t) => {
    const options = { ...COOPERATIVE, sessionTimeoutMs: 6_000 };
    const a = await startMember(t, options);
    a.network.held.add("JoinGroup");
    await t.start(options);
    await untilRequest(a, "JoinGroup");
    t.fail("Heartbeat", ErrorCode.ILLEGAL_GENERATION, { times: Infinity });
    await expectDeliveryToEnd(t, a, t.clock.nowMs() + 6_000);
  });
});

describe("the session of a KIP-848 member", () => {
  scenario("is taken to last three heartbeat intervals if those are long", async (t) => {
    t.edit(ConsumerGroupHeartbeatServer, { heartbeatIntervalMs: 20_000 });
    const reader = await startMember(t, KIP_848);
    await untilRequest(reader, "ConsumerGroupHeartbeat");
    t.fail("ConsumerGroupHeartbeat", LOADING, { times: Infinity });
    await expectDeliveryToEnd(t, reader, t.clock.nowMs() + 60_000);
  });
});

describe("a member that the coordinator removes at the rebalance timeout", () => {
  const losses: [string, Partial<ConsumerOptions>, (t: Deployment, reader: Reader) => void][] = [
    ["its JoinGroup is lost while its heartbeats succeed", COOPERATIVE, (t, { network }) => {
      network.onRequest = ({ apiName, socket }) => {
        if (apiName !== "Heartbeat") return;
        network.onRequest = undefined;
        t.sleep(1).then(() => socket.drop());
      };
    }],
    ["the responses that revoke a partition are lost", KIP_848, (t, { network }) => {
      network.held.add("ConsumerGroupHeartbeat");
      network.onRequest = ({ apiName, socket }) => {
        if (apiName === "ConsumerGroupHeartbeat") t.sleep(500).then(() => socket.cut());
      };
    }],
  ];
  for (const [loss, group, disturb] of losses) {
    scenario(`stops delivering by then if ${loss}`, async (t) => {
      const options = { ...group, maxPollIntervalMs: 10_000 };
      const first = await t.start(options);
      await t.sleep(1_000);
      disturb(t, first);
      const second = await t.start(options);
      await t.until(() => second.owned.length > 0);
      t.append(1, second.owned[0]);
      await t.sleep(1_000);
      expect(first.records).toEqual([]);
    });
  }
});

describe("a commit", () => {
  const names = [
    "ILLEGAL_GENERATION",
    "REBALANCE_IN_PROGRESS",
    "UNKNOWN_MEMBER_ID",
    "STALE_MEMBER_EPOCH",
    "FENCED_MEMBER_EPOCH",
    "INVALID_COMMIT_OFFSET_SIZE",
  ] as const;
  for (const name of names) {
    const isRepeated = name !== "INVALID_COMMIT_OFFSET_SIZE";
    scenario(`is ${isRepeated ? "" : "not "}repeated in a new epoch after ${name}`, async (t) => {
      const a = await startMember(t, { ...KIP_848, enableAutoCommit: false });
      await untilRequest(a, "ConsumerGroupHeartbeat");
      await t.start({ ...KIP_848, topics: ["refunds"] });
      await t.sleep(100);
      t.fail("OffsetCommit", ErrorCode[name]);
      const committing = a.consumer.commit().catch((error) => error.errorCode);
      expect(await t.measure(committing)).toBeLessThan(2_000);
      expect([await committing, t.committed()])
        .toEqual(isRepeated ? [undefined, 1] : [ErrorCode[name], undefined]);
    }, TWO_TOPICS);
  }
});

describeGroups("a commit", (group) => {
  const heartbeat = group === KIP_848 ? "ConsumerGroupHeartbeat" : "Heartbeat";
  const errorCode = ErrorCode.UNKNOWN_MEMBER_ID;

  scenario("that is rejected fails promptly if a heartbeat shows no rebalance", async (t) => {
    const reader = await startMember(t, { ...group, enableAutoCommit: false });
    await untilRequest(reader, heartbeat);
    t.fail("OffsetCommit", errorCode, { times: Infinity });
    const committing = reader.consumer.commit().catch((error) => error);
    expect(await t.measure(committing)).toBeLessThan(700);
    expect(await committing).toMatchObject({ errorCode });
    expect(reader.requests("OffsetCommit")).toHaveLength(1);
  });

  scenario("that is rejected keeps its time limit if no heartbeat succeeds", async (t) => {
    const options = { ...group, enableAutoCommit: false, defaultApiTimeoutMs: 3_000 };
    const reader = await startMember(t, options);
    t.fail("OffsetCommit", errorCode);
    t.fail(heartbeat, LOADING, { times: Infinity });
    const committing = reader.consumer.commit().catch((error) => error);
    expect(await t.measure(committing)).toBeLessThanOrEqual(3_000);
    expect(await committing).toMatchObject({ errorCode });
  });

  scenario("names the instance of a static member, so that its double is fenced", async (t) => {
    const reader = await startMember(t, { ...group, groupInstanceId: "a" });
    await reader.consumer.commit();
    await untilRequest(reader, heartbeat);
    for (const api of [heartbeat, "OffsetCommit", "SyncGroup"]) {
      for (const it of reader.requests(api)) expect(it.groupInstanceId ?? it.instanceId).toBe("a");
    }
  });
});
