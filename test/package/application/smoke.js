// Tries what can depend on the operating system: loading modules, paths, line endings, pipes and
// sockets. run_smoke.js runs this file in a project that has installed the package.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { once } from "node:events";
import { createReadStream, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import process from "node:process";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { promisify } from "node:util";
import { connectCluster } from "kafka-wire";
import { decodeCapture } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { startCluster } from "kafka-wire/testing";
import { checkBroker, checkRoundTrip } from "./checks.js";

const require = createRequire(import.meta.url);
const { bin } = require("kafka-wire/package.json");
const CLI = resolve("node_modules/kafka-wire", bin["kafka-wire"]);

/** Rejects unless the CLI exits with status 0. The promise has the process as `child`. */
function startCli(args) {
  return promisify(execFile)(process.execPath, [CLI, ...args], { timeout: 60_000 });
}

async function runCli(args, input) {
  const result = startCli(args);
  result.child.stdin.end(input);
  return (await result).stdout;
}

/** Runs `serve` or `proxy` until the end of the test, and returns its address. */
async function startCliServer(t, args) {
  const result = startCli([...args, "--port", "0"]);
  t.after(async () => {
    result.child.kill();
    await result.catch(() => {}); // Windows has no SIGTERM, so the process cannot exit normally.
  });
  const [address] = await Promise.race([
    once(createInterface(result.child.stdout), "line"),
    result,
  ]);
  return address;
}

async function startKafka(t) {
  const kafka = await startCluster({
    brokers: 3,
    topics: [{ name: "orders" }, { name: "events" }],
  });
  t.after(() => kafka.close());
  return kafka;
}

test("import and require both load the codecs", async () => {
  const bytes = Uint8Array.of(0, 0, 0, 1, 0, 1, 97);
  for (const entry of ["kafka-wire", "kafka-wire/messages/metadata"]) {
    for (const codecs of [await import(entry), require(entry)]) {
      assert.deepEqual(codecs.encodeMetadataRequest({ topics: [{ name: "a" }] }, 1), bytes);
      assert.equal(codecs.decodeMetadataRequest(bytes, 1).topics[0].name, "a");
    }
  }
});

test("decodeCapture reads a file", async () => {
  const names = [];
  for await (const event of decodeCapture(createReadStream("example.pcap"), registry)) {
    if (event.kind === "message" && event.direction === "response") names.push(event.apiName);
  }
  assert.deepEqual(names.slice(0, 3), ["ApiVersions", "BrokerRegistration", "BrokerHeartbeat"]);
});

test("a client resolves localhost, and writes and reads compressed batches", async (t) => {
  const kafka = await startKafka(t);
  const bootstrapServers = kafka.bootstrapServers.replaceAll("127.0.0.1", "localhost");
  const client = await connectCluster({ bootstrapServers });
  assert.deepEqual(await checkBroker(client), ["none", "gzip", "snappy", "lz4"]);
});

test("a consumer receives and commits a producer's records", async (t) => {
  const { bootstrapServers } = await startKafka(t);
  assert.deepEqual(await checkRoundTrip({ bootstrapServers }), ["0 classic €", "1 consumer €"]);
});

test("decode reads a capture from a file and from standard input", async () => {
  const output = await runCli(["decode", resolve("example.pcap")]);
  assert.match(output, /→ BrokerRegistration v4/);
  assert.equal(await runCli(["decode", "-"], readFileSync("example.pcap")), output);
});

test("decode finds a log's topic in the path of its directory", async () => {
  assert.match(await runCli(["decode", resolve("__consumer_offsets-1")]), /group=billing/);
});

test("produce and consume log in to serve over TLS, and accept CRLF", async (t) => {
  const tls = ["--tls-cert", resolve("tls/cert.pem"), "--tls-key", resolve("tls/key.pem")];
  const address = await startCliServer(t, ["serve", ...tls, "--user", "alice:secret"]);
  const properties = [
    "security.protocol=SASL_SSL",
    "ssl.truststore.type=PEM",
    `ssl.truststore.location=${resolve("tls/ca.pem").replaceAll("\\", "\\\\")}`,
    "sasl.mechanism=SCRAM-SHA-256",
    "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \\",
    '  username="alice" password="secret";',
  ];
  writeFileSync("client.properties", properties.join("\r\n"));
  const args = ["-b", address, "-t", "orders", "--command-config", "client.properties"];
  await runCli(["produce", ...args], "paid\r\n5 €\r\n");
  assert.equal(await runCli(["consume", ...args, "--until-end"]), "paid\n5 €\n");
});

test("consume ends quietly when its reader closes the pipe during a write", async (t) => {
  const kafka = await startKafka(t);
  for (let i = 0; i < 8; i++) kafka.appendRecords("orders", ["x".repeat(500_000)]);
  const args = ["-b", kafka.bootstrapServers, "-t", "orders", "--until-end"];
  const result = startCli(["consume", ...args]);
  result.child.stdout.once("data", () => result.child.stdout.destroy());
  assert.equal((await result).stderr, "");
});

test("proxy replaces a file with a recording of the command topics", async (t) => {
  const { bootstrapServers } = await startKafka(t);
  const file = resolve("recording.pcapng");
  writeFileSync(file, "An older file");
  const address = await startCliServer(t, ["proxy", "-b", bootstrapServers, "--write", file]);
  assert.match(await runCli(["topics", "-b", address]), /orders/);
  assert.match(await runCli(["decode", file]), /→ Metadata/);
});

test("generate writes a codec to a new folder", async () => {
  const fields = [{ name: "Id", type: "int32", versions: "0+" }];
  const schema = {
    name: "Lease",
    type: "data",
    validVersions: "0",
    flexibleVersions: "0+",
    fields,
  };
  writeFileSync("Lease.json", JSON.stringify(schema));
  const folder = resolve("src/generated");
  await runCli(["generate", resolve("Lease.json"), "--out", folder]);
  assert.match(readFileSync(join(folder, "lease.ts"), "utf8"), /function encodeLease\(/);
});
