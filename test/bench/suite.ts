// Measures operations in worker processes. Each contender has its own, so that it never pays for
// another's garbage or affects another's compiled code.

import { spawn } from "node:child_process";
import { once } from "node:events";
import process from "node:process";
import { createInterface } from "node:readline";
import {
  alternate,
  compare,
  isSelected,
  type Peer,
  PEERS,
  type Row,
  type Runtime,
  type Sample,
  type Section,
  type Settings,
  summarize,
} from "./measure.ts";

/** The folder of an application that has installed kafka-wire and can import the peers. */
export const APPLICATION = "test/bench/peers/build";

/** How long to measure. The first warm-up of a process is longer, because nothing is compiled yet. */
export const EFFORT = {
  full: { firstWarmUpMs: 1_500, warmUpMs: 300, sampleMs: 50, rounds: 7 },
  quick: { firstWarmUpMs: 300, warmUpMs: 100, sampleMs: 20, rounds: 3 },
};

/** Code to time. */
export interface Operation {
  readonly run: () => unknown;
  /** The size of the output, if it is worth reporting. */
  readonly bytes?: number;
}

/** Prepares an operation, and throws unless its result is correct. */
export type Setup<Context = void> = (context: Context) => Promise<Operation>;

/** The same work, done by each library. */
export interface Case<Context = void> {
  readonly name: string;
  /** The units of work in one operation, such as the records in a batch. Defaults to 1. */
  readonly units?: number;
  /** The ways to do it with kafka-wire. Each has a row, and its key is appended to the name. */
  readonly own: Readonly<Record<string, Setup<Context>>>;
  /** A string is the reason why a peer cannot do it. */
  readonly peers: Readonly<Record<Peer, Setup<Context> | string>>;
}

export interface Suite<Context = void> extends Section {
  readonly cases: readonly Case<Context>[];
  readonly reportsThroughput?: boolean;
}

/** A request to worker.ts, which responds with a {@linkcode Sample}. */
export interface Task {
  readonly suite: string;
  readonly name: string;
  /** A key of the case's `own` or `peers`. */
  readonly contender: string;
  readonly context: unknown;
  readonly durationMs: number;
}

/** Returns the cases that `--only` selects. */
export function selectCases<Context>(suite: Suite<Context>, settings: Settings): Case<Context>[] {
  return suite.cases.filter(({ name, own }) =>
    Object.keys(own).some((variant) => isSelected(settings, suite, name + variant))
  );
}

/** Measures the selected cases on every runtime. `context` must survive JSON. */
export async function* measureSuite<Context>(
  suite: Suite<Context>,
  settings: Settings,
  context: Context,
): AsyncGenerator<Row> {
  const { firstWarmUpMs, warmUpMs, sampleMs, rounds } = EFFORT[settings.isQuick ? "quick" : "full"];
  for (const runtime of settings.runtimes) {
    const workers = new Map<string, Worker>();
    try {
      for (const { name, own, peers } of selectCases(suite, settings)) {
        const samplers = new Map<string, () => Promise<Sample>>();
        for (const [contender, setup] of Object.entries({ ...own, ...peers })) {
          if (typeof setup === "string") continue;
          const isFirst = !workers.has(contender);
          if (isFirst) workers.set(contender, new Worker(runtime));
          const worker = workers.get(contender)!;
          const task = { suite: suite.title, name, contender, context };
          await worker.run({ ...task, durationMs: isFirst ? firstWarmUpMs : warmUpMs });
          samplers.set(contender, () => worker.run({ ...task, durationMs: sampleMs }));
        }
        const samples = await alternate(rounds, samplers);
        for (const variant of Object.keys(own)) {
          const ownSamples = samples.get(variant)!;
          yield {
            section: suite,
            name: name + variant,
            runtime: runtime.name,
            own: summarize(ownSamples),
            peers: Object.fromEntries(PEERS.map((peer) => [
              peer,
              typeof peers[peer] === "string"
                ? peers[peer]
                : compare(samples.get(peer)!, ownSamples),
            ])),
          };
        }
      }
    } finally {
      await Promise.all([...workers.values()].map((worker) => worker.close()));
    }
  }
}

/** A process that runs worker.ts. */
class Worker {
  readonly #child;
  readonly #closed;
  readonly #lines;

  constructor({ command: [program, ...args] }: Runtime) {
    this.#child = spawn(program!, [...args, "worker.js"], {
      cwd: APPLICATION,
      env: { ...process.env, NODE_NO_WARNINGS: "1" }, // kafkajs sets timers with negative delays.
      stdio: ["pipe", "pipe", "inherit"],
    });
    this.#closed = once(this.#child, "close");
    this.#lines = createInterface({ input: this.#child.stdout })[Symbol.asyncIterator]();
  }

  async run(task: Task): Promise<Sample> {
    this.#child.stdin.write(`${JSON.stringify(task)}\n`);
    const { done, value } = await this.#lines.next();
    if (done) throw new Error(`The worker failed on ${JSON.stringify(task)}`);
    return JSON.parse(value);
  }

  async close(): Promise<void> {
    this.#child.stdin.end();
    await this.#closed;
  }
}
