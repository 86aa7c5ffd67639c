// Runs the single-broker programs in docs/examples against docs/examples/fake_broker.ts.

import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { promisify } from "node:util";
import { describe, expect, it } from "vitest";
import { findFreeEndpoint } from "./sockets.ts";
import { DENO_RUN, runExample } from "./run_example.ts";

async function withFakeBroker(test: (address: string) => Promise<void>): Promise<void> {
  const { port } = await findFreeEndpoint();
  const args = [...DENO_RUN, "docs/examples/fake_broker.ts", `${port}`, "orders"];
  const broker = spawn("deno", args, { detached: true, stdio: ["ignore", "pipe", "inherit"] });
  const exited = once(broker, "exit");
  try {
    expect(`${(await once(broker.stdout, "data"))[0]}`).toBe(`Listening on 127.0.0.1:${port}\n`);
    await test(`127.0.0.1:${port}`);
  } finally {
    process.kill(-broker.pid!); // Kills the process group, because npm's `deno` is a wrapper script.
    await exited;
  }
}

describe("the example program", () => {
  it("describe_configs.ts prints a broker's configuration", () =>
    withFakeBroker(async (address) => {
      expect(await runExample("describe_configs.ts", address, "1"))
        .toBe("log.retention.hours=72\n");
    }));

  it("list_brokers.ts groups brokers by pod, and port_forward.ts reaches the same cluster", () =>
    withFakeBroker(async (address) => {
      const [clusterLine, ...brokerLines] = (await runExample("list_brokers.ts", address))
        .split("\n");
      expect(brokerLines).toEqual(["pod blue", `  1 at ${address}, rack r1, controller`, ""]);
      expect(
        await runExample("port_forward.ts", "broker-1.invalid:9092", `*.invalid => ${address}`),
      )
        .toBe(`${clusterLine}\n`);
    }));

  it("port_forward.ts names the advertised and redirected addresses when it cannot connect", async () => {
    const { port } = await findFreeEndpoint();
    const rule = `*.invalid => 127.0.0.1:${port}`;
    const error = await runExample("port_forward.ts", "broker-1.invalid:9092", rule)
      .catch((error) => error);
    expect(error.code).toBe(1);
    expect(error.stderr).toMatch(/^Cannot connect \(CONNECT_REFUSED\): .*broker-1.invalid:9092/);
    expect(error.stderr).toContain(`127.0.0.1:${port}`);
  });

  const USAGES = {
    "describe_configs.ts": "HOST:PORT [NODE]",
    "list_brokers.ts": "HOST:PORT",
    "list_cluster.ts": "HOST:PORT,…",
    "port_forward.ts": "HOST:PORT [RULE]",
    "producer.ts": "HOST:PORT,… TOPIC",
    "consumer.ts": "HOST:PORT,… TOPIC GROUP",
    "classic_consumer.ts": "HOST:PORT,… TOPIC GROUP",
    "transactional_loop.ts": "HOST:PORT,… INPUT OUTPUT ID",
    "lag.ts": "HOST:PORT,… GROUP",
    "read_topic.ts": "HOST:PORT,… TOPIC [RULES]",
  };
  for (const [file, usage] of Object.entries(USAGES)) {
    it(`${file} prints its usage when it has no arguments`, async () => {
      const error = await runExample(file).catch((error) => error);
      expect(error.stderr).toContain(`Error: Usage: ${file} ${usage}\n`);
    });
  }

  it("unit_test.ts passes under deno test", async () => {
    const args = ["test", "--no-check", "docs/examples/unit_test.ts"];
    const { stdout } = await promisify(execFile)("deno", args);
    expect(stdout).toContain("2 passed | 0 failed");
  });
});
