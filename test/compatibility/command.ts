import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { Program } from "../support/program.ts";

/** Starts `npm run test:cluster` with a file that has these properties. */
export function startClusterTest(properties: readonly string[], ...args: string[]): Program {
  mkdirSync("build/cluster", { recursive: true });
  const path = `${mkdtempSync("build/cluster/run-")}/client.properties`;
  writeFileSync(path, properties.join("\n"));
  return new Program("npm", ["run", "--silent", "test:cluster", "--", path, ...args]);
}

/** Returns the result of each step in the command's output. */
export function readResults({ lines }: Program): Record<string, string> {
  return Object.fromEntries(lines.slice(3).map((line) => line.split(/ {2,}/).slice(0, 2)));
}
