// JSR and Deno's import maps have no wildcards, so deno.json lists every message by name.

import type { MessageFile } from "./emit_message.ts";

const PACKAGE_NAME = "kafka-wire";

/**
 * Returns `deno.json` with one export for each message file, and with an import map that resolves
 * the package's own name to its sources. Hand-written exports and imports are kept.
 */
export function emitDenoJson(text: string, files: readonly MessageFile[]): string {
  const manifest = JSON.parse(text);
  const exports = [
    ...Object.entries(manifest.exports).filter(([entry]) => !entry.startsWith("./messages/")),
    ...files.map(({ file }) => [`./messages/${file}`, `./codec/protocol/messages/${file}.ts`]),
  ] as [entry: string, file: string][];
  manifest.exports = Object.fromEntries(exports);
  manifest.imports = Object.fromEntries([
    ...Object.entries(manifest.imports).filter(([name]) => name.split("/")[0] !== PACKAGE_NAME),
    ...exports.map(([entry, file]) => [PACKAGE_NAME + entry.slice(1), file]),
  ]);
  return JSON.stringify(manifest, null, 2) + "\n";
}
