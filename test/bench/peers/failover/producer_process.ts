// Runs one producer, which sends numbered records until the parent process stops it.

import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import { IN_FLIGHT, producers, type Target } from "./producers.ts";

/** Which producer to run, and where it writes. */
export interface Task {
  readonly clientName: string;
  readonly target: Target;
}

/** The result of sending one record. */
export interface Outcome {
  readonly number: number;
  /** When the send completed, in Unix milliseconds. */
  readonly at: number;
  /** The error message, or null if the record was acknowledged. */
  readonly error: string | null;
}

/** What the process sends to its parent before it exits. */
export interface ProducerReport {
  readonly outcomes: readonly Outcome[];
  /** The number of sends that were still pending after the shutdown timeout. */
  readonly unsettled: number;
}

const PAUSE_MS = 5; // Between one send's completion and the next send.
const SHUTDOWN_TIMEOUT_MS = 30_000;

const { clientName, target }: Task = JSON.parse(process.argv[2]!);
const produce = await producers[clientName]!(target);
const outcomes: Outcome[] = [];
let sent = 0;
let isStopping = false;
process.once("disconnect", () => process.exit()); // The parent has exited.
const stopRequested = new Promise((resolve) => process.once("message", resolve));
await write(); // The first send also connects and fetches metadata.
process.send!("ready");
const callers = Promise.all(
  Array.from({ length: target.isIdempotent ? 1 : IN_FLIGHT }, writeUntilStopped),
);
await stopRequested;
isStopping = true;
await Promise.race([callers, sleep(SHUTDOWN_TIMEOUT_MS)]);
const report: ProducerReport = { outcomes, unsettled: sent - outcomes.length };
process.send!(report, () => process.exit());

async function writeUntilStopped(): Promise<void> {
  while (!isStopping) {
    await write();
    await sleep(PAUSE_MS);
  }
}

async function write(): Promise<void> {
  const number = sent++;
  const settle = (error: string | null) => {
    outcomes.push({ number, at: performance.timeOrigin + performance.now(), error });
  };
  await produce(`${target.topic} ${number}`).then(() => settle(null), (error: unknown) => {
    settle(`${error}`);
  });
}
