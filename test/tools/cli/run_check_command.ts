// Runs `kafka-wire check` against a fake cluster on real sockets.

import { mkdirSync, writeFileSync } from "node:fs";
import { expect, onTestFinished } from "vitest";
import { startCluster } from "kafka-wire/testing";
import { readPem } from "../../support/pem.ts";
import { runCli } from "./run_cli.ts";

export const TLS = { cert: readPem("cert"), key: readPem("key") };
export const TRUST = "ssl.truststore.location=test/fixtures/tls/ca.pem";
export const LOGIN = "sasl.mechanism=PLAIN\nsasl.username=alice\nsasl.password=alice-secret";
let files = 0;

export async function start(options: Parameters<typeof startCluster>[0] = {}) {
  const kafka = await startCluster({ topics: [{ name: "orders" }], ...options });
  onTestFinished(() => kafka.close());
  return kafka;
}

export async function check(address: string, properties: string, ...args: string[]) {
  mkdirSync("build/properties", { recursive: true });
  const path = `build/properties/check-${files++}.properties`;
  writeFileSync(path, properties);
  const result = await runCli(["check", "-b", address, "--command-config", path, ...args]);
  expect(result.out + result.err).not.toContain("alice-secret");
  return { ...result, text: result.out.replace(/\s+/g, " ") };
}
