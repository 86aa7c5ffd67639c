// Making, filling, reading, changing and removing topics: what a client does to a broker.

import { expect } from "vitest";
import type { BrokerClient } from "../../../codec/client/promises/mod.ts";
import { DescribeConfigs } from "../../../codec/protocol/messages/describe-configs.ts";
import { IncrementalAlterConfigs } from "../../../codec/protocol/messages/incremental-alter-configs.ts";
import { encodeBatch, openBatch, readBatches } from "../../../codec/protocol/records/mod.ts";
import { decompressors } from "../../protocol/records/decompressors.ts";
import { eventually } from "../eventually.ts";
import { storedZstd } from "../stored_zstd.ts";
import { createTopic, deleteTopic, fetchRecords, produce } from "../topics.ts";

const CODECS = ["none", "gzip", "snappy", "lz4", "zstd"] as const;
const compressors = { zstd: storedZstd };

/** What came back of what was sent, by codec: texts of the values. */
export type Travelled = Readonly<Record<string, readonly string[]>>;

/** Creates a topic a codec, produces to it and fetches back, changes a setting, deletes it. */
export async function journey(client: BrokerClient, prefix: string): Promise<Travelled> {
  const travelled: Record<string, readonly string[]> = {};
  for (const codec of CODECS) {
    const topic = `${prefix}-${codec}`;
    await createTopic(client, topic);
    const values = Array.from({ length: 20 }, (_, i) => `${codec} ${i} `.repeat(1 + i * i));
    const records = values.map((value, i) => ({ timestamp: BigInt(i), value: text.encode(value) }));
    const batch = await encodeBatch({ codec, records }, { compressors });
    expect(await produce(client, topic, batch)).toBe(0n);
    const fetched = await fetchValues(client, topic);
    expect(fetched).toEqual(values);
    travelled[codec] = fetched;
    await alter(client, topic);
    await deleteTopic(client, topic);
  }
  return travelled;
}

const text = new TextEncoder();
const TOPIC = 2;

async function fetchValues(client: BrokerClient, topic: string): Promise<string[]> {
  const values: string[] = [];
  for (const batch of readBatches(await fetchRecords(client, topic))) {
    for (const { value } of await openBatch(batch, { decompressors })) {
      values.push(new TextDecoder().decode(value!));
    }
  }
  return values;
}

async function alter(client: BrokerClient, resourceName: string): Promise<void> {
  const configs = [{ name: "retention.ms", configOperation: 0, value: "3600000" }];
  const resources = [{ resourceType: TOPIC, resourceName, configs }];
  const altered = await client.call(IncrementalAlterConfigs, { resources, validateOnly: false });
  expect(altered.responses.map(({ errorCode }) => errorCode)).toEqual([0]);
  const asked = [{ resourceType: TOPIC, resourceName, configurationKeys: ["retention.ms"] }];
  await eventually(async () => {
    const { results } = await client.call(DescribeConfigs, { resources: asked });
    expect(results[0]!.configs[0]!.value).toBe("3600000");
  });
}
