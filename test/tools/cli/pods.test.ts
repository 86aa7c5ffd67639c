import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { utf8 } from "../../support/bytes.ts";
import {
  type BrokerResponse,
  captureOnOneConnection,
  captureResponses,
  type LogRecord,
  metadataLog,
  metadataTopic,
  node,
  partition,
  partitionChange,
  readLogWithPods,
  registerBroker,
  responseStream,
  topic,
  topicId,
} from "./pod_fixtures.ts";
import { type CliResult, readExample, runCli, splitLines } from "./run_cli.ts";

const CANARY = "canary-broker";

/** Runs `kafka-wire pods` on a file named `f`. */
function runPods(args: string, file: Uint8Array | string): Promise<CliResult> {
  const bytes = typeof file === "string" ? utf8(file) : file;
  return runCli(["pods", ...args.split(" ").filter((arg) => arg !== ""), "f"], { f: bytes });
}

const brokers: readonly LogRecord[] = [
  registerBroker(1, "main", "r1"),
  registerBroker(2, "main", "r2"),
  registerBroker(3, CANARY, "r1"),
  registerBroker(4, CANARY, "r2"),
  registerBroker(5, null, null, true),
];
const leaking = metadataLog(
  ...brokers,
  topic("a", "orders"),
  partition("a", 0, 1, 2),
  partition("a", 1, 2, 3),
  partition("a", 2, 1, 4),
  topic("b", "small"),
  partition("b", 0, 2, 5),
);

describe("kafka-wire pods with a metadata log", () => {
  it("prints the brokers, racks, leaders and replicas of each pod", async () => {
    const { status, out, err } = await runPods("", leaking);
    expect([status, err]).toEqual([0, ""]);
    expect(splitLines(out)).toEqual([
      "f: 5 brokers in 2 pods, 2 topics, 4 partitions",
      "",
      "Pod            brokers  fenced  racks   leaders  per broker  replicas  per broker",
      "canary-broker  3-4              r1, r2        0                     2  1",
      "main           1-2              r1, r2        4  2                  5  2 to 3",
      "(none)         5        5       (none)        0                     1",
    ]);
  });
  it("lists audit issues by code, most important first", async () => {
    const { status, out } = await runPods("--canary-interval 2", leaking);
    expect(status).toBe(0);
    expect(splitLines(out).slice(7)).toEqual([
      "Canary audit (1 in 2 partitions, pod canary-broker): 5 issues",
      "",
      "LEAK (1 error): canary partition with replicas outside the canary pod",
      "  orders-1  broker 2",
      "",
      "SPILL (1 error): regular partition with replicas in the canary pod",
      "  orders-2  broker 4",
      "",
      "LEADER_OUTSIDE (1 warning): canary partition led from outside its pod despite an in-sync replica inside",
      "  orders-1  broker 2",
      "",
      "UNLABELLED (1 warning): replicas on brokers without a pod, so isolation is incomplete",
      "  small-0  broker 5",
      "",
      "NO_CANARY (1 note): topic has too few partitions to have a canary",
      "  small",
      "",
      "Give each broker its pod with --pod NAME=IDS, and name another canary pod with --canary-name.",
      "",
      "Add --plan to print a reassignment that fixes LEAK and SPILL.",
    ]);
  });
  it("prints a reassignment with --plan", async () => {
    const { status, out, err } = await runPods("--canary-interval 2 --plan", leaking);
    expect([status, err]).toEqual([
      1,
      "Warning: These brokers are down: 5.\n" +
      "Warning: Replicas stay on the brokers without a pod: 5. Add --pod for them.\n" +
      "The plan moves 2 of 4 partitions: 1 to pod canary-broker, 1 to pod main.\n",
    ]);
    expect(out).toBe(
      '{"version":1,"partitions":[{"topic":"orders","partition":1,"replicas":[3,4]},' +
        '{"topic":"orders","partition":2,"replicas":[1,2]}]}\n',
    );
  });
  it("reports no issues and an empty plan for a correct placement", async () => {
    const good = metadataLog(
      ...brokers,
      topic("a", "t"),
      partition("a", 0, 1),
      partition("a", 1, 3),
    );
    const { out } = await runPods("--canary-interval 2", good);
    expect(splitLines(out).slice(7)).toEqual([
      "Canary audit (1 in 2 partitions, pod canary-broker): no issues",
    ]);
    const plan = await runPods("--canary-interval 2 --plan", good);
    expect(plan).toMatchObject({
      out: '{"version":1,"partitions":[]}\n',
      err: "Warning: These brokers are down: 5.\nThe plan contains no moves.\n",
    });
    expect(splitLines((await runPods("--canary-interval 0", good)).out).length).toBe(6);
  });
  it("honours --canary-name and an interval of 1", async () => {
    const { out } = await runPods("--canary-interval 1 --canary-name main", leaking);
    expect(splitLines(out)[7]).toBe("Canary audit (all partitions, pod main): 3 issues");
    expect(out).toContain("\n  orders-2  broker 4\n");
  });
  it("reports the first 20 partitions that cannot be moved and counts the rest", async () => {
    const narrow = metadataLog(
      ...brokers.slice(0, 3),
      topic("a", "orders"),
      ...Array.from({ length: 46 }, (_, i) => partition("a", i, 1, 2)),
    );
    const { out, err } = await runPods("--canary-interval 2 --plan", narrow);
    expect(JSON.parse(out).partitions).toEqual([]);
    const lines = splitLines(err);
    expect(lines.length).toBe(23);
    expect(lines[0]).toBe(
      "Warning: Cannot move orders-1: too few active brokers in pod canary-broker can take a replica (needs 2, has 1)",
    );
    expect(lines.slice(20)).toEqual([
      "Warning: 3 more partitions cannot be moved",
      "Warning: The audit would still report UNDERSIZED, LEAK.",
      "The plan contains no moves.",
    ]);
    const { out: text } = await runPods("--canary-interval 2", narrow);
    expect(text).toContain("UNDERSIZED (1 error)");
    expect(text).toContain("\n  canary-broker  broker 3 (needs 2)\n");
    expect(text).toContain("LEAK (23 errors):");
    expect(text).toContain(
      "\n  orders-39  brokers 1-2\n  … 3 more. Use --ndjson to list them all.\n",
    );
  });
  it("prints one JSON object for each pod and issue with --ndjson", async () => {
    const { out } = await runPods("--ndjson --canary-interval 2", leaking);
    const lines = splitLines(out).map((line) => JSON.parse(line));
    expect(lines.map(({ kind, pod, code }) => [kind, pod ?? code])).toEqual([
      ["pod", CANARY],
      ["pod", "main"],
      ["pod", undefined],
      ["finding", "LEAK"],
      ["finding", "LEADER_OUTSIDE"],
      ["finding", "SPILL"],
      ["finding", "NO_CANARY"],
      ["finding", "UNLABELLED"],
    ]);
    expect(lines[3]).toEqual({
      kind: "finding",
      clusterId: null,
      code: "LEAK",
      severity: "error",
      topic: "orders",
      partition: 1,
      brokers: [2],
      pods: [CANARY],
    });
  });
});

describe("kafka-wire pods with a recorded snapshot", () => {
  const SNAPSHOT = "__cluster_metadata-0/00000000000000000441-0000000001.checkpoint";
  it("audits the brokers with pods added, and reports unknown pods without them", async () => {
    const log = await readLogWithPods(SNAPSHOT, { 1: "main", 2: "main", 3: CANARY });
    const { out } = await runPods("--canary-interval 3", log);
    const lines = splitLines(out);
    expect(lines.slice(0, 5)).toEqual([
      "f: 3 brokers in 2 pods, 10 topics, 20 partitions",
      "",
      "Pod            brokers  racks   leaders  per broker  replicas  per broker",
      "canary-broker  3        r3            9  9                 16  16",
      "main           1-2      r1, r2       11  4 to 7            33  14 to 19",
    ]);
    expect(out).toContain("\n  __consumer_offsets-2   broker 3\n");
    expect(out).toContain("\n  canary-broker  broker 3 (other brokers span 2 racks)\n");
    expect(out).toContain("\n  main           brokers 1-2 (needs 3)\n");
    const bare = await runPods("--canary-interval 3", await readLogWithPods(SNAPSHOT, {}));
    expect(splitLines(bare.out)[0]).toBe("f: 3 brokers without pods, 10 topics, 20 partitions");
    expect(bare.out).toContain("POD_UNKNOWN (1 warning)");
    expect(bare.out).toContain("DEAD_RULE (1 error)");
  });
});

describe("kafka-wire pods replaying metadata records", () => {
  const rows: readonly [
    title: string,
    records: readonly LogRecord[],
    head: string,
    row?: string,
  ][] = [
    [
      "applies only the fields that a PartitionChangeRecord sets",
      [
        ...brokers.slice(0, 3),
        topic("a", "t"),
        partition("a", 0, 1, 2),
        partitionChange("a", 0, { replicas: [3, 1], leader: 3 }),
        partitionChange("a", 0, { isr: [3] }),
      ],
      "3 brokers in 2 pods, 1 topic, 1 partition",
      "canary-broker  3        r1            1  1                  1  1",
    ],
    [
      "ignores replicas that a reassignment is removing",
      [
        ...brokers.slice(0, 3),
        topic("a", "t"),
        partition("a", 0, 1, 2),
        partitionChange("a", 0, {
          replicas: [3, 1, 2],
          removingReplicas: [1, 2],
          addingReplicas: [3],
        }),
      ],
      "3 brokers in 2 pods, 1 topic, 1 partition",
      "main           1-2      r1, r2        1  0 to 1             0",
    ],
    ["drops a removed topic", [
      ...brokers.slice(0, 3),
      topic("a", "t"),
      partition("a", 0, 1),
      [9, 0, { topicId: topicId("a") }],
    ], "3 brokers in 2 pods, 0 topics, 0 partitions"],
    ["drops an unregistered broker and uses the pod of the latest registration", [
      ...brokers.slice(0, 2),
      [1, 0, { brokerId: 1, brokerEpoch: 1n }],
      registerBroker(2, "other"),
    ], "1 broker in 1 pod, 0 topics, 0 partitions"],
    [
      "tracks fencing and unfencing",
      [
        ...brokers.slice(0, 2),
        [17, 0, { brokerId: 1, brokerEpoch: 1n, fenced: 1 }],
        [17, 0, { brokerId: 2, brokerEpoch: 2n, fenced: 1 }],
        [17, 0, { brokerId: 2, brokerEpoch: 2n, fenced: -1 }],
      ],
      "2 brokers in 1 pod, 0 topics, 0 partitions",
      "main  1-2      1       r1, r2        0         0",
    ],
    ["ignores aborted and unfinished metadata transactions", [
      registerBroker(1, "main"),
      [23, 0, { name: "a" }],
      topic("a", "t"),
      partition("a", 0, 1),
      [25, 0, { reason: "b" }],
      [23, 0, { name: "c" }],
      topic("b", "u"),
    ], "1 broker in 1 pod, 0 topics, 0 partitions"],
    ["includes partitions of topics that predate the log once their replicas are known", [
      registerBroker(1, "main"),
      partition("a", 0, 1),
      partitionChange("b", 3, { leader: 1 }),
      partitionChange("c", 3, { replicas: [1], leader: 1 }),
    ], "1 broker in 1 pod, 2 topics, 2 partitions"],
  ];
  for (const [title, records, head, row] of rows) {
    it(title, async () => {
      const { status, out, err } = await runPods("", metadataLog(...records));
      expect([status, err, splitLines(out)[0]]).toEqual([0, "", `f: ${head}`]);
      if (row !== undefined) expect(splitLines(out)).toContain(row);
    });
  }
});

const metadata = {
  clusterId: "c1",
  brokers: [node(1, "main", "r1"), node(2, "main", "r2"), node(3, CANARY, "r1")],
  topics: [metadataTopic("orders", [1, 2], [3, 1])],
};
const expected = [
  "f: 3 brokers in 2 pods, 1 topic, 2 partitions",
  "",
  "Pod            brokers  racks   leaders  per broker  replicas  per broker",
  "canary-broker  3        r1            1  1                  1  1",
  "main           1-2      r1, r2        1  0 to 1             3  1 to 2",
];

function metadataResponse(server: number, message: object, version = 13): BrokerResponse {
  return { server, apiKey: 3, version, message };
}

describe("kafka-wire pods with a capture", () => {
  it("reads brokers and topics from Metadata responses", async () => {
    const { status, out, err } = await runPods("", captureResponses(metadataResponse(1, metadata)));
    expect([status, err]).toEqual([0, ""]);
    expect(splitLines(out)).toEqual(expected);
  });
  it("finds no brokers in responses whose requests were not captured", async () => {
    const { status, out } = await runPods(
      "",
      responseStream(metadataResponse(1, metadata), metadataResponse(1, metadata)),
    );
    expect([status, out]).toEqual([
      0,
      "f: no Metadata or DescribeCluster response lists any brokers\n\n" +
      "The result may be incomplete. 2 responses could not be decoded for lack of a request.\n",
    ]);
  });
  it("takes fenced brokers from DescribeCluster and ignores controller endpoints", async () => {
    const described = {
      clusterId: "c1",
      endpointType: 1,
      brokers: [
        { brokerId: 1, host: "a", port: 1, rack: "r1", pod: "main", isFenced: false },
        { brokerId: 2, host: "a", port: 1, rack: "r2", pod: "main", isFenced: true },
        { brokerId: 3, host: "a", port: 1, rack: "r1", pod: CANARY, isFenced: false },
      ],
    };
    const file = captureResponses(metadataResponse(1, metadata), {
      server: 1,
      apiKey: 60,
      version: 2,
      message: described,
    });
    expect(splitLines((await runPods("", file)).out)[4])
      .toBe("main           1-2      2       r1, r2        1  1                  3  2");
    const controllers = {
      ...described,
      endpointType: 2,
      brokers: [{ brokerId: 9, host: "a", port: 1 }],
    };
    const both = captureResponses(metadataResponse(1, metadata), {
      server: 1,
      apiKey: 60,
      version: 2,
      message: controllers,
    });
    expect(splitLines((await runPods("", both)).out)).toEqual(expected);
  });
  it("keeps the pods but marks them uncertain when a later response has an older version", async () => {
    const file = captureResponses(metadataResponse(1, metadata), metadataResponse(2, metadata, 10));
    const { out } = await runPods("--canary-interval 2", file);
    expect(splitLines(out).slice(0, 5)).toEqual(expected);
    expect(out).toContain("POD_UNKNOWN (1 warning): the pods of these brokers are uncertain");
    expect(out).toContain("\n  brokers 1-3\n");
  });
  it("treats a broker that is no longer listed as fenced and keeps its pod", async () => {
    const without = { ...metadata, brokers: metadata.brokers.slice(0, 2) };
    const { out } = await runPods(
      "",
      captureResponses(metadataResponse(1, metadata), metadataResponse(1, without)),
    );
    expect(splitLines(out)[3])
      .toBe("canary-broker  3        3       r1            1                     1");
  });
  it("merges topics across responses and drops those reported as unknown", async () => {
    const more = {
      ...metadata,
      topics: [
        metadataTopic("orders", [2]),
        metadataTopic("more", [1]),
        metadataTopic("gone", [1]),
      ],
    };
    const gone = {
      ...metadata,
      topics: [{ name: "gone", errorCode: 3 }, { name: "more", errorCode: 5 }],
    };
    const file = captureResponses(
      metadataResponse(1, metadata),
      metadataResponse(1, more),
      metadataResponse(1, gone),
    );
    expect(splitLines((await runPods("", file)).out)[0])
      .toBe("f: 3 brokers in 2 pods, 2 topics, 2 partitions");
  });
  it("reports two clusters separately and rejects --plan for them", async () => {
    const other = { ...metadata, clusterId: "c2", brokers: [node(7, null)], topics: [] };
    const file = captureResponses(metadataResponse(1, metadata), metadataResponse(2, other));
    expect(splitLines((await runPods("", file)).out)).toEqual([
      "f: cluster c1, 3 brokers in 2 pods, 1 topic, 2 partitions",
      ...expected.slice(1),
      "",
      "f: cluster c2, 1 broker without pods, 0 topics, 0 partitions",
      "",
      "Pod     brokers  racks   leaders  replicas",
      "(none)  7        (none)        0         0",
    ]);
    expect(await runPods("--canary-interval 2 --plan", file)).toMatchObject({
      status: 1,
      out: "",
      err:
        "Cannot plan a reassignment: the input contains 2 clusters, but a plan can cover only one\n",
    });
  });
  it("assigns a response without a cluster ID to the cluster of its connection", async () => {
    const { clusterId: _, ...withoutClusterId } = metadata;
    const described = {
      clusterId: "c1",
      endpointType: 1,
      brokers: [{ brokerId: 1, host: "a", port: 1 }],
    };
    const one = captureOnOneConnection(
      { server: 1, apiKey: 60, version: 0, message: described },
      metadataResponse(1, withoutClusterId, 1),
    );
    expect(splitLines((await runPods("", one)).out)[0])
      .toBe("f: 3 brokers without pods, 1 topic, 2 partitions");
    const two = captureResponses(
      { server: 1, apiKey: 60, version: 0, message: described },
      metadataResponse(1, withoutClusterId, 1),
    );
    expect(splitLines((await runPods("", two)).out).filter((line) => line.startsWith("f:")))
      .toEqual([
        "f: cluster c1, 1 broker without pods, 0 topics, 0 partitions",
        "f: cluster unknown, 3 brokers without pods, 1 topic, 2 partitions",
      ]);
  });
  it("reports when no response lists any brokers", async () => {
    const { status, out, err } = await runPods("", await readExample());
    expect([status, err]).toEqual([0, ""]);
    expect(splitLines(out)[0]).toMatch(/^f: 3 brokers without pods/);
    const none = captureResponses(metadataResponse(1, { brokers: [], topics: [] }));
    expect((await runPods("", none)).out).toBe(
      "f: no Metadata or DescribeCluster response lists any brokers\n",
    );
    expect((await runPods("--ndjson", none)).out).toBe("");
  });
  it("tolerates invalid broker IDs, duplicates and control characters", async () => {
    const odd = {
      clusterId: "c1",
      brokers: [node(-1, "x"), node(4, "a\u001b[2J"), node(4, "a\u001b[2J"), node(5, "")],
      topics: [metadataTopic("t\u202e", [4, 4, -9, 7], [])],
    };
    const { status, out, err } = await runPods(
      "--canary-interval 2",
      captureResponses(metadataResponse(1, odd)),
    );
    expect([status, err]).toEqual([0, ""]);
    expect(["\u001b", "\u202e"].filter((unsafe) => out.includes(unsafe))).toEqual([]);
    expect(splitLines(out)[0]).toBe("f: 2 brokers in 2 pods, 1 topic, 2 partitions");
    expect(out).toContain('""');
    const plan = await runPods(
      "--canary-interval 2 --plan",
      captureResponses(metadataResponse(1, odd)),
    );
    expect([plan.status, plan.out]).toEqual([1, '{"version":1,"partitions":[]}\n']);
  });
});

it("kafka-wire pods rejects a metadata log with a corrupt batch", async () => {
  const corrupt = leaking.slice();
  corrupt[200]! ^= 1;
  const { status, err } = await runPods("", corrupt);
  expect(status).toBe(1);
  expect(err).toMatch(/^Cannot read f: it is damaged\. Cannot decode Batch\.crc/);
});

describe("kafka-wire pods --fail-on", () => {
  const GATE = "--canary-interval 2 --fail-on error";
  const placed = [topic("a", "orders"), partition("a", 0, 1), partition("a", 1, 3)];
  const log = metadataLog(...brokers, ...placed);
  const listing = { clusterId: "c", brokers: [node(1, "main"), node(3, CANARY)] };
  const capture = (...others: object[]) =>
    captureResponses(
      metadataResponse(1, { ...listing, topics: [metadataTopic("orders", [1], [3]), ...others] }),
    );
  const fenceUnknown: LogRecord = [7, 0, { id: 9, epoch: 9n }];
  const denied = { ...metadataTopic("secret"), errorCode: ErrorCode.TOPIC_AUTHORIZATION_FAILED };

  for (
    const [name, file, status] of [
      ["a whole log", log, 0],
      ["a whole capture", capture(), 0],
      [
        "a log that lacks the registration of a broker",
        metadataLog(...brokers, ...placed, fenceUnknown),
        4,
      ],
      ["a log that is cut off", Uint8Array.of(...log, ...log.subarray(0, 70)), 4],
      ["a capture with a denied topic", capture(denied), 4],
      ["a cluster without topics", metadataLog(...brokers), 4],
      ["a replica on an unlisted broker", capture(metadataTopic("other", [9])), 4],
    ] as const
  ) {
    it(`exits with ${status} for ${name}`, async () => {
      expect((await runPods(GATE, file)).status).toBe(status);
    });
  }

  it("is rejected without an audit, which could never fail", async () => {
    expect(await runPods("--fail-on error", leaking)).toMatchObject({
      status: 2,
      err: expect.stringContaining("requires a --canary-interval"),
    });
  });
});
