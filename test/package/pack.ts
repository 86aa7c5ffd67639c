// Vitest's global setup for the tests of the packed package.

import { execFileSync } from "node:child_process";
import { mkdirSync, renameSync } from "node:fs";

export const TARBALL = "build/kafka-wire.tgz";

export default function setup(): void {
  mkdirSync("build", { recursive: true });
  const name = execFileSync("npm", ["pack", "--silent", "--pack-destination", "build"]);
  renameSync(`build/${name.toString().trim()}`, TARBALL);
}
