import { describe, expect } from "vitest";
import { type Assignor, type ConsumerOptions, ErrorCode } from "kafka-wire";
import { decodeAssignment } from "kafka-wire/client-parts";
import { JoinGroupServer } from "kafka-wire/messages/join-group";
import { SyncGroupServer } from "kafka-wire/messages/sync-group";
import {
  assignPartitions,
  toProtocol,
} from "../../../../codec/client/consumer/group/group_leader.ts";
import { encodeSubscription } from "../../../../codec/protocol/consumer/consumer_protocol.ts";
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
import { hang } from "../../../support/promises.ts";
import { slowUnless } from "../../../support/slow.ts";
import { COOPERATIVE, describeGroups, EAGER, KIP_848, LOADING, replaceTopic } from "../fixtures.ts";

/** Waits until each of two members has one of the two partitions. */
function untilShared(t: Deployment, a: Reader, b: Reader, withinMs?: number): Promise<void> {
  return t.until(() => a.owned.length === 1 && a.owned[0]! + b.owned[0]! === 1, withinMs);
}

function appendToBoth(t: Deployment, count: number): void {
  t.append(count, 0);
  t.append(count, 1);
}

describeGroups("a rebalance", (group) => {
  scenario(
    `waits for the record in hand, so that each is processed once${
      slowUnless(group !== COOPERATIVE)
    }`,
    async (t) => {
      appendToBoth(t, 6);
      const log: string[][] = [[], []];
      const handle = async ({ partition, offset }: { partition: number; offset: bigint }) => {
        log[partition]!.push(`start ${offset}`);
        await t.sleep(7_000);
        log[partition]!.push(`end ${offset}`);
      };
      const a = await t.start(group, handle, 2);
      await t.sleep(1_000);
      const b = await t.start(group, handle, 2);
      await untilShared(t, a, b);
      await a.consumer.close({ timeoutMs: 20_000 });
      await t.until(() => t.committed(0) === 6 && t.committed(1) === 6, 60_000);
      const expected = range(0, 6).flatMap((i) => [`start ${i}`, `end ${i}`]);
      expect(log).toEqual([expected, expected]);
    },
  );

  scenario("calls the listeners in order, and commits after onPartitionsRevoked", async (t) => {
    appendToBoth(t, 5);
    const calls: string[] = [];
    const a = await t.start({
      ...group,
      autoCommitIntervalMs: 60_000,
      async onPartitionsAssigned(partitions, consumer) {
        await t.sleep(1_000);
        if (calls.length === 0) consumer.seek(P0, 3n);
        calls.push(`assigned ${partitions.length} after ${a.records.length}`);
      },
      async onPartitionsRevoked(partitions) {
        await t.sleep(1_000);
        calls.push(`revoked ${partitions.length} at ${t.committed()}`);
      },
      onPartitionsLost: () => calls.push("lost"),
    });
    await t.sleep(2_000);
    const b = await t.start(group);
    await t.sleep(15_000);
    await a.consumer.close();
    const moves = group === EAGER
      ? ["revoked 2 at undefined", "assigned 1 after 7"]
      : ["revoked 1 at undefined"];
    expect(calls).toEqual(["assigned 2 after 0", ...moves, "revoked 1 at 5"]);
    expect([a.offsets(), b.records]).toEqual([[3, 4], []]);
  });

  for (const listener of ["onPartitionsAssigned", "onPartitionsRevoked"]) {
    scenario(`fails the loop and commits nothing if ${listener} throws`, async (t) => {
      t.append(3);
      const error = new Error("listener failed");
      const options = { ...group, autoCommitIntervalMs: 60_000 };
      const a = await t.connect({ ...options, [listener]: () => Promise.reject(error) });
      const reading = a.read();
      await t.sleep(1_000);
      const b = await t.start(options);
      await expect(reading).rejects.toBe(error);
      await t.untilEqual(() => b.records.length, 3);
    });
  }

  // https://github.com/akka/alpakka-kafka/issues/1027
  scenario("that overtakes an OffsetFetch starts each partition once", async (t) => {
    appendToBoth(t, 3);
    t.cluster.injectFault({ kind: "slow", api: "OffsetFetch", delayMs: 8_000 });
    const a = await t.start(group);
    await t.sleep(1_000);
    const b = await t.start(group);
    await untilShared(t, a, b);
    await t.sleep(10_000);
    for (const i of [0, 1]) expect([...a.offsets(i), ...b.offsets(i)]).toEqual([0, 1, 2]);
  });

  // https://github.com/reactor/reactor-kafka/issues/237
  scenario("frees the buffer of a revoked partition, and keeps a pause", async (t) => {
    for (const partition of [0, 1]) t.append(50, partition, { bytes: 1_000 });
    const a = await t.connect({ ...group, fetchMaxBytes: 10_000 });
    await t.sleep(1_000);
    a.consumer.pause([P0, P1]);
    a.read();
    const b = await t.connect(group);
    await untilShared(t, a, b);
    await b.consumer.close();
    await t.untilEqual(() => a.owned.length, 2);
    await t.sleep(1_000);
    expect(a.records).toEqual([]);
    a.consumer.resume();
    await t.untilEqual(() => a.records.length, 100);
  });

  // https://github.com/confluentinc/librdkafka/issues/4533
  scenario("assigns new partitions of a topic that only a follower reads", async (t) => {
    const options = { ...group, metadataMaxAgeMs: 5_000 };
    await t.start(options);
    await t.sleep(1_000);
    const b = await t.start({ ...options, topics: ["refunds"], autoOffsetReset: "latest" });
    await t.untilEqual(() => b.owned.length, 1);
    t.cluster.addPartitions({ name: "refunds", partitions: 2 }, false);
    t.append(2, 2, { topic: "refunds" });
    await t.until(() => b.owned.length === 3 && b.records.length === 2);
  }, TWO_TOPICS);
});

describeGroups("a member", (group) => {
  scenario(
    `that is cut off loses its partitions, and returns to the new offsets${
      slowUnless(group !== COOPERATIVE)
    }`,
    async (t) => {
      t.append(100);
      const lost: unknown[] = [];
      const options = { ...group, onPartitionsLost: (list: unknown) => lost.push(list) };
      const a = await t.start(options, ({ offset }) => offset === 10n && t.sleep(70_000));
      await t.untilEqual(() => t.committed(), 10);
      a.isolate();
      const b = await t.start(group);
      await t.untilEqual(() => t.committed(), 100, 60_000);
      const inHand = a.records.at(-1)!;
      expect([lost, a.owned, inHand.signal.aborted]).toEqual([[[P0, P1]], [], true]);
      expect(a.events("lost")).toMatchObject([{ error: { reason: "MEMBERSHIP_LOST" } }]);
      await b.consumer.close();
      a.network.heal();
      await t.untilEqual(() => a.owned.length, 2, 60_000);
      await expect(a.consumer.commit(inHand)).rejects.toThrow(/no longer owns the partition/);
      await expect(a.consumer.commit(inHand)).rejects
        .toMatchObject({ reason: "NOT_ASSIGNED", cause: { reason: "MEMBERSHIP_LOST" } });
      expect(t.committed()).toBe(100);
      t.append(1);
      await t.untilEqual(() => t.committed(), 101, 60_000);
      expect(a.offsets()).toEqual([...range(0, 11), 100]);
    },
  );

  scenario(
    `whose process was suspended delivers nothing more from its buffer${
      slowUnless(group !== COOPERATIVE)
    }`,
    async (t) => {
      t.append(100);
      const a = await t.start(group, ({ offset }) => offset === 10n && t.sleep(61_000));
      await t.sleep(1_000);
      a.network.pause(70_000);
      const b = await t.start(group);
      await t.sleep(70_000);
      await untilShared(t, a, b);
      expect([a.offsets(), b.offsets()]).toEqual([range(0, 11), range(0, 100)]);
    },
  );

  scenario("stops amid buffered records when its session may have expired", async (t) => {
    t.cluster.appendRecords("orders", range(0, 500).map(() => ({ partition: 0 })));
    const reader = await t.connect({ ...group, maxPollIntervalMs: 100_000 });
    await t.sleep(2_000);
    const api = group === KIP_848 ? "ConsumerGroupHeartbeat" : "Heartbeat";
    const count = reader.requests(api).length;
    while (reader.requests(api).length === count) await t.sleep(10);
    const expiryMs = t.clock.nowMs() + 45_000;
    await t.sleep(10);
    reader.isolate();
    await t.sleep(expiryMs - 50 - t.clock.nowMs());
    let lastMs = 0;
    // Each record takes a millisecond, during which no timer can report the end of the session.
    reader.read(() => lastMs = t.clock.nowMs() + reader.network.skewMs++);
    await t.sleep(1_000);
    expect(reader.records.length).toBeGreaterThan(0);
    expect(lastMs).toBeLessThan(expiryMs);
  });

  scenario("leaves while a record takes longer than maxPollIntervalMs", async (t) => {
    t.append(5);
    const options = { ...group, maxPollIntervalMs: 4_000 };
    const a = await t.start(options, async ({ offset, signal }) => {
      if (offset === 2n) await t.sleep(20_000);
      signal.throwIfAborted();
    });
    await t.sleep(5_000);
    expect(a.records[2]!.signal.reason.message).toMatch(
      /within 4000 ms\. Increase maxPollIntervalMs/,
    );
    const b = await t.start(options);
    await t.untilEqual(() => b.owned.length, 2, 2_000);
    await untilShared(t, a, b, 30_000);
    expect([a.offsets(), b.offsets()]).toEqual([[0, 1, 2], [2, 3, 4]]);
  });

  scenario("has a new member ID afterwards, which a late leave cannot remove", async (t) => {
    t.append(2);
    const a = await t.start(
      { ...group, maxPollIntervalMs: 4_000 },
      () => a.records.length === 1 && t.sleep(20_000),
    );
    await t.sleep(1_000);
    const api = group === KIP_848 ? "ConsumerGroupHeartbeat" : "Heartbeat";
    await t.until(() => a.requests(api).length > 0 && a.requests(api).at(-1).memberId);
    const oldId = a.requests(api).at(-1).memberId;
    // The consumer cannot know whether its request has arrived.
    const repair = t.fail("LeaveGroup", LOADING, { times: Infinity });
    await t.sleep(15_000);
    repair();
    await t.untilEqual(() => t.committed(), 2, 90_000);
    expect(a.requests("OffsetCommit").at(-1).memberId).not.toBe(oldId);
  });

  scenario("leaves while a listener takes longer than maxPollIntervalMs", async (t) => {
    const a = await t.start({ ...group, maxPollIntervalMs: 4_000, onPartitionsAssigned: hang });
    await t.untilEqual(() => a.events("lost").length, 1, 5_000);
    const b = await t.start(group);
    await t.untilEqual(() => b.owned.length, 2, 2_000);
  });

  // https://github.com/confluentinc/confluent-kafka-javascript/issues/150
  scenario(
    `stays while it waits for records, with few requests${slowUnless(group !== COOPERATIVE)}`,
    async (t) => {
      const readers = [];
      for (const _ of range(0, 3)) {
        readers.push(await t.start({ ...group, maxPollIntervalMs: 10_000 }, undefined, 8));
      }
      await t.sleep(10_000);
      const owner = readers.find(({ owned }) => owned.includes(0))!;
      readers.find(({ owned }) => owned.includes(1))!.consumer.pause();
      const count = () => owner.requests().length - owner.requests("ConsumerGroupHeartbeat").length;
      const before = count();
      await t.sleep(30_000);
      expect(count() - before).toBeLessThan(3 * 30);
      t.append(1);
      await t.untilEqual(() => owner.records.length, 1, 1_000);
      expect(readers.flatMap((it) => it.events("lost"))).toEqual([]);
    },
  );

  // https://github.com/platformatic/kafka/issues/267
  scenario("does not take a failed OffsetFetch for a missing offset", async (t) => {
    t.append(50);
    t.setCommitted(40);
    t.fail("OffsetFetch", ErrorCode.NOT_COORDINATOR);
    t.fail("OffsetFetch", ErrorCode.UNSTABLE_OFFSET_COMMIT);
    t.cluster.injectFault({ kind: "silence", api: "OffsetFetch" });
    const reader = await t.start({ ...group, autoOffsetReset: "latest" });
    await t.untilEqual(() => t.committed(), 50, 60_000);
    expect(reader.offsets()).toEqual(range(40, 50));
  });

  for (const how of ["stop", "freeze"] as const) {
    scenario(`keeps its partitions if its coordinator fails by a ${how}`, async (t) => {
      const reader = await t.start(group);
      await t.sleep(1_000);
      const { nodeId } = t.cluster.findCoordinator("g")!;
      t.cluster[how](nodeId);
      t.cluster.controller.fence(nodeId);
      t.append(1);
      await t.sleep(60_000);
      expect([t.committed(), reader.events("lost")]).toEqual([1, []]);
    });
  }
});

describeGroups("a static member", (group) => {
  const named = (groupInstanceId: string): Partial<ConsumerOptions> => ({
    ...group,
    groupInstanceId,
  });

  scenario("restarts without a rebalance", async (t) => {
    const a = await t.start(named("a"));
    const b = await t.start(named("b"));
    await untilShared(t, a, b);
    const before = b.events("assigned");
    await a.consumer.close();
    await t.sleep(10_000);
    await untilShared(t, await t.start(named("a")), b, 1_000);
    await t.sleep(5_000);
    expect(b.events("assigned")).toEqual(before);
  });

  scenario("that restarts with another topic reads only that one", async (t) => {
    const b = await t.start(named("b"));
    const a = await t.start(named("a"));
    await untilShared(t, a, b);
    await a.consumer.close();
    const restarted = await t.start({ ...named("a"), topics: ["refunds"] });
    t.append(1, 0, { topic: "refunds" });
    await t.until(() => restarted.records.length === 1 && b.owned.length === 2);
    expect(restarted.events("assigned")).toMatchObject([{ partitions: [{ topic: "refunds" }] }]);
  }, TWO_TOPICS);

  scenario("that restarts with one more topic reads that one too", async (t) => {
    const b = await t.start(named("b"));
    const a = await t.start(named("a"));
    await untilShared(t, a, b);
    await a.consumer.close();
    const restarted = await t.start({ ...named("a"), topics: ["orders", "refunds"] });
    t.append(1, 0, { topic: "refunds" });
    await t.untilEqual(() => restarted.offsets(0, "refunds").length, 1);
  }, TWO_TOPICS);

  scenario("that restarts in the middle of a revocation leaves no partition behind", async (t) => {
    const a = await t.start({ ...named("a"), onPartitionsRevoked: hang });
    await t.untilEqual(() => a.owned.length, 2);
    const b = await t.start(named("b"));
    await t.sleep(5_000);
    await a.consumer.close({ timeoutMs: 1_000 });
    await untilShared(t, await t.start(named("a")), b);
  });

  scenario("that restarts reads the partitions that were added meanwhile", async (t) => {
    const a = await t.start(named("a"));
    await t.untilEqual(() => a.owned.length, 2);
    await a.consumer.close();
    t.cluster.addPartitions({ name: "orders", partitions: 1 }, false);
    const restarted = await t.start(named("a"));
    await t.untilEqual(() => restarted.owned.length, 3);
  });

  scenario("or its double fails if both run", async (t) => {
    const first = (await t.connect(named("a"))).read();
    await t.sleep(1_000);
    const second = (await t.connect(named("a"))).read();
    await expect(Promise.race([first, second])).rejects.toThrow(/(FENCED|UNRELEASED)_INSTANCE_ID/);
  });

  // https://github.com/apache/kafka/pull/23266
  scenario("does not fence itself after a lost response or a slow handler", async (t) => {
    t.append(2);
    const api = group === KIP_848 ? "ConsumerGroupHeartbeat" : "JoinGroup";
    t.cluster.injectFault({ kind: "reset", api });
    const options = { ...named("a"), maxPollIntervalMs: 4_000 };
    const a = await t.start(options, () => a.records.length === 1 && t.sleep(6_000));
    await t.untilEqual(() => t.committed(), 2, 90_000);
    expect(a.offsets()).toEqual([0, 0, 1]);
  });
});

describe("a classic group", () => {
  scenario("never assigns a partition twice during an upgrade to cooperative", async (t) => {
    const partitionAssignmentStrategy = ["cooperative-sticky", "range"] as const;
    const upgraded = await t.start({
      ...EAGER,
      partitionAssignmentStrategy,
      onPartitionsRevoked: () => t.sleep(5_000),
    });
    await t.untilEqual(() => upgraded.owned.length, 2);
    const old = await t.start({ ...EAGER, partitionAssignmentStrategy: ["range"] });
    await t.until(() => old.owned.length > 0);
    expect(upgraded.owned).not.toContain(old.owned[0]);
  });

  scenario("checks a static member's old assignment again after a failed join", async (t) => {
    const options = { ...EAGER, groupInstanceId: "a" };
    const first = await t.start(options);
    await t.untilEqual(() => first.owned.length, 2);
    await first.consumer.close();
    t.cluster.addPartitions({ name: "orders", partitions: 1 }, false);
    // The first coordinator cannot describe the group, and then hands it over.
    t.fail("DescribeGroups", ErrorCode.GROUP_ID_NOT_FOUND);
    t.fail("JoinGroup", ErrorCode.NOT_COORDINATOR);
    const restarted = await t.start(options);
    await t.untilEqual(() => restarted.owned.length, 3);
  });

  // https://github.com/confluentinc/librdkafka/pull/4908
  scenario("repeats a commit that a cooperative rebalance has overtaken", async (t) => {
    appendToBoth(t, 1);
    const options = { ...COOPERATIVE, enableAutoCommit: false };
    const a = await t.start(options);
    await t.sleep(1_000);
    a.network.held.add("JoinGroup");
    await t.start({ ...options, topics: ["refunds"] });
    await t.untilEqual(() => a.requests("JoinGroup").length, 3);
    const committing = a.consumer.commit();
    await t.sleep(5_000);
    a.network.release();
    await committing;
    await t.sleep(10_000);
    expect([t.committed(0), t.committed(1), a.records.length]).toEqual([1, 1, 2]);
    expect([a.requests("JoinGroup").length, a.events("lost")]).toEqual([3, []]);
  }, TWO_TOPICS);

  // https://github.com/apache/kafka/pull/13550
  const claims: [string, (number | undefined)[], number[]][] = [
    ["honours an old claim that nobody contests", [undefined, 3], [0, 1]],
    ["prefers the claim of the newer generation", [3, 4], [0, 1]],
    ["withholds a partition that two members of a generation claim", [4, 4], [0, 0]],
  ];
  for (const [name, generations, expected] of claims) {
    scenario(name, () => {
      const members = generations.map((generationId, i) => ({
        memberId: `${i}`,
        topics: ["t"],
        generationId: generationId ?? 4,
        ownedPartitions: generationId ? [{ topic: "t", partitions: [0] }] : [],
      }));
      const counts = assignPartitions(toProtocol("cooperative-sticky"), members, () => 1)
        .map(({ assignment }) => decodeAssignment(assignment).assignedPartitions.length);
      return Promise.resolve(expect(counts).toEqual(expected));
    });
  }

  // https://github.com/twmb/franz-go/issues/686
  scenario("changes from an eager to a cooperative assignor", async (t) => {
    const a = await t.start({ ...EAGER, partitionAssignmentStrategy: ["range"] });
    const partitionAssignmentStrategy = ["cooperative-sticky", "range"] as const;
    const b = await t.start({ ...EAGER, partitionAssignmentStrategy });
    await untilShared(t, a, b);
    await a.consumer.close();
    appendToBoth(t, 1);
    await t.until(() => b.owned.length === 2 && b.records.length === 2);
    expect(b.requests("SyncGroup").at(-1).protocolName).toBe("cooperative-sticky");
  });

  // https://github.com/zendesk/ruby-kafka/issues/941
  scenario("assigns withheld partitions that their owner lost while it joined", async (t) => {
    const a = await t.start({ ...COOPERATIVE, sessionTimeoutMs: 6_000 });
    await t.untilEqual(() => a.owned.length, 2);
    // The rebalance waits for this member's session to expire.
    const absent = await t.start({
      ...COOPERATIVE,
      topics: ["refunds"],
      sessionTimeoutMs: 20_000,
    });
    await t.until(() => absent.owned.length > 0);
    absent.isolate();
    const joinCount = a.requests("JoinGroup").length;
    const b = await t.start(COOPERATIVE);
    await t.until(() => a.requests("JoinGroup").length > joinCount, 3_000);
    const heal = t.fail("Heartbeat", LOADING, { times: Infinity });
    await t.untilEqual(() => a.events("lost").length, 1);
    heal();
    await untilShared(t, a, b, 60_000);
  }, TWO_TOPICS);

  scenario("joins again within a minute if the response to its JoinGroup is lost", async (t) => {
    const a = await t.connect(EAGER);
    a.network.onRequest = ({ apiName, body, socket }) => {
      if (apiName !== "JoinGroup" || body.memberId === "") return;
      a.network.onRequest = undefined;
      socket.drop();
    };
    a.read();
    await t.sleep(10_000);
    expect(a.owned).toEqual([]);
    await t.untilEqual(() => a.owned.length, 2, 50_000);
  });

  scenario("keeps one member ID through a long JoinGroup and a lost connection", async (t) => {
    t.append(1);
    const a = await t.start(EAGER, () => t.sleep(90_000));
    await t.sleep(1_000);
    const b = await t.start(EAGER);
    await t.sleep(5_000);
    for (const socket of b.network.listOpenSockets()) socket.cut();
    await untilShared(t, a, b, 90_000);
    const [first, second, ...others] = b.requests("JoinGroup").map(({ memberId }) => memberId);
    // It is repeated once for the connection, and once because the rebalance outlasts the session.
    expect([first, others]).toEqual(["", [second, second]]);
  });

  scenario("does not read a topic that the leader has assigned by mistake", async (t) => {
    t.append(1);
    t.append(1, 0, { topic: "refunds" });
    const assignAll: Assignor = (members) =>
      members.map(({ memberId }) => ({
        memberId,
        assignedPartitions: ["orders", "refunds"].map((topic) => ({ topic, partitions: [0] })),
      }));
    const options = { ...EAGER, topics: [/^ord/], partitionAssignmentStrategy: [assignAll] };
    const a = await t.start(options);
    await t.untilEqual(() => t.committed(), 1);
    expect(a.records).toMatchObject([P0]);
    expect(t.committed(0, "refunds")).toBeUndefined();
  }, TWO_TOPICS);

  scenario("has a leader that ignores the invalid topics of another member", async (t) => {
    const metadata = encodeSubscription({ topics: ["", "x".repeat(20_000), "no such topic"] });
    t.on(JoinGroupServer, (request, next) => {
      const protocols = [{ name: "range", metadata }];
      return next(request.sessionTimeoutMs === 7_000 ? { ...request, protocols } : request);
    });
    const a = await t.start(EAGER);
    await t.untilEqual(() => a.owned.length, 2);
    await t.start({ ...EAGER, sessionTimeoutMs: 7_000 });
    await t.sleep(10_000);
    expect([a.events("assigned").length, a.owned]).toEqual([2, [0, 1]]);
  });

  scenario("has a leader that reports a member whose subscription is malformed", async (t) => {
    t.on(JoinGroupServer, (request, next) => {
      const protocols = [{ name: "range", metadata: Uint8Array.of(0, 0, 9) }];
      return next(request.sessionTimeoutMs === 7_000 ? { ...request, protocols } : request);
    });
    const a = await t.start(EAGER);
    await t.untilEqual(() => a.owned.length, 2);
    await t.start({ ...EAGER, sessionTimeoutMs: 7_000 });
    await t.until(() => a.events("assigned").length === 2 && a.owned.length === 2);
    expect(Object(a.events("memberIgnored")[0]).error.message).toMatch(
      /Cannot assign partitions to member .* is malformed/,
    );
  });

  scenario("fails the loop if the leader's assignment is malformed", async (t) => {
    t.on(SyncGroupServer, (request, next) => {
      const assignment = Uint8Array.of(0, 0, 9);
      return next({ ...request, assignments: [{ memberId: request.memberId, assignment }] });
    });
    await expect((await t.connect(EAGER)).read()).rejects
      .toThrow(/group "g".*ASSIGNOR_FAILED.*is malformed/);
  });

  scenario("accepts a static member although the brokers lack DescribeGroups", async (t) => {
    const reader = await t.start({ ...EAGER, groupInstanceId: "a" });
    await t.untilEqual(() => reader.owned.length, 2);
  }, { versions: { DescribeGroups: null } });

  scenario("fails the loop if the assignor throws, or the members share none", async (t) => {
    const broken = () => {
      throw new Error("assignor failed");
    };
    const a = await t.connect({ ...EAGER, partitionAssignmentStrategy: [broken] });
    await expect(a.read()).rejects
      .toMatchObject({ reason: "ASSIGNOR_FAILED", cause: { message: "assignor failed" } });
    await t.start({ ...EAGER, partitionAssignmentStrategy: ["roundrobin"] });
    await t.sleep(1_000);
    await expect((await t.connect(EAGER)).read()).rejects.toThrow(
      /group "g".*INCONSISTENT_GROUP_PROTOCOL.*partitionAssignmentStrategy/,
    );
  });

  const INVALID_RESULTS: [string, () => unknown, string][] = [
    ["a promise that rejects", () => Promise.reject(new Error("broken")), "must be synchronous"],
    ["a promise", () => Promise.resolve([]), "an assignor must be synchronous"],
    ["nothing", () => {}, "must return"],
    ["a map of members", () => new Map(), "must return"],
    [
      "a flat list of partitions",
      () => [{ memberId: "m", assignedPartitions: [{ topic: "orders", partition: 0 }] }],
      "must return",
    ],
  ];
  for (const [name, assign, advice] of INVALID_RESULTS) {
    scenario(`fails the loop if the assignor returns ${name}`, async (t) => {
      const mine = () => assign() as never;
      const reader = await t.connect({ ...EAGER, partitionAssignmentStrategy: [mine] });
      await expect(reader.read()).rejects
        .toThrow(new RegExp(`ASSIGNOR_FAILED.*the assignor "mine" .*${advice}`));
    });
  }

  scenario("fails the loop if the session timeout is out of the broker's range", async (t) => {
    t.fail("JoinGroup", ErrorCode.INVALID_SESSION_TIMEOUT, { times: Infinity });
    const reader = await t.connect({ ...EAGER, sessionTimeoutMs: 1_000 });
    await expect(reader.read()).rejects.toThrow(/INVALID_SESSION_TIMEOUT.*sessionTimeoutMs/);
  });
});

describe("a KIP-848 group", () => {
  scenario("recovers an assignment that is lost while the coordinator moves", async (t) => {
    const a = await t.start(KIP_848);
    const b = await t.start(KIP_848);
    await untilShared(t, a, b);
    a.network.held.add("ConsumerGroupHeartbeat");
    let held = 0;
    a.network.onRequest = ({ apiName }) => void (apiName === "ConsumerGroupHeartbeat" && held++);
    await t.untilEqual(() => held, 1);
    await b.consumer.close();
    // The next response has the new assignment.
    for (const socket of a.network.sockets) socket.release();
    await t.untilEqual(() => held, 2);
    a.network.held.clear();
    t.moveCoordinator();
    for (const socket of a.network.listOpenSockets()) socket.cut();
    await t.untilEqual(() => a.owned.length, 2);
    expect(a.events("lost")).toEqual([]);
  });

  // https://github.com/apache/kafka/pull/15357
  scenario("repeats a commit with the epoch of a late heartbeat", async (t) => {
    t.append(1);
    const a = await t.start({ ...KIP_848, enableAutoCommit: false });
    await t.sleep(1_000);
    t.fail("OffsetCommit", ErrorCode.STALE_MEMBER_EPOCH);
    a.network.held.add("ConsumerGroupHeartbeat");
    await t.start({ ...KIP_848, topics: ["refunds"] });
    await t.sleep(2_000);
    const committing = a.consumer.commit();
    await t.sleep(2_000);
    a.network.release();
    await committing;
    const [stale, current, ...others] = a.requests("OffsetCommit");
    expect(current.generationIdOrMemberEpoch).toBeGreaterThan(stale.generationIdOrMemberEpoch);
    expect([t.committed(), others, a.events("lost")]).toEqual([1, [], []]);
  }, TWO_TOPICS);

  scenario("stops delivering at the rebalance timeout of a delayed revocation", async (t) => {
    const slowly = () => a.records.length > 0 && t.sleep(9_000);
    const listeners = { onPartitionsAssigned: slowly, onPartitionsRevoked: slowly };
    const options = { ...KIP_848, maxPollIntervalMs: 10_000, metadataMaxAgeMs: 500 };
    const a: Reader = await t.start({ ...options, ...listeners });
    t.append(1);
    await t.untilEqual(() => a.records.length, 1);
    t.cluster.addPartitions({ name: "orders", partitions: 1 }, false);
    await t.untilEqual(() => a.owned.length, 3);
    const b = await t.start(options);
    await t.sleep(9_700);
    a.network.held.add("ConsumerGroupHeartbeat");
    await t.untilEqual(() => b.owned.length, 3, 5_000);
    appendToBoth(t, 1);
    await t.sleep(600);
    expect(a.records).toHaveLength(1);
  });

  scenario("sends heartbeats at the coordinator's interval", async (t) => {
    const reader = await t.start({ ...KIP_848, groupRemoteAssignor: "range" });
    await t.sleep(10_000);
    const heartbeats = reader.requests("ConsumerGroupHeartbeat");
    expect(heartbeats.length).toBeLessThan(15);
    expect([heartbeats[0].serverAssignor, reader.owned]).toEqual(["range", [0, 1]]);
  });

  scenario("fails the loop if the broker lacks the assignor", async (t) => {
    const reader = await t.connect({ ...KIP_848, groupRemoteAssignor: "missing" });
    await expect(reader.read()).rejects.toThrow(/UNSUPPORTED_ASSIGNOR/);
  });
});

describeGroups("a failure outside the loop", (group) => {
  scenario("rejects close() if onPartitionsRevoked throws after the loop has ended", async (t) => {
    t.append(1);
    const onPartitionsRevoked = () => Promise.reject(new Error("cannot store the results"));
    const { consumer } = await t.connect({
      ...group,
      acknowledgementMode: "implicit",
      onPartitionsRevoked,
    });
    for await (const _ of consumer) break;
    await expect(consumer.close()).rejects.toThrow("cannot store the results");
    await consumer.close();
  });

  scenario("rejects commit() if the partitions are lost while it is retried", async (t) => {
    t.append(2);
    const reader = await t.start({
      ...group,
      enableAutoCommit: false,
      defaultApiTimeoutMs: 100_000,
    });
    await t.untilEqual(() => reader.records.length, 2);
    reader.isolate();
    const committing = reader.consumer.commit().then(() => undefined, (error) => error);
    await t.until(() => reader.events("lost").length > 0, 60_000);
    expect(await committing).toMatchObject({ reason: "NOT_ASSIGNED" });
    expect(t.committed()).toBeUndefined();
  });
});

describe("a KIP-848 member that closes", () => {
  for (let turns = 0; turns < 12; turns++) {
    scenario(`stays away if a heartbeat ends ${turns} microtasks after its commit`, async (t) => {
      const reader = await t.start(KIP_848);
      await t.untilEqual(() => t.committed(), 0);
      reader.network.held.add("OffsetCommit");
      const closing = reader.consumer.close();
      await t.sleep(1_500);
      const socket = reader.network.sockets.find(({ requests }) =>
        requests.some(({ apiName }) => apiName === "OffsetCommit")
      )!;
      reader.network.held.clear();
      socket.listener.latencyMs = 0;
      socket.release(1);
      for (let i = 0; i < turns; i++) await undefined;
      socket.release();
      await closing;
      expect(reader.requests("ConsumerGroupHeartbeat").at(-1).memberEpoch).toBe(-1);
    });
  }
});

describe("A member that has had no partitions since its topic was created again", () => {
  scenario("continues at the group's offset in the new topic", async (t) => {
    const start = (groupInstanceId: string) =>
      t.start({ ...EAGER, groupInstanceId, sessionTimeoutMs: 6_000 });
    // The first is the leader, which would refresh its metadata.
    const [, owner, idle] = [await start("z"), await start("a"), await start("b")];
    await t.sleep(5_000);
    replaceTopic(t, 3);
    await t.untilEqual(() => t.committed(), 3);
    await owner.consumer.close();
    t.append(1);
    await t.until(() => idle.records.length > 0);
    expect(idle.offsets()).toEqual([3]);
  }, ONE_PARTITION);
});

describe("A KIP-848 member whose topic is created again", () => {
  scenario("reads the new topic only when the coordinator has assigned that", async (t) => {
    const reader = await t.start(KIP_848);
    await t.sleep(2_000);
    const restore = t.fail("ConsumerGroupHeartbeat", LOADING, { times: Infinity });
    t.cluster.deleteTopic("orders");
    t.cluster.createTopic({ name: "orders", partitions: 2 });
    t.append(1);
    await t.sleep(5_000);
    expect(reader.records).toEqual([]);
    restore();
    await t.untilEqual(() => reader.records.length, 1);
  });

  scenario("does not read the new topic while a handler holds up a revocation", async (t) => {
    t.append(1, 1);
    const reader = await t.start(KIP_848, ({ partition }) => partition === 1 && t.sleep(30_000), 2);
    await t.untilEqual(() => reader.records.length, 1);
    await t.start(KIP_848);
    await t.sleep(10_000);
    const restore = t.fail("ConsumerGroupHeartbeat", LOADING, { times: Infinity });
    t.cluster.deleteTopic("orders");
    t.cluster.createTopic({ name: "orders", partitions: 2 });
    t.append(1);
    await t.sleep(5_000);
    expect(reader.offsets(0)).toEqual([]);
    restore();
  });
});
