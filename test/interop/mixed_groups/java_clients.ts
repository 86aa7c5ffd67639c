import type { Program } from "../../support/program.ts";
import type { Broker, Cluster } from "../broker.ts";

/** Runs the commands of Clients.java, which share one JVM. */
export class JavaClients {
  readonly #program: Program;
  /** The function that receives the output of each command. Its index is the command's ID. */
  readonly #listeners: ((line: string) => void)[] = [];

  constructor(nodes: Broker | Cluster) {
    const source = "test/interop/mixed_groups/Clients.java";
    const port = "port" in nodes ? nodes.port : nodes.ports[0];
    this.#program = nodes.startTool(source, `127.0.0.1:${port}`);
    this.#program.onLine = (line) => {
      const [, id, text] = /^(\d+) (.*)/.exec(line) ?? [];
      this.#listeners[Number(id)]?.(text!);
    };
  }

  /** Runs a command, and returns its output. `onLine` receives each line as it arrives. */
  run(command: readonly string[], onLine?: (line: string) => void): Promise<string[]> {
    this.#program.write([[this.#listeners.length, ...command].join(" ")]);
    const lines: string[] = [];
    return new Promise((resolve, reject) => {
      this.#listeners.push((line) => {
        if (line === "done") return resolve(lines);
        if (line.startsWith("failed")) return reject(new Error(`Java's ${command[0]} ${line}`));
        lines.push(line);
        onLine?.(line);
      });
    });
  }
}
