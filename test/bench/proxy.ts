// Compares `kafka-wire proxy` with a relay that only copies bytes. A producer and then a consumer
// move the records through each.

import assert from "node:assert/strict";
import { type Command, type CommandCase, countMatches, timeServer, toCliArgs } from "./commands.ts";
import { type Dataset, VALUE_BYTES } from "./dataset.ts";
import type { Sample } from "./measure.ts";
import { createConsumeCommand, createProduceCommand } from "./produce_consume.ts";

/** The default of Java's producer. Larger batches would leave the proxy few requests to decode. */
const BATCH_BYTES = 16_384;

export const PROXY_CASE: CommandCase<Dataset> = {
  name: "CLI proxy",
  own(dataset, runtime) {
    const args = toCliArgs(runtime, "proxy", "-b", dataset.servers, "--port", "0");
    // A request has at most one batch for each partition.
    const requests = dataset.count * VALUE_BYTES / BATCH_BYTES / dataset.target.partitions;
    const pattern = /^Examined (?<count>[\d,]+) requests/gm;
    return createForwarder("kafka-wire", args, dataset, pattern, requests);
  },
  rival(dataset, { command }) {
    const args = [...command, "plain_relay_worker.js", dataset.servers];
    const bytes = 2 * dataset.count * VALUE_BYTES;
    return createForwarder("plain relay", args, dataset, /^(?<count>\d+) bytes/gm, bytes);
  },
};

/** The output must count at least `minimum`, which shows that the clients did not go around it. */
function createForwarder(
  library: string,
  args: readonly string[],
  dataset: Dataset,
  pattern: RegExp,
  minimum: number,
): Command {
  async function moveRecords(address: string): Promise<void> {
    // The plain relay does not replace the broker's address in responses.
    const connection = ["-b", address, "--redirect", `${dataset.servers} => ${address}`];
    const batching = ["--command-property", `batch.size=${BATCH_BYTES}`];
    await createProduceCommand(dataset, dataset.clientRuntime, [...connection, ...batching])
      .measure();
    await createConsumeCommand(dataset, dataset.clientRuntime, connection).measure();
  }
  async function measure(): Promise<Sample> {
    const { sample, output } = await timeServer(args, moveRecords);
    assert(countMatches(output, pattern) >= minimum, `${library} has missed traffic:\n${output}`);
    return sample;
  }
  return { library, args, measure };
}
