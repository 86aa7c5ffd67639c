// JSR's exports have no wildcards, so deno.json lists every message by name.

import type { MessageFile } from "./emit_message.ts";

/**
 * Returns `deno.json` with one export for each message file, and with an import that resolves the
 * package's own name to its sources. Hand-written exports and imports are kept.
 */
export function emitDenoJson(text: string, files: readonly MessageFile[]): string {
  const manifest = JSON.parse(text);
  manifest.exports = Object.fromEntries([
    ...Object.entries(manifest.exports).filter(([entry]) => !entry.startsWith("./messages/")),
    ...files.map(({ file }) => [`./messages/${file}`, `./codec/protocol/messages/${file}.ts`]),
  ]);
  // Deno resolves a package's own JSR name through its local exports, but asks the registry if the
  // version does not match. We cannot leave the version out, because `*` matches no prerelease.
  manifest.imports["kafka-wire"] = `jsr:${manifest.name}@${manifest.version}`;
  return JSON.stringify(manifest, null, 2) + "\n";
}
