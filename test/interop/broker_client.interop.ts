// Tests BrokerClient against a real broker.

import { execFile } from "node:child_process";
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { describe, expect, it } from "vitest";
import {
  type BrokerClient,
  type BrokerClientOptions,
  ClientError,
  connectBroker,
  connectCluster,
  parseRedirector,
  type SaslAuthenticator,
} from "../../mod.ts";
import { followConfig } from "../../codec/client/dynamic_config/mod.ts";
import { BrokerRegistration } from "../../codec/protocol/messages/broker-registration.ts";
import { DescribeCluster } from "../../codec/protocol/messages/describe-cluster.ts";
import { DescribeQuorum } from "../../codec/protocol/messages/describe-quorum.ts";
import { Fetch } from "../../codec/protocol/messages/fetch.ts";
import { FindCoordinator } from "../../codec/protocol/messages/find-coordinator.ts";
import { Metadata } from "../../codec/protocol/messages/metadata.ts";
import { OffsetCommit } from "../../codec/protocol/messages/offset-commit.ts";
import { OffsetFetch } from "../../codec/protocol/messages/offset-fetch.ts";
import { Produce } from "../../codec/protocol/messages/produce.ts";
import { encodeBatch } from "../../codec/protocol/records/mod.ts";
import { readRegistrations } from "../support/registrations.ts";
import { findErrors } from "../../codec/protocol/response/find_errors.ts";
import { buildCommand } from "../../codec/tools/build/modules.ts";
import { runExample } from "../docs/run_example.ts";
import { openBlackHole } from "./black_hole.ts";
import { Broker, CLUSTER_ID } from "./broker.ts";
import {
  BROKER_RESOURCE,
  type JsonResponse,
  probeBroker,
  type ResponsesByVersion,
} from "./broker_client/probe.ts";
import { probeTunnel } from "./broker_client/tunnel_page.ts";
import { parseConfigs, parseEndpoints, parseTopics } from "./tool_output.ts";
import { createTopic, deleteTopic } from "./topics.ts";

const TOPIC = "described";

const broker = await Broker.start();
const address = `127.0.0.1:${broker.port}`;
const SSL = { tls: { ca: broker.ca } } as const;

function connect(options: Partial<BrokerClientOptions> = {}): Promise<BrokerClient> {
  return connectBroker({ host: "localhost", port: broker.port, ...options });
}

async function fetchClusterId(
  client: BrokerClient,
  options: { timeoutMs?: number } = {},
): Promise<string> {
  const request = { includeClusterAuthorizedOperations: false };
  return (await client.call(DescribeCluster, request, options)).clusterId;
}

async function catchClientError(promise: Promise<unknown>): Promise<ClientError> {
  const error = await promise.then(() => undefined, (error) => error);
  expect(error).toBeInstanceOf(ClientError);
  return error;
}

function memoize<T>(compute: () => Promise<T>): () => Promise<T> {
  let result: Promise<T> | undefined;
  return () => result ??= compute();
}

/** Creates `TOPIC` and describes the broker with Kafka's tools. */
const getToolOutput = memoize(async () => {
  const bootstrap = ["--bootstrap-server", address];
  await broker.tool("topics", ...bootstrap, "--create", "--topic", TOPIC, "--partitions", "3");
  const allConfigs = ["--entity-type", "brokers", "--entity-name", "1", "--describe", "--all"];
  const listEndpoints = ["list-endpoints", ...bootstrap, "--include-fenced-brokers"];
  return {
    configs: parseConfigs(await broker.tool("configs", ...bootstrap, ...allConfigs)),
    endpoints: parseEndpoints(await broker.tool("cluster", ...listEndpoints)),
    topics: parseTopics(await broker.tool("topics", ...bootstrap, "--describe")),
  };
});

/** security.interop.ts tests every other way of logging in. */
const LISTENERS = {
  PLAINTEXT: { port: broker.port },
  SASL_SSL: {
    ...SSL,
    port: broker.ports.saslSsl,
    sasl: { mechanism: "SCRAM-SHA-512", username: "alice", password: "alice-secret" },
  },
} as const;

const PROBES: Record<string, typeof probeBroker> = {
  Node: probeBroker,
  async Deno(...input) {
    const script = "test/interop/broker_client/probe_deno.ts";
    const args = ["run", "--allow-net", "--allow-env", script, JSON.stringify(input)];
    return JSON.parse((await promisify(execFile)("deno", args, { maxBuffer: 1 << 28 })).stdout);
  },
};

const CONFIG_SOURCES = [
  "UNKNOWN",
  "DYNAMIC_TOPIC_CONFIG",
  "DYNAMIC_BROKER_CONFIG",
  "DYNAMIC_DEFAULT_BROKER_CONFIG",
  "STATIC_BROKER_CONFIG",
  "DEFAULT_CONFIG",
];

/** Formats the broker configs of a DescribeConfigs response as kafka-configs does. */
function formatConfigs({ results }: JsonResponse): string[] {
  const { configs } = results.find((r: JsonResponse) => r.resourceType === BROKER_RESOURCE);
  return configs.map(({ name, value, isSensitive, synonyms }: JsonResponse) => {
    const texts = synonyms.map((s: JsonResponse) =>
      `${CONFIG_SOURCES[s.source]}:${s.name}=${s.value}`
    );
    return `${name}=${value} sensitive=${isSensitive} synonyms={${texts.join(", ")}}`;
  }).sort();
}

/** Converts a DescribeCluster response to the format of `parseEndpoints`. */
function toEndpoints({ brokers }: JsonResponse) {
  return brokers.map(({ brokerId: id, host, port, rack, isFenced }: JsonResponse) => (
    { id, host, port, rack, state: isFenced ? "fenced" : "unfenced" }
  ));
}

/** Converts a Metadata response to the format of `parseTopics`. */
function toTopics({ topics }: JsonResponse) {
  return topics.map(({ name, topicId, partitions }: JsonResponse) => ({
    name,
    topicId,
    partitions: partitions.map((partition: JsonResponse) => ({
      partition: partition.partitionIndex,
      leader: partition.leaderId,
      replicas: partition.replicaNodes,
      isr: partition.isrNodes,
    })).sort((a: JsonResponse, b: JsonResponse) => a.partition - b.partition),
  })).sort((a: JsonResponse, b: JsonResponse) => a.name < b.name ? -1 : 1);
}

/** Returns the responses of `minVersion` and later. There must be at least one. */
function fromVersion(minVersion: number, responses: ResponsesByVersion): JsonResponse[] {
  const found = Object.entries(responses).filter(([version]) => Number(version) >= minVersion);
  expect(found.length).toBeGreaterThan(0);
  return found.map(([, response]) => response);
}

for (const [runtime, probe] of Object.entries(PROBES)) {
  for (const [name, listener] of Object.entries(LISTENERS)) {
    describe(`BrokerClient on ${runtime} over ${name}`, () => {
      const getResults = memoize(async () => ({
        tools: await getToolOutput(),
        ...await probe({ host: "localhost", ...listener }, TOPIC),
      }));

      it("returns the configs that kafka-configs prints", async () => {
        const { tools, configs } = await getResults();
        for (const response of fromVersion(1, configs)) {
          expect(formatConfigs(response)).toEqual(tools.configs);
        }
      });

      it("returns the endpoints that kafka-cluster prints", async () => {
        const { tools, cluster } = await getResults();
        const expected = tools.endpoints.map((endpoint) => ({ ...endpoint, port: listener.port }));
        for (const response of fromVersion(2, cluster)) {
          expect(toEndpoints(response)).toEqual(expected);
        }
      });

      it("returns the topic IDs, leaders, replicas and ISRs that kafka-topics prints", async () => {
        const { tools, metadata } = await getResults();
        for (const response of fromVersion(10, metadata)) {
          expect(toTopics(response)).toEqual(tools.topics);
        }
      });

      it("produces and fetches records with every compression codec", async () => {
        const { roundTrips } = await getResults();
        expect(roundTrips).toEqual({ none: 20, gzip: 20, snappy: 20, lz4: 20, zstd: 20 });
      });
    });
  }
}

describe("connectBroker", () => {
  const gssapi: SaslAuthenticator = {
    mechanism: "GSSAPI",
    start: () => ({ respond: () => Promise.reject(new Error("The handshake should have failed")) }),
  };
  const FAILURES: [
    when: string,
    options: Partial<BrokerClientOptions>,
    reason: string,
    detail: object,
  ][] = [
    [
      "the broker has not enabled the SASL mechanism",
      {
        port: broker.ports.saslPlaintext,
        tls: false,
        sasl: gssapi,
      },
      "SASL_UNSUPPORTED",
      { errorCode: 33 },
    ],
    [
      "it sends plaintext to a TLS listener",
      { port: broker.ports.ssl },
      "PROTOCOL_ERROR",
      { code: "PEER_SPEAKS_TLS" },
    ],
    ["it sends TLS to a plaintext listener", SSL, "PEER_RESET", { code: "PEER_NOT_TLS" }],
    [
      "the broker has a different node ID (KIP-1242)",
      { clusterId: CLUSTER_ID, nodeId: 2 },
      "CLUSTER_MISMATCH",
      { errorCode: 129 },
    ],
  ];
  for (const [when, options, reason, detail] of FAILURES) {
    it(`fails with ${reason} when ${when}`, async () => {
      expect(await catchClientError(connect(options))).toMatchObject({
        reason,
        ...detail,
        sent: "no",
      });
    });
  }

  it("succeeds when the broker has the expected cluster and node IDs (KIP-1242)", async () => {
    const client = await connect({ clusterId: CLUSTER_ID, nodeId: 1 });
    expect(await fetchClusterId(client)).toBe(CLUSTER_ID);
    await client.close();
  });

  it("reaches an unresolvable advertised host only through a redirect rule", async () => {
    const redirector = parseRedirector(`*.unreachable.invalid => localhost:${broker.port}`);
    const advertised = { host: "broker-1.unreachable.invalid", port: 9092 };
    const client = await connect({ ...advertised, redirector });
    expect(await fetchClusterId(client)).toBe(CLUSTER_ID);
    await client.close();
    const error = await catchClientError(connect(advertised));
    expect(error).toMatchObject({ reason: "DNS_FAILED", phase: "resolve", advertised });
  });

  it("verifies a redirected certificate against the advertised host unless tls=target", async () => {
    const rule = `elsewhere.example.com => localhost:${broker.ports.ssl}`;
    const advertised = { host: "elsewhere.example.com", port: 9092 };
    const connectWith = (rule: string) =>
      connect({ ...advertised, ...SSL, redirector: parseRedirector(rule) });
    expect(await catchClientError(connectWith(rule))).toMatchObject({
      reason: "TLS_IDENTITY",
      code: "ERR_TLS_CERT_ALTNAME_INVALID",
      advertised,
      dialled: { host: "127.0.0.1", port: broker.ports.ssl },
    });
    const client = await connectWith(`${rule} tls=target`);
    expect(await fetchClusterId(client)).toBe(CLUSTER_ID);
    await client.close();
  });
});

describe("a Kafka 4.4 controller", () => {
  const FEATURES = [
    ["metadata.version", 7, 33],
    ["kraft.version", 0, 1],
    ["transaction.version", 0, 2],
    ["group.version", 0, 1],
    ["share.version", 0, 2],
    ["streams.version", 0, 1],
    ["eligible.leader.replicas.version", 0, 1],
  ] as const;

  async function fetchMetadataLog(client: BrokerClient): Promise<Uint8Array> {
    const quorum = await client.call(DescribeQuorum, {
      topics: [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }],
    });
    const { leaderEpoch } = quorum.topics[0]!.partitions[0]!;
    const partition = { partition: 0, currentLeaderEpoch: leaderEpoch, lastFetchedEpoch: 0 };
    const { responses } = await client.call(Fetch, {
      clusterId: CLUSTER_ID,
      maxWaitMs: 1000,
      minBytes: 1,
      topics: [{
        topicId: "AAAAAAAAAAAAAAAAAAAAAQ", // The fixed ID of the metadata topic.
        partitions: [{ ...partition, fetchOffset: 0n, partitionMaxBytes: 50_000_000 }],
      }],
    });
    const { errorCode, records } = responses[0]!.partitions[0]!;
    expect(errorCode).toBe(0);
    return records!;
  }

  it("accepts a BrokerRegistration with a pod (KIP-1095) and stores it without the pod", async () => {
    const client = await connect({ port: broker.ports.controller });
    const { errorCode, brokerEpoch } = await client.call(BrokerRegistration, {
      brokerId: 50,
      clusterId: CLUSTER_ID,
      incarnationId: "cG9kLWluY2FybmF0aW9uMQ",
      listeners: [{ name: "PLAINTEXT", host: "pod.example.com", port: 9092, securityProtocol: 0 }],
      features: FEATURES.map(([name, minSupportedVersion, maxSupportedVersion]) => (
        { name, minSupportedVersion, maxSupportedVersion }
      )),
      rack: "r9",
      logDirs: ["bG9nLWRpcmVjdG9yeS0xMQ"],
      pod: "blue",
    });
    expect(errorCode).toBe(0);

    const brokers = await readRegistrations(await fetchMetadataLog(client));
    expect(brokers.map(({ brokerId }) => brokerId).sort()).toEqual([1, 50]);
    const { record } = brokers.find(({ brokerId }) => brokerId === 50)!.registrations[0]!;
    expect(record).toMatchObject({ rack: "r9", brokerEpoch, pod: null });
    expect(record!.endPoints).toMatchObject([{ name: "PLAINTEXT", host: "pod.example.com" }]);
    await client.close();
  });
});

describe("BrokerClient timeouts", () => {
  const TIMEOUT_MS = 1500;

  /** Returns the error of an operation that must fail within one second after the timeout. */
  async function expectTimeout(operation: () => Promise<unknown>): Promise<ClientError> {
    const startMs = performance.now();
    const error = await catchClientError(operation());
    const elapsedMs = performance.now() - startMs;
    expect(elapsedMs).toBeGreaterThanOrEqual(TIMEOUT_MS);
    expect(elapsedMs).toBeLessThanOrEqual(TIMEOUT_MS + 1000);
    return error;
  }

  async function expectTimeoutWhileFrozen(operation: () => Promise<unknown>): Promise<ClientError> {
    await broker.freeze();
    try {
      return await expectTimeout(operation);
    } finally {
      await broker.thaw();
    }
  }

  it("report CONNECT_TIMEOUT when the TCP handshake hangs", async () => {
    const hole = await openBlackHole();
    try {
      const options = { host: "127.0.0.1", port: hole.port, connectTimeoutMs: TIMEOUT_MS };
      const error = await expectTimeout(() => connect(options));
      expect(error).toMatchObject({ reason: "CONNECT_TIMEOUT", phase: "tcp", sent: "no" });
    } finally {
      await hole.close();
    }
  });

  it("report REQUEST_TIMEOUT when a frozen broker does not respond to ApiVersions", async () => {
    const error = await expectTimeoutWhileFrozen(() => connect({ requestTimeoutMs: TIMEOUT_MS }));
    expect(error).toMatchObject({ reason: "REQUEST_TIMEOUT", phase: "negotiating" });
  });

  it("report SETUP_TIMEOUT when a frozen broker does not complete the TLS handshake", async () => {
    const error = await expectTimeoutWhileFrozen(() =>
      connect({
        ...SSL,
        port: broker.ports.ssl,
        socketConnectionSetupTimeoutMs: TIMEOUT_MS,
        socketConnectionSetupTimeoutMaxMs: TIMEOUT_MS,
        connectTimeoutMs: null,
      })
    );
    expect(error).toMatchObject({ reason: "SETUP_TIMEOUT", phase: "tls" });
  });

  it("report CALL_TIMEOUT when the broker freezes, and leave the client usable", async () => {
    const client = await connect();
    const error = await expectTimeoutWhileFrozen(() =>
      fetchClusterId(client, { timeoutMs: TIMEOUT_MS })
    );
    expect(error).toMatchObject({ reason: "CALL_TIMEOUT", sent: "maybe" });
    expect(await fetchClusterId(client)).toBe(CLUSTER_ID);
    await client.close();
  });
});

for (const enabled of ["auto", true] as const) {
  it(`followConfig with enabled: ${enabled} disables itself`, async () => {
    const client = await connect();
    const details: object[] = [];
    await new Promise<void>((resolve) =>
      followConfig(client, {
        clientId: "shop",
        role: "consumer",
        config: {},
        enabled,
        onEvent(event) {
          if (event.type !== "dynamicConfig") return;
          details.push(event.detail);
          if (event.detail.type === "disabled") resolve();
        },
      })
    );
    expect(details).toMatchObject([
      ...enabled === true ? [{ code: "UNSUPPORTED" }] : [],
      { type: "disabled", reason: "unsupported" },
    ]);
    await client.close();
  });
}

describe("the example programs against a real broker", () => {
  it("list_brokers.ts prints the broker, which has no pod in Kafka 4.4", async () => {
    expect(await runExample("list_brokers.ts", address))
      .toBe(`cluster ${CLUSTER_ID}\nno pod\n  1 at ${address}, rack r1, controller\n`);
  });

  it("port_forward.ts connects through a redirect rule", async () => {
    const rule = `*.unreachable.invalid => ${address}`;
    expect(await runExample("port_forward.ts", "broker-1.unreachable.invalid:9092", rule))
      .toBe(`cluster ${CLUSTER_ID}\n`);
  });
});

describe("topic names in versions that have topic IDs", () => {
  for (const kind of ["broker", "cluster"] as const) {
    it(`work on a ${kind} client, also after the topic is recreated`, async () => {
      const name = `by-name-${kind}`;
      const admin = await connect();
      const cluster = await connectCluster({ bootstrapServers: address });
      const client = kind === "broker" ? admin : cluster;
      const leader = { leader: name, partition: 0 };
      const group = { coordinator: "group", key: name } as const;
      const records = await encodeBatch({ records: [{ timestamp: 1n, value: Uint8Array.of(1) }] });
      const topicData = [{ name, partitionData: [{ index: 0, records }] }];
      const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1000 }];
      const fetch = { maxWaitMs: 10_000, minBytes: 1, topics: [{ topic: name, partitions }] };
      const offsets = { groups: [{ groupId: name, topics: [{ name, partitionIndexes: [0] }] }] };
      // This waits for the coordinator to load, which a broker client would not.
      await cluster.call(OffsetFetch, offsets, { route: group });

      // A broker client looks up no IDs, so it cannot use a version that needs them.
      const canPin = kind === "cluster";
      for (const [round, isPinned] of [canPin, canPin, false].entries()) {
        const pin = ({ maxVersion }: { maxVersion: number }) => isPinned && { version: maxVersion };
        await createTopic(admin, name);
        // The commit comes first, so that it is the request that meets the stale ID.
        const committedOffset = BigInt(round);
        const committed = await client.call(
          OffsetCommit,
          {
            groupId: name,
            topics: [{ name, partitions: [{ partitionIndex: 0, committedOffset }] }],
          },
          { route: group, ...pin(OffsetCommit) },
        );
        const read = await client.call(OffsetFetch, offsets, { route: group, ...pin(OffsetFetch) });
        const request = { acks: -1, timeoutMs: 30_000, topicData };
        const produced = await client.call(Produce, request, { route: leader, ...pin(Produce) });
        await client.send(Produce, { ...request, acks: 0 }, { route: leader, ...pin(Produce) });
        const fetched = await client.call(Fetch, fetch, { route: leader, ...pin(Fetch) });

        expect([committed, read, produced, fetched].flatMap(findErrors)).toEqual([]);
        expect(committed.topics[0]!.name).toBe(name);
        expect(read.groups[0]!.topics).toMatchObject([{ name, partitions: [{ committedOffset }] }]);
        expect(produced.responses).toMatchObject([
          { name, partitionResponses: [{ baseOffset: 0n }] },
        ]);
        expect(fetched.responses).toMatchObject([
          { topic: name, partitions: [{ highWatermark: 2n }] },
        ]);
        await deleteTopic(admin, name);
      }
      await Promise.all([admin.close(), cluster.close()]);
    });
  }
});

it("OffsetFetch with groupId and FindCoordinator with key use a version that has the field", async () => {
  const groupId = "single-group";
  const [admin, client] = [await connect(), await connectCluster({ bootstrapServers: address })];
  await createTopic(admin, groupId);
  const route = { coordinator: "group", key: groupId } as const;
  const topics = [{ name: groupId, partitions: [{ partitionIndex: 0, committedOffset: 7n }] }];
  await client.call(OffsetCommit, { groupId, topics }, { route });
  expect(await client.call(OffsetFetch, { groupId, topics: null }, { route }))
    .toMatchObject({ errorCode: 0, topics });
  expect(await admin.call(FindCoordinator, { key: groupId }))
    .toMatchObject({ errorCode: 0, nodeId: 1 });
  await deleteTopic(admin, groupId);
  await Promise.all([admin.close(), client.close()]);
});

describe("the CLI's network commands", () => {
  const bundle = "build/interop/kafka-wire.mjs";
  const buildOnce = memoize(() => buildCommand(bundle));
  const runtimes = {
    Node: [process.execPath, bundle],
    Deno: ["deno", "run", "--allow-net", "--allow-read", "codec/tools/cli/main.ts"],
  };

  for (const [runtime, [command, ...prefix]] of Object.entries(runtimes)) {
    it(`call logs in over SASL_SSL with --command-config on ${runtime}`, async () => {
      await buildOnce();
      const config = join(broker.directory, "call.properties");
      const call = (password: string, api: string, request: object) => {
        const module = "org.apache.kafka.common.security.scram.ScramLoginModule";
        const properties = [
          "security.protocol=SASL_SSL",
          "ssl.truststore.type=PEM",
          `ssl.truststore.location=${join(broker.directory, "tls", "ca.pem")}`,
          "sasl.mechanism=SCRAM-SHA-512",
          `sasl.jaas.config=${module} required username="alice" password="${password}";`,
        ];
        writeFileSync(config, properties.join("\n"));
        const server = `localhost:${broker.ports.saslSsl}`;
        const options = ["--bootstrap-server", server, "--command-config", config];
        const args = [...prefix, "call", ...options, api, JSON.stringify(request)];
        return promisify(execFile)(command!, args).catch((error) => error);
      };
      const request = { topics: [{ name: `call-${runtime}` }] };
      const created = await call("alice-secret", "CreateTopics", request);
      expect([created.code, created.stderr]).toEqual([undefined, ""]);
      expect(JSON.parse(created.stdout).topics).toMatchObject(request.topics);
      expect(await call("alice-secret", "CreateTopics", request))
        .toMatchObject({ code: 3, stderr: expect.stringContaining("TOPIC_ALREADY_EXISTS") });
      const producer = await call("alice-secret", "InitProducerId", { transactionalId: runtime });
      expect(JSON.parse(producer.stdout)).toMatchObject({ errorCode: 0, producerEpoch: 0 });

      const { code, stdout, stderr } = await call("wrong-secret", "DescribeCluster", {});
      expect([code, stdout]).toEqual([1, ""]);
      expect(stderr).toContain("invalid credentials");
      expect(stderr).not.toContain("wrong-secret");
    });
  }

  it("tunnel lets a page in Chromium produce and fetch, and rejects everything else", async () => {
    await buildOnce();
    const admin = await connect();
    await createTopic(admin, "browser").finally(() => admin.close());
    const unlisted = `127.0.0.1:${broker.ports.controller}`;
    const text = "from a browser ".repeat(30_000);
    const input = { broker: address, unlisted, topic: "browser", text };
    const { log, ...results } = await probeTunnel(bundle, input);
    expect(results).toEqual({
      values: [text],
      unlisted: "UNREACHABLE",
      otherOrigin: "UNREACHABLE",
      status: 0,
    });
    expect(log).toContain(`"${unlisted}": it is not in --allow-broker`);
    expect(log).toMatch(/"http:\/\/localhost:\d+" is not in --allow-origin/);
  });
});

it("BrokerClient with retryConnect survives a broker crash and fails only the calls in flight", async () => {
  const client = await connect({ retryConnect: true });
  let succeeded = 0;
  let failed = 0;
  let isRunning = true;
  const callers = Array.from({ length: 5 }, async () => {
    while (isRunning) {
      try {
        // The timeout must outlast the restart, or queued calls would fail too.
        await client.call(Metadata, { topics: [] }, { timeoutMs: 240_000 });
        succeeded++;
      } catch (error) {
        expect(error).toBeInstanceOf(ClientError);
        failed++;
      }
    }
  });
  await sleep(200);
  await broker.kill();
  await broker.restart();
  const succeededAtRestart = succeeded;
  while (succeeded < succeededAtRestart + 100) await sleep(50);
  isRunning = false;
  await Promise.all(callers);
  expect(succeeded).toBeGreaterThan(100);
  expect(failed).toBeGreaterThan(0);
  expect(failed).toBeLessThanOrEqual(10);
  await client.close();
});

it("the test broker shuts down and its directory is removed", async () => {
  await broker.stop();
  expect(existsSync(broker.directory)).toBe(false);
});
