// Follows the canary rollout of docs/guide/proposals.md on three real brokers.

import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import process from "node:process";
import { afterAll, expect, it } from "vitest";
import { decodeCapture } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { DENO, Program } from "../support/program.ts";
import { Cluster } from "./broker.ts";
import { eventually } from "./eventually.ts";

const cluster = await Cluster.start({
  KAFKA_EXTRA: "group.initial.rebalance.delay.ms=0\noffsets.topic.num.partitions=10",
});
afterAll(async () => {
  await Program.killAll();
  await cluster.stop();
});

const guide = readFileSync("docs/guide/proposals.md", "utf8")
  .split("### Move the canary partitions")[1]!.split("### What needs the proposal")[0]!;
const listBlocks = (language: string) =>
  Array.from(guide.matchAll(RegExp(`\`\`\`${language}\n(.*?)\n\`\`\``, "gs")), ([, text]) => text!);
const [setup, create, shrink, audit, apply, recheck, canaryConsumer, consumer, producers] =
  listBlocks("sh");
const DIRECT = cluster.ports.slice(0, 2).map((port) => `127.0.0.1:${port}`).join();

/** Starts commands as in a terminal of the guide. Standard error is merged into the output. */
function start(commands: string, servers = DIRECT): Program {
  const script = `set -e; exec 2>&1; cd "${cluster.directory}"
    kafka-wire() { "${DENO}" run -A "${resolve("codec/tools/cli/main.ts")}" "$@"; }
    tool() { bash "${resolve("test/interop/broker.sh")}" tool "$@"; }
    kafka-topics.sh() { tool topics "$@"; }
    kafka-reassign-partitions.sh() { tool reassign-partitions "$@"; }
    ${setup!.replace("localhost:9092,localhost:9093", servers)}
    ${commands}`;
  const KAFKA_LIB = resolve(process.env["KAFKA_LIB"] ?? "build/kafka-lib");
  return new Program("bash", ["-c", script], {
    ...process.env,
    KAFKA_LIB,
    KAFKA_STATE: cluster.directory,
  });
}

function run(commands: string, servers?: string): Promise<string[]> {
  const program = start(commands, servers);
  return program.finish().catch((cause) =>
    Promise.reject(new Error(program.lines.join("\n"), { cause }))
  );
}

function waitForLine({ lines }: Program, line: string): Promise<void> {
  const pattern = RegExp(`^${line.split("…").map(RegExp.escape).join(".*")}$`);
  return eventually(() => expect(lines).toContainEqual(expect.stringMatching(pattern)), 60_000);
}

it("the guide's commands make the audit pass", async () => {
  await run(create!);
  const refused = await run("pods --plan > /dev/null || echo status $?");
  expect(refused.join("\n")).toMatch(
    /__consumer_offsets-4: too few active brokers in pod main.*status 1$/s,
  );
  await run(shrink!);
  expect((await run(audit!)).join("\n")).toMatch(/^SPILL /m);
  await run(apply!);
  await run(recheck!);
});

it("regular clients send nothing to the canary broker, and work without it", async () => {
  const [first, second] = listBlocks("text");
  const canary = start(canaryConsumer!);
  await waitForLine(canary, first!);
  // Only the regular clients use the proxy, so that it records only their requests.
  const file = join(cluster.directory, "regular.pcapng");
  const proxy = new Program(DENO, [
    ..."run -A codec/tools/cli/main.ts proxy --port 0 --pod main=1,2 --pod canary-broker=3".split(
      " ",
    ),
    ...["-b", DIRECT, "--write", file],
  ]);
  const recorded = await proxy.nextLine();
  const regular = start(consumer!, recorded);
  await waitForLine(regular, second!);
  const [sendRegular, sendCanary] = producers!.split("\n");
  await Promise.all([run(sendRegular!, recorded), run(sendCanary!)]);
  await Promise.all([waitForLine(regular, "regular"), waitForLine(canary, "canary")]);
  expect([regular.lines.includes("canary"), canary.lines.includes("regular")]).toEqual([
    false,
    false,
  ]);

  await cluster.shutDown(3);
  const byPod = sendRegular!.replace("echo regular", "seq 40 | sed 's/.*/&:&/'").replace(
    "node:3",
    "pod:canary-broker",
  );
  await run(`${byPod} --key-separator :`, recorded);
  for (let i = 1; i <= 40; i++) await waitForLine(regular, `${i}`);

  await regular.kill("SIGKILL");
  await proxy.interrupt();
  const events = await Array.fromAsync(decodeCapture(readFileSync(file), registry));
  const ports = events.flatMap((event) => event.kind === "connection" ? event.server!.port : []);
  expect(new Set(ports)).toEqual(new Set(cluster.ports.slice(0, 2)));
});
