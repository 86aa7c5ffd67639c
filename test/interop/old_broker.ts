// Starts and upgrades earlier releases of Kafka through old_broker.sh.

import { execFile } from "node:child_process";
import { rm } from "node:fs/promises";
import { promisify } from "node:util";
import { findFreePort } from "../support/ports.ts";
import { createDirectory } from "./broker.ts";

const PORT_OFFSETS = { plaintext: 2, controller: 3, sasl: 5 };

/** Brokers that use ZooKeeper if they start with a release before 3.3, and otherwise KRaft. */
export class OldCluster {
  /** The temporary directory with the nodes' configuration, data and logs. */
  readonly directory: string;
  readonly nodes: readonly number[];
  readonly bootstrapServers: string;
  /** The listeners on which alice can log in with SASL/PLAIN and the password alice-secret. */
  readonly saslServers: string;
  readonly #basePort: number;

  /** Starts a cluster, after downloading the release if necessary. */
  static async start(version: string, count = 1): Promise<OldCluster> {
    const nodes = Array.from({ length: count }, (_, i) => i + 1);
    const offsets = nodes.flatMap((node) =>
      Object.values(PORT_OFFSETS).map((it) => 10 * node + it)
    );
    const cluster = new OldCluster(await createDirectory(), nodes, await findFreePort(offsets));
    await cluster.#runScript(["up", version, `${count}`]);
    return cluster;
  }

  private constructor(directory: string, nodes: readonly number[], basePort: number) {
    const listAddresses = (offset: number) =>
      nodes.map((node) => `127.0.0.1:${basePort + 10 * node + offset}`).join();
    this.directory = directory;
    this.nodes = nodes;
    this.bootstrapServers = listAddresses(PORT_OFFSETS.plaintext);
    this.saslServers = listAddresses(PORT_OFFSETS.sasl);
    this.#basePort = basePort;
  }

  /** Shuts a broker down, and starts it with this release and these additional properties. */
  async restart(node: number, version: string, ...properties: readonly string[]): Promise<void> {
    await this.#runScript(["jars", version]);
    await this.#runScript(["stop", `${node}`]);
    await this.#runScript(["start", `${node}`, version], properties);
  }

  /** Kills all nodes and deletes their directory. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.#runScript(["down"]);
    await rm(this.directory, { recursive: true });
  }

  async #runScript(args: readonly string[], properties: readonly string[] = []): Promise<void> {
    const env = {
      ...process.env,
      KAFKA_STATE: this.directory,
      KAFKA_BASE_PORT: `${this.#basePort}`,
      KAFKA_EXTRA: properties.join("\n"),
    };
    await promisify(execFile)("bash", ["test/interop/old_broker.sh", ...args], { env });
  }
}
