// What a member tells its coordinator, and what it does with the responses.

import { describe, expect } from "vitest";
import { type Assignor, type ConsumerOptions, ErrorCode } from "kafka-wire";
import { decodeSubscription } from "kafka-wire/client-parts";
import { ConsumerGroupHeartbeatServer } from "kafka-wire/messages/consumer-group-heartbeat";
import { JoinGroupServer } from "kafka-wire/messages/join-group";
import { MetadataServer } from "kafka-wire/messages/metadata";
import { OffsetCommitServer } from "kafka-wire/messages/offset-commit";
import { ClientConfigStore, enableClientConfigs } from "kafka-wire/testing";
import { encodeSubscription } from "../../../../codec/protocol/consumer/consumer_protocol.ts";
import { randomUuid } from "../../../../codec/protocol/uuids.ts";
import { type Deployment, type Reader, scenario, TWO_TOPICS } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { COOPERATIVE, describeGroups, EAGER, KIP_848, LOADING } from "../fixtures.ts";

async function join(t: Deployment, options: Partial<ConsumerOptions>): Promise<Reader> {
  const reader = await t.start(options);
  await t.until(() => reader.owned.length > 0);
  return reader;
}

/** Makes a classic member join again, and waits until it has tried. */
async function rebalance(t: Deployment, reader: Reader): Promise<void> {
  const count = reader.requests("JoinGroup").length;
  t.fail("Heartbeat", ErrorCode.REBALANCE_IN_PROGRESS);
  await t.until(() => reader.requests("JoinGroup").length > count, 4_000);
}

/** Returns an assignor that gives both partitions to the member that has joined last. */
function createAssignor(properties: Partial<Assignor>): Assignor {
  const newest: Assignor = (members) =>
    members.map(({ memberId }, i) => ({
      memberId,
      assignedPartitions: i === members.length - 1 ? [{ topic: "orders", partitions: [0, 1] }] : [],
    }));
  return Object.assign(newest, properties);
}

describe("a JoinGroup request", () => {
  scenario("has the timeouts, and the member's partitions with their generation", async (t) => {
    const timeouts = { sessionTimeoutMs: 7_000, maxPollIntervalMs: 20_000 };
    const reader = await join(t, { ...COOPERATIVE, ...timeouts });
    await rebalance(t, reader);
    await rebalance(t, reader);
    const requests = reader.requests("JoinGroup").slice(1);
    expect(requests[0]).toMatchObject({ sessionTimeoutMs: 7_000, rebalanceTimeoutMs: 20_000 });
    const ownedPartitions = [{ topic: "orders", partitions: [0, 1] }];
    expect(requests.map(({ protocols }) => decodeSubscription(protocols[0].metadata)))
      .toMatchObject([
        { generationId: -1, userData: Uint8Array.of(255, 255, 255, 255), ownedPartitions: [] },
        { generationId: 1, userData: Uint8Array.of(0, 0, 0, 1), ownedPartitions },
        { generationId: 2, userData: Uint8Array.of(0, 0, 0, 2), ownedPartitions },
      ]);
  });

  scenario("offers the assignors in order, each with its own user data", async (t) => {
    const userData = Uint8Array.of(7);
    const partitionAssignmentStrategy = [createAssignor({ userData }), "range"] as const;
    const reader = await join(t, { ...EAGER, partitionAssignmentStrategy });
    const [first, second] = reader.requests("JoinGroup")[0].protocols;
    expect([first.name, decodeSubscription(first.metadata).userData]).toEqual(["newest", userData]);
    expect([second.name, decodeSubscription(second.metadata).userData]).toEqual(["range", null]);
  });

  scenario("without a member ID waits for a long rebalance, and is not repeated", async (t) => {
    t.append(1);
    const options = { ...EAGER, sessionTimeoutMs: 6_000, requestTimeoutMs: 2_000 };
    await t.start(options, () => t.sleep(20_000));
    await t.sleep(1_000);
    const b = await t.start({ ...options, groupInstanceId: "b" });
    await t.untilEqual(() => b.owned.length, 1, 25_000);
    expect(b.events("retrying")).toEqual([]);
  });

  for (const [sessionTimeoutMs, requestTimeoutMs] of [[15_000, 2_000], [6_000, 15_000]] as const) {
    scenario(`waits for a session of ${sessionTimeoutMs} ms or a longer request`, async (t) => {
      const reader = await join(t, { ...EAGER, sessionTimeoutMs, requestTimeoutMs });
      t.cluster.injectFault({ kind: "slow", api: "JoinGroup", delayMs: 18_000 });
      await rebalance(t, reader);
      await t.sleep(19_000);
      expect([reader.owned, reader.events("retrying")]).toEqual([[0, 1], []]);
    });
  }
});

describe("a cooperative member that joins again", () => {
  const cases = [
    ["JoinGroup", "UNKNOWN_MEMBER_ID", { lost: 1, ids: 2, retrying: 0 }],
    ["SyncGroup", "UNKNOWN_MEMBER_ID", { lost: 1, ids: 2, retrying: 0 }],
    ["SyncGroup", "ILLEGAL_GENERATION", { lost: 1, ids: 1, retrying: 0 }],
    ["JoinGroup", "REBALANCE_IN_PROGRESS", { lost: 0, ids: 1, retrying: 0 }],
    ["SyncGroup", "REBALANCE_IN_PROGRESS", { lost: 0, ids: 1, retrying: 0 }],
    ["JoinGroup", "COORDINATOR_LOAD_IN_PROGRESS", { lost: 0, ids: 1, retrying: 1 }],
    ["SyncGroup", "COORDINATOR_LOAD_IN_PROGRESS", { lost: 0, ids: 1, retrying: 1 }],
  ] as const;
  for (const [api, name, expected] of cases) {
    const verb = expected.lost ? "loses" : "keeps";
    scenario(`${verb} its partitions if ${api} has ${name}`, async (t) => {
      const reader = await join(t, { ...COOPERATIVE, sessionTimeoutMs: 6_000 });
      t.fail(api, ErrorCode[name]);
      await rebalance(t, reader);
      await t.sleep(8_000);
      expect({
        lost: reader.events("lost").length,
        ids: new Set(reader.requests("SyncGroup").map(({ memberId }) => memberId)).size,
        retrying: reader.events("retrying").length,
      }).toEqual(expected);
      expect([reader.owned, reader.events("revoked")]).toEqual([[0, 1], []]);
    });
  }

  scenario("waits for onPartitionsLost if it loses its partitions during the join", async (t) => {
    const reader = await join(t, { ...COOPERATIVE, onPartitionsLost: () => t.sleep(5_000) });
    t.fail("SyncGroup", ErrorCode.ILLEGAL_GENERATION);
    const count = reader.requests("JoinGroup").length;
    await rebalance(t, reader);
    await t.sleep(3_000);
    expect([reader.events("lost").length, reader.requests("JoinGroup").length])
      .toEqual([1, count + 1]);
    await t.untilEqual(() => reader.events("assigned").length, 2);
  });

  scenario("after a loss claims no partition and no generation", async (t) => {
    const reader = await join(t, COOPERATIVE);
    t.fail("Heartbeat", ErrorCode.ILLEGAL_GENERATION);
    await t.untilEqual(() => reader.events("assigned").length, 2);
    expect(decodeSubscription(reader.requests("JoinGroup").at(-1).protocols[0].metadata))
      .toMatchObject({ generationId: -1, ownedPartitions: [] });
  });

  for (const name of ["ILLEGAL_GENERATION", "REBALANCE_IN_PROGRESS"] as const) {
    scenario(`ignores ${name} in a late heartbeat of its old generation`, async (t) => {
      const reader = await join(t, COOPERATIVE);
      t.cluster.injectFault({ kind: "slow", api: "JoinGroup", delayMs: 4_000 });
      await rebalance(t, reader);
      t.fail("Heartbeat", ErrorCode[name]);
      reader.network.held.add("Heartbeat");
      await t.sleep(5_000);
      reader.network.release();
      await t.sleep(1_000);
      expect([reader.events("lost"), reader.requests("SyncGroup").length]).toEqual([[], 2]);
    });
  }

  scenario("repeats a commit that is rejected meanwhile, in the new generation", async (t) => {
    t.append(1);
    const reader = await join(t, { ...COOPERATIVE, enableAutoCommit: false });
    t.cluster.injectFault({ kind: "slow", api: "JoinGroup", delayMs: 5_000 });
    await rebalance(t, reader);
    const generations: number[] = [];
    t.on(OffsetCommitServer, (request, next) => {
      generations.push(request.generationIdOrMemberEpoch);
      return next(request);
    });
    await reader.consumer.commit();
    expect([generations, t.committed()]).toEqual([[1, 2], 1]);
  });

  /** Returns a member whose new generation waits for a leader that has stopped after its JoinGroup. */
  async function loseLeader(t: Deployment): Promise<Reader> {
    const leader = await join(t, { ...COOPERATIVE, sessionTimeoutMs: 20_000 });
    const options = { ...COOPERATIVE, sessionTimeoutMs: 6_000, autoCommitIntervalMs: 60_000 };
    const reader = await join(t, options);
    const count = reader.requests("SyncGroup").length;
    leader.network.held.add("JoinGroup");
    await t.start({ ...COOPERATIVE, topics: ["refunds"] });
    await t.until(() => reader.requests("SyncGroup").length > count);
    leader.isolate();
    return reader;
  }

  scenario("goes on delivering while it waits for a leader that has stopped", async (t) => {
    const reader = await loseLeader(t);
    await t.sleep(10_000);
    t.append(1, reader.owned[0]);
    await t.sleep(1_000);
    expect([reader.records.length, t.cluster.groups.peek("g")!.state])
      .toEqual([1, "CompletingRebalance"]);
  }, TWO_TOPICS);

  scenario("commits when it closes while it waits for a leader that has stopped", async (t) => {
    const reader = await loseLeader(t);
    const [partition] = reader.owned;
    t.append(1, partition);
    await t.untilEqual(() => reader.records.length, 1);
    await reader.consumer.close({ timeoutMs: 60_000 });
    expect([t.committed(partition), reader.events("lost")]).toEqual([1, []]);
  }, TWO_TOPICS);

  scenario("commits when it closes just as its own SyncGroup fails", async (t) => {
    t.append(1);
    const reader = await join(t, { ...COOPERATIVE, autoCommitIntervalMs: 60_000 });
    await t.untilEqual(() => reader.records.length, 1);
    reader.network.held.add("JoinGroup");
    await rebalance(t, reader);
    t.fail("SyncGroup", ErrorCode.COORDINATOR_NOT_AVAILABLE);
    const closing = t.measure(reader.consumer.close());
    await t.sleep(100);
    reader.network.release();
    expect(await closing).toBeLessThan(2_000);
    expect(t.committed()).toBe(1);
  });

  // Java's assignor ignores the claims of all members whose generation is below the highest.
  scenario("claims the generation of its last assignment if a rebalance starts over", async (t) => {
    const reader = await join(t, COOPERATIVE);
    t.fail("SyncGroup", ErrorCode.REBALANCE_IN_PROGRESS);
    await rebalance(t, reader);
    await t.untilEqual(() => reader.requests("SyncGroup").length, 3);
    const claims = reader.requests("JoinGroup").slice(-2)
      .map(({ protocols }) => decodeSubscription(protocols[0].metadata).generationId);
    expect(claims).toEqual([1, 1]);
  });

  scenario("commits after a new coordinator has forgotten the new generation", async (t) => {
    const reader = await loseLeader(t);
    const [partition] = reader.owned;
    t.append(1, partition);
    await t.untilEqual(() => reader.records.length, 1);
    t.moveCoordinator();
    expect(await t.measure(reader.consumer.commit())).toBeLessThan(2_000);
    expect(t.committed(partition)).toBe(1);
  }, TWO_TOPICS);

  for (const api of ["JoinGroup", "SyncGroup"]) {
    scenario(`takes no partitions if it leaves during ${api}`, async (t) => {
      t.append(1);
      const options = { ...COOPERATIVE, maxPollIntervalMs: 6_000, enableAutoCommit: false };
      const reader = await t.start(options, () => t.sleep(30_000));
      await t.untilEqual(() => reader.records.length, 1, 1_000);
      t.cluster.injectFault({ kind: "slow", api, delayMs: 6_000 });
      await rebalance(t, reader);
      await t.sleep(10_000);
      expect([reader.owned, reader.events("assigned")])
        .toMatchObject([[], [{ partitions: [{}, {}] }]]);
    });
  }

  scenario("leaves at once although its JoinGroup is pending", async (t) => {
    const a = await join(t, COOPERATIVE);
    (await join(t, COOPERATIVE)).isolate();
    await t.sleep(100);
    await rebalance(t, a);
    expect(await t.measure(a.consumer.close())).toBeLessThan(2_000);
    expect(t.cluster.groups.peek("g")!.members).toHaveLength(1);
  });
});

describe("a classic member that cannot join", () => {
  for (const name of ["MEMBER_ID_REQUIRED", "REBALANCE_IN_PROGRESS", "NOT_COORDINATOR"] as const) {
    scenario(`because of ${name} backs off, and starts again after a success`, async (t) => {
      const repair = t.fail("JoinGroup", ErrorCode[name], { times: Infinity });
      const reader = await t.start({ ...EAGER, retryBackoffMaxMs: 5_000 });
      await t.sleep(10_000);
      expect(reader.requests("JoinGroup").length).toBeLessThan(12);
      repair();
      await t.untilEqual(() => reader.owned.length, 2);
      t.fail("JoinGroup", ErrorCode[name]);
      await rebalance(t, reader);
      await t.untilEqual(() => reader.owned.length, 2, 1_000);
    });
  }

  scenario("uses its new ID at once, whatever its backoff", async (t) => {
    t.fail("JoinGroup", LOADING);
    const reader = await t.start({ ...EAGER, retryBackoffMs: 5_000, retryBackoffMaxMs: 5_000 });
    await t.until(() => reader.requests("JoinGroup").length > 1, 7_000);
    await t.untilEqual(() => reader.owned.length, 2, 1_000);
  });

  scenario("closes at once, without LeaveGroup", async (t) => {
    t.fail("JoinGroup", LOADING, { times: Infinity });
    const reader = await t.start(EAGER);
    await t.sleep(1_000);
    expect(await t.measure(reader.consumer.close())).toBeLessThan(100);
    expect(reader.requests("LeaveGroup")).toEqual([]);
  });

  scenario("waits only briefly in close() for its first JoinGroup", async (t) => {
    t.cluster.injectFault({ kind: "silence", api: "JoinGroup" });
    const reader = await t.start(EAGER);
    await t.sleep(1_000);
    expect(await t.measure(reader.consumer.close())).toBeLessThan(2_000);
  });

  scenario("fails if the coordinator chooses an assignor that it has not offered", async (t) => {
    t.on(JoinGroupServer, (request, next) => {
      const protocols = request.protocols.map((it) => ({ ...it, name: "other" })).slice(0, 1);
      return next({ ...request, protocols });
    });
    await expect((await t.connect(EAGER)).read()).rejects.toThrow(/has not offered/);
  });
});

describe("the leader of a classic group", () => {
  const expected = {
    "range": [[0, 1], [2, 3]],
    "roundrobin": [[0, 2], [1, 3]],
    "RoundRobinAssigner": [[0, 2], [1, 3]],
  };
  for (const [name, owned] of Object.entries(expected)) {
    scenario(`assigns with ${name}, in the order of the instance IDs`, async (t) => {
      const options = { ...EAGER, partitionAssignmentStrategy: [name as "range"] };
      const b = await join(t, { ...options, groupInstanceId: "b" });
      const a = await join(t, { ...options, groupInstanceId: "a" });
      expect([a.owned, b.owned]).toEqual(owned);
      expect(b.events("revoked")).toMatchObject([{ partitions: { length: 4 } }]);
    }, { topics: [{ name: "orders", partitions: 4 }] });
  }

  for (const [kind, isCooperative] of [["cooperative", true], ["eager", false]] as const) {
    scenario(`hands partitions over with a custom ${kind} assignor`, async (t) => {
      t.append(1);
      const partitionAssignmentStrategy = [createAssignor(isCooperative ? { isCooperative } : {})];
      const options = { ...EAGER, partitionAssignmentStrategy, autoCommitIntervalMs: 60_000 };
      const a = await join(t, { ...options, onPartitionsRevoked: () => t.sleep(2_000) });
      const b = await join(t, options);
      expect([a.owned, b.owned, t.committed()]).toEqual([[], [0, 1], 1]);
      expect(a.requests("SyncGroup")).toHaveLength(isCooperative ? 3 : 2);
    });
  }

  scenario("passes the instance IDs to the assignor", async (t) => {
    const ids: unknown[] = [];
    const record: Assignor = (members, count) => {
      ids.push(...members.map(({ groupInstanceId }) => groupInstanceId));
      return createAssignor({})(members, count);
    };
    await join(t, { ...EAGER, groupInstanceId: "a", partitionAssignmentStrategy: [record] });
    expect(ids).toEqual(["a"]);
  });

  scenario("withholds nothing with an eager assignor, whatever members claim", async (t) => {
    const ownedPartitions = [{ topic: "orders", partitions: [0, 1] }];
    const metadata = encodeSubscription({ topics: ["orders"], ownedPartitions });
    t.on(JoinGroupServer, (request, next) => (
      next({ ...request, protocols: [{ name: "range", metadata }] })
    ));
    const a = await join(t, EAGER);
    const b = await join(t, EAGER);
    expect([...a.owned, ...b.owned].sort()).toEqual([0, 1]);
  });

  scenario("assigns a topic that is new to it in the first rebalance", async (t) => {
    const a = await join(t, EAGER);
    const b = await join(t, { ...EAGER, topics: ["refunds"] });
    await t.sleep(5_000);
    expect([a, b].map((it) => it.requests("SyncGroup").length)).toEqual([2, 1]);
    expect(b.requests("SyncGroup")[0].assignments).toEqual([]);
  }, TWO_TOPICS);

  scenario("looks for new partitions at each rebalance, and then stays", async (t) => {
    const reader = await join(t, { ...EAGER, enableAutoCommit: false });
    await t.sleep(2_000);
    t.cluster.addPartitions({ name: "orders", partitions: 1 }, false);
    await rebalance(t, reader);
    await t.untilEqual(() => reader.owned.length, 3, 2_000);
    const count = reader.requests("JoinGroup").length;
    t.moveLeader();
    await t.sleep(5_000);
    expect(reader.requests("JoinGroup")).toHaveLength(count);
  });
});

describe("a classic member whose metadata changes while it joins", () => {
  for (const api of ["JoinGroup", "SyncGroup"]) {
    scenario(`joins again if a topic appears during ${api}`, async (t) => {
      const times = api === "JoinGroup" ? 2 : 1;
      t.cluster.injectFault({ kind: "slow", api, delayMs: 3_000, times });
      const reader = await t.start({ ...COOPERATIVE, topics: [/^ord/], metadataMaxAgeMs: 500 });
      await t.sleep(api === "JoinGroup" ? 3_500 : 500);
      t.cluster.createTopic({ name: "orders-eu" });
      await t.untilEqual(() => reader.owned.length, 3, 5_000);
    });
  }
});

describe("a static classic member", () => {
  scenario("needs JoinGroup version 5", async (t) => {
    expect((await join(t, { ...EAGER, groupInstanceId: "a" })).owned).toEqual([0, 1]);
  }, { versions: { JoinGroup: { min: 0, max: 5 } } });

  scenario("keeps its ID, and joins only once, when it is new or has been slow", async (t) => {
    t.append(1);
    const options = { ...EAGER, groupInstanceId: "a", maxPollIntervalMs: 2_000 };
    const reader = await t.start(options, () => reader.records.length === 1 && t.sleep(3_000));
    await t.untilEqual(() => reader.records.length, 2);
    const [first, ...others] = reader.requests("SyncGroup");
    expect(others).toMatchObject([{ memberId: first.memberId }]);
  });

  scenario("gets a topic that it has added while it had no member ID", async (t) => {
    const reader = await join(t, { ...EAGER, groupInstanceId: "a" });
    // The coordinator still knows the instance, as it does if the response to a join is lost.
    t.fail("JoinGroup", ErrorCode.UNKNOWN_MEMBER_ID);
    await reader.consumer.subscribe(["orders", "refunds"]);
    await t.until(() => reader.consumer.assignment().some(({ topic }) => topic === "refunds"));
    expect(reader.requests("JoinGroup").map(({ memberId }) => memberId)).toContain("");
    // Only the first join and the one without an ID need the check.
    expect(reader.requests("DescribeGroups")).toHaveLength(2);
  }, TWO_TOPICS);
});

describe("a static classic member that restarts", () => {
  const named = (groupInstanceId: string) => (
    { ...EAGER, groupInstanceId, topics: ["refunds", "orders"] }
  );

  for (const [role, i] of [["leader", 0], ["follower", 1]] as const) {
    scenario(`as the ${role} causes no rebalance, whatever the others read`, async (t) => {
      const options = [named("a"), { ...named("b"), topics: ["orders"] }];
      const readers = [await join(t, options[0]!), await join(t, options[1]!)];
      await readers[i]!.consumer.close();
      const restarted = await join(t, options[i]!);
      await t.sleep(4_000);
      expect(restarted.requests("SyncGroup")).toMatchObject([{ generationId: 2, assignments: [] }]);
    }, TWO_TOPICS);
  }

  scenario("with fewer topics notices that although DescribeGroups fails at first", async (t) => {
    const a = await join(t, named("a"));
    await join(t, named("b"));
    await a.consumer.close();
    t.fail("DescribeGroups", LOADING);
    const restarted = await join(t, { ...named("a"), topics: ["orders"] });
    await t.sleep(4_000);
    expect(restarted.requests("SyncGroup").map((it) => it.generationId)).toEqual([2, 3]);
    expect(restarted.events("assigned")).toHaveLength(1);
  }, TWO_TOPICS);

  scenario("as the leader rebalances if a topic has come back with fewer partitions", async (t) => {
    const a = await join(t, named("a"));
    const b = await join(t, named("b"));
    expect(b.consumer.assignment().map(({ topic }) => topic)).toContain("orders");
    await a.consumer.close();
    t.cluster.deleteTopic("orders");
    t.cluster.createTopic({ name: "orders", partitions: 1 });
    await join(t, named("a"));
    await t.sleep(4_000);
    expect(b.consumer.assignment().filter(({ topic }) => topic === "orders")).toEqual([]);
  }, TWO_TOPICS);

  scenario("does not join if it is closed during DescribeGroups", async (t) => {
    t.cluster.injectFault({ kind: "slow", api: "DescribeGroups", delayMs: 1_000 });
    const reader = await t.start(named("a"));
    await t.sleep(500);
    await reader.consumer.close();
    await t.sleep(1_000);
    expect(reader.requests("JoinGroup")).toEqual([]);
  }, TWO_TOPICS);
});

describe("a classic member whose cluster sets a longer session and heartbeat interval", () => {
  scenario("keeps the old session alive until it has joined again", async (t) => {
    const store = new ClientConfigStore();
    for (const broker of t.cluster.brokers) enableClientConfigs(broker, { store });
    t.append(1);
    const options = {
      ...EAGER,
      clientId: "shop",
      // A commit would renew the session too.
      autoCommitIntervalMs: 60_000,
      metadataMaxAgeMs: 1_000,
      sessionTimeoutMs: 6_000,
    };
    const reader = await t.start(options, () => t.sleep(15_000));
    await t.untilEqual(() => reader.records.length, 1, 1_000);
    store.put("shop", "session.timeout.ms", "60000");
    store.put("shop", "heartbeat.interval.ms", "20000");
    await t.untilEqual(() => reader.events("assigned").length, 2);
    expect([reader.events("lost"), t.committed()]).toEqual([[], 1]);
    expect(reader.requests("Heartbeat").length).toBeLessThan(12);
  });
});

describe("a KIP-848 member", () => {
  scenario("joins again if it is fenced while it joins", async (t) => {
    t.fail("ConsumerGroupHeartbeat", ErrorCode.FENCED_MEMBER_EPOCH);
    const reader = await t.start(KIP_848);
    await t.untilEqual(() => reader.owned.length, 2);
  });

  const HEARTBEAT = "ConsumerGroupHeartbeat";

  scenario("confirms a revocation and reports a new topic without waiting", async (t) => {
    t.edit(ConsumerGroupHeartbeatServer, { heartbeatIntervalMs: 10_000 });
    const options = { ...KIP_848, topics: [/^ord/], metadataMaxAgeMs: 1_000 };
    const a = await join(t, { ...options, maxPollIntervalMs: 70_000 });
    t.cluster.createTopic({ name: "orders-eu" });
    await t.untilEqual(() => a.owned.length, 3, 3_000);
    await t.start(options);
    await t.untilEqual(() => a.events("revoked").length, 1);
    await t.sleep(100);
    const { topicPartitions, rebalanceTimeoutMs } = a.requests(HEARTBEAT).at(-1);
    expect(topicPartitions.flatMap((it: { partitions: number[] }) => it.partitions))
      .toHaveLength(2);
    expect([rebalanceTimeoutMs, a.requests(HEARTBEAT).length < 10]).toEqual([70_000, true]);
  });

  scenario("keeps its partitions if a response has no assignment or member ID", async (t) => {
    const reader = await join(t, KIP_848);
    t.edit(ConsumerGroupHeartbeatServer, { assignment: null, memberId: null });
    await t.sleep(3_000);
    expect([reader.owned, reader.events("assigned").length]).toEqual([[0, 1], 1]);
  });

  scenario("uses the member ID that the coordinator returns", async (t) => {
    t.on(ConsumerGroupHeartbeatServer, (request, next) => (
      next(request.memberEpoch === 0 ? { ...request, memberId: "chosen" } : request)
    ));
    const reader = await join(t, KIP_848);
    await t.sleep(3_000);
    expect([reader.requests(HEARTBEAT).at(-1).memberId, reader.events("lost")])
      .toEqual(["chosen", []]);
  });

  scenario("looks up a topic that was created again as soon as it is assigned", async (t) => {
    const reader = await join(t, { ...KIP_848, topics: ["orders", "refunds"] });
    reader.consumer.pause();
    await t.sleep(1_000);
    t.cluster.deleteTopic("refunds");
    t.cluster.createTopic({ name: "refunds", partitions: 3 });
    await t.untilEqual(() => reader.owned.length, 5, 3_000);
  }, TWO_TOPICS);

  scenario("keeps its partitions while their topic is missing from the metadata", async (t) => {
    const reader = await join(t, { ...KIP_848, metadataMaxAgeMs: 500 });
    const errorCode = ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    t.edit(MetadataServer, { topics: [{ name: "orders", errorCode, partitions: [] }] });
    await t.sleep(4_000);
    expect([reader.owned, reader.events("revoked")]).toEqual([[0, 1], []]);
  });

  scenario("claims a partition that it will start after its listener has returned", async (t) => {
    const onPartitionsAssigned = () => t.sleep(5_000);
    const reader = await join(t, { ...KIP_848, onPartitionsAssigned });
    t.cluster.addPartitions({ name: "orders", partitions: 1 }, false);
    await t.sleep(3_000);
    expect(reader.owned).toEqual([0, 1]);
    expect(reader.requests(HEARTBEAT).at(-1).topicPartitions)
      .toMatchObject([{ partitions: range(0, 3) }]);
  });

  scenario("does not take its lost partitions again when the metadata changes", async (t) => {
    const reader = await join(t, { ...KIP_848, metadataMaxAgeMs: 500 });
    t.fail(HEARTBEAT, ErrorCode.FENCED_MEMBER_EPOCH);
    t.fail(HEARTBEAT, LOADING, { times: Infinity });
    await t.untilEqual(() => reader.events("lost").length, 1);
    t.moveLeader();
    await t.sleep(2_000);
    expect(reader.owned).toEqual([]);
    expect(reader.requests(HEARTBEAT).at(-1))
      .toMatchObject({ memberEpoch: 0, topicPartitions: [] });
  });

  scenario("looks up an unknown topic ID, and reads its other topics meanwhile", async (t) => {
    const reader = await join(t, { ...KIP_848, enableAutoCommit: false });
    const count = reader.requests("Metadata").length;
    reader.consumer.pause();
    t.on(ConsumerGroupHeartbeatServer, (request, next) => {
      const response = next(request)!;
      const unknown = { topicId: randomUuid(), partitions: [5] };
      const topicPartitions = [...response.assignment?.topicPartitions ?? [], unknown];
      return { ...response, assignment: { topicPartitions } };
    });
    await t.sleep(3_000);
    expect([reader.owned, reader.requests("Metadata").length > count]).toEqual([[0, 1], true]);
  });

  scenario("claims a topic that it has to release until it has done so", async (t) => {
    const reader = await join(t, { ...KIP_848, onPartitionsRevoked: () => t.sleep(4_000) });
    t.edit(ConsumerGroupHeartbeatServer, { assignment: { topicPartitions: [] } });
    await t.sleep(3_500);
    const { topicId } = t.cluster.topic("orders")!;
    expect(reader.requests(HEARTBEAT).at(-1).topicPartitions)
      .toMatchObject([{ topicId, partitions: [0, 1] }]);
    await t.sleep(2_000);
    expect(reader.requests(HEARTBEAT).at(-1).topicPartitions).toEqual([]);
  });

  scenario("fails if its group is of another kind", async (t) => {
    const errorCode = ErrorCode.GROUP_ID_NOT_FOUND;
    t.fail(HEARTBEAT, errorCode, { times: Infinity });
    await expect((await t.connect(KIP_848)).read()).rejects.toMatchObject({ errorCode });
  });

  scenario("waits for three sessions each time that its instance ID is taken", async (t) => {
    t.limitMs = 400_000;
    const errorCode = ErrorCode.UNRELEASED_INSTANCE_ID;
    const repair = t.fail(HEARTBEAT, errorCode, { times: Infinity });
    const reader = await t.connect({ ...KIP_848, groupInstanceId: "a", retryBackoffMaxMs: 5_000 });
    const failing = reader.read().catch((error) => error);
    await t.sleep(60_000);
    repair();
    await t.untilEqual(() => reader.owned.length, 2);
    t.fail(HEARTBEAT, ErrorCode.UNKNOWN_MEMBER_ID);
    t.fail(HEARTBEAT, errorCode, { times: Infinity });
    expect(Math.round(await t.measure(failing) / 45_000)).toBe(3);
    expect((await failing).message).toMatch(/UNRELEASED_INSTANCE_ID.*its own ID/);
  });

  scenario("that is static says that it waits for its old session after a crash", async (t) => {
    const options = { ...KIP_848, groupInstanceId: "a" };
    const crashed = await t.start(options);
    await t.untilEqual(() => crashed.owned.length, 2);
    crashed.isolate();
    const restarted = await t.start(options);
    await t.untilEqual(() => restarted.owned.length, 2, 60_000);
    expect(restarted.events("stalled")[0]!.message).toMatch(/has crashed.*its session expires/);
  });
});

describeGroups("a member that has left because of a slow handler", (group) => {
  scenario("stays away until the handler returns, whatever changes", async (t) => {
    t.append(2);
    const options = { ...group, maxPollIntervalMs: 2_000, metadataMaxAgeMs: 500 };
    const reader = await t.start(options, () => reader.records.length === 2 && t.sleep(8_000));
    await t.untilEqual(() => reader.events("lost").length, 1, 2_500);
    t.cluster.addPartitions({ name: "orders", partitions: 1 }, false);
    await t.sleep(4_000);
    expect([reader.owned, t.cluster.groups.peek("g")!.members, t.committed()]).toEqual([[], [], 1]);
    await t.untilEqual(() => reader.owned.length, 3, 3_000);
  });
});
