// Runs every command that a finding or a verdict offers, as a shell would split it.

import { execFileSync } from "node:child_process";
import process from "node:process";
import { describe, expect, it, onTestFinished } from "vitest";
import { connectProducer, ErrorCode } from "kafka-wire";
import { startCluster } from "kafka-wire/testing";
import { readCapture } from "../../analysis/diagnosis/captures.ts";
import { Consumer } from "../../analysis/diagnosis/consumer.ts";
import { every, ONE, Scenario } from "../../analysis/diagnosis/scenario.ts";
import { eventually } from "../../support/eventually.ts";
import { utf8 } from "../../support/bytes.ts";
import { runCli } from "./run_cli.ts";
import { startCluster as startAdvertising } from "./socket_cluster.ts";

const NAME = "my capture.pcap";

async function startKafka() {
  const kafka = await startCluster({ topics: [{ name: "orders" }] });
  onTestFinished(() => kafka.close());
  const producer = await connectProducer({ bootstrapServers: kafka.bootstrapServers });
  for (const i of every(1, 30)) {
    await producer.send({ topic: "orders", value: utf8(`record ${i}`) });
  }
  await producer.close();
  return kafka.bootstrapServers;
}

/** Diagnoses a capture, and returns the arguments of the first command that is printed. */
async function readCommand(file: Uint8Array): Promise<string[]> {
  const { out } = await runCli(["diagnose", NAME], { [NAME]: file });
  const [, line] = /^ +(?:Run +)?kafka-wire (.*)$/m.exec(out)!;
  return execFileSync("sh", ["-c", `printf '%s\\n' ${line}`], { encoding: "utf8" }).trim().split(
    "\n",
  );
}

async function runCommand(file: Uint8Array): Promise<string> {
  const { out } = await runCli(await readCommand(file), { [NAME]: file });
  return out.replace(/\s+/g, " ");
}

describe("a command in a diagnosis", () => {
  it("prints the record that a consumer fails on, and no other", async () => {
    const out = await runCommand(await readCapture("incidents/poison-pill-in-batch.pcap.gz"));
    expect(out.match(/#\d+ key=.*/g)).toEqual(['#17 key="17" value="not json <<<" ']);
  });

  it("reads that record from the broker if the capture lacks it", async () => {
    const scenario = new Scenario();
    const consumer = new Consumer(scenario.connect(0, await startKafka())).fetch(1, 25, 30);
    for (const time of every(5, 5, 2)) consumer.commit(time, 17).fetch(time + 1, 30, 30);
    expect(await runCommand(scenario.toFile())).toBe("record 17 ");
  });

  it("prints the keys of a hot partition", async () => {
    expect(await runCommand(await readCapture("incidents/hot-key-kafkajs.pcap.gz"))).toMatch(
      /views-\d.* key="/,
    );
  });

  it("lists what could not be decoded", async () => {
    const scenario = new Scenario();
    scenario.bootstrap().write(
      1,
      "client",
      Uint8Array.of(0, 0, 0, 11, 0, 1, 0, 11, 0, 0, 0, 9, 255, 255, 0),
    );
    expect(await runCommand(scenario.toFile())).toContain("Fetch v11");
  });

  it("measures the lag of a group whose name needs quotes", async () => {
    const [address, group] = [await startKafka(), "team+a@eu:1"];
    await runCli([
      "consume",
      "-b",
      address,
      "-t",
      "orders",
      "--group",
      group,
      "--from-beginning",
      "--max-messages",
      "10",
    ]);
    const scenario = new Scenario();
    new Consumer(scenario.connect(0, address), { group }).commit(1, 10);
    expect(await runCommand(scenario.toFile())).toMatch(/team\+a@eu:1.* 20 /);
  });

  it("is left out if a shell could run a name", async () => {
    const scenario = new Scenario();
    new Consumer(scenario, { group: "it's $(a) group" }).commit(1, 10);
    const { out } = await runCli(["diagnose", NAME], { [NAME]: scenario.toFile() });
    expect(out).toContain("Inconclusive");
    expect(out).not.toMatch(/^ +(?:Run +)?kafka-wire /m);
  });

  it("is left out if a name could control the terminal", async () => {
    const scenario = new Scenario();
    new Consumer(scenario, { group: "g\n\x1b[2J" }).commit(1, 10);
    const { out } = await runCli(["diagnose", NAME], { [NAME]: scenario.toFile() });
    expect(out).toContain("Inconclusive");
    expect(out).not.toContain("\x1b");
  });

  it("finds the topic that a client has misspelt", async () => {
    const scenario = new Scenario();
    const link = scenario.connect(0, await startKafka());
    const topics = [{
      name: "ordres",
      errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
      partitions: [],
    }];
    for (const time of every(2, 3, 1)) {
      link.call(time, "Metadata", 4, { topics }, { brokers: [], topics });
    }
    expect(await runCommand(scenario.toFile())).toMatch(/"ordres".* "orders"/);
  });

  it("looks for the coordinator that a client could not find", async () => {
    const scenario = new Scenario();
    const link = scenario.connect(0, await startKafka());
    const response = {
      errorCode: ErrorCode.COORDINATOR_NOT_AVAILABLE,
      nodeId: -1,
      host: "",
      port: -1,
    };
    for (const time of every(2, 3, 1)) {
      link.call(time, "FindCoordinator", 2, { key: "my-billing" }, response);
    }
    expect(await runCommand(scenario.toFile())).toMatch(/group "my-billing"/i);
  });

  it("shows whether a transaction is still open", async () => {
    const scenario = new Scenario();
    const consumer = new Consumer(scenario.connect(0, await startKafka()), {
      readsCommitted: true,
    });
    for (const time of [1, 20]) consumer.fetch(time, 5, 5, { stable: 5, end: 30 });
    expect(await runCommand(scenario.toFile())).toContain("No open transaction");
  });

  it("finds out what a port expects that closes connections", async () => {
    const kafka = await startCluster({ sasl: { users: { a: "b" } } });
    onTestFinished(() => kafka.close());
    const scenario = new Scenario();
    scenario.connect(0, kafka.bootstrapServers, { handshake: false }).ping(1, Infinity).close(
      1.1,
      "server",
    );
    expect(await runCommand(scenario.toFile())).toContain("expects SASL_PLAINTEXT");
  });

  it("tries the address that a broker advertises", async () => {
    const { address } = await startAdvertising(1, { host: "127.0.0.1", port: 1 });
    const scenario = new Scenario();
    scenario.connect(0, address).metadata(1, { brokers: { 1: "127.0.0.1:1", 2: "127.0.0.1:2" } });
    scenario.addRefusedAttempt(2, "127.0.0.1:1");
    expect(await runCommand(scenario.toFile())).toMatch(/ERROR .*127.0.0.1:1\b/);
  });

  it("starts a proxy through which another library reaches the broker", async () => {
    const { address } = await startAdvertising(1, { host: "127.0.0.1", port: 1 });
    const scenario = new Scenario();
    scenario.connect(0, address).metadata(1, { ...ONE, brokers: { 1: "127.0.0.1:1" } });
    scenario.addRefusedAttempt(2, "127.0.0.1:1");
    let printed = "";
    const result = runCli(
      await readCommand(scenario.toFile()),
      {},
      {
        writeOutput: (bytes) => Promise.resolve(void (printed += new TextDecoder().decode(bytes))),
      },
    );
    await eventually(() => expect(printed).toMatch(/:\d+\n/));
    const producer = await connectProducer({ bootstrapServers: printed.trim() });
    expect(await producer.send({ topic: "orders", value: utf8("a") })).toMatchObject({
      offset: 0n,
    });
    await producer.close();
    // Only the command's listener is called, because the test runner may have one too.
    process.listeners("SIGINT").at(-1)?.("SIGINT");
    expect((await result).status).toBe(0);
  });
});
