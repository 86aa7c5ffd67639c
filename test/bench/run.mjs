// `npm run bench`: bundles the library, runs each series in its own processes and prints a table.
// README.md describes the options.

import { build } from "esbuild";
import { spawnSync } from "node:child_process";
import { cpus, loadavg } from "node:os";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { createGroups } from "./plan.mjs";
import { formatTable } from "./table.mjs";

const BUNDLE = "build/bench.mjs";

const { values: options } = parseArgs({
  options: {
    quick: { type: "boolean" },
    long: { type: "boolean" },
    only: { type: "string" },
    runtime: { type: "string" },
    bundle: { type: "string" },
  },
});
const effort = JSON.stringify(
  options.quick ? { warm: 300, batches: 7 } : { warm: 500, batches: 15 },
);
const file = options.bundle ?? BUNDLE;

process.chdir(fileURLToPath(new URL("../..", import.meta.url)));
await main();

async function main() {
  const started = performance.now();
  if (!options.bundle) await bundle();
  const runtimes = selectRuntimes();
  runSeries(runtimes[0], ["prepare"]);
  const rows = selectGroups().flatMap((group) =>
    runtimes.filter(({ kind }) => group.runtimes?.includes(kind) ?? true)
      .flatMap((runtime) => runGroup(group, runtime))
  );
  console.log(formatTable(rows));
  console.log(`\n${formatSummary(rows)}; ${describeMachine()}; ${secondsSince(started)} s`);
  if (rows.some((row) => row.wrong)) process.exitCode = 1;
}

function bundle() {
  return build({
    entryPoints: ["test/bench/bench.ts"],
    outfile: BUNDLE,
    bundle: true,
    format: "esm",
    platform: "neutral",
    external: ["node:*"],
    target: "es2022",
    logLevel: "warning",
  });
}

function selectRuntimes() {
  const deno = [process.execPath, "node_modules/deno/bin.cjs"]; // Launches this platform's binary.
  const all = [
    { kind: "node", command: [process.execPath], gc: "--expose-gc" },
    {
      kind: "deno",
      command: [...deno, "run", "--no-config", "--allow-read=build", "--allow-write=build"],
      gc: "--v8-flags=--expose-gc",
    },
  ];
  const selected = all.filter(({ kind }) => kind === (options.runtime ?? kind));
  if (selected.length === 0) {
    throw new Error(`Unknown runtime "${options.runtime}". Use node or deno.`);
  }
  return selected;
}

function selectGroups() {
  return createGroups(options).filter(({ name }) => name.includes(options.only ?? ""));
}

/** Runs the series of a group in alternation, and returns the group's table rows. */
function runGroup(group, runtime) {
  const labels = Object.keys(group.series);
  const results = Object.fromEntries(labels.map((label) => [label, []]));
  if (group.before) runSeries(runtime, group.before);
  for (let i = 0; i < group.processes; i++) {
    for (const label of labels) {
      showProgress(`${group.name} on ${runtime.kind}: ${label} ${i + 1}/${group.processes}`);
      const args = group.series[label];
      results[label].push(runSeries(runtime, group.timed ? [...args, effort] : args, group.gc));
    }
  }
  showProgress("");
  return group.rows(results)
    .map((row) => ({ measurement: group.name, runtime: runtime.kind, ...row }));
}

/** Runs one process and returns its result. Exits if the process fails. */
function runSeries({ command: [command, ...before], gc }, args, wantsGc) {
  const flags = wantsGc ? [gc] : [];
  const { status, stdout, stderr } = spawnSync(command, [...before, ...flags, file, ...args], {
    encoding: "utf8",
  });
  if (status === 0) return JSON.parse(stdout);
  console.error(`\nCannot measure ${args.join(" ")}:\n${stderr}`);
  process.exit(1);
}

function showProgress(text) {
  if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${text}`);
}

function formatSummary(rows) {
  const count = (status) => rows.filter((row) => row.status === status).length;
  return `${count("met")} targets met, ${count("MISSED")} missed`;
}

function describeMachine() {
  return `Node ${process.version}, ${cpus().length} cores, load ${loadavg()[0].toFixed(1)}`;
}

function secondsSince(start) {
  return Math.round((performance.now() - start) / 1000);
}
