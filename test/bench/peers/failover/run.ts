// `npm run failover`: compares how producers handle a leader that is frozen with SIGSTOP and later
// resumed. They run at the same time, each with its own topic, and all topics have that leader.
//
//   --rounds=4     number of freezes; the leader is alternately the first and last bootstrap server
//   --session=9    broker.session.timeout.ms, in seconds
//   --frozen=30    duration of each freeze, in seconds

import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import { type BrokerClient, connectBroker } from "../../../../codec/client/promises/mod.ts";
import { nodeDialer } from "../../../../codec/node.ts";
import { CreateTopics } from "../../../../codec/protocol/messages/create-topics.ts";
import { DescribeQuorum } from "../../../../codec/protocol/messages/describe-quorum.ts";
import { Metadata } from "../../../../codec/protocol/messages/metadata.ts";
import { Cluster } from "../../../interop/broker.ts";
import { consumeTopics } from "../../../interop/cluster/console_consumer.ts";
import { createRow, formatHeader, formatRows, type Row, type Times } from "./results.ts";
import { producers } from "./producers.ts";
import type { Task } from "./producer_process.ts";
import { Writer } from "./writer.ts";

const ROUNDS = readOption("rounds", 4);
const SESSION_MS = readOption("session", 9) * 1000;
const FROZEN_MS = readOption("frozen", 30) * 1000;
const WARM_MS = 3000;
const AFTERWARDS_MS = 15_000;
const NODES = [1, 2, 3];

function readOption(name: string, fallback: number): number {
  const start = `--${name}=`;
  const argument = process.argv.find((text) => text.startsWith(start));
  return argument === undefined ? fallback : Number(argument.slice(start.length));
}

const cluster = await Cluster.start({
  KAFKA_EXTRA: `min.insync.replicas=2\nbroker.session.timeout.ms=${SESSION_MS}`,
});
try {
  const rows = new Map<string, Row[]>();
  for (let round = 0; round < ROUNDS; round++) {
    for (const [title, row] of await runRound(round)) {
      rows.set(title, [...rows.get(title) ?? [], row]);
    }
  }
  console.log(`\nleaders frozen for ${FROZEN_MS} ms; session timeout ${SESSION_MS} ms`);
  console.log(formatHeader());
  for (const [title, list] of rows) console.log(formatRows(title, list));
} finally {
  await cluster.stop();
}

/** Freezes and resumes one leader while all producers are running. */
async function runRound(round: number): Promise<[title: string, row: Row][]> {
  const [leader, observer] = await findNonControllers();
  const tasks = createTasks(round, leader);
  const client = await connect(observer);
  await createTopics(client, tasks, leader);
  const writers = await Promise.all(tasks.map(Writer.start));
  await sleep(WARM_MS);
  const times = await freezeAndResume(leader, client, tasks);
  await sleep(AFTERWARDS_MS);
  const reports = await Promise.all(writers.map((writer) => writer.end()));
  await client.close();
  const stored = await consumeTopics(cluster, tasks.map(({ target }) => target.topic));
  console.log(
    `round ${round + 1}: node ${leader} frozen; new leaders after ${times.electedMs} ms`,
  );
  return tasks.map((
    task,
    i,
  ) => [formatTitle(task), createRow(reports[i]!, stored.get(task.target.topic)!, times)]);
}

/** Returns two nodes other than the active controller, whose failover would distort the result. */
async function findNonControllers(): Promise<[number, number]> {
  const client = await connect(1);
  const topics = [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }];
  const quorum = await client.call(DescribeQuorum, { topics });
  await client.close();
  const controller = quorum.topics[0]!.partitions[0]!.leaderId;
  const [first, second] = NODES.filter((id) => id !== controller);
  return [first!, second!];
}

function connect(node: number): Promise<BrokerClient> {
  const address = { host: "127.0.0.1", port: cluster.ports[node - 1]! };
  return connectBroker(nodeDialer(), address);
}

function createTasks(round: number, leader: number): Task[] {
  const others = NODES.filter((id) => id !== leader);
  const order = round % 2 === 0 ? [leader, ...others] : [...others, leader];
  const brokers = order.map((id) => `127.0.0.1:${cluster.ports[id - 1]}`);
  return [true, false].flatMap((isIdempotent) =>
    Object.keys(producers).map((clientName, i) => {
      const topic = `round-${round}-${isIdempotent ? "idempotent" : "plain"}-${i}`;
      return { clientName, target: { brokers, topic, isIdempotent } };
    })
  );
}

function formatTitle({ clientName, target }: Task): string {
  return `${clientName}, ${target.isIdempotent ? "idempotent" : "plain"}`;
}

/** Creates a topic with three partitions per task. `leader` leads partition 0. */
async function createTopics(client: BrokerClient, tasks: readonly Task[], leader: number) {
  const others = NODES.filter((id) => id !== leader);
  const replicas = [[leader, ...others], [...others, leader], [others[1]!, leader, others[0]!]];
  const assignments = replicas.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds }));
  const topics = tasks.map(({ target: { topic: name } }) => (
    { name, numPartitions: -1, replicationFactor: -1, assignments, configs: [] }
  ));
  await client.call(CreateTopics, { topics, timeoutMs: 30_000 });
  while ((await findLeaders(client, tasks)).some((id) => id !== leader)) await sleep(100);
  await sleep(1000); // Waits for the metadata to reach the other brokers.
}

async function findLeaders(client: BrokerClient, tasks: readonly Task[]): Promise<number[]> {
  const names = tasks.map(({ target }) => ({ name: target.topic }));
  const { topics } = await client.call(Metadata, { topics: names, allowAutoTopicCreation: false });
  return topics.map(({ partitions }) =>
    partitions.find(({ partitionIndex }) => partitionIndex === 0)?.leaderId ?? -1
  );
}

async function freezeAndResume(
  node: number,
  client: BrokerClient,
  tasks: readonly Task[],
): Promise<Times> {
  await cluster.freeze(node);
  const frozenAt = now();
  try {
    while ((await findLeaders(client, tasks)).some((id) => id === node || id < 0)) await sleep(20);
    const electedMs = Math.round(now() - frozenAt);
    await sleep(frozenAt + FROZEN_MS - now());
    return { frozenAt, resumedAt: now(), electedMs };
  } finally {
    await cluster.thaw(node);
  }
}

function now(): number {
  return performance.timeOrigin + performance.now();
}
