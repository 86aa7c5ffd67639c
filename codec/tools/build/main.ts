// `npm run build`: writes the library, its type declarations, the CLI and the inspector to dist/.

import * as esbuild from "esbuild";
import { mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import ts from "typescript";
import { buildCommand } from "./cli.ts";
import { buildInspector } from "./inspector.ts";

const sources = [
  "mod.ts",
  ...readdirSync("codec", { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".ts") && !file.startsWith("tools"))
    .map((file) => `codec/${file}`),
];

rmSync("dist", { recursive: true, force: true });
await emitJavaScript();
emitDeclarations();
// Node reads the nearest package.json for every module that it loads, so keep that file tiny.
writeFileSync("dist/package.json", '{ "type": "module", "sideEffects": false }\n');
await buildCommand("dist/kafka-wire.js");
await buildInspector("dist/inspector/index.html");
await esbuild.stop();

/**
 * Emits one JavaScript file for each source file. Bundling would turn `const` into `var`, which
 * stops the application's bundler from inlining constants.
 */
async function emitJavaScript(): Promise<void> {
  const { outputFiles } = await esbuild.build({
    entryPoints: sources,
    outdir: "dist",
    outbase: ".",
    format: "esm",
    target: "es2022",
    platform: "neutral",
    sourcemap: true,
    sourcesContent: false,
    write: false,
    logLevel: "warning",
  });
  for (const { path, text } of outputFiles) writeOutput(path, text);
}

function emitDeclarations(): void {
  const program = ts.createProgram(sources, {
    target: ts.ScriptTarget.ES2022,
    module: ts.ModuleKind.NodeNext,
    rootDir: ".",
    outDir: "dist",
    declaration: true,
    declarationMap: true,
    emitDeclarationOnly: true,
    noCheck: true, // `npm run check` checks the types.
  });
  const { diagnostics } = program.emit(undefined, writeOutput);
  for (const { file, messageText } of diagnostics) {
    console.error(`${file?.fileName}: ${ts.flattenDiagnosticMessageText(messageText, "\n")}`);
  }
  if (diagnostics.length > 0) throw new Error("Cannot emit the type declarations.");
}

/** Writes a file with its `.ts` imports changed to `.js`. The equal length keeps source maps valid. */
function writeOutput(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text.replace(/(from |import ?\(?)"(\.{1,2}\/[^"]+)\.ts"/g, '$1"$2.js"'));
}
