// The script behind `npm run update-kafka -- PATH`. It exits with status 1 and writes nothing if the
// release is invalid or conflicts with the schemas.

import { existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import process from "node:process";
import { gunzipSync, strFromU8, unzipSync } from "fflate";
import { SchemaError } from "../generate/errors.ts";
import type { Files } from "../generate/generate.ts";
import { planUpdate } from "./update.ts";

const KAFKA_JAR = /(^|\/)kafka[^/]*\.jar$/;
const SCHEMA_IN_JAR = /^(common\/)?(message|metadata)\/[^/]+\.json$/;
const GOLDEN = "test/fixtures/golden";

// npm runs scripts in the root of the repository, and keeps the caller's directory in INIT_CWD.
const args = process.argv.slice(2);
const path = resolve(process.env["INIT_CWD"] ?? ".", args[0] ?? "");
if (args.length !== 1 || !existsSync(path) || !statSync(path).isDirectory()) {
  fail("Usage: npm run update-kafka -- PATH\nPATH is a folder of Kafka's jars or of schema files.");
}
const release = readRelease(path);
if (release.size === 0) fail(`Found no schema files in ${path} or in its Kafka jars.`);

try {
  const { changes, report } = planUpdate(readSchemas(), release, readGoldenVersions());
  console.log(`Read ${release.size} schema files.\n\n${report.format()}`.trimEnd() + "\n");
  if (report.hasConflicts()) fail("Nothing was written. Resolve the conflicts and try again.");
  for (const [file, text] of changes) {
    if (text === null) rmSync(file);
    else writeFileSync(file, text);
  }
  console.log(`Changed ${changes.size} files in schemas/.`);
} catch (error) {
  if (error instanceof SchemaError) fail(`${error.message}\nNothing was written.`);
  throw error;
}
await import("../generate/main.ts");

/** Reads the JSON files in a folder and the schema files in its jars, by their relative paths. */
function readRelease(folder: string): Files {
  const files = new Map<string, string>();
  for (const file of listFiles(folder)) {
    const path = `${folder}/${file}`;
    try {
      if (file.endsWith(".json")) files.set(file, readFileSync(path, "utf8"));
      if (!KAFKA_JAR.test(file)) continue;
      const jar = unzipSync(readFileSync(path), { filter: ({ name }) => SCHEMA_IN_JAR.test(name) });
      for (const [entry, bytes] of Object.entries(jar)) {
        files.set(`${file.split("/").at(-1)}/${entry}`, strFromU8(bytes));
      }
    } catch (error) {
      fail(`Cannot read ${path}: ${(error as Error).message}`);
    }
  }
  return files;
}

function readSchemas(): Files {
  const files = listFiles("schemas").filter((file) => file.endsWith(".json"));
  return new Map(files.map((file) => [`schemas/${file}`, readFileSync(`schemas/${file}`, "utf8")]));
}

function readGoldenVersions(): Set<string> {
  const files = listFiles(GOLDEN).filter((file) => /^kafka-.*\.jsonl\.gz$/.test(file));
  return new Set(files.flatMap((file) => {
    const lines = strFromU8(gunzipSync(readFileSync(`${GOLDEN}/${file}`))).trimEnd().split("\n");
    return lines.map((line) => JSON.parse(line)).map((line) => `${line.message} v${line.version}`);
  }));
}

function listFiles(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((file) => file.replaceAll("\\", "/")).sort();
}

function fail(message: string): never {
  console.error(message);
  process.exit(1);
}
