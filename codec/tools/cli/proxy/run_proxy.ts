import { setTimeout as sleep } from "node:timers/promises";
import { Diagnosis, formatDiagnosis } from "../../../analysis/mod.ts";
import { escapeControls } from "../../../analysis/text/strings.ts";
import { socketDialer } from "../../../client/dialers/socket_dialer.ts";
import { MAX_PORT } from "../../../client/redirect/host.ts";
import { ListenError } from "../../../platform/tcp_listeners.ts";
import { skipRepeats } from "../../../proxy/repeats.ts";
import { startProxyWithDialer } from "../../../proxy/start_proxy.ts";
import type { Arguments } from "../arguments.ts";
import { describeFailure } from "../client/errors.ts";
import { createMissingServersError, EXPOSURE_WARNING, readLinkOptions } from "../client/options.ts";
import { isLoopback, parseHosts, parseTimeFormat } from "../command.ts";
import { CliError, ExitStatus } from "../errors.ts";
import type { Output } from "../output.ts";
import { parsePods } from "../pods/pod_option.ts";
import { runInterruptibly, waitForAbort } from "../signals.ts";
import { TrafficLog } from "../traffic_log.ts";
import { CaptureFile } from "./capture_file.ts";
import { createPodHook } from "./pods.ts";
import { Recorder } from "./recorder.ts";

const MAX_REPEATED_ERRORS = 5;
const STOP_GRACE_MS = 1_000;

/** Runs `kafka-wire proxy` until the process is interrupted. */
export async function runProxy(args: Arguments, output: Output): Promise<number> {
  const path = args.get("write");
  if (path === "-") throw args.invalidValue("write", path, "the name of a file");
  const { bootstrapServers, settings } = readLinkOptions(args, output);
  if (bootstrapServers === undefined) throw createMissingServersError(args);
  const [port = 9092] = args.getIntegers("port", 0, MAX_PORT);
  const hosts = parseHosts(args);
  const pods = parsePods(args);
  const log = new TrafficLog(args, output, path === undefined ? ["time"] : ["time", "no-redact"]);
  const diagnosis = new Diagnosis(log.tracker, { time: parseTimeFormat(args) });
  const errors = new Set<string>();
  const printError = skipRepeats((line: string) => {
    if (errors.size < MAX_REPEATED_ERRORS) errors.add(line);
    output.printError(line);
  });
  const recorder = new Recorder(log);

  const { tls } = settings;
  const dialer = socketDialer(typeof tls === "object" ? tls : {});
  const proxy = await startProxyWithDialer({
    ...settings,
    ...hosts,
    ...tls && { tls: true },
    bootstrapServers,
    port,
    dialer,
    ...pods.size > 0 && { intercept: await createPodHook(pods, { ...settings, bootstrapServers }) },
    onError: (error) =>
      printError(error instanceof CliError ? error.message : describeFailure(error)),
  }, recorder.wrapDialer(dialer, Boolean(tls))).catch((error) => {
    if (!(error instanceof ListenError)) throw error;
    const isBusy = Object(error.cause).code === "EADDRINUSE";
    throw new CliError(error.message + (isBusy ? " Choose another with --port." : ""));
  });

  async function finish(): Promise<void> {
    await Promise.all([recorder.end(), proxy.close()]);
    log.failure.throwIfAborted();
    const report = log.tracker.statistics.connections > 0
      ? formatDiagnosis(diagnosis.read(), diagnosis.examined, output.proseWidth)
      : ["No client reached a broker."];
    await output.print(["", ...report]);
    if (errors.size === 0) return;
    // The proxy's own errors leave little or no Kafka traffic, so the diagnosis can miss them.
    const lines = [...errors].map((line) => `  ${escapeControls(line)}`);
    await output.print(["", "The proxy itself reported these errors:", ...lines]);
  }

  try {
    // Create the file only now. A second proxy that was started by mistake has failed by this
    // point, and so cannot erase the recording.
    if (path !== undefined) recorder.writeTo(new CaptureFile(path, !args.has("no-redact")));
    const { finished } = await runInterruptibly(async ({ signal }) => {
      if (!isLoopback(hosts.host)) output.printError(EXPOSURE_WARNING);
      await output.print([proxy.bootstrapServers]);
      output.printError(`Forwarding to ${[bootstrapServers].flat()}. Press Ctrl-C to stop.`);
      await Promise.race([waitForAbort(signal), waitForAbort(log.failure)]);
      const finished = finish();
      // If standard output is stalled, the next signal after this wait ends the process.
      await Promise.race([finished, sleep(STOP_GRACE_MS, undefined, { ref: false })]);
      return { finished };
    });
    await finished;
  } finally {
    await proxy.close();
  }
  return ExitStatus.SUCCESS;
}
