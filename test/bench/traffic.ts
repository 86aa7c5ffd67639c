// Records the traffic of kcat with a real broker: three producers with small, compressed and large
// batches, and three groups that fetch, send heartbeats and commit.

import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import process from "node:process";
import { pipeline } from "node:stream/promises";
import { setTimeout as sleep } from "node:timers/promises";
import type { Broker } from "../interop/broker.ts";
import { timeServer, toCliArgs } from "./commands.ts";
import { list } from "./data.ts";
import { createTopics, startBroker, startCoordinator } from "./kafka.ts";
import { APPLICATION, type Runtime } from "./measure.ts";

/** What to record. */
export interface TrafficPlan {
  readonly file: string;
  /** Multiplies the number of records. 1 makes about 220 MB. */
  readonly scale: number;
  readonly isTls?: boolean;
}

/** A capture in the application's folder. */
export interface CaptureFile {
  readonly file: string;
  /** The broker's port. */
  readonly port: number;
  /** The file with the secrets, if the traffic has TLS. */
  readonly keyLog?: string | undefined;
}

export interface Recording extends CaptureFile {
  /** The number of records that the broker has stored. */
  readonly records: number;
}

/** The records of one topic, which its producer gets in bursts. */
interface Load {
  readonly count: number;
  readonly valueBytes: number;
  readonly burst: number;
  readonly pauseMs: number;
}

const PRODUCERS: readonly [Load, properties: string[]][] = [
  [
    { count: 50_000, valueBytes: 200, burst: 3, pauseMs: 1 },
    ["linger.ms=0", "batch.num.messages=2", "enable.idempotence=true"],
  ],
  [
    { count: 250_000, valueBytes: 150, burst: 150, pauseMs: 20 },
    ["linger.ms=20", "compression.codec=lz4"],
  ],
  [{ count: 50_000, valueBytes: 1_000, burst: 300, pauseMs: 200 }, ["linger.ms=50"]],
];
const CONSUMER = [
  "heartbeat.interval.ms=300",
  "auto.commit.interval.ms=500",
  "auto.offset.reset=earliest",
];
const WORDS = "order click view cart user item price total region status shipped paid".split(" ");
const LOOPBACK = process.platform === "linux" ? "lo" : "lo0";
const TIMEOUT_MS = 300_000;
/** The kernel hands packets to dumpcap in blocks, so the last ones arrive late. */
const FLUSH_MS = 2_000;

/** Records each plan with the same broker, which has stopped when this returns. */
export async function recordTraffic(
  plans: readonly TrafficPlan[],
  node: Runtime,
): Promise<Recording[]> {
  if (plans.length === 0) return [];
  checkPrograms();
  await using stack = new AsyncDisposableStack();
  const broker = await startBroker(stack);
  await startCoordinator(`127.0.0.1:${broker.port}`);
  const recordings: Recording[] = [];
  for (const plan of plans) recordings.push(await record(broker, plan, node));
  return recordings;
}

async function record(
  broker: Broker,
  { file, scale, isTls }: TrafficPlan,
  node: Runtime,
): Promise<Recording> {
  await using stack = new AsyncDisposableStack();
  const servers = `127.0.0.1:${broker.port}`;
  const topics = stack.use(await createTopics(servers, { topics: PRODUCERS.length }));
  const port = isTls ? broker.ports.ssl : broker.port;
  const keyLog = isTls ? `${file}.keys` : undefined;

  const source = ["-i", LOOPBACK, "-f", `tcp port ${port}`, "-B", "256"];
  const dumpcap = start(stack, "dumpcap", [...source, "-q", "-P", "-w", `${APPLICATION}/${file}`]);
  await dumpcap.waitFor("File:");
  const runAt = (address: string) => runClients(stack, address, topics.names, scale);
  if (keyLog) await timeServer(toTlsProxyArgs(broker, keyLog, node), runAt);
  else await runAt(servers);
  await sleep(FLUSH_MS);
  // After `child.kill`, Deno would report the signal instead of the exit code.
  process.kill(dumpcap.child.pid!);
  const log = await dumpcap.finish();
  assert.match(log, /received\/dropped.*: \d+\/0 /, `dumpcap has dropped packets:\n${log}`);
  return { file, port, keyLog, records: await topics.countRecords() };
}

/**
 * kcat cannot write a key log, so our proxy adds the TLS on Node, which can. Our own clients would
 * use versions of Produce and Fetch that tshark 4.0 cannot decode.
 */
function toTlsProxyArgs(broker: Broker, keyLog: string, node: Runtime): string[] {
  const properties = ["security.protocol=SSL", `ssl.ca.location=${broker.directory}/tls/ca.pem`];
  return toCliArgs(
    { command: [...node.command, `--tls-keylog=${keyLog}`] },
    ...["proxy", "-b", `127.0.0.1:${broker.ports.ssl}`, "--port", "0"],
    ...properties.flatMap((it) => ["--command-property", it]),
  );
}

/** Runs a producer and a group for each topic, until every record has been consumed. */
async function runClients(
  stack: AsyncDisposableStack,
  servers: string,
  topics: readonly string[],
  scale: number,
): Promise<void> {
  const startKcat = (properties: string[], ...args: string[]) =>
    start(stack, "kcat", ["-b", servers, ...properties.flatMap((it) => ["-X", it]), ...args]);
  await Promise.all(PRODUCERS.map(async ([load, properties], index) => {
    const [topic, count] = [topics[index]!, Math.round(load.count * scale)];
    const consumer = startKcat(CONSUMER, "-c", `${count}`, "-G", `group-${topic}`, topic);
    await consumer.waitFor("assigned:");
    const producer = startKcat(properties, "-P", "-K", "\t", "-t", topic);
    const written = pipeline(generateLines({ ...load, count }), producer.child.stdin);
    await Promise.all([written, producer.finish(), consumer.finish()]);
  }));
}

function checkPrograms(): void {
  const otherwise = "or select other cases with --only.";
  for (const program of ["kcat", "dumpcap", "tshark"]) {
    if (!spawnSync(program, ["-h"]).error) continue;
    throw new Error(
      `Recording traffic needs ${program} on the PATH, and permission to run it. Install it, ` +
        `for example with \`apt-get install kcat tshark\`, ${otherwise}`,
    );
  }
  const { status, stderr } = spawnSync("dumpcap", ["-i", LOOPBACK, "--list-data-link-types"]);
  if (status !== 0) {
    throw new Error(`dumpcap cannot capture on ${LOOPBACK}. Permit that, ${otherwise}\n${stderr}`);
  }
}

/** Starts a program that runs at most until `stack` is disposed of. */
function start(stack: AsyncDisposableStack, program: string, args: readonly string[]) {
  const child = spawn(program, args, { stdio: ["pipe", "ignore", "pipe"] });
  const closed = once(child, "close");
  const timer = setTimeout(() => child.kill("SIGKILL"), TIMEOUT_MS);
  stack.defer(() => {
    clearTimeout(timer);
    child.kill("SIGKILL");
  });
  let log = "";
  child.stderr.on("data", (text) => log += text);
  const getStatus = () => child.signalCode ?? child.exitCode;
  const createError = () =>
    new Error(`${program} ended with ${getStatus()}:\n${log.slice(-1_000)}`);
  return {
    child,
    /** Waits until the standard error contains `text`. */
    async waitFor(text: string): Promise<void> {
      while (!log.includes(text)) {
        if (getStatus() !== null) throw createError();
        await sleep(50);
      }
    },
    /** Waits for a successful exit, and returns the standard error. */
    async finish(): Promise<string> {
      await closed;
      if (getStatus() !== 0) throw createError();
      return log;
    },
  };
}

/** Yields lines with a key and a JSON value. Random words keep them from compressing too well. */
async function* generateLines({ count, valueBytes, burst, pauseMs }: Load) {
  const pick = (limit: number) => Math.floor(Math.random() * limit);
  function createLine(id: number): string {
    let value = `{"id":${id},"time":${Date.now()},"text":"`;
    while (value.length < valueBytes) value += `${WORDS[pick(WORDS.length)]}${pick(1_000)} `;
    return `user-${pick(5_000)}\t${value.slice(0, valueBytes - 2)}"}\n`;
  }
  for (let first = 0; first < count; first += burst) {
    yield list(Math.min(burst, count - first), (index) => createLine(first + index)).join("");
    await sleep(pauseMs);
  }
}
