import { PRODUCER_OPTIONS, type ProducerOptions } from "../../../client/producer/options.ts";
import { connectProducer } from "../../../client/producer/producer.ts";
import { canaryPartitioner } from "../../../proposals/pods/partitioner.ts";
import { type Arguments, MAX_INT32 } from "../arguments.ts";
import { CliError, ExitStatus } from "../errors.ts";
import { readFile } from "../files.ts";
import type { CliIo } from "../io.ts";
import type { Output } from "../output.ts";
import { runInterruptibly, waitForAbort } from "../signals.ts";
import { type LineParser, LineSender } from "./line_sender.ts";
import { parseCanaryOptions, readClientOptions, validateRecordArguments } from "./options.ts";
import { parseJsonRecord, parsePlainRecord, readLines } from "./parse_records.ts";
import { Session } from "./session.ts";

/** A line of JSON can be this many times as long as its record, if that has many empty headers. */
const MAX_EXPANSION = 16;

/** Runs `kafka-wire produce` and returns its exit status. */
export function runProduce(args: Arguments, io: CliIo, output: Output): Promise<number> {
  validateRecordArguments(args);
  const parse = createLineParser(args);
  const options = readProducerOptions(args);
  const session = new Session(io, output);
  const { maxRequestSize = PRODUCER_OPTIONS.maxRequestSize.defaultValue as number } = options;
  return runInterruptibly(async (stop) => {
    const producer = await session.connect(connectProducer, options, stop.signal);
    const sender = new LineSender(producer, parse, stop);
    const lines = readLines(readFile(io, "-"), MAX_EXPANSION * maxRequestSize);
    const sending = Promise.race([sender.sendAll(lines), waitForAbort(stop.signal)]);
    await session.explainWaits(sending, () => sender.describeWait());
    const failures = await sender.close();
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
