// Lets Node 20 import the sources as Deno does: TypeScript, and the package under its own name.

import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { transform } from "esbuild";

const root = new URL("../../", import.meta.url);
const { imports } = JSON.parse(await readFile(new URL("deno.json", root), "utf8"));

/** Node's hook: `kafka-wire/…` is the source file, since dist/ needs a build. */
export function resolve(specifier, context, next) {
  const source = specifier.startsWith("kafka-wire") && imports[specifier];
  return next(source ? new URL(source, root).href : specifier, context);
}

/** Node's hook: a `.ts` file without its types. */
export async function load(url, context, next) {
  if (!new URL(url).pathname.endsWith(".ts")) return next(url, context);
  const sourcefile = fileURLToPath(url);
  const options = { loader: "ts", target: "node20.20", sourcemap: "inline", sourcesContent: false };
  const { code } = await transform(await readFile(sourcefile), { ...options, sourcefile });
  return { format: "module", source: code, shortCircuit: true };
}
