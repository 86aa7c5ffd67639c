// A page in Chromium and a `kafka-wire tunnel` process that allows the page's origin.

import { build } from "esbuild";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import process from "node:process";
import { chromium } from "playwright";
import { listen } from "../../tools/cli/socket_cluster.ts";
import type * as Exports from "./browser_page.ts";

/** The functions of browser_page.ts, inside the page. */
declare const page: typeof Exports;

/**
 * Tries the tunnel from the allowed origin, to an unlisted address and from another origin.
 *
 * @param cli The path of the CLI's bundle.
 */
export async function probeTunnel(
  cli: string,
  input: { broker: string; unlisted: string; topic: string; text: string },
) {
  const { outputFiles } = await build({
    entryPoints: ["test/interop/broker_client/browser_page.ts"],
    bundle: true,
    globalName: "page",
    write: false,
  });
  const server = createServer((_, response) => {
    response.setHeader("content-type", "text/html; charset=utf-8");
    response.end(`<!doctype html><script>${outputFiles[0]!.text}</script>`);
  });
  const port = await listen(server);
  const browser = await chromium.launch({
    executablePath: process.env["CHROMIUM"] ?? "/usr/bin/chromium",
    args: ["--no-sandbox", "--disable-gpu", "--disable-background-networking"],
  });
  const options = ["--allow-origin", `http://127.0.0.1:${port}`, "--allow-broker", input.broker];
  const tunnel = spawn(process.execPath, [cli, "tunnel", "--listen", "0", ...options]);
  const closed = once(tunnel, "close");
  let log = "";
  tunnel.stderr.on("data", (text) => log += text);
  try {
    const [line] = await once(tunnel.stdout, "data");
    const args = { ...input, url: /ws:\S+/.exec(`${line}`)![0] };
    const tab = await browser.newPage();
    await tab.goto(`http://127.0.0.1:${port}`);
    const values = await tab.evaluate(
      (a) => page.roundTrip(a.url, a.broker, a.topic, a.text),
      args,
    );
    const unlisted = await tab.evaluate((a) => page.findFailure(a.url, a.unlisted), args);
    await tab.goto(`http://localhost:${port}`);
    const otherOrigin = await tab.evaluate((a) => page.findFailure(a.url, a.broker), args);
    tunnel.kill("SIGINT");
    const [status] = await closed;
    return { values, unlisted, otherOrigin, status, log };
  } finally {
    tunnel.kill("SIGKILL");
    await browser.close();
    server.close();
  }
}
