// Tests the clients against any cluster. See docs/reference/compatibility.md.

import { randomUUID } from "node:crypto";
import process from "node:process";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import type { SaslOptions } from "kafka-wire";
import { readPropertiesFile, toClientOptions } from "../../codec/client/properties/read.ts";
import { convertStore } from "../../codec/tools/cli/client/stores/convert.ts";
import { type Outcome, type Plan, runSteps } from "./run.ts";
import { STEPS } from "./steps.ts";

const NAME_WIDTH = 20;
const USAGE = `Usage: npm run test:cluster -- FILE [OPTION...]

Tests the clients against the cluster in a client.properties file.

  --prefix TEXT      Starts the names of its topic, groups and transactional IDs (kafka-wire-test)
  --topic NAME       Writes to this existing topic, which nothing else may use, and creates none
  --skip STEP,...    Leaves out these steps
  --timeout SECONDS  Limits the time of each step (60)
  --sasl MODULE      Logs in with the sasl option that this module exports by default

Steps:
${STEPS.map(({ name, summary }) => `  ${name.padEnd(NAME_WIDTH)}${summary}`).join("\n")}`;

/**
 * The properties that the steps decide. Above all, an application's group or transactional ID must
 * not be used, because the test would take its partitions or fence its producer.
 */
const IGNORED_PROPERTY =
  /^(group\.|transactional\.id$|partition\.assignment\.|session\.timeout\.|heartbeat\.|enable\.auto\.|auto\.offset\.|isolation\.|acks$|retries$)/;

async function readPlan(args: string[]): Promise<Plan | undefined> {
  const { values, positionals: [path, ...others] } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      prefix: { type: "string", default: "kafka-wire-test" },
      topic: { type: "string" },
      skip: { type: "string", multiple: true, default: [] },
      timeout: { type: "string", default: "60" },
      sasl: { type: "string" },
      help: { type: "boolean" },
    },
  });
  if (values.help) return undefined;
  if (path === undefined || others.length > 0) throw new Error("Name one properties file.");
  const skipped = values.skip.flatMap((list) => list.split(","));
  const unknown = skipped.find((name) => !STEPS.some((step) => step.name === name));
  if (unknown !== undefined) throw new Error(`There is no step "${unknown}" to leave out.`);
  const timeoutMs = Math.ceil(Number(values.timeout) * 1000);
  if (!(timeoutMs > 0 && timeoutMs <= 3_600_000)) {
    throw new Error("--timeout must be a number of seconds up to 3600.");
  }
  if (!/^[\w.-]{1,200}$/.test(values.prefix)) {
    throw new Error("--prefix must consist of letters, digits, dots, hyphens and underscores.");
  }
  const properties = Object.entries(readPropertiesFile(path))
    .filter(([name]) => !IGNORED_PROPERTY.test(name));
  const options = toClientOptions(Object.fromEntries(properties), {
    convertStore,
    ...values.sasl !== undefined && { sasl: await importSasl(values.sasl) },
  });
  if (!options.bootstrapServers) throw new Error("The file has no bootstrap.servers.");
  // With the random part, no name can be one that exists, or that another run uses.
  const prefix = `${values.prefix}-${randomUUID().slice(-12)}`;
  return { options, prefix, existingTopic: values.topic, skipped, timeoutMs };
}

async function importSasl(path: string): Promise<SaslOptions> {
  const module = await import(pathToFileURL(path).href).catch((error) => {
    // The message of a syntax error quotes the source, which can have a secret.
    throw new Error(`Cannot import ${path} (${error.code ?? error.name}). Run it to see why.`);
  });
  if (!module.default) throw new Error(`${path} has no default export.`);
  return module.default;
}

function printRow(name: string, result: string, detail = ""): void {
  console.log(`${name.padEnd(NAME_WIDTH)}${result.padEnd(15)}${detail}`.trimEnd());
}

async function main(): Promise<number> {
  // npm runs a script in the package's directory, but the user's paths are relative to their own.
  process.chdir(process.env["INIT_CWD"] ?? ".");
  let plan;
  try {
    plan = await readPlan(process.argv.slice(2));
  } catch (error) {
    console.error(`${(error as Error).message}\nRun it with --help for the options.`);
    return 2;
  }
  if (!plan) {
    console.log(USAGE);
    return 0;
  }

  // A second signal does not end the clean-up, because npm repeats the one that it receives.
  const interrupt = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => interrupt.abort());
  process.stdout.on("error", () => interrupt.abort()); // As after `| head`.
  console.log(`The names of this run start with ${plan.prefix}.\n`);
  printRow("Step", "Result", "Detail");
  const results: Outcome["result"][] = [];
  for await (const { name, result, detail } of runSteps(plan, interrupt.signal)) {
    printRow(name, result, detail);
    results.push(result);
  }
  if (interrupt.signal.aborted) return 130;
  return results.includes("failed") ? 1 : 0;
}

process.exit(await main());
