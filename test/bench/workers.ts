// Runs the clients in processes of their own.

import { execFile, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync } from "node:fs";
import { connect } from "node:net";
import { delimiter } from "node:path";
import process from "node:process";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { promisify } from "node:util";
import type { Job, Outcome } from "./client_worker.ts";
import { APPLICATION, ClientFailure, type Runtime } from "./measure.ts";
import { COMMIT_INTERVAL_MS } from "./peers/client.ts";
import { CONFLUENT_FOLDER, CONFLUENT_PACKAGE } from "./peers/confluent.ts";

export const { KAFKA_LIB = "build/kafka-lib" } = process.env;
const RUN_TIMEOUT_MS = 60_000;
/** With a heap that still has to grow, single rounds take several times as long as the others. */
const JVM_FLAGS = ["-XX:+UseParallelGC", "-Xms1g", "-XX:+AlwaysPreTouch"];

interface ScriptOptions {
  readonly timeout?: number;
  /** Additional environment variables. */
  readonly variables?: Readonly<Record<string, string>> | undefined;
}

/**
 * A JavaScript client gets a new process for each job. Java's client runs all jobs in one JVM,
 * because that needs much longer to warm up. Disposal ends all processes.
 */
export class Workers implements Disposable {
  readonly #abort = new AbortController();
  #javaPort: Promise<number> | undefined;

  /** @throws {ClientFailure} */
  run(runtime: Runtime, job: Job, timeoutMs = RUN_TIMEOUT_MS): Promise<Outcome> {
    return job.usage.library === "Java"
      ? this.#runJava(job, timeoutMs)
      : this.runScript(runtime, "client_worker.js", job, { timeout: timeoutMs });
  }

  /** Passes a job to a script as JSON, and returns the JSON in the last line of its output. */
  async runScript<T>(
    { command: [program, ...args] }: Runtime,
    script: string,
    job: object,
    { timeout = RUN_TIMEOUT_MS, variables }: ScriptOptions = {},
  ): Promise<T> {
    const { signal } = this.#abort;
    const env = { ...process.env, NODE_NO_WARNINGS: "1", ...variables };
    const { stdout } = await promisify(execFile)(
      program!,
      [...args, script, JSON.stringify(job)],
      { cwd: APPLICATION, env, timeout, signal },
    ).catch((cause) => {
      if (cause.signal === "SIGINT" || signal.aborted) throw new Error("The run was interrupted");
      const reason = cause.killed
        ? `It did not finish within ${timeout} ms`
        : cause.stderr.trim().split("\n").at(-1) || `It exited with ${cause.signal ?? cause.code}`;
      throw new ClientFailure(reason, { cause });
    });
    return JSON.parse(stdout.trim().split("\n").at(-1)!);
  }

  async #runJava(job: Job, timeoutMs: number): Promise<Outcome> {
    const socket = connect(await (this.#javaPort ??= this.#startJava()), "127.0.0.1");
    // This ends the run, because a job that hangs would add to the CPU time of later ones.
    socket.setTimeout(timeoutMs, () => socket.destroy(new Error("The JVM has not responded")));
    await once(socket, "connect");
    socket.end(toProperties({ ...job, commitIntervalMs: COMMIT_INTERVAL_MS }));
    const output = await text(socket);
    if (!output.startsWith("{")) throw new ClientFailure(output);
    return JSON.parse(output);
  }

  async #startJava(): Promise<number> {
    const args = [...JVM_FLAGS, "-cp", getClassPath(), "test/bench/ClientWorker.java"];
    const child = spawn("java", args);
    this.#abort.signal.addEventListener("abort", () => child.kill());
    const errors = text(child.stderr);
    for await (const line of createInterface({ input: child.stdout })) return Number(line);
    throw new Error(`Java's client could not start:\n${await errors}`);
  }

  [Symbol.dispose](): void {
    this.#abort.abort();
  }
}

/** Returns lines such as `workload.kind=produce`, because Java has no JSON parser built in. */
function toProperties(value: object, prefix = ""): string {
  return Object.entries(value).map(([key, it]) =>
    typeof it === "object" ? toProperties(it, `${prefix}${key}.`) : `${prefix}${key}=${it}\n`
  ).join("");
}

/** Returns the class path of Kafka's Java client. */
export function getClassPath(): string {
  const jars = readdirSync(KAFKA_LIB).filter((name) => /^(kafka-clients|slf4j-api)-/.test(name));
  return jars.map((name) => `${KAFKA_LIB}/${name}`).join(delimiter);
}

export function getKafkaVersion(): string {
  return /kafka-clients-([\d.]+)\.jar/.exec(getClassPath())![1]!;
}

/** Returns the name and version of Java's client, if its jars and a JDK are installed. */
export function findJavaClient(): string | undefined {
  const jdk = /^jdk\.compiler@(.+)/m.exec(`${spawnSync("java", ["--list-modules"]).stdout}`)?.[1];
  if (!jdk || !existsSync(KAFKA_LIB)) return undefined;
  return `kafka-clients ${getKafkaVersion()} on Java ${jdk}`;
}

/** Returns the name and version of Confluent's client, if it is installed. */
export function findConfluentClient({ command: [node] }: Runtime): string | undefined {
  if (!existsSync(CONFLUENT_FOLDER)) return undefined;
  const script = `require("${CONFLUENT_PACKAGE}/package.json").version + " with librdkafka " +
    require("${CONFLUENT_PACKAGE}").librdkafkaVersion`;
  const { status, stdout, stderr } = spawnSync(node!, ["-p", script], { cwd: CONFLUENT_FOLDER });
  if (status !== 0) {
    throw new Error(`Node cannot load the client in ${CONFLUENT_FOLDER}:\n${stderr}`);
  }
  return `${CONFLUENT_PACKAGE} ${stdout}`.trim();
}
