// Runs Kafka's generated classes in a Java process.

import { Buffer } from "node:buffer";
import { type ChildProcessByStdio, spawn } from "node:child_process";
import type { Readable, Writable } from "node:stream";
import { compileJava } from "../../support/java.ts";
import type { MessageVersion } from "../../support/plan.ts";

/** The result for a body that Kafka decoded. */
export interface Accepted {
  readonly accepted: true;
  /** The number of bytes that Kafka read. It ignores the rest. */
  readonly consumed: number;
  /** The output of Kafka's JSON converter, or "!" followed by its error. */
  readonly json: string;
  /** The re-encoded message, or the error. */
  readonly reencoded: Uint8Array | string;
}

/** Kafka's result for one body. */
export type KafkaResult = Accepted | { readonly accepted: false; readonly error: string };

/**
 * A small heap makes a hostile count fail early. Stack traces are off because half the cases throw.
 */
const JVM_OPTIONS = ["-Xmx256m", "-XX:+UseSerialGC", "-XX:-StackTraceInThrowable"];

/** A running KafkaDecoder.java. */
export class Kafka {
  readonly #java: ChildProcessByStdio<Writable, Readable, null>;
  readonly #chunks: AsyncIterator<string>;

  /** Starts the process, and downloads the jars if they are missing. */
  constructor() {
    const { java, args } = compileJava("test/fuzz/differential", "KafkaDecoder");
    this.#java = spawn(java, [...JVM_OPTIONS, ...args], { stdio: ["pipe", "pipe", "inherit"] });
    this.#java.stdin.on("error", () => {}); // `decode` reports that the process has exited.
    this.#chunks = this.#java.stdout.setEncoding("utf8")[Symbol.asyncIterator]();
  }

  /** Returns the versions that Kafka's classes have. */
  async selectSupported(versions: readonly MessageVersion[]): Promise<MessageVersion[]> {
    this.#java.stdin.write(
      versions.map(({ codec, version }) => `${codec.name}\t${version}\n`).join(""),
    );
    const replies = await this.#readLines(versions.length);
    return versions.filter((_, i) => replies[i] === "true");
  }

  /** Returns one result per body. Calls must not overlap. */
  async decode(
    { codec, version }: MessageVersion,
    bodies: readonly Uint8Array[],
  ): Promise<KafkaResult[]> {
    const lines = bodies.map((body) => `${codec.name}\t${version}\t${toBase64(body)}\n`);
    this.#java.stdin.write(lines.join(""));
    return (await this.#readLines(bodies.length)).map(parseResult);
  }

  /** Returns why Kafka rejects a whole frame, or "" if it accepts it. Calls must not overlap. */
  async judge({ codec, version }: MessageVersion, frame: Uint8Array): Promise<string> {
    this.#java.stdin.write(`${codec.name}\t${version}\t${toBase64(frame)}\tframe\n`);
    return (await this.#readLines(1))[0]!;
  }

  /** Kills the process. */
  stop(): void {
    this.#java.kill("SIGKILL");
  }

  /** Avoids `readline`, which also splits lines at U+2028 in some versions of Node. */
  async #readLines(count: number): Promise<string[]> {
    const lines: string[] = [];
    for (let rest = ""; lines.length < count;) {
      const { done, value } = await this.#chunks.next();
      if (done) throw new Error("The Java process exited before returning all results");
      const parts = (rest + value).split("\n");
      rest = parts.pop()!;
      for (const line of parts) lines.push(line);
    }
    return lines;
  }
}

function toBase64({ buffer, byteOffset, length }: Uint8Array): string {
  return Buffer.from(buffer, byteOffset, length).toString("base64");
}

function parseResult(line: string): KafkaResult {
  const [verdict, first, json, bytes] = line.split("\t") as [string, string, string, string];
  if (verdict === "rejected") return { accepted: false, error: first };
  if (verdict !== "accepted") throw new Error(`Unexpected output from the Java process: ${line}`);
  const reencoded = bytes.startsWith("!") ? bytes : Buffer.from(bytes, "base64");
  return { accepted: true, consumed: Number(first), json, reencoded };
}
