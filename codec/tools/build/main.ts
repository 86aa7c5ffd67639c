// npm run build: dist/, one .js for each .ts, imports kept, and the command as one file. Types come from tsc.
import * as esbuild from "esbuild";
import { buildCommand } from "./cli.ts";

const LIBRARY_FOLDERS = ["protocol", "client", "proposals", "capture", "analysis", "testing"];

await Deno.remove("dist", { recursive: true }).catch(() => {});
// Nothing is bundled, not even file by file: that makes `var` of `const`, and the bundlers of users put only constants
// where they are used.
const { metafile } = await esbuild.build({
  entryPoints: ["mod.ts", "codec/*.ts", ...LIBRARY_FOLDERS.map((folder) => `codec/${folder}/**/*.ts`)],
  outdir: "dist",
  outbase: ".",
  format: "esm",
  target: "es2022",
  platform: "neutral",
  sourcemap: true,
  sourcesContent: false,
  metafile: true,
  logLevel: "warning",
});
const imports = Object.values(metafile.outputs).flatMap(({ imports }) => imports);
const foreign = imports.find(({ path }) => !/^\.\.?\/.*\.ts$/.test(path));
if (foreign) throw new Error(`Cannot build: expected imports of own files, found ${foreign.path}`);
await buildCommand("dist/kafka-wire.js");
await esbuild.stop();
