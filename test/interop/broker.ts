// Starts and controls real Kafka nodes through broker.sh.

import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { findFreePort } from "../support/ports.ts";
import { Program } from "../support/program.ts";

/** The cluster ID that broker.sh formats the nodes with. */
export const CLUSTER_ID = "a2Fma2Etd2lyZS10ZXN0MQ";

/** Environment variables for broker.sh, such as `KAFKA_EXTRA` or `KAFKA_REQUEST_LOG`. */
type Environment = Readonly<Record<`KAFKA_${string}`, string>>;

/** The nodes of one broker.sh profile. */
class Nodes {
  /** The temporary directory with the nodes' configuration, data and logs. */
  readonly directory: string;
  readonly #environment: NodeJS.ProcessEnv;

  protected constructor(directory: string, basePort: number, environment: Environment) {
    this.directory = directory;
    const { KAFKA_LIB = "build/kafka-lib" } = process.env;
    this.#environment = {
      ...process.env,
      ...environment,
      KAFKA_STATE: directory,
      KAFKA_LIB: resolve(KAFKA_LIB),
      KAFKA_BASE_PORT: `${basePort}`,
    };
  }

  /** Returns a node's log output. */
  readOutput(node = 1): string {
    return readFileSync(join(this.directory, `node-${node}`, "server.out"), "utf8");
  }

  /** Runs one of Kafka's command-line tools and returns its standard output. */
  tool(name: string, ...args: readonly string[]): Promise<string> {
    return this.runScript(["tool", name, ...args]);
  }

  /** Like `tool`, but writes `input` to the tool's standard input. */
  toolWithInput(input: string, name: string, ...args: readonly string[]): Promise<string> {
    return this.runScript(["tool", name, ...args], input);
  }

  /** Starts one of Kafka's command-line tools in the background. */
  startTool(name: string, ...args: readonly string[]): Program {
    return new Program(
      "bash",
      ["test/interop/broker.sh", "tool", name, ...args],
      this.#environment,
    );
  }

  /** Kills a node with SIGKILL. */
  async kill(node = 1): Promise<void> {
    await this.runScript(["kill", `${node}`]);
  }

  /** Suspends a node with SIGSTOP. The kernel still accepts its connections, but it never responds. */
  async freeze(node = 1): Promise<void> {
    await this.runScript(["freeze", `${node}`]);
  }

  /** Resumes a frozen node. */
  async thaw(node = 1): Promise<void> {
    await this.runScript(["thaw", `${node}`]);
  }

  /** Performs a controlled shutdown of one node. */
  async shutDown(node = 1): Promise<void> {
    await this.runScript(["stop", `${node}`]);
  }

  /** Starts a node that was killed or shut down, and waits until it is ready. */
  async restart(node = 1): Promise<void> {
    await this.runScript(["start", `${node}`]);
  }

  /** Shuts down all nodes and keeps their directory. */
  async shutDownAll(): Promise<void> {
    await this.runScript(["down"]);
  }

  /** Shuts down all nodes and deletes their directory. */
  async stop(): Promise<void> {
    await this.shutDownAll();
    await rm(this.directory, { recursive: true });
  }

  protected async runScript(args: readonly string[], input = ""): Promise<string> {
    const options = { env: this.#environment, maxBuffer: 1 << 28 };
    const running = promisify(execFile)("bash", ["test/interop/broker.sh", ...args], options);
    running.child.stdin?.end(input);
    return (await running).stdout;
  }
}

/** A single node that is both broker and controller. */
export class Broker extends Nodes {
  /** The port of the PLAINTEXT listener. */
  readonly port: number;
  /** The ports of the other listeners. */
  readonly ports: Readonly<
    Record<"controller" | "ssl" | "saslPlaintext" | "saslSsl" | "mutualTls", number>
  >;

  /** Starts a broker, after downloading Kafka if necessary. */
  static async start(environment: Environment = {}): Promise<Broker> {
    const basePort = await findFreePort([2, 3, 4, 5, 6, 7]);
    const broker = new Broker(await createDirectory(), basePort, environment);
    await broker.runScript(["up", "single"]);
    return broker;
  }

  private constructor(directory: string, basePort: number, environment: Environment) {
    super(directory, basePort, environment);
    this.port = basePort + 2;
    this.ports = {
      controller: basePort + 3,
      ssl: basePort + 4,
      saslPlaintext: basePort + 5,
      saslSsl: basePort + 6,
      mutualTls: basePort + 7,
    };
  }

  /** The broker's `log.dirs`. */
  get logDir(): string {
    return join(this.directory, "node-1", "data");
  }

  /** The broker's self-signed certificate, as PEM. */
  get ca(): string {
    return readFileSync(join(this.directory, "tls", "ca.pem"), "utf8");
  }
}

/**
 * Nodes 1, 2 and 3 in racks r1, r2 and r3. Each is both broker and controller, without TLS.
 * The profile `pods` adds the brokers 4, 5 and 6 in the same racks.
 */
export class Cluster extends Nodes {
  /** The ports of the broker listeners, in node order. */
  readonly ports: readonly number[];
  /** The ports of the controller listeners, in node order. */
  readonly controllerPorts: readonly number[];

  /** Starts a cluster, after downloading Kafka if necessary. */
  static async start(
    environment: Environment = {},
    profile: "cluster" | "pods" = "cluster",
  ): Promise<Cluster> {
    const offsets = profile === "pods" ? [12, 22, 32, 42, 52, 62] : [12, 22, 32];
    const basePort = await findFreePort([...offsets, 13, 23, 33]);
    const cluster = new Cluster(await createDirectory(), basePort, environment, offsets);
    await cluster.runScript(["up", profile]);
    return cluster;
  }

  private constructor(
    directory: string,
    basePort: number,
    environment: Environment,
    offsets: readonly number[],
  ) {
    super(directory, basePort, environment);
    this.ports = offsets.map((offset) => basePort + offset);
    this.controllerPorts = [basePort + 13, basePort + 23, basePort + 33];
  }
}

/** Creates a directory for nodes, where stop_leftovers.ts finds it. */
export function createDirectory(): Promise<string> {
  return mkdtemp(join(process.env["KAFKA_STATES"] ?? tmpdir(), "kafka-wire-"));
}
