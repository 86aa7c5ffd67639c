// Bundling that the CLI and the inspector share. Runs on Node and Deno, from the repository root.

import * as esbuild from "esbuild";
import { readdirSync, readFileSync } from "node:fs";
import { resolve } from "node:path";

/** A minified program and the licence notices of the third-party packages that it contains. */
export interface Bundle {
  readonly code: string;
  /** All output files. There are several only with `splitting`. */
  readonly files: readonly esbuild.OutputFile[];
  readonly notices: readonly string[];
}

/** Bundles one entry point with everything that it imports. */
export async function bundle(entry: string, options: esbuild.BuildOptions): Promise<Bundle> {
  const { outputFiles, metafile } = await esbuild.build({
    ...options,
    entryPoints: [entry],
    bundle: true,
    minify: true,
    alias: getSourceAliases(),
    legalComments: "none",
    write: false,
    metafile: true,
    logLevel: "warning",
  });
  const packageFolders = Object.keys(metafile.inputs)
    .flatMap((file) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file) ?? []);
  const notices = [...new Set(packageFolders)].map(readNotice);
  return { code: outputFiles[0]!.text, files: outputFiles, notices };
}

/** Resolves `kafka-wire/…` to the sources, because `dist` may be missing or out of date. */
function getSourceAliases(): Record<string, string> {
  const { imports } = JSON.parse(readFileSync("deno.json", "utf8"));
  return Object.fromEntries(
    Object.entries<string>(imports).map(([name, file]) => [name, resolve(file)]),
  );
}

function readNotice(packageFolder: string): string {
  const { name, version } = JSON.parse(readFileSync(`${packageFolder}/package.json`, "utf8"));
  const file = readdirSync(packageFolder).find((file) => /^licen[cs]e/i.test(file));
  if (file === undefined) throw new Error(`Cannot bundle ${name}: it has no licence file.`);
  return `${name} ${version}\n\n${readFileSync(`${packageFolder}/${file}`, "utf8").trim()}`;
}
