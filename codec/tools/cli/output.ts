import { escapeControls, wrap } from "../../analysis/text/strings.ts";
import { formatCount } from "../../capture/format.ts";
import { BrokenPipeError, CliError } from "./errors.ts";
import type { CliIo } from "./io.ts";

const FLUSH_BYTES = 65_536;
/** A UTF-16 code unit takes at most three bytes in UTF-8. */
const MAX_BYTES_PER_CHARACTER = 3;
const LINE_FEED = 0x0a;
const NO_BYTES = new Uint8Array(0);
const UTF8 = new TextEncoder();
const BROKEN_PIPE_CODES = ["EPIPE", "ERR_STREAM_DESTROYED", "ERR_STREAM_WRITE_AFTER_END"];

const PROGRESS_DELAY_MS = 1_000;
const PROGRESS_INTERVAL_MS = 250;
const ERASE_LINE = "\r\x1b[K";
const MIN_TEXT_WIDTH = 80;
const MAX_PROSE_WIDTH = 100;

/**
 * A line without its line feed. An array has bytes that were not worth joining. A line that could be
 * too long for memory is generated in parts.
 */
export type Line = string | Uint8Array | Uint8Array[] | Generator<string | Uint8Array>;

/** Returns whether a line is in one piece. */
export function isWhole(line: Line): line is string | Uint8Array {
  return typeof line === "string" || ArrayBuffer.isView(line);
}

/**
 * Buffers standard output, and erases the progress line on standard error before other text is
 * written.
 */
export class Output {
  readonly #io: CliIo;
  #buffer = new Uint8Array(0);
  #length = 0;
  #nextProgressMs: number;
  #isProgressVisible = false;

  constructor(io: CliIo) {
    this.#io = io;
    this.#nextProgressMs = io.nowMs() + PROGRESS_DELAY_MS;
  }

  /** The width at which findings are wrapped. */
  get proseWidth(): number {
    return Math.min(this.#io.columns ?? MAX_PROSE_WIDTH, MAX_PROSE_WIDTH);
  }

  /** The options that fit an `EventFormatter` to standard output. */
  get textOptions(): { width?: number; color: boolean } {
    const { columns, hasColor: color = false } = this.#io;
    return columns === undefined ? { color } : { width: Math.max(columns, MIN_TEXT_WIDTH), color };
  }

  /** Buffers a line for standard output. Returns `true` if the caller should now flush. */
  append(line: string | Uint8Array): boolean {
    this.#appendPart(line);
    this.#buffer[this.#length++] = LINE_FEED;
    return this.#length >= FLUSH_BYTES;
  }

  /** Buffers a part of a line, and leaves room for a line feed. */
  #appendPart(part: string | Uint8Array): void {
    const isText = typeof part === "string";
    const capacity = this.#length + (isText ? MAX_BYTES_PER_CHARACTER : 1) * part.length + 1;
    if (capacity > this.#buffer.length) {
      const buffered = this.#buffer.subarray(0, this.#length);
      this.#buffer = new Uint8Array(capacity + Math.max(this.#length, 2 * FLUSH_BYTES));
      this.#buffer.set(buffered);
    }
    // Encoding each line is up to five times as fast as joining them first, because one character
    // outside Latin-1 would put the whole text on the encoder's slow path.
    if (isText) this.#length += UTF8.encodeInto(part, this.#buffer.subarray(this.#length)).written;
    else {
      this.#buffer.set(part, this.#length);
      this.#length += part.length;
    }
  }

  /** Writes lines to standard output, after any that are buffered. */
  async print(lines: Iterable<Line>): Promise<void> {
    for (const line of lines) {
      if (isWhole(line)) this.append(line);
      else {
        let start = this.#length;
        for (const part of line) {
          // Only a long line is split between writes, so that stopping rarely leaves half a line.
          if (this.#length - start >= FLUSH_BYTES) {
            await this.flush();
            start = 0;
          }
          this.#appendPart(part);
        }
        this.append(NO_BYTES);
      }
      if (this.#length >= FLUSH_BYTES) await this.flush();
    }
    await this.flush();
  }

  /**
   * Writes the buffered lines.
   *
   * @throws {BrokenPipeError} If the reader has closed the pipe.
   * @throws {CliError} If the write fails for another reason.
   */
  async flush(): Promise<void> {
    if (this.#length === 0) return;
    const bytes = this.#buffer.subarray(0, this.#length);
    // The stream may keep these bytes, so the buffer is not reused.
    this.#buffer = new Uint8Array(0);
    this.#length = 0;
    if (this.#io.isTerminal.output) this.clearProgress();
    try {
      await this.#io.writeOutput(bytes);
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

  /**
   * Prints what a result lacks. The notes are part of a report in text, so that they are saved with
   * it. Any other output may be read by a program, and they go to standard error.
   */
  async printNotes(notes: readonly string[], isReport: boolean): Promise<void> {
    if (isReport) {
      await this.print(
        notes.flatMap((note) => ["", ...wrap(escapeControls(note), "", "", this.proseWidth)]),
      );
    } else for (const note of notes) this.printError(note);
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
