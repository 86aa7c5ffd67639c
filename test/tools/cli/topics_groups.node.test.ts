import { describe, expect, it, onTestFinished } from "vitest";
import { connectAdmin, connectConsumer, ErrorCode } from "kafka-wire";
import { DescribeGroupsServer } from "kafka-wire/messages/describe-groups";
import { ListGroupsServer } from "kafka-wire/messages/list-groups";
import { startCluster } from "kafka-wire/testing";
import { runCli, splitLines } from "./run_cli.ts";

async function setUp() {
  const cluster = await startCluster({
    brokers: 2,
    topics: [
      { name: "orders", partitions: 2 },
      { name: "logs", partitions: 2, replicationFactor: 1 },
    ],
    defaultConfigs: { "group.initial.rebalance.delay.ms": "0" },
  });
  onTestFinished(() => cluster.close());
  cluster.appendRecords("orders", ["a", "b", "c"]);
  const { bootstrapServers } = cluster;
  const run = (line: string) => runCli([...line.split(" "), "-b", bootstrapServers]);
  return {
    cluster,
    run,
    print: async (line: string) => splitLines((await run(line)).out),
    async commit(groupId: string) {
      const admin = await connectAdmin({ bootstrapServers });
      await admin.resetOffsets(groupId, { topic: "orders", partitions: [0], to: 1n });
      await admin.close();
    },
  };
}

describe("kafka-wire topics", () => {
  it("lists the topics, or the partitions of one", async () => {
    const { run, print } = await setUp();
    expect(await print("topics")).toEqual([
      "Topic   Partitions  Replicas",
      "logs             2         1",
      "orders           2         2",
    ]);
    expect(await print("topics orders")).toEqual([
      "Partition  Leader  Replicas  In sync  Start  End",
      "        0       2  2,1       2,1          0    3",
      "        1       1  1,2       1,2          0    0",
    ]);
    expect(JSON.parse((await run("topics -t orders --json")).out)).toMatchObject({
      name: "orders",
      partitions: [{ partition: 0, leaderId: 2, start: 0, end: 3 }, { end: 0 }],
    });
  });

  it("shows the partitions that a stopped broker affects, without waiting for it", async () => {
    const { cluster, print } = await setUp();
    cluster.stop(2);
    expect((await print("topics")).slice(1)).toEqual([
      "logs             2         1  1 offline",
      "orders           2         2  2 under-replicated",
    ]);
  });

  it("names min.insync.replicas if a partition is below it, as does produce", async () => {
    const { cluster, run, print } = await setUp();
    cluster.createTopic({
      name: "safe",
      partitions: 1,
      replicationFactor: 2,
      configs: { "min.insync.replicas": "2" },
    });
    cluster.stop(2);
    expect((await print("topics")).slice(2)).toEqual([
      "orders           2         2  2 under-replicated",
      "safe             1         2  1 below min.insync.replicas=2",
    ]);
    expect((await print("topics safe"))[1]).toMatch(/ below min.insync.replicas=2$/);
    const produce = `produce -t safe -b ${cluster.bootstrapServers} --command-property retries=1`;
    expect((await runCli(produce.split(" "), { "-": new TextEncoder().encode("a") })).err)
      .toMatch(
        /NOT_ENOUGH_REPLICAS.* the topic's min.insync.replicas\. Bring back(?!.*lower).*coordinator/,
      );

    cluster.injectFault({
      kind: "error",
      api: "DescribeConfigs",
      errorCode: ErrorCode.TOPIC_AUTHORIZATION_FAILED,
    });
    expect(await run("topics safe")).toMatchObject({
      status: 0,
      out: expect.stringContaining("under-replicated (min.insync.replicas unknown)"),
    });
  });

  it("finds a topic by its ID, which can start with a dash", async () => {
    const { cluster, run, print } = await setUp();
    const id = "-b-t_mf1TyiKH1V2TFv_UA";
    expect(await run(`topics ${id}`))
      .toMatchObject({ status: 1, err: expect.stringContaining(`the name or ID ${id}.`) });
    cluster.createTopic({ name: "refunds", topicId: id });
    for (const line of [`topics ${id}`, `topics -t ${id}`]) {
      expect((await print(line))[0]).toBe(`Topic refunds has the ID ${id}.`);
    }
    expect(JSON.parse((await run(`topics ${id} --json`)).out)).toMatchObject({ name: "refunds" });
  });

  it("suggests a name for a misspelt topic, and does not create it", async () => {
    const { run, print } = await setUp();
    expect(await run("topics ordres"))
      .toMatchObject({ status: 1, out: "", err: "Unknown topic ordres. Did you mean orders?\n" });
    expect(await print("topics")).toHaveLength(3);
    expect((await run("topics orders -t logs")).status).toBe(2);
  });
});

describe("kafka-wire groups", () => {
  it("lists the groups, with control characters escaped", async () => {
    const { run, print, commit } = await setUp();
    expect(await print("groups")).toEqual(["There are no groups that you may see."]);
    expect(await print("groups --json")).toEqual(["[]"]);
    await commit("billing");
    await commit("\x1b");
    expect(await print("groups")).toEqual([
      "Group    Type     State  Lag",
      "\\u001b   classic  Empty    2",
      "billing  classic  Empty    2",
    ]);
    expect(await run("groups biling"))
      .toMatchObject({ status: 1, err: "Unknown group biling. Did you mean billing?\n" });
  });

  it("shows the lag of a group, and its members with and without partitions", async () => {
    const { cluster, run, print, commit } = await setUp();
    await commit("billing");
    expect((await print("groups billing"))[0]).toBe("Group billing: Empty, 0 members, total lag 2");
    for (const clientId of ["a", "b", "c"]) {
      const consumer = await connectConsumer({
        bootstrapServers: cluster.bootstrapServers,
        groupId: "billing",
        topics: ["orders"],
        clientId,
        enableAutoCommit: false,
        heartbeatIntervalMs: 20,
        partitionAssignmentStrategy: ["range"],
      });
      onTestFinished(() => consumer.close());
    }
    await cluster.waitForStableGroup("billing", { members: 3 });
    expect(await print("groups billing")).toEqual([
      "Group billing: Stable, 3 members, total lag 2",
      "",
      "Topic   Partition  Committed  End  Lag  Member",
      "orders          0          1    3    2  a on 127.0.0.1",
      "orders          1          -    0    0  b on 127.0.0.1",
      "",
      "Without partitions: c on 127.0.0.1",
    ]);
    expect(JSON.parse((await run("groups --group billing --json")).out).offsets[0])
      .toEqual({ topic: "orders", partition: 0, committed: 1, metadata: "", end: 3, lag: 2 });
  });

  for (const groupProtocol of ["classic", "consumer"] as const) {
    it(`has no total if a ${groupProtocol} group has records, but no offset, in a partition`, async () => {
      const { cluster, run, print, commit } = await setUp();
      await commit("billing");
      const consumer = await connectConsumer({
        bootstrapServers: cluster.bootstrapServers,
        groupId: "billing",
        groupProtocol,
        topics: ["orders", "logs"],
        enableAutoCommit: false,
      });
      onTestFinished(() => consumer.close());
      await cluster.waitForStableGroup("billing", { members: 1 });
      expect(JSON.parse((await run("groups --json")).out)).toMatchObject([{ lag: 2 }]);

      cluster.appendRecords("logs", ["unread"]);
      expect((await print("groups billing"))[0])
        .toMatch(/total lag unknown \(at least 2, with no offset for 1 partition\)$/);
      expect((await print("groups"))[1]).toMatch(/ \? +no offset for 1 partition$/);
    });
  }

  it("has no total if a group without members lacks an offset in one of its topics", async () => {
    const { cluster, print, commit } = await setUp();
    await commit("billing");
    cluster.appendRecords("orders", [{ partition: 1, value: "unread" }]);
    expect(await print("groups billing")).toEqual([
      "Group billing: Empty, 0 members, total lag unknown (at least 2, with no offset for 1 partition)",
      "",
      "Topic   Partition  Committed  End  Lag",
      "orders          0          1    3    2",
      "orders          1          -    1    -",
    ]);
    expect((await print("groups"))[1]).toMatch(/ \? +no offset for 1 partition$/);
  });

  it("does not subtract an offset beyond the end from the total", async () => {
    const { cluster, print, commit } = await setUp();
    await commit("billing");
    const ahead = { topic: "orders", partition: 1, offset: 2n, leaderEpoch: -1, metadata: "" };
    cluster.offsets.commit("billing", ahead);
    const problem = "an offset beyond the end of 1 partition";
    expect((await print("groups billing"))[0]).toContain(`unknown (at least 2, with ${problem})`);
    expect((await print("groups"))[1]).toContain(`?  ${problem}`);
  });

  it("has no total if a group with records has never committed", async () => {
    const { cluster, print } = await setUp();
    const consumer = await connectConsumer({
      bootstrapServers: cluster.bootstrapServers,
      groupId: "billing",
      topics: ["orders"],
      enableAutoCommit: false,
    });
    onTestFinished(() => consumer.close());
    await cluster.waitForStableGroup("billing", { members: 1 });
    expect((await print("groups billing"))[0]).toMatch(/lag unknown .* no offset for 1 partition/);
    expect((await print("groups"))[1]).toMatch(/ \? +no offset for 1 partition$/);
  });

  it("tells an unreadable assignment from the empty one of a rebalance", async () => {
    const { cluster, print, commit } = await setUp();
    await commit("billing");
    const members = Object.entries({ a: [0, 1, 9], b: [] }).map(([id, assignment]) => ({
      memberId: id,
      clientId: id,
      clientHost: "/h",
      memberMetadata: new Uint8Array(),
      memberAssignment: Uint8Array.from(assignment),
    }));
    const group = {
      groupId: "billing",
      groupState: "Stable",
      protocolType: "consumer",
      protocolData: "range",
      members,
    };
    for (const broker of cluster.brokers) {
      broker.on(DescribeGroupsServer, () => ({ groups: [group] }));
    }
    const lines = await print("groups billing");
    expect(lines[0]).toContain("total lag unknown (at least 2, with unknown assignments)");
    expect(lines.slice(-3)).toEqual([
      "Without partitions: b on h",
      "",
      "With an unreadable subscription or assignment: a on h",
    ]);
  });

  for (
    const [groupType, protocolType, groupState] of [
      ["streams", "streams", "Stable"],
      ["classic", "custom", "Stable"],
      ["classic", "consumer", "PreparingRebalance"],
    ] as const
  ) {
    it(`has no total for a ${groupType} group of type ${protocolType} in ${groupState}`, async () => {
      const { cluster, print, commit } = await setUp();
      await commit("billing");
      const group = { groupId: "billing", groupType, protocolType, groupState, protocolData: "" };
      const bytes = { memberMetadata: new Uint8Array(), memberAssignment: new Uint8Array() };
      const members = [{ memberId: "a", clientId: "a", clientHost: "/h", ...bytes }];
      for (const broker of cluster.brokers) {
        broker.on(ListGroupsServer, (request, context) => ({
          groups: context.next(request)!.groups.map(() => group),
        }));
        broker.on(DescribeGroupsServer, () => ({ groups: [{ ...group, members }] }));
      }
      expect((await print("groups"))[1]).toMatch(/ \? +unknown assignments$/);
      if (groupType === "streams") return;
      expect((await print("groups billing"))[0]).toContain("with unknown assignments");
    });
  }
});
