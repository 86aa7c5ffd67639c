import { formatCount } from "../../../capture/format.ts";
import { SendAllError } from "../../../client/producer/send_all_error.ts";
import type { Producer, ProducerRecord } from "../../../client/producer/types.ts";
import { describeError } from "./errors.ts";
import { CLOSE_TIMEOUT_MS } from "./session.ts";

const MAX_LISTED_FAILURES = 5;

/** Returns the record of a line, or `undefined` to skip it. */
export type LineParser = (line: Uint8Array) => ProducerRecord | undefined;

/** Sends lines until one fails or it is stopped, and remembers what became of them. */
export class LineSender {
  readonly #producer: Producer;
  readonly #parse: LineParser;
  readonly #stop: AbortController;
  /** The calls of `sendAll` that wait for acknowledgements. */
  readonly #calls = new Set<Promise<unknown>>();
  /** The failures with the lowest line numbers, in order. */
  readonly #firstFailures: { readonly lineNumber: number; readonly message: string }[] = [];
  #lineCount = 0;
  /** The line that `sendAll` has received, until it asks for the next. */
  #offeredLine = 0;
  #failedCount = 0;
  #isClosing = false;

  constructor(producer: Producer, parse: LineParser, stop: AbortController) {
    this.#producer = producer;
    this.#parse = parse;
    this.#stop = stop;
  }

  async sendAll(chunks: AsyncIterable<readonly Uint8Array[]>): Promise<void> {
    const { signal } = this.#stop;
    try {
      for await (const lines of chunks) {
        // An earlier call reports its failure only when all its other records have settled.
        if (this.#producer.metrics().recordErrors > 0) this.#stop.abort();
        if (!signal.aborted) await this.#sendChunk(lines);
        if (signal.aborted) return;
      }
      await this.#producer.flush();
    } catch (error) {
      if (!signal.aborted) this.#fail(++this.#lineCount, error);
    }
  }

  /**
   * Resolves once the producer has taken the lines. Starting the next chunk sooner could change the
   * order, and waiting for the acknowledgements would leave a distant link idle.
   */
  #sendChunk(lines: readonly Uint8Array[]): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const lineNumbers: number[] = [];
    const call = this.#producer.sendAll(this.#readRecords(lines, lineNumbers, resolve))
      .catch((error) => this.#handleFailure(error, lineNumbers))
      .finally(() => {
        this.#calls.delete(call);
        resolve();
      });
    this.#calls.add(call);
    return promise;
  }

  *#readRecords(lines: readonly Uint8Array[], lineNumbers: number[], onEnd: () => void) {
    let hasEnded = false;
    try {
      for (const line of lines) {
        if (this.#stop.signal.aborted) return;
        this.#lineCount++;
        const record = this.#parse(line);
        if (!record) continue;
        lineNumbers.push(this.#offeredLine = this.#lineCount);
        yield record;
        this.#offeredLine = 0;
      }
      hasEnded = true;
    } catch (error) {
      this.#fail(this.#lineCount, error);
    } finally {
      // `sendAll` closes its source as soon as a record fails, but rejects only after the others.
      if (!hasEnded) this.#stop.abort();
      onEnd();
    }
  }

  #handleFailure(error: unknown, lineNumbers: readonly number[]): void {
    const failures = error instanceof SendAllError ? error.failures : [];
    for (const { index, error } of failures) {
      const lineNumber = lineNumbers[index]!;
      // The last line may still have been waiting for space. It then counts as not read.
      const isUnread = lineNumber === this.#offeredLine && error.sent === "no" &&
        (error.reason === "ABORTED" || error.reason === "CLOSED");
      if (isUnread) this.#lineCount--;
      else this.#fail(lineNumber, error);
    }
    // The producer itself has failed.
    if (failures.length === 0 && !this.#isClosing) this.#fail(++this.#lineCount, error);
  }

  /** Returns what the command is waiting for, until the first record has been written. */
  describeWait(): string | undefined {
    if (this.#producer.metrics().recordsSent > 0) return undefined;
    return this.#lineCount === 0
      ? "lines on standard input. Each is sent as a record"
      : "a broker to acknowledge the first record";
  }

  /** Closes the producer, and returns the lines to print about the failures, if any. */
  async close(): Promise<string[]> {
    this.#isClosing = true;
    await this.#producer.close({ timeoutMs: CLOSE_TIMEOUT_MS });
    await Promise.all(this.#calls);
    if (this.#failedCount === 0) return [];
    const written = formatCount(this.#producer.metrics().recordsSent, "record");
    return [
      ...this.#firstFailures.map(({ lineNumber, message }) => `Line ${lineNumber}: ${message}`),
      `Stopped after line ${this.#lineCount}: ${written} written, ${this.#failedCount} failed.`,
    ];
  }

  #fail(lineNumber: number, error: unknown): void {
    this.#failedCount++;
    this.#firstFailures.push({ lineNumber, message: describeError(error as Error) });
    this.#firstFailures.sort((a, b) => a.lineNumber - b.lineNumber).splice(MAX_LISTED_FAILURES);
    this.#stop.abort();
  }
}
