// Measures the commands that work with a broker or its files. They share one broker and its topics.

import { rmSync, writeFileSync } from "node:fs";
import type { Broker } from "../interop/broker.ts";
import { type CommandCase, compareCommands, EFFORT, findProgram } from "./commands.ts";
import { createBinaryValue, createKey, createValue, list } from "./data.ts";
import { type Dataset, KEY_SEPARATOR, LINES_FILE, VALUE_BYTES } from "./dataset.ts";
import { createBacklog, createTopics, startBroker } from "./kafka.ts";
import { APPLICATION, type Settings } from "./measure.ts";
import { PRODUCE_AND_CONSUME_CASES } from "./produce_consume.ts";
import { PROXY_CASE } from "./proxy.ts";
import { SEGMENT_CASE } from "./segments.ts";

const SMALL = 1_000;
/** The slowest cases have fewer records, to keep the run short. */
const SIZES: readonly [records: number, cases: readonly CommandCase<Dataset>[]][] = [
  [SMALL, [...PRODUCE_AND_CONSUME_CASES, SEGMENT_CASE, PROXY_CASE]],
  [200_000, [SEGMENT_CASE, PROXY_CASE]],
  [500_000, PRODUCE_AND_CONSUME_CASES],
];

/** Measures the selected cases on every runtime, and throws unless their results are correct. */
export async function measureTools(settings: Settings): Promise<void> {
  await using stack = new AsyncDisposableStack();
  let broker: Broker | undefined;
  for (const [size, allCases] of SIZES) {
    const cases = allCases
      .map((it) => ({ ...it, name: `${it.name}, ${size.toLocaleString("en")} records` }))
      .filter(({ name }) => settings.isSelected(name));
    if (cases.length === 0 || settings.runtimes.length === 0) continue;
    broker ??= await startBroker(stack);
    const count = Math.max(SMALL, size * EFFORT[settings.effort].scale);
    const dataset = await createDataset(stack, broker, count, settings);
    await compareCommands(settings, cases, dataset, { section: "tools" });
  }
}

async function createDataset(
  stack: AsyncDisposableStack,
  broker: Broker,
  count: number,
  { runtimes }: Settings,
): Promise<Dataset> {
  const servers = `127.0.0.1:${broker.port}`;
  const path = `${APPLICATION}/${LINES_FILE}`;
  const toLine = (id: number) =>
    `${createKey(id)}${KEY_SEPARATOR}${createValue(id, VALUE_BYTES)}\n`;
  writeFileSync(path, list(count, toLine).join(""));
  stack.defer(() => rmSync(path, { force: true }));
  return {
    count,
    servers,
    logDir: broker.logDir,
    kcat: findProgram("kcat", "-V", /^Version ([\d.]+)/m),
    clientRuntime: runtimes[0]!,
    target: stack.use(await createTopics(servers)),
    text: stack.use(await createBacklog(servers, count, VALUE_BYTES)),
    binary: stack.use(await createBacklog(servers, count, VALUE_BYTES, 6, createBinaryValue)),
  };
}
