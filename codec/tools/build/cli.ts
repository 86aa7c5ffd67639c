import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { bundle } from "./bundle.ts";

/** Writes the CLI as one executable file for Node, with its licence notices at the top. */
export async function buildCommand(outfile: string): Promise<void> {
  const { code, notices } = await bundle("codec/tools/cli/main.ts", {
    format: "esm",
    platform: "node",
    target: "node20",
  });
  const header = ["kafka-wire, Apache License 2.0. This file also contains:", ...notices];
  mkdirSync(dirname(outfile), { recursive: true });
  writeFileSync(outfile, `#!/usr/bin/env node\n/*\n${header.join("\n\n")}\n*/\n${code}`, {
    mode: 0o755,
  });
}
