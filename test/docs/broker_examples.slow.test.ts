// Runs the single-broker programs in docs/examples against a fake broker.

import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { startCluster } from "kafka-wire/testing";
import { describe, expect, it } from "vitest";
import { findFreePort } from "../support/ports.ts";
import { runExample } from "./run_example.ts";

async function withFakeBroker(test: (address: string) => Promise<void>): Promise<void> {
  const kafka = await startCluster({
    brokers: [{ rack: "r1", pod: "blue" }],
  });
  await test(kafka.bootstrapServers).finally(() => kafka.close());
}

describe("the example program", () => {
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
    const port = await findFreePort();
    const rule = `*.invalid => 127.0.0.1:${port}`;
    const error = await runExample("port_forward.ts", "broker-1.invalid:9092", rule)
      .catch((error) => error);
    expect(error.code).toBe(1);
    expect(error.stderr).toMatch(/^Cannot connect \(CONNECT_REFUSED\): .*broker-1.invalid:9092/);
    expect(error.stderr).toContain(`127.0.0.1:${port}`);
  });

  it("unit_test.ts passes under deno test", async () => {
    const args = ["test", "--no-check", "docs/examples/unit_test.ts"];
    const { stdout } = await promisify(execFile)("deno", args);
    expect(stdout).toContain("2 passed | 0 failed");
  });
});
