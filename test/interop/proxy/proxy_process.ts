// Runs `kafka-wire proxy` as a process, and reads what it has recorded.

import { readFileSync } from "node:fs";
import process from "node:process";
import { decodeCapture, type MessageEvent } from "../../../codec/capture/mod.ts";
import { registry } from "../../../codec/protocol/catalog/mod.ts";
import { buildCommand } from "../../../codec/tools/build/modules.ts";
import { DENO, Program } from "../../support/program.ts";
import { eventually } from "../../support/eventually.ts";

export type Runtime = "Node" | "Deno";

const BUNDLE = "build/interop/kafka-wire.mjs";
await buildCommand(BUNDLE);

export function startCommand(runtime: Runtime, ...args: readonly string[]): Program {
  if (runtime === "Node") return new Program(process.execPath, [BUNDLE, ...args]);
  const permissions = [
    "--no-prompt",
    "--allow-net",
    "--allow-read",
    "--allow-write",
    "--allow-env",
  ];
  return new Program(DENO, ["run", ...permissions, "codec/tools/cli/main.ts", ...args]);
}

/** Returns the first line that a server prints, which has its address. */
export async function waitUntilListening(program: Program): Promise<string> {
  await eventually(() => {
    if (program.lines.length === 0) throw new Error(`It is not listening:\n${program.stderr}`);
  });
  return program.lines[0]!;
}

/** A connection between the proxy and a broker. */
export interface RecordedConnection {
  /** `BROKER_PORT-PROXY_PORT`. A port of the proxy alone can be reused for another broker. */
  readonly ports: string;
  readonly messages: MessageEvent[];
}

export class ProxyProcess {
  readonly bootstrapServers: string;
  readonly program: Program;
  /** The path of the recording. */
  readonly file: string;

  static async start(runtime: Runtime, file: string, ...args: readonly string[]) {
    const program = startCommand(runtime, "proxy", "--port", "0", "--write", file, ...args);
    return new ProxyProcess(await waitUntilListening(program), program, file);
  }

  private constructor(bootstrapServers: string, program: Program, file: string) {
    this.bootstrapServers = bootstrapServers;
    this.program = program;
    this.file = file;
  }

  /** Returns the connections that have been recorded so far. */
  async readConnections(): Promise<RecordedConnection[]> {
    const connections = new Map<number, RecordedConnection>();
    const events = decodeCapture(readFileSync(this.file), registry, { records: "batches" });
    for await (const event of events) {
      if (event.kind === "message") connections.get(event.connection)!.messages.push(event);
      if (event.kind !== "connection" || event.state !== "open") continue;
      const ports = `${event.server!.port}-${event.client!.port}`;
      connections.set(event.connection, { ports, messages: [] });
    }
    return [...connections.values()];
  }

  /** Presses Ctrl-C, and returns the diagnosis that the proxy prints. */
  async stop(): Promise<string[]> {
    await this.program.interrupt();
    const { lines } = this.program;
    return lines.slice(lines.indexOf("") + 1);
  }
}

/** Returns the requests in a node's request log (KIP-673), except those that a node forwarded. */
export function parseRequestLog(log: string): { clientId: string; ports: string }[] {
  return [...log.matchAll(/Completed request:(\{.*\})$/gm)].flatMap(([, json]) => {
    const { requestHeader: { clientId }, connection, isForwarded } = JSON.parse(json!);
    const [, brokerPort, clientPort] = /:(\d+)-.*:(\d+)-/.exec(connection)!;
    return isForwarded ? [] : [{ clientId, ports: `${brokerPort}-${clientPort}` }];
  });
}
