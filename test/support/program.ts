import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { DENO_RUN } from "../docs/run_example.ts";

/** The `deno` on the path is a wrapper script, which would hide the exit code after a signal. */
export const DENO: string = execFileSync("deno", ["eval", "console.log(Deno.execPath())"])
  .toString().trim();

/** A child process that runs alongside a test. */
export class Program {
  static readonly #running = new Set<Program>();
  /** The lines of standard output so far. */
  readonly lines: string[] = [];
  /** Called with each line of standard output. */
  onLine: (line: string) => void = () => {};
  readonly #child: ChildProcess;
  readonly #closed: Promise<unknown>;
  #stderr = "";

  /** Starts a program from docs/examples. */
  static startExample(file: string, ...args: readonly string[]): Program {
    return new Program(DENO, [...DENO_RUN, `docs/examples/${file}`, ...args]);
  }

  /** Kills the programs that a failed test left running, and returns their number. */
  static async killAll(): Promise<number> {
    const killed = [...Program.#running].map((program) => program.kill("SIGKILL"));
    return (await Promise.all(killed)).length;
  }

  constructor(command: string, args: readonly string[], env = process.env) {
    const child = spawn(command, args, { env, detached: true });
    createInterface({ input: child.stdout }).on("line", (line) => {
      this.lines.push(line);
      this.onLine(line);
    });
    child.stderr.on("data", (text) => this.#stderr += text);
    child.stdin.on("error", () => {}); // `finish` reports why the program has exited.
    this.#child = child;
    this.#closed = once(child, "close").then(() => Program.#running.delete(this));
    Program.#running.add(this);
  }

  /** The standard error so far. */
  get stderr(): string {
    return this.#stderr;
  }

  write(lines: readonly string[]): this {
    this.#child.stdin!.write(lines.map((line) => `${line}\n`).join(""));
    return this;
  }

  /** Returns the next line of standard output, in place of `onLine`. Rejects if the program exits. */
  nextLine(): Promise<string> {
    return new Promise((resolve, reject) => {
      this.onLine = resolve;
      this.#closed.then(
        () => reject(new Error(`The program has exited:\n${this.#stderr}`)),
        reject,
      );
    });
  }

  /** Closes standard input, waits for a successful exit and returns the output. */
  async finish(): Promise<string[]> {
    this.#child.stdin!.end();
    await this.#closed;
    this.throwIfFailed();
    return this.lines;
  }

  /** Throws if the program has exited without success. */
  throwIfFailed(): void {
    const { exitCode, spawnargs } = this.#child;
    if (Program.#running.has(this) || exitCode === 0) return;
    throw new Error(`${spawnargs.join(" ")} exited with ${exitCode}:\n${this.#stderr}`);
  }

  /** Presses Ctrl-C and waits for a successful exit. */
  async interrupt(): Promise<void> {
    await this.kill("SIGINT");
    await this.finish();
  }

  /** Sends a signal to the program and its children. */
  signal(signal: NodeJS.Signals): void {
    const { pid, exitCode, signalCode } = this.#child;
    if (exitCode === null && signalCode === null) process.kill(-pid!, signal);
  }

  /** Sends a signal, and waits until the program and its children have exited. */
  async kill(signal: NodeJS.Signals): Promise<void> {
    this.signal(signal);
    await this.#closed;
  }
}
