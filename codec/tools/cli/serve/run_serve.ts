import { formatCount } from "../../../capture/format.ts";
import { decodeTextFile } from "../../../capture/text/read_text.ts";
import { NOT_PEM } from "../../../client/properties/security_properties.ts";
import type { AcceptedSocket } from "../../../platform/tcp_server.ts";
import { ListenError } from "../../../platform/tcp_listeners.ts";
import { quote } from "../../../protocol/wire/escape.ts";
import { enableClientConfigs, FakeBrokerError } from "../../../testing/mod.ts";
import type { TrafficObserver } from "../../../testing/network/serve_socket.ts";
import { startObservedCluster } from "../../../testing/network/start_cluster.ts";
import type { Arguments } from "../arguments.ts";
import { isLoopback } from "../command.ts";
import { CliError, describeBug, ExitStatus } from "../errors.ts";
import { readBytes } from "../files.ts";
import type { CliIo } from "../io.ts";
import type { Output } from "../output.ts";
import { runInterruptibly, waitForAbort } from "../signals.ts";
import { now, TrafficLog } from "../traffic_log.ts";
import { parseClusterOptions } from "./options.ts";

const MAX_PEM_MIB = 1;

/** Runs `kafka-wire serve` until the process is interrupted. */
export async function runServe(args: Arguments, io: CliIo, output: Output): Promise<number> {
  const options = parseClusterOptions(args);
  if (args.has("tls-cert") !== args.has("tls-key")) {
    throw args.usageError("--tls-cert and --tls-key must be used together.");
  }
  const tls = args.has("tls-cert") &&
    { cert: await readPem(args, io, "tls-cert"), key: await readPem(args, io, "tls-key") };
  const log = new TrafficLog(args, output);
  let connectionCount = 0;
  const onError = (error: unknown) => output.printError(describeBug(error));

  const settings = { ...options, ...tls && { tls }, onError };
  const cluster = await startObservedCluster(settings, (socket, session, nodeId) => {
    const client = `${socket.remoteAddress}:${socket.remotePort}`;
    socket.on("close", () => {
      if (session.closeReason === undefined) return;
      output.printError(
        `Node ${nodeId} closed the connection from ${client}: ${session.closeReason}`,
      );
    });
    return args.has("log") ? follow(log, socket, ++connectionCount) : undefined;
  }).catch((error) => {
    if (error instanceof RangeError) throw args.usageError(error.message);
    if (!(error instanceof ListenError || error instanceof FakeBrokerError)) throw error;
    const isBusy = Object(error.cause).code === "EADDRINUSE";
    const advice = " Each broker needs one port, starting at --port. Use --port 0 for free ports.";
    throw new CliError(error.message + (isBusy ? advice : ""));
  });
  if (args.has("client-configs")) enableClientConfigs(cluster);

  await runInterruptibly(async ({ signal }) => {
    if (!isLoopback(options.host) && !options.sasl) {
      output.printError(
        "Warning: anyone who can reach this address can read and write all topics.",
      );
    }
    await output.print([cluster.bootstrapServers]);
    output.printError(
      `Serving ${formatCount(cluster.brokers.length, "broker")} and a controller ` +
        `(${cluster.bootstrapControllers}). Press Ctrl-C to stop.`,
    );
    await Promise.race([waitForAbort(signal), waitForAbort(log.failure)]);
    log.failure.throwIfAborted();
  }).finally(() => cluster.close());
  return ExitStatus.SUCCESS;
}

async function readPem(args: Arguments, io: CliIo, option: string): Promise<string> {
  const name = args.get(option)!;
  const text = decodeTextFile(await readBytes(io, name, MAX_PEM_MIB));
  if (text.includes("-----BEGIN ")) return text;
  throw args.usageError(`Invalid --${option}: ${quote(name, 300)} ${NOT_PEM}.`);
}

/** Logs that a socket opens and closes, and returns the function that logs its bytes. */
function follow(log: TrafficLog, socket: AcceptedSocket, id: number): TrafficObserver {
  const { tracker } = log;
  const client = { address: socket.remoteAddress ?? "?", port: socket.remotePort ?? 0 };
  const server = { address: socket.localAddress ?? "?", port: socket.localPort ?? 0 };
  void log.record(() => tracker.open(id, now(), { client, server }));
  socket.on("close", (hadError: boolean) => {
    void log.record(() => tracker.close(id, now(), hadError ? "reset" : "fin"));
  });
  return (direction, bytes) => void log.record(() => tracker.push(id, direction, now(), bytes));
}
