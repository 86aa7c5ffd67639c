// Vitest's global setup for the tests of the packed package.

import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import process from "node:process";

export const TARBALL = "build/kafka-wire.tgz";

/** The project in the temporary folder that the tests copy, because npm takes seconds to install. */
export const TEMPLATE = "template";

/** Packs and installs the package, and returns the teardown function. */
export default function setup(): () => void {
  mkdirSync("build", { recursive: true });
  const name = execFileSync("npm", ["pack", "--silent", "--pack-destination", "build"]);
  renameSync(`build/${name.toString().trim()}`, TARBALL);
  // The tests inherit this variable, so the projects that they create are removed with the folder.
  const folder = process.env["TMPDIR"] = mkdtempSync(join(tmpdir(), "kafka-wire-"));
  const cwd = join(folder, TEMPLATE);
  cpSync("test/package/application", cwd, { recursive: true });
  writeFileSync(join(cwd, "package.json"), '{ "private": true, "type": "module" }');
  execFileSync("npm", ["install", "--ignore-scripts", "--no-audit", resolve(TARBALL)], { cwd });
  return () => rmSync(folder, { recursive: true, force: true });
}
