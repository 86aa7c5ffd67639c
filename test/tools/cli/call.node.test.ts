import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import type { ServerApi } from "kafka-wire";
import { ErrorCode } from "kafka-wire/messages";
import { encodeBatch } from "kafka-wire/records";
import { clientApis } from "../../../codec/protocol/catalog/client_apis.ts";
import * as messages from "../../../codec/protocol/catalog/mod.ts";
import { eventually } from "../../support/eventually.ts";
import { utf8 } from "../../support/bytes.ts";
import { runCli, splitLines } from "./run_cli.ts";
import { startCluster } from "./socket_cluster.ts";

const { cluster, address } = await startCluster(3);
const batch = await encodeBatch({ records: [{ timestamp: 1n, value: utf8("hello") }] });
const records = Buffer.from(batch).toString("base64");

function call(api: string, request: object | string = {}, ...options: string[]) {
  const json = typeof request === "string" ? request : JSON.stringify(request);
  return runCli(["call", "--bootstrap-server", address, ...options, api, json]);
}

function produce(acks: number, ...partitions: number[]): object {
  const partitionData = partitions.map((index) => ({ index, records }));
  return { acks, timeoutMs: 1000, topicData: [{ name: "orders", partitionData }] };
}

/** Makes every broker respond to an API, and returns the IDs of those that do so. */
function respond<Req, Res>(api: ServerApi<Req, Res>, response: Res): number[] {
  const receivers: number[] = [];
  for (const broker of cluster.brokers) {
    broker.on(api, (_, { node }) => (receivers.push(node.nodeId), response));
  }
  return receivers;
}

describe("kafka-wire call", () => {
  it("prints the response as JSON, for any spelling of the API", async () => {
    for (const name of ["DescribeCluster", "describe-cluster", "DESCRIBE_CLUSTER", "60"]) {
      const { status, out, err } = await runCli(["call", "--bootstrap-server", address, name]);
      expect([status, err, JSON.parse(out).clusterId]).toEqual([0, "", cluster.clusterId]);
    }
    expect(await call("ApiVersions")).toMatchObject({ status: 0, err: "" });
  });

  it("produces from standard input and fetches, by name and from the leader", async () => {
    const args = ["call", "--bootstrap-server", address, "Produce", "-"];
    const produced = await runCli(args, { "-": utf8(JSON.stringify(produce(-1, 2))) });
    expect(JSON.parse(produced.out).responses).toMatchObject([
      { name: "orders", partitionResponses: [{ errorCode: 0, baseOffset: 0 }] },
    ]);
    const partitions = [{ partition: 2, fetchOffset: "0", partitionMaxBytes: 1000 }];
    for (const topic of [{ topic: "orders" }, { topicId: cluster.topic("orders")!.topicId }]) {
      const topics = [{ ...topic, partitions }];
      const { out } = await call("Fetch", { maxWaitMs: 0, minBytes: 0, topics });
      const [response] = JSON.parse(out).responses;
      expect(response.topic).toBe("orders");
      expect(atob(response.partitions[0].records)).toContain("hello");
    }
  });

  it("prints nothing for Produce with acks=0", async () => {
    expect(await call("Produce", produce(0, 1))).toMatchObject({ status: 0, out: "", err: "" });
    await eventually(() =>
      expect(cluster.topic("orders")!.partitions[1]!.log.endOffset).not.toBe(0n)
    );
  });

  it("sends nothing if the partitions have different leaders", async () => {
    const { status, err } = await call("Produce", produce(-1, 0, 1));
    expect([status, err]).toEqual([
      2,
      expect.stringContaining(`node ${cluster.findLeader("orders", 1)} leads orders-1`),
    ]);
    expect(cluster.topic("orders")!.partitions[0]!.log.endOffset).toBe(0n);
  });

  it("routes to a coordinator, the controller, a configured broker or --node", async () => {
    const key = ["a", "b", "c"].find((key) => cluster.findCoordinator(key)!.nodeId === 3)!;
    const groups = respond(messages.DescribeGroupsServer, { groups: [] });
    await call("DescribeGroups", { groups: [key] });
    await call("DescribeGroups", { groups: [key] }, "--node", "2");
    expect(groups).toEqual([3, 2]);

    const transactions = respond(messages.AddOffsetsToTxnServer, {
      throttleTimeMs: 0,
      errorCode: 0,
    });
    const commits = respond(messages.TxnOffsetCommitServer, { throttleTimeMs: 0, topics: [] });
    const other = ["a", "b", "c"].find((key) => cluster.findCoordinator(key)!.nodeId === 2)!;
    const ids = { transactionalId: key, groupId: other, producerId: 1, producerEpoch: 0 };
    await call("AddOffsetsToTxn", ids);
    await call("TxnOffsetCommit", { ...ids, topics: [] });
    expect([transactions, commits]).toEqual([[3], [2]]);

    cluster.controllerId = 2;
    const creations = respond(messages.CreateTopicsServer, { topics: [] });
    await call("CreateTopics", { topics: [{ name: "new" }] });
    const configs = respond(messages.DescribeConfigsServer, { throttleTimeMs: 0, results: [] });
    await call("DescribeConfigs", { resources: [{ resourceType: 4, resourceName: "3" }] });
    expect([creations, configs]).toEqual([[2], [3]]);
  });

  it("uses --api-version, or else a version that has the fields of the request", async () => {
    const { out } = await call("Metadata", { topics: [] }, "--api-version", "0");
    expect(Object.keys(JSON.parse(out))).toEqual(["brokers", "topics"]);
    const found = await call("FindCoordinator", { key: "a" });
    expect(JSON.parse(found.out).nodeId).toBe(cluster.findCoordinator("a")!.nodeId);
  });

  it("lists the error codes of a response, and exits with status 3", async () => {
    const topics = [{ name: "missing", partitions: [{ partitionIndex: 0, timestamp: -1 }] }];
    const { status, out, err } = await call("ListOffsets", { topics });
    expect([status, err]).toEqual([
      3,
      "UNKNOWN_TOPIC_OR_PARTITION (3) for topic missing, partition 0\n",
    ]);
    expect(JSON.parse(out).topics[0].partitions[0].errorCode).toBe(3);
  });

  it("exits with status 0 if it created a topic whose configs it may not read", async () => {
    const topicConfigErrorCode = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    respond(messages.CreateTopicsServer, {
      topics: [{ name: "new", errorCode: ErrorCode.NONE, topicConfigErrorCode }],
    });
    const { status, out, err } = await call("CreateTopics", { topics: [{ name: "new" }] });
    expect([status, err]).toEqual([0, ""]);
    expect(JSON.parse(out).topics).toMatchObject([{ topicConfigErrorCode }]);
  });

  it("escapes text from the broker, and keeps large int64 values exact", async () => {
    const text = "\x1b[2J\x9b\u202e\n";
    const result = { name: text, errorCode: 1, errorMessage: text };
    respond(messages.CreatePartitionsServer, { throttleTimeMs: 0, results: [result] });
    const { out, err } = await call("CreatePartitions", { topics: [] });
    expect(out + err).toMatch(/^[ -~\n]+$/);
    expect([JSON.parse(out).results, splitLines(err).length]).toEqual([[result], 1]);

    cluster.broker(1).on(messages.InitProducerIdServer, ({ producerId }) => ({
      throttleTimeMs: 0,
      errorCode: 0,
      producerId,
      producerEpoch: 0,
    }));
    const echoed = await call("InitProducerId", '{"producerId": 9007199254740993}');
    expect(JSON.parse(echoed.out).producerId).toBe("9007199254740993");
  });

  it("tolerates trailing bytes in a response, as the library does", async () => {
    const server: typeof messages.ListGroupsServer = {
      ...messages.ListGroupsServer,
      encodeResponse: (response, version) =>
        Uint8Array.of(...messages.ListGroupsServer.encodeResponse(response, version), 0),
    };
    respond(server, { errorCode: 0, groups: [] });
    expect(await call("ListGroups")).toMatchObject({ status: 0, err: "" });
  });

  it("explains a field name without quotes", async () => {
    expect((await call("Metadata", "{topics:null}")).err).toContain("name in double quotes");
  });

  it("points to security.protocol if the listener requires a login", async () => {
    const { address } = await startCluster(1, { sasl: { users: { alice: "secret" } } });
    const { status, err } = await runCli(["call", "--bootstrap-server", address, "ListGroups"]);
    expect([status, err]).toEqual([1, expect.stringContaining("matches security.protocol")]);
  });

  it("masks secrets unless --no-redact is set", async () => {
    respond(messages.EnvelopeServer, { errorCode: 0, responseData: utf8("key") });
    const request = { requestData: "", requestPrincipal: null, clientHostAddress: "" };
    const read = async (...options: string[]) =>
      JSON.parse((await call("Envelope", request, ...options)).out).responseData;
    expect([await read(), await read("--no-redact")]).toEqual(["«3 bytes»", btoa("key")]);
  });

  it("follows --redirect, and advises it for an unreachable broker", async () => {
    const args = ["call", "--bootstrap-server", "kafka.invalid:1", "DescribeCluster"];
    const rule = `kafka.invalid => ${address}`;
    expect((await runCli([...args, "--redirect", rule, "--connect-timeout", "60000"])).status)
      .toBe(0);
    const { status, err } = await runCli([...args, "--redirect", '* => reject "no"']);
    expect([status, err]).toEqual([1, expect.stringContaining("Check --redirect.")]);
  });

  it("logs in with --command-config, and never prints the password", async () => {
    const { address } = await startCluster(1, { sasl: { users: { alice: "right-secret" } } });
    const folder = mkdtempSync(join(tmpdir(), "kafka-wire-"));
    const login = (options: string) => {
      const path = join(folder, "client.properties");
      const module = "org.apache.kafka.common.security.plain.PlainLoginModule";
      writeFileSync(
        path,
        `bootstrap.servers=${address}\nsecurity.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n` +
          `sasl.jaas.config=${module} required username="alice" ${options}\n`,
      );
      return runCli(["call", "--command-config", path, "DescribeCluster"]);
    };
    const results = [
      await login('password="right-secret";'),
      await login('password="wrong-secret";'),
      await login('password "broken-secret'),
    ];
    rmSync(folder, { recursive: true });
    expect(results.map(({ status }) => status)).toEqual([0, 1, 2]);
    expect(results[1]!.err).toContain("Check the credentials");
    expect(JSON.stringify(results)).not.toContain("-secret");
  });

  it("prints each problem of --command-config on its own line, in Kafka's terms", async () => {
    const folder = mkdtempSync(join(tmpdir(), "kafka-wire-"));
    const path = join(folder, "client.properties");
    writeFileSync(
      path,
      "security.protocol=SASL_SSL\nsasl.mechanism=OAUTHBEARER\nrequest.timeout.ms=x",
    );
    const { status, err } = await call("Metadata", { topics: [] }, "--command-config", path);
    rmSync(folder, { recursive: true });
    expect(status).toBe(2);
    expect(splitLines(err)).toEqual([
      expect.stringMatching(/Invalid sasl\.oauthbearer\.token\.endpoint\.url: .* token endpoint$/),
      expect.stringContaining("Invalid request.timeout.ms"),
    ]);
  });

  for (
    const [api, request, problem] of [
      ["Metdata", "{}", "Unknown API Metdata. Did you mean Metadata?"],
      ['{"password":"secret"}', "{}", "The first argument must be the name of an API."],
      ["Metadata", '{"Topics":[]}', "Unknown field Topics. Did you mean topics?"],
      ["Metadata", '{"topics":[{"nmae":"t"}]}', "MetadataRequest.topics[0] at character"],
      ["Metadata", '{"topics":[],"topics":null}', "topics appears twice"],
      ["Metadata", '{"topics":["t"]}', "expected object, found string"],
      ["Metadata", '{"topics":[]', "found end of text"],
      ["Produce", '{"topicData":[]}', "missing acks, timeoutMs"],
      ["Produce", '{"acks":32768}', "expected int16"],
      ["ExpireDelegationToken", '{"hmac":"secret"}', "expected base64"],
      ["DeleteTopics", '{"topics":[{"topicId":"secret"}]}', "expected a UUID"],
      ["Vote", '{"topics":[]}', "does not support Vote"],
    ] as const
  ) {
    it(`exits with status 2 for ${api} ${request}`, async () => {
      const { status, out, err } = await call(api, request);
      expect([status, out, err]).toEqual([2, "", expect.stringContaining(problem)]);
      expect(err).not.toContain("secret");
    });
  }

  it("describes an API and the fields of its request without a broker", async () => {
    const { status, out } = await runCli(["call", "metadata", "--help"]);
    expect(status).toBe(0);
    const { maxVersion } = messages.Metadata;
    expect(out).toContain(`Metadata has API key 3 and versions 0-${maxVersion}.`);
    expect(splitLines(out).filter((line) => /^ {2,4}\w+ \(/.test(line)).slice(0, 3)).toEqual([
      "  topics (object[] or null, required)",
      `    topicId (uuid, versions 10-${maxVersion}, default "AAAAAAAAAAAAAAAAAAAAAA")`,
      "    name (string or null, default null)",
    ]);
    expect((await runCli(["call", "Produce", "-h"])).out)
      .toMatch(/acks \(int16, required\)\n +When the leader responds/);
    expect(await runCli(["call", "Metdata", "--help"]))
      .toMatchObject({ status: 2, err: expect.stringContaining("Metadata") });
  });

  it("lists the APIs", async () => {
    const names = splitLines((await runCli(["call", "--list"])).out).slice(1)
      .map((line) => line.split(" ")[0]!);
    expect(names).toEqual(clientApis.map(({ name }) => name));
  });
});
