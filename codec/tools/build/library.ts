// Builds the library for npm, with one module for each entry point in deno.json.

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { posix } from "node:path";
import { rolldown } from "rolldown";
import ts from "typescript";

/** The source file of each entry point, by the name of its output: `index`, `messages/fetch`, … */
type Entries = Record<string, string>;

/** Writes ES modules to `esm`, CommonJS to `cjs`, and the declarations that both use to `types`. */
export async function buildLibrary(outdir: string): Promise<void> {
  const { exports } = JSON.parse(readFileSync("deno.json", "utf8"));
  const entries: Entries = Object.fromEntries(
    Object.entries<string>(exports).map(([subpath, file]) => [subpath.slice(2) || "index", file]),
  );
  await emitJavaScript(entries, outdir);
  emitDeclarations(entries, outdir);
  // An ES module can import CommonJS declarations, but not the reverse.
  for (const [folder, type] of [["esm", "module"], ["cjs", "commonjs"], ["types", "commonjs"]]) {
    write(`${outdir}/${folder}/package.json`, JSON.stringify({ type, sideEffects: false }) + "\n");
  }
}

/**
 * Bundles the sources, because the time to import them depends mostly on the number of files.
 * esbuild would turn `const` into `var`, which stops the application's bundler and the engine from
 * inlining constants.
 */
async function emitJavaScript(entries: Entries, outdir: string): Promise<void> {
  const bundle = await rolldown({
    input: entries,
    platform: "neutral",
    external: /^node:/,
    treeshake: { moduleSideEffects: false },
    transform: { target: "es2022" },
    experimental: { attachDebugInfo: "none" },
  });
  const output = {
    chunkFileNames: "internal/[name].js",
    comments: { jsdoc: false },
    minifyInternalExports: false,
  };
  // Not minified, so that stack traces are readable.
  await bundle.write({ ...output, dir: `${outdir}/esm`, format: "esm" });
  // Node's `require` loads the ES modules since 20.19, so this copy is mostly for Jest.
  await bundle.write({
    ...output,
    dir: `${outdir}/cjs`,
    format: "cjs",
    dynamicImportInCjs: false,
    minify: { mangle: { keepNames: true } },
  });
  await bundle.close();
}

/** Emits the declarations that the entry points refer to, directly or indirectly. */
function emitDeclarations(entries: Entries, outdir: string): void {
  const sources = new Set(Object.values(entries).map((file) => posix.normalize(file)));
  const program = ts.createProgram([...sources], {
    target: ts.ScriptTarget.ES2022,
    module: ts.ModuleKind.NodeNext,
    declaration: true,
    emitDeclarationOnly: true,
    noCheck: true, // `npm run check` checks the types.
  });
  for (const source of sources) {
    const { diagnostics } = program.emit(program.getSourceFile(source), (_, text) => {
      for (const { fileName } of ts.preProcessFile(text).importedFiles) {
        if (fileName.startsWith(".")) sources.add(posix.join(posix.dirname(source), fileName));
      }
      const path = `${outdir}/types/${source.replace(/\.ts$/, ".d.ts")}`;
      write(path, text.replace(/((?:from |import ?\(?)"\.[^"]+)\.ts"/g, '$1.js"'));
    });
    if (diagnostics.length > 0) throw new Error(`Cannot emit the declarations of ${source}.`);
  }
  for (const [name, source] of Object.entries(entries)) {
    const target = posix.relative(posix.dirname(`esm/${name}`), `types/${source}`);
    const text = `export * from "${target.replace(/\.ts$/, ".js")}";\n`;
    for (const format of ["esm", "cjs"]) write(`${outdir}/${format}/${name}.d.ts`, text);
  }
}

function write(path: string, text: string): void {
  mkdirSync(posix.dirname(path), { recursive: true });
  writeFileSync(path, text);
}
