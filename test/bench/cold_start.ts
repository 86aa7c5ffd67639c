// Measures what a script or a short-lived function waits for: the time from before the import to
// the first acknowledged record, in a new process.

import * as esbuild from "esbuild";
import { connectProducer } from "kafka-wire";
import { Forwarder } from "../interop/cluster/forwarder.ts";
import { Link } from "../support/link.ts";
import { findFreePort } from "../support/ports.ts";
import type { ColdStartJob } from "./cold_start_worker.ts";
import { createKey, createValue } from "./data.ts";
import { createUsedTopics, startBroker } from "./kafka.ts";
import {
  APPLICATION,
  ClientFailure,
  getMedian,
  type Row,
  runContest,
  type Sample,
  type Settings,
} from "./measure.ts";
import { PRODUCER_BUNDLE } from "./peers/kafka_wire.ts";
import { COLD_START, describeUsage } from "./usages.ts";
import { Workers } from "./workers.ts";

/** A round is the median of several processes, so the one that fills the caches does not count. */
const EFFORT = {
  full: { rounds: 5, processes: 5, brokerWarmUps: 300 },
  quick: { rounds: 1, processes: 3, brokerWarmUps: 30 },
};

interface Case {
  readonly name: string;
  readonly hasTls: boolean;
  readonly variables?: Readonly<Record<string, string>>;
}

const COMPILE_CACHE = { NODE_COMPILE_CACHE: "compile-cache" };
const LOCAL_CASES = [
  { name: "cold start", hasTls: false },
  { name: "cold start with a compile cache", hasTls: false, variables: COMPILE_CACHE },
  { name: "cold start with TLS", hasTls: true },
];
/** A serverless function and a hosted cluster. */
const DISTANT_CASE = { name: "cold start with TLS, 10 ms", hasTls: true };
const LINK = { roundTripMs: 10, bitsPerSecond: 1e9 };

/** Measures the selected cases on every runtime, and checks that every record arrives. */
export async function measureColdStarts(settings: Settings): Promise<void> {
  await bundleProducer();
  await measureCases(settings, LOCAL_CASES, startBroker);
  await measureCases(settings, [DISTANT_CASE], startDistantBroker);
}

/** Bundles the installed package with the options of docs/guide/runtimes.md. */
async function bundleProducer(): Promise<void> {
  await esbuild.build({
    stdin: { contents: 'export { connectProducer } from "kafka-wire";', resolveDir: APPLICATION },
    outfile: `${APPLICATION}/${PRODUCER_BUNDLE}`,
    bundle: true,
    minify: true,
    platform: "node",
    format: "esm",
  });
  await esbuild.stop();
}

/** Starts a broker whose TLS listener is behind the link. */
async function startDistantBroker(stack: AsyncDisposableStack) {
  const ssl = await findFreePort();
  // The broker replaces port 0 with the port that it listens on.
  const listeners = `PLAINTEXT://127.0.0.1:0,SSL://127.0.0.1:${ssl}`;
  const { port, ports, ca } = await startBroker(stack, `advertised.listeners=${listeners}`);
  const link = new Link(LINK);
  const forwarder = await Forwarder.start(ports.ssl, (...ends) => link.carry(...ends), ssl);
  stack.defer(() => forwarder.stop());
  return { port, ports: { ssl }, ca };
}

async function measureCases(
  settings: Settings,
  allCases: readonly Case[],
  start: typeof startDistantBroker,
): Promise<void> {
  const cases = allCases.filter(({ name }) => settings.isSelected(name));
  if (cases.length === 0) return;
  const { rounds, processes, brokerWarmUps } = EFFORT[settings.effort];
  await using stack = new AsyncDisposableStack();
  const { port, ports, ca } = await start(stack);
  const topic = stack.use(await createUsedTopics(`127.0.0.1:${port}`, {}));
  const workers = stack.use(new Workers());
  const record = { topic: topic.name, key: createKey(0), value: createValue(0, 100) };
  const usages = COLD_START.filter(({ library }) => settings.clients.includes(library));

  for (const { name, hasTls, variables } of cases) {
    const bootstrapServers = `127.0.0.1:${hasTls ? ports.ssl : port}`;
    const target = { brokers: [bootstrapServers], clientId: "bench", ...hasTls && { ca } };
    // Only the client is meant to be cold.
    for (let i = 0; i < brokerWarmUps; i++) {
      await using producer = await connectProducer({ bootstrapServers, tls: hasTls && { ca } });
      await producer.send(record);
    }
    const rows: Row[] = [];
    for (const runtime of settings.runtimes) {
      const contenders = usages.map((usage) => ({
        library: usage.library,
        usage: describeUsage(usage),
        async run() {
          const job: ColdStartJob = { usage, target, record };
          const countBefore = await topic.countRecords();
          const samples: Sample[] = [];
          while (samples.length < processes) {
            samples.push(
              await workers.runScript(runtime, "cold_start_worker.js", job, { variables }),
            );
          }
          const written = await topic.countRecords() - countBefore;
          if (written !== processes) {
            throw new ClientFailure(`The log has ${written} of ${processes} records`);
          }
          return [{ startMicros: getMedian({ samples }, "startMicros") }];
        },
      }));
      const [results] = await runContest(rounds, contenders);
      rows.push({ section: "coldStart", name, runtime: runtime.name, results: results! });
    }
    settings.report(name, rows);
  }
}
