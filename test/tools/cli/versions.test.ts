import { describe, expect, it } from "vitest";
import { encodeRequestFrame, encodeResponseFrame } from "kafka-wire";
import { ApiVersions, ApiVersionsServer } from "kafka-wire/messages/api-versions";
import { Fetch, FetchServer } from "kafka-wire/messages/fetch";
import { Metadata } from "kafka-wire/messages/metadata";
import { Produce } from "kafka-wire/messages/produce";
import { UpdateMetadata, UpdateMetadataServer } from "kafka-wire/messages/update-metadata";
import { ApiKey, ListGroups } from "kafka-wire/messages";
import { concat } from "../../support/bytes.ts";
import { request } from "./frames.ts";
import { readExample, readRecording, runCli, splitLines } from "./run_cli.ts";

const etl = { clientId: "etl" };
const software = { clientSoftwareName: "old-client", clientSoftwareVersion: "0.9" };
const apiKeys = [
  { apiKey: 0, minVersion: 3, maxVersion: 13 },
  { apiKey: 3, minVersion: 0, maxVersion: 13 },
  { apiKey: 18, minVersion: 0, maxVersion: 5 },
];

/** The requests of a client that uses Produce v0, Fetch v3 and Metadata v12. */
const requests = concat(
  encodeRequestFrame(ApiVersions, { ...etl, correlationId: 1 }, software, 3),
  encodeRequestFrame(
    Produce,
    { ...etl, correlationId: 2 },
    { acks: 1, timeoutMs: 1, topicData: [] },
    0,
  ),
  encodeRequestFrame(
    Fetch,
    { ...etl, correlationId: 3 },
    { replicaId: -1, maxWaitMs: 1, minBytes: 1, maxBytes: 1, topics: [] },
    3,
  ),
  encodeRequestFrame(Metadata, { ...etl, correlationId: 4 }, { topics: [] }, 12),
);
const responses = encodeResponseFrame(
  ApiVersionsServer,
  { correlationId: 1 },
  { errorCode: 0, apiKeys, throttleTimeMs: 0 },
  3,
);

describe("kafka-wire versions", () => {
  it("flags the versions that Kafka 4 removed", async () => {
    const { status, out } = await runCli(["versions", "q"], { q: requests });
    expect(status).toBe(0);
    expect(splitLines(out)).toEqual([
      "q: 1 client, 1 using versions removed in Kafka 4",
      "",
      "Client etl: old-client 0.9, 4 requests",
      "  API          key  used  notes",
      "  Produce        0  0     removed in Kafka 4: v0",
      "  Fetch          1  3     removed in Kafka 4: v3",
      "  Metadata       3  12",
      "  ApiVersions   18  3",
    ]);
  });

  it("lists a controller and a follower as brokers, which need no upgrade of their own", async () => {
    const header = (clientId: string, correlationId: number) => ({ clientId, correlationId });
    const update = { controllerId: 1, controllerEpoch: 1, liveBrokers: [] };
    const fetch = { replicaId: 2, maxWaitMs: 1, minBytes: 1, maxBytes: 1, topics: [] };
    const q = concat(
      requests,
      encodeRequestFrame(UpdateMetadata, header("1", 5), update, 7),
      encodeRequestFrame(Fetch, header("broker-2-fetcher-0", 6), fetch, 3),
    );
    const s = concat(
      encodeResponseFrame(UpdateMetadataServer, { correlationId: 5 }, { errorCode: 0 }, 7),
      encodeResponseFrame(FetchServer, { correlationId: 6 }, { responses: [] }, 3),
    );
    const lines = splitLines((await runCli(["versions", "q", "s"], { q, s })).out);
    expect(lines[0]).toContain(
      ": 1 client, 1 using versions removed in Kafka 4, 2 brokers not counted",
    );
    expect(lines.flatMap((line) => line.match(/^(Client|Broker) [^:]+/g) ?? []).sort())
      .toEqual(["Broker 1", "Broker broker-2-fetcher-0", "Client etl"]);
  });

  it("notes the versions of JoinGroup that only Kafka 4.0.0 rejects", async () => {
    const join = (version: number) => request(ApiKey.JoinGroup, version, version, {});
    const { out } = await runCli(["versions", "q"], { q: concat(join(0), join(1), join(2)) });
    expect(out).toContain("none using versions removed in Kafka 4, 1 using versions that 4.0.0");
    expect(out).toContain("rejected by Kafka 4.0.0, restored in 4.0.1 (KAFKA-19444): v0, v1\n");
    expect((await runCli(["versions", "q"], { q: join(2) })).out).not.toContain("4.0.0");
  });

  it("flags the versions that the broker does not support", async () => {
    const { out } = await runCli(["versions", "a"], { a: await readRecording("errors.pcap") });
    const lines = splitLines(out);
    expect(lines[0]).toBe(
      "a: 2 clients, 1 using versions removed in Kafka 4, 1 using versions unsupported by the broker, 1 broker not counted",
    );
    const row = lines.find((line) => line.startsWith("  Produce "));
    expect(row).toMatch(
      /^ {2}Produce +0 {2}2 +0-13 +removed in Kafka 4: v2; unsupported by the broker: v2$/,
    );
    expect(lines.find((line) => line.startsWith("  LeaderAndIsr "))).toMatch(
      /unsupported by the broker: v0$/,
    );
  });
  it("prints a table for each client, with the broker's version ranges", async () => {
    const { out, err } = await runCli(["versions", "a"], { a: await readExample() });
    expect(err).toBe("");
    expect(splitLines(out).slice(0, 5)).toEqual([
      "a: 1 client, none using versions removed in Kafka 4, 2 brokers not counted",
      "",
      "Client admin-describe: apache-kafka-java 4.4.0, 127.0.0.1, 13 requests",
      "  API                   key  used  broker supports",
      "  Metadata                3  13    0-13",
    ]);
  });
  it("prints one JSON object for each client with --ndjson", async () => {
    const { out } = await runCli(["versions", "--ndjson", "q"], { q: requests });
    const [client, ...others] = splitLines(out).map((line) => JSON.parse(line));
    expect(others).toEqual([]);
    expect(client).toMatchObject({
      clientId: "etl",
      requests: 4,
      software: [{ name: "old-client", version: "0.9" }],
    });
    expect(client.apis[0]).toMatchObject({ apiKey: 0, versions: [0], removed: [0] });
  });
  it("lists the protocols that it found when there is no Kafka client", async () => {
    const { status, out } = await runCli(["versions", "a"], { a: await readRecording("tls.pcap") });
    expect([status, out]).toEqual([
      0,
      "a: no Kafka clients found on 4 connections (4 tls)\n\n" +
      "The result may be incomplete. 4 TLS connections could not be decrypted.\n",
    ]);
  });
  it("shares the broker's version ranges with decode --summary --ndjson", async () => {
    const files = { q: requests, s: responses };
    const { out } = await runCli(["decode", "--summary", "--ndjson", "q", "s"], files);
    const [client] = JSON.parse(out).clients;
    expect(client.apis.map(({ offered }: { offered: unknown }) => offered)).toEqual([
      [[3, 13]],
      [],
      [[0, 13]],
      [[0, 5]],
    ]);
  });
});

describe("kafka-wire versions --fail-on", () => {
  const hello = encodeRequestFrame(ApiVersions, { ...etl, correlationId: 1 }, software, 3);
  const metadata = encodeRequestFrame(Metadata, { ...etl, correlationId: 2 }, { topics: [] }, 12);
  const fetch = request(ApiKey.Fetch, 3, 2, {});
  const unlisted = encodeRequestFrame(ListGroups, { ...etl, correlationId: 2 }, {}, 4);
  for (
    const [what, files, expected] of [
      ["supported versions", { q: concat(hello, metadata), s: responses }, [0, 0, 0]],
      ["a version that Kafka 4 removed", { q: concat(hello, fetch), s: responses }, [0, 0, 1]],
      [
        "an API that the broker's later list lacks",
        { q: concat(hello, unlisted), s: responses },
        [
          0,
          0,
          4,
        ],
      ],
      ["a version below the broker's later list", { q: requests, s: responses }, [0, 4, 1]],
      ["a broker whose versions are unknown", { q: metadata }, [0, 0, 4]],
    ] as const
  ) {
    it(`exits with ${expected} for ${what}`, async () => {
      expect(await listStatuses(files)).toEqual(expected);
    });
  }

  it("exits with 1 for a version that the broker does not support", async () => {
    expect(await listStatuses({ a: await readRecording("errors.pcap") })).toEqual([0, 1, 1]);
  });

  it("exits with 4 for a capture that is encrypted or truncated", async () => {
    for (const a of [await readRecording("tls.pcap"), (await readExample()).slice(0, -5)]) {
      expect(await listStatuses({ a })).toEqual([0, 4, 4]);
    }
  });

  it("says why it exits with 4", async () => {
    for (
      const [failOn, files, reason] of [
        ["warning", { q: metadata }, "lacks a broker's list of versions"],
        ["error", { q: requests, s: responses }, "a version that no broker lists"],
        ["error", { a: await readRecording("tls.pcap") }, "4 TLS connections could not be"],
      ] as const
    ) {
      const args = ["versions", "--fail-on", failOn, ...Object.keys(files)];
      expect(await runCli(args, files))
        .toMatchObject({ status: 4, err: expect.stringContaining(reason) });
    }
  });

  async function listStatuses(files: Record<string, Uint8Array>): Promise<number[]> {
    const runs = [[], ["--fail-on", "error"], ["--fail-on", "warning"]]
      .map((options) => runCli(["versions", ...options, ...Object.keys(files)], files));
    return (await Promise.all(runs)).map(({ status }) => status);
  }
});
