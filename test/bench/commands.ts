// Compares the CPU time of whole processes: the command-line tool, and another program.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { createReadStream, rmSync } from "node:fs";
import { Program } from "../support/program.ts";
import {
  APPLICATION,
  type Result,
  type Row,
  type Runtime,
  type Sample,
  type Settings,
  takeTurns,
} from "./measure.ts";
import { CONTROL, CORE, pinToCore, runTogether } from "./pairing.ts";

/**
 * `scale` multiplies the sizes of the large inputs. Two paired runs of one command differ by about
 * 4 %, so they need several rounds too. With `minRoundMs`, a short command runs several times in each.
 */
export const EFFORT = {
  full: { rounds: 3, pairedRounds: 4, minRoundMs: 4_000, scale: 1 },
  quick: { rounds: 1, pairedRounds: 1, minRoundMs: 0, scale: 0.1 },
};

/** Commands run in the application's folder, and by default print to this file. */
const OUTPUT = "output.txt";
/** JavaScript cannot read the CPU time of a child process, so the shell reports it. */
const TIMED = `LC_NUMERIC=C TIMEFORMAT="%U %S"; time "$@"`;

/** How a command runs. */
interface RunOptions {
  /** The file that it reads. */
  readonly input?: string;
  /** The file that it prints to. */
  readonly output?: string;
  /** Whether it shares a core with other commands. */
  readonly isPinned?: boolean;
  /** Kills it. */
  readonly signal?: AbortSignal | undefined;
}

/** One side of a comparison. */
export interface Command {
  readonly library: string;
  readonly args: readonly string[];
  /** Runs the command once, and throws unless its result is correct. */
  readonly measure: (options?: RunOptions) => Promise<Sample>;
}

/** The same work for kafka-wire and a rival. */
export interface CommandCase<Input> {
  readonly name: string;
  /** Whether its commands only read files, so that they can run at the same time on one core. */
  readonly isCpuBound?: boolean;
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
  // A control costs as much as another runtime, so only one case of an input has it.
  const controlled = cases.find((it) => it.isCpuBound);
  for (const it of cases) {
    const sides = runtimes.map((runtime) => [it.own(input, runtime), it.rival(input, runtime)]);
    // A rival that is the same for all runtimes runs only once.
    const commands = new Map(sides.flat().map((command) => [command.args.join(" "), command]));
    if (it === controlled) commands.set(CONTROL, sides[0]![0]!);
    const results = await measureCommands(commands, effort, Boolean(it.isCpuBound && CORE));
    const find = (key: string) => results.find(({ library }) => library === key);
    const rows = runtimes.map((runtime, index): Row => ({
      ...fields,
      name: it.name,
      runtime: runtime.name,
      results: sides[index]!.map(({ library, args }) => ({ ...find(args.join(" "))!, library })),
      control: index === 0 ? find(CONTROL) : undefined,
    }));
    report(it.name, rows);
  }
}

/** Returns a result for each command, whose `library` is the command's key. */
async function measureCommands(
  commands: ReadonlyMap<string, Command>,
  effort: Settings["effort"],
  isPinned: boolean,
): Promise<Result[]> {
  const { rounds, pairedRounds, minRoundMs } = EFFORT[effort];
  using stack = new DisposableStack();
  const samplers = new Map([...commands].map(([key, { measure }], index) => {
    const output = isPinned ? `${index}-${OUTPUT}` : OUTPUT;
    stack.defer(() => rmSync(`${APPLICATION}/${output}`, { force: true }));
    return [key, (signal?: AbortSignal) => measure({ output, isPinned, signal })];
  }));
  return await (isPinned
    ? runTogether(pairedRounds, minRoundMs, samplers)
    : takeTurns(rounds, samplers));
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
  async function measure(options?: RunOptions): Promise<Sample> {
    const sample = await timeCommand(args, options);
    const found = await countInOutput(pattern, options?.output);
    assert(
      found > 0 && Math.abs(found - count) <= tolerance * count,
      `${args.join(" ")} printed ${found} of ${count} messages or records`,
    );
    return sample;
  }
  return { library, args, measure };
}

/** Runs a command, and returns its CPU time. */
export async function timeCommand(
  args: readonly string[],
  { input = "/dev/null", output = OUTPUT, isPinned, signal }: RunOptions = {},
): Promise<Sample> {
  const program = startTimed(`exec <${input} >${output}`, isPinned ? pinToCore(args) : args);
  const kill = () => program.signal("SIGKILL");
  signal?.addEventListener("abort", kill);
  await program.finish().finally(() => signal?.removeEventListener("abort", kill));
  return parseTime(program.stderr);
}

/**
 * Runs a server until `use` has finished with the address in its first line, and then presses
 * Ctrl-C. Returns its CPU time and its output.
 */
export async function timeServer(
  args: readonly string[],
  use: (address: string) => Promise<void>,
): Promise<{ sample: Sample; output: string }> {
  const server = startTimed("trap : INT", args);
  try {
    await use(await server.nextLine());
    await server.interrupt();
  } finally {
    await server.kill("SIGKILL");
  }
  return { sample: parseTime(server.stderr), output: server.lines.join("\n") };
}

/** Starts a command after a line of shell code. */
function startTimed(setUp: string, args: readonly string[]): Program {
  return new Program("bash", ["-c", `cd ${APPLICATION}; ${setUp}; ${TIMED}`, "bash", ...args]);
}

function parseTime(stderr: string): Sample {
  const [user, system] = stderr.trim().split(/\s/).slice(-2).map(Number);
  return { cpuMicros: (user! + system!) * 1e6 };
}

/** Counts the matches in the last output of `timeCommand`, which can be too long for one string. */
export async function countInOutput(pattern: RegExp, output = OUTPUT): Promise<number> {
  const options = { encoding: "utf8", highWaterMark: 1 << 20 } as const;
  let count = 0;
  let rest = "";
  for await (const chunk of createReadStream(`${APPLICATION}/${output}`, options)) {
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
