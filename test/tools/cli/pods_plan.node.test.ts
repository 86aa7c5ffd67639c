// When `pods --plan` succeeds, and what the audit advises.

import { describe, expect, it } from "vitest";
import { connectAdmin, ErrorCode, throwOnError } from "kafka-wire";
import {
  AlterPartitionReassignments,
  DescribeLogDirsServer,
  ListPartitionReassignmentsServer,
  MetadataServer,
} from "kafka-wire/messages";
import { FakeCluster, type FakeClusterOptions, memoryDial } from "kafka-wire/testing";
import { range } from "../../support/lists.ts";
import { Random } from "../../support/random.ts";
import {
  captureResponses,
  type LogRecord,
  metadataLog,
  metadataTopic,
  node,
  partition,
  partitionChange,
  registerBroker,
  topic,
  topicId,
} from "./pod_fixtures.ts";
import { runCli } from "./run_cli.ts";

const CANARY = "canary-broker";
const LIVE = "-b broker-1 --pod main=1,2,3 --pod canary-broker=4,5,6";
const MIXED = { name: "orders", assignments: [[1, 2, 6], [1, 2, 3]] };

async function runPods(line: string, f: Uint8Array, io?: Parameters<typeof runCli>[2]) {
  const result = await runCli(["pods", "--canary-interval", "2", ...line.split(" ")], { f }, io);
  const moves: { partition: number; replicas: number[] }[] = result.out.startsWith('{"version"')
    ? JSON.parse(result.out).partitions
    : [];
  return { ...result, moves };
}

/** Six brokers in these racks. */
function setUp(racks = "abcabc", options: FakeClusterOptions = {}) {
  const brokers = [...racks].map((rack) => ({ rack }));
  const cluster = new FakeCluster({ brokers, topics: [MIXED], ...options });
  const dialer = memoryDial(cluster.brokers);
  const run = (line = "") => runPods(`${LIVE} ${line}`.trim(), new Uint8Array(), { dialer });
  const setDirs = (nodeId: number, ...dirs: { isCordoned?: boolean; errorCode?: number }[]) =>
    cluster.broker(nodeId).on(DescribeLogDirsServer, () => ({
      errorCode: 0,
      results: dirs.map((it, i) => ({ errorCode: 0, logDir: `/${i}`, topics: [], ...it })),
    }));
  return { cluster, dialer, run, setDirs };
}

describe("a plan for a live cluster", () => {
  for (const [racks, pod] of [["abcccc", CANARY], ["ababac", "main"], ["aababc", "main"]]) {
    it(`keeps a partition out of ${pod} with the racks ${racks}, unless that is allowed`, async () => {
      const { run } = setUp(racks);
      expect(await run("--plan")).toMatchObject({
        status: 1,
        moves: { length: 1 },
        err: expect.stringContaining(
          `too few racks in pod ${pod} (needs 3, has ${
            pod === CANARY ? 1 : 2
          }). To move it anyway, add --disable`,
        ),
      });
      expect(await run("--plan --disable-rack-aware"))
        .toMatchObject({ status: 0, moves: { length: 2 } });
    });
  }

  it("says that an interval of 0 leaves the canary pod as it is, and names one that empties it", async () => {
    const { dialer } = setUp("abcabc", {
      topics: [{ name: "orders", assignments: [[1, 2, 6], [4, 5, 6]] }],
    });
    const plan = (interval: string) =>
      runCli(`pods ${LIVE} --plan --canary-interval ${interval}`.split(" "), {}, { dialer });
    const { status, out, err } = await plan("0");
    expect([status, JSON.parse(out).partitions]).toEqual([0, []]);
    expect(err).toContain("moves nothing off the canary pod");
    const undo = await plan(/such as (\d+)/.exec(err)![1]!);
    expect(undo.status).toBe(0);
    expect(JSON.parse(undo.out).partitions)
      .toMatchObject([{ replicas: [1, 2, 3] }, { replicas: [1, 2, 3] }]);
  });

  it("does not count a missing rack as one", async () => {
    const brokers = [..."abcab"].map((rack) => ({ rack }));
    const topics = [{ name: "orders", assignments: [[1, 2, 3], [1, 2, 3]] }];
    expect(await setUp("", { brokers: [...brokers, {}], topics }).run("--plan"))
      .toMatchObject({ status: 1, moves: [], err: expect.stringContaining("too few racks") });
  });

  it("does not move an offline partition, because that could not finish", async () => {
    const { cluster, run } = setUp("abcabc", { topics: [{ name: "t", assignments: [[1], [3]] }] });
    cluster.stop(3);
    expect(await run("--plan"))
      .toMatchObject({
        status: 1,
        moves: [],
        err: expect.stringContaining("t-1: it is offline (replicas: 3)"),
      });
  });

  it("covers one topic before Kafka 4.0, while a broker of another is down", async () => {
    const topics = [{ name: "t", assignments: [[1], [1]] }, { name: "u", assignments: [[2, 3]] }];
    const { cluster, run } = setUp("abcabc", { topics, versions: { DescribeCluster: { max: 1 } } });
    cluster.stop(3);
    expect(await run("--plan --topic t")).toMatchObject({ status: 0, moves: { length: 1 } });
  });

  it("is not made while any topic is being reassigned, and the audit says so", async () => {
    const { cluster, dialer, run } = setUp("abcabc", {
      topics: [MIXED, { name: "other", assignments: [[1]] }],
    });
    cluster.stop(5);
    await using admin = await connectAdmin({ dialer, bootstrapServers: "broker-1:9092" });
    const topics = [{ name: "other", partitions: [{ partitionIndex: 0, replicas: [5] }] }];
    throwOnError(await admin.call(AlterPartitionReassignments, { topics }));
    expect(await run("--plan --topic orders"))
      .toMatchObject({ status: 1, out: "", err: expect.stringContaining("running for other-0.") });
    const { out } = await run();
    expect([out.includes("is running"), out.includes("--plan")]).toEqual([true, false]);
  });

  it("is not made while replicas are moving, which the audit does not count twice", async () => {
    const { cluster, dialer, run } = setUp("abcabc", {
      brokers: Array(7).fill({}),
      // The move adds more replicas than it removes, so the two lists cannot pass for each other.
      topics: [{ name: "orders", assignments: [[1, 2], [1, 2]] }],
    });
    cluster.stop(7);
    await using admin = await connectAdmin({ dialer, bootstrapServers: "broker-1:9092" });
    const topics = [{ name: "orders", partitions: [{ partitionIndex: 1, replicas: [4, 5, 7] }] }];
    throwOnError(await admin.call(AlterPartitionReassignments, { topics }));
    const audit = (line = "") => run(`--pod ${CANARY}=7 --fail-on error ${line}`);
    // The audit still fails, because a rollout waits for it to pass.
    const { status, out } = await audit();
    expect([status, out.match(/LEAK|UNDERSIZED|running for orders-1/g)])
      .toEqual([1, ["LEAK", "running for orders-1"]]);
    expect((await audit("--ndjson")).out.match(/LEAK|UNDERSIZED/g)).toEqual(["LEAK"]);
    cluster.stop(6);
    expect((await audit()).out).toContain("(needs 3)");
  });

  for (const change of ["ends", "begins"]) {
    it(`is not made if a reassignment ${change} while the replicas are being read`, async () => {
      const { cluster, run } = setUp();
      const moving = {
        partitionIndex: 0,
        replicas: [1, 2],
        addingReplicas: [2],
        removingReplicas: [],
      };
      const running = [{ name: "orders", partitions: [moving] }];
      let hasRead = false;
      for (const broker of cluster.brokers) {
        broker.on(MetadataServer, (request, context) => {
          hasRead ||= request.topics === null;
          return context.next(request);
        });
        broker.on(ListPartitionReassignmentsServer, () => ({
          throttleTimeMs: 0,
          errorCode: 0,
          errorMessage: null,
          topics: hasRead === (change === "begins") ? running : [],
        }));
      }
      expect(await run("--plan"))
        .toMatchObject({ status: 1, out: "", err: expect.stringContaining("is running") });
    });
  }

  for (const api of ["ListPartitionReassignments", "DescribeLogDirs"]) {
    it(`is not made if ${api} is denied, which does not fail an audit`, async () => {
      const { cluster, run } = setUp();
      const errorCode = ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
      cluster.injectFault({ kind: "error", api, errorCode, times: Infinity });
      const err = expect.stringMatching(/Cannot find out whether .*CLUSTER_AUTHORIZATION_FAILED/);
      expect(await run("--plan")).toMatchObject({ status: 1, out: "", err });
      expect(await run()).toMatchObject({ status: 0, out: expect.stringContaining("LEAK") });
    });
  }

  it("moves nothing to a broker whose usable log directories are all cordoned", async () => {
    const { run, setDirs } = setUp("abcabc", {
      topics: [{ name: "orders", assignments: [[1], [1]] }],
    });
    setDirs(4, { isCordoned: true }, { errorCode: ErrorCode.KAFKA_STORAGE_ERROR });
    setDirs(5, { isCordoned: true });
    setDirs(6, { isCordoned: true }, {});
    expect(await run("--plan")).toMatchObject({ status: 0, moves: [{ replicas: [6] }] });
    setDirs(6, { isCordoned: true });
    expect(await run("--plan")).toMatchObject({ status: 1, moves: [] });
    expect((await run()).out).not.toContain("--plan");
  });

  it("does not take a broker that lists no log directory for cordoned", async () => {
    const { run, setDirs } = setUp();
    setDirs(4);
    expect(await run("--plan")).toMatchObject({ status: 0, moves: { length: 2 } });
  });

  it("keeps no replica on a broker that is down", async () => {
    const { cluster, run } = setUp("abcabc", {
      topics: [{ name: "orders", assignments: [[2, 4], [1, 3]] }],
    });
    cluster.stop(2);
    expect(await run("--plan")).toMatchObject({
      status: 1,
      moves: [{ partition: 1 }],
      err: expect.stringContaining("orders-0: it would keep a replica on broker 2, which is down"),
    });
  });

  it("names the cordoned broker that would keep a replica", async () => {
    const { run, setDirs } = setUp();
    setDirs(2, { isCordoned: true });
    expect((await run("--plan")).err)
      .toContain("orders-0: it would keep a replica on broker 2, which is cordoned");
  });

  it("says how many partitions move to each pod, and which brokers are down", async () => {
    const { cluster, run } = setUp("aaaaaa", {
      topics: [{ name: "orders", assignments: [[4, 1], [1, 2], [1, 2], [1, 2]] }],
    });
    cluster.stop(6);
    expect(await run("--plan")).toMatchObject({
      status: 0,
      moves: { length: 3 },
      err: expect.stringContaining(
        "Warning: These brokers are down: 6.\n" +
          "The plan moves 3 of 4 partitions: 1 to pod main, 2 to pod canary-broker.\n",
      ),
    });
  });

  it("fails if the audit would, although no replica is misplaced", async () => {
    const { cluster, run } = setUp("abcabc", {
      topics: [{ name: "orders", assignments: [[1, 2, 3], [4, 5, 6]] }],
    });
    expect(await run("--plan")).toMatchObject({ status: 0, moves: [] });
    cluster.stop(6);
    expect(await run("--plan"))
      .toMatchObject({ status: 1, err: expect.stringContaining("still report UNDERSIZED") });
  });
});

describe("--topic", () => {
  const topics = [
    { name: "wide", assignments: [[1, 2, 3, 4]] },
    MIXED,
    { name: "placed", assignments: [[1], [4]] },
  ];

  it("limits the audit and the plan, and can be repeated", async () => {
    const { run } = setUp("abcabc", { topics });
    expect((await run("--plan")).status).toBe(1);
    expect(await run("--plan --topic orders --topic placed --topic orders"))
      .toMatchObject({ status: 0, moves: { length: 2 } });
    expect((await run("--fail-on error --topic placed")).status).toBe(0);
    expect((await run("--fail-on error --topic placed --topic orders")).status).toBe(1);
  });

  it("rejects a topic that does not exist, and does not create it", async () => {
    const { cluster, run } = setUp("abcabc", { topics });
    const failure = { status: 1, out: "", err: expect.stringContaining("ordres") };
    expect(await run("--topic placed --topic ordres")).toMatchObject(failure);
    expect(cluster.topic("ordres")).toBeUndefined();
    const log = metadataLog(registerBroker(1, "main"), topic("a", "orders"));
    expect(await runPods("--topic ordres f", log)).toMatchObject(failure);
  });

  it("is what an audit that no plan can help leads to, by naming the topic", async () => {
    const { run } = setUp("abcabc", { topics });
    const { out } = await run("--topic wide --topic placed");
    expect(out).toMatch(/^UNDERSIZED .* replication factor of wide$/m);
    expect(out).toMatch(/Cannot move wide-0: too few active brokers in pod main[^\n]*\n$/);
    expect((await run()).out).toContain("Add --plan to print a reassignment that fixes some");
  });
});

describe("a plan from a file", () => {
  const brokers = [registerBroker(1, "main"), registerBroker(2, CANARY), registerBroker(3, CANARY)];
  const leaking = [...brokers, topic("a", "orders"), partition("a", 0, 1), partition("a", 1, 1)];

  it("is not made from a log that ends during a reassignment", async () => {
    const growing = partitionChange("a", 1, { replicas: [1, 2], addingReplicas: [2] });
    expect(await runPods("--plan f", metadataLog(...leaking, growing)))
      .toMatchObject({ status: 1, out: "", err: expect.stringContaining("running for orders-1.") });
    const grown = partitionChange("a", 1, { addingReplicas: [] });
    expect((await runPods("--plan f", metadataLog(...leaking, growing, grown))).status).toBe(0);
  });

  for (const field of ["addingReplicas", "removingReplicas"]) {
    it(`is not made from a log in which ${field} outlasts a change of leader`, async () => {
      const started = partitionChange("a", 1, { replicas: [1, 2], isr: [1, 2], [field]: [2] });
      const elected = partitionChange("a", 1, { leader: 2 });
      expect(await runPods("--plan f", metadataLog(...leaking, started, elected)))
        .toMatchObject({ status: 1, out: "", err: expect.stringContaining("is running") });
    });
  }

  it("uses a broker that the log shows with only some directories cordoned", async () => {
    const dirs = { logDirs: [topicId("d"), topicId("e")], cordonedLogDirs: [topicId("d")] };
    const cordons = [2, 3].map((
      brokerId,
    ): LogRecord => [17, 3, { brokerId, brokerEpoch: BigInt(brokerId), ...dirs }]);
    expect(await runPods("--plan f", metadataLog(...leaking, ...cordons)))
      .toMatchObject({ status: 0, moves: { length: 1 } });
  });

  it("avoids a broker that the log shows as cordoned", async () => {
    for (const [brokerId, other] of [[2, 3], [3, 2]] as const) {
      const dirs = { logDirs: [topicId("d")], cordonedLogDirs: [topicId("d")] };
      const cordon: LogRecord = [17, 3, { brokerId, brokerEpoch: BigInt(brokerId), ...dirs }];
      expect(await runPods("--plan f", metadataLog(...leaking, cordon)))
        .toMatchObject({ status: 0, moves: [{ replicas: [other] }] });
    }
  });

  it("escapes the control characters of a name", async () => {
    const log = metadataLog(...brokers, topic("a", "t\u009b"), partition("a", 1, 1));
    expect((await runPods("--plan f", log)).out).toContain('"t\\u009b"');
  });

  it("is not advised for a capture with two clusters", async () => {
    const capture = captureResponses(...["a", "b"].map((clusterId, i) => {
      const [brokers, topics] = [
        [node(1, "main"), node(2, CANARY)],
        [metadataTopic("t", [1], [1])],
      ];
      return {
        server: i + 1,
        apiKey: 3,
        version: 12,
        message: { clusterId, brokers, topics },
      } as const;
    }));
    const { out } = await runPods("f", capture);
    expect([out.includes("Add --plan"), out.includes("2 clusters")]).toEqual([false, true]);
  });

  it("is no success for a capture, which cannot show a reassignment", async () => {
    const message = {
      brokers: [node(1, "main"), node(2, CANARY)],
      topics: [metadataTopic("t", [1], [1])],
    };
    const capture = captureResponses({ server: 1, apiKey: 3, version: 12, message });
    expect(await runPods("--plan f", capture))
      .toMatchObject({ status: 1, moves: { length: 1 }, err: expect.stringContaining("capture") });
  });
});

it("on random clusters, a plan keeps replicas and racks, and status 0 means a passing audit", async () => {
  const statuses = new Set<number>();
  for (let seed = 0; seed < 200; seed++) {
    const random = new Random(seed);
    const brokers = range(1, 3 + random.below(7)).map((id) => ({
      id,
      pod: random.chance(3) ? null : id % 2 ? "main" : CANARY,
      rack: `r${random.below(3)}`,
      isFenced: random.chance(5),
    }));
    const before = range(1 + random.below(4)).map(() => {
      const unused = brokers.map(({ id }) => id);
      return range(1 + random.below(3)).flatMap(() =>
        unused.splice(random.below(unused.length), 1)
      );
    });
    const toLog = (placement: number[][]) =>
      metadataLog(
        ...brokers.map(({ id, pod, rack, isFenced }) => registerBroker(id, pod, rack, isFenced)),
        topic("a", "t"),
        ...placement.map((replicas, i) => partition("a", i, ...replicas)),
      );
    const countRacks = (ids: number[]) => new Set(ids.map((id) => brokers[id - 1]!.rack)).size;

    const { status, moves } = await runPods("--plan f", toLog(before));
    const after = [...before];
    for (const { partition, replicas } of moves) {
      after[partition] = replicas;
      expect(new Set(replicas).size, `seed ${seed}`).toBe(before[partition]!.length);
      expect(countRacks(replicas), `seed ${seed}`).toBeGreaterThanOrEqual(
        countRacks(before[partition]!),
      );
      expect(replicas.filter((id) => brokers[id - 1]!.isFenced), `seed ${seed}`).toEqual([]);
    }
    const audit = await runPods("--fail-on error f", toLog(after));
    expect(status === 0, `seed ${seed}`).toBe(audit.status === 0);
    expect(audit.err.includes("The pods of these brokers are not known: "), `seed ${seed}`)
      .toBe(audit.status === 4);
    statuses.add(audit.status);
  }
  expect(statuses).toEqual(new Set([0, 1, 4]));
});
