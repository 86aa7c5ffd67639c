// Checks BrokerClient for leaks. Set SOAK_CALLS=200000 for a longer run with a stricter limit.

import { setTimeout as sleep } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { describe, expect, it } from "vitest";
import { type BrokerClient, connectBroker } from "../../mod.ts";
import { ApiVersions } from "../../codec/protocol/messages/api-versions.ts";
import { DescribeConfigs } from "../../codec/protocol/messages/describe-configs.ts";
import { Fetch } from "../../codec/protocol/messages/fetch.ts";
import { Metadata } from "../../codec/protocol/messages/metadata.ts";
import { Produce } from "../../codec/protocol/messages/produce.ts";
import { encodePlainBatch, readBatches } from "../../codec/protocol/records/mod.ts";
import { Broker } from "./broker.ts";
import { createTopic } from "./topics.ts";

const CALLS = Number(process.env.SOAK_CALLS ?? 10_000);
const CONNECTIONS = Math.min(CALLS / 20, 1_000);
const CONCURRENCY = 5;
const SAMPLES = 25;
const WARM_UP_SAMPLES = 5;
const CALLS_PER_SAMPLE = CALLS / SAMPLES;
/** Short runs are noisier, so they get a higher limit. */
const MAX_BYTES_PER_1000_CALLS = CALLS >= 100_000 ? 1_024 : 64 * 1_024;
const TOPIC = "soak";

setFlagsFromString("--expose-gc");
const gc: () => void = runInNewContext("gc");
const broker = await Broker.start();
const initialResources = listSocketsAndTimers();

function listSocketsAndTimers(): string[] {
  return process.getActiveResourcesInfo().filter((name) => /TCP|Timeout|TLS/.test(name));
}

function connect(): Promise<BrokerClient> {
  return connectBroker({ host: "127.0.0.1", port: broker.port });
}

const records = encodePlainBatch({
  records: [{ timestamp: BigInt(Date.now()), value: new Uint8Array(100) }],
});

/** Each operation makes one call and returns whether the response is correct. */
const OPERATIONS = Object.entries<(client: BrokerClient) => Promise<boolean>>({
  async Metadata(client) {
    return (await client.call(Metadata, { topics: null })).brokers.length === 1;
  },
  async ApiVersions(client) {
    const software = { clientSoftwareName: "kafka-wire", clientSoftwareVersion: "0" };
    return (await client.call(ApiVersions, software)).errorCode === 0;
  },
  async DescribeConfigs(client) {
    const resources = [{ resourceType: 4, resourceName: "1", configurationKeys: ["node.id"] }];
    const { results } = await client.call(DescribeConfigs, { resources });
    return results[0]!.configs.length === 1;
  },
  async Produce(client) {
    const topicData = [{ name: TOPIC, partitionData: [{ index: 0, records }] }];
    const request = { acks: -1, timeoutMs: 30_000, topicData };
    const { responses } = await client.call(Produce, request, { version: 12 });
    return responses[0]!.partitionResponses[0]!.errorCode === 0;
  },
  async Fetch(client) {
    const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1_000 }];
    const request = { maxWaitMs: 0, minBytes: 0, topics: [{ topic: TOPIC, partitions }] };
    const { responses } = await client.call(Fetch, request, { version: 12 });
    return [...readBatches(responses[0]!.partitions[0]!.records)].length < 10;
  },
});

/** Makes `count` concurrent calls, rotating through the operations. Returns how many completed. */
async function makeCalls(client: BrokerClient, count: number): Promise<number> {
  let started = 0;
  let completed = 0;
  await Promise.all(Array.from({ length: CONCURRENCY }, async () => {
    while (started < count) {
      const [api, operation] = OPERATIONS[started++ % OPERATIONS.length]!;
      if (!await operation(client)) throw new Error(`Unexpected ${api} response`);
      completed++;
    }
  }));
  return completed;
}

/** This is a separate function so that no stack frame keeps the client alive. */
async function connectAndClose(makesCall: boolean): Promise<WeakRef<BrokerClient>> {
  const client = await connect();
  if (makesCall) await client.call(Metadata, { topics: [] });
  await client.close();
  return new WeakRef(client);
}

/** Returns the least-squares slope of equally spaced values, and its standard error. */
function fitLine(values: readonly number[]): { slope: number; standardError: number } {
  const meanX = (values.length - 1) / 2;
  const meanY = values.reduce((a, b) => a + b) / values.length;
  const spread = values.reduce((sum, _, x) => sum + (x - meanX) ** 2, 0);
  const slope = values.reduce((sum, y, x) => sum + (x - meanX) * (y - meanY), 0) / spread;
  const residuals = values.reduce((sum, y, x) => sum + (y - meanY - slope * (x - meanX)) ** 2, 0);
  return { slope, standardError: Math.sqrt(residuals / (values.length - 2) / spread) };
}

describe("BrokerClient under sustained use", () => {
  it(`completes ${CALLS} calls without growing the heap`, async () => {
    const client = await connect();
    await createTopic(client, TOPIC);
    const heapSizes: number[] = [];
    let completed = 0;
    for (let sample = 0; sample < SAMPLES; sample++) {
      completed += await makeCalls(client, CALLS_PER_SAMPLE);
      gc();
      heapSizes.push(process.memoryUsage().heapUsed);
    }
    await client.close();
    expect(completed).toBe(CALLS);

    // Fail only if the lower end of the 95 % confidence interval exceeds the limit.
    const { slope, standardError } = fitLine(heapSizes.slice(WARM_UP_SAMPLES));
    const bytesPer1000Calls = (slope - 2 * standardError) / CALLS_PER_SAMPLE * 1_000;
    expect(bytesPer1000Calls).toBeLessThanOrEqual(MAX_BYTES_PER_1000_CALLS);
  });

  it(`leaks no client, socket or timer over ${CONNECTIONS} connections`, async () => {
    const clients: WeakRef<BrokerClient>[] = [];
    for (let i = 0; i < CONNECTIONS; i++) clients.push(await connectAndClose(i % 10 === 0));
    for (let i = 0; i < 10 && clients.some((client) => client.deref()); i++) {
      await sleep(10);
      gc();
    }
    expect(clients.filter((client) => client.deref()).length).toBe(0);
    expect(listSocketsAndTimers()).toEqual(initialResources);
  });
});

it("the test broker shuts down and stops listening", async () => {
  await broker.stop();
  await expect(connect()).rejects.toMatchObject({ reason: "CONNECT_REFUSED", phase: "tcp" });
});
