// Kafka's own classes, in a Java process that answers for them.

import { Buffer } from "node:buffer";
import { type ChildProcessByStdio, execFileSync, spawn } from "node:child_process";
import { join, resolve } from "node:path";
import type { Readable, Writable } from "node:stream";
import type { MessageVersion } from "../../support/plan.ts";

/** Kafka has read the bytes. */
export interface Accepted {
  readonly accepted: true;
  /** How many of them; it does not look at the rest. */
  readonly consumed: number;
  /** What its JSON converter gives; "!" and the error where that throws. */
  readonly json: string;
  /** The message written again, or the error. */
  readonly written: Uint8Array | string;
}

/** What Kafka makes of bytes. */
export type Answer = Accepted | { readonly accepted: false; readonly error: string };

/** A small heap, so that a hostile count ends in an error; no stack traces, since half the cases throw. */
const OPTIONS = ["-Xmx256m", "-XX:+UseSerialGC", "-XX:-StackTraceInThrowable"];

/** The running process. */
export class Kafka {
  readonly #java: ChildProcessByStdio<Writable, Readable, null>;
  readonly #chunks: AsyncIterator<string>;

  /** Starts it; the first time on a machine this fetches the jars. */
  constructor() {
    const args = [
      ...OPTIONS,
      "-cp",
      join(jars(), "*"),
      resolve("test/fuzz/differential/KafkaDecoder.java"),
    ];
    this.#java = spawn(javaCommand(), args, { stdio: ["pipe", "pipe", "inherit"] });
    this.#java.stdin.on("error", () => {}); // `ask` tells of a process that has ended
    this.#chunks = this.#java.stdout.setEncoding("utf8")[Symbol.asyncIterator]();
  }

  /** An answer for each body. One call at a time. */
  async ask({ codec, version }: MessageVersion, bodies: readonly Uint8Array[]): Promise<Answer[]> {
    const lines = bodies.map((body) => `${codec.name}\t${version}\t${base64Of(body)}\n`);
    this.#java.stdin.write(lines.join(""));
    return (await this.#lines(bodies.length)).map(answerOf);
  }

  /** Ends the process, by its id. */
  stop(): void {
    this.#java.kill("SIGKILL");
  }

  /** Not `readline`, which in some versions of Node also ends a line at U+2028. */
  async #lines(count: number): Promise<string[]> {
    const lines: string[] = [];
    for (let rest = ""; lines.length < count;) {
      const { done, value } = await this.#chunks.next();
      if (done) throw new Error("Cannot ask Kafka's classes: the Java process has ended");
      const parts = (rest + value).split("\n");
      rest = parts.pop()!;
      for (const line of parts) lines.push(line);
    }
    return lines;
  }
}

/** The directory of the jars, the same as for the tests against a broker. */
function jars(): string {
  const lib = resolve(process.env["KAFKA_LIB"] ?? "build/kafka-lib");
  const env = { ...process.env, KAFKA_LIB: lib, KAFKA_STATE: lib }; // no node, so no state of its own
  execFileSync("bash", [resolve("test/interop/broker.sh"), "jars"], { env });
  return lib;
}

/** As broker.sh chooses it. */
function javaCommand(): string {
  const { KAFKA_JAVA, JAVA_HOME } = process.env;
  return KAFKA_JAVA || (JAVA_HOME ? join(JAVA_HOME, "bin", "java") : "java");
}

function base64Of({ buffer, byteOffset, length }: Uint8Array): string {
  return Buffer.from(buffer, byteOffset, length).toString("base64");
}

function answerOf(line: string): Answer {
  const [verdict, first, json, bytes] = line.split("\t") as [string, string, string, string];
  if (verdict === "refused") return { accepted: false, error: first };
  if (verdict !== "accepted") throw new Error(`Cannot read the answer: ${line}`);
  const written = bytes.startsWith("!") ? bytes : Buffer.from(bytes, "base64");
  return { accepted: true, consumed: Number(first), json, written };
}
