import { escapeControls, formatCount } from "../../analysis/text/strings.ts";
import { BrokenPipeError, CliError } from "./errors.ts";
import type { CliIo } from "./io.ts";

const BUFFER_CHARACTERS = 65_536;
const BROKEN_PIPE_CODES = ["EPIPE", "ERR_STREAM_DESTROYED", "ERR_STREAM_WRITE_AFTER_END"];

const PROGRESS_DELAY_MS = 1_000;
const PROGRESS_INTERVAL_MS = 250;
const ERASE_LINE = "\r\x1b[K";
const MIN_TEXT_WIDTH = 80;

/** Returns the options that fit an `EventFormatter` to standard output. */
export function getTextOptions(
  { columns, hasColor = false }: CliIo,
): { width?: number; color: boolean } {
  return {
    ...columns !== undefined && { width: Math.max(columns, MIN_TEXT_WIDTH) },
    color: hasColor,
  };
}

/**
 * Buffers standard output, and erases the progress line on standard error before other text is
 * written.
 */
export class Output {
  readonly #io: CliIo;
  #buffer = "";
  #nextProgressMs: number;
  #isProgressVisible = false;

  constructor(io: CliIo) {
    this.#io = io;
    this.#nextProgressMs = io.nowMs() + PROGRESS_DELAY_MS;
  }

  /** Buffers a line for standard output. Returns `true` if the caller should now flush. */
  append(line: string): boolean {
    this.#buffer += `${line}\n`;
    return this.#buffer.length >= BUFFER_CHARACTERS;
  }

  /** Writes lines to standard output, after any that are buffered. */
  async print(lines: Iterable<string>): Promise<void> {
    for (const line of lines) if (this.append(line)) await this.flush();
    await this.flush();
  }

  /**
   * Writes the buffered lines.
   *
   * @throws {BrokenPipeError} If the reader has closed the pipe.
   * @throws {CliError} If the write fails for another reason.
   */
  async flush(): Promise<void> {
    const text = this.#buffer;
    if (text === "") return;
    this.#buffer = "";
    if (this.#io.isTerminal.output) this.clearProgress();
    try {
      await this.#io.writeOutput(text);
    } catch (error) {
      const { code = "", message } = error as Error & { code?: string };
      if (BROKEN_PIPE_CODES.includes(code)) throw new BrokenPipeError();
      throw new CliError(`Cannot write to standard output: ${message}`);
    }
  }

  /** Writes a line to standard error, with control characters escaped. */
  printError(line: string): void {
    this.clearProgress();
    this.#io.writeError(`${escapeControls(line)}\n`);
  }

  /** Updates the progress line. It is shown only on a terminal, and only after the first second. */
  showProgress(bytes: number, totalBytes: number | undefined, events: number): void {
    if (!this.#io.isTerminal.error) return;
    const nowMs = this.#io.nowMs();
    if (nowMs < this.#nextProgressMs) return;
    this.#nextProgressMs = nowMs + PROGRESS_INTERVAL_MS;
    this.#isProgressVisible = true;
    const sizes = totalBytes === undefined ? [bytes] : [bytes, totalBytes];
    const megabytes = sizes.map((size) => (size / 1e6).toFixed(1)).join(" of ");
    this.#io.writeError(`${ERASE_LINE}${megabytes} MB, ${formatCount(events, "event")}`);
  }

  /** Erases the progress line. */
  clearProgress(): void {
    if (this.#isProgressVisible) this.#io.writeError(ERASE_LINE);
    this.#isProgressVisible = false;
  }
}
