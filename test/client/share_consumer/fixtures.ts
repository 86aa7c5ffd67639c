import type { ConsumerRecord, ShareConsumer, ShareConsumerOptions } from "kafka-wire";
import { DescribeShareGroupOffsetsServer, ShareFetchServer } from "kafka-wire/messages";
import type { Limits } from "../../../codec/client/consumer/shared/memory_budget.ts";
import { type Deployment, Reader } from "../../support/kit.ts";
import { range } from "../../support/lists.ts";

export const LOCK_MS = 30_000;

/** Sets configs of the group `g`, which starts at the start of each partition. */
export async function configure(site: Deployment, configs: Record<string, string> = {}) {
  const admin = await site.connectAdmin();
  await admin.alterConfigs({ group: "g" }, { "share.auto.offset.reset": "earliest", ...configs });
  return admin;
}

/** Connects a share consumer, and returns its `Reader`. It has a mode, so that a test can iterate. */
export async function connect(
  site: Deployment,
  options: Partial<ShareConsumerOptions> = {},
  limits: Partial<Limits> = {},
): Promise<Reader<ShareConsumer>> {
  const all = { acknowledgementMode: "implicit", ...options } as const;
  return new Reader(site, await site.connectShareConsumer(all, limits));
}

/** Returns the deliveries that a new member with the default options receives within five seconds. */
export async function readRest(site: Deployment): Promise<string[]> {
  const worker = new Reader(site, await site.connectShareConsumer());
  worker.read();
  await site.sleep(5_000);
  await worker.consumer.close();
  return worker.deliveries();
}

/** Appends one batch of `count` records, each with a value of `bytes`. */
export function appendBatch(site: Deployment, count: number, bytes: number, partition = 0): void {
  const value = new Uint8Array(bytes);
  site.cluster.appendRecords("orders", range(0, count).map(() => ({ value, partition })));
}

/** Makes the brokers report an earlier delivery for each mention of an offset of a partition. */
export function redeliver(site: Deployment, offsets: readonly number[], index = 0): void {
  site.on(ShareFetchServer, (request, next) => {
    const response = structuredClone(next(request)!);
    for (const partition of response?.responses.flatMap(({ partitions }) => partitions) ?? []) {
      if (partition.partitionIndex !== index) continue;
      const acquiredRecords = partition.acquiredRecords.flatMap((it) =>
        range(Number(it.firstOffset), Number(it.lastOffset) + 1).map((offset) => ({
          firstOffset: BigInt(offset),
          lastOffset: BigInt(offset),
          deliveryCount: it.deliveryCount + offsets.filter((it) => it === offset).length,
        }))
      );
      Object.assign(partition, { acquiredRecords });
    }
    return response;
  });
}

/** Returns how many records the group has dropped that are not among `seen`. */
export function countUnseen(site: Deployment, seen: readonly ConsumerRecord[]): number {
  return site.cluster.listDeliveries("g", "orders").filter(({ partition, offset, state }) =>
    state === "exhausted" && !seen.some((it) => it.partition === partition && it.offset === offset)
  ).length;
}

/** Makes the coordinator report this start offset and lag for each partition that has an offset. */
export function reportShareOffset(site: Deployment, startOffset: bigint, lag: bigint): void {
  site.on(DescribeShareGroupOffsetsServer, (request, next) => {
    const response = next(request)!;
    const topics = response.groups.flatMap(({ topics }) => topics);
    for (const partition of topics.flatMap(({ partitions }) => partitions)) {
      Object.assign(partition, { startOffset, lag });
    }
    return response;
  });
}
