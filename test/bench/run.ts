// `npm run bench`: compares the built package with other libraries. See README.md for the options.

import * as esbuild from "esbuild";
import { spawnSync } from "node:child_process";
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { arch, availableParallelism, cpus, type } from "node:os";
import process from "node:process";
import { parseArgs } from "node:util";
import { drawChart } from "./chart.ts";
import { measureClients } from "./clients.ts";
import { measureCodecs } from "./codecs.ts";
import { measureDistance } from "./distance.ts";
import { APPLICATION, type Row, type Runtime, type Settings } from "./measure.ts";
import { CLIENTS } from "./peers/clients.ts";
import { measureCaptures, measureImports } from "./processes.ts";
import { formatDistance, formatPage, formatRow, updateDistance } from "./report.ts";

const PAGE = "docs/reference/performance.md";
const CHART = "docs/reference/performance.svg";
const MIN_NODE = 22;

const { values } = parseArgs({
  options: {
    only: { type: "string", default: "" },
    runtime: { type: "string", default: "" },
    quick: { type: "boolean", default: false },
    distance: { type: "boolean", default: false },
  },
});
const node = findNode();
const deno = {
  name: "Deno",
  version: Deno.version.deno,
  // The repository's deno.json would map kafka-wire to the sources.
  command: [Deno.execPath(), "run", "--allow-all", "--config=deno.json"],
};
const settings: Settings = {
  runtimes: [node, deno].filter(({ name }) => name.toLowerCase().includes(values.runtime)),
  only: values.only,
  effort: values.quick ? "quick" : "full",
};

await createApplication();
const rows: Row[] = [];
// The captures come first, so that the run fails at once if tshark is missing.
const localCases = [measureCaptures, measureImports, measureClients, measureCodecs];
for (const measure of values.distance ? [] : localCases) {
  for await (const row of measure(settings)) {
    console.log(formatRow(row));
    rows.push(row);
  }
}
const distanceRows = await measureDistance(settings);
if (distanceRows.length > 0) console.log(formatDistance(distanceRows));
else if (rows.length === 0) throw new Error(`No case matches ${process.argv.slice(2).join(" ")}`);
if (distanceRows.some(({ results }) => "failure" in results.get("kafka-wire")!)) {
  process.exitCode = 1;
}

if (!values.only && !values.runtime && !values.quick) {
  const template = readFileSync("test/bench/page.md", "utf8");
  const page = values.distance ? readFileSync(PAGE, "utf8") : formatPage(
    template,
    rows,
    describeEnvironment(settings.runtimes, process.env["KAFKA_BOOTSTRAP"]),
  );
  writeFileSync(PAGE, updateDistance(page, template, distanceRows, describeEnvironment([node])));
  writeFileSync(CHART, drawChart(page));
  console.log(`\nWrote ${PAGE} and ${CHART}`);
}

function describeEnvironment(runtimes: readonly Runtime[], existingCluster?: string): string {
  const { KAFKA_LIB = "build/kafka-lib" } = process.env;
  const broker = existingCluster
    ? "an existing cluster"
    : `one local Kafka ${
      /kafka-clients-([\d.]+)\.jar/.exec(readdirSync(KAFKA_LIB).join())![1]
    } broker`;
  const { devDependencies } = JSON.parse(readFileSync("test/bench/peers/package.json", "utf8"));
  const versions = [
    ...Object.entries(devDependencies).filter(([name]) => name in CLIENTS).map((entry) =>
      entry.join(" ")
    ),
    ...runtimes.map(({ name, version }) => `${name} ${version}`),
  ];
  const machine = `${cpus()[0]?.model}, ${availableParallelism()} cores, ${type()} on ${arch()}`;
  return `Measured with ${versions.join(", ")} and ${broker} (${machine}).`;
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
    entryPoints: ["test/bench/codec_worker.ts", "test/bench/client_worker.ts"],
    outdir: APPLICATION,
    bundle: true,
    packages: "external",
    platform: "node",
    format: "esm",
  });
  await esbuild.stop();
}
