// Maps `kafka-wire` imports to the source files, as deno.json does, so that tests need no build.

import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

const { exports } = JSON.parse(readFileSync("deno.json", "utf8"));

/** The source file of each entry point, such as `kafka-wire/records`. */
export const ENTRY_POINTS: Record<string, string> = Object.fromEntries(
  Object.entries<string>(exports).map(([subpath, file]) => [`kafka-wire${subpath.slice(1)}`, file]),
);

/** The entries for Vitest's `resolve.alias` option. */
export const alias: { find: RegExp; replacement: string }[] = Object.entries(ENTRY_POINTS)
  .map(([name, file]) => ({
    find: new RegExp(`^${name}$`),
    replacement: fileURLToPath(new URL(`../../${file}`, import.meta.url)),
  }));
