// Maps `kafka-wire` imports to the source files, as deno.json does, so that tests need no build.

import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

const { imports } = JSON.parse(readFileSync("deno.json", "utf8"));

/** The entries for Vitest's `resolve.alias` option. */
export const alias: { find: RegExp; replacement: string }[] = Object.entries<string>(imports)
  .filter(([name]) => name !== "vitest")
  .map(([name, file]) => ({
    find: new RegExp(`^${name}$`),
    replacement: fileURLToPath(new URL(`../../${file}`, import.meta.url)),
  }));
