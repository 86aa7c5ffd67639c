// Lets Node 20 import the sources as Deno does: TypeScript, and the package under its own name.

import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { transform, version } from "esbuild";

const OPTIONS = { loader: "ts", target: "node20.20", sourcemap: "inline", sourcesContent: false };

const root = new URL("../../", import.meta.url);
const { imports } = JSON.parse(readFileSync(new URL("deno.json", root), "utf8"));
const cache = fileURLToPath(new URL("build/modules/", root));
mkdirSync(cache, { recursive: true });

/** Node's hook: `kafka-wire/…` is the source file, since dist/ needs a build. */
export function resolve(specifier, context, next) {
  const source = specifier.startsWith("kafka-wire") && imports[specifier];
  return next(source ? new URL(source, root).href : specifier, context);
}

/** Node's hook: a `.ts` file without its types. */
export async function load(url, context, next) {
  if (!new URL(url).pathname.endsWith(".ts")) return next(url, context);
  return { format: "module", source: await compiled(fileURLToPath(url)), shortCircuit: true };
}

/** Dozens of processes load the same hundreds of files. What one has compiled is kept under the hash of its inputs. */
async function compiled(sourcefile) {
  const text = readFileSync(sourcefile, "utf8");
  const options = { ...OPTIONS, sourcefile };
  const hash = createHash("sha256").update(JSON.stringify([version, options])).update(text);
  const file = cache + hash.digest("hex");
  if (existsSync(file)) return readFileSync(file, "utf8");
  const { code } = await transform(text, options);
  writeFileSync(`${file}.${process.pid}`, code);
  renameSync(`${file}.${process.pid}`, file); // so that no other process reads half of it
  return code;
}
