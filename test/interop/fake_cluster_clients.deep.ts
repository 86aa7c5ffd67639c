// Runs unmodified Kafka clients against the fake cluster. No real broker is involved.

import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { decodeAssignment } from "../../codec/client/mod.ts";
import { ErrorCode } from "../../codec/protocol/catalog/constants.ts";
import { ConsumerGroupDescribe, DescribeGroups } from "../../codec/protocol/catalog/mod.ts";
import { ConfigResourceType } from "../../codec/protocol/enums.ts";
import type { FetchRequest } from "../../codec/protocol/messages/fetch.ts";
import { type RunningCluster, startCluster } from "../../codec/testing/mod.ts";
import { Program } from "../support/program.ts";
import { call } from "../testing/requests.ts";
import { eventually } from "../support/eventually.ts";
import {
  type Client,
  type Consumer,
  createKafkajs,
  downloadKafka,
  type GroupProtocol,
  java,
  kafkajs,
  kafkaWire,
  kcat,
  platformatic,
  startTool,
} from "./clients.ts";
import { parseTopics } from "./tool_output.ts";

const TOPIC = "orders";
const PARTITIONS = 4;
/** Many programs start at the same time, so one of them can take long on a busy machine. */
const TIMEOUT_MS = 120_000;

// Download Kafka's jars now, so that the concurrent tools do not all try to.
await downloadKafka();

/** Runs a test against its own cluster, and checks that no request was malformed or unsupported. */
async function withCluster(test: (kafka: RunningCluster) => Promise<void>): Promise<void> {
  const kafka = await startCluster({
    brokers: 3,
    topics: [{ name: TOPIC, partitions: PARTITIONS }],
  });
  await test(kafka).finally(() => kafka.close());
  expect(kafka.brokers.flatMap(({ closeReasons }) => closeReasons)).toEqual([]);
}

/** Returns the state of the group, and the number of partitions of each member. */
function describeGroup(kafka: RunningCluster, protocol: GroupProtocol): (string | number)[] {
  const coordinator = kafka.broker(kafka.findCoordinator(TOPIC)!.nodeId);
  const count = (topics: readonly { partitions: readonly number[] }[]) =>
    topics.flatMap(({ partitions }) => partitions).length;
  if (protocol === "consumer") {
    const [group] = call(coordinator, ConsumerGroupDescribe, { groupIds: [TOPIC] }).groups;
    return [group!.groupState, ...group!.members.map((it) => count(it.assignment.topicPartitions))];
  }
  const { groupState, members } = call(coordinator, DescribeGroups, { groups: [TOPIC] }).groups[0]!;
  if (groupState !== "Stable") return [groupState];
  const assignments = members.map((it) => decodeAssignment(it.memberAssignment));
  return [groupState, ...assignments.map((it) => count(it.assignedPartitions))];
}

function waitUntilCommitted(kafka: RunningCluster, groupId = TOPIC): Promise<void> {
  const { partitions } = kafka.topic(TOPIC)!;
  return eventually(() => {
    expect(partitions.map(({ index }) => kafka.offsets.get(groupId, TOPIC, index)?.offset))
      .toEqual(partitions.map(({ log }) => log.endOffset));
  }, TIMEOUT_MS);
}

async function shareGroup(kafka: RunningCluster, client: Client): Promise<void> {
  const target = { bootstrapServers: kafka.bootstrapServers, topic: TOPIC };
  const waitForGroup = (...expected: readonly (string | number)[]) =>
    eventually(() => expect(describeGroup(kafka, client.protocol)).toEqual(expected), TIMEOUT_MS);
  const producer = client.startProducer(target);
  let producedCount = 0;
  /** Produces 40 records, whose keys cover the partitions, and returns their values. */
  const produce = async (prefix: string) => {
    const values = Array.from({ length: 40 }, (_, i) => `${prefix}-${i}`);
    await producer.send(values.map((value, i) => `${i}:${value}`));
    producedCount += values.length;
    await eventually(
      async () => expect(await kafka.readRecords(TOPIC)).toHaveLength(producedCount),
      TIMEOUT_MS,
    );
    return values;
  };

  const consumers: Consumer[] = [];
  const join = () => {
    consumers.push(client.startConsumer(target));
    return consumers.at(-1)!;
  };
  /** Members join and leave only after this, so that no record is delivered twice. */
  const waitUntilConsumed = async () => {
    await waitUntilCommitted(kafka);
    await eventually(
      () => expect(consumers.flatMap(({ lines }) => lines)).toHaveLength(producedCount),
      TIMEOUT_MS,
    );
  };

  const first = join();
  const alone = await produce("alone");
  await waitUntilConsumed();

  const second = join();
  await waitForGroup("Stable", 2, 2);
  const shared = await produce("shared");
  await waitUntilConsumed();
  await first.close();
  await waitForGroup("Stable", 4);
  const remaining = await produce("remaining");
  await waitUntilConsumed();
  await second.close();
  await waitForGroup("Empty");

  const resumed = await produce("resumed");
  const third = join();
  await waitUntilConsumed();
  await Promise.all([third.close(), producer.close?.()]);

  expect([...first.lines, ...second.lines].sort())
    .toEqual([...alone, ...shared, ...remaining].sort());
  for (const { lines } of [first, second]) {
    expect(lines.filter((line) => shared.includes(line))).not.toEqual([]);
  }
  expect([...third.lines].sort()).toEqual(resumed.sort());
}

describe.concurrent("Against the fake cluster,", () => {
  const protocols = ["classic", "consumer"] as const;
  const clients = [
    kafkajs,
    kcat,
    ...[java, platformatic, kafkaWire].flatMap((it) => protocols.map(it)),
  ];
  for (const client of clients) {
    it(
      `${client.name} can produce, share a ${client.protocol} group, commit and resume`,
      () => withCluster((kafka) => shareGroup(kafka, client)),
    );
  }

  it("kafka-topics describes the partitions after a broker has stopped", () =>
    withCluster(async (kafka) => {
      kafka.stop(3);
      const args = ["--bootstrap-server", kafka.bootstrapServers, "--describe"];
      const { topicId, partitions } = kafka.topic(TOPIC)!;
      expect(parseTopics((await startTool("topics", ...args).finish()).join("\n"))).toEqual([{
        name: TOPIC,
        topicId,
        partitions: partitions.map(({ index, leaderId, replicas }) => ({
          partition: index,
          leader: leaderId,
          replicas,
          isr: replicas.filter((id) => id !== 3),
        })),
      }]);
    }));

  it("kafka-consumer-groups and lag.ts show the offsets and members of groups", () =>
    withCluster(async (kafka) => {
      const { bootstrapServers } = kafka;
      const indexes = [...Array(PARTITIONS).keys()];
      const append = () => kafka.appendRecords(TOPIC, indexes.map((partition) => ({ partition })));
      const join = (groupId: string) =>
        kafkaWire("consumer").startConsumer({ bootstrapServers, topic: TOPIC, groupId });
      append();
      const stopped = join("stopped");
      await waitUntilCommitted(kafka, "stopped");
      await stopped.close();
      append();
      const classic = kafkajs.startConsumer({ bootstrapServers, topic: TOPIC });
      const modern = join("modern");
      await Promise.all([waitUntilCommitted(kafka), waitUntilCommitted(kafka, "modern")]);

      const args = ["--bootstrap-server", bootstrapServers, "--describe", "--all-groups"];
      const [table, lag] = await Promise.all([
        startTool("consumer-groups", ...args).finish(),
        Program.startExample("lag.ts", bootstrapServers, "stopped").finish(),
      ]);
      await Promise.all([classic.close(), modern.close()]);
      // The seventh column has the generated member ID.
      const rows = table.map((line) => line.split(/ +/)).filter((row) => row[1] === TOPIC)
        .map((row) => [...row.slice(0, 6), ...row.slice(7)].join(" ").trim());
      expect(rows.sort()).toEqual([
        ...indexes.map((i) => `modern orders ${i} 2 2 0 /127.0.0.1 kafka-wire`),
        ...indexes.map((i) => `orders orders ${i} 2 2 0 /127.0.0.1 kafkajs`),
        ...indexes.map((i) => `stopped orders ${i} 1 2 1 - -`),
      ]);
      expect(lag.slice(1).sort()).toEqual(indexes.map((i) => `orders ${i} 1 2 1`));
    }));

  it("kafkajs commits one transaction and aborts another", () =>
    withCluster(async (kafka) => {
      const producer = createKafkajs(kafka.bootstrapServers)
        .producer({ transactionalId: "writer", createPartitioner: () => () => 0 });
      await producer.connect();
      for (const [i, value] of ["committed", "aborted"].entries()) {
        const transaction = await producer.transaction();
        await transaction.send({ topic: TOPIC, messages: [{ value }] });
        const topics = [{ topic: TOPIC, partitions: [{ partition: 0, offset: `${i + 1}` }] }];
        await transaction.sendOffsets({ consumerGroupId: "input", topics });
        await (value === "committed" ? transaction.commit() : transaction.abort());
      }
      await producer.disconnect();
      kafka.appendRecords(TOPIC, ["last"]);

      // The consumers of kafkajs and kcat are read_committed by default.
      const consumer = kafkajs.startConsumer({
        bootstrapServers: kafka.bootstrapServers,
        topic: TOPIC,
      });
      await eventually(() => expect(consumer.lines).toContain("last"), TIMEOUT_MS);
      await consumer.close();
      const read = (...args: readonly string[]) =>
        new Program("kcat", ["-b", kafka.bootstrapServers, "-Ce", "-t", TOPIC, ...args]).finish();
      expect(consumer.lines).toEqual(["committed", "last"]);
      expect(await read()).toEqual(["committed", "last"]);
      expect(await read("-X", "isolation.level=read_uncommitted"))
        .toEqual(["committed", "aborted", "last"]);
      expect(kafka.offsets.get("input", TOPIC, 0)?.offset).toBe(1n);
    }));

  it("the Java producer commits one transaction and aborts another", () =>
    withCluster(async (kafka) => {
      const source = "test/interop/fake_cluster/Transactions.java";
      expect(await startTool(source, kafka.bootstrapServers, TOPIC).finish()).toEqual([
        "committed",
      ]);
      expect(await kafka.readRecords(TOPIC)).toMatchObject([{ value: "committed" }]);
      expect(kafka.offsets.get(TOPIC, TOPIC, 0)?.offset).toBe(1n);
    }));

  it("the Java consumer uses fetch sessions, and the follower in its rack unless that lags", () =>
    withCluster(async (kafka) => {
      const selector = "org.apache.kafka.common.replica.RackAwareReplicaSelector";
      kafka.configs.set(ConfigResourceType.BROKER, "", { "replica.selector.class": selector });
      kafka.createTopic({ name: "near", assignments: [[1, 2]] });
      const follower = kafka.broker(2);
      follower.node.rack = "b";
      const consumer = startTool(
        "console-consumer",
        ...["--bootstrap-server", kafka.bootstrapServers, "--topic", "near", "--from-beginning"],
        ...["client.rack=b", "metadata.max.age.ms=3000"].flatMap((
          it,
        ) => ["--command-property", it]),
      );
      const consume = (value: string) => {
        kafka.appendRecords("near", [value]);
        return eventually(() => expect(consumer.lines).toContain(value), TIMEOUT_MS);
      };
      /** Waits until the follower receives a request that relies on its session for the partition. */
      const waitForSession = () =>
        eventually(() => {
          const fetches = follower.requests.filter(({ apiName }) => apiName === "Fetch");
          const { sessionEpoch, topics } = fetches.at(-1)!.body as FetchRequest;
          expect([sessionEpoch > 1, topics]).toEqual([true, []]);
        }, TIMEOUT_MS);

      await consume("first");
      await waitForSession();
      follower.evictFetchSessions();
      await consume("evicted");
      await consume("reopened");
      await waitForSession();
      kafka.holdFollower("near", 0, 2);
      await consume("lagging");
      await consumer.kill("SIGTERM");
      expect(consumer.lines).toEqual(["first", "evicted", "reopened", "lagging"]);
    }));

  it("Java's share consumers accept and release records, across a leader change", () =>
    withCluster(async (kafka) => {
      const args = ["--bootstrap-server", kafka.bootstrapServers, "--group", TOPIC];
      const start = (...more: string[]) =>
        startTool("console-share-consumer", ...args, "--topic", TOPIC, ...more);
      const append = (prefix: string) => {
        const records = Array.from(
          { length: PARTITIONS },
          (_, i) => ({ partition: i, value: prefix + i }),
        );
        kafka.appendRecords(TOPIC, records);
        return records.map(({ value }) => value);
      };
      const waitFor = (...expected: string[]) =>
        eventually(() => {
          const states = kafka.listDeliveries(TOPIC, TOPIC).map(({ state }) => state);
          expect(states).toEqual(Array(PARTITIONS).fill(expected).flat());
        }, TIMEOUT_MS);
      kafka.configs.set(ConfigResourceType.GROUP, TOPIC, { "share.auto.offset.reset": "earliest" });

      const released = append("released-");
      const releasing = start("--release");
      await waitFor("exhausted");
      await releasing.kill("SIGTERM");
      expect([...releasing.lines].sort()).toEqual(released.flatMap((it) => Array(5).fill(it)));

      const workers = [start(), start()];
      await kafka.waitForStableGroup(TOPIC, { members: 2, timeoutMs: TIMEOUT_MS });
      const accepted = append("before-");
      await waitFor("exhausted", "accepted");
      kafka.setLeader(TOPIC, 0, kafka.findLeader(TOPIC, 0) % 3 + 1);
      accepted.push(...append("moved-"));
      await waitFor("exhausted", "accepted", "accepted");
      await Promise.all(workers.map((worker) => worker.kill("SIGTERM")));
      expect(workers.flatMap(({ lines }) => lines).sort()).toEqual(accepted);

      append("waiting-");
      const table = await startTool("share-groups", ...args, "--describe").finish();
      const rows = table.filter((line) => line.startsWith(TOPIC));
      expect(rows.map((row) => row.trim().split(/ +/).at(-1))).toEqual(Array(PARTITIONS).fill("1"));
    }));

  it("kafkajs retries after an injected error, a leader change and a stopped broker", () =>
    withCluster(async (kafka) => {
      const producer = createKafkajs(kafka.bootstrapServers)
        .producer({ createPartitioner: () => () => 0 });
      await producer.connect();
      const send = (value: string) => producer.send({ topic: TOPIC, messages: [{ value }] });
      const errorCode = ErrorCode.NOT_LEADER_OR_FOLLOWER;
      kafka.injectFault({ kind: "error", api: "Produce", errorCode });
      await send("rejected");
      kafka.setLeader(TOPIC, 0, kafka.findLeader(TOPIC, 0) % 3 + 1);
      await send("moved");
      kafka.stop(kafka.findLeader(TOPIC, 0));
      await send("stopped");
      await producer.disconnect();
      expect((await kafka.readRecords(TOPIC)).map(({ value }) => value))
        .toEqual(["rejected", "moved", "stopped"]);
    }));
});

describe("Kafka's admin tools", () => {
  const run = async (kafka: RunningCluster, tool: string, ...args: string[]) =>
    (await startTool(tool, "--bootstrap-server", kafka.bootstrapServers, ...args).finish()).join(
      "\n",
    );

  it("reassign a partition with a throttle, and elect its preferred leader", () =>
    withCluster(async (kafka) => {
      const [partition] = kafka.topic(TOPIC)!.partitions;
      const replicas = [partition!.replicas[2]!, partition!.leaderId];
      const directory = await mkdtemp(join(tmpdir(), "kafka-wire-"));
      try {
        const file = join(directory, "reassignment.json");
        await writeFile(
          file,
          JSON.stringify({ version: 1, partitions: [{ topic: TOPIC, partition: 0, replicas }] }),
        );
        const args = ["--reassignment-json-file", file];
        await run(kafka, "reassign-partitions", ...args, "--execute", "--throttle", "1000000");
        expect(await run(kafka, "reassign-partitions", ...args, "--verify")).toContain(
          "is completed",
        );
      } finally {
        await rm(directory, { recursive: true });
      }
      await run(kafka, "leader-election", "--election-type", "preferred", "--all-topic-partitions");
      expect(partition).toMatchObject({ replicas, leaderId: replicas[0] });
    }));

  it("manage ACLs", () =>
    withCluster(async (kafka) => {
      kafka.configs.set(ConfigResourceType.BROKER, "", {
        "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "super.users": "User:ANONYMOUS",
      });
      await run(
        kafka,
        "acls",
        "--add",
        "--allow-principal",
        "User:alice",
        "--producer",
        "--topic",
        TOPIC,
      );
      expect(await run(kafka, "acls", "--list")).toContain(
        "principal=User:alice, host=*, operation=WRITE",
      );
    }));
});

it("no client is left running", async () => {
  expect(await Program.killAll()).toBe(0);
});
