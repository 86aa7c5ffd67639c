// The script behind `npm run generate`. With --check, it writes nothing, lists the files that are out
// of date and exits with status 1 if there are any.

import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import process from "node:process";
import { SchemaError } from "./errors.ts";
import { type Files, generate } from "./generate.ts";

/** Files in these folders are deleted if the generator no longer produces them. */
const GENERATED_FOLDERS = ["codec/protocol/messages", "codec/protocol/catalog"];

const inputs = [...listFiles("schemas").filter((file) => file.endsWith(".json")), "deno.json"];
const files = generateOrExit(new Map(inputs.map((file) => [file, readFileSync(file, "utf8")])));
const stale = [
  ...[...files.keys()].filter((file) =>
    !existsSync(file) || readFileSync(file, "utf8") !== files.get(file)
  ),
  ...GENERATED_FOLDERS.flatMap(listFiles).filter((file) =>
    file.endsWith(".ts") && !files.has(file)
  ),
].sort();

if (process.argv.includes("--check")) {
  for (const file of stale) console.log(`Out of date: ${file}`);
  process.exit(stale.length > 0 ? 1 : 0);
}
for (const file of stale) {
  const text = files.get(file);
  if (text === undefined) rmSync(file);
  else {
    if (file.includes("/")) mkdirSync(file.replace(/\/[^/]*$/, ""), { recursive: true });
    writeFileSync(file, text);
  }
}
console.log(`Generated ${files.size} files, ${stale.length} changed.`);

/** An invalid schema is its author's mistake, so only other errors get a stack trace. */
function generateOrExit(sources: Files): Files {
  try {
    return generate(sources);
  } catch (error) {
    if (!(error instanceof SchemaError)) throw error;
    console.error(error.message);
    process.exit(1);
  }
}

function listFiles(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
    entry.isDirectory() ? listFiles(`${folder}/${entry.name}`) : [`${folder}/${entry.name}`]
  );
}
