import { formatCount } from "../../../capture/format.ts";
import { PRODUCER_OPTIONS, type ProducerOptions } from "../../../client/producer/options.ts";
import { connectProducer } from "../../../client/producer/producer.ts";
import type { Producer, ProducerRecord } from "../../../client/producer/types.ts";
import { canaryPartitioner } from "../../../proposals/pods/partitioner.ts";
import { type Arguments, MAX_INT32 } from "../arguments.ts";
import { CliError, ExitStatus } from "../errors.ts";
import { readFile } from "../files.ts";
import type { CliIo } from "../io.ts";
import type { Output } from "../output.ts";
import { runInterruptibly, waitForAbort } from "../signals.ts";
import { describeError } from "./errors.ts";
import { parseCanaryOptions, readClientOptions, validateRecordArguments } from "./options.ts";
import { parseJsonRecord, parsePlainRecord, readLines } from "./parse_records.ts";
import { CLOSE_TIMEOUT_MS, Session } from "./session.ts";

/** A line of JSON can be this many times as long as its record, if that has many empty headers. */
const MAX_EXPANSION = 16;
const MAX_LISTED_FAILURES = 5;

/** Returns the record of a line, or `undefined` to skip it. */
type LineParser = (line: Uint8Array) => ProducerRecord | undefined;

/** Runs `kafka-wire produce` and returns its exit status. */
export function runProduce(args: Arguments, io: CliIo, output: Output): Promise<number> {
  validateRecordArguments(args);
  const parse = createLineParser(args);
  const options = readProducerOptions(args);
  const session = new Session(io, output);
  const { maxRequestSize = PRODUCER_OPTIONS.maxRequestSize.defaultValue as number } = options;
  return runInterruptibly(async (stop) => {
    const producer = await session.connect(connectProducer, options, stop.signal);
    const sender = new LineSender(producer, stop);
    const lines = readLines(readFile(io, "-"), MAX_EXPANSION * maxRequestSize);
    const sending = Promise.race([sender.sendAll(lines, parse), waitForAbort(stop.signal)]);
    await session.explainWaits(sending, () => sender.describeWait());
    await producer.close({ timeoutMs: CLOSE_TIMEOUT_MS });
    const failures = sender.describeFailures();
    for (const line of failures) output.printError(line);
    if (failures.length > 0) return ExitStatus.FAILURE;
    return stop.signal.aborted ? ExitStatus.INTERRUPTED : ExitStatus.SUCCESS;
  });
}

function readProducerOptions(args: Arguments): ProducerOptions {
  const options = readClientOptions(args, PRODUCER_OPTIONS);
  // Connecting would also fence the application that the properties belong to.
  if (options.transactionalId !== undefined) {
    throw args.usageError("This command does not use transactions. Remove transactional.id.");
  }
  const [timeoutMs] = args.getIntegers("timeout", 1, MAX_INT32);
  const canary = parseCanaryOptions(args);
  return {
    ...options,
    ...(timeoutMs !== undefined && { deliveryTimeoutMs: timeoutMs, maxBlockMs: timeoutMs }),
    ...(canary && { partitioner: canaryPartitioner(canary) }),
  };
}

function createLineParser(args: Arguments): LineParser {
  args.requireCombination("ignore-partition", "ndjson");
  const topic = args.get("topic");
  if (!args.has("ndjson")) {
    if (topic === undefined) throw args.usageError("Missing --topic.");
    const [separator] = args.getAll("key-separator").map((text) => new TextEncoder().encode(text));
    return (line) => {
      const record = parsePlainRecord(line, separator);
      return record && { topic, key: record.key, value: record.value };
    };
  }
  // A line's partition would bypass the canary partitioner.
  const ignoresPartition = args.has("ignore-partition") || args.has("canary-interval");
  return (line) => {
    const record = parseJsonRecord(line);
    if (!record) return undefined;
    const name = topic ?? record.topic;
    if (name === undefined) throw new CliError("It has no topic, and --topic is not set.");
    return { ...record, topic: name, ...(ignoresPartition && { partition: undefined }) };
  };
}

/** Sends lines until one fails or it is stopped, and remembers what became of them. */
class LineSender {
  readonly #producer: Producer;
  readonly #stop: AbortController;
  /** The failures with the lowest line numbers, in order. */
  readonly #firstFailures: { readonly lineNumber: number; readonly message: string }[] = [];
  #lineCount = 0;
  #writtenCount = 0;
  #failedCount = 0;

  constructor(producer: Producer, stop: AbortController) {
    this.#producer = producer;
    this.#stop = stop;
  }

  async sendAll(chunks: AsyncIterable<readonly Uint8Array[]>, parse: LineParser): Promise<void> {
    const producer = this.#producer;
    const { signal } = this.#stop;
    try {
      for await (const lines of chunks) {
        for (const line of lines) {
          // This wait also lets a record that was rejected at once stop the next line. `sendAll`
          // needs no wait, but reports a failure only after all other records have settled.
          await producer.ready();
          if (signal.aborted) return;
          const record = parse(line);
          const lineNumber = ++this.#lineCount;
          if (!record) continue;
          producer.send(record).then(
            () => this.#writtenCount++,
            (error) => this.#fail(lineNumber, describeError(error)),
          );
        }
      }
      await producer.flush();
    } catch (error) {
      if (!signal.aborted) this.#fail(++this.#lineCount, describeError(error as Error));
    }
  }

  /** Returns what the command is waiting for, until the first record has been written. */
  describeWait(): string | undefined {
    if (this.#writtenCount > 0) return undefined;
    return this.#lineCount === 0
      ? "lines on standard input. Each is sent as a record"
      : "a broker to acknowledge the first record";
  }

  /** Returns the lines to print about the failures, or none if there were none. */
  describeFailures(): string[] {
    if (this.#failedCount === 0) return [];
    return [
      ...this.#firstFailures.map(({ lineNumber, message }) => `Line ${lineNumber}: ${message}`),
      `Stopped after line ${this.#lineCount}: ${formatCount(this.#writtenCount, "record")} ` +
      `written, ${this.#failedCount} failed.`,
    ];
  }

  #fail(lineNumber: number, message: string): void {
    this.#failedCount++;
    this.#firstFailures.push({ lineNumber, message });
    this.#firstFailures.sort((a, b) => a.lineNumber - b.lineNumber).splice(MAX_LISTED_FAILURES);
    this.#stop.abort();
  }
}
