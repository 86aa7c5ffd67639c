// `npm run test:smoke TARBALL`: installs a packed package in a new project, and runs smoke.js
// there. It is for Windows and macOS too, so it needs only Node and npm: no shell commands, and no
// development dependencies.

import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import process from "node:process";

const FILES = [
  "test/package/application/smoke.js",
  "test/package/application/checks.js",
  "codec/tools/cli/example.pcap",
  "test/fixtures/captures/logs/__consumer_offsets-1",
  "test/fixtures/tls",
];

// On Windows, `npm` is a batch file, which only a shell can start. This is the script behind it.
const npm = process.env.npm_execpath;
const tarball = process.argv[2];
if (!npm || !tarball) throw new Error("Usage: npm run test:smoke TARBALL");

// The space breaks code that forgets to quote a path, or to decode a file URL.
const project = mkdtempSync(join(tmpdir(), "smoke test-"));
try {
  for (const file of FILES) cpSync(file, join(project, basename(file)), { recursive: true });
  writeFileSync(join(project, "package.json"), '{ "private": true, "type": "module" }');
  runNode(npm, "install", "--offline", "--ignore-scripts", "--no-audit", resolve(tarball));
  runNode("--test-reporter=spec", "smoke.js");
} finally {
  // Windows may keep a file locked for a moment after its process has ended.
  rmSync(project, { recursive: true, maxRetries: 5 });
}

/** Throws if Node fails, or does not exit by itself. */
function runNode(...args) {
  execFileSync(process.execPath, args, { cwd: project, stdio: "inherit", timeout: 240_000 });
}
