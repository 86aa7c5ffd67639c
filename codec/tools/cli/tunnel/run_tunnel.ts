import { parseBootstrapList } from "../../../client/cluster/bootstrap.ts";
import type { Endpoint } from "../../../client/redirect/decision.ts";
import { MAX_PORT, parseHost, splitHostPort } from "../../../client/redirect/host.ts";
import { throwOnErrors } from "../../../protocol/options/validate.ts";
import { validateLinkSettings } from "../../../proxy/broker_link.ts";
import { skipRepeats } from "../../../proxy/repeats.ts";
import type { Arguments } from "../arguments.ts";
import { EXPOSURE_WARNING, readLinkOptions } from "../client/options.ts";
import { isLoopback } from "../command.ts";
import { CliError, ExitStatus } from "../errors.ts";
import type { Output } from "../output.ts";
import { runInterruptibly, waitForAbort } from "../signals.ts";
import { startTunnel } from "./server.ts";

/** Runs `kafka-wire tunnel` until the process is interrupted. */
export async function runTunnel(args: Arguments, output: Output): Promise<number> {
  for (const name of ["allow-origin", "allow-broker"]) {
    if (!args.has(name)) throw args.usageError(`Missing --${name}.`);
  }
  const origins = args.getAll("allow-origin").map((text) => parseOrigin(args, text));
  const { addresses: brokers, issues } = parseBootstrapList(
    args.getAll("allow-broker"),
    "--allow-broker",
  );
  throwOnErrors(issues);
  const listen = parseListenAddress(args);

  const { settings } = readLinkOptions(args, output);
  validateLinkSettings(settings);

  const log = skipRepeats((line: string) => output.printError(line));
  const tunnel = await startTunnel({ listen, origins, brokers, settings, log }).catch((error) => {
    throw new CliError(`Cannot listen on ${listen.host}:${listen.port}: ${error.message}`);
  });
  await runInterruptibly(async ({ signal }) => {
    if (!isLoopback(listen.host)) log(EXPOSURE_WARNING);
    await output.print([`Listening on ${tunnel.url}`]);
    await waitForAbort(signal);
  }).finally(() => tunnel.close());
  return ExitStatus.SUCCESS;
}

/** Returns an origin as browsers write it (RFC 6454), or `undefined` for "none". */
function parseOrigin(args: Arguments, text: string): string | undefined {
  if (text === "none") return undefined;
  const url = /^[^:]+:\/\/[^*]+$/.test(text) && URL.canParse(text) ? new URL(text) : undefined;
  // A file has the origin "null", which any site can produce with a sandboxed frame.
  if (url?.host && url.protocol !== "file:") {
    // `url.origin` is "null" too for the scheme of an extension or an app, such as tauri:.
    const origin = `${url.protocol}//${url.host}`;
    if (url.href === origin || url.href === `${origin}/`) return origin;
  }
  const expected = 'SCHEME://HOST[:PORT] with any scheme but file and no wildcard, or "none"';
  throw args.invalidValue("allow-origin", text, expected);
}

function parseListenAddress(args: Arguments): Endpoint {
  const text = args.get("listen") ?? "8080";
  const [hostText, port = ""] = /^\d+$/.test(text) ? ["127.0.0.1", text] : splitHostPort(text);
  const host = parseHost(hostText);
  if (typeof host === "string" || !/^\d+$/.test(port) || Number(port) > MAX_PORT) {
    throw args.invalidValue("listen", text, "a port or HOST:PORT");
  }
  return { host: host.dial, port: Number(port) };
}
