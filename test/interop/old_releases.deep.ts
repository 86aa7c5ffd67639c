// Runs the clients on earlier releases of Kafka, one release at a time. The expected results of
// `npm run test:cluster` are those in docs/reference/compatibility.md.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import {
  connectAdmin,
  connectCluster,
  connectConsumer,
  connectProducer,
  ErrorCode,
  type Producer,
  throwOnError,
} from "../../mod.ts";
import type { Finding } from "../../codec/analysis/mod.ts";
import { DeleteRecords } from "../../codec/protocol/messages/delete-records.ts";
import { readResults, startClusterTest } from "../compatibility/command.ts";
import { Program } from "../support/program.ts";
import { catchClientError } from "../support/promises.ts";
import { Cluster } from "./broker.ts";
import { eventually } from "../support/eventually.ts";
import { OldCluster } from "./old_broker.ts";
import { ProxyProcess, startCommand } from "./proxy/proxy_process.ts";

const RELEASES = ["2.1.1", "2.8.2", "3.3.2", "3.7.2", "3.9.2", "4.0.1", "4.1.1"];
/** It includes the download. */
const START_TIMEOUT_MS = 600_000;
const NEEDS_NEW_PRODUCER = {
  reason: "UNSUPPORTED_VERSION",
  advice: expect.stringContaining("connect a new one"),
};

/**
 * Returns the result of each step for a release on the compatibility page. Its first table has all
 * steps, and the second only those that do not work on every earlier release.
 */
function readDocumentedResults(release: string): Record<string, string> {
  const tables = readFileSync("docs/reference/compatibility.md", "utf8").split("\n\n")
    .filter((block) => block.startsWith("| Step |"));
  const table = tables.find((block) => block.includes(release))!;
  const [header, , ...rows] = table.split("\n").map((line) => line.split(/`? ?\| ?`?/));
  const steps = tables[0]!.match(/(?<=^\| `)[\w-]+/gm)!;
  return Object.fromEntries([
    ...steps.map((step) => [step, "works"]),
    ...rows.map((row) => [row[1], row[header!.indexOf(release)]]),
  ]);
}

/**
 * Aborts transactions just after a commit. The coordinator is then still writing the markers, and
 * rejects AddPartitionsToTxn, so the abort can be for a transaction that it has never begun.
 */
async function abortEarly(bootstrapServers: string): Promise<void> {
  const topic = "aborts";
  await using admin = await connectAdmin({ bootstrapServers });
  await admin.createTopics([{ name: topic, partitions: 1 }]);
  await using producer = await connectProducer({
    bootstrapServers,
    transactionalId: topic,
    lingerMs: 0,
  });
  const abort = new Error("This transaction is meant to abort.");
  for (let i = 0; i < 20; i++) {
    await producer.transaction((transaction) => transaction.send({ topic, value: "committed" }));
    await expect(producer.transaction(async (transaction) => {
      transaction.send({ topic, value: "aborted" });
      await sleep(i % 4);
      throw abort;
    })).rejects.toBe(abort);
  }
}

/** Returns the errors that `diagnose` finds in `npm run test:cluster` and some early aborts. */
async function diagnoseErrors(
  bootstrapServers: string,
  directory: string,
  skipped: readonly string[] = [],
): Promise<Finding[]> {
  const file = join(directory, "healthy.pcapng");
  const proxy = await ProxyProcess.start("Node", file, "--bootstrap-server", bootstrapServers);
  const skips = skipped.flatMap((step) => ["--skip", step]);
  await startClusterTest([`bootstrap.servers=${proxy.bootstrapServers}`], ...skips).finish();
  await abortEarly(proxy.bootstrapServers);
  await proxy.stop();
  const [json] = await startCommand("Node", "diagnose", "--json", file).finish();
  const findings: Finding[] = JSON.parse(json!).findings;
  return findings.filter(({ severity }) => severity === "error");
}

function declareTests(release: string): void {
  const isBefore = (other: string) => release.localeCompare(other, "en", { numeric: true }) < 0;
  let cluster: OldCluster;

  async function createTopic(name: string, configs: Record<string, string> = {}): Promise<string> {
    await using admin = await connectAdmin({ bootstrapServers: cluster.bootstrapServers });
    await admin.createTopics([{ name, partitions: 1, configs }]);
    return name;
  }

  beforeAll(async () => {
    cluster = await OldCluster.start(release);
  }, START_TIMEOUT_MS);

  afterAll(async () => {
    await Program.killAll();
    await cluster?.[Symbol.asyncDispose]();
  }, 60_000);

  it("npm run test:cluster has the documented results", async () => {
    const program = startClusterTest([
      `bootstrap.servers=${cluster.saslServers}`,
      "security.protocol=SASL_PLAINTEXT",
      "sasl.mechanism=PLAIN",
      "sasl.username=alice",
      "sasl.password=alice-secret",
    ]);
    // The rows explain a failure better than the exit status does.
    await program.finish().catch(() => {});
    expect(readResults(program), [...program.lines, program.stderr].join("\n"))
      .toEqual({ connect: "works", ...readDocumentedResults(release) });
    program.throwIfFailed();
  });

  it("the diagnosis of healthy traffic has no error", async () => {
    const unsupported = Object.entries(readDocumentedResults(release))
      .flatMap(([step, result]) => result === "works" ? [] : step);
    expect(await diagnoseErrors(cluster.bootstrapServers, cluster.directory, unsupported)).toEqual(
      [],
    );
  });

  if (isBefore("4.0")) {
    it('groupProtocol "consumer" fails, and advises "classic"', async () => {
      const { bootstrapServers } = cluster;
      const options = { bootstrapServers, groupId: "g", topics: [await createTopic("kip-848")] };
      const consume = async () => {
        await using consumer = await connectConsumer({ ...options, groupProtocol: "consumer" });
        await consumer.forEach(() => {});
      };
      const error = await catchClientError(consume());
      expect(error.advice).toContain('Set groupProtocol to "classic"');
      expect(error.reason).toBe("UNSUPPORTED_VERSION");
    });
  }

  // From Kafka 3.0 on, a broker ignores message.format.version (KIP-724).
  if (isBefore("3.0")) {
    it("message format 0.10 can be written without idempotence, as the error advises", async () => {
      const { bootstrapServers } = cluster;
      const topic = await createTopic("old-format", { "message.format.version": "0.10.2" });
      await using idempotent = await connectProducer({ bootstrapServers });
      const error = await catchClientError(idempotent.send({ topic, value: "rejected" }));
      await using producer = await connectProducer({ bootstrapServers, enableIdempotence: false });
      await producer.send({ topic, value: "written" });
      await using consumer = await connectConsumer({
        bootstrapServers,
        topics: [topic],
        until: "end",
      });
      const values: string[] = [];
      await consumer.forEach((record) => values.push(record.text()));
      expect(values).toEqual(["written"]);
      expect(error.advice).toContain("set enableIdempotence to false");
    });
  }

  /** Returns functions that connect a transactional producer, and commit one record with it. */
  async function prepareTransactions(topic: string) {
    await createTopic(topic, { "max.message.bytes": "1000" });
    const { bootstrapServers } = cluster;
    const connect = () => connectProducer({ bootstrapServers, transactionalId: topic });
    const commit = (producer: Producer, value = "small") =>
      producer.transaction((transaction) => transaction.send({ topic, value }));
    return { connect, commit };
  }

  if (isBefore("2.5")) {
    it("a record that is too large ends a transactional producer, and a new one works", async () => {
      const { connect, commit } = await prepareTransactions("too-large");
      await using producer = await connect();
      const error = await catchClientError(commit(producer, "x".repeat(2_000)));
      expect(error).toMatchObject({
        ...NEEDS_NEW_PRODUCER,
        errorCode: ErrorCode.MESSAGE_TOO_LARGE,
      });
      await using replacement = await connect();
      await commit(replacement);
    });

    it("deleting its records ends a transactional producer, and a new one works", async () => {
      const { connect, commit } = await prepareTransactions("deleted");
      await using producer = await connect();
      await commit(producer);
      await using client = await connectCluster({ bootstrapServers: cluster.bootstrapServers });
      // The marker at offset 1 is written after the commit has returned.
      const topics = [{ name: "deleted", partitions: [{ partitionIndex: 0, offset: 2n }] }];
      await eventually(async () =>
        throwOnError(
          await client.call(DeleteRecords, { topics, timeoutMs: 10_000 }, { route: { node: 1 } }),
        )
      );
      const error = await catchClientError(commit(producer));
      expect(error).toMatchObject({
        ...NEEDS_NEW_PRODUCER,
        errorCode: ErrorCode.UNKNOWN_PRODUCER_ID,
      });
      await using replacement = await connect();
      await commit(replacement);
    });
  } else {
    it("a transactional producer continues after a record that is too large", async () => {
      const { connect, commit } = await prepareTransactions("too-large");
      await using producer = await connect();
      const error = await catchClientError(commit(producer, "x".repeat(2_000)));
      expect(error.errorCode).toBe(ErrorCode.MESSAGE_TOO_LARGE);
      await commit(producer);
    });
  }
}

for (const release of RELEASES) describe(`Kafka ${release}`, () => declareTests(release));

it(
  "the diagnosis of healthy traffic has no error on three nodes of the current release",
  async () => {
    const cluster = await Cluster.start();
    try {
      expect(await diagnoseErrors(`127.0.0.1:${cluster.ports[0]}`, cluster.directory)).toEqual([]);
    } finally {
      await Program.killAll();
      await cluster.stop();
    }
  },
  START_TIMEOUT_MS,
);
