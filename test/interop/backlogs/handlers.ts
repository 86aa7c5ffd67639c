// Reads a backlog with one handler for each partition, as Handlers.java does, and prints a `Report`.
// Its arguments are the bootstrap servers, the topic, the number of partitions, the number of
// records in each, and how many milliseconds a record takes.

import { subscribe } from "node:diagnostics_channel";
import { readFileSync } from "node:fs";
import type { Socket } from "node:net";
import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import { connectConsumer } from "../../../mod.ts";
import { range, sum } from "../../support/lists.ts";

/** What a consumer's process has done, and what that cost. */
export interface Report {
  /** The offsets of each partition, in the order in which they were handled. */
  readonly offsets: number[][];
  /** What the consumer has read from its sockets. */
  readonly receivedBytes: number;
  readonly cpuMs: number;
  readonly peakResidentBytes: number;
}

const [bootstrapServers, topic] = process.argv.slice(2) as [string, string];
const [partitions, records, sleepMs] = process.argv.slice(4).map(Number) as [
  number,
  number,
  number,
];

const sockets: Socket[] = [];
subscribe("net.client.socket", (message) => sockets.push((message as { socket: Socket }).socket));

const offsets = range(partitions).map((): number[] => []);
let unfinishedPartitions = partitions;
const consumer = await connectConsumer({
  bootstrapServers,
  groupId: `${topic}-ours`,
  topics: [topic],
});
await consumer.forEach(async ({ partition, offset }) => {
  await sleep(sleepMs);
  offsets[partition]!.push(Number(offset));
  if (Number(offset) === records - 1 && --unfinishedPartitions === 0) void consumer.close();
}, { concurrency: partitions });
await consumer.close();

const { user, system } = process.cpuUsage();
// On Linux, `maxRSS` of `process.resourceUsage()` starts at the memory of the parent process.
const peakKib = /VmHWM:\s*(\d+)/.exec(readFileSync("/proc/self/status", "utf8"))![1];
const report: Report = {
  offsets,
  receivedBytes: sum(sockets.map(({ bytesRead }) => bytesRead)),
  cpuMs: (user + system) / 1_000,
  peakResidentBytes: Number(peakKib) * 1_024,
};
console.log(JSON.stringify(report));
