import { mkdirSync, writeFileSync } from "node:fs";
import { basename, dirname, extname } from "node:path";
import { packSchemas } from "../schemas.ts";
import { bundle } from "./bundle.ts";

/** `ws` and `node-forge` are CommonJS, and an ES module has no `require` of its own. */
const DEFINE_REQUIRE =
  'import{createRequire}from"node:module";const require=createRequire(import.meta.url);';

/**
 * Writes the CLI as an executable file for Node, with its licence notices at the top. Its other
 * modules go into a `cli` folder next to it, so that only the commands that use the network load that code.
 */
export async function buildCommand(outfile: string): Promise<void> {
  const extension = extname(outfile);
  const { files, notices } = await bundle("codec/tools/cli/main.ts", {
    format: "esm",
    platform: "node",
    target: "node20",
    splitting: true,
    outdir: dirname(outfile),
    entryNames: basename(outfile, extension),
    chunkNames: "cli/[name]-[hash]",
    outExtension: { ".js": extension },
    define: {
      PACKED_SCHEMAS: JSON.stringify(packSchemas()),
      // Otherwise `ws` would look for its optional native add-ons in the user's node_modules.
      "process.env.WS_NO_BUFFER_UTIL": "true",
      "process.env.WS_NO_UTF_8_VALIDATE": "true",
    },
  });
  const licenses = ["kafka-wire, Apache License 2.0. This program also contains:", ...notices];
  for (const { path, text } of files) {
    const isEntry = basename(path) === basename(outfile);
    const header = isEntry ? `#!/usr/bin/env node\n/*\n${licenses.join("\n\n")}\n*/\n` : "";
    const prelude = /\btypeof require\b/.test(text) ? DEFINE_REQUIRE : "";
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, header + prelude + text, { mode: isEntry ? 0o755 : 0o644 });
  }
}
