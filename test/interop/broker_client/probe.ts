// Exercises a broker through one listener. This file runs on both Node and Deno.

import { expect } from "vitest";
import { type BrokerClient, type BrokerClientOptions, connectBroker } from "../../../mod.ts";
import { formatJson, type Shape } from "../../../codec/protocol/json/mod.ts";
import {
  DescribeCluster,
  describeClusterResponseShape,
} from "../../../codec/protocol/messages/describe-cluster.ts";
import {
  DescribeConfigs,
  describeConfigsResponseShape,
} from "../../../codec/protocol/messages/describe-configs.ts";
import { Metadata, metadataResponseShape } from "../../../codec/protocol/messages/metadata.ts";
import { encodeBatch, openBatch, readBatches } from "../../../codec/protocol/records/mod.ts";
import type { Api } from "../../../codec/protocol/wire/mod.ts";
import { decompressors } from "../../protocol/records/decompressors.ts";
import { storedZstd } from "../stored_zstd.ts";
import { createTopic, deleteTopic, fetchRecords, produce } from "../topics.ts";

const TOPIC_RESOURCE = 2;
export const BROKER_RESOURCE = 4;

/** A response in Kafka's JSON format, which contains only the fields of its version. */
// deno-lint-ignore no-explicit-any
export type JsonResponse = any;

export type ResponsesByVersion = Readonly<Record<number, JsonResponse>>;

type Description = Record<"metadata" | "cluster" | "configs", ResponsesByVersion>;

/** Describes the broker, and round-trips records. `roundTrips` counts them by codec. */
export async function probeBroker(
  options: BrokerClientOptions,
  describedTopic: string,
): Promise<Description & { roundTrips: Record<string, number> }> {
  const client = await connectBroker(options);
  const description = await describeBroker(client, describedTopic);
  const roundTrips: Record<string, number> = {};
  for (const codec of ["none", "gzip", "snappy", "lz4", "zstd"] as const) {
    const topic = crypto.randomUUID();
    await createTopic(client, topic);
    roundTrips[codec] = await roundTripRecords(client, topic, codec);
    await deleteTopic(client, topic);
  }
  await client.close();
  return { ...description, roundTrips };
}

/** Calls three read-only APIs in every version that the broker supports. */
async function describeBroker(client: BrokerClient, topic: string): Promise<Description> {
  async function callEveryVersion<Req, Res extends object>(
    api: Api<Req, Res>,
    shape: Shape,
    createRequest: (version: number) => Req,
  ): Promise<ResponsesByVersion> {
    const { min, max } = client.versions[api.key]!;
    const responses: Record<number, JsonResponse> = {};
    for (let version = Math.max(min, api.minVersion); version <= max; version++) {
      const response = await client.call(api, createRequest(version), { version });
      responses[version] = JSON.parse(formatJson(shape, response, version));
    }
    return responses;
  }

  return {
    metadata: await callEveryVersion(Metadata, metadataResponseShape, (version) => ({
      topics: version === 0 ? [] : null, // Both mean all topics.
    })),
    cluster: await callEveryVersion(DescribeCluster, describeClusterResponseShape, (version) => ({
      includeClusterAuthorizedOperations: false,
      ...(version >= 2 && { includeFencedBrokers: true }),
    })),
    configs: await callEveryVersion(DescribeConfigs, describeConfigsResponseShape, () => ({
      resources: [
        { resourceType: BROKER_RESOURCE, resourceName: "1", configurationKeys: null },
        { resourceType: TOPIC_RESOURCE, resourceName: topic, configurationKeys: null },
      ],
      includeSynonyms: true,
    })),
  };
}

/** Produces a batch, checks that Fetch returns the same values, and returns their number. */
async function roundTripRecords(
  client: BrokerClient,
  topic: string,
  codec: "none" | "gzip" | "snappy" | "lz4" | "zstd",
): Promise<number> {
  const values = Array.from({ length: 20 }, (_, i) => `${codec} ${i} `.repeat(1 + i * i));
  const records = values.map((value, i) => ({
    timestamp: BigInt(i),
    value: new TextEncoder().encode(value),
  }));
  const bytes = await encodeBatch({ codec, records }, { compressors: { zstd: storedZstd } });
  expect(await produce(client, topic, bytes)).toBe(0n);

  const fetched: string[] = [];
  for (const batch of readBatches(await fetchRecords(client, topic))) {
    for (const { value } of await openBatch(batch, { decompressors })) {
      fetched.push(new TextDecoder().decode(value!));
    }
  }
  expect(fetched).toEqual(values);
  return fetched.length;
}
