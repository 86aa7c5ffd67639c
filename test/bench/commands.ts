// Compares the CPU time of whole processes: the command-line tool, and another program.

import assert from "node:assert/strict";
import { execFile, spawnSync } from "node:child_process";
import { createReadStream, rmSync } from "node:fs";
import { promisify } from "node:util";
import { Program } from "../support/program.ts";
import {
  APPLICATION,
  type Row,
  type Runtime,
  type Sample,
  type Settings,
  takeTurns,
} from "./measure.ts";

/** `scale` multiplies the sizes of the large inputs. */
export const EFFORT = { full: { rounds: 3, scale: 1 }, quick: { rounds: 1, scale: 0.1 } };

/** Commands run in the application's folder, and print to this file. */
const OUTPUT = "output.txt";
/** JavaScript cannot read the CPU time of a child process, so the shell reports it. */
const TIMED = `LC_NUMERIC=C TIMEFORMAT="%U %S"; time "$@"`;

/** One side of a comparison. */
export interface Command {
  readonly library: string;
  readonly args: readonly string[];
  /** Runs the command once, and throws unless its result is correct. */
  readonly measure: () => Promise<Sample>;
}

/** The same work for kafka-wire and a rival. */
export interface CommandCase<Input> {
  readonly name: string;
  readonly own: (input: Input, runtime: Runtime) => Command;
  readonly rival: (input: Input, runtime: Runtime) => Command;
}

/** What a correct output contains. */
export interface Expectation {
  /** A match counts as 1, or as the number in its group `count`. */
  readonly pattern: RegExp;
  readonly count: number;
  /** The fraction by which the count may differ. Defaults to 0. */
  readonly tolerance?: number;
}

/** Measures cases that share an input on every runtime, and reports their rows. */
export async function compareCommands<Input>(
  { runtimes, effort, report }: Settings,
  cases: readonly CommandCase<Input>[],
  input: Input,
  fields: Pick<Row, "section" | "inputBytes">,
): Promise<void> {
  const listCommands = ({ own, rival }: CommandCase<Input>, runtime: Runtime): Command[] => [
    own(input, runtime),
    rival(input, runtime),
  ];
  // A command that several rows share runs only once in each round.
  const commands = cases.flatMap((it) => runtimes.flatMap((runtime) => listCommands(it, runtime)));
  const samplers = new Map(commands.map(({ args, measure }) => [args.join(" "), measure]));
  const results = await takeTurns(EFFORT[effort].rounds, samplers);
  rmSync(`${APPLICATION}/${OUTPUT}`, { force: true });

  for (const it of cases) {
    const rows = runtimes.map((runtime): Row => ({
      ...fields,
      name: it.name,
      runtime: runtime.name,
      results: listCommands(it, runtime).map(({ library, args }) => ({
        library,
        samples: results.find((result) => result.library === args.join(" "))!.samples,
      })),
    }));
    report(it.name, rows);
  }
}

/** Returns the command line that runs the installed `kafka-wire`. */
export function toCliArgs({ command }: Pick<Runtime, "command">, ...args: string[]): string[] {
  return [...command, "node_modules/kafka-wire/dist/kafka-wire.js", ...args];
}

/** Returns a command whose result is what it prints. */
export function createPrinter(
  library: string,
  args: readonly string[],
  { pattern, count, tolerance = 0 }: Expectation,
): Command {
  async function measure(): Promise<Sample> {
    const sample = await timeCommand(args);
    const found = await countInOutput(pattern);
    assert(
      found > 0 && Math.abs(found - count) <= tolerance * count,
      `${args.join(" ")} printed ${found} of ${count} messages or records`,
    );
    return sample;
  }
  return { library, args, measure };
}

/** Runs a command that reads the file `input`, and returns its CPU time. */
export async function timeCommand(args: readonly string[], input = "/dev/null"): Promise<Sample> {
  const shell = ["-c", `exec <${input} >${OUTPUT}; ${TIMED}`, "bash", ...args];
  const { stderr } = await promisify(execFile)("bash", shell, { cwd: APPLICATION });
  return parseTime(stderr);
}

/**
 * Runs a server until `use` has finished with the address in its first line, and then presses
 * Ctrl-C. Returns its CPU time and its output.
 */
export async function timeServer(
  args: readonly string[],
  use: (address: string) => Promise<void>,
): Promise<{ sample: Sample; output: string }> {
  const shell = ["-c", `cd ${APPLICATION}; trap : INT; ${TIMED}`, "bash", ...args];
  const server = new Program("bash", shell);
  try {
    await use(await server.nextLine());
    await server.interrupt();
  } finally {
    await server.kill("SIGKILL");
  }
  return { sample: parseTime(server.stderr), output: server.lines.join("\n") };
}

function parseTime(stderr: string): Sample {
  const [user, system] = stderr.trim().split(/\s/).slice(-2).map(Number);
  return { cpuMicros: (user! + system!) * 1e6 };
}

/** Counts the matches in the last output of `timeCommand`, which can be too long for one string. */
export async function countInOutput(pattern: RegExp): Promise<number> {
  const options = { encoding: "utf8", highWaterMark: 1 << 20 } as const;
  let count = 0;
  let rest = "";
  for await (const chunk of createReadStream(`${APPLICATION}/${OUTPUT}`, options)) {
    const text = rest + chunk;
    const end = text.lastIndexOf("\n") + 1;
    count += countMatches(text.slice(0, end), pattern);
    rest = text.slice(end);
  }
  return count;
}

/** A match counts as 1, or as the number in its group `count`. */
export function countMatches(text: string, pattern: RegExp): number {
  let count = 0;
  for (const { groups } of text.matchAll(pattern)) {
    count += Number(groups?.["count"]?.replaceAll(",", "") ?? 1);
  }
  return count;
}

/** Returns a program's name and version, which is the first group of `pattern` in its output. */
export function findProgram(program: string, flag: string, pattern: RegExp): string {
  const version = pattern.exec(`${spawnSync(program, [flag]).stdout}`)?.[1];
  if (version) return `${program} ${version}`;
  throw new Error(
    `Some cases need ${program} on the PATH. Install it, for example with ` +
      `\`apt-get install ${program}\`, or select other cases with --only.`,
  );
}
