// The script behind `npm run generate`. With --check, it writes nothing, lists the files that are out
// of date and exits with status 1 if there are any.

import { existsSync } from "node:fs";
import { SchemaError } from "./errors.ts";
import { type Files, generate } from "./generate.ts";

/** Files in these folders are deleted if the generator no longer produces them. */
const GENERATED_FOLDERS = ["codec/protocol/messages", "codec/protocol/catalog"];

const inputs = [...listFiles("schemas").filter((file) => file.endsWith(".json")), "deno.json"];
const files = generateOrExit(new Map(inputs.map((file) => [file, Deno.readTextFileSync(file)])));
const stale = [
  ...[...files.keys()].filter((file) =>
    !existsSync(file) || Deno.readTextFileSync(file) !== files.get(file)
  ),
  ...GENERATED_FOLDERS.flatMap(listFiles).filter((file) =>
    file.endsWith(".ts") && !files.has(file)
  ),
].sort();

if (Deno.args.includes("--check")) {
  for (const file of stale) console.log(`Out of date: ${file}`);
  Deno.exit(stale.length > 0 ? 1 : 0);
}
for (const file of stale) {
  const text = files.get(file);
  if (text === undefined) Deno.removeSync(file);
  else {
    if (file.includes("/")) Deno.mkdirSync(file.replace(/\/[^/]*$/, ""), { recursive: true });
    Deno.writeTextFileSync(file, text);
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
    Deno.exit(1);
  }
}

function listFiles(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return [...Deno.readDirSync(folder)].flatMap(({ name, isDirectory }) =>
    isDirectory ? listFiles(`${folder}/${name}`) : [`${folder}/${name}`]
  );
}
