// Runs the JavaScript of a guide as it is printed, against a fake cluster on real ports.

import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import { readFileSync } from "node:fs";
import { format } from "node:util";
import * as library from "kafka-wire";
import * as messages from "kafka-wire/messages";
import * as proxy from "kafka-wire/proxy";
import * as testing from "kafka-wire/testing";
import kafkajs from "kafkajs";
import { describe, expect, it, onTestFinished } from "vitest";

const AsyncFunction = (async () => {}).constructor as FunctionConstructor;

/** The cluster and the globals for the examples of one section. */
export class Section {
  readonly kafka: testing.RunningCluster;
  /** What the examples have passed to `console`. */
  readonly lines: string[] = [];
  /** Stands in for `process`. */
  readonly process: EventEmitter = new EventEmitter();
  readonly producers: library.Producer[] = [];
  readonly consumers: library.Consumer[] = [];
  /** The examples that have not been run yet. */
  readonly examples: string[];

  constructor(kafka: testing.RunningCluster, examples: readonly string[]) {
    this.kafka = kafka;
    this.examples = [...examples];
  }

  async connectProducer(options?: Partial<library.ProducerOptions>): Promise<library.Producer> {
    const { bootstrapServers } = this.kafka;
    this.producers.push(await library.connectProducer({ bootstrapServers, ...options }));
    return this.producers.at(-1)!;
  }

  /** By default, it reads `orders` in the group `billing`. */
  async connectConsumer(
    options: Partial<library.ConsumerOptions> = { groupId: "billing" },
  ): Promise<library.Consumer> {
    const topics = options.partitions ? [] : ["orders"];
    const defaults = { bootstrapServers: this.kafka.bootstrapServers, topics };
    this.consumers.push(await library.connectConsumer({ ...defaults, ...options }));
    return this.consumers.at(-1)!;
  }

  async readValues(topic: string): Promise<(string | null)[]> {
    return (await this.kafka.readRecords(topic)).map(({ value }) => value);
  }

  getCommitted(partition = 0): bigint | undefined {
    return this.kafka.offsets.get("billing", "orders", partition)?.offset;
  }

  /**
   * Runs the next example.
   *
   * @param variables What the example uses without declaring it.
   * @param packages The other packages that it imports, by name.
   */
  async run(variables: object = {}, packages: object = {}): Promise<void> {
    const log = (...args: unknown[]) => this.lines.push(format(...args));
    const modules = {
      "kafka-wire": {
        ...library,
        connectProducer: this.connectProducer.bind(this),
        connectConsumer: this.connectConsumer.bind(this),
      },
      "kafka-wire/messages": messages,
      "kafka-wire/proxy": proxy,
      "kafka-wire/testing": testing,
      "kafkajs": kafkajs,
      "node:assert/strict": assert,
      ...packages,
    };
    const console = { log, warn: log, error: log };
    const code = this.examples.shift()!.replace("localhost:9092", this.kafka.bootstrapServers);
    // The consumer's guide imports `connectConsumer` only in its first example.
    const { connectConsumer } = modules["kafka-wire"];
    await runCode(code, modules, { console, process: this.process, connectConsumer, ...variables });
  }
}

/** Runs an example, whose imports come from `modules`. */
export async function runCode(code: string, modules: object, variables: object): Promise<void> {
  const scope = { modules, ...variables };
  const body = code.replace(/^import ([^;]*) from (".*");$/gm, "const $1 = modules[$2];");
  // The block lets an import have the name of a variable.
  await AsyncFunction(...Object.keys(scope), `"use strict";\n{${body}\n}`)(...Object.values(scope));
}

/** Returns the heading and the examples of each section of a guide. */
export function readSections(file: string): { heading: string; examples: string[] }[] {
  return readFileSync(file, "utf8").split(/^#+ /m).map((text) => ({
    heading: text.split("\n")[0]!,
    examples: Array.from(text.matchAll(/```js ignore\n(.*?)```/gs), ([, code]) => code!),
  }));
}

/**
 * Declares a test for each heading of a guide that has examples. The test must run all of them.
 *
 * @param clusterOptions More options of each test's cluster.
 */
export function describeGuide(
  file: string,
  tests: Record<string, (section: Section) => Promise<void>>,
  clusterOptions: testing.FakeClusterOptions = {},
): void {
  describe(`the examples in ${file}`, () => {
    for (const { heading, examples } of readSections(file)) {
      if (examples.length === 0 && !(heading in tests)) continue;
      it(`work as "${heading}" describes`, async () => {
        const topics = ["orders", "orders-dead", "invoices"].map((name) => ({
          name,
          partitions: 2,
        }));
        const kafka = await testing.startCluster({ brokers: 3, topics, ...clusterOptions });
        const section = new Section(kafka, examples);
        onTestFinished(async () => {
          const clients = [...section.consumers, ...section.producers];
          await Promise.all(
            clients.map((client) =>
              "listTopics" in client ? client.close() : client.close({ timeoutMs: 0 })
            ),
          );
          await section.kafka.close();
        });
        await tests[heading]?.(section);
        expect(section.examples, "examples that no test runs").toEqual([]);
      });
    }
  });
}
