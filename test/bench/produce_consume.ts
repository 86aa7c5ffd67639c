// Compares `kafka-wire produce` and `kafka-wire consume` with kcat.

import assert from "node:assert/strict";
import {
  type Command,
  type CommandCase,
  createPrinter,
  timeCommand,
  toCliArgs,
} from "./commands.ts";
import { type Dataset, KEY_SEPARATOR, LINES_FILE, VALUE_BYTES } from "./dataset.ts";
import type { Runtime, Sample } from "./measure.ts";

/** These make kcat do what kafka-wire does by default. */
const KCAT_PRODUCER = ["enable.idempotence=true", "acks=all", "partitioner=murmur2_random"];
const KCAT_CONSUMER = ["check.crcs=true"];

const LINE = new RegExp(`^\\d+${KEY_SEPARATOR}.{${VALUE_BYTES}}$`, "gm");

export const PRODUCE_AND_CONSUME_CASES: readonly CommandCase<Dataset>[] = [
  {
    name: "CLI produce",
    own: createProduceCommand,
    rival(dataset) {
      const args = ["-P", "-t", dataset.target.name, "-K", KEY_SEPARATOR];
      return createSender(dataset.kcat, toKcatArgs(dataset, KCAT_PRODUCER, args), dataset);
    },
  },
  {
    name: "CLI consume text",
    own: createConsumeCommand,
    rival: (dataset) =>
      createKcatConsumer(dataset, ["-t", dataset.text.name, "-K", KEY_SEPARATOR], LINE),
  },
  {
    name: "CLI consume binary as NDJSON",
    own({ servers, binary, count }, runtime) {
      const args = ["consume", "-b", servers, "-t", binary.name, "--until-end", "--ndjson"];
      const pattern = /"key":"\d+","valueBase64":"/g;
      return createPrinter("kafka-wire", toCliArgs(runtime, ...args), { pattern, count });
    },
    rival: (dataset) =>
      createKcatConsumer(dataset, ["-t", dataset.binary.name, "-J"], /"key":"\d+","payload":"/g),
  },
];

/** Returns the `kafka-wire produce` that sends the file of lines. */
export function createProduceCommand(
  dataset: Dataset,
  runtime: Runtime,
  connection: readonly string[] = ["-b", dataset.servers],
): Command {
  const args = [...connection, "-t", dataset.target.name, "--key-separator", KEY_SEPARATOR];
  return createSender("kafka-wire", toCliArgs(runtime, "produce", ...args), dataset);
}

/** Returns the `kafka-wire consume` that prints the same lines. */
export function createConsumeCommand(
  { servers, text, count }: Dataset,
  runtime: Runtime,
  connection: readonly string[] = ["-b", servers],
): Command {
  const options = [...connection, "-t", text.name, "--key-separator", KEY_SEPARATOR];
  const args = toCliArgs(runtime, "consume", ...options, "--until-end");
  return createPrinter("kafka-wire", args, { pattern: LINE, count });
}

/** Returns a command whose result is a record in the target topic for each line of its input. */
function createSender(library: string, args: string[], { target, count }: Dataset): Command {
  async function measure(): Promise<Sample> {
    const before = await target.countRecords();
    const sample = await timeCommand(args, { input: LINES_FILE });
    const written = await target.countRecords() - before;
    assert.equal(written, count, `${args.join(" ")} wrote ${written} of ${count} records`);
    return sample;
  }
  return { library, args, measure };
}

function createKcatConsumer(dataset: Dataset, options: string[], pattern: RegExp): Command {
  const args = toKcatArgs(dataset, KCAT_CONSUMER, ["-C", "-e", "-q", ...options]);
  return createPrinter(dataset.kcat, args, { pattern, count: dataset.count });
}

function toKcatArgs({ servers }: Dataset, properties: string[], args: string[]): string[] {
  return ["kcat", "-b", servers, ...properties.flatMap((it) => ["-X", it]), ...args];
}
