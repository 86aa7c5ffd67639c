// Opens a page in a browser without a driver, because Playwright cannot drive a stock Firefox.

import { mkdtempSync, writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import process from "node:process";
import { text } from "node:stream/consumers";
import { listen } from "../client/dialers/loopback.ts";
import { Program } from "../support/program.ts";

const CONTENT_TYPES: Record<string, string> = { ".html": "text/html", ".js": "text/javascript" };

/** It forbids `eval` and WebAssembly. Only the scripts that the tests write inline have the nonce. */
const POLICY =
  "default-src 'self'; script-src 'self' 'nonce-test'; connect-src 'self' ws://127.0.0.1:*";

/** Each function starts a browser with an empty profile and no background traffic. */
export const BROWSERS = {
  Chromium: (profile: string, url: string): Program =>
    new Program(process.env["CHROMIUM"] ?? "/usr/bin/chromium", [
      "--headless",
      "--disable-gpu",
      "--no-first-run",
      "--disable-background-networking",
      "--disable-component-update",
      ...(process.getuid?.() === 0 ? ["--no-sandbox"] : []),
      "--remote-debugging-port=0", // Keeps the browser open after the page has loaded.
      `--user-data-dir=${profile}`,
      url,
    ]),
  Firefox: (profile: string, url: string): Program => {
    const preferences = Object.entries({
      "network.captive-portal-service.enabled": false,
      "network.connectivity-service.enabled": false,
      "datareporting.policy.dataSubmissionEnabled": false,
      "browser.aboutwelcome.enabled": false,
    }).map(([name, value]) => `user_pref("${name}", ${value});\n`);
    writeFileSync(join(profile, "user.js"), preferences.join(""));
    const args = ["--headless", "--no-remote", "--profile", profile, url];
    return new Program(process.env["FIREFOX"] ?? "firefox-esr", args);
  },
};

/** Returns a page that posts its first error, such as a violation of its security policy. */
export function createPage(scripts: string): string {
  return `<!doctype html><meta charset="utf-8"><script nonce="test">
    const report = (error) => fetch("/result", { method: "POST", body: JSON.stringify({ error }) });
    addEventListener("error", ({ message }) => report(message ?? "Cannot load a script"), true);
    addEventListener("unhandledrejection", ({ reason }) => report(String(reason)));
    addEventListener("securitypolicyviolation", ({ blockedURI }) => report("Blocked " + blockedURI));
  </script>${scripts}`;
}

/**
 * Serves `folder`, opens `page`, and returns the JSON that the page posts to `/result`.
 *
 * @param page A path, or a function that receives the server's origin and returns one.
 */
export async function openPage(
  browser: keyof typeof BROWSERS,
  folder: string,
  page: string | ((origin: string) => Promise<string>),
): Promise<unknown> {
  const server = createServer();
  const result = new Promise<string>((resolve) => {
    server.on("request", async (request, response) => {
      const { pathname } = new URL(request.url!, "http://localhost");
      if (pathname === "/result") resolve(await text(request));
      const file = await readFile(join(folder, pathname)).catch(() => undefined);
      const headers = {
        "content-type": CONTENT_TYPES[extname(pathname)] ?? "text/plain",
        "content-security-policy": POLICY,
        // Only an isolated page has `SharedArrayBuffer`.
        "cross-origin-opener-policy": "same-origin",
        "cross-origin-embedder-policy": "require-corp",
      };
      response.writeHead(file ? 200 : 404, headers).end(file);
    });
  });
  const origin = `http://127.0.0.1:${await listen(server)}`;
  const url = `${origin}/${typeof page === "string" ? page : await page(origin)}`;
  const program = BROWSERS[browser](mkdtempSync(join(folder, "profile-")), url);
  const timer = setTimeout(() => program.kill("SIGKILL"), 200_000);
  try {
    const exit = program.finish().then(() => '{ "error": "The browser has exited" }');
    return JSON.parse(await Promise.race([result, exit]));
  } finally {
    clearTimeout(timer);
    await program.kill("SIGKILL");
    server.close().closeAllConnections();
  }
}
