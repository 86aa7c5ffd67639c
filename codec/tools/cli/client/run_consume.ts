import { connectConsumer } from "../../../client/consumer/consumer.ts";
import { CONSUMER_OPTIONS, type ConsumerOptions } from "../../../client/consumer/options.ts";
import type { ConsumerRecord } from "../../../client/consumer/types.ts";
import { canaryAssignor } from "../../../proposals/pods/assignor.ts";
import { type Arguments, MAX_INT32 } from "../arguments.ts";
import { BrokenPipeError, ExitStatus } from "../errors.ts";
import { decompressors } from "../input.ts";
import type { CliIo } from "../io.ts";
import type { Output } from "../output.ts";
import { runInterruptibly, waitForAbort } from "../signals.ts";
import { rethrowAsCliError } from "./errors.ts";
import { parseCanaryOptions, readClientOptions, validateRecordArguments } from "./options.ts";
import { formatJsonRecord, formatPlainRecord } from "./record_lines.ts";
import { CLOSE_TIMEOUT_MS, connectUnlessStopped, reportEvents } from "./session.ts";

/** Runs `kafka-wire consume` and returns its exit status. */
export function runConsume(args: Arguments, io: CliIo, output: Output): Promise<number> {
  validateRecordArguments(args);
  const options = {
    ...readConsumerOptions(args),
    ...io.clock && { clock: io.clock },
    onEvent: reportEvents(output, args.has("verbose")),
  };
  const commits = options.groupId !== undefined && options.enableAutoCommit !== false;
  const [maxMessages = Infinity] = args.getIntegers("max-messages", 1, Number.MAX_SAFE_INTEGER);
  const [idleMs] = args.getIntegers("timeout-ms", 1, MAX_INT32);
  const [separator] = args.getAll("key-separator").map((text) => new TextEncoder().encode(text));
  const format = args.has("ndjson")
    ? formatJsonRecord
    : (record: ConsumerRecord) => formatPlainRecord(record, separator, io.isTerminal.output);

  return runInterruptibly(async (stop) => {
    const connect = (signal: AbortSignal) => connectConsumer({ ...options, signal });
    const consumer = await connectUnlessStopped(connect, stop.signal);
    if (!consumer) return ExitStatus.SUCCESS;

    // An outage must not look like a topic without records.
    let stall: Error | undefined;
    const handleIdle = () => {
      stall = consumer.status().error;
      stop.abort();
    };
    const startIdleTimer = () => idleMs && setTimeout(handleIdle, idleMs);
    const printAll = async () => {
      let remaining = maxMessages;
      let timer = startIdleTimer();
      try {
        // Requesting the next batch finishes this one, so that waits for standard output.
        for await (const batch of consumer.batches()) {
          clearTimeout(timer);
          const records = batch.records.slice(0, remaining);
          await output.print(records.map(format));
          remaining -= records.length;
          if (remaining === 0) return commits && await consumer.commit(records.at(-1));
          timer = startIdleTimer();
        }
      } finally {
        clearTimeout(timer);
      }
    };

    const [printed] = await Promise.allSettled([
      Promise.race([printAll(), waitForAbort(stop.signal)]),
    ]);
    const [closed] = await Promise.allSettled([consumer.close({ timeoutMs: CLOSE_TIMEOUT_MS })]);
    if (printed.status === "rejected" && !(printed.reason instanceof BrokenPipeError)) {
      rethrowAsCliError(printed.reason);
    }
    if (stall) rethrowAsCliError(stall);
    if (closed.status === "rejected") rethrowAsCliError(closed.reason);
    return ExitStatus.SUCCESS;
  });
}

function readConsumerOptions(args: Arguments): ConsumerOptions {
  const topics = args.getAll("topic");
  if (topics.length === 0) throw args.usageError("Missing --topic.");
  args.requireCombination("offset", "partition");
  args.rejectCombination("offset", "from-beginning");
  const options = readClientOptions(args, CONSUMER_OPTIONS);
  const groupId = args.get("group") ?? options.groupId;
  for (const name of ["partition", "until-end"]) {
    if (groupId === undefined || !args.has(name)) continue;
    throw args.usageError(`--${name} cannot be used with --group or group.id.`);
  }
  const canary = parseCanaryOptions(args);
  if (canary && (groupId === undefined || options.groupProtocol === "consumer")) {
    throw args.usageError("--canary-interval requires --group, with the classic group.protocol.");
  }
  const [partition] = args.getIntegers("partition", 0, MAX_INT32);
  const [offset] = args.getIntegers("offset", 0, Number.MAX_SAFE_INTEGER);
  const isFromBeginning = args.has("from-beginning") || args.has("until-end");
  return {
    ...options,
    decompressors,
    // The default is that of Kafka's console consumer, and not the library's.
    autoOffsetReset: isFromBeginning ? "earliest" : options.autoOffsetReset ?? "latest",
    ...(partition === undefined
      ? { topics }
      : { partitions: topics.map((topic) => ({ topic, partition })) }),
    ...(offset !== undefined && { from: BigInt(offset) }),
    ...(args.has("until-end") && { until: "end" }),
    ...(groupId !== undefined && { groupId }),
    ...(canary && { partitionAssignmentStrategy: [canaryAssignor(canary)] }),
  };
}
