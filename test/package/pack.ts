// Vitest's global setup for the tests of the packed package.

import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import process from "node:process";

export const TARBALL = "build/kafka-wire.tgz";

/** Packs the package and returns the teardown function. */
export default function setup(): () => void {
  mkdirSync("build", { recursive: true });
  const name = execFileSync("npm", ["pack", "--silent", "--pack-destination", "build"]);
  renameSync(`build/${name.toString().trim()}`, TARBALL);
  // The tests inherit this variable, so the projects that they create are removed with the folder.
  const folder = process.env["TMPDIR"] = mkdtempSync(join(tmpdir(), "kafka-wire-"));
  return () => rmSync(folder, { recursive: true, force: true });
}
