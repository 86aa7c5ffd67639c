import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { MetadataServer } from "kafka-wire/messages/metadata";
import { FakeCluster, type FakeClusterOptions, memoryDial } from "kafka-wire/testing";
import { metadataLog, registerBroker } from "./pod_fixtures.ts";
import { runCli } from "./run_cli.ts";

const PLAN = "-b broker-1 --canary-interval 2 --plan";

/** With an interval of 2, the replica on broker 2 belongs on broker 3. */
function setUp(options: FakeClusterOptions = {}) {
  const cluster = new FakeCluster({
    clusterId: "shop",
    brokers: [{ pod: "main" }, { pod: "main" }, { pod: "canary-broker" }],
    topics: [{ name: "orders", assignments: [[1], [2]] }],
    ...options,
  });
  const run = (line: string, variables: Record<string, string> = {}) =>
    runCli(
      ["pods", ...line.split(" ")],
      { log: metadataLog(registerBroker(1, "logged", "r1")) },
      { dialer: memoryDial(cluster.brokers), getVariable: (name) => variables[name] },
    );
  return { cluster, run };
}

describe("kafka-wire pods with a live cluster", () => {
  it("audits and moves replicas, including those on a fenced broker", async () => {
    const { cluster, run } = setUp({
      brokers: ["main", "main", "canary-broker", "canary-broker"].map((pod) => ({ pod })),
      topics: [{ name: "orders", assignments: [[1, 2], [2, 4]] }],
    });
    cluster.stop(2);
    const { status, out, err } = await run("-b broker-1 --canary-interval 2");
    expect([status, err]).toEqual([0, ""]);
    expect(out).toContain("Cluster shop: 4 brokers in 2 pods, 1 topic, 2 partitions");
    expect(out).toMatch(/^main +1-2 +2 /m);
    expect(out).toMatch(/LEAK.*\n +orders-1 +broker 2/);
    expect(JSON.parse((await run(PLAN)).out).partitions)
      .toEqual([{ topic: "orders", partition: 1, replicas: [4, 3] }]);
  });
  for (const range of [{ max: 1 }, null]) {
    it(`warns of a fenced broker if DescribeCluster is ${range ? "old" : "missing"}`, async () => {
      const { cluster, run } = setUp({ versions: { DescribeCluster: range } });
      cluster.stop(2);
      const { status, err } = await run(PLAN);
      expect(err).toContain("the pods of these brokers are uncertain: 2");
      expect(status).toBe(1);
    });
  }
  it("says why a cluster without pods gets an empty plan", async () => {
    const { err } = await setUp({ brokers: 2 }).run(PLAN);
    expect(err).toContain("Pod canary-broker has no active broker");
  });
  it("fails rather than leave out a topic", async () => {
    const { cluster, run } = setUp();
    for (const broker of cluster.brokers) {
      broker.on(MetadataServer, (request, { next }) => {
        const response = next(request)!;
        const errorCode = ErrorCode.UNKNOWN_SERVER_ERROR;
        return { ...response, topics: response.topics!.map((it) => ({ ...it, errorCode })) };
      });
    }
    const { status, out, err } = await run(PLAN);
    expect([status, out]).toEqual([1, ""]);
    expect(err).toMatch(/Cannot read the pods: .*orders/);
  });
  it("fails rather than leave out the fenced brokers", async () => {
    const { cluster, run } = setUp();
    const errorCode = ErrorCode.UNKNOWN_SERVER_ERROR;
    cluster.injectFault({ kind: "error", api: "DescribeCluster", errorCode, times: Infinity });
    const { status, out, err } = await run(PLAN);
    expect([status, out]).toEqual([1, ""]);
    expect(err).toContain("UNKNOWN_SERVER_ERROR");
  });
  it("prints the same plan in whichever order the topics are listed", async () => {
    const plan = (...names: string[]) =>
      setUp({ topics: names.map((name) => ({ name, assignments: [[3]] })) }).run(PLAN);
    const { out } = await plan("a", "b");
    expect(JSON.parse(out).partitions).toHaveLength(2);
    expect((await plan("b", "a")).out).toBe(out);
  });
  it("uses the brokers from the environment only if there is no file", async () => {
    const { run } = setUp();
    const variables = { KAFKA_BOOTSTRAP_SERVERS: "broker-1" };
    expect((await run("--ndjson", variables)).out).toContain('"clusterId":"shop","pod":"main"');
    expect((await run("--ndjson log", variables)).out).toContain('"pod":"logged"');
  });
});

describe("kafka-wire pods with a cluster that reports no pods", () => {
  const AUDIT = "-b broker-1 --canary-interval 2";
  const PODS = "--pod main=1,2 --pod canary-broker=3";
  const place = (...assignments: number[][]) =>
    setUp({ brokers: 3, topics: [{ name: "orders", assignments }] });

  for (
    const [name, assignments, flags, status, text] of [
      ["a right placement", [[1], [3]], `${PODS} --fail-on error`, 0, "no issues"],
      ["a misplaced canary", [[1], [2]], `${PODS} --fail-on error`, 1, "LEAK"],
      ["no canary pod", [[1], [3]], "--fail-on error", 1, "--pod NAME=IDS"],
      [
        "a canary on a broker without a pod",
        [[1], [2]],
        "--pod canary-broker=3 --fail-on error",
        4,
        "UNLABELLED",
      ],
      [
        "a plan that leaves a canary without a pod",
        [[1], [2]],
        "--pod canary-broker=3 --plan",
        1,
        "Add --pod",
      ],
      ["a plan without a canary pod", [[1], [3]], "--plan", 1, "--pod NAME=IDS"],
      [
        "a plan that main is too small for",
        [[1, 2, 3]],
        `${PODS} --plan`,
        1,
        "too few active brokers in pod main",
      ],
      ["a broker that does not exist", [[1]], "--pod main=1,33", 1, "no broker 33"],
      ["a broker in two pods", [[1]], "--pod a=1,2 --pod b=2", 2, "broker 2 is listed twice"],
    ] as const
  ) {
    it(`exits with ${status} for ${name}`, async () => {
      const result = await place(...assignments.map((it) => [...it])).run(`${AUDIT} ${flags}`);
      expect([result.status, result.out + result.err]).toEqual([
        status,
        expect.stringContaining(text),
      ]);
    });
  }

  it("rejects a pod that contradicts a broker's own, also in a log", async () => {
    for (const [source, pod] of [["-b broker-1", "main"], ["log", "logged"]]) {
      expect(await setUp().run(`${source} --pod blue=1`))
        .toMatchObject({
          status: 1,
          err: expect.stringContaining(`broker 1 reports the pod ${pod}, not blue`),
        });
    }
  });

  it("finds a broker that is down by its replicas, if DescribeCluster is missing", async () => {
    const { cluster, run } = setUp({ brokers: 3, versions: { DescribeCluster: null } });
    cluster.stop(2);
    expect((await run(`${AUDIT} ${PODS}`)).out).toMatch(/^main +1-2 +2 /m);
  });

  it("moves an internal topic out of the canary pod, and none of it in", async () => {
    const topics = [{ name: "__consumer_offsets", assignments: [[1], [2], [1], [3]] }];
    const { out } = await setUp({ brokers: 3, topics }).run(`${AUDIT} ${PODS} --plan`);
    expect(JSON.parse(out).partitions).toEqual([{
      topic: "__consumer_offsets",
      partition: 3,
      replicas: [2],
    }]);
  });
});
