// The script behind `npm run generate`. With --check, it writes nothing, lists the files that are out
// of date and exits with status 1 if there are any.

import { existsSync } from "node:fs";
import { generate } from "./generate.ts";

/** Files in these folders are deleted if the generator no longer produces them. */
const GENERATED_FOLDERS = ["codec/protocol/messages", "codec/protocol/catalog"];

const inputs = [...listFiles("schemas").filter((file) => file.endsWith(".json")), "deno.json"];
const files = generate(new Map(inputs.map((file) => [file, Deno.readTextFileSync(file)])));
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

function listFiles(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return [...Deno.readDirSync(folder)].flatMap(({ name, isDirectory }) =>
    isDirectory ? listFiles(`${folder}/${name}`) : [`${folder}/${name}`]
  );
}
