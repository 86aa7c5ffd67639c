// Records the traffic of kcat with a real broker: three producers with small, compressed and large
// batches, and three groups that fetch, send heartbeats and commit.

import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import process from "node:process";
import { pipeline } from "node:stream/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { list } from "./data.ts";
import { createTopics, startBroker, startCoordinator } from "./kafka.ts";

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

/** Returns the broker's port and the number of records, which `scale` multiplies. */
export async function recordTraffic(path: string, scale: number) {
  checkPrograms();
  await using stack = new AsyncDisposableStack();
  const { port } = await startBroker(stack);
  const servers = `127.0.0.1:${port}`;
  await startCoordinator(servers);
  const topics = stack.use(await createTopics(servers, { topics: PRODUCERS.length }));
  const startKcat = (properties: string[], ...args: string[]) =>
    start(stack, "kcat", ["-b", servers, ...properties.flatMap((it) => ["-X", it]), ...args]);

  const source = ["-i", LOOPBACK, "-f", `tcp port ${port}`, "-B", "256"];
  const dumpcap = start(stack, "dumpcap", [...source, "-q", "-P", "-w", path]);
  await dumpcap.waitFor("File:");
  await Promise.all(PRODUCERS.map(async ([load, properties], index) => {
    const [topic, count] = [topics.names[index]!, load.count * scale];
    const consumer = startKcat(CONSUMER, "-c", `${count}`, "-G", `group-${index}`, topic);
    await consumer.waitFor("assigned:");
    const producer = startKcat(properties, "-P", "-K", "\t", "-t", topic);
    const written = pipeline(generateLines({ ...load, count }), producer.child.stdin);
    await Promise.all([written, producer.finish(), consumer.finish()]);
  }));
  await sleep(FLUSH_MS);
  // After `child.kill`, Deno would report the signal instead of the exit code.
  process.kill(dumpcap.child.pid!);
  const log = await dumpcap.finish();
  assert.match(log, /received\/dropped.*: \d+\/0 /, `dumpcap has dropped packets:\n${log}`);
  return { port, records: await topics.countRecords() };
}

function checkPrograms(): void {
  const otherwise = "or select other cases with --only.";
  for (const program of ["kcat", "dumpcap"]) {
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
