// Mutation testing of codec/client. docs/contributing.md describes its use.
//
// Each test first runs without a mutant, and records the mutants that would have made a difference
// to it. Each mutant then runs against only those tests, the most promising first, until one fails.

import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { dirname } from "node:path";
import process from "node:process";
import { parseArgs } from "node:util";
import { instrument, type Mutant } from "./instrument.ts";
import { bundle, Runner } from "./runner.ts";

const SOURCES = listFiles("codec/client", /\.ts$/);
/** The tests that need Node.js, but no more of Vitest than worker.ts provides. */
const NODE_TESTS = [
  "test/client/cluster_client/credentials.node.test.ts",
  "test/client/connection/credentials.node.test.ts",
  "test/client/oauth/client_credentials.node.test.ts",
  "test/client/properties.node.test.ts",
  "test/client/tracing.node.test.ts",
];
const TESTS = [...listFiles("test/client", /(?<!\.node|\.slow)\.test\.ts$/), ...NODE_TESTS];
/**
 * The folders whose code only some tests run, and the folders in test/client that have those tests.
 * The first match counts. Every client is built from the other folders, so they need all tests.
 */
const TEST_FOLDERS: Readonly<Record<string, readonly string[]>> = {
  "admin": ["admin"],
  "consumer/shared": ["consumer", "deployment", "producer", "share_consumer"],
  "consumer": ["consumer", "deployment", "java_vectors", "producer"],
  "dynamic_config": ["dynamic_config"],
  "producer": ["consumer", "deployment", "java_vectors", "producer"],
  "properties": [],
  "share_consumer": ["share_consumer"],
};
const CLOCK = "codec/testing/virtual_clock.ts";
const OUTPUT = "build/mutation";

interface Test {
  readonly index: number;
  readonly name: string;
  readonly steps: number;
  readonly cpuMs: number;
  /** The mutants that it has killed in this run. */
  readonly kills: Set<Mutant>;
}

interface Result extends Mutant {
  readonly killer?: string;
  readonly error?: string;
  /** How many tests a survivor has passed, and how many cover it. */
  readonly passed?: number;
  readonly covering?: number;
}

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    survivors: { type: "boolean", default: false },
    name: { type: "string", default: "" },
    seconds: { type: "string", default: "4" },
    workers: { type: "string", default: String(availableParallelism()) },
  },
});
const budgetMs = 1_000 * Number(options.seconds);
if (!(budgetMs > 0 && Number(options.workers) >= 1)) {
  throw new Error("--seconds and --workers must be positive numbers.");
}
const isTestPath = (path: string) => /^test\/|\.test\.ts$/.test(path);
const files = select(SOURCES, positionals.filter((path) => !isTestPath(path)));
const ownTests = TESTS.filter((test) => files.some((file) => isTestOf(file, test)));
const testFiles = positionals.some(isTestPath)
  ? select(TESTS, positionals.filter(isTestPath))
  : ownTests;
const hasAllTests = ownTests.every((test) => testFiles.includes(test)) && !options.name;

const mutants: Mutant[] = [];
const sources = new Map([...SOURCES, CLOCK].map((file) => [
  file,
  instrument(file, readFileSync(file, "utf8"), files.includes(file) ? mutants : undefined),
]));
const coverage = mutants.map((): Test[] => []);
const program = `${OUTPUT}/tests-${process.pid}.mjs`;
const runners = Array.from({ length: Number(options.workers) }, () => new Runner(program));
process.on("SIGINT", () => process.exit(130)).on("SIGTERM", () => process.exit(143));
process.on("exit", () => {
  for (const runner of runners) runner.stop();
  rmSync(program, { force: true });
});

await bundle(program, testFiles, sources);
const [names] = await Promise.all(runners.map((runner) => runner.start()));
const chosen = [...names!.entries()].filter(([, name]) => new RegExp(options.name).test(name));
if (chosen.length === 0) throw new Error(`No test's name matches "${options.name}".`);
log(`Recording which of ${mutants.length} mutants each of ${chosen.length} tests covers.`);
await distribute(chosen, async ([index, name], runner) => {
  const { error, steps, cpuMs, reached } = await runner.run({ test: index });
  if (error !== undefined) {
    process.exitCode = 1;
    return log(`Left out, because it fails without a mutant: ${name}\n${error}`);
  }
  const test = { index, name, steps, cpuMs, kills: new Set<Mutant>() };
  for (const id of reached) coverage[id]!.push(test);
});

for (const file of files) {
  const earlier = new Map(readResults(file).map((result) => [result.key, result]));
  const own = mutants.filter((mutant) => mutant.file === file);
  const results: Result[] = [];
  log(`Testing ${file}, which has ${own.length} mutants.`);
  await distribute(own, async (mutant, runner) => {
    const last = earlier.get(mutant.key);
    const isSkipped = options.survivors && last?.killer;
    const result = isSkipped ? undefined : await tryToKill(mutant, last?.killer, runner);
    // That a mutant survives a few tests says nothing against the result of all tests.
    const isConclusive = result && (result.killer || hasAllTests || !last);
    results.push(isConclusive ? result : { ...last, ...mutant });
  });
  mkdirSync(dirname(getResultPath(file)), { recursive: true });
  writeFileSync(getResultPath(file), JSON.stringify(results.sort((a, b) => a.id - b.id), null, 1));
  writeFileSync(`${OUTPUT}/survivors.txt`, formatSurvivors(SOURCES));
  writeFileSync(`${OUTPUT}/scores.txt`, formatScores(SOURCES));
}
console.log(`\n${files.length === 1 ? formatSurvivors(files) : ""}${formatScores(files)}`);
log(`Wrote scores.txt and survivors.txt to ${OUTPUT}.`);
process.exit();

async function tryToKill(
  mutant: Mutant,
  lastKiller: string | undefined,
  runner: Runner,
): Promise<Result> {
  const tests = rankTests(mutant, lastKiller);
  let passed = 0;
  let spentMs = 0;
  for (const test of tests) {
    if (spentMs > budgetMs) break;
    const maxSteps = 10 * test.steps + 500_000;
    const { error, cpuMs } = await runner.run({ test: test.index, mutant: mutant.id, maxSteps });
    spentMs += cpuMs;
    if (error === undefined) passed++;
    // The failure may be due to what an earlier mutant has left in a module's variables.
    else if ((await runner.run({ test: test.index })).error !== undefined) {
      log(`Restarting a worker, in which this test now fails without a mutant: ${test.name}`);
      await runner.start();
    } else {
      test.kills.add(mutant);
      return { ...mutant, killer: test.name, error: error.slice(0, 200) };
    }
  }
  return { ...mutant, passed, covering: tests.length };
}

/** Prefers tests that are quick, have killed mutants nearby, or cover code nearby that few do. */
function rankTests(mutant: Mutant, lastKiller: string | undefined): Test[] {
  const ratings = new Map<Test, number>();
  for (const other of mutants.filter(({ file }) => file === mutant.file)) {
    const tests = coverage[other.id]!;
    const closeness = 1 / (2 + Math.abs(other.line - mutant.line));
    for (const test of tests) {
      const rating = closeness * (1 / tests.length + Number(test.kills.has(other)));
      ratings.set(test, (ratings.get(test) ?? 0) + rating);
    }
  }
  const rate = (test: Test) =>
    test.name === lastKiller ? Infinity : ratings.get(test)! / (5 + test.cpuMs);
  return coverage[mutant.id]!.toSorted((a, b) => rate(b) - rate(a));
}

async function distribute<Item>(
  items: Item[],
  handle: (item: Item, runner: Runner) => Promise<void>,
): Promise<void> {
  const queue = items.values();
  await Promise.all(runners.map(async (runner) => {
    for (const item of queue) await handle(item, runner);
  }));
}

function formatSurvivors(files: string[]): string {
  return files.flatMap(readResults).filter(({ killer }) => !killer).map((result) => {
    const { file, line, change, passed, covering } = result;
    const note = covering === 0 ? "not covered" : `passed ${passed} of ${covering} tests`;
    return `${file}:${line}  ${change}  [${note}]\n`;
  }).join("");
}

function formatScores(files: string[]): string {
  const format = (name: string, results: Result[]) => {
    if (results.length === 0) return "";
    const killed = results.filter(({ killer }) => killer).length;
    const percent = (100 * killed / results.length).toFixed(1);
    return `${percent.padStart(5)} %  ${`${killed} of ${results.length}`.padStart(12)}  ${name}\n`;
  };
  return files.map((file) => format(file, readResults(file))).join("") +
    format("total", files.flatMap(readResults));
}

function getResultPath(file: string): string {
  return `${OUTPUT}/${file.replace("codec/client/", "")}.json`;
}

function readResults(file: string): Result[] {
  const path = getResultPath(file);
  return existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : [];
}

/** The files directly in test/client span several clients, so they count for every source. */
function isTestOf(source: string, test: string): boolean {
  const [, folders] = Object.entries(TEST_FOLDERS)
    .find(([folder]) => source.startsWith(`codec/client/${folder}/`)) ?? [];
  return !folders || dirname(test) === "test/client" ||
    folders.some((folder) => test.startsWith(`test/client/${folder}/`));
}

function listFiles(folder: string, pattern: RegExp): string[] {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => pattern.test(name)).sort().map((name) => `${folder}/${name}`);
}

/** Returns the files whose paths contain one of `parts`, or all files if there are no parts. */
function select(files: string[], parts: string[]): string[] {
  const unknown = parts.find((part) => !files.some((file) => file.includes(part)));
  if (unknown) throw new Error(`"${unknown}" matches none of these files:\n${files.join("\n")}`);
  return files.filter((file) => parts.length === 0 || parts.some((part) => file.includes(part)));
}

function log(message: string): void {
  console.log(`${process.uptime().toFixed(0).padStart(4)} s  ${message}`);
}
