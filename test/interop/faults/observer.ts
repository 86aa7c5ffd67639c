import { setTimeout as sleep } from "node:timers/promises";
import { ClientError, type ClusterClient, connectBroker } from "../../../mod.ts";
import { Metadata } from "../../../codec/protocol/messages/metadata.ts";
import { OffsetFetch } from "../../../codec/protocol/messages/offset-fetch.ts";
import type { HistoryEvent, Log, LogRecord } from "../../client/history/history.ts";
import type { Cluster } from "../broker.ts";
import { INPUT, nowMs, PARTITIONS } from "./workloads.ts";

/** Polls the committed offsets of groups, until its client is closed. */
export class CommitObserver {
  readonly events: HistoryEvent[] = [];
  readonly #offsets = new Map<string, number>();

  constructor(client: ClusterClient, groups: readonly string[]) {
    for (const group of groups) this.#poll(client, group);
  }

  getOffset(group: string, partition: number): number {
    return this.#offsets.get(`${group} ${partition}`) ?? 0;
  }

  async #poll(client: ClusterClient, group: string): Promise<void> {
    const request = {
      groupId: group,
      topics: [{ name: INPUT, partitionIndexes: PARTITIONS }],
      // Otherwise a new coordinator responds from its own high watermark, which at first is behind
      // that of the former one. The last commit would then seem to have been undone.
      requireStable: true,
    };
    const route = { coordinator: "group", key: group } as const;
    for (;; await sleep(400)) {
      try {
        const { topics } = await client.call(OffsetFetch, request, { route });
        for (const { partitionIndex: partition, committedOffset } of topics[0]?.partitions ?? []) {
          const offset = Number(committedOffset);
          if (offset < 0 || offset === this.getOffset(group, partition)) continue;
          this.#offsets.set(`${group} ${partition}`, offset);
          const atMs = nowMs();
          this.events.push({ type: "committed", group, topic: INPUT, partition, offset, atMs });
        }
      } catch (error) {
        if (!(error instanceof ClientError)) throw error;
        if (error.reason === "CLOSED") return;
      }
    }
  }
}

/** Returns the partitions of all topics, including internal ones, as one node sees them. */
export async function describePartitions(cluster: Cluster, node: number) {
  const client = await connectBroker({ host: "127.0.0.1", port: cluster.ports[node - 1]! });
  try {
    const { topics } = await client.call(Metadata, { topics: null });
    return topics.flatMap(({ partitions }) => partitions);
  } finally {
    await client.close();
  }
}

/** Reads topics with Kafka's Java consumer. A value is an ID, and in a copy also that of its source. */
export async function readLogs(cluster: Cluster, topics: readonly string[]): Promise<Log[]> {
  const server = `127.0.0.1:${cluster.ports[0]}`;
  const output = await cluster.tool("test/interop/faults/ReadLogs.java", server, ...topics);
  const lines = output.trim().split("\n");
  const lineSet = new Set(lines);
  const logs = topics.flatMap((topic) =>
    PARTITIONS.map((partition) => ({ topic, partition, records: [] as LogRecord[] }))
  );
  for (const line of lines) {
    const [level, topic, partition, offset, id, source] = line.split(" ");
    if (level !== "read_uncommitted") continue;
    const isCommitted = lineSet.has(line.replace(level, "read_committed"));
    logs.find((log) => log.topic === topic && log.partition === Number(partition))!.records
      .push({ offset: Number(offset), id: id!, isCommitted, ...(source && { source }) });
  }
  return logs;
}
