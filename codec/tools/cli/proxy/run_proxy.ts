import { Diagnosis } from "../../../analysis/mod.ts";
import { formatString } from "../../../analysis/text/strings.ts";
import { socketDialer } from "../../../client/dialers/socket_dialer.ts";
import { MAX_PORT } from "../../../client/redirect/host.ts";
import { FakeBrokerError, startProxy } from "../../../testing/mod.ts";
import { skipRepeats } from "../../../testing/proxy/repeats.ts";
import type { Arguments } from "../arguments.ts";
import { describeFailure, rethrowAsCliError } from "../client/errors.ts";
import { EXPOSURE_WARNING, readLinkOptions } from "../client/options.ts";
import { isLoopback, parseHosts, parseTimeFormat } from "../command.ts";
import { printDiagnosis } from "../commands/diagnose.ts";
import { CliError, ExitStatus } from "../errors.ts";
import type { CliIo } from "../io.ts";
import type { Output } from "../output.ts";
import { runInterruptibly, waitForAbort } from "../signals.ts";
import { TrafficLog } from "../traffic_log.ts";
import { CaptureFile } from "./capture_file.ts";
import { Recorder } from "./recorder.ts";

/** Runs `kafka-wire proxy` until the process is interrupted. */
export function runProxy(args: Arguments, io: CliIo, output: Output): Promise<number> {
  const [operand] = args.files;
  if (operand !== undefined) throw args.usageError(`Unexpected argument ${formatString(operand)}.`);
  const path = args.get("write");
  if (path === "-") throw args.invalidValue("write", path, "the name of a file");
  const { bootstrapServers, settings } = readLinkOptions(args);
  if (bootstrapServers === undefined) throw args.usageError("Missing --bootstrap-server.");
  const [port = 9092] = args.getIntegers("port", 0, MAX_PORT);
  const hosts = parseHosts(args);
  const log = new TrafficLog(
    args,
    io,
    output,
    path === undefined ? ["time"] : ["time", "no-redact"],
  );
  const diagnosis = new Diagnosis(log.tracker, { time: parseTimeFormat(args) });
  const printError = skipRepeats((line: string) => output.printError(line));

  return runInterruptibly(async (stop) => {
    const failures: unknown[] = [];
    const recorder = new Recorder(log, (error) => {
      failures.push(error);
      stop.abort();
    });
    const start = async () => {
      const { tls } = settings;
      const dialer = socketDialer(typeof tls === "object" ? tls : {});
      return await startProxy({
        ...settings,
        ...hosts,
        ...tls && { tls: true },
        bootstrapServers,
        port,
        dialer: recorder.wrapDialer(dialer, Boolean(tls)),
        onError: (error) => printError(describeFailure(error)),
      });
    };
    const proxy = await start().catch((error) => {
      if (!(error instanceof FakeBrokerError)) rethrowAsCliError(error);
      const isBusy = Object(error.cause).code === "EADDRINUSE";
      throw new CliError(error.message + (isBusy ? " Choose another with --port." : ""));
    });
    try {
      // A second proxy that is started by mistake has failed by now, and cannot erase the recording.
      if (path !== undefined) recorder.writeTo(new CaptureFile(path, !args.has("no-redact")));
      if (!isLoopback(hosts.host)) output.printError(EXPOSURE_WARNING);
      await output.print([proxy.bootstrapServers]);
      output.printError(`Forwarding to ${[bootstrapServers].flat()}. Press Ctrl-C to stop.`);
      await waitForAbort(stop.signal);
    } finally {
      await Promise.all([recorder.end(), proxy.close()]);
    }
    if (failures.length > 0) throw failures[0];
    await output.print([""]);
    if (log.tracker.statistics.connections > 0) await printDiagnosis(diagnosis, io, output);
    else await output.print(["The proxy made no connection to a broker."]);
    return ExitStatus.SUCCESS;
  });
}
