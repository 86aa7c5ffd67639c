// `npm run bench`: compares the built package with other libraries. See README.md for the options.

import * as esbuild from "esbuild";
import { spawnSync } from "node:child_process";
import { cpSync, rmSync, writeFileSync } from "node:fs";
import process from "node:process";
import { parseArgs } from "node:util";
import { batches } from "./batches.ts";
import { measureCaptures } from "./captures.ts";
import { measureClients } from "./clients.ts";
import { measureImports } from "./imports.ts";
import type { Row, Runtime, Settings } from "./measure.ts";
import { messages } from "./messages.ts";
import { formatLine, PAGE, writePage } from "./report.ts";
import { APPLICATION, measureSuite } from "./suite.ts";

const MIN_NODE = 22;

const { values } = parseArgs({
  options: {
    only: { type: "string", default: "" },
    runtime: { type: "string", default: "" },
    quick: { type: "boolean", default: false },
  },
});
const deno = {
  name: "Deno",
  version: Deno.version.deno,
  // The repository's deno.json would map kafka-wire to the sources.
  command: [Deno.execPath(), "run", "--allow-all", "--config=deno.json"],
};
const settings: Settings = {
  runtimes: [findNode(), deno].filter(({ name }) => name.toLowerCase().includes(values.runtime)),
  only: values.only,
  isQuick: values.quick,
};

await createApplication();
const rows: Row[] = [];
for await (const row of measureAll(settings)) {
  if (row.section !== rows.at(-1)?.section) console.log(`\n${row.section.title}`);
  console.log(formatLine(row));
  rows.push(row);
}
if (rows.length === 0) throw new Error(`No case matches ${process.argv.slice(2).join(" ")}`);
if (!values.only && !values.runtime && !values.quick) {
  writePage(rows, settings.runtimes);
  console.log(`\nWrote ${PAGE}`);
}

async function* measureAll(settings: Settings): AsyncGenerator<Row> {
  yield* measureClients(settings);
  yield* measureSuite(messages, settings, undefined);
  yield* measureSuite(batches, settings, undefined);
  yield* measureImports(settings);
  yield* measureCaptures(settings);
}

function findNode(): Runtime {
  for (const program of ["node", process.env["NODE_24"]]) {
    if (!program) continue;
    const version = `${spawnSync(program, ["--version"]).stdout}`.trim().slice(1);
    if (parseInt(version) >= MIN_NODE) return { name: "Node", version, command: [program] };
  }
  console.error(
    `The peers need Node ${MIN_NODE} or later. Run the benchmark with such a version, ` +
      "or set NODE_24 to the absolute path of its binary.",
  );
  process.exit(1);
}

/** Installs dist/ as a package next to the compiled workers, so that imports use its exports. */
async function createApplication(): Promise<void> {
  rmSync(APPLICATION, { recursive: true, force: true });
  for (const path of ["package.json", "dist"]) {
    cpSync(path, `${APPLICATION}/node_modules/kafka-wire/${path}`, { recursive: true });
  }
  writeFileSync(`${APPLICATION}/package.json`, '{ "type": "module" }');
  writeFileSync(`${APPLICATION}/deno.json`, '{ "nodeModulesDir": "manual", "lock": false }');
  await esbuild.build({
    entryPoints: ["test/bench/worker.ts", "test/bench/client_worker.ts"],
    outdir: APPLICATION,
    bundle: true,
    packages: "external",
    platform: "node",
    format: "esm",
  });
  await esbuild.stop();
}
