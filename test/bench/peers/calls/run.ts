// `npm run calls`: compares the broker client with two other clients against one real broker. The
// clients alternate, so that a temporary slowdown affects all of them.

import { execFile } from "node:child_process";
import process from "node:process";
import { promisify } from "node:util";
import { connectBroker } from "../../../../codec/client/promises/mod.ts";
import { nodeDialer } from "../../../../codec/node.ts";
import { CreateTopics } from "../../../../codec/protocol/messages/create-topics.ts";
import { Produce, type ProduceResponse } from "../../../../codec/protocol/messages/produce.ts";
import { encodeBatch } from "../../../../codec/protocol/records/mod.ts";
import { Broker } from "../../../interop/broker.ts";
import { median } from "../../measure.ts";
import { subjects, type Target } from "./clients.ts";
import type { Task } from "./measure_client.ts";

const run = promisify(execFile);
const isQuick = process.argv.includes("--quick");
const ROUNDS = isQuick ? 2 : 5;
const SECONDS = isQuick ? 2 : 4;
const BATCHES = 16;
const RECORDS = 64; // per batch
const VALUE_BYTES = 1000; // bytes
const IN_FLIGHT = 5;

interface Measurement {
  readonly perSecond: number;
  readonly cpuMicros: number;
}

const broker = await Broker.start();
try {
  const target = await createTopic(broker.port);
  await compare("small calls, sequential", "small", 1, 1, target);
  await compare("small calls, five in flight", "small", IN_FLIGHT, 1, target);
  await compare("fetches of 1 MB, decoded", "large", 1, BATCHES * RECORDS, target);
} finally {
  await broker.stop();
}

/** Creates a topic with 1 MB of records. */
async function createTopic(port: number): Promise<Target> {
  const name = "bench";
  const client = await connectBroker(nodeDialer(), { host: "127.0.0.1", port });
  const topic = { name, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] };
  await client.call(CreateTopics, { topics: [topic], timeoutMs: 30_000 });
  const value = new Uint8Array(VALUE_BYTES).fill(97);
  const batch = Array.from(
    { length: RECORDS },
    (_, i) => ({ timestamp: BigInt(Date.now() + i), value }),
  );
  for (let i = 0; i < BATCHES; i++) {
    const records = await encodeBatch({ codec: "none", records: batch });
    const topicData = [{ name, partitionData: [{ index: 0, records }] }];
    const request = { acks: -1, timeoutMs: 30_000, topicData };
    while (
      await getErrorCode(client.call(Produce, request, { version: 12 }))
    ) { /* The new topic is not ready yet. */ }
  }
  await client.close();
  return { port, topic: name, bytes: 2 << 20 };
}

async function getErrorCode(response: Promise<ProduceResponse>): Promise<number> {
  return (await response).responses[0]!.partitionResponses[0]!.errorCode;
}

async function compare(
  title: string,
  callKind: Task["callKind"],
  concurrency: number,
  expected: number,
  target: Target,
): Promise<void> {
  const names = Object.keys(subjects).filter((clientName) =>
    callKind === "large" || !clientName.startsWith("·")
  );
  const results = new Map(names.map((clientName) => [clientName, [] as Measurement[]]));
  for (let round = 0; round < ROUNDS; round++) {
    for (const [clientName, list] of results) {
      const task: Task = { clientName, callKind, target, expected, seconds: SECONDS, concurrency };
      list.push(await runTask(task));
    }
  }
  console.log(`\n${title}`);
  const [own] = results.values();
  for (const [clientName, list] of results) console.log(formatLine(clientName, list, own!));
}

async function runTask(task: Task): Promise<Measurement> {
  const args = ["test/bench/peers/build/calls_client.js", JSON.stringify(task)];
  return JSON.parse((await run(process.execPath, args)).stdout);
}

function formatLine(
  clientName: string,
  list: readonly Measurement[],
  own: readonly Measurement[],
): string {
  const rate = median(list.map(({ perSecond }) => perSecond));
  const cpu = median(list.map(({ cpuMicros }) => cpuMicros));
  const faster = median(list.map(({ perSecond }, i) => own[i]!.perSecond / perSecond));
  const cpuRatio = median(list.map(({ cpuMicros }, i) => cpuMicros / own[i]!.cpuMicros));
  return `${clientName.padEnd(22)} ${rate.toFixed(0).padStart(8)} calls/s  ${
    cpu.toFixed(1).padStart(8)
  } µs CPU per call` +
    (list === own
      ? ""
      : `  kafka-wire: ${faster.toFixed(2)} × the calls, ${cpuRatio.toFixed(2)} × less CPU`);
}
