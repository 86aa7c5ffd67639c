// Runs in Chromium for tunnel_page.ts, which calls these functions.

import { type ClientError, connectCluster } from "../../../mod.ts";
import { webSocketDialer } from "../../../codec/client/mod.ts";
import { Fetch } from "../../../codec/protocol/messages/fetch.ts";
import { Produce } from "../../../codec/protocol/messages/produce.ts";
import { encodeBatch, readBatches, readRecords } from "../../../codec/protocol/records/mod.ts";

function connect(tunnel: string, bootstrapServers: string) {
  const dialer = webSocketDialer(WebSocket, ({ host, port }) => `${tunnel}/${host}:${port}`);
  return connectCluster({ dialer, bootstrapServers });
}

/** Produces a value to partition 0 of an empty topic, and returns the values that it fetches. */
export async function roundTrip(tunnel: string, broker: string, topic: string, text: string) {
  const client = await connect(tunnel, broker);
  const options = { route: { leader: topic, partition: 0 } };
  const value = new TextEncoder().encode(text);
  const records = await encodeBatch({ records: [{ timestamp: BigInt(Date.now()), value }] });
  const topicData = [{ name: topic, partitionData: [{ index: 0, records }] }];
  await client.call(Produce, { acks: -1, timeoutMs: 30_000, topicData }, options);

  const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1 << 20 }];
  const request = { maxWaitMs: 10_000, minBytes: 1, topics: [{ topic, partitions }] };
  const { responses } = await client.call(Fetch, request, options);
  await client.close();
  return [...readBatches(responses[0]!.partitions[0]!.records!)]
    .flatMap((batch) => [...readRecords(batch)])
    .map(({ value }) => new TextDecoder().decode(value!));
}

/** Returns the reason for which connecting fails. */
export function findFailure(tunnel: string, broker: string): Promise<string | undefined> {
  return connect(tunnel, broker).then(
    (client) => client.close().then(() => undefined),
    ({ lastFailure }: ClientError) => lastFailure,
  );
}
